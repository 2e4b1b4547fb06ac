Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, bottleneck: null, refusals: null}
  catalog:
    tables: [shop_audit, shop_customer, shop_invoice, shop_job, shop_member, shop_order, shop_payment, shop_product]
    indirect: []
    routines: []
    committing: []
    compound: []
    notifying: []
    triggered: []
    deferred: {}
    unique: {shop_audit: ["1:id"], shop_customer: ["1:id"], shop_invoice: ["1:id"], shop_job: ["1:id"], shop_member: ["1:id", "2:email"], shop_order: ["1:id"], shop_payment: ["1:id"], shop_product: ["1:id"]}
    cascading: []
    neighbours: {shop_order: [shop_product], shop_product: [shop_order]}
    is_mutable: false
  recording: null
  requests: []
  pairs:
  - operations: [null, false]
    progress: {coverage: {run: [4, 0], missed: [0, 0], pending: [0, 8]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &12 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &13 {slot: A, statement: &1 {Sql: [['SELECT "shop_customer"."id", "shop_customer"."email", "shop_customer"."password" FROM "shop_customer" WHERE "shop_customer"."email" = ''a@example.com'' LIMIT 21', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &3 {Rows: {columns: [id, email, password], first: [], count: 0}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_customer" ("email", "password") VALUES (''a@example.com'', ''e76384b0d1488717c25ff1aae05fd35a2a3c3eae822f8f04d6db2cfefbab9715'') RETURNING "shop_customer"."id"', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &4 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &14 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id, email, password], first: ["2", "'a@example.com'", "'e76384b0d1488717c25ff1aae05fd35a2a3c3ea\u2026'"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &15 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Ended: B}]
        trace: &16 [&24 [{id: &6 {actor: A, label: 1310141289, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], &41 [&25 {id: &32 {actor: A, label: 3492373429, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [&26 {id: &36 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2], [&27 {id: &5 {actor: B, label: 1310141289, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &17 [&8 {slot: A, request: 'GET /get_or_create?buyer=1', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, &7 {slot: B, request: 'GET /get_or_create?buyer=2', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &9 {A: &2 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: *2}
        logs: {}
        state:
          clock: {start: 1798744094.6219833, length: 0.32161426544189453}
          changes: [{table: &10 {name: shop_customer, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: email, is_key: false, data_type: "", is_generated: false}, {name: password, is_key: false, data_type: "", is_generated: false}], quoted: public.shop_customer, is_view: false}, row: ["2", a@example.com, e76384b0d1488717c25ff1aae05fd35a2a3c3eae822f8f04d6db2cfefbab9715], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &11 [13053, 21429, 26119, 28002, 32797, 34097, 36343, 36383, 36685, 37283, 38165, 38519, 38787, 39595, 39875, 40959, 42137, 42151, 42537, 43041, 43459, 44127]
          delay_queues: []
          has_unread_keys: false
      - plan: &18 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &19 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO "shop_customer" ("email", "password") VALUES (''a@example.com'', ''857d2f4e9409fe7a10f6667a577bd6410ca6bbb1c6d744f40cda3bd388e71c9c'') RETURNING "shop_customer"."id"', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &20 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id, email, password], first: ["3", "'a@example.com'", "'857d2f4e9409fe7a10f6667a577bd6410ca6bbb\u2026'"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &21 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Ended: A}]
        trace: &22 [&46 [&28 {id: *5, position: 0, pauses_before: 0, is_uncontended: false}, 0], [&29 {id: &34 {actor: B, label: 3492373429, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [&30 {id: &35 {actor: B, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2], [&31 {id: *6, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &23 [*7, *8]
        endings: *9
        logs: {}
        state:
          clock: {start: 1798744094.9590642, length: 0.2216017246246338}
          changes: [{table: *10, row: ["3", a@example.com, "857d2f4e9409fe7a10f6667a577bd6410ca6bbb1c6d744f40cda3bd388e71c9c"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *11
          delay_queues: []
          has_unread_keys: false
      - plan: *12
        fault: null
        steps:
        - *13
        - {slot: A, statement: {Sql: [['INSERT INTO "shop_customer" ("email", "password") VALUES (''a@example.com'', ''d393c51a2e7c5e200579568ee41ceca7d513200cecedc262dd4c6f0e83bfa06d'') RETURNING "shop_customer"."id"', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *14
        - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id, email, password], first: ["4", "'a@example.com'", "'d393c51a2e7c5e200579568ee41ceca7d513200\u2026'"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: *15
        trace: *16
        reached: 0
        exchanges: *17
        endings: *9
        logs: {}
        state:
          clock: {start: 1798744095.2007356, length: 0.3960716724395752}
          changes: [{table: *10, row: ["4", a@example.com, d393c51a2e7c5e200579568ee41ceca7d513200cecedc262dd4c6f0e83bfa06d], count: 1}]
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
          plan: *18
          fault: null
          steps:
          - *19
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_customer" ("email", "password") VALUES (''a@example.com'', ''862e061de864e7827eede05f66fd5d9c930aae4a332872914c9b677ed9743661'') RETURNING "shop_customer"."id"', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *20
          - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id, email, password], first: ["7", "'a@example.com'", "'862e061de864e7827eede05f66fd5d9c930aae4\u2026'"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *21
          trace: *22
          reached: 0
          exchanges: *23
          endings: *9
          logs: {}
          state:
            clock: {start: 1798744096.0875065, length: 0.5339963436126709}
            changes: [{table: *10, row: ["7", a@example.com, "862e061de864e7827eede05f66fd5d9c930aae4a332872914c9b677ed9743661"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *11
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *12
          fault: null
          steps:
          - *13
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_customer" ("email", "password") VALUES (''a@example.com'', ''6a6d8235b1b404823b0d7e713d317ccbadfde1a1d5de2dc2bff16d9153adcc1e'') RETURNING "shop_customer"."id"', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *14
          - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id, email, password], first: ["8", "'a@example.com'", "'6a6d8235b1b404823b0d7e713d317ccbadfde1a\u2026'"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *15
          trace: *16
          reached: 0
          exchanges: *17
          endings: *9
          logs: {}
          state:
            clock: {start: 1798744096.734353, length: 0.4892253875732422}
            changes: [{table: *10, row: ["8", a@example.com, "6a6d8235b1b404823b0d7e713d317ccbadfde1a1d5de2dc2bff16d9153adcc1e"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *11
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *18
          fault: null
          steps:
          - *19
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_customer" ("email", "password") VALUES (''a@example.com'', ''6e26c22bc4e9f61977165fa7caed12fc2908583b4a706d73015eb1fc8b8857a8'') RETURNING "shop_customer"."id"', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *20
          - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id, email, password], first: ["9", "'a@example.com'", "'6e26c22bc4e9f61977165fa7caed12fc2908583\u2026'"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *21
          trace: *22
          reached: 0
          exchanges: *23
          endings: *9
          logs: {}
          state:
            clock: {start: 1798744097.281546, length: 0.7072792053222656}
            changes: [{table: *10, row: ["9", a@example.com, "6e26c22bc4e9f61977165fa7caed12fc2908583b4a706d73015eb1fc8b8857a8"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *11
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *12
          fault: null
          steps:
          - *13
          - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id, email, password], first: ["10", "'a@example.com'", "'d34311aa2d8e946df0903257995e2207e902ada\u2026'"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_customer" ("email", "password") VALUES (''a@example.com'', ''d34311aa2d8e946df0903257995e2207e902ada01254e3e2cc1f9d99fd76a594'') RETURNING "shop_customer"."id"', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *14
          events: [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 1}, {Ended: B}]
          trace: [*24, [*25, 2], [*26, 3], [*27, 1]]
          reached: 0
          exchanges: *17
          endings: *9
          logs: {}
          state:
            clock: {start: 1798744098.072717, length: 0.42940783500671387}
            changes: [{table: *10, row: ["10", a@example.com, d34311aa2d8e946df0903257995e2207e902ada01254e3e2cc1f9d99fd76a594], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *11
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *12
          fault: null
          steps:
          - *13
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_customer" ("email", "password") VALUES (''a@example.com'', ''cff0c912d1a79e9b27464de682efeb10ae460445b9a665de48f906fc8d2eeed8'') RETURNING "shop_customer"."id"', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *14
          - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id, email, password], first: ["11", "'a@example.com'", "'cff0c912d1a79e9b27464de682efeb10ae46044\u2026'"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *15
          trace: *16
          reached: 0
          exchanges: *17
          endings: *9
          logs: {}
          state:
            clock: {start: 1798744098.5492814, length: 1.4847867488861084}
            changes: [{table: *10, row: ["11", a@example.com, cff0c912d1a79e9b27464de682efeb10ae460445b9a665de48f906fc8d2eeed8], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *11
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *12
          fault: null
          steps:
          - *13
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_customer" ("email", "password") VALUES (''a@example.com'', ''a52db2b501785b44ce9393c45cf820571e61a526d759a229de39cec9c29d67a5'') RETURNING "shop_customer"."id"', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *14
          - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id, email, password], first: ["12", "'a@example.com'", "'a52db2b501785b44ce9393c45cf820571e61a52\u2026'"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *15
          trace: *16
          reached: 0
          exchanges: *17
          endings: *9
          logs: {}
          state:
            clock: {start: 1798744100.1150515, length: 0.28530311584472656}
            changes: [{table: *10, row: ["12", a@example.com, a52db2b501785b44ce9393c45cf820571e61a526d759a229de39cec9c29d67a5], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *11
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *18
          fault: null
          steps:
          - {slot: A, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id, email, password], first: ["13", "'a@example.com'", "'3e4a45afd29d36daf726ea76655a634e450e25b\u2026'"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &33 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_customer" ("email", "password") VALUES (''a@example.com'', ''3e4a45afd29d36daf726ea76655a634e450e25bec1d1a10c49f10bd0046bb60f'') RETURNING "shop_customer"."id"', []]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 0}, {Ended: A}]
          trace: [[*28, 1], [*29, 2], [*30, 3], [*31, 0]]
          reached: 0
          exchanges: *17
          endings: *9
          logs: {}
          state:
            clock: {start: 1798744100.454345, length: 0.35038065910339355}
            changes: [{table: *10, row: ["13", a@example.com, "3e4a45afd29d36daf726ea76655a634e450e25bec1d1a10c49f10bd0046bb60f"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *11
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &37 {order: [A, B], pauses: [*32], swaps_workers: false}
            fault: null
            steps:
            - *13
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_customer" ("email", "password") VALUES (''a@example.com'', ''9e23b51a80f44dc8934f3738065dae41d416199e4eb4b6b88541711f0081b7fc'') RETURNING "shop_customer"."id"', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *33
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_customer" ("email", "password") VALUES (''a@example.com'', ''829fccb2682b4786fcacdf419e9fbb072c2f1daf710f60b29c0d64f657429cff'') RETURNING "shop_customer"."id"', []]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &38 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *14
            events: &39 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 1}, {Answered: 5}, {Ended: A}]
            trace: &40
            - *24
            - [&42 {id: *5, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&43 {id: *34, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&44 {id: *35, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *32, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&45 {id: *36, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: *17
            endings: *9
            logs: {}
            state:
              clock: {start: 1798744095.7069247, length: 0.34942150115966797}
              changes:
              - table: *10
                row: ["5", a@example.com, "829fccb2682b4786fcacdf419e9fbb072c2f1daf710f60b29c0d64f657429cff"]
                count: 1
              - table: *10
                row: ["6", a@example.com, "9e23b51a80f44dc8934f3738065dae41d416199e4eb4b6b88541711f0081b7fc"]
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
          - plan: *37
            fault: null
            steps:
            - *13
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_customer" ("email", "password") VALUES (''a@example.com'', ''f88b4ebf3d0366e4c047ded64bc5bf8372841fc1fa90eaa6f63ce0062bec2d57'') RETURNING "shop_customer"."id"', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *33
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_customer" ("email", "password") VALUES (''a@example.com'', ''5fb968329e9dde25492bebccc9ae5f05d9294d1d4048b9dd43b271d99565be98'') RETURNING "shop_customer"."id"', []]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *38
            - *14
            events: *39
            trace: *40
            reached: 1
            exchanges: *17
            endings: *9
            logs: {}
            state:
              clock: {start: 1798744100.859553, length: 0.5943033695220947}
              changes:
              - table: *10
                row: ["14", a@example.com, "5fb968329e9dde25492bebccc9ae5f05d9294d1d4048b9dd43b271d99565be98"]
                count: 1
              - table: *10
                row: ["15", a@example.com, f88b4ebf3d0366e4c047ded64bc5bf8372841fc1fa90eaa6f63ce0062bec2d57]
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
      - {Window: [[race, 1], {opener: *6, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*36], swaps_workers: false}
            fault: null
            steps:
            - *13
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_customer" ("email", "password") VALUES (''a@example.com'', ''aecbcacb1a8419c6c256e59cd96bd1529faeb06dcaa7111015bd15b6e9c9939d'') RETURNING "shop_customer"."id"', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *14
            - *33
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_customer" ("email", "password") VALUES (''a@example.com'', ''ddd0466db7dac4f8a08cc20e06b163efd8aac9151db700448be61156beb8cc04'') RETURNING "shop_customer"."id"', []]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *38
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace:
            - *24
            - *41
            - [*42, 3]
            - [*43, 4]
            - [*44, 5]
            - [*45, 2]
            reached: 1
            exchanges: *17
            endings: *9
            logs: {}
            state:
              clock: {start: 1798744101.5502076, length: 0.7364282608032227}
              changes:
              - table: *10
                row: ["16", a@example.com, aecbcacb1a8419c6c256e59cd96bd1529faeb06dcaa7111015bd15b6e9c9939d]
                count: 1
              - table: *10
                row: ["17", a@example.com, ddd0466db7dac4f8a08cc20e06b163efd8aac9151db700448be61156beb8cc04]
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
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*34], swaps_workers: false}
            fault: null
            steps:
            - *19
            - {slot: B, statement: {Sql: [['INSERT INTO "shop_customer" ("email", "password") VALUES (''a@example.com'', ''2ad242a4643f774bfae93811c8e59f7aaab9fae694a44b2a19ab8df3115dc0d4'') RETURNING "shop_customer"."id"', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO "shop_customer" ("email", "password") VALUES (''a@example.com'', ''cafc388effa6d2405fe3e2ab91e95ba1813909c0e3f43c0db58a60f73c3845d6'') RETURNING "shop_customer"."id"', []]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *20
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 1}, {Answered: 5}, {Ended: B}]
            trace:
            - *46
            - [{id: *6, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *32, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *36, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *34, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *35, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: *23
            endings: *9
            logs: {}
            state:
              clock: {start: 1798744102.3622503, length: 0.6357407569885254}
              changes:
              - table: *10
                row: ["18", a@example.com, cafc388effa6d2405fe3e2ab91e95ba1813909c0e3f43c0db58a60f73c3845d6]
                count: 1
              - table: *10
                row: ["19", a@example.com, "2ad242a4643f774bfae93811c8e59f7aaab9fae694a44b2a19ab8df3115dc0d4"]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *11
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Reference:
          plan: *12
          fault: null
          steps:
          - *13
          - {slot: A, statement: {Sql: [['INSERT INTO "shop_customer" ("email", "password") VALUES (''a@example.com'', ''450f82b02aa80a202d60b8432013228c3dece1bdbbb100642bda01bad443abb0'') RETURNING "shop_customer"."id"', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *14
          - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id, email, password], first: ["27", "'a@example.com'", "'450f82b02aa80a202d60b8432013228c3dece1b\u2026'"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *15
          trace: *16
          reached: 0
          exchanges: *17
          endings: *9
          logs: {}
          state:
            clock: {start: 1798744114.1789038, length: 0.49808716773986816}
            changes: [{table: *10, row: ["27", a@example.com, "450f82b02aa80a202d60b8432013228c3dece1bdbbb100642bda01bad443abb0"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *11
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *18
          fault: null
          steps:
          - *19
          - {slot: B, statement: {Sql: [['INSERT INTO "shop_customer" ("email", "password") VALUES (''a@example.com'', ''726a5e0e3d67cf032de9e3ef8b08bdd2cbb81534951d8144feacc734e6d6ff63'') RETURNING "shop_customer"."id"', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *20
          - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id, email, password], first: ["28", "'a@example.com'", "'726a5e0e3d67cf032de9e3ef8b08bdd2cbb8153\u2026'"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *21
          trace: *22
          reached: 0
          exchanges: *23
          endings: *9
          logs: {}
          state:
            clock: {start: 1798744114.722633, length: 0.6081922054290771}
            changes: [{table: *10, row: ["28", a@example.com, "726a5e0e3d67cf032de9e3ef8b08bdd2cbb81534951d8144feacc734e6d6ff63"], count: 1}]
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
          traces: [[*6, &47 [{file: dj.py, line: 138, function: sign_up, is_package: false}, &48 {file: dj.py, line: 219, function: get_or_create, is_package: false}, {file: dj.py, line: 389, function: purchase, is_package: false}]], [*32, *47]]
          naming_table: [[1310141289, *48], [3492373429, *48]]
        fix: {Tried: [{UniqueIndex: {table: shop_customer, columns: [email]}}, {Verified: {schedules: 4, errors: []}}]}
  unchecked: []
  independent: []
  aborted: null
