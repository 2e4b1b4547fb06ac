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
    progress: {coverage: {run: [4, 2], missed: [0, 0], pending: [0, 12]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial: &31
      - plan: &14 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 54f977a4061911f2b35\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "54f977a4061911f2b35402fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &15 {slot: A, statement: &1 {Sql: [[UPDATE items SET stock = stock - 1 WHERE id = 1 RETURNING stock, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &2 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 54f977a4061911f2b35\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "54f977a4061911f2b35402fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 550ce2f8061911f2a3f\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "550ce2f8061911f2a3f402fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &16 {slot: B, statement: *1, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 550ce2f8061911f2a3f\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "550ce2f8061911f2a3f402fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &17 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &18
        - &23 [{id: &7 {actor: A, label: 2982580327, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &45 [{id: &8 {actor: A, label: 1677570365, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &9 {actor: A, label: 638570502, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &4 {actor: B, label: 2982580327, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: &5 {actor: B, label: 1677570365, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &6 {actor: B, label: 638570502, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &19 [&32 {slot: A, request: POST /decrement_below_zero, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold'}, &48 {slot: B, request: POST /decrement_below_zero, status: 410, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold out'}]
        endings: &20 {A: &11 {has_succeeded: true, exit: {Code: 0}, stdout: sold, stderr: ""}, B: &10 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 410\n"}}
        logs: {}
        state:
          clock: {start: 1798831627.1157525, length: 0.25305914878845215}
          changes: &12
          - table: &3 {name: items, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: fence, is_key: false, data_type: "", is_generated: false}], quoted: public.items, is_view: false}
            row: ["1", "-1", "0"]
            count: 1
          - &33
            table: *3
            row: ["1", "1", "0"]
            count: -1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &13 [13190, 26583, 26632, 28196, 33939, 34085, 34117, 36535, 36807, 37407, 37531, 38387, 38829, 39551, 39675, 40415, 41279, 41895, 43329, 44107, 44349, 45143]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 5526c312061911f2ad7\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "5526c312061911f2ad7b02fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &24 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 5526c312061911f2ad7\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "5526c312061911f2ad7b02fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 55325e66061911f2919\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "55325e66061911f2919502fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &27 {slot: A, statement: *1, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *2, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 55325e66061911f2919\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "55325e66061911f2919502fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace:
        - &28 [{id: *4, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *5, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *6, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *7, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: *8, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *9, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &29 [&34 {slot: B, request: POST /decrement_below_zero, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold'}, {slot: A, request: POST /decrement_below_zero, status: 410, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold out'}]
        endings: &30 {A: *10, B: *11}
        logs: {}
        state:
          clock: {start: 1798831627.4136267, length: 0.15334677696228027}
          changes: *12
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *13
          delay_queues: []
          has_unread_keys: false
      - plan: *14
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 554383f8061911f29b9\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "554383f8061911f29b9502fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *15
        - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 554383f8061911f29b9\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "554383f8061911f29b9502fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 555636b0061911f29b7\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "555636b0061911f29b7b02fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *16
        - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 555636b0061911f29b7\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "555636b0061911f29b7b02fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: *17
        trace: *18
        reached: 0
        exchanges: *19
        endings: *20
        logs: {}
        state:
          clock: {start: 1798831627.597843, length: 0.2728250026702881}
          changes: *12
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *13
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: &37 {order: [A, B], pauses: [*8], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 556f4042061911f2bbc\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "556f4042061911f2bbcf02fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *15
            - &21 {slot: B, statement: &22 {Redis: {name: SET, text: "SET shop:item 557e9f60061911f285c\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "557e9f60061911f285c402fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *21
            - *21
            - *21
            - {slot: B, statement: *22, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 556f4042061911f2bbc\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "556f4042061911f2bbcf02fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *16
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 557e9f60061911f285c\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "557e9f60061911f285c402fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: &40 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Polled: B}, {Answered: 1}, {Answered: 7}, {Ended: A}, {Answered: 6}, {Answered: 8}, {Answered: 9}, {Ended: B}]
            trace: &41
            - *23
            - &42 [&46 {id: *4, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - &58 [{id: {actor: B, label: 2982580327, occurrence: 1}, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - &59 [{id: {actor: B, label: 2982580327, occurrence: 2}, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - &60 [{id: {actor: B, label: 2982580327, occurrence: 3}, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - &62 [{id: *8, position: 0, pauses_before: 1, is_uncontended: false}, 1]
            - [&63 {id: *9, position: 0, pauses_before: 1, is_uncontended: false}, 7]
            - [{id: &61 {actor: B, label: 2982580327, occurrence: 4}, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            - [&64 {id: *5, position: 1, pauses_before: 1, is_uncontended: true}, 8]
            - [&65 {id: *6, position: 1, pauses_before: 1, is_uncontended: true}, 9]
            reached: 1
            exchanges: *19
            endings: *20
            logs: {}
            state:
              clock: {start: 1798831627.9038174, length: 0.34888529777526855}
              changes: *12
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *13
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 4
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*5], swaps_workers: false}
            fault: null
            steps:
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 55f2b562061911f2949\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "55f2b562061911f2949a02fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *24
            - &25 {slot: A, statement: &26 {Redis: {name: SET, text: "SET shop:item 5602e2c0061911f28f6\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "5602e2c0061911f28f6c02fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *25
            - *25
            - *25
            - {slot: A, statement: *26, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 55f2b562061911f2949\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "55f2b562061911f2949a02fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *27
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 5602e2c0061911f28f6\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "5602e2c0061911f28f6c02fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Polled: A}, {Answered: 1}, {Answered: 7}, {Ended: B}, {Answered: 6}, {Answered: 8}, {Answered: 9}, {Ended: A}]
            trace:
            - *28
            - [{id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: {actor: A, label: 2982580327, occurrence: 1}, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: {actor: A, label: 2982580327, occurrence: 2}, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: {actor: A, label: 2982580327, occurrence: 3}, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *5, position: 0, pauses_before: 1, is_uncontended: false}, 1]
            - [{id: *6, position: 0, pauses_before: 1, is_uncontended: false}, 7]
            - [{id: {actor: A, label: 2982580327, occurrence: 4}, position: 1, pauses_before: 1, is_uncontended: true}, 6]
            - [{id: *8, position: 1, pauses_before: 1, is_uncontended: true}, 8]
            - [{id: *9, position: 1, pauses_before: 1, is_uncontended: true}, 9]
            reached: 1
            exchanges: *29
            endings: *30
            logs: {}
            state:
              clock: {start: 1798831628.7290404, length: 0.3957703113555908}
              changes: *12
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *13
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 2
    follow_ups: []
    locks:
    - operations: [null, false]
      baseline:
        serial: *31
        order_varies: false
        entries:
        - Reference:
            plan: {order: [A], pauses: [], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 5a0d10d4061911f284c\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "5a0d10d4061911f284c802fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *15
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 5a0d10d4061911f284c\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "5a0d10d4061911f284c802fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}]
            trace: [[{id: *7, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *8, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *9, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
            reached: 0
            exchanges: [*32]
            endings: {A: *11}
            logs: {}
            state:
              clock: {start: 1798831635.5490508, length: 0.26574134826660156}
              changes: &35
              - table: *3
                row: ["1", "0", "0"]
                count: 1
              - *33
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *13
              delay_queues: []
              has_unread_keys: false
        - Reference:
            plan: {order: [B], pauses: [], swaps_workers: false}
            fault: null
            steps:
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 5a40797e061911f2bf8\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "5a40797e061911f2bf8202fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *24
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 5a40797e061911f2bf8\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "5a40797e061911f2bf8202fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}]
            trace: [[{id: *4, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *5, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *6, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
            reached: 0
            exchanges: [*34]
            endings: {B: *11}
            logs: {}
            state:
              clock: {start: 1798831635.901694, length: 0.36742639541625977}
              changes: *35
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *13
              delay_queues: []
              has_unread_keys: false
        - Reference:
            plan: *14
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 5a817352061911f29bf\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "5a817352061911f29bf302fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *15
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 5a817352061911f29bf\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "5a817352061911f29bf302fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 5a9e6e80061911f2817\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "5a9e6e80061911f2817c02fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *16
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 5a9e6e80061911f2817\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "5a9e6e80061911f2817c02fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: *17
            trace: *18
            reached: 0
            exchanges: *19
            endings: *20
            logs: {}
            state:
              clock: {start: 1798831636.3511336, length: 0.5027740001678467}
              changes: *12
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *13
              delay_queues: []
              has_unread_keys: false
      evidence:
        study:
          holder: A
          keys: [[0, !bytes 'shop:item']]
          are_known: false
          denied: [0]
          runs:
          - trial: {plan: *14, conditions: &36 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *14
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 57a345c0061911f2829\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "57a345c0061911f2829302fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *15
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 57a345c0061911f2829\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "57a345c0061911f2829302fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 57cdb896061911f29f3\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "57cdb896061911f29f3402fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *16
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 57cdb896061911f29f3\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "57cdb896061911f29f3402fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *17
                trace: *18
                reached: 0
                exchanges: *19
                endings: *20
                logs: {}
                state:
                  clock: {start: 1798831631.5838175, length: 0.6090340614318848}
                  changes: *12
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *13
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *36
                  states: [[[Absent], [{Expiring: 2997}]], [[{Expiring: 9889}], [{Expiring: 9872}]], [[{Expiring: 9860}], [Absent]], [[Absent], [{Expiring: 2988}]], [[{Expiring: 9849}], [{Expiring: 9829}]], [[{Expiring: 9803}], [Absent]]]
            has_references: false
          - trial: {plan: *37, conditions: *36, is_replay: false}
            run:
              Ok:
                plan: *37
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 5815fef8061911f2b0c\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "5815fef8061911f2b0c902fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *15
                - &38 {slot: B, statement: &39 {Redis: {name: SET, text: "SET shop:item 58480e34061911f2aa0\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "58480e34061911f2aa0702fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *38
                - *38
                - *38
                - {slot: B, statement: *39, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 5815fef8061911f2b0c\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "5815fef8061911f2b0c902fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *16
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 58480e34061911f2aa0\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "58480e34061911f2aa0702fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *40
                trace: *41
                reached: 1
                exchanges: *19
                endings: *20
                logs: {}
                state:
                  clock: {start: 1798831632.2659335, length: 0.9629294872283936}
                  changes: *12
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *13
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *36
                  states: [[[Absent], [{Expiring: 2989}]], [[{Expiring: 9706}], [{Expiring: 9696}]], [[{Expiring: 9648}], [{Expiring: 9646}]], [[{Expiring: 9623}], [{Expiring: 9617}]], [[{Expiring: 9583}], [{Expiring: 9582}]], [[{Expiring: 9544}], [{Expiring: 9510}]], [[{Expiring: 9504}], [Absent]], [[Absent], [{Expiring: 2997}]], [[{Expiring: 9859}], [{Expiring: 9843}]], [[{Expiring: 9828}], [Absent]]]
            has_references: false
          - trial: {plan: *37, conditions: &43 {keys: [[0, !bytes 'shop:item']], expiring: [0], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *37
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 58ada03c061911f283d\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "58ada03c061911f283de02fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *15
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 58c808d2061911f28dd\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "58c808d2061911f28dd302fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *16
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 58c808d2061911f28dd\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "58c808d2061911f28dd302fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 58ada03c061911f283d\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "58ada03c061911f283de02fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Paused: 1}, {LockExpired: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 1}, {Answered: 5}, {Ended: A}]
                trace:
                - *23
                - *42
                - [{id: *5, position: 1, pauses_before: 1, is_uncontended: false}, 3]
                - [{id: *6, position: 1, pauses_before: 1, is_uncontended: false}, 4]
                - &67 [{id: *8, position: 0, pauses_before: 1, is_uncontended: true}, 1]
                - [&68 {id: *9, position: 0, pauses_before: 1, is_uncontended: true}, 5]
                reached: 1
                exchanges:
                - &47
                  slot: A
                  request: POST /decrement_below_zero
                  status: 500
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "<!doctype html>\n<html lang=en>\n<title>500 Internal Server Error</title>\n<h1>Internal Server Error</h1>\n<p>The server encountered an internal error and was unable to complete your request. Either the server is overloaded or there is an error in the application.</p>\n"
                - *34
                endings: {A: &49 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 500\n"}, B: *11}
                logs:
                  A: "[2027-01-01 19:27:13,822] ERROR in app: Exception on /decrement_below_zero [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 155, in view\n    with lock():\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 182, in __exit__\n    self.release()\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 276, in release\n    self.do_release(expected_token)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 282, in do_release\n    raise LockNotOwnedError(\nredis.exceptions.LockNotOwnedError: Cannot release a lock that's no longer owned\n127.0.0.1 - - [01/Jan/2027 19:27:13] \"\e[35m\e[1mPOST /decrement_below_zero HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831633.2852745, length: 0.728703498840332}
                  changes: *12
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *13
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *43
                  states: [[[Absent], [{Expiring: 2996}]], [[Absent], [{Expiring: 2999}]], [[{Expiring: 9854}], [{Expiring: 9844}]], [[{Expiring: 9826}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &44 {order: [A, B], pauses: [*9, *5], swaps_workers: false}, conditions: *43, is_replay: false}
            run:
              Ok:
                plan: *44
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 59232460061911f2bb4\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "59232460061911f2bb4002fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *15
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 59232460061911f2bb4\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "59232460061911f2bb4002fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 593a0748061911f2a75\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "593a0748061911f2a75a02fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *16
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 593a0748061911f2a75\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "593a0748061911f2a75a02fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {LockExpired: A}, {Answered: 3}, {Paused: 4}, {Answered: 2}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Ended: B}]
                trace:
                - *23
                - *45
                - [*46, 3]
                - [&51 {id: *9, position: 0, pauses_before: 2, is_uncontended: false}, 2]
                - [&52 {id: *5, position: 1, pauses_before: 2, is_uncontended: true}, 4]
                - &53 [{id: *6, position: 1, pauses_before: 2, is_uncontended: true}, 5]
                reached: 2
                exchanges: &54
                - *47
                - *48
                endings: &55 {A: *49, B: *10}
                logs:
                  A: "[2027-01-01 19:27:14,336] ERROR in app: Exception on /decrement_below_zero [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 155, in view\n    with lock():\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 182, in __exit__\n    self.release()\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 276, in release\n    self.do_release(expected_token)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 282, in do_release\n    raise LockNotOwnedError(\nredis.exceptions.LockNotOwnedError: Cannot release a lock that's no longer owned\n127.0.0.1 - - [01/Jan/2027 19:27:14] \"\e[35m\e[1mPOST /decrement_below_zero HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831634.068616, length: 0.48744630813598633}
                  changes: *12
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *13
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *43
                  states: [[[Absent], [{Expiring: 2999}]], [[{Expiring: 9930}], [{Expiring: 9917}]], [[Absent], [{Expiring: 2997}]], [[{Expiring: 9955}], [{Expiring: 9954}]], [[{Expiring: 9929}], [{Expiring: 9915}]], [[{Expiring: 9906}], [Absent]]]
            has_references: false
          - trial: {plan: &50 {order: [A, B], pauses: [*8, *5], swaps_workers: false}, conditions: *43, is_replay: false}
            run:
              Ok:
                plan: *50
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 59843606061911f28d4\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "59843606061911f28d4302fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *15
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 599fe234061911f28b0\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "599fe234061911f28b0402fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *16
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 59843606061911f28d4\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "59843606061911f28d4302fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 599fe234061911f28b0\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "599fe234061911f28b0402fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Paused: 1}, {LockExpired: A}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Answered: 4}, {Ended: A}, {Answered: 3}, {Answered: 5}, {Ended: B}]
                trace:
                - *23
                - *42
                - [{id: *8, position: 0, pauses_before: 2, is_uncontended: false}, 1]
                - [*51, 4]
                - [*52, 3]
                - *53
                reached: 2
                exchanges: *54
                endings: *55
                logs:
                  A: "[2027-01-01 19:27:15,193] ERROR in app: Exception on /decrement_below_zero [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 155, in view\n    with lock():\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 182, in __exit__\n    self.release()\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 276, in release\n    self.do_release(expected_token)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 282, in do_release\n    raise LockNotOwnedError(\nredis.exceptions.LockNotOwnedError: Cannot release a lock that's no longer owned\n127.0.0.1 - - [01/Jan/2027 19:27:15] \"\e[35m\e[1mPOST /decrement_below_zero HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831634.6767807, length: 0.7966103553771973}
                  changes: *12
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *13
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *43
                  states: [[[Absent], [{Expiring: 2986}]], [[Absent], [{Expiring: 2997}]], [[{Expiring: 9847}], [{Expiring: 9823}]], [[{Expiring: 9812}], [{Expiring: 9808}]], [[{Expiring: 9788}], [{Expiring: 9766}]], [[{Expiring: 9747}], [Absent]]]
            has_references: true
          - trial: {plan: *37, conditions: &66 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false, denial: {key: 0, failure: Timeout}}, is_replay: false}
            run:
              Ok:
                plan: *37
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 5b01d5ce061911f2b44\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "5b01d5ce061911f2b44d02fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *15
                - &56 {slot: B, statement: &57 {Redis: {name: SET, text: "SET shop:item 5b2f57e2061911f2bce\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "5b2f57e2061911f2bce602fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - *56
                - {slot: B, statement: *57, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 5b01d5ce061911f2b44\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "5b01d5ce061911f2b44d02fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *16
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 5b2f57e2061911f2bce\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "5b2f57e2061911f2bce602fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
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
                - {Answered: 52}
                - {Answered: 53}
                - {Answered: 54}
                - {Answered: 55}
                - {Answered: 56}
                - {Answered: 57}
                - {Answered: 58}
                - {Answered: 59}
                - {Answered: 60}
                - {Answered: 61}
                - {Answered: 62}
                - {Answered: 63}
                - {Answered: 64}
                - {Answered: 65}
                - {Answered: 66}
                - {Answered: 67}
                - {Answered: 68}
                - {Answered: 69}
                - {Answered: 70}
                - {Answered: 71}
                - {Answered: 72}
                - {Answered: 73}
                - {Answered: 74}
                - {Answered: 75}
                - {Answered: 76}
                - {Answered: 77}
                - {Answered: 78}
                - {Answered: 79}
                - {Answered: 80}
                - {Answered: 81}
                - {Answered: 82}
                - {Answered: 83}
                - {Answered: 84}
                - {Answered: 85}
                - {Answered: 86}
                - {Answered: 87}
                - {Answered: 88}
                - {Answered: 89}
                - {Answered: 90}
                - {Answered: 91}
                - {Answered: 92}
                - {Answered: 93}
                - {Answered: 94}
                - {Answered: 95}
                - {Answered: 96}
                - {Answered: 97}
                - {Answered: 98}
                - {Answered: 99}
                - {Answered: 100}
                - {Answered: 101}
                - {Answered: 102}
                - {Answered: 103}
                - {Answered: 104}
                - {Answered: 105}
                - {Answered: 106}
                - {Answered: 107}
                - {Answered: 108}
                - {Answered: 109}
                - {Answered: 110}
                - {Answered: 111}
                - {Answered: 112}
                - {Answered: 113}
                - {Answered: 114}
                - {Answered: 115}
                - {Answered: 116}
                - {Answered: 117}
                - {Answered: 118}
                - {Answered: 119}
                - {Answered: 120}
                - {Answered: 121}
                - {Answered: 122}
                - {Answered: 123}
                - {Answered: 124}
                - {Answered: 125}
                - {Answered: 126}
                - {Answered: 127}
                - {Answered: 128}
                - {Answered: 129}
                - {Answered: 130}
                - {Answered: 131}
                - {Answered: 132}
                - {Answered: 133}
                - {Answered: 134}
                - {Answered: 135}
                - {Answered: 136}
                - {Answered: 137}
                - {Answered: 138}
                - {Answered: 139}
                - {Answered: 140}
                - {Answered: 141}
                - {Answered: 142}
                - {Answered: 143}
                - {Answered: 144}
                - {Answered: 145}
                - {Answered: 146}
                - {Answered: 147}
                - {Answered: 148}
                - {Polled: B}
                - {Answered: 1}
                - {Answered: 150}
                - {Ended: A}
                - {Answered: 149}
                - {Answered: 151}
                - {Answered: 152}
                - {Ended: B}
                trace:
                - *23
                - *42
                - *58
                - *59
                - *60
                - [{id: *61, position: 1, pauses_before: 1, is_uncontended: false}, 6]
                - [{id: {actor: B, label: 2982580327, occurrence: 5}, position: 1, pauses_before: 1, is_uncontended: false}, 7]
                - [{id: {actor: B, label: 2982580327, occurrence: 6}, position: 1, pauses_before: 1, is_uncontended: false}, 8]
                - [{id: {actor: B, label: 2982580327, occurrence: 7}, position: 1, pauses_before: 1, is_uncontended: false}, 9]
                - [{id: {actor: B, label: 2982580327, occurrence: 8}, position: 1, pauses_before: 1, is_uncontended: false}, 10]
                - [{id: {actor: B, label: 2982580327, occurrence: 9}, position: 1, pauses_before: 1, is_uncontended: false}, 11]
                - [{id: {actor: B, label: 2982580327, occurrence: 10}, position: 1, pauses_before: 1, is_uncontended: false}, 12]
                - [{id: {actor: B, label: 2982580327, occurrence: 11}, position: 1, pauses_before: 1, is_uncontended: false}, 13]
                - [{id: {actor: B, label: 2982580327, occurrence: 12}, position: 1, pauses_before: 1, is_uncontended: false}, 14]
                - [{id: {actor: B, label: 2982580327, occurrence: 13}, position: 1, pauses_before: 1, is_uncontended: false}, 15]
                - [{id: {actor: B, label: 2982580327, occurrence: 14}, position: 1, pauses_before: 1, is_uncontended: false}, 16]
                - [{id: {actor: B, label: 2982580327, occurrence: 15}, position: 1, pauses_before: 1, is_uncontended: false}, 17]
                - [{id: {actor: B, label: 2982580327, occurrence: 16}, position: 1, pauses_before: 1, is_uncontended: false}, 18]
                - [{id: {actor: B, label: 2982580327, occurrence: 17}, position: 1, pauses_before: 1, is_uncontended: false}, 19]
                - [{id: {actor: B, label: 2982580327, occurrence: 18}, position: 1, pauses_before: 1, is_uncontended: false}, 20]
                - [{id: {actor: B, label: 2982580327, occurrence: 19}, position: 1, pauses_before: 1, is_uncontended: false}, 21]
                - [{id: {actor: B, label: 2982580327, occurrence: 20}, position: 1, pauses_before: 1, is_uncontended: false}, 22]
                - [{id: {actor: B, label: 2982580327, occurrence: 21}, position: 1, pauses_before: 1, is_uncontended: false}, 23]
                - [{id: {actor: B, label: 2982580327, occurrence: 22}, position: 1, pauses_before: 1, is_uncontended: false}, 24]
                - [{id: {actor: B, label: 2982580327, occurrence: 23}, position: 1, pauses_before: 1, is_uncontended: false}, 25]
                - [{id: {actor: B, label: 2982580327, occurrence: 24}, position: 1, pauses_before: 1, is_uncontended: false}, 26]
                - [{id: {actor: B, label: 2982580327, occurrence: 25}, position: 1, pauses_before: 1, is_uncontended: false}, 27]
                - [{id: {actor: B, label: 2982580327, occurrence: 26}, position: 1, pauses_before: 1, is_uncontended: false}, 28]
                - [{id: {actor: B, label: 2982580327, occurrence: 27}, position: 1, pauses_before: 1, is_uncontended: false}, 29]
                - [{id: {actor: B, label: 2982580327, occurrence: 28}, position: 1, pauses_before: 1, is_uncontended: false}, 30]
                - [{id: {actor: B, label: 2982580327, occurrence: 29}, position: 1, pauses_before: 1, is_uncontended: false}, 31]
                - [{id: {actor: B, label: 2982580327, occurrence: 30}, position: 1, pauses_before: 1, is_uncontended: false}, 32]
                - [{id: {actor: B, label: 2982580327, occurrence: 31}, position: 1, pauses_before: 1, is_uncontended: false}, 33]
                - [{id: {actor: B, label: 2982580327, occurrence: 32}, position: 1, pauses_before: 1, is_uncontended: false}, 34]
                - [{id: {actor: B, label: 2982580327, occurrence: 33}, position: 1, pauses_before: 1, is_uncontended: false}, 35]
                - [{id: {actor: B, label: 2982580327, occurrence: 34}, position: 1, pauses_before: 1, is_uncontended: false}, 36]
                - [{id: {actor: B, label: 2982580327, occurrence: 35}, position: 1, pauses_before: 1, is_uncontended: false}, 37]
                - [{id: {actor: B, label: 2982580327, occurrence: 36}, position: 1, pauses_before: 1, is_uncontended: false}, 38]
                - [{id: {actor: B, label: 2982580327, occurrence: 37}, position: 1, pauses_before: 1, is_uncontended: false}, 39]
                - [{id: {actor: B, label: 2982580327, occurrence: 38}, position: 1, pauses_before: 1, is_uncontended: false}, 40]
                - [{id: {actor: B, label: 2982580327, occurrence: 39}, position: 1, pauses_before: 1, is_uncontended: false}, 41]
                - [{id: {actor: B, label: 2982580327, occurrence: 40}, position: 1, pauses_before: 1, is_uncontended: false}, 42]
                - [{id: {actor: B, label: 2982580327, occurrence: 41}, position: 1, pauses_before: 1, is_uncontended: false}, 43]
                - [{id: {actor: B, label: 2982580327, occurrence: 42}, position: 1, pauses_before: 1, is_uncontended: false}, 44]
                - [{id: {actor: B, label: 2982580327, occurrence: 43}, position: 1, pauses_before: 1, is_uncontended: false}, 45]
                - [{id: {actor: B, label: 2982580327, occurrence: 44}, position: 1, pauses_before: 1, is_uncontended: false}, 46]
                - [{id: {actor: B, label: 2982580327, occurrence: 45}, position: 1, pauses_before: 1, is_uncontended: false}, 47]
                - [{id: {actor: B, label: 2982580327, occurrence: 46}, position: 1, pauses_before: 1, is_uncontended: false}, 48]
                - [{id: {actor: B, label: 2982580327, occurrence: 47}, position: 1, pauses_before: 1, is_uncontended: false}, 49]
                - [{id: {actor: B, label: 2982580327, occurrence: 48}, position: 1, pauses_before: 1, is_uncontended: false}, 50]
                - [{id: {actor: B, label: 2982580327, occurrence: 49}, position: 1, pauses_before: 1, is_uncontended: false}, 51]
                - [{id: {actor: B, label: 2982580327, occurrence: 50}, position: 1, pauses_before: 1, is_uncontended: false}, 52]
                - [{id: {actor: B, label: 2982580327, occurrence: 51}, position: 1, pauses_before: 1, is_uncontended: false}, 53]
                - [{id: {actor: B, label: 2982580327, occurrence: 52}, position: 1, pauses_before: 1, is_uncontended: false}, 54]
                - [{id: {actor: B, label: 2982580327, occurrence: 53}, position: 1, pauses_before: 1, is_uncontended: false}, 55]
                - [{id: {actor: B, label: 2982580327, occurrence: 54}, position: 1, pauses_before: 1, is_uncontended: false}, 56]
                - [{id: {actor: B, label: 2982580327, occurrence: 55}, position: 1, pauses_before: 1, is_uncontended: false}, 57]
                - [{id: {actor: B, label: 2982580327, occurrence: 56}, position: 1, pauses_before: 1, is_uncontended: false}, 58]
                - [{id: {actor: B, label: 2982580327, occurrence: 57}, position: 1, pauses_before: 1, is_uncontended: false}, 59]
                - [{id: {actor: B, label: 2982580327, occurrence: 58}, position: 1, pauses_before: 1, is_uncontended: false}, 60]
                - [{id: {actor: B, label: 2982580327, occurrence: 59}, position: 1, pauses_before: 1, is_uncontended: false}, 61]
                - [{id: {actor: B, label: 2982580327, occurrence: 60}, position: 1, pauses_before: 1, is_uncontended: false}, 62]
                - [{id: {actor: B, label: 2982580327, occurrence: 61}, position: 1, pauses_before: 1, is_uncontended: false}, 63]
                - [{id: {actor: B, label: 2982580327, occurrence: 62}, position: 1, pauses_before: 1, is_uncontended: false}, 64]
                - [{id: {actor: B, label: 2982580327, occurrence: 63}, position: 1, pauses_before: 1, is_uncontended: false}, 65]
                - [{id: {actor: B, label: 2982580327, occurrence: 64}, position: 1, pauses_before: 1, is_uncontended: false}, 66]
                - [{id: {actor: B, label: 2982580327, occurrence: 65}, position: 1, pauses_before: 1, is_uncontended: false}, 67]
                - [{id: {actor: B, label: 2982580327, occurrence: 66}, position: 1, pauses_before: 1, is_uncontended: false}, 68]
                - [{id: {actor: B, label: 2982580327, occurrence: 67}, position: 1, pauses_before: 1, is_uncontended: false}, 69]
                - [{id: {actor: B, label: 2982580327, occurrence: 68}, position: 1, pauses_before: 1, is_uncontended: false}, 70]
                - [{id: {actor: B, label: 2982580327, occurrence: 69}, position: 1, pauses_before: 1, is_uncontended: false}, 71]
                - [{id: {actor: B, label: 2982580327, occurrence: 70}, position: 1, pauses_before: 1, is_uncontended: false}, 72]
                - [{id: {actor: B, label: 2982580327, occurrence: 71}, position: 1, pauses_before: 1, is_uncontended: false}, 73]
                - [{id: {actor: B, label: 2982580327, occurrence: 72}, position: 1, pauses_before: 1, is_uncontended: false}, 74]
                - [{id: {actor: B, label: 2982580327, occurrence: 73}, position: 1, pauses_before: 1, is_uncontended: false}, 75]
                - [{id: {actor: B, label: 2982580327, occurrence: 74}, position: 1, pauses_before: 1, is_uncontended: false}, 76]
                - [{id: {actor: B, label: 2982580327, occurrence: 75}, position: 1, pauses_before: 1, is_uncontended: false}, 77]
                - [{id: {actor: B, label: 2982580327, occurrence: 76}, position: 1, pauses_before: 1, is_uncontended: false}, 78]
                - [{id: {actor: B, label: 2982580327, occurrence: 77}, position: 1, pauses_before: 1, is_uncontended: false}, 79]
                - [{id: {actor: B, label: 2982580327, occurrence: 78}, position: 1, pauses_before: 1, is_uncontended: false}, 80]
                - [{id: {actor: B, label: 2982580327, occurrence: 79}, position: 1, pauses_before: 1, is_uncontended: false}, 81]
                - [{id: {actor: B, label: 2982580327, occurrence: 80}, position: 1, pauses_before: 1, is_uncontended: false}, 82]
                - [{id: {actor: B, label: 2982580327, occurrence: 81}, position: 1, pauses_before: 1, is_uncontended: false}, 83]
                - [{id: {actor: B, label: 2982580327, occurrence: 82}, position: 1, pauses_before: 1, is_uncontended: false}, 84]
                - [{id: {actor: B, label: 2982580327, occurrence: 83}, position: 1, pauses_before: 1, is_uncontended: false}, 85]
                - [{id: {actor: B, label: 2982580327, occurrence: 84}, position: 1, pauses_before: 1, is_uncontended: false}, 86]
                - [{id: {actor: B, label: 2982580327, occurrence: 85}, position: 1, pauses_before: 1, is_uncontended: false}, 87]
                - [{id: {actor: B, label: 2982580327, occurrence: 86}, position: 1, pauses_before: 1, is_uncontended: false}, 88]
                - [{id: {actor: B, label: 2982580327, occurrence: 87}, position: 1, pauses_before: 1, is_uncontended: false}, 89]
                - [{id: {actor: B, label: 2982580327, occurrence: 88}, position: 1, pauses_before: 1, is_uncontended: false}, 90]
                - [{id: {actor: B, label: 2982580327, occurrence: 89}, position: 1, pauses_before: 1, is_uncontended: false}, 91]
                - [{id: {actor: B, label: 2982580327, occurrence: 90}, position: 1, pauses_before: 1, is_uncontended: false}, 92]
                - [{id: {actor: B, label: 2982580327, occurrence: 91}, position: 1, pauses_before: 1, is_uncontended: false}, 93]
                - [{id: {actor: B, label: 2982580327, occurrence: 92}, position: 1, pauses_before: 1, is_uncontended: false}, 94]
                - [{id: {actor: B, label: 2982580327, occurrence: 93}, position: 1, pauses_before: 1, is_uncontended: false}, 95]
                - [{id: {actor: B, label: 2982580327, occurrence: 94}, position: 1, pauses_before: 1, is_uncontended: false}, 96]
                - [{id: {actor: B, label: 2982580327, occurrence: 95}, position: 1, pauses_before: 1, is_uncontended: false}, 97]
                - [{id: {actor: B, label: 2982580327, occurrence: 96}, position: 1, pauses_before: 1, is_uncontended: false}, 98]
                - [{id: {actor: B, label: 2982580327, occurrence: 97}, position: 1, pauses_before: 1, is_uncontended: false}, 99]
                - [{id: {actor: B, label: 2982580327, occurrence: 98}, position: 1, pauses_before: 1, is_uncontended: false}, 100]
                - [{id: {actor: B, label: 2982580327, occurrence: 99}, position: 1, pauses_before: 1, is_uncontended: false}, 101]
                - [{id: {actor: B, label: 2982580327, occurrence: 100}, position: 1, pauses_before: 1, is_uncontended: false}, 102]
                - [{id: {actor: B, label: 2982580327, occurrence: 101}, position: 1, pauses_before: 1, is_uncontended: false}, 103]
                - [{id: {actor: B, label: 2982580327, occurrence: 102}, position: 1, pauses_before: 1, is_uncontended: false}, 104]
                - [{id: {actor: B, label: 2982580327, occurrence: 103}, position: 1, pauses_before: 1, is_uncontended: false}, 105]
                - [{id: {actor: B, label: 2982580327, occurrence: 104}, position: 1, pauses_before: 1, is_uncontended: false}, 106]
                - [{id: {actor: B, label: 2982580327, occurrence: 105}, position: 1, pauses_before: 1, is_uncontended: false}, 107]
                - [{id: {actor: B, label: 2982580327, occurrence: 106}, position: 1, pauses_before: 1, is_uncontended: false}, 108]
                - [{id: {actor: B, label: 2982580327, occurrence: 107}, position: 1, pauses_before: 1, is_uncontended: false}, 109]
                - [{id: {actor: B, label: 2982580327, occurrence: 108}, position: 1, pauses_before: 1, is_uncontended: false}, 110]
                - [{id: {actor: B, label: 2982580327, occurrence: 109}, position: 1, pauses_before: 1, is_uncontended: false}, 111]
                - [{id: {actor: B, label: 2982580327, occurrence: 110}, position: 1, pauses_before: 1, is_uncontended: false}, 112]
                - [{id: {actor: B, label: 2982580327, occurrence: 111}, position: 1, pauses_before: 1, is_uncontended: false}, 113]
                - [{id: {actor: B, label: 2982580327, occurrence: 112}, position: 1, pauses_before: 1, is_uncontended: false}, 114]
                - [{id: {actor: B, label: 2982580327, occurrence: 113}, position: 1, pauses_before: 1, is_uncontended: false}, 115]
                - [{id: {actor: B, label: 2982580327, occurrence: 114}, position: 1, pauses_before: 1, is_uncontended: false}, 116]
                - [{id: {actor: B, label: 2982580327, occurrence: 115}, position: 1, pauses_before: 1, is_uncontended: false}, 117]
                - [{id: {actor: B, label: 2982580327, occurrence: 116}, position: 1, pauses_before: 1, is_uncontended: false}, 118]
                - [{id: {actor: B, label: 2982580327, occurrence: 117}, position: 1, pauses_before: 1, is_uncontended: false}, 119]
                - [{id: {actor: B, label: 2982580327, occurrence: 118}, position: 1, pauses_before: 1, is_uncontended: false}, 120]
                - [{id: {actor: B, label: 2982580327, occurrence: 119}, position: 1, pauses_before: 1, is_uncontended: false}, 121]
                - [{id: {actor: B, label: 2982580327, occurrence: 120}, position: 1, pauses_before: 1, is_uncontended: false}, 122]
                - [{id: {actor: B, label: 2982580327, occurrence: 121}, position: 1, pauses_before: 1, is_uncontended: false}, 123]
                - [{id: {actor: B, label: 2982580327, occurrence: 122}, position: 1, pauses_before: 1, is_uncontended: false}, 124]
                - [{id: {actor: B, label: 2982580327, occurrence: 123}, position: 1, pauses_before: 1, is_uncontended: false}, 125]
                - [{id: {actor: B, label: 2982580327, occurrence: 124}, position: 1, pauses_before: 1, is_uncontended: false}, 126]
                - [{id: {actor: B, label: 2982580327, occurrence: 125}, position: 1, pauses_before: 1, is_uncontended: false}, 127]
                - [{id: {actor: B, label: 2982580327, occurrence: 126}, position: 1, pauses_before: 1, is_uncontended: false}, 128]
                - [{id: {actor: B, label: 2982580327, occurrence: 127}, position: 1, pauses_before: 1, is_uncontended: false}, 129]
                - [{id: {actor: B, label: 2982580327, occurrence: 128}, position: 1, pauses_before: 1, is_uncontended: false}, 130]
                - [{id: {actor: B, label: 2982580327, occurrence: 129}, position: 1, pauses_before: 1, is_uncontended: false}, 131]
                - [{id: {actor: B, label: 2982580327, occurrence: 130}, position: 1, pauses_before: 1, is_uncontended: false}, 132]
                - [{id: {actor: B, label: 2982580327, occurrence: 131}, position: 1, pauses_before: 1, is_uncontended: false}, 133]
                - [{id: {actor: B, label: 2982580327, occurrence: 132}, position: 1, pauses_before: 1, is_uncontended: false}, 134]
                - [{id: {actor: B, label: 2982580327, occurrence: 133}, position: 1, pauses_before: 1, is_uncontended: false}, 135]
                - [{id: {actor: B, label: 2982580327, occurrence: 134}, position: 1, pauses_before: 1, is_uncontended: false}, 136]
                - [{id: {actor: B, label: 2982580327, occurrence: 135}, position: 1, pauses_before: 1, is_uncontended: false}, 137]
                - [{id: {actor: B, label: 2982580327, occurrence: 136}, position: 1, pauses_before: 1, is_uncontended: false}, 138]
                - [{id: {actor: B, label: 2982580327, occurrence: 137}, position: 1, pauses_before: 1, is_uncontended: false}, 139]
                - [{id: {actor: B, label: 2982580327, occurrence: 138}, position: 1, pauses_before: 1, is_uncontended: false}, 140]
                - [{id: {actor: B, label: 2982580327, occurrence: 139}, position: 1, pauses_before: 1, is_uncontended: false}, 141]
                - [{id: {actor: B, label: 2982580327, occurrence: 140}, position: 1, pauses_before: 1, is_uncontended: false}, 142]
                - [{id: {actor: B, label: 2982580327, occurrence: 141}, position: 1, pauses_before: 1, is_uncontended: false}, 143]
                - [{id: {actor: B, label: 2982580327, occurrence: 142}, position: 1, pauses_before: 1, is_uncontended: false}, 144]
                - [{id: {actor: B, label: 2982580327, occurrence: 143}, position: 1, pauses_before: 1, is_uncontended: false}, 145]
                - [{id: {actor: B, label: 2982580327, occurrence: 144}, position: 1, pauses_before: 1, is_uncontended: false}, 146]
                - [{id: {actor: B, label: 2982580327, occurrence: 145}, position: 1, pauses_before: 1, is_uncontended: false}, 147]
                - [{id: {actor: B, label: 2982580327, occurrence: 146}, position: 1, pauses_before: 1, is_uncontended: false}, 148]
                - *62
                - [*63, 150]
                - [{id: {actor: B, label: 2982580327, occurrence: 147}, position: 1, pauses_before: 1, is_uncontended: true}, 149]
                - [*64, 151]
                - [*65, 152]
                reached: 1
                exchanges: *19
                endings: *20
                logs: {}
                state:
                  clock: {start: 1798831637.1542227, length: 6.5406317710876465}
                  changes: *12
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *13
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *66
                  states:
                  - [[Absent], [{Expiring: 2996}]]
                  - [[{Expiring: 15981}], [{Expiring: 15976}]]
                  - [[{Expiring: 15875}], [{Expiring: 15873}]]
                  - [[{Expiring: 15830}], [{Expiring: 15811}]]
                  - [[{Expiring: 15760}], [{Expiring: 15753}]]
                  - [[{Expiring: 15719}], [{Expiring: 15707}]]
                  - [[{Expiring: 15664}], [{Expiring: 15663}]]
                  - [[{Expiring: 15616}], [{Expiring: 15603}]]
                  - [[{Expiring: 15541}], [{Expiring: 15532}]]
                  - [[{Expiring: 15483}], [{Expiring: 15466}]]
                  - [[{Expiring: 15422}], [{Expiring: 15413}]]
                  - [[{Expiring: 15363}], [{Expiring: 15356}]]
                  - [[{Expiring: 15312}], [{Expiring: 15297}]]
                  - [[{Expiring: 15262}], [{Expiring: 15247}]]
                  - [[{Expiring: 15205}], [{Expiring: 15188}]]
                  - [[{Expiring: 15143}], [{Expiring: 15128}]]
                  - [[{Expiring: 15095}], [{Expiring: 15092}]]
                  - [[{Expiring: 15051}], [{Expiring: 15045}]]
                  - [[{Expiring: 15001}], [{Expiring: 14995}]]
                  - [[{Expiring: 14953}], [{Expiring: 14952}]]
                  - [[{Expiring: 14909}], [{Expiring: 14904}]]
                  - [[{Expiring: 14861}], [{Expiring: 14859}]]
                  - [[{Expiring: 14825}], [{Expiring: 14820}]]
                  - [[{Expiring: 14785}], [{Expiring: 14779}]]
                  - [[{Expiring: 14742}], [{Expiring: 14741}]]
                  - [[{Expiring: 14704}], [{Expiring: 14695}]]
                  - [[{Expiring: 14661}], [{Expiring: 14658}]]
                  - [[{Expiring: 14624}], [{Expiring: 14619}]]
                  - [[{Expiring: 14586}], [{Expiring: 14584}]]
                  - [[{Expiring: 14551}], [{Expiring: 14550}]]
                  - [[{Expiring: 14508}], [{Expiring: 14504}]]
                  - [[{Expiring: 14448}], [{Expiring: 14443}]]
                  - [[{Expiring: 14400}], [{Expiring: 14381}]]
                  - [[{Expiring: 14338}], [{Expiring: 14336}]]
                  - [[{Expiring: 14297}], [{Expiring: 14292}]]
                  - [[{Expiring: 14258}], [{Expiring: 14255}]]
                  - [[{Expiring: 14215}], [{Expiring: 14214}]]
                  - [[{Expiring: 14181}], [{Expiring: 14180}]]
                  - [[{Expiring: 14144}], [{Expiring: 14141}]]
                  - [[{Expiring: 14106}], [{Expiring: 14106}]]
                  - [[{Expiring: 14072}], [{Expiring: 14071}]]
                  - [[{Expiring: 14037}], [{Expiring: 14030}]]
                  - [[{Expiring: 13996}], [{Expiring: 13995}]]
                  - [[{Expiring: 13962}], [{Expiring: 13960}]]
                  - [[{Expiring: 13926}], [{Expiring: 13925}]]
                  - [[{Expiring: 13888}], [{Expiring: 13887}]]
                  - [[{Expiring: 13853}], [{Expiring: 13852}]]
                  - [[{Expiring: 13818}], [{Expiring: 13817}]]
                  - [[{Expiring: 13784}], [{Expiring: 13783}]]
                  - [[{Expiring: 13750}], [{Expiring: 13749}]]
                  - [[{Expiring: 13716}], [{Expiring: 13715}]]
                  - [[{Expiring: 13679}], [{Expiring: 13670}]]
                  - [[{Expiring: 13637}], [{Expiring: 13635}]]
                  - [[{Expiring: 13601}], [{Expiring: 13600}]]
                  - [[{Expiring: 13564}], [{Expiring: 13562}]]
                  - [[{Expiring: 13525}], [{Expiring: 13523}]]
                  - [[{Expiring: 13488}], [{Expiring: 13487}]]
                  - [[{Expiring: 13453}], [{Expiring: 13452}]]
                  - [[{Expiring: 13418}], [{Expiring: 13417}]]
                  - [[{Expiring: 13383}], [{Expiring: 13382}]]
                  - [[{Expiring: 13345}], [{Expiring: 13342}]]
                  - [[{Expiring: 13307}], [{Expiring: 13300}]]
                  - [[{Expiring: 13260}], [{Expiring: 13256}]]
                  - [[{Expiring: 13223}], [{Expiring: 13222}]]
                  - [[{Expiring: 13188}], [{Expiring: 13187}]]
                  - [[{Expiring: 13154}], [{Expiring: 13153}]]
                  - [[{Expiring: 13120}], [{Expiring: 13115}]]
                  - [[{Expiring: 13082}], [{Expiring: 13079}]]
                  - [[{Expiring: 13044}], [{Expiring: 13043}]]
                  - [[{Expiring: 13008}], [{Expiring: 13008}]]
                  - [[{Expiring: 12972}], [{Expiring: 12971}]]
                  - [[{Expiring: 12931}], [{Expiring: 12930}]]
                  - [[{Expiring: 12896}], [{Expiring: 12895}]]
                  - [[{Expiring: 12859}], [{Expiring: 12856}]]
                  - [[{Expiring: 12820}], [{Expiring: 12819}]]
                  - [[{Expiring: 12785}], [{Expiring: 12784}]]
                  - [[{Expiring: 12749}], [{Expiring: 12748}]]
                  - [[{Expiring: 12714}], [{Expiring: 12713}]]
                  - [[{Expiring: 12679}], [{Expiring: 12677}]]
                  - [[{Expiring: 12643}], [{Expiring: 12642}]]
                  - [[{Expiring: 12608}], [{Expiring: 12607}]]
                  - [[{Expiring: 12568}], [{Expiring: 12567}]]
                  - [[{Expiring: 12533}], [{Expiring: 12532}]]
                  - [[{Expiring: 12497}], [{Expiring: 12497}]]
                  - [[{Expiring: 12463}], [{Expiring: 12460}]]
                  - [[{Expiring: 12420}], [{Expiring: 12419}]]
                  - [[{Expiring: 12386}], [{Expiring: 12386}]]
                  - [[{Expiring: 12352}], [{Expiring: 12351}]]
                  - [[{Expiring: 12318}], [{Expiring: 12316}]]
                  - [[{Expiring: 12276}], [{Expiring: 12275}]]
                  - [[{Expiring: 12241}], [{Expiring: 12240}]]
                  - [[{Expiring: 12207}], [{Expiring: 12206}]]
                  - [[{Expiring: 12171}], [{Expiring: 12171}]]
                  - [[{Expiring: 12137}], [{Expiring: 12136}]]
                  - [[{Expiring: 12102}], [{Expiring: 12102}]]
                  - [[{Expiring: 12063}], [{Expiring: 12063}]]
                  - [[{Expiring: 12029}], [{Expiring: 12028}]]
                  - [[{Expiring: 11992}], [{Expiring: 11991}]]
                  - [[{Expiring: 11958}], [{Expiring: 11957}]]
                  - [[{Expiring: 11923}], [{Expiring: 11922}]]
                  - [[{Expiring: 11884}], [{Expiring: 11883}]]
                  - [[{Expiring: 11850}], [{Expiring: 11848}]]
                  - [[{Expiring: 11815}], [{Expiring: 11814}]]
                  - [[{Expiring: 11781}], [{Expiring: 11778}]]
                  - [[{Expiring: 11744}], [{Expiring: 11742}]]
                  - [[{Expiring: 11706}], [{Expiring: 11705}]]
                  - [[{Expiring: 11670}], [{Expiring: 11668}]]
                  - [[{Expiring: 11634}], [{Expiring: 11633}]]
                  - [[{Expiring: 11592}], [{Expiring: 11591}]]
                  - [[{Expiring: 11558}], [{Expiring: 11557}]]
                  - [[{Expiring: 11519}], [{Expiring: 11517}]]
                  - [[{Expiring: 11480}], [{Expiring: 11479}]]
                  - [[{Expiring: 11440}], [{Expiring: 11439}]]
                  - [[{Expiring: 11405}], [{Expiring: 11404}]]
                  - [[{Expiring: 11367}], [{Expiring: 11366}]]
                  - [[{Expiring: 11332}], [{Expiring: 11329}]]
                  - [[{Expiring: 11295}], [{Expiring: 11294}]]
                  - [[{Expiring: 11259}], [{Expiring: 11258}]]
                  - [[{Expiring: 11220}], [{Expiring: 11219}]]
                  - [[{Expiring: 11183}], [{Expiring: 11180}]]
                  - [[{Expiring: 11146}], [{Expiring: 11145}]]
                  - [[{Expiring: 11102}], [{Expiring: 11099}]]
                  - [[{Expiring: 11060}], [{Expiring: 11058}]]
                  - [[{Expiring: 11012}], [{Expiring: 11009}]]
                  - [[{Expiring: 10975}], [{Expiring: 10971}]]
                  - [[{Expiring: 10938}], [{Expiring: 10936}]]
                  - [[{Expiring: 10901}], [{Expiring: 10900}]]
                  - [[{Expiring: 10863}], [{Expiring: 10852}]]
                  - [[{Expiring: 10816}], [{Expiring: 10815}]]
                  - [[{Expiring: 10780}], [{Expiring: 10776}]]
                  - [[{Expiring: 10734}], [{Expiring: 10733}]]
                  - [[{Expiring: 10698}], [{Expiring: 10697}]]
                  - [[{Expiring: 10657}], [{Expiring: 10656}]]
                  - [[{Expiring: 10615}], [{Expiring: 10610}]]
                  - [[{Expiring: 10572}], [{Expiring: 10571}]]
                  - [[{Expiring: 10524}], [{Expiring: 10515}]]
                  - [[{Expiring: 10479}], [{Expiring: 10478}]]
                  - [[{Expiring: 10443}], [{Expiring: 10439}]]
                  - [[{Expiring: 10405}], [{Expiring: 10404}]]
                  - [[{Expiring: 10359}], [{Expiring: 10351}]]
                  - [[{Expiring: 10312}], [{Expiring: 10305}]]
                  - [[{Expiring: 10269}], [{Expiring: 10268}]]
                  - [[{Expiring: 10231}], [{Expiring: 10230}]]
                  - [[{Expiring: 10195}], [{Expiring: 10189}]]
                  - [[{Expiring: 10154}], [{Expiring: 10150}]]
                  - [[{Expiring: 10112}], [{Expiring: 10111}]]
                  - [[{Expiring: 10077}], [{Expiring: 10071}]]
                  - [[{Expiring: 10036}], [{Expiring: 10027}]]
                  - [[{Expiring: 10003}], [{Expiring: 9993}]]
                  - [[{Expiring: 9985}], [Absent]]
                  - [[Absent], [{Expiring: 2999}]]
                  - [[{Expiring: 9968}], [{Expiring: 9961}]]
                  - [[{Expiring: 9949}], [Absent]]
            has_references: false
          - trial: {plan: *37, conditions: &69 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false, denial: {key: 0, failure: Error}}, is_replay: false}
            run:
              Ok:
                plan: *37
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 5ee17b90061911f2947\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "5ee17b90061911f2947002fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *15
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 5eec6d66061911f2a89\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "5eec6d66061911f2a89102fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Error: {message: locklab_source_probe, conflict: null}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: Reject, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 5ee17b90061911f2947\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "5ee17b90061911f2947002fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: &70 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Ended: B}, {Answered: 1}, {Answered: 3}, {Ended: A}]
                trace: &71 [*23, *42, *67, [*68, 3]]
                reached: 1
                exchanges: &72
                - *32
                - slot: B
                  request: POST /decrement_below_zero
                  status: 500
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "<!doctype html>\n<html lang=en>\n<title>500 Internal Server Error</title>\n<h1>Internal Server Error</h1>\n<p>The server encountered an internal error and was unable to complete your request. Either the server is overloaded or there is an error in the application.</p>\n"
                endings: &73 {A: *11, B: *49}
                logs:
                  B: "[2027-01-01 19:27:23,855] ERROR in app: Exception on /decrement_below_zero [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 155, in view\n    with lock():\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 168, in __enter__\n    if self.acquire():\n       ^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 227, in acquire\n    if self.do_acquire(token):\n       ^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 243, in do_acquire\n    if self.redis.set(self.name, token, nx=True, px=timeout):\n       ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/utils.py\", line 523, in wrapper\n    return func(*args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 4457, in set\n    return self.execute_command(\"SET\", *pieces, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 867, in execute_command\n    return self._execute_command(*args, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 889, in _execute_command\n    result = conn.retry.call_with_retry(\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 890, in <lambda>\n    lambda: self._send_command_parse_response(\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 819, in _send_command_parse_response\n    return self.parse_response(conn, command_name, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 935, in parse_response\n    response = connection.read_response()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/connection.py\", line 1437, in read_response\n    raise response\nredis.exceptions.ResponseError: REJECTED locklab_source_probe\n127.0.0.1 - - [01/Jan/2027 19:27:23] \"\e[35m\e[1mPOST /decrement_below_zero HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831643.7232263, length: 0.36153268814086914}
                  changes: *35
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *13
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *69
                  states: [[[Absent], [{Expiring: 3000}]], [[{Expiring: 15989}], [{Expiring: 15988}]], [[{Expiring: 15949}], [{Expiring: 15931}]], [[{Expiring: 15925}], [Absent]]]
            has_references: false
          - trial: {plan: *37, conditions: &74 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false, denial: {key: 0, failure: Disconnect}}, is_replay: false}
            run:
              Ok:
                plan: *37
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 5f1fd4bc061911f297b\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "5f1fd4bc061911f297b602fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *15
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 5f2dfb32061911f29fa\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes "5f2dfb32061911f29fac02fc00000001", [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item 5f1fd4bc061911f297b\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes "5f1fd4bc061911f297b602fc00000001"], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *70
                trace: *71
                reached: 1
                exchanges: *72
                endings: *73
                logs:
                  B: "[2027-01-01 19:27:24,297] ERROR in app: Exception on /decrement_below_zero [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 155, in view\n    with lock():\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 168, in __enter__\n    if self.acquire():\n       ^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 227, in acquire\n    if self.do_acquire(token):\n       ^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 243, in do_acquire\n    if self.redis.set(self.name, token, nx=True, px=timeout):\n       ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/utils.py\", line 523, in wrapper\n    return func(*args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 4457, in set\n    return self.execute_command(\"SET\", *pieces, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 867, in execute_command\n    return self._execute_command(*args, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 889, in _execute_command\n    result = conn.retry.call_with_retry(\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 132, in call_with_retry\n    raise error\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 890, in <lambda>\n    lambda: self._send_command_parse_response(\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 819, in _send_command_parse_response\n    return self.parse_response(conn, command_name, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 935, in parse_response\n    response = connection.read_response()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/connection.py\", line 1407, in read_response\n    response = self._parser.read_response(\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/hiredis.py\", line 238, in read_response\n    self.read_from_socket(timeout=timeout)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/hiredis.py\", line 194, in read_from_socket\n    raise ConnectionError(SERVER_CLOSED_CONNECTION_ERROR)\nredis.exceptions.ConnectionError: Connection closed by server.\n127.0.0.1 - - [01/Jan/2027 19:27:24] \"\e[35m\e[1mPOST /decrement_below_zero HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831644.1230087, length: 0.3792235851287842}
                  changes: *35
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *13
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *74
                  states: [[[Absent], [{Expiring: 2999}]], [[{Expiring: 15985}], [{Expiring: 15982}]], [[{Expiring: 15967}], [{Expiring: 15958}]], [[{Expiring: 15945}], [Absent]]]
            has_references: false
        sources: {"0": {was_tried: true, traces: [[*7, [{file: shop.py, line: 155, function: view, is_package: false}]]], naming_table: []}}
        failure: null
  unchecked: []
  independent: []
  aborted: null
