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
  recording: {requests: 2, writing: 2, merged: 0, filtered: 0, checked: [POST /shelve, POST /close], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/shelve"
    headers: &2 [[host, !bytes "127.0.0.1:16590"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: &3 {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps:
      - &6 {slot: A, statement: &8 {Sql: [[SELECT is_closed FROM shelves WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &9 {Rows: {columns: [is_closed], first: ["'f'"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &7 {slot: A, statement: &10 {Sql: [[UPDATE books SET shelf = 1 WHERE title = 'Emma', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &4 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace: [[{id: &11 {actor: A, label: 3721272838, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: &12 {actor: A, label: 875268855, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1]]
      reached: 0
      exchanges: [&13 {slot: A, request: POST /shelve, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: &15 [&82 {table: &1 {name: books, columns: [{name: title, is_key: true, data_type: "", is_generated: false}, {name: shelf, is_key: false, data_type: "", is_generated: false}], quoted: public.books, is_view: false}, row: [Emma, "1"], count: 1}, &64 {table: *1, row: [Emma, "2"], count: -1}]
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  - method: POST
    uri: "/close"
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
      - &25 {slot: A, statement: &27 {Sql: [[DELETE FROM books WHERE shelf = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &26 {slot: A, statement: &28 {Sql: [[UPDATE shelves SET is_closed = true WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace: [[{id: &30 {actor: A, label: 258213789, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: &31 {actor: A, label: 1931391660, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1]]
      reached: 0
      exchanges: [&32 {slot: A, request: POST /close, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: &33
        - {table: *1, row: [Emma, "1"], count: -1}
        - &65 {table: &5 {name: shelves, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: is_closed, is_key: false, data_type: "", is_generated: false}], quoted: public.shelves, is_view: false}, row: ["1", f], count: -1}
        - &66 {table: *5, row: ["1", t], count: 1}
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - operations: [[POST /shelve, POST /shelve], false]
    progress: {coverage: {run: [1, 0], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &24 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &21
        - *6
        - *7
        - &56 {slot: B, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *9, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *10, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &29 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Ended: B}]
        trace: [&22 [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 0], &61 [{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 1], &45 [{id: &16 {actor: B, label: 3721272838, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: &17 {actor: B, label: 875268855, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &23 [*13, &18 {slot: B, request: POST /shelve, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &19 {A: &14 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *14}
        logs: {}
        state:
          clock: {start: 1798745603.190586, length: 0.25919556617736816}
          changes: *15
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &20 [12219, 18607, 22009, 24026, 33845, 33861, 34133, 36677, 37095, 40021, 40035, 40725, 41179, 41693, 42031, 42605, 43525, 45153, 45461, 45813, 46309, 46819]
          delay_queues: []
          has_unread_keys: false
      - plan: &34 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &46 {slot: B, statement: *8, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *9, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &47 {slot: B, statement: *10, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &87 {slot: A, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *9, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &88 {slot: A, statement: *10, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &36 [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Ended: A}]
        trace: [&49 [{id: *16, position: 0, pauses_before: 0, is_uncontended: false}, 0], &50 [{id: *17, position: 0, pauses_before: 0, is_uncontended: false}, 1], &71 [{id: *11, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: *12, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: [*18, *13]
        endings: *19
        logs: {}
        state:
          clock: {start: 1798745603.4769113, length: 0.25835204124450684}
          changes: *15
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *20
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: &77 {order: [A, B], pauses: [*12], swaps_workers: false}
            fault: null
            steps: *21
            events: &41 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace: [*22, &57 [{id: *16, position: 1, pauses_before: 1, is_uncontended: false}, 2], &58 [{id: *17, position: 1, pauses_before: 1, is_uncontended: false}, 3], &81 [{id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: *23
            endings: *19
            logs: {}
            state:
              clock: {start: 1798745603.8075194, length: 0.2376236915588379}
              changes: *15
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: []
  - operations: [[POST /close, POST /close], false]
    progress: {coverage: {run: [1, 1], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: *24
        fault: null
        steps: &40
        - *25
        - *26
        - &78 {slot: B, statement: *27, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &35 {Written: {matched: 0, changed: 0}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &60 {slot: B, statement: *28, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: *29
        trace: [&42 [{id: *30, position: 0, pauses_before: 0, is_uncontended: false}, 0], &44 [{id: *31, position: 0, pauses_before: 0, is_uncontended: false}, 1], &62 [{id: &37 {actor: B, label: 258213789, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2], &63 [{id: &38 {actor: B, label: 1931391660, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &43 [*32, &39 {slot: B, request: POST /close, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: *19
        logs: {}
        state:
          clock: {start: 1798745604.088381, length: 0.323840856552124}
          changes: *33
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *20
          delay_queues: []
          has_unread_keys: false
      - plan: *34
        fault: null
        steps:
        - {slot: B, statement: *27, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &67 {slot: B, statement: *28, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *27, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *35, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &48 {slot: A, statement: *28, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: *36
        trace: [&69 [{id: *37, position: 0, pauses_before: 0, is_uncontended: false}, 0], &70 [{id: *38, position: 0, pauses_before: 0, is_uncontended: false}, 1], &51 [{id: *30, position: 1, pauses_before: 0, is_uncontended: true}, 2], &52 [{id: *31, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: [*39, *32]
        endings: *19
        logs: {}
        state:
          clock: {start: 1798745604.4634123, length: 0.34748196601867676}
          changes: *33
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *20
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: &55 {order: [A, B], pauses: [*31], swaps_workers: false}
            fault: null
            steps: *40
            events: *41
            trace: [*42, &79 [{id: *37, position: 1, pauses_before: 1, is_uncontended: false}, 2], &80 [{id: *38, position: 1, pauses_before: 1, is_uncontended: false}, 3], &59 [{id: *31, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: *43
            endings: *19
            logs: {}
            state:
              clock: {start: 1798745604.8875306, length: 0.34067797660827637}
              changes: *33
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 2
    follow_ups: []
  - operations: [[POST /close, POST /shelve], false]
    progress: {coverage: {run: [2, 2], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: *24
        fault: null
        steps:
        - *25
        - *26
        - {slot: B, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &68 {Rows: {columns: [is_closed], first: ["'t'"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Ended: B}]
        trace: [*42, *44, *45]
        reached: 0
        exchanges: [*32, {slot: B, request: POST /shelve, status: 404, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: {A: *14, B: &72 {has_succeeded: false, exit: null, stdout: "", stderr: ""}}
        logs: {}
        state:
          clock: {start: 1798745606.4533224, length: 0.29143285751342773}
          changes: *33
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *20
          delay_queues: []
          has_unread_keys: false
      - plan: *34
        fault: null
        steps:
        - *46
        - *47
        - &53 {slot: A, statement: *27, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *48
        events: *36
        trace: [*49, *50, *51, *52]
        reached: 0
        exchanges: &54 [*18, *32]
        endings: *19
        logs: {}
        state:
          clock: {start: 1798745605.8130388, length: 0.5197048187255859}
          changes: *33
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *20
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*17], swaps_workers: false}
            fault: null
            steps:
            - *46
            - {slot: B, statement: *10, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *35, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *53
            - *48
            events: &89 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 1}, {Ended: B}]
            trace: [*49, [{id: *30, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *31, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *17, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: *54
            endings: *19
            logs: {}
            state:
              clock: {start: 1798745606.8278499, length: 0.18235325813293457}
              changes: *33
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: *55
            fault: null
            steps:
            - *25
            - *26
            - *56
            - {slot: B, statement: *10, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *35, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: *41
            trace: [*42, *57, *58, *59]
            reached: 1
            exchanges: [*32, *18]
            endings: *19
            logs: {}
            state:
              clock: {start: 1798745607.0921366, length: 0.4162900447845459}
              changes: *33
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 2
    follow_ups: []
  - operations: [[POST /shelve, POST /close], false]
    progress: {coverage: {run: [2, 0], missed: [0, 0], pending: [0, 2]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: *24
        fault: null
        steps: &73
        - *6
        - *7
        - {slot: B, statement: *27, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *60
        events: *29
        trace: &74 [*22, *61, *62, *63]
        reached: 0
        exchanges: &75 [*13, *39]
        endings: *19
        logs: {}
        state:
          clock: {start: 1798745607.8620808, length: 0.21341967582702637}
          changes: &76
          - *64
          - *65
          - *66
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *20
          delay_queues: []
          has_unread_keys: false
      - plan: *34
        fault: null
        steps:
        - &86 {slot: B, statement: *27, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *35, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *67
        - {slot: A, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *68, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Ended: A}]
        trace: [*69, *70, *71]
        reached: 0
        exchanges: [*39, {slot: A, request: POST /shelve, status: 404, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: {A: *72, B: *14}
        logs: {}
        state:
          clock: {start: 1798745607.555804, length: 0.27140283584594727}
          changes: [*65, *66]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *20
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *24
          fault: null
          steps: *73
          events: *29
          trace: *74
          reached: 0
          exchanges: *75
          endings: *19
          logs: {}
          state:
            clock: {start: 1798745608.4268432, length: 0.24841690063476562}
            changes: *76
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *20
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *24
          fault: null
          steps: *73
          events: *29
          trace: *74
          reached: 0
          exchanges: *75
          endings: *19
          logs: {}
          state:
            clock: {start: 1798745609.4070292, length: 0.33004283905029297}
            changes: *76
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *20
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: *77
            fault: null
            steps: &83
            - *6
            - *7
            - *78
            - *60
            events: *41
            trace: &84 [*22, *79, *80, *81]
            reached: 1
            exchanges: *75
            endings: *19
            logs: {}
            state:
              clock: {start: 1798745608.1226466, length: 0.24617338180541992}
              changes: &85
              - *82
              - *64
              - *65
              - *66
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *77
            fault: null
            steps: *83
            events: *41
            trace: *84
            reached: 1
            exchanges: *75
            endings: *19
            logs: {}
            state:
              clock: {start: 1798745608.7478752, length: 0.23902535438537598}
              changes: *85
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          - plan: *77
            fault: null
            steps: *83
            events: *41
            trace: *84
            reached: 1
            exchanges: *75
            endings: *19
            logs: {}
            state:
              clock: {start: 1798745609.020369, length: 0.3650968074798584}
              changes: *85
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 1], {opener: *11, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*38], swaps_workers: false}
            fault: null
            steps:
            - *86
            - *67
            - *87
            - *88
            events: *89
            trace: [*69, [{id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *38, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: [*39, *13]
            endings: *19
            logs: {}
            state:
              clock: {start: 1798745609.8468986, length: 0.1999826431274414}
              changes: *85
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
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
          traces: [[*11, [{file: server.py, line: 18, function: one, is_package: false}, &91 {file: server.py, line: 54, function: shelve, is_package: false}, &90 {file: server.py, line: 307, function: do_POST, is_package: false}]], [*12, [&92 {file: server.py, line: 56, function: shelve, is_package: false}, *90]]]
          naming_table: [[3721272838, *91], [875268855, *92]]
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
