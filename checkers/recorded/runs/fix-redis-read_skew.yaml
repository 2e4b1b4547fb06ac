Checked:
  testbed: {versions: [Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, bottleneck: null, refusals: null}
  catalog: {tables: [], indirect: [], routines: [], committing: [], compound: [], notifying: [], triggered: [], deferred: {}, unique: {}, cascading: [], neighbours: {}, is_mutable: false}
  recording: null
  requests: []
  pairs:
  - operations: [null, false]
    progress: {coverage: {run: [3, 0], missed: [0, 0], pending: [0, 4]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &17 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &18
        - &29 {slot: A, statement: &5 {Redis: {name: DECRBY, text: DECRBY checking 1, arguments: [!bytes 'checking', [49]], keys: [[DECRBY, !bytes 'checking']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "8"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &31 {slot: A, statement: &6 {Redis: {name: INCRBY, text: INCRBY savings 1, arguments: [!bytes 'savings', [49]], keys: [[INCRBY, !bytes 'savings']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "10"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &30 {slot: B, statement: &2 {Redis: {name: GET, text: GET checking, arguments: [!bytes 'checking'], keys: [[GET, !bytes 'checking']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "8"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &32 {slot: B, statement: &3 {Redis: {name: GET, text: GET savings, arguments: [!bytes 'savings'], keys: [[GET, !bytes 'savings']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "10"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &33 {slot: B, statement: &4 {Redis: {name: SET, text: SET total 18, arguments: [!bytes 'total', [49, 56]], keys: [[SET, !bytes 'total']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &19 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}]
        trace: &20
        - &34 [{id: &10 {actor: A, label: 3720024223, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [&35 {id: &11 {actor: A, label: 559919158, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [&36 {id: &7 {actor: B, label: 2190386174, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2]
        - &37 [{id: &8 {actor: B, label: 397725393, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - &38 [{id: &9 {actor: B, label: 2810115296, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        reached: 0
        exchanges: &21 [&13 {slot: A, request: POST /read_skew, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'null'}, &12 {slot: B, request: POST /read_skew, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'null'}]
        endings: &14 {A: &1 {has_succeeded: true, exit: {Code: 0}, stdout: 'null', stderr: ""}, B: *1}
        logs: {}
        state:
          clock: {start: 1798793682.8174589, length: 0.3768801689147949}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: &15 [&45 {key: [0, !bytes 'checking'], old: "9", new: "8", has_ttl: false}, &46 {key: [0, !bytes 'savings'], old: "9", new: "10", has_ttl: false}, {key: [0, !bytes 'total'], old: null, new: "18", has_ttl: false}]
          expired_keys: []
          ports: &16 [17542, 18719, 23487, 26478, 32827, 33085, 35661, 35903, 39955, 40045, 40139, 40465, 40679, 40937, 42613, 43265, 43549, 43795, 45427, 45525, 45967, 46463]
          delay_queues: []
          has_unread_keys: false
      - plan: &26 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &22
        - &52 {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "9"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "9"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &53 {slot: A, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "8"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &54 {slot: A, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "10"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &27 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Ended: A}]
        trace: &28
        - &23 [&39 {id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &24 [&40 {id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [&41 {id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&42 {id: *10, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - &43 [{id: *11, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        reached: 0
        exchanges: &25 [*12, *13]
        endings: *14
        logs: {}
        state:
          clock: {start: 1798793683.2853122, length: 0.23338890075683594}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: *15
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
        exchanges: *21
        endings: *14
        logs: {}
        state:
          clock: {start: 1798793683.591979, length: 0.29407548904418945}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: *15
          expired_keys: []
          ports: *16
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*9], swaps_workers: false}
            fault: null
            steps: *22
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 2}, {Ended: B}]
            trace:
            - *23
            - *24
            - [&55 {id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&56 {id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&57 {id: *9, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            reached: 1
            exchanges: *25
            endings: *14
            logs: {}
            state:
              clock: {start: 1798793684.0266778, length: 0.25129270553588867}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *15
              expired_keys: []
              ports: *16
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Reference:
          plan: *26
          fault: null
          steps: *22
          events: *27
          trace: *28
          reached: 0
          exchanges: *25
          endings: *14
          logs: {}
          state:
            clock: {start: 1798793684.939672, length: 0.25687074661254883}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *15
            expired_keys: []
            ports: *16
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *17
          fault: null
          steps: *18
          events: *19
          trace: *20
          reached: 0
          exchanges: *21
          endings: *14
          logs: {}
          state:
            clock: {start: 1798793685.3338253, length: 0.2783684730529785}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *15
            expired_keys: []
            ports: *16
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *26
          fault: null
          steps: *22
          events: *27
          trace: *28
          reached: 0
          exchanges: *25
          endings: *14
          logs: {}
          state:
            clock: {start: 1798793685.6507044, length: 0.2260723114013672}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *15
            expired_keys: []
            ports: *16
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *17
          fault: null
          steps: *18
          events: *19
          trace: *20
          reached: 0
          exchanges: *21
          endings: *14
          logs: {}
          state:
            clock: {start: 1798793686.1120586, length: 0.24140596389770508}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *15
            expired_keys: []
            ports: *16
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *17
          fault: null
          steps: *18
          events: *19
          trace: *20
          reached: 0
          exchanges: *21
          endings: *14
          logs: {}
          state:
            clock: {start: 1798793686.5487475, length: 1.574805498123169}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *15
            expired_keys: []
            ports: *16
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *17
          fault: null
          steps:
          - *29
          - *30
          - *31
          - *32
          - *33
          events: [{Answered: 0}, {Answered: 2}, {Ended: A}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Ended: B}]
          trace:
          - *34
          - [*35, 2]
          - [*36, 1]
          - *37
          - *38
          reached: 0
          exchanges: *21
          endings: *14
          logs: {}
          state:
            clock: {start: 1798793688.2481408, length: 0.3765244483947754}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *15
            expired_keys: []
            ports: *16
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *26
          fault: null
          steps:
          - *29
          - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "9"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &44 {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "9"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *33
          - *31
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 0}, {Answered: 4}, {Ended: A}]
          trace:
          - [*39, 1]
          - [*40, 2]
          - [*41, 3]
          - [*42, 0]
          - *43
          reached: 0
          exchanges: *21
          endings: *14
          logs: {}
          state:
            clock: {start: 1798793688.8110657, length: 0.3737342357635498}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *15
            expired_keys: []
            ports: *16
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &47 {order: [A, B], pauses: [*11], swaps_workers: false}
            fault: null
            steps: &48
            - *29
            - *31
            - *30
            - *44
            - {slot: B, statement: {Redis: {name: SET, text: SET total 17, arguments: [!bytes 'total', [49, 55]], keys: [[SET, !bytes 'total']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: &49 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace: &50
            - *34
            - [{id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            reached: 1
            exchanges: *21
            endings: *14
            logs: {}
            state:
              clock: {start: 1798793684.469232, length: 0.40683507919311523}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: &51 [*45, *46, {key: [0, !bytes 'total'], old: null, new: "17", has_ttl: false}]
              expired_keys: []
              ports: *16
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays:
          - plan: *47
            fault: null
            steps: *48
            events: *49
            trace: *50
            reached: 1
            exchanges: *21
            endings: *14
            logs: {}
            state:
              clock: {start: 1798793689.3510756, length: 0.32793426513671875}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *51
              expired_keys: []
              ports: *16
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 2], {opener: *10, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*8], swaps_workers: false}
            fault: null
            steps:
            - *52
            - {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "10"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *53
            - *54
            - {slot: B, statement: {Redis: {name: SET, text: SET total 19, arguments: [!bytes 'total', [49, 57]], keys: [[SET, !bytes 'total']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 1}, {Answered: 4}, {Ended: B}]
            trace:
            - *23
            - [*55, 2]
            - [*56, 3]
            - [{id: *8, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [*57, 4]
            reached: 1
            exchanges: *25
            endings: *14
            logs: {}
            state:
              clock: {start: 1798793689.8541777, length: 0.31997179985046387}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: [*45, *46, {key: [0, !bytes 'total'], old: null, new: "19", has_ttl: false}]
              expired_keys: []
              ports: *16
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups:
    - - race
      - 2
      - window_end: 'redis: INCRBY savings 1'
        sources:
          was_tried: true
          traces: [[*10, [{file: keys.py, line: 102, function: read_skew, is_package: false}]], [*7, &58 [{file: keys.py, line: 98, function: null, is_package: false}, {file: keys.py, line: 98, function: read_skew, is_package: false}]], [*8, *58]]
          naming_table: []
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
