Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, bottleneck: null, refusals: null}
  catalog:
    tables: [bookings, codes, events, items, links, senders]
    indirect: [event_count, has_room, totals]
    routines: [has_room]
    committing: []
    compound: []
    notifying: []
    triggered: [bookings]
    deferred: {}
    unique: {codes: ["1:id"], items: ["1:id"], links: ["1:id"], senders: ["1:id"]}
    cascading: []
    neighbours: {}
    is_mutable: false
  recording: null
  requests: []
  pairs:
  - operations: [null, false]
    progress: {coverage: {run: [3, 4], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &15 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &16
        - {slot: A, statement: &4 {Sql: [[UPDATE items SET n = 20 WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &5 {Written: {matched: 1, changed: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: &6 {Redis: {name: DEL, text: 'DEL price:1', arguments: [!bytes 'price:1'], keys: [[DEL, !bytes 'price:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &2 {Redis: {name: GET, text: 'GET price:1', arguments: [!bytes 'price:1'], keys: [[GET, !bytes 'price:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &26 {slot: B, statement: &3 {Sql: [[SELECT n FROM items WHERE id = 1, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: &56 {Rows: {columns: [n], first: ["20"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &27 {slot: B, statement: {Redis: {name: SET, text: 'SET price:1 20 NX EX 3600', arguments: [!bytes 'price:1', [50, 48], [78, 88], [69, 88], !bytes "3600"], keys: [[SET, !bytes 'price:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &17 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}]
        trace: &18
        - [&28 {id: &10 {actor: A, label: 2210916134, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [&29 {id: &11 {actor: A, label: 3305517998, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [&30 {id: &7 {actor: B, label: 1078469507, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2]
        - &31 [{id: &8 {actor: B, label: 2677614085, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - &32 [{id: &9 {actor: B, label: 234251647, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        reached: 0
        exchanges: []
        endings: &19 {A: {has_succeeded: true, exit: {Code: 0}, stdout: "0\n", stderr: ""}, B: &12 {has_succeeded: true, exit: {Code: 0}, stdout: "OK\n", stderr: ""}}
        logs: {}
        state:
          clock: {start: 1798745081.626257, length: 1.3007357120513916}
          changes: &13
          - table: &1 {name: items, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: n, is_key: false, data_type: "", is_generated: false}, {name: is_done, is_key: false, data_type: "", is_generated: false}], quoted: public.items, is_view: false}
            row: ["1", "10", f]
            count: -1
          - table: *1
            row: ["1", "20", f]
            count: 1
          calls: []
          violation: null
          keys: [[[0, !bytes 'price:1'], "20"]]
          expired_keys: []
          ports: &14 [18262, 19193, 28892, 29590, 32775, 33463, 34607, 35351, 35895, 38531, 39413, 40247, 40969, 42885, 43347, 43683, 44003, 45459, 45733, 45823, 46181, 46205]
          delay_queues: []
          has_unread_keys: false
      - plan: &20 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &21
        - &25 {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &49 {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &37 {Rows: {columns: [n], first: ["10"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &38 {Redis: {name: SET, text: 'SET price:1 10 NX EX 3600', arguments: [!bytes 'price:1', [49, 48], [78, 88], [69, 88], !bytes "3600"], keys: [[SET, !bytes 'price:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *4, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *5, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &39 {slot: A, statement: *6, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &22 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Ended: A}]
        trace: &23
        - &40 [{id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &51 [&41 {id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [&42 {id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&43 {id: *10, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - &44 [{id: *11, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        reached: 0
        exchanges: []
        endings: &24 {A: {has_succeeded: true, exit: {Code: 0}, stdout: "1\n", stderr: ""}, B: *12}
        logs: {}
        state:
          clock: {start: 1798745082.9651008, length: 1.298633098602295}
          changes: *13
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *14
          delay_queues: []
          has_unread_keys: false
      - plan: *15
        fault: null
        steps: *16
        events: *17
        trace: *18
        reached: 0
        exchanges: []
        endings: *19
        logs: {}
        state:
          clock: {start: 1798745080.88475, length: 0.6479816436767578}
          changes: *13
          calls: []
          violation: null
          keys: [[[0, !bytes 'price:1'], "20"]]
          expired_keys: []
          ports: *14
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *20
          fault: null
          steps: *21
          events: *22
          trace: *23
          reached: 0
          exchanges: []
          endings: *24
          logs: {}
          state:
            clock: {start: 1798745085.1150427, length: 0.8479244709014893}
            changes: *13
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *14
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *15
          fault: null
          steps: *16
          events: *17
          trace: *18
          reached: 0
          exchanges: []
          endings: *19
          logs: {}
          state:
            clock: {start: 1798745085.9943423, length: 0.9763393402099609}
            changes: *13
            calls: []
            violation: null
            keys: [[[0, !bytes 'price:1'], "20"]]
            expired_keys: []
            ports: *14
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *20
          fault: null
          steps: *21
          events: *22
          trace: *23
          reached: 0
          exchanges: []
          endings: *24
          logs: {}
          state:
            clock: {start: 1798745087.0340698, length: 1.2343838214874268}
            changes: *13
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *14
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *15
          fault: null
          steps: &33
          - *25
          - &36 {slot: A, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *6, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
          - *26
          - *27
          events: &34 [{Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 0}, {Answered: 3}, {Answered: 4}, {Ended: B}]
          trace: &35
          - &55 [*28, 1]
          - [*29, 2]
          - [*30, 0]
          - *31
          - *32
          reached: 0
          exchanges: []
          endings: *19
          logs: {}
          state:
            clock: {start: 1798745088.326319, length: 0.8312263488769531}
            changes: *13
            calls: []
            violation: null
            keys: [[[0, !bytes 'price:1'], "20"]]
            expired_keys: []
            ports: *14
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *15
          fault: null
          steps: *16
          events: *17
          trace: *18
          reached: 0
          exchanges: []
          endings: *19
          logs: {}
          state:
            clock: {start: 1798745089.21376, length: 1.9557914733886719}
            changes: *13
            calls: []
            violation: null
            keys: [[[0, !bytes 'price:1'], "20"]]
            expired_keys: []
            ports: *14
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *15
          fault: null
          steps: *33
          events: *34
          trace: *35
          reached: 0
          exchanges: []
          endings: *19
          logs: {}
          state:
            clock: {start: 1798745091.202187, length: 0.4896109104156494}
            changes: *13
            calls: []
            violation: null
            keys: [[[0, !bytes 'price:1'], "20"]]
            expired_keys: []
            ports: *14
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *20
          fault: null
          steps:
          - *25
          - *36
          - &45 {slot: B, statement: *3, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *37, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &46 {slot: B, statement: *38, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *39
          events: [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Answered: 4}, {Ended: A}]
          trace:
          - *40
          - &47 [*41, 2]
          - [*42, 3]
          - [*43, 1]
          - *44
          reached: 0
          exchanges: []
          endings: *24
          logs: {}
          state:
            clock: {start: 1798745091.758951, length: 0.5873351097106934}
            changes: *13
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *14
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &48 {order: [B, A], pauses: [*9], swaps_workers: false}
            fault: null
            steps:
            - *25
            - *36
            - *45
            - *46
            - &50 {slot: A, statement: *6, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Answered: 4}, {Ended: A}, {Answered: 3}, {Ended: B}]
            trace:
            - *40
            - *47
            - [&52 {id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 1]
            - &53 [&59 {id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - &54 [&60 {id: *9, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            reached: 1
            exchanges: []
            endings: *19
            logs: {}
            state:
              clock: {start: 1798745084.6111636, length: 0.48499369621276855}
              changes: *13
              calls: []
              violation: null
              keys: [[[0, !bytes 'price:1'], "10"]]
              expired_keys: []
              ports: *14
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *48
            fault: null
            steps:
            - *25
            - *49
            - &57 {slot: A, statement: *4, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *5, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *46
            - *50
            events: [{Answered: 0}, {Answered: 1}, {Paused: 3}, {Answered: 2}, {Answered: 4}, {Ended: A}, {Answered: 3}, {Ended: B}]
            trace:
            - *40
            - *51
            - &58 [*52, 2]
            - *53
            - *54
            reached: 1
            exchanges: []
            endings: *19
            logs: {}
            state:
              clock: {start: 1798745092.394192, length: 0.6678624153137207}
              changes: *13
              calls: []
              violation: null
              keys: [[[0, !bytes 'price:1'], "10"]]
              expired_keys: []
              ports: *14
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[cache, 1], {opener: *8, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*11], swaps_workers: false}
            fault: null
            steps:
            - *25
            - *36
            - {slot: A, statement: *6, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *26
            - *27
            events: [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace:
            - *55
            - [{id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 0]
            - [{id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            reached: 1
            exchanges: []
            endings: *24
            logs: {}
            state:
              clock: {start: 1798745093.6835728, length: 0.8818192481994629}
              changes: *13
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *14
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 3
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*8], swaps_workers: false}
            fault: null
            steps:
            - *25
            - {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *56, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *57
            - {slot: A, statement: *6, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *27
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 1}, {Answered: 4}, {Ended: B}]
            trace:
            - *40
            - *58
            - [*59, 3]
            - [{id: *8, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [*60, 4]
            reached: 1
            exchanges: []
            endings: *19
            logs: {}
            state:
              clock: {start: 1798745094.6196861, length: 0.9267282485961914}
              changes: *13
              calls: []
              violation: null
              keys: [[[0, !bytes 'price:1'], "20"]]
              expired_keys: []
              ports: *14
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 3
    follow_ups: [[cache, 1, {window_end: null, sources: {was_tried: true, traces: [], naming_table: []}, fix: Untried}]]
  unchecked: []
  independent: []
  aborted: null
