Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, refusals: null}
  catalog: {tables: [bookings, codes, events, items, senders], indirect: [event_count, has_room], routines: [has_room], committing: [], compound: [], notifying: [], triggered: [bookings], deferred: {}, cascading: [], neighbours: {}, is_mutable: false}
  pairs:
  - cast: [null, false]
    progress: {coverage: {run: [2, 0], missed: [0, 0], pending: [0, 4]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    evidence:
      serial:
      - plan: &20 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &21
        - &35 {slot: A, statement: &1 {Sql: [[SELECT n + 1 FROM items WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &7 {Rows: {columns: ["?column?"], first: ["11"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: &2 {Sql: [[UPDATE items SET n = n + 1 WHERE id = 1, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &3 {Written: {matched: 1, changed: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &10 {slot: A, statement: &4 {Call: {name: email, text: 'email to ann@example.test:'}}, preamble: [], session: null, stage: Delivered, reply: {Value: "250"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: &9 {Rows: {columns: ["?column?"], first: ["12"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &29 {slot: B, statement: *2, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &8 {slot: B, statement: *4, preamble: [], session: null, stage: Delivered, reply: {Value: "250"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &22 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &23
        - &37 [&30 {id: &14 {actor: A, label: 299664201, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [&43 {id: &15 {actor: A, label: 4062648547, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &16 {actor: A, label: 290378409, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &11 {actor: B, label: 299664201, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: &12 {actor: B, label: 4062648547, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &13 {actor: B, label: 290378409, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: []
        endings: &17 {A: &5 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: *5}
        logs: {}
        state:
          clock: {start: 1798602441.5258565, length: 1.6575512886047363}
          changes: &18
          - table: &6 {name: items, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: n, is_key: false, data_type: "", is_generated: false}, {name: is_done, is_key: false, data_type: "", is_generated: false}], quoted: public.items, is_view: false}
            row: ["1", "10", f]
            count: -1
          - table: *6
            row: ["1", "12", f]
            count: 1
          calls: [{channel: Email, name: email, content: {to: ann@example.test, subject: "", body: 'Your number is 11. Please keep this message, with the receipt 474749573.'}, query: "", idempotency_key: null, response: [250, ""]}, {channel: Email, name: email, content: {to: ann@example.test, subject: "", body: 'Your number is 12. Please keep this message, with the receipt 810611697.'}, query: "", idempotency_key: null, response: [250, ""]}]
          violation: null
          keys: []
          expired_keys: []
          ports: &19 [15468, 19905, 21857, 22965, 32969, 33133, 33385, 34175, 34329, 36217, 38673, 40081, 40537, 40701, 42409, 42411, 42529, 42679, 44131, 44739, 44907, 45991]
          delay_queues: []
          has_unread_keys: false
      - plan: &24 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &25
        - &28 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *7, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *8
        - {slot: A, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *9, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *10
        events: &26 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace: &27
        - [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *14, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: *15, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *16, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: []
        endings: *17
        logs: {}
        state:
          clock: {start: 1798602443.2318308, length: 2.3968780040740967}
          changes: *18
          calls: [{channel: Email, name: email, content: {to: ann@example.test, subject: "", body: 'Your number is 11. Please keep this message, with the receipt 326963983.'}, query: "", idempotency_key: null, response: [250, ""]}, {channel: Email, name: email, content: {to: ann@example.test, subject: "", body: 'Your number is 12. Please keep this message, with the receipt 936756299.'}, query: "", idempotency_key: null, response: [250, ""]}]
          violation: null
          keys: []
          expired_keys: []
          ports: *19
          delay_queues: []
          has_unread_keys: false
      - plan: *20
        fault: null
        steps: *21
        events: *22
        trace: *23
        reached: 0
        exchanges: []
        endings: *17
        logs: {}
        state:
          clock: {start: 1798602438.6823092, length: 2.767524003982544}
          changes: *18
          calls: [{channel: Email, name: email, content: {to: ann@example.test, subject: "", body: 'Your number is 11. Please keep this message, with the receipt 254996747.'}, query: "", idempotency_key: null, response: [250, ""]}, {channel: Email, name: email, content: {to: ann@example.test, subject: "", body: 'Your number is 12. Please keep this message, with the receipt 582242534.'}, query: "", idempotency_key: null, response: [250, ""]}]
          violation: null
          keys: []
          expired_keys: []
          ports: *19
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *24
          fault: null
          steps: *25
          events: *26
          trace: *27
          reached: 0
          exchanges: []
          endings: *17
          logs: {}
          state:
            clock: {start: 1798602448.7916572, length: 2.6014175415039062}
            changes: *18
            calls: [{channel: Email, name: email, content: {to: ann@example.test, subject: "", body: 'Your number is 11. Please keep this message, with the receipt 392635137.'}, query: "", idempotency_key: null, response: [250, ""]}, {channel: Email, name: email, content: {to: ann@example.test, subject: "", body: 'Your number is 12. Please keep this message, with the receipt 351641048.'}, query: "", idempotency_key: null, response: [250, ""]}]
            violation: null
            keys: []
            expired_keys: []
            ports: *19
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &31 {order: [A, B], pauses: [*15], swaps_workers: false}
            fault: null
            steps: &32
            - *28
            - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &36 {slot: A, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *29
            - *8
            - *10
            events: &33 [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 2}, {Answered: 5}, {Ended: A}]
            trace: &34
            - [*30, 1]
            - [&38 {id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 0]
            - &39 [&45 {id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - &40 [&46 {id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - &41 [{id: *15, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - &42 [&47 {id: *16, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: []
            endings: *17
            logs: {}
            state:
              clock: {start: 1798602446.3338506, length: 2.3769962787628174}
              changes: *18
              calls: [{channel: Email, name: email, content: {to: ann@example.test, subject: "", body: 'Your number is 11. Please keep this message, with the receipt 143480195.'}, query: "", idempotency_key: null, response: [250, ""]}, {channel: Email, name: email, content: {to: ann@example.test, subject: "", body: 'Your number is 11. Please keep this message, with the receipt 949007264.'}, query: "", idempotency_key: null, response: [250, ""]}]
              violation: null
              keys: []
              expired_keys: []
              ports: *19
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *31
            fault: null
            steps: *32
            events: *33
            trace: *34
            reached: 1
            exchanges: []
            endings: *17
            logs: {}
            state:
              clock: {start: 1798602451.4614723, length: 2.0749409198760986}
              changes: *18
              calls: [{channel: Email, name: email, content: {to: ann@example.test, subject: "", body: 'Your number is 11. Please keep this message, with the receipt 457822032.'}, query: "", idempotency_key: null, response: [250, ""]}, {channel: Email, name: email, content: {to: ann@example.test, subject: "", body: 'Your number is 11. Please keep this message, with the receipt 145858005.'}, query: "", idempotency_key: null, response: [250, ""]}]
              violation: null
              keys: []
              expired_keys: []
              ports: *19
              delay_queues: []
              has_unread_keys: false
          - plan: *31
            fault: null
            steps:
            - *35
            - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *36
            - *29
            - *8
            - *10
            events: [{Answered: 0}, {Paused: 2}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 2}, {Answered: 5}, {Ended: A}]
            trace:
            - *37
            - &44 [*38, 1]
            - *39
            - *40
            - *41
            - *42
            reached: 1
            exchanges: []
            endings: *17
            logs: {}
            state:
              clock: {start: 1798602453.5884771, length: 2.1555795669555664}
              changes: *18
              calls: [{channel: Email, name: email, content: {to: ann@example.test, subject: "", body: 'Your number is 11. Please keep this message, with the receipt 938866553.'}, query: "", idempotency_key: null, response: [250, ""]}, {channel: Email, name: email, content: {to: ann@example.test, subject: "", body: 'Your number is 11. Please keep this message, with the receipt 861474133.'}, query: "", idempotency_key: null, response: [250, ""]}]
              violation: null
              keys: []
              expired_keys: []
              ports: *19
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*16], swaps_workers: false}
            fault: null
            steps:
            - *35
            - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *9, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *36
            - *10
            - *29
            - *8
            events: [{Answered: 0}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 3}, {Ended: A}]
            trace:
            - *37
            - [*43, 2]
            - *44
            - [*45, 4]
            - [*46, 5]
            - [*47, 3]
            reached: 1
            exchanges: []
            endings: *17
            logs: {}
            state:
              clock: {start: 1798602455.865516, length: 2.534695625305176}
              changes: *18
              calls: [{channel: Email, name: email, content: {to: ann@example.test, subject: "", body: 'Your number is 12. Please keep this message, with the receipt 467242219.'}, query: "", idempotency_key: null, response: [250, ""]}, {channel: Email, name: email, content: {to: ann@example.test, subject: "", body: 'Your number is 11. Please keep this message, with the receipt 987089341.'}, query: "", idempotency_key: null, response: [250, ""]}]
              violation: null
              keys: []
              expired_keys: []
              ports: *19
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: [[race, 1, {window_end: UPDATE items SET n = n + 1 WHERE id = 1, sources: {was_tried: true, traces: [], naming_table: []}, fix: Untried}]]
  unchecked: []
  independent: []
  aborted: null
