Checked:
  testbed: {versions: [Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, bottleneck: null, refusals: null}
  catalog: {tables: [], indirect: [], routines: [], committing: [], compound: [], notifying: [], triggered: [], deferred: {}, unique: {}, cascading: [], neighbours: {}, is_mutable: false}
  recording: {requests: 2, writing: 2, merged: 0, filtered: 0, checked: [POST /session_token, POST /upsert_hash], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/session_token"
    headers: [[host, !bytes "127.0.0.1:16363"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], &1 [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: &2 {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps:
      - {slot: A, statement: {Redis: {name: HSET, text: "HSET session:22597ba9830\u2026 user ann", arguments: [!bytes 'session:22597ba9830982cc81c96c3c46173abc', !bytes 'user', !bytes 'ann'], keys: [[HSET, !bytes 'session:22597ba9830982cc81c96c3c46173abc']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      - {slot: A, statement: {Redis: {name: EXPIRE, text: "EXPIRE session:22597ba9830\u2026 600", arguments: [!bytes 'session:22597ba9830982cc81c96c3c46173abc', !bytes "600"], keys: [[EXPIRE, !bytes 'session:22597ba9830982cc81c96c3c46173abc']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      events: []
      trace: [[{id: &15 {actor: A, label: 668554786, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: &16 {actor: A, label: 180847457, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1]]
      reached: 0
      exchanges: [&17 {slot: A, request: POST /session_token, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: true, body: !bytes "{\"user\":\"ann\"}"}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: []
        calls: []
        violation: null
        keys: []
        key_changes: [{key: [0, !bytes 'session:22597ba9830982cc81c96c3c46173abc'], old: null, new: {user: ann}, has_ttl: true}]
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  - method: POST
    uri: "/upsert_hash"
    headers: [[host, !bytes "127.0.0.1:16363"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [cookie, !bytes 'session=22597ba9830982cc81c96c3c46173abc'], [content-length, [51, 52]], *1]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: *2
      fault: null
      steps: [&3 {slot: A, statement: &4 {Redis: {name: HSET, text: 'HSET profile:ann city Oslo plan pro', arguments: [!bytes 'profile:ann', !bytes 'city', !bytes 'Oslo', !bytes 'plan', !bytes 'pro'], keys: [[HSET, !bytes 'profile:ann']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}]
      events: []
      trace: [[{id: &5 {actor: A, label: 3611814650, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0]]
      reached: 0
      exchanges: [&6 {slot: A, request: POST /upsert_hash, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"created\":true}"}]
      endings: {}
      logs: {}
      state: {clock: {start: 0.0, length: 0.0}, changes: [], calls: [], violation: null, keys: [], key_changes: &8 [{key: [0, !bytes 'profile:ann'], old: null, new: {city: Oslo, plan: pro}, has_ttl: false}], expired_keys: [], ports: [], delay_queues: [], has_unread_keys: false}
  pairs:
  - operations: [[POST /upsert_hash, POST /upsert_hash], false]
    progress: {coverage: {run: [1, 0], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &14 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - *3
        - {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Ended: A}, {Answered: 1}, {Ended: B}]
        trace: [[{id: *5, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &9 {actor: B, label: 3611814650, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 1]]
        reached: 0
        exchanges: [*6, {slot: B, request: POST /upsert_hash, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"created\":false}"}]
        endings: &10 {A: &7 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *7}
        logs: {}
        state:
          clock: {start: 1798775333.5939128, length: 0.019598960876464844}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: *8
          expired_keys: []
          ports: &11 [13479, 23666, 24442, 28845, 33767, 35403, 35509, 35735, 36239, 37157, 37793, 38893, 39927, 40119, 40709, 43251, 43809, 43969, 44559, 46727, 46757, 46829]
          delay_queues: []
          has_unread_keys: false
      - plan: &18 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Ended: B}, {Answered: 1}, {Ended: A}]
        trace: [[{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: *5, position: 1, pauses_before: 0, is_uncontended: true}, 1]]
        reached: 0
        exchanges: [&13 {slot: B, request: POST /upsert_hash, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"created\":true}"}, &12 {slot: A, request: POST /upsert_hash, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"created\":false}"}]
        endings: *10
        logs: {}
        state:
          clock: {start: 1798775333.6200297, length: 0.02262115478515625}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: *8
          expired_keys: []
          ports: *11
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*5], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Paused: 0}, {Answered: 1}, {Ended: B}, {Answered: 0}, {Ended: A}]
            trace: [[{id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 1], [{id: *5, position: 0, pauses_before: 1, is_uncontended: true}, 0]]
            reached: 1
            exchanges: [*12, *13]
            endings: *10
            logs: {}
            state:
              clock: {start: 1798775333.655945, length: 0.021878480911254883}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *8
              expired_keys: []
              ports: *11
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: []
  - operations: [[POST /session_token, POST /session_token], false]
    progress: {coverage: {run: [1, 1], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: *14
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: HSET, text: "HSET session:e8e7b16a1b7\u2026 user ann", arguments: [!bytes 'session:e8e7b16a1b7ba4035ba9d4209575da47', !bytes 'user', !bytes 'ann'], keys: [[HSET, !bytes 'session:e8e7b16a1b7ba4035ba9d4209575da47']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EXPIRE, text: "EXPIRE session:e8e7b16a1b7\u2026 600", arguments: [!bytes 'session:e8e7b16a1b7ba4035ba9d4209575da47', !bytes "600"], keys: [[EXPIRE, !bytes 'session:e8e7b16a1b7ba4035ba9d4209575da47']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: HSET, text: "HSET session:9be5ef5365d\u2026 user ann", arguments: [!bytes 'session:9be5ef5365d08aed41d1c2606426cbb7', !bytes 'user', !bytes 'ann'], keys: [[HSET, !bytes 'session:9be5ef5365d08aed41d1c2606426cbb7']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EXPIRE, text: "EXPIRE session:9be5ef5365d\u2026 600", arguments: [!bytes 'session:9be5ef5365d08aed41d1c2606426cbb7', !bytes "600"], keys: [[EXPIRE, !bytes 'session:9be5ef5365d08aed41d1c2606426cbb7']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Ended: B}]
        trace: [&25 [{id: *15, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: *16, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &19 {actor: B, label: 668554786, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: &20 {actor: B, label: 180847457, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &26 [*17, &21 {slot: B, request: POST /session_token, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: true, body: !bytes "{\"user\":\"ann\"}"}]
        endings: *10
        logs: {}
        state:
          clock: {start: 1798775333.6910284, length: 0.02153635025024414}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: [{key: [0, !bytes 'session:9be5ef5365d08aed41d1c2606426cbb7'], old: null, new: {user: ann}, has_ttl: true}, {key: [0, !bytes 'session:e8e7b16a1b7ba4035ba9d4209575da47'], old: null, new: {user: ann}, has_ttl: true}]
          expired_keys: []
          ports: *11
          delay_queues: []
          has_unread_keys: false
      - plan: *18
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: HSET, text: "HSET session:a713c3fc0aa\u2026 user ann", arguments: [!bytes 'session:a713c3fc0aabcc6d719c577983fb81da', !bytes 'user', !bytes 'ann'], keys: [[HSET, !bytes 'session:a713c3fc0aabcc6d719c577983fb81da']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EXPIRE, text: "EXPIRE session:a713c3fc0aa\u2026 600", arguments: [!bytes 'session:a713c3fc0aabcc6d719c577983fb81da', !bytes "600"], keys: [[EXPIRE, !bytes 'session:a713c3fc0aabcc6d719c577983fb81da']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: HSET, text: "HSET session:2c44f2342c8\u2026 user ann", arguments: [!bytes 'session:2c44f2342c852bc380ee194d82a421fa', !bytes 'user', !bytes 'ann'], keys: [[HSET, !bytes 'session:2c44f2342c852bc380ee194d82a421fa']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EXPIRE, text: "EXPIRE session:2c44f2342c8\u2026 600", arguments: [!bytes 'session:2c44f2342c852bc380ee194d82a421fa', !bytes "600"], keys: [[EXPIRE, !bytes 'session:2c44f2342c852bc380ee194d82a421fa']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &22 [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Ended: A}]
        trace: &23 [[{id: *19, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: *20, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: *15, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: *16, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &24 [*21, *17]
        endings: *10
        logs: {}
        state:
          clock: {start: 1798775333.7200859, length: 0.01557612419128418}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: [{key: [0, !bytes 'session:2c44f2342c852bc380ee194d82a421fa'], old: null, new: {user: ann}, has_ttl: true}, {key: [0, !bytes 'session:a713c3fc0aabcc6d719c577983fb81da'], old: null, new: {user: ann}, has_ttl: true}]
          expired_keys: []
          ports: *11
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *18
          fault: null
          steps:
          - {slot: B, statement: {Redis: {name: HSET, text: "HSET session:6a90d73c936\u2026 user ann", arguments: [!bytes 'session:6a90d73c9369e6e554e4366bb39dddaa', !bytes 'user', !bytes 'ann'], keys: [[HSET, !bytes 'session:6a90d73c9369e6e554e4366bb39dddaa']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Redis: {name: EXPIRE, text: "EXPIRE session:6a90d73c936\u2026 600", arguments: [!bytes 'session:6a90d73c9369e6e554e4366bb39dddaa', !bytes "600"], keys: [[EXPIRE, !bytes 'session:6a90d73c9369e6e554e4366bb39dddaa']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Redis: {name: HSET, text: "HSET session:7d298d0b6fd\u2026 user ann", arguments: [!bytes 'session:7d298d0b6fd7cdd95b84bf9626aea8a4', !bytes 'user', !bytes 'ann'], keys: [[HSET, !bytes 'session:7d298d0b6fd7cdd95b84bf9626aea8a4']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Redis: {name: EXPIRE, text: "EXPIRE session:7d298d0b6fd\u2026 600", arguments: [!bytes 'session:7d298d0b6fd7cdd95b84bf9626aea8a4', !bytes "600"], keys: [[EXPIRE, !bytes 'session:7d298d0b6fd7cdd95b84bf9626aea8a4']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: *22
          trace: *23
          reached: 0
          exchanges: *24
          endings: *10
          logs: {}
          state:
            clock: {start: 1798775333.765975, length: 0.012907028198242188}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: [{key: [0, !bytes 'session:6a90d73c9369e6e554e4366bb39dddaa'], old: null, new: {user: ann}, has_ttl: true}, {key: [0, !bytes 'session:7d298d0b6fd7cdd95b84bf9626aea8a4'], old: null, new: {user: ann}, has_ttl: true}]
            expired_keys: []
            ports: *11
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*16], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: HSET, text: "HSET session:8ec7fc19035\u2026 user ann", arguments: [!bytes 'session:8ec7fc190353d7ec3e59ed3dcbec7cc8', !bytes 'user', !bytes 'ann'], keys: [[HSET, !bytes 'session:8ec7fc190353d7ec3e59ed3dcbec7cc8']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: EXPIRE, text: "EXPIRE session:8ec7fc19035\u2026 600", arguments: [!bytes 'session:8ec7fc190353d7ec3e59ed3dcbec7cc8', !bytes "600"], keys: [[EXPIRE, !bytes 'session:8ec7fc190353d7ec3e59ed3dcbec7cc8']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: HSET, text: "HSET session:7c9e7ba504f\u2026 user ann", arguments: [!bytes 'session:7c9e7ba504f156dff865df2360a666f0', !bytes 'user', !bytes 'ann'], keys: [[HSET, !bytes 'session:7c9e7ba504f156dff865df2360a666f0']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: EXPIRE, text: "EXPIRE session:7c9e7ba504f\u2026 600", arguments: [!bytes 'session:7c9e7ba504f156dff865df2360a666f0', !bytes "600"], keys: [[EXPIRE, !bytes 'session:7c9e7ba504f156dff865df2360a666f0']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace: [*25, [{id: *19, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *20, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *16, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: *26
            endings: *10
            logs: {}
            state:
              clock: {start: 1798775333.7445707, length: 0.013362407684326172}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: [{key: [0, !bytes 'session:7c9e7ba504f156dff865df2360a666f0'], old: null, new: {user: ann}, has_ttl: true}, {key: [0, !bytes 'session:8ec7fc190353d7ec3e59ed3dcbec7cc8'], old: null, new: {user: ann}, has_ttl: true}]
              expired_keys: []
              ports: *11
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
