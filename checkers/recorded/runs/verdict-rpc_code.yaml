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
  recording: null
  requests: []
  pairs:
  - operations: [[rpc_code, rpc_code], false]
    progress: {coverage: {run: [1, 0], missed: [0, 0], pending: [0, 1]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &12 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &13
        - &18 {slot: A, statement: &1 {Sql: [[SELECT name FROM tokens WHERE name = 'ann', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &3 {Rows: {columns: [name], first: ["'ann'"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: &4 {Sql: [[DELETE FROM tokens WHERE name = 'ann', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &5 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &6 {Rows: {columns: [name], first: [], count: 0}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &14 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Ended: B}]
        trace: &15 [&19 [{id: &8 {actor: A, label: 4273205558, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &17 {actor: A, label: 3007224212, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &7 {actor: B, label: 4273205558, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: &16 [&21 {slot: A, request: POST /rpc/use_token, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"jsonrpc\": \"2.0\", \"id\": 1, \"result\": true}"}, {slot: B, request: POST /rpc/use_token, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"jsonrpc\": \"2.0\", \"id\": 1, \"error\": {\"code\": 1, \"message\": \"no such token\"}}"}]
        endings: &9 {A: &2 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *2}
        logs: {}
        state:
          clock: {start: 1798745592.5921757, length: 0.22489356994628906}
          changes: &10 [{table: {name: tokens, columns: [{name: name, is_key: true, data_type: "", is_generated: false}], quoted: public.tokens, is_view: false}, row: [ann], count: -1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &11 [13384, 14775, 17878, 18726, 33531, 34273, 35445, 36363, 36503, 38387, 38591, 39607, 40893, 41099, 41579, 41983, 42107, 42337, 43729, 44323, 44843, 46851]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Ended: A}]
        trace: [[{id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &20 {actor: B, label: 3007224212, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: *8, position: 1, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: [&22 {slot: B, request: POST /rpc/use_token, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"jsonrpc\": \"2.0\", \"id\": 1, \"result\": true}"}, {slot: A, request: POST /rpc/use_token, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"jsonrpc\": \"2.0\", \"id\": 1, \"error\": {\"code\": 1, \"message\": \"no such token\"}}"}]
        endings: *9
        logs: {}
        state:
          clock: {start: 1798745592.8499746, length: 0.26319217681884766}
          changes: *10
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *11
          delay_queues: []
          has_unread_keys: false
      - plan: *12
        fault: null
        steps: *13
        events: *14
        trace: *15
        reached: 0
        exchanges: *16
        endings: *9
        logs: {}
        state:
          clock: {start: 1798745588.266701, length: 0.27878856658935547}
          changes: *10
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *11
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *12
          fault: null
          steps: *13
          events: *14
          trace: *15
          reached: 0
          exchanges: *16
          endings: *9
          logs: {}
          state:
            clock: {start: 1798745593.5562341, length: 0.1942601203918457}
            changes: *10
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *11
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &23 {order: [A, B], pauses: [*17], swaps_workers: false}
            fault: null
            steps: &24
            - *18
            - {slot: A, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Written: {matched: 0, changed: 0}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: &25 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace: &26 [*19, [{id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *20, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *17, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: &27 [*21, *22]
            endings: *9
            logs: {}
            state:
              clock: {start: 1798745593.195149, length: 0.31533384323120117}
              changes: *10
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *11
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *23
            fault: null
            steps: *24
            events: *25
            trace: *26
            reached: 1
            exchanges: *27
            endings: *9
            logs: {}
            state:
              clock: {start: 1798745593.8183813, length: 0.23406267166137695}
              changes: *10
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *11
              delay_queues: []
              has_unread_keys: false
          - plan: *23
            fault: null
            steps: *24
            events: *25
            trace: *26
            reached: 1
            exchanges: *27
            endings: *9
            logs: {}
            state:
              clock: {start: 1798745594.0893846, length: 0.2658255100250244}
              changes: *10
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *11
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 1], {opener: *8, unaffected: []}]}
    follow_ups:
    - - race
      - 1
      - window_end: DELETE FROM tokens WHERE name = 'ann'
        sources:
          was_tried: true
          traces: [[*8, [{file: server.py, line: 15, function: one, is_package: false}, &29 {file: server.py, line: 38, function: use_token, is_package: false}, &28 {file: server.py, line: 74, function: rpc, is_package: false}]], [*17, [&30 {file: server.py, line: 40, function: use_token, is_package: false}, *28]]]
          naming_table: [[4273205558, *29], [3007224212, *30]]
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
