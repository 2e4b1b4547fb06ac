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
      serial: &45
      - plan: &11 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &12
        - &17 {slot: A, statement: &1 {Redis: {name: SREM, text: SREM free 11, arguments: [!bytes 'free', [49, 49]], keys: [[SREM, !bytes 'free']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &19 {slot: A, statement: &2 {Redis: {name: SREM, text: SREM free 12, arguments: [!bytes 'free', [49, 50]], keys: [[SREM, !bytes 'free']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &18 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
        - &20 {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
        events: &13 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Ended: B}]
        trace: &14 [&21 [{id: &5 {actor: A, label: 6605937, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], [&22 {id: &6 {actor: A, label: 6605937, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [&23 {id: &3 {actor: B, label: 6605937, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2], &24 [{id: &4 {actor: B, label: 6605937, occurrence: 1}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &15 [{slot: A, request: POST /booking, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"seats\":[11,12]}\n"}, {slot: B, request: POST /booking, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold out'}]
        endings: &16 {A: &8 {has_succeeded: true, exit: {Code: 0}, stdout: "{\"seats\":[11,12]}\n", stderr: ""}, B: &7 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
        logs: {}
        state:
          clock: {start: 1798829948.1768866, length: 0.1905839443206787}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: &9 [{key: [0, !bytes 'free'], old: ["11", "12"], new: null, has_ttl: false}]
          expired_keys: []
          ports: &10 [14132, 27674, 28738, 29839, 33999, 34477, 34605, 35355, 35909, 38009, 38533, 38839, 39155, 39815, 40543, 40581, 41145, 41373, 43889, 45583, 46297, 46345]
          delay_queues: []
          has_unread_keys: false
      - plan: &25 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &26
        - &37 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &38 {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
        events: &27 [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Ended: A}]
        trace: &28 [&39 [{id: *3, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: *4, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: *5, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: *6, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &29 [{slot: B, request: POST /booking, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"seats\":[11,12]}\n"}, {slot: A, request: POST /booking, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold out'}]
        endings: &30 {A: *7, B: *8}
        logs: {}
        state:
          clock: {start: 1798829948.3867638, length: 0.10721564292907715}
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
          clock: {start: 1798829948.5322633, length: 0.1342785358428955}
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
      - &46
        Reference:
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
            clock: {start: 1798829949.6680372, length: 0.19129061698913574}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *9
            expired_keys: []
            ports: *10
            delay_queues: []
            has_unread_keys: false
      - &47
        Reference:
          plan: *11
          fault: null
          steps:
          - *17
          - *18
          - *19
          - *20
          events: [{Answered: 0}, {Answered: 2}, {Ended: A}, {Answered: 1}, {Answered: 3}, {Ended: B}]
          trace: [*21, [*22, 2], [*23, 1], *24]
          reached: 0
          exchanges: *15
          endings: *16
          logs: {}
          state:
            clock: {start: 1798829949.910309, length: 0.1544647216796875}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *9
            expired_keys: []
            ports: *10
            delay_queues: []
            has_unread_keys: false
      - &48
        Reference:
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
            clock: {start: 1798829950.108163, length: 1.2126553058624268}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *9
            expired_keys: []
            ports: *10
            delay_queues: []
            has_unread_keys: false
      - &49
        Reference:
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
            clock: {start: 1798829951.3292103, length: 0.05261683464050293}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *9
            expired_keys: []
            ports: *10
            delay_queues: []
            has_unread_keys: false
      - &50
        Reference:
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
            clock: {start: 1798829951.3946388, length: 0.12645721435546875}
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
            plan: &31 {order: [A, B], pauses: [*6], swaps_workers: false}
            fault: null
            steps: &32
            - *17
            - {slot: A, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *18
            - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: &33 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace: &34 [*21, &42 [{id: *3, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *4, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *6, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: &35 [{slot: A, request: POST /booking, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"seats\":[11]}\n"}, {slot: B, request: POST /booking, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"seats\":[12]}\n"}]
            endings: &36 {A: &41 {has_succeeded: true, exit: {Code: 0}, stdout: "{\"seats\":[11]}\n", stderr: ""}, B: &40 {has_succeeded: true, exit: {Code: 0}, stdout: "{\"seats\":[12]}\n", stderr: ""}}
            logs: {}
            state:
              clock: {start: 1798829948.7064617, length: 0.12900233268737793}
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
          - plan: *31
            fault: null
            steps: *32
            events: *33
            trace: *34
            reached: 1
            exchanges: *35
            endings: *36
            logs: {}
            state:
              clock: {start: 1798829951.584865, length: 0.24709630012512207}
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
      - {Window: [[reply, 1], {opener: *5, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*4], swaps_workers: false}
            fault: null
            steps:
            - *37
            - {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *38
            - {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 1}, {Ended: B}]
            trace: [*39, &43 [{id: *5, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *6, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *4, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: [{slot: B, request: POST /booking, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"seats\":[11]}\n"}, {slot: A, request: POST /booking, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"seats\":[12]}\n"}]
            endings: {A: *40, B: *41}
            logs: {}
            state:
              clock: {start: 1798829951.8886213, length: 0.11952924728393555}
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
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*6, *4], swaps_workers: false}
            fault: null
            steps: *12
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Ended: A}, {Answered: 3}, {Ended: B}]
            trace: [*21, *42, [{id: *6, position: 0, pauses_before: 2, is_uncontended: false}, 1], [{id: *4, position: 1, pauses_before: 2, is_uncontended: true}, 3]]
            reached: 2
            exchanges: *15
            endings: *16
            logs: {}
            state:
              clock: {start: 1798829952.0520449, length: 0.14538860321044922}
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
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*4, *6], swaps_workers: false}
            fault: null
            steps: *26
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Ended: B}, {Answered: 3}, {Ended: A}]
            trace: [*39, *43, [{id: *4, position: 0, pauses_before: 2, is_uncontended: false}, 1], [{id: *6, position: 1, pauses_before: 2, is_uncontended: true}, 3]]
            reached: 2
            exchanges: *29
            endings: *30
            logs: {}
            state:
              clock: {start: 1798829952.2247767, length: 0.13198518753051758}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *9
              expired_keys: []
              ports: *10
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: [[reply, 1, {window_end: null, sources: {was_tried: true, traces: [[*5, &44 [{file: server.py, line: 33, function: null, is_package: false}, {file: server.py, line: 33, function: booking, is_package: false}]], [*6, *44]], naming_table: []}, fix: Untried}]]
    locks:
    - operations: [null, false]
      baseline:
        serial: *45
        order_varies: false
        entries:
        - *46
        - *47
        - *48
        - *49
        - *50
      evidence:
        study:
          holder: A
          keys: [[0, !bytes 'free']]
          are_known: false
          runs:
          - trial: {plan: *11, conditions: &51 {keys: [[0, !bytes 'free']], expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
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
                  clock: {start: 1798829952.534278, length: 0.13837504386901855}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *9
                  expired_keys: []
                  ports: *10
                  delay_queues: []
                  has_unread_keys: false
                lock_watch: {conditions: *51, states: [[[Persistent], [Persistent]], [[Persistent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]}
            has_references: false
        sources: {}
        failure: null
  unchecked: []
  independent: []
  aborted: null
