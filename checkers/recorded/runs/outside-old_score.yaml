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
        - &43 {slot: A, statement: &1 {Sql: [[UPDATE items SET n = n + 10 WHERE id = 1 RETURNING n, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &2 {Written: {matched: 1, changed: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: &4 {Redis: {name: ZADD, text: ZADD leaderboard 20 ann, arguments: [!bytes 'leaderboard', [50, 48], !bytes 'ann'], keys: [[ZADD, !bytes 'leaderboard']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &31 {slot: B, statement: &5 {Redis: {name: ZADD, text: ZADD leaderboard 30 ann, arguments: [!bytes 'leaderboard', [51, 48], !bytes 'ann'], keys: [[ZADD, !bytes 'leaderboard']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &16 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Ended: B}]
        trace: &17 [&41 [&32 {id: &8 {actor: A, label: 401294835, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], [&33 {id: &9 {actor: A, label: 2040241936, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [&34 {id: &6 {actor: B, label: 401294835, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2], &35 [{id: &7 {actor: B, label: 2040241936, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: []
        endings: &18 {A: &11 {has_succeeded: true, exit: {Code: 0}, stdout: "1\n", stderr: ""}, B: &10 {has_succeeded: true, exit: {Code: 0}, stdout: "0\n", stderr: ""}}
        logs: {}
        state:
          clock: {start: 1798745053.706724, length: 1.2937049865722656}
          changes: &12
          - table: &3 {name: items, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: n, is_key: false, data_type: "", is_generated: false}, {name: is_done, is_key: false, data_type: "", is_generated: false}], quoted: public.items, is_view: false}
            row: ["1", "10", f]
            count: -1
          - table: *3
            row: ["1", "30", f]
            count: 1
          calls: []
          violation: null
          keys: [[[0, !bytes 'leaderboard'], {ann: "30"}]]
          persistent_keys: [[0, !bytes 'leaderboard']]
          expired_keys: []
          ports: &13 [17809, 21529, 22968, 24502, 33175, 35321, 35729, 36135, 37303, 37659, 37745, 37823, 37933, 39389, 39827, 40147, 40585, 41187, 42381, 44883, 44943, 44997]
          delay_queues: []
          has_unread_keys: false
      - plan: &19 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &20
        - &24 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &25 {slot: A, statement: *5, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &21 [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Ended: A}]
        trace: &22 [&26 [&45 {id: *6, position: 0, pauses_before: 0, is_uncontended: false}, 0], [&27 {id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 1], [&28 {id: *8, position: 1, pauses_before: 0, is_uncontended: true}, 2], &29 [{id: *9, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: []
        endings: &23 {A: *10, B: *11}
        logs: {}
        state:
          clock: {start: 1798745055.0400534, length: 0.7454841136932373}
          changes: *12
          calls: []
          violation: null
          keys: [[[0, !bytes 'leaderboard'], {ann: "30"}]]
          persistent_keys: [[0, !bytes 'leaderboard']]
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
        endings: *18
        logs: {}
        state:
          clock: {start: 1798745052.3494306, length: 1.266533374786377}
          changes: *12
          calls: []
          violation: null
          keys: [[[0, !bytes 'leaderboard'], {ann: "30"}]]
          persistent_keys: [[0, !bytes 'leaderboard']]
          expired_keys: []
          ports: *13
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *19
          fault: null
          steps: *20
          events: *21
          trace: *22
          reached: 0
          exchanges: []
          endings: *23
          logs: {}
          state:
            clock: {start: 1798745056.6309745, length: 1.0700173377990723}
            changes: *12
            calls: []
            violation: null
            keys: [[[0, !bytes 'leaderboard'], {ann: "30"}]]
            persistent_keys: [[0, !bytes 'leaderboard']]
            expired_keys: []
            ports: *13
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
          endings: *23
          logs: {}
          state:
            clock: {start: 1798745057.8174057, length: 1.2164697647094727}
            changes: *12
            calls: []
            violation: null
            keys: [[[0, !bytes 'leaderboard'], {ann: "30"}]]
            persistent_keys: [[0, !bytes 'leaderboard']]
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
          endings: *18
          logs: {}
          state:
            clock: {start: 1798745059.0877872, length: 1.4817299842834473}
            changes: *12
            calls: []
            violation: null
            keys: [[[0, !bytes 'leaderboard'], {ann: "30"}]]
            persistent_keys: [[0, !bytes 'leaderboard']]
            expired_keys: []
            ports: *13
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *19
          fault: null
          steps:
          - *24
          - &30 {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &44 {slot: B, statement: *4, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *25
          events: [{Answered: 0}, {Answered: 2}, {Ended: B}, {Answered: 1}, {Answered: 3}, {Ended: A}]
          trace: [*26, [*27, 2], [*28, 1], *29]
          reached: 0
          exchanges: []
          endings: *23
          logs: {}
          state:
            clock: {start: 1798745060.660469, length: 0.9210865497589111}
            changes: *12
            calls: []
            violation: null
            keys: [[[0, !bytes 'leaderboard'], {ann: "30"}]]
            persistent_keys: [[0, !bytes 'leaderboard']]
            expired_keys: []
            ports: *13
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
          endings: *23
          logs: {}
          state:
            clock: {start: 1798745061.6447117, length: 2.5216877460479736}
            changes: *12
            calls: []
            violation: null
            keys: [[[0, !bytes 'leaderboard'], {ann: "30"}]]
            persistent_keys: [[0, !bytes 'leaderboard']]
            expired_keys: []
            ports: *13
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
          endings: *23
          logs: {}
          state:
            clock: {start: 1798745064.2728417, length: 1.0208685398101807}
            changes: *12
            calls: []
            violation: null
            keys: [[[0, !bytes 'leaderboard'], {ann: "30"}]]
            persistent_keys: [[0, !bytes 'leaderboard']]
            expired_keys: []
            ports: *13
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *14
          fault: null
          steps:
          - *24
          - *30
          - {slot: A, statement: *4, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *31
          events: [{Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 0}, {Answered: 3}, {Ended: B}]
          trace: [&36 [*32, 1], [*33, 2], [*34, 0], *35]
          reached: 0
          exchanges: []
          endings: *18
          logs: {}
          state:
            clock: {start: 1798745065.3466837, length: 0.7798311710357666}
            changes: *12
            calls: []
            violation: null
            keys: [[[0, !bytes 'leaderboard'], {ann: "30"}]]
            persistent_keys: [[0, !bytes 'leaderboard']]
            expired_keys: []
            ports: *13
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &37 {order: [A, B], pauses: [*9], swaps_workers: false}
            fault: null
            steps: &38
            - *24
            - *30
            - {slot: A, statement: *4, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *5, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: &39 [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Answered: 3}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace: &40 [*36, [&42 {id: *6, position: 1, pauses_before: 1, is_uncontended: false}, 0], [{id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *9, position: 0, pauses_before: 1, is_uncontended: true}, 2]]
            reached: 1
            exchanges: []
            endings: *23
            logs: {}
            state:
              clock: {start: 1798745056.03277, length: 0.5390501022338867}
              changes: *12
              calls: []
              violation: null
              keys: [[[0, !bytes 'leaderboard'], {ann: "20"}]]
              persistent_keys: [[0, !bytes 'leaderboard']]
              expired_keys: []
              ports: *13
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *37
            fault: null
            steps: *38
            events: *39
            trace: *40
            reached: 1
            exchanges: []
            endings: *23
            logs: {}
            state:
              clock: {start: 1798745066.1466074, length: 1.1979384422302246}
              changes: *12
              calls: []
              violation: null
              keys: [[[0, !bytes 'leaderboard'], {ann: "20"}]]
              persistent_keys: [[0, !bytes 'leaderboard']]
              expired_keys: []
              ports: *13
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[cache, 1], {opener: *8, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*7], swaps_workers: false}
            fault: null
            steps:
            - *24
            - *30
            - {slot: B, statement: *4, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *5, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 2}, {Answered: 1}, {Answered: 3}, {Ended: A}, {Answered: 2}, {Ended: B}]
            trace: [*26, [&46 {id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 1], [{id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *7, position: 0, pauses_before: 1, is_uncontended: true}, 2]]
            reached: 1
            exchanges: []
            endings: *18
            logs: {}
            state:
              clock: {start: 1798745067.4788816, length: 1.03696870803833}
              changes: *12
              calls: []
              violation: null
              keys: [[[0, !bytes 'leaderboard'], {ann: "20"}]]
              persistent_keys: [[0, !bytes 'leaderboard']]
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
            plan: {order: [A, B], pauses: [*9, *7], swaps_workers: false}
            fault: null
            steps: *15
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Ended: A}, {Answered: 3}, {Ended: B}]
            trace: [*41, [*42, 2], [{id: *9, position: 0, pauses_before: 2, is_uncontended: false}, 1], [{id: *7, position: 1, pauses_before: 2, is_uncontended: true}, 3]]
            reached: 2
            exchanges: []
            endings: *18
            logs: {}
            state:
              clock: {start: 1798745068.5565903, length: 0.44445276260375977}
              changes: *12
              calls: []
              violation: null
              keys: [[[0, !bytes 'leaderboard'], {ann: "30"}]]
              persistent_keys: [[0, !bytes 'leaderboard']]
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
            plan: {order: [B, A], pauses: [*7, *9], swaps_workers: false}
            fault: null
            steps:
            - *43
            - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *44
            - *25
            events: [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Paused: 3}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Ended: A}]
            trace: [[*45, 1], [*46, 0], [{id: *7, position: 0, pauses_before: 2, is_uncontended: false}, 2], [{id: *9, position: 1, pauses_before: 2, is_uncontended: true}, 3]]
            reached: 2
            exchanges: []
            endings: *23
            logs: {}
            state:
              clock: {start: 1798745069.0551956, length: 0.8340115547180176}
              changes: *12
              calls: []
              violation: null
              keys: [[[0, !bytes 'leaderboard'], {ann: "30"}]]
              persistent_keys: [[0, !bytes 'leaderboard']]
              expired_keys: []
              ports: *13
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: [[cache, 1, {window_end: null, sources: {was_tried: true, traces: [], naming_table: []}, fix: Untried}]]
  unchecked: []
  independent: []
  aborted: null
