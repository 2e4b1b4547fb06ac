Checked:
  testbed: {versions: [Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, bottleneck: null, refusals: null}
  catalog: {tables: [], indirect: [], routines: [], committing: [], compound: [], notifying: [], triggered: [], deferred: {}, unique: {}, cascading: [], neighbours: {}, is_mutable: false}
  recording: null
  requests: []
  pairs:
  - operations: [null, false]
    progress: {coverage: {run: [6, 14], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &14 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &15
        - &21 {slot: A, statement: &1 {Redis: {name: WATCH, text: WATCH stock, arguments: [!bytes 'stock'], keys: [[WATCH, !bytes 'stock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &22 {slot: A, statement: &2 {Redis: {name: GET, text: GET stock, arguments: [!bytes 'stock'], keys: [[GET, !bytes 'stock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &49 {slot: A, statement: &3 {Redis: {name: EXEC, text: MULTI; SET stock 0; EXEC, arguments: [!bytes 'stock', [48]], keys: [[SET, !bytes 'stock']], script_hash: null, parts: [SET]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &51 {slot: A, statement: &4 {Call: {name: POST /charges, text: 'stub: POST /charges cents=5'}}, preamble: [], session: null, stage: Delivered, reply: {Value: "200"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &23 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &52 {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &53 {slot: B, statement: &5 {Redis: {name: EXEC, text: MULTI; EXEC, arguments: [], keys: [], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: ""}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &16 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}]
        trace: &17
        - &24 [{id: &8 {actor: A, label: 3734453543, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &25 [{id: &9 {actor: A, label: 548722868, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &33 [{id: &20 {actor: A, label: 2692277649, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &32 {actor: A, label: 170316773, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &6 {actor: B, label: 3734453543, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &7 {actor: B, label: 548722868, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: &36 {actor: B, label: 693319133, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        reached: 0
        exchanges: &18 [&43 {slot: A, request: POST /charge/fixed, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'true'}, &42 {slot: B, request: POST /charge/fixed, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'false'}]
        endings: &19 {A: &11 {has_succeeded: true, exit: {Code: 0}, stdout: 'true', stderr: ""}, B: &10 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
        logs: {}
        state:
          clock: {start: 1798793635.8922703, length: 0.41285204887390137}
          changes: []
          calls: [{channel: Http, name: POST /charges, content: {cents: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_07ed919156b0ae885e4bc730\"}"]}]
          violation: null
          keys: []
          key_changes: &12 [{key: [0, !bytes 'stock'], old: "1", new: "0", has_ttl: false}]
          expired_keys: []
          ports: &13 [17620, 18329, 25005, 28836, 33123, 33433, 33623, 34467, 35203, 35575, 36491, 36959, 37171, 37807, 38127, 38505, 38893, 41537, 41741, 43783, 44775, 46709]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &44
        - &37 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &38 {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &58 {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &60 {slot: B, statement: *4, preamble: [], session: null, stage: Delivered, reply: {Value: "200"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &39 {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &61 {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &62 {slot: A, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: ""}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}]
        trace:
        - &40 [{id: *6, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &41 [{id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &45 [{id: &26 {actor: B, label: 2692277649, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &27 {actor: B, label: 170316773, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *8, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *9, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: &28 {actor: A, label: 693319133, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        reached: 0
        exchanges: &48 [&30 {slot: B, request: POST /charge/fixed, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'true'}, &29 {slot: A, request: POST /charge/fixed, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'false'}]
        endings: &31 {A: *10, B: *11}
        logs: {}
        state:
          clock: {start: 1798793636.3876579, length: 0.479461669921875}
          changes: []
          calls: [{channel: Http, name: POST /charges, content: {cents: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_61cf7c1b88710771f53e7dff\"}"]}]
          violation: null
          keys: []
          key_changes: *12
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
          clock: {start: 1798793636.8967896, length: 0.29851341247558594}
          changes: []
          calls: [{channel: Http, name: POST /charges, content: {cents: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_10e96c55b029545c5512e7de\"}"]}]
          violation: null
          keys: []
          key_changes: *12
          expired_keys: []
          ports: *13
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*20], swaps_workers: false}
            fault: null
            steps:
            - *21
            - *22
            - {slot: A, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *23
            - &50 {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *4, preamble: [], session: null, stage: Delivered, reply: {Value: "200"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *21
            - {slot: A, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *5, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: ""}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 2}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: A}]
            trace:
            - *24
            - *25
            - &54 [&34 {id: *6, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - &55 [&35 {id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *26, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *27, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *20, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [{id: &65 {actor: A, label: 3734453543, occurrence: 1}, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            - [{id: &66 {actor: A, label: 548722868, occurrence: 1}, position: 0, pauses_before: 1, is_uncontended: true}, 8]
            - [{id: *28, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            reached: 1
            exchanges: [*29, *30]
            endings: *31
            logs: {}
            state:
              clock: {start: 1798793637.2360585, length: 0.47203803062438965}
              changes: []
              calls: [{channel: Http, name: POST /charges, content: {cents: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_e6c562e51c525d3ac50f2248\"}"]}]
              violation: null
              keys: []
              key_changes: *12
              expired_keys: []
              ports: *13
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 4
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*32], swaps_workers: false}
            fault: null
            steps: *15
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 3}, {Ended: A}]
            trace:
            - *24
            - *25
            - *33
            - [*34, 4]
            - [*35, 5]
            - [{id: *36, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *32, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            reached: 1
            exchanges: *18
            endings: *19
            logs: {}
            state:
              clock: {start: 1798793637.8682, length: 0.23905086517333984}
              changes: []
              calls: [{channel: Http, name: POST /charges, content: {cents: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_8258cc7e21661c2fd43d7e37\"}"]}]
              violation: null
              keys: []
              key_changes: *12
              expired_keys: []
              ports: *13
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*26], swaps_workers: false}
            fault: null
            steps:
            - *37
            - *38
            - {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *39
            - &59 {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *4, preamble: [], session: null, stage: Delivered, reply: {Value: "200"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *37
            - {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *5, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: ""}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}, {Answered: 2}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}]
            trace:
            - *40
            - *41
            - &63 [&46 {id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - &64 [&47 {id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *20, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *32, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *26, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [{id: &56 {actor: B, label: 3734453543, occurrence: 1}, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            - [{id: &57 {actor: B, label: 548722868, occurrence: 1}, position: 0, pauses_before: 1, is_uncontended: true}, 8]
            - [{id: *36, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            reached: 1
            exchanges: [*42, *43]
            endings: *19
            logs: {}
            state:
              clock: {start: 1798793638.743035, length: 0.7930929660797119}
              changes: []
              calls: [{channel: Http, name: POST /charges, content: {cents: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_7657f44e9a418bc652d4b1f3\"}"]}]
              violation: null
              keys: []
              key_changes: *12
              expired_keys: []
              ports: *13
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 4
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*27], swaps_workers: false}
            fault: null
            steps: *44
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}, {Answered: 3}, {Ended: B}]
            trace:
            - *40
            - *41
            - *45
            - [*46, 4]
            - [*47, 5]
            - [{id: *28, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *27, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            reached: 1
            exchanges: *48
            endings: *31
            logs: {}
            state:
              clock: {start: 1798793639.6805549, length: 0.6243510246276855}
              changes: []
              calls: [{channel: Http, name: POST /charges, content: {cents: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_ab25dd7405fcfe847d1f5553\"}"]}]
              violation: null
              keys: []
              key_changes: *12
              expired_keys: []
              ports: *13
              delay_queues: []
              has_unread_keys: false
          number: 5
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*20, *26], swaps_workers: false}
            fault: null
            steps:
            - *21
            - *22
            - *49
            - *23
            - *50
            - {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *51
            - *23
            - *52
            - *53
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 2}, {Answered: 6}, {Ended: A}, {Answered: 5}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}]
            trace:
            - *24
            - *25
            - *54
            - *55
            - [{id: *20, position: 0, pauses_before: 2, is_uncontended: false}, 2]
            - [{id: *32, position: 0, pauses_before: 2, is_uncontended: false}, 6]
            - [{id: *26, position: 1, pauses_before: 2, is_uncontended: true}, 5]
            - [{id: *56, position: 1, pauses_before: 2, is_uncontended: true}, 7]
            - [{id: *57, position: 1, pauses_before: 2, is_uncontended: true}, 8]
            - [{id: *36, position: 1, pauses_before: 2, is_uncontended: true}, 9]
            reached: 2
            exchanges: *18
            endings: *19
            logs: {}
            state:
              clock: {start: 1798793641.0064893, length: 0.40352535247802734}
              changes: []
              calls: [{channel: Http, name: POST /charges, content: {cents: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_5603ff56d665dcd77077b5e5\"}"]}]
              violation: null
              keys: []
              key_changes: *12
              expired_keys: []
              ports: *13
              delay_queues: []
              has_unread_keys: false
          number: 7
          replays: []
          controls: []
          has_late_job: false
          count: 4
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*26, *20], swaps_workers: false}
            fault: null
            steps:
            - *37
            - *38
            - *58
            - *39
            - *59
            - {slot: A, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *60
            - *39
            - *61
            - *62
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 2}, {Answered: 6}, {Ended: B}, {Answered: 5}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: A}]
            trace:
            - *40
            - *41
            - *63
            - *64
            - [{id: *26, position: 0, pauses_before: 2, is_uncontended: false}, 2]
            - [{id: *27, position: 0, pauses_before: 2, is_uncontended: false}, 6]
            - [{id: *20, position: 1, pauses_before: 2, is_uncontended: true}, 5]
            - [{id: *65, position: 1, pauses_before: 2, is_uncontended: true}, 7]
            - [{id: *66, position: 1, pauses_before: 2, is_uncontended: true}, 8]
            - [{id: *28, position: 1, pauses_before: 2, is_uncontended: true}, 9]
            reached: 2
            exchanges: *48
            endings: *31
            logs: {}
            state:
              clock: {start: 1798793644.4283886, length: 0.28034305572509766}
              changes: []
              calls: [{channel: Http, name: POST /charges, content: {cents: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_2657aa46fa424a08357e602f\"}"]}]
              violation: null
              keys: []
              key_changes: *12
              expired_keys: []
              ports: *13
              delay_queues: []
              has_unread_keys: false
          number: 14
          replays: []
          controls: []
          has_late_job: false
          count: 4
    follow_ups: []
  unchecked: []
  independent: []
  aborted: null
