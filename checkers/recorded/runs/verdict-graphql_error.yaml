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
  - operations: [[graphql_error, graphql_error], false]
    progress: {coverage: {run: [1, 1], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &13 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &14 {slot: A, statement: &1 {Sql: [[SELECT id FROM tags WHERE name = 'new', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &3 {Rows: {columns: [id], first: [], count: 0}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &15 {slot: A, statement: &4 {Sql: [[INSERT INTO tags (name) VALUES ('new'), []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &5 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["2"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &16 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Ended: B}]
        trace: &17 [&29 [{id: &7 {actor: A, label: 1189659449, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &28 {actor: A, label: 3171763663, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &6 {actor: B, label: 1189659449, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: &18 [&9 {slot: A, request: POST /graphql/add_tag, status: 200, location: null, is_dropped: false, is_graphql: true, sets_cookie: false, body: !bytes "{\"data\": {\"add_tag\": true}}"}, &8 {slot: B, request: POST /graphql/add_tag, status: 200, location: null, is_dropped: false, is_graphql: true, sets_cookie: false, body: !bytes "{\"data\": {\"add_tag\": true}}"}]
        endings: &10 {A: &2 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *2}
        logs: {}
        state:
          clock: {start: 1798745590.8815944, length: 0.175445556640625}
          changes: [{table: &11 {name: tags, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: name, is_key: false, data_type: "", is_generated: false}, {name: uses, is_key: false, data_type: "", is_generated: false}], quoted: public.tags, is_view: false}, row: ["2", new, null], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &12 [15358, 22790, 26671, 27942, 34359, 35751, 35837, 35859, 37449, 38135, 38157, 38319, 38693, 39749, 39777, 40435, 40899, 41585, 42293, 42475, 43883, 46627]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &19 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &20 {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["3"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Ended: A}]
        trace: [[{id: *6, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &21 {actor: B, label: 3171763663, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: *7, position: 1, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: [*8, *9]
        endings: *10
        logs: {}
        state:
          clock: {start: 1798745591.1111567, length: 0.15814518928527832}
          changes: [{table: *11, row: ["3", new, null], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *12
          delay_queues: []
          has_unread_keys: false
      - plan: *13
        fault: null
        steps:
        - *14
        - *15
        - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["1"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: *16
        trace: *17
        reached: 0
        exchanges: *18
        endings: *10
        logs: {}
        state:
          clock: {start: 1798745586.4197404, length: 0.41851019859313965}
          changes: [{table: *11, row: ["1", new, null], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *12
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: &22 {order: [B], pauses: [], swaps_workers: false}
          fault: null
          steps: &23
          - *19
          - *20
          events: &24 [{Answered: 0}, {Answered: 1}, {Ended: B}]
          trace: &25 [[{id: *6, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *21, position: 0, pauses_before: 0, is_uncontended: true}, 1]]
          reached: 0
          exchanges: &26 [*8]
          endings: &27 {B: *2}
          logs: {}
          state:
            clock: {start: 1798745591.567584, length: 0.0745704174041748}
            changes: [{table: *11, row: ["6", new, null], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *12
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *22
          fault: null
          steps: *23
          events: *24
          trace: *25
          reached: 0
          exchanges: *26
          endings: *27
          logs: {}
          state:
            clock: {start: 1798745591.6688297, length: 0.043732643127441406}
            changes: [{table: *11, row: ["7", new, null], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *12
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &30 {order: [A, B], pauses: [*28], swaps_workers: false}
            fault: null
            steps: &31
            - *14
            - {slot: A, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &42 {Error: {message: duplicate key value violates unique constraint "tags_name_key", conflict: Constraint}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &41 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: &32 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace: &33 [*29, &43 [{id: *6, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *21, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *28, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: &34 [{slot: A, request: POST /graphql/add_tag, status: 200, location: null, is_dropped: false, is_graphql: true, sets_cookie: false, body: !bytes "{\"data\": {\"add_tag\": null}, \"errors\": [{\"message\": \"duplicate key value violates unique constraint \\\"tags_name_key\\\"\\nDETAIL:  Key (name)=(new) already exists.\"}]}"}, *8]
            endings: *10
            logs: {}
            state:
              clock: {start: 1798745591.3178422, length: 0.21401524543762207}
              changes: [{table: *11, row: ["4", new, null], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *12
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *30
            fault: null
            steps: *31
            events: *32
            trace: *33
            reached: 1
            exchanges: *34
            endings: *10
            logs: {}
            state:
              clock: {start: 1798745591.7415576, length: 0.14574408531188965}
              changes: [{table: *11, row: ["8", new, null], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *12
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[error, 1], {opener: *7, unaffected: []}]}
      - Reference:
          plan: &35 {order: [A], pauses: [], swaps_workers: false}
          fault: null
          steps: &36
          - *14
          - *15
          events: &37 [{Answered: 0}, {Answered: 1}, {Ended: A}]
          trace: &38 [[{id: *7, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *28, position: 0, pauses_before: 0, is_uncontended: true}, 1]]
          reached: 0
          exchanges: &39 [*9]
          endings: &40 {A: *2}
          logs: {}
          state:
            clock: {start: 1798745592.180008, length: 0.07988739013671875}
            changes: [{table: *11, row: ["12", new, null], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *12
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *35
          fault: null
          steps: *36
          events: *37
          trace: *38
          reached: 0
          exchanges: *39
          endings: *40
          logs: {}
          state:
            clock: {start: 1798745592.2915833, length: 0.0942225456237793}
            changes: [{table: *11, row: ["13", new, null], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *12
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*28, *21], swaps_workers: false}
            fault: null
            steps:
            - *14
            - *15
            - *41
            - {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *42, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Ended: A}, {Answered: 3}, {Ended: B}]
            trace: [*29, *43, [{id: *28, position: 0, pauses_before: 2, is_uncontended: false}, 1], [{id: *21, position: 1, pauses_before: 2, is_uncontended: true}, 3]]
            reached: 2
            exchanges: [*9, {slot: B, request: POST /graphql/add_tag, status: 200, location: null, is_dropped: false, is_graphql: true, sets_cookie: false, body: !bytes "{\"data\": {\"add_tag\": null}, \"errors\": [{\"message\": \"duplicate key value violates unique constraint \\\"tags_name_key\\\"\\nDETAIL:  Key (name)=(new) already exists.\"}]}"}]
            endings: *10
            logs: {}
            state:
              clock: {start: 1798745591.935817, length: 0.2187056541442871}
              changes: [{table: *11, row: ["10", new, null], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *12
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups:
    - - error
      - 1
      - window_end: INSERT INTO tags (name) VALUES ('new')
        sources:
          was_tried: true
          traces: [[*7, [{file: server.py, line: 15, function: one, is_package: false}, &45 {file: server.py, line: 46, function: add_tag, is_package: false}, &44 {file: server.py, line: 67, function: graphql, is_package: false}]], [*28, [&46 {file: server.py, line: 47, function: add_tag, is_package: false}, *44]]]
          naming_table: [[1189659449, *45], [3171763663, *46]]
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
