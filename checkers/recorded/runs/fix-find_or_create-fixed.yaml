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
    progress: {coverage: {run: [6, 10], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &18 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &19
        - &24 {slot: A, statement: &1 {Sql: [[SELECT n FROM tags WHERE name = 'new', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &4 {Rows: {columns: [n], first: [], count: 0}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &31 {slot: A, statement: &5 {Sql: [['INSERT INTO tags VALUES (''new'', 1) ON CONFLICT DO NOTHING', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &6 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &27 {slot: A, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &2 {Rows: {columns: [n], first: ["1"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &28 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &25 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &26 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &20 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}]
        trace: &21
        - &29 [{id: &10 {actor: A, label: 1961847766, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &34 [{id: &23 {actor: A, label: 1515483272, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &35 [{id: &11 {actor: A, label: 1961847766, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &12 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &7 {actor: B, label: 1961847766, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &8 {actor: B, label: 1961847766, occurrence: 1}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: &9 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        reached: 0
        exchanges: &22 [&14 {slot: A, request: POST /find_or_create/fixed, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [49]}, &13 {slot: B, request: POST /find_or_create/fixed, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [49]}]
        endings: &15 {A: &3 {has_succeeded: true, exit: {Code: 0}, stdout: "1", stderr: ""}, B: *3}
        logs: {}
        state:
          clock: {start: 1798793338.2989264, length: 0.5243496894836426}
          changes: &16 [{table: {name: tags, columns: [{name: name, is_key: true, data_type: "", is_generated: false}, {name: n, is_key: false, data_type: "", is_generated: false}], quoted: public.tags, is_view: false}, row: [new, "1"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &17 [19858, 22534, 23930, 28141, 33347, 33489, 33685, 36045, 37897, 39505, 39695, 40559, 40613, 40831, 41943, 42319, 42369, 43467, 43513, 44669, 45503, 45603]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &39 {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &46 {slot: B, statement: *5, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *6, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &42 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &43 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &40 {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &41 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}]
        trace:
        - &44 [{id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &48 [{id: &30 {actor: B, label: 1515483272, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &49 [{id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *10, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *11, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: *12, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        reached: 0
        exchanges: &45 [*13, *14]
        endings: *15
        logs: {}
        state:
          clock: {start: 1798793338.8786283, length: 0.6476325988769531}
          changes: *16
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *17
          delay_queues: []
          has_unread_keys: false
      - plan: *18
        fault: null
        steps: *19
        events: *20
        trace: *21
        reached: 0
        exchanges: *22
        endings: *15
        logs: {}
        state:
          clock: {start: 1798793339.5960567, length: 0.6105117797851562}
          changes: *16
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *17
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*23], swaps_workers: false}
            fault: null
            steps: &55
            - *24
            - {slot: A, statement: *5, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &33 {Written: {matched: 0, changed: 0}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &32 {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *25
            - *26
            - *27
            - *28
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace:
            - *29
            - &54 [&36 {id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - &56 [&37 {id: *30, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - &57 [{id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *23, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - [&38 {id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: *22
            endings: *15
            logs: {}
            state:
              clock: {start: 1798793340.5407348, length: 0.4628472328186035}
              changes: *16
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*12], swaps_workers: false}
            fault: null
            steps:
            - *24
            - *31
            - *27
            - *28
            - *32
            - &53 {slot: B, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *33, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *25
            - *26
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Waited: 5}, {Answered: 3}, {Answered: 5}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Ended: B}]
            trace:
            - *29
            - *34
            - *35
            - [*36, 4]
            - [*37, 5]
            - [*38, 3]
            - [{id: *8, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: *9, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: *22
            endings: *15
            logs: {}
            state:
              clock: {start: 1798793341.1022701, length: 0.4987180233001709}
              changes: *16
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*30], swaps_workers: false}
            fault: null
            steps: &62
            - *39
            - {slot: B, statement: *5, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *33, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &47 {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *40
            - *41
            - *42
            - *43
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Ended: B}]
            trace:
            - *44
            - &61 [&50 {id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - &63 [&51 {id: *23, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - &64 [{id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *30, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *8, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - [&52 {id: *9, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: *45
            endings: *15
            logs: {}
            state:
              clock: {start: 1798793342.1268818, length: 0.4244816303253174}
              changes: *16
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*9], swaps_workers: false}
            fault: null
            steps:
            - *39
            - *46
            - *42
            - *43
            - *47
            - &60 {slot: A, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *33, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *40
            - *41
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Waited: 5}, {Answered: 3}, {Answered: 5}, {Ended: B}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace:
            - *44
            - *48
            - *49
            - [*50, 4]
            - [*51, 5]
            - [*52, 3]
            - [{id: *11, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: *12, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: *45
            endings: *15
            logs: {}
            state:
              clock: {start: 1798793342.650769, length: 0.5371220111846924}
              changes: *16
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          number: 5
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*23, *30], swaps_workers: false}
            fault: null
            steps:
            - *24
            - *31
            - *32
            - *53
            - *27
            - *28
            - *25
            - *26
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 3}, {Answered: 6}, {Answered: 7}, {Ended: B}]
            trace:
            - *29
            - *54
            - &58 [{id: *23, position: 0, pauses_before: 2, is_uncontended: false}, 1]
            - [{id: *11, position: 0, pauses_before: 2, is_uncontended: false}, 4]
            - [{id: *12, position: 0, pauses_before: 2, is_uncontended: false}, 5]
            - [{id: *30, position: 1, pauses_before: 2, is_uncontended: true}, 3]
            - [{id: *8, position: 1, pauses_before: 2, is_uncontended: true}, 6]
            - [&59 {id: *9, position: 1, pauses_before: 2, is_uncontended: true}, 7]
            reached: 2
            exchanges: *22
            endings: *15
            logs: {}
            state:
              clock: {start: 1798793343.7421305, length: 0.5141251087188721}
              changes: *16
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          number: 7
          replays: []
          controls: []
          has_late_job: false
          count: 3
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*23, *9], swaps_workers: false}
            fault: null
            steps: *55
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Waited: 1}, {Answered: 5}, {Answered: 1}, {Ended: B}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace:
            - *29
            - *54
            - *56
            - *57
            - *58
            - [*59, 5]
            - [{id: *11, position: 0, pauses_before: 2, is_uncontended: true}, 6]
            - [{id: *12, position: 0, pauses_before: 2, is_uncontended: true}, 7]
            reached: 2
            exchanges: *22
            endings: *15
            logs: {}
            state:
              clock: {start: 1798793345.0675626, length: 0.5837700366973877}
              changes: *16
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          number: 9
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*30, *23], swaps_workers: false}
            fault: null
            steps:
            - *39
            - *46
            - *47
            - *60
            - *42
            - *43
            - *40
            - *41
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 3}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace:
            - *44
            - *61
            - &65 [{id: *30, position: 0, pauses_before: 2, is_uncontended: false}, 1]
            - [{id: *8, position: 0, pauses_before: 2, is_uncontended: false}, 4]
            - [{id: *9, position: 0, pauses_before: 2, is_uncontended: false}, 5]
            - [{id: *23, position: 1, pauses_before: 2, is_uncontended: true}, 3]
            - [{id: *11, position: 1, pauses_before: 2, is_uncontended: true}, 6]
            - [&66 {id: *12, position: 1, pauses_before: 2, is_uncontended: true}, 7]
            reached: 2
            exchanges: *45
            endings: *15
            logs: {}
            state:
              clock: {start: 1798793346.882005, length: 0.34905481338500977}
              changes: *16
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          number: 12
          replays: []
          controls: []
          has_late_job: false
          count: 3
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*30, *12], swaps_workers: false}
            fault: null
            steps: *62
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Waited: 1}, {Answered: 5}, {Answered: 1}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Ended: B}]
            trace:
            - *44
            - *61
            - *63
            - *64
            - *65
            - [*66, 5]
            - [{id: *8, position: 0, pauses_before: 2, is_uncontended: true}, 6]
            - [{id: *9, position: 0, pauses_before: 2, is_uncontended: true}, 7]
            reached: 2
            exchanges: *45
            endings: *15
            logs: {}
            state:
              clock: {start: 1798793347.6959212, length: 0.40671849250793457}
              changes: *16
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          number: 14
          replays: []
          controls: []
          has_late_job: false
          count: 2
    follow_ups: []
  unchecked: []
  independent: []
  aborted: null
