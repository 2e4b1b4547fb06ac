Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, bottleneck: null, refusals: null}
  catalog:
    tables: [counters, events, jobs, lines, meta, orders, plans, seats, tags, users]
    indirect: [bump, one_seat]
    routines: [bump, one_seat]
    committing: [bump]
    compound: []
    notifying: []
    triggered: [seats]
    deferred: {}
    unique: {counters: ["1:id"], events: ["1:id"], jobs: ["1:id"], lines: ["1:id"], meta: ["1:name"], orders: ["1:id"], plans: ["1:id"], tags: ["1:name"], users: ["1:id"]}
    cascading: []
    neighbours: {}
    is_mutable: false
  recording: null
  requests: []
  pairs:
  - operations: [null, false]
    progress: {coverage: {run: [10, 0], missed: [0, 0], pending: [0, 36]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &35 {order: [A, Worker, Worker, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &36
        - &55 {slot: A, statement: &3 {Redis: {name: EVALSHA, text: "evalsha 808626431266f2e834f\u2026 9 bull:bonuses:wait bull:bonuses:paused bull:bonuses:meta bull:bonuses:id bull:bonuses:comple\u2026", arguments: [!bytes "808626431266f2e834f108cac6b35ce556927132", [57], !bytes 'bull:bonuses:wait', !bytes 'bull:bonuses:paused', !bytes 'bull:bonuses:meta', !bytes 'bull:bonuses:id', !bytes 'bull:bonuses:completed', !bytes 'bull:bonuses:delayed'], keys: [[EVALSHA, !bytes 'bull:bonuses:wait']], script_hash: "808626431266f2e834f108cac6b35ce556927132", parts: ["808626431266f2e834f\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &10 {slot: Worker1, statement: &1 {Redis: {name: EVALSHA, text: "evalsha 6c4c6de2bece2ad8765\u2026 11 bull:bonuses:wait bull:bonuses:active bull:bonuses:priori\u2026 bull:bonuses:events bull:bonuses:stalled", arguments: [!bytes "6c4c6de2bece2ad87657691d945d902df2198f5e", [49, 49], !bytes 'bull:bonuses:wait', !bytes 'bull:bonuses:active', !bytes 'bull:bonuses:prioritized', !bytes 'bull:bonuses:events', !bytes 'bull:bonuses:stalled', !bytes 'bull:bonuses:limiter'], keys: [[EVALSHA, !bytes 'bull:bonuses:wait']], script_hash: "6c4c6de2bece2ad87657691d945d902df2198f5e", parts: ["6c4c6de2bece2ad8765\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "\u2026 1 0 0"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &7 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0 0 0 0"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &114 {slot: Worker1, statement: &4 {Sql: [[SELECT n FROM counters WHERE id = 1, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: &11 {Rows: {columns: [n], first: ["0"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &12 {slot: Worker1, statement: &2 {Redis: {name: BZPOPMIN, text: 'bzpopmin bull:bonuses:marker 5', arguments: [!bytes 'bull:bonuses:marker', [53]], keys: [[BZPOPMIN, !bytes 'bull:bonuses:marker']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: 'bull:bonuses:marker 0 0'}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &115 {slot: Worker1, statement: &13 {Sql: [[UPDATE counters SET n = 0 + 50 WHERE id = 1, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: &5 {Written: {matched: 1, changed: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &6 {slot: Worker1, statement: &42 {Redis: {name: EVALSHA, text: "evalsha 11d69c87800ed307165\u2026 14 bull:bonuses:wait bull:bonuses:active bull:bonuses:priori\u2026 bull:bonuses:events bull:bonuses:stalled", arguments: [!bytes "11d69c87800ed307165e6eeba9c2e94d9fb95fcd", [49, 52], !bytes 'bull:bonuses:wait', !bytes 'bull:bonuses:active', !bytes 'bull:bonuses:prioritized', !bytes 'bull:bonuses:events', !bytes 'bull:bonuses:stalled', !bytes 'bull:bonuses:limiter'], keys: [[EVALSHA, !bytes 'bull:bonuses:wait']], script_hash: "11d69c87800ed307165e6eeba9c2e94d9fb95fcd", parts: ["11d69c87800ed307165\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &14 {slot: Worker2, statement: *2, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: 'bull:bonuses:marker 0 0'}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &58 {slot: B, statement: *3, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &15 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "\u2026 2 0 0"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: *4, preamble: [], session: {Sql: 4}, stage: Delivered, reply: &16 {Rows: {columns: [n], first: ["50"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &17 {slot: Worker1, statement: *2, preamble: [], session: {Sql: 5}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: &18 {Sql: [[UPDATE counters SET n = 50 + 50 WHERE id = 1, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *5, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *6
        - *7
        - &21 {slot: Worker2, statement: *2, preamble: [], session: {Sql: 6}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        events: &37 [{Answered: 0}, {Ended: A}, {Answered: 1}, {Answered: 3}, {Answered: 5}, {Answered: 6}, {Answered: 2}, {Answered: 8}, {Answered: 4}, {Ended: B}, {Answered: 9}, {Answered: 7}, {Answered: 10}, {Answered: 12}, {Answered: 13}, {Answered: 14}]
        trace: &38
        - &61 [{id: &26 {actor: A, label: 4071066277, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &116 [&23 {id: &47 {actor: Worker, label: 1487150052, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: false}, 3]
        - &24 [&106 {id: &48 {actor: Worker, label: 21159193, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: false}, 5]
        - &25 [&107 {id: &49 {actor: Worker, label: 304999993, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: false}, 6]
        - &93 [&108 {id: &22 {actor: B, label: 4071066277, occurrence: 0}, position: 3, pauses_before: 0, is_uncontended: false}, 8]
        - &27 [&104 {id: &51 {actor: Worker, label: 1487150052, occurrence: 1}, position: 1, pauses_before: 0, is_uncontended: false}, 10]
        - &28 [&105 {id: &52 {actor: Worker, label: 21159193, occurrence: 1}, position: 1, pauses_before: 0, is_uncontended: false}, 12]
        - &94 [&29 {id: &53 {actor: Worker, label: 304999993, occurrence: 1}, position: 1, pauses_before: 0, is_uncontended: false}, 13]
        reached: 0
        exchanges: &39 [&31 {slot: A, request: 'GET /broken?buyer=1', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, &30 {slot: B, request: 'GET /broken?buyer=2', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &32 {A: &8 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: *8}
        logs: {}
        state:
          clock: {start: 1798746297.7418792, length: 3.2340619564056396}
          changes: &33 [&117 {table: &9 {name: counters, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: n, is_key: false, data_type: "", is_generated: false}], quoted: public.counters, is_view: false}, row: ["1", "0"], count: -1}, {table: *9, row: ["1", "100"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &34 [12821, 23573, 25608, 29784, 33375, 33445, 33907, 36587, 37415, 37893, 38497, 39291, 39569, 40851, 41823, 43003, 43205, 43379, 43585, 43981, 45423, 45657]
          delay_queues: []
          has_unread_keys: false
      - plan: &40 {order: [B, Worker, Worker, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &41 {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *10
        - {slot: Worker1, statement: *4, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *11, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &20 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "0 0 0 0"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - *12
        - {slot: Worker1, statement: *13, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *5, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *6
        - *14
        - &43 {slot: A, statement: *3, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *15
        - {slot: Worker1, statement: *4, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *16, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *17
        - {slot: Worker1, statement: *18, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *5, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: &19 {Redis: {name: EVALSHA, text: "evalsha 9cafb5464f1264634c4\u2026 9 bull:bonuses:stalled bull:bonuses:wait bull:bonuses:active bull:bonuses:stalle\u2026 bull:bonuses:meta", arguments: [!bytes "9cafb5464f1264634c440ee2e365936bafa909b6", [57], !bytes 'bull:bonuses:stalled', !bytes 'bull:bonuses:wait', !bytes 'bull:bonuses:active', !bytes 'bull:bonuses:stalled-check', !bytes 'bull:bonuses:meta', !bytes 'bull:bonuses:paused'], keys: [[EVALSHA, !bytes 'bull:bonuses:stalled']], script_hash: "9cafb5464f1264634c440ee2e365936bafa909b6", parts: ["9cafb5464f1264634c4\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: ""}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: *19, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: ""}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - *6
        - *20
        - *21
        events: [{Answered: 0}, {Ended: B}, {Answered: 1}, {Answered: 2}, {Answered: 5}, {Answered: 6}, {Answered: 3}, {Answered: 8}, {Answered: 4}, {Ended: A}, {Answered: 9}, {Answered: 7}, {Answered: 10}, {Answered: 12}, {Answered: 13}, {Answered: 15}, {Answered: 14}, {Answered: 16}]
        trace:
        - &46 [&101 {id: *22, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [*23, 2]
        - *24
        - *25
        - &50 [&103 {id: *26, position: 3, pauses_before: 0, is_uncontended: false}, 8]
        - *27
        - *28
        - [*29, 15]
        reached: 0
        exchanges: &54 [*30, *31]
        endings: *32
        logs: {}
        state:
          clock: {start: 1798746301.0158885, length: 3.203545093536377}
          changes: *33
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *34
          delay_queues: []
          has_unread_keys: false
      - plan: *35
        fault: null
        steps: *36
        events: *37
        trace: *38
        reached: 0
        exchanges: *39
        endings: *32
        logs: {}
        state:
          clock: {start: 1798746304.2897058, length: 3.2018165588378906}
          changes: *33
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *34
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *40
          fault: null
          steps:
          - *41
          - &56 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "\u2026 1 0 0"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - &45 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0 0 0 0"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker2, statement: *2, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: 'bull:bonuses:marker 0 0'}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - &126 {slot: Worker2, statement: *4, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *11, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &127 {slot: Worker2, statement: *13, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *5, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &44 {slot: Worker2, statement: *42, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &57 {slot: Worker1, statement: *2, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: 'bull:bonuses:marker 0 0'}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *43
          - &59 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "\u2026 2 0 0"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker2, statement: *4, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *16, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &125 {slot: Worker2, statement: *2, preamble: [], session: {Sql: 4}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker2, statement: *18, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *5, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *44
          - *45
          - &60 {slot: Worker1, statement: *2, preamble: [], session: {Sql: 6}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 0}, {Ended: B}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 2}, {Answered: 8}, {Answered: 3}, {Ended: A}, {Answered: 9}, {Answered: 7}, {Answered: 10}, {Answered: 12}, {Answered: 13}, {Answered: 14}]
          trace:
          - *46
          - &62 [&72 {id: *47, position: 2, pauses_before: 0, is_uncontended: false}, 4]
          - &128 [&63 {id: *48, position: 2, pauses_before: 0, is_uncontended: false}, 5]
          - [&64 {id: *49, position: 2, pauses_before: 0, is_uncontended: false}, 6]
          - *50
          - [&65 {id: *51, position: 2, pauses_before: 0, is_uncontended: false}, 10]
          - [&66 {id: *52, position: 2, pauses_before: 0, is_uncontended: false}, 12]
          - [&67 {id: *53, position: 2, pauses_before: 0, is_uncontended: false}, 13]
          reached: 0
          exchanges: *54
          endings: *32
          logs: {}
          state:
            clock: {start: 1798746310.7181227, length: 3.4158904552459717}
            changes: *33
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *34
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, Worker, Worker, B], pauses: [], swaps_workers: true}
          fault: null
          steps:
          - *55
          - *56
          - *45
          - &132 {slot: Worker2, statement: *4, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *11, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker2, statement: *2, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: 'bull:bonuses:marker 0 0'}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - &134 {slot: Worker2, statement: *13, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *5, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *44
          - *57
          - *58
          - *59
          - {slot: Worker2, statement: *4, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *16, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &133 {slot: Worker2, statement: *2, preamble: [], session: {Sql: 5}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker2, statement: *18, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *5, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *44
          - *45
          - *60
          events: *37
          trace: *38
          reached: 0
          exchanges: *39
          endings: *32
          logs: {}
          state:
            clock: {start: 1798746314.2497785, length: 3.1728367805480957}
            changes: *33
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *34
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: &68 {order: [A, B, Worker, Worker], pauses: [], swaps_workers: false}
          fault: null
          steps:
          - *55
          - {slot: Worker2, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0 0 0 0"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - &69 {slot: B, statement: *3, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "\u2026 1 0 0"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - &89 {slot: Worker1, statement: *4, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *11, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *57
          - &90 {slot: Worker1, statement: *13, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *5, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: *42, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "\u2026 2 0 0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &91 {slot: Worker1, statement: *4, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *16, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &92 {slot: Worker1, statement: *18, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *5, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: *42, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "0 0 0 0"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *60
          - &70 {slot: Worker2, statement: *2, preamble: [], session: {Sql: 7}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 0}, {Ended: A}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 5}, {Answered: 11}, {Answered: 1}]
          trace: &95
          - *61
          - &71 [{id: *22, position: 1, pauses_before: 0, is_uncontended: false}, 2]
          - *62
          - &73 [*63, 6]
          - &74 [*64, 7]
          - &75 [*65, 8]
          - &76 [*66, 9]
          - &77 [*67, 10]
          reached: 0
          exchanges: *39
          endings: *32
          logs: {}
          state:
            clock: {start: 1798746317.549158, length: 2.015263557434082}
            changes: *33
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *34
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *68
          fault: null
          steps:
          - *55
          - *10
          - *69
          - *20
          - *12
          - &78 {slot: Worker1, statement: *4, preamble: [], session: {Sql: 6}, stage: Delivered, reply: *11, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &79 {slot: Worker1, statement: *13, preamble: [], session: {Sql: 6}, stage: Delivered, reply: *5, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &80 {slot: Worker1, statement: *42, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "\u2026 2 0 0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &81 {slot: Worker1, statement: *4, preamble: [], session: {Sql: 6}, stage: Delivered, reply: *16, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &82 {slot: Worker1, statement: *18, preamble: [], session: {Sql: 6}, stage: Delivered, reply: *5, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *6
          - &83 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0 0 0 0"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *17
          - *70
          events: [{Answered: 0}, {Ended: A}, {Answered: 2}, {Ended: B}, {Answered: 1}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 4}, {Answered: 11}, {Answered: 3}]
          trace:
          - *61
          - *71
          - &84 [*72, 5]
          - *73
          - *74
          - *75
          - *76
          - *77
          reached: 0
          exchanges: *39
          endings: *32
          logs: {}
          state:
            clock: {start: 1798746319.6495962, length: 2.0850439071655273}
            changes: *33
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *34
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: &85 {order: [B, A, Worker, Worker], pauses: [], swaps_workers: false}
          fault: null
          steps: &86
          - *41
          - *10
          - &96 {slot: A, statement: *3, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *20
          - *12
          - *78
          - *79
          - *80
          - *81
          - *82
          - *6
          - *83
          - *17
          - *70
          events: &87 [{Answered: 0}, {Ended: B}, {Answered: 2}, {Ended: A}, {Answered: 1}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 4}, {Answered: 11}, {Answered: 3}]
          trace: &88
          - *46
          - [{id: *26, position: 1, pauses_before: 0, is_uncontended: false}, 2]
          - *84
          - *73
          - *74
          - *75
          - *76
          - *77
          reached: 0
          exchanges: *54
          endings: *32
          logs: {}
          state:
            clock: {start: 1798746321.8737187, length: 1.911264419555664}
            changes: *33
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *34
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *85
          fault: null
          steps: *86
          events: *87
          trace: *88
          reached: 0
          exchanges: *54
          endings: *32
          logs: {}
          state:
            clock: {start: 1798746323.8287888, length: 1.8857555389404297}
            changes: *33
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *34
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *35
          fault: null
          steps:
          - *55
          - *10
          - *7
          - &97 {slot: Worker1, statement: *2, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: 'bull:bonuses:marker 0 0'}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *89
          - *90
          - *6
          - *14
          - *58
          - *15
          - *91
          - &98 {slot: Worker1, statement: *2, preamble: [], session: {Sql: 4}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *92
          - *6
          - *7
          - *21
          events: [{Answered: 0}, {Ended: A}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 2}, {Answered: 8}, {Answered: 3}, {Ended: B}, {Answered: 9}, {Answered: 7}, {Answered: 10}, {Answered: 12}, {Answered: 13}, {Answered: 14}]
          trace:
          - *61
          - &102 [*23, 4]
          - *24
          - *25
          - *93
          - *27
          - *28
          - *94
          reached: 0
          exchanges: *39
          endings: *32
          logs: {}
          state:
            clock: {start: 1798746325.8284066, length: 3.197620391845703}
            changes: *33
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *34
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *68
          fault: null
          steps:
          - *55
          - *10
          - *69
          - *20
          - *89
          - *57
          - *90
          - *80
          - *91
          - *92
          - *6
          - *83
          - *60
          - *70
          events: [{Answered: 0}, {Ended: A}, {Answered: 2}, {Ended: B}, {Answered: 1}, {Answered: 4}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 5}, {Answered: 11}, {Answered: 3}]
          trace: *95
          reached: 0
          exchanges: *39
          endings: *32
          logs: {}
          state:
            clock: {start: 1798746329.1060426, length: 2.0942211151123047}
            changes: *33
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *34
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *85
          fault: null
          steps:
          - *41
          - *10
          - *96
          - *20
          - *12
          - *78
          - *79
          - *80
          - *81
          - *82
          - *6
          - *83
          - *17
          - {slot: Worker1, statement: *19, preamble: [], session: {Sql: 2}, stage: Held, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *70
          events: *87
          trace: *88
          reached: 0
          exchanges: *54
          endings: *32
          logs: {}
          state:
            clock: {start: 1798746331.305846, length: 2.16015362739563}
            changes: *33
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *34
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *40
          fault: null
          steps:
          - {slot: Worker2, statement: *19, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: ""}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - &109 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "\u2026 1 0 0"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *97
          - *89
          - *90
          - &99 {slot: Worker1, statement: *42, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &100 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0 0 0 0"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *14
          - *43
          - &111 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "\u2026 2 0 0"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *91
          - *98
          - *92
          - *99
          - *100
          - *21
          events: [{Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 0}, {Answered: 7}, {Answered: 9}, {Answered: 3}, {Ended: A}, {Answered: 10}, {Answered: 8}, {Answered: 11}, {Answered: 13}, {Answered: 14}, {Answered: 15}]
          trace:
          - [*101, 1]
          - *102
          - *24
          - *25
          - [*103, 9]
          - [*104, 11]
          - [*105, 13]
          - [*29, 14]
          reached: 0
          exchanges: *54
          endings: *32
          logs: {}
          state:
            clock: {start: 1798746333.534162, length: 3.213620662689209}
            changes: *33
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *34
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *35
          fault: null
          steps:
          - *55
          - *10
          - *69
          - *20
          - *89
          - *57
          - *90
          - *6
          - &110 {slot: Worker2, statement: *2, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: 'bull:bonuses:marker 0 0'}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *15
          - *91
          - *60
          - *92
          - *6
          - *20
          - *70
          events: [{Answered: 0}, {Ended: A}, {Answered: 1}, {Answered: 4}, {Answered: 6}, {Answered: 7}, {Answered: 3}, {Answered: 2}, {Answered: 5}, {Ended: B}, {Answered: 9}, {Answered: 8}, {Answered: 10}, {Answered: 12}, {Answered: 13}, {Answered: 14}]
          trace:
          - *61
          - *102
          - &112 [*106, 6]
          - &113 [*107, 7]
          - [*108, 2]
          - *27
          - *28
          - *94
          reached: 0
          exchanges: *39
          endings: *32
          logs: {}
          state:
            clock: {start: 1798746336.8924694, length: 3.108322858810425}
            changes: *33
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *34
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *35
          fault: null
          steps: *36
          events: *37
          trace: *38
          reached: 0
          exchanges: *39
          endings: *32
          logs: {}
          state:
            clock: {start: 1798746340.074544, length: 4.141359090805054}
            changes: *33
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *34
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *35
          fault: null
          steps:
          - *55
          - {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *109
          - *20
          - *89
          - *57
          - *90
          - *99
          - *110
          - *111
          - *91
          - *60
          - *92
          - *99
          - *20
          - *70
          events: [{Answered: 0}, {Ended: A}, {Answered: 2}, {Answered: 4}, {Answered: 6}, {Answered: 7}, {Answered: 3}, {Answered: 1}, {Answered: 5}, {Ended: B}, {Answered: 9}, {Answered: 8}, {Answered: 10}, {Answered: 12}, {Answered: 13}, {Answered: 14}]
          trace:
          - *61
          - *102
          - *112
          - *113
          - [*108, 1]
          - *27
          - *28
          - *94
          reached: 0
          exchanges: *39
          endings: *32
          logs: {}
          state:
            clock: {start: 1798746344.2908251, length: 3.023027181625366}
            changes: *33
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *34
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *40
          fault: null
          steps:
          - *41
          - {slot: A, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *109
          - *20
          - *89
          - *57
          - *90
          - *99
          - *110
          - *111
          - *91
          - *60
          - *92
          - *99
          - *20
          - *70
          events: [{Answered: 0}, {Ended: B}, {Answered: 2}, {Answered: 4}, {Answered: 6}, {Answered: 7}, {Answered: 3}, {Answered: 1}, {Answered: 5}, {Ended: A}, {Answered: 9}, {Answered: 8}, {Answered: 10}, {Answered: 12}, {Answered: 13}, {Answered: 14}]
          trace:
          - *46
          - *102
          - *112
          - *113
          - [*103, 1]
          - *27
          - *28
          - *94
          reached: 0
          exchanges: *54
          endings: *32
          logs: {}
          state:
            clock: {start: 1798746347.451228, length: 3.1748719215393066}
            changes: *33
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *34
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &118 {order: [A, Worker, Worker, B], pauses: &131 [*48], swaps_workers: false}
            fault: null
            steps:
            - *55
            - *10
            - *7
            - *114
            - *17
            - *115
            - *14
            - *58
            - &119 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "\u2026 2 0 0"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - *14
            - &120 {slot: Worker2, statement: *4, preamble: [], session: {Sql: 8}, stage: Delivered, reply: *11, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &121 {slot: Worker2, statement: *13, preamble: [], session: {Sql: 8}, stage: Delivered, reply: *5, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &122 {slot: Worker2, statement: *42, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *7
            - *21
            - *6
            events: [{Answered: 0}, {Ended: A}, {Answered: 1}, {Answered: 3}, {Paused: 5}, {Answered: 2}, {Answered: 7}, {Answered: 6}, {Ended: B}, {Answered: 8}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 9}, {Answered: 13}, {Answered: 5}, {Answered: 15}]
            trace: &123
            - *61
            - *116
            - [&129 {id: *22, position: 3, pauses_before: 1, is_uncontended: false}, 7]
            - [&140 {id: *51, position: 2, pauses_before: 1, is_uncontended: false}, 10]
            - [{id: *48, position: 2, pauses_before: 1, is_uncontended: false}, 11]
            - [&142 {id: *49, position: 2, pauses_before: 1, is_uncontended: false}, 12]
            - [&130 {id: *52, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&143 {id: *53, position: 1, pauses_before: 1, is_uncontended: false}, 15]
            reached: 1
            exchanges: *39
            endings: *32
            logs: {}
            state:
              clock: {start: 1798746307.7166827, length: 2.892461061477661}
              changes: &124 [*117, {table: *9, row: ["1", "50"], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *34
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *118
            fault: null
            steps:
            - *55
            - *10
            - *7
            - *114
            - {slot: Worker1, statement: *2, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Error: {message: the connection was closed, conflict: null}}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - *115
            - *14
            - *58
            - *119
            - *14
            - *120
            - *121
            - *122
            - *7
            - *21
            - *6
            - *83
            - {slot: Worker1, statement: *2, preamble: [], session: {Sql: 9}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Ended: A}, {Answered: 1}, {Answered: 3}, {Paused: 5}, {Answered: 2}, {Answered: 7}, {Answered: 6}, {Ended: B}, {Answered: 8}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 9}, {Answered: 13}, {Answered: 5}, {Answered: 15}, {Answered: 4}, {Answered: 16}]
            trace: *123
            reached: 1
            exchanges: *39
            endings: *32
            logs: {}
            state:
              clock: {start: 1798746350.7246885, length: 7.359809398651123}
              changes: *124
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *34
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: true
          count: 1
      - {Window: [[race, 1], {opener: *47, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, Worker, Worker, B], pauses: &138 [*49], swaps_workers: false}
            fault: null
            steps:
            - *55
            - *56
            - *45
            - *125
            - *126
            - *127
            - *44
            - *57
            - *58
            - *111
            - {slot: Worker1, statement: *19, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: ""}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - *45
            - *57
            - {slot: Worker1, statement: *4, preamble: [], session: {Sql: 8}, stage: Delivered, reply: *16, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *18, preamble: [], session: {Sql: 8}, stage: Delivered, reply: *5, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *45
            - *99
            - *60
            - {slot: Worker2, statement: *19, preamble: [], session: {Sql: 2}, stage: Held, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Ended: A}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Paused: 6}, {Answered: 2}, {Answered: 8}, {Answered: 7}, {Ended: B}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 13}, {Answered: 12}, {Answered: 14}, {Answered: 15}, {Answered: 16}, {Answered: 6}]
            trace:
            - *61
            - *62
            - *128
            - [*129, 8]
            - [&135 {id: *51, position: 1, pauses_before: 1, is_uncontended: false}, 13]
            - [*130, 14]
            - [&136 {id: *49, position: 1, pauses_before: 1, is_uncontended: false}, 16]
            - [&137 {id: *53, position: 2, pauses_before: 1, is_uncontended: false}, 6]
            reached: 1
            exchanges: *39
            endings: *32
            logs: {}
            state:
              clock: {start: 1798746361.433531, length: 3.581972360610962}
              changes: *33
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *34
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 4
      - Schedule:
          run:
            plan: {order: [B, Worker, Worker, A], pauses: *131, swaps_workers: false}
            fault: null
            steps:
            - *41
            - *56
            - *45
            - *132
            - *133
            - *134
            - *57
            - *43
            - *111
            - *57
            - {slot: Worker1, statement: *4, preamble: [], session: {Sql: 8}, stage: Delivered, reply: *11, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *13, preamble: [], session: {Sql: 8}, stage: Delivered, reply: *5, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *99
            - *45
            - *60
            - *44
            events: [{Answered: 0}, {Ended: B}, {Answered: 1}, {Answered: 3}, {Paused: 5}, {Answered: 2}, {Answered: 7}, {Answered: 6}, {Ended: A}, {Answered: 8}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 9}, {Answered: 13}, {Answered: 5}, {Answered: 15}]
            trace:
            - *46
            - [*72, 3]
            - [&139 {id: *26, position: 3, pauses_before: 1, is_uncontended: false}, 7]
            - [*135, 10]
            - [{id: *48, position: 1, pauses_before: 1, is_uncontended: false}, 11]
            - [*136, 12]
            - [&141 {id: *52, position: 2, pauses_before: 1, is_uncontended: false}, 5]
            - [*137, 15]
            reached: 1
            exchanges: *54
            endings: *32
            logs: {}
            state:
              clock: {start: 1798746375.0944865, length: 3.366745710372925}
              changes: *124
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *34
              delay_queues: []
              has_unread_keys: false
          number: 6
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, Worker, Worker, A], pauses: *138, swaps_workers: false}
            fault: null
            steps:
            - *41
            - *10
            - *7
            - *98
            - *89
            - *90
            - *6
            - *14
            - *43
            - *119
            - *14
            - {slot: Worker2, statement: *4, preamble: [], session: {Sql: 8}, stage: Delivered, reply: *16, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: *18, preamble: [], session: {Sql: 8}, stage: Delivered, reply: *5, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *122
            - *7
            - *21
            events: [{Answered: 0}, {Ended: B}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Paused: 6}, {Answered: 2}, {Answered: 8}, {Answered: 7}, {Ended: A}, {Answered: 9}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 10}, {Answered: 14}, {Answered: 6}]
            trace:
            - *46
            - *102
            - *24
            - [*139, 8]
            - [*140, 11]
            - [*141, 12]
            - [*142, 13]
            - [*143, 6]
            reached: 1
            exchanges: *54
            endings: *32
            logs: {}
            state:
              clock: {start: 1798746378.5309172, length: 2.958254337310791}
              changes: *33
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *34
              delay_queues: []
              has_unread_keys: false
          number: 7
          replays: []
          controls: []
          has_late_job: false
          count: 4
    follow_ups:
    - - race
      - 1
      - window_end: UPDATE counters SET n = 0 + 50 WHERE id = 1
        sources:
          was_tried: true
          traces: [[*47, [&144 {file: bullmq_shop.js, line: 10, function: 'Worker.payBonus [as processFn]', is_package: false}]], [*52, [&145 {file: bullmq_shop.js, line: 11, function: 'Worker.payBonus [as processFn]', is_package: false}]]]
          naming_table: [[1487150052, *144], [21159193, *145]]
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
