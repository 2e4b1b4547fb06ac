Checked:
  testbed: {versions: [Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, bottleneck: null, refusals: null}
  catalog: {tables: [], indirect: [], routines: [], committing: [], compound: [], notifying: [], triggered: [], deferred: {}, unique: {}, cascading: [], neighbours: {}, is_mutable: false}
  recording: {requests: 1, writing: 1, merged: 0, filtered: 0, checked: [POST /try_lock], left_out: [], expired: [], invalid_pairs: 0, unraced_pairs: [], unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/try_lock"
    headers: [[host, !bytes "127.0.0.1:14055"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: &24 {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps:
      - &1 {slot: A, statement: &4 {Redis: {name: INCRBY, text: INCRBY attempts 1, arguments: [!bytes 'attempts', [49]], keys: [[INCRBY, !bytes 'attempts']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      - {slot: A, statement: {Redis: {name: SET, text: "SET lock 58ea2070908c4c78ae1\u2026 NX EX 60", arguments: [!bytes 'lock', !bytes "58ea2070908c4c78ae18d97b5199e43b", [78, 88], [69, 88], [54, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      - &2 {slot: A, statement: &5 {Redis: {name: GET, text: GET stock, arguments: [!bytes 'stock'], keys: [[GET, !bytes 'stock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "5"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &3 {slot: A, statement: &13 {Redis: {name: SET, text: SET stock 4, arguments: [!bytes 'stock', [52]], keys: [[SET, !bytes 'stock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('GET'\u2026 1 lock 58ea2070908c4c78ae1\u2026", arguments: [!bytes 'if redis.call(''GET'', KEYS[1]) == ARGV[1] then redis.call(''DEL'', KEYS[1]) end', [49], !bytes 'lock', !bytes "58ea2070908c4c78ae18d97b5199e43b"], keys: [[EVAL, !bytes 'lock']], script_hash: fe0ffb8689f6aeb8f0d590b35bb6b89d7a50189e, parts: ["47415e7c919992bc"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      events: []
      trace: &25
      - [{id: &6 {actor: A, label: 3360221889, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0]
      - [{id: &7 {actor: A, label: 3305811913, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1]
      - [{id: &8 {actor: A, label: 548722868, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 2]
      - [{id: &9 {actor: A, label: 3340173816, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 3]
      - [{id: &10 {actor: A, label: 258379193, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 4]
      reached: 0
      exchanges: &26 [&11 {slot: A, request: POST /try_lock, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: []
        calls: []
        violation: null
        keys: []
        key_changes: &27 [{key: [0, !bytes 'attempts'], old: null, new: "1", has_ttl: false}, &33 {key: [0, !bytes 'stock'], old: "5", new: "4", has_ttl: false}]
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - operations: &49 [[POST /try_lock, POST /try_lock], false]
    progress: {coverage: {run: [4, 2], missed: [0, 0], pending: [0, 5]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial: &50
      - plan: &60 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - *1
        - {slot: A, statement: {Redis: {name: SET, text: "SET lock cda2ec2a1c834a2ea96\u2026 NX EX 60", arguments: [!bytes 'lock', !bytes 'cda2ec2a1c834a2ea966ba5c995ac666', [78, 88], [69, 88], [54, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *2
        - *3
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('GET'\u2026 1 lock cda2ec2a1c834a2ea96\u2026", arguments: [!bytes 'if redis.call(''GET'', KEYS[1]) == ARGV[1] then redis.call(''DEL'', KEYS[1]) end', [49], !bytes 'lock', !bytes 'cda2ec2a1c834a2ea966ba5c995ac666'], keys: [[EVAL, !bytes 'lock']], script_hash: fe0ffb8689f6aeb8f0d590b35bb6b89d7a50189e, parts: ["47415e7c919992bc"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &28 {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET lock 45b7764d81da41e09bb\u2026 NX EX 60", arguments: [!bytes 'lock', !bytes "45b7764d81da41e09bb0fff1ac010eb7", [78, 88], [69, 88], [54, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &61 {slot: B, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "4"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &62 {slot: B, statement: &14 {Redis: {name: SET, text: SET stock 3, arguments: [!bytes 'stock', [51]], keys: [[SET, !bytes 'stock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('GET'\u2026 1 lock 45b7764d81da41e09bb\u2026", arguments: [!bytes 'if redis.call(''GET'', KEYS[1]) == ARGV[1] then redis.call(''DEL'', KEYS[1]) end', [49], !bytes 'lock', !bytes "45b7764d81da41e09bb0fff1ac010eb7"], keys: [[EVAL, !bytes 'lock']], script_hash: fe0ffb8689f6aeb8f0d590b35bb6b89d7a50189e, parts: ["47415e7c919992bc"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &63 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}]
        trace: &64
        - &29 [{id: *6, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &30 [{id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &31 [{id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &85 [{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: &15 {actor: B, label: 3360221889, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: &16 {actor: B, label: 3305811913, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: &17 {actor: B, label: 548722868, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: &18 {actor: B, label: 3340173816, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - [{id: &19 {actor: B, label: 258379193, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        reached: 0
        exchanges: &38 [*11, &20 {slot: B, request: POST /try_lock, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &21 {A: &12 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *12}
        logs: {}
        state:
          clock: {start: 1799148204.3031797, length: 0.05934286117553711}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: &22 [&32 {key: [0, !bytes 'attempts'], old: null, new: "2", has_ttl: false}, {key: [0, !bytes 'stock'], old: "5", new: "3", has_ttl: false}]
          expired_keys: []
          ports: &23 [19397, 20169, 25027, 28575, 33297, 34273, 34685, 35045, 35449, 36731, 37313, 37767, 38515, 39361, 40141, 40851, 41185, 42409, 42903, 44049, 45079, 45583]
          delay_queues: []
          has_unread_keys: false
      - plan: &53 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &39 {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET lock 15f7db345c1f45a895a\u2026 NX EX 60", arguments: [!bytes 'lock', !bytes "15f7db345c1f45a895ad69c04509b958", [78, 88], [69, 88], [54, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &40 {slot: B, statement: *5, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "5"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &41 {slot: B, statement: *13, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('GET'\u2026 1 lock 15f7db345c1f45a895a\u2026", arguments: [!bytes 'if redis.call(''GET'', KEYS[1]) == ARGV[1] then redis.call(''DEL'', KEYS[1]) end', [49], !bytes 'lock', !bytes "15f7db345c1f45a895ad69c04509b958"], keys: [[EVAL, !bytes 'lock']], script_hash: fe0ffb8689f6aeb8f0d590b35bb6b89d7a50189e, parts: ["47415e7c919992bc"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &54 {slot: A, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET lock f5a701f23573442e99f\u2026 NX EX 60", arguments: [!bytes 'lock', !bytes 'f5a701f23573442e99f3e21c80c90b66', [78, 88], [69, 88], [54, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &55 {slot: A, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "4"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &56 {slot: A, statement: *14, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('GET'\u2026 1 lock f5a701f23573442e99f\u2026", arguments: [!bytes 'if redis.call(''GET'', KEYS[1]) == ARGV[1] then redis.call(''DEL'', KEYS[1]) end', [49], !bytes 'lock', !bytes 'f5a701f23573442e99f3e21c80c90b66'], keys: [[EVAL, !bytes 'lock']], script_hash: fe0ffb8689f6aeb8f0d590b35bb6b89d7a50189e, parts: ["47415e7c919992bc"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &57 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: A}]
        trace: &58
        - [{id: *15, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *16, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: *17, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *18, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *19, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: *6, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: *7, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: *8, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: *9, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - [{id: *10, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        reached: 0
        exchanges: &59 [*20, *11]
        endings: *21
        logs: {}
        state:
          clock: {start: 1799148204.3810704, length: 0.045798540115356445}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: *22
          expired_keys: []
          ports: *23
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - &51
        Reference:
          plan: *24
          fault: null
          steps:
          - *1
          - {slot: A, statement: {Redis: {name: SET, text: "SET lock b6ddf9c1faeb4b55add\u2026 NX EX 60", arguments: [!bytes 'lock', !bytes 'b6ddf9c1faeb4b55add9526b72203b00', [78, 88], [69, 88], [54, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *2
          - *3
          - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('GET'\u2026 1 lock b6ddf9c1faeb4b55add\u2026", arguments: [!bytes 'if redis.call(''GET'', KEYS[1]) == ARGV[1] then redis.call(''DEL'', KEYS[1]) end', [49], !bytes 'lock', !bytes 'b6ddf9c1faeb4b55add9526b72203b00'], keys: [[EVAL, !bytes 'lock']], script_hash: fe0ffb8689f6aeb8f0d590b35bb6b89d7a50189e, parts: ["47415e7c919992bc"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}]
          trace: *25
          reached: 0
          exchanges: *26
          endings: {A: *12}
          logs: {}
          state:
            clock: {start: 1799148204.5527818, length: 0.005612373352050781}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *27
            expired_keys: []
            ports: *23
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &91 {order: [A, B], pauses: [*9], swaps_workers: false}
            fault: null
            steps:
            - *1
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock 28208aa03ae94411b6c\u2026 NX EX 60", arguments: [!bytes 'lock', !bytes "28208aa03ae94411b6cb12e979c79fe7", [78, 88], [69, 88], [54, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *2
            - *3
            - *28
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock 17554b3c656146ffa7f\u2026 NX EX 60", arguments: [!bytes 'lock', !bytes "17554b3c656146ffa7fffcef1be88f5e", [78, 88], [69, 88], [54, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('GET'\u2026 1 lock 28208aa03ae94411b6c\u2026", arguments: [!bytes 'if redis.call(''GET'', KEYS[1]) == ARGV[1] then redis.call(''DEL'', KEYS[1]) end', [49], !bytes 'lock', !bytes "28208aa03ae94411b6cb12e979c79fe7"], keys: [[EVAL, !bytes 'lock']], script_hash: fe0ffb8689f6aeb8f0d590b35bb6b89d7a50189e, parts: ["47415e7c919992bc"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: &96 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 3}, {Answered: 6}, {Ended: A}]
            trace: &97
            - *29
            - *30
            - *31
            - &92 [&34 {id: *15, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - &93 [&35 {id: *16, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - &94 [&36 {id: *9, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            - &68 [&37 {id: *10, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            reached: 1
            exchanges: &69 [*11, {slot: B, request: POST /try_lock, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
            endings: &70 {A: *12, B: &47 {has_succeeded: false, exit: null, stdout: "", stderr: ""}}
            logs: {}
            state:
              clock: {start: 1799148204.464958, length: 0.08207511901855469}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: &48 [*32, *33]
              expired_keys: []
              ports: *23
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 3
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*7], swaps_workers: false}
            fault: null
            steps:
            - *1
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock 6d604c7dc79b487f9d7\u2026 NX EX 60", arguments: [!bytes 'lock', !bytes "6d604c7dc79b487f9d794f70705d485e", [78, 88], [69, 88], [54, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *28
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock d43e42573ba1451db2e\u2026 NX EX 60", arguments: [!bytes 'lock', !bytes 'd43e42573ba1451db2e801ff3dfe4e59', [78, 88], [69, 88], [54, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - &42 {slot: B, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "5"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &43 {slot: B, statement: *13, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('GET'\u2026 1 lock d43e42573ba1451db2e\u2026", arguments: [!bytes 'if redis.call(''GET'', KEYS[1]) == ARGV[1] then redis.call(''DEL'', KEYS[1]) end', [49], !bytes 'lock', !bytes 'd43e42573ba1451db2e801ff3dfe4e59'], keys: [[EVAL, !bytes 'lock']], script_hash: fe0ffb8689f6aeb8f0d590b35bb6b89d7a50189e, parts: ["47415e7c919992bc"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - &71 {slot: A, statement: *5, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "4"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &72 {slot: A, statement: *14, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('GET'\u2026 1 lock 6d604c7dc79b487f9d7\u2026", arguments: [!bytes 'if redis.call(''GET'', KEYS[1]) == ARGV[1] then redis.call(''DEL'', KEYS[1]) end', [49], !bytes 'lock', !bytes "6d604c7dc79b487f9d794f70705d485e"], keys: [[EVAL, !bytes 'lock']], script_hash: fe0ffb8689f6aeb8f0d590b35bb6b89d7a50189e, parts: ["47415e7c919992bc"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 1}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: A}]
            trace:
            - *29
            - &44 [*34, 2]
            - &45 [*35, 3]
            - &46 [&75 {id: *17, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&76 {id: *18, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&77 {id: *19, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *7, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&67 {id: *8, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            - &79 [*36, 8]
            - &80 [*37, 9]
            reached: 1
            exchanges: *38
            endings: *21
            logs: {}
            state:
              clock: {start: 1799148204.590296, length: 0.010881662368774414}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *22
              expired_keys: []
              ports: *23
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - &52
        Reference:
          plan: {order: [B], pauses: [], swaps_workers: false}
          fault: null
          steps:
          - *39
          - {slot: B, statement: {Redis: {name: SET, text: "SET lock 61811a0b58b04d3b95f\u2026 NX EX 60", arguments: [!bytes 'lock', !bytes "61811a0b58b04d3b95f28cbef70fdcd2", [78, 88], [69, 88], [54, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *40
          - *41
          - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('GET'\u2026 1 lock 61811a0b58b04d3b95f\u2026", arguments: [!bytes 'if redis.call(''GET'', KEYS[1]) == ARGV[1] then redis.call(''DEL'', KEYS[1]) end', [49], !bytes 'lock', !bytes "61811a0b58b04d3b95f28cbef70fdcd2"], keys: [[EVAL, !bytes 'lock']], script_hash: fe0ffb8689f6aeb8f0d590b35bb6b89d7a50189e, parts: ["47415e7c919992bc"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}]
          trace:
          - [{id: *15, position: 0, pauses_before: 0, is_uncontended: true}, 0]
          - [{id: *16, position: 0, pauses_before: 0, is_uncontended: true}, 1]
          - [{id: *17, position: 0, pauses_before: 0, is_uncontended: true}, 2]
          - [{id: *18, position: 0, pauses_before: 0, is_uncontended: true}, 3]
          - [{id: *19, position: 0, pauses_before: 0, is_uncontended: true}, 4]
          reached: 0
          exchanges: [*20]
          endings: {B: *12}
          logs: {}
          state:
            clock: {start: 1799148204.6653101, length: 0.008936643600463867}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *27
            expired_keys: []
            ports: *23
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*7, *18], swaps_workers: false}
            fault: null
            steps:
            - *1
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock cb34b7f39657403dbcf\u2026 NX EX 60", arguments: [!bytes 'lock', !bytes 'cb34b7f39657403dbcfdad936fbaee1b', [78, 88], [69, 88], [54, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *28
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock b34cd5e51bd442c496c\u2026 NX EX 60", arguments: [!bytes 'lock', !bytes 'b34cd5e51bd442c496c931c968321e18', [78, 88], [69, 88], [54, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *42
            - *43
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('GET'\u2026 1 lock b34cd5e51bd442c496c\u2026", arguments: [!bytes 'if redis.call(''GET'', KEYS[1]) == ARGV[1] then redis.call(''DEL'', KEYS[1]) end', [49], !bytes 'lock', !bytes 'b34cd5e51bd442c496c931c968321e18'], keys: [[EVAL, !bytes 'lock']], script_hash: fe0ffb8689f6aeb8f0d590b35bb6b89d7a50189e, parts: ["47415e7c919992bc"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 1}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Ended: B}]
            trace:
            - *29
            - *44
            - *45
            - *46
            - [{id: *7, position: 0, pauses_before: 2, is_uncontended: false}, 1]
            - [&86 {id: *18, position: 1, pauses_before: 2, is_uncontended: true}, 5]
            - [&87 {id: *19, position: 1, pauses_before: 2, is_uncontended: true}, 6]
            reached: 2
            exchanges: [{slot: A, request: POST /try_lock, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, *20]
            endings: {A: *47, B: *12}
            logs: {}
            state:
              clock: {start: 1799148204.6456692, length: 0.013849258422851562}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *48
              expired_keys: []
              ports: *23
              delay_queues: []
              has_unread_keys: false
          number: 6
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: []
    locks:
    - operations: *49
      baseline:
        serial: *50
        order_varies: false
        entries:
        - *51
        - *52
        - Reference:
            plan: *53
            fault: null
            steps:
            - *39
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock cee3288c31db409893c\u2026 NX EX 60", arguments: [!bytes 'lock', !bytes 'cee3288c31db409893ca1fadd707d1b3', [78, 88], [69, 88], [54, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *40
            - *41
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('GET'\u2026 1 lock cee3288c31db409893c\u2026", arguments: [!bytes 'if redis.call(''GET'', KEYS[1]) == ARGV[1] then redis.call(''DEL'', KEYS[1]) end', [49], !bytes 'lock', !bytes 'cee3288c31db409893ca1fadd707d1b3'], keys: [[EVAL, !bytes 'lock']], script_hash: fe0ffb8689f6aeb8f0d590b35bb6b89d7a50189e, parts: ["47415e7c919992bc"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *54
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock 42a8682af0cf40acbd4\u2026 NX EX 60", arguments: [!bytes 'lock', !bytes "42a8682af0cf40acbd4b9399e9b9ca78", [78, 88], [69, 88], [54, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *55
            - *56
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('GET'\u2026 1 lock 42a8682af0cf40acbd4\u2026", arguments: [!bytes 'if redis.call(''GET'', KEYS[1]) == ARGV[1] then redis.call(''DEL'', KEYS[1]) end', [49], !bytes 'lock', !bytes "42a8682af0cf40acbd4b9399e9b9ca78"], keys: [[EVAL, !bytes 'lock']], script_hash: fe0ffb8689f6aeb8f0d590b35bb6b89d7a50189e, parts: ["47415e7c919992bc"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: *57
            trace: *58
            reached: 0
            exchanges: *59
            endings: *21
            logs: {}
            state:
              clock: {start: 1799148204.8503416, length: 0.012853384017944336}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *22
              expired_keys: []
              ports: *23
              delay_queues: []
              has_unread_keys: false
        - Reference:
            plan: *60
            fault: null
            steps:
            - *1
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock 1d96494922a44be795e\u2026 NX EX 60", arguments: [!bytes 'lock', !bytes "1d96494922a44be795e3588c6c40375f", [78, 88], [69, 88], [54, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *2
            - *3
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('GET'\u2026 1 lock 1d96494922a44be795e\u2026", arguments: [!bytes 'if redis.call(''GET'', KEYS[1]) == ARGV[1] then redis.call(''DEL'', KEYS[1]) end', [49], !bytes 'lock', !bytes "1d96494922a44be795e3588c6c40375f"], keys: [[EVAL, !bytes 'lock']], script_hash: fe0ffb8689f6aeb8f0d590b35bb6b89d7a50189e, parts: ["47415e7c919992bc"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *28
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock 1e58d14cead9422a8db\u2026 NX EX 60", arguments: [!bytes 'lock', !bytes "1e58d14cead9422a8dbbbc701ac3179a", [78, 88], [69, 88], [54, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *61
            - *62
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('GET'\u2026 1 lock 1e58d14cead9422a8db\u2026", arguments: [!bytes 'if redis.call(''GET'', KEYS[1]) == ARGV[1] then redis.call(''DEL'', KEYS[1]) end', [49], !bytes 'lock', !bytes "1e58d14cead9422a8dbbbc701ac3179a"], keys: [[EVAL, !bytes 'lock']], script_hash: fe0ffb8689f6aeb8f0d590b35bb6b89d7a50189e, parts: ["47415e7c919992bc"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: *63
            trace: *64
            reached: 0
            exchanges: *38
            endings: *21
            logs: {}
            state:
              clock: {start: 1799148204.871433, length: 0.015601396560668945}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *22
              expired_keys: []
              ports: *23
              delay_queues: []
              has_unread_keys: false
        - Reference:
            plan: *60
            fault: null
            steps:
            - *1
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock 65f22e186f4c448a976\u2026 NX EX 60", arguments: [!bytes 'lock', !bytes "65f22e186f4c448a97607a7690d84fb1", [78, 88], [69, 88], [54, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *2
            - *3
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('GET'\u2026 1 lock 65f22e186f4c448a976\u2026", arguments: [!bytes 'if redis.call(''GET'', KEYS[1]) == ARGV[1] then redis.call(''DEL'', KEYS[1]) end', [49], !bytes 'lock', !bytes "65f22e186f4c448a97607a7690d84fb1"], keys: [[EVAL, !bytes 'lock']], script_hash: fe0ffb8689f6aeb8f0d590b35bb6b89d7a50189e, parts: ["47415e7c919992bc"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *28
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock 71b4fef78b4d4122b28\u2026 NX EX 60", arguments: [!bytes 'lock', !bytes "71b4fef78b4d4122b28b416d666886fc", [78, 88], [69, 88], [54, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *61
            - *62
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('GET'\u2026 1 lock 71b4fef78b4d4122b28\u2026", arguments: [!bytes 'if redis.call(''GET'', KEYS[1]) == ARGV[1] then redis.call(''DEL'', KEYS[1]) end', [49], !bytes 'lock', !bytes "71b4fef78b4d4122b28b416d666886fc"], keys: [[EVAL, !bytes 'lock']], script_hash: fe0ffb8689f6aeb8f0d590b35bb6b89d7a50189e, parts: ["47415e7c919992bc"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: *63
            trace: *64
            reached: 0
            exchanges: *38
            endings: *21
            logs: {}
            state:
              clock: {start: 1799148205.5248537, length: 0.021628141403198242}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *22
              expired_keys: []
              ports: *23
              delay_queues: []
              has_unread_keys: false
      evidence:
        study:
          holder: A
          keys: [[0, !bytes 'lock']]
          are_known: false
          denied: [0]
          runs:
          - trial: {plan: *60, conditions: &65 {keys: [[0, !bytes 'lock']], expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *60
                fault: null
                steps:
                - *1
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock 792d40428afe4905aed\u2026 NX EX 60", arguments: [!bytes 'lock', !bytes "792d40428afe4905aed4de2b8c01ab8e", [78, 88], [69, 88], [54, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *2
                - *3
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('GET'\u2026 1 lock 792d40428afe4905aed\u2026", arguments: [!bytes 'if redis.call(''GET'', KEYS[1]) == ARGV[1] then redis.call(''DEL'', KEYS[1]) end', [49], !bytes 'lock', !bytes "792d40428afe4905aed4de2b8c01ab8e"], keys: [[EVAL, !bytes 'lock']], script_hash: fe0ffb8689f6aeb8f0d590b35bb6b89d7a50189e, parts: ["47415e7c919992bc"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *28
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock abb01da660194664b1b\u2026 NX EX 60", arguments: [!bytes 'lock', !bytes 'abb01da660194664b1bf196d87c6f255', [78, 88], [69, 88], [54, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *61
                - *62
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('GET'\u2026 1 lock abb01da660194664b1b\u2026", arguments: [!bytes 'if redis.call(''GET'', KEYS[1]) == ARGV[1] then redis.call(''DEL'', KEYS[1]) end', [49], !bytes 'lock', !bytes 'abb01da660194664b1bf196d87c6f255'], keys: [[EVAL, !bytes 'lock']], script_hash: fe0ffb8689f6aeb8f0d590b35bb6b89d7a50189e, parts: ["47415e7c919992bc"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *63
                trace: *64
                reached: 0
                exchanges: *38
                endings: *21
                logs: {}
                state:
                  clock: {start: 1799148204.7035708, length: 0.013740301132202148}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *22
                  expired_keys: []
                  ports: *23
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *65
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 60000}]], &82 [[{Expiring: 60000}], [{Expiring: 60000}]], [[{Expiring: 60000}], [{Expiring: 59999}]], [[{Expiring: 59999}], [Absent]], [[Absent], [Absent]], [[Absent], [{Expiring: 60000}]], &83 [[{Expiring: 59999}], [{Expiring: 59999}]], &95 [[{Expiring: 59999}], [{Expiring: 59998}]], [[{Expiring: 59998}], [Absent]]]
            has_references: false
          - trial: {plan: &66 {order: [A, B], pauses: [*8], swaps_workers: false}, conditions: *65, is_replay: false}
            run:
              Ok:
                plan: *66
                fault: null
                steps:
                - *1
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock 34b6dd71e1174d13a0f\u2026 NX EX 60", arguments: [!bytes 'lock', !bytes "34b6dd71e1174d13a0f18d46cd8fbfb0", [78, 88], [69, 88], [54, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *2
                - *28
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock 3196e6253e454483af1\u2026 NX EX 60", arguments: [!bytes 'lock', !bytes "3196e6253e454483af1ccb26b2007d08", [78, 88], [69, 88], [54, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *3
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('GET'\u2026 1 lock 34b6dd71e1174d13a0f\u2026", arguments: [!bytes 'if redis.call(''GET'', KEYS[1]) == ARGV[1] then redis.call(''DEL'', KEYS[1]) end', [49], !bytes 'lock', !bytes "34b6dd71e1174d13a0f18d46cd8fbfb0"], keys: [[EVAL, !bytes 'lock']], script_hash: fe0ffb8689f6aeb8f0d590b35bb6b89d7a50189e, parts: ["47415e7c919992bc"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 2}, {Answered: 5}, {Answered: 6}, {Ended: A}]
                trace:
                - *29
                - *30
                - &73 [*34, 3]
                - &74 [*35, 4]
                - &78 [*67, 2]
                - [*36, 5]
                - *68
                reached: 1
                exchanges: *69
                endings: *70
                logs: {}
                state:
                  clock: {start: 1799148204.7207682, length: 0.0207369327545166}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *48
                  expired_keys: []
                  ports: *23
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *65
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 60000}]], &88 [[{Expiring: 59997}], [{Expiring: 59997}]], &90 [[{Expiring: 59996}], [{Expiring: 59996}]], [[{Expiring: 59991}], [{Expiring: 59990}]], &98 [[{Expiring: 59989}], [{Expiring: 59989}]], [[{Expiring: 59989}], [Absent]]]
            has_references: false
          - trial: {plan: *66, conditions: &81 {keys: [[0, !bytes 'lock']], expiring: [0], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *66
                fault: null
                steps:
                - *1
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock 57e21e6b53b7474fae2\u2026 NX EX 60", arguments: [!bytes 'lock', !bytes "57e21e6b53b7474fae255637b7431401", [78, 88], [69, 88], [54, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *71
                - *28
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock 1151775afbda4c9d88e\u2026 NX EX 60", arguments: [!bytes 'lock', !bytes "1151775afbda4c9d88edea72e33c1f24", [78, 88], [69, 88], [54, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *42
                - *43
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('GET'\u2026 1 lock 1151775afbda4c9d88e\u2026", arguments: [!bytes 'if redis.call(''GET'', KEYS[1]) == ARGV[1] then redis.call(''DEL'', KEYS[1]) end', [49], !bytes 'lock', !bytes "1151775afbda4c9d88edea72e33c1f24"], keys: [[EVAL, !bytes 'lock']], script_hash: fe0ffb8689f6aeb8f0d590b35bb6b89d7a50189e, parts: ["47415e7c919992bc"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *72
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('GET'\u2026 1 lock 57e21e6b53b7474fae2\u2026", arguments: [!bytes 'if redis.call(''GET'', KEYS[1]) == ARGV[1] then redis.call(''DEL'', KEYS[1]) end', [49], !bytes 'lock', !bytes "57e21e6b53b7474fae255637b7431401"], keys: [[EVAL, !bytes 'lock']], script_hash: fe0ffb8689f6aeb8f0d590b35bb6b89d7a50189e, parts: ["47415e7c919992bc"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {LockExpired: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 2}, {Answered: 8}, {Answered: 9}, {Ended: A}]
                trace:
                - *29
                - *30
                - *73
                - *74
                - [*75, 5]
                - [*76, 6]
                - [*77, 7]
                - *78
                - *79
                - *80
                reached: 1
                exchanges: *38
                endings: *21
                logs: {}
                state:
                  clock: {start: 1799148204.7446136, length: 0.02028512954711914}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *22
                  expired_keys: []
                  ports: *23
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *81
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 60000}]], [[Absent], [Absent]], [[Absent], [{Expiring: 60000}]], *82, *83, [[{Expiring: 59999}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &84 {order: [A, B], pauses: [*10, *17], swaps_workers: false}, conditions: *81, is_replay: false}
            run:
              Ok:
                plan: *84
                fault: null
                steps:
                - *1
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock dac93caa0a5d4ae980b\u2026 NX EX 60", arguments: [!bytes 'lock', !bytes 'dac93caa0a5d4ae980b70f89c67bd47b', [78, 88], [69, 88], [54, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *2
                - *3
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('GET'\u2026 1 lock dac93caa0a5d4ae980b\u2026", arguments: [!bytes 'if redis.call(''GET'', KEYS[1]) == ARGV[1] then redis.call(''DEL'', KEYS[1]) end', [49], !bytes 'lock', !bytes 'dac93caa0a5d4ae980b70f89c67bd47b'], keys: [[EVAL, !bytes 'lock']], script_hash: fe0ffb8689f6aeb8f0d590b35bb6b89d7a50189e, parts: ["47415e7c919992bc"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *28
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock 9b4d5a59b6e5430ba1b\u2026 NX EX 60", arguments: [!bytes 'lock', !bytes "9b4d5a59b6e5430ba1b64e217c68bccd", [78, 88], [69, 88], [54, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *61
                - *62
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('GET'\u2026 1 lock 9b4d5a59b6e5430ba1b\u2026", arguments: [!bytes 'if redis.call(''GET'', KEYS[1]) == ARGV[1] then redis.call(''DEL'', KEYS[1]) end', [49], !bytes 'lock', !bytes "9b4d5a59b6e5430ba1b64e217c68bccd"], keys: [[EVAL, !bytes 'lock']], script_hash: fe0ffb8689f6aeb8f0d590b35bb6b89d7a50189e, parts: ["47415e7c919992bc"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {LockExpired: A}, {Answered: 5}, {Answered: 6}, {Paused: 7}, {Answered: 4}, {Ended: A}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}]
                trace:
                - *29
                - *30
                - *31
                - *85
                - [*34, 5]
                - [*35, 6]
                - [{id: *10, position: 0, pauses_before: 2, is_uncontended: false}, 4]
                - [{id: *17, position: 1, pauses_before: 2, is_uncontended: true}, 7]
                - [*86, 8]
                - [*87, 9]
                reached: 2
                exchanges: *38
                endings: *21
                logs: {}
                state:
                  clock: {start: 1799148204.7692504, length: 0.021295785903930664}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *22
                  expired_keys: []
                  ports: *23
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *81
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 59999}]], &89 [[{Expiring: 59998}], [{Expiring: 59998}]], *88, [[Absent], [Absent]], [[Absent], [{Expiring: 59999}]], *89, *90, &102 [[{Expiring: 59995}], [{Expiring: 59994}]], [[{Expiring: 59994}], [Absent]]]
            has_references: false
          - trial: {plan: *91, conditions: *81, is_replay: false}
            run:
              Ok:
                plan: *91
                fault: null
                steps:
                - *1
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock 8e9f87a3aa734a4cb3a\u2026 NX EX 60", arguments: [!bytes 'lock', !bytes "8e9f87a3aa734a4cb3a0f3ef8440f6ca", [78, 88], [69, 88], [54, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *2
                - *3
                - *28
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock 174031e9109b4eb1bd7\u2026 NX EX 60", arguments: [!bytes 'lock', !bytes "174031e9109b4eb1bd7817454be27aa0", [78, 88], [69, 88], [54, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *42
                - *43
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('GET'\u2026 1 lock 174031e9109b4eb1bd7\u2026", arguments: [!bytes 'if redis.call(''GET'', KEYS[1]) == ARGV[1] then redis.call(''DEL'', KEYS[1]) end', [49], !bytes 'lock', !bytes "174031e9109b4eb1bd7817454be27aa0"], keys: [[EVAL, !bytes 'lock']], script_hash: fe0ffb8689f6aeb8f0d590b35bb6b89d7a50189e, parts: ["47415e7c919992bc"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('GET'\u2026 1 lock 8e9f87a3aa734a4cb3a\u2026", arguments: [!bytes 'if redis.call(''GET'', KEYS[1]) == ARGV[1] then redis.call(''DEL'', KEYS[1]) end', [49], !bytes 'lock', !bytes "8e9f87a3aa734a4cb3a0f3ef8440f6ca"], keys: [[EVAL, !bytes 'lock']], script_hash: fe0ffb8689f6aeb8f0d590b35bb6b89d7a50189e, parts: ["47415e7c919992bc"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: &99 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {LockExpired: A}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}, {Answered: 3}, {Answered: 9}, {Ended: A}]
                trace: &100
                - *29
                - *30
                - *31
                - *92
                - *93
                - [*75, 6]
                - [*76, 7]
                - [*77, 8]
                - *94
                - *80
                reached: 1
                exchanges: *38
                endings: *21
                logs: {}
                state:
                  clock: {start: 1799148204.7953684, length: 0.047240257263183594}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *48
                  expired_keys: []
                  ports: *23
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *81
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 59999}]], *95, [[Absent], [Absent]], [[Absent], [{Expiring: 60000}]], *83, *83, [[{Expiring: 59998}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: true
          - trial: {plan: *91, conditions: *65, is_replay: false}
            run:
              Ok:
                plan: *91
                fault: null
                steps:
                - *1
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock 3c580f2d3d6d4dcf9cf\u2026 NX EX 60", arguments: [!bytes 'lock', !bytes "3c580f2d3d6d4dcf9cfb414b4476da38", [78, 88], [69, 88], [54, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *2
                - *3
                - *28
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock c41f693031374127ab6\u2026 NX EX 60", arguments: [!bytes 'lock', !bytes 'c41f693031374127ab6d789fcc47b3e8', [78, 88], [69, 88], [54, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('GET'\u2026 1 lock 3c580f2d3d6d4dcf9cf\u2026", arguments: [!bytes 'if redis.call(''GET'', KEYS[1]) == ARGV[1] then redis.call(''DEL'', KEYS[1]) end', [49], !bytes 'lock', !bytes "3c580f2d3d6d4dcf9cfb414b4476da38"], keys: [[EVAL, !bytes 'lock']], script_hash: fe0ffb8689f6aeb8f0d590b35bb6b89d7a50189e, parts: ["47415e7c919992bc"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *96
                trace: *97
                reached: 1
                exchanges: *69
                endings: *70
                logs: {}
                state:
                  clock: {start: 1799148205.559181, length: 0.028939247131347656}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *48
                  expired_keys: []
                  ports: *23
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *65
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 59999}]], *89, [[{Expiring: 59991}], [{Expiring: 59991}]], *98, [[{Expiring: 59984}], [{Expiring: 59983}]], [[{Expiring: 59982}], [Absent]]]
            has_references: false
          - trial: {plan: *91, conditions: *81, is_replay: true}
            run:
              Ok:
                plan: *91
                fault: null
                steps:
                - *1
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock 8322872aac1c45cdb2e\u2026 NX EX 60", arguments: [!bytes 'lock', !bytes "8322872aac1c45cdb2e059532a956fc4", [78, 88], [69, 88], [54, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *2
                - *3
                - *28
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock 0180c4d0b1844477a18\u2026 NX EX 60", arguments: [!bytes 'lock', !bytes "0180c4d0b1844477a189d0f555c6b34c", [78, 88], [69, 88], [54, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *42
                - *43
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('GET'\u2026 1 lock 0180c4d0b1844477a18\u2026", arguments: [!bytes 'if redis.call(''GET'', KEYS[1]) == ARGV[1] then redis.call(''DEL'', KEYS[1]) end', [49], !bytes 'lock', !bytes "0180c4d0b1844477a189d0f555c6b34c"], keys: [[EVAL, !bytes 'lock']], script_hash: fe0ffb8689f6aeb8f0d590b35bb6b89d7a50189e, parts: ["47415e7c919992bc"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('GET'\u2026 1 lock 8322872aac1c45cdb2e\u2026", arguments: [!bytes 'if redis.call(''GET'', KEYS[1]) == ARGV[1] then redis.call(''DEL'', KEYS[1]) end', [49], !bytes 'lock', !bytes "8322872aac1c45cdb2e059532a956fc4"], keys: [[EVAL, !bytes 'lock']], script_hash: fe0ffb8689f6aeb8f0d590b35bb6b89d7a50189e, parts: ["47415e7c919992bc"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: *99
                trace: *100
                reached: 1
                exchanges: *38
                endings: *21
                logs: {}
                state:
                  clock: {start: 1799148205.5972912, length: 0.024007558822631836}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *48
                  expired_keys: []
                  ports: *23
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *81
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 60000}]], *95, [[Absent], [Absent]], [[Absent], [{Expiring: 60000}]], *83, [[{Expiring: 59998}], [{Expiring: 59997}]], [[{Expiring: 59997}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: true
          - trial: {plan: *91, conditions: &101 {keys: [[0, !bytes 'lock']], expiring: [], is_real_time: false, denial: {key: 0, failure: Timeout}}, is_replay: false}
            run:
              Ok:
                plan: *91
                fault: null
                steps:
                - *1
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock d8e1ce78b3c4465097a\u2026 NX EX 60", arguments: [!bytes 'lock', !bytes 'd8e1ce78b3c4465097af425f95ddf742', [78, 88], [69, 88], [54, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *2
                - *3
                - *28
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock 447c77f4456b492caee\u2026 NX EX 60", arguments: [!bytes 'lock', !bytes "447c77f4456b492caeebe8254a120887", [78, 88], [69, 88], [54, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('GET'\u2026 1 lock d8e1ce78b3c4465097a\u2026", arguments: [!bytes 'if redis.call(''GET'', KEYS[1]) == ARGV[1] then redis.call(''DEL'', KEYS[1]) end', [49], !bytes 'lock', !bytes 'd8e1ce78b3c4465097af425f95ddf742'], keys: [[EVAL, !bytes 'lock']], script_hash: fe0ffb8689f6aeb8f0d590b35bb6b89d7a50189e, parts: ["47415e7c919992bc"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *96
                trace: *97
                reached: 1
                exchanges: *69
                endings: *70
                logs: {}
                state:
                  clock: {start: 1799148205.6450858, length: 0.03920698165893555}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *48
                  expired_keys: []
                  ports: *23
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *101
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 59999}]], *89, *102, [[{Expiring: 59981}], [{Expiring: 59977}]], [[{Expiring: 59971}], [{Expiring: 59970}]], [[{Expiring: 59969}], [Absent]]]
            has_references: false
          - trial: {plan: *91, conditions: &103 {keys: [[0, !bytes 'lock']], expiring: [], is_real_time: false, denial: {key: 0, failure: Error}}, is_replay: false}
            run:
              Ok:
                plan: *91
                fault: null
                steps:
                - *1
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock 6d950f773ff247d0946\u2026 NX EX 60", arguments: [!bytes 'lock', !bytes "6d950f773ff247d09461d47544d0b3c3", [78, 88], [69, 88], [54, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *2
                - *3
                - *28
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock c8e9b526f2d64f0281f\u2026 NX EX 60", arguments: [!bytes 'lock', !bytes 'c8e9b526f2d64f0281fedb4462e0f214', [78, 88], [69, 88], [54, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Error: {message: locklab_source_probe, conflict: null}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: Reject, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('GET'\u2026 1 lock 6d950f773ff247d0946\u2026", arguments: [!bytes 'if redis.call(''GET'', KEYS[1]) == ARGV[1] then redis.call(''DEL'', KEYS[1]) end', [49], !bytes 'lock', !bytes "6d950f773ff247d09461d47544d0b3c3"], keys: [[EVAL, !bytes 'lock']], script_hash: fe0ffb8689f6aeb8f0d590b35bb6b89d7a50189e, parts: ["47415e7c919992bc"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *96
                trace: *97
                reached: 1
                exchanges: &105 [*11, {slot: B, request: POST /try_lock, status: null, location: null, is_dropped: true, is_graphql: false, sets_cookie: false, body: []}]
                endings: *70
                logs:
                  B: "----------------------------------------\nException occurred during processing of request from ('127.0.0.1', 36574)\nTraceback (most recent call last):\n  File \"/usr/lib/python3.11/socketserver.py\", line 317, in _handle_request_noblock\n    self.process_request(request, client_address)\n  File \"/usr/lib/python3.11/socketserver.py\", line 348, in process_request\n    self.finish_request(request, client_address)\n  File \"/usr/lib/python3.11/socketserver.py\", line 361, in finish_request\n    self.RequestHandlerClass(request, client_address, self)\n  File \"/usr/lib/python3.11/socketserver.py\", line 755, in __init__\n    self.handle()\n  File \"/usr/lib/python3.11/http/server.py\", line 436, in handle\n    self.handle_one_request()\n  File \"/usr/lib/python3.11/http/server.py\", line 424, in handle_one_request\n    method()\n  File \"/locklab/checkers/fixtures/apps/redis/server.py\", line 82, in do_POST\n    result = globals()[name](*arguments)\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/checkers/fixtures/apps/redis/server.py\", line 38, in try_lock\n    if not store.set(\"lock\", token := uuid.uuid4().hex, nx=True, ex=60):\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/utils.py\", line 523, in wrapper\n    return func(*args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 4457, in set\n    return self.execute_command(\"SET\", *pieces, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 867, in execute_command\n    return self._execute_command(*args, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 889, in _execute_command\n    result = conn.retry.call_with_retry(\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 890, in <lambda>\n    lambda: self._send_command_parse_response(\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 819, in _send_command_parse_response\n    return self.parse_response(conn, command_name, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 935, in parse_response\n    response = connection.read_response()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/connection.py\", line 1437, in read_response\n    raise response\nredis.exceptions.ResponseError: REJECTED locklab_source_probe\n----------------------------------------\n"
                state:
                  clock: {start: 1799148205.6946802, length: 0.30578184127807617}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *48
                  expired_keys: []
                  ports: *23
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *103
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 59996}]], [[{Expiring: 59980}], [{Expiring: 59966}]], [[{Expiring: 59945}], [{Expiring: 59931}]], [[{Expiring: 59912}], [{Expiring: 59911}]], [[{Expiring: 59894}], [{Expiring: 59889}]], [[{Expiring: 59881}], [Absent]]]
            has_references: false
          - trial: {plan: *91, conditions: &106 {keys: [[0, !bytes 'lock']], expiring: [], is_real_time: false, denial: {key: 0, failure: Disconnect}}, is_replay: false}
            run:
              Ok:
                plan: *91
                fault: null
                steps:
                - *1
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock 35d33dacf57b4ff7b22\u2026 NX EX 60", arguments: [!bytes 'lock', !bytes "35d33dacf57b4ff7b229ea8cd2c620c1", [78, 88], [69, 88], [54, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *2
                - *3
                - *28
                - {slot: B, statement: &104 {Redis: {name: SET, text: "SET lock f33912f8900b44b5894\u2026 NX EX 60", arguments: [!bytes 'lock', !bytes 'f33912f8900b44b5894467a37ec3d48a', [78, 88], [69, 88], [54, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *104, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *104, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *104, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *104, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *104, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *104, preamble: [], session: {Sql: 8}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *104, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *104, preamble: [], session: {Sql: 10}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *104, preamble: [], session: {Sql: 11}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *104, preamble: [], session: {Sql: 12}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('GET'\u2026 1 lock 35d33dacf57b4ff7b22\u2026", arguments: [!bytes 'if redis.call(''GET'', KEYS[1]) == ARGV[1] then redis.call(''DEL'', KEYS[1]) end', [49], !bytes 'lock', !bytes "35d33dacf57b4ff7b229ea8cd2c620c1"], keys: [[EVAL, !bytes 'lock']], script_hash: fe0ffb8689f6aeb8f0d590b35bb6b89d7a50189e, parts: ["47415e7c919992bc"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Ended: B}, {Answered: 3}, {Answered: 16}, {Ended: A}]
                trace:
                - *29
                - *30
                - *31
                - *92
                - *93
                - [{id: {actor: B, label: 3305811913, occurrence: 1}, position: 1, pauses_before: 1, is_uncontended: false}, 6]
                - [{id: {actor: B, label: 3305811913, occurrence: 2}, position: 1, pauses_before: 1, is_uncontended: false}, 7]
                - [{id: {actor: B, label: 3305811913, occurrence: 3}, position: 1, pauses_before: 1, is_uncontended: false}, 8]
                - [{id: {actor: B, label: 3305811913, occurrence: 4}, position: 1, pauses_before: 1, is_uncontended: false}, 9]
                - [{id: {actor: B, label: 3305811913, occurrence: 5}, position: 1, pauses_before: 1, is_uncontended: false}, 10]
                - [{id: {actor: B, label: 3305811913, occurrence: 6}, position: 1, pauses_before: 1, is_uncontended: false}, 11]
                - [{id: {actor: B, label: 3305811913, occurrence: 7}, position: 1, pauses_before: 1, is_uncontended: false}, 12]
                - [{id: {actor: B, label: 3305811913, occurrence: 8}, position: 1, pauses_before: 1, is_uncontended: false}, 13]
                - [{id: {actor: B, label: 3305811913, occurrence: 9}, position: 1, pauses_before: 1, is_uncontended: false}, 14]
                - [{id: {actor: B, label: 3305811913, occurrence: 10}, position: 1, pauses_before: 1, is_uncontended: false}, 15]
                - *94
                - [*37, 16]
                reached: 1
                exchanges: *105
                endings: *70
                logs:
                  B: "----------------------------------------\nException occurred during processing of request from ('127.0.0.1', 36588)\nTraceback (most recent call last):\n  File \"/usr/lib/python3.11/socketserver.py\", line 317, in _handle_request_noblock\n    self.process_request(request, client_address)\n  File \"/usr/lib/python3.11/socketserver.py\", line 348, in process_request\n    self.finish_request(request, client_address)\n  File \"/usr/lib/python3.11/socketserver.py\", line 361, in finish_request\n    self.RequestHandlerClass(request, client_address, self)\n  File \"/usr/lib/python3.11/socketserver.py\", line 755, in __init__\n    self.handle()\n  File \"/usr/lib/python3.11/http/server.py\", line 436, in handle\n    self.handle_one_request()\n  File \"/usr/lib/python3.11/http/server.py\", line 424, in handle_one_request\n    method()\n  File \"/locklab/checkers/fixtures/apps/redis/server.py\", line 82, in do_POST\n    result = globals()[name](*arguments)\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/checkers/fixtures/apps/redis/server.py\", line 38, in try_lock\n    if not store.set(\"lock\", token := uuid.uuid4().hex, nx=True, ex=60):\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/utils.py\", line 523, in wrapper\n    return func(*args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 4457, in set\n    return self.execute_command(\"SET\", *pieces, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 867, in execute_command\n    return self._execute_command(*args, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 889, in _execute_command\n    result = conn.retry.call_with_retry(\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 132, in call_with_retry\n    raise error\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 890, in <lambda>\n    lambda: self._send_command_parse_response(\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 819, in _send_command_parse_response\n    return self.parse_response(conn, command_name, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 935, in parse_response\n    response = connection.read_response()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/connection.py\", line 1407, in read_response\n    response = self._parser.read_response(\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/hiredis.py\", line 238, in read_response\n    self.read_from_socket(timeout=timeout)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/hiredis.py\", line 194, in read_from_socket\n    raise ConnectionError(SERVER_CLOSED_CONNECTION_ERROR)\nredis.exceptions.ConnectionError: Connection closed by server.\n----------------------------------------\n"
                state:
                  clock: {start: 1799148206.0129995, length: 2.2842748165130615}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *48
                  expired_keys: []
                  ports: *23
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *106
                  states:
                  - [[Absent], [Absent]]
                  - [[Absent], [{Expiring: 60000}]]
                  - *83
                  - *90
                  - [[{Expiring: 59983}], [{Expiring: 59983}]]
                  - [[{Expiring: 59965}], [{Expiring: 59964}]]
                  - [[{Expiring: 59942}], [{Expiring: 59941}]]
                  - [[{Expiring: 59917}], [{Expiring: 59916}]]
                  - [[{Expiring: 59868}], [{Expiring: 59867}]]
                  - [[{Expiring: 59794}], [{Expiring: 59792}]]
                  - [[{Expiring: 59439}], [{Expiring: 59438}]]
                  - [[{Expiring: 59275}], [{Expiring: 59275}]]
                  - [[{Expiring: 59212}], [{Expiring: 59212}]]
                  - [[{Expiring: 58904}], [{Expiring: 58903}]]
                  - [[{Expiring: 57888}], [{Expiring: 57887}]]
                  - [[{Expiring: 57878}], [{Expiring: 57878}]]
                  - [[{Expiring: 57876}], [Absent]]
            has_references: false
        sources:
          "0": {was_tried: true, traces: [[*7, [{file: server.py, line: 38, function: try_lock, is_package: false}]]], naming_table: []}
          "4": {was_tried: true, traces: [[*9, [{file: server.py, line: 18, function: buy, is_package: false}, {file: server.py, line: 40, function: try_lock, is_package: false}]]], naming_table: []}
        failure: null
  unchecked: []
  independent: []
  aborted: null
