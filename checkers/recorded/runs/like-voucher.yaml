Checked:
  testbed: {versions: [Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, bottleneck: null, refusals: null}
  catalog: {tables: [], indirect: [], routines: [], committing: [], compound: [], notifying: [], triggered: [], deferred: {}, unique: {}, cascading: [], neighbours: {}, is_mutable: false}
  recording: null
  requests: []
  pairs:
  - operations: [null, false]
    progress: {coverage: {run: [6, 1], missed: [0, 0], pending: [4, 28]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial: &46
      - plan: &15 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET lock 18b8d9b6d75243ecb01\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "18b8d9b6d75243ecb01d2f7eb98a5b8e", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &16 {slot: A, statement: &1 {Redis: {name: GET, text: GET redeemed, arguments: [!bytes 'redeemed'], keys: [[GET, !bytes 'redeemed']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &17 {slot: A, statement: &2 {Redis: {name: GET, text: GET price, arguments: [!bytes 'price'], keys: [[GET, !bytes 'price']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "30"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &18 {slot: A, statement: &3 {Redis: {name: INCRBY, text: INCRBY balance 30, arguments: [!bytes 'balance', [51, 48]], keys: [[INCRBY, !bytes 'balance']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "30"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &19 {slot: A, statement: &4 {Redis: {name: SET, text: SET redeemed 30 EX 600, arguments: [!bytes 'redeemed', [51, 48], [69, 88], !bytes "600"], keys: [[SET, !bytes 'redeemed']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 18b8d9b6d75243ecb01\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "18b8d9b6d75243ecb01d2f7eb98a5b8e"], keys: [[EVAL, !bytes 'lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET lock 7925caaf16e143c09f0\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "7925caaf16e143c09f05a65fd421a45c", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &20 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "30"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 7925caaf16e143c09f0\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "7925caaf16e143c09f05a65fd421a45c"], keys: [[EVAL, !bytes 'lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &21 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}]
        trace: &22
        - &28 [{id: &8 {actor: A, label: 3305811913, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &29 [{id: &9 {actor: A, label: 3376723987, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &30 [{id: &55 {actor: A, label: 1078469507, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &31 [{id: &56 {actor: A, label: 1511830889, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &69 [{id: &25 {actor: A, label: 3742944439, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: &10 {actor: A, label: 3724383949, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [{id: &5 {actor: B, label: 3305811913, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: &6 {actor: B, label: 3376723987, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: &7 {actor: B, label: 3724383949, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        reached: 0
        exchanges: &23 [&81 {slot: A, request: POST /voucher, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"ok\":true}\n"}, {slot: B, request: POST /voucher, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"ok\":false}\n"}]
        endings: &24 {A: &12 {has_succeeded: true, exit: {Code: 0}, stdout: "{\"ok\":true}\n", stderr: ""}, B: &11 {has_succeeded: true, exit: {Code: 0}, stdout: "{\"ok\":false}\n", stderr: ""}}
        logs: {}
        state:
          clock: {start: 1799142603.407252, length: 0.24776434898376465}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: &13 [{key: [0, !bytes 'balance'], old: null, new: "30", has_ttl: false}, &82 {key: [0, !bytes 'redeemed'], old: null, new: "30", has_ttl: true}]
          expired_keys: []
          ports: &14 [13260, 14387, 25040, 28571, 33933, 34141, 34689, 36309, 36973, 38201, 38841, 39207, 39501, 40293, 40499, 41939, 42301, 42743, 44261, 45741, 45751, 46591]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: SET, text: "SET lock 81978143972946a198d\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "81978143972946a198d12207f0bd94a8", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &33 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &34 {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "30"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &35 {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "30"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &36 {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 81978143972946a198d\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "81978143972946a198d12207f0bd94a8"], keys: [[EVAL, !bytes 'lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET lock 78b58facae6b4c01913\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "78b58facae6b4c01913d9f2f8a0e2605", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &39 {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "30"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 78b58facae6b4c01913\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "78b58facae6b4c01913d9f2f8a0e2605"], keys: [[EVAL, !bytes 'lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: A}]
        trace:
        - &40 [{id: *5, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &41 [{id: *6, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &42 [{id: &63 {actor: B, label: 1078469507, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &43 [{id: &64 {actor: B, label: 1511830889, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &32 {actor: B, label: 3742944439, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [{id: *8, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: *9, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: *10, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        reached: 0
        exchanges: &44 [&66 {slot: B, request: POST /voucher, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"ok\":true}\n"}, &65 {slot: A, request: POST /voucher, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"ok\":false}\n"}]
        endings: &45 {A: *11, B: *12}
        logs: {}
        state:
          clock: {start: 1799142603.6975377, length: 0.1691877841949463}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: *13
          expired_keys: []
          ports: *14
          delay_queues: []
          has_unread_keys: false
      - plan: *15
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET lock 998211c6aa224154947\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "998211c6aa224154947d505025e7ca9c", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *16
        - *17
        - *18
        - *19
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 998211c6aa224154947\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "998211c6aa224154947d505025e7ca9c"], keys: [[EVAL, !bytes 'lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET lock 3962ac753fe94d35958\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "3962ac753fe94d35958f5f5c32aab542", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *20
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 3962ac753fe94d35958\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "3962ac753fe94d35958f5f5c32aab542"], keys: [[EVAL, !bytes 'lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: *21
        trace: *22
        reached: 0
        exchanges: *23
        endings: *24
        logs: {}
        state:
          clock: {start: 1799142603.874695, length: 0.32271456718444824}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: *13
          expired_keys: []
          ports: *14
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: &70 {order: [A, B], pauses: [*25], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock 91bd8a32ffbd4a2385d\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "91bd8a32ffbd4a2385d0b0233e6a9995", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *16
            - *17
            - *18
            - *19
            - &26 {slot: B, statement: &27 {Redis: {name: SET, text: "SET lock b55377441b62417bbf2\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'b55377441b62417bbf21dae198b79bc7', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *26
            - *26
            - *26
            - {slot: B, statement: *27, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 91bd8a32ffbd4a2385d\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "91bd8a32ffbd4a2385d0b0233e6a9995"], keys: [[EVAL, !bytes 'lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *20
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock b55377441b62417bbf2\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes 'b55377441b62417bbf21dae198b79bc7'], keys: [[EVAL, !bytes 'lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: &85 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Polled: B}, {Answered: 4}, {Answered: 10}, {Ended: A}, {Answered: 9}, {Answered: 11}, {Answered: 12}, {Ended: B}]
            trace: &86
            - *28
            - *29
            - *30
            - *31
            - &74 [&51 {id: *5, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&52 {id: {actor: B, label: 3305811913, occurrence: 1}, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [&53 {id: {actor: B, label: 3305811913, occurrence: 2}, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [&54 {id: {actor: B, label: 3305811913, occurrence: 3}, position: 1, pauses_before: 1, is_uncontended: false}, 8]
            - [&57 {id: *25, position: 0, pauses_before: 1, is_uncontended: false}, 4]
            - &58 [{id: *10, position: 0, pauses_before: 1, is_uncontended: false}, 10]
            - [&59 {id: &97 {actor: B, label: 3305811913, occurrence: 4}, position: 1, pauses_before: 1, is_uncontended: true}, 9]
            - &60 [{id: *6, position: 1, pauses_before: 1, is_uncontended: true}, 11]
            - &61 [{id: *7, position: 1, pauses_before: 1, is_uncontended: true}, 12]
            reached: 1
            exchanges: *23
            endings: *24
            logs: {}
            state:
              clock: {start: 1799142604.3986, length: 1.3449509143829346}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *13
              expired_keys: []
              ports: *14
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 6
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*32], swaps_workers: false}
            fault: null
            steps:
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock 4c77f3b2787c4832b6a\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "4c77f3b2787c4832b6a41d5e48ecfb70", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *33
            - *34
            - *35
            - *36
            - &37 {slot: A, statement: &38 {Redis: {name: SET, text: "SET lock 117d516e3662436a9bb\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "117d516e3662436a9bb99594e4b366dd", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *37
            - *37
            - *37
            - {slot: A, statement: *38, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 4c77f3b2787c4832b6a\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "4c77f3b2787c4832b6a41d5e48ecfb70"], keys: [[EVAL, !bytes 'lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *39
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 117d516e3662436a9bb\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "117d516e3662436a9bb99594e4b366dd"], keys: [[EVAL, !bytes 'lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Polled: A}, {Answered: 4}, {Answered: 10}, {Ended: B}, {Answered: 9}, {Answered: 11}, {Answered: 12}, {Ended: A}]
            trace:
            - *40
            - *41
            - *42
            - *43
            - [{id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: {actor: A, label: 3305811913, occurrence: 1}, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: {actor: A, label: 3305811913, occurrence: 2}, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [{id: {actor: A, label: 3305811913, occurrence: 3}, position: 1, pauses_before: 1, is_uncontended: false}, 8]
            - [{id: *32, position: 0, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *7, position: 0, pauses_before: 1, is_uncontended: false}, 10]
            - [{id: {actor: A, label: 3305811913, occurrence: 4}, position: 1, pauses_before: 1, is_uncontended: true}, 9]
            - [{id: *9, position: 1, pauses_before: 1, is_uncontended: true}, 11]
            - [{id: *10, position: 1, pauses_before: 1, is_uncontended: true}, 12]
            reached: 1
            exchanges: *44
            endings: *45
            logs: {}
            state:
              clock: {start: 1799142610.11039, length: 1.1322882175445557}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *13
              expired_keys: []
              ports: *14
              delay_queues: []
              has_unread_keys: false
          number: 6
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: [[fail-open, 0, {window_end: null, sources: &115 {was_tried: true, traces: [[*5, &114 [{file: server.py, line: 87, function: try_lock, is_package: false}, {file: server.py, line: 113, function: voucher, is_package: false}]]], naming_table: []}, fix: Untried}]]
    locks:
    - operations: [null, false]
      baseline:
        serial: *46
        order_varies: false
        entries:
        - Reference:
            plan: *15
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock 907fa51c1422426b997\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "907fa51c1422426b997ad16cfa274ce7", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *16
            - *17
            - *18
            - *19
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 907fa51c1422426b997\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "907fa51c1422426b997ad16cfa274ce7"], keys: [[EVAL, !bytes 'lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock b8d170795ad3461d9b5\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'b8d170795ad3461d9b5fd3b7c216a3a5', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *20
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock b8d170795ad3461d9b5\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes 'b8d170795ad3461d9b5fd3b7c216a3a5'], keys: [[EVAL, !bytes 'lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: *21
            trace: *22
            reached: 0
            exchanges: *23
            endings: *24
            logs: {}
            state:
              clock: {start: 1799142615.3970678, length: 0.21723651885986328}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *13
              expired_keys: []
              ports: *14
              delay_queues: []
              has_unread_keys: false
        - Reference:
            plan: *15
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock edcac389f6b2428ea0f\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'edcac389f6b2428ea0f83368e74d8334', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *16
            - *17
            - *18
            - *19
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock edcac389f6b2428ea0f\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes 'edcac389f6b2428ea0f83368e74d8334'], keys: [[EVAL, !bytes 'lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock 471619836ade4495ab3\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "471619836ade4495ab3783a910d9ba37", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *20
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 471619836ade4495ab3\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "471619836ade4495ab3783a910d9ba37"], keys: [[EVAL, !bytes 'lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: *21
            trace: *22
            reached: 0
            exchanges: *23
            endings: *24
            logs: {}
            state:
              clock: {start: 1799142619.815884, length: 0.2432262897491455}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *13
              expired_keys: []
              ports: *14
              delay_queues: []
              has_unread_keys: false
      evidence:
        study:
          holder: A
          keys: [[0, !bytes 'lock']]
          are_known: false
          denied: [0]
          runs:
          - trial: {plan: *15, conditions: &47 {keys: [[0, !bytes 'lock']], expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *15
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock ee652446e99946ffae3\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'ee652446e99946ffae3a04a6e797034a', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *16
                - *17
                - *18
                - *19
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock ee652446e99946ffae3\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes 'ee652446e99946ffae3a04a6e797034a'], keys: [[EVAL, !bytes 'lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock 2ffaa9a8e0924655875\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "2ffaa9a8e092465587565c334b3dfa5d", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 2ffaa9a8e0924655875\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "2ffaa9a8e092465587565c334b3dfa5d"], keys: [[EVAL, !bytes 'lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *21
                trace: *22
                reached: 0
                exchanges: *23
                endings: *24
                logs: {}
                state:
                  clock: {start: 1799142612.7259989, length: 0.16940093040466309}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *13
                  expired_keys: []
                  ports: *14
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *47
                  states: [[[Absent], [{Expiring: 89998}]], &100 [[{Expiring: 89997}], [{Expiring: 89996}]], [[{Expiring: 89994}], [{Expiring: 89992}]], [[{Expiring: 89991}], [{Expiring: 89984}]], [[{Expiring: 89979}], [{Expiring: 89971}]], [[{Expiring: 89964}], [Absent]], [[Absent], [{Expiring: 89998}]], [[{Expiring: 89994}], [{Expiring: 89987}]], [[{Expiring: 89980}], [Absent]]]
            has_references: false
          - trial: {plan: &48 {order: [A, B], pauses: [*9], swaps_workers: false}, conditions: *47, is_replay: false}
            run:
              Ok:
                plan: *48
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock 74e4d777e02c4505af0\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "74e4d777e02c4505af086288933a206a", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *16
                - &49 {slot: B, statement: &50 {Redis: {name: SET, text: "SET lock 8f8237f60be043fea83\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "8f8237f60be043fea839810edd27d93b", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *49
                - *49
                - *49
                - {slot: B, statement: *50, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *17
                - *18
                - *19
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 74e4d777e02c4505af0\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "74e4d777e02c4505af086288933a206a"], keys: [[EVAL, !bytes 'lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 8f8237f60be043fea83\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "8f8237f60be043fea839810edd27d93b"], keys: [[EVAL, !bytes 'lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Polled: B}, {Answered: 1}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Ended: A}, {Answered: 6}, {Answered: 11}, {Answered: 12}, {Ended: B}]
                trace:
                - *28
                - &62 [*51, 2]
                - [*52, 3]
                - [*53, 4]
                - [*54, 5]
                - [{id: *9, position: 0, pauses_before: 1, is_uncontended: false}, 1]
                - [{id: *55, position: 0, pauses_before: 1, is_uncontended: false}, 7]
                - [&107 {id: *56, position: 0, pauses_before: 1, is_uncontended: false}, 8]
                - &108 [*57, 9]
                - *58
                - [*59, 6]
                - *60
                - *61
                reached: 1
                exchanges: *23
                endings: *24
                logs: {}
                state:
                  clock: {start: 1799142612.9101644, length: 1.0723583698272705}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *13
                  expired_keys: []
                  ports: *14
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *47
                  states: [[[Absent], [{Expiring: 89996}]], [[{Expiring: 89932}], [{Expiring: 89931}]], [[{Expiring: 89728}], [{Expiring: 89727}]], [[{Expiring: 89508}], [{Expiring: 89505}]], [[{Expiring: 89298}], [{Expiring: 89294}]], [[{Expiring: 89078}], [{Expiring: 89078}]], [[{Expiring: 89070}], [{Expiring: 89069}]], [[{Expiring: 89064}], [{Expiring: 89052}]], [[{Expiring: 89049}], [{Expiring: 89024}]], [[{Expiring: 89014}], [Absent]], [[Absent], [{Expiring: 89999}]], [[{Expiring: 89988}], [{Expiring: 89988}]], [[{Expiring: 89987}], [Absent]]]
            has_references: false
          - trial: {plan: *48, conditions: &67 {keys: [[0, !bytes 'lock']], expiring: [0], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *48
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock 7e2a39014dfc48648c3\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "7e2a39014dfc48648c3ddc13e936f6ad", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "30"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock 542f494372d248948b5\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "542f494372d248948b5c64884722c315", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - &71 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &72 {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "30"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &96 {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "30"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - &73 {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 542f494372d248948b5\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "542f494372d248948b5c64884722c315"], keys: [[EVAL, !bytes 'lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 7e2a39014dfc48648c3\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "7e2a39014dfc48648c3ddc13e936f6ad"], keys: [[EVAL, !bytes 'lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Paused: 1}, {LockExpired: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 1}, {Answered: 8}, {Ended: A}]
                trace:
                - *28
                - *62
                - [&75 {id: *6, position: 1, pauses_before: 1, is_uncontended: false}, 3]
                - [&76 {id: *63, position: 1, pauses_before: 1, is_uncontended: false}, 4]
                - [&77 {id: *64, position: 1, pauses_before: 1, is_uncontended: false}, 5]
                - [&78 {id: *32, position: 1, pauses_before: 1, is_uncontended: false}, 6]
                - [&79 {id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 7]
                - [{id: *9, position: 0, pauses_before: 1, is_uncontended: true}, 1]
                - [&80 {id: *10, position: 0, pauses_before: 1, is_uncontended: true}, 8]
                reached: 1
                exchanges: [*65, *66]
                endings: *45
                logs: {}
                state:
                  clock: {start: 1799142614.0003808, length: 0.2512967586517334}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *13
                  expired_keys: []
                  ports: *14
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *67
                  states: [[[Absent], [{Expiring: 90000}]], [[Absent], [{Expiring: 89998}]], [[{Expiring: 89995}], [{Expiring: 89994}]], [[{Expiring: 89988}], [{Expiring: 89984}]], [[{Expiring: 89980}], [{Expiring: 89979}]], &109 [[{Expiring: 89978}], [{Expiring: 89978}]], [[{Expiring: 89975}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &68 {order: [A, B], pauses: [*10, *6], swaps_workers: false}, conditions: *67, is_replay: false}
            run:
              Ok:
                plan: *68
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock ebf07ad04d184c299da\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'ebf07ad04d184c299dab7a8c7acc5a6b', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *16
                - *17
                - *18
                - *19
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock ebf07ad04d184c299da\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes 'ebf07ad04d184c299dab7a8c7acc5a6b'], keys: [[EVAL, !bytes 'lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock 701b836b481a45ed9be\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "701b836b481a45ed9bee07b1c27aea93", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 701b836b481a45ed9be\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "701b836b481a45ed9bee07b1c27aea93"], keys: [[EVAL, !bytes 'lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {LockExpired: A}, {Answered: 6}, {Paused: 7}, {Answered: 5}, {Ended: A}, {Answered: 7}, {Answered: 8}, {Ended: B}]
                trace:
                - *28
                - *29
                - *30
                - *31
                - *69
                - [*51, 6]
                - [{id: *10, position: 0, pauses_before: 2, is_uncontended: false}, 5]
                - [{id: *6, position: 1, pauses_before: 2, is_uncontended: true}, 7]
                - [{id: *7, position: 1, pauses_before: 2, is_uncontended: true}, 8]
                reached: 2
                exchanges: *23
                endings: *24
                logs: {}
                state:
                  clock: {start: 1799142614.2883997, length: 0.6312282085418701}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *13
                  expired_keys: []
                  ports: *14
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *67
                  states: [[[Absent], [{Expiring: 89959}]], [[{Expiring: 89936}], [{Expiring: 89892}]], [[{Expiring: 89863}], [{Expiring: 89856}]], [[{Expiring: 89847}], [{Expiring: 89839}]], [[{Expiring: 89827}], [{Expiring: 89795}]], [[Absent], [{Expiring: 89969}]], [[{Expiring: 89939}], [{Expiring: 89917}]], [[{Expiring: 89893}], [{Expiring: 89889}]], [[{Expiring: 89861}], [Absent]]]
            has_references: false
          - trial: {plan: *70, conditions: *67, is_replay: false}
            run:
              Ok:
                plan: *70
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock 129b700ede534a7487f\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "129b700ede534a7487f3e8ccba76dd84", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *16
                - *17
                - *18
                - *19
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock 9e5e3a8db7794d33b31\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "9e5e3a8db7794d33b3109bccb68881fe", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *71
                - *72
                - &87 {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "60"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *73
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 9e5e3a8db7794d33b31\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "9e5e3a8db7794d33b3109bccb68881fe"], keys: [[EVAL, !bytes 'lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 129b700ede534a7487f\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "129b700ede534a7487f3e8ccba76dd84"], keys: [[EVAL, !bytes 'lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: &88 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {LockExpired: A}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Ended: B}, {Answered: 4}, {Answered: 11}, {Ended: A}]
                trace: &89
                - *28
                - *29
                - *30
                - *31
                - *74
                - [*75, 6]
                - [*76, 7]
                - [*77, 8]
                - [*78, 9]
                - [*79, 10]
                - [&98 {id: *25, position: 0, pauses_before: 1, is_uncontended: true}, 4]
                - [*80, 11]
                reached: 1
                exchanges: &90 [*81, *66]
                endings: &91 {A: *12, B: *12}
                logs: {}
                state:
                  clock: {start: 1799142614.9867504, length: 0.35973310470581055}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: &92 [{key: [0, !bytes 'balance'], old: null, new: "60", has_ttl: false}, *82]
                  expired_keys: []
                  ports: *14
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *67
                  states: [[[Absent], [{Expiring: 89995}]], [[{Expiring: 89967}], [{Expiring: 89948}]], [[{Expiring: 89936}], [{Expiring: 89927}]], [[{Expiring: 89914}], [{Expiring: 89911}]], [[Absent], [{Expiring: 89981}]], [[{Expiring: 89974}], [{Expiring: 89968}]], [[{Expiring: 89959}], [{Expiring: 89952}]], [[{Expiring: 89948}], [{Expiring: 89934}]], [[{Expiring: 89931}], [{Expiring: 89929}]], [[{Expiring: 89928}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: true
          - trial: {plan: *70, conditions: *47, is_replay: false}
            run:
              Ok:
                plan: *70
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock b081beb5e80d4eafb31\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'b081beb5e80d4eafb3170a57d740ff6a', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *16
                - *17
                - *18
                - *19
                - &83 {slot: B, statement: &84 {Redis: {name: SET, text: "SET lock e156c123710b48bfab8\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'e156c123710b48bfab8fd01badc22e58', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *83
                - *83
                - *83
                - {slot: B, statement: *84, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock b081beb5e80d4eafb31\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes 'b081beb5e80d4eafb3170a57d740ff6a'], keys: [[EVAL, !bytes 'lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock e156c123710b48bfab8\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes 'e156c123710b48bfab8fd01badc22e58'], keys: [[EVAL, !bytes 'lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *85
                trace: *86
                reached: 1
                exchanges: *23
                endings: *24
                logs: {}
                state:
                  clock: {start: 1799142615.6758864, length: 1.047438383102417}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *13
                  expired_keys: []
                  ports: *14
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *47
                  states: [[[Absent], [{Expiring: 89999}]], [[{Expiring: 89990}], [{Expiring: 89986}]], [[{Expiring: 89979}], [{Expiring: 89973}]], [[{Expiring: 89966}], [{Expiring: 89958}]], [[{Expiring: 89897}], [{Expiring: 89879}]], [[{Expiring: 89671}], [{Expiring: 89667}]], [[{Expiring: 89456}], [{Expiring: 89455}]], [[{Expiring: 89250}], [{Expiring: 89248}]], [[{Expiring: 89042}], [{Expiring: 89040}]], [[{Expiring: 89032}], [Absent]], [[Absent], [{Expiring: 89999}]], &93 [[{Expiring: 89998}], [{Expiring: 89998}]], [[{Expiring: 89998}], [Absent]]]
            has_references: false
          - trial: {plan: *70, conditions: *67, is_replay: true}
            run:
              Ok:
                plan: *70
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock 95174b364f90456a9d6\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "95174b364f90456a9d6ca8540e971ce2", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *16
                - *17
                - *18
                - *19
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock 0ae352af4e4c4969aed\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "0ae352af4e4c4969aed106d596cb5491", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *71
                - *72
                - *87
                - *73
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 0ae352af4e4c4969aed\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "0ae352af4e4c4969aed106d596cb5491"], keys: [[EVAL, !bytes 'lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 95174b364f90456a9d6\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "95174b364f90456a9d6ca8540e971ce2"], keys: [[EVAL, !bytes 'lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: *88
                trace: *89
                reached: 1
                exchanges: *90
                endings: *91
                logs: {}
                state:
                  clock: {start: 1799142616.7427342, length: 0.13086867332458496}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *92
                  expired_keys: []
                  ports: *14
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *67
                  states: [[[Absent], [{Expiring: 90000}]], *93, [[{Expiring: 89996}], [{Expiring: 89996}]], [[{Expiring: 89995}], [{Expiring: 89984}]], [[Absent], [{Expiring: 90000}]], [[{Expiring: 90000}], [{Expiring: 89995}]], [[{Expiring: 89994}], [{Expiring: 89994}]], [[{Expiring: 89993}], [{Expiring: 89993}]], [[{Expiring: 89991}], [{Expiring: 89991}]], [[{Expiring: 89988}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: true
          - trial: {plan: &94 {order: [A, B], pauses: [*56], swaps_workers: false}, conditions: &99 {keys: [[0, !bytes 'lock']], expiring: [], is_real_time: false, denial: {key: 0, failure: Timeout}}, is_replay: false}
            run:
              Ok:
                plan: *94
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock 7690ac4dbf9142b9808\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "7690ac4dbf9142b9808a2dc462468aa4", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *16
                - *17
                - &110 {slot: A, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "60"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - &95 {slot: B, statement: {Redis: {name: SET, text: "SET lock cc0416ae0d9640398a6\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'cc0416ae0d9640398a6e2afb3c52bd1c', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *95
                - *95
                - *95
                - *95
                - *95
                - *95
                - *95
                - *95
                - *95
                - *71
                - *72
                - *96
                - *73
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock cc0416ae0d9640398a6\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes 'cc0416ae0d9640398a6e2afb3c52bd1c'], keys: [[EVAL, !bytes 'lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *19
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 7690ac4dbf9142b9808\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "7690ac4dbf9142b9808a2dc462468aa4"], keys: [[EVAL, !bytes 'lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: &112 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Answered: 16}, {Answered: 17}, {Answered: 18}, {Ended: B}, {Answered: 3}, {Answered: 19}, {Answered: 20}, {Ended: A}]
                trace: &113
                - *28
                - *29
                - *30
                - &103 [*51, 4]
                - &104 [*52, 5]
                - &105 [*53, 6]
                - &106 [*54, 7]
                - [{id: *97, position: 1, pauses_before: 1, is_uncontended: false}, 8]
                - [{id: {actor: B, label: 3305811913, occurrence: 5}, position: 1, pauses_before: 1, is_uncontended: false}, 9]
                - [{id: {actor: B, label: 3305811913, occurrence: 6}, position: 1, pauses_before: 1, is_uncontended: false}, 10]
                - [{id: {actor: B, label: 3305811913, occurrence: 7}, position: 1, pauses_before: 1, is_uncontended: false}, 11]
                - [{id: {actor: B, label: 3305811913, occurrence: 8}, position: 1, pauses_before: 1, is_uncontended: false}, 12]
                - [{id: {actor: B, label: 3305811913, occurrence: 9}, position: 1, pauses_before: 1, is_uncontended: false}, 13]
                - [*75, 14]
                - [*76, 15]
                - [*77, 16]
                - [*78, 17]
                - [*79, 18]
                - [{id: *56, position: 0, pauses_before: 1, is_uncontended: true}, 3]
                - [*98, 19]
                - [*80, 20]
                reached: 1
                exchanges: *90
                endings: *91
                logs: {}
                state:
                  clock: {start: 1799142617.0014524, length: 2.704401969909668}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *92
                  expired_keys: []
                  ports: *14
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *99
                  states:
                  - [[Absent], [{Expiring: 89999}]]
                  - *93
                  - *100
                  - [[{Expiring: 89908}], [{Expiring: 89902}]]
                  - [[{Expiring: 89689}], [{Expiring: 89688}]]
                  - [[{Expiring: 89461}], [{Expiring: 89459}]]
                  - [[{Expiring: 89231}], [{Expiring: 89219}]]
                  - [[{Expiring: 88986}], [{Expiring: 88973}]]
                  - [[{Expiring: 88748}], [{Expiring: 88745}]]
                  - [[{Expiring: 88528}], [{Expiring: 88524}]]
                  - [[{Expiring: 88306}], [{Expiring: 88305}]]
                  - [[{Expiring: 88035}], [{Expiring: 87995}]]
                  - [[{Expiring: 87762}], [{Expiring: 87733}]]
                  - [[{Expiring: 87517}], [{Expiring: 87515}]]
                  - [[{Expiring: 87498}], [{Expiring: 87492}]]
                  - [[{Expiring: 87491}], [{Expiring: 87491}]]
                  - [[{Expiring: 87472}], [{Expiring: 87469}]]
                  - [[{Expiring: 87445}], [{Expiring: 87441}]]
                  - [[{Expiring: 87417}], [{Expiring: 87410}]]
                  - [[{Expiring: 87401}], [{Expiring: 87383}]]
                  - [[{Expiring: 87381}], [Absent]]
            has_references: true
          - trial: {plan: *94, conditions: *47, is_replay: false}
            run:
              Ok:
                plan: *94
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock 7377a278850e4946af0\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "7377a278850e4946af0293fc9274acd3", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *16
                - *17
                - *18
                - &101 {slot: B, statement: &102 {Redis: {name: SET, text: "SET lock 076df2a5041b4d05959\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "076df2a5041b4d05959e3636ab6f5c9e", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *101
                - *101
                - *101
                - {slot: B, statement: *102, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *19
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 7377a278850e4946af0\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "7377a278850e4946af0293fc9274acd3"], keys: [[EVAL, !bytes 'lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 076df2a5041b4d05959\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "076df2a5041b4d05959e3636ab6f5c9e"], keys: [[EVAL, !bytes 'lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Polled: B}, {Answered: 3}, {Answered: 9}, {Answered: 10}, {Ended: A}, {Answered: 8}, {Answered: 11}, {Answered: 12}, {Ended: B}]
                trace:
                - *28
                - *29
                - *30
                - *103
                - *104
                - *105
                - *106
                - [*107, 3]
                - *108
                - *58
                - [*59, 8]
                - *60
                - *61
                reached: 1
                exchanges: *23
                endings: *24
                logs: {}
                state:
                  clock: {start: 1799142620.1783645, length: 1.3242316246032715}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *13
                  expired_keys: []
                  ports: *14
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *47
                  states: [[[Absent], [{Expiring: 89995}]], *109, [[{Expiring: 89970}], [{Expiring: 89964}]], [[{Expiring: 89840}], [{Expiring: 89838}]], [[{Expiring: 89608}], [{Expiring: 89593}]], [[{Expiring: 89391}], [{Expiring: 89380}]], [[{Expiring: 89154}], [{Expiring: 89128}]], [[{Expiring: 88880}], [{Expiring: 88878}]], [[{Expiring: 88870}], [{Expiring: 88850}]], [[{Expiring: 88847}], [Absent]], [[Absent], [{Expiring: 90000}]], *109, [[{Expiring: 89972}], [Absent]]]
            has_references: false
          - trial: {plan: *94, conditions: *99, is_replay: true}
            run:
              Ok:
                plan: *94
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock 8dc14114b92b465f881\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "8dc14114b92b465f8810a412dca79dba", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *16
                - *17
                - *110
                - &111 {slot: B, statement: {Redis: {name: SET, text: "SET lock 9c18a17733834e8a980\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "9c18a17733834e8a980ea8aee4b7de2d", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *111
                - *111
                - *111
                - *111
                - *111
                - *111
                - *111
                - *111
                - *111
                - *71
                - *72
                - *96
                - *73
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 9c18a17733834e8a980\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "9c18a17733834e8a980ea8aee4b7de2d"], keys: [[EVAL, !bytes 'lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *19
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 8dc14114b92b465f881\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "8dc14114b92b465f8810a412dca79dba"], keys: [[EVAL, !bytes 'lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *112
                trace: *113
                reached: 1
                exchanges: *90
                endings: *91
                logs: {}
                state:
                  clock: {start: 1799142621.678557, length: 2.666093349456787}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *92
                  expired_keys: []
                  ports: *14
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *99
                  states:
                  - [[Absent], [{Expiring: 89995}]]
                  - [[{Expiring: 89983}], [{Expiring: 89979}]]
                  - [[{Expiring: 89971}], [{Expiring: 89959}]]
                  - [[{Expiring: 89846}], [{Expiring: 89845}]]
                  - [[{Expiring: 89606}], [{Expiring: 89596}]]
                  - [[{Expiring: 89381}], [{Expiring: 89380}]]
                  - [[{Expiring: 89148}], [{Expiring: 89144}]]
                  - [[{Expiring: 88918}], [{Expiring: 88916}]]
                  - [[{Expiring: 88696}], [{Expiring: 88682}]]
                  - [[{Expiring: 88449}], [{Expiring: 88449}]]
                  - [[{Expiring: 88224}], [{Expiring: 88223}]]
                  - [[{Expiring: 88009}], [{Expiring: 87997}]]
                  - [[{Expiring: 87779}], [{Expiring: 87778}]]
                  - [[{Expiring: 87554}], [{Expiring: 87549}]]
                  - [[{Expiring: 87542}], [{Expiring: 87541}]]
                  - [[{Expiring: 87535}], [{Expiring: 87526}]]
                  - [[{Expiring: 87525}], [{Expiring: 87525}]]
                  - [[{Expiring: 87509}], [{Expiring: 87507}]]
                  - [[{Expiring: 87479}], [{Expiring: 87472}]]
                  - [[{Expiring: 87454}], [{Expiring: 87452}]]
                  - [[{Expiring: 87447}], [Absent]]
            has_references: true
        sources:
          "0": {was_tried: true, traces: [[*8, *114]], naming_table: []}
          "4": {was_tried: true, traces: [[*25, [{file: server.py, line: 117, function: voucher, is_package: false}]]], naming_table: []}
          "7": *115
        failure: null
  unchecked: []
  independent: []
  aborted: null
