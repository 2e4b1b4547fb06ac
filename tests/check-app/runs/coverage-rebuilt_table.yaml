Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: the application runs `DROP TABLE totals`, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, refusals: null}
  catalog:
    tables: [accounts, counters, orders, releases, seats, totals, turns]
    indirect: [one_seat]
    routines: [one_seat]
    committing: []
    compound: []
    notifying: []
    triggered: [seats]
    deferred: {seats: [public."One seat"]}
    cascading: []
    neighbours: {}
    is_mutable: true
  pairs:
  - cast: [null, false]
    progress: {coverage: {run: [8, 0], missed: [0, 0], pending: [2, 22]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, is_unfinished: false}
    evidence:
      serial:
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps: &42
        - &29 {slot: A, statement: &10 {Sql: [[INSERT INTO orders (buyer) VALUES (1), []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &30 {slot: A, statement: &2 {Sql: [[SELECT count(*) FROM orders, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &8 {Rows: {columns: [count], first: ["1"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &31 {slot: A, statement: {Sql: [[DROP TABLE totals, []]]}, preamble: [BEGIN], session: {Sql: 3}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &32 {slot: A, statement: &9 {Sql: [[CREATE TABLE totals AS SELECT 1 AS n, []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: &3 {Rows: {columns: [], first: [], count: 0}}, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &33 {slot: A, statement: DeferredTriggers, preamble: [], session: {Sql: 3}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &34 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &7 {Sql: [[INSERT INTO orders (buyer) VALUES (2), []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &45 {slot: B, statement: *2, preamble: [], session: {Sql: 5}, stage: Delivered, reply: &11 {Rows: {columns: [count], first: ["2"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &46 {slot: B, statement: {Sql: [[DROP TABLE totals, []]]}, preamble: [BEGIN], session: {Sql: 6}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &47 {slot: B, statement: &12 {Sql: [[CREATE TABLE totals AS SELECT 2 AS n, []]]}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: *3, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &48 {slot: B, statement: DeferredTriggers, preamble: [], session: {Sql: 6}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &49 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &43 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
        trace: &44
        - &50 [&70 {id: &19 {actor: A, label: 466020161, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [&51 {id: &20 {actor: A, label: 501851298, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [&52 {id: &21 {actor: A, label: 2548227411, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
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
          clock: {start: 1798583423.2634728, length: 2.6320176124572754}
          changes:
          - {table: &5 {name: orders, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: buyer, is_key: false, data_type: "", is_generated: false}], quoted: public.orders, is_view: false}, row: ["3", "1"], count: 1}
          - {table: *5, row: ["4", "2"], count: 1}
          - &26 {table: &6 {name: totals, columns: [{name: n, is_key: false, data_type: "", is_generated: false}], quoted: public.totals, is_view: false}, row: ["0"], count: -1}
          - &27 {table: *6, row: ["2"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &28 [14908, 15578, 21975, 29184, 32925, 34645, 36249, 36295, 36695, 37653, 38125, 38213, 38611, 41065, 41085, 43559, 44117, 44237, 44421, 45179, 46149, 46533]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: []}
        fault: null
        steps: &62
        - &35 {slot: B, statement: *7, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &36 {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &37 {slot: B, statement: {Sql: [[DROP TABLE totals, []]]}, preamble: [BEGIN], session: {Sql: 3}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &38 {slot: B, statement: *9, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *3, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &39 {slot: B, statement: DeferredTriggers, preamble: [], session: {Sql: 3}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &40 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *10, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &54 {slot: A, statement: *2, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *11, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &55 {slot: A, statement: {Sql: [[DROP TABLE totals, []]]}, preamble: [BEGIN], session: {Sql: 6}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &56 {slot: A, statement: *12, preamble: [], session: {Sql: 6}, stage: Delivered, reply: *3, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &57 {slot: A, statement: DeferredTriggers, preamble: [], session: {Sql: 6}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &58 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &63 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: A}]
        trace: &64
        - &98 [&59 {id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [&60 {id: *14, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [&61 {id: *15, position: 0, pauses_before: 0, is_uncontended: false}, 2]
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
          clock: {start: 1798583427.4525669, length: 3.27781343460083}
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
      - plan: {order: [A], pauses: []}
        fault: null
        steps:
        - *29
        - *30
        - *31
        - *32
        - *33
        - *34
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace:
        - [{id: *19, position: 0, pauses_before: 0, is_uncontended: true}, 0]
        - [{id: *20, position: 0, pauses_before: 0, is_uncontended: true}, 1]
        - [{id: *21, position: 0, pauses_before: 0, is_uncontended: true}, 2]
        - [{id: *22, position: 0, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: *23, position: 0, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *24, position: 0, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: []
        endings: {A: *4}
        logs: {}
        state:
          clock: {start: 1798583432.6859076, length: 1.0700809955596924}
          changes:
          - {table: *5, row: ["7", "1"], count: 1}
          - *26
          - &41 {table: *6, row: ["1"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *28
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B], pauses: []}
        fault: null
        steps:
        - *35
        - *36
        - *37
        - *38
        - *39
        - *40
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace:
        - [{id: *13, position: 0, pauses_before: 0, is_uncontended: true}, 0]
        - [{id: *14, position: 0, pauses_before: 0, is_uncontended: true}, 1]
        - [{id: *15, position: 0, pauses_before: 0, is_uncontended: true}, 2]
        - [{id: *16, position: 0, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: *17, position: 0, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *18, position: 0, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: []
        endings: {B: *4}
        logs: {}
        state:
          clock: {start: 1798583435.6404357, length: 0.9427323341369629}
          changes:
          - {table: *5, row: ["8", "2"], count: 1}
          - *26
          - *41
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *28
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps: *42
        events: *43
        trace: *44
        reached: 0
        exchanges: []
        endings: *25
        logs: {}
        state:
          clock: {start: 1798583438.246722, length: 2.4180312156677246}
          changes:
          - {table: *5, row: ["10", "2"], count: 1}
          - {table: *5, row: ["9", "1"], count: 1}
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
            plan: {order: [A, B], pauses: [*22]}
            fault: null
            steps:
            - *29
            - &53 {slot: B, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &65 {slot: A, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *8, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &66 {slot: A, statement: {Sql: [[DROP TABLE totals, []]]}, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &67 {slot: A, statement: *9, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *3, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *45
            - *46
            - &68 {slot: A, statement: DeferredTriggers, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &69 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *47
            - *48
            - *49
            events: [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {Answered: 1}, {Answered: 5}, {Waited: 6}, {Answered: 4}, {Answered: 7}, {Answered: 8}, {Answered: 6}, {Ended: A}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
            trace:
            - *50
            - &71 [*51, 2]
            - [*52, 3]
            - &79 [&72 {id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 1]
            - [&73 {id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&74 {id: *15, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [&75 {id: *22, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            - [&76 {id: *23, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            - [&77 {id: *24, position: 0, pauses_before: 1, is_uncontended: true}, 8]
            - [{id: *16, position: 1, pauses_before: 1, is_uncontended: true}, 9]
            - [{id: *17, position: 1, pauses_before: 1, is_uncontended: true}, 10]
            - [{id: *18, position: 1, pauses_before: 1, is_uncontended: true}, 11]
            reached: 1
            exchanges: []
            endings: *25
            logs: {}
            state:
              clock: {start: 1798583442.8023248, length: 2.4808707237243652}
              changes:
              - {table: *5, row: ["11", "1"], count: 1}
              - {table: *5, row: ["12", "2"], count: 1}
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
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*16]}
            fault: null
            steps:
            - *29
            - *53
            - &93 {slot: B, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *8, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &94 {slot: B, statement: {Sql: [[DROP TABLE totals, []]]}, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &95 {slot: B, statement: *9, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *3, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *54
            - *55
            - &96 {slot: B, statement: DeferredTriggers, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &97 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *56
            - *57
            - *58
            events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {Answered: 0}, {Answered: 5}, {Waited: 6}, {Answered: 4}, {Answered: 7}, {Answered: 8}, {Answered: 6}, {Ended: B}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: A}]
            trace:
            - [*59, 1]
            - &99 [*60, 2]
            - [*61, 3]
            - [&100 {id: *19, position: 1, pauses_before: 1, is_uncontended: false}, 0]
            - [&101 {id: *20, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&102 {id: *21, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [&103 {id: *16, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            - [&104 {id: *17, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            - [&105 {id: *18, position: 0, pauses_before: 1, is_uncontended: true}, 8]
            - [{id: *22, position: 1, pauses_before: 1, is_uncontended: true}, 9]
            - [{id: *23, position: 1, pauses_before: 1, is_uncontended: true}, 10]
            - [{id: *24, position: 1, pauses_before: 1, is_uncontended: true}, 11]
            reached: 1
            exchanges: []
            endings: *25
            logs: {}
            state:
              clock: {start: 1798583450.6940188, length: 2.11037278175354}
              changes:
              - {table: *5, row: ["15", "2"], count: 1}
              - {table: *5, row: ["16", "1"], count: 1}
              - *26
              - *27
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *28
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 3
      - Reference:
          plan: {order: [B, A], pauses: []}
          fault: null
          steps: *62
          events: *63
          trace: *64
          reached: 0
          exchanges: []
          endings: *25
          logs: {}
          state:
            clock: {start: 1798583462.7077062, length: 2.1398301124572754}
            changes:
            - {table: *5, row: ["21", "2"], count: 1}
            - {table: *5, row: ["22", "1"], count: 1}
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
          plan: {order: [A, B], pauses: []}
          fault: null
          steps: *42
          events: *43
          trace: *44
          reached: 0
          exchanges: []
          endings: *25
          logs: {}
          state:
            clock: {start: 1798583466.5599008, length: 2.0754008293151855}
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
      - Reference:
          plan: {order: [B, A], pauses: []}
          fault: null
          steps: *62
          events: *63
          trace: *64
          reached: 0
          exchanges: []
          endings: *25
          logs: {}
          state:
            clock: {start: 1798583470.2987156, length: 2.4629323482513428}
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
      - Schedule:
          run:
            plan: &78 {order: [A, B], pauses: [*21]}
            fault: null
            steps: &89
            - *35
            - &92 {slot: A, statement: *10, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *65
            - *66
            - *45
            - *46
            - *47
            - *48
            - *49
            - *67
            - *68
            - *69
            events: &90 [{Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 0}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}, {Answered: 3}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: A}]
            trace: &91
            - [*70, 1]
            - *71
            - [*72, 0]
            - &80 [*73, 4]
            - &81 [*74, 5]
            - &82 [{id: *16, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - &83 [{id: *17, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - &84 [{id: *18, position: 1, pauses_before: 1, is_uncontended: false}, 8]
            - &85 [{id: *21, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            - &86 [*75, 9]
            - &87 [*76, 10]
            - &88 [*77, 11]
            reached: 1
            exchanges: []
            endings: *25
            logs: {}
            state:
              clock: {start: 1798583458.099801, length: 2.561445951461792}
              changes:
              - {table: *5, row: ["19", "1"], count: 1}
              - {table: *5, row: ["20", "2"], count: 1}
              - *26
              - *41
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *28
              delay_queues: []
              has_unread_keys: false
          number: 5
          replays:
          - plan: *78
            fault: null
            steps:
            - *29
            - *53
            - *65
            - *66
            - *45
            - *46
            - *47
            - *48
            - *49
            - *67
            - *68
            - *69
            events: [{Answered: 0}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}, {Answered: 3}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: A}]
            trace:
            - *50
            - *71
            - *79
            - *80
            - *81
            - *82
            - *83
            - *84
            - *85
            - *86
            - *87
            - *88
            reached: 1
            exchanges: []
            endings: *25
            logs: {}
            state:
              clock: {start: 1798583474.8105206, length: 0.7048313617706299}
              changes:
              - {table: *5, row: ["27", "1"], count: 1}
              - {table: *5, row: ["28", "2"], count: 1}
              - *26
              - *41
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *28
              delay_queues: []
              has_unread_keys: false
          - plan: *78
            fault: null
            steps: *89
            events: *90
            trace: *91
            reached: 1
            exchanges: []
            endings: *25
            logs: {}
            state:
              clock: {start: 1798583477.4755077, length: 1.7117674350738525}
              changes:
              - {table: *5, row: ["29", "1"], count: 1}
              - {table: *5, row: ["30", "2"], count: 1}
              - *26
              - *41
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
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*15]}
            fault: null
            steps:
            - *35
            - *92
            - *93
            - *94
            - *54
            - *55
            - *56
            - *57
            - *58
            - *95
            - *96
            - *97
            events: [{Answered: 0}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: A}, {Answered: 3}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
            trace:
            - *98
            - *99
            - [*100, 1]
            - [*101, 4]
            - [*102, 5]
            - [{id: *22, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *23, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [{id: *24, position: 1, pauses_before: 1, is_uncontended: false}, 8]
            - [{id: *15, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            - [*103, 9]
            - [*104, 10]
            - [*105, 11]
            reached: 1
            exchanges: []
            endings: *25
            logs: {}
            state:
              clock: {start: 1798583484.7544832, length: 1.9793870449066162}
              changes:
              - {table: *5, row: ["33", "2"], count: 1}
              - {table: *5, row: ["34", "1"], count: 1}
              - *26
              - *41
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *28
              delay_queues: []
              has_unread_keys: false
          number: 7
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: [[race, 5, {window_end: DROP TABLE totals, sources: {was_tried: true, traces: [], naming_table: []}, fix: Untried}]]
  unchecked: []
  aborted: null
