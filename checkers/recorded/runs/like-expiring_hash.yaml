Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, bottleneck: null, refusals: null}
  catalog: {tables: [orders, shop.items, stats], indirect: [], routines: [], committing: [], compound: [], notifying: [], triggered: [], deferred: {}, unique: {orders: ["1:id"], shop.items: ["1:id"], stats: ["1:id"]}, cascading: [], neighbours: {}, is_mutable: false}
  recording: null
  requests: []
  pairs:
  - operations: [null, false]
    progress: {coverage: {run: [4, 0], missed: [0, 0], pending: [0, 8]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &19 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &20
        - &29 {slot: A, statement: &1 {Redis: {name: HGET, text: HGET sale left, arguments: [!bytes 'sale', !bytes 'left'], keys: [[HGET, !bytes 'sale']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "5"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &30 {slot: A, statement: &5 {Redis: {name: HSET, text: HSET sale left 4, arguments: [!bytes 'sale', !bytes 'left', [52]], keys: [[HSET, !bytes 'sale']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: &8 {Sql: [[INSERT INTO orders (buyer) VALUES (1), []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &2 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "4"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &7 {Redis: {name: HSET, text: HSET sale left 3, arguments: [!bytes 'sale', !bytes 'left', [51]], keys: [[HSET, !bytes 'sale']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &31 {slot: B, statement: &6 {Sql: [[INSERT INTO orders (buyer) VALUES (2), []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &21 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &22
        - &32 [{id: &12 {actor: A, label: 2096128769, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &33 [{id: &13 {actor: A, label: 947544365, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [&34 {id: &14 {actor: A, label: 466020161, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&35 {id: &9 {actor: B, label: 2096128769, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - &36 [{id: &10 {actor: B, label: 947544365, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &37 [{id: &11 {actor: B, label: 466020161, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &23 [&16 {slot: A, request: POST /expiring_hash, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'ordered'}, &15 {slot: B, request: POST /expiring_hash, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'ordered'}]
        endings: &17 {A: &3 {has_succeeded: true, exit: {Code: 0}, stdout: ordered, stderr: ""}, B: *3}
        logs: {}
        state:
          clock: {start: 1799142237.0222778, length: 0.2624166011810303}
          changes: [{table: &4 {name: orders, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: buyer, is_key: false, data_type: "", is_generated: false}], quoted: public.orders, is_view: false}, row: ["3", "1"], count: 1}, {table: *4, row: ["4", "2"], count: 1}]
          calls: []
          violation: null
          keys: [[[0, !bytes 'sale'], {left: "3"}]]
          expired_keys: []
          ports: &18 [13491, 18222, 19904, 22795, 33589, 36141, 37175, 37505, 38187, 38509, 39797, 40267, 40591, 41071, 41899, 43413, 44337, 44631, 46031, 46253, 46397, 46755]
          delay_queues: []
          has_unread_keys: false
      - plan: &24 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &25
        - &59 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "5"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &60 {slot: B, statement: *5, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "4"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *7, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *8, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &26 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace: &27
        - &61 [&41 {id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &62 [&42 {id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [&43 {id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&44 {id: *12, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - &45 [{id: *13, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &46 [{id: *14, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &28 [*15, *16]
        endings: *17
        logs: {}
        state:
          clock: {start: 1799142237.3988814, length: 0.6798868179321289}
          changes: [{table: *4, row: ["5", "2"], count: 1}, {table: *4, row: ["6", "1"], count: 1}]
          calls: []
          violation: null
          keys: [[[0, !bytes 'sale'], {left: "3"}]]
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
        endings: *17
        logs: {}
        state:
          clock: {start: 1799142238.2459373, length: 0.5011396408081055}
          changes: [{table: *4, row: ["7", "1"], count: 1}, {table: *4, row: ["8", "2"], count: 1}]
          calls: []
          violation: null
          keys: [[[0, !bytes 'sale'], {left: "3"}]]
          expired_keys: []
          ports: *18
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
          exchanges: *28
          endings: *17
          logs: {}
          state:
            clock: {start: 1799142240.3583376, length: 0.8862972259521484}
            changes: [{table: *4, row: ["11", "2"], count: 1}, {table: *4, row: ["12", "1"], count: 1}]
            calls: []
            violation: null
            keys: [[[0, !bytes 'sale'], {left: "3"}]]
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
          exchanges: *23
          endings: *17
          logs: {}
          state:
            clock: {start: 1799142241.6004174, length: 0.7301754951477051}
            changes: [{table: *4, row: ["13", "1"], count: 1}, {table: *4, row: ["14", "2"], count: 1}]
            calls: []
            violation: null
            keys: [[[0, !bytes 'sale'], {left: "3"}]]
            expired_keys: []
            ports: *18
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *24
          fault: null
          steps: *25
          events: *26
          trace: *27
          reached: 0
          exchanges: *28
          endings: *17
          logs: {}
          state:
            clock: {start: 1799142242.4855072, length: 0.5179109573364258}
            changes: [{table: *4, row: ["15", "2"], count: 1}, {table: *4, row: ["16", "1"], count: 1}]
            calls: []
            violation: null
            keys: [[[0, !bytes 'sale'], {left: "3"}]]
            expired_keys: []
            ports: *18
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *19
          fault: null
          steps: &38
          - *29
          - *30
          - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "4"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *8, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *31
          events: &39 [{Answered: 0}, {Answered: 1}, {Answered: 3}, {Ended: A}, {Answered: 2}, {Answered: 4}, {Answered: 5}, {Ended: B}]
          trace: &40
          - *32
          - *33
          - [*34, 3]
          - [*35, 2]
          - *36
          - *37
          reached: 0
          exchanges: *23
          endings: *17
          logs: {}
          state:
            clock: {start: 1799142243.063878, length: 0.5798468589782715}
            changes: [{table: *4, row: ["17", "1"], count: 1}, {table: *4, row: ["18", "2"], count: 1}]
            calls: []
            violation: null
            keys: [[[0, !bytes 'sale'], {left: "3"}]]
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
          exchanges: *23
          endings: *17
          logs: {}
          state:
            clock: {start: 1799142243.910495, length: 1.6764581203460693}
            changes: [{table: *4, row: ["19", "1"], count: 1}, {table: *4, row: ["20", "2"], count: 1}]
            calls: []
            violation: null
            keys: [[[0, !bytes 'sale'], {left: "3"}]]
            expired_keys: []
            ports: *18
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *19
          fault: null
          steps: *38
          events: *39
          trace: *40
          reached: 0
          exchanges: *23
          endings: *17
          logs: {}
          state:
            clock: {start: 1799142245.665751, length: 0.636430025100708}
            changes: [{table: *4, row: ["21", "1"], count: 1}, {table: *4, row: ["22", "2"], count: 1}]
            calls: []
            violation: null
            keys: [[[0, !bytes 'sale'], {left: "3"}]]
            expired_keys: []
            ports: *18
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *24
          fault: null
          steps:
          - {slot: A, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "4"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &47 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "5"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &48 {slot: B, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - &49 {slot: B, statement: *6, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *7, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - &50 {slot: A, statement: *8, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 0}, {Answered: 4}, {Answered: 5}, {Ended: A}]
          trace:
          - [*41, 1]
          - [*42, 2]
          - [*43, 3]
          - [*44, 0]
          - *45
          - *46
          reached: 0
          exchanges: *23
          endings: *17
          logs: {}
          state:
            clock: {start: 1799142246.4606414, length: 0.7380964756011963}
            changes: [{table: *4, row: ["23", "2"], count: 1}, {table: *4, row: ["24", "1"], count: 1}]
            calls: []
            violation: null
            keys: [[[0, !bytes 'sale'], {left: "3"}]]
            expired_keys: []
            ports: *18
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &51 {order: [A, B], pauses: [*13], swaps_workers: false}
            fault: null
            steps: &52
            - *29
            - *30
            - *47
            - *48
            - *49
            - *50
            events: &53 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 1}, {Answered: 5}, {Ended: A}]
            trace: &54
            - *32
            - [&55 {id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&56 {id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&57 {id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *13, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&58 {id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: *23
            endings: *17
            logs: {}
            state:
              clock: {start: 1799142239.192074, length: 0.9197700023651123}
              changes: [{table: *4, row: ["10", "1"], count: 1}, {table: *4, row: ["9", "2"], count: 1}]
              calls: []
              violation: null
              keys: [[[0, !bytes 'sale'], {left: "4"}]]
              expired_keys: []
              ports: *18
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
            exchanges: *23
            endings: *17
            logs: {}
            state:
              clock: {start: 1799142247.4384477, length: 0.9323291778564453}
              changes: [{table: *4, row: ["25", "2"], count: 1}, {table: *4, row: ["26", "1"], count: 1}]
              calls: []
              violation: null
              keys: [[[0, !bytes 'sale'], {left: "4"}]]
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 1], {opener: *12, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*14], swaps_workers: false}
            fault: null
            steps: *20
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace:
            - *32
            - *33
            - [*55, 3]
            - [*56, 4]
            - [*57, 5]
            - [*58, 2]
            reached: 1
            exchanges: *23
            endings: *17
            logs: {}
            state:
              clock: {start: 1799142248.7034767, length: 0.970923900604248}
              changes: [{table: *4, row: ["27", "2"], count: 1}, {table: *4, row: ["28", "1"], count: 1}]
              calls: []
              violation: null
              keys: [[[0, !bytes 'sale'], {left: "3"}]]
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*10], swaps_workers: false}
            fault: null
            steps:
            - *59
            - *60
            - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "5"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *8, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *6, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 1}, {Answered: 5}, {Ended: B}]
            trace:
            - *61
            - [&63 {id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&64 {id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&65 {id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *10, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&66 {id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: *28
            endings: *17
            logs: {}
            state:
              clock: {start: 1799142249.8539891, length: 0.6876635551452637}
              changes: [{table: *4, row: ["29", "1"], count: 1}, {table: *4, row: ["30", "2"], count: 1}]
              calls: []
              violation: null
              keys: [[[0, !bytes 'sale'], {left: "4"}]]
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
            plan: {order: [B, A], pauses: [*11], swaps_workers: false}
            fault: null
            steps: *25
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 2}, {Ended: B}]
            trace:
            - *61
            - *62
            - [*63, 3]
            - [*64, 4]
            - [*65, 5]
            - [*66, 2]
            reached: 1
            exchanges: *28
            endings: *17
            logs: {}
            state:
              clock: {start: 1799142250.750931, length: 0.9979374408721924}
              changes: [{table: *4, row: ["31", "1"], count: 1}, {table: *4, row: ["32", "2"], count: 1}]
              calls: []
              violation: null
              keys: [[[0, !bytes 'sale'], {left: "3"}]]
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: [[race, 1, {window_end: 'redis: HSET sale left 4', sources: {was_tried: true, traces: [[*12, &67 [{file: server.py, line: 61, function: expiring_hash, is_package: false}]], [*13, *67]], naming_table: []}, fix: Untried}]]
  unchecked: []
  independent: []
  aborted: null
