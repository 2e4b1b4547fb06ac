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
  recording: {requests: 2, writing: 2, merged: 0, filtered: 0, checked: &63 [POST /restock, GET /buy/*/photo.jpg], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/restock"
    headers: [[host, !bytes "127.0.0.1:18631"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: &2 {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps: [&4 {slot: A, statement: &5 {Sql: [[UPDATE products SET stock = stock + 1 WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &3 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}]
      events: []
      trace: [[{id: &6 {actor: A, label: 842425575, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0]]
      reached: 0
      exchanges: [&7 {slot: A, request: POST /restock, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [111, 107]}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes:
        - &9
          table: &1
            name: products
            columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: version, is_key: false, data_type: "", is_generated: false}]
            quoted: public.products
            is_view: false
          row: ["1", "3", "0"]
          count: -1
        - &68
          table: *1
          row: ["1", "4", "0"]
          count: 1
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  - method: GET
    uri: "/buy/2/photo.jpg"
    headers: [[host, !bytes "127.0.0.1:18631"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"]]
    body: []
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: *2
      fault: null
      steps:
      - &18 {slot: A, statement: &20 {Sql: [[SELECT stock FROM products WHERE id = $1, ["2"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &26 {Rows: {columns: [stock], first: ["1"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &19 {slot: A, statement: &27 {Sql: [[UPDATE products SET stock = stock - 1 WHERE id = $1, ["2"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace: [[{id: &21 {actor: A, label: 1062175547, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: &22 {actor: A, label: 1490745057, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1]]
      reached: 0
      exchanges: [&23 {slot: A, request: GET /buy/2/photo.jpg, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [111, 107]}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: &24
        - &54
          table: *1
          row: ["2", "0", "0"]
          count: 1
        - &39
          table: *1
          row: ["2", "1", "0"]
          count: -1
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - operations: [[POST /restock, POST /restock], false]
    progress: &49 {coverage: {run: [1, 0], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &17 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &15
        - *4
        - &50 {slot: B, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Ended: A}, {Answered: 1}, {Ended: B}]
        trace: [&66 [{id: *6, position: 0, pauses_before: 0, is_uncontended: false}, 0], [&52 {id: &10 {actor: B, label: 842425575, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 1]]
        reached: 0
        exchanges: &16 [*7, &11 {slot: B, request: POST /restock, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [111, 107]}]
        endings: &12 {A: &8 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *8}
        logs: {}
        state:
          clock: {start: 1798755446.5609028, length: 0.24862360954284668}
          changes: &13
          - *9
          - &53
            table: *1
            row: ["1", "5", "0"]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &14 [18084, 29382, 29656, 29835, 33053, 33071, 33495, 34361, 35807, 36223, 37271, 37483, 38941, 39679, 40515, 41651, 41671, 42303, 43179, 43417, 44789, 46269]
          delay_queues: []
          has_unread_keys: false
      - plan: &25 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &55 {slot: B, statement: *5, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &71 {slot: A, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Ended: B}, {Answered: 1}, {Ended: A}]
        trace: [&56 [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 0], [&75 {id: *6, position: 1, pauses_before: 0, is_uncontended: true}, 1]]
        reached: 0
        exchanges: [*11, *7]
        endings: *12
        logs: {}
        state:
          clock: {start: 1798755446.8875031, length: 0.30695605278015137}
          changes: *13
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *14
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*6], swaps_workers: false}
            fault: null
            steps: *15
            events: [{Paused: 0}, {Answered: 1}, {Ended: B}, {Answered: 0}, {Ended: A}]
            trace: [[&60 {id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 1], [{id: *6, position: 0, pauses_before: 1, is_uncontended: true}, 0]]
            reached: 1
            exchanges: *16
            endings: *12
            logs: {}
            state:
              clock: {start: 1798755447.2563424, length: 0.18383502960205078}
              changes: *13
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *14
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: []
  - operations: [[GET /buy/*/photo.jpg, GET /buy/*/photo.jpg], false]
    progress: {coverage: {run: [1, 0], missed: [0, 0], pending: [0, 1]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: *17
        fault: null
        steps: &31
        - *18
        - *19
        - {slot: B, statement: *20, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &28 {Rows: {columns: [stock], first: ["0"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &32 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Ended: B}]
        trace: &33 [&36 [{id: *21, position: 0, pauses_before: 0, is_uncontended: false}, 0], &51 [{id: *22, position: 0, pauses_before: 0, is_uncontended: false}, 1], [&67 {id: &29 {actor: B, label: 1062175547, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: &34 [*23, {slot: B, request: GET /buy/2/photo.jpg, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold out'}]
        endings: &35 {A: *8, B: &30 {has_succeeded: false, exit: null, stdout: "", stderr: ""}}
        logs: {}
        state:
          clock: {start: 1798755447.511362, length: 0.14081406593322754}
          changes: *24
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *14
          delay_queues: []
          has_unread_keys: false
      - plan: *25
        fault: null
        steps:
        - &69 {slot: B, statement: *20, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *26, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &70 {slot: B, statement: *27, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *20, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *28, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &72 [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Ended: A}]
        trace: [&73 [{id: *29, position: 0, pauses_before: 0, is_uncontended: false}, 0], &74 [{id: &37 {actor: B, label: 1490745057, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [&57 {id: *21, position: 1, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: [&38 {slot: B, request: GET /buy/2/photo.jpg, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [111, 107]}, {slot: A, request: GET /buy/2/photo.jpg, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold out'}]
        endings: {A: *30, B: *8}
        logs: {}
        state:
          clock: {start: 1798755447.6990838, length: 0.0965871810913086}
          changes: *24
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *14
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *17
          fault: null
          steps: *31
          events: *32
          trace: *33
          reached: 0
          exchanges: *34
          endings: *35
          logs: {}
          state:
            clock: {start: 1798755448.9027617, length: 0.1037442684173584}
            changes: *24
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *14
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &40 {order: [A, B], pauses: [*22], swaps_workers: false}
            fault: null
            steps: &41
            - *18
            - *19
            - &64 {slot: B, statement: *20, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *26, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &65 {slot: B, statement: *27, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: &42 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace: &43 [*36, [{id: *29, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *37, position: 1, pauses_before: 1, is_uncontended: false}, 3], &61 [{id: *22, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: &44 [*23, *38]
            endings: *12
            logs: {}
            state:
              clock: {start: 1798755447.8229063, length: 0.1817455291748047}
              changes: &45
              - table: *1
                row: ["2", "-1", "0"]
                count: 1
              - *39
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *14
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *40
            fault: null
            steps: *41
            events: *42
            trace: *43
            reached: 1
            exchanges: *44
            endings: *12
            logs: {}
            state:
              clock: {start: 1798755448.0762868, length: 0.2406477928161621}
              changes: *45
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *14
              delay_queues: []
              has_unread_keys: false
          - plan: *40
            fault: null
            steps: *41
            events: *42
            trace: *43
            reached: 1
            exchanges: *44
            endings: *12
            logs: {}
            state:
              clock: {start: 1798755448.3655643, length: 0.19478154182434082}
              changes: *45
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *14
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 1], {opener: *21, unaffected: []}]}
    follow_ups:
    - - race
      - 1
      - window_end: null
        sources:
          was_tried: true
          traces: [[*21, [{file: server.py, line: 15, function: one, is_package: false}, &47 {file: server.py, line: 25, function: buy, is_package: false}, &46 {file: server.py, line: 144, function: do_GET, is_package: false}]], [*22, [&48 {file: server.py, line: 27, function: buy, is_package: false}, *46]]]
          naming_table: [[1062175547, *47], [1490745057, *48]]
        fix: Untried
  - operations: [[GET /buy/*/photo.jpg, POST /restock], false]
    progress: *49
    background_tables: []
    evidence:
      serial:
      - plan: *17
        fault: null
        steps: &59
        - *18
        - *19
        - *50
        events: *32
        trace: [*36, *51, [*52, 2]]
        reached: 0
        exchanges: &62 [*23, *11]
        endings: *12
        logs: {}
        state:
          clock: {start: 1798755449.2517564, length: 0.24632740020751953}
          changes: &58
          - table: *1
            row: ["1", "4", "0"]
            count: -1
          - *53
          - *54
          - *39
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *14
          delay_queues: []
          has_unread_keys: false
      - plan: *25
        fault: null
        steps:
        - *55
        - {slot: A, statement: *20, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *26, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *27, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Ended: B}, {Answered: 1}, {Answered: 2}, {Ended: A}]
        trace: [*56, [*57, 1], [{id: *22, position: 1, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: [*11, *23]
        endings: *12
        logs: {}
        state:
          clock: {start: 1798755449.0663896, length: 0.15772652626037598}
          changes: *58
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *14
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: *40
            fault: null
            steps: *59
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace: [*36, [*60, 2], *61]
            reached: 1
            exchanges: *62
            endings: *12
            logs: {}
            state:
              clock: {start: 1798755449.5556455, length: 0.29669761657714844}
              changes: *58
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *14
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: []
  - operations: [*63, false]
    progress: *49
    background_tables: []
    evidence:
      serial:
      - plan: *17
        fault: null
        steps:
        - *4
        - *64
        - *65
        events: [{Answered: 0}, {Ended: A}, {Answered: 1}, {Answered: 2}, {Ended: B}]
        trace: [*66, [*67, 1], [{id: *37, position: 1, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: [*7, *38]
        endings: *12
        logs: {}
        state:
          clock: {start: 1798755450.2693064, length: 0.2021775245666504}
          changes: &76
          - *9
          - *68
          - *54
          - *39
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *14
          delay_queues: []
          has_unread_keys: false
      - plan: *25
        fault: null
        steps: &77
        - *69
        - *70
        - *71
        events: *72
        trace: [*73, *74, [*75, 2]]
        reached: 0
        exchanges: &78 [*38, *7]
        endings: *12
        logs: {}
        state:
          clock: {start: 1798755449.911937, length: 0.2929396629333496}
          changes: *76
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *14
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*37], swaps_workers: false}
            fault: null
            steps: *77
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Ended: A}, {Answered: 1}, {Ended: B}]
            trace: [*73, [{id: *6, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *37, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: *78
            endings: *12
            logs: {}
            state:
              clock: {start: 1798755450.569482, length: 0.22409915924072266}
              changes: *76
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *14
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: []
  unchecked: []
  independent: []
  aborted: null
