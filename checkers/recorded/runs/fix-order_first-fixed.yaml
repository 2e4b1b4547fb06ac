Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, bottleneck: null, refusals: null}
  catalog:
    tables: [counters, items, orders, quotas, tags]
    indirect: []
    routines: []
    committing: []
    compound: []
    notifying: []
    triggered: []
    deferred: {}
    unique: {counters: ["1:id"], items: ["1:id"], orders: ["1:id"], quotas: ["1:id"], tags: ["1:name"]}
    cascading: []
    neighbours: {}
    is_mutable: false
  recording: null
  requests: []
  pairs:
  - operations: [null, false]
    progress: {coverage: {run: [6, 16], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &17 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &18
        - &30 {slot: A, statement: &2 {Sql: [[SELECT stock FROM items WHERE id = 1, []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &5 {Rows: {columns: [stock], first: ["1"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &31 {slot: A, statement: &6 {Sql: [[INSERT INTO orders (n) VALUES (1), []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &41 {slot: A, statement: &7 {Sql: [[UPDATE items SET stock = stock - 1 WHERE id = 1 AND stock > 0, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &42 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &8 {Rows: {columns: [stock], first: ["0"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &46 {slot: B, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &19 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &20
        - &32 [{id: &10 {actor: A, label: 3463327077, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &33 [{id: &56 {actor: A, label: 1768049474, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &47 [{id: &29 {actor: A, label: 1729283829, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &40 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &9 {actor: B, label: 3463327077, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &51 {actor: B, label: 2093668477, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &21 [&58 {slot: A, request: POST /order_first/fixed, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'true'}, &57 {slot: B, request: POST /order_first/fixed, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'false'}]
        endings: &22 {A: &12 {has_succeeded: true, exit: {Code: 0}, stdout: 'true', stderr: ""}, B: &11 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
        logs: {}
        state:
          clock: {start: 1798793301.8717964, length: 0.2804906368255615}
          changes:
          - &13
            table: &3
              name: items
              columns: [&4 {name: id, is_key: true, data_type: "", is_generated: false}, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: updated_at, is_key: false, data_type: "", is_generated: false}]
              quoted: public.items
              is_view: false
            row: ["1", "0", null]
            count: 1
          - &14
            table: *3
            row: ["1", "1", null]
            count: -1
          - {table: &15 {name: orders, columns: [*4, {name: n, is_key: false, data_type: "", is_generated: false}], quoted: public.orders, is_view: false}, row: ["2", "1"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &16 [13832, 15078, 27284, 29566, 33729, 34267, 34509, 34775, 34825, 35103, 35319, 37209, 37819, 41469, 42103, 43191, 44007, 44217, 44731, 45231, 45241, 45933]
          delay_queues: []
          has_unread_keys: false
      - plan: &23 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &24
        - &52 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &53 {slot: B, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &59 {slot: B, statement: *7, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &60 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &63 {slot: A, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &25 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace: &26
        - &54 [{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &55 [{id: &34 {actor: B, label: 1768049474, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &64 [{id: &35 {actor: B, label: 1729283829, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &36 {actor: B, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *10, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &37 {actor: A, label: 2093668477, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &27 [&39 {slot: B, request: POST /order_first/fixed, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'true'}, &38 {slot: A, request: POST /order_first/fixed, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'false'}]
        endings: &28 {A: *11, B: *12}
        logs: {}
        state:
          clock: {start: 1798793302.210044, length: 0.20285296440124512}
          changes:
          - *13
          - *14
          - {table: *15, row: ["3", "1"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *16
          delay_queues: []
          has_unread_keys: false
      - plan: *17
        fault: null
        steps: *18
        events: *19
        trace: *20
        reached: 0
        exchanges: *21
        endings: *22
        logs: {}
        state:
          clock: {start: 1798793302.4478316, length: 0.2816910743713379}
          changes:
          - *13
          - *14
          - {table: *15, row: ["4", "1"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *16
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *23
          fault: null
          steps: *24
          events: *25
          trace: *26
          reached: 0
          exchanges: *27
          endings: *28
          logs: {}
          state:
            clock: {start: 1798793303.187653, length: 0.29674386978149414}
            changes:
            - *13
            - *14
            - {table: *15, row: ["7", "1"], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *16
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*29], swaps_workers: false}
            fault: null
            steps: &71
            - *30
            - *31
            - {slot: A, statement: *7, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &45 {Written: {matched: 0, changed: 0}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &43 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &44 {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 2}, {Answered: 7}, {Ended: A}]
            trace:
            - *32
            - *33
            - &69 [&48 {id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - &70 [&49 {id: *34, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - &72 [&50 {id: *35, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *36, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *29, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [{id: *37, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: &74 [*38, *39]
            endings: *28
            logs: {}
            state:
              clock: {start: 1798793302.8156478, length: 0.30732107162475586}
              changes:
              - *13
              - *14
              - {table: *15, row: ["6", "1"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *16
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*40], swaps_workers: false}
            fault: null
            steps:
            - *30
            - *31
            - *41
            - *42
            - *43
            - *44
            - &68 {slot: B, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *45, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *46
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Answered: 5}, {Waited: 6}, {Answered: 3}, {Answered: 6}, {Ended: A}, {Answered: 7}, {Ended: B}]
            trace:
            - *32
            - *33
            - *47
            - [*48, 4]
            - [*49, 5]
            - [*50, 6]
            - [{id: *40, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            - [{id: *51, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: *21
            endings: *22
            logs: {}
            state:
              clock: {start: 1798793303.5370817, length: 0.34393930435180664}
              changes:
              - *13
              - *14
              - {table: *15, row: ["8", "1"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *16
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*35], swaps_workers: false}
            fault: null
            steps: &78
            - *52
            - *53
            - {slot: B, statement: *7, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *45, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &61 {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &62 {slot: A, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}, {Answered: 2}, {Answered: 7}, {Ended: B}]
            trace:
            - *54
            - *55
            - &76 [&65 {id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - &77 [&66 {id: *56, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - &79 [&67 {id: *29, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *40, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *35, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [{id: *51, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: &81 [*57, *58]
            endings: *22
            logs: {}
            state:
              clock: {start: 1798793304.262362, length: 0.29436397552490234}
              changes:
              - *13
              - *14
              - {table: *15, row: ["13", "1"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *16
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*36], swaps_workers: false}
            fault: null
            steps:
            - *52
            - *53
            - *59
            - *60
            - *61
            - *62
            - &75 {slot: A, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *45, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *63
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Answered: 5}, {Waited: 6}, {Answered: 3}, {Answered: 6}, {Ended: B}, {Answered: 7}, {Ended: A}]
            trace:
            - *54
            - *55
            - *64
            - [*65, 4]
            - [*66, 5]
            - [*67, 6]
            - [{id: *36, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            - [{id: *37, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: *27
            endings: *28
            logs: {}
            state:
              clock: {start: 1798793304.6289244, length: 0.27292680740356445}
              changes:
              - *13
              - *14
              - {table: *15, row: ["14", "1"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *16
              delay_queues: []
              has_unread_keys: false
          number: 5
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*29, *35], swaps_workers: false}
            fault: null
            steps:
            - *30
            - *31
            - *41
            - *43
            - *44
            - *68
            - *42
            - *46
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 2}, {Answered: 6}, {Ended: A}, {Answered: 5}, {Answered: 7}, {Ended: B}]
            trace:
            - *32
            - *33
            - *69
            - *70
            - &73 [{id: *29, position: 0, pauses_before: 2, is_uncontended: false}, 2]
            - [{id: *40, position: 0, pauses_before: 2, is_uncontended: false}, 6]
            - [{id: *35, position: 1, pauses_before: 2, is_uncontended: true}, 5]
            - [{id: *51, position: 1, pauses_before: 2, is_uncontended: true}, 7]
            reached: 2
            exchanges: *21
            endings: *22
            logs: {}
            state:
              clock: {start: 1798793305.2561083, length: 0.4293549060821533}
              changes:
              - *13
              - *14
              - {table: *15, row: ["18", "1"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *16
              delay_queues: []
              has_unread_keys: false
          number: 7
          replays: []
          controls: []
          has_late_job: false
          count: 6
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*29, *36], swaps_workers: false}
            fault: null
            steps: *71
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Paused: 6}, {Waited: 2}, {Answered: 6}, {Answered: 2}, {Ended: B}, {Answered: 7}, {Ended: A}]
            trace:
            - *32
            - *33
            - *69
            - *70
            - *72
            - *73
            - [{id: *36, position: 1, pauses_before: 2, is_uncontended: true}, 6]
            - [{id: *37, position: 0, pauses_before: 2, is_uncontended: true}, 7]
            reached: 2
            exchanges: *74
            endings: *28
            logs: {}
            state:
              clock: {start: 1798793306.1783593, length: 0.6339845657348633}
              changes:
              - *13
              - *14
              - {table: *15, row: ["23", "1"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *16
              delay_queues: []
              has_unread_keys: false
          number: 9
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*35, *29], swaps_workers: false}
            fault: null
            steps:
            - *52
            - *53
            - *59
            - *61
            - *62
            - *75
            - *60
            - *63
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 2}, {Answered: 6}, {Ended: B}, {Answered: 5}, {Answered: 7}, {Ended: A}]
            trace:
            - *54
            - *55
            - *76
            - *77
            - &80 [{id: *35, position: 0, pauses_before: 2, is_uncontended: false}, 2]
            - [{id: *36, position: 0, pauses_before: 2, is_uncontended: false}, 6]
            - [{id: *29, position: 1, pauses_before: 2, is_uncontended: true}, 5]
            - [{id: *37, position: 1, pauses_before: 2, is_uncontended: true}, 7]
            reached: 2
            exchanges: *27
            endings: *28
            logs: {}
            state:
              clock: {start: 1798793309.1467764, length: 0.5165376663208008}
              changes:
              - *13
              - *14
              - {table: *15, row: ["34", "1"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *16
              delay_queues: []
              has_unread_keys: false
          number: 15
          replays: []
          controls: []
          has_late_job: false
          count: 6
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*35, *40], swaps_workers: false}
            fault: null
            steps: *78
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Paused: 6}, {Waited: 2}, {Answered: 6}, {Answered: 2}, {Ended: A}, {Answered: 7}, {Ended: B}]
            trace:
            - *54
            - *55
            - *76
            - *77
            - *79
            - *80
            - [{id: *40, position: 1, pauses_before: 2, is_uncontended: true}, 6]
            - [{id: *51, position: 0, pauses_before: 2, is_uncontended: true}, 7]
            reached: 2
            exchanges: *81
            endings: *22
            logs: {}
            state:
              clock: {start: 1798793310.3351378, length: 0.33735060691833496}
              changes:
              - *13
              - *14
              - {table: *15, row: ["39", "1"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *16
              delay_queues: []
              has_unread_keys: false
          number: 17
          replays: []
          controls: []
          has_late_job: false
          count: 2
    follow_ups: []
  unchecked: []
  independent: []
  aborted: null
