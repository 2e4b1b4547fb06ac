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
  - operations: [[locked_upsert, locked_upsert], false]
    progress: {coverage: {run: [4, 0], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &18 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &19
        - {slot: A, statement: &1 {Sql: [[SELECT FROM products WHERE id = 1 FOR UPDATE, []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &2 {Rows: {columns: [], first: [], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: &7 {Sql: [['INSERT INTO tags (name, uses) VALUES ($1, 1), ($2, 1) ON CONFLICT (name) DO UPDATE SET uses = tags.uses + 1', ["'tea'", "'milk'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &3 {Written: {matched: 2, changed: 2}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &6 {Sql: [['INSERT INTO tags (name, uses) VALUES ($1, 1), ($2, 1) ON CONFLICT (name) DO UPDATE SET uses = tags.uses + 1', ["'milk'", "'tea'"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &20 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &21
        - &23 [{id: &11 {actor: A, label: 4292279235, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &24 [{id: &12 {actor: A, label: 1367230612, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &13 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &8 {actor: B, label: 4292279235, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: &9 {actor: B, label: 1367230612, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &10 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &22 [&15 {slot: A, request: POST /count_tags/1/locked, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [111, 107]}, &14 {slot: B, request: POST /count_tags/2/locked, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [111, 107]}]
        endings: &16 {A: &4 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *4}
        logs: {}
        state:
          clock: {start: 1798676325.8639443, length: 0.29358625411987305}
          changes:
          - table: &5 {name: tags, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: name, is_key: false, data_type: "", is_generated: false}, {name: uses, is_key: false, data_type: "", is_generated: false}], quoted: public.tags, is_view: false}
            row: ["5", tea, "2"]
            count: 1
          - table: *5
            row: ["6", milk, "2"]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &17 [14782, 16125, 20379, 29961, 35583, 35665, 35863, 36191, 36217, 36943, 37589, 38497, 39453, 40059, 40861, 41177, 42013, 43209, 43695, 44789, 44915, 45593]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &25
        - {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace:
        - &26 [{id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &27 [{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *11, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: *12, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *13, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &28 [*14, *15]
        endings: *16
        logs: {}
        state:
          clock: {start: 1798676326.1705039, length: 0.10105347633361816}
          changes:
          - table: *5
            row: ["10", tea, "2"]
            count: 1
          - table: *5
            row: ["9", milk, "2"]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *17
          delay_queues: []
          has_unread_keys: false
      - plan: *18
        fault: null
        steps: *19
        events: *20
        trace: *21
        reached: 0
        exchanges: *22
        endings: *16
        logs: {}
        state:
          clock: {start: 1798676321.669383, length: 0.12472414970397949}
          changes:
          - table: *5
            row: ["1", tea, "2"]
            count: 1
          - table: *5
            row: ["2", milk, "2"]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *17
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*13], swaps_workers: false}
            fault: null
            steps: *19
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Waited: 3}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Ended: B}]
            trace:
            - *23
            - *24
            - [{id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *13, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [{id: *9, position: 1, pauses_before: 1, is_uncontended: true}, 4]
            - [{id: *10, position: 1, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: *22
            endings: *16
            logs: {}
            state:
              clock: {start: 1798676326.2956748, length: 0.1540992259979248}
              changes:
              - table: *5
                row: ["13", tea, "2"]
                count: 1
              - table: *5
                row: ["14", milk, "2"]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*10], swaps_workers: false}
            fault: null
            steps: *25
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Waited: 3}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Ended: A}]
            trace:
            - *26
            - *27
            - [{id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *10, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [{id: *12, position: 1, pauses_before: 1, is_uncontended: true}, 4]
            - [{id: *13, position: 1, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: *28
            endings: *16
            logs: {}
            state:
              clock: {start: 1798676326.8856316, length: 0.24610137939453125}
              changes:
              - table: *5
                row: ["21", milk, "2"]
                count: 1
              - table: *5
                row: ["22", tea, "2"]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 2
    follow_ups: []
  unchecked: []
  independent: []
  aborted: null
