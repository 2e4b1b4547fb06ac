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
  - operations: [[sorted_upsert, sorted_upsert], false]
    progress: {coverage: {run: [2, 0], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &13 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &14
        - {slot: A, statement: &1 {Sql: [['INSERT INTO tags (name, uses) VALUES ($1, 1), ($2, 1) ON CONFLICT (name) DO UPDATE SET uses = tags.uses + 1', ["'milk'", "'tea'"]]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &2 {Written: {matched: 2, changed: 2}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &15 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Ended: B}]
        trace: &16 [&18 [{id: &7 {actor: A, label: 1367230612, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &8 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &5 {actor: B, label: 1367230612, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: &6 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &17 [&10 {slot: A, request: POST /count_tags/1/sorted, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [111, 107]}, &9 {slot: B, request: POST /count_tags/2/sorted, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [111, 107]}]
        endings: &11 {A: &3 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *3}
        logs: {}
        state:
          clock: {start: 1798676324.8895931, length: 0.09102249145507812}
          changes:
          - table: &4 {name: tags, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: name, is_key: false, data_type: "", is_generated: false}, {name: uses, is_key: false, data_type: "", is_generated: false}], quoted: public.tags, is_view: false}
            row: ["5", milk, "2"]
            count: 1
          - table: *4
            row: ["6", tea, "2"]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &12 [12664, 12914, 14377, 20970, 32987, 34777, 35729, 36749, 37399, 38475, 38819, 39373, 39937, 40165, 40667, 41397, 42003, 42221, 42605, 43265, 43795, 46211]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &19
        - {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Ended: A}]
        trace: [&20 [{id: *5, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: *6, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: *7, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: *8, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &21 [*9, *10]
        endings: *11
        logs: {}
        state:
          clock: {start: 1798676324.991672, length: 0.08624267578125}
          changes:
          - table: *4
            row: ["10", tea, "2"]
            count: 1
          - table: *4
            row: ["9", milk, "2"]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *12
          delay_queues: []
          has_unread_keys: false
      - plan: *13
        fault: null
        steps: *14
        events: *15
        trace: *16
        reached: 0
        exchanges: *17
        endings: *11
        logs: {}
        state:
          clock: {start: 1798676320.6606386, length: 0.20914649963378906}
          changes:
          - table: *4
            row: ["1", milk, "2"]
            count: 1
          - table: *4
            row: ["2", tea, "2"]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *12
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*8], swaps_workers: false}
            fault: null
            steps: *14
            events: [{Answered: 0}, {Paused: 1}, {Waited: 2}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Ended: B}]
            trace: [*18, [{id: *5, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *8, position: 0, pauses_before: 1, is_uncontended: true}, 1], [{id: *6, position: 1, pauses_before: 1, is_uncontended: true}, 3]]
            reached: 1
            exchanges: *17
            endings: *11
            logs: {}
            state:
              clock: {start: 1798676325.0953205, length: 0.10310053825378418}
              changes:
              - table: *4
                row: ["13", milk, "2"]
                count: 1
              - table: *4
                row: ["14", tea, "2"]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *12
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*6], swaps_workers: false}
            fault: null
            steps: *19
            events: [{Answered: 0}, {Paused: 1}, {Waited: 2}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Ended: A}]
            trace: [*20, [{id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *6, position: 0, pauses_before: 1, is_uncontended: true}, 1], [{id: *8, position: 1, pauses_before: 1, is_uncontended: true}, 3]]
            reached: 1
            exchanges: *21
            endings: *11
            logs: {}
            state:
              clock: {start: 1798676325.2191658, length: 0.11029696464538574}
              changes:
              - table: *4
                row: ["17", milk, "2"]
                count: 1
              - table: *4
                row: ["18", tea, "2"]
                count: 1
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
    follow_ups: []
  unchecked: []
  independent: []
  aborted: null
