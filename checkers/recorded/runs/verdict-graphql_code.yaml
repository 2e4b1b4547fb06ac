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
  - operations: [[graphql_code, graphql_code], false]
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
        exchanges: &16 [&21 {slot: A, request: POST /graphql/use_token, status: 200, location: null, is_dropped: false, is_graphql: true, sets_cookie: false, body: !bytes "{\"data\": {\"use_token\": true}}"}, {slot: B, request: POST /graphql/use_token, status: 200, location: null, is_dropped: false, is_graphql: true, sets_cookie: false, body: !bytes "{\"data\": {\"use_token\": null}, \"errors\": [{\"message\": \"no such token\"}]}"}]
        endings: &9 {A: &2 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *2}
        logs: {}
        state:
          clock: {start: 1798745577.0146205, length: 0.3261721134185791}
          changes: &10 [{table: {name: tokens, columns: [{name: name, is_key: true, data_type: "", is_generated: false}], quoted: public.tokens, is_view: false}, row: [ann], count: -1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &11 [15601, 20958, 22018, 29517, 32927, 33101, 34935, 35265, 36263, 36379, 36893, 37791, 39485, 39609, 41605, 42053, 42461, 43149, 45243, 45259, 45305, 46549]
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
        exchanges: [&22 {slot: B, request: POST /graphql/use_token, status: 200, location: null, is_dropped: false, is_graphql: true, sets_cookie: false, body: !bytes "{\"data\": {\"use_token\": true}}"}, {slot: A, request: POST /graphql/use_token, status: 200, location: null, is_dropped: false, is_graphql: true, sets_cookie: false, body: !bytes "{\"data\": {\"use_token\": null}, \"errors\": [{\"message\": \"no such token\"}]}"}]
        endings: *9
        logs: {}
        state:
          clock: {start: 1798745577.377754, length: 0.24527835845947266}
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
          clock: {start: 1798745572.6277943, length: 0.33432769775390625}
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
            clock: {start: 1798745578.1017494, length: 0.2844417095184326}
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
              clock: {start: 1798745577.7162564, length: 0.31357765197753906}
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
              clock: {start: 1798745578.4358025, length: 0.3996279239654541}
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
              clock: {start: 1798745578.8627322, length: 0.32535457611083984}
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
          traces: [[*8, [{file: server.py, line: 15, function: one, is_package: false}, &29 {file: server.py, line: 38, function: use_token, is_package: false}, &28 {file: server.py, line: 67, function: graphql, is_package: false}]], [*17, [&30 {file: server.py, line: 40, function: use_token, is_package: false}, *28]]]
          naming_table: [[4273205558, *29], [3007224212, *30]]
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
