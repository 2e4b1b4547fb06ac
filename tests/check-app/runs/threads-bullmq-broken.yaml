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
    progress: {coverage: {run: [2, 0], missed: [0, 0], pending: [3, 8]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, is_unfinished: false}
    evidence:
      serial:
      - plan: &64 {order: [A, Worker, Worker, B], pauses: []}
        fault: null
        steps:
        - &34 {slot: A, statement: &3 {Redis: {name: EVALSHA, text: "evalsha 808626431266f2e834f\u2026 9 bull:bonuses:wait bull:bonuses:paused bull:bonuses:meta bull:bonuses:id bull:bonuses:comple\u2026", arguments: [!bytes "808626431266f2e834f108cac6b35ce556927132", [57], !bytes 'bull:bonuses:wait', !bytes 'bull:bonuses:paused', !bytes 'bull:bonuses:meta', !bytes 'bull:bonuses:id', !bytes 'bull:bonuses:completed', !bytes 'bull:bonuses:delayed'], keys: [[EVALSHA, !bytes 'bull:bonuses:wait']], script_hash: "808626431266f2e834f108cac6b35ce556927132", parts: ["808626431266f2e834f\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &10 {slot: Worker2, statement: &1 {Redis: {name: EVALSHA, text: "evalsha 6c4c6de2bece2ad8765\u2026 11 bull:bonuses:wait bull:bonuses:active bull:bonuses:priori\u2026 bull:bonuses:events bull:bonuses:stalled", arguments: [!bytes "6c4c6de2bece2ad87657691d945d902df2198f5e", [49, 49], !bytes 'bull:bonuses:wait', !bytes 'bull:bonuses:active', !bytes 'bull:bonuses:prioritized', !bytes 'bull:bonuses:events', !bytes 'bull:bonuses:stalled', !bytes 'bull:bonuses:limiter'], keys: [[EVALSHA, !bytes 'bull:bonuses:wait']], script_hash: "6c4c6de2bece2ad87657691d945d902df2198f5e", parts: ["6c4c6de2bece2ad8765\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "\u2026 1 0 0"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &35 {slot: Worker2, statement: &4 {Sql: [[SELECT n FROM counters WHERE id = 1, []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: &11 {Rows: {columns: [n], first: ["0"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &7 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "0 0 0 0"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &12 {slot: Worker2, statement: &2 {Redis: {name: BZPOPMIN, text: 'bzpopmin bull:bonuses:marker 5', arguments: [!bytes 'bull:bonuses:marker', [53]], keys: [[BZPOPMIN, !bytes 'bull:bonuses:marker']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: 'bull:bonuses:marker 0 0'}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &36 {slot: Worker2, statement: &13 {Sql: [[UPDATE counters SET n = 0 + 50 WHERE id = 1, []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: &5 {Written: {matched: 1, changed: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &6 {slot: Worker2, statement: &43 {Redis: {name: EVALSHA, text: "evalsha 11d69c87800ed307165\u2026 14 bull:bonuses:wait bull:bonuses:active bull:bonuses:priori\u2026 bull:bonuses:events bull:bonuses:stalled", arguments: [!bytes "11d69c87800ed307165e6eeba9c2e94d9fb95fcd", [49, 52], !bytes 'bull:bonuses:wait', !bytes 'bull:bonuses:active', !bytes 'bull:bonuses:prioritized', !bytes 'bull:bonuses:events', !bytes 'bull:bonuses:stalled', !bytes 'bull:bonuses:limiter'], keys: [[EVALSHA, !bytes 'bull:bonuses:wait']], script_hash: "11d69c87800ed307165e6eeba9c2e94d9fb95fcd", parts: ["11d69c87800ed307165\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &14 {slot: Worker1, statement: *2, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: 'bull:bonuses:marker 0 0'}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &67 {slot: B, statement: *3, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &15 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "\u2026 2 0 0"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: *4, preamble: [], session: {Sql: 3}, stage: Delivered, reply: &16 {Rows: {columns: [n], first: ["50"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &17 {slot: Worker2, statement: *2, preamble: [], session: {Sql: 5}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: &18 {Sql: [[UPDATE counters SET n = 50 + 50 WHERE id = 1, []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *5, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *6
        - *7
        - &20 {slot: Worker1, statement: *2, preamble: [], session: {Sql: 6}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Ended: A}, {Answered: 1}, {Answered: 2}, {Answered: 5}, {Answered: 6}, {Answered: 3}, {Answered: 8}, {Answered: 4}, {Ended: B}, {Answered: 9}, {Answered: 7}, {Answered: 10}, {Answered: 12}, {Answered: 13}, {Answered: 14}]
        trace:
        - &37 [{id: &25 {actor: A, label: 4071066277, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &38 [&22 {id: &69 {actor: Worker, label: 1487150052, occurrence: 0}, position: 2, pauses_before: 0, is_uncontended: false}, 2]
        - &23 [&44 {id: &70 {actor: Worker, label: 21159193, occurrence: 0}, position: 2, pauses_before: 0, is_uncontended: false}, 5]
        - &24 [&45 {id: &71 {actor: Worker, label: 304999993, occurrence: 0}, position: 2, pauses_before: 0, is_uncontended: false}, 6]
        - &72 [&117 {id: &21 {actor: B, label: 4071066277, occurrence: 0}, position: 3, pauses_before: 0, is_uncontended: false}, 8]
        - &26 [&46 {id: &73 {actor: Worker, label: 1487150052, occurrence: 1}, position: 2, pauses_before: 0, is_uncontended: false}, 10]
        - &27 [&47 {id: &74 {actor: Worker, label: 21159193, occurrence: 1}, position: 2, pauses_before: 0, is_uncontended: false}, 12]
        - &28 [&48 {id: &75 {actor: Worker, label: 304999993, occurrence: 1}, position: 2, pauses_before: 0, is_uncontended: false}, 13]
        reached: 0
        exchanges: &49 [&30 {slot: A, request: 'GET /broken?buyer=1', status: 200, location: null, is_dropped: false, body: []}, &29 {slot: B, request: 'GET /broken?buyer=2', status: 200, location: null, is_dropped: false, body: []}]
        endings: &31 {A: &8 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: *8}
        logs: {}
        state:
          clock: {start: 1798582643.0235674, length: 2.5913164615631104}
          changes: &32 [&39 {table: &9 {name: counters, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: n, is_key: false, data_type: "", is_generated: false}], quoted: public.counters, is_view: false}, row: ["1", "0"], count: -1}, {table: *9, row: ["1", "100"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &33 [14105, 14463, 17452, 19284, 33013, 35909, 37653, 37775, 38861, 39969, 41083, 41867, 42663, 42679, 42793, 42967, 43727, 44085, 44673, 45049, 45959, 46107]
          delay_queues: []
          has_unread_keys: false
      - plan: &76 {order: [B, Worker, Worker, A], pauses: []}
        fault: null
        steps: &77
        - &40 {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *10
        - &19 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0 0 0 0"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: *4, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *11, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *12
        - {slot: Worker2, statement: *13, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *5, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *6
        - *14
        - &104 {slot: A, statement: *3, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *15
        - {slot: Worker2, statement: *4, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *16, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *17
        - {slot: Worker2, statement: *18, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *5, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *6
        - *19
        - *20
        events: &78 [{Answered: 0}, {Ended: B}, {Answered: 1}, {Answered: 3}, {Answered: 5}, {Answered: 6}, {Answered: 2}, {Answered: 8}, {Answered: 4}, {Ended: A}, {Answered: 9}, {Answered: 7}, {Answered: 10}, {Answered: 12}, {Answered: 13}, {Answered: 14}]
        trace: &79
        - &41 [&125 {id: *21, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [*22, 3]
        - *23
        - *24
        - &111 [&126 {id: *25, position: 3, pauses_before: 0, is_uncontended: false}, 8]
        - *26
        - *27
        - *28
        reached: 0
        exchanges: &63 [*29, *30]
        endings: *31
        logs: {}
        state:
          clock: {start: 1798582645.653135, length: 2.644989490509033}
          changes: *32
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *33
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A, Worker, Worker], pauses: []}
        fault: null
        steps:
        - *34
        - *10
        - *35
        - *7
        - *17
        - *36
        - *6
        - *20
        events: [{Answered: 0}, {Ended: A}, {Answered: 1}, {Answered: 2}, {Answered: 5}, {Answered: 6}, {Answered: 3}]
        trace: [*37, *38, *23, *24]
        reached: 0
        exchanges: [*30]
        endings: {A: *8}
        logs: {}
        state:
          clock: {start: 1798582648.3213618, length: 1.3021416664123535}
          changes: &42 [*39, {table: *9, row: ["1", "50"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *33
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, Worker, Worker], pauses: []}
        fault: null
        steps:
        - *40
        - *10
        - *35
        - *7
        - *17
        - *36
        - *6
        - *20
        events: [{Answered: 0}, {Ended: B}, {Answered: 1}, {Answered: 2}, {Answered: 5}, {Answered: 6}, {Answered: 3}]
        trace: [*41, *38, *23, *24]
        reached: 0
        exchanges: [*29]
        endings: {B: *8}
        logs: {}
        state:
          clock: {start: 1798582649.6478984, length: 1.2569465637207031}
          changes: *42
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *33
          delay_queues: []
          has_unread_keys: false
      - plan: &80 {order: [A, B, Worker, Worker], pauses: []}
        fault: null
        steps:
        - *34
        - &81 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0 0 0 0"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &82 {slot: B, statement: *3, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &83 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "\u2026 1 0 0"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &50 {slot: Worker1, statement: *2, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: 'bull:bonuses:marker 0 0'}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &51 {slot: Worker1, statement: *4, preamble: [], session: {Sql: 6}, stage: Delivered, reply: *11, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &52 {slot: Worker1, statement: *13, preamble: [], session: {Sql: 6}, stage: Delivered, reply: *5, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &86 {slot: Worker1, statement: *43, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "\u2026 2 0 0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &53 {slot: Worker1, statement: *4, preamble: [], session: {Sql: 6}, stage: Delivered, reply: *16, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &54 {slot: Worker1, statement: *18, preamble: [], session: {Sql: 6}, stage: Delivered, reply: *5, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &89 {slot: Worker1, statement: *43, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *7
        - &55 {slot: Worker1, statement: *2, preamble: [], session: {Sql: 5}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &56 {slot: Worker2, statement: *2, preamble: [], session: {Sql: 7}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Ended: A}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 4}, {Answered: 11}, {Answered: 1}]
        trace:
        - *37
        - &90 [{id: *21, position: 1, pauses_before: 0, is_uncontended: false}, 2]
        - &57 [*22, 5]
        - &58 [*44, 6]
        - &59 [*45, 7]
        - &60 [*46, 8]
        - &61 [*47, 9]
        - &62 [*48, 10]
        reached: 0
        exchanges: *49
        endings: *31
        logs: {}
        state:
          clock: {start: 1798582650.9437392, length: 1.5362260341644287}
          changes: *32
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *33
          delay_queues: []
          has_unread_keys: false
      - plan: &91 {order: [B, A, Worker, Worker], pauses: []}
        fault: null
        steps: &92
        - *40
        - &65 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "\u2026 1 0 0"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *3, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &98 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "0 0 0 0"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - *50
        - *51
        - *52
        - &99 {slot: Worker1, statement: *43, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "\u2026 2 0 0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *53
        - *54
        - &66 {slot: Worker1, statement: *43, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &100 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0 0 0 0"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - *55
        - *56
        events: &93 [{Answered: 0}, {Ended: B}, {Answered: 2}, {Ended: A}, {Answered: 1}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 4}, {Answered: 11}, {Answered: 3}]
        trace: &94
        - *41
        - [{id: *25, position: 1, pauses_before: 0, is_uncontended: false}, 2]
        - *57
        - *58
        - *59
        - *60
        - *61
        - *62
        reached: 0
        exchanges: *63
        endings: *31
        logs: {}
        state:
          clock: {start: 1798582652.497908, length: 1.3806447982788086}
          changes: *32
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *33
          delay_queues: []
          has_unread_keys: false
      - plan: *64
        fault: null
        steps: &95
        - *34
        - *65
        - &68 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0 0 0 0"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &102 {slot: Worker1, statement: *2, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: 'bull:bonuses:marker 0 0'}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &84 {slot: Worker1, statement: *4, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *11, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &85 {slot: Worker1, statement: *13, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *5, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *66
        - &103 {slot: Worker2, statement: *2, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: 'bull:bonuses:marker 0 0'}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - *67
        - &105 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "\u2026 2 0 0"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &87 {slot: Worker1, statement: *4, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *16, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &106 {slot: Worker1, statement: *2, preamble: [], session: {Sql: 4}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &88 {slot: Worker1, statement: *18, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *5, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *66
        - *68
        - &107 {slot: Worker2, statement: *2, preamble: [], session: {Sql: 6}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        events: &96 [{Answered: 0}, {Ended: A}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 2}, {Answered: 8}, {Answered: 3}, {Ended: B}, {Answered: 9}, {Answered: 7}, {Answered: 10}, {Answered: 12}, {Answered: 13}, {Answered: 14}]
        trace: &97
        - *37
        - &108 [&118 {id: *69, position: 1, pauses_before: 0, is_uncontended: false}, 4]
        - &109 [&115 {id: *70, position: 1, pauses_before: 0, is_uncontended: false}, 5]
        - &110 [&116 {id: *71, position: 1, pauses_before: 0, is_uncontended: false}, 6]
        - *72
        - &112 [{id: *73, position: 1, pauses_before: 0, is_uncontended: false}, 10]
        - &113 [{id: *74, position: 1, pauses_before: 0, is_uncontended: false}, 12]
        - &114 [{id: *75, position: 1, pauses_before: 0, is_uncontended: false}, 13]
        reached: 0
        exchanges: *49
        endings: *31
        logs: {}
        state:
          clock: {start: 1798582653.8967927, length: 2.563331365585327}
          changes: *32
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *33
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *76
          fault: null
          steps: *77
          events: *78
          trace: *79
          reached: 0
          exchanges: *63
          endings: *31
          logs: {}
          state:
            clock: {start: 1798582658.9113195, length: 2.7802765369415283}
            changes: *32
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *33
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *80
          fault: null
          steps:
          - *34
          - *81
          - *82
          - *83
          - *84
          - *14
          - *85
          - *86
          - *87
          - *88
          - *89
          - *7
          - *20
          - *56
          events: [{Answered: 0}, {Ended: A}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 5}, {Answered: 11}, {Answered: 1}]
          trace: &101
          - *37
          - *90
          - [*22, 4]
          - *58
          - *59
          - *60
          - *61
          - *62
          reached: 0
          exchanges: *49
          endings: *31
          logs: {}
          state:
            clock: {start: 1798582661.7061741, length: 1.5053629875183105}
            changes: *32
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *33
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *91
          fault: null
          steps: *92
          events: *93
          trace: *94
          reached: 0
          exchanges: *63
          endings: *31
          logs: {}
          state:
            clock: {start: 1798582663.2377374, length: 1.5518927574157715}
            changes: *32
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *33
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *64
          fault: null
          steps: *95
          events: *96
          trace: *97
          reached: 0
          exchanges: *49
          endings: *31
          logs: {}
          state:
            clock: {start: 1798582664.8230045, length: 2.5990235805511475}
            changes: *32
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *33
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *80
          fault: null
          steps:
          - *34
          - *65
          - *82
          - *98
          - *84
          - *14
          - *85
          - *99
          - *87
          - *88
          - *66
          - *100
          - *20
          - *56
          events: [{Answered: 0}, {Ended: A}, {Answered: 2}, {Ended: B}, {Answered: 1}, {Answered: 4}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 5}, {Answered: 11}, {Answered: 3}]
          trace: *101
          reached: 0
          exchanges: *49
          endings: *31
          logs: {}
          state:
            clock: {start: 1798582667.455105, length: 1.3114895820617676}
            changes: *32
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *33
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *91
          fault: null
          steps: *92
          events: *93
          trace: *94
          reached: 0
          exchanges: *63
          endings: *31
          logs: {}
          state:
            clock: {start: 1798582668.7935462, length: 1.511951208114624}
            changes: *32
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *33
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *76
          fault: null
          steps:
          - *40
          - *65
          - *68
          - *102
          - *84
          - *85
          - *66
          - *103
          - *104
          - *105
          - *87
          - *106
          - *88
          - *66
          - *68
          - *107
          events: [{Answered: 0}, {Ended: B}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 2}, {Answered: 8}, {Answered: 3}, {Ended: A}, {Answered: 9}, {Answered: 7}, {Answered: 10}, {Answered: 12}, {Answered: 13}, {Answered: 14}]
          trace:
          - *41
          - *108
          - *109
          - *110
          - *111
          - *112
          - *113
          - *114
          reached: 0
          exchanges: *63
          endings: *31
          logs: {}
          state:
            clock: {start: 1798582670.358966, length: 2.6206555366516113}
            changes: *32
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *33
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *64
          fault: null
          steps:
          - *34
          - *65
          - *82
          - *98
          - *84
          - *14
          - *85
          - *66
          - &119 {slot: Worker2, statement: *2, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: 'bull:bonuses:marker 0 0'}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *105
          - *87
          - *20
          - *88
          - *66
          - *98
          - *56
          events: [{Answered: 0}, {Ended: A}, {Answered: 1}, {Answered: 4}, {Answered: 6}, {Answered: 7}, {Answered: 3}, {Answered: 2}, {Answered: 5}, {Ended: B}, {Answered: 9}, {Answered: 8}, {Answered: 10}, {Answered: 12}, {Answered: 13}, {Answered: 14}]
          trace:
          - *37
          - *108
          - &121 [*115, 6]
          - &122 [*116, 7]
          - [*117, 2]
          - *112
          - *113
          - *114
          reached: 0
          exchanges: *49
          endings: *31
          logs: {}
          state:
            clock: {start: 1798582673.015746, length: 2.469712495803833}
            changes: *32
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *33
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *64
          fault: null
          steps:
          - *34
          - *65
          - *68
          - &127 {slot: Worker1, statement: *4, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *11, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *50
          - &128 {slot: Worker1, statement: *13, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *5, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *66
          - *103
          - *67
          - *105
          - {slot: Worker1, statement: *4, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *16, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *55
          - {slot: Worker1, statement: *18, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *5, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *66
          - *68
          - *107
          events: [{Answered: 0}, {Ended: A}, {Answered: 1}, {Answered: 3}, {Answered: 5}, {Answered: 6}, {Answered: 2}, {Answered: 8}, {Answered: 4}, {Ended: B}, {Answered: 9}, {Answered: 7}, {Answered: 10}, {Answered: 12}, {Answered: 13}, {Answered: 14}]
          trace:
          - *37
          - &130 [*118, 3]
          - *109
          - *110
          - *72
          - *112
          - *113
          - *114
          reached: 0
          exchanges: *49
          endings: *31
          logs: {}
          state:
            clock: {start: 1798582675.5433114, length: 3.7584969997406006}
            changes: *32
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *33
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *64
          fault: null
          steps:
          - *34
          - {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &123 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "\u2026 1 0 0"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *98
          - *84
          - *14
          - *85
          - &120 {slot: Worker1, statement: *43, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *119
          - &124 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "\u2026 2 0 0"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *87
          - *20
          - *88
          - *120
          - *98
          - *56
          events: [{Answered: 0}, {Ended: A}, {Answered: 2}, {Answered: 4}, {Answered: 6}, {Answered: 7}, {Answered: 3}, {Answered: 1}, {Answered: 5}, {Ended: B}, {Answered: 9}, {Answered: 8}, {Answered: 10}, {Answered: 12}, {Answered: 13}, {Answered: 14}]
          trace:
          - *37
          - *108
          - *121
          - *122
          - [*117, 1]
          - *112
          - *113
          - *114
          reached: 0
          exchanges: *49
          endings: *31
          logs: {}
          state:
            clock: {start: 1798582679.336732, length: 2.5769846439361572}
            changes: *32
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *33
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *76
          fault: null
          steps:
          - {slot: A, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *123
          - *98
          - *84
          - *14
          - *85
          - *120
          - *119
          - *124
          - *87
          - *20
          - *88
          - *120
          - *98
          - *56
          events: [{Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 4}, {Answered: 6}, {Answered: 7}, {Answered: 3}, {Answered: 0}, {Answered: 5}, {Ended: A}, {Answered: 9}, {Answered: 8}, {Answered: 10}, {Answered: 12}, {Answered: 13}, {Answered: 14}]
          trace:
          - [*125, 1]
          - *108
          - *121
          - *122
          - [*126, 0]
          - *112
          - *113
          - *114
          reached: 0
          exchanges: *49
          endings: *31
          logs: {}
          state:
            clock: {start: 1798582681.953694, length: 2.5699241161346436}
            changes: *32
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *33
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &131 {order: [A, Worker, Worker, B], pauses: [*70]}
            fault: null
            steps:
            - *34
            - *65
            - *68
            - *127
            - *55
            - *128
            - *103
            - *67
            - &132 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "\u2026 2 0 0"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - &136 {slot: Worker2, statement: &129 {Redis: {name: EVALSHA, text: "evalsha 9cafb5464f1264634c4\u2026 9 bull:bonuses:stalled bull:bonuses:wait bull:bonuses:active bull:bonuses:stalle\u2026 bull:bonuses:meta", arguments: [!bytes "9cafb5464f1264634c440ee2e365936bafa909b6", [57], !bytes 'bull:bonuses:stalled', !bytes 'bull:bonuses:wait', !bytes 'bull:bonuses:active', !bytes 'bull:bonuses:stalled-check', !bytes 'bull:bonuses:meta', !bytes 'bull:bonuses:paused'], keys: [[EVALSHA, !bytes 'bull:bonuses:stalled']], script_hash: "9cafb5464f1264634c440ee2e365936bafa909b6", parts: ["9cafb5464f1264634c4\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: ""}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - &137 {slot: Worker1, statement: *129, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: ""}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - *68
            - *103
            - &133 {slot: Worker2, statement: *4, preamble: [], session: {Sql: 8}, stage: Delivered, reply: *11, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &134 {slot: Worker2, statement: *13, preamble: [], session: {Sql: 8}, stage: Delivered, reply: *5, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *68
            - &135 {slot: Worker2, statement: *43, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *107
            - *66
            events: [{Answered: 0}, {Ended: A}, {Answered: 1}, {Answered: 3}, {Paused: 5}, {Answered: 2}, {Answered: 7}, {Answered: 6}, {Ended: B}, {Answered: 8}, {Answered: 9}, {Answered: 11}, {Answered: 13}, {Answered: 12}, {Answered: 14}, {Answered: 15}, {Answered: 16}, {Answered: 5}, {Answered: 10}, {Answered: 18}]
            trace:
            - *37
            - *130
            - &138 [&144 {id: *21, position: 3, pauses_before: 1, is_uncontended: false}, 7]
            - [&139 {id: *73, position: 2, pauses_before: 1, is_uncontended: false}, 13]
            - [&140 {id: *70, position: 2, pauses_before: 1, is_uncontended: false}, 14]
            - [&141 {id: *71, position: 2, pauses_before: 1, is_uncontended: false}, 16]
            - &142 [{id: *74, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&143 {id: *75, position: 1, pauses_before: 1, is_uncontended: false}, 18]
            reached: 1
            exchanges: *49
            endings: *31
            logs: {}
            state:
              clock: {start: 1798582656.617084, length: 2.2745137214660645}
              changes: *42
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *33
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *131
            fault: null
            steps:
            - *34
            - *65
            - *68
            - *127
            - {slot: Worker1, statement: *2, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Error: {message: the connection was closed, conflict: null}}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - *128
            - *103
            - *67
            - *132
            - *103
            - *133
            - *134
            - *135
            - *68
            - {slot: Worker2, statement: *2, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - *66
            - *136
            - *137
            - *100
            - {slot: Worker1, statement: *2, preamble: [], session: {Sql: 9}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - *68
            - *107
            events: [{Answered: 0}, {Ended: A}, {Answered: 1}, {Answered: 3}, {Paused: 5}, {Answered: 2}, {Answered: 7}, {Answered: 6}, {Ended: B}, {Answered: 8}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 9}, {Answered: 13}, {Answered: 5}, {Answered: 15}, {Answered: 16}, {Answered: 17}, {Answered: 4}, {Answered: 18}, {Answered: 14}, {Answered: 20}]
            trace:
            - *37
            - *130
            - *138
            - [*139, 10]
            - [*140, 11]
            - [*141, 12]
            - *142
            - [*143, 15]
            reached: 1
            exchanges: *49
            endings: *31
            logs: {}
            state:
              clock: {start: 1798582684.5506032, length: 7.223196029663086}
              changes: *42
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *33
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: true
          count: 1
      - Schedule:
          run:
            plan: {order: [A, Worker, Worker, B], pauses: [*71]}
            fault: null
            steps:
            - *34
            - *65
            - *68
            - *106
            - *84
            - *85
            - *66
            - *103
            - *67
            - *132
            - *103
            - {slot: Worker2, statement: *4, preamble: [], session: {Sql: 8}, stage: Delivered, reply: *16, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: *18, preamble: [], session: {Sql: 8}, stage: Delivered, reply: *5, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *135
            - *68
            - *107
            events: [{Answered: 0}, {Ended: A}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Paused: 6}, {Answered: 2}, {Answered: 8}, {Answered: 7}, {Ended: B}, {Answered: 9}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 10}, {Answered: 14}, {Answered: 6}]
            trace:
            - *37
            - *108
            - *109
            - [*144, 8]
            - [*139, 11]
            - [{id: *74, position: 2, pauses_before: 1, is_uncontended: false}, 12]
            - [*141, 13]
            - [*143, 6]
            reached: 1
            exchanges: *49
            endings: *31
            logs: {}
            state:
              clock: {start: 1798582691.8216722, length: 2.5104727745056152}
              changes: *32
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *33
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
      - window_end: UPDATE counters SET n = 0 + 50 WHERE id = 1
        sources:
          was_tried: true
          traces: [[{actor: Worker, label: 21159193, occurrence: 0}, [&146 {file: bullmq_shop.js, line: 11, function: 'Worker.payBonus [as processFn]', is_package: false}]], [{actor: Worker, label: 1487150052, occurrence: 0}, [&145 {file: bullmq_shop.js, line: 10, function: 'Worker.payBonus [as processFn]', is_package: false}]]]
          naming_table: [[1487150052, *145], [21159193, *146]]
        fix: Untried
  unchecked: []
  aborted: null
