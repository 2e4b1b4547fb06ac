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
        - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock e790e0bb30c841ffb97\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'e790e0bb30c841ffb9786067c0c8ccc2', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 01263a63002b43b0b82\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "01263a63002b43b0b82b74cd277e3b30", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
        events: &7 [{Answered: 0}, {Ended: A}, {Answered: 1}, {Ended: B}]
        trace: &8 [[{id: &2 {actor: A, label: 2547978664, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &1 {actor: B, label: 2547978664, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 1]]
        reached: 0
        exchanges: &9 [{slot: A, request: POST /kept, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'yours'}, {slot: B, request: POST /kept, status: 423, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'busy'}]
        endings: &10 {A: &4 {has_succeeded: true, exit: {Code: 0}, stdout: yours, stderr: ""}, B: &3 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 423\n"}}
        logs: {}
        state:
          clock: {start: 1798830862.6103315, length: 0.2209465503692627}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: [{key: [0, !bytes 'wallet:lock'], old: null, new: e790e0bb30c841ffb9786067c0c8ccc2, has_ttl: true}]
          expired_keys: []
          ports: &5 [12906, 18200, 18554, 21725, 33041, 36277, 38073, 38587, 39137, 39187, 39413, 39687, 39735, 40797, 42777, 43025, 43073, 43567, 44913, 45549, 45831, 46873]
          delay_queues: []
          has_unread_keys: false
      - plan: &11 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock ecc21fb7ec8d4066b14\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'ecc21fb7ec8d4066b14454b282991d71', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 50924b319c10461eba1\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "50924b319c10461eba1b50c5ae072a70", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
        events: &12 [{Answered: 0}, {Ended: B}, {Answered: 1}, {Ended: A}]
        trace: &13 [[{id: *1, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: *2, position: 1, pauses_before: 0, is_uncontended: true}, 1]]
        reached: 0
        exchanges: &14 [&17 {slot: B, request: POST /kept, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'yours'}, &16 {slot: A, request: POST /kept, status: 423, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'busy'}]
        endings: &15 {A: *3, B: *4}
        logs: {}
        state:
          clock: {start: 1798830862.890251, length: 0.31818199157714844}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: [{key: [0, !bytes 'wallet:lock'], old: null, new: ecc21fb7ec8d4066b14454b282991d71, has_ttl: true}]
          expired_keys: []
          ports: *5
          delay_queues: []
          has_unread_keys: false
      - plan: *6
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 6b3ed988952a444f965\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "6b3ed988952a444f965faf290120a578", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 1fa7e68817ac4291ba5\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "1fa7e68817ac4291ba5910306eabc328", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
        events: *7
        trace: *8
        reached: 0
        exchanges: *9
        endings: *10
        logs: {}
        state:
          clock: {start: 1798830863.2872272, length: 0.40964412689208984}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: [{key: [0, !bytes 'wallet:lock'], old: null, new: "6b3ed988952a444f965faf290120a578", has_ttl: true}]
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
          - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 5b62297012244071a86\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "5b62297012244071a86fc80f5ec8aeb5", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 843068f2c2d84276942\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "843068f2c2d842769428b675948833e0", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
          events: *12
          trace: *13
          reached: 0
          exchanges: *14
          endings: *15
          logs: {}
          state:
            clock: {start: 1798830864.0502207, length: 0.2769458293914795}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: [{key: [0, !bytes 'wallet:lock'], old: null, new: "5b62297012244071a86fc80f5ec8aeb5", has_ttl: true}]
            expired_keys: []
            ports: *5
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*2], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 67349eb996654576b96\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "67349eb996654576b9675eebf70c1f5c", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 3a74082f958b463dbcd\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "3a74082f958b463dbcd69f3cf564137a", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Paused: 0}, {Answered: 1}, {Ended: B}, {Answered: 0}, {Ended: A}]
            trace: [[{id: *1, position: 1, pauses_before: 1, is_uncontended: false}, 1], [{id: *2, position: 0, pauses_before: 1, is_uncontended: true}, 0]]
            reached: 1
            exchanges: [*16, *17]
            endings: *15
            logs: {}
            state:
              clock: {start: 1798830863.7313027, length: 0.2743391990661621}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: [{key: [0, !bytes 'wallet:lock'], old: null, new: "3a74082f958b463dbcd69f3cf564137a", has_ttl: true}]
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
