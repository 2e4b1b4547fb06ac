Checked:
  testbed: {versions: [Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, bottleneck: null, refusals: null}
  catalog: {tables: [], indirect: [], routines: [], committing: [], compound: [], notifying: [], triggered: [], deferred: {}, unique: {}, cascading: [], neighbours: {}, is_mutable: false}
  recording: {requests: 1, writing: 1, merged: 0, filtered: 0, checked: [POST /counter_window], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/counter_window"
    headers: [[host, !bytes "127.0.0.1:23403"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps:
      - &1 {slot: A, statement: &4 {Redis: {name: INCRBY, text: 'INCRBY requests:ann 1', arguments: [!bytes 'requests:ann', [49]], keys: [[INCRBY, !bytes 'requests:ann']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      - &2 {slot: A, statement: &10 {Redis: {name: EXPIRE, text: 'EXPIRE requests:ann 600', arguments: [!bytes 'requests:ann', !bytes "600"], keys: [[EXPIRE, !bytes 'requests:ann']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      - &3 {slot: A, statement: &11 {Redis: {name: INCRBY, text: INCRBY searches 1, arguments: [!bytes 'searches', [49]], keys: [[INCRBY, !bytes 'searches']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      events: []
      trace: [[{id: &5 {actor: A, label: 3950078400, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: &6 {actor: A, label: 373953228, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: &7 {actor: A, label: 2039096499, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
      reached: 0
      exchanges: [&8 {slot: A, request: POST /counter_window, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"searches\":1}"}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: []
        calls: []
        violation: null
        keys: []
        key_changes: [{key: [0, !bytes 'requests:ann'], old: null, new: "1", has_ttl: true}, &9 {key: [0, !bytes 'searches'], old: null, new: "1", has_ttl: false}]
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - operations: [[POST /counter_window, POST /counter_window], false]
    progress: {coverage: {run: [2, 0], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - *1
        - *2
        - *3
        - &17 {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Ended: B}]
        trace: [&18 [{id: *5, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: *6, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 2], [{id: &12 {actor: B, label: 3950078400, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &19 [*8, {slot: B, request: POST /counter_window, status: 429, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"detail\":\"Too Many Requests\"}"}]
        endings: &20 {A: &14 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: &13 {has_succeeded: false, exit: null, stdout: "", stderr: ""}}
        logs: {}
        state:
          clock: {start: 1798775088.132068, length: 0.4006531238555908}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: &15 [{key: [0, !bytes 'requests:ann'], old: null, new: "2", has_ttl: true}, *9]
          expired_keys: []
          ports: &16 [15300, 16630, 21561, 25675, 33991, 34919, 35695, 35785, 36083, 37865, 37885, 38397, 38899, 39785, 40147, 40511, 42853, 43975, 44347, 46331, 46351, 46517]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *10, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *11, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Ended: A}]
        trace: [[{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: {actor: B, label: 373953228, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: {actor: B, label: 2039096499, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2], [{id: *5, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: [{slot: B, request: POST /counter_window, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"searches\":1}"}, {slot: A, request: POST /counter_window, status: 429, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"detail\":\"Too Many Requests\"}"}]
        endings: {A: *13, B: *14}
        logs: {}
        state:
          clock: {start: 1798775088.6113834, length: 0.23238253593444824}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: *15
          expired_keys: []
          ports: *16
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
            - *2
            - *17
            - *3
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Ended: B}, {Answered: 1}, {Answered: 3}, {Ended: A}]
            trace: [*18, [{id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *6, position: 0, pauses_before: 1, is_uncontended: true}, 1], [{id: *7, position: 0, pauses_before: 1, is_uncontended: true}, 3]]
            reached: 1
            exchanges: *19
            endings: *20
            logs: {}
            state:
              clock: {start: 1798775088.9522314, length: 0.4242219924926758}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *15
              expired_keys: []
              ports: *16
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 2
    follow_ups: []
  unchecked: []
  independent: []
  aborted: null
