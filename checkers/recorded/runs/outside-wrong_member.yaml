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
    progress: {coverage: {run: [2, 2], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &14 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &15
        - &29 {slot: A, statement: &5 {Sql: [[UPDATE items SET is_done = true WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &36 {slot: A, statement: &6 {Redis: {name: SADD, text: SADD blocked 1, arguments: [!bytes 'blocked', [49]], keys: [[SADD, !bytes 'blocked']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &37 {slot: B, statement: &3 {Sql: [[UPDATE items SET is_done = false WHERE id = 1, []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &24 {slot: B, statement: &4 {Redis: {name: SREM, text: SREM blocked 1, arguments: [!bytes 'blocked', [49]], keys: [[SREM, !bytes 'blocked']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &16 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Ended: B}]
        trace: &17 [&31 [&25 {id: &9 {actor: A, label: 1580122796, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], [&26 {id: &10 {actor: A, label: 88741138, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [&27 {id: &7 {actor: B, label: 989169549, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2], &28 [{id: &8 {actor: B, label: 2232432629, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: []
        endings: &11 {A: &2 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: *2}
        logs: {}
        state:
          clock: {start: 1798830137.038197, length: 0.3114771842956543}
          changes: []
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &13 [13315, 20884, 22007, 23258, 32873, 34829, 34833, 35077, 35197, 38037, 38715, 39787, 40029, 40125, 42379, 42705, 42875, 42923, 44115, 44235, 44403, 46367]
          delay_queues: []
          has_unread_keys: false
      - plan: &18 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &19
        - &23 {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *5, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &42 {slot: A, statement: *6, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &20 [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Ended: A}]
        trace: &21 [&43 [&46 {id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: *9, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: *10, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: []
        endings: *11
        logs: {}
        state:
          clock: {start: 1798830137.3559883, length: 0.34491658210754395}
          changes: &22
          - table: &12 {name: items, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: n, is_key: false, data_type: "", is_generated: false}, {name: is_done, is_key: false, data_type: "", is_generated: false}], quoted: public.items, is_view: false}
            row: ["1", "10", f]
            count: -1
          - table: *12
            row: ["1", "10", t]
            count: 1
          calls: []
          violation: null
          keys: [[[0, !bytes 'blocked'], ["1"]]]
          persistent_keys: [[0, !bytes 'blocked']]
          expired_keys: []
          ports: *13
          delay_queues: []
          has_unread_keys: false
      - plan: *14
        fault: null
        steps: *15
        events: *16
        trace: *17
        reached: 0
        exchanges: []
        endings: *11
        logs: {}
        state:
          clock: {start: 1798830136.7875504, length: 0.23750638961791992}
          changes: []
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *13
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *18
          fault: null
          steps: *19
          events: *20
          trace: *21
          reached: 0
          exchanges: []
          endings: *11
          logs: {}
          state:
            clock: {start: 1798830138.292478, length: 0.4565448760986328}
            changes: *22
            calls: []
            violation: null
            keys: [[[0, !bytes 'blocked'], ["1"]]]
            persistent_keys: [[0, !bytes 'blocked']]
            expired_keys: []
            ports: *13
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *14
          fault: null
          steps: *15
          events: *16
          trace: *17
          reached: 0
          exchanges: []
          endings: *11
          logs: {}
          state:
            clock: {start: 1798830138.8013284, length: 0.33884572982788086}
            changes: []
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *13
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *18
          fault: null
          steps: *19
          events: *20
          trace: *21
          reached: 0
          exchanges: []
          endings: *11
          logs: {}
          state:
            clock: {start: 1798830139.1691482, length: 0.293503999710083}
            changes: *22
            calls: []
            violation: null
            keys: [[[0, !bytes 'blocked'], ["1"]]]
            persistent_keys: [[0, !bytes 'blocked']]
            expired_keys: []
            ports: *13
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *14
          fault: null
          steps:
          - *23
          - &33 {slot: A, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &30 {slot: A, statement: *6, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *24
          events: [{Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 0}, {Answered: 3}, {Ended: B}]
          trace: [&34 [*25, 1], &32 [*26, 2], [*27, 0], *28]
          reached: 0
          exchanges: []
          endings: *11
          logs: {}
          state:
            clock: {start: 1798830139.479119, length: 0.23584675788879395}
            changes: []
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *13
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *14
          fault: null
          steps: *15
          events: *16
          trace: *17
          reached: 0
          exchanges: []
          endings: *11
          logs: {}
          state:
            clock: {start: 1798830139.738125, length: 1.4005193710327148}
            changes: []
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *13
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *14
          fault: null
          steps:
          - *29
          - &45 {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *30
          - *24
          events: [{Answered: 0}, {Answered: 2}, {Ended: A}, {Answered: 1}, {Answered: 3}, {Ended: B}]
          trace: [*31, *32, [*27, 1], *28]
          reached: 0
          exchanges: []
          endings: *11
          logs: {}
          state:
            clock: {start: 1798830141.151315, length: 0.2842905521392822}
            changes: []
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *13
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *18
          fault: null
          steps: *19
          events: *20
          trace: *21
          reached: 0
          exchanges: []
          endings: *11
          logs: {}
          state:
            clock: {start: 1798830141.4468699, length: 0.3078775405883789}
            changes: *22
            calls: []
            violation: null
            keys: [[[0, !bytes 'blocked'], ["1"]]]
            persistent_keys: [[0, !bytes 'blocked']]
            expired_keys: []
            ports: *13
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &35 {order: [A, B], pauses: [*10], swaps_workers: false}
            fault: null
            steps:
            - *23
            - *33
            - *30
            - &38 {slot: B, statement: *4, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            events: [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Answered: 3}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace: [*34, [&39 {id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 0], &40 [{id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 3], [&41 {id: *10, position: 0, pauses_before: 1, is_uncontended: true}, 2]]
            reached: 1
            exchanges: []
            endings: *11
            logs: {}
            state:
              clock: {start: 1798830137.8538284, length: 0.41900634765625}
              changes: []
              calls: []
              violation: null
              keys: [[[0, !bytes 'blocked'], ["1"]]]
              persistent_keys: [[0, !bytes 'blocked']]
              expired_keys: []
              ports: *13
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *35
            fault: null
            steps:
            - *29
            - *36
            - *37
            - *38
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace: [*31, &44 [*39, 2], *40, [*41, 1]]
            reached: 1
            exchanges: []
            endings: *11
            logs: {}
            state:
              clock: {start: 1798830141.7913184, length: 0.4110229015350342}
              changes: []
              calls: []
              violation: null
              keys: [[[0, !bytes 'blocked'], ["1"]]]
              persistent_keys: [[0, !bytes 'blocked']]
              expired_keys: []
              ports: *13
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
            steps:
            - *23
            - *33
            - {slot: B, statement: *4, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *42
            events: [{Answered: 0}, {Paused: 2}, {Answered: 1}, {Answered: 3}, {Ended: A}, {Answered: 2}, {Ended: B}]
            trace: [*43, [&47 {id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 1], [{id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *8, position: 0, pauses_before: 1, is_uncontended: true}, 2]]
            reached: 1
            exchanges: []
            endings: *11
            logs: {}
            state:
              clock: {start: 1798830142.217587, length: 0.44054293632507324}
              changes: *22
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *13
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*10, *8], swaps_workers: false}
            fault: null
            steps: *15
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Ended: A}, {Answered: 3}, {Ended: B}]
            trace: [*31, *44, [{id: *10, position: 0, pauses_before: 2, is_uncontended: false}, 1], [{id: *8, position: 1, pauses_before: 2, is_uncontended: true}, 3]]
            reached: 2
            exchanges: []
            endings: *11
            logs: {}
            state:
              clock: {start: 1798830142.7053456, length: 0.41736483573913574}
              changes: []
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *13
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*8, *10], swaps_workers: false}
            fault: null
            steps:
            - *29
            - *45
            - {slot: B, statement: *4, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *42
            events: [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Paused: 3}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Ended: A}]
            trace: [[*46, 1], [*47, 0], [{id: *8, position: 0, pauses_before: 2, is_uncontended: false}, 2], [{id: *10, position: 1, pauses_before: 2, is_uncontended: true}, 3]]
            reached: 2
            exchanges: []
            endings: *11
            logs: {}
            state:
              clock: {start: 1798830143.1549296, length: 0.5700881481170654}
              changes: *22
              calls: []
              violation: null
              keys: [[[0, !bytes 'blocked'], ["1"]]]
              persistent_keys: [[0, !bytes 'blocked']]
              expired_keys: []
              ports: *13
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Reference:
          plan: *14
          fault: null
          steps: *15
          events: *16
          trace: *17
          reached: 0
          exchanges: []
          endings: *11
          logs: {}
          state:
            clock: {start: 1798830143.7616115, length: 0.6153168678283691}
            changes: []
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *13
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *18
          fault: null
          steps: *19
          events: *20
          trace: *21
          reached: 0
          exchanges: []
          endings: *11
          logs: {}
          state:
            clock: {start: 1798830144.397852, length: 0.4831371307373047}
            changes: *22
            calls: []
            violation: null
            keys: [[[0, !bytes 'blocked'], ["1"]]]
            persistent_keys: [[0, !bytes 'blocked']]
            expired_keys: []
            ports: *13
            delay_queues: []
            has_unread_keys: false
      - Orders
    follow_ups: [[cache, 1, {window_end: null, sources: {was_tried: true, traces: [], naming_table: []}, fix: Untried}], [order, 4, {window_end: null, sources: {was_tried: false, traces: [], naming_table: []}, fix: Untried}]]
  unchecked: []
  independent: []
  aborted: null
