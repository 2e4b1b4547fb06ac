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
      serial: &48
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
        exchanges: &15 [{slot: A, request: POST /batch, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"changed\":true,\"seats\":[11,12]}\n"}, {slot: B, request: POST /batch, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"changed\":false,\"seats\":[]}\n"}]
        endings: &16 {A: &8 {has_succeeded: true, exit: {Code: 0}, stdout: "{\"changed\":true,\"seats\":[11,12]}\n", stderr: ""}, B: &7 {has_succeeded: true, exit: {Code: 0}, stdout: "{\"changed\":false,\"seats\":[]}\n", stderr: ""}}
        logs: {}
        state:
          clock: {start: 1798864434.9501195, length: 0.332334041595459}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: &9 [{key: [0, !bytes 'free'], old: ["11", "12"], new: null, has_ttl: false}]
          expired_keys: []
          ports: &10 [16631, 21403, 24971, 29419, 33843, 33985, 34095, 34517, 36201, 36291, 38169, 39005, 39183, 39799, 40523, 40685, 40771, 42421, 43519, 44903, 45293, 45369]
          delay_queues: []
          has_unread_keys: false
      - plan: &25 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &45
        - &26 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &28 {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &27 {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
        - &29 {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Ended: A}]
        trace: [&30 [{id: *3, position: 0, pauses_before: 0, is_uncontended: false}, 0], [&31 {id: *4, position: 0, pauses_before: 0, is_uncontended: false}, 1], [&32 {id: *5, position: 1, pauses_before: 0, is_uncontended: true}, 2], &33 [{id: *6, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &34 [{slot: B, request: POST /batch, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"changed\":true,\"seats\":[11,12]}\n"}, {slot: A, request: POST /batch, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"changed\":false,\"seats\":[]}\n"}]
        endings: &35 {A: *7, B: *8}
        logs: {}
        state:
          clock: {start: 1798864435.3611147, length: 0.290421724319458}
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
          clock: {start: 1798864435.6948092, length: 0.42000436782836914}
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
            clock: {start: 1798864436.7231069, length: 0.2857370376586914}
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
            clock: {start: 1798864437.1463165, length: 0.20441865921020508}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *9
            expired_keys: []
            ports: *10
            delay_queues: []
            has_unread_keys: false
      - &51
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
            clock: {start: 1798864437.4095063, length: 1.2489984035491943}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *9
            expired_keys: []
            ports: *10
            delay_queues: []
            has_unread_keys: false
      - &52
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
            clock: {start: 1798864438.677891, length: 0.08620500564575195}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *9
            expired_keys: []
            ports: *10
            delay_queues: []
            has_unread_keys: false
      - &53
        Reference:
          plan: *25
          fault: null
          steps:
          - *26
          - *27
          - *28
          - *29
          events: [{Answered: 0}, {Answered: 2}, {Ended: B}, {Answered: 1}, {Answered: 3}, {Ended: A}]
          trace: [*30, [*31, 2], [*32, 1], *33]
          reached: 0
          exchanges: *34
          endings: *35
          logs: {}
          state:
            clock: {start: 1798864438.7943034, length: 0.07112431526184082}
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
            plan: &36 {order: [A, B], pauses: [*6], swaps_workers: false}
            fault: null
            steps: &37
            - *17
            - {slot: A, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *18
            - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: &38 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace: &39 [*21, &44 [{id: *3, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *4, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *6, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: &40 [{slot: A, request: POST /batch, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"changed\":true,\"seats\":[11]}\n"}, {slot: B, request: POST /batch, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"changed\":true,\"seats\":[12]}\n"}]
            endings: &41 {A: &43 {has_succeeded: true, exit: {Code: 0}, stdout: "{\"changed\":true,\"seats\":[11]}\n", stderr: ""}, B: &42 {has_succeeded: true, exit: {Code: 0}, stdout: "{\"changed\":true,\"seats\":[12]}\n", stderr: ""}}
            logs: {}
            state:
              clock: {start: 1798864436.3420737, length: 0.18832111358642578}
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
          - plan: *36
            fault: null
            steps: *37
            events: *38
            trace: *39
            reached: 1
            exchanges: *40
            endings: *41
            logs: {}
            state:
              clock: {start: 1798864438.8860326, length: 0.12553000450134277}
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
            - *26
            - {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *27
            - {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 1}, {Ended: B}]
            trace: [*30, &46 [{id: *5, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *6, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *4, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: [{slot: B, request: POST /batch, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"changed\":true,\"seats\":[11]}\n"}, {slot: A, request: POST /batch, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"changed\":true,\"seats\":[12]}\n"}]
            endings: {A: *42, B: *43}
            logs: {}
            state:
              clock: {start: 1798864439.1225939, length: 0.19374537467956543}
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
            trace: [*21, *44, [{id: *6, position: 0, pauses_before: 2, is_uncontended: false}, 1], [{id: *4, position: 1, pauses_before: 2, is_uncontended: true}, 3]]
            reached: 2
            exchanges: *15
            endings: *16
            logs: {}
            state:
              clock: {start: 1798864439.3545704, length: 0.1627657413482666}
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
            steps: *45
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Ended: B}, {Answered: 3}, {Ended: A}]
            trace: [*30, *46, [{id: *4, position: 0, pauses_before: 2, is_uncontended: false}, 1], [{id: *6, position: 1, pauses_before: 2, is_uncontended: true}, 3]]
            reached: 2
            exchanges: *34
            endings: *35
            logs: {}
            state:
              clock: {start: 1798864439.5396311, length: 0.19941234588623047}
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
    follow_ups: [[reply, 1, {window_end: null, sources: {was_tried: true, traces: [[*5, &47 [{file: server.py, line: 39, function: null, is_package: false}, {file: server.py, line: 39, function: batch, is_package: false}]], [*6, *47]], naming_table: []}, fix: Untried}]]
    locks:
    - operations: [null, false]
      baseline:
        serial: *48
        order_varies: false
        entries:
        - *49
        - *50
        - *51
        - *52
        - *53
      evidence:
        study:
          holder: A
          keys: [[0, !bytes 'free']]
          are_known: false
          denied: [0]
          runs:
          - trial: {plan: *11, conditions: &54 {keys: [[0, !bytes 'free']], expiring: [], is_real_time: false}, is_replay: false}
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
                  clock: {start: 1798864439.8559287, length: 0.10884237289428711}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *9
                  expired_keys: []
                  ports: *10
                  delay_queues: []
                  has_unread_keys: false
                lock_watch: {conditions: *54, states: [[[Persistent], [Persistent]], [[Persistent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]}
            has_references: false
        sources: {}
        failure: null
  unchecked: []
  independent: []
  aborted: null
