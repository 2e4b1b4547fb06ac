Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, bottleneck: null, refusals: null}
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
        - &26 {slot: A, statement: &1 {Sql: [[SELECT id FROM posts WHERE id = 1 FOR UPDATE, []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &2 {Rows: {columns: [id], first: ["1"], count: 1}}, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: &3 {Sql: [[DELETE FROM likes WHERE post = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &7 {Written: {matched: 0, changed: 0}}, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &30 {slot: A, statement: &5 {Sql: [[INSERT INTO likes VALUES (1), []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &4 {Written: {matched: 1, changed: 1}}, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &31 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &27 {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &28 {slot: B, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &29 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &21 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}]
        trace: &22
        - &23 [{id: &12 {actor: A, label: 1567755859, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &24 [{id: &13 {actor: A, label: 857848571, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &25 [{id: &14 {actor: A, label: 1408625534, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &15 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &8 {actor: B, label: 1567755859, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &9 {actor: B, label: 857848571, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: &10 {actor: B, label: 1408625534, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: &11 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: []
        endings: &16 {A: &6 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: *6}
        logs: {}
        state:
          clock: {start: 1798793810.7202954, length: 10.432636022567749}
          changes: &17 [{table: {name: likes, columns: [{name: post, is_key: false, data_type: "", is_generated: false}], quoted: public.likes, is_view: false}, row: ["1"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &18 [12926, 18118, 18556, 22354, 33177, 34097, 34323, 36009, 36153, 38239, 38265, 39629, 40243, 40715, 40947, 42569, 43201, 43989, 44173, 44415, 44801, 46413]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *7, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *5, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}]
        trace:
        - [&32 {id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [&33 {id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [&34 {id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 2]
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
          clock: {start: 1798793821.2739756, length: 9.845299005508423}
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
          clock: {start: 1798793802.828453, length: 7.817854642868042}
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
            plan: {order: [A, B], pauses: [*15], swaps_workers: false}
            fault: null
            steps: *20
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Waited: 4}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}]
            trace:
            - *23
            - *24
            - *25
            - [{id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *15, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            - [{id: *9, position: 1, pauses_before: 1, is_uncontended: true}, 5]
            - [{id: *10, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: *11, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: []
            endings: *16
            logs: {}
            state:
              clock: {start: 1798793834.9884706, length: 7.263472080230713}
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
            plan: {order: [B, A], pauses: [*11], swaps_workers: false}
            fault: null
            steps:
            - *26
            - *27
            - {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *28
            - *29
            - {slot: A, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *30
            - *31
            events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {Waited: 0}, {Answered: 4}, {Answered: 0}, {Ended: B}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace:
            - [*32, 1]
            - [*33, 2]
            - [*34, 3]
            - [{id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 0]
            - [{id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            - [{id: *13, position: 1, pauses_before: 1, is_uncontended: true}, 5]
            - [{id: *14, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: *15, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: []
            endings: *16
            logs: {}
            state:
              clock: {start: 1798793856.420093, length: 6.481565475463867}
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
