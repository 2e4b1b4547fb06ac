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
    progress: {coverage: {run: [4, 8], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &19 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &20
        - &23 {slot: A, statement: &7 {Sql: [[INSERT INTO events VALUES ('play 1'), []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &51 {slot: A, statement: &8 {Redis: {name: DEL, text: 'DEL stream:2', arguments: [!bytes 'stream:2'], keys: [[DEL, !bytes 'stream:2']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
        - {slot: A, statement: &9 {Redis: {name: SET, text: 'SET stream:1 on', arguments: [!bytes 'stream:1', [111, 110]], keys: [[SET, !bytes 'stream:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &4 {Sql: [[INSERT INTO events VALUES ('play 2'), []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &31 {slot: B, statement: &5 {Redis: {name: DEL, text: 'DEL stream:1', arguments: [!bytes 'stream:1'], keys: [[DEL, !bytes 'stream:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &32 {slot: B, statement: &6 {Redis: {name: SET, text: 'SET stream:2 on', arguments: [!bytes 'stream:2', [111, 110]], keys: [[SET, !bytes 'stream:2']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &21 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &22
        - &25 [&33 {id: &13 {actor: A, label: 3277973745, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &53 [&34 {id: &14 {actor: A, label: 889542417, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [&35 {id: &15 {actor: A, label: 2815522030, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&36 {id: &10 {actor: B, label: 3277973745, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - &37 [{id: &11 {actor: B, label: 889542417, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &38 [{id: &12 {actor: B, label: 2815522030, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: []
        endings: &16 {A: &2 {has_succeeded: true, exit: {Code: 0}, stdout: "OK\n", stderr: ""}, B: *2}
        logs: {}
        state:
          clock: {start: 1798830136.9671025, length: 0.40604710578918457}
          changes: &17 [{table: &3 {name: events, columns: [{name: name, is_key: false, data_type: "", is_generated: false}], quoted: public.events, is_view: false}, row: [play 1], count: 1}, {table: *3, row: [play 2], count: 1}]
          calls: []
          violation: null
          keys: [[[0, !bytes 'stream:2'], 'on']]
          persistent_keys: [[0, !bytes 'stream:2']]
          expired_keys: []
          ports: &18 [12738, 19057, 22239, 27605, 33195, 33685, 33711, 35351, 35665, 37539, 37589, 37863, 38679, 42505, 42561, 42613, 43445, 43603, 43769, 44055, 44653, 46757]
          delay_queues: []
          has_unread_keys: false
      - plan: &26 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &27
        - &30 {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &59 {slot: B, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
        - &60 {slot: B, statement: *6, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &61 {slot: A, statement: *7, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *8, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &24 {slot: A, statement: *9, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &28 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace: &29
        - &58 [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &62 [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *13, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: *14, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *15, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: []
        endings: *16
        logs: {}
        state:
          clock: {start: 1798830137.4151034, length: 0.387021541595459}
          changes: *17
          calls: []
          violation: null
          keys: [[[0, !bytes 'stream:1'], 'on']]
          persistent_keys: [[0, !bytes 'stream:1']]
          expired_keys: []
          ports: *18
          delay_queues: []
          has_unread_keys: false
      - plan: *19
        fault: null
        steps: *20
        events: *21
        trace: *22
        reached: 0
        exchanges: []
        endings: *16
        logs: {}
        state:
          clock: {start: 1798830136.5849853, length: 0.3548097610473633}
          changes: *17
          calls: []
          violation: null
          keys: [[[0, !bytes 'stream:2'], 'on']]
          persistent_keys: [[0, !bytes 'stream:2']]
          expired_keys: []
          ports: *18
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*14], swaps_workers: false}
            fault: null
            steps:
            - *23
            - &39 {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *8, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - &67 {slot: B, statement: *5, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - &68 {slot: B, statement: *6, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *24
            events: [{Answered: 0}, {Paused: 2}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 2}, {Answered: 5}, {Ended: A}]
            trace:
            - *25
            - &69 [&46 {id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 1]
            - &70 [&47 {id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&48 {id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [&49 {id: *15, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: []
            endings: *16
            logs: {}
            state:
              clock: {start: 1798830137.9583766, length: 0.4035682678222656}
              changes: *17
              calls: []
              violation: null
              keys: [[[0, !bytes 'stream:1'], 'on']]
              persistent_keys: [[0, !bytes 'stream:1']]
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 3
      - Reference:
          plan: *26
          fault: null
          steps: *27
          events: *28
          trace: *29
          reached: 0
          exchanges: []
          endings: *16
          logs: {}
          state:
            clock: {start: 1798830138.8549097, length: 0.43846726417541504}
            changes: *17
            calls: []
            violation: null
            keys: [[[0, !bytes 'stream:1'], 'on']]
            persistent_keys: [[0, !bytes 'stream:1']]
            expired_keys: []
            ports: *18
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *19
          fault: null
          steps: *20
          events: *21
          trace: *22
          reached: 0
          exchanges: []
          endings: *16
          logs: {}
          state:
            clock: {start: 1798830139.3272738, length: 0.3784468173980713}
            changes: *17
            calls: []
            violation: null
            keys: [[[0, !bytes 'stream:2'], 'on']]
            persistent_keys: [[0, !bytes 'stream:2']]
            expired_keys: []
            ports: *18
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *26
          fault: null
          steps: *27
          events: *28
          trace: *29
          reached: 0
          exchanges: []
          endings: *16
          logs: {}
          state:
            clock: {start: 1798830139.7255316, length: 0.33480191230773926}
            changes: *17
            calls: []
            violation: null
            keys: [[[0, !bytes 'stream:1'], 'on']]
            persistent_keys: [[0, !bytes 'stream:1']]
            expired_keys: []
            ports: *18
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *19
          fault: null
          steps:
          - *30
          - &44 {slot: A, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &40 {slot: A, statement: *8, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
          - &41 {slot: A, statement: *9, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *31
          - *32
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 0}, {Answered: 4}, {Answered: 5}, {Ended: B}]
          trace:
          - &45 [*33, 1]
          - &42 [*34, 2]
          - &43 [*35, 3]
          - [*36, 0]
          - *37
          - *38
          reached: 0
          exchanges: []
          endings: *16
          logs: {}
          state:
            clock: {start: 1798830140.0773427, length: 0.2592151165008545}
            changes: *17
            calls: []
            violation: null
            keys: [[[0, !bytes 'stream:2'], 'on']]
            persistent_keys: [[0, !bytes 'stream:2']]
            expired_keys: []
            ports: *18
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *19
          fault: null
          steps: *20
          events: *21
          trace: *22
          reached: 0
          exchanges: []
          endings: *16
          logs: {}
          state:
            clock: {start: 1798830140.3486276, length: 1.5427618026733398}
            changes: *17
            calls: []
            violation: null
            keys: [[[0, !bytes 'stream:2'], 'on']]
            persistent_keys: [[0, !bytes 'stream:2']]
            expired_keys: []
            ports: *18
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *19
          fault: null
          steps:
          - *23
          - *39
          - *40
          - *41
          - *31
          - *32
          events: [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Ended: B}]
          trace:
          - *25
          - *42
          - *43
          - [*36, 1]
          - *37
          - *38
          reached: 0
          exchanges: []
          endings: *16
          logs: {}
          state:
            clock: {start: 1798830141.9419787, length: 0.5583581924438477}
            changes: *17
            calls: []
            violation: null
            keys: [[[0, !bytes 'stream:2'], 'on']]
            persistent_keys: [[0, !bytes 'stream:2']]
            expired_keys: []
            ports: *18
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *26
          fault: null
          steps: *27
          events: *28
          trace: *29
          reached: 0
          exchanges: []
          endings: *16
          logs: {}
          state:
            clock: {start: 1798830142.5342028, length: 0.5036060810089111}
            changes: *17
            calls: []
            violation: null
            keys: [[[0, !bytes 'stream:1'], 'on']]
            persistent_keys: [[0, !bytes 'stream:1']]
            expired_keys: []
            ports: *18
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &50 {order: [A, B], pauses: [*15], swaps_workers: false}
            fault: null
            steps:
            - *30
            - *44
            - *40
            - *41
            - &52 {slot: B, statement: *5, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *32
            events: [{Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 0}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 3}, {Ended: A}]
            trace:
            - *45
            - *42
            - [*46, 0]
            - &54 [*47, 4]
            - &55 [*48, 5]
            - &56 [*49, 3]
            reached: 1
            exchanges: []
            endings: *16
            logs: {}
            state:
              clock: {start: 1798830138.3932571, length: 0.43514180183410645}
              changes: *17
              calls: []
              violation: null
              keys: &57 [[[0, !bytes 'stream:1'], 'on'], [[0, !bytes 'stream:2'], 'on']]
              persistent_keys: [[0, !bytes 'stream:1'], [0, !bytes 'stream:2']]
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays:
          - plan: *50
            fault: null
            steps:
            - *23
            - *51
            - {slot: B, statement: *4, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *41
            - *52
            - *32
            events: [{Answered: 0}, {Answered: 1}, {Paused: 3}, {Answered: 2}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 3}, {Ended: A}]
            trace:
            - *25
            - *53
            - [*46, 2]
            - *54
            - *55
            - *56
            reached: 1
            exchanges: []
            endings: *16
            logs: {}
            state:
              clock: {start: 1798830143.07164, length: 0.39584970474243164}
              changes: *17
              calls: []
              violation: null
              keys: *57
              persistent_keys: [[0, !bytes 'stream:1'], [0, !bytes 'stream:2']]
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[cache, 2], {opener: *14, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*11], swaps_workers: false}
            fault: null
            steps:
            - *30
            - *44
            - {slot: B, statement: *5, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *8, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *9, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *32
            events: [{Answered: 0}, {Paused: 2}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 2}, {Answered: 5}, {Ended: B}]
            trace:
            - *58
            - [&63 {id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 1]
            - [&64 {id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&65 {id: *15, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [&66 {id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: []
            endings: *16
            logs: {}
            state:
              clock: {start: 1798830143.508025, length: 0.33777880668640137}
              changes: *17
              calls: []
              violation: null
              keys: [[[0, !bytes 'stream:2'], 'on']]
              persistent_keys: [[0, !bytes 'stream:2']]
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 3
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*12], swaps_workers: false}
            fault: null
            steps:
            - *30
            - *59
            - *60
            - *61
            - {slot: A, statement: *8, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *24
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 2}, {Ended: B}]
            trace:
            - *58
            - *62
            - [*63, 3]
            - [*64, 4]
            - [*65, 5]
            - [*66, 2]
            reached: 1
            exchanges: []
            endings: *16
            logs: {}
            state:
              clock: {start: 1798830143.8838987, length: 0.5438485145568848}
              changes: *17
              calls: []
              violation: null
              keys: *57
              persistent_keys: [[0, !bytes 'stream:1'], [0, !bytes 'stream:2']]
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 3
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*14, *12], swaps_workers: false}
            fault: null
            steps:
            - *23
            - *39
            - *40
            - *67
            - *68
            - *24
            events: [{Answered: 0}, {Paused: 2}, {Answered: 1}, {Answered: 3}, {Paused: 4}, {Answered: 2}, {Answered: 5}, {Ended: A}, {Answered: 4}, {Ended: B}]
            trace:
            - *25
            - *69
            - *70
            - [{id: *14, position: 0, pauses_before: 2, is_uncontended: false}, 2]
            - [{id: *15, position: 0, pauses_before: 2, is_uncontended: false}, 5]
            - [{id: *12, position: 1, pauses_before: 2, is_uncontended: true}, 4]
            reached: 2
            exchanges: []
            endings: *16
            logs: {}
            state:
              clock: {start: 1798830145.5132227, length: 0.4796879291534424}
              changes: *17
              calls: []
              violation: null
              keys: *57
              persistent_keys: [[0, !bytes 'stream:1'], [0, !bytes 'stream:2']]
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          number: 7
          replays: []
          controls: []
          has_late_job: false
          count: 2
    follow_ups: [[cache, 2, {window_end: null, sources: {was_tried: true, traces: [], naming_table: []}, fix: Untried}]]
  unchecked: []
  independent: []
  aborted: null
