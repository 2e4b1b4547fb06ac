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
    progress: {coverage: {run: [4, 0], missed: [0, 0], pending: [10, 31]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial: &49
      - plan: &32 {order: [A, Worker, Worker, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &33 {slot: A, statement: &1 {Redis: {name: RPUSH, text: RPUSH jobs version -, arguments: [!bytes 'jobs', !bytes 'version -'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: {Redis: {name: SET, text: "SET shop:item deeffb68061911f2879\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes 'deeffb68061911f2879402fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &7 {slot: Worker1, statement: &2 {Sql: [[SELECT stock FROM items WHERE id = $1, ["2"]]]}, preamble: [BEGIN], session: {Sql: 3}, stage: Delivered, reply: &52 {Rows: {columns: [stock], first: ["5"], count: 1}}, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &8 {slot: Worker1, statement: &53 {Sql: [[UPDATE items SET stock = stock - 1 WHERE id = 2 AND stock = $1, ["5"]]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: &3 {Written: {matched: 1, changed: 1}}, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &9 {slot: Worker1, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item deeffb68061911f2879\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes 'deeffb68061911f2879402fc00000001'], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &10 {slot: Worker1, statement: &4 {Redis: {name: BLPOP, text: BLPOP jobs 1, arguments: [!bytes 'jobs', [49]], keys: [[BLPOP, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &34 {slot: B, statement: *1, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: {Redis: {name: SET, text: "SET shop:item df394e30061911f291a\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes 'df394e30061911f291ae02fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &11 {slot: Worker2, statement: *2, preamble: [BEGIN], session: {Sql: 6}, stage: Delivered, reply: &55 {Rows: {columns: [stock], first: ["4"], count: 1}}, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &12 {slot: Worker2, statement: &56 {Sql: [[UPDATE items SET stock = stock - 1 WHERE id = 2 AND stock = $1, ["4"]]]}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: *3, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &13 {slot: Worker2, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item df394e30061911f291a\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes 'df394e30061911f291ae02fc00000001'], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &14 {slot: Worker2, statement: *4, preamble: [], session: {Sql: 5}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        events: &35 [{Answered: 0}, {Ended: A}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 7}, {Ended: B}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}]
        trace: &36
        - &41 [{id: &21 {actor: A, label: 141525960, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &16 [{id: &59 {actor: Worker, label: 2982580327, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: false}, 1]
        - &17 [{id: &60 {actor: Worker, label: 3463327077, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: false}, 2]
        - &18 [{id: &38 {actor: Worker, label: 768012436, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: false}, 3]
        - &19 [{id: &43 {actor: Worker, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: false}, 4]
        - &20 [{id: &44 {actor: Worker, label: 638570502, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: false}, 5]
        - &102 [{id: &15 {actor: B, label: 141525960, occurrence: 0}, position: 3, pauses_before: 0, is_uncontended: false}, 7]
        - &22 [{id: &42 {actor: Worker, label: 2982580327, occurrence: 1}, position: 2, pauses_before: 0, is_uncontended: false}, 8]
        - &23 [{id: &45 {actor: Worker, label: 3463327077, occurrence: 1}, position: 2, pauses_before: 0, is_uncontended: false}, 9]
        - &24 [{id: &46 {actor: Worker, label: 768012436, occurrence: 1}, position: 2, pauses_before: 0, is_uncontended: false}, 10]
        - &25 [{id: &47 {actor: Worker, label: 860606716, occurrence: 1}, position: 2, pauses_before: 0, is_uncontended: false}, 11]
        - &26 [{id: &48 {actor: Worker, label: 638570502, occurrence: 1}, position: 2, pauses_before: 0, is_uncontended: false}, 12]
        reached: 0
        exchanges: &37 [&28 {slot: A, request: POST /job_version, status: 202, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'queued'}, &27 {slot: B, request: POST /job_version, status: 202, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'queued'}]
        endings: &29 {A: &5 {has_succeeded: true, exit: {Code: 0}, stdout: queued, stderr: ""}, B: *5}
        logs: {}
        state:
          has_fetched_job: true
          clock: {start: 1798831858.5203755, length: 0.9206960201263428}
          changes: &30
          - table: &6 {name: items, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: fence, is_key: false, data_type: "", is_generated: false}], quoted: public.items, is_view: false}
            row: ["2", "3", "0"]
            count: 1
          - &138
            table: *6
            row: ["2", "5", "0"]
            count: -1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &31 [12513, 17485, 23147, 23734, 33003, 33293, 33633, 35151, 36651, 36741, 36829, 37177, 38035, 38055, 38929, 39717, 41091, 41275, 42621, 43689, 44835, 45911]
          delay_queues: []
          has_unread_keys: false
      - plan: &50 {order: [B, Worker, Worker, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &51 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: {Redis: {name: SET, text: "SET shop:item df8c02e2061911f2879\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes 'df8c02e2061911f2879402fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *7
        - *8
        - *9
        - {slot: Worker1, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item df8c02e2061911f2879\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes 'df8c02e2061911f2879402fc00000001'], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *10
        - &54 {slot: A, statement: *1, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: {Redis: {name: SET, text: "SET shop:item dfd7ed42061911f291a\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes 'dfd7ed42061911f291ae02fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *11
        - *12
        - *13
        - {slot: Worker2, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item dfd7ed42061911f291a\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes 'dfd7ed42061911f291ae02fc00000001'], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *14
        events: &57 [{Answered: 0}, {Ended: B}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 7}, {Ended: A}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}]
        trace:
        - &58 [{id: *15, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - *16
        - *17
        - *18
        - *19
        - *20
        - &61 [{id: *21, position: 3, pauses_before: 0, is_uncontended: false}, 7]
        - *22
        - *23
        - *24
        - *25
        - *26
        reached: 0
        exchanges: &62 [*27, *28]
        endings: *29
        logs: {}
        state:
          has_fetched_job: true
          clock: {start: 1798831859.4944236, length: 1.0596222877502441}
          changes: *30
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *31
          delay_queues: []
          has_unread_keys: false
      - plan: *32
        fault: null
        steps:
        - *33
        - {slot: Worker1, statement: {Redis: {name: SET, text: "SET shop:item e02adf98061911f2879\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes 'e02adf98061911f2879402fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *7
        - *8
        - *9
        - {slot: Worker1, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item e02adf98061911f2879\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes 'e02adf98061911f2879402fc00000001'], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *10
        - *34
        - {slot: Worker2, statement: {Redis: {name: SET, text: "SET shop:item e0793de6061911f291a\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes 'e0793de6061911f291ae02fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *11
        - *12
        - *13
        - {slot: Worker2, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item e0793de6061911f291a\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes 'e0793de6061911f291ae02fc00000001'], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *14
        events: *35
        trace: *36
        reached: 0
        exchanges: *37
        endings: *29
        logs: {}
        state:
          has_fetched_job: true
          clock: {start: 1798831860.5950546, length: 0.9113271236419678}
          changes: *30
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *31
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: &139 {order: [A, Worker, Worker, B], pauses: [*38], swaps_workers: false}
            fault: null
            steps:
            - *33
            - {slot: Worker1, statement: {Redis: {name: SET, text: "SET shop:item e0d40f6e061911f2879\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes 'e0d40f6e061911f2879402fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *7
            - *8
            - *34
            - &39 {slot: Worker2, statement: &40 {Redis: {name: SET, text: "SET shop:item e0fb0d44061911f291a\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes 'e0fb0d44061911f291ae02fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *39
            - *39
            - *39
            - *39
            - {slot: Worker2, statement: *40, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *9
            - {slot: Worker1, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item e0d40f6e061911f2879\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes 'e0d40f6e061911f2879402fc00000001'], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *10
            - *11
            - *12
            - *13
            - {slot: Worker2, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item e0fb0d44061911f291a\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes 'e0fb0d44061911f291ae02fc00000001'], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *14
            events: [{Answered: 0}, {Ended: A}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Ended: B}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Polled: Worker2}, {Answered: 3}, {Answered: 11}, {Answered: 12}, {Answered: 10}, {Answered: 14}, {Answered: 15}, {Answered: 16}, {Answered: 17}]
            trace:
            - *41
            - *16
            - *17
            - &143 [&112 {id: *15, position: 3, pauses_before: 1, is_uncontended: false}, 4]
            - &144 [&113 {id: *42, position: 2, pauses_before: 1, is_uncontended: false}, 5]
            - [&114 {id: {actor: Worker, label: 2982580327, occurrence: 2}, position: 2, pauses_before: 1, is_uncontended: false}, 6]
            - [&115 {id: {actor: Worker, label: 2982580327, occurrence: 3}, position: 2, pauses_before: 1, is_uncontended: false}, 7]
            - [&116 {id: {actor: Worker, label: 2982580327, occurrence: 4}, position: 2, pauses_before: 1, is_uncontended: false}, 8]
            - [&117 {id: {actor: Worker, label: 2982580327, occurrence: 5}, position: 2, pauses_before: 1, is_uncontended: false}, 9]
            - [&118 {id: *38, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - &119 [{id: *43, position: 1, pauses_before: 1, is_uncontended: false}, 11]
            - &120 [{id: *44, position: 1, pauses_before: 1, is_uncontended: false}, 12]
            - [&121 {id: {actor: Worker, label: 2982580327, occurrence: 6}, position: 2, pauses_before: 1, is_uncontended: false}, 10]
            - &122 [&145 {id: *45, position: 2, pauses_before: 1, is_uncontended: false}, 14]
            - &123 [{id: *46, position: 2, pauses_before: 1, is_uncontended: false}, 15]
            - &124 [{id: *47, position: 2, pauses_before: 1, is_uncontended: false}, 16]
            - &125 [{id: *48, position: 2, pauses_before: 1, is_uncontended: false}, 17]
            reached: 1
            exchanges: *37
            endings: *29
            logs: {}
            state:
              has_fetched_job: true
              clock: {start: 1798831861.7220867, length: 1.0481791496276855}
              changes: *30
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *31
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
        serial: *49
        order_varies: false
        entries:
        - Reference:
            plan: *50
            fault: null
            steps:
            - *51
            - {slot: Worker2, statement: {Redis: {name: SET, text: "SET shop:item e674ed30061911f291a\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes 'e674ed30061911f291ae02fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &63 {slot: Worker2, statement: *2, preamble: [BEGIN], session: {Sql: 3}, stage: Delivered, reply: *52, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &64 {slot: Worker2, statement: *53, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *3, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &65 {slot: Worker2, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item e674ed30061911f291a\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes 'e674ed30061911f291ae02fc00000001'], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &66 {slot: Worker2, statement: *4, preamble: [], session: {Sql: 2}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - *54
            - {slot: Worker1, statement: {Redis: {name: SET, text: "SET shop:item e6a01c9e061911f2879\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes 'e6a01c9e061911f2879402fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &67 {slot: Worker1, statement: *2, preamble: [BEGIN], session: {Sql: 6}, stage: Delivered, reply: *55, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &68 {slot: Worker1, statement: *56, preamble: [], session: {Sql: 6}, stage: Delivered, reply: *3, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &69 {slot: Worker1, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item e6a01c9e061911f2879\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes 'e6a01c9e061911f2879402fc00000001'], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &70 {slot: Worker1, statement: *4, preamble: [], session: {Sql: 5}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            events: *57
            trace:
            - *58
            - &82 [&71 {id: *59, position: 2, pauses_before: 0, is_uncontended: false}, 1]
            - &98 [&72 {id: *60, position: 2, pauses_before: 0, is_uncontended: false}, 2]
            - &99 [&73 {id: *38, position: 2, pauses_before: 0, is_uncontended: false}, 3]
            - &100 [&74 {id: *43, position: 2, pauses_before: 0, is_uncontended: false}, 4]
            - &101 [&75 {id: *44, position: 2, pauses_before: 0, is_uncontended: false}, 5]
            - *61
            - &103 [{id: *42, position: 1, pauses_before: 0, is_uncontended: false}, 8]
            - &104 [{id: *45, position: 1, pauses_before: 0, is_uncontended: false}, 9]
            - &105 [{id: *46, position: 1, pauses_before: 0, is_uncontended: false}, 10]
            - &106 [{id: *47, position: 1, pauses_before: 0, is_uncontended: false}, 11]
            - &107 [{id: *48, position: 1, pauses_before: 0, is_uncontended: false}, 12]
            reached: 0
            exchanges: *62
            endings: *29
            logs: {}
            state:
              has_fetched_job: true
              clock: {start: 1798831871.1735528, length: 0.582798957824707}
              changes: *30
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *31
              delay_queues: []
              has_unread_keys: false
        - Reference:
            plan: {order: [A, Worker, Worker, B], pauses: [], swaps_workers: true}
            fault: null
            steps:
            - *33
            - {slot: Worker2, statement: {Redis: {name: SET, text: "SET shop:item e6d0e4d2061911f291a\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes 'e6d0e4d2061911f291ae02fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *63
            - *64
            - *65
            - {slot: Worker2, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item e6d0e4d2061911f291a\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes 'e6d0e4d2061911f291ae02fc00000001'], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *66
            - *34
            - {slot: Worker1, statement: {Redis: {name: SET, text: "SET shop:item e6facb44061911f2879\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes 'e6facb44061911f2879402fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *67
            - *68
            - *69
            - {slot: Worker1, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item e6facb44061911f2879\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes 'e6facb44061911f2879402fc00000001'], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *70
            events: *35
            trace: *36
            reached: 0
            exchanges: *37
            endings: *29
            logs: {}
            state:
              has_fetched_job: true
              clock: {start: 1798831871.794652, length: 0.5604281425476074}
              changes: *30
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *31
              delay_queues: []
              has_unread_keys: false
        - Reference:
            plan: &76 {order: [A, B, Worker, Worker], pauses: [], swaps_workers: false}
            fault: null
            steps:
            - *33
            - {slot: Worker2, statement: {Redis: {name: SET, text: "SET shop:item e72ee636061911f291a\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes 'e72ee636061911f291ae02fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &77 {slot: B, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: {Redis: {name: SET, text: "SET shop:item e73b41b0061911f2879\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes 'e73b41b0061911f2879402fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &78 {slot: Worker1, statement: *2, preamble: [BEGIN], session: {Sql: 5}, stage: Delivered, reply: *52, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &79 {slot: Worker1, statement: *53, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *3, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &80 {slot: Worker1, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item e73b41b0061911f2879\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes 'e73b41b0061911f2879402fc00000001'], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *4, preamble: [], session: {Sql: 4}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - *11
            - *12
            - *13
            - {slot: Worker2, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item e72ee636061911f291a\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes 'e72ee636061911f291ae02fc00000001'], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *66
            events: [{Answered: 0}, {Ended: A}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 1}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}]
            trace:
            - *41
            - &81 [{id: *15, position: 1, pauses_before: 0, is_uncontended: false}, 2]
            - [*71, 3]
            - &83 [*72, 4]
            - &84 [*73, 5]
            - &85 [*74, 6]
            - &86 [*75, 7]
            - [&87 {id: *42, position: 3, pauses_before: 0, is_uncontended: false}, 1]
            - &88 [{id: *45, position: 3, pauses_before: 0, is_uncontended: false}, 9]
            - &89 [{id: *46, position: 3, pauses_before: 0, is_uncontended: false}, 10]
            - &90 [{id: *47, position: 3, pauses_before: 0, is_uncontended: false}, 11]
            - &91 [{id: *48, position: 3, pauses_before: 0, is_uncontended: false}, 12]
            reached: 0
            exchanges: *37
            endings: *29
            logs: {}
            state:
              has_fetched_job: true
              clock: {start: 1798831872.3918254, length: 0.5952742099761963}
              changes: *30
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *31
              delay_queues: []
              has_unread_keys: false
        - Reference:
            plan: *76
            fault: null
            steps:
            - *33
            - {slot: Worker1, statement: {Redis: {name: SET, text: "SET shop:item e78abbfa061911f2879\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes 'e78abbfa061911f2879402fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *77
            - {slot: Worker2, statement: {Redis: {name: SET, text: "SET shop:item e7945d40061911f291a\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes 'e7945d40061911f291ae02fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *78
            - *79
            - *80
            - {slot: Worker1, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item e78abbfa061911f2879\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes 'e78abbfa061911f2879402fc00000001'], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *10
            - *11
            - *12
            - *13
            - {slot: Worker2, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item e7945d40061911f291a\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes 'e7945d40061911f291ae02fc00000001'], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &92 {slot: Worker2, statement: *4, preamble: [], session: {Sql: 4}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Ended: A}, {Answered: 2}, {Ended: B}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 3}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}]
            trace:
            - *41
            - *81
            - *82
            - *83
            - *84
            - *85
            - *86
            - &93 [*87, 3]
            - *88
            - *89
            - *90
            - *91
            reached: 0
            exchanges: *37
            endings: *29
            logs: {}
            state:
              has_fetched_job: true
              clock: {start: 1798831873.0091913, length: 0.5690317153930664}
              changes: *30
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *31
              delay_queues: []
              has_unread_keys: false
        - Reference:
            plan: &94 {order: [B, A, Worker, Worker], pauses: [], swaps_workers: false}
            fault: null
            steps:
            - *51
            - {slot: Worker1, statement: {Redis: {name: SET, text: "SET shop:item e7e2b558061911f2879\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes 'e7e2b558061911f2879402fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &95 {slot: A, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: {Redis: {name: SET, text: "SET shop:item e7e99bfc061911f291a\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes 'e7e99bfc061911f291ae02fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *78
            - *79
            - *80
            - {slot: Worker1, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item e7e2b558061911f2879\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes 'e7e2b558061911f2879402fc00000001'], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *10
            - *11
            - *12
            - *13
            - {slot: Worker2, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item e7e99bfc061911f291a\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes 'e7e99bfc061911f291ae02fc00000001'], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *92
            events: &96 [{Answered: 0}, {Ended: B}, {Answered: 2}, {Ended: A}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 3}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}]
            trace: &97
            - *58
            - [{id: *21, position: 1, pauses_before: 0, is_uncontended: false}, 2]
            - *82
            - *83
            - *84
            - *85
            - *86
            - *93
            - *88
            - *89
            - *90
            - *91
            reached: 0
            exchanges: *62
            endings: *29
            logs: {}
            state:
              has_fetched_job: true
              clock: {start: 1798831873.5969276, length: 0.568293571472168}
              changes: *30
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *31
              delay_queues: []
              has_unread_keys: false
        - Reference:
            plan: *94
            fault: null
            steps:
            - *51
            - {slot: Worker1, statement: {Redis: {name: SET, text: "SET shop:item e844ca72061911f2879\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes 'e844ca72061911f2879402fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *95
            - {slot: Worker2, statement: {Redis: {name: SET, text: "SET shop:item e84d3aae061911f291a\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes 'e84d3aae061911f291ae02fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *78
            - *79
            - *80
            - {slot: Worker1, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item e844ca72061911f2879\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes 'e844ca72061911f2879402fc00000001'], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *10
            - *11
            - *12
            - *13
            - {slot: Worker2, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item e84d3aae061911f291a\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes 'e84d3aae061911f291ae02fc00000001'], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *92
            events: *96
            trace: *97
            reached: 0
            exchanges: *62
            endings: *29
            logs: {}
            state:
              has_fetched_job: true
              clock: {start: 1798831874.1998377, length: 0.6524512767791748}
              changes: *30
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *31
              delay_queues: []
              has_unread_keys: false
        - Reference:
            plan: *32
            fault: null
            steps:
            - *33
            - {slot: Worker2, statement: {Redis: {name: SET, text: "SET shop:item ea26ad92061911f291a\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes 'ea26ad92061911f291ae02fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *63
            - *64
            - *65
            - {slot: Worker2, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item ea26ad92061911f291a\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes 'ea26ad92061911f291ae02fc00000001'], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *66
            - *34
            - {slot: Worker1, statement: {Redis: {name: SET, text: "SET shop:item ea5979b6061911f2879\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes 'ea5979b6061911f2879402fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *67
            - *68
            - *69
            - {slot: Worker1, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item ea5979b6061911f2879\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes 'ea5979b6061911f2879402fc00000001'], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *70
            events: *35
            trace:
            - *41
            - *82
            - *98
            - *99
            - *100
            - *101
            - *102
            - *103
            - *104
            - *105
            - *106
            - *107
            reached: 0
            exchanges: *37
            endings: *29
            logs: {}
            state:
              has_fetched_job: true
              clock: {start: 1798831877.353426, length: 0.6935715675354004}
              changes: *30
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *31
              delay_queues: []
              has_unread_keys: false
      evidence:
        study:
          holder: A
          keys: [[0, !bytes 'shop:item']]
          are_known: false
          denied: [0]
          runs:
          - trial: {plan: *32, conditions: &108 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *32
                fault: null
                steps:
                - *33
                - {slot: Worker1, statement: {Redis: {name: SET, text: "SET shop:item e34d11e6061911f2879\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes 'e34d11e6061911f2879402fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *7
                - *8
                - *9
                - {slot: Worker1, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item e34d11e6061911f2879\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes 'e34d11e6061911f2879402fc00000001'], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *10
                - *34
                - {slot: Worker2, statement: {Redis: {name: SET, text: "SET shop:item e39f51ae061911f291a\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes 'e39f51ae061911f291ae02fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *11
                - *12
                - *13
                - {slot: Worker2, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item e39f51ae061911f291a\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes 'e39f51ae061911f291ae02fc00000001'], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *14
                events: *35
                trace: *36
                reached: 0
                exchanges: *37
                endings: *29
                logs: {}
                state:
                  has_fetched_job: true
                  clock: {start: 1798831865.8683355, length: 1.2768795490264893}
                  changes: *30
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *31
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *108
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 3000}]], [[{Expiring: 9922}], [{Expiring: 9907}]], [[{Expiring: 9896}], [{Expiring: 9885}]], [[{Expiring: 9869}], [{Expiring: 9847}]], [[{Expiring: 9837}], [Absent]], [[Absent], [Absent]], [[Absent], [{Expiring: 3000}]], [[{Expiring: 9899}], [{Expiring: 9887}]], [[{Expiring: 9855}], [{Expiring: 9819}]], [[{Expiring: 9817}], [{Expiring: 9815}]], [[{Expiring: 9765}], [Absent]]]
            has_references: false
          - trial: {plan: &109 {order: [A, Worker, Worker, B], pauses: [*60], swaps_workers: false}, conditions: *108, is_replay: false}
            run:
              Ok:
                plan: *109
                fault: null
                steps:
                - *33
                - {slot: Worker1, statement: {Redis: {name: SET, text: "SET shop:item e41dc958061911f2879\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes 'e41dc958061911f2879402fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *7
                - *34
                - &110 {slot: Worker2, statement: &111 {Redis: {name: SET, text: "SET shop:item e42b12ca061911f291a\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes 'e42b12ca061911f291ae02fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *110
                - *110
                - *110
                - *110
                - {slot: Worker2, statement: *111, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *8
                - *9
                - {slot: Worker1, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item e41dc958061911f2879\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes 'e41dc958061911f2879402fc00000001'], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *10
                - *11
                - *12
                - *13
                - {slot: Worker2, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item e42b12ca061911f291a\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes 'e42b12ca061911f291ae02fc00000001'], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *14
                events: [{Answered: 0}, {Ended: A}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Polled: Worker2}, {Answered: 2}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 9}, {Answered: 14}, {Answered: 15}, {Answered: 16}, {Answered: 17}]
                trace:
                - *41
                - *16
                - &126 [*112, 3]
                - &127 [*113, 4]
                - [*114, 5]
                - [*115, 6]
                - [*116, 7]
                - [*117, 8]
                - [{id: *60, position: 1, pauses_before: 1, is_uncontended: false}, 2]
                - [*118, 10]
                - *119
                - *120
                - [*121, 9]
                - *122
                - *123
                - *124
                - *125
                reached: 1
                exchanges: *37
                endings: *29
                logs: {}
                state:
                  has_fetched_job: true
                  clock: {start: 1798831867.1771688, length: 1.0148334503173828}
                  changes: *30
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *31
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *108
                  states:
                  - [[Absent], [Absent]]
                  - [[Absent], [{Expiring: 2999}]]
                  - [[{Expiring: 9937}], [{Expiring: 9935}]]
                  - [[{Expiring: 9927}], [{Expiring: 9926}]]
                  - [[{Expiring: 9903}], [{Expiring: 9900}]]
                  - [[{Expiring: 9868}], [{Expiring: 9864}]]
                  - [[{Expiring: 9841}], [{Expiring: 9841}]]
                  - [[{Expiring: 9808}], [{Expiring: 9802}]]
                  - [[{Expiring: 9756}], [{Expiring: 9743}]]
                  - [[{Expiring: 9740}], [{Expiring: 9725}]]
                  - [[{Expiring: 9705}], [{Expiring: 9704}]]
                  - [[{Expiring: 9699}], [Absent]]
                  - [[Absent], [{Expiring: 3000}]]
                  - [[{Expiring: 9913}], [{Expiring: 9900}]]
                  - [[{Expiring: 9884}], [{Expiring: 9852}]]
                  - [[{Expiring: 9836}], [{Expiring: 9828}]]
                  - [[{Expiring: 9814}], [Absent]]
            has_references: false
          - trial: {plan: *109, conditions: &128 {keys: [[0, !bytes 'shop:item']], expiring: [0], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *109
                fault: null
                steps:
                - *33
                - {slot: Worker1, statement: {Redis: {name: SET, text: "SET shop:item e4b8153a061911f2879\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes 'e4b8153a061911f2879402fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: *2, preamble: [BEGIN], session: {Sql: 3}, stage: Delivered, reply: *55, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *34
                - {slot: Worker2, statement: {Redis: {name: SET, text: "SET shop:item e4d4de9a061911f291a\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes 'e4d4de9a061911f291ae02fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &141 {slot: Worker2, statement: *2, preamble: [BEGIN], session: {Sql: 6}, stage: Delivered, reply: *52, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &142 {slot: Worker2, statement: *53, preamble: [], session: {Sql: 6}, stage: Delivered, reply: *3, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *13
                - {slot: Worker2, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item e4d4de9a061911f291a\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes 'e4d4de9a061911f291ae02fc00000001'], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *14
                - {slot: Worker1, statement: *56, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *3, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *9
                - {slot: Worker1, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item e4b8153a061911f2879\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes 'e4b8153a061911f2879402fc00000001'], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *10
                events: [{Answered: 0}, {Ended: A}, {Answered: 1}, {Paused: 2}, {LockExpired: Worker1}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 2}, {Answered: 10}, {Answered: 11}, {Answered: 12}]
                trace:
                - *41
                - *16
                - *126
                - *127
                - [{id: *60, position: 2, pauses_before: 1, is_uncontended: false}, 5]
                - [&146 {id: *38, position: 2, pauses_before: 1, is_uncontended: false}, 6]
                - [&134 {id: *43, position: 2, pauses_before: 1, is_uncontended: false}, 7]
                - [&135 {id: *44, position: 2, pauses_before: 1, is_uncontended: false}, 8]
                - [&132 {id: *45, position: 1, pauses_before: 1, is_uncontended: false}, 2]
                - [&133 {id: *46, position: 1, pauses_before: 1, is_uncontended: false}, 10]
                - &136 [{id: *47, position: 1, pauses_before: 1, is_uncontended: false}, 11]
                - &137 [{id: *48, position: 1, pauses_before: 1, is_uncontended: false}, 12]
                reached: 1
                exchanges: *37
                endings: *29
                logs: {}
                state:
                  has_fetched_job: true
                  clock: {start: 1798831868.2283626, length: 1.0871171951293945}
                  changes: *30
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *31
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *128
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 2998}]], [[Absent], [Absent]], [[Absent], [{Expiring: 2999}]], [[{Expiring: 9945}], [{Expiring: 9942}]], [[{Expiring: 9941}], [{Expiring: 9935}]], [[{Expiring: 9934}], [{Expiring: 9933}]], [[{Expiring: 9920}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial:
              plan: &129 {order: [A, Worker, Worker, B], pauses: [*44, *45], swaps_workers: false}
              conditions: *128
              is_replay: false
            run:
              Ok:
                plan: *129
                fault: null
                steps:
                - *33
                - {slot: Worker2, statement: {Redis: {name: SET, text: "SET shop:item e55ff426061911f291a\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes 'e55ff426061911f291ae02fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *63
                - *64
                - *65
                - {slot: Worker2, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item e55ff426061911f291a\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes 'e55ff426061911f291ae02fc00000001'], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *34
                - {slot: Worker1, statement: {Redis: {name: SET, text: "SET shop:item e5878220061911f2879\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes 'e5878220061911f2879402fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *67
                - *66
                - *68
                - *69
                - {slot: Worker1, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item e5878220061911f2879\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes 'e5878220061911f2879402fc00000001'], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *70
                events: [{Answered: 0}, {Ended: A}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {LockExpired: Worker2}, {Answered: 6}, {Ended: B}, {Answered: 7}, {Paused: 8}, {Answered: 5}, {Answered: 8}, {Answered: 10}, {Answered: 11}, {Answered: 12}]
                trace:
                - *41
                - *82
                - *98
                - *99
                - *100
                - [*112, 6]
                - [&131 {id: *42, position: 1, pauses_before: 1, is_uncontended: false}, 7]
                - [&152 {id: *44, position: 2, pauses_before: 2, is_uncontended: false}, 5]
                - [{id: *45, position: 1, pauses_before: 2, is_uncontended: false}, 8]
                - [&153 {id: *46, position: 1, pauses_before: 2, is_uncontended: false}, 10]
                - &154 [{id: *47, position: 1, pauses_before: 2, is_uncontended: false}, 11]
                - &155 [{id: *48, position: 1, pauses_before: 2, is_uncontended: false}, 12]
                reached: 2
                exchanges: *37
                endings: *29
                logs: {}
                state:
                  has_fetched_job: true
                  clock: {start: 1798831869.3310504, length: 1.0007433891296387}
                  changes: *30
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *31
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *128
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 2984}]], [[{Expiring: 9915}], [{Expiring: 9912}]], [[{Expiring: 9905}], [{Expiring: 9892}]], [[{Expiring: 9887}], [{Expiring: 9883}]], [[Absent], [Absent]], [[Absent], [{Expiring: 2994}]], [[{Expiring: 9956}], [{Expiring: 9949}]], [[{Expiring: 9574}], [{Expiring: 9568}]], [[{Expiring: 9567}], [{Expiring: 9559}]], [[{Expiring: 9557}], [{Expiring: 9555}]], [[{Expiring: 9551}], [Absent]]]
            has_references: false
          - trial: {plan: &130 {order: [A, Worker, Worker, B], pauses: [*43], swaps_workers: false}, conditions: *128, is_replay: false}
            run:
              Ok:
                plan: *130
                fault: null
                steps:
                - *33
                - {slot: Worker2, statement: {Redis: {name: SET, text: "SET shop:item e5f5df72061911f291a\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes 'e5f5df72061911f291ae02fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *63
                - *64
                - *65
                - *34
                - {slot: Worker1, statement: {Redis: {name: SET, text: "SET shop:item e60a4516061911f2879\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes 'e60a4516061911f2879402fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &150 {slot: Worker1, statement: *2, preamble: [BEGIN], session: {Sql: 6}, stage: Delivered, reply: *52, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &151 {slot: Worker1, statement: *53, preamble: [], session: {Sql: 6}, stage: Delivered, reply: &140 {Written: {matched: 0, changed: 0}}, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item e5f5df72061911f291a\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes 'e5f5df72061911f291ae02fc00000001'], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *66
                - *69
                - {slot: Worker1, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item e60a4516061911f2879\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes 'e60a4516061911f2879402fc00000001'], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *70
                events: [{Answered: 0}, {Ended: A}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {LockExpired: Worker2}, {Answered: 5}, {Ended: B}, {Answered: 6}, {Answered: 7}, {Waited: 8}, {Answered: 4}, {Answered: 8}, {Answered: 9}, {Answered: 11}, {Answered: 12}]
                trace:
                - *41
                - *82
                - *98
                - *99
                - [*112, 5]
                - [*131, 6]
                - [*132, 7]
                - [*133, 8]
                - [*134, 4]
                - &147 [*135, 9]
                - *136
                - *137
                reached: 1
                exchanges: *37
                endings: *29
                logs: {}
                state:
                  has_fetched_job: true
                  clock: {start: 1798831870.353442, length: 0.7815468311309814}
                  changes: &148
                  - table: *6
                    row: ["2", "4", "0"]
                    count: 1
                  - *138
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *31
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *128
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 2999}]], [[{Expiring: 9954}], [{Expiring: 9949}]], [[{Expiring: 9941}], [{Expiring: 9934}]], [[Absent], [Absent]], [[Absent], [{Expiring: 2999}]], [[{Expiring: 9969}], [{Expiring: 9967}]], [[{Expiring: 9966}], [{Expiring: 9959}]], [[{Expiring: 9947}], [{Expiring: 9946}]], [[{Expiring: 9942}], [{Expiring: 9941}]], [[{Expiring: 9587}], [{Expiring: 9585}]], [[{Expiring: 9580}], [Absent]]]
            has_references: true
          - trial: {plan: *139, conditions: *128, is_replay: false}
            run:
              Ok:
                plan: *139
                fault: null
                steps:
                - *33
                - {slot: Worker1, statement: {Redis: {name: SET, text: "SET shop:item e8c681a2061911f2879\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes 'e8c681a2061911f2879402fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *7
                - {slot: Worker1, statement: *53, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *140, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *34
                - {slot: Worker2, statement: {Redis: {name: SET, text: "SET shop:item e8eeb316061911f291a\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes 'e8eeb316061911f291ae02fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *141
                - *142
                - *13
                - {slot: Worker2, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item e8eeb316061911f291a\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes 'e8eeb316061911f291ae02fc00000001'], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *14
                - *9
                - {slot: Worker1, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item e8c681a2061911f2879\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes 'e8c681a2061911f2879402fc00000001'], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *10
                events: [{Answered: 0}, {Ended: A}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {LockExpired: Worker1}, {Answered: 4}, {Ended: B}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 3}, {Answered: 11}, {Answered: 12}]
                trace:
                - *41
                - *16
                - *17
                - *143
                - *144
                - [*145, 6]
                - [*146, 7]
                - [*134, 8]
                - *147
                - [*133, 3]
                - *136
                - *137
                reached: 1
                exchanges: *37
                endings: *29
                logs: {}
                state:
                  has_fetched_job: true
                  clock: {start: 1798831875.0363946, length: 1.1282896995544434}
                  changes: *148
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *31
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *128
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 3000}]], [[{Expiring: 9912}], [{Expiring: 9910}]], [[Absent], [Absent]], [[Absent], [{Expiring: 2998}]], [[{Expiring: 9911}], [{Expiring: 9901}]], [[{Expiring: 9897}], [{Expiring: 9887}]], [[{Expiring: 9879}], [{Expiring: 9863}]], [[{Expiring: 9853}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial:
              plan: &149 {order: [A, Worker, Worker, B], pauses: [*38, *38], swaps_workers: false}
              conditions: *128
              is_replay: false
            run:
              Ok:
                plan: *149
                fault: null
                steps:
                - *33
                - {slot: Worker2, statement: {Redis: {name: SET, text: "SET shop:item e97bb6e4061911f291a\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes 'e97bb6e4061911f291ae02fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *63
                - *64
                - *34
                - {slot: Worker1, statement: {Redis: {name: SET, text: "SET shop:item e994aea6061911f2879\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes 'e994aea6061911f2879402fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *150
                - *151
                - *65
                - {slot: Worker2, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item e97bb6e4061911f291a\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes 'e97bb6e4061911f291ae02fc00000001'], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *66
                - *69
                - {slot: Worker1, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item e994aea6061911f2879\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes 'e994aea6061911f2879402fc00000001'], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *70
                events: [{Answered: 0}, {Ended: A}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {LockExpired: Worker2}, {Answered: 4}, {Ended: B}, {Answered: 5}, {Answered: 6}, {Paused: 7}, {Answered: 3}, {Answered: 8}, {Answered: 9}, {Answered: 7}, {Answered: 11}, {Answered: 12}]
                trace:
                - *41
                - *82
                - *98
                - *143
                - [*131, 5]
                - [*132, 6]
                - [{id: *38, position: 2, pauses_before: 2, is_uncontended: false}, 3]
                - [{id: *43, position: 2, pauses_before: 2, is_uncontended: false}, 8]
                - [*152, 9]
                - [*153, 7]
                - *154
                - *155
                reached: 2
                exchanges: *37
                endings: *29
                logs: {}
                state:
                  has_fetched_job: true
                  clock: {start: 1798831876.2361193, length: 1.0339062213897705}
                  changes: *148
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *31
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *128
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 2991}]], [[{Expiring: 9948}], [{Expiring: 9943}]], [[Absent], [Absent]], [[Absent], [{Expiring: 2997}]], [[{Expiring: 9946}], [{Expiring: 9933}]], [[{Expiring: 9929}], [{Expiring: 9918}]], [[{Expiring: 9915}], [{Expiring: 9914}]], [[{Expiring: 9899}], [{Expiring: 9898}]], [[{Expiring: 9450}], [{Expiring: 9445}]], [[{Expiring: 9438}], [{Expiring: 9419}]], [[{Expiring: 9411}], [Absent]]]
            has_references: true
        sources:
          "0": {was_tried: true, traces: [[*59, [{file: shop.py, line: 432, function: compare_and_set, is_package: false}, &156 {file: shop.py, line: 493, function: null, is_package: false}]]], naming_table: []}
          "4":
            was_tried: true
            traces: [[*60, [&158 {file: shop.py, line: 43, function: stock, is_package: false}, &157 {file: shop.py, line: 434, function: compare_and_set, is_package: false}, *156]], [*38, [*157, *156]]]
            naming_table: [[3463327077, *158]]
        failure: null
  unchecked: []
  independent: []
  aborted: null
