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
      - plan: &13 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &14 {slot: A, statement: &1 {Sql: [[SELECT is_paid FROM orders WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &4 {Rows: {columns: [is_paid], first: ["'f'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &15 {slot: A, statement: &5 {Sql: [[UPDATE orders SET is_paid = true WHERE id = 1, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &6 {Written: {matched: 1, changed: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: LPUSH, text: LPUSH mails receipt-520488858, arguments: [!bytes 'mails', !bytes 'receipt-520488858'], keys: [[LPUSH, !bytes 'mails']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &16 {slot: B, statement: *1, preamble: [], session: {Sql: 4}, stage: Delivered, reply: &7 {Rows: {columns: [is_paid], first: ["'t'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &17 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Ended: B}]
        trace: &18 [&25 [&46 {id: &9 {actor: A, label: 3036834727, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], [&26 {id: &37 {actor: A, label: 1028787287, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [&27 {id: &40 {actor: A, label: 7554746, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2], [&28 {id: &8 {actor: B, label: 3036834727, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: []
        endings: &10 {A: &2 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: *2}
        logs: {}
        state:
          clock: {start: 1799460947.013529, length: 1.3424921035766602}
          changes: &11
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
          ports: &12 [14013, 16096, 16314, 19935, 33777, 34879, 35973, 36505, 38519, 38699, 39811, 40601, 40729, 41269, 42853, 43419, 43877, 44103, 44323, 44955, 45913, 46301]
          delay_queues: []
          has_unread_keys: false
      - plan: &19 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &20 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &21 {slot: B, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: LPUSH, text: LPUSH mails receipt-257744647, arguments: [!bytes 'mails', !bytes 'receipt-257744647'], keys: [[LPUSH, !bytes 'mails']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &22 {slot: A, statement: *1, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *7, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &23 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Ended: A}]
        trace: &24 [&33 [&51 {id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 0], [&34 {id: &38 {actor: B, label: 1028787287, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [&35 {id: &39 {actor: B, label: 7554746, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2], [&36 {id: *9, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: []
        endings: *10
        logs: {}
        state:
          clock: {start: 1799460948.407512, length: 1.2212896347045898}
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
        steps:
        - *14
        - *15
        - {slot: A, statement: {Redis: {name: LPUSH, text: LPUSH mails receipt-217919396, arguments: [!bytes 'mails', !bytes 'receipt-217919396'], keys: [[LPUSH, !bytes 'mails']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *16
        events: *17
        trace: *18
        reached: 0
        exchanges: []
        endings: *10
        logs: {}
        state:
          clock: {start: 1799460945.6790922, length: 1.181183099746704}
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
      - Reference:
          plan: *19
          fault: null
          steps:
          - *20
          - *21
          - {slot: B, statement: {Redis: {name: LPUSH, text: LPUSH mails receipt-101736952, arguments: [!bytes 'mails', !bytes 'receipt-101736952'], keys: [[LPUSH, !bytes 'mails']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *22
          events: *23
          trace: *24
          reached: 0
          exchanges: []
          endings: *10
          logs: {}
          state:
            clock: {start: 1799460952.407314, length: 1.7495651245117188}
            changes: *11
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *12
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *13
          fault: null
          steps:
          - *14
          - *15
          - {slot: A, statement: {Redis: {name: LPUSH, text: LPUSH mails receipt-316843375, arguments: [!bytes 'mails', !bytes 'receipt-316843375'], keys: [[LPUSH, !bytes 'mails']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *16
          events: *17
          trace: *18
          reached: 0
          exchanges: []
          endings: *10
          logs: {}
          state:
            clock: {start: 1799460954.3770282, length: 1.756437063217163}
            changes: *11
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *12
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *19
          fault: null
          steps:
          - *20
          - *21
          - {slot: B, statement: {Redis: {name: LPUSH, text: LPUSH mails receipt-646975886, arguments: [!bytes 'mails', !bytes 'receipt-646975886'], keys: [[LPUSH, !bytes 'mails']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *22
          events: *23
          trace: *24
          reached: 0
          exchanges: []
          endings: *10
          logs: {}
          state:
            clock: {start: 1799460956.2193239, length: 1.5563924312591553}
            changes: *11
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *12
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *13
          fault: null
          steps:
          - *14
          - &29 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &30 {slot: A, statement: *5, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *6, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Redis: {name: LPUSH, text: LPUSH mails receipt-205354674, arguments: [!bytes 'mails', !bytes 'receipt-205354674'], keys: [[LPUSH, !bytes 'mails']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: &31 [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 1}, {Ended: B}]
          trace: &32 [*25, &47 [*26, 2], [*27, 3], [*28, 1]]
          reached: 0
          exchanges: []
          endings: *10
          logs: {}
          state:
            clock: {start: 1799460957.9659636, length: 1.5366485118865967}
            changes: *11
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *12
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *13
          fault: null
          steps:
          - *14
          - *15
          - {slot: A, statement: {Redis: {name: LPUSH, text: LPUSH mails receipt-391216276, arguments: [!bytes 'mails', !bytes 'receipt-391216276'], keys: [[LPUSH, !bytes 'mails']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *16
          events: *17
          trace: *18
          reached: 0
          exchanges: []
          endings: *10
          logs: {}
          state:
            clock: {start: 1799460959.6469371, length: 2.5822970867156982}
            changes: *11
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *12
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *13
          fault: null
          steps:
          - *14
          - *29
          - *30
          - {slot: A, statement: {Redis: {name: LPUSH, text: LPUSH mails receipt-782825143, arguments: [!bytes 'mails', !bytes 'receipt-782825143'], keys: [[LPUSH, !bytes 'mails']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: *31
          trace: *32
          reached: 0
          exchanges: []
          endings: *10
          logs: {}
          state:
            clock: {start: 1799460962.3958573, length: 1.2757506370544434}
            changes: *11
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *12
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *19
          fault: null
          steps:
          - *20
          - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &50 {slot: B, statement: *5, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *6, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Redis: {name: LPUSH, text: LPUSH mails receipt-444556778, arguments: [!bytes 'mails', !bytes 'receipt-444556778'], keys: [[LPUSH, !bytes 'mails']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Ended: A}]
          trace: [*33, &53 [*34, 2], [*35, 3], [*36, 1]]
          reached: 0
          exchanges: []
          endings: *10
          logs: {}
          state:
            clock: {start: 1799460963.832355, length: 1.3075213432312012}
            changes: *11
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *12
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &41 {order: [A, B], pauses: [*37], swaps_workers: false}
            fault: null
            steps:
            - *14
            - &42 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *30
            - &43 {slot: B, statement: *5, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *6, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: LPUSH, text: LPUSH mails receipt-594735460, arguments: [!bytes 'mails', !bytes 'receipt-594735460'], keys: [[LPUSH, !bytes 'mails']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: LPUSH, text: LPUSH mails receipt-784981151, arguments: [!bytes 'mails', !bytes 'receipt-784981151'], keys: [[LPUSH, !bytes 'mails']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: &44 [{Answered: 0}, {Paused: 2}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 2}, {Answered: 5}, {Ended: A}]
            trace: &45
            - *25
            - [&48 {id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 1]
            - [{id: *38, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *39, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *37, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [&49 {id: *40, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: []
            endings: *10
            logs: {}
            state:
              clock: {start: 1799460950.2084255, length: 2.055405616760254}
              changes: *11
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *12
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *41
            fault: null
            steps:
            - *14
            - *42
            - *30
            - *43
            - {slot: B, statement: {Redis: {name: LPUSH, text: LPUSH mails receipt-452538800, arguments: [!bytes 'mails', !bytes 'receipt-452538800'], keys: [[LPUSH, !bytes 'mails']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: LPUSH, text: LPUSH mails receipt-864085602, arguments: [!bytes 'mails', !bytes 'receipt-864085602'], keys: [[LPUSH, !bytes 'mails']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: *44
            trace: *45
            reached: 1
            exchanges: []
            endings: *10
            logs: {}
            state:
              clock: {start: 1799460965.3230767, length: 2.1177515983581543}
              changes: *11
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *12
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[duplicate, 1], {opener: *9, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*40], swaps_workers: false}
            fault: null
            steps:
            - {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *7, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &56 {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *30
            - {slot: A, statement: {Redis: {name: LPUSH, text: LPUSH mails receipt-103564465, arguments: [!bytes 'mails', !bytes 'receipt-103564465'], keys: [[LPUSH, !bytes 'mails']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 0}, {Ended: B}, {Answered: 3}, {Ended: A}]
            trace: [&57 [*46, 1], *47, &58 [*48, 0], [*49, 3]]
            reached: 1
            exchanges: []
            endings: *10
            logs: {}
            state:
              clock: {start: 1799460967.6999907, length: 1.3583338260650635}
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
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*38], swaps_workers: false}
            fault: null
            steps:
            - *14
            - *42
            - *50
            - {slot: A, statement: *5, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *6, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: LPUSH, text: LPUSH mails receipt-836340461, arguments: [!bytes 'mails', !bytes 'receipt-836340461'], keys: [[LPUSH, !bytes 'mails']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: LPUSH, text: LPUSH mails receipt-140020173, arguments: [!bytes 'mails', !bytes 'receipt-140020173'], keys: [[LPUSH, !bytes 'mails']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 2}, {Answered: 5}, {Ended: B}]
            trace:
            - &52 [*51, 1]
            - &54 [{id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 0]
            - [{id: *37, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *40, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *38, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [&55 {id: *39, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: []
            endings: *10
            logs: {}
            state:
              clock: {start: 1799460969.235166, length: 1.3526663780212402}
              changes: *11
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *12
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
            steps:
            - {slot: A, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *7, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *42
            - *50
            - {slot: B, statement: {Redis: {name: LPUSH, text: LPUSH mails receipt-489907102, arguments: [!bytes 'mails', !bytes 'receipt-489907102'], keys: [[LPUSH, !bytes 'mails']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 0}, {Ended: A}, {Answered: 3}, {Ended: B}]
            trace: [*52, *53, *54, [*55, 3]]
            reached: 1
            exchanges: []
            endings: *10
            logs: {}
            state:
              clock: {start: 1799460970.7242274, length: 1.5198664665222168}
              changes: *11
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *12
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*37, *38], swaps_workers: false}
            fault: null
            steps:
            - *20
            - *56
            - *30
            - *43
            - {slot: A, statement: {Redis: {name: LPUSH, text: LPUSH mails receipt-659969722, arguments: [!bytes 'mails', !bytes 'receipt-659969722'], keys: [[LPUSH, !bytes 'mails']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: LPUSH, text: LPUSH mails receipt-314478416, arguments: [!bytes 'mails', !bytes 'receipt-314478416'], keys: [[LPUSH, !bytes 'mails']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Paused: 3}, {Answered: 2}, {Answered: 4}, {Ended: A}, {Answered: 3}, {Answered: 5}, {Ended: B}]
            trace:
            - *57
            - *58
            - [{id: *37, position: 0, pauses_before: 2, is_uncontended: false}, 2]
            - [{id: *40, position: 0, pauses_before: 2, is_uncontended: false}, 4]
            - [{id: *38, position: 1, pauses_before: 2, is_uncontended: true}, 3]
            - [{id: *39, position: 1, pauses_before: 2, is_uncontended: true}, 5]
            reached: 2
            exchanges: []
            endings: *10
            logs: {}
            state:
              clock: {start: 1799460972.367228, length: 2.0130622386932373}
              changes: *11
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *12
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
