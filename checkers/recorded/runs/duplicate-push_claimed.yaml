Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, bottleneck: null, refusals: null}
  catalog: {tables: [orders], indirect: [], routines: [], committing: [], compound: [], notifying: [], triggered: [], deferred: {}, unique: {orders: ["1:id"]}, cascading: [], neighbours: {}, is_mutable: false}
  recording: null
  requests: []
  pairs:
  - operations: [null, false]
    progress: {coverage: {run: [2, 0], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &11 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &12 {slot: A, statement: &1 {Sql: [[UPDATE orders SET is_paid = true WHERE id = 1 AND NOT is_paid RETURNING id, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &4 {Written: {matched: 1, changed: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: LPUSH, text: LPUSH mails receipt-910865093, arguments: [!bytes 'mails', !bytes 'receipt-910865093'], keys: [[LPUSH, !bytes 'mails']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &13 {slot: B, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: &5 {Written: {matched: 0, changed: 0}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &14 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Ended: B}]
        trace: &15 [&17 [{id: &7 {actor: A, label: 2127880927, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &16 {actor: A, label: 7554746, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &6 {actor: B, label: 2127880927, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: []
        endings: &8 {A: &2 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: *2}
        logs: {}
        state:
          clock: {start: 1799460984.3391285, length: 0.8367555141448975}
          changes: &9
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
          ports: &10 [12770, 15858, 19804, 29214, 33315, 34391, 35807, 36161, 36555, 36571, 37313, 37581, 37737, 37855, 38221, 38313, 38351, 38951, 40499, 41887, 45341, 46215]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &19 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: LPUSH, text: LPUSH mails receipt-825896520, arguments: [!bytes 'mails', !bytes 'receipt-825896520'], keys: [[LPUSH, !bytes 'mails']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &20 {slot: A, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *5, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Ended: A}]
        trace: [&21 [{id: *6, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &18 {actor: B, label: 7554746, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: *7, position: 1, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: []
        endings: *8
        logs: {}
        state:
          clock: {start: 1799460985.2411122, length: 0.8266327381134033}
          changes: *9
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *10
          delay_queues: []
          has_unread_keys: false
      - plan: *11
        fault: null
        steps:
        - *12
        - {slot: A, statement: {Redis: {name: LPUSH, text: LPUSH mails receipt-225621376, arguments: [!bytes 'mails', !bytes 'receipt-225621376'], keys: [[LPUSH, !bytes 'mails']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *13
        events: *14
        trace: *15
        reached: 0
        exchanges: []
        endings: *8
        logs: {}
        state:
          clock: {start: 1799460983.5635414, length: 0.6871578693389893}
          changes: *9
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *10
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*16], swaps_workers: false}
            fault: null
            steps:
            - *12
            - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: LPUSH, text: LPUSH mails receipt-940575764, arguments: [!bytes 'mails', !bytes 'receipt-940575764'], keys: [[LPUSH, !bytes 'mails']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 2}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace: [*17, [{id: *6, position: 1, pauses_before: 1, is_uncontended: false}, 1], [{id: *16, position: 0, pauses_before: 1, is_uncontended: true}, 2]]
            reached: 1
            exchanges: []
            endings: *8
            logs: {}
            state:
              clock: {start: 1799460986.5694582, length: 0.5864038467407227}
              changes: *9
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *10
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*18], swaps_workers: false}
            fault: null
            steps:
            - *19
            - {slot: B, statement: {Redis: {name: LPUSH, text: LPUSH mails receipt-839533158, arguments: [!bytes 'mails', !bytes 'receipt-839533158'], keys: [[LPUSH, !bytes 'mails']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *20
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Ended: A}, {Answered: 1}, {Ended: B}]
            trace: [*21, [{id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *18, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: []
            endings: *8
            logs: {}
            state:
              clock: {start: 1799460987.2719688, length: 0.6775071620941162}
              changes: *9
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *10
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
