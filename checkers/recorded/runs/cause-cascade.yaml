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
  recording: {requests: 2, writing: 2, merged: 0, filtered: 0, checked: [POST /lend, POST /cascade], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/lend"
    headers: &2 [[host, !bytes "127.0.0.1:27333"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: &3 {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps: &157
      - &6 {slot: A, statement: &8 {Sql: [[INSERT INTO loans (shelf) SELECT id FROM shelves, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &9 {Written: {matched: 2, changed: 2}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &7 {slot: A, statement: {ImplicitCommit: CheckedWrite}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace: &158 [[{id: &10 {actor: A, label: 3158650061, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: &11 {actor: A, label: 681891983, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1]]
      reached: 0
      exchanges: &159 [&12 {slot: A, request: POST /lend, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: [{table: &1 {name: loans, columns: [&5 {name: id, is_key: true, data_type: "", is_generated: false}, {name: shelf, is_key: false, data_type: "", is_generated: false}], quoted: public.loans, is_view: false}, row: ["1", "1"], count: 1}, {table: *1, row: ["2", "2"], count: 1}]
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  - method: POST
    uri: "/cascade"
    headers: *2
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: *3
      fault: null
      steps: &103
      - &28 {slot: A, statement: &33 {Sql: [[SELECT id FROM loans WHERE shelf = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &44 {Rows: {columns: [id], first: ["1"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &29 {slot: A, statement: &34 {Sql: [[UPDATE loans SET shelf = NULL WHERE shelf = 9, []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &35 {Written: {matched: 0, changed: 0}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &30 {slot: A, statement: &45 {Sql: [[DELETE FROM loans WHERE id = $1, ["1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &4 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &31 {slot: A, statement: &36 {Sql: [[DELETE FROM shelves WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &32 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace: &104
      - [{id: &37 {actor: A, label: 3276092984, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0]
      - [{id: &38 {actor: A, label: 229614052, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1]
      - [{id: &39 {actor: A, label: 1728719161, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 2]
      - [{id: &40 {actor: A, label: 1738130520, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 3]
      - [{id: &41 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 4]
      reached: 0
      exchanges: &105 [&42 {slot: A, request: POST /cascade, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: &43 [&70 {table: *1, row: ["1", "1"], count: -1}, &71 {table: {name: shelves, columns: [*5, {name: is_closed, is_key: false, data_type: "", is_generated: false}], quoted: public.shelves, is_view: false}, row: ["1", f], count: -1}]
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - operations: [[POST /lend, POST /lend], false]
    progress: {coverage: {run: [1, 1], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &27 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &24
        - *6
        - *7
        - &93 {slot: B, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *9, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &66 {slot: B, statement: {ImplicitCommit: CheckedWrite}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Ended: B}]
        trace: [&25 [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 0], &124 [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 1], [&68 {id: &14 {actor: B, label: 3158650061, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2], [&69 {id: &15 {actor: B, label: 681891983, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &26 [*12, &16 {slot: B, request: POST /lend, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &17 {A: &13 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *13}
        logs: {}
        state:
          clock: {start: 1798743963.2054598, length: 0.17466354370117188}
          changes:
          - {table: *1, row: ["5", "1"], count: 1}
          - {table: *1, row: ["6", "2"], count: 1}
          - {table: *1, row: ["7", "1"], count: 1}
          - {table: *1, row: ["8", "2"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &18 [12515, 13430, 22126, 24121, 32995, 33347, 33823, 34473, 34745, 36535, 38717, 38841, 40135, 40297, 40855, 41907, 42013, 42307, 42373, 42603, 45299, 45431]
          delay_queues: []
          has_unread_keys: false
      - plan: &19 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &20
        - &72 {slot: B, statement: *8, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *9, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &73 {slot: B, statement: {ImplicitCommit: CheckedWrite}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &161 {slot: A, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *9, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &132 {slot: A, statement: {ImplicitCommit: CheckedWrite}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &21 [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Ended: A}]
        trace: &22 [&76 [{id: *14, position: 0, pauses_before: 0, is_uncontended: false}, 0], &77 [{id: *15, position: 0, pauses_before: 0, is_uncontended: false}, 1], [&137 {id: *10, position: 1, pauses_before: 0, is_uncontended: true}, 2], [&138 {id: *11, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &23 [*16, *12]
        endings: *17
        logs: {}
        state:
          clock: {start: 1798743963.3979275, length: 0.20358848571777344}
          changes:
          - {table: *1, row: ["10", "2"], count: 1}
          - {table: *1, row: ["11", "1"], count: 1}
          - {table: *1, row: ["12", "2"], count: 1}
          - {table: *1, row: ["9", "1"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *18
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *19
          fault: null
          steps: *20
          events: *21
          trace: *22
          reached: 0
          exchanges: *23
          endings: *17
          logs: {}
          state:
            clock: {start: 1798743963.8585372, length: 0.17658352851867676}
            changes:
            - {table: *1, row: ["17", "1"], count: 1}
            - {table: *1, row: ["18", "2"], count: 1}
            - {table: *1, row: ["19", "1"], count: 1}
            - {table: *1, row: ["20", "2"], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *18
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &148 {order: [A, B], pauses: [*11], swaps_workers: false}
            fault: null
            steps: *24
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace: [*25, &117 [&94 {id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 2], &118 [&95 {id: *15, position: 1, pauses_before: 1, is_uncontended: false}, 3], &152 [{id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: *26
            endings: *17
            logs: {}
            state:
              clock: {start: 1798743963.6464553, length: 0.18566203117370605}
              changes:
              - {table: *1, row: ["13", "1"], count: 1}
              - {table: *1, row: ["14", "2"], count: 1}
              - {table: *1, row: ["15", "1"], count: 1}
              - {table: *1, row: ["16", "2"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 2
    follow_ups: []
  - operations: [[POST /cascade, POST /cascade], false]
    progress: {coverage: {run: [4, 0], missed: [0, 0], pending: [0, 12]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: *27
        fault: null
        steps:
        - *28
        - *29
        - *30
        - *31
        - *32
        - &149 {slot: B, statement: *33, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &46 {Rows: {columns: [id], first: [], count: 0}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &52 {slot: B, statement: *34, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *35, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &59 {slot: B, statement: *36, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *35, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &53 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}]
        trace:
        - &54 [{id: *37, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &55 [{id: *38, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &60 [{id: *39, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &61 [{id: *40, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &67 [{id: *41, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [&125 {id: &47 {actor: B, label: 3276092984, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [&126 {id: &48 {actor: B, label: 229614052, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [&127 {id: &49 {actor: B, label: 1738130520, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [&128 {id: &50 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        reached: 0
        exchanges: &57 [*42, &51 {slot: B, request: POST /cascade, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: *17
        logs: {}
        state:
          clock: {start: 1798743964.2718801, length: 0.12182283401489258}
          changes: *43
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *18
          delay_queues: []
          has_unread_keys: false
      - plan: *19
        fault: null
        steps:
        - {slot: B, statement: *33, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *44, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &129 {slot: B, statement: *34, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *35, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *45, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &130 {slot: B, statement: *36, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &131 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *33, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *46, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &74 {slot: A, statement: *34, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *35, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *36, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *35, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &75 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: A}]
        trace:
        - &133 [{id: *47, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &134 [{id: *48, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &56 {actor: B, label: 1728719161, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&135 {id: *49, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&136 {id: *50, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [&78 {id: *37, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [&79 {id: *38, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [&80 {id: *40, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [&81 {id: *41, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        reached: 0
        exchanges: [*51, *42]
        endings: *17
        logs: {}
        state:
          clock: {start: 1798743964.4262505, length: 0.1323864459991455}
          changes: *43
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *18
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: &92 {order: [A, B], pauses: [*39], swaps_workers: false}
            fault: null
            steps:
            - *28
            - *29
            - {slot: A, statement: *45, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *35, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &58 {slot: B, statement: *33, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *44, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *52
            - {slot: B, statement: *45, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &123 {slot: B, statement: *36, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *53
            - {slot: A, statement: *36, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *35, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *32
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 2}, {Answered: 8}, {Answered: 9}, {Ended: A}]
            trace:
            - *54
            - *55
            - [&62 {id: *47, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&63 {id: *48, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&64 {id: *56, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&150 {id: *49, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [&151 {id: *50, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - &96 [&119 {id: *39, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [&97 {id: *40, position: 0, pauses_before: 1, is_uncontended: true}, 8]
            - [&65 {id: *41, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            reached: 1
            exchanges: *57
            endings: *17
            logs: {}
            state:
              clock: {start: 1798743964.5842361, length: 0.07958722114562988}
              changes: *43
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: &108 {order: [A, B], pauses: [*41], swaps_workers: false}
            fault: null
            steps:
            - *28
            - *29
            - *30
            - *31
            - *32
            - *58
            - *52
            - {slot: B, statement: *45, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *35, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *59
            - *53
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {Answered: 5}, {Answered: 6}, {Waited: 7}, {Answered: 4}, {Answered: 7}, {Ended: A}, {Answered: 8}, {Answered: 9}, {Ended: B}]
            trace:
            - *54
            - *55
            - *60
            - *61
            - [*62, 5]
            - [*63, 6]
            - [*64, 7]
            - &109 [*65, 4]
            - [{id: *49, position: 1, pauses_before: 1, is_uncontended: true}, 8]
            - [{id: *50, position: 1, pauses_before: 1, is_uncontended: true}, 9]
            reached: 1
            exchanges: *57
            endings: *17
            logs: {}
            state:
              clock: {start: 1798743964.6837294, length: 0.14579176902770996}
              changes: *43
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 2
    follow_ups: []
  - operations: [[POST /cascade, POST /lend], false]
    progress: {coverage: {run: [4, 0], missed: [0, 0], pending: [1, 7]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: *27
        fault: null
        steps: &82
        - *28
        - *29
        - *30
        - *31
        - *32
        - {slot: B, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *66
        events: &83 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Ended: B}]
        trace: &84
        - *54
        - *55
        - *60
        - *61
        - *67
        - [*68, 5]
        - [*69, 6]
        reached: 0
        exchanges: &85 [*42, *16]
        endings: *17
        logs: {}
        state:
          clock: {start: 1798743965.3815382, length: 0.11360359191894531}
          changes:
          - *70
          - {table: *1, row: ["27", "2"], count: 1}
          - *71
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *18
          delay_queues: []
          has_unread_keys: false
      - plan: *19
        fault: null
        steps:
        - *72
        - *73
        - {slot: A, statement: *33, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["1"], count: 2}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *74
        - &112 {slot: A, statement: *45, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[DELETE FROM loans WHERE id = $1, ["25"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &113 {slot: A, statement: *36, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *75
        events: [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}]
        trace:
        - *76
        - *77
        - [*78, 2]
        - [*79, 3]
        - [{id: *39, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: {actor: A, label: 1728719161, occurrence: 1}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [*80, 6]
        - [*81, 7]
        reached: 0
        exchanges: [*16, *42]
        endings: *17
        logs: {}
        state:
          clock: {start: 1798743965.208407, length: 0.15618658065795898}
          changes:
          - *70
          - {table: *1, row: ["26", "2"], count: 1}
          - *71
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *18
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *27
          fault: null
          steps: *82
          events: *83
          trace: *84
          reached: 0
          exchanges: *85
          endings: *17
          logs: {}
          state:
            clock: {start: 1798743965.803578, length: 0.11295533180236816}
            changes:
            - *70
            - {table: *1, row: ["30", "2"], count: 1}
            - *71
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *18
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: &86 {order: [B], pauses: [], swaps_workers: false}
          fault: null
          steps: &87
          - *72
          - *73
          events: &88 [{Answered: 0}, {Answered: 1}, {Ended: B}]
          trace: &89 [[{id: *14, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *15, position: 0, pauses_before: 0, is_uncontended: true}, 1]]
          reached: 0
          exchanges: &90 [*16]
          endings: &91 {B: *13}
          logs: {}
          state:
            clock: {start: 1798743965.9435306, length: 0.04662919044494629}
            changes: [{table: *1, row: ["31", "1"], count: 1}, {table: *1, row: ["32", "2"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *18
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *86
          fault: null
          steps: *87
          events: *88
          trace: *89
          reached: 0
          exchanges: *90
          endings: *91
          logs: {}
          state:
            clock: {start: 1798743966.0089073, length: 0.03773760795593262}
            changes: [{table: *1, row: ["33", "1"], count: 1}, {table: *1, row: ["34", "2"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *18
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *27
          fault: null
          steps: *82
          events: *83
          trace: *84
          reached: 0
          exchanges: *85
          endings: *17
          logs: {}
          state:
            clock: {start: 1798743966.713753, length: 0.06563758850097656}
            changes:
            - *70
            - {table: *1, row: ["35", "2"], count: 1}
            - *71
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *18
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: *92
            fault: null
            steps: &98
            - *28
            - *29
            - *30
            - *93
            - *66
            - *31
            - &116 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &162 {Error: {message: update or delete on table "shelves" violates foreign key constraint "loans_shelf_fkey" on table "loans", conflict: Constraint}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: &99 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 2}, {Answered: 5}, {Answered: 6}, {Ended: A}]
            trace: &100
            - *54
            - *55
            - [*94, 3]
            - [*95, 4]
            - *96
            - &120 [*97, 5]
            - &121 [*65, 6]
            reached: 1
            exchanges: &101 [{slot: A, request: POST /cascade, status: null, location: null, is_dropped: true, is_graphql: false, sets_cookie: false, body: []}, *16]
            endings: &102 {A: &110 {has_succeeded: false, exit: null, stdout: "", stderr: ""}, B: *13}
            logs:
              A: "----------------------------------------\nException occurred during processing of request from ('127.0.0.1', 45594)\nTraceback (most recent call last):\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/socketserver.py\", line 691, in process_request_thread\n    self.finish_request(request, client_address)\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/socketserver.py\", line 361, in finish_request\n    self.RequestHandlerClass(request, client_address, self)\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/socketserver.py\", line 755, in __init__\n    self.handle()\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/http/server.py\", line 436, in handle\n    self.handle_one_request()\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/http/server.py\", line 424, in handle_one_request\n    method()\n  File \"/locklab/tests/check-app/explanations/server.py\", line 307, in do_POST\n    result = globals()[name](db)\n             ^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/explanations/server.py\", line 274, in cascade\n    with db.transaction():\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/contextlib.py\", line 144, in __exit__\n    next(self.gen)\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/connection.py\", line 380, in transaction\n    with tx:\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/transaction.py\", line 295, in __exit__\n    return self._conn.wait(self._exit_gen(exc_type, exc_val, exc_tb))\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/connection.py\", line 506, in wait\n    return waiting.wait(\n           ^^^^^^^^^^^^^\n  File \"psycopg_binary/_psycopg/waiting.pyx\", line 416, in psycopg_binary._psycopg.wait_c\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/transaction.py\", line 132, in _exit_gen\n    yield from self._commit_gen()\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/transaction.py\", line 157, in _commit_gen\n    yield from self._conn._exec_command(command)\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/_connection_base.py\", line 476, in _exec_command\n    raise e.error_from_result(result, encoding=self.pgconn._encoding)\npsycopg.errors.ForeignKeyViolation: update or delete on table \"shelves\" violates foreign key constraint \"loans_shelf_fkey\" on table \"loans\"\nDETAIL:  Key (id)=(1) is still referenced from table \"loans\".\n----------------------------------------\n"
            state:
              clock: {start: 1798743965.5161588, length: 0.26617002487182617}
              changes: [{table: *1, row: ["28", "1"], count: 1}, {table: *1, row: ["29", "2"], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *92
            fault: null
            steps: *98
            events: *99
            trace: *100
            reached: 1
            exchanges: *101
            endings: *102
            logs:
              A: "----------------------------------------\nException occurred during processing of request from ('127.0.0.1', 45630)\nTraceback (most recent call last):\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/socketserver.py\", line 691, in process_request_thread\n    self.finish_request(request, client_address)\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/socketserver.py\", line 361, in finish_request\n    self.RequestHandlerClass(request, client_address, self)\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/socketserver.py\", line 755, in __init__\n    self.handle()\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/http/server.py\", line 436, in handle\n    self.handle_one_request()\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/http/server.py\", line 424, in handle_one_request\n    method()\n  File \"/locklab/tests/check-app/explanations/server.py\", line 307, in do_POST\n    result = globals()[name](db)\n             ^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/explanations/server.py\", line 274, in cascade\n    with db.transaction():\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/contextlib.py\", line 144, in __exit__\n    next(self.gen)\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/connection.py\", line 380, in transaction\n    with tx:\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/transaction.py\", line 295, in __exit__\n    return self._conn.wait(self._exit_gen(exc_type, exc_val, exc_tb))\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/connection.py\", line 506, in wait\n    return waiting.wait(\n           ^^^^^^^^^^^^^\n  File \"psycopg_binary/_psycopg/waiting.pyx\", line 416, in psycopg_binary._psycopg.wait_c\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/transaction.py\", line 132, in _exit_gen\n    yield from self._commit_gen()\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/transaction.py\", line 157, in _commit_gen\n    yield from self._conn._exec_command(command)\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/_connection_base.py\", line 476, in _exec_command\n    raise e.error_from_result(result, encoding=self.pgconn._encoding)\npsycopg.errors.ForeignKeyViolation: update or delete on table \"shelves\" violates foreign key constraint \"loans_shelf_fkey\" on table \"loans\"\nDETAIL:  Key (id)=(1) is still referenced from table \"loans\".\n----------------------------------------\n"
            state:
              clock: {start: 1798743966.7886543, length: 0.29802703857421875}
              changes: [{table: *1, row: ["36", "1"], count: 1}, {table: *1, row: ["37", "2"], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[error, 1], {opener: *37, unaffected: []}]}
      - Reference:
          plan: *3
          fault: null
          steps: *103
          events: &106 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}]
          trace: *104
          reached: 0
          exchanges: *105
          endings: &107 {A: *13}
          logs: {}
          state:
            clock: {start: 1798743967.8365695, length: 0.09578895568847656}
            changes: *43
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *18
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *3
          fault: null
          steps: *103
          events: *106
          trace: *104
          reached: 0
          exchanges: *105
          endings: *107
          logs: {}
          state:
            clock: {start: 1798743967.9636538, length: 0.043519020080566406}
            changes: *43
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *18
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: *108
            fault: null
            steps:
            - *28
            - *29
            - *30
            - *31
            - *32
            - *93
            - {slot: B, statement: {ImplicitCommit: CheckedWrite}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &111 {Error: {message: insert or update on table "loans" violates foreign key constraint "loans_shelf_fkey", conflict: Constraint}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {Answered: 5}, {Waited: 6}, {Answered: 4}, {Answered: 6}, {Ended: A}, {Ended: B}]
            trace:
            - *54
            - *55
            - *60
            - *61
            - [*94, 5]
            - [*95, 6]
            - *109
            reached: 1
            exchanges: [*42, &114 {slot: B, request: POST /lend, status: null, location: null, is_dropped: true, is_graphql: false, sets_cookie: false, body: []}]
            endings: &115 {A: *13, B: *110}
            logs:
              B: "----------------------------------------\nException occurred during processing of request from ('127.0.0.1', 47042)\nTraceback (most recent call last):\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/socketserver.py\", line 691, in process_request_thread\n    self.finish_request(request, client_address)\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/socketserver.py\", line 361, in finish_request\n    self.RequestHandlerClass(request, client_address, self)\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/socketserver.py\", line 755, in __init__\n    self.handle()\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/http/server.py\", line 436, in handle\n    self.handle_one_request()\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/http/server.py\", line 424, in handle_one_request\n    method()\n  File \"/locklab/tests/check-app/explanations/server.py\", line 307, in do_POST\n    result = globals()[name](db)\n             ^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/explanations/server.py\", line 268, in lend\n    return 201 if db.execute(\"INSERT INTO loans (shelf) SELECT id FROM shelves\").rowcount else 404\n                  ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/connection.py\", line 316, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.ForeignKeyViolation: insert or update on table \"loans\" violates foreign key constraint \"loans_shelf_fkey\"\nDETAIL:  Key (shelf)=(1) is not present in table \"shelves\".\n----------------------------------------\n"
            state:
              clock: {start: 1798743967.4493144, length: 0.3596060276031494}
              changes: *43
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*15], swaps_workers: false}
            fault: null
            steps:
            - *72
            - {slot: B, statement: {ImplicitCommit: CheckedWrite}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *111, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *33, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *44, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *74
            - *112
            - *113
            - *75
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}, {Answered: 1}, {Ended: B}]
            trace:
            - *76
            - [{id: *37, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *38, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *39, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *40, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *41, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *15, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            reached: 1
            exchanges: [*114, *42]
            endings: *115
            logs:
              B: "----------------------------------------\nException occurred during processing of request from ('127.0.0.1', 47130)\nTraceback (most recent call last):\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/socketserver.py\", line 691, in process_request_thread\n    self.finish_request(request, client_address)\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/socketserver.py\", line 361, in finish_request\n    self.RequestHandlerClass(request, client_address, self)\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/socketserver.py\", line 755, in __init__\n    self.handle()\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/http/server.py\", line 436, in handle\n    self.handle_one_request()\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/http/server.py\", line 424, in handle_one_request\n    method()\n  File \"/locklab/tests/check-app/explanations/server.py\", line 307, in do_POST\n    result = globals()[name](db)\n             ^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/explanations/server.py\", line 268, in lend\n    return 201 if db.execute(\"INSERT INTO loans (shelf) SELECT id FROM shelves\").rowcount else 404\n                  ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/connection.py\", line 316, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.ForeignKeyViolation: insert or update on table \"loans\" violates foreign key constraint \"loans_shelf_fkey\"\nDETAIL:  Key (shelf)=(1) is not present in table \"shelves\".\n----------------------------------------\n"
            state:
              clock: {start: 1798743970.655448, length: 0.28190088272094727}
              changes: *43
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*38], swaps_workers: false}
            fault: null
            steps:
            - *28
            - *29
            - *93
            - *66
            - *30
            - *31
            - *116
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}]
            trace:
            - *54
            - *117
            - *118
            - [{id: *38, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [*119, 4]
            - *120
            - *121
            reached: 1
            exchanges: *101
            endings: *102
            logs:
              A: "----------------------------------------\nException occurred during processing of request from ('127.0.0.1', 45736)\nTraceback (most recent call last):\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/socketserver.py\", line 691, in process_request_thread\n    self.finish_request(request, client_address)\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/socketserver.py\", line 361, in finish_request\n    self.RequestHandlerClass(request, client_address, self)\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/socketserver.py\", line 755, in __init__\n    self.handle()\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/http/server.py\", line 436, in handle\n    self.handle_one_request()\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/http/server.py\", line 424, in handle_one_request\n    method()\n  File \"/locklab/tests/check-app/explanations/server.py\", line 307, in do_POST\n    result = globals()[name](db)\n             ^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/explanations/server.py\", line 274, in cascade\n    with db.transaction():\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/contextlib.py\", line 144, in __exit__\n    next(self.gen)\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/connection.py\", line 380, in transaction\n    with tx:\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/transaction.py\", line 295, in __exit__\n    return self._conn.wait(self._exit_gen(exc_type, exc_val, exc_tb))\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/connection.py\", line 506, in wait\n    return waiting.wait(\n           ^^^^^^^^^^^^^\n  File \"psycopg_binary/_psycopg/waiting.pyx\", line 416, in psycopg_binary._psycopg.wait_c\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/transaction.py\", line 132, in _exit_gen\n    yield from self._commit_gen()\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/transaction.py\", line 157, in _commit_gen\n    yield from self._conn._exec_command(command)\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/_connection_base.py\", line 476, in _exec_command\n    raise e.error_from_result(result, encoding=self.pgconn._encoding)\npsycopg.errors.ForeignKeyViolation: update or delete on table \"shelves\" violates foreign key constraint \"loans_shelf_fkey\" on table \"loans\"\nDETAIL:  Key (id)=(1) is still referenced from table \"loans\".\n----------------------------------------\n"
            state:
              clock: {start: 1798743970.9723697, length: 0.2794075012207031}
              changes: [{table: *1, row: ["59", "1"], count: 1}, {table: *1, row: ["60", "2"], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: [[error, 1, {window_end: null, sources: {was_tried: true, traces: [[*37, [&122 {file: server.py, line: 273, function: cascade, is_package: false}, &168 {file: server.py, line: 307, function: do_POST, is_package: false}]]], naming_table: [[3276092984, *122]]}, fix: Untried}]]
  - operations: [[POST /lend, POST /cascade], false]
    progress: {coverage: {run: [4, 0], missed: [0, 0], pending: [0, 6]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: *27
        fault: null
        steps:
        - *6
        - *7
        - {slot: B, statement: *33, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["43"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *52
        - {slot: B, statement: {Sql: [[DELETE FROM loans WHERE id = $1, ["43"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *123
        - *53
        events: &145 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}]
        trace: &146
        - *25
        - *124
        - [*125, 2]
        - [*126, 3]
        - [{id: *56, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [*127, 5]
        - [*128, 6]
        reached: 0
        exchanges: &147 [*12, *51]
        endings: *17
        logs: {}
        state:
          clock: {start: 1798743968.1510031, length: 0.11705946922302246}
          changes: [{table: *1, row: ["44", "2"], count: 1}, *71]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *18
          delay_queues: []
          has_unread_keys: false
      - plan: *19
        fault: null
        steps:
        - &139 {slot: B, statement: *33, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *46, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *129
        - *130
        - *131
        - {slot: A, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *132
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace:
        - *133
        - *134
        - &163 [*135, 2]
        - [*136, 3]
        - [*137, 4]
        - [*138, 5]
        reached: 0
        exchanges: [*51, *12]
        endings: *17
        logs: {}
        state:
          clock: {start: 1798743968.028101, length: 0.10814070701599121}
          changes: [{table: *1, row: ["42", "2"], count: 1}, *71]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *18
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *86
          fault: null
          steps: &140
          - *139
          - *129
          - *130
          - *131
          events: &141 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}]
          trace: &142 [[{id: *47, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *48, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *49, position: 0, pauses_before: 0, is_uncontended: true}, 2], [{id: *50, position: 0, pauses_before: 0, is_uncontended: true}, 3]]
          reached: 0
          exchanges: &143 [*51]
          endings: *91
          logs: {}
          state:
            clock: {start: 1798743968.6925557, length: 0.09676885604858398}
            changes: &144 [*71]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *18
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *86
          fault: null
          steps: *140
          events: *141
          trace: *142
          reached: 0
          exchanges: *143
          endings: *91
          logs: {}
          state:
            clock: {start: 1798743968.8198075, length: 0.06054091453552246}
            changes: *144
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *18
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *27
          fault: null
          steps:
          - *6
          - *7
          - {slot: B, statement: *33, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["47"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *52
          - {slot: B, statement: {Sql: [[DELETE FROM loans WHERE id = $1, ["47"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *123
          - *53
          events: *145
          trace: *146
          reached: 0
          exchanges: *147
          endings: *17
          logs: {}
          state:
            clock: {start: 1798743969.4996963, length: 0.15678739547729492}
            changes: [{table: *1, row: ["48", "2"], count: 1}, *71]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *18
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: *148
            fault: null
            steps: &153
            - *6
            - {slot: A, statement: {ImplicitCommit: CheckedWrite}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *111, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *149
            - *52
            - *123
            - *53
            events: &154 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace: &155
            - *25
            - [*62, 2]
            - [*63, 3]
            - [*150, 4]
            - [*151, 5]
            - *152
            reached: 1
            exchanges: &156 [&167 {slot: A, request: POST /lend, status: null, location: null, is_dropped: true, is_graphql: false, sets_cookie: false, body: []}, *51]
            endings: *102
            logs:
              A: "----------------------------------------\nException occurred during processing of request from ('127.0.0.1', 45682)\nTraceback (most recent call last):\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/socketserver.py\", line 691, in process_request_thread\n    self.finish_request(request, client_address)\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/socketserver.py\", line 361, in finish_request\n    self.RequestHandlerClass(request, client_address, self)\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/socketserver.py\", line 755, in __init__\n    self.handle()\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/http/server.py\", line 436, in handle\n    self.handle_one_request()\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/http/server.py\", line 424, in handle_one_request\n    method()\n  File \"/locklab/tests/check-app/explanations/server.py\", line 307, in do_POST\n    result = globals()[name](db)\n             ^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/explanations/server.py\", line 268, in lend\n    return 201 if db.execute(\"INSERT INTO loans (shelf) SELECT id FROM shelves\").rowcount else 404\n                  ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/connection.py\", line 316, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.ForeignKeyViolation: insert or update on table \"loans\" violates foreign key constraint \"loans_shelf_fkey\"\nDETAIL:  Key (shelf)=(1) is not present in table \"shelves\".\n----------------------------------------\n"
            state:
              clock: {start: 1798743968.2908885, length: 0.37705516815185547}
              changes: *144
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *148
            fault: null
            steps: *153
            events: *154
            trace: *155
            reached: 1
            exchanges: *156
            endings: *102
            logs:
              A: "----------------------------------------\nException occurred during processing of request from ('127.0.0.1', 45704)\nTraceback (most recent call last):\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/socketserver.py\", line 691, in process_request_thread\n    self.finish_request(request, client_address)\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/socketserver.py\", line 361, in finish_request\n    self.RequestHandlerClass(request, client_address, self)\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/socketserver.py\", line 755, in __init__\n    self.handle()\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/http/server.py\", line 436, in handle\n    self.handle_one_request()\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/http/server.py\", line 424, in handle_one_request\n    method()\n  File \"/locklab/tests/check-app/explanations/server.py\", line 307, in do_POST\n    result = globals()[name](db)\n             ^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/explanations/server.py\", line 268, in lend\n    return 201 if db.execute(\"INSERT INTO loans (shelf) SELECT id FROM shelves\").rowcount else 404\n                  ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/connection.py\", line 316, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.ForeignKeyViolation: insert or update on table \"loans\" violates foreign key constraint \"loans_shelf_fkey\"\nDETAIL:  Key (shelf)=(1) is not present in table \"shelves\".\n----------------------------------------\n"
            state:
              clock: {start: 1798743969.689015, length: 0.3607487678527832}
              changes: *144
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[error, 1], {opener: *10, unaffected: []}]}
      - Reference:
          plan: *3
          fault: null
          steps: *157
          events: &160 [{Answered: 0}, {Answered: 1}, {Ended: A}]
          trace: *158
          reached: 0
          exchanges: *159
          endings: *107
          logs: {}
          state:
            clock: {start: 1798743970.4279733, length: 0.06527233123779297}
            changes: [{table: *1, row: ["53", "1"], count: 1}, {table: *1, row: ["54", "2"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *18
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *3
          fault: null
          steps: *157
          events: *160
          trace: *158
          reached: 0
          exchanges: *159
          endings: *107
          logs: {}
          state:
            clock: {start: 1798743970.537312, length: 0.0790855884552002}
            changes: [{table: *1, row: ["55", "1"], count: 1}, {table: *1, row: ["56", "2"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *18
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*48], swaps_workers: false}
            fault: null
            steps:
            - *139
            - *129
            - *161
            - *132
            - *130
            - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *162, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Ended: B}]
            trace:
            - *133
            - [&164 {id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&165 {id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *48, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *49, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            - [&166 {id: *50, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: [{slot: B, request: POST /cascade, status: null, location: null, is_dropped: true, is_graphql: false, sets_cookie: false, body: []}, *12]
            endings: *115
            logs:
              B: "----------------------------------------\nException occurred during processing of request from ('127.0.0.1', 47116)\nTraceback (most recent call last):\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/socketserver.py\", line 691, in process_request_thread\n    self.finish_request(request, client_address)\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/socketserver.py\", line 361, in finish_request\n    self.RequestHandlerClass(request, client_address, self)\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/socketserver.py\", line 755, in __init__\n    self.handle()\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/http/server.py\", line 436, in handle\n    self.handle_one_request()\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/http/server.py\", line 424, in handle_one_request\n    method()\n  File \"/locklab/tests/check-app/explanations/server.py\", line 307, in do_POST\n    result = globals()[name](db)\n             ^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/explanations/server.py\", line 274, in cascade\n    with db.transaction():\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/contextlib.py\", line 144, in __exit__\n    next(self.gen)\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/connection.py\", line 380, in transaction\n    with tx:\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/transaction.py\", line 295, in __exit__\n    return self._conn.wait(self._exit_gen(exc_type, exc_val, exc_tb))\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/connection.py\", line 506, in wait\n    return waiting.wait(\n           ^^^^^^^^^^^^^\n  File \"psycopg_binary/_psycopg/waiting.pyx\", line 416, in psycopg_binary._psycopg.wait_c\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/transaction.py\", line 132, in _exit_gen\n    yield from self._commit_gen()\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/transaction.py\", line 157, in _commit_gen\n    yield from self._conn._exec_command(command)\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/_connection_base.py\", line 476, in _exec_command\n    raise e.error_from_result(result, encoding=self.pgconn._encoding)\npsycopg.errors.ForeignKeyViolation: update or delete on table \"shelves\" violates foreign key constraint \"loans_shelf_fkey\" on table \"loans\"\nDETAIL:  Key (id)=(1) is still referenced from table \"loans\".\n----------------------------------------\n"
            state:
              clock: {start: 1798743970.1021717, length: 0.2962470054626465}
              changes: [{table: *1, row: ["51", "1"], count: 1}, {table: *1, row: ["52", "2"], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*50], swaps_workers: false}
            fault: null
            steps:
            - *139
            - *129
            - *130
            - *131
            - *161
            - {slot: A, statement: {ImplicitCommit: CheckedWrite}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *111, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Waited: 5}, {Answered: 3}, {Answered: 5}, {Ended: B}, {Ended: A}]
            trace:
            - *133
            - *134
            - *163
            - [*164, 4]
            - [*165, 5]
            - [*166, 3]
            reached: 1
            exchanges: [*51, *167]
            endings: *102
            logs:
              A: "----------------------------------------\nException occurred during processing of request from ('127.0.0.1', 45748)\nTraceback (most recent call last):\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/socketserver.py\", line 691, in process_request_thread\n    self.finish_request(request, client_address)\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/socketserver.py\", line 361, in finish_request\n    self.RequestHandlerClass(request, client_address, self)\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/socketserver.py\", line 755, in __init__\n    self.handle()\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/http/server.py\", line 436, in handle\n    self.handle_one_request()\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/http/server.py\", line 424, in handle_one_request\n    method()\n  File \"/locklab/tests/check-app/explanations/server.py\", line 307, in do_POST\n    result = globals()[name](db)\n             ^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/explanations/server.py\", line 268, in lend\n    return 201 if db.execute(\"INSERT INTO loans (shelf) SELECT id FROM shelves\").rowcount else 404\n                  ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/connection.py\", line 316, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.ForeignKeyViolation: insert or update on table \"loans\" violates foreign key constraint \"loans_shelf_fkey\"\nDETAIL:  Key (shelf)=(1) is not present in table \"shelves\".\n----------------------------------------\n"
            state:
              clock: {start: 1798743971.6793926, length: 0.29739904403686523}
              changes: *144
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: [[error, 1, {window_end: null, sources: {was_tried: true, traces: [[*10, [&169 {file: server.py, line: 268, function: lend, is_package: false}, *168]]], naming_table: [[3158650061, *169]]}, fix: Untried}]]
  unchecked: []
  independent: []
  aborted: null
