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
    progress: {coverage: {run: [1, 0], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &13 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &14
        - &24 {slot: A, statement: &1 {Sql: [[SELECT stock FROM items WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &2 {Rows: {columns: [stock], first: ["1"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &25 {slot: A, statement: &3 {Call: {name: POST /payments, text: 'stub: POST /payments cents=5'}}, preamble: [], session: null, stage: Delivered, reply: {Value: "200"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *3, preamble: [], session: null, stage: Delivered, reply: {Value: "200"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &15 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Ended: B}]
        trace: &16 [&18 [{id: &7 {actor: A, label: 3463327077, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &8 {actor: A, label: 487559215, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &5 {actor: B, label: 3463327077, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: &6 {actor: B, label: 487559215, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &17 [&10 {slot: A, request: POST /repeated_call, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'null'}, &9 {slot: B, request: POST /repeated_call, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'null'}]
        endings: &11 {A: &4 {has_succeeded: true, exit: {Code: 0}, stdout: 'null', stderr: ""}, B: *4}
        logs: {}
        state:
          clock: {start: 1798793393.0408242, length: 0.788468599319458}
          changes: []
          calls: [{channel: Http, name: POST /payments, content: {cents: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_f6262b7a6394a27f78b7754b\"}"]}, {channel: Http, name: POST /payments, content: {cents: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_efb8ec4b4ac650a351b45df8\"}"]}]
          violation: null
          keys: []
          expired_keys: []
          ports: &12 [12743, 13798, 17104, 19463, 32867, 34345, 34675, 35455, 35603, 35621, 35655, 35675, 36007, 37009, 37197, 37217, 39137, 39993, 40503, 43603, 45893, 46311]
          delay_queues: []
          has_unread_keys: false
      - plan: &19 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &20
        - {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *3, preamble: [], session: null, stage: Delivered, reply: {Value: "200"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *3, preamble: [], session: null, stage: Delivered, reply: {Value: "200"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &21 [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Ended: A}]
        trace: &22 [[{id: *5, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: *6, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: *7, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: *8, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &23 [*9, *10]
        endings: *11
        logs: {}
        state:
          clock: {start: 1798793393.8679821, length: 0.7496128082275391}
          changes: []
          calls: [{channel: Http, name: POST /payments, content: {cents: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_c394d42ac88624845a1a9ce1\"}"]}, {channel: Http, name: POST /payments, content: {cents: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_d231a75d7bb8cecc3a9cc8cb\"}"]}]
          violation: null
          keys: []
          expired_keys: []
          ports: *12
          delay_queues: []
          has_unread_keys: false
      - plan: *13
        fault: null
        steps: *14
        events: *15
        trace: *16
        reached: 0
        exchanges: *17
        endings: *11
        logs: {}
        state:
          clock: {start: 1798793394.6677856, length: 0.6674268245697021}
          changes: []
          calls: [{channel: Http, name: POST /payments, content: {cents: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_c2d0c460051ba7c65cda6230\"}"]}, {channel: Http, name: POST /payments, content: {cents: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_ed61e87450db8594851c7bb6\"}"]}]
          violation: null
          keys: []
          expired_keys: []
          ports: *12
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*8], swaps_workers: false}
            fault: null
            steps: *14
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace: [*18, [{id: *5, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *6, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *8, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: *17
            endings: *11
            logs: {}
            state:
              clock: {start: 1798793395.440489, length: 0.4145939350128174}
              changes: []
              calls: [{channel: Http, name: POST /payments, content: {cents: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_d9b8f6273921cf16164f38e6\"}"]}, {channel: Http, name: POST /payments, content: {cents: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_f5abc705d8812d0fffd4d337\"}"]}]
              violation: null
              keys: []
              expired_keys: []
              ports: *12
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: []
  - operations: [null, true]
    progress: {coverage: {run: [0, 0], missed: [0, 0], pending: [0, 0]}, faults: 1, faults_left_out: 1, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - &32
        plan: *13
        fault: null
        steps: *14
        events: *15
        trace: *16
        reached: 0
        exchanges: *17
        endings: *11
        logs: {}
        state:
          clock: {start: 1798793400.487934, length: 0.5518450736999512}
          changes: []
          calls: [{channel: Http, name: POST /payments, content: {cents: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_d06d7e989856006a357f6c1f\"}"]}, {channel: Http, name: POST /payments, content: {cents: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_20399086adaf55646d5335e9\"}"]}]
          violation: null
          keys: []
          expired_keys: []
          ports: *12
          delay_queues: []
          has_unread_keys: false
      - plan: *19
        fault: null
        steps: *20
        events: *21
        trace: *22
        reached: 0
        exchanges: *23
        endings: *11
        logs: {}
        state:
          clock: {start: 1798793401.0754611, length: 0.38913726806640625}
          changes: []
          calls: [{channel: Http, name: POST /payments, content: {cents: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_35d229c4bf06b74171b4f201\"}"]}, {channel: Http, name: POST /payments, content: {cents: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_7590232874becc1456fadd72\"}"]}]
          violation: null
          keys: []
          expired_keys: []
          ports: *12
          delay_queues: []
          has_unread_keys: false
      - plan: *13
        fault: null
        steps: *14
        events: *15
        trace: *16
        reached: 0
        exchanges: *17
        endings: *11
        logs: {}
        state:
          clock: {start: 1798793401.4832003, length: 0.5735414028167725}
          changes: []
          calls: [{channel: Http, name: POST /payments, content: {cents: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_4a757f87ec7941713748e5bb\"}"]}, {channel: Http, name: POST /payments, content: {cents: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_ae7b123f41a2ec6007ab47cf\"}"]}]
          violation: null
          keys: []
          expired_keys: []
          ports: *12
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: &26 {order: [A], pauses: [], swaps_workers: false}
          fault: null
          steps: &27
          - *24
          - *25
          events: &28 [{Answered: 0}, {Answered: 1}, {Ended: A}]
          trace: &29 [[{id: *7, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *8, position: 0, pauses_before: 0, is_uncontended: true}, 1]]
          reached: 0
          exchanges: &30 [*10]
          endings: &31 {A: *4}
          logs: {}
          state:
            clock: {start: 1798793402.1495957, length: 0.21567893028259277}
            changes: []
            calls: [{channel: Http, name: POST /payments, content: {cents: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_d5005c21a7835b798b5eebcb\"}"]}]
            violation: null
            keys: []
            expired_keys: []
            ports: *12
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *26
          fault: null
          steps: *27
          events: *28
          trace: *29
          reached: 0
          exchanges: *30
          endings: *31
          logs: {}
          state:
            clock: {start: 1798793402.396185, length: 0.1871964931488037}
            changes: []
            calls: [{channel: Http, name: POST /payments, content: {cents: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_73b0d0abdd37931a983f6fee\"}"]}]
            violation: null
            keys: []
            expired_keys: []
            ports: *12
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *19
          fault: null
          steps: *20
          events: *21
          trace: *22
          reached: 0
          exchanges: *23
          endings: *11
          logs: {}
          state:
            clock: {start: 1798793402.6182501, length: 0.6927816867828369}
            changes: []
            calls: [{channel: Http, name: POST /payments, content: {cents: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_8a28bef0cd13b7ec87ed6210\"}"]}, {channel: Http, name: POST /payments, content: {cents: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_f2c1678c47e7a489c7ab86d4\"}"]}]
            violation: null
            keys: []
            expired_keys: []
            ports: *12
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *26
          fault: null
          steps: *27
          events: *28
          trace: *29
          reached: 0
          exchanges: *30
          endings: *31
          logs: {}
          state:
            clock: {start: 1798793403.6847847, length: 0.18825554847717285}
            changes: []
            calls: [{channel: Http, name: POST /payments, content: {cents: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_f52213bc73a3c04503b480bd\"}"]}]
            violation: null
            keys: []
            expired_keys: []
            ports: *12
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *13
          fault: null
          steps: *14
          events: *15
          trace: *16
          reached: 0
          exchanges: *17
          endings: *11
          logs: {}
          state:
            clock: {start: 1798793403.9005706, length: 0.804497241973877}
            changes: []
            calls: [{channel: Http, name: POST /payments, content: {cents: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_93359bfab0d87c29c2d1972a\"}"]}, {channel: Http, name: POST /payments, content: {cents: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_9e35641d506cf300732ac9ba\"}"]}]
            violation: null
            keys: []
            expired_keys: []
            ports: *12
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run: *32
          number: 1
          replays:
          - plan: *13
            fault: null
            steps: *14
            events: *15
            trace: *16
            reached: 0
            exchanges: *17
            endings: *11
            logs: {}
            state:
              clock: {start: 1798793404.7470584, length: 0.8168001174926758}
              changes: []
              calls: [{channel: Http, name: POST /payments, content: {cents: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_71a39e90e8b92b25414b5725\"}"]}, {channel: Http, name: POST /payments, content: {cents: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_ab24dbb0b243792a0502e3e6\"}"]}]
              violation: null
              keys: []
              expired_keys: []
              ports: *12
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
    follow_ups: [[retry, 1, {window_end: null, sources: {was_tried: true, traces: [[*8, [{file: rows.py, line: 71, function: call, is_package: false}, {file: rows.py, line: 186, function: repeated_call, is_package: false}]]], naming_table: []}, fix: Untried}]]
  unchecked: []
  independent: []
  aborted: null
