Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, bottleneck: null, refusals: null}
  catalog: {tables: [tasks], indirect: [], routines: [], committing: [], compound: [], notifying: [], triggered: [], deferred: {}, unique: {tasks: ["1:id"]}, cascading: [], neighbours: {}, is_mutable: false}
  recording: null
  requests: []
  pairs:
  - operations: [null, false]
    progress: {coverage: {run: [2, 1], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &12 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &13
        - &23 {slot: A, statement: &6 {Sql: [[UPDATE tasks SET state = 'running' WHERE state = 'new', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &24 {slot: A, statement: &29 {Redis: {name: HSET, text: HSET active 1 running, arguments: [!bytes 'active', [49], !bytes 'running'], keys: [[HSET, !bytes 'active']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &25 {slot: B, statement: &4 {Sql: [[UPDATE tasks SET state = 'done', []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &38 {slot: B, statement: &5 {Redis: {name: HDEL, text: HDEL active 1, arguments: [!bytes 'active', [49]], keys: [[HDEL, !bytes 'active']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &14 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Ended: B}]
        trace: &15 [&26 [&31 {id: &9 {actor: A, label: 1049061649, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &22 {actor: A, label: 231714696, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &7 {actor: B, label: 372385601, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: &8 {actor: B, label: 3448207499, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: []
        endings: &16 {A: &2 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: *2}
        logs: {}
        state:
          clock: {start: 1798829956.4880378, length: 0.190155029296875}
          changes: &10 [{table: &3 {name: tasks, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: state, is_key: false, data_type: "", is_generated: false}], quoted: public.tasks, is_view: false}, row: ["1", done], count: 1}, {table: *3, row: ["1", new], count: -1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &11 [19126, 20101, 26844, 27857, 32877, 33797, 34039, 34295, 35005, 35379, 35877, 36263, 37149, 37393, 38493, 39727, 41237, 41345, 42603, 44031, 46199, 46841]
          delay_queues: []
          has_unread_keys: false
      - plan: &17 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &18
        - &28 {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *6, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Written: {matched: 0, changed: 0}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &19 [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Ended: A}]
        trace: &20 [&35 [{id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: *9, position: 1, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: []
        endings: &21 {A: {has_succeeded: false, exit: {Code: 1}, stdout: "", stderr: ""}, B: *2}
        logs: {}
        state:
          clock: {start: 1798829956.6867378, length: 0.16103601455688477}
          changes: *10
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *11
          delay_queues: []
          has_unread_keys: false
      - plan: *12
        fault: null
        steps: *13
        events: *14
        trace: *15
        reached: 0
        exchanges: []
        endings: *16
        logs: {}
        state:
          clock: {start: 1798829956.0932095, length: 0.3780386447906494}
          changes: *10
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *11
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *12
          fault: null
          steps: *13
          events: *14
          trace: *15
          reached: 0
          exchanges: []
          endings: *16
          logs: {}
          state:
            clock: {start: 1798829957.9744265, length: 0.1884462833404541}
            changes: *10
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *11
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *12
          fault: null
          steps: *13
          events: *14
          trace: *15
          reached: 0
          exchanges: []
          endings: *16
          logs: {}
          state:
            clock: {start: 1798829958.174492, length: 0.13600730895996094}
            changes: *10
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *11
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *12
          fault: null
          steps: *13
          events: *14
          trace: *15
          reached: 0
          exchanges: []
          endings: *16
          logs: {}
          state:
            clock: {start: 1798829958.319778, length: 1.2918648719787598}
            changes: *10
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *11
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *12
          fault: null
          steps: *13
          events: *14
          trace: *15
          reached: 0
          exchanges: []
          endings: *16
          logs: {}
          state:
            clock: {start: 1798829959.6208005, length: 0.2244865894317627}
            changes: *10
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *11
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *17
          fault: null
          steps: *18
          events: *19
          trace: *20
          reached: 0
          exchanges: []
          endings: *21
          logs: {}
          state:
            clock: {start: 1798829959.8563585, length: 0.1735074520111084}
            changes: *10
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *11
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &27 {order: [A, B], pauses: [*22], swaps_workers: false}
            fault: null
            steps:
            - *23
            - *24
            - *25
            - &30 {slot: B, statement: *5, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace: [*26, [&32 {id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 2], &33 [{id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 3], [&34 {id: *22, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: []
            endings: *16
            logs: {}
            state:
              clock: {start: 1798829956.9121513, length: 0.1252596378326416}
              changes: *10
              calls: []
              violation: null
              keys: [[[0, !bytes 'active'], {"1": running}]]
              persistent_keys: [[0, !bytes 'active']]
              expired_keys: []
              ports: *11
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *27
            fault: null
            steps:
            - *28
            - &36 {slot: A, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &37 {slot: A, statement: *29, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *30
            events: [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Answered: 3}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace: [&39 [*31, 1], &40 [*32, 0], *33, [*34, 2]]
            reached: 1
            exchanges: []
            endings: *16
            logs: {}
            state:
              clock: {start: 1798829960.0466878, length: 0.22092580795288086}
              changes: *10
              calls: []
              violation: null
              keys: [[[0, !bytes 'active'], {"1": running}]]
              persistent_keys: [[0, !bytes 'active']]
              expired_keys: []
              ports: *11
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[cache, 1], {opener: *9, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*8], swaps_workers: false}
            fault: null
            steps: *18
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Ended: A}, {Answered: 1}, {Ended: B}]
            trace: [*35, [{id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *8, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: []
            endings: *21
            logs: {}
            state:
              clock: {start: 1798829960.2840009, length: 0.20359253883361816}
              changes: *10
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *11
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*22, *8], swaps_workers: false}
            fault: null
            steps:
            - *28
            - *36
            - *37
            - *38
            events: [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Paused: 3}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Ended: B}]
            trace: [*39, *40, [{id: *22, position: 0, pauses_before: 2, is_uncontended: false}, 2], [{id: *8, position: 1, pauses_before: 2, is_uncontended: true}, 3]]
            reached: 2
            exchanges: []
            endings: *16
            logs: {}
            state:
              clock: {start: 1798829960.4982228, length: 0.2597312927246094}
              changes: *10
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *11
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: [[cache, 1, {window_end: null, sources: {was_tried: true, traces: [], naming_table: []}, fix: Untried}]]
  unchecked: []
  independent: []
  aborted: null
