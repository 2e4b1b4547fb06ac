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
  recording: {requests: 3, writing: 3, merged: 0, filtered: 0, checked: [POST /shift, POST /shift_all, POST /summarize], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/shift"
    headers: &4 [[host, !bytes "127.0.0.1:12188"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: &5 {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps: &245
      - &8 {slot: A, statement: &10 {Sql: [[UPDATE counters SET total = total + 1 WHERE name = 'likes', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &9 {slot: A, statement: &11 {Sql: [[UPDATE books SET shelf = shelf + 1 WHERE title = 'Emma', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &6 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace: &246 [[{id: &12 {actor: A, label: 78341442, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: &13 {actor: A, label: 3325353658, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1], &7 [{id: &14 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
      reached: 0
      exchanges: &247 [&15 {slot: A, request: POST /shift, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: &228
        - &17 {table: &2 {name: books, columns: [{name: title, is_key: true, data_type: "", is_generated: false}, {name: shelf, is_key: false, data_type: "", is_generated: false}], quoted: public.books, is_view: false}, row: [Emma, "2"], count: -1}
        - &138 {table: *2, row: [Emma, "3"], count: 1}
        - &19
          table: &3
            name: counters
            columns: [{name: name, is_key: true, data_type: "", is_generated: false}, {name: total, is_key: false, data_type: "", is_generated: false}, {name: touched, is_key: false, data_type: "", is_generated: false}]
            quoted: public.counters
            is_view: false
          row: [likes, "0", "0"]
          count: -1
        - table: *3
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
    uri: "/shift_all"
    headers: *4
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: *5
      fault: null
      steps: &202
      - &35 {slot: A, statement: &37 {Sql: [[UPDATE books SET shelf = shelf + 1 WHERE title LIKE 'E%', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &36 {slot: A, statement: &38 {Sql: [[UPDATE counters SET total = total + 1 WHERE name LIKE 'l%', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - *6
      events: []
      trace: &203 [[{id: &40 {actor: A, label: 2241665966, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: &41 {actor: A, label: 3096757254, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1], *7]
      reached: 0
      exchanges: &204 [&44 {slot: A, request: POST /shift_all, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: &182
        - &45 {table: *2, row: [Emma, "3"], count: -1}
        - &18 {table: *2, row: [Emma, "4"], count: 1}
        - &46
          table: *3
          row: [likes, "1", "0"]
          count: -1
        - &20
          table: *3
          row: [likes, "2", "0"]
          count: 1
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  - method: POST
    uri: "/summarize"
    headers: *4
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: *5
      fault: null
      steps:
      - &64 {slot: A, statement: &67 {Sql: [[UPDATE counters SET touched = touched + 1 WHERE name = 'likes', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &65 {slot: A, statement: &68 {Sql: [[SELECT total FROM counters WHERE name = 'likes', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &69 {Rows: {columns: [total], first: ["2"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &66 {slot: A, statement: &70 {Sql: [[SELECT shelf FROM books, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &71 {Rows: {columns: [shelf], first: ["4"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace: [[{id: &72 {actor: A, label: 561518206, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: &73 {actor: A, label: 1425953286, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: &74 {actor: A, label: 106183361, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
      reached: 0
      exchanges: [&75 {slot: A, request: POST /summarize, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "2 4"}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes:
        - &76
          table: *3
          row: [likes, "2", "0"]
          count: -1
        - &292
          table: *3
          row: [likes, "2", "1"]
          count: 1
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - operations: [[POST /shift, POST /shift], false]
    progress: &33 {coverage: {run: [2, 0], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &34 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - *8
        - *9
        - *6
        - &28 {slot: B, statement: *10, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &29 {slot: B, statement: *11, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &30 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &39 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace:
        - &31 [{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &134 [{id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &42 [{id: *14, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &89 [{id: &21 {actor: B, label: 78341442, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - &90 [{id: &22 {actor: B, label: 3325353658, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &43 [{id: &23 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &32 [*15, &24 {slot: B, request: POST /shift, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &25 {A: &16 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *16}
        logs: {}
        state:
          clock: {start: 1798745666.8693104, length: 0.12559199333190918}
          changes: &26
          - *17
          - *18
          - *19
          - *20
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &27 [13788, 15971, 19264, 19785, 33957, 36773, 37825, 37859, 38661, 41673, 41833, 41855, 43293, 44121, 44253, 44473, 45359, 46273, 46333, 46627, 46651, 46723]
          delay_queues: []
          has_unread_keys: false
      - plan: &47 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &92 {slot: B, statement: *10, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &93 {slot: B, statement: *11, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &48 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &223 {slot: A, statement: *10, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &224 {slot: A, statement: *11, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &49 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &50 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace:
        - &95 [{id: *21, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &96 [{id: *22, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &53 [{id: *23, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &143 [{id: *12, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - &144 [{id: *13, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &54 [{id: *14, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: [*24, *15]
        endings: *25
        logs: {}
        state:
          clock: {start: 1798745667.0472984, length: 0.2765960693359375}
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
      - Schedule:
          run:
            plan: &146 {order: [A, B], pauses: [*13], swaps_workers: false}
            fault: null
            steps:
            - *8
            - *9
            - *28
            - *6
            - *29
            - *30
            events: &59 [{Answered: 0}, {Paused: 1}, {Waited: 2}, {Answered: 1}, {Answered: 3}, {Answered: 2}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Ended: B}]
            trace:
            - *31
            - &108 [&119 {id: *21, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - &150 [{id: *13, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - &61 [&199 {id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            - &200 [{id: *22, position: 1, pauses_before: 1, is_uncontended: true}, 4]
            - &62 [{id: *23, position: 1, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: *32
            endings: *25
            logs: {}
            state:
              clock: {start: 1798745667.3811917, length: 0.3053853511810303}
              changes: *26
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
    follow_ups: []
  - operations: [[POST /shift_all, POST /shift_all], false]
    progress: *33
    background_tables: []
    evidence:
      serial:
      - plan: *34
        fault: null
        steps:
        - *35
        - *36
        - *6
        - &57 {slot: B, statement: *37, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &58 {slot: B, statement: *38, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *30
        events: *39
        trace:
        - &60 [{id: *40, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &177 [{id: *41, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - *42
        - &219 [{id: &51 {actor: B, label: 2241665966, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - &220 [{id: &52 {actor: B, label: 3096757254, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - *43
        reached: 0
        exchanges: &63 [*44, &55 {slot: B, request: POST /shift_all, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: *25
        logs: {}
        state:
          clock: {start: 1798745668.2947197, length: 0.42354345321655273}
          changes: &56
          - *45
          - &91 {table: *2, row: [Emma, "5"], count: 1}
          - *46
          - table: *3
            row: [likes, "3", "0"]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *27
          delay_queues: []
          has_unread_keys: false
      - plan: *47
        fault: null
        steps:
        - &221 {slot: B, statement: *37, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &222 {slot: B, statement: *38, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *48
        - &178 {slot: A, statement: *37, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &179 {slot: A, statement: *38, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *49
        events: *50
        trace:
        - &225 [{id: *51, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &226 [{id: *52, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - *53
        - &180 [{id: *40, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - &181 [{id: *41, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - *54
        reached: 0
        exchanges: [*55, *44]
        endings: *25
        logs: {}
        state:
          clock: {start: 1798745668.804291, length: 0.45340943336486816}
          changes: *56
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
            plan: &189 {order: [A, B], pauses: [*41], swaps_workers: false}
            fault: null
            steps:
            - *35
            - *36
            - *57
            - *6
            - *58
            - *30
            events: *59
            trace:
            - *60
            - &233 [&241 {id: *51, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - &191 [{id: *41, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - *61
            - &243 [{id: *52, position: 1, pauses_before: 1, is_uncontended: true}, 4]
            - *62
            reached: 1
            exchanges: *63
            endings: *25
            logs: {}
            state:
              clock: {start: 1798745669.3491888, length: 0.3353281021118164}
              changes: *56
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
    follow_ups: []
  - operations: [[POST /summarize, POST /summarize], false]
    progress: {coverage: {run: [1, 1], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: *34
        fault: null
        steps:
        - *64
        - *65
        - *66
        - &82 {slot: B, statement: *67, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &83 {slot: B, statement: *68, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *69, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &84 {slot: B, statement: *70, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *71, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: *39
        trace:
        - &85 [{id: *72, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &87 [{id: *73, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &88 [{id: *74, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &135 [{id: &77 {actor: B, label: 561518206, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - &136 [{id: &78 {actor: B, label: 1425953286, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &137 [{id: &79 {actor: B, label: 106183361, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &86 [*75, &80 {slot: B, request: POST /summarize, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "2 4"}]
        endings: *25
        logs: {}
        state:
          clock: {start: 1798745670.230368, length: 0.2865722179412842}
          changes: &81
          - *76
          - table: *3
            row: [likes, "2", "2"]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *27
          delay_queues: []
          has_unread_keys: false
      - plan: *47
        fault: null
        steps:
        - &139 {slot: B, statement: *67, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &303 {slot: B, statement: *68, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *69, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &306 {slot: B, statement: *70, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *71, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &94 {slot: A, statement: *67, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &282 {slot: A, statement: *68, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *69, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &283 {slot: A, statement: *70, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *71, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: *50
        trace:
        - &140 [{id: *77, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &141 [{id: *78, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &142 [{id: *79, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &97 [{id: *72, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - &98 [{id: *73, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &99 [{id: *74, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: [*80, *75]
        endings: *25
        logs: {}
        state:
          clock: {start: 1798745670.5618713, length: 0.2146899700164795}
          changes: *81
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
            plan: &101 {order: [A, B], pauses: [*73], swaps_workers: false}
            fault: null
            steps:
            - *64
            - *65
            - *82
            - *83
            - *84
            - *66
            events: &107 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 1}, {Answered: 5}, {Ended: A}]
            trace:
            - *85
            - &149 [&298 {id: *77, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - &295 [{id: *78, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - &296 [{id: *79, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - &109 [{id: *73, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - &110 [&122 {id: *74, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: *86
            endings: *25
            logs: {}
            state:
              clock: {start: 1798745670.8384972, length: 0.29466795921325684}
              changes: *81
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
    follow_ups: []
  - operations: [[POST /summarize, POST /shift], false]
    progress: &133 {coverage: {run: [4, 2], missed: [0, 0], pending: [0, 2]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: *34
        fault: null
        steps: &115
        - *64
        - *65
        - *66
        - &103 {slot: B, statement: *10, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &104 {slot: B, statement: *11, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &105 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: *39
        trace: &116
        - *85
        - *87
        - *88
        - *89
        - *90
        - *43
        reached: 0
        exchanges: &117 [*75, *24]
        endings: *25
        logs: {}
        state:
          clock: {start: 1798745671.877461, length: 0.2872188091278076}
          changes: &100
          - {table: *2, row: [Emma, "4"], count: -1}
          - *91
          - *76
          - table: *3
            row: [likes, "3", "1"]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *27
          delay_queues: []
          has_unread_keys: false
      - plan: *47
        fault: null
        steps: &112
        - *92
        - *93
        - *48
        - *94
        - &128 {slot: A, statement: *68, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &102 {Rows: {columns: [total], first: ["3"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &129 {slot: A, statement: *70, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &106 {Rows: {columns: [shelf], first: ["5"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: *50
        trace: &113
        - *95
        - *96
        - *53
        - *97
        - *98
        - *99
        reached: 0
        exchanges: &114 [*24, &111 {slot: A, request: POST /summarize, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "3 5"}]
        endings: *25
        logs: {}
        state:
          clock: {start: 1798745671.504834, length: 0.31136059761047363}
          changes: *100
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
            plan: *101
            fault: null
            steps:
            - *64
            - &261 {slot: A, statement: *68, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *102, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *103
            - *104
            - *105
            - &118 {slot: A, statement: *70, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *106, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: *107
            trace:
            - *85
            - *108
            - &190 [&120 {id: *22, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - &265 [&121 {id: *23, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - *109
            - *110
            reached: 1
            exchanges: [*111, *24]
            endings: *25
            logs: {}
            state:
              clock: {start: 1798745672.2088952, length: 0.26020336151123047}
              changes: *100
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
          count: 3
      - Reference:
          plan: *47
          fault: null
          steps: *112
          events: *50
          trace: *113
          reached: 0
          exchanges: *114
          endings: *25
          logs: {}
          state:
            clock: {start: 1798745672.8278008, length: 0.265716552734375}
            changes: *100
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *27
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *34
          fault: null
          steps: *115
          events: *39
          trace: *116
          reached: 0
          exchanges: *117
          endings: *25
          logs: {}
          state:
            clock: {start: 1798745673.1352265, length: 0.2518022060394287}
            changes: *100
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *27
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *34
          fault: null
          steps: *115
          events: *39
          trace: *116
          reached: 0
          exchanges: *117
          endings: *25
          logs: {}
          state:
            clock: {start: 1798745674.2621677, length: 0.366074800491333}
            changes: *100
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *27
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &123 {order: [A, B], pauses: [*74], swaps_workers: false}
            fault: null
            steps: &124
            - *64
            - *65
            - *118
            - *103
            - *104
            - *105
            events: &125 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace: &126
            - *85
            - *87
            - &198 [*119, 3]
            - [*120, 4]
            - &274 [*121, 5]
            - &275 [*122, 2]
            reached: 1
            exchanges: &127 [&276 {slot: A, request: POST /summarize, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "2 5"}, *24]
            endings: *25
            logs: {}
            state:
              clock: {start: 1798745672.5261676, length: 0.26165056228637695}
              changes: *100
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *27
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays:
          - plan: *123
            fault: null
            steps: *124
            events: *125
            trace: *126
            reached: 1
            exchanges: *127
            endings: *25
            logs: {}
            state:
              clock: {start: 1798745673.487586, length: 0.2854306697845459}
              changes: *100
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *27
              delay_queues: []
              has_unread_keys: false
          - plan: *123
            fault: null
            steps: *124
            events: *125
            trace: *126
            reached: 1
            exchanges: *127
            endings: *25
            logs: {}
            state:
              clock: {start: 1798745673.8235645, length: 0.4010350704193115}
              changes: *100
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
      - &280 {Window: [[reply, 2], {opener: *73, unaffected: []}]}
      - Schedule:
          run:
            plan: &207 {order: [B, A], pauses: [*22], swaps_workers: false}
            fault: null
            steps:
            - *92
            - *93
            - *94
            - *48
            - *128
            - *129
            events: [{Answered: 0}, {Paused: 1}, {Waited: 2}, {Answered: 1}, {Answered: 3}, {Answered: 2}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Ended: A}]
            trace:
            - *95
            - &285 [&287 {id: *72, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - &209 [{id: *22, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&213 {id: *23, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            - &288 [{id: *73, position: 1, pauses_before: 1, is_uncontended: true}, 4]
            - &289 [{id: *74, position: 1, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: *114
            endings: *25
            logs: {}
            state:
              clock: {start: 1798745687.2598119, length: 0.37108922004699707}
              changes: *100
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *27
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 2
    follow_ups: &290
    - - reply
      - 2
      - window_end: null
        sources:
          was_tried: true
          traces: [[*73, &174 [&131 {file: server.py, line: 183, function: summarize, is_package: false}, &130 {file: server.py, line: 307, function: do_POST, is_package: false}]], [*74, &175 [&132 {file: server.py, line: 184, function: summarize, is_package: false}, *130]]]
          naming_table: &176 [[1425953286, *131], [106183361, *132]]
        fix: Untried
  - operations: [[POST /shift, POST /summarize], false]
    progress: *133
    background_tables: []
    evidence:
      serial:
      - plan: *34
        fault: null
        steps: &158
        - *8
        - *9
        - *6
        - *82
        - &147 {slot: B, statement: *68, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &152 {Rows: {columns: [total], first: ["1"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &148 {slot: B, statement: *70, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &156 {Rows: {columns: [shelf], first: ["3"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: *39
        trace: &159
        - *31
        - *134
        - *42
        - *135
        - *136
        - *137
        reached: 0
        exchanges: &151 [*15, &157 {slot: B, request: POST /summarize, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "1 3"}]
        endings: *25
        logs: {}
        state:
          clock: {start: 1798745675.1109753, length: 0.3936464786529541}
          changes: &145
          - *17
          - *138
          - *19
          - table: *3
            row: [likes, "1", "1"]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *27
          delay_queues: []
          has_unread_keys: false
      - plan: *47
        fault: null
        steps: &160
        - *139
        - &163 {slot: B, statement: *68, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [total], first: ["0"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *70, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [shelf], first: ["2"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &153 {slot: A, statement: *10, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &154 {slot: A, statement: *11, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &155 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: *50
        trace: &161
        - *140
        - *141
        - *142
        - *143
        - *144
        - *54
        reached: 0
        exchanges: &162 [{slot: B, request: POST /summarize, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "0 2"}, *15]
        endings: *25
        logs: {}
        state:
          clock: {start: 1798745674.737819, length: 0.3171961307525635}
          changes: *145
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
            plan: *146
            fault: null
            steps:
            - *8
            - *9
            - *82
            - *6
            - *147
            - *148
            events: *59
            trace:
            - *31
            - *149
            - *150
            - *61
            - &299 [{id: *78, position: 1, pauses_before: 1, is_uncontended: true}, 4]
            - &300 [{id: *79, position: 1, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: *151
            endings: *25
            logs: {}
            state:
              clock: {start: 1798745675.5662062, length: 0.49873900413513184}
              changes: *145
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
            plan: &302 {order: [B, A], pauses: [*78], swaps_workers: false}
            fault: null
            steps:
            - *139
            - &293 {slot: B, statement: *68, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *152, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *153
            - *154
            - *155
            - &164 {slot: B, statement: *70, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *156, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: &284 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 1}, {Answered: 5}, {Ended: B}]
            trace:
            - *140
            - &249 [&165 {id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - &250 [&166 {id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - &309 [&167 {id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - &310 [{id: *78, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - &311 [&168 {id: *79, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: [*157, *15]
            endings: *25
            logs: {}
            state:
              clock: {start: 1798745688.9264436, length: 0.3566019535064697}
              changes: *145
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *27
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 3
      - Reference:
          plan: *34
          fault: null
          steps: *158
          events: *39
          trace: *159
          reached: 0
          exchanges: *151
          endings: *25
          logs: {}
          state:
            clock: {start: 1798745689.7903178, length: 0.3561975955963135}
            changes: *145
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *27
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *47
          fault: null
          steps: *160
          events: *50
          trace: *161
          reached: 0
          exchanges: *162
          endings: *25
          logs: {}
          state:
            clock: {start: 1798745690.2078094, length: 0.3608365058898926}
            changes: *145
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *27
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &169 {order: [B, A], pauses: [*79], swaps_workers: false}
            fault: null
            steps: &170
            - *139
            - *163
            - *164
            - *153
            - *154
            - *155
            events: &171 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 2}, {Ended: B}]
            trace: &172
            - *140
            - *141
            - &256 [*165, 3]
            - [*166, 4]
            - &318 [*167, 5]
            - &319 [*168, 2]
            reached: 1
            exchanges: &173 [{slot: B, request: POST /summarize, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "0 3"}, *15]
            endings: *25
            logs: {}
            state:
              clock: {start: 1798745689.3790455, length: 0.34957027435302734}
              changes: *145
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *27
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays:
          - plan: *169
            fault: null
            steps: *170
            events: *171
            trace: *172
            reached: 1
            exchanges: *173
            endings: *25
            logs: {}
            state:
              clock: {start: 1798745690.6595852, length: 0.24086856842041016}
              changes: *145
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
      - &323 {Window: [[reply, 4], {opener: *78, unaffected: []}]}
    follow_ups: &324
    - - reply
      - 4
      - window_end: null
        sources:
          was_tried: true
          traces: [[*78, *174], [*79, *175]]
          naming_table: *176
        fix: Untried
  - operations: [[POST /shift_all, POST /shift], false]
    progress: &218 {coverage: {run: [4, 0], missed: [0, 0], pending: [0, 4]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: *34
        fault: null
        steps: &197
        - *35
        - *36
        - *6
        - *28
        - *29
        - *30
        events: *39
        trace:
        - *60
        - *177
        - *42
        - *89
        - *90
        - *43
        reached: 0
        exchanges: &201 [*44, *24]
        endings: *25
        logs: {}
        state:
          clock: {start: 1798745677.2223232, length: 0.406313419342041}
          changes: *56
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *27
          delay_queues: []
          has_unread_keys: false
      - plan: *47
        fault: null
        steps: &211
        - *92
        - *93
        - *48
        - *178
        - *179
        - *49
        events: *50
        trace:
        - *95
        - *96
        - *53
        - *180
        - *181
        - *54
        reached: 0
        exchanges: &215 [*24, *44]
        endings: *25
        logs: {}
        state:
          clock: {start: 1798745676.8500528, length: 0.3120133876800537}
          changes: *56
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
          plan: &183 {order: [B], pauses: [], swaps_workers: false}
          fault: null
          steps: &184
          - *92
          - *93
          - *48
          events: &185 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}]
          trace: &186 [[{id: *21, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *22, position: 0, pauses_before: 0, is_uncontended: true}, 1], &227 [{id: *23, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
          reached: 0
          exchanges: &187 [*24]
          endings: &188 {B: *16}
          logs: {}
          state:
            clock: {start: 1798745678.5006413, length: 0.231215238571167}
            changes: *182
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *27
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *183
          fault: null
          steps: *184
          events: *185
          trace: *186
          reached: 0
          exchanges: *187
          endings: *188
          logs: {}
          state:
            clock: {start: 1798745678.8445797, length: 0.1452028751373291}
            changes: *182
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *27
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: *189
            fault: null
            steps: &192
            - *35
            - {slot: A, statement: *38, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &208 {Error: {message: deadlock detected, conflict: Deadlock}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *28
            - *29
            - &232 {slot: A, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *30
            events: &193 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Waited: 3}, {Waited: 1}, {Answered: 3}, {Answered: 1}, {Answered: 4}, {Ended: A}, {Answered: 5}, {Ended: B}]
            trace: &194
            - *60
            - *108
            - *190
            - *191
            - &234 [{id: {actor: A, label: 2093668477, occurrence: 0}, position: 0, pauses_before: 1, is_uncontended: false}, 4]
            - *62
            reached: 1
            exchanges: &195 [{slot: A, request: POST /shift_all, status: null, location: null, is_dropped: true, is_graphql: false, sets_cookie: false, body: []}, *24]
            endings: &196 {A: &210 {has_succeeded: false, exit: null, stdout: "", stderr: ""}, B: *16}
            logs:
              A: "----------------------------------------\nException occurred during processing of request from ('127.0.0.1', 40160)\nTraceback (most recent call last):\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/socketserver.py\", line 691, in process_request_thread\n    self.finish_request(request, client_address)\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/socketserver.py\", line 361, in finish_request\n    self.RequestHandlerClass(request, client_address, self)\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/socketserver.py\", line 755, in __init__\n    self.handle()\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/http/server.py\", line 436, in handle\n    self.handle_one_request()\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/http/server.py\", line 424, in handle_one_request\n    method()\n  File \"/locklab/tests/check-app/explanations/server.py\", line 307, in do_POST\n    result = globals()[name](db)\n             ^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/explanations/server.py\", line 140, in shift_all\n    db.execute(\"UPDATE counters SET total = total + 1 WHERE name LIKE 'l%'\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/connection.py\", line 316, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.DeadlockDetected: deadlock detected\nDETAIL:  Process 7013 waits for ShareLock on transaction 914; blocked by process 7021.\nProcess 7021 waits for ShareLock on transaction 913; blocked by process 7013.\nHINT:  See server log for query details.\nCONTEXT:  while updating tuple (0,90) in relation \"counters\"\n----------------------------------------\n"
            state:
              clock: {start: 1798745677.7310717, length: 0.7192909717559814}
              changes: *182
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *27
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *189
            fault: null
            steps: *192
            events: *193
            trace: *194
            reached: 1
            exchanges: *195
            endings: *196
            logs:
              A: "----------------------------------------\nException occurred during processing of request from ('127.0.0.1', 40172)\nTraceback (most recent call last):\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/socketserver.py\", line 691, in process_request_thread\n    self.finish_request(request, client_address)\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/socketserver.py\", line 361, in finish_request\n    self.RequestHandlerClass(request, client_address, self)\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/socketserver.py\", line 755, in __init__\n    self.handle()\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/http/server.py\", line 436, in handle\n    self.handle_one_request()\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/http/server.py\", line 424, in handle_one_request\n    method()\n  File \"/locklab/tests/check-app/explanations/server.py\", line 307, in do_POST\n    result = globals()[name](db)\n             ^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/explanations/server.py\", line 140, in shift_all\n    db.execute(\"UPDATE counters SET total = total + 1 WHERE name LIKE 'l%'\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/connection.py\", line 316, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.DeadlockDetected: deadlock detected\nDETAIL:  Process 7067 waits for ShareLock on transaction 924; blocked by process 7071.\nProcess 7071 waits for ShareLock on transaction 923; blocked by process 7067.\nHINT:  See server log for query details.\nCONTEXT:  while updating tuple (0,96) in relation \"counters\"\n----------------------------------------\n"
            state:
              clock: {start: 1798745679.038462, length: 0.42482733726501465}
              changes: *182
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
      - Schedule:
          run:
            plan: &238 {order: [A, B], pauses: [*14], swaps_workers: false}
            fault: null
            steps: *197
            events: &240 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Waited: 3}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Ended: B}]
            trace:
            - *60
            - *177
            - *198
            - &242 [*199, 2]
            - *200
            - *62
            reached: 1
            exchanges: *201
            endings: *25
            logs: {}
            state:
              clock: {start: 1798745679.5461795, length: 0.4424872398376465}
              changes: *56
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
      - Reference:
          plan: *5
          fault: null
          steps: *202
          events: &205 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}]
          trace: *203
          reached: 0
          exchanges: *204
          endings: &206 {A: *16}
          logs: {}
          state:
            clock: {start: 1798745697.1280773, length: 0.17632579803466797}
            changes: *182
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *27
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *5
          fault: null
          steps: *202
          events: *205
          trace: *203
          reached: 0
          exchanges: *204
          endings: *206
          logs: {}
          state:
            clock: {start: 1798745697.36618, length: 0.2037351131439209}
            changes: *182
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *27
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: *207
            fault: null
            steps:
            - *92
            - {slot: B, statement: *11, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *208, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *178
            - *179
            - &248 {slot: B, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *49
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Waited: 3}, {Waited: 1}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 5}, {Ended: A}]
            trace:
            - *95
            - &307 [&212 {id: *40, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - &308 [&317 {id: *41, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - *209
            - &251 [{id: {actor: B, label: 2093668477, occurrence: 0}, position: 0, pauses_before: 1, is_uncontended: false}, 4]
            - &214 [{id: *14, position: 1, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: [{slot: B, request: POST /shift, status: null, location: null, is_dropped: true, is_graphql: false, sets_cookie: false, body: []}, *44]
            endings: &252 {A: *16, B: *210}
            logs:
              B: "----------------------------------------\nException occurred during processing of request from ('127.0.0.1', 57660)\nTraceback (most recent call last):\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/socketserver.py\", line 691, in process_request_thread\n    self.finish_request(request, client_address)\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/socketserver.py\", line 361, in finish_request\n    self.RequestHandlerClass(request, client_address, self)\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/socketserver.py\", line 755, in __init__\n    self.handle()\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/http/server.py\", line 436, in handle\n    self.handle_one_request()\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/http/server.py\", line 424, in handle_one_request\n    method()\n  File \"/locklab/tests/check-app/explanations/server.py\", line 307, in do_POST\n    result = globals()[name](db)\n             ^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/explanations/server.py\", line 132, in shift\n    db.execute(\"UPDATE books SET shelf = shelf + 1 WHERE title = 'Emma'\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/connection.py\", line 316, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.DeadlockDetected: deadlock detected\nDETAIL:  Process 7701 waits for ShareLock on transaction 1149; blocked by process 7708.\nProcess 7708 waits for ShareLock on transaction 1148; blocked by process 7701.\nHINT:  See server log for query details.\nCONTEXT:  while updating tuple (0,160) in relation \"books\"\n----------------------------------------\n"
            state:
              clock: {start: 1798745696.5004957, length: 0.5892214775085449}
              changes: *182
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *27
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: &253 {order: [B, A], pauses: [*23], swaps_workers: false}
            fault: null
            steps: *211
            events: &255 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Waited: 3}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Ended: A}]
            trace:
            - *95
            - *96
            - &316 [*212, 3]
            - &257 [*213, 2]
            - [{id: *41, position: 1, pauses_before: 1, is_uncontended: true}, 4]
            - *214
            reached: 1
            exchanges: *215
            endings: *25
            logs: {}
            state:
              clock: {start: 1798745697.6192563, length: 0.36983156204223633}
              changes: *56
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *27
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups:
    - - deadlock
      - 1
      - window_end: null
        sources:
          was_tried: true
          traces: [[*40, [&216 {file: server.py, line: 139, function: shift_all, is_package: false}, *130]], [*41, [&217 {file: server.py, line: 140, function: shift_all, is_package: false}, *130]]]
          naming_table: [[2241665966, *216], [3096757254, *217]]
        fix: Untried
  - operations: [[POST /shift, POST /shift_all], false]
    progress: *218
    background_tables: []
    evidence:
      serial:
      - plan: *34
        fault: null
        steps: &239
        - *8
        - *9
        - *6
        - *57
        - *58
        - *30
        events: *39
        trace:
        - *31
        - *134
        - *42
        - *219
        - *220
        - *43
        reached: 0
        exchanges: &244 [*15, *55]
        endings: *25
        logs: {}
        state:
          clock: {start: 1798745680.61669, length: 0.3661978244781494}
          changes: *26
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *27
          delay_queues: []
          has_unread_keys: false
      - plan: *47
        fault: null
        steps: &254
        - *221
        - *222
        - *48
        - *223
        - *224
        - *49
        events: *50
        trace:
        - *225
        - *226
        - *53
        - *143
        - *144
        - *54
        reached: 0
        exchanges: &258 [*55, *15]
        endings: *25
        logs: {}
        state:
          clock: {start: 1798745680.174564, length: 0.4110870361328125}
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
          plan: *183
          fault: null
          steps: &229
          - *221
          - *222
          - *48
          events: *185
          trace: &230 [[{id: *51, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *52, position: 0, pauses_before: 0, is_uncontended: true}, 1], *227]
          reached: 0
          exchanges: &231 [*55]
          endings: *188
          logs: {}
          state:
            clock: {start: 1798745681.6899352, length: 0.11887121200561523}
            changes: *228
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *27
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *183
          fault: null
          steps: *229
          events: *185
          trace: *230
          reached: 0
          exchanges: *231
          endings: *188
          logs: {}
          state:
            clock: {start: 1798745681.8649008, length: 0.20998454093933105}
            changes: *228
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *27
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: *146
            fault: null
            steps: &235
            - *8
            - {slot: A, statement: *11, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *208, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *57
            - *58
            - *232
            - *30
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Waited: 3}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 5}, {Ended: B}]
            trace: &236
            - *31
            - *233
            - &264 [&273 {id: *52, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - *150
            - *234
            - *62
            reached: 1
            exchanges: &237 [{slot: A, request: POST /shift, status: null, location: null, is_dropped: true, is_graphql: false, sets_cookie: false, body: []}, *55]
            endings: *196
            logs:
              A: "----------------------------------------\nException occurred during processing of request from ('127.0.0.1', 40192)\nTraceback (most recent call last):\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/socketserver.py\", line 691, in process_request_thread\n    self.finish_request(request, client_address)\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/socketserver.py\", line 361, in finish_request\n    self.RequestHandlerClass(request, client_address, self)\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/socketserver.py\", line 755, in __init__\n    self.handle()\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/http/server.py\", line 436, in handle\n    self.handle_one_request()\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/http/server.py\", line 424, in handle_one_request\n    method()\n  File \"/locklab/tests/check-app/explanations/server.py\", line 307, in do_POST\n    result = globals()[name](db)\n             ^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/explanations/server.py\", line 132, in shift\n    db.execute(\"UPDATE books SET shelf = shelf + 1 WHERE title = 'Emma'\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/connection.py\", line 316, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.DeadlockDetected: deadlock detected\nDETAIL:  Process 7182 waits for ShareLock on transaction 945; blocked by process 7192.\nProcess 7192 waits for ShareLock on transaction 944; blocked by process 7182.\nHINT:  See server log for query details.\nCONTEXT:  while updating tuple (0,81) in relation \"books\"\n----------------------------------------\n"
            state:
              clock: {start: 1798745681.0454288, length: 0.5901293754577637}
              changes: *228
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *27
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *146
            fault: null
            steps: *235
            events: *193
            trace: *236
            reached: 1
            exchanges: *237
            endings: *196
            logs:
              A: "----------------------------------------\nException occurred during processing of request from ('127.0.0.1', 40194)\nTraceback (most recent call last):\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/socketserver.py\", line 691, in process_request_thread\n    self.finish_request(request, client_address)\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/socketserver.py\", line 361, in finish_request\n    self.RequestHandlerClass(request, client_address, self)\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/socketserver.py\", line 755, in __init__\n    self.handle()\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/http/server.py\", line 436, in handle\n    self.handle_one_request()\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/http/server.py\", line 424, in handle_one_request\n    method()\n  File \"/locklab/tests/check-app/explanations/server.py\", line 307, in do_POST\n    result = globals()[name](db)\n             ^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/explanations/server.py\", line 132, in shift\n    db.execute(\"UPDATE books SET shelf = shelf + 1 WHERE title = 'Emma'\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/connection.py\", line 316, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.DeadlockDetected: deadlock detected\nDETAIL:  Process 7238 waits for ShareLock on transaction 955; blocked by process 7241.\nProcess 7241 waits for ShareLock on transaction 954; blocked by process 7238.\nHINT:  See server log for query details.\nCONTEXT:  while updating tuple (0,87) in relation \"books\"\n----------------------------------------\n"
            state:
              clock: {start: 1798745682.151877, length: 0.4367940425872803}
              changes: *228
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
      - Schedule:
          run:
            plan: *238
            fault: null
            steps: *239
            events: *240
            trace:
            - *31
            - *134
            - &272 [*241, 3]
            - *242
            - *243
            - *62
            reached: 1
            exchanges: *244
            endings: *25
            logs: {}
            state:
              clock: {start: 1798745682.6347384, length: 0.31925034523010254}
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
      - Reference:
          plan: *5
          fault: null
          steps: *245
          events: *205
          trace: *246
          reached: 0
          exchanges: *247
          endings: *206
          logs: {}
          state:
            clock: {start: 1798745698.5377023, length: 0.18356871604919434}
            changes: *228
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *27
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *5
          fault: null
          steps: *245
          events: *205
          trace: *246
          reached: 0
          exchanges: *247
          endings: *206
          logs: {}
          state:
            clock: {start: 1798745698.772023, length: 0.287769079208374}
            changes: *228
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *27
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &281 {order: [B, A], pauses: [*52], swaps_workers: false}
            fault: null
            steps:
            - *221
            - {slot: B, statement: *38, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *208, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *223
            - *224
            - *248
            - *49
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Waited: 3}, {Waited: 1}, {Answered: 3}, {Answered: 1}, {Answered: 4}, {Ended: B}, {Answered: 5}, {Ended: A}]
            trace:
            - *225
            - *249
            - *250
            - &286 [{id: *52, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - *251
            - *214
            reached: 1
            exchanges: [{slot: B, request: POST /shift_all, status: null, location: null, is_dropped: true, is_graphql: false, sets_cookie: false, body: []}, *15]
            endings: *252
            logs:
              B: "----------------------------------------\nException occurred during processing of request from ('127.0.0.1', 57680)\nTraceback (most recent call last):\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/socketserver.py\", line 691, in process_request_thread\n    self.finish_request(request, client_address)\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/socketserver.py\", line 361, in finish_request\n    self.RequestHandlerClass(request, client_address, self)\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/socketserver.py\", line 755, in __init__\n    self.handle()\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/http/server.py\", line 436, in handle\n    self.handle_one_request()\n  File \"/root/.pyenv/versions/3.11.7/lib/python3.11/http/server.py\", line 424, in handle_one_request\n    method()\n  File \"/locklab/tests/check-app/explanations/server.py\", line 307, in do_POST\n    result = globals()[name](db)\n             ^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/explanations/server.py\", line 140, in shift_all\n    db.execute(\"UPDATE counters SET total = total + 1 WHERE name LIKE 'l%'\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/connection.py\", line 316, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.DeadlockDetected: deadlock detected\nDETAIL:  Process 7741 waits for ShareLock on transaction 1166; blocked by process 7745.\nProcess 7745 waits for ShareLock on transaction 1165; blocked by process 7741.\nHINT:  See server log for query details.\nCONTEXT:  while updating tuple (0,102) in relation \"counters\"\n----------------------------------------\n"
            state:
              clock: {start: 1798745698.073308, length: 0.414661169052124}
              changes: *228
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *27
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: *253
            fault: null
            steps: *254
            events: *255
            trace:
            - *225
            - *226
            - *256
            - *257
            - [{id: *13, position: 1, pauses_before: 1, is_uncontended: true}, 4]
            - *214
            reached: 1
            exchanges: *258
            endings: *25
            logs: {}
            state:
              clock: {start: 1798745699.1869068, length: 0.33007240295410156}
              changes: *26
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *27
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups:
    - - deadlock
      - 1
      - window_end: null
        sources:
          was_tried: true
          traces: [[*12, [&259 {file: server.py, line: 131, function: shift, is_package: false}, *130]], [*13, [&260 {file: server.py, line: 132, function: shift, is_package: false}, *130]]]
          naming_table: [[78341442, *259], [3325353658, *260]]
        fix: Untried
  - operations: [[POST /summarize, POST /shift_all], false]
    progress: &291 {coverage: {run: [4, 2], missed: [0, 0], pending: [0, 4]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: *34
        fault: null
        steps: &269
        - *64
        - *65
        - *66
        - &262 {slot: B, statement: *37, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &263 {slot: B, statement: *38, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *105
        events: *39
        trace: &270
        - *85
        - *87
        - *88
        - *219
        - *220
        - *43
        reached: 0
        exchanges: &271 [*75, *55]
        endings: *25
        logs: {}
        state:
          clock: {start: 1798745683.3837185, length: 0.30640125274658203}
          changes: *100
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *27
          delay_queues: []
          has_unread_keys: false
      - plan: *47
        fault: null
        steps: &266
        - *221
        - *222
        - *48
        - *94
        - *128
        - *129
        events: *50
        trace: &267
        - *225
        - *226
        - *53
        - *97
        - *98
        - *99
        reached: 0
        exchanges: &268 [*55, *111]
        endings: *25
        logs: {}
        state:
          clock: {start: 1798745683.0089583, length: 0.3392603397369385}
          changes: *100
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
            plan: *101
            fault: null
            steps:
            - *64
            - *261
            - *262
            - *263
            - *105
            - *118
            events: *107
            trace:
            - *85
            - *233
            - *264
            - *265
            - *109
            - *110
            reached: 1
            exchanges: [*111, *55]
            endings: *25
            logs: {}
            state:
              clock: {start: 1798745683.7341254, length: 0.27040815353393555}
              changes: *100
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
          count: 3
      - Reference:
          plan: *47
          fault: null
          steps: *266
          events: *50
          trace: *267
          reached: 0
          exchanges: *268
          endings: *25
          logs: {}
          state:
            clock: {start: 1798745684.2515574, length: 0.24463367462158203}
            changes: *100
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *27
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *34
          fault: null
          steps: *269
          events: *39
          trace: *270
          reached: 0
          exchanges: *271
          endings: *25
          logs: {}
          state:
            clock: {start: 1798745684.5460062, length: 0.2476356029510498}
            changes: *100
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *27
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *34
          fault: null
          steps: *269
          events: *39
          trace: *270
          reached: 0
          exchanges: *271
          endings: *25
          logs: {}
          state:
            clock: {start: 1798745685.4602823, length: 0.22464990615844727}
            changes: *100
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *27
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: *123
            fault: null
            steps: &277
            - *64
            - *65
            - *118
            - *262
            - *263
            - *105
            events: *125
            trace: &278
            - *85
            - *87
            - *272
            - [*273, 4]
            - *274
            - *275
            reached: 1
            exchanges: &279 [*276, *55]
            endings: *25
            logs: {}
            state:
              clock: {start: 1798745684.0569303, length: 0.13632488250732422}
              changes: *100
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *27
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays:
          - plan: *123
            fault: null
            steps: *277
            events: *125
            trace: *278
            reached: 1
            exchanges: *279
            endings: *25
            logs: {}
            state:
              clock: {start: 1798745684.8964784, length: 0.25627875328063965}
              changes: *100
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *27
              delay_queues: []
              has_unread_keys: false
          - plan: *123
            fault: null
            steps: *277
            events: *125
            trace: *278
            reached: 1
            exchanges: *279
            endings: *25
            logs: {}
            state:
              clock: {start: 1798745685.1923704, length: 0.22583270072937012}
              changes: *100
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
      - *280
      - Schedule:
          run:
            plan: *281
            fault: null
            steps:
            - *221
            - *222
            - *94
            - *282
            - *283
            - *48
            events: *284
            trace:
            - *225
            - *285
            - [{id: *73, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *74, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - *286
            - [*213, 5]
            reached: 1
            exchanges: [*55, *75]
            endings: *25
            logs: {}
            state:
              clock: {start: 1798745691.8552725, length: 0.28121352195739746}
              changes: *100
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *27
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: *253
            fault: null
            steps: *266
            events: *255
            trace:
            - *225
            - *226
            - [*287, 3]
            - *257
            - *288
            - *289
            reached: 1
            exchanges: *268
            endings: *25
            logs: {}
            state:
              clock: {start: 1798745692.2194302, length: 0.3780708312988281}
              changes: *100
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *27
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: *290
  - operations: [[POST /shift_all, POST /summarize], false]
    progress: *291
    background_tables: []
    evidence:
      serial:
      - plan: *34
        fault: null
        steps: &297
        - *35
        - *36
        - *6
        - *82
        - *83
        - *84
        events: *39
        trace: &312
        - *60
        - *177
        - *42
        - *135
        - *136
        - *137
        reached: 0
        exchanges: &301 [*44, *80]
        endings: *25
        logs: {}
        state:
          clock: {start: 1798745686.1137803, length: 0.3000681400299072}
          changes: &294
          - *45
          - *18
          - *46
          - *292
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *27
          delay_queues: []
          has_unread_keys: false
      - plan: *47
        fault: null
        steps: &313
        - *139
        - *293
        - *164
        - &304 {slot: A, statement: *37, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &305 {slot: A, statement: *38, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *155
        events: *50
        trace: &314
        - *140
        - *141
        - *142
        - *180
        - *181
        - *54
        reached: 0
        exchanges: &315 [*157, *44]
        endings: *25
        logs: {}
        state:
          clock: {start: 1798745685.7811754, length: 0.2952690124511719}
          changes: *294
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
            plan: *189
            fault: null
            steps:
            - *35
            - *36
            - *82
            - *147
            - *148
            - *6
            events: *107
            trace:
            - *60
            - *149
            - *295
            - *296
            - *191
            - [*199, 5]
            reached: 1
            exchanges: [*44, *157]
            endings: *25
            logs: {}
            state:
              clock: {start: 1798745686.4742877, length: 0.26195645332336426}
              changes: *294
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
            plan: *238
            fault: null
            steps: *297
            events: *240
            trace:
            - *60
            - *177
            - [*298, 3]
            - *242
            - *299
            - *300
            reached: 1
            exchanges: *301
            endings: *25
            logs: {}
            state:
              clock: {start: 1798745686.7715502, length: 0.38801002502441406}
              changes: *294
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
      - Schedule:
          run:
            plan: *302
            fault: null
            steps:
            - *139
            - *303
            - *304
            - *305
            - *155
            - *306
            events: *284
            trace:
            - *140
            - *307
            - *308
            - *309
            - *310
            - *311
            reached: 1
            exchanges: [*80, *44]
            endings: *25
            logs: {}
            state:
              clock: {start: 1798745693.5476942, length: 0.2413325309753418}
              changes: *294
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *27
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Reference:
          plan: *34
          fault: null
          steps: *297
          events: *39
          trace: *312
          reached: 0
          exchanges: *301
          endings: *25
          logs: {}
          state:
            clock: {start: 1798745694.2236657, length: 0.39543700218200684}
            changes: *294
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *27
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *47
          fault: null
          steps: *313
          events: *50
          trace: *314
          reached: 0
          exchanges: *315
          endings: *25
          logs: {}
          state:
            clock: {start: 1798745694.742517, length: 0.38616943359375}
            changes: *294
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *27
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: *169
            fault: null
            steps: &320
            - *139
            - *293
            - *306
            - *304
            - *305
            - *155
            events: *171
            trace: &321
            - *140
            - *141
            - *316
            - [*317, 4]
            - *318
            - *319
            reached: 1
            exchanges: &322 [{slot: B, request: POST /summarize, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "1 4"}, *44]
            endings: *25
            logs: {}
            state:
              clock: {start: 1798745693.8341296, length: 0.31549787521362305}
              changes: *294
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *27
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays:
          - plan: *169
            fault: null
            steps: *320
            events: *171
            trace: *321
            reached: 1
            exchanges: *322
            endings: *25
            logs: {}
            state:
              clock: {start: 1798745695.261826, length: 0.3148360252380371}
              changes: *294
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
      - *323
    follow_ups: *324
  unchecked: []
  independent: []
  aborted: null
