Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, bottleneck: null, refusals: null}
  catalog: {tables: [likes, posts], indirect: [], routines: [], committing: [], compound: [], notifying: [], triggered: [], deferred: {}, unique: {posts: ["1:id"]}, cascading: [], neighbours: {likes: [posts], posts: [likes]}, is_mutable: false}
  recording: null
  requests: []
  pairs:
  - operations: [null, false]
    progress: {coverage: {run: [4, 0], missed: [0, 0], pending: [0, 8]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &15 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &16
        - &23 {slot: A, statement: &1 {Sql: [[DELETE FROM likes WHERE post = 1, []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &5 {Written: {matched: 0, changed: 0}}, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &24 {slot: A, statement: &3 {Sql: [[INSERT INTO likes VALUES (1), []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &2 {Written: {matched: 1, changed: 1}}, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &27 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &25 {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &26 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &17 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &18
        - &28 [&36 {id: &9 {actor: A, label: 857848571, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &44 [{id: &10 {actor: A, label: 1408625534, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &11 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &6 {actor: B, label: 857848571, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: &7 {actor: B, label: 1408625534, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &8 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: []
        endings: &12 {A: &4 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: *4}
        logs: {}
        state:
          clock: {start: 1798744763.6577413, length: 5.173412322998047}
          changes: &13 [{table: &29 {name: likes, columns: [{name: post, is_key: false, data_type: "", is_generated: false}], quoted: public.likes, is_view: false}, row: ["1"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &14 [12009, 15555, 26552, 29529, 33427, 35571, 37769, 38163, 38467, 39149, 40253, 40373, 41045, 41527, 41983, 43689, 43867, 44753, 44915, 45737, 46129, 46463]
          delay_queues: []
          has_unread_keys: false
      - plan: &19 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &20
        - &31 {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &33 {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &34 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &32 {slot: A, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &35 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &21 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace: &22
        - [&49 {id: *6, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *9, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: *10, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *11, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: []
        endings: *12
        logs: {}
        state:
          clock: {start: 1798744768.8435502, length: 4.255624294281006}
          changes: *13
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *14
          delay_queues: []
          has_unread_keys: false
      - plan: *15
        fault: null
        steps: *16
        events: *17
        trace: *18
        reached: 0
        exchanges: []
        endings: *12
        logs: {}
        state:
          clock: {start: 1798744757.1413567, length: 6.475059986114502}
          changes: *13
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *14
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *19
          fault: null
          steps: *20
          events: *21
          trace: *22
          reached: 0
          exchanges: []
          endings: *12
          logs: {}
          state:
            clock: {start: 1798744778.683398, length: 4.53466010093689}
            changes: *13
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *14
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *15
          fault: null
          steps: *16
          events: *17
          trace: *18
          reached: 0
          exchanges: []
          endings: *12
          logs: {}
          state:
            clock: {start: 1798744783.2443733, length: 5.407734155654907}
            changes: *13
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *14
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &30 {order: [A, B], pauses: [*10], swaps_workers: false}
            fault: null
            steps:
            - *23
            - *24
            - &43 {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *25
            - *26
            - *27
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 1}, {Answered: 5}, {Ended: A}]
            trace:
            - *28
            - &45 [&37 {id: *6, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - &38 [&46 {id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - &39 [&47 {id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&40 {id: *10, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - &41 [&48 {id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: []
            endings: *12
            logs: {}
            state:
              clock: {start: 1798744775.1247354, length: 3.5214483737945557}
              changes: &42 [{table: *29, row: ["1"], count: 2}]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *14
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *30
            fault: null
            steps:
            - *31
            - {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *32
            - *33
            - *34
            - *35
            events: [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 2}, {Answered: 5}, {Ended: A}]
            trace:
            - [*36, 1]
            - [*37, 0]
            - *38
            - *39
            - [*40, 2]
            - *41
            reached: 1
            exchanges: []
            endings: *12
            logs: {}
            state:
              clock: {start: 1798744788.6835432, length: 4.471047639846802}
              changes: *42
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *14
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 1], {opener: *9, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*11], swaps_workers: false}
            fault: null
            steps:
            - *23
            - *24
            - *43
            - *27
            - *25
            - *26
            events: [{Answered: 0}, {Answered: 1}, {Paused: 3}, {Answered: 2}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 3}, {Ended: A}]
            trace:
            - *28
            - *44
            - *45
            - [*46, 4]
            - [*47, 5]
            - [*48, 3]
            reached: 1
            exchanges: []
            endings: *12
            logs: {}
            state:
              clock: {start: 1798744793.2049246, length: 3.7822606563568115}
              changes: *42
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *14
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*7], swaps_workers: false}
            fault: null
            steps:
            - *23
            - *43
            - *25
            - *24
            - *27
            - *26
            events: [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 2}, {Answered: 5}, {Ended: B}]
            trace:
            - [*49, 1]
            - [{id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 0]
            - [{id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *7, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [{id: *8, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: []
            endings: *12
            logs: {}
            state:
              clock: {start: 1798744797.0361912, length: 4.561986207962036}
              changes: *42
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *14
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 2
    follow_ups:
    - - race
      - 1
      - window_end: COMMIT
        sources:
          was_tried: true
          traces:
          - [*9, &50 [&52 {file: advice.py, line: 49, function: replace_set, is_package: false}, &51 {file: advice.py, line: 81, function: null, is_package: false}]]
          - [*6, *50]
          - [*7, [&54 {file: advice.py, line: 50, function: replace_set, is_package: false}, *51]]
          naming_table: [&53 [857848571, *52], *53, [1408625534, *54]]
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
