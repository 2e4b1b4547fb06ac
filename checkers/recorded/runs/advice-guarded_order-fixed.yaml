Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, bottleneck: null, refusals: null}
  catalog: {tables: [likes, posts], indirect: [], routines: [], committing: [], compound: [], notifying: [], triggered: [], deferred: {}, unique: {posts: ["1:id"]}, cascading: [], neighbours: {likes: [posts], posts: [likes]}, is_mutable: false}
  recording: null
  requests: []
  pairs:
  - operations: [null, false]
    progress: {coverage: {run: [4, 0], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &17 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &18
        - &23 {slot: A, statement: &6 {Sql: [[UPDATE posts SET likes = likes - $1 WHERE id = $2 AND likes >= $3, ["1", "3", "1"]]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &27 {slot: A, statement: &7 {Sql: [[UPDATE posts SET likes = likes - $1 WHERE id = $2 AND likes >= $3, ["1", "4", "1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &28 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &24 {slot: B, statement: &4 {Sql: [[UPDATE posts SET likes = likes - $1 WHERE id = $2 AND likes >= $3, ["2", "3", "2"]]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &25 {slot: B, statement: &5 {Sql: [[UPDATE posts SET likes = likes - $1 WHERE id = $2 AND likes >= $3, ["2", "4", "2"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &26 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &19 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &20
        - &21 [{id: &11 {actor: A, label: 1448264193, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &22 [{id: &12 {actor: A, label: 1448264193, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &13 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &8 {actor: B, label: 1448264193, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: &9 {actor: B, label: 1448264193, occurrence: 1}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &10 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: []
        endings: &14 {A: &2 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: *2}
        logs: {}
        state:
          clock: {start: 1798793861.3300812, length: 10.589731931686401}
          changes: &15
          - {table: &3 {name: posts, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: likes, is_key: false, data_type: "", is_generated: false}], quoted: public.posts, is_view: false}, row: ["3", "6"], count: 1}
          - {table: *3, row: ["3", "9"], count: -1}
          - {table: *3, row: ["4", "6"], count: 1}
          - {table: *3, row: ["4", "9"], count: -1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &16 [12824, 13596, 15864, 25259, 32833, 32835, 32861, 32913, 32955, 33181, 33183, 33561, 34841, 35209, 35545, 35573, 35953, 39315, 40975, 43325, 45563, 46537]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: *4, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *5, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *6, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace:
        - [&29 {id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [&30 {id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *11, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: *12, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *13, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: []
        endings: *14
        logs: {}
        state:
          clock: {start: 1798793872.0496142, length: 10.951033115386963}
          changes: *15
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *16
          delay_queues: []
          has_unread_keys: false
      - plan: *17
        fault: null
        steps: *18
        events: *19
        trace: *20
        reached: 0
        exchanges: []
        endings: *14
        logs: {}
        state:
          clock: {start: 1798793851.6961317, length: 9.514424324035645}
          changes: *15
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *16
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*13], swaps_workers: false}
            fault: null
            steps: *18
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Waited: 3}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Ended: B}]
            trace:
            - *21
            - *22
            - [{id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *13, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [{id: *9, position: 1, pauses_before: 1, is_uncontended: true}, 4]
            - [{id: *10, position: 1, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: []
            endings: *14
            logs: {}
            state:
              clock: {start: 1798793888.5549998, length: 6.004281282424927}
              changes: *15
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *16
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*10], swaps_workers: false}
            fault: null
            steps:
            - *23
            - *24
            - *25
            - *26
            - *27
            - *28
            events: [{Answered: 1}, {Answered: 2}, {Paused: 3}, {Waited: 0}, {Answered: 3}, {Answered: 0}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Ended: A}]
            trace:
            - [*29, 1]
            - [*30, 2]
            - [{id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 0]
            - [{id: *10, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            - [{id: *12, position: 1, pauses_before: 1, is_uncontended: true}, 4]
            - [{id: *13, position: 1, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: []
            endings: *14
            logs: {}
            state:
              clock: {start: 1798793899.9247656, length: 4.982581853866577}
              changes: *15
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *16
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 2
    follow_ups: []
  unchecked: []
  independent: []
  aborted: null
