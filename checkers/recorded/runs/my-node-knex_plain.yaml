Checked:
  testbed: {versions: [MariaDB 10.11.14, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, bottleneck: null, refusals: null}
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
        - &45 {slot: A, statement: &2 {Sql: [[select * from `products` where `id` = 1 limit 1, []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &8 {Rows: {columns: &3 [id, stock, lock_version, created_at, updated_at], first: ["1", "1", "0", 'NULL', 'NULL'], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &46 {slot: A, statement: &9 {Sql: [[update `products` set `stock` = `stock` - 1 where `id` = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &49 {slot: A, statement: &27 {Sql: [['insert into `orders` (`buyer`, `product_id`) values (1, 1)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &50 {slot: A, statement: {Sql: [[COMMIT;, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &10 {Rows: {columns: *3, first: ["1", "0", "0", 'NULL', 'NULL'], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &48 {slot: B, statement: {Sql: [[COMMIT;, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &23 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &24
        - &51 [&30 {id: &13 {actor: A, label: 1454327657, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &66 [&31 {id: &44 {actor: A, label: 1490745057, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &67 [&32 {id: &54 {actor: A, label: 2577913282, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&33 {id: &14 {actor: A, label: 2421796029, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&34 {id: &11 {actor: B, label: 1454327657, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &35 [{id: &12 {actor: B, label: 2421796029, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &25 [&37 {slot: A, request: 'GET /knex_plain?buyer=1', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, &36 {slot: B, request: 'GET /knex_plain?buyer=2', status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &26 {A: &16 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: &15 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
        logs: {}
        state:
          clock: {start: 1798744141.013976, length: 0.18687081336975098}
          changes:
          - table: &17
              name: orders
              columns: [&4 {name: id, is_key: true, data_type: int, is_generated: false}, {name: product_id, is_key: false, data_type: int, is_generated: false}, {name: buyer, is_key: false, data_type: int, is_generated: false}, &5 {name: created_at, is_key: false, data_type: timestamp, is_generated: false}, &6 {name: updated_at, is_key: false, data_type: timestamp, is_generated: false}]
              quoted: "`locklab`.`orders`"
              is_view: false
            row: ["2", "1", "1", "2026-12-31 19:09:01.082937", null]
            count: 1
          - &18
            table: &7
              name: products
              columns: [*4, {name: stock, is_key: false, data_type: int, is_generated: false}, {name: lock_version, is_key: false, data_type: int, is_generated: false}, *5, *6]
              quoted: "`locklab`.`products`"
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
          ports: &20 [12229, 16722, 25352, 29799, 32847, 33285, 33793, 33923, 34857, 36125, 36989, 37137, 37665, 37961, 38161, 39127, 40947, 43363, 45183, 45665, 45769, 46589]
          delay_queues: []
          has_unread_keys: false
      - plan: &38 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &39
        - &71 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *8, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &72 {slot: B, statement: *9, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &76 {slot: B, statement: &47 {Sql: [['insert into `orders` (`buyer`, `product_id`) values (2, 1)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &29 {slot: B, statement: {Sql: [[COMMIT;, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *10, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &28 {slot: A, statement: {Sql: [[COMMIT;, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &40 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace: &41
        - &77 [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &78 [{id: &52 {actor: B, label: 1490745057, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &79 [{id: &53 {actor: B, label: 2577913282, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *13, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *14, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &42 [&55 {slot: B, request: 'GET /knex_plain?buyer=2', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, {slot: A, request: 'GET /knex_plain?buyer=1', status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &43 {A: *15, B: *16}
        logs: {}
        state:
          clock: {start: 1798744141.249245, length: 0.28670263290405273}
          changes:
          - table: *17
            row: ["3", "1", "2", "2026-12-31 19:09:01.394379", null]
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
          clock: {start: 1798744141.5827217, length: 0.3129916191101074}
          changes:
          - table: *17
            row: ["4", "1", "1", "2026-12-31 19:09:01.695388", null]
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
            clock: {start: 1798744142.5259204, length: 0.25426363945007324}
            changes:
            - table: *17
              row: ["7", "1", "1", "2026-12-31 19:09:02.656787", null]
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
            clock: {start: 1798744142.8118799, length: 0.1424851417541504}
            changes:
            - table: *17
              row: ["8", "1", "1", "2026-12-31 19:09:02.889889", null]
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
            clock: {start: 1798744142.979102, length: 1.3068180084228516}
            changes:
            - table: *17
              row: ["9", "1", "1", "2026-12-31 19:09:03.033646", null]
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
          - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *10, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &73 {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &74 {slot: A, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &75 {slot: A, statement: *27, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *28
          - *29
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 0}, {Answered: 5}, {Ended: B}]
          trace:
          - [*30, 1]
          - [*31, 2]
          - [*32, 3]
          - [*33, 4]
          - [*34, 0]
          - *35
          reached: 0
          exchanges: [*36, *37]
          endings: *26
          logs: {}
          state:
            clock: {start: 1798744144.3837771, length: 0.27612948417663574}
            changes:
            - table: *17
              row: ["10", "1", "1", "2026-12-31 19:09:04.561381", null]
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
          plan: *38
          fault: null
          steps: *39
          events: *40
          trace: *41
          reached: 0
          exchanges: *42
          endings: *43
          logs: {}
          state:
            clock: {start: 1798744144.709164, length: 0.18073201179504395}
            changes:
            - table: *17
              row: ["11", "1", "2", "2026-12-31 19:09:04.813381", null]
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
            plan: &56 {order: [A, B], pauses: [*44], swaps_workers: false}
            fault: null
            steps: &57
            - *45
            - *46
            - &63 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &64 {slot: B, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &65 {slot: B, statement: *47, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *48
            - *49
            - *50
            events: &58 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace: &59
            - *51
            - [&68 {id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&69 {id: *52, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *53, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *44, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *54, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - [&70 {id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: &60 [*37, *55]
            endings: &61 {A: *16, B: *16}
            logs: {}
            state:
              clock: {start: 1798744141.9550219, length: 0.3538014888763428}
              changes:
              - table: *17
                row: ["5", "1", "2", "2026-12-31 19:09:02.188272", null]
                count: 1
              - table: *17
                row: ["6", "1", "1", "2026-12-31 19:09:02.278477", null]
                count: 1
              - &62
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
          - plan: *56
            fault: null
            steps: *57
            events: *58
            trace: *59
            reached: 1
            exchanges: *60
            endings: *61
            logs: {}
            state:
              clock: {start: 1798744144.9895337, length: 0.4334893226623535}
              changes:
              - table: *17
                row: ["12", "1", "2", "2026-12-31 19:09:05.348004", null]
                count: 1
              - table: *17
                row: ["13", "1", "1", "2026-12-31 19:09:05.400335", null]
                count: 1
              - *62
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
            - *45
            - *46
            - *49
            - *50
            - *63
            - *64
            - *65
            - *48
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Waited: 5}, {Answered: 3}, {Answered: 5}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Ended: B}]
            trace:
            - *51
            - *66
            - *67
            - [*68, 4]
            - [*69, 5]
            - [*70, 3]
            - [{id: *53, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: *12, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: *60
            endings: *61
            logs: {}
            state:
              clock: {start: 1798744145.5303588, length: 0.57875657081604}
              changes:
              - table: *17
                row: ["14", "1", "1", "2026-12-31 19:09:05.721467", null]
                count: 1
              - table: *17
                row: ["15", "1", "2", "2026-12-31 19:09:06.062908", null]
                count: 1
              - *62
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
            plan: {order: [B, A], pauses: [*52], swaps_workers: false}
            fault: null
            steps:
            - *71
            - *72
            - *73
            - *74
            - *75
            - *28
            - *76
            - *29
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Ended: B}]
            trace:
            - *77
            - [&80 {id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&81 {id: *44, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *54, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *52, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *53, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - [&82 {id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: &83 [*55, *37]
            endings: *61
            logs: {}
            state:
              clock: {start: 1798744146.7571535, length: 0.5309929847717285}
              changes:
              - table: *17
                row: ["18", "1", "1", "2026-12-31 19:09:07.118252", null]
                count: 1
              - table: *17
                row: ["19", "1", "2", "2026-12-31 19:09:07.224384", null]
                count: 1
              - *62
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
            - *71
            - *72
            - *76
            - *29
            - *73
            - *74
            - *75
            - *28
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Waited: 5}, {Answered: 3}, {Answered: 5}, {Ended: B}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace:
            - *77
            - *78
            - *79
            - [*80, 4]
            - [*81, 5]
            - [*82, 3]
            - [{id: *54, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: *14, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: *83
            endings: *61
            logs: {}
            state:
              clock: {start: 1798744147.3828094, length: 0.38138675689697266}
              changes:
              - table: *17
                row: ["20", "1", "2", "2026-12-31 19:09:07.494004", null]
                count: 1
              - table: *17
                row: ["21", "1", "1", "2026-12-31 19:09:07.708188", null]
                count: 1
              - *62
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
            clock: {start: 1798744157.4196565, length: 0.4496135711669922}
            changes:
            - table: *17
              row: ["32", "1", "1", "2026-12-31 19:09:17.610998", null]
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
          plan: *38
          fault: null
          steps: *39
          events: *40
          trace: *41
          reached: 0
          exchanges: *42
          endings: *43
          logs: {}
          state:
            clock: {start: 1798744157.9384222, length: 0.3012959957122803}
            changes:
            - table: *17
              row: ["33", "1", "2", "2026-12-31 19:09:18.111361", null]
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
