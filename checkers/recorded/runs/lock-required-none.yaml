Checked:
  testbed: {versions: [Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, bottleneck: null, refusals: null}
  catalog: {tables: [], indirect: [], routines: [], committing: [], compound: [], notifying: [], triggered: [], deferred: {}, unique: {}, cascading: [], neighbours: {}, is_mutable: false}
  recording: null
  requests: []
  pairs:
  - operations: [null, false]
    progress: {coverage: {run: [1, 0], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &6 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock a3c7706c92b24591ace\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'a3c7706c92b24591ace5824011e16332', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 281fb5390203462e9d0\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "281fb5390203462e9d043383d44b5952", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
        events: &7 [{Answered: 0}, {Ended: A}, {Answered: 1}, {Ended: B}]
        trace: &8 [[{id: &2 {actor: A, label: 2547978664, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &1 {actor: B, label: 2547978664, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 1]]
        reached: 0
        exchanges: &9 [{slot: A, request: POST /kept, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'yours'}, {slot: B, request: POST /kept, status: 423, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'busy'}]
        endings: &10 {A: &4 {has_succeeded: true, exit: {Code: 0}, stdout: yours, stderr: ""}, B: &3 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 423\n"}}
        logs: {}
        state:
          clock: {start: 1798830803.2492402, length: 0.3668515682220459}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: [{key: [0, !bytes 'wallet:lock'], old: null, new: a3c7706c92b24591ace5824011e16332, has_ttl: true}]
          expired_keys: []
          ports: &5 [17465, 19750, 27607, 28589, 33051, 33075, 33935, 34219, 34389, 35655, 36115, 36737, 36785, 36865, 38663, 39201, 39435, 42201, 42505, 42701, 45645, 45839]
          delay_queues: []
          has_unread_keys: false
      - plan: &11 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock dab094fad9cd4d33a1a\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'dab094fad9cd4d33a1aea5faf7f7cc64', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 5dafd3452143433b88d\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "5dafd3452143433b88d314774a2d92b7", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
        events: &12 [{Answered: 0}, {Ended: B}, {Answered: 1}, {Ended: A}]
        trace: &13 [[{id: *1, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: *2, position: 1, pauses_before: 0, is_uncontended: true}, 1]]
        reached: 0
        exchanges: &14 [&17 {slot: B, request: POST /kept, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'yours'}, &16 {slot: A, request: POST /kept, status: 423, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'busy'}]
        endings: &15 {A: *3, B: *4}
        logs: {}
        state:
          clock: {start: 1798830803.6630635, length: 0.38066792488098145}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: [{key: [0, !bytes 'wallet:lock'], old: null, new: dab094fad9cd4d33a1aea5faf7f7cc64, has_ttl: true}]
          expired_keys: []
          ports: *5
          delay_queues: []
          has_unread_keys: false
      - plan: *6
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 5b13387f53664ae0ab4\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "5b13387f53664ae0ab4928e5d3bbdd7a", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 1feaf1df7e404ba1aa7\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "1feaf1df7e404ba1aa7206a0e603200e", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
        events: *7
        trace: *8
        reached: 0
        exchanges: *9
        endings: *10
        logs: {}
        state:
          clock: {start: 1798830804.1068537, length: 0.33660435676574707}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: [{key: [0, !bytes 'wallet:lock'], old: null, new: "5b13387f53664ae0ab4928e5d3bbdd7a", has_ttl: true}]
          expired_keys: []
          ports: *5
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *11
          fault: null
          steps:
          - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 4292d342157d4b0f8f1\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "4292d342157d4b0f8f1260542fafa5dc", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 06183648979e48d8a3c\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "06183648979e48d8a3cd19c8ffe48f76", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
          events: *12
          trace: *13
          reached: 0
          exchanges: *14
          endings: *15
          logs: {}
          state:
            clock: {start: 1798830804.959126, length: 0.20234251022338867}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: [{key: [0, !bytes 'wallet:lock'], old: null, new: "4292d342157d4b0f8f1260542fafa5dc", has_ttl: true}]
            expired_keys: []
            ports: *5
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*2], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock c97570ac50214654ad6\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'c97570ac50214654ad67236aed7c5813', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock a9059f7e9eb745c79da\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'a9059f7e9eb745c79da6426ae773677d', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Paused: 0}, {Answered: 1}, {Ended: B}, {Answered: 0}, {Ended: A}]
            trace: [[{id: *1, position: 1, pauses_before: 1, is_uncontended: false}, 1], [{id: *2, position: 0, pauses_before: 1, is_uncontended: true}, 0]]
            reached: 1
            exchanges: [*16, *17]
            endings: *15
            logs: {}
            state:
              clock: {start: 1798830804.5049446, length: 0.3729383945465088}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: [{key: [0, !bytes 'wallet:lock'], old: null, new: a9059f7e9eb745c79da6426ae773677d, has_ttl: true}]
              expired_keys: []
              ports: *5
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: []
  unchecked: []
  independent: []
  aborted: null
