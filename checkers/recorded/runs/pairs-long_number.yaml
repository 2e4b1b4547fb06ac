Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, bottleneck: null, refusals: null}
  catalog:
    tables: [audit, carts, documents, items, messages, orders, products, shifts, webhooks]
    indirect: []
    routines: []
    committing: []
    compound: []
    notifying: []
    triggered: []
    deferred: {}
    unique: {audit: ["1:id"], carts: ["1:id"], documents: ["1:id"], items: ["1:id"], messages: ["1:id"], orders: ["1:id"], products: ["1:id"]}
    cascading: []
    neighbours: {}
    is_mutable: false
  recording: {requests: 2, writing: 2, merged: 0, filtered: 0, checked: &102 [POST /number/invoice, POST /number/credit], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/number/invoice"
    headers: &1 [[host, !bytes "127.0.0.1:26030"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: &2 {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps:
      - &9 {slot: A, statement: &12 {Sql: [[SELECT pg_advisory_xact_lock(hashtext($1)), ["'invoice'"]]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &3 {Rows: {columns: [pg_advisory_xact_lock], first: ["''"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &10 {slot: A, statement: &4 {Sql: [['SELECT coalesce(max(number), 20310000) FROM documents', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &20 {Rows: {columns: [coalesce], first: ["20310000"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &11 {slot: A, statement: &21 {Sql: [['INSERT INTO documents (number, kind) VALUES ($1, $2)', ["20310001", "'invoice'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &5 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &6 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace: &7 [[{id: &14 {actor: A, label: 2550829093, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: &15 {actor: A, label: 4225009156, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: &16 {actor: A, label: 1626891358, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 2], [{id: &17 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 3]]
      reached: 0
      exchanges: [&18 {slot: A, request: POST /number/invoice, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: [{table: &8 {name: documents, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: number, is_key: false, data_type: "", is_generated: false}, {name: kind, is_key: false, data_type: "", is_generated: false}], quoted: public.documents, is_view: false}, row: ["1", "20310001", invoice], count: 1}]
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  - method: POST
    uri: "/number/credit"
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
      - &44 {slot: A, statement: &47 {Sql: [[SELECT pg_advisory_xact_lock(hashtext($1)), ["'credit'"]]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &45 {slot: A, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &13 {Rows: {columns: [coalesce], first: ["20310001"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &46 {slot: A, statement: &51 {Sql: [['INSERT INTO documents (number, kind) VALUES ($1, $2)', ["20310002", "'credit'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - *6
      events: []
      trace: *7
      reached: 0
      exchanges: [&50 {slot: A, request: POST /number/credit, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: [{table: *8, row: ["2", "20310002", credit], count: 1}]
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - operations: [[POST /number/invoice, POST /number/invoice], false]
    progress: &42 {coverage: {run: [3, 0], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &43 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - *9
        - *10
        - *11
        - *6
        - &35 {slot: B, statement: *12, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &36 {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *13, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &37 {slot: B, statement: &22 {Sql: [['INSERT INTO documents (number, kind) VALUES ($1, $2)', ["20310002", "'invoice'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &38 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &48 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}]
        trace: &49
        - &39 [{id: *14, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &40 [{id: *15, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &81 [{id: *16, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *17, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &23 {actor: B, label: 2550829093, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &24 {actor: B, label: 4225009156, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: &25 {actor: B, label: 1626891358, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: &26 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: &41 [*18, &27 {slot: B, request: POST /number/invoice, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &28 {A: &19 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *19}
        logs: {}
        state:
          clock: {start: 1798755445.9555094, length: 0.05826687812805176}
          changes:
          - table: *8
            row: ["5", "20310001", invoice]
            count: 1
          - table: *8
            row: ["6", "20310002", invoice]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &29 [17385, 23920, 26574, 28203, 33215, 34017, 34655, 37863, 38461, 39863, 40973, 42113, 42381, 42683, 43135, 43405, 43837, 44309, 44827, 44963, 45447, 46609]
          delay_queues: []
          has_unread_keys: false
      - plan: &30 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &31
        - &66 {slot: B, statement: *12, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &105 {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *20, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *21, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &52 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &106 {slot: A, statement: *12, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &89 {slot: A, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *13, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &107 {slot: A, statement: *22, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &55 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &32 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}]
        trace: &33
        - &90 [{id: *23, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &91 [{id: *24, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *25, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *26, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *14, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *15, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: *16, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: *17, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: &34 [*27, *18]
        endings: *28
        logs: {}
        state:
          clock: {start: 1798755446.0329604, length: 0.04002022743225098}
          changes:
          - table: *8
            row: ["7", "20310001", invoice]
            count: 1
          - table: *8
            row: ["8", "20310002", invoice]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *29
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *30
          fault: null
          steps: *31
          events: *32
          trace: *33
          reached: 0
          exchanges: *34
          endings: *28
          logs: {}
          state:
            clock: {start: 1798755446.226478, length: 0.07387685775756836}
            changes:
            - table: *8
              row: ["11", "20310001", invoice]
              count: 1
            - table: *8
              row: ["12", "20310002", invoice]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *29
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &59 {order: [A, B], pauses: [*16], swaps_workers: false}
            fault: null
            steps:
            - *9
            - *10
            - *11
            - *35
            - *6
            - *36
            - *37
            - *38
            events: &63 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Waited: 3}, {Answered: 2}, {Answered: 4}, {Answered: 3}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}]
            trace: &64
            - *39
            - *40
            - &75 [&82 {id: *23, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - &76 [&86 {id: *16, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [&77 {id: *17, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            - [{id: *24, position: 1, pauses_before: 1, is_uncontended: true}, 5]
            - [{id: *25, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: *26, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: *41
            endings: *28
            logs: {}
            state:
              clock: {start: 1798755446.1003323, length: 0.09661436080932617}
              changes:
              - table: *8
                row: ["10", "20310002", invoice]
                count: 1
              - table: *8
                row: ["9", "20310001", invoice]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *29
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 3
    follow_ups: []
  - operations: [[POST /number/credit, POST /number/credit], false]
    progress: *42
    background_tables: []
    evidence:
      serial:
      - plan: *43
        fault: null
        steps:
        - *44
        - *45
        - *46
        - *6
        - &60 {slot: B, statement: *47, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &61 {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &53 {Rows: {columns: [coalesce], first: ["20310002"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &62 {slot: B, statement: &54 {Sql: [['INSERT INTO documents (number, kind) VALUES ($1, $2)', ["20310003", "'credit'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *38
        events: *48
        trace: *49
        reached: 0
        exchanges: &65 [*50, &56 {slot: B, request: POST /number/credit, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: *28
        logs: {}
        state:
          clock: {start: 1798755446.5526342, length: 0.08770108222961426}
          changes:
          - table: *8
            row: ["15", "20310002", credit]
            count: 1
          - table: *8
            row: ["16", "20310003", credit]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *29
          delay_queues: []
          has_unread_keys: false
      - plan: *30
        fault: null
        steps: &57
        - &104 {slot: B, statement: *47, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &67 {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *13, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &130 {slot: B, statement: *51, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *52
        - &68 {slot: A, statement: *47, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &69 {slot: A, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *53, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &70 {slot: A, statement: *54, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *55
        events: *32
        trace: *33
        reached: 0
        exchanges: &58 [*56, *50]
        endings: *28
        logs: {}
        state:
          clock: {start: 1798755446.6841934, length: 0.04855966567993164}
          changes:
          - table: *8
            row: ["17", "20310002", credit]
            count: 1
          - table: *8
            row: ["18", "20310003", credit]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *29
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *30
          fault: null
          steps: *57
          events: *32
          trace: *33
          reached: 0
          exchanges: *58
          endings: *28
          logs: {}
          state:
            clock: {start: 1798755447.1095366, length: 0.14358758926391602}
            changes:
            - table: *8
              row: ["21", "20310002", credit]
              count: 1
            - table: *8
              row: ["22", "20310003", credit]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *29
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: *59
            fault: null
            steps:
            - *44
            - *45
            - *46
            - *60
            - *6
            - *61
            - *62
            - *38
            events: *63
            trace: *64
            reached: 1
            exchanges: *65
            endings: *28
            logs: {}
            state:
              clock: {start: 1798755446.8127584, length: 0.2618749141693115}
              changes:
              - table: *8
                row: ["19", "20310002", credit]
                count: 1
              - table: *8
                row: ["20", "20310003", credit]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *29
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 3
    follow_ups: []
  - operations: [[POST /number/credit, POST /number/invoice], false]
    progress: &103 {coverage: {run: [6, 0], missed: [0, 0], pending: [0, 18]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: *43
        fault: null
        steps: &73
        - *44
        - *45
        - *46
        - *6
        - *35
        - *61
        - {slot: B, statement: &93 {Sql: [['INSERT INTO documents (number, kind) VALUES ($1, $2)', ["20310003", "'invoice'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *38
        events: *48
        trace: *49
        reached: 0
        exchanges: &74 [*50, *27]
        endings: *28
        logs: {}
        state:
          clock: {start: 1798755448.025908, length: 0.06244707107543945}
          changes:
          - table: *8
            row: ["31", "20310002", credit]
            count: 1
          - table: *8
            row: ["32", "20310003", invoice]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *29
          delay_queues: []
          has_unread_keys: false
      - plan: *30
        fault: null
        steps: &71
        - *66
        - *67
        - &88 {slot: B, statement: *22, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *52
        - *68
        - *69
        - *70
        - *55
        events: *32
        trace: *33
        reached: 0
        exchanges: &72 [*27, *50]
        endings: *28
        logs: {}
        state:
          clock: {start: 1798755447.8561819, length: 0.10878133773803711}
          changes:
          - table: *8
            row: ["29", "20310002", invoice]
            count: 1
          - table: *8
            row: ["30", "20310003", credit]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *29
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *30
          fault: null
          steps: *71
          events: *32
          trace: *33
          reached: 0
          exchanges: *72
          endings: *28
          logs: {}
          state:
            clock: {start: 1798755448.1985643, length: 0.0843191146850586}
            changes:
            - table: *8
              row: ["35", "20310002", invoice]
              count: 1
            - table: *8
              row: ["36", "20310003", credit]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *29
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *43
          fault: null
          steps: *73
          events: *48
          trace: *49
          reached: 0
          exchanges: *74
          endings: *28
          logs: {}
          state:
            clock: {start: 1798755448.3477423, length: 0.12056493759155273}
            changes:
            - table: *8
              row: ["37", "20310002", credit]
              count: 1
            - table: *8
              row: ["38", "20310003", invoice]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *29
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *43
          fault: null
          steps: *73
          events: *48
          trace: *49
          reached: 0
          exchanges: *74
          endings: *28
          logs: {}
          state:
            clock: {start: 1798755449.2583647, length: 0.09714698791503906}
            changes:
            - table: *8
              row: ["43", "20310002", credit]
              count: 1
            - table: *8
              row: ["44", "20310003", invoice]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *29
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: *59
            fault: null
            steps: &78
            - *44
            - *45
            - *46
            - *35
            - *36
            - *37
            - *38
            - *6
            events: &79 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 2}, {Answered: 7}, {Ended: A}]
            trace: &80
            - *39
            - *40
            - *75
            - [&83 {id: *24, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&84 {id: *25, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&85 {id: *26, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - *76
            - &87 [*77, 7]
            reached: 1
            exchanges: *74
            endings: *28
            logs: {}
            state:
              clock: {start: 1798755448.1415763, length: 0.04868960380554199}
              changes:
              - table: *8
                row: ["33", "20310002", invoice]
                count: 1
              - table: *8
                row: ["34", "20310002", credit]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *29
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *59
            fault: null
            steps: *78
            events: *79
            trace: *80
            reached: 1
            exchanges: *74
            endings: *28
            logs: {}
            state:
              clock: {start: 1798755448.5854263, length: 0.07362174987792969}
              changes:
              - table: *8
                row: ["39", "20310002", invoice]
                count: 1
              - table: *8
                row: ["40", "20310002", credit]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *29
              delay_queues: []
              has_unread_keys: false
          - plan: *59
            fault: null
            steps: *78
            events: *79
            trace: *80
            reached: 1
            exchanges: *74
            endings: *28
            logs: {}
            state:
              clock: {start: 1798755448.6805282, length: 0.05294489860534668}
              changes:
              - table: *8
                row: ["41", "20310002", invoice]
                count: 1
              - table: *8
                row: ["42", "20310002", credit]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *29
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - &114 {Window: [[race, 1], {opener: *15, unaffected: []}]}
      - Schedule:
          run:
            plan: &115 {order: [A, B], pauses: [*17], swaps_workers: false}
            fault: null
            steps:
            - *44
            - *45
            - *46
            - *6
            - *35
            - *36
            - *37
            - *38
            events: &118 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 3}, {Ended: A}]
            trace: &119
            - *39
            - *40
            - *81
            - [*82, 4]
            - [*83, 5]
            - [*84, 6]
            - [*85, 7]
            - [*77, 3]
            reached: 1
            exchanges: *74
            endings: *28
            logs: {}
            state:
              clock: {start: 1798755449.5941982, length: 0.08722400665283203}
              changes:
              - table: *8
                row: ["47", "20310002", credit]
                count: 1
              - table: *8
                row: ["48", "20310002", invoice]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *29
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: &120 {order: [A, B], pauses: [*15], swaps_workers: false}
            fault: null
            steps:
            - *44
            - {slot: A, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *53, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *35
            - *36
            - *37
            - *38
            - {slot: A, statement: *54, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *6
            events: &121 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace: &122
            - *39
            - [*82, 2]
            - [*83, 3]
            - [*84, 4]
            - [*85, 5]
            - [{id: *15, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [*86, 6]
            - *87
            reached: 1
            exchanges: *74
            endings: *28
            logs: {}
            state:
              clock: {start: 1798755451.5670354, length: 0.05520057678222656}
              changes:
              - table: *8
                row: ["69", "20310002", invoice]
                count: 1
              - table: *8
                row: ["70", "20310003", credit]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *29
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: &123 {order: [B, A], pauses: [*25], swaps_workers: false}
            fault: null
            steps:
            - *66
            - *67
            - *88
            - *68
            - *89
            - &92 {slot: A, statement: *51, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *55
            - *52
            events: &125 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}, {Answered: 2}, {Answered: 7}, {Ended: B}]
            trace: &126
            - *90
            - *91
            - [&94 {id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&95 {id: *15, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&96 {id: *16, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&97 {id: *17, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [&98 {id: *25, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - &99 [{id: *26, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: *72
            endings: *28
            logs: {}
            state:
              clock: {start: 1798755451.653269, length: 0.038785457611083984}
              changes:
              - table: *8
                row: ["71", "20310002", credit]
                count: 1
              - table: *8
                row: ["72", "20310002", invoice]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *29
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: &127 {order: [B, A], pauses: [*24], swaps_workers: false}
            fault: null
            steps:
            - *66
            - {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *53, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *68
            - *89
            - *92
            - *55
            - {slot: B, statement: *93, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *52
            events: &131 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Ended: B}]
            trace: &132
            - *90
            - [*94, 2]
            - [*95, 3]
            - [*96, 4]
            - [*97, 5]
            - [{id: *24, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [*98, 6]
            - *99
            reached: 1
            exchanges: *72
            endings: *28
            logs: {}
            state:
              clock: {start: 1798755451.8572342, length: 0.04178309440612793}
              changes:
              - table: *8
                row: ["75", "20310002", credit]
                count: 1
              - table: *8
                row: ["76", "20310003", invoice]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *29
              delay_queues: []
              has_unread_keys: false
          number: 6
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: &133
    - - race
      - 1
      - window_end: null
        sources:
          was_tried: true
          traces: [[*15, [&100 {file: server.py, line: 113, function: number, is_package: false}]], [*16, [{file: server.py, line: 30, function: changed, is_package: false}, &101 {file: server.py, line: 114, function: number, is_package: false}]]]
          naming_table: [[4225009156, *100], [1626891358, *101]]
        fix: Untried
  - operations: [*102, false]
    progress: *103
    background_tables: []
    evidence:
      serial:
      - plan: *43
        fault: null
        steps: &110
        - *9
        - *10
        - *11
        - *6
        - *60
        - *36
        - {slot: B, statement: *51, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *38
        events: *48
        trace: *49
        reached: 0
        exchanges: &111 [*18, *56]
        endings: *28
        logs: {}
        state:
          clock: {start: 1798755449.9124038, length: 0.07244086265563965}
          changes:
          - table: *8
            row: ["51", "20310001", invoice]
            count: 1
          - table: *8
            row: ["52", "20310002", credit]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *29
          delay_queues: []
          has_unread_keys: false
      - plan: *30
        fault: null
        steps: &108
        - *104
        - *105
        - &124 {slot: B, statement: &112 {Sql: [['INSERT INTO documents (number, kind) VALUES ($1, $2)', ["20310001", "'credit'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *52
        - *106
        - *89
        - *107
        - *55
        events: *32
        trace: *33
        reached: 0
        exchanges: &109 [*56, *18]
        endings: *28
        logs: {}
        state:
          clock: {start: 1798755449.7547848, length: 0.14212942123413086}
          changes:
          - table: *8
            row: ["49", "20310001", credit]
            count: 1
          - table: *8
            row: ["50", "20310002", invoice]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *29
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *30
          fault: null
          steps: *108
          events: *32
          trace: *33
          reached: 0
          exchanges: *109
          endings: *28
          logs: {}
          state:
            clock: {start: 1798755450.1494787, length: 0.08135366439819336}
            changes:
            - table: *8
              row: ["55", "20310001", credit]
              count: 1
            - table: *8
              row: ["56", "20310002", invoice]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *29
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *43
          fault: null
          steps: *110
          events: *48
          trace: *49
          reached: 0
          exchanges: *111
          endings: *28
          logs: {}
          state:
            clock: {start: 1798755450.251702, length: 0.057199954986572266}
            changes:
            - table: *8
              row: ["57", "20310001", invoice]
              count: 1
            - table: *8
              row: ["58", "20310002", credit]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *29
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *43
          fault: null
          steps: *110
          events: *48
          trace: *49
          reached: 0
          exchanges: *111
          endings: *28
          logs: {}
          state:
            clock: {start: 1798755451.1906106, length: 0.1309950351715088}
            changes:
            - table: *8
              row: ["63", "20310001", invoice]
              count: 1
            - table: *8
              row: ["64", "20310002", credit]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *29
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: *59
            fault: null
            steps: &113
            - *9
            - *10
            - *11
            - *60
            - &116 {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *20, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &117 {slot: B, statement: *112, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *38
            - *6
            events: *79
            trace: *80
            reached: 1
            exchanges: *111
            endings: *28
            logs: {}
            state:
              clock: {start: 1798755450.0384421, length: 0.0852043628692627}
              changes:
              - table: *8
                row: ["53", "20310001", credit]
                count: 1
              - table: *8
                row: ["54", "20310001", invoice]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *29
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *59
            fault: null
            steps: *113
            events: *79
            trace: *80
            reached: 1
            exchanges: *111
            endings: *28
            logs: {}
            state:
              clock: {start: 1798755450.3599873, length: 0.11233687400817871}
              changes:
              - table: *8
                row: ["59", "20310001", credit]
                count: 1
              - table: *8
                row: ["60", "20310001", invoice]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *29
              delay_queues: []
              has_unread_keys: false
          - plan: *59
            fault: null
            steps: *113
            events: *79
            trace: *80
            reached: 1
            exchanges: *111
            endings: *28
            logs: {}
            state:
              clock: {start: 1798755450.4914513, length: 0.0765373706817627}
              changes:
              - table: *8
                row: ["61", "20310001", credit]
                count: 1
              - table: *8
                row: ["62", "20310001", invoice]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *29
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - *114
      - Schedule:
          run:
            plan: *115
            fault: null
            steps:
            - *9
            - *10
            - *11
            - *6
            - *60
            - *116
            - *117
            - *38
            events: *118
            trace: *119
            reached: 1
            exchanges: *111
            endings: *28
            logs: {}
            state:
              clock: {start: 1798755451.4928796, length: 0.04436993598937988}
              changes:
              - table: *8
                row: ["67", "20310001", invoice]
                count: 1
              - table: *8
                row: ["68", "20310001", credit]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *29
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: *120
            fault: null
            steps:
            - *9
            - *45
            - *60
            - *116
            - *117
            - *38
            - {slot: A, statement: *22, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *6
            events: *121
            trace: *122
            reached: 1
            exchanges: *111
            endings: *28
            logs: {}
            state:
              clock: {start: 1798755451.9532783, length: 0.05285453796386719}
              changes:
              - table: *8
                row: ["77", "20310001", credit]
                count: 1
              - table: *8
                row: ["78", "20310002", invoice]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *29
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: *123
            fault: null
            steps:
            - *104
            - *105
            - *124
            - *106
            - &128 {slot: A, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *20, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &129 {slot: A, statement: *21, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *55
            - *52
            events: *125
            trace: *126
            reached: 1
            exchanges: *109
            endings: *28
            logs: {}
            state:
              clock: {start: 1798755452.026255, length: 0.07291293144226074}
              changes:
              - table: *8
                row: ["79", "20310001", invoice]
                count: 1
              - table: *8
                row: ["80", "20310001", credit]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *29
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: *127
            fault: null
            steps:
            - *104
            - *67
            - *106
            - *128
            - *129
            - *55
            - *130
            - *52
            events: *131
            trace: *132
            reached: 1
            exchanges: *109
            endings: *28
            logs: {}
            state:
              clock: {start: 1798755452.1912837, length: 0.028386592864990234}
              changes:
              - table: *8
                row: ["83", "20310001", invoice]
                count: 1
              - table: *8
                row: ["84", "20310002", credit]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *29
              delay_queues: []
              has_unread_keys: false
          number: 6
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: *133
  unchecked: []
  independent: []
  aborted: null
