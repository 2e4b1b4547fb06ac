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
      - plan: &20 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &21
        - &25 {slot: A, statement: &7 {Sql: [[INSERT INTO events VALUES ('edit 1'), []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &79 {slot: A, statement: &8 {Redis: {name: SET, text: 'SET price:amount 10', arguments: [!bytes 'price:amount', [49, 48]], keys: [[SET, !bytes 'price:amount']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: &9 {Redis: {name: SET, text: 'SET price:currency USD', arguments: [!bytes 'price:currency', !bytes 'USD'], keys: [[SET, !bytes 'price:currency']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &4 {Sql: [[INSERT INTO events VALUES ('edit 2'), []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &35 {slot: B, statement: &5 {Redis: {name: SET, text: 'SET price:amount 1500', arguments: [!bytes 'price:amount', !bytes "1500"], keys: [[SET, !bytes 'price:amount']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &36 {slot: B, statement: &6 {Redis: {name: SET, text: 'SET price:currency JPY', arguments: [!bytes 'price:currency', !bytes 'JPY'], keys: [[SET, !bytes 'price:currency']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &22 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &23
        - &27 [&37 {id: &13 {actor: A, label: 3277973745, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [&38 {id: &14 {actor: A, label: 3859558923, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [&39 {id: &15 {actor: A, label: 1152085780, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&40 {id: &10 {actor: B, label: 3277973745, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - &41 [{id: &11 {actor: B, label: 3859558923, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &42 [{id: &12 {actor: B, label: 1152085780, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: []
        endings: &16 {A: &2 {has_succeeded: true, exit: {Code: 0}, stdout: "OK\nOK\n", stderr: ""}, B: *2}
        logs: {}
        state:
          clock: {start: 1798745045.5290678, length: 1.0260279178619385}
          changes: &17 [{table: &3 {name: events, columns: [{name: name, is_key: false, data_type: "", is_generated: false}], quoted: public.events, is_view: false}, row: [edit 1], count: 1}, {table: *3, row: [edit 2], count: 1}]
          calls: []
          violation: null
          keys: &24 [[[0, !bytes 'price:amount'], "1500"], [[0, !bytes 'price:currency'], JPY]]
          persistent_keys: &18 [[0, !bytes 'price:amount'], [0, !bytes 'price:currency']]
          expired_keys: []
          ports: &19 [14433, 16399, 23817, 26812, 32801, 33041, 33081, 33093, 33317, 33805, 34697, 35235, 35343, 36233, 40813, 40951, 42855, 43709, 44055, 44079, 45741, 45857]
          delay_queues: []
          has_unread_keys: false
      - plan: &29 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &30
        - &33 {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *6, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *7, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &47 {slot: A, statement: *8, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &26 {slot: A, statement: *9, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &31 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace: &32
        - &73 [&48 {id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &74 [&49 {id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [&50 {id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&51 {id: *13, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - &52 [{id: *14, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &53 [{id: *15, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: []
        endings: *16
        logs: {}
        state:
          clock: {start: 1798745046.582466, length: 1.1228182315826416}
          changes: *17
          calls: []
          violation: null
          keys: &28 [[[0, !bytes 'price:amount'], "10"], [[0, !bytes 'price:currency'], USD]]
          persistent_keys: *18
          expired_keys: []
          ports: *19
          delay_queues: []
          has_unread_keys: false
      - plan: *20
        fault: null
        steps: *21
        events: *22
        trace: *23
        reached: 0
        exchanges: []
        endings: *16
        logs: {}
        state:
          clock: {start: 1798745044.5539863, length: 0.9112768173217773}
          changes: *17
          calls: []
          violation: null
          keys: *24
          persistent_keys: *18
          expired_keys: []
          ports: *19
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*14], swaps_workers: false}
            fault: null
            steps:
            - *25
            - &43 {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &34 {slot: A, statement: *8, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - &80 {slot: B, statement: *5, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - &81 {slot: B, statement: *6, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *26
            events: [{Answered: 0}, {Paused: 2}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 2}, {Answered: 5}, {Ended: A}]
            trace:
            - *27
            - [&56 {id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 1]
            - &82 [&57 {id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&58 {id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [&59 {id: *15, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: []
            endings: *16
            logs: {}
            state:
              clock: {start: 1798745048.087592, length: 0.9522485733032227}
              changes: *17
              calls: []
              violation: null
              keys: *28
              persistent_keys: *18
              expired_keys: []
              ports: *19
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 4
      - Reference:
          plan: *29
          fault: null
          steps: *30
          events: *31
          trace: *32
          reached: 0
          exchanges: []
          endings: *16
          logs: {}
          state:
            clock: {start: 1798745050.01933, length: 1.3485701084136963}
            changes: *17
            calls: []
            violation: null
            keys: *28
            persistent_keys: *18
            expired_keys: []
            ports: *19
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
          endings: *16
          logs: {}
          state:
            clock: {start: 1798745051.4200876, length: 0.9878120422363281}
            changes: *17
            calls: []
            violation: null
            keys: *24
            persistent_keys: *18
            expired_keys: []
            ports: *19
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *29
          fault: null
          steps: *30
          events: *31
          trace: *32
          reached: 0
          exchanges: []
          endings: *16
          logs: {}
          state:
            clock: {start: 1798745052.503646, length: 1.3362598419189453}
            changes: *17
            calls: []
            violation: null
            keys: *28
            persistent_keys: *18
            expired_keys: []
            ports: *19
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *20
          fault: null
          steps: &54
          - *33
          - {slot: A, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *34
          - &44 {slot: A, statement: *9, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *35
          - *36
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 0}, {Answered: 4}, {Answered: 5}, {Ended: B}]
          trace:
          - &55 [*37, 1]
          - &45 [*38, 2]
          - &46 [*39, 3]
          - [*40, 0]
          - *41
          - *42
          reached: 0
          exchanges: []
          endings: *16
          logs: {}
          state:
            clock: {start: 1798745053.8907318, length: 1.1428914070129395}
            changes: *17
            calls: []
            violation: null
            keys: *24
            persistent_keys: *18
            expired_keys: []
            ports: *19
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
          endings: *16
          logs: {}
          state:
            clock: {start: 1798745055.1052175, length: 2.293193817138672}
            changes: *17
            calls: []
            violation: null
            keys: *24
            persistent_keys: *18
            expired_keys: []
            ports: *19
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *20
          fault: null
          steps:
          - *25
          - *43
          - *34
          - *44
          - *35
          - *36
          events: [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Ended: B}]
          trace:
          - *27
          - *45
          - *46
          - [*40, 1]
          - *41
          - *42
          reached: 0
          exchanges: []
          endings: *16
          logs: {}
          state:
            clock: {start: 1798745057.4622223, length: 0.8102712631225586}
            changes: *17
            calls: []
            violation: null
            keys: *24
            persistent_keys: *18
            expired_keys: []
            ports: *19
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *29
          fault: null
          steps: &66
          - *25
          - *43
          - &64 {slot: B, statement: *5, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *6, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *47
          - *26
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 0}, {Answered: 4}, {Answered: 5}, {Ended: A}]
          trace:
          - &65 [*48, 1]
          - &67 [*49, 2]
          - [*50, 3]
          - [*51, 0]
          - *52
          - *53
          reached: 0
          exchanges: []
          endings: *16
          logs: {}
          state:
            clock: {start: 1798745058.3595853, length: 0.8715486526489258}
            changes: *17
            calls: []
            violation: null
            keys: *28
            persistent_keys: *18
            expired_keys: []
            ports: *19
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &60 {order: [A, B], pauses: [*15], swaps_workers: false}
            fault: null
            steps: *54
            events: &61 [{Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 0}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 3}, {Ended: A}]
            trace: &62
            - *55
            - *45
            - [*56, 0]
            - [*57, 4]
            - [*58, 5]
            - [*59, 3]
            reached: 1
            exchanges: []
            endings: *16
            logs: {}
            state:
              clock: {start: 1798745049.1123104, length: 0.85650634765625}
              changes: *17
              calls: []
              violation: null
              keys: &63 [[[0, !bytes 'price:amount'], "1500"], [[0, !bytes 'price:currency'], USD]]
              persistent_keys: *18
              expired_keys: []
              ports: *19
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays:
          - plan: *60
            fault: null
            steps: *54
            events: *61
            trace: *62
            reached: 1
            exchanges: []
            endings: *16
            logs: {}
            state:
              clock: {start: 1798745059.3109808, length: 0.9476795196533203}
              changes: *17
              calls: []
              violation: null
              keys: *63
              persistent_keys: *18
              expired_keys: []
              ports: *19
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
            steps: &83
            - *25
            - *43
            - *64
            - {slot: A, statement: *8, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *9, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *36
            events: [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 2}, {Answered: 5}, {Ended: B}]
            trace:
            - *65
            - &68 [&75 {id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 0]
            - &84 [&69 {id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&70 {id: *15, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [&71 {id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: []
            endings: *16
            logs: {}
            state:
              clock: {start: 1798745060.3510504, length: 1.0268378257751465}
              changes: *17
              calls: []
              violation: null
              keys: *24
              persistent_keys: *18
              expired_keys: []
              ports: *19
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 4
      - Reference:
          plan: *20
          fault: null
          steps: *21
          events: *22
          trace: *23
          reached: 0
          exchanges: []
          endings: *16
          logs: {}
          state:
            clock: {start: 1798745062.4224389, length: 0.5743966102600098}
            changes: *17
            calls: []
            violation: null
            keys: *24
            persistent_keys: *18
            expired_keys: []
            ports: *19
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *29
          fault: null
          steps: *30
          events: *31
          trace: *32
          reached: 0
          exchanges: []
          endings: *16
          logs: {}
          state:
            clock: {start: 1798745063.0280454, length: 1.3852927684783936}
            changes: *17
            calls: []
            violation: null
            keys: *28
            persistent_keys: *18
            expired_keys: []
            ports: *19
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &72 {order: [B, A], pauses: [*12], swaps_workers: false}
            fault: null
            steps: *66
            events: [{Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 0}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 3}, {Ended: B}]
            trace:
            - *65
            - *67
            - *68
            - &76 [*69, 4]
            - &77 [*70, 5]
            - [*71, 3]
            reached: 1
            exchanges: []
            endings: *16
            logs: {}
            state:
              clock: {start: 1798745061.4884038, length: 0.8712456226348877}
              changes: *17
              calls: []
              violation: null
              keys: &78 [[[0, !bytes 'price:amount'], "10"], [[0, !bytes 'price:currency'], JPY]]
              persistent_keys: *18
              expired_keys: []
              ports: *19
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays:
          - plan: *72
            fault: null
            steps: *30
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 2}, {Ended: B}]
            trace:
            - *73
            - *74
            - [*75, 3]
            - *76
            - *77
            - [*71, 2]
            reached: 1
            exchanges: []
            endings: *16
            logs: {}
            state:
              clock: {start: 1798745064.5556073, length: 1.008833885192871}
              changes: *17
              calls: []
              violation: null
              keys: *78
              persistent_keys: *18
              expired_keys: []
              ports: *19
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[cache, 4], {opener: *11, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*14, *12], swaps_workers: false}
            fault: null
            steps:
            - *25
            - *79
            - {slot: B, statement: *4, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *80
            - *81
            - *26
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {Answered: 1}, {Answered: 5}, {Ended: A}, {Answered: 4}, {Ended: B}]
            trace:
            - *27
            - [*56, 2]
            - *82
            - [{id: *14, position: 0, pauses_before: 2, is_uncontended: false}, 1]
            - [{id: *15, position: 0, pauses_before: 2, is_uncontended: false}, 5]
            - [{id: *12, position: 1, pauses_before: 2, is_uncontended: true}, 4]
            reached: 2
            exchanges: []
            endings: *16
            logs: {}
            state:
              clock: {start: 1798745067.9075553, length: 0.9951441287994385}
              changes: *17
              calls: []
              violation: null
              keys: *78
              persistent_keys: *18
              expired_keys: []
              ports: *19
              delay_queues: []
              has_unread_keys: false
          number: 7
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*11, *15], swaps_workers: false}
            fault: null
            steps: *83
            events: [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Answered: 3}, {Paused: 4}, {Answered: 2}, {Answered: 5}, {Ended: B}, {Answered: 4}, {Ended: A}]
            trace:
            - *65
            - *68
            - *84
            - [{id: *11, position: 0, pauses_before: 2, is_uncontended: false}, 2]
            - [{id: *12, position: 0, pauses_before: 2, is_uncontended: false}, 5]
            - [{id: *15, position: 1, pauses_before: 2, is_uncontended: true}, 4]
            reached: 2
            exchanges: []
            endings: *16
            logs: {}
            state:
              clock: {start: 1798745071.6587834, length: 0.9111618995666504}
              changes: *17
              calls: []
              violation: null
              keys: *63
              persistent_keys: *18
              expired_keys: []
              ports: *19
              delay_queues: []
              has_unread_keys: false
          number: 11
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: [[cache, 2, &85 {window_end: null, sources: {was_tried: true, traces: [], naming_table: []}, fix: Untried}], [cache, 4, *85]]
  unchecked: []
  independent: []
  aborted: null
