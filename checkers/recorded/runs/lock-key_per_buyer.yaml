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
    progress: {coverage: {run: [4, 0], missed: [0, 0], pending: [4, 11]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial: &114
      - plan: &21 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET buyer1 80c097be061911f2adf\u2026 NX PX 3000", arguments: [!bytes 'buyer1', !bytes "80c097be061911f2adff02fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'buyer1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &22 {slot: A, statement: &2 {Sql: [[UPDATE items SET stock = stock - 1 WHERE id = $1 AND stock > 0, ["1"]]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &23 {slot: A, statement: &5 {Sql: [[INSERT INTO orders (item) VALUES ($1), ["1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &24 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 buyer1 80c097be061911f2adf\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'buyer1', !bytes "80c097be061911f2adff02fc00000001"], keys: [[EVALSHA, !bytes 'buyer1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET buyer2 80ec1056061911f2b5d\u2026 NX PX 3000", arguments: [!bytes 'buyer2', !bytes "80ec1056061911f2b5d902fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'buyer2']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &25 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: &6 {Written: {matched: 0, changed: 0}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &26 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 buyer2 80ec1056061911f2b5d\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'buyer2', !bytes "80ec1056061911f2b5d902fc00000001"], keys: [[EVALSHA, !bytes 'buyer2']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &27 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}]
        trace: &28
        - &41 [{id: &11 {actor: A, label: 2418224174, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &46 [{id: &12 {actor: A, label: 1729283829, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &50 [{id: &45 {actor: A, label: 2716631783, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &51 [{id: &13 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &14 {actor: A, label: 1846856241, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: &7 {actor: B, label: 2418224174, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: &8 {actor: B, label: 1729283829, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: &9 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: &10 {actor: B, label: 1846856241, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        reached: 0
        exchanges: &29 [&55 {slot: A, request: POST /key_per_buyer, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold'}, &77 {slot: B, request: POST /key_per_buyer, status: 410, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold out'}]
        endings: &30 {A: &16 {has_succeeded: true, exit: {Code: 0}, stdout: sold, stderr: ""}, B: &15 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 410\n"}}
        logs: {}
        state:
          clock: {start: 1798831700.5300684, length: 0.49069666862487793}
          changes:
          - &17
            table: &3 {name: items, columns: [&4 {name: id, is_key: true, data_type: "", is_generated: false}, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: fence, is_key: false, data_type: "", is_generated: false}], quoted: public.items, is_view: false}
            row: ["1", "0", "0"]
            count: 1
          - &18
            table: *3
            row: ["1", "1", "0"]
            count: -1
          - {table: &19 {name: orders, columns: [*4, {name: item, is_key: false, data_type: "", is_generated: false}], quoted: public.orders, is_view: false}, row: ["2", "1"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &20 [14223, 18539, 22925, 25359, 32809, 33743, 33965, 34365, 34889, 35119, 35699, 36167, 37665, 38969, 39825, 41461, 42309, 43573, 44133, 44981, 45883, 46621]
          delay_queues: []
          has_unread_keys: false
      - plan: &31 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: SET, text: "SET buyer2 81128aa6061911f2bd5\u2026 NX PX 3000", arguments: [!bytes 'buyer2', !bytes "81128aa6061911f2bd5902fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'buyer2']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &32 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &33 {slot: B, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &34 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 buyer2 81128aa6061911f2bd5\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'buyer2', !bytes "81128aa6061911f2bd5902fc00000001"], keys: [[EVALSHA, !bytes 'buyer2']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET buyer1 81368e60061911f2a86\u2026 NX PX 3000", arguments: [!bytes 'buyer1', !bytes "81368e60061911f2a86002fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'buyer1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &35 {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *6, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &36 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 buyer1 81368e60061911f2a86\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'buyer1', !bytes "81368e60061911f2a86002fc00000001"], keys: [[EVALSHA, !bytes 'buyer1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &37 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: A}]
        trace: &38
        - [{id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &42 {actor: B, label: 2716631783, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: *11, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: *12, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: *13, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: *14, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        reached: 0
        exchanges: &39 [&44 {slot: B, request: POST /key_per_buyer, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold'}, &43 {slot: A, request: POST /key_per_buyer, status: 410, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold out'}]
        endings: &40 {A: *15, B: *16}
        logs: {}
        state:
          clock: {start: 1798831701.0640595, length: 0.4709947109222412}
          changes:
          - *17
          - *18
          - {table: *19, row: ["3", "1"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *20
          delay_queues: []
          has_unread_keys: false
      - plan: *21
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET buyer1 81726de0061911f2b1f\u2026 NX PX 3000", arguments: [!bytes 'buyer1', !bytes "81726de0061911f2b1f802fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'buyer1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *22
        - *23
        - *24
        - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 buyer1 81726de0061911f2b1f\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'buyer1', !bytes "81726de0061911f2b1f802fc00000001"], keys: [[EVALSHA, !bytes 'buyer1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET buyer2 819e1b16061911f2b1d\u2026 NX PX 3000", arguments: [!bytes 'buyer2', !bytes "819e1b16061911f2b1d602fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'buyer2']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *25
        - *26
        - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 buyer2 819e1b16061911f2b1d\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'buyer2', !bytes "819e1b16061911f2b1d602fc00000001"], keys: [[EVALSHA, !bytes 'buyer2']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: *27
        trace: *28
        reached: 0
        exchanges: *29
        endings: *30
        logs: {}
        state:
          clock: {start: 1798831701.6243932, length: 0.556408166885376}
          changes:
          - *17
          - *18
          - {table: *19, row: ["4", "1"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *20
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - &115
        Reference:
          plan: *31
          fault: null
          steps:
          - {slot: B, statement: {Redis: {name: SET, text: "SET buyer2 82016d74061911f2900\u2026 NX PX 3000", arguments: [!bytes 'buyer2', !bytes "82016d74061911f2900802fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'buyer2']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *32
          - *33
          - *34
          - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 buyer2 82016d74061911f2900\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'buyer2', !bytes "82016d74061911f2900802fc00000001"], keys: [[EVALSHA, !bytes 'buyer2']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Redis: {name: SET, text: "SET buyer1 8217f92c061911f2909\u2026 NX PX 3000", arguments: [!bytes 'buyer1', !bytes "8217f92c061911f2909102fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'buyer1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *35
          - *36
          - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 buyer1 8217f92c061911f2909\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'buyer1', !bytes "8217f92c061911f2909102fc00000001"], keys: [[EVALSHA, !bytes 'buyer1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: *37
          trace: *38
          reached: 0
          exchanges: *39
          endings: *40
          logs: {}
          state:
            clock: {start: 1798831702.6624942, length: 0.2811470031738281}
            changes:
            - *17
            - *18
            - {table: *19, row: ["6", "1"], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *20
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &62 {order: [A, B], pauses: [*12], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET buyer1 81cb86d2061911f2a92\u2026 NX PX 3000", arguments: [!bytes 'buyer1', !bytes "81cb86d2061911f2a92f02fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'buyer1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - &69 {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET buyer2 81e02808061911f2aeb\u2026 NX PX 3000", arguments: [!bytes 'buyer2', !bytes "81e02808061911f2aeb602fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'buyer2']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - &70 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &71 {slot: B, statement: *5, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *26
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 buyer2 81e02808061911f2aeb\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'buyer2', !bytes "81e02808061911f2aeb602fc00000001"], keys: [[EVALSHA, !bytes 'buyer2']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *24
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 buyer1 81cb86d2061911f2a92\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'buyer1', !bytes "81cb86d2061911f2a92f02fc00000001"], keys: [[EVALSHA, !bytes 'buyer1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 1}, {Answered: 7}, {Answered: 8}, {Ended: A}]
            trace: &72
            - *41
            - &65 [&47 {id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&48 {id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *42, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&52 {id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&53 {id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - &106 [{id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&49 {id: *13, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            - [&54 {id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 8]
            reached: 1
            exchanges: [*43, *44]
            endings: *40
            logs: {}
            state:
              clock: {start: 1798831702.2630568, length: 0.34207820892333984}
              changes:
              - *17
              - *18
              - {table: *19, row: ["5", "1"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: &85 {order: [A, B], pauses: [*45], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET buyer1 82428ae8061911f2a7a\u2026 NX PX 3000", arguments: [!bytes 'buyer1', !bytes "82428ae8061911f2a7aa02fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'buyer1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *22
            - *23
            - {slot: B, statement: {Redis: {name: SET, text: "SET buyer2 825ceca8061911f2b11\u2026 NX PX 3000", arguments: [!bytes 'buyer2', !bytes "825ceca8061911f2b11f02fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'buyer2']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *25
            - *24
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 buyer1 82428ae8061911f2a7a\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'buyer1', !bytes "82428ae8061911f2a7aa02fc00000001"], keys: [[EVALSHA, !bytes 'buyer1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *26
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 buyer2 825ceca8061911f2b11\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'buyer2', !bytes "825ceca8061911f2b11f02fc00000001"], keys: [[EVALSHA, !bytes 'buyer2']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Waited: 4}, {Answered: 2}, {Answered: 5}, {Answered: 4}, {Answered: 6}, {Ended: A}, {Answered: 7}, {Answered: 8}, {Ended: B}]
            trace: &86
            - *41
            - *46
            - [*47, 3]
            - [*48, 4]
            - [&107 {id: *45, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [*49, 5]
            - &80 [&66 {id: *14, position: 0, pauses_before: 1, is_uncontended: false}, 6]
            - &81 [&67 {id: *9, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            - &82 [&68 {id: *10, position: 1, pauses_before: 1, is_uncontended: true}, 8]
            reached: 1
            exchanges: *29
            endings: *30
            logs: {}
            state:
              clock: {start: 1798831703.0256298, length: 0.5343432426452637}
              changes:
              - *17
              - *18
              - {table: *19, row: ["7", "1"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*14], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET buyer1 82c6c3da061911f2bec\u2026 NX PX 3000", arguments: [!bytes 'buyer1', !bytes "82c6c3da061911f2becf02fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'buyer1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *22
            - *23
            - *24
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 buyer1 82c6c3da061911f2bec\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'buyer1', !bytes "82c6c3da061911f2becf02fc00000001"], keys: [[EVALSHA, !bytes 'buyer1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET buyer2 82d5df82061911f29fb\u2026 NX PX 3000", arguments: [!bytes 'buyer2', !bytes "82d5df82061911f29fba02fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'buyer2']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *25
            - *26
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 buyer2 82d5df82061911f29fb\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'buyer2', !bytes "82d5df82061911f29fba02fc00000001"], keys: [[EVALSHA, !bytes 'buyer2']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}, {Answered: 4}, {Ended: A}]
            trace:
            - *41
            - *46
            - *50
            - *51
            - &75 [*47, 5]
            - [*48, 6]
            - [*52, 7]
            - [*53, 8]
            - [*54, 4]
            reached: 1
            exchanges: *29
            endings: *30
            logs: {}
            state:
              clock: {start: 1798831703.9610865, length: 0.21992874145507812}
              changes:
              - *17
              - *18
              - {table: *19, row: ["9", "1"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: []
    locks:
    - operations: [null, true]
      baseline:
        serial:
        - plan: *21
          fault: null
          steps:
          - {slot: A, statement: {Redis: {name: SET, text: "SET buyer1 830f2b7a061911f2b1f\u2026 NX PX 3000", arguments: [!bytes 'buyer1', !bytes "830f2b7a061911f2b1f302fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'buyer1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *22
          - *23
          - *24
          - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 buyer1 830f2b7a061911f2b1f\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'buyer1', !bytes "830f2b7a061911f2b1f302fc00000001"], keys: [[EVALSHA, !bytes 'buyer1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Redis: {name: SET, text: "SET buyer1 83221910061911f2a69\u2026 NX PX 3000", arguments: [!bytes 'buyer1', !bytes "83221910061911f2a69d02fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'buyer1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *25
          - *26
          - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 buyer1 83221910061911f2a69\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'buyer1', !bytes "83221910061911f2a69d02fc00000001"], keys: [[EVALSHA, !bytes 'buyer1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: *27
          trace: *28
          reached: 0
          exchanges: *29
          endings: *30
          logs: {}
          state:
            clock: {start: 1798831704.427732, length: 0.2216355800628662}
            changes:
            - *17
            - *18
            - {table: *19, row: ["11", "1"], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *20
            delay_queues: []
            has_unread_keys: false
        - plan: *31
          fault: null
          steps:
          - {slot: B, statement: {Redis: {name: SET, text: "SET buyer1 83317540061911f2b35\u2026 NX PX 3000", arguments: [!bytes 'buyer1', !bytes "83317540061911f2b35c02fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'buyer1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *32
          - *33
          - *34
          - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 buyer1 83317540061911f2b35\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'buyer1', !bytes "83317540061911f2b35c02fc00000001"], keys: [[EVALSHA, !bytes 'buyer1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Redis: {name: SET, text: "SET buyer1 833edee2061911f29bf\u2026 NX PX 3000", arguments: [!bytes 'buyer1', !bytes "833edee2061911f29bf202fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'buyer1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *35
          - *36
          - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 buyer1 833edee2061911f29bf\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'buyer1', !bytes "833edee2061911f29bf202fc00000001"], keys: [[EVALSHA, !bytes 'buyer1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: *37
          trace: *38
          reached: 0
          exchanges: *39
          endings: *40
          logs: {}
          state:
            clock: {start: 1798831704.6679986, length: 0.15887713432312012}
            changes:
            - *17
            - *18
            - {table: *19, row: ["12", "1"], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *20
            delay_queues: []
            has_unread_keys: false
        order_varies: false
        entries:
        - Reference:
            plan: &56 {order: [A], pauses: [], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET buyer1 834fa47a061911f2a57\u2026 NX PX 3000", arguments: [!bytes 'buyer1', !bytes "834fa47a061911f2a57c02fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'buyer1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *22
            - *23
            - *24
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 buyer1 834fa47a061911f2a57\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'buyer1', !bytes "834fa47a061911f2a57c02fc00000001"], keys: [[EVALSHA, !bytes 'buyer1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: &57 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}]
            trace: &58
            - [{id: *11, position: 0, pauses_before: 0, is_uncontended: true}, 0]
            - [{id: *12, position: 0, pauses_before: 0, is_uncontended: true}, 1]
            - [{id: *45, position: 0, pauses_before: 0, is_uncontended: true}, 2]
            - [{id: *13, position: 0, pauses_before: 0, is_uncontended: true}, 3]
            - [{id: *14, position: 0, pauses_before: 0, is_uncontended: true}, 4]
            reached: 0
            exchanges: &59 [*55]
            endings: &60 {A: *16}
            logs: {}
            state:
              clock: {start: 1798831704.8581378, length: 0.09575533866882324}
              changes:
              - *17
              - *18
              - {table: *19, row: ["13", "1"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
        - Reference:
            plan: *21
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET buyer1 84f5932a061911f2ae5\u2026 NX PX 3000", arguments: [!bytes 'buyer1', !bytes "84f5932a061911f2ae5a02fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'buyer1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *22
            - *23
            - *24
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 buyer1 84f5932a061911f2ae5\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'buyer1', !bytes "84f5932a061911f2ae5a02fc00000001"], keys: [[EVALSHA, !bytes 'buyer1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET buyer1 8515e378061911f2895\u2026 NX PX 3000", arguments: [!bytes 'buyer1', !bytes "8515e378061911f2895f02fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'buyer1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *25
            - *26
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 buyer1 8515e378061911f2895\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'buyer1', !bytes "8515e378061911f2895f02fc00000001"], keys: [[EVALSHA, !bytes 'buyer1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: *27
            trace: *28
            reached: 0
            exchanges: *29
            endings: *30
            logs: {}
            state:
              clock: {start: 1798831707.6043413, length: 0.3956875801086426}
              changes:
              - *17
              - *18
              - {table: *19, row: ["20", "1"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
        - Reference:
            plan: *56
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET buyer1 85460aee061911f2bb8\u2026 NX PX 3000", arguments: [!bytes 'buyer1', !bytes "85460aee061911f2bb8d02fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'buyer1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *22
            - *23
            - *24
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 buyer1 85460aee061911f2bb8\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'buyer1', !bytes "85460aee061911f2bb8d02fc00000001"], keys: [[EVALSHA, !bytes 'buyer1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: *57
            trace: *58
            reached: 0
            exchanges: *59
            endings: *60
            logs: {}
            state:
              clock: {start: 1798831708.0627604, length: 0.33739495277404785}
              changes:
              - *17
              - *18
              - {table: *19, row: ["21", "1"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
        - Reference:
            plan: *31
            fault: null
            steps:
            - {slot: B, statement: {Redis: {name: SET, text: "SET buyer1 85e0f914061911f281e\u2026 NX PX 3000", arguments: [!bytes 'buyer1', !bytes "85e0f914061911f281e202fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'buyer1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *32
            - *33
            - *34
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 buyer1 85e0f914061911f281e\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'buyer1', !bytes "85e0f914061911f281e202fc00000001"], keys: [[EVALSHA, !bytes 'buyer1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: SET, text: "SET buyer1 85f193dc061911f2abd\u2026 NX PX 3000", arguments: [!bytes 'buyer1', !bytes "85f193dc061911f2abd202fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'buyer1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *35
            - *36
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 buyer1 85f193dc061911f2abd\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'buyer1', !bytes "85f193dc061911f2abd202fc00000001"], keys: [[EVALSHA, !bytes 'buyer1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: *37
            trace: *38
            reached: 0
            exchanges: *39
            endings: *40
            logs: {}
            state:
              clock: {start: 1798831709.1705337, length: 0.21427106857299805}
              changes:
              - *17
              - *18
              - {table: *19, row: ["23", "1"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
      evidence:
        study:
          holder: A
          keys: [[0, !bytes 'buyer1']]
          are_known: false
          denied: [0]
          runs:
          - trial: {plan: *21, conditions: &61 {keys: [[0, !bytes 'buyer1']], expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *21
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET buyer1 836296f2061911f2a18\u2026 NX PX 3000", arguments: [!bytes 'buyer1', !bytes "836296f2061911f2a18502fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'buyer1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *22
                - *23
                - *24
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 buyer1 836296f2061911f2a18\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'buyer1', !bytes "836296f2061911f2a18502fc00000001"], keys: [[EVALSHA, !bytes 'buyer1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET buyer1 836dc87e061911f2a99\u2026 NX PX 3000", arguments: [!bytes 'buyer1', !bytes "836dc87e061911f2a99f02fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'buyer1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *25
                - *26
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 buyer1 836dc87e061911f2a99\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'buyer1', !bytes "836dc87e061911f2a99f02fc00000001"], keys: [[EVALSHA, !bytes 'buyer1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *27
                trace: *28
                reached: 0
                exchanges: *29
                endings: *30
                logs: {}
                state:
                  clock: {start: 1798831704.9743128, length: 0.17576885223388672}
                  changes:
                  - *17
                  - *18
                  - {table: *19, row: ["14", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *20
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *61
                  states: [[[Absent], [{Expiring: 3000}]], [[{Expiring: 9975}], [{Expiring: 9967}]], &117 [[{Expiring: 9965}], [{Expiring: 9964}]], [[{Expiring: 9963}], [{Expiring: 9962}]], [[{Expiring: 9957}], [Absent]], [[Absent], [{Expiring: 3000}]], [[{Expiring: 9967}], [{Expiring: 9961}]], [[{Expiring: 9958}], [{Expiring: 9957}]], [[{Expiring: 9950}], [Absent]]]
            has_references: false
          - trial: {plan: *62, conditions: *61, is_replay: false}
            run:
              Ok:
                plan: *62
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET buyer1 83818c92061911f2bc8\u2026 NX PX 3000", arguments: [!bytes 'buyer1', !bytes "83818c92061911f2bc8202fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'buyer1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *22
                - &63 {slot: B, statement: &64 {Redis: {name: SET, text: "SET buyer1 838aa93a061911f2ba9\u2026 NX PX 3000", arguments: [!bytes 'buyer1', !bytes "838aa93a061911f2ba9102fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'buyer1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *63
                - *63
                - *63
                - {slot: B, statement: *64, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *23
                - *24
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 buyer1 83818c92061911f2bc8\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'buyer1', !bytes "83818c92061911f2bc8202fc00000001"], keys: [[EVALSHA, !bytes 'buyer1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *25
                - *26
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 buyer1 838aa93a061911f2ba9\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'buyer1', !bytes "838aa93a061911f2ba9102fc00000001"], keys: [[EVALSHA, !bytes 'buyer1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Polled: B}, {Answered: 1}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: A}, {Answered: 6}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Ended: B}]
                trace:
                - *41
                - *65
                - &97 [{id: {actor: B, label: 2418224174, occurrence: 1}, position: 1, pauses_before: 1, is_uncontended: false}, 3]
                - &98 [{id: {actor: B, label: 2418224174, occurrence: 2}, position: 1, pauses_before: 1, is_uncontended: false}, 4]
                - &99 [{id: {actor: B, label: 2418224174, occurrence: 3}, position: 1, pauses_before: 1, is_uncontended: false}, 5]
                - &101 [{id: *12, position: 0, pauses_before: 1, is_uncontended: false}, 1]
                - [&102 {id: *45, position: 0, pauses_before: 1, is_uncontended: false}, 7]
                - [&103 {id: *13, position: 0, pauses_before: 1, is_uncontended: false}, 8]
                - [*66, 9]
                - [{id: &100 {actor: B, label: 2418224174, occurrence: 4}, position: 1, pauses_before: 1, is_uncontended: true}, 6]
                - [&104 {id: *8, position: 1, pauses_before: 1, is_uncontended: true}, 10]
                - [*67, 11]
                - [*68, 12]
                reached: 1
                exchanges: *29
                endings: *30
                logs: {}
                state:
                  clock: {start: 1798831705.1837206, length: 0.6314883232116699}
                  changes:
                  - *17
                  - *18
                  - {table: *19, row: ["15", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *20
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *61
                  states: [[[Absent], [{Expiring: 2999}]], [[{Expiring: 9942}], [{Expiring: 9942}]], [[{Expiring: 9839}], [{Expiring: 9838}]], [[{Expiring: 9731}], [{Expiring: 9728}]], [[{Expiring: 9621}], [{Expiring: 9610}]], [[{Expiring: 9508}], [{Expiring: 9495}]], [[{Expiring: 9494}], [{Expiring: 9492}]], [[{Expiring: 9490}], [{Expiring: 9490}]], [[{Expiring: 9483}], [Absent]], [[Absent], [{Expiring: 2995}]], [[{Expiring: 9957}], [{Expiring: 9955}]], [[{Expiring: 9954}], [{Expiring: 9954}]], [[{Expiring: 9949}], [Absent]]]
            has_references: false
          - trial: {plan: *62, conditions: &73 {keys: [[0, !bytes 'buyer1']], expiring: [0], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *62
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET buyer1 83e49738061911f2b9e\u2026 NX PX 3000", arguments: [!bytes 'buyer1', !bytes "83e49738061911f2b9ec02fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'buyer1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *69
                - {slot: B, statement: {Redis: {name: SET, text: "SET buyer1 83f1a0f4061911f2b0c\u2026 NX PX 3000", arguments: [!bytes 'buyer1', !bytes "83f1a0f4061911f2b0c102fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'buyer1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *70
                - *71
                - *26
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 buyer1 83f1a0f4061911f2b0c\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'buyer1', !bytes "83f1a0f4061911f2b0c102fc00000001"], keys: [[EVALSHA, !bytes 'buyer1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *24
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 buyer1 83e49738061911f2b9e\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'buyer1', !bytes "83e49738061911f2b9ec02fc00000001"], keys: [[EVALSHA, !bytes 'buyer1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Paused: 1}, {LockExpired: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 1}, {Answered: 7}, {Answered: 8}, {Ended: A}]
                trace: *72
                reached: 1
                exchanges: [&76 {slot: A, request: POST /key_per_buyer, status: 500, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<!doctype html>\n<html lang=en>\n<title>500 Internal Server Error</title>\n<h1>Internal Server Error</h1>\n<p>The server encountered an internal error and was unable to complete your request. Either the server is overloaded or there is an error in the application.</p>\n"}, *44]
                endings: {A: &78 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 500\n"}, B: *16}
                logs:
                  A: "[2027-01-01 19:28:26,052] ERROR in app: Exception on /key_per_buyer [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 155, in view\n    with lock():\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 182, in __exit__\n    self.release()\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 276, in release\n    self.do_release(expected_token)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 282, in do_release\n    raise LockNotOwnedError(\nredis.exceptions.LockNotOwnedError: Cannot release a lock that's no longer owned\n127.0.0.1 - - [01/Jan/2027 19:28:26] \"\e[35m\e[1mPOST /key_per_buyer HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831705.8332572, length: 0.3910043239593506}
                  changes:
                  - *17
                  - *18
                  - {table: *19, row: ["16", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *20
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *73
                  states: [[[Absent], [{Expiring: 3000}]], [[Absent], [{Expiring: 3000}]], [[{Expiring: 9957}], [{Expiring: 9950}]], &94 [[{Expiring: 9949}], [{Expiring: 9947}]], [[{Expiring: 9945}], [{Expiring: 9941}]], [[{Expiring: 9935}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: true
          - trial: {plan: &74 {order: [A, B], pauses: [*14, *8], swaps_workers: false}, conditions: *73, is_replay: false}
            run:
              Ok:
                plan: *74
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET buyer1 84233e20061911f280a\u2026 NX PX 3000", arguments: [!bytes 'buyer1', !bytes "84233e20061911f280ac02fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'buyer1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *22
                - *23
                - *24
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 buyer1 84233e20061911f280a\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'buyer1', !bytes "84233e20061911f280ac02fc00000001"], keys: [[EVALSHA, !bytes 'buyer1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET buyer1 8434b4d4061911f2b7d\u2026 NX PX 3000", arguments: [!bytes 'buyer1', !bytes "8434b4d4061911f2b7dc02fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'buyer1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *25
                - *26
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 buyer1 8434b4d4061911f2b7d\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'buyer1', !bytes "8434b4d4061911f2b7dc02fc00000001"], keys: [[EVALSHA, !bytes 'buyer1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {LockExpired: A}, {Answered: 5}, {Paused: 6}, {Answered: 4}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}]
                trace:
                - *41
                - *46
                - *50
                - *51
                - *75
                - [&88 {id: *14, position: 0, pauses_before: 2, is_uncontended: false}, 4]
                - [&89 {id: *8, position: 1, pauses_before: 2, is_uncontended: true}, 6]
                - &90 [{id: *9, position: 1, pauses_before: 2, is_uncontended: true}, 7]
                - &91 [{id: *10, position: 1, pauses_before: 2, is_uncontended: true}, 8]
                reached: 2
                exchanges: &83 [*76, *77]
                endings: &84 {A: *78, B: *15}
                logs:
                  A: "[2027-01-01 19:28:26,456] ERROR in app: Exception on /key_per_buyer [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 155, in view\n    with lock():\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 182, in __exit__\n    self.release()\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 276, in release\n    self.do_release(expected_token)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 282, in do_release\n    raise LockNotOwnedError(\nredis.exceptions.LockNotOwnedError: Cannot release a lock that's no longer owned\n127.0.0.1 - - [01/Jan/2027 19:28:26] \"\e[35m\e[1mPOST /key_per_buyer HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831706.238652, length: 0.399141788482666}
                  changes:
                  - *17
                  - *18
                  - {table: *19, row: ["17", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *20
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *73
                  states: [[[Absent], [{Expiring: 2999}]], [[{Expiring: 9948}], [{Expiring: 9942}]], [[{Expiring: 9939}], [{Expiring: 9931}]], [[{Expiring: 9930}], [{Expiring: 9927}]], [[Absent], [{Expiring: 2996}]], [[{Expiring: 9945}], [{Expiring: 9943}]], [[{Expiring: 9933}], [{Expiring: 9929}]], [[{Expiring: 9927}], [{Expiring: 9927}]], [[{Expiring: 9921}], [Absent]]]
            has_references: false
          - trial: {plan: &79 {order: [A, B], pauses: [*13], swaps_workers: false}, conditions: *73, is_replay: false}
            run:
              Ok:
                plan: *79
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET buyer1 849590b0061911f2b3b\u2026 NX PX 3000", arguments: [!bytes 'buyer1', !bytes "849590b0061911f2b3bd02fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'buyer1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *22
                - *23
                - *24
                - {slot: B, statement: {Redis: {name: SET, text: "SET buyer1 84ada5d8061911f2b7a\u2026 NX PX 3000", arguments: [!bytes 'buyer1', !bytes "84ada5d8061911f2b7a602fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'buyer1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *25
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 buyer1 849590b0061911f2b3b\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'buyer1', !bytes "849590b0061911f2b3bd02fc00000001"], keys: [[EVALSHA, !bytes 'buyer1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *26
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 buyer1 84ada5d8061911f2b7a\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'buyer1', !bytes "84ada5d8061911f2b7a602fc00000001"], keys: [[EVALSHA, !bytes 'buyer1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {LockExpired: A}, {Answered: 4}, {Waited: 5}, {Answered: 3}, {Answered: 5}, {Answered: 6}, {Ended: A}, {Answered: 7}, {Answered: 8}, {Ended: B}]
                trace:
                - *41
                - *46
                - *50
                - [*47, 4]
                - [*48, 5]
                - [*49, 3]
                - *80
                - *81
                - *82
                reached: 1
                exchanges: *83
                endings: *84
                logs:
                  A: "[2027-01-01 19:28:27,328] ERROR in app: Exception on /key_per_buyer [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 155, in view\n    with lock():\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 182, in __exit__\n    self.release()\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 276, in release\n    self.do_release(expected_token)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 282, in do_release\n    raise LockNotOwnedError(\nredis.exceptions.LockNotOwnedError: Cannot release a lock that's no longer owned\n127.0.0.1 - - [01/Jan/2027 19:28:27] \"\e[35m\e[1mPOST /key_per_buyer HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831706.9652388, length: 0.597191333770752}
                  changes:
                  - *17
                  - *18
                  - {table: *19, row: ["19", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *20
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *73
                  states: [[[Absent], [{Expiring: 3000}]], [[{Expiring: 9926}], [{Expiring: 9918}]], [[{Expiring: 9916}], [{Expiring: 9914}]], [[Absent], [{Expiring: 2999}]], [[{Expiring: 9913}], [{Expiring: 9902}]], [[{Expiring: 9885}], [{Expiring: 9884}]], [[{Expiring: 9879}], [{Expiring: 9874}]], [[{Expiring: 9845}], [{Expiring: 9842}]], [[{Expiring: 9824}], [Absent]]]
            has_references: true
          - trial: {plan: *85, conditions: *73, is_replay: false}
            run:
              Ok:
                plan: *85
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET buyer1 857bcb20061911f2906\u2026 NX PX 3000", arguments: [!bytes 'buyer1', !bytes "857bcb20061911f2906002fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'buyer1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *22
                - *23
                - {slot: B, statement: {Redis: {name: SET, text: "SET buyer1 8597bdb2061911f2a24\u2026 NX PX 3000", arguments: [!bytes 'buyer1', !bytes "8597bdb2061911f2a24802fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'buyer1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *25
                - *24
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 buyer1 857bcb20061911f2906\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'buyer1', !bytes "857bcb20061911f2906002fc00000001"], keys: [[EVALSHA, !bytes 'buyer1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *26
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 buyer1 8597bdb2061911f2a24\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'buyer1', !bytes "8597bdb2061911f2a24802fc00000001"], keys: [[EVALSHA, !bytes 'buyer1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: &93 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {LockExpired: A}, {Answered: 3}, {Waited: 4}, {Answered: 2}, {Answered: 5}, {Answered: 4}, {Answered: 6}, {Ended: A}, {Answered: 7}, {Answered: 8}, {Ended: B}]
                trace: *86
                reached: 1
                exchanges: *83
                endings: *84
                logs:
                  A: "[2027-01-01 19:28:28,854] ERROR in app: Exception on /key_per_buyer [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 155, in view\n    with lock():\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 182, in __exit__\n    self.release()\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 276, in release\n    self.do_release(expected_token)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 282, in do_release\n    raise LockNotOwnedError(\nredis.exceptions.LockNotOwnedError: Cannot release a lock that's no longer owned\n127.0.0.1 - - [01/Jan/2027 19:28:28] \"\e[35m\e[1mPOST /key_per_buyer HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831708.481344, length: 0.5987272262573242}
                  changes:
                  - *17
                  - *18
                  - {table: *19, row: ["22", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *20
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *73
                  states: [[[Absent], [{Expiring: 2994}]], [[{Expiring: 9905}], [{Expiring: 9891}]], [[Absent], [{Expiring: 3000}]], [[{Expiring: 9951}], [{Expiring: 9938}]], [[{Expiring: 9924}], [{Expiring: 9917}]], [[{Expiring: 9901}], [{Expiring: 9899}]], [[{Expiring: 9889}], [{Expiring: 9881}]], [[{Expiring: 9863}], [{Expiring: 9861}]], [[{Expiring: 9848}], [Absent]]]
            has_references: false
          - trial: {plan: &87 {order: [A, B], pauses: [*12, *8], swaps_workers: false}, conditions: *73, is_replay: false}
            run:
              Ok:
                plan: *87
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET buyer1 860e3316061911f2ad4\u2026 NX PX 3000", arguments: [!bytes 'buyer1', !bytes "860e3316061911f2ad4e02fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'buyer1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *22
                - {slot: B, statement: {Redis: {name: SET, text: "SET buyer1 861bdeee061911f28a3\u2026 NX PX 3000", arguments: [!bytes 'buyer1', !bytes "861bdeee061911f28a3202fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'buyer1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *25
                - *23
                - *24
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 buyer1 860e3316061911f2ad4\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'buyer1', !bytes "860e3316061911f2ad4e02fc00000001"], keys: [[EVALSHA, !bytes 'buyer1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *26
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 buyer1 861bdeee061911f28a3\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'buyer1', !bytes "861bdeee061911f28a3202fc00000001"], keys: [[EVALSHA, !bytes 'buyer1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Paused: 1}, {LockExpired: A}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}, {Answered: 3}, {Answered: 7}, {Answered: 8}, {Ended: B}]
                trace:
                - *41
                - *65
                - [{id: *12, position: 0, pauses_before: 2, is_uncontended: false}, 1]
                - [{id: *45, position: 0, pauses_before: 2, is_uncontended: false}, 4]
                - [{id: *13, position: 0, pauses_before: 2, is_uncontended: false}, 5]
                - [*88, 6]
                - [*89, 3]
                - *90
                - *91
                reached: 2
                exchanges: *83
                endings: *84
                logs:
                  A: "[2027-01-01 19:28:29,626] ERROR in app: Exception on /key_per_buyer [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 155, in view\n    with lock():\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 182, in __exit__\n    self.release()\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 276, in release\n    self.do_release(expected_token)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 282, in do_release\n    raise LockNotOwnedError(\nredis.exceptions.LockNotOwnedError: Cannot release a lock that's no longer owned\n127.0.0.1 - - [01/Jan/2027 19:28:29] \"\e[35m\e[1mPOST /key_per_buyer HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831709.4557254, length: 0.354236364364624}
                  changes:
                  - *17
                  - *18
                  - {table: *19, row: ["24", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *20
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *73
                  states: [[[Absent], [{Expiring: 2999}]], [[Absent], [{Expiring: 2999}]], [[{Expiring: 9980}], [{Expiring: 9973}]], [[{Expiring: 9972}], [{Expiring: 9970}]], [[{Expiring: 9969}], [{Expiring: 9968}]], [[{Expiring: 9961}], [{Expiring: 9960}]], [[{Expiring: 9952}], [{Expiring: 9950}]], [[{Expiring: 9949}], [{Expiring: 9949}]], [[{Expiring: 9945}], [Absent]]]
            has_references: false
          - trial: {plan: &92 {order: [A, B], pauses: [*45, *42], swaps_workers: false}, conditions: *73, is_replay: false}
            run:
              Ok:
                plan: *92
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET buyer1 8648409c061911f2914\u2026 NX PX 3000", arguments: [!bytes 'buyer1', !bytes "8648409c061911f2914402fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'buyer1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *22
                - *23
                - {slot: B, statement: {Redis: {name: SET, text: "SET buyer1 86537a16061911f2942\u2026 NX PX 3000", arguments: [!bytes 'buyer1', !bytes "86537a16061911f2942f02fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'buyer1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *25
                - *24
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 buyer1 8648409c061911f2914\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'buyer1', !bytes "8648409c061911f2914402fc00000001"], keys: [[EVALSHA, !bytes 'buyer1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *26
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 buyer1 86537a16061911f2942\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'buyer1', !bytes "86537a16061911f2942f02fc00000001"], keys: [[EVALSHA, !bytes 'buyer1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *93
                trace: *86
                reached: 1
                exchanges: *83
                endings: *84
                logs:
                  A: "[2027-01-01 19:28:30,009] ERROR in app: Exception on /key_per_buyer [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 155, in view\n    with lock():\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 182, in __exit__\n    self.release()\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 276, in release\n    self.do_release(expected_token)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 282, in do_release\n    raise LockNotOwnedError(\nredis.exceptions.LockNotOwnedError: Cannot release a lock that's no longer owned\n127.0.0.1 - - [01/Jan/2027 19:28:30] \"\e[35m\e[1mPOST /key_per_buyer HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831709.8561237, length: 0.33882737159729004}
                  changes:
                  - *17
                  - *18
                  - {table: *19, row: ["25", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *20
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *73
                  states: [[[Absent], [{Expiring: 2999}]], [[{Expiring: 9960}], [{Expiring: 9954}]], [[Absent], [{Expiring: 3000}]], [[{Expiring: 9978}], [{Expiring: 9974}]], [[{Expiring: 9962}], [{Expiring: 9957}]], *94, [[{Expiring: 9942}], [{Expiring: 9941}]], [[{Expiring: 9927}], [{Expiring: 9926}]], [[{Expiring: 9921}], [Absent]]]
            has_references: false
          - trial: {plan: *62, conditions: &105 {keys: [[0, !bytes 'buyer1']], expiring: [], is_real_time: false, denial: {key: 0, failure: Timeout}}, is_replay: false}
            run:
              Ok:
                plan: *62
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET buyer1 8695736c061911f2bc4\u2026 NX PX 3000", arguments: [!bytes 'buyer1', !bytes "8695736c061911f2bc4602fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'buyer1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *22
                - &95 {slot: B, statement: &96 {Redis: {name: SET, text: "SET buyer1 86a6f678061911f2bb7\u2026 NX PX 3000", arguments: [!bytes 'buyer1', !bytes "86a6f678061911f2bb7b02fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'buyer1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *95
                - *95
                - *95
                - *95
                - *95
                - *95
                - *95
                - *95
                - *95
                - *95
                - *95
                - *95
                - *95
                - *95
                - *95
                - *95
                - *95
                - *95
                - *95
                - *95
                - *95
                - *95
                - *95
                - *95
                - *95
                - *95
                - *95
                - *95
                - *95
                - *95
                - *95
                - *95
                - *95
                - *95
                - *95
                - *95
                - *95
                - *95
                - *95
                - *95
                - *95
                - *95
                - *95
                - *95
                - *95
                - *95
                - *95
                - *95
                - *95
                - {slot: B, statement: *96, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *23
                - *24
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 buyer1 8695736c061911f2bc4\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'buyer1', !bytes "8695736c061911f2bc4602fc00000001"], keys: [[EVALSHA, !bytes 'buyer1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *25
                - *26
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 buyer1 86a6f678061911f2bb7\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'buyer1', !bytes "86a6f678061911f2bb7b02fc00000001"], keys: [[EVALSHA, !bytes 'buyer1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events:
                - {Answered: 0}
                - {Paused: 1}
                - {Answered: 2}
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
                - {Polled: B}
                - {Answered: 1}
                - {Answered: 53}
                - {Answered: 54}
                - {Answered: 55}
                - {Ended: A}
                - {Answered: 52}
                - {Answered: 56}
                - {Answered: 57}
                - {Answered: 58}
                - {Ended: B}
                trace:
                - *41
                - *65
                - *97
                - *98
                - *99
                - [{id: *100, position: 1, pauses_before: 1, is_uncontended: false}, 6]
                - [{id: {actor: B, label: 2418224174, occurrence: 5}, position: 1, pauses_before: 1, is_uncontended: false}, 7]
                - [{id: {actor: B, label: 2418224174, occurrence: 6}, position: 1, pauses_before: 1, is_uncontended: false}, 8]
                - [{id: {actor: B, label: 2418224174, occurrence: 7}, position: 1, pauses_before: 1, is_uncontended: false}, 9]
                - [{id: {actor: B, label: 2418224174, occurrence: 8}, position: 1, pauses_before: 1, is_uncontended: false}, 10]
                - [{id: {actor: B, label: 2418224174, occurrence: 9}, position: 1, pauses_before: 1, is_uncontended: false}, 11]
                - [{id: {actor: B, label: 2418224174, occurrence: 10}, position: 1, pauses_before: 1, is_uncontended: false}, 12]
                - [{id: {actor: B, label: 2418224174, occurrence: 11}, position: 1, pauses_before: 1, is_uncontended: false}, 13]
                - [{id: {actor: B, label: 2418224174, occurrence: 12}, position: 1, pauses_before: 1, is_uncontended: false}, 14]
                - [{id: {actor: B, label: 2418224174, occurrence: 13}, position: 1, pauses_before: 1, is_uncontended: false}, 15]
                - [{id: {actor: B, label: 2418224174, occurrence: 14}, position: 1, pauses_before: 1, is_uncontended: false}, 16]
                - [{id: {actor: B, label: 2418224174, occurrence: 15}, position: 1, pauses_before: 1, is_uncontended: false}, 17]
                - [{id: {actor: B, label: 2418224174, occurrence: 16}, position: 1, pauses_before: 1, is_uncontended: false}, 18]
                - [{id: {actor: B, label: 2418224174, occurrence: 17}, position: 1, pauses_before: 1, is_uncontended: false}, 19]
                - [{id: {actor: B, label: 2418224174, occurrence: 18}, position: 1, pauses_before: 1, is_uncontended: false}, 20]
                - [{id: {actor: B, label: 2418224174, occurrence: 19}, position: 1, pauses_before: 1, is_uncontended: false}, 21]
                - [{id: {actor: B, label: 2418224174, occurrence: 20}, position: 1, pauses_before: 1, is_uncontended: false}, 22]
                - [{id: {actor: B, label: 2418224174, occurrence: 21}, position: 1, pauses_before: 1, is_uncontended: false}, 23]
                - [{id: {actor: B, label: 2418224174, occurrence: 22}, position: 1, pauses_before: 1, is_uncontended: false}, 24]
                - [{id: {actor: B, label: 2418224174, occurrence: 23}, position: 1, pauses_before: 1, is_uncontended: false}, 25]
                - [{id: {actor: B, label: 2418224174, occurrence: 24}, position: 1, pauses_before: 1, is_uncontended: false}, 26]
                - [{id: {actor: B, label: 2418224174, occurrence: 25}, position: 1, pauses_before: 1, is_uncontended: false}, 27]
                - [{id: {actor: B, label: 2418224174, occurrence: 26}, position: 1, pauses_before: 1, is_uncontended: false}, 28]
                - [{id: {actor: B, label: 2418224174, occurrence: 27}, position: 1, pauses_before: 1, is_uncontended: false}, 29]
                - [{id: {actor: B, label: 2418224174, occurrence: 28}, position: 1, pauses_before: 1, is_uncontended: false}, 30]
                - [{id: {actor: B, label: 2418224174, occurrence: 29}, position: 1, pauses_before: 1, is_uncontended: false}, 31]
                - [{id: {actor: B, label: 2418224174, occurrence: 30}, position: 1, pauses_before: 1, is_uncontended: false}, 32]
                - [{id: {actor: B, label: 2418224174, occurrence: 31}, position: 1, pauses_before: 1, is_uncontended: false}, 33]
                - [{id: {actor: B, label: 2418224174, occurrence: 32}, position: 1, pauses_before: 1, is_uncontended: false}, 34]
                - [{id: {actor: B, label: 2418224174, occurrence: 33}, position: 1, pauses_before: 1, is_uncontended: false}, 35]
                - [{id: {actor: B, label: 2418224174, occurrence: 34}, position: 1, pauses_before: 1, is_uncontended: false}, 36]
                - [{id: {actor: B, label: 2418224174, occurrence: 35}, position: 1, pauses_before: 1, is_uncontended: false}, 37]
                - [{id: {actor: B, label: 2418224174, occurrence: 36}, position: 1, pauses_before: 1, is_uncontended: false}, 38]
                - [{id: {actor: B, label: 2418224174, occurrence: 37}, position: 1, pauses_before: 1, is_uncontended: false}, 39]
                - [{id: {actor: B, label: 2418224174, occurrence: 38}, position: 1, pauses_before: 1, is_uncontended: false}, 40]
                - [{id: {actor: B, label: 2418224174, occurrence: 39}, position: 1, pauses_before: 1, is_uncontended: false}, 41]
                - [{id: {actor: B, label: 2418224174, occurrence: 40}, position: 1, pauses_before: 1, is_uncontended: false}, 42]
                - [{id: {actor: B, label: 2418224174, occurrence: 41}, position: 1, pauses_before: 1, is_uncontended: false}, 43]
                - [{id: {actor: B, label: 2418224174, occurrence: 42}, position: 1, pauses_before: 1, is_uncontended: false}, 44]
                - [{id: {actor: B, label: 2418224174, occurrence: 43}, position: 1, pauses_before: 1, is_uncontended: false}, 45]
                - [{id: {actor: B, label: 2418224174, occurrence: 44}, position: 1, pauses_before: 1, is_uncontended: false}, 46]
                - [{id: {actor: B, label: 2418224174, occurrence: 45}, position: 1, pauses_before: 1, is_uncontended: false}, 47]
                - [{id: {actor: B, label: 2418224174, occurrence: 46}, position: 1, pauses_before: 1, is_uncontended: false}, 48]
                - [{id: {actor: B, label: 2418224174, occurrence: 47}, position: 1, pauses_before: 1, is_uncontended: false}, 49]
                - [{id: {actor: B, label: 2418224174, occurrence: 48}, position: 1, pauses_before: 1, is_uncontended: false}, 50]
                - [{id: {actor: B, label: 2418224174, occurrence: 49}, position: 1, pauses_before: 1, is_uncontended: false}, 51]
                - *101
                - [*102, 53]
                - [*103, 54]
                - [*66, 55]
                - [{id: {actor: B, label: 2418224174, occurrence: 50}, position: 1, pauses_before: 1, is_uncontended: true}, 52]
                - [*104, 56]
                - [*67, 57]
                - [*68, 58]
                reached: 1
                exchanges: *29
                endings: *30
                logs: {}
                state:
                  clock: {start: 1798831710.3539553, length: 6.249699354171753}
                  changes:
                  - *17
                  - *18
                  - {table: *19, row: ["26", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *20
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *105
                  states:
                  - [[Absent], [{Expiring: 2999}]]
                  - [[{Expiring: 15988}], [{Expiring: 15984}]]
                  - [[{Expiring: 15863}], [{Expiring: 15859}]]
                  - [[{Expiring: 15744}], [{Expiring: 15743}]]
                  - [[{Expiring: 15612}], [{Expiring: 15605}]]
                  - [[{Expiring: 15488}], [{Expiring: 15478}]]
                  - [[{Expiring: 15347}], [{Expiring: 15333}]]
                  - [[{Expiring: 15212}], [{Expiring: 15204}]]
                  - [[{Expiring: 15084}], [{Expiring: 15083}]]
                  - [[{Expiring: 14960}], [{Expiring: 14959}]]
                  - [[{Expiring: 14832}], [{Expiring: 14827}]]
                  - [[{Expiring: 14704}], [{Expiring: 14700}]]
                  - [[{Expiring: 14580}], [{Expiring: 14576}]]
                  - [[{Expiring: 14456}], [{Expiring: 14453}]]
                  - [[{Expiring: 14336}], [{Expiring: 14334}]]
                  - [[{Expiring: 14216}], [{Expiring: 14208}]]
                  - [[{Expiring: 14093}], [{Expiring: 14092}]]
                  - [[{Expiring: 13972}], [{Expiring: 13950}]]
                  - [[{Expiring: 13835}], [{Expiring: 13829}]]
                  - [[{Expiring: 13715}], [{Expiring: 13714}]]
                  - [[{Expiring: 13600}], [{Expiring: 13599}]]
                  - [[{Expiring: 13478}], [{Expiring: 13476}]]
                  - [[{Expiring: 13357}], [{Expiring: 13355}]]
                  - [[{Expiring: 13240}], [{Expiring: 13239}]]
                  - [[{Expiring: 13124}], [{Expiring: 13123}]]
                  - [[{Expiring: 13008}], [{Expiring: 13004}]]
                  - [[{Expiring: 12886}], [{Expiring: 12883}]]
                  - [[{Expiring: 12770}], [{Expiring: 12768}]]
                  - [[{Expiring: 12652}], [{Expiring: 12647}]]
                  - [[{Expiring: 12531}], [{Expiring: 12530}]]
                  - [[{Expiring: 12416}], [{Expiring: 12415}]]
                  - [[{Expiring: 12300}], [{Expiring: 12295}]]
                  - [[{Expiring: 12179}], [{Expiring: 12177}]]
                  - [[{Expiring: 12063}], [{Expiring: 12063}]]
                  - [[{Expiring: 11949}], [{Expiring: 11948}]]
                  - [[{Expiring: 11825}], [{Expiring: 11824}]]
                  - [[{Expiring: 11710}], [{Expiring: 11708}]]
                  - [[{Expiring: 11593}], [{Expiring: 11592}]]
                  - [[{Expiring: 11478}], [{Expiring: 11477}]]
                  - [[{Expiring: 11363}], [{Expiring: 11362}]]
                  - [[{Expiring: 11248}], [{Expiring: 11247}]]
                  - [[{Expiring: 11133}], [{Expiring: 11132}]]
                  - [[{Expiring: 11019}], [{Expiring: 11018}]]
                  - [[{Expiring: 10904}], [{Expiring: 10903}]]
                  - [[{Expiring: 10789}], [{Expiring: 10788}]]
                  - [[{Expiring: 10673}], [{Expiring: 10672}]]
                  - [[{Expiring: 10558}], [{Expiring: 10557}]]
                  - [[{Expiring: 10442}], [{Expiring: 10441}]]
                  - [[{Expiring: 10327}], [{Expiring: 10326}]]
                  - [[{Expiring: 10211}], [{Expiring: 10210}]]
                  - [[{Expiring: 10096}], [{Expiring: 10095}]]
                  - [[{Expiring: 9992}], [{Expiring: 9985}]]
                  - [[{Expiring: 9983}], [{Expiring: 9981}]]
                  - [[{Expiring: 9980}], [{Expiring: 9978}]]
                  - [[{Expiring: 9970}], [Absent]]
                  - [[Absent], [{Expiring: 3000}]]
                  - [[{Expiring: 9968}], [{Expiring: 9965}]]
                  - [[{Expiring: 9964}], [{Expiring: 9963}]]
                  - [[{Expiring: 9958}], [Absent]]
            has_references: false
          - trial: {plan: *62, conditions: &108 {keys: [[0, !bytes 'buyer1']], expiring: [], is_real_time: false, denial: {key: 0, failure: Error}}, is_replay: false}
            run:
              Ok:
                plan: *62
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET buyer1 8a56b2c2061911f2b58\u2026 NX PX 3000", arguments: [!bytes 'buyer1', !bytes "8a56b2c2061911f2b58902fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'buyer1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *22
                - {slot: B, statement: {Redis: {name: SET, text: "SET buyer1 8a6094f4061911f293c\u2026 NX PX 3000", arguments: [!bytes 'buyer1', !bytes "8a6094f4061911f293c602fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'buyer1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Error: {message: locklab_source_probe, conflict: null}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: Reject, overlaps_job: false, follows_response: false}
                - *23
                - *24
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 buyer1 8a56b2c2061911f2b58\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'buyer1', !bytes "8a56b2c2061911f2b58902fc00000001"], keys: [[EVALSHA, !bytes 'buyer1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: &109 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Ended: B}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}]
                trace: &110
                - *41
                - *65
                - *106
                - [*107, 3]
                - [*49, 4]
                - [*54, 5]
                reached: 1
                exchanges: &111 [*55, {slot: B, request: POST /key_per_buyer, status: 500, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<!doctype html>\n<html lang=en>\n<title>500 Internal Server Error</title>\n<h1>Internal Server Error</h1>\n<p>The server encountered an internal error and was unable to complete your request. Either the server is overloaded or there is an error in the application.</p>\n"}]
                endings: &112 {A: *16, B: *78}
                logs:
                  B: "[2027-01-01 19:28:36,762] ERROR in app: Exception on /key_per_buyer [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 155, in view\n    with lock():\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 168, in __enter__\n    if self.acquire():\n       ^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 227, in acquire\n    if self.do_acquire(token):\n       ^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 243, in do_acquire\n    if self.redis.set(self.name, token, nx=True, px=timeout):\n       ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/utils.py\", line 523, in wrapper\n    return func(*args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 4457, in set\n    return self.execute_command(\"SET\", *pieces, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 867, in execute_command\n    return self._execute_command(*args, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 889, in _execute_command\n    result = conn.retry.call_with_retry(\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 890, in <lambda>\n    lambda: self._send_command_parse_response(\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 819, in _send_command_parse_response\n    return self.parse_response(conn, command_name, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 935, in parse_response\n    response = connection.read_response()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/connection.py\", line 1437, in read_response\n    raise response\nredis.exceptions.ResponseError: REJECTED locklab_source_probe\n127.0.0.1 - - [01/Jan/2027 19:28:36] \"\e[35m\e[1mPOST /key_per_buyer HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831716.6546857, length: 0.3209242820739746}
                  changes:
                  - *17
                  - *18
                  - {table: *19, row: ["27", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *20
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *108
                  states: [[[Absent], [{Expiring: 3000}]], [[{Expiring: 15987}], [{Expiring: 15986}]], [[{Expiring: 15968}], [{Expiring: 15962}]], [[{Expiring: 15960}], [{Expiring: 15956}]], [[{Expiring: 15955}], [{Expiring: 15954}]], [[{Expiring: 15945}], [Absent]]]
            has_references: false
          - trial: {plan: *62, conditions: &113 {keys: [[0, !bytes 'buyer1']], expiring: [], is_real_time: false, denial: {key: 0, failure: Disconnect}}, is_replay: false}
            run:
              Ok:
                plan: *62
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET buyer1 8a8ff046061911f2ba6\u2026 NX PX 3000", arguments: [!bytes 'buyer1', !bytes "8a8ff046061911f2ba6702fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'buyer1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *22
                - {slot: B, statement: {Redis: {name: SET, text: "SET buyer1 8a97af66061911f2bd4\u2026 NX PX 3000", arguments: [!bytes 'buyer1', !bytes "8a97af66061911f2bd4002fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'buyer1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - *23
                - *24
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 buyer1 8a8ff046061911f2ba6\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'buyer1', !bytes "8a8ff046061911f2ba6702fc00000001"], keys: [[EVALSHA, !bytes 'buyer1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *109
                trace: *110
                reached: 1
                exchanges: *111
                endings: *112
                logs:
                  B: "[2027-01-01 19:28:37,126] ERROR in app: Exception on /key_per_buyer [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 155, in view\n    with lock():\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 168, in __enter__\n    if self.acquire():\n       ^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 227, in acquire\n    if self.do_acquire(token):\n       ^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 243, in do_acquire\n    if self.redis.set(self.name, token, nx=True, px=timeout):\n       ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/utils.py\", line 523, in wrapper\n    return func(*args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 4457, in set\n    return self.execute_command(\"SET\", *pieces, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 867, in execute_command\n    return self._execute_command(*args, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 889, in _execute_command\n    result = conn.retry.call_with_retry(\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 132, in call_with_retry\n    raise error\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 890, in <lambda>\n    lambda: self._send_command_parse_response(\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 819, in _send_command_parse_response\n    return self.parse_response(conn, command_name, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 935, in parse_response\n    response = connection.read_response()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/connection.py\", line 1407, in read_response\n    response = self._parser.read_response(\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/hiredis.py\", line 238, in read_response\n    self.read_from_socket(timeout=timeout)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/hiredis.py\", line 194, in read_from_socket\n    raise ConnectionError(SERVER_CLOSED_CONNECTION_ERROR)\nredis.exceptions.ConnectionError: Connection closed by server.\n127.0.0.1 - - [01/Jan/2027 19:28:37] \"\e[35m\e[1mPOST /key_per_buyer HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831717.0243807, length: 0.2955930233001709}
                  changes:
                  - *17
                  - *18
                  - {table: *19, row: ["28", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *20
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *113
                  states: [[[Absent], [{Expiring: 3000}]], [[{Expiring: 15985}], [{Expiring: 15984}]], [[{Expiring: 15973}], [{Expiring: 15966}]], [[{Expiring: 15964}], [{Expiring: 15963}]], [[{Expiring: 15960}], [{Expiring: 15958}]], [[{Expiring: 15952}], [Absent]]]
            has_references: false
        sources: {"0": {was_tried: true, traces: [[*11, [{file: shop.py, line: 155, function: view, is_package: false}]]], naming_table: []}}
        failure: null
    - operations: [null, false]
      baseline:
        serial: *114
        order_varies: false
        entries:
        - *115
      evidence:
        study:
          holder: A
          keys: [[0, !bytes 'buyer2']]
          are_known: false
          is_leak_only: true
          runs:
          - trial: {plan: *21, conditions: &116 {keys: [[0, !bytes 'buyer2']], expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *21
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET buyer1 8467c3b0061911f2914\u2026 NX PX 3000", arguments: [!bytes 'buyer1', !bytes "8467c3b0061911f2914902fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'buyer1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *22
                - *23
                - *24
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 buyer1 8467c3b0061911f2914\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'buyer1', !bytes "8467c3b0061911f2914902fc00000001"], keys: [[EVALSHA, !bytes 'buyer1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET buyer2 847c1374061911f2ab8\u2026 NX PX 3000", arguments: [!bytes 'buyer2', !bytes "847c1374061911f2ab8202fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'buyer2']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *25
                - *26
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 buyer2 847c1374061911f2ab8\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'buyer2', !bytes "847c1374061911f2ab8202fc00000001"], keys: [[EVALSHA, !bytes 'buyer2']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *27
                trace: *28
                reached: 0
                exchanges: *29
                endings: *30
                logs: {}
                state:
                  clock: {start: 1798831706.670621, length: 0.2660706043243408}
                  changes:
                  - *17
                  - *18
                  - {table: *19, row: ["18", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *20
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *116
                  states: [[[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [{Expiring: 2999}]], [[{Expiring: 9970}], [{Expiring: 9968}]], *117, [[{Expiring: 9952}], [Absent]]]
            has_references: false
        sources: {}
        failure: null
  unchecked: []
  independent: []
  aborted: null
