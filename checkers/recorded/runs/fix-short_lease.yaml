Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, bottleneck: null, refusals: null}
  catalog:
    tables: [counters, items, orders, quotas, tags]
    indirect: []
    routines: []
    committing: []
    compound: []
    notifying: []
    triggered: []
    deferred: {}
    unique: {counters: ["1:id"], items: ["1:id"], orders: ["1:id"], quotas: ["1:id"], tags: ["1:name"]}
    cascading: []
    neighbours: {}
    is_mutable: false
  recording: null
  requests: []
  pairs:
  - operations: [null, false]
    progress: {coverage: {run: [6, 0], missed: [0, 0], pending: [0, 28]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &16 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET lock dcc4639405c211f2942\u2026 NX PX 2000", arguments: [!bytes 'lock', !bytes 'dcc4639405c211f2942f02fc00000001', [78, 88], [80, 88], !bytes "2000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &17 {slot: A, statement: &1 {Sql: [[SELECT count(*) FROM orders, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &2 {Rows: {columns: [count], first: ["0"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &18 {slot: A, statement: &3 {Sql: [[INSERT INTO orders (n) VALUES (1), []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &4 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock dcc4639405c211f2942\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'dcc4639405c211f2942f02fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET lock dcd502c605c211f2bc8\u2026 NX PX 2000", arguments: [!bytes 'lock', !bytes 'dcd502c605c211f2bc8e02fc00000001', [78, 88], [80, 88], !bytes "2000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &19 {slot: B, statement: *1, preamble: [], session: {Sql: 4}, stage: Delivered, reply: &5 {Rows: {columns: [count], first: ["1"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock dcd502c605c211f2bc8\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'dcd502c605c211f2bc8e02fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &20 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}]
        trace: &21
        - &54 [{id: &9 {actor: A, label: 3305811913, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &55 [{id: &10 {actor: A, label: 501851298, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &68 [{id: &51 {actor: A, label: 1768049474, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &11 {actor: A, label: 3380830590, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &6 {actor: B, label: 3305811913, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &7 {actor: B, label: 501851298, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: &8 {actor: B, label: 3380830590, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        reached: 0
        exchanges: &22 [&65 {slot: A, request: POST /short_lease, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'true'}, &76 {slot: B, request: POST /short_lease, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'false'}]
        endings: &23 {A: &13 {has_succeeded: true, exit: {Code: 0}, stdout: 'true', stderr: ""}, B: &12 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
        logs: {}
        state:
          clock: {start: 1798794488.6957667, length: 0.2482316493988037}
          changes: [{table: &14 {name: orders, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: n, is_key: false, data_type: "", is_generated: false}], quoted: public.orders, is_view: false}, row: ["2", "1"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &15 [15267, 15837, 16042, 24675, 33365, 33859, 34321, 35069, 35745, 37149, 38867, 39159, 39241, 39631, 39749, 40617, 41287, 41459, 42005, 43345, 45037, 45695]
          delay_queues: []
          has_unread_keys: false
      - plan: &24 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: SET, text: "SET lock dcf215dc05c211f2bc8\u2026 NX PX 2000", arguments: [!bytes 'lock', !bytes 'dcf215dc05c211f2bc8e02fc00000001', [78, 88], [80, 88], !bytes "2000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &25 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &26 {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock dcf215dc05c211f2bc8\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'dcf215dc05c211f2bc8e02fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET lock dd09484c05c211f2942\u2026 NX PX 2000", arguments: [!bytes 'lock', !bytes 'dd09484c05c211f2942f02fc00000001', [78, 88], [80, 88], !bytes "2000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &27 {slot: A, statement: *1, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock dd09484c05c211f2942\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'dd09484c05c211f2942f02fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &28 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}]
        trace: &29
        - &47 [&39 {id: *6, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &89 [&40 {id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &92 [&41 {id: &32 {actor: B, label: 1768049474, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&42 {id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&43 {id: *9, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &44 [{id: *10, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - &45 [{id: *11, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        reached: 0
        exchanges: &30 [&33 {slot: B, request: POST /short_lease, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'true'}, &46 {slot: A, request: POST /short_lease, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'false'}]
        endings: &31 {A: *12, B: *13}
        logs: {}
        state:
          clock: {start: 1798794488.9919393, length: 0.29494428634643555}
          changes: [{table: *14, row: ["3", "1"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *15
          delay_queues: []
          has_unread_keys: false
      - plan: *16
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET lock dd23f86805c211f2942\u2026 NX PX 2000", arguments: [!bytes 'lock', !bytes 'dd23f86805c211f2942f02fc00000001', [78, 88], [80, 88], !bytes "2000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *17
        - *18
        - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock dd23f86805c211f2942\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'dd23f86805c211f2942f02fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET lock dd3d445805c211f2bc8\u2026 NX PX 2000", arguments: [!bytes 'lock', !bytes 'dd3d445805c211f2bc8e02fc00000001', [78, 88], [80, 88], !bytes "2000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *19
        - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock dd3d445805c211f2bc8\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'dd3d445805c211f2bc8e02fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: *20
        trace: *21
        reached: 0
        exchanges: *22
        endings: *23
        logs: {}
        state:
          clock: {start: 1798794489.3084424, length: 0.32059621810913086}
          changes: [{table: *14, row: ["4", "1"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *15
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *24
          fault: null
          steps:
          - {slot: B, statement: {Redis: {name: SET, text: "SET lock df1ce1d405c211f2bc8\u2026 NX PX 2000", arguments: [!bytes 'lock', !bytes 'df1ce1d405c211f2bc8e02fc00000001', [78, 88], [80, 88], !bytes "2000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *25
          - *26
          - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock df1ce1d405c211f2bc8\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'df1ce1d405c211f2bc8e02fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Redis: {name: SET, text: "SET lock df3ac81605c211f2942\u2026 NX PX 2000", arguments: [!bytes 'lock', !bytes 'df3ac81605c211f2942f02fc00000001', [78, 88], [80, 88], !bytes "2000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *27
          - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock df3ac81605c211f2942\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'df3ac81605c211f2942f02fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: *28
          trace: *29
          reached: 0
          exchanges: *30
          endings: *31
          logs: {}
          state:
            clock: {start: 1798794492.6080294, length: 0.32921791076660156}
            changes: [{table: *14, row: ["7", "1"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *15
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: &34 {order: [B], pauses: [], swaps_workers: false}
          fault: null
          steps:
          - {slot: B, statement: {Redis: {name: SET, text: "SET lock df55d2a005c211f2bc8\u2026 NX PX 2000", arguments: [!bytes 'lock', !bytes 'df55d2a005c211f2bc8e02fc00000001', [78, 88], [80, 88], !bytes "2000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *25
          - *26
          - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock df55d2a005c211f2bc8\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'df55d2a005c211f2bc8e02fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: &35 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}]
          trace: &36 [[{id: *6, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *7, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *32, position: 0, pauses_before: 0, is_uncontended: true}, 2], [{id: *8, position: 0, pauses_before: 0, is_uncontended: true}, 3]]
          reached: 0
          exchanges: &37 [*33]
          endings: &38 {B: *13}
          logs: {}
          state:
            clock: {start: 1798794492.9905653, length: 0.12022662162780762}
            changes: [{table: *14, row: ["8", "1"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *15
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *34
          fault: null
          steps:
          - {slot: B, statement: {Redis: {name: SET, text: "SET lock df7089e205c211f2bc8\u2026 NX PX 2000", arguments: [!bytes 'lock', !bytes 'df7089e205c211f2bc8e02fc00000001', [78, 88], [80, 88], !bytes "2000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *25
          - *26
          - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock df7089e205c211f2bc8\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'df7089e205c211f2bc8e02fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: *35
          trace: *36
          reached: 0
          exchanges: *37
          endings: *38
          logs: {}
          state:
            clock: {start: 1798794493.1637385, length: 0.1361243724822998}
            changes: [{table: *14, row: ["9", "1"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *15
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *24
          fault: null
          steps:
          - {slot: B, statement: {Redis: {name: SET, text: "SET lock df9595de05c211f2bc8\u2026 NX PX 2000", arguments: [!bytes 'lock', !bytes 'df9595de05c211f2bc8e02fc00000001', [78, 88], [80, 88], !bytes "2000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *25
          - *26
          - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock df9595de05c211f2bc8\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'df9595de05c211f2bc8e02fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Redis: {name: SET, text: "SET lock dfb50a7205c211f2942\u2026 NX PX 2000", arguments: [!bytes 'lock', !bytes 'dfb50a7205c211f2942f02fc00000001', [78, 88], [80, 88], !bytes "2000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *27
          - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock dfb50a7205c211f2942\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'dfb50a7205c211f2942f02fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: *28
          trace: *29
          reached: 0
          exchanges: *30
          endings: *31
          logs: {}
          state:
            clock: {start: 1798794493.4017653, length: 0.3854217529296875}
            changes: [{table: *14, row: ["10", "1"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *15
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *34
          fault: null
          steps:
          - {slot: B, statement: {Redis: {name: SET, text: "SET lock e023ed9805c211f2bc8\u2026 NX PX 2000", arguments: [!bytes 'lock', !bytes 'e023ed9805c211f2bc8e02fc00000001', [78, 88], [80, 88], !bytes "2000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *25
          - *26
          - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock e023ed9805c211f2bc8\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'e023ed9805c211f2bc8e02fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: *35
          trace: *36
          reached: 0
          exchanges: *37
          endings: *38
          logs: {}
          state:
            clock: {start: 1798794494.3645978, length: 0.09297347068786621}
            changes: [{table: *14, row: ["11", "1"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *15
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *24
          fault: null
          steps:
          - {slot: A, statement: {Redis: {name: SET, text: "SET lock e037980c05c211f2942\u2026 NX PX 2000", arguments: [!bytes 'lock', !bytes 'e037980c05c211f2942f02fc00000001', [78, 88], [80, 88], !bytes "2000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Redis: {name: SET, text: "SET lock e03e861205c211f2bc8\u2026 NX PX 2000", arguments: [!bytes 'lock', !bytes 'e03e861205c211f2bc8e02fc00000001', [78, 88], [80, 88], !bytes "2000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *3, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *4, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock e03e861205c211f2bc8\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'e03e861205c211f2bc8e02fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *1, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *5, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock e037980c05c211f2942\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'e037980c05c211f2942f02fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 0}, {Answered: 5}, {Answered: 6}, {Ended: A}]
          trace:
          - [*39, 1]
          - &48 [*40, 2]
          - &49 [*41, 3]
          - &50 [*42, 4]
          - [*43, 0]
          - *44
          - *45
          reached: 0
          exchanges: [*46, *33]
          endings: *31
          logs: {}
          state:
            clock: {start: 1798794494.4957266, length: 0.2003626823425293}
            changes: [{table: *14, row: ["12", "1"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *15
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *24
          fault: null
          steps:
          - {slot: B, statement: {Redis: {name: SET, text: "SET lock e059466e05c211f2bc8\u2026 NX PX 2000", arguments: [!bytes 'lock', !bytes 'e059466e05c211f2bc8e02fc00000001', [78, 88], [80, 88], !bytes "2000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *25
          - *26
          - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock e059466e05c211f2bc8\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'e059466e05c211f2bc8e02fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Redis: {name: SET, text: "SET lock e10fe78405c211f2942\u2026 NX PX 2000", arguments: [!bytes 'lock', !bytes 'e10fe78405c211f2942f02fc00000001', [78, 88], [80, 88], !bytes "2000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *27
          - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock e10fe78405c211f2942\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'e10fe78405c211f2942f02fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: *28
          trace: *29
          reached: 0
          exchanges: *30
          endings: *31
          logs: {}
          state:
            clock: {start: 1798794494.7333148, length: 1.2599811553955078}
            changes: [{table: *14, row: ["13", "1"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *15
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *24
          fault: null
          steps:
          - {slot: B, statement: {Redis: {name: SET, text: "SET lock e122dbc805c211f2bc8\u2026 NX PX 2000", arguments: [!bytes 'lock', !bytes 'e122dbc805c211f2bc8e02fc00000001', [78, 88], [80, 88], !bytes "2000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Redis: {name: SET, text: "SET lock e125938605c211f2942\u2026 NX PX 2000", arguments: [!bytes 'lock', !bytes 'e125938605c211f2942f02fc00000001', [78, 88], [80, 88], !bytes "2000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *3, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *4, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock e122dbc805c211f2bc8\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'e122dbc805c211f2bc8e02fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *27
          - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock e125938605c211f2942\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'e125938605c211f2942f02fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 1}, {Answered: 5}, {Answered: 6}, {Ended: A}]
          trace:
          - *47
          - *48
          - *49
          - *50
          - [*43, 1]
          - *44
          - *45
          reached: 0
          exchanges: *30
          endings: *31
          logs: {}
          state:
            clock: {start: 1798794496.0249286, length: 0.17175722122192383}
            changes: [{table: *14, row: ["14", "1"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *15
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *16
          fault: null
          steps:
          - {slot: A, statement: {Redis: {name: SET, text: "SET lock e14041e005c211f2942\u2026 NX PX 2000", arguments: [!bytes 'lock', !bytes 'e14041e005c211f2942f02fc00000001', [78, 88], [80, 88], !bytes "2000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *17
          - *18
          - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock e14041e005c211f2942\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'e14041e005c211f2942f02fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Redis: {name: SET, text: "SET lock e149488005c211f2bc8\u2026 NX PX 2000", arguments: [!bytes 'lock', !bytes 'e149488005c211f2bc8e02fc00000001', [78, 88], [80, 88], !bytes "2000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *19
          - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock e149488005c211f2bc8\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'e149488005c211f2bc8e02fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: *20
          trace: *21
          reached: 0
          exchanges: *22
          endings: *23
          logs: {}
          state:
            clock: {start: 1798794496.2230697, length: 0.15682101249694824}
            changes: [{table: *14, row: ["15", "1"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *15
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &56 {order: [A, B], pauses: [*51], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock dd66c49005c211f2942\u2026 NX PX 2000", arguments: [!bytes 'lock', !bytes 'dd66c49005c211f2942f02fc00000001', [78, 88], [80, 88], !bytes "2000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *17
            - *18
            - &52 {slot: B, statement: &53 {Redis: {name: SET, text: "SET lock dd84b2a205c211f2bc8\u2026 NX PX 2000", arguments: [!bytes 'lock', !bytes 'dd84b2a205c211f2bc8e02fc00000001', [78, 88], [80, 88], !bytes "2000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *52
            - {slot: B, statement: *53, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - &59 {slot: B, statement: *1, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &60 {slot: B, statement: *3, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *4, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock dd84b2a205c211f2bc8\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'dd84b2a205c211f2bc8e02fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock dd66c49005c211f2942\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'dd66c49005c211f2942f02fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            events: &61 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}, {Answered: 2}, {Answered: 9}, {Ended: A}]
            trace: &62
            - *54
            - *55
            - [&69 {id: *6, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&70 {id: {actor: B, label: 3305811913, occurrence: 1}, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&71 {id: {actor: B, label: 3305811913, occurrence: 2}, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&72 {id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [&80 {id: *32, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - &73 [&81 {id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 8]
            - [{id: *51, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [&74 {id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            reached: 1
            exchanges: &63
            - &75
              slot: A
              request: POST /short_lease
              status: 500
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "<!DOCTYPE HTML>\n<html lang=\"en\">\n    <head>\n        <meta charset=\"utf-8\">\n        <title>Error response</title>\n    </head>\n    <body>\n        <h1>Error response</h1>\n        <p>Error code: 500</p>\n        <p>Message: Internal Server Error.</p>\n        <p>Error code explanation: 500 - Server got itself in trouble.</p>\n    </body>\n</html>\n"
            - *33
            endings: &64 {A: &77 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 500\n"}, B: *13}
            logs:
              A: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/fixes/server.py\", line 21, in do_POST\n    result = getattr(handlers, name)(*arguments)\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/fixes/rows.py\", line 213, in short_lease\n    with store.lock(\"lock\", timeout=2, sleep=1):\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 182, in __exit__\n    self.release()\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 276, in release\n    self.do_release(expected_token)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 282, in do_release\n    raise LockNotOwnedError(\nredis.exceptions.LockNotOwnedError: Cannot release a lock that's no longer owned\n127.0.0.1 - - [01/Jan/2027 09:08:12] code 500, message Internal Server Error\n127.0.0.1 - - [01/Jan/2027 09:08:12] \"POST /short_lease HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798794489.710108, length: 2.7793965339660645}
              changes: [{table: *14, row: ["5", "1"], count: 1}, {table: *14, row: ["6", "1"], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: [!bytes 'lock']
              ports: *15
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *56
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock e15d329605c211f2942\u2026 NX PX 2000", arguments: [!bytes 'lock', !bytes 'e15d329605c211f2942f02fc00000001', [78, 88], [80, 88], !bytes "2000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *17
            - *18
            - &57 {slot: B, statement: &58 {Redis: {name: SET, text: "SET lock e169ef1805c211f2bc8\u2026 NX PX 2000", arguments: [!bytes 'lock', !bytes 'e169ef1805c211f2bc8e02fc00000001', [78, 88], [80, 88], !bytes "2000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *57
            - {slot: B, statement: *58, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *59
            - *60
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock e169ef1805c211f2bc8\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'e169ef1805c211f2bc8e02fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock e15d329605c211f2942\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'e15d329605c211f2942f02fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            events: *61
            trace: *62
            reached: 1
            exchanges: *63
            endings: *64
            logs:
              A: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/fixes/server.py\", line 21, in do_POST\n    result = getattr(handlers, name)(*arguments)\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/fixes/rows.py\", line 213, in short_lease\n    with store.lock(\"lock\", timeout=2, sleep=1):\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 182, in __exit__\n    self.release()\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 276, in release\n    self.do_release(expected_token)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 282, in do_release\n    raise LockNotOwnedError(\nredis.exceptions.LockNotOwnedError: Cannot release a lock that's no longer owned\n127.0.0.1 - - [01/Jan/2027 09:08:18] code 500, message Internal Server Error\n127.0.0.1 - - [01/Jan/2027 09:08:18] \"POST /short_lease HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798794496.402797, length: 2.4632577896118164}
              changes: [{table: *14, row: ["16", "1"], count: 1}, {table: *14, row: ["17", "1"], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: [!bytes 'lock']
              ports: *15
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[error, 1], {opener: *9, unaffected: []}]}
      - Reference:
          plan: &82 {order: [A], pauses: [], swaps_workers: false}
          fault: null
          steps:
          - {slot: A, statement: {Redis: {name: SET, text: "SET lock e62d77f405c211f2942\u2026 NX PX 2000", arguments: [!bytes 'lock', !bytes 'e62d77f405c211f2942f02fc00000001', [78, 88], [80, 88], !bytes "2000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *17
          - *18
          - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock e62d77f405c211f2942\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'e62d77f405c211f2942f02fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: &83 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}]
          trace: &84 [[{id: *9, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *10, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *51, position: 0, pauses_before: 0, is_uncontended: true}, 2], [{id: *11, position: 0, pauses_before: 0, is_uncontended: true}, 3]]
          reached: 0
          exchanges: &85 [*65]
          endings: &86 {A: *13}
          logs: {}
          state:
            clock: {start: 1798794504.437579, length: 0.18301677703857422}
            changes: [{table: *14, row: ["20", "1"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *15
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*11], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock e493fbca05c211f2942\u2026 NX PX 2000", arguments: [!bytes 'lock', !bytes 'e493fbca05c211f2942f02fc00000001', [78, 88], [80, 88], !bytes "2000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *17
            - *18
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock e493fbca05c211f2942\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'e493fbca05c211f2942f02fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - &66 {slot: B, statement: &67 {Redis: {name: SET, text: "SET lock e4b1df2805c211f2bc8\u2026 NX PX 2000", arguments: [!bytes 'lock', !bytes 'e4b1df2805c211f2bc8e02fc00000001', [78, 88], [80, 88], !bytes "2000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *66
            - {slot: B, statement: *67, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *19
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock e4b1df2805c211f2bc8\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'e4b1df2805c211f2bc8e02fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}, {Answered: 3}, {Ended: A}]
            trace:
            - *54
            - *55
            - *68
            - [*69, 4]
            - [*70, 5]
            - [*71, 6]
            - [*72, 7]
            - *73
            - [*74, 3]
            reached: 1
            exchanges:
            - *75
            - *76
            endings: {A: *77, B: *12}
            logs:
              A: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/fixes/server.py\", line 21, in do_POST\n    result = getattr(handlers, name)(*arguments)\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/fixes/rows.py\", line 213, in short_lease\n    with store.lock(\"lock\", timeout=2, sleep=1):\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 182, in __exit__\n    self.release()\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 276, in release\n    self.do_release(expected_token)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 282, in do_release\n    raise LockNotOwnedError(\nredis.exceptions.LockNotOwnedError: Cannot release a lock that's no longer owned\n127.0.0.1 - - [01/Jan/2027 09:08:24] code 500, message Internal Server Error\n127.0.0.1 - - [01/Jan/2027 09:08:24] \"POST /short_lease HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798794501.7124448, length: 2.662447214126587}
              changes: [{table: *14, row: ["19", "1"], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: [!bytes 'lock']
              ports: *15
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*10], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock e648968805c211f2942\u2026 NX PX 2000", arguments: [!bytes 'lock', !bytes 'e648968805c211f2942f02fc00000001', [78, 88], [80, 88], !bytes "2000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &78 {slot: B, statement: &79 {Redis: {name: SET, text: "SET lock e64f21e205c211f2bc8\u2026 NX PX 2000", arguments: [!bytes 'lock', !bytes 'e64f21e205c211f2bc8e02fc00000001', [78, 88], [80, 88], !bytes "2000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *78
            - {slot: B, statement: *79, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *59
            - *60
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock e64f21e205c211f2bc8\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'e64f21e205c211f2bc8e02fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock e648968805c211f2942\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'e648968805c211f2942f02fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 1}, {Answered: 8}, {Ended: A}]
            trace:
            - *54
            - [*69, 2]
            - [*70, 3]
            - [*71, 4]
            - [*72, 5]
            - [*80, 6]
            - [*81, 7]
            - [{id: *10, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [*74, 8]
            reached: 1
            exchanges: *63
            endings: *64
            logs:
              A: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/fixes/server.py\", line 21, in do_POST\n    result = getattr(handlers, name)(*arguments)\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/fixes/rows.py\", line 213, in short_lease\n    with store.lock(\"lock\", timeout=2, sleep=1):\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 182, in __exit__\n    self.release()\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 276, in release\n    self.do_release(expected_token)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 282, in do_release\n    raise LockNotOwnedError(\nredis.exceptions.LockNotOwnedError: Cannot release a lock that's no longer owned\n127.0.0.1 - - [01/Jan/2027 09:08:26] code 500, message Internal Server Error\n127.0.0.1 - - [01/Jan/2027 09:08:26] \"POST /short_lease HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798794504.6544914, length: 2.4415674209594727}
              changes: [{table: *14, row: ["21", "1"], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: [!bytes 'lock']
              ports: *15
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Reference:
          plan: *82
          fault: null
          steps:
          - {slot: A, statement: {Redis: {name: SET, text: "SET lock e97041d005c211f2942\u2026 NX PX 2000", arguments: [!bytes 'lock', !bytes 'e97041d005c211f2942f02fc00000001', [78, 88], [80, 88], !bytes "2000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *17
          - *18
          - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock e97041d005c211f2942\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'e97041d005c211f2942f02fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: *83
          trace: *84
          reached: 0
          exchanges: *85
          endings: *86
          logs: {}
          state:
            clock: {start: 1798794509.9276567, length: 0.15859270095825195}
            changes: [{table: *14, row: ["24", "1"], count: 1}]
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *15
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*32], swaps_workers: false}
            fault: null
            steps:
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock e7d54e3805c211f2bc8\u2026 NX PX 2000", arguments: [!bytes 'lock', !bytes 'e7d54e3805c211f2bc8e02fc00000001', [78, 88], [80, 88], !bytes "2000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *25
            - *26
            - &87 {slot: A, statement: &88 {Redis: {name: SET, text: "SET lock e7ee866405c211f2942\u2026 NX PX 2000", arguments: [!bytes 'lock', !bytes 'e7ee866405c211f2942f02fc00000001', [78, 88], [80, 88], !bytes "2000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *87
            - {slot: A, statement: *88, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - &102 {slot: A, statement: *1, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &103 {slot: A, statement: *3, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *4, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock e7ee866405c211f2942\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'e7ee866405c211f2942f02fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock e7d54e3805c211f2bc8\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'e7d54e3805c211f2bc8e02fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: A}, {Answered: 2}, {Answered: 9}, {Ended: B}]
            trace:
            - *47
            - *89
            - [&93 {id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&94 {id: {actor: A, label: 3305811913, occurrence: 1}, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&95 {id: {actor: A, label: 3305811913, occurrence: 2}, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&96 {id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [&104 {id: *51, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - &97 [&105 {id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 8]
            - [{id: *32, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [&98 {id: *8, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            reached: 1
            exchanges: &106
            - &99
              slot: B
              request: POST /short_lease
              status: 500
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "<!DOCTYPE HTML>\n<html lang=\"en\">\n    <head>\n        <meta charset=\"utf-8\">\n        <title>Error response</title>\n    </head>\n    <body>\n        <h1>Error response</h1>\n        <p>Error code: 500</p>\n        <p>Message: Internal Server Error.</p>\n        <p>Error code explanation: 500 - Server got itself in trouble.</p>\n    </body>\n</html>\n"
            - *65
            endings: &107 {A: *13, B: *77}
            logs:
              B: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/fixes/server.py\", line 21, in do_POST\n    result = getattr(handlers, name)(*arguments)\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/fixes/rows.py\", line 213, in short_lease\n    with store.lock(\"lock\", timeout=2, sleep=1):\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 182, in __exit__\n    self.release()\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 276, in release\n    self.do_release(expected_token)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 282, in do_release\n    raise LockNotOwnedError(\nredis.exceptions.LockNotOwnedError: Cannot release a lock that's no longer owned\n127.0.0.1 - - [01/Jan/2027 09:08:29] code 500, message Internal Server Error\n127.0.0.1 - - [01/Jan/2027 09:08:29] \"POST /short_lease HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798794507.204176, length: 2.6178338527679443}
              changes: [{table: *14, row: ["22", "1"], count: 1}, {table: *14, row: ["23", "1"], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: [!bytes 'lock']
              ports: *15
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*8], swaps_workers: false}
            fault: null
            steps:
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock e990f53805c211f2bc8\u2026 NX PX 2000", arguments: [!bytes 'lock', !bytes 'e990f53805c211f2bc8e02fc00000001', [78, 88], [80, 88], !bytes "2000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *25
            - *26
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock e990f53805c211f2bc8\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'e990f53805c211f2bc8e02fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - &90 {slot: A, statement: &91 {Redis: {name: SET, text: "SET lock e9a3228005c211f2942\u2026 NX PX 2000", arguments: [!bytes 'lock', !bytes 'e9a3228005c211f2942f02fc00000001', [78, 88], [80, 88], !bytes "2000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *90
            - {slot: A, statement: *91, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *27
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock e9a3228005c211f2942\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'e9a3228005c211f2942f02fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: A}, {Answered: 3}, {Ended: B}]
            trace:
            - *47
            - *89
            - *92
            - [*93, 4]
            - [*94, 5]
            - [*95, 6]
            - [*96, 7]
            - *97
            - [*98, 3]
            reached: 1
            exchanges:
            - *99
            - *46
            endings: {A: *12, B: *77}
            logs:
              B: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/fixes/server.py\", line 21, in do_POST\n    result = getattr(handlers, name)(*arguments)\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/fixes/rows.py\", line 213, in short_lease\n    with store.lock(\"lock\", timeout=2, sleep=1):\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 182, in __exit__\n    self.release()\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 276, in release\n    self.do_release(expected_token)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 282, in do_release\n    raise LockNotOwnedError(\nredis.exceptions.LockNotOwnedError: Cannot release a lock that's no longer owned\n127.0.0.1 - - [01/Jan/2027 09:08:32] code 500, message Internal Server Error\n127.0.0.1 - - [01/Jan/2027 09:08:32] \"POST /short_lease HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798794510.1560802, length: 2.5701217651367188}
              changes: [{table: *14, row: ["25", "1"], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: [!bytes 'lock']
              ports: *15
              delay_queues: []
              has_unread_keys: false
          number: 5
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*7], swaps_workers: false}
            fault: null
            steps:
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock eb388a9a05c211f2bc8\u2026 NX PX 2000", arguments: [!bytes 'lock', !bytes 'eb388a9a05c211f2bc8e02fc00000001', [78, 88], [80, 88], !bytes "2000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &100 {slot: A, statement: &101 {Redis: {name: SET, text: "SET lock eb461e3a05c211f2942\u2026 NX PX 2000", arguments: [!bytes 'lock', !bytes 'eb461e3a05c211f2942f02fc00000001', [78, 88], [80, 88], !bytes "2000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *100
            - {slot: A, statement: *101, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *102
            - *103
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock eb461e3a05c211f2942\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'eb461e3a05c211f2942f02fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock eb388a9a05c211f2bc8\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'eb388a9a05c211f2bc8e02fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}, {Answered: 1}, {Answered: 8}, {Ended: B}]
            trace:
            - *47
            - [*93, 2]
            - [*94, 3]
            - [*95, 4]
            - [*96, 5]
            - [*104, 6]
            - [*105, 7]
            - [{id: *7, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [*98, 8]
            reached: 1
            exchanges: *106
            endings: *107
            logs:
              B: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/fixes/server.py\", line 21, in do_POST\n    result = getattr(handlers, name)(*arguments)\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/fixes/rows.py\", line 213, in short_lease\n    with store.lock(\"lock\", timeout=2, sleep=1):\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 182, in __exit__\n    self.release()\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 276, in release\n    self.do_release(expected_token)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 282, in do_release\n    raise LockNotOwnedError(\nredis.exceptions.LockNotOwnedError: Cannot release a lock that's no longer owned\n127.0.0.1 - - [01/Jan/2027 09:08:35] code 500, message Internal Server Error\n127.0.0.1 - - [01/Jan/2027 09:08:35] \"POST /short_lease HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798794512.8697715, length: 2.5106360912323}
              changes: [{table: *14, row: ["26", "1"], count: 1}]
              calls: []
              violation: null
              keys: []
              expired_keys: [!bytes 'lock']
              ports: *15
              delay_queues: []
              has_unread_keys: false
          number: 6
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: [[lease-expired, 1, {window_end: INSERT INTO orders (n) VALUES (1), sources: &108 {was_tried: true, traces: [[*9, [{file: rows.py, line: 213, function: short_lease, is_package: false}]]], naming_table: []}, fix: Untried}], [error, 1, {window_end: null, sources: *108, fix: Untried}]]
  unchecked: []
  independent: []
  aborted: null
