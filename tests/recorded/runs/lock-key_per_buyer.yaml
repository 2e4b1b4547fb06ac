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
      serial:
      - plan: &21 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET buyer1 d63c9fe805c011f2856\u2026 NX PX 3000", arguments: [!bytes 'buyer1', !bytes 'd63c9fe805c011f2856202fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'buyer1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &22 {slot: A, statement: &2 {Sql: [[UPDATE items SET stock = stock - 1 WHERE id = $1 AND stock > 0, ["1"]]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &23 {slot: A, statement: &5 {Sql: [[INSERT INTO orders (item) VALUES ($1), ["1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &24 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 buyer1 d63c9fe805c011f2856\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'buyer1', !bytes 'd63c9fe805c011f2856202fc00000001'], keys: [[EVALSHA, !bytes 'buyer1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET buyer2 d66712e605c011f2878\u2026 NX PX 3000", arguments: [!bytes 'buyer2', !bytes 'd66712e605c011f2878e02fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'buyer2']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &25 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: &6 {Written: {matched: 0, changed: 0}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &26 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 buyer2 d66712e605c011f2878\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'buyer2', !bytes 'd66712e605c011f2878e02fc00000001'], keys: [[EVALSHA, !bytes 'buyer2']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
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
        exchanges: &29 [&55 {slot: A, request: POST /key_per_buyer, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold'}, &79 {slot: B, request: POST /key_per_buyer, status: 410, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold out'}]
        endings: &30 {A: &16 {has_succeeded: true, exit: {Code: 0}, stdout: sold, stderr: ""}, B: &15 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 410\n"}}
        logs: {}
        state:
          clock: {start: 1798793618.706765, length: 0.5429446697235107}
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
          ports: &20 [17841, 22520, 24535, 25629, 33343, 33877, 33943, 34641, 35335, 35409, 37199, 37343, 37941, 38719, 38819, 39173, 39227, 42445, 42875, 43567, 45667, 46805]
          delay_queues: []
          has_unread_keys: false
      - plan: &31 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: SET, text: "SET buyer2 d69a95bc05c011f2ac5\u2026 NX PX 3000", arguments: [!bytes 'buyer2', !bytes 'd69a95bc05c011f2ac5402fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'buyer2']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &32 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &33 {slot: B, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &34 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 buyer2 d69a95bc05c011f2ac5\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'buyer2', !bytes 'd69a95bc05c011f2ac5402fc00000001'], keys: [[EVALSHA, !bytes 'buyer2']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET buyer1 d6b733ac05c011f2984\u2026 NX PX 3000", arguments: [!bytes 'buyer1', !bytes 'd6b733ac05c011f2984d02fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'buyer1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &35 {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *6, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &36 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 buyer1 d6b733ac05c011f2984\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'buyer1', !bytes 'd6b733ac05c011f2984d02fc00000001'], keys: [[EVALSHA, !bytes 'buyer1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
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
          clock: {start: 1798793619.3312888, length: 0.40483617782592773}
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
        - {slot: A, statement: {Redis: {name: SET, text: "SET buyer1 d6dc69b005c011f2aa7\u2026 NX PX 3000", arguments: [!bytes 'buyer1', !bytes 'd6dc69b005c011f2aa7502fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'buyer1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *22
        - *23
        - *24
        - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 buyer1 d6dc69b005c011f2aa7\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'buyer1', !bytes 'd6dc69b005c011f2aa7502fc00000001'], keys: [[EVALSHA, !bytes 'buyer1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET buyer2 d70335ae05c011f2b5f\u2026 NX PX 3000", arguments: [!bytes 'buyer2', !bytes 'd70335ae05c011f2b5f802fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'buyer2']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *25
        - *26
        - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 buyer2 d70335ae05c011f2b5f\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'buyer2', !bytes 'd70335ae05c011f2b5f802fc00000001'], keys: [[EVALSHA, !bytes 'buyer2']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: *27
        trace: *28
        reached: 0
        exchanges: *29
        endings: *30
        logs: {}
        state:
          clock: {start: 1798793619.7788463, length: 0.4063754081726074}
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
      - Reference:
          plan: *31
          fault: null
          steps:
          - {slot: B, statement: {Redis: {name: SET, text: "SET buyer2 d77e0cd405c011f284a\u2026 NX PX 3000", arguments: [!bytes 'buyer2', !bytes 'd77e0cd405c011f284a602fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'buyer2']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *32
          - *33
          - *34
          - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 buyer2 d77e0cd405c011f284a\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'buyer2', !bytes 'd77e0cd405c011f284a602fc00000001'], keys: [[EVALSHA, !bytes 'buyer2']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Redis: {name: SET, text: "SET buyer1 d7a8b9fc05c011f284a\u2026 NX PX 3000", arguments: [!bytes 'buyer1', !bytes 'd7a8b9fc05c011f284ae02fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'buyer1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *35
          - *36
          - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 buyer1 d7a8b9fc05c011f284a\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'buyer1', !bytes 'd7a8b9fc05c011f284ae02fc00000001'], keys: [[EVALSHA, !bytes 'buyer1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: *37
          trace: *38
          reached: 0
          exchanges: *39
          endings: *40
          logs: {}
          state:
            clock: {start: 1798793620.8305943, length: 0.5349545478820801}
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
            - {slot: A, statement: {Redis: {name: SET, text: "SET buyer1 d723a96005c011f2beb\u2026 NX PX 3000", arguments: [!bytes 'buyer1', !bytes 'd723a96005c011f2beb502fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'buyer1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - &69 {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET buyer2 d73b408405c011f2b46\u2026 NX PX 3000", arguments: [!bytes 'buyer2', !bytes 'd73b408405c011f2b46a02fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'buyer2']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - &70 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &71 {slot: B, statement: *5, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *26
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 buyer2 d73b408405c011f2b46\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'buyer2', !bytes 'd73b408405c011f2b46a02fc00000001'], keys: [[EVALSHA, !bytes 'buyer2']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *24
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 buyer1 d723a96005c011f2beb\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'buyer1', !bytes 'd723a96005c011f2beb502fc00000001'], keys: [[EVALSHA, !bytes 'buyer1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 1}, {Answered: 7}, {Answered: 8}, {Ended: A}]
            trace: &72
            - *41
            - &65 [&47 {id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&48 {id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *42, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&52 {id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&53 {id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&49 {id: *13, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            - [&54 {id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 8]
            reached: 1
            exchanges: [*43, *44]
            endings: *40
            logs: {}
            state:
              clock: {start: 1798793620.2533147, length: 0.49927639961242676}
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
            plan: &81 {order: [A, B], pauses: [*45], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET buyer1 d7e3d9c405c011f2b60\u2026 NX PX 3000", arguments: [!bytes 'buyer1', !bytes 'd7e3d9c405c011f2b60602fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'buyer1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *22
            - *23
            - {slot: B, statement: {Redis: {name: SET, text: "SET buyer2 d80eccc405c011f2965\u2026 NX PX 3000", arguments: [!bytes 'buyer2', !bytes 'd80eccc405c011f2965d02fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'buyer2']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *25
            - *24
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 buyer1 d7e3d9c405c011f2b60\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'buyer1', !bytes 'd7e3d9c405c011f2b60602fc00000001'], keys: [[EVALSHA, !bytes 'buyer1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *26
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 buyer2 d80eccc405c011f2965\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'buyer2', !bytes 'd80eccc405c011f2965d02fc00000001'], keys: [[EVALSHA, !bytes 'buyer2']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Waited: 4}, {Answered: 2}, {Answered: 5}, {Answered: 4}, {Answered: 6}, {Ended: A}, {Answered: 7}, {Answered: 8}, {Ended: B}]
            trace: &82
            - *41
            - *46
            - [*47, 3]
            - [*48, 4]
            - [{id: *45, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [*49, 5]
            - &75 [&66 {id: *14, position: 0, pauses_before: 1, is_uncontended: false}, 6]
            - &76 [&67 {id: *9, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            - &77 [&68 {id: *10, position: 1, pauses_before: 1, is_uncontended: true}, 8]
            reached: 1
            exchanges: *29
            endings: *30
            logs: {}
            state:
              clock: {start: 1798793621.479992, length: 0.9120264053344727}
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
            - {slot: A, statement: {Redis: {name: SET, text: "SET buyer1 d8dec47405c011f2b68\u2026 NX PX 3000", arguments: [!bytes 'buyer1', !bytes 'd8dec47405c011f2b68d02fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'buyer1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *22
            - *23
            - *24
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 buyer1 d8dec47405c011f2b68\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'buyer1', !bytes 'd8dec47405c011f2b68d02fc00000001'], keys: [[EVALSHA, !bytes 'buyer1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET buyer2 d8f850ce05c011f2821\u2026 NX PX 3000", arguments: [!bytes 'buyer2', !bytes 'd8f850ce05c011f2821d02fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'buyer2']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *25
            - *26
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 buyer2 d8f850ce05c011f2821\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'buyer2', !bytes 'd8f850ce05c011f2821d02fc00000001'], keys: [[EVALSHA, !bytes 'buyer2']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}, {Answered: 4}, {Ended: A}]
            trace:
            - *41
            - *46
            - *50
            - *51
            - &89 [*47, 5]
            - [*48, 6]
            - [*52, 7]
            - [*53, 8]
            - [*54, 4]
            reached: 1
            exchanges: *29
            endings: *30
            logs: {}
            state:
              clock: {start: 1798793623.1622956, length: 0.3638606071472168}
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
          - {slot: A, statement: {Redis: {name: SET, text: "SET buyer1 d968b18405c011f2a34\u2026 NX PX 3000", arguments: [!bytes 'buyer1', !bytes 'd968b18405c011f2a34302fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'buyer1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *22
          - *23
          - *24
          - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 buyer1 d968b18405c011f2a34\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'buyer1', !bytes 'd968b18405c011f2a34302fc00000001'], keys: [[EVALSHA, !bytes 'buyer1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Redis: {name: SET, text: "SET buyer1 d98d5af205c011f2ba8\u2026 NX PX 3000", arguments: [!bytes 'buyer1', !bytes 'd98d5af205c011f2ba8802fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'buyer1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *25
          - *26
          - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 buyer1 d98d5af205c011f2ba8\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'buyer1', !bytes 'd98d5af205c011f2ba8802fc00000001'], keys: [[EVALSHA, !bytes 'buyer1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: *27
          trace: *28
          reached: 0
          exchanges: *29
          endings: *30
          logs: {}
          state:
            clock: {start: 1798793624.0511508, length: 0.4730703830718994}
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
          - {slot: B, statement: {Redis: {name: SET, text: "SET buyer1 d9bc6b9e05c011f2874\u2026 NX PX 3000", arguments: [!bytes 'buyer1', !bytes 'd9bc6b9e05c011f2874b02fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'buyer1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *32
          - *33
          - *34
          - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 buyer1 d9bc6b9e05c011f2874\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'buyer1', !bytes 'd9bc6b9e05c011f2874b02fc00000001'], keys: [[EVALSHA, !bytes 'buyer1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Redis: {name: SET, text: "SET buyer1 d9e36eb005c011f28a4\u2026 NX PX 3000", arguments: [!bytes 'buyer1', !bytes 'd9e36eb005c011f28a4002fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'buyer1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *35
          - *36
          - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 buyer1 d9e36eb005c011f28a4\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'buyer1', !bytes 'd9e36eb005c011f28a4002fc00000001'], keys: [[EVALSHA, !bytes 'buyer1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: *37
          trace: *38
          reached: 0
          exchanges: *39
          endings: *40
          logs: {}
          state:
            clock: {start: 1798793624.57292, length: 0.5740165710449219}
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
            - {slot: A, statement: {Redis: {name: SET, text: "SET buyer1 da22dc0805c011f2964\u2026 NX PX 3000", arguments: [!bytes 'buyer1', !bytes 'da22dc0805c011f2964b02fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'buyer1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *22
            - *23
            - *24
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 buyer1 da22dc0805c011f2964\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'buyer1', !bytes 'da22dc0805c011f2964b02fc00000001'], keys: [[EVALSHA, !bytes 'buyer1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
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
              clock: {start: 1798793625.2354329, length: 0.3464524745941162}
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
            - {slot: A, statement: {Redis: {name: SET, text: "SET buyer1 dce30e5e05c011f290f\u2026 NX PX 3000", arguments: [!bytes 'buyer1', !bytes 'dce30e5e05c011f290fa02fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'buyer1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *22
            - *23
            - *24
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 buyer1 dce30e5e05c011f290f\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'buyer1', !bytes 'dce30e5e05c011f290fa02fc00000001'], keys: [[EVALSHA, !bytes 'buyer1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET buyer1 dd1a3b7205c011f2ab5\u2026 NX PX 3000", arguments: [!bytes 'buyer1', !bytes 'dd1a3b7205c011f2ab5f02fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'buyer1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *25
            - *26
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 buyer1 dd1a3b7205c011f2ab5\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'buyer1', !bytes 'dd1a3b7205c011f2ab5f02fc00000001'], keys: [[EVALSHA, !bytes 'buyer1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: *27
            trace: *28
            reached: 0
            exchanges: *29
            endings: *30
            logs: {}
            state:
              clock: {start: 1798793629.831708, length: 0.6720390319824219}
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
        - Reference:
            plan: *56
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET buyer1 dd460cde05c011f2aee\u2026 NX PX 3000", arguments: [!bytes 'buyer1', !bytes 'dd460cde05c011f2aeec02fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'buyer1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *22
            - *23
            - *24
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 buyer1 dd460cde05c011f2aee\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'buyer1', !bytes 'dd460cde05c011f2aeec02fc00000001'], keys: [[EVALSHA, !bytes 'buyer1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: *57
            trace: *58
            reached: 0
            exchanges: *59
            endings: *60
            logs: {}
            state:
              clock: {start: 1798793630.5615668, length: 0.25854992866516113}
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
        - Reference:
            plan: *31
            fault: null
            steps:
            - {slot: B, statement: {Redis: {name: SET, text: "SET buyer1 de4293e605c011f2a18\u2026 NX PX 3000", arguments: [!bytes 'buyer1', !bytes 'de4293e605c011f2a18e02fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'buyer1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *32
            - *33
            - *34
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 buyer1 de4293e605c011f2a18\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'buyer1', !bytes 'de4293e605c011f2a18e02fc00000001'], keys: [[EVALSHA, !bytes 'buyer1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: SET, text: "SET buyer1 de5bbe1605c011f28a0\u2026 NX PX 3000", arguments: [!bytes 'buyer1', !bytes 'de5bbe1605c011f28a0302fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'buyer1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *35
            - *36
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 buyer1 de5bbe1605c011f28a0\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'buyer1', !bytes 'de5bbe1605c011f28a0302fc00000001'], keys: [[EVALSHA, !bytes 'buyer1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: *37
            trace: *38
            reached: 0
            exchanges: *39
            endings: *40
            logs: {}
            state:
              clock: {start: 1798793632.1679378, length: 0.4217703342437744}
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
      evidence:
        study:
          holder: A
          keys: [[0, !bytes 'buyer1']]
          are_known: false
          runs:
          - trial: {plan: *21, conditions: &61 {keys: [[0, !bytes 'buyer1']], expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *21
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET buyer1 da6ce94205c011f2862\u2026 NX PX 3000", arguments: [!bytes 'buyer1', !bytes 'da6ce94205c011f2862f02fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'buyer1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *22
                - *23
                - *24
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 buyer1 da6ce94205c011f2862\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'buyer1', !bytes 'da6ce94205c011f2862f02fc00000001'], keys: [[EVALSHA, !bytes 'buyer1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET buyer1 dab9a96205c011f291d\u2026 NX PX 3000", arguments: [!bytes 'buyer1', !bytes 'dab9a96205c011f291d802fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'buyer1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *25
                - *26
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 buyer1 dab9a96205c011f291d\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'buyer1', !bytes 'dab9a96205c011f291d802fc00000001'], keys: [[EVALSHA, !bytes 'buyer1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *27
                trace: *28
                reached: 0
                exchanges: *29
                endings: *30
                logs: {}
                state:
                  clock: {start: 1798793625.6637962, length: 0.9906516075134277}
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
                  states: [[[Absent], [{Expiring: 2996}]], [[{Expiring: 9866}], [{Expiring: 9838}]], [[{Expiring: 9829}], [{Expiring: 9808}]], [[{Expiring: 9799}], [{Expiring: 9777}]], [[{Expiring: 9748}], [Absent]], [[Absent], [{Expiring: 2981}]], [[{Expiring: 9913}], [{Expiring: 9900}]], [[{Expiring: 9884}], [{Expiring: 9869}]], [[{Expiring: 9841}], [Absent]]]
            has_references: false
          - trial: {plan: *62, conditions: *61, is_replay: false}
            run:
              Ok:
                plan: *62
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET buyer1 daf7dde005c011f281f\u2026 NX PX 3000", arguments: [!bytes 'buyer1', !bytes 'daf7dde005c011f281f702fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'buyer1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *22
                - &63 {slot: B, statement: &64 {Redis: {name: SET, text: "SET buyer1 db1dcc3005c011f2849\u2026 NX PX 3000", arguments: [!bytes 'buyer1', !bytes 'db1dcc3005c011f2849002fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'buyer1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *63
                - *63
                - *63
                - {slot: B, statement: *64, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *23
                - *24
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 buyer1 daf7dde005c011f281f\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'buyer1', !bytes 'daf7dde005c011f281f702fc00000001'], keys: [[EVALSHA, !bytes 'buyer1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *25
                - *26
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 buyer1 db1dcc3005c011f2849\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'buyer1', !bytes 'db1dcc3005c011f2849002fc00000001'], keys: [[EVALSHA, !bytes 'buyer1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Polled: B}, {Answered: 1}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: A}, {Answered: 6}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Ended: B}]
                trace:
                - *41
                - *65
                - [{id: {actor: B, label: 2418224174, occurrence: 1}, position: 1, pauses_before: 1, is_uncontended: false}, 3]
                - [{id: {actor: B, label: 2418224174, occurrence: 2}, position: 1, pauses_before: 1, is_uncontended: false}, 4]
                - [{id: {actor: B, label: 2418224174, occurrence: 3}, position: 1, pauses_before: 1, is_uncontended: false}, 5]
                - [{id: *12, position: 0, pauses_before: 1, is_uncontended: false}, 1]
                - [{id: *45, position: 0, pauses_before: 1, is_uncontended: false}, 7]
                - [{id: *13, position: 0, pauses_before: 1, is_uncontended: false}, 8]
                - [*66, 9]
                - [{id: {actor: B, label: 2418224174, occurrence: 4}, position: 1, pauses_before: 1, is_uncontended: true}, 6]
                - [{id: *8, position: 1, pauses_before: 1, is_uncontended: true}, 10]
                - [*67, 11]
                - [*68, 12]
                reached: 1
                exchanges: *29
                endings: *30
                logs: {}
                state:
                  clock: {start: 1798793626.6867852, length: 1.277536392211914}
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
                  states: [[[Absent], [{Expiring: 2998}]], [[{Expiring: 9758}], [{Expiring: 9747}]], [[{Expiring: 9632}], [{Expiring: 9612}]], [[{Expiring: 9470}], [{Expiring: 9469}]], [[{Expiring: 9357}], [{Expiring: 9349}]], [[{Expiring: 9208}], [{Expiring: 9188}]], [[{Expiring: 9162}], [{Expiring: 9139}]], [[{Expiring: 9135}], [{Expiring: 9119}]], [[{Expiring: 9097}], [Absent]], [[Absent], [{Expiring: 3000}]], [[{Expiring: 9919}], [{Expiring: 9902}]], [[{Expiring: 9899}], [{Expiring: 9883}]], [[{Expiring: 9859}], [Absent]]]
            has_references: false
          - trial: {plan: *62, conditions: &73 {keys: [[0, !bytes 'buyer1']], expiring: [0], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *62
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET buyer1 dbc8205405c011f2aed\u2026 NX PX 3000", arguments: [!bytes 'buyer1', !bytes 'dbc8205405c011f2aedf02fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'buyer1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *69
                - {slot: B, statement: {Redis: {name: SET, text: "SET buyer1 dbe713ec05c011f28ed\u2026 NX PX 3000", arguments: [!bytes 'buyer1', !bytes 'dbe713ec05c011f28ed402fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'buyer1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *70
                - *71
                - *26
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 buyer1 dbe713ec05c011f28ed\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'buyer1', !bytes 'dbe713ec05c011f28ed402fc00000001'], keys: [[EVALSHA, !bytes 'buyer1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *24
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 buyer1 dbc8205405c011f2aed\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'buyer1', !bytes 'dbc8205405c011f2aedf02fc00000001'], keys: [[EVALSHA, !bytes 'buyer1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Paused: 1}, {LockExpired: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 1}, {Answered: 7}, {Answered: 8}, {Ended: A}]
                trace: *72
                reached: 1
                exchanges: [&78 {slot: A, request: POST /key_per_buyer, status: 500, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<!doctype html>\n<html lang=en>\n<title>500 Internal Server Error</title>\n<h1>Internal Server Error</h1>\n<p>The server encountered an internal error and was unable to complete your request. Either the server is overloaded or there is an error in the application.</p>\n"}, *44]
                endings: {A: &80 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 500\n"}, B: *16}
                logs:
                  A: "[2027-01-01 08:53:48,605] ERROR in app: Exception on /key_per_buyer [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/locks/shop.py\", line 155, in view\n    with lock():\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 182, in __exit__\n    self.release()\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 276, in release\n    self.do_release(expected_token)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 282, in do_release\n    raise LockNotOwnedError(\nredis.exceptions.LockNotOwnedError: Cannot release a lock that's no longer owned\n127.0.0.1 - - [01/Jan/2027 08:53:48] \"\e[35m\e[1mPOST /key_per_buyer HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798793628.016132, length: 0.8083388805389404}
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
                  states: [[[Absent], [{Expiring: 2981}]], [[Absent], [{Expiring: 2999}]], [[{Expiring: 9956}], [{Expiring: 9933}]], [[{Expiring: 9931}], [{Expiring: 9927}]], [[{Expiring: 9926}], [{Expiring: 9899}]], [[{Expiring: 9892}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: true
          - trial: {plan: &74 {order: [A, B], pauses: [*13], swaps_workers: false}, conditions: *73, is_replay: false}
            run:
              Ok:
                plan: *74
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET buyer1 dc4cd6aa05c011f2a66\u2026 NX PX 3000", arguments: [!bytes 'buyer1', !bytes 'dc4cd6aa05c011f2a66e02fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'buyer1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *22
                - *23
                - *24
                - {slot: B, statement: {Redis: {name: SET, text: "SET buyer1 dc6d982205c011f295a\u2026 NX PX 3000", arguments: [!bytes 'buyer1', !bytes 'dc6d982205c011f295a402fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'buyer1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *25
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 buyer1 dc4cd6aa05c011f2a66\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'buyer1', !bytes 'dc4cd6aa05c011f2a66e02fc00000001'], keys: [[EVALSHA, !bytes 'buyer1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *26
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 buyer1 dc6d982205c011f295a\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'buyer1', !bytes 'dc6d982205c011f295a402fc00000001'], keys: [[EVALSHA, !bytes 'buyer1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {LockExpired: A}, {Answered: 4}, {Waited: 5}, {Answered: 3}, {Answered: 5}, {Answered: 6}, {Ended: A}, {Answered: 7}, {Answered: 8}, {Ended: B}]
                trace:
                - *41
                - *46
                - *50
                - [*47, 4]
                - [*48, 5]
                - [*49, 3]
                - *75
                - *76
                - *77
                reached: 1
                exchanges: &83 [*78, *79]
                endings: &84 {A: *80, B: *15}
                logs:
                  A: "[2027-01-01 08:53:49,401] ERROR in app: Exception on /key_per_buyer [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/locks/shop.py\", line 155, in view\n    with lock():\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 182, in __exit__\n    self.release()\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 276, in release\n    self.do_release(expected_token)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 282, in do_release\n    raise LockNotOwnedError(\nredis.exceptions.LockNotOwnedError: Cannot release a lock that's no longer owned\n127.0.0.1 - - [01/Jan/2027 08:53:49] \"\e[35m\e[1mPOST /key_per_buyer HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798793628.8902907, length: 0.801274299621582}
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
                  states: [[[Absent], [{Expiring: 2988}]], [[{Expiring: 9943}], [{Expiring: 9935}]], [[{Expiring: 9929}], [{Expiring: 9922}]], [[Absent], [{Expiring: 2998}]], [[{Expiring: 9916}], [{Expiring: 9883}]], [[{Expiring: 9863}], [{Expiring: 9862}]], [[{Expiring: 9848}], [{Expiring: 9831}]], [[{Expiring: 9780}], [{Expiring: 9774}]], [[{Expiring: 9755}], [Absent]]]
            has_references: true
          - trial: {plan: *81, conditions: *73, is_replay: false}
            run:
              Ok:
                plan: *81
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET buyer1 dd914c6205c011f2ab7\u2026 NX PX 3000", arguments: [!bytes 'buyer1', !bytes 'dd914c6205c011f2ab7f02fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'buyer1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *22
                - *23
                - {slot: B, statement: {Redis: {name: SET, text: "SET buyer1 ddb972fa05c011f2822\u2026 NX PX 3000", arguments: [!bytes 'buyer1', !bytes 'ddb972fa05c011f2822e02fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'buyer1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *25
                - *24
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 buyer1 dd914c6205c011f2ab7\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'buyer1', !bytes 'dd914c6205c011f2ab7f02fc00000001'], keys: [[EVALSHA, !bytes 'buyer1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *26
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 buyer1 ddb972fa05c011f2822\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'buyer1', !bytes 'ddb972fa05c011f2822e02fc00000001'], keys: [[EVALSHA, !bytes 'buyer1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: &87 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {LockExpired: A}, {Answered: 3}, {Waited: 4}, {Answered: 2}, {Answered: 5}, {Answered: 4}, {Answered: 6}, {Ended: A}, {Answered: 7}, {Answered: 8}, {Ended: B}]
                trace: *82
                reached: 1
                exchanges: *83
                endings: *84
                logs:
                  A: "[2027-01-01 08:53:51,671] ERROR in app: Exception on /key_per_buyer [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/locks/shop.py\", line 155, in view\n    with lock():\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 182, in __exit__\n    self.release()\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 276, in release\n    self.do_release(expected_token)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 282, in do_release\n    raise LockNotOwnedError(\nredis.exceptions.LockNotOwnedError: Cannot release a lock that's no longer owned\n127.0.0.1 - - [01/Jan/2027 08:53:51] \"\e[35m\e[1mPOST /key_per_buyer HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798793630.9919074, length: 1.0037436485290527}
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
                lock_watch:
                  conditions: *73
                  states: [[[Absent], [{Expiring: 2995}]], [[{Expiring: 9899}], [{Expiring: 9881}]], [[Absent], [{Expiring: 2993}]], [[{Expiring: 9888}], [{Expiring: 9877}]], [[{Expiring: 9830}], [{Expiring: 9815}]], [[{Expiring: 9769}], [{Expiring: 9748}]], [[{Expiring: 9728}], [{Expiring: 9727}]], [[{Expiring: 9660}], [{Expiring: 9644}]], [[{Expiring: 9621}], [Absent]]]
            has_references: false
          - trial: {plan: &85 {order: [A, B], pauses: [*12, *8], swaps_workers: false}, conditions: *73, is_replay: false}
            run:
              Ok:
                plan: *85
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET buyer1 de8cc9fc05c011f2adf\u2026 NX PX 3000", arguments: [!bytes 'buyer1', !bytes 'de8cc9fc05c011f2adf902fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'buyer1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *22
                - {slot: B, statement: {Redis: {name: SET, text: "SET buyer1 dea6315805c011f2a13\u2026 NX PX 3000", arguments: [!bytes 'buyer1', !bytes 'dea6315805c011f2a13902fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'buyer1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *25
                - *23
                - *24
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 buyer1 de8cc9fc05c011f2adf\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'buyer1', !bytes 'de8cc9fc05c011f2adf902fc00000001'], keys: [[EVALSHA, !bytes 'buyer1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *26
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 buyer1 dea6315805c011f2a13\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'buyer1', !bytes 'dea6315805c011f2a13902fc00000001'], keys: [[EVALSHA, !bytes 'buyer1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Paused: 1}, {LockExpired: A}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}, {Answered: 3}, {Answered: 7}, {Answered: 8}, {Ended: B}]
                trace:
                - *41
                - *65
                - [{id: *12, position: 0, pauses_before: 2, is_uncontended: false}, 1]
                - [{id: *45, position: 0, pauses_before: 2, is_uncontended: false}, 4]
                - [{id: *13, position: 0, pauses_before: 2, is_uncontended: false}, 5]
                - [&90 {id: *14, position: 0, pauses_before: 2, is_uncontended: false}, 6]
                - [&91 {id: *8, position: 1, pauses_before: 2, is_uncontended: true}, 3]
                - &92 [{id: *9, position: 1, pauses_before: 2, is_uncontended: true}, 7]
                - &93 [{id: *10, position: 1, pauses_before: 2, is_uncontended: true}, 8]
                reached: 2
                exchanges: *83
                endings: *84
                logs:
                  A: "[2027-01-01 08:53:53,027] ERROR in app: Exception on /key_per_buyer [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/locks/shop.py\", line 155, in view\n    with lock():\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 182, in __exit__\n    self.release()\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 276, in release\n    self.do_release(expected_token)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 282, in do_release\n    raise LockNotOwnedError(\nredis.exceptions.LockNotOwnedError: Cannot release a lock that's no longer owned\n127.0.0.1 - - [01/Jan/2027 08:53:53] \"\e[35m\e[1mPOST /key_per_buyer HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798793632.7101438, length: 0.517136812210083}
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
                  states: [[[Absent], [{Expiring: 2993}]], [[Absent], [{Expiring: 2999}]], [[{Expiring: 9963}], [{Expiring: 9946}]], [[{Expiring: 9934}], [{Expiring: 9930}]], [[{Expiring: 9924}], [{Expiring: 9922}]], [[{Expiring: 9915}], [{Expiring: 9911}]], [[{Expiring: 9893}], [{Expiring: 9890}]], [[{Expiring: 9881}], [{Expiring: 9880}]], [[{Expiring: 9873}], [Absent]]]
            has_references: false
          - trial: {plan: &86 {order: [A, B], pauses: [*45, *42], swaps_workers: false}, conditions: *73, is_replay: false}
            run:
              Ok:
                plan: *86
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET buyer1 defc568c05c011f28b4\u2026 NX PX 3000", arguments: [!bytes 'buyer1', !bytes 'defc568c05c011f28b4002fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'buyer1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *22
                - *23
                - {slot: B, statement: {Redis: {name: SET, text: "SET buyer1 df2666d405c011f2a7f\u2026 NX PX 3000", arguments: [!bytes 'buyer1', !bytes 'df2666d405c011f2a7f102fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'buyer1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *25
                - *24
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 buyer1 defc568c05c011f28b4\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'buyer1', !bytes 'defc568c05c011f28b4002fc00000001'], keys: [[EVALSHA, !bytes 'buyer1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *26
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 buyer1 df2666d405c011f2a7f\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'buyer1', !bytes 'df2666d405c011f2a7f102fc00000001'], keys: [[EVALSHA, !bytes 'buyer1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *87
                trace: *82
                reached: 1
                exchanges: *83
                endings: *84
                logs:
                  A: "[2027-01-01 08:53:54,148] ERROR in app: Exception on /key_per_buyer [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/locks/shop.py\", line 155, in view\n    with lock():\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 182, in __exit__\n    self.release()\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 276, in release\n    self.do_release(expected_token)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 282, in do_release\n    raise LockNotOwnedError(\nredis.exceptions.LockNotOwnedError: Cannot release a lock that's no longer owned\n127.0.0.1 - - [01/Jan/2027 08:53:54] \"\e[35m\e[1mPOST /key_per_buyer HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798793633.3741882, length: 1.0161008834838867}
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
                lock_watch:
                  conditions: *73
                  states: [[[Absent], [{Expiring: 2985}]], [[{Expiring: 9938}], [{Expiring: 9910}]], [[Absent], [{Expiring: 2962}]], [[{Expiring: 9886}], [{Expiring: 9865}]], [[{Expiring: 9830}], [{Expiring: 9802}]], [[{Expiring: 9779}], [{Expiring: 9760}]], [[{Expiring: 9744}], [{Expiring: 9719}]], [[{Expiring: 9648}], [{Expiring: 9646}]], [[{Expiring: 9640}], [Absent]]]
            has_references: false
          - trial: {plan: &88 {order: [A, B], pauses: [*14, *8], swaps_workers: false}, conditions: *73, is_replay: false}
            run:
              Ok:
                plan: *88
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET buyer1 dfbc770005c011f29f7\u2026 NX PX 3000", arguments: [!bytes 'buyer1', !bytes 'dfbc770005c011f29f7002fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'buyer1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *22
                - *23
                - *24
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 buyer1 dfbc770005c011f29f7\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'buyer1', !bytes 'dfbc770005c011f29f7002fc00000001'], keys: [[EVALSHA, !bytes 'buyer1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET buyer1 dfe2a29005c011f2966\u2026 NX PX 3000", arguments: [!bytes 'buyer1', !bytes 'dfe2a29005c011f2966502fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'buyer1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *25
                - *26
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 buyer1 dfe2a29005c011f2966\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'buyer1', !bytes 'dfe2a29005c011f2966502fc00000001'], keys: [[EVALSHA, !bytes 'buyer1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {LockExpired: A}, {Answered: 5}, {Paused: 6}, {Answered: 4}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}]
                trace:
                - *41
                - *46
                - *50
                - *51
                - *89
                - [*90, 4]
                - [*91, 6]
                - *92
                - *93
                reached: 2
                exchanges: *83
                endings: *84
                logs:
                  A: "[2027-01-01 08:53:55,100] ERROR in app: Exception on /key_per_buyer [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/locks/shop.py\", line 155, in view\n    with lock():\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 182, in __exit__\n    self.release()\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 276, in release\n    self.do_release(expected_token)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 282, in do_release\n    raise LockNotOwnedError(\nredis.exceptions.LockNotOwnedError: Cannot release a lock that's no longer owned\n127.0.0.1 - - [01/Jan/2027 08:53:55] \"\e[35m\e[1mPOST /key_per_buyer HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798793634.6486564, length: 0.7193336486816406}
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
                  states: [[[Absent], [{Expiring: 2994}]], [[{Expiring: 9908}], [{Expiring: 9895}]], [[{Expiring: 9892}], [{Expiring: 9877}]], [[{Expiring: 9874}], [{Expiring: 9866}]], [[Absent], [{Expiring: 2999}]], [[{Expiring: 9912}], [{Expiring: 9911}]], [[{Expiring: 9880}], [{Expiring: 9868}]], [[{Expiring: 9860}], [{Expiring: 9847}]], [[{Expiring: 9835}], [Absent]]]
            has_references: false
        sources: {"0": {was_tried: true, traces: [[*11, [{file: shop.py, line: 155, function: view, is_package: false}]]], naming_table: []}}
        failure: null
  unchecked: []
  independent: []
  aborted: null
