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
  recording: {requests: 2, writing: 2, merged: 0, filtered: 0, checked: [POST /disable, POST /enable], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/disable"
    headers: &4 [[host, !bytes "127.0.0.1:20025"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: &5 {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps:
      - &9 {slot: A, statement: &6 {Sql: [[SELECT is_closed FROM shelves WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &24 {Rows: {columns: [is_closed], first: ["'f'"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &10 {slot: A, statement: &7 {Sql: [[SELECT shelf FROM books WHERE title = 'Emma', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &25 {Rows: {columns: [shelf], first: ["2"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &11 {slot: A, statement: &15 {Sql: [[UPDATE books SET shelf = $1 WHERE title = 'Emma', ["3"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &12 {slot: A, statement: &16 {Sql: [[UPDATE shelves SET is_closed = $1 WHERE id = 1, ["1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace: &8 [[{id: &17 {actor: A, label: 3721272838, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: &18 {actor: A, label: 872832726, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: &19 {actor: A, label: 875268855, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 2], [{id: &20 {actor: A, label: 2955779371, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 3]]
      reached: 0
      exchanges: [&21 {slot: A, request: POST /disable, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: &23
        - &97 {table: &2 {name: books, columns: [{name: title, is_key: true, data_type: "", is_generated: false}, {name: shelf, is_key: false, data_type: "", is_generated: false}], quoted: public.books, is_view: false}, row: [Emma, "2"], count: -1}
        - {table: *2, row: [Emma, "3"], count: 1}
        - &113 {table: &3 {name: shelves, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: is_closed, is_key: false, data_type: "", is_generated: false}], quoted: public.shelves, is_view: false}, row: ["1", f], count: -1}
        - &114 {table: *3, row: ["1", t], count: 1}
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  - method: POST
    uri: "/enable"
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
      - &40 {slot: A, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &13 {Rows: {columns: [is_closed], first: ["'t'"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &41 {slot: A, statement: *7, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &14 {Rows: {columns: [shelf], first: ["3"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &42 {slot: A, statement: &45 {Sql: [[UPDATE books SET shelf = $1 WHERE title = 'Emma', ["4"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &43 {slot: A, statement: &46 {Sql: [[UPDATE shelves SET is_closed = $1 WHERE id = 1, ["0"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace: *8
      reached: 0
      exchanges: [&49 {slot: A, request: POST /enable, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: &50
        - {table: *2, row: [Emma, "3"], count: -1}
        - &98 {table: *2, row: [Emma, "4"], count: 1}
        - &83 {table: *3, row: ["1", f], count: 1}
        - &84 {table: *3, row: ["1", t], count: -1}
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - operations: [[POST /disable, POST /disable], false]
    progress: &38 {coverage: {run: [3, 1], missed: [0, 0], pending: [0, 8]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &39 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - *9
        - *10
        - *11
        - *12
        - &57 {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *13, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &58 {slot: B, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *14, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &33 {slot: B, statement: *15, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &34 {slot: B, statement: *16, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &47 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}]
        trace: &48
        - &35 [{id: *17, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &36 [{id: *18, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &77 [{id: *19, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *20, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &26 {actor: B, label: 3721272838, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &27 {actor: B, label: 872832726, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: &28 {actor: B, label: 875268855, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: &29 {actor: B, label: 2955779371, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: &37 [*21, &30 {slot: B, request: POST /disable, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &31 {A: &22 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *22}
        logs: {}
        state:
          clock: {start: 1798745623.271799, length: 0.2500040531158447}
          changes: *23
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &32 [13148, 19890, 24641, 25925, 33079, 35361, 35389, 35465, 35577, 35871, 36579, 37469, 39681, 40335, 40573, 40777, 40801, 42015, 43067, 45315, 45673, 46025]
          delay_queues: []
          has_unread_keys: false
      - plan: &51 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &99 {slot: B, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *24, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &100 {slot: B, statement: *7, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *25, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &67 {slot: B, statement: *15, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &68 {slot: B, statement: *16, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &69 {slot: A, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *13, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &70 {slot: A, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *14, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &105 {slot: A, statement: *15, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &106 {slot: A, statement: *16, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &53 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}]
        trace: &54
        - &90 [{id: *26, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &91 [{id: *27, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *28, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *29, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *17, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *18, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: *19, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: *20, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: [*30, *21]
        endings: *31
        logs: {}
        state:
          clock: {start: 1798745623.557165, length: 0.14369845390319824}
          changes: *23
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *32
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: &56 {order: [A, B], pauses: [*19], swaps_workers: false}
            fault: null
            steps:
            - *9
            - *10
            - *11
            - &44 {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *24, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &107 {slot: B, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *25, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *33
            - *34
            - *12
            events: &61 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 2}, {Answered: 7}, {Ended: A}]
            trace: &62
            - *35
            - *36
            - [&78 {id: *26, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&79 {id: *27, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&80 {id: *28, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&81 {id: *29, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *19, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [&82 {id: *20, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: *37
            endings: *31
            logs: {}
            state:
              clock: {start: 1798745623.7895052, length: 0.2723236083984375}
              changes: *23
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *32
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 4
    follow_ups: []
  - operations: [[POST /enable, POST /enable], false]
    progress: *38
    background_tables: []
    evidence:
      serial:
      - plan: *39
        fault: null
        steps:
        - *40
        - *41
        - *42
        - *43
        - *44
        - &64 {slot: B, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &52 {Rows: {columns: [shelf], first: ["4"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &59 {slot: B, statement: *45, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &60 {slot: B, statement: *46, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: *47
        trace: *48
        reached: 0
        exchanges: &63 [*49, &55 {slot: B, request: POST /enable, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: *31
        logs: {}
        state:
          clock: {start: 1798745624.506136, length: 0.44724297523498535}
          changes: *50
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *32
          delay_queues: []
          has_unread_keys: false
      - plan: *51
        fault: null
        steps:
        - &65 {slot: B, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *13, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &66 {slot: B, statement: *7, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *14, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &101 {slot: B, statement: *45, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &102 {slot: B, statement: *46, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &103 {slot: A, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *24, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &104 {slot: A, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *52, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &71 {slot: A, statement: *45, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &72 {slot: A, statement: *46, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: *53
        trace: *54
        reached: 0
        exchanges: [*55, *49]
        endings: *31
        logs: {}
        state:
          clock: {start: 1798745624.981042, length: 0.49117183685302734}
          changes: *50
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *32
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: *56
            fault: null
            steps:
            - *40
            - *41
            - *42
            - *57
            - *58
            - *59
            - *60
            - *43
            events: *61
            trace: *62
            reached: 1
            exchanges: *63
            endings: *31
            logs: {}
            state:
              clock: {start: 1798745625.5714874, length: 0.41719555854797363}
              changes: *50
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *32
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 4
    follow_ups: []
  - operations: [[POST /enable, POST /disable], false]
    progress: &96 {coverage: {run: [4, 0], missed: [0, 0], pending: [2, 12]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: *39
        fault: null
        steps: &76
        - *40
        - *41
        - *42
        - *43
        - *44
        - *64
        - *33
        - *34
        events: *47
        trace: *48
        reached: 0
        exchanges: &73 [*49, *30]
        endings: *31
        logs: {}
        state:
          clock: {start: 1798745628.891587, length: 0.4017598628997803}
          changes: []
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *32
          delay_queues: []
          has_unread_keys: false
      - plan: *51
        fault: null
        steps: &74
        - *65
        - *66
        - *67
        - *68
        - *69
        - *70
        - *71
        - *72
        events: *53
        trace: *54
        reached: 0
        exchanges: &75 [*30, *49]
        endings: *31
        logs: {}
        state:
          clock: {start: 1798745628.3955352, length: 0.4095432758331299}
          changes: *50
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *32
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: *56
            fault: null
            steps:
            - *40
            - *41
            - *42
            - *57
            - *58
            - *33
            - *34
            - *43
            events: *61
            trace: *62
            reached: 1
            exchanges: *73
            endings: *31
            logs: {}
            state:
              clock: {start: 1798745629.3757634, length: 0.33631062507629395}
              changes: *50
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *32
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Reference:
          plan: *51
          fault: null
          steps: *74
          events: *53
          trace: *54
          reached: 0
          exchanges: *75
          endings: *31
          logs: {}
          state:
            clock: {start: 1798745630.1584225, length: 0.30675411224365234}
            changes: *50
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *32
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *39
          fault: null
          steps: *76
          events: *47
          trace: *48
          reached: 0
          exchanges: *73
          endings: *31
          logs: {}
          state:
            clock: {start: 1798745630.5603054, length: 0.35253047943115234}
            changes: []
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *32
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &85 {order: [A, B], pauses: [*20], swaps_workers: false}
            fault: null
            steps: &86
            - *40
            - *41
            - *42
            - *43
            - *57
            - *64
            - *33
            - *34
            events: &87 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 3}, {Ended: A}]
            trace: &88
            - *35
            - *36
            - *77
            - [*78, 4]
            - [*79, 5]
            - [*80, 6]
            - [*81, 7]
            - [*82, 3]
            reached: 1
            exchanges: *73
            endings: *31
            logs: {}
            state:
              clock: {start: 1798745629.7765536, length: 0.28819704055786133}
              changes: &89 [*83, *84]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *32
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays:
          - plan: *85
            fault: null
            steps: *86
            events: *87
            trace: *88
            reached: 1
            exchanges: *73
            endings: *31
            logs: {}
            state:
              clock: {start: 1798745630.9762151, length: 0.3188459873199463}
              changes: *89
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *32
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - &117 {Window: [[race, 2], {opener: *19, unaffected: []}]}
      - Schedule:
          run:
            plan: &118 {order: [B, A], pauses: [*28], swaps_workers: false}
            fault: null
            steps:
            - *65
            - *66
            - *67
            - *69
            - *70
            - *71
            - *72
            - *68
            events: &119 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}, {Answered: 2}, {Answered: 7}, {Ended: B}]
            trace: &120
            - *90
            - *91
            - [{id: *17, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *18, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *19, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *20, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *28, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [{id: *29, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: *75
            endings: *31
            logs: {}
            state:
              clock: {start: 1798745635.308071, length: 0.42475438117980957}
              changes: []
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *32
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Reference:
          plan: *39
          fault: null
          steps: *76
          events: *47
          trace: *48
          reached: 0
          exchanges: *73
          endings: *31
          logs: {}
          state:
            clock: {start: 1798745635.8022592, length: 0.3797116279602051}
            changes: []
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *32
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *51
          fault: null
          steps: *74
          events: *53
          trace: *54
          reached: 0
          exchanges: *75
          endings: *31
          logs: {}
          state:
            clock: {start: 1798745636.215836, length: 0.38924360275268555}
            changes: *50
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *32
            delay_queues: []
            has_unread_keys: false
      - Orders
    follow_ups:
    - - race
      - 2
      - window_end: null
        sources:
          was_tried: true
          traces: [[*19, [&94 {file: server.py, line: 95, function: set_closed, is_package: false}, &92 {file: server.py, line: 105, function: enable, is_package: false}, &93 {file: server.py, line: 307, function: do_POST, is_package: false}]], [*20, [&95 {file: server.py, line: 96, function: set_closed, is_package: false}, *92, *93]]]
          naming_table: &122 [[875268855, *94], [2955779371, *95]]
        fix: Untried
    - &123 [order, 4, {window_end: null, sources: {was_tried: false, traces: [], naming_table: []}, fix: Untried}]
  - operations: [[POST /disable, POST /enable], false]
    progress: *96
    background_tables: []
    evidence:
      serial:
      - plan: *39
        fault: null
        steps: &111
        - *9
        - *10
        - *11
        - *12
        - *57
        - *58
        - *59
        - *60
        events: *47
        trace: *48
        reached: 0
        exchanges: &108 [*21, *55]
        endings: *31
        logs: {}
        state:
          clock: {start: 1798745631.8903916, length: 0.3582637310028076}
          changes: &112 [*97, *98]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *32
          delay_queues: []
          has_unread_keys: false
      - plan: *51
        fault: null
        steps: &109
        - *99
        - *100
        - *101
        - *102
        - *103
        - *104
        - *105
        - *106
        events: *53
        trace: *54
        reached: 0
        exchanges: &110 [*55, *21]
        endings: *31
        logs: {}
        state:
          clock: {start: 1798745631.422632, length: 0.3932528495788574}
          changes: *23
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *32
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: *56
            fault: null
            steps:
            - *9
            - *10
            - *11
            - *44
            - *107
            - *59
            - *60
            - *12
            events: *61
            trace: *62
            reached: 1
            exchanges: *108
            endings: *31
            logs: {}
            state:
              clock: {start: 1798745632.310533, length: 0.42213964462280273}
              changes: *23
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *32
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Reference:
          plan: *51
          fault: null
          steps: *109
          events: *53
          trace: *54
          reached: 0
          exchanges: *110
          endings: *31
          logs: {}
          state:
            clock: {start: 1798745633.2985783, length: 0.3379545211791992}
            changes: *23
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *32
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *39
          fault: null
          steps: *111
          events: *47
          trace: *48
          reached: 0
          exchanges: *108
          endings: *31
          logs: {}
          state:
            clock: {start: 1798745633.680264, length: 0.19014787673950195}
            changes: *112
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *32
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: *85
            fault: null
            steps: &115
            - *9
            - *10
            - *11
            - *12
            - *44
            - *58
            - *59
            - *60
            events: *87
            trace: *88
            reached: 1
            exchanges: *108
            endings: *31
            logs: {}
            state:
              clock: {start: 1798745632.7875922, length: 0.4317002296447754}
              changes: &116
              - *97
              - *98
              - *113
              - *114
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *32
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays:
          - plan: *85
            fault: null
            steps: *115
            events: *87
            trace: *88
            reached: 1
            exchanges: *108
            endings: *31
            logs: {}
            state:
              clock: {start: 1798745633.9427302, length: 0.5209751129150391}
              changes: *116
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *32
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - *117
      - Schedule:
          run:
            plan: *118
            fault: null
            steps:
            - *99
            - *100
            - *101
            - *103
            - {slot: A, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *25, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *105
            - *106
            - *102
            events: *119
            trace: *120
            reached: 1
            exchanges: *110
            endings: *31
            logs: {}
            state:
              clock: {start: 1798745637.2092729, length: 0.3663501739501953}
              changes: *112
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *32
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Reference:
          plan: *39
          fault: null
          steps: *111
          events: *47
          trace: *48
          reached: 0
          exchanges: *108
          endings: *31
          logs: {}
          state:
            clock: {start: 1798745637.65002, length: 0.30527353286743164}
            changes: *112
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *32
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *51
          fault: null
          steps: *109
          events: *53
          trace: *54
          reached: 0
          exchanges: *110
          endings: *31
          logs: {}
          state:
            clock: {start: 1798745637.9996083, length: 0.25717735290527344}
            changes: *23
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *32
            delay_queues: []
            has_unread_keys: false
      - Orders
    follow_ups:
    - - race
      - 2
      - window_end: null
        sources:
          was_tried: true
          traces: [[*19, [*94, &121 {file: server.py, line: 101, function: disable, is_package: false}, *93]], [*20, [*95, *121, *93]]]
          naming_table: *122
        fix: Untried
    - *123
  unchecked: []
  independent: []
  aborted: null
