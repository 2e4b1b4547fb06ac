Checked:
  testbed: {versions: [MariaDB 10.11.14, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, bottleneck: null, refusals: null}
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
    progress: {coverage: {run: [2, 0], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &12 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &13
        - {slot: A, statement: &1 {Sql: [['INSERT INTO tags VALUES (''new'', 1) ', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &2 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &3 {Error: {message: Duplicate entry 'new' for key 'PRIMARY', conflict: Constraint}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &14 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Ended: B}]
        trace: &15 [&18 [{id: &6 {actor: A, label: 2526893565, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &7 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &4 {actor: B, label: 2526893565, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: &5 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &16 [{slot: A, request: POST /gap_refusal/fixed, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'true'}, {slot: B, request: POST /gap_refusal/fixed, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'false'}]
        endings: &17 {A: &9 {has_succeeded: true, exit: {Code: 0}, stdout: 'true', stderr: ""}, B: &8 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
        logs: {}
        state:
          clock: {start: 1798793717.4585, length: 0.4123532772064209}
          changes: &10 [{table: {name: tags, columns: [{name: name, is_key: true, data_type: varchar, is_generated: false}, {name: n, is_key: false, data_type: int, is_generated: false}], quoted: "`locklab`.`tags`", is_view: false}, row: [new, "1"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &11 [18562, 23191, 26449, 27483, 33067, 34675, 35179, 35183, 35891, 36289, 37705, 37751, 37991, 38495, 38933, 39039, 41259, 41751, 43633, 45267, 46279, 46327]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &19
        - {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Ended: A}]
        trace: [&20 [{id: *4, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: *5, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: *6, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: *7, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &21 [{slot: B, request: POST /gap_refusal/fixed, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'true'}, {slot: A, request: POST /gap_refusal/fixed, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'false'}]
        endings: &22 {A: *8, B: *9}
        logs: {}
        state:
          clock: {start: 1798793717.9823117, length: 0.5667071342468262}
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
          clock: {start: 1798793718.602181, length: 0.35985708236694336}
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
            plan: {order: [A, B], pauses: [*7], swaps_workers: false}
            fault: null
            steps: *13
            events: [{Answered: 0}, {Paused: 1}, {Waited: 2}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Ended: B}]
            trace: [*18, [{id: *4, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *7, position: 0, pauses_before: 1, is_uncontended: true}, 1], [{id: *5, position: 1, pauses_before: 1, is_uncontended: true}, 3]]
            reached: 1
            exchanges: *16
            endings: *17
            logs: {}
            state:
              clock: {start: 1798793719.0707252, length: 0.39910268783569336}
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
            plan: {order: [B, A], pauses: [*5], swaps_workers: false}
            fault: null
            steps: *19
            events: [{Answered: 0}, {Paused: 1}, {Waited: 2}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Ended: A}]
            trace: [*20, [{id: *6, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *5, position: 0, pauses_before: 1, is_uncontended: true}, 1], [{id: *7, position: 1, pauses_before: 1, is_uncontended: true}, 3]]
            reached: 1
            exchanges: *21
            endings: *22
            logs: {}
            state:
              clock: {start: 1798793719.5719984, length: 0.4694054126739502}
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
    follow_ups: []
  unchecked: []
  independent: []
  aborted: null
