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
    progress: {coverage: {run: [2, 2], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &18 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &19
        - {slot: A, statement: &2 {Sql: [[UPDATE counters SET n = LAST_INSERT_ID(n + 1) WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: &3 {Sql: [[INSERT INTO orders (n) VALUES (0), []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &20 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Ended: B}]
        trace: &21 [&23 [{id: &10 {actor: A, label: 1818923185, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &11 {actor: A, label: 1768049474, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &8 {actor: B, label: 1818923185, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: &9 {actor: B, label: 1768049474, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &22 [&13 {slot: A, request: POST /read_back/fixed, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'true'}, &12 {slot: B, request: POST /read_back/fixed, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'true'}]
        endings: &14 {A: &4 {has_succeeded: true, exit: {Code: 0}, stdout: 'true', stderr: ""}, B: *4}
        logs: {}
        state:
          clock: {start: 1798793750.7423222, length: 0.3862297534942627}
          changes:
          - &15 {table: &5 {name: counters, columns: [{name: id, is_key: true, data_type: int, is_generated: false}, &6 {name: n, is_key: false, data_type: int, is_generated: false}], quoted: "`locklab`.`counters`", is_view: false}, row: ["1", "0"], count: -1}
          - &16 {table: *5, row: ["1", "2"], count: 1}
          - {table: &7 {name: orders, columns: [{name: id, is_key: true, data_type: bigint, is_generated: false}, *6], quoted: "`locklab`.`orders`", is_view: false}, row: ["3", "0"], count: 1}
          - {table: *7, row: ["4", "0"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &17 [15501, 16017, 20076, 26079, 32919, 33655, 34003, 35171, 36107, 36483, 38113, 38115, 38529, 38895, 38949, 41685, 42043, 43603, 43823, 44343, 45773, 46579]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &24
        - {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Ended: A}]
        trace: [&25 [{id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: *10, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: *11, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &26 [*12, *13]
        endings: *14
        logs: {}
        state:
          clock: {start: 1798793751.221532, length: 0.33557939529418945}
          changes:
          - *15
          - *16
          - {table: *7, row: ["5", "0"], count: 1}
          - {table: *7, row: ["6", "0"], count: 1}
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
        endings: *14
        logs: {}
        state:
          clock: {start: 1798793751.6679657, length: 0.33130502700805664}
          changes:
          - *15
          - *16
          - {table: *7, row: ["7", "0"], count: 1}
          - {table: *7, row: ["8", "0"], count: 1}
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
            plan: {order: [A, B], pauses: [*11], swaps_workers: false}
            fault: null
            steps: *19
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace: [*23, [{id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: *22
            endings: *14
            logs: {}
            state:
              clock: {start: 1798793752.2635872, length: 0.4541020393371582}
              changes:
              - *15
              - *16
              - {table: *7, row: ["10", "0"], count: 1}
              - {table: *7, row: ["9", "0"], count: 1}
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
            plan: {order: [B, A], pauses: [*9], swaps_workers: false}
            fault: null
            steps: *24
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 1}, {Ended: B}]
            trace: [*25, [{id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *9, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: *26
            endings: *14
            logs: {}
            state:
              clock: {start: 1798793752.8036537, length: 0.3373401165008545}
              changes:
              - *15
              - *16
              - {table: *7, row: ["11", "0"], count: 1}
              - {table: *7, row: ["12", "0"], count: 1}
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
          count: 2
    follow_ups: []
  unchecked: []
  independent: []
  aborted: null
