Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, bottleneck: null, refusals: null}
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
        - &28 {slot: A, statement: &1 {Sql: [[SELECT n + 1 FROM items WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &7 {Rows: {columns: ["?column?"], first: ["11"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: &2 {Sql: [[UPDATE items SET n = n + 1 WHERE id = 1, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &3 {Written: {matched: 1, changed: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: &8 {Redis: {name: EXEC, text: MULTI; PUBLISH shop 11; PUBLISH mail sold; EXEC, arguments: [!bytes 'shop', [49, 49], !bytes 'mail', !bytes 'sold'], keys: &4 [[PUBLISH, !bytes 'shop'], [PUBLISH, !bytes 'mail']], script_hash: null, parts: [PUBLISH, PUBLISH]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0 0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [], session: {Sql: 4}, stage: Delivered, reply: &9 {Rows: {columns: ["?column?"], first: ["12"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &29 {slot: B, statement: *2, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &30 {slot: B, statement: &10 {Redis: {name: EXEC, text: MULTI; PUBLISH shop 12; PUBLISH mail sold; EXEC, arguments: [!bytes 'shop', [49, 50], !bytes 'mail', !bytes 'sold'], keys: *4, script_hash: null, parts: [PUBLISH, PUBLISH]}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "0 0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &22 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &23
        - &31 [&50 {id: &14 {actor: A, label: 299664201, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [&32 {id: &15 {actor: A, label: 4062648547, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [&33 {id: &16 {actor: A, label: 2463815763, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&34 {id: &11 {actor: B, label: 299664201, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - &35 [{id: &12 {actor: B, label: 4062648547, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &36 [{id: &13 {actor: B, label: 2463815763, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: []
        endings: &17 {A: &5 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: *5}
        logs: {}
        state:
          clock: {start: 1799460626.9175072, length: 4.020081996917725}
          changes: &18
          - table: &6 {name: items, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: n, is_key: false, data_type: "", is_generated: false}, {name: is_done, is_key: false, data_type: "", is_generated: false}], quoted: public.items, is_view: false}
            row: ["1", "10", f]
            count: -1
          - table: *6
            row: ["1", "12", f]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &19 [16330, 19902, 20451, 27223, 33655, 35231, 35977, 36091, 36403, 36813, 40131, 40431, 40537, 41131, 41745, 42105, 42509, 43291, 43875, 44367, 44717, 46445]
          delay_queues: []
          has_unread_keys: false
      - plan: &24 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &25
        - &40 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *7, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *8, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0 0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *9, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &41 {slot: A, statement: *2, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &42 {slot: A, statement: *10, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "0 0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &26 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace: &27
        - &43 [&65 {id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [&44 {id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [&45 {id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&46 {id: *14, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - &47 [{id: *15, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &48 [{id: *16, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: []
        endings: *17
        logs: {}
        state:
          clock: {start: 1799460631.0031934, length: 2.0492024421691895}
          changes: *18
          calls: []
          violation: null
          keys: []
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
        endings: *17
        logs: {}
        state:
          clock: {start: 1799460620.5245245, length: 6.075675964355469}
          changes: *18
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *19
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *24
          fault: null
          steps: *25
          events: *26
          trace: *27
          reached: 0
          exchanges: []
          endings: *17
          logs: {}
          state:
            clock: {start: 1799460635.215446, length: 1.436734676361084}
            changes: *18
            calls: []
            violation: null
            keys: []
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
          endings: *17
          logs: {}
          state:
            clock: {start: 1799460636.7629812, length: 1.0420417785644531}
            changes: *18
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *19
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *24
          fault: null
          steps: *25
          events: *26
          trace: *27
          reached: 0
          exchanges: []
          endings: *17
          logs: {}
          state:
            clock: {start: 1799460637.8372445, length: 1.1379072666168213}
            changes: *18
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *19
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *20
          fault: null
          steps: &37
          - *28
          - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *9, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &49 {slot: A, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &56 {slot: A, statement: *8, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "0 0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *29
          - *30
          events: &38 [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Ended: B}]
          trace: &39
          - *31
          - &58 [*32, 2]
          - [*33, 3]
          - [*34, 1]
          - *35
          - *36
          reached: 0
          exchanges: []
          endings: *17
          logs: {}
          state:
            clock: {start: 1799460639.005411, length: 0.6899411678314209}
            changes: *18
            calls: []
            violation: null
            keys: []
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
          endings: *17
          logs: {}
          state:
            clock: {start: 1799460639.715526, length: 1.7995457649230957}
            changes: *18
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *19
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *20
          fault: null
          steps: *37
          events: *38
          trace: *39
          reached: 0
          exchanges: []
          endings: *17
          logs: {}
          state:
            clock: {start: 1799460641.5382118, length: 0.7404336929321289}
            changes: *18
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *19
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *24
          fault: null
          steps:
          - *40
          - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *9, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &63 {slot: B, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &64 {slot: B, statement: *8, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "0 0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *41
          - *42
          events: [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Ended: A}]
          trace:
          - *43
          - &66 [*44, 2]
          - [*45, 3]
          - [*46, 1]
          - *47
          - *48
          reached: 0
          exchanges: []
          endings: *17
          logs: {}
          state:
            clock: {start: 1799460642.3007057, length: 0.7001826763153076}
            changes: *18
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *19
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &51 {order: [A, B], pauses: [*15], swaps_workers: false}
            fault: null
            steps: &52
            - *40
            - &55 {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *49
            - &71 {slot: B, statement: *2, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *8, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "0 0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *8, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "0 0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: &53 [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 2}, {Answered: 5}, {Ended: A}]
            trace: &54
            - &57 [*50, 1]
            - &59 [{id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 0]
            - [&60 {id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&61 {id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *15, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [&62 {id: *16, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: []
            endings: *17
            logs: {}
            state:
              clock: {start: 1799460633.4883025, length: 1.6671435832977295}
              changes: *18
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *19
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *51
            fault: null
            steps: *52
            events: *53
            trace: *54
            reached: 1
            exchanges: []
            endings: *17
            logs: {}
            state:
              clock: {start: 1799460643.040817, length: 0.9353806972503662}
              changes: *18
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *19
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[duplicate, 1], {opener: *14, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*16], swaps_workers: false}
            fault: null
            steps:
            - {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *9, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *55
            - *49
            - *56
            - *29
            - *30
            events: [{Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 0}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 3}, {Ended: A}]
            trace:
            - *57
            - *58
            - *59
            - [*60, 4]
            - [*61, 5]
            - [*62, 3]
            reached: 1
            exchanges: []
            endings: *17
            logs: {}
            state:
              clock: {start: 1799460644.01154, length: 0.5920391082763672}
              changes: *18
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *19
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 3
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*12], swaps_workers: false}
            fault: null
            steps:
            - *40
            - *55
            - *63
            - {slot: A, statement: *2, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *3, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &72 {slot: A, statement: *8, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "0 0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &73 {slot: B, statement: *8, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "0 0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 2}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 2}, {Answered: 5}, {Ended: B}]
            trace:
            - *43
            - [&67 {id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 1]
            - [&68 {id: *15, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&69 {id: *16, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [&70 {id: *13, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: []
            endings: *17
            logs: {}
            state:
              clock: {start: 1799460644.6224597, length: 0.6210346221923828}
              changes: *18
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *19
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 3
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*13], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *9, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *63
            - *64
            - *41
            - *42
            events: [{Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 0}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 3}, {Ended: B}]
            trace:
            - [*65, 1]
            - *66
            - [*67, 0]
            - [*68, 4]
            - [*69, 5]
            - [*70, 3]
            reached: 1
            exchanges: []
            endings: *17
            logs: {}
            state:
              clock: {start: 1799460645.2785697, length: 0.8896045684814453}
              changes: *18
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *19
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 3
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*15, *12], swaps_workers: false}
            fault: null
            steps:
            - *40
            - *55
            - *49
            - *71
            - *72
            - *73
            events: [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Paused: 3}, {Answered: 2}, {Answered: 4}, {Ended: A}, {Answered: 3}, {Answered: 5}, {Ended: B}]
            trace:
            - *57
            - *59
            - [{id: *15, position: 0, pauses_before: 2, is_uncontended: false}, 2]
            - [{id: *16, position: 0, pauses_before: 2, is_uncontended: false}, 4]
            - [{id: *12, position: 1, pauses_before: 2, is_uncontended: true}, 3]
            - [{id: *13, position: 1, pauses_before: 2, is_uncontended: true}, 5]
            reached: 2
            exchanges: []
            endings: *17
            logs: {}
            state:
              clock: {start: 1799460646.2112365, length: 0.644688606262207}
              changes: *18
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *19
              delay_queues: []
              has_unread_keys: false
          number: 5
          replays: []
          controls: []
          has_late_job: false
          count: 2
    follow_ups: [[duplicate, 1, {window_end: null, sources: {was_tried: true, traces: [], naming_table: []}, fix: Untried}]]
  unchecked: []
  independent: []
  aborted: null
