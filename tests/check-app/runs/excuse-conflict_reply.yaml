Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, refusals: null}
  catalog: {tables: [carts, counters, jobs, notes, products, seats, tickets, users], indirect: [], routines: [], committing: [], compound: [], notifying: [], triggered: [], deferred: {}, cascading: [], neighbours: {}, is_mutable: false}
  pairs:
  - cast: [[conflict_reply, conflict_reply], false]
    progress: {coverage: {run: [1, 1], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    evidence:
      serial:
      - plan: &13 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &14
        - &19 {slot: A, statement: &1 {Sql: [[SELECT stock FROM products WHERE id = 1, []]]}, preamble: [], settings: 14696116356525727064, session: {Sql: 1}, stage: Delivered, reply: &4 {Rows: {columns: [stock], first: ["1"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &23 {slot: A, statement: &5 {Sql: [[UPDATE products SET stock = stock - 1 WHERE id = 1 AND stock > 0 RETURNING id, []]]}, preamble: [], settings: 14696116356525727064, session: {Sql: 1}, stage: Delivered, reply: &6 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [], settings: 14696116356525727064, session: {Sql: 2}, stage: Delivered, reply: &7 {Rows: {columns: [stock], first: ["0"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &15 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Ended: B}]
        trace: &16 [&20 [{id: &9 {actor: A, label: 1062175547, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &18 {actor: A, label: 2521895084, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &8 {actor: B, label: 1062175547, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: &17 [&27 {slot: A, request: POST /conflict_reply, status: 200, location: null, is_dropped: false, body: !bytes 'yours'}, {slot: B, request: POST /conflict_reply, status: 200, location: null, is_dropped: false, body: !bytes 'sold out'}]
        endings: &10 {A: &2 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *2}
        logs: {}
        state:
          clock: {start: 1798674213.5007904, length: 0.6731431484222412}
          changes: &11 [{table: &3 {name: products, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: stock, is_key: false, data_type: "", is_generated: false}], quoted: public.products, is_view: false}, row: ["1", "0"], count: 1}, {table: *3, row: ["1", "1"], count: -1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &12 [13723, 18879, 22496, 29148, 34497, 34559, 35071, 35593, 35919, 36015, 37265, 39019, 39147, 39735, 40335, 42641, 42647, 43563, 45627, 45717, 45865, 46367]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: *1, preamble: [], settings: 14696116356525727064, session: {Sql: 1}, stage: Delivered, reply: *4, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *5, preamble: [], settings: 14696116356525727064, session: {Sql: 1}, stage: Delivered, reply: *6, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [], settings: 14696116356525727064, session: {Sql: 2}, stage: Delivered, reply: *7, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Ended: A}]
        trace: [[{id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &21 {actor: B, label: 2521895084, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: *9, position: 1, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: [&22 {slot: B, request: POST /conflict_reply, status: 200, location: null, is_dropped: false, body: !bytes 'yours'}, {slot: A, request: POST /conflict_reply, status: 200, location: null, is_dropped: false, body: !bytes 'sold out'}]
        endings: *10
        logs: {}
        state:
          clock: {start: 1798674214.2966113, length: 0.5539038181304932}
          changes: *11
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
        endings: *10
        logs: {}
        state:
          clock: {start: 1798674209.2039256, length: 0.18019628524780273}
          changes: *11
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
            plan: {order: [A, B], pauses: [*18], swaps_workers: false}
            fault: null
            steps:
            - *19
            - {slot: A, statement: *5, preamble: [], settings: 14696116356525727064, session: {Sql: 1}, stage: Delivered, reply: &25 {Written: {matched: 0, changed: 0}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &24 {slot: B, statement: *1, preamble: [], settings: 14696116356525727064, session: {Sql: 2}, stage: Delivered, reply: *4, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *5, preamble: [], settings: 14696116356525727064, session: {Sql: 2}, stage: Delivered, reply: *6, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace: [*20, &26 [{id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *21, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *18, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: [{slot: A, request: POST /conflict_reply, status: 200, location: null, is_dropped: false, body: !bytes 'another buyer was faster'}, *22]
            endings: *10
            logs: {}
            state:
              clock: {start: 1798674215.0666218, length: 0.7299373149871826}
              changes: *11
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
            plan: {order: [A, B], pauses: [*18, *21], swaps_workers: false}
            fault: null
            steps:
            - *19
            - *23
            - *24
            - {slot: B, statement: *5, preamble: [], settings: 14696116356525727064, session: {Sql: 2}, stage: Delivered, reply: *25, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Ended: A}, {Answered: 3}, {Ended: B}]
            trace: [*20, *26, [{id: *18, position: 0, pauses_before: 2, is_uncontended: false}, 1], [{id: *21, position: 1, pauses_before: 2, is_uncontended: true}, 3]]
            reached: 2
            exchanges: [*27, {slot: B, request: POST /conflict_reply, status: 200, location: null, is_dropped: false, body: !bytes 'another buyer was faster'}]
            endings: *10
            logs: {}
            state:
              clock: {start: 1798674215.8830926, length: 0.6382651329040527}
              changes: *11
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
