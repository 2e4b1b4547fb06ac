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
      serial: &57
      - plan: &30 {order: [A, Worker, Worker, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &31 {slot: A, statement: &1 {Redis: {name: RPUSH, text: RPUSH jobs version -, arguments: [!bytes 'jobs', !bytes 'version -'], keys: [[RPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: {Redis: {name: SET, text: "SET shop:item e35dae3e05c411f2a3f\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes 'e35dae3e05c411f2a3f302fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &7 {slot: Worker2, statement: &2 {Sql: [[SELECT stock FROM items WHERE id = $1, ["2"]]]}, preamble: [BEGIN], session: {Sql: 3}, stage: Delivered, reply: &32 {Rows: {columns: [stock], first: ["5"], count: 1}}, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &8 {slot: Worker2, statement: &33 {Sql: [[UPDATE items SET stock = stock - 1 WHERE id = 2 AND stock = $1, ["5"]]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: &3 {Written: {matched: 1, changed: 1}}, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &9 {slot: Worker2, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item e35dae3e05c411f2a3f\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes 'e35dae3e05c411f2a3f302fc00000001'], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &12 {slot: Worker2, statement: &4 {Redis: {name: BLPOP, text: BLPOP jobs 1, arguments: [!bytes 'jobs', [49]], keys: [[BLPOP, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &34 {slot: B, statement: *1, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: {Redis: {name: SET, text: "SET shop:item e3c63aa805c411f2bc6\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes 'e3c63aa805c411f2bc6902fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &53 {slot: Worker1, statement: *2, preamble: [BEGIN], session: {Sql: 6}, stage: Delivered, reply: &10 {Rows: {columns: [stock], first: ["4"], count: 1}}, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &54 {slot: Worker1, statement: &11 {Sql: [[UPDATE items SET stock = stock - 1 WHERE id = 2 AND stock = $1, ["4"]]]}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: *3, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &55 {slot: Worker1, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item e3c63aa805c411f2bc6\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes 'e3c63aa805c411f2bc6902fc00000001'], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &56 {slot: Worker1, statement: *4, preamble: [], session: {Sql: 5}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        events: &114 [{Answered: 0}, {Ended: A}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 7}, {Ended: B}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}]
        trace:
        - &38 [{id: &19 {actor: A, label: 141525960, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &14 [{id: &39 {actor: Worker, label: 2982580327, occurrence: 0}, position: 2, pauses_before: 0, is_uncontended: false}, 1]
        - &15 [&81 {id: &40 {actor: Worker, label: 3463327077, occurrence: 0}, position: 2, pauses_before: 0, is_uncontended: false}, 2]
        - &16 [&82 {id: &41 {actor: Worker, label: 768012436, occurrence: 0}, position: 2, pauses_before: 0, is_uncontended: false}, 3]
        - &17 [&83 {id: &42 {actor: Worker, label: 860606716, occurrence: 0}, position: 2, pauses_before: 0, is_uncontended: false}, 4]
        - &18 [&84 {id: &43 {actor: Worker, label: 638570502, occurrence: 0}, position: 2, pauses_before: 0, is_uncontended: false}, 5]
        - &44 [&108 {id: &13 {actor: B, label: 141525960, occurrence: 0}, position: 3, pauses_before: 0, is_uncontended: false}, 7]
        - [{id: &20 {actor: Worker, label: 2982580327, occurrence: 1}, position: 1, pauses_before: 0, is_uncontended: false}, 8]
        - [{id: &21 {actor: Worker, label: 3463327077, occurrence: 1}, position: 1, pauses_before: 0, is_uncontended: false}, 9]
        - [{id: &22 {actor: Worker, label: 768012436, occurrence: 1}, position: 1, pauses_before: 0, is_uncontended: false}, 10]
        - [{id: &23 {actor: Worker, label: 860606716, occurrence: 1}, position: 1, pauses_before: 0, is_uncontended: false}, 11]
        - [{id: &24 {actor: Worker, label: 638570502, occurrence: 1}, position: 1, pauses_before: 0, is_uncontended: false}, 12]
        reached: 0
        exchanges: &50 [&26 {slot: A, request: POST /job_version, status: 202, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'queued'}, &25 {slot: B, request: POST /job_version, status: 202, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'queued'}]
        endings: &27 {A: &5 {has_succeeded: true, exit: {Code: 0}, stdout: queued, stderr: ""}, B: *5}
        logs: {}
        state:
          clock: {start: 1798795358.7839377, length: 1.2279834747314453}
          changes: &28
          - table: &6 {name: items, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: fence, is_key: false, data_type: "", is_generated: false}], quoted: public.items, is_view: false}
            row: ["2", "3", "0"]
            count: 1
          - &143
            table: *6
            row: ["2", "5", "0"]
            count: -1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &29 [13250, 22557, 23795, 24863, 34775, 34789, 36143, 36329, 36355, 36653, 36717, 37047, 37565, 37567, 38547, 39355, 40045, 40579, 41467, 41599, 42221, 44841]
          delay_queues: []
          has_unread_keys: false
      - plan: &58 {order: [B, Worker, Worker, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &59 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: {Redis: {name: SET, text: "SET shop:item e4182a7a05c411f2a3f\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes 'e4182a7a05c411f2a3f302fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *7
        - *8
        - *9
        - {slot: Worker2, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item e4182a7a05c411f2a3f\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes 'e4182a7a05c411f2a3f302fc00000001'], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &106 {slot: Worker2, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: jobs version -}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &107 {slot: Worker1, statement: *4, preamble: [], session: {Sql: 4}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: {Redis: {name: SET, text: "SET shop:item e49e385e05c411f2a3f\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes 'e49e385e05c411f2a3f302fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &35 {slot: Worker2, statement: *2, preamble: [BEGIN], session: {Sql: 6}, stage: Delivered, reply: *10, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &36 {slot: Worker2, statement: *11, preamble: [], session: {Sql: 6}, stage: Delivered, reply: *3, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &37 {slot: Worker2, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item e49e385e05c411f2a3f\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes 'e49e385e05c411f2a3f302fc00000001'], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *12
        events: [{Answered: 0}, {Ended: B}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 8}, {Answered: 6}, {Ended: A}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}]
        trace:
        - &66 [{id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - *14
        - *15
        - *16
        - *17
        - *18
        - [&72 {id: *19, position: 3, pauses_before: 0, is_uncontended: false}, 8]
        - &109 [&45 {id: *20, position: 2, pauses_before: 0, is_uncontended: false}, 9]
        - &110 [&46 {id: *21, position: 2, pauses_before: 0, is_uncontended: false}, 10]
        - &111 [&47 {id: *22, position: 2, pauses_before: 0, is_uncontended: false}, 11]
        - &112 [&48 {id: *23, position: 2, pauses_before: 0, is_uncontended: false}, 12]
        - &113 [&49 {id: *24, position: 2, pauses_before: 0, is_uncontended: false}, 13]
        reached: 0
        exchanges: &78 [*25, *26]
        endings: *27
        logs: {}
        state:
          clock: {start: 1798795360.0224237, length: 1.4063663482666016}
          changes: *28
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *29
          delay_queues: []
          has_unread_keys: false
      - plan: *30
        fault: null
        steps:
        - *31
        - {slot: Worker1, statement: {Redis: {name: SET, text: "SET shop:item e4efa77a05c411f2bc6\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes 'e4efa77a05c411f2bc6902fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &60 {slot: Worker1, statement: *2, preamble: [BEGIN], session: {Sql: 3}, stage: Delivered, reply: *32, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &61 {slot: Worker1, statement: *33, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *3, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &62 {slot: Worker1, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item e4efa77a05c411f2bc6\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes 'e4efa77a05c411f2bc6902fc00000001'], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &63 {slot: Worker1, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - *34
        - {slot: Worker2, statement: {Redis: {name: SET, text: "SET shop:item e53fed5205c411f2a3f\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes 'e53fed5205c411f2a3f302fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *35
        - *36
        - *37
        - {slot: Worker2, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item e53fed5205c411f2a3f\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes 'e53fed5205c411f2a3f302fc00000001'], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &64 {slot: Worker2, statement: *4, preamble: [], session: {Sql: 5}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &65 {slot: Worker1, statement: *4, preamble: [], session: {Sql: 2}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        events: &79 [{Answered: 0}, {Ended: A}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 7}, {Ended: B}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 6}]
        trace: &80
        - *38
        - &67 [{id: *39, position: 1, pauses_before: 0, is_uncontended: false}, 1]
        - &68 [{id: *40, position: 1, pauses_before: 0, is_uncontended: false}, 2]
        - &69 [{id: *41, position: 1, pauses_before: 0, is_uncontended: false}, 3]
        - &70 [{id: *42, position: 1, pauses_before: 0, is_uncontended: false}, 4]
        - &71 [{id: *43, position: 1, pauses_before: 0, is_uncontended: false}, 5]
        - *44
        - &73 [*45, 8]
        - &74 [*46, 9]
        - &75 [*47, 10]
        - &76 [*48, 11]
        - &77 [*49, 12]
        reached: 0
        exchanges: *50
        endings: *27
        logs: {}
        state:
          clock: {start: 1798795361.4383512, length: 1.2371690273284912}
          changes: *28
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *29
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: &144 {order: [A, Worker, Worker, B], pauses: [*41], swaps_workers: false}
            fault: null
            steps:
            - *31
            - {slot: Worker2, statement: {Redis: {name: SET, text: "SET shop:item e5b3359605c411f2a3f\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes 'e5b3359605c411f2a3f302fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *7
            - *8
            - *34
            - &51 {slot: Worker1, statement: &52 {Redis: {name: SET, text: "SET shop:item e5e9c55c05c411f2bc6\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes 'e5e9c55c05c411f2bc6902fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *51
            - *51
            - *51
            - *51
            - {slot: Worker1, statement: *52, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *9
            - {slot: Worker2, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item e5b3359605c411f2a3f\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes 'e5b3359605c411f2a3f302fc00000001'], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *12
            - *53
            - *54
            - *55
            - {slot: Worker1, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item e5e9c55c05c411f2bc6\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes 'e5e9c55c05c411f2bc6902fc00000001'], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *56
            events: [{Answered: 0}, {Ended: A}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Ended: B}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Polled: Worker1}, {Answered: 3}, {Answered: 11}, {Answered: 12}, {Answered: 10}, {Answered: 14}, {Answered: 15}, {Answered: 16}, {Answered: 17}]
            trace:
            - *38
            - *14
            - *15
            - &147 [&119 {id: *13, position: 3, pauses_before: 1, is_uncontended: false}, 4]
            - &157 [&120 {id: *20, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&121 {id: {actor: Worker, label: 2982580327, occurrence: 2}, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [&122 {id: {actor: Worker, label: 2982580327, occurrence: 3}, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [&123 {id: {actor: Worker, label: 2982580327, occurrence: 4}, position: 1, pauses_before: 1, is_uncontended: false}, 8]
            - [&124 {id: {actor: Worker, label: 2982580327, occurrence: 5}, position: 1, pauses_before: 1, is_uncontended: false}, 9]
            - [&125 {id: *41, position: 2, pauses_before: 1, is_uncontended: false}, 3]
            - &126 [&149 {id: *42, position: 2, pauses_before: 1, is_uncontended: false}, 11]
            - &127 [&150 {id: *43, position: 2, pauses_before: 1, is_uncontended: false}, 12]
            - [&128 {id: {actor: Worker, label: 2982580327, occurrence: 6}, position: 1, pauses_before: 1, is_uncontended: false}, 10]
            - &129 [&158 {id: *21, position: 1, pauses_before: 1, is_uncontended: false}, 14]
            - &130 [&151 {id: *22, position: 1, pauses_before: 1, is_uncontended: false}, 15]
            - &131 [&152 {id: *23, position: 1, pauses_before: 1, is_uncontended: false}, 16]
            - &132 [&153 {id: *24, position: 1, pauses_before: 1, is_uncontended: false}, 17]
            reached: 1
            exchanges: *50
            endings: *27
            logs: {}
            state:
              clock: {start: 1798795362.7081053, length: 1.3790063858032227}
              changes: *28
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *29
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
        serial: *57
        order_varies: false
        entries:
        - Reference:
            plan: *58
            fault: null
            steps:
            - *59
            - {slot: Worker1, statement: {Redis: {name: SET, text: "SET shop:item ec674a1205c411f2bc6\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes 'ec674a1205c411f2bc6902fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *60
            - *61
            - *62
            - {slot: Worker1, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item ec674a1205c411f2bc6\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes 'ec674a1205c411f2bc6902fc00000001'], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *63
            - {slot: A, statement: *1, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: {Redis: {name: SET, text: "SET shop:item ecbf140405c411f2a3f\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes 'ecbf140405c411f2a3f302fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *35
            - *36
            - *37
            - {slot: Worker2, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item ecbf140405c411f2a3f\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes 'ecbf140405c411f2a3f302fc00000001'], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *64
            - *65
            events: [{Answered: 0}, {Ended: B}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 7}, {Ended: A}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 6}]
            trace:
            - *66
            - *67
            - *68
            - *69
            - *70
            - *71
            - [*72, 7]
            - *73
            - *74
            - *75
            - *76
            - *77
            reached: 0
            exchanges: *78
            endings: *27
            logs: {}
            state:
              clock: {start: 1798795373.9593086, length: 1.302725076675415}
              changes: *28
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *29
              delay_queues: []
              has_unread_keys: false
        - Reference:
            plan: {order: [A, Worker, Worker, B], pauses: [], swaps_workers: true}
            fault: null
            steps:
            - *31
            - {slot: Worker2, statement: {Redis: {name: SET, text: "SET shop:item ed3a02b805c411f2a3f\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes 'ed3a02b805c411f2a3f302fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *7
            - *8
            - *9
            - {slot: Worker2, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item ed3a02b805c411f2a3f\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes 'ed3a02b805c411f2a3f302fc00000001'], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - *34
            - {slot: Worker1, statement: {Redis: {name: SET, text: "SET shop:item eda139d805c411f2bc6\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes 'eda139d805c411f2bc6902fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *53
            - *54
            - *55
            - {slot: Worker1, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item eda139d805c411f2bc6\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes 'eda139d805c411f2bc6902fc00000001'], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *56
            - *12
            events: *79
            trace: *80
            reached: 0
            exchanges: *50
            endings: *27
            logs: {}
            state:
              clock: {start: 1798795375.2944453, length: 1.524399995803833}
              changes: *28
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *29
              delay_queues: []
              has_unread_keys: false
        - Reference:
            plan: &85 {order: [A, B, Worker, Worker], pauses: [], swaps_workers: false}
            fault: null
            steps:
            - *31
            - {slot: Worker1, statement: {Redis: {name: SET, text: "SET shop:item ee2248c005c411f2bc6\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes 'ee2248c005c411f2bc6902fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &86 {slot: B, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: {Redis: {name: SET, text: "SET shop:item ee2b3b6a05c411f2a3f\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes 'ee2b3b6a05c411f2a3f302fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &87 {slot: Worker1, statement: *2, preamble: [BEGIN], session: {Sql: 5}, stage: Delivered, reply: *32, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &88 {slot: Worker1, statement: *33, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *3, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &89 {slot: Worker1, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item ee2248c005c411f2bc6\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes 'ee2248c005c411f2bc6902fc00000001'], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *65
            - *35
            - *36
            - *37
            - {slot: Worker2, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item ee2b3b6a05c411f2a3f\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes 'ee2b3b6a05c411f2a3f302fc00000001'], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &90 {slot: Worker2, statement: *4, preamble: [], session: {Sql: 4}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            events: &91 [{Answered: 0}, {Ended: A}, {Answered: 2}, {Ended: B}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 3}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}]
            trace: &92
            - *38
            - [{id: *13, position: 1, pauses_before: 0, is_uncontended: false}, 2]
            - *14
            - &93 [*81, 4]
            - &94 [*82, 5]
            - &95 [*83, 6]
            - &96 [*84, 7]
            - &97 [{id: *20, position: 3, pauses_before: 0, is_uncontended: false}, 3]
            - &98 [{id: *21, position: 3, pauses_before: 0, is_uncontended: false}, 9]
            - &99 [{id: *22, position: 3, pauses_before: 0, is_uncontended: false}, 10]
            - &100 [{id: *23, position: 3, pauses_before: 0, is_uncontended: false}, 11]
            - &101 [{id: *24, position: 3, pauses_before: 0, is_uncontended: false}, 12]
            reached: 0
            exchanges: *50
            endings: *27
            logs: {}
            state:
              clock: {start: 1798795376.8423004, length: 1.0491466522216797}
              changes: *28
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *29
              delay_queues: []
              has_unread_keys: false
        - Reference:
            plan: *85
            fault: null
            steps:
            - *31
            - {slot: Worker1, statement: {Redis: {name: SET, text: "SET shop:item eec4fdb805c411f2bc6\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes 'eec4fdb805c411f2bc6902fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *86
            - {slot: Worker2, statement: {Redis: {name: SET, text: "SET shop:item eecdb3c205c411f2a3f\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes 'eecdb3c205c411f2a3f302fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *87
            - *88
            - *89
            - {slot: Worker1, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item eec4fdb805c411f2bc6\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes 'eec4fdb805c411f2bc6902fc00000001'], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *65
            - *35
            - *36
            - *37
            - {slot: Worker2, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item eecdb3c205c411f2a3f\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes 'eecdb3c205c411f2a3f302fc00000001'], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *90
            events: *91
            trace: *92
            reached: 0
            exchanges: *50
            endings: *27
            logs: {}
            state:
              clock: {start: 1798795377.9129903, length: 1.0633978843688965}
              changes: *28
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *29
              delay_queues: []
              has_unread_keys: false
        - Reference:
            plan: &102 {order: [B, A, Worker, Worker], pauses: [], swaps_workers: false}
            fault: null
            steps:
            - *59
            - {slot: Worker1, statement: {Redis: {name: SET, text: "SET shop:item ef64dcd405c411f2bc6\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes 'ef64dcd405c411f2bc6902fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &103 {slot: A, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: {Redis: {name: SET, text: "SET shop:item ef6a05c405c411f2a3f\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes 'ef6a05c405c411f2a3f302fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *87
            - *88
            - *89
            - {slot: Worker1, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item ef64dcd405c411f2bc6\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes 'ef64dcd405c411f2bc6902fc00000001'], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *65
            - *35
            - *36
            - *37
            - {slot: Worker2, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item ef6a05c405c411f2a3f\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes 'ef6a05c405c411f2a3f302fc00000001'], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *90
            events: &104 [{Answered: 0}, {Ended: B}, {Answered: 2}, {Ended: A}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 3}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}]
            trace: &105
            - *66
            - [{id: *19, position: 1, pauses_before: 0, is_uncontended: false}, 2]
            - *14
            - *93
            - *94
            - *95
            - *96
            - *97
            - *98
            - *99
            - *100
            - *101
            reached: 0
            exchanges: *78
            endings: *27
            logs: {}
            state:
              clock: {start: 1798795378.9847436, length: 0.9428741931915283}
              changes: *28
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *29
              delay_queues: []
              has_unread_keys: false
        - Reference:
            plan: *102
            fault: null
            steps:
            - *59
            - {slot: Worker1, statement: {Redis: {name: SET, text: "SET shop:item effa4a9405c411f2bc6\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes 'effa4a9405c411f2bc6902fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *103
            - {slot: Worker2, statement: {Redis: {name: SET, text: "SET shop:item f00166c605c411f2a3f\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes 'f00166c605c411f2a3f302fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *87
            - *88
            - *89
            - {slot: Worker1, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item effa4a9405c411f2bc6\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes 'effa4a9405c411f2bc6902fc00000001'], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *65
            - *35
            - *36
            - *37
            - {slot: Worker2, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item f00166c605c411f2a3f\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes 'f00166c605c411f2a3f302fc00000001'], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *90
            events: *104
            trace: *105
            reached: 0
            exchanges: *78
            endings: *27
            logs: {}
            state:
              clock: {start: 1798795379.9425519, length: 1.0023717880249023}
              changes: *28
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *29
              delay_queues: []
              has_unread_keys: false
        - Reference:
            plan: *30
            fault: null
            steps:
            - *31
            - {slot: Worker2, statement: {Redis: {name: SET, text: "SET shop:item f21c1b4005c411f2a3f\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes 'f21c1b4005c411f2a3f302fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *7
            - *8
            - *9
            - {slot: Worker2, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item f21c1b4005c411f2a3f\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes 'f21c1b4005c411f2a3f302fc00000001'], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *106
            - *107
            - {slot: B, statement: *1, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: {Redis: {name: SET, text: "SET shop:item f2a7909e05c411f2a3f\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes 'f2a7909e05c411f2a3f302fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *35
            - *36
            - *37
            - {slot: Worker2, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item f2a7909e05c411f2a3f\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes 'f2a7909e05c411f2a3f302fc00000001'], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *12
            events: [{Answered: 0}, {Ended: A}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 8}, {Answered: 6}, {Ended: B}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}]
            trace:
            - *38
            - *14
            - *15
            - *16
            - *17
            - *18
            - [*108, 8]
            - *109
            - *110
            - *111
            - *112
            - *113
            reached: 0
            exchanges: *50
            endings: *27
            logs: {}
            state:
              clock: {start: 1798795383.5264282, length: 1.482529878616333}
              changes: *28
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *29
              delay_queues: []
              has_unread_keys: false
      evidence:
        study:
          holder: A
          keys: [[0, !bytes 'shop:item']]
          are_known: false
          runs:
          - trial: {plan: *30, conditions: &115 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *30
                fault: null
                steps:
                - *31
                - {slot: Worker1, statement: {Redis: {name: SET, text: "SET shop:item e91ecfec05c411f2bc6\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes 'e91ecfec05c411f2bc6902fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *60
                - *61
                - *62
                - {slot: Worker1, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item e91ecfec05c411f2bc6\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes 'e91ecfec05c411f2bc6902fc00000001'], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *65
                - *34
                - {slot: Worker2, statement: {Redis: {name: SET, text: "SET shop:item e9718b5605c411f2a3f\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes 'e9718b5605c411f2a3f302fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *35
                - *36
                - *37
                - {slot: Worker2, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item e9718b5605c411f2a3f\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes 'e9718b5605c411f2a3f302fc00000001'], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *64
                events: *114
                trace: *80
                reached: 0
                exchanges: *50
                endings: *27
                logs: {}
                state:
                  clock: {start: 1798795368.4481566, length: 1.244276762008667}
                  changes: *28
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *29
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *115
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 3000}]], [[{Expiring: 9982}], [{Expiring: 9980}]], [[{Expiring: 9978}], [{Expiring: 9974}]], [[{Expiring: 9973}], [{Expiring: 9972}]], [[{Expiring: 9967}], [Absent]], [[Absent], [Absent]], [[Absent], [{Expiring: 3000}]], [[{Expiring: 9985}], [{Expiring: 9983}]], [[{Expiring: 9982}], [{Expiring: 9978}]], [[{Expiring: 9976}], [{Expiring: 9975}]], [[{Expiring: 9974}], [Absent]]]
            has_references: false
          - trial: {plan: &116 {order: [A, Worker, Worker, B], pauses: [*40], swaps_workers: false}, conditions: *115, is_replay: false}
            run:
              Ok:
                plan: *116
                fault: null
                steps:
                - *31
                - {slot: Worker2, statement: {Redis: {name: SET, text: "SET shop:item e9dd721205c411f2a3f\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes 'e9dd721205c411f2a3f302fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *7
                - *34
                - &117 {slot: Worker1, statement: &118 {Redis: {name: SET, text: "SET shop:item ea1a9ec605c411f2bc6\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes 'ea1a9ec605c411f2bc6902fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *117
                - *117
                - *117
                - *117
                - {slot: Worker1, statement: *118, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *8
                - *9
                - {slot: Worker2, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item e9dd721205c411f2a3f\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes 'e9dd721205c411f2a3f302fc00000001'], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *12
                - *53
                - *54
                - *55
                - {slot: Worker1, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item ea1a9ec605c411f2bc6\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes 'ea1a9ec605c411f2bc6902fc00000001'], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *56
                events: [{Answered: 0}, {Ended: A}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Polled: Worker1}, {Answered: 2}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 9}, {Answered: 14}, {Answered: 15}, {Answered: 16}, {Answered: 17}]
                trace:
                - *38
                - *14
                - &133 [*119, 3]
                - &134 [*120, 4]
                - [*121, 5]
                - [*122, 6]
                - [*123, 7]
                - [*124, 8]
                - [{id: *40, position: 2, pauses_before: 1, is_uncontended: false}, 2]
                - [*125, 10]
                - *126
                - *127
                - [*128, 9]
                - *129
                - *130
                - *131
                - *132
                reached: 1
                exchanges: *50
                endings: *27
                logs: {}
                state:
                  clock: {start: 1798795369.7036028, length: 1.4481253623962402}
                  changes: *28
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *29
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *115
                  states:
                  - [[Absent], [Absent]]
                  - [[Absent], [{Expiring: 3000}]]
                  - [[{Expiring: 9775}], [{Expiring: 9772}]]
                  - [[{Expiring: 9762}], [{Expiring: 9761}]]
                  - [[{Expiring: 9736}], [{Expiring: 9734}]]
                  - [[{Expiring: 9710}], [{Expiring: 9709}]]
                  - [[{Expiring: 9683}], [{Expiring: 9683}]]
                  - [[{Expiring: 9659}], [{Expiring: 9659}]]
                  - [[{Expiring: 9634}], [{Expiring: 9631}]]
                  - [[{Expiring: 9630}], [{Expiring: 9624}]]
                  - [[{Expiring: 9622}], [{Expiring: 9620}]]
                  - [[{Expiring: 9615}], [Absent]]
                  - [[Absent], [{Expiring: 2999}]]
                  - [[{Expiring: 9977}], [{Expiring: 9972}]]
                  - [[{Expiring: 9969}], [{Expiring: 9961}]]
                  - [[{Expiring: 9958}], [{Expiring: 9957}]]
                  - [[{Expiring: 9952}], [Absent]]
            has_references: false
          - trial: {plan: *116, conditions: &135 {keys: [[0, !bytes 'shop:item']], expiring: [0], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *116
                fault: null
                steps:
                - *31
                - {slot: Worker2, statement: {Redis: {name: SET, text: "SET shop:item eabfc7f205c411f2a3f\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes 'eabfc7f205c411f2a3f302fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: *2, preamble: [BEGIN], session: {Sql: 3}, stage: Delivered, reply: *10, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *34
                - {slot: Worker1, statement: {Redis: {name: SET, text: "SET shop:item eb0021e405c411f2bc6\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes 'eb0021e405c411f2bc6902fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &156 {slot: Worker1, statement: *2, preamble: [BEGIN], session: {Sql: 6}, stage: Delivered, reply: *32, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: *33, preamble: [], session: {Sql: 6}, stage: Delivered, reply: *3, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *55
                - {slot: Worker1, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item eb0021e405c411f2bc6\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes 'eb0021e405c411f2bc6902fc00000001'], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *56
                - {slot: Worker2, statement: *11, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *3, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *9
                - {slot: Worker2, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item eabfc7f205c411f2a3f\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes 'eabfc7f205c411f2a3f302fc00000001'], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *12
                events: [{Answered: 0}, {Ended: A}, {Answered: 1}, {Paused: 2}, {LockExpired: Worker2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 2}, {Answered: 10}, {Answered: 11}, {Answered: 12}]
                trace:
                - *38
                - *14
                - *133
                - *134
                - [{id: *40, position: 1, pauses_before: 1, is_uncontended: false}, 5]
                - [{id: *41, position: 1, pauses_before: 1, is_uncontended: false}, 6]
                - [&139 {id: *42, position: 1, pauses_before: 1, is_uncontended: false}, 7]
                - [&140 {id: *43, position: 1, pauses_before: 1, is_uncontended: false}, 8]
                - [&137 {id: *21, position: 2, pauses_before: 1, is_uncontended: false}, 2]
                - [&138 {id: *22, position: 2, pauses_before: 1, is_uncontended: false}, 10]
                - &141 [{id: *23, position: 2, pauses_before: 1, is_uncontended: false}, 11]
                - &142 [{id: *24, position: 2, pauses_before: 1, is_uncontended: false}, 12]
                reached: 1
                exchanges: *50
                endings: *27
                logs: {}
                state:
                  clock: {start: 1798795371.1693556, length: 1.4454436302185059}
                  changes: *28
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *29
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *135
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 2999}]], [[Absent], [Absent]], [[Absent], [{Expiring: 2999}]], [[{Expiring: 9966}], [{Expiring: 9963}]], [[{Expiring: 9960}], [{Expiring: 9954}]], [[{Expiring: 9950}], [{Expiring: 9949}]], [[{Expiring: 9941}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &136 {order: [A, Worker, Worker, B], pauses: [*42], swaps_workers: false}, conditions: *135, is_replay: false}
            run:
              Ok:
                plan: *136
                fault: null
                steps:
                - *31
                - {slot: Worker1, statement: {Redis: {name: SET, text: "SET shop:item eb9fb5c405c411f2bc6\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes 'eb9fb5c405c411f2bc6902fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *60
                - *61
                - *62
                - *34
                - {slot: Worker2, statement: {Redis: {name: SET, text: "SET shop:item ebcde6ec05c411f2a3f\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes 'ebcde6ec05c411f2a3f302fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &146 {slot: Worker2, statement: *2, preamble: [BEGIN], session: {Sql: 6}, stage: Delivered, reply: *32, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: *33, preamble: [], session: {Sql: 6}, stage: Delivered, reply: &145 {Written: {matched: 0, changed: 0}}, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item eb9fb5c405c411f2bc6\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes 'eb9fb5c405c411f2bc6902fc00000001'], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *65
                - *37
                - {slot: Worker2, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item ebcde6ec05c411f2a3f\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes 'ebcde6ec05c411f2a3f302fc00000001'], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *64
                events: [{Answered: 0}, {Ended: A}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {LockExpired: Worker1}, {Answered: 5}, {Ended: B}, {Answered: 6}, {Answered: 7}, {Waited: 8}, {Answered: 4}, {Answered: 8}, {Answered: 9}, {Answered: 11}, {Answered: 12}]
                trace:
                - *38
                - *67
                - *68
                - *69
                - [*119, 5]
                - [&148 {id: *20, position: 2, pauses_before: 1, is_uncontended: false}, 6]
                - [*137, 7]
                - [*138, 8]
                - [*139, 4]
                - [*140, 9]
                - *141
                - *142
                reached: 1
                exchanges: *50
                endings: *27
                logs: {}
                state:
                  clock: {start: 1798795372.6346874, length: 1.3039073944091797}
                  changes: &154
                  - table: *6
                    row: ["2", "4", "0"]
                    count: 1
                  - *143
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *29
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *135
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 3000}]], [[{Expiring: 9977}], [{Expiring: 9975}]], [[{Expiring: 9973}], [{Expiring: 9965}]], [[Absent], [Absent]], [[Absent], [{Expiring: 3000}]], [[{Expiring: 9957}], [{Expiring: 9948}]], [[{Expiring: 9943}], [{Expiring: 9938}]], [[{Expiring: 9923}], [{Expiring: 9921}]], [[{Expiring: 9915}], [{Expiring: 9914}]], [[{Expiring: 9554}], [{Expiring: 9553}]], [[{Expiring: 9551}], [Absent]]]
            has_references: true
          - trial: {plan: *144, conditions: *135, is_replay: false}
            run:
              Ok:
                plan: *144
                fault: null
                steps:
                - *31
                - {slot: Worker1, statement: {Redis: {name: SET, text: "SET shop:item f0933d3005c411f2bc6\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes 'f0933d3005c411f2bc6902fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *60
                - {slot: Worker1, statement: *33, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *145, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *34
                - {slot: Worker2, statement: {Redis: {name: SET, text: "SET shop:item f0b6848e05c411f2a3f\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes 'f0b6848e05c411f2a3f302fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *146
                - {slot: Worker2, statement: *33, preamble: [], session: {Sql: 6}, stage: Delivered, reply: *3, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *37
                - {slot: Worker2, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item f0b6848e05c411f2a3f\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes 'f0b6848e05c411f2a3f302fc00000001'], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *64
                - *62
                - {slot: Worker1, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item f0933d3005c411f2bc6\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes 'f0933d3005c411f2bc6902fc00000001'], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *65
                events: [{Answered: 0}, {Ended: A}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {LockExpired: Worker1}, {Answered: 4}, {Ended: B}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 3}, {Answered: 11}, {Answered: 12}]
                trace:
                - *38
                - *67
                - *68
                - *147
                - [*148, 5]
                - [*137, 6]
                - [*125, 7]
                - [*149, 8]
                - [*150, 9]
                - [*151, 3]
                - [*152, 11]
                - [*153, 12]
                reached: 1
                exchanges: *50
                endings: *27
                logs: {}
                state:
                  clock: {start: 1798795380.9621325, length: 1.1879301071166992}
                  changes: *154
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *29
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *135
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 3000}]], [[{Expiring: 9984}], [{Expiring: 9983}]], [[Absent], [Absent]], [[Absent], [{Expiring: 3000}]], [[{Expiring: 9989}], [{Expiring: 9987}]], [[{Expiring: 9986}], [{Expiring: 9983}]], [[{Expiring: 9982}], [{Expiring: 9982}]], [[{Expiring: 9981}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial:
              plan: &155 {order: [A, Worker, Worker, B], pauses: [*41, *41], swaps_workers: false}
              conditions: *135
              is_replay: false
            run:
              Ok:
                plan: *155
                fault: null
                steps:
                - *31
                - {slot: Worker2, statement: {Redis: {name: SET, text: "SET shop:item f14bf32a05c411f2a3f\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes 'f14bf32a05c411f2a3f302fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *7
                - *8
                - *34
                - {slot: Worker1, statement: {Redis: {name: SET, text: "SET shop:item f184fe9a05c411f2bc6\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes 'f184fe9a05c411f2bc6902fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *156
                - {slot: Worker1, statement: *33, preamble: [], session: {Sql: 6}, stage: Delivered, reply: *145, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *9
                - {slot: Worker2, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item f14bf32a05c411f2a3f\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes 'f14bf32a05c411f2a3f302fc00000001'], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *12
                - *55
                - {slot: Worker1, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item f184fe9a05c411f2bc6\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes 'f184fe9a05c411f2bc6902fc00000001'], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *56
                events: [{Answered: 0}, {Ended: A}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {LockExpired: Worker2}, {Answered: 4}, {Ended: B}, {Answered: 5}, {Answered: 6}, {Paused: 7}, {Answered: 3}, {Answered: 8}, {Answered: 9}, {Answered: 7}, {Answered: 11}, {Answered: 12}]
                trace:
                - *38
                - *14
                - *15
                - *147
                - *157
                - [*158, 6]
                - [{id: *41, position: 2, pauses_before: 2, is_uncontended: false}, 3]
                - [{id: *42, position: 2, pauses_before: 2, is_uncontended: false}, 8]
                - [{id: *43, position: 2, pauses_before: 2, is_uncontended: false}, 9]
                - [{id: *22, position: 1, pauses_before: 2, is_uncontended: false}, 7]
                - [{id: *23, position: 1, pauses_before: 2, is_uncontended: false}, 11]
                - [{id: *24, position: 1, pauses_before: 2, is_uncontended: false}, 12]
                reached: 2
                exchanges: *50
                endings: *27
                logs: {}
                state:
                  clock: {start: 1798795382.1662328, length: 1.324218511581421}
                  changes: *154
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *29
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *135
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 2999}]], &160 [[{Expiring: 9986}], [{Expiring: 9985}]], [[Absent], [Absent]], [[Absent], [{Expiring: 3000}]], [[{Expiring: 9981}], [{Expiring: 9979}]], [[{Expiring: 9978}], [{Expiring: 9973}]], [[{Expiring: 9971}], [{Expiring: 9970}]], [[{Expiring: 9963}], [{Expiring: 9963}]], [[{Expiring: 9602}], [{Expiring: 9601}]], [[{Expiring: 9600}], [{Expiring: 9599}]], [[{Expiring: 9598}], [Absent]]]
            has_references: true
          - trial:
              plan: &159 {order: [A, Worker, Worker, B], pauses: [*43, *21], swaps_workers: false}
              conditions: *135
              is_replay: false
            run:
              Ok:
                plan: *159
                fault: null
                steps:
                - *31
                - {slot: Worker1, statement: {Redis: {name: SET, text: "SET shop:item f301046205c411f2bc6\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes 'f301046205c411f2bc6902fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *60
                - *61
                - *62
                - {slot: Worker1, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item f301046205c411f2bc6\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes 'f301046205c411f2bc6902fc00000001'], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *34
                - {slot: Worker2, statement: {Redis: {name: SET, text: "SET shop:item f3235e2205c411f2a3f\u2026 NX PX 3000", arguments: [!bytes 'shop:item', !bytes 'f3235e2205c411f2a3f302fc00000001', [78, 88], [80, 88], !bytes "3000"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *35
                - *65
                - *36
                - *37
                - {slot: Worker2, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 shop:item f3235e2205c411f2a3f\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'shop:item', !bytes 'f3235e2205c411f2a3f302fc00000001'], keys: [[EVALSHA, !bytes 'shop:item']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *64
                events: [{Answered: 0}, {Ended: A}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {LockExpired: Worker1}, {Answered: 6}, {Ended: B}, {Answered: 7}, {Paused: 8}, {Answered: 5}, {Answered: 8}, {Answered: 10}, {Answered: 11}, {Answered: 12}]
                trace:
                - *38
                - *67
                - *68
                - *69
                - *70
                - [*119, 6]
                - [*148, 7]
                - [{id: *43, position: 1, pauses_before: 2, is_uncontended: false}, 5]
                - [{id: *21, position: 2, pauses_before: 2, is_uncontended: false}, 8]
                - [{id: *22, position: 2, pauses_before: 2, is_uncontended: false}, 10]
                - [{id: *23, position: 2, pauses_before: 2, is_uncontended: false}, 11]
                - [{id: *24, position: 2, pauses_before: 2, is_uncontended: false}, 12]
                reached: 2
                exchanges: *50
                endings: *27
                logs: {}
                state:
                  clock: {start: 1798795385.0391397, length: 1.0973849296569824}
                  changes: *28
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *29
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *135
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 3000}]], [[{Expiring: 9985}], [{Expiring: 9982}]], [[{Expiring: 9981}], [{Expiring: 9976}]], [[{Expiring: 9975}], [{Expiring: 9974}]], [[Absent], [Absent]], [[Absent], [{Expiring: 3000}]], *160, [[{Expiring: 9660}], [{Expiring: 9658}]], [[{Expiring: 9656}], [{Expiring: 9651}]], [[{Expiring: 9650}], [{Expiring: 9649}]], [[{Expiring: 9645}], [Absent]]]
            has_references: false
        sources:
          "0": {was_tried: true, traces: [[*39, [{file: shop.py, line: 432, function: compare_and_set, is_package: false}, &161 {file: shop.py, line: 446, function: null, is_package: false}]]], naming_table: []}
          "3": {was_tried: true, traces: [[*41, [{file: shop.py, line: 434, function: compare_and_set, is_package: false}, *161]]], naming_table: []}
        failure: null
  unchecked: []
  independent: []
  aborted: null
