Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, bottleneck: null, refusals: null}
  catalog:
    tables: [audit, carts, items, messages, orders, products, shifts, webhooks]
    indirect: []
    routines: []
    committing: []
    compound: []
    notifying: []
    triggered: []
    deferred: {}
    unique: {audit: ["1:id"], carts: ["1:id"], items: ["1:id"], messages: ["1:id"], orders: ["1:id"], products: ["1:id"]}
    cascading: []
    neighbours: {}
    is_mutable: false
  recording: {requests: 2, writing: 2, merged: 0, filtered: 0, checked: [POST /send, POST /receipt/*], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/send"
    headers: &1 [[host, !bytes "127.0.0.1:14043"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: true
    has_ended: true
    problem: null
    run:
      plan: &2 {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps:
      - &6 {slot: A, statement: &8 {Sql: [[INSERT INTO messages (status) VALUES ('new') RETURNING id, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &3 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - {slot: A, statement: {Redis: {name: LPUSH, text: "LPUSH queue 9d72c9f6-50af-4932-\u2026", arguments: [!bytes 'queue', !bytes "9d72c9f6-50af-4932-acb7-1c89d2537afb"], keys: [[LPUSH, !bytes 'queue']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      events: []
      trace: [&77 [{id: &12 {actor: A, label: 2453625360, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], &78 [{id: &13 {actor: A, label: 3611799065, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1]]
      reached: 0
      exchanges: [{slot: A, request: POST /send, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"9d72c9f6-50af-4932-acb7-1c89d2537afb\""}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: [{table: &4 {name: messages, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: status, is_key: false, data_type: "", is_generated: false}], quoted: public.messages, is_view: false}, row: &5 ["9d72c9f6-50af-4932-acb7-1c89d2537afb", sent], count: 1}]
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  - method: POST
    uri: "/receipt/9d72c9f6-50af-4932-acb7-1c89d2537afb"
    headers: *1
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: *2
      fault: null
      steps: [&40 {slot: A, statement: &41 {Sql: [[UPDATE messages SET status = 'read' WHERE id = $1, ["'9d72c9f6-50af-4932-acb7-1c89d2537afb'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}]
      events: []
      trace: [[{id: &42 {actor: A, label: 603032262, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0]]
      reached: 0
      exchanges: [&43 {slot: A, request: POST /receipt/9d72c9f6-50af-4932-acb7-1c89d2537afb, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: &44
        - &55
          table: *4
          row: ["9d72c9f6-50af-4932-acb7-1c89d2537afb", read]
          count: 1
        - &56
          table: *4
          row: *5
          count: -1
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - operations: [[POST /send, POST /send], false]
    progress: {coverage: {run: [4, 0], missed: [0, 0], pending: [2, 19]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &27 {order: [A, Worker, Worker, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - *6
        - {slot: A, statement: {Redis: {name: LPUSH, text: "LPUSH queue 184406e3-42d9-4e09-\u2026", arguments: [!bytes 'queue', !bytes "184406e3-42d9-4e09-a5ab-60f61da9f109"], keys: [[LPUSH, !bytes 'queue']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: {Sql: [[SELECT status FROM messages WHERE id = $1, &7 ["'184406e3-42d9-4e09-a5ab-60f61da9f109'"]]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: &9 {Rows: {columns: [status], first: ["'new'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: {Sql: [[UPDATE messages SET status = 'sent' WHERE id = $1, *7]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &16 {slot: Worker2, statement: &11 {Redis: {name: BRPOP, text: BRPOP queue 0, arguments: [!bytes 'queue', [48]], keys: [[BRPOP, !bytes 'queue']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &29 {slot: B, statement: *8, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: LPUSH, text: "LPUSH queue 00ec70cc-a584-4f28-\u2026", arguments: [!bytes 'queue', !bytes "00ec70cc-a584-4f28-8b36-b59dec040c4d"], keys: [[LPUSH, !bytes 'queue']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: {Sql: [[SELECT status FROM messages WHERE id = $1, &10 ["'00ec70cc-a584-4f28-8b36-b59dec040c4d'"]]]}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: *9, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: {Sql: [[UPDATE messages SET status = 'sent' WHERE id = $1, *10]]}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &18 {slot: Worker1, statement: *11, preamble: [], session: {Sql: 8}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        events: &31 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 7}, {Answered: 8}]
        trace: &32
        - &36 [{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &37 [{id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &21 [&99 {id: &54 {actor: Worker, label: 3599558341, occurrence: 0}, position: 2, pauses_before: 0, is_uncontended: false}, 2]
        - &22 [&100 {id: &33 {actor: Worker, label: 603032262, occurrence: 0}, position: 2, pauses_before: 0, is_uncontended: false}, 3]
        - [&52 {id: &19 {actor: B, label: 2453625360, occurrence: 0}, position: 3, pauses_before: 0, is_uncontended: false}, 5]
        - [&53 {id: &20 {actor: B, label: 3611799065, occurrence: 0}, position: 3, pauses_before: 0, is_uncontended: false}, 6]
        - &23 [{id: &38 {actor: Worker, label: 3599558341, occurrence: 1}, position: 1, pauses_before: 0, is_uncontended: false}, 7]
        - &24 [{id: &39 {actor: Worker, label: 603032262, occurrence: 1}, position: 1, pauses_before: 0, is_uncontended: false}, 8]
        reached: 0
        exchanges: [{slot: A, request: POST /send, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"184406e3-42d9-4e09-a5ab-60f61da9f109\""}, {slot: B, request: POST /send, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"00ec70cc-a584-4f28-8b36-b59dec040c4d\""}]
        endings: &25 {A: &14 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *14}
        logs: {}
        state:
          clock: {start: 1798743957.7695072, length: 1.0041224956512451}
          changes:
          - table: *4
            row: ["00ec70cc-a584-4f28-8b36-b59dec040c4d", sent]
            count: 1
          - table: *4
            row: ["184406e3-42d9-4e09-a5ab-60f61da9f109", sent]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &26 [14522, 17882, 22783, 22926, 34189, 34239, 34245, 34789, 36939, 37375, 38005, 39623, 40059, 40813, 41593, 43059, 43373, 43669, 43787, 44919, 45259, 46233]
          delay_queues: []
          has_unread_keys: false
      - plan: &45 {order: [B, Worker, Worker, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &57 {slot: B, statement: *8, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: LPUSH, text: "LPUSH queue 23d4384a-131a-46c5-\u2026", arguments: [!bytes 'queue', !bytes "23d4384a-131a-46c5-ab8a-32b02735d734"], keys: [[LPUSH, !bytes 'queue']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: {Sql: [[SELECT status FROM messages WHERE id = $1, &15 ["'23d4384a-131a-46c5-ab8a-32b02735d734'"]]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *9, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: {Sql: [[UPDATE messages SET status = 'sent' WHERE id = $1, *15]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *16
        - {slot: A, statement: *8, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: LPUSH, text: "LPUSH queue 4809009f-d8b9-461d-\u2026", arguments: [!bytes 'queue', !bytes "4809009f-d8b9-461d-9ce7-63dc8a7799f0"], keys: [[LPUSH, !bytes 'queue']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: {Sql: [[SELECT status FROM messages WHERE id = $1, &17 ["'4809009f-d8b9-461d-9ce7-63dc8a7799f0'"]]]}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: *9, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: {Sql: [[UPDATE messages SET status = 'sent' WHERE id = $1, *17]]}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *18
        events: [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Answered: 5}, {Answered: 6}, {Ended: A}, {Answered: 7}, {Answered: 8}]
        trace:
        - &59 [{id: *19, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &60 [{id: *20, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - *21
        - *22
        - [&82 {id: *12, position: 3, pauses_before: 0, is_uncontended: false}, 5]
        - [&83 {id: *13, position: 3, pauses_before: 0, is_uncontended: false}, 6]
        - *23
        - *24
        reached: 0
        exchanges: [{slot: B, request: POST /send, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"23d4384a-131a-46c5-ab8a-32b02735d734\""}, {slot: A, request: POST /send, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"4809009f-d8b9-461d-9ce7-63dc8a7799f0\""}]
        endings: *25
        logs: {}
        state:
          clock: {start: 1798743958.8074665, length: 1.0148956775665283}
          changes:
          - table: *4
            row: ["23d4384a-131a-46c5-ab8a-32b02735d734", sent]
            count: 1
          - table: *4
            row: ["4809009f-d8b9-461d-9ce7-63dc8a7799f0", sent]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *26
          delay_queues: []
          has_unread_keys: false
      - plan: *27
        fault: null
        steps:
        - *6
        - {slot: A, statement: {Redis: {name: LPUSH, text: "LPUSH queue 5dca387e-e1d4-4462-\u2026", arguments: [!bytes 'queue', !bytes "5dca387e-e1d4-4462-894f-9cb0b72b5836"], keys: [[LPUSH, !bytes 'queue']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: {Sql: [[SELECT status FROM messages WHERE id = $1, &28 ["'5dca387e-e1d4-4462-894f-9cb0b72b5836'"]]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *9, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: {Sql: [[UPDATE messages SET status = 'sent' WHERE id = $1, *28]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *16
        - *29
        - {slot: B, statement: {Redis: {name: LPUSH, text: "LPUSH queue a0194875-6e37-4d40-\u2026", arguments: [!bytes 'queue', !bytes 'a0194875-6e37-4d40-b750-73a1e8a72f00'], keys: [[LPUSH, !bytes 'queue']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: {Sql: [[SELECT status FROM messages WHERE id = $1, &30 ["'a0194875-6e37-4d40-b750-73a1e8a72f00'"]]]}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: *9, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: {Sql: [[UPDATE messages SET status = 'sent' WHERE id = $1, *30]]}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *18
        events: *31
        trace: *32
        reached: 0
        exchanges: [{slot: A, request: POST /send, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"5dca387e-e1d4-4462-894f-9cb0b72b5836\""}, {slot: B, request: POST /send, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"a0194875-6e37-4d40-b750-73a1e8a72f00\""}]
        endings: *25
        logs: {}
        state:
          clock: {start: 1798743956.7435374, length: 1.010324478149414}
          changes:
          - table: *4
            row: ["5dca387e-e1d4-4462-894f-9cb0b72b5836", sent]
            count: 1
          - table: *4
            row: [a0194875-6e37-4d40-b750-73a1e8a72f00, sent]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *26
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: &114 {order: [A, Worker, Worker, B], pauses: &67 [*33], swaps_workers: false}
            fault: null
            steps:
            - *6
            - {slot: A, statement: {Redis: {name: LPUSH, text: "LPUSH queue ea6f86af-bee6-4f47-\u2026", arguments: [!bytes 'queue', !bytes 'ea6f86af-bee6-4f47-b1e4-cd355e4f86c8'], keys: [[LPUSH, !bytes 'queue']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: {Sql: [[SELECT status FROM messages WHERE id = $1, &34 ["'ea6f86af-bee6-4f47-b1e4-cd355e4f86c8'"]]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *9, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: {Sql: [[UPDATE messages SET status = 'sent' WHERE id = $1, *34]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *8, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: LPUSH, text: "LPUSH queue dccc326c-8602-4432-\u2026", arguments: [!bytes 'queue', !bytes 'dccc326c-8602-4432-b645-16d7500c75ad'], keys: [[LPUSH, !bytes 'queue']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: {Sql: [[SELECT status FROM messages WHERE id = $1, &35 ["'dccc326c-8602-4432-b645-16d7500c75ad'"]]]}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: *9, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: {Sql: [[UPDATE messages SET status = 'sent' WHERE id = $1, *35]]}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *11, preamble: [], session: {Sql: 7}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: *11, preamble: [], session: {Sql: 8}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 6}, {Answered: 7}, {Answered: 3}]
            trace:
            - *36
            - *37
            - *21
            - [&72 {id: *19, position: 3, pauses_before: 1, is_uncontended: false}, 4]
            - [&73 {id: *20, position: 3, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *38, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [&118 {id: *33, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [{id: *39, position: 2, pauses_before: 1, is_uncontended: false}, 3]
            reached: 1
            exchanges: [{slot: A, request: POST /send, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"ea6f86af-bee6-4f47-b1e4-cd355e4f86c8\""}, {slot: B, request: POST /send, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"dccc326c-8602-4432-b645-16d7500c75ad\""}]
            endings: *25
            logs: {}
            state:
              clock: {start: 1798743959.8720014, length: 1.040022850036621}
              changes:
              - table: *4
                row: [dccc326c-8602-4432-b645-16d7500c75ad, sent]
                count: 1
              - table: *4
                row: [ea6f86af-bee6-4f47-b1e4-cd355e4f86c8, sent]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *26
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 4
    follow_ups: []
  - operations: [[POST /receipt/*, POST /receipt/*], false]
    progress: {coverage: {run: [1, 1], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: *27
        fault: null
        steps: &48
        - *40
        - {slot: B, statement: *41, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Ended: A}, {Answered: 1}, {Ended: B}]
        trace: [&51 [{id: *42, position: 0, pauses_before: 0, is_uncontended: false}, 0], [&79 {id: &46 {actor: B, label: 603032262, occurrence: 0}, position: 3, pauses_before: 0, is_uncontended: false}, 1]]
        reached: 0
        exchanges: &49 [*43, &47 {slot: B, request: POST /receipt/9d72c9f6-50af-4932-acb7-1c89d2537afb, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: *25
        logs: {}
        state:
          clock: {start: 1798743962.0458872, length: 0.6251552104949951}
          changes: *44
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *26
          delay_queues: []
          has_unread_keys: false
      - plan: *45
        fault: null
        steps:
        - {slot: B, statement: *41, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *41, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Ended: B}, {Answered: 1}, {Ended: A}]
        trace: [&81 [{id: *46, position: 0, pauses_before: 0, is_uncontended: false}, 0], [&61 {id: *42, position: 3, pauses_before: 0, is_uncontended: false}, 1]]
        reached: 0
        exchanges: [*47, *43]
        endings: *25
        logs: {}
        state:
          clock: {start: 1798743962.6787052, length: 0.5760183334350586}
          changes: *44
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *26
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: &69 {order: [A, Worker, Worker, B], pauses: [*42], swaps_workers: false}
            fault: null
            steps: *48
            events: [{Paused: 0}, {Answered: 1}, {Ended: B}, {Answered: 0}, {Ended: A}]
            trace: [[&117 {id: *46, position: 3, pauses_before: 1, is_uncontended: false}, 1], &75 [{id: *42, position: 0, pauses_before: 1, is_uncontended: false}, 0]]
            reached: 1
            exchanges: *49
            endings: *25
            logs: {}
            state:
              clock: {start: 1798743963.3365684, length: 0.5825049877166748}
              changes: *44
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *26
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 2
    follow_ups: []
  - operations: [[POST /receipt/*, POST /send], false]
    progress: {coverage: {run: [4, 0], missed: [0, 0], pending: [1, 7]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: *27
        fault: null
        steps:
        - *40
        - &62 {slot: B, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: LPUSH, text: "LPUSH queue 91665335-dd95-450a-\u2026", arguments: [!bytes 'queue', !bytes "91665335-dd95-450a-a268-6e6c4190d7ae"], keys: [[LPUSH, !bytes 'queue']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: {Sql: [[SELECT status FROM messages WHERE id = $1, &50 ["'91665335-dd95-450a-a268-6e6c4190d7ae'"]]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *9, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: {Sql: [[UPDATE messages SET status = 'sent' WHERE id = $1, *50]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &64 {slot: Worker1, statement: *11, preamble: [], session: {Sql: 5}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        events: &65 [{Answered: 0}, {Ended: A}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}]
        trace: &66
        - *51
        - [*52, 1]
        - [*53, 2]
        - &84 [&108 {id: *54, position: 1, pauses_before: 0, is_uncontended: false}, 3]
        - &85 [&109 {id: *33, position: 1, pauses_before: 0, is_uncontended: false}, 4]
        reached: 0
        exchanges: [*43, {slot: B, request: POST /send, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"91665335-dd95-450a-a268-6e6c4190d7ae\""}]
        endings: *25
        logs: {}
        state:
          clock: {start: 1798743967.790727, length: 0.7689032554626465}
          changes:
          - table: *4
            row: ["91665335-dd95-450a-a268-6e6c4190d7ae", sent]
            count: 1
          - *55
          - *56
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *26
          delay_queues: []
          has_unread_keys: false
      - plan: *45
        fault: null
        steps:
        - *57
        - {slot: B, statement: {Redis: {name: LPUSH, text: "LPUSH queue d5f2b407-4bad-4c16-\u2026", arguments: [!bytes 'queue', !bytes 'd5f2b407-4bad-4c16-a044-ee5275750719'], keys: [[LPUSH, !bytes 'queue']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: {Sql: [[SELECT status FROM messages WHERE id = $1, &58 ["'d5f2b407-4bad-4c16-a044-ee5275750719'"]]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *9, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: {Sql: [[UPDATE messages SET status = 'sent' WHERE id = $1, *58]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *16
        - {slot: A, statement: *41, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Answered: 5}, {Ended: A}]
        trace:
        - *59
        - *60
        - *21
        - *22
        - [*61, 5]
        reached: 0
        exchanges: [{slot: B, request: POST /send, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"d5f2b407-4bad-4c16-a044-ee5275750719\""}, *43]
        endings: *25
        logs: {}
        state:
          clock: {start: 1798743966.8635015, length: 0.8999252319335938}
          changes:
          - *55
          - *56
          - table: *4
            row: [d5f2b407-4bad-4c16-a044-ee5275750719, sent]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *26
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *27
          fault: null
          steps:
          - *40
          - *62
          - {slot: B, statement: {Redis: {name: LPUSH, text: "LPUSH queue 1ccdf40a-9cab-44ff-\u2026", arguments: [!bytes 'queue', !bytes "1ccdf40a-9cab-44ff-9526-eae7441ba4bd"], keys: [[LPUSH, !bytes 'queue']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: {Sql: [[SELECT status FROM messages WHERE id = $1, &63 ["'1ccdf40a-9cab-44ff-9526-eae7441ba4bd'"]]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *9, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: {Sql: [[UPDATE messages SET status = 'sent' WHERE id = $1, *63]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *64
          events: *65
          trace: *66
          reached: 0
          exchanges: [*43, {slot: B, request: POST /send, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"1ccdf40a-9cab-44ff-9526-eae7441ba4bd\""}]
          endings: *25
          logs: {}
          state:
            clock: {start: 1798743969.6170053, length: 0.7668328285217285}
            changes:
            - table: *4
              row: ["1ccdf40a-9cab-44ff-9526-eae7441ba4bd", sent]
              count: 1
            - *55
            - *56
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *26
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [B, Worker, Worker, A], pauses: *67, swaps_workers: false}
            fault: null
            steps:
            - *57
            - {slot: B, statement: {Redis: {name: LPUSH, text: "LPUSH queue 1a0e6c37-8b95-4896-\u2026", arguments: [!bytes 'queue', !bytes "1a0e6c37-8b95-4896-b8d0-08ce729cca6e"], keys: [[LPUSH, !bytes 'queue']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: {Sql: [[SELECT status FROM messages WHERE id = $1, &68 ["'1a0e6c37-8b95-4896-b8d0-08ce729cca6e'"]]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *9, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: {Sql: [[UPDATE messages SET status = 'sent' WHERE id = $1, *68]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *41, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &71 {slot: Worker2, statement: *11, preamble: [], session: {Sql: 5}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Ended: A}, {Answered: 3}]
            trace:
            - *59
            - *60
            - *21
            - [{id: *42, position: 3, pauses_before: 1, is_uncontended: false}, 4]
            - &122 [&74 {id: *33, position: 2, pauses_before: 1, is_uncontended: false}, 3]
            reached: 1
            exchanges: [{slot: B, request: POST /send, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"1a0e6c37-8b95-4896-b8d0-08ce729cca6e\""}, *43]
            endings: *25
            logs: {}
            state:
              clock: {start: 1798743968.6064448, length: 0.9772219657897949}
              changes:
              - table: *4
                row: ["1a0e6c37-8b95-4896-b8d0-08ce729cca6e", sent]
                count: 1
              - *55
              - *56
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *26
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: *69
            fault: null
            steps:
            - *40
            - *62
            - {slot: B, statement: {Redis: {name: LPUSH, text: "LPUSH queue 5606c352-42af-4061-\u2026", arguments: [!bytes 'queue', !bytes "5606c352-42af-4061-93a5-0b29ceffdf10"], keys: [[LPUSH, !bytes 'queue']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: {Sql: [[SELECT status FROM messages WHERE id = $1, &70 ["'5606c352-42af-4061-93a5-0b29ceffdf10'"]]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *9, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: {Sql: [[UPDATE messages SET status = 'sent' WHERE id = $1, *70]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *71
            events: [{Paused: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Answered: 0}, {Ended: A}]
            trace:
            - [*72, 1]
            - [*73, 2]
            - [&124 {id: *54, position: 2, pauses_before: 1, is_uncontended: false}, 3]
            - [*74, 4]
            - *75
            reached: 1
            exchanges: [*43, {slot: B, request: POST /send, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"5606c352-42af-4061-93a5-0b29ceffdf10\""}]
            endings: *25
            logs: {}
            state:
              clock: {start: 1798743970.4238496, length: 0.9175887107849121}
              changes:
              - table: *4
                row: ["5606c352-42af-4061-93a5-0b29ceffdf10", sent]
                count: 1
              - *55
              - *56
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *26
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 2
    follow_ups: []
  - operations: [[POST /send, POST /receipt/*], false]
    progress: {coverage: {run: [2, 0], missed: [0, 0], pending: [0, 2]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: *27
        fault: null
        steps:
        - *6
        - {slot: A, statement: {Redis: {name: LPUSH, text: "LPUSH queue f25463e4-e205-4307-\u2026", arguments: [!bytes 'queue', !bytes 'f25463e4-e205-4307-834e-83c21016914c'], keys: [[LPUSH, !bytes 'queue']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: {Sql: [[SELECT status FROM messages WHERE id = $1, &76 ["'f25463e4-e205-4307-834e-83c21016914c'"]]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *9, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: {Sql: [[UPDATE messages SET status = 'sent' WHERE id = $1, *76]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *16
        - {slot: B, statement: {Sql: [[UPDATE messages SET status = 'read' WHERE id = $1, *76]]}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &87 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Answered: 5}, {Ended: B}]
        trace: &88
        - *77
        - *78
        - *21
        - *22
        - &110 [*79, 5]
        reached: 0
        exchanges: [{slot: A, request: POST /send, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"f25463e4-e205-4307-834e-83c21016914c\""}, {slot: B, request: POST /receipt/f25463e4-e205-4307-834e-83c21016914c, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: *25
        logs: {}
        state:
          clock: {start: 1798743972.607173, length: 0.935713529586792}
          changes: [{table: *4, row: [f25463e4-e205-4307-834e-83c21016914c, read], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *26
          delay_queues: []
          has_unread_keys: false
      - plan: *45
        fault: null
        steps:
        - &95 {slot: B, statement: *41, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Written: {matched: 0, changed: 0}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &96 {slot: A, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: LPUSH, text: "LPUSH queue 4f7c7b28-dccc-48f9-\u2026", arguments: [!bytes 'queue', !bytes "4f7c7b28-dccc-48f9-b671-2afecf1e5583"], keys: [[LPUSH, !bytes 'queue']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: {Sql: [[SELECT status FROM messages WHERE id = $1, &80 ["'4f7c7b28-dccc-48f9-b671-2afecf1e5583'"]]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *9, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: {Sql: [[UPDATE messages SET status = 'sent' WHERE id = $1, *80]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *64
        events: &98 [{Answered: 0}, {Ended: B}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}]
        trace:
        - *81
        - [*82, 1]
        - [*83, 2]
        - *84
        - *85
        reached: 0
        exchanges: [&101 {slot: B, request: POST /receipt/9d72c9f6-50af-4932-acb7-1c89d2537afb, status: 404, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, {slot: A, request: POST /send, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"4f7c7b28-dccc-48f9-b671-2afecf1e5583\""}]
        endings: &102 {A: *14, B: {has_succeeded: false, exit: null, stdout: "", stderr: ""}}
        logs: {}
        state:
          clock: {start: 1798743971.4071462, length: 0.7698168754577637}
          changes: [{table: *4, row: ["4f7c7b28-dccc-48f9-b671-2afecf1e5583", sent], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *26
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *27
          fault: null
          steps:
          - *6
          - {slot: A, statement: {Redis: {name: LPUSH, text: "LPUSH queue d05dce03-c109-49e3-\u2026", arguments: [!bytes 'queue', !bytes 'd05dce03-c109-49e3-acaf-b9534669d539'], keys: [[LPUSH, !bytes 'queue']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: Worker2, statement: {Sql: [[SELECT status FROM messages WHERE id = $1, &86 ["'d05dce03-c109-49e3-acaf-b9534669d539'"]]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *9, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker2, statement: {Sql: [[UPDATE messages SET status = 'sent' WHERE id = $1, *86]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *16
          - {slot: B, statement: {Sql: [[UPDATE messages SET status = 'read' WHERE id = $1, *86]]}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *87
          trace: *88
          reached: 0
          exchanges: [{slot: A, request: POST /send, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"d05dce03-c109-49e3-acaf-b9534669d539\""}, {slot: B, request: POST /receipt/d05dce03-c109-49e3-acaf-b9534669d539, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
          endings: *25
          logs: {}
          state:
            clock: {start: 1798743974.398807, length: 0.9602744579315186}
            changes: [{table: *4, row: [d05dce03-c109-49e3-acaf-b9534669d539, read], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *26
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: &90 {order: [A, B, Worker, Worker], pauses: [], swaps_workers: false}
          fault: null
          steps:
          - *6
          - {slot: A, statement: {Redis: {name: LPUSH, text: "LPUSH queue 3d60d171-6b27-4440-\u2026", arguments: [!bytes 'queue', !bytes "3d60d171-6b27-4440-9837-e6d912755e83"], keys: [[LPUSH, !bytes 'queue']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: {Sql: [[SELECT status FROM messages WHERE id = $1, &89 ["'3d60d171-6b27-4440-9837-e6d912755e83'"]]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: &91 {Rows: {columns: [status], first: ["'read'"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE messages SET status = 'read' WHERE id = $1, *89]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *64
          events: &93 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 3}, {Ended: B}, {Answered: 2}]
          trace: &105 [*77, *78, &94 [{id: *46, position: 1, pauses_before: 0, is_uncontended: false}, 3], *21]
          reached: 0
          exchanges: [{slot: A, request: POST /send, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"3d60d171-6b27-4440-9837-e6d912755e83\""}, {slot: B, request: POST /receipt/3d60d171-6b27-4440-9837-e6d912755e83, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
          endings: *25
          logs: {}
          state:
            clock: {start: 1798743975.4006405, length: 0.485609769821167}
            changes: [{table: *4, row: ["3d60d171-6b27-4440-9837-e6d912755e83", read], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *26
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *90
          fault: null
          steps:
          - *6
          - {slot: A, statement: {Redis: {name: LPUSH, text: "LPUSH queue 8a10d99e-0ca3-4bf4-\u2026", arguments: [!bytes 'queue', !bytes "8a10d99e-0ca3-4bf4-85e4-dad29bf0ced4"], keys: [[LPUSH, !bytes 'queue']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: Worker2, statement: {Sql: [[SELECT status FROM messages WHERE id = $1, &92 ["'8a10d99e-0ca3-4bf4-85e4-dad29bf0ced4'"]]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *91, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE messages SET status = 'read' WHERE id = $1, *92]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *71
          events: *93
          trace: [*77, *78, *94, [{id: *54, position: 3, pauses_before: 0, is_uncontended: false}, 2]]
          reached: 0
          exchanges: [{slot: A, request: POST /send, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"8a10d99e-0ca3-4bf4-85e4-dad29bf0ced4\""}, {slot: B, request: POST /receipt/8a10d99e-0ca3-4bf4-85e4-dad29bf0ced4, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
          endings: *25
          logs: {}
          state:
            clock: {start: 1798743975.90888, length: 0.581078052520752}
            changes: [{table: *4, row: ["8a10d99e-0ca3-4bf4-85e4-dad29bf0ced4", read], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *26
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [B, A, Worker, Worker], pauses: [], swaps_workers: false}
          fault: null
          steps:
          - *95
          - *96
          - {slot: A, statement: {Redis: {name: LPUSH, text: "LPUSH queue 567b5caf-2d99-4c88-\u2026", arguments: [!bytes 'queue', !bytes "567b5caf-2d99-4c88-b592-b3f6779c8ab7"], keys: [[LPUSH, !bytes 'queue']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: {Sql: [[SELECT status FROM messages WHERE id = $1, &97 ["'567b5caf-2d99-4c88-b592-b3f6779c8ab7'"]]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *9, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: {Sql: [[UPDATE messages SET status = 'sent' WHERE id = $1, *97]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *64
          events: *98
          trace:
          - &113 [{id: *46, position: 0, pauses_before: 0, is_uncontended: true}, 0]
          - [{id: *12, position: 1, pauses_before: 0, is_uncontended: true}, 1]
          - [{id: *13, position: 1, pauses_before: 0, is_uncontended: true}, 2]
          - [*99, 3]
          - [*100, 4]
          reached: 0
          exchanges: [*101, {slot: A, request: POST /send, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"567b5caf-2d99-4c88-b592-b3f6779c8ab7\""}]
          endings: *102
          logs: {}
          state:
            clock: {start: 1798743976.5254836, length: 0.4878220558166504}
            changes: [{table: *4, row: ["567b5caf-2d99-4c88-b592-b3f6779c8ab7", sent], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *26
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *27
          fault: null
          steps:
          - *6
          - {slot: A, statement: {Redis: {name: LPUSH, text: "LPUSH queue e0428819-6174-4ac8-\u2026", arguments: [!bytes 'queue', !bytes 'e0428819-6174-4ac8-9b05-f77f48b562a3'], keys: [[LPUSH, !bytes 'queue']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: Worker2, statement: {Sql: [[SELECT status FROM messages WHERE id = $1, &103 ["'e0428819-6174-4ac8-9b05-f77f48b562a3'"]]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *9, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker2, statement: {Sql: [[UPDATE messages SET status = 'sent' WHERE id = $1, *103]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *16
          - {slot: B, statement: {Sql: [[UPDATE messages SET status = 'read' WHERE id = $1, *103]]}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *87
          trace: *88
          reached: 0
          exchanges: [{slot: A, request: POST /send, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"e0428819-6174-4ac8-9b05-f77f48b562a3\""}, {slot: B, request: POST /receipt/e0428819-6174-4ac8-9b05-f77f48b562a3, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
          endings: *25
          logs: {}
          state:
            clock: {start: 1798743977.0598102, length: 0.8904728889465332}
            changes: [{table: *4, row: [e0428819-6174-4ac8-9b05-f77f48b562a3, read], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *26
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *90
          fault: null
          steps:
          - *6
          - {slot: A, statement: {Redis: {name: LPUSH, text: "LPUSH queue a3ebef2d-b811-4867-\u2026", arguments: [!bytes 'queue', !bytes 'a3ebef2d-b811-4867-9e1a-0dca533956e0'], keys: [[LPUSH, !bytes 'queue']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: {Sql: [[SELECT status FROM messages WHERE id = $1, &104 ["'a3ebef2d-b811-4867-9e1a-0dca533956e0'"]]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *91, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE messages SET status = 'read' WHERE id = $1, *104]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *64
          events: *93
          trace: *105
          reached: 0
          exchanges: [{slot: A, request: POST /send, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"a3ebef2d-b811-4867-9e1a-0dca533956e0\""}, {slot: B, request: POST /receipt/a3ebef2d-b811-4867-9e1a-0dca533956e0, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
          endings: *25
          logs: {}
          state:
            clock: {start: 1798743978.012354, length: 0.45164060592651367}
            changes: [{table: *4, row: [a3ebef2d-b811-4867-9e1a-0dca533956e0, read], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *26
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *27
          fault: null
          steps:
          - *6
          - {slot: A, statement: {Redis: {name: LPUSH, text: "LPUSH queue ee0b42eb-2fe8-4b89-\u2026", arguments: [!bytes 'queue', !bytes 'ee0b42eb-2fe8-4b89-833c-f57fa7ac2fc8'], keys: [[LPUSH, !bytes 'queue']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: Worker2, statement: {Sql: [[SELECT status FROM messages WHERE id = $1, &106 ["'ee0b42eb-2fe8-4b89-833c-f57fa7ac2fc8'"]]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *9, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker2, statement: {Sql: [[UPDATE messages SET status = 'sent' WHERE id = $1, *106]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *16
          - {slot: B, statement: {Sql: [[UPDATE messages SET status = 'read' WHERE id = $1, *106]]}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *87
          trace: *88
          reached: 0
          exchanges: [{slot: A, request: POST /send, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"ee0b42eb-2fe8-4b89-833c-f57fa7ac2fc8\""}, {slot: B, request: POST /receipt/ee0b42eb-2fe8-4b89-833c-f57fa7ac2fc8, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
          endings: *25
          logs: {}
          state:
            clock: {start: 1798743978.4787064, length: 0.9038369655609131}
            changes: [{table: *4, row: [ee0b42eb-2fe8-4b89-833c-f57fa7ac2fc8, read], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *26
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *27
          fault: null
          steps:
          - *6
          - {slot: A, statement: {Redis: {name: LPUSH, text: "LPUSH queue 7039e7a0-7450-4344-\u2026", arguments: [!bytes 'queue', !bytes "7039e7a0-7450-4344-982c-b2b5f7058c0c"], keys: [[LPUSH, !bytes 'queue']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: {Sql: [[SELECT status FROM messages WHERE id = $1, &107 ["'7039e7a0-7450-4344-982c-b2b5f7058c0c'"]]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *9, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: {Sql: [[UPDATE messages SET status = 'sent' WHERE id = $1, *107]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: *11, preamble: [], session: {Sql: 4}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE messages SET status = 'read' WHERE id = $1, *107]]}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *87
          trace:
          - *77
          - *78
          - &116 [*108, 2]
          - [*109, 3]
          - *110
          reached: 0
          exchanges: [{slot: A, request: POST /send, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"7039e7a0-7450-4344-982c-b2b5f7058c0c\""}, {slot: B, request: POST /receipt/7039e7a0-7450-4344-982c-b2b5f7058c0c, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
          endings: *25
          logs: {}
          state:
            clock: {start: 1798743979.4282057, length: 1.8359172344207764}
            changes: [{table: *4, row: ["7039e7a0-7450-4344-982c-b2b5f7058c0c", read], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *26
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *27
          fault: null
          steps:
          - *6
          - {slot: A, statement: {Redis: {name: LPUSH, text: "LPUSH queue 5f52e0c7-7cde-48b9-\u2026", arguments: [!bytes 'queue', !bytes "5f52e0c7-7cde-48b9-b1d8-375c25c95daf"], keys: [[LPUSH, !bytes 'queue']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: Worker2, statement: {Sql: [[SELECT status FROM messages WHERE id = $1, &111 ["'5f52e0c7-7cde-48b9-b1d8-375c25c95daf'"]]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *9, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker2, statement: {Sql: [[UPDATE messages SET status = 'sent' WHERE id = $1, *111]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *16
          - {slot: B, statement: {Sql: [[UPDATE messages SET status = 'read' WHERE id = $1, *111]]}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *87
          trace: *88
          reached: 0
          exchanges: [{slot: A, request: POST /send, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"5f52e0c7-7cde-48b9-b1d8-375c25c95daf\""}, {slot: B, request: POST /receipt/5f52e0c7-7cde-48b9-b1d8-375c25c95daf, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
          endings: *25
          logs: {}
          state:
            clock: {start: 1798743981.2773993, length: 0.8297345638275146}
            changes: [{table: *4, row: ["5f52e0c7-7cde-48b9-b1d8-375c25c95daf", read], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *26
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *45
          fault: null
          steps:
          - *95
          - *96
          - {slot: A, statement: {Redis: {name: LPUSH, text: "LPUSH queue f64b9419-e321-4419-\u2026", arguments: [!bytes 'queue', !bytes 'f64b9419-e321-4419-af10-89ae39cea6c9'], keys: [[LPUSH, !bytes 'queue']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: {Sql: [[SELECT status FROM messages WHERE id = $1, &112 ["'f64b9419-e321-4419-af10-89ae39cea6c9'"]]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *9, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: {Sql: [[UPDATE messages SET status = 'sent' WHERE id = $1, *112]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *64
          events: *98
          trace:
          - *113
          - [{id: *12, position: 3, pauses_before: 0, is_uncontended: true}, 1]
          - [{id: *13, position: 3, pauses_before: 0, is_uncontended: true}, 2]
          - *84
          - *85
          reached: 0
          exchanges: [*101, {slot: A, request: POST /send, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"f64b9419-e321-4419-af10-89ae39cea6c9\""}]
          endings: *102
          logs: {}
          state:
            clock: {start: 1798743982.1203527, length: 0.7382514476776123}
            changes: [{table: *4, row: [f64b9419-e321-4419-af10-89ae39cea6c9, sent], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *26
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: *114
            fault: null
            steps:
            - *6
            - {slot: A, statement: {Redis: {name: LPUSH, text: "LPUSH queue 41158f2a-94cf-42c9-\u2026", arguments: [!bytes 'queue', !bytes "41158f2a-94cf-42c9-baa8-cab1d05aad56"], keys: [[LPUSH, !bytes 'queue']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: {Sql: [[SELECT status FROM messages WHERE id = $1, &115 ["'41158f2a-94cf-42c9-baa8-cab1d05aad56'"]]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *9, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: {Sql: [[UPDATE messages SET status = 'sent' WHERE id = $1, *115]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE messages SET status = 'read' WHERE id = $1, *115]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *64
            events: &120 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Ended: B}, {Answered: 3}]
            trace:
            - *77
            - *78
            - *116
            - &121 [*117, 4]
            - [*118, 3]
            reached: 1
            exchanges: [{slot: A, request: POST /send, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"41158f2a-94cf-42c9-baa8-cab1d05aad56\""}, {slot: B, request: POST /receipt/41158f2a-94cf-42c9-baa8-cab1d05aad56, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
            endings: *25
            logs: {}
            state:
              clock: {start: 1798743973.5793805, length: 0.771277904510498}
              changes: [{table: *4, row: ["41158f2a-94cf-42c9-baa8-cab1d05aad56", sent], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *26
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *114
            fault: null
            steps:
            - *6
            - {slot: A, statement: {Redis: {name: LPUSH, text: "LPUSH queue f82910d3-797c-4203-\u2026", arguments: [!bytes 'queue', !bytes 'f82910d3-797c-4203-a43a-7cb5c07e067f'], keys: [[LPUSH, !bytes 'queue']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: {Sql: [[SELECT status FROM messages WHERE id = $1, &119 ["'f82910d3-797c-4203-a43a-7cb5c07e067f'"]]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *9, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: {Sql: [[UPDATE messages SET status = 'sent' WHERE id = $1, *119]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE messages SET status = 'read' WHERE id = $1, *119]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *71
            events: *120
            trace:
            - *77
            - *78
            - *21
            - *121
            - *122
            reached: 1
            exchanges: [{slot: A, request: POST /send, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"f82910d3-797c-4203-a43a-7cb5c07e067f\""}, {slot: B, request: POST /receipt/f82910d3-797c-4203-a43a-7cb5c07e067f, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
            endings: *25
            logs: {}
            state:
              clock: {start: 1798743982.873874, length: 5.075456857681274}
              changes: [{table: *4, row: [f82910d3-797c-4203-a43a-7cb5c07e067f, sent], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *26
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 1], {opener: *54, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, Worker, Worker, B], pauses: [*54], swaps_workers: false}
            fault: null
            steps:
            - *6
            - {slot: A, statement: {Redis: {name: LPUSH, text: "LPUSH queue a94edd4c-a7cb-4f92-\u2026", arguments: [!bytes 'queue', !bytes 'a94edd4c-a7cb-4f92-98eb-0a11d652aef0'], keys: [[LPUSH, !bytes 'queue']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: {Sql: [[SELECT status FROM messages WHERE id = $1, &123 ["'a94edd4c-a7cb-4f92-98eb-0a11d652aef0'"]]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *91, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE messages SET status = 'read' WHERE id = $1, *123]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *71
            events: [{Answered: 0}, {Answered: 1}, {Ended: A}, {Paused: 2}, {Answered: 3}, {Ended: B}, {Answered: 2}]
            trace: [*77, *78, [*117, 3], [*124, 2]]
            reached: 1
            exchanges: [{slot: A, request: POST /send, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "\"a94edd4c-a7cb-4f92-98eb-0a11d652aef0\""}, {slot: B, request: POST /receipt/a94edd4c-a7cb-4f92-98eb-0a11d652aef0, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
            endings: *25
            logs: {}
            state:
              clock: {start: 1798743988.6940036, length: 0.7244365215301514}
              changes: [{table: *4, row: [a94edd4c-a7cb-4f92-98eb-0a11d652aef0, read], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *26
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
      - window_end: null
        sources:
          was_tried: true
          traces: [[*54, [{file: server.py, line: 25, function: one, is_package: false}, &125 {file: server.py, line: 154, function: null, is_package: false}]], [*33, [{file: server.py, line: 30, function: changed, is_package: false}, &126 {file: server.py, line: 155, function: null, is_package: false}]]]
          naming_table: [[3599558341, *125], [603032262, *126]]
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
