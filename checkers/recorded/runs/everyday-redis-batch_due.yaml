Checked:
  testbed: {versions: [Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, bottleneck: null, refusals: null}
  catalog: {tables: [], indirect: [], routines: [], committing: [], compound: [], notifying: [], triggered: [], deferred: {}, unique: {}, cascading: [], neighbours: {}, is_mutable: false}
  recording: {requests: 1, writing: 1, merged: 0, filtered: 0, checked: [POST /batch_due], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/batch_due"
    headers: [[host, !bytes "127.0.0.1:22362"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps:
      - &1 {slot: A, statement: &6 {Redis: {name: ZRANGEBYSCORE, text: ZRANGEBYSCORE reminders 0 10, arguments: [!bytes 'reminders', [48], [49, 48]], keys: [[ZRANGEBYSCORE, !bytes 'reminders']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: ann bob}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &2 {slot: A, statement: &15 {Redis: {name: ZREM, text: ZREM reminders ann, arguments: [!bytes 'reminders', !bytes 'ann'], keys: [[ZREM, !bytes 'reminders']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      - &3 {slot: A, statement: &16 {Redis: {name: HINCRBY, text: HINCRBY reminded ann 1, arguments: [!bytes 'reminded', !bytes 'ann', [49]], keys: [[HINCRBY, !bytes 'reminded']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      - &4 {slot: A, statement: &17 {Redis: {name: ZREM, text: ZREM reminders bob, arguments: [!bytes 'reminders', !bytes 'bob'], keys: [[ZREM, !bytes 'reminders']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      - &5 {slot: A, statement: &18 {Redis: {name: HINCRBY, text: HINCRBY reminded bob 1, arguments: [!bytes 'reminded', !bytes 'bob', [49]], keys: [[HINCRBY, !bytes 'reminded']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      events: []
      trace:
      - [{id: &7 {actor: A, label: 4216425605, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0]
      - [{id: &8 {actor: A, label: 2851465299, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1]
      - [{id: &9 {actor: A, label: 972559, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 2]
      - [{id: &10 {actor: A, label: 2851465299, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: true}, 3]
      - [{id: &11 {actor: A, label: 972559, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: true}, 4]
      reached: 0
      exchanges: [&12 {slot: A, request: POST /batch_due, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "[\"ann\",\"bob\"]"}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: []
        calls: []
        violation: null
        keys: []
        key_changes: &14 [{key: [0, !bytes 'reminded'], old: null, new: {ann: "1", bob: "1"}, has_ttl: false}, {key: [0, !bytes 'reminders'], old: {ann: "1", bob: "2", eve: "99"}, new: {eve: "99"}, has_ttl: false}]
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - operations: [[POST /batch_due, POST /batch_due], false]
    progress: {coverage: {run: [4, 4], missed: [0, 0], pending: [0, 4]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &38
        - *1
        - *2
        - *3
        - *4
        - *5
        - {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: ""}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 5}, {Ended: B}]
        trace:
        - &22 [{id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &32 [{id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &33 [{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &39 [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: &19 {actor: B, label: 4216425605, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &40 [*12, {slot: B, request: POST /batch_due, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [91, 93]}]
        endings: &20 {A: &13 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *13}
        logs: {}
        state:
          clock: {start: 1798775236.7001398, length: 0.08579301834106445}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: *14
          expired_keys: []
          ports: &21 [14621, 17051, 23335, 26231, 34287, 34583, 34841, 34945, 36589, 36861, 37649, 37827, 38957, 39733, 40363, 41909, 42697, 43941, 43953, 43993, 44945, 46119]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: ann bob}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *15, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *16, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *17, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *18, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: ""}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 5}, {Ended: A}]
        trace:
        - [{id: *19, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: &23 {actor: B, label: 2851465299, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &24 {actor: B, label: 972559, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &25 {actor: B, label: 2851465299, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &26 {actor: B, label: 972559, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: *7, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: [&28 {slot: B, request: POST /batch_due, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "[\"ann\",\"bob\"]"}, &27 {slot: A, request: POST /batch_due, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [91, 93]}]
        endings: *20
        logs: {}
        state:
          clock: {start: 1798775236.8090065, length: 0.06048274040222168}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: *14
          expired_keys: []
          ports: *21
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*8], swaps_workers: false}
            fault: null
            steps:
            - *1
            - {slot: A, statement: *15, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: ann bob}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *15, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *16, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - &30 {slot: B, statement: *17, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - &31 {slot: B, statement: *18, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - &29 {slot: A, statement: *17, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 1}, {Answered: 7}, {Ended: A}]
            trace:
            - *22
            - [&34 {id: *19, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&35 {id: *23, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&36 {id: *24, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *25, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *26, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *8, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&37 {id: *10, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: [*27, *28]
            endings: *20
            logs: {}
            state:
              clock: {start: 1798775236.9084182, length: 0.07401561737060547}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *14
              expired_keys: []
              ports: *21
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*10], swaps_workers: false}
            fault: null
            steps:
            - *1
            - *2
            - *3
            - *29
            - {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: bob}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *30
            - *31
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 3}, {Ended: A}]
            trace:
            - *22
            - *32
            - *33
            - [*34, 4]
            - [*35, 5]
            - [*36, 6]
            - [*37, 3]
            reached: 1
            exchanges: [{slot: A, request: POST /batch_due, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "[\"ann\"]"}, {slot: B, request: POST /batch_due, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "[\"bob\"]"}]
            endings: *20
            logs: {}
            state:
              clock: {start: 1798775237.088767, length: 0.06897354125976562}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *14
              expired_keys: []
              ports: *21
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 3
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*11], swaps_workers: false}
            fault: null
            steps: *38
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {Answered: 5}, {Ended: B}, {Answered: 4}, {Ended: A}]
            trace:
            - *22
            - *32
            - *33
            - *39
            - [*34, 5]
            - [{id: *11, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            reached: 1
            exchanges: *40
            endings: *20
            logs: {}
            state:
              clock: {start: 1798775237.6719587, length: 0.08832383155822754}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *14
              expired_keys: []
              ports: *21
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 4
    follow_ups: []
  unchecked: []
  independent: []
  aborted: null
