Checked:
  testbed: {versions: [MariaDB 10.11.14, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, bottleneck: null, refusals: null}
  catalog: {tables: [orders, parcels], indirect: [], routines: [], committing: [], compound: [], notifying: [], triggered: [], deferred: {}, unique: {orders: ["1:id"], parcels: ["1:id"]}, cascading: [], neighbours: {}, is_mutable: false}
  recording: null
  requests: []
  pairs:
  - operations: [null, false]
    progress: {coverage: {run: [10, 18], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &35 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &36
        - &39 {slot: A, statement: &16 {Sql: [[SELECT order_id FROM parcels WHERE id = 1, []]]}, preamble: &2 [SET TRANSACTION ISOLATION LEVEL READ COMMITTED], session: {Sql: 1}, stage: Delivered, reply: &3 {Rows: {columns: [order_id], first: ["7"], count: 1}}, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &40 {slot: A, statement: &4 {Sql: [[SELECT id FROM orders WHERE id = 7 FOR UPDATE, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &5 {Rows: {columns: [id], first: ["7"], count: 1}}, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &45 {slot: A, statement: &17 {Sql: [[UPDATE parcels SET state = 'delivered' WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &48 {slot: A, statement: &6 {Sql: [[SELECT state FROM parcels WHERE order_id = 7, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &14 {Rows: {columns: [state], first: ["'delivered'"], count: 3, later: 1968545158}}, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &49 {slot: A, statement: &15 {Sql: [[UPDATE orders SET state = 'partial' WHERE id = 7, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &46 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &41 {slot: B, statement: &12 {Sql: [[SELECT order_id FROM parcels WHERE id = 2, []]]}, preamble: *2, session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &42 {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &43 {slot: B, statement: &13 {Sql: [[UPDATE parcels SET state = 'delivered' WHERE id = 2, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &50 {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &18 {Rows: {columns: [state], first: ["'delivered'"], count: 3, later: 842733914}}, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &51 {slot: B, statement: &19 {Sql: [[UPDATE orders SET state = 'complete' WHERE id = 7, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &44 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &37 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
        trace: &38
        - &47 [{id: &26 {actor: A, label: 2603632587, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &52 [{id: &27 {actor: A, label: 1557254841, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &28 {actor: A, label: 104753605, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &29 {actor: A, label: 2723702985, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &30 {actor: A, label: 1073083168, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: &31 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [{id: &20 {actor: B, label: 2603632587, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: &21 {actor: B, label: 1557254841, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: &22 {actor: B, label: 104753605, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - [{id: &23 {actor: B, label: 2723702985, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        - [{id: &24 {actor: B, label: 1073083168, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 10]
        - [{id: &25 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 11]
        reached: 0
        exchanges: []
        endings: &32 {A: &7 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: *7}
        logs: {}
        state:
          clock: {start: 1799077462.9009929, length: 0.5257155895233154}
          changes: &33
          - {table: &8 {name: orders, columns: [&9 {name: id, is_key: true, data_type: int, is_generated: false}, &10 {name: state, is_key: false, data_type: varchar, is_generated: false}], quoted: "`locklab`.`orders`", is_view: false}, row: ["7", complete], count: 1}
          - {table: *8, row: ["7", open], count: -1}
          - table: &11
              name: parcels
              columns: [*9, {name: order_id, is_key: false, data_type: int, is_generated: false}, *10]
              quoted: "`locklab`.`parcels`"
              is_view: false
            row: ["1", "7", delivered]
            count: 1
          - table: *11
            row: ["1", "7", sent]
            count: -1
          - table: *11
            row: ["2", "7", delivered]
            count: 1
          - table: *11
            row: ["2", "7", sent]
            count: -1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &34 [12249, 14890, 23929, 24308, 33395, 33965, 34043, 35511, 36081, 36113, 36739, 38849, 39029, 39653, 40801, 40889, 41775, 41833, 43365, 43891, 44227, 45095]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: *12, preamble: *2, session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *13, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *14, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *15, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *16, preamble: *2, session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *17, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *18, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *19, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: A}]
        trace:
        - [&59 {id: *20, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [&65 {id: *21, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *22, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *23, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *24, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: *25, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [{id: *26, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: *27, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: *28, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - [{id: *29, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        - [{id: *30, position: 1, pauses_before: 0, is_uncontended: true}, 10]
        - [{id: *31, position: 1, pauses_before: 0, is_uncontended: true}, 11]
        reached: 0
        exchanges: []
        endings: *32
        logs: {}
        state:
          clock: {start: 1799077463.453, length: 0.5115044116973877}
          changes: *33
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *34
          delay_queues: []
          has_unread_keys: false
      - plan: *35
        fault: null
        steps: *36
        events: *37
        trace: *38
        reached: 0
        exchanges: []
        endings: *32
        logs: {}
        state:
          clock: {start: 1799077462.341093, length: 0.5233421325683594}
          changes: *33
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *34
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*27], swaps_workers: false}
            fault: null
            steps:
            - *39
            - *40
            - *41
            - *42
            - *43
            - &60 {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *14, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &61 {slot: B, statement: *15, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *44
            - *45
            - &62 {slot: A, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *18, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &63 {slot: A, statement: *19, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *46
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 1}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: A}]
            trace:
            - *47
            - [&53 {id: *20, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&54 {id: *21, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *22, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *23, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *24, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *25, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [{id: *27, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&55 {id: *28, position: 0, pauses_before: 1, is_uncontended: true}, 8]
            - [&56 {id: *29, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            - [&57 {id: *30, position: 0, pauses_before: 1, is_uncontended: true}, 10]
            - [&58 {id: *31, position: 0, pauses_before: 1, is_uncontended: true}, 11]
            reached: 1
            exchanges: []
            endings: *32
            logs: {}
            state:
              clock: {start: 1799077464.2449794, length: 0.5572018623352051}
              changes: *33
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *34
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 6
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*28], swaps_workers: false}
            fault: null
            steps:
            - *39
            - *40
            - *45
            - *41
            - *42
            - *48
            - *49
            - *46
            - *43
            - *50
            - *51
            - *44
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Waited: 4}, {Answered: 2}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 4}, {Ended: A}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
            trace:
            - *47
            - *52
            - [*53, 3]
            - [*54, 4]
            - [*55, 2]
            - [*56, 5]
            - [*57, 6]
            - [*58, 7]
            - [{id: *22, position: 1, pauses_before: 1, is_uncontended: true}, 8]
            - [{id: *23, position: 1, pauses_before: 1, is_uncontended: true}, 9]
            - [{id: *24, position: 1, pauses_before: 1, is_uncontended: true}, 10]
            - [{id: *25, position: 1, pauses_before: 1, is_uncontended: true}, 11]
            reached: 1
            exchanges: []
            endings: *32
            logs: {}
            state:
              clock: {start: 1799077464.8270748, length: 0.5528743267059326}
              changes: *33
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *34
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 8
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*21], swaps_workers: false}
            fault: null
            steps:
            - *39
            - *41
            - *42
            - *40
            - *45
            - *48
            - *49
            - *46
            - *43
            - *50
            - *51
            - *44
            events: [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}, {Answered: 2}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
            trace:
            - &64 [*59, 1]
            - &66 [{id: *26, position: 1, pauses_before: 1, is_uncontended: false}, 0]
            - [&67 {id: *27, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *28, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *29, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *30, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *31, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [{id: *21, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [&68 {id: *22, position: 0, pauses_before: 1, is_uncontended: true}, 8]
            - [&69 {id: *23, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            - [&70 {id: *24, position: 0, pauses_before: 1, is_uncontended: true}, 10]
            - [&71 {id: *25, position: 0, pauses_before: 1, is_uncontended: true}, 11]
            reached: 1
            exchanges: []
            endings: *32
            logs: {}
            state:
              clock: {start: 1799077467.0534627, length: 0.4202759265899658}
              changes: *33
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *34
              delay_queues: []
              has_unread_keys: false
          number: 6
          replays: []
          controls: []
          has_late_job: false
          count: 6
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*22], swaps_workers: false}
            fault: null
            steps:
            - *39
            - *41
            - *42
            - *43
            - *40
            - *60
            - *61
            - *44
            - *45
            - *62
            - *63
            - *46
            events: [{Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 0}, {Waited: 4}, {Answered: 3}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 4}, {Ended: B}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: A}]
            trace:
            - *64
            - [*65, 2]
            - *66
            - [*67, 4]
            - [*68, 3]
            - [*69, 5]
            - [*70, 6]
            - [*71, 7]
            - [{id: *28, position: 1, pauses_before: 1, is_uncontended: true}, 8]
            - [{id: *29, position: 1, pauses_before: 1, is_uncontended: true}, 9]
            - [{id: *30, position: 1, pauses_before: 1, is_uncontended: true}, 10]
            - [{id: *31, position: 1, pauses_before: 1, is_uncontended: true}, 11]
            reached: 1
            exchanges: []
            endings: *32
            logs: {}
            state:
              clock: {start: 1799077467.4995813, length: 0.6201274394989014}
              changes: *33
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *34
              delay_queues: []
              has_unread_keys: false
          number: 7
          replays: []
          controls: []
          has_late_job: false
          count: 8
    follow_ups: []
  unchecked: []
  independent: []
  aborted: null
