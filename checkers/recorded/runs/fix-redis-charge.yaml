Checked:
  testbed: {versions: [Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, bottleneck: null, refusals: null}
  catalog: {tables: [], indirect: [], routines: [], committing: [], compound: [], notifying: [], triggered: [], deferred: {}, unique: {}, cascading: [], neighbours: {}, is_mutable: false}
  recording: null
  requests: []
  pairs:
  - operations: [null, false]
    progress: {coverage: {run: [4, 0], missed: [0, 0], pending: [0, 4]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &10 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &11
        - &22 {slot: A, statement: &1 {Redis: {name: GET, text: GET stock, arguments: [!bytes 'stock'], keys: [[GET, !bytes 'stock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &24 {slot: A, statement: &2 {Redis: {name: SET, text: SET stock 0, arguments: [!bytes 'stock', [48]], keys: [[SET, !bytes 'stock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &25 {slot: A, statement: &3 {Call: {name: POST /charges, text: 'stub: POST /charges cents=5'}}, preamble: [], session: null, stage: Delivered, reply: {Value: "200"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &23 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &12 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Ended: B}]
        trace: &13 [&26 [&16 {id: &5 {actor: A, label: 548722868, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], &51 [&17 {id: &40 {actor: A, label: 3340173816, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [&18 {id: &43 {actor: A, label: 170316773, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2], [&19 {id: &4 {actor: B, label: 548722868, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &14 [&21 {slot: A, request: POST /charge, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'true'}, &20 {slot: B, request: POST /charge, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'false'}]
        endings: &15 {A: &7 {has_succeeded: true, exit: {Code: 0}, stdout: 'true', stderr: ""}, B: &6 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
        logs: {}
        state:
          clock: {start: 1798793633.7481043, length: 0.35782527923583984}
          changes: []
          calls: [{channel: Http, name: POST /charges, content: {cents: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_f0644bc1a79f78b290171e01\"}"]}]
          violation: null
          keys: []
          key_changes: &8 [{key: [0, !bytes 'stock'], old: "1", new: "0", has_ttl: false}]
          expired_keys: []
          ports: &9 [13201, 21684, 23472, 27630, 33201, 34665, 35359, 35415, 35469, 37315, 37625, 38025, 38039, 40419, 43031, 43763, 43815, 44937, 45033, 45441, 45711, 45803]
          delay_queues: []
          has_unread_keys: false
      - plan: &29 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &57
        - &30 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &32 {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &33 {slot: B, statement: *3, preamble: [], session: null, stage: Delivered, reply: {Value: "200"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &31 {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Ended: A}]
        trace: [&34 [{id: *4, position: 0, pauses_before: 0, is_uncontended: false}, 0], &58 [&35 {id: &41 {actor: B, label: 3340173816, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [&36 {id: &42 {actor: B, label: 170316773, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2], [&37 {id: *5, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &38 [&44 {slot: B, request: POST /charge, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'true'}, {slot: A, request: POST /charge, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'false'}]
        endings: &39 {A: *6, B: *7}
        logs: {}
        state:
          clock: {start: 1798793634.181735, length: 0.3421289920806885}
          changes: []
          calls: [{channel: Http, name: POST /charges, content: {cents: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_eb3deacd62dd4d4800b195bb\"}"]}]
          violation: null
          keys: []
          key_changes: *8
          expired_keys: []
          ports: *9
          delay_queues: []
          has_unread_keys: false
      - plan: *10
        fault: null
        steps: *11
        events: *12
        trace: *13
        reached: 0
        exchanges: *14
        endings: *15
        logs: {}
        state:
          clock: {start: 1798793634.558959, length: 0.2386474609375}
          changes: []
          calls: [{channel: Http, name: POST /charges, content: {cents: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_e710ccb079b6a8a0d5902443\"}"]}]
          violation: null
          keys: []
          key_changes: *8
          expired_keys: []
          ports: *9
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *10
          fault: null
          steps: *11
          events: *12
          trace: *13
          reached: 0
          exchanges: *14
          endings: *15
          logs: {}
          state:
            clock: {start: 1798793635.570015, length: 0.18030476570129395}
            changes: []
            calls: [{channel: Http, name: POST /charges, content: {cents: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_5d95676e282e6931e2c2ddfc\"}"]}]
            violation: null
            keys: []
            key_changes: *8
            expired_keys: []
            ports: *9
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *10
          fault: null
          steps:
          - {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &54 {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &55 {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - &56 {slot: A, statement: *3, preamble: [], session: null, stage: Delivered, reply: {Value: "200"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 0}, {Ended: B}]
          trace: [[*16, 1], &27 [*17, 2], &28 [*18, 3], [*19, 0]]
          reached: 0
          exchanges: [*20, *21]
          endings: *15
          logs: {}
          state:
            clock: {start: 1798793635.7701335, length: 0.31583404541015625}
            changes: []
            calls: [{channel: Http, name: POST /charges, content: {cents: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_557de6e7b861eb77073d5b01\"}"]}]
            violation: null
            keys: []
            key_changes: *8
            expired_keys: []
            ports: *9
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *10
          fault: null
          steps: *11
          events: *12
          trace: *13
          reached: 0
          exchanges: *14
          endings: *15
          logs: {}
          state:
            clock: {start: 1798793636.214502, length: 1.5089130401611328}
            changes: []
            calls: [{channel: Http, name: POST /charges, content: {cents: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_8d5e0624555ea697ff366e3f\"}"]}]
            violation: null
            keys: []
            key_changes: *8
            expired_keys: []
            ports: *9
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *10
          fault: null
          steps:
          - *22
          - *23
          - *24
          - *25
          events: [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 1}, {Ended: B}]
          trace: [*26, *27, *28, [*19, 1]]
          reached: 0
          exchanges: *14
          endings: *15
          logs: {}
          state:
            clock: {start: 1798793637.7495742, length: 0.3005998134613037}
            changes: []
            calls: [{channel: Http, name: POST /charges, content: {cents: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_b889b53bddd111c175fa6037\"}"]}]
            violation: null
            keys: []
            key_changes: *8
            expired_keys: []
            ports: *9
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *29
          fault: null
          steps:
          - *30
          - *31
          - *32
          - *33
          events: [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Ended: A}]
          trace: [*34, [*35, 2], [*36, 3], [*37, 1]]
          reached: 0
          exchanges: *38
          endings: *39
          logs: {}
          state:
            clock: {start: 1798793638.1292787, length: 0.39537549018859863}
            changes: []
            calls: [{channel: Http, name: POST /charges, content: {cents: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_36bc0137aab0a5325e34fe4f\"}"]}]
            violation: null
            keys: []
            key_changes: *8
            expired_keys: []
            ports: *9
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &45 {order: [A, B], pauses: [*40], swaps_workers: false}
            fault: null
            steps: &46
            - *22
            - *24
            - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *3, preamble: [], session: null, stage: Delivered, reply: {Value: "200"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *25
            events: &47 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 1}, {Answered: 5}, {Ended: A}]
            trace: &48
            - *26
            - [&52 {id: *4, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *41, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *42, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *40, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&53 {id: *43, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: &49 [*21, *44]
            endings: &50 {A: *7, B: *7}
            logs: {}
            state:
              clock: {start: 1798793634.8450105, length: 0.27524805068969727}
              changes: []
              calls: [{channel: Http, name: POST /charges, content: {cents: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_9ec7387006afed00dfc8b1b3\"}"]}, {channel: Http, name: POST /charges, content: {cents: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_e0d2900cc1f6612ee140741b\"}"]}]
              violation: null
              keys: []
              key_changes: *8
              expired_keys: []
              ports: *9
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *45
            fault: null
            steps: *46
            events: *47
            trace: *48
            reached: 1
            exchanges: *49
            endings: *50
            logs: {}
            state:
              clock: {start: 1798793638.6547034, length: 1.0263569355010986}
              changes: []
              calls: [{channel: Http, name: POST /charges, content: {cents: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_f2f2ed8b9d5317a90924f495\"}"]}, {channel: Http, name: POST /charges, content: {cents: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_0d3748989fc190c135210e09\"}"]}]
              violation: null
              keys: []
              key_changes: *8
              expired_keys: []
              ports: *9
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 1], {opener: *5, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*43], swaps_workers: false}
            fault: null
            steps: *11
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace: [*26, *51, [*52, 3], [*53, 2]]
            reached: 1
            exchanges: *14
            endings: *15
            logs: {}
            state:
              clock: {start: 1798793639.837362, length: 0.3758246898651123}
              changes: []
              calls: [{channel: Http, name: POST /charges, content: {cents: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_c8c8bf08e760e7f5dd1556cf\"}"]}]
              violation: null
              keys: []
              key_changes: *8
              expired_keys: []
              ports: *9
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*41], swaps_workers: false}
            fault: null
            steps:
            - *30
            - *32
            - *54
            - *55
            - *56
            - *33
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 1}, {Answered: 5}, {Ended: B}]
            trace:
            - *34
            - [&59 {id: *5, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *40, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *43, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *41, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&60 {id: *42, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: [*44, *21]
            endings: *50
            logs: {}
            state:
              clock: {start: 1798793640.3253736, length: 0.5308837890625}
              changes: []
              calls: [{channel: Http, name: POST /charges, content: {cents: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_3239e1707f22a85d1ce87df9\"}"]}, {channel: Http, name: POST /charges, content: {cents: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_29d2673d6d69a8f829f68f6f\"}"]}]
              violation: null
              keys: []
              key_changes: *8
              expired_keys: []
              ports: *9
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*42], swaps_workers: false}
            fault: null
            steps: *57
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Ended: A}, {Answered: 2}, {Ended: B}]
            trace: [*34, *58, [*59, 3], [*60, 2]]
            reached: 1
            exchanges: *38
            endings: *39
            logs: {}
            state:
              clock: {start: 1798793641.0084414, length: 0.3642911911010742}
              changes: []
              calls: [{channel: Http, name: POST /charges, content: {cents: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_10c87252565f03b11e2ee647\"}"]}]
              violation: null
              keys: []
              key_changes: *8
              expired_keys: []
              ports: *9
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: [[race, 1, {window_end: 'redis: SET stock 0', sources: {was_tried: true, traces: [[*5, [{file: keys.py, line: 17, function: buy, is_package: false}, {file: keys.py, line: 46, function: last_unit, is_package: false}, {file: keys.py, line: 59, function: charge, is_package: false}]], [*43, [{file: keys.py, line: 61, function: charge, is_package: false}]]], naming_table: []}, fix: Untried}]]
  unchecked: []
  independent: []
  aborted: null
