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
  recording: {requests: 1, writing: 1, merged: 0, filtered: 0, checked: [POST /batch_chunks], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/batch_chunks"
    headers: [[host, !bytes "127.0.0.1:18471"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps:
      - &3 {slot: A, statement: &1 {Sql: [[SELECT `shop_trial`.`id` AS `id` FROM `shop_trial` WHERE `shop_trial`.`ended_at` IS NULL ORDER BY 1 ASC LIMIT 2 FOR UPDATE SKIP LOCKED, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &25 {Rows: {columns: [id], first: ["1"], count: 2}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - {slot: A, statement: {Sql: [['UPDATE `shop_trial` SET `ended_at` = ''2027-01-01 03:46:54.108598'' WHERE `shop_trial`.`id` IN (1, 2)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &4 {Written: {matched: 2, changed: 2}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &5 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &6 {slot: A, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &26 {Rows: {columns: [id], first: ["3"], count: 1}}, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - {slot: A, statement: {Sql: [['UPDATE `shop_trial` SET `ended_at` = ''2027-01-01 03:46:54.160816'' WHERE `shop_trial`.`id` IN (3)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &7 {Written: {matched: 1, changed: 1}}, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &8 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &9 {slot: A, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &11 {Rows: {columns: [id], first: [], count: 0}}, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &10 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace:
      - [{id: &12 {actor: A, label: 34044310, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0]
      - [{id: &13 {actor: A, label: 2396423647, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1]
      - [{id: &14 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 2]
      - [{id: &15 {actor: A, label: 34044310, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: true}, 3]
      - [{id: &16 {actor: A, label: 2396423647, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: true}, 4]
      - [{id: &17 {actor: A, label: 860606716, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: true}, 5]
      - [{id: &18 {actor: A, label: 34044310, occurrence: 2}, position: 0, pauses_before: 0, is_uncontended: true}, 6]
      - [{id: &19 {actor: A, label: 860606716, occurrence: 2}, position: 0, pauses_before: 0, is_uncontended: true}, 7]
      reached: 0
      exchanges: [&20 {slot: A, request: POST /batch_chunks, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'Expired 3 trials'}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes:
        - table: &2 {name: shop_trial, columns: [{name: id, is_key: true, data_type: int, is_generated: false}, {name: ended_at, is_key: false, data_type: datetime, is_generated: false}], quoted: "`locklab`.`shop_trial`", is_view: false}
          row: ["1", "2027-01-01 03:46:54.108598"]
          count: 1
        - &22 {table: *2, row: ["1", null], count: -1}
        - table: *2
          row: ["2", "2027-01-01 03:46:54.108598"]
          count: 1
        - &23 {table: *2, row: ["2", null], count: -1}
        - table: *2
          row: ["3", "2027-01-01 03:46:54.160816"]
          count: 1
        - &24 {table: *2, row: ["3", null], count: -1}
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - operations: [[POST /batch_chunks, POST /batch_chunks], false]
    progress: {coverage: {run: [7, 1], missed: [0, 0], pending: [0, 15]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &31 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - *3
        - {slot: A, statement: {Sql: [['UPDATE `shop_trial` SET `ended_at` = ''2027-01-01 03:46:59.139996'' WHERE `shop_trial`.`id` IN (1, 2)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *5
        - *6
        - {slot: A, statement: {Sql: [['UPDATE `shop_trial` SET `ended_at` = ''2027-01-01 03:46:59.159743'' WHERE `shop_trial`.`id` IN (3)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *7, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *8
        - *9
        - *10
        - &32 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *11, transaction: 4, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &33 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 4, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &34 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}, {Answered: 8}, {Answered: 9}, {Ended: B}]
        trace: &35
        - &37 [{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &45 [{id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &46 [{id: *14, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &47 [{id: *15, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *16, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: *17, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [{id: *18, position: 0, pauses_before: 0, is_uncontended: false}, 6]
        - [{id: *19, position: 0, pauses_before: 0, is_uncontended: false}, 7]
        - [{id: &27 {actor: B, label: 34044310, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - [{id: &28 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        reached: 0
        exchanges: &36 [*20, {slot: B, request: POST /batch_chunks, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'Nothing to do'}]
        endings: &29 {A: &21 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *21}
        logs: {}
        state:
          clock: {start: 1798775218.5580666, length: 1.1265394687652588}
          changes:
          - table: *2
            row: ["1", "2027-01-01 03:46:59.139996"]
            count: 1
          - *22
          - table: *2
            row: ["2", "2027-01-01 03:46:59.139996"]
            count: 1
          - *23
          - table: *2
            row: ["3", "2027-01-01 03:46:59.159743"]
            count: 1
          - *24
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &30 [16216, 17829, 20366, 26338, 33511, 35885, 36209, 36555, 36801, 38085, 38207, 39301, 40709, 40725, 41017, 41295, 41621, 43817, 44671, 45159, 45661, 45913]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *25, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['UPDATE `shop_trial` SET `ended_at` = ''2027-01-01 03:47:00.026212'' WHERE `shop_trial`.`id` IN (1, 2)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *26, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [['UPDATE `shop_trial` SET `ended_at` = ''2027-01-01 03:47:00.067540'' WHERE `shop_trial`.`id` IN (3)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *7, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *11, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *11, transaction: 4, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 4, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 8}, {Answered: 9}, {Ended: A}]
        trace:
        - [{id: *27, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: &38 {actor: B, label: 2396423647, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *28, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &39 {actor: B, label: 34044310, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: {actor: B, label: 2396423647, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: &40 {actor: B, label: 860606716, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [{id: {actor: B, label: 34044310, occurrence: 2}, position: 0, pauses_before: 0, is_uncontended: false}, 6]
        - [{id: {actor: B, label: 860606716, occurrence: 2}, position: 0, pauses_before: 0, is_uncontended: false}, 7]
        - [{id: *12, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - [{id: *14, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        reached: 0
        exchanges: [{slot: B, request: POST /batch_chunks, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'Expired 3 trials'}, {slot: A, request: POST /batch_chunks, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'Nothing to do'}]
        endings: *29
        logs: {}
        state:
          clock: {start: 1798775219.7667472, length: 0.7302272319793701}
          changes:
          - table: *2
            row: ["1", "2027-01-01 03:47:00.026212"]
            count: 1
          - *22
          - table: *2
            row: ["2", "2027-01-01 03:47:00.026212"]
            count: 1
          - *23
          - table: *2
            row: ["3", "2027-01-01 03:47:00.067540"]
            count: 1
          - *24
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *30
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *31
          fault: null
          steps:
          - *3
          - {slot: A, statement: {Sql: [['UPDATE `shop_trial` SET `ended_at` = ''2027-01-01 03:47:02.206071'' WHERE `shop_trial`.`id` IN (1, 2)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *5
          - *6
          - {slot: A, statement: {Sql: [['UPDATE `shop_trial` SET `ended_at` = ''2027-01-01 03:47:02.284109'' WHERE `shop_trial`.`id` IN (3)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *7, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *8
          - *9
          - *10
          - *32
          - *33
          events: *34
          trace: *35
          reached: 0
          exchanges: *36
          endings: *29
          logs: {}
          state:
            clock: {start: 1798775221.932223, length: 0.7425241470336914}
            changes:
            - table: *2
              row: ["1", "2027-01-01 03:47:02.206071"]
              count: 1
            - *22
            - table: *2
              row: ["2", "2027-01-01 03:47:02.206071"]
              count: 1
            - *23
            - table: *2
              row: ["3", "2027-01-01 03:47:02.284109"]
              count: 1
            - *24
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *30
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*13], swaps_workers: false}
            fault: null
            steps:
            - *3
            - {slot: A, statement: {Sql: [['UPDATE `shop_trial` SET `ended_at` = ''2027-01-01 03:47:00.904602'' WHERE `shop_trial`.`id` IN (1, 2)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *26, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [['UPDATE `shop_trial` SET `ended_at` = ''2027-01-01 03:47:01.233017'' WHERE `shop_trial`.`id` IN (3)', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &41 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *11, transaction: 3, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &42 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 3, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *5
            - &43 {slot: A, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *11, transaction: 4, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &44 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 4, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 1}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: A}]
            trace:
            - *37
            - [&48 {id: *27, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *38, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&49 {id: *28, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *39, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *40, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *13, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            - [{id: *15, position: 0, pauses_before: 1, is_uncontended: true}, 8]
            - [&50 {id: *17, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            reached: 1
            exchanges: [{slot: A, request: POST /batch_chunks, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'Expired 2 trials'}, {slot: B, request: POST /batch_chunks, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'Expired 1 trials'}]
            endings: *29
            logs: {}
            state:
              clock: {start: 1798775220.6043656, length: 0.7360076904296875}
              changes:
              - table: *2
                row: ["1", "2027-01-01 03:47:00.904602"]
                count: 1
              - *22
              - table: *2
                row: ["2", "2027-01-01 03:47:00.904602"]
                count: 1
              - *23
              - table: *2
                row: ["3", "2027-01-01 03:47:01.233017"]
                count: 1
              - *24
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *30
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 4
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*16], swaps_workers: false}
            fault: null
            steps:
            - *3
            - {slot: A, statement: {Sql: [['UPDATE `shop_trial` SET `ended_at` = ''2027-01-01 03:47:04.365468'' WHERE `shop_trial`.`id` IN (1, 2)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *5
            - *6
            - {slot: A, statement: {Sql: [['UPDATE `shop_trial` SET `ended_at` = ''2027-01-01 03:47:04.417319'' WHERE `shop_trial`.`id` IN (3)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *7, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *41
            - *42
            - *8
            - *43
            - *44
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 4}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: A}]
            trace:
            - *37
            - *45
            - *46
            - *47
            - [*48, 5]
            - [*49, 6]
            - [{id: *16, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            - [*50, 7]
            - [{id: *18, position: 0, pauses_before: 1, is_uncontended: true}, 8]
            - [{id: *19, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            reached: 1
            exchanges: *36
            endings: *29
            logs: {}
            state:
              clock: {start: 1798775224.1696584, length: 0.6831250190734863}
              changes:
              - table: *2
                row: ["1", "2027-01-01 03:47:04.365468"]
                count: 1
              - *22
              - table: *2
                row: ["2", "2027-01-01 03:47:04.365468"]
                count: 1
              - *23
              - table: *2
                row: ["3", "2027-01-01 03:47:04.417319"]
                count: 1
              - *24
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *30
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 4
    follow_ups: []
  unchecked: []
  independent: []
  aborted: null
