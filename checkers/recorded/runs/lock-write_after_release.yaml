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
    progress: {coverage: {run: [4, 0], missed: [0, 0], pending: [8, 24]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial: &54
      - plan: &32 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 85123a16061911f29fd\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "85123a16061911f29fd802fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &33 {slot: A, statement: &2 {Sql: [[SELECT stock FROM items WHERE id = $1, ["2"]]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &8 {Rows: {columns: [stock], first: ["5"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &34 {slot: A, statement: &9 {Sql: [[UPDATE items SET stock = $1 WHERE id = 2, ["4"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &35 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 85123a16061911f29fd\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "85123a16061911f29fd802fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &36 {slot: A, statement: &3 {Sql: [[INSERT INTO orders (item) VALUES ($1), ["2"]]]}, preamble: [BEGIN], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &37 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: Done, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 8546963a061911f2b2c\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "8546963a061911f2b2ce02fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &38 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 5}, stage: Delivered, reply: &10 {Rows: {columns: [stock], first: ["4"], count: 1}}, transaction: 3, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &39 {slot: B, statement: &11 {Sql: [[UPDATE items SET stock = $1 WHERE id = 2, ["3"]]]}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *1, transaction: 3, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &40 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: Done, transaction: 3, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 8546963a061911f2b2c\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "8546963a061911f2b2ce02fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &41 {slot: B, statement: *3, preamble: [BEGIN], session: {Sql: 6}, stage: Delivered, reply: *1, transaction: 4, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &42 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: Done, transaction: 4, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &43 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: B}]
        trace: &44
        - &48 [{id: &19 {actor: A, label: 2982580327, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &49 [{id: &20 {actor: A, label: 3463327077, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &50 [{id: &21 {actor: A, label: 3930722962, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &51 [{id: &22 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &52 [{id: &23 {actor: A, label: 638570502, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: &24 {actor: A, label: 2716631783, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [{id: &25 {actor: A, label: 860606716, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: false}, 6]
        - [{id: &12 {actor: B, label: 2982580327, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: &13 {actor: B, label: 3463327077, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - [{id: &14 {actor: B, label: 3930722962, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        - [{id: &15 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 10]
        - [{id: &16 {actor: B, label: 638570502, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 11]
        - [{id: &17 {actor: B, label: 2716631783, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 12]
        - [{id: &18 {actor: B, label: 860606716, occurrence: 1}, position: 1, pauses_before: 0, is_uncontended: true}, 13]
        reached: 0
        exchanges: &45 [&27 {slot: A, request: POST /write_after_release, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold'}, &26 {slot: B, request: POST /write_after_release, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold'}]
        endings: &28 {A: &4 {has_succeeded: true, exit: {Code: 0}, stdout: sold, stderr: ""}, B: *4}
        logs: {}
        state:
          clock: {start: 1798831707.767547, length: 0.6781575679779053}
          changes:
          - &29
            table: &5 {name: items, columns: [&6 {name: id, is_key: true, data_type: "", is_generated: false}, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: fence, is_key: false, data_type: "", is_generated: false}], quoted: public.items, is_view: false}
            row: ["2", "3", "0"]
            count: 1
          - &30
            table: *5
            row: ["2", "5", "0"]
            count: -1
          - {table: &7 {name: orders, columns: [*6, {name: item, is_key: false, data_type: "", is_generated: false}], quoted: public.orders, is_view: false}, row: ["3", "2"], count: 1}
          - {table: *7, row: ["4", "2"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &31 [19270, 21573, 24721, 26625, 32781, 34429, 34459, 36073, 36773, 36881, 37127, 37575, 38431, 38801, 40347, 41287, 41585, 41711, 41777, 42797, 44657, 45041]
          delay_queues: []
          has_unread_keys: false
      - plan: &55 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 857f4b4c061911f289f\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "857f4b4c061911f289f302fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &56 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &57 {slot: B, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &58 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 857f4b4c061911f289f\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "857f4b4c061911f289f302fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &59 {slot: B, statement: *3, preamble: [BEGIN], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &60 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: Done, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 85a6ef9e061911f2bb4\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "85a6ef9e061911f2bb4302fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &61 {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 5}, stage: Delivered, reply: *10, transaction: 3, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &62 {slot: A, statement: *11, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *1, transaction: 3, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &63 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: Done, transaction: 3, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 85a6ef9e061911f2bb4\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "85a6ef9e061911f2bb4302fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &64 {slot: A, statement: *3, preamble: [BEGIN], session: {Sql: 6}, stage: Delivered, reply: *1, transaction: 4, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &65 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: Done, transaction: 4, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &66 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: A}]
        trace: &67
        - [{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *14, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *15, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *16, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: *17, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [{id: *18, position: 0, pauses_before: 0, is_uncontended: false}, 6]
        - [{id: *19, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: *20, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - [{id: *21, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        - [{id: *22, position: 1, pauses_before: 0, is_uncontended: true}, 10]
        - [{id: *23, position: 1, pauses_before: 0, is_uncontended: true}, 11]
        - [{id: *24, position: 1, pauses_before: 0, is_uncontended: true}, 12]
        - [{id: *25, position: 1, pauses_before: 0, is_uncontended: true}, 13]
        reached: 0
        exchanges: &68 [*26, *27]
        endings: *28
        logs: {}
        state:
          clock: {start: 1798831708.485959, length: 0.5051357746124268}
          changes:
          - *29
          - *30
          - {table: *7, row: ["5", "2"], count: 1}
          - {table: *7, row: ["6", "2"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *31
          delay_queues: []
          has_unread_keys: false
      - plan: *32
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 85c983e2061911f284d\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "85c983e2061911f284d602fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *33
        - *34
        - *35
        - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 85c983e2061911f284d\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "85c983e2061911f284d602fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *36
        - *37
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 85e5356a061911f2865\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "85e5356a061911f2865d02fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *38
        - *39
        - *40
        - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 85e5356a061911f2865\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "85e5356a061911f2865d02fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *41
        - *42
        events: *43
        trace: *44
        reached: 0
        exchanges: *45
        endings: *28
        logs: {}
        state:
          clock: {start: 1798831709.01869, length: 0.35541796684265137}
          changes:
          - *29
          - *30
          - {table: *7, row: ["7", "2"], count: 1}
          - {table: *7, row: ["8", "2"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *31
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: &120 {order: [A, B], pauses: [*21], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 860b7fc2061911f2a61\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "860b7fc2061911f2a61f02fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *33
            - *34
            - &46 {slot: B, statement: &47 {Redis: {name: SET, text: "SET shop:item 8619d4fa061911f299d\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "8619d4fa061911f299d202fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *46
            - *46
            - *46
            - {slot: B, statement: *47, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *35
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 860b7fc2061911f2a61\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "860b7fc2061911f2a61f02fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - &73 {slot: A, statement: *3, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &74 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *38
            - *39
            - *40
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 8619d4fa061911f299d\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "8619d4fa061911f299d202fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *41
            - *42
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Polled: B}, {Answered: 2}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: A}, {Answered: 7}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Answered: 16}, {Answered: 17}, {Ended: B}]
            trace:
            - *48
            - *49
            - &123 [&53 {id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - &124 [&75 {id: {actor: B, label: 2982580327, occurrence: 1}, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - &125 [&76 {id: {actor: B, label: 2982580327, occurrence: 2}, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - &126 [&77 {id: {actor: B, label: 2982580327, occurrence: 3}, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - &128 [&78 {id: *21, position: 0, pauses_before: 1, is_uncontended: false}, 2]
            - &79 [&115 {id: *22, position: 0, pauses_before: 1, is_uncontended: false}, 8]
            - &80 [&107 {id: *23, position: 0, pauses_before: 1, is_uncontended: false}, 9]
            - &81 [&129 {id: *24, position: 0, pauses_before: 1, is_uncontended: false}, 10]
            - &82 [&130 {id: *25, position: 0, pauses_before: 1, is_uncontended: false}, 11]
            - [&83 {id: &127 {actor: B, label: 2982580327, occurrence: 4}, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            - &84 [&131 {id: *13, position: 1, pauses_before: 1, is_uncontended: true}, 12]
            - &85 [&132 {id: *14, position: 1, pauses_before: 1, is_uncontended: true}, 13]
            - &86 [&108 {id: *15, position: 1, pauses_before: 1, is_uncontended: true}, 14]
            - &87 [&109 {id: *16, position: 1, pauses_before: 1, is_uncontended: true}, 15]
            - &88 [&110 {id: *17, position: 1, pauses_before: 1, is_uncontended: true}, 16]
            - &89 [&111 {id: *18, position: 1, pauses_before: 1, is_uncontended: true}, 17]
            reached: 1
            exchanges: *45
            endings: *28
            logs: {}
            state:
              clock: {start: 1798831709.4311595, length: 0.3654606342315674}
              changes:
              - *29
              - *30
              - {table: *7, row: ["10", "2"], count: 1}
              - {table: *7, row: ["9", "2"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *31
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 3
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*24], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 86c9ff10061911f2946\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "86c9ff10061911f2946802fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *33
            - *34
            - *35
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 86c9ff10061911f2946\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "86c9ff10061911f2946802fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *36
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 86df35e2061911f2aa3\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "86df35e2061911f2aa3002fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *38
            - *39
            - *40
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 86df35e2061911f2aa3\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "86df35e2061911f2aa3002fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *41
            - *42
            - *37
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Ended: B}, {Answered: 5}, {Answered: 13}, {Ended: A}]
            trace:
            - *48
            - *49
            - *50
            - *51
            - *52
            - [*53, 6]
            - [&91 {id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [&92 {id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 8]
            - [&93 {id: *15, position: 1, pauses_before: 1, is_uncontended: false}, 9]
            - [&94 {id: *16, position: 1, pauses_before: 1, is_uncontended: false}, 10]
            - [&95 {id: *17, position: 1, pauses_before: 1, is_uncontended: false}, 11]
            - [&96 {id: *18, position: 1, pauses_before: 1, is_uncontended: false}, 12]
            - [&136 {id: *24, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            - [&137 {id: *25, position: 0, pauses_before: 1, is_uncontended: true}, 13]
            reached: 1
            exchanges: *45
            endings: *28
            logs: {}
            state:
              clock: {start: 1798831710.684325, length: 0.40691661834716797}
              changes:
              - *29
              - *30
              - {table: *7, row: ["15", "2"], count: 1}
              - {table: *7, row: ["16", "2"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *31
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: []
    locks:
    - operations: [null, false]
      baseline:
        serial: *54
        order_varies: false
        entries:
        - Reference:
            plan: *55
            fault: null
            steps:
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 8869701c061911f28a5\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "8869701c061911f28a5202fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *56
            - *57
            - *58
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 8869701c061911f28a5\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "8869701c061911f28a5202fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *59
            - *60
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 887b1542061911f2b12\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "887b1542061911f2b12402fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *61
            - *62
            - *63
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 887b1542061911f2b12\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "887b1542061911f2b12402fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *64
            - *65
            events: *66
            trace: *67
            reached: 0
            exchanges: *68
            endings: *28
            logs: {}
            state:
              clock: {start: 1798831713.4198058, length: 0.2505362033843994}
              changes:
              - *29
              - *30
              - {table: *7, row: ["24", "2"], count: 1}
              - {table: *7, row: ["25", "2"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *31
              delay_queues: []
              has_unread_keys: false
        - Reference:
            plan: *32
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 88936142061911f2a82\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "88936142061911f2a82802fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *33
            - *34
            - *35
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 88936142061911f2a82\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "88936142061911f2a82802fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *36
            - *37
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 88a54542061911f28bf\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "88a54542061911f28bf302fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *38
            - *39
            - *40
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 88a54542061911f28bf\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "88a54542061911f28bf302fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *41
            - *42
            events: *43
            trace: *44
            reached: 0
            exchanges: *45
            endings: *28
            logs: {}
            state:
              clock: {start: 1798831713.6952486, length: 0.21982717514038086}
              changes:
              - *29
              - *30
              - {table: *7, row: ["26", "2"], count: 1}
              - {table: *7, row: ["27", "2"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *31
              delay_queues: []
              has_unread_keys: false
      evidence:
        study:
          holder: A
          keys: [[0, !bytes 'shop:item']]
          are_known: false
          denied: [0]
          runs:
          - trial: {plan: *32, conditions: &69 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *32
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 87072822061911f2862\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "87072822061911f2862c02fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *33
                - *34
                - *35
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 87072822061911f2862\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "87072822061911f2862c02fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *36
                - *37
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 87257552061911f2991\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "87257552061911f2991502fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *38
                - *39
                - *40
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 87257552061911f2991\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "87257552061911f2991502fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *41
                - *42
                events: *43
                trace: *44
                reached: 0
                exchanges: *45
                endings: *28
                logs: {}
                state:
                  clock: {start: 1798831711.1050136, length: 0.3980135917663574}
                  changes:
                  - *29
                  - *30
                  - {table: *7, row: ["17", "2"], count: 1}
                  - {table: *7, row: ["18", "2"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *31
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *69
                  states: [[[Absent], [{Expiring: 2998}]], [[{Expiring: 9944}], [{Expiring: 9942}]], [[{Expiring: 9932}], [{Expiring: 9927}]], [[{Expiring: 9925}], [{Expiring: 9925}]], [[{Expiring: 9918}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [{Expiring: 3000}]], [[{Expiring: 9970}], [{Expiring: 9966}]], [[{Expiring: 9965}], [{Expiring: 9948}]], [[{Expiring: 9946}], [{Expiring: 9938}]], [[{Expiring: 9932}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &70 {order: [A, B], pauses: [*20], swaps_workers: false}, conditions: *69, is_replay: false}
            run:
              Ok:
                plan: *70
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 874b3c4c061911f2a92\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "874b3c4c061911f2a92c02fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *33
                - &71 {slot: B, statement: &72 {Redis: {name: SET, text: "SET shop:item 875c48b6061911f286a\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "875c48b6061911f286a902fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *71
                - *71
                - *71
                - {slot: B, statement: *72, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *34
                - *35
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 874b3c4c061911f2a92\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "874b3c4c061911f2a92c02fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *73
                - *74
                - *38
                - *39
                - *40
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 875c48b6061911f286a\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "875c48b6061911f286a902fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *41
                - *42
                events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Polled: B}, {Answered: 1}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: A}, {Answered: 6}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Answered: 16}, {Answered: 17}, {Ended: B}]
                trace:
                - *48
                - &90 [*53, 2]
                - [*75, 3]
                - [*76, 4]
                - [*77, 5]
                - [{id: *20, position: 0, pauses_before: 1, is_uncontended: false}, 1]
                - [*78, 7]
                - *79
                - *80
                - *81
                - *82
                - [*83, 6]
                - *84
                - *85
                - *86
                - *87
                - *88
                - *89
                reached: 1
                exchanges: *45
                endings: *28
                logs: {}
                state:
                  clock: {start: 1798831711.5286217, length: 0.5708105564117432}
                  changes:
                  - *29
                  - *30
                  - {table: *7, row: ["19", "2"], count: 1}
                  - {table: *7, row: ["20", "2"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *31
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *69
                  states:
                  - [[Absent], [{Expiring: 2999}]]
                  - [[{Expiring: 9896}], [{Expiring: 9892}]]
                  - [[{Expiring: 9869}], [{Expiring: 9868}]]
                  - [[{Expiring: 9840}], [{Expiring: 9839}]]
                  - [[{Expiring: 9808}], [{Expiring: 9806}]]
                  - [[{Expiring: 9770}], [{Expiring: 9766}]]
                  - [[{Expiring: 9761}], [{Expiring: 9754}]]
                  - [[{Expiring: 9742}], [{Expiring: 9731}]]
                  - [[{Expiring: 9717}], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [{Expiring: 3000}]]
                  - [[{Expiring: 9955}], [{Expiring: 9945}]]
                  - [[{Expiring: 9943}], [{Expiring: 9936}]]
                  - [[{Expiring: 9933}], [{Expiring: 9932}]]
                  - [[{Expiring: 9924}], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
            has_references: false
          - trial: {plan: *70, conditions: &97 {keys: [[0, !bytes 'shop:item']], expiring: [0], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *70
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 87a02658061911f2ac4\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "87a02658061911f2ac4a02fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *10, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 87a7b314061911f2a26\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "87a7b314061911f2a26b02fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - &104 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *8, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &105 {slot: B, statement: *9, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &99 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 87a7b314061911f2a26\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "87a7b314061911f2a26b02fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - &100 {slot: B, statement: *3, preamble: [BEGIN], session: {Sql: 5}, stage: Delivered, reply: *1, transaction: 3, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *40
                - {slot: A, statement: *11, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *35
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 87a02658061911f2ac4\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "87a02658061911f2ac4a02fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Paused: 1}, {LockExpired: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}, {Answered: 1}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: A}]
                trace:
                - *48
                - *90
                - [*91, 3]
                - [*92, 4]
                - [*93, 5]
                - [*94, 6]
                - [*95, 7]
                - [*96, 8]
                - [{id: *20, position: 0, pauses_before: 1, is_uncontended: true}, 1]
                - [&134 {id: *21, position: 0, pauses_before: 1, is_uncontended: true}, 9]
                - [&106 {id: *22, position: 0, pauses_before: 1, is_uncontended: true}, 10]
                - [&135 {id: *23, position: 0, pauses_before: 1, is_uncontended: true}, 11]
                reached: 1
                exchanges: &101
                - slot: A
                  request: POST /write_after_release
                  status: 500
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "<!doctype html>\n<html lang=en>\n<title>500 Internal Server Error</title>\n<h1>Internal Server Error</h1>\n<p>The server encountered an internal error and was unable to complete your request. Either the server is overloaded or there is an error in the application.</p>\n"
                - *26
                endings: &102 {A: &138 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 500\n"}, B: *4}
                logs:
                  A: "[2027-01-01 19:28:32,390] ERROR in app: Exception on /write_after_release [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 360, in write_after_release\n    with library_lock():\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 182, in __exit__\n    self.release()\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 276, in release\n    self.do_release(expected_token)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 282, in do_release\n    raise LockNotOwnedError(\nredis.exceptions.LockNotOwnedError: Cannot release a lock that's no longer owned\n127.0.0.1 - - [01/Jan/2027 19:28:32] \"\e[35m\e[1mPOST /write_after_release HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831712.1100314, length: 0.447019100189209}
                  changes:
                  - *29
                  - *30
                  - {table: *7, row: ["21", "2"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *31
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *97
                  states: [[[Absent], [{Expiring: 2999}]], [[Absent], [{Expiring: 3000}]], [[{Expiring: 9981}], [{Expiring: 9980}]], [[{Expiring: 9978}], [{Expiring: 9974}]], [[{Expiring: 9973}], [{Expiring: 9972}]], [[{Expiring: 9964}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &98 {order: [A, B], pauses: [*23, *13], swaps_workers: false}, conditions: *97, is_replay: false}
            run:
              Ok:
                plan: *98
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 87e9765a061911f2a50\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "87e9765a061911f2a50f02fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *33
                - *34
                - *35
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 87e9765a061911f2a50\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "87e9765a061911f2a50f02fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 87f6ba04061911f2a0d\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "87f6ba04061911f2a0da02fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *10, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *11, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *99
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 87f6ba04061911f2a0d\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "87f6ba04061911f2a0da02fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *100
                - *40
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {LockExpired: A}, {Answered: 5}, {Paused: 6}, {Answered: 4}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
                trace:
                - *48
                - *49
                - *50
                - *51
                - [*53, 5]
                - [{id: *23, position: 0, pauses_before: 2, is_uncontended: false}, 4]
                - [{id: *13, position: 1, pauses_before: 2, is_uncontended: true}, 6]
                - [{id: *14, position: 1, pauses_before: 2, is_uncontended: true}, 7]
                - [{id: *15, position: 1, pauses_before: 2, is_uncontended: true}, 8]
                - [{id: *16, position: 1, pauses_before: 2, is_uncontended: true}, 9]
                - [{id: *17, position: 1, pauses_before: 2, is_uncontended: true}, 10]
                - [{id: *18, position: 1, pauses_before: 2, is_uncontended: true}, 11]
                reached: 2
                exchanges: *101
                endings: *102
                logs:
                  A: "[2027-01-01 19:28:32,720] ERROR in app: Exception on /write_after_release [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 360, in write_after_release\n    with library_lock():\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 182, in __exit__\n    self.release()\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 276, in release\n    self.do_release(expected_token)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 282, in do_release\n    raise LockNotOwnedError(\nredis.exceptions.LockNotOwnedError: Cannot release a lock that's no longer owned\n127.0.0.1 - - [01/Jan/2027 19:28:32] \"\e[35m\e[1mPOST /write_after_release HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831712.567083, length: 0.3658783435821533}
                  changes:
                  - *29
                  - *30
                  - {table: *7, row: ["22", "2"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *31
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *97
                  states: [[[Absent], [{Expiring: 2999}]], [[{Expiring: 9953}], [{Expiring: 9952}]], [[{Expiring: 9950}], [{Expiring: 9946}]], [[{Expiring: 9945}], [{Expiring: 9944}]], [[Absent], [{Expiring: 2999}]], [[{Expiring: 9978}], [{Expiring: 9977}]], [[{Expiring: 9972}], [{Expiring: 9970}]], [[{Expiring: 9969}], [{Expiring: 9965}]], [[{Expiring: 9964}], [{Expiring: 9964}]], [[{Expiring: 9961}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &103 {order: [A, B], pauses: [*22], swaps_workers: false}, conditions: *97, is_replay: false}
            run:
              Ok:
                plan: *103
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 88284c5e061911f2b77\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "88284c5e061911f2b77f02fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *33
                - *34
                - *35
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 88350e58061911f2aef\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "88350e58061911f2aef302fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *104
                - *105
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 88284c5e061911f2b77\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "88284c5e061911f2b77f02fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *99
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 88350e58061911f2aef\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "88350e58061911f2aef302fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *100
                - *40
                events: &116 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {LockExpired: A}, {Answered: 4}, {Answered: 5}, {Waited: 6}, {Answered: 3}, {Answered: 6}, {Answered: 7}, {Ended: A}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
                trace: &117
                - *48
                - *49
                - *50
                - &114 [*53, 4]
                - [*91, 5]
                - [*92, 6]
                - [*106, 3]
                - [*107, 7]
                - [*108, 8]
                - [*109, 9]
                - [*110, 10]
                - [*111, 11]
                reached: 1
                exchanges: *101
                endings: *102
                logs:
                  A: "[2027-01-01 19:28:33,177] ERROR in app: Exception on /write_after_release [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 360, in write_after_release\n    with library_lock():\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 182, in __exit__\n    self.release()\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 276, in release\n    self.do_release(expected_token)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 282, in do_release\n    raise LockNotOwnedError(\nredis.exceptions.LockNotOwnedError: Cannot release a lock that's no longer owned\n127.0.0.1 - - [01/Jan/2027 19:28:33] \"\e[35m\e[1mPOST /write_after_release HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831712.9597728, length: 0.43679165840148926}
                  changes:
                  - &118
                    table: *5
                    row: ["2", "4", "0"]
                    count: 1
                  - *30
                  - {table: *7, row: ["23", "2"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *31
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *97
                  states: [[[Absent], [{Expiring: 2999}]], [[{Expiring: 9967}], [{Expiring: 9966}]], [[{Expiring: 9965}], [{Expiring: 9961}]], [[Absent], [{Expiring: 3000}]], [[{Expiring: 9967}], [{Expiring: 9964}]], [[{Expiring: 9962}], [{Expiring: 9957}]], [[{Expiring: 9944}], [{Expiring: 9939}]], [[{Expiring: 9936}], [{Expiring: 9935}]], [[{Expiring: 9924}], [{Expiring: 9923}]], [[{Expiring: 9919}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: true
          - trial: {plan: *103, conditions: *69, is_replay: false}
            run:
              Ok:
                plan: *103
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 88b7a3b8061911f2a04\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "88b7a3b8061911f2a04702fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *33
                - *34
                - *35
                - &112 {slot: B, statement: &113 {Redis: {name: SET, text: "SET shop:item 88c0a062061911f2b89\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "88c0a062061911f2b89102fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *112
                - *112
                - *112
                - {slot: B, statement: *113, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 88b7a3b8061911f2a04\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "88b7a3b8061911f2a04702fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *73
                - *74
                - *38
                - *39
                - *40
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 88c0a062061911f2b89\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "88c0a062061911f2b89102fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *41
                - *42
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Polled: B}, {Answered: 3}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: A}, {Answered: 8}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Answered: 16}, {Answered: 17}, {Ended: B}]
                trace:
                - *48
                - *49
                - *50
                - *114
                - [*75, 5]
                - [*76, 6]
                - [*77, 7]
                - [*115, 3]
                - *80
                - *81
                - *82
                - [*83, 8]
                - *84
                - *85
                - *86
                - *87
                - *88
                - *89
                reached: 1
                exchanges: *45
                endings: *28
                logs: {}
                state:
                  clock: {start: 1798831713.9420197, length: 0.3097195625305176}
                  changes:
                  - *29
                  - *30
                  - {table: *7, row: ["28", "2"], count: 1}
                  - {table: *7, row: ["29", "2"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *31
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *69
                  states:
                  - [[Absent], [{Expiring: 2999}]]
                  - [[{Expiring: 9977}], [{Expiring: 9975}]]
                  - [[{Expiring: 9975}], [{Expiring: 9969}]]
                  - [[{Expiring: 9942}], [{Expiring: 9942}]]
                  - [[{Expiring: 9920}], [{Expiring: 9919}]]
                  - [[{Expiring: 9895}], [{Expiring: 9894}]]
                  - [[{Expiring: 9871}], [{Expiring: 9871}]]
                  - [[{Expiring: 9847}], [{Expiring: 9843}]]
                  - [[{Expiring: 9841}], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [{Expiring: 2999}]]
                  - &119 [[{Expiring: 9977}], [{Expiring: 9974}]]
                  - [[{Expiring: 9972}], [{Expiring: 9964}]]
                  - [[{Expiring: 9963}], [{Expiring: 9962}]]
                  - [[{Expiring: 9957}], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
            has_references: false
          - trial: {plan: *103, conditions: *97, is_replay: true}
            run:
              Ok:
                plan: *103
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 88e9f368061911f293a\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "88e9f368061911f293ad02fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *33
                - *34
                - *35
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 88f10af4061911f2adc\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "88f10af4061911f2adcb02fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *104
                - *105
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 88e9f368061911f293a\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "88e9f368061911f293ad02fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *99
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 88f10af4061911f2adc\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "88f10af4061911f2adcb02fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *100
                - *40
                events: *116
                trace: *117
                reached: 1
                exchanges: *101
                endings: *102
                logs:
                  A: "[2027-01-01 19:28:34,387] ERROR in app: Exception on /write_after_release [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 360, in write_after_release\n    with library_lock():\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 182, in __exit__\n    self.release()\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 276, in release\n    self.do_release(expected_token)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 282, in do_release\n    raise LockNotOwnedError(\nredis.exceptions.LockNotOwnedError: Cannot release a lock that's no longer owned\n127.0.0.1 - - [01/Jan/2027 19:28:34] \"\e[35m\e[1mPOST /write_after_release HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831714.2725868, length: 0.3173224925994873}
                  changes:
                  - *118
                  - *30
                  - {table: *7, row: ["30", "2"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *31
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *97
                  states: [[[Absent], [{Expiring: 2999}]], [[{Expiring: 9982}], [{Expiring: 9980}]], [[{Expiring: 9979}], [{Expiring: 9975}]], [[Absent], [{Expiring: 3000}]], [[{Expiring: 9980}], [{Expiring: 9978}]], *119, [[{Expiring: 9961}], [{Expiring: 9958}]], [[{Expiring: 9954}], [{Expiring: 9952}]], [[{Expiring: 9945}], [{Expiring: 9945}]], [[{Expiring: 9939}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: true
          - trial: {plan: *120, conditions: &133 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false, denial: {key: 0, failure: Timeout}}, is_replay: false}
            run:
              Ok:
                plan: *120
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 89257ce4061911f281d\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "89257ce4061911f281d602fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *33
                - *34
                - &121 {slot: B, statement: &122 {Redis: {name: SET, text: "SET shop:item 892bb654061911f293e\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "892bb654061911f293e802fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - *121
                - {slot: B, statement: *122, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *35
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 89257ce4061911f281d\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "89257ce4061911f281d602fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *73
                - *74
                - *38
                - *39
                - *40
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 892bb654061911f293e\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "892bb654061911f293e802fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *41
                - *42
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
                - {Answered: 118}
                - {Answered: 119}
                - {Answered: 120}
                - {Answered: 121}
                - {Answered: 122}
                - {Answered: 123}
                - {Answered: 124}
                - {Answered: 125}
                - {Answered: 126}
                - {Answered: 127}
                - {Answered: 128}
                - {Answered: 129}
                - {Answered: 130}
                - {Answered: 131}
                - {Answered: 132}
                - {Answered: 133}
                - {Answered: 134}
                - {Answered: 135}
                - {Answered: 136}
                - {Answered: 137}
                - {Answered: 138}
                - {Answered: 139}
                - {Answered: 140}
                - {Answered: 141}
                - {Answered: 142}
                - {Answered: 143}
                - {Answered: 144}
                - {Answered: 145}
                - {Answered: 146}
                - {Answered: 147}
                - {Answered: 148}
                - {Answered: 149}
                - {Answered: 150}
                - {Answered: 151}
                - {Answered: 152}
                - {Answered: 153}
                - {Answered: 154}
                - {Answered: 155}
                - {Answered: 156}
                - {Answered: 157}
                - {Answered: 158}
                - {Answered: 159}
                - {Answered: 160}
                - {Polled: B}
                - {Answered: 2}
                - {Answered: 162}
                - {Answered: 163}
                - {Answered: 164}
                - {Answered: 165}
                - {Ended: A}
                - {Answered: 161}
                - {Answered: 166}
                - {Answered: 167}
                - {Answered: 168}
                - {Answered: 169}
                - {Answered: 170}
                - {Answered: 171}
                - {Ended: B}
                trace:
                - *48
                - *49
                - *123
                - *124
                - *125
                - *126
                - [{id: *127, position: 1, pauses_before: 1, is_uncontended: false}, 7]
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
                - [{id: {actor: B, label: 2982580327, occurrence: 90}, position: 1, pauses_before: 1, is_uncontended: false}, 93]
                - [{id: {actor: B, label: 2982580327, occurrence: 91}, position: 1, pauses_before: 1, is_uncontended: false}, 94]
                - [{id: {actor: B, label: 2982580327, occurrence: 92}, position: 1, pauses_before: 1, is_uncontended: false}, 95]
                - [{id: {actor: B, label: 2982580327, occurrence: 93}, position: 1, pauses_before: 1, is_uncontended: false}, 96]
                - [{id: {actor: B, label: 2982580327, occurrence: 94}, position: 1, pauses_before: 1, is_uncontended: false}, 97]
                - [{id: {actor: B, label: 2982580327, occurrence: 95}, position: 1, pauses_before: 1, is_uncontended: false}, 98]
                - [{id: {actor: B, label: 2982580327, occurrence: 96}, position: 1, pauses_before: 1, is_uncontended: false}, 99]
                - [{id: {actor: B, label: 2982580327, occurrence: 97}, position: 1, pauses_before: 1, is_uncontended: false}, 100]
                - [{id: {actor: B, label: 2982580327, occurrence: 98}, position: 1, pauses_before: 1, is_uncontended: false}, 101]
                - [{id: {actor: B, label: 2982580327, occurrence: 99}, position: 1, pauses_before: 1, is_uncontended: false}, 102]
                - [{id: {actor: B, label: 2982580327, occurrence: 100}, position: 1, pauses_before: 1, is_uncontended: false}, 103]
                - [{id: {actor: B, label: 2982580327, occurrence: 101}, position: 1, pauses_before: 1, is_uncontended: false}, 104]
                - [{id: {actor: B, label: 2982580327, occurrence: 102}, position: 1, pauses_before: 1, is_uncontended: false}, 105]
                - [{id: {actor: B, label: 2982580327, occurrence: 103}, position: 1, pauses_before: 1, is_uncontended: false}, 106]
                - [{id: {actor: B, label: 2982580327, occurrence: 104}, position: 1, pauses_before: 1, is_uncontended: false}, 107]
                - [{id: {actor: B, label: 2982580327, occurrence: 105}, position: 1, pauses_before: 1, is_uncontended: false}, 108]
                - [{id: {actor: B, label: 2982580327, occurrence: 106}, position: 1, pauses_before: 1, is_uncontended: false}, 109]
                - [{id: {actor: B, label: 2982580327, occurrence: 107}, position: 1, pauses_before: 1, is_uncontended: false}, 110]
                - [{id: {actor: B, label: 2982580327, occurrence: 108}, position: 1, pauses_before: 1, is_uncontended: false}, 111]
                - [{id: {actor: B, label: 2982580327, occurrence: 109}, position: 1, pauses_before: 1, is_uncontended: false}, 112]
                - [{id: {actor: B, label: 2982580327, occurrence: 110}, position: 1, pauses_before: 1, is_uncontended: false}, 113]
                - [{id: {actor: B, label: 2982580327, occurrence: 111}, position: 1, pauses_before: 1, is_uncontended: false}, 114]
                - [{id: {actor: B, label: 2982580327, occurrence: 112}, position: 1, pauses_before: 1, is_uncontended: false}, 115]
                - [{id: {actor: B, label: 2982580327, occurrence: 113}, position: 1, pauses_before: 1, is_uncontended: false}, 116]
                - [{id: {actor: B, label: 2982580327, occurrence: 114}, position: 1, pauses_before: 1, is_uncontended: false}, 117]
                - [{id: {actor: B, label: 2982580327, occurrence: 115}, position: 1, pauses_before: 1, is_uncontended: false}, 118]
                - [{id: {actor: B, label: 2982580327, occurrence: 116}, position: 1, pauses_before: 1, is_uncontended: false}, 119]
                - [{id: {actor: B, label: 2982580327, occurrence: 117}, position: 1, pauses_before: 1, is_uncontended: false}, 120]
                - [{id: {actor: B, label: 2982580327, occurrence: 118}, position: 1, pauses_before: 1, is_uncontended: false}, 121]
                - [{id: {actor: B, label: 2982580327, occurrence: 119}, position: 1, pauses_before: 1, is_uncontended: false}, 122]
                - [{id: {actor: B, label: 2982580327, occurrence: 120}, position: 1, pauses_before: 1, is_uncontended: false}, 123]
                - [{id: {actor: B, label: 2982580327, occurrence: 121}, position: 1, pauses_before: 1, is_uncontended: false}, 124]
                - [{id: {actor: B, label: 2982580327, occurrence: 122}, position: 1, pauses_before: 1, is_uncontended: false}, 125]
                - [{id: {actor: B, label: 2982580327, occurrence: 123}, position: 1, pauses_before: 1, is_uncontended: false}, 126]
                - [{id: {actor: B, label: 2982580327, occurrence: 124}, position: 1, pauses_before: 1, is_uncontended: false}, 127]
                - [{id: {actor: B, label: 2982580327, occurrence: 125}, position: 1, pauses_before: 1, is_uncontended: false}, 128]
                - [{id: {actor: B, label: 2982580327, occurrence: 126}, position: 1, pauses_before: 1, is_uncontended: false}, 129]
                - [{id: {actor: B, label: 2982580327, occurrence: 127}, position: 1, pauses_before: 1, is_uncontended: false}, 130]
                - [{id: {actor: B, label: 2982580327, occurrence: 128}, position: 1, pauses_before: 1, is_uncontended: false}, 131]
                - [{id: {actor: B, label: 2982580327, occurrence: 129}, position: 1, pauses_before: 1, is_uncontended: false}, 132]
                - [{id: {actor: B, label: 2982580327, occurrence: 130}, position: 1, pauses_before: 1, is_uncontended: false}, 133]
                - [{id: {actor: B, label: 2982580327, occurrence: 131}, position: 1, pauses_before: 1, is_uncontended: false}, 134]
                - [{id: {actor: B, label: 2982580327, occurrence: 132}, position: 1, pauses_before: 1, is_uncontended: false}, 135]
                - [{id: {actor: B, label: 2982580327, occurrence: 133}, position: 1, pauses_before: 1, is_uncontended: false}, 136]
                - [{id: {actor: B, label: 2982580327, occurrence: 134}, position: 1, pauses_before: 1, is_uncontended: false}, 137]
                - [{id: {actor: B, label: 2982580327, occurrence: 135}, position: 1, pauses_before: 1, is_uncontended: false}, 138]
                - [{id: {actor: B, label: 2982580327, occurrence: 136}, position: 1, pauses_before: 1, is_uncontended: false}, 139]
                - [{id: {actor: B, label: 2982580327, occurrence: 137}, position: 1, pauses_before: 1, is_uncontended: false}, 140]
                - [{id: {actor: B, label: 2982580327, occurrence: 138}, position: 1, pauses_before: 1, is_uncontended: false}, 141]
                - [{id: {actor: B, label: 2982580327, occurrence: 139}, position: 1, pauses_before: 1, is_uncontended: false}, 142]
                - [{id: {actor: B, label: 2982580327, occurrence: 140}, position: 1, pauses_before: 1, is_uncontended: false}, 143]
                - [{id: {actor: B, label: 2982580327, occurrence: 141}, position: 1, pauses_before: 1, is_uncontended: false}, 144]
                - [{id: {actor: B, label: 2982580327, occurrence: 142}, position: 1, pauses_before: 1, is_uncontended: false}, 145]
                - [{id: {actor: B, label: 2982580327, occurrence: 143}, position: 1, pauses_before: 1, is_uncontended: false}, 146]
                - [{id: {actor: B, label: 2982580327, occurrence: 144}, position: 1, pauses_before: 1, is_uncontended: false}, 147]
                - [{id: {actor: B, label: 2982580327, occurrence: 145}, position: 1, pauses_before: 1, is_uncontended: false}, 148]
                - [{id: {actor: B, label: 2982580327, occurrence: 146}, position: 1, pauses_before: 1, is_uncontended: false}, 149]
                - [{id: {actor: B, label: 2982580327, occurrence: 147}, position: 1, pauses_before: 1, is_uncontended: false}, 150]
                - [{id: {actor: B, label: 2982580327, occurrence: 148}, position: 1, pauses_before: 1, is_uncontended: false}, 151]
                - [{id: {actor: B, label: 2982580327, occurrence: 149}, position: 1, pauses_before: 1, is_uncontended: false}, 152]
                - [{id: {actor: B, label: 2982580327, occurrence: 150}, position: 1, pauses_before: 1, is_uncontended: false}, 153]
                - [{id: {actor: B, label: 2982580327, occurrence: 151}, position: 1, pauses_before: 1, is_uncontended: false}, 154]
                - [{id: {actor: B, label: 2982580327, occurrence: 152}, position: 1, pauses_before: 1, is_uncontended: false}, 155]
                - [{id: {actor: B, label: 2982580327, occurrence: 153}, position: 1, pauses_before: 1, is_uncontended: false}, 156]
                - [{id: {actor: B, label: 2982580327, occurrence: 154}, position: 1, pauses_before: 1, is_uncontended: false}, 157]
                - [{id: {actor: B, label: 2982580327, occurrence: 155}, position: 1, pauses_before: 1, is_uncontended: false}, 158]
                - [{id: {actor: B, label: 2982580327, occurrence: 156}, position: 1, pauses_before: 1, is_uncontended: false}, 159]
                - [{id: {actor: B, label: 2982580327, occurrence: 157}, position: 1, pauses_before: 1, is_uncontended: false}, 160]
                - *128
                - [*115, 162]
                - [*107, 163]
                - [*129, 164]
                - [*130, 165]
                - [{id: {actor: B, label: 2982580327, occurrence: 158}, position: 1, pauses_before: 1, is_uncontended: true}, 161]
                - [*131, 166]
                - [*132, 167]
                - [*108, 168]
                - [*109, 169]
                - [*110, 170]
                - [*111, 171]
                reached: 1
                exchanges: *45
                endings: *28
                logs: {}
                state:
                  clock: {start: 1798831714.6591933, length: 6.5224289894104}
                  changes:
                  - *29
                  - *30
                  - {table: *7, row: ["31", "2"], count: 1}
                  - {table: *7, row: ["32", "2"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *31
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *133
                  states:
                  - [[Absent], [{Expiring: 3000}]]
                  - [[{Expiring: 9982}], [{Expiring: 9981}]]
                  - [[{Expiring: 15988}], [{Expiring: 15988}]]
                  - [[{Expiring: 15954}], [{Expiring: 15951}]]
                  - [[{Expiring: 15917}], [{Expiring: 15916}]]
                  - [[{Expiring: 15881}], [{Expiring: 15880}]]
                  - [[{Expiring: 15847}], [{Expiring: 15846}]]
                  - [[{Expiring: 15812}], [{Expiring: 15811}]]
                  - [[{Expiring: 15777}], [{Expiring: 15774}]]
                  - [[{Expiring: 15741}], [{Expiring: 15740}]]
                  - [[{Expiring: 15706}], [{Expiring: 15705}]]
                  - [[{Expiring: 15672}], [{Expiring: 15671}]]
                  - [[{Expiring: 15638}], [{Expiring: 15637}]]
                  - [[{Expiring: 15604}], [{Expiring: 15603}]]
                  - [[{Expiring: 15569}], [{Expiring: 15568}]]
                  - [[{Expiring: 15533}], [{Expiring: 15532}]]
                  - [[{Expiring: 15499}], [{Expiring: 15498}]]
                  - [[{Expiring: 15464}], [{Expiring: 15464}]]
                  - [[{Expiring: 15430}], [{Expiring: 15429}]]
                  - [[{Expiring: 15395}], [{Expiring: 15394}]]
                  - [[{Expiring: 15361}], [{Expiring: 15360}]]
                  - [[{Expiring: 15327}], [{Expiring: 15326}]]
                  - [[{Expiring: 15293}], [{Expiring: 15292}]]
                  - [[{Expiring: 15259}], [{Expiring: 15258}]]
                  - [[{Expiring: 15226}], [{Expiring: 15225}]]
                  - [[{Expiring: 15192}], [{Expiring: 15191}]]
                  - [[{Expiring: 15157}], [{Expiring: 15156}]]
                  - [[{Expiring: 15123}], [{Expiring: 15122}]]
                  - [[{Expiring: 15088}], [{Expiring: 15087}]]
                  - [[{Expiring: 15054}], [{Expiring: 15053}]]
                  - [[{Expiring: 15019}], [{Expiring: 15018}]]
                  - [[{Expiring: 14984}], [{Expiring: 14983}]]
                  - [[{Expiring: 14950}], [{Expiring: 14949}]]
                  - [[{Expiring: 14915}], [{Expiring: 14914}]]
                  - [[{Expiring: 14880}], [{Expiring: 14879}]]
                  - [[{Expiring: 14846}], [{Expiring: 14845}]]
                  - [[{Expiring: 14811}], [{Expiring: 14810}]]
                  - [[{Expiring: 14776}], [{Expiring: 14775}]]
                  - [[{Expiring: 14742}], [{Expiring: 14740}]]
                  - [[{Expiring: 14706}], [{Expiring: 14705}]]
                  - [[{Expiring: 14672}], [{Expiring: 14671}]]
                  - [[{Expiring: 14637}], [{Expiring: 14636}]]
                  - [[{Expiring: 14603}], [{Expiring: 14602}]]
                  - [[{Expiring: 14569}], [{Expiring: 14568}]]
                  - [[{Expiring: 14535}], [{Expiring: 14534}]]
                  - [[{Expiring: 14500}], [{Expiring: 14499}]]
                  - [[{Expiring: 14465}], [{Expiring: 14464}]]
                  - [[{Expiring: 14430}], [{Expiring: 14429}]]
                  - [[{Expiring: 14396}], [{Expiring: 14394}]]
                  - [[{Expiring: 14360}], [{Expiring: 14359}]]
                  - [[{Expiring: 14325}], [{Expiring: 14324}]]
                  - [[{Expiring: 14291}], [{Expiring: 14290}]]
                  - [[{Expiring: 14257}], [{Expiring: 14255}]]
                  - [[{Expiring: 14221}], [{Expiring: 14220}]]
                  - [[{Expiring: 14182}], [{Expiring: 14177}]]
                  - [[{Expiring: 14143}], [{Expiring: 14137}]]
                  - [[{Expiring: 14103}], [{Expiring: 14101}]]
                  - [[{Expiring: 14058}], [{Expiring: 14057}]]
                  - [[{Expiring: 14024}], [{Expiring: 14023}]]
                  - [[{Expiring: 13984}], [{Expiring: 13983}]]
                  - [[{Expiring: 13948}], [{Expiring: 13948}]]
                  - [[{Expiring: 13908}], [{Expiring: 13906}]]
                  - [[{Expiring: 13872}], [{Expiring: 13870}]]
                  - [[{Expiring: 13834}], [{Expiring: 13833}]]
                  - [[{Expiring: 13799}], [{Expiring: 13796}]]
                  - [[{Expiring: 13763}], [{Expiring: 13761}]]
                  - [[{Expiring: 13726}], [{Expiring: 13725}]]
                  - [[{Expiring: 13693}], [{Expiring: 13689}]]
                  - [[{Expiring: 13651}], [{Expiring: 13648}]]
                  - [[{Expiring: 13615}], [{Expiring: 13614}]]
                  - [[{Expiring: 13578}], [{Expiring: 13577}]]
                  - [[{Expiring: 13542}], [{Expiring: 13541}]]
                  - [[{Expiring: 13506}], [{Expiring: 13503}]]
                  - [[{Expiring: 13466}], [{Expiring: 13465}]]
                  - [[{Expiring: 13432}], [{Expiring: 13431}]]
                  - [[{Expiring: 13398}], [{Expiring: 13397}]]
                  - [[{Expiring: 13364}], [{Expiring: 13363}]]
                  - [[{Expiring: 13324}], [{Expiring: 13322}]]
                  - [[{Expiring: 13286}], [{Expiring: 13285}]]
                  - [[{Expiring: 13248}], [{Expiring: 13244}]]
                  - [[{Expiring: 13211}], [{Expiring: 13199}]]
                  - [[{Expiring: 13166}], [{Expiring: 13162}]]
                  - [[{Expiring: 13128}], [{Expiring: 13127}]]
                  - [[{Expiring: 13089}], [{Expiring: 13088}]]
                  - [[{Expiring: 13055}], [{Expiring: 13053}]]
                  - [[{Expiring: 13015}], [{Expiring: 13014}]]
                  - [[{Expiring: 12973}], [{Expiring: 12972}]]
                  - [[{Expiring: 12927}], [{Expiring: 12925}]]
                  - [[{Expiring: 12884}], [{Expiring: 12880}]]
                  - [[{Expiring: 12847}], [{Expiring: 12846}]]
                  - [[{Expiring: 12814}], [{Expiring: 12805}]]
                  - [[{Expiring: 12765}], [{Expiring: 12764}]]
                  - [[{Expiring: 12731}], [{Expiring: 12730}]]
                  - [[{Expiring: 12693}], [{Expiring: 12692}]]
                  - [[{Expiring: 12659}], [{Expiring: 12649}]]
                  - [[{Expiring: 12609}], [{Expiring: 12608}]]
                  - [[{Expiring: 12574}], [{Expiring: 12565}]]
                  - [[{Expiring: 12531}], [{Expiring: 12531}]]
                  - [[{Expiring: 12497}], [{Expiring: 12493}]]
                  - [[{Expiring: 12460}], [{Expiring: 12459}]]
                  - [[{Expiring: 12421}], [{Expiring: 12420}]]
                  - [[{Expiring: 12377}], [{Expiring: 12373}]]
                  - [[{Expiring: 12341}], [{Expiring: 12330}]]
                  - [[{Expiring: 12293}], [{Expiring: 12292}]]
                  - [[{Expiring: 12257}], [{Expiring: 12256}]]
                  - [[{Expiring: 12221}], [{Expiring: 12220}]]
                  - [[{Expiring: 12181}], [{Expiring: 12180}]]
                  - [[{Expiring: 12144}], [{Expiring: 12144}]]
                  - [[{Expiring: 12107}], [{Expiring: 12100}]]
                  - [[{Expiring: 12067}], [{Expiring: 12066}]]
                  - [[{Expiring: 12029}], [{Expiring: 12028}]]
                  - [[{Expiring: 11995}], [{Expiring: 11992}]]
                  - [[{Expiring: 11959}], [{Expiring: 11958}]]
                  - [[{Expiring: 11925}], [{Expiring: 11924}]]
                  - [[{Expiring: 11890}], [{Expiring: 11884}]]
                  - [[{Expiring: 11851}], [{Expiring: 11850}]]
                  - [[{Expiring: 11817}], [{Expiring: 11812}]]
                  - [[{Expiring: 11779}], [{Expiring: 11777}]]
                  - [[{Expiring: 11744}], [{Expiring: 11741}]]
                  - [[{Expiring: 11707}], [{Expiring: 11700}]]
                  - [[{Expiring: 11665}], [{Expiring: 11664}]]
                  - [[{Expiring: 11631}], [{Expiring: 11630}]]
                  - [[{Expiring: 11597}], [{Expiring: 11592}]]
                  - [[{Expiring: 11559}], [{Expiring: 11555}]]
                  - [[{Expiring: 11521}], [{Expiring: 11519}]]
                  - [[{Expiring: 11482}], [{Expiring: 11481}]]
                  - [[{Expiring: 11444}], [{Expiring: 11433}]]
                  - [[{Expiring: 11396}], [{Expiring: 11394}]]
                  - [[{Expiring: 11351}], [{Expiring: 11333}]]
                  - [[{Expiring: 11290}], [{Expiring: 11285}]]
                  - [[{Expiring: 11220}], [{Expiring: 11213}]]
                  - [[{Expiring: 11174}], [{Expiring: 11152}]]
                  - [[{Expiring: 11113}], [{Expiring: 11111}]]
                  - [[{Expiring: 11071}], [{Expiring: 11070}]]
                  - [[{Expiring: 11033}], [{Expiring: 11033}]]
                  - [[{Expiring: 10999}], [{Expiring: 10997}]]
                  - [[{Expiring: 10961}], [{Expiring: 10960}]]
                  - [[{Expiring: 10916}], [{Expiring: 10915}]]
                  - [[{Expiring: 10881}], [{Expiring: 10876}]]
                  - [[{Expiring: 10843}], [{Expiring: 10842}]]
                  - [[{Expiring: 10807}], [{Expiring: 10806}]]
                  - [[{Expiring: 10768}], [{Expiring: 10767}]]
                  - [[{Expiring: 10733}], [{Expiring: 10732}]]
                  - [[{Expiring: 10696}], [{Expiring: 10682}]]
                  - [[{Expiring: 10649}], [{Expiring: 10645}]]
                  - [[{Expiring: 10606}], [{Expiring: 10605}]]
                  - [[{Expiring: 10566}], [{Expiring: 10565}]]
                  - [[{Expiring: 10530}], [{Expiring: 10515}]]
                  - [[{Expiring: 10467}], [{Expiring: 10461}]]
                  - [[{Expiring: 10425}], [{Expiring: 10420}]]
                  - [[{Expiring: 10377}], [{Expiring: 10373}]]
                  - [[{Expiring: 10340}], [{Expiring: 10339}]]
                  - [[{Expiring: 10303}], [{Expiring: 10302}]]
                  - [[{Expiring: 10264}], [{Expiring: 10263}]]
                  - [[{Expiring: 10218}], [{Expiring: 10218}]]
                  - [[{Expiring: 10181}], [{Expiring: 10180}]]
                  - [[{Expiring: 10133}], [{Expiring: 10131}]]
                  - [[{Expiring: 10089}], [{Expiring: 10081}]]
                  - [[{Expiring: 10036}], [{Expiring: 10034}]]
                  - [[{Expiring: 9994}], [{Expiring: 9993}]]
                  - [[{Expiring: 9963}], [{Expiring: 9958}]]
                  - [[{Expiring: 9947}], [{Expiring: 9947}]]
                  - [[{Expiring: 9934}], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [{Expiring: 2993}]]
                  - [[{Expiring: 9915}], [{Expiring: 9910}]]
                  - [[{Expiring: 9906}], [{Expiring: 9896}]]
                  - [[{Expiring: 9891}], [{Expiring: 9886}]]
                  - [[{Expiring: 9873}], [Absent]]
                  - [[Absent], [Absent]]
                  - [[Absent], [Absent]]
            has_references: false
          - trial: {plan: *120, conditions: &139 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false, denial: {key: 0, failure: Error}}, is_replay: false}
            run:
              Ok:
                plan: *120
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 8d20e0f4061911f2b4f\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "8d20e0f4061911f2b4f002fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *33
                - *34
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 8d3f1a9c061911f2bb1\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "8d3f1a9c061911f2bb1502fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Error: {message: locklab_source_probe, conflict: null}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: Reject, overlaps_job: false, follows_response: false}
                - *35
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 8d20e0f4061911f2b4f\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "8d20e0f4061911f2b4f002fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *73
                - *74
                events: &140 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Ended: B}, {Answered: 2}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}]
                trace: &141
                - *48
                - *49
                - *123
                - [*134, 2]
                - [*106, 4]
                - [*135, 5]
                - [*136, 6]
                - [*137, 7]
                reached: 1
                exchanges: &142
                - *27
                - slot: B
                  request: POST /write_after_release
                  status: 500
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "<!doctype html>\n<html lang=en>\n<title>500 Internal Server Error</title>\n<h1>Internal Server Error</h1>\n<p>The server encountered an internal error and was unable to complete your request. Either the server is overloaded or there is an error in the application.</p>\n"
                endings: &143 {A: *4, B: *138}
                logs:
                  B: "[2027-01-01 19:28:41,607] ERROR in app: Exception on /write_after_release [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 360, in write_after_release\n    with library_lock():\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 168, in __enter__\n    if self.acquire():\n       ^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 227, in acquire\n    if self.do_acquire(token):\n       ^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 243, in do_acquire\n    if self.redis.set(self.name, token, nx=True, px=timeout):\n       ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/utils.py\", line 523, in wrapper\n    return func(*args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 4457, in set\n    return self.execute_command(\"SET\", *pieces, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 867, in execute_command\n    return self._execute_command(*args, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 889, in _execute_command\n    result = conn.retry.call_with_retry(\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 890, in <lambda>\n    lambda: self._send_command_parse_response(\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 819, in _send_command_parse_response\n    return self.parse_response(conn, command_name, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 935, in parse_response\n    response = connection.read_response()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/connection.py\", line 1437, in read_response\n    raise response\nredis.exceptions.ResponseError: REJECTED locklab_source_probe\n127.0.0.1 - - [01/Jan/2027 19:28:41] \"\e[35m\e[1mPOST /write_after_release HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831721.2965522, length: 0.7766449451446533}
                  changes:
                  - *118
                  - *30
                  - {table: *7, row: ["33", "2"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *31
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *139
                  states: [[[Absent], [{Expiring: 2984}]], [[{Expiring: 9950}], [{Expiring: 9931}]], [[{Expiring: 15979}], [{Expiring: 15977}]], [[{Expiring: 15912}], [{Expiring: 15891}]], [[{Expiring: 15883}], [{Expiring: 15871}]], [[{Expiring: 15862}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: *120, conditions: &144 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false, denial: {key: 0, failure: Disconnect}}, is_replay: false}
            run:
              Ok:
                plan: *120
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 8da075e4061911f2893\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "8da075e4061911f2893802fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *33
                - *34
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 8dc2ccb6061911f28a4\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "8dc2ccb6061911f28a4a02fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - *35
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 8da075e4061911f2893\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "8da075e4061911f2893802fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *73
                - *74
                events: *140
                trace: *141
                reached: 1
                exchanges: *142
                endings: *143
                logs:
                  B: "[2027-01-01 19:28:42,480] ERROR in app: Exception on /write_after_release [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 360, in write_after_release\n    with library_lock():\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 168, in __enter__\n    if self.acquire():\n       ^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 227, in acquire\n    if self.do_acquire(token):\n       ^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 243, in do_acquire\n    if self.redis.set(self.name, token, nx=True, px=timeout):\n       ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/utils.py\", line 523, in wrapper\n    return func(*args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 4457, in set\n    return self.execute_command(\"SET\", *pieces, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 867, in execute_command\n    return self._execute_command(*args, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 889, in _execute_command\n    result = conn.retry.call_with_retry(\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 132, in call_with_retry\n    raise error\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 890, in <lambda>\n    lambda: self._send_command_parse_response(\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 819, in _send_command_parse_response\n    return self.parse_response(conn, command_name, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 935, in parse_response\n    response = connection.read_response()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/connection.py\", line 1407, in read_response\n    response = self._parser.read_response(\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/hiredis.py\", line 238, in read_response\n    self.read_from_socket(timeout=timeout)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/hiredis.py\", line 194, in read_from_socket\n    raise ConnectionError(SERVER_CLOSED_CONNECTION_ERROR)\nredis.exceptions.ConnectionError: Connection closed by server.\n127.0.0.1 - - [01/Jan/2027 19:28:42] \"\e[35m\e[1mPOST /write_after_release HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831722.1553707, length: 0.6802899837493896}
                  changes:
                  - *118
                  - *30
                  - {table: *7, row: ["34", "2"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *31
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *144
                  states: [[[Absent], [{Expiring: 2997}]], [[{Expiring: 9944}], [{Expiring: 9930}]], [[{Expiring: 15985}], [{Expiring: 15980}]], [[{Expiring: 15933}], [{Expiring: 15926}]], [[{Expiring: 15923}], [{Expiring: 15921}]], [[{Expiring: 15912}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
        sources:
          "0": {was_tried: true, traces: [[*19, [{file: shop.py, line: 360, function: write_after_release, is_package: false}]]], naming_table: []}
          "4":
            was_tried: true
            traces: [[*20, [&147 {file: shop.py, line: 43, function: stock, is_package: false}, &145 {file: shop.py, line: 125, function: count_down, is_package: false}, &146 {file: shop.py, line: 361, function: write_after_release, is_package: false}]], [*21, [*145, *146]]]
            naming_table: [[3463327077, *147], [3463327077, *145], [3930722962, *145]]
        failure: null
  unchecked: []
  independent: []
  aborted: null
