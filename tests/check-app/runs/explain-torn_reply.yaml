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
  recording: {requests: 3, writing: 3, merged: 0, filtered: 0, checked: [POST /shift, POST /shift_all, POST /summarize], left_out: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/shift"
    headers: &4 [[host, !bytes "127.0.0.1:20400"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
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
        - &291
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
          clock: {start: 1798700764.4018836, length: 0.13662481307983398}
          changes: &26
          - *17
          - *18
          - *19
          - *20
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &27 [17058, 23144, 26171, 26212, 32893, 33547, 35249, 35417, 35423, 36645, 36729, 37665, 38229, 38471, 39585, 39915, 40307, 41011, 41747, 43767, 44357, 44423]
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
          clock: {start: 1798700764.5663562, length: 0.14725732803344727}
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
              clock: {start: 1798700764.7425337, length: 0.19530105590820312}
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
          clock: {start: 1798700765.1889935, length: 0.09701037406921387}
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
          clock: {start: 1798700765.2995436, length: 0.07748889923095703}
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
              clock: {start: 1798700765.4137836, length: 0.18085289001464844}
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
          clock: {start: 1798700765.8354764, length: 0.08019542694091797}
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
        - &302 {slot: B, statement: *68, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *69, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &305 {slot: B, statement: *70, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *71, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &94 {slot: A, statement: *67, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &281 {slot: A, statement: *68, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *69, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &282 {slot: A, statement: *70, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *71, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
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
          clock: {start: 1798700765.9278054, length: 0.09165287017822266}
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
            - &149 [&297 {id: *77, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - &294 [{id: *78, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - &295 [{id: *79, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - &109 [{id: *73, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - &110 [&122 {id: *74, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: *86
            endings: *25
            logs: {}
            state:
              clock: {start: 1798700766.0379748, length: 0.09562039375305176}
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
          clock: {start: 1798700766.3700898, length: 0.10428237915039062}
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
          clock: {start: 1798700766.500792, length: 0.1212460994720459}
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
              clock: {start: 1798700766.6427476, length: 0.09542107582092285}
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
            clock: {start: 1798700766.8989356, length: 0.11215448379516602}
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
            clock: {start: 1798700767.035074, length: 0.11463069915771484}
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
            clock: {start: 1798700767.6859221, length: 0.10632133483886719}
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
              clock: {start: 1798700766.7643042, length: 0.10644745826721191}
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
              clock: {start: 1798700767.178691, length: 0.11765813827514648}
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
              clock: {start: 1798700767.3073168, length: 0.07553887367248535}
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
            - &284 [&286 {id: *72, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - &209 [{id: *22, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&213 {id: *23, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            - &287 [{id: *73, position: 1, pauses_before: 1, is_uncontended: true}, 4]
            - &288 [{id: *74, position: 1, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: *114
            endings: *25
            logs: {}
            state:
              clock: {start: 1798700773.8694355, length: 0.17879724502563477}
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
    follow_ups: &289
    - - reply
      - 2
      - window_end: null
        sources:
          was_tried: true
          traces: [[*73, &174 [&131 {file: server.py, line: 183, function: summarize, is_package: false}, &130 {file: server.py, line: 192, function: do_POST, is_package: false}]], [*74, &175 [&132 {file: server.py, line: 184, function: summarize, is_package: false}, *130]]]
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
          clock: {start: 1798700767.9827082, length: 0.1654651165008545}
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
          clock: {start: 1798700768.1764507, length: 0.170257568359375}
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
            - &298 [{id: *78, position: 1, pauses_before: 1, is_uncontended: true}, 4]
            - &299 [{id: *79, position: 1, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: *151
            endings: *25
            logs: {}
            state:
              clock: {start: 1798700768.3824513, length: 0.18751931190490723}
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
            plan: &301 {order: [B, A], pauses: [*78], swaps_workers: false}
            fault: null
            steps:
            - *139
            - &292 {slot: B, statement: *68, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *152, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *153
            - *154
            - *155
            - &164 {slot: B, statement: *70, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *156, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: &283 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 1}, {Answered: 5}, {Ended: B}]
            trace:
            - *140
            - &249 [&165 {id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - &250 [&166 {id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - &308 [&167 {id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - &309 [{id: *78, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - &310 [&168 {id: *79, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: [*157, *15]
            endings: *25
            logs: {}
            state:
              clock: {start: 1798700774.7224154, length: 0.14047551155090332}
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
            clock: {start: 1798700775.0935209, length: 0.13126397132873535}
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
            clock: {start: 1798700775.2513695, length: 0.07579541206359863}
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
            - &317 [*167, 5]
            - &318 [*168, 2]
            reached: 1
            exchanges: &173 [{slot: B, request: POST /summarize, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "0 3"}, *15]
            endings: *25
            logs: {}
            state:
              clock: {start: 1798700774.900809, length: 0.15521883964538574}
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
              clock: {start: 1798700775.3481035, length: 0.0826106071472168}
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
    follow_ups: &322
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
          clock: {start: 1798700768.8394036, length: 0.13012099266052246}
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
          clock: {start: 1798700768.9902103, length: 0.1512463092803955}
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
            clock: {start: 1798700769.499984, length: 0.0651707649230957}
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
            clock: {start: 1798700769.5887861, length: 0.06704330444335938}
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
            events: &193 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Waited: 3}, {Waited: 1}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 5}, {Ended: B}]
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
              A: "----------------------------------------\nException occurred during processing of request from ('127.0.0.1', 58064)\nTraceback (most recent call last):\n  File \"/usr/lib/python3.11/socketserver.py\", line 691, in process_request_thread\n    self.finish_request(request, client_address)\n  File \"/usr/lib/python3.11/socketserver.py\", line 361, in finish_request\n    self.RequestHandlerClass(request, client_address, self)\n  File \"/usr/lib/python3.11/socketserver.py\", line 755, in __init__\n    self.handle()\n  File \"/usr/lib/python3.11/http/server.py\", line 436, in handle\n    self.handle_one_request()\n  File \"/usr/lib/python3.11/http/server.py\", line 424, in handle_one_request\n    method()\n  File \"/locklab/tests/check-app/explanations/server.py\", line 192, in do_POST\n    result = globals()[name](db)\n             ^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/explanations/server.py\", line 140, in shift_all\n    db.execute(\"UPDATE counters SET total = total + 1 WHERE name LIKE 'l%'\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/connection.py\", line 316, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.DeadlockDetected: deadlock detected\nDETAIL:  Process 20008 waits for ShareLock on transaction 920; blocked by process 20013.\nProcess 20013 waits for ShareLock on transaction 919; blocked by process 20008.\nHINT:  See server log for query details.\nCONTEXT:  while updating tuple (0,96) in relation \"counters\"\n----------------------------------------\n"
            state:
              clock: {start: 1798700769.1725702, length: 0.2999899387359619}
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
              A: "----------------------------------------\nException occurred during processing of request from ('127.0.0.1', 58078)\nTraceback (most recent call last):\n  File \"/usr/lib/python3.11/socketserver.py\", line 691, in process_request_thread\n    self.finish_request(request, client_address)\n  File \"/usr/lib/python3.11/socketserver.py\", line 361, in finish_request\n    self.RequestHandlerClass(request, client_address, self)\n  File \"/usr/lib/python3.11/socketserver.py\", line 755, in __init__\n    self.handle()\n  File \"/usr/lib/python3.11/http/server.py\", line 436, in handle\n    self.handle_one_request()\n  File \"/usr/lib/python3.11/http/server.py\", line 424, in handle_one_request\n    method()\n  File \"/locklab/tests/check-app/explanations/server.py\", line 192, in do_POST\n    result = globals()[name](db)\n             ^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/explanations/server.py\", line 140, in shift_all\n    db.execute(\"UPDATE counters SET total = total + 1 WHERE name LIKE 'l%'\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/connection.py\", line 316, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.DeadlockDetected: deadlock detected\nDETAIL:  Process 20032 waits for ShareLock on transaction 930; blocked by process 20038.\nProcess 20038 waits for ShareLock on transaction 929; blocked by process 20032.\nHINT:  See server log for query details.\nCONTEXT:  while updating tuple (0,102) in relation \"counters\"\n----------------------------------------\n"
            state:
              clock: {start: 1798700769.689198, length: 0.2881593704223633}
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
              clock: {start: 1798700770.002775, length: 0.166395902633667}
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
            clock: {start: 1798700777.5513551, length: 0.06016182899475098}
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
            clock: {start: 1798700777.6328483, length: 0.048850059509277344}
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
            - &306 [&212 {id: *40, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - &307 [&316 {id: *41, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - *209
            - &251 [{id: {actor: B, label: 2093668477, occurrence: 0}, position: 0, pauses_before: 1, is_uncontended: false}, 4]
            - &214 [{id: *14, position: 1, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: [{slot: B, request: POST /shift, status: null, location: null, is_dropped: true, is_graphql: false, sets_cookie: false, body: []}, *44]
            endings: &252 {A: *16, B: *210}
            logs:
              B: "----------------------------------------\nException occurred during processing of request from ('127.0.0.1', 49334)\nTraceback (most recent call last):\n  File \"/usr/lib/python3.11/socketserver.py\", line 691, in process_request_thread\n    self.finish_request(request, client_address)\n  File \"/usr/lib/python3.11/socketserver.py\", line 361, in finish_request\n    self.RequestHandlerClass(request, client_address, self)\n  File \"/usr/lib/python3.11/socketserver.py\", line 755, in __init__\n    self.handle()\n  File \"/usr/lib/python3.11/http/server.py\", line 436, in handle\n    self.handle_one_request()\n  File \"/usr/lib/python3.11/http/server.py\", line 424, in handle_one_request\n    method()\n  File \"/locklab/tests/check-app/explanations/server.py\", line 192, in do_POST\n    result = globals()[name](db)\n             ^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/explanations/server.py\", line 132, in shift\n    db.execute(\"UPDATE books SET shelf = shelf + 1 WHERE title = 'Emma'\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/connection.py\", line 316, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.DeadlockDetected: deadlock detected\nDETAIL:  Process 20385 waits for ShareLock on transaction 1164; blocked by process 20388.\nProcess 20388 waits for ShareLock on transaction 1163; blocked by process 20385.\nHINT:  See server log for query details.\nCONTEXT:  while updating tuple (0,2) in relation \"books\"\n----------------------------------------\n"
            state:
              clock: {start: 1798700777.2409737, length: 0.3010246753692627}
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
            - &315 [*212, 3]
            - &257 [*213, 2]
            - [{id: *41, position: 1, pauses_before: 1, is_uncontended: true}, 4]
            - *214
            reached: 1
            exchanges: *215
            endings: *25
            logs: {}
            state:
              clock: {start: 1798700777.6968985, length: 0.14406871795654297}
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
          clock: {start: 1798700770.3212595, length: 0.10693192481994629}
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
          clock: {start: 1798700770.4500027, length: 0.1125175952911377}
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
            clock: {start: 1798700770.8999598, length: 0.09209370613098145}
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
            clock: {start: 1798700771.006024, length: 0.057270050048828125}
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
            events: *193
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
              A: "----------------------------------------\nException occurred during processing of request from ('127.0.0.1', 58106)\nTraceback (most recent call last):\n  File \"/usr/lib/python3.11/socketserver.py\", line 691, in process_request_thread\n    self.finish_request(request, client_address)\n  File \"/usr/lib/python3.11/socketserver.py\", line 361, in finish_request\n    self.RequestHandlerClass(request, client_address, self)\n  File \"/usr/lib/python3.11/socketserver.py\", line 755, in __init__\n    self.handle()\n  File \"/usr/lib/python3.11/http/server.py\", line 436, in handle\n    self.handle_one_request()\n  File \"/usr/lib/python3.11/http/server.py\", line 424, in handle_one_request\n    method()\n  File \"/locklab/tests/check-app/explanations/server.py\", line 192, in do_POST\n    result = globals()[name](db)\n             ^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/explanations/server.py\", line 132, in shift\n    db.execute(\"UPDATE books SET shelf = shelf + 1 WHERE title = 'Emma'\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/connection.py\", line 316, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.DeadlockDetected: deadlock detected\nDETAIL:  Process 20088 waits for ShareLock on transaction 954; blocked by process 20090.\nProcess 20090 waits for ShareLock on transaction 953; blocked by process 20088.\nHINT:  See server log for query details.\nCONTEXT:  while updating tuple (0,87) in relation \"books\"\n----------------------------------------\n"
            state:
              clock: {start: 1798700770.5816524, length: 0.29409050941467285}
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
              A: "----------------------------------------\nException occurred during processing of request from ('127.0.0.1', 58116)\nTraceback (most recent call last):\n  File \"/usr/lib/python3.11/socketserver.py\", line 691, in process_request_thread\n    self.finish_request(request, client_address)\n  File \"/usr/lib/python3.11/socketserver.py\", line 361, in finish_request\n    self.RequestHandlerClass(request, client_address, self)\n  File \"/usr/lib/python3.11/socketserver.py\", line 755, in __init__\n    self.handle()\n  File \"/usr/lib/python3.11/http/server.py\", line 436, in handle\n    self.handle_one_request()\n  File \"/usr/lib/python3.11/http/server.py\", line 424, in handle_one_request\n    method()\n  File \"/locklab/tests/check-app/explanations/server.py\", line 192, in do_POST\n    result = globals()[name](db)\n             ^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/explanations/server.py\", line 132, in shift\n    db.execute(\"UPDATE books SET shelf = shelf + 1 WHERE title = 'Emma'\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/connection.py\", line 316, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.DeadlockDetected: deadlock detected\nDETAIL:  Process 20109 waits for ShareLock on transaction 964; blocked by process 20111.\nProcess 20111 waits for ShareLock on transaction 963; blocked by process 20109.\nHINT:  See server log for query details.\nCONTEXT:  while updating tuple (0,93) in relation \"books\"\n----------------------------------------\n"
            state:
              clock: {start: 1798700771.0905316, length: 0.30181026458740234}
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
              clock: {start: 1798700771.426847, length: 0.09938216209411621}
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
            clock: {start: 1798700778.182949, length: 0.05834221839904785}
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
            clock: {start: 1798700778.2596276, length: 0.06345558166503906}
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
            plan: &280 {order: [B, A], pauses: [*52], swaps_workers: false}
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
            - &285 [{id: *52, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - *251
            - *214
            reached: 1
            exchanges: [{slot: B, request: POST /shift_all, status: null, location: null, is_dropped: true, is_graphql: false, sets_cookie: false, body: []}, *15]
            endings: *252
            logs:
              B: "----------------------------------------\nException occurred during processing of request from ('127.0.0.1', 49352)\nTraceback (most recent call last):\n  File \"/usr/lib/python3.11/socketserver.py\", line 691, in process_request_thread\n    self.finish_request(request, client_address)\n  File \"/usr/lib/python3.11/socketserver.py\", line 361, in finish_request\n    self.RequestHandlerClass(request, client_address, self)\n  File \"/usr/lib/python3.11/socketserver.py\", line 755, in __init__\n    self.handle()\n  File \"/usr/lib/python3.11/http/server.py\", line 436, in handle\n    self.handle_one_request()\n  File \"/usr/lib/python3.11/http/server.py\", line 424, in handle_one_request\n    method()\n  File \"/locklab/tests/check-app/explanations/server.py\", line 192, in do_POST\n    result = globals()[name](db)\n             ^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/explanations/server.py\", line 140, in shift_all\n    db.execute(\"UPDATE counters SET total = total + 1 WHERE name LIKE 'l%'\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/connection.py\", line 316, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.DeadlockDetected: deadlock detected\nDETAIL:  Process 20410 waits for ShareLock on transaction 1181; blocked by process 20412.\nProcess 20412 waits for ShareLock on transaction 1180; blocked by process 20410.\nHINT:  See server log for query details.\nCONTEXT:  while updating tuple (0,123) in relation \"counters\"\n----------------------------------------\n"
            state:
              clock: {start: 1798700777.8768554, length: 0.29424452781677246}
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
              clock: {start: 1798700778.341426, length: 0.12438535690307617}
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
    progress: &290 {coverage: {run: [4, 2], missed: [0, 0], pending: [0, 4]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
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
          clock: {start: 1798700771.6174235, length: 0.13631296157836914}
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
          clock: {start: 1798700771.8138945, length: 0.10268425941467285}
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
              clock: {start: 1798700771.9439266, length: 0.0897209644317627}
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
            clock: {start: 1798700772.195215, length: 0.14112377166748047}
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
            clock: {start: 1798700772.3615377, length: 0.12508773803710938}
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
            clock: {start: 1798700773.001053, length: 0.1313939094543457}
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
              clock: {start: 1798700772.0561788, length: 0.11313748359680176}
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
              clock: {start: 1798700772.5115342, length: 0.1104276180267334}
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
              clock: {start: 1798700772.6357093, length: 0.10258841514587402}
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
      - Schedule:
          run:
            plan: *280
            fault: null
            steps:
            - *221
            - *222
            - *94
            - *281
            - *282
            - *48
            events: *283
            trace:
            - *225
            - *284
            - [{id: *73, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *74, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - *285
            - [*213, 5]
            reached: 1
            exchanges: [*55, *75]
            endings: *25
            logs: {}
            state:
              clock: {start: 1798700775.7474658, length: 0.09824776649475098}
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
            - [*286, 3]
            - *257
            - *287
            - *288
            reached: 1
            exchanges: *268
            endings: *25
            logs: {}
            state:
              clock: {start: 1798700775.868429, length: 0.12187027931213379}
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
    follow_ups: *289
  - operations: [[POST /shift_all, POST /summarize], false]
    progress: *290
    background_tables: []
    evidence:
      serial:
      - plan: *34
        fault: null
        steps: &296
        - *35
        - *36
        - *6
        - *82
        - *83
        - *84
        events: *39
        trace: &311
        - *60
        - *177
        - *42
        - *135
        - *136
        - *137
        reached: 0
        exchanges: &300 [*44, *80]
        endings: *25
        logs: {}
        state:
          clock: {start: 1798700773.270604, length: 0.1078500747680664}
          changes: &293
          - *45
          - *18
          - *46
          - *291
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *27
          delay_queues: []
          has_unread_keys: false
      - plan: *47
        fault: null
        steps: &312
        - *139
        - *292
        - *164
        - &303 {slot: A, statement: *37, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &304 {slot: A, statement: *38, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *155
        events: *50
        trace: &313
        - *140
        - *141
        - *142
        - *180
        - *181
        - *54
        reached: 0
        exchanges: &314 [*157, *44]
        endings: *25
        logs: {}
        state:
          clock: {start: 1798700773.398925, length: 0.13062405586242676}
          changes: *293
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
            - *294
            - *295
            - *191
            - [*199, 5]
            reached: 1
            exchanges: [*44, *157]
            endings: *25
            logs: {}
            state:
              clock: {start: 1798700773.5661356, length: 0.11557173728942871}
              changes: *293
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
            steps: *296
            events: *240
            trace:
            - *60
            - *177
            - [*297, 3]
            - *242
            - *298
            - *299
            reached: 1
            exchanges: *300
            endings: *25
            logs: {}
            state:
              clock: {start: 1798700773.7085457, length: 0.12251091003417969}
              changes: *293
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
            plan: *301
            fault: null
            steps:
            - *139
            - *302
            - *303
            - *304
            - *155
            - *305
            events: *283
            trace:
            - *140
            - *306
            - *307
            - *308
            - *309
            - *310
            reached: 1
            exchanges: [*80, *44]
            endings: *25
            logs: {}
            state:
              clock: {start: 1798700776.3245218, length: 0.0725407600402832}
              changes: *293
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
          steps: *296
          events: *39
          trace: *311
          reached: 0
          exchanges: *300
          endings: *25
          logs: {}
          state:
            clock: {start: 1798700776.5285146, length: 0.13837480545043945}
            changes: *293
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
          steps: *312
          events: *50
          trace: *313
          reached: 0
          exchanges: *314
          endings: *25
          logs: {}
          state:
            clock: {start: 1798700776.6985104, length: 0.13525176048278809}
            changes: *293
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
            steps: &319
            - *139
            - *292
            - *305
            - *303
            - *304
            - *155
            events: *171
            trace: &320
            - *140
            - *141
            - *315
            - [*316, 4]
            - *317
            - *318
            reached: 1
            exchanges: &321 [{slot: B, request: POST /summarize, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "1 4"}, *44]
            endings: *25
            logs: {}
            state:
              clock: {start: 1798700776.4148667, length: 0.09142231941223145}
              changes: *293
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
            steps: *319
            events: *171
            trace: *320
            reached: 1
            exchanges: *321
            endings: *25
            logs: {}
            state:
              clock: {start: 1798700776.86819, length: 0.12380266189575195}
              changes: *293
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
    follow_ups: *322
  unchecked: []
  independent: []
  aborted: null
