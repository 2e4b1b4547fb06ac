Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: the application runs `DROP TABLE totals`, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, bottleneck: null, refusals: null}
  catalog:
    tables: [accounts, counters, orders, releases, seats, totals, turns]
    indirect: [one_seat]
    routines: [one_seat]
    committing: []
    compound: []
    notifying: []
    triggered: [seats]
    deferred: {seats: [public."One seat"]}
    unique: {accounts: ["1:id"], counters: ["1:id"], orders: ["1:id"], releases: ["1:id"], turns: ["1:name"]}
    cascading: []
    neighbours: {}
    is_mutable: true
  recording: null
  requests: []
  pairs:
  - operations: [null, false]
    progress: {coverage: {run: [10, 0], missed: [0, 0], pending: [0, 32]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &29 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &30
        - &65 {slot: A, statement: &10 {Sql: [[INSERT INTO orders (buyer) VALUES (1), []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: &2 {Sql: [[SELECT count(*) FROM orders, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &8 {Rows: {columns: [count], first: ["1"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[DROP TABLE totals, []]]}, preamble: [BEGIN], session: {Sql: 3}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: &9 {Sql: [[CREATE TABLE totals AS SELECT 1 AS n, []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: &3 {Rows: {columns: [], first: [], count: 0}}, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: DeferredTriggers, preamble: [], session: {Sql: 3}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &7 {Sql: [[INSERT INTO orders (buyer) VALUES (2), []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &34 {slot: B, statement: *2, preamble: [], session: {Sql: 5}, stage: Delivered, reply: &11 {Rows: {columns: [count], first: ["2"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &35 {slot: B, statement: {Sql: [[DROP TABLE totals, []]]}, preamble: [BEGIN], session: {Sql: 6}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &36 {slot: B, statement: &12 {Sql: [[CREATE TABLE totals AS SELECT 2 AS n, []]]}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: *3, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &37 {slot: B, statement: DeferredTriggers, preamble: [], session: {Sql: 6}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &38 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &31 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
        trace: &32
        - &70 [&39 {id: &19 {actor: A, label: 466020161, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [&40 {id: &20 {actor: A, label: 501851298, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [&41 {id: &21 {actor: A, label: 2548227411, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &22 {actor: A, label: 1957424501, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &23 {actor: A, label: 2983227535, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: &24 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [{id: &13 {actor: B, label: 466020161, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: &14 {actor: B, label: 501851298, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: &15 {actor: B, label: 2548227411, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - [{id: &16 {actor: B, label: 1957424501, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        - [{id: &17 {actor: B, label: 2983227535, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 10]
        - [{id: &18 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 11]
        reached: 0
        exchanges: []
        endings: &25 {A: &4 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: *4}
        logs: {}
        state:
          clock: {start: 1798744891.0555255, length: 4.507266521453857}
          changes:
          - {table: &5 {name: orders, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: buyer, is_key: false, data_type: "", is_generated: false}], quoted: public.orders, is_view: false}, row: ["3", "1"], count: 1}
          - {table: *5, row: ["4", "2"], count: 1}
          - &26 {table: &6 {name: totals, columns: [{name: n, is_key: false, data_type: "", is_generated: false}], quoted: public.totals, is_view: false}, row: ["0"], count: -1}
          - &27 {table: *6, row: ["2"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &28 [16884, 17068, 20878, 25590, 34233, 35583, 36447, 36559, 38271, 39011, 39547, 39833, 40243, 40265, 40845, 42191, 42997, 43719, 43781, 44583, 45403, 45751]
          delay_queues: []
          has_unread_keys: false
      - plan: &42 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &43
        - &33 {slot: B, statement: *7, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[DROP TABLE totals, []]]}, preamble: [BEGIN], session: {Sql: 3}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *9, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *3, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: DeferredTriggers, preamble: [], session: {Sql: 3}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *10, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &79 {slot: A, statement: *2, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *11, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &66 {slot: A, statement: {Sql: [[DROP TABLE totals, []]]}, preamble: [BEGIN], session: {Sql: 6}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &67 {slot: A, statement: *12, preamble: [], session: {Sql: 6}, stage: Delivered, reply: *3, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &68 {slot: A, statement: DeferredTriggers, preamble: [], session: {Sql: 6}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &69 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &44 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: A}]
        trace: &45
        - &80 [&96 {id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [&81 {id: *14, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [&82 {id: *15, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *16, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *17, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: *18, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [{id: *19, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: *20, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: *21, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - [{id: *22, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        - [{id: *23, position: 1, pauses_before: 0, is_uncontended: true}, 10]
        - [{id: *24, position: 1, pauses_before: 0, is_uncontended: true}, 11]
        reached: 0
        exchanges: []
        endings: *25
        logs: {}
        state:
          clock: {start: 1798744896.168629, length: 5.343774318695068}
          changes:
          - {table: *5, row: ["5", "2"], count: 1}
          - {table: *5, row: ["6", "1"], count: 1}
          - *26
          - *27
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *28
          delay_queues: []
          has_unread_keys: false
      - plan: *29
        fault: null
        steps: *30
        events: *31
        trace: *32
        reached: 0
        exchanges: []
        endings: *25
        logs: {}
        state:
          clock: {start: 1798744886.9356887, length: 3.5960910320281982}
          changes:
          - {table: *5, row: ["1", "1"], count: 1}
          - {table: *5, row: ["2", "2"], count: 1}
          - *26
          - *27
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *28
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*22], swaps_workers: false}
            fault: null
            steps:
            - *33
            - &46 {slot: A, statement: *10, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &47 {slot: A, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *8, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &48 {slot: A, statement: {Sql: [[DROP TABLE totals, []]]}, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &49 {slot: A, statement: *9, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *3, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *34
            - *35
            - &50 {slot: A, statement: DeferredTriggers, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &51 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *36
            - *37
            - *38
            events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {Answered: 0}, {Answered: 5}, {Waited: 6}, {Answered: 4}, {Answered: 7}, {Answered: 8}, {Answered: 6}, {Ended: A}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
            trace:
            - &52 [*39, 1]
            - &53 [*40, 2]
            - [*41, 3]
            - &54 [&71 {id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 0]
            - [&55 {id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&56 {id: *15, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [&57 {id: *22, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            - [&58 {id: *23, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            - [&59 {id: *24, position: 0, pauses_before: 1, is_uncontended: true}, 8]
            - [{id: *16, position: 1, pauses_before: 1, is_uncontended: true}, 9]
            - [{id: *17, position: 1, pauses_before: 1, is_uncontended: true}, 10]
            - [{id: *18, position: 1, pauses_before: 1, is_uncontended: true}, 11]
            reached: 1
            exchanges: []
            endings: *25
            logs: {}
            state:
              clock: {start: 1798744903.1260612, length: 4.070855140686035}
              changes:
              - {table: *5, row: ["7", "1"], count: 1}
              - {table: *5, row: ["8", "2"], count: 1}
              - *26
              - *27
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *28
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 3
      - Reference:
          plan: *42
          fault: null
          steps: *43
          events: *44
          trace: *45
          reached: 0
          exchanges: []
          endings: *25
          logs: {}
          state:
            clock: {start: 1798744914.9694853, length: 2.594637155532837}
            changes:
            - {table: *5, row: ["13", "2"], count: 1}
            - {table: *5, row: ["14", "1"], count: 1}
            - *26
            - *27
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *28
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *29
          fault: null
          steps: *30
          events: *31
          trace: *32
          reached: 0
          exchanges: []
          endings: *25
          logs: {}
          state:
            clock: {start: 1798744917.967728, length: 2.297111988067627}
            changes:
            - {table: *5, row: ["15", "1"], count: 1}
            - {table: *5, row: ["16", "2"], count: 1}
            - *26
            - *27
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *28
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &60 {order: [A, B], pauses: [*21], swaps_workers: false}
            fault: null
            steps: &61
            - *33
            - *46
            - *47
            - *48
            - *34
            - *35
            - *36
            - *37
            - *38
            - *49
            - *50
            - *51
            events: &62 [{Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 0}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}, {Answered: 3}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: A}]
            trace: &63
            - *52
            - *53
            - *54
            - [*55, 4]
            - [*56, 5]
            - [&72 {id: *16, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [&73 {id: *17, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [&74 {id: *18, position: 1, pauses_before: 1, is_uncontended: false}, 8]
            - [&75 {id: *21, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            - &76 [*57, 9]
            - &77 [*58, 10]
            - &78 [*59, 11]
            reached: 1
            exchanges: []
            endings: *25
            logs: {}
            state:
              clock: {start: 1798744911.5868003, length: 2.901491165161133}
              changes:
              - {table: *5, row: ["11", "1"], count: 1}
              - {table: *5, row: ["12", "2"], count: 1}
              - *26
              - &64 {table: *6, row: ["1"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *28
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays:
          - plan: *60
            fault: null
            steps: *61
            events: *62
            trace: *63
            reached: 1
            exchanges: []
            endings: *25
            logs: {}
            state:
              clock: {start: 1798744920.628675, length: 2.3277037143707275}
              changes:
              - {table: *5, row: ["17", "1"], count: 1}
              - {table: *5, row: ["18", "2"], count: 1}
              - *26
              - *64
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *28
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 3], {opener: *20, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*20], swaps_workers: false}
            fault: null
            steps:
            - *65
            - &95 {slot: B, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *11, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *2, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *11, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[DROP TABLE totals, []]]}, preamble: [BEGIN], session: {Sql: 5}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *12, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *3, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: DeferredTriggers, preamble: [], session: {Sql: 5}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *66
            - *67
            - *68
            - *69
            events: [{Answered: 0}, {Paused: 2}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 2}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: A}]
            trace:
            - *70
            - [*71, 1]
            - [*55, 3]
            - [*56, 4]
            - [*72, 5]
            - [*73, 6]
            - [*74, 7]
            - [{id: *20, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [*75, 8]
            - *76
            - *77
            - *78
            reached: 1
            exchanges: []
            endings: *25
            logs: {}
            state:
              clock: {start: 1798744930.873542, length: 2.592416524887085}
              changes:
              - {table: *5, row: ["23", "1"], count: 1}
              - {table: *5, row: ["24", "2"], count: 1}
              - *26
              - *27
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *28
              delay_queues: []
              has_unread_keys: false
          number: 5
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*16], swaps_workers: false}
            fault: null
            steps:
            - *33
            - *46
            - &83 {slot: B, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *8, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &84 {slot: B, statement: {Sql: [[DROP TABLE totals, []]]}, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &85 {slot: B, statement: *9, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *3, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *79
            - *66
            - &86 {slot: B, statement: DeferredTriggers, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &87 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *67
            - *68
            - *69
            events: [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {Answered: 1}, {Answered: 5}, {Waited: 6}, {Answered: 4}, {Answered: 7}, {Answered: 8}, {Answered: 6}, {Ended: B}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: A}]
            trace:
            - *80
            - &88 [*81, 2]
            - [*82, 3]
            - &89 [&97 {id: *19, position: 1, pauses_before: 1, is_uncontended: false}, 1]
            - [&90 {id: *20, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&91 {id: *21, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [&92 {id: *16, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            - [&93 {id: *17, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            - [&94 {id: *18, position: 0, pauses_before: 1, is_uncontended: true}, 8]
            - [{id: *22, position: 1, pauses_before: 1, is_uncontended: true}, 9]
            - [{id: *23, position: 1, pauses_before: 1, is_uncontended: true}, 10]
            - [{id: *24, position: 1, pauses_before: 1, is_uncontended: true}, 11]
            reached: 1
            exchanges: []
            endings: *25
            logs: {}
            state:
              clock: {start: 1798744933.9998276, length: 3.0010976791381836}
              changes:
              - {table: *5, row: ["25", "2"], count: 1}
              - {table: *5, row: ["26", "1"], count: 1}
              - *26
              - *27
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *28
              delay_queues: []
              has_unread_keys: false
          number: 6
          replays: []
          controls: []
          has_late_job: false
          count: 3
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*15], swaps_workers: false}
            fault: null
            steps:
            - *33
            - *46
            - *83
            - *84
            - *79
            - *66
            - *67
            - *68
            - *69
            - *85
            - *86
            - *87
            events: [{Answered: 0}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: A}, {Answered: 3}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
            trace:
            - *80
            - *88
            - *89
            - [*90, 4]
            - [*91, 5]
            - [&98 {id: *22, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [&99 {id: *23, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [&100 {id: *24, position: 1, pauses_before: 1, is_uncontended: false}, 8]
            - [&101 {id: *15, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            - &102 [*92, 9]
            - &103 [*93, 10]
            - &104 [*94, 11]
            reached: 1
            exchanges: []
            endings: *25
            logs: {}
            state:
              clock: {start: 1798744941.276044, length: 3.5861568450927734}
              changes:
              - {table: *5, row: ["29", "2"], count: 1}
              - {table: *5, row: ["30", "1"], count: 1}
              - *26
              - *64
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *28
              delay_queues: []
              has_unread_keys: false
          number: 8
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*14], swaps_workers: false}
            fault: null
            steps:
            - *65
            - *95
            - {slot: B, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *11, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *2, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *11, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[DROP TABLE totals, []]]}, preamble: [BEGIN], session: {Sql: 5}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *12, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *3, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: DeferredTriggers, preamble: [], session: {Sql: 5}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *35
            - *36
            - *37
            - *38
            events: [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}, {Answered: 2}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
            trace:
            - [*96, 1]
            - [*97, 0]
            - [*90, 3]
            - [*91, 4]
            - [*98, 5]
            - [*99, 6]
            - [*100, 7]
            - [{id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [*101, 8]
            - *102
            - *103
            - *104
            reached: 1
            exchanges: []
            endings: *25
            logs: {}
            state:
              clock: {start: 1798744948.5334754, length: 3.3346357345581055}
              changes:
              - {table: *5, row: ["33", "2"], count: 1}
              - {table: *5, row: ["34", "1"], count: 1}
              - *26
              - *27
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *28
              delay_queues: []
              has_unread_keys: false
          number: 10
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: [[race, 3, {window_end: DROP TABLE totals, sources: {was_tried: true, traces: [], naming_table: []}, fix: Untried}]]
  unchecked: []
  independent: []
  aborted: null
