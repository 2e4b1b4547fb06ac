Checked:
  testbed: {versions: [MariaDB 10.11.14, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, bottleneck: null, refusals: null}
  catalog: {tables: [likes, posts], indirect: [], routines: [], committing: [], compound: [], notifying: [], triggered: [], deferred: {}, unique: {posts: ["1:id"]}, cascading: [], neighbours: {likes: [posts], posts: [likes]}, is_mutable: false}
  recording: null
  requests: []
  pairs:
  - operations: [null, false]
    progress: {coverage: {run: [6, 0], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &19 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &20
        - &33 {slot: A, statement: &2 {Sql: [[SELECT id FROM posts WHERE id = 1 FOR UPDATE, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &3 {Rows: {columns: [id], first: ["1"], count: 1}}, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &38 {slot: A, statement: &4 {Sql: [[INSERT INTO likes VALUES (1), []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &39 {slot: A, statement: &5 {Sql: [[UPDATE posts SET likes = likes + 1 WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &40 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &34 {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &35 {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &36 {slot: B, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &37 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &21 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}]
        trace: &22
        - [&31 {id: &12 {actor: A, label: 1567755859, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [&32 {id: &13 {actor: A, label: 1408625534, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &14 {actor: A, label: 4287120954, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &15 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &8 {actor: B, label: 1567755859, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &9 {actor: B, label: 1408625534, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: &10 {actor: B, label: 4287120954, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: &11 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: []
        endings: &16 {A: &6 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: *6}
        logs: {}
        state:
          clock: {start: 1798793791.358498, length: 8.018086671829224}
          changes: &17
          - {table: {name: likes, columns: [{name: post, is_key: false, data_type: int, is_generated: false}], quoted: "`locklab`.`likes`", is_view: false}, row: ["1"], count: 2}
          - {table: &7 {name: posts, columns: [{name: id, is_key: true, data_type: int, is_generated: false}, {name: likes, is_key: false, data_type: int, is_generated: false}], quoted: "`locklab`.`posts`", is_view: false}, row: ["1", "0"], count: -1}
          - {table: *7, row: ["1", "2"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &18 [21114, 21160, 21469, 24018, 32825, 32839, 33259, 33525, 34041, 34593, 34799, 35871, 36959, 37429, 37675, 37949, 39911, 41975, 43647, 43961, 45337, 46111]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &23 {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &28 {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &29 {slot: B, statement: *5, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &30 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &24 {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &25 {slot: A, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &26 {slot: A, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &27 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}]
        trace:
        - [&41 {id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [&42 {id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *12, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *13, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: *14, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: *15, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: []
        endings: *16
        logs: {}
        state:
          clock: {start: 1798793799.4781218, length: 8.52714991569519}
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
        exchanges: []
        endings: *16
        logs: {}
        state:
          clock: {start: 1798793783.222521, length: 7.860906362533569}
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
            plan: {order: [A, B], pauses: [*14], swaps_workers: false}
            fault: null
            steps:
            - *23
            - *24
            - *25
            - *26
            - *27
            - *28
            - *29
            - *30
            events: [{Answered: 1}, {Answered: 2}, {Paused: 3}, {Waited: 0}, {Answered: 3}, {Answered: 4}, {Answered: 0}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}]
            trace:
            - [*31, 1]
            - [*32, 2]
            - [{id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 0]
            - [{id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            - [{id: *15, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            - [{id: *9, position: 1, pauses_before: 1, is_uncontended: true}, 5]
            - [{id: *10, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: *11, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: []
            endings: *16
            logs: {}
            state:
              clock: {start: 1798793812.0657065, length: 6.48383092880249}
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
          count: 3
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*10], swaps_workers: false}
            fault: null
            steps:
            - *33
            - *34
            - *35
            - *36
            - *37
            - *38
            - *39
            - *40
            events: [{Answered: 1}, {Answered: 2}, {Paused: 3}, {Waited: 0}, {Answered: 3}, {Answered: 4}, {Answered: 0}, {Ended: B}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace:
            - [*41, 1]
            - [*42, 2]
            - [{id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 0]
            - [{id: *10, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            - [{id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            - [{id: *13, position: 1, pauses_before: 1, is_uncontended: true}, 5]
            - [{id: *14, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: *15, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: []
            endings: *16
            logs: {}
            state:
              clock: {start: 1798793833.0554302, length: 7.313889503479004}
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
          count: 3
    follow_ups: []
  unchecked: []
  independent: []
  aborted: null
