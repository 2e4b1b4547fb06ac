Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, bottleneck: null, refusals: null}
  catalog:
    tables: [counters, items, orders, quotas, tags]
    indirect: []
    routines: []
    committing: []
    compound: []
    notifying: []
    triggered: []
    deferred: {}
    unique: {counters: ["1:id"], items: ["1:id"], orders: ["1:id"], quotas: ["1:id"], tags: ["1:name"]}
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
      - plan: &14 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &15
        - &39 {slot: A, statement: &1 {Sql: [[SELECT stock FROM items WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &3 {Rows: {columns: [stock], first: ["1"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &40 {slot: A, statement: &4 {Call: {name: POST /payments, text: 'stub: POST /payments cents=5'}}, preamble: [], session: null, stage: Delivered, reply: {Value: "200"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &58 {slot: A, statement: &5 {Sql: [[UPDATE items SET stock = stock - 1 WHERE id = 1 AND stock > 0, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &6 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &7 {Rows: {columns: [stock], first: ["0"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &16 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Ended: B}]
        trace: &17 [&41 [{id: &9 {actor: A, label: 3463327077, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], &42 [{id: &49 {actor: A, label: 487559215, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &38 {actor: A, label: 1729283829, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2], [{id: &8 {actor: B, label: 3463327077, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &18 [&59 {slot: A, request: POST /call_first, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'true'}, &69 {slot: B, request: POST /call_first, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'false'}]
        endings: &19 {A: &11 {has_succeeded: true, exit: {Code: 0}, stdout: 'true', stderr: ""}, B: &10 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
        logs: {}
        state:
          clock: {start: 1798793260.4274228, length: 0.4742166996002197}
          changes: &12
          - table: &2
              name: items
              columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: updated_at, is_key: false, data_type: "", is_generated: false}]
              quoted: public.items
              is_view: false
            row: ["1", "0", null]
            count: 1
          - table: *2
            row: ["1", "1", null]
            count: -1
          calls: [{channel: Http, name: POST /payments, content: {cents: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_ab340a331d6c38b248dd1e6c\"}"]}]
          violation: null
          keys: []
          expired_keys: []
          ports: &13 [13241, 17116, 19318, 27704, 33049, 33487, 33685, 34745, 35275, 37127, 37147, 38545, 38887, 40197, 41243, 41831, 41845, 42899, 43157, 44061, 44991, 45681]
          delay_queues: []
          has_unread_keys: false
      - plan: &20 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &21
        - &26 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &27 {slot: B, statement: *4, preamble: [], session: null, stage: Delivered, reply: {Value: "200"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &28 {slot: B, statement: *5, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *6, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &22 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Ended: A}]
        trace: &23 [&67 [{id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 0], &68 [{id: &29 {actor: B, label: 487559215, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &30 {actor: B, label: 1729283829, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2], [{id: *9, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &24 [&31 {slot: B, request: POST /call_first, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'true'}, &43 {slot: A, request: POST /call_first, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'false'}]
        endings: &25 {A: *10, B: *11}
        logs: {}
        state:
          clock: {start: 1798793261.0127304, length: 0.9422762393951416}
          changes: *12
          calls: [{channel: Http, name: POST /payments, content: {cents: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_933caf6e813a020f0283f315\"}"]}]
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
        exchanges: *18
        endings: *19
        logs: {}
        state:
          clock: {start: 1798793262.0200136, length: 0.6701340675354004}
          changes: *12
          calls: [{channel: Http, name: POST /payments, content: {cents: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_e36b0c106cb93044bf71cbf0\"}"]}]
          violation: null
          keys: []
          expired_keys: []
          ports: *13
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *20
          fault: null
          steps: *21
          events: *22
          trace: *23
          reached: 0
          exchanges: *24
          endings: *25
          logs: {}
          state:
            clock: {start: 1798793264.1793668, length: 1.0751614570617676}
            changes: *12
            calls: [{channel: Http, name: POST /payments, content: {cents: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_31ceb7c59f38b5d98438ebbd\"}"]}]
            violation: null
            keys: []
            expired_keys: []
            ports: *13
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: &32 {order: [B], pauses: [], swaps_workers: false}
          fault: null
          steps: &33
          - *26
          - *27
          - *28
          events: &34 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}]
          trace: &35 [[{id: *8, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *29, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *30, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
          reached: 0
          exchanges: &36 [*31]
          endings: &37 {B: *11}
          logs: {}
          state:
            clock: {start: 1798793265.3919616, length: 0.545727014541626}
            changes: *12
            calls: [{channel: Http, name: POST /payments, content: {cents: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_5b35c0fa03cf3ac95c5ec468\"}"]}]
            violation: null
            keys: []
            expired_keys: []
            ports: *13
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *32
          fault: null
          steps: *33
          events: *34
          trace: *35
          reached: 0
          exchanges: *36
          endings: *37
          logs: {}
          state:
            clock: {start: 1798793266.0486426, length: 0.6383242607116699}
            changes: *12
            calls: [{channel: Http, name: POST /payments, content: {cents: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_64336c8f7f5c8fc1bd43dc28\"}"]}]
            violation: null
            keys: []
            expired_keys: []
            ports: *13
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &44 {order: [A, B], pauses: [*38], swaps_workers: false}
            fault: null
            steps: &45
            - *39
            - *40
            - &53 {slot: A, statement: *5, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &66 {Written: {matched: 0, changed: 0}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &50 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &51 {slot: B, statement: *4, preamble: [], session: null, stage: Delivered, reply: {Value: "200"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &52 {slot: B, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: &46 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace: &47
            - *41
            - *42
            - [&54 {id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&55 {id: *29, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&56 {id: *30, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&57 {id: *38, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            reached: 1
            exchanges: &48 [*43, *31]
            endings: *25
            logs: {}
            state:
              clock: {start: 1798793262.8784099, length: 1.1840908527374268}
              changes: *12
              calls: [{channel: Http, name: POST /payments, content: {cents: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_f4c77fbb2a8d463dd3fb89d9\"}"]}, {channel: Http, name: POST /payments, content: {cents: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_cd326af15f095c7f842cbb62\"}"]}]
              violation: null
              keys: []
              expired_keys: []
              ports: *13
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *44
            fault: null
            steps: *45
            events: *46
            trace: *47
            reached: 1
            exchanges: *48
            endings: *25
            logs: {}
            state:
              clock: {start: 1798793266.8104959, length: 1.2143676280975342}
              changes: *12
              calls: [{channel: Http, name: POST /payments, content: {cents: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_22db2f3f90316551e6b8cf9e\"}"]}, {channel: Http, name: POST /payments, content: {cents: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_8c735ace4211ebb7db66fb60\"}"]}]
              violation: null
              keys: []
              expired_keys: []
              ports: *13
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[leftover, 1], {opener: *9, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*49], swaps_workers: false}
            fault: null
            steps:
            - *39
            - *40
            - *50
            - *51
            - *52
            - *53
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 1}, {Answered: 5}, {Ended: A}]
            trace:
            - *41
            - [*54, 2]
            - [*55, 3]
            - [*56, 4]
            - [{id: *49, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [*57, 5]
            reached: 1
            exchanges: *48
            endings: *25
            logs: {}
            state:
              clock: {start: 1798793269.676259, length: 1.1741249561309814}
              changes: *12
              calls: [{channel: Http, name: POST /payments, content: {cents: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_fa82b0ad1ff7cf94ce0dac0c\"}"]}, {channel: Http, name: POST /payments, content: {cents: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_d1a65cefd61d407673c700ae\"}"]}]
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
      - Reference:
          plan: &60 {order: [A], pauses: [], swaps_workers: false}
          fault: null
          steps: &61
          - *39
          - *40
          - *58
          events: &62 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}]
          trace: &63 [[{id: *9, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *49, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *38, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
          reached: 0
          exchanges: &64 [*59]
          endings: &65 {A: *11}
          logs: {}
          state:
            clock: {start: 1798793272.1753345, length: 0.4367978572845459}
            changes: *12
            calls: [{channel: Http, name: POST /payments, content: {cents: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_b4ed1f955b9291297422da7a\"}"]}]
            violation: null
            keys: []
            expired_keys: []
            ports: *13
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *60
          fault: null
          steps: *61
          events: *62
          trace: *63
          reached: 0
          exchanges: *64
          endings: *65
          logs: {}
          state:
            clock: {start: 1798793272.6853535, length: 0.5529699325561523}
            changes: *12
            calls: [{channel: Http, name: POST /payments, content: {cents: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_3497efc90da762536f37a4cb\"}"]}]
            violation: null
            keys: []
            expired_keys: []
            ports: *13
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*30], swaps_workers: false}
            fault: null
            steps:
            - *26
            - *27
            - {slot: B, statement: *5, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *66, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *4, preamble: [], session: null, stage: Delivered, reply: {Value: "200"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 2}, {Ended: B}]
            trace:
            - *67
            - *68
            - [{id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *49, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *38, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *30, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            reached: 1
            exchanges: [*69, *59]
            endings: *19
            logs: {}
            state:
              clock: {start: 1798793271.0321019, length: 1.0308849811553955}
              changes: *12
              calls: [{channel: Http, name: POST /payments, content: {cents: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_746c327f23f3a17befdd3b2a\"}"]}, {channel: Http, name: POST /payments, content: {cents: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_1055f2de749b813860c08717\"}"]}]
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
          count: 2
    follow_ups:
    - - leftover
      - 1
      - window_end: UPDATE items SET stock = stock - 1 WHERE id = 1 AND stock > 0
        sources:
          was_tried: true
          traces:
          - [*9, [&70 {file: rows.py, line: 38, function: sql, is_package: false}, &71 {file: rows.py, line: 81, function: stock, is_package: false}, {file: rows.py, line: 133, function: call_first, is_package: false}]]
          - [*49, [{file: rows.py, line: 71, function: call, is_package: false}, {file: rows.py, line: 135, function: call_first, is_package: false}]]
          - [*38, [*70, &72 {file: rows.py, line: 85, function: take, is_package: false}, {file: rows.py, line: 136, function: call_first, is_package: false}]]
          naming_table: [[3463327077, *71], [1729283829, *72]]
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
