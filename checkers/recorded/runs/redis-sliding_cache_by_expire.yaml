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
      serial: &44
      - plan: &10 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &11
        - &22 {slot: A, statement: &1 {Redis: {name: EXPIRE, text: EXPIRE preview 600, arguments: [!bytes 'preview', !bytes "600"], keys: [[EXPIRE, !bytes 'preview']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
        - &24 {slot: A, statement: &2 {Redis: {name: SET, text: SET preview Hello World EX 600, arguments: [!bytes 'preview', !bytes 'Hello World', [69, 88], !bytes "600"], keys: [[SET, !bytes 'preview']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &23 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &25 {slot: B, statement: &3 {Redis: {name: GET, text: GET preview, arguments: [!bytes 'preview'], keys: [[GET, !bytes 'preview']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: Hello World}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &12 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Ended: B}]
        trace: &13 [&26 [{id: &5 {actor: A, label: 1249762177, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], [&27 {id: &30 {actor: A, label: 3200152002, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [&28 {id: &4 {actor: B, label: 1249762177, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2], &29 [{id: {actor: B, label: 72835134, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &14 [&32 {slot: A, request: POST /sliding/expire, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"cached\":false,\"html\":\"Hello World\"}\n"}, {slot: B, request: POST /sliding/expire, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"cached\":true,\"html\":\"Hello World\"}\n"}]
        endings: &15 {A: &7 {has_succeeded: true, exit: {Code: 0}, stdout: "{\"cached\":false,\"html\":\"Hello World\"}\n", stderr: ""}, B: &6 {has_succeeded: true, exit: {Code: 0}, stdout: "{\"cached\":true,\"html\":\"Hello World\"}\n", stderr: ""}}
        logs: {}
        state:
          clock: {start: 1798829960.583853, length: 0.18068242073059082}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: &8 [{key: [0, !bytes 'preview'], old: null, new: Hello World, has_ttl: true}]
          expired_keys: []
          ports: &9 [13187, 13497, 19424, 19852, 33513, 34245, 34913, 35019, 36987, 37857, 38079, 38721, 38817, 39295, 39371, 42199, 43307, 43677, 45733, 46319, 46653, 46843]
          delay_queues: []
          has_unread_keys: false
      - plan: &16 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &17
        - &40 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
        - &41 {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: Hello World}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &18 [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Ended: A}]
        trace: &19 [&42 [{id: *4, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &31 {actor: B, label: 3200152002, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: *5, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: {actor: A, label: 72835134, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &20 [&33 {slot: B, request: POST /sliding/expire, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"cached\":false,\"html\":\"Hello World\"}\n"}, {slot: A, request: POST /sliding/expire, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"cached\":true,\"html\":\"Hello World\"}\n"}]
        endings: &21 {A: *6, B: *7}
        logs: {}
        state:
          clock: {start: 1798829960.7721107, length: 0.1009211540222168}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: *8
          expired_keys: []
          ports: *9
          delay_queues: []
          has_unread_keys: false
      - plan: *10
        fault: null
        steps: *11
        events: *12
        trace: *13
        reached: 0
        exchanges: *14
        endings: *15
        logs: {}
        state:
          clock: {start: 1798829960.8808322, length: 0.12329220771789551}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: *8
          expired_keys: []
          ports: *9
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - &45
        Reference:
          plan: *16
          fault: null
          steps: *17
          events: *18
          trace: *19
          reached: 0
          exchanges: *20
          endings: *21
          logs: {}
          state:
            clock: {start: 1798829961.3639464, length: 0.28510594367980957}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *8
            expired_keys: []
            ports: *9
            delay_queues: []
            has_unread_keys: false
      - &46
        Reference:
          plan: *10
          fault: null
          steps: *11
          events: *12
          trace: *13
          reached: 0
          exchanges: *14
          endings: *15
          logs: {}
          state:
            clock: {start: 1798829962.047768, length: 0.04826545715332031}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *8
            expired_keys: []
            ports: *9
            delay_queues: []
            has_unread_keys: false
      - &47
        Reference:
          plan: *16
          fault: null
          steps: *17
          events: *18
          trace: *19
          reached: 0
          exchanges: *20
          endings: *21
          logs: {}
          state:
            clock: {start: 1798829962.104586, length: 0.043759822845458984}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *8
            expired_keys: []
            ports: *9
            delay_queues: []
            has_unread_keys: false
      - &48
        Reference:
          plan: *10
          fault: null
          steps: *11
          events: *12
          trace: *13
          reached: 0
          exchanges: *14
          endings: *15
          logs: {}
          state:
            clock: {start: 1798829962.1592643, length: 0.057327985763549805}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *8
            expired_keys: []
            ports: *9
            delay_queues: []
            has_unread_keys: false
      - &49
        Reference:
          plan: *10
          fault: null
          steps: *11
          events: *12
          trace: *13
          reached: 0
          exchanges: *14
          endings: *15
          logs: {}
          state:
            clock: {start: 1798829962.2452757, length: 1.1852695941925049}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *8
            expired_keys: []
            ports: *9
            delay_queues: []
            has_unread_keys: false
      - &50
        Reference:
          plan: *10
          fault: null
          steps:
          - *22
          - *23
          - *24
          - *25
          events: [{Answered: 0}, {Answered: 2}, {Ended: A}, {Answered: 1}, {Answered: 3}, {Ended: B}]
          trace: [*26, [*27, 2], [*28, 1], *29]
          reached: 0
          exchanges: *14
          endings: *15
          logs: {}
          state:
            clock: {start: 1798829963.438202, length: 0.06142544746398926}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *8
            expired_keys: []
            ports: *9
            delay_queues: []
            has_unread_keys: false
      - &51
        Reference:
          plan: *16
          fault: null
          steps: *17
          events: *18
          trace: *19
          reached: 0
          exchanges: *20
          endings: *21
          logs: {}
          state:
            clock: {start: 1798829963.5104306, length: 0.0523686408996582}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *8
            expired_keys: []
            ports: *9
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &34 {order: [A, B], pauses: [*30], swaps_workers: false}
            fault: null
            steps: &35
            - *22
            - *24
            - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: &36 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace: &37 [*26, &43 [{id: *4, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *31, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *30, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: &38 [*32, *33]
            endings: &39 {A: *7, B: *7}
            logs: {}
            state:
              clock: {start: 1798829961.1130219, length: 0.1829378604888916}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *8
              expired_keys: []
              ports: *9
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
              clock: {start: 1798829963.5775266, length: 0.05758953094482422}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *8
              expired_keys: []
              ports: *9
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[reply, 1], {opener: *5, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*31], swaps_workers: false}
            fault: null
            steps:
            - *40
            - *41
            - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 1}, {Ended: B}]
            trace: [*42, [{id: *5, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *30, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *31, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: [*33, *32]
            endings: *39
            logs: {}
            state:
              clock: {start: 1798829963.6514056, length: 0.05345416069030762}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *8
              expired_keys: []
              ports: *9
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*30, *31], swaps_workers: false}
            fault: null
            steps: *35
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Ended: A}, {Answered: 3}, {Ended: B}]
            trace: [*26, *43, [{id: *30, position: 0, pauses_before: 2, is_uncontended: false}, 1], [{id: *31, position: 1, pauses_before: 2, is_uncontended: true}, 3]]
            reached: 2
            exchanges: *38
            endings: *39
            logs: {}
            state:
              clock: {start: 1798829963.720954, length: 0.05770993232727051}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *8
              expired_keys: []
              ports: *9
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: [[reply, 1, {window_end: null, sources: {was_tried: true, traces: [[*5, [{file: server.py, line: 39, function: sliding, is_package: false}]], [*30, [{file: server.py, line: 41, function: sliding, is_package: false}]]], naming_table: []}, fix: Untried}]]
    locks:
    - operations: [null, false]
      baseline:
        serial: *44
        order_varies: false
        entries:
        - *45
        - *46
        - *47
        - *48
        - *49
        - *50
        - *51
      evidence:
        study:
          holder: A
          keys: [[0, !bytes 'preview']]
          are_known: false
          runs:
          - trial: {plan: *10, conditions: &52 {keys: [[0, !bytes 'preview']], expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *10
                fault: null
                steps: *11
                events: *12
                trace: *13
                reached: 0
                exchanges: *14
                endings: *15
                logs: {}
                state:
                  clock: {start: 1798829963.8752317, length: 0.05443215370178223}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *8
                  expired_keys: []
                  ports: *9
                  delay_queues: []
                  has_unread_keys: false
                lock_watch: {conditions: *52, states: [[[Absent], [Absent]], [[Absent], [{Expiring: 599999}]], [[{Expiring: 599977}], [{Expiring: 599999}]], [[{Expiring: 599998}], [{Expiring: 599997}]]]}
            has_references: false
        sources: {}
        failure: null
  unchecked: []
  independent: []
  aborted: null
