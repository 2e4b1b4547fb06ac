Checked:
  testbed: {versions: [MariaDB 10.11.14, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, bottleneck: null, refusals: null}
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
    progress: {coverage: {run: [10, 0], missed: [0, 0], pending: [0, 18]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &16 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &17 {slot: A, statement: &2 {Sql: [['SELECT `shop_product`.`id`, `shop_product`.`stock`, `shop_product`.`views`, `shop_product`.`updated` FROM `shop_product` WHERE `shop_product`.`id` = 1 LIMIT 21', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &5 {Rows: {columns: [id, stock, views, updated], first: ["1", "1", "0", "'2026-12-31 19:09:31.235871'"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['UPDATE `shop_product` SET `stock` = 0, `views` = 0, `updated` = ''2026-12-31 19:09:45.589529'' WHERE `shop_product`.`id` = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO `shop_order` (`product_id`, `buyer`, `number`, `token`, `created`) VALUES (1, 1, NULL, ''5d65f9ac-3537-40f5-8d0e-fa6fa5f6ab35'', ''2026-12-31 19:09:45.607606'') RETURNING `shop_order`.`id`', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["2"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[UPDATE `shop_order` SET `number` = 'ORD-100002' WHERE `shop_order`.`id` = 2, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO `shop_payment` (`order_ref`, `epoch`) VALUES (2, 1798744185) RETURNING `shop_payment`.`id`', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["102"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &18 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2026-12-31 19:09:45.589529'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &19 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &20 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Ended: B}]
        trace: &21
        - &36 [{id: &8 {actor: A, label: 157521163, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &52 [{id: &35 {actor: A, label: 3263128403, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &53 [{id: &41 {actor: A, label: 1721503010, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &54 [{id: &42 {actor: A, label: 798392757, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &55 [{id: &43 {actor: A, label: 3063399423, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: &9 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [{id: &6 {actor: B, label: 157521163, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: &7 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: &22 [&44 {slot: A, request: 'GET /save?buyer=1', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, {slot: B, request: 'GET /save?buyer=2', status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &23 {A: &11 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: &10 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
        logs: {}
        state:
          clock: {start: 1798744184.7715154, length: 1.425083875656128}
          changes:
          - table: &12
              name: shop_order
              columns: [&3 {name: id, is_key: true, data_type: bigint, is_generated: false}, {name: product_id, is_key: false, data_type: bigint, is_generated: false}, {name: buyer, is_key: false, data_type: int, is_generated: false}, {name: number, is_key: false, data_type: varchar, is_generated: false}, {name: token, is_key: false, data_type: uuid, is_generated: false}, {name: created, is_key: false, data_type: datetime, is_generated: false}]
              quoted: "`locklab`.`shop_order`"
              is_view: false
            row: ["2", "1", "1", ORD-100002, "5d65f9ac-3537-40f5-8d0e-fa6fa5f6ab35", "2026-12-31 19:09:45.607606"]
            count: 1
          - table: &13
              name: shop_payment
              columns: [*3, {name: order_ref, is_key: false, data_type: bigint, is_generated: false}, {name: epoch, is_key: false, data_type: int, is_generated: false}]
              quoted: "`locklab`.`shop_payment`"
              is_view: false
            row: ["102", "2", "1798744185"]
            count: 1
          - table: &4
              name: shop_product
              columns: [*3, {name: stock, is_key: false, data_type: int, is_generated: false}, {name: views, is_key: false, data_type: int, is_generated: false}, {name: updated, is_key: false, data_type: datetime, is_generated: false}]
              quoted: "`locklab`.`shop_product`"
              is_view: false
            row: ["1", "0", "0", "2026-12-31 19:09:45.589529"]
            count: 1
          - &14
            table: *4
            row: ["1", "1", "0", "2026-12-31 19:09:31.235871"]
            count: -1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &15 [14851, 18762, 21951, 26222, 33009, 34593, 35429, 37017, 37057, 37475, 37645, 37683, 38335, 38989, 39061, 39879, 40015, 40971, 41339, 41593, 42091, 42753]
          delay_queues: []
          has_unread_keys: false
      - plan: &24 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &59 {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['UPDATE `shop_product` SET `stock` = 0, `views` = 0, `updated` = ''2026-12-31 19:09:47.014214'' WHERE `shop_product`.`id` = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO `shop_order` (`product_id`, `buyer`, `number`, `token`, `created`) VALUES (1, 2, NULL, ''8f75f51d-285f-4a72-ba51-3c6eeda5c8d3'', ''2026-12-31 19:09:47.027049'') RETURNING `shop_order`.`id`', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["3"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[UPDATE `shop_order` SET `number` = 'ORD-100003' WHERE `shop_order`.`id` = 3, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO `shop_payment` (`order_ref`, `epoch`) VALUES (3, 1798744187) RETURNING `shop_payment`.`id`', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["103"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &61 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2026-12-31 19:09:47.014214'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &60 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &72 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 6}, {Answered: 7}, {Ended: A}]
        trace: &73
        - &62 [&25 {id: *6, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &64 [&26 {id: &37 {actor: B, label: 3263128403, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &65 [&27 {id: &38 {actor: B, label: 1721503010, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &66 [&28 {id: &39 {actor: B, label: 798392757, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &67 [&29 {id: &40 {actor: B, label: 3063399423, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [&30 {id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [&31 {id: *8, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - &32 [{id: *9, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: &33 [&45 {slot: B, request: 'GET /save?buyer=2', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, {slot: A, request: 'GET /save?buyer=1', status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &34 {A: *10, B: *11}
        logs: {}
        state:
          clock: {start: 1798744186.3025458, length: 1.554849624633789}
          changes:
          - table: *12
            row: ["3", "1", "2", ORD-100003, "8f75f51d-285f-4a72-ba51-3c6eeda5c8d3", "2026-12-31 19:09:47.027049"]
            count: 1
          - table: *13
            row: ["103", "3", "1798744187"]
            count: 1
          - table: *4
            row: ["1", "0", "0", "2026-12-31 19:09:47.014214"]
            count: 1
          - *14
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *15
          delay_queues: []
          has_unread_keys: false
      - plan: *16
        fault: null
        steps:
        - *17
        - {slot: A, statement: {Sql: [['UPDATE `shop_product` SET `stock` = 0, `views` = 0, `updated` = ''2026-12-31 19:09:48.902735'' WHERE `shop_product`.`id` = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO `shop_order` (`product_id`, `buyer`, `number`, `token`, `created`) VALUES (1, 1, NULL, ''898d1df3-cdaa-4d4c-a8f3-0e6fd4553eaa'', ''2026-12-31 19:09:48.919047'') RETURNING `shop_order`.`id`', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["4"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[UPDATE `shop_order` SET `number` = 'ORD-100004' WHERE `shop_order`.`id` = 4, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO `shop_payment` (`order_ref`, `epoch`) VALUES (4, 1798744188) RETURNING `shop_payment`.`id`', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["104"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *18
        - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2026-12-31 19:09:48.902735'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *19
        events: *20
        trace: *21
        reached: 0
        exchanges: *22
        endings: *23
        logs: {}
        state:
          clock: {start: 1798744187.9839687, length: 1.9383106231689453}
          changes:
          - table: *12
            row: ["4", "1", "1", ORD-100004, "898d1df3-cdaa-4d4c-a8f3-0e6fd4553eaa", "2026-12-31 19:09:48.919047"]
            count: 1
          - table: *13
            row: ["104", "4", "1798744188"]
            count: 1
          - table: *4
            row: ["1", "0", "0", "2026-12-31 19:09:48.902735"]
            count: 1
          - *14
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *15
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *16
          fault: null
          steps:
          - *17
          - {slot: A, statement: {Sql: [['UPDATE `shop_product` SET `stock` = 0, `views` = 0, `updated` = ''2026-12-31 19:09:52.645173'' WHERE `shop_product`.`id` = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO `shop_order` (`product_id`, `buyer`, `number`, `token`, `created`) VALUES (1, 1, NULL, ''29a9e9ce-538c-46d7-8580-fc679675cc20'', ''2026-12-31 19:09:52.666631'') RETURNING `shop_order`.`id`', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["7"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE `shop_order` SET `number` = 'ORD-100007' WHERE `shop_order`.`id` = 7, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO `shop_payment` (`order_ref`, `epoch`) VALUES (7, 1798744192) RETURNING `shop_payment`.`id`', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["107"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *18
          - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2026-12-31 19:09:52.645173'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *19
          events: *20
          trace: *21
          reached: 0
          exchanges: *22
          endings: *23
          logs: {}
          state:
            clock: {start: 1798744192.0722585, length: 1.1413345336914062}
            changes:
            - table: *12
              row: ["7", "1", "1", ORD-100007, "29a9e9ce-538c-46d7-8580-fc679675cc20", "2026-12-31 19:09:52.666631"]
              count: 1
            - table: *13
              row: ["107", "7", "1798744192"]
              count: 1
            - table: *4
              row: ["1", "0", "0", "2026-12-31 19:09:52.645173"]
              count: 1
            - *14
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *15
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *16
          fault: null
          steps:
          - *17
          - {slot: A, statement: {Sql: [['UPDATE `shop_product` SET `stock` = 0, `views` = 0, `updated` = ''2026-12-31 19:09:53.979136'' WHERE `shop_product`.`id` = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO `shop_order` (`product_id`, `buyer`, `number`, `token`, `created`) VALUES (1, 1, NULL, ''0293658b-0709-4f46-a599-901b6f773c86'', ''2026-12-31 19:09:54.004248'') RETURNING `shop_order`.`id`', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["8"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE `shop_order` SET `number` = 'ORD-100008' WHERE `shop_order`.`id` = 8, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO `shop_payment` (`order_ref`, `epoch`) VALUES (8, 1798744194) RETURNING `shop_payment`.`id`', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["108"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *18
          - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2026-12-31 19:09:53.979136'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *19
          events: *20
          trace: *21
          reached: 0
          exchanges: *22
          endings: *23
          logs: {}
          state:
            clock: {start: 1798744193.3618577, length: 0.9503083229064941}
            changes:
            - table: *12
              row: ["8", "1", "1", ORD-100008, "0293658b-0709-4f46-a599-901b6f773c86", "2026-12-31 19:09:54.004248"]
              count: 1
            - table: *13
              row: ["108", "8", "1798744194"]
              count: 1
            - table: *4
              row: ["1", "0", "0", "2026-12-31 19:09:53.979136"]
              count: 1
            - *14
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *15
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *16
          fault: null
          steps:
          - *17
          - {slot: A, statement: {Sql: [['UPDATE `shop_product` SET `stock` = 0, `views` = 0, `updated` = ''2026-12-31 19:09:55.048369'' WHERE `shop_product`.`id` = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO `shop_order` (`product_id`, `buyer`, `number`, `token`, `created`) VALUES (1, 1, NULL, ''81ef4618-e2ff-45ea-8b41-53024940e3f9'', ''2026-12-31 19:09:55.109447'') RETURNING `shop_order`.`id`', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["9"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE `shop_order` SET `number` = 'ORD-100009' WHERE `shop_order`.`id` = 9, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO `shop_payment` (`order_ref`, `epoch`) VALUES (9, 1798744195) RETURNING `shop_payment`.`id`', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["109"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *18
          - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2026-12-31 19:09:55.048369'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *19
          events: *20
          trace: *21
          reached: 0
          exchanges: *22
          endings: *23
          logs: {}
          state:
            clock: {start: 1798744194.4404402, length: 2.285900115966797}
            changes:
            - table: *12
              row: ["9", "1", "1", ORD-100009, "81ef4618-e2ff-45ea-8b41-53024940e3f9", "2026-12-31 19:09:55.109447"]
              count: 1
            - table: *13
              row: ["109", "9", "1798744195"]
              count: 1
            - table: *4
              row: ["1", "0", "0", "2026-12-31 19:09:55.048369"]
              count: 1
            - *14
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *15
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *16
          fault: null
          steps:
          - *17
          - {slot: A, statement: {Sql: [['UPDATE `shop_product` SET `stock` = 0, `views` = 0, `updated` = ''2026-12-31 19:09:57.537224'' WHERE `shop_product`.`id` = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO `shop_order` (`product_id`, `buyer`, `number`, `token`, `created`) VALUES (1, 1, NULL, ''a1f6ed63-7e9b-4dc6-8155-ae399813183f'', ''2026-12-31 19:09:57.547647'') RETURNING `shop_order`.`id`', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["10"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE `shop_order` SET `number` = 'ORD-100010' WHERE `shop_order`.`id` = 10, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO `shop_payment` (`order_ref`, `epoch`) VALUES (10, 1798744197) RETURNING `shop_payment`.`id`', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["110"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *18
          - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2026-12-31 19:09:57.537224'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *19
          events: *20
          trace: *21
          reached: 0
          exchanges: *22
          endings: *23
          logs: {}
          state:
            clock: {start: 1798744196.8864603, length: 0.7617640495300293}
            changes:
            - table: *12
              row: ["10", "1", "1", ORD-100010, a1f6ed63-7e9b-4dc6-8155-ae399813183f, "2026-12-31 19:09:57.547647"]
              count: 1
            - table: *13
              row: ["110", "10", "1798744197"]
              count: 1
            - table: *4
              row: ["1", "0", "0", "2026-12-31 19:09:57.537224"]
              count: 1
            - *14
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *15
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *24
          fault: null
          steps:
          - {slot: A, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2026-12-31 19:09:58.348132'"], count: 1}}, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['UPDATE `shop_product` SET `stock` = 0, `views` = 0, `updated` = ''2026-12-31 19:09:58.348132'' WHERE `shop_product`.`id` = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO `shop_order` (`product_id`, `buyer`, `number`, `token`, `created`) VALUES (1, 2, NULL, ''b204ba3f-13b5-4ff1-ab67-d3dbe33e41d0'', ''2026-12-31 19:09:58.356177'') RETURNING `shop_order`.`id`', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["11"], count: 1}}, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE `shop_order` SET `number` = 'ORD-100011' WHERE `shop_order`.`id` = 11, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO `shop_payment` (`order_ref`, `epoch`) VALUES (11, 1798744198) RETURNING `shop_payment`.`id`', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["111"], count: 1}}, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 0}, {Answered: 7}, {Ended: A}]
          trace:
          - [*25, 1]
          - [*26, 2]
          - [*27, 3]
          - [*28, 4]
          - [*29, 5]
          - [*30, 6]
          - [*31, 0]
          - *32
          reached: 0
          exchanges: *33
          endings: *34
          logs: {}
          state:
            clock: {start: 1798744197.7686496, length: 0.713616132736206}
            changes:
            - table: *12
              row: ["11", "1", "2", ORD-100011, b204ba3f-13b5-4ff1-ab67-d3dbe33e41d0, "2026-12-31 19:09:58.356177"]
              count: 1
            - table: *13
              row: ["111", "11", "1798744198"]
              count: 1
            - table: *4
              row: ["1", "0", "0", "2026-12-31 19:09:58.348132"]
              count: 1
            - *14
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *15
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &46 {order: [A, B], pauses: [*35], swaps_workers: false}
            fault: null
            steps:
            - *17
            - {slot: A, statement: {Sql: [['UPDATE `shop_product` SET `stock` = 0, `views` = 0, `updated` = ''2026-12-31 19:09:50.826056'' WHERE `shop_product`.`id` = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &47 {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['UPDATE `shop_product` SET `stock` = 0, `views` = 0, `updated` = ''2026-12-31 19:09:51.599171'' WHERE `shop_product`.`id` = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO `shop_order` (`product_id`, `buyer`, `number`, `token`, `created`) VALUES (1, 2, NULL, ''0591ccca-c728-43f5-9aaa-3713e6a82c07'', ''2026-12-31 19:09:51.629911'') RETURNING `shop_order`.`id`', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["5"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE `shop_order` SET `number` = 'ORD-100005' WHERE `shop_order`.`id` = 5, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO `shop_payment` (`order_ref`, `epoch`) VALUES (5, 1798744191) RETURNING `shop_payment`.`id`', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["105"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *19
            - {slot: A, statement: {Sql: [['INSERT INTO `shop_order` (`product_id`, `buyer`, `number`, `token`, `created`) VALUES (1, 1, NULL, ''bd43113c-0e12-40c4-96d6-9af41f2bee49'', ''2026-12-31 19:09:51.764287'') RETURNING `shop_order`.`id`', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["6"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE `shop_order` SET `number` = 'ORD-100006' WHERE `shop_order`.`id` = 6, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO `shop_payment` (`order_ref`, `epoch`) VALUES (6, 1798744191) RETURNING `shop_payment`.`id`', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["106"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *18
            events: &48 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 1}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: A}]
            trace: &49
            - *36
            - [&56 {id: *6, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&57 {id: *37, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *38, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *39, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *40, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [{id: *35, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *41, position: 0, pauses_before: 1, is_uncontended: true}, 8]
            - [{id: *42, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            - [{id: *43, position: 0, pauses_before: 1, is_uncontended: true}, 10]
            - [&58 {id: *9, position: 0, pauses_before: 1, is_uncontended: true}, 11]
            reached: 1
            exchanges: &50 [*44, *45]
            endings: &51 {A: *11, B: *11}
            logs: {}
            state:
              clock: {start: 1798744190.1423974, length: 1.7226059436798096}
              changes:
              - table: *12
                row: ["5", "1", "2", ORD-100005, "0591ccca-c728-43f5-9aaa-3713e6a82c07", "2026-12-31 19:09:51.629911"]
                count: 1
              - table: *12
                row: ["6", "1", "1", ORD-100006, bd43113c-0e12-40c4-96d6-9af41f2bee49, "2026-12-31 19:09:51.764287"]
                count: 1
              - table: *13
                row: ["105", "5", "1798744191"]
                count: 1
              - table: *13
                row: ["106", "6", "1798744191"]
                count: 1
              - table: *4
                row: ["1", "0", "0", "2026-12-31 19:09:50.826056"]
                count: 1
              - *14
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *15
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *46
            fault: null
            steps:
            - *17
            - {slot: A, statement: {Sql: [['UPDATE `shop_product` SET `stock` = 0, `views` = 0, `updated` = ''2026-12-31 19:09:59.188164'' WHERE `shop_product`.`id` = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *47
            - {slot: B, statement: {Sql: [['UPDATE `shop_product` SET `stock` = 0, `views` = 0, `updated` = ''2026-12-31 19:09:59.882576'' WHERE `shop_product`.`id` = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO `shop_order` (`product_id`, `buyer`, `number`, `token`, `created`) VALUES (1, 2, NULL, ''bce1ad2b-25f9-4342-85a1-b34e856c62b8'', ''2026-12-31 19:09:59.898415'') RETURNING `shop_order`.`id`', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["12"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE `shop_order` SET `number` = 'ORD-100012' WHERE `shop_order`.`id` = 12, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO `shop_payment` (`order_ref`, `epoch`) VALUES (12, 1798744199) RETURNING `shop_payment`.`id`', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["112"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *19
            - {slot: A, statement: {Sql: [['INSERT INTO `shop_order` (`product_id`, `buyer`, `number`, `token`, `created`) VALUES (1, 1, NULL, ''c90ba522-0164-47c8-9940-c85915fa823e'', ''2026-12-31 19:10:00.055828'') RETURNING `shop_order`.`id`', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["13"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE `shop_order` SET `number` = 'ORD-100013' WHERE `shop_order`.`id` = 13, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO `shop_payment` (`order_ref`, `epoch`) VALUES (13, 1798744200) RETURNING `shop_payment`.`id`', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["113"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *18
            events: *48
            trace: *49
            reached: 1
            exchanges: *50
            endings: *51
            logs: {}
            state:
              clock: {start: 1798744198.5694408, length: 1.5717713832855225}
              changes:
              - table: *12
                row: ["12", "1", "2", ORD-100012, bce1ad2b-25f9-4342-85a1-b34e856c62b8, "2026-12-31 19:09:59.898415"]
                count: 1
              - table: *12
                row: ["13", "1", "1", ORD-100013, c90ba522-0164-47c8-9940-c85915fa823e, "2026-12-31 19:10:00.055828"]
                count: 1
              - table: *13
                row: ["112", "12", "1798744199"]
                count: 1
              - table: *13
                row: ["113", "13", "1798744200"]
                count: 1
              - table: *4
                row: ["1", "0", "0", "2026-12-31 19:09:59.188164"]
                count: 1
              - *14
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *15
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 1], {opener: *8, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*9], swaps_workers: false}
            fault: null
            steps:
            - *17
            - {slot: A, statement: {Sql: [['UPDATE `shop_product` SET `stock` = 0, `views` = 0, `updated` = ''2026-12-31 19:10:01.560269'' WHERE `shop_product`.`id` = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO `shop_order` (`product_id`, `buyer`, `number`, `token`, `created`) VALUES (1, 1, NULL, ''a64cbfca-925e-45c3-b9e8-aa338be5ef72'', ''2026-12-31 19:10:01.600719'') RETURNING `shop_order`.`id`', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["14"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE `shop_order` SET `number` = 'ORD-100014' WHERE `shop_order`.`id` = 14, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO `shop_payment` (`order_ref`, `epoch`) VALUES (14, 1798744201) RETURNING `shop_payment`.`id`', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["114"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *18
            - *47
            - {slot: B, statement: {Sql: [['UPDATE `shop_product` SET `stock` = 0, `views` = 0, `updated` = ''2026-12-31 19:10:02.675581'' WHERE `shop_product`.`id` = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO `shop_order` (`product_id`, `buyer`, `number`, `token`, `created`) VALUES (1, 2, NULL, ''50f61e5a-c1c7-4d83-98bd-766802fbc2b7'', ''2026-12-31 19:10:02.774294'') RETURNING `shop_order`.`id`', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["15"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE `shop_order` SET `number` = 'ORD-100015' WHERE `shop_order`.`id` = 15, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO `shop_payment` (`order_ref`, `epoch`) VALUES (15, 1798744202) RETURNING `shop_payment`.`id`', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["115"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *19
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 6}, {Waited: 7}, {Answered: 5}, {Answered: 7}, {Ended: A}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
            trace:
            - *36
            - *52
            - *53
            - *54
            - *55
            - [*56, 6]
            - [*57, 7]
            - [*58, 5]
            - [{id: *38, position: 1, pauses_before: 1, is_uncontended: true}, 8]
            - [{id: *39, position: 1, pauses_before: 1, is_uncontended: true}, 9]
            - [{id: *40, position: 1, pauses_before: 1, is_uncontended: true}, 10]
            - [{id: *7, position: 1, pauses_before: 1, is_uncontended: true}, 11]
            reached: 1
            exchanges: *50
            endings: *51
            logs: {}
            state:
              clock: {start: 1798744200.3685236, length: 2.5097343921661377}
              changes:
              - table: *12
                row: ["14", "1", "1", ORD-100014, a64cbfca-925e-45c3-b9e8-aa338be5ef72, "2026-12-31 19:10:01.600719"]
                count: 1
              - table: *12
                row: ["15", "1", "2", ORD-100015, "50f61e5a-c1c7-4d83-98bd-766802fbc2b7", "2026-12-31 19:10:02.774294"]
                count: 1
              - table: *13
                row: ["114", "14", "1798744201"]
                count: 1
              - table: *13
                row: ["115", "15", "1798744202"]
                count: 1
              - table: *4
                row: ["1", "0", "0", "2026-12-31 19:10:02.675581"]
                count: 1
              - *14
              calls: []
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
          count: 4
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*37], swaps_workers: false}
            fault: null
            steps:
            - *59
            - {slot: B, statement: {Sql: [['UPDATE `shop_product` SET `stock` = 0, `views` = 0, `updated` = ''2026-12-31 19:10:10.167204'' WHERE `shop_product`.`id` = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &63 {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['UPDATE `shop_product` SET `stock` = 0, `views` = 0, `updated` = ''2026-12-31 19:10:10.909309'' WHERE `shop_product`.`id` = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO `shop_order` (`product_id`, `buyer`, `number`, `token`, `created`) VALUES (1, 1, NULL, ''c40b1127-6cd3-453c-ac73-a275b9b260ae'', ''2026-12-31 19:10:10.919775'') RETURNING `shop_order`.`id`', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["22"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE `shop_order` SET `number` = 'ORD-100022' WHERE `shop_order`.`id` = 22, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO `shop_payment` (`order_ref`, `epoch`) VALUES (22, 1798744210) RETURNING `shop_payment`.`id`', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["122"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *60
            - {slot: B, statement: {Sql: [['INSERT INTO `shop_order` (`product_id`, `buyer`, `number`, `token`, `created`) VALUES (1, 2, NULL, ''d40ff028-7444-4baf-a8ea-043844ebc000'', ''2026-12-31 19:10:10.983491'') RETURNING `shop_order`.`id`', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["23"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE `shop_order` SET `number` = 'ORD-100023' WHERE `shop_order`.`id` = 23, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO `shop_payment` (`order_ref`, `epoch`) VALUES (23, 1798744211) RETURNING `shop_payment`.`id`', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["123"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *61
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}, {Answered: 1}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
            trace:
            - *62
            - [&68 {id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&69 {id: *35, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *41, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *42, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *43, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [{id: *37, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *38, position: 0, pauses_before: 1, is_uncontended: true}, 8]
            - [{id: *39, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            - [{id: *40, position: 0, pauses_before: 1, is_uncontended: true}, 10]
            - [&70 {id: *7, position: 0, pauses_before: 1, is_uncontended: true}, 11]
            reached: 1
            exchanges: &71 [*45, *44]
            endings: *51
            logs: {}
            state:
              clock: {start: 1798744209.4957829, length: 1.5935468673706055}
              changes:
              - table: *12
                row: ["22", "1", "1", ORD-100022, c40b1127-6cd3-453c-ac73-a275b9b260ae, "2026-12-31 19:10:10.919775"]
                count: 1
              - table: *12
                row: ["23", "1", "2", ORD-100023, d40ff028-7444-4baf-a8ea-043844ebc000, "2026-12-31 19:10:10.983491"]
                count: 1
              - table: *13
                row: ["122", "22", "1798744210"]
                count: 1
              - table: *13
                row: ["123", "23", "1798744211"]
                count: 1
              - table: *4
                row: ["1", "0", "0", "2026-12-31 19:10:10.167204"]
                count: 1
              - *14
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *15
              delay_queues: []
              has_unread_keys: false
          number: 6
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*7], swaps_workers: false}
            fault: null
            steps:
            - *59
            - {slot: B, statement: {Sql: [['UPDATE `shop_product` SET `stock` = 0, `views` = 0, `updated` = ''2026-12-31 19:10:12.086450'' WHERE `shop_product`.`id` = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO `shop_order` (`product_id`, `buyer`, `number`, `token`, `created`) VALUES (1, 2, NULL, ''c8ec9561-b28f-45a0-b06d-c5e6ddca6b65'', ''2026-12-31 19:10:12.117823'') RETURNING `shop_order`.`id`', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["24"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE `shop_order` SET `number` = 'ORD-100024' WHERE `shop_order`.`id` = 24, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO `shop_payment` (`order_ref`, `epoch`) VALUES (24, 1798744212) RETURNING `shop_payment`.`id`', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["124"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *61
            - *63
            - {slot: A, statement: {Sql: [['UPDATE `shop_product` SET `stock` = 0, `views` = 0, `updated` = ''2026-12-31 19:10:12.810717'' WHERE `shop_product`.`id` = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO `shop_order` (`product_id`, `buyer`, `number`, `token`, `created`) VALUES (1, 1, NULL, ''99d5300c-4b2c-46e7-a1b4-59029842aad8'', ''2026-12-31 19:10:12.915660'') RETURNING `shop_order`.`id`', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["25"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE `shop_order` SET `number` = 'ORD-100025' WHERE `shop_order`.`id` = 25, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO `shop_payment` (`order_ref`, `epoch`) VALUES (25, 1798744212) RETURNING `shop_payment`.`id`', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["125"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *60
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 6}, {Waited: 7}, {Answered: 5}, {Answered: 7}, {Ended: B}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: A}]
            trace:
            - *62
            - *64
            - *65
            - *66
            - *67
            - [*68, 6]
            - [*69, 7]
            - [*70, 5]
            - [{id: *41, position: 1, pauses_before: 1, is_uncontended: true}, 8]
            - [{id: *42, position: 1, pauses_before: 1, is_uncontended: true}, 9]
            - [{id: *43, position: 1, pauses_before: 1, is_uncontended: true}, 10]
            - [{id: *9, position: 1, pauses_before: 1, is_uncontended: true}, 11]
            reached: 1
            exchanges: *71
            endings: *51
            logs: {}
            state:
              clock: {start: 1798744211.2141738, length: 1.7734777927398682}
              changes:
              - table: *12
                row: ["24", "1", "2", ORD-100024, c8ec9561-b28f-45a0-b06d-c5e6ddca6b65, "2026-12-31 19:10:12.117823"]
                count: 1
              - table: *12
                row: ["25", "1", "1", ORD-100025, "99d5300c-4b2c-46e7-a1b4-59029842aad8", "2026-12-31 19:10:12.915660"]
                count: 1
              - table: *13
                row: ["124", "24", "1798744212"]
                count: 1
              - table: *13
                row: ["125", "25", "1798744212"]
                count: 1
              - table: *4
                row: ["1", "0", "0", "2026-12-31 19:10:12.810717"]
                count: 1
              - *14
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *15
              delay_queues: []
              has_unread_keys: false
          number: 7
          replays: []
          controls: []
          has_late_job: false
          count: 4
      - Reference:
          plan: *16
          fault: null
          steps:
          - *17
          - {slot: A, statement: {Sql: [['UPDATE `shop_product` SET `stock` = 0, `views` = 0, `updated` = ''2026-12-31 19:10:35.157620'' WHERE `shop_product`.`id` = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO `shop_order` (`product_id`, `buyer`, `number`, `token`, `created`) VALUES (1, 1, NULL, ''0717dc93-0d20-42d5-b649-237a5a3b70ff'', ''2026-12-31 19:10:35.176556'') RETURNING `shop_order`.`id`', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["41"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE `shop_order` SET `number` = 'ORD-100041' WHERE `shop_order`.`id` = 41, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO `shop_payment` (`order_ref`, `epoch`) VALUES (41, 1798744235) RETURNING `shop_payment`.`id`', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["141"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *18
          - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2026-12-31 19:10:35.157620'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *19
          events: *20
          trace: *21
          reached: 0
          exchanges: *22
          endings: *23
          logs: {}
          state:
            clock: {start: 1798744234.5783594, length: 1.3216493129730225}
            changes:
            - table: *12
              row: ["41", "1", "1", ORD-100041, "0717dc93-0d20-42d5-b649-237a5a3b70ff", "2026-12-31 19:10:35.176556"]
              count: 1
            - table: *13
              row: ["141", "41", "1798744235"]
              count: 1
            - table: *4
              row: ["1", "0", "0", "2026-12-31 19:10:35.157620"]
              count: 1
            - *14
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *15
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *24
          fault: null
          steps:
          - *59
          - {slot: B, statement: {Sql: [['UPDATE `shop_product` SET `stock` = 0, `views` = 0, `updated` = ''2026-12-31 19:10:36.748228'' WHERE `shop_product`.`id` = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO `shop_order` (`product_id`, `buyer`, `number`, `token`, `created`) VALUES (1, 2, NULL, ''78c9cd5e-8857-4875-958c-e3f9f33142d1'', ''2026-12-31 19:10:36.776444'') RETURNING `shop_order`.`id`', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["42"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE `shop_order` SET `number` = 'ORD-100042' WHERE `shop_order`.`id` = 42, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO `shop_payment` (`order_ref`, `epoch`) VALUES (42, 1798744236) RETURNING `shop_payment`.`id`', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["142"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *61
          - {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2026-12-31 19:10:36.748228'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *60
          events: *72
          trace: *73
          reached: 0
          exchanges: *33
          endings: *34
          logs: {}
          state:
            clock: {start: 1798744236.0337925, length: 1.7476835250854492}
            changes:
            - table: *12
              row: ["42", "1", "2", ORD-100042, "78c9cd5e-8857-4875-958c-e3f9f33142d1", "2026-12-31 19:10:36.776444"]
              count: 1
            - table: *13
              row: ["142", "42", "1798744236"]
              count: 1
            - table: *4
              row: ["1", "0", "0", "2026-12-31 19:10:36.748228"]
              count: 1
            - *14
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *15
            delay_queues: []
            has_unread_keys: false
    follow_ups:
    - - race
      - 1
      - window_end: COMMIT
        sources:
          was_tried: true
          traces: [[*8, [&75 {file: dj.py, line: 165, function: save, is_package: false}, &74 {file: dj.py, line: 389, function: purchase, is_package: false}]], [*35, [&76 {file: dj.py, line: 169, function: save, is_package: false}, *74]]]
          naming_table: [[157521163, *75], [3263128403, *76]]
        fix: {Tried: [{ForUpdate: 157521163}, {Verified: {schedules: 10, errors: []}}]}
  unchecked: []
  independent: []
  aborted: null
