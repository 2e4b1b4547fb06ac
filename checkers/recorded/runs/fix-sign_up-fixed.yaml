Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, bottleneck: null, refusals: null}
  catalog:
    tables: [counters, items, orders, quotas, tags]
    indirect: []
    routines: []
    committing: []
    compound: []
    notifying: []
    triggered: []
    deferred: {}
    unique: {counters: ["1:id"], items: ["1:id"], orders: ["1:id"], quotas: ["1:id"], tags: ["1:name"]}
    cascading: []
    neighbours: {}
    is_mutable: false
  recording: null
  requests: []
  pairs:
  - operations: [null, false]
    progress: {coverage: {run: [2, 2], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &12 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &13
        - &19 {slot: A, statement: &1 {Sql: [[SELECT n FROM tags WHERE name = 'new', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &2 {Rows: {columns: [n], first: [], count: 0}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &30 {slot: A, statement: &3 {Sql: [['INSERT INTO tags VALUES (''new'', 1) ', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &4 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &5 {Rows: {columns: [n], first: ["1"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &14 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Ended: B}]
        trace: &15 [&20 [{id: &7 {actor: A, label: 1961847766, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &18 {actor: A, label: 2526893565, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &6 {actor: B, label: 1961847766, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: &16 [&29 {slot: A, request: POST /sign_up/fixed, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'true'}, &28 {slot: B, request: POST /sign_up/fixed, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'false'}]
        endings: &17 {A: &9 {has_succeeded: true, exit: {Code: 0}, stdout: 'true', stderr: ""}, B: &8 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
        logs: {}
        state:
          clock: {start: 1798793364.2182531, length: 0.32323479652404785}
          changes: &10 [{table: {name: tags, columns: [{name: name, is_key: true, data_type: "", is_generated: false}, {name: n, is_key: false, data_type: "", is_generated: false}], quoted: public.tags, is_view: false}, row: [new, "1"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &11 [12045, 13075, 19481, 22660, 32873, 33161, 33189, 34777, 35421, 36277, 38343, 39049, 39123, 39263, 41751, 41961, 43521, 44413, 44865, 45009, 45611, 45795]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &25 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &33 {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Ended: A}]
        trace: [&27 [{id: *6, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &21 {actor: B, label: 2526893565, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: *7, position: 1, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: &36 [&23 {slot: B, request: POST /sign_up/fixed, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'true'}, &22 {slot: A, request: POST /sign_up/fixed, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'false'}]
        endings: &24 {A: *8, B: *9}
        logs: {}
        state:
          clock: {start: 1798793364.5976152, length: 0.38052940368652344}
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
        endings: *17
        logs: {}
        state:
          clock: {start: 1798793365.061343, length: 0.3547196388244629}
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
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*18], swaps_workers: false}
            fault: null
            steps:
            - *19
            - {slot: A, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &26 {Error: {message: duplicate key value violates unique constraint "tags_pkey", conflict: Constraint}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &31 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace: [*20, &32 [{id: *6, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *21, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *18, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: [*22, *23]
            endings: *24
            logs: {}
            state:
              clock: {start: 1798793365.519074, length: 0.37471818923950195}
              changes: *10
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *11
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*21], swaps_workers: false}
            fault: null
            steps:
            - *25
            - {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *26, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &34 {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 1}, {Ended: B}]
            trace: [*27, &35 [{id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *18, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *21, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: [*28, *29]
            endings: *17
            logs: {}
            state:
              clock: {start: 1798793365.9599695, length: 0.3326594829559326}
              changes: *10
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *11
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*18, *21], swaps_workers: false}
            fault: null
            steps:
            - *19
            - *30
            - *31
            - {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *26, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Ended: A}, {Answered: 3}, {Ended: B}]
            trace: [*20, *32, [{id: *18, position: 0, pauses_before: 2, is_uncontended: false}, 1], [{id: *21, position: 1, pauses_before: 2, is_uncontended: true}, 3]]
            reached: 2
            exchanges: *16
            endings: *17
            logs: {}
            state:
              clock: {start: 1798793366.325447, length: 0.3591623306274414}
              changes: *10
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *11
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*21, *18], swaps_workers: false}
            fault: null
            steps:
            - *25
            - *33
            - *34
            - {slot: A, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *26, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Ended: B}, {Answered: 3}, {Ended: A}]
            trace: [*27, *35, [{id: *21, position: 0, pauses_before: 2, is_uncontended: false}, 1], [{id: *18, position: 1, pauses_before: 2, is_uncontended: true}, 3]]
            reached: 2
            exchanges: *36
            endings: *24
            logs: {}
            state:
              clock: {start: 1798793366.760553, length: 0.39198732376098633}
              changes: *10
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *11
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: []
  unchecked: []
  independent: []
  aborted: null
