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
    progress: {coverage: {run: [4, 0], missed: [0, 0], pending: [4, 18]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial: &38
      - plan: &24 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 6cc61ce4061811f2957\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "6cc61ce4061811f2957402fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &25 {slot: A, statement: &1 {Sql: [[SELECT stock FROM items WHERE id = $1, ["2"]]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &5 {Rows: {columns: [stock], first: ["5"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &26 {slot: A, statement: &6 {Sql: [[UPDATE items SET stock = $1 WHERE id = 2, ["4"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &2 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &27 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 6cc61ce4061811f2957\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "6cc61ce4061811f2957402fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 6cf3a1c8061811f2a01\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "6cf3a1c8061811f2a01c02fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &28 {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: &7 {Rows: {columns: [stock], first: ["4"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &29 {slot: B, statement: &8 {Sql: [[UPDATE items SET stock = $1 WHERE id = 2, ["3"]]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &30 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 6cf3a1c8061811f2a01\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "6cf3a1c8061811f2a01c02fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &31 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}]
        trace: &32
        - &36 [{id: &14 {actor: A, label: 2982580327, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &37 [{id: &15 {actor: A, label: 3463327077, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &68 [{id: &16 {actor: A, label: 3930722962, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &69 [{id: &17 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &18 {actor: A, label: 638570502, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: &9 {actor: B, label: 2982580327, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: &10 {actor: B, label: 3463327077, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: &11 {actor: B, label: 3930722962, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: &12 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - [{id: &13 {actor: B, label: 638570502, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        reached: 0
        exchanges: &33 [&20 {slot: A, request: POST /library_counter, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold'}, &19 {slot: B, request: POST /library_counter, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold'}]
        endings: &21 {A: &3 {has_succeeded: true, exit: {Code: 0}, stdout: sold, stderr: ""}, B: *3}
        logs: {}
        state:
          clock: {start: 1798831237.4458141, length: 0.6631464958190918}
          changes: &22
          - table: &4 {name: items, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: fence, is_key: false, data_type: "", is_generated: false}], quoted: public.items, is_view: false}
            row: ["2", "3", "0"]
            count: 1
          - &81
            table: *4
            row: ["2", "5", "0"]
            count: -1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &23 [19623, 21490, 22239, 25065, 33963, 35401, 35707, 36497, 36591, 37277, 37381, 37873, 38477, 39025, 39037, 39887, 41151, 42717, 43973, 45799, 46627, 46783]
          delay_queues: []
          has_unread_keys: false
      - plan: &39 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 6d32ef4a061811f29cc\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "6d32ef4a061811f29cc902fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &40 {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &41 {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &42 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 6d32ef4a061811f29cc\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "6d32ef4a061811f29cc902fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 6d5fbcc8061811f2850\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "6d5fbcc8061811f2850902fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &43 {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *7, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &44 {slot: A, statement: *8, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &45 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 6d5fbcc8061811f2850\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "6d5fbcc8061811f2850902fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &46 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: A}]
        trace: &47
        - [{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: *14, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: *15, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: *16, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: *17, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - [{id: *18, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        reached: 0
        exchanges: &48 [*19, *20]
        endings: *21
        logs: {}
        state:
          clock: {start: 1798831238.1805613, length: 0.5891602039337158}
          changes: *22
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *23
          delay_queues: []
          has_unread_keys: false
      - plan: *24
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 6d90f1bc061811f2ba9\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "6d90f1bc061811f2ba9b02fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *25
        - *26
        - *27
        - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 6d90f1bc061811f2ba9\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "6d90f1bc061811f2ba9b02fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 6dc7e4a6061811f280c\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "6dc7e4a6061811f280c502fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *28
        - *29
        - *30
        - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 6dc7e4a6061811f280c\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "6dc7e4a6061811f280c502fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: *31
        trace: *32
        reached: 0
        exchanges: *33
        endings: *21
        logs: {}
        state:
          clock: {start: 1798831238.8063843, length: 0.7380993366241455}
          changes: *22
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *23
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: &89 {order: [A, B], pauses: [*16], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 6e273334061811f28ea\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "6e273334061811f28eaa02fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *25
            - *26
            - &34 {slot: B, statement: &35 {Redis: {name: SET, text: "SET shop:item 6e3c1588061811f2a8a\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "6e3c1588061811f2a8a702fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *34
            - *34
            - *34
            - {slot: B, statement: *35, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *27
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 6e273334061811f28ea\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "6e273334061811f28eaa02fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *28
            - *29
            - *30
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 6e3c1588061811f2a8a\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "6e3c1588061811f2a8a702fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Polled: B}, {Answered: 2}, {Answered: 8}, {Answered: 9}, {Ended: A}, {Answered: 7}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: B}]
            trace:
            - *36
            - *37
            - &92 [&53 {id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - &93 [&54 {id: {actor: B, label: 2982580327, occurrence: 1}, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - &94 [&55 {id: {actor: B, label: 2982580327, occurrence: 2}, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - &95 [&56 {id: {actor: B, label: 2982580327, occurrence: 3}, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - &97 [&57 {id: *16, position: 0, pauses_before: 1, is_uncontended: false}, 2]
            - &58 [&85 {id: *17, position: 0, pauses_before: 1, is_uncontended: false}, 8]
            - &59 [&78 {id: *18, position: 0, pauses_before: 1, is_uncontended: false}, 9]
            - [&60 {id: &96 {actor: B, label: 2982580327, occurrence: 4}, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            - &61 [&98 {id: *10, position: 1, pauses_before: 1, is_uncontended: true}, 10]
            - &62 [&99 {id: *11, position: 1, pauses_before: 1, is_uncontended: true}, 11]
            - &63 [&79 {id: *12, position: 1, pauses_before: 1, is_uncontended: true}, 12]
            - &64 [&80 {id: *13, position: 1, pauses_before: 1, is_uncontended: true}, 13]
            reached: 1
            exchanges: *33
            endings: *21
            logs: {}
            state:
              clock: {start: 1798831239.7533717, length: 0.6354813575744629}
              changes: *22
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *23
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
        serial: *38
        order_varies: false
        entries:
        - Reference:
            plan: *39
            fault: null
            steps:
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 73212304061811f28c9\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "73212304061811f28c9102fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *40
            - *41
            - *42
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 73212304061811f28c9\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "73212304061811f28c9102fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 7346f4b2061811f2892\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "7346f4b2061811f2892f02fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *43
            - *44
            - *45
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 7346f4b2061811f2892\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "7346f4b2061811f2892f02fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: *46
            trace: *47
            reached: 0
            exchanges: *48
            endings: *21
            logs: {}
            state:
              clock: {start: 1798831248.109157, length: 0.5990152359008789}
              changes: *22
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *23
              delay_queues: []
              has_unread_keys: false
        - Reference:
            plan: *24
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 738608b4061811f2b44\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "738608b4061811f2b44a02fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *25
            - *26
            - *27
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 738608b4061811f2b44\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "738608b4061811f2b44a02fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 73c0a1a4061811f2bad\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "73c0a1a4061811f2bad002fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *28
            - *29
            - *30
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 73c0a1a4061811f2bad\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "73c0a1a4061811f2bad002fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: *31
            trace: *32
            reached: 0
            exchanges: *33
            endings: *21
            logs: {}
            state:
              clock: {start: 1798831248.802472, length: 0.7091734409332275}
              changes: *22
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *23
              delay_queues: []
              has_unread_keys: false
      evidence:
        study:
          holder: A
          keys: [[0, !bytes 'shop:item']]
          are_known: false
          denied: [0]
          runs:
          - trial: {plan: *24, conditions: &49 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *24
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 706af4be061811f2b9c\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "706af4be061811f2b9ce02fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *25
                - *26
                - *27
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 706af4be061811f2b9c\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "706af4be061811f2b9ce02fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 70ad539a061811f2876\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "70ad539a061811f2876002fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *28
                - *29
                - *30
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 70ad539a061811f2876\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "70ad539a061811f2876002fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *31
                trace: *32
                reached: 0
                exchanges: *33
                endings: *21
                logs: {}
                state:
                  clock: {start: 1798831243.5273728, length: 0.9818739891052246}
                  changes: *22
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *23
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *49
                  states: [[[Absent], [{Expiring: 2999}]], [[{Expiring: 9840}], [{Expiring: 9831}]], [[{Expiring: 9807}], [{Expiring: 9794}]], [[{Expiring: 9782}], [{Expiring: 9780}]], [[{Expiring: 9770}], [Absent]], [[Absent], [{Expiring: 2999}]], [[{Expiring: 9821}], [{Expiring: 9799}]], [[{Expiring: 9791}], [{Expiring: 9767}]], [[{Expiring: 9735}], [{Expiring: 9731}]], [[{Expiring: 9722}], [Absent]]]
            has_references: false
          - trial: {plan: &50 {order: [A, B], pauses: [*15], swaps_workers: false}, conditions: *49, is_replay: false}
            run:
              Ok:
                plan: *50
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 7108d4f4061811f28d9\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "7108d4f4061811f28d9502fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *25
                - &51 {slot: B, statement: &52 {Redis: {name: SET, text: "SET shop:item 7131127a061811f2bae\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "7131127a061811f2bae202fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *51
                - *51
                - *51
                - {slot: B, statement: *52, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *26
                - *27
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 7108d4f4061811f28d9\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "7108d4f4061811f28d9502fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *28
                - *29
                - *30
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 7131127a061811f2bae\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "7131127a061811f2bae202fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Polled: B}, {Answered: 1}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: A}, {Answered: 6}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: B}]
                trace:
                - *36
                - &65 [*53, 2]
                - [*54, 3]
                - [*55, 4]
                - [*56, 5]
                - [{id: *15, position: 0, pauses_before: 1, is_uncontended: false}, 1]
                - [*57, 7]
                - *58
                - *59
                - [*60, 6]
                - *61
                - *62
                - *63
                - *64
                reached: 1
                exchanges: *33
                endings: *21
                logs: {}
                state:
                  clock: {start: 1798831244.5969992, length: 0.9246304035186768}
                  changes: *22
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *23
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *49
                  states:
                  - [[Absent], [{Expiring: 2986}]]
                  - [[{Expiring: 9780}], [{Expiring: 9748}]]
                  - [[{Expiring: 9687}], [{Expiring: 9640}]]
                  - [[{Expiring: 9612}], [{Expiring: 9611}]]
                  - [[{Expiring: 9547}], [{Expiring: 9537}]]
                  - [[{Expiring: 9508}], [{Expiring: 9477}]]
                  - [[{Expiring: 9468}], [{Expiring: 9453}]]
                  - [[{Expiring: 9440}], [{Expiring: 9432}]]
                  - [[{Expiring: 9415}], [Absent]]
                  - [[Absent], [{Expiring: 2999}]]
                  - [[{Expiring: 9947}], [{Expiring: 9945}]]
                  - [[{Expiring: 9944}], [{Expiring: 9933}]]
                  - [[{Expiring: 9927}], [{Expiring: 9926}]]
                  - [[{Expiring: 9916}], [Absent]]
            has_references: false
          - trial: {plan: *50, conditions: &66 {keys: [[0, !bytes 'shop:item']], expiring: [0], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *50
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 71997338061811f283e\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "71997338061811f283eb02fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 71ba3938061811f2bc1\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "71ba3938061811f2bc1d02fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - &73 {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *5, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &74 {slot: B, statement: *6, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *30
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 71ba3938061811f2bc1\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "71ba3938061811f2bc1d02fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *27
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 71997338061811f283e\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "71997338061811f283eb02fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Paused: 1}, {LockExpired: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 1}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: A}]
                trace:
                - *36
                - *65
                - [&75 {id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 3]
                - [&76 {id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 4]
                - [{id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 5]
                - [{id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 6]
                - [{id: *15, position: 0, pauses_before: 1, is_uncontended: true}, 1]
                - [&101 {id: *16, position: 0, pauses_before: 1, is_uncontended: true}, 7]
                - [&77 {id: *17, position: 0, pauses_before: 1, is_uncontended: true}, 8]
                - [&102 {id: *18, position: 0, pauses_before: 1, is_uncontended: true}, 9]
                reached: 1
                exchanges: &70 [{slot: A, request: POST /library_counter, status: 500, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<!doctype html>\n<html lang=en>\n<title>500 Internal Server Error</title>\n<h1>Internal Server Error</h1>\n<p>The server encountered an internal error and was unable to complete your request. Either the server is overloaded or there is an error in the application.</p>\n"}, *19]
                endings: &71 {A: &103 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 500\n"}, B: *3}
                logs:
                  A: "[2027-01-01 19:20:46,103] ERROR in app: Exception on /library_counter [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 155, in view\n    with lock():\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 182, in __exit__\n    self.release()\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 276, in release\n    self.do_release(expected_token)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 282, in do_release\n    raise LockNotOwnedError(\nredis.exceptions.LockNotOwnedError: Cannot release a lock that's no longer owned\n127.0.0.1 - - [01/Jan/2027 19:20:46] \"\e[35m\e[1mPOST /library_counter HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831245.576373, length: 0.7313728332519531}
                  changes: *22
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *23
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *66
                  states: [[[Absent], [{Expiring: 2992}]], [[Absent], [{Expiring: 3000}]], [[{Expiring: 9936}], [{Expiring: 9930}]], [[{Expiring: 9924}], [{Expiring: 9919}]], [[{Expiring: 9916}], [{Expiring: 9913}]], [[{Expiring: 9906}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &67 {order: [A, B], pauses: [*18, *10], swaps_workers: false}, conditions: *66, is_replay: false}
            run:
              Ok:
                plan: *67
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 72125834061811f2b72\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "72125834061811f2b72f02fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *25
                - *26
                - *27
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 72125834061811f2b72\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "72125834061811f2b72f02fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 7246cf06061811f295e\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "7246cf06061811f295eb02fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *28
                - *29
                - *30
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 7246cf06061811f295e\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "7246cf06061811f295eb02fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {LockExpired: A}, {Answered: 5}, {Paused: 6}, {Answered: 4}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}]
                trace:
                - *36
                - *37
                - *68
                - *69
                - [*53, 5]
                - [{id: *18, position: 0, pauses_before: 2, is_uncontended: false}, 4]
                - [{id: *10, position: 1, pauses_before: 2, is_uncontended: true}, 6]
                - [{id: *11, position: 1, pauses_before: 2, is_uncontended: true}, 7]
                - [{id: *12, position: 1, pauses_before: 2, is_uncontended: true}, 8]
                - [{id: *13, position: 1, pauses_before: 2, is_uncontended: true}, 9]
                reached: 2
                exchanges: *70
                endings: *71
                logs:
                  A: "[2027-01-01 19:20:46,976] ERROR in app: Exception on /library_counter [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 155, in view\n    with lock():\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 182, in __exit__\n    self.release()\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 276, in release\n    self.do_release(expected_token)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 282, in do_release\n    raise LockNotOwnedError(\nredis.exceptions.LockNotOwnedError: Cannot release a lock that's no longer owned\n127.0.0.1 - - [01/Jan/2027 19:20:46] \"\e[35m\e[1mPOST /library_counter HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831246.3562372, length: 0.9404065608978271}
                  changes: *22
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *23
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *66
                  states: [[[Absent], [{Expiring: 2997}]], [[{Expiring: 9858}], [{Expiring: 9829}]], [[{Expiring: 9821}], [{Expiring: 9812}]], [[{Expiring: 9790}], [{Expiring: 9780}]], [[Absent], [{Expiring: 2991}]], [[{Expiring: 9901}], [{Expiring: 9854}]], [[{Expiring: 9824}], [{Expiring: 9821}]], [[{Expiring: 9818}], [{Expiring: 9811}]], [[{Expiring: 9786}], [{Expiring: 9748}]], [[{Expiring: 9733}], [Absent]]]
            has_references: false
          - trial: {plan: &72 {order: [A, B], pauses: [*17], swaps_workers: false}, conditions: *66, is_replay: false}
            run:
              Ok:
                plan: *72
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 72af8e60061811f2bc0\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "72af8e60061811f2bc0702fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *25
                - *26
                - *27
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 72c916e6061811f2a7a\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "72c916e6061811f2a7ab02fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *73
                - *74
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 72af8e60061811f2bc0\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "72af8e60061811f2bc0702fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *30
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 72c916e6061811f2a7a\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "72c916e6061811f2a7ab02fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: &86 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {LockExpired: A}, {Answered: 4}, {Answered: 5}, {Waited: 6}, {Answered: 3}, {Answered: 6}, {Answered: 7}, {Ended: A}, {Answered: 8}, {Answered: 9}, {Ended: B}]
                trace: &87
                - *36
                - *37
                - *68
                - &84 [*53, 4]
                - [*75, 5]
                - [*76, 6]
                - [*77, 3]
                - [*78, 7]
                - [*79, 8]
                - [*80, 9]
                reached: 1
                exchanges: *70
                endings: *71
                logs:
                  A: "[2027-01-01 19:20:47,866] ERROR in app: Exception on /library_counter [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 155, in view\n    with lock():\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 182, in __exit__\n    self.release()\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 276, in release\n    self.do_release(expected_token)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 282, in do_release\n    raise LockNotOwnedError(\nredis.exceptions.LockNotOwnedError: Cannot release a lock that's no longer owned\n127.0.0.1 - - [01/Jan/2027 19:20:47] \"\e[35m\e[1mPOST /library_counter HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831247.4224808, length: 0.6578550338745117}
                  changes: &88
                  - table: *4
                    row: ["2", "4", "0"]
                    count: 1
                  - *81
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *23
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *66
                  states: [[[Absent], [{Expiring: 2999}]], [[{Expiring: 9983}], [{Expiring: 9981}]], [[{Expiring: 9980}], [{Expiring: 9969}]], [[Absent], [{Expiring: 2999}]], [[{Expiring: 9922}], [{Expiring: 9916}]], [[{Expiring: 9912}], [{Expiring: 9895}]], [[{Expiring: 9866}], [{Expiring: 9848}]], [[{Expiring: 9838}], [{Expiring: 9820}]], [[{Expiring: 9798}], [{Expiring: 9792}]], [[{Expiring: 9786}], [Absent]]]
            has_references: true
          - trial: {plan: *72, conditions: *49, is_replay: false}
            run:
              Ok:
                plan: *72
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 7401ae24061811f2842\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "7401ae24061811f2842b02fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *25
                - *26
                - *27
                - &82 {slot: B, statement: &83 {Redis: {name: SET, text: "SET shop:item 742f4dd4061811f2b2d\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "742f4dd4061811f2b2dc02fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *82
                - *82
                - *82
                - {slot: B, statement: *83, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 7401ae24061811f2842\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "7401ae24061811f2842b02fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *28
                - *29
                - *30
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 742f4dd4061811f2b2d\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "742f4dd4061811f2b2dc02fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Polled: B}, {Answered: 3}, {Answered: 9}, {Ended: A}, {Answered: 8}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: B}]
                trace:
                - *36
                - *37
                - *68
                - *84
                - [*54, 5]
                - [*55, 6]
                - [*56, 7]
                - [*85, 3]
                - *59
                - [*60, 8]
                - *61
                - *62
                - *63
                - *64
                reached: 1
                exchanges: *33
                endings: *21
                logs: {}
                state:
                  clock: {start: 1798831249.6046717, length: 0.8641700744628906}
                  changes: *22
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *23
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *49
                  states:
                  - [[Absent], [{Expiring: 3000}]]
                  - [[{Expiring: 9851}], [{Expiring: 9813}]]
                  - [[{Expiring: 9788}], [{Expiring: 9778}]]
                  - [[{Expiring: 9701}], [{Expiring: 9700}]]
                  - [[{Expiring: 9678}], [{Expiring: 9667}]]
                  - [[{Expiring: 9645}], [{Expiring: 9630}]]
                  - [[{Expiring: 9601}], [{Expiring: 9581}]]
                  - [[{Expiring: 9557}], [{Expiring: 9536}]]
                  - [[{Expiring: 9529}], [Absent]]
                  - [[Absent], [{Expiring: 2996}]]
                  - [[{Expiring: 9899}], [{Expiring: 9884}]]
                  - [[{Expiring: 9881}], [{Expiring: 9856}]]
                  - [[{Expiring: 9852}], [{Expiring: 9850}]]
                  - [[{Expiring: 9844}], [Absent]]
            has_references: false
          - trial: {plan: *72, conditions: *66, is_replay: true}
            run:
              Ok:
                plan: *72
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 74931ecc061811f28a9\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "74931ecc061811f28a9802fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *25
                - *26
                - *27
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 74c88dbe061811f295a\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "74c88dbe061811f295ac02fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *73
                - *74
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 74931ecc061811f28a9\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "74931ecc061811f28a9802fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *30
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 74c88dbe061811f295a\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "74c88dbe061811f295ac02fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *86
                trace: *87
                reached: 1
                exchanges: *70
                endings: *71
                logs:
                  A: "[2027-01-01 19:20:51,202] ERROR in app: Exception on /library_counter [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 155, in view\n    with lock():\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 182, in __exit__\n    self.release()\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 276, in release\n    self.do_release(expected_token)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 282, in do_release\n    raise LockNotOwnedError(\nredis.exceptions.LockNotOwnedError: Cannot release a lock that's no longer owned\n127.0.0.1 - - [01/Jan/2027 19:20:51] \"\e[35m\e[1mPOST /library_counter HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831250.5619597, length: 0.9216561317443848}
                  changes: *88
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *23
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *66
                  states: [[[Absent], [{Expiring: 2996}]], [[{Expiring: 9869}], [{Expiring: 9849}]], [[{Expiring: 9809}], [{Expiring: 9778}]], [[Absent], [{Expiring: 2982}]], [[{Expiring: 9926}], [{Expiring: 9918}]], [[{Expiring: 9910}], [{Expiring: 9893}]], [[{Expiring: 9871}], [{Expiring: 9850}]], [[{Expiring: 9845}], [{Expiring: 9845}]], [[{Expiring: 9810}], [{Expiring: 9799}]], [[{Expiring: 9774}], [Absent]]]
            has_references: true
          - trial: {plan: *89, conditions: &100 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false, denial: {key: 0, failure: Timeout}}, is_replay: false}
            run:
              Ok:
                plan: *89
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 753c8642061811f28be\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "753c8642061811f28bee02fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *25
                - *26
                - &90 {slot: B, statement: &91 {Redis: {name: SET, text: "SET shop:item 755692ee061811f2bc0\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "755692ee061811f2bc0d02fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *90
                - *90
                - *90
                - *90
                - *90
                - *90
                - *90
                - *90
                - *90
                - *90
                - *90
                - *90
                - *90
                - *90
                - *90
                - *90
                - *90
                - *90
                - *90
                - *90
                - *90
                - *90
                - *90
                - *90
                - *90
                - *90
                - *90
                - *90
                - *90
                - *90
                - *90
                - *90
                - *90
                - *90
                - *90
                - *90
                - *90
                - *90
                - *90
                - *90
                - *90
                - *90
                - *90
                - *90
                - *90
                - *90
                - *90
                - *90
                - *90
                - *90
                - *90
                - *90
                - *90
                - *90
                - *90
                - *90
                - *90
                - *90
                - *90
                - *90
                - *90
                - *90
                - *90
                - *90
                - *90
                - *90
                - *90
                - *90
                - *90
                - *90
                - *90
                - *90
                - *90
                - *90
                - *90
                - *90
                - *90
                - *90
                - *90
                - *90
                - *90
                - *90
                - *90
                - *90
                - *90
                - *90
                - *90
                - *90
                - *90
                - *90
                - *90
                - *90
                - *90
                - *90
                - *90
                - *90
                - *90
                - *90
                - {slot: B, statement: *91, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *27
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 753c8642061811f28be\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "753c8642061811f28bee02fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *28
                - *29
                - *30
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 755692ee061811f2bc0\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "755692ee061811f2bc0d02fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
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
                - {Polled: B}
                - {Answered: 2}
                - {Answered: 103}
                - {Answered: 104}
                - {Ended: A}
                - {Answered: 102}
                - {Answered: 105}
                - {Answered: 106}
                - {Answered: 107}
                - {Answered: 108}
                - {Ended: B}
                trace:
                - *36
                - *37
                - *92
                - *93
                - *94
                - *95
                - [{id: *96, position: 1, pauses_before: 1, is_uncontended: false}, 7]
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
                - *97
                - [*85, 103]
                - [*78, 104]
                - [{id: {actor: B, label: 2982580327, occurrence: 99}, position: 1, pauses_before: 1, is_uncontended: true}, 102]
                - [*98, 105]
                - [*99, 106]
                - [*79, 107]
                - [*80, 108]
                reached: 1
                exchanges: *33
                endings: *21
                logs: {}
                state:
                  clock: {start: 1798831251.7387621, length: 6.646695137023926}
                  changes: *22
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *23
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *100
                  states:
                  - [[Absent], [{Expiring: 2997}]]
                  - [[{Expiring: 9924}], [{Expiring: 9922}]]
                  - [[{Expiring: 15967}], [{Expiring: 15944}]]
                  - [[{Expiring: 15883}], [{Expiring: 15850}]]
                  - [[{Expiring: 15778}], [{Expiring: 15765}]]
                  - [[{Expiring: 15719}], [{Expiring: 15714}]]
                  - [[{Expiring: 15674}], [{Expiring: 15664}]]
                  - [[{Expiring: 15619}], [{Expiring: 15611}]]
                  - [[{Expiring: 15569}], [{Expiring: 15561}]]
                  - [[{Expiring: 15506}], [{Expiring: 15505}]]
                  - [[{Expiring: 15452}], [{Expiring: 15447}]]
                  - [[{Expiring: 15402}], [{Expiring: 15396}]]
                  - [[{Expiring: 15350}], [{Expiring: 15349}]]
                  - [[{Expiring: 15287}], [{Expiring: 15262}]]
                  - [[{Expiring: 15218}], [{Expiring: 15206}]]
                  - [[{Expiring: 15162}], [{Expiring: 15150}]]
                  - [[{Expiring: 15110}], [{Expiring: 15103}]]
                  - [[{Expiring: 15046}], [{Expiring: 15041}]]
                  - [[{Expiring: 14973}], [{Expiring: 14969}]]
                  - [[{Expiring: 14933}], [{Expiring: 14922}]]
                  - [[{Expiring: 14859}], [{Expiring: 14856}]]
                  - [[{Expiring: 14803}], [{Expiring: 14802}]]
                  - [[{Expiring: 14750}], [{Expiring: 14748}]]
                  - [[{Expiring: 14687}], [{Expiring: 14686}]]
                  - [[{Expiring: 14650}], [{Expiring: 14646}]]
                  - [[{Expiring: 14608}], [{Expiring: 14608}]]
                  - [[{Expiring: 14555}], [{Expiring: 14554}]]
                  - [[{Expiring: 14512}], [{Expiring: 14501}]]
                  - [[{Expiring: 14445}], [{Expiring: 14443}]]
                  - [[{Expiring: 14390}], [{Expiring: 14389}]]
                  - [[{Expiring: 14342}], [{Expiring: 14341}]]
                  - [[{Expiring: 14306}], [{Expiring: 14290}]]
                  - [[{Expiring: 14233}], [{Expiring: 14222}]]
                  - [[{Expiring: 14187}], [{Expiring: 14186}]]
                  - [[{Expiring: 14134}], [{Expiring: 14123}]]
                  - [[{Expiring: 14090}], [{Expiring: 14079}]]
                  - [[{Expiring: 14040}], [{Expiring: 14035}]]
                  - [[{Expiring: 13997}], [{Expiring: 13992}]]
                  - [[{Expiring: 13958}], [{Expiring: 13950}]]
                  - [[{Expiring: 13911}], [{Expiring: 13906}]]
                  - [[{Expiring: 13865}], [{Expiring: 13853}]]
                  - [[{Expiring: 13810}], [{Expiring: 13801}]]
                  - [[{Expiring: 13766}], [{Expiring: 13757}]]
                  - [[{Expiring: 13718}], [{Expiring: 13711}]]
                  - [[{Expiring: 13669}], [{Expiring: 13660}]]
                  - [[{Expiring: 13610}], [{Expiring: 13609}]]
                  - [[{Expiring: 13575}], [{Expiring: 13565}]]
                  - [[{Expiring: 13521}], [{Expiring: 13513}]]
                  - [[{Expiring: 13466}], [{Expiring: 13460}]]
                  - [[{Expiring: 13413}], [{Expiring: 13409}]]
                  - [[{Expiring: 13374}], [{Expiring: 13354}]]
                  - [[{Expiring: 13298}], [{Expiring: 13274}]]
                  - [[{Expiring: 13206}], [{Expiring: 13202}]]
                  - [[{Expiring: 13142}], [{Expiring: 13099}]]
                  - [[{Expiring: 13042}], [{Expiring: 13034}]]
                  - [[{Expiring: 12998}], [{Expiring: 12994}]]
                  - [[{Expiring: 12929}], [{Expiring: 12928}]]
                  - [[{Expiring: 12878}], [{Expiring: 12874}]]
                  - [[{Expiring: 12828}], [{Expiring: 12818}]]
                  - [[{Expiring: 12762}], [{Expiring: 12761}]]
                  - [[{Expiring: 12727}], [{Expiring: 12725}]]
                  - [[{Expiring: 12686}], [{Expiring: 12681}]]
                  - [[{Expiring: 12643}], [{Expiring: 12638}]]
                  - [[{Expiring: 12599}], [{Expiring: 12596}]]
                  - [[{Expiring: 12552}], [{Expiring: 12550}]]
                  - [[{Expiring: 12506}], [{Expiring: 12500}]]
                  - [[{Expiring: 12452}], [{Expiring: 12451}]]
                  - [[{Expiring: 12410}], [{Expiring: 12392}]]
                  - [[{Expiring: 12349}], [{Expiring: 12315}]]
                  - [[{Expiring: 12266}], [{Expiring: 12238}]]
                  - [[{Expiring: 12182}], [{Expiring: 12168}]]
                  - [[{Expiring: 12099}], [{Expiring: 12084}]]
                  - [[{Expiring: 12026}], [{Expiring: 12023}]]
                  - [[{Expiring: 11950}], [{Expiring: 11934}]]
                  - [[{Expiring: 11882}], [{Expiring: 11867}]]
                  - [[{Expiring: 11817}], [{Expiring: 11808}]]
                  - [[{Expiring: 11758}], [{Expiring: 11752}]]
                  - [[{Expiring: 11690}], [{Expiring: 11674}]]
                  - [[{Expiring: 11609}], [{Expiring: 11605}]]
                  - [[{Expiring: 11544}], [{Expiring: 11529}]]
                  - [[{Expiring: 11487}], [{Expiring: 11462}]]
                  - [[{Expiring: 11417}], [{Expiring: 11393}]]
                  - [[{Expiring: 11329}], [{Expiring: 11296}]]
                  - [[{Expiring: 11240}], [{Expiring: 11205}]]
                  - [[{Expiring: 11158}], [{Expiring: 11157}]]
                  - [[{Expiring: 11122}], [{Expiring: 11118}]]
                  - [[{Expiring: 11058}], [{Expiring: 11013}]]
                  - [[{Expiring: 10970}], [{Expiring: 10966}]]
                  - [[{Expiring: 10923}], [{Expiring: 10885}]]
                  - [[{Expiring: 10818}], [{Expiring: 10802}]]
                  - [[{Expiring: 10749}], [{Expiring: 10699}]]
                  - [[{Expiring: 10654}], [{Expiring: 10653}]]
                  - [[{Expiring: 10606}], [{Expiring: 10554}]]
                  - [[{Expiring: 10506}], [{Expiring: 10482}]]
                  - [[{Expiring: 10410}], [{Expiring: 10409}]]
                  - [[{Expiring: 10354}], [{Expiring: 10353}]]
                  - [[{Expiring: 10305}], [{Expiring: 10297}]]
                  - [[{Expiring: 10231}], [{Expiring: 10231}]]
                  - [[{Expiring: 10177}], [{Expiring: 10176}]]
                  - [[{Expiring: 10130}], [{Expiring: 10123}]]
                  - [[{Expiring: 10059}], [{Expiring: 10058}]]
                  - [[{Expiring: 10011}], [{Expiring: 9993}]]
                  - [[{Expiring: 9991}], [{Expiring: 9985}]]
                  - [[{Expiring: 9948}], [Absent]]
                  - [[Absent], [{Expiring: 2990}]]
                  - [[{Expiring: 9857}], [{Expiring: 9854}]]
                  - [[{Expiring: 9837}], [{Expiring: 9819}]]
                  - [[{Expiring: 9810}], [{Expiring: 9806}]]
                  - [[{Expiring: 9782}], [Absent]]
            has_references: false
          - trial: {plan: *89, conditions: &104 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false, denial: {key: 0, failure: Error}}, is_replay: false}
            run:
              Ok:
                plan: *89
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 79557eb4061811f2a24\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "79557eb4061811f2a24302fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *25
                - *26
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 797dc7ca061811f2924\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "797dc7ca061811f2924702fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Error: {message: locklab_source_probe, conflict: null}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: Reject, overlaps_job: false, follows_response: false}
                - *27
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 79557eb4061811f2a24\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "79557eb4061811f2a24302fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: &105 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Ended: B}, {Answered: 2}, {Answered: 4}, {Answered: 5}, {Ended: A}]
                trace: &106
                - *36
                - *37
                - *92
                - [*101, 2]
                - [*77, 4]
                - [*102, 5]
                reached: 1
                exchanges: &107 [*20, {slot: B, request: POST /library_counter, status: 500, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<!doctype html>\n<html lang=en>\n<title>500 Internal Server Error</title>\n<h1>Internal Server Error</h1>\n<p>The server encountered an internal error and was unable to complete your request. Either the server is overloaded or there is an error in the application.</p>\n"}]
                endings: &108 {A: *3, B: *103}
                logs:
                  B: "[2027-01-01 19:20:58,953] ERROR in app: Exception on /library_counter [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 155, in view\n    with lock():\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 168, in __enter__\n    if self.acquire():\n       ^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 227, in acquire\n    if self.do_acquire(token):\n       ^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 243, in do_acquire\n    if self.redis.set(self.name, token, nx=True, px=timeout):\n       ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/utils.py\", line 523, in wrapper\n    return func(*args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 4457, in set\n    return self.execute_command(\"SET\", *pieces, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 867, in execute_command\n    return self._execute_command(*args, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 889, in _execute_command\n    result = conn.retry.call_with_retry(\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 890, in <lambda>\n    lambda: self._send_command_parse_response(\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 819, in _send_command_parse_response\n    return self.parse_response(conn, command_name, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 935, in parse_response\n    response = connection.read_response()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/connection.py\", line 1437, in read_response\n    raise response\nredis.exceptions.ResponseError: REJECTED locklab_source_probe\n127.0.0.1 - - [01/Jan/2027 19:20:59] \"\e[35m\e[1mPOST /library_counter HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831258.5526574, length: 0.7228472232818604}
                  changes: *88
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *23
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *104
                  states: [[[Absent], [{Expiring: 2998}]], [[{Expiring: 9867}], [{Expiring: 9843}]], [[{Expiring: 15980}], [{Expiring: 15979}]], [[{Expiring: 15887}], [{Expiring: 15879}]], [[{Expiring: 15875}], [{Expiring: 15863}]], [[{Expiring: 15846}], [Absent]]]
            has_references: false
          - trial: {plan: *89, conditions: &109 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false, denial: {key: 0, failure: Disconnect}}, is_replay: false}
            run:
              Ok:
                plan: *89
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 79d2db48061811f2acd\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "79d2db48061811f2acdf02fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *25
                - *26
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 79fe07fa061811f2a6c\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "79fe07fa061811f2a6c402fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - *27
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 79d2db48061811f2acd\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "79d2db48061811f2acdf02fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *105
                trace: *106
                reached: 1
                exchanges: *107
                endings: *108
                logs:
                  B: "[2027-01-01 19:20:59,791] ERROR in app: Exception on /library_counter [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 155, in view\n    with lock():\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 168, in __enter__\n    if self.acquire():\n       ^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 227, in acquire\n    if self.do_acquire(token):\n       ^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 243, in do_acquire\n    if self.redis.set(self.name, token, nx=True, px=timeout):\n       ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/utils.py\", line 523, in wrapper\n    return func(*args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 4457, in set\n    return self.execute_command(\"SET\", *pieces, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 867, in execute_command\n    return self._execute_command(*args, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 889, in _execute_command\n    result = conn.retry.call_with_retry(\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 132, in call_with_retry\n    raise error\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 890, in <lambda>\n    lambda: self._send_command_parse_response(\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 819, in _send_command_parse_response\n    return self.parse_response(conn, command_name, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 935, in parse_response\n    response = connection.read_response()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/connection.py\", line 1407, in read_response\n    response = self._parser.read_response(\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/hiredis.py\", line 238, in read_response\n    self.read_from_socket(timeout=timeout)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/hiredis.py\", line 194, in read_from_socket\n    raise ConnectionError(SERVER_CLOSED_CONNECTION_ERROR)\nredis.exceptions.ConnectionError: Connection closed by server.\n127.0.0.1 - - [01/Jan/2027 19:20:59] \"\e[35m\e[1mPOST /library_counter HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831259.4080918, length: 0.740647554397583}
                  changes: *88
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *23
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *109
                  states: [[[Absent], [{Expiring: 2999}]], [[{Expiring: 9877}], [{Expiring: 9864}]], [[{Expiring: 15981}], [{Expiring: 15979}]], [[{Expiring: 15949}], [{Expiring: 15917}]], [[{Expiring: 15913}], [{Expiring: 15874}]], [[{Expiring: 15858}], [Absent]]]
            has_references: false
        sources:
          "0": {was_tried: true, traces: [[*14, [{file: shop.py, line: 155, function: view, is_package: false}]]], naming_table: []}
          "4":
            was_tried: true
            traces: [[*15, [&112 {file: shop.py, line: 43, function: stock, is_package: false}, &110 {file: shop.py, line: 125, function: count_down, is_package: false}, &111 {file: shop.py, line: 156, function: view, is_package: false}]], [*16, [*110, *111]]]
            naming_table: [[3463327077, *112], [3463327077, *110], [3930722962, *110]]
        failure: null
  unchecked: []
  independent: []
  aborted: null
