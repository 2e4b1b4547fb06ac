Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, refusals: null}
  catalog:
    tables: [shop_audit, shop_customer, shop_invoice, shop_job, shop_member, shop_order, shop_payment, shop_product]
    indirect: []
    routines: []
    committing: []
    compound: []
    triggered: []
    deferred: {}
    cascading: []
    neighbours: {shop_order: [shop_product], shop_product: [shop_order]}
    is_mutable: false
  pairs:
  - cast: [null, false]
    progress: {coverage: {run: [2, 0], missed: [0, 0], pending: [0, 4]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, is_unfinished: false}
    evidence:
      serial:
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps:
        - &12 {slot: A, statement: &1 {Sql: [['SELECT "shop_customer"."id", "shop_customer"."email", "shop_customer"."password" FROM "shop_customer" WHERE "shop_customer"."email" = ''a@example.com'' LIMIT 21', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &3 {Rows: {columns: [id, email, password], first: [], count: 0}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_customer" ("email", "password") VALUES (''a@example.com'', ''2d200e05882418d9523479d1ffd2e6961af46c8be0f44198324a033d2179454c'') RETURNING "shop_customer"."id"', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &4 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &13 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id, email, password], first: ["2", "'a@example.com'", "'2d200e05882418d9523479d1ffd2e6961af46c8\u2026'"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &20 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Ended: B}]
        trace: &21 [&26 [&30 {id: &6 {actor: A, label: 1310141289, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], &27 [&31 {id: &14 {actor: A, label: 3492373429, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [&28 {id: &15 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2], [&29 {id: &5 {actor: B, label: 1310141289, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &22 [&8 {slot: A, request: 'GET /get_or_create?buyer=1', status: 200, location: null, is_dropped: false, body: []}, &7 {slot: B, request: 'GET /get_or_create?buyer=2', status: 200, location: null, is_dropped: false, body: []}]
        endings: &9 {A: &2 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: *2}
        logs: {}
        state:
          clock: {start: 1798583475.8789432, length: 0.5937771797180176}
          changes: [{table: &10 {name: shop_customer, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: email, is_key: false, data_type: "", is_generated: false}, {name: password, is_key: false, data_type: "", is_generated: false}], quoted: public.shop_customer, is_view: false}, row: ["2", a@example.com, "2d200e05882418d9523479d1ffd2e6961af46c8be0f44198324a033d2179454c"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &11 [12380, 14424, 24946, 25463, 32857, 33583, 35475, 35723, 35731, 38301, 39427, 39855, 41953, 42183, 42657, 44245, 45373, 45493, 45619, 45853, 46013, 46803]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: []}
        fault: null
        steps:
        - &16 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO "shop_customer" ("email", "password") VALUES (''a@example.com'', ''dde7638bde433a70ae3356d9bb0ab5fb3535f76648ac67cbbb2714561b618895'') RETURNING "shop_customer"."id"', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &17 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id, email, password], first: ["3", "'a@example.com'", "'dde7638bde433a70ae3356d9bb0ab5fb3535f76\u2026'"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &23 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Ended: A}]
        trace: &24 [[{id: *5, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &18 {actor: B, label: 3492373429, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &19 {actor: B, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2], [{id: *6, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &25 [*7, *8]
        endings: *9
        logs: {}
        state:
          clock: {start: 1798583476.4901948, length: 0.30425286293029785}
          changes: [{table: *10, row: ["3", a@example.com, dde7638bde433a70ae3356d9bb0ab5fb3535f76648ac67cbbb2714561b618895], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *11
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A], pauses: []}
        fault: null
        steps:
        - *12
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_customer" ("email", "password") VALUES (''a@example.com'', ''b576acfb2807f125b3eccd7551b0e23ce7d0d1e4fd157915c0ce9ca2bf7faf5d'') RETURNING "shop_customer"."id"', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *13
        events: &42 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}]
        trace: &43 [[{id: *6, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *14, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *15, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: &44 [*8]
        endings: &45 {A: *2}
        logs: {}
        state:
          clock: {start: 1798583476.8174982, length: 0.11741518974304199}
          changes: [{table: *10, row: ["4", a@example.com, b576acfb2807f125b3eccd7551b0e23ce7d0d1e4fd157915c0ce9ca2bf7faf5d], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *11
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B], pauses: []}
        fault: null
        steps:
        - *16
        - {slot: B, statement: {Sql: [['INSERT INTO "shop_customer" ("email", "password") VALUES (''a@example.com'', ''86a0fade10b8ac53c531286064f13e948f5f78e783cd06dbc6537ac7d53f938b'') RETURNING "shop_customer"."id"', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *17
        events: &46 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}]
        trace: &47 [[{id: *5, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *18, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *19, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: &48 [*7]
        endings: &49 {B: *2}
        logs: {}
        state:
          clock: {start: 1798583476.9443655, length: 0.17737555503845215}
          changes: [{table: *10, row: ["5", a@example.com, "86a0fade10b8ac53c531286064f13e948f5f78e783cd06dbc6537ac7d53f938b"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *11
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps:
        - *12
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_customer" ("email", "password") VALUES (''a@example.com'', ''cc54687c786f4f6e7a748dd1b9db885b9a7ab6f7a2e919d3f3cd4fe48e0d5507'') RETURNING "shop_customer"."id"', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *13
        - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id, email, password], first: ["6", "'a@example.com'", "'cc54687c786f4f6e7a748dd1b9db885b9a7ab6f\u2026'"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: *20
        trace: *21
        reached: 0
        exchanges: *22
        endings: *9
        logs: {}
        state:
          clock: {start: 1798583477.177483, length: 0.5147643089294434}
          changes: [{table: *10, row: ["6", a@example.com, cc54687c786f4f6e7a748dd1b9db885b9a7ab6f7a2e919d3f3cd4fe48e0d5507], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *11
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: {order: [B, A], pauses: []}
          fault: null
          steps:
          - *16
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_customer" ("email", "password") VALUES (''a@example.com'', ''5eacea02b2aedff6843739f102f9c889d05187fb5fcdfa2acee610c2c820f675'') RETURNING "shop_customer"."id"', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *17
          - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id, email, password], first: ["9", "'a@example.com'", "'5eacea02b2aedff6843739f102f9c889d05187f\u2026'"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *23
          trace: *24
          reached: 0
          exchanges: *25
          endings: *9
          logs: {}
          state:
            clock: {start: 1798583478.2048512, length: 0.41240501403808594}
            changes: [{table: *10, row: ["9", a@example.com, "5eacea02b2aedff6843739f102f9c889d05187fb5fcdfa2acee610c2c820f675"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *11
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps:
          - *12
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_customer" ("email", "password") VALUES (''a@example.com'', ''a4630aa73a16dc4fe22b807768147b7b0b469492d12bec16ce3414482475fd0e'') RETURNING "shop_customer"."id"', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *13
          - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id, email, password], first: ["10", "'a@example.com'", "'a4630aa73a16dc4fe22b807768147b7b0b46949\u2026'"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *20
          trace: *21
          reached: 0
          exchanges: *22
          endings: *9
          logs: {}
          state:
            clock: {start: 1798583478.6341872, length: 0.2570459842681885}
            changes: [{table: *10, row: ["10", a@example.com, a4630aa73a16dc4fe22b807768147b7b0b469492d12bec16ce3414482475fd0e], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *11
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [B, A], pauses: []}
          fault: null
          steps:
          - *16
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_customer" ("email", "password") VALUES (''a@example.com'', ''91a4eb6cbe3529631716aae2918b5b5d1b226b3541b4da30f66d000f30706ec8'') RETURNING "shop_customer"."id"', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *17
          - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id, email, password], first: ["11", "'a@example.com'", "'91a4eb6cbe3529631716aae2918b5b5d1b226b3\u2026'"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *23
          trace: *24
          reached: 0
          exchanges: *25
          endings: *9
          logs: {}
          state:
            clock: {start: 1798583478.9420009, length: 0.4415297508239746}
            changes: [{table: *10, row: ["11", a@example.com, "91a4eb6cbe3529631716aae2918b5b5d1b226b3541b4da30f66d000f30706ec8"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *11
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps:
          - *12
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_customer" ("email", "password") VALUES (''a@example.com'', ''26bebae10190d8747ef7a80c1223dc4f57c808d30ad75907a706bbcfbab63c5e'') RETURNING "shop_customer"."id"', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id, email, password], first: ["12", "'a@example.com'", "'26bebae10190d8747ef7a80c1223dc4f57c808d\u2026'"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *13
          events: [{Answered: 0}, {Answered: 1}, {Answered: 3}, {Ended: A}, {Answered: 2}, {Ended: B}]
          trace: [*26, *27, &32 [*28, 3], [*29, 2]]
          reached: 0
          exchanges: *22
          endings: *9
          logs: {}
          state:
            clock: {start: 1798583479.396712, length: 0.21462416648864746}
            changes: [{table: *10, row: ["12", a@example.com, "26bebae10190d8747ef7a80c1223dc4f57c808d30ad75907a706bbcfbab63c5e"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *11
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps:
          - *12
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_customer" ("email", "password") VALUES (''a@example.com'', ''14002717feba6f97293fab86ba24d9124132e631054d2179b6d83739a1add195'') RETURNING "shop_customer"."id"', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *13
          - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id, email, password], first: ["13", "'a@example.com'", "'14002717feba6f97293fab86ba24d9124132e63\u2026'"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *20
          trace: *21
          reached: 0
          exchanges: *22
          endings: *9
          logs: {}
          state:
            clock: {start: 1798583479.6294918, length: 1.525299072265625}
            changes: [{table: *10, row: ["13", a@example.com, "14002717feba6f97293fab86ba24d9124132e631054d2179b6d83739a1add195"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *11
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps:
          - {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id, email, password], first: ["14", "'a@example.com'", "'221c85be3cb13367bfb7a8aec6ee9307563ff82\u2026'"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_customer" ("email", "password") VALUES (''a@example.com'', ''221c85be3cb13367bfb7a8aec6ee9307563ff825437f049aebd6419303ca541b'') RETURNING "shop_customer"."id"', []]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 0}, {Ended: B}]
          trace: [[*30, 1], [*31, 2], *32, [*29, 0]]
          reached: 0
          exchanges: *22
          endings: *9
          logs: {}
          state:
            clock: {start: 1798583481.1893778, length: 0.374798059463501}
            changes: [{table: *10, row: ["14", a@example.com, "221c85be3cb13367bfb7a8aec6ee9307563ff825437f049aebd6419303ca541b"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *11
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [B, A], pauses: []}
          fault: null
          steps:
          - *16
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_customer" ("email", "password") VALUES (''a@example.com'', ''b8787eefef5c9cc3a71c2ef5ded12323bc5febba4521eaa3fdd7bf79f9630f51'') RETURNING "shop_customer"."id"', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *17
          - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id, email, password], first: ["15", "'a@example.com'", "'b8787eefef5c9cc3a71c2ef5ded12323bc5febb\u2026'"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *23
          trace: *24
          reached: 0
          exchanges: *25
          endings: *9
          logs: {}
          state:
            clock: {start: 1798583481.584899, length: 0.2228555679321289}
            changes: [{table: *10, row: ["15", a@example.com, b8787eefef5c9cc3a71c2ef5ded12323bc5febba4521eaa3fdd7bf79f9630f51], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *11
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &33 {order: [A, B], pauses: [*14]}
            fault: null
            steps:
            - *12
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_customer" ("email", "password") VALUES (''a@example.com'', ''a29922d3a3bb20ab359b40df0107827337bea5974307182cd94fcf0adae71d3d'') RETURNING "shop_customer"."id"', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &34 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_customer" ("email", "password") VALUES (''a@example.com'', ''c79db1ec17118f19a09db182ba4761e71347c950fdee34cb7ffa1166c70d19ec'') RETURNING "shop_customer"."id"', []]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &35 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *13
            events: &36 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 1}, {Answered: 5}, {Ended: A}]
            trace: &37
            - *26
            - [&38 {id: *5, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&39 {id: *18, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&40 {id: *19, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&41 {id: *15, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: *22
            endings: *9
            logs: {}
            state:
              clock: {start: 1798583477.8528588, length: 0.33629870414733887}
              changes:
              - table: *10
                row: ["7", a@example.com, c79db1ec17118f19a09db182ba4761e71347c950fdee34cb7ffa1166c70d19ec]
                count: 1
              - table: *10
                row: ["8", a@example.com, a29922d3a3bb20ab359b40df0107827337bea5974307182cd94fcf0adae71d3d]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *11
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *33
            fault: null
            steps:
            - *12
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_customer" ("email", "password") VALUES (''a@example.com'', ''e1aae9f6e1868fd6a4f7b8eccce08a2032d83dabd9b068813931b90cd7501b95'') RETURNING "shop_customer"."id"', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *34
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_customer" ("email", "password") VALUES (''a@example.com'', ''6e7d136b22697be33b249c9b9d81856c274b6fb88eac5d39cea6bb35273f66df'') RETURNING "shop_customer"."id"', []]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *35
            - *13
            events: *36
            trace: *37
            reached: 1
            exchanges: *22
            endings: *9
            logs: {}
            state:
              clock: {start: 1798583481.8372452, length: 0.555523157119751}
              changes:
              - table: *10
                row: ["16", a@example.com, "6e7d136b22697be33b249c9b9d81856c274b6fb88eac5d39cea6bb35273f66df"]
                count: 1
              - table: *10
                row: ["17", a@example.com, e1aae9f6e1868fd6a4f7b8eccce08a2032d83dabd9b068813931b90cd7501b95]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *11
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*15]}
            fault: null
            steps:
            - *12
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_customer" ("email", "password") VALUES (''a@example.com'', ''b633d4f3fd5af50dd669e83f145bd3a7c015e8c8c5a14b8a2e7263f125e44354'') RETURNING "shop_customer"."id"', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *13
            - *34
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_customer" ("email", "password") VALUES (''a@example.com'', ''a2336fca3b95facc6c056d44399cb4fecb41eb961b575edf9f73ed8418e1ac7f'') RETURNING "shop_customer"."id"', []]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *35
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace:
            - *26
            - *27
            - [*38, 3]
            - [*39, 4]
            - [*40, 5]
            - [*41, 2]
            reached: 1
            exchanges: *22
            endings: *9
            logs: {}
            state:
              clock: {start: 1798583482.446285, length: 0.6659626960754395}
              changes:
              - table: *10
                row: ["18", a@example.com, b633d4f3fd5af50dd669e83f145bd3a7c015e8c8c5a14b8a2e7263f125e44354]
                count: 1
              - table: *10
                row: ["19", a@example.com, a2336fca3b95facc6c056d44399cb4fecb41eb961b575edf9f73ed8418e1ac7f]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *11
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Reference:
          plan: {order: [A], pauses: []}
          fault: null
          steps:
          - *12
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_customer" ("email", "password") VALUES (''a@example.com'', ''66ef2cda58c9e8c1786ad04d64bd8fded1d2508584b2c004fa68ebb077e44058'') RETURNING "shop_customer"."id"', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *13
          events: *42
          trace: *43
          reached: 0
          exchanges: *44
          endings: *45
          logs: {}
          state:
            clock: {start: 1798583485.4353726, length: 0.32234930992126465}
            changes: [{table: *10, row: ["24", a@example.com, "66ef2cda58c9e8c1786ad04d64bd8fded1d2508584b2c004fa68ebb077e44058"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *11
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps:
          - *12
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_customer" ("email", "password") VALUES (''a@example.com'', ''09945c6e63fcd59e9607feafdd7de4db81a61cf736613d2613b6e7938bf9d29c'') RETURNING "shop_customer"."id"', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *13
          - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id, email, password], first: ["25", "'a@example.com'", "'09945c6e63fcd59e9607feafdd7de4db81a61cf\u2026'"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *20
          trace: *21
          reached: 0
          exchanges: *22
          endings: *9
          logs: {}
          state:
            clock: {start: 1798583485.7882156, length: 0.38758397102355957}
            changes: [{table: *10, row: ["25", a@example.com, "09945c6e63fcd59e9607feafdd7de4db81a61cf736613d2613b6e7938bf9d29c"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *11
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [B], pauses: []}
          fault: null
          steps:
          - *16
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_customer" ("email", "password") VALUES (''a@example.com'', ''b943546bf5125af589d481aba71c4c01ca2f9ad89ef3ab64d5c4b31da1dea5da'') RETURNING "shop_customer"."id"', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *17
          events: *46
          trace: *47
          reached: 0
          exchanges: *48
          endings: *49
          logs: {}
          state:
            clock: {start: 1798583486.2147439, length: 0.23397493362426758}
            changes: [{table: *10, row: ["26", a@example.com, b943546bf5125af589d481aba71c4c01ca2f9ad89ef3ab64d5c4b31da1dea5da], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *11
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [B, A], pauses: []}
          fault: null
          steps:
          - *16
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_customer" ("email", "password") VALUES (''a@example.com'', ''105f9a58919c5f68900083af672c124197b02a1eece2f3d4015cdb693a23e7c1'') RETURNING "shop_customer"."id"', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *17
          - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id, email, password], first: ["27", "'a@example.com'", "'105f9a58919c5f68900083af672c124197b02a1\u2026'"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *23
          trace: *24
          reached: 0
          exchanges: *25
          endings: *9
          logs: {}
          state:
            clock: {start: 1798583486.4927742, length: 0.4412357807159424}
            changes: [{table: *10, row: ["27", a@example.com, "105f9a58919c5f68900083af672c124197b02a1eece2f3d4015cdb693a23e7c1"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *11
            delay_queues: []
            has_unread_keys: false
    follow_ups:
    - - race
      - 1
      - window_end: COMMIT
        sources:
          was_tried: true
          traces: [[{actor: A, label: 1310141289, occurrence: 0}, &50 [{file: dj.py, line: 138, function: sign_up, is_package: false}, &51 {file: dj.py, line: 219, function: get_or_create, is_package: false}, {file: dj.py, line: 389, function: purchase, is_package: false}]], [{actor: A, label: 3492373429, occurrence: 0}, *50]]
          naming_table: [[1310141289, *51], [3492373429, *51]]
        fix: {Tried: [{UniqueIndex: {table: shop_customer, columns: [email]}}, {Verified: {schedules: 2, errors: []}}]}
  unchecked: []
  aborted: null
