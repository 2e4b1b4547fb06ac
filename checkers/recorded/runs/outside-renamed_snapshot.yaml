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
    progress: {coverage: {run: [6, 18], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &22 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &23
        - &43 {slot: A, statement: &8 {Sql: [[UPDATE items SET is_done = true WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: &2 {Sql: [[SELECT count(*) FROM items WHERE NOT is_done, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &6 {Rows: {columns: [count], first: ["1"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: &31 {Redis: {name: SET, text: 'SET draft:1 1', arguments: [!bytes 'draft:1', [49]], keys: [[SET, !bytes 'draft:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: &10 {Redis: {name: RENAME, text: 'RENAME draft:1 open_items', arguments: [!bytes 'draft:1', !bytes 'open_items'], keys: [[RENAME, !bytes 'draft:1'], [RENAME, !bytes 'open_items']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &5 {Sql: [[UPDATE items SET is_done = true WHERE id = 2, []]]}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &32 {slot: B, statement: *2, preamble: [], session: {Sql: 6}, stage: Delivered, reply: &9 {Rows: {columns: [count], first: ["0"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &33 {slot: B, statement: &65 {Redis: {name: SET, text: 'SET draft:2 0', arguments: [!bytes 'draft:2', [48]], keys: [[SET, !bytes 'draft:2']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &34 {slot: B, statement: &7 {Redis: {name: RENAME, text: 'RENAME draft:2 open_items', arguments: [!bytes 'draft:2', !bytes 'open_items'], keys: [[RENAME, !bytes 'draft:2'], [RENAME, !bytes 'open_items']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 8}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &24 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}]
        trace: &25
        - &47 [&35 {id: &15 {actor: A, label: 1580122796, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [&36 {id: &16 {actor: A, label: 630363998, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [&37 {id: &17 {actor: A, label: 279615453, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&38 {id: &18 {actor: A, label: 1236710959, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&39 {id: &11 {actor: B, label: 1580122796, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &40 [{id: &12 {actor: B, label: 630363998, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - &41 [{id: &13 {actor: B, label: 279615453, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - &42 [{id: &14 {actor: B, label: 1236710959, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: []
        endings: &19 {A: &3 {has_succeeded: true, exit: {Code: 0}, stdout: "OK\nOK\n", stderr: ""}, B: *3}
        logs: {}
        state:
          clock: {start: 1798745144.6004765, length: 2.858483076095581}
          changes: &20
          - table: &4 {name: items, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: n, is_key: false, data_type: "", is_generated: false}, {name: is_done, is_key: false, data_type: "", is_generated: false}], quoted: public.items, is_view: false}
            row: ["1", "10", f]
            count: -1
          - table: *4
            row: ["1", "10", t]
            count: 1
          - table: *4
            row: ["2", "10", f]
            count: -1
          - table: *4
            row: ["2", "10", t]
            count: 1
          calls: []
          violation: null
          keys: [[[0, !bytes 'open_items'], "0"]]
          persistent_keys: [[0, !bytes 'open_items']]
          expired_keys: []
          ports: &21 [13318, 13499, 20558, 28929, 33347, 34725, 35469, 36077, 37303, 37347, 37851, 38729, 39337, 40175, 41017, 41353, 42467, 43423, 44153, 44841, 45155, 46489]
          delay_queues: []
          has_unread_keys: false
      - plan: &26 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &27
        - &30 {slot: B, statement: *5, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &52 {Redis: {name: SET, text: 'SET draft:2 1', arguments: [!bytes 'draft:2', [49]], keys: [[SET, !bytes 'draft:2']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *7, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *8, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &53 {slot: A, statement: *2, preamble: [], session: {Sql: 6}, stage: Delivered, reply: *9, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &54 {slot: A, statement: &82 {Redis: {name: SET, text: 'SET draft:1 0', arguments: [!bytes 'draft:1', [48]], keys: [[SET, !bytes 'draft:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &55 {slot: A, statement: *10, preamble: [], session: {Sql: 8}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &28 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}]
        trace: &29
        - &56 [&83 {id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [&57 {id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [&58 {id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&59 {id: *14, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&60 {id: *15, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &61 [{id: *16, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - &62 [{id: *17, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - &63 [{id: *18, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: []
        endings: *19
        logs: {}
        state:
          clock: {start: 1798745147.5440207, length: 4.155896186828613}
          changes: *20
          calls: []
          violation: null
          keys: [[[0, !bytes 'open_items'], "0"]]
          persistent_keys: [[0, !bytes 'open_items']]
          expired_keys: []
          ports: *21
          delay_queues: []
          has_unread_keys: false
      - plan: *22
        fault: null
        steps: *23
        events: *24
        trace: *25
        reached: 0
        exchanges: []
        endings: *19
        logs: {}
        state:
          clock: {start: 1798745140.3929374, length: 4.146313667297363}
          changes: *20
          calls: []
          violation: null
          keys: [[[0, !bytes 'open_items'], "0"]]
          persistent_keys: [[0, !bytes 'open_items']]
          expired_keys: []
          ports: *21
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *26
          fault: null
          steps: *27
          events: *28
          trace: *29
          reached: 0
          exchanges: []
          endings: *19
          logs: {}
          state:
            clock: {start: 1798745155.7115576, length: 4.043216943740845}
            changes: *20
            calls: []
            violation: null
            keys: [[[0, !bytes 'open_items'], "0"]]
            persistent_keys: [[0, !bytes 'open_items']]
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *22
          fault: null
          steps: *23
          events: *24
          trace: *25
          reached: 0
          exchanges: []
          endings: *19
          logs: {}
          state:
            clock: {start: 1798745159.9128916, length: 5.006388425827026}
            changes: *20
            calls: []
            violation: null
            keys: [[[0, !bytes 'open_items'], "0"]]
            persistent_keys: [[0, !bytes 'open_items']]
            expired_keys: []
            ports: *21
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
          endings: *19
          logs: {}
          state:
            clock: {start: 1798745165.0174563, length: 3.134730100631714}
            changes: *20
            calls: []
            violation: null
            keys: [[[0, !bytes 'open_items'], "0"]]
            persistent_keys: [[0, !bytes 'open_items']]
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *22
          fault: null
          steps: &70
          - *30
          - &51 {slot: A, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &44 {slot: A, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *6, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &45 {slot: A, statement: *31, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - &46 {slot: A, statement: *10, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *32
          - *33
          - *34
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 0}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}]
          trace:
          - &71 [*35, 1]
          - &48 [*36, 2]
          - &49 [*37, 3]
          - &50 [*38, 4]
          - [*39, 0]
          - *40
          - *41
          - *42
          reached: 0
          exchanges: []
          endings: *19
          logs: {}
          state:
            clock: {start: 1798745168.285759, length: 2.5604381561279297}
            changes: *20
            calls: []
            violation: null
            keys: [[[0, !bytes 'open_items'], "0"]]
            persistent_keys: [[0, !bytes 'open_items']]
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *22
          fault: null
          steps: *23
          events: *24
          trace: *25
          reached: 0
          exchanges: []
          endings: *19
          logs: {}
          state:
            clock: {start: 1798745170.9715743, length: 5.480332851409912}
            changes: *20
            calls: []
            violation: null
            keys: [[[0, !bytes 'open_items'], "0"]]
            persistent_keys: [[0, !bytes 'open_items']]
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *22
          fault: null
          steps:
          - *43
          - &64 {slot: B, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *44
          - *45
          - *46
          - *32
          - *33
          - *34
          events: [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 1}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}]
          trace:
          - *47
          - *48
          - *49
          - *50
          - [*39, 1]
          - *40
          - *41
          - *42
          reached: 0
          exchanges: []
          endings: *19
          logs: {}
          state:
            clock: {start: 1798745176.5636232, length: 3.1648075580596924}
            changes: *20
            calls: []
            violation: null
            keys: [[[0, !bytes 'open_items'], "0"]]
            persistent_keys: [[0, !bytes 'open_items']]
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *26
          fault: null
          steps:
          - *30
          - *51
          - &80 {slot: B, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *6, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &81 {slot: B, statement: *52, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *7, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *53
          - *54
          - *55
          events: [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 1}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}]
          trace:
          - *56
          - &84 [*57, 2]
          - [*58, 3]
          - [*59, 4]
          - [*60, 1]
          - *61
          - *62
          - *63
          reached: 0
          exchanges: []
          endings: *19
          logs: {}
          state:
            clock: {start: 1798745179.8362842, length: 3.1997838020324707}
            changes: *20
            calls: []
            violation: null
            keys: [[[0, !bytes 'open_items'], "0"]]
            persistent_keys: [[0, !bytes 'open_items']]
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &66 {order: [A, B], pauses: [*17], swaps_workers: false}
            fault: null
            steps: &67
            - *43
            - *64
            - *44
            - *45
            - {slot: B, statement: *2, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *9, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *65, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *7, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *55
            events: &68 [{Answered: 0}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 3}, {Answered: 7}, {Ended: A}]
            trace: &69
            - *47
            - *48
            - [&72 {id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 1]
            - [&73 {id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&74 {id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&75 {id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [&78 {id: *17, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            - &79 [&76 {id: *18, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: []
            endings: *19
            logs: {}
            state:
              clock: {start: 1798745152.3794768, length: 3.2587761878967285}
              changes: *20
              calls: []
              violation: null
              keys: [[[0, !bytes 'open_items'], "1"]]
              persistent_keys: [[0, !bytes 'open_items']]
              expired_keys: []
              ports: *21
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *66
            fault: null
            steps: *67
            events: *68
            trace: *69
            reached: 1
            exchanges: []
            endings: *19
            logs: {}
            state:
              clock: {start: 1798745183.1414287, length: 3.1964704990386963}
              changes: *20
              calls: []
              violation: null
              keys: [[[0, !bytes 'open_items'], "1"]]
              persistent_keys: [[0, !bytes 'open_items']]
              expired_keys: []
              ports: *21
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[cache, 1], {opener: *16, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*18], swaps_workers: false}
            fault: null
            steps: *70
            events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {Answered: 0}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 4}, {Ended: A}]
            trace:
            - *71
            - *48
            - *49
            - &77 [*72, 0]
            - [*73, 5]
            - [*74, 6]
            - [*75, 7]
            - [*76, 4]
            reached: 1
            exchanges: []
            endings: *19
            logs: {}
            state:
              clock: {start: 1798745191.0684848, length: 3.0737996101379395}
              changes: *20
              calls: []
              violation: null
              keys: [[[0, !bytes 'open_items'], "1"]]
              persistent_keys: [[0, !bytes 'open_items']]
              expired_keys: []
              ports: *21
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*16], swaps_workers: false}
            fault: null
            steps:
            - *30
            - *51
            - {slot: A, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *9, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *2, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *9, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *65, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *7, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *54
            - *55
            events: [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 2}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace:
            - *71
            - *77
            - [*73, 3]
            - [*74, 4]
            - [*75, 5]
            - [{id: *16, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [*78, 6]
            - *79
            reached: 1
            exchanges: []
            endings: *19
            logs: {}
            state:
              clock: {start: 1798745194.253766, length: 3.534555196762085}
              changes: *20
              calls: []
              violation: null
              keys: [[[0, !bytes 'open_items'], "0"]]
              persistent_keys: [[0, !bytes 'open_items']]
              expired_keys: []
              ports: *21
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 10
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*13], swaps_workers: false}
            fault: null
            steps:
            - *43
            - *64
            - *80
            - *81
            - {slot: A, statement: *2, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *9, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *82, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *10, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *34
            events: [{Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 0}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}, {Answered: 3}, {Answered: 7}, {Ended: B}]
            trace:
            - [*83, 1]
            - *84
            - [&85 {id: *15, position: 1, pauses_before: 1, is_uncontended: false}, 0]
            - [&86 {id: *16, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&87 {id: *17, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&88 {id: *18, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [&89 {id: *13, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            - &90 [{id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: []
            endings: *19
            logs: {}
            state:
              clock: {start: 1798745197.8718233, length: 2.882601499557495}
              changes: *20
              calls: []
              violation: null
              keys: [[[0, !bytes 'open_items'], "1"]]
              persistent_keys: [[0, !bytes 'open_items']]
              expired_keys: []
              ports: *21
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*12], swaps_workers: false}
            fault: null
            steps:
            - *30
            - *51
            - {slot: B, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *9, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *2, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *9, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *82, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *10, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *33
            - *34
            events: [{Answered: 0}, {Paused: 2}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 2}, {Answered: 6}, {Answered: 7}, {Ended: B}]
            trace:
            - *56
            - [*85, 1]
            - [*86, 3]
            - [*87, 4]
            - [*88, 5]
            - [{id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [*89, 6]
            - *90
            reached: 1
            exchanges: []
            endings: *19
            logs: {}
            state:
              clock: {start: 1798745204.7162895, length: 4.062878847122192}
              changes: *20
              calls: []
              violation: null
              keys: [[[0, !bytes 'open_items'], "0"]]
              persistent_keys: [[0, !bytes 'open_items']]
              expired_keys: []
              ports: *21
              delay_queues: []
              has_unread_keys: false
          number: 6
          replays: []
          controls: []
          has_late_job: false
          count: 10
    follow_ups: [[cache, 1, {window_end: null, sources: {was_tried: true, traces: [], naming_table: []}, fix: Untried}]]
  unchecked: []
  independent: []
  aborted: null
