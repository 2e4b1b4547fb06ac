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
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item b93d5c3a05bf11f2b71\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes 'b93d5c3a05bf11f2b71102fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &31 {slot: A, statement: &2 {Sql: [[SELECT stock FROM items WHERE id = $1 FOR UPDATE, ["2"]]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &8 {Rows: {columns: [stock], first: ["5"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &32 {slot: A, statement: &9 {Sql: [[UPDATE items SET stock = $1 WHERE id = $2, ["4", "2"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &33 {slot: A, statement: &3 {Sql: [[INSERT INTO orders (item) VALUES ($1), ["2"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &34 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item b93d5c3a05bf11f2b71\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes 'b93d5c3a05bf11f2b71102fc00000001'], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item b956f3d405bf11f2add\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes 'b956f3d405bf11f2add202fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &35 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: &10 {Rows: {columns: [stock], first: ["4"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &36 {slot: B, statement: &11 {Sql: [[UPDATE items SET stock = $1 WHERE id = $2, ["3", "2"]]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &37 {slot: B, statement: *3, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &38 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item b956f3d405bf11f2add\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes 'b956f3d405bf11f2add202fc00000001'], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &39 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
        trace: &40
        - &44 [{id: &18 {actor: A, label: 2982580327, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &45 [{id: &19 {actor: A, label: 4272199079, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &68 [{id: &20 {actor: A, label: 3930722962, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &69 [{id: &21 {actor: A, label: 2716631783, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &95 [{id: &22 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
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
          clock: {start: 1798793140.6110752, length: 0.37752699851989746}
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
          ports: &29 [14817, 15849, 16667, 24478, 33505, 34793, 35365, 35879, 37707, 38169, 38963, 40531, 40769, 42171, 42435, 43383, 43693, 44329, 44415, 44455, 46113, 46869]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item b981a05205bf11f2890\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes 'b981a05205bf11f2890d02fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item b981a05205bf11f2890\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes 'b981a05205bf11f2890d02fc00000001'], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item b9ae6f2e05bf11f2b8b\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes 'b9ae6f2e05bf11f2b8b902fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *10, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *11, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *3, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item b9ae6f2e05bf11f2b8b\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes 'b9ae6f2e05bf11f2b8b902fc00000001'], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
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
          clock: {start: 1798793141.0425506, length: 0.5501124858856201}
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
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item b9d9310a05bf11f2be6\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes 'b9d9310a05bf11f2be6d02fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *31
        - *32
        - *33
        - *34
        - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item b9d9310a05bf11f2be6\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes 'b9d9310a05bf11f2be6d02fc00000001'], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item b9f24d5c05bf11f296a\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes 'b9f24d5c05bf11f296a002fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *35
        - *36
        - *37
        - *38
        - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item b9f24d5c05bf11f296a\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes 'b9f24d5c05bf11f296a002fc00000001'], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: *39
        trace: *40
        reached: 0
        exchanges: *41
        endings: *26
        logs: {}
        state:
          clock: {start: 1798793141.6606474, length: 0.3039286136627197}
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
            plan: &86 {order: [A, B], pauses: [*20], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item ba2a747005bf11f2a07\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes 'ba2a747005bf11f2a07d02fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *31
            - *32
            - &42 {slot: B, statement: &43 {Redis: {name: SET, text: "SET shop:item ba4857f605bf11f2be1\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes 'ba4857f605bf11f2be1a02fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *42
            - *42
            - *42
            - {slot: B, statement: *43, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *33
            - *34
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item ba2a747005bf11f2a07\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes 'ba2a747005bf11f2a07d02fc00000001'], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *35
            - *36
            - *37
            - *38
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item ba4857f605bf11f2be1\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes 'ba4857f605bf11f2be1a02fc00000001'], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Polled: B}, {Answered: 2}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Ended: A}, {Answered: 7}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Ended: B}]
            trace:
            - *44
            - *45
            - &87 [&51 {id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&52 {id: {actor: B, label: 2982580327, occurrence: 1}, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&53 {id: {actor: B, label: 2982580327, occurrence: 2}, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&54 {id: {actor: B, label: 2982580327, occurrence: 3}, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [&55 {id: *20, position: 0, pauses_before: 1, is_uncontended: false}, 2]
            - &56 [{id: *21, position: 0, pauses_before: 1, is_uncontended: false}, 8]
            - &57 [{id: *22, position: 0, pauses_before: 1, is_uncontended: false}, 9]
            - &58 [&72 {id: *23, position: 0, pauses_before: 1, is_uncontended: false}, 10]
            - [&59 {id: {actor: B, label: 2982580327, occurrence: 4}, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            - &60 [{id: *13, position: 1, pauses_before: 1, is_uncontended: true}, 11]
            - &61 [&73 {id: *14, position: 1, pauses_before: 1, is_uncontended: true}, 12]
            - &62 [&74 {id: *15, position: 1, pauses_before: 1, is_uncontended: true}, 13]
            - &63 [&75 {id: *16, position: 1, pauses_before: 1, is_uncontended: true}, 14]
            - &64 [&76 {id: *17, position: 1, pauses_before: 1, is_uncontended: true}, 15]
            reached: 1
            exchanges: *41
            endings: *26
            logs: {}
            state:
              clock: {start: 1798793142.11996, length: 0.6291265487670898}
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
          runs:
          - trial: {plan: *30, conditions: &47 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *30
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item bb823cc205bf11f280e\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes 'bb823cc205bf11f280ef02fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *31
                - *32
                - *33
                - *34
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item bb823cc205bf11f280e\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes 'bb823cc205bf11f280ef02fc00000001'], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item bb9e391805bf11f2a6f\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes 'bb9e391805bf11f2a6f502fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *35
                - *36
                - *37
                - *38
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item bb9e391805bf11f2a6f\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes 'bb9e391805bf11f2a6f502fc00000001'], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *39
                trace: *40
                reached: 0
                exchanges: *41
                endings: *26
                logs: {}
                state:
                  clock: {start: 1798793144.427999, length: 0.3003361225128174}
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
                  states: [[[Absent], [{Expiring: 3000}]], [[{Expiring: 9923}], [{Expiring: 9905}]], [[{Expiring: 9890}], [{Expiring: 9878}]], [[{Expiring: 9869}], [{Expiring: 9866}]], [[{Expiring: 9865}], [{Expiring: 9865}]], [[{Expiring: 9859}], [Absent]], [[Absent], [{Expiring: 2995}]], [[{Expiring: 9972}], [{Expiring: 9970}]], [[{Expiring: 9968}], [{Expiring: 9956}]], [[{Expiring: 9955}], [{Expiring: 9953}]], [[{Expiring: 9953}], [{Expiring: 9952}]], [[{Expiring: 9944}], [Absent]]]
            has_references: false
          - trial: {plan: &48 {order: [A, B], pauses: [*19], swaps_workers: false}, conditions: *47, is_replay: false}
            run:
              Ok:
                plan: *48
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item bbb82d8c05bf11f29bb\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes 'bbb82d8c05bf11f29bbe02fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *31
                - &49 {slot: B, statement: &50 {Redis: {name: SET, text: "SET shop:item bbcb658c05bf11f28d4\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes 'bbcb658c05bf11f28d4102fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *49
                - *49
                - *49
                - {slot: B, statement: *50, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *32
                - *33
                - *34
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item bbb82d8c05bf11f29bb\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes 'bbb82d8c05bf11f29bbe02fc00000001'], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *35
                - *36
                - *37
                - *38
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item bbcb658c05bf11f28d4\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes 'bbcb658c05bf11f28d4102fc00000001'], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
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
                  clock: {start: 1798793144.7688882, length: 0.5549831390380859}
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
                  - [[{Expiring: 9877}], [{Expiring: 9870}]]
                  - [[{Expiring: 9841}], [{Expiring: 9832}]]
                  - [[{Expiring: 9792}], [{Expiring: 9787}]]
                  - [[{Expiring: 9752}], [{Expiring: 9730}]]
                  - [[{Expiring: 9703}], [{Expiring: 9698}]]
                  - [[{Expiring: 9693}], [{Expiring: 9682}]]
                  - [[{Expiring: 9674}], [{Expiring: 9669}]]
                  - [[{Expiring: 9668}], [{Expiring: 9667}]]
                  - [[{Expiring: 9662}], [Absent]]
                  - [[Absent], [{Expiring: 3000}]]
                  - [[{Expiring: 9951}], [{Expiring: 9929}]]
                  - [[{Expiring: 9928}], [{Expiring: 9920}]]
                  - [[{Expiring: 9919}], [{Expiring: 9917}]]
                  - [[{Expiring: 9916}], [{Expiring: 9913}]]
                  - [[{Expiring: 9905}], [Absent]]
            has_references: false
          - trial: {plan: *48, conditions: &66 {keys: [[0, !bytes 'shop:item']], expiring: [0], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *48
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item bc14da6e05bf11f28a0\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes 'bc14da6e05bf11f28a0502fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *10, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item bc2b7bfc05bf11f2918\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes 'bc2b7bfc05bf11f2918202fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *8, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *9, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *37
                - *38
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item bc2b7bfc05bf11f2918\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes 'bc2b7bfc05bf11f2918202fc00000001'], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: *11, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *33
                - *34
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item bc14da6e05bf11f28a0\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes 'bc14da6e05bf11f28a0502fc00000001'], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Paused: 1}, {LockExpired: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 1}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: A}]
                trace:
                - *44
                - *65
                - [&70 {id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 3]
                - [{id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 4]
                - [{id: *15, position: 1, pauses_before: 1, is_uncontended: false}, 5]
                - [{id: *16, position: 1, pauses_before: 1, is_uncontended: false}, 6]
                - [{id: *17, position: 1, pauses_before: 1, is_uncontended: false}, 7]
                - [{id: *19, position: 0, pauses_before: 1, is_uncontended: true}, 1]
                - [&88 {id: *20, position: 0, pauses_before: 1, is_uncontended: true}, 8]
                - [&80 {id: *21, position: 0, pauses_before: 1, is_uncontended: true}, 9]
                - [&71 {id: *22, position: 0, pauses_before: 1, is_uncontended: true}, 10]
                - [{id: *23, position: 0, pauses_before: 1, is_uncontended: true}, 11]
                reached: 1
                exchanges: &77
                - slot: A
                  request: POST /library_for_update
                  status: 500
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "<!doctype html>\n<html lang=en>\n<title>500 Internal Server Error</title>\n<h1>Internal Server Error</h1>\n<p>The server encountered an internal error and was unable to complete your request. Either the server is overloaded or there is an error in the application.</p>\n"
                - *24
                endings: &78 {A: {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 500\n"}, B: *4}
                logs:
                  A: "[2027-01-01 08:45:45,840] ERROR in app: Exception on /library_for_update [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/locks/shop.py\", line 155, in view\n    with lock():\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 182, in __exit__\n    self.release()\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 276, in release\n    self.do_release(expected_token)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 282, in do_release\n    raise LockNotOwnedError(\nredis.exceptions.LockNotOwnedError: Cannot release a lock that's no longer owned\n127.0.0.1 - - [01/Jan/2027 08:45:45] \"\e[35m\e[1mPOST /library_for_update HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798793145.3576655, length: 0.6708943843841553}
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
                  states: [[[Absent], [{Expiring: 2998}]], [[Absent], [{Expiring: 2992}]], [[{Expiring: 9936}], [{Expiring: 9908}]], [[{Expiring: 9900}], [{Expiring: 9889}]], [[{Expiring: 9886}], [{Expiring: 9884}]], [[{Expiring: 9874}], [{Expiring: 9865}]], [[{Expiring: 9847}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &67 {order: [A, B], pauses: [*22], swaps_workers: false}, conditions: *66, is_replay: false}
            run:
              Ok:
                plan: *67
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item bc7d5ed605bf11f2997\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes 'bc7d5ed605bf11f2997f02fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *31
                - *32
                - *33
                - *34
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item bc96698a05bf11f2898\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes 'bc96698a05bf11f2898e02fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *35
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item bc7d5ed605bf11f2997\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes 'bc7d5ed605bf11f2997f02fc00000001'], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *36
                - *37
                - *38
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item bc96698a05bf11f2898\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes 'bc96698a05bf11f2898e02fc00000001'], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {LockExpired: A}, {Answered: 5}, {Waited: 6}, {Answered: 4}, {Answered: 6}, {Answered: 7}, {Ended: A}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
                trace:
                - *44
                - *45
                - *68
                - *69
                - [*51, 5]
                - [*70, 6]
                - [*71, 4]
                - &81 [*72, 7]
                - &82 [*73, 8]
                - &83 [*74, 9]
                - &84 [*75, 10]
                - &85 [*76, 11]
                reached: 1
                exchanges: *77
                endings: *78
                logs:
                  A: "[2027-01-01 08:45:46,388] ERROR in app: Exception on /library_for_update [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/locks/shop.py\", line 155, in view\n    with lock():\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 182, in __exit__\n    self.release()\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 276, in release\n    self.do_release(expected_token)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 282, in do_release\n    raise LockNotOwnedError(\nredis.exceptions.LockNotOwnedError: Cannot release a lock that's no longer owned\n127.0.0.1 - - [01/Jan/2027 08:45:46] \"\e[35m\e[1mPOST /library_for_update HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798793146.0546136, length: 0.5859346389770508}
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
                  states: [[[Absent], [{Expiring: 2999}]], [[{Expiring: 9940}], [{Expiring: 9932}]], [[{Expiring: 9931}], [{Expiring: 9917}]], [[{Expiring: 9914}], [{Expiring: 9910}]], [[Absent], [{Expiring: 3000}]], [[{Expiring: 9935}], [{Expiring: 9928}]], [[{Expiring: 9916}], [{Expiring: 9911}]], [[{Expiring: 9904}], [{Expiring: 9903}]], [[{Expiring: 9877}], [{Expiring: 9858}]], [[{Expiring: 9853}], [{Expiring: 9851}]], [[{Expiring: 9847}], [{Expiring: 9845}]], [[{Expiring: 9830}], [Absent]]]
            has_references: false
          - trial: {plan: &79 {order: [A, B], pauses: [*21], swaps_workers: false}, conditions: *66, is_replay: false}
            run:
              Ok:
                plan: *79
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item bce46f1805bf11f2928\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes 'bce46f1805bf11f2928c02fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *31
                - *32
                - *33
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item bd007d7005bf11f2a83\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes 'bd007d7005bf11f2a83402fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *35
                - *34
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item bce46f1805bf11f2928\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes 'bce46f1805bf11f2928c02fc00000001'], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *36
                - *37
                - *38
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item bd007d7005bf11f2a83\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes 'bd007d7005bf11f2a83402fc00000001'], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {LockExpired: A}, {Answered: 4}, {Waited: 5}, {Answered: 3}, {Answered: 6}, {Answered: 5}, {Answered: 7}, {Ended: A}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
                trace:
                - *44
                - *45
                - *68
                - &91 [*51, 4]
                - &92 [*70, 5]
                - &93 [*80, 3]
                - &89 [*71, 6]
                - *81
                - *82
                - *83
                - *84
                - *85
                reached: 1
                exchanges: *77
                endings: *78
                logs:
                  A: "[2027-01-01 08:45:47,188] ERROR in app: Exception on /library_for_update [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/locks/shop.py\", line 155, in view\n    with lock():\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 182, in __exit__\n    self.release()\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 276, in release\n    self.do_release(expected_token)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 282, in do_release\n    raise LockNotOwnedError(\nredis.exceptions.LockNotOwnedError: Cannot release a lock that's no longer owned\n127.0.0.1 - - [01/Jan/2027 08:45:47] \"\e[35m\e[1mPOST /library_for_update HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798793146.7036703, length: 0.7564101219177246}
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
                  states: [[[Absent], [{Expiring: 3000}]], [[{Expiring: 9948}], [{Expiring: 9945}]], [[{Expiring: 9935}], [{Expiring: 9919}]], [[Absent], [{Expiring: 2993}]], [[{Expiring: 9925}], [{Expiring: 9905}]], [[{Expiring: 9880}], [{Expiring: 9869}]], [[{Expiring: 9849}], [{Expiring: 9842}]], [[{Expiring: 9825}], [{Expiring: 9823}]], [[{Expiring: 9778}], [{Expiring: 9768}]], [[{Expiring: 9760}], [{Expiring: 9753}]], [[{Expiring: 9745}], [{Expiring: 9740}]], [[{Expiring: 9732}], [Absent]]]
            has_references: false
          - trial: {plan: *86, conditions: *66, is_replay: false}
            run:
              Ok:
                plan: *86
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item bd5c0a5a05bf11f2920\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes 'bd5c0a5a05bf11f2920402fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *31
                - *32
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item bd78e4f405bf11f29bf\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes 'bd78e4f405bf11f29bfc02fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *35
                - *33
                - *34
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item bd5c0a5a05bf11f2920\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes 'bd5c0a5a05bf11f2920402fc00000001'], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *36
                - *37
                - *38
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item bd78e4f405bf11f29bf\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes 'bd78e4f405bf11f29bfc02fc00000001'], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {LockExpired: A}, {Answered: 3}, {Waited: 4}, {Answered: 2}, {Answered: 5}, {Answered: 6}, {Answered: 4}, {Answered: 7}, {Ended: A}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
                trace:
                - *44
                - *45
                - *87
                - [*70, 4]
                - [*88, 2]
                - [*80, 5]
                - *89
                - *81
                - *82
                - *83
                - *84
                - *85
                reached: 1
                exchanges: *77
                endings: *78
                logs:
                  A: "[2027-01-01 08:45:47,949] ERROR in app: Exception on /library_for_update [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/locks/shop.py\", line 155, in view\n    with lock():\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 182, in __exit__\n    self.release()\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 276, in release\n    self.do_release(expected_token)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 282, in do_release\n    raise LockNotOwnedError(\nredis.exceptions.LockNotOwnedError: Cannot release a lock that's no longer owned\n127.0.0.1 - - [01/Jan/2027 08:45:47] \"\e[35m\e[1mPOST /library_for_update HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798793147.5107858, length: 0.65437912940979}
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
                  states: [[[Absent], [{Expiring: 2998}]], [[{Expiring: 9941}], [{Expiring: 9929}]], [[Absent], [{Expiring: 2999}]], [[{Expiring: 9930}], [{Expiring: 9925}]], [[{Expiring: 9909}], [{Expiring: 9895}]], [[{Expiring: 9879}], [{Expiring: 9863}]], [[{Expiring: 9843}], [{Expiring: 9842}]], [[{Expiring: 9834}], [{Expiring: 9834}]], [[{Expiring: 9811}], [{Expiring: 9804}]], [[{Expiring: 9798}], [{Expiring: 9796}]], [[{Expiring: 9795}], [{Expiring: 9790}]], [[{Expiring: 9789}], [Absent]]]
            has_references: false
          - trial: {plan: &90 {order: [A, B], pauses: [*21, *15], swaps_workers: false}, conditions: *66, is_replay: false}
            run:
              Ok:
                plan: *90
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item bdd6033205bf11f2a8d\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes 'bdd6033205bf11f2a8d302fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *31
                - *32
                - *33
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item bdefc9ac05bf11f2a19\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes 'bdefc9ac05bf11f2a19902fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *35
                - *34
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item bdd6033205bf11f2a8d\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes 'bdd6033205bf11f2a8d302fc00000001'], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *36
                - *37
                - *38
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item bdefc9ac05bf11f2a19\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes 'bdefc9ac05bf11f2a19902fc00000001'], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {LockExpired: A}, {Answered: 4}, {Waited: 5}, {Answered: 3}, {Answered: 6}, {Answered: 5}, {Answered: 7}, {Ended: A}, {Answered: 8}, {Paused: 9}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
                trace:
                - *44
                - *45
                - *68
                - *91
                - *92
                - *93
                - *89
                - *81
                - *82
                - &96 [{id: *15, position: 1, pauses_before: 2, is_uncontended: true}, 9]
                - &97 [{id: *16, position: 1, pauses_before: 2, is_uncontended: true}, 10]
                - &98 [{id: *17, position: 1, pauses_before: 2, is_uncontended: true}, 11]
                reached: 2
                exchanges: *77
                endings: *78
                logs:
                  A: "[2027-01-01 08:45:48,723] ERROR in app: Exception on /library_for_update [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/locks/shop.py\", line 155, in view\n    with lock():\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 182, in __exit__\n    self.release()\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 276, in release\n    self.do_release(expected_token)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 282, in do_release\n    raise LockNotOwnedError(\nredis.exceptions.LockNotOwnedError: Cannot release a lock that's no longer owned\n127.0.0.1 - - [01/Jan/2027 08:45:48] \"\e[35m\e[1mPOST /library_for_update HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798793148.2797441, length: 0.7521045207977295}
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
                  states: [[[Absent], [{Expiring: 2996}]], [[{Expiring: 9936}], [{Expiring: 9933}]], [[{Expiring: 9928}], [{Expiring: 9919}]], [[Absent], [{Expiring: 2990}]], [[{Expiring: 9969}], [{Expiring: 9963}]], [[{Expiring: 9941}], [{Expiring: 9908}]], [[{Expiring: 9880}], [{Expiring: 9877}]], [[{Expiring: 9873}], [{Expiring: 9851}]], [[{Expiring: 9818}], [{Expiring: 9809}]], [[{Expiring: 9803}], [{Expiring: 9798}]], [[{Expiring: 9771}], [{Expiring: 9770}]], [[{Expiring: 9752}], [Absent]]]
            has_references: false
          - trial: {plan: &94 {order: [A, B], pauses: [*23, *13], swaps_workers: false}, conditions: *66, is_replay: false}
            run:
              Ok:
                plan: *94
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item be669b4005bf11f2a39\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes 'be669b4005bf11f2a39302fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *31
                - *32
                - *33
                - *34
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item be669b4005bf11f2a39\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes 'be669b4005bf11f2a39302fc00000001'], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item be88eec005bf11f2ad4\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes 'be88eec005bf11f2ad4802fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *35
                - *36
                - *37
                - *38
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item be88eec005bf11f2ad4\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes 'be88eec005bf11f2ad4802fc00000001'], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {LockExpired: A}, {Answered: 6}, {Paused: 7}, {Answered: 5}, {Ended: A}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
                trace:
                - *44
                - *45
                - *68
                - *69
                - *95
                - [*51, 6]
                - [{id: *23, position: 0, pauses_before: 2, is_uncontended: false}, 5]
                - [{id: *13, position: 1, pauses_before: 2, is_uncontended: true}, 7]
                - [{id: *14, position: 1, pauses_before: 2, is_uncontended: true}, 8]
                - *96
                - *97
                - *98
                reached: 2
                exchanges: *77
                endings: *78
                logs:
                  A: "[2027-01-01 08:45:49,649] ERROR in app: Exception on /library_for_update [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/locks/shop.py\", line 155, in view\n    with lock():\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 182, in __exit__\n    self.release()\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 276, in release\n    self.do_release(expected_token)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 282, in do_release\n    raise LockNotOwnedError(\nredis.exceptions.LockNotOwnedError: Cannot release a lock that's no longer owned\n127.0.0.1 - - [01/Jan/2027 08:45:49] \"\e[35m\e[1mPOST /library_for_update HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798793149.2543168, length: 0.7415218353271484}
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
                  states: [[[Absent], [{Expiring: 2995}]], [[{Expiring: 9934}], [{Expiring: 9929}]], [[{Expiring: 9927}], [{Expiring: 9918}]], [[{Expiring: 9914}], [{Expiring: 9909}]], [[{Expiring: 9905}], [{Expiring: 9901}]], [[Absent], [{Expiring: 2999}]], [[{Expiring: 9923}], [{Expiring: 9916}]], [[{Expiring: 9860}], [{Expiring: 9847}]], [[{Expiring: 9840}], [{Expiring: 9827}]], [[{Expiring: 9819}], [{Expiring: 9810}]], [[{Expiring: 9804}], [{Expiring: 9792}]], [[{Expiring: 9776}], [Absent]]]
            has_references: false
        sources: {"0": {was_tried: true, traces: [[*18, [{file: shop.py, line: 155, function: view, is_package: false}]]], naming_table: []}}
        failure: null
  unchecked: []
  independent: []
  aborted: null
