Checked:
  testbed: {versions: [Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, bottleneck: null, refusals: null}
  catalog: {tables: [], indirect: [], routines: [], committing: [], compound: [], notifying: [], triggered: [], deferred: {}, unique: {}, cascading: [], neighbours: {}, is_mutable: false}
  recording: {requests: 1, writing: 1, merged: 0, filtered: 0, checked: [POST /try_lock], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/try_lock"
    headers: [[host, !bytes "127.0.0.1:27525"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: &26 {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps:
      - &1 {slot: A, statement: &5 {Redis: {name: INCRBY, text: INCRBY attempts 1, arguments: [!bytes 'attempts', [49]], keys: [[INCRBY, !bytes 'attempts']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      - {slot: A, statement: {Redis: {name: SET, text: "SET lock 14ac56754c444a69833\u2026 NX EX 60", arguments: [!bytes 'lock', !bytes "14ac56754c444a69833693944c363552", [78, 88], [69, 88], [54, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      - &2 {slot: A, statement: &6 {Redis: {name: GET, text: GET stock, arguments: [!bytes 'stock'], keys: [[GET, !bytes 'stock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "5"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &3 {slot: A, statement: &15 {Redis: {name: SET, text: SET stock 4, arguments: [!bytes 'stock', [52]], keys: [[SET, !bytes 'stock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      - &4 {slot: A, statement: &7 {Redis: {name: DEL, text: DEL lock, arguments: [!bytes 'lock'], keys: [[DEL, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      events: []
      trace: &27
      - [{id: &8 {actor: A, label: 3360221889, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0]
      - [{id: &9 {actor: A, label: 3305811913, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1]
      - [{id: &10 {actor: A, label: 548722868, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 2]
      - [{id: &11 {actor: A, label: 3340173816, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 3]
      - [{id: &12 {actor: A, label: 803285958, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 4]
      reached: 0
      exchanges: &28 [&13 {slot: A, request: POST /try_lock, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: []
        calls: []
        violation: null
        keys: []
        key_changes: &29 [{key: [0, !bytes 'attempts'], old: null, new: "1", has_ttl: false}, &35 {key: [0, !bytes 'stock'], old: "5", new: "4", has_ttl: false}]
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - operations: [[POST /try_lock, POST /try_lock], false]
    progress: {coverage: {run: [4, 2], missed: [0, 0], pending: [0, 5]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - *1
        - {slot: A, statement: {Redis: {name: SET, text: "SET lock e7ec65094a554541bbf\u2026 NX EX 60", arguments: [!bytes 'lock', !bytes 'e7ec65094a554541bbf6126c066cfec7', [78, 88], [69, 88], [54, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *2
        - *3
        - *4
        - &30 {slot: B, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET lock e2862210c96242cc977\u2026 NX EX 60", arguments: [!bytes 'lock', !bytes 'e2862210c96242cc977c98fb718329e0', [78, 88], [69, 88], [54, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "4"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &16 {Redis: {name: SET, text: SET stock 3, arguments: [!bytes 'stock', [51]], keys: [[SET, !bytes 'stock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &36 {slot: B, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}]
        trace:
        - &31 [{id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &32 [{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &33 [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: &17 {actor: B, label: 3360221889, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: &18 {actor: B, label: 3305811913, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: &19 {actor: B, label: 548722868, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: &20 {actor: B, label: 3340173816, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - [{id: &21 {actor: B, label: 803285958, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        reached: 0
        exchanges: &41 [*13, &22 {slot: B, request: POST /try_lock, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &23 {A: &14 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *14}
        logs: {}
        state:
          clock: {start: 1798743966.8006563, length: 0.05438733100891113}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: &24 [&34 {key: [0, !bytes 'attempts'], old: null, new: "2", has_ttl: false}, {key: [0, !bytes 'stock'], old: "5", new: "3", has_ttl: false}]
          expired_keys: []
          ports: &25 [12577, 13387, 22475, 25684, 32877, 34321, 36015, 37111, 37717, 37797, 38713, 39247, 39673, 40095, 40263, 40663, 41671, 42937, 45535, 46087, 46111, 46543]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &42 {slot: B, statement: *5, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET lock def36953167640c7833\u2026 NX EX 60", arguments: [!bytes 'lock', !bytes 'def36953167640c7833b820ebaf6e0ec', [78, 88], [69, 88], [54, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &43 {slot: B, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "5"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &44 {slot: B, statement: *15, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &45 {slot: B, statement: *7, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET lock 4668465e77b744728a0\u2026 NX EX 60", arguments: [!bytes 'lock', !bytes "4668465e77b744728a0edd8590a8951a", [78, 88], [69, 88], [54, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "4"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *16, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: A}]
        trace:
        - [{id: *17, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *18, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *19, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *20, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *21, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: *8, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: *9, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: *10, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: *11, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - [{id: *12, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        reached: 0
        exchanges: [*22, *13]
        endings: *23
        logs: {}
        state:
          clock: {start: 1798743966.8870335, length: 0.10149455070495605}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: *24
          expired_keys: []
          ports: *25
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *26
          fault: null
          steps:
          - *1
          - {slot: A, statement: {Redis: {name: SET, text: "SET lock f5ee3575d91d4b2c90c\u2026 NX EX 60", arguments: [!bytes 'lock', !bytes 'f5ee3575d91d4b2c90cd0f5761678a29', [78, 88], [69, 88], [54, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *2
          - *3
          - *4
          events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}]
          trace: *27
          reached: 0
          exchanges: *28
          endings: {A: *14}
          logs: {}
          state:
            clock: {start: 1798743967.0741866, length: 0.03999614715576172}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *29
            expired_keys: []
            ports: *25
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*11], swaps_workers: false}
            fault: null
            steps:
            - *1
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock ca71b45209e94fcd942\u2026 NX EX 60", arguments: [!bytes 'lock', !bytes 'ca71b45209e94fcd9426354fb68eb7d0', [78, 88], [69, 88], [54, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *2
            - *3
            - *30
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock 1f57d725ee8b4ba9a94\u2026 NX EX 60", arguments: [!bytes 'lock', !bytes "1f57d725ee8b4ba9a94b76e51c296bb8", [78, 88], [69, 88], [54, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *4
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 3}, {Answered: 6}, {Ended: A}]
            trace:
            - *31
            - *32
            - *33
            - [&37 {id: *17, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&38 {id: *18, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&39 {id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            - [&40 {id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            reached: 1
            exchanges: [*13, {slot: B, request: POST /try_lock, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
            endings: {A: *14, B: &51 {has_succeeded: false, exit: null, stdout: "", stderr: ""}}
            logs: {}
            state:
              clock: {start: 1798743967.0018485, length: 0.048197031021118164}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: &52 [*34, *35]
              expired_keys: []
              ports: *25
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 3
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*9], swaps_workers: false}
            fault: null
            steps:
            - *1
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock fb5cc9a4f183471ba03\u2026 NX EX 60", arguments: [!bytes 'lock', !bytes 'fb5cc9a4f183471ba03ee1d77eca0fdf', [78, 88], [69, 88], [54, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *30
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock b9990a5e4aa74e97997\u2026 NX EX 60", arguments: [!bytes 'lock', !bytes 'b9990a5e4aa74e979975aca60a0bb731', [78, 88], [69, 88], [54, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - &46 {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "5"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &47 {slot: B, statement: *15, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *36
            - {slot: A, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "4"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *16, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *4
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 1}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: A}]
            trace:
            - *31
            - &48 [*37, 2]
            - &49 [*38, 3]
            - &50 [{id: *19, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *20, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *21, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *9, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *10, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            - [*39, 8]
            - [*40, 9]
            reached: 1
            exchanges: *41
            endings: *23
            logs: {}
            state:
              clock: {start: 1798743967.261899, length: 0.09357595443725586}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *24
              expired_keys: []
              ports: *25
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Reference:
          plan: {order: [B], pauses: [], swaps_workers: false}
          fault: null
          steps:
          - *42
          - {slot: B, statement: {Redis: {name: SET, text: "SET lock bd870e66d1f143eebef\u2026 NX EX 60", arguments: [!bytes 'lock', !bytes 'bd870e66d1f143eebef289e554f95415', [78, 88], [69, 88], [54, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *43
          - *44
          - *45
          events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}]
          trace:
          - [{id: *17, position: 0, pauses_before: 0, is_uncontended: true}, 0]
          - [{id: *18, position: 0, pauses_before: 0, is_uncontended: true}, 1]
          - [{id: *19, position: 0, pauses_before: 0, is_uncontended: true}, 2]
          - [{id: *20, position: 0, pauses_before: 0, is_uncontended: true}, 3]
          - [{id: *21, position: 0, pauses_before: 0, is_uncontended: true}, 4]
          reached: 0
          exchanges: [*22]
          endings: {B: *14}
          logs: {}
          state:
            clock: {start: 1798743967.6924176, length: 0.029192447662353516}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *29
            expired_keys: []
            ports: *25
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*9, *20], swaps_workers: false}
            fault: null
            steps:
            - *1
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock 74830c59207c46859c4\u2026 NX EX 60", arguments: [!bytes 'lock', !bytes "74830c59207c46859c47fa23f424136a", [78, 88], [69, 88], [54, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *30
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock 68027062f4884f22ba5\u2026 NX EX 60", arguments: [!bytes 'lock', !bytes "68027062f4884f22ba5a22b8f3bc98dd", [78, 88], [69, 88], [54, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *46
            - *47
            - *36
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 1}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Ended: B}]
            trace:
            - *31
            - *48
            - *49
            - *50
            - [{id: *9, position: 0, pauses_before: 2, is_uncontended: false}, 1]
            - [{id: *20, position: 1, pauses_before: 2, is_uncontended: true}, 5]
            - [{id: *21, position: 1, pauses_before: 2, is_uncontended: true}, 6]
            reached: 2
            exchanges: [{slot: A, request: POST /try_lock, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, *22]
            endings: {A: *51, B: *14}
            logs: {}
            state:
              clock: {start: 1798743967.5839407, length: 0.08464312553405762}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *52
              expired_keys: []
              ports: *25
              delay_queues: []
              has_unread_keys: false
          number: 6
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: []
  unchecked: []
  independent: []
  aborted: null
