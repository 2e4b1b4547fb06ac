Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, bottleneck: null, refusals: null}
  catalog:
    tables: [closings, items, orders, seats]
    indirect: []
    routines: []
    committing: []
    compound: []
    notifying: []
    triggered: []
    deferred: {}
    unique: {closings: ["1:state"], items: ["1:id"], orders: ["1:id"], seats: ["1:id", "2:seat"]}
    cascading: []
    neighbours: {}
    is_mutable: false
  recording: null
  requests: []
  pairs:
  - operations: [null, false]
    progress: {coverage: {run: [4, 0], missed: [0, 0], pending: [2, 17]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial: &86
      - plan: &22 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &23 {slot: A, statement: &1 {Sql: [[SELECT stock FROM items WHERE id = $1, ["2"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &5 {Rows: {columns: [stock], first: ["5"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 3854dff8061911f2ab2\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "3854dff8061911f2ab2b02fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &24 {slot: A, statement: &6 {Sql: [[UPDATE items SET stock = $1 WHERE id = 2, ["4"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &2 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 3854dff8061911f2ab2\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "3854dff8061911f2ab2b02fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &25 {slot: B, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: &7 {Rows: {columns: [stock], first: ["4"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 3876558e061911f29bd\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "3876558e061911f29bd302fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &26 {slot: B, statement: &8 {Sql: [[UPDATE items SET stock = $1 WHERE id = 2, ["3"]]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 3876558e061911f29bd\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "3876558e061911f29bd302fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &27 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}]
        trace: &28
        - &58 [&38 {id: &13 {actor: A, label: 3463327077, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &59 [&39 {id: &14 {actor: A, label: 2982580327, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &73 [&40 {id: &15 {actor: A, label: 3930722962, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&41 {id: &16 {actor: A, label: 638570502, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&42 {id: &9 {actor: B, label: 3463327077, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &43 [{id: &10 {actor: B, label: 2982580327, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - &44 [{id: &11 {actor: B, label: 3930722962, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - &45 [{id: &12 {actor: B, label: 638570502, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: &29 [&18 {slot: A, request: POST /read_before_lease, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold'}, &17 {slot: B, request: POST /read_before_lease, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold'}]
        endings: &19 {A: &3 {has_succeeded: true, exit: {Code: 0}, stdout: sold, stderr: ""}, B: *3}
        logs: {}
        state:
          clock: {start: 1798831578.9965396, length: 0.40618419647216797}
          changes: &20
          - table: &4 {name: items, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: fence, is_key: false, data_type: "", is_generated: false}], quoted: public.items, is_view: false}
            row: ["2", "3", "0"]
            count: 1
          - &60
            table: *4
            row: ["2", "5", "0"]
            count: -1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &21 [14682, 17389, 21911, 23654, 33113, 34477, 35463, 35729, 36417, 38475, 40013, 40479, 40541, 41669, 41969, 43167, 43745, 44871, 45821, 45837, 45899, 46413]
          delay_queues: []
          has_unread_keys: false
      - plan: &30 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &31 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 38aa9254061911f2a54\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "38aa9254061911f2a54702fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &32 {slot: B, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 38aa9254061911f2a54\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "38aa9254061911f2a54702fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &33 {slot: A, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *7, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 38cba94e061911f28a6\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "38cba94e061911f28a6b02fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &34 {slot: A, statement: *8, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 38cba94e061911f28a6\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "38cba94e061911f28a6b02fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &35 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}]
        trace: &36
        - &83 [&48 {id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &84 [&49 {id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [&50 {id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&51 {id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&52 {id: *13, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &53 [{id: *14, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - &54 [{id: *15, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - &55 [{id: *16, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: &37 [*17, *18]
        endings: *19
        logs: {}
        state:
          clock: {start: 1798831579.465781, length: 0.43988800048828125}
          changes: *20
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *21
          delay_queues: []
          has_unread_keys: false
      - plan: *22
        fault: null
        steps:
        - *23
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 38ea3ef4061911f28e0\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "38ea3ef4061911f28e0602fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *24
        - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 38ea3ef4061911f28e0\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "38ea3ef4061911f28e0602fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *25
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 39053ab0061911f2a91\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "39053ab0061911f2a91202fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *26
        - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 39053ab0061911f2a91\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "39053ab0061911f2a91202fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: *27
        trace: *28
        reached: 0
        exchanges: *29
        endings: *19
        logs: {}
        state:
          clock: {start: 1798831579.9356017, length: 0.3845803737640381}
          changes: *20
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *21
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - &87
        Reference:
          plan: *30
          fault: null
          steps:
          - *31
          - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 398108fc061911f29d1\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "398108fc061911f29d1102fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *32
          - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 398108fc061911f29d1\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "398108fc061911f29d1102fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *33
          - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 399b8a56061911f2850\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "399b8a56061911f2850402fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *34
          - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 399b8a56061911f2850\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "399b8a56061911f2850402fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: *35
          trace: *36
          reached: 0
          exchanges: *37
          endings: *19
          logs: {}
          state:
            clock: {start: 1798831580.9620643, length: 0.34374237060546875}
            changes: *20
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
      - &88
        Reference:
          plan: *22
          fault: null
          steps:
          - *23
          - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 39cc96dc061911f2b5f\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "39cc96dc061911f2b5fb02fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *24
          - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 39cc96dc061911f2b5f\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "39cc96dc061911f2b5fb02fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *25
          - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 39e73276061911f28be\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "39e73276061911f28be302fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *26
          - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 39e73276061911f28be\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "39e73276061911f28be302fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: *27
          trace: *28
          reached: 0
          exchanges: *29
          endings: *19
          logs: {}
          state:
            clock: {start: 1798831581.3548589, length: 0.42812681198120117}
            changes: *20
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
      - &89
        Reference:
          plan: *30
          fault: null
          steps:
          - *31
          - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 3a086766061911f292e\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "3a086766061911f292e702fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *32
          - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 3a086766061911f292e\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "3a086766061911f292e702fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *33
          - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 3a218160061911f2964\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "3a218160061911f2964102fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *34
          - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 3a218160061911f2964\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "3a218160061911f2964102fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: *35
          trace: *36
          reached: 0
          exchanges: *37
          endings: *19
          logs: {}
          state:
            clock: {start: 1798831581.808375, length: 0.36025142669677734}
            changes: *20
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
      - &90
        Reference:
          plan: *22
          fault: null
          steps:
          - {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *7, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 3a4744b8061911f2a34\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "3a4744b8061911f2a34b02fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 3a4744b8061911f2a34\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "3a4744b8061911f2a34b02fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 3a51f584061911f2a73\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "3a51f584061911f2a73f02fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *8, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 3a51f584061911f2a73\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "3a51f584061911f2a73f02fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: &46 [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 0}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}]
          trace: &47
          - [*38, 1]
          - [*39, 2]
          - [*40, 3]
          - [*41, 4]
          - [*42, 0]
          - *43
          - *44
          - *45
          reached: 0
          exchanges: *29
          endings: *19
          logs: {}
          state:
            clock: {start: 1798831582.2268615, length: 0.23146748542785645}
            changes: *20
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
      - &91
        Reference:
          plan: *22
          fault: null
          steps:
          - *23
          - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 3a6af7be061911f2bfd\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "3a6af7be061911f2bfd402fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *24
          - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 3a6af7be061911f2bfd\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "3a6af7be061911f2bfd402fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *25
          - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 3b2fee16061911f29d5\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "3b2fee16061911f29d5602fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *26
          - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 3b2fee16061911f29d5\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "3b2fee16061911f29d5602fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: *27
          trace: *28
          reached: 0
          exchanges: *29
          endings: *19
          logs: {}
          state:
            clock: {start: 1798831582.4932303, length: 1.4623873233795166}
            changes: *20
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
      - &92
        Reference:
          plan: *22
          fault: null
          steps:
          - {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *7, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 3b5adf36061911f2bd1\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "3b5adf36061911f2bd1102fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 3b5adf36061911f2bd1\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "3b5adf36061911f2bd1102fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 3b62d434061911f2a1e\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "3b62d434061911f2a1e302fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *8, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 3b62d434061911f2a1e\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "3b62d434061911f2a1e302fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: *46
          trace: *47
          reached: 0
          exchanges: *37
          endings: *19
          logs: {}
          state:
            clock: {start: 1798831584.0094502, length: 0.24394822120666504}
            changes: *20
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
      - &93
        Reference:
          plan: *30
          fault: null
          steps:
          - {slot: A, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *7, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 3b84aca8061911f2985\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "3b84aca8061911f2985502fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 3b84aca8061911f2985\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "3b84aca8061911f2985502fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 3b8c96a2061911f2975\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "3b8c96a2061911f2975902fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *8, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 3b8c96a2061911f2975\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "3b8c96a2061911f2975902fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 0}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}]
          trace:
          - [*48, 1]
          - [*49, 2]
          - [*50, 3]
          - [*51, 4]
          - [*52, 0]
          - *53
          - *54
          - *55
          reached: 0
          exchanges: *37
          endings: *19
          logs: {}
          state:
            clock: {start: 1798831584.2869937, length: 0.26090240478515625}
            changes: *20
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *21
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &61 {order: [A, B], pauses: [*15], swaps_workers: false}
            fault: null
            steps:
            - *23
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 393a1668061911f288a\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "393a1668061911f288aa02fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *24
            - &62 {slot: B, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &56 {slot: B, statement: &57 {Redis: {name: SET, text: "SET shop:item 394d4c06061911f29a1\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "394d4c06061911f29a1402fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *56
            - *56
            - *56
            - {slot: B, statement: *57, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 393a1668061911f288a\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "393a1668061911f288aa02fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - &65 {slot: B, statement: *6, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 394d4c06061911f29a1\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "394d4c06061911f29a1402fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: &66 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Polled: B}, {Answered: 2}, {Answered: 9}, {Ended: A}, {Answered: 8}, {Answered: 10}, {Answered: 11}, {Ended: B}]
            trace: &67
            - *58
            - *59
            - &97 [&69 {id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - &98 [&70 {id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - &111 [&74 {id: {actor: B, label: 2982580327, occurrence: 1}, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - &112 [&75 {id: {actor: B, label: 2982580327, occurrence: 2}, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - &113 [&76 {id: {actor: B, label: 2982580327, occurrence: 3}, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - &115 [{id: *15, position: 0, pauses_before: 1, is_uncontended: false}, 2]
            - [&77 {id: *16, position: 0, pauses_before: 1, is_uncontended: false}, 9]
            - [&78 {id: &114 {actor: B, label: 2982580327, occurrence: 4}, position: 1, pauses_before: 1, is_uncontended: true}, 8]
            - &79 [&116 {id: *11, position: 1, pauses_before: 1, is_uncontended: true}, 10]
            - &80 [&117 {id: *12, position: 1, pauses_before: 1, is_uncontended: true}, 11]
            reached: 1
            exchanges: *29
            endings: *19
            logs: {}
            state:
              clock: {start: 1798831580.441078, length: 0.4714789390563965}
              changes: &68
              - table: *4
                row: ["2", "4", "0"]
                count: 1
              - *60
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *21
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *61
            fault: null
            steps:
            - *23
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 3bae1d04061911f296d\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "3bae1d04061911f296d402fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *24
            - *62
            - &63 {slot: B, statement: &64 {Redis: {name: SET, text: "SET shop:item 3bcc64ee061911f290d\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "3bcc64ee061911f290df02fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *63
            - *63
            - *63
            - {slot: B, statement: *64, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 3bae1d04061911f296d\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "3bae1d04061911f296d402fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *65
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 3bcc64ee061911f290d\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "3bcc64ee061911f290df02fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: *66
            trace: *67
            reached: 1
            exchanges: *29
            endings: *19
            logs: {}
            state:
              clock: {start: 1798831584.617069, length: 0.5670328140258789}
              changes: *68
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *21
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 1], {opener: *13, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*14], swaps_workers: false}
            fault: null
            steps:
            - *23
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 3c956fb0061911f2a11\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "3c956fb0061911f2a11002fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *62
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 3cbcb980061911f2aa5\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "3cbcb980061911f2aa5002fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *65
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 3cbcb980061911f2aa5\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "3cbcb980061911f2aa5002fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *24
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 3c956fb0061911f2a11\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "3c956fb0061911f2a11002fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace:
            - *58
            - [*69, 2]
            - [*70, 3]
            - [&99 {id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&100 {id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&101 {id: *15, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - &102 [&120 {id: *16, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: *29
            endings: *19
            logs: {}
            state:
              clock: {start: 1798831586.0126212, length: 0.6365361213684082}
              changes: *68
              calls: []
              violation: null
              keys: []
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
            - *23
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 3d07af8a061911f2bb2\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "3d07af8a061911f2bb2c02fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *24
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 3d07af8a061911f2bb2\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "3d07af8a061911f2bb2c02fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *25
            - &71 {slot: B, statement: &72 {Redis: {name: SET, text: "SET shop:item 3d34c72c061911f2a24\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "3d34c72c061911f2a24802fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *71
            - *71
            - *71
            - {slot: B, statement: *72, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *26
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 3d34c72c061911f2a24\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "3d34c72c061911f2a24802fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Polled: B}, {Answered: 3}, {Ended: A}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
            trace:
            - *58
            - *59
            - *73
            - &105 [*69, 4]
            - &106 [*70, 5]
            - [*74, 6]
            - [*75, 7]
            - [*76, 8]
            - [*77, 3]
            - [*78, 9]
            - *79
            - *80
            reached: 1
            exchanges: *29
            endings: *19
            logs: {}
            state:
              clock: {start: 1798831586.7512114, length: 0.7804217338562012}
              changes: *20
              calls: []
              violation: null
              keys: []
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
            plan: {order: [B, A], pauses: [*11], swaps_workers: false}
            fault: null
            steps:
            - *31
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 3d7d4f88061911f2984\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "3d7d4f88061911f2984402fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *32
            - {slot: A, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &81 {slot: A, statement: &82 {Redis: {name: SET, text: "SET shop:item 3d9b0ff0061911f2918\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "3d9b0ff0061911f2918302fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *81
            - *81
            - *81
            - {slot: A, statement: *82, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 3d7d4f88061911f2984\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "3d7d4f88061911f2984402fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *6, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 3d9b0ff0061911f2918\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "3d9b0ff0061911f2918302fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Polled: A}, {Answered: 2}, {Answered: 9}, {Ended: B}, {Answered: 8}, {Answered: 10}, {Answered: 11}, {Ended: A}]
            trace:
            - *83
            - *84
            - [{id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: {actor: A, label: 2982580327, occurrence: 1}, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: {actor: A, label: 2982580327, occurrence: 2}, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: {actor: A, label: 2982580327, occurrence: 3}, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [{id: *11, position: 0, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *12, position: 0, pauses_before: 1, is_uncontended: false}, 9]
            - [{id: {actor: A, label: 2982580327, occurrence: 4}, position: 1, pauses_before: 1, is_uncontended: true}, 8]
            - [{id: *15, position: 1, pauses_before: 1, is_uncontended: true}, 10]
            - [{id: *16, position: 1, pauses_before: 1, is_uncontended: true}, 11]
            reached: 1
            exchanges: *37
            endings: *19
            logs: {}
            state:
              clock: {start: 1798831587.6164236, length: 0.5832641124725342}
              changes: *68
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *21
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups:
    - - race
      - 1
      - window_end: UPDATE items SET stock = 4 WHERE id = 2
        sources:
          was_tried: true
          traces: [[*13, [&85 {file: shop.py, line: 43, function: stock, is_package: false}, {file: shop.py, line: 322, function: read_before_lease, is_package: false}]], &128 [*14, [{file: shop.py, line: 323, function: read_before_lease, is_package: false}]]]
          naming_table: [[3463327077, *85]]
        fix: Untried
    locks:
    - operations: [null, false]
      baseline:
        serial: *86
        order_varies: false
        entries:
        - *87
        - *88
        - *89
        - *90
        - *91
        - *92
        - *93
        - Reference:
            plan: *22
            fault: null
            steps:
            - *23
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 417fe55a061911f2bc3\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "417fe55a061911f2bc3b02fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *24
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 417fe55a061911f2bc3\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "417fe55a061911f2bc3b02fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *25
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 41adea40061911f2b41\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "41adea40061911f2b41202fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *26
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 41adea40061911f2b41\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "41adea40061911f2b41202fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: *27
            trace: *28
            reached: 0
            exchanges: *29
            endings: *19
            logs: {}
            state:
              clock: {start: 1798831594.256412, length: 0.5972216129302979}
              changes: *20
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *21
              delay_queues: []
              has_unread_keys: false
      evidence:
        study:
          holder: A
          keys: [[0, !bytes 'shop:item']]
          are_known: false
          denied: [0]
          runs:
          - trial: {plan: *22, conditions: &94 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *22
                fault: null
                steps:
                - *23
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 3e8f9836061911f2a59\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "3e8f9836061911f2a59302fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *24
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 3e8f9836061911f2a59\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "3e8f9836061911f2a59302fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *25
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 3ec1368e061911f2a03\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "3ec1368e061911f2a03e02fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *26
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 3ec1368e061911f2a03\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "3ec1368e061911f2a03e02fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *27
                trace: *28
                reached: 0
                exchanges: *29
                endings: *19
                logs: {}
                state:
                  clock: {start: 1798831589.2364395, length: 0.8185811042785645}
                  changes: *20
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *21
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *94
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 2997}]], [[{Expiring: 9996}], [{Expiring: 9985}]], [[{Expiring: 9964}], [Absent]], [[Absent], [Absent]], [[Absent], [{Expiring: 2987}]], [[{Expiring: 9997}], [{Expiring: 9938}]], [[{Expiring: 9932}], [Absent]]]
            has_references: false
          - trial: {plan: *61, conditions: *94, is_replay: false}
            run:
              Ok:
                plan: *61
                fault: null
                steps:
                - *23
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 3f1d656c061911f2bbf\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "3f1d656c061911f2bbf602fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *24
                - *62
                - &95 {slot: B, statement: &96 {Redis: {name: SET, text: "SET shop:item 3f61ef7a061911f2a2a\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "3f61ef7a061911f2a2a402fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *95
                - *95
                - *95
                - {slot: B, statement: *96, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 3f1d656c061911f2bbf\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "3f1d656c061911f2bbf602fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *65
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 3f61ef7a061911f2a2a\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "3f61ef7a061911f2a2a402fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *66
                trace: *67
                reached: 1
                exchanges: *29
                endings: *19
                logs: {}
                state:
                  clock: {start: 1798831590.1311889, length: 1.2102510929107666}
                  changes: *68
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *21
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *94
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 2984}]], [[{Expiring: 9659}], [{Expiring: 9644}]], [[{Expiring: 9620}], [{Expiring: 9619}]], [[{Expiring: 9589}], [{Expiring: 9566}]], [[{Expiring: 9541}], [{Expiring: 9540}]], [[{Expiring: 9493}], [{Expiring: 9472}]], [[{Expiring: 9428}], [{Expiring: 9402}]], [[{Expiring: 9396}], [Absent]], [[Absent], [{Expiring: 2995}]], [[{Expiring: 9994}], [{Expiring: 9983}]], [[{Expiring: 9953}], [Absent]]]
            has_references: true
          - trial: {plan: *61, conditions: &103 {keys: [[0, !bytes 'shop:item']], expiring: [0], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *61
                fault: null
                steps:
                - *23
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 3fddee5e061911f2999\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "3fddee5e061911f2999402fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *24
                - *62
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 4011715c061911f2b00\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "4011715c061911f2b00002fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *65
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 4011715c061911f2b00\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "4011715c061911f2b00002fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 3fddee5e061911f2999\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "3fddee5e061911f2999402fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {LockExpired: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 2}, {Answered: 7}, {Ended: A}]
                trace:
                - *58
                - *59
                - *97
                - *98
                - [*99, 5]
                - [*100, 6]
                - &119 [*101, 2]
                - *102
                reached: 1
                exchanges: &107 [{slot: A, request: POST /read_before_lease, status: 500, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<!doctype html>\n<html lang=en>\n<title>500 Internal Server Error</title>\n<h1>Internal Server Error</h1>\n<p>The server encountered an internal error and was unable to complete your request. Either the server is overloaded or there is an error in the application.</p>\n"}, *17]
                endings: &108 {A: &121 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 500\n"}, B: *3}
                logs:
                  A: "[2027-01-01 19:26:32,257] ERROR in app: Exception on /read_before_lease [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 323, in read_before_lease\n    with library_lock():\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 182, in __exit__\n    self.release()\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 276, in release\n    self.do_release(expected_token)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 282, in do_release\n    raise LockNotOwnedError(\nredis.exceptions.LockNotOwnedError: Cannot release a lock that's no longer owned\n127.0.0.1 - - [01/Jan/2027 19:26:32] \"\e[35m\e[1mPOST /read_before_lease HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831591.3992448, length: 1.069591999053955}
                  changes: *68
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *21
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *103
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 2988}]], [[Absent], [Absent]], [[Absent], [{Expiring: 2999}]], [[{Expiring: 9998}], [{Expiring: 9979}]], [[{Expiring: 9964}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: true
          - trial: {plan: &104 {order: [A, B], pauses: [*16, *11], swaps_workers: false}, conditions: *103, is_replay: false}
            run:
              Ok:
                plan: *104
                fault: null
                steps:
                - *23
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 4092fb00061911f2be0\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "4092fb00061911f2be0d02fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *24
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 4092fb00061911f2be0\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "4092fb00061911f2be0d02fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *25
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 40e02592061911f28d2\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "40e02592061911f28d2f02fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *26
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 40e02592061911f28d2\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "40e02592061911f28d2f02fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {LockExpired: A}, {Answered: 4}, {Answered: 5}, {Paused: 6}, {Answered: 3}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Ended: B}]
                trace:
                - *58
                - *59
                - *73
                - *105
                - *106
                - [{id: *16, position: 0, pauses_before: 2, is_uncontended: false}, 3]
                - [{id: *11, position: 1, pauses_before: 2, is_uncontended: true}, 6]
                - [{id: *12, position: 1, pauses_before: 2, is_uncontended: true}, 7]
                reached: 2
                exchanges: *107
                endings: *108
                logs:
                  A: "[2027-01-01 19:26:33,624] ERROR in app: Exception on /read_before_lease [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 323, in read_before_lease\n    with library_lock():\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 182, in __exit__\n    self.release()\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 276, in release\n    self.do_release(expected_token)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 282, in do_release\n    raise LockNotOwnedError(\nredis.exceptions.LockNotOwnedError: Cannot release a lock that's no longer owned\n127.0.0.1 - - [01/Jan/2027 19:26:33] \"\e[35m\e[1mPOST /read_before_lease HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831592.5779808, length: 1.360947847366333}
                  changes: *20
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *21
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *103
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 2983}]], [[{Expiring: 9989}], [{Expiring: 9980}]], [[Absent], [Absent]], [[Absent], [{Expiring: 2985}]], [[{Expiring: 9944}], [{Expiring: 9908}]], [[{Expiring: 9845}], [{Expiring: 9816}]], [[{Expiring: 9793}], [Absent]]]
            has_references: false
          - trial: {plan: *61, conditions: &118 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false, denial: {key: 0, failure: Timeout}}, is_replay: false}
            run:
              Ok:
                plan: *61
                fault: null
                steps:
                - *23
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 420edd14061911f280b\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "420edd14061911f280b002fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *24
                - *62
                - &109 {slot: B, statement: &110 {Redis: {name: SET, text: "SET shop:item 422fa044061911f2956\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "422fa044061911f2956c02fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - *109
                - {slot: B, statement: *110, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 420edd14061911f280b\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "420edd14061911f280b002fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *65
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 422fa044061911f2956\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "422fa044061911f2956c02fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events:
                - {Answered: 0}
                - {Answered: 1}
                - {Paused: 2}
                - {Answered: 3}
                - {Answered: 4}
                - {Answered: 5}
                - {Answered: 6}
                - {Answered: 7}
                - {Answered: 8}
                - {Answered: 9}
                - {Answered: 10}
                - {Answered: 11}
                - {Answered: 12}
                - {Answered: 13}
                - {Answered: 14}
                - {Answered: 15}
                - {Answered: 16}
                - {Answered: 17}
                - {Answered: 18}
                - {Answered: 19}
                - {Answered: 20}
                - {Answered: 21}
                - {Answered: 22}
                - {Answered: 23}
                - {Answered: 24}
                - {Answered: 25}
                - {Answered: 26}
                - {Answered: 27}
                - {Answered: 28}
                - {Answered: 29}
                - {Answered: 30}
                - {Answered: 31}
                - {Answered: 32}
                - {Answered: 33}
                - {Answered: 34}
                - {Answered: 35}
                - {Answered: 36}
                - {Answered: 37}
                - {Answered: 38}
                - {Answered: 39}
                - {Answered: 40}
                - {Answered: 41}
                - {Answered: 42}
                - {Answered: 43}
                - {Answered: 44}
                - {Answered: 45}
                - {Answered: 46}
                - {Answered: 47}
                - {Answered: 48}
                - {Answered: 49}
                - {Answered: 50}
                - {Answered: 51}
                - {Answered: 52}
                - {Answered: 53}
                - {Answered: 54}
                - {Answered: 55}
                - {Answered: 56}
                - {Answered: 57}
                - {Answered: 58}
                - {Answered: 59}
                - {Answered: 60}
                - {Answered: 61}
                - {Answered: 62}
                - {Answered: 63}
                - {Answered: 64}
                - {Answered: 65}
                - {Answered: 66}
                - {Answered: 67}
                - {Answered: 68}
                - {Answered: 69}
                - {Answered: 70}
                - {Answered: 71}
                - {Answered: 72}
                - {Answered: 73}
                - {Answered: 74}
                - {Answered: 75}
                - {Answered: 76}
                - {Answered: 77}
                - {Answered: 78}
                - {Answered: 79}
                - {Answered: 80}
                - {Answered: 81}
                - {Answered: 82}
                - {Answered: 83}
                - {Answered: 84}
                - {Answered: 85}
                - {Answered: 86}
                - {Answered: 87}
                - {Answered: 88}
                - {Answered: 89}
                - {Answered: 90}
                - {Answered: 91}
                - {Answered: 92}
                - {Answered: 93}
                - {Answered: 94}
                - {Answered: 95}
                - {Answered: 96}
                - {Answered: 97}
                - {Answered: 98}
                - {Answered: 99}
                - {Answered: 100}
                - {Answered: 101}
                - {Answered: 102}
                - {Answered: 103}
                - {Answered: 104}
                - {Answered: 105}
                - {Answered: 106}
                - {Answered: 107}
                - {Answered: 108}
                - {Answered: 109}
                - {Answered: 110}
                - {Answered: 111}
                - {Answered: 112}
                - {Answered: 113}
                - {Answered: 114}
                - {Answered: 115}
                - {Answered: 116}
                - {Answered: 117}
                - {Polled: B}
                - {Answered: 2}
                - {Answered: 119}
                - {Ended: A}
                - {Answered: 118}
                - {Answered: 120}
                - {Answered: 121}
                - {Ended: B}
                trace:
                - *58
                - *59
                - *97
                - *98
                - *111
                - *112
                - *113
                - [{id: *114, position: 1, pauses_before: 1, is_uncontended: false}, 8]
                - [{id: {actor: B, label: 2982580327, occurrence: 5}, position: 1, pauses_before: 1, is_uncontended: false}, 9]
                - [{id: {actor: B, label: 2982580327, occurrence: 6}, position: 1, pauses_before: 1, is_uncontended: false}, 10]
                - [{id: {actor: B, label: 2982580327, occurrence: 7}, position: 1, pauses_before: 1, is_uncontended: false}, 11]
                - [{id: {actor: B, label: 2982580327, occurrence: 8}, position: 1, pauses_before: 1, is_uncontended: false}, 12]
                - [{id: {actor: B, label: 2982580327, occurrence: 9}, position: 1, pauses_before: 1, is_uncontended: false}, 13]
                - [{id: {actor: B, label: 2982580327, occurrence: 10}, position: 1, pauses_before: 1, is_uncontended: false}, 14]
                - [{id: {actor: B, label: 2982580327, occurrence: 11}, position: 1, pauses_before: 1, is_uncontended: false}, 15]
                - [{id: {actor: B, label: 2982580327, occurrence: 12}, position: 1, pauses_before: 1, is_uncontended: false}, 16]
                - [{id: {actor: B, label: 2982580327, occurrence: 13}, position: 1, pauses_before: 1, is_uncontended: false}, 17]
                - [{id: {actor: B, label: 2982580327, occurrence: 14}, position: 1, pauses_before: 1, is_uncontended: false}, 18]
                - [{id: {actor: B, label: 2982580327, occurrence: 15}, position: 1, pauses_before: 1, is_uncontended: false}, 19]
                - [{id: {actor: B, label: 2982580327, occurrence: 16}, position: 1, pauses_before: 1, is_uncontended: false}, 20]
                - [{id: {actor: B, label: 2982580327, occurrence: 17}, position: 1, pauses_before: 1, is_uncontended: false}, 21]
                - [{id: {actor: B, label: 2982580327, occurrence: 18}, position: 1, pauses_before: 1, is_uncontended: false}, 22]
                - [{id: {actor: B, label: 2982580327, occurrence: 19}, position: 1, pauses_before: 1, is_uncontended: false}, 23]
                - [{id: {actor: B, label: 2982580327, occurrence: 20}, position: 1, pauses_before: 1, is_uncontended: false}, 24]
                - [{id: {actor: B, label: 2982580327, occurrence: 21}, position: 1, pauses_before: 1, is_uncontended: false}, 25]
                - [{id: {actor: B, label: 2982580327, occurrence: 22}, position: 1, pauses_before: 1, is_uncontended: false}, 26]
                - [{id: {actor: B, label: 2982580327, occurrence: 23}, position: 1, pauses_before: 1, is_uncontended: false}, 27]
                - [{id: {actor: B, label: 2982580327, occurrence: 24}, position: 1, pauses_before: 1, is_uncontended: false}, 28]
                - [{id: {actor: B, label: 2982580327, occurrence: 25}, position: 1, pauses_before: 1, is_uncontended: false}, 29]
                - [{id: {actor: B, label: 2982580327, occurrence: 26}, position: 1, pauses_before: 1, is_uncontended: false}, 30]
                - [{id: {actor: B, label: 2982580327, occurrence: 27}, position: 1, pauses_before: 1, is_uncontended: false}, 31]
                - [{id: {actor: B, label: 2982580327, occurrence: 28}, position: 1, pauses_before: 1, is_uncontended: false}, 32]
                - [{id: {actor: B, label: 2982580327, occurrence: 29}, position: 1, pauses_before: 1, is_uncontended: false}, 33]
                - [{id: {actor: B, label: 2982580327, occurrence: 30}, position: 1, pauses_before: 1, is_uncontended: false}, 34]
                - [{id: {actor: B, label: 2982580327, occurrence: 31}, position: 1, pauses_before: 1, is_uncontended: false}, 35]
                - [{id: {actor: B, label: 2982580327, occurrence: 32}, position: 1, pauses_before: 1, is_uncontended: false}, 36]
                - [{id: {actor: B, label: 2982580327, occurrence: 33}, position: 1, pauses_before: 1, is_uncontended: false}, 37]
                - [{id: {actor: B, label: 2982580327, occurrence: 34}, position: 1, pauses_before: 1, is_uncontended: false}, 38]
                - [{id: {actor: B, label: 2982580327, occurrence: 35}, position: 1, pauses_before: 1, is_uncontended: false}, 39]
                - [{id: {actor: B, label: 2982580327, occurrence: 36}, position: 1, pauses_before: 1, is_uncontended: false}, 40]
                - [{id: {actor: B, label: 2982580327, occurrence: 37}, position: 1, pauses_before: 1, is_uncontended: false}, 41]
                - [{id: {actor: B, label: 2982580327, occurrence: 38}, position: 1, pauses_before: 1, is_uncontended: false}, 42]
                - [{id: {actor: B, label: 2982580327, occurrence: 39}, position: 1, pauses_before: 1, is_uncontended: false}, 43]
                - [{id: {actor: B, label: 2982580327, occurrence: 40}, position: 1, pauses_before: 1, is_uncontended: false}, 44]
                - [{id: {actor: B, label: 2982580327, occurrence: 41}, position: 1, pauses_before: 1, is_uncontended: false}, 45]
                - [{id: {actor: B, label: 2982580327, occurrence: 42}, position: 1, pauses_before: 1, is_uncontended: false}, 46]
                - [{id: {actor: B, label: 2982580327, occurrence: 43}, position: 1, pauses_before: 1, is_uncontended: false}, 47]
                - [{id: {actor: B, label: 2982580327, occurrence: 44}, position: 1, pauses_before: 1, is_uncontended: false}, 48]
                - [{id: {actor: B, label: 2982580327, occurrence: 45}, position: 1, pauses_before: 1, is_uncontended: false}, 49]
                - [{id: {actor: B, label: 2982580327, occurrence: 46}, position: 1, pauses_before: 1, is_uncontended: false}, 50]
                - [{id: {actor: B, label: 2982580327, occurrence: 47}, position: 1, pauses_before: 1, is_uncontended: false}, 51]
                - [{id: {actor: B, label: 2982580327, occurrence: 48}, position: 1, pauses_before: 1, is_uncontended: false}, 52]
                - [{id: {actor: B, label: 2982580327, occurrence: 49}, position: 1, pauses_before: 1, is_uncontended: false}, 53]
                - [{id: {actor: B, label: 2982580327, occurrence: 50}, position: 1, pauses_before: 1, is_uncontended: false}, 54]
                - [{id: {actor: B, label: 2982580327, occurrence: 51}, position: 1, pauses_before: 1, is_uncontended: false}, 55]
                - [{id: {actor: B, label: 2982580327, occurrence: 52}, position: 1, pauses_before: 1, is_uncontended: false}, 56]
                - [{id: {actor: B, label: 2982580327, occurrence: 53}, position: 1, pauses_before: 1, is_uncontended: false}, 57]
                - [{id: {actor: B, label: 2982580327, occurrence: 54}, position: 1, pauses_before: 1, is_uncontended: false}, 58]
                - [{id: {actor: B, label: 2982580327, occurrence: 55}, position: 1, pauses_before: 1, is_uncontended: false}, 59]
                - [{id: {actor: B, label: 2982580327, occurrence: 56}, position: 1, pauses_before: 1, is_uncontended: false}, 60]
                - [{id: {actor: B, label: 2982580327, occurrence: 57}, position: 1, pauses_before: 1, is_uncontended: false}, 61]
                - [{id: {actor: B, label: 2982580327, occurrence: 58}, position: 1, pauses_before: 1, is_uncontended: false}, 62]
                - [{id: {actor: B, label: 2982580327, occurrence: 59}, position: 1, pauses_before: 1, is_uncontended: false}, 63]
                - [{id: {actor: B, label: 2982580327, occurrence: 60}, position: 1, pauses_before: 1, is_uncontended: false}, 64]
                - [{id: {actor: B, label: 2982580327, occurrence: 61}, position: 1, pauses_before: 1, is_uncontended: false}, 65]
                - [{id: {actor: B, label: 2982580327, occurrence: 62}, position: 1, pauses_before: 1, is_uncontended: false}, 66]
                - [{id: {actor: B, label: 2982580327, occurrence: 63}, position: 1, pauses_before: 1, is_uncontended: false}, 67]
                - [{id: {actor: B, label: 2982580327, occurrence: 64}, position: 1, pauses_before: 1, is_uncontended: false}, 68]
                - [{id: {actor: B, label: 2982580327, occurrence: 65}, position: 1, pauses_before: 1, is_uncontended: false}, 69]
                - [{id: {actor: B, label: 2982580327, occurrence: 66}, position: 1, pauses_before: 1, is_uncontended: false}, 70]
                - [{id: {actor: B, label: 2982580327, occurrence: 67}, position: 1, pauses_before: 1, is_uncontended: false}, 71]
                - [{id: {actor: B, label: 2982580327, occurrence: 68}, position: 1, pauses_before: 1, is_uncontended: false}, 72]
                - [{id: {actor: B, label: 2982580327, occurrence: 69}, position: 1, pauses_before: 1, is_uncontended: false}, 73]
                - [{id: {actor: B, label: 2982580327, occurrence: 70}, position: 1, pauses_before: 1, is_uncontended: false}, 74]
                - [{id: {actor: B, label: 2982580327, occurrence: 71}, position: 1, pauses_before: 1, is_uncontended: false}, 75]
                - [{id: {actor: B, label: 2982580327, occurrence: 72}, position: 1, pauses_before: 1, is_uncontended: false}, 76]
                - [{id: {actor: B, label: 2982580327, occurrence: 73}, position: 1, pauses_before: 1, is_uncontended: false}, 77]
                - [{id: {actor: B, label: 2982580327, occurrence: 74}, position: 1, pauses_before: 1, is_uncontended: false}, 78]
                - [{id: {actor: B, label: 2982580327, occurrence: 75}, position: 1, pauses_before: 1, is_uncontended: false}, 79]
                - [{id: {actor: B, label: 2982580327, occurrence: 76}, position: 1, pauses_before: 1, is_uncontended: false}, 80]
                - [{id: {actor: B, label: 2982580327, occurrence: 77}, position: 1, pauses_before: 1, is_uncontended: false}, 81]
                - [{id: {actor: B, label: 2982580327, occurrence: 78}, position: 1, pauses_before: 1, is_uncontended: false}, 82]
                - [{id: {actor: B, label: 2982580327, occurrence: 79}, position: 1, pauses_before: 1, is_uncontended: false}, 83]
                - [{id: {actor: B, label: 2982580327, occurrence: 80}, position: 1, pauses_before: 1, is_uncontended: false}, 84]
                - [{id: {actor: B, label: 2982580327, occurrence: 81}, position: 1, pauses_before: 1, is_uncontended: false}, 85]
                - [{id: {actor: B, label: 2982580327, occurrence: 82}, position: 1, pauses_before: 1, is_uncontended: false}, 86]
                - [{id: {actor: B, label: 2982580327, occurrence: 83}, position: 1, pauses_before: 1, is_uncontended: false}, 87]
                - [{id: {actor: B, label: 2982580327, occurrence: 84}, position: 1, pauses_before: 1, is_uncontended: false}, 88]
                - [{id: {actor: B, label: 2982580327, occurrence: 85}, position: 1, pauses_before: 1, is_uncontended: false}, 89]
                - [{id: {actor: B, label: 2982580327, occurrence: 86}, position: 1, pauses_before: 1, is_uncontended: false}, 90]
                - [{id: {actor: B, label: 2982580327, occurrence: 87}, position: 1, pauses_before: 1, is_uncontended: false}, 91]
                - [{id: {actor: B, label: 2982580327, occurrence: 88}, position: 1, pauses_before: 1, is_uncontended: false}, 92]
                - [{id: {actor: B, label: 2982580327, occurrence: 89}, position: 1, pauses_before: 1, is_uncontended: false}, 93]
                - [{id: {actor: B, label: 2982580327, occurrence: 90}, position: 1, pauses_before: 1, is_uncontended: false}, 94]
                - [{id: {actor: B, label: 2982580327, occurrence: 91}, position: 1, pauses_before: 1, is_uncontended: false}, 95]
                - [{id: {actor: B, label: 2982580327, occurrence: 92}, position: 1, pauses_before: 1, is_uncontended: false}, 96]
                - [{id: {actor: B, label: 2982580327, occurrence: 93}, position: 1, pauses_before: 1, is_uncontended: false}, 97]
                - [{id: {actor: B, label: 2982580327, occurrence: 94}, position: 1, pauses_before: 1, is_uncontended: false}, 98]
                - [{id: {actor: B, label: 2982580327, occurrence: 95}, position: 1, pauses_before: 1, is_uncontended: false}, 99]
                - [{id: {actor: B, label: 2982580327, occurrence: 96}, position: 1, pauses_before: 1, is_uncontended: false}, 100]
                - [{id: {actor: B, label: 2982580327, occurrence: 97}, position: 1, pauses_before: 1, is_uncontended: false}, 101]
                - [{id: {actor: B, label: 2982580327, occurrence: 98}, position: 1, pauses_before: 1, is_uncontended: false}, 102]
                - [{id: {actor: B, label: 2982580327, occurrence: 99}, position: 1, pauses_before: 1, is_uncontended: false}, 103]
                - [{id: {actor: B, label: 2982580327, occurrence: 100}, position: 1, pauses_before: 1, is_uncontended: false}, 104]
                - [{id: {actor: B, label: 2982580327, occurrence: 101}, position: 1, pauses_before: 1, is_uncontended: false}, 105]
                - [{id: {actor: B, label: 2982580327, occurrence: 102}, position: 1, pauses_before: 1, is_uncontended: false}, 106]
                - [{id: {actor: B, label: 2982580327, occurrence: 103}, position: 1, pauses_before: 1, is_uncontended: false}, 107]
                - [{id: {actor: B, label: 2982580327, occurrence: 104}, position: 1, pauses_before: 1, is_uncontended: false}, 108]
                - [{id: {actor: B, label: 2982580327, occurrence: 105}, position: 1, pauses_before: 1, is_uncontended: false}, 109]
                - [{id: {actor: B, label: 2982580327, occurrence: 106}, position: 1, pauses_before: 1, is_uncontended: false}, 110]
                - [{id: {actor: B, label: 2982580327, occurrence: 107}, position: 1, pauses_before: 1, is_uncontended: false}, 111]
                - [{id: {actor: B, label: 2982580327, occurrence: 108}, position: 1, pauses_before: 1, is_uncontended: false}, 112]
                - [{id: {actor: B, label: 2982580327, occurrence: 109}, position: 1, pauses_before: 1, is_uncontended: false}, 113]
                - [{id: {actor: B, label: 2982580327, occurrence: 110}, position: 1, pauses_before: 1, is_uncontended: false}, 114]
                - [{id: {actor: B, label: 2982580327, occurrence: 111}, position: 1, pauses_before: 1, is_uncontended: false}, 115]
                - [{id: {actor: B, label: 2982580327, occurrence: 112}, position: 1, pauses_before: 1, is_uncontended: false}, 116]
                - [{id: {actor: B, label: 2982580327, occurrence: 113}, position: 1, pauses_before: 1, is_uncontended: false}, 117]
                - *115
                - [*77, 119]
                - [{id: {actor: B, label: 2982580327, occurrence: 114}, position: 1, pauses_before: 1, is_uncontended: true}, 118]
                - [*116, 120]
                - [*117, 121]
                reached: 1
                exchanges: *29
                endings: *19
                logs: {}
                state:
                  clock: {start: 1798831595.299225, length: 6.489176273345947}
                  changes: *68
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *21
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *118
                  states:
                  - [[Absent], [Absent]]
                  - [[Absent], [{Expiring: 2998}]]
                  - [[{Expiring: 9820}], [{Expiring: 9811}]]
                  - [[{Expiring: 15983}], [{Expiring: 15969}]]
                  - [[{Expiring: 15925}], [{Expiring: 15925}]]
                  - [[{Expiring: 15864}], [{Expiring: 15855}]]
                  - [[{Expiring: 15806}], [{Expiring: 15805}]]
                  - [[{Expiring: 15764}], [{Expiring: 15763}]]
                  - [[{Expiring: 15722}], [{Expiring: 15721}]]
                  - [[{Expiring: 15675}], [{Expiring: 15673}]]
                  - [[{Expiring: 15631}], [{Expiring: 15630}]]
                  - [[{Expiring: 15570}], [{Expiring: 15560}]]
                  - [[{Expiring: 15515}], [{Expiring: 15502}]]
                  - [[{Expiring: 15447}], [{Expiring: 15446}]]
                  - [[{Expiring: 15398}], [{Expiring: 15367}]]
                  - [[{Expiring: 15317}], [{Expiring: 15311}]]
                  - [[{Expiring: 15257}], [{Expiring: 15254}]]
                  - [[{Expiring: 15209}], [{Expiring: 15206}]]
                  - [[{Expiring: 15142}], [{Expiring: 15140}]]
                  - [[{Expiring: 15091}], [{Expiring: 15076}]]
                  - [[{Expiring: 15020}], [{Expiring: 15008}]]
                  - [[{Expiring: 14971}], [{Expiring: 14970}]]
                  - [[{Expiring: 14936}], [{Expiring: 14936}]]
                  - [[{Expiring: 14883}], [{Expiring: 14867}]]
                  - [[{Expiring: 14805}], [{Expiring: 14796}]]
                  - [[{Expiring: 14739}], [{Expiring: 14736}]]
                  - [[{Expiring: 14676}], [{Expiring: 14673}]]
                  - [[{Expiring: 14623}], [{Expiring: 14614}]]
                  - [[{Expiring: 14568}], [{Expiring: 14566}]]
                  - [[{Expiring: 14509}], [{Expiring: 14507}]]
                  - [[{Expiring: 14446}], [{Expiring: 14444}]]
                  - [[{Expiring: 14402}], [{Expiring: 14401}]]
                  - [[{Expiring: 14352}], [{Expiring: 14350}]]
                  - [[{Expiring: 14311}], [{Expiring: 14281}]]
                  - [[{Expiring: 14244}], [{Expiring: 14243}]]
                  - [[{Expiring: 14198}], [{Expiring: 14191}]]
                  - [[{Expiring: 14147}], [{Expiring: 14146}]]
                  - [[{Expiring: 14112}], [{Expiring: 14108}]]
                  - [[{Expiring: 14071}], [{Expiring: 14068}]]
                  - [[{Expiring: 14033}], [{Expiring: 14007}]]
                  - [[{Expiring: 13969}], [{Expiring: 13963}]]
                  - [[{Expiring: 13920}], [{Expiring: 13918}]]
                  - [[{Expiring: 13884}], [{Expiring: 13882}]]
                  - [[{Expiring: 13838}], [{Expiring: 13837}]]
                  - [[{Expiring: 13803}], [{Expiring: 13796}]]
                  - [[{Expiring: 13759}], [{Expiring: 13757}]]
                  - [[{Expiring: 13714}], [{Expiring: 13714}]]
                  - [[{Expiring: 13676}], [{Expiring: 13673}]]
                  - [[{Expiring: 13623}], [{Expiring: 13618}]]
                  - [[{Expiring: 13583}], [{Expiring: 13582}]]
                  - [[{Expiring: 13547}], [{Expiring: 13546}]]
                  - [[{Expiring: 13496}], [{Expiring: 13495}]]
                  - [[{Expiring: 13459}], [{Expiring: 13454}]]
                  - [[{Expiring: 13419}], [{Expiring: 13418}]]
                  - [[{Expiring: 13380}], [{Expiring: 13373}]]
                  - [[{Expiring: 13336}], [{Expiring: 13330}]]
                  - [[{Expiring: 13296}], [{Expiring: 13295}]]
                  - [[{Expiring: 13251}], [{Expiring: 13239}]]
                  - [[{Expiring: 13196}], [{Expiring: 13190}]]
                  - [[{Expiring: 13135}], [{Expiring: 13131}]]
                  - [[{Expiring: 13063}], [{Expiring: 13053}]]
                  - [[{Expiring: 13014}], [{Expiring: 13000}]]
                  - [[{Expiring: 12962}], [{Expiring: 12947}]]
                  - [[{Expiring: 12886}], [{Expiring: 12879}]]
                  - [[{Expiring: 12842}], [{Expiring: 12830}]]
                  - [[{Expiring: 12785}], [{Expiring: 12780}]]
                  - [[{Expiring: 12743}], [{Expiring: 12739}]]
                  - [[{Expiring: 12702}], [{Expiring: 12701}]]
                  - [[{Expiring: 12653}], [{Expiring: 12648}]]
                  - [[{Expiring: 12612}], [{Expiring: 12611}]]
                  - [[{Expiring: 12575}], [{Expiring: 12568}]]
                  - [[{Expiring: 12521}], [{Expiring: 12519}]]
                  - [[{Expiring: 12463}], [{Expiring: 12457}]]
                  - [[{Expiring: 12414}], [{Expiring: 12410}]]
                  - [[{Expiring: 12368}], [{Expiring: 12367}]]
                  - [[{Expiring: 12315}], [{Expiring: 12299}]]
                  - [[{Expiring: 12259}], [{Expiring: 12238}]]
                  - [[{Expiring: 12203}], [{Expiring: 12196}]]
                  - [[{Expiring: 12156}], [{Expiring: 12131}]]
                  - [[{Expiring: 12067}], [{Expiring: 12064}]]
                  - [[{Expiring: 12007}], [{Expiring: 12006}]]
                  - [[{Expiring: 11933}], [{Expiring: 11930}]]
                  - [[{Expiring: 11875}], [{Expiring: 11857}]]
                  - [[{Expiring: 11808}], [{Expiring: 11800}]]
                  - [[{Expiring: 11754}], [{Expiring: 11750}]]
                  - [[{Expiring: 11716}], [{Expiring: 11715}]]
                  - [[{Expiring: 11670}], [{Expiring: 11667}]]
                  - [[{Expiring: 11631}], [{Expiring: 11616}]]
                  - [[{Expiring: 11578}], [{Expiring: 11569}]]
                  - [[{Expiring: 11522}], [{Expiring: 11495}]]
                  - [[{Expiring: 11453}], [{Expiring: 11443}]]
                  - [[{Expiring: 11397}], [{Expiring: 11394}]]
                  - [[{Expiring: 11347}], [{Expiring: 11343}]]
                  - [[{Expiring: 11286}], [{Expiring: 11239}]]
                  - [[{Expiring: 11190}], [{Expiring: 11190}]]
                  - [[{Expiring: 11147}], [{Expiring: 11146}]]
                  - [[{Expiring: 11108}], [{Expiring: 11105}]]
                  - [[{Expiring: 11066}], [{Expiring: 11062}]]
                  - [[{Expiring: 11014}], [{Expiring: 11009}]]
                  - [[{Expiring: 10962}], [{Expiring: 10962}]]
                  - [[{Expiring: 10911}], [{Expiring: 10910}]]
                  - [[{Expiring: 10864}], [{Expiring: 10862}]]
                  - [[{Expiring: 10808}], [{Expiring: 10803}]]
                  - [[{Expiring: 10768}], [{Expiring: 10745}]]
                  - [[{Expiring: 10696}], [{Expiring: 10687}]]
                  - [[{Expiring: 10644}], [{Expiring: 10640}]]
                  - [[{Expiring: 10592}], [{Expiring: 10576}]]
                  - [[{Expiring: 10531}], [{Expiring: 10529}]]
                  - [[{Expiring: 10486}], [{Expiring: 10462}]]
                  - [[{Expiring: 10421}], [{Expiring: 10403}]]
                  - [[{Expiring: 10367}], [{Expiring: 10357}]]
                  - [[{Expiring: 10308}], [{Expiring: 10293}]]
                  - [[{Expiring: 10256}], [{Expiring: 10240}]]
                  - [[{Expiring: 10199}], [{Expiring: 10187}]]
                  - [[{Expiring: 10138}], [{Expiring: 10122}]]
                  - [[{Expiring: 10071}], [{Expiring: 10069}]]
                  - [[{Expiring: 10023}], [{Expiring: 10018}]]
                  - [[{Expiring: 9988}], [{Expiring: 9978}]]
                  - [[{Expiring: 9969}], [Absent]]
                  - [[Absent], [{Expiring: 2997}]]
                  - [[{Expiring: 9998}], [{Expiring: 9986}]]
                  - [[{Expiring: 9979}], [Absent]]
            has_references: false
          - trial: {plan: *61, conditions: &122 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false, denial: {key: 0, failure: Error}}, is_replay: false}
            run:
              Ok:
                plan: *61
                fault: null
                steps:
                - *23
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 460016e0061911f28b1\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "460016e0061911f28b1e02fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *24
                - *62
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 46273234061911f29c1\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "46273234061911f29c1202fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Error: {message: locklab_source_probe, conflict: null}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: Reject, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 460016e0061911f28b1\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "460016e0061911f28b1e02fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: &123 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 2}, {Answered: 5}, {Ended: A}]
                trace: &124
                - *58
                - *59
                - *97
                - *98
                - *119
                - [*120, 5]
                reached: 1
                exchanges: &125 [*18, {slot: B, request: POST /read_before_lease, status: 500, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<!doctype html>\n<html lang=en>\n<title>500 Internal Server Error</title>\n<h1>Internal Server Error</h1>\n<p>The server encountered an internal error and was unable to complete your request. Either the server is overloaded or there is an error in the application.</p>\n"}]
                endings: &126 {A: *3, B: *121}
                logs:
                  B: "[2027-01-01 19:26:42,376] ERROR in app: Exception on /read_before_lease [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 323, in read_before_lease\n    with library_lock():\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 168, in __enter__\n    if self.acquire():\n       ^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 227, in acquire\n    if self.do_acquire(token):\n       ^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 243, in do_acquire\n    if self.redis.set(self.name, token, nx=True, px=timeout):\n       ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/utils.py\", line 523, in wrapper\n    return func(*args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 4457, in set\n    return self.execute_command(\"SET\", *pieces, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 867, in execute_command\n    return self._execute_command(*args, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 889, in _execute_command\n    result = conn.retry.call_with_retry(\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 890, in <lambda>\n    lambda: self._send_command_parse_response(\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 819, in _send_command_parse_response\n    return self.parse_response(conn, command_name, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 935, in parse_response\n    response = connection.read_response()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/connection.py\", line 1437, in read_response\n    raise response\nredis.exceptions.ResponseError: REJECTED locklab_source_probe\n127.0.0.1 - - [01/Jan/2027 19:26:42] \"\e[35m\e[1mPOST /read_before_lease HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831601.8512409, length: 0.8450510501861572}
                  changes: *68
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *21
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *122
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 2996}]], [[{Expiring: 9769}], [{Expiring: 9759}]], [[{Expiring: 15976}], [{Expiring: 15972}]], [[{Expiring: 15852}], [{Expiring: 15840}]], [[{Expiring: 15824}], [Absent]]]
            has_references: false
          - trial: {plan: *61, conditions: &127 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false, denial: {key: 0, failure: Disconnect}}, is_replay: false}
            run:
              Ok:
                plan: *61
                fault: null
                steps:
                - *23
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 46965286061911f2a45\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "46965286061911f2a45802fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *24
                - *62
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 46be865c061911f2b9f\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "46be865c061911f2b9fb02fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 46965286061911f2a45\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "46965286061911f2a45802fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *123
                trace: *124
                reached: 1
                exchanges: *125
                endings: *126
                logs:
                  B: "[2027-01-01 19:26:43,320] ERROR in app: Exception on /read_before_lease [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 323, in read_before_lease\n    with library_lock():\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 168, in __enter__\n    if self.acquire():\n       ^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 227, in acquire\n    if self.do_acquire(token):\n       ^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 243, in do_acquire\n    if self.redis.set(self.name, token, nx=True, px=timeout):\n       ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/utils.py\", line 523, in wrapper\n    return func(*args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 4457, in set\n    return self.execute_command(\"SET\", *pieces, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 867, in execute_command\n    return self._execute_command(*args, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 889, in _execute_command\n    result = conn.retry.call_with_retry(\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 132, in call_with_retry\n    raise error\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 890, in <lambda>\n    lambda: self._send_command_parse_response(\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 819, in _send_command_parse_response\n    return self.parse_response(conn, command_name, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 935, in parse_response\n    response = connection.read_response()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/connection.py\", line 1407, in read_response\n    response = self._parser.read_response(\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/hiredis.py\", line 238, in read_response\n    self.read_from_socket(timeout=timeout)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/hiredis.py\", line 194, in read_from_socket\n    raise ConnectionError(SERVER_CLOSED_CONNECTION_ERROR)\nredis.exceptions.ConnectionError: Connection closed by server.\n127.0.0.1 - - [01/Jan/2027 19:26:43] \"\e[35m\e[1mPOST /read_before_lease HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831602.8414068, length: 0.7217698097229004}
                  changes: *68
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *21
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *127
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 2997}]], [[{Expiring: 9751}], [{Expiring: 9748}]], [[{Expiring: 15979}], [{Expiring: 15968}]], [[{Expiring: 15924}], [{Expiring: 15901}]], [[{Expiring: 15892}], [Absent]]]
            has_references: false
        sources: {"0": {was_tried: true, traces: [*128], naming_table: []}}
        failure: null
  unchecked: []
  independent: []
  aborted: null
