Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, bottleneck: null, refusals: null}
  catalog: {tables: [orders], indirect: [], routines: [], committing: [], compound: [], notifying: [], triggered: [], deferred: {}, unique: {orders: ["1:id"]}, cascading: [], neighbours: {}, is_mutable: false}
  recording: null
  requests: []
  pairs:
  - operations: [null, false]
    progress: {coverage: {run: [4, 2], missed: [0, 0], pending: [0, 2]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &14 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &15
        - &22 {slot: A, statement: &1 {Sql: [[SELECT is_paid FROM orders WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &4 {Rows: {columns: [is_paid], first: ["'f'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: &5 {Sql: [[UPDATE orders SET is_paid = true WHERE id = 1, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &6 {Written: {matched: 1, changed: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: &7 {Redis: {name: INCRBY, text: 'INCRBY points:7 30', arguments: [!bytes 'points:7', [51, 48]], keys: [[INCRBY, !bytes 'points:7']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "30"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [], session: {Sql: 4}, stage: Delivered, reply: &8 {Rows: {columns: [is_paid], first: ["'t'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &16 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Ended: B}]
        trace: &17 [&23 [&37 {id: &10 {actor: A, label: 3036834727, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], [&24 {id: &35 {actor: A, label: 1028787287, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [&25 {id: &40 {actor: A, label: 1666691920, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2], [&26 {id: &9 {actor: B, label: 3036834727, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: []
        endings: &11 {A: &2 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: *2}
        logs: {}
        state:
          clock: {start: 1799460948.0975595, length: 1.7785890102386475}
          changes: &12
          - table: &3
              name: orders
              columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: is_paid, is_key: false, data_type: "", is_generated: false}, {name: price, is_key: false, data_type: "", is_generated: false}]
              quoted: public.orders
              is_view: false
            row: ["1", f, "30"]
            count: -1
          - table: *3
            row: ["1", t, "30"]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &13 [23844, 25262, 26545, 29322, 33505, 34681, 35191, 35387, 36791, 38839, 39727, 40783, 41627, 41833, 42161, 42785, 44223, 44671, 45335, 45499, 45689, 45805]
          delay_queues: []
          has_unread_keys: false
      - plan: &18 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &19
        - &30 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *7, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "30"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *8, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &20 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Ended: A}]
        trace: &21 [&31 [{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 0], [&32 {id: &38 {actor: B, label: 1028787287, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [&33 {id: &39 {actor: B, label: 1666691920, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2], [&34 {id: *10, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: []
        endings: *11
        logs: {}
        state:
          clock: {start: 1799460949.9836285, length: 1.5078928470611572}
          changes: *12
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *13
          delay_queues: []
          has_unread_keys: false
      - plan: *14
        fault: null
        steps: *15
        events: *16
        trace: *17
        reached: 0
        exchanges: []
        endings: *11
        logs: {}
        state:
          clock: {start: 1799460945.9476976, length: 1.9889318943023682}
          changes: *12
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *13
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
          exchanges: []
          endings: *11
          logs: {}
          state:
            clock: {start: 1799460953.8667247, length: 1.4136857986450195}
            changes: *12
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *13
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *14
          fault: null
          steps: *15
          events: *16
          trace: *17
          reached: 0
          exchanges: []
          endings: *11
          logs: {}
          state:
            clock: {start: 1799460955.4035792, length: 1.345200777053833}
            changes: *12
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *13
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *18
          fault: null
          steps: *19
          events: *20
          trace: *21
          reached: 0
          exchanges: []
          endings: *11
          logs: {}
          state:
            clock: {start: 1799460956.8594325, length: 1.9856972694396973}
            changes: *12
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *13
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *14
          fault: null
          steps: &27
          - *22
          - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &36 {slot: A, statement: *5, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *6, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &46 {slot: A, statement: *7, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "30"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: &28 [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 1}, {Ended: B}]
          trace: &29 [*23, &48 [*24, 2], [*25, 3], [*26, 1]]
          reached: 0
          exchanges: []
          endings: *11
          logs: {}
          state:
            clock: {start: 1799460959.1221035, length: 0.9923887252807617}
            changes: *12
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *13
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *14
          fault: null
          steps: *15
          events: *16
          trace: *17
          reached: 0
          exchanges: []
          endings: *11
          logs: {}
          state:
            clock: {start: 1799460960.257689, length: 2.606194019317627}
            changes: *12
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *13
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *14
          fault: null
          steps: *27
          events: *28
          trace: *29
          reached: 0
          exchanges: []
          endings: *11
          logs: {}
          state:
            clock: {start: 1799460963.0715835, length: 1.4283173084259033}
            changes: *12
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *13
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *18
          fault: null
          steps: &52
          - *30
          - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &51 {slot: B, statement: *5, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *6, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *7, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "30"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Ended: A}]
          trace: [*31, &53 [*32, 2], [*33, 3], [*34, 1]]
          reached: 0
          exchanges: []
          endings: *11
          logs: {}
          state:
            clock: {start: 1799460964.642784, length: 1.493013620376587}
            changes: *12
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *13
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &41 {order: [A, B], pauses: [*35], swaps_workers: false}
            fault: null
            steps: &42
            - *30
            - &45 {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *36
            - &56 {slot: B, statement: *5, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *6, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *7, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "30"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *7, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "60"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: &43 [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 2}, {Answered: 5}, {Ended: A}]
            trace: &44
            - &47 [*37, 1]
            - &49 [&59 {id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 0]
            - [{id: *38, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *39, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *35, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [&50 {id: *40, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: []
            endings: *11
            logs: {}
            state:
              clock: {start: 1799460951.9454353, length: 1.8605177402496338}
              changes: *12
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *13
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *41
            fault: null
            steps: *42
            events: *43
            trace: *44
            reached: 1
            exchanges: []
            endings: *11
            logs: {}
            state:
              clock: {start: 1799460966.2414746, length: 2.1285126209259033}
              changes: *12
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *13
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[duplicate, 1], {opener: *10, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*40], swaps_workers: false}
            fault: null
            steps:
            - {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *8, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *45
            - *36
            - *46
            events: [{Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 0}, {Ended: B}, {Answered: 3}, {Ended: A}]
            trace: [*47, *48, *49, [*50, 3]]
            reached: 1
            exchanges: []
            endings: *11
            logs: {}
            state:
              clock: {start: 1799460968.5451238, length: 1.105682134628296}
              changes: *12
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *13
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*38], swaps_workers: false}
            fault: null
            steps:
            - *30
            - *45
            - *51
            - {slot: A, statement: *5, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *6, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &57 {slot: A, statement: *7, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "30"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - &58 {slot: B, statement: *7, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "60"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 2}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 2}, {Answered: 5}, {Ended: B}]
            trace:
            - *31
            - &54 [{id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 1]
            - [{id: *35, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *40, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *38, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [&55 {id: *39, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: []
            endings: *11
            logs: {}
            state:
              clock: {start: 1799460969.710599, length: 1.4292445182800293}
              changes: *12
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *13
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*39], swaps_workers: false}
            fault: null
            steps: *52
            events: [{Answered: 0}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Ended: A}, {Answered: 3}, {Ended: B}]
            trace: [*31, *53, *54, [*55, 3]]
            reached: 1
            exchanges: []
            endings: *11
            logs: {}
            state:
              clock: {start: 1799460971.2867143, length: 1.085557222366333}
              changes: *12
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *13
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*35, *38], swaps_workers: false}
            fault: null
            steps:
            - *22
            - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *36
            - *56
            - *57
            - *58
            events: [{Answered: 0}, {Paused: 2}, {Answered: 1}, {Paused: 3}, {Answered: 2}, {Answered: 4}, {Ended: A}, {Answered: 3}, {Answered: 5}, {Ended: B}]
            trace:
            - *23
            - [*59, 1]
            - [{id: *35, position: 0, pauses_before: 2, is_uncontended: false}, 2]
            - [{id: *40, position: 0, pauses_before: 2, is_uncontended: false}, 4]
            - [{id: *38, position: 1, pauses_before: 2, is_uncontended: true}, 3]
            - [{id: *39, position: 1, pauses_before: 2, is_uncontended: true}, 5]
            reached: 2
            exchanges: []
            endings: *11
            logs: {}
            state:
              clock: {start: 1799460972.6601908, length: 1.8858270645141602}
              changes: *12
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *13
              delay_queues: []
              has_unread_keys: false
          number: 5
          replays: []
          controls: []
          has_late_job: false
          count: 2
    follow_ups: [[duplicate, 1, {window_end: null, sources: {was_tried: true, traces: [], naming_table: []}, fix: Untried}]]
  unchecked: []
  independent: []
  aborted: null
