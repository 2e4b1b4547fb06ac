Checked:
  testbed: {versions: [MariaDB 10.11.14, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, bottleneck: null, refusals: null}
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
    progress: {coverage: {run: [4, 4], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &21 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &22
        - &26 {slot: A, statement: &1 {Sql: [[SELECT n FROM tags WHERE name = 'post' FOR UPDATE, []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &2 {Rows: {columns: [n], first: [], count: 0}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &45 {slot: A, statement: &6 {Sql: [['INSERT INTO tags VALUES (''post'', 1)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &3 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &47 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &7 {Rows: {columns: [n], first: ["1"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &8 {Sql: [[SELECT n FROM tags WHERE name = 'post-2' FOR UPDATE, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &9 {Sql: [['INSERT INTO tags VALUES (''post-2'', 1)', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &27 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &23 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}]
        trace: &24
        - &28 [{id: &13 {actor: A, label: 1125057410, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &30 [{id: &14 {actor: A, label: 2526893565, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &15 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &10 {actor: B, label: 1125057410, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: &33 {actor: B, label: 1125057410, occurrence: 1}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &11 {actor: B, label: 2526893565, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: &12 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        reached: 0
        exchanges: &25 [&17 {slot: A, request: POST /free_slug/fixed, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [49]}, &16 {slot: B, request: POST /free_slug/fixed, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [49]}]
        endings: &18 {A: &4 {has_succeeded: true, exit: {Code: 0}, stdout: "1", stderr: ""}, B: *4}
        logs: {}
        state:
          clock: {start: 1798864440.413093, length: 0.17344379425048828}
          changes: &19 [{table: &5 {name: tags, columns: [{name: name, is_key: true, data_type: varchar, is_generated: false}, {name: n, is_key: false, data_type: int, is_generated: false}], quoted: "`locklab`.`tags`", is_view: false}, row: [post, "1"], count: 1}, {table: *5, row: [post-2, "1"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &20 [14428, 16950, 20871, 21576, 32841, 32989, 33275, 33641, 34641, 34737, 36101, 36577, 37205, 38699, 40089, 42693, 42871, 43537, 45315, 45577, 46587, 46811]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &40
        - &35 {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &51 {slot: B, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &53 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &37 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}]
        trace:
        - &38 [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &41 [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *13, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: &29 {actor: A, label: 1125057410, occurrence: 1}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *14, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: *15, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        reached: 0
        exchanges: &39 [*16, *17]
        endings: *18
        logs: {}
        state:
          clock: {start: 1798864440.662708, length: 0.19879555702209473}
          changes: *19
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
        endings: *18
        logs: {}
        state:
          clock: {start: 1798864440.9071255, length: 0.1537165641784668}
          changes: *19
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *20
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*14], swaps_workers: false}
            fault: null
            steps:
            - *26
            - {slot: A, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &36 {Error: {message: Deadlock found when trying to get lock; try restarting transaction, conflict: Deadlock}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &46 {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *7, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *27
            - {slot: A, statement: *8, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *9, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Waited: 3}, {Answered: 1}, {Answered: 3}, {Waited: 4}, {Answered: 5}, {Answered: 4}, {Ended: B}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: A}]
            trace:
            - *28
            - &48 [&31 {id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *29, position: 0, pauses_before: 1, is_uncontended: false}, 4]
            - [&34 {id: *12, position: 1, pauses_before: 1, is_uncontended: true}, 5]
            - [{id: &55 {actor: A, label: 1125057410, occurrence: 2}, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: &56 {actor: A, label: 2526893565, occurrence: 1}, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            - [&32 {id: *15, position: 0, pauses_before: 1, is_uncontended: true}, 8]
            reached: 1
            exchanges: *25
            endings: *18
            logs: {}
            state:
              clock: {start: 1798864441.1819625, length: 0.2798309326171875}
              changes: *19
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
          count: 2
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*15], swaps_workers: false}
            fault: null
            steps: *22
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Waited: 3}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}]
            trace:
            - *28
            - *30
            - [*31, 3]
            - [*32, 2]
            - [{id: *33, position: 1, pauses_before: 1, is_uncontended: true}, 4]
            - [{id: *11, position: 1, pauses_before: 1, is_uncontended: true}, 5]
            - [*34, 6]
            reached: 1
            exchanges: *25
            endings: *18
            logs: {}
            state:
              clock: {start: 1798864441.5261946, length: 0.22614383697509766}
              changes: *19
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
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*11], swaps_workers: false}
            fault: null
            steps:
            - *35
            - {slot: B, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *36, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &52 {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *7, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *37
            - {slot: B, statement: *8, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *9, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Waited: 3}, {Answered: 1}, {Answered: 3}, {Waited: 4}, {Answered: 5}, {Answered: 4}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}]
            trace:
            - *38
            - &54 [&42 {id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *33, position: 0, pauses_before: 1, is_uncontended: false}, 4]
            - [&44 {id: *15, position: 1, pauses_before: 1, is_uncontended: true}, 5]
            - [{id: &49 {actor: B, label: 1125057410, occurrence: 2}, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: &50 {actor: B, label: 2526893565, occurrence: 1}, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            - [&43 {id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 8]
            reached: 1
            exchanges: *39
            endings: *18
            logs: {}
            state:
              clock: {start: 1798864442.326102, length: 0.24793791770935059}
              changes: *19
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*12], swaps_workers: false}
            fault: null
            steps: *40
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Waited: 3}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}]
            trace:
            - *38
            - *41
            - [*42, 3]
            - [*43, 2]
            - [{id: *29, position: 1, pauses_before: 1, is_uncontended: true}, 4]
            - [{id: *14, position: 1, pauses_before: 1, is_uncontended: true}, 5]
            - [*44, 6]
            reached: 1
            exchanges: *39
            endings: *18
            logs: {}
            state:
              clock: {start: 1798864442.6215618, length: 0.20555448532104492}
              changes: *19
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
            plan: {order: [A, B], pauses: [*14, *11], swaps_workers: false}
            fault: null
            steps:
            - *26
            - *45
            - *46
            - {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *36, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: 3, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *47
            - {slot: B, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 3, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 3, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 3, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Paused: 3}, {Waited: 1}, {Answered: 3}, {Answered: 1}, {Waited: 4}, {Answered: 5}, {Answered: 4}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}]
            trace:
            - *28
            - *48
            - [{id: *14, position: 0, pauses_before: 2, is_uncontended: false}, 1]
            - [{id: *11, position: 1, pauses_before: 2, is_uncontended: true}, 3]
            - [{id: *33, position: 1, pauses_before: 2, is_uncontended: false}, 4]
            - [{id: *15, position: 0, pauses_before: 2, is_uncontended: true}, 5]
            - [{id: *49, position: 1, pauses_before: 2, is_uncontended: true}, 6]
            - [{id: *50, position: 1, pauses_before: 2, is_uncontended: true}, 7]
            - [{id: *12, position: 1, pauses_before: 2, is_uncontended: true}, 8]
            reached: 2
            exchanges: *25
            endings: *18
            logs: {}
            state:
              clock: {start: 1798864442.9341602, length: 0.3663058280944824}
              changes: *19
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
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*11, *14], swaps_workers: false}
            fault: null
            steps:
            - *35
            - *51
            - *52
            - {slot: A, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *36, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: 3, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *53
            - {slot: A, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 3, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 3, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 3, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Paused: 3}, {Waited: 1}, {Answered: 3}, {Answered: 1}, {Waited: 4}, {Answered: 5}, {Answered: 4}, {Ended: B}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: A}]
            trace:
            - *38
            - *54
            - [{id: *11, position: 0, pauses_before: 2, is_uncontended: false}, 1]
            - [{id: *14, position: 1, pauses_before: 2, is_uncontended: true}, 3]
            - [{id: *29, position: 1, pauses_before: 2, is_uncontended: false}, 4]
            - [{id: *12, position: 0, pauses_before: 2, is_uncontended: true}, 5]
            - [{id: *55, position: 1, pauses_before: 2, is_uncontended: true}, 6]
            - [{id: *56, position: 1, pauses_before: 2, is_uncontended: true}, 7]
            - [{id: *15, position: 1, pauses_before: 2, is_uncontended: true}, 8]
            reached: 2
            exchanges: *39
            endings: *18
            logs: {}
            state:
              clock: {start: 1798864443.6753483, length: 0.34487271308898926}
              changes: *19
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          number: 7
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: []
  unchecked: []
  independent: []
  aborted: null
