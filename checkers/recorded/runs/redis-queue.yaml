Checked:
  testbed: {versions: [Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, bottleneck: null, refusals: null}
  catalog: {tables: [], indirect: [], routines: [], committing: [], compound: [], notifying: [], triggered: [], deferred: {}, unique: {}, cascading: [], neighbours: {}, is_mutable: false}
  recording: {requests: 1, writing: 1, merged: 0, filtered: 0, checked: [POST /enqueue], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/enqueue"
    headers: [[host, !bytes "127.0.0.1:26095"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps: [&1 {slot: A, statement: &2 {Redis: {name: LPUSH, text: 'LPUSH queue:default buy', arguments: [!bytes 'queue:default', !bytes 'buy'], keys: [[LPUSH, !bytes 'queue:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}]
      events: []
      trace: [[{id: &5 {actor: A, label: 2127541802, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0]]
      reached: 0
      exchanges: [&6 {slot: A, request: POST /enqueue, status: 202, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: []
        calls: []
        violation: null
        keys: []
        key_changes: [&8 {key: [0, !bytes 'queue:done:28567'], old: null, new: "1", has_ttl: false}, {key: [0, !bytes 'stock'], old: "5", new: "4", has_ttl: false}]
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - operations: [[POST /enqueue, POST /enqueue], false]
    progress: {coverage: {run: [4, 2], missed: [0, 0], pending: [0, 9]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: {order: [A, Worker, Worker, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - *1
        - &9 {slot: Worker1, statement: &3 {Redis: {name: DECRBY, text: DECRBY stock 1, arguments: [!bytes 'stock', [49]], keys: [[DECRBY, !bytes 'stock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "4"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &10 {slot: Worker1, statement: &24 {Redis: {name: INCRBY, text: 'INCRBY queue:done:28567 1', arguments: [!bytes 'queue:done:28567', [49]], keys: [[INCRBY, !bytes 'queue:done:28567']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &11 {slot: Worker1, statement: &4 {Redis: {name: BRPOP, text: 'BRPOP queue:default 0', arguments: [!bytes 'queue:default', [48]], keys: [[BRPOP, !bytes 'queue:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &12 {slot: Worker2, statement: *3, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "3"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &13 {slot: Worker2, statement: {Redis: {name: INCRBY, text: 'INCRBY queue:done:28566 1', arguments: [!bytes 'queue:done:28566', [49]], keys: [[INCRBY, !bytes 'queue:done:28566']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &14 {slot: Worker2, statement: *4, preamble: [], session: {Sql: 4}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Ended: A}, {Answered: 1}, {Answered: 2}, {Answered: 4}, {Ended: B}, {Answered: 5}, {Answered: 6}]
        trace:
        - [{id: *5, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &16 [{id: &25 {actor: Worker, label: 856301123, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: false}, 1]
        - &17 [{id: &26 {actor: Worker, label: 4147344416, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &15 {actor: B, label: 2127541802, occurrence: 0}, position: 3, pauses_before: 0, is_uncontended: false}, 4]
        - &18 [{id: &27 {actor: Worker, label: 856301123, occurrence: 1}, position: 2, pauses_before: 0, is_uncontended: false}, 5]
        - &19 [{id: &28 {actor: Worker, label: 4147344416, occurrence: 1}, position: 2, pauses_before: 0, is_uncontended: false}, 6]
        reached: 0
        exchanges: &29 [*6, &20 {slot: B, request: POST /enqueue, status: 202, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &21 {A: &7 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *7}
        logs: {}
        state:
          clock: {start: 1798743918.575736, length: 1.0467510223388672}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: &22 [{key: [0, !bytes 'queue:done:28566'], old: null, new: "1", has_ttl: false}, *8, {key: [0, !bytes 'stock'], old: "5", new: "3", has_ttl: false}]
          queue_keys: [!bytes 'queue:default']
          expired_keys: []
          ports: &23 [19721, 24592, 26024, 26393, 35247, 35959, 36193, 37293, 38919, 38945, 38953, 40379, 41271, 41393, 41717, 41789, 43433, 44117, 44513, 44851, 46489, 46787]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, Worker, Worker, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *9
        - *10
        - *11
        - {slot: A, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *12
        - *13
        - *14
        events: [{Answered: 0}, {Ended: B}, {Answered: 1}, {Answered: 2}, {Answered: 4}, {Ended: A}, {Answered: 5}, {Answered: 6}]
        trace:
        - [{id: *15, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - *16
        - *17
        - [{id: *5, position: 3, pauses_before: 0, is_uncontended: false}, 4]
        - *18
        - *19
        reached: 0
        exchanges: [*20, *6]
        endings: *21
        logs: {}
        state:
          clock: {start: 1798743919.6550918, length: 1.032073736190796}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: *22
          queue_keys: [!bytes 'queue:default']
          expired_keys: []
          ports: *23
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: {order: [A, Worker, Worker, B], pauses: [*5], swaps_workers: false}
            fault: null
            steps:
            - *1
            - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *3, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "4"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *24, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *4, preamble: [], session: {Sql: 3}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - *12
            - *13
            - *14
            events: [{Paused: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Answered: 0}, {Ended: A}, {Answered: 5}, {Answered: 6}]
            trace:
            - [{id: *15, position: 3, pauses_before: 1, is_uncontended: false}, 1]
            - [{id: *25, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *26, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *5, position: 0, pauses_before: 1, is_uncontended: false}, 0]
            - [{id: *27, position: 2, pauses_before: 1, is_uncontended: false}, 5]
            - [{id: *28, position: 2, pauses_before: 1, is_uncontended: false}, 6]
            reached: 1
            exchanges: *29
            endings: *21
            logs: {}
            state:
              clock: {start: 1798743920.7404587, length: 0.986626148223877}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *22
              queue_keys: [!bytes 'queue:default']
              expired_keys: []
              ports: *23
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
