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
  recording: {requests: 1, writing: 1, merged: 0, filtered: 0, checked: [POST /upsert], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/upsert"
    headers: [[host, !bytes "127.0.0.1:18981"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps:
      - &1 {slot: A, statement: &4 {Sql: [['SELECT `shop_product`.`id`, `shop_product`.`sku`, `shop_product`.`price`, `shop_product`.`views`, `shop_product`.`listed` FROM `shop_product` WHERE `shop_product`.`sku` = ''cap'' LIMIT 21 FOR UPDATE', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &12 {Rows: {columns: &5 [id, sku, price, views, listed], first: [], count: 0}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - {slot: A, statement: &2 {Sql: [['INSERT INTO `shop_product` (`sku`, `price`, `views`, `listed`) VALUES (''cap'', 9, 0, 1) RETURNING `shop_product`.`id`', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["2"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &3 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace: [[{id: &6 {actor: A, label: 1501793741, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: &7 {actor: A, label: 1992471899, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: &8 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
      reached: 0
      exchanges: [&9 {slot: A, request: POST /upsert, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"sku\": \"cap\"}"}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: [{table: &11 {name: shop_product, columns: [{name: id, is_key: true, data_type: int, is_generated: false}, {name: sku, is_key: false, data_type: varchar, is_generated: false}, {name: price, is_key: false, data_type: int, is_generated: false}, {name: views, is_key: false, data_type: int, is_generated: false}, {name: listed, is_key: false, data_type: tinyint, is_generated: false}], quoted: "`locklab`.`shop_product`", is_view: false}, row: ["2", cap, "9", "0", "1"], count: 1}]
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - operations: [[POST /upsert, POST /upsert], false]
    progress: {coverage: {run: [2, 2], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &31 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - *1
        - {slot: A, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["4"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *3
        - {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *5, first: ["4", "'cap'", "9", "0", "1"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[UPDATE `shop_product` SET `price` = 9 WHERE `shop_product`.`id` = 4, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &13 {Written: {matched: 1, changed: 0}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &25 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &32 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &33
        - &26 [{id: *6, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &35 [{id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &14 {actor: B, label: 1501793741, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: &38 {actor: B, label: 4091157245, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &15 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &34 [*9, {slot: B, request: POST /upsert, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"sku\": \"cap\"}"}]
        endings: &16 {A: &10 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *10}
        logs: {}
        state:
          clock: {start: 1798775016.2845352, length: 1.5632257461547852}
          changes: [{table: *11, row: ["4", cap, "9", "0", "1"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &17 [22809, 24807, 26369, 26441, 33059, 34009, 35299, 36067, 37053, 37301, 37605, 37659, 38005, 38455, 39429, 41351, 42127, 43393, 45555, 46169, 46201, 46321]
          delay_queues: []
          has_unread_keys: false
      - plan: &18 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &19 {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *12, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["5"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &20 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *5, first: ["5", "'cap'", "9", "0", "1"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[UPDATE `shop_product` SET `price` = 9 WHERE `shop_product`.`id` = 5, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *13, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &21 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &22 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace: &23
        - [{id: *14, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: &27 {actor: B, label: 1992471899, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *15, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *6, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: &28 {actor: A, label: 4091157245, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *8, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &24 [&30 {slot: B, request: POST /upsert, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"sku\": \"cap\"}"}, &29 {slot: A, request: POST /upsert, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"sku\": \"cap\"}"}]
        endings: *16
        logs: {}
        state:
          clock: {start: 1798775018.136744, length: 3.2241368293762207}
          changes: [{table: *11, row: ["5", cap, "9", "0", "1"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *17
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *18
          fault: null
          steps:
          - *19
          - {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["8"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *20
          - {slot: A, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *5, first: ["8", "'cap'", "9", "0", "1"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[UPDATE `shop_product` SET `price` = 9 WHERE `shop_product`.`id` = 8, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *13, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *21
          events: *22
          trace: *23
          reached: 0
          exchanges: *24
          endings: *16
          logs: {}
          state:
            clock: {start: 1798775024.765784, length: 3.018707275390625}
            changes: [{table: *11, row: ["8", cap, "9", "0", "1"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *17
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*7], swaps_workers: false}
            fault: null
            steps:
            - *1
            - &42 {slot: A, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &40 {Error: {message: Duplicate entry 'cap' for key 'sku', conflict: Constraint}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &39 {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *12, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["6"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *25
            - &43 {slot: A, statement: {Sql: [[ROLLBACK TO SAVEPOINT `s140082453796544_x1`, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: *5, first: ["6", "'cap'", "9", "0", "1"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE `shop_product` SET `price` = 9 WHERE `shop_product`.`id` = 6, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *13, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *3
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 1}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: A}]
            trace:
            - *26
            - &41 [&36 {id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - &44 [{id: *27, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *15, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *7, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: &47 {actor: A, label: 2904634458, occurrence: 0}, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            - [{id: &48 {actor: A, label: 1501793741, occurrence: 1}, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: *28, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            - [&37 {id: *8, position: 0, pauses_before: 1, is_uncontended: true}, 8]
            reached: 1
            exchanges: &49 [*29, *30]
            endings: *16
            logs: {}
            state:
              clock: {start: 1798775021.7724137, length: 2.832590341567993}
              changes: [{table: *11, row: ["6", cap, "9", "0", "1"], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Reference:
          plan: *31
          fault: null
          steps:
          - *1
          - {slot: A, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["10"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *3
          - {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *5, first: ["10", "'cap'", "9", "0", "1"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[UPDATE `shop_product` SET `price` = 9 WHERE `shop_product`.`id` = 10, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *13, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *25
          events: *32
          trace: *33
          reached: 0
          exchanges: *34
          endings: *16
          logs: {}
          state:
            clock: {start: 1798775031.0438142, length: 2.0130770206451416}
            changes: [{table: *11, row: ["10", cap, "9", "0", "1"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *17
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*8], swaps_workers: false}
            fault: null
            steps:
            - *1
            - {slot: A, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["9"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *3
            - {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *5, first: ["9", "'cap'", "9", "0", "1"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE `shop_product` SET `price` = 9 WHERE `shop_product`.`id` = 9, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *13, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *25
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Waited: 3}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Ended: B}]
            trace:
            - *26
            - *35
            - [*36, 3]
            - [*37, 2]
            - [{id: *38, position: 1, pauses_before: 1, is_uncontended: true}, 4]
            - [{id: *15, position: 1, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: *34
            endings: *16
            logs: {}
            state:
              clock: {start: 1798775028.1538053, length: 2.61506724357605}
              changes: [{table: *11, row: ["9", cap, "9", "0", "1"], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*7, *27], swaps_workers: false}
            fault: null
            steps:
            - *1
            - {slot: A, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["11"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *39
            - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *40, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *3
            - {slot: B, statement: {Sql: [[ROLLBACK TO SAVEPOINT `s139864867600064_x1`, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: *5, first: ["11", "'cap'", "9", "0", "1"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[UPDATE `shop_product` SET `price` = 9 WHERE `shop_product`.`id` = 11, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *13, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *25
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Answered: 4}, {Ended: A}, {Answered: 3}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}]
            trace:
            - *26
            - *41
            - &45 [{id: *7, position: 0, pauses_before: 2, is_uncontended: false}, 1]
            - [{id: *8, position: 0, pauses_before: 2, is_uncontended: false}, 4]
            - [{id: *27, position: 1, pauses_before: 2, is_uncontended: true}, 3]
            - [{id: {actor: B, label: 2904634458, occurrence: 0}, position: 1, pauses_before: 2, is_uncontended: true}, 5]
            - [{id: {actor: B, label: 1501793741, occurrence: 1}, position: 1, pauses_before: 2, is_uncontended: true}, 6]
            - [{id: *38, position: 1, pauses_before: 2, is_uncontended: true}, 7]
            - [&46 {id: *15, position: 1, pauses_before: 2, is_uncontended: true}, 8]
            reached: 2
            exchanges: *34
            endings: *16
            logs: {}
            state:
              clock: {start: 1798775033.3464327, length: 2.4152839183807373}
              changes: [{table: *11, row: ["11", cap, "9", "0", "1"], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*7, *15], swaps_workers: false}
            fault: null
            steps:
            - *1
            - *42
            - *39
            - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["13"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *25
            - *43
            - {slot: A, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: *5, first: ["13", "'cap'", "9", "0", "1"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[UPDATE `shop_product` SET `price` = 9 WHERE `shop_product`.`id` = 13, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *13, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *3
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {Waited: 1}, {Answered: 4}, {Answered: 1}, {Ended: B}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: A}]
            trace:
            - *26
            - *41
            - *44
            - *45
            - [*46, 4]
            - [{id: *47, position: 0, pauses_before: 2, is_uncontended: true}, 5]
            - [{id: *48, position: 0, pauses_before: 2, is_uncontended: true}, 6]
            - [{id: *28, position: 0, pauses_before: 2, is_uncontended: true}, 7]
            - [{id: *8, position: 0, pauses_before: 2, is_uncontended: true}, 8]
            reached: 2
            exchanges: *49
            endings: *16
            logs: {}
            state:
              clock: {start: 1798775036.107926, length: 1.7493209838867188}
              changes: [{table: *11, row: ["13", cap, "9", "0", "1"], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: []
  unchecked: []
  independent: []
  aborted: null
