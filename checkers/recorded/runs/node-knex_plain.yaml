Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, bottleneck: null, refusals: null}
  catalog:
    tables: [bookings, orders, products, redemptions]
    indirect: []
    routines: []
    committing: []
    compound: []
    notifying: []
    triggered: []
    deferred: {}
    unique: {bookings: ["1:id"], orders: ["1:id"], products: ["1:id"], redemptions: ["1:id"]}
    cascading: []
    neighbours: {}
    is_mutable: false
  recording: null
  requests: []
  pairs:
  - operations: [null, false]
    progress: {coverage: {run: [6, 0], missed: [0, 0], pending: [0, 10]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &21 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &22
        - &27 {slot: A, statement: &2 {Sql: [[select * from "products" where "id" = $1 limit $2, ["1", "1"]]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &8 {Rows: {columns: &3 [id, stock, lock_version, created_at, updated_at], first: ["1", "1", "0", 'NULL', 'NULL'], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &28 {slot: A, statement: &9 {Sql: [[update "products" set "stock" = "stock" - $1 where "id" = $2, ["1", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &30 {slot: A, statement: &74 {Sql: [['insert into "orders" ("buyer", "product_id") values ($1, $2)', ["1", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &31 {slot: A, statement: {Sql: [[COMMIT;, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &29 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &10 {Rows: {columns: *3, first: ["1", "0", "0", 'NULL', 'NULL'], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &32 {slot: B, statement: {Sql: [[COMMIT;, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &23 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &24
        - &33 [{id: &13 {actor: A, label: 1454327657, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &34 [&39 {id: &52 {actor: A, label: 1490745057, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &68 [&35 {id: &55 {actor: A, label: 2577913282, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&36 {id: &14 {actor: A, label: 2421796029, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&37 {id: &11 {actor: B, label: 1454327657, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &38 [{id: &12 {actor: B, label: 2421796029, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &25 [&56 {slot: A, request: 'GET /knex_plain?buyer=1', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, {slot: B, request: 'GET /knex_plain?buyer=2', status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &26 {A: &16 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: &15 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
        logs: {}
        state:
          clock: {start: 1798744048.194007, length: 0.2873673439025879}
          changes:
          - table: &17
              name: orders
              columns: [&4 {name: id, is_key: true, data_type: "", is_generated: false}, {name: product_id, is_key: false, data_type: "", is_generated: false}, {name: buyer, is_key: false, data_type: "", is_generated: false}, &5 {name: created_at, is_key: false, data_type: "", is_generated: false}, &6 {name: updated_at, is_key: false, data_type: "", is_generated: false}]
              quoted: public.orders
              is_view: false
            row: ["2", "1", "1", "2026-12-31 19:07:28.3444", null]
            count: 1
          - &18
            table: &7
              name: products
              columns: [*4, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: lock_version, is_key: false, data_type: "", is_generated: false}, *5, *6]
              quoted: public.products
              is_view: false
            row: ["1", "0", "0", null, null]
            count: 1
          - &19
            table: *7
            row: ["1", "1", "0", null, null]
            count: -1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &20 [12405, 13982, 23616, 28362, 33679, 34555, 35131, 35179, 36455, 36959, 37631, 37979, 38081, 39763, 41617, 41709, 42211, 42499, 42727, 43403, 43929, 45089]
          delay_queues: []
          has_unread_keys: false
      - plan: &42 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &88
        - &72 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *8, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &73 {slot: B, statement: *9, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &76 {slot: B, statement: &43 {Sql: [['insert into "orders" ("buyer", "product_id") values ($1, $2)', ["2", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &77 {slot: B, statement: {Sql: [[COMMIT;, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *10, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &75 {slot: A, statement: {Sql: [[COMMIT;, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &89 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace: &90
        - &78 [&44 {id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &82 [&45 {id: &53 {actor: B, label: 1490745057, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &83 [&46 {id: &54 {actor: B, label: 2577913282, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&47 {id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&48 {id: *13, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &49 [{id: *14, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &50 [&57 {slot: B, request: 'GET /knex_plain?buyer=2', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, {slot: A, request: 'GET /knex_plain?buyer=1', status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &51 {A: *15, B: *16}
        logs: {}
        state:
          clock: {start: 1798744048.5017884, length: 0.19565892219543457}
          changes:
          - table: *17
            row: ["3", "1", "2", "2026-12-31 19:07:28.543243", null]
            count: 1
          - *18
          - *19
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *20
          delay_queues: []
          has_unread_keys: false
      - plan: *21
        fault: null
        steps: *22
        events: *23
        trace: *24
        reached: 0
        exchanges: *25
        endings: *26
        logs: {}
        state:
          clock: {start: 1798744048.7222037, length: 0.21487045288085938}
          changes:
          - table: *17
            row: ["4", "1", "1", "2026-12-31 19:07:28.791872", null]
            count: 1
          - *18
          - *19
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
          steps: *22
          events: *23
          trace: *24
          reached: 0
          exchanges: *25
          endings: *26
          logs: {}
          state:
            clock: {start: 1798744049.8794956, length: 0.16060519218444824}
            changes:
            - table: *17
              row: ["7", "1", "1", "2026-12-31 19:07:29.92776", null]
              count: 1
            - *18
            - *19
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *20
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *21
          fault: null
          steps:
          - *27
          - *28
          - *29
          - *30
          - *31
          - *32
          events: [{Answered: 0}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 2}, {Answered: 5}, {Ended: B}]
          trace:
          - *33
          - *34
          - &40 [*35, 3]
          - &41 [*36, 4]
          - [*37, 2]
          - *38
          reached: 0
          exchanges: *25
          endings: *26
          logs: {}
          state:
            clock: {start: 1798744050.0639834, length: 0.11482930183410645}
            changes:
            - table: *17
              row: ["8", "1", "1", "2026-12-31 19:07:30.106743", null]
              count: 1
            - *18
            - *19
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *20
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *21
          fault: null
          steps: *22
          events: *23
          trace: *24
          reached: 0
          exchanges: *25
          endings: *26
          logs: {}
          state:
            clock: {start: 1798744050.1988556, length: 1.2674705982208252}
            changes:
            - table: *17
              row: ["9", "1", "1", "2026-12-31 19:07:30.245229", null]
              count: 1
            - *18
            - *19
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *20
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *21
          fault: null
          steps:
          - *27
          - *29
          - *28
          - *30
          - *31
          - *32
          events: [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 1}, {Answered: 5}, {Ended: B}]
          trace:
          - *33
          - [*39, 2]
          - *40
          - *41
          - [*37, 1]
          - *38
          reached: 0
          exchanges: *25
          endings: *26
          logs: {}
          state:
            clock: {start: 1798744051.5068517, length: 0.2059636116027832}
            changes:
            - table: *17
              row: ["10", "1", "1", "2026-12-31 19:07:31.628376", null]
              count: 1
            - *18
            - *19
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *20
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *42
          fault: null
          steps:
          - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *10, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *43, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Sql: [[COMMIT;, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Sql: [[COMMIT;, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 0}, {Answered: 5}, {Ended: A}]
          trace:
          - [*44, 1]
          - [*45, 2]
          - [*46, 3]
          - [*47, 4]
          - [*48, 0]
          - *49
          reached: 0
          exchanges: *50
          endings: *51
          logs: {}
          state:
            clock: {start: 1798744051.7618108, length: 0.1553196907043457}
            changes:
            - table: *17
              row: ["11", "1", "2", "2026-12-31 19:07:31.860996", null]
              count: 1
            - *18
            - *19
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *20
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &58 {order: [A, B], pauses: [*52], swaps_workers: false}
            fault: null
            steps: &59
            - *27
            - *28
            - &65 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &66 {slot: B, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &67 {slot: B, statement: *43, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *32
            - *30
            - *31
            events: &60 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace: &61
            - *33
            - [&69 {id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&70 {id: *53, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *54, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *52, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *55, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - [&71 {id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: &62 [*56, *57]
            endings: &63 {A: *16, B: *16}
            logs: {}
            state:
              clock: {start: 1798744049.01009, length: 0.2672150135040283}
              changes:
              - table: *17
                row: ["5", "1", "2", "2026-12-31 19:07:29.21386", null]
                count: 1
              - table: *17
                row: ["6", "1", "1", "2026-12-31 19:07:29.079839", null]
                count: 1
              - &64
                table: *7
                row: ["1", "-1", "0", null, null]
                count: 1
              - *19
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *58
            fault: null
            steps: *59
            events: *60
            trace: *61
            reached: 1
            exchanges: *62
            endings: *63
            logs: {}
            state:
              clock: {start: 1798744051.982228, length: 0.22659039497375488}
              changes:
              - table: *17
                row: ["12", "1", "2", "2026-12-31 19:07:32.132969", null]
                count: 1
              - table: *17
                row: ["13", "1", "1", "2026-12-31 19:07:32.055389", null]
                count: 1
              - *64
              - *19
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 1], {opener: *13, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*14], swaps_workers: false}
            fault: null
            steps:
            - *27
            - *28
            - *30
            - *31
            - *65
            - *66
            - *67
            - *32
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Waited: 5}, {Answered: 3}, {Answered: 5}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Ended: B}]
            trace:
            - *33
            - *34
            - *68
            - [*69, 4]
            - [*70, 5]
            - [*71, 3]
            - [{id: *54, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: *12, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: *62
            endings: *63
            logs: {}
            state:
              clock: {start: 1798744052.2426264, length: 0.1631159782409668}
              changes:
              - table: *17
                row: ["14", "1", "1", "2026-12-31 19:07:32.287003", null]
                count: 1
              - table: *17
                row: ["15", "1", "2", "2026-12-31 19:07:32.354121", null]
                count: 1
              - *64
              - *19
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*53], swaps_workers: false}
            fault: null
            steps:
            - *72
            - *73
            - &79 {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &80 {slot: A, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &81 {slot: A, statement: *74, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *75
            - *76
            - *77
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Ended: B}]
            trace:
            - *78
            - [&84 {id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&85 {id: *52, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *55, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *53, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *54, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - [&86 {id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: &87 [*57, *56]
            endings: *63
            logs: {}
            state:
              clock: {start: 1798744052.6900787, length: 0.2237684726715088}
              changes:
              - table: *17
                row: ["18", "1", "1", "2026-12-31 19:07:32.852165", null]
                count: 1
              - table: *17
                row: ["19", "1", "2", "2026-12-31 19:07:32.760673", null]
                count: 1
              - *64
              - *19
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*12], swaps_workers: false}
            fault: null
            steps:
            - *72
            - *73
            - *76
            - *77
            - *79
            - *80
            - *81
            - *75
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Waited: 5}, {Answered: 3}, {Answered: 5}, {Ended: B}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace:
            - *78
            - *82
            - *83
            - [*84, 4]
            - [*85, 5]
            - [*86, 3]
            - [{id: *55, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: *14, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: *87
            endings: *63
            logs: {}
            state:
              clock: {start: 1798744052.9574358, length: 0.19915223121643066}
              changes:
              - table: *17
                row: ["20", "1", "2", "2026-12-31 19:07:33.004745", null]
                count: 1
              - table: *17
                row: ["21", "1", "1", "2026-12-31 19:07:33.080753", null]
                count: 1
              - *64
              - *19
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          number: 5
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Reference:
          plan: *21
          fault: null
          steps: *22
          events: *23
          trace: *24
          reached: 0
          exchanges: *25
          endings: *26
          logs: {}
          state:
            clock: {start: 1798744061.2042785, length: 0.26226305961608887}
            changes:
            - table: *17
              row: ["32", "1", "1", "2026-12-31 19:07:41.29478", null]
              count: 1
            - *18
            - *19
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *20
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *42
          fault: null
          steps: *88
          events: *89
          trace: *90
          reached: 0
          exchanges: *50
          endings: *51
          logs: {}
          state:
            clock: {start: 1798744061.509226, length: 0.43338871002197266}
            changes:
            - table: *17
              row: ["33", "1", "2", "2026-12-31 19:07:41.603067", null]
              count: 1
            - *18
            - *19
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *20
            delay_queues: []
            has_unread_keys: false
    follow_ups: [[race, 1, {window_end: COMMIT, sources: {was_tried: true, traces: [], naming_table: []}, fix: {Tried: [{ForUpdate: 1454327657}, {Verified: {schedules: 6, errors: []}}]}}]]
  unchecked: []
  independent: []
  aborted: null
