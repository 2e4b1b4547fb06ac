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
    progress: {coverage: {run: [4, 0], missed: [0, 0], pending: [6, 18]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial: &46
      - plan: &30 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 8532ddb2061811f2868\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "8532ddb2061811f2868102fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &31 {slot: A, statement: &2 {Sql: [[SELECT stock FROM items WHERE id = $1 FOR UPDATE, ["2"]]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &8 {Rows: {columns: [stock], first: ["5"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &32 {slot: A, statement: &9 {Sql: [[UPDATE items SET stock = $1 WHERE id = $2, ["4", "2"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &33 {slot: A, statement: &3 {Sql: [[INSERT INTO orders (item) VALUES ($1), ["2"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &34 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 8532ddb2061811f2868\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "8532ddb2061811f2868102fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 85590de8061811f2bbb\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "85590de8061811f2bbb902fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &35 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: &10 {Rows: {columns: [stock], first: ["4"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &36 {slot: B, statement: &11 {Sql: [[UPDATE items SET stock = $1 WHERE id = $2, ["3", "2"]]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &37 {slot: B, statement: *3, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &38 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 85590de8061811f2bbb\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "85590de8061811f2bbb902fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &39 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
        trace: &40
        - &44 [{id: &18 {actor: A, label: 2982580327, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &45 [{id: &19 {actor: A, label: 4272199079, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &68 [{id: &20 {actor: A, label: 3930722962, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &69 [{id: &21 {actor: A, label: 2716631783, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &70 [{id: &22 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: &23 {actor: A, label: 638570502, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [{id: &12 {actor: B, label: 2982580327, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: &13 {actor: B, label: 4272199079, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: &14 {actor: B, label: 3930722962, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - [{id: &15 {actor: B, label: 2716631783, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        - [{id: &16 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 10]
        - [{id: &17 {actor: B, label: 638570502, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 11]
        reached: 0
        exchanges: &41 [&25 {slot: A, request: POST /library_for_update, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold'}, &24 {slot: B, request: POST /library_for_update, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold'}]
        endings: &26 {A: &4 {has_succeeded: true, exit: {Code: 0}, stdout: sold, stderr: ""}, B: *4}
        logs: {}
        state:
          clock: {start: 1798831278.5060675, length: 0.5314805507659912}
          changes:
          - &27
            table: &5 {name: items, columns: [&6 {name: id, is_key: true, data_type: "", is_generated: false}, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: fence, is_key: false, data_type: "", is_generated: false}], quoted: public.items, is_view: false}
            row: ["2", "3", "0"]
            count: 1
          - &28
            table: *5
            row: ["2", "5", "0"]
            count: -1
          - {table: &7 {name: orders, columns: [*6, {name: item, is_key: false, data_type: "", is_generated: false}], quoted: public.orders, is_view: false}, row: ["3", "2"], count: 1}
          - {table: *7, row: ["4", "2"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &29 [12002, 17382, 24695, 26670, 33123, 33287, 34949, 35889, 36297, 36445, 36627, 37755, 38733, 40327, 40681, 41653, 42207, 43083, 43135, 43249, 44063, 46443]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 858fe214061811f2a43\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "858fe214061811f2a43302fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 858fe214061811f2a43\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "858fe214061811f2a43302fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 85b9da92061811f29f5\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "85b9da92061811f29f5602fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *10, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *11, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *3, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 85b9da92061811f29f5\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "85b9da92061811f29f5602fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: A}]
        trace:
        - [{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *14, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *15, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *16, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: *17, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [{id: *18, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: *19, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: *20, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - [{id: *21, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        - [{id: *22, position: 1, pauses_before: 0, is_uncontended: true}, 10]
        - [{id: *23, position: 1, pauses_before: 0, is_uncontended: true}, 11]
        reached: 0
        exchanges: [*24, *25]
        endings: *26
        logs: {}
        state:
          clock: {start: 1798831279.1045334, length: 0.4988410472869873}
          changes:
          - *27
          - *28
          - {table: *7, row: ["5", "2"], count: 1}
          - {table: *7, row: ["6", "2"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *29
          delay_queues: []
          has_unread_keys: false
      - plan: *30
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 85e79e00061811f2a5b\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "85e79e00061811f2a5b902fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *31
        - *32
        - *33
        - *34
        - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 85e79e00061811f2a5b\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "85e79e00061811f2a5b902fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 860e681e061811f2a2c\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "860e681e061811f2a2ce02fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *35
        - *36
        - *37
        - *38
        - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 860e681e061811f2a2c\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "860e681e061811f2a2ce02fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: *39
        trace: *40
        reached: 0
        exchanges: *41
        endings: *26
        logs: {}
        state:
          clock: {start: 1798831279.6668367, length: 0.422574520111084}
          changes:
          - *27
          - *28
          - {table: *7, row: ["7", "2"], count: 1}
          - {table: *7, row: ["8", "2"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *29
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: &88 {order: [A, B], pauses: [*20], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 863e8094061811f2ab7\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "863e8094061811f2ab7402fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *31
            - *32
            - &42 {slot: B, statement: &43 {Redis: {name: SET, text: "SET shop:item 86535c9e061811f29c4\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "86535c9e061811f29c4002fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *42
            - *42
            - *42
            - {slot: B, statement: *43, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *33
            - *34
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 863e8094061811f2ab7\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "863e8094061811f2ab7402fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *35
            - *36
            - *37
            - *38
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 86535c9e061811f29c4\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "86535c9e061811f29c4002fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Polled: B}, {Answered: 2}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Ended: A}, {Answered: 7}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Ended: B}]
            trace:
            - *44
            - *45
            - &89 [&51 {id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - &101 [&52 {id: {actor: B, label: 2982580327, occurrence: 1}, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - &102 [&53 {id: {actor: B, label: 2982580327, occurrence: 2}, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - &103 [&54 {id: {actor: B, label: 2982580327, occurrence: 3}, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - &105 [&55 {id: *20, position: 0, pauses_before: 1, is_uncontended: false}, 2]
            - &56 [&106 {id: *21, position: 0, pauses_before: 1, is_uncontended: false}, 8]
            - &57 [&107 {id: *22, position: 0, pauses_before: 1, is_uncontended: false}, 9]
            - &58 [&76 {id: *23, position: 0, pauses_before: 1, is_uncontended: false}, 10]
            - [&59 {id: &104 {actor: B, label: 2982580327, occurrence: 4}, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            - &60 [&108 {id: *13, position: 1, pauses_before: 1, is_uncontended: true}, 11]
            - &61 [&77 {id: *14, position: 1, pauses_before: 1, is_uncontended: true}, 12]
            - &62 [&78 {id: *15, position: 1, pauses_before: 1, is_uncontended: true}, 13]
            - &63 [&79 {id: *16, position: 1, pauses_before: 1, is_uncontended: true}, 14]
            - &64 [&80 {id: *17, position: 1, pauses_before: 1, is_uncontended: true}, 15]
            reached: 1
            exchanges: *41
            endings: *26
            logs: {}
            state:
              clock: {start: 1798831280.2339473, length: 0.507683515548706}
              changes:
              - *27
              - *28
              - {table: *7, row: ["10", "2"], count: 1}
              - {table: *7, row: ["9", "2"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *29
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 4
    follow_ups: []
    locks:
    - operations: [null, false]
      baseline:
        serial: *46
        order_varies: false
        entries: []
      evidence:
        study:
          holder: A
          keys: [[0, !bytes 'shop:item']]
          are_known: false
          denied: [0]
          runs:
          - trial: {plan: *30, conditions: &47 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *30
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 87e61092061811f285a\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "87e61092061811f285a102fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *31
                - *32
                - *33
                - *34
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 87e61092061811f285a\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "87e61092061811f285a102fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 880ef2dc061811f2a0a\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "880ef2dc061811f2a0ae02fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *35
                - *36
                - *37
                - *38
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 880ef2dc061811f2a0a\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "880ef2dc061811f2a0ae02fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *39
                trace: *40
                reached: 0
                exchanges: *41
                endings: *26
                logs: {}
                state:
                  clock: {start: 1798831283.0058665, length: 0.5900194644927979}
                  changes:
                  - *27
                  - *28
                  - {table: *7, row: ["17", "2"], count: 1}
                  - {table: *7, row: ["18", "2"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *29
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *47
                  states: [[[Absent], [{Expiring: 2996}]], [[{Expiring: 9911}], [{Expiring: 9906}]], [[{Expiring: 9904}], [{Expiring: 9896}]], [[{Expiring: 9882}], [{Expiring: 9872}]], [[{Expiring: 9860}], [{Expiring: 9853}]], [[{Expiring: 9837}], [Absent]], [[Absent], [{Expiring: 2999}]], [[{Expiring: 9905}], [{Expiring: 9900}]], [[{Expiring: 9895}], [{Expiring: 9863}]], [[{Expiring: 9847}], [{Expiring: 9844}]], [[{Expiring: 9843}], [{Expiring: 9838}]], [[{Expiring: 9823}], [Absent]]]
            has_references: false
          - trial: {plan: &48 {order: [A, B], pauses: [*19], swaps_workers: false}, conditions: *47, is_replay: false}
            run:
              Ok:
                plan: *48
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 8841ecaa061811f2919\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "8841ecaa061811f2919502fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *31
                - &49 {slot: B, statement: &50 {Redis: {name: SET, text: "SET shop:item 88552590061811f2808\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "88552590061811f2808902fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *49
                - *49
                - *49
                - {slot: B, statement: *50, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *32
                - *33
                - *34
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 8841ecaa061811f2919\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "8841ecaa061811f2919502fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *35
                - *36
                - *37
                - *38
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 88552590061811f2808\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "88552590061811f2808902fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Polled: B}, {Answered: 1}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Ended: A}, {Answered: 6}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Ended: B}]
                trace:
                - *44
                - &65 [*51, 2]
                - [*52, 3]
                - [*53, 4]
                - [*54, 5]
                - [{id: *19, position: 0, pauses_before: 1, is_uncontended: false}, 1]
                - [*55, 7]
                - *56
                - *57
                - *58
                - [*59, 6]
                - *60
                - *61
                - *62
                - *63
                - *64
                reached: 1
                exchanges: *41
                endings: *26
                logs: {}
                state:
                  clock: {start: 1798831283.6383672, length: 0.4212367534637451}
                  changes:
                  - *27
                  - *28
                  - {table: *7, row: ["19", "2"], count: 1}
                  - {table: *7, row: ["20", "2"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *29
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *47
                  states:
                  - [[Absent], [{Expiring: 3000}]]
                  - [[{Expiring: 9877}], [{Expiring: 9873}]]
                  - [[{Expiring: 9851}], [{Expiring: 9849}]]
                  - [[{Expiring: 9822}], [{Expiring: 9822}]]
                  - [[{Expiring: 9796}], [{Expiring: 9792}]]
                  - [[{Expiring: 9769}], [{Expiring: 9767}]]
                  - [[{Expiring: 9761}], [{Expiring: 9753}]]
                  - [[{Expiring: 9752}], [{Expiring: 9751}]]
                  - [[{Expiring: 9750}], [{Expiring: 9748}]]
                  - [[{Expiring: 9737}], [Absent]]
                  - [[Absent], [{Expiring: 2999}]]
                  - [[{Expiring: 9971}], [{Expiring: 9970}]]
                  - [[{Expiring: 9964}], [{Expiring: 9956}]]
                  - [[{Expiring: 9955}], [{Expiring: 9949}]]
                  - [[{Expiring: 9948}], [{Expiring: 9948}]]
                  - [[{Expiring: 9942}], [Absent]]
            has_references: false
          - trial: {plan: *48, conditions: &66 {keys: [[0, !bytes 'shop:item']], expiring: [0], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *48
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 8884bf3a061811f29a1\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "8884bf3a061811f29a1a02fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *10, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 889ca7da061811f2a18\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "889ca7da061811f2a18302fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *8, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *9, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *37
                - *38
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 889ca7da061811f2a18\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "889ca7da061811f2a18302fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: *11, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *33
                - *34
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 8884bf3a061811f29a1\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "8884bf3a061811f29a1a02fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Paused: 1}, {LockExpired: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 1}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: A}]
                trace:
                - *44
                - *65
                - [&74 {id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 3]
                - [{id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 4]
                - [{id: *15, position: 1, pauses_before: 1, is_uncontended: false}, 5]
                - [{id: *16, position: 1, pauses_before: 1, is_uncontended: false}, 6]
                - [{id: *17, position: 1, pauses_before: 1, is_uncontended: false}, 7]
                - [{id: *19, position: 0, pauses_before: 1, is_uncontended: true}, 1]
                - [&90 {id: *20, position: 0, pauses_before: 1, is_uncontended: true}, 8]
                - [&82 {id: *21, position: 0, pauses_before: 1, is_uncontended: true}, 9]
                - [&75 {id: *22, position: 0, pauses_before: 1, is_uncontended: true}, 10]
                - [&111 {id: *23, position: 0, pauses_before: 1, is_uncontended: true}, 11]
                reached: 1
                exchanges: &71
                - slot: A
                  request: POST /library_for_update
                  status: 500
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "<!doctype html>\n<html lang=en>\n<title>500 Internal Server Error</title>\n<h1>Internal Server Error</h1>\n<p>The server encountered an internal error and was unable to complete your request. Either the server is overloaded or there is an error in the application.</p>\n"
                - *24
                endings: &72 {A: &112 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 500\n"}, B: *4}
                logs:
                  A: "[2027-01-01 19:21:24,622] ERROR in app: Exception on /library_for_update [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 155, in view\n    with lock():\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 182, in __exit__\n    self.release()\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 276, in release\n    self.do_release(expected_token)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 282, in do_release\n    raise LockNotOwnedError(\nredis.exceptions.LockNotOwnedError: Cannot release a lock that's no longer owned\n127.0.0.1 - - [01/Jan/2027 19:21:24] \"\e[35m\e[1mPOST /library_for_update HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831284.0902355, length: 0.7145187854766846}
                  changes:
                  - *27
                  - *28
                  - {table: *7, row: ["21", "2"], count: 1}
                  - {table: *7, row: ["22", "2"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *29
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *66
                  states: [[[Absent], [{Expiring: 2992}]], [[Absent], [{Expiring: 3000}]], [[{Expiring: 9921}], [{Expiring: 9893}]], [[{Expiring: 9891}], [{Expiring: 9873}]], [[{Expiring: 9862}], [{Expiring: 9849}]], [[{Expiring: 9848}], [{Expiring: 9845}]], [[{Expiring: 9823}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &67 {order: [A, B], pauses: [*23, *13], swaps_workers: false}, conditions: *66, is_replay: false}
            run:
              Ok:
                plan: *67
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 890b066c061811f2ba0\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "890b066c061811f2ba0602fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *31
                - *32
                - *33
                - *34
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 890b066c061811f2ba0\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "890b066c061811f2ba0602fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 8933f248061811f2854\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "8933f248061811f2854902fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *35
                - *36
                - *37
                - *38
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 8933f248061811f2854\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "8933f248061811f2854902fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {LockExpired: A}, {Answered: 6}, {Paused: 7}, {Answered: 5}, {Ended: A}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
                trace:
                - *44
                - *45
                - *68
                - *69
                - *70
                - [*51, 6]
                - [{id: *23, position: 0, pauses_before: 2, is_uncontended: false}, 5]
                - [{id: *13, position: 1, pauses_before: 2, is_uncontended: true}, 7]
                - [{id: *14, position: 1, pauses_before: 2, is_uncontended: true}, 8]
                - &96 [{id: *15, position: 1, pauses_before: 2, is_uncontended: true}, 9]
                - &97 [{id: *16, position: 1, pauses_before: 2, is_uncontended: true}, 10]
                - &98 [{id: *17, position: 1, pauses_before: 2, is_uncontended: true}, 11]
                reached: 2
                exchanges: *71
                endings: *72
                logs:
                  A: "[2027-01-01 19:21:25,409] ERROR in app: Exception on /library_for_update [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 155, in view\n    with lock():\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 182, in __exit__\n    self.release()\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 276, in release\n    self.do_release(expected_token)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 282, in do_release\n    raise LockNotOwnedError(\nredis.exceptions.LockNotOwnedError: Cannot release a lock that's no longer owned\n127.0.0.1 - - [01/Jan/2027 19:21:25] \"\e[35m\e[1mPOST /library_for_update HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831284.8782852, length: 0.8063278198242188}
                  changes:
                  - *27
                  - *28
                  - {table: *7, row: ["23", "2"], count: 1}
                  - {table: *7, row: ["24", "2"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *29
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *66
                  states: [[[Absent], [{Expiring: 2999}]], [[{Expiring: 9894}], [{Expiring: 9892}]], [[{Expiring: 9877}], [{Expiring: 9870}]], [[{Expiring: 9861}], [{Expiring: 9854}]], [[{Expiring: 9845}], [{Expiring: 9842}]], [[Absent], [{Expiring: 2993}]], [[{Expiring: 9915}], [{Expiring: 9903}]], [[{Expiring: 9876}], [{Expiring: 9869}]], [[{Expiring: 9864}], [{Expiring: 9855}]], [[{Expiring: 9845}], [{Expiring: 9834}]], [[{Expiring: 9823}], [{Expiring: 9820}]], [[{Expiring: 9819}], [Absent]]]
            has_references: false
          - trial: {plan: &73 {order: [A, B], pauses: [*22], swaps_workers: false}, conditions: *66, is_replay: false}
            run:
              Ok:
                plan: *73
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 8988c39a061811f2a04\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "8988c39a061811f2a04502fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *31
                - *32
                - *33
                - *34
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 89aef268061811f2bc7\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "89aef268061811f2bc7c02fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *35
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 8988c39a061811f2a04\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "8988c39a061811f2a04502fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *36
                - *37
                - *38
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 89aef268061811f2bc7\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "89aef268061811f2bc7c02fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {LockExpired: A}, {Answered: 5}, {Waited: 6}, {Answered: 4}, {Answered: 6}, {Answered: 7}, {Ended: A}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
                trace:
                - *44
                - *45
                - *68
                - *69
                - [*51, 5]
                - [*74, 6]
                - [*75, 4]
                - &83 [*76, 7]
                - &84 [*77, 8]
                - &85 [*78, 9]
                - &86 [*79, 10]
                - &87 [*80, 11]
                reached: 1
                exchanges: *71
                endings: *72
                logs:
                  A: "[2027-01-01 19:21:26,157] ERROR in app: Exception on /library_for_update [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 155, in view\n    with lock():\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 182, in __exit__\n    self.release()\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 276, in release\n    self.do_release(expected_token)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 282, in do_release\n    raise LockNotOwnedError(\nredis.exceptions.LockNotOwnedError: Cannot release a lock that's no longer owned\n127.0.0.1 - - [01/Jan/2027 19:21:26] \"\e[35m\e[1mPOST /library_for_update HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831285.7411554, length: 0.6645979881286621}
                  changes:
                  - *27
                  - *28
                  - {table: *7, row: ["25", "2"], count: 1}
                  - {table: *7, row: ["26", "2"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *29
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *66
                  states: [[[Absent], [{Expiring: 2988}]], [[{Expiring: 9915}], [{Expiring: 9901}]], [[{Expiring: 9889}], [{Expiring: 9861}]], [[{Expiring: 9860}], [{Expiring: 9855}]], [[Absent], [{Expiring: 2997}]], [[{Expiring: 9966}], [{Expiring: 9962}]], [[{Expiring: 9944}], [{Expiring: 9943}]], [[{Expiring: 9937}], [{Expiring: 9936}]], [[{Expiring: 9897}], [{Expiring: 9888}]], [[{Expiring: 9886}], [{Expiring: 9876}]], [[{Expiring: 9875}], [{Expiring: 9872}]], [[{Expiring: 9860}], [Absent]]]
            has_references: false
          - trial: {plan: &81 {order: [A, B], pauses: [*21], swaps_workers: false}, conditions: *66, is_replay: false}
            run:
              Ok:
                plan: *81
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 89f566da061811f2b55\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "89f566da061811f2b55902fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *31
                - *32
                - *33
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 8a1bd3ec061811f2829\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "8a1bd3ec061811f2829a02fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *35
                - *34
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 89f566da061811f2b55\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "89f566da061811f2b55902fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *36
                - *37
                - *38
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 8a1bd3ec061811f2829\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "8a1bd3ec061811f2829a02fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {LockExpired: A}, {Answered: 4}, {Waited: 5}, {Answered: 3}, {Answered: 6}, {Answered: 5}, {Answered: 7}, {Ended: A}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
                trace:
                - *44
                - *45
                - *68
                - &93 [*51, 4]
                - &94 [*74, 5]
                - &95 [*82, 3]
                - &91 [*75, 6]
                - *83
                - *84
                - *85
                - *86
                - *87
                reached: 1
                exchanges: *71
                endings: *72
                logs:
                  A: "[2027-01-01 19:21:27,164] ERROR in app: Exception on /library_for_update [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 155, in view\n    with lock():\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 182, in __exit__\n    self.release()\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 276, in release\n    self.do_release(expected_token)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 282, in do_release\n    raise LockNotOwnedError(\nredis.exceptions.LockNotOwnedError: Cannot release a lock that's no longer owned\n127.0.0.1 - - [01/Jan/2027 19:21:27] \"\e[35m\e[1mPOST /library_for_update HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831286.4563837, length: 1.092069149017334}
                  changes:
                  - *27
                  - *28
                  - {table: *7, row: ["27", "2"], count: 1}
                  - {table: *7, row: ["28", "2"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *29
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *66
                  states: [[[Absent], [{Expiring: 3000}]], [[{Expiring: 9916}], [{Expiring: 9896}]], [[{Expiring: 9894}], [{Expiring: 9878}]], [[Absent], [{Expiring: 2989}]], [[{Expiring: 9879}], [{Expiring: 9842}]], [[{Expiring: 9806}], [{Expiring: 9784}]], [[{Expiring: 9747}], [{Expiring: 9738}]], [[{Expiring: 9711}], [{Expiring: 9692}]], [[{Expiring: 9635}], [{Expiring: 9609}]], [[{Expiring: 9603}], [{Expiring: 9581}]], [[{Expiring: 9547}], [{Expiring: 9533}]], [[{Expiring: 9510}], [Absent]]]
            has_references: false
          - trial: {plan: *88, conditions: *66, is_replay: false}
            run:
              Ok:
                plan: *88
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 8ab165f6061811f2bff\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "8ab165f6061811f2bff302fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *31
                - *32
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 8adf4016061811f2a3b\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "8adf4016061811f2a3bb02fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *35
                - *33
                - *34
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 8ab165f6061811f2bff\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "8ab165f6061811f2bff302fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *36
                - *37
                - *38
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 8adf4016061811f2a3b\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "8adf4016061811f2a3bb02fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {LockExpired: A}, {Answered: 3}, {Waited: 4}, {Answered: 2}, {Answered: 5}, {Answered: 6}, {Answered: 4}, {Answered: 7}, {Ended: A}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
                trace:
                - *44
                - *45
                - *89
                - [*74, 4]
                - &110 [*90, 2]
                - [*82, 5]
                - *91
                - *83
                - *84
                - *85
                - *86
                - *87
                reached: 1
                exchanges: *71
                endings: *72
                logs:
                  A: "[2027-01-01 19:21:28,521] ERROR in app: Exception on /library_for_update [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 155, in view\n    with lock():\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 182, in __exit__\n    self.release()\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 276, in release\n    self.do_release(expected_token)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 282, in do_release\n    raise LockNotOwnedError(\nredis.exceptions.LockNotOwnedError: Cannot release a lock that's no longer owned\n127.0.0.1 - - [01/Jan/2027 19:21:28] \"\e[35m\e[1mPOST /library_for_update HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831287.6781273, length: 1.1453492641448975}
                  changes:
                  - *27
                  - *28
                  - {table: *7, row: ["29", "2"], count: 1}
                  - {table: *7, row: ["30", "2"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *29
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *66
                  states: [[[Absent], [{Expiring: 2976}]], [[{Expiring: 9900}], [{Expiring: 9867}]], [[Absent], [{Expiring: 2985}]], [[{Expiring: 9853}], [{Expiring: 9826}]], [[{Expiring: 9801}], [{Expiring: 9765}]], [[{Expiring: 9729}], [{Expiring: 9708}]], [[{Expiring: 9678}], [{Expiring: 9665}]], [[{Expiring: 9650}], [{Expiring: 9633}]], [[{Expiring: 9589}], [{Expiring: 9575}]], [[{Expiring: 9562}], [{Expiring: 9549}]], [[{Expiring: 9545}], [{Expiring: 9544}]], [[{Expiring: 9517}], [Absent]]]
            has_references: false
          - trial: {plan: &92 {order: [A, B], pauses: [*21, *15], swaps_workers: false}, conditions: *66, is_replay: false}
            run:
              Ok:
                plan: *92
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 8b6c81b0061811f2a9b\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "8b6c81b0061811f2a9b302fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *31
                - *32
                - *33
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 8b90e69a061811f289f\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "8b90e69a061811f289ff02fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *35
                - *34
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 8b6c81b0061811f2a9b\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "8b6c81b0061811f2a9b302fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *36
                - *37
                - *38
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 8b90e69a061811f289f\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "8b90e69a061811f289ff02fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {LockExpired: A}, {Answered: 4}, {Waited: 5}, {Answered: 3}, {Answered: 6}, {Answered: 5}, {Answered: 7}, {Ended: A}, {Answered: 8}, {Paused: 9}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
                trace:
                - *44
                - *45
                - *68
                - *93
                - *94
                - *95
                - *91
                - *83
                - *84
                - *96
                - *97
                - *98
                reached: 2
                exchanges: *71
                endings: *72
                logs:
                  A: "[2027-01-01 19:21:29,470] ERROR in app: Exception on /library_for_update [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 155, in view\n    with lock():\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 182, in __exit__\n    self.release()\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 276, in release\n    self.do_release(expected_token)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 282, in do_release\n    raise LockNotOwnedError(\nredis.exceptions.LockNotOwnedError: Cannot release a lock that's no longer owned\n127.0.0.1 - - [01/Jan/2027 19:21:29] \"\e[35m\e[1mPOST /library_for_update HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831288.923048, length: 0.8135747909545898}
                  changes:
                  - *27
                  - *28
                  - {table: *7, row: ["31", "2"], count: 1}
                  - {table: *7, row: ["32", "2"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *29
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *66
                  states: [[[Absent], [{Expiring: 2992}]], [[{Expiring: 9929}], [{Expiring: 9904}]], [[{Expiring: 9900}], [{Expiring: 9896}]], [[Absent], [{Expiring: 2994}]], [[{Expiring: 9919}], [{Expiring: 9911}]], [[{Expiring: 9893}], [{Expiring: 9879}]], [[{Expiring: 9870}], [{Expiring: 9860}]], [[{Expiring: 9853}], [{Expiring: 9850}]], [[{Expiring: 9828}], [{Expiring: 9819}]], [[{Expiring: 9817}], [{Expiring: 9801}]], [[{Expiring: 9789}], [{Expiring: 9789}]], [[{Expiring: 9775}], [Absent]]]
            has_references: false
          - trial: {plan: *88, conditions: &109 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false, denial: {key: 0, failure: Timeout}}, is_replay: false}
            run:
              Ok:
                plan: *88
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 8c0f1510061811f298e\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "8c0f1510061811f298e102fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *31
                - *32
                - &99 {slot: B, statement: &100 {Redis: {name: SET, text: "SET shop:item 8c394470061811f2bcf\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "8c394470061811f2bcf002fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *99
                - *99
                - *99
                - *99
                - *99
                - *99
                - *99
                - *99
                - *99
                - *99
                - *99
                - *99
                - *99
                - *99
                - *99
                - *99
                - *99
                - *99
                - *99
                - *99
                - *99
                - *99
                - *99
                - *99
                - *99
                - *99
                - *99
                - *99
                - *99
                - *99
                - *99
                - *99
                - *99
                - *99
                - *99
                - *99
                - *99
                - *99
                - *99
                - *99
                - *99
                - *99
                - *99
                - *99
                - *99
                - *99
                - *99
                - *99
                - *99
                - *99
                - *99
                - *99
                - *99
                - *99
                - *99
                - *99
                - *99
                - *99
                - *99
                - *99
                - *99
                - *99
                - *99
                - *99
                - *99
                - *99
                - *99
                - *99
                - *99
                - *99
                - *99
                - *99
                - *99
                - *99
                - *99
                - *99
                - *99
                - *99
                - *99
                - *99
                - *99
                - *99
                - *99
                - *99
                - *99
                - *99
                - *99
                - *99
                - *99
                - {slot: B, statement: *100, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *33
                - *34
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 8c0f1510061811f298e\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "8c0f1510061811f298e102fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *35
                - *36
                - *37
                - *38
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 8c394470061811f2bcf\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "8c394470061811f2bcf002fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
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
                - {Polled: B}
                - {Answered: 2}
                - {Answered: 94}
                - {Answered: 95}
                - {Answered: 96}
                - {Ended: A}
                - {Answered: 93}
                - {Answered: 97}
                - {Answered: 98}
                - {Answered: 99}
                - {Answered: 100}
                - {Answered: 101}
                - {Ended: B}
                trace:
                - *44
                - *45
                - *89
                - *101
                - *102
                - *103
                - [{id: *104, position: 1, pauses_before: 1, is_uncontended: false}, 7]
                - [{id: {actor: B, label: 2982580327, occurrence: 5}, position: 1, pauses_before: 1, is_uncontended: false}, 8]
                - [{id: {actor: B, label: 2982580327, occurrence: 6}, position: 1, pauses_before: 1, is_uncontended: false}, 9]
                - [{id: {actor: B, label: 2982580327, occurrence: 7}, position: 1, pauses_before: 1, is_uncontended: false}, 10]
                - [{id: {actor: B, label: 2982580327, occurrence: 8}, position: 1, pauses_before: 1, is_uncontended: false}, 11]
                - [{id: {actor: B, label: 2982580327, occurrence: 9}, position: 1, pauses_before: 1, is_uncontended: false}, 12]
                - [{id: {actor: B, label: 2982580327, occurrence: 10}, position: 1, pauses_before: 1, is_uncontended: false}, 13]
                - [{id: {actor: B, label: 2982580327, occurrence: 11}, position: 1, pauses_before: 1, is_uncontended: false}, 14]
                - [{id: {actor: B, label: 2982580327, occurrence: 12}, position: 1, pauses_before: 1, is_uncontended: false}, 15]
                - [{id: {actor: B, label: 2982580327, occurrence: 13}, position: 1, pauses_before: 1, is_uncontended: false}, 16]
                - [{id: {actor: B, label: 2982580327, occurrence: 14}, position: 1, pauses_before: 1, is_uncontended: false}, 17]
                - [{id: {actor: B, label: 2982580327, occurrence: 15}, position: 1, pauses_before: 1, is_uncontended: false}, 18]
                - [{id: {actor: B, label: 2982580327, occurrence: 16}, position: 1, pauses_before: 1, is_uncontended: false}, 19]
                - [{id: {actor: B, label: 2982580327, occurrence: 17}, position: 1, pauses_before: 1, is_uncontended: false}, 20]
                - [{id: {actor: B, label: 2982580327, occurrence: 18}, position: 1, pauses_before: 1, is_uncontended: false}, 21]
                - [{id: {actor: B, label: 2982580327, occurrence: 19}, position: 1, pauses_before: 1, is_uncontended: false}, 22]
                - [{id: {actor: B, label: 2982580327, occurrence: 20}, position: 1, pauses_before: 1, is_uncontended: false}, 23]
                - [{id: {actor: B, label: 2982580327, occurrence: 21}, position: 1, pauses_before: 1, is_uncontended: false}, 24]
                - [{id: {actor: B, label: 2982580327, occurrence: 22}, position: 1, pauses_before: 1, is_uncontended: false}, 25]
                - [{id: {actor: B, label: 2982580327, occurrence: 23}, position: 1, pauses_before: 1, is_uncontended: false}, 26]
                - [{id: {actor: B, label: 2982580327, occurrence: 24}, position: 1, pauses_before: 1, is_uncontended: false}, 27]
                - [{id: {actor: B, label: 2982580327, occurrence: 25}, position: 1, pauses_before: 1, is_uncontended: false}, 28]
                - [{id: {actor: B, label: 2982580327, occurrence: 26}, position: 1, pauses_before: 1, is_uncontended: false}, 29]
                - [{id: {actor: B, label: 2982580327, occurrence: 27}, position: 1, pauses_before: 1, is_uncontended: false}, 30]
                - [{id: {actor: B, label: 2982580327, occurrence: 28}, position: 1, pauses_before: 1, is_uncontended: false}, 31]
                - [{id: {actor: B, label: 2982580327, occurrence: 29}, position: 1, pauses_before: 1, is_uncontended: false}, 32]
                - [{id: {actor: B, label: 2982580327, occurrence: 30}, position: 1, pauses_before: 1, is_uncontended: false}, 33]
                - [{id: {actor: B, label: 2982580327, occurrence: 31}, position: 1, pauses_before: 1, is_uncontended: false}, 34]
                - [{id: {actor: B, label: 2982580327, occurrence: 32}, position: 1, pauses_before: 1, is_uncontended: false}, 35]
                - [{id: {actor: B, label: 2982580327, occurrence: 33}, position: 1, pauses_before: 1, is_uncontended: false}, 36]
                - [{id: {actor: B, label: 2982580327, occurrence: 34}, position: 1, pauses_before: 1, is_uncontended: false}, 37]
                - [{id: {actor: B, label: 2982580327, occurrence: 35}, position: 1, pauses_before: 1, is_uncontended: false}, 38]
                - [{id: {actor: B, label: 2982580327, occurrence: 36}, position: 1, pauses_before: 1, is_uncontended: false}, 39]
                - [{id: {actor: B, label: 2982580327, occurrence: 37}, position: 1, pauses_before: 1, is_uncontended: false}, 40]
                - [{id: {actor: B, label: 2982580327, occurrence: 38}, position: 1, pauses_before: 1, is_uncontended: false}, 41]
                - [{id: {actor: B, label: 2982580327, occurrence: 39}, position: 1, pauses_before: 1, is_uncontended: false}, 42]
                - [{id: {actor: B, label: 2982580327, occurrence: 40}, position: 1, pauses_before: 1, is_uncontended: false}, 43]
                - [{id: {actor: B, label: 2982580327, occurrence: 41}, position: 1, pauses_before: 1, is_uncontended: false}, 44]
                - [{id: {actor: B, label: 2982580327, occurrence: 42}, position: 1, pauses_before: 1, is_uncontended: false}, 45]
                - [{id: {actor: B, label: 2982580327, occurrence: 43}, position: 1, pauses_before: 1, is_uncontended: false}, 46]
                - [{id: {actor: B, label: 2982580327, occurrence: 44}, position: 1, pauses_before: 1, is_uncontended: false}, 47]
                - [{id: {actor: B, label: 2982580327, occurrence: 45}, position: 1, pauses_before: 1, is_uncontended: false}, 48]
                - [{id: {actor: B, label: 2982580327, occurrence: 46}, position: 1, pauses_before: 1, is_uncontended: false}, 49]
                - [{id: {actor: B, label: 2982580327, occurrence: 47}, position: 1, pauses_before: 1, is_uncontended: false}, 50]
                - [{id: {actor: B, label: 2982580327, occurrence: 48}, position: 1, pauses_before: 1, is_uncontended: false}, 51]
                - [{id: {actor: B, label: 2982580327, occurrence: 49}, position: 1, pauses_before: 1, is_uncontended: false}, 52]
                - [{id: {actor: B, label: 2982580327, occurrence: 50}, position: 1, pauses_before: 1, is_uncontended: false}, 53]
                - [{id: {actor: B, label: 2982580327, occurrence: 51}, position: 1, pauses_before: 1, is_uncontended: false}, 54]
                - [{id: {actor: B, label: 2982580327, occurrence: 52}, position: 1, pauses_before: 1, is_uncontended: false}, 55]
                - [{id: {actor: B, label: 2982580327, occurrence: 53}, position: 1, pauses_before: 1, is_uncontended: false}, 56]
                - [{id: {actor: B, label: 2982580327, occurrence: 54}, position: 1, pauses_before: 1, is_uncontended: false}, 57]
                - [{id: {actor: B, label: 2982580327, occurrence: 55}, position: 1, pauses_before: 1, is_uncontended: false}, 58]
                - [{id: {actor: B, label: 2982580327, occurrence: 56}, position: 1, pauses_before: 1, is_uncontended: false}, 59]
                - [{id: {actor: B, label: 2982580327, occurrence: 57}, position: 1, pauses_before: 1, is_uncontended: false}, 60]
                - [{id: {actor: B, label: 2982580327, occurrence: 58}, position: 1, pauses_before: 1, is_uncontended: false}, 61]
                - [{id: {actor: B, label: 2982580327, occurrence: 59}, position: 1, pauses_before: 1, is_uncontended: false}, 62]
                - [{id: {actor: B, label: 2982580327, occurrence: 60}, position: 1, pauses_before: 1, is_uncontended: false}, 63]
                - [{id: {actor: B, label: 2982580327, occurrence: 61}, position: 1, pauses_before: 1, is_uncontended: false}, 64]
                - [{id: {actor: B, label: 2982580327, occurrence: 62}, position: 1, pauses_before: 1, is_uncontended: false}, 65]
                - [{id: {actor: B, label: 2982580327, occurrence: 63}, position: 1, pauses_before: 1, is_uncontended: false}, 66]
                - [{id: {actor: B, label: 2982580327, occurrence: 64}, position: 1, pauses_before: 1, is_uncontended: false}, 67]
                - [{id: {actor: B, label: 2982580327, occurrence: 65}, position: 1, pauses_before: 1, is_uncontended: false}, 68]
                - [{id: {actor: B, label: 2982580327, occurrence: 66}, position: 1, pauses_before: 1, is_uncontended: false}, 69]
                - [{id: {actor: B, label: 2982580327, occurrence: 67}, position: 1, pauses_before: 1, is_uncontended: false}, 70]
                - [{id: {actor: B, label: 2982580327, occurrence: 68}, position: 1, pauses_before: 1, is_uncontended: false}, 71]
                - [{id: {actor: B, label: 2982580327, occurrence: 69}, position: 1, pauses_before: 1, is_uncontended: false}, 72]
                - [{id: {actor: B, label: 2982580327, occurrence: 70}, position: 1, pauses_before: 1, is_uncontended: false}, 73]
                - [{id: {actor: B, label: 2982580327, occurrence: 71}, position: 1, pauses_before: 1, is_uncontended: false}, 74]
                - [{id: {actor: B, label: 2982580327, occurrence: 72}, position: 1, pauses_before: 1, is_uncontended: false}, 75]
                - [{id: {actor: B, label: 2982580327, occurrence: 73}, position: 1, pauses_before: 1, is_uncontended: false}, 76]
                - [{id: {actor: B, label: 2982580327, occurrence: 74}, position: 1, pauses_before: 1, is_uncontended: false}, 77]
                - [{id: {actor: B, label: 2982580327, occurrence: 75}, position: 1, pauses_before: 1, is_uncontended: false}, 78]
                - [{id: {actor: B, label: 2982580327, occurrence: 76}, position: 1, pauses_before: 1, is_uncontended: false}, 79]
                - [{id: {actor: B, label: 2982580327, occurrence: 77}, position: 1, pauses_before: 1, is_uncontended: false}, 80]
                - [{id: {actor: B, label: 2982580327, occurrence: 78}, position: 1, pauses_before: 1, is_uncontended: false}, 81]
                - [{id: {actor: B, label: 2982580327, occurrence: 79}, position: 1, pauses_before: 1, is_uncontended: false}, 82]
                - [{id: {actor: B, label: 2982580327, occurrence: 80}, position: 1, pauses_before: 1, is_uncontended: false}, 83]
                - [{id: {actor: B, label: 2982580327, occurrence: 81}, position: 1, pauses_before: 1, is_uncontended: false}, 84]
                - [{id: {actor: B, label: 2982580327, occurrence: 82}, position: 1, pauses_before: 1, is_uncontended: false}, 85]
                - [{id: {actor: B, label: 2982580327, occurrence: 83}, position: 1, pauses_before: 1, is_uncontended: false}, 86]
                - [{id: {actor: B, label: 2982580327, occurrence: 84}, position: 1, pauses_before: 1, is_uncontended: false}, 87]
                - [{id: {actor: B, label: 2982580327, occurrence: 85}, position: 1, pauses_before: 1, is_uncontended: false}, 88]
                - [{id: {actor: B, label: 2982580327, occurrence: 86}, position: 1, pauses_before: 1, is_uncontended: false}, 89]
                - [{id: {actor: B, label: 2982580327, occurrence: 87}, position: 1, pauses_before: 1, is_uncontended: false}, 90]
                - [{id: {actor: B, label: 2982580327, occurrence: 88}, position: 1, pauses_before: 1, is_uncontended: false}, 91]
                - [{id: {actor: B, label: 2982580327, occurrence: 89}, position: 1, pauses_before: 1, is_uncontended: false}, 92]
                - *105
                - [*106, 94]
                - [*107, 95]
                - [*76, 96]
                - [{id: {actor: B, label: 2982580327, occurrence: 90}, position: 1, pauses_before: 1, is_uncontended: true}, 93]
                - [*108, 97]
                - [*77, 98]
                - [*78, 99]
                - [*79, 100]
                - [*80, 101]
                reached: 1
                exchanges: *41
                endings: *26
                logs: {}
                state:
                  clock: {start: 1798831289.995478, length: 6.882301568984985}
                  changes:
                  - *27
                  - *28
                  - {table: *7, row: ["33", "2"], count: 1}
                  - {table: *7, row: ["34", "2"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *29
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *109
                  states:
                  - [[Absent], [{Expiring: 2994}]]
                  - [[{Expiring: 9884}], [{Expiring: 9861}]]
                  - [[{Expiring: 15984}], [{Expiring: 15980}]]
                  - [[{Expiring: 15934}], [{Expiring: 15930}]]
                  - [[{Expiring: 15860}], [{Expiring: 15856}]]
                  - [[{Expiring: 15807}], [{Expiring: 15804}]]
                  - [[{Expiring: 15751}], [{Expiring: 15749}]]
                  - [[{Expiring: 15711}], [{Expiring: 15701}]]
                  - [[{Expiring: 15668}], [{Expiring: 15666}]]
                  - [[{Expiring: 15613}], [{Expiring: 15592}]]
                  - [[{Expiring: 15549}], [{Expiring: 15544}]]
                  - [[{Expiring: 15503}], [{Expiring: 15488}]]
                  - [[{Expiring: 15440}], [{Expiring: 15403}]]
                  - [[{Expiring: 15364}], [{Expiring: 15318}]]
                  - [[{Expiring: 15265}], [{Expiring: 15258}]]
                  - [[{Expiring: 15212}], [{Expiring: 15203}]]
                  - [[{Expiring: 15164}], [{Expiring: 15160}]]
                  - [[{Expiring: 15121}], [{Expiring: 15120}]]
                  - [[{Expiring: 15079}], [{Expiring: 15068}]]
                  - [[{Expiring: 15027}], [{Expiring: 15024}]]
                  - [[{Expiring: 14972}], [{Expiring: 14969}]]
                  - [[{Expiring: 14927}], [{Expiring: 14921}]]
                  - [[{Expiring: 14859}], [{Expiring: 14840}]]
                  - [[{Expiring: 14791}], [{Expiring: 14781}]]
                  - [[{Expiring: 14706}], [{Expiring: 14685}]]
                  - [[{Expiring: 14636}], [{Expiring: 14611}]]
                  - [[{Expiring: 14560}], [{Expiring: 14534}]]
                  - [[{Expiring: 14486}], [{Expiring: 14465}]]
                  - [[{Expiring: 14423}], [{Expiring: 14396}]]
                  - [[{Expiring: 14343}], [{Expiring: 14339}]]
                  - [[{Expiring: 14292}], [{Expiring: 14284}]]
                  - [[{Expiring: 14236}], [{Expiring: 14222}]]
                  - [[{Expiring: 14172}], [{Expiring: 14158}]]
                  - [[{Expiring: 14114}], [{Expiring: 14103}]]
                  - [[{Expiring: 14059}], [{Expiring: 14048}]]
                  - [[{Expiring: 14006}], [{Expiring: 13993}]]
                  - [[{Expiring: 13949}], [{Expiring: 13928}]]
                  - [[{Expiring: 13868}], [{Expiring: 13843}]]
                  - [[{Expiring: 13802}], [{Expiring: 13780}]]
                  - [[{Expiring: 13728}], [{Expiring: 13723}]]
                  - [[{Expiring: 13671}], [{Expiring: 13661}]]
                  - [[{Expiring: 13622}], [{Expiring: 13616}]]
                  - [[{Expiring: 13575}], [{Expiring: 13566}]]
                  - [[{Expiring: 13528}], [{Expiring: 13526}]]
                  - [[{Expiring: 13474}], [{Expiring: 13469}]]
                  - [[{Expiring: 13431}], [{Expiring: 13424}]]
                  - [[{Expiring: 13380}], [{Expiring: 13378}]]
                  - [[{Expiring: 13338}], [{Expiring: 13335}]]
                  - [[{Expiring: 13295}], [{Expiring: 13286}]]
                  - [[{Expiring: 13249}], [{Expiring: 13240}]]
                  - [[{Expiring: 13207}], [{Expiring: 13206}]]
                  - [[{Expiring: 13170}], [{Expiring: 13161}]]
                  - [[{Expiring: 13110}], [{Expiring: 13106}]]
                  - [[{Expiring: 13072}], [{Expiring: 13064}]]
                  - [[{Expiring: 12992}], [{Expiring: 12991}]]
                  - [[{Expiring: 12953}], [{Expiring: 12937}]]
                  - [[{Expiring: 12864}], [{Expiring: 12837}]]
                  - [[{Expiring: 12760}], [{Expiring: 12732}]]
                  - [[{Expiring: 12679}], [{Expiring: 12675}]]
                  - [[{Expiring: 12629}], [{Expiring: 12616}]]
                  - [[{Expiring: 12543}], [{Expiring: 12533}]]
                  - [[{Expiring: 12480}], [{Expiring: 12459}]]
                  - [[{Expiring: 12412}], [{Expiring: 12405}]]
                  - [[{Expiring: 12312}], [{Expiring: 12291}]]
                  - [[{Expiring: 12239}], [{Expiring: 12236}]]
                  - [[{Expiring: 12147}], [{Expiring: 12144}]]
                  - [[{Expiring: 12058}], [{Expiring: 12044}]]
                  - [[{Expiring: 12000}], [{Expiring: 11992}]]
                  - [[{Expiring: 11926}], [{Expiring: 11872}]]
                  - [[{Expiring: 11792}], [{Expiring: 11743}]]
                  - [[{Expiring: 11678}], [{Expiring: 11618}]]
                  - [[{Expiring: 11571}], [{Expiring: 11507}]]
                  - [[{Expiring: 11446}], [{Expiring: 11428}]]
                  - [[{Expiring: 11370}], [{Expiring: 11369}]]
                  - [[{Expiring: 11312}], [{Expiring: 11308}]]
                  - [[{Expiring: 11257}], [{Expiring: 11256}]]
                  - [[{Expiring: 11202}], [{Expiring: 11196}]]
                  - [[{Expiring: 11161}], [{Expiring: 11136}]]
                  - [[{Expiring: 11056}], [{Expiring: 11023}]]
                  - [[{Expiring: 10940}], [{Expiring: 10907}]]
                  - [[{Expiring: 10848}], [{Expiring: 10834}]]
                  - [[{Expiring: 10752}], [{Expiring: 10732}]]
                  - [[{Expiring: 10676}], [{Expiring: 10639}]]
                  - [[{Expiring: 10584}], [{Expiring: 10562}]]
                  - [[{Expiring: 10484}], [{Expiring: 10464}]]
                  - [[{Expiring: 10419}], [{Expiring: 10390}]]
                  - [[{Expiring: 10315}], [{Expiring: 10314}]]
                  - [[{Expiring: 10265}], [{Expiring: 10263}]]
                  - [[{Expiring: 10208}], [{Expiring: 10199}]]
                  - [[{Expiring: 10145}], [{Expiring: 10140}]]
                  - [[{Expiring: 10098}], [{Expiring: 10078}]]
                  - [[{Expiring: 10018}], [{Expiring: 10018}]]
                  - [[{Expiring: 9972}], [{Expiring: 9964}]]
                  - [[{Expiring: 9944}], [{Expiring: 9928}]]
                  - [[{Expiring: 9912}], [{Expiring: 9903}]]
                  - [[{Expiring: 9885}], [Absent]]
                  - [[Absent], [{Expiring: 2999}]]
                  - [[{Expiring: 9819}], [{Expiring: 9803}]]
                  - [[{Expiring: 9802}], [{Expiring: 9786}]]
                  - [[{Expiring: 9785}], [{Expiring: 9774}]]
                  - [[{Expiring: 9770}], [{Expiring: 9757}]]
                  - [[{Expiring: 9735}], [Absent]]
            has_references: false
          - trial: {plan: *88, conditions: &113 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false, denial: {key: 0, failure: Error}}, is_replay: false}
            run:
              Ok:
                plan: *88
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 90531856061811f2a3a\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "90531856061811f2a3a402fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *31
                - *32
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 908cebda061811f2a99\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "908cebda061811f2a99c02fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Error: {message: locklab_source_probe, conflict: null}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: Reject, overlaps_job: false, follows_response: false}
                - *33
                - *34
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 90531856061811f2a3a\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "90531856061811f2a3a402fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: &114 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Ended: B}, {Answered: 2}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}]
                trace: &115
                - *44
                - *45
                - *89
                - *110
                - [*82, 4]
                - [*75, 5]
                - [*111, 6]
                reached: 1
                exchanges: &116
                - *25
                - slot: B
                  request: POST /library_for_update
                  status: 500
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "<!doctype html>\n<html lang=en>\n<title>500 Internal Server Error</title>\n<h1>Internal Server Error</h1>\n<p>The server encountered an internal error and was unable to complete your request. Either the server is overloaded or there is an error in the application.</p>\n"
                endings: &117 {A: *4, B: *112}
                logs:
                  B: "[2027-01-01 19:21:37,643] ERROR in app: Exception on /library_for_update [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 155, in view\n    with lock():\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 168, in __enter__\n    if self.acquire():\n       ^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 227, in acquire\n    if self.do_acquire(token):\n       ^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 243, in do_acquire\n    if self.redis.set(self.name, token, nx=True, px=timeout):\n       ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/utils.py\", line 523, in wrapper\n    return func(*args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 4457, in set\n    return self.execute_command(\"SET\", *pieces, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 867, in execute_command\n    return self._execute_command(*args, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 889, in _execute_command\n    result = conn.retry.call_with_retry(\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 890, in <lambda>\n    lambda: self._send_command_parse_response(\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 819, in _send_command_parse_response\n    return self.parse_response(conn, command_name, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 935, in parse_response\n    response = connection.read_response()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/connection.py\", line 1437, in read_response\n    raise response\nredis.exceptions.ResponseError: REJECTED locklab_source_probe\n127.0.0.1 - - [01/Jan/2027 19:21:37] \"\e[35m\e[1mPOST /library_for_update HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831297.09661, length: 0.8979299068450928}
                  changes:
                  - &118
                    table: *5
                    row: ["2", "4", "0"]
                    count: 1
                  - *28
                  - {table: *7, row: ["35", "2"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *29
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *113
                  states: [[[Absent], [{Expiring: 2983}]], [[{Expiring: 9831}], [{Expiring: 9827}]], [[{Expiring: 15989}], [{Expiring: 15989}]], [[{Expiring: 15880}], [{Expiring: 15873}]], [[{Expiring: 15850}], [{Expiring: 15847}]], [[{Expiring: 15829}], [{Expiring: 15825}]], [[{Expiring: 15821}], [Absent]]]
            has_references: false
          - trial: {plan: *88, conditions: &119 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false, denial: {key: 0, failure: Disconnect}}, is_replay: false}
            run:
              Ok:
                plan: *88
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 90f87698061811f2a98\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "90f87698061811f2a98802fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *31
                - *32
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 91260018061811f2a22\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "91260018061811f2a22e02fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - *33
                - *34
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 90f87698061811f2a98\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "90f87698061811f2a98802fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *114
                trace: *115
                reached: 1
                exchanges: *116
                endings: *117
                logs:
                  B: "[2027-01-01 19:21:38,724] ERROR in app: Exception on /library_for_update [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 155, in view\n    with lock():\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 168, in __enter__\n    if self.acquire():\n       ^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 227, in acquire\n    if self.do_acquire(token):\n       ^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 243, in do_acquire\n    if self.redis.set(self.name, token, nx=True, px=timeout):\n       ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/utils.py\", line 523, in wrapper\n    return func(*args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 4457, in set\n    return self.execute_command(\"SET\", *pieces, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 867, in execute_command\n    return self._execute_command(*args, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 889, in _execute_command\n    result = conn.retry.call_with_retry(\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 132, in call_with_retry\n    raise error\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 890, in <lambda>\n    lambda: self._send_command_parse_response(\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 819, in _send_command_parse_response\n    return self.parse_response(conn, command_name, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 935, in parse_response\n    response = connection.read_response()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/connection.py\", line 1407, in read_response\n    response = self._parser.read_response(\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/hiredis.py\", line 238, in read_response\n    self.read_from_socket(timeout=timeout)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/hiredis.py\", line 194, in read_from_socket\n    raise ConnectionError(SERVER_CLOSED_CONNECTION_ERROR)\nredis.exceptions.ConnectionError: Connection closed by server.\n127.0.0.1 - - [01/Jan/2027 19:21:38] \"\e[35m\e[1mPOST /library_for_update HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831298.1564496, length: 0.9046599864959717}
                  changes:
                  - *118
                  - *28
                  - {table: *7, row: ["36", "2"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *29
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *119
                  states: [[[Absent], [{Expiring: 2994}]], [[{Expiring: 9849}], [{Expiring: 9847}]], [[{Expiring: 15958}], [{Expiring: 15923}]], [[{Expiring: 15862}], [{Expiring: 15841}]], [[{Expiring: 15828}], [{Expiring: 15824}]], [[{Expiring: 15802}], [{Expiring: 15800}]], [[{Expiring: 15792}], [Absent]]]
            has_references: false
        sources: {"0": {was_tried: true, traces: [[*18, [{file: shop.py, line: 155, function: view, is_package: false}]]], naming_table: []}}
        failure: null
  unchecked: []
  independent: []
  aborted: null
