Checked:
  testbed: {versions: [MariaDB 10.11.14, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, bottleneck: null, refusals: null}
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
    progress: {coverage: {run: [6, 0], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &23 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &24
        - {slot: A, statement: &2 {Sql: [[UPDATE counters SET n = n + 1 WHERE id = 1, []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: &3 {Sql: [[SELECT n FROM counters WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &6 {Rows: {columns: [n], first: ["1"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: &7 {Sql: [['INSERT INTO counters VALUES (3, 0)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &8 {Rows: {columns: [n], first: ["2"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &9 {Sql: [['INSERT INTO counters VALUES (4, 0)', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &25 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}]
        trace: &26
        - &28 [{id: &14 {actor: A, label: 1393069336, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &29 [{id: &15 {actor: A, label: 1487150052, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &30 [{id: &16 {actor: A, label: 1164343597, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &17 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &10 {actor: B, label: 1393069336, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &11 {actor: B, label: 1487150052, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: &12 {actor: B, label: 1164343597, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: &13 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: &27 [&19 {slot: A, request: POST /shared_maximum/fixed, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'null'}, &18 {slot: B, request: POST /shared_maximum/fixed, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'null'}]
        endings: &20 {A: &4 {has_succeeded: true, exit: {Code: 0}, stdout: 'null', stderr: ""}, B: *4}
        logs: {}
        state:
          clock: {start: 1799142325.022684, length: 0.5088527202606201}
          changes: &21
          - {table: &5 {name: counters, columns: [{name: id, is_key: true, data_type: int, is_generated: false}, {name: n, is_key: false, data_type: int, is_generated: false}], quoted: "`locklab`.`counters`", is_view: false}, row: ["1", "0"], count: -1}
          - {table: *5, row: ["1", "2"], count: 1}
          - {table: *5, row: ["3", "0"], count: 1}
          - {table: *5, row: ["4", "0"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &22 [15812, 17576, 19818, 29186, 33207, 33345, 33589, 33843, 35209, 36843, 37749, 37943, 38509, 38963, 39697, 40279, 40619, 41291, 43239, 43863, 44149, 44345]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &31
        - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *6, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *7, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}]
        trace:
        - &32 [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &33 [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &34 [{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *14, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *15, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: *16, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: *17, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: &35 [*18, *19]
        endings: *20
        logs: {}
        state:
          clock: {start: 1799142325.8087437, length: 0.5433211326599121}
          changes: *21
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *22
          delay_queues: []
          has_unread_keys: false
      - plan: *23
        fault: null
        steps: *24
        events: *25
        trace: *26
        reached: 0
        exchanges: *27
        endings: *20
        logs: {}
        state:
          clock: {start: 1799142326.512856, length: 0.5910444259643555}
          changes: *21
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *22
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*17], swaps_workers: false}
            fault: null
            steps: *24
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Waited: 4}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}]
            trace:
            - *28
            - *29
            - *30
            - [{id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *17, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            - [{id: *11, position: 1, pauses_before: 1, is_uncontended: true}, 5]
            - [{id: *12, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: *13, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: *27
            endings: *20
            logs: {}
            state:
              clock: {start: 1799142327.2868326, length: 0.48009347915649414}
              changes: *21
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *22
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 3
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*13], swaps_workers: false}
            fault: null
            steps: *31
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Waited: 4}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace:
            - *32
            - *33
            - *34
            - [{id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *13, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            - [{id: *15, position: 1, pauses_before: 1, is_uncontended: true}, 5]
            - [{id: *16, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: *17, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: *35
            endings: *20
            logs: {}
            state:
              clock: {start: 1799142329.9262366, length: 0.6520495414733887}
              changes: *21
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *22
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 3
    follow_ups: []
  unchecked: []
  independent: []
  aborted: null
