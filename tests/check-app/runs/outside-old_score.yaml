Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, refusals: null}
  catalog: {tables: [bookings, events, items], indirect: [has_room], routines: [has_room], committing: [], compound: [], notifying: [], triggered: [bookings], deferred: {}, cascading: [], neighbours: {}, is_mutable: false}
  pairs:
  - cast: [null, false]
    progress: {coverage: {run: [1, 1], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, is_unfinished: false}
    evidence:
      serial:
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps: &20
        - &14 {slot: A, statement: &1 {Sql: [[UPDATE items SET n = n + 10 WHERE id = 1 RETURNING n, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &2 {Written: {matched: 1, changed: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &15 {slot: A, statement: &4 {Redis: {name: ZADD, text: ZADD leaderboard 20 ann, arguments: [!bytes 'leaderboard', [50, 48], !bytes 'ann'], keys: [[ZADD, !bytes 'leaderboard']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &28 {slot: B, statement: &5 {Redis: {name: ZADD, text: ZADD leaderboard 30 ann, arguments: [!bytes 'leaderboard', [51, 48], !bytes 'ann'], keys: [[ZADD, !bytes 'leaderboard']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &21 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Ended: B}]
        trace: &22 [&29 [{id: &8 {actor: A, label: 401294835, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], [&30 {id: &9 {actor: A, label: 2040241936, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [&31 {id: &6 {actor: B, label: 401294835, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2], &32 [{id: &7 {actor: B, label: 2040241936, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: []
        endings: &23 {A: &11 {has_succeeded: true, exit: {Code: 0}, stdout: "1\n", stderr: ""}, B: &10 {has_succeeded: true, exit: {Code: 0}, stdout: "0\n", stderr: ""}}
        logs: {}
        state:
          clock: {start: 1798583167.500063, length: 0.8858342170715332}
          changes: &12
          - &16
            table: &3 {name: items, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: n, is_key: false, data_type: "", is_generated: false}, {name: is_done, is_key: false, data_type: "", is_generated: false}], quoted: public.items, is_view: false}
            row: ["1", "10", f]
            count: -1
          - table: *3
            row: ["1", "30", f]
            count: 1
          calls: []
          violation: null
          keys: [[[0, !bytes 'leaderboard'], {ann: "30"}]]
          expired_keys: []
          ports: &13 [13157, 16761, 17459, 21382, 33293, 33333, 33567, 33653, 33943, 34019, 34695, 37269, 38267, 39193, 40903, 42409, 43253, 44919, 45027, 45623, 45679, 46105]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: []}
        fault: null
        steps: &24
        - &17 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &18 {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *5, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &25 [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Ended: A}]
        trace: &26 [[{id: *6, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: *8, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: *9, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: []
        endings: &27 {A: *10, B: *11}
        logs: {}
        state:
          clock: {start: 1798583168.434831, length: 0.7343482971191406}
          changes: *12
          calls: []
          violation: null
          keys: [[[0, !bytes 'leaderboard'], {ann: "30"}]]
          expired_keys: []
          ports: *13
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A], pauses: []}
        fault: null
        steps:
        - *14
        - *15
        events: [{Answered: 0}, {Answered: 1}, {Ended: A}]
        trace: [[{id: *8, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *9, position: 0, pauses_before: 0, is_uncontended: true}, 1]]
        reached: 0
        exchanges: []
        endings: {A: *11}
        logs: {}
        state:
          clock: {start: 1798583169.18339, length: 0.39574623107910156}
          changes: &19
          - *16
          - table: *3
            row: ["1", "20", f]
            count: 1
          calls: []
          violation: null
          keys: [[[0, !bytes 'leaderboard'], {ann: "20"}]]
          expired_keys: []
          ports: *13
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B], pauses: []}
        fault: null
        steps:
        - *17
        - *18
        events: [{Answered: 0}, {Answered: 1}, {Ended: B}]
        trace: [[{id: *6, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *7, position: 0, pauses_before: 0, is_uncontended: true}, 1]]
        reached: 0
        exchanges: []
        endings: {B: *11}
        logs: {}
        state:
          clock: {start: 1798583169.5922632, length: 0.47499966621398926}
          changes: *19
          calls: []
          violation: null
          keys: [[[0, !bytes 'leaderboard'], {ann: "20"}]]
          expired_keys: []
          ports: *13
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps: *20
        events: *21
        trace: *22
        reached: 0
        exchanges: []
        endings: *23
        logs: {}
        state:
          clock: {start: 1798583170.1020682, length: 0.6595284938812256}
          changes: *12
          calls: []
          violation: null
          keys: [[[0, !bytes 'leaderboard'], {ann: "30"}]]
          expired_keys: []
          ports: *13
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: {order: [B, A], pauses: []}
          fault: null
          steps: *24
          events: *25
          trace: *26
          reached: 0
          exchanges: []
          endings: *27
          logs: {}
          state:
            clock: {start: 1798583171.681017, length: 0.8681886196136475}
            changes: *12
            calls: []
            violation: null
            keys: [[[0, !bytes 'leaderboard'], {ann: "30"}]]
            expired_keys: []
            ports: *13
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps: *20
          events: *21
          trace: *22
          reached: 0
          exchanges: []
          endings: *23
          logs: {}
          state:
            clock: {start: 1798583172.6159227, length: 0.9149057865142822}
            changes: *12
            calls: []
            violation: null
            keys: [[[0, !bytes 'leaderboard'], {ann: "30"}]]
            expired_keys: []
            ports: *13
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [B, A], pauses: []}
          fault: null
          steps: *24
          events: *25
          trace: *26
          reached: 0
          exchanges: []
          endings: *27
          logs: {}
          state:
            clock: {start: 1798583173.5916712, length: 0.8688719272613525}
            changes: *12
            calls: []
            violation: null
            keys: [[[0, !bytes 'leaderboard'], {ann: "30"}]]
            expired_keys: []
            ports: *13
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps: *20
          events: *21
          trace: *22
          reached: 0
          exchanges: []
          endings: *23
          logs: {}
          state:
            clock: {start: 1798583174.4953544, length: 0.6916890144348145}
            changes: *12
            calls: []
            violation: null
            keys: [[[0, !bytes 'leaderboard'], {ann: "30"}]]
            expired_keys: []
            ports: *13
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps: *20
          events: *21
          trace: *22
          reached: 0
          exchanges: []
          endings: *23
          logs: {}
          state:
            clock: {start: 1798583175.245968, length: 1.8817296028137207}
            changes: *12
            calls: []
            violation: null
            keys: [[[0, !bytes 'leaderboard'], {ann: "30"}]]
            expired_keys: []
            ports: *13
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps:
          - *14
          - &33 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *4, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *28
          events: [{Answered: 0}, {Answered: 2}, {Ended: A}, {Answered: 1}, {Answered: 3}, {Ended: B}]
          trace: [*29, [*30, 2], [*31, 1], *32]
          reached: 0
          exchanges: []
          endings: *23
          logs: {}
          state:
            clock: {start: 1798583177.1664875, length: 0.5554101467132568}
            changes: *12
            calls: []
            violation: null
            keys: [[[0, !bytes 'leaderboard'], {ann: "30"}]]
            expired_keys: []
            ports: *13
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [B, A], pauses: []}
          fault: null
          steps: *24
          events: *25
          trace: *26
          reached: 0
          exchanges: []
          endings: *27
          logs: {}
          state:
            clock: {start: 1798583177.735016, length: 0.26958250999450684}
            changes: *12
            calls: []
            violation: null
            keys: [[[0, !bytes 'leaderboard'], {ann: "30"}]]
            expired_keys: []
            ports: *13
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &34 {order: [A, B], pauses: [*9]}
            fault: null
            steps: &35
            - *14
            - *33
            - {slot: A, statement: *4, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *5, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: &36 [{Answered: 0}, {Paused: 2}, {Answered: 1}, {Answered: 3}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace: &37 [*29, [&38 {id: *6, position: 1, pauses_before: 1, is_uncontended: false}, 1], [{id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *9, position: 0, pauses_before: 1, is_uncontended: true}, 2]]
            reached: 1
            exchanges: []
            endings: *27
            logs: {}
            state:
              clock: {start: 1798583171.0886204, length: 0.5493102073669434}
              changes: *12
              calls: []
              violation: null
              keys: [[[0, !bytes 'leaderboard'], {ann: "20"}]]
              expired_keys: []
              ports: *13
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
            exchanges: []
            endings: *27
            logs: {}
            state:
              clock: {start: 1798583178.0190346, length: 0.32807445526123047}
              changes: *12
              calls: []
              violation: null
              keys: [[[0, !bytes 'leaderboard'], {ann: "20"}]]
              expired_keys: []
              ports: *13
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*9, *7]}
            fault: null
            steps: *20
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Ended: A}, {Answered: 3}, {Ended: B}]
            trace: [*29, [*38, 2], [{id: *9, position: 0, pauses_before: 2, is_uncontended: false}, 1], [{id: *7, position: 1, pauses_before: 2, is_uncontended: true}, 3]]
            reached: 2
            exchanges: []
            endings: *23
            logs: {}
            state:
              clock: {start: 1798583178.3933337, length: 0.4369661808013916}
              changes: *12
              calls: []
              violation: null
              keys: [[[0, !bytes 'leaderboard'], {ann: "30"}]]
              expired_keys: []
              ports: *13
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: [[cache, 1, {window_end: null, sources: {was_tried: true, traces: [], naming_table: []}, fix: Untried}]]
  unchecked: []
  aborted: null
