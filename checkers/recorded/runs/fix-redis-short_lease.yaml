Checked:
  testbed: {versions: [Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, bottleneck: null, refusals: null}
  catalog: {tables: [], indirect: [], routines: [], committing: [], compound: [], notifying: [], triggered: [], deferred: {}, unique: {}, cascading: [], neighbours: {}, is_mutable: false}
  recording: null
  requests: []
  pairs:
  - operations: [null, false]
    progress: {coverage: {run: [6, 0], missed: [0, 0], pending: [0, 28]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &13 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET lock d7debdb605c211f2b85\u2026 NX PX 2000", arguments: [!bytes 'lock', !bytes 'd7debdb605c211f2b85b02fc00000001', [78, 88], [80, 88], !bytes "2000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &14 {slot: A, statement: &1 {Redis: {name: GET, text: GET stock, arguments: [!bytes 'stock'], keys: [[GET, !bytes 'stock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &15 {slot: A, statement: &2 {Redis: {name: SET, text: SET stock 0, arguments: [!bytes 'stock', [48]], keys: [[SET, !bytes 'stock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock d7debdb605c211f2b85\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'd7debdb605c211f2b85b02fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET lock d802f48805c211f2af0\u2026 NX PX 2000", arguments: [!bytes 'lock', !bytes 'd802f48805c211f2af0302fc00000001', [78, 88], [80, 88], !bytes "2000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &16 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock d802f48805c211f2af0\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'd802f48805c211f2af0302fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &17 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}]
        trace: &18
        - &21 [{id: &6 {actor: A, label: 3305811913, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &39 [&22 {id: &7 {actor: A, label: 548722868, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &54 [&23 {id: &36 {actor: A, label: 3340173816, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&24 {id: &8 {actor: A, label: 3380830590, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&25 {id: &3 {actor: B, label: 3305811913, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &26 [{id: &4 {actor: B, label: 548722868, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - &27 [{id: &5 {actor: B, label: 3380830590, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        reached: 0
        exchanges: &19 [&41 {slot: A, request: POST /short_lease, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'true'}, &85 {slot: B, request: POST /short_lease, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'false'}]
        endings: &20 {A: &10 {has_succeeded: true, exit: {Code: 0}, stdout: 'true', stderr: ""}, B: &9 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
        logs: {}
        state:
          clock: {start: 1798794480.3876674, length: 0.49526453018188477}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: &11 [{key: [0, !bytes 'stock'], old: "1", new: "0", has_ttl: false}]
          expired_keys: []
          ports: &12 [15044, 15827, 23943, 26355, 34149, 34237, 36467, 36625, 36993, 37147, 38879, 39589, 41721, 42235, 43855, 43889, 45511, 45541, 45815, 46305, 46361, 46529]
          delay_queues: []
          has_unread_keys: false
      - plan: &28 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: SET, text: "SET lock d8337ae005c211f2af0\u2026 NX PX 2000", arguments: [!bytes 'lock', !bytes 'd8337ae005c211f2af0302fc00000001', [78, 88], [80, 88], !bytes "2000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &29 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &30 {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock d8337ae005c211f2af0\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'd8337ae005c211f2af0302fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET lock d86035b205c211f2b85\u2026 NX PX 2000", arguments: [!bytes 'lock', !bytes 'd86035b205c211f2b85b02fc00000001', [78, 88], [80, 88], !bytes "2000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &31 {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock d86035b205c211f2b85\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'd86035b205c211f2b85b02fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &32 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}]
        trace: &33
        - &68 [{id: *3, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &69 [{id: *4, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &72 [{id: &40 {actor: B, label: 3340173816, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *5, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *6, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: *7, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: *8, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        reached: 0
        exchanges: &34 [&42 {slot: B, request: POST /short_lease, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'true'}, &65 {slot: A, request: POST /short_lease, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'false'}]
        endings: &35 {A: *9, B: *10}
        logs: {}
        state:
          clock: {start: 1798794480.9636776, length: 0.5703549385070801}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: *11
          expired_keys: []
          ports: *12
          delay_queues: []
          has_unread_keys: false
      - plan: *13
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET lock d89a925c05c211f2b85\u2026 NX PX 2000", arguments: [!bytes 'lock', !bytes 'd89a925c05c211f2b85b02fc00000001', [78, 88], [80, 88], !bytes "2000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *14
        - *15
        - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock d89a925c05c211f2b85\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'd89a925c05c211f2b85b02fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET lock d8b7533805c211f2af0\u2026 NX PX 2000", arguments: [!bytes 'lock', !bytes 'd8b7533805c211f2af0302fc00000001', [78, 88], [80, 88], !bytes "2000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *16
        - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock d8b7533805c211f2af0\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'd8b7533805c211f2af0302fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: *17
        trace: *18
        reached: 0
        exchanges: *19
        endings: *20
        logs: {}
        state:
          clock: {start: 1798794481.5882282, length: 0.5240216255187988}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: *11
          expired_keys: []
          ports: *12
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *13
          fault: null
          steps:
          - {slot: A, statement: {Redis: {name: SET, text: "SET lock daa70c0605c211f2b85\u2026 NX PX 2000", arguments: [!bytes 'lock', !bytes 'daa70c0605c211f2b85b02fc00000001', [78, 88], [80, 88], !bytes "2000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *14
          - *15
          - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock daa70c0605c211f2b85\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'daa70c0605c211f2b85b02fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Redis: {name: SET, text: "SET lock dabbd23005c211f2af0\u2026 NX PX 2000", arguments: [!bytes 'lock', !bytes 'dabbd23005c211f2af0302fc00000001', [78, 88], [80, 88], !bytes "2000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *16
          - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock dabbd23005c211f2af0\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'dabbd23005c211f2af0302fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: *17
          trace: *18
          reached: 0
          exchanges: *19
          endings: *20
          logs: {}
          state:
            clock: {start: 1798794485.0857086, length: 0.33129000663757324}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *11
            expired_keys: []
            ports: *12
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *13
          fault: null
          steps:
          - {slot: A, statement: {Redis: {name: SET, text: "SET lock dae7cade05c211f2b85\u2026 NX PX 2000", arguments: [!bytes 'lock', !bytes 'dae7cade05c211f2b85b02fc00000001', [78, 88], [80, 88], !bytes "2000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Redis: {name: SET, text: "SET lock daebe65a05c211f2af0\u2026 NX PX 2000", arguments: [!bytes 'lock', !bytes 'daebe65a05c211f2af0302fc00000001', [78, 88], [80, 88], !bytes "2000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *14
          - *15
          - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock dae7cade05c211f2b85\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'dae7cade05c211f2b85b02fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *16
          - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock daebe65a05c211f2af0\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'daebe65a05c211f2af0302fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 1}, {Answered: 5}, {Answered: 6}, {Ended: B}]
          trace:
          - *21
          - [*22, 2]
          - [*23, 3]
          - [*24, 4]
          - [*25, 1]
          - *26
          - *27
          reached: 0
          exchanges: *19
          endings: *20
          logs: {}
          state:
            clock: {start: 1798794485.5326462, length: 0.30254077911376953}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *11
            expired_keys: []
            ports: *12
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *13
          fault: null
          steps:
          - {slot: A, statement: {Redis: {name: SET, text: "SET lock db10c29a05c211f2b85\u2026 NX PX 2000", arguments: [!bytes 'lock', !bytes 'db10c29a05c211f2b85b02fc00000001', [78, 88], [80, 88], !bytes "2000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *14
          - *15
          - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock db10c29a05c211f2b85\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'db10c29a05c211f2b85b02fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Redis: {name: SET, text: "SET lock dbc8598c05c211f2af0\u2026 NX PX 2000", arguments: [!bytes 'lock', !bytes 'dbc8598c05c211f2af0302fc00000001', [78, 88], [80, 88], !bytes "2000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *16
          - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock dbc8598c05c211f2af0\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'dbc8598c05c211f2af0302fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: *17
          trace: *18
          reached: 0
          exchanges: *19
          endings: *20
          logs: {}
          state:
            clock: {start: 1798794485.859849, length: 1.2797646522521973}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *11
            expired_keys: []
            ports: *12
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *13
          fault: null
          steps:
          - {slot: A, statement: {Redis: {name: SET, text: "SET lock dbdb3f9805c211f2b85\u2026 NX PX 2000", arguments: [!bytes 'lock', !bytes 'dbdb3f9805c211f2b85b02fc00000001', [78, 88], [80, 88], !bytes "2000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *14
          - *15
          - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock dbdb3f9805c211f2b85\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'dbdb3f9805c211f2b85b02fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Redis: {name: SET, text: "SET lock dbdf293205c211f2af0\u2026 NX PX 2000", arguments: [!bytes 'lock', !bytes 'dbdf293205c211f2af0302fc00000001', [78, 88], [80, 88], !bytes "2000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *16
          - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock dbdf293205c211f2af0\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'dbdf293205c211f2af0302fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: *17
          trace: *18
          reached: 0
          exchanges: *19
          endings: *20
          logs: {}
          state:
            clock: {start: 1798794487.161262, length: 0.1166529655456543}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *11
            expired_keys: []
            ports: *12
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *28
          fault: null
          steps:
          - {slot: B, statement: {Redis: {name: SET, text: "SET lock dbec062a05c211f2af0\u2026 NX PX 2000", arguments: [!bytes 'lock', !bytes 'dbec062a05c211f2af0302fc00000001', [78, 88], [80, 88], !bytes "2000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *29
          - *30
          - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock dbec062a05c211f2af0\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'dbec062a05c211f2af0302fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Redis: {name: SET, text: "SET lock dbf3390405c211f2b85\u2026 NX PX 2000", arguments: [!bytes 'lock', !bytes 'dbf3390405c211f2b85b02fc00000001', [78, 88], [80, 88], !bytes "2000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *31
          - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock dbf3390405c211f2b85\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'dbf3390405c211f2b85b02fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: *32
          trace: *33
          reached: 0
          exchanges: *34
          endings: *35
          logs: {}
          state:
            clock: {start: 1798794487.2960117, length: 0.12612557411193848}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *11
            expired_keys: []
            ports: *12
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &43 {order: [A, B], pauses: [*36], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock d8f9f86405c211f2b85\u2026 NX PX 2000", arguments: [!bytes 'lock', !bytes 'd8f9f86405c211f2b85b02fc00000001', [78, 88], [80, 88], !bytes "2000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *14
            - *15
            - &37 {slot: B, statement: &38 {Redis: {name: SET, text: "SET lock d91dc60405c211f2af0\u2026 NX PX 2000", arguments: [!bytes 'lock', !bytes 'd91dc60405c211f2af0302fc00000001', [78, 88], [80, 88], !bytes "2000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *37
            - {slot: B, statement: *38, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - &46 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &47 {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock d91dc60405c211f2af0\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'd91dc60405c211f2af0302fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock d8f9f86405c211f2b85\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'd8f9f86405c211f2b85b02fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            events: &48 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}, {Answered: 2}, {Answered: 9}, {Ended: A}]
            trace: &49
            - *21
            - *39
            - [&55 {id: *3, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&56 {id: {actor: B, label: 3305811913, occurrence: 1}, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&57 {id: {actor: B, label: 3305811913, occurrence: 2}, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&58 {id: *4, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [&63 {id: *40, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - &59 [&64 {id: *5, position: 1, pauses_before: 1, is_uncontended: false}, 8]
            - [{id: *36, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [&60 {id: *8, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            reached: 1
            exchanges: &50 [*41, *42]
            endings: &51 {A: *10, B: *10}
            logs: {}
            state:
              clock: {start: 1798794482.2376962, length: 2.7588307857513428}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *11
              expired_keys: [!bytes 'lock']
              ports: *12
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *43
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock dc007dc605c211f2b85\u2026 NX PX 2000", arguments: [!bytes 'lock', !bytes 'dc007dc605c211f2b85b02fc00000001', [78, 88], [80, 88], !bytes "2000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *14
            - *15
            - &44 {slot: B, statement: &45 {Redis: {name: SET, text: "SET lock dc0982c205c211f2af0\u2026 NX PX 2000", arguments: [!bytes 'lock', !bytes 'dc0982c205c211f2af0302fc00000001', [78, 88], [80, 88], !bytes "2000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *44
            - {slot: B, statement: *45, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *46
            - *47
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock dc0982c205c211f2af0\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'dc0982c205c211f2af0302fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock dc007dc605c211f2b85\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'dc007dc605c211f2b85b02fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            events: *48
            trace: *49
            reached: 1
            exchanges: *50
            endings: *51
            logs: {}
            state:
              clock: {start: 1798794487.4361744, length: 2.2146353721618652}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *11
              expired_keys: [!bytes 'lock']
              ports: *12
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*8], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock dd63ec5c05c211f2b85\u2026 NX PX 2000", arguments: [!bytes 'lock', !bytes 'dd63ec5c05c211f2b85b02fc00000001', [78, 88], [80, 88], !bytes "2000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *14
            - *15
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock dd63ec5c05c211f2b85\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'dd63ec5c05c211f2b85b02fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - &52 {slot: B, statement: &53 {Redis: {name: SET, text: "SET lock dd71efa005c211f2af0\u2026 NX PX 2000", arguments: [!bytes 'lock', !bytes 'dd71efa005c211f2af0302fc00000001', [78, 88], [80, 88], !bytes "2000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *52
            - {slot: B, statement: *53, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *16
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock dd71efa005c211f2af0\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'dd71efa005c211f2af0302fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}, {Answered: 3}, {Ended: A}]
            trace:
            - *21
            - *39
            - *54
            - [*55, 4]
            - [*56, 5]
            - [*57, 6]
            - [*58, 7]
            - *59
            - [*60, 3]
            reached: 1
            exchanges: *19
            endings: *20
            logs: {}
            state:
              clock: {start: 1798794489.71814, length: 2.422539710998535}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *11
              expired_keys: [!bytes 'lock']
              ports: *12
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*7], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock dee8101c05c211f2b85\u2026 NX PX 2000", arguments: [!bytes 'lock', !bytes 'dee8101c05c211f2b85b02fc00000001', [78, 88], [80, 88], !bytes "2000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &61 {slot: B, statement: &62 {Redis: {name: SET, text: "SET lock df02f71a05c211f2af0\u2026 NX PX 2000", arguments: [!bytes 'lock', !bytes 'df02f71a05c211f2af0302fc00000001', [78, 88], [80, 88], !bytes "2000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *61
            - {slot: B, statement: *62, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *46
            - *47
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock df02f71a05c211f2af0\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'df02f71a05c211f2af0302fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock dee8101c05c211f2b85\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'dee8101c05c211f2b85b02fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 1}, {Answered: 8}, {Ended: A}]
            trace:
            - *21
            - [*55, 2]
            - [*56, 3]
            - [*57, 4]
            - [*58, 5]
            - [*63, 6]
            - [*64, 7]
            - [{id: *7, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [*60, 8]
            reached: 1
            exchanges: [*65, *42]
            endings: *35
            logs: {}
            state:
              clock: {start: 1798794492.2479692, length: 2.482045888900757}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *11
              expired_keys: [!bytes 'lock']
              ports: *12
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*40], swaps_workers: false}
            fault: null
            steps:
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock e065f7ec05c211f2af0\u2026 NX PX 2000", arguments: [!bytes 'lock', !bytes 'e065f7ec05c211f2af0302fc00000001', [78, 88], [80, 88], !bytes "2000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *29
            - *30
            - &66 {slot: A, statement: &67 {Redis: {name: SET, text: "SET lock e0753f2205c211f2b85\u2026 NX PX 2000", arguments: [!bytes 'lock', !bytes 'e0753f2205c211f2b85b02fc00000001', [78, 88], [80, 88], !bytes "2000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *66
            - {slot: A, statement: *67, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - &81 {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &82 {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock e0753f2205c211f2b85\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'e0753f2205c211f2b85b02fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock e065f7ec05c211f2af0\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'e065f7ec05c211f2af0302fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: A}, {Answered: 2}, {Answered: 9}, {Ended: B}]
            trace:
            - *68
            - *69
            - [&73 {id: *6, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&74 {id: {actor: A, label: 3305811913, occurrence: 1}, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&75 {id: {actor: A, label: 3305811913, occurrence: 2}, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&76 {id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [&83 {id: *36, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - &77 [&84 {id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 8]
            - [{id: *40, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [&78 {id: *5, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            reached: 1
            exchanges: [*42, *41]
            endings: *51
            logs: {}
            state:
              clock: {start: 1798794494.7717829, length: 2.2566473484039307}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *11
              expired_keys: [!bytes 'lock']
              ports: *12
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*5], swaps_workers: false}
            fault: null
            steps:
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock e1bf760405c211f2af0\u2026 NX PX 2000", arguments: [!bytes 'lock', !bytes 'e1bf760405c211f2af0302fc00000001', [78, 88], [80, 88], !bytes "2000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *29
            - *30
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock e1bf760405c211f2af0\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'e1bf760405c211f2af0302fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - &70 {slot: A, statement: &71 {Redis: {name: SET, text: "SET lock e1cc6ada05c211f2b85\u2026 NX PX 2000", arguments: [!bytes 'lock', !bytes 'e1cc6ada05c211f2b85b02fc00000001', [78, 88], [80, 88], !bytes "2000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *70
            - {slot: A, statement: *71, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *31
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock e1cc6ada05c211f2b85\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'e1cc6ada05c211f2b85b02fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: A}, {Answered: 3}, {Ended: B}]
            trace:
            - *68
            - *69
            - *72
            - [*73, 4]
            - [*74, 5]
            - [*75, 6]
            - [*76, 7]
            - *77
            - [*78, 3]
            reached: 1
            exchanges: *34
            endings: *35
            logs: {}
            state:
              clock: {start: 1798794497.0781186, length: 2.234088182449341}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *11
              expired_keys: [!bytes 'lock']
              ports: *12
              delay_queues: []
              has_unread_keys: false
          number: 5
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*4], swaps_workers: false}
            fault: null
            steps:
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock e3234fc005c211f2af0\u2026 NX PX 2000", arguments: [!bytes 'lock', !bytes 'e3234fc005c211f2af0302fc00000001', [78, 88], [80, 88], !bytes "2000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &79 {slot: A, statement: &80 {Redis: {name: SET, text: "SET lock e3319d0005c211f2b85\u2026 NX PX 2000", arguments: [!bytes 'lock', !bytes 'e3319d0005c211f2b85b02fc00000001', [78, 88], [80, 88], !bytes "2000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *79
            - {slot: A, statement: *80, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *81
            - *82
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock e3319d0005c211f2b85\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'e3319d0005c211f2b85b02fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock e3234fc005c211f2af0\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'e3234fc005c211f2af0302fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}, {Answered: 1}, {Answered: 8}, {Ended: B}]
            trace:
            - *68
            - [*73, 2]
            - [*74, 3]
            - [*75, 4]
            - [*76, 5]
            - [*83, 6]
            - [*84, 7]
            - [{id: *4, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [*78, 8]
            reached: 1
            exchanges: [*85, *41]
            endings: *20
            logs: {}
            state:
              clock: {start: 1798794499.369234, length: 2.532858371734619}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *11
              expired_keys: [!bytes 'lock']
              ports: *12
              delay_queues: []
              has_unread_keys: false
          number: 6
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: [[lease-expired, 1, {window_end: 'redis: SET stock 0', sources: {was_tried: true, traces: [[*6, [{file: keys.py, line: 54, function: short_lease, is_package: false}]]], naming_table: []}, fix: Untried}]]
  unchecked: []
  independent: []
  aborted: null
