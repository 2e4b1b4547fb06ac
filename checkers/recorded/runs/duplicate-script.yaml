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
        - {slot: A, statement: &7 {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 mails", arguments: [!bytes 'return redis.call(''LPUSH'', KEYS[1], ''receipt'')', [49], !bytes 'mails'], keys: [[EVAL, !bytes 'mails']], script_hash: "046fc0ccb0ccc4d3409660b8e5821dec21fedf49", parts: [b655e6fdeff821ea]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [], session: {Sql: 4}, stage: Delivered, reply: &8 {Rows: {columns: [is_paid], first: ["'t'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &16 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Ended: B}]
        trace: &17 [&23 [&58 {id: &10 {actor: A, label: 3036834727, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], [&24 {id: &35 {actor: A, label: 1028787287, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [&25 {id: &39 {actor: A, label: 4232209759, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2], [&26 {id: &9 {actor: B, label: 3036834727, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: []
        endings: &11 {A: &2 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: *2}
        logs: {}
        state:
          clock: {start: 1799460947.1211488, length: 1.599806785583496}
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
          ports: &13 [19021, 22826, 29535, 29847, 32951, 33101, 34761, 35499, 36377, 36615, 37649, 39103, 39199, 39255, 40131, 40943, 44373, 45423, 45501, 45723, 45819, 46207]
          delay_queues: []
          has_unread_keys: false
      - plan: &18 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &19
        - &30 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *7, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *8, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &20 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Ended: A}]
        trace: &21 [&31 [&49 {id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 0], [&32 {id: &37 {actor: B, label: 1028787287, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [&33 {id: &38 {actor: B, label: 4232209759, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2], [&34 {id: *10, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: []
        endings: *11
        logs: {}
        state:
          clock: {start: 1799460948.8081553, length: 1.7401237487792969}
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
          clock: {start: 1799460945.925823, length: 1.1470189094543457}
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
            clock: {start: 1799460952.7431955, length: 1.8315997123718262}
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
            clock: {start: 1799460954.746509, length: 1.4739563465118408}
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
            clock: {start: 1799460956.342248, length: 1.4511704444885254}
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
          - {slot: A, statement: *7, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: &28 [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 1}, {Ended: B}]
          trace: &29 [*23, &44 [*24, 2], [*25, 3], [*26, 1]]
          reached: 0
          exchanges: []
          endings: *11
          logs: {}
          state:
            clock: {start: 1799460957.9102626, length: 1.1795110702514648}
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
            clock: {start: 1799460959.1677947, length: 2.973378896713257}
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
            clock: {start: 1799460962.2400405, length: 1.3345158100128174}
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
          steps:
          - *30
          - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &48 {slot: B, statement: *5, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *6, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &50 {slot: B, statement: *7, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Ended: A}]
          trace: [*31, &52 [*32, 2], [*33, 3], [*34, 1]]
          reached: 0
          exchanges: []
          endings: *11
          logs: {}
          state:
            clock: {start: 1799460963.6833026, length: 1.127190351486206}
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
            plan: &40 {order: [A, B], pauses: [*35], swaps_workers: false}
            fault: null
            steps: &41
            - *22
            - &47 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *36
            - &55 {slot: B, statement: *5, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *6, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *7, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *7, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: &42 [{Answered: 0}, {Paused: 2}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 2}, {Answered: 5}, {Ended: A}]
            trace: &43
            - *23
            - &45 [&59 {id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 1]
            - [{id: *37, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *38, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *35, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [&46 {id: *39, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: []
            endings: *11
            logs: {}
            state:
              clock: {start: 1799460951.0584605, length: 1.6295928955078125}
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
          - plan: *40
            fault: null
            steps: *41
            events: *42
            trace: *43
            reached: 1
            exchanges: []
            endings: *11
            logs: {}
            state:
              clock: {start: 1799460964.946039, length: 2.166102886199951}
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
            plan: {order: [A, B], pauses: [*39], swaps_workers: false}
            fault: null
            steps: *27
            events: [{Answered: 0}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Ended: B}, {Answered: 3}, {Ended: A}]
            trace: [*23, *44, *45, [*46, 3]]
            reached: 1
            exchanges: []
            endings: *11
            logs: {}
            state:
              clock: {start: 1799460967.2946339, length: 1.3742339611053467}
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
            plan: {order: [B, A], pauses: [*37], swaps_workers: false}
            fault: null
            steps:
            - *22
            - *47
            - *48
            - {slot: A, statement: *5, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *6, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &56 {slot: A, statement: *7, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - &57 {slot: B, statement: *7, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 2}, {Answered: 5}, {Ended: B}]
            trace:
            - &51 [*49, 1]
            - &53 [{id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 0]
            - [{id: *35, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *39, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *37, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [&54 {id: *38, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: []
            endings: *11
            logs: {}
            state:
              clock: {start: 1799460968.8521044, length: 1.8402817249298096}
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
            plan: {order: [B, A], pauses: [*38], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *8, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *47
            - *48
            - *50
            events: [{Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 0}, {Ended: A}, {Answered: 3}, {Ended: B}]
            trace: [*51, *52, *53, [*54, 3]]
            reached: 1
            exchanges: []
            endings: *11
            logs: {}
            state:
              clock: {start: 1799460970.7760677, length: 1.5000600814819336}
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
            plan: {order: [A, B], pauses: [*35, *37], swaps_workers: false}
            fault: null
            steps:
            - *30
            - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *36
            - *55
            - *56
            - *57
            events: [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Paused: 3}, {Answered: 2}, {Answered: 4}, {Ended: A}, {Answered: 3}, {Answered: 5}, {Ended: B}]
            trace:
            - [*58, 1]
            - [*59, 0]
            - [{id: *35, position: 0, pauses_before: 2, is_uncontended: false}, 2]
            - [{id: *39, position: 0, pauses_before: 2, is_uncontended: false}, 4]
            - [{id: *37, position: 1, pauses_before: 2, is_uncontended: true}, 3]
            - [{id: *38, position: 1, pauses_before: 2, is_uncontended: true}, 5]
            reached: 2
            exchanges: []
            endings: *11
            logs: {}
            state:
              clock: {start: 1799460972.3733242, length: 1.8431096076965332}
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
