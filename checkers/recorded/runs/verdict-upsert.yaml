Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, refusals: null}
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
  - operations: [[upsert, upsert], false]
    progress: {coverage: {run: [2, 0], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &14 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &15
        - {slot: A, statement: &5 {Sql: [['INSERT INTO tags (name, uses) VALUES ($1, 1), ($2, 1) ON CONFLICT (name) DO UPDATE SET uses = tags.uses + 1', ["'tea'", "'milk'"]]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 2, changed: 2}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &4 {Sql: [['INSERT INTO tags (name, uses) VALUES ($1, 1), ($2, 1) ON CONFLICT (name) DO UPDATE SET uses = tags.uses + 1', ["'milk'", "'tea'"]]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &16 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Ended: B}]
        trace: &17 [&24 [{id: &8 {actor: A, label: 1367230612, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &9 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &6 {actor: B, label: 1367230612, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: &7 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &18 [&11 {slot: A, request: POST /count_tags/1, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [111, 107]}, &10 {slot: B, request: POST /count_tags/2, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [111, 107]}]
        endings: &12 {A: &2 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *2}
        logs: {}
        state:
          clock: {start: 1798676322.8883266, length: 0.0719912052154541}
          changes:
          - table: &3 {name: tags, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: name, is_key: false, data_type: "", is_generated: false}, {name: uses, is_key: false, data_type: "", is_generated: false}], quoted: public.tags, is_view: false}
            row: ["5", tea, "2"]
            count: 1
          - table: *3
            row: ["6", milk, "2"]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &13 [13140, 16214, 26115, 26975, 33411, 33843, 35095, 35311, 36911, 37535, 37763, 38987, 39249, 41761, 41873, 43975, 44195, 44281, 45607, 45663, 46391, 46491]
          delay_queues: []
          has_unread_keys: false
      - plan: &19 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &20
        - {slot: B, statement: *4, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *5, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &21 [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Ended: A}]
        trace: &22 [&28 [{id: *6, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: *8, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: *9, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &23 [*10, *11]
        endings: *12
        logs: {}
        state:
          clock: {start: 1798676322.9683642, length: 0.08041095733642578}
          changes:
          - table: *3
            row: ["10", tea, "2"]
            count: 1
          - table: *3
            row: ["9", milk, "2"]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *13
          delay_queues: []
          has_unread_keys: false
      - plan: *14
        fault: null
        steps: *15
        events: *16
        trace: *17
        reached: 0
        exchanges: *18
        endings: *12
        logs: {}
        state:
          clock: {start: 1798676318.618954, length: 0.23733115196228027}
          changes:
          - table: *3
            row: ["1", tea, "2"]
            count: 1
          - table: *3
            row: ["2", milk, "2"]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *13
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *19
          fault: null
          steps: *20
          events: *21
          trace: *22
          reached: 0
          exchanges: *23
          endings: *12
          logs: {}
          state:
            clock: {start: 1798676323.1888413, length: 0.0749964714050293}
            changes:
            - table: *3
              row: ["17", milk, "2"]
              count: 1
            - table: *3
              row: ["18", tea, "2"]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *13
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &25 {order: [A, B], pauses: [*9], swaps_workers: false}
            fault: null
            steps: *15
            events: &26 [{Answered: 0}, {Paused: 1}, {Waited: 2}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Ended: B}]
            trace: &27 [*24, [{id: *6, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *9, position: 0, pauses_before: 1, is_uncontended: true}, 1], [{id: *7, position: 1, pauses_before: 1, is_uncontended: true}, 3]]
            reached: 1
            exchanges: *18
            endings: *12
            logs: {}
            state:
              clock: {start: 1798676323.0638351, length: 0.11388874053955078}
              changes:
              - table: *3
                row: ["13", tea, "2"]
                count: 1
              - table: *3
                row: ["14", milk, "2"]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *13
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *25
            fault: null
            steps: *15
            events: *26
            trace: *27
            reached: 1
            exchanges: *18
            endings: *12
            logs: {}
            state:
              clock: {start: 1798676323.2800436, length: 0.08787655830383301}
              changes:
              - table: *3
                row: ["21", tea, "2"]
                count: 1
              - table: *3
                row: ["22", milk, "2"]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *13
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*7], swaps_workers: false}
            fault: null
            steps: *20
            events: [{Answered: 0}, {Paused: 1}, {Waited: 2}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Ended: A}]
            trace: [*28, [{id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *7, position: 0, pauses_before: 1, is_uncontended: true}, 1], [{id: *9, position: 1, pauses_before: 1, is_uncontended: true}, 3]]
            reached: 1
            exchanges: *23
            endings: *12
            logs: {}
            state:
              clock: {start: 1798676323.382291, length: 0.11886215209960938}
              changes:
              - table: *3
                row: ["25", milk, "2"]
                count: 1
              - table: *3
                row: ["26", tea, "2"]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *13
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: [[insert-order, 1, {window_end: null, sources: {was_tried: true, traces: [[*8, &29 [{file: server.py, line: 58, function: count_tags, is_package: false}, {file: server.py, line: 135, function: do_POST, is_package: false}]], [*6, *29]], naming_table: []}, fix: Untried}]]
  unchecked: []
  independent: []
  aborted: null
