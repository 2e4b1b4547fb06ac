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
    progress: {coverage: {run: [4, 0], missed: [0, 0], pending: [6, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial: &43
      - plan: &25 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 4194237d18284ca1838\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "4194237d18284ca18388708126d604ae", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &26 {slot: A, statement: &2 {Sql: [[UPDATE items SET stock = stock - 1 WHERE id = $1 AND stock > 0, ["1"]]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &27 {slot: A, statement: &7 {Sql: [[INSERT INTO orders (item) VALUES ($1), ["1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &28 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: &3 {Redis: {name: GET, text: 'GET shop:item', arguments: [!bytes 'shop:item'], keys: [[GET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "4194237d18284ca1838\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &29 {slot: A, statement: &4 {Redis: {name: DEL, text: 'DEL shop:item', arguments: [!bytes 'shop:item'], keys: [[DEL, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 559e514dabb2487ab9c\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "559e514dabb2487ab9c91414278f3b7f", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &30 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: &8 {Written: {matched: 0, changed: 0}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &31 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *3, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "559e514dabb2487ab9c\u2026"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &32 {slot: B, statement: *4, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &33 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Ended: B}]
        trace: &34
        - &37 [{id: &14 {actor: A, label: 2982580327, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &38 [{id: &15 {actor: A, label: 1729283829, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &39 [{id: &59 {actor: A, label: 2716631783, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &40 [{id: &16 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &41 [{id: &17 {actor: A, label: 833189731, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: &18 {actor: A, label: 206824446, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [{id: &9 {actor: B, label: 2982580327, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: &10 {actor: B, label: 1729283829, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: &11 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - [{id: &12 {actor: B, label: 833189731, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        - [{id: &13 {actor: B, label: 206824446, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 10]
        reached: 0
        exchanges: &35 [&42 {slot: A, request: POST /get_then_del, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold'}, {slot: B, request: POST /get_then_del, status: 410, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold out'}]
        endings: &36 {A: &20 {has_succeeded: true, exit: {Code: 0}, stdout: sold, stderr: ""}, B: &19 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 410\n"}}
        logs: {}
        state:
          clock: {start: 1798793179.201738, length: 0.38521289825439453}
          changes:
          - &21
            table: &5 {name: items, columns: [&6 {name: id, is_key: true, data_type: "", is_generated: false}, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: fence, is_key: false, data_type: "", is_generated: false}], quoted: public.items, is_view: false}
            row: ["1", "0", "0"]
            count: 1
          - &22
            table: *5
            row: ["1", "1", "0"]
            count: -1
          - {table: &23 {name: orders, columns: [*6, {name: item, is_key: false, data_type: "", is_generated: false}], quoted: public.orders, is_view: false}, row: ["2", "1"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &24 [13211, 26192, 28029, 28509, 32983, 33947, 34171, 34585, 35243, 36403, 40495, 41031, 41323, 41325, 41581, 41605, 42919, 43191, 45001, 45175, 45765, 46259]
          delay_queues: []
          has_unread_keys: false
      - plan: &44 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 038d95737b354b3f9ad\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "038d95737b354b3f9adf88d25f06e747", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &45 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &46 {slot: B, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &47 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "038d95737b354b3f9ad\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &48 {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 9a2199d21b3a476ca0d\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "9a2199d21b3a476ca0d0ead95f4c45ce", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &49 {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *8, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &50 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *3, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "9a2199d21b3a476ca0d\u2026"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &51 {slot: A, statement: *4, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &52 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Ended: A}]
        trace: &53
        - [{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &64 {actor: B, label: 2716631783, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [{id: *14, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: *15, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: *16, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - [{id: *17, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        - [{id: *18, position: 1, pauses_before: 0, is_uncontended: true}, 10]
        reached: 0
        exchanges: &54 [&69 {slot: B, request: POST /get_then_del, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold'}, &68 {slot: A, request: POST /get_then_del, status: 410, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold out'}]
        endings: &55 {A: *19, B: *20}
        logs: {}
        state:
          clock: {start: 1798793179.6373885, length: 0.4077882766723633}
          changes:
          - *21
          - *22
          - {table: *23, row: ["3", "1"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *24
          delay_queues: []
          has_unread_keys: false
      - plan: *25
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 2ef2d3a943884456ad2\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "2ef2d3a943884456ad253ed8818c2be0", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *26
        - *27
        - *28
        - {slot: A, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "2ef2d3a943884456ad2\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *29
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 542a586577474eefb28\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "542a586577474eefb28497eac7f11adc", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *30
        - *31
        - {slot: B, statement: *3, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "542a586577474eefb28\u2026"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *32
        events: *33
        trace: *34
        reached: 0
        exchanges: *35
        endings: *36
        logs: {}
        state:
          clock: {start: 1798793180.0919952, length: 0.7738649845123291}
          changes:
          - *21
          - *22
          - {table: *23, row: ["4", "1"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *24
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*18], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 29960a0d1223464e853\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "29960a0d1223464e85375e142efdf7a7", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *26
            - *27
            - *28
            - {slot: A, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "29960a0d1223464e853\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *29
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 99282993a7144646b3d\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "99282993a7144646b3da5e26f05c21e2", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 6}, {Ended: B}, {Answered: 5}, {Ended: A}]
            trace:
            - *37
            - *38
            - *39
            - *40
            - *41
            - &84 [&58 {id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [&60 {id: *18, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: &61 [*42, {slot: B, request: POST /get_then_del, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<!doctype html>\n<html lang=en>\n<title>409 Conflict</title>\n<h1>Conflict</h1>\n<p>A conflict happened while processing the request. The resource might have been modified while the request was being processed.</p>\n"}]
            endings: &62 {A: *20, B: {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
            logs: {}
            state:
              clock: {start: 1798793181.0196607, length: 0.4714236259460449}
              changes:
              - *21
              - *22
              - {table: *23, row: ["5", "1"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *24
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
        serial: *43
        order_varies: false
        entries:
        - Reference:
            plan: *44
            fault: null
            steps:
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item cc04dcc06c08449295e\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'cc04dcc06c08449295e31a30bae47b2a', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *45
            - *46
            - *47
            - {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "cc04dcc06c08449295e\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *48
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 7f156fa9d0274a40966\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "7f156fa9d0274a409664ee85e93b3ff1", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *49
            - *50
            - {slot: A, statement: *3, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "7f156fa9d0274a40966\u2026"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *51
            events: *52
            trace: *53
            reached: 0
            exchanges: *54
            endings: *55
            logs: {}
            state:
              clock: {start: 1798793187.007016, length: 0.835146427154541}
              changes:
              - *21
              - *22
              - {table: *23, row: ["15", "1"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *24
              delay_queues: []
              has_unread_keys: false
      evidence:
        study:
          holder: A
          keys: [[0, !bytes 'shop:item']]
          are_known: false
          runs:
          - trial: {plan: *25, conditions: &56 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *25
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item fefa404c33d94e7682e\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'fefa404c33d94e7682e54d91635f90c8', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *26
                - *27
                - *28
                - {slot: A, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "fefa404c33d94e7682e\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *29
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item ca22831831c74d1d94b\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'ca22831831c74d1d94b920ee8169d236', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *30
                - *31
                - {slot: B, statement: *3, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "ca22831831c74d1d94b\u2026"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *32
                events: *33
                trace: *34
                reached: 0
                exchanges: *35
                endings: *36
                logs: {}
                state:
                  clock: {start: 1798793183.3057582, length: 0.5117974281311035}
                  changes:
                  - *21
                  - *22
                  - {table: *23, row: ["10", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *24
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *56
                  states: [[[Absent], [{Expiring: 2996}]], [[{Expiring: 9936}], [{Expiring: 9921}]], [[{Expiring: 9920}], [{Expiring: 9917}]], [[{Expiring: 9912}], [{Expiring: 9909}]], [[{Expiring: 9898}], [{Expiring: 9896}]], [[{Expiring: 9891}], [Absent]], [[Absent], [{Expiring: 3000}]], [[{Expiring: 9943}], [{Expiring: 9941}]], [[{Expiring: 9918}], [{Expiring: 9911}]], [[{Expiring: 9898}], [{Expiring: 9885}]], [[{Expiring: 9846}], [Absent]]]
            has_references: false
          - trial: {plan: &57 {order: [A, B], pauses: [*15], swaps_workers: false}, conditions: *56, is_replay: false}
            run:
              Ok:
                plan: *57
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item d7db13cca6af40ba908\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'd7db13cca6af40ba908b941619a922a0', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *26
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item e5fdfbab42cf48bfbb2\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'e5fdfbab42cf48bfbb27004e02e43d9c', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *27
                - *28
                - {slot: A, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "d7db13cca6af40ba908\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *29
                events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Ended: B}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}]
                trace:
                - *37
                - &63 [*58, 2]
                - &65 [{id: *15, position: 0, pauses_before: 1, is_uncontended: true}, 1]
                - [&74 {id: *59, position: 0, pauses_before: 1, is_uncontended: true}, 3]
                - [&66 {id: *16, position: 0, pauses_before: 1, is_uncontended: true}, 4]
                - [&67 {id: *17, position: 0, pauses_before: 1, is_uncontended: true}, 5]
                - [*60, 6]
                reached: 1
                exchanges: *61
                endings: *62
                logs: {}
                state:
                  clock: {start: 1798793183.8728788, length: 0.3719015121459961}
                  changes:
                  - *21
                  - *22
                  - {table: *23, row: ["11", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *24
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *56
                  states: [[[Absent], [{Expiring: 2997}]], [[{Expiring: 9871}], [{Expiring: 9868}]], [[{Expiring: 9821}], [{Expiring: 9813}]], [[{Expiring: 9809}], [{Expiring: 9803}]], [[{Expiring: 9793}], [{Expiring: 9788}]], [[{Expiring: 9774}], [{Expiring: 9768}]], [[{Expiring: 9743}], [Absent]]]
            has_references: false
          - trial: {plan: *57, conditions: &70 {keys: [[0, !bytes 'shop:item']], expiring: [0], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *57
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 0665dbd3e0f041c49b9\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "0665dbd3e0f041c49b93de2eb4f4f129", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item b824076b80d647ab92a\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'b824076b80d647ab92a2d936c29d9342', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *7, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *31
                - {slot: B, statement: *3, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "b824076b80d647ab92a\u2026"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *32
                - *28
                - {slot: A, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Paused: 1}, {LockExpired: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 1}, {Answered: 8}, {Answered: 9}, {Ended: A}]
                trace:
                - *37
                - *63
                - [&72 {id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 3]
                - [{id: *64, position: 1, pauses_before: 1, is_uncontended: false}, 4]
                - [{id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 5]
                - [{id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 6]
                - [{id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 7]
                - *65
                - [*66, 8]
                - [*67, 9]
                reached: 1
                exchanges: [*68, *69]
                endings: *55
                logs: {}
                state:
                  clock: {start: 1798793184.2923136, length: 0.638277530670166}
                  changes:
                  - *21
                  - *22
                  - {table: *23, row: ["12", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *24
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *70
                  states: [[[Absent], [{Expiring: 2996}]], [[Absent], [{Expiring: 2987}]], [[{Expiring: 9914}], [{Expiring: 9902}]], [[{Expiring: 9901}], [{Expiring: 9900}]], [[{Expiring: 9899}], [{Expiring: 9898}]], [[{Expiring: 9892}], [{Expiring: 9891}]], [[{Expiring: 9889}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: true
          - trial: {plan: &71 {order: [A, B], pauses: [*16], swaps_workers: false}, conditions: *70, is_replay: false}
            run:
              Ok:
                plan: *71
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item ecf10fb546444ad39ca\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'ecf10fb546444ad39ca22f96ec435d8f', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *26
                - *27
                - *28
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item fa3045ffed9949d8a50\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'fa3045ffed9949d8a504c383b757ad49', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *30
                - {slot: A, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "fa3045ffed9949d8a50\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *31
                - {slot: B, statement: *3, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "fa3045ffed9949d8a50\u2026"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *32
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {LockExpired: A}, {Answered: 4}, {Waited: 5}, {Answered: 3}, {Answered: 5}, {Answered: 6}, {Ended: A}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}]
                trace:
                - *37
                - *38
                - *39
                - [*58, 4]
                - [*72, 5]
                - [*66, 3]
                - &75 [{id: *17, position: 0, pauses_before: 1, is_uncontended: false}, 6]
                - &76 [{id: *11, position: 1, pauses_before: 1, is_uncontended: true}, 7]
                - &77 [{id: *12, position: 1, pauses_before: 1, is_uncontended: true}, 8]
                - &78 [{id: *13, position: 1, pauses_before: 1, is_uncontended: true}, 9]
                reached: 1
                exchanges: *35
                endings: *36
                logs: {}
                state:
                  clock: {start: 1798793184.9879177, length: 0.9552922248840332}
                  changes:
                  - *21
                  - *22
                  - {table: *23, row: ["13", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *24
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *70
                  states: [[[Absent], [{Expiring: 2988}]], [[{Expiring: 9913}], [{Expiring: 9892}]], [[{Expiring: 9873}], [{Expiring: 9862}]], [[Absent], [{Expiring: 2978}]], [[{Expiring: 9791}], [{Expiring: 9762}]], [[{Expiring: 9695}], [{Expiring: 9667}]], [[{Expiring: 9640}], [{Expiring: 9631}]], [[{Expiring: 9594}], [{Expiring: 9582}]], [[{Expiring: 9570}], [{Expiring: 9565}]], [[{Expiring: 9541}], [Absent]]]
            has_references: false
          - trial: {plan: &73 {order: [A, B], pauses: [*59], swaps_workers: false}, conditions: *70, is_replay: false}
            run:
              Ok:
                plan: *73
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item b28c815d230140b6874\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'b28c815d230140b68744a1700c0eb386', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *26
                - *27
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 83ad424e39e246ebb3e\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "83ad424e39e246ebb3e49c19ce5957f9", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *30
                - *28
                - {slot: A, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "83ad424e39e246ebb3e\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *31
                - {slot: B, statement: *3, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "83ad424e39e246ebb3e\u2026"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *32
                events: &81 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {LockExpired: A}, {Answered: 3}, {Waited: 4}, {Answered: 2}, {Answered: 5}, {Answered: 4}, {Answered: 6}, {Ended: A}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}]
                trace: &82
                - *37
                - *38
                - [*58, 3]
                - [*72, 4]
                - [*74, 2]
                - [*66, 5]
                - *75
                - *76
                - *77
                - *78
                reached: 1
                exchanges: *35
                endings: *36
                logs: {}
                state:
                  clock: {start: 1798793186.0288994, length: 0.8433303833007812}
                  changes:
                  - *21
                  - *22
                  - {table: *23, row: ["14", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *24
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *70
                  states: [[[Absent], [{Expiring: 2993}]], [[{Expiring: 9920}], [{Expiring: 9905}]], [[Absent], [{Expiring: 2996}]], [[{Expiring: 9931}], [{Expiring: 9895}]], [[{Expiring: 9868}], [{Expiring: 9849}]], [[{Expiring: 9828}], [{Expiring: 9817}]], [[{Expiring: 9790}], [{Expiring: 9775}]], [[{Expiring: 9723}], [{Expiring: 9714}]], [[{Expiring: 9697}], [{Expiring: 9686}]], [[{Expiring: 9676}], [Absent]]]
            has_references: false
          - trial: {plan: &79 {order: [A, B], pauses: [*15, *10], swaps_workers: false}, conditions: *70, is_replay: false}
            run:
              Ok:
                plan: *79
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 47772f572102492a847\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "47772f572102492a847a225fac80ec1f", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *26
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item f5bb0e9571374979927\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'f5bb0e957137497992775d4904d6d8d7', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *30
                - *27
                - *28
                - {slot: A, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "f5bb0e9571374979927\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *31
                - {slot: B, statement: *3, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "f5bb0e9571374979927\u2026"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *32
                events: [{Answered: 0}, {Paused: 1}, {LockExpired: A}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}, {Answered: 3}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}]
                trace:
                - *37
                - *63
                - [{id: *15, position: 0, pauses_before: 2, is_uncontended: false}, 1]
                - [{id: *59, position: 0, pauses_before: 2, is_uncontended: false}, 4]
                - [{id: *16, position: 0, pauses_before: 2, is_uncontended: false}, 5]
                - [{id: *17, position: 0, pauses_before: 2, is_uncontended: false}, 6]
                - [&85 {id: *10, position: 1, pauses_before: 2, is_uncontended: true}, 3]
                - [&86 {id: *11, position: 1, pauses_before: 2, is_uncontended: true}, 7]
                - [&87 {id: *12, position: 1, pauses_before: 2, is_uncontended: true}, 8]
                - [{id: *13, position: 1, pauses_before: 2, is_uncontended: true}, 9]
                reached: 2
                exchanges: *35
                endings: *36
                logs: {}
                state:
                  clock: {start: 1798793188.230995, length: 1.3209128379821777}
                  changes:
                  - *21
                  - *22
                  - {table: *23, row: ["16", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *24
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *70
                  states: [[[Absent], [{Expiring: 2983}]], [[Absent], [{Expiring: 2983}]], [[{Expiring: 9830}], [{Expiring: 9795}]], [[{Expiring: 9765}], [{Expiring: 9746}]], [[{Expiring: 9723}], [{Expiring: 9718}]], [[{Expiring: 9699}], [{Expiring: 9660}]], [[{Expiring: 9607}], [{Expiring: 9546}]], [[{Expiring: 9515}], [{Expiring: 9493}]], [[{Expiring: 9465}], [{Expiring: 9457}]], [[{Expiring: 9418}], [Absent]]]
            has_references: false
          - trial: {plan: &80 {order: [A, B], pauses: [*59, *64], swaps_workers: false}, conditions: *70, is_replay: false}
            run:
              Ok:
                plan: *80
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 51ddeac3c91d47eebb4\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "51ddeac3c91d47eebb44e767b439a834", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *26
                - *27
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 6004abbb5f0e40deba2\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "6004abbb5f0e40deba289bbfcbc579ea", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *30
                - *28
                - {slot: A, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "6004abbb5f0e40deba2\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *31
                - {slot: B, statement: *3, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "6004abbb5f0e40deba2\u2026"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *32
                events: *81
                trace: *82
                reached: 1
                exchanges: *35
                endings: *36
                logs: {}
                state:
                  clock: {start: 1798793189.8256226, length: 1.2606394290924072}
                  changes:
                  - *21
                  - *22
                  - {table: *23, row: ["17", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *24
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *70
                  states: [[[Absent], [{Expiring: 2961}]], [[{Expiring: 9830}], [{Expiring: 9786}]], [[Absent], [{Expiring: 2976}]], [[{Expiring: 9848}], [{Expiring: 9831}]], [[{Expiring: 9802}], [{Expiring: 9778}]], [[{Expiring: 9747}], [{Expiring: 9730}]], [[{Expiring: 9683}], [{Expiring: 9671}]], [[{Expiring: 9611}], [{Expiring: 9590}]], [[{Expiring: 9559}], [{Expiring: 9551}]], [[{Expiring: 9530}], [Absent]]]
            has_references: false
          - trial: {plan: &83 {order: [A, B], pauses: [*18, *10], swaps_workers: false}, conditions: *70, is_replay: false}
            run:
              Ok:
                plan: *83
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item a7572490cdb841d0a18\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'a7572490cdb841d0a188f674e5d2e5af', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *26
                - *27
                - *28
                - {slot: A, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "a7572490cdb841d0a18\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *29
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 399f829a206a4571986\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "399f829a206a45719861213c0da33e67", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *30
                - *31
                - {slot: B, statement: *3, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {LockExpired: A}, {Answered: 6}, {Paused: 7}, {Answered: 5}, {Ended: A}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}]
                trace:
                - *37
                - *38
                - *39
                - *40
                - *41
                - *84
                - [{id: *18, position: 0, pauses_before: 2, is_uncontended: false}, 5]
                - [*85, 7]
                - [*86, 8]
                - [*87, 9]
                reached: 2
                exchanges: *35
                endings: *36
                logs: {}
                state:
                  clock: {start: 1798793191.3137615, length: 1.0393173694610596}
                  changes:
                  - *21
                  - *22
                  - {table: *23, row: ["18", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *24
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *70
                  states: [[[Absent], [{Expiring: 2990}]], [[{Expiring: 9876}], [{Expiring: 9845}]], [[{Expiring: 9819}], [{Expiring: 9800}]], [[{Expiring: 9778}], [{Expiring: 9748}]], [[{Expiring: 9732}], [{Expiring: 9716}]], [[Absent], [{Expiring: 2985}]], [[{Expiring: 9841}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
        sources:
          "0":
            was_tried: true
            traces: [[*14, [{file: shop.py, line: 76, function: acquire, is_package: false}, {file: shop.py, line: 86, function: lease, is_package: false}, &88 {file: shop.py, line: 155, function: view, is_package: false}]]]
            naming_table: []
          "7":
            was_tried: true
            traces: [[*18, [{file: shop.py, line: 177, function: null, is_package: false}, {file: shop.py, line: 90, function: lease, is_package: false}, *88]]]
            naming_table: []
        failure: null
  unchecked: []
  independent: []
  aborted: null
