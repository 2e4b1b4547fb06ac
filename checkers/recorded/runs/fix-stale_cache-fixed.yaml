Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, bottleneck: null, refusals: null}
  catalog:
    tables: [counters, items, orders, quotas, tags]
    indirect: []
    routines: []
    committing: []
    compound: []
    notifying: []
    triggered: []
    deferred: {}
    unique: {counters: ["1:id"], items: ["1:id"], orders: ["1:id"], quotas: ["1:id"], tags: ["1:name"]}
    cascading: []
    neighbours: {}
    is_mutable: false
  recording: null
  requests: []
  pairs:
  - operations: [null, false]
    progress: {coverage: {run: [7, 6], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &24 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &25
        - &29 {slot: A, statement: &8 {Redis: {name: GET, text: GET stock, arguments: [!bytes 'stock'], keys: [[GET, !bytes 'stock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &30 {slot: A, statement: &1 {Sql: [[SELECT id FROM items WHERE id = 1 FOR UPDATE, []]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &2 {Rows: {columns: [id], first: ["1"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &31 {slot: A, statement: &9 {Sql: [[SELECT stock FROM items WHERE id = 1, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [stock], first: ["1"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &32 {slot: A, statement: {Redis: {name: SET, text: SET stock 1 EX 3600, arguments: [!bytes 'stock', [49], [69, 88], !bytes "3600"], keys: [[SET, !bytes 'stock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &34 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &33 {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 3}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &35 {slot: B, statement: &5 {Sql: [[UPDATE items SET stock = 7 WHERE id = 1, []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: &6 {Written: {matched: 1, changed: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &36 {slot: B, statement: &7 {Redis: {name: DEL, text: DEL stock, arguments: [!bytes 'stock'], keys: [[DEL, !bytes 'stock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &37 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &26 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}]
        trace: &27
        - &38 [{id: &14 {actor: A, label: 548722868, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &39 [{id: &15 {actor: A, label: 1488776376, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &40 [{id: &16 {actor: A, label: 3463327077, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &17 {actor: A, label: 3340173816, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &18 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: &10 {actor: B, label: 1488776376, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: &11 {actor: B, label: 3930722962, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: &12 {actor: B, label: 3261319649, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: &13 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        reached: 0
        exchanges: &28 [&20 {slot: A, request: POST /stale_cache/fixed, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'null'}, &19 {slot: B, request: POST /stale_cache/fixed, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'null'}]
        endings: &21 {A: &3 {has_succeeded: true, exit: {Code: 0}, stdout: 'null', stderr: ""}, B: *3}
        logs: {}
        state:
          clock: {start: 1798793542.8550017, length: 0.5043449401855469}
          changes: &22
          - table: &4
              name: items
              columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: updated_at, is_key: false, data_type: "", is_generated: false}]
              quoted: public.items
              is_view: false
            row: ["1", "1", null]
            count: -1
          - table: *4
            row: ["1", "7", null]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &23 [13199, 16889, 26960, 28220, 33465, 33521, 33829, 35607, 35773, 37717, 37919, 38901, 39831, 40727, 42397, 42435, 42519, 44011, 44185, 44255, 44681, 46677]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &41 {slot: B, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &42 {slot: B, statement: *5, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *6, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
        - &43 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *8, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *9, preamble: [], session: {Sql: 4}, stage: Delivered, reply: &44 {Rows: {columns: [stock], first: ["7"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: &45 {Redis: {name: SET, text: SET stock 7 EX 3600, arguments: [!bytes 'stock', [55], [69, 88], !bytes "3600"], keys: [[SET, !bytes 'stock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: A}]
        trace:
        - &46 [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *14, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *15, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: *16, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: *17, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: *18, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        reached: 0
        exchanges: &47 [*19, *20]
        endings: *21
        logs: {}
        state:
          clock: {start: 1798793543.461347, length: 0.44449377059936523}
          changes: *22
          calls: []
          violation: null
          keys: [[[0, !bytes 'stock'], "7"]]
          expired_keys: []
          ports: *23
          delay_queues: []
          has_unread_keys: false
      - plan: *24
        fault: null
        steps: *25
        events: *26
        trace: *27
        reached: 0
        exchanges: *28
        endings: *21
        logs: {}
        state:
          clock: {start: 1798793543.99976, length: 0.44658517837524414}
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
            plan: {order: [A, B], pauses: [*17], swaps_workers: false}
            fault: null
            steps:
            - *29
            - *30
            - *31
            - *32
            - *33
            - *34
            - *35
            - *36
            - *37
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Waited: 4}, {Answered: 3}, {Answered: 5}, {Answered: 4}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}]
            trace:
            - *38
            - *39
            - *40
            - [&48 {id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&49 {id: *17, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            - [&50 {id: *18, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            - [{id: *11, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: *12, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            - [{id: *13, position: 1, pauses_before: 1, is_uncontended: true}, 8]
            reached: 1
            exchanges: *28
            endings: *21
            logs: {}
            state:
              clock: {start: 1798793544.7053504, length: 0.41841840744018555}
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
          count: 6
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*11], swaps_workers: false}
            fault: null
            steps: &51
            - *41
            - *42
            - {slot: A, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *1, preamble: [BEGIN], session: {Sql: 3}, stage: Delivered, reply: *2, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *7, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *43
            - {slot: A, statement: *9, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *44, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *45, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Waited: 3}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Answered: 3}, {Ended: B}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: A}]
            trace:
            - *46
            - &52 [{id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *15, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            - [{id: *13, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            - [{id: *16, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: *17, position: 1, pauses_before: 1, is_uncontended: true}, 7]
            - [{id: *18, position: 1, pauses_before: 1, is_uncontended: true}, 8]
            reached: 1
            exchanges: *47
            endings: *21
            logs: {}
            state:
              clock: {start: 1798793545.8537009, length: 0.8083088397979736}
              changes: *22
              calls: []
              violation: null
              keys: [[[0, !bytes 'stock'], "7"]]
              expired_keys: []
              ports: *23
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 3
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*15], swaps_workers: false}
            fault: null
            steps:
            - *29
            - *30
            - *33
            - *35
            - {slot: B, statement: *7, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *37
            - {slot: A, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *44, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *45, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *34
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: A}]
            trace:
            - *38
            - [*48, 2]
            - [{id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *15, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *16, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - [*49, 7]
            - [*50, 8]
            reached: 1
            exchanges: *28
            endings: *21
            logs: {}
            state:
              clock: {start: 1798793547.2488585, length: 0.32794857025146484}
              changes: *22
              calls: []
              violation: null
              keys: [[[0, !bytes 'stock'], "7"]]
              expired_keys: []
              ports: *23
              delay_queues: []
              has_unread_keys: false
          number: 5
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*11, *15], swaps_workers: false}
            fault: null
            steps: *51
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 3}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: A}]
            trace:
            - *46
            - *52
            - [{id: *11, position: 0, pauses_before: 2, is_uncontended: false}, 1]
            - [{id: *12, position: 0, pauses_before: 2, is_uncontended: false}, 4]
            - [{id: *13, position: 0, pauses_before: 2, is_uncontended: false}, 5]
            - [{id: *15, position: 1, pauses_before: 2, is_uncontended: true}, 3]
            - [{id: *16, position: 1, pauses_before: 2, is_uncontended: true}, 6]
            - [{id: *17, position: 1, pauses_before: 2, is_uncontended: true}, 7]
            - [{id: *18, position: 1, pauses_before: 2, is_uncontended: true}, 8]
            reached: 2
            exchanges: *47
            endings: *21
            logs: {}
            state:
              clock: {start: 1798793548.7302046, length: 0.5529742240905762}
              changes: *22
              calls: []
              violation: null
              keys: [[[0, !bytes 'stock'], "7"]]
              expired_keys: []
              ports: *23
              delay_queues: []
              has_unread_keys: false
          number: 8
          replays: []
          controls: []
          has_late_job: false
          count: 3
    follow_ups: []
  unchecked: []
  independent: []
  aborted: null
