Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, bottleneck: null, refusals: null}
  catalog: {tables: [likes, posts], indirect: [], routines: [], committing: [], compound: [], notifying: [], triggered: [], deferred: {}, unique: {posts: ["1:id"]}, cascading: [], neighbours: {likes: [posts], posts: [likes]}, is_mutable: false}
  recording: null
  requests: []
  pairs:
  - operations: [null, false]
    progress: {coverage: {run: [4, 6], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &19 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &20
        - &23 {slot: A, statement: &1 {Sql: [[SELECT likes FROM posts WHERE id = 1, []]]}, preamble: &2 [BEGIN ISOLATION LEVEL REPEATABLE READ], session: {Sql: 1}, stage: Delivered, reply: &6 {Rows: {columns: [likes], first: ["0"], count: 1}}, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &60 {slot: A, statement: &7 {Sql: [[UPDATE posts SET likes = $1 WHERE id = 1, ["1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &3 {Written: {matched: 1, changed: 1}}, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &61 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: *2, session: {Sql: 2}, stage: Delivered, reply: &8 {Rows: {columns: [likes], first: ["1"], count: 1}}, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &9 {Sql: [[UPDATE posts SET likes = $1 WHERE id = 1, ["2"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &24 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &21 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &22
        - &25 [&29 {id: &13 {actor: A, label: 18113354, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [&30 {id: &14 {actor: A, label: 3556588673, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &15 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &10 {actor: B, label: 18113354, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: &11 {actor: B, label: 3556588673, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &12 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: []
        endings: &16 {A: &4 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: *4}
        logs: {}
        state:
          clock: {start: 1798793809.9960237, length: 8.03000545501709}
          changes: &17 [{table: &5 {name: posts, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: likes, is_key: false, data_type: "", is_generated: false}], quoted: public.posts, is_view: false}, row: ["1", "0"], count: -1}, {table: *5, row: ["1", "2"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &18 [13952, 17479, 18259, 19183, 34327, 34395, 34979, 36595, 37971, 38339, 38495, 38959, 39763, 39787, 40749, 41655, 44689, 44907, 45603, 46155, 46205, 46487]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &26 {slot: B, statement: *1, preamble: *2, session: {Sql: 1}, stage: Delivered, reply: *6, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &67 {slot: B, statement: *7, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &68 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: *2, session: {Sql: 2}, stage: Delivered, reply: *8, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &27 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace:
        - &41 [&52 {id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [&53 {id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *13, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: *14, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *15, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: []
        endings: *16
        logs: {}
        state:
          clock: {start: 1798793818.1218371, length: 10.984601974487305}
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
          clock: {start: 1798793802.0824401, length: 7.547512769699097}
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
            steps: &63
            - *23
            - &47 {slot: A, statement: *7, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &28 {Error: {message: could not serialize access due to concurrent update, conflict: Serialization}}, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &45 {slot: B, statement: *1, preamble: *2, session: {Sql: 2}, stage: Delivered, reply: *6, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &46 {slot: B, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *24
            - &48 {slot: A, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &49 {slot: A, statement: *1, preamble: *2, session: {Sql: 1}, stage: Delivered, reply: *8, transaction: 3, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &50 {slot: A, statement: *9, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 3, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &51 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 3, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 1}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: A}]
            trace:
            - *25
            - &62 [&31 {id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - &64 [&32 {id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: &57 {actor: A, label: 2093668477, occurrence: 0}, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            - [{id: &58 {actor: A, label: 18113354, occurrence: 1}, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: &59 {actor: A, label: 3556588673, occurrence: 1}, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            - [&33 {id: *15, position: 0, pauses_before: 1, is_uncontended: true}, 8]
            reached: 1
            exchanges: []
            endings: *16
            logs: {}
            state:
              clock: {start: 1798793832.9372804, length: 6.762818813323975}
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
            plan: {order: [A, B], pauses: [*15], swaps_workers: false}
            fault: null
            steps:
            - *26
            - &35 {slot: A, statement: *1, preamble: *2, session: {Sql: 2}, stage: Delivered, reply: *6, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &36 {slot: A, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *27
            - &34 {slot: B, statement: *7, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *28, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &37 {slot: B, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &38 {slot: B, statement: *1, preamble: *2, session: {Sql: 1}, stage: Delivered, reply: *8, transaction: 3, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &39 {slot: B, statement: *9, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 3, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &40 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 3, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 0}, {Waited: 4}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}]
            trace:
            - [*29, 1]
            - [*30, 2]
            - [*31, 0]
            - [*32, 4]
            - [*33, 3]
            - [{id: &42 {actor: B, label: 2093668477, occurrence: 0}, position: 1, pauses_before: 1, is_uncontended: true}, 5]
            - [{id: &43 {actor: B, label: 18113354, occurrence: 1}, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: &44 {actor: B, label: 3556588673, occurrence: 1}, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            - [{id: *12, position: 1, pauses_before: 1, is_uncontended: true}, 8]
            reached: 1
            exchanges: []
            endings: *16
            logs: {}
            state:
              clock: {start: 1798793839.7923052, length: 7.302385091781616}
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
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*11], swaps_workers: false}
            fault: null
            steps: &70
            - *26
            - *34
            - *35
            - *36
            - *27
            - *37
            - *38
            - *39
            - *40
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 1}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}]
            trace:
            - *41
            - &69 [&54 {id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - &71 [&55 {id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *15, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *42, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            - [{id: *43, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: *44, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            - [&56 {id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 8]
            reached: 1
            exchanges: []
            endings: *16
            logs: {}
            state:
              clock: {start: 1798793847.1864913, length: 6.9384472370147705}
              changes: *17
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *18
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
            - *23
            - *45
            - *46
            - *24
            - *47
            - *48
            - *49
            - *50
            - *51
            events: [{Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 0}, {Waited: 4}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: A}]
            trace:
            - [*52, 1]
            - [*53, 2]
            - [*54, 0]
            - [*55, 4]
            - [*56, 3]
            - [{id: *57, position: 1, pauses_before: 1, is_uncontended: true}, 5]
            - [{id: *58, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: *59, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            - [{id: *15, position: 1, pauses_before: 1, is_uncontended: true}, 8]
            reached: 1
            exchanges: []
            endings: *16
            logs: {}
            state:
              clock: {start: 1798793854.2077222, length: 5.859007835388184}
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
            plan: {order: [A, B], pauses: [*14, *11], swaps_workers: false}
            fault: null
            steps:
            - *23
            - *60
            - *45
            - {slot: B, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *28, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *61
            - {slot: B, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *1, preamble: *2, session: {Sql: 2}, stage: Delivered, reply: *8, transaction: 3, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 3, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 3, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Answered: 4}, {Ended: A}, {Answered: 3}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}]
            trace:
            - *25
            - *62
            - &65 [{id: *14, position: 0, pauses_before: 2, is_uncontended: false}, 1]
            - [{id: *15, position: 0, pauses_before: 2, is_uncontended: false}, 4]
            - [{id: *11, position: 1, pauses_before: 2, is_uncontended: true}, 3]
            - [{id: *42, position: 1, pauses_before: 2, is_uncontended: true}, 5]
            - [{id: *43, position: 1, pauses_before: 2, is_uncontended: true}, 6]
            - [{id: *44, position: 1, pauses_before: 2, is_uncontended: true}, 7]
            - [&66 {id: *12, position: 1, pauses_before: 2, is_uncontended: true}, 8]
            reached: 2
            exchanges: []
            endings: *16
            logs: {}
            state:
              clock: {start: 1798793860.1760638, length: 6.9294703006744385}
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
            plan: {order: [A, B], pauses: [*14, *12], swaps_workers: false}
            fault: null
            steps: *63
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {Waited: 1}, {Answered: 4}, {Answered: 1}, {Ended: B}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: A}]
            trace:
            - *25
            - *62
            - *64
            - *65
            - [*66, 4]
            - [{id: *57, position: 0, pauses_before: 2, is_uncontended: true}, 5]
            - [{id: *58, position: 0, pauses_before: 2, is_uncontended: true}, 6]
            - [{id: *59, position: 0, pauses_before: 2, is_uncontended: true}, 7]
            - [{id: *15, position: 0, pauses_before: 2, is_uncontended: true}, 8]
            reached: 2
            exchanges: []
            endings: *16
            logs: {}
            state:
              clock: {start: 1798793874.3158069, length: 6.613861799240112}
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
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*11, *14], swaps_workers: false}
            fault: null
            steps:
            - *26
            - *67
            - *35
            - {slot: A, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *28, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *68
            - {slot: A, statement: {Sql: [[ROLLBACK, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *1, preamble: *2, session: {Sql: 2}, stage: Delivered, reply: *8, transaction: 3, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 3, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 3, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Answered: 4}, {Ended: B}, {Answered: 3}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: A}]
            trace:
            - *41
            - *69
            - &72 [{id: *11, position: 0, pauses_before: 2, is_uncontended: false}, 1]
            - [{id: *12, position: 0, pauses_before: 2, is_uncontended: false}, 4]
            - [{id: *14, position: 1, pauses_before: 2, is_uncontended: true}, 3]
            - [{id: *57, position: 1, pauses_before: 2, is_uncontended: true}, 5]
            - [{id: *58, position: 1, pauses_before: 2, is_uncontended: true}, 6]
            - [{id: *59, position: 1, pauses_before: 2, is_uncontended: true}, 7]
            - [&73 {id: *15, position: 1, pauses_before: 2, is_uncontended: true}, 8]
            reached: 2
            exchanges: []
            endings: *16
            logs: {}
            state:
              clock: {start: 1798793881.080981, length: 7.783945322036743}
              changes: *17
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *18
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
            steps: *70
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {Waited: 1}, {Answered: 4}, {Answered: 1}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}]
            trace:
            - *41
            - *69
            - *71
            - *72
            - [*73, 4]
            - [{id: *42, position: 0, pauses_before: 2, is_uncontended: true}, 5]
            - [{id: *43, position: 0, pauses_before: 2, is_uncontended: true}, 6]
            - [{id: *44, position: 0, pauses_before: 2, is_uncontended: true}, 7]
            - [{id: *12, position: 0, pauses_before: 2, is_uncontended: true}, 8]
            reached: 2
            exchanges: []
            endings: *16
            logs: {}
            state:
              clock: {start: 1798793894.3481588, length: 5.529104709625244}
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
          count: 1
    follow_ups: []
  unchecked: []
  independent: []
  aborted: null
