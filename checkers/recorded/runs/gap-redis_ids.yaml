Checked:
  testbed: {versions: [Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, bottleneck: null, refusals: null}
  catalog: {tables: [], indirect: [], routines: [], committing: [], compound: [], notifying: [], triggered: [], deferred: {}, unique: {}, cascading: [], neighbours: {}, is_mutable: false}
  recording: {requests: 1, writing: 1, merged: 0, filtered: 0, checked: [POST /watch], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/watch"
    headers: [[host, !bytes "127.0.0.1:25123"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps:
      - &1 {slot: A, statement: &5 {Redis: {name: WATCH, text: WATCH stock, arguments: [!bytes 'stock'], keys: [[WATCH, !bytes 'stock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &2 {slot: A, statement: &6 {Redis: {name: GET, text: GET stock, arguments: [!bytes 'stock'], keys: [[GET, !bytes 'stock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "5"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &3 {slot: A, statement: &7 {Redis: {name: INCRBY, text: INCRBY ids 1, arguments: [!bytes 'ids', [49]], keys: [[INCRBY, !bytes 'ids']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      - &4 {slot: A, statement: &15 {Redis: {name: EXEC, text: 'MULTI; SET stock 4; HSET order:1 left 4; RPUSH orders 1; EXEC', arguments: [!bytes 'stock', [52], !bytes 'order:1', !bytes 'left', [52], !bytes 'orders', [49]], keys: [[SET, !bytes 'stock'], [HSET, !bytes 'order:1'], [RPUSH, !bytes 'orders']], script_hash: null, parts: [SET, HSET, RPUSH]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK 1 1}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace: [[{id: &8 {actor: A, label: 3734453543, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: &9 {actor: A, label: 548722868, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: &10 {actor: A, label: 1191760159, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 2], [{id: &11 {actor: A, label: 2475155483, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 3]]
      reached: 0
      exchanges: [&12 {slot: A, request: POST /watch, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: []
        calls: []
        violation: null
        keys: []
        key_changes: [{key: [0, !bytes 'ids'], old: null, new: "1", has_ttl: false}, &14 {key: [0, !bytes 'order:1'], old: null, new: {left: "4"}, has_ttl: false}, {key: [0, !bytes 'orders'], old: null, new: ["1"], has_ttl: false}, {key: [0, !bytes 'stock'], old: "5", new: "4", has_ttl: false}]
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - operations: [[POST /watch, POST /watch], false]
    progress: {coverage: {run: [3, 3], missed: [0, 0], pending: [0, 6]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - *1
        - *2
        - *3
        - *4
        - &25 {slot: B, statement: *5, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &35 {slot: B, statement: *6, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "4"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &26 {slot: B, statement: *7, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &16 {Redis: {name: EXEC, text: 'MULTI; SET stock 3; HSET order:2 left 3; RPUSH orders 2; EXEC', arguments: [!bytes 'stock', [51], !bytes 'order:2', !bytes 'left', [51], !bytes 'orders', [50]], keys: &27 [[SET, !bytes 'stock'], [HSET, !bytes 'order:2'], [RPUSH, !bytes 'orders']], script_hash: null, parts: [SET, HSET, RPUSH]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK 1 2}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}]
        trace:
        - &28 [{id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &29 [{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &30 [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &17 {actor: B, label: 3734453543, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &18 {actor: B, label: 548722868, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: &19 {actor: B, label: 1191760159, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: &20 {actor: B, label: 2475155483, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: &31 [*12, &21 {slot: B, request: POST /watch, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &22 {A: &13 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *13}
        logs: {}
        state:
          clock: {start: 1798743970.18146, length: 0.044362545013427734}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: &23 [{key: [0, !bytes 'ids'], old: null, new: "2", has_ttl: false}, *14, {key: [0, !bytes 'order:2'], old: null, new: {left: "3"}, has_ttl: false}, {key: [0, !bytes 'orders'], old: null, new: ["1", "2"], has_ttl: false}, &32 {key: [0, !bytes 'stock'], old: "5", new: "3", has_ttl: false}]
          expired_keys: []
          ports: &24 [15045, 25171, 26253, 26637, 32879, 32901, 36629, 37625, 37901, 38183, 39879, 40251, 40921, 41365, 42131, 42499, 43367, 43775, 43925, 44731, 44791, 45275]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: *5, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "5"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *15, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK 1 1}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *5, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *6, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "4"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *7, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *16, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK 1 2}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}]
        trace:
        - [{id: *17, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *18, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *19, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *20, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *8, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *9, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: *10, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: *11, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: [*21, *12]
        endings: *22
        logs: {}
        state:
          clock: {start: 1798743970.2851377, length: 0.06461834907531738}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: *23
          expired_keys: []
          ports: *24
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*11], swaps_workers: false}
            fault: null
            steps:
            - *1
            - *2
            - *3
            - {slot: A, statement: *15, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *25
            - &33 {slot: B, statement: *6, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "5"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *26
            - {slot: B, statement: &34 {Redis: {name: EXEC, text: 'MULTI; SET stock 4; HSET order:2 left 4; RPUSH orders 2; EXEC', arguments: [!bytes 'stock', [52], !bytes 'order:2', !bytes 'left', [52], !bytes 'orders', [50]], keys: *27, script_hash: null, parts: [SET, HSET, RPUSH]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK 1 1}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *1
            - {slot: A, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "4"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "3"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: &36 {Redis: {name: EXEC, text: 'MULTI; SET stock 3; HSET order:3 left 3; RPUSH orders 3; EXEC', arguments: [!bytes 'stock', [51], !bytes 'order:3', !bytes 'left', [51], !bytes 'orders', [51]], keys: [[SET, !bytes 'stock'], [HSET, !bytes 'order:3'], [RPUSH, !bytes 'orders']], script_hash: null, parts: [SET, HSET, RPUSH]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK 1 2}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 3}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: A}]
            trace:
            - *28
            - *29
            - *30
            - &37 [{id: *17, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - &38 [{id: *18, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - &39 [{id: *19, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *20, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [{id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            - [{id: {actor: A, label: 3734453543, occurrence: 1}, position: 0, pauses_before: 1, is_uncontended: true}, 8]
            - [{id: {actor: A, label: 548722868, occurrence: 1}, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            - [{id: {actor: A, label: 1191760159, occurrence: 1}, position: 0, pauses_before: 1, is_uncontended: true}, 10]
            - [{id: {actor: A, label: 2475155483, occurrence: 1}, position: 0, pauses_before: 1, is_uncontended: true}, 11]
            reached: 1
            exchanges: *31
            endings: *22
            logs: {}
            state:
              clock: {start: 1798743970.4268894, length: 0.16699600219726562}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: [&40 {key: [0, !bytes 'ids'], old: null, new: "3", has_ttl: false}, {key: [0, !bytes 'order:2'], old: null, new: {left: "4"}, has_ttl: false}, &41 {key: [0, !bytes 'order:3'], old: null, new: {left: "3"}, has_ttl: false}, {key: [0, !bytes 'orders'], old: null, new: ["2", "3"], has_ttl: false}, *32]
              expired_keys: []
              ports: *24
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 3
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*11, *20], swaps_workers: false}
            fault: null
            steps:
            - *1
            - *2
            - *3
            - *4
            - *25
            - *33
            - *26
            - {slot: B, statement: *34, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *25
            - *35
            - {slot: B, statement: *7, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "3"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *36, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK 1 2}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Paused: 7}, {Answered: 3}, {Ended: A}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
            trace:
            - *28
            - *29
            - *30
            - *37
            - *38
            - *39
            - [{id: *11, position: 0, pauses_before: 2, is_uncontended: false}, 3]
            - [{id: *20, position: 1, pauses_before: 2, is_uncontended: true}, 7]
            - [{id: {actor: B, label: 3734453543, occurrence: 1}, position: 1, pauses_before: 2, is_uncontended: true}, 8]
            - [{id: {actor: B, label: 548722868, occurrence: 1}, position: 1, pauses_before: 2, is_uncontended: true}, 9]
            - [{id: {actor: B, label: 1191760159, occurrence: 1}, position: 1, pauses_before: 2, is_uncontended: true}, 10]
            - [{id: {actor: B, label: 2475155483, occurrence: 1}, position: 1, pauses_before: 2, is_uncontended: true}, 11]
            reached: 2
            exchanges: *31
            endings: *22
            logs: {}
            state:
              clock: {start: 1798743970.94523, length: 0.11240506172180176}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: [*40, *14, *41, {key: [0, !bytes 'orders'], old: null, new: ["1", "3"], has_ttl: false}, *32]
              expired_keys: []
              ports: *24
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 3
    follow_ups: []
  unchecked: []
  independent: []
  aborted: null
