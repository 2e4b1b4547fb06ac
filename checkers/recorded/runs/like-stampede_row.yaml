Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, bottleneck: null, refusals: null}
  catalog: {tables: [orders, shop.items, stats], indirect: [], routines: [], committing: [], compound: [], notifying: [], triggered: [], deferred: {}, unique: {orders: ["1:id"], shop.items: ["1:id"], stats: ["1:id"]}, cascading: [], neighbours: {}, is_mutable: false}
  recording: null
  requests: []
  pairs:
  - operations: [null, false]
    progress: {coverage: {run: [6, 0], missed: [0, 0], pending: [6, 32]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial: &53
      - plan: &17 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &1 {slot: A, statement: &2 {Redis: {name: GET, text: GET quote, arguments: [!bytes 'quote'], keys: [[GET, !bytes 'quote']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET lock c94831195abb4b2d8e9\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'c94831195abb4b2d8e93ae20f3338e13', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *1
        - &18 {slot: A, statement: &6 {Redis: {name: GET, text: GET price, arguments: [!bytes 'price'], keys: [[GET, !bytes 'price']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "30"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &19 {slot: A, statement: &7 {Sql: [[UPDATE stats SET misses = misses + 1, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &8 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &20 {slot: A, statement: &9 {Redis: {name: SET, text: SET quote 30 EX 600, arguments: [!bytes 'quote', [51, 48], [69, 88], !bytes "600"], keys: [[SET, !bytes 'quote']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock c94831195abb4b2d8e9\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes 'c94831195abb4b2d8e93ae20f3338e13'], keys: [[EVAL, !bytes 'lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &21 {slot: B, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "30"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &22 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}, {Answered: 7}, {Ended: B}]
        trace: &23
        - &36 [{id: &11 {actor: A, label: 3827917470, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &37 [{id: &45 {actor: A, label: 3305811913, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &38 [{id: &52 {actor: A, label: 3827917470, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &39 [{id: &62 {actor: A, label: 1078469507, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &40 [{id: &63 {actor: A, label: 1375976818, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - &84 [{id: &33 {actor: A, label: 3509691378, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [{id: &42 {actor: A, label: 3724383949, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 6]
        - [{id: &10 {actor: B, label: 3827917470, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: &24 [&13 {slot: A, request: POST /stampede/row, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"quote\":\"30\"}\n"}, &12 {slot: B, request: POST /stampede/row, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"quote\":\"30\"}\n"}]
        endings: &14 {A: &3 {has_succeeded: true, exit: {Code: 0}, stdout: "{\"quote\":\"30\"}\n", stderr: ""}, B: *3}
        logs: {}
        state:
          clock: {start: 1799142301.9420044, length: 0.4812510013580322}
          changes: &15 [&93 {table: &4 {name: stats, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: misses, is_key: false, data_type: "", is_generated: false}], quoted: public.stats, is_view: false}, row: ["1", "0"], count: -1}, {table: *4, row: ["1", "1"], count: 1}]
          calls: []
          violation: null
          keys: [[[0, !bytes 'quote'], "30"]]
          expired_keys: []
          ports: &16 [16679, 20109, 26502, 28041, 33003, 33023, 34571, 35067, 36253, 37819, 38029, 39237, 39597, 40573, 41193, 42245, 42275, 42911, 43107, 44623, 45137, 45141]
          delay_queues: []
          has_unread_keys: false
      - plan: &25 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &5 {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET lock e73b21e5b28845e89f5\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'e73b21e5b28845e89f551fd5f8e4384e', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *5
        - &26 {slot: B, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "30"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &27 {slot: B, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &28 {slot: B, statement: *9, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock e73b21e5b28845e89f5\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes 'e73b21e5b28845e89f551fd5f8e4384e'], keys: [[EVAL, !bytes 'lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &29 {slot: A, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "30"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &30 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 7}, {Ended: A}]
        trace: &31
        - [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: &41 {actor: B, label: 3305811913, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &43 {actor: B, label: 3827917470, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &49 {actor: B, label: 1078469507, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &50 {actor: B, label: 1375976818, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: &51 {actor: B, label: 3509691378, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [{id: &44 {actor: B, label: 3724383949, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 6]
        - [{id: *11, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: &32 [*12, *13]
        endings: *14
        logs: {}
        state:
          clock: {start: 1799142302.6663454, length: 0.5739309787750244}
          changes: *15
          calls: []
          violation: null
          keys: [[[0, !bytes 'quote'], "30"]]
          expired_keys: []
          ports: *16
          delay_queues: []
          has_unread_keys: false
      - plan: *17
        fault: null
        steps:
        - *1
        - {slot: A, statement: {Redis: {name: SET, text: "SET lock 2560a29262c54884a91\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "2560a29262c54884a91661bfbda976b4", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *1
        - *18
        - *19
        - *20
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 2560a29262c54884a91\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "2560a29262c54884a91661bfbda976b4"], keys: [[EVAL, !bytes 'lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *21
        events: *22
        trace: *23
        reached: 0
        exchanges: *24
        endings: *14
        logs: {}
        state:
          clock: {start: 1799142303.4188979, length: 0.6843123435974121}
          changes: *15
          calls: []
          violation: null
          keys: [[[0, !bytes 'quote'], "30"]]
          expired_keys: []
          ports: *16
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - &54
        Reference:
          plan: *25
          fault: null
          steps:
          - *5
          - {slot: B, statement: {Redis: {name: SET, text: "SET lock 6043401284db43b0995\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "6043401284db43b0995d42462a8e04f2", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *5
          - *26
          - *27
          - *28
          - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 6043401284db43b0995\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "6043401284db43b0995d42462a8e04f2"], keys: [[EVAL, !bytes 'lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *29
          events: *30
          trace: *31
          reached: 0
          exchanges: *32
          endings: *14
          logs: {}
          state:
            clock: {start: 1799142306.4121625, length: 0.6827480792999268}
            changes: *15
            calls: []
            violation: null
            keys: [[[0, !bytes 'quote'], "30"]]
            expired_keys: []
            ports: *16
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &89 {order: [A, B], pauses: [*33], swaps_workers: false}
            fault: null
            steps:
            - *1
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock 329408b3997446ee97d\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "329408b3997446ee97dea54dc65ece13", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *1
            - *18
            - *19
            - *20
            - &90 {slot: B, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &34 {slot: B, statement: &35 {Redis: {name: SET, text: "SET lock 5ce0c1afa5ce4638bf6\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "5ce0c1afa5ce4638bf6d1c75dd54361f", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *34
            - *34
            - *34
            - {slot: B, statement: *35, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 329408b3997446ee97d\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "329408b3997446ee97dea54dc65ece13"], keys: [[EVAL, !bytes 'lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *21
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 5ce0c1afa5ce4638bf6\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "5ce0c1afa5ce4638bf6d1c75dd54361f"], keys: [[EVAL, !bytes 'lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Polled: B}, {Answered: 5}, {Answered: 12}, {Ended: A}, {Answered: 11}, {Answered: 13}, {Answered: 14}, {Ended: B}]
            trace:
            - *36
            - *37
            - *38
            - *39
            - *40
            - &91 [&47 {id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - &92 [&48 {id: *41, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - &115 [&59 {id: {actor: B, label: 3305811913, occurrence: 1}, position: 1, pauses_before: 1, is_uncontended: false}, 8]
            - &116 [&60 {id: {actor: B, label: 3305811913, occurrence: 2}, position: 1, pauses_before: 1, is_uncontended: false}, 9]
            - &117 [&61 {id: {actor: B, label: 3305811913, occurrence: 3}, position: 1, pauses_before: 1, is_uncontended: false}, 10]
            - [&64 {id: *33, position: 0, pauses_before: 1, is_uncontended: false}, 5]
            - &65 [{id: *42, position: 0, pauses_before: 1, is_uncontended: false}, 12]
            - [&66 {id: &111 {actor: B, label: 3305811913, occurrence: 4}, position: 1, pauses_before: 1, is_uncontended: true}, 11]
            - &67 [{id: *43, position: 1, pauses_before: 1, is_uncontended: true}, 13]
            - &68 [{id: *44, position: 1, pauses_before: 1, is_uncontended: true}, 14]
            reached: 1
            exchanges: *24
            endings: *14
            logs: {}
            state:
              clock: {start: 1799142304.3653612, length: 1.9793946743011475}
              changes: *15
              calls: []
              violation: null
              keys: [[[0, !bytes 'quote'], "30"]]
              expired_keys: []
              ports: *16
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 4
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*45], swaps_workers: false}
            fault: null
            steps:
            - *1
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock 09a600d645894f90b48\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "09a600d645894f90b4803e9c13b1b240", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - &46 {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock 13ef246199db47198b0\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "13ef246199db47198b0d1d88984a4d67", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *46
            - &70 {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "30"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &71 {slot: B, statement: *7, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *8, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &72 {slot: B, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 13ef246199db47198b0\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "13ef246199db47198b0d1d88984a4d67"], keys: [[EVAL, !bytes 'lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - &69 {slot: A, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "30"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 09a600d645894f90b48\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "09a600d645894f90b4803e9c13b1b240"], keys: [[EVAL, !bytes 'lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}, {Answered: 1}, {Answered: 9}, {Answered: 10}, {Ended: A}]
            trace:
            - *36
            - [*47, 2]
            - [*48, 3]
            - [&75 {id: *43, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&76 {id: *49, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&77 {id: *50, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [&78 {id: *51, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [&79 {id: *44, position: 1, pauses_before: 1, is_uncontended: false}, 8]
            - [{id: *45, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&80 {id: *52, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            - &81 [&85 {id: *42, position: 0, pauses_before: 1, is_uncontended: true}, 10]
            reached: 1
            exchanges: *24
            endings: *14
            logs: {}
            state:
              clock: {start: 1799142307.268797, length: 1.0474188327789307}
              changes: *15
              calls: []
              violation: null
              keys: [[[0, !bytes 'quote'], "30"]]
              expired_keys: []
              ports: *16
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 2
    follow_ups: []
    locks:
    - operations: [null, false]
      baseline:
        serial: *53
        order_varies: false
        entries:
        - *54
        - Reference:
            plan: *17
            fault: null
            steps:
            - *1
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock b0ef46dec633487a99e\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'b0ef46dec633487a99e587760977ee07', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *1
            - *18
            - *19
            - *20
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock b0ef46dec633487a99e\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes 'b0ef46dec633487a99e587760977ee07'], keys: [[EVAL, !bytes 'lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *21
            events: *22
            trace: *23
            reached: 0
            exchanges: *24
            endings: *14
            logs: {}
            state:
              clock: {start: 1799142322.3372633, length: 0.391923189163208}
              changes: *15
              calls: []
              violation: null
              keys: [[[0, !bytes 'quote'], "30"]]
              expired_keys: []
              ports: *16
              delay_queues: []
              has_unread_keys: false
        - Reference:
            plan: *17
            fault: null
            steps:
            - *1
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock 71fee3c2ad6345b5b04\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "71fee3c2ad6345b5b04bf0e04b84bbb9", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *1
            - *18
            - *19
            - *20
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 71fee3c2ad6345b5b04\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "71fee3c2ad6345b5b04bf0e04b84bbb9"], keys: [[EVAL, !bytes 'lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *21
            events: *22
            trace: *23
            reached: 0
            exchanges: *24
            endings: *14
            logs: {}
            state:
              clock: {start: 1799142323.5325143, length: 0.5205891132354736}
              changes: *15
              calls: []
              violation: null
              keys: [[[0, !bytes 'quote'], "30"]]
              expired_keys: []
              ports: *16
              delay_queues: []
              has_unread_keys: false
        - Reference:
            plan: *17
            fault: null
            steps:
            - *1
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock 4a7bc4815f934b918b9\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "4a7bc4815f934b918b970397e51016f8", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *1
            - *18
            - *19
            - *20
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 4a7bc4815f934b918b9\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "4a7bc4815f934b918b970397e51016f8"], keys: [[EVAL, !bytes 'lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *21
            events: *22
            trace: *23
            reached: 0
            exchanges: *24
            endings: *14
            logs: {}
            state:
              clock: {start: 1799142325.4523356, length: 0.5913755893707275}
              changes: *15
              calls: []
              violation: null
              keys: [[[0, !bytes 'quote'], "30"]]
              expired_keys: []
              ports: *16
              delay_queues: []
              has_unread_keys: false
        - Reference:
            plan: *17
            fault: null
            steps:
            - *1
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock 14d8146124794b2f840\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "14d8146124794b2f840bdbb2de77d372", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *1
            - *18
            - *19
            - *20
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 14d8146124794b2f840\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "14d8146124794b2f840bdbb2de77d372"], keys: [[EVAL, !bytes 'lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *21
            events: *22
            trace: *23
            reached: 0
            exchanges: *24
            endings: *14
            logs: {}
            state:
              clock: {start: 1799142330.6566846, length: 0.5097193717956543}
              changes: *15
              calls: []
              violation: null
              keys: [[[0, !bytes 'quote'], "30"]]
              expired_keys: []
              ports: *16
              delay_queues: []
              has_unread_keys: false
        - Reference:
            plan: *17
            fault: null
            steps:
            - *1
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock e68e8767a38942378b6\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'e68e8767a38942378b6a59343c99f9d4', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *1
            - *18
            - *19
            - *20
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock e68e8767a38942378b6\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes 'e68e8767a38942378b6a59343c99f9d4'], keys: [[EVAL, !bytes 'lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *21
            events: *22
            trace: *23
            reached: 0
            exchanges: *24
            endings: *14
            logs: {}
            state:
              clock: {start: 1799142335.8681962, length: 0.5972425937652588}
              changes: *15
              calls: []
              violation: null
              keys: [[[0, !bytes 'quote'], "30"]]
              expired_keys: []
              ports: *16
              delay_queues: []
              has_unread_keys: false
      evidence:
        study:
          holder: A
          keys: [[0, !bytes 'lock']]
          are_known: false
          denied: [0]
          runs:
          - trial: {plan: *17, conditions: &55 {keys: [[0, !bytes 'lock']], expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *17
                fault: null
                steps:
                - *1
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock ea79d2941a7a47d79e8\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'ea79d2941a7a47d79e8cb197bff5e771', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *1
                - *18
                - *19
                - *20
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock ea79d2941a7a47d79e8\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes 'ea79d2941a7a47d79e8cb197bff5e771'], keys: [[EVAL, !bytes 'lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *21
                events: *22
                trace: *23
                reached: 0
                exchanges: *24
                endings: *14
                logs: {}
                state:
                  clock: {start: 1799142317.1721659, length: 0.6724908351898193}
                  changes: *15
                  calls: []
                  violation: null
                  keys: [[[0, !bytes 'quote'], "30"]]
                  expired_keys: []
                  ports: *16
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *55
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 89981}]], [[{Expiring: 89976}], [{Expiring: 89939}]], [[{Expiring: 89926}], [{Expiring: 89918}]], [[{Expiring: 89860}], [{Expiring: 89854}]], [[{Expiring: 89821}], [{Expiring: 89817}]], [[{Expiring: 89797}], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &56 {order: [A, B], pauses: [*52], swaps_workers: false}, conditions: *55, is_replay: false}
            run:
              Ok:
                plan: *56
                fault: null
                steps:
                - *1
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock ef4ab669e49b4f428b3\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'ef4ab669e49b4f428b3f52bf2196db15', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *1
                - *46
                - &57 {slot: B, statement: &58 {Redis: {name: SET, text: "SET lock 04b560104b2f4e82aa3\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "04b560104b2f4e82aa3e571cb977bbd0", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *57
                - *57
                - *57
                - {slot: B, statement: *58, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *18
                - &88 {slot: A, statement: *7, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *8, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *20
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock ef4ab669e49b4f428b3\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes 'ef4ab669e49b4f428b3f52bf2196db15'], keys: [[EVAL, !bytes 'lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - &87 {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "30"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 04b560104b2f4e82aa3\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "04b560104b2f4e82aa3e571cb977bbd0"], keys: [[EVAL, !bytes 'lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Polled: B}, {Answered: 2}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Ended: A}, {Answered: 8}, {Answered: 13}, {Answered: 14}, {Ended: B}]
                trace:
                - *36
                - *37
                - &73 [*47, 3]
                - &74 [*48, 4]
                - [*59, 5]
                - [*60, 6]
                - [*61, 7]
                - [{id: *52, position: 0, pauses_before: 1, is_uncontended: false}, 2]
                - [{id: *62, position: 0, pauses_before: 1, is_uncontended: false}, 9]
                - [{id: *63, position: 0, pauses_before: 1, is_uncontended: false}, 10]
                - [*64, 11]
                - *65
                - [*66, 8]
                - *67
                - *68
                reached: 1
                exchanges: *24
                endings: *14
                logs: {}
                state:
                  clock: {start: 1799142317.9347367, length: 1.5481979846954346}
                  changes: *15
                  calls: []
                  violation: null
                  keys: [[[0, !bytes 'quote'], "30"]]
                  expired_keys: []
                  ports: *16
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *55
                  states:
                  - [[Absent], [Absent]]
                  - [[Absent], [{Expiring: 89997}]]
                  - [[{Expiring: 89921}], [{Expiring: 89910}]]
                  - [[{Expiring: 89908}], [{Expiring: 89905}]]
                  - [[{Expiring: 89685}], [{Expiring: 89666}]]
                  - [[{Expiring: 89450}], [{Expiring: 89416}]]
                  - [[{Expiring: 89197}], [{Expiring: 89172}]]
                  - [[{Expiring: 88961}], [{Expiring: 88961}]]
                  - [[{Expiring: 88941}], [{Expiring: 88941}]]
                  - [[{Expiring: 88855}], [{Expiring: 88837}]]
                  - [[{Expiring: 88814}], [{Expiring: 88814}]]
                  - [[{Expiring: 88784}], [Absent]]
                  - [[Absent], [{Expiring: 90000}]]
                  - [[{Expiring: 89974}], [{Expiring: 89973}]]
                  - [[{Expiring: 89958}], [Absent]]
            has_references: false
          - trial: {plan: *56, conditions: &82 {keys: [[0, !bytes 'lock']], expiring: [0], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *56
                fault: null
                steps:
                - *1
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock a2229088527b4dd6850\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'a2229088527b4dd6850c8c053203b6c7', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *69
                - *46
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock b38de3821e2d4a45b6f\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'b38de3821e2d4a45b6fcbc1416addb9c', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *46
                - *70
                - *71
                - *72
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock b38de3821e2d4a45b6f\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes 'b38de3821e2d4a45b6fcbc1416addb9c'], keys: [[EVAL, !bytes 'lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock a2229088527b4dd6850\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes 'a2229088527b4dd6850c8c053203b6c7'], keys: [[EVAL, !bytes 'lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {LockExpired: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}, {Answered: 2}, {Answered: 10}, {Ended: A}]
                trace:
                - *36
                - *37
                - *73
                - *74
                - [*75, 5]
                - [*76, 6]
                - [*77, 7]
                - [*78, 8]
                - [*79, 9]
                - [*80, 2]
                - *81
                reached: 1
                exchanges: *24
                endings: *14
                logs: {}
                state:
                  clock: {start: 1799142319.5818665, length: 0.9662151336669922}
                  changes: *15
                  calls: []
                  violation: null
                  keys: [[[0, !bytes 'quote'], "30"]]
                  expired_keys: []
                  ports: *16
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *82
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 89995}]], [[Absent], [Absent]], [[Absent], [{Expiring: 89976}]], [[{Expiring: 89946}], [{Expiring: 89910}]], [[{Expiring: 89870}], [{Expiring: 89854}]], [[{Expiring: 89726}], [{Expiring: 89694}]], [[{Expiring: 89660}], [{Expiring: 89649}]], [[{Expiring: 89630}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &83 {order: [A, B], pauses: [*42, *43], swaps_workers: false}, conditions: *82, is_replay: false}
            run:
              Ok:
                plan: *83
                fault: null
                steps:
                - *1
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock ca57f06062b4497faf2\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'ca57f06062b4497faf26e31cb5a52138', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *1
                - *18
                - *19
                - *20
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock ca57f06062b4497faf2\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes 'ca57f06062b4497faf26e31cb5a52138'], keys: [[EVAL, !bytes 'lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *21
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Paused: 6}, {LockExpired: A}, {Answered: 7}, {Ended: B}, {Answered: 6}, {Ended: A}]
                trace:
                - *36
                - *37
                - *38
                - *39
                - *40
                - *84
                - [*47, 7]
                - [*85, 6]
                reached: 1
                exchanges: *24
                endings: *14
                logs: {}
                state:
                  clock: {start: 1799142320.6201441, length: 0.41438984870910645}
                  changes: *15
                  calls: []
                  violation: null
                  keys: [[[0, !bytes 'quote'], "30"]]
                  expired_keys: []
                  ports: *16
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *82
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 90000}]], [[{Expiring: 89988}], [{Expiring: 89988}]], [[{Expiring: 89972}], [{Expiring: 89971}]], [[{Expiring: 89893}], [{Expiring: 89886}]], [[{Expiring: 89871}], [{Expiring: 89871}]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &86 {order: [A, B], pauses: [*52, *43], swaps_workers: false}, conditions: *82, is_replay: false}
            run:
              Ok:
                plan: *86
                fault: null
                steps:
                - *1
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock 548231eb1f564e3db57\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "548231eb1f564e3db57c2bed5477653e", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *1
                - *46
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock 002fc2237355461c962\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "002fc2237355461c9621063761376e70", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *87
                - *18
                - *88
                - *20
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 548231eb1f564e3db57\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "548231eb1f564e3db57c2bed5477653e"], keys: [[EVAL, !bytes 'lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 002fc2237355461c962\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "002fc2237355461c9621063761376e70"], keys: [[EVAL, !bytes 'lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {LockExpired: A}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 2}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: A}, {Answered: 5}, {Answered: 10}, {Ended: B}]
                trace:
                - *36
                - *37
                - *73
                - *74
                - [{id: *52, position: 0, pauses_before: 2, is_uncontended: false}, 2]
                - [{id: *62, position: 0, pauses_before: 2, is_uncontended: false}, 6]
                - [{id: *63, position: 0, pauses_before: 2, is_uncontended: false}, 7]
                - [&105 {id: *33, position: 0, pauses_before: 2, is_uncontended: false}, 8]
                - [&106 {id: *42, position: 0, pauses_before: 2, is_uncontended: false}, 9]
                - [{id: *43, position: 1, pauses_before: 2, is_uncontended: true}, 5]
                - [&107 {id: *44, position: 1, pauses_before: 2, is_uncontended: true}, 10]
                reached: 2
                exchanges: *24
                endings: *14
                logs: {}
                state:
                  clock: {start: 1799142321.1021545, length: 0.7287874221801758}
                  changes: *15
                  calls: []
                  violation: null
                  keys: [[[0, !bytes 'quote'], "30"]]
                  expired_keys: []
                  ports: *16
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *82
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 89971}]], [[Absent], [Absent]], [[Absent], [{Expiring: 89999}]], [[{Expiring: 89989}], [{Expiring: 89986}]], [[{Expiring: 89968}], [{Expiring: 89941}]], [[{Expiring: 89886}], [{Expiring: 89869}]], [[{Expiring: 89849}], [{Expiring: 89827}]], [[{Expiring: 89806}], [{Expiring: 89792}]], [[{Expiring: 89754}], [{Expiring: 89747}]], [[{Expiring: 89730}], [Absent]]]
            has_references: false
          - trial: {plan: *89, conditions: *82, is_replay: false}
            run:
              Ok:
                plan: *89
                fault: null
                steps:
                - *1
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock 0b6c22047ec64563bfe\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "0b6c22047ec64563bfe7ae0b5019142d", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *1
                - *18
                - *19
                - *20
                - *90
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock 278ca728b1264fa6b21\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "278ca728b1264fa6b215576b916ec980", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *90
                - &95 {slot: B, statement: *6, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "30"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &96 {slot: B, statement: *7, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *8, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &97 {slot: B, statement: *9, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 278ca728b1264fa6b21\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "278ca728b1264fa6b215576b916ec980"], keys: [[EVAL, !bytes 'lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 0b6c22047ec64563bfe\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "0b6c22047ec64563bfe7ae0b5019142d"], keys: [[EVAL, !bytes 'lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {LockExpired: A}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Ended: B}, {Answered: 5}, {Answered: 13}, {Ended: A}]
                trace:
                - *36
                - *37
                - *38
                - *39
                - *40
                - *91
                - *92
                - &102 [*75, 8]
                - &103 [*76, 9]
                - &104 [*77, 10]
                - [*78, 11]
                - [*79, 12]
                - &124 [&98 {id: *33, position: 0, pauses_before: 1, is_uncontended: true}, 5]
                - &99 [*85, 13]
                reached: 1
                exchanges: *24
                endings: *14
                logs: {}
                state:
                  clock: {start: 1799142321.8903632, length: 0.3932480812072754}
                  changes: &100 [*93, {table: *4, row: ["1", "2"], count: 1}]
                  calls: []
                  violation: null
                  keys: [[[0, !bytes 'quote'], "30"]]
                  expired_keys: []
                  ports: *16
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *82
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 89996}]], [[{Expiring: 89993}], [{Expiring: 89992}]], [[{Expiring: 89980}], [{Expiring: 89979}]], [[{Expiring: 89940}], [{Expiring: 89936}]], [[Absent], [Absent]], [[Absent], [{Expiring: 90000}]], [[{Expiring: 89991}], [{Expiring: 89988}]], [[{Expiring: 89971}], [{Expiring: 89971}]], [[{Expiring: 89916}], [{Expiring: 89888}]], [[{Expiring: 89883}], [{Expiring: 89883}]], [[{Expiring: 89875}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: true
          - trial: {plan: &94 {order: [A, B], pauses: [*63], swaps_workers: false}, conditions: *82, is_replay: false}
            run:
              Ok:
                plan: *94
                fault: null
                steps:
                - *1
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock afb65bcd153f426f8e9\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'afb65bcd153f426f8e943a16d7f7b09b', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *1
                - *18
                - *19
                - *90
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock 5968cefa202f4ad7acc\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "5968cefa202f4ad7acc8017253cccc95", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *90
                - *95
                - *96
                - *97
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 5968cefa202f4ad7acc\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "5968cefa202f4ad7acc8017253cccc95"], keys: [[EVAL, !bytes 'lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock afb65bcd153f426f8e9\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes 'afb65bcd153f426f8e943a16d7f7b09b'], keys: [[EVAL, !bytes 'lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {LockExpired: A}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}, {Answered: 4}, {Answered: 12}, {Answered: 13}, {Ended: A}]
                trace:
                - *36
                - *37
                - *38
                - *39
                - &109 [*47, 5]
                - &110 [*48, 6]
                - [*75, 7]
                - [*76, 8]
                - [*77, 9]
                - [*78, 10]
                - [*79, 11]
                - &112 [{id: *63, position: 0, pauses_before: 1, is_uncontended: true}, 4]
                - [*98, 12]
                - *99
                reached: 1
                exchanges: *24
                endings: *14
                logs: {}
                state:
                  clock: {start: 1799142322.8383842, length: 0.5921859741210938}
                  changes: *100
                  calls: []
                  violation: null
                  keys: [[[0, !bytes 'quote'], "30"]]
                  expired_keys: []
                  ports: *16
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *82
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 89992}]], [[{Expiring: 89980}], [{Expiring: 89980}]], [[{Expiring: 89979}], [{Expiring: 89978}]], [[Absent], [Absent]], [[Absent], [{Expiring: 89971}]], [[{Expiring: 89948}], [{Expiring: 89941}]], [[{Expiring: 89935}], [{Expiring: 89925}]], [[{Expiring: 89893}], [{Expiring: 89869}]], [[{Expiring: 89853}], [{Expiring: 89835}]], [[{Expiring: 89825}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: true
          - trial: {plan: &101 {order: [A, B], pauses: [*33, *51], swaps_workers: false}, conditions: *82, is_replay: false}
            run:
              Ok:
                plan: *101
                fault: null
                steps:
                - *1
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock c25cf99de662462ba23\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'c25cf99de662462ba23f45d778f3f612', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *1
                - *18
                - *19
                - *20
                - *90
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock 2eb6e25c79ae4559a4c\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "2eb6e25c79ae4559a4c79a78bb01bf50", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *90
                - *95
                - *96
                - *97
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock c25cf99de662462ba23\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes 'c25cf99de662462ba23f45d778f3f612'], keys: [[EVAL, !bytes 'lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 2eb6e25c79ae4559a4c\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "2eb6e25c79ae4559a4c79a78bb01bf50"], keys: [[EVAL, !bytes 'lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {LockExpired: A}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Paused: 11}, {Answered: 5}, {Answered: 12}, {Ended: A}, {Answered: 11}, {Answered: 13}, {Ended: B}]
                trace:
                - *36
                - *37
                - *38
                - *39
                - *40
                - *91
                - *92
                - *102
                - *103
                - *104
                - [*105, 5]
                - [*106, 12]
                - [{id: *51, position: 1, pauses_before: 2, is_uncontended: true}, 11]
                - [*107, 13]
                reached: 2
                exchanges: *24
                endings: *14
                logs: {}
                state:
                  clock: {start: 1799142324.198992, length: 1.0378501415252686}
                  changes: *100
                  calls: []
                  violation: null
                  keys: [[[0, !bytes 'quote'], "30"]]
                  expired_keys: []
                  ports: *16
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *82
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 89977}]], [[{Expiring: 89939}], [{Expiring: 89928}]], [[{Expiring: 89873}], [{Expiring: 89837}]], [[{Expiring: 89772}], [{Expiring: 89752}]], [[Absent], [Absent]], [[Absent], [{Expiring: 89985}]], [[{Expiring: 89969}], [{Expiring: 89950}]], [[{Expiring: 89933}], [{Expiring: 89932}]], [[{Expiring: 89864}], [{Expiring: 89822}]], [[{Expiring: 89805}], [{Expiring: 89772}]], [[{Expiring: 89767}], [{Expiring: 89756}]], [[{Expiring: 89709}], [{Expiring: 89707}]], [[{Expiring: 89687}], [Absent]]]
            has_references: true
          - trial: {plan: *94, conditions: &113 {keys: [[0, !bytes 'lock']], expiring: [], is_real_time: false, denial: {key: 0, failure: Timeout}}, is_replay: false}
            run:
              Ok:
                plan: *94
                fault: null
                steps:
                - *1
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock 804e52d965134199b40\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "804e52d965134199b4045f332c27dc88", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *1
                - *18
                - *19
                - *90
                - &108 {slot: B, statement: {Redis: {name: SET, text: "SET lock 3be203be07ee433ebc5\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "3be203be07ee433ebc5fd4cc290e30ff", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *108
                - *108
                - *108
                - *108
                - *108
                - *108
                - *108
                - *108
                - *108
                - *90
                - *95
                - *96
                - *97
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 3be203be07ee433ebc5\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "3be203be07ee433ebc5fd4cc290e30ff"], keys: [[EVAL, !bytes 'lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *20
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 804e52d965134199b40\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "804e52d965134199b4045f332c27dc88"], keys: [[EVAL, !bytes 'lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Answered: 16}, {Answered: 17}, {Answered: 18}, {Answered: 19}, {Answered: 20}, {Ended: B}, {Answered: 4}, {Answered: 21}, {Answered: 22}, {Ended: A}]
                trace:
                - *36
                - *37
                - *38
                - *39
                - *109
                - *110
                - [*59, 7]
                - [*60, 8]
                - [*61, 9]
                - [&118 {id: *111, position: 1, pauses_before: 1, is_uncontended: false}, 10]
                - [&119 {id: {actor: B, label: 3305811913, occurrence: 5}, position: 1, pauses_before: 1, is_uncontended: false}, 11]
                - [&120 {id: {actor: B, label: 3305811913, occurrence: 6}, position: 1, pauses_before: 1, is_uncontended: false}, 12]
                - [&121 {id: {actor: B, label: 3305811913, occurrence: 7}, position: 1, pauses_before: 1, is_uncontended: false}, 13]
                - [&122 {id: {actor: B, label: 3305811913, occurrence: 8}, position: 1, pauses_before: 1, is_uncontended: false}, 14]
                - [&123 {id: {actor: B, label: 3305811913, occurrence: 9}, position: 1, pauses_before: 1, is_uncontended: false}, 15]
                - [*75, 16]
                - [*76, 17]
                - [*77, 18]
                - [*78, 19]
                - [*79, 20]
                - *112
                - [*98, 21]
                - &125 [*85, 22]
                reached: 1
                exchanges: *24
                endings: *14
                logs: {}
                state:
                  clock: {start: 1799142326.5515885, length: 3.7787296772003174}
                  changes: *100
                  calls: []
                  violation: null
                  keys: [[[0, !bytes 'quote'], "30"]]
                  expired_keys: []
                  ports: *16
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *113
                  states:
                  - [[Absent], [Absent]]
                  - [[Absent], [{Expiring: 89959}]]
                  - [[{Expiring: 89915}], [{Expiring: 89893}]]
                  - [[{Expiring: 89856}], [{Expiring: 89828}]]
                  - [[{Expiring: 89692}], [{Expiring: 89686}]]
                  - [[{Expiring: 89656}], [{Expiring: 89636}]]
                  - [[{Expiring: 89393}], [{Expiring: 89377}]]
                  - [[{Expiring: 89125}], [{Expiring: 89071}]]
                  - [[{Expiring: 88837}], [{Expiring: 88830}]]
                  - [[{Expiring: 88569}], [{Expiring: 88552}]]
                  - [[{Expiring: 88330}], [{Expiring: 88302}]]
                  - [[{Expiring: 88069}], [{Expiring: 88064}]]
                  - [[{Expiring: 87806}], [{Expiring: 87789}]]
                  - [[{Expiring: 87569}], [{Expiring: 87568}]]
                  - [[{Expiring: 87344}], [{Expiring: 87312}]]
                  - [[{Expiring: 87078}], [{Expiring: 87037}]]
                  - [[{Expiring: 87017}], [{Expiring: 86988}]]
                  - [[{Expiring: 86899}], [{Expiring: 86872}]]
                  - [[{Expiring: 86826}], [{Expiring: 86804}]]
                  - [[{Expiring: 86758}], [{Expiring: 86706}]]
                  - [[{Expiring: 86653}], [{Expiring: 86606}]]
                  - [[{Expiring: 86568}], [{Expiring: 86506}]]
                  - [[{Expiring: 86458}], [Absent]]
            has_references: true
          - trial: {plan: *89, conditions: *113, is_replay: false}
            run:
              Ok:
                plan: *89
                fault: null
                steps:
                - *1
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock 25dabe05907b425d8d6\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "25dabe05907b425d8d64708ffdcfd477", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *1
                - *18
                - *19
                - *20
                - *90
                - &114 {slot: B, statement: {Redis: {name: SET, text: "SET lock cf9ad5d1362749ce821\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'cf9ad5d1362749ce8212c2e307f0d516', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *114
                - *114
                - *114
                - *114
                - *114
                - *114
                - *114
                - *114
                - *114
                - *90
                - *95
                - *96
                - *97
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock cf9ad5d1362749ce821\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes 'cf9ad5d1362749ce8212c2e307f0d516'], keys: [[EVAL, !bytes 'lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 25dabe05907b425d8d6\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "25dabe05907b425d8d64708ffdcfd477"], keys: [[EVAL, !bytes 'lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Answered: 16}, {Answered: 17}, {Answered: 18}, {Answered: 19}, {Answered: 20}, {Answered: 21}, {Ended: B}, {Answered: 5}, {Answered: 22}, {Ended: A}]
                trace:
                - *36
                - *37
                - *38
                - *39
                - *40
                - *91
                - *92
                - *115
                - *116
                - *117
                - [*118, 11]
                - [*119, 12]
                - [*120, 13]
                - [*121, 14]
                - [*122, 15]
                - [*123, 16]
                - [*75, 17]
                - [*76, 18]
                - [*77, 19]
                - [*78, 20]
                - [*79, 21]
                - *124
                - *125
                reached: 1
                exchanges: *24
                endings: *14
                logs: {}
                state:
                  clock: {start: 1799142331.473115, length: 4.054013967514038}
                  changes: *100
                  calls: []
                  violation: null
                  keys: [[[0, !bytes 'quote'], "30"]]
                  expired_keys: []
                  ports: *16
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *113
                  states:
                  - [[Absent], [Absent]]
                  - [[Absent], [{Expiring: 89990}]]
                  - [[{Expiring: 89954}], [{Expiring: 89930}]]
                  - [[{Expiring: 89906}], [{Expiring: 89884}]]
                  - [[{Expiring: 89741}], [{Expiring: 89677}]]
                  - [[{Expiring: 89509}], [{Expiring: 89477}]]
                  - [[{Expiring: 89426}], [{Expiring: 89388}]]
                  - [[{Expiring: 89136}], [{Expiring: 89036}]]
                  - [[{Expiring: 88804}], [{Expiring: 88759}]]
                  - [[{Expiring: 88534}], [{Expiring: 88533}]]
                  - [[{Expiring: 88291}], [{Expiring: 88283}]]
                  - [[{Expiring: 88031}], [{Expiring: 88029}]]
                  - [[{Expiring: 87765}], [{Expiring: 87711}]]
                  - [[{Expiring: 87448}], [{Expiring: 87392}]]
                  - [[{Expiring: 87150}], [{Expiring: 87140}]]
                  - [[{Expiring: 86897}], [{Expiring: 86861}]]
                  - [[{Expiring: 86620}], [{Expiring: 86606}]]
                  - [[{Expiring: 86577}], [{Expiring: 86565}]]
                  - [[{Expiring: 86413}], [{Expiring: 86405}]]
                  - [[{Expiring: 86381}], [{Expiring: 86377}]]
                  - [[{Expiring: 86328}], [{Expiring: 86324}]]
                  - [[{Expiring: 86296}], [{Expiring: 86292}]]
                  - [[{Expiring: 86272}], [Absent]]
            has_references: true
          - trial: {plan: *94, conditions: &126 {keys: [[0, !bytes 'lock']], expiring: [], is_real_time: false, denial: {key: 0, failure: Error}}, is_replay: false}
            run:
              Ok:
                plan: *94
                fault: null
                steps:
                - *1
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock 6f2408a479a54c9093e\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "6f2408a479a54c9093ee2e142b9c038e", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *1
                - *18
                - *19
                - *90
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock 913ef5a1b54547b2b7a\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "913ef5a1b54547b2b7a8473ac4ffa384", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Error: {message: locklab_source_probe, conflict: null}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: Reject, overlaps_job: false, follows_response: false}
                - *20
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 6f2408a479a54c9093e\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "6f2408a479a54c9093ee2e142b9c038e"], keys: [[EVAL, !bytes 'lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: &127 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 4}, {Answered: 7}, {Answered: 8}, {Ended: A}]
                trace: &128
                - *36
                - *37
                - *38
                - *39
                - *109
                - *110
                - *112
                - [*98, 7]
                - [*85, 8]
                reached: 1
                exchanges: &129
                - *13
                - slot: B
                  request: POST /stampede/row
                  status: 500
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "<!doctype html>\n<html lang=en>\n<title>500 Internal Server Error</title>\n<h1>Internal Server Error</h1>\n<p>The server encountered an internal error and was unable to complete your request. Either the server is overloaded or there is an error in the application.</p>\n"
                endings: &130 {A: *3, B: {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 500\n"}}
                logs:
                  B: "[2027-01-05 09:45:37,291] ERROR in app: Exception on /stampede/row [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/checkers/fixtures/apps/lookalikes/server.py\", line 95, in stampede\n    try_lock(token)\n  File \"/locklab/checkers/fixtures/apps/lookalikes/server.py\", line 85, in try_lock\n    if store.set(\"lock\", token, nx=True, ex=90):\n       ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/utils.py\", line 523, in wrapper\n    return func(*args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 4457, in set\n    return self.execute_command(\"SET\", *pieces, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 867, in execute_command\n    return self._execute_command(*args, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 889, in _execute_command\n    result = conn.retry.call_with_retry(\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 890, in <lambda>\n    lambda: self._send_command_parse_response(\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 819, in _send_command_parse_response\n    return self.parse_response(conn, command_name, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 935, in parse_response\n    response = connection.read_response()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/connection.py\", line 1437, in read_response\n    raise response\nredis.exceptions.ResponseError: REJECTED locklab_source_probe\n127.0.0.1 - - [05/Jan/2027 09:45:37] \"\e[35m\e[1mPOST /stampede/row HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1799142336.7862706, length: 0.843134880065918}
                  changes: *15
                  calls: []
                  violation: null
                  keys: [[[0, !bytes 'quote'], "30"]]
                  expired_keys: []
                  ports: *16
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *126
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 89968}]], [[{Expiring: 89938}], [{Expiring: 89938}]], [[{Expiring: 89911}], [{Expiring: 89910}]], [[{Expiring: 89728}], [{Expiring: 89715}]], [[{Expiring: 89643}], [{Expiring: 89643}]], [[{Expiring: 89577}], [{Expiring: 89556}]], [[{Expiring: 89551}], [{Expiring: 89535}]], [[{Expiring: 89517}], [Absent]]]
            has_references: false
          - trial: {plan: *94, conditions: &131 {keys: [[0, !bytes 'lock']], expiring: [], is_real_time: false, denial: {key: 0, failure: Disconnect}}, is_replay: false}
            run:
              Ok:
                plan: *94
                fault: null
                steps:
                - *1
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock 360b072192224089b2f\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "360b072192224089b2fc434da38bbb75", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *1
                - *18
                - *19
                - *90
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock 588280a70c54495bb55\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "588280a70c54495bb552470f10806b0b", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - *20
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 360b072192224089b2f\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "360b072192224089b2fc434da38bbb75"], keys: [[EVAL, !bytes 'lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *127
                trace: *128
                reached: 1
                exchanges: *129
                endings: *130
                logs:
                  B: "[2027-01-05 09:45:38,451] ERROR in app: Exception on /stampede/row [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/checkers/fixtures/apps/lookalikes/server.py\", line 95, in stampede\n    try_lock(token)\n  File \"/locklab/checkers/fixtures/apps/lookalikes/server.py\", line 85, in try_lock\n    if store.set(\"lock\", token, nx=True, ex=90):\n       ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/utils.py\", line 523, in wrapper\n    return func(*args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 4457, in set\n    return self.execute_command(\"SET\", *pieces, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 867, in execute_command\n    return self._execute_command(*args, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 889, in _execute_command\n    result = conn.retry.call_with_retry(\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 132, in call_with_retry\n    raise error\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 890, in <lambda>\n    lambda: self._send_command_parse_response(\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 819, in _send_command_parse_response\n    return self.parse_response(conn, command_name, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 935, in parse_response\n    response = connection.read_response()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/connection.py\", line 1407, in read_response\n    response = self._parser.read_response(\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/hiredis.py\", line 238, in read_response\n    self.read_from_socket(timeout=timeout)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/hiredis.py\", line 194, in read_from_socket\n    raise ConnectionError(SERVER_CLOSED_CONNECTION_ERROR)\nredis.exceptions.ConnectionError: Connection closed by server.\n127.0.0.1 - - [05/Jan/2027 09:45:38] \"\e[35m\e[1mPOST /stampede/row HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1799142337.8621938, length: 1.0926117897033691}
                  changes: *15
                  calls: []
                  violation: null
                  keys: [[[0, !bytes 'quote'], "30"]]
                  expired_keys: []
                  ports: *16
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *131
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 89996}]], [[{Expiring: 89961}], [{Expiring: 89954}]], [[{Expiring: 89947}], [{Expiring: 89940}]], [[{Expiring: 89745}], [{Expiring: 89696}]], [[{Expiring: 89636}], [{Expiring: 89612}]], [[{Expiring: 89536}], [{Expiring: 89489}]], [[{Expiring: 89453}], [{Expiring: 89365}]], [[{Expiring: 89360}], [Absent]]]
            has_references: false
        sources:
          "0": {was_tried: true, traces: [[*45, [{file: server.py, line: 85, function: try_lock, is_package: false}, {file: server.py, line: 95, function: stampede, is_package: false}]]], naming_table: []}
          "5": {was_tried: true, traces: [[*33, [{file: server.py, line: 102, function: stampede, is_package: false}]]], naming_table: []}
          "8":
            was_tried: true
            traces: [[*63, [{file: server.py, line: 35, function: sql, is_package: false}, &132 {file: server.py, line: 99, function: stampede, is_package: false}]]]
            naming_table: [[1375976818, *132]]
        failure: null
  unchecked: []
  independent: []
  aborted: null
