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
        - {slot: A, statement: {Redis: {name: SET, text: "SET lock c10c436205c011f2ad5\u2026 NX PX 60000", arguments: [!bytes 'lock', !bytes 'c10c436205c011f2ad5002fc00000001', [78, 88], [80, 88], !bytes "60000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *1
        - &17 {slot: A, statement: &6 {Sql: [['INSERT INTO tags VALUES (''new'', 1) ', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &7 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock c10c436205c011f2ad5\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'c10c436205c011f2ad5002fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &18 {slot: B, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: &8 {Rows: {columns: [n], first: ["1"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &19 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 5}, {Ended: B}]
        trace: &20
        - &26 [{id: &10 {actor: A, label: 1961847766, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &27 [{id: &22 {actor: A, label: 3305811913, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &28 [{id: &23 {actor: A, label: 1961847766, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &24 {actor: A, label: 2526893565, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &25 {actor: A, label: 3380830590, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: &9 {actor: B, label: 1961847766, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &21 [&12 {slot: A, request: POST /busy_lock/fixed, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'true'}, &11 {slot: B, request: POST /busy_lock/fixed, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'true'}]
        endings: &13 {A: &3 {has_succeeded: true, exit: {Code: 0}, stdout: 'true', stderr: ""}, B: *3}
        logs: {}
        state:
          clock: {start: 1798793583.1087282, length: 0.3616163730621338}
          changes: &14 [{table: {name: tags, columns: [{name: name, is_key: true, data_type: "", is_generated: false}, {name: n, is_key: false, data_type: "", is_generated: false}], quoted: public.tags, is_view: false}, row: [new, "1"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &15 [15623, 20495, 27310, 29571, 33151, 33683, 34065, 35771, 36693, 37289, 38509, 38857, 38921, 38979, 40993, 41113, 42279, 43435, 44637, 45449, 45575, 46267]
          delay_queues: []
          has_unread_keys: false
      - plan: &30 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &5 {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *4, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET lock c13e790405c011f2b73\u2026 NX PX 60000", arguments: [!bytes 'lock', !bytes 'c13e790405c011f2b73e02fc00000001', [78, 88], [80, 88], !bytes "60000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *5
        - &31 {slot: B, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *7, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock c13e790405c011f2b73\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'c13e790405c011f2b73e02fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &32 {slot: A, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *8, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &33 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 5}, {Ended: A}]
        trace: &34
        - &48 [{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &49 [{id: &29 {actor: B, label: 3305811913, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &50 [{id: &39 {actor: B, label: 1961847766, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &40 {actor: B, label: 2526893565, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &41 {actor: B, label: 3380830590, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: *10, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &35 [*11, *12]
        endings: *13
        logs: {}
        state:
          clock: {start: 1798793583.5089126, length: 0.2949361801147461}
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
        - {slot: A, statement: {Redis: {name: SET, text: "SET lock c17b42bc05c011f2ad5\u2026 NX PX 60000", arguments: [!bytes 'lock', !bytes 'c17b42bc05c011f2ad5002fc00000001', [78, 88], [80, 88], !bytes "60000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *1
        - *17
        - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock c17b42bc05c011f2ad5\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'c17b42bc05c011f2ad5002fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *18
        events: *19
        trace: *20
        reached: 0
        exchanges: *21
        endings: *13
        logs: {}
        state:
          clock: {start: 1798793583.8521335, length: 0.348773717880249}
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
          plan: {order: [A], pauses: [], swaps_workers: false}
          fault: null
          steps:
          - *1
          - {slot: A, statement: {Redis: {name: SET, text: "SET lock c20ee83c05c011f2ad5\u2026 NX PX 60000", arguments: [!bytes 'lock', !bytes 'c20ee83c05c011f2ad5002fc00000001', [78, 88], [80, 88], !bytes "60000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *1
          - *17
          - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock c20ee83c05c011f2ad5\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'c20ee83c05c011f2ad5002fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}]
          trace:
          - [{id: *10, position: 0, pauses_before: 0, is_uncontended: true}, 0]
          - [{id: *22, position: 0, pauses_before: 0, is_uncontended: true}, 1]
          - [{id: *23, position: 0, pauses_before: 0, is_uncontended: true}, 2]
          - [{id: *24, position: 0, pauses_before: 0, is_uncontended: true}, 3]
          - [{id: *25, position: 0, pauses_before: 0, is_uncontended: true}, 4]
          reached: 0
          exchanges: [*12]
          endings: {A: *3}
          logs: {}
          state:
            clock: {start: 1798793584.8587546, length: 0.1991288661956787}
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
            plan: {order: [A, B], pauses: [*24], swaps_workers: false}
            fault: null
            steps:
            - *1
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock c1c8350405c011f2ad5\u2026 NX PX 60000", arguments: [!bytes 'lock', !bytes 'c1c8350405c011f2ad5002fc00000001', [78, 88], [80, 88], !bytes "60000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *1
            - *17
            - &36 {slot: B, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *4, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock c1ef1e8005c011f2b73\u2026 NX PX 60000", arguments: [!bytes 'lock', !bytes 'c1ef1e8005c011f2b73e02fc00000001', [78, 88], [80, 88], !bytes "60000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock c1c8350405c011f2ad5\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'c1c8350405c011f2ad5002fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 3}, {Answered: 6}, {Ended: A}]
            trace:
            - *26
            - *27
            - *28
            - [&37 {id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&38 {id: *29, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&44 {id: *24, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            - &45 [&42 {id: *25, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            reached: 1
            exchanges: &46 [*12, &66 {slot: B, request: POST /busy_lock/fixed, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'false'}]
            endings: &47 {A: *3, B: &51 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
            logs: {}
            state:
              clock: {start: 1798793584.341774, length: 0.47432684898376465}
              changes: *14
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *15
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Reference:
          plan: *30
          fault: null
          steps:
          - *5
          - {slot: B, statement: {Redis: {name: SET, text: "SET lock c297050a05c011f2b73\u2026 NX PX 60000", arguments: [!bytes 'lock', !bytes 'c297050a05c011f2b73e02fc00000001', [78, 88], [80, 88], !bytes "60000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *5
          - *31
          - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock c297050a05c011f2b73\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'c297050a05c011f2b73e02fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *32
          events: *33
          trace: *34
          reached: 0
          exchanges: *35
          endings: *13
          logs: {}
          state:
            clock: {start: 1798793585.727661, length: 0.39940452575683594}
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
            plan: {order: [A, B], pauses: [*22], swaps_workers: false}
            fault: null
            steps:
            - *1
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock c243539205c011f2ad5\u2026 NX PX 60000", arguments: [!bytes 'lock', !bytes 'c243539205c011f2ad5002fc00000001', [78, 88], [80, 88], !bytes "60000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *36
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock c258bc2805c011f2b73\u2026 NX PX 60000", arguments: [!bytes 'lock', !bytes 'c258bc2805c011f2b73e02fc00000001', [78, 88], [80, 88], !bytes "60000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *36
            - &56 {slot: B, statement: *6, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *7, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock c258bc2805c011f2b73\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'c258bc2805c011f2b73e02fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *8, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock c243539205c011f2ad5\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'c243539205c011f2ad5002fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 1}, {Answered: 7}, {Answered: 8}, {Ended: A}]
            trace:
            - *26
            - &57 [*37, 2]
            - &58 [*38, 3]
            - &59 [{id: *39, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *40, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *41, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *22, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&43 {id: *23, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            - [*42, 8]
            reached: 1
            exchanges: *21
            endings: *13
            logs: {}
            state:
              clock: {start: 1798793585.2038763, length: 0.4202921390533447}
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
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock c3389ec405c011f2ad5\u2026 NX PX 60000", arguments: [!bytes 'lock', !bytes 'c3389ec405c011f2ad5002fc00000001', [78, 88], [80, 88], !bytes "60000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *1
            - *36
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock c34fe70005c011f2b73\u2026 NX PX 60000", arguments: [!bytes 'lock', !bytes 'c34fe70005c011f2b73e02fc00000001', [78, 88], [80, 88], !bytes "60000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *17
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock c3389ec405c011f2ad5\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'c3389ec405c011f2ad5002fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 2}, {Answered: 5}, {Answered: 6}, {Ended: A}]
            trace:
            - *26
            - *27
            - [*37, 3]
            - [*38, 4]
            - [*43, 2]
            - [*44, 5]
            - *45
            reached: 1
            exchanges: *46
            endings: *47
            logs: {}
            state:
              clock: {start: 1798793586.7757304, length: 0.40619587898254395}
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
          plan: {order: [B], pauses: [], swaps_workers: false}
          fault: null
          steps:
          - *5
          - {slot: B, statement: {Redis: {name: SET, text: "SET lock c3e61aa405c011f2b73\u2026 NX PX 60000", arguments: [!bytes 'lock', !bytes 'c3e61aa405c011f2b73e02fc00000001', [78, 88], [80, 88], !bytes "60000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *5
          - *31
          - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock c3e61aa405c011f2b73\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'c3e61aa405c011f2b73e02fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}]
          trace:
          - [{id: *9, position: 0, pauses_before: 0, is_uncontended: true}, 0]
          - [{id: *29, position: 0, pauses_before: 0, is_uncontended: true}, 1]
          - [{id: *39, position: 0, pauses_before: 0, is_uncontended: true}, 2]
          - [{id: *40, position: 0, pauses_before: 0, is_uncontended: true}, 3]
          - [{id: *41, position: 0, pauses_before: 0, is_uncontended: true}, 4]
          reached: 0
          exchanges: [*11]
          endings: {B: *3}
          logs: {}
          state:
            clock: {start: 1798793587.9078124, length: 0.232316255569458}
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
            plan: {order: [B, A], pauses: [*40], swaps_workers: false}
            fault: null
            steps:
            - *5
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock c386e38605c011f2b73\u2026 NX PX 60000", arguments: [!bytes 'lock', !bytes 'c386e38605c011f2b73e02fc00000001', [78, 88], [80, 88], !bytes "60000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *5
            - *31
            - &52 {slot: A, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *4, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock c3a6270a05c011f2ad5\u2026 NX PX 60000", arguments: [!bytes 'lock', !bytes 'c3a6270a05c011f2ad5002fc00000001', [78, 88], [80, 88], !bytes "60000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock c386e38605c011f2b73\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'c386e38605c011f2b73e02fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 3}, {Answered: 6}, {Ended: B}]
            trace:
            - *48
            - *49
            - *50
            - [&53 {id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&54 {id: *22, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *40, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            - [&55 {id: *41, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            reached: 1
            exchanges: [*11, &60 {slot: A, request: POST /busy_lock/fixed, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'false'}]
            endings: &61 {A: *51, B: *3}
            logs: {}
            state:
              clock: {start: 1798793587.2597206, length: 0.5044376850128174}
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
            plan: {order: [B, A], pauses: [*29], swaps_workers: false}
            fault: null
            steps:
            - *5
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock c40f051805c011f2b73\u2026 NX PX 60000", arguments: [!bytes 'lock', !bytes 'c40f051805c011f2b73e02fc00000001', [78, 88], [80, 88], !bytes "60000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *52
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock c41f309605c011f2ad5\u2026 NX PX 60000", arguments: [!bytes 'lock', !bytes 'c41f309605c011f2ad5002fc00000001', [78, 88], [80, 88], !bytes "60000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *52
            - &62 {slot: A, statement: *6, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *7, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock c41f309605c011f2ad5\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'c41f309605c011f2ad5002fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *8, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock c40f051805c011f2b73\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'c40f051805c011f2b73e02fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}, {Answered: 1}, {Answered: 7}, {Answered: 8}, {Ended: B}]
            trace:
            - *48
            - &63 [*53, 2]
            - &64 [*54, 3]
            - &65 [{id: *23, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *24, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *25, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *29, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *39, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            - [*55, 8]
            reached: 1
            exchanges: *35
            endings: *13
            logs: {}
            state:
              clock: {start: 1798793588.220315, length: 0.3085031509399414}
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
            plan: {order: [A, B], pauses: [*22, *40], swaps_workers: false}
            fault: null
            steps:
            - *1
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock c51921be05c011f2ad5\u2026 NX PX 60000", arguments: [!bytes 'lock', !bytes 'c51921be05c011f2ad5002fc00000001', [78, 88], [80, 88], !bytes "60000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *36
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock c5259b2405c011f2b73\u2026 NX PX 60000", arguments: [!bytes 'lock', !bytes 'c5259b2405c011f2b73e02fc00000001', [78, 88], [80, 88], !bytes "60000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *36
            - *56
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock c5259b2405c011f2b73\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'c5259b2405c011f2b73e02fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 1}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Ended: B}]
            trace:
            - *26
            - *57
            - *58
            - *59
            - [{id: *22, position: 0, pauses_before: 2, is_uncontended: false}, 1]
            - [{id: *40, position: 1, pauses_before: 2, is_uncontended: true}, 5]
            - [{id: *41, position: 1, pauses_before: 2, is_uncontended: true}, 6]
            reached: 2
            exchanges: [*60, *11]
            endings: *61
            logs: {}
            state:
              clock: {start: 1798793589.87726, length: 0.5362370014190674}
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
            plan: {order: [B, A], pauses: [*29, *24], swaps_workers: false}
            fault: null
            steps:
            - *5
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock c74bc54a05c011f2b73\u2026 NX PX 60000", arguments: [!bytes 'lock', !bytes 'c74bc54a05c011f2b73e02fc00000001', [78, 88], [80, 88], !bytes "60000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *52
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock c75cfbc605c011f2ad5\u2026 NX PX 60000", arguments: [!bytes 'lock', !bytes 'c75cfbc605c011f2ad5002fc00000001', [78, 88], [80, 88], !bytes "60000"], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *52
            - *62
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 lock c75cfbc605c011f2ad5\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'lock', !bytes 'c75cfbc605c011f2ad5002fc00000001'], keys: [[EVALSHA, !bytes 'lock']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 1}, {Ended: B}, {Answered: 5}, {Answered: 6}, {Ended: A}]
            trace:
            - *48
            - *63
            - *64
            - *65
            - [{id: *29, position: 0, pauses_before: 2, is_uncontended: false}, 1]
            - [{id: *24, position: 1, pauses_before: 2, is_uncontended: true}, 5]
            - [{id: *25, position: 1, pauses_before: 2, is_uncontended: true}, 6]
            reached: 2
            exchanges: [*66, *12]
            endings: *47
            logs: {}
            state:
              clock: {start: 1798793593.6198647, length: 0.46837592124938965}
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
    follow_ups: []
  unchecked: []
  independent: []
  aborted: null
