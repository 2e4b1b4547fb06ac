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
  recording: {requests: 1, writing: 1, merged: 0, filtered: 0, checked: [POST /toggle_like], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/toggle_like"
    headers: [[host, !bytes "127.0.0.1:14374"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: &21 {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps:
      - &1 {slot: A, statement: &5 {Sql: [['SELECT `shop_product`.`id`, `shop_product`.`sku`, `shop_product`.`price`, `shop_product`.`views`, `shop_product`.`listed` FROM `shop_product` WHERE `shop_product`.`sku` = ''mug'' LIMIT 21 FOR UPDATE', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &6 {Rows: {columns: [id, sku, price, views, listed], first: ["1", "'mug'", "30", "0", "1"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &2 {slot: A, statement: &7 {Sql: [['SELECT `shop_like`.`id`, `shop_like`.`product_id` FROM `shop_like` WHERE `shop_like`.`product_id` = 1 LIMIT 21', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &14 {Rows: {columns: [id, product_id], first: [], count: 0}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - {slot: A, statement: &3 {Sql: [[INSERT INTO `shop_like` (`product_id`) VALUES (1) RETURNING `shop_like`.`id`, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["1"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &4 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace: &22 [[{id: &8 {actor: A, label: 1501793741, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: &9 {actor: A, label: 944010521, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: &10 {actor: A, label: 4024825149, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 2], [{id: &11 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 3]]
      reached: 0
      exchanges: &23 [&12 {slot: A, request: POST /toggle_like, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"liked\": true}"}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: [{table: &24 {name: shop_like, columns: [{name: id, is_key: true, data_type: int, is_generated: false}, {name: product_id, is_key: false, data_type: int, is_generated: false}], quoted: "`locklab`.`shop_like`", is_view: false}, row: ["1", "1"], count: 1}]
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - operations: [[POST /toggle_like, POST /toggle_like], false]
    progress: {coverage: {run: [3, 0], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - *1
        - *2
        - {slot: A, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["3"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *4
        - &25 {slot: B, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id, product_id], first: ["3", "1"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[DELETE FROM `shop_like` WHERE `shop_like`.`id` IN (3), []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &15 {Written: {matched: 1, changed: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &26 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}]
        trace:
        - &27 [{id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &28 [{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &16 {actor: B, label: 1501793741, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &17 {actor: B, label: 944010521, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: &29 {actor: B, label: 3905393849, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: &18 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: &30 [*12, {slot: B, request: POST /toggle_like, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"liked\": false}"}]
        endings: &19 {A: &13 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *13}
        logs: {}
        state:
          clock: {start: 1798775016.6762445, length: 2.241037368774414}
          changes: []
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &20 [14863, 18276, 25350, 28803, 32803, 35045, 36821, 37965, 38269, 39195, 39543, 40167, 41257, 41407, 41521, 41933, 43103, 43977, 44195, 44993, 45105, 46379]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: *5, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *6, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *7, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *14, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["4"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id, product_id], first: ["4", "1"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[DELETE FROM `shop_like` WHERE `shop_like`.`id` IN (4), []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *15, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}]
        trace:
        - [{id: *16, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *17, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: {actor: B, label: 4024825149, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *18, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *8, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *9, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: {actor: A, label: 3905393849, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: *11, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: [{slot: B, request: POST /toggle_like, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"liked\": true}"}, {slot: A, request: POST /toggle_like, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"liked\": false}"}]
        endings: *19
        logs: {}
        state:
          clock: {start: 1798775019.0921721, length: 3.2980592250823975}
          changes: []
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *20
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *21
          fault: null
          steps:
          - *1
          - *2
          - {slot: A, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["5"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *4
          events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}]
          trace: *22
          reached: 0
          exchanges: *23
          endings: {A: *13}
          logs: {}
          state:
            clock: {start: 1798775022.6001718, length: 1.7085716724395752}
            changes: [{table: *24, row: ["5", "1"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *20
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*10], swaps_workers: false}
            fault: null
            steps:
            - *1
            - *2
            - {slot: A, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["6"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *25
            - *4
            - {slot: B, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id, product_id], first: ["6", "1"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[DELETE FROM `shop_like` WHERE `shop_like`.`id` IN (6), []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *15, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *26
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Waited: 3}, {Answered: 2}, {Answered: 4}, {Answered: 3}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}]
            trace:
            - *27
            - *28
            - [{id: *16, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *10, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [{id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            - [{id: *17, position: 1, pauses_before: 1, is_uncontended: true}, 5]
            - [{id: *29, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: *18, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: *30
            endings: *19
            logs: {}
            state:
              clock: {start: 1798775024.8288355, length: 2.9562478065490723}
              changes: []
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 3
    follow_ups: []
  unchecked: []
  independent: []
  aborted: null
