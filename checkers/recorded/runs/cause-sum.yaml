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
  recording: {requests: 1, writing: 1, merged: 0, filtered: 0, checked: [POST /vote], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/vote"
    headers: [[host, !bytes "127.0.0.1:29230"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps:
      - &3 {slot: A, statement: &8 {Sql: [[SELECT * FROM counters, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &19 {Rows: {columns: [name, total, touched], first: ["'likes'", "0", "0"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &4 {slot: A, statement: &9 {Sql: [[SELECT sum(order_id) FROM invoices, []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &20 {Rows: {columns: [sum], first: ['NULL'], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &5 {slot: A, statement: &21 {Sql: [[INSERT INTO invoices (order_id) VALUES (7), []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &6 {slot: A, statement: &22 {Sql: [[UPDATE counters SET total = total + 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &7 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace:
      - [{id: &10 {actor: A, label: 2678860470, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0]
      - [{id: &11 {actor: A, label: 1724758481, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1]
      - [{id: &12 {actor: A, label: 676345871, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 2]
      - [{id: &13 {actor: A, label: 3225471122, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 3]
      - [{id: &14 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 4]
      reached: 0
      exchanges: [&15 {slot: A, request: POST /vote, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes:
        - &16
          table: &2
            name: counters
            columns: [{name: name, is_key: true, data_type: "", is_generated: false}, {name: total, is_key: false, data_type: "", is_generated: false}, {name: touched, is_key: false, data_type: "", is_generated: false}]
            quoted: public.counters
            is_view: false
          row: [likes, "0", "0"]
          count: -1
        - &17
          table: *2
          row: [likes, "1", "0"]
          count: 1
        - table: &18
            name: invoices
            columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: order_id, is_key: false, data_type: "", is_generated: false}, {name: number, is_key: false, data_type: "", is_generated: false}]
            quoted: public.invoices
            is_view: false
          row: ["1", "7", null]
          count: 1
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - operations: [[POST /vote, POST /vote], false]
    progress: {coverage: {run: [4, 0], missed: [0, 0], pending: [0, 15]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &31 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &32
        - *3
        - *4
        - *5
        - *6
        - *7
        - {slot: B, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &23 {Rows: {columns: [name, total, touched], first: ["'likes'", "1", "0"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *9, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &24 {Rows: {columns: [sum], first: ["7"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &37 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &33 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}]
        trace: &34
        - &38 [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &39 [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &60 [{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &68 [{id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *14, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: &25 {actor: B, label: 2678860470, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: &26 {actor: B, label: 1724758481, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: &27 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: &35 [*15, {slot: B, request: POST /vote, status: 422, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &36 {A: &29 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: &28 {has_succeeded: false, exit: null, stdout: "", stderr: ""}}
        logs: {}
        state:
          clock: {start: 1798743958.9870496, length: 0.16922259330749512}
          changes:
          - *16
          - *17
          - table: *18
            row: ["3", "7", null]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &30 [12149, 17809, 20174, 25210, 32871, 33985, 34369, 34637, 36161, 36529, 36993, 37005, 37193, 37403, 37449, 42369, 42587, 42755, 43467, 43573, 46521, 46767]
          delay_queues: []
          has_unread_keys: false
      - plan: &50 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &51
        - {slot: B, statement: *8, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *19, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *9, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *20, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *21, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *22, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *23, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *9, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *24, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &52 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}]
        trace: &53
        - [{id: *25, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *26, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &40 {actor: B, label: 676345871, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &41 {actor: B, label: 3225471122, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *27, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: *10, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: *11, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: *14, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: &54 [&42 {slot: B, request: POST /vote, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, &70 {slot: A, request: POST /vote, status: 422, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &55 {A: *28, B: *29}
        logs: {}
        state:
          clock: {start: 1798743959.183511, length: 0.24232745170593262}
          changes:
          - *16
          - *17
          - table: *18
            row: ["4", "7", null]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *30
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *31
          fault: null
          steps: *32
          events: *33
          trace: *34
          reached: 0
          exchanges: *35
          endings: *36
          logs: {}
          state:
            clock: {start: 1798743959.6252277, length: 0.11670231819152832}
            changes:
            - *16
            - *17
            - table: *18
              row: ["7", "7", null]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *30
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
          endings: *36
          logs: {}
          state:
            clock: {start: 1798743960.4367523, length: 0.16292333602905273}
            changes:
            - *16
            - *17
            - table: *18
              row: ["12", "7", null]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *30
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &43 {order: [A, B], pauses: [*12], swaps_workers: false}
            fault: null
            steps: &44
            - *3
            - *4
            - *5
            - &56 {slot: B, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *19, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &57 {slot: B, statement: *9, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *20, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &58 {slot: B, statement: *21, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &59 {slot: B, statement: *22, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *37
            - *6
            - *7
            events: &45 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 2}, {Answered: 8}, {Answered: 9}, {Ended: A}]
            trace: &46
            - *38
            - *39
            - [&61 {id: *25, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&62 {id: *26, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&63 {id: *40, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&64 {id: *41, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [&65 {id: *27, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [{id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [&66 {id: *13, position: 0, pauses_before: 1, is_uncontended: true}, 8]
            - &67 [&69 {id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            reached: 1
            exchanges: &47 [*15, *42]
            endings: &48 {A: *29, B: *29}
            logs: {}
            state:
              clock: {start: 1798743959.4601789, length: 0.13865089416503906}
              changes:
              - *16
              - &49
                table: *2
                row: [likes, "2", "0"]
                count: 1
              - table: *18
                row: ["5", "7", null]
                count: 1
              - table: *18
                row: ["6", "7", null]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *30
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *43
            fault: null
            steps: *44
            events: *45
            trace: *46
            reached: 1
            exchanges: *47
            endings: *48
            logs: {}
            state:
              clock: {start: 1798743959.7785647, length: 0.16335248947143555}
              changes:
              - *16
              - *49
              - table: *18
                row: ["8", "7", null]
                count: 1
              - table: *18
                row: ["9", "7", null]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *30
              delay_queues: []
              has_unread_keys: false
          - plan: *43
            fault: null
            steps: *44
            events: *45
            trace: *46
            reached: 1
            exchanges: *47
            endings: *48
            logs: {}
            state:
              clock: {start: 1798743959.9749005, length: 0.18088769912719727}
              changes:
              - *16
              - *49
              - table: *18
                row: ["10", "7", null]
                count: 1
              - table: *18
                row: ["11", "7", null]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *30
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - Reference:
          plan: *50
          fault: null
          steps: *51
          events: *52
          trace: *53
          reached: 0
          exchanges: *54
          endings: *55
          logs: {}
          state:
            clock: {start: 1798743960.775096, length: 0.18509912490844727}
            changes:
            - *16
            - *17
            - table: *18
              row: ["14", "7", null]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *30
            delay_queues: []
            has_unread_keys: false
      - {Window: [[race, 1], {opener: *11, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*13], swaps_workers: false}
            fault: null
            steps:
            - *3
            - *4
            - *5
            - *6
            - *56
            - *57
            - *58
            - *59
            - *37
            - *7
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}, {Answered: 3}, {Answered: 9}, {Ended: A}]
            trace:
            - *38
            - *39
            - *60
            - [*61, 4]
            - [*62, 5]
            - [*63, 6]
            - [*64, 7]
            - [*65, 8]
            - [*66, 3]
            - *67
            reached: 1
            exchanges: *47
            endings: *48
            logs: {}
            state:
              clock: {start: 1798743961.003359, length: 0.15058350563049316}
              changes:
              - *16
              - *49
              - table: *18
                row: ["15", "7", null]
                count: 1
              - table: *18
                row: ["16", "7", null]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *30
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*14], swaps_workers: false}
            fault: null
            steps:
            - *3
            - *4
            - *5
            - *6
            - *7
            - *56
            - *57
            - *58
            - *59
            - *37
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Waited: 8}, {Answered: 4}, {Answered: 8}, {Ended: A}, {Answered: 9}, {Ended: B}]
            trace:
            - *38
            - *39
            - *60
            - *68
            - [*61, 5]
            - [*62, 6]
            - [*63, 7]
            - [*64, 8]
            - [*69, 4]
            - [{id: *27, position: 1, pauses_before: 1, is_uncontended: true}, 9]
            reached: 1
            exchanges: *47
            endings: *48
            logs: {}
            state:
              clock: {start: 1798743961.1770716, length: 0.15791535377502441}
              changes:
              - *16
              - *49
              - table: *18
                row: ["17", "7", null]
                count: 1
              - table: *18
                row: ["18", "7", null]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *30
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*11], swaps_workers: false}
            fault: null
            steps:
            - *3
            - {slot: A, statement: *9, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *24, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *56
            - *57
            - *58
            - *59
            - *37
            - *7
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 1}, {Answered: 7}, {Ended: A}]
            trace:
            - *38
            - [*61, 2]
            - [*62, 3]
            - [*63, 4]
            - [*64, 5]
            - [*65, 6]
            - [{id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [*69, 7]
            reached: 1
            exchanges: [*70, *42]
            endings: *55
            logs: {}
            state:
              clock: {start: 1798743961.3849735, length: 0.13424062728881836}
              changes:
              - *16
              - *17
              - table: *18
                row: ["19", "7", null]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *30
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
        sources:
          was_tried: true
          traces: [[*11, [&72 {file: server.py, line: 260, function: vote, is_package: false}, &71 {file: server.py, line: 307, function: do_POST, is_package: false}]], [*13, [&73 {file: server.py, line: 263, function: vote, is_package: false}, *71]]]
          naming_table: [[1724758481, *72], [3225471122, *73]]
        fix: {Tried: [Serializable, {Verified: {schedules: 4, errors: [Serialization]}}]}
  unchecked: []
  independent: []
  aborted: null
