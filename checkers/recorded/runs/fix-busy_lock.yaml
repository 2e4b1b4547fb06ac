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
    progress: {coverage: {run: [8, 12], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &16 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &1 {slot: A, statement: &2 {Sql: [[SELECT n FROM tags WHERE name = 'new', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &4 {Rows: {columns: [n], first: [], count: 0}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET lock bbe9947005c011f2a01\u2026 NX PX 60000", arguments: [!bytes 'lock', !bytes 'bbe9947005c011f2a01002fc00000001', [78, 88], [80, 88], !bytes "60000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *1
        - &17 {slot: A, statement: &6 {Sql: [['INSERT INTO tags VALUES (''new'', 1) ', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &7 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock bbe9947005c011f2a01\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'bbe9947005c011f2a01002fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &18 {slot: B, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: &8 {Rows: {columns: [n], first: ["1"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &19 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 5}, {Ended: B}]
        trace: &20
        - &31 [{id: &10 {actor: A, label: 1961847766, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &49 [&32 {id: &22 {actor: A, label: 3305811913, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &50 [&33 {id: &23 {actor: A, label: 1961847766, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&34 {id: &24 {actor: A, label: 2526893565, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&35 {id: &25 {actor: A, label: 3380830590, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [&36 {id: &9 {actor: B, label: 1961847766, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &21 [&12 {slot: A, request: POST /busy_lock, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'true'}, &11 {slot: B, request: POST /busy_lock, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'true'}]
        endings: &13 {A: &3 {has_succeeded: true, exit: {Code: 0}, stdout: 'true', stderr: ""}, B: *3}
        logs: {}
        state:
          clock: {start: 1798793574.4770093, length: 0.36159777641296387}
          changes: &14 [{table: {name: tags, columns: [{name: name, is_key: true, data_type: "", is_generated: false}, {name: n, is_key: false, data_type: "", is_generated: false}], quoted: public.tags, is_view: false}, row: [new, "1"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &15 [13858, 17433, 21510, 22805, 33033, 33217, 34829, 36549, 36753, 37085, 37435, 37697, 40115, 40251, 41205, 41485, 42751, 44803, 45023, 46205, 46235, 46781]
          delay_queues: []
          has_unread_keys: false
      - plan: &40 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &5 {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET lock bc268a7e05c011f2b4e\u2026 NX PX 60000", arguments: [!bytes 'lock', !bytes 'bc268a7e05c011f2b4e402fc00000001', [78, 88], [80, 88], !bytes "60000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *5
        - &67 {slot: B, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *7, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock bc268a7e05c011f2b4e\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'bc268a7e05c011f2b4e402fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *8, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 5}, {Ended: A}]
        trace:
        - &73 [&42 {id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &74 [&43 {id: &51 {actor: B, label: 3305811913, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &75 [&44 {id: &60 {actor: B, label: 1961847766, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&45 {id: &61 {actor: B, label: 2526893565, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [&46 {id: &62 {actor: B, label: 3380830590, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [&47 {id: *10, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &48 [*11, *12]
        endings: *13
        logs: {}
        state:
          clock: {start: 1798793574.905548, length: 0.5094265937805176}
          changes: *14
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *15
          delay_queues: []
          has_unread_keys: false
      - plan: *16
        fault: null
        steps:
        - *1
        - {slot: A, statement: {Redis: {name: SET, text: "SET lock bc77871205c011f2a01\u2026 NX PX 60000", arguments: [!bytes 'lock', !bytes 'bc77871205c011f2a01002fc00000001', [78, 88], [80, 88], !bytes "60000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *1
        - *17
        - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock bc77871205c011f2a01\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'bc77871205c011f2a01002fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *18
        events: *19
        trace: *20
        reached: 0
        exchanges: *21
        endings: *13
        logs: {}
        state:
          clock: {start: 1798793575.4722602, length: 0.3200702667236328}
          changes: *14
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *15
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: &26 {order: [A], pauses: [], swaps_workers: false}
          fault: null
          steps:
          - *1
          - {slot: A, statement: {Redis: {name: SET, text: "SET lock bd537ec005c011f2a01\u2026 NX PX 60000", arguments: [!bytes 'lock', !bytes 'bd537ec005c011f2a01002fc00000001', [78, 88], [80, 88], !bytes "60000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *1
          - *17
          - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock bd537ec005c011f2a01\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'bd537ec005c011f2a01002fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: &27 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}]
          trace: &28
          - [{id: *10, position: 0, pauses_before: 0, is_uncontended: true}, 0]
          - [{id: *22, position: 0, pauses_before: 0, is_uncontended: true}, 1]
          - [{id: *23, position: 0, pauses_before: 0, is_uncontended: true}, 2]
          - [{id: *24, position: 0, pauses_before: 0, is_uncontended: true}, 3]
          - [{id: *25, position: 0, pauses_before: 0, is_uncontended: true}, 4]
          reached: 0
          exchanges: &29 [*12]
          endings: &30 {A: *3}
          logs: {}
          state:
            clock: {start: 1798793576.7999601, length: 0.3943653106689453}
            changes: *14
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *15
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *26
          fault: null
          steps:
          - *1
          - {slot: A, statement: {Redis: {name: SET, text: "SET lock bd90a08e05c011f2a01\u2026 NX PX 60000", arguments: [!bytes 'lock', !bytes 'bd90a08e05c011f2a01002fc00000001', [78, 88], [80, 88], !bytes "60000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *1
          - *17
          - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock bd90a08e05c011f2a01\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'bd90a08e05c011f2a01002fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: *27
          trace: *28
          reached: 0
          exchanges: *29
          endings: *30
          logs: {}
          state:
            clock: {start: 1798793577.2477498, length: 0.23398709297180176}
            changes: *14
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *15
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *16
          fault: null
          steps:
          - *1
          - {slot: A, statement: {Redis: {name: SET, text: "SET lock bdc13c0805c011f2a01\u2026 NX PX 60000", arguments: [!bytes 'lock', !bytes 'bdc13c0805c011f2a01002fc00000001', [78, 88], [80, 88], !bytes "60000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *1
          - *17
          - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock bdc13c0805c011f2a01\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'bdc13c0805c011f2a01002fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *18
          events: *19
          trace: *20
          reached: 0
          exchanges: *21
          endings: *13
          logs: {}
          state:
            clock: {start: 1798793577.6205637, length: 0.41613030433654785}
            changes: *14
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *15
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *26
          fault: null
          steps:
          - *1
          - {slot: A, statement: {Redis: {name: SET, text: "SET lock be73a67205c011f2a01\u2026 NX PX 60000", arguments: [!bytes 'lock', !bytes 'be73a67205c011f2a01002fc00000001', [78, 88], [80, 88], !bytes "60000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *1
          - *17
          - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock be73a67205c011f2a01\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'be73a67205c011f2a01002fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: *27
          trace: *28
          reached: 0
          exchanges: *29
          endings: *30
          logs: {}
          state:
            clock: {start: 1798793578.72783, length: 0.3442268371582031}
            changes: *14
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *15
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *16
          fault: null
          steps:
          - *1
          - &37 {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Redis: {name: SET, text: "SET lock beb2983c05c011f2a01\u2026 NX PX 60000", arguments: [!bytes 'lock', !bytes 'beb2983c05c011f2a01002fc00000001', [78, 88], [80, 88], !bytes "60000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *1
          - *17
          - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock beb2983c05c011f2a01\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'beb2983c05c011f2a01002fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: &38 [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 1}, {Ended: B}]
          trace: &39
          - *31
          - [*32, 2]
          - [*33, 3]
          - [*34, 4]
          - [*35, 5]
          - [*36, 1]
          reached: 0
          exchanges: *21
          endings: *13
          logs: {}
          state:
            clock: {start: 1798793579.195757, length: 0.1865546703338623}
            changes: *14
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *15
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *16
          fault: null
          steps:
          - *1
          - {slot: A, statement: {Redis: {name: SET, text: "SET lock becfdeb005c011f2a01\u2026 NX PX 60000", arguments: [!bytes 'lock', !bytes 'becfdeb005c011f2a01002fc00000001', [78, 88], [80, 88], !bytes "60000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *1
          - *17
          - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock becfdeb005c011f2a01\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'becfdeb005c011f2a01002fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *18
          events: *19
          trace: *20
          reached: 0
          exchanges: *21
          endings: *13
          logs: {}
          state:
            clock: {start: 1798793579.4139192, length: 1.3940224647521973}
            changes: *14
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *15
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *16
          fault: null
          steps:
          - *1
          - *37
          - {slot: A, statement: {Redis: {name: SET, text: "SET lock bfae557805c011f2a01\u2026 NX PX 60000", arguments: [!bytes 'lock', !bytes 'bfae557805c011f2a01002fc00000001', [78, 88], [80, 88], !bytes "60000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *1
          - *17
          - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock bfae557805c011f2a01\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'bfae557805c011f2a01002fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: *38
          trace: *39
          reached: 0
          exchanges: *21
          endings: *13
          logs: {}
          state:
            clock: {start: 1798793580.8642623, length: 0.22716093063354492}
            changes: *14
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *15
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *40
          fault: null
          steps:
          - {slot: A, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *8, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &41 {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Redis: {name: SET, text: "SET lock bfe74a1805c011f2b4e\u2026 NX PX 60000", arguments: [!bytes 'lock', !bytes 'bfe74a1805c011f2b4e402fc00000001', [78, 88], [80, 88], !bytes "60000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *41
          - {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock bfe74a1805c011f2b4e\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'bfe74a1805c011f2b4e402fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 0}, {Ended: A}]
          trace:
          - [*42, 1]
          - [*43, 2]
          - [*44, 3]
          - [*45, 4]
          - [*46, 5]
          - [*47, 0]
          reached: 0
          exchanges: *48
          endings: *13
          logs: {}
          state:
            clock: {start: 1798793581.1885698, length: 0.2644181251525879}
            changes: *14
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *15
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &52 {order: [A, B], pauses: [*24], swaps_workers: false}
            fault: null
            steps:
            - *1
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock bccbee7e05c011f2a01\u2026 NX PX 60000", arguments: [!bytes 'lock', !bytes 'bccbee7e05c011f2a01002fc00000001', [78, 88], [80, 88], !bytes "60000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *1
            - *17
            - &53 {slot: B, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *4, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock bceb808605c011f2b4e\u2026 NX PX 60000", arguments: [!bytes 'lock', !bytes 'bceb808605c011f2b4e402fc00000001', [78, 88], [80, 88], !bytes "60000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock bccbee7e05c011f2a01\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'bccbee7e05c011f2a01002fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: &54 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 3}, {Answered: 6}, {Ended: A}]
            trace: &55
            - *31
            - *49
            - *50
            - [&58 {id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&59 {id: *51, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&65 {id: *24, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            - &66 [&63 {id: *25, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            reached: 1
            exchanges: &56
            - *12
            - &91
              slot: B
              request: POST /busy_lock
              status: 500
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "<!DOCTYPE HTML>\n<html lang=\"en\">\n    <head>\n        <meta charset=\"utf-8\">\n        <title>Error response</title>\n    </head>\n    <body>\n        <h1>Error response</h1>\n        <p>Error code: 500</p>\n        <p>Message: Internal Server Error.</p>\n        <p>Error code explanation: 500 - Server got itself in trouble.</p>\n    </body>\n</html>\n"
            endings: &57 {A: *3, B: &76 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 500\n"}}
            logs:
              B: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/fixes/server.py\", line 21, in do_POST\n    result = getattr(handlers, name)(*arguments)\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/fixes/rows.py\", line 259, in busy_lock\n    raise TimeoutError\nTimeoutError\n127.0.0.1 - - [01/Jan/2027 08:52:56] code 500, message Internal Server Error\n127.0.0.1 - - [01/Jan/2027 08:52:56] \"POST /busy_lock HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798793575.971431, length: 0.6646633148193359}
              changes: *14
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *15
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *52
            fault: null
            steps:
            - *1
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock c00f59b805c011f2a01\u2026 NX PX 60000", arguments: [!bytes 'lock', !bytes 'c00f59b805c011f2a01002fc00000001', [78, 88], [80, 88], !bytes "60000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *1
            - *17
            - *53
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock c022a78405c011f2b4e\u2026 NX PX 60000", arguments: [!bytes 'lock', !bytes 'c022a78405c011f2b4e402fc00000001', [78, 88], [80, 88], !bytes "60000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock c00f59b805c011f2a01\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'c00f59b805c011f2a01002fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: *54
            trace: *55
            reached: 1
            exchanges: *56
            endings: *57
            logs:
              B: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/fixes/server.py\", line 21, in do_POST\n    result = getattr(handlers, name)(*arguments)\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/fixes/rows.py\", line 259, in busy_lock\n    raise TimeoutError\nTimeoutError\n127.0.0.1 - - [01/Jan/2027 08:53:01] code 500, message Internal Server Error\n127.0.0.1 - - [01/Jan/2027 08:53:01] \"POST /busy_lock HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798793581.515172, length: 0.5178546905517578}
              changes: *14
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *15
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[error, 1], {opener: *22, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*22], swaps_workers: false}
            fault: null
            steps:
            - *1
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock c072066c05c011f2a01\u2026 NX PX 60000", arguments: [!bytes 'lock', !bytes 'c072066c05c011f2a01002fc00000001', [78, 88], [80, 88], !bytes "60000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *53
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock c082b5b605c011f2b4e\u2026 NX PX 60000", arguments: [!bytes 'lock', !bytes 'c082b5b605c011f2b4e402fc00000001', [78, 88], [80, 88], !bytes "60000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *53
            - &81 {slot: B, statement: *6, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *7, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock c082b5b605c011f2b4e\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'c082b5b605c011f2b4e402fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *8, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock c072066c05c011f2a01\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'c072066c05c011f2a01002fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 1}, {Answered: 7}, {Answered: 8}, {Ended: A}]
            trace:
            - *31
            - &82 [*58, 2]
            - &83 [*59, 3]
            - &84 [{id: *60, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *61, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *62, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *22, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&64 {id: *23, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            - [*63, 8]
            reached: 1
            exchanges: *21
            endings: *13
            logs: {}
            state:
              clock: {start: 1798793582.1584182, length: 0.44304943084716797}
              changes: *14
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *15
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 5
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*23], swaps_workers: false}
            fault: null
            steps:
            - *1
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock c0f5dd1605c011f2a01\u2026 NX PX 60000", arguments: [!bytes 'lock', !bytes 'c0f5dd1605c011f2a01002fc00000001', [78, 88], [80, 88], !bytes "60000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *1
            - *53
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock c109124605c011f2b4e\u2026 NX PX 60000", arguments: [!bytes 'lock', !bytes 'c109124605c011f2b4e402fc00000001', [78, 88], [80, 88], !bytes "60000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *17
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock c0f5dd1605c011f2a01\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'c0f5dd1605c011f2a01002fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 2}, {Answered: 5}, {Answered: 6}, {Ended: A}]
            trace:
            - *31
            - *49
            - [*58, 3]
            - [*59, 4]
            - [*64, 2]
            - [*65, 5]
            - *66
            reached: 1
            exchanges: *56
            endings: *57
            logs:
              B: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/fixes/server.py\", line 21, in do_POST\n    result = getattr(handlers, name)(*arguments)\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/fixes/rows.py\", line 259, in busy_lock\n    raise TimeoutError\nTimeoutError\n127.0.0.1 - - [01/Jan/2027 08:53:03] code 500, message Internal Server Error\n127.0.0.1 - - [01/Jan/2027 08:53:03] \"POST /busy_lock HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798793583.037818, length: 0.5344550609588623}
              changes: *14
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *15
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Reference:
          plan: &68 {order: [B], pauses: [], swaps_workers: false}
          fault: null
          steps:
          - *5
          - {slot: B, statement: {Redis: {name: SET, text: "SET lock c1c76ca005c011f2b4e\u2026 NX PX 60000", arguments: [!bytes 'lock', !bytes 'c1c76ca005c011f2b4e402fc00000001', [78, 88], [80, 88], !bytes "60000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *5
          - *67
          - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock c1c76ca005c011f2b4e\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'c1c76ca005c011f2b4e402fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: &69 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}]
          trace: &70
          - [{id: *9, position: 0, pauses_before: 0, is_uncontended: true}, 0]
          - [{id: *51, position: 0, pauses_before: 0, is_uncontended: true}, 1]
          - [{id: *60, position: 0, pauses_before: 0, is_uncontended: true}, 2]
          - [{id: *61, position: 0, pauses_before: 0, is_uncontended: true}, 3]
          - [{id: *62, position: 0, pauses_before: 0, is_uncontended: true}, 4]
          reached: 0
          exchanges: &71 [*11]
          endings: &72 {B: *3}
          logs: {}
          state:
            clock: {start: 1798793584.4010103, length: 0.1964108943939209}
            changes: *14
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *15
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *68
          fault: null
          steps:
          - *5
          - {slot: B, statement: {Redis: {name: SET, text: "SET lock c1f79a2405c011f2b4e\u2026 NX PX 60000", arguments: [!bytes 'lock', !bytes 'c1f79a2405c011f2b4e402fc00000001', [78, 88], [80, 88], !bytes "60000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *5
          - *67
          - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock c1f79a2405c011f2b4e\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'c1f79a2405c011f2b4e402fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: *69
          trace: *70
          reached: 0
          exchanges: *71
          endings: *72
          logs: {}
          state:
            clock: {start: 1798793584.6672108, length: 0.2810971736907959}
            changes: *14
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *15
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*61], swaps_workers: false}
            fault: null
            steps:
            - *5
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock c16712b005c011f2b4e\u2026 NX PX 60000", arguments: [!bytes 'lock', !bytes 'c16712b005c011f2b4e402fc00000001', [78, 88], [80, 88], !bytes "60000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *5
            - *67
            - &77 {slot: A, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *4, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock c1858fce05c011f2a01\u2026 NX PX 60000", arguments: [!bytes 'lock', !bytes 'c1858fce05c011f2a01002fc00000001', [78, 88], [80, 88], !bytes "60000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock c16712b005c011f2b4e\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'c16712b005c011f2b4e402fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 3}, {Answered: 6}, {Ended: B}]
            trace:
            - *73
            - *74
            - *75
            - [&78 {id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&79 {id: *22, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *61, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            - [&80 {id: *62, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            reached: 1
            exchanges:
            - *11
            - &85
              slot: A
              request: POST /busy_lock
              status: 500
              location: null
              is_dropped: false
              is_graphql: false
              sets_cookie: false
              body: !bytes "<!DOCTYPE HTML>\n<html lang=\"en\">\n    <head>\n        <meta charset=\"utf-8\">\n        <title>Error response</title>\n    </head>\n    <body>\n        <h1>Error response</h1>\n        <p>Error code: 500</p>\n        <p>Message: Internal Server Error.</p>\n        <p>Error code explanation: 500 - Server got itself in trouble.</p>\n    </body>\n</html>\n"
            endings: &86 {A: *76, B: *3}
            logs:
              A: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/fixes/server.py\", line 21, in do_POST\n    result = getattr(handlers, name)(*arguments)\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/fixes/rows.py\", line 259, in busy_lock\n    raise TimeoutError\nTimeoutError\n127.0.0.1 - - [01/Jan/2027 08:53:04] code 500, message Internal Server Error\n127.0.0.1 - - [01/Jan/2027 08:53:04] \"POST /busy_lock HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798793583.7315986, length: 0.581273078918457}
              changes: *14
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *15
              delay_queues: []
              has_unread_keys: false
          number: 5
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*51], swaps_workers: false}
            fault: null
            steps:
            - *5
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock c23ace4805c011f2b4e\u2026 NX PX 60000", arguments: [!bytes 'lock', !bytes 'c23ace4805c011f2b4e402fc00000001', [78, 88], [80, 88], !bytes "60000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *77
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock c24fd19e05c011f2a01\u2026 NX PX 60000", arguments: [!bytes 'lock', !bytes 'c24fd19e05c011f2a01002fc00000001', [78, 88], [80, 88], !bytes "60000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *77
            - &87 {slot: A, statement: *6, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *7, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock c24fd19e05c011f2a01\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'c24fd19e05c011f2a01002fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *8, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock c23ace4805c011f2b4e\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'c23ace4805c011f2b4e402fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}, {Answered: 1}, {Answered: 7}, {Answered: 8}, {Ended: B}]
            trace:
            - *73
            - &88 [*78, 2]
            - &89 [*79, 3]
            - &90 [{id: *23, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *24, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *25, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *51, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *60, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            - [*80, 8]
            reached: 1
            exchanges: *48
            endings: *13
            logs: {}
            state:
              clock: {start: 1798793585.070912, length: 0.5009384155273438}
              changes: *14
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *15
              delay_queues: []
              has_unread_keys: false
          number: 6
          replays: []
          controls: []
          has_late_job: false
          count: 5
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*22, *61], swaps_workers: false}
            fault: null
            steps:
            - *1
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock c362ff2a05c011f2a01\u2026 NX PX 60000", arguments: [!bytes 'lock', !bytes 'c362ff2a05c011f2a01002fc00000001', [78, 88], [80, 88], !bytes "60000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *53
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock c376737a05c011f2b4e\u2026 NX PX 60000", arguments: [!bytes 'lock', !bytes 'c376737a05c011f2b4e402fc00000001', [78, 88], [80, 88], !bytes "60000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *53
            - *81
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock c376737a05c011f2b4e\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'c376737a05c011f2b4e402fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 1}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Ended: B}]
            trace:
            - *31
            - *82
            - *83
            - *84
            - [{id: *22, position: 0, pauses_before: 2, is_uncontended: false}, 1]
            - [{id: *61, position: 1, pauses_before: 2, is_uncontended: true}, 5]
            - [{id: *62, position: 1, pauses_before: 2, is_uncontended: true}, 6]
            reached: 2
            exchanges:
            - *85
            - *11
            endings: *86
            logs:
              A: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/fixes/server.py\", line 21, in do_POST\n    result = getattr(handlers, name)(*arguments)\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/fixes/rows.py\", line 259, in busy_lock\n    raise TimeoutError\nTimeoutError\n127.0.0.1 - - [01/Jan/2027 08:53:07] code 500, message Internal Server Error\n127.0.0.1 - - [01/Jan/2027 08:53:07] \"POST /busy_lock HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798793587.0612829, length: 0.4927537441253662}
              changes: *14
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *15
              delay_queues: []
              has_unread_keys: false
          number: 10
          replays: []
          controls: []
          has_late_job: false
          count: 3
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*51, *24], swaps_workers: false}
            fault: null
            steps:
            - *5
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock c534b21205c011f2b4e\u2026 NX PX 60000", arguments: [!bytes 'lock', !bytes 'c534b21205c011f2b4e402fc00000001', [78, 88], [80, 88], !bytes "60000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *77
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock c556f85405c011f2a01\u2026 NX PX 60000", arguments: [!bytes 'lock', !bytes 'c556f85405c011f2a01002fc00000001', [78, 88], [80, 88], !bytes "60000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *77
            - *87
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock c556f85405c011f2a01\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'c556f85405c011f2a01002fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 1}, {Ended: B}, {Answered: 5}, {Answered: 6}, {Ended: A}]
            trace:
            - *73
            - *88
            - *89
            - *90
            - [{id: *51, position: 0, pauses_before: 2, is_uncontended: false}, 1]
            - [{id: *24, position: 1, pauses_before: 2, is_uncontended: true}, 5]
            - [{id: *25, position: 1, pauses_before: 2, is_uncontended: true}, 6]
            reached: 2
            exchanges:
            - *91
            - *12
            endings: *57
            logs:
              B: "Traceback (most recent call last):\n  File \"/locklab/tests/check-app/fixes/server.py\", line 21, in do_POST\n    result = getattr(handlers, name)(*arguments)\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/fixes/rows.py\", line 259, in busy_lock\n    raise TimeoutError\nTimeoutError\n127.0.0.1 - - [01/Jan/2027 08:53:10] code 500, message Internal Server Error\n127.0.0.1 - - [01/Jan/2027 08:53:10] \"POST /busy_lock HTTP/1.1\" 500 -\n"
            state:
              clock: {start: 1798793590.154753, length: 0.67264723777771}
              changes: *14
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *15
              delay_queues: []
              has_unread_keys: false
          number: 16
          replays: []
          controls: []
          has_late_job: false
          count: 3
    follow_ups: [[error, 1, {window_end: 'INSERT INTO tags VALUES (''new'', 1)', sources: {was_tried: true, traces: [[*22, &92 [{file: rows.py, line: 256, function: busy_lock, is_package: false}]], [*51, *92]], naming_table: []}, fix: Untried}]]
  unchecked: []
  independent: []
  aborted: null
