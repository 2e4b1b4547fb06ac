Checked:
  testbed: {versions: [Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, bottleneck: null, refusals: null}
  catalog: {tables: [], indirect: [], routines: [], committing: [], compound: [], notifying: [], triggered: [], deferred: {}, unique: {}, cascading: [], neighbours: {}, is_mutable: false}
  recording: {requests: 1, writing: 1, merged: 0, filtered: 0, checked: [POST /notify_once], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/notify_once"
    headers: [[host, !bytes "127.0.0.1:23751"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps:
      - &1 {slot: A, statement: &3 {Redis: {name: SISMEMBER, text: SISMEMBER notified ann, arguments: [!bytes 'notified', !bytes 'ann'], keys: [[SISMEMBER, !bytes 'notified']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - {slot: A, statement: {Redis: {name: XADD, text: "XADD emails * to ann id bd204315-42b4-4e9a-\u2026", arguments: [!bytes 'emails', [42], [116, 111], !bytes 'ann', [105, 100], !bytes 'bd204315-42b4-4e9a-9a60-a2844586a8e5'], keys: [[XADD, !bytes 'emails']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1798743907849-0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      - &2 {slot: A, statement: &10 {Redis: {name: SADD, text: SADD notified ann, arguments: [!bytes 'notified', !bytes 'ann'], keys: [[SADD, !bytes 'notified']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      events: []
      trace: [[{id: &4 {actor: A, label: 782570963, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: &5 {actor: A, label: 3122140790, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: &6 {actor: A, label: 4015183186, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
      reached: 0
      exchanges: [&7 {slot: A, request: POST /notify_once, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
      endings: {}
      logs: {}
      state: {clock: {start: 0.0, length: 0.0}, changes: [], calls: [], violation: null, keys: [], key_changes: &9 [{key: [0, !bytes 'notified'], old: null, new: [ann], has_ttl: false}], expired_keys: [], ports: [], delay_queues: [], has_unread_keys: false}
  pairs:
  - operations: [[POST /notify_once, POST /notify_once], false]
    progress: {coverage: {run: [2, 4], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - *1
        - {slot: A, statement: {Redis: {name: XADD, text: "XADD emails * to ann id 3ceddcce-f378-4acd-\u2026", arguments: [!bytes 'emails', [42], [116, 111], !bytes 'ann', [105, 100], !bytes "3ceddcce-f378-4acd-8aa4-1497872dc0f5"], keys: [[XADD, !bytes 'emails']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1798743912081-0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *2
        - {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Ended: B}]
        trace: [&15 [{id: *4, position: 0, pauses_before: 0, is_uncontended: false}, 0], &16 [{id: *5, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: *6, position: 0, pauses_before: 0, is_uncontended: false}, 2], [{id: &11 {actor: B, label: 782570963, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &19 [*7, &12 {slot: B, request: POST /notify_once, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &13 {A: &8 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *8}
        logs: {}
        state:
          clock: {start: 1798743912.07779, length: 0.012564420700073242}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: *9
          expired_keys: []
          ports: &14 [12176, 12742, 13206, 22872, 32837, 32973, 33063, 33235, 33899, 34567, 35279, 35291, 36675, 37517, 38385, 41739, 41895, 43857, 44685, 45211, 46417, 46499]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: XADD, text: "XADD emails * to ann id d257ae63-c146-4a35-\u2026", arguments: [!bytes 'emails', [42], [116, 111], !bytes 'ann', [105, 100], !bytes 'd257ae63-c146-4a35-b1cd-514b8df2d96d'], keys: [[XADD, !bytes 'emails']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1798743912102-0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *10, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Ended: A}]
        trace: [[{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &17 {actor: B, label: 3122140790, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &18 {actor: B, label: 4015183186, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2], [{id: *4, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: [*12, *7]
        endings: *13
        logs: {}
        state:
          clock: {start: 1798743912.0973723, length: 0.017353534698486328}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: *9
          expired_keys: []
          ports: *14
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*6], swaps_workers: false}
            fault: null
            steps:
            - *1
            - {slot: A, statement: {Redis: {name: XADD, text: "XADD emails * to ann id e74139fd-b786-4ee8-\u2026", arguments: [!bytes 'emails', [42], [116, 111], !bytes 'ann', [105, 100], !bytes 'e74139fd-b786-4ee8-a367-7c68692fa6e4'], keys: [[XADD, !bytes 'emails']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1798743912128-0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *10, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: XADD, text: "XADD emails * to ann id 02198a2b-d95f-4e7d-\u2026", arguments: [!bytes 'emails', [42], [116, 111], !bytes 'ann', [105, 100], !bytes "02198a2b-d95f-4e7d-a254-0093788de45b"], keys: [[XADD, !bytes 'emails']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1798743912132-0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *10, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace:
            - *15
            - *16
            - [{id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *17, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *18, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *6, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            reached: 1
            exchanges: *19
            endings: *13
            logs: {}
            state:
              clock: {start: 1798743912.1247833, length: 0.013101577758789062}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *9
              expired_keys: []
              ports: *14
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 6
    follow_ups: []
  unchecked: []
  independent: []
  aborted: null
