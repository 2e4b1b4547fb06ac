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
    progress: {coverage: {run: [14, 0], missed: [0, 0], pending: [0, 61]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &37 {order: [A, Worker, Worker, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &38 {slot: A, statement: &4 {Sql: [[UPDATE counters SET n = n + 1000 WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &2 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &39 {slot: A, statement: &5 {Redis: {name: EVALSHA, text: "evalsha 808626431266f2e834f\u2026 9 bull:bonuses:wait bull:bonuses:paused bull:bonuses:meta bull:bonuses:id bull:bonuses:comple\u2026", arguments: [!bytes "808626431266f2e834f108cac6b35ce556927132", [57], !bytes 'bull:bonuses:wait', !bytes 'bull:bonuses:paused', !bytes 'bull:bonuses:meta', !bytes 'bull:bonuses:id', !bytes 'bull:bonuses:completed', !bytes 'bull:bonuses:delayed'], keys: [[EVALSHA, !bytes 'bull:bonuses:wait']], script_hash: "808626431266f2e834f108cac6b35ce556927132", parts: ["808626431266f2e834f\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &11 {slot: Worker1, statement: &1 {Redis: {name: EVALSHA, text: "evalsha 6c4c6de2bece2ad8765\u2026 11 bull:bonuses:wait bull:bonuses:active bull:bonuses:priori\u2026 bull:bonuses:events bull:bonuses:stalled", arguments: [!bytes "6c4c6de2bece2ad87657691d945d902df2198f5e", [49, 49], !bytes 'bull:bonuses:wait', !bytes 'bull:bonuses:active', !bytes 'bull:bonuses:prioritized', !bytes 'bull:bonuses:events', !bytes 'bull:bonuses:stalled', !bytes 'bull:bonuses:limiter'], keys: [[EVALSHA, !bytes 'bull:bonuses:wait']], script_hash: "6c4c6de2bece2ad87657691d945d902df2198f5e", parts: ["6c4c6de2bece2ad8765\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "\u2026 1 0 0"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &8 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "0 0 0 0"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &12 {slot: Worker1, statement: &6 {Sql: [[SELECT n FROM counters WHERE id = 1, []]]}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: &48 {Rows: {columns: [n], first: ["1000"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &13 {slot: Worker1, statement: &49 {Sql: [[UPDATE counters SET n = $1 WHERE id = 1, ["1050"]]]}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &7 {slot: Worker1, statement: &50 {Redis: {name: EVALSHA, text: "evalsha 11d69c87800ed307165\u2026 14 bull:bonuses:wait bull:bonuses:active bull:bonuses:priori\u2026 bull:bonuses:events bull:bonuses:stalled", arguments: [!bytes "11d69c87800ed307165e6eeba9c2e94d9fb95fcd", [49, 52], !bytes 'bull:bonuses:wait', !bytes 'bull:bonuses:active', !bytes 'bull:bonuses:prioritized', !bytes 'bull:bonuses:events', !bytes 'bull:bonuses:stalled', !bytes 'bull:bonuses:limiter'], keys: [[EVALSHA, !bytes 'bull:bonuses:wait']], script_hash: "11d69c87800ed307165e6eeba9c2e94d9fb95fcd", parts: ["11d69c87800ed307165\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &14 {slot: Worker1, statement: &3 {Redis: {name: BZPOPMIN, text: 'bzpopmin bull:bonuses:marker 5', arguments: [!bytes 'bull:bonuses:marker', [53]], keys: [[BZPOPMIN, !bytes 'bull:bonuses:marker']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: 'bull:bonuses:marker 0 0'}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &16 {slot: Worker2, statement: *3, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: 'bull:bonuses:marker 0 0'}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &40 {slot: B, statement: *4, preamble: [], session: {Sql: 8}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &41 {slot: B, statement: *5, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &17 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "\u2026 2 0 0"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &18 {slot: Worker1, statement: *6, preamble: [], session: {Sql: 5}, stage: Delivered, reply: &53 {Rows: {columns: [n], first: ["2050"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &19 {slot: Worker1, statement: &54 {Sql: [[UPDATE counters SET n = $1 WHERE id = 1, ["2100"]]]}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *7
        - &20 {slot: Worker1, statement: *3, preamble: [], session: {Sql: 6}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - *8
        - &21 {slot: Worker2, statement: *3, preamble: [], session: {Sql: 7}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: &15 {Redis: {name: EVALSHA, text: "evalsha 9cafb5464f1264634c4\u2026 9 bull:bonuses:stalled bull:bonuses:wait bull:bonuses:active bull:bonuses:stalle\u2026 bull:bonuses:meta", arguments: [!bytes "9cafb5464f1264634c440ee2e365936bafa909b6", [57], !bytes 'bull:bonuses:stalled', !bytes 'bull:bonuses:wait', !bytes 'bull:bonuses:active', !bytes 'bull:bonuses:stalled-check', !bytes 'bull:bonuses:meta', !bytes 'bull:bonuses:paused'], keys: [[EVALSHA, !bytes 'bull:bonuses:stalled']], script_hash: "9cafb5464f1264634c440ee2e365936bafa909b6", parts: ["9cafb5464f1264634c4\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Held, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        events: &42 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 3}, {Answered: 9}, {Answered: 10}, {Answered: 7}, {Ended: B}, {Answered: 11}, {Answered: 8}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 16}]
        trace: &43
        - &78 [{id: &27 {actor: A, label: 1393069336, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &79 [&131 {id: &28 {actor: A, label: 4071066277, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &24 [&114 {id: &59 {actor: Worker, label: 1487150052, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: false}, 4]
        - &25 [&120 {id: &60 {actor: Worker, label: 84547509, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: false}, 5]
        - &26 [&121 {id: &61 {actor: Worker, label: 304999993, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: false}, 6]
        - [&122 {id: &22 {actor: B, label: 1393069336, occurrence: 0}, position: 3, pauses_before: 0, is_uncontended: false}, 9]
        - &123 [{id: &23 {actor: B, label: 4071066277, occurrence: 0}, position: 3, pauses_before: 0, is_uncontended: false}, 10]
        - &117 [&29 {id: &64 {actor: Worker, label: 1487150052, occurrence: 1}, position: 1, pauses_before: 0, is_uncontended: false}, 12]
        - &118 [&30 {id: &65 {actor: Worker, label: 84547509, occurrence: 1}, position: 1, pauses_before: 0, is_uncontended: false}, 13]
        - &119 [&31 {id: &66 {actor: Worker, label: 304999993, occurrence: 1}, position: 1, pauses_before: 0, is_uncontended: false}, 14]
        reached: 0
        exchanges: &44 [&33 {slot: A, request: 'GET /top-up?buyer=1', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, &32 {slot: B, request: 'GET /top-up?buyer=2', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &34 {A: &9 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: *9}
        logs: {}
        state:
          clock: {start: 1798746298.3258586, length: 3.4167990684509277}
          changes: &35 [&145 {table: &10 {name: counters, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: n, is_key: false, data_type: "", is_generated: false}], quoted: public.counters, is_view: false}, row: ["1", "0"], count: -1}, {table: *10, row: ["1", "2100"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &36 [18853, 21252, 22728, 29968, 33963, 34739, 35827, 36093, 37265, 38507, 38627, 39779, 40047, 41085, 41763, 42689, 42779, 43967, 44315, 44751, 45005, 46681]
          delay_queues: []
          has_unread_keys: false
      - plan: &45 {order: [B, Worker, Worker, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &46 {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &47 {slot: B, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *11
        - *8
        - *12
        - *13
        - *7
        - *14
        - {slot: Worker2, statement: *15, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: ""}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - *16
        - &51 {slot: A, statement: *4, preamble: [], session: {Sql: 8}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &52 {slot: A, statement: *5, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *17
        - *18
        - *19
        - *7
        - *20
        - *8
        - *21
        events: [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 3}, {Answered: 8}, {Answered: 10}, {Answered: 11}, {Answered: 7}, {Ended: A}, {Answered: 12}, {Answered: 9}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Answered: 17}]
        trace:
        - &57 [&138 {id: *22, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &58 [&139 {id: *23, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - *24
        - *25
        - *26
        - [&62 {id: *27, position: 3, pauses_before: 0, is_uncontended: false}, 10]
        - [&63 {id: *28, position: 3, pauses_before: 0, is_uncontended: false}, 11]
        - [*29, 13]
        - [*30, 14]
        - [*31, 15]
        reached: 0
        exchanges: &67 [*32, *33]
        endings: *34
        logs: {}
        state:
          clock: {start: 1798746301.8106902, length: 3.3521602153778076}
          changes: *35
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *36
          delay_queues: []
          has_unread_keys: false
      - plan: *37
        fault: null
        steps: &110
        - *38
        - *39
        - *11
        - *8
        - *12
        - *13
        - *7
        - *14
        - *16
        - *40
        - *41
        - *17
        - *18
        - *19
        - *7
        - *20
        - *8
        - *21
        events: *42
        trace: *43
        reached: 0
        exchanges: *44
        endings: *34
        logs: {}
        state:
          clock: {start: 1798746305.2463562, length: 3.2017085552215576}
          changes: *35
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *36
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *45
          fault: null
          steps:
          - *46
          - *47
          - &68 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "\u2026 1 0 0"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - &56 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "0 0 0 0"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - &69 {slot: Worker2, statement: *6, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *48, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &70 {slot: Worker2, statement: *49, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &55 {slot: Worker2, statement: *50, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &71 {slot: Worker2, statement: *3, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: 'bull:bonuses:marker 0 0'}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - &72 {slot: Worker1, statement: *3, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: 'bull:bonuses:marker 0 0'}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *51
          - *52
          - &73 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "\u2026 2 0 0"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - &74 {slot: Worker2, statement: *6, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *53, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &75 {slot: Worker2, statement: *54, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *55
          - &76 {slot: Worker2, statement: *3, preamble: [], session: {Sql: 6}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *56
          - &77 {slot: Worker1, statement: *3, preamble: [], session: {Sql: 7}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 3}, {Answered: 9}, {Answered: 10}, {Answered: 7}, {Ended: A}, {Answered: 11}, {Answered: 8}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 16}]
          trace:
          - *57
          - *58
          - &158 [&80 {id: *59, position: 2, pauses_before: 0, is_uncontended: false}, 4]
          - &159 [&81 {id: *60, position: 2, pauses_before: 0, is_uncontended: false}, 5]
          - [&82 {id: *61, position: 2, pauses_before: 0, is_uncontended: false}, 6]
          - &115 [*62, 9]
          - &116 [*63, 10]
          - [&83 {id: *64, position: 2, pauses_before: 0, is_uncontended: false}, 12]
          - [&84 {id: *65, position: 2, pauses_before: 0, is_uncontended: false}, 13]
          - [&85 {id: *66, position: 2, pauses_before: 0, is_uncontended: false}, 14]
          reached: 0
          exchanges: *67
          endings: *34
          logs: {}
          state:
            clock: {start: 1798746312.288493, length: 3.3672895431518555}
            changes: *35
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *36
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, Worker, Worker, B], pauses: [], swaps_workers: true}
          fault: null
          steps:
          - *38
          - *39
          - *68
          - *56
          - *69
          - *70
          - *55
          - *71
          - *72
          - *40
          - *41
          - *73
          - *74
          - *75
          - *55
          - *76
          - *56
          - *77
          events: *42
          trace: *43
          reached: 0
          exchanges: *44
          endings: *34
          logs: {}
          state:
            clock: {start: 1798746315.8004658, length: 3.2563631534576416}
            changes: *35
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *36
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: &86 {order: [A, B, Worker, Worker], pauses: [], swaps_workers: false}
          fault: null
          steps:
          - *38
          - *39
          - {slot: Worker2, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0 0 0 0"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - &87 {slot: B, statement: *4, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &88 {slot: B, statement: *5, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "\u2026 1 0 0"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - &89 {slot: Worker1, statement: *6, preamble: [], session: {Sql: 7}, stage: Delivered, reply: &142 {Rows: {columns: [n], first: ["2000"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &90 {slot: Worker1, statement: &143 {Sql: [[UPDATE counters SET n = $1 WHERE id = 1, ["2050"]]]}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: *50, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "\u2026 2 0 0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &91 {slot: Worker1, statement: *6, preamble: [], session: {Sql: 7}, stage: Delivered, reply: *53, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &92 {slot: Worker1, statement: *54, preamble: [], session: {Sql: 7}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: *50, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &93 {slot: Worker1, statement: *3, preamble: [], session: {Sql: 8}, stage: Delivered, reply: {Value: 'bull:bonuses:marker 0 0'}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "0 0 0 0"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - &94 {slot: Worker1, statement: *3, preamble: [], session: {Sql: 8}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - &95 {slot: Worker2, statement: *3, preamble: [], session: {Sql: 9}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 2}]
          trace: &96
          - *78
          - *79
          - &111 [{id: *22, position: 1, pauses_before: 0, is_uncontended: false}, 3]
          - &112 [{id: *23, position: 1, pauses_before: 0, is_uncontended: false}, 4]
          - &100 [*80, 6]
          - &101 [*81, 7]
          - &102 [*82, 8]
          - &103 [*83, 9]
          - &104 [*84, 10]
          - &105 [*85, 11]
          reached: 0
          exchanges: *44
          endings: *34
          logs: {}
          state:
            clock: {start: 1798746319.1382587, length: 2.159381866455078}
            changes: *35
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *36
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *86
          fault: null
          steps:
          - *38
          - *39
          - *11
          - *87
          - *88
          - &97 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "0 0 0 0"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *89
          - *90
          - &98 {slot: Worker1, statement: *50, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "\u2026 2 0 0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *91
          - *92
          - *7
          - *93
          - &99 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0 0 0 0"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *94
          - *95
          events: [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 2}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 5}]
          trace: *96
          reached: 0
          exchanges: *44
          endings: *34
          logs: {}
          state:
            clock: {start: 1798746321.3755147, length: 1.9876272678375244}
            changes: *35
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *36
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: &106 {order: [B, A, Worker, Worker], pauses: [], swaps_workers: false}
          fault: null
          steps: &107
          - *46
          - *47
          - *11
          - {slot: A, statement: *4, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *5, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *97
          - *89
          - *90
          - *98
          - *91
          - *92
          - *7
          - *93
          - *99
          - *94
          - *95
          events: &108 [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 2}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 5}]
          trace: &109
          - *57
          - *58
          - [{id: *27, position: 1, pauses_before: 0, is_uncontended: false}, 3]
          - [{id: *28, position: 1, pauses_before: 0, is_uncontended: false}, 4]
          - *100
          - *101
          - *102
          - *103
          - *104
          - *105
          reached: 0
          exchanges: *67
          endings: *34
          logs: {}
          state:
            clock: {start: 1798746323.4371555, length: 2.0107290744781494}
            changes: *35
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *36
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *106
          fault: null
          steps: *107
          events: *108
          trace: *109
          reached: 0
          exchanges: *67
          endings: *34
          logs: {}
          state:
            clock: {start: 1798746325.5252097, length: 2.123077392578125}
            changes: *35
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *36
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *37
          fault: null
          steps: *110
          events: *42
          trace: *43
          reached: 0
          exchanges: *44
          endings: *34
          logs: {}
          state:
            clock: {start: 1798746327.7725263, length: 3.2302322387695312}
            changes: *35
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *36
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *86
          fault: null
          steps:
          - *38
          - *39
          - *11
          - *87
          - *88
          - *97
          - {slot: Worker1, statement: *15, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: ""}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *89
          - *90
          - *98
          - *91
          - *92
          - *7
          - *93
          - *99
          - *94
          - {slot: Worker2, statement: *15, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: ""}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *95
          events: [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 2}, {Answered: 7}, {Answered: 8}, {Answered: 6}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 5}, {Answered: 16}]
          trace:
          - *78
          - *79
          - *111
          - *112
          - [*80, 7]
          - [*81, 8]
          - [*82, 9]
          - [*83, 10]
          - [*84, 11]
          - [*85, 12]
          reached: 0
          exchanges: *44
          endings: *34
          logs: {}
          state:
            clock: {start: 1798746331.1395032, length: 2.203427791595459}
            changes: *35
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *36
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *106
          fault: null
          steps: *107
          events: *108
          trace: *109
          reached: 0
          exchanges: *67
          endings: *34
          logs: {}
          state:
            clock: {start: 1798746333.4494774, length: 2.233180522918701}
            changes: *35
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *36
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *45
          fault: null
          steps:
          - *46
          - *47
          - *11
          - &140 {slot: Worker1, statement: *6, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *48, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &113 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "0 0 0 0"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - &141 {slot: Worker1, statement: *49, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *7
          - *14
          - *16
          - *51
          - *52
          - *17
          - {slot: Worker1, statement: *6, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *53, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: *54, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *7
          - *20
          - *113
          - *21
          events: [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Answered: 5}, {Answered: 6}, {Answered: 4}, {Answered: 9}, {Answered: 10}, {Answered: 7}, {Ended: A}, {Answered: 11}, {Answered: 8}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 16}]
          trace:
          - *57
          - *58
          - &144 [*114, 3]
          - *25
          - *26
          - *115
          - *116
          - *117
          - *118
          - *119
          reached: 0
          exchanges: *67
          endings: *34
          logs: {}
          state:
            clock: {start: 1798746335.8232954, length: 3.3053932189941406}
            changes: *35
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *36
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *37
          fault: null
          steps:
          - *38
          - *39
          - *11
          - *87
          - *113
          - &124 {slot: Worker1, statement: *6, preamble: [], session: {Sql: 6}, stage: Delivered, reply: *48, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &125 {slot: Worker1, statement: *49, preamble: [], session: {Sql: 6}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *7
          - *72
          - &126 {slot: Worker2, statement: *3, preamble: [], session: {Sql: 8}, stage: Delivered, reply: {Value: 'bull:bonuses:marker 0 0'}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *41
          - *17
          - &127 {slot: Worker1, statement: *6, preamble: [], session: {Sql: 6}, stage: Delivered, reply: *53, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &128 {slot: Worker1, statement: *54, preamble: [], session: {Sql: 6}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *7
          - *77
          - *113
          - &130 {slot: Worker2, statement: *3, preamble: [], session: {Sql: 8}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 4}, {Answered: 3}, {Answered: 10}, {Answered: 8}, {Ended: B}, {Answered: 11}, {Answered: 9}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 16}]
          trace:
          - *78
          - *79
          - &132 [*114, 5]
          - &133 [*120, 6]
          - &134 [*121, 7]
          - [*122, 3]
          - *123
          - *117
          - *118
          - *119
          reached: 0
          exchanges: *44
          endings: *34
          logs: {}
          state:
            clock: {start: 1798746339.3139033, length: 3.167231798171997}
            changes: *35
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *36
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *37
          fault: null
          steps: *110
          events: *42
          trace: *43
          reached: 0
          exchanges: *44
          endings: *34
          logs: {}
          state:
            clock: {start: 1798746342.5207727, length: 4.476665258407593}
            changes: *35
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *36
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *37
          fault: null
          steps:
          - *38
          - &135 {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *5, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - &136 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "\u2026 1 0 0"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *113
          - *124
          - *125
          - &129 {slot: Worker1, statement: *50, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *72
          - *126
          - *41
          - &137 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "\u2026 2 0 0"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *127
          - *128
          - *129
          - *77
          - *113
          - *130
          events: [{Answered: 0}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 4}, {Answered: 1}, {Answered: 10}, {Answered: 8}, {Ended: B}, {Answered: 11}, {Answered: 9}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 16}]
          trace:
          - *78
          - [*131, 2]
          - *132
          - *133
          - *134
          - [*122, 1]
          - *123
          - *117
          - *118
          - *119
          reached: 0
          exchanges: *44
          endings: *34
          logs: {}
          state:
            clock: {start: 1798746347.0870066, length: 3.1988651752471924}
            changes: *35
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *36
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *45
          fault: null
          steps:
          - *38
          - *135
          - {slot: B, statement: *5, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *136
          - *113
          - *124
          - *125
          - *129
          - *72
          - *126
          - {slot: A, statement: *5, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *137
          - *127
          - *128
          - *129
          - *77
          - *113
          - *130
          events: [{Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 4}, {Answered: 0}, {Answered: 10}, {Answered: 8}, {Ended: A}, {Answered: 11}, {Answered: 9}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 16}]
          trace:
          - [*138, 1]
          - [*139, 2]
          - *132
          - *133
          - *134
          - [*62, 0]
          - *116
          - *117
          - *118
          - *119
          reached: 0
          exchanges: *44
          endings: *34
          logs: {}
          state:
            clock: {start: 1798746350.3432014, length: 3.3182547092437744}
            changes: *35
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *36
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &146 {order: [A, Worker, Worker, B], pauses: &164 [*60], swaps_workers: false}
            fault: null
            steps:
            - *38
            - *39
            - *11
            - *140
            - *113
            - *141
            - *71
            - &147 {slot: B, statement: *4, preamble: [], session: {Sql: 7}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &148 {slot: B, statement: *5, preamble: [], session: {Sql: 8}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - &171 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "\u2026 2 0 0"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - &149 {slot: Worker2, statement: *6, preamble: [], session: {Sql: 9}, stage: Delivered, reply: *142, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &150 {slot: Worker2, statement: *143, preamble: [], session: {Sql: 9}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: {Redis: {name: EVAL, text: "eval --[[   Move job fro\u2026 14 bull:bonuses:wait bull:bonuses:active bull:bonuses:priori\u2026 bull:bonuses:events bull:bonuses:stalled", arguments: [!bytes "--[[\n  Move job from active to a finished status (completed or failed)\n  A job can only be moved to completed if it was active.\n  The job must be locked before it can be moved to a finished status,\n  ", [49, 52], !bytes 'bull:bonuses:wait', !bytes 'bull:bonuses:active', !bytes 'bull:bonuses:prioritized', !bytes 'bull:bonuses:events', !bytes 'bull:bonuses:stalled', !bytes 'bull:bonuses:limiter'], keys: [[EVAL, !bytes 'bull:bonuses:wait']], script_hash: "11d69c87800ed307165e6eeba9c2e94d9fb95fcd", parts: ["545d75dede45427c"]}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *71
            - *113
            - *76
            - *7
            - &151 {slot: Worker1, statement: *3, preamble: [], session: {Sql: 10}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Paused: 5}, {Answered: 4}, {Answered: 7}, {Answered: 8}, {Answered: 6}, {Ended: B}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 5}, {Answered: 16}]
            trace:
            - *78
            - *79
            - *144
            - &152 [&160 {id: *22, position: 3, pauses_before: 1, is_uncontended: false}, 7]
            - &153 [&161 {id: *23, position: 3, pauses_before: 1, is_uncontended: false}, 8]
            - &154 [&174 {id: *64, position: 2, pauses_before: 1, is_uncontended: false}, 10]
            - &155 [{id: *60, position: 2, pauses_before: 1, is_uncontended: false}, 11]
            - [{id: {actor: Worker, label: 3284216506, occurrence: 0}, position: 2, pauses_before: 1, is_uncontended: false}, 12]
            - &156 [&162 {id: *65, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&163 {id: *61, position: 1, pauses_before: 1, is_uncontended: false}, 16]
            reached: 1
            exchanges: *44
            endings: *34
            logs: {}
            state:
              clock: {start: 1798746308.830901, length: 3.3710145950317383}
              changes: &157 [*145, {table: *10, row: ["1", "1050"], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *36
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *146
            fault: null
            steps:
            - *38
            - *39
            - *11
            - *8
            - *12
            - *13
            - *71
            - *147
            - *148
            - {slot: Worker2, statement: *1, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "\u2026 2 0 0"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - *149
            - *150
            - {slot: Worker2, statement: *50, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *71
            - *8
            - *76
            - *7
            - *151
            events: [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 4}, {Paused: 5}, {Answered: 3}, {Answered: 7}, {Answered: 8}, {Answered: 6}, {Ended: B}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 5}, {Answered: 16}]
            trace:
            - *78
            - *79
            - *24
            - *152
            - *153
            - *154
            - *155
            - [&176 {id: *61, position: 2, pauses_before: 1, is_uncontended: false}, 12]
            - *156
            - [&177 {id: *66, position: 1, pauses_before: 1, is_uncontended: false}, 16]
            reached: 1
            exchanges: *44
            endings: *34
            logs: {}
            state:
              clock: {start: 1798746353.7798004, length: 7.176940441131592}
              changes: *157
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *36
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 1], {opener: *59, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, Worker, Worker, B], pauses: &168 [*61], swaps_workers: false}
            fault: null
            steps:
            - *38
            - *39
            - *68
            - *56
            - *69
            - *70
            - *55
            - *14
            - *147
            - *148
            - *137
            - {slot: Worker1, statement: *6, preamble: [], session: {Sql: 9}, stage: Delivered, reply: *53, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *54, preamble: [], session: {Sql: 9}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *129
            - *14
            - *56
            - *20
            - &165 {slot: Worker2, statement: *3, preamble: [], session: {Sql: 10}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 4}, {Answered: 5}, {Paused: 6}, {Answered: 3}, {Answered: 8}, {Answered: 9}, {Answered: 7}, {Ended: B}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Answered: 6}]
            trace:
            - *78
            - *79
            - *158
            - *159
            - [*160, 8]
            - [*161, 9]
            - [&166 {id: *64, position: 1, pauses_before: 1, is_uncontended: false}, 11]
            - [*162, 12]
            - [*163, 13]
            - [&167 {id: *66, position: 2, pauses_before: 1, is_uncontended: false}, 6]
            reached: 1
            exchanges: *44
            endings: *34
            logs: {}
            state:
              clock: {start: 1798746364.4296062, length: 2.944096565246582}
              changes: *35
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *36
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 6
      - Schedule:
          run:
            plan: {order: [B, Worker, Worker, A], pauses: *164, swaps_workers: false}
            fault: null
            steps:
            - *46
            - *47
            - *68
            - *56
            - *69
            - *70
            - *14
            - &169 {slot: A, statement: *4, preamble: [], session: {Sql: 7}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &170 {slot: A, statement: *5, preamble: [], session: {Sql: 8}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *137
            - {slot: Worker1, statement: *6, preamble: [], session: {Sql: 9}, stage: Delivered, reply: *142, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *143, preamble: [], session: {Sql: 9}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *129
            - *14
            - *56
            - *20
            - *55
            - *165
            events: [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 4}, {Paused: 5}, {Answered: 3}, {Answered: 7}, {Answered: 8}, {Answered: 6}, {Ended: A}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 5}, {Answered: 16}]
            trace:
            - *57
            - *58
            - *158
            - [&172 {id: *27, position: 3, pauses_before: 1, is_uncontended: false}, 7]
            - [&173 {id: *28, position: 3, pauses_before: 1, is_uncontended: false}, 8]
            - [*166, 10]
            - [{id: *60, position: 1, pauses_before: 1, is_uncontended: false}, 11]
            - [*163, 12]
            - [&175 {id: *65, position: 2, pauses_before: 1, is_uncontended: false}, 5]
            - [*167, 16]
            reached: 1
            exchanges: *67
            endings: *34
            logs: {}
            state:
              clock: {start: 1798746384.4262207, length: 2.881783962249756}
              changes: *157
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *36
              delay_queues: []
              has_unread_keys: false
          number: 8
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, Worker, Worker, A], pauses: *168, swaps_workers: false}
            fault: null
            steps:
            - *46
            - *47
            - *11
            - *140
            - *113
            - *141
            - *7
            - *71
            - *169
            - *170
            - *171
            - {slot: Worker2, statement: *6, preamble: [], session: {Sql: 9}, stage: Delivered, reply: *53, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: *54, preamble: [], session: {Sql: 9}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: *50, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *71
            - *113
            - *76
            - *151
            events: [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Answered: 5}, {Paused: 6}, {Answered: 4}, {Answered: 8}, {Answered: 9}, {Answered: 7}, {Ended: A}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Answered: 6}]
            trace:
            - *57
            - *58
            - *144
            - *25
            - [*172, 8]
            - [*173, 9]
            - [*174, 11]
            - [*175, 12]
            - [*176, 13]
            - [*177, 6]
            reached: 1
            exchanges: *67
            endings: *34
            logs: {}
            state:
              clock: {start: 1798746387.3995783, length: 2.7014410495758057}
              changes: *35
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *36
              delay_queues: []
              has_unread_keys: false
          number: 9
          replays: []
          controls: []
          has_late_job: false
          count: 6
    follow_ups:
    - - race
      - 1
      - window_end: UPDATE counters SET n = 1050 WHERE id = 1
        sources:
          was_tried: true
          traces: [[*59, [&178 {file: node/payments.js, line: 32, function: 'Worker.payBonus [as processFn]', is_package: false}]], [*65, [&179 {file: node/payments.js, line: 33, function: 'Worker.payBonus [as processFn]', is_package: false}]]]
          naming_table: [[1487150052, *178], [84547509, *179]]
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
