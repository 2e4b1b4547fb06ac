Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, refusals: null}
  catalog: {tables: [bookings, codes, events, items, senders], indirect: [event_count, has_room], routines: [has_room], committing: [], compound: [], notifying: [], triggered: [bookings], deferred: {}, cascading: [], neighbours: {}, is_mutable: false}
  pairs:
  - cast: [null, false]
    progress: {coverage: {run: [6, 18], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    evidence:
      serial:
      - plan: &22 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &23
        - &59 {slot: A, statement: &8 {Sql: [[UPDATE items SET is_done = true WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: &2 {Sql: [[SELECT count(*) FROM items WHERE NOT is_done, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &6 {Rows: {columns: [count], first: ["1"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: &31 {Redis: {name: SET, text: 'SET draft:1 1', arguments: [!bytes 'draft:1', [49]], keys: [[SET, !bytes 'draft:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: &10 {Redis: {name: RENAME, text: 'RENAME draft:1 open_items', arguments: [!bytes 'draft:1', !bytes 'open_items'], keys: [[RENAME, !bytes 'draft:1'], [RENAME, !bytes 'open_items']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &5 {Sql: [[UPDATE items SET is_done = true WHERE id = 2, []]]}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &32 {slot: B, statement: *2, preamble: [], session: {Sql: 6}, stage: Delivered, reply: &9 {Rows: {columns: [count], first: ["0"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &33 {slot: B, statement: &62 {Redis: {name: SET, text: 'SET draft:2 0', arguments: [!bytes 'draft:2', [48]], keys: [[SET, !bytes 'draft:2']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &34 {slot: B, statement: &7 {Redis: {name: RENAME, text: 'RENAME draft:2 open_items', arguments: [!bytes 'draft:2', !bytes 'open_items'], keys: [[RENAME, !bytes 'draft:2'], [RENAME, !bytes 'open_items']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 8}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &24 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}]
        trace: &25
        - &63 [&35 {id: &15 {actor: A, label: 1580122796, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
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
          clock: {start: 1798602408.8629138, length: 1.5801327228546143}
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
          expired_keys: []
          ports: &21 [15568, 25083, 26085, 29575, 34377, 35329, 36295, 36975, 38447, 38453, 39119, 39473, 39891, 41773, 41829, 42235, 42361, 42397, 42501, 43993, 44701, 45177]
          delay_queues: []
          has_unread_keys: false
      - plan: &26 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &27
        - &30 {slot: B, statement: *5, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &47 {Redis: {name: SET, text: 'SET draft:2 1', arguments: [!bytes 'draft:2', [49]], keys: [[SET, !bytes 'draft:2']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *7, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *8, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &48 {slot: A, statement: *2, preamble: [], session: {Sql: 6}, stage: Delivered, reply: *9, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &49 {slot: A, statement: &78 {Redis: {name: SET, text: 'SET draft:1 0', arguments: [!bytes 'draft:1', [48]], keys: [[SET, !bytes 'draft:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &50 {slot: A, statement: *10, preamble: [], session: {Sql: 8}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &28 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}]
        trace: &29
        - &51 [&89 {id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [&52 {id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [&53 {id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&54 {id: *14, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&55 {id: *15, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &56 [{id: *16, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - &57 [{id: *17, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - &58 [{id: *18, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: []
        endings: *19
        logs: {}
        state:
          clock: {start: 1798602410.4707272, length: 1.6686501502990723}
          changes: *20
          calls: []
          violation: null
          keys: [[[0, !bytes 'open_items'], "0"]]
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
          clock: {start: 1798602407.6311855, length: 1.1617951393127441}
          changes: *20
          calls: []
          violation: null
          keys: [[[0, !bytes 'open_items'], "0"]]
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
            clock: {start: 1798602414.4233644, length: 2.9479219913482666}
            changes: *20
            calls: []
            violation: null
            keys: [[[0, !bytes 'open_items'], "0"]]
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
            clock: {start: 1798602417.4639902, length: 2.6631839275360107}
            changes: *20
            calls: []
            violation: null
            keys: [[[0, !bytes 'open_items'], "0"]]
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
            clock: {start: 1798602420.2260268, length: 3.0257294178009033}
            changes: *20
            calls: []
            violation: null
            keys: [[[0, !bytes 'open_items'], "0"]]
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *22
          fault: null
          steps: &43
          - *30
          - &46 {slot: A, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &60 {slot: A, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *6, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &61 {slot: A, statement: *31, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &81 {slot: A, statement: *10, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *32
          - *33
          - *34
          events: &44 [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 0}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}]
          trace: &45
          - &69 [*35, 1]
          - &64 [*36, 2]
          - &82 [*37, 3]
          - [*38, 4]
          - [*39, 0]
          - *40
          - *41
          - *42
          reached: 0
          exchanges: []
          endings: *19
          logs: {}
          state:
            clock: {start: 1798602423.319699, length: 2.3994300365448}
            changes: *20
            calls: []
            violation: null
            keys: [[[0, !bytes 'open_items'], "0"]]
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
            clock: {start: 1798602425.8148162, length: 3.886892080307007}
            changes: *20
            calls: []
            violation: null
            keys: [[[0, !bytes 'open_items'], "0"]]
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *22
          fault: null
          steps: *43
          events: *44
          trace: *45
          reached: 0
          exchanges: []
          endings: *19
          logs: {}
          state:
            clock: {start: 1798602429.7628856, length: 1.840813159942627}
            changes: *20
            calls: []
            violation: null
            keys: [[[0, !bytes 'open_items'], "0"]]
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *26
          fault: null
          steps:
          - *30
          - *46
          - &76 {slot: B, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *6, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &77 {slot: B, statement: *47, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *7, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *48
          - *49
          - *50
          events: [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 1}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}]
          trace:
          - *51
          - &79 [*52, 2]
          - [*53, 3]
          - [*54, 4]
          - [*55, 1]
          - *56
          - *57
          - *58
          reached: 0
          exchanges: []
          endings: *19
          logs: {}
          state:
            clock: {start: 1798602431.6702423, length: 2.231997489929199}
            changes: *20
            calls: []
            violation: null
            keys: [[[0, !bytes 'open_items'], "0"]]
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &65 {order: [A, B], pauses: [*17], swaps_workers: false}
            fault: null
            steps:
            - *59
            - &80 {slot: B, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *60
            - *61
            - &66 {slot: B, statement: *2, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *9, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &67 {slot: B, statement: *62, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &68 {slot: B, statement: *7, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *50
            events: [{Answered: 0}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 3}, {Answered: 7}, {Ended: A}]
            trace:
            - *63
            - *64
            - &83 [&70 {id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 1]
            - &71 [&84 {id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - &72 [&85 {id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - &73 [&86 {id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - &74 [&88 {id: *17, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            - &75 [&87 {id: *18, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: []
            endings: *19
            logs: {}
            state:
              clock: {start: 1798602412.7464209, length: 1.5917565822601318}
              changes: *20
              calls: []
              violation: null
              keys: [[[0, !bytes 'open_items'], "1"]]
              expired_keys: []
              ports: *21
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *65
            fault: null
            steps:
            - *30
            - *46
            - *60
            - *61
            - *66
            - *67
            - *68
            - *50
            events: [{Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 0}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 3}, {Answered: 7}, {Ended: A}]
            trace:
            - *69
            - *64
            - [*70, 0]
            - *71
            - *72
            - *73
            - *74
            - *75
            reached: 1
            exchanges: []
            endings: *19
            logs: {}
            state:
              clock: {start: 1798602433.977566, length: 2.3834781646728516}
              changes: *20
              calls: []
              violation: null
              keys: [[[0, !bytes 'open_items'], "1"]]
              expired_keys: []
              ports: *21
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*13], swaps_workers: false}
            fault: null
            steps:
            - *30
            - *46
            - *76
            - *77
            - {slot: A, statement: *2, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *9, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *78, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *10, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *34
            events: [{Answered: 0}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}, {Answered: 3}, {Answered: 7}, {Ended: B}]
            trace:
            - *51
            - *79
            - [&90 {id: *15, position: 1, pauses_before: 1, is_uncontended: false}, 1]
            - [&91 {id: *16, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&92 {id: *17, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&93 {id: *18, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [&94 {id: *13, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            - &95 [{id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: []
            endings: *19
            logs: {}
            state:
              clock: {start: 1798602436.47079, length: 1.9446585178375244}
              changes: *20
              calls: []
              violation: null
              keys: [[[0, !bytes 'open_items'], "1"]]
              expired_keys: []
              ports: *21
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*18], swaps_workers: false}
            fault: null
            steps:
            - *59
            - *80
            - *60
            - *61
            - *81
            - *32
            - *33
            - *34
            events: [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {Answered: 1}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 4}, {Ended: A}]
            trace:
            - *63
            - *64
            - *82
            - *83
            - [*84, 5]
            - [*85, 6]
            - [*86, 7]
            - [*87, 4]
            reached: 1
            exchanges: []
            endings: *19
            logs: {}
            state:
              clock: {start: 1798602438.4429388, length: 1.8950493335723877}
              changes: *20
              calls: []
              violation: null
              keys: [[[0, !bytes 'open_items'], "1"]]
              expired_keys: []
              ports: *21
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*16], swaps_workers: false}
            fault: null
            steps:
            - *59
            - *80
            - {slot: A, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *9, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *2, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *9, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *62, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *7, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *49
            - *50
            events: [{Answered: 0}, {Paused: 2}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 2}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace:
            - *63
            - *83
            - [*84, 3]
            - [*85, 4]
            - [*86, 5]
            - [{id: *16, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [*88, 6]
            - *75
            reached: 1
            exchanges: []
            endings: *19
            logs: {}
            state:
              clock: {start: 1798602442.2631264, length: 1.4479730129241943}
              changes: *20
              calls: []
              violation: null
              keys: [[[0, !bytes 'open_items'], "0"]]
              expired_keys: []
              ports: *21
              delay_queues: []
              has_unread_keys: false
          number: 5
          replays: []
          controls: []
          has_late_job: false
          count: 10
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*12], swaps_workers: false}
            fault: null
            steps:
            - *59
            - *80
            - {slot: B, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *9, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *2, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *9, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *78, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *10, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *33
            - *34
            events: [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 2}, {Answered: 6}, {Answered: 7}, {Ended: B}]
            trace:
            - [*89, 1]
            - [*90, 0]
            - [*91, 3]
            - [*92, 4]
            - [*93, 5]
            - [{id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [*94, 6]
            - *95
            reached: 1
            exchanges: []
            endings: *19
            logs: {}
            state:
              clock: {start: 1798602443.7678812, length: 2.213679313659668}
              changes: *20
              calls: []
              violation: null
              keys: [[[0, !bytes 'open_items'], "0"]]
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
