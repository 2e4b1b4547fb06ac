Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, refusals: null}
  catalog:
    tables: [counters, events, jobs, lines, meta, orders, plans, seats, tags, users]
    indirect: [bump, one_seat]
    routines: [bump, one_seat]
    committing: [bump]
    compound: []
    triggered: [seats]
    deferred: {}
    cascading: []
    neighbours: {}
    is_mutable: false
  pairs:
  - cast: [null, false]
    progress: {coverage: {run: [2, 0], missed: [0, 0], pending: [5, 10]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, is_unfinished: false}
    evidence:
      serial:
      - plan: &73 {order: [A, Worker, Worker, B], pauses: []}
        fault: null
        steps: &106
        - &36 {slot: A, statement: &4 {Sql: [[UPDATE counters SET n = n + 1000 WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &2 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &37 {slot: A, statement: &5 {Redis: {name: EVALSHA, text: "evalsha 808626431266f2e834f\u2026 9 bull:bonuses:wait bull:bonuses:paused bull:bonuses:meta bull:bonuses:id bull:bonuses:comple\u2026", arguments: [!bytes "808626431266f2e834f108cac6b35ce556927132", [57], !bytes 'bull:bonuses:wait', !bytes 'bull:bonuses:paused', !bytes 'bull:bonuses:meta', !bytes 'bull:bonuses:id', !bytes 'bull:bonuses:completed', !bytes 'bull:bonuses:delayed'], keys: [[EVALSHA, !bytes 'bull:bonuses:wait']], script_hash: "808626431266f2e834f108cac6b35ce556927132", parts: ["808626431266f2e834f\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &11 {slot: Worker1, statement: &1 {Redis: {name: EVALSHA, text: "evalsha 6c4c6de2bece2ad8765\u2026 11 bull:bonuses:wait bull:bonuses:active bull:bonuses:priori\u2026 bull:bonuses:events bull:bonuses:stalled", arguments: [!bytes "6c4c6de2bece2ad87657691d945d902df2198f5e", [49, 49], !bytes 'bull:bonuses:wait', !bytes 'bull:bonuses:active', !bytes 'bull:bonuses:prioritized', !bytes 'bull:bonuses:events', !bytes 'bull:bonuses:stalled', !bytes 'bull:bonuses:limiter'], keys: [[EVALSHA, !bytes 'bull:bonuses:wait']], script_hash: "6c4c6de2bece2ad87657691d945d902df2198f5e", parts: ["6c4c6de2bece2ad8765\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "\u2026 1 0 0"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &8 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "0 0 0 0"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &12 {slot: Worker1, statement: &6 {Sql: [[SELECT n FROM counters WHERE id = 1, []]]}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: &83 {Rows: {columns: [n], first: ["1000"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &13 {slot: Worker1, statement: &84 {Sql: [[UPDATE counters SET n = $1 WHERE id = 1, ["1050"]]]}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &7 {slot: Worker1, statement: &46 {Redis: {name: EVALSHA, text: "evalsha 11d69c87800ed307165\u2026 14 bull:bonuses:wait bull:bonuses:active bull:bonuses:priori\u2026 bull:bonuses:events bull:bonuses:stalled", arguments: [!bytes "11d69c87800ed307165e6eeba9c2e94d9fb95fcd", [49, 52], !bytes 'bull:bonuses:wait', !bytes 'bull:bonuses:active', !bytes 'bull:bonuses:prioritized', !bytes 'bull:bonuses:events', !bytes 'bull:bonuses:stalled', !bytes 'bull:bonuses:limiter'], keys: [[EVALSHA, !bytes 'bull:bonuses:wait']], script_hash: "11d69c87800ed307165e6eeba9c2e94d9fb95fcd", parts: ["11d69c87800ed307165\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &14 {slot: Worker1, statement: &3 {Redis: {name: BZPOPMIN, text: 'bzpopmin bull:bonuses:marker 5', arguments: [!bytes 'bull:bonuses:marker', [53]], keys: [[BZPOPMIN, !bytes 'bull:bonuses:marker']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: 'bull:bonuses:marker 0 0'}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &15 {slot: Worker2, statement: *3, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: 'bull:bonuses:marker 0 0'}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &74 {slot: B, statement: *4, preamble: [], session: {Sql: 8}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &75 {slot: B, statement: *5, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &16 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "\u2026 2 0 0"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &17 {slot: Worker1, statement: *6, preamble: [], session: {Sql: 5}, stage: Delivered, reply: &47 {Rows: {columns: [n], first: ["2050"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &18 {slot: Worker1, statement: &48 {Sql: [[UPDATE counters SET n = $1 WHERE id = 1, ["2100"]]]}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *7
        - &19 {slot: Worker1, statement: *3, preamble: [], session: {Sql: 6}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - *8
        - &20 {slot: Worker2, statement: *3, preamble: [], session: {Sql: 7}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        events: &107 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 3}, {Answered: 9}, {Answered: 10}, {Answered: 7}, {Ended: B}, {Answered: 11}, {Answered: 8}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 16}]
        trace: &108
        - &38 [{id: &26 {actor: A, label: 1393069336, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &39 [&125 {id: &27 {actor: A, label: 4071066277, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &23 [&112 {id: &49 {actor: Worker, label: 1487150052, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: false}, 4]
        - &24 [&115 {id: &50 {actor: Worker, label: 84547509, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: false}, 5]
        - &25 [&116 {id: &51 {actor: Worker, label: 304999993, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: false}, 6]
        - [&77 {id: &21 {actor: B, label: 1393069336, occurrence: 0}, position: 3, pauses_before: 0, is_uncontended: false}, 9]
        - &117 [&78 {id: &22 {actor: B, label: 4071066277, occurrence: 0}, position: 3, pauses_before: 0, is_uncontended: false}, 10]
        - &28 [&79 {id: &52 {actor: Worker, label: 1487150052, occurrence: 1}, position: 1, pauses_before: 0, is_uncontended: false}, 12]
        - &29 [&80 {id: &53 {actor: Worker, label: 84547509, occurrence: 1}, position: 1, pauses_before: 0, is_uncontended: false}, 13]
        - &30 [&81 {id: &54 {actor: Worker, label: 304999993, occurrence: 1}, position: 1, pauses_before: 0, is_uncontended: false}, 14]
        reached: 0
        exchanges: &55 [&32 {slot: A, request: 'GET /top-up?buyer=1', status: 200, location: null, is_dropped: false, body: []}, &31 {slot: B, request: 'GET /top-up?buyer=2', status: 200, location: null, is_dropped: false, body: []}]
        endings: &33 {A: &9 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: *9}
        logs: {}
        state:
          clock: {start: 1798582182.8252025, length: 2.633843183517456}
          changes: &34 [&40 {table: &10 {name: counters, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: n, is_key: false, data_type: "", is_generated: false}], quoted: public.counters, is_view: false}, row: ["1", "0"], count: -1}, {table: *10, row: ["1", "2100"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &35 [12607, 14524, 18425, 27342, 32937, 33239, 33971, 34079, 34365, 34545, 35005, 35155, 37537, 38933, 39309, 39621, 42513, 43171, 43531, 43779, 44617, 45401]
          delay_queues: []
          has_unread_keys: false
      - plan: &82 {order: [B, Worker, Worker, A], pauses: []}
        fault: null
        steps:
        - &41 {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &42 {slot: B, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *11
        - *8
        - *12
        - *13
        - *7
        - *14
        - *15
        - &85 {slot: A, statement: *4, preamble: [], session: {Sql: 8}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &86 {slot: A, statement: *5, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *16
        - *17
        - *18
        - *7
        - *19
        - *8
        - *20
        events: &89 [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 3}, {Answered: 9}, {Answered: 10}, {Answered: 7}, {Ended: A}, {Answered: 11}, {Answered: 8}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 16}]
        trace:
        - &43 [{id: *21, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &44 [&131 {id: *22, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - *23
        - *24
        - *25
        - &93 [&132 {id: *26, position: 3, pauses_before: 0, is_uncontended: false}, 9]
        - &94 [{id: *27, position: 3, pauses_before: 0, is_uncontended: false}, 10]
        - *28
        - *29
        - *30
        reached: 0
        exchanges: &72 [*31, *32]
        endings: *33
        logs: {}
        state:
          clock: {start: 1798582185.4742265, length: 2.715991735458374}
          changes: *34
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *35
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A, Worker, Worker], pauses: []}
        fault: null
        steps:
        - *36
        - *37
        - *11
        - *8
        - *12
        - *13
        - *7
        - *19
        - *20
        events: [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 3}]
        trace:
        - *38
        - *39
        - *23
        - *24
        - *25
        reached: 0
        exchanges: [*32]
        endings: {A: *9}
        logs: {}
        state:
          clock: {start: 1798582188.2146432, length: 1.10813570022583}
          changes: &45 [*40, {table: *10, row: ["1", "1050"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *35
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, Worker, Worker], pauses: []}
        fault: null
        steps:
        - *41
        - *42
        - *11
        - *8
        - *12
        - *13
        - *7
        - *19
        - *20
        events: [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 3}]
        trace:
        - *43
        - *44
        - *23
        - *24
        - *25
        reached: 0
        exchanges: [*31]
        endings: {B: *9}
        logs: {}
        state:
          clock: {start: 1798582189.3517296, length: 1.0840630531311035}
          changes: *45
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *35
          delay_queues: []
          has_unread_keys: false
      - plan: &98 {order: [A, B, Worker, Worker], pauses: []}
        fault: null
        steps: &109
        - *36
        - *37
        - *11
        - &99 {slot: B, statement: *4, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &100 {slot: B, statement: *5, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &56 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "0 0 0 0"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &57 {slot: Worker1, statement: *6, preamble: [], session: {Sql: 7}, stage: Delivered, reply: &134 {Rows: {columns: [n], first: ["2000"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &58 {slot: Worker1, statement: &135 {Sql: [[UPDATE counters SET n = $1 WHERE id = 1, ["2050"]]]}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &59 {slot: Worker1, statement: *46, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "\u2026 2 0 0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &60 {slot: Worker1, statement: *6, preamble: [], session: {Sql: 7}, stage: Delivered, reply: *47, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &61 {slot: Worker1, statement: *48, preamble: [], session: {Sql: 7}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *7
        - &62 {slot: Worker1, statement: *3, preamble: [], session: {Sql: 8}, stage: Delivered, reply: {Value: 'bull:bonuses:marker 0 0'}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &63 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0 0 0 0"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &64 {slot: Worker1, statement: *3, preamble: [], session: {Sql: 8}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &65 {slot: Worker2, statement: *3, preamble: [], session: {Sql: 9}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        events: &110 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 2}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 5}]
        trace: &101
        - *38
        - *39
        - [{id: *21, position: 1, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *22, position: 1, pauses_before: 0, is_uncontended: false}, 4]
        - &66 [&90 {id: *49, position: 2, pauses_before: 0, is_uncontended: false}, 6]
        - &67 [&91 {id: *50, position: 2, pauses_before: 0, is_uncontended: false}, 7]
        - &68 [&92 {id: *51, position: 2, pauses_before: 0, is_uncontended: false}, 8]
        - &69 [&95 {id: *52, position: 2, pauses_before: 0, is_uncontended: false}, 9]
        - &70 [&96 {id: *53, position: 2, pauses_before: 0, is_uncontended: false}, 10]
        - &71 [&97 {id: *54, position: 2, pauses_before: 0, is_uncontended: false}, 11]
        reached: 0
        exchanges: *55
        endings: *33
        logs: {}
        state:
          clock: {start: 1798582190.455816, length: 1.5105834007263184}
          changes: *34
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *35
          delay_queues: []
          has_unread_keys: false
      - plan: &102 {order: [B, A, Worker, Worker], pauses: []}
        fault: null
        steps: &103
        - *41
        - *42
        - *11
        - {slot: A, statement: *4, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *5, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *56
        - *57
        - *58
        - *59
        - *60
        - *61
        - *7
        - *62
        - *63
        - *64
        - *65
        events: &104 [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 2}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 5}]
        trace: &105
        - *43
        - *44
        - [{id: *26, position: 1, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *27, position: 1, pauses_before: 0, is_uncontended: false}, 4]
        - *66
        - *67
        - *68
        - *69
        - *70
        - *71
        reached: 0
        exchanges: *72
        endings: *33
        logs: {}
        state:
          clock: {start: 1798582192.0335367, length: 1.4380593299865723}
          changes: *34
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *35
          delay_queues: []
          has_unread_keys: false
      - plan: *73
        fault: null
        steps:
        - *36
        - *37
        - *11
        - *8
        - *12
        - *13
        - *7
        - *14
        - *15
        - {slot: Worker2, statement: &76 {Redis: {name: EVALSHA, text: "evalsha 9cafb5464f1264634c4\u2026 9 bull:bonuses:stalled bull:bonuses:wait bull:bonuses:active bull:bonuses:stalle\u2026 bull:bonuses:meta", arguments: [!bytes "9cafb5464f1264634c440ee2e365936bafa909b6", [57], !bytes 'bull:bonuses:stalled', !bytes 'bull:bonuses:wait', !bytes 'bull:bonuses:active', !bytes 'bull:bonuses:stalled-check', !bytes 'bull:bonuses:meta', !bytes 'bull:bonuses:paused'], keys: [[EVALSHA, !bytes 'bull:bonuses:stalled']], script_hash: "9cafb5464f1264634c440ee2e365936bafa909b6", parts: ["9cafb5464f1264634c4\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: ""}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - *74
        - *75
        - *16
        - *17
        - *18
        - *7
        - *19
        - {slot: Worker1, statement: *76, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: ""}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - *8
        - *20
        events: [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 3}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 7}, {Ended: B}, {Answered: 12}, {Answered: 8}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Answered: 17}, {Answered: 18}]
        trace:
        - *38
        - *39
        - *23
        - *24
        - *25
        - [*77, 10]
        - [*78, 11]
        - [*79, 13]
        - [*80, 14]
        - [*81, 15]
        reached: 0
        exchanges: *55
        endings: *33
        logs: {}
        state:
          clock: {start: 1798582193.4969923, length: 2.7783520221710205}
          changes: *34
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *35
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *82
          fault: null
          steps:
          - *41
          - *42
          - {slot: Worker2, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "\u2026 1 0 0"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - &88 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "0 0 0 0"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker2, statement: *6, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *83, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker2, statement: *84, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &87 {slot: Worker2, statement: *46, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &133 {slot: Worker2, statement: *3, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: 'bull:bonuses:marker 0 0'}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - &113 {slot: Worker1, statement: *3, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: 'bull:bonuses:marker 0 0'}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *85
          - *86
          - {slot: Worker2, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "\u2026 2 0 0"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker2, statement: *6, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *47, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker2, statement: *48, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *87
          - &136 {slot: Worker2, statement: *3, preamble: [], session: {Sql: 6}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *88
          - &114 {slot: Worker1, statement: *3, preamble: [], session: {Sql: 7}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          events: *89
          trace:
          - *43
          - *44
          - [*90, 4]
          - [*91, 5]
          - [*92, 6]
          - *93
          - *94
          - [*95, 12]
          - [*96, 13]
          - [*97, 14]
          reached: 0
          exchanges: *72
          endings: *33
          logs: {}
          state:
            clock: {start: 1798582199.0096688, length: 2.8037967681884766}
            changes: *34
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *35
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *98
          fault: null
          steps:
          - *36
          - *37
          - {slot: Worker2, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0 0 0 0"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *99
          - *100
          - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "\u2026 1 0 0"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *57
          - *58
          - {slot: Worker1, statement: *46, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "\u2026 2 0 0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *60
          - *61
          - {slot: Worker1, statement: *46, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *62
          - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "0 0 0 0"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *64
          - *65
          events: [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 2}]
          trace: *101
          reached: 0
          exchanges: *55
          endings: *33
          logs: {}
          state:
            clock: {start: 1798582201.8300636, length: 1.4918980598449707}
            changes: *34
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *35
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *102
          fault: null
          steps: *103
          events: *104
          trace: *105
          reached: 0
          exchanges: *72
          endings: *33
          logs: {}
          state:
            clock: {start: 1798582203.3514376, length: 1.4046452045440674}
            changes: *34
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *35
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *73
          fault: null
          steps: *106
          events: *107
          trace: *108
          reached: 0
          exchanges: *55
          endings: *33
          logs: {}
          state:
            clock: {start: 1798582204.8001707, length: 2.7125511169433594}
            changes: *34
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *35
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *98
          fault: null
          steps: *109
          events: *110
          trace: *101
          reached: 0
          exchanges: *55
          endings: *33
          logs: {}
          state:
            clock: {start: 1798582207.5620968, length: 1.5560834407806396}
            changes: *34
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *35
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *102
          fault: null
          steps: *103
          events: *104
          trace: *105
          reached: 0
          exchanges: *72
          endings: *33
          logs: {}
          state:
            clock: {start: 1798582209.1586866, length: 1.4843120574951172}
            changes: *34
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *35
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *82
          fault: null
          steps:
          - *41
          - *42
          - *11
          - &138 {slot: Worker1, statement: *6, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *83, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &111 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "0 0 0 0"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - &139 {slot: Worker1, statement: *84, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *7
          - *14
          - *15
          - *85
          - *86
          - *16
          - {slot: Worker1, statement: *6, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *47, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: *48, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *7
          - *19
          - *111
          - *20
          events: [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Answered: 5}, {Answered: 6}, {Answered: 4}, {Answered: 9}, {Answered: 10}, {Answered: 7}, {Ended: A}, {Answered: 11}, {Answered: 8}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 16}]
          trace:
          - *43
          - *44
          - &145 [*112, 3]
          - *24
          - *25
          - *93
          - *94
          - *28
          - *29
          - *30
          reached: 0
          exchanges: *72
          endings: *33
          logs: {}
          state:
            clock: {start: 1798582210.673628, length: 2.7335057258605957}
            changes: *34
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *35
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *73
          fault: null
          steps:
          - *36
          - *37
          - *11
          - *99
          - *111
          - &118 {slot: Worker1, statement: *6, preamble: [], session: {Sql: 6}, stage: Delivered, reply: *83, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &119 {slot: Worker1, statement: *84, preamble: [], session: {Sql: 6}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *7
          - *113
          - &120 {slot: Worker2, statement: *3, preamble: [], session: {Sql: 8}, stage: Delivered, reply: {Value: 'bull:bonuses:marker 0 0'}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *75
          - *16
          - &121 {slot: Worker1, statement: *6, preamble: [], session: {Sql: 6}, stage: Delivered, reply: *47, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &122 {slot: Worker1, statement: *48, preamble: [], session: {Sql: 6}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *7
          - *114
          - *111
          - &124 {slot: Worker2, statement: *3, preamble: [], session: {Sql: 8}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 4}, {Answered: 3}, {Answered: 10}, {Answered: 8}, {Ended: B}, {Answered: 11}, {Answered: 9}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 16}]
          trace:
          - *38
          - *39
          - &126 [*112, 5]
          - &127 [*115, 6]
          - &128 [*116, 7]
          - [*77, 3]
          - *117
          - *28
          - *29
          - *30
          reached: 0
          exchanges: *55
          endings: *33
          logs: {}
          state:
            clock: {start: 1798582213.4541116, length: 2.648606777191162}
            changes: *34
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *35
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *73
          fault: null
          steps: *106
          events: *107
          trace: *108
          reached: 0
          exchanges: *55
          endings: *33
          logs: {}
          state:
            clock: {start: 1798582216.1353135, length: 3.897160291671753}
            changes: *34
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *35
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *73
          fault: null
          steps:
          - *36
          - {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *5, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &129 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "\u2026 1 0 0"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *111
          - *118
          - *119
          - &123 {slot: Worker1, statement: *46, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *113
          - *120
          - *75
          - &130 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "\u2026 2 0 0"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *121
          - *122
          - *123
          - *114
          - *111
          - *124
          events: [{Answered: 0}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 4}, {Answered: 1}, {Answered: 10}, {Answered: 8}, {Ended: B}, {Answered: 11}, {Answered: 9}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 16}]
          trace:
          - *38
          - [*125, 2]
          - *126
          - *127
          - *128
          - [*77, 1]
          - *117
          - *28
          - *29
          - *30
          reached: 0
          exchanges: *55
          endings: *33
          logs: {}
          state:
            clock: {start: 1798582220.239334, length: 2.686183214187622}
            changes: *34
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *35
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *82
          fault: null
          steps:
          - *41
          - {slot: A, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *5, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *129
          - *111
          - *118
          - *119
          - *123
          - *113
          - *120
          - *86
          - *130
          - *121
          - *122
          - *123
          - *114
          - {slot: Worker2, statement: *76, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: ""}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *111
          - *124
          - {slot: Worker1, statement: *76, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: ""}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 0}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 4}, {Answered: 1}, {Answered: 10}, {Answered: 8}, {Ended: A}, {Answered: 11}, {Answered: 9}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 16}, {Answered: 17}, {Answered: 19}]
          trace:
          - *43
          - [*131, 2]
          - *126
          - *127
          - *128
          - [*132, 1]
          - *94
          - *28
          - *29
          - *30
          reached: 0
          exchanges: *72
          endings: *33
          logs: {}
          state:
            clock: {start: 1798582222.9712887, length: 2.7959136962890625}
            changes: *34
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *35
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &137 {order: [A, Worker, Worker, B], pauses: [*50]}
            fault: null
            steps:
            - *36
            - *37
            - *11
            - *8
            - *12
            - *13
            - *133
            - &140 {slot: B, statement: *4, preamble: [], session: {Sql: 7}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &141 {slot: B, statement: *5, preamble: [], session: {Sql: 8}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &153 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "\u2026 2 0 0"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - &142 {slot: Worker2, statement: *6, preamble: [], session: {Sql: 9}, stage: Delivered, reply: *134, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &143 {slot: Worker2, statement: *135, preamble: [], session: {Sql: 9}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &154 {slot: Worker2, statement: *46, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *133
            - *8
            - *136
            - *7
            - &144 {slot: Worker1, statement: *3, preamble: [], session: {Sql: 10}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 4}, {Paused: 5}, {Answered: 3}, {Answered: 7}, {Answered: 8}, {Answered: 6}, {Ended: B}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 5}, {Answered: 16}]
            trace:
            - *38
            - *39
            - *23
            - &146 [&155 {id: *21, position: 3, pauses_before: 1, is_uncontended: false}, 7]
            - &147 [&156 {id: *22, position: 3, pauses_before: 1, is_uncontended: false}, 8]
            - &148 [&157 {id: *52, position: 2, pauses_before: 1, is_uncontended: false}, 10]
            - &149 [{id: *50, position: 2, pauses_before: 1, is_uncontended: false}, 11]
            - &150 [&158 {id: *51, position: 2, pauses_before: 1, is_uncontended: false}, 12]
            - &151 [{id: *53, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - &152 [&159 {id: *54, position: 1, pauses_before: 1, is_uncontended: false}, 16]
            reached: 1
            exchanges: *55
            endings: *33
            logs: {}
            state:
              clock: {start: 1798582196.4786763, length: 2.509244441986084}
              changes: *45
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *35
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *137
            fault: null
            steps:
            - *36
            - *37
            - *11
            - *138
            - *111
            - *139
            - *133
            - *140
            - *141
            - {slot: Worker2, statement: *1, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "\u2026 2 0 0"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - *142
            - *143
            - {slot: Worker2, statement: *46, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *133
            - *111
            - {slot: Worker2, statement: *3, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - *7
            - *144
            events: [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Paused: 5}, {Answered: 4}, {Answered: 7}, {Answered: 8}, {Answered: 6}, {Ended: B}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 5}, {Answered: 16}]
            trace:
            - *38
            - *39
            - *145
            - *146
            - *147
            - *148
            - *149
            - *150
            - *151
            - *152
            reached: 1
            exchanges: *55
            endings: *33
            logs: {}
            state:
              clock: {start: 1798582225.8117166, length: 6.541032791137695}
              changes: *45
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *35
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, Worker, Worker, B], pauses: [*51]}
            fault: null
            steps:
            - *36
            - *37
            - *11
            - *8
            - *12
            - *13
            - *7
            - *133
            - *140
            - *141
            - *153
            - {slot: Worker2, statement: *6, preamble: [], session: {Sql: 9}, stage: Delivered, reply: *47, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: *48, preamble: [], session: {Sql: 9}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *154
            - *133
            - *8
            - *136
            - *144
            events: [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 4}, {Answered: 5}, {Paused: 6}, {Answered: 3}, {Answered: 8}, {Answered: 9}, {Answered: 7}, {Ended: B}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Answered: 6}]
            trace:
            - *38
            - *39
            - *23
            - *24
            - [*155, 8]
            - [*156, 9]
            - [*157, 11]
            - [{id: *53, position: 2, pauses_before: 1, is_uncontended: false}, 12]
            - [*158, 13]
            - [*159, 6]
            reached: 1
            exchanges: *55
            endings: *33
            logs: {}
            state:
              clock: {start: 1798582232.4200554, length: 2.4434711933135986}
              changes: *34
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *35
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups:
    - - race
      - 1
      - window_end: UPDATE counters SET n = 1050 WHERE id = 1
        sources:
          was_tried: true
          traces: [[{actor: Worker, label: 84547509, occurrence: 0}, [&161 {file: node/payments.js, line: 33, function: 'Worker.payBonus [as processFn]', is_package: false}]], [{actor: Worker, label: 1487150052, occurrence: 0}, [&160 {file: node/payments.js, line: 32, function: 'Worker.payBonus [as processFn]', is_package: false}]]]
          naming_table: [[1487150052, *160], [84547509, *161]]
        fix: Untried
  unchecked: []
  aborted: null
