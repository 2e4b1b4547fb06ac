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
      - plan: &15 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &16
        - &26 {slot: A, statement: &1 {Sql: [[SELECT n FROM tags WHERE name = 'new', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &3 {Rows: {columns: [n], first: [], count: 0}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &27 {slot: A, statement: &4 {Call: {name: POST /payments, text: 'stub: POST /payments cents=5'}}, preamble: [], session: null, stage: Delivered, reply: {Value: "200"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: &5 {Sql: [['INSERT INTO tags VALUES (''new'', 1) ON CONFLICT DO NOTHING', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &6 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &7 {Rows: {columns: [n], first: ["1"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &17 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Ended: B}]
        trace: &18 [&28 [{id: &9 {actor: A, label: 1961847766, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], &29 [{id: &36 {actor: A, label: 487559215, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &25 {actor: A, label: 1515483272, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2], [{id: &8 {actor: B, label: 1961847766, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &19 [&11 {slot: A, request: POST /call_once, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'null'}, &10 {slot: B, request: POST /call_once, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'null'}]
        endings: &12 {A: &2 {has_succeeded: true, exit: {Code: 0}, stdout: 'null', stderr: ""}, B: *2}
        logs: {}
        state:
          clock: {start: 1798793371.8309097, length: 0.5218675136566162}
          changes: &13 [{table: {name: tags, columns: [{name: name, is_key: true, data_type: "", is_generated: false}, {name: n, is_key: false, data_type: "", is_generated: false}], quoted: public.tags, is_view: false}, row: [new, "1"], count: 1}]
          calls: [{channel: Http, name: POST /payments, content: {cents: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_caf88a3c549bf8cf85b85099\"}"]}]
          violation: null
          keys: []
          expired_keys: []
          ports: &14 [16994, 19609, 20701, 22979, 33819, 34169, 35831, 35851, 35901, 36089, 36091, 36095, 36719, 36905, 37367, 38077, 38203, 40989, 42837, 43259, 44631, 46371]
          delay_queues: []
          has_unread_keys: false
      - plan: &20 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &21
        - &45 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &46 {slot: B, statement: *4, preamble: [], session: null, stage: Delivered, reply: {Value: "200"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *5, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *6, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &22 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Ended: A}]
        trace: &23 [&48 [{id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 0], &49 [{id: &30 {actor: B, label: 487559215, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &31 {actor: B, label: 1515483272, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2], [{id: *9, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &24 [*10, *11]
        endings: *12
        logs: {}
        state:
          clock: {start: 1798793372.426333, length: 0.7312717437744141}
          changes: *13
          calls: [{channel: Http, name: POST /payments, content: {cents: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_509118630efaec8ca91ed980\"}"]}]
          violation: null
          keys: []
          expired_keys: []
          ports: *14
          delay_queues: []
          has_unread_keys: false
      - plan: *15
        fault: null
        steps: *16
        events: *17
        trace: *18
        reached: 0
        exchanges: *19
        endings: *12
        logs: {}
        state:
          clock: {start: 1798793373.2394896, length: 0.4875321388244629}
          changes: *13
          calls: [{channel: Http, name: POST /payments, content: {cents: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_c25b65865cf287b24671f87e\"}"]}]
          violation: null
          keys: []
          expired_keys: []
          ports: *14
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
          endings: *12
          logs: {}
          state:
            clock: {start: 1798793374.5877805, length: 0.4889509677886963}
            changes: *13
            calls: [{channel: Http, name: POST /payments, content: {cents: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_ddc5d52d1956a45e9a4510cd\"}"]}]
            violation: null
            keys: []
            expired_keys: []
            ports: *14
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *15
          fault: null
          steps: *16
          events: *17
          trace: *18
          reached: 0
          exchanges: *19
          endings: *12
          logs: {}
          state:
            clock: {start: 1798793375.1823628, length: 0.4512662887573242}
            changes: *13
            calls: [{channel: Http, name: POST /payments, content: {cents: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_4ec3ae3aec34f991fe69966e\"}"]}]
            violation: null
            keys: []
            expired_keys: []
            ports: *14
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &32 {order: [A, B], pauses: [*25], swaps_workers: false}
            fault: null
            steps: &33
            - *26
            - *27
            - &40 {slot: A, statement: *5, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &47 {Written: {matched: 0, changed: 0}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &37 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &38 {slot: B, statement: *4, preamble: [], session: null, stage: Delivered, reply: {Value: "200"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &39 {slot: B, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: &34 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace: &35
            - *28
            - *29
            - [&41 {id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&42 {id: *30, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&43 {id: *31, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&44 {id: *25, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            reached: 1
            exchanges: *19
            endings: *12
            logs: {}
            state:
              clock: {start: 1798793373.9086297, length: 0.6163926124572754}
              changes: *13
              calls: [{channel: Http, name: POST /payments, content: {cents: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_6b616c7469aba40facc31cfb\"}"]}, {channel: Http, name: POST /payments, content: {cents: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_5c416d4da3aae8655d62b659\"}"]}]
              violation: null
              keys: []
              expired_keys: []
              ports: *14
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *32
            fault: null
            steps: *33
            events: *34
            trace: *35
            reached: 1
            exchanges: *19
            endings: *12
            logs: {}
            state:
              clock: {start: 1798793375.753981, length: 1.0148239135742188}
              changes: *13
              calls: [{channel: Http, name: POST /payments, content: {cents: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_afbae8f79ed70ea2098f5240\"}"]}, {channel: Http, name: POST /payments, content: {cents: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_eec1d092f96840b1b247d0b5\"}"]}]
              violation: null
              keys: []
              expired_keys: []
              ports: *14
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 1], {opener: *9, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*36], swaps_workers: false}
            fault: null
            steps:
            - *26
            - *27
            - *37
            - *38
            - *39
            - *40
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 1}, {Answered: 5}, {Ended: A}]
            trace:
            - *28
            - [*41, 2]
            - [*42, 3]
            - [*43, 4]
            - [{id: *36, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [*44, 5]
            reached: 1
            exchanges: *19
            endings: *12
            logs: {}
            state:
              clock: {start: 1798793377.7953901, length: 0.7646565437316895}
              changes: *13
              calls: [{channel: Http, name: POST /payments, content: {cents: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_18d1c260c27ca80e9cbff367\"}"]}, {channel: Http, name: POST /payments, content: {cents: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_ad705e7bdfe10439e3e0ac3b\"}"]}]
              violation: null
              keys: []
              expired_keys: []
              ports: *14
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*31], swaps_workers: false}
            fault: null
            steps:
            - *45
            - *46
            - {slot: B, statement: *5, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *47, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *4, preamble: [], session: null, stage: Delivered, reply: {Value: "200"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 2}, {Ended: B}]
            trace:
            - *48
            - *49
            - [{id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *36, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *25, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *31, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            reached: 1
            exchanges: *24
            endings: *12
            logs: {}
            state:
              clock: {start: 1798793378.6018937, length: 0.6582674980163574}
              changes: *13
              calls: [{channel: Http, name: POST /payments, content: {cents: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_c1dfbcbec4ee65b790eb9a55\"}"]}, {channel: Http, name: POST /payments, content: {cents: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_5642605557a65a09df5854a0\"}"]}]
              violation: null
              keys: []
              expired_keys: []
              ports: *14
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 2
    follow_ups:
    - - race
      - 1
      - window_end: INSERT INTO tags VALUES ('new', 1) ON CONFLICT DO NOTHING
        sources:
          was_tried: true
          traces: [[*9, [{file: rows.py, line: 38, function: sql, is_package: false}, &50 {file: rows.py, line: 97, function: tag, is_package: false}, &51 {file: rows.py, line: 177, function: call_once, is_package: false}]], [*36, [{file: rows.py, line: 71, function: call, is_package: false}, {file: rows.py, line: 179, function: call_once, is_package: false}]]]
          naming_table: [[1961847766, *50], [1961847766, *51]]
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
