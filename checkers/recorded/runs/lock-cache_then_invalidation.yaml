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
    progress: {coverage: {run: [4, 0], missed: [0, 0], pending: [10, 17]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial: &62
      - plan: &37 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &38
        - &42 {slot: A, statement: &2 {Redis: {name: GET, text: 'GET shop:stock', arguments: [!bytes 'shop:stock'], keys: [[GET, !bytes 'shop:stock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &43 {slot: A, statement: &3 {Sql: [[SELECT stock FROM items WHERE id = $1, ["2"]]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &11 {Rows: {columns: [stock], first: ["5"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &44 {slot: A, statement: &12 {Redis: {name: SET, text: 'SET shop:stock 5', arguments: [!bytes 'shop:stock', [53]], keys: [[SET, !bytes 'shop:stock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &46 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &50 {slot: A, statement: &4 {Sql: [[UPDATE items SET stock = stock - 1 WHERE id = $1 AND stock > 0, ["2"]]]}, preamble: [BEGIN], session: {Sql: 3}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &51 {slot: A, statement: &5 {Sql: [[INSERT INTO orders (item) VALUES ($1), ["2"]]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &52 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: Done, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &47 {slot: A, statement: &6 {Redis: {name: DEL, text: 'DEL shop:stock', arguments: [!bytes 'shop:stock'], keys: [[DEL, !bytes 'shop:stock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *3, preamble: [BEGIN], session: {Sql: 5}, stage: Delivered, reply: &13 {Rows: {columns: [stock], first: ["4"], count: 1}}, transaction: 3, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &14 {Redis: {name: SET, text: 'SET shop:stock 4', arguments: [!bytes 'shop:stock', [52]], keys: [[SET, !bytes 'shop:stock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &45 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: Done, transaction: 3, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *4, preamble: [BEGIN], session: {Sql: 6}, stage: Delivered, reply: *1, transaction: 4, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *5, preamble: [], session: {Sql: 6}, stage: Delivered, reply: *1, transaction: 4, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: Done, transaction: 4, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *6, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &39 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Ended: B}]
        trace: &40
        - &48 [{id: &23 {actor: A, label: 4218104690, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &49 [{id: &24 {actor: A, label: 3463327077, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &55 [{id: &25 {actor: A, label: 695048454, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &56 [{id: &26 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &57 [{id: &27 {actor: A, label: 1729283829, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - &58 [{id: &28 {actor: A, label: 2716631783, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [{id: &29 {actor: A, label: 860606716, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: false}, 6]
        - [{id: &30 {actor: A, label: 3198638973, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 7]
        - [{id: &15 {actor: B, label: 4218104690, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - [{id: &16 {actor: B, label: 3463327077, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        - [{id: &17 {actor: B, label: 695048454, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 10]
        - [{id: &18 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 11]
        - [{id: &19 {actor: B, label: 1729283829, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 12]
        - [{id: &20 {actor: B, label: 2716631783, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 13]
        - [{id: &21 {actor: B, label: 860606716, occurrence: 1}, position: 1, pauses_before: 0, is_uncontended: true}, 14]
        - [{id: &22 {actor: B, label: 3198638973, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 15]
        reached: 0
        exchanges: &41 [&32 {slot: A, request: POST /cache_then_invalidation, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold'}, &31 {slot: B, request: POST /cache_then_invalidation, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold'}]
        endings: &33 {A: &7 {has_succeeded: true, exit: {Code: 0}, stdout: sold, stderr: ""}, B: *7}
        logs: {}
        state:
          clock: {start: 1798793653.6641588, length: 0.3579728603363037}
          changes:
          - &34
            table: &8 {name: items, columns: [&9 {name: id, is_key: true, data_type: "", is_generated: false}, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: fence, is_key: false, data_type: "", is_generated: false}], quoted: public.items, is_view: false}
            row: ["2", "3", "0"]
            count: 1
          - &35
            table: *8
            row: ["2", "5", "0"]
            count: -1
          - {table: &10 {name: orders, columns: [*9, {name: item, is_key: false, data_type: "", is_generated: false}], quoted: public.orders, is_view: false}, row: ["3", "2"], count: 1}
          - {table: *10, row: ["4", "2"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &36 [12101, 12689, 15367, 16030, 32815, 33459, 34579, 34841, 35755, 36769, 37335, 37527, 38301, 39745, 40339, 40563, 40717, 41021, 43959, 44911, 45855, 46413]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *3, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *11, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *12, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *4, preamble: [BEGIN], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *5, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *1, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: Done, transaction: 2, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *3, preamble: [BEGIN], session: {Sql: 5}, stage: Delivered, reply: *13, transaction: 3, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *14, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: Done, transaction: 3, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *4, preamble: [BEGIN], session: {Sql: 6}, stage: Delivered, reply: *1, transaction: 4, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *5, preamble: [], session: {Sql: 6}, stage: Delivered, reply: *1, transaction: 4, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: Done, transaction: 4, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *6, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Ended: A}]
        trace:
        - [{id: *15, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *16, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *17, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *18, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *19, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: *20, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [{id: *21, position: 0, pauses_before: 0, is_uncontended: false}, 6]
        - [{id: *22, position: 0, pauses_before: 0, is_uncontended: false}, 7]
        - [{id: *23, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - [{id: *24, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        - [{id: *25, position: 1, pauses_before: 0, is_uncontended: true}, 10]
        - [{id: *26, position: 1, pauses_before: 0, is_uncontended: true}, 11]
        - [{id: *27, position: 1, pauses_before: 0, is_uncontended: true}, 12]
        - [{id: *28, position: 1, pauses_before: 0, is_uncontended: true}, 13]
        - [{id: *29, position: 1, pauses_before: 0, is_uncontended: true}, 14]
        - [{id: *30, position: 1, pauses_before: 0, is_uncontended: true}, 15]
        reached: 0
        exchanges: [*31, *32]
        endings: *33
        logs: {}
        state:
          clock: {start: 1798793654.0747721, length: 0.6495182514190674}
          changes:
          - *34
          - *35
          - {table: *10, row: ["5", "2"], count: 1}
          - {table: *10, row: ["6", "2"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *36
          delay_queues: []
          has_unread_keys: false
      - plan: *37
        fault: null
        steps: *38
        events: *39
        trace: *40
        reached: 0
        exchanges: *41
        endings: *33
        logs: {}
        state:
          clock: {start: 1798793654.800778, length: 0.7302281856536865}
          changes:
          - *34
          - *35
          - {table: *10, row: ["7", "2"], count: 1}
          - {table: *10, row: ["8", "2"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *36
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*25], swaps_workers: false}
            fault: null
            steps:
            - *42
            - *43
            - *44
            - {slot: B, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *3, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *11, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *12, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - &65 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &53 {slot: B, statement: *4, preamble: [BEGIN], session: {Sql: 5}, stage: Delivered, reply: *1, transaction: 3, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &54 {slot: B, statement: *5, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *1, transaction: 3, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *45
            - &66 {slot: B, statement: *6, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *46
            - {slot: A, statement: *4, preamble: [BEGIN], session: {Sql: 6}, stage: Delivered, reply: *1, transaction: 4, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *5, preamble: [], session: {Sql: 6}, stage: Delivered, reply: *1, transaction: 4, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: Done, transaction: 4, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *47
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Ended: B}, {Answered: 2}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Ended: A}]
            trace:
            - *48
            - *49
            - [&59 {id: *15, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *16, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *17, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&68 {id: *18, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [&60 {id: *19, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [&67 {id: *20, position: 1, pauses_before: 1, is_uncontended: false}, 8]
            - [{id: *21, position: 1, pauses_before: 1, is_uncontended: false}, 9]
            - [&69 {id: *22, position: 1, pauses_before: 1, is_uncontended: false}, 10]
            - [{id: *25, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [&70 {id: *26, position: 0, pauses_before: 1, is_uncontended: true}, 11]
            - [&71 {id: *27, position: 0, pauses_before: 1, is_uncontended: true}, 12]
            - [&72 {id: *28, position: 0, pauses_before: 1, is_uncontended: true}, 13]
            - [&61 {id: *29, position: 0, pauses_before: 1, is_uncontended: true}, 14]
            - [&73 {id: *30, position: 0, pauses_before: 1, is_uncontended: true}, 15]
            reached: 1
            exchanges: *41
            endings: *33
            logs: {}
            state:
              clock: {start: 1798793655.7749066, length: 0.6349613666534424}
              changes:
              - *34
              - *35
              - {table: *10, row: ["10", "2"], count: 1}
              - {table: *10, row: ["9", "2"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *36
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 3
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*29], swaps_workers: false}
            fault: null
            steps:
            - *42
            - *43
            - *44
            - *46
            - *50
            - *51
            - *52
            - {slot: B, statement: *2, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "5"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *53
            - *47
            - *54
            - *45
            - {slot: B, statement: *6, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Paused: 6}, {Answered: 7}, {Waited: 8}, {Answered: 6}, {Answered: 8}, {Answered: 9}, {Ended: A}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Ended: B}]
            trace:
            - *48
            - *49
            - *55
            - *56
            - *57
            - *58
            - [*59, 7]
            - [*60, 8]
            - [*61, 6]
            - [{id: *30, position: 0, pauses_before: 1, is_uncontended: false}, 9]
            - [{id: *20, position: 1, pauses_before: 1, is_uncontended: true}, 10]
            - [{id: *18, position: 1, pauses_before: 1, is_uncontended: true}, 11]
            - [{id: *22, position: 1, pauses_before: 1, is_uncontended: true}, 12]
            reached: 1
            exchanges: *41
            endings: *33
            logs: {}
            state:
              clock: {start: 1798793657.9228427, length: 0.7405102252960205}
              changes:
              - *34
              - *35
              - {table: *10, row: ["15", "2"], count: 1}
              - {table: *10, row: ["16", "2"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *36
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: []
    locks:
    - operations: [null, false]
      baseline:
        serial: *62
        order_varies: false
        entries: []
      evidence:
        study:
          holder: A
          keys: [[0, !bytes 'shop:stock']]
          are_known: false
          runs:
          - trial: {plan: *37, conditions: &63 {keys: [[0, !bytes 'shop:stock']], expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *37
                fault: null
                steps: *38
                events: *39
                trace: *40
                reached: 0
                exchanges: *41
                endings: *33
                logs: {}
                state:
                  clock: {start: 1798793658.7800152, length: 1.1841986179351807}
                  changes:
                  - *34
                  - *35
                  - {table: *10, row: ["17", "2"], count: 1}
                  - {table: *10, row: ["18", "2"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *36
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *63
                  states: [[[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Persistent]], [[Persistent], [Persistent]], [[Persistent], [Persistent]], [[Persistent], [Persistent]], [[Persistent], [Persistent]], [[Persistent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Persistent]], [[Persistent], [Persistent]], [[Persistent], [Persistent]], [[Persistent], [Persistent]], [[Persistent], [Persistent]], [[Persistent], [Absent]]]
            has_references: false
          - trial: {plan: &64 {order: [A, B], pauses: [*26], swaps_workers: false}, conditions: *63, is_replay: false}
            run:
              Ok:
                plan: *64
                fault: null
                steps:
                - *42
                - *43
                - *44
                - *46
                - {slot: B, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "5"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *4, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *5, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *65
                - *66
                - {slot: A, statement: *4, preamble: [BEGIN], session: {Sql: 5}, stage: Delivered, reply: *1, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: *5, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *1, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: Done, transaction: 3, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}, {Answered: 3}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Ended: A}]
                trace:
                - *48
                - *49
                - *55
                - [*59, 4]
                - [*60, 5]
                - [*67, 6]
                - [*68, 7]
                - [*69, 8]
                - [*70, 3]
                - [*71, 9]
                - [*72, 10]
                - [*61, 11]
                - [*73, 12]
                reached: 1
                exchanges: *41
                endings: *33
                logs: {}
                state:
                  clock: {start: 1798793660.04847, length: 1.3186900615692139}
                  changes:
                  - *34
                  - *35
                  - {table: *10, row: ["19", "2"], count: 1}
                  - {table: *10, row: ["20", "2"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *36
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *63
                  states: [[[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Persistent]], [[Persistent], [Persistent]], [[Persistent], [Persistent]], [[Persistent], [Persistent]], [[Persistent], [Persistent]], [[Persistent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
        sources: {}
        failure: null
  unchecked: []
  independent: []
  aborted: null
