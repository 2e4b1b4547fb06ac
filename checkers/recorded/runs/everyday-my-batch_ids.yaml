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
  recording: {requests: 1, writing: 1, merged: 0, filtered: 0, checked: [POST /batch_ids], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/batch_ids"
    headers: [[host, !bytes "127.0.0.1:13449"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps:
      - &5 {slot: A, statement: &9 {Sql: [['SELECT `shop_trial`.`id`, `shop_trial`.`ended_at` FROM `shop_trial` WHERE `shop_trial`.`ended_at` IS NULL ORDER BY `shop_trial`.`id` ASC', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &22 {Rows: {columns: [id, ended_at], first: ["1", 'NULL'], count: 3}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - {slot: A, statement: {Sql: [['UPDATE `shop_trial` SET `ended_at` = ''2027-01-01 03:46:59.834213'' WHERE (`shop_trial`.`ended_at` IS NULL AND `shop_trial`.`id` = 1) ORDER BY `shop_trial`.`id` ASC', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - {slot: A, statement: &6 {Sql: [[INSERT INTO `shop_audit` (`text`) VALUES ('trial 1 ended') RETURNING `shop_audit`.`id`, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["1"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - {slot: A, statement: {Sql: [['UPDATE `shop_trial` SET `ended_at` = ''2027-01-01 03:46:59.856236'' WHERE (`shop_trial`.`ended_at` IS NULL AND `shop_trial`.`id` = 2) ORDER BY `shop_trial`.`id` ASC', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - {slot: A, statement: &7 {Sql: [[INSERT INTO `shop_audit` (`text`) VALUES ('trial 2 ended') RETURNING `shop_audit`.`id`, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["2"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - {slot: A, statement: {Sql: [['UPDATE `shop_trial` SET `ended_at` = ''2027-01-01 03:46:59.872454'' WHERE (`shop_trial`.`ended_at` IS NULL AND `shop_trial`.`id` = 3) ORDER BY `shop_trial`.`id` ASC', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - {slot: A, statement: &8 {Sql: [[INSERT INTO `shop_audit` (`text`) VALUES ('trial 3 ended') RETURNING `shop_audit`.`id`, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["3"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace:
      - [{id: &10 {actor: A, label: 442367488, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0]
      - [{id: &11 {actor: A, label: 332244914, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1]
      - [{id: &12 {actor: A, label: 3085953471, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 2]
      - [{id: &13 {actor: A, label: 332244914, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: true}, 3]
      - [{id: &14 {actor: A, label: 3085953471, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: true}, 4]
      - [{id: &15 {actor: A, label: 332244914, occurrence: 2}, position: 0, pauses_before: 0, is_uncontended: true}, 5]
      - [{id: &16 {actor: A, label: 3085953471, occurrence: 2}, position: 0, pauses_before: 0, is_uncontended: true}, 6]
      reached: 0
      exchanges: [&17 {slot: A, request: POST /batch_ids, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"expired\": [1, 2, 3]}"}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes:
        - table: &2 {name: shop_audit, columns: [&3 {name: id, is_key: true, data_type: int, is_generated: false}, {name: text, is_key: false, data_type: longtext, is_generated: false}], quoted: "`locklab`.`shop_audit`", is_view: false}
          row: ["1", trial 1 ended]
          count: 1
        - table: *2
          row: ["2", trial 2 ended]
          count: 1
        - table: *2
          row: ["3", trial 3 ended]
          count: 1
        - table: &4 {name: shop_trial, columns: [*3, {name: ended_at, is_key: false, data_type: datetime, is_generated: false}], quoted: "`locklab`.`shop_trial`", is_view: false}
          row: ["1", "2027-01-01 03:46:59.834213"]
          count: 1
        - &19 {table: *4, row: ["1", null], count: -1}
        - table: *4
          row: ["2", "2027-01-01 03:46:59.856236"]
          count: 1
        - &20 {table: *4, row: ["2", null], count: -1}
        - table: *4
          row: ["3", "2027-01-01 03:46:59.872454"]
          count: 1
        - &21 {table: *4, row: ["3", null], count: -1}
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - operations: [[POST /batch_ids, POST /batch_ids], false]
    progress: {coverage: {run: [6, 2], missed: [0, 0], pending: [0, 16]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &52 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - *5
        - {slot: A, statement: {Sql: [['UPDATE `shop_trial` SET `ended_at` = ''2027-01-01 03:47:04.549218'' WHERE (`shop_trial`.`ended_at` IS NULL AND `shop_trial`.`id` = 1) ORDER BY `shop_trial`.`id` ASC', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["7"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['UPDATE `shop_trial` SET `ended_at` = ''2027-01-01 03:47:04.604559'' WHERE (`shop_trial`.`ended_at` IS NULL AND `shop_trial`.`id` = 2) ORDER BY `shop_trial`.`id` ASC', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *7, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["8"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [['UPDATE `shop_trial` SET `ended_at` = ''2027-01-01 03:47:04.617915'' WHERE (`shop_trial`.`ended_at` IS NULL AND `shop_trial`.`id` = 3) ORDER BY `shop_trial`.`id` ASC', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *8, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["9"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &53 {slot: B, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &23 {Rows: {columns: [id, ended_at], first: [], count: 0}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &54 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}, {Answered: 7}, {Ended: B}]
        trace: &55
        - &34 [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &43 [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &44 [{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &57 [{id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &58 [{id: *14, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - &59 [{id: *15, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [{id: *16, position: 0, pauses_before: 0, is_uncontended: false}, 6]
        - [{id: &24 {actor: B, label: 442367488, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: &56 [*17, {slot: B, request: POST /batch_ids, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"expired\": []}"}]
        endings: &25 {A: &18 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *18}
        logs: {}
        state:
          clock: {start: 1798775224.2442288, length: 0.5876865386962891}
          changes:
          - table: *2
            row: ["7", trial 1 ended]
            count: 1
          - table: *2
            row: ["8", trial 2 ended]
            count: 1
          - table: *2
            row: ["9", trial 3 ended]
            count: 1
          - table: *4
            row: ["1", "2027-01-01 03:47:04.549218"]
            count: 1
          - *19
          - table: *4
            row: ["2", "2027-01-01 03:47:04.604559"]
            count: 1
          - *20
          - table: *4
            row: ["3", "2027-01-01 03:47:04.617915"]
            count: 1
          - *21
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &26 [13010, 20267, 23665, 28710, 35427, 35845, 36135, 37163, 37453, 37547, 37577, 38153, 40437, 41555, 42639, 43003, 44177, 44351, 45459, 45701, 45953, 46521]
          delay_queues: []
          has_unread_keys: false
      - plan: &27 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &28 {slot: B, statement: *9, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *22, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['UPDATE `shop_trial` SET `ended_at` = ''2027-01-01 03:47:05.093684'' WHERE (`shop_trial`.`ended_at` IS NULL AND `shop_trial`.`id` = 1) ORDER BY `shop_trial`.`id` ASC', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["10"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['UPDATE `shop_trial` SET `ended_at` = ''2027-01-01 03:47:05.120215'' WHERE (`shop_trial`.`ended_at` IS NULL AND `shop_trial`.`id` = 2) ORDER BY `shop_trial`.`id` ASC', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *7, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["11"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['UPDATE `shop_trial` SET `ended_at` = ''2027-01-01 03:47:05.140289'' WHERE (`shop_trial`.`ended_at` IS NULL AND `shop_trial`.`id` = 3) ORDER BY `shop_trial`.`id` ASC', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *8, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["12"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &29 {slot: A, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *23, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &30 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 7}, {Ended: A}]
        trace: &31
        - [{id: *24, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: &35 {actor: B, label: 332244914, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &36 {actor: B, label: 3085953471, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &37 {actor: B, label: 332244914, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &38 {actor: B, label: 3085953471, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: &39 {actor: B, label: 332244914, occurrence: 2}, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [{id: &40 {actor: B, label: 3085953471, occurrence: 2}, position: 0, pauses_before: 0, is_uncontended: false}, 6]
        - [{id: *10, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: &32 [&42 {slot: B, request: POST /batch_ids, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"expired\": [1, 2, 3]}"}, &41 {slot: A, request: POST /batch_ids, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"expired\": []}"}]
        endings: *25
        logs: {}
        state:
          clock: {start: 1798775224.868693, length: 0.6344759464263916}
          changes:
          - table: *2
            row: ["10", trial 1 ended]
            count: 1
          - table: *2
            row: ["11", trial 2 ended]
            count: 1
          - table: *2
            row: ["12", trial 3 ended]
            count: 1
          - table: *4
            row: ["1", "2027-01-01 03:47:05.093684"]
            count: 1
          - *19
          - table: *4
            row: ["2", "2027-01-01 03:47:05.120215"]
            count: 1
          - *20
          - table: *4
            row: ["3", "2027-01-01 03:47:05.140289"]
            count: 1
          - *21
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *26
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *27
          fault: null
          steps:
          - *28
          - {slot: B, statement: {Sql: [['UPDATE `shop_trial` SET `ended_at` = ''2027-01-01 03:47:06.512574'' WHERE (`shop_trial`.`ended_at` IS NULL AND `shop_trial`.`id` = 1) ORDER BY `shop_trial`.`id` ASC', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["16"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['UPDATE `shop_trial` SET `ended_at` = ''2027-01-01 03:47:06.522367'' WHERE (`shop_trial`.`ended_at` IS NULL AND `shop_trial`.`id` = 2) ORDER BY `shop_trial`.`id` ASC', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *7, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["17"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [['UPDATE `shop_trial` SET `ended_at` = ''2027-01-01 03:47:06.532564'' WHERE (`shop_trial`.`ended_at` IS NULL AND `shop_trial`.`id` = 3) ORDER BY `shop_trial`.`id` ASC', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *8, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["18"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *29
          events: *30
          trace: *31
          reached: 0
          exchanges: *32
          endings: *25
          logs: {}
          state:
            clock: {start: 1798775226.3570788, length: 0.5519683361053467}
            changes:
            - table: *2
              row: ["16", trial 1 ended]
              count: 1
            - table: *2
              row: ["17", trial 2 ended]
              count: 1
            - table: *2
              row: ["18", trial 3 ended]
              count: 1
            - table: *4
              row: ["1", "2027-01-01 03:47:06.512574"]
              count: 1
            - *19
            - table: *4
              row: ["2", "2027-01-01 03:47:06.522367"]
              count: 1
            - *20
            - table: *4
              row: ["3", "2027-01-01 03:47:06.532564"]
              count: 1
            - *21
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *26
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*11], swaps_workers: false}
            fault: null
            steps:
            - *5
            - {slot: A, statement: {Sql: [['UPDATE `shop_trial` SET `ended_at` = ''2027-01-01 03:47:05.873911'' WHERE (`shop_trial`.`ended_at` IS NULL AND `shop_trial`.`id` = 1) ORDER BY `shop_trial`.`id` ASC', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &33 {Written: {matched: 0, changed: 0}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &60 {slot: B, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *22, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['UPDATE `shop_trial` SET `ended_at` = ''2027-01-01 03:47:06.215058'' WHERE (`shop_trial`.`ended_at` IS NULL AND `shop_trial`.`id` = 1) ORDER BY `shop_trial`.`id` ASC', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["13"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['UPDATE `shop_trial` SET `ended_at` = ''2027-01-01 03:47:06.239839'' WHERE (`shop_trial`.`ended_at` IS NULL AND `shop_trial`.`id` = 2) ORDER BY `shop_trial`.`id` ASC', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["14"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['UPDATE `shop_trial` SET `ended_at` = ''2027-01-01 03:47:06.258869'' WHERE (`shop_trial`.`ended_at` IS NULL AND `shop_trial`.`id` = 3) ORDER BY `shop_trial`.`id` ASC', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["15"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['UPDATE `shop_trial` SET `ended_at` = ''2027-01-01 03:47:06.299304'' WHERE (`shop_trial`.`ended_at` IS NULL AND `shop_trial`.`id` = 2) ORDER BY `shop_trial`.`id` ASC', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *33, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['UPDATE `shop_trial` SET `ended_at` = ''2027-01-01 03:47:06.310180'' WHERE (`shop_trial`.`ended_at` IS NULL AND `shop_trial`.`id` = 3) ORDER BY `shop_trial`.`id` ASC', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *33, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}, {Answered: 1}, {Answered: 9}, {Answered: 10}, {Ended: A}]
            trace:
            - *34
            - &61 [&45 {id: *24, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&46 {id: *35, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&47 {id: *36, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&48 {id: *37, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&49 {id: *38, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *39, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [{id: *40, position: 1, pauses_before: 1, is_uncontended: false}, 8]
            - [{id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&50 {id: *13, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            - [&51 {id: *15, position: 0, pauses_before: 1, is_uncontended: true}, 10]
            reached: 1
            exchanges: [*41, *42]
            endings: *25
            logs: {}
            state:
              clock: {start: 1798775225.6192908, length: 0.7243607044219971}
              changes:
              - table: *2
                row: ["13", trial 1 ended]
                count: 1
              - table: *2
                row: ["14", trial 2 ended]
                count: 1
              - table: *2
                row: ["15", trial 3 ended]
                count: 1
              - table: *4
                row: ["1", "2027-01-01 03:47:06.215058"]
                count: 1
              - *19
              - table: *4
                row: ["2", "2027-01-01 03:47:06.239839"]
                count: 1
              - *20
              - table: *4
                row: ["3", "2027-01-01 03:47:06.258869"]
                count: 1
              - *21
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *26
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*13], swaps_workers: false}
            fault: null
            steps:
            - *5
            - {slot: A, statement: {Sql: [['UPDATE `shop_trial` SET `ended_at` = ''2027-01-01 03:47:07.553779'' WHERE (`shop_trial`.`ended_at` IS NULL AND `shop_trial`.`id` = 1) ORDER BY `shop_trial`.`id` ASC', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["19"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['UPDATE `shop_trial` SET `ended_at` = ''2027-01-01 03:47:07.576857'' WHERE (`shop_trial`.`ended_at` IS NULL AND `shop_trial`.`id` = 2) ORDER BY `shop_trial`.`id` ASC', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *33, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &62 {slot: B, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id, ended_at], first: ["2", 'NULL'], count: 2}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['UPDATE `shop_trial` SET `ended_at` = ''2027-01-01 03:47:08.072426'' WHERE (`shop_trial`.`ended_at` IS NULL AND `shop_trial`.`id` = 2) ORDER BY `shop_trial`.`id` ASC', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["20"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['UPDATE `shop_trial` SET `ended_at` = ''2027-01-01 03:47:08.103064'' WHERE (`shop_trial`.`ended_at` IS NULL AND `shop_trial`.`id` = 3) ORDER BY `shop_trial`.`id` ASC', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["21"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['UPDATE `shop_trial` SET `ended_at` = ''2027-01-01 03:47:08.160160'' WHERE (`shop_trial`.`ended_at` IS NULL AND `shop_trial`.`id` = 3) ORDER BY `shop_trial`.`id` ASC', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *33, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}, {Answered: 3}, {Answered: 9}, {Ended: A}]
            trace:
            - *34
            - *43
            - *44
            - &63 [*45, 4]
            - [*46, 5]
            - [*47, 6]
            - [*48, 7]
            - [*49, 8]
            - [*50, 3]
            - [*51, 9]
            reached: 1
            exchanges: [{slot: A, request: POST /batch_ids, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"expired\": [1]}"}, {slot: B, request: POST /batch_ids, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"expired\": [2, 3]}"}]
            endings: *25
            logs: {}
            state:
              clock: {start: 1798775227.0646744, length: 1.1480214595794678}
              changes:
              - table: *2
                row: ["19", trial 1 ended]
                count: 1
              - table: *2
                row: ["20", trial 2 ended]
                count: 1
              - table: *2
                row: ["21", trial 3 ended]
                count: 1
              - table: *4
                row: ["1", "2027-01-01 03:47:07.553779"]
                count: 1
              - *19
              - table: *4
                row: ["2", "2027-01-01 03:47:08.072426"]
                count: 1
              - *20
              - table: *4
                row: ["3", "2027-01-01 03:47:08.103064"]
                count: 1
              - *21
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *26
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 4
      - Reference:
          plan: *52
          fault: null
          steps:
          - *5
          - {slot: A, statement: {Sql: [['UPDATE `shop_trial` SET `ended_at` = ''2027-01-01 03:47:11.436148'' WHERE (`shop_trial`.`ended_at` IS NULL AND `shop_trial`.`id` = 1) ORDER BY `shop_trial`.`id` ASC', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["34"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['UPDATE `shop_trial` SET `ended_at` = ''2027-01-01 03:47:11.452119'' WHERE (`shop_trial`.`ended_at` IS NULL AND `shop_trial`.`id` = 2) ORDER BY `shop_trial`.`id` ASC', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *7, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["35"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [['UPDATE `shop_trial` SET `ended_at` = ''2027-01-01 03:47:11.478824'' WHERE (`shop_trial`.`ended_at` IS NULL AND `shop_trial`.`id` = 3) ORDER BY `shop_trial`.`id` ASC', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *8, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["36"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *53
          events: *54
          trace: *55
          reached: 0
          exchanges: *56
          endings: *25
          logs: {}
          state:
            clock: {start: 1798775231.2478895, length: 0.5730297565460205}
            changes:
            - table: *2
              row: ["34", trial 1 ended]
              count: 1
            - table: *2
              row: ["35", trial 2 ended]
              count: 1
            - table: *2
              row: ["36", trial 3 ended]
              count: 1
            - table: *4
              row: ["1", "2027-01-01 03:47:11.436148"]
              count: 1
            - *19
            - table: *4
              row: ["2", "2027-01-01 03:47:11.452119"]
              count: 1
            - *20
            - table: *4
              row: ["3", "2027-01-01 03:47:11.478824"]
              count: 1
            - *21
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *26
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*16], swaps_workers: false}
            fault: null
            steps:
            - *5
            - {slot: A, statement: {Sql: [['UPDATE `shop_trial` SET `ended_at` = ''2027-01-01 03:47:10.800724'' WHERE (`shop_trial`.`ended_at` IS NULL AND `shop_trial`.`id` = 1) ORDER BY `shop_trial`.`id` ASC', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["31"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['UPDATE `shop_trial` SET `ended_at` = ''2027-01-01 03:47:10.837073'' WHERE (`shop_trial`.`ended_at` IS NULL AND `shop_trial`.`id` = 2) ORDER BY `shop_trial`.`id` ASC', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *7, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["32"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['UPDATE `shop_trial` SET `ended_at` = ''2027-01-01 03:47:10.874468'' WHERE (`shop_trial`.`ended_at` IS NULL AND `shop_trial`.`id` = 3) ORDER BY `shop_trial`.`id` ASC', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *8, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["33"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *53
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Paused: 6}, {Answered: 7}, {Ended: B}, {Answered: 6}, {Ended: A}]
            trace:
            - *34
            - *43
            - *44
            - *57
            - *58
            - *59
            - [*45, 7]
            - [{id: *16, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            reached: 1
            exchanges: *56
            endings: *25
            logs: {}
            state:
              clock: {start: 1798775230.5808442, length: 0.5677344799041748}
              changes:
              - table: *2
                row: ["31", trial 1 ended]
                count: 1
              - table: *2
                row: ["32", trial 2 ended]
                count: 1
              - table: *2
                row: ["33", trial 3 ended]
                count: 1
              - table: *4
                row: ["1", "2027-01-01 03:47:10.800724"]
                count: 1
              - *19
              - table: *4
                row: ["2", "2027-01-01 03:47:10.837073"]
                count: 1
              - *20
              - table: *4
                row: ["3", "2027-01-01 03:47:10.874468"]
                count: 1
              - *21
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *26
              delay_queues: []
              has_unread_keys: false
          number: 6
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*11, *35], swaps_workers: false}
            fault: null
            steps:
            - *5
            - {slot: A, statement: {Sql: [['UPDATE `shop_trial` SET `ended_at` = ''2027-01-01 03:47:12.234645'' WHERE (`shop_trial`.`ended_at` IS NULL AND `shop_trial`.`id` = 1) ORDER BY `shop_trial`.`id` ASC', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *60
            - {slot: B, statement: {Sql: [['UPDATE `shop_trial` SET `ended_at` = ''2027-01-01 03:47:12.448820'' WHERE (`shop_trial`.`ended_at` IS NULL AND `shop_trial`.`id` = 1) ORDER BY `shop_trial`.`id` ASC', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *33, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["37"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['UPDATE `shop_trial` SET `ended_at` = ''2027-01-01 03:47:12.466075'' WHERE (`shop_trial`.`ended_at` IS NULL AND `shop_trial`.`id` = 2) ORDER BY `shop_trial`.`id` ASC', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *7, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["38"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['UPDATE `shop_trial` SET `ended_at` = ''2027-01-01 03:47:12.475880'' WHERE (`shop_trial`.`ended_at` IS NULL AND `shop_trial`.`id` = 3) ORDER BY `shop_trial`.`id` ASC', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *8, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["39"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['UPDATE `shop_trial` SET `ended_at` = ''2027-01-01 03:47:12.500117'' WHERE (`shop_trial`.`ended_at` IS NULL AND `shop_trial`.`id` = 2) ORDER BY `shop_trial`.`id` ASC', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *33, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['UPDATE `shop_trial` SET `ended_at` = ''2027-01-01 03:47:12.510860'' WHERE (`shop_trial`.`ended_at` IS NULL AND `shop_trial`.`id` = 3) ORDER BY `shop_trial`.`id` ASC', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *33, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: A}, {Answered: 3}, {Answered: 9}, {Answered: 10}, {Ended: B}]
            trace:
            - *34
            - *61
            - [{id: *11, position: 0, pauses_before: 2, is_uncontended: false}, 1]
            - [{id: *12, position: 0, pauses_before: 2, is_uncontended: false}, 4]
            - [&64 {id: *13, position: 0, pauses_before: 2, is_uncontended: false}, 5]
            - &65 [{id: *14, position: 0, pauses_before: 2, is_uncontended: false}, 6]
            - &66 [{id: *15, position: 0, pauses_before: 2, is_uncontended: false}, 7]
            - &67 [{id: *16, position: 0, pauses_before: 2, is_uncontended: false}, 8]
            - [&68 {id: *35, position: 1, pauses_before: 2, is_uncontended: true}, 3]
            - &69 [{id: *37, position: 1, pauses_before: 2, is_uncontended: true}, 9]
            - [{id: *39, position: 1, pauses_before: 2, is_uncontended: true}, 10]
            reached: 2
            exchanges: *56
            endings: *25
            logs: {}
            state:
              clock: {start: 1798775231.9448547, length: 0.5776381492614746}
              changes:
              - table: *2
                row: ["37", trial 1 ended]
                count: 1
              - table: *2
                row: ["38", trial 2 ended]
                count: 1
              - table: *2
                row: ["39", trial 3 ended]
                count: 1
              - table: *4
                row: ["1", "2027-01-01 03:47:12.234645"]
                count: 1
              - *19
              - table: *4
                row: ["2", "2027-01-01 03:47:12.466075"]
                count: 1
              - *20
              - table: *4
                row: ["3", "2027-01-01 03:47:12.475880"]
                count: 1
              - *21
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *26
              delay_queues: []
              has_unread_keys: false
          number: 7
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*13, *35], swaps_workers: false}
            fault: null
            steps:
            - *5
            - {slot: A, statement: {Sql: [['UPDATE `shop_trial` SET `ended_at` = ''2027-01-01 03:47:12.745338'' WHERE (`shop_trial`.`ended_at` IS NULL AND `shop_trial`.`id` = 1) ORDER BY `shop_trial`.`id` ASC', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["40"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['UPDATE `shop_trial` SET `ended_at` = ''2027-01-01 03:47:12.750845'' WHERE (`shop_trial`.`ended_at` IS NULL AND `shop_trial`.`id` = 2) ORDER BY `shop_trial`.`id` ASC', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *62
            - {slot: B, statement: {Sql: [['UPDATE `shop_trial` SET `ended_at` = ''2027-01-01 03:47:12.883256'' WHERE (`shop_trial`.`ended_at` IS NULL AND `shop_trial`.`id` = 2) ORDER BY `shop_trial`.`id` ASC', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *33, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *7, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["41"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [['UPDATE `shop_trial` SET `ended_at` = ''2027-01-01 03:47:12.893726'' WHERE (`shop_trial`.`ended_at` IS NULL AND `shop_trial`.`id` = 3) ORDER BY `shop_trial`.`id` ASC', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *8, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["42"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['UPDATE `shop_trial` SET `ended_at` = ''2027-01-01 03:47:12.929842'' WHERE (`shop_trial`.`ended_at` IS NULL AND `shop_trial`.`id` = 3) ORDER BY `shop_trial`.`id` ASC', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *33, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Paused: 5}, {Answered: 3}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: A}, {Answered: 5}, {Answered: 9}, {Ended: B}]
            trace:
            - *34
            - *43
            - *44
            - *63
            - [*64, 3]
            - *65
            - *66
            - *67
            - [*68, 5]
            - *69
            reached: 2
            exchanges: *56
            endings: *25
            logs: {}
            state:
              clock: {start: 1798775232.5878253, length: 0.3645350933074951}
              changes:
              - table: *2
                row: ["40", trial 1 ended]
                count: 1
              - table: *2
                row: ["41", trial 2 ended]
                count: 1
              - table: *2
                row: ["42", trial 3 ended]
                count: 1
              - table: *4
                row: ["1", "2027-01-01 03:47:12.745338"]
                count: 1
              - *19
              - table: *4
                row: ["2", "2027-01-01 03:47:12.750845"]
                count: 1
              - *20
              - table: *4
                row: ["3", "2027-01-01 03:47:12.893726"]
                count: 1
              - *21
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *26
              delay_queues: []
              has_unread_keys: false
          number: 8
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: []
  unchecked: []
  independent: []
  aborted: null
