Checked:
  testbed: {versions: [Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, bottleneck: null, refusals: null}
  catalog: {tables: [], indirect: [], routines: [], committing: [], compound: [], notifying: [], triggered: [], deferred: {}, unique: {}, cascading: [], neighbours: {}, is_mutable: false}
  recording: {requests: 1, writing: 1, merged: 0, filtered: 0, checked: [POST /idempotent_payment], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/idempotent_payment"
    headers: [[host, !bytes "127.0.0.1:16597"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: &18 {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps: &19
      - &1 {slot: A, statement: &4 {Redis: {name: SET, text: 'SET payment:1 pending NX EX 600', arguments: [!bytes 'payment:1', !bytes 'pending', [78, 88], [69, 88], !bytes "600"], keys: [[SET, !bytes 'payment:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      - &2 {slot: A, statement: &11 {Redis: {name: INCRBY, text: INCRBY balance 5, arguments: [!bytes 'balance', [53]], keys: [[INCRBY, !bytes 'balance']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "5"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      - &3 {slot: A, statement: &12 {Redis: {name: SET, text: 'SET payment:1 {"balance": 5} EX 600', arguments: [!bytes 'payment:1', !bytes "{\"balance\": 5}", [69, 88], !bytes "600"], keys: [[SET, !bytes 'payment:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      events: []
      trace: &20 [[{id: &5 {actor: A, label: 3298351740, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: &6 {actor: A, label: 1511830889, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: &7 {actor: A, label: 3298351740, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
      reached: 0
      exchanges: &21 [&8 {slot: A, request: POST /idempotent_payment, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"balance\":5}"}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: []
        calls: []
        violation: null
        keys: []
        key_changes: &10 [{key: [0, !bytes 'balance'], old: null, new: "5", has_ttl: false}, {key: [0, !bytes 'payment:1'], old: null, new: "{\"balance\": 5}", has_ttl: true}]
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - operations: [[POST /idempotent_payment, POST /idempotent_payment], false]
    progress: {coverage: {run: [2, 2], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - *1
        - *2
        - *3
        - &22 {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
        - &25 {slot: B, statement: &13 {Redis: {name: GET, text: 'GET payment:1', arguments: [!bytes 'payment:1'], keys: [[GET, !bytes 'payment:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "{\"balance\": 5}"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Ended: B}]
        trace:
        - &23 [{id: *5, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *6, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &14 {actor: B, label: 3298351740, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: &24 {actor: B, label: 1452161960, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        reached: 0
        exchanges: &27 [*8, &15 {slot: B, request: POST /idempotent_payment, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"balance\":5}"}]
        endings: &16 {A: &9 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *9}
        logs: {}
        state:
          clock: {start: 1798775106.028971, length: 0.3874318599700928}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: *10
          expired_keys: []
          ports: &17 [16229, 22396, 26120, 26698, 33131, 35471, 37089, 37513, 37663, 37889, 38345, 40105, 41047, 42139, 42543, 42973, 43111, 43135, 43141, 44551, 44983, 46655]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *11, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "5"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *12, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *13, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "{\"balance\": 5}"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Ended: A}]
        trace:
        - [{id: *14, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: {actor: B, label: 1511830889, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: {actor: B, label: 3298351740, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *5, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: {actor: A, label: 1452161960, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        reached: 0
        exchanges: [*15, *8]
        endings: *16
        logs: {}
        state:
          clock: {start: 1798775106.617906, length: 0.2669639587402344}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: *10
          expired_keys: []
          ports: *17
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *18
          fault: null
          steps: *19
          events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}]
          trace: *20
          reached: 0
          exchanges: *21
          endings: {A: *9}
          logs: {}
          state:
            clock: {start: 1798775107.584067, length: 0.22036051750183105}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *10
            expired_keys: []
            ports: *17
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*6], swaps_workers: false}
            fault: null
            steps:
            - *1
            - *2
            - *22
            - {slot: B, statement: *13, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: pending}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *3
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Answered: 4}, {Ended: A}]
            trace:
            - *23
            - &26 [{id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *24, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *6, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *7, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            reached: 1
            exchanges: [*8, {slot: B, request: POST /idempotent_payment, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"detail\":\"Conflict\"}"}]
            endings: {A: *9, B: {has_succeeded: false, exit: null, stdout: "", stderr: ""}}
            logs: {}
            state:
              clock: {start: 1798775107.000199, length: 0.3402388095855713}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *10
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*6, *24], swaps_workers: false}
            fault: null
            steps:
            - *1
            - *2
            - *22
            - *25
            - *3
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Answered: 4}, {Ended: A}, {Answered: 3}, {Ended: B}]
            trace:
            - *23
            - *26
            - [{id: *6, position: 0, pauses_before: 2, is_uncontended: false}, 1]
            - [{id: *7, position: 0, pauses_before: 2, is_uncontended: false}, 4]
            - [{id: *24, position: 1, pauses_before: 2, is_uncontended: true}, 3]
            reached: 2
            exchanges: *27
            endings: *16
            logs: {}
            state:
              clock: {start: 1798775108.288071, length: 0.17668986320495605}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *10
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 2
    follow_ups: []
  unchecked: []
  independent: []
  aborted: null
