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
    headers: &4 [[host, !bytes "127.0.0.1:28859"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: &5 {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps: &243
      - &8 {slot: A, statement: &10 {Sql: [[UPDATE counters SET total = total + 1 WHERE name = 'likes', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &9 {slot: A, statement: &11 {Sql: [[UPDATE books SET shelf = shelf + 1 WHERE title = 'Emma', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &6 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace: &244 [[{id: &12 {actor: A, label: 78341442, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: &13 {actor: A, label: 3325353658, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1], &7 [{id: &14 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
      reached: 0
      exchanges: &245 [&15 {slot: A, request: POST /shift, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: &226
        - &17 {table: &2 {name: books, columns: [{name: title, is_key: true, data_type: "", is_generated: false}, {name: shelf, is_key: false, data_type: "", is_generated: false}], quoted: public.books, is_view: false}, row: [Emma, "2"], count: -1}
        - &136 {table: *2, row: [Emma, "3"], count: 1}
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
      steps: &199
      - &35 {slot: A, statement: &37 {Sql: [[UPDATE books SET shelf = shelf + 1 WHERE title LIKE 'E%', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &36 {slot: A, statement: &38 {Sql: [[UPDATE counters SET total = total + 1 WHERE name LIKE 'l%', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - *6
      events: []
      trace: &200 [[{id: &40 {actor: A, label: 2241665966, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: &41 {actor: A, label: 3096757254, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1], *7]
      reached: 0
      exchanges: &201 [&44 {slot: A, request: POST /shift_all, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: &179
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
        - &290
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
        - &132 [{id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &42 [{id: *14, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &89 [{id: &21 {actor: B, label: 78341442, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - &90 [{id: &22 {actor: B, label: 3325353658, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &43 [{id: &23 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &32 [*15, &24 {slot: B, request: POST /shift, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &25 {A: &16 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *16}
        logs: {}
        state:
          clock: {start: 1798700249.8545032, length: 0.17068815231323242}
          changes: &26
          - *17
          - *18
          - *19
          - *20
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &27 [22418, 22994, 23594, 28413, 33807, 34455, 34513, 34571, 34665, 37055, 37769, 38293, 38445, 38521, 38565, 38625, 42099, 42827, 43805, 44041, 44975, 45679]
          delay_queues: []
          has_unread_keys: false
      - plan: &47 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &92 {slot: B, statement: *10, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &93 {slot: B, statement: *11, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &48 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &221 {slot: A, statement: *10, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &222 {slot: A, statement: *11, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &49 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &50 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace:
        - &95 [{id: *21, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &96 [{id: *22, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &53 [{id: *23, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &141 [{id: *12, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - &142 [{id: *13, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &54 [{id: *14, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: [*24, *15]
        endings: *25
        logs: {}
        state:
          clock: {start: 1798700250.036185, length: 0.16602301597595215}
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
            plan: &144 {order: [A, B], pauses: [*13], swaps_workers: false}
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
            - &148 [{id: *13, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - &61 [&196 {id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            - &197 [{id: *22, position: 1, pauses_before: 1, is_uncontended: true}, 4]
            - &62 [{id: *23, position: 1, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: *32
            endings: *25
            logs: {}
            state:
              clock: {start: 1798700250.2113667, length: 0.0939939022064209}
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
        - &174 [{id: *41, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - *42
        - &217 [{id: &51 {actor: B, label: 2241665966, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - &218 [{id: &52 {actor: B, label: 3096757254, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - *43
        reached: 0
        exchanges: &63 [*44, &55 {slot: B, request: POST /shift_all, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: *25
        logs: {}
        state:
          clock: {start: 1798700250.429336, length: 0.10960173606872559}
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
        - &219 {slot: B, statement: *37, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &220 {slot: B, statement: *38, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *48
        - &175 {slot: A, statement: *37, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &176 {slot: A, statement: *38, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *49
        events: *50
        trace:
        - &223 [{id: *51, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &224 [{id: *52, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - *53
        - &177 [{id: *40, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - &178 [{id: *41, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - *54
        reached: 0
        exchanges: [*55, *44]
        endings: *25
        logs: {}
        state:
          clock: {start: 1798700250.545284, length: 0.11305117607116699}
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
            plan: &186 {order: [A, B], pauses: [*41], swaps_workers: false}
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
            - &231 [&239 {id: *51, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - &188 [{id: *41, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - *61
            - &241 [{id: *52, position: 1, pauses_before: 1, is_uncontended: true}, 4]
            - *62
            reached: 1
            exchanges: *63
            endings: *25
            logs: {}
            state:
              clock: {start: 1798700250.6687496, length: 0.10864710807800293}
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
        - &133 [{id: &77 {actor: B, label: 561518206, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - &134 [{id: &78 {actor: B, label: 1425953286, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &135 [{id: &79 {actor: B, label: 106183361, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &86 [*75, &80 {slot: B, request: POST /summarize, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "2 4"}]
        endings: *25
        logs: {}
        state:
          clock: {start: 1798700250.9533522, length: 0.11116576194763184}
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
        - &137 {slot: B, statement: *67, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &301 {slot: B, statement: *68, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *69, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &304 {slot: B, statement: *70, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *71, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &94 {slot: A, statement: *67, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &280 {slot: A, statement: *68, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *69, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &281 {slot: A, statement: *70, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *71, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: *50
        trace:
        - &138 [{id: *77, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &139 [{id: *78, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &140 [{id: *79, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &97 [{id: *72, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - &98 [{id: *73, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &99 [{id: *74, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: [*80, *75]
        endings: *25
        logs: {}
        state:
          clock: {start: 1798700251.0774205, length: 0.1564323902130127}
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
            - &147 [&296 {id: *77, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - &293 [{id: *78, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - &294 [{id: *79, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - &109 [{id: *73, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - &110 [&122 {id: *74, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: *86
            endings: *25
            logs: {}
            state:
              clock: {start: 1798700251.247941, length: 0.2829296588897705}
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
    progress: &131 {coverage: {run: [4, 2], missed: [0, 0], pending: [0, 2]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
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
          clock: {start: 1798700251.741043, length: 0.14160847663879395}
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
          clock: {start: 1798700251.9048371, length: 0.11219310760498047}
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
            - &260 {slot: A, statement: *68, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *102, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *103
            - *104
            - *105
            - &118 {slot: A, statement: *70, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *106, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: *107
            trace:
            - *85
            - *108
            - &187 [&120 {id: *22, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - &264 [&121 {id: *23, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - *109
            - *110
            reached: 1
            exchanges: [*111, *24]
            endings: *25
            logs: {}
            state:
              clock: {start: 1798700252.0393364, length: 0.14423394203186035}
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
            clock: {start: 1798700252.3799493, length: 0.1217203140258789}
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
            clock: {start: 1798700252.5121639, length: 0.16794395446777344}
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
            clock: {start: 1798700253.129387, length: 0.1540219783782959}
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
            - &195 [*119, 3]
            - [*120, 4]
            - &273 [*121, 5]
            - &274 [*122, 2]
            reached: 1
            exchanges: &127 [&275 {slot: A, request: POST /summarize, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "2 5"}, *24]
            endings: *25
            logs: {}
            state:
              clock: {start: 1798700252.2013655, length: 0.15847373008728027}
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
              clock: {start: 1798700252.711842, length: 0.15427446365356445}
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
              clock: {start: 1798700252.8801498, length: 0.18391919136047363}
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
            plan: &204 {order: [B, A], pauses: [*22], swaps_workers: false}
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
            - &283 [&285 {id: *72, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - &206 [{id: *22, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&210 {id: *23, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            - &286 [{id: *73, position: 1, pauses_before: 1, is_uncontended: true}, 4]
            - &287 [{id: *74, position: 1, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: *114
            endings: *25
            logs: {}
            state:
              clock: {start: 1798700259.590002, length: 0.13677501678466797}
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
    follow_ups: &288 [[reply, 2, {window_end: null, sources: {was_tried: true, traces: [[*73, &172 [&130 {file: server.py, line: 183, function: summarize, is_package: false}, &213 {file: server.py, line: 192, function: do_POST, is_package: false}]]], naming_table: &173 [[1425953286, *130]]}, fix: Untried}]]
  - operations: [[POST /shift, POST /summarize], false]
    progress: *131
    background_tables: []
    evidence:
      serial:
      - plan: *34
        fault: null
        steps: &156
        - *8
        - *9
        - *6
        - *82
        - &145 {slot: B, statement: *68, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &150 {Rows: {columns: [total], first: ["1"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &146 {slot: B, statement: *70, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &154 {Rows: {columns: [shelf], first: ["3"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: *39
        trace: &157
        - *31
        - *132
        - *42
        - *133
        - *134
        - *135
        reached: 0
        exchanges: &149 [*15, &155 {slot: B, request: POST /summarize, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "1 3"}]
        endings: *25
        logs: {}
        state:
          clock: {start: 1798700253.37508, length: 0.15825366973876953}
          changes: &143
          - *17
          - *136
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
        steps: &158
        - *137
        - &161 {slot: B, statement: *68, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [total], first: ["0"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *70, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [shelf], first: ["2"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &151 {slot: A, statement: *10, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &152 {slot: A, statement: *11, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &153 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: *50
        trace: &159
        - *138
        - *139
        - *140
        - *141
        - *142
        - *54
        reached: 0
        exchanges: &160 [{slot: B, request: POST /summarize, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "0 2"}, *15]
        endings: *25
        logs: {}
        state:
          clock: {start: 1798700253.5426772, length: 0.1059105396270752}
          changes: *143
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
            plan: *144
            fault: null
            steps:
            - *8
            - *9
            - *82
            - *6
            - *145
            - *146
            events: *59
            trace:
            - *31
            - *147
            - *148
            - *61
            - &297 [{id: *78, position: 1, pauses_before: 1, is_uncontended: true}, 4]
            - &298 [{id: *79, position: 1, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: *149
            endings: *25
            logs: {}
            state:
              clock: {start: 1798700253.6637516, length: 0.22211647033691406}
              changes: *143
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
            plan: &300 {order: [B, A], pauses: [*78], swaps_workers: false}
            fault: null
            steps:
            - *137
            - &291 {slot: B, statement: *68, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *150, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *151
            - *152
            - *153
            - &162 {slot: B, statement: *70, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *154, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: &282 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 1}, {Answered: 5}, {Ended: B}]
            trace:
            - *138
            - &248 [&163 {id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - &249 [&164 {id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - &307 [&165 {id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - &308 [{id: *78, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - &309 [&166 {id: *79, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: [*155, *15]
            endings: *25
            logs: {}
            state:
              clock: {start: 1798700260.2481055, length: 0.17415618896484375}
              changes: *143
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
          steps: *156
          events: *39
          trace: *157
          reached: 0
          exchanges: *149
          endings: *25
          logs: {}
          state:
            clock: {start: 1798700260.6129453, length: 0.14843273162841797}
            changes: *143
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
          steps: *158
          events: *50
          trace: *159
          reached: 0
          exchanges: *160
          endings: *25
          logs: {}
          state:
            clock: {start: 1798700260.7748241, length: 0.11858630180358887}
            changes: *143
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *27
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &167 {order: [B, A], pauses: [*79], swaps_workers: false}
            fault: null
            steps: &168
            - *137
            - *161
            - *162
            - *151
            - *152
            - *153
            events: &169 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 2}, {Ended: B}]
            trace: &170
            - *138
            - *139
            - &255 [*163, 3]
            - [*164, 4]
            - &316 [*165, 5]
            - &317 [*166, 2]
            reached: 1
            exchanges: &171 [{slot: B, request: POST /summarize, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "0 3"}, *15]
            endings: *25
            logs: {}
            state:
              clock: {start: 1798700260.444058, length: 0.14989113807678223}
              changes: *143
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *27
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays:
          - plan: *167
            fault: null
            steps: *168
            events: *169
            trace: *170
            reached: 1
            exchanges: *171
            endings: *25
            logs: {}
            state:
              clock: {start: 1798700260.909384, length: 0.17676353454589844}
              changes: *143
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
    follow_ups: &321 [[reply, 4, {window_end: null, sources: {was_tried: true, traces: [[*78, *172]], naming_table: *173}, fix: Untried}]]
  - operations: [[POST /shift_all, POST /shift], false]
    progress: &216 {coverage: {run: [4, 0], missed: [0, 0], pending: [0, 4]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: *34
        fault: null
        steps: &194
        - *35
        - *36
        - *6
        - *28
        - *29
        - *30
        events: *39
        trace:
        - *60
        - *174
        - *42
        - *89
        - *90
        - *43
        reached: 0
        exchanges: &198 [*44, *24]
        endings: *25
        logs: {}
        state:
          clock: {start: 1798700254.1822393, length: 0.1804063320159912}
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
        steps: &208
        - *92
        - *93
        - *48
        - *175
        - *176
        - *49
        events: *50
        trace:
        - *95
        - *96
        - *53
        - *177
        - *178
        - *54
        reached: 0
        exchanges: &212 [*24, *44]
        endings: *25
        logs: {}
        state:
          clock: {start: 1798700254.385203, length: 0.1809251308441162}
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
          plan: &180 {order: [B], pauses: [], swaps_workers: false}
          fault: null
          steps: &181
          - *92
          - *93
          - *48
          events: &182 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}]
          trace: &183 [[{id: *21, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *22, position: 0, pauses_before: 0, is_uncontended: true}, 1], &225 [{id: *23, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
          reached: 0
          exchanges: &184 [*24]
          endings: &185 {B: *16}
          logs: {}
          state:
            clock: {start: 1798700255.0025368, length: 0.046794891357421875}
            changes: *179
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *27
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *180
          fault: null
          steps: *181
          events: *182
          trace: *183
          reached: 0
          exchanges: *184
          endings: *185
          logs: {}
          state:
            clock: {start: 1798700255.0661993, length: 0.06002402305603027}
            changes: *179
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *27
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: *186
            fault: null
            steps: &189
            - *35
            - {slot: A, statement: *38, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &205 {Error: {message: deadlock detected, conflict: Deadlock}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *28
            - *29
            - &230 {slot: A, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *30
            events: &190 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Waited: 3}, {Waited: 1}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 5}, {Ended: B}]
            trace: &191
            - *60
            - *108
            - *187
            - *188
            - &232 [{id: {actor: A, label: 2093668477, occurrence: 0}, position: 0, pauses_before: 1, is_uncontended: false}, 4]
            - *62
            reached: 1
            exchanges: &192 [{slot: A, request: POST /shift_all, status: null, location: null, is_dropped: true, is_graphql: false, sets_cookie: false, body: []}, *24]
            endings: &193 {A: &207 {has_succeeded: false, exit: null, stdout: "", stderr: ""}, B: *16}
            logs:
              A: "----------------------------------------\nException occurred during processing of request from ('127.0.0.1', 45834)\nTraceback (most recent call last):\n  File \"/usr/lib/python3.11/socketserver.py\", line 691, in process_request_thread\n    self.finish_request(request, client_address)\n  File \"/usr/lib/python3.11/socketserver.py\", line 361, in finish_request\n    self.RequestHandlerClass(request, client_address, self)\n  File \"/usr/lib/python3.11/socketserver.py\", line 755, in __init__\n    self.handle()\n  File \"/usr/lib/python3.11/http/server.py\", line 436, in handle\n    self.handle_one_request()\n  File \"/usr/lib/python3.11/http/server.py\", line 424, in handle_one_request\n    method()\n  File \"/locklab/tests/check-app/explanations/server.py\", line 192, in do_POST\n    result = globals()[name](db)\n             ^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/explanations/server.py\", line 140, in shift_all\n    db.execute(\"UPDATE counters SET total = total + 1 WHERE name LIKE 'l%'\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/connection.py\", line 316, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.DeadlockDetected: deadlock detected\nDETAIL:  Process 14238 waits for ShareLock on transaction 920; blocked by process 14240.\nProcess 14240 waits for ShareLock on transaction 919; blocked by process 14238.\nHINT:  See server log for query details.\nCONTEXT:  while updating tuple (0,96) in relation \"counters\"\n----------------------------------------\n"
            state:
              clock: {start: 1798700254.59075, length: 0.3986942768096924}
              changes: *179
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *27
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *186
            fault: null
            steps: *189
            events: *190
            trace: *191
            reached: 1
            exchanges: *192
            endings: *193
            logs:
              A: "----------------------------------------\nException occurred during processing of request from ('127.0.0.1', 45850)\nTraceback (most recent call last):\n  File \"/usr/lib/python3.11/socketserver.py\", line 691, in process_request_thread\n    self.finish_request(request, client_address)\n  File \"/usr/lib/python3.11/socketserver.py\", line 361, in finish_request\n    self.RequestHandlerClass(request, client_address, self)\n  File \"/usr/lib/python3.11/socketserver.py\", line 755, in __init__\n    self.handle()\n  File \"/usr/lib/python3.11/http/server.py\", line 436, in handle\n    self.handle_one_request()\n  File \"/usr/lib/python3.11/http/server.py\", line 424, in handle_one_request\n    method()\n  File \"/locklab/tests/check-app/explanations/server.py\", line 192, in do_POST\n    result = globals()[name](db)\n             ^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/explanations/server.py\", line 140, in shift_all\n    db.execute(\"UPDATE counters SET total = total + 1 WHERE name LIKE 'l%'\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/connection.py\", line 316, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.DeadlockDetected: deadlock detected\nDETAIL:  Process 14246 waits for ShareLock on transaction 930; blocked by process 14248.\nProcess 14248 waits for ShareLock on transaction 929; blocked by process 14246.\nHINT:  See server log for query details.\nCONTEXT:  while updating tuple (0,102) in relation \"counters\"\n----------------------------------------\n"
            state:
              clock: {start: 1798700255.1437557, length: 0.34560251235961914}
              changes: *179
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
            plan: &236 {order: [A, B], pauses: [*14], swaps_workers: false}
            fault: null
            steps: *194
            events: &238 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Waited: 3}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Ended: B}]
            trace:
            - *60
            - *174
            - *195
            - &240 [*196, 2]
            - *197
            - *62
            reached: 1
            exchanges: *198
            endings: *25
            logs: {}
            state:
              clock: {start: 1798700255.5019708, length: 0.17743396759033203}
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
          steps: *199
          events: &202 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}]
          trace: *200
          reached: 0
          exchanges: *201
          endings: &203 {A: *16}
          logs: {}
          state:
            clock: {start: 1798700263.3058162, length: 0.07954025268554688}
            changes: *179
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
          steps: *199
          events: *202
          trace: *200
          reached: 0
          exchanges: *201
          endings: *203
          logs: {}
          state:
            clock: {start: 1798700263.3932433, length: 0.10189533233642578}
            changes: *179
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *27
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: *204
            fault: null
            steps:
            - *92
            - {slot: B, statement: *11, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *205, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *175
            - *176
            - &246 {slot: B, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *49
            events: &247 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Waited: 3}, {Waited: 1}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 5}, {Ended: A}]
            trace:
            - *95
            - &305 [&209 {id: *40, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - &306 [&315 {id: *41, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - *206
            - &250 [{id: {actor: B, label: 2093668477, occurrence: 0}, position: 0, pauses_before: 1, is_uncontended: false}, 4]
            - &211 [{id: *14, position: 1, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: [{slot: B, request: POST /shift, status: null, location: null, is_dropped: true, is_graphql: false, sets_cookie: false, body: []}, *44]
            endings: &251 {A: *16, B: *207}
            logs:
              B: "----------------------------------------\nException occurred during processing of request from ('127.0.0.1', 54062)\nTraceback (most recent call last):\n  File \"/usr/lib/python3.11/socketserver.py\", line 691, in process_request_thread\n    self.finish_request(request, client_address)\n  File \"/usr/lib/python3.11/socketserver.py\", line 361, in finish_request\n    self.RequestHandlerClass(request, client_address, self)\n  File \"/usr/lib/python3.11/socketserver.py\", line 755, in __init__\n    self.handle()\n  File \"/usr/lib/python3.11/http/server.py\", line 436, in handle\n    self.handle_one_request()\n  File \"/usr/lib/python3.11/http/server.py\", line 424, in handle_one_request\n    method()\n  File \"/locklab/tests/check-app/explanations/server.py\", line 192, in do_POST\n    result = globals()[name](db)\n             ^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/explanations/server.py\", line 132, in shift\n    db.execute(\"UPDATE books SET shelf = shelf + 1 WHERE title = 'Emma'\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/connection.py\", line 316, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.DeadlockDetected: deadlock detected\nDETAIL:  Process 14455 waits for ShareLock on transaction 1164; blocked by process 14457.\nProcess 14457 waits for ShareLock on transaction 1163; blocked by process 14455.\nHINT:  See server log for query details.\nCONTEXT:  while updating tuple (0,2) in relation \"books\"\n----------------------------------------\n"
            state:
              clock: {start: 1798700262.9629116, length: 0.335129976272583}
              changes: *179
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
            plan: &252 {order: [B, A], pauses: [*23], swaps_workers: false}
            fault: null
            steps: *208
            events: &254 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Waited: 3}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Ended: A}]
            trace:
            - *95
            - *96
            - &314 [*209, 3]
            - &256 [*210, 2]
            - [{id: *41, position: 1, pauses_before: 1, is_uncontended: true}, 4]
            - *211
            reached: 1
            exchanges: *212
            endings: *25
            logs: {}
            state:
              clock: {start: 1798700263.5077403, length: 0.1298835277557373}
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
          traces: [[*40, [&214 {file: server.py, line: 139, function: shift_all, is_package: false}, *213]], [*41, [&215 {file: server.py, line: 140, function: shift_all, is_package: false}, *213]]]
          naming_table: [[2241665966, *214], [3096757254, *215]]
        fix: Untried
  - operations: [[POST /shift, POST /shift_all], false]
    progress: *216
    background_tables: []
    evidence:
      serial:
      - plan: *34
        fault: null
        steps: &237
        - *8
        - *9
        - *6
        - *57
        - *58
        - *30
        events: *39
        trace:
        - *31
        - *132
        - *42
        - *217
        - *218
        - *43
        reached: 0
        exchanges: &242 [*15, *55]
        endings: *25
        logs: {}
        state:
          clock: {start: 1798700255.7541652, length: 0.1701960563659668}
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
        steps: &253
        - *219
        - *220
        - *48
        - *221
        - *222
        - *49
        events: *50
        trace:
        - *223
        - *224
        - *53
        - *141
        - *142
        - *54
        reached: 0
        exchanges: &257 [*55, *15]
        endings: *25
        logs: {}
        state:
          clock: {start: 1798700255.9339886, length: 0.18359827995300293}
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
          plan: *180
          fault: null
          steps: &227
          - *219
          - *220
          - *48
          events: *182
          trace: &228 [[{id: *51, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *52, position: 0, pauses_before: 0, is_uncontended: true}, 1], *225]
          reached: 0
          exchanges: &229 [*55]
          endings: *185
          logs: {}
          state:
            clock: {start: 1798700256.4997413, length: 0.06992959976196289}
            changes: *226
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *27
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *180
          fault: null
          steps: *227
          events: *182
          trace: *228
          reached: 0
          exchanges: *229
          endings: *185
          logs: {}
          state:
            clock: {start: 1798700256.581869, length: 0.10546636581420898}
            changes: *226
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *27
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: *144
            fault: null
            steps: &233
            - *8
            - {slot: A, statement: *11, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *205, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *57
            - *58
            - *230
            - *30
            events: *190
            trace: &234
            - *31
            - *231
            - &263 [&272 {id: *52, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - *148
            - *232
            - *62
            reached: 1
            exchanges: &235 [{slot: A, request: POST /shift, status: null, location: null, is_dropped: true, is_graphql: false, sets_cookie: false, body: []}, *55]
            endings: *193
            logs:
              A: "----------------------------------------\nException occurred during processing of request from ('127.0.0.1', 45898)\nTraceback (most recent call last):\n  File \"/usr/lib/python3.11/socketserver.py\", line 691, in process_request_thread\n    self.finish_request(request, client_address)\n  File \"/usr/lib/python3.11/socketserver.py\", line 361, in finish_request\n    self.RequestHandlerClass(request, client_address, self)\n  File \"/usr/lib/python3.11/socketserver.py\", line 755, in __init__\n    self.handle()\n  File \"/usr/lib/python3.11/http/server.py\", line 436, in handle\n    self.handle_one_request()\n  File \"/usr/lib/python3.11/http/server.py\", line 424, in handle_one_request\n    method()\n  File \"/locklab/tests/check-app/explanations/server.py\", line 192, in do_POST\n    result = globals()[name](db)\n             ^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/explanations/server.py\", line 132, in shift\n    db.execute(\"UPDATE books SET shelf = shelf + 1 WHERE title = 'Emma'\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/connection.py\", line 316, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.DeadlockDetected: deadlock detected\nDETAIL:  Process 14269 waits for ShareLock on transaction 954; blocked by process 14271.\nProcess 14271 waits for ShareLock on transaction 953; blocked by process 14269.\nHINT:  See server log for query details.\nCONTEXT:  while updating tuple (0,87) in relation \"books\"\n----------------------------------------\n"
            state:
              clock: {start: 1798700256.143335, length: 0.34565305709838867}
              changes: *226
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *27
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *144
            fault: null
            steps: *233
            events: *190
            trace: *234
            reached: 1
            exchanges: *235
            endings: *193
            logs:
              A: "----------------------------------------\nException occurred during processing of request from ('127.0.0.1', 45906)\nTraceback (most recent call last):\n  File \"/usr/lib/python3.11/socketserver.py\", line 691, in process_request_thread\n    self.finish_request(request, client_address)\n  File \"/usr/lib/python3.11/socketserver.py\", line 361, in finish_request\n    self.RequestHandlerClass(request, client_address, self)\n  File \"/usr/lib/python3.11/socketserver.py\", line 755, in __init__\n    self.handle()\n  File \"/usr/lib/python3.11/http/server.py\", line 436, in handle\n    self.handle_one_request()\n  File \"/usr/lib/python3.11/http/server.py\", line 424, in handle_one_request\n    method()\n  File \"/locklab/tests/check-app/explanations/server.py\", line 192, in do_POST\n    result = globals()[name](db)\n             ^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/explanations/server.py\", line 132, in shift\n    db.execute(\"UPDATE books SET shelf = shelf + 1 WHERE title = 'Emma'\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/connection.py\", line 316, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.DeadlockDetected: deadlock detected\nDETAIL:  Process 14279 waits for ShareLock on transaction 964; blocked by process 14281.\nProcess 14281 waits for ShareLock on transaction 963; blocked by process 14279.\nHINT:  See server log for query details.\nCONTEXT:  while updating tuple (0,93) in relation \"books\"\n----------------------------------------\n"
            state:
              clock: {start: 1798700256.6982365, length: 0.3614628314971924}
              changes: *226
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
            plan: *236
            fault: null
            steps: *237
            events: *238
            trace:
            - *31
            - *132
            - &271 [*239, 3]
            - *240
            - *241
            - *62
            reached: 1
            exchanges: *242
            endings: *25
            logs: {}
            state:
              clock: {start: 1798700257.076762, length: 0.1703662872314453}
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
          steps: *243
          events: *202
          trace: *244
          reached: 0
          exchanges: *245
          endings: *203
          logs: {}
          state:
            clock: {start: 1798700263.928753, length: 0.07875990867614746}
            changes: *226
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
          steps: *243
          events: *202
          trace: *244
          reached: 0
          exchanges: *245
          endings: *203
          logs: {}
          state:
            clock: {start: 1798700264.0155632, length: 0.08049869537353516}
            changes: *226
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *27
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &279 {order: [B, A], pauses: [*52], swaps_workers: false}
            fault: null
            steps:
            - *219
            - {slot: B, statement: *38, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *205, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *221
            - *222
            - *246
            - *49
            events: *247
            trace:
            - *223
            - *248
            - *249
            - &284 [{id: *52, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - *250
            - *211
            reached: 1
            exchanges: [{slot: B, request: POST /shift_all, status: null, location: null, is_dropped: true, is_graphql: false, sets_cookie: false, body: []}, *15]
            endings: *251
            logs:
              B: "----------------------------------------\nException occurred during processing of request from ('127.0.0.1', 54074)\nTraceback (most recent call last):\n  File \"/usr/lib/python3.11/socketserver.py\", line 691, in process_request_thread\n    self.finish_request(request, client_address)\n  File \"/usr/lib/python3.11/socketserver.py\", line 361, in finish_request\n    self.RequestHandlerClass(request, client_address, self)\n  File \"/usr/lib/python3.11/socketserver.py\", line 755, in __init__\n    self.handle()\n  File \"/usr/lib/python3.11/http/server.py\", line 436, in handle\n    self.handle_one_request()\n  File \"/usr/lib/python3.11/http/server.py\", line 424, in handle_one_request\n    method()\n  File \"/locklab/tests/check-app/explanations/server.py\", line 192, in do_POST\n    result = globals()[name](db)\n             ^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/explanations/server.py\", line 140, in shift_all\n    db.execute(\"UPDATE counters SET total = total + 1 WHERE name LIKE 'l%'\")\n  File \"/locklab/.venv/lib/python3.11/site-packages/psycopg/connection.py\", line 316, in execute\n    raise ex.with_traceback(None)\npsycopg.errors.DeadlockDetected: deadlock detected\nDETAIL:  Process 14475 waits for ShareLock on transaction 1181; blocked by process 14477.\nProcess 14477 waits for ShareLock on transaction 1180; blocked by process 14475.\nHINT:  See server log for query details.\nCONTEXT:  while updating tuple (0,123) in relation \"counters\"\n----------------------------------------\n"
            state:
              clock: {start: 1798700263.65066, length: 0.27077364921569824}
              changes: *226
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
            plan: *252
            fault: null
            steps: *253
            events: *254
            trace:
            - *223
            - *224
            - *255
            - *256
            - [{id: *13, position: 1, pauses_before: 1, is_uncontended: true}, 4]
            - *211
            reached: 1
            exchanges: *257
            endings: *25
            logs: {}
            state:
              clock: {start: 1798700264.1088684, length: 0.11752915382385254}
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
          traces: [[*12, [&258 {file: server.py, line: 131, function: shift, is_package: false}, *213]], [*13, [&259 {file: server.py, line: 132, function: shift, is_package: false}, *213]]]
          naming_table: [[78341442, *258], [3325353658, *259]]
        fix: Untried
  - operations: [[POST /summarize, POST /shift_all], false]
    progress: &289 {coverage: {run: [4, 2], missed: [0, 0], pending: [0, 4]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: *34
        fault: null
        steps: &268
        - *64
        - *65
        - *66
        - &261 {slot: B, statement: *37, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &262 {slot: B, statement: *38, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *105
        events: *39
        trace: &269
        - *85
        - *87
        - *88
        - *217
        - *218
        - *43
        reached: 0
        exchanges: &270 [*75, *55]
        endings: *25
        logs: {}
        state:
          clock: {start: 1798700257.3194294, length: 0.1345832347869873}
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
        steps: &265
        - *219
        - *220
        - *48
        - *94
        - *128
        - *129
        events: *50
        trace: &266
        - *223
        - *224
        - *53
        - *97
        - *98
        - *99
        reached: 0
        exchanges: &267 [*55, *111]
        endings: *25
        logs: {}
        state:
          clock: {start: 1798700257.4655182, length: 0.18044567108154297}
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
            - *260
            - *261
            - *262
            - *105
            - *118
            events: *107
            trace:
            - *85
            - *231
            - *263
            - *264
            - *109
            - *110
            reached: 1
            exchanges: [*111, *55]
            endings: *25
            logs: {}
            state:
              clock: {start: 1798700257.6627302, length: 0.16726255416870117}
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
          steps: *265
          events: *50
          trace: *266
          reached: 0
          exchanges: *267
          endings: *25
          logs: {}
          state:
            clock: {start: 1798700257.9893453, length: 0.14566659927368164}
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
          steps: *268
          events: *39
          trace: *269
          reached: 0
          exchanges: *270
          endings: *25
          logs: {}
          state:
            clock: {start: 1798700258.1606057, length: 0.1481940746307373}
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
          steps: *268
          events: *39
          trace: *269
          reached: 0
          exchanges: *270
          endings: *25
          logs: {}
          state:
            clock: {start: 1798700258.6940463, length: 0.09666085243225098}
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
            steps: &276
            - *64
            - *65
            - *118
            - *261
            - *262
            - *105
            events: *125
            trace: &277
            - *85
            - *87
            - *271
            - [*272, 4]
            - *273
            - *274
            reached: 1
            exchanges: &278 [*275, *55]
            endings: *25
            logs: {}
            state:
              clock: {start: 1798700257.843742, length: 0.12830734252929688}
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
            steps: *276
            events: *125
            trace: *277
            reached: 1
            exchanges: *278
            endings: *25
            logs: {}
            state:
              clock: {start: 1798700258.325452, length: 0.1914222240447998}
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
            steps: *276
            events: *125
            trace: *277
            reached: 1
            exchanges: *278
            endings: *25
            logs: {}
            state:
              clock: {start: 1798700258.5262403, length: 0.13509154319763184}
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
            plan: *279
            fault: null
            steps:
            - *219
            - *220
            - *94
            - *280
            - *281
            - *48
            events: *282
            trace:
            - *223
            - *283
            - [{id: *73, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *74, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - *284
            - [*210, 5]
            reached: 1
            exchanges: [*55, *75]
            endings: *25
            logs: {}
            state:
              clock: {start: 1798700261.4011555, length: 0.09929776191711426}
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
            plan: *252
            fault: null
            steps: *265
            events: *254
            trace:
            - *223
            - *224
            - [*285, 3]
            - *256
            - *286
            - *287
            reached: 1
            exchanges: *267
            endings: *25
            logs: {}
            state:
              clock: {start: 1798700261.5135915, length: 0.15654921531677246}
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
    follow_ups: *288
  - operations: [[POST /shift_all, POST /summarize], false]
    progress: *289
    background_tables: []
    evidence:
      serial:
      - plan: *34
        fault: null
        steps: &295
        - *35
        - *36
        - *6
        - *82
        - *83
        - *84
        events: *39
        trace: &310
        - *60
        - *174
        - *42
        - *133
        - *134
        - *135
        reached: 0
        exchanges: &299 [*44, *80]
        endings: *25
        logs: {}
        state:
          clock: {start: 1798700258.9241853, length: 0.16061663627624512}
          changes: &292
          - *45
          - *18
          - *46
          - *290
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *27
          delay_queues: []
          has_unread_keys: false
      - plan: *47
        fault: null
        steps: &311
        - *137
        - *291
        - *162
        - &302 {slot: A, statement: *37, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &303 {slot: A, statement: *38, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *153
        events: *50
        trace: &312
        - *138
        - *139
        - *140
        - *177
        - *178
        - *54
        reached: 0
        exchanges: &313 [*155, *44]
        endings: *25
        logs: {}
        state:
          clock: {start: 1798700259.0953171, length: 0.16466760635375977}
          changes: *292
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
            plan: *186
            fault: null
            steps:
            - *35
            - *36
            - *82
            - *145
            - *146
            - *6
            events: *107
            trace:
            - *60
            - *147
            - *293
            - *294
            - *188
            - [*196, 5]
            reached: 1
            exchanges: [*44, *155]
            endings: *25
            logs: {}
            state:
              clock: {start: 1798700259.2848365, length: 0.12529945373535156}
              changes: *292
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
            plan: *236
            fault: null
            steps: *295
            events: *238
            trace:
            - *60
            - *174
            - [*296, 3]
            - *240
            - *297
            - *298
            reached: 1
            exchanges: *299
            endings: *25
            logs: {}
            state:
              clock: {start: 1798700259.4287307, length: 0.1445937156677246}
              changes: *292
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
            plan: *300
            fault: null
            steps:
            - *137
            - *301
            - *302
            - *303
            - *153
            - *304
            events: *282
            trace:
            - *138
            - *305
            - *306
            - *307
            - *308
            - *309
            reached: 1
            exchanges: [*80, *44]
            endings: *25
            logs: {}
            state:
              clock: {start: 1798700261.9978137, length: 0.1568903923034668}
              changes: *292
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
          steps: *295
          events: *39
          trace: *310
          reached: 0
          exchanges: *299
          endings: *25
          logs: {}
          state:
            clock: {start: 1798700262.4871354, length: 0.06644558906555176}
            changes: *292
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
          steps: *311
          events: *50
          trace: *312
          reached: 0
          exchanges: *313
          endings: *25
          logs: {}
          state:
            clock: {start: 1798700262.5688767, length: 0.06012392044067383}
            changes: *292
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *27
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: *167
            fault: null
            steps: &318
            - *137
            - *291
            - *304
            - *302
            - *303
            - *153
            events: *169
            trace: &319
            - *138
            - *139
            - *314
            - [*315, 4]
            - *316
            - *317
            reached: 1
            exchanges: &320 [{slot: B, request: POST /summarize, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "1 4"}, *44]
            endings: *25
            logs: {}
            state:
              clock: {start: 1798700262.1738353, length: 0.2810218334197998}
              changes: *292
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *27
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays:
          - plan: *167
            fault: null
            steps: *318
            events: *169
            trace: *319
            reached: 1
            exchanges: *320
            endings: *25
            logs: {}
            state:
              clock: {start: 1798700262.6465802, length: 0.06773853302001953}
              changes: *292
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
    follow_ups: *321
  unchecked: []
  independent: []
  aborted: null
