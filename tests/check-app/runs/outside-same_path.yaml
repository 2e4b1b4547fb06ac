Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, refusals: null}
  catalog: {tables: [bookings, codes, events, items, senders], indirect: [event_count, has_room], routines: [has_room], committing: [], compound: [], notifying: [], triggered: [bookings], deferred: {}, cascading: [], neighbours: {}, is_mutable: false}
  pairs:
  - cast: [null, false]
    progress: {coverage: {run: [2, 0], missed: [0, 0], pending: [0, 4]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    evidence:
      serial:
      - plan: &21 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &22
        - &35 {slot: A, statement: &1 {Sql: [[SELECT n + 1 FROM items WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &6 {Rows: {columns: ["?column?"], first: ["11"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: &2 {Sql: [[UPDATE items SET n = n + 1 WHERE id = 1, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &3 {Written: {matched: 1, changed: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &32 {slot: A, statement: &7 {Call: {name: POST /folders/*/files, text: 'stub: POST /folders/42/files path=contract-11.txt'}}, preamble: [], session: null, stage: Delivered, reply: {Value: "200"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: &8 {Rows: {columns: ["?column?"], first: ["12"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &30 {slot: B, statement: *2, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &46 {slot: B, statement: &9 {Call: {name: POST /folders/*/files, text: 'stub: POST /folders/42/files path=contract-12.txt'}}, preamble: [], session: null, stage: Delivered, reply: {Value: "200"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &23 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &24
        - &37 [&33 {id: &13 {actor: A, label: 299664201, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [&47 {id: &14 {actor: A, label: 4062648547, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &15 {actor: A, label: 3329596540, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &10 {actor: B, label: 299664201, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: &11 {actor: B, label: 4062648547, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &12 {actor: B, label: 3329596540, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: []
        endings: &16 {A: &4 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: *4}
        logs: {}
        state:
          clock: {start: 1798602418.6017275, length: 3.0991299152374268}
          changes: &17
          - table: &5 {name: items, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: n, is_key: false, data_type: "", is_generated: false}, {name: is_done, is_key: false, data_type: "", is_generated: false}], quoted: public.items, is_view: false}
            row: ["1", "10", f]
            count: -1
          - table: *5
            row: ["1", "12", f]
            count: 1
          calls: [{channel: Http, name: POST /folders/*/files, content: &18 {path: "/folders/42/files", parameter path: contract-11.txt}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_9c21ffb43e2b11c0c4e5acc8\"}"]}, {channel: Http, name: POST /folders/*/files, content: &19 {path: "/folders/42/files", parameter path: contract-12.txt}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_b4861eec1f936257b665df4c\"}"]}]
          violation: null
          keys: []
          expired_keys: []
          ports: &20 [13104, 20112, 25303, 26670, 33057, 34503, 35559, 36227, 37419, 37655, 38211, 39821, 39865, 40193, 40415, 41017, 41467, 42387, 43187, 44429, 44953, 46555]
          delay_queues: []
          has_unread_keys: false
      - plan: &25 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &26
        - &29 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *6, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &31 {slot: B, statement: *7, preamble: [], session: null, stage: Delivered, reply: {Value: "200"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *8, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *9, preamble: [], session: null, stage: Delivered, reply: {Value: "200"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &27 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace: &28
        - [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *13, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: *14, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *15, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: []
        endings: *16
        logs: {}
        state:
          clock: {start: 1798602421.7229834, length: 2.913745641708374}
          changes: *17
          calls: [{channel: Http, name: POST /folders/*/files, content: *18, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_2e142f19b032277a69471a57\"}"]}, {channel: Http, name: POST /folders/*/files, content: *19, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_5ed7fefe1fefc9040a569b40\"}"]}]
          violation: null
          keys: []
          expired_keys: []
          ports: *20
          delay_queues: []
          has_unread_keys: false
      - plan: *21
        fault: null
        steps: *22
        events: *23
        trace: *24
        reached: 0
        exchanges: []
        endings: *16
        logs: {}
        state:
          clock: {start: 1798602416.4169605, length: 2.05617094039917}
          changes: *17
          calls: [{channel: Http, name: POST /folders/*/files, content: *18, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_f9d9301f6ee9087da40b982c\"}"]}, {channel: Http, name: POST /folders/*/files, content: *19, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_32fa48b9550d420a86e448ef\"}"]}]
          violation: null
          keys: []
          expired_keys: []
          ports: *20
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *25
          fault: null
          steps: *26
          events: *27
          trace: *28
          reached: 0
          exchanges: []
          endings: *16
          logs: {}
          state:
            clock: {start: 1798602427.1507561, length: 1.4496574401855469}
            changes: *17
            calls: [{channel: Http, name: POST /folders/*/files, content: *18, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_7e4629fc9f861679476d6de1\"}"]}, {channel: Http, name: POST /folders/*/files, content: *19, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_2246a09525d0bdd58c30c48b\"}"]}]
            violation: null
            keys: []
            expired_keys: []
            ports: *20
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &34 {order: [A, B], pauses: [*14], swaps_workers: false}
            fault: null
            steps: &43
            - *29
            - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &36 {slot: A, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *30
            - *31
            - *32
            events: &44 [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 2}, {Answered: 5}, {Ended: A}]
            trace: &45
            - [*33, 1]
            - [&38 {id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 0]
            - &39 [&49 {id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - &40 [&50 {id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - &41 [{id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - &42 [&51 {id: *15, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: []
            endings: *16
            logs: {}
            state:
              clock: {start: 1798602425.2107768, length: 1.9093313217163086}
              changes: *17
              calls: [{channel: Http, name: POST /folders/*/files, content: *18, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_72521e1f80d585e5459dbe49\"}"]}, {channel: Http, name: POST /folders/*/files, content: *18, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_e117502ff44876ad0b2d6b8f\"}"]}]
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *34
            fault: null
            steps:
            - *35
            - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *36
            - *30
            - *31
            - *32
            events: [{Answered: 0}, {Paused: 2}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 2}, {Answered: 5}, {Ended: A}]
            trace:
            - *37
            - &48 [*38, 1]
            - *39
            - *40
            - *41
            - *42
            reached: 1
            exchanges: []
            endings: *16
            logs: {}
            state:
              clock: {start: 1798602428.649919, length: 2.2339134216308594}
              changes: *17
              calls: [{channel: Http, name: POST /folders/*/files, content: *18, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_8e9d919fd758b9cb0b10ef54\"}"]}, {channel: Http, name: POST /folders/*/files, content: *18, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_7f347ff5a076649444cd9f07\"}"]}]
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          - plan: *34
            fault: null
            steps: *43
            events: *44
            trace: *45
            reached: 1
            exchanges: []
            endings: *16
            logs: {}
            state:
              clock: {start: 1798602430.9323146, length: 1.9836599826812744}
              changes: *17
              calls: [{channel: Http, name: POST /folders/*/files, content: *18, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_1b08dc2835d21b25e8db8b98\"}"]}, {channel: Http, name: POST /folders/*/files, content: *18, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_ce8a6f3d130a253a6370cdcb\"}"]}]
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*15], swaps_workers: false}
            fault: null
            steps:
            - *35
            - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *36
            - *32
            - *30
            - *46
            events: [{Answered: 0}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 3}, {Ended: A}]
            trace:
            - *37
            - [*47, 2]
            - *48
            - [*49, 4]
            - [*50, 5]
            - [*51, 3]
            reached: 1
            exchanges: []
            endings: *16
            logs: {}
            state:
              clock: {start: 1798602432.9615421, length: 1.7912607192993164}
              changes: *17
              calls: [{channel: Http, name: POST /folders/*/files, content: *19, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_70f69572f61ce4b207bd8991\"}"]}, {channel: Http, name: POST /folders/*/files, content: *18, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_a1c61df53635415e60471620\"}"]}]
              violation: null
              keys: []
              expired_keys: []
              ports: *20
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
