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
      serial: &40
      - plan: &23 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 66f9bc62061811f2850\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "66f9bc62061811f2850802fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &24 {slot: A, statement: &2 {Sql: [[SELECT stock FROM items WHERE id = $1, ["1"]]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &5 {Rows: {columns: [stock], first: ["1"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &25 {slot: A, statement: &6 {Sql: [[UPDATE items SET stock = $1 WHERE id = $2, ["0", "1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &26 {slot: A, statement: &7 {Sql: [[INSERT INTO orders (item) VALUES ($1), ["1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &27 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 66f9bc62061811f2850\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "66f9bc62061811f2850802fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 67067844061811f28bb\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "67067844061811f28bb902fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &28 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: &8 {Rows: {columns: [stock], first: ["0"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &29 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 67067844061811f28bb\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "67067844061811f28bb902fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &30 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}]
        trace: &31
        - &37 [{id: &13 {actor: A, label: 2982580327, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &38 [{id: &14 {actor: A, label: 3463327077, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &63 [{id: &34 {actor: A, label: 3930722962, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &64 [{id: &39 {actor: A, label: 2716631783, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &65 [{id: &15 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: &16 {actor: A, label: 638570502, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [{id: &9 {actor: B, label: 2982580327, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: &10 {actor: B, label: 3463327077, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: &11 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - [{id: &12 {actor: B, label: 638570502, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        reached: 0
        exchanges: &32 [&100 {slot: A, request: POST /library_only, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold'}, &67 {slot: B, request: POST /library_only, status: 410, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold out'}]
        endings: &33 {A: &18 {has_succeeded: true, exit: {Code: 0}, stdout: sold, stderr: ""}, B: &17 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 410\n"}}
        logs: {}
        state:
          clock: {start: 1798831227.8239698, length: 0.14869904518127441}
          changes:
          - &19
            table: &3 {name: items, columns: [&4 {name: id, is_key: true, data_type: "", is_generated: false}, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: fence, is_key: false, data_type: "", is_generated: false}], quoted: public.items, is_view: false}
            row: ["1", "0", "0"]
            count: 1
          - &20
            table: *3
            row: ["1", "1", "0"]
            count: -1
          - {table: &21 {name: orders, columns: [*4, {name: item, is_key: false, data_type: "", is_generated: false}], quoted: public.orders, is_view: false}, row: ["2", "1"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &22 [17594, 21796, 28045, 29871, 33971, 34867, 35329, 35449, 35879, 36017, 36679, 36747, 37435, 37535, 37889, 38167, 38947, 40945, 42479, 42985, 44151, 46573]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 6711f8b8061811f28c4\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "6711f8b8061811f28c4102fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 6711f8b8061811f28c4\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "6711f8b8061811f28c4102fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 671f72c2061811f29af\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "671f72c2061811f29afc02fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *8, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 671f72c2061811f29af\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "671f72c2061811f29afc02fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: A}]
        trace:
        - [{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &58 {actor: B, label: 3930722962, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &59 {actor: B, label: 2716631783, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [{id: *13, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: *14, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: *15, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - [{id: *16, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        reached: 0
        exchanges: [&60 {slot: B, request: POST /library_only, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold'}, {slot: A, request: POST /library_only, status: 410, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold out'}]
        endings: {A: *17, B: *18}
        logs: {}
        state:
          clock: {start: 1798831227.9902081, length: 0.16536879539489746}
          changes:
          - *19
          - *20
          - {table: *21, row: ["3", "1"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *22
          delay_queues: []
          has_unread_keys: false
      - plan: *23
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 672e8a00061811f2bad\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "672e8a00061811f2bade02fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *24
        - *25
        - *26
        - *27
        - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 672e8a00061811f2bad\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "672e8a00061811f2bade02fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 6739fffc061811f2ad8\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "6739fffc061811f2ad8f02fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *28
        - *29
        - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 6739fffc061811f2ad8\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "6739fffc061811f2ad8f02fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: *30
        trace: *31
        reached: 0
        exchanges: *32
        endings: *33
        logs: {}
        state:
          clock: {start: 1798831228.1705418, length: 0.15414667129516602}
          changes:
          - *19
          - *20
          - {table: *21, row: ["4", "1"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *22
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: &87 {order: [A, B], pauses: [*34], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 674ac558061811f29d2\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "674ac558061811f29d2d02fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *24
            - *25
            - &35 {slot: B, statement: &36 {Redis: {name: SET, text: "SET shop:item 6759ae9c061811f2a14\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "6759ae9c061811f2a14902fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *35
            - *35
            - *35
            - {slot: B, statement: *36, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *26
            - *27
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 674ac558061811f29d2\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "674ac558061811f29d2d02fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *28
            - *29
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 6759ae9c061811f2a14\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "6759ae9c061811f2a14902fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Polled: B}, {Answered: 2}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Ended: A}, {Answered: 7}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: B}]
            trace:
            - *37
            - *38
            - &90 [&45 {id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - &91 [&46 {id: {actor: B, label: 2982580327, occurrence: 1}, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - &92 [&47 {id: {actor: B, label: 2982580327, occurrence: 2}, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - &93 [&48 {id: {actor: B, label: 2982580327, occurrence: 3}, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - &95 [&49 {id: *34, position: 0, pauses_before: 1, is_uncontended: false}, 2]
            - &50 [&96 {id: *39, position: 0, pauses_before: 1, is_uncontended: false}, 8]
            - &51 [&84 {id: *15, position: 0, pauses_before: 1, is_uncontended: false}, 9]
            - &52 [&76 {id: *16, position: 0, pauses_before: 1, is_uncontended: false}, 10]
            - [&53 {id: &94 {actor: B, label: 2982580327, occurrence: 4}, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            - &54 [&97 {id: *10, position: 1, pauses_before: 1, is_uncontended: true}, 11]
            - &55 [&77 {id: *11, position: 1, pauses_before: 1, is_uncontended: true}, 12]
            - &56 [&78 {id: *12, position: 1, pauses_before: 1, is_uncontended: true}, 13]
            reached: 1
            exchanges: *32
            endings: *33
            logs: {}
            state:
              clock: {start: 1798831228.3510566, length: 0.34636592864990234}
              changes:
              - *19
              - *20
              - {table: *21, row: ["5", "1"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *22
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
        serial: *40
        order_varies: false
        entries:
        - Reference:
            plan: *23
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 6a0e8310061811f2990\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "6a0e8310061811f2990102fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *24
            - *25
            - *26
            - *27
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 6a0e8310061811f2990\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "6a0e8310061811f2990102fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 6a25eb2c061811f2916\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "6a25eb2c061811f2916502fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *28
            - *29
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 6a25eb2c061811f2916\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "6a25eb2c061811f2916502fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: *30
            trace: *31
            reached: 0
            exchanges: *32
            endings: *33
            logs: {}
            state:
              clock: {start: 1798831232.9611275, length: 0.2641451358795166}
              changes:
              - *19
              - *20
              - {table: *21, row: ["16", "1"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *22
              delay_queues: []
              has_unread_keys: false
      evidence:
        study:
          holder: A
          keys: [[0, !bytes 'shop:item']]
          are_known: false
          denied: [0]
          runs:
          - trial: {plan: *23, conditions: &41 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *23
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 68546fee061811f2aaf\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "68546fee061811f2aaf202fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *24
                - *25
                - *26
                - *27
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 68546fee061811f2aaf\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "68546fee061811f2aaf202fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 68723920061811f2b2e\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "68723920061811f2b2e302fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *28
                - *29
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 68723920061811f2b2e\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "68723920061811f2b2e302fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *30
                trace: *31
                reached: 0
                exchanges: *32
                endings: *33
                logs: {}
                state:
                  clock: {start: 1798831230.0780785, length: 0.332932710647583}
                  changes:
                  - *19
                  - *20
                  - {table: *21, row: ["10", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *22
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *41
                  states: [[[Absent], [{Expiring: 2999}]], [[{Expiring: 9936}], [{Expiring: 9928}]], [[{Expiring: 9927}], [{Expiring: 9918}]], [[{Expiring: 9917}], [{Expiring: 9912}]], [[{Expiring: 9908}], [{Expiring: 9906}]], [[{Expiring: 9901}], [Absent]], [[Absent], [{Expiring: 3000}]], [[{Expiring: 9959}], [{Expiring: 9956}]], [[{Expiring: 9953}], [{Expiring: 9952}]], [[{Expiring: 9947}], [Absent]]]
            has_references: false
          - trial: {plan: &42 {order: [A, B], pauses: [*14], swaps_workers: false}, conditions: *41, is_replay: false}
            run:
              Ok:
                plan: *42
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 68895d26061811f2877\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "68895d26061811f2877002fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *24
                - &43 {slot: B, statement: &44 {Redis: {name: SET, text: "SET shop:item 6899cbb6061811f2b31\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "6899cbb6061811f2b31902fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *43
                - *43
                - *43
                - {slot: B, statement: *44, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *25
                - *26
                - *27
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 68895d26061811f2877\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "68895d26061811f2877002fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *28
                - *29
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 6899cbb6061811f2b31\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "6899cbb6061811f2b31902fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Polled: B}, {Answered: 1}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Ended: A}, {Answered: 6}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: B}]
                trace:
                - *37
                - &57 [*45, 2]
                - [*46, 3]
                - [*47, 4]
                - [*48, 5]
                - [{id: *14, position: 0, pauses_before: 1, is_uncontended: false}, 1]
                - [*49, 7]
                - *50
                - *51
                - *52
                - [*53, 6]
                - *54
                - *55
                - *56
                reached: 1
                exchanges: *32
                endings: *33
                logs: {}
                state:
                  clock: {start: 1798831230.43227, length: 0.407259464263916}
                  changes:
                  - *19
                  - *20
                  - {table: *21, row: ["11", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *22
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *41
                  states:
                  - [[Absent], [{Expiring: 2997}]]
                  - [[{Expiring: 9907}], [{Expiring: 9907}]]
                  - [[{Expiring: 9885}], [{Expiring: 9883}]]
                  - [[{Expiring: 9854}], [{Expiring: 9853}]]
                  - [[{Expiring: 9831}], [{Expiring: 9827}]]
                  - [[{Expiring: 9805}], [{Expiring: 9799}]]
                  - [[{Expiring: 9796}], [{Expiring: 9787}]]
                  - [[{Expiring: 9782}], [{Expiring: 9780}]]
                  - [[{Expiring: 9780}], [{Expiring: 9779}]]
                  - [[{Expiring: 9771}], [Absent]]
                  - [[Absent], [{Expiring: 2999}]]
                  - [[{Expiring: 9955}], [{Expiring: 9946}]]
                  - [[{Expiring: 9944}], [{Expiring: 9944}]]
                  - [[{Expiring: 9934}], [Absent]]
            has_references: false
          - trial: {plan: *42, conditions: &61 {keys: [[0, !bytes 'shop:item']], expiring: [0], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *42
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 68ca9980061811f29ac\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "68ca9980061811f29ac702fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 68dd381a061811f2af0\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "68dd381a061811f2af0602fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - &70 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *5, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &71 {slot: B, statement: *6, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &72 {slot: B, statement: *7, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *29
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 68dd381a061811f2af0\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "68dd381a061811f2af0602fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *27
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 68ca9980061811f29ac\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "68ca9980061811f29ac702fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Paused: 1}, {LockExpired: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 1}, {Answered: 8}, {Answered: 9}, {Ended: A}]
                trace:
                - *37
                - *57
                - [&73 {id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 3]
                - [&74 {id: *58, position: 1, pauses_before: 1, is_uncontended: false}, 4]
                - [{id: *59, position: 1, pauses_before: 1, is_uncontended: false}, 5]
                - [{id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 6]
                - [{id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 7]
                - [{id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 1]
                - [&75 {id: *15, position: 0, pauses_before: 1, is_uncontended: true}, 8]
                - [&99 {id: *16, position: 0, pauses_before: 1, is_uncontended: true}, 9]
                reached: 1
                exchanges: &79 [&66 {slot: A, request: POST /library_only, status: 500, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<!doctype html>\n<html lang=en>\n<title>500 Internal Server Error</title>\n<h1>Internal Server Error</h1>\n<p>The server encountered an internal error and was unable to complete your request. Either the server is overloaded or there is an error in the application.</p>\n"}, *60]
                endings: &80 {A: &68 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 500\n"}, B: *18}
                logs:
                  A: "[2027-01-01 19:20:31,270] ERROR in app: Exception on /library_only [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 155, in view\n    with lock():\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 182, in __exit__\n    self.release()\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 276, in release\n    self.do_release(expected_token)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 282, in do_release\n    raise LockNotOwnedError(\nredis.exceptions.LockNotOwnedError: Cannot release a lock that's no longer owned\n127.0.0.1 - - [01/Jan/2027 19:20:31] \"\e[35m\e[1mPOST /library_only HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831230.8531659, length: 0.610037088394165}
                  changes:
                  - *19
                  - *20
                  - {table: *21, row: ["12", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *22
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *61
                  states: [[[Absent], [{Expiring: 2999}]], [[Absent], [{Expiring: 2999}]], [[{Expiring: 9930}], [{Expiring: 9917}]], [[{Expiring: 9911}], [{Expiring: 9903}]], [[{Expiring: 9901}], [{Expiring: 9892}]], [[{Expiring: 9875}], [{Expiring: 9867}]], [[{Expiring: 9853}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &62 {order: [A, B], pauses: [*16, *10], swaps_workers: false}, conditions: *61, is_replay: false}
            run:
              Ok:
                plan: *62
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 69306d3c061811f2b13\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "69306d3c061811f2b13002fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *24
                - *25
                - *26
                - *27
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 69306d3c061811f2b13\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "69306d3c061811f2b13002fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 6967d600061811f288f\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "6967d600061811f288f002fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *28
                - *29
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 6967d600061811f288f\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "6967d600061811f288f002fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {LockExpired: A}, {Answered: 6}, {Paused: 7}, {Answered: 5}, {Ended: A}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}]
                trace:
                - *37
                - *38
                - *63
                - *64
                - *65
                - [*45, 6]
                - [{id: *16, position: 0, pauses_before: 2, is_uncontended: false}, 5]
                - [{id: *10, position: 1, pauses_before: 2, is_uncontended: true}, 7]
                - [{id: *11, position: 1, pauses_before: 2, is_uncontended: true}, 8]
                - [{id: *12, position: 1, pauses_before: 2, is_uncontended: true}, 9]
                reached: 2
                exchanges: [*66, *67]
                endings: {A: *68, B: *17}
                logs:
                  A: "[2027-01-01 19:20:32,035] ERROR in app: Exception on /library_only [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 155, in view\n    with lock():\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 182, in __exit__\n    self.release()\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 276, in release\n    self.do_release(expected_token)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 282, in do_release\n    raise LockNotOwnedError(\nredis.exceptions.LockNotOwnedError: Cannot release a lock that's no longer owned\n127.0.0.1 - - [01/Jan/2027 19:20:32] \"\e[35m\e[1mPOST /library_only HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831231.494092, length: 0.7501564025878906}
                  changes:
                  - *19
                  - *20
                  - {table: *21, row: ["13", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *22
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *61
                  states: [[[Absent], [{Expiring: 2992}]], [[{Expiring: 9893}], [{Expiring: 9874}]], [[{Expiring: 9868}], [{Expiring: 9858}]], [[{Expiring: 9835}], [{Expiring: 9822}]], [[{Expiring: 9804}], [{Expiring: 9761}]], [[Absent], [{Expiring: 2996}]], [[{Expiring: 9921}], [{Expiring: 9916}]], [[{Expiring: 9892}], [{Expiring: 9886}]], [[{Expiring: 9885}], [{Expiring: 9884}]], [[{Expiring: 9878}], [Absent]]]
            has_references: false
          - trial: {plan: &69 {order: [A, B], pauses: [*15], swaps_workers: false}, conditions: *61, is_replay: false}
            run:
              Ok:
                plan: *69
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 69aa663c061811f2868\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "69aa663c061811f2868602fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *24
                - *25
                - *26
                - *27
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 69c69d84061811f2a2c\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "69c69d84061811f2a2c902fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *70
                - *71
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 69aa663c061811f2868\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "69aa663c061811f2868602fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *72
                - *29
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 69c69d84061811f2a2c\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "69c69d84061811f2a2c902fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: &85 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {LockExpired: A}, {Answered: 5}, {Answered: 6}, {Waited: 7}, {Answered: 4}, {Answered: 7}, {Answered: 8}, {Ended: A}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
                trace: &86
                - *37
                - *38
                - *63
                - *64
                - &83 [*45, 5]
                - [*73, 6]
                - [*74, 7]
                - [*75, 4]
                - [*76, 8]
                - [{id: *59, position: 1, pauses_before: 1, is_uncontended: true}, 9]
                - [*77, 10]
                - [*78, 11]
                reached: 1
                exchanges: *79
                endings: *80
                logs:
                  A: "[2027-01-01 19:20:32,697] ERROR in app: Exception on /library_only [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 155, in view\n    with lock():\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 182, in __exit__\n    self.release()\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 276, in release\n    self.do_release(expected_token)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 282, in do_release\n    raise LockNotOwnedError(\nredis.exceptions.LockNotOwnedError: Cannot release a lock that's no longer owned\n127.0.0.1 - - [01/Jan/2027 19:20:32] \"\e[35m\e[1mPOST /library_only HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831232.2868898, length: 0.63812255859375}
                  changes:
                  - *19
                  - *20
                  - {table: *21, row: ["14", "1"], count: 1}
                  - {table: *21, row: ["15", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *22
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *61
                  states: [[[Absent], [{Expiring: 2995}]], [[{Expiring: 9950}], [{Expiring: 9943}]], [[{Expiring: 9932}], [{Expiring: 9925}]], [[{Expiring: 9923}], [{Expiring: 9916}]], [[Absent], [{Expiring: 2995}]], [[{Expiring: 9936}], [{Expiring: 9933}]], [[{Expiring: 9929}], [{Expiring: 9919}]], [[{Expiring: 9893}], [{Expiring: 9880}]], [[{Expiring: 9872}], [{Expiring: 9869}]], [[{Expiring: 9847}], [{Expiring: 9844}]], [[{Expiring: 9839}], [{Expiring: 9836}]], [[{Expiring: 9829}], [Absent]]]
            has_references: true
          - trial: {plan: *69, conditions: *41, is_replay: false}
            run:
              Ok:
                plan: *69
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 6a37dd5a061811f2a81\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "6a37dd5a061811f2a81202fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *24
                - *25
                - *26
                - *27
                - &81 {slot: B, statement: &82 {Redis: {name: SET, text: "SET shop:item 6a405a3e061811f282d\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "6a405a3e061811f282dc02fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *81
                - *81
                - *81
                - {slot: B, statement: *82, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 6a37dd5a061811f2a81\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "6a37dd5a061811f2a81202fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *28
                - *29
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 6a405a3e061811f282d\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "6a405a3e061811f282dc02fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Polled: B}, {Answered: 4}, {Answered: 10}, {Ended: A}, {Answered: 9}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: B}]
                trace:
                - *37
                - *38
                - *63
                - *64
                - *83
                - [*46, 6]
                - [*47, 7]
                - [*48, 8]
                - [*84, 4]
                - *52
                - [*53, 9]
                - *54
                - *55
                - *56
                reached: 1
                exchanges: *32
                endings: *33
                logs: {}
                state:
                  clock: {start: 1798831233.265271, length: 0.2424781322479248}
                  changes:
                  - *19
                  - *20
                  - {table: *21, row: ["17", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *22
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *41
                  states:
                  - [[Absent], [{Expiring: 2999}]]
                  - [[{Expiring: 9981}], [{Expiring: 9979}]]
                  - [[{Expiring: 9977}], [{Expiring: 9971}]]
                  - [[{Expiring: 9970}], [{Expiring: 9968}]]
                  - [[{Expiring: 9943}], [{Expiring: 9942}]]
                  - [[{Expiring: 9916}], [{Expiring: 9910}]]
                  - [[{Expiring: 9888}], [{Expiring: 9887}]]
                  - [[{Expiring: 9865}], [{Expiring: 9865}]]
                  - [[{Expiring: 9842}], [{Expiring: 9842}]]
                  - [[{Expiring: 9838}], [Absent]]
                  - [[Absent], [{Expiring: 2999}]]
                  - [[{Expiring: 9975}], [{Expiring: 9973}]]
                  - [[{Expiring: 9972}], [{Expiring: 9972}]]
                  - [[{Expiring: 9969}], [Absent]]
            has_references: false
          - trial: {plan: *69, conditions: *61, is_replay: true}
            run:
              Ok:
                plan: *69
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 6a5d7e16061811f2b42\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "6a5d7e16061811f2b42c02fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *24
                - *25
                - *26
                - *27
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 6a694ab6061811f2b82\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "6a694ab6061811f2b82302fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *70
                - *71
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 6a5d7e16061811f2b42\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "6a5d7e16061811f2b42c02fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *72
                - *29
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 6a694ab6061811f2b82\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "6a694ab6061811f2b82302fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *85
                trace: *86
                reached: 1
                exchanges: *79
                endings: *80
                logs:
                  A: "[2027-01-01 19:20:33,734] ERROR in app: Exception on /library_only [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 155, in view\n    with lock():\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 182, in __exit__\n    self.release()\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 276, in release\n    self.do_release(expected_token)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 282, in do_release\n    raise LockNotOwnedError(\nredis.exceptions.LockNotOwnedError: Cannot release a lock that's no longer owned\n127.0.0.1 - - [01/Jan/2027 19:20:33] \"\e[35m\e[1mPOST /library_only HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831233.5226955, length: 0.43080830574035645}
                  changes:
                  - *19
                  - *20
                  - {table: *21, row: ["18", "1"], count: 1}
                  - {table: *21, row: ["19", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *22
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *61
                  states: [[[Absent], [{Expiring: 3000}]], [[{Expiring: 9979}], [{Expiring: 9978}]], [[{Expiring: 9976}], [{Expiring: 9972}]], [[{Expiring: 9971}], [{Expiring: 9969}]], [[Absent], [{Expiring: 2999}]], [[{Expiring: 9948}], [{Expiring: 9946}]], [[{Expiring: 9941}], [{Expiring: 9936}]], [[{Expiring: 9915}], [{Expiring: 9908}]], [[{Expiring: 9901}], [{Expiring: 9900}]], [[{Expiring: 9862}], [{Expiring: 9860}]], [[{Expiring: 9853}], [{Expiring: 9849}]], [[{Expiring: 9842}], [Absent]]]
            has_references: true
          - trial: {plan: *87, conditions: &98 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false, denial: {key: 0, failure: Timeout}}, is_replay: false}
            run:
              Ok:
                plan: *87
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 6aa4fcbe061811f2835\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "6aa4fcbe061811f2835f02fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *24
                - *25
                - &88 {slot: B, statement: &89 {Redis: {name: SET, text: "SET shop:item 6aaeb880061811f2b21\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "6aaeb880061811f2b21602fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - *88
                - {slot: B, statement: *89, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *26
                - *27
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 6aa4fcbe061811f2835\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "6aa4fcbe061811f2835f02fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *28
                - *29
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 6aaeb880061811f2b21\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "6aaeb880061811f2b21602fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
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
                - {Polled: B}
                - {Answered: 2}
                - {Answered: 117}
                - {Answered: 118}
                - {Answered: 119}
                - {Ended: A}
                - {Answered: 116}
                - {Answered: 120}
                - {Answered: 121}
                - {Answered: 122}
                - {Ended: B}
                trace:
                - *37
                - *38
                - *90
                - *91
                - *92
                - *93
                - [{id: *94, position: 1, pauses_before: 1, is_uncontended: false}, 7]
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
                - *95
                - [*96, 117]
                - [*84, 118]
                - [*76, 119]
                - [{id: {actor: B, label: 2982580327, occurrence: 113}, position: 1, pauses_before: 1, is_uncontended: true}, 116]
                - [*97, 120]
                - [*77, 121]
                - [*78, 122]
                reached: 1
                exchanges: *32
                endings: *33
                logs: {}
                state:
                  clock: {start: 1798831233.9927685, length: 6.61243462562561}
                  changes:
                  - *19
                  - *20
                  - {table: *21, row: ["20", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *22
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *98
                  states:
                  - [[Absent], [{Expiring: 3000}]]
                  - [[{Expiring: 9982}], [{Expiring: 9980}]]
                  - [[{Expiring: 15988}], [{Expiring: 15986}]]
                  - [[{Expiring: 15951}], [{Expiring: 15948}]]
                  - [[{Expiring: 15899}], [{Expiring: 15897}]]
                  - [[{Expiring: 15864}], [{Expiring: 15863}]]
                  - [[{Expiring: 15830}], [{Expiring: 15829}]]
                  - [[{Expiring: 15796}], [{Expiring: 15795}]]
                  - [[{Expiring: 15760}], [{Expiring: 15759}]]
                  - [[{Expiring: 15726}], [{Expiring: 15713}]]
                  - [[{Expiring: 15675}], [{Expiring: 15671}]]
                  - [[{Expiring: 15636}], [{Expiring: 15608}]]
                  - [[{Expiring: 15574}], [{Expiring: 15571}]]
                  - [[{Expiring: 15513}], [{Expiring: 15510}]]
                  - [[{Expiring: 15468}], [{Expiring: 15459}]]
                  - [[{Expiring: 15414}], [{Expiring: 15403}]]
                  - [[{Expiring: 15364}], [{Expiring: 15363}]]
                  - [[{Expiring: 15314}], [{Expiring: 15295}]]
                  - [[{Expiring: 15261}], [{Expiring: 15260}]]
                  - [[{Expiring: 15223}], [{Expiring: 15202}]]
                  - [[{Expiring: 15157}], [{Expiring: 15144}]]
                  - [[{Expiring: 15108}], [{Expiring: 15101}]]
                  - [[{Expiring: 15056}], [{Expiring: 15046}]]
                  - [[{Expiring: 15012}], [{Expiring: 15002}]]
                  - [[{Expiring: 14950}], [{Expiring: 14943}]]
                  - [[{Expiring: 14908}], [{Expiring: 14891}]]
                  - [[{Expiring: 14836}], [{Expiring: 14835}]]
                  - [[{Expiring: 14778}], [{Expiring: 14778}]]
                  - [[{Expiring: 14735}], [{Expiring: 14731}]]
                  - [[{Expiring: 14696}], [{Expiring: 14691}]]
                  - [[{Expiring: 14648}], [{Expiring: 14647}]]
                  - [[{Expiring: 14602}], [{Expiring: 14597}]]
                  - [[{Expiring: 14563}], [{Expiring: 14559}]]
                  - [[{Expiring: 14512}], [{Expiring: 14511}]]
                  - [[{Expiring: 14476}], [{Expiring: 14473}]]
                  - [[{Expiring: 14432}], [{Expiring: 14428}]]
                  - [[{Expiring: 14380}], [{Expiring: 14379}]]
                  - [[{Expiring: 14340}], [{Expiring: 14339}]]
                  - [[{Expiring: 14296}], [{Expiring: 14295}]]
                  - [[{Expiring: 14262}], [{Expiring: 14248}]]
                  - [[{Expiring: 14198}], [{Expiring: 14195}]]
                  - [[{Expiring: 14156}], [{Expiring: 14146}]]
                  - [[{Expiring: 14103}], [{Expiring: 14099}]]
                  - [[{Expiring: 14060}], [{Expiring: 14059}]]
                  - [[{Expiring: 14022}], [{Expiring: 14013}]]
                  - [[{Expiring: 13958}], [{Expiring: 13954}]]
                  - [[{Expiring: 13920}], [{Expiring: 13903}]]
                  - [[{Expiring: 13858}], [{Expiring: 13852}]]
                  - [[{Expiring: 13804}], [{Expiring: 13800}]]
                  - [[{Expiring: 13767}], [{Expiring: 13763}]]
                  - [[{Expiring: 13717}], [{Expiring: 13713}]]
                  - [[{Expiring: 13678}], [{Expiring: 13676}]]
                  - [[{Expiring: 13628}], [{Expiring: 13626}]]
                  - [[{Expiring: 13578}], [{Expiring: 13576}]]
                  - [[{Expiring: 13528}], [{Expiring: 13527}]]
                  - [[{Expiring: 13466}], [{Expiring: 13436}]]
                  - [[{Expiring: 13395}], [{Expiring: 13362}]]
                  - [[{Expiring: 13288}], [{Expiring: 13255}]]
                  - [[{Expiring: 13208}], [{Expiring: 13192}]]
                  - [[{Expiring: 13141}], [{Expiring: 13123}]]
                  - [[{Expiring: 13085}], [{Expiring: 13076}]]
                  - [[{Expiring: 13040}], [{Expiring: 13037}]]
                  - [[{Expiring: 12994}], [{Expiring: 12990}]]
                  - [[{Expiring: 12955}], [{Expiring: 12950}]]
                  - [[{Expiring: 12909}], [{Expiring: 12893}]]
                  - [[{Expiring: 12858}], [{Expiring: 12856}]]
                  - [[{Expiring: 12814}], [{Expiring: 12809}]]
                  - [[{Expiring: 12776}], [{Expiring: 12772}]]
                  - [[{Expiring: 12727}], [{Expiring: 12714}]]
                  - [[{Expiring: 12674}], [{Expiring: 12667}]]
                  - [[{Expiring: 12624}], [{Expiring: 12604}]]
                  - [[{Expiring: 12548}], [{Expiring: 12538}]]
                  - [[{Expiring: 12495}], [{Expiring: 12490}]]
                  - [[{Expiring: 12454}], [{Expiring: 12446}]]
                  - [[{Expiring: 12409}], [{Expiring: 12409}]]
                  - [[{Expiring: 12368}], [{Expiring: 12348}]]
                  - [[{Expiring: 12298}], [{Expiring: 12296}]]
                  - [[{Expiring: 12245}], [{Expiring: 12240}]]
                  - [[{Expiring: 12201}], [{Expiring: 12188}]]
                  - [[{Expiring: 12127}], [{Expiring: 12124}]]
                  - [[{Expiring: 12081}], [{Expiring: 12080}]]
                  - [[{Expiring: 12036}], [{Expiring: 12035}]]
                  - [[{Expiring: 11983}], [{Expiring: 11982}]]
                  - [[{Expiring: 11944}], [{Expiring: 11940}]]
                  - [[{Expiring: 11896}], [{Expiring: 11889}]]
                  - [[{Expiring: 11856}], [{Expiring: 11848}]]
                  - [[{Expiring: 11800}], [{Expiring: 11794}]]
                  - [[{Expiring: 11746}], [{Expiring: 11735}]]
                  - [[{Expiring: 11682}], [{Expiring: 11659}]]
                  - [[{Expiring: 11618}], [{Expiring: 11611}]]
                  - [[{Expiring: 11542}], [{Expiring: 11519}]]
                  - [[{Expiring: 11476}], [{Expiring: 11474}]]
                  - [[{Expiring: 11420}], [{Expiring: 11414}]]
                  - [[{Expiring: 11372}], [{Expiring: 11364}]]
                  - [[{Expiring: 11324}], [{Expiring: 11321}]]
                  - [[{Expiring: 11252}], [{Expiring: 11244}]]
                  - [[{Expiring: 11199}], [{Expiring: 11198}]]
                  - [[{Expiring: 11140}], [{Expiring: 11138}]]
                  - [[{Expiring: 11091}], [{Expiring: 11090}]]
                  - [[{Expiring: 11027}], [{Expiring: 11016}]]
                  - [[{Expiring: 10967}], [{Expiring: 10958}]]
                  - [[{Expiring: 10916}], [{Expiring: 10912}]]
                  - [[{Expiring: 10856}], [{Expiring: 10848}]]
                  - [[{Expiring: 10778}], [{Expiring: 10756}]]
                  - [[{Expiring: 10684}], [{Expiring: 10672}]]
                  - [[{Expiring: 10596}], [{Expiring: 10594}]]
                  - [[{Expiring: 10541}], [{Expiring: 10540}]]
                  - [[{Expiring: 10507}], [{Expiring: 10486}]]
                  - [[{Expiring: 10432}], [{Expiring: 10396}]]
                  - [[{Expiring: 10336}], [{Expiring: 10326}]]
                  - [[{Expiring: 10253}], [{Expiring: 10236}]]
                  - [[{Expiring: 10195}], [{Expiring: 10172}]]
                  - [[{Expiring: 10125}], [{Expiring: 10118}]]
                  - [[{Expiring: 10073}], [{Expiring: 10060}]]
                  - [[{Expiring: 10025}], [{Expiring: 10024}]]
                  - [[{Expiring: 9988}], [{Expiring: 9953}]]
                  - [[{Expiring: 9927}], [{Expiring: 9912}]]
                  - [[{Expiring: 9894}], [{Expiring: 9882}]]
                  - [[{Expiring: 9871}], [Absent]]
                  - [[Absent], [{Expiring: 2992}]]
                  - [[{Expiring: 9894}], [{Expiring: 9881}]]
                  - [[{Expiring: 9849}], [{Expiring: 9841}]]
                  - [[{Expiring: 9827}], [Absent]]
            has_references: false
          - trial: {plan: *87, conditions: &101 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false, denial: {key: 0, failure: Error}}, is_replay: false}
            run:
              Ok:
                plan: *87
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 6eb33f14061811f28bf\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "6eb33f14061811f28bf902fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *24
                - *25
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 6edbc15a061811f2ba3\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "6edbc15a061811f2ba3e02fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Error: {message: locklab_source_probe, conflict: null}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: Reject, overlaps_job: false, follows_response: false}
                - *26
                - *27
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 6eb33f14061811f28bf\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "6eb33f14061811f28bf902fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: &102 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Ended: B}, {Answered: 2}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}]
                trace: &103
                - *37
                - *38
                - *90
                - [{id: *34, position: 0, pauses_before: 1, is_uncontended: true}, 2]
                - [{id: *39, position: 0, pauses_before: 1, is_uncontended: true}, 4]
                - [*75, 5]
                - [*99, 6]
                reached: 1
                exchanges: &104 [*100, {slot: B, request: POST /library_only, status: 500, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<!doctype html>\n<html lang=en>\n<title>500 Internal Server Error</title>\n<h1>Internal Server Error</h1>\n<p>The server encountered an internal error and was unable to complete your request. Either the server is overloaded or there is an error in the application.</p>\n"}]
                endings: &105 {A: *18, B: *68}
                logs:
                  B: "[2027-01-01 19:20:41,113] ERROR in app: Exception on /library_only [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 155, in view\n    with lock():\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 168, in __enter__\n    if self.acquire():\n       ^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 227, in acquire\n    if self.do_acquire(token):\n       ^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 243, in do_acquire\n    if self.redis.set(self.name, token, nx=True, px=timeout):\n       ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/utils.py\", line 523, in wrapper\n    return func(*args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 4457, in set\n    return self.execute_command(\"SET\", *pieces, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 867, in execute_command\n    return self._execute_command(*args, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 889, in _execute_command\n    result = conn.retry.call_with_retry(\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 890, in <lambda>\n    lambda: self._send_command_parse_response(\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 819, in _send_command_parse_response\n    return self.parse_response(conn, command_name, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 935, in parse_response\n    response = connection.read_response()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/connection.py\", line 1437, in read_response\n    raise response\nredis.exceptions.ResponseError: REJECTED locklab_source_probe\n127.0.0.1 - - [01/Jan/2027 19:20:41] \"\e[35m\e[1mPOST /library_only HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831240.716992, length: 0.808837890625}
                  changes:
                  - *19
                  - *20
                  - {table: *21, row: ["21", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *22
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *101
                  states: [[[Absent], [{Expiring: 2996}]], [[{Expiring: 9853}], [{Expiring: 9844}]], [[{Expiring: 15985}], [{Expiring: 15985}]], [[{Expiring: 15909}], [{Expiring: 15904}]], [[{Expiring: 15879}], [{Expiring: 15869}]], [[{Expiring: 15858}], [{Expiring: 15825}]], [[{Expiring: 15809}], [Absent]]]
            has_references: false
          - trial: {plan: *87, conditions: &106 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false, denial: {key: 0, failure: Disconnect}}, is_replay: false}
            run:
              Ok:
                plan: *87
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 6f3c4f16061811f2afc\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "6f3c4f16061811f2afc402fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *24
                - *25
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 6f739476061811f2897\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "6f739476061811f2897402fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - *26
                - *27
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 6f3c4f16061811f2afc\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "6f3c4f16061811f2afc402fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *102
                trace: *103
                reached: 1
                exchanges: *104
                endings: *105
                logs:
                  B: "[2027-01-01 19:20:42,120] ERROR in app: Exception on /library_only [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 155, in view\n    with lock():\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 168, in __enter__\n    if self.acquire():\n       ^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 227, in acquire\n    if self.do_acquire(token):\n       ^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 243, in do_acquire\n    if self.redis.set(self.name, token, nx=True, px=timeout):\n       ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/utils.py\", line 523, in wrapper\n    return func(*args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 4457, in set\n    return self.execute_command(\"SET\", *pieces, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 867, in execute_command\n    return self._execute_command(*args, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 889, in _execute_command\n    result = conn.retry.call_with_retry(\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 132, in call_with_retry\n    raise error\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 890, in <lambda>\n    lambda: self._send_command_parse_response(\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 819, in _send_command_parse_response\n    return self.parse_response(conn, command_name, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 935, in parse_response\n    response = connection.read_response()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/connection.py\", line 1407, in read_response\n    response = self._parser.read_response(\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/hiredis.py\", line 238, in read_response\n    self.read_from_socket(timeout=timeout)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/hiredis.py\", line 194, in read_from_socket\n    raise ConnectionError(SERVER_CLOSED_CONNECTION_ERROR)\nredis.exceptions.ConnectionError: Connection closed by server.\n127.0.0.1 - - [01/Jan/2027 19:20:42] \"\e[35m\e[1mPOST /library_only HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831241.6018987, length: 0.8554990291595459}
                  changes:
                  - *19
                  - *20
                  - {table: *21, row: ["22", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *22
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *106
                  states: [[[Absent], [{Expiring: 2976}]], [[{Expiring: 9891}], [{Expiring: 9875}]], [[{Expiring: 15981}], [{Expiring: 15971}]], [[{Expiring: 15911}], [{Expiring: 15898}]], [[{Expiring: 15880}], [{Expiring: 15866}]], [[{Expiring: 15861}], [{Expiring: 15852}]], [[{Expiring: 15829}], [Absent]]]
            has_references: false
        sources:
          "0": {was_tried: true, traces: [[*13, [{file: shop.py, line: 155, function: view, is_package: false}]]], naming_table: []}
          "4":
            was_tried: true
            traces: [[*14, [&108 {file: shop.py, line: 43, function: stock, is_package: false}, &109 {file: shop.py, line: 53, function: unguarded, is_package: false}, &107 {file: shop.py, line: 156, function: view, is_package: false}]], [*34, [&110 {file: shop.py, line: 57, function: unguarded, is_package: false}, *107]]]
            naming_table: [[3463327077, *108], [3463327077, *109], [3930722962, *110]]
        failure: null
  unchecked: []
  independent: []
  aborted: null
