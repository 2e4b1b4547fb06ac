Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, bottleneck: null, refusals: null}
  catalog:
    tables: [checkout_sessions, id_blocks, orders, products, releases, tags, tokens]
    indirect: []
    routines: []
    committing: []
    compound: []
    notifying: []
    triggered: []
    deferred: {}
    unique: {checkout_sessions: ["1:id"], orders: ["1:id"], products: ["1:id"], releases: ["1:id"], tags: ["1:id", "2:name"], tokens: ["1:name"]}
    cascading: []
    neighbours: {}
    is_mutable: false
  recording: {requests: 3, writing: 3, merged: 1, filtered: 0, checked: [POST /buy, POST /buy (last)], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/buy"
    headers: &2 [[host, !bytes "127.0.0.1:21290"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: &3 {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps:
      - &8 {slot: A, statement: &4 {Sql: [[SELECT stock FROM products WHERE id = $1, ["1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &18 {Rows: {columns: [stock], first: ["3"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &5 {slot: A, statement: &10 {Sql: [[UPDATE products SET stock = stock - 1 WHERE id = $1, ["1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &11 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace: &6 [[{id: &12 {actor: A, label: 1062175547, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: &13 {actor: A, label: 1490745057, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1]]
      reached: 0
      exchanges: &7 [&14 {slot: A, request: POST /buy, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [111, 107]}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes:
        - table: &1
            name: products
            columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: version, is_key: false, data_type: "", is_generated: false}]
            quoted: public.products
            is_view: false
          row: ["1", "2", "0"]
          count: 1
        - &17
          table: *1
          row: ["1", "3", "0"]
          count: -1
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  - method: POST
    uri: "/buy"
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
      - {slot: A, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &9 {Rows: {columns: [stock], first: ["2"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - *5
      events: []
      trace: *6
      reached: 0
      exchanges: *7
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes:
        - &16
          table: *1
          row: ["1", "1", "0"]
          count: 1
        - table: *1
          row: ["1", "2", "0"]
          count: -1
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  - method: POST
    uri: "/buy"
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
      - &29 {slot: A, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &34 {Rows: {columns: [stock], first: ["1"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - *5
      events: []
      trace: *6
      reached: 0
      exchanges: *7
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: &32
        - table: *1
          row: ["1", "0", "0"]
          count: 1
        - &49
          table: *1
          row: ["1", "1", "0"]
          count: -1
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - operations: [[POST /buy, POST /buy], false]
    progress: {coverage: {run: [1, 1], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &28 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - *8
        - *5
        - {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *9, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &25 {slot: B, statement: *10, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *11, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Ended: B}]
        trace: [&26 [{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 0], &30 [{id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 1], &31 [{id: &19 {actor: B, label: 1062175547, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: &20 {actor: B, label: 1490745057, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &27 [*14, &21 {slot: B, request: POST /buy, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [111, 107]}]
        endings: &22 {A: &15 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *15}
        logs: {}
        state:
          clock: {start: 1798745702.776966, length: 0.4037458896636963}
          changes: &23
          - *16
          - *17
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &24 [15450, 17965, 21049, 25168, 33443, 33847, 33851, 34585, 34649, 38851, 39047, 39657, 40129, 41439, 42045, 42323, 43345, 43837, 43909, 44379, 45587, 45765]
          delay_queues: []
          has_unread_keys: false
      - plan: &33 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *18, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &35 {slot: B, statement: *10, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *11, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *9, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *10, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *11, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Ended: A}]
        trace: [&37 [{id: *19, position: 0, pauses_before: 0, is_uncontended: false}, 0], &38 [{id: *20, position: 0, pauses_before: 0, is_uncontended: false}, 1], &39 [{id: *12, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: *13, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: [*21, *14]
        endings: *22
        logs: {}
        state:
          clock: {start: 1798745703.2431324, length: 0.5897557735443115}
          changes: *23
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *24
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: &46 {order: [A, B], pauses: [*13], swaps_workers: false}
            fault: null
            steps:
            - *8
            - *5
            - {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *18, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *25
            events: &47 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace: &48 [*26, [{id: *19, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *20, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *13, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: *27
            endings: *22
            logs: {}
            state:
              clock: {start: 1798745703.9127715, length: 0.5354087352752686}
              changes: *23
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *24
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 2
    follow_ups: []
  - operations: [[POST /buy (last), POST /buy (last)], false]
    progress: {coverage: {run: [1, 0], missed: [0, 0], pending: [0, 1]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: *28
        fault: null
        steps: &41
        - *29
        - *5
        - {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &36 {Rows: {columns: [stock], first: ["0"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &42 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Ended: B}]
        trace: &43 [*26, *30, *31]
        reached: 0
        exchanges: &44 [*14, {slot: B, request: POST /buy, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold out'}]
        endings: &45 {A: *15, B: &40 {has_succeeded: false, exit: null, stdout: "", stderr: ""}}
        logs: {}
        state:
          clock: {start: 1798745705.2528539, length: 0.4198622703552246}
          changes: *32
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *24
          delay_queues: []
          has_unread_keys: false
      - plan: *33
        fault: null
        steps:
        - {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *34, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *35
        - {slot: A, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *36, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Ended: A}]
        trace: [*37, *38, *39]
        reached: 0
        exchanges: [*21, {slot: A, request: POST /buy, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold out'}]
        endings: {A: *40, B: *15}
        logs: {}
        state:
          clock: {start: 1798745705.743303, length: 0.5689792633056641}
          changes: *32
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *24
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *28
          fault: null
          steps: *41
          events: *42
          trace: *43
          reached: 0
          exchanges: *44
          endings: *45
          logs: {}
          state:
            clock: {start: 1798745707.633656, length: 0.32707881927490234}
            changes: *32
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *24
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: *46
            fault: null
            steps: &50
            - *29
            - *5
            - {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *34, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *25
            events: *47
            trace: *48
            reached: 1
            exchanges: *27
            endings: *22
            logs: {}
            state:
              clock: {start: 1798745706.4021313, length: 0.4583466053009033}
              changes: &51
              - table: *1
                row: ["1", "-1", "0"]
                count: 1
              - *49
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *24
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *46
            fault: null
            steps: *50
            events: *47
            trace: *48
            reached: 1
            exchanges: *27
            endings: *22
            logs: {}
            state:
              clock: {start: 1798745706.8964472, length: 0.31485605239868164}
              changes: *51
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *24
              delay_queues: []
              has_unread_keys: false
          - plan: *46
            fault: null
            steps: *50
            events: *47
            trace: *48
            reached: 1
            exchanges: *27
            endings: *22
            logs: {}
            state:
              clock: {start: 1798745707.2594597, length: 0.31217503547668457}
              changes: *51
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *24
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 1], {opener: *12, unaffected: []}]}
    follow_ups:
    - - race
      - 1
      - window_end: null
        sources:
          was_tried: true
          traces: [[*12, [{file: server.py, line: 15, function: one, is_package: false}, &52 {file: server.py, line: 25, function: buy, is_package: false}]], [*13, [&53 {file: server.py, line: 27, function: buy, is_package: false}]]]
          naming_table: [[1062175547, *52], [1490745057, *53]]
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
