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
        - {slot: A, statement: {Redis: {name: SET, text: "SET lock:shop:item SaV76goXe3/DZ9++ZZc\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes 'SaV76goXe3/DZ9++ZZcEUJ2U', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &28 {slot: A, statement: &3 {Sql: [[SELECT stock FROM items WHERE id = $1, ["1"]]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &6 {Rows: {columns: [stock], first: ["1"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &29 {slot: A, statement: &7 {Sql: [[UPDATE items SET stock = $1 WHERE id = $2, ["0", "1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &30 {slot: A, statement: &8 {Sql: [[INSERT INTO orders (item) VALUES ($1), ["1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &31 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 SaV76goXe3/DZ9++ZZc\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes 'SaV76goXe3/DZ9++ZZcEUJ2U', !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &32 {slot: B, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET lock:shop:item veVMb/O1XjMMF3votnl\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes 'veVMb/O1XjMMF3votnl4HAZo', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &33 {slot: B, statement: *3, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: &9 {Rows: {columns: [stock], first: ["0"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &34 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 veVMb/O1XjMMF3votnl\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes 'veVMb/O1XjMMF3votnl4HAZo', !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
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
        exchanges: &37 [&134 {slot: A, request: POST /renewed_only, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold'}, &98 {slot: B, request: POST /renewed_only, status: 410, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold out'}]
        endings: &38 {A: &21 {has_succeeded: true, exit: {Code: 0}, stdout: sold, stderr: ""}, B: &20 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 410\n"}}
        logs: {}
        state:
          clock: {start: 1798831290.0806353, length: 0.5320713520050049}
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
          ports: &25 [12477, 16735, 25536, 29331, 33985, 34463, 35365, 35851, 36699, 36869, 37289, 37495, 38513, 40005, 41341, 42509, 42635, 43069, 44163, 44407, 44423, 46041]
          delay_queues: []
          has_unread_keys: false
      - plan: &39 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &40 {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET lock:shop:item u4FM8ClQkuL4q/obq2p\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes 'u4FM8ClQkuL4q/obq2pfBPPc', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &41 {slot: B, statement: *3, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &42 {slot: B, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &43 {slot: B, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &44 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 u4FM8ClQkuL4q/obq2p\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes 'u4FM8ClQkuL4q/obq2pfBPPc', !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &45 {slot: A, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET lock:shop:item si+WpP6JXl7IYo0GDpM\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes 'si+WpP6JXl7IYo0GDpMIZRqE', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &46 {slot: A, statement: *3, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *9, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &47 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 si+WpP6JXl7IYo0GDpM\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes 'si+WpP6JXl7IYo0GDpMIZRqE', !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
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
          clock: {start: 1798831290.695412, length: 0.5333144664764404}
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
        - {slot: A, statement: {Redis: {name: SET, text: "SET lock:shop:item moKG8aTI38wBIC9GJmW\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes 'moKG8aTI38wBIC9GJmWdxCr5', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *28
        - *29
        - *30
        - *31
        - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 moKG8aTI38wBIC9GJmW\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes 'moKG8aTI38wBIC9GJmWdxCr5', !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *32
        - {slot: B, statement: {Redis: {name: SET, text: "SET lock:shop:item E+dbnDoQCobN3+indMr\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes 'E+dbnDoQCobN3+indMr0VfYL', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *33
        - *34
        - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 E+dbnDoQCobN3+indMr\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes 'E+dbnDoQCobN3+indMr0VfYL', !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: *35
        trace: *36
        reached: 0
        exchanges: *37
        endings: *38
        logs: {}
        state:
          clock: {start: 1798831291.2941432, length: 0.5652627944946289}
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
          - {slot: B, statement: {Redis: {name: SET, text: "SET lock:shop:item zXhLX7W5GoMQFY2dbxg\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes 'zXhLX7W5GoMQFY2dbxgDEKug', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *41
          - *42
          - *43
          - *44
          - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 zXhLX7W5GoMQFY2dbxg\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes 'zXhLX7W5GoMQFY2dbxgDEKug', !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *45
          - {slot: A, statement: {Redis: {name: SET, text: "SET lock:shop:item LWx8A1o/wokaFtePUw0\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes 'LWx8A1o/wokaFtePUw0hCK0K', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *46
          - *47
          - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 LWx8A1o/wokaFtePUw0\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes 'LWx8A1o/wokaFtePUw0hCK0K', !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: *48
          trace: *49
          reached: 0
          exchanges: *50
          endings: *51
          logs: {}
          state:
            clock: {start: 1798831292.5593107, length: 0.5694797039031982}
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
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock:shop:item Wk18msI0up3issZpXXe\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes 'Wk18msI0up3issZpXXe62rmi', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock:shop:item 31O1qArzqjPKsj7+gAQ\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes "31O1qArzqjPKsj7+gAQIVbOl", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *3, preamble: [BEGIN], session: {Sql: 3}, stage: Delivered, reply: *6, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *7, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *8, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: Done, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 31O1qArzqjPKsj7+gAQ\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes "31O1qArzqjPKsj7+gAQIVbOl", !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *3, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *9, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 Wk18msI0up3issZpXXe\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes 'Wk18msI0up3issZpXXe62rmi', !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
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
              clock: {start: 1798831291.9371428, length: 0.5444216728210449}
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
            plan: &117 {order: [A, B], pauses: [*57], swaps_workers: false}
            fault: null
            steps:
            - *27
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock:shop:item QZR5FvdK+O5EMqiGY8j\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes 'QZR5FvdK+O5EMqiGY8j3xVL5', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *28
            - *29
            - {slot: B, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "QZR5FvdK+O5EMqiGY8j\u2026"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: &58 {Redis: {name: SET, text: "SET lock:shop:item +JBD9F4ysPoG4Neb+sf\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes "+JBD9F4ysPoG4Neb+sfal4kE", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - &70 {slot: B, statement: &118 {Redis: {name: BLPOP, text: "BLPOP lock-signal:shop:it\u2026 3", arguments: [!bytes 'lock-signal:shop:item', [51]], keys: [[BLPOP, !bytes 'lock-signal:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "lock-signal:shop:it\u2026 1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *30
            - *31
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 QZR5FvdK+O5EMqiGY8j\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes 'QZR5FvdK+O5EMqiGY8j3xVL5', !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *58, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *33
            - *34
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 +JBD9F4ysPoG4Neb+sf\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes "+JBD9F4ysPoG4Neb+sfal4kE", !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Answered: 5}, {Waited: 6}, {Answered: 3}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 6}, {Ended: A}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: B}]
            trace:
            - *52
            - *59
            - *60
            - &123 [*61, 4]
            - &124 [*62, 5]
            - &125 [&72 {id: {actor: B, label: 341058631, occurrence: 0}, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - &127 [&74 {id: *57, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            - &75 [&128 {id: *63, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            - &76 [*64, 8]
            - &77 [*65, 9]
            - &78 [{id: &126 {actor: B, label: 1134561950, occurrence: 1}, position: 1, pauses_before: 1, is_uncontended: true}, 10]
            - &79 [&130 {id: *12, position: 1, pauses_before: 1, is_uncontended: true}, 11]
            - &80 [&131 {id: *13, position: 1, pauses_before: 1, is_uncontended: true}, 12]
            - &81 [&132 {id: *14, position: 1, pauses_before: 1, is_uncontended: true}, 13]
            reached: 1
            exchanges: *37
            endings: *38
            logs: {}
            state:
              clock: {start: 1798831293.1945128, length: 0.9181971549987793}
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
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock:shop:item d0Fm+1xMiUMFvd4C7It\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes 'd0Fm+1xMiUMFvd4C7ItmUm41', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *28
            - *29
            - *30
            - *31
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 d0Fm+1xMiUMFvd4C7It\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes 'd0Fm+1xMiUMFvd4C7ItmUm41', !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *32
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock:shop:item fIg8nWm8MTkZDIDHJPI\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes 'fIg8nWm8MTkZDIDHJPIJ61oU', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *33
            - *34
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 fIg8nWm8MTkZDIDHJPI\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes 'fIg8nWm8MTkZDIDHJPIJ61oU', !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: *35
            trace: *36
            reached: 0
            exchanges: *37
            endings: *38
            logs: {}
            state:
              clock: {start: 1798831304.842617, length: 0.32807374000549316}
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
      evidence:
        study:
          holder: A
          keys: [[0, !bytes 'lock:shop:item']]
          are_known: false
          denied: [0]
          runs:
          - trial: {plan: *26, conditions: &68 {keys: [[0, !bytes 'lock:shop:item']], expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *26
                fault: null
                steps:
                - *27
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock:shop:item 3mFWEn1lz6bgA8uefsk\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes "3mFWEn1lz6bgA8uefskHOeuf", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *28
                - *29
                - *30
                - *31
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 3mFWEn1lz6bgA8uefsk\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes "3mFWEn1lz6bgA8uefskHOeuf", !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *32
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock:shop:item pFg6PIaOt4Z8CVXTLUK\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes 'pFg6PIaOt4Z8CVXTLUKB1ERO', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *33
                - *34
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 pFg6PIaOt4Z8CVXTLUK\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes 'pFg6PIaOt4Z8CVXTLUKB1ERO', !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *35
                trace: *36
                reached: 0
                exchanges: *37
                endings: *38
                logs: {}
                state:
                  clock: {start: 1798831297.1605709, length: 0.8136911392211914}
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
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 2999}]], [[{Expiring: 9800}], [{Expiring: 9789}]], [[{Expiring: 9778}], [{Expiring: 9752}]], [[{Expiring: 9726}], [{Expiring: 9718}]], [[{Expiring: 9717}], [{Expiring: 9716}]], [[{Expiring: 9700}], [Absent]], [[Absent], [Absent]], [[Absent], [{Expiring: 2995}]], [[{Expiring: 9907}], [{Expiring: 9899}]], [[{Expiring: 9894}], [{Expiring: 9887}]], [[{Expiring: 9874}], [Absent]]]
            has_references: false
          - trial: {plan: &69 {order: [A, B], pauses: [*17], swaps_workers: false}, conditions: *68, is_replay: false}
            run:
              Ok:
                plan: *69
                fault: null
                steps:
                - *27
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock:shop:item +jJHt2h+96aAkNFe0rm\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes "+jJHt2h+96aAkNFe0rmhPQHm", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *28
                - {slot: B, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "+jJHt2h+96aAkNFe0rm\u2026"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: &71 {Redis: {name: SET, text: "SET lock:shop:item S9WMHLi46G5MzRzRj/5\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes 'S9WMHLi46G5MzRzRj/5loU/O', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *70
                - *29
                - *30
                - *31
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 +jJHt2h+96aAkNFe0rm\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes "+jJHt2h+96aAkNFe0rmhPQHm", !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *71, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *33
                - *34
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 S9WMHLi46G5MzRzRj/5\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes 'S9WMHLi46G5MzRzRj/5loU/O', !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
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
                  clock: {start: 1798831298.055172, length: 0.6269853115081787}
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
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 3000}]], [[{Expiring: 9840}], [{Expiring: 9836}]], [[{Expiring: 9820}], [{Expiring: 9819}]], [[{Expiring: 9810}], [{Expiring: 9809}]], [[{Expiring: 9786}], [{Expiring: 9774}]], [[{Expiring: 9763}], [{Expiring: 9746}]], [[{Expiring: 9725}], [{Expiring: 9706}]], [[{Expiring: 9682}], [{Expiring: 9672}]], [[{Expiring: 9652}], [Absent]], [[Absent], [{Expiring: 2999}]], [[{Expiring: 9964}], [{Expiring: 9962}]], [[{Expiring: 9943}], [{Expiring: 9940}]], [[{Expiring: 9929}], [Absent]]]
            has_references: false
          - trial: {plan: *69, conditions: &92 {keys: [[0, !bytes 'lock:shop:item']], expiring: [0], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *69
                fault: null
                steps:
                - *27
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock:shop:item wrZhdCroiWoS35d2si/\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes 'wrZhdCroiWoS35d2si/xx8ff', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: *3, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *9, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *32
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock:shop:item fIFu1n2bSf5ji1WINdl\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes 'fIFu1n2bSf5ji1WINdlfN/PI', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - &106 {slot: B, statement: *3, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *6, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &107 {slot: B, statement: *7, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &108 {slot: B, statement: *8, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *34
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 fIFu1n2bSf5ji1WINdl\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes 'fIFu1n2bSf5ji1WINdlfN/PI', !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *31
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 wrZhdCroiWoS35d2si/\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes 'wrZhdCroiWoS35d2si/xx8ff', !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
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
                exchanges: &109 [&97 {slot: A, request: POST /renewed_only, status: 500, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<!doctype html>\n<html lang=en>\n<title>500 Internal Server Error</title>\n<h1>Internal Server Error</h1>\n<p>The server encountered an internal error and was unable to complete your request. Either the server is overloaded or there is an error in the application.</p>\n"}, *56]
                endings: &110 {A: &99 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 500\n"}, B: *21}
                logs:
                  A: "[2027-01-01 19:21:39,900] ERROR in app: Exception on /renewed_only [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 155, in view\n    with lock():\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis_lock/__init__.py\", line 335, in __exit__\n    self.release()\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis_lock/__init__.py\", line 352, in release\n    raise NotAcquired(f'Lock({self._name}) is not acquired or it already expired.')\nredis_lock.NotAcquired: Lock(lock:shop:item) is not acquired or it already expired.\n127.0.0.1 - - [01/Jan/2027 19:21:39] \"\e[35m\e[1mPOST /renewed_only HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831298.7198012, length: 1.404878854751587}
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
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 2996}]], [[Absent], [Absent]], [[Absent], [{Expiring: 2985}]], [[{Expiring: 9835}], [{Expiring: 9824}]], [[{Expiring: 9778}], [{Expiring: 9731}]], [[{Expiring: 9697}], [{Expiring: 9675}]], [[{Expiring: 9616}], [{Expiring: 9607}]], [[{Expiring: 9551}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &93 {order: [A, B], pauses: [*19, *12], swaps_workers: false}, conditions: *92, is_replay: false}
            run:
              Ok:
                plan: *93
                fault: null
                steps:
                - *27
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock:shop:item uyFfDRZkQwdzmjwo+pd\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes 'uyFfDRZkQwdzmjwo+pdLAA7U', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *28
                - *29
                - *30
                - *31
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 uyFfDRZkQwdzmjwo+pd\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes 'uyFfDRZkQwdzmjwo+pdLAA7U', !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *32
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock:shop:item GwTjDaoNyBtLDHSGU0o\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes 'GwTjDaoNyBtLDHSGU0oWQG5Y', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *33
                - *34
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 GwTjDaoNyBtLDHSGU0o\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes 'GwTjDaoNyBtLDHSGU0oWQG5Y', !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Paused: 6}, {LockExpired: A}, {Answered: 7}, {Answered: 8}, {Paused: 9}, {Answered: 6}, {Ended: A}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
                trace:
                - *52
                - *59
                - *60
                - *94
                - *95
                - *96
                - &101 [*61, 7]
                - &102 [*62, 8]
                - [{id: *19, position: 0, pauses_before: 2, is_uncontended: false}, 6]
                - [{id: *12, position: 1, pauses_before: 2, is_uncontended: true}, 9]
                - [{id: *13, position: 1, pauses_before: 2, is_uncontended: true}, 10]
                - [{id: *14, position: 1, pauses_before: 2, is_uncontended: true}, 11]
                reached: 2
                exchanges: &103 [*97, *98]
                endings: &104 {A: *99, B: *20}
                logs:
                  A: "[2027-01-01 19:21:41,313] ERROR in app: Exception on /renewed_only [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 155, in view\n    with lock():\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis_lock/__init__.py\", line 335, in __exit__\n    self.release()\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis_lock/__init__.py\", line 352, in release\n    raise NotAcquired(f'Lock({self._name}) is not acquired or it already expired.')\nredis_lock.NotAcquired: Lock(lock:shop:item) is not acquired or it already expired.\n127.0.0.1 - - [01/Jan/2027 19:21:41] \"\e[35m\e[1mPOST /renewed_only HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831300.2049737, length: 1.4302303791046143}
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
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 2991}]], [[{Expiring: 9845}], [{Expiring: 9808}]], [[{Expiring: 9799}], [{Expiring: 9785}]], [[{Expiring: 9768}], [{Expiring: 9752}]], [[{Expiring: 9736}], [{Expiring: 9720}]], [[Absent], [Absent]], [[Absent], [{Expiring: 2995}]], [[{Expiring: 9793}], [{Expiring: 9772}]], [[{Expiring: 9723}], [{Expiring: 9689}]], [[{Expiring: 9684}], [{Expiring: 9672}]], [[{Expiring: 9645}], [Absent]]]
            has_references: false
          - trial: {plan: &100 {order: [A, B], pauses: [*19], swaps_workers: false}, conditions: *92, is_replay: false}
            run:
              Ok:
                plan: *100
                fault: null
                steps:
                - *27
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock:shop:item Ez/b4h1G6xYFeYRbXZU\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes 'Ez/b4h1G6xYFeYRbXZUrVnDN', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *28
                - *29
                - *30
                - *31
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 Ez/b4h1G6xYFeYRbXZU\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes 'Ez/b4h1G6xYFeYRbXZUrVnDN', !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *32
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock:shop:item mmc6DXBM5QEgapS5FDq\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes 'mmc6DXBM5QEgapS5FDqQVoPs', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *33
                - *34
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 mmc6DXBM5QEgapS5FDq\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes 'mmc6DXBM5QEgapS5FDqQVoPs', !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Paused: 6}, {LockExpired: A}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}, {Answered: 6}, {Ended: A}]
                trace:
                - *52
                - *59
                - *60
                - *94
                - *95
                - *96
                - *101
                - *102
                - [*84, 9]
                - [*87, 10]
                - [*88, 11]
                - [*65, 6]
                reached: 1
                exchanges: *103
                endings: *104
                logs:
                  A: "[2027-01-01 19:21:43,293] ERROR in app: Exception on /renewed_only [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 155, in view\n    with lock():\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis_lock/__init__.py\", line 335, in __exit__\n    self.release()\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis_lock/__init__.py\", line 352, in release\n    raise NotAcquired(f'Lock({self._name}) is not acquired or it already expired.')\nredis_lock.NotAcquired: Lock(lock:shop:item) is not acquired or it already expired.\n127.0.0.1 - - [01/Jan/2027 19:21:43] \"\e[35m\e[1mPOST /renewed_only HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831301.714428, length: 1.766291618347168}
                  changes:
                  - *22
                  - *23
                  - {table: *24, row: ["15", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *25
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *92
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 2999}]], [[{Expiring: 9806}], [{Expiring: 9794}]], [[{Expiring: 9745}], [{Expiring: 9717}]], [[{Expiring: 9708}], [{Expiring: 9689}]], [[{Expiring: 9669}], [{Expiring: 9649}]], [[Absent], [Absent]], [[Absent], [{Expiring: 2999}]], [[{Expiring: 9752}], [{Expiring: 9722}]], [[{Expiring: 9697}], [{Expiring: 9673}]], [[{Expiring: 9628}], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &105 {order: [A, B], pauses: [*18], swaps_workers: false}, conditions: *92, is_replay: false}
            run:
              Ok:
                plan: *105
                fault: null
                steps:
                - *27
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock:shop:item hAJcvCj+YZD9IGVfUnz\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes 'hAJcvCj+YZD9IGVfUnzW0SZM', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *28
                - *29
                - *30
                - *31
                - *32
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock:shop:item QDQHx4xn4JOsruFyp8q\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes 'QDQHx4xn4JOsruFyp8qn1Rjg', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *106
                - *107
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 hAJcvCj+YZD9IGVfUnz\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes 'hAJcvCj+YZD9IGVfUnzW0SZM', !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *108
                - *34
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 QDQHx4xn4JOsruFyp8q\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes 'QDQHx4xn4JOsruFyp8qn1Rjg', !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: &115 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {LockExpired: A}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Waited: 9}, {Answered: 5}, {Answered: 9}, {Answered: 10}, {Ended: A}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: B}]
                trace: &116
                - *52
                - *59
                - *60
                - *94
                - *95
                - &112 [*61, 6]
                - &113 [*62, 7]
                - [*84, 8]
                - [*85, 9]
                - &114 [*64, 5]
                - [&129 {id: *19, position: 0, pauses_before: 1, is_uncontended: false}, 10]
                - [{id: *54, position: 1, pauses_before: 1, is_uncontended: true}, 11]
                - *80
                - *81
                reached: 1
                exchanges: *109
                endings: *110
                logs:
                  A: "[2027-01-01 19:21:44,404] ERROR in app: Exception on /renewed_only [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 155, in view\n    with lock():\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis_lock/__init__.py\", line 335, in __exit__\n    self.release()\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis_lock/__init__.py\", line 352, in release\n    raise NotAcquired(f'Lock({self._name}) is not acquired or it already expired.')\nredis_lock.NotAcquired: Lock(lock:shop:item) is not acquired or it already expired.\n127.0.0.1 - - [01/Jan/2027 19:21:44] \"\e[35m\e[1mPOST /renewed_only HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831303.5757556, length: 1.1321723461151123}
                  changes:
                  - *22
                  - *23
                  - {table: *24, row: ["16", "1"], count: 1}
                  - {table: *24, row: ["17", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *25
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *92
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 2977}]], [[{Expiring: 9882}], [{Expiring: 9861}]], [[{Expiring: 9853}], [{Expiring: 9818}]], [[{Expiring: 9782}], [{Expiring: 9764}]], [[Absent], [Absent]], [[Absent], [{Expiring: 2997}]], [[{Expiring: 9936}], [{Expiring: 9924}]], [[{Expiring: 9922}], [{Expiring: 9915}]], [[{Expiring: 9901}], [{Expiring: 9886}]], [[{Expiring: 9876}], [{Expiring: 9875}]], [[{Expiring: 9813}], [{Expiring: 9805}]], [[{Expiring: 9790}], [{Expiring: 9788}]], [[{Expiring: 9768}], [Absent]]]
            has_references: true
          - trial: {plan: *105, conditions: *68, is_replay: false}
            run:
              Ok:
                plan: *105
                fault: null
                steps:
                - *27
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock:shop:item enECxKHuSzI9l5lz3Ip\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes 'enECxKHuSzI9l5lz3IpulDLZ', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *28
                - *29
                - *30
                - *31
                - {slot: B, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "enECxKHuSzI9l5lz3Ip\u2026"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: &111 {Redis: {name: SET, text: "SET lock:shop:item iOcF0mJfCKZtuORMC8P\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes 'iOcF0mJfCKZtuORMC8P9WFyq', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *70
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 enECxKHuSzI9l5lz3Ip\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes 'enECxKHuSzI9l5lz3IpulDLZ', !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *111, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *33
                - *34
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 iOcF0mJfCKZtuORMC8P\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes 'iOcF0mJfCKZtuORMC8P9WFyq', !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 6}, {Answered: 7}, {Waited: 8}, {Answered: 5}, {Answered: 9}, {Answered: 8}, {Ended: A}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: B}]
                trace:
                - *52
                - *59
                - *60
                - *94
                - *95
                - *112
                - *113
                - [*72, 8]
                - *114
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
                  clock: {start: 1798831305.2162578, length: 0.36333537101745605}
                  changes:
                  - *22
                  - *23
                  - {table: *24, row: ["19", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *25
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *68
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 2998}]], [[{Expiring: 9969}], [{Expiring: 9968}]], [[{Expiring: 9964}], [{Expiring: 9961}]], [[{Expiring: 9955}], [{Expiring: 9946}]], [[{Expiring: 9913}], [{Expiring: 9910}]], [[{Expiring: 9908}], [{Expiring: 9906}]], [[{Expiring: 9900}], [{Expiring: 9896}]], [[{Expiring: 9885}], [{Expiring: 9880}]], [[{Expiring: 9865}], [Absent]], [[Absent], [{Expiring: 2999}]], [[{Expiring: 9915}], [{Expiring: 9909}]], [[{Expiring: 9906}], [{Expiring: 9905}]], [[{Expiring: 9897}], [Absent]]]
            has_references: false
          - trial: {plan: *105, conditions: *92, is_replay: true}
            run:
              Ok:
                plan: *105
                fault: null
                steps:
                - *27
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock:shop:item iL8/HkwPYCr4j3sMgTj\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes 'iL8/HkwPYCr4j3sMgTjxyLiS', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *28
                - *29
                - *30
                - *31
                - *32
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock:shop:item o8uaFrSYnqeg6+WzJEZ\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes 'o8uaFrSYnqeg6+WzJEZepuKA', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *106
                - *107
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 iL8/HkwPYCr4j3sMgTj\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes 'iL8/HkwPYCr4j3sMgTjxyLiS', !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *108
                - *34
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 o8uaFrSYnqeg6+WzJEZ\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes 'o8uaFrSYnqeg6+WzJEZepuKA', !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *115
                trace: *116
                reached: 1
                exchanges: *109
                endings: *110
                logs:
                  A: "[2027-01-01 19:21:46,137] ERROR in app: Exception on /renewed_only [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 155, in view\n    with lock():\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis_lock/__init__.py\", line 335, in __exit__\n    self.release()\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis_lock/__init__.py\", line 352, in release\n    raise NotAcquired(f'Lock({self._name}) is not acquired or it already expired.')\nredis_lock.NotAcquired: Lock(lock:shop:item) is not acquired or it already expired.\n127.0.0.1 - - [01/Jan/2027 19:21:46] \"\e[35m\e[1mPOST /renewed_only HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831305.6426945, length: 0.7252311706542969}
                  changes:
                  - *22
                  - *23
                  - {table: *24, row: ["20", "1"], count: 1}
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
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 3000}]], [[{Expiring: 9901}], [{Expiring: 9899}]], [[{Expiring: 9881}], [{Expiring: 9863}]], [[{Expiring: 9859}], [{Expiring: 9857}]], [[Absent], [Absent]], [[Absent], [{Expiring: 2998}]], [[{Expiring: 9931}], [{Expiring: 9915}]], [[{Expiring: 9903}], [{Expiring: 9892}]], [[{Expiring: 9859}], [{Expiring: 9839}]], [[{Expiring: 9829}], [{Expiring: 9828}]], [[{Expiring: 9807}], [{Expiring: 9792}]], [[{Expiring: 9791}], [{Expiring: 9790}]], [[{Expiring: 9782}], [Absent]]]
            has_references: true
          - trial: {plan: *117, conditions: &133 {keys: [[0, !bytes 'lock:shop:item']], expiring: [], is_real_time: false, denial: {key: 0, failure: Timeout}}, is_replay: false}
            run:
              Ok:
                plan: *117
                fault: null
                steps:
                - *27
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock:shop:item z8oR19AuDylEvkhreVi\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes 'z8oR19AuDylEvkhreViVdhtC', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *28
                - *29
                - {slot: B, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "z8oR19AuDylEvkhreVi\u2026"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &119 {slot: B, statement: &122 {Redis: {name: SET, text: "SET lock:shop:item 5MKvnCkn0//00eWcVVC\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes "5MKvnCkn0//00eWcVVCCAvJr", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - &120 {slot: B, statement: *118, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: &121 {Redis: {name: EVALSHA, text: "EVALSHA fed16109024d968d949\u2026 2 lock:shop:item lock-signal:shop:it\u2026 z8oR19AuDylEvkhreVi\u2026 3", arguments: [!bytes 'fed16109024d968d9496e4140fe1355bac05ebff', [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes 'z8oR19AuDylEvkhreViVdhtC', [51]], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: fed16109024d968d9496e4140fe1355bac05ebff, parts: ["fed16109024d968d949\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Error: {message: NOSCRIPT No matching script. Please use EVAL., conflict: null}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *119
                - *120
                - *30
                - {slot: A, statement: *121, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *31
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 z8oR19AuDylEvkhreVi\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes 'z8oR19AuDylEvkhreViVdhtC', !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *122, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *33
                - *34
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 5MKvnCkn0//00eWcVVC\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes "5MKvnCkn0//00eWcVVCCAvJr", !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Answered: 5}, {Waited: 6}, {Answered: 6}, {Answered: 8}, {Waited: 9}, {Stalled: B}, {Answered: 3}, {Answered: 7}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 9}, {Answered: 13}, {Ended: A}, {Answered: 14}, {Answered: 15}, {Answered: 16}, {Answered: 17}, {Ended: B}]
                trace:
                - *52
                - *59
                - *60
                - *123
                - *124
                - *125
                - [{id: *126, position: 1, pauses_before: 1, is_uncontended: false}, 8]
                - [{id: {actor: B, label: 341058631, occurrence: 1}, position: 1, pauses_before: 1, is_uncontended: false}, 9]
                - *127
                - [{id: {actor: A, label: 2533464587, occurrence: 0}, position: 0, pauses_before: 1, is_uncontended: true}, 7]
                - [*128, 10]
                - [{id: {actor: A, label: 2533464587, occurrence: 1}, position: 0, pauses_before: 1, is_uncontended: true}, 11]
                - [*64, 12]
                - [*129, 13]
                - [{id: {actor: B, label: 1134561950, occurrence: 2}, position: 1, pauses_before: 1, is_uncontended: true}, 14]
                - [*130, 15]
                - [*131, 16]
                - [*132, 17]
                reached: 1
                exchanges: *37
                endings: *38
                logs: {}
                state:
                  clock: {start: 1798831306.5983312, length: 6.713822364807129}
                  changes:
                  - *22
                  - *23
                  - {table: *24, row: ["22", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *25
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *133
                  states:
                  - [[Absent], [Absent]]
                  - [[Absent], [{Expiring: 2996}]]
                  - [[{Expiring: 9903}], [{Expiring: 9886}]]
                  - [[{Expiring: 15976}], [{Expiring: 15967}]]
                  - [[{Expiring: 15951}], [{Expiring: 15950}]]
                  - [[{Expiring: 15940}], [{Expiring: 15935}]]
                  - [[{Expiring: 12899}], [{Expiring: 12897}]]
                  - [[{Expiring: 12861}], [{Expiring: 12861}]]
                  - [[{Expiring: 9968}], [{Expiring: 9952}]]
                  - [[{Expiring: 9938}], [{Expiring: 9930}]]
                  - [[{Expiring: 9918}], [{Expiring: 9908}]]
                  - [[{Expiring: 9892}], [{Expiring: 2995}]]
                  - [[{Expiring: 9997}], [{Expiring: 9986}]]
                  - [[{Expiring: 9958}], [Absent]]
                  - [[Absent], [{Expiring: 2997}]]
                  - [[{Expiring: 9898}], [{Expiring: 9888}]]
                  - [[{Expiring: 9878}], [{Expiring: 9873}]]
                  - [[{Expiring: 9844}], [Absent]]
            has_references: false
          - trial: {plan: *117, conditions: &135 {keys: [[0, !bytes 'lock:shop:item']], expiring: [], is_real_time: false, denial: {key: 0, failure: Error}}, is_replay: false}
            run:
              Ok:
                plan: *117
                fault: null
                steps:
                - *27
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock:shop:item JhA1qfhvFmUP0EdvDaA\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes 'JhA1qfhvFmUP0EdvDaA59pgq', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *28
                - *29
                - {slot: B, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Error: {message: locklab_source_probe, conflict: null}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: Reject, overlaps_job: false, follows_response: false}
                - *30
                - *31
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 JhA1qfhvFmUP0EdvDaA\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes 'JhA1qfhvFmUP0EdvDaA59pgq', !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: &136 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Ended: B}, {Answered: 3}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}]
                trace: &137
                - *52
                - *59
                - *60
                - *123
                - *127
                - [*128, 5]
                - [*64, 6]
                - [*65, 7]
                reached: 1
                exchanges: &138 [*134, {slot: B, request: POST /renewed_only, status: 500, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<!doctype html>\n<html lang=en>\n<title>500 Internal Server Error</title>\n<h1>Internal Server Error</h1>\n<p>The server encountered an internal error and was unable to complete your request. Either the server is overloaded or there is an error in the application.</p>\n"}]
                endings: &139 {A: *21, B: *99}
                logs:
                  B: "[2027-01-01 19:21:53,741] ERROR in app: Exception on /renewed_only [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 155, in view\n    with lock():\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis_lock/__init__.py\", line 327, in __enter__\n    acquired = self.acquire(blocking=self.blocking)\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis_lock/__init__.py\", line 214, in acquire\n    if self._held:\n       ^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis_lock/__init__.py\", line 187, in _held\n    return self.id == self.get_owner_id()\n                      ^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis_lock/__init__.py\", line 200, in get_owner_id\n    owner_id = self._client.get(self._name)\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 3200, in get\n    return self.execute_command(\"GET\", name, keys=[name])\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 867, in execute_command\n    return self._execute_command(*args, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 889, in _execute_command\n    result = conn.retry.call_with_retry(\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 890, in <lambda>\n    lambda: self._send_command_parse_response(\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 819, in _send_command_parse_response\n    return self.parse_response(conn, command_name, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 935, in parse_response\n    response = connection.read_response()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/connection.py\", line 1437, in read_response\n    raise response\nredis.exceptions.ResponseError: REJECTED locklab_source_probe\n127.0.0.1 - - [01/Jan/2027 19:21:53] \"\e[35m\e[1mPOST /renewed_only HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831313.4083312, length: 0.6226456165313721}
                  changes:
                  - *22
                  - *23
                  - {table: *24, row: ["23", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *25
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *135
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 2998}]], [[{Expiring: 9894}], [{Expiring: 9882}]], [[{Expiring: 15987}], [{Expiring: 15985}]], [[{Expiring: 15911}], [{Expiring: 15904}]], [[{Expiring: 15895}], [{Expiring: 15888}]], [[{Expiring: 15880}], [{Expiring: 15876}]], [[{Expiring: 15864}], [Absent]]]
            has_references: false
          - trial: {plan: *117, conditions: &140 {keys: [[0, !bytes 'lock:shop:item']], expiring: [], is_real_time: false, denial: {key: 0, failure: Disconnect}}, is_replay: false}
            run:
              Ok:
                plan: *117
                fault: null
                steps:
                - *27
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock:shop:item YeP2q+UuS9LbTukvBkh\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes 'YeP2q+UuS9LbTukvBkhyKQwN', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *28
                - *29
                - {slot: B, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "YeP2q+UuS9LbTukvBkh\u2026"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, overlaps_job: false, follows_response: false}
                - *30
                - *31
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 YeP2q+UuS9LbTukvBkh\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes 'YeP2q+UuS9LbTukvBkhyKQwN', !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *136
                trace: *137
                reached: 1
                exchanges: *138
                endings: *139
                logs:
                  B: "[2027-01-01 19:21:54,481] ERROR in app: Exception on /renewed_only [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 155, in view\n    with lock():\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis_lock/__init__.py\", line 327, in __enter__\n    acquired = self.acquire(blocking=self.blocking)\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis_lock/__init__.py\", line 214, in acquire\n    if self._held:\n       ^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis_lock/__init__.py\", line 187, in _held\n    return self.id == self.get_owner_id()\n                      ^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis_lock/__init__.py\", line 200, in get_owner_id\n    owner_id = self._client.get(self._name)\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 3200, in get\n    return self.execute_command(\"GET\", name, keys=[name])\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 867, in execute_command\n    return self._execute_command(*args, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 889, in _execute_command\n    result = conn.retry.call_with_retry(\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 132, in call_with_retry\n    raise error\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 890, in <lambda>\n    lambda: self._send_command_parse_response(\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 819, in _send_command_parse_response\n    return self.parse_response(conn, command_name, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 935, in parse_response\n    response = connection.read_response()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/connection.py\", line 1407, in read_response\n    response = self._parser.read_response(\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/hiredis.py\", line 238, in read_response\n    self.read_from_socket(timeout=timeout)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/hiredis.py\", line 194, in read_from_socket\n    raise ConnectionError(SERVER_CLOSED_CONNECTION_ERROR)\nredis.exceptions.ConnectionError: Connection closed by server.\n127.0.0.1 - - [01/Jan/2027 19:21:54] \"\e[35m\e[1mPOST /renewed_only HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831314.128742, length: 0.612412691116333}
                  changes:
                  - *22
                  - *23
                  - {table: *24, row: ["24", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *25
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *140
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 2990}]], [[{Expiring: 9906}], [{Expiring: 9890}]], [[{Expiring: 15982}], [{Expiring: 15981}]], [[{Expiring: 15953}], [{Expiring: 15942}]], [[{Expiring: 15934}], [{Expiring: 15930}]], [[{Expiring: 15928}], [{Expiring: 15918}]], [[{Expiring: 15914}], [Absent]]]
            has_references: false
        sources:
          "0":
            was_tried: true
            traces: [[*16, [{file: redis_lock/__init__.py, line: 232, function: acquire, is_package: true}, {file: redis_lock/__init__.py, line: 327, function: "__enter__", is_package: true}, {file: shop.py, line: 155, function: view, is_package: false}]]]
            naming_table: []
          "5":
            was_tried: true
            traces: [[*17, [&142 {file: shop.py, line: 43, function: stock, is_package: false}, &143 {file: shop.py, line: 53, function: unguarded, is_package: false}, &141 {file: shop.py, line: 156, function: view, is_package: false}]], [*57, [&144 {file: shop.py, line: 57, function: unguarded, is_package: false}, *141]]]
            naming_table: [[3463327077, *142], [3463327077, *143], [3930722962, *144]]
        failure: null
  unchecked: []
  independent: []
  aborted: null
