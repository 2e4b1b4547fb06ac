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
  recording: {requests: 2, writing: 2, merged: 0, filtered: 0, checked: [POST /reward, POST /like], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/reward"
    headers: &1 [[host, !bytes "127.0.0.1:12704"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: &2 {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps:
      - &9 {slot: A, statement: &3 {Sql: [[SELECT total FROM counters WHERE name = 'likes', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &4 {Rows: {columns: [total], first: ["0"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &10 {slot: A, statement: &13 {Sql: [['INSERT INTO counters VALUES (''likes'', 0, 0) ON CONFLICT DO NOTHING', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &14 {Written: {matched: 0, changed: 0}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &11 {slot: A, statement: &15 {Sql: [[INSERT INTO invoices (order_id) VALUES (2), []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &5 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &12 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace: [&6 [{id: &16 {actor: A, label: 1425953286, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: &17 {actor: A, label: 2350369304, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: &18 {actor: A, label: 676345871, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 2], [{id: &19 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 3]]
      reached: 0
      exchanges: [&20 {slot: A, request: POST /reward, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: [{table: &8 {name: invoices, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: order_id, is_key: false, data_type: "", is_generated: false}, {name: number, is_key: false, data_type: "", is_generated: false}], quoted: public.invoices, is_view: false}, row: ["1", "2", null], count: 1}]
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  - method: POST
    uri: "/like"
    headers: *1
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: *2
      fault: null
      steps:
      - &41 {slot: A, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &42 {slot: A, statement: &50 {Sql: [[UPDATE counters SET total = $1 WHERE name = 'likes', ["1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &43 {slot: A, statement: &51 {Sql: [[DELETE FROM invoices WHERE order_id = 2, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace: [*6, [{id: &44 {actor: A, label: 2480167815, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: &45 {actor: A, label: 851815357, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
      reached: 0
      exchanges: [&47 {slot: A, request: POST /like, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: &69
        - &48
          table: &7
            name: counters
            columns: [{name: name, is_key: true, data_type: "", is_generated: false}, {name: total, is_key: false, data_type: "", is_generated: false}, {name: touched, is_key: false, data_type: "", is_generated: false}]
            quoted: public.counters
            is_view: false
          row: [likes, "0", "0"]
          count: -1
        - &105
          table: *7
          row: [likes, "1", "0"]
          count: 1
        - &49
          table: *8
          row: ["1", "2", null]
          count: -1
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - operations: [[POST /reward, POST /reward], false]
    progress: {coverage: {run: [3, 1], missed: [0, 0], pending: [0, 8]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &40 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - *9
        - *10
        - *11
        - *12
        - &34 {slot: B, statement: *3, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &35 {slot: B, statement: *13, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *14, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &36 {slot: B, statement: *15, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &37 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}]
        trace:
        - &38 [{id: *16, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &130 [{id: *17, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &131 [{id: *18, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &132 [{id: *19, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &133 [&46 {id: &22 {actor: B, label: 1425953286, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &23 {actor: B, label: 2350369304, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: &24 {actor: B, label: 676345871, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [&83 {id: &25 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: &39 [*20, &26 {slot: B, request: POST /reward, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &27 {A: &21 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *21}
        logs: {}
        state:
          clock: {start: 1798745623.7306533, length: 0.12633657455444336}
          changes:
          - table: *8
            row: ["3", "2", null]
            count: 1
          - table: *8
            row: ["4", "2", null]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &28 [18805, 19481, 20967, 29187, 32769, 33147, 33881, 34737, 35279, 35423, 37001, 37479, 39277, 40011, 42583, 43683, 43789, 43887, 44013, 44661, 44809, 46697]
          delay_queues: []
          has_unread_keys: false
      - plan: &29 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &30
        - &84 {slot: B, statement: *3, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &85 {slot: B, statement: *13, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *14, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &86 {slot: B, statement: *15, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &87 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *3, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *13, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *14, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *15, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &31 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}]
        trace: &32
        - &54 [{id: *22, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &88 [{id: *23, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &89 [{id: *24, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &90 [{id: *25, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &91 [&56 {id: *16, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *17, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: *18, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [&140 {id: *19, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: &33 [*26, *20]
        endings: *27
        logs: {}
        state:
          clock: {start: 1798745623.8809857, length: 0.2982645034790039}
          changes:
          - table: *8
            row: ["5", "2", null]
            count: 1
          - table: *8
            row: ["6", "2", null]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *28
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *29
          fault: null
          steps: *30
          events: *31
          trace: *32
          reached: 0
          exchanges: *33
          endings: *27
          logs: {}
          state:
            clock: {start: 1798745624.5745788, length: 0.4092686176300049}
            changes:
            - table: *8
              row: ["10", "2", null]
              count: 1
            - table: *8
              row: ["9", "2", null]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *28
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &147 {order: [A, B], pauses: [*17], swaps_workers: false}
            fault: null
            steps:
            - *9
            - *10
            - *34
            - *35
            - *36
            - *37
            - *11
            - *12
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace:
            - *38
            - &67 [&75 {id: *22, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - &95 [{id: *23, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - &96 [{id: *24, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - &97 [&119 {id: *25, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - &150 [{id: *17, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&151 {id: *18, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - [&152 {id: *19, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: *39
            endings: *27
            logs: {}
            state:
              clock: {start: 1798745624.2493432, length: 0.27246618270874023}
              changes:
              - table: *8
                row: ["7", "2", null]
                count: 1
              - table: *8
                row: ["8", "2", null]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *28
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 4
    follow_ups: []
  - operations: [[POST /like, POST /like], false]
    progress: {coverage: {run: [2, 0], missed: [0, 0], pending: [0, 3]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: *40
        fault: null
        steps: &63
        - *41
        - *42
        - *43
        - {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &52 {Rows: {columns: [total], first: ["1"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &53 {Sql: [[UPDATE counters SET total = $1 WHERE name = 'likes', ["2"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &64 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Ended: B}]
        trace: &65
        - *38
        - &74 [{id: *44, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &81 [{id: *45, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &82 [*46, 3]
        - [&134 {id: &55 {actor: B, label: 2480167815, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        reached: 0
        exchanges: &66 [*47, &57 {slot: B, request: POST /like, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: *27
        logs: {}
        state:
          clock: {start: 1798745625.4643598, length: 0.2773857116699219}
          changes: &58
          - *48
          - table: *7
            row: [likes, "2", "0"]
            count: 1
          - *49
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *28
          delay_queues: []
          has_unread_keys: false
      - plan: *29
        fault: null
        steps: &59
        - &135 {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &136 {slot: B, statement: *50, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &160 {slot: B, statement: *51, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *52, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *53, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &60 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Ended: A}]
        trace: &61
        - *54
        - &137 [{id: *55, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &138 [{id: &68 {actor: B, label: 851815357, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &139 [*56, 3]
        - [&92 {id: *44, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        reached: 0
        exchanges: &62 [*57, *47]
        endings: *27
        logs: {}
        state:
          clock: {start: 1798745625.8133435, length: 0.360929012298584}
          changes: *58
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *28
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *29
          fault: null
          steps: *59
          events: *60
          trace: *61
          reached: 0
          exchanges: *62
          endings: *27
          logs: {}
          state:
            clock: {start: 1798745626.515863, length: 0.27823781967163086}
            changes: *58
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *28
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *40
          fault: null
          steps: *63
          events: *64
          trace: *65
          reached: 0
          exchanges: *66
          endings: *27
          logs: {}
          state:
            clock: {start: 1798745626.8941107, length: 0.3644592761993408}
            changes: *58
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *28
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *40
          fault: null
          steps: *63
          events: *64
          trace: *65
          reached: 0
          exchanges: *66
          endings: *27
          logs: {}
          state:
            clock: {start: 1798745628.0835764, length: 0.31172609329223633}
            changes: *58
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *28
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &70 {order: [A, B], pauses: [*44], swaps_workers: false}
            fault: null
            steps: &71
            - *41
            - *42
            - &127 {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &128 {slot: B, statement: *50, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &129 {slot: B, statement: *51, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *51, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *14, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: &72 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 1}, {Answered: 5}, {Ended: A}]
            trace: &73
            - *38
            - *67
            - &148 [&76 {id: *55, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - &149 [&158 {id: *68, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - &98 [{id: *44, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&77 {id: *45, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: *66
            endings: *27
            logs: {}
            state:
              clock: {start: 1798745626.251223, length: 0.22159409523010254}
              changes: *69
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *28
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *70
            fault: null
            steps: *71
            events: *72
            trace: *73
            reached: 1
            exchanges: *66
            endings: *27
            logs: {}
            state:
              clock: {start: 1798745627.3505526, length: 0.3605020046234131}
              changes: *69
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *28
              delay_queues: []
              has_unread_keys: false
          - plan: *70
            fault: null
            steps: *71
            events: *72
            trace: *73
            reached: 1
            exchanges: *66
            endings: *27
            logs: {}
            state:
              clock: {start: 1798745627.7660625, length: 0.27556419372558594}
              changes: *69
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *28
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - &156 {Window: [[race, 1], {opener: *16, unaffected: []}]}
      - Schedule:
          run:
            plan: &115 {order: [A, B], pauses: [*45], swaps_workers: false}
            fault: null
            steps: *63
            events: &117 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace:
            - *38
            - *74
            - &118 [*75, 3]
            - [*76, 4]
            - &120 [*77, 2]
            reached: 1
            exchanges: *66
            endings: *27
            logs: {}
            state:
              clock: {start: 1798745628.5415368, length: 0.2991914749145508}
              changes: *58
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *28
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
          traces: [[*16, [&124 {file: server.py, line: 18, function: one, is_package: false}, &79 {file: server.py, line: 78, function: like, is_package: false}, &78 {file: server.py, line: 307, function: do_POST, is_package: false}]], [*44, [&80 {file: server.py, line: 79, function: like, is_package: false}, *78]]]
          naming_table: [[1425953286, *79], [2480167815, *80]]
        fix: Untried
  - operations: [[POST /like, POST /reward], false]
    progress: {coverage: {run: [4, 0], missed: [0, 0], pending: [1, 8]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: *40
        fault: null
        steps: &116
        - *41
        - *42
        - *43
        - {slot: B, statement: *3, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *52, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &93 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: *64
        trace: &123
        - *38
        - *74
        - *81
        - *82
        - [*83, 4]
        reached: 0
        exchanges: &121 [*47, {slot: B, request: POST /reward, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &122 {A: *21, B: &141 {has_succeeded: false, exit: null, stdout: "", stderr: ""}}
        logs: {}
        state:
          clock: {start: 1798745630.1136484, length: 0.27135634422302246}
          changes: *69
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *28
          delay_queues: []
          has_unread_keys: false
      - plan: *29
        fault: null
        steps: &99
        - *84
        - *85
        - *86
        - *87
        - &103 {slot: A, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &104 {slot: A, statement: *50, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *51, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &94 {Written: {matched: 2, changed: 2}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &100 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}]
        trace: &101
        - *54
        - *88
        - *89
        - *90
        - *91
        - [*92, 5]
        - [{id: *45, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        reached: 0
        exchanges: &102 [*26, *47]
        endings: *27
        logs: {}
        state:
          clock: {start: 1798745629.7497423, length: 0.30319857597351074}
          changes: *69
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *28
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: *70
            fault: null
            steps:
            - *41
            - *42
            - {slot: B, statement: *3, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *13, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *14, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *15, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *93
            - {slot: A, statement: *51, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *94, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 1}, {Answered: 6}, {Ended: A}]
            trace:
            - *38
            - *67
            - *95
            - *96
            - *97
            - *98
            - [*77, 6]
            reached: 1
            exchanges: [*47, *26]
            endings: *27
            logs: {}
            state:
              clock: {start: 1798745630.4723103, length: 0.38508176803588867}
              changes: *69
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *28
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Reference:
          plan: *29
          fault: null
          steps: *99
          events: *100
          trace: *101
          reached: 0
          exchanges: *102
          endings: *27
          logs: {}
          state:
            clock: {start: 1798745631.3782387, length: 0.28041625022888184}
            changes: *69
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *28
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &106 {order: [B, A], pauses: [*23], swaps_workers: false}
            fault: null
            steps: &107
            - *84
            - *85
            - *103
            - *104
            - &110 {slot: A, statement: *51, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *86
            - *87
            events: &108 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 1}, {Answered: 5}, {Answered: 6}, {Ended: B}]
            trace: &109
            - *54
            - &161 [&111 {id: *16, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&112 {id: *44, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&113 {id: *45, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *23, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *24, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            - [&114 {id: *25, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            reached: 1
            exchanges: *102
            endings: *27
            logs: {}
            state:
              clock: {start: 1798745630.9206998, length: 0.39217066764831543}
              changes:
              - *48
              - *105
              - *49
              - table: *8
                row: ["19", "2", null]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *28
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays:
          - plan: *106
            fault: null
            steps: *107
            events: *108
            trace: *109
            reached: 1
            exchanges: *102
            endings: *27
            logs: {}
            state:
              clock: {start: 1798745631.797636, length: 0.3324007987976074}
              changes:
              - *48
              - *105
              - *49
              - table: *8
                row: ["21", "2", null]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *28
              delay_queues: []
              has_unread_keys: false
          - plan: *106
            fault: null
            steps: *107
            events: *108
            trace: *109
            reached: 1
            exchanges: *102
            endings: *27
            logs: {}
            state:
              clock: {start: 1798745632.2191536, length: 0.41767454147338867}
              changes:
              - *48
              - *105
              - *49
              - table: *8
                row: ["22", "2", null]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *28
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 2], {opener: *22, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*25], swaps_workers: false}
            fault: null
            steps:
            - *84
            - *85
            - *86
            - *87
            - *103
            - *104
            - *110
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}, {Answered: 3}, {Ended: B}]
            trace:
            - *54
            - *88
            - *89
            - [*111, 4]
            - [*112, 5]
            - [*113, 6]
            - [*114, 3]
            reached: 1
            exchanges: *102
            endings: *27
            logs: {}
            state:
              clock: {start: 1798745636.586642, length: 0.28670740127563477}
              changes:
              - *48
              - *105
              - *49
              - table: *8
                row: ["30", "2", null]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *28
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: *115
            fault: null
            steps: *116
            events: *117
            trace:
            - *38
            - *74
            - *118
            - [*119, 4]
            - *120
            reached: 1
            exchanges: *121
            endings: *122
            logs: {}
            state:
              clock: {start: 1798745636.99672, length: 0.27322912216186523}
              changes: *69
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *28
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Reference:
          plan: *40
          fault: null
          steps: *116
          events: *64
          trace: *123
          reached: 0
          exchanges: *121
          endings: *122
          logs: {}
          state:
            clock: {start: 1798745645.9865198, length: 0.2987947463989258}
            changes: *69
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *28
            delay_queues: []
            has_unread_keys: false
    follow_ups:
    - - race
      - 2
      - window_end: null
        sources:
          was_tried: true
          traces: [[*22, &162 [*124, &125 {file: server.py, line: 69, function: reward, is_package: false}, *78]], [*24, &163 [&126 {file: server.py, line: 72, function: reward, is_package: false}, *78]]]
          naming_table: &164 [[1425953286, *125], [676345871, *126]]
        fix: {Tried: [Serializable, {Unfinished: {schedules: 4, left: 1, errors: [Serialization]}}]}
  - operations: [[POST /reward, POST /like], false]
    progress: {coverage: {run: [4, 0], missed: [0, 0], pending: [1, 9]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: *40
        fault: null
        steps: &143
        - *9
        - *10
        - *11
        - *12
        - *127
        - *128
        - *129
        events: &144 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}]
        trace: &145
        - *38
        - *130
        - *131
        - *132
        - *133
        - [*134, 5]
        - [{id: *68, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        reached: 0
        exchanges: &146 [*20, *57]
        endings: *27
        logs: {}
        state:
          clock: {start: 1798745633.2396832, length: 0.42852091789245605}
          changes: &142
          - *48
          - *105
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *28
          delay_queues: []
          has_unread_keys: false
      - plan: *29
        fault: null
        steps:
        - *135
        - *136
        - {slot: B, statement: *51, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *14, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *3, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *52, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &159 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: *60
        trace:
        - *54
        - *137
        - *138
        - *139
        - [*140, 4]
        reached: 0
        exchanges: [*57, {slot: A, request: POST /reward, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: {A: *141, B: *21}
        logs: {}
        state:
          clock: {start: 1798745632.7742634, length: 0.3803575038909912}
          changes: *142
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *28
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *40
          fault: null
          steps: *143
          events: *144
          trace: *145
          reached: 0
          exchanges: *146
          endings: *27
          logs: {}
          state:
            clock: {start: 1798745634.2808452, length: 0.4561581611633301}
            changes: *142
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *28
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *40
          fault: null
          steps: *143
          events: *144
          trace: *145
          reached: 0
          exchanges: *146
          endings: *27
          logs: {}
          state:
            clock: {start: 1798745635.7817957, length: 0.3006601333618164}
            changes: *142
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *28
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: *147
            fault: null
            steps: &153
            - *9
            - *10
            - *127
            - *128
            - &157 {slot: B, statement: *51, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *14, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *11
            - *12
            events: &154 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 1}, {Answered: 5}, {Answered: 6}, {Ended: A}]
            trace: &155
            - *38
            - *67
            - *148
            - *149
            - *150
            - [*151, 5]
            - [*152, 6]
            reached: 1
            exchanges: *146
            endings: *27
            logs: {}
            state:
              clock: {start: 1798745633.7982855, length: 0.41895198822021484}
              changes:
              - *48
              - *105
              - table: *8
                row: ["24", "2", null]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *28
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *147
            fault: null
            steps: *153
            events: *154
            trace: *155
            reached: 1
            exchanges: *146
            endings: *27
            logs: {}
            state:
              clock: {start: 1798745634.8261983, length: 0.4667181968688965}
              changes:
              - *48
              - *105
              - table: *8
                row: ["26", "2", null]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *28
              delay_queues: []
              has_unread_keys: false
          - plan: *147
            fault: null
            steps: *153
            events: *154
            trace: *155
            reached: 1
            exchanges: *146
            endings: *27
            logs: {}
            state:
              clock: {start: 1798745635.3717635, length: 0.3890116214752197}
              changes:
              - *48
              - *105
              - table: *8
                row: ["27", "2", null]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *28
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - *156
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*19], swaps_workers: false}
            fault: null
            steps:
            - *9
            - *10
            - *11
            - *12
            - *127
            - *128
            - *157
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 3}, {Ended: A}]
            trace:
            - *38
            - *130
            - *131
            - [*75, 4]
            - [*76, 5]
            - [*158, 6]
            - [*152, 3]
            reached: 1
            exchanges: *146
            endings: *27
            logs: {}
            state:
              clock: {start: 1798745636.1865342, length: 0.3176844120025635}
              changes:
              - *48
              - *105
              - table: *8
                row: ["29", "2", null]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *28
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*55], swaps_workers: false}
            fault: null
            steps:
            - *135
            - *136
            - {slot: A, statement: *3, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *13, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *14, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *15, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *159
            - *160
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 1}, {Answered: 6}, {Ended: B}]
            trace:
            - *54
            - *161
            - [{id: *17, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *18, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *19, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *55, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *68, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            reached: 1
            exchanges: [*57, *20]
            endings: *27
            logs: {}
            state:
              clock: {start: 1798745637.6698925, length: 0.2931203842163086}
              changes: *142
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *28
              delay_queues: []
              has_unread_keys: false
          number: 3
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
          traces: [[*16, *162], [*18, *163]]
          naming_table: *164
        fix: Abandoned
  unchecked: []
  independent: []
  aborted: null
