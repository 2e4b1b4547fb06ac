Checked:
  testbed: {versions: [Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, bottleneck: null, refusals: null}
  catalog: {tables: [], indirect: [], routines: [], committing: [], compound: [], notifying: [], triggered: [], deferred: {}, unique: {}, cascading: [], neighbours: {}, is_mutable: false}
  recording: null
  requests: []
  pairs:
  - operations: [null, false]
    progress: {coverage: {run: [6, 0], missed: [0, 0], pending: [0, 24]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial: &68
      - plan: &19 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET lock a363efc3fbee41f0a6d\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'a363efc3fbee41f0a6d5147a12fe3694', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &20 {slot: A, statement: &1 {Redis: {name: GET, text: GET price, arguments: [!bytes 'price'], keys: [[GET, !bytes 'price']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "30"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: &2 {Redis: {name: GETDEL, text: GETDEL lock, arguments: [!bytes 'lock'], keys: [[GETDEL, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "a363efc3fbee41f0a6d\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &21 {slot: A, statement: &4 {Redis: {name: SET, text: SET price 31, arguments: [!bytes 'price', [51, 49]], keys: [[SET, !bytes 'price']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET lock 0843c684583349a1a71\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "0843c684583349a1a712fbb5ef076e8e", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &22 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "31"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0843c684583349a1a71\u2026"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &23 {slot: B, statement: &5 {Redis: {name: SET, text: SET price 32, arguments: [!bytes 'price', [51, 50]], keys: [[SET, !bytes 'price']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &24 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}]
        trace: &25
        - &35 [{id: &10 {actor: A, label: 3305811913, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &55 [&36 {id: &11 {actor: A, label: 1078469507, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &56 [&37 {id: &12 {actor: A, label: 3057257714, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&38 {id: &13 {actor: A, label: 234251647, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&39 {id: &6 {actor: B, label: 3305811913, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &40 [{id: &7 {actor: B, label: 1078469507, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - &41 [{id: &8 {actor: B, label: 3057257714, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - &42 [{id: &9 {actor: B, label: 234251647, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: &26 [&15 {slot: A, request: POST /early_release/GETDEL, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'raised'}, &14 {slot: B, request: POST /early_release/GETDEL, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'raised'}]
        endings: &16 {A: &3 {has_succeeded: true, exit: {Code: 0}, stdout: raised, stderr: ""}, B: *3}
        logs: {}
        state:
          clock: {start: 1799142610.2031755, length: 0.2699105739593506}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: &17 [{key: [0, !bytes 'price'], old: "30", new: "32", has_ttl: false}]
          expired_keys: []
          ports: &18 [15570, 17941, 18286, 24768, 32857, 32895, 33283, 33341, 33503, 34353, 34383, 35797, 36569, 36963, 38665, 39061, 39853, 41111, 41305, 42667, 42981, 43667]
          delay_queues: []
          has_unread_keys: false
      - plan: &27 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: SET, text: "SET lock efde9a8286634e968c7\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'efde9a8286634e968c7cf2de8ae92ece', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &28 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "30"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "efde9a8286634e968c7\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &29 {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET lock f8da535f9e1d4848861\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'f8da535f9e1d4848861d083d369ac471', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &30 {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "31"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "f8da535f9e1d4848861\u2026"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &31 {slot: A, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &32 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}]
        trace: &33
        - &62 [&45 {id: *6, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &63 [&46 {id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &64 [&47 {id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&48 {id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&49 {id: *10, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &50 [{id: *11, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - &51 [{id: *12, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - &52 [{id: *13, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: &34 [*14, *15]
        endings: *16
        logs: {}
        state:
          clock: {start: 1799142610.5101173, length: 0.2474980354309082}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: *17
          expired_keys: []
          ports: *18
          delay_queues: []
          has_unread_keys: false
      - plan: *19
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET lock 9021adcdbfa84348baf\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "9021adcdbfa84348bafce6ba03a07fc5", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *20
        - {slot: A, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "9021adcdbfa84348baf\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *21
        - {slot: B, statement: {Redis: {name: SET, text: "SET lock 8a54a562f2e24e5b975\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "8a54a562f2e24e5b975d892e39df2311", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *22
        - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "8a54a562f2e24e5b975\u2026"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *23
        events: *24
        trace: *25
        reached: 0
        exchanges: *26
        endings: *16
        logs: {}
        state:
          clock: {start: 1799142610.7895682, length: 0.2216932773590088}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: *17
          expired_keys: []
          ports: *18
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - &69
        Reference:
          plan: *27
          fault: null
          steps:
          - {slot: B, statement: {Redis: {name: SET, text: "SET lock f33d9f136d6c4a7b943\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'f33d9f136d6c4a7b943a51175d7a9b67', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *28
          - {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "f33d9f136d6c4a7b943\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *29
          - {slot: A, statement: {Redis: {name: SET, text: "SET lock 6b6487182c1840129b0\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "6b6487182c1840129b0fa6376954756c", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *30
          - {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "6b6487182c1840129b0\u2026"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *31
          events: *32
          trace: *33
          reached: 0
          exchanges: *34
          endings: *16
          logs: {}
          state:
            clock: {start: 1799142611.4356298, length: 0.19084477424621582}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *17
            expired_keys: []
            ports: *18
            delay_queues: []
            has_unread_keys: false
      - &70
        Reference:
          plan: *19
          fault: null
          steps:
          - {slot: A, statement: {Redis: {name: SET, text: "SET lock cc4c071786c5464ea2f\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'cc4c071786c5464ea2f956d261c9f48c', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *20
          - {slot: A, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "cc4c071786c5464ea2f\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *21
          - {slot: B, statement: {Redis: {name: SET, text: "SET lock da486a947285455ab29\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'da486a947285455ab2976e6a2c04e718', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *22
          - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "da486a947285455ab29\u2026"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *23
          events: *24
          trace: *25
          reached: 0
          exchanges: *26
          endings: *16
          logs: {}
          state:
            clock: {start: 1799142611.8469465, length: 0.2337934970855713}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *17
            expired_keys: []
            ports: *18
            delay_queues: []
            has_unread_keys: false
      - &71
        Reference:
          plan: *27
          fault: null
          steps:
          - {slot: B, statement: {Redis: {name: SET, text: "SET lock 25186e0854674aae870\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "25186e0854674aae87081aaab8bbe16e", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *28
          - {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "25186e0854674aae870\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *29
          - {slot: A, statement: {Redis: {name: SET, text: "SET lock 1a3b9850f3d64fc79a4\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "1a3b9850f3d64fc79a40efb697095906", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *30
          - {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1a3b9850f3d64fc79a4\u2026"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *31
          events: *32
          trace: *33
          reached: 0
          exchanges: *34
          endings: *16
          logs: {}
          state:
            clock: {start: 1799142612.131953, length: 0.18277192115783691}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *17
            expired_keys: []
            ports: *18
            delay_queues: []
            has_unread_keys: false
      - &72
        Reference:
          plan: *19
          fault: null
          steps:
          - {slot: A, statement: {Redis: {name: SET, text: "SET lock d326219bbcaa4a1ab4c\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'd326219bbcaa4a1ab4c673acf4c303bb', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Redis: {name: SET, text: "SET lock a4823a6550d94bdeb70\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'a4823a6550d94bdeb70cf08e2a80c9e7', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *20
          - {slot: A, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "d326219bbcaa4a1ab4c\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *21
          - *22
          - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "a4823a6550d94bdeb70\u2026"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *23
          events: &43 [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 1}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}]
          trace: &44
          - *35
          - [*36, 2]
          - [*37, 3]
          - [*38, 4]
          - [*39, 1]
          - *40
          - *41
          - *42
          reached: 0
          exchanges: *26
          endings: *16
          logs: {}
          state:
            clock: {start: 1799142612.3621926, length: 0.13611531257629395}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *17
            expired_keys: []
            ports: *18
            delay_queues: []
            has_unread_keys: false
      - &73
        Reference:
          plan: *19
          fault: null
          steps:
          - {slot: A, statement: {Redis: {name: SET, text: "SET lock c063a3c156f149609f3\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'c063a3c156f149609f3babe007b777ca', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *20
          - {slot: A, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "c063a3c156f149609f3\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *21
          - {slot: B, statement: {Redis: {name: SET, text: "SET lock f4f7e11f1c4343a6a52\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'f4f7e11f1c4343a6a5224b7db4cafde1', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *22
          - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "f4f7e11f1c4343a6a52\u2026"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *23
          events: *24
          trace: *25
          reached: 0
          exchanges: *26
          endings: *16
          logs: {}
          state:
            clock: {start: 1799142612.6024325, length: 1.2654404640197754}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *17
            expired_keys: []
            ports: *18
            delay_queues: []
            has_unread_keys: false
      - &74
        Reference:
          plan: *19
          fault: null
          steps:
          - {slot: A, statement: {Redis: {name: SET, text: "SET lock 52bb1644c6bc4b05801\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "52bb1644c6bc4b058016a68470bdc58c", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Redis: {name: SET, text: "SET lock f192d1dcac6b46c6aa7\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'f192d1dcac6b46c6aa743b15b9638037', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *20
          - {slot: A, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "52bb1644c6bc4b05801\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *21
          - *22
          - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "f192d1dcac6b46c6aa7\u2026"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *23
          events: *43
          trace: *44
          reached: 0
          exchanges: *26
          endings: *16
          logs: {}
          state:
            clock: {start: 1799142613.8981154, length: 0.21303868293762207}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *17
            expired_keys: []
            ports: *18
            delay_queues: []
            has_unread_keys: false
      - &75
        Reference:
          plan: *27
          fault: null
          steps:
          - {slot: A, statement: {Redis: {name: SET, text: "SET lock 3838f8fd80cb4a09981\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "3838f8fd80cb4a09981ee5a42ac517ab", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Redis: {name: SET, text: "SET lock 5bc5150871424561aa3\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "5bc5150871424561aa350e907b86b79b", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - &53 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "30"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "5bc5150871424561aa3\u2026"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - &54 {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - &87 {slot: A, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "31"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "3838f8fd80cb4a09981\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - &88 {slot: A, statement: *5, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 0}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}]
          trace:
          - [*45, 1]
          - [*46, 2]
          - [*47, 3]
          - [*48, 4]
          - [*49, 0]
          - *50
          - *51
          - *52
          reached: 0
          exchanges: *26
          endings: *16
          logs: {}
          state:
            clock: {start: 1799142614.1437325, length: 0.1654813289642334}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *17
            expired_keys: []
            ports: *18
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &57 {order: [A, B], pauses: [*13], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock 07e638ef43184e7dbd7\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "07e638ef43184e7dbd77ed4f98eefade", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *20
            - {slot: A, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "07e638ef43184e7dbd7\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *21
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock e16f059e12184ea89bd\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'e16f059e12184ea89bdf523dc62eb2fb', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *53
            - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "e16f059e12184ea89bd\u2026"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *54
            events: &58 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 3}, {Ended: A}]
            trace: &59
            - *35
            - *55
            - *56
            - [&61 {id: *6, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&90 {id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&91 {id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [&92 {id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [&93 {id: *13, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            reached: 1
            exchanges: *26
            endings: *16
            logs: {}
            state:
              clock: {start: 1799142611.1656253, length: 0.2307436466217041}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: &60 [{key: [0, !bytes 'price'], old: "30", new: "31", has_ttl: false}]
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *57
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock d99f5699265f44299ac\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'd99f5699265f44299aca0167441f606d', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *20
            - {slot: A, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "d99f5699265f44299ac\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *21
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock 330080732fc3463cbc4\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "330080732fc3463cbc44ff18605b2f9c", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *53
            - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "330080732fc3463cbc4\u2026"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *54
            events: *58
            trace: *59
            reached: 1
            exchanges: *26
            endings: *16
            logs: {}
            state:
              clock: {start: 1799142614.3524942, length: 0.342726469039917}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *60
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 1], {opener: *12, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*12], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock 91a728110eca4948bdb\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "91a728110eca4948bdb0608f16bb30c5", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *20
            - {slot: A, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "91a728110eca4948bdb\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock f20ddf2a054945e285d\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'f20ddf2a054945e285dae2c9e9266273', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock 96ce0073157c4ab59c5\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "96ce0073157c4ab59c5a3f2391b5ffb4", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock 8a39ba4735194032a54\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "8a39ba4735194032a542df34ac09a7c6", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock 27e1e80ca5e84457ab6\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "27e1e80ca5e84457ab69fb4dc93ec3ce", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock b8e8d467ebe3431087c\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'b8e8d467ebe3431087c0b8b20da668c0', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *21
            - *22
            - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "b8e8d467ebe3431087c\u2026"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *23
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Polled: B}, {Answered: 2}, {Answered: 8}, {Ended: A}, {Answered: 7}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
            trace:
            - *35
            - *55
            - &96 [*61, 3]
            - [&78 {id: {actor: B, label: 3305811913, occurrence: 1}, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&79 {id: {actor: B, label: 3305811913, occurrence: 2}, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&80 {id: {actor: B, label: 3305811913, occurrence: 3}, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [&81 {id: *12, position: 0, pauses_before: 1, is_uncontended: false}, 2]
            - &82 [{id: *13, position: 0, pauses_before: 1, is_uncontended: false}, 8]
            - [&83 {id: {actor: B, label: 3305811913, occurrence: 4}, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            - &84 [{id: *7, position: 1, pauses_before: 1, is_uncontended: true}, 9]
            - &85 [{id: *8, position: 1, pauses_before: 1, is_uncontended: true}, 10]
            - &86 [{id: *9, position: 1, pauses_before: 1, is_uncontended: true}, 11]
            reached: 1
            exchanges: *26
            endings: *16
            logs: {}
            state:
              clock: {start: 1799142615.9702647, length: 0.397930383682251}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *17
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*9], swaps_workers: false}
            fault: null
            steps:
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock 9ab76ca933834692bcd\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "9ab76ca933834692bcd41a37be858828", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *28
            - {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "9ab76ca933834692bcd\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *29
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock 30108111dfc743dab68\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "30108111dfc743dab68464c4d2f9988a", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "30"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "30108111dfc743dab68\u2026"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}, {Answered: 3}, {Ended: B}]
            trace:
            - *62
            - *63
            - *64
            - [&65 {id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [{id: *9, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            reached: 1
            exchanges: *34
            endings: *16
            logs: {}
            state:
              clock: {start: 1799142616.7168496, length: 0.22182869911193848}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *60
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*8], swaps_workers: false}
            fault: null
            steps:
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock 78cb3afb1bf04cafb49\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "78cb3afb1bf04cafb49f235df6c3edd8", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *28
            - {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "78cb3afb1bf04cafb49\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock d02e972cf8f54340aaf\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'd02e972cf8f54340aaf45dce54c2b237', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock 48f9d32c0e9e409aa75\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "48f9d32c0e9e409aa75b667d1658979b", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock c825ab2b7ef64ec4822\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'c825ab2b7ef64ec482272d2f382979d5', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock d7862b51fbab4a469b8\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'd7862b51fbab4a469b8de264a59746e3', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock a5ccc12f3f8646b890a\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'a5ccc12f3f8646b890aec00093d2356f', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *29
            - *30
            - {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "a5ccc12f3f8646b890a\u2026"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *31
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Polled: A}, {Answered: 2}, {Answered: 8}, {Ended: B}, {Answered: 7}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: A}]
            trace:
            - *62
            - *63
            - [*65, 3]
            - [{id: {actor: A, label: 3305811913, occurrence: 1}, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: {actor: A, label: 3305811913, occurrence: 2}, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: {actor: A, label: 3305811913, occurrence: 3}, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *8, position: 0, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *9, position: 0, pauses_before: 1, is_uncontended: false}, 8]
            - [{id: {actor: A, label: 3305811913, occurrence: 4}, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            - [{id: *11, position: 1, pauses_before: 1, is_uncontended: true}, 9]
            - [{id: *12, position: 1, pauses_before: 1, is_uncontended: true}, 10]
            - [{id: *13, position: 1, pauses_before: 1, is_uncontended: true}, 11]
            reached: 1
            exchanges: *34
            endings: *16
            logs: {}
            state:
              clock: {start: 1799142616.9805458, length: 0.4461698532104492}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *17
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          number: 5
          replays: []
          controls: []
          has_late_job: false
          count: 2
    follow_ups:
    - [race, 1, {window_end: 'redis: SET price 31', sources: {was_tried: true, traces: [&67 [*12, &66 [{file: server.py, line: 127, function: early_release, is_package: false}]], [*8, *66], [*9, [{file: server.py, line: 128, function: early_release, is_package: false}]]], naming_table: []}, fix: Untried}]
    - [late-release, 0, {window_end: null, sources: &97 {was_tried: true, traces: [*67], naming_table: []}, fix: Untried}]
    locks:
    - operations: [null, false]
      baseline:
        serial: *68
        order_varies: false
        entries:
        - *69
        - *70
        - *71
        - *72
        - *73
        - *74
        - *75
      evidence:
        study:
          holder: A
          keys: [[0, !bytes 'lock']]
          are_known: false
          denied: [0]
          runs:
          - trial: {plan: *19, conditions: &76 {keys: [[0, !bytes 'lock']], expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *19
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock c5f951141c764d81bde\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'c5f951141c764d81bde78da4ab9796cd', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - {slot: A, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "c5f951141c764d81bde\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *21
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock 09ec7cba9b834122a63\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "09ec7cba9b834122a636633095a42d46", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *22
                - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "09ec7cba9b834122a63\u2026"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *23
                events: *24
                trace: *25
                reached: 0
                exchanges: *26
                endings: *16
                logs: {}
                state:
                  clock: {start: 1799142617.8388624, length: 0.1795499324798584}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *17
                  expired_keys: []
                  ports: *18
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *76
                  states: [[[Absent], [{Expiring: 90000}]], [[{Expiring: 89989}], [{Expiring: 89989}]], [[{Expiring: 89983}], [Absent]], [[Absent], [Absent]], [[Absent], [{Expiring: 90000}]], [[{Expiring: 89994}], [{Expiring: 89994}]], [[{Expiring: 89993}], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &77 {order: [A, B], pauses: [*11], swaps_workers: false}, conditions: *76, is_replay: false}
            run:
              Ok:
                plan: *77
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock f339fab4f2c7453e9c5\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'f339fab4f2c7453e9c51f9614591bf98', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock 0acf7b71032f4d5391c\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "0acf7b71032f4d5391cf5842c6f092c4", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock c5454afce9ac411d9dc\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'c5454afce9ac411d9dc3dae76cd256ca', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock 8ff30a70f92b419e9bc\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "8ff30a70f92b419e9bc7e4395853a622", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock cf1bb7bd19144ffa8c6\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'cf1bb7bd19144ffa8c641a5b1a2bac9c', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock d4002cabf4894673849\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'd4002cabf48946738495c65cc834843f', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "f339fab4f2c7453e9c5\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *21
                - *22
                - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "d4002cabf4894673849\u2026"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *23
                events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Polled: B}, {Answered: 1}, {Answered: 7}, {Answered: 8}, {Ended: A}, {Answered: 6}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
                trace:
                - *35
                - &89 [*61, 2]
                - [*78, 3]
                - [*79, 4]
                - [*80, 5]
                - [{id: *11, position: 0, pauses_before: 1, is_uncontended: false}, 1]
                - [*81, 7]
                - *82
                - [*83, 6]
                - *84
                - *85
                - *86
                reached: 1
                exchanges: *26
                endings: *16
                logs: {}
                state:
                  clock: {start: 1799142618.03251, length: 0.5140876770019531}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *17
                  expired_keys: []
                  ports: *18
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *76
                  states: [[[Absent], [{Expiring: 89997}]], [[{Expiring: 89911}], [{Expiring: 89902}]], [[{Expiring: 89838}], [{Expiring: 89828}]], [[{Expiring: 89758}], [{Expiring: 89754}]], [[{Expiring: 89690}], [{Expiring: 89682}]], [[{Expiring: 89613}], [{Expiring: 89605}]], [[{Expiring: 89602}], [Absent]], [[Absent], [Absent]], [[Absent], [{Expiring: 89997}]], [[{Expiring: 89997}], [{Expiring: 89996}]], [[{Expiring: 89996}], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: *77, conditions: &94 {keys: [[0, !bytes 'lock']], expiring: [0], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *77
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock 7556fd755ce74d5eb04\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "7556fd755ce74d5eb047d019c5cff346", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *87
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock 2b4846f022614b0ab36\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "2b4846f022614b0ab36a55be05bc0f39", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *53
                - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "2b4846f022614b0ab36\u2026"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *54
                - {slot: A, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *88
                events: [{Answered: 0}, {Paused: 1}, {LockExpired: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Ended: A}]
                trace:
                - *35
                - *89
                - [*90, 3]
                - [*91, 4]
                - [*92, 5]
                - [{id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 1]
                - [{id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 6]
                - [*93, 7]
                reached: 1
                exchanges: *26
                endings: *16
                logs: {}
                state:
                  clock: {start: 1799142618.557464, length: 0.15756916999816895}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *17
                  expired_keys: []
                  ports: *18
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *94
                  states: [[[Absent], [{Expiring: 90000}]], [[Absent], [{Expiring: 89999}]], [[{Expiring: 89993}], [{Expiring: 89993}]], [[{Expiring: 89992}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &95 {order: [A, B], pauses: [*12, *7], swaps_workers: false}, conditions: *94, is_replay: false}
            run:
              Ok:
                plan: *95
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock 64c78e358f7246529d7\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "64c78e358f7246529d7b3ae44eb7c875", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *20
                - {slot: A, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "9ea6639ba7b143ca9e4\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock 9ea6639ba7b143ca9e4\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "9ea6639ba7b143ca9e479706595ed591", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *22
                - *21
                - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *23
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {LockExpired: A}, {Answered: 3}, {Paused: 4}, {Answered: 2}, {Answered: 5}, {Ended: A}, {Answered: 4}, {Answered: 6}, {Answered: 7}, {Ended: B}]
                trace:
                - *35
                - *55
                - *96
                - [{id: *12, position: 0, pauses_before: 2, is_uncontended: false}, 2]
                - [{id: *13, position: 0, pauses_before: 2, is_uncontended: false}, 5]
                - [{id: *7, position: 1, pauses_before: 2, is_uncontended: true}, 4]
                - [{id: *8, position: 1, pauses_before: 2, is_uncontended: true}, 6]
                - [{id: *9, position: 1, pauses_before: 2, is_uncontended: true}, 7]
                reached: 2
                exchanges: *26
                endings: *16
                logs: {}
                state:
                  clock: {start: 1799142618.736256, length: 0.4231410026550293}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *17
                  expired_keys: []
                  ports: *18
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *94
                  states: [[[Absent], [{Expiring: 90000}]], [[{Expiring: 89998}], [{Expiring: 89990}]], [[Absent], [{Expiring: 89998}]], [[{Expiring: 89994}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
        sources:
          "0": {was_tried: true, traces: [[*10, [{file: server.py, line: 124, function: early_release, is_package: false}]]], naming_table: []}
          "3": *97
        failure: null
  unchecked: []
  independent: []
  aborted: null
