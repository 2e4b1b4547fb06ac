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
    progress: {coverage: {run: [2, 0], missed: [0, 0], pending: [0, 2]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &16 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &17
        - {slot: A, statement: &1 {Sql: [[UPDATE counters SET n = n + 1 WHERE id = 1 RETURNING n, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &2 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: &5 {Call: {name: PUT /payments, text: 'stub: PUT /payments count=1'}}, preamble: [], session: null, stage: Delivered, reply: {Value: "200"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &6 {Call: {name: PUT /payments, text: 'stub: PUT /payments count=2'}}, preamble: [], session: null, stage: Delivered, reply: {Value: "200"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &18 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Ended: B}]
        trace: &19 [&26 [{id: &9 {actor: A, label: 3825555528, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &10 {actor: A, label: 3407723046, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &7 {actor: B, label: 3825555528, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: &8 {actor: B, label: 3407723046, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &20 [&12 {slot: A, request: POST /overtaken_call, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'null'}, &11 {slot: B, request: POST /overtaken_call, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'null'}]
        endings: &13 {A: &3 {has_succeeded: true, exit: {Code: 0}, stdout: 'null', stderr: ""}, B: *3}
        logs: {}
        state:
          clock: {start: 1798793567.3358414, length: 0.6647262573242188}
          changes: &14 [{table: &4 {name: counters, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: n, is_key: false, data_type: "", is_generated: false}], quoted: public.counters, is_view: false}, row: ["1", "0"], count: -1}, {table: *4, row: ["1", "2"], count: 1}]
          calls: [{channel: Http, name: PUT /payments, content: {count: "1"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_573be14a341b5682f0023d87\"}"]}, {channel: Http, name: PUT /payments, content: {count: "2"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_57c16b15e7d2a8e93fa0c0d6\"}"]}]
          violation: null
          keys: []
          expired_keys: []
          ports: &15 [12016, 14090, 18474, 24469, 33085, 33813, 36763, 36897, 37109, 39487, 39755, 40055, 40477, 41465, 42123, 42749, 43689, 44901, 45155, 46315, 46601, 46663]
          delay_queues: []
          has_unread_keys: false
      - plan: &21 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &22
        - {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *5, preamble: [], session: null, stage: Delivered, reply: {Value: "200"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *6, preamble: [], session: null, stage: Delivered, reply: {Value: "200"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &23 [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Ended: A}]
        trace: &24 [&30 [{id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: *9, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: *10, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &25 [*11, *12]
        endings: *13
        logs: {}
        state:
          clock: {start: 1798793568.0841532, length: 0.763714075088501}
          changes: *14
          calls: [{channel: Http, name: PUT /payments, content: {count: "1"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_b5f66d69545e6c2afc49eb4e\"}"]}, {channel: Http, name: PUT /payments, content: {count: "2"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_4d6a2c46b64edf9ea3bc3fe8\"}"]}]
          violation: null
          keys: []
          expired_keys: []
          ports: *15
          delay_queues: []
          has_unread_keys: false
      - plan: *16
        fault: null
        steps: *17
        events: *18
        trace: *19
        reached: 0
        exchanges: *20
        endings: *13
        logs: {}
        state:
          clock: {start: 1798793568.9013543, length: 0.6554248332977295}
          changes: *14
          calls: [{channel: Http, name: PUT /payments, content: {count: "1"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_867f467bbbe97435008521d7\"}"]}, {channel: Http, name: PUT /payments, content: {count: "2"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_28b6288e7b8c3b6abfbf8746\"}"]}]
          violation: null
          keys: []
          expired_keys: []
          ports: *15
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *21
          fault: null
          steps: *22
          events: *23
          trace: *24
          reached: 0
          exchanges: *25
          endings: *13
          logs: {}
          state:
            clock: {start: 1798793570.2132497, length: 0.4256107807159424}
            changes: *14
            calls: [{channel: Http, name: PUT /payments, content: {count: "1"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_8c554761f4f577a735f1117c\"}"]}, {channel: Http, name: PUT /payments, content: {count: "2"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_913719c3a6cbad16b5126c6f\"}"]}]
            violation: null
            keys: []
            expired_keys: []
            ports: *15
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *16
          fault: null
          steps: *17
          events: *18
          trace: *19
          reached: 0
          exchanges: *20
          endings: *13
          logs: {}
          state:
            clock: {start: 1798793570.6758585, length: 0.2698354721069336}
            changes: *14
            calls: [{channel: Http, name: PUT /payments, content: {count: "1"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_a224ea49c35f2784cddcd3cc\"}"]}, {channel: Http, name: PUT /payments, content: {count: "2"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_fa74383b5abf8e983bb7b14c\"}"]}]
            violation: null
            keys: []
            expired_keys: []
            ports: *15
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &27 {order: [A, B], pauses: [*10], swaps_workers: false}
            fault: null
            steps: *17
            events: &28 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace: &29 [*26, [{id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *10, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: *20
            endings: *13
            logs: {}
            state:
              clock: {start: 1798793569.7237856, length: 0.4400489330291748}
              changes: *14
              calls: [{channel: Http, name: PUT /payments, content: {count: "2"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_59c7b92a1336795f77008c4b\"}"]}, {channel: Http, name: PUT /payments, content: {count: "1"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_78c0b2d5631273c7c0db6dcc\"}"]}]
              violation: null
              keys: []
              expired_keys: []
              ports: *15
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *27
            fault: null
            steps: *17
            events: *28
            trace: *29
            reached: 1
            exchanges: *20
            endings: *13
            logs: {}
            state:
              clock: {start: 1798793570.9695778, length: 0.4080367088317871}
              changes: *14
              calls: [{channel: Http, name: PUT /payments, content: {count: "2"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_08f5a8b4c796b10d0f4776b4\"}"]}, {channel: Http, name: PUT /payments, content: {count: "1"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_bb22cbd25cabfd2c313a518f\"}"]}]
              violation: null
              keys: []
              expired_keys: []
              ports: *15
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 1], {opener: *9, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*8], swaps_workers: false}
            fault: null
            steps: *22
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 1}, {Ended: B}]
            trace: [*30, [{id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *8, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: *25
            endings: *13
            logs: {}
            state:
              clock: {start: 1798793571.4456646, length: 0.3740663528442383}
              changes: *14
              calls: [{channel: Http, name: PUT /payments, content: {count: "2"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_a6502a895c8575b19d02992e\"}"]}, {channel: Http, name: PUT /payments, content: {count: "1"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_d7d6763814be40054bb31ff2\"}"]}]
              violation: null
              keys: []
              expired_keys: []
              ports: *15
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups:
    - - race
      - 1
      - window_end: 'stub: PUT /payments count=1'
        sources:
          was_tried: true
          traces: [[*9, [{file: rows.py, line: 38, function: sql, is_package: false}, &32 {file: rows.py, line: 93, function: increment, is_package: false}, &31 {file: rows.py, line: 249, function: overtaken_call, is_package: false}]], [*10, [{file: rows.py, line: 71, function: call, is_package: false}, *31]]]
          naming_table: [[3825555528, *32]]
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
