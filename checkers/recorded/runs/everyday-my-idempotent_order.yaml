Checked:
  testbed: {versions: [MariaDB 10.11.14, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, bottleneck: null, refusals: null}
  catalog:
    tables: [django_migrations, django_session, shop_audit, shop_like, shop_order, shop_product, shop_trial]
    indirect: []
    routines: []
    committing: []
    compound: []
    notifying: []
    triggered: []
    deferred: {}
    unique: {django_migrations: ["1:id"], django_session: ["1:session_key"], shop_audit: ["1:id"], shop_like: ["1:id", "2:product_id"], shop_order: ["1:id", "2:key"], shop_product: ["1:id", "2:sku"], shop_trial: ["1:id"]}
    cascading: []
    neighbours: {shop_like: [shop_product], shop_product: [shop_like]}
    is_mutable: false
  recording: {requests: 1, writing: 1, merged: 0, filtered: 0, checked: [POST /idempotent_order], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/idempotent_order"
    headers: [[host, !bytes "127.0.0.1:16347"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps:
      - &3 {slot: A, statement: &7 {Sql: [['SELECT `shop_product`.`id`, `shop_product`.`sku`, `shop_product`.`price`, `shop_product`.`views`, `shop_product`.`listed` FROM `shop_product` WHERE `shop_product`.`sku` = ''mug'' LIMIT 21', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &8 {Rows: {columns: [id, sku, price, views, listed], first: ["1", "'mug'", "30", "0", "1"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - {slot: A, statement: &4 {Sql: [['INSERT INTO `shop_order` (`key`, `price`) VALUES (''checkout-1'', 30) RETURNING `shop_order`.`id`', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Rows: {columns: [id], first: ["1"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - {slot: A, statement: &5 {Sql: [[INSERT INTO `shop_audit` (`text`) VALUES ('ordered') RETURNING `shop_audit`.`id`, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &6 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace: [[{id: &9 {actor: A, label: 2801214043, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: &10 {actor: A, label: 3696424028, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: &11 {actor: A, label: 3085953471, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 2], [{id: &12 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 3]]
      reached: 0
      exchanges: [{slot: A, request: POST /idempotent_order, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"order\": 1, \"replayed\": false}"}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes:
        - {table: &14 {name: shop_audit, columns: [&2 {name: id, is_key: true, data_type: int, is_generated: false}, {name: text, is_key: false, data_type: longtext, is_generated: false}], quoted: "`locklab`.`shop_audit`", is_view: false}, row: ["1", ordered], count: 1}
        - table: &15
            name: shop_order
            columns: [*2, {name: key, is_key: false, data_type: varchar, is_generated: false}, {name: price, is_key: false, data_type: int, is_generated: false}]
            quoted: "`locklab`.`shop_order`"
            is_view: false
          row: ["1", checkout-1, "30"]
          count: 1
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - operations: [[POST /idempotent_order, POST /idempotent_order], false]
    progress: {coverage: {run: [2, 0], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &22 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - *3
        - {slot: A, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["103"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *5, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["3"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *6
        - &23 {slot: B, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &24 {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &16 {Error: {message: Duplicate entry 'checkout-1' for key 'key', conflict: Constraint}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &25 {slot: B, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &17 {Sql: [['SELECT `shop_order`.`id`, `shop_order`.`key`, `shop_order`.`price` FROM `shop_order` WHERE `shop_order`.`key` = ''checkout-1'' LIMIT 21', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id, key, price], first: ["103", "'checkout-1'", "30"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &26 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}]
        trace: &27
        - &28 [{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &29 [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &18 {actor: B, label: 2801214043, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &19 {actor: B, label: 3696424028, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: &30 {actor: B, label: 2093668477, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: &31 {actor: B, label: 135900001, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: [{slot: A, request: POST /idempotent_order, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"order\": 103, \"replayed\": false}"}, {slot: B, request: POST /idempotent_order, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"order\": 103, \"replayed\": true}"}]
        endings: &20 {A: &13 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *13}
        logs: {}
        state:
          clock: {start: 1798775067.7920003, length: 0.8014922142028809}
          changes:
          - {table: *14, row: ["3", ordered], count: 1}
          - table: *15
            row: ["103", checkout-1, "30"]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &21 [15170, 19661, 20747, 23932, 32873, 33215, 34765, 34767, 38377, 40113, 40601, 40615, 41167, 41639, 41865, 42121, 42403, 43395, 44535, 44843, 46645, 46721]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: *7, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *8, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["105"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *5, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["4"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *16, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *17, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id, key, price], first: ["105", "'checkout-1'", "30"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}]
        trace:
        - [{id: *18, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *19, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: {actor: B, label: 3085953471, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: {actor: B, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *9, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *10, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: {actor: A, label: 2093668477, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: {actor: A, label: 135900001, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: [{slot: B, request: POST /idempotent_order, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"order\": 105, \"replayed\": false}"}, {slot: A, request: POST /idempotent_order, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"order\": 105, \"replayed\": true}"}]
        endings: *20
        logs: {}
        state:
          clock: {start: 1798775068.6491828, length: 1.0363235473632812}
          changes:
          - {table: *14, row: ["4", ordered], count: 1}
          - table: *15
            row: ["105", checkout-1, "30"]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *21
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *22
          fault: null
          steps:
          - *3
          - {slot: A, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["109"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *5, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["6"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *6
          - *23
          - *24
          - *25
          - {slot: B, statement: *17, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id, key, price], first: ["109", "'checkout-1'", "30"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *26
          trace: *27
          reached: 0
          exchanges: [{slot: A, request: POST /idempotent_order, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"order\": 109, \"replayed\": false}"}, {slot: B, request: POST /idempotent_order, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"order\": 109, \"replayed\": true}"}]
          endings: *20
          logs: {}
          state:
            clock: {start: 1798775071.1731725, length: 1.167543888092041}
            changes:
            - {table: *14, row: ["6", ordered], count: 1}
            - table: *15
              row: ["109", checkout-1, "30"]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*11], swaps_workers: false}
            fault: null
            steps:
            - *3
            - {slot: A, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["107"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *5, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["5"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *23
            - *24
            - *6
            - *25
            - {slot: B, statement: *17, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id, key, price], first: ["107", "'checkout-1'", "30"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Waited: 4}, {Answered: 2}, {Answered: 5}, {Answered: 4}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Ended: B}]
            trace:
            - *28
            - *29
            - [{id: *18, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *19, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [{id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            - [{id: *30, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: *31, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: [{slot: A, request: POST /idempotent_order, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"order\": 107, \"replayed\": false}"}, {slot: B, request: POST /idempotent_order, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"order\": 107, \"replayed\": true}"}]
            endings: *20
            logs: {}
            state:
              clock: {start: 1798775069.8814425, length: 1.1559069156646729}
              changes:
              - {table: *14, row: ["5", ordered], count: 1}
              - table: *15
                row: ["107", checkout-1, "30"]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *21
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 2
    follow_ups: []
  unchecked: []
  independent: []
  aborted: null
