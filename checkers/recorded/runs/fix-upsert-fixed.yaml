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
    progress: {coverage: {run: [1, 0], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &11 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &12
        - {slot: A, statement: &1 {Sql: [['INSERT INTO tags VALUES (''new'', 1) ON CONFLICT (name) DO UPDATE SET n = tags.n + 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &2 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &13 [{Answered: 0}, {Ended: A}, {Answered: 1}, {Ended: B}]
        trace: &14 [[{id: &5 {actor: A, label: 2985523172, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &4 {actor: B, label: 2985523172, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 1]]
        reached: 0
        exchanges: &15 [&7 {slot: A, request: POST /upsert/fixed, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'true'}, &6 {slot: B, request: POST /upsert/fixed, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'true'}]
        endings: &8 {A: &3 {has_succeeded: true, exit: {Code: 0}, stdout: 'true', stderr: ""}, B: *3}
        logs: {}
        state:
          clock: {start: 1798793336.0581598, length: 0.15429091453552246}
          changes: &9 [{table: {name: tags, columns: [{name: name, is_key: true, data_type: "", is_generated: false}, {name: n, is_key: false, data_type: "", is_generated: false}], quoted: public.tags, is_view: false}, row: [new, "2"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &10 [13247, 17860, 18674, 27162, 33899, 34859, 36099, 37781, 39859, 40027, 41113, 41811, 41877, 41965, 43425, 43557, 43681, 45325, 45859, 46223, 46531, 46771]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Ended: B}, {Answered: 1}, {Ended: A}]
        trace: [[{id: *4, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: *5, position: 1, pauses_before: 0, is_uncontended: true}, 1]]
        reached: 0
        exchanges: [*6, *7]
        endings: *8
        logs: {}
        state:
          clock: {start: 1798793336.2394147, length: 0.20496034622192383}
          changes: *9
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *10
          delay_queues: []
          has_unread_keys: false
      - plan: *11
        fault: null
        steps: *12
        events: *13
        trace: *14
        reached: 0
        exchanges: *15
        endings: *8
        logs: {}
        state:
          clock: {start: 1798793336.4824355, length: 0.19288063049316406}
          changes: *9
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *10
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*5], swaps_workers: false}
            fault: null
            steps: *12
            events: [{Paused: 0}, {Answered: 1}, {Ended: B}, {Answered: 0}, {Ended: A}]
            trace: [[{id: *4, position: 1, pauses_before: 1, is_uncontended: false}, 1], [{id: *5, position: 0, pauses_before: 1, is_uncontended: true}, 0]]
            reached: 1
            exchanges: *15
            endings: *8
            logs: {}
            state:
              clock: {start: 1798793336.7585464, length: 0.20380449295043945}
              changes: *9
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *10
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
