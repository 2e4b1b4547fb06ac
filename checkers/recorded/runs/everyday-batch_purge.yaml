Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, bottleneck: null, refusals: null}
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
  recording: {requests: 1, writing: 1, merged: 0, filtered: 0, checked: [POST /batch_purge], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/batch_purge"
    headers: [[host, !bytes "127.0.0.1:13637"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps:
      - &3 {slot: A, statement: &7 {Sql: [['SELECT "shop_trial"."id", "shop_trial"."ended_at" FROM "shop_trial" WHERE "shop_trial"."ended_at" IS NULL ORDER BY "shop_trial"."id" ASC', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &15 {Rows: {columns: [id, ended_at], first: ["1", 'NULL'], count: 3}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &4 {slot: A, statement: &16 {Sql: [[DELETE FROM "shop_trial" WHERE "shop_trial"."id" IN (1), []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &5 {slot: A, statement: &17 {Sql: [[DELETE FROM "shop_trial" WHERE "shop_trial"."id" IN (2), []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &6 {slot: A, statement: &18 {Sql: [[DELETE FROM "shop_trial" WHERE "shop_trial"."id" IN (3), []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace: [[{id: &8 {actor: A, label: 442367488, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: &9 {actor: A, label: 1152830633, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: &10 {actor: A, label: 1152830633, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: true}, 2], [{id: &11 {actor: A, label: 1152830633, occurrence: 2}, position: 0, pauses_before: 0, is_uncontended: true}, 3]]
      reached: 0
      exchanges: [&12 {slot: A, request: POST /batch_purge, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"deleted\": 3}"}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: &14
        - {table: &2 {name: shop_trial, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: ended_at, is_key: false, data_type: "", is_generated: false}], quoted: public.shop_trial, is_view: false}, row: ["1", null], count: -1}
        - {table: *2, row: ["2", null], count: -1}
        - {table: *2, row: ["3", null], count: -1}
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - operations: [[POST /batch_purge, POST /batch_purge], false]
    progress: {coverage: {run: [3, 5], missed: [0, 0], pending: [0, 1]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - *3
        - *4
        - *5
        - *6
        - {slot: B, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &19 {Rows: {columns: [id, ended_at], first: [], count: 0}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Ended: B}]
        trace:
        - &24 [{id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &34 [{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &20 {actor: B, label: 442367488, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        reached: 0
        exchanges: &42 [*12, {slot: B, request: POST /batch_purge, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"deleted\": 0}"}]
        endings: &21 {A: &13 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *13}
        logs: {}
        state:
          clock: {start: 1798775193.364437, length: 0.309356689453125}
          changes: *14
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &22 [22301, 24180, 24821, 27665, 32949, 33625, 34129, 34851, 36493, 36579, 38039, 40537, 40569, 40685, 41841, 42739, 43207, 43441, 43473, 45387, 45993, 46427]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: *7, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *15, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *16, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *17, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *18, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *19, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Ended: A}]
        trace:
        - [{id: *20, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: &25 {actor: B, label: 1152830633, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &26 {actor: B, label: 1152830633, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &27 {actor: B, label: 1152830633, occurrence: 2}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *8, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        reached: 0
        exchanges: [&29 {slot: B, request: POST /batch_purge, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"deleted\": 3}"}, &28 {slot: A, request: POST /batch_purge, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"deleted\": 0}"}]
        endings: *21
        logs: {}
        state:
          clock: {start: 1798775193.7214408, length: 0.2789759635925293}
          changes: *14
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *22
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*9], swaps_workers: false}
            fault: null
            steps:
            - *3
            - &43 {slot: A, statement: *16, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &23 {Written: {matched: 0, changed: 0}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &40 {slot: B, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *15, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &44 {slot: B, statement: *16, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &31 {slot: B, statement: *17, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &32 {slot: B, statement: *18, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &30 {slot: A, statement: *17, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *23, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &33 {slot: A, statement: *18, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *23, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace:
            - *24
            - &41 [&35 {id: *20, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - &47 [&36 {id: *25, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&37 {id: *26, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *27, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *9, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&38 {id: *10, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - [&39 {id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: [*28, *29]
            endings: *21
            logs: {}
            state:
              clock: {start: 1798775194.0823438, length: 0.3464634418487549}
              changes: *14
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *22
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*10], swaps_workers: false}
            fault: null
            steps:
            - *3
            - *4
            - *30
            - {slot: B, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id, ended_at], first: ["2", 'NULL'], count: 2}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *31
            - *32
            - *33
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 2}, {Answered: 6}, {Ended: A}]
            trace:
            - *24
            - *34
            - [*35, 3]
            - [*36, 4]
            - [*37, 5]
            - [*38, 2]
            - [*39, 6]
            reached: 1
            exchanges: [{slot: A, request: POST /batch_purge, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"deleted\": 1}"}, {slot: B, request: POST /batch_purge, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"deleted\": 2}"}]
            endings: *21
            logs: {}
            state:
              clock: {start: 1798775194.4950132, length: 0.39473724365234375}
              changes: *14
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *22
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*9, *25], swaps_workers: false}
            fault: null
            steps:
            - *3
            - *4
            - *40
            - {slot: B, statement: *16, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *23, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *5
            - *6
            - &45 {slot: B, statement: *17, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *23, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &46 {slot: B, statement: *18, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *23, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 3}, {Answered: 6}, {Answered: 7}, {Ended: B}]
            trace:
            - *24
            - *41
            - &48 [{id: *9, position: 0, pauses_before: 2, is_uncontended: false}, 1]
            - [&49 {id: *10, position: 0, pauses_before: 2, is_uncontended: false}, 4]
            - [&50 {id: *11, position: 0, pauses_before: 2, is_uncontended: false}, 5]
            - [{id: *25, position: 1, pauses_before: 2, is_uncontended: true}, 3]
            - [&51 {id: *26, position: 1, pauses_before: 2, is_uncontended: true}, 6]
            - &52 [{id: *27, position: 1, pauses_before: 2, is_uncontended: true}, 7]
            reached: 2
            exchanges: *42
            endings: *21
            logs: {}
            state:
              clock: {start: 1798775195.3236427, length: 0.2930634021759033}
              changes: *14
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *22
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 3
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*9, *26], swaps_workers: false}
            fault: null
            steps:
            - *3
            - *43
            - *40
            - *44
            - *45
            - *5
            - *6
            - *46
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {Answered: 1}, {Answered: 5}, {Answered: 6}, {Ended: A}, {Answered: 4}, {Answered: 7}, {Ended: B}]
            trace:
            - *24
            - *41
            - *47
            - *48
            - [*49, 5]
            - [*50, 6]
            - [*51, 4]
            - *52
            reached: 2
            exchanges: [{slot: A, request: POST /batch_purge, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"deleted\": 2}"}, {slot: B, request: POST /batch_purge, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"deleted\": 1}"}]
            endings: *21
            logs: {}
            state:
              clock: {start: 1798775196.2979805, length: 0.3430802822113037}
              changes: *14
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *22
              delay_queues: []
              has_unread_keys: false
          number: 7
          replays: []
          controls: []
          has_late_job: false
          count: 2
    follow_ups: []
  unchecked: []
  independent: []
  aborted: null
