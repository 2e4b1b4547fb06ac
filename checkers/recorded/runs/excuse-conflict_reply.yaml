Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, bottleneck: null, refusals: null}
  catalog:
    tables: [carts, counters, jobs, notes, products, seats, tickets, users]
    indirect: []
    routines: []
    committing: []
    compound: []
    notifying: []
    triggered: []
    deferred: {}
    unique: {carts: ["1:buyer"], counters: ["1:id"], jobs: ["1:id"], notes: ["1:id"], products: ["1:id"], seats: ["1:id"], tickets: ["1:id"], users: ["1:id"]}
    cascading: []
    neighbours: {}
    is_mutable: false
  recording: null
  requests: []
  pairs:
  - operations: [[conflict_reply, conflict_reply], false]
    progress: {coverage: {run: [1, 1], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &18 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &19
        - &23 {slot: A, statement: &1 {Sql: [[SELECT stock FROM products WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &5 {Rows: {columns: [stock], first: ["1"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &25 {slot: A, statement: &6 {Sql: [[UPDATE products SET stock = stock + 1 WHERE id = 1 AND stock = $1 RETURNING id, ["1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &2 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &28 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &7 {Rows: {columns: [stock], first: ["2"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &29 {slot: B, statement: &8 {Sql: [[UPDATE products SET stock = stock + 1 WHERE id = 1 AND stock = $1 RETURNING id, ["2"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &20 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Ended: B}]
        trace: &21 [&24 [{id: &11 {actor: A, label: 1062175547, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &12 {actor: A, label: 226522917, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &9 {actor: B, label: 1062175547, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: &10 {actor: B, label: 226522917, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &22 [&14 {slot: A, request: POST /conflict_reply, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'restocked'}, &13 {slot: B, request: POST /conflict_reply, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'restocked'}]
        endings: &15 {A: &3 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *3}
        logs: {}
        state:
          clock: {start: 1798743979.6019452, length: 0.18235564231872559}
          changes: &16 [{table: &4 {name: products, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: stock, is_key: false, data_type: "", is_generated: false}], quoted: public.products, is_view: false}, row: ["1", "1"], count: -1}, {table: *4, row: ["1", "3"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &17 [16403, 17830, 18173, 25726, 32841, 32939, 33291, 33351, 33519, 35923, 36023, 37085, 37533, 39885, 41279, 41669, 43043, 43585, 44031, 44981, 45023, 45523]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Ended: A}]
        trace: [[{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: *11, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: *12, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: [*13, *14]
        endings: *15
        logs: {}
        state:
          clock: {start: 1798743979.8050737, length: 0.16530752182006836}
          changes: *16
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
        endings: *15
        logs: {}
        state:
          clock: {start: 1798743975.3524811, length: 0.20965170860290527}
          changes: *16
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
            plan: {order: [A, B], pauses: [*12], swaps_workers: false}
            fault: null
            steps:
            - *23
            - {slot: A, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &27 {Written: {matched: 0, changed: 0}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &26 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *7, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *8, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Ended: A}]
            trace:
            - *24
            - &30 [{id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: {actor: A, label: 1062175547, occurrence: 1}, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            - [{id: {actor: A, label: 226522917, occurrence: 1}, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: [{slot: A, request: POST /conflict_reply, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'restocked after a retry'}, *13]
            endings: *15
            logs: {}
            state:
              clock: {start: 1798743980.0084863, length: 0.12521815299987793}
              changes: *16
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
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*12, *10], swaps_workers: false}
            fault: null
            steps:
            - *23
            - *25
            - *26
            - {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *27, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *28
            - *29
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}]
            trace:
            - *24
            - *30
            - [{id: *12, position: 0, pauses_before: 2, is_uncontended: false}, 1]
            - [{id: *10, position: 1, pauses_before: 2, is_uncontended: true}, 3]
            - [{id: {actor: B, label: 1062175547, occurrence: 1}, position: 1, pauses_before: 2, is_uncontended: true}, 4]
            - [{id: {actor: B, label: 226522917, occurrence: 1}, position: 1, pauses_before: 2, is_uncontended: true}, 5]
            reached: 2
            exchanges: [*14, {slot: B, request: POST /conflict_reply, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'restocked after a retry'}]
            endings: *15
            logs: {}
            state:
              clock: {start: 1798743980.1577408, length: 0.11643004417419434}
              changes: *16
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *17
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
