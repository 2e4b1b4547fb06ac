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
        - {slot: A, statement: {Redis: {name: SET, text: "SET lock:shop:item 9aWGqvmoNSFogvgbXQ8\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes "9aWGqvmoNSFogvgbXQ8ajTCF", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &29 {slot: A, statement: &3 {Sql: [[UPDATE items SET stock = stock - 1 WHERE id = $1 AND stock > 0, ["2"]]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &30 {slot: A, statement: &4 {Sql: [[INSERT INTO orders (item) VALUES ($1), ["2"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &31 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 9aWGqvmoNSFogvgbXQ8\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes "9aWGqvmoNSFogvgbXQ8ajTCF", !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &32 {slot: B, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET lock:shop:item ObeXMaQS9o4gnz2RHnr\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes 'ObeXMaQS9o4gnz2RHnr4mlPJ', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &33 {slot: B, statement: *3, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &34 {slot: B, statement: *4, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &35 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 ObeXMaQS9o4gnz2RHnr\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes 'ObeXMaQS9o4gnz2RHnr4mlPJ', !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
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
          clock: {start: 1798831308.7010593, length: 0.43651580810546875}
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
          ports: &26 [17186, 20253, 20566, 29244, 32853, 33257, 34767, 36701, 36703, 36749, 38057, 38389, 38631, 39687, 40071, 43711, 43851, 44333, 44363, 44763, 46327, 46713]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET lock:shop:item myw6kuEIrYGWV9ZkPTg\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes 'myw6kuEIrYGWV9ZkPTgQLwlx', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *3, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 myw6kuEIrYGWV9ZkPTg\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes 'myw6kuEIrYGWV9ZkPTgQLwlx', !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET lock:shop:item 0WOJ8XhnmrhiWBnsHe6\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes "0WOJ8XhnmrhiWBnsHe6EGj83", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *3, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *4, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 0WOJ8XhnmrhiWBnsHe6\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes "0WOJ8XhnmrhiWBnsHe6EGj83", !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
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
          clock: {start: 1798831309.1805034, length: 0.3953056335449219}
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
        - {slot: A, statement: {Redis: {name: SET, text: "SET lock:shop:item ht4jQn8PX9bamSGq50w\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes 'ht4jQn8PX9bamSGq50wjb1g2', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *29
        - *30
        - *31
        - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 ht4jQn8PX9bamSGq50w\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes 'ht4jQn8PX9bamSGq50wjb1g2', !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *32
        - {slot: B, statement: {Redis: {name: SET, text: "SET lock:shop:item 7lOY2xmWavQiyzlymQX\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes "7lOY2xmWavQiyzlymQX3aqhK", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *33
        - *34
        - *35
        - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 7lOY2xmWavQiyzlymQX\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes "7lOY2xmWavQiyzlymQX3aqhK", !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: *36
        trace: *37
        reached: 0
        exchanges: *38
        endings: *23
        logs: {}
        state:
          clock: {start: 1798831309.6433253, length: 0.5707356929779053}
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
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock:shop:item Nb4mksssQ8TeO6Uds/Q\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes 'Nb4mksssQ8TeO6Uds/QnD6rv', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock:shop:item AVWvVkR8+LO3cLenUK4\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes 'AVWvVkR8+LO3cLenUK4PhEgT', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *3, preamble: [BEGIN], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *4, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: Done, transaction: 1, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 AVWvVkR8+LO3cLenUK4\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes 'AVWvVkR8+LO3cLenUK4PhEgT', !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *3, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *4, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 Nb4mksssQ8TeO6Uds/Q\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes 'Nb4mksssQ8TeO6Uds/QnD6rv', !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 1}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: A}]
            trace:
            - *39
            - [&45 {id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&46 {id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&64 {id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&65 {id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&66 {id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [&67 {id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [{id: *16, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&54 {id: *17, position: 0, pauses_before: 1, is_uncontended: true}, 8]
            - &69 [&55 {id: *18, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            - &70 [&56 {id: *19, position: 0, pauses_before: 1, is_uncontended: true}, 10]
            - &71 [&47 {id: *20, position: 0, pauses_before: 1, is_uncontended: true}, 11]
            reached: 1
            exchanges: *38
            endings: *23
            logs: {}
            state:
              clock: {start: 1798831310.4771354, length: 0.7263920307159424}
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
            plan: &78 {order: [A, B], pauses: [*20], swaps_workers: false}
            fault: null
            steps:
            - *28
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock:shop:item W3H9b2Yg7MBPO3vUvgk\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes 'W3H9b2Yg7MBPO3vUvgks6I0E', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *29
            - *30
            - *31
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 W3H9b2Yg7MBPO3vUvgk\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes 'W3H9b2Yg7MBPO3vUvgks6I0E', !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "W3H9b2Yg7MBPO3vUvgk\u2026"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: &40 {Redis: {name: SET, text: "SET lock:shop:item du7pBPBwbPFzD7JvSW3\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes 'du7pBPBwbPFzD7JvSW3Ne0+5', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - &51 {slot: B, statement: &96 {Redis: {name: BLPOP, text: "BLPOP lock-signal:shop:it\u2026 3", arguments: [!bytes 'lock-signal:shop:item', [51]], keys: [[BLPOP, !bytes 'lock-signal:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "lock-signal:shop:it\u2026 1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *40, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *33
            - *34
            - *35
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 du7pBPBwbPFzD7JvSW3\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes 'du7pBPBwbPFzD7JvSW3Ne0+5', !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 6}, {Answered: 7}, {Waited: 8}, {Answered: 5}, {Answered: 8}, {Ended: A}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: B}]
            trace:
            - *39
            - *41
            - *42
            - *43
            - *44
            - &74 [*45, 6]
            - &75 [*46, 7]
            - [&53 {id: {actor: B, label: 341058631, occurrence: 0}, position: 1, pauses_before: 1, is_uncontended: false}, 8]
            - &79 [*47, 5]
            - &57 [{id: &102 {actor: B, label: 1134561950, occurrence: 1}, position: 1, pauses_before: 1, is_uncontended: true}, 9]
            - &58 [&104 {id: *11, position: 1, pauses_before: 1, is_uncontended: true}, 10]
            - &59 [&81 {id: *12, position: 1, pauses_before: 1, is_uncontended: true}, 11]
            - &60 [&82 {id: *13, position: 1, pauses_before: 1, is_uncontended: true}, 12]
            - &61 [&83 {id: *14, position: 1, pauses_before: 1, is_uncontended: true}, 13]
            reached: 1
            exchanges: *38
            endings: *23
            logs: {}
            state:
              clock: {start: 1798831311.2779825, length: 0.44917917251586914}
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
          denied: [0]
          runs:
          - trial: {plan: *27, conditions: &49 {keys: [[0, !bytes 'lock:shop:item']], expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *27
                fault: null
                steps:
                - *28
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock:shop:item udc47FBmcDe8920ST08\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes 'udc47FBmcDe8920ST08YvA56', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *29
                - *30
                - *31
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 udc47FBmcDe8920ST08\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes 'udc47FBmcDe8920ST08YvA56', !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *32
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock:shop:item JRoRjpYr7O4ODVlQ9/a\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes 'JRoRjpYr7O4ODVlQ9/ay4wiO', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *33
                - *34
                - *35
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 JRoRjpYr7O4ODVlQ9/a\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes 'JRoRjpYr7O4ODVlQ9/ay4wiO', !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *36
                trace: *37
                reached: 0
                exchanges: *38
                endings: *23
                logs: {}
                state:
                  clock: {start: 1798831313.079212, length: 0.509291410446167}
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
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 2997}]], [[{Expiring: 9934}], [{Expiring: 9925}]], [[{Expiring: 9920}], [{Expiring: 9917}]], [[{Expiring: 9903}], [{Expiring: 9890}]], [[{Expiring: 9878}], [Absent]], [[Absent], [Absent]], [[Absent], [{Expiring: 2994}]], [[{Expiring: 9950}], [{Expiring: 9935}]], [[{Expiring: 9921}], [{Expiring: 9909}]], [[{Expiring: 9898}], [{Expiring: 9897}]], [[{Expiring: 9884}], [Absent]]]
            has_references: false
          - trial: {plan: &50 {order: [A, B], pauses: [*17], swaps_workers: false}, conditions: *49, is_replay: false}
            run:
              Ok:
                plan: *50
                fault: null
                steps:
                - *28
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock:shop:item UTlx/J9JFN/hPz8QBxV\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes 'UTlx/J9JFN/hPz8QBxVlMSPU', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *29
                - {slot: B, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "UTlx/J9JFN/hPz8QBxV\u2026"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: &52 {Redis: {name: SET, text: "SET lock:shop:item vMQWKqKBzoS1znSRI/h\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes 'vMQWKqKBzoS1znSRI/huRtMP', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *51
                - *30
                - *31
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 UTlx/J9JFN/hPz8QBxV\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes 'UTlx/J9JFN/hPz8QBxVlMSPU', !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *52, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *33
                - *34
                - *35
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 vMQWKqKBzoS1znSRI/h\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes 'vMQWKqKBzoS1znSRI/huRtMP', !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Waited: 5}, {Answered: 2}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 5}, {Ended: A}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: B}]
                trace:
                - *39
                - *41
                - &62 [*45, 3]
                - &63 [*46, 4]
                - &101 [*53, 5]
                - &68 [*54, 2]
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
                  clock: {start: 1798831313.6501667, length: 0.5634050369262695}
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
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 2980}]], [[{Expiring: 9930}], [{Expiring: 9929}]], [[{Expiring: 9926}], [{Expiring: 9920}]], [[{Expiring: 9919}], [{Expiring: 9909}]], [[{Expiring: 9870}], [{Expiring: 9846}]], [[{Expiring: 9821}], [{Expiring: 9812}]], [[{Expiring: 9797}], [{Expiring: 9790}]], [[{Expiring: 9769}], [Absent]], [[Absent], [{Expiring: 2999}]], [[{Expiring: 9914}], [{Expiring: 9903}]], [[{Expiring: 9897}], [{Expiring: 9896}]], [[{Expiring: 9883}], [{Expiring: 9876}]], [[{Expiring: 9854}], [Absent]]]
            has_references: false
          - trial: {plan: *50, conditions: &72 {keys: [[0, !bytes 'lock:shop:item']], expiring: [0], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *50
                fault: null
                steps:
                - *28
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock:shop:item 8nS/LTZt4Si8KkLVi8M\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes "8nS/LTZt4Si8KkLVi8MCGnMj", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *29
                - *32
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock:shop:item 0LGkPNIe/NV7HNbzk94\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes "0LGkPNIe/NV7HNbzk94niUbZ", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *33
                - *34
                - *35
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 0LGkPNIe/NV7HNbzk94\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes "0LGkPNIe/NV7HNbzk94niUbZ", !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *30
                - *31
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 8nS/LTZt4Si8KkLVi8M\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes "8nS/LTZt4Si8KkLVi8MCGnMj", !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {LockExpired: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}, {Answered: 2}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: A}]
                trace:
                - *39
                - *41
                - *62
                - *63
                - [*64, 5]
                - [*65, 6]
                - [*66, 7]
                - [*67, 8]
                - *68
                - *69
                - *70
                - *71
                reached: 1
                exchanges: &76 [{slot: A, request: POST /renewed_guarded, status: 500, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<!doctype html>\n<html lang=en>\n<title>500 Internal Server Error</title>\n<h1>Internal Server Error</h1>\n<p>The server encountered an internal error and was unable to complete your request. Either the server is overloaded or there is an error in the application.</p>\n"}, *21]
                endings: &77 {A: &106 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 500\n"}, B: *5}
                logs:
                  A: "[2027-01-01 19:21:54,670] ERROR in app: Exception on /renewed_guarded [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 155, in view\n    with lock():\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis_lock/__init__.py\", line 335, in __exit__\n    self.release()\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis_lock/__init__.py\", line 352, in release\n    raise NotAcquired(f'Lock({self._name}) is not acquired or it already expired.')\nredis_lock.NotAcquired: Lock(lock:shop:item) is not acquired or it already expired.\n127.0.0.1 - - [01/Jan/2027 19:21:54] \"\e[35m\e[1mPOST /renewed_guarded HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831314.270374, length: 0.5823373794555664}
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
                  conditions: *72
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 3000}]], [[Absent], [Absent]], [[Absent], [{Expiring: 3000}]], [[{Expiring: 9932}], [{Expiring: 9921}]], [[{Expiring: 9913}], [{Expiring: 9908}]], [[{Expiring: 9898}], [{Expiring: 9889}]], [[{Expiring: 9879}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &73 {order: [A, B], pauses: [*20, *11], swaps_workers: false}, conditions: *72, is_replay: false}
            run:
              Ok:
                plan: *73
                fault: null
                steps:
                - *28
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock:shop:item Oc2D9fObe6mFhg3b4l+\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes 'Oc2D9fObe6mFhg3b4l+L6Axe', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *29
                - *30
                - *31
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 Oc2D9fObe6mFhg3b4l+\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes 'Oc2D9fObe6mFhg3b4l+L6Axe', !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *32
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock:shop:item 2VvpOIAraimZI1a/M54\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes "2VvpOIAraimZI1a/M54G0/9w", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *33
                - *34
                - *35
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 2VvpOIAraimZI1a/M54\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes "2VvpOIAraimZI1a/M54G0/9w", !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {LockExpired: A}, {Answered: 6}, {Answered: 7}, {Paused: 8}, {Answered: 5}, {Ended: A}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
                trace:
                - *39
                - *41
                - *42
                - *43
                - *44
                - *74
                - *75
                - &94 [{id: *20, position: 0, pauses_before: 2, is_uncontended: false}, 5]
                - [{id: *11, position: 1, pauses_before: 2, is_uncontended: true}, 8]
                - [{id: *12, position: 1, pauses_before: 2, is_uncontended: true}, 9]
                - [{id: *13, position: 1, pauses_before: 2, is_uncontended: true}, 10]
                - &95 [{id: *14, position: 1, pauses_before: 2, is_uncontended: true}, 11]
                reached: 2
                exchanges: *76
                endings: *77
                logs:
                  A: "[2027-01-01 19:21:55,491] ERROR in app: Exception on /renewed_guarded [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 155, in view\n    with lock():\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis_lock/__init__.py\", line 335, in __exit__\n    self.release()\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis_lock/__init__.py\", line 352, in release\n    raise NotAcquired(f'Lock({self._name}) is not acquired or it already expired.')\nredis_lock.NotAcquired: Lock(lock:shop:item) is not acquired or it already expired.\n127.0.0.1 - - [01/Jan/2027 19:21:55] \"\e[35m\e[1mPOST /renewed_guarded HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831314.9097323, length: 0.9350602626800537}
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
                  conditions: *72
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 2996}]], [[{Expiring: 9917}], [{Expiring: 9885}]], [[{Expiring: 9863}], [{Expiring: 9859}]], [[{Expiring: 9850}], [{Expiring: 9842}]], [[Absent], [Absent]], [[Absent], [{Expiring: 2978}]], [[{Expiring: 9879}], [{Expiring: 9872}]], [[{Expiring: 9824}], [{Expiring: 9798}]], [[{Expiring: 9793}], [{Expiring: 9772}]], [[{Expiring: 9762}], [{Expiring: 9759}]], [[{Expiring: 9735}], [Absent]]]
            has_references: false
          - trial: {plan: *78, conditions: *72, is_replay: false}
            run:
              Ok:
                plan: *78
                fault: null
                steps:
                - *28
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock:shop:item HYcXpY4OlNYfdqbGKkx\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes 'HYcXpY4OlNYfdqbGKkxVjGIE', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *29
                - *30
                - *31
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 HYcXpY4OlNYfdqbGKkx\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes 'HYcXpY4OlNYfdqbGKkxVjGIE', !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *32
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock:shop:item ddEiXnCLXMP5qLpNU/+\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes 'ddEiXnCLXMP5qLpNU/+5r7zb', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *33
                - *34
                - *35
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 ddEiXnCLXMP5qLpNU/+\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes 'ddEiXnCLXMP5qLpNU/+5r7zb', !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {LockExpired: A}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}, {Answered: 5}, {Ended: A}]
                trace:
                - *39
                - *41
                - *42
                - *43
                - *44
                - *74
                - *75
                - &91 [*64, 8]
                - &92 [*65, 9]
                - &93 [*66, 10]
                - [*67, 11]
                - *79
                reached: 1
                exchanges: *76
                endings: *77
                logs:
                  A: "[2027-01-01 19:21:56,250] ERROR in app: Exception on /renewed_guarded [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 155, in view\n    with lock():\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis_lock/__init__.py\", line 335, in __exit__\n    self.release()\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis_lock/__init__.py\", line 352, in release\n    raise NotAcquired(f'Lock({self._name}) is not acquired or it already expired.')\nredis_lock.NotAcquired: Lock(lock:shop:item) is not acquired or it already expired.\n127.0.0.1 - - [01/Jan/2027 19:21:56] \"\e[35m\e[1mPOST /renewed_guarded HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831315.9204736, length: 0.5033528804779053}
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
                  conditions: *72
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 2999}]], [[{Expiring: 9911}], [{Expiring: 9902}]], [[{Expiring: 9901}], [{Expiring: 9899}]], [[{Expiring: 9896}], [{Expiring: 9895}]], [[Absent], [Absent]], [[Absent], [{Expiring: 2999}]], [[{Expiring: 9971}], [{Expiring: 9963}]], [[{Expiring: 9962}], [{Expiring: 9959}]], [[{Expiring: 9956}], [{Expiring: 9956}]], [[{Expiring: 9948}], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &80 {order: [A, B], pauses: [*19], swaps_workers: false}, conditions: *72, is_replay: false}
            run:
              Ok:
                plan: *80
                fault: null
                steps:
                - *28
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock:shop:item zz35BNfupZUMo+6Tgfc\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes 'zz35BNfupZUMo+6Tgfci+bgL', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *29
                - *30
                - *31
                - *32
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock:shop:item m/zQMgB+fnnJkB7ajno\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes 'm/zQMgB+fnnJkB7ajno+7Gnu', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *33
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 zz35BNfupZUMo+6Tgfc\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes 'zz35BNfupZUMo+6Tgfci+bgL', !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *34
                - *35
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 m/zQMgB+fnnJkB7ajno\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes 'm/zQMgB+fnnJkB7ajno+7Gnu', !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {LockExpired: A}, {Answered: 5}, {Answered: 6}, {Waited: 7}, {Answered: 4}, {Answered: 7}, {Answered: 8}, {Ended: A}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
                trace:
                - *39
                - *41
                - *42
                - *43
                - [*45, 5]
                - [*46, 6]
                - [*64, 7]
                - [*56, 4]
                - &86 [&103 {id: *20, position: 0, pauses_before: 1, is_uncontended: false}, 8]
                - &87 [*81, 9]
                - &88 [*82, 10]
                - &89 [*83, 11]
                reached: 1
                exchanges: *76
                endings: *77
                logs:
                  A: "[2027-01-01 19:21:57,144] ERROR in app: Exception on /renewed_guarded [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 155, in view\n    with lock():\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis_lock/__init__.py\", line 335, in __exit__\n    self.release()\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis_lock/__init__.py\", line 352, in release\n    raise NotAcquired(f'Lock({self._name}) is not acquired or it already expired.')\nredis_lock.NotAcquired: Lock(lock:shop:item) is not acquired or it already expired.\n127.0.0.1 - - [01/Jan/2027 19:21:57] \"\e[35m\e[1mPOST /renewed_guarded HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831316.5056698, length: 0.9231622219085693}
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
                  conditions: *72
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 2999}]], [[{Expiring: 9880}], [{Expiring: 9862}]], [[{Expiring: 9859}], [{Expiring: 9835}]], [[Absent], [Absent]], [[Absent], [{Expiring: 2997}]], [[{Expiring: 9917}], [{Expiring: 9901}]], [[{Expiring: 9871}], [{Expiring: 9863}]], [[{Expiring: 9850}], [{Expiring: 9824}]], [[{Expiring: 9778}], [{Expiring: 9767}]], [[{Expiring: 9742}], [{Expiring: 9734}]], [[{Expiring: 9723}], [Absent]]]
            has_references: false
          - trial: {plan: &84 {order: [A, B], pauses: [*18], swaps_workers: false}, conditions: *72, is_replay: false}
            run:
              Ok:
                plan: *84
                fault: null
                steps:
                - *28
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock:shop:item HpuNnftPWskz0cu7lfI\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes 'HpuNnftPWskz0cu7lfI3yHQj', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *29
                - *30
                - *32
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock:shop:item WpoGc+93zRMkv/4R1Qt\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes 'WpoGc+93zRMkv/4R1Qt3c9YU', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *33
                - *31
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 HpuNnftPWskz0cu7lfI\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes 'HpuNnftPWskz0cu7lfI3yHQj', !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *34
                - *35
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 WpoGc+93zRMkv/4R1Qt\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes 'WpoGc+93zRMkv/4R1Qt3c9YU', !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {LockExpired: A}, {Answered: 4}, {Answered: 5}, {Waited: 6}, {Answered: 3}, {Answered: 7}, {Answered: 6}, {Answered: 8}, {Ended: A}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
                trace:
                - *39
                - *41
                - *42
                - [*45, 4]
                - [*46, 5]
                - [*64, 6]
                - [*55, 3]
                - *85
                - *86
                - *87
                - *88
                - *89
                reached: 1
                exchanges: *76
                endings: *77
                logs:
                  A: "[2027-01-01 19:21:58,053] ERROR in app: Exception on /renewed_guarded [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 155, in view\n    with lock():\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis_lock/__init__.py\", line 335, in __exit__\n    self.release()\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis_lock/__init__.py\", line 352, in release\n    raise NotAcquired(f'Lock({self._name}) is not acquired or it already expired.')\nredis_lock.NotAcquired: Lock(lock:shop:item) is not acquired or it already expired.\n127.0.0.1 - - [01/Jan/2027 19:21:58] \"\e[35m\e[1mPOST /renewed_guarded HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831317.4961617, length: 0.8445320129394531}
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
                  conditions: *72
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 2996}]], [[{Expiring: 9892}], [{Expiring: 9884}]], [[Absent], [Absent]], [[Absent], [{Expiring: 3000}]], [[{Expiring: 9900}], [{Expiring: 9890}]], [[{Expiring: 9872}], [{Expiring: 9858}]], [[{Expiring: 9848}], [{Expiring: 9834}]], [[{Expiring: 9815}], [{Expiring: 9798}]], [[{Expiring: 9757}], [{Expiring: 9754}]], [[{Expiring: 9747}], [{Expiring: 9744}]], [[{Expiring: 9730}], [Absent]]]
            has_references: false
          - trial: {plan: &90 {order: [A, B], pauses: [*20, *14], swaps_workers: false}, conditions: *72, is_replay: false}
            run:
              Ok:
                plan: *90
                fault: null
                steps:
                - *28
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock:shop:item 1VSae91cvQNr5T3oJh5\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes "1VSae91cvQNr5T3oJh5jMDYS", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *29
                - *30
                - *31
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 1VSae91cvQNr5T3oJh5\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes "1VSae91cvQNr5T3oJh5jMDYS", !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *32
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock:shop:item Q3x5Ag1HS1L9MiGQS4K\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes 'Q3x5Ag1HS1L9MiGQS4KpWBTR', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *33
                - *34
                - *35
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 Q3x5Ag1HS1L9MiGQS4K\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes 'Q3x5Ag1HS1L9MiGQS4KpWBTR', !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {LockExpired: A}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Paused: 11}, {Answered: 5}, {Ended: A}, {Answered: 11}, {Ended: B}]
                trace:
                - *39
                - *41
                - *42
                - *43
                - *44
                - *74
                - *75
                - *91
                - *92
                - *93
                - *94
                - *95
                reached: 2
                exchanges: *76
                endings: *77
                logs:
                  A: "[2027-01-01 19:21:59,112] ERROR in app: Exception on /renewed_guarded [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 155, in view\n    with lock():\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis_lock/__init__.py\", line 335, in __exit__\n    self.release()\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis_lock/__init__.py\", line 352, in release\n    raise NotAcquired(f'Lock({self._name}) is not acquired or it already expired.')\nredis_lock.NotAcquired: Lock(lock:shop:item) is not acquired or it already expired.\n127.0.0.1 - - [01/Jan/2027 19:21:59] \"\e[35m\e[1mPOST /renewed_guarded HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831318.4486413, length: 0.912064790725708}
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
                  conditions: *72
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 2964}]], [[{Expiring: 9900}], [{Expiring: 9881}]], [[{Expiring: 9866}], [{Expiring: 9864}]], [[{Expiring: 9861}], [{Expiring: 9844}]], [[Absent], [Absent]], [[Absent], [{Expiring: 2999}]], [[{Expiring: 9944}], [{Expiring: 9919}]], [[{Expiring: 9916}], [{Expiring: 9910}]], [[{Expiring: 9908}], [{Expiring: 9907}]], [[{Expiring: 9884}], [{Expiring: 9855}]], [[{Expiring: 9806}], [Absent]]]
            has_references: false
          - trial: {plan: *50, conditions: &105 {keys: [[0, !bytes 'lock:shop:item']], expiring: [], is_real_time: false, denial: {key: 0, failure: Timeout}}, is_replay: false}
            run:
              Ok:
                plan: *50
                fault: null
                steps:
                - *28
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock:shop:item lNghrrBSOgGE1cHHRu4\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes 'lNghrrBSOgGE1cHHRu46ybNp', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *29
                - {slot: B, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "lNghrrBSOgGE1cHHRu4\u2026"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &97 {slot: B, statement: &100 {Redis: {name: SET, text: "SET lock:shop:item 69YdRf9serWLHks6o7w\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes "69YdRf9serWLHks6o7wgnrz7", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - &98 {slot: B, statement: *96, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: &99 {Redis: {name: EVALSHA, text: "EVALSHA fed16109024d968d949\u2026 2 lock:shop:item lock-signal:shop:it\u2026 lNghrrBSOgGE1cHHRu4\u2026 3", arguments: [!bytes 'fed16109024d968d9496e4140fe1355bac05ebff', [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes 'lNghrrBSOgGE1cHHRu46ybNp', [51]], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: fed16109024d968d9496e4140fe1355bac05ebff, parts: ["fed16109024d968d949\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Error: {message: NOSCRIPT No matching script. Please use EVAL., conflict: null}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *97
                - *98
                - *30
                - {slot: A, statement: *99, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *31
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 lNghrrBSOgGE1cHHRu4\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes 'lNghrrBSOgGE1cHHRu46ybNp', !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *100, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *33
                - *34
                - *35
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 69YdRf9serWLHks6o7w\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes "69YdRf9serWLHks6o7wgnrz7", !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Waited: 5}, {Answered: 5}, {Answered: 7}, {Waited: 8}, {Stalled: B}, {Answered: 2}, {Answered: 6}, {Answered: 9}, {Answered: 10}, {Answered: 8}, {Answered: 11}, {Answered: 12}, {Ended: A}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Answered: 16}, {Answered: 17}, {Ended: B}]
                trace:
                - *39
                - *41
                - *62
                - *63
                - *101
                - [{id: *102, position: 1, pauses_before: 1, is_uncontended: false}, 7]
                - [{id: {actor: B, label: 341058631, occurrence: 1}, position: 1, pauses_before: 1, is_uncontended: false}, 8]
                - *68
                - [{id: {actor: A, label: 2533464587, occurrence: 0}, position: 0, pauses_before: 1, is_uncontended: true}, 6]
                - *69
                - [{id: {actor: A, label: 2533464587, occurrence: 1}, position: 0, pauses_before: 1, is_uncontended: true}, 10]
                - [{id: *19, position: 0, pauses_before: 1, is_uncontended: false}, 11]
                - [*103, 12]
                - [{id: {actor: B, label: 1134561950, occurrence: 2}, position: 1, pauses_before: 1, is_uncontended: true}, 13]
                - [*104, 14]
                - [*81, 15]
                - [*82, 16]
                - [*83, 17]
                reached: 1
                exchanges: *38
                endings: *23
                logs: {}
                state:
                  clock: {start: 1798831319.6121192, length: 6.928199052810669}
                  changes:
                  - *24
                  - *25
                  - {table: *8, row: ["33", "2"], count: 1}
                  - {table: *8, row: ["34", "2"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *26
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *105
                  states:
                  - [[Absent], [Absent]]
                  - [[Absent], [{Expiring: 2998}]]
                  - [[{Expiring: 15988}], [{Expiring: 15978}]]
                  - [[{Expiring: 15941}], [{Expiring: 15916}]]
                  - [[{Expiring: 15910}], [{Expiring: 15909}]]
                  - [[{Expiring: 12881}], [{Expiring: 12873}]]
                  - [[{Expiring: 12863}], [{Expiring: 12846}]]
                  - [[{Expiring: 9978}], [{Expiring: 9949}]]
                  - [[{Expiring: 9934}], [{Expiring: 9918}]]
                  - [[{Expiring: 9906}], [{Expiring: 9878}]]
                  - [[{Expiring: 9863}], [{Expiring: 2980}]]
                  - [[{Expiring: 9993}], [{Expiring: 9987}]]
                  - [[{Expiring: 9976}], [Absent]]
                  - [[Absent], [{Expiring: 3000}]]
                  - [[{Expiring: 9828}], [{Expiring: 9785}]]
                  - [[{Expiring: 9749}], [{Expiring: 9725}]]
                  - [[{Expiring: 9693}], [{Expiring: 9677}]]
                  - [[{Expiring: 9657}], [Absent]]
            has_references: false
          - trial: {plan: *50, conditions: &107 {keys: [[0, !bytes 'lock:shop:item']], expiring: [], is_real_time: false, denial: {key: 0, failure: Error}}, is_replay: false}
            run:
              Ok:
                plan: *50
                fault: null
                steps:
                - *28
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock:shop:item 4RUfkFr/6hKRbHD22xI\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes "4RUfkFr/6hKRbHD22xIhN+O8", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *29
                - {slot: B, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Error: {message: locklab_source_probe, conflict: null}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: Reject, overlaps_job: false, follows_response: false}
                - *30
                - *31
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 4RUfkFr/6hKRbHD22xI\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes "4RUfkFr/6hKRbHD22xIhN+O8", !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: &108 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Ended: B}, {Answered: 2}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}]
                trace: &109
                - *39
                - *41
                - *62
                - *68
                - [*55, 4]
                - [*56, 5]
                - [*47, 6]
                reached: 1
                exchanges: &110 [*22, {slot: B, request: POST /renewed_guarded, status: 500, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<!doctype html>\n<html lang=en>\n<title>500 Internal Server Error</title>\n<h1>Internal Server Error</h1>\n<p>The server encountered an internal error and was unable to complete your request. Either the server is overloaded or there is an error in the application.</p>\n"}]
                endings: &111 {A: *5, B: *106}
                logs:
                  B: "[2027-01-01 19:22:07,256] ERROR in app: Exception on /renewed_guarded [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 155, in view\n    with lock():\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis_lock/__init__.py\", line 327, in __enter__\n    acquired = self.acquire(blocking=self.blocking)\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis_lock/__init__.py\", line 214, in acquire\n    if self._held:\n       ^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis_lock/__init__.py\", line 187, in _held\n    return self.id == self.get_owner_id()\n                      ^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis_lock/__init__.py\", line 200, in get_owner_id\n    owner_id = self._client.get(self._name)\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 3200, in get\n    return self.execute_command(\"GET\", name, keys=[name])\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 867, in execute_command\n    return self._execute_command(*args, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 889, in _execute_command\n    result = conn.retry.call_with_retry(\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 890, in <lambda>\n    lambda: self._send_command_parse_response(\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 819, in _send_command_parse_response\n    return self.parse_response(conn, command_name, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 935, in parse_response\n    response = connection.read_response()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/connection.py\", line 1437, in read_response\n    raise response\nredis.exceptions.ResponseError: REJECTED locklab_source_probe\n127.0.0.1 - - [01/Jan/2027 19:22:07] \"\e[35m\e[1mPOST /renewed_guarded HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831326.7406886, length: 0.9237363338470459}
                  changes:
                  - &112
                    table: *6
                    row: ["2", "4", "0"]
                    count: 1
                  - *25
                  - {table: *8, row: ["35", "2"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *26
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *107
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 2999}]], [[{Expiring: 15986}], [{Expiring: 15986}]], [[{Expiring: 15872}], [{Expiring: 15843}]], [[{Expiring: 15838}], [{Expiring: 15822}]], [[{Expiring: 15794}], [{Expiring: 15785}]], [[{Expiring: 15758}], [Absent]]]
            has_references: false
          - trial: {plan: *50, conditions: &113 {keys: [[0, !bytes 'lock:shop:item']], expiring: [], is_real_time: false, denial: {key: 0, failure: Disconnect}}, is_replay: false}
            run:
              Ok:
                plan: *50
                fault: null
                steps:
                - *28
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock:shop:item 3MEo5nef97HSLKAXcXa\u2026 NX EX 3", arguments: [!bytes 'lock:shop:item', !bytes "3MEo5nef97HSLKAXcXa5q3r8", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'lock:shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *29
                - {slot: B, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "3MEo5nef97HSLKAXcXa\u2026"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, overlaps_job: false, follows_response: false}
                - *30
                - *31
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA 90da91872223f85eb13\u2026 2 lock:shop:item lock-signal:shop:it\u2026 3MEo5nef97HSLKAXcXa\u2026 1000", arguments: [!bytes "90da91872223f85eb1376a17e3c4df21ace8c54b", [50], !bytes 'lock:shop:item', !bytes 'lock-signal:shop:item', !bytes "3MEo5nef97HSLKAXcXa5q3r8", !bytes "1000"], keys: [[EVALSHA, !bytes 'lock:shop:item']], script_hash: "90da91872223f85eb1376a17e3c4df21ace8c54b", parts: ["90da91872223f85eb13\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *108
                trace: *109
                reached: 1
                exchanges: *110
                endings: *111
                logs:
                  B: "[2027-01-01 19:22:08,332] ERROR in app: Exception on /renewed_guarded [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 155, in view\n    with lock():\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis_lock/__init__.py\", line 327, in __enter__\n    acquired = self.acquire(blocking=self.blocking)\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis_lock/__init__.py\", line 214, in acquire\n    if self._held:\n       ^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis_lock/__init__.py\", line 187, in _held\n    return self.id == self.get_owner_id()\n                      ^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis_lock/__init__.py\", line 200, in get_owner_id\n    owner_id = self._client.get(self._name)\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 3200, in get\n    return self.execute_command(\"GET\", name, keys=[name])\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 867, in execute_command\n    return self._execute_command(*args, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 889, in _execute_command\n    result = conn.retry.call_with_retry(\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 132, in call_with_retry\n    raise error\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 890, in <lambda>\n    lambda: self._send_command_parse_response(\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 819, in _send_command_parse_response\n    return self.parse_response(conn, command_name, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 935, in parse_response\n    response = connection.read_response()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/connection.py\", line 1407, in read_response\n    response = self._parser.read_response(\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/hiredis.py\", line 238, in read_response\n    self.read_from_socket(timeout=timeout)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/hiredis.py\", line 194, in read_from_socket\n    raise ConnectionError(SERVER_CLOSED_CONNECTION_ERROR)\nredis.exceptions.ConnectionError: Connection closed by server.\n127.0.0.1 - - [01/Jan/2027 19:22:08] \"\e[35m\e[1mPOST /renewed_guarded HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831327.8413982, length: 0.8824617862701416}
                  changes:
                  - *112
                  - *25
                  - {table: *8, row: ["36", "2"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *26
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *113
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 2997}]], [[{Expiring: 15980}], [{Expiring: 15979}]], [[{Expiring: 15945}], [{Expiring: 15931}]], [[{Expiring: 15914}], [{Expiring: 15899}]], [[{Expiring: 15860}], [{Expiring: 15830}]], [[{Expiring: 15791}], [Absent]]]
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
