Checked:
  testbed: {versions: [MariaDB 10.11.14, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, bottleneck: null, refusals: null}
  catalog: {tables: [orders, parcels], indirect: [], routines: [], committing: [], compound: [], notifying: [], triggered: [], deferred: {}, unique: {orders: ["1:id"], parcels: ["1:id"]}, cascading: [], neighbours: {}, is_mutable: false}
  recording: null
  requests: []
  pairs:
  - operations: [null, false]
    progress: {coverage: {run: [10, 0], missed: [0, 0], pending: [0, 18]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &35 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &36
        - &77 {slot: A, statement: &16 {Sql: [[SELECT order_id FROM parcels WHERE id = 1, []]]}, preamble: &2 [SET TRANSACTION ISOLATION LEVEL REPEATABLE READ], session: {Sql: 1}, stage: Delivered, reply: &3 {Rows: {columns: [order_id], first: ["7"], count: 1}}, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &81 {slot: A, statement: &4 {Sql: [[SELECT id FROM orders WHERE id = 7 FOR UPDATE, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &5 {Rows: {columns: [id], first: ["7"], count: 1}}, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &83 {slot: A, statement: &17 {Sql: [[UPDATE parcels SET state = 'delivered' WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &84 {slot: A, statement: &6 {Sql: [[SELECT state FROM parcels WHERE order_id = 7, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &14 {Rows: {columns: [state], first: ["'delivered'"], count: 3, later: 1968545158}}, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: &15 {Sql: [[UPDATE orders SET state = 'partial' WHERE id = 7, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &85 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &78 {slot: B, statement: &12 {Sql: [[SELECT order_id FROM parcels WHERE id = 2, []]]}, preamble: *2, session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &79 {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &80 {slot: B, statement: &13 {Sql: [[UPDATE parcels SET state = 'delivered' WHERE id = 2, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &18 {Rows: {columns: [state], first: ["'delivered'"], count: 3, later: 842733914}}, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &19 {Sql: [[UPDATE orders SET state = 'complete' WHERE id = 7, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &82 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &37 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
        trace: &38
        - [&53 {id: &26 {actor: A, label: 2603632587, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [&67 {id: &27 {actor: A, label: 1557254841, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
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
          clock: {start: 1799077462.9087605, length: 0.5346014499664307}
          changes: &33
          - {table: &8 {name: orders, columns: [&9 {name: id, is_key: true, data_type: int, is_generated: false}, &10 {name: state, is_key: false, data_type: varchar, is_generated: false}], quoted: "`locklab`.`orders`", is_view: false}, row: ["7", complete], count: 1}
          - &54 {table: *8, row: ["7", open], count: -1}
          - &55
            table: &11
              name: parcels
              columns: [*9, {name: order_id, is_key: false, data_type: int, is_generated: false}, *10]
              quoted: "`locklab`.`parcels`"
              is_view: false
            row: ["1", "7", delivered]
            count: 1
          - &56
            table: *11
            row: ["1", "7", sent]
            count: -1
          - &57
            table: *11
            row: ["2", "7", delivered]
            count: 1
          - &58
            table: *11
            row: ["2", "7", sent]
            count: -1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &34 [18841, 22655, 24708, 29446, 32787, 33057, 33379, 33743, 34469, 34777, 35695, 37289, 37953, 38365, 39907, 40441, 40791, 42709, 43609, 45215, 45241, 46759]
          delay_queues: []
          has_unread_keys: false
      - plan: &39 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &40
        - &43 {slot: B, statement: *12, preamble: *2, session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &46 {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &47 {slot: B, statement: *13, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &48 {slot: B, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *14, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &49 {slot: B, statement: *15, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &50 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &44 {slot: A, statement: *16, preamble: *2, session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &45 {slot: A, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &51 {slot: A, statement: *17, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *18, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *19, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &52 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &41 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: A}]
        trace: &42
        - &76 [&86 {id: *20, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [&87 {id: *21, position: 0, pauses_before: 0, is_uncontended: false}, 1]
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
          clock: {start: 1799077463.4595366, length: 0.5187194347381592}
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
          clock: {start: 1799077462.3465974, length: 0.5390644073486328}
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
      - Reference:
          plan: *39
          fault: null
          steps: *40
          events: *41
          trace: *42
          reached: 0
          exchanges: []
          endings: *32
          logs: {}
          state:
            clock: {start: 1799077464.8151937, length: 0.6365668773651123}
            changes: *33
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *34
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *35
          fault: null
          steps: *36
          events: *37
          trace: *38
          reached: 0
          exchanges: []
          endings: *32
          logs: {}
          state:
            clock: {start: 1799077465.5046628, length: 0.6622555255889893}
            changes: *33
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *34
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &59 {order: [A, B], pauses: [*27], swaps_workers: false}
            fault: null
            steps: &60
            - *43
            - *44
            - *45
            - *46
            - *47
            - *48
            - *49
            - *50
            - *51
            - &64 {slot: A, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *14, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *15, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &65 {Written: {matched: 1, changed: 0}}, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *52
            events: &61 [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 2}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: A}]
            trace: &62
            - &66 [*53, 1]
            - &68 [{id: *20, position: 1, pauses_before: 1, is_uncontended: false}, 0]
            - [&69 {id: *21, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *22, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *23, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *24, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *25, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [{id: *27, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [&70 {id: *28, position: 0, pauses_before: 1, is_uncontended: true}, 8]
            - [&71 {id: *29, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            - [&72 {id: *30, position: 0, pauses_before: 1, is_uncontended: true}, 10]
            - [&73 {id: *31, position: 0, pauses_before: 1, is_uncontended: true}, 11]
            reached: 1
            exchanges: []
            endings: *32
            logs: {}
            state:
              clock: {start: 1799077464.2369974, length: 0.5507726669311523}
              changes: &63
              - *54
              - {table: *8, row: ["7", partial], count: 1}
              - *55
              - *56
              - *57
              - *58
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *34
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *59
            fault: null
            steps: *60
            events: *61
            trace: *62
            reached: 1
            exchanges: []
            endings: *32
            logs: {}
            state:
              clock: {start: 1799077466.2393897, length: 0.595109224319458}
              changes: *63
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *34
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 1], {opener: *26, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*28], swaps_workers: false}
            fault: null
            steps:
            - *43
            - *44
            - *45
            - *51
            - *46
            - *64
            - &74 {slot: A, statement: *15, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *52
            - *47
            - *48
            - &75 {slot: B, statement: *15, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *65, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *50
            events: [{Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 0}, {Waited: 4}, {Answered: 3}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 4}, {Ended: A}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
            trace:
            - *66
            - [*67, 2]
            - *68
            - [*69, 4]
            - [*70, 3]
            - [*71, 5]
            - [*72, 6]
            - [*73, 7]
            - [{id: *22, position: 1, pauses_before: 1, is_uncontended: true}, 8]
            - [{id: *23, position: 1, pauses_before: 1, is_uncontended: true}, 9]
            - [{id: *24, position: 1, pauses_before: 1, is_uncontended: true}, 10]
            - [{id: *25, position: 1, pauses_before: 1, is_uncontended: true}, 11]
            reached: 1
            exchanges: []
            endings: *32
            logs: {}
            state:
              clock: {start: 1799077466.8530767, length: 0.6562798023223877}
              changes: *63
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
          count: 4
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*21], swaps_workers: false}
            fault: null
            steps:
            - *43
            - *46
            - *44
            - *45
            - *51
            - *64
            - *74
            - *52
            - *47
            - *48
            - *75
            - *50
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}, {Answered: 1}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
            trace:
            - *76
            - [&88 {id: *26, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&89 {id: *27, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *28, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *29, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *30, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *31, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [{id: *21, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&90 {id: *22, position: 0, pauses_before: 1, is_uncontended: true}, 8]
            - [&91 {id: *23, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            - [&92 {id: *24, position: 0, pauses_before: 1, is_uncontended: true}, 10]
            - [&93 {id: *25, position: 0, pauses_before: 1, is_uncontended: true}, 11]
            reached: 1
            exchanges: []
            endings: *32
            logs: {}
            state:
              clock: {start: 1799077469.2570872, length: 0.5412945747375488}
              changes: *63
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
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*22], swaps_workers: false}
            fault: null
            steps:
            - *77
            - *78
            - *79
            - *80
            - *81
            - {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *14, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *15, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *82
            - *83
            - *84
            - {slot: A, statement: *15, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *65, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *85
            events: [{Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 0}, {Waited: 4}, {Answered: 3}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 4}, {Ended: B}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: A}]
            trace:
            - [*86, 1]
            - [*87, 2]
            - [*88, 0]
            - [*89, 4]
            - [*90, 3]
            - [*91, 5]
            - [*92, 6]
            - [*93, 7]
            - [{id: *28, position: 1, pauses_before: 1, is_uncontended: true}, 8]
            - [{id: *29, position: 1, pauses_before: 1, is_uncontended: true}, 9]
            - [{id: *30, position: 1, pauses_before: 1, is_uncontended: true}, 10]
            - [{id: *31, position: 1, pauses_before: 1, is_uncontended: true}, 11]
            reached: 1
            exchanges: []
            endings: *32
            logs: {}
            state:
              clock: {start: 1799077469.816144, length: 0.5890548229217529}
              changes: *63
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
          count: 4
    follow_ups: [[race, 1, {window_end: COMMIT, sources: {was_tried: true, traces: [[*26, [&94 {file: parcels.py, line: 26, function: null, is_package: false}]], [*29, [&95 {file: parcels.py, line: 30, function: null, is_package: false}]]], naming_table: [[2603632587, *94], [2723702985, *95]]}, fix: Untried}]]
  unchecked: []
  independent: []
  aborted: null
