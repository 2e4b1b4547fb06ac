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
    progress: {coverage: {run: [4, 0], missed: [0, 0], pending: [4, 12]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial: &50
      - plan: &28 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SADD, text: "SADD shop:active 751f092db8964bf584b\u2026", arguments: &2 [!bytes 'shop:active', !bytes "751f092db8964bf584b051d64955d686"], keys: [[SADD, !bytes 'shop:active']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &29 {slot: A, statement: &3 {Sql: [[UPDATE items SET stock = stock - 1 WHERE id = $1 AND stock > 0, ["2"]]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &30 {slot: A, statement: &4 {Sql: [[INSERT INTO orders (item) VALUES ($1), ["2"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &31 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SREM, text: "SREM shop:active 751f092db8964bf584b\u2026", arguments: *2, keys: [[SREM, !bytes 'shop:active']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SADD, text: "SADD shop:active b198bbe8b40e47069f5\u2026", arguments: &5 [!bytes 'shop:active', !bytes 'b198bbe8b40e47069f51ae18a1ad7dfb'], keys: [[SADD, !bytes 'shop:active']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &33 {slot: B, statement: *3, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &34 {slot: B, statement: *4, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &35 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SREM, text: "SREM shop:active b198bbe8b40e47069f5\u2026", arguments: *5, keys: [[SREM, !bytes 'shop:active']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &37 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}]
        trace: &38
        - &42 [{id: &17 {actor: A, label: 286125994, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &45 [{id: &18 {actor: A, label: 1729283829, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &19 {actor: A, label: 2716631783, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &20 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &21 {actor: A, label: 1097547241, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: &12 {actor: B, label: 286125994, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: &13 {actor: B, label: 1729283829, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: &14 {actor: B, label: 2716631783, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: &15 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - [{id: &16 {actor: B, label: 1097547241, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        reached: 0
        exchanges: &39 [&23 {slot: A, request: POST /in_flight_gauge, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold'}, &22 {slot: B, request: POST /in_flight_gauge, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold'}]
        endings: &24 {A: &6 {has_succeeded: true, exit: {Code: 0}, stdout: sold, stderr: ""}, B: *6}
        logs: {}
        state:
          clock: {start: 1798793369.4439118, length: 0.4761464595794678}
          changes:
          - &25
            table: &7 {name: items, columns: [&8 {name: id, is_key: true, data_type: "", is_generated: false}, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: fence, is_key: false, data_type: "", is_generated: false}], quoted: public.items, is_view: false}
            row: ["2", "3", "0"]
            count: 1
          - &26
            table: *7
            row: ["2", "5", "0"]
            count: -1
          - {table: &9 {name: orders, columns: [*8, {name: item, is_key: false, data_type: "", is_generated: false}], quoted: public.orders, is_view: false}, row: ["3", "2"], count: 1}
          - {table: *9, row: ["4", "2"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &27 [21477, 23685, 24494, 29110, 34119, 34377, 35063, 35309, 36019, 36273, 38087, 38787, 38893, 38907, 39013, 39259, 40691, 43113, 43243, 46039, 46125, 46561]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: SADD, text: "SADD shop:active 776675e5dbc14c149bb\u2026", arguments: &10 [!bytes 'shop:active', !bytes "776675e5dbc14c149bbc5c00a704f0aa"], keys: [[SADD, !bytes 'shop:active']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *3, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SREM, text: "SREM shop:active 776675e5dbc14c149bb\u2026", arguments: *10, keys: [[SREM, !bytes 'shop:active']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SADD, text: "SADD shop:active e5f415ec4d3647728d2\u2026", arguments: &11 [!bytes 'shop:active', !bytes 'e5f415ec4d3647728d290a67cb7a1c5a'], keys: [[SADD, !bytes 'shop:active']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *3, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *4, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SREM, text: "SREM shop:active e5f415ec4d3647728d2\u2026", arguments: *11, keys: [[SREM, !bytes 'shop:active']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: A}]
        trace:
        - [{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *14, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *15, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *16, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: *17, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: *18, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: *19, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: *20, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - [{id: *21, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        reached: 0
        exchanges: [*22, *23]
        endings: *24
        logs: {}
        state:
          clock: {start: 1798793369.9465194, length: 0.4178440570831299}
          changes:
          - *25
          - *26
          - {table: *9, row: ["5", "2"], count: 1}
          - {table: *9, row: ["6", "2"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *27
          delay_queues: []
          has_unread_keys: false
      - plan: *28
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SADD, text: "SADD shop:active 2ada8dedd5fb48da834\u2026", arguments: &32 [!bytes 'shop:active', !bytes "2ada8dedd5fb48da8344fd43faf0e2b0"], keys: [[SADD, !bytes 'shop:active']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *29
        - *30
        - *31
        - {slot: A, statement: {Redis: {name: SREM, text: "SREM shop:active 2ada8dedd5fb48da834\u2026", arguments: *32, keys: [[SREM, !bytes 'shop:active']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SADD, text: "SADD shop:active 90c7ed974cd34927b91\u2026", arguments: &36 [!bytes 'shop:active', !bytes "90c7ed974cd34927b91784b21cc605d0"], keys: [[SADD, !bytes 'shop:active']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *33
        - *34
        - *35
        - {slot: B, statement: {Redis: {name: SREM, text: "SREM shop:active 90c7ed974cd34927b91\u2026", arguments: *36, keys: [[SREM, !bytes 'shop:active']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: *37
        trace: *38
        reached: 0
        exchanges: *39
        endings: *24
        logs: {}
        state:
          clock: {start: 1798793370.461966, length: 0.48304176330566406}
          changes:
          - *25
          - *26
          - {table: *9, row: ["7", "2"], count: 1}
          - {table: *9, row: ["8", "2"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *27
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: &54 {order: [A, B], pauses: [*18], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SADD, text: "SADD shop:active 4df7ba0819184ec28f8\u2026", arguments: &41 [!bytes 'shop:active', !bytes "4df7ba0819184ec28f86d3508513f9e8"], keys: [[SADD, !bytes 'shop:active']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *29
            - {slot: B, statement: {Redis: {name: SADD, text: "SADD shop:active ddaff90d74424a90abb\u2026", arguments: &40 [!bytes 'shop:active', !bytes 'ddaff90d74424a90abb86ec4934f2bde'], keys: [[SADD, !bytes 'shop:active']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *33
            - *34
            - *35
            - {slot: B, statement: {Redis: {name: SREM, text: "SREM shop:active ddaff90d74424a90abb\u2026", arguments: *40, keys: [[SREM, !bytes 'shop:active']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *30
            - *31
            - {slot: A, statement: {Redis: {name: SREM, text: "SREM shop:active 4df7ba0819184ec28f8\u2026", arguments: *41, keys: [[SREM, !bytes 'shop:active']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: &57 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 1}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: A}]
            trace: &58
            - *42
            - [&46 {id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&47 {id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *15, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *16, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *18, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&48 {id: *19, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            - [&49 {id: *20, position: 0, pauses_before: 1, is_uncontended: true}, 8]
            - [{id: *21, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            reached: 1
            exchanges: *39
            endings: *24
            logs: {}
            state:
              clock: {start: 1798793371.197671, length: 0.7707278728485107}
              changes:
              - *25
              - *26
              - {table: *9, row: ["10", "2"], count: 1}
              - {table: *9, row: ["9", "2"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *27
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*19], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SADD, text: "SADD shop:active 0412cfa9b65a4ba0b99\u2026", arguments: &43 [!bytes 'shop:active', !bytes "0412cfa9b65a4ba0b99f69b7827f2127"], keys: [[SADD, !bytes 'shop:active']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *29
            - *30
            - {slot: B, statement: {Redis: {name: SADD, text: "SADD shop:active 293be5add5ab4c3cbf6\u2026", arguments: &44 [!bytes 'shop:active', !bytes "293be5add5ab4c3cbf6e8a27248dc1ca"], keys: [[SADD, !bytes 'shop:active']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *33
            - *31
            - {slot: A, statement: {Redis: {name: SREM, text: "SREM shop:active 0412cfa9b65a4ba0b99\u2026", arguments: *43, keys: [[SREM, !bytes 'shop:active']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *34
            - *35
            - {slot: B, statement: {Redis: {name: SREM, text: "SREM shop:active 293be5add5ab4c3cbf6\u2026", arguments: *44, keys: [[SREM, !bytes 'shop:active']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Waited: 4}, {Answered: 2}, {Answered: 5}, {Answered: 4}, {Answered: 6}, {Ended: A}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}]
            trace:
            - *42
            - *45
            - [*46, 3]
            - [*47, 4]
            - [*48, 2]
            - [*49, 5]
            - [{id: *21, position: 0, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *14, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            - [{id: *15, position: 1, pauses_before: 1, is_uncontended: true}, 8]
            - [{id: *16, position: 1, pauses_before: 1, is_uncontended: true}, 9]
            reached: 1
            exchanges: *39
            endings: *24
            logs: {}
            state:
              clock: {start: 1798793372.0984056, length: 0.9300591945648193}
              changes:
              - *25
              - *26
              - {table: *9, row: ["11", "2"], count: 1}
              - {table: *9, row: ["12", "2"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *27
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 2
    follow_ups: []
    locks:
    - operations: [null, false]
      baseline:
        serial: *50
        order_varies: false
        entries: []
      evidence:
        study:
          holder: A
          keys: [[0, !bytes 'shop:active']]
          are_known: false
          runs:
          - trial: {plan: *28, conditions: &53 {keys: [[0, !bytes 'shop:active']], expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *28
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SADD, text: "SADD shop:active 3f7535c4668f4b29b2c\u2026", arguments: &51 [!bytes 'shop:active', !bytes "3f7535c4668f4b29b2cbb1c01f1e7274"], keys: [[SADD, !bytes 'shop:active']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *29
                - *30
                - *31
                - {slot: A, statement: {Redis: {name: SREM, text: "SREM shop:active 3f7535c4668f4b29b2c\u2026", arguments: *51, keys: [[SREM, !bytes 'shop:active']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SADD, text: "SADD shop:active a8c8be5f9be14368863\u2026", arguments: &52 [!bytes 'shop:active', !bytes 'a8c8be5f9be143688633e8d7c274a689'], keys: [[SADD, !bytes 'shop:active']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *33
                - *34
                - *35
                - {slot: B, statement: {Redis: {name: SREM, text: "SREM shop:active a8c8be5f9be14368863\u2026", arguments: *52, keys: [[SREM, !bytes 'shop:active']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *37
                trace: *38
                reached: 0
                exchanges: *39
                endings: *24
                logs: {}
                state:
                  clock: {start: 1798793375.2032218, length: 1.2489778995513916}
                  changes:
                  - *25
                  - *26
                  - {table: *9, row: ["17", "2"], count: 1}
                  - {table: *9, row: ["18", "2"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *27
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *53
                  states: [[[Absent], [Persistent]], [[Persistent], [Persistent]], [[Persistent], [Persistent]], [[Persistent], [Persistent]], [[Persistent], [Absent]], [[Absent], [Persistent]], [[Persistent], [Persistent]], [[Persistent], [Persistent]], [[Persistent], [Persistent]], [[Persistent], [Absent]]]
            has_references: false
          - trial: {plan: *54, conditions: *53, is_replay: false}
            run:
              Ok:
                plan: *54
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SADD, text: "SADD shop:active 7c1c7c4f16e947dc8a2\u2026", arguments: &56 [!bytes 'shop:active', !bytes "7c1c7c4f16e947dc8a2f90f80fcbffac"], keys: [[SADD, !bytes 'shop:active']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *29
                - {slot: B, statement: {Redis: {name: SADD, text: "SADD shop:active 9242c82b1387482caa9\u2026", arguments: &55 [!bytes 'shop:active', !bytes "9242c82b1387482caa96e3a37549c65a"], keys: [[SADD, !bytes 'shop:active']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *33
                - *34
                - *35
                - {slot: B, statement: {Redis: {name: SREM, text: "SREM shop:active 9242c82b1387482caa9\u2026", arguments: *55, keys: [[SREM, !bytes 'shop:active']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *30
                - *31
                - {slot: A, statement: {Redis: {name: SREM, text: "SREM shop:active 7c1c7c4f16e947dc8a2\u2026", arguments: *56, keys: [[SREM, !bytes 'shop:active']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *57
                trace: *58
                reached: 1
                exchanges: *39
                endings: *24
                logs: {}
                state:
                  clock: {start: 1798793376.5553944, length: 1.0174901485443115}
                  changes:
                  - *25
                  - *26
                  - {table: *9, row: ["19", "2"], count: 1}
                  - {table: *9, row: ["20", "2"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *27
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *53
                  states: [[[Absent], [Persistent]], [[Persistent], [Persistent]], [[Persistent], [Persistent]], [[Persistent], [Persistent]], [[Persistent], [Persistent]], [[Persistent], [Persistent]], [[Persistent], [Persistent]], [[Persistent], [Persistent]], [[Persistent], [Persistent]], [[Persistent], [Absent]]]
            has_references: false
        sources: {}
        failure: null
  unchecked: []
  independent: []
  aborted: null
