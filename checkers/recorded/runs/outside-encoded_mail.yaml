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
      - plan: &20 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &21
        - &28 {slot: A, statement: &1 {Sql: [[SELECT n + 1 FROM items WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &7 {Rows: {columns: ["?column?"], first: ["11"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: &2 {Sql: [[UPDATE items SET n = n + 1 WHERE id = 1, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &3 {Written: {matched: 1, changed: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &10 {slot: A, statement: &4 {Call: {name: email, text: 'email to ann@example.test:'}}, preamble: [], session: null, stage: Delivered, reply: {Value: "250"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: &9 {Rows: {columns: ["?column?"], first: ["12"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &29 {slot: B, statement: *2, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &8 {slot: B, statement: *4, preamble: [], session: null, stage: Delivered, reply: {Value: "250"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &22 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &23
        - &30 [&34 {id: &14 {actor: A, label: 299664201, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [&42 {id: &15 {actor: A, label: 4062648547, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &16 {actor: A, label: 290378409, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &11 {actor: B, label: 299664201, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: &12 {actor: B, label: 4062648547, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &13 {actor: B, label: 290378409, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: []
        endings: &17 {A: &5 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: *5}
        logs: {}
        state:
          clock: {start: 1798745155.3208725, length: 4.1480467319488525}
          changes: &18
          - table: &6 {name: items, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: n, is_key: false, data_type: "", is_generated: false}, {name: is_done, is_key: false, data_type: "", is_generated: false}], quoted: public.items, is_view: false}
            row: ["1", "10", f]
            count: -1
          - table: *6
            row: ["1", "12", f]
            count: 1
          calls: [{channel: Email, name: email, content: {to: ann@example.test, subject: "", body: 'Your number is 11. Please keep this message, with the receipt 772898092.'}, query: "", idempotency_key: null, response: [250, ""]}, {channel: Email, name: email, content: {to: ann@example.test, subject: "", body: 'Your number is 12. Please keep this message, with the receipt 245242877.'}, query: "", idempotency_key: null, response: [250, ""]}]
          violation: null
          keys: []
          expired_keys: []
          ports: &19 [13214, 18112, 25748, 26900, 34673, 35035, 35981, 36435, 37683, 38471, 40309, 41691, 41853, 42471, 43011, 44795, 44899, 45373, 46085, 46115, 46455, 46511]
          delay_queues: []
          has_unread_keys: false
      - plan: &24 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &25
        - &32 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *7, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *8
        - {slot: A, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *9, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &47 {slot: A, statement: *2, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *10
        events: &26 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace: &27
        - &48 [&51 {id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [&52 {id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *14, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: *15, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *16, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: []
        endings: *17
        logs: {}
        state:
          clock: {start: 1798745159.5512514, length: 4.847041368484497}
          changes: *18
          calls: [{channel: Email, name: email, content: {to: ann@example.test, subject: "", body: 'Your number is 11. Please keep this message, with the receipt 363815427.'}, query: "", idempotency_key: null, response: [250, ""]}, {channel: Email, name: email, content: {to: ann@example.test, subject: "", body: 'Your number is 12. Please keep this message, with the receipt 547037490.'}, query: "", idempotency_key: null, response: [250, ""]}]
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
          clock: {start: 1798745150.864442, length: 4.382002592086792}
          changes: *18
          calls: [{channel: Email, name: email, content: {to: ann@example.test, subject: "", body: 'Your number is 11. Please keep this message, with the receipt 695464415.'}, query: "", idempotency_key: null, response: [250, ""]}, {channel: Email, name: email, content: {to: ann@example.test, subject: "", body: 'Your number is 12. Please keep this message, with the receipt 742527893.'}, query: "", idempotency_key: null, response: [250, ""]}]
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
            clock: {start: 1798745168.0252247, length: 3.571239709854126}
            changes: *18
            calls: [{channel: Email, name: email, content: {to: ann@example.test, subject: "", body: 'Your number is 11. Please keep this message, with the receipt 218036300.'}, query: "", idempotency_key: null, response: [250, ""]}, {channel: Email, name: email, content: {to: ann@example.test, subject: "", body: 'Your number is 12. Please keep this message, with the receipt 262692694.'}, query: "", idempotency_key: null, response: [250, ""]}]
            violation: null
            keys: []
            expired_keys: []
            ports: *19
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *20
          fault: null
          steps: *21
          events: *22
          trace: *23
          reached: 0
          exchanges: []
          endings: *17
          logs: {}
          state:
            clock: {start: 1798745171.7602232, length: 4.779947519302368}
            changes: *18
            calls: [{channel: Email, name: email, content: {to: ann@example.test, subject: "", body: 'Your number is 11. Please keep this message, with the receipt 857932388.'}, query: "", idempotency_key: null, response: [250, ""]}, {channel: Email, name: email, content: {to: ann@example.test, subject: "", body: 'Your number is 12. Please keep this message, with the receipt 277691782.'}, query: "", idempotency_key: null, response: [250, ""]}]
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
            steps:
            - *28
            - &49 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &33 {slot: A, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *29
            - *8
            - *10
            events: [{Answered: 0}, {Paused: 2}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 2}, {Answered: 5}, {Ended: A}]
            trace:
            - *30
            - [&35 {id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 1]
            - &36 [&44 {id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - &37 [&45 {id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - &38 [{id: *15, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - &39 [&46 {id: *16, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: []
            endings: *17
            logs: {}
            state:
              clock: {start: 1798745165.3764205, length: 2.5626766681671143}
              changes: *18
              calls: [{channel: Email, name: email, content: {to: ann@example.test, subject: "", body: 'Your number is 11. Please keep this message, with the receipt 661104788.'}, query: "", idempotency_key: null, response: [250, ""]}, {channel: Email, name: email, content: {to: ann@example.test, subject: "", body: 'Your number is 11. Please keep this message, with the receipt 359082216.'}, query: "", idempotency_key: null, response: [250, ""]}]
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
            steps:
            - *32
            - &40 {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *33
            - *29
            - *8
            - *10
            events: [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 2}, {Answered: 5}, {Ended: A}]
            trace:
            - &41 [*34, 1]
            - &43 [*35, 0]
            - *36
            - *37
            - *38
            - *39
            reached: 1
            exchanges: []
            endings: *17
            logs: {}
            state:
              clock: {start: 1798745176.6919727, length: 3.819967746734619}
              changes: *18
              calls: [{channel: Email, name: email, content: {to: ann@example.test, subject: "", body: 'Your number is 11. Please keep this message, with the receipt 949013301.'}, query: "", idempotency_key: null, response: [250, ""]}, {channel: Email, name: email, content: {to: ann@example.test, subject: "", body: 'Your number is 11. Please keep this message, with the receipt 715190593.'}, query: "", idempotency_key: null, response: [250, ""]}]
              violation: null
              keys: []
              expired_keys: []
              ports: *19
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 1], {opener: *14, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*16], swaps_workers: false}
            fault: null
            steps:
            - {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *9, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *40
            - *33
            - *10
            - *29
            - *8
            events: [{Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 0}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 3}, {Ended: A}]
            trace:
            - *41
            - [*42, 2]
            - *43
            - [*44, 4]
            - [*45, 5]
            - [*46, 3]
            reached: 1
            exchanges: []
            endings: *17
            logs: {}
            state:
              clock: {start: 1798745180.5734005, length: 3.6994519233703613}
              changes: *18
              calls: [{channel: Email, name: email, content: {to: ann@example.test, subject: "", body: 'Your number is 12. Please keep this message, with the receipt 831097195.'}, query: "", idempotency_key: null, response: [250, ""]}, {channel: Email, name: email, content: {to: ann@example.test, subject: "", body: 'Your number is 11. Please keep this message, with the receipt 381896641.'}, query: "", idempotency_key: null, response: [250, ""]}]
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
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*12], swaps_workers: false}
            fault: null
            steps:
            - *32
            - *40
            - &50 {slot: B, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *47
            - *10
            - *8
            events: [{Answered: 0}, {Paused: 2}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 2}, {Answered: 5}, {Ended: B}]
            trace:
            - *48
            - [&53 {id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 1]
            - [&54 {id: *15, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&55 {id: *16, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [&56 {id: *13, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: []
            endings: *17
            logs: {}
            state:
              clock: {start: 1798745184.4191625, length: 3.420182943344116}
              changes: *18
              calls: [{channel: Email, name: email, content: {to: ann@example.test, subject: "", body: 'Your number is 11. Please keep this message, with the receipt 445750606.'}, query: "", idempotency_key: null, response: [250, ""]}, {channel: Email, name: email, content: {to: ann@example.test, subject: "", body: 'Your number is 11. Please keep this message, with the receipt 319378491.'}, query: "", idempotency_key: null, response: [250, ""]}]
              violation: null
              keys: []
              expired_keys: []
              ports: *19
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*13], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *9, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *49
            - *50
            - *8
            - *47
            - *10
            events: [{Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 0}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 3}, {Ended: B}]
            trace:
            - [*51, 1]
            - [*52, 2]
            - [*53, 0]
            - [*54, 4]
            - [*55, 5]
            - [*56, 3]
            reached: 1
            exchanges: []
            endings: *17
            logs: {}
            state:
              clock: {start: 1798745188.0385427, length: 4.838147878646851}
              changes: *18
              calls: [{channel: Email, name: email, content: {to: ann@example.test, subject: "", body: 'Your number is 12. Please keep this message, with the receipt 564852721.'}, query: "", idempotency_key: null, response: [250, ""]}, {channel: Email, name: email, content: {to: ann@example.test, subject: "", body: 'Your number is 11. Please keep this message, with the receipt 271832237.'}, query: "", idempotency_key: null, response: [250, ""]}]
              violation: null
              keys: []
              expired_keys: []
              ports: *19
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
