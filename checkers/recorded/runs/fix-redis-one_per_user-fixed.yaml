Checked:
  testbed: {versions: [Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, bottleneck: null, refusals: null}
  catalog: {tables: [], indirect: [], routines: [], committing: [], compound: [], notifying: [], triggered: [], deferred: {}, unique: {}, cascading: [], neighbours: {}, is_mutable: false}
  recording: null
  requests: []
  pairs:
  - operations: [null, false]
    progress: {coverage: {run: [4, 8], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &13 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &14
        - &20 {slot: A, statement: &1 {Redis: {name: WATCH, text: WATCH buyers, arguments: [!bytes 'buyers'], keys: [[WATCH, !bytes 'buyers']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &21 {slot: A, statement: &2 {Redis: {name: SISMEMBER, text: SISMEMBER buyers ann, arguments: [!bytes 'buyers', !bytes 'ann'], keys: [[SISMEMBER, !bytes 'buyers']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &38 {slot: A, statement: &3 {Redis: {name: EXEC, text: MULTI; SADD buyers ann; EXEC, arguments: [!bytes 'buyers', !bytes 'ann'], keys: [[SADD, !bytes 'buyers']], script_hash: null, parts: [SADD]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &22 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &40 {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &41 {slot: B, statement: &4 {Redis: {name: EXEC, text: MULTI; EXEC, arguments: [], keys: [], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: ""}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &15 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &16
        - &23 [{id: &7 {actor: A, label: 4071371299, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &24 [{id: &8 {actor: A, label: 710026639, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &19 {actor: A, label: 4027103713, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &5 {actor: B, label: 4071371299, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: &6 {actor: B, label: 710026639, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &35 {actor: B, label: 693319133, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &17 [&37 {slot: A, request: POST /one_per_user/fixed, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'true'}, &36 {slot: B, request: POST /one_per_user/fixed, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'false'}]
        endings: &18 {A: &10 {has_succeeded: true, exit: {Code: 0}, stdout: 'true', stderr: ""}, B: &9 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
        logs: {}
        state:
          clock: {start: 1798793674.6015537, length: 0.5716598033905029}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: &11 [{key: [0, !bytes 'buyers'], old: null, new: [ann], has_ttl: false}]
          expired_keys: []
          ports: &12 [12267, 16008, 22852, 26441, 34651, 35231, 36489, 36615, 37559, 37655, 37837, 38293, 40037, 40857, 40961, 41283, 42275, 42953, 43115, 43683, 45741, 45811]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &30 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &31 {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &46 {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &32 {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &48 {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &49 {slot: A, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: ""}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace:
        - &33 [{id: *5, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &34 [{id: *6, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &25 {actor: B, label: 4027103713, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *7, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: *8, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &26 {actor: A, label: 693319133, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &54 [&28 {slot: B, request: POST /one_per_user/fixed, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'true'}, &27 {slot: A, request: POST /one_per_user/fixed, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'false'}]
        endings: &29 {A: *9, B: *10}
        logs: {}
        state:
          clock: {start: 1798793675.2338576, length: 0.41036462783813477}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: *11
          expired_keys: []
          ports: *12
          delay_queues: []
          has_unread_keys: false
      - plan: *13
        fault: null
        steps: *14
        events: *15
        trace: *16
        reached: 0
        exchanges: *17
        endings: *18
        logs: {}
        state:
          clock: {start: 1798793675.7287388, length: 0.33141660690307617}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: *11
          expired_keys: []
          ports: *12
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*19], swaps_workers: false}
            fault: null
            steps:
            - *20
            - *21
            - {slot: A, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *22
            - &39 {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *20
            - {slot: A, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: ""}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 2}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: A}]
            trace:
            - *23
            - *24
            - &42 [{id: *5, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - &43 [{id: *6, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *25, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *19, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [{id: &52 {actor: A, label: 4071371299, occurrence: 1}, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: &53 {actor: A, label: 710026639, occurrence: 1}, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            - [{id: *26, position: 0, pauses_before: 1, is_uncontended: true}, 8]
            reached: 1
            exchanges: [*27, *28]
            endings: *29
            logs: {}
            state:
              clock: {start: 1798793676.1689205, length: 0.41124916076660156}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *11
              expired_keys: []
              ports: *12
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*25], swaps_workers: false}
            fault: null
            steps:
            - *30
            - *31
            - {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *32
            - &47 {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *30
            - {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: ""}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 2}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}]
            trace:
            - *33
            - *34
            - &50 [{id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - &51 [{id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *19, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *25, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [{id: &44 {actor: B, label: 4071371299, occurrence: 1}, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: &45 {actor: B, label: 710026639, occurrence: 1}, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            - [{id: *35, position: 0, pauses_before: 1, is_uncontended: true}, 8]
            reached: 1
            exchanges: [*36, *37]
            endings: *18
            logs: {}
            state:
              clock: {start: 1798793677.1530502, length: 0.38781213760375977}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *11
              expired_keys: []
              ports: *12
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*19, *25], swaps_workers: false}
            fault: null
            steps:
            - *20
            - *21
            - *38
            - *22
            - *39
            - {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *22
            - *40
            - *41
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 2}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}]
            trace:
            - *23
            - *24
            - *42
            - *43
            - [{id: *19, position: 0, pauses_before: 2, is_uncontended: false}, 2]
            - [{id: *25, position: 1, pauses_before: 2, is_uncontended: true}, 5]
            - [{id: *44, position: 1, pauses_before: 2, is_uncontended: true}, 6]
            - [{id: *45, position: 1, pauses_before: 2, is_uncontended: true}, 7]
            - [{id: *35, position: 1, pauses_before: 2, is_uncontended: true}, 8]
            reached: 2
            exchanges: *17
            endings: *18
            logs: {}
            state:
              clock: {start: 1798793678.1539752, length: 0.5594136714935303}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *11
              expired_keys: []
              ports: *12
              delay_queues: []
              has_unread_keys: false
          number: 5
          replays: []
          controls: []
          has_late_job: false
          count: 4
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*25, *19], swaps_workers: false}
            fault: null
            steps:
            - *30
            - *31
            - *46
            - *32
            - *47
            - {slot: A, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *32
            - *48
            - *49
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 2}, {Ended: B}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: A}]
            trace:
            - *33
            - *34
            - *50
            - *51
            - [{id: *25, position: 0, pauses_before: 2, is_uncontended: false}, 2]
            - [{id: *19, position: 1, pauses_before: 2, is_uncontended: true}, 5]
            - [{id: *52, position: 1, pauses_before: 2, is_uncontended: true}, 6]
            - [{id: *53, position: 1, pauses_before: 2, is_uncontended: true}, 7]
            - [{id: *26, position: 1, pauses_before: 2, is_uncontended: true}, 8]
            reached: 2
            exchanges: *54
            endings: *29
            logs: {}
            state:
              clock: {start: 1798793679.885322, length: 0.27884721755981445}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *11
              expired_keys: []
              ports: *12
              delay_queues: []
              has_unread_keys: false
          number: 9
          replays: []
          controls: []
          has_late_job: false
          count: 4
    follow_ups: []
  unchecked: []
  independent: []
  aborted: null
