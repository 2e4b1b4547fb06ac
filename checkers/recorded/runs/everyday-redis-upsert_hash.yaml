Checked:
  testbed: {versions: [Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, bottleneck: null, refusals: null}
  catalog: {tables: [], indirect: [], routines: [], committing: [], compound: [], notifying: [], triggered: [], deferred: {}, unique: {}, cascading: [], neighbours: {}, is_mutable: false}
  recording: {requests: 1, writing: 1, merged: 0, filtered: 0, checked: [POST /upsert_hash], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/upsert_hash"
    headers: [[host, !bytes "127.0.0.1:20514"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps: [&1 {slot: A, statement: &2 {Redis: {name: HSET, text: 'HSET profile:ann city Oslo plan pro', arguments: [!bytes 'profile:ann', !bytes 'city', !bytes 'Oslo', !bytes 'plan', !bytes 'pro'], keys: [[HSET, !bytes 'profile:ann']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}]
      events: []
      trace: [[{id: &3 {actor: A, label: 3611814650, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0]]
      reached: 0
      exchanges: [&4 {slot: A, request: POST /upsert_hash, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"created\":true}"}]
      endings: {}
      logs: {}
      state: {clock: {start: 0.0, length: 0.0}, changes: [], calls: [], violation: null, keys: [], key_changes: &6 [{key: [0, !bytes 'profile:ann'], old: null, new: {city: Oslo, plan: pro}, has_ttl: false}], expired_keys: [], ports: [], delay_queues: [], has_unread_keys: false}
  pairs:
  - operations: [[POST /upsert_hash, POST /upsert_hash], false]
    progress: {coverage: {run: [1, 0], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - *1
        - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Ended: A}, {Answered: 1}, {Ended: B}]
        trace: [[{id: *3, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &7 {actor: B, label: 3611814650, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 1]]
        reached: 0
        exchanges: [*4, {slot: B, request: POST /upsert_hash, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"created\":false}"}]
        endings: &8 {A: &5 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *5}
        logs: {}
        state:
          clock: {start: 1798775070.8012207, length: 0.09000277519226074}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: *6
          expired_keys: []
          ports: &9 [12793, 13604, 13686, 16646, 32879, 34197, 34757, 35397, 36043, 36473, 37355, 37509, 38151, 39237, 40009, 40235, 41041, 41437, 42873, 43493, 44447, 46681]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Ended: B}, {Answered: 1}, {Ended: A}]
        trace: [[{id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: *3, position: 1, pauses_before: 0, is_uncontended: true}, 1]]
        reached: 0
        exchanges: [&11 {slot: B, request: POST /upsert_hash, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"created\":true}"}, &10 {slot: A, request: POST /upsert_hash, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"created\":false}"}]
        endings: *8
        logs: {}
        state:
          clock: {start: 1798775071.0409696, length: 0.12283039093017578}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: *6
          expired_keys: []
          ports: *9
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*3], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Paused: 0}, {Answered: 1}, {Ended: B}, {Answered: 0}, {Ended: A}]
            trace: [[{id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 1], [{id: *3, position: 0, pauses_before: 1, is_uncontended: true}, 0]]
            reached: 1
            exchanges: [*10, *11]
            endings: *8
            logs: {}
            state:
              clock: {start: 1798775071.3203943, length: 0.14215326309204102}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *6
              expired_keys: []
              ports: *9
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
