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
    progress: {coverage: {run: [4, 0], missed: [0, 0], pending: [8, 12]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial: &66
      - plan: &26 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &27 {slot: A, statement: &2 {Redis: {name: GET, text: 'GET lock:shop:item', arguments: [!bytes 'lock:shop:item'], keys: [[GET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET lock:shop:item tZ2Zlerup6rKEoV/U05\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes 'tZ2Zlerup6rKEoV/U05/20vm', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &28 {slot: A, statement: &3 {Sql: [[SELECT stock FROM items WHERE id = $1, ["1"]]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &6 {Rows: {columns: [stock], first: ["1"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &29 {slot: A, statement: &7 {Sql: [[UPDATE items SET stock = $1 WHERE id = $2, ["0", "1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &30 {slot: A, statement: &8 {Sql: [[INSERT INTO orders (item) VALUES ($1), ["1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &31 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 tZ2Zlerup6rKEoV/U05\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes 'tZ2Zlerup6rKEoV/U05/20vm', !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &32 {slot: B, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET lock:shop:item Y3zCifICXOitPISI51F\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes 'Y3zCifICXOitPISI51FZBhjS', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &33 {slot: B, statement: *3, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: &9 {Rows: {columns: [stock], first: ["0"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &34 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 Y3zCifICXOitPISI51F\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes 'Y3zCifICXOitPISI51FZBhjS', !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &35 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
        trace: &36
        - &52 [{id: &15 {actor: A, label: 2009979442, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &59 [{id: &16 {actor: A, label: 1134561950, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &60 [{id: &17 {actor: A, label: 3463327077, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &94 [{id: &57 {actor: A, label: 3930722962, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &95 [{id: &63 {actor: A, label: 2716631783, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - &96 [{id: &18 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [{id: &19 {actor: A, label: 505746626, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 6]
        - [{id: &10 {actor: B, label: 2009979442, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: &11 {actor: B, label: 1134561950, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - [{id: &12 {actor: B, label: 3463327077, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        - [{id: &13 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 10]
        - [{id: &14 {actor: B, label: 505746626, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 11]
        reached: 0
        exchanges: &37 [{slot: A, request: POST /renewed_only, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold'}, &98 {slot: B, request: POST /renewed_only, status: 410, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold out'}]
        endings: &38 {A: &21 {has_succeeded: true, exit: {Code: 0}, stdout: sold, stderr: ""}, B: &20 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 410\n"}}
        logs: {}
        state:
          clock: {start: 1798794953.0857384, length: 0.6681067943572998}
          changes:
          - &22
            table: &4 {name: items, columns: [&5 {name: id, is_key: true, data_type: "", is_generated: false}, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: fence, is_key: false, data_type: "", is_generated: false}], quoted: public.items, is_view: false}
            row: ["1", "0", "0"]
            count: 1
          - &23
            table: *4
            row: ["1", "1", "0"]
            count: -1
          - {table: &24 {name: orders, columns: [*5, {name: item, is_key: false, data_type: "", is_generated: false}], quoted: public.orders, is_view: false}, row: ["2", "1"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &25 [13156, 22127, 24472, 28484, 33493, 33729, 34273, 34365, 34771, 36677, 36875, 40283, 41297, 41911, 42113, 42295, 42787, 44243, 44443, 45411, 45917, 45933]
          delay_queues: []
          has_unread_keys: false
      - plan: &39 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &40 {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET lock:shop:item /pdlTWTL7jbk5UK1ywh\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes "/pdlTWTL7jbk5UK1ywhMB47o", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &41 {slot: B, statement: *3, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &42 {slot: B, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &43 {slot: B, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &44 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 /pdlTWTL7jbk5UK1ywh\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes "/pdlTWTL7jbk5UK1ywhMB47o", !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &45 {slot: A, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET lock:shop:item d12f7rSBPwFAg1kSRLD\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes 'd12f7rSBPwFAg1kSRLD8zG+b', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &46 {slot: A, statement: *3, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *9, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &47 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 d12f7rSBPwFAg1kSRLD\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes 'd12f7rSBPwFAg1kSRLD8zG+b', !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &48 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: A}]
        trace: &49
        - [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &53 {actor: B, label: 3930722962, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &54 {actor: B, label: 2716631783, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [{id: *14, position: 0, pauses_before: 0, is_uncontended: false}, 6]
        - [{id: *15, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: *16, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - [{id: *17, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        - [{id: *18, position: 1, pauses_before: 0, is_uncontended: true}, 10]
        - [{id: *19, position: 1, pauses_before: 0, is_uncontended: true}, 11]
        reached: 0
        exchanges: &50 [&56 {slot: B, request: POST /renewed_only, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold'}, &55 {slot: A, request: POST /renewed_only, status: 410, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold out'}]
        endings: &51 {A: *20, B: *21}
        logs: {}
        state:
          clock: {start: 1798794953.8886306, length: 0.9375503063201904}
          changes:
          - *22
          - *23
          - {table: *24, row: ["3", "1"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *25
          delay_queues: []
          has_unread_keys: false
      - plan: *26
        fault: null
        steps:
        - *27
        - {slot: A, statement: {Redis: {name: SET, text: "SET lock:shop:item M9F2LsILdlC3nEWmPLu\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes 'M9F2LsILdlC3nEWmPLuv54dy', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *28
        - *29
        - *30
        - *31
        - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 M9F2LsILdlC3nEWmPLu\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes 'M9F2LsILdlC3nEWmPLuv54dy', !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *32
        - {slot: B, statement: {Redis: {name: SET, text: "SET lock:shop:item 2G/BZg4BNveATKa3JOI\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes "2G/BZg4BNveATKa3JOIPQ7Aa", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *33
        - *34
        - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 2G/BZg4BNveATKa3JOI\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes "2G/BZg4BNveATKa3JOIPQ7Aa", !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: *35
        trace: *36
        reached: 0
        exchanges: *37
        endings: *38
        logs: {}
        state:
          clock: {start: 1798794954.9139097, length: 0.7202045917510986}
          changes:
          - *22
          - *23
          - {table: *24, row: ["4", "1"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *25
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - &67
        Reference:
          plan: *39
          fault: null
          steps:
          - *40
          - {slot: B, statement: {Redis: {name: SET, text: "SET lock:shop:item /DbGO7AmUgeiXMCK9bZ\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes "/DbGO7AmUgeiXMCK9bZ7ZL8Q", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *41
          - *42
          - *43
          - *44
          - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 /DbGO7AmUgeiXMCK9bZ\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes "/DbGO7AmUgeiXMCK9bZ7ZL8Q", !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *45
          - {slot: A, statement: {Redis: {name: SET, text: "SET lock:shop:item VLVfsoI3CF60oeYeAnn\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes 'VLVfsoI3CF60oeYeAnnRJjF7', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *46
          - *47
          - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 VLVfsoI3CF60oeYeAnn\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes 'VLVfsoI3CF60oeYeAnnRJjF7', !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: *48
          trace: *49
          reached: 0
          exchanges: *50
          endings: *51
          logs: {}
          state:
            clock: {start: 1798794956.7409549, length: 0.7568240165710449}
            changes:
            - *22
            - *23
            - {table: *24, row: ["6", "1"], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *25
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*16], swaps_workers: false}
            fault: null
            steps:
            - *27
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock:shop:item cOViXTobOMjpgPtq5bP\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes 'cOViXTobOMjpgPtq5bP8FIl1', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock:shop:item mgmgijHMGEqheUT6gZo\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes 'mgmgijHMGEqheUT6gZo2u+bK', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *3, preamble: [BEGIN], session: {Sql: 3}, stage: Delivered, reply: *6, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *7, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *8, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: Done, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 mgmgijHMGEqheUT6gZo\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes 'mgmgijHMGEqheUT6gZo2u+bK', !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *3, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *9, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 cOViXTobOMjpgPtq5bP\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes 'cOViXTobOMjpgPtq5bP8FIl1', !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}, {Answered: 1}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: A}]
            trace:
            - *52
            - [&61 {id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&62 {id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&84 {id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&85 {id: *53, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&86 {id: *54, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [&87 {id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [&88 {id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 8]
            - [{id: *16, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&73 {id: *17, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            - &90 [&64 {id: *18, position: 0, pauses_before: 1, is_uncontended: true}, 10]
            - &91 [&65 {id: *19, position: 0, pauses_before: 1, is_uncontended: true}, 11]
            reached: 1
            exchanges: [*55, *56]
            endings: *51
            logs: {}
            state:
              clock: {start: 1798794955.810431, length: 0.8138325214385986}
              changes:
              - *22
              - *23
              - {table: *24, row: ["5", "1"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *25
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*57], swaps_workers: false}
            fault: null
            steps:
            - *27
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock:shop:item hJ3WI18psLEtq/Gve+r\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes 'hJ3WI18psLEtq/Gve+rfikYR', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *28
            - *29
            - {slot: B, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "hJ3WI18psLEtq/Gve+r\u2026"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: &58 {Redis: {name: SET, text: "SET lock:shop:item 8nVj2FZdJd7mqz5Q+Us\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes "8nVj2FZdJd7mqz5Q+UsuutzT", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - &70 {slot: B, statement: {Redis: {name: BLPOP, text: "BLPOP lock-signal:shop:it\u2026 3", arguments: [!bytes 'lock-signal:shop:item', [51]], keys: [[BLPOP, !bytes 'lock-signal:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "lock-signal:shop:it\u2026 1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *30
            - *31
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 hJ3WI18psLEtq/Gve+r\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes 'hJ3WI18psLEtq/Gve+rfikYR', !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *58, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *33
            - *34
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 8nVj2FZdJd7mqz5Q+Us\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes "8nVj2FZdJd7mqz5Q+UsuutzT", !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Answered: 5}, {Waited: 6}, {Answered: 3}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 6}, {Ended: A}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: B}]
            trace:
            - *52
            - *59
            - *60
            - [*61, 4]
            - [*62, 5]
            - [&72 {id: {actor: B, label: 341058631, occurrence: 0}, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [&74 {id: *57, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            - &75 [{id: *63, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            - &76 [*64, 8]
            - &77 [*65, 9]
            - &78 [{id: {actor: B, label: 1134561950, occurrence: 1}, position: 1, pauses_before: 1, is_uncontended: true}, 10]
            - &79 [{id: *12, position: 1, pauses_before: 1, is_uncontended: true}, 11]
            - &80 [{id: *13, position: 1, pauses_before: 1, is_uncontended: true}, 12]
            - &81 [{id: *14, position: 1, pauses_before: 1, is_uncontended: true}, 13]
            reached: 1
            exchanges: *37
            endings: *38
            logs: {}
            state:
              clock: {start: 1798794957.6319847, length: 0.9208829402923584}
              changes:
              - *22
              - *23
              - {table: *24, row: ["7", "1"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *25
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 3
    follow_ups: []
    locks:
    - operations: [null, false]
      baseline:
        serial: *66
        order_varies: false
        entries:
        - *67
        - Reference:
            plan: *26
            fault: null
            steps:
            - *27
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock:shop:item GL3VMMJMCA6kj8P/jhS\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes 'GL3VMMJMCA6kj8P/jhS/mazC', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *28
            - *29
            - *30
            - *31
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 GL3VMMJMCA6kj8P/jhS\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes 'GL3VMMJMCA6kj8P/jhS/mazC', !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *32
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock:shop:item 3fR8OpSL3f3HQ31CNfe\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes "3fR8OpSL3f3HQ31CNfeZ11N6", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *33
            - *34
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 3fR8OpSL3f3HQ31CNfe\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes "3fR8OpSL3f3HQ31CNfeZ11N6", !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: *35
            trace: *36
            reached: 0
            exchanges: *37
            endings: *38
            logs: {}
            state:
              clock: {start: 1798794967.7597835, length: 0.9928803443908691}
              changes:
              - *22
              - *23
              - {table: *24, row: ["17", "1"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *25
              delay_queues: []
              has_unread_keys: false
      evidence:
        study:
          holder: A
          keys: [[0, !bytes 'lock:shop:item']]
          are_known: false
          runs:
          - trial: {plan: *26, conditions: &68 {keys: [[0, !bytes 'lock:shop:item']], expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *26
                fault: null
                steps:
                - *27
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock:shop:item trc18qFNlLZbWEY15nO\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes 'trc18qFNlLZbWEY15nO9hjCU', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *28
                - *29
                - *30
                - *31
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 trc18qFNlLZbWEY15nO\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes 'trc18qFNlLZbWEY15nO9hjCU', !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *32
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock:shop:item GFeepHADyoSZtYQMju+\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes 'GFeepHADyoSZtYQMju++lVxB', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *33
                - *34
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 GFeepHADyoSZtYQMju+\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes 'GFeepHADyoSZtYQMju++lVxB', !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *35
                trace: *36
                reached: 0
                exchanges: *37
                endings: *38
                logs: {}
                state:
                  clock: {start: 1798794961.3224862, length: 0.9255471229553223}
                  changes:
                  - *22
                  - *23
                  - {table: *24, row: ["11", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *25
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *68
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 2993}]], [[{Expiring: 9926}], [{Expiring: 9882}]], [[{Expiring: 9879}], [{Expiring: 9865}]], [[{Expiring: 9842}], [{Expiring: 9840}]], [[{Expiring: 9827}], [{Expiring: 9824}]], [[{Expiring: 9764}], [Absent]], [[Absent], [Absent]], [[Absent], [{Expiring: 2994}]], [[{Expiring: 9884}], [{Expiring: 9879}]], [[{Expiring: 9870}], [{Expiring: 9851}]], [[{Expiring: 9828}], [Absent]]]
            has_references: false
          - trial: {plan: &69 {order: [A, B], pauses: [*17], swaps_workers: false}, conditions: *68, is_replay: false}
            run:
              Ok:
                plan: *69
                fault: null
                steps:
                - *27
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock:shop:item 0swq4+koUgGkGXwWEVy\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes "0swq4+koUgGkGXwWEVyp3t14", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *28
                - {slot: B, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0swq4+koUgGkGXwWEVy\u2026"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: &71 {Redis: {name: SET, text: "SET lock:shop:item +jyAY8RshTIJYXNVMnv\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes "+jyAY8RshTIJYXNVMnvpc4vI", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *70
                - *29
                - *30
                - *31
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 0swq4+koUgGkGXwWEVy\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes "0swq4+koUgGkGXwWEVyp3t14", !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *71, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *33
                - *34
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 +jyAY8RshTIJYXNVMnv\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes "+jyAY8RshTIJYXNVMnvpc4vI", !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Waited: 5}, {Answered: 2}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 5}, {Ended: A}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: B}]
                trace:
                - *52
                - *59
                - &82 [*61, 3]
                - &83 [*62, 4]
                - [*72, 5]
                - &89 [*73, 2]
                - [*74, 6]
                - *75
                - *76
                - *77
                - *78
                - *79
                - *80
                - *81
                reached: 1
                exchanges: *37
                endings: *38
                logs: {}
                state:
                  clock: {start: 1798794962.3497, length: 1.423144817352295}
                  changes:
                  - *22
                  - *23
                  - {table: *24, row: ["12", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *25
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *68
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 2983}]], [[{Expiring: 9685}], [{Expiring: 9666}]], [[{Expiring: 9645}], [{Expiring: 9636}]], [[{Expiring: 9628}], [{Expiring: 9626}]], [[{Expiring: 9601}], [{Expiring: 9594}]], [[{Expiring: 9555}], [{Expiring: 9537}]], [[{Expiring: 9503}], [{Expiring: 9468}]], [[{Expiring: 9435}], [{Expiring: 9383}]], [[{Expiring: 9338}], [Absent]], [[Absent], [{Expiring: 2948}]], [[{Expiring: 9880}], [{Expiring: 9866}]], [[{Expiring: 9856}], [{Expiring: 9851}]], [[{Expiring: 9822}], [Absent]]]
            has_references: false
          - trial: {plan: *69, conditions: &92 {keys: [[0, !bytes 'lock:shop:item']], expiring: [0], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *69
                fault: null
                steps:
                - *27
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock:shop:item jOwHpMHaw+F3Hr+4SNm\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes 'jOwHpMHaw+F3Hr+4SNmaZXPg', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: *3, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *9, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *32
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock:shop:item JG1tsVbpdBzLzaSfNqo\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes 'JG1tsVbpdBzLzaSfNqobxs3x', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - &101 {slot: B, statement: *3, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *6, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &102 {slot: B, statement: *7, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &103 {slot: B, statement: *8, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *34
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 JG1tsVbpdBzLzaSfNqo\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes 'JG1tsVbpdBzLzaSfNqobxs3x', !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *31
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 jOwHpMHaw+F3Hr+4SNm\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes 'jOwHpMHaw+F3Hr+4SNmaZXPg', !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {LockExpired: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}, {Answered: 2}, {Answered: 10}, {Answered: 11}, {Ended: A}]
                trace:
                - *52
                - *59
                - *82
                - *83
                - [*84, 5]
                - [*85, 6]
                - [*86, 7]
                - [*87, 8]
                - [*88, 9]
                - *89
                - *90
                - *91
                reached: 1
                exchanges: &104 [&97 {slot: A, request: POST /renewed_only, status: 500, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<!doctype html>\n<html lang=en>\n<title>500 Internal Server Error</title>\n<h1>Internal Server Error</h1>\n<p>The server encountered an internal error and was unable to complete your request. Either the server is overloaded or there is an error in the application.</p>\n"}, *56]
                endings: &105 {A: &99 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 500\n"}, B: *21}
                logs:
                  A: "[2027-01-01 09:16:04,942] ERROR in app: Exception on /renewed_only [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/locks/shop.py\", line 155, in view\n    with lock():\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis_lock/__init__.py\", line 335, in __exit__\n    self.release()\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis_lock/__init__.py\", line 352, in release\n    raise NotAcquired(f'Lock({self._name}) is not acquired or it already expired.')\nredis_lock.NotAcquired: Lock(lock:shop:item) is not acquired or it already expired.\n127.0.0.1 - - [01/Jan/2027 09:16:04] \"\e[35m\e[1mPOST /renewed_only HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798794963.8888693, length: 1.2731389999389648}
                  changes:
                  - *22
                  - *23
                  - {table: *24, row: ["13", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *25
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *92
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 2983}]], [[Absent], [Absent]], [[Absent], [{Expiring: 2992}]], [[{Expiring: 9860}], [{Expiring: 9817}]], [[{Expiring: 9801}], [{Expiring: 9782}]], [[{Expiring: 9768}], [{Expiring: 9754}]], [[{Expiring: 9731}], [{Expiring: 9724}]], [[{Expiring: 9716}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &93 {order: [A, B], pauses: [*19], swaps_workers: false}, conditions: *92, is_replay: false}
            run:
              Ok:
                plan: *93
                fault: null
                steps:
                - *27
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock:shop:item utGi+Bhj9VUABWQ77um\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes 'utGi+Bhj9VUABWQ77umPhOH+', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *28
                - *29
                - *30
                - *31
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 utGi+Bhj9VUABWQ77um\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes 'utGi+Bhj9VUABWQ77umPhOH+', !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *32
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock:shop:item iZkU8mBIdTFIHfCiDv6\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes 'iZkU8mBIdTFIHfCiDv6ZB6ns', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *33
                - *34
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 iZkU8mBIdTFIHfCiDv6\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes 'iZkU8mBIdTFIHfCiDv6ZB6ns', !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Paused: 6}, {LockExpired: A}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}, {Answered: 6}, {Ended: A}]
                trace:
                - *52
                - *59
                - *60
                - *94
                - *95
                - *96
                - &113 [*61, 7]
                - &114 [*62, 8]
                - [*84, 9]
                - [*87, 10]
                - [*88, 11]
                - [*65, 6]
                reached: 1
                exchanges: &115 [*97, *98]
                endings: &116 {A: *99, B: *20}
                logs:
                  A: "[2027-01-01 09:16:06,204] ERROR in app: Exception on /renewed_only [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/locks/shop.py\", line 155, in view\n    with lock():\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis_lock/__init__.py\", line 335, in __exit__\n    self.release()\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis_lock/__init__.py\", line 352, in release\n    raise NotAcquired(f'Lock({self._name}) is not acquired or it already expired.')\nredis_lock.NotAcquired: Lock(lock:shop:item) is not acquired or it already expired.\n127.0.0.1 - - [01/Jan/2027 09:16:06] \"\e[35m\e[1mPOST /renewed_only HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798794965.232021, length: 1.157322883605957}
                  changes:
                  - *22
                  - *23
                  - {table: *24, row: ["14", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *25
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *92
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 2999}]], [[{Expiring: 9910}], [{Expiring: 9865}]], [[{Expiring: 9862}], [{Expiring: 9852}]], [[{Expiring: 9844}], [{Expiring: 9829}]], [[{Expiring: 9825}], [{Expiring: 9810}]], [[Absent], [Absent]], [[Absent], [{Expiring: 3000}]], [[{Expiring: 9867}], [{Expiring: 9840}]], [[{Expiring: 9812}], [{Expiring: 9795}]], [[{Expiring: 9769}], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &100 {order: [A, B], pauses: [*18], swaps_workers: false}, conditions: *92, is_replay: false}
            run:
              Ok:
                plan: *100
                fault: null
                steps:
                - *27
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock:shop:item bOvcp3TWC1vpB8fjFhf\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes 'bOvcp3TWC1vpB8fjFhfIMn1k', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *28
                - *29
                - *30
                - *31
                - *32
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock:shop:item nZ4LnnDnfBi5wemX6k+\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes 'nZ4LnnDnfBi5wemX6k+/dpsY', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *101
                - *102
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 bOvcp3TWC1vpB8fjFhf\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes 'bOvcp3TWC1vpB8fjFhfIMn1k', !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *103
                - *34
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 nZ4LnnDnfBi5wemX6k+\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes 'nZ4LnnDnfBi5wemX6k+/dpsY', !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: &110 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {LockExpired: A}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Waited: 9}, {Answered: 5}, {Answered: 9}, {Answered: 10}, {Ended: A}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: B}]
                trace: &111
                - *52
                - *59
                - *60
                - *94
                - *95
                - &107 [*61, 6]
                - &108 [*62, 7]
                - [*84, 8]
                - [*85, 9]
                - &109 [*64, 5]
                - [{id: *19, position: 0, pauses_before: 1, is_uncontended: false}, 10]
                - [{id: *54, position: 1, pauses_before: 1, is_uncontended: true}, 11]
                - *80
                - *81
                reached: 1
                exchanges: *104
                endings: *105
                logs:
                  A: "[2027-01-01 09:16:07,244] ERROR in app: Exception on /renewed_only [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/locks/shop.py\", line 155, in view\n    with lock():\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis_lock/__init__.py\", line 335, in __exit__\n    self.release()\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis_lock/__init__.py\", line 352, in release\n    raise NotAcquired(f'Lock({self._name}) is not acquired or it already expired.')\nredis_lock.NotAcquired: Lock(lock:shop:item) is not acquired or it already expired.\n127.0.0.1 - - [01/Jan/2027 09:16:07] \"\e[35m\e[1mPOST /renewed_only HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798794966.4652197, length: 1.1121032238006592}
                  changes:
                  - *22
                  - *23
                  - {table: *24, row: ["15", "1"], count: 1}
                  - {table: *24, row: ["16", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *25
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *92
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 2993}]], [[{Expiring: 9861}], [{Expiring: 9840}]], [[{Expiring: 9834}], [{Expiring: 9780}]], [[{Expiring: 9760}], [{Expiring: 9741}]], [[Absent], [Absent]], [[Absent], [{Expiring: 2996}]], [[{Expiring: 9864}], [{Expiring: 9859}]], [[{Expiring: 9856}], [{Expiring: 9844}]], [[{Expiring: 9810}], [{Expiring: 9798}]], [[{Expiring: 9783}], [{Expiring: 9759}]], [[{Expiring: 9680}], [{Expiring: 9667}]], [[{Expiring: 9661}], [{Expiring: 9647}]], [[{Expiring: 9627}], [Absent]]]
            has_references: true
          - trial: {plan: *100, conditions: *68, is_replay: false}
            run:
              Ok:
                plan: *100
                fault: null
                steps:
                - *27
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock:shop:item fofBMfd6ARneHdEvYyI\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes 'fofBMfd6ARneHdEvYyI8N7j3', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *28
                - *29
                - *30
                - *31
                - {slot: B, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "fofBMfd6ARneHdEvYyI\u2026"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: &106 {Redis: {name: SET, text: "SET lock:shop:item FfoSFtmQUnsfkxalyB3\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes 'FfoSFtmQUnsfkxalyB3Zjub4', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *70
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 fofBMfd6ARneHdEvYyI\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes 'fofBMfd6ARneHdEvYyI8N7j3', !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *106, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *33
                - *34
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 FfoSFtmQUnsfkxalyB3\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes 'FfoSFtmQUnsfkxalyB3Zjub4', !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 6}, {Answered: 7}, {Waited: 8}, {Answered: 5}, {Answered: 9}, {Answered: 8}, {Ended: A}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: B}]
                trace:
                - *52
                - *59
                - *60
                - *94
                - *95
                - *107
                - *108
                - [*72, 8]
                - *109
                - *77
                - *78
                - *79
                - *80
                - *81
                reached: 1
                exchanges: *37
                endings: *38
                logs: {}
                state:
                  clock: {start: 1798794969.0384386, length: 1.848125696182251}
                  changes:
                  - *22
                  - *23
                  - {table: *24, row: ["18", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *25
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *68
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 2994}]], [[{Expiring: 9804}], [{Expiring: 9792}]], [[{Expiring: 9772}], [{Expiring: 9765}]], [[{Expiring: 9750}], [{Expiring: 9712}]], [[{Expiring: 9480}], [{Expiring: 9448}]], [[{Expiring: 9430}], [{Expiring: 9409}]], [[{Expiring: 9368}], [{Expiring: 9355}]], [[{Expiring: 9319}], [{Expiring: 9283}]], [[{Expiring: 9255}], [Absent]], [[Absent], [{Expiring: 2989}]], [[{Expiring: 9736}], [{Expiring: 9684}]], [[{Expiring: 9647}], [{Expiring: 9592}]], [[{Expiring: 9564}], [Absent]]]
            has_references: false
          - trial: {plan: *100, conditions: *92, is_replay: true}
            run:
              Ok:
                plan: *100
                fault: null
                steps:
                - *27
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock:shop:item f5Sbxk+Mzc60Siruj6B\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes 'f5Sbxk+Mzc60Siruj6BXvAyZ', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *28
                - *29
                - *30
                - *31
                - *32
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock:shop:item UzvaWYqayrgD8o9axYZ\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes 'UzvaWYqayrgD8o9axYZr2zv7', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *101
                - *102
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 f5Sbxk+Mzc60Siruj6B\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes 'f5Sbxk+Mzc60Siruj6BXvAyZ', !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *103
                - *34
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 UzvaWYqayrgD8o9axYZ\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes 'UzvaWYqayrgD8o9axYZr2zv7', !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *110
                trace: *111
                reached: 1
                exchanges: *104
                endings: *105
                logs:
                  A: "[2027-01-01 09:16:12,409] ERROR in app: Exception on /renewed_only [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/locks/shop.py\", line 155, in view\n    with lock():\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis_lock/__init__.py\", line 335, in __exit__\n    self.release()\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis_lock/__init__.py\", line 352, in release\n    raise NotAcquired(f'Lock({self._name}) is not acquired or it already expired.')\nredis_lock.NotAcquired: Lock(lock:shop:item) is not acquired or it already expired.\n127.0.0.1 - - [01/Jan/2027 09:16:12] \"\e[35m\e[1mPOST /renewed_only HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798794971.096633, length: 1.7311217784881592}
                  changes:
                  - *22
                  - *23
                  - {table: *24, row: ["19", "1"], count: 1}
                  - {table: *24, row: ["20", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *25
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *92
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 2992}]], [[{Expiring: 9873}], [{Expiring: 9853}]], [[{Expiring: 9823}], [{Expiring: 9806}]], [[{Expiring: 9792}], [{Expiring: 9775}]], [[Absent], [Absent]], [[Absent], [{Expiring: 2996}]], [[{Expiring: 9813}], [{Expiring: 9801}]], [[{Expiring: 9797}], [{Expiring: 9785}]], [[{Expiring: 9706}], [{Expiring: 9687}]], [[{Expiring: 9637}], [{Expiring: 9632}]], [[{Expiring: 9541}], [{Expiring: 9516}]], [[{Expiring: 9505}], [{Expiring: 9483}]], [[{Expiring: 9421}], [Absent]]]
            has_references: true
          - trial: {plan: &112 {order: [A, B], pauses: [*19, *12], swaps_workers: false}, conditions: *92, is_replay: false}
            run:
              Ok:
                plan: *112
                fault: null
                steps:
                - *27
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock:shop:item yb0vF6kAgv7jtuyZ55Y\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes 'yb0vF6kAgv7jtuyZ55Y2BL4U', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *28
                - *29
                - *30
                - *31
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 yb0vF6kAgv7jtuyZ55Y\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes 'yb0vF6kAgv7jtuyZ55Y2BL4U', !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *32
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock:shop:item 7cGkAuKqagdcixkmRGJ\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes "7cGkAuKqagdcixkmRGJbofIC", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *33
                - *34
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 7cGkAuKqagdcixkmRGJ\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes "7cGkAuKqagdcixkmRGJbofIC", !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Paused: 6}, {LockExpired: A}, {Answered: 7}, {Answered: 8}, {Paused: 9}, {Answered: 6}, {Ended: A}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
                trace:
                - *52
                - *59
                - *60
                - *94
                - *95
                - *96
                - *113
                - *114
                - [{id: *19, position: 0, pauses_before: 2, is_uncontended: false}, 6]
                - [{id: *12, position: 1, pauses_before: 2, is_uncontended: true}, 9]
                - [{id: *13, position: 1, pauses_before: 2, is_uncontended: true}, 10]
                - [{id: *14, position: 1, pauses_before: 2, is_uncontended: true}, 11]
                reached: 2
                exchanges: *115
                endings: *116
                logs:
                  A: "[2027-01-01 09:16:14,813] ERROR in app: Exception on /renewed_only [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/locks/shop.py\", line 155, in view\n    with lock():\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis_lock/__init__.py\", line 335, in __exit__\n    self.release()\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis_lock/__init__.py\", line 352, in release\n    raise NotAcquired(f'Lock({self._name}) is not acquired or it already expired.')\nredis_lock.NotAcquired: Lock(lock:shop:item) is not acquired or it already expired.\n127.0.0.1 - - [01/Jan/2027 09:16:14] \"\e[35m\e[1mPOST /renewed_only HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798794973.3316355, length: 1.9466290473937988}
                  changes:
                  - *22
                  - *23
                  - {table: *24, row: ["21", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *25
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *92
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 2967}]], [[{Expiring: 9839}], [{Expiring: 9800}]], [[{Expiring: 9738}], [{Expiring: 9704}]], [[{Expiring: 9692}], [{Expiring: 9668}]], [[{Expiring: 9652}], [{Expiring: 9602}]], [[Absent], [Absent]], [[Absent], [{Expiring: 2985}]], [[{Expiring: 9869}], [{Expiring: 9840}]], [[{Expiring: 9767}], [{Expiring: 9756}]], [[{Expiring: 9744}], [{Expiring: 9691}]], [[{Expiring: 9663}], [Absent]]]
            has_references: false
        sources:
          "0":
            was_tried: true
            traces: [[*16, [{file: redis_lock/__init__.py, line: 232, function: acquire, is_package: true}, {file: redis_lock/__init__.py, line: 327, function: "__enter__", is_package: true}, {file: shop.py, line: 155, function: view, is_package: false}]]]
            naming_table: []
          "4":
            was_tried: true
            traces: [[*57, [&117 {file: shop.py, line: 57, function: unguarded, is_package: false}, {file: shop.py, line: 156, function: view, is_package: false}]]]
            naming_table: [[3930722962, *117]]
        failure: null
  unchecked: []
  independent: []
  aborted: null
