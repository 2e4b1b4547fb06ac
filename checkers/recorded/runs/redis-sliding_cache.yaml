Checked:
  testbed: {versions: [Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, bottleneck: null, refusals: null}
  catalog: {tables: [], indirect: [], routines: [], committing: [], compound: [], notifying: [], triggered: [], deferred: {}, unique: {}, cascading: [], neighbours: {}, is_mutable: false}
  recording: null
  requests: []
  pairs:
  - operations: [null, false]
    progress: {coverage: {run: [2, 2], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &11 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &12
        - &23 {slot: A, statement: &1 {Redis: {name: EXISTS, text: EXISTS preview, arguments: [!bytes 'preview'], keys: [[EXISTS, !bytes 'preview']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &25 {slot: A, statement: &2 {Redis: {name: SET, text: SET preview Hello World EX 600, arguments: [!bytes 'preview', !bytes 'Hello World', [69, 88], !bytes "600"], keys: [[SET, !bytes 'preview']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &24 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &26 {slot: B, statement: &3 {Redis: {name: EXPIRE, text: EXPIRE preview 600, arguments: [!bytes 'preview', !bytes "600"], keys: [[EXPIRE, !bytes 'preview']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &27 {slot: B, statement: &4 {Redis: {name: GET, text: GET preview, arguments: [!bytes 'preview'], keys: [[GET, !bytes 'preview']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: Hello World}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &13 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}]
        trace: &14
        - &28 [&33 {id: &6 {actor: A, label: 525738234, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [&29 {id: &44 {actor: A, label: 3200152002, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [&30 {id: &5 {actor: B, label: 525738234, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2]
        - &31 [{id: {actor: B, label: 1249762177, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - &32 [{id: {actor: B, label: 72835134, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        reached: 0
        exchanges: &15 [&36 {slot: A, request: POST /sliding/exists, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"cached\":false,\"html\":\"Hello World\"}\n"}, &35 {slot: B, request: POST /sliding/exists, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"cached\":true,\"html\":\"Hello World\"}\n"}]
        endings: &16 {A: &8 {has_succeeded: true, exit: {Code: 0}, stdout: "{\"cached\":false,\"html\":\"Hello World\"}\n", stderr: ""}, B: &7 {has_succeeded: true, exit: {Code: 0}, stdout: "{\"cached\":true,\"html\":\"Hello World\"}\n", stderr: ""}}
        logs: {}
        state:
          clock: {start: 1798829948.180799, length: 0.17885351181030273}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: &9 [{key: [0, !bytes 'preview'], old: null, new: Hello World, has_ttl: true}]
          expired_keys: []
          ports: &10 [13936, 28166, 29067, 29669, 32939, 36627, 36841, 37129, 37321, 37557, 38185, 39181, 39293, 40063, 40479, 41803, 43433, 43583, 45111, 45785, 46579, 46883]
          delay_queues: []
          has_unread_keys: false
      - plan: &17 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &18
        - &54 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &55 {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: Hello World}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &19 [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}]
        trace: &20
        - &58 [&37 {id: *5, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [&38 {id: &47 {actor: B, label: 3200152002, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [&39 {id: *6, position: 1, pauses_before: 0, is_uncontended: true}, 2]
        - &40 [{id: {actor: A, label: 1249762177, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - &41 [{id: {actor: A, label: 72835134, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        reached: 0
        exchanges: &21 [&43 {slot: B, request: POST /sliding/exists, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"cached\":false,\"html\":\"Hello World\"}\n"}, &42 {slot: A, request: POST /sliding/exists, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"cached\":true,\"html\":\"Hello World\"}\n"}]
        endings: &22 {A: *7, B: *8}
        logs: {}
        state:
          clock: {start: 1798829948.366688, length: 0.10643815994262695}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: *9
          expired_keys: []
          ports: *10
          delay_queues: []
          has_unread_keys: false
      - plan: *11
        fault: null
        steps: *12
        events: *13
        trace: *14
        reached: 0
        exchanges: *15
        endings: *16
        logs: {}
        state:
          clock: {start: 1798829948.482688, length: 0.10984468460083008}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: *9
          expired_keys: []
          ports: *10
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *17
          fault: null
          steps: *18
          events: *19
          trace: *20
          reached: 0
          exchanges: *21
          endings: *22
          logs: {}
          state:
            clock: {start: 1798829948.8792298, length: 0.137861967086792}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *9
            expired_keys: []
            ports: *10
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *11
          fault: null
          steps: *12
          events: *13
          trace: *14
          reached: 0
          exchanges: *15
          endings: *16
          logs: {}
          state:
            clock: {start: 1798829949.641924, length: 0.17865967750549316}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *9
            expired_keys: []
            ports: *10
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
          endings: *22
          logs: {}
          state:
            clock: {start: 1798829949.8429358, length: 0.17629647254943848}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *9
            expired_keys: []
            ports: *10
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *11
          fault: null
          steps:
          - *23
          - *24
          - *25
          - *26
          - *27
          events: [{Answered: 0}, {Answered: 2}, {Ended: A}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Ended: B}]
          trace:
          - *28
          - &34 [*29, 2]
          - [*30, 1]
          - *31
          - *32
          reached: 0
          exchanges: *15
          endings: *16
          logs: {}
          state:
            clock: {start: 1798829950.0628793, length: 0.15312480926513672}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *9
            expired_keys: []
            ports: *10
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *11
          fault: null
          steps: *12
          events: *13
          trace: *14
          reached: 0
          exchanges: *15
          endings: *16
          logs: {}
          state:
            clock: {start: 1798829950.2614963, length: 1.2449569702148438}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *9
            expired_keys: []
            ports: *10
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *11
          fault: null
          steps:
          - {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &56 {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &57 {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: Hello World}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 0}, {Answered: 3}, {Answered: 4}, {Ended: B}]
          trace:
          - [*33, 1]
          - *34
          - [*30, 0]
          - *31
          - *32
          reached: 0
          exchanges: [*35, *36]
          endings: *16
          logs: {}
          state:
            clock: {start: 1798829951.5524654, length: 0.1555650234222412}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *9
            expired_keys: []
            ports: *10
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *17
          fault: null
          steps:
          - {slot: A, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &45 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &46 {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: Hello World}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 0}, {Answered: 3}, {Answered: 4}, {Ended: A}]
          trace:
          - [*37, 1]
          - [*38, 2]
          - [*39, 0]
          - *40
          - *41
          reached: 0
          exchanges: [*42, *43]
          endings: *22
          logs: {}
          state:
            clock: {start: 1798829951.774433, length: 0.15638136863708496}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *9
            expired_keys: []
            ports: *10
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &48 {order: [A, B], pauses: [*44], swaps_workers: false}
            fault: null
            steps: &49
            - *23
            - *25
            - *45
            - *46
            events: &50 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace: &51 [*28, &59 [{id: *5, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *47, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *44, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: &52 [*36, *43]
            endings: &53 {A: *8, B: *8}
            logs: {}
            state:
              clock: {start: 1798829948.6758707, length: 0.15461993217468262}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *9
              expired_keys: []
              ports: *10
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *48
            fault: null
            steps: *49
            events: *50
            trace: *51
            reached: 1
            exchanges: *52
            endings: *53
            logs: {}
            state:
              clock: {start: 1798829951.9515104, length: 0.10306596755981445}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *9
              expired_keys: []
              ports: *10
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[reply, 1], {opener: *6, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*47], swaps_workers: false}
            fault: null
            steps:
            - *54
            - *55
            - *56
            - *57
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 1}, {Ended: B}]
            trace: [*58, [{id: *6, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *44, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *47, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: [*43, *36]
            endings: *53
            logs: {}
            state:
              clock: {start: 1798829952.136643, length: 0.13588261604309082}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *9
              expired_keys: []
              ports: *10
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*44, *47], swaps_workers: false}
            fault: null
            steps: *49
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Ended: A}, {Answered: 3}, {Ended: B}]
            trace: [*28, *59, [{id: *44, position: 0, pauses_before: 2, is_uncontended: false}, 1], [{id: *47, position: 1, pauses_before: 2, is_uncontended: true}, 3]]
            reached: 2
            exchanges: *52
            endings: *53
            logs: {}
            state:
              clock: {start: 1798829952.3406014, length: 0.14078664779663086}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *9
              expired_keys: []
              ports: *10
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: [[reply, 1, {window_end: null, sources: {was_tried: true, traces: [[*6, [{file: server.py, line: 39, function: sliding, is_package: false}]], [*44, [{file: server.py, line: 41, function: sliding, is_package: false}]]], naming_table: []}, fix: Untried}]]
  unchecked: []
  independent: []
  aborted: null
