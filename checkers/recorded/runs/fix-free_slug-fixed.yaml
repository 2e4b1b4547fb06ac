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
    progress: {coverage: {run: [4, 6], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &21 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &22
        - &26 {slot: A, statement: &1 {Sql: [[SELECT n FROM tags WHERE name = 'post', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &2 {Rows: {columns: [n], first: [], count: 0}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &30 {slot: A, statement: &6 {Sql: [['INSERT INTO tags VALUES (''post'', 1)', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &3 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &31 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &7 {Rows: {columns: [n], first: ["1"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &8 {Sql: [[SELECT n FROM tags WHERE name = 'post-2', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &9 {Sql: [['INSERT INTO tags VALUES (''post-2'', 1)', []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &27 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &23 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}]
        trace: &24
        - &28 [{id: &13 {actor: A, label: 1961847766, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &34 [{id: &14 {actor: A, label: 2526893565, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &15 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &10 {actor: B, label: 1961847766, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: &38 {actor: B, label: 1961847766, occurrence: 1}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &11 {actor: B, label: 2526893565, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: &12 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        reached: 0
        exchanges: &25 [&17 {slot: A, request: POST /free_slug/fixed, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [49]}, &16 {slot: B, request: POST /free_slug/fixed, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [49]}]
        endings: &18 {A: &4 {has_succeeded: true, exit: {Code: 0}, stdout: "1", stderr: ""}, B: *4}
        logs: {}
        state:
          clock: {start: 1798864411.9550204, length: 0.30127429962158203}
          changes: &19 [{table: &5 {name: tags, columns: [{name: name, is_key: true, data_type: "", is_generated: false}, {name: n, is_key: false, data_type: "", is_generated: false}], quoted: public.tags, is_view: false}, row: [post, "1"], count: 1}, {table: *5, row: [post-2, "1"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &20 [13094, 25275, 26645, 29740, 33253, 34203, 34271, 36075, 36605, 36887, 37227, 37297, 37489, 37981, 41671, 42447, 43715, 43733, 43999, 44747, 45375, 45991]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &39 {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &46 {slot: B, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &47 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &40 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}]
        trace:
        - &41 [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &49 [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *13, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: &29 {actor: A, label: 1961847766, occurrence: 1}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *14, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: *15, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        reached: 0
        exchanges: &45 [*16, *17]
        endings: *18
        logs: {}
        state:
          clock: {start: 1798864412.2977936, length: 0.2854492664337158}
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
          clock: {start: 1798864412.6025658, length: 0.25430893898010254}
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
            steps: &63
            - *26
            - {slot: A, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &33 {Error: {message: duplicate key value violates unique constraint "tags_pkey", conflict: Constraint}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &32 {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *27
            - {slot: A, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *7, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *8, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *9, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 1}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: A}]
            trace:
            - *28
            - &62 [&35 {id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - &64 [&36 {id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: &53 {actor: A, label: 2093668477, occurrence: 0}, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            - [{id: *29, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: &54 {actor: A, label: 1961847766, occurrence: 2}, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            - [{id: &55 {actor: A, label: 2526893565, occurrence: 1}, position: 0, pauses_before: 1, is_uncontended: true}, 8]
            - [&37 {id: *15, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            reached: 1
            exchanges: *25
            endings: *18
            logs: {}
            state:
              clock: {start: 1798864412.9606812, length: 0.14047622680664062}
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
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*15], swaps_workers: false}
            fault: null
            steps:
            - *26
            - *30
            - *31
            - *32
            - &56 {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *33, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &57 {slot: B, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &58 {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: 3, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &59 {slot: B, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 3, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &60 {slot: B, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 3, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &61 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 3, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Waited: 4}, {Answered: 2}, {Answered: 4}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}]
            trace:
            - *28
            - *34
            - [*35, 3]
            - [*36, 4]
            - [*37, 2]
            - [{id: &42 {actor: B, label: 2093668477, occurrence: 0}, position: 1, pauses_before: 1, is_uncontended: true}, 5]
            - [{id: *38, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: &43 {actor: B, label: 1961847766, occurrence: 2}, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            - [{id: &44 {actor: B, label: 2526893565, occurrence: 1}, position: 1, pauses_before: 1, is_uncontended: true}, 8]
            - [{id: *12, position: 1, pauses_before: 1, is_uncontended: true}, 9]
            reached: 1
            exchanges: *25
            endings: *18
            logs: {}
            state:
              clock: {start: 1798864413.1347575, length: 0.2833254337310791}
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
            steps: &74
            - *39
            - {slot: B, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *33, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &48 {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *40
            - {slot: B, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *7, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *8, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *9, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 1}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}]
            trace:
            - *41
            - &73 [&50 {id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - &75 [&51 {id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *15, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *42, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            - [{id: *38, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: *43, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            - [{id: *44, position: 0, pauses_before: 1, is_uncontended: true}, 8]
            - [&52 {id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            reached: 1
            exchanges: *45
            endings: *18
            logs: {}
            state:
              clock: {start: 1798864413.4742856, length: 0.24833416938781738}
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
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*12], swaps_workers: false}
            fault: null
            steps:
            - *39
            - *46
            - *47
            - *48
            - &67 {slot: A, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *33, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &68 {slot: A, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &69 {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: 3, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &70 {slot: A, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 3, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &71 {slot: A, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 3, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &72 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 3, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Waited: 4}, {Answered: 2}, {Answered: 4}, {Ended: B}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: A}]
            trace:
            - *41
            - *49
            - [*50, 3]
            - [*51, 4]
            - [*52, 2]
            - [{id: *53, position: 1, pauses_before: 1, is_uncontended: true}, 5]
            - [{id: *29, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: *54, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            - [{id: *55, position: 1, pauses_before: 1, is_uncontended: true}, 8]
            - [{id: *15, position: 1, pauses_before: 1, is_uncontended: true}, 9]
            reached: 1
            exchanges: *45
            endings: *18
            logs: {}
            state:
              clock: {start: 1798864413.7702618, length: 0.41608500480651855}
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
            - *30
            - *32
            - *56
            - *31
            - *57
            - *58
            - *59
            - *60
            - *61
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Answered: 4}, {Ended: A}, {Answered: 3}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}]
            trace:
            - *28
            - *62
            - &65 [{id: *14, position: 0, pauses_before: 2, is_uncontended: false}, 1]
            - [{id: *15, position: 0, pauses_before: 2, is_uncontended: false}, 4]
            - [{id: *11, position: 1, pauses_before: 2, is_uncontended: true}, 3]
            - [{id: *42, position: 1, pauses_before: 2, is_uncontended: true}, 5]
            - [{id: *38, position: 1, pauses_before: 2, is_uncontended: true}, 6]
            - [{id: *43, position: 1, pauses_before: 2, is_uncontended: true}, 7]
            - [{id: *44, position: 1, pauses_before: 2, is_uncontended: true}, 8]
            - [&66 {id: *12, position: 1, pauses_before: 2, is_uncontended: true}, 9]
            reached: 2
            exchanges: *25
            endings: *18
            logs: {}
            state:
              clock: {start: 1798864414.2661169, length: 0.37175536155700684}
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
          count: 2
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*14, *12], swaps_workers: false}
            fault: null
            steps: *63
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {Waited: 1}, {Answered: 4}, {Answered: 1}, {Ended: B}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: A}]
            trace:
            - *28
            - *62
            - *64
            - *65
            - [*66, 4]
            - [{id: *53, position: 0, pauses_before: 2, is_uncontended: true}, 5]
            - [{id: *29, position: 0, pauses_before: 2, is_uncontended: true}, 6]
            - [{id: *54, position: 0, pauses_before: 2, is_uncontended: true}, 7]
            - [{id: *55, position: 0, pauses_before: 2, is_uncontended: true}, 8]
            - [{id: *15, position: 0, pauses_before: 2, is_uncontended: true}, 9]
            reached: 2
            exchanges: *25
            endings: *18
            logs: {}
            state:
              clock: {start: 1798864415.0959103, length: 0.7511367797851562}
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
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*11, *14], swaps_workers: false}
            fault: null
            steps:
            - *39
            - *46
            - *48
            - *67
            - *47
            - *68
            - *69
            - *70
            - *71
            - *72
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Answered: 4}, {Ended: B}, {Answered: 3}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: A}]
            trace:
            - *41
            - *73
            - &76 [{id: *11, position: 0, pauses_before: 2, is_uncontended: false}, 1]
            - [{id: *12, position: 0, pauses_before: 2, is_uncontended: false}, 4]
            - [{id: *14, position: 1, pauses_before: 2, is_uncontended: true}, 3]
            - [{id: *53, position: 1, pauses_before: 2, is_uncontended: true}, 5]
            - [{id: *29, position: 1, pauses_before: 2, is_uncontended: true}, 6]
            - [{id: *54, position: 1, pauses_before: 2, is_uncontended: true}, 7]
            - [{id: *55, position: 1, pauses_before: 2, is_uncontended: true}, 8]
            - [&77 {id: *15, position: 1, pauses_before: 2, is_uncontended: true}, 9]
            reached: 2
            exchanges: *45
            endings: *18
            logs: {}
            state:
              clock: {start: 1798864415.9755738, length: 0.4142282009124756}
              changes: *19
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          number: 8
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*11, *15], swaps_workers: false}
            fault: null
            steps: *74
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {Waited: 1}, {Answered: 4}, {Answered: 1}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}]
            trace:
            - *41
            - *73
            - *75
            - *76
            - [*77, 4]
            - [{id: *42, position: 0, pauses_before: 2, is_uncontended: true}, 5]
            - [{id: *38, position: 0, pauses_before: 2, is_uncontended: true}, 6]
            - [{id: *43, position: 0, pauses_before: 2, is_uncontended: true}, 7]
            - [{id: *44, position: 0, pauses_before: 2, is_uncontended: true}, 8]
            - [{id: *12, position: 0, pauses_before: 2, is_uncontended: true}, 9]
            reached: 2
            exchanges: *45
            endings: *18
            logs: {}
            state:
              clock: {start: 1798864417.0485096, length: 0.5254855155944824}
              changes: *19
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          number: 10
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: []
  unchecked: []
  independent: []
  aborted: null
