Checked:
  testbed: {versions: [Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, bottleneck: null, refusals: null}
  catalog: {tables: [], indirect: [], routines: [], committing: [], compound: [], notifying: [], triggered: [], deferred: {}, unique: {}, cascading: [], neighbours: {}, is_mutable: false}
  recording: {requests: 1, writing: 1, merged: 0, filtered: 0, checked: [POST /order], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/order"
    headers: [[host, !bytes "127.0.0.1:27333"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps:
      - &1 {slot: A, statement: &2 {Redis: {name: DECRBY, text: DECRBY stock 1, arguments: [!bytes 'stock', [49]], keys: [[DECRBY, !bytes 'stock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "4"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      - {slot: A, statement: {Redis: {name: HSET, text: "HSET order:cdbfc237-e58b\u2026 left 4", arguments: [!bytes 'order:cdbfc237-e58b-45fa-82a0-04d1ac210a74', !bytes 'left', [52]], keys: [[HSET, !bytes 'order:cdbfc237-e58b-45fa-82a0-04d1ac210a74']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      - {slot: A, statement: {Redis: {name: RPUSH, text: "RPUSH orders order:cdbfc237-e58b\u2026", arguments: [!bytes 'orders', !bytes 'order:cdbfc237-e58b-45fa-82a0-04d1ac210a74'], keys: [[RPUSH, !bytes 'orders']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      events: []
      trace: [[{id: &3 {actor: A, label: 856301123, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: &4 {actor: A, label: 3320693318, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: &5 {actor: A, label: 2298597769, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
      reached: 0
      exchanges: [&6 {slot: A, request: POST /order, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: []
        calls: []
        violation: null
        keys: []
        key_changes: [{key: [0, !bytes 'order:cdbfc237-e58b-45fa-82a0-04d1ac210a74'], old: null, new: {left: "4"}, has_ttl: false}, {key: [0, !bytes 'orders'], old: null, new: ['order:cdbfc237-e58b-45fa-82a0-04d1ac210a74'], has_ttl: false}, {key: [0, !bytes 'stock'], old: "5", new: "4", has_ttl: false}]
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - operations: [[POST /order, POST /order], false]
    progress: {coverage: {run: [2, 4], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - *1
        - {slot: A, statement: {Redis: {name: HSET, text: "HSET order:15261a30-0f7d\u2026 left 4", arguments: [!bytes 'order:15261a30-0f7d-4a2a-92e4-cf92d6cd2302', !bytes 'left', [52]], keys: [[HSET, !bytes 'order:15261a30-0f7d-4a2a-92e4-cf92d6cd2302']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: RPUSH, text: "RPUSH orders order:15261a30-0f7d\u2026", arguments: [!bytes 'orders', !bytes 'order:15261a30-0f7d-4a2a-92e4-cf92d6cd2302'], keys: [[RPUSH, !bytes 'orders']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &25 {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "3"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: HSET, text: "HSET order:ed33617e-1117\u2026 left 3", arguments: [!bytes 'order:ed33617e-1117-41ff-be78-5e2fe0aa9250', !bytes 'left', [51]], keys: [[HSET, !bytes 'order:ed33617e-1117-41ff-be78-5e2fe0aa9250']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: RPUSH, text: "RPUSH orders order:ed33617e-1117\u2026", arguments: [!bytes 'orders', !bytes 'order:ed33617e-1117-41ff-be78-5e2fe0aa9250'], keys: [[RPUSH, !bytes 'orders']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace:
        - &26 [{id: *3, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *4, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *5, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &8 {actor: B, label: 856301123, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: &9 {actor: B, label: 3320693318, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - [{id: &10 {actor: B, label: 2298597769, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &27 [*6, &11 {slot: B, request: POST /order, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &12 {A: &7 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *7}
        logs: {}
        state:
          clock: {start: 1798743912.1732285, length: 0.03418087959289551}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: [{key: [0, !bytes 'order:15261a30-0f7d-4a2a-92e4-cf92d6cd2302'], old: null, new: {left: "4"}, has_ttl: false}, {key: [0, !bytes 'order:ed33617e-1117-41ff-be78-5e2fe0aa9250'], old: null, new: {left: "3"}, has_ttl: false}, {key: [0, !bytes 'orders'], old: null, new: ['order:15261a30-0f7d-4a2a-92e4-cf92d6cd2302', 'order:ed33617e-1117-41ff-be78-5e2fe0aa9250'], has_ttl: false}, &13 {key: [0, !bytes 'stock'], old: "5", new: "3", has_ttl: false}]
          expired_keys: []
          ports: &14 [13207, 14719, 28144, 29728, 33313, 33535, 34441, 34883, 36029, 36611, 37061, 37777, 38007, 39563, 39593, 40067, 40107, 40977, 41733, 43795, 45875, 46703]
          delay_queues: []
          has_unread_keys: false
      - plan: &15 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &16 {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "4"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: HSET, text: "HSET order:821811f7-38a2\u2026 left 4", arguments: [!bytes 'order:821811f7-38a2-4d93-9854-d0e3768a8aae', !bytes 'left', [52]], keys: [[HSET, !bytes 'order:821811f7-38a2-4d93-9854-d0e3768a8aae']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: RPUSH, text: "RPUSH orders order:821811f7-38a2\u2026", arguments: [!bytes 'orders', !bytes 'order:821811f7-38a2-4d93-9854-d0e3768a8aae'], keys: [[RPUSH, !bytes 'orders']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &17 {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "3"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: HSET, text: "HSET order:f581015f-5637\u2026 left 3", arguments: [!bytes 'order:f581015f-5637-4de8-8ca4-ce5449645f8d', !bytes 'left', [51]], keys: [[HSET, !bytes 'order:f581015f-5637-4de8-8ca4-ce5449645f8d']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: RPUSH, text: "RPUSH orders order:f581015f-5637\u2026", arguments: [!bytes 'orders', !bytes 'order:f581015f-5637-4de8-8ca4-ce5449645f8d'], keys: [[RPUSH, !bytes 'orders']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &18 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace:
        - &19 [{id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &20 [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &21 [{id: *3, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - &22 [{id: *4, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &23 [{id: *5, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &24 [*11, *6]
        endings: *12
        logs: {}
        state:
          clock: {start: 1798743912.2314715, length: 0.028119564056396484}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: [{key: [0, !bytes 'order:821811f7-38a2-4d93-9854-d0e3768a8aae'], old: null, new: {left: "4"}, has_ttl: false}, {key: [0, !bytes 'order:f581015f-5637-4de8-8ca4-ce5449645f8d'], old: null, new: {left: "3"}, has_ttl: false}, {key: [0, !bytes 'orders'], old: null, new: ['order:821811f7-38a2-4d93-9854-d0e3768a8aae', 'order:f581015f-5637-4de8-8ca4-ce5449645f8d'], has_ttl: false}, *13]
          expired_keys: []
          ports: *14
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *15
          fault: null
          steps:
          - *16
          - {slot: B, statement: {Redis: {name: HSET, text: "HSET order:713e1588-1c14\u2026 left 4", arguments: [!bytes 'order:713e1588-1c14-4e53-bcfd-4d54c801b492', !bytes 'left', [52]], keys: [[HSET, !bytes 'order:713e1588-1c14-4e53-bcfd-4d54c801b492']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Redis: {name: RPUSH, text: "RPUSH orders order:713e1588-1c14\u2026", arguments: [!bytes 'orders', !bytes 'order:713e1588-1c14-4e53-bcfd-4d54c801b492'], keys: [[RPUSH, !bytes 'orders']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *17
          - {slot: A, statement: {Redis: {name: HSET, text: "HSET order:05792cc1-f60c\u2026 left 3", arguments: [!bytes 'order:05792cc1-f60c-4a25-8414-791d94b85266', !bytes 'left', [51]], keys: [[HSET, !bytes 'order:05792cc1-f60c-4a25-8414-791d94b85266']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Redis: {name: RPUSH, text: "RPUSH orders order:05792cc1-f60c\u2026", arguments: [!bytes 'orders', !bytes 'order:05792cc1-f60c-4a25-8414-791d94b85266'], keys: [[RPUSH, !bytes 'orders']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: *18
          trace:
          - *19
          - [{id: {actor: B, label: 4116251025, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
          - *20
          - *21
          - *22
          - *23
          reached: 0
          exchanges: *24
          endings: *12
          logs: {}
          state:
            clock: {start: 1798743912.3217497, length: 0.03504538536071777}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: [{key: [0, !bytes 'order:05792cc1-f60c-4a25-8414-791d94b85266'], old: null, new: {left: "3"}, has_ttl: false}, {key: [0, !bytes 'order:713e1588-1c14-4e53-bcfd-4d54c801b492'], old: null, new: {left: "4"}, has_ttl: false}, {key: [0, !bytes 'orders'], old: null, new: ['order:713e1588-1c14-4e53-bcfd-4d54c801b492', 'order:05792cc1-f60c-4a25-8414-791d94b85266'], has_ttl: false}, *13]
            expired_keys: []
            ports: *14
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*4], swaps_workers: false}
            fault: null
            steps:
            - *1
            - {slot: A, statement: {Redis: {name: HSET, text: "HSET order:935891ce-43a7\u2026 left 4", arguments: [!bytes 'order:935891ce-43a7-4418-a863-6bf4ca0fa9fd', !bytes 'left', [52]], keys: [[HSET, !bytes 'order:935891ce-43a7-4418-a863-6bf4ca0fa9fd']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *25
            - {slot: B, statement: {Redis: {name: HSET, text: "HSET order:3f7b43e2-0473\u2026 left 3", arguments: [!bytes 'order:3f7b43e2-0473-4399-8771-6e5f294d91aa', !bytes 'left', [51]], keys: [[HSET, !bytes 'order:3f7b43e2-0473-4399-8771-6e5f294d91aa']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: RPUSH, text: "RPUSH orders order:3f7b43e2-0473\u2026", arguments: [!bytes 'orders', !bytes 'order:3f7b43e2-0473-4399-8771-6e5f294d91aa'], keys: [[RPUSH, !bytes 'orders']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: RPUSH, text: "RPUSH orders order:935891ce-43a7\u2026", arguments: [!bytes 'orders', !bytes 'order:935891ce-43a7-4418-a863-6bf4ca0fa9fd'], keys: [[RPUSH, !bytes 'orders']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 1}, {Answered: 5}, {Ended: A}]
            trace:
            - *26
            - [{id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *4, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *5, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: *27
            endings: *12
            logs: {}
            state:
              clock: {start: 1798743912.2890499, length: 0.01708197593688965}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: [{key: [0, !bytes 'order:3f7b43e2-0473-4399-8771-6e5f294d91aa'], old: null, new: {left: "3"}, has_ttl: false}, {key: [0, !bytes 'order:935891ce-43a7-4418-a863-6bf4ca0fa9fd'], old: null, new: {left: "4"}, has_ttl: false}, {key: [0, !bytes 'orders'], old: null, new: ['order:3f7b43e2-0473-4399-8771-6e5f294d91aa', 'order:935891ce-43a7-4418-a863-6bf4ca0fa9fd'], has_ttl: false}, *13]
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
