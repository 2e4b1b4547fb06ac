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
    progress: {coverage: {run: [4, 0], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &15 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &16
        - &22 {slot: A, statement: &1 {Sql: [[SELECT stock FROM items WHERE id = 1 FOR UPDATE, []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &3 {Rows: {columns: [stock], first: ["1"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &23 {slot: A, statement: &4 {Sql: [['UPDATE items SET stock = stock - 1, updated_at = now() WHERE id = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &5 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &25 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &24 {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &6 {Rows: {columns: [stock], first: ["0"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &26 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &17 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Ended: B}]
        trace: &18
        - &27 [{id: &9 {actor: A, label: 4272199079, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: &21 {actor: A, label: 678607560, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &10 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &7 {actor: B, label: 4272199079, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: &8 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        reached: 0
        exchanges: &19 [{slot: A, request: POST /timestamp/fixed, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [49]}, {slot: B, request: POST /timestamp/fixed, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'false'}]
        endings: &20 {A: &12 {has_succeeded: true, exit: {Code: 0}, stdout: "1", stderr: ""}, B: &11 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
        logs: {}
        state:
          clock: {start: 1798793215.0350053, length: 0.5531120300292969}
          changes:
          - table: &2
              name: items
              columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: updated_at, is_key: false, data_type: "", is_generated: false}]
              quoted: public.items
              is_view: false
            row: ["1", "0", "2027-01-01 08:46:55.244508"]
            count: 1
          - &13
            table: *2
            row: ["1", "1", null]
            count: -1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &14 [13950, 17239, 17647, 20382, 34951, 35815, 35991, 36615, 37769, 39047, 39695, 39807, 41603, 41941, 42453, 43793, 44177, 44379, 44945, 45143, 45581, 46323]
          delay_queues: []
          has_unread_keys: false
      - plan: &28 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &29
        - &35 {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &36 {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &38 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &37 {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &39 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &30 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Ended: A}]
        trace: &31
        - &40 [{id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: &34 {actor: B, label: 678607560, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *9, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: *10, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        reached: 0
        exchanges: &32 [{slot: B, request: POST /timestamp/fixed, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [49]}, {slot: A, request: POST /timestamp/fixed, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'false'}]
        endings: &33 {A: *11, B: *12}
        logs: {}
        state:
          clock: {start: 1798793215.7013097, length: 0.8607969284057617}
          changes:
          - table: *2
            row: ["1", "0", "2027-01-01 08:46:55.911193"]
            count: 1
          - *13
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *14
          delay_queues: []
          has_unread_keys: false
      - plan: *15
        fault: null
        steps: *16
        events: *17
        trace: *18
        reached: 0
        exchanges: *19
        endings: *20
        logs: {}
        state:
          clock: {start: 1798793216.6487067, length: 0.5070016384124756}
          changes:
          - table: *2
            row: ["1", "0", "2027-01-01 08:46:56.772727"]
            count: 1
          - *13
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *14
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*21], swaps_workers: false}
            fault: null
            steps:
            - *22
            - *23
            - *24
            - *25
            - *26
            events: [{Answered: 0}, {Paused: 1}, {Waited: 2}, {Answered: 1}, {Answered: 3}, {Answered: 2}, {Ended: A}, {Answered: 4}, {Ended: B}]
            trace:
            - *27
            - [{id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *21, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *10, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            - [{id: *8, position: 1, pauses_before: 1, is_uncontended: true}, 4]
            reached: 1
            exchanges: *19
            endings: *20
            logs: {}
            state:
              clock: {start: 1798793217.2858725, length: 0.5935297012329102}
              changes:
              - table: *2
                row: ["1", "0", "2027-01-01 08:46:57.423583"]
                count: 1
              - *13
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *14
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Reference:
          plan: *28
          fault: null
          steps: *29
          events: *30
          trace: *31
          reached: 0
          exchanges: *32
          endings: *33
          logs: {}
          state:
            clock: {start: 1798793219.3992815, length: 0.2693004608154297}
            changes:
            - table: *2
              row: ["1", "0", "2027-01-01 08:46:59.486633"]
              count: 1
            - *13
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *14
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*34], swaps_workers: false}
            fault: null
            steps:
            - *35
            - *36
            - *37
            - *38
            - *39
            events: [{Answered: 0}, {Paused: 1}, {Waited: 2}, {Answered: 1}, {Answered: 3}, {Answered: 2}, {Ended: B}, {Answered: 4}, {Ended: A}]
            trace:
            - *40
            - [{id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *34, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *8, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            - [{id: *10, position: 1, pauses_before: 1, is_uncontended: true}, 4]
            reached: 1
            exchanges: *32
            endings: *33
            logs: {}
            state:
              clock: {start: 1798793218.879828, length: 0.4501521587371826}
              changes:
              - table: *2
                row: ["1", "0", "2027-01-01 08:46:59.005601"]
                count: 1
              - *13
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *14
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
