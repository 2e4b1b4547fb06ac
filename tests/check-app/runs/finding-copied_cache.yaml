Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, refusals: null}
  catalog: {tables: [accounts, admins, invoices, outbox, posts, retry_log, sessions, settings, tags, totals], indirect: [], routines: [], committing: [], compound: [], notifying: [], triggered: [], deferred: {}, cascading: [], neighbours: {}, is_mutable: false}
  pairs:
  - cast: [[quote, quote], false]
    progress: {coverage: {run: [2, 3], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    evidence:
      serial:
      - plan: &19 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &20
        - &25 {slot: A, statement: &1 {Redis: {name: GET, text: GET price, arguments: [!bytes 'price'], keys: [[GET, !bytes 'price']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &26 {slot: A, statement: &5 {Sql: [[SELECT balance FROM accounts WHERE id = 1, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &6 {Rows: {columns: [balance], first: ["100"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &27 {slot: A, statement: &7 {Redis: {name: SET, text: SET price 100, arguments: [!bytes 'price', !bytes "100"], keys: [[SET, !bytes 'price']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &29 {slot: A, statement: &9 {Sql: [['INSERT INTO totals VALUES ($1, $2)', ["1", "100"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &2 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "100"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &28 {slot: B, statement: &8 {Sql: [['INSERT INTO totals VALUES ($1, $2)', ["2", "100"]]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &21 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &22
        - &30 [&75 {id: &12 {actor: A, label: 1078469507, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &31 [&76 {id: &63 {actor: A, label: 808591729, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &51 [&77 {id: &24 {actor: A, label: 234251647, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &52 [&78 {id: &13 {actor: A, label: 195152103, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &10 {actor: B, label: 1078469507, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &11 {actor: B, label: 195152103, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &23 [&15 {slot: A, request: POST /quote, status: 200, location: null, is_dropped: false, body: []}, &14 {slot: B, request: POST /quote, status: 200, location: null, is_dropped: false, body: []}]
        endings: &16 {A: &3 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *3}
        logs: {}
        state:
          clock: {start: 1798594587.087203, length: 0.07599425315856934}
          changes: &17 [&57 {table: &4 {name: totals, columns: [{name: buyer, is_key: true, data_type: "", is_generated: false}, {name: total, is_key: false, data_type: "", is_generated: false}], quoted: public.totals, is_view: false}, row: ["1", "100"], count: 1}, {table: *4, row: ["2", "100"], count: 1}]
          calls: []
          violation: null
          keys: [[[0, !bytes 'price'], "100"]]
          expired_keys: []
          ports: &18 [15322, 18467, 20700, 29041, 33129, 33761, 33823, 34825, 35471, 35671, 36325, 37537, 38263, 38943, 39065, 39871, 42429, 42623, 44359, 45781, 45917, 46487]
          delay_queues: []
          has_unread_keys: false
      - plan: &37 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *7, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "100"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *9, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace:
        - [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: &32 {actor: B, label: 808591729, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &33 {actor: B, label: 234251647, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&62 {id: *12, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &64 [{id: *13, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: [*14, *15]
        endings: *16
        logs: {}
        state:
          clock: {start: 1798594587.171586, length: 0.07912421226501465}
          changes: *17
          calls: []
          violation: null
          keys: [[[0, !bytes 'price'], "100"]]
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
        exchanges: *23
        endings: *16
        logs: {}
        state:
          clock: {start: 1798594582.8315794, length: 0.1548476219177246}
          changes: *17
          calls: []
          violation: null
          keys: [[[0, !bytes 'price'], "100"]]
          expired_keys: []
          ports: *18
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: &89 {order: [A, B], pauses: [*24], swaps_workers: false}
            fault: null
            steps:
            - *25
            - *26
            - *27
            - {slot: B, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *5, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *6, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *7, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *28
            - *29
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 2}, {Answered: 7}, {Ended: A}]
            trace:
            - *30
            - *31
            - [{id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *32, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *33, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - &93 [&102 {id: *24, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [&94 {id: *13, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: *23
            endings: *16
            logs: {}
            state:
              clock: {start: 1798594587.2660854, length: 0.09553265571594238}
              changes: *17
              calls: []
              violation: null
              keys: [[[0, !bytes 'price'], "100"]]
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 5
    follow_ups: []
  - cast: [[reprice, reprice], false]
    progress: {coverage: {run: [1, 1], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    evidence:
      serial:
      - plan: *19
        fault: null
        steps: &45
        - {slot: A, statement: &34 {Sql: [[UPDATE accounts SET balance = 150 WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: &35 {Redis: {name: DEL, text: DEL price, arguments: [!bytes 'price'], keys: [[DEL, !bytes 'price']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &50 {slot: B, statement: *34, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &90 {slot: B, statement: *35, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &46 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Ended: B}]
        trace: &47 [&49 [{id: &40 {actor: A, label: 783208460, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &41 {actor: A, label: 3305517998, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [&53 {id: &38 {actor: B, label: 783208460, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2], [&54 {id: &39 {actor: B, label: 3305517998, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &48 [&43 {slot: A, request: POST /reprice, status: 200, location: null, is_dropped: false, body: []}, &42 {slot: B, request: POST /reprice, status: 200, location: null, is_dropped: false, body: []}]
        endings: *16
        logs: {}
        state:
          clock: {start: 1798594591.9196353, length: 0.1300959587097168}
          changes: &44
          - &55
            table: &36
              name: accounts
              columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: balance, is_key: false, data_type: "", is_generated: false}, {name: views, is_key: false, data_type: "", is_generated: false}]
              quoted: public.accounts
              is_view: false
            row: ["1", "100", "0"]
            count: -1
          - &56
            table: *36
            row: ["1", "150", "0"]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *18
          delay_queues: []
          has_unread_keys: false
      - plan: *37
        fault: null
        steps:
        - &58 {slot: B, statement: *34, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &59 {slot: B, statement: *35, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *34, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *35, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Ended: A}]
        trace: [&60 [{id: *38, position: 0, pauses_before: 0, is_uncontended: false}, 0], &61 [&86 {id: *39, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: *40, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: *41, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: [*42, *43]
        endings: *16
        logs: {}
        state:
          clock: {start: 1798594592.0785546, length: 0.08560872077941895}
          changes: *44
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *18
          delay_queues: []
          has_unread_keys: false
      - plan: *19
        fault: null
        steps: *45
        events: *46
        trace: *47
        reached: 0
        exchanges: *48
        endings: *16
        logs: {}
        state:
          clock: {start: 1798594587.4698033, length: 0.11705255508422852}
          changes: *44
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *18
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*41], swaps_workers: false}
            fault: null
            steps: *45
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace: [*49, &100 [&91 {id: *38, position: 1, pauses_before: 1, is_uncontended: false}, 2], &101 [&92 {id: *39, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *41, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: *48
            endings: *16
            logs: {}
            state:
              clock: {start: 1798594592.1856015, length: 0.12789463996887207}
              changes: *44
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 2
    follow_ups: []
  - cast: [[quote, reprice], false]
    progress: {coverage: {run: [3, 4], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    evidence:
      serial:
      - plan: *19
        fault: null
        steps: &70
        - *25
        - *26
        - *27
        - *29
        - *50
        - &74 {slot: B, statement: *35, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: *21
        trace: &71
        - *30
        - *31
        - *51
        - *52
        - [*53, 4]
        - &79 [*54, 5]
        reached: 0
        exchanges: &72 [*15, *42]
        endings: *16
        logs: {}
        state:
          clock: {start: 1798594592.495821, length: 0.1355266571044922}
          changes: &73
          - *55
          - *56
          - *57
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *18
          delay_queues: []
          has_unread_keys: false
      - plan: *37
        fault: null
        steps: &65
        - *58
        - *59
        - &104 {slot: A, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &83 {slot: A, statement: *5, preamble: [], session: {Sql: 4}, stage: Delivered, reply: &98 {Rows: {columns: [balance], first: ["150"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &105 {slot: A, statement: &84 {Redis: {name: SET, text: SET price 150, arguments: [!bytes 'price', !bytes "150"], keys: [[SET, !bytes 'price']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &85 {slot: A, statement: &99 {Sql: [['INSERT INTO totals VALUES ($1, $2)', ["1", "150"]]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &66 [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace: &67
        - *60
        - *61
        - [*62, 2]
        - &87 [{id: *63, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - &88 [{id: *24, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - *64
        reached: 0
        exchanges: &68 [*42, *15]
        endings: *16
        logs: {}
        state:
          clock: {start: 1798594592.649809, length: 0.15098190307617188}
          changes: &69
          - *55
          - *56
          - {table: *4, row: ["1", "150"], count: 1}
          calls: []
          violation: null
          keys: [[[0, !bytes 'price'], "150"]]
          expired_keys: []
          ports: *18
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *37
          fault: null
          steps: *65
          events: *66
          trace: *67
          reached: 0
          exchanges: *68
          endings: *16
          logs: {}
          state:
            clock: {start: 1798594592.8913355, length: 0.08527565002441406}
            changes: *69
            calls: []
            violation: null
            keys: [[[0, !bytes 'price'], "150"]]
            expired_keys: []
            ports: *18
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *19
          fault: null
          steps: *70
          events: *21
          trace: *71
          reached: 0
          exchanges: *72
          endings: *16
          logs: {}
          state:
            clock: {start: 1798594592.9882739, length: 0.07013463973999023}
            changes: *73
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *18
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *19
          fault: null
          steps: *70
          events: *21
          trace: *71
          reached: 0
          exchanges: *72
          endings: *16
          logs: {}
          state:
            clock: {start: 1798594593.8757524, length: 0.08299136161804199}
            changes: *73
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *18
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *37
          fault: null
          steps: *65
          events: *66
          trace: *67
          reached: 0
          exchanges: *68
          endings: *16
          logs: {}
          state:
            clock: {start: 1798594593.9727824, length: 0.06871676445007324}
            changes: *69
            calls: []
            violation: null
            keys: [[[0, !bytes 'price'], "150"]]
            expired_keys: []
            ports: *18
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *19
          fault: null
          steps: &80
          - {slot: B, statement: *34, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *5, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *6, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *9, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *74
          events: &81 [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 0}, {Answered: 5}, {Ended: B}]
          trace: &82
          - [*75, 1]
          - [*76, 2]
          - [*77, 3]
          - [*78, 4]
          - [*53, 0]
          - *79
          reached: 0
          exchanges: *72
          endings: *16
          logs: {}
          state:
            clock: {start: 1798594594.0554264, length: 0.06419229507446289}
            changes: *73
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *18
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *19
          fault: null
          steps: *70
          events: *21
          trace: *71
          reached: 0
          exchanges: *72
          endings: *16
          logs: {}
          state:
            clock: {start: 1798594594.128991, length: 1.1722164154052734}
            changes: *73
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *18
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *19
          fault: null
          steps: *80
          events: *81
          trace: *82
          reached: 0
          exchanges: *72
          endings: *16
          logs: {}
          state:
            clock: {start: 1798594595.3119614, length: 0.08321714401245117}
            changes: *73
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *18
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *37
          fault: null
          steps:
          - *58
          - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *35, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *83
          - {slot: A, statement: *84, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *85
          events: [{Answered: 0}, {Answered: 2}, {Ended: B}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}]
          trace:
          - *60
          - [*86, 2]
          - [*62, 1]
          - *87
          - *88
          - *64
          reached: 0
          exchanges: *68
          endings: *16
          logs: {}
          state:
            clock: {start: 1798594595.4087183, length: 0.06460952758789062}
            changes: *69
            calls: []
            violation: null
            keys: [[[0, !bytes 'price'], "150"]]
            expired_keys: []
            ports: *18
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: *89
            fault: null
            steps: &95
            - *25
            - *26
            - *27
            - *50
            - *90
            - *29
            events: &96 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 2}, {Answered: 5}, {Ended: A}]
            trace: &97
            - *30
            - *31
            - [*91, 3]
            - [*92, 4]
            - *93
            - &103 [*94, 5]
            reached: 1
            exchanges: *72
            endings: *16
            logs: {}
            state:
              clock: {start: 1798594592.8100367, length: 0.07360982894897461}
              changes: *73
              calls: []
              violation: null
              keys: [[[0, !bytes 'price'], "100"]]
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *89
            fault: null
            steps: *95
            events: *96
            trace: *97
            reached: 1
            exchanges: *72
            endings: *16
            logs: {}
            state:
              clock: {start: 1798594595.4843078, length: 0.085601806640625}
              changes: *73
              calls: []
              violation: null
              keys: [[[0, !bytes 'price'], "100"]]
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*63], swaps_workers: false}
            fault: null
            steps:
            - *25
            - &108 {slot: A, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *98, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *50
            - *90
            - &109 {slot: A, statement: *84, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &110 {slot: A, statement: *99, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Ended: A}]
            trace:
            - *30
            - *100
            - *101
            - [{id: *63, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [*102, 4]
            - *103
            reached: 1
            exchanges: *72
            endings: *16
            logs: {}
            state:
              clock: {start: 1798594595.5830674, length: 0.0788722038269043}
              changes: *69
              calls: []
              violation: null
              keys: [[[0, !bytes 'price'], "150"]]
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*39], swaps_workers: false}
            fault: null
            steps:
            - *58
            - {slot: B, statement: *35, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *104
            - *83
            - *105
            - *85
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 1}, {Ended: B}]
            trace:
            - *60
            - &106 [{id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - &107 [{id: *63, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *24, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *39, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            reached: 1
            exchanges: *68
            endings: *16
            logs: {}
            state:
              clock: {start: 1798594595.9767873, length: 0.10524678230285645}
              changes: *69
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*39, *24], swaps_workers: false}
            fault: null
            steps: *65
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {Answered: 1}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Ended: A}]
            trace:
            - *60
            - *106
            - *107
            - [{id: *39, position: 0, pauses_before: 2, is_uncontended: false}, 1]
            - [{id: *24, position: 1, pauses_before: 2, is_uncontended: true}, 4]
            - [{id: *13, position: 1, pauses_before: 2, is_uncontended: true}, 5]
            reached: 2
            exchanges: *68
            endings: *16
            logs: {}
            state:
              clock: {start: 1798594596.205099, length: 0.10085225105285645}
              changes: *69
              calls: []
              violation: null
              keys: [[[0, !bytes 'price'], "150"]]
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          number: 5
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*63, *39], swaps_workers: false}
            fault: null
            steps:
            - *25
            - *108
            - *50
            - *74
            - *109
            - *110
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 3}, {Ended: B}]
            trace:
            - *30
            - *100
            - [{id: *63, position: 0, pauses_before: 2, is_uncontended: false}, 1]
            - [{id: *24, position: 0, pauses_before: 2, is_uncontended: false}, 4]
            - [{id: *13, position: 0, pauses_before: 2, is_uncontended: false}, 5]
            - [{id: *39, position: 1, pauses_before: 2, is_uncontended: true}, 3]
            reached: 2
            exchanges: *72
            endings: *16
            logs: {}
            state:
              clock: {start: 1798594596.3202813, length: 0.1029052734375}
              changes: *69
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          number: 6
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups:
    - - cache
      - 1
      - window_end: null
        sources:
          was_tried: true
          traces: [[*63, [{file: server.py, line: 44, function: one, is_package: false}, &112 {file: server.py, line: 158, function: quote, is_package: false}, &111 {file: server.py, line: 261, function: do_POST, is_package: false}]], [*24, [{file: server.py, line: 159, function: quote, is_package: false}, *111]]]
          naming_table: [[808591729, *112]]
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
