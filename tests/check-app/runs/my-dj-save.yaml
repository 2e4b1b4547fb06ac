Checked:
  testbed: {versions: [MariaDB 10.11.14, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, refusals: null}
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
    progress: {coverage: {run: [10, 0], missed: [0, 0], pending: [0, 18]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, is_unfinished: false}
    evidence:
      serial:
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps:
        - &16 {slot: A, statement: &2 {Sql: [['SELECT `shop_product`.`id`, `shop_product`.`stock`, `shop_product`.`views`, `shop_product`.`updated` FROM `shop_product` WHERE `shop_product`.`id` = 1 LIMIT 21', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &5 {Rows: {columns: [id, stock, views, updated], first: ["1", "1", "0", "'2026-12-29 22:26:11.849938'"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['UPDATE `shop_product` SET `stock` = 0, `views` = 0, `updated` = ''2026-12-29 22:26:31.612140'' WHERE `shop_product`.`id` = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO `shop_order` (`product_id`, `buyer`, `number`, `token`, `created`) VALUES (1, 1, NULL, ''5f386487-f73c-4807-a48f-c9940e19621a'', ''2026-12-29 22:26:31.638402'') RETURNING `shop_order`.`id`', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["2"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[UPDATE `shop_order` SET `number` = 'ORD-100002' WHERE `shop_order`.`id` = 2, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO `shop_payment` (`order_ref`, `epoch`) VALUES (2, 1798583191) RETURNING `shop_payment`.`id`', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["102"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &17 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2026-12-29 22:26:31.612140'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &30 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &31 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Ended: B}]
        trace: &32
        - &35 [&44 {id: &8 {actor: A, label: 157521163, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &61 [&36 {id: &18 {actor: A, label: 3263128403, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &62 [&37 {id: &19 {actor: A, label: 1721503010, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &63 [&38 {id: &20 {actor: A, label: 798392757, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &64 [&39 {id: &21 {actor: A, label: 3063399423, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [&40 {id: &9 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [&41 {id: &6 {actor: B, label: 157521163, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - &42 [{id: &7 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: &33 [&22 {slot: A, request: 'GET /save?buyer=1', status: 200, location: null, is_dropped: false, body: []}, &50 {slot: B, request: 'GET /save?buyer=2', status: 409, location: null, is_dropped: false, body: []}]
        endings: &34 {A: &11 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: &10 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
        logs: {}
        state:
          clock: {start: 1798583190.3666358, length: 3.281233787536621}
          changes:
          - table: &12
              name: shop_order
              columns: [&3 {name: id, is_key: true, data_type: bigint, is_generated: false}, {name: product_id, is_key: false, data_type: bigint, is_generated: false}, {name: buyer, is_key: false, data_type: int, is_generated: false}, {name: number, is_key: false, data_type: varchar, is_generated: false}, {name: token, is_key: false, data_type: uuid, is_generated: false}, {name: created, is_key: false, data_type: datetime, is_generated: false}]
              quoted: "`locklab`.`shop_order`"
              is_view: false
            row: ["2", "1", "1", ORD-100002, "5f386487-f73c-4807-a48f-c9940e19621a", "2026-12-29 22:26:31.638402"]
            count: 1
          - table: &13
              name: shop_payment
              columns: [*3, {name: order_ref, is_key: false, data_type: bigint, is_generated: false}, {name: epoch, is_key: false, data_type: int, is_generated: false}]
              quoted: "`locklab`.`shop_payment`"
              is_view: false
            row: ["102", "2", "1798583191"]
            count: 1
          - table: &4
              name: shop_product
              columns: [*3, {name: stock, is_key: false, data_type: int, is_generated: false}, {name: views, is_key: false, data_type: int, is_generated: false}, {name: updated, is_key: false, data_type: datetime, is_generated: false}]
              quoted: "`locklab`.`shop_product`"
              is_view: false
            row: ["1", "0", "0", "2026-12-29 22:26:31.612140"]
            count: 1
          - &14
            table: *4
            row: ["1", "1", "0", "2026-12-29 22:26:11.849938"]
            count: -1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &15 [12045, 21003, 21464, 28762, 32889, 33285, 33731, 33941, 35173, 35795, 36171, 36261, 37457, 38413, 39923, 41139, 42559, 42633, 43489, 43665, 44279, 45293]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: []}
        fault: null
        steps:
        - &23 {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['UPDATE `shop_product` SET `stock` = 0, `views` = 0, `updated` = ''2026-12-29 22:26:35.680487'' WHERE `shop_product`.`id` = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO `shop_order` (`product_id`, `buyer`, `number`, `token`, `created`) VALUES (1, 2, NULL, ''fbfefd77-5d5e-4eea-b17a-d15a8194d513'', ''2026-12-29 22:26:35.805984'') RETURNING `shop_order`.`id`', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["3"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[UPDATE `shop_order` SET `number` = 'ORD-100003' WHERE `shop_order`.`id` = 3, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO `shop_payment` (`order_ref`, `epoch`) VALUES (3, 1798583196) RETURNING `shop_payment`.`id`', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["103"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &24 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2026-12-29 22:26:35.680487'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &43 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &51 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 6}, {Answered: 7}, {Ended: A}]
        trace: &52
        - &69 [{id: *6, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &70 [{id: &25 {actor: B, label: 3263128403, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &71 [{id: &26 {actor: B, label: 1721503010, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &72 [{id: &27 {actor: B, label: 798392757, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &73 [{id: &28 {actor: B, label: 3063399423, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [{id: *8, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: *9, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: &53 [&29 {slot: B, request: 'GET /save?buyer=2', status: 200, location: null, is_dropped: false, body: []}, {slot: A, request: 'GET /save?buyer=1', status: 409, location: null, is_dropped: false, body: []}]
        endings: &54 {A: *10, B: *11}
        logs: {}
        state:
          clock: {start: 1798583193.7432802, length: 4.845813751220703}
          changes:
          - table: *12
            row: ["3", "1", "2", ORD-100003, fbfefd77-5d5e-4eea-b17a-d15a8194d513, "2026-12-29 22:26:35.805984"]
            count: 1
          - table: *13
            row: ["103", "3", "1798583196"]
            count: 1
          - table: *4
            row: ["1", "0", "0", "2026-12-29 22:26:35.680487"]
            count: 1
          - *14
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *15
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A], pauses: []}
        fault: null
        steps:
        - *16
        - {slot: A, statement: {Sql: [['UPDATE `shop_product` SET `stock` = 0, `views` = 0, `updated` = ''2026-12-29 22:26:40.027262'' WHERE `shop_product`.`id` = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO `shop_order` (`product_id`, `buyer`, `number`, `token`, `created`) VALUES (1, 1, NULL, ''19944245-31b5-4ede-8bb2-d666e34cd027'', ''2026-12-29 22:26:40.031533'') RETURNING `shop_order`.`id`', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["4"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[UPDATE `shop_order` SET `number` = 'ORD-100004' WHERE `shop_order`.`id` = 4, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO `shop_payment` (`order_ref`, `epoch`) VALUES (4, 1798583200) RETURNING `shop_payment`.`id`', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["104"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *17
        events: &78 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace: &79
        - [{id: *8, position: 0, pauses_before: 0, is_uncontended: true}, 0]
        - [{id: *18, position: 0, pauses_before: 0, is_uncontended: true}, 1]
        - [{id: *19, position: 0, pauses_before: 0, is_uncontended: true}, 2]
        - [{id: *20, position: 0, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: *21, position: 0, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *9, position: 0, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &80 [*22]
        endings: &81 {A: *11}
        logs: {}
        state:
          clock: {start: 1798583198.7892103, length: 1.253119945526123}
          changes:
          - table: *12
            row: ["4", "1", "1", ORD-100004, "19944245-31b5-4ede-8bb2-d666e34cd027", "2026-12-29 22:26:40.031533"]
            count: 1
          - table: *13
            row: ["104", "4", "1798583200"]
            count: 1
          - table: *4
            row: ["1", "0", "0", "2026-12-29 22:26:40.027262"]
            count: 1
          - *14
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *15
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B], pauses: []}
        fault: null
        steps:
        - *23
        - {slot: B, statement: {Sql: [['UPDATE `shop_product` SET `stock` = 0, `views` = 0, `updated` = ''2026-12-29 22:26:41.196282'' WHERE `shop_product`.`id` = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO `shop_order` (`product_id`, `buyer`, `number`, `token`, `created`) VALUES (1, 2, NULL, ''04dca937-0073-49fb-9d93-b9390ccc2ecd'', ''2026-12-29 22:26:41.311743'') RETURNING `shop_order`.`id`', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["5"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[UPDATE `shop_order` SET `number` = 'ORD-100005' WHERE `shop_order`.`id` = 5, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['INSERT INTO `shop_payment` (`order_ref`, `epoch`) VALUES (5, 1798583201) RETURNING `shop_payment`.`id`', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["105"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *24
        events: &82 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &83
        - [{id: *6, position: 0, pauses_before: 0, is_uncontended: true}, 0]
        - [{id: *25, position: 0, pauses_before: 0, is_uncontended: true}, 1]
        - [{id: *26, position: 0, pauses_before: 0, is_uncontended: true}, 2]
        - [{id: *27, position: 0, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: *28, position: 0, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *7, position: 0, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &84 [*29]
        endings: &85 {B: *11}
        logs: {}
        state:
          clock: {start: 1798583200.0514686, length: 1.5098087787628174}
          changes:
          - table: *12
            row: ["5", "1", "2", ORD-100005, "04dca937-0073-49fb-9d93-b9390ccc2ecd", "2026-12-29 22:26:41.311743"]
            count: 1
          - table: *13
            row: ["105", "5", "1798583201"]
            count: 1
          - table: *4
            row: ["1", "0", "0", "2026-12-29 22:26:41.196282"]
            count: 1
          - *14
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *15
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps:
        - *16
        - {slot: A, statement: {Sql: [['UPDATE `shop_product` SET `stock` = 0, `views` = 0, `updated` = ''2026-12-29 22:26:42.545944'' WHERE `shop_product`.`id` = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO `shop_order` (`product_id`, `buyer`, `number`, `token`, `created`) VALUES (1, 1, NULL, ''630d03e6-0a3f-4c47-b516-09f2889145a7'', ''2026-12-29 22:26:42.556122'') RETURNING `shop_order`.`id`', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["6"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[UPDATE `shop_order` SET `number` = 'ORD-100006' WHERE `shop_order`.`id` = 6, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['INSERT INTO `shop_payment` (`order_ref`, `epoch`) VALUES (6, 1798583202) RETURNING `shop_payment`.`id`', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["106"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *17
        - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2026-12-29 22:26:42.545944'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *30
        events: *31
        trace: *32
        reached: 0
        exchanges: *33
        endings: *34
        logs: {}
        state:
          clock: {start: 1798583201.7458951, length: 2.1060659885406494}
          changes:
          - table: *12
            row: ["6", "1", "1", ORD-100006, "630d03e6-0a3f-4c47-b516-09f2889145a7", "2026-12-29 22:26:42.556122"]
            count: 1
          - table: *13
            row: ["106", "6", "1798583202"]
            count: 1
          - table: *4
            row: ["1", "0", "0", "2026-12-29 22:26:42.545944"]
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
          plan: {order: [A, B], pauses: []}
          fault: null
          steps:
          - *16
          - {slot: A, statement: {Sql: [['UPDATE `shop_product` SET `stock` = 0, `views` = 0, `updated` = ''2026-12-29 22:26:48.063694'' WHERE `shop_product`.`id` = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO `shop_order` (`product_id`, `buyer`, `number`, `token`, `created`) VALUES (1, 1, NULL, ''b6099575-57d6-4c47-8853-b75cac4cda3f'', ''2026-12-29 22:26:48.106414'') RETURNING `shop_order`.`id`', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["9"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE `shop_order` SET `number` = 'ORD-100009' WHERE `shop_order`.`id` = 9, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO `shop_payment` (`order_ref`, `epoch`) VALUES (9, 1798583208) RETURNING `shop_payment`.`id`', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["109"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *17
          - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2026-12-29 22:26:48.063694'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *30
          events: *31
          trace: *32
          reached: 0
          exchanges: *33
          endings: *34
          logs: {}
          state:
            clock: {start: 1798583206.665733, length: 2.62774920463562}
            changes:
            - table: *12
              row: ["9", "1", "1", ORD-100009, b6099575-57d6-4c47-8853-b75cac4cda3f, "2026-12-29 22:26:48.106414"]
              count: 1
            - table: *13
              row: ["109", "9", "1798583208"]
              count: 1
            - table: *4
              row: ["1", "0", "0", "2026-12-29 22:26:48.063694"]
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
          plan: {order: [A, B], pauses: []}
          fault: null
          steps:
          - *16
          - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2026-12-29 22:26:50.813994'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['UPDATE `shop_product` SET `stock` = 0, `views` = 0, `updated` = ''2026-12-29 22:26:50.813994'' WHERE `shop_product`.`id` = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO `shop_order` (`product_id`, `buyer`, `number`, `token`, `created`) VALUES (1, 1, NULL, ''e3bc922f-b03a-499a-a81d-bc8180580e12'', ''2026-12-29 22:26:50.818239'') RETURNING `shop_order`.`id`', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["10"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE `shop_order` SET `number` = 'ORD-100010' WHERE `shop_order`.`id` = 10, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO `shop_payment` (`order_ref`, `epoch`) VALUES (10, 1798583210) RETURNING `shop_payment`.`id`', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["110"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *17
          - *30
          events: [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}, {Answered: 1}, {Answered: 7}, {Ended: B}]
          trace:
          - *35
          - &45 [*36, 2]
          - &46 [*37, 3]
          - &47 [*38, 4]
          - &48 [*39, 5]
          - &49 [*40, 6]
          - [*41, 1]
          - *42
          reached: 0
          exchanges: *33
          endings: *34
          logs: {}
          state:
            clock: {start: 1798583209.5632894, length: 1.3459796905517578}
            changes:
            - table: *12
              row: ["10", "1", "1", ORD-100010, e3bc922f-b03a-499a-a81d-bc8180580e12, "2026-12-29 22:26:50.818239"]
              count: 1
            - table: *13
              row: ["110", "10", "1798583210"]
              count: 1
            - table: *4
              row: ["1", "0", "0", "2026-12-29 22:26:50.813994"]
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
          plan: {order: [A, B], pauses: []}
          fault: null
          steps:
          - *16
          - {slot: A, statement: {Sql: [['UPDATE `shop_product` SET `stock` = 0, `views` = 0, `updated` = ''2026-12-29 22:26:52.074132'' WHERE `shop_product`.`id` = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO `shop_order` (`product_id`, `buyer`, `number`, `token`, `created`) VALUES (1, 1, NULL, ''e176ba08-9d9c-44b7-8483-6e054aa90cd1'', ''2026-12-29 22:26:52.101840'') RETURNING `shop_order`.`id`', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["11"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE `shop_order` SET `number` = 'ORD-100011' WHERE `shop_order`.`id` = 11, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO `shop_payment` (`order_ref`, `epoch`) VALUES (11, 1798583212) RETURNING `shop_payment`.`id`', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["111"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *17
          - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2026-12-29 22:26:52.074132'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *30
          events: *31
          trace: *32
          reached: 0
          exchanges: *33
          endings: *34
          logs: {}
          state:
            clock: {start: 1798583210.9590924, length: 3.721938133239746}
            changes:
            - table: *12
              row: ["11", "1", "1", ORD-100011, e176ba08-9d9c-44b7-8483-6e054aa90cd1, "2026-12-29 22:26:52.101840"]
              count: 1
            - table: *13
              row: ["111", "11", "1798583212"]
              count: 1
            - table: *4
              row: ["1", "0", "0", "2026-12-29 22:26:52.074132"]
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
          plan: {order: [A, B], pauses: []}
          fault: null
          steps:
          - {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2026-12-29 22:26:55.833113'"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &68 {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['UPDATE `shop_product` SET `stock` = 0, `views` = 0, `updated` = ''2026-12-29 22:26:55.833113'' WHERE `shop_product`.`id` = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO `shop_order` (`product_id`, `buyer`, `number`, `token`, `created`) VALUES (1, 1, NULL, ''8794118b-6fe1-42b4-84fc-1641d98bfa75'', ''2026-12-29 22:26:55.852639'') RETURNING `shop_order`.`id`', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["12"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE `shop_order` SET `number` = 'ORD-100012' WHERE `shop_order`.`id` = 12, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO `shop_payment` (`order_ref`, `epoch`) VALUES (12, 1798583215) RETURNING `shop_payment`.`id`', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["112"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *43
          - *24
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}, {Answered: 0}, {Answered: 7}, {Ended: B}]
          trace:
          - [*44, 1]
          - *45
          - *46
          - *47
          - *48
          - *49
          - [*41, 0]
          - *42
          reached: 0
          exchanges: [*50, *22]
          endings: *34
          logs: {}
          state:
            clock: {start: 1798583214.8274755, length: 1.3633677959442139}
            changes:
            - table: *12
              row: ["12", "1", "1", ORD-100012, "8794118b-6fe1-42b4-84fc-1641d98bfa75", "2026-12-29 22:26:55.852639"]
              count: 1
            - table: *13
              row: ["112", "12", "1798583215"]
              count: 1
            - table: *4
              row: ["1", "0", "0", "2026-12-29 22:26:55.833113"]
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
          plan: {order: [B, A], pauses: []}
          fault: null
          steps:
          - *23
          - {slot: B, statement: {Sql: [['UPDATE `shop_product` SET `stock` = 0, `views` = 0, `updated` = ''2026-12-29 22:26:57.131300'' WHERE `shop_product`.`id` = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO `shop_order` (`product_id`, `buyer`, `number`, `token`, `created`) VALUES (1, 2, NULL, ''3067dd77-f6f2-4f89-960e-e2f161b98a8f'', ''2026-12-29 22:26:57.166272'') RETURNING `shop_order`.`id`', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["13"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE `shop_order` SET `number` = 'ORD-100013' WHERE `shop_order`.`id` = 13, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO `shop_payment` (`order_ref`, `epoch`) VALUES (13, 1798583217) RETURNING `shop_payment`.`id`', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["113"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *24
          - {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2026-12-29 22:26:57.131300'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *43
          events: *51
          trace: *52
          reached: 0
          exchanges: *53
          endings: *54
          logs: {}
          state:
            clock: {start: 1798583216.2951152, length: 1.4136114120483398}
            changes:
            - table: *12
              row: ["13", "1", "2", ORD-100013, "3067dd77-f6f2-4f89-960e-e2f161b98a8f", "2026-12-29 22:26:57.166272"]
              count: 1
            - table: *13
              row: ["113", "13", "1798583217"]
              count: 1
            - table: *4
              row: ["1", "0", "0", "2026-12-29 22:26:57.131300"]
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
            plan: &55 {order: [A, B], pauses: [*18]}
            fault: null
            steps:
            - *16
            - {slot: A, statement: {Sql: [['UPDATE `shop_product` SET `stock` = 0, `views` = 0, `updated` = ''2026-12-29 22:26:44.438667'' WHERE `shop_product`.`id` = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &56 {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['UPDATE `shop_product` SET `stock` = 0, `views` = 0, `updated` = ''2026-12-29 22:26:45.631386'' WHERE `shop_product`.`id` = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO `shop_order` (`product_id`, `buyer`, `number`, `token`, `created`) VALUES (1, 2, NULL, ''91f6686c-02f6-4ad2-9147-aafc6fa56ce7'', ''2026-12-29 22:26:45.711528'') RETURNING `shop_order`.`id`', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["7"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE `shop_order` SET `number` = 'ORD-100007' WHERE `shop_order`.`id` = 7, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO `shop_payment` (`order_ref`, `epoch`) VALUES (7, 1798583205) RETURNING `shop_payment`.`id`', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["107"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *30
            - {slot: A, statement: {Sql: [['INSERT INTO `shop_order` (`product_id`, `buyer`, `number`, `token`, `created`) VALUES (1, 1, NULL, ''0f2323b7-1180-4380-b96a-3816bf5ad678'', ''2026-12-29 22:26:46.176827'') RETURNING `shop_order`.`id`', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["8"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE `shop_order` SET `number` = 'ORD-100008' WHERE `shop_order`.`id` = 8, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO `shop_payment` (`order_ref`, `epoch`) VALUES (8, 1798583206) RETURNING `shop_payment`.`id`', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["108"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *17
            events: &57 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 1}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: A}]
            trace: &58
            - *35
            - [&65 {id: *6, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&66 {id: *25, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *26, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *27, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *28, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [{id: *18, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *19, position: 0, pauses_before: 1, is_uncontended: true}, 8]
            - [{id: *20, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            - [{id: *21, position: 0, pauses_before: 1, is_uncontended: true}, 10]
            - [&67 {id: *9, position: 0, pauses_before: 1, is_uncontended: true}, 11]
            reached: 1
            exchanges: &59 [*22, *29]
            endings: &60 {A: *11, B: *11}
            logs: {}
            state:
              clock: {start: 1798583203.9371495, length: 2.514608383178711}
              changes:
              - table: *12
                row: ["7", "1", "2", ORD-100007, "91f6686c-02f6-4ad2-9147-aafc6fa56ce7", "2026-12-29 22:26:45.711528"]
                count: 1
              - table: *12
                row: ["8", "1", "1", ORD-100008, "0f2323b7-1180-4380-b96a-3816bf5ad678", "2026-12-29 22:26:46.176827"]
                count: 1
              - table: *13
                row: ["107", "7", "1798583205"]
                count: 1
              - table: *13
                row: ["108", "8", "1798583206"]
                count: 1
              - table: *4
                row: ["1", "0", "0", "2026-12-29 22:26:44.438667"]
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
          - plan: *55
            fault: null
            steps:
            - *16
            - {slot: A, statement: {Sql: [['UPDATE `shop_product` SET `stock` = 0, `views` = 0, `updated` = ''2026-12-29 22:26:58.579084'' WHERE `shop_product`.`id` = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *56
            - {slot: B, statement: {Sql: [['UPDATE `shop_product` SET `stock` = 0, `views` = 0, `updated` = ''2026-12-29 22:26:59.223544'' WHERE `shop_product`.`id` = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO `shop_order` (`product_id`, `buyer`, `number`, `token`, `created`) VALUES (1, 2, NULL, ''893f3ed2-4fbc-4bf3-9852-b7c47a039fdf'', ''2026-12-29 22:26:59.253676'') RETURNING `shop_order`.`id`', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["14"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE `shop_order` SET `number` = 'ORD-100014' WHERE `shop_order`.`id` = 14, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO `shop_payment` (`order_ref`, `epoch`) VALUES (14, 1798583219) RETURNING `shop_payment`.`id`', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["114"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *30
            - {slot: A, statement: {Sql: [['INSERT INTO `shop_order` (`product_id`, `buyer`, `number`, `token`, `created`) VALUES (1, 1, NULL, ''6d582350-957d-49e3-9cfd-06adbd299086'', ''2026-12-29 22:26:59.384464'') RETURNING `shop_order`.`id`', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["15"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE `shop_order` SET `number` = 'ORD-100015' WHERE `shop_order`.`id` = 15, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO `shop_payment` (`order_ref`, `epoch`) VALUES (15, 1798583219) RETURNING `shop_payment`.`id`', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["115"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *17
            events: *57
            trace: *58
            reached: 1
            exchanges: *59
            endings: *60
            logs: {}
            state:
              clock: {start: 1798583217.8408763, length: 1.6364901065826416}
              changes:
              - table: *12
                row: ["14", "1", "2", ORD-100014, "893f3ed2-4fbc-4bf3-9852-b7c47a039fdf", "2026-12-29 22:26:59.253676"]
                count: 1
              - table: *12
                row: ["15", "1", "1", ORD-100015, "6d582350-957d-49e3-9cfd-06adbd299086", "2026-12-29 22:26:59.384464"]
                count: 1
              - table: *13
                row: ["114", "14", "1798583219"]
                count: 1
              - table: *13
                row: ["115", "15", "1798583219"]
                count: 1
              - table: *4
                row: ["1", "0", "0", "2026-12-29 22:26:58.579084"]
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
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*9]}
            fault: null
            steps:
            - *16
            - {slot: A, statement: {Sql: [['UPDATE `shop_product` SET `stock` = 0, `views` = 0, `updated` = ''2026-12-29 22:26:59.847547'' WHERE `shop_product`.`id` = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO `shop_order` (`product_id`, `buyer`, `number`, `token`, `created`) VALUES (1, 1, NULL, ''9bb0cae4-78f7-479c-8c1e-7c674a1fe330'', ''2026-12-29 22:26:59.859038'') RETURNING `shop_order`.`id`', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["16"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE `shop_order` SET `number` = 'ORD-100016' WHERE `shop_order`.`id` = 16, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO `shop_payment` (`order_ref`, `epoch`) VALUES (16, 1798583219) RETURNING `shop_payment`.`id`', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["116"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *17
            - *56
            - {slot: B, statement: {Sql: [['UPDATE `shop_product` SET `stock` = 0, `views` = 0, `updated` = ''2026-12-29 22:27:00.306781'' WHERE `shop_product`.`id` = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO `shop_order` (`product_id`, `buyer`, `number`, `token`, `created`) VALUES (1, 2, NULL, ''04743f23-1ca9-4ba3-86fc-89d4843398a3'', ''2026-12-29 22:27:00.385621'') RETURNING `shop_order`.`id`', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["17"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE `shop_order` SET `number` = 'ORD-100017' WHERE `shop_order`.`id` = 17, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO `shop_payment` (`order_ref`, `epoch`) VALUES (17, 1798583220) RETURNING `shop_payment`.`id`', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["117"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *30
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 6}, {Waited: 7}, {Answered: 5}, {Answered: 7}, {Ended: A}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
            trace:
            - *35
            - *61
            - *62
            - *63
            - *64
            - [*65, 6]
            - [*66, 7]
            - [*67, 5]
            - [{id: *26, position: 1, pauses_before: 1, is_uncontended: true}, 8]
            - [{id: *27, position: 1, pauses_before: 1, is_uncontended: true}, 9]
            - [{id: *28, position: 1, pauses_before: 1, is_uncontended: true}, 10]
            - [{id: *7, position: 1, pauses_before: 1, is_uncontended: true}, 11]
            reached: 1
            exchanges: *59
            endings: *60
            logs: {}
            state:
              clock: {start: 1798583219.5278668, length: 0.9248363971710205}
              changes:
              - table: *12
                row: ["16", "1", "1", ORD-100016, "9bb0cae4-78f7-479c-8c1e-7c674a1fe330", "2026-12-29 22:26:59.859038"]
                count: 1
              - table: *12
                row: ["17", "1", "2", ORD-100017, "04743f23-1ca9-4ba3-86fc-89d4843398a3", "2026-12-29 22:27:00.385621"]
                count: 1
              - table: *13
                row: ["116", "16", "1798583219"]
                count: 1
              - table: *13
                row: ["117", "17", "1798583220"]
                count: 1
              - table: *4
                row: ["1", "0", "0", "2026-12-29 22:27:00.306781"]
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
            plan: {order: [B, A], pauses: [*25]}
            fault: null
            steps:
            - *23
            - {slot: B, statement: {Sql: [['UPDATE `shop_product` SET `stock` = 0, `views` = 0, `updated` = ''2026-12-29 22:27:00.663011'' WHERE `shop_product`.`id` = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *68
            - {slot: A, statement: {Sql: [['UPDATE `shop_product` SET `stock` = 0, `views` = 0, `updated` = ''2026-12-29 22:27:01.321430'' WHERE `shop_product`.`id` = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO `shop_order` (`product_id`, `buyer`, `number`, `token`, `created`) VALUES (1, 1, NULL, ''6117b60b-d394-43d2-a65d-7d253d9917ab'', ''2026-12-29 22:27:01.336505'') RETURNING `shop_order`.`id`', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["18"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE `shop_order` SET `number` = 'ORD-100018' WHERE `shop_order`.`id` = 18, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO `shop_payment` (`order_ref`, `epoch`) VALUES (18, 1798583221) RETURNING `shop_payment`.`id`', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["118"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *43
            - {slot: B, statement: {Sql: [['INSERT INTO `shop_order` (`product_id`, `buyer`, `number`, `token`, `created`) VALUES (1, 2, NULL, ''3aebf5c2-b7ab-4e15-a27b-3a99a5d3d47b'', ''2026-12-29 22:27:01.403997'') RETURNING `shop_order`.`id`', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["19"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE `shop_order` SET `number` = 'ORD-100019' WHERE `shop_order`.`id` = 19, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO `shop_payment` (`order_ref`, `epoch`) VALUES (19, 1798583221) RETURNING `shop_payment`.`id`', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["119"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *24
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}, {Answered: 1}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
            trace:
            - *69
            - [&74 {id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&75 {id: *18, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *19, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *20, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *21, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [{id: *25, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *26, position: 0, pauses_before: 1, is_uncontended: true}, 8]
            - [{id: *27, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            - [{id: *28, position: 0, pauses_before: 1, is_uncontended: true}, 10]
            - [&76 {id: *7, position: 0, pauses_before: 1, is_uncontended: true}, 11]
            reached: 1
            exchanges: &77 [*29, *22]
            endings: *60
            logs: {}
            state:
              clock: {start: 1798583220.491321, length: 0.9349589347839355}
              changes:
              - table: *12
                row: ["18", "1", "1", ORD-100018, "6117b60b-d394-43d2-a65d-7d253d9917ab", "2026-12-29 22:27:01.336505"]
                count: 1
              - table: *12
                row: ["19", "1", "2", ORD-100019, "3aebf5c2-b7ab-4e15-a27b-3a99a5d3d47b", "2026-12-29 22:27:01.403997"]
                count: 1
              - table: *13
                row: ["118", "18", "1798583221"]
                count: 1
              - table: *13
                row: ["119", "19", "1798583221"]
                count: 1
              - table: *4
                row: ["1", "0", "0", "2026-12-29 22:27:00.663011"]
                count: 1
              - *14
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *15
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*7]}
            fault: null
            steps:
            - *23
            - {slot: B, statement: {Sql: [['UPDATE `shop_product` SET `stock` = 0, `views` = 0, `updated` = ''2026-12-29 22:27:01.654180'' WHERE `shop_product`.`id` = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO `shop_order` (`product_id`, `buyer`, `number`, `token`, `created`) VALUES (1, 2, NULL, ''362c8829-f888-4b6c-81d9-80e92f6585fe'', ''2026-12-29 22:27:01.662927'') RETURNING `shop_order`.`id`', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["20"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE `shop_order` SET `number` = 'ORD-100020' WHERE `shop_order`.`id` = 20, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['INSERT INTO `shop_payment` (`order_ref`, `epoch`) VALUES (20, 1798583221) RETURNING `shop_payment`.`id`', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["120"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *24
            - *68
            - {slot: A, statement: {Sql: [['UPDATE `shop_product` SET `stock` = 0, `views` = 0, `updated` = ''2026-12-29 22:27:01.984835'' WHERE `shop_product`.`id` = 1', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO `shop_order` (`product_id`, `buyer`, `number`, `token`, `created`) VALUES (1, 1, NULL, ''f2b8341d-7557-4b99-8249-8fe5b31058e5'', ''2026-12-29 22:27:02.049576'') RETURNING `shop_order`.`id`', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["21"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE `shop_order` SET `number` = 'ORD-100021' WHERE `shop_order`.`id` = 21, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['INSERT INTO `shop_payment` (`order_ref`, `epoch`) VALUES (21, 1798583222) RETURNING `shop_payment`.`id`', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["121"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *43
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 6}, {Waited: 7}, {Answered: 5}, {Answered: 7}, {Ended: B}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: A}]
            trace:
            - *69
            - *70
            - *71
            - *72
            - *73
            - [*74, 6]
            - [*75, 7]
            - [*76, 5]
            - [{id: *19, position: 1, pauses_before: 1, is_uncontended: true}, 8]
            - [{id: *20, position: 1, pauses_before: 1, is_uncontended: true}, 9]
            - [{id: *21, position: 1, pauses_before: 1, is_uncontended: true}, 10]
            - [{id: *9, position: 1, pauses_before: 1, is_uncontended: true}, 11]
            reached: 1
            exchanges: *77
            endings: *60
            logs: {}
            state:
              clock: {start: 1798583221.4558072, length: 0.6315703392028809}
              changes:
              - table: *12
                row: ["20", "1", "2", ORD-100020, "362c8829-f888-4b6c-81d9-80e92f6585fe", "2026-12-29 22:27:01.662927"]
                count: 1
              - table: *12
                row: ["21", "1", "1", ORD-100021, f2b8341d-7557-4b99-8249-8fe5b31058e5, "2026-12-29 22:27:02.049576"]
                count: 1
              - table: *13
                row: ["120", "20", "1798583221"]
                count: 1
              - table: *13
                row: ["121", "21", "1798583222"]
                count: 1
              - table: *4
                row: ["1", "0", "0", "2026-12-29 22:27:01.984835"]
                count: 1
              - *14
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *15
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 4
      - Reference:
          plan: {order: [A], pauses: []}
          fault: null
          steps:
          - *16
          - {slot: A, statement: {Sql: [['UPDATE `shop_product` SET `stock` = 0, `views` = 0, `updated` = ''2026-12-29 22:27:12.156089'' WHERE `shop_product`.`id` = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO `shop_order` (`product_id`, `buyer`, `number`, `token`, `created`) VALUES (1, 1, NULL, ''07e916b9-08db-4f23-8408-2bc19384047e'', ''2026-12-29 22:27:12.160884'') RETURNING `shop_order`.`id`', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["42"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE `shop_order` SET `number` = 'ORD-100042' WHERE `shop_order`.`id` = 42, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO `shop_payment` (`order_ref`, `epoch`) VALUES (42, 1798583232) RETURNING `shop_payment`.`id`', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["142"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *17
          events: *78
          trace: *79
          reached: 0
          exchanges: *80
          endings: *81
          logs: {}
          state:
            clock: {start: 1798583231.9314687, length: 0.2646012306213379}
            changes:
            - table: *12
              row: ["42", "1", "1", ORD-100042, "07e916b9-08db-4f23-8408-2bc19384047e", "2026-12-29 22:27:12.160884"]
              count: 1
            - table: *13
              row: ["142", "42", "1798583232"]
              count: 1
            - table: *4
              row: ["1", "0", "0", "2026-12-29 22:27:12.156089"]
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
          plan: {order: [A, B], pauses: []}
          fault: null
          steps:
          - *16
          - {slot: A, statement: {Sql: [['UPDATE `shop_product` SET `stock` = 0, `views` = 0, `updated` = ''2026-12-29 22:27:12.463091'' WHERE `shop_product`.`id` = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO `shop_order` (`product_id`, `buyer`, `number`, `token`, `created`) VALUES (1, 1, NULL, ''5c3ad9cf-a690-48f1-9d9b-90b57a138b5f'', ''2026-12-29 22:27:12.466167'') RETURNING `shop_order`.`id`', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["43"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE `shop_order` SET `number` = 'ORD-100043' WHERE `shop_order`.`id` = 43, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['INSERT INTO `shop_payment` (`order_ref`, `epoch`) VALUES (43, 1798583232) RETURNING `shop_payment`.`id`', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["143"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *17
          - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2026-12-29 22:27:12.463091'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *30
          events: *31
          trace: *32
          reached: 0
          exchanges: *33
          endings: *34
          logs: {}
          state:
            clock: {start: 1798583232.228699, length: 0.4660301208496094}
            changes:
            - table: *12
              row: ["43", "1", "1", ORD-100043, "5c3ad9cf-a690-48f1-9d9b-90b57a138b5f", "2026-12-29 22:27:12.466167"]
              count: 1
            - table: *13
              row: ["143", "43", "1798583232"]
              count: 1
            - table: *4
              row: ["1", "0", "0", "2026-12-29 22:27:12.463091"]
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
          plan: {order: [B], pauses: []}
          fault: null
          steps:
          - *23
          - {slot: B, statement: {Sql: [['UPDATE `shop_product` SET `stock` = 0, `views` = 0, `updated` = ''2026-12-29 22:27:12.887464'' WHERE `shop_product`.`id` = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO `shop_order` (`product_id`, `buyer`, `number`, `token`, `created`) VALUES (1, 2, NULL, ''04728a17-c7e6-4e02-a1cc-d74bc401f05d'', ''2026-12-29 22:27:12.899408'') RETURNING `shop_order`.`id`', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["44"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE `shop_order` SET `number` = 'ORD-100044' WHERE `shop_order`.`id` = 44, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO `shop_payment` (`order_ref`, `epoch`) VALUES (44, 1798583232) RETURNING `shop_payment`.`id`', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["144"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *24
          events: *82
          trace: *83
          reached: 0
          exchanges: *84
          endings: *85
          logs: {}
          state:
            clock: {start: 1798583232.720394, length: 0.20887160301208496}
            changes:
            - table: *12
              row: ["44", "1", "2", ORD-100044, "04728a17-c7e6-4e02-a1cc-d74bc401f05d", "2026-12-29 22:27:12.899408"]
              count: 1
            - table: *13
              row: ["144", "44", "1798583232"]
              count: 1
            - table: *4
              row: ["1", "0", "0", "2026-12-29 22:27:12.887464"]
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
          plan: {order: [B, A], pauses: []}
          fault: null
          steps:
          - *23
          - {slot: B, statement: {Sql: [['UPDATE `shop_product` SET `stock` = 0, `views` = 0, `updated` = ''2026-12-29 22:27:13.131774'' WHERE `shop_product`.`id` = 1', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO `shop_order` (`product_id`, `buyer`, `number`, `token`, `created`) VALUES (1, 2, NULL, ''ef1ff7b6-4ad8-438f-8d1a-8b97e10521a0'', ''2026-12-29 22:27:13.136641'') RETURNING `shop_order`.`id`', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["45"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE `shop_order` SET `number` = 'ORD-100045' WHERE `shop_order`.`id` = 45, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['INSERT INTO `shop_payment` (`order_ref`, `epoch`) VALUES (45, 1798583233) RETURNING `shop_payment`.`id`', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["145"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *24
          - {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id, stock, views, updated], first: ["1", "0", "0", "'2026-12-29 22:27:13.131774'"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *43
          events: *51
          trace: *52
          reached: 0
          exchanges: *53
          endings: *54
          logs: {}
          state:
            clock: {start: 1798583232.9604113, length: 0.2795259952545166}
            changes:
            - table: *12
              row: ["45", "1", "2", ORD-100045, ef1ff7b6-4ad8-438f-8d1a-8b97e10521a0, "2026-12-29 22:27:13.136641"]
              count: 1
            - table: *13
              row: ["145", "45", "1798583233"]
              count: 1
            - table: *4
              row: ["1", "0", "0", "2026-12-29 22:27:13.131774"]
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
          traces: [[{actor: A, label: 157521163, occurrence: 0}, [&87 {file: dj.py, line: 165, function: save, is_package: false}, &86 {file: dj.py, line: 389, function: purchase, is_package: false}]], [{actor: A, label: 3263128403, occurrence: 0}, [&88 {file: dj.py, line: 169, function: save, is_package: false}, *86]]]
          naming_table: [[157521163, *87], [3263128403, *88]]
        fix: {Tried: [{ForUpdate: 157521163}, {Verified: {schedules: 10, errors: []}}]}
  unchecked: []
  aborted: null
