Checked:
  testbed: {versions: [Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, bottleneck: null, refusals: null}
  catalog: {tables: [], indirect: [], routines: [], committing: [], compound: [], notifying: [], triggered: [], deferred: {}, unique: {}, cascading: [], neighbours: {}, is_mutable: false}
  recording: null
  requests: []
  pairs:
  - operations: [null, false]
    progress: {coverage: {run: [2, 0], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &9 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &10
        - {slot: A, statement: &1 {Redis: {name: EVAL, text: "EVAL if tonumber(redis.c\u2026 1 stock", arguments: [!bytes "\n        if tonumber(redis.call('GET', KEYS[1])) < 1 then return 0 end\n        redis.call('DECR', KEYS[1])\n        return 1", [49], !bytes 'stock'], keys: [[EVAL, !bytes 'stock']], script_hash: "0d27c3c6d800a116cd29c0d535f797b47c56272f", parts: [d69bcdbf24b06138]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: &2 {Call: {name: POST /charges, text: 'stub: POST /charges cents=5'}}, preamble: [], session: null, stage: Delivered, reply: {Value: "200"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
        events: &11 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Ended: B}]
        trace: &12 [&16 [{id: &4 {actor: A, label: 1353397810, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &15 {actor: A, label: 170316773, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &3 {actor: B, label: 1353397810, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: &13 [{slot: A, request: POST /charge/fixed, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'true'}, {slot: B, request: POST /charge/fixed, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'false'}]
        endings: &14 {A: &6 {has_succeeded: true, exit: {Code: 0}, stdout: 'true', stderr: ""}, B: &5 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
        logs: {}
        state:
          clock: {start: 1798829960.5333803, length: 0.17656803131103516}
          changes: []
          calls: [{channel: Http, name: POST /charges, content: {cents: "5"}, query: "", idempotency_key: null, response: [200, "{\"id\":\"stub_83cd56aabbca87133569a4b9\",\"status\":\"succeeded\"}"]}]
          violation: null
          keys: []
          key_changes: &7 [{key: [0, !bytes 'stock'], old: "1", new: "0", has_ttl: false}]
          expired_keys: []
          ports: &8 [16442, 16856, 23970, 24110, 33865, 34379, 34571, 34897, 36559, 36989, 37513, 39701, 39925, 40699, 41169, 41951, 42645, 43221, 43687, 43805, 44739, 46249]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &18
        - {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [], session: null, stage: Delivered, reply: {Value: "200"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Ended: A}]
        trace: [&19 [{id: *3, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &17 {actor: B, label: 170316773, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: *4, position: 1, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: &20 [{slot: B, request: POST /charge/fixed, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'true'}, {slot: A, request: POST /charge/fixed, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'false'}]
        endings: &21 {A: *5, B: *6}
        logs: {}
        state:
          clock: {start: 1798829960.7173755, length: 0.1477968692779541}
          changes: []
          calls: [{channel: Http, name: POST /charges, content: {cents: "5"}, query: "", idempotency_key: null, response: [200, "{\"id\":\"stub_c0d60b8ec829f06913672593\",\"status\":\"succeeded\"}"]}]
          violation: null
          keys: []
          key_changes: *7
          expired_keys: []
          ports: *8
          delay_queues: []
          has_unread_keys: false
      - plan: *9
        fault: null
        steps: *10
        events: *11
        trace: *12
        reached: 0
        exchanges: *13
        endings: *14
        logs: {}
        state:
          clock: {start: 1798829960.8862805, length: 0.13318872451782227}
          changes: []
          calls: [{channel: Http, name: POST /charges, content: {cents: "5"}, query: "", idempotency_key: null, response: [200, "{\"id\":\"stub_9f66b866708256a3a6269874\",\"status\":\"succeeded\"}"]}]
          violation: null
          keys: []
          key_changes: *7
          expired_keys: []
          ports: *8
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*15], swaps_workers: false}
            fault: null
            steps: *10
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace: [*16, [{id: *3, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *15, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: *13
            endings: *14
            logs: {}
            state:
              clock: {start: 1798829961.0437996, length: 0.16929030418395996}
              changes: []
              calls: [{channel: Http, name: POST /charges, content: {cents: "5"}, query: "", idempotency_key: null, response: [200, "{\"id\":\"stub_d5b4380b3a60773dcd66f6c6\",\"status\":\"succeeded\"}"]}]
              violation: null
              keys: []
              key_changes: *7
              expired_keys: []
              ports: *8
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*17], swaps_workers: false}
            fault: null
            steps: *18
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Ended: A}, {Answered: 1}, {Ended: B}]
            trace: [*19, [{id: *4, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *17, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: *20
            endings: *21
            logs: {}
            state:
              clock: {start: 1798829961.2308822, length: 0.3477909564971924}
              changes: []
              calls: [{channel: Http, name: POST /charges, content: {cents: "5"}, query: "", idempotency_key: null, response: [200, "{\"id\":\"stub_715be9b68e6b3678777ca643\",\"status\":\"succeeded\"}"]}]
              violation: null
              keys: []
              key_changes: *7
              expired_keys: []
              ports: *8
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: []
  unchecked: []
  independent: []
  aborted: null
