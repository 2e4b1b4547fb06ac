Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, bottleneck: null, refusals: null}
  catalog:
    tables: [bookings, codes, events, items, links, senders]
    indirect: [event_count, has_room, totals]
    routines: [has_room]
    committing: []
    compound: []
    notifying: []
    triggered: [bookings]
    deferred: {}
    unique: {codes: ["1:id"], items: ["1:id"], links: ["1:id"], senders: ["1:id"]}
    cascading: []
    neighbours: {}
    is_mutable: false
  recording: null
  requests: []
  pairs:
  - operations: [null, false]
    progress: {coverage: {run: [4, 0], missed: [0, 0], pending: [0, 8]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &21 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &22
        - &29 {slot: A, statement: &1 {Sql: [[SELECT n + 1 FROM items WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &6 {Rows: {columns: ["?column?"], first: ["11"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: &2 {Sql: [[UPDATE items SET n = n + 1 WHERE id = 1, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &3 {Written: {matched: 1, changed: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &32 {slot: A, statement: &7 {Call: {name: POST /folders/*/files, text: 'stub: POST /folders/42/files path=contract-11.txt'}}, preamble: [], session: null, stage: Delivered, reply: {Value: "200"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: &8 {Rows: {columns: ["?column?"], first: ["12"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &30 {slot: B, statement: *2, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &39 {slot: B, statement: &9 {Call: {name: POST /folders/*/files, text: 'stub: POST /folders/42/files path=contract-12.txt'}}, preamble: [], session: null, stage: Delivered, reply: {Value: "200"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &23 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &24
        - &33 [{id: &13 {actor: A, label: 299664201, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [&40 {id: &14 {actor: A, label: 4062648547, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &15 {actor: A, label: 3329596540, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &10 {actor: B, label: 299664201, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: &11 {actor: B, label: 4062648547, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &12 {actor: B, label: 3329596540, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: []
        endings: &16 {A: &4 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: *4}
        logs: {}
        state:
          clock: {start: 1798745147.0003064, length: 4.020465135574341}
          changes: &17
          - table: &5 {name: items, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: n, is_key: false, data_type: "", is_generated: false}, {name: is_done, is_key: false, data_type: "", is_generated: false}], quoted: public.items, is_view: false}
            row: ["1", "10", f]
            count: -1
          - table: *5
            row: ["1", "12", f]
            count: 1
          calls: [{channel: Http, name: POST /folders/*/files, content: &18 {path: "/folders/42/files", parameter path: contract-11.txt}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_a4172d7ad19298b4dd227660\"}"]}, {channel: Http, name: POST /folders/*/files, content: &19 {path: "/folders/42/files", parameter path: contract-12.txt}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_e8c15cd8f54534c8ed6c4ee2\"}"]}]
          violation: null
          keys: []
          expired_keys: []
          ports: &20 [13832, 18465, 19486, 27854, 32861, 33697, 33815, 34083, 34347, 34703, 35607, 36391, 36463, 36949, 37491, 38171, 39269, 40179, 42287, 44107, 45723, 46713]
          delay_queues: []
          has_unread_keys: false
      - plan: &25 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &26
        - {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *6, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &31 {slot: B, statement: *7, preamble: [], session: null, stage: Delivered, reply: {Value: "200"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *8, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &46 {slot: A, statement: *2, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &49 {slot: A, statement: *9, preamble: [], session: null, stage: Delivered, reply: {Value: "200"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &27 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace: &28
        - [&47 {id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [&51 {id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *13, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: *14, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *15, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: []
        endings: *16
        logs: {}
        state:
          clock: {start: 1798745151.1140037, length: 4.342580080032349}
          changes: *17
          calls: [{channel: Http, name: POST /folders/*/files, content: *18, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_3908ed49486fa029fecd41f6\"}"]}, {channel: Http, name: POST /folders/*/files, content: *19, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_76628014ab593f39ee734cd3\"}"]}]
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
          clock: {start: 1798745143.8515408, length: 3.0590550899505615}
          changes: *17
          calls: [{channel: Http, name: POST /folders/*/files, content: *18, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_5b06327164654fe3512e03ac\"}"]}, {channel: Http, name: POST /folders/*/files, content: *19, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_fe124d124e8defc1801aa6f6\"}"]}]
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
            clock: {start: 1798745160.1956735, length: 4.6284425258636475}
            changes: *17
            calls: [{channel: Http, name: POST /folders/*/files, content: *18, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_106042b65689d08ad9543817\"}"]}, {channel: Http, name: POST /folders/*/files, content: *19, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_20336bd777a3098701cb3dd1\"}"]}]
            violation: null
            keys: []
            expired_keys: []
            ports: *20
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *21
          fault: null
          steps: *22
          events: *23
          trace: *24
          reached: 0
          exchanges: []
          endings: *16
          logs: {}
          state:
            clock: {start: 1798745164.9383535, length: 3.3348941802978516}
            changes: *17
            calls: [{channel: Http, name: POST /folders/*/files, content: *18, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_21833c27f8a2eb4c25e36b9b\"}"]}, {channel: Http, name: POST /folders/*/files, content: *19, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_fa78bcb146e824415bfe1cae\"}"]}]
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
            steps: &35
            - *29
            - &45 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &38 {slot: A, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *30
            - *31
            - *32
            events: &36 [{Answered: 0}, {Paused: 2}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 2}, {Answered: 5}, {Ended: A}]
            trace: &37
            - *33
            - &41 [{id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 1]
            - [&42 {id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&43 {id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [&44 {id: *15, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: []
            endings: *16
            logs: {}
            state:
              clock: {start: 1798745156.146983, length: 3.9935872554779053}
              changes: *17
              calls: [{channel: Http, name: POST /folders/*/files, content: *18, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_e61bfaae37a4fdeea5174d80\"}"]}, {channel: Http, name: POST /folders/*/files, content: *18, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_981d42a3fb162432a633d552\"}"]}]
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
            steps: *35
            events: *36
            trace: *37
            reached: 1
            exchanges: []
            endings: *16
            logs: {}
            state:
              clock: {start: 1798745168.358068, length: 2.7238786220550537}
              changes: *17
              calls: [{channel: Http, name: POST /folders/*/files, content: *18, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_26bff82c1d94aeeee32e423c\"}"]}, {channel: Http, name: POST /folders/*/files, content: *18, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_008342bf876bd93a7140d241\"}"]}]
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 1], {opener: *13, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*15], swaps_workers: false}
            fault: null
            steps:
            - *29
            - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *38
            - *32
            - *30
            - *39
            events: [{Answered: 0}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 3}, {Ended: A}]
            trace:
            - *33
            - [*40, 2]
            - *41
            - [*42, 4]
            - [*43, 5]
            - [*44, 3]
            reached: 1
            exchanges: []
            endings: *16
            logs: {}
            state:
              clock: {start: 1798745171.2231338, length: 3.208839178085327}
              changes: *17
              calls: [{channel: Http, name: POST /folders/*/files, content: *19, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_6179bc9916d3d5beb0677005\"}"]}, {channel: Http, name: POST /folders/*/files, content: *18, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_79a606b8756903b56e3cae07\"}"]}]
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
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*11], swaps_workers: false}
            fault: null
            steps:
            - *29
            - *45
            - &48 {slot: B, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *46
            - *32
            - *31
            events: [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 2}, {Answered: 5}, {Ended: B}]
            trace:
            - &50 [*47, 1]
            - &52 [{id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 0]
            - [&53 {id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&54 {id: *15, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [&55 {id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: []
            endings: *16
            logs: {}
            state:
              clock: {start: 1798745174.5400467, length: 3.516817808151245}
              changes: *17
              calls: [{channel: Http, name: POST /folders/*/files, content: *18, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_0d6d6b12c47818c0d8449f0b\"}"]}, {channel: Http, name: POST /folders/*/files, content: *18, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_6821ed01db1f2d40eb1abb4a\"}"]}]
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*12], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *8, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *45
            - *48
            - *31
            - *46
            - *49
            events: [{Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 0}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 3}, {Ended: B}]
            trace:
            - *50
            - [*51, 2]
            - *52
            - [*53, 4]
            - [*54, 5]
            - [*55, 3]
            reached: 1
            exchanges: []
            endings: *16
            logs: {}
            state:
              clock: {start: 1798745178.2082195, length: 3.9170029163360596}
              changes: *17
              calls: [{channel: Http, name: POST /folders/*/files, content: *19, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_57e2919e3fbe7280df7165be\"}"]}, {channel: Http, name: POST /folders/*/files, content: *18, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_9f48baf149a20fcbc8e082ca\"}"]}]
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: [[race, 1, {window_end: UPDATE items SET n = n + 1 WHERE id = 1, sources: {was_tried: true, traces: [], naming_table: []}, fix: Untried}]]
  unchecked: []
  independent: []
  aborted: null
