Checked:
  testbed: {versions: [Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, bottleneck: null, refusals: null}
  catalog: {tables: [], indirect: [], routines: [], committing: [], compound: [], notifying: [], triggered: [], deferred: {}, unique: {}, cascading: [], neighbours: {}, is_mutable: false}
  recording: null
  requests: []
  pairs:
  - operations: [null, false]
    progress: {coverage: {run: [2, 0], missed: [0, 0], pending: [0, 2]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &9 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &10
        - &20 {slot: A, statement: &1 {Redis: {name: GET, text: GET stock, arguments: [!bytes 'stock'], keys: [[GET, !bytes 'stock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &22 {slot: A, statement: &2 {Redis: {name: SET, text: SET stock 0, arguments: [!bytes 'stock', [48]], keys: [[SET, !bytes 'stock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &21 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &11 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Ended: B}]
        trace: &12 [&23 [&15 {id: &4 {actor: A, label: 548722868, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], [&16 {id: &31 {actor: A, label: 3340173816, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [&17 {id: &3 {actor: B, label: 548722868, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: &13 [&19 {slot: A, request: POST /last_unit, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'true'}, &18 {slot: B, request: POST /last_unit, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'false'}]
        endings: &14 {A: &6 {has_succeeded: true, exit: {Code: 0}, stdout: 'true', stderr: ""}, B: &5 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
        logs: {}
        state:
          clock: {start: 1798793607.900335, length: 0.38378405570983887}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: &7 [{key: [0, !bytes 'stock'], old: "1", new: "0", has_ttl: false}]
          expired_keys: []
          ports: &8 [17772, 18302, 23672, 25913, 33169, 34237, 34325, 34835, 35381, 36063, 37283, 37523, 39263, 39389, 39913, 39937, 40065, 40365, 41463, 43331, 43519, 45657]
          delay_queues: []
          has_unread_keys: false
      - plan: &25 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &26
        - &40 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &41 {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &27 [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Ended: A}]
        trace: &28 [&44 [{id: *3, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &32 {actor: B, label: 3340173816, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: *4, position: 1, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: &29 [&33 {slot: B, request: POST /last_unit, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'true'}, {slot: A, request: POST /last_unit, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'false'}]
        endings: &30 {A: *5, B: *6}
        logs: {}
        state:
          clock: {start: 1798793608.310869, length: 0.30286550521850586}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: *7
          expired_keys: []
          ports: *8
          delay_queues: []
          has_unread_keys: false
      - plan: *9
        fault: null
        steps: *10
        events: *11
        trace: *12
        reached: 0
        exchanges: *13
        endings: *14
        logs: {}
        state:
          clock: {start: 1798793608.6736634, length: 0.38019514083862305}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: *7
          expired_keys: []
          ports: *8
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *9
          fault: null
          steps: *10
          events: *11
          trace: *12
          reached: 0
          exchanges: *13
          endings: *14
          logs: {}
          state:
            clock: {start: 1798793609.7977188, length: 0.2873849868774414}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *7
            expired_keys: []
            ports: *8
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *9
          fault: null
          steps:
          - {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &42 {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &43 {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: [{Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 0}, {Ended: B}]
          trace: [[*15, 1], &24 [*16, 2], [*17, 0]]
          reached: 0
          exchanges: [*18, *19]
          endings: *14
          logs: {}
          state:
            clock: {start: 1798793610.1484563, length: 0.22072386741638184}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *7
            expired_keys: []
            ports: *8
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *9
          fault: null
          steps: *10
          events: *11
          trace: *12
          reached: 0
          exchanges: *13
          endings: *14
          logs: {}
          state:
            clock: {start: 1798793610.4970841, length: 1.3618974685668945}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *7
            expired_keys: []
            ports: *8
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *9
          fault: null
          steps:
          - *20
          - *21
          - *22
          events: [{Answered: 0}, {Answered: 2}, {Ended: A}, {Answered: 1}, {Ended: B}]
          trace: [*23, *24, [*17, 1]]
          reached: 0
          exchanges: *13
          endings: *14
          logs: {}
          state:
            clock: {start: 1798793611.9748573, length: 0.17160725593566895}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *7
            expired_keys: []
            ports: *8
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *25
          fault: null
          steps: *26
          events: *27
          trace: *28
          reached: 0
          exchanges: *29
          endings: *30
          logs: {}
          state:
            clock: {start: 1798793612.2046156, length: 0.25185728073120117}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *7
            expired_keys: []
            ports: *8
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &34 {order: [A, B], pauses: [*31], swaps_workers: false}
            fault: null
            steps: &35
            - *20
            - *22
            - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: &36 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace: &37 [*23, [{id: *3, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *32, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *31, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: &38 [*19, *33]
            endings: &39 {A: *6, B: *6}
            logs: {}
            state:
              clock: {start: 1798793609.1786518, length: 0.35402703285217285}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *7
              expired_keys: []
              ports: *8
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *34
            fault: null
            steps: *35
            events: *36
            trace: *37
            reached: 1
            exchanges: *38
            endings: *39
            logs: {}
            state:
              clock: {start: 1798793612.5805476, length: 0.27329564094543457}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *7
              expired_keys: []
              ports: *8
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 1], {opener: *4, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*32], swaps_workers: false}
            fault: null
            steps:
            - *40
            - *41
            - *42
            - *43
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 1}, {Ended: B}]
            trace: [*44, [{id: *4, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *31, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *32, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: [*33, *19]
            endings: *39
            logs: {}
            state:
              clock: {start: 1798793613.0734828, length: 0.3093695640563965}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *7
              expired_keys: []
              ports: *8
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: [[race, 1, {window_end: 'redis: SET stock 0', sources: {was_tried: true, traces: [[*4, [{file: keys.py, line: 17, function: buy, is_package: false}, &45 {file: keys.py, line: 46, function: last_unit, is_package: false}]], [*31, [{file: keys.py, line: 20, function: buy, is_package: false}, *45]]], naming_table: []}, fix: Untried}]]
  unchecked: []
  independent: []
  aborted: null
