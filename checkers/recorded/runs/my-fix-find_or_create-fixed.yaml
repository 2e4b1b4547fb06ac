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
    progress: {coverage: {run: [6, 10], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &19 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &20
        - &25 {slot: A, statement: &1 {Sql: [[SELECT n FROM tags WHERE name = 'new', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &5 {Rows: {columns: [n], first: [], count: 0}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &32 {slot: A, statement: &6 {Sql: [['INSERT INTO tags VALUES (''new'', 1) ON DUPLICATE KEY UPDATE name = name', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &7 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &28 {slot: A, statement: &3 {Sql: [[SELECT n FROM tags WHERE name = 'new' FOR UPDATE, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &2 {Rows: {columns: [n], first: ["1"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &29 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &26 {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &27 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &21 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}]
        trace: &22
        - &30 [{id: &11 {actor: A, label: 1961847766, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &35 [{id: &24 {actor: A, label: 354419850, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &12 {actor: A, label: 1125057410, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &13 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &8 {actor: B, label: 1961847766, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &9 {actor: B, label: 1125057410, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: &10 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        reached: 0
        exchanges: &23 [&15 {slot: A, request: POST /find_or_create/fixed, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [49]}, &14 {slot: B, request: POST /find_or_create/fixed, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [49]}]
        endings: &16 {A: &4 {has_succeeded: true, exit: {Code: 0}, stdout: "1", stderr: ""}, B: *4}
        logs: {}
        state:
          clock: {start: 1798793747.38978, length: 0.14433503150939941}
          changes: &17 [{table: {name: tags, columns: [{name: name, is_key: true, data_type: varchar, is_generated: false}, {name: n, is_key: false, data_type: int, is_generated: false}], quoted: "`locklab`.`tags`", is_view: false}, row: [new, "1"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &18 [20821, 28452, 29715, 29801, 32901, 33361, 33761, 33875, 33933, 35313, 37399, 37573, 39445, 39827, 40123, 41907, 42143, 43891, 45195, 45297, 45877, 46663]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &40 {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &47 {slot: B, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *7, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &43 {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &44 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &41 {slot: A, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &42 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}]
        trace:
        - &45 [{id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &49 [{id: &31 {actor: B, label: 354419850, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *11, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *12, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: *13, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        reached: 0
        exchanges: &46 [*14, *15]
        endings: *16
        logs: {}
        state:
          clock: {start: 1798793747.5827734, length: 0.12538671493530273}
          changes: *17
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *18
          delay_queues: []
          has_unread_keys: false
      - plan: *19
        fault: null
        steps: *20
        events: *21
        trace: *22
        reached: 0
        exchanges: *23
        endings: *16
        logs: {}
        state:
          clock: {start: 1798793747.7615826, length: 0.12165164947509766}
          changes: *17
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *18
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*24], swaps_workers: false}
            fault: null
            steps: &56
            - *25
            - {slot: A, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &34 {Written: {matched: 0, changed: 0}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &33 {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *26
            - *27
            - *28
            - *29
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace:
            - *30
            - &55 [&36 {id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - &57 [&37 {id: *31, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *24, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&38 {id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - [&39 {id: *13, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: *23
            endings: *16
            logs: {}
            state:
              clock: {start: 1798793748.0033839, length: 0.1975843906402588}
              changes: *17
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *18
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
            - *25
            - *32
            - *28
            - *33
            - &54 {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *34, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *29
            - *26
            - *27
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Waited: 4}, {Answered: 2}, {Answered: 5}, {Answered: 4}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Ended: B}]
            trace:
            - *30
            - *35
            - [*36, 3]
            - [*37, 4]
            - [*38, 2]
            - [*39, 5]
            - [{id: *9, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: *10, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: *23
            endings: *16
            logs: {}
            state:
              clock: {start: 1798793748.2778566, length: 0.13525152206420898}
              changes: *17
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*31], swaps_workers: false}
            fault: null
            steps: &63
            - *40
            - {slot: B, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *34, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &48 {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *41
            - *42
            - *43
            - *44
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Ended: B}]
            trace:
            - *45
            - &62 [&50 {id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - &64 [&51 {id: *24, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *31, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&52 {id: *9, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - [&53 {id: *10, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: *46
            endings: *16
            logs: {}
            state:
              clock: {start: 1798793748.6475651, length: 0.3020930290222168}
              changes: *17
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *18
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
            - *40
            - *47
            - *43
            - *48
            - &61 {slot: A, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *34, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *44
            - *41
            - *42
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Waited: 4}, {Answered: 2}, {Answered: 5}, {Answered: 4}, {Ended: B}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace:
            - *45
            - *49
            - [*50, 3]
            - [*51, 4]
            - [*52, 2]
            - [*53, 5]
            - [{id: *12, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: *13, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: *46
            endings: *16
            logs: {}
            state:
              clock: {start: 1798793749.0132613, length: 0.1587841510772705}
              changes: *17
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          number: 5
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*24, *31], swaps_workers: false}
            fault: null
            steps:
            - *25
            - *32
            - *33
            - *54
            - *28
            - *29
            - *26
            - *27
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 3}, {Answered: 6}, {Answered: 7}, {Ended: B}]
            trace:
            - *30
            - *55
            - &58 [{id: *24, position: 0, pauses_before: 2, is_uncontended: false}, 1]
            - [{id: *12, position: 0, pauses_before: 2, is_uncontended: false}, 4]
            - [{id: *13, position: 0, pauses_before: 2, is_uncontended: false}, 5]
            - [{id: *31, position: 1, pauses_before: 2, is_uncontended: true}, 3]
            - [&59 {id: *9, position: 1, pauses_before: 2, is_uncontended: true}, 6]
            - [&60 {id: *10, position: 1, pauses_before: 2, is_uncontended: true}, 7]
            reached: 2
            exchanges: *23
            endings: *16
            logs: {}
            state:
              clock: {start: 1798793749.4977314, length: 0.5026628971099854}
              changes: *17
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          number: 7
          replays: []
          controls: []
          has_late_job: false
          count: 3
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*24, *9], swaps_workers: false}
            fault: null
            steps: *56
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {Waited: 1}, {Answered: 4}, {Answered: 5}, {Answered: 1}, {Ended: B}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace:
            - *30
            - *55
            - *57
            - *58
            - [*59, 4]
            - [*60, 5]
            - [{id: *12, position: 0, pauses_before: 2, is_uncontended: true}, 6]
            - [{id: *13, position: 0, pauses_before: 2, is_uncontended: true}, 7]
            reached: 2
            exchanges: *23
            endings: *16
            logs: {}
            state:
              clock: {start: 1798793751.0972326, length: 0.6119158267974854}
              changes: *17
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          number: 10
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*31, *24], swaps_workers: false}
            fault: null
            steps:
            - *40
            - *47
            - *48
            - *61
            - *43
            - *44
            - *41
            - *42
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 3}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace:
            - *45
            - *62
            - &65 [{id: *31, position: 0, pauses_before: 2, is_uncontended: false}, 1]
            - [{id: *9, position: 0, pauses_before: 2, is_uncontended: false}, 4]
            - [{id: *10, position: 0, pauses_before: 2, is_uncontended: false}, 5]
            - [{id: *24, position: 1, pauses_before: 2, is_uncontended: true}, 3]
            - [&66 {id: *12, position: 1, pauses_before: 2, is_uncontended: true}, 6]
            - [&67 {id: *13, position: 1, pauses_before: 2, is_uncontended: true}, 7]
            reached: 2
            exchanges: *46
            endings: *16
            logs: {}
            state:
              clock: {start: 1798793752.5489604, length: 0.5457630157470703}
              changes: *17
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          number: 12
          replays: []
          controls: []
          has_late_job: false
          count: 3
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*31, *12], swaps_workers: false}
            fault: null
            steps: *63
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {Waited: 1}, {Answered: 4}, {Answered: 5}, {Answered: 1}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Ended: B}]
            trace:
            - *45
            - *62
            - *64
            - *65
            - [*66, 4]
            - [*67, 5]
            - [{id: *9, position: 0, pauses_before: 2, is_uncontended: true}, 6]
            - [{id: *10, position: 0, pauses_before: 2, is_uncontended: true}, 7]
            reached: 2
            exchanges: *46
            endings: *16
            logs: {}
            state:
              clock: {start: 1798793754.5490987, length: 0.528033971786499}
              changes: *17
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          number: 15
          replays: []
          controls: []
          has_late_job: false
          count: 2
    follow_ups: []
  unchecked: []
  independent: []
  aborted: null
