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
    progress: {coverage: {run: [4, 0], missed: [0, 0], pending: [6, 11]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial: &48
      - plan: &27 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &28 {slot: A, statement: &2 {Redis: {name: GET, text: 'GET lock:shop:item', arguments: [!bytes 'lock:shop:item'], keys: [[GET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET lock:shop:item BxpTxinbBF+CAHTUq3J\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes 'BxpTxinbBF+CAHTUq3J8NSMY', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &29 {slot: A, statement: &3 {Sql: [[UPDATE items SET stock = stock - 1 WHERE id = $1 AND stock > 0, ["2"]]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &30 {slot: A, statement: &4 {Sql: [[INSERT INTO orders (item) VALUES ($1), ["2"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &31 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 BxpTxinbBF+CAHTUq3J\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes 'BxpTxinbBF+CAHTUq3J8NSMY', !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &32 {slot: B, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET lock:shop:item 3mmsBjSkBDISakhW7Xp\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes "3mmsBjSkBDISakhW7XpnkwzI", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &33 {slot: B, statement: *3, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &34 {slot: B, statement: *4, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &35 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 3mmsBjSkBDISakhW7Xp\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes "3mmsBjSkBDISakhW7XpnkwzI", !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &36 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
        trace: &37
        - &39 [{id: &15 {actor: A, label: 2009979442, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &41 [{id: &16 {actor: A, label: 1134561950, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &42 [{id: &17 {actor: A, label: 1729283829, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &43 [{id: &18 {actor: A, label: 2716631783, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &44 [{id: &19 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: &20 {actor: A, label: 505746626, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [{id: &9 {actor: B, label: 2009979442, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: &10 {actor: B, label: 1134561950, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: &11 {actor: B, label: 1729283829, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - [{id: &12 {actor: B, label: 2716631783, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        - [{id: &13 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 10]
        - [{id: &14 {actor: B, label: 505746626, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 11]
        reached: 0
        exchanges: &38 [&22 {slot: A, request: POST /renewed_guarded, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold'}, &21 {slot: B, request: POST /renewed_guarded, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold'}]
        endings: &23 {A: &5 {has_succeeded: true, exit: {Code: 0}, stdout: sold, stderr: ""}, B: *5}
        logs: {}
        state:
          clock: {start: 1798793172.1150136, length: 0.4457716941833496}
          changes:
          - &24
            table: &6 {name: items, columns: [&7 {name: id, is_key: true, data_type: "", is_generated: false}, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: fence, is_key: false, data_type: "", is_generated: false}], quoted: public.items, is_view: false}
            row: ["2", "3", "0"]
            count: 1
          - &25
            table: *6
            row: ["2", "5", "0"]
            count: -1
          - {table: &8 {name: orders, columns: [*7, {name: item, is_key: false, data_type: "", is_generated: false}], quoted: public.orders, is_view: false}, row: ["3", "2"], count: 1}
          - {table: *8, row: ["4", "2"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &26 [17473, 21689, 21918, 29983, 34389, 35137, 35831, 36559, 37179, 37331, 37379, 38075, 40513, 40597, 41863, 42191, 42511, 43075, 43227, 43555, 44271, 44415]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET lock:shop:item aN0iK2a7gPAKFIfpPCe\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes 'aN0iK2a7gPAKFIfpPCe/+d2Q', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *3, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 aN0iK2a7gPAKFIfpPCe\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes 'aN0iK2a7gPAKFIfpPCe/+d2Q', !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET lock:shop:item 4RBwSdLFEjRQHNPwvVv\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes "4RBwSdLFEjRQHNPwvVvo+Vow", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *3, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *4, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 4RBwSdLFEjRQHNPwvVv\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes "4RBwSdLFEjRQHNPwvVvo+Vow", !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: A}]
        trace:
        - [{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: *14, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [{id: *15, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: *16, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: *17, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - [{id: *18, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        - [{id: *19, position: 1, pauses_before: 0, is_uncontended: true}, 10]
        - [{id: *20, position: 1, pauses_before: 0, is_uncontended: true}, 11]
        reached: 0
        exchanges: [*21, *22]
        endings: *23
        logs: {}
        state:
          clock: {start: 1798793172.5878127, length: 0.4727628231048584}
          changes:
          - *24
          - *25
          - {table: *8, row: ["5", "2"], count: 1}
          - {table: *8, row: ["6", "2"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *26
          delay_queues: []
          has_unread_keys: false
      - plan: *27
        fault: null
        steps:
        - *28
        - {slot: A, statement: {Redis: {name: SET, text: "SET lock:shop:item wgTgy8vdqyyHMCStiQI\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes 'wgTgy8vdqyyHMCStiQIeh58o', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *29
        - *30
        - *31
        - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 wgTgy8vdqyyHMCStiQI\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes 'wgTgy8vdqyyHMCStiQIeh58o', !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *32
        - {slot: B, statement: {Redis: {name: SET, text: "SET lock:shop:item mwqCb7WdapzBPG7W8XB\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes 'mwqCb7WdapzBPG7W8XB5yOWK', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *33
        - *34
        - *35
        - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 mwqCb7WdapzBPG7W8XB\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes 'mwqCb7WdapzBPG7W8XB5yOWK', !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: *36
        trace: *37
        reached: 0
        exchanges: *38
        endings: *23
        logs: {}
        state:
          clock: {start: 1798793173.1331446, length: 0.47692322731018066}
          changes:
          - *24
          - *25
          - {table: *8, row: ["7", "2"], count: 1}
          - {table: *8, row: ["8", "2"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *26
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*16], swaps_workers: false}
            fault: null
            steps:
            - *28
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock:shop:item PNyH6srJUvK3hMf04Vf\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes 'PNyH6srJUvK3hMf04Vf3dadl', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock:shop:item nSEfLTrpAbCuSk0RdZC\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes 'nSEfLTrpAbCuSk0RdZCi92SW', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *3, preamble: [BEGIN], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *4, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: Done, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 nSEfLTrpAbCuSk0RdZC\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes 'nSEfLTrpAbCuSk0RdZCi92SW', !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *3, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *4, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 PNyH6srJUvK3hMf04Vf\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes 'PNyH6srJUvK3hMf04Vf3dadl', !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 1}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: A}]
            trace:
            - *39
            - [&45 {id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&46 {id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&65 {id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&66 {id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&67 {id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [&68 {id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [{id: *16, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&54 {id: *17, position: 0, pauses_before: 1, is_uncontended: true}, 8]
            - &70 [&55 {id: *18, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            - &71 [&56 {id: *19, position: 0, pauses_before: 1, is_uncontended: true}, 10]
            - &72 [&47 {id: *20, position: 0, pauses_before: 1, is_uncontended: true}, 11]
            reached: 1
            exchanges: *38
            endings: *23
            logs: {}
            state:
              clock: {start: 1798793173.772324, length: 0.45655274391174316}
              changes:
              - *24
              - *25
              - {table: *8, row: ["10", "2"], count: 1}
              - {table: *8, row: ["9", "2"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *26
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: &74 {order: [A, B], pauses: [*20], swaps_workers: false}
            fault: null
            steps:
            - *28
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock:shop:item YmGDegQhPFD/oLV24nt\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes 'YmGDegQhPFD/oLV24ntqDnOz', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *29
            - *30
            - *31
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 YmGDegQhPFD/oLV24nt\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes 'YmGDegQhPFD/oLV24ntqDnOz', !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "YmGDegQhPFD/oLV24nt\u2026"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: &40 {Redis: {name: SET, text: "SET lock:shop:item iu7EvCFeFf/7ezp+OP+\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes 'iu7EvCFeFf/7ezp+OP+sImzb', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - &51 {slot: B, statement: {Redis: {name: BLPOP, text: "BLPOP lock-signal:shop:it\u2026 3", arguments: [!bytes 'lock-signal:shop:item', [51]], keys: [[BLPOP, !bytes 'lock-signal:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "lock-signal:shop:it\u2026 1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *40, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *33
            - *34
            - *35
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 iu7EvCFeFf/7ezp+OP+\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes 'iu7EvCFeFf/7ezp+OP+sImzb', !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 6}, {Answered: 7}, {Waited: 8}, {Answered: 5}, {Answered: 8}, {Ended: A}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: B}]
            trace:
            - *39
            - *41
            - *42
            - *43
            - *44
            - &75 [*45, 6]
            - &76 [*46, 7]
            - [&53 {id: {actor: B, label: 341058631, occurrence: 0}, position: 1, pauses_before: 1, is_uncontended: false}, 8]
            - &77 [*47, 5]
            - &57 [{id: {actor: B, label: 1134561950, occurrence: 1}, position: 1, pauses_before: 1, is_uncontended: true}, 9]
            - &58 [{id: *11, position: 1, pauses_before: 1, is_uncontended: true}, 10]
            - &59 [&81 {id: *12, position: 1, pauses_before: 1, is_uncontended: true}, 11]
            - &60 [&82 {id: *13, position: 1, pauses_before: 1, is_uncontended: true}, 12]
            - &61 [&83 {id: *14, position: 1, pauses_before: 1, is_uncontended: true}, 13]
            reached: 1
            exchanges: *38
            endings: *23
            logs: {}
            state:
              clock: {start: 1798793174.3090744, length: 0.3385312557220459}
              changes:
              - *24
              - *25
              - {table: *8, row: ["11", "2"], count: 1}
              - {table: *8, row: ["12", "2"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *26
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
        serial: *48
        order_varies: false
        entries: []
      evidence:
        study:
          holder: A
          keys: [[0, !bytes 'lock:shop:item']]
          are_known: false
          runs:
          - trial: {plan: *27, conditions: &49 {keys: [[0, !bytes 'lock:shop:item']], expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *27
                fault: null
                steps:
                - *28
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock:shop:item B17bN4xJKf69bsSv0Xg\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes 'B17bN4xJKf69bsSv0Xg9y/10', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *29
                - *30
                - *31
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 B17bN4xJKf69bsSv0Xg\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes 'B17bN4xJKf69bsSv0Xg9y/10', !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *32
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock:shop:item rIvR0YnCf0a435cM4Eh\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes 'rIvR0YnCf0a435cM4Ehop6FL', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *33
                - *34
                - *35
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 rIvR0YnCf0a435cM4Eh\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes 'rIvR0YnCf0a435cM4Ehop6FL', !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *36
                trace: *37
                reached: 0
                exchanges: *38
                endings: *23
                logs: {}
                state:
                  clock: {start: 1798793175.41829, length: 0.15961837768554688}
                  changes:
                  - *24
                  - *25
                  - {table: *8, row: ["17", "2"], count: 1}
                  - {table: *8, row: ["18", "2"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *26
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *49
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 3000}]], [[{Expiring: 9974}], [{Expiring: 9967}]], [[{Expiring: 9962}], [{Expiring: 9957}]], [[{Expiring: 9955}], [{Expiring: 9951}]], [[{Expiring: 9946}], [Absent]], [[Absent], [Absent]], [[Absent], [{Expiring: 3000}]], [[{Expiring: 9986}], [{Expiring: 9981}]], [[{Expiring: 9980}], [{Expiring: 9978}]], &62 [[{Expiring: 9978}], [{Expiring: 9978}]], [[{Expiring: 9973}], [Absent]]]
            has_references: false
          - trial: {plan: &50 {order: [A, B], pauses: [*17], swaps_workers: false}, conditions: *49, is_replay: false}
            run:
              Ok:
                plan: *50
                fault: null
                steps:
                - *28
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock:shop:item 1nKSBtW9RN7IqzuSjiy\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes "1nKSBtW9RN7IqzuSjiynsEfw", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *29
                - {slot: B, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1nKSBtW9RN7IqzuSjiy\u2026"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: &52 {Redis: {name: SET, text: "SET lock:shop:item oECKla0gsLK8OPj7hjb\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes 'oECKla0gsLK8OPj7hjbfqxYd', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *51
                - *30
                - *31
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 1nKSBtW9RN7IqzuSjiy\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes "1nKSBtW9RN7IqzuSjiynsEfw", !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *52, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *33
                - *34
                - *35
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 oECKla0gsLK8OPj7hjb\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes 'oECKla0gsLK8OPj7hjbfqxYd', !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Waited: 5}, {Answered: 2}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 5}, {Ended: A}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: B}]
                trace:
                - *39
                - *41
                - &63 [*45, 3]
                - &64 [*46, 4]
                - [*53, 5]
                - &69 [*54, 2]
                - [*55, 6]
                - &85 [*56, 7]
                - [*47, 8]
                - *57
                - *58
                - *59
                - *60
                - *61
                reached: 1
                exchanges: *38
                endings: *23
                logs: {}
                state:
                  clock: {start: 1798793175.5869083, length: 0.19573235511779785}
                  changes:
                  - *24
                  - *25
                  - {table: *8, row: ["19", "2"], count: 1}
                  - {table: *8, row: ["20", "2"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *26
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *49
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 2999}]], [[{Expiring: 9974}], [{Expiring: 9974}]], [[{Expiring: 9973}], [{Expiring: 9973}]], [[{Expiring: 9972}], [{Expiring: 9972}]], [[{Expiring: 9959}], [{Expiring: 9950}]], [[{Expiring: 9942}], [{Expiring: 9937}]], [[{Expiring: 9910}], [{Expiring: 9906}]], [[{Expiring: 9895}], [Absent]], [[Absent], [{Expiring: 2999}]], [[{Expiring: 9987}], [{Expiring: 9981}]], [[{Expiring: 9980}], [{Expiring: 9979}]], *62, [[{Expiring: 9972}], [Absent]]]
            has_references: false
          - trial: {plan: *50, conditions: &73 {keys: [[0, !bytes 'lock:shop:item']], expiring: [0], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *50
                fault: null
                steps:
                - *28
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock:shop:item nh5nbGymYKso+TNJ/ME\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes 'nh5nbGymYKso+TNJ/MElNpOS', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *29
                - *32
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock:shop:item ffkg4PNYUOUQMHjSo2a\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes 'ffkg4PNYUOUQMHjSo2aKqBpA', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *33
                - *34
                - *35
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 ffkg4PNYUOUQMHjSo2a\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes 'ffkg4PNYUOUQMHjSo2aKqBpA', !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *30
                - *31
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 nh5nbGymYKso+TNJ/ME\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes 'nh5nbGymYKso+TNJ/MElNpOS', !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {LockExpired: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}, {Answered: 2}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: A}]
                trace:
                - *39
                - *41
                - *63
                - *64
                - [*65, 5]
                - [*66, 6]
                - [*67, 7]
                - [*68, 8]
                - *69
                - *70
                - *71
                - *72
                reached: 1
                exchanges: &78 [{slot: A, request: POST /renewed_guarded, status: 500, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<!doctype html>\n<html lang=en>\n<title>500 Internal Server Error</title>\n<h1>Internal Server Error</h1>\n<p>The server encountered an internal error and was unable to complete your request. Either the server is overloaded or there is an error in the application.</p>\n"}, *21]
                endings: &79 {A: {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 500\n"}, B: *5}
                logs:
                  A: "[2027-01-01 08:46:16,018] ERROR in app: Exception on /renewed_guarded [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/locks/shop.py\", line 155, in view\n    with lock():\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis_lock/__init__.py\", line 335, in __exit__\n    self.release()\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis_lock/__init__.py\", line 352, in release\n    raise NotAcquired(f'Lock({self._name}) is not acquired or it already expired.')\nredis_lock.NotAcquired: Lock(lock:shop:item) is not acquired or it already expired.\n127.0.0.1 - - [01/Jan/2027 08:46:16] \"\e[35m\e[1mPOST /renewed_guarded HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798793175.8086917, length: 0.3784055709838867}
                  changes:
                  - *24
                  - *25
                  - {table: *8, row: ["21", "2"], count: 1}
                  - {table: *8, row: ["22", "2"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *26
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *73
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 3000}]], [[Absent], [Absent]], [[Absent], [{Expiring: 2999}]], [[{Expiring: 9987}], [{Expiring: 9982}]], [[{Expiring: 9981}], [{Expiring: 9980}]], [[{Expiring: 9979}], [{Expiring: 9979}]], [[{Expiring: 9973}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: *74, conditions: *73, is_replay: false}
            run:
              Ok:
                plan: *74
                fault: null
                steps:
                - *28
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock:shop:item +BhY5KynPJg2Ont6wmz\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes "+BhY5KynPJg2Ont6wmzBImTz", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *29
                - *30
                - *31
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 +BhY5KynPJg2Ont6wmz\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes "+BhY5KynPJg2Ont6wmzBImTz", !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *32
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock:shop:item fvsPNqTESUE753DzbvF\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes 'fvsPNqTESUE753DzbvFFvrLM', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *33
                - *34
                - *35
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 fvsPNqTESUE753DzbvF\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes 'fvsPNqTESUE753DzbvFFvrLM', !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {LockExpired: A}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}, {Answered: 5}, {Ended: A}]
                trace:
                - *39
                - *41
                - *42
                - *43
                - *44
                - *75
                - *76
                - &91 [*65, 8]
                - &92 [*66, 9]
                - &93 [*67, 10]
                - [*68, 11]
                - *77
                reached: 1
                exchanges: *78
                endings: *79
                logs:
                  A: "[2027-01-01 08:46:16,414] ERROR in app: Exception on /renewed_guarded [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/locks/shop.py\", line 155, in view\n    with lock():\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis_lock/__init__.py\", line 335, in __exit__\n    self.release()\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis_lock/__init__.py\", line 352, in release\n    raise NotAcquired(f'Lock({self._name}) is not acquired or it already expired.')\nredis_lock.NotAcquired: Lock(lock:shop:item) is not acquired or it already expired.\n127.0.0.1 - - [01/Jan/2027 08:46:16] \"\e[35m\e[1mPOST /renewed_guarded HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798793176.1985788, length: 0.3822052478790283}
                  changes:
                  - *24
                  - *25
                  - {table: *8, row: ["23", "2"], count: 1}
                  - {table: *8, row: ["24", "2"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *26
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *73
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 3000}]], &97 [[{Expiring: 9975}], [{Expiring: 9967}]], [[{Expiring: 9966}], [{Expiring: 9964}]], [[{Expiring: 9960}], [{Expiring: 9958}]], [[Absent], [Absent]], [[Absent], [{Expiring: 3000}]], [[{Expiring: 9966}], [{Expiring: 9957}]], [[{Expiring: 9954}], [{Expiring: 9952}]], [[{Expiring: 9951}], [{Expiring: 9949}]], [[{Expiring: 9939}], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &80 {order: [A, B], pauses: [*19], swaps_workers: false}, conditions: *73, is_replay: false}
            run:
              Ok:
                plan: *80
                fault: null
                steps:
                - *28
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock:shop:item xiFCb9KcdRXKzMr+2k7\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes 'xiFCb9KcdRXKzMr+2k7B5MAj', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *29
                - *30
                - *31
                - *32
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock:shop:item IwE4hyPjdrLtMyAv24Q\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes 'IwE4hyPjdrLtMyAv24Q8d6aA', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *33
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 xiFCb9KcdRXKzMr+2k7\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes 'xiFCb9KcdRXKzMr+2k7B5MAj', !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *34
                - *35
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 IwE4hyPjdrLtMyAv24Q\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes 'IwE4hyPjdrLtMyAv24Q8d6aA', !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {LockExpired: A}, {Answered: 5}, {Answered: 6}, {Waited: 7}, {Answered: 4}, {Answered: 7}, {Answered: 8}, {Ended: A}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
                trace:
                - *39
                - *41
                - *42
                - *43
                - [*45, 5]
                - [*46, 6]
                - [*65, 7]
                - [*56, 4]
                - &86 [{id: *20, position: 0, pauses_before: 1, is_uncontended: false}, 8]
                - &87 [*81, 9]
                - &88 [*82, 10]
                - &89 [*83, 11]
                reached: 1
                exchanges: *78
                endings: *79
                logs:
                  A: "[2027-01-01 08:46:16,766] ERROR in app: Exception on /renewed_guarded [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/locks/shop.py\", line 155, in view\n    with lock():\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis_lock/__init__.py\", line 335, in __exit__\n    self.release()\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis_lock/__init__.py\", line 352, in release\n    raise NotAcquired(f'Lock({self._name}) is not acquired or it already expired.')\nredis_lock.NotAcquired: Lock(lock:shop:item) is not acquired or it already expired.\n127.0.0.1 - - [01/Jan/2027 08:46:16] \"\e[35m\e[1mPOST /renewed_guarded HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798793176.5973587, length: 0.3559298515319824}
                  changes:
                  - *24
                  - *25
                  - {table: *8, row: ["25", "2"], count: 1}
                  - {table: *8, row: ["26", "2"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *26
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *73
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 3000}]], [[{Expiring: 9974}], [{Expiring: 9966}]], [[{Expiring: 9964}], [{Expiring: 9960}]], [[Absent], [Absent]], [[Absent], [{Expiring: 3000}]], [[{Expiring: 9976}], [{Expiring: 9971}]], [[{Expiring: 9960}], [{Expiring: 9952}]], [[{Expiring: 9946}], [{Expiring: 9946}]], [[{Expiring: 9936}], [{Expiring: 9930}]], [[{Expiring: 9930}], [{Expiring: 9929}]], [[{Expiring: 9924}], [Absent]]]
            has_references: false
          - trial: {plan: &84 {order: [A, B], pauses: [*18], swaps_workers: false}, conditions: *73, is_replay: false}
            run:
              Ok:
                plan: *84
                fault: null
                steps:
                - *28
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock:shop:item Mdj2HTVCLQpOpz+Ef1r\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes 'Mdj2HTVCLQpOpz+Ef1rIPW+k', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *29
                - *30
                - *32
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock:shop:item /WAhwK0fjGhGGNbL8BQ\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes "/WAhwK0fjGhGGNbL8BQWkRp1", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *33
                - *31
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 Mdj2HTVCLQpOpz+Ef1r\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes 'Mdj2HTVCLQpOpz+Ef1rIPW+k', !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *34
                - *35
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 /WAhwK0fjGhGGNbL8BQ\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes "/WAhwK0fjGhGGNbL8BQWkRp1", !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {LockExpired: A}, {Answered: 4}, {Answered: 5}, {Waited: 6}, {Answered: 3}, {Answered: 7}, {Answered: 6}, {Answered: 8}, {Ended: A}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
                trace:
                - *39
                - *41
                - *42
                - [*45, 4]
                - [*46, 5]
                - [*65, 6]
                - [*55, 3]
                - *85
                - *86
                - *87
                - *88
                - *89
                reached: 1
                exchanges: *78
                endings: *79
                logs:
                  A: "[2027-01-01 08:46:17,348] ERROR in app: Exception on /renewed_guarded [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/locks/shop.py\", line 155, in view\n    with lock():\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis_lock/__init__.py\", line 335, in __exit__\n    self.release()\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis_lock/__init__.py\", line 352, in release\n    raise NotAcquired(f'Lock({self._name}) is not acquired or it already expired.')\nredis_lock.NotAcquired: Lock(lock:shop:item) is not acquired or it already expired.\n127.0.0.1 - - [01/Jan/2027 08:46:17] \"\e[35m\e[1mPOST /renewed_guarded HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798793176.9999077, length: 0.5643618106842041}
                  changes:
                  - *24
                  - *25
                  - {table: *8, row: ["27", "2"], count: 1}
                  - {table: *8, row: ["28", "2"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *26
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *73
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 2988}]], [[{Expiring: 9957}], [{Expiring: 9939}]], [[Absent], [Absent]], [[Absent], [{Expiring: 2993}]], [[{Expiring: 9949}], [{Expiring: 9942}]], [[{Expiring: 9919}], [{Expiring: 9905}]], [[{Expiring: 9893}], [{Expiring: 9879}]], [[{Expiring: 9871}], [{Expiring: 9866}]], [[{Expiring: 9849}], [{Expiring: 9847}]], [[{Expiring: 9843}], [{Expiring: 9842}]], [[{Expiring: 9827}], [Absent]]]
            has_references: false
          - trial: {plan: &90 {order: [A, B], pauses: [*20, *14], swaps_workers: false}, conditions: *73, is_replay: false}
            run:
              Ok:
                plan: *90
                fault: null
                steps:
                - *28
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock:shop:item OXKi0x0efvEZg4XsJnA\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes 'OXKi0x0efvEZg4XsJnA50W5a', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *29
                - *30
                - *31
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 OXKi0x0efvEZg4XsJnA\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes 'OXKi0x0efvEZg4XsJnA50W5a', !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *32
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock:shop:item +rByiDSJ4NsFbdS0KTJ\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes "+rByiDSJ4NsFbdS0KTJlwUMs", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *33
                - *34
                - *35
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 +rByiDSJ4NsFbdS0KTJ\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes "+rByiDSJ4NsFbdS0KTJlwUMs", !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {LockExpired: A}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Paused: 11}, {Answered: 5}, {Ended: A}, {Answered: 11}, {Ended: B}]
                trace:
                - *39
                - *41
                - *42
                - *43
                - *44
                - *75
                - *76
                - *91
                - *92
                - *93
                - &95 [{id: *20, position: 0, pauses_before: 2, is_uncontended: false}, 5]
                - &96 [{id: *14, position: 1, pauses_before: 2, is_uncontended: true}, 11]
                reached: 2
                exchanges: *78
                endings: *79
                logs:
                  A: "[2027-01-01 08:46:17,816] ERROR in app: Exception on /renewed_guarded [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/locks/shop.py\", line 155, in view\n    with lock():\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis_lock/__init__.py\", line 335, in __exit__\n    self.release()\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis_lock/__init__.py\", line 352, in release\n    raise NotAcquired(f'Lock({self._name}) is not acquired or it already expired.')\nredis_lock.NotAcquired: Lock(lock:shop:item) is not acquired or it already expired.\n127.0.0.1 - - [01/Jan/2027 08:46:17] \"\e[35m\e[1mPOST /renewed_guarded HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798793177.611658, length: 0.3910813331604004}
                  changes:
                  - *24
                  - *25
                  - {table: *8, row: ["29", "2"], count: 1}
                  - {table: *8, row: ["30", "2"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *26
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *73
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 3000}]], [[{Expiring: 9986}], [{Expiring: 9974}]], [[{Expiring: 9973}], [{Expiring: 9967}]], [[{Expiring: 9962}], [{Expiring: 9961}]], [[Absent], [Absent]], [[Absent], [{Expiring: 2996}]], [[{Expiring: 9971}], [{Expiring: 9966}]], [[{Expiring: 9964}], [{Expiring: 9963}]], [[{Expiring: 9962}], [{Expiring: 9962}]], [[{Expiring: 9951}], [{Expiring: 9950}]], [[{Expiring: 9924}], [Absent]]]
            has_references: false
          - trial: {plan: &94 {order: [A, B], pauses: [*20, *11], swaps_workers: false}, conditions: *73, is_replay: false}
            run:
              Ok:
                plan: *94
                fault: null
                steps:
                - *28
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock:shop:item OK+Rl6VinbpupDd05JK\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes 'OK+Rl6VinbpupDd05JKI5hC3', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *29
                - *30
                - *31
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 OK+Rl6VinbpupDd05JK\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes 'OK+Rl6VinbpupDd05JKI5hC3', !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *32
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock:shop:item c9Ms9rR+uZIqeQAxCIJ\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes 'c9Ms9rR+uZIqeQAxCIJ05Mcl', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *33
                - *34
                - *35
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 c9Ms9rR+uZIqeQAxCIJ\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes 'c9Ms9rR+uZIqeQAxCIJ05Mcl', !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {LockExpired: A}, {Answered: 6}, {Answered: 7}, {Paused: 8}, {Answered: 5}, {Ended: A}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
                trace:
                - *39
                - *41
                - *42
                - *43
                - *44
                - *75
                - *76
                - *95
                - [{id: *11, position: 1, pauses_before: 2, is_uncontended: true}, 8]
                - [{id: *12, position: 1, pauses_before: 2, is_uncontended: true}, 9]
                - [{id: *13, position: 1, pauses_before: 2, is_uncontended: true}, 10]
                - *96
                reached: 2
                exchanges: *78
                endings: *79
                logs:
                  A: "[2027-01-01 08:46:18,298] ERROR in app: Exception on /renewed_guarded [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/locks/shop.py\", line 155, in view\n    with lock():\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis_lock/__init__.py\", line 335, in __exit__\n    self.release()\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis_lock/__init__.py\", line 352, in release\n    raise NotAcquired(f'Lock({self._name}) is not acquired or it already expired.')\nredis_lock.NotAcquired: Lock(lock:shop:item) is not acquired or it already expired.\n127.0.0.1 - - [01/Jan/2027 08:46:18] \"\e[35m\e[1mPOST /renewed_guarded HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798793178.0519283, length: 0.48961591720581055}
                  changes:
                  - *24
                  - *25
                  - {table: *8, row: ["31", "2"], count: 1}
                  - {table: *8, row: ["32", "2"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *26
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *73
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 2999}]], *97, [[{Expiring: 9961}], [{Expiring: 9949}]], [[{Expiring: 9945}], [{Expiring: 9943}]], [[Absent], [Absent]], [[Absent], [{Expiring: 2997}]], [[{Expiring: 9958}], [{Expiring: 9951}]], [[{Expiring: 9926}], [{Expiring: 9915}]], [[{Expiring: 9913}], [{Expiring: 9908}]], [[{Expiring: 9895}], [{Expiring: 9891}]], [[{Expiring: 9878}], [Absent]]]
            has_references: false
        sources:
          "0":
            was_tried: true
            traces: [[*16, [{file: redis_lock/__init__.py, line: 232, function: acquire, is_package: true}, {file: redis_lock/__init__.py, line: 327, function: "__enter__", is_package: true}, {file: shop.py, line: 155, function: view, is_package: false}]]]
            naming_table: []
        failure: null
  unchecked: []
  independent: []
  aborted: null
