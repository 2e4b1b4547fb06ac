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
        - &24 {slot: A, statement: &1 {Sql: [[INSERT INTO orders (n) SELECT 1 WHERE NOT EXISTS (SELECT FROM orders), []]]}, preamble: [BEGIN ISOLATION LEVEL SERIALIZABLE], session: {Sql: 1}, stage: Delivered, reply: &2 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &35 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [BEGIN ISOLATION LEVEL SERIALIZABLE], session: {Sql: 2}, stage: Delivered, reply: &3 {Written: {matched: 0, changed: 0}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &25 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &14 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Ended: B}]
        trace: &15 [&26 [{id: &6 {actor: A, label: 349812283, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &7 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &4 {actor: B, label: 349812283, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: &5 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &16 [&34 {slot: A, request: POST /not_exists/fixed, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'true'}, &33 {slot: B, request: POST /not_exists/fixed, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'false'}]
        endings: &17 {A: &9 {has_succeeded: true, exit: {Code: 0}, stdout: 'true', stderr: ""}, B: &8 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
        logs: {}
        state:
          clock: {start: 1798793513.3881154, length: 0.3533205986022949}
          changes: [{table: &10 {name: orders, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: n, is_key: false, data_type: "", is_generated: false}], quoted: public.orders, is_view: false}, row: ["2", "1"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &11 [12798, 15251, 26233, 27665, 32895, 33681, 33929, 34213, 35881, 35895, 36297, 38753, 39177, 39817, 40403, 41115, 43053, 43203, 43351, 44671, 45081, 45609]
          delay_queues: []
          has_unread_keys: false
      - plan: &18 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &19
        - &29 {slot: B, statement: *1, preamble: [BEGIN ISOLATION LEVEL SERIALIZABLE], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &40 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [BEGIN ISOLATION LEVEL SERIALIZABLE], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &31 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &20 [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Ended: A}]
        trace: &21 [&32 [{id: *4, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: *5, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: *6, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: *7, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &22 [&28 {slot: B, request: POST /not_exists/fixed, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'true'}, &27 {slot: A, request: POST /not_exists/fixed, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'false'}]
        endings: &23 {A: *8, B: *9}
        logs: {}
        state:
          clock: {start: 1798793513.7719657, length: 0.453279972076416}
          changes: [{table: *10, row: ["3", "1"], count: 1}]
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
          clock: {start: 1798793514.3233829, length: 0.3567183017730713}
          changes: [{table: *10, row: ["4", "1"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *11
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *18
          fault: null
          steps: *19
          events: *20
          trace: *21
          reached: 0
          exchanges: *22
          endings: *23
          logs: {}
          state:
            clock: {start: 1798793515.43687, length: 0.5360910892486572}
            changes: [{table: *10, row: ["7", "1"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *11
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*7], swaps_workers: false}
            fault: null
            steps:
            - *24
            - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &30 {Error: {message: could not serialize access due to read/write dependencies among transactions, conflict: Serialization}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &36 {slot: B, statement: *1, preamble: [BEGIN ISOLATION LEVEL SERIALIZABLE], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *25
            - {slot: A, statement: *1, preamble: [BEGIN ISOLATION LEVEL SERIALIZABLE], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Ended: A}]
            trace:
            - *26
            - &37 [{id: *4, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *5, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *7, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: &43 {actor: A, label: 349812283, occurrence: 1}, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            - [{id: &44 {actor: A, label: 860606716, occurrence: 1}, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: [*27, *28]
            endings: *23
            logs: {}
            state:
              clock: {start: 1798793514.852359, length: 0.49686312675476074}
              changes: [{table: *10, row: ["6", "1"], count: 1}]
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
            steps:
            - *29
            - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *30, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &41 {slot: A, statement: *1, preamble: [BEGIN ISOLATION LEVEL SERIALIZABLE], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *31
            - {slot: B, statement: *1, preamble: [BEGIN ISOLATION LEVEL SERIALIZABLE], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Ended: B}]
            trace:
            - *32
            - &42 [{id: *6, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *5, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: &38 {actor: B, label: 349812283, occurrence: 1}, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            - [{id: &39 {actor: B, label: 860606716, occurrence: 1}, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: [*33, *34]
            endings: *17
            logs: {}
            state:
              clock: {start: 1798793516.0800312, length: 0.3496863842010498}
              changes: [{table: *10, row: ["9", "1"], count: 1}]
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
            plan: {order: [A, B], pauses: [*7, *5], swaps_workers: false}
            fault: null
            steps:
            - *24
            - *35
            - *36
            - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *30, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *1, preamble: [BEGIN ISOLATION LEVEL SERIALIZABLE], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 3, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 3, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}]
            trace:
            - *26
            - *37
            - [{id: *7, position: 0, pauses_before: 2, is_uncontended: false}, 1]
            - [{id: *5, position: 1, pauses_before: 2, is_uncontended: true}, 3]
            - [{id: *38, position: 1, pauses_before: 2, is_uncontended: true}, 4]
            - [{id: *39, position: 1, pauses_before: 2, is_uncontended: true}, 5]
            reached: 2
            exchanges: *16
            endings: *17
            logs: {}
            state:
              clock: {start: 1798793516.4783998, length: 0.2960796356201172}
              changes: [{table: *10, row: ["10", "1"], count: 1}]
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
            plan: {order: [B, A], pauses: [*5, *7], swaps_workers: false}
            fault: null
            steps:
            - *29
            - *40
            - *41
            - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *30, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *1, preamble: [BEGIN ISOLATION LEVEL SERIALIZABLE], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 3, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 3, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}]
            trace:
            - *32
            - *42
            - [{id: *5, position: 0, pauses_before: 2, is_uncontended: false}, 1]
            - [{id: *7, position: 1, pauses_before: 2, is_uncontended: true}, 3]
            - [{id: *43, position: 1, pauses_before: 2, is_uncontended: true}, 4]
            - [{id: *44, position: 1, pauses_before: 2, is_uncontended: true}, 5]
            reached: 2
            exchanges: *22
            endings: *23
            logs: {}
            state:
              clock: {start: 1798793516.827826, length: 0.5363988876342773}
              changes: [{table: *10, row: ["12", "1"], count: 1}]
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
