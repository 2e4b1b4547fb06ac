Checked:
  testbed: {versions: [Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, bottleneck: null, refusals: null}
  catalog: {tables: [], indirect: [], routines: [], committing: [], compound: [], notifying: [], triggered: [], deferred: {}, unique: {}, cascading: [], neighbours: {}, is_mutable: false}
  recording: null
  requests: []
  pairs:
  - operations: [null, false]
    progress: {coverage: {run: [6, 0], missed: [0, 0], pending: [6, 32]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial: &43
      - plan: &15 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &1 {slot: A, statement: &2 {Redis: {name: GET, text: GET quote, arguments: [!bytes 'quote'], keys: [[GET, !bytes 'quote']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET lock e82392927c294f76b87\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'e82392927c294f76b870ad457827c316', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *1
        - &16 {slot: A, statement: &5 {Redis: {name: GET, text: GET price, arguments: [!bytes 'price'], keys: [[GET, !bytes 'price']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "30"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &17 {slot: A, statement: &6 {Redis: {name: INCRBY, text: INCRBY misses 1, arguments: [!bytes 'misses', [49]], keys: [[INCRBY, !bytes 'misses']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &18 {slot: A, statement: &7 {Redis: {name: SET, text: SET quote 30 EX 600, arguments: [!bytes 'quote', [51, 48], [69, 88], !bytes "600"], keys: [[SET, !bytes 'quote']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock e82392927c294f76b87\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes 'e82392927c294f76b870ad457827c316'], keys: [[EVAL, !bytes 'lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &19 {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "30"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &20 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}, {Answered: 7}, {Ended: B}]
        trace: &21
        - &26 [{id: &9 {actor: A, label: 3827917470, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &27 [{id: &35 {actor: A, label: 3305811913, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &28 [{id: &42 {actor: A, label: 3827917470, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &29 [{id: &59 {actor: A, label: 1078469507, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &30 [{id: &60 {actor: A, label: 493653303, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - &81 [{id: &23 {actor: A, label: 3509691378, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [{id: &32 {actor: A, label: 3724383949, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 6]
        - [{id: &8 {actor: B, label: 3827917470, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: &22 [&11 {slot: A, request: POST /stampede/key, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"quote\":\"30\"}\n"}, &10 {slot: B, request: POST /stampede/key, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"quote\":\"30\"}\n"}]
        endings: &12 {A: &3 {has_succeeded: true, exit: {Code: 0}, stdout: "{\"quote\":\"30\"}\n", stderr: ""}, B: *3}
        logs: {}
        state:
          clock: {start: 1799142600.455329, length: 0.1910102367401123}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: &13 [{key: [0, !bytes 'misses'], old: null, new: "1", has_ttl: false}, &90 {key: [0, !bytes 'quote'], old: null, new: "30", has_ttl: true}]
          expired_keys: []
          ports: &14 [17199, 19127, 21312, 28766, 33721, 34675, 34949, 35503, 35533, 35885, 35981, 35997, 38213, 38495, 38503, 38937, 39355, 41201, 42183, 44105, 44517, 46603]
          delay_queues: []
          has_unread_keys: false
      - plan: &44 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &4 {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET lock fbb52d3d7d894acd909\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'fbb52d3d7d894acd909027a634e5db9d', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *4
        - &45 {slot: B, statement: *5, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "30"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &46 {slot: B, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &47 {slot: B, statement: *7, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock fbb52d3d7d894acd909\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes 'fbb52d3d7d894acd909027a634e5db9d'], keys: [[EVAL, !bytes 'lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &48 {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "30"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &49 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 7}, {Ended: A}]
        trace: &50
        - [{id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: &31 {actor: B, label: 3305811913, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &33 {actor: B, label: 3827917470, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &39 {actor: B, label: 1078469507, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &40 {actor: B, label: 493653303, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: &41 {actor: B, label: 3509691378, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [{id: &34 {actor: B, label: 3724383949, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 6]
        - [{id: *9, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: &51 [*10, *11]
        endings: *12
        logs: {}
        state:
          clock: {start: 1799142600.700102, length: 0.19979596138000488}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: *13
          expired_keys: []
          ports: *14
          delay_queues: []
          has_unread_keys: false
      - plan: *15
        fault: null
        steps:
        - *1
        - {slot: A, statement: {Redis: {name: SET, text: "SET lock 049ec9c243aa4e97ad1\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "049ec9c243aa4e97ad134d2f9588c1c7", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *1
        - *16
        - *17
        - *18
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 049ec9c243aa4e97ad1\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "049ec9c243aa4e97ad134d2f9588c1c7"], keys: [[EVAL, !bytes 'lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *19
        events: *20
        trace: *21
        reached: 0
        exchanges: *22
        endings: *12
        logs: {}
        state:
          clock: {start: 1799142600.9229226, length: 0.1263566017150879}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: *13
          expired_keys: []
          ports: *14
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: &87 {order: [A, B], pauses: [*23], swaps_workers: false}
            fault: null
            steps:
            - *1
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock 5cd160e43b104ed0966\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "5cd160e43b104ed0966672eaa5a0ba39", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *1
            - *16
            - *17
            - *18
            - &36 {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &24 {slot: B, statement: &25 {Redis: {name: SET, text: "SET lock f7e3644d973449db868\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'f7e3644d973449db8686d3fdc6f92569', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *24
            - *24
            - *24
            - {slot: B, statement: *25, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 5cd160e43b104ed0966\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "5cd160e43b104ed0966672eaa5a0ba39"], keys: [[EVAL, !bytes 'lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *19
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock f7e3644d973449db868\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes 'f7e3644d973449db8686d3fdc6f92569'], keys: [[EVAL, !bytes 'lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Polled: B}, {Answered: 5}, {Answered: 12}, {Ended: A}, {Answered: 11}, {Answered: 13}, {Answered: 14}, {Ended: B}]
            trace:
            - *26
            - *27
            - *28
            - *29
            - *30
            - &88 [&37 {id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - &89 [&38 {id: *31, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - &114 [&56 {id: {actor: B, label: 3305811913, occurrence: 1}, position: 1, pauses_before: 1, is_uncontended: false}, 8]
            - &115 [&57 {id: {actor: B, label: 3305811913, occurrence: 2}, position: 1, pauses_before: 1, is_uncontended: false}, 9]
            - &116 [&58 {id: {actor: B, label: 3305811913, occurrence: 3}, position: 1, pauses_before: 1, is_uncontended: false}, 10]
            - [&61 {id: *23, position: 0, pauses_before: 1, is_uncontended: false}, 5]
            - &62 [{id: *32, position: 0, pauses_before: 1, is_uncontended: false}, 12]
            - [&63 {id: &109 {actor: B, label: 3305811913, occurrence: 4}, position: 1, pauses_before: 1, is_uncontended: true}, 11]
            - &64 [{id: *33, position: 1, pauses_before: 1, is_uncontended: true}, 13]
            - &65 [{id: *34, position: 1, pauses_before: 1, is_uncontended: true}, 14]
            reached: 1
            exchanges: *22
            endings: *12
            logs: {}
            state:
              clock: {start: 1799142601.1390634, length: 1.1130833625793457}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *13
              expired_keys: []
              ports: *14
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 4
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*35], swaps_workers: false}
            fault: null
            steps:
            - *1
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock 5da41c239f5e45fb978\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "5da41c239f5e45fb978a857fe93aa150", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *36
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock 9c91aa796bb24477b8f\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "9c91aa796bb24477b8f6783588a3181c", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *36
            - &67 {slot: B, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "30"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &68 {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - &69 {slot: B, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 9c91aa796bb24477b8f\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "9c91aa796bb24477b8f6783588a3181c"], keys: [[EVAL, !bytes 'lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - &66 {slot: A, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "30"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 5da41c239f5e45fb978\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "5da41c239f5e45fb978a857fe93aa150"], keys: [[EVAL, !bytes 'lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}, {Answered: 1}, {Answered: 9}, {Answered: 10}, {Ended: A}]
            trace:
            - *26
            - [*37, 2]
            - [*38, 3]
            - [&72 {id: *33, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&73 {id: *39, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&74 {id: *40, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [&75 {id: *41, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [&76 {id: *34, position: 1, pauses_before: 1, is_uncontended: false}, 8]
            - [{id: *35, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&77 {id: *42, position: 0, pauses_before: 1, is_uncontended: true}, 9]
            - &78 [&82 {id: *32, position: 0, pauses_before: 1, is_uncontended: true}, 10]
            reached: 1
            exchanges: *22
            endings: *12
            logs: {}
            state:
              clock: {start: 1799142602.3010294, length: 0.5603020191192627}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *13
              expired_keys: []
              ports: *14
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 2
    follow_ups: []
    locks:
    - operations: [null, false]
      baseline:
        serial: *43
        order_varies: false
        entries:
        - Reference:
            plan: *44
            fault: null
            steps:
            - *4
            - {slot: B, statement: {Redis: {name: SET, text: "SET lock 9d61bdbcf74e474681e\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "9d61bdbcf74e474681e7ae13cbb21e6b", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *4
            - *45
            - *46
            - *47
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 9d61bdbcf74e474681e\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "9d61bdbcf74e474681e7ae13cbb21e6b"], keys: [[EVAL, !bytes 'lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *48
            events: *49
            trace: *50
            reached: 0
            exchanges: *51
            endings: *12
            logs: {}
            state:
              clock: {start: 1799142609.8741539, length: 0.14539194107055664}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *13
              expired_keys: []
              ports: *14
              delay_queues: []
              has_unread_keys: false
        - Reference:
            plan: *15
            fault: null
            steps:
            - *1
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock 21b8c268d6e84948987\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "21b8c268d6e84948987762c7a00a3e26", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *1
            - *16
            - *17
            - *18
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 21b8c268d6e84948987\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "21b8c268d6e84948987762c7a00a3e26"], keys: [[EVAL, !bytes 'lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *19
            events: *20
            trace: *21
            reached: 0
            exchanges: *22
            endings: *12
            logs: {}
            state:
              clock: {start: 1799142610.090578, length: 0.2652909755706787}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *13
              expired_keys: []
              ports: *14
              delay_queues: []
              has_unread_keys: false
        - Reference:
            plan: *15
            fault: null
            steps:
            - *1
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock d79727c64acd4fe49d7\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'd79727c64acd4fe49d7a4bf6d9eb6e35', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *1
            - *16
            - *17
            - *18
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock d79727c64acd4fe49d7\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes 'd79727c64acd4fe49d7a4bf6d9eb6e35'], keys: [[EVAL, !bytes 'lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *19
            events: *20
            trace: *21
            reached: 0
            exchanges: *22
            endings: *12
            logs: {}
            state:
              clock: {start: 1799142610.74642, length: 0.2726860046386719}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *13
              expired_keys: []
              ports: *14
              delay_queues: []
              has_unread_keys: false
        - Reference:
            plan: *15
            fault: null
            steps:
            - *1
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock d78507766a00427588e\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'd78507766a00427588ea618965436adf', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *1
            - *16
            - *17
            - *18
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock d78507766a00427588e\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes 'd78507766a00427588ea618965436adf'], keys: [[EVAL, !bytes 'lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *19
            events: *20
            trace: *21
            reached: 0
            exchanges: *22
            endings: *12
            logs: {}
            state:
              clock: {start: 1799142611.575039, length: 0.1959667205810547}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *13
              expired_keys: []
              ports: *14
              delay_queues: []
              has_unread_keys: false
        - Reference:
            plan: *15
            fault: null
            steps:
            - *1
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock 85937a1d27154457b25\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "85937a1d27154457b25356e45b14e868", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *1
            - *16
            - *17
            - *18
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 85937a1d27154457b25\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "85937a1d27154457b25356e45b14e868"], keys: [[EVAL, !bytes 'lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *19
            events: *20
            trace: *21
            reached: 0
            exchanges: *22
            endings: *12
            logs: {}
            state:
              clock: {start: 1799142614.570608, length: 0.2563812732696533}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *13
              expired_keys: []
              ports: *14
              delay_queues: []
              has_unread_keys: false
        - Reference:
            plan: *15
            fault: null
            steps:
            - *1
            - {slot: A, statement: {Redis: {name: SET, text: "SET lock 7c5abd4a30bf45e482f\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "7c5abd4a30bf45e482f825cff4c730e3", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *1
            - *16
            - *17
            - *18
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 7c5abd4a30bf45e482f\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "7c5abd4a30bf45e482f825cff4c730e3"], keys: [[EVAL, !bytes 'lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *19
            events: *20
            trace: *21
            reached: 0
            exchanges: *22
            endings: *12
            logs: {}
            state:
              clock: {start: 1799142617.7226777, length: 0.17215800285339355}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *13
              expired_keys: []
              ports: *14
              delay_queues: []
              has_unread_keys: false
      evidence:
        study:
          holder: A
          keys: [[0, !bytes 'lock']]
          are_known: false
          denied: [0]
          runs:
          - trial: {plan: *15, conditions: &52 {keys: [[0, !bytes 'lock']], expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *15
                fault: null
                steps:
                - *1
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock 136256e9dccb4b34b30\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "136256e9dccb4b34b30f05316e0dea6d", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *1
                - *16
                - *17
                - *18
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 136256e9dccb4b34b30\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "136256e9dccb4b34b30f05316e0dea6d"], keys: [[EVAL, !bytes 'lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *19
                events: *20
                trace: *21
                reached: 0
                exchanges: *22
                endings: *12
                logs: {}
                state:
                  clock: {start: 1799142607.3714058, length: 0.17758846282958984}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *13
                  expired_keys: []
                  ports: *14
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *52
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 89999}]], &83 [[{Expiring: 89996}], [{Expiring: 89996}]], &95 [[{Expiring: 89993}], [{Expiring: 89993}]], [[{Expiring: 89993}], [{Expiring: 89982}]], [[{Expiring: 89972}], [{Expiring: 89970}]], [[{Expiring: 89968}], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &53 {order: [A, B], pauses: [*42], swaps_workers: false}, conditions: *52, is_replay: false}
            run:
              Ok:
                plan: *53
                fault: null
                steps:
                - *1
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock 9152f23e23b346e8aa9\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "9152f23e23b346e8aa9a85e26c66f5d2", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *1
                - *36
                - &54 {slot: B, statement: &55 {Redis: {name: SET, text: "SET lock 1038cff51e3e40c18c9\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "1038cff51e3e40c18c995ce6947ffc4d", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *54
                - *54
                - *54
                - {slot: B, statement: *55, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *16
                - *17
                - *18
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 9152f23e23b346e8aa9\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "9152f23e23b346e8aa9a85e26c66f5d2"], keys: [[EVAL, !bytes 'lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *19
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 1038cff51e3e40c18c9\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "1038cff51e3e40c18c995ce6947ffc4d"], keys: [[EVAL, !bytes 'lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Polled: B}, {Answered: 2}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Ended: A}, {Answered: 8}, {Answered: 13}, {Answered: 14}, {Ended: B}]
                trace:
                - *26
                - *27
                - &70 [*37, 3]
                - &71 [*38, 4]
                - [*56, 5]
                - [*57, 6]
                - [*58, 7]
                - [{id: *42, position: 0, pauses_before: 1, is_uncontended: false}, 2]
                - [{id: *59, position: 0, pauses_before: 1, is_uncontended: false}, 9]
                - [{id: *60, position: 0, pauses_before: 1, is_uncontended: false}, 10]
                - [*61, 11]
                - *62
                - [*63, 8]
                - *64
                - *65
                reached: 1
                exchanges: *22
                endings: *12
                logs: {}
                state:
                  clock: {start: 1799142607.558182, length: 1.2059192657470703}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *13
                  expired_keys: []
                  ports: *14
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *52
                  states:
                  - [[Absent], [Absent]]
                  - [[Absent], [{Expiring: 89999}]]
                  - [[{Expiring: 89943}], [{Expiring: 89941}]]
                  - [[{Expiring: 89940}], [{Expiring: 89928}]]
                  - [[{Expiring: 89722}], [{Expiring: 89705}]]
                  - [[{Expiring: 89492}], [{Expiring: 89471}]]
                  - [[{Expiring: 89258}], [{Expiring: 89243}]]
                  - [[{Expiring: 89027}], [{Expiring: 89025}]]
                  - [[{Expiring: 89015}], [{Expiring: 88972}]]
                  - [[{Expiring: 88958}], [{Expiring: 88957}]]
                  - [[{Expiring: 88948}], [{Expiring: 88941}]]
                  - [[{Expiring: 88937}], [Absent]]
                  - [[Absent], [{Expiring: 89999}]]
                  - &86 [[{Expiring: 89994}], [{Expiring: 89991}]]
                  - [[{Expiring: 89984}], [Absent]]
            has_references: false
          - trial: {plan: *53, conditions: &79 {keys: [[0, !bytes 'lock']], expiring: [0], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *53
                fault: null
                steps:
                - *1
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock d27cd629c9b844d78f2\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'd27cd629c9b844d78f2240849928c765', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *66
                - *36
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock 4bf79ee2eabe466fa65\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "4bf79ee2eabe466fa6560f4815cd3362", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *36
                - *67
                - *68
                - *69
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 4bf79ee2eabe466fa65\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "4bf79ee2eabe466fa6560f4815cd3362"], keys: [[EVAL, !bytes 'lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock d27cd629c9b844d78f2\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes 'd27cd629c9b844d78f2240849928c765'], keys: [[EVAL, !bytes 'lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {LockExpired: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}, {Answered: 2}, {Answered: 10}, {Ended: A}]
                trace:
                - *26
                - *27
                - *70
                - *71
                - [*72, 5]
                - [*73, 6]
                - [*74, 7]
                - [*75, 8]
                - [*76, 9]
                - [*77, 2]
                - *78
                reached: 1
                exchanges: *22
                endings: *12
                logs: {}
                state:
                  clock: {start: 1799142608.7984085, length: 0.5144543647766113}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *13
                  expired_keys: []
                  ports: *14
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *79
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 89999}]], [[Absent], [Absent]], [[Absent], [{Expiring: 90000}]], [[{Expiring: 89995}], [{Expiring: 89984}]], [[{Expiring: 89956}], [{Expiring: 89937}]], [[{Expiring: 89925}], [{Expiring: 89920}]], [[{Expiring: 89918}], [{Expiring: 89911}]], [[{Expiring: 89908}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &80 {order: [A, B], pauses: [*32, *33], swaps_workers: false}, conditions: *79, is_replay: false}
            run:
              Ok:
                plan: *80
                fault: null
                steps:
                - *1
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock 247e4e96d97345caa3f\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "247e4e96d97345caa3f5212200ebed59", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *1
                - *16
                - *17
                - *18
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 247e4e96d97345caa3f\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "247e4e96d97345caa3f5212200ebed59"], keys: [[EVAL, !bytes 'lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *19
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Paused: 6}, {LockExpired: A}, {Answered: 7}, {Ended: B}, {Answered: 6}, {Ended: A}]
                trace:
                - *26
                - *27
                - *28
                - *29
                - *30
                - *81
                - [*37, 7]
                - [*82, 6]
                reached: 1
                exchanges: *22
                endings: *12
                logs: {}
                state:
                  clock: {start: 1799142609.364608, length: 0.10448646545410156}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *13
                  expired_keys: []
                  ports: *14
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *79
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 89997}]], *83, *83, &85 [[{Expiring: 89995}], [{Expiring: 89995}]], [[{Expiring: 89989}], [{Expiring: 89989}]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &84 {order: [A, B], pauses: [*42, *33], swaps_workers: false}, conditions: *79, is_replay: false}
            run:
              Ok:
                plan: *84
                fault: null
                steps:
                - *1
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock 946ed0e4dfc843d3a4b\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "946ed0e4dfc843d3a4b1ae0c502b1b98", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *1
                - *36
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock 948211ac0d134cde801\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "948211ac0d134cde801639d5b2bdbbcb", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *19
                - *16
                - *17
                - *18
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 946ed0e4dfc843d3a4b\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "946ed0e4dfc843d3a4b1ae0c502b1b98"], keys: [[EVAL, !bytes 'lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 948211ac0d134cde801\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "948211ac0d134cde801639d5b2bdbbcb"], keys: [[EVAL, !bytes 'lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {LockExpired: A}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 2}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: A}, {Answered: 5}, {Answered: 10}, {Ended: B}]
                trace:
                - *26
                - *27
                - *70
                - *71
                - [{id: *42, position: 0, pauses_before: 2, is_uncontended: false}, 2]
                - [{id: *59, position: 0, pauses_before: 2, is_uncontended: false}, 6]
                - [{id: *60, position: 0, pauses_before: 2, is_uncontended: false}, 7]
                - [&102 {id: *23, position: 0, pauses_before: 2, is_uncontended: false}, 8]
                - [&103 {id: *32, position: 0, pauses_before: 2, is_uncontended: false}, 9]
                - [{id: *33, position: 1, pauses_before: 2, is_uncontended: true}, 5]
                - [&104 {id: *34, position: 1, pauses_before: 2, is_uncontended: true}, 10]
                reached: 2
                exchanges: *22
                endings: *12
                logs: {}
                state:
                  clock: {start: 1799142609.4834955, length: 0.10903358459472656}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *13
                  expired_keys: []
                  ports: *14
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *79
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 89998}]], [[Absent], [Absent]], [[Absent], [{Expiring: 89997}]], [[{Expiring: 89997}], [{Expiring: 89997}]], *83, *85, *85, *86, [[{Expiring: 89981}], [{Expiring: 89980}]], [[{Expiring: 89978}], [Absent]]]
            has_references: false
          - trial: {plan: *87, conditions: *79, is_replay: false}
            run:
              Ok:
                plan: *87
                fault: null
                steps:
                - *1
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock 25a8c47a964a476e9d7\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "25a8c47a964a476e9d7a93fd237468dc", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *1
                - *16
                - *17
                - *18
                - *36
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock b56398c2fe214fb0ab8\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'b56398c2fe214fb0ab8d22507489c2b7', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *36
                - *67
                - &98 {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *69
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock b56398c2fe214fb0ab8\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes 'b56398c2fe214fb0ab8d22507489c2b7'], keys: [[EVAL, !bytes 'lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 25a8c47a964a476e9d7\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "25a8c47a964a476e9d7a93fd237468dc"], keys: [[EVAL, !bytes 'lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {LockExpired: A}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Ended: B}, {Answered: 5}, {Answered: 13}, {Ended: A}]
                trace:
                - *26
                - *27
                - *28
                - *29
                - *30
                - *88
                - *89
                - &99 [*72, 8]
                - &100 [*73, 9]
                - &101 [*74, 10]
                - [*75, 11]
                - [*76, 12]
                - &123 [&92 {id: *23, position: 0, pauses_before: 1, is_uncontended: true}, 5]
                - &93 [*82, 13]
                reached: 1
                exchanges: *22
                endings: *12
                logs: {}
                state:
                  clock: {start: 1799142609.6183243, length: 0.22446656227111816}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: &94 [{key: [0, !bytes 'misses'], old: null, new: "2", has_ttl: false}, *90]
                  expired_keys: []
                  ports: *14
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *79
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 89997}]], [[{Expiring: 89990}], [{Expiring: 89985}]], [[{Expiring: 89982}], [{Expiring: 89981}]], [[{Expiring: 89977}], [{Expiring: 89976}]], [[Absent], [Absent]], [[Absent], [{Expiring: 89999}]], [[{Expiring: 89996}], [{Expiring: 89993}]], [[{Expiring: 89988}], [{Expiring: 89986}]], [[{Expiring: 89983}], [{Expiring: 89982}]], [[{Expiring: 89971}], [{Expiring: 89963}]], [[{Expiring: 89956}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: true
          - trial: {plan: &91 {order: [A, B], pauses: [*60], swaps_workers: false}, conditions: *79, is_replay: false}
            run:
              Ok:
                plan: *91
                fault: null
                steps:
                - *1
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock 491587daedea4708a0f\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "491587daedea4708a0f5edbeb921561d", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *1
                - *16
                - &105 {slot: A, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *36
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock 426965933f1f489f804\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "426965933f1f489f804ae964fd3d6122", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *36
                - *67
                - *68
                - *69
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 426965933f1f489f804\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "426965933f1f489f804ae964fd3d6122"], keys: [[EVAL, !bytes 'lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *18
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 491587daedea4708a0f\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "491587daedea4708a0f5edbeb921561d"], keys: [[EVAL, !bytes 'lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {LockExpired: A}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}, {Answered: 4}, {Answered: 12}, {Answered: 13}, {Ended: A}]
                trace:
                - *26
                - *27
                - *28
                - *29
                - &107 [*37, 5]
                - &108 [*38, 6]
                - [*72, 7]
                - [*73, 8]
                - [*74, 9]
                - [*75, 10]
                - [*76, 11]
                - &110 [{id: *60, position: 0, pauses_before: 1, is_uncontended: true}, 4]
                - [*92, 12]
                - *93
                reached: 1
                exchanges: *22
                endings: *12
                logs: {}
                state:
                  clock: {start: 1799142610.436883, length: 0.21716570854187012}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *94
                  expired_keys: []
                  ports: *14
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *79
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 90000}]], &132 [[{Expiring: 89999}], [{Expiring: 89999}]], *95, [[Absent], [Absent]], [[Absent], [{Expiring: 90000}]], [[{Expiring: 89995}], [{Expiring: 89992}]], &96 [[{Expiring: 89991}], [{Expiring: 89991}]], *96, &112 [[{Expiring: 89990}], [{Expiring: 89990}]], [[{Expiring: 89989}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: true
          - trial: {plan: &97 {order: [A, B], pauses: [*23, *41], swaps_workers: false}, conditions: *79, is_replay: false}
            run:
              Ok:
                plan: *97
                fault: null
                steps:
                - *1
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock 0651f448ddea41d4b76\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "0651f448ddea41d4b76e3a4f40f673a4", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *1
                - *16
                - *17
                - *18
                - *36
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock 03b111afe33047b0a97\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "03b111afe33047b0a97edf7f8fe399b8", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *36
                - *67
                - *98
                - *69
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 0651f448ddea41d4b76\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "0651f448ddea41d4b76e3a4f40f673a4"], keys: [[EVAL, !bytes 'lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 03b111afe33047b0a97\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "03b111afe33047b0a97edf7f8fe399b8"], keys: [[EVAL, !bytes 'lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {LockExpired: A}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Paused: 11}, {Answered: 5}, {Answered: 12}, {Ended: A}, {Answered: 11}, {Answered: 13}, {Ended: B}]
                trace:
                - *26
                - *27
                - *28
                - *29
                - *30
                - *88
                - *89
                - *99
                - *100
                - *101
                - [*102, 5]
                - [*103, 12]
                - [{id: *41, position: 1, pauses_before: 2, is_uncontended: true}, 11]
                - [*104, 13]
                reached: 2
                exchanges: *22
                endings: *12
                logs: {}
                state:
                  clock: {start: 1799142611.122557, length: 0.3680427074432373}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *94
                  expired_keys: []
                  ports: *14
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *79
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 89997}]], *95, [[{Expiring: 89985}], [{Expiring: 89981}]], [[{Expiring: 89974}], [{Expiring: 89972}]], [[Absent], [Absent]], [[Absent], [{Expiring: 89999}]], [[{Expiring: 89992}], [{Expiring: 89989}]], [[{Expiring: 89981}], [{Expiring: 89976}]], [[{Expiring: 89969}], [{Expiring: 89960}]], [[{Expiring: 89953}], [{Expiring: 89935}]], [[{Expiring: 89924}], [{Expiring: 89914}]], [[{Expiring: 89898}], [{Expiring: 89873}]], [[{Expiring: 89866}], [Absent]]]
            has_references: true
          - trial: {plan: *91, conditions: &111 {keys: [[0, !bytes 'lock']], expiring: [], is_real_time: false, denial: {key: 0, failure: Timeout}}, is_replay: false}
            run:
              Ok:
                plan: *91
                fault: null
                steps:
                - *1
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock a272b2cebe6041ccadc\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'a272b2cebe6041ccadc666bf62d4af65', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *1
                - *16
                - *105
                - *36
                - &106 {slot: B, statement: {Redis: {name: SET, text: "SET lock 77c005beefb348baaae\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "77c005beefb348baaae2683457d16476", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *106
                - *106
                - *106
                - *106
                - *106
                - *106
                - *106
                - *106
                - *106
                - *36
                - *67
                - *68
                - *69
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 77c005beefb348baaae\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "77c005beefb348baaae2683457d16476"], keys: [[EVAL, !bytes 'lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *18
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock a272b2cebe6041ccadc\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes 'a272b2cebe6041ccadc666bf62d4af65'], keys: [[EVAL, !bytes 'lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Answered: 16}, {Answered: 17}, {Answered: 18}, {Answered: 19}, {Answered: 20}, {Ended: B}, {Answered: 4}, {Answered: 21}, {Answered: 22}, {Ended: A}]
                trace:
                - *26
                - *27
                - *28
                - *29
                - *107
                - *108
                - [*56, 7]
                - [*57, 8]
                - [*58, 9]
                - [&117 {id: *109, position: 1, pauses_before: 1, is_uncontended: false}, 10]
                - [&118 {id: {actor: B, label: 3305811913, occurrence: 5}, position: 1, pauses_before: 1, is_uncontended: false}, 11]
                - [&119 {id: {actor: B, label: 3305811913, occurrence: 6}, position: 1, pauses_before: 1, is_uncontended: false}, 12]
                - [&120 {id: {actor: B, label: 3305811913, occurrence: 7}, position: 1, pauses_before: 1, is_uncontended: false}, 13]
                - [&121 {id: {actor: B, label: 3305811913, occurrence: 8}, position: 1, pauses_before: 1, is_uncontended: false}, 14]
                - [&122 {id: {actor: B, label: 3305811913, occurrence: 9}, position: 1, pauses_before: 1, is_uncontended: false}, 15]
                - [*72, 16]
                - [*73, 17]
                - [*74, 18]
                - [*75, 19]
                - [*76, 20]
                - *110
                - [*92, 21]
                - &124 [*82, 22]
                reached: 1
                exchanges: *22
                endings: *12
                logs: {}
                state:
                  clock: {start: 1799142611.8920112, length: 2.644080877304077}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *94
                  expired_keys: []
                  ports: *14
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *111
                  states:
                  - [[Absent], [Absent]]
                  - [[Absent], [{Expiring: 89999}]]
                  - &126 [[{Expiring: 89994}], [{Expiring: 89994}]]
                  - *112
                  - [[{Expiring: 89934}], [{Expiring: 89929}]]
                  - [[{Expiring: 89899}], [{Expiring: 89896}]]
                  - [[{Expiring: 89669}], [{Expiring: 89668}]]
                  - [[{Expiring: 89451}], [{Expiring: 89450}]]
                  - [[{Expiring: 89226}], [{Expiring: 89218}]]
                  - [[{Expiring: 88994}], [{Expiring: 88993}]]
                  - [[{Expiring: 88779}], [{Expiring: 88778}]]
                  - [[{Expiring: 88562}], [{Expiring: 88562}]]
                  - [[{Expiring: 88349}], [{Expiring: 88348}]]
                  - [[{Expiring: 88131}], [{Expiring: 88130}]]
                  - [[{Expiring: 87898}], [{Expiring: 87867}]]
                  - [[{Expiring: 87651}], [{Expiring: 87636}]]
                  - [[{Expiring: 87628}], [{Expiring: 87619}]]
                  - [[{Expiring: 87609}], [{Expiring: 87607}]]
                  - [[{Expiring: 87601}], [{Expiring: 87599}]]
                  - [[{Expiring: 87566}], [{Expiring: 87564}]]
                  - [[{Expiring: 87514}], [{Expiring: 87508}]]
                  - [[{Expiring: 87474}], [{Expiring: 87457}]]
                  - [[{Expiring: 87446}], [Absent]]
            has_references: true
          - trial: {plan: *87, conditions: *111, is_replay: false}
            run:
              Ok:
                plan: *87
                fault: null
                steps:
                - *1
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock 2d39e93684604e72823\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "2d39e93684604e72823f163e7f638d2d", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *1
                - *16
                - *17
                - *18
                - *36
                - &113 {slot: B, statement: {Redis: {name: SET, text: "SET lock f9e3709821384f4995e\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes 'f9e3709821384f4995e98dfb3f42ed43', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *113
                - *113
                - *113
                - *113
                - *113
                - *113
                - *113
                - *113
                - *113
                - *36
                - *67
                - *98
                - *69
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock f9e3709821384f4995e\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes 'f9e3709821384f4995e98dfb3f42ed43'], keys: [[EVAL, !bytes 'lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 2d39e93684604e72823\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "2d39e93684604e72823f163e7f638d2d"], keys: [[EVAL, !bytes 'lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Answered: 16}, {Answered: 17}, {Answered: 18}, {Answered: 19}, {Answered: 20}, {Answered: 21}, {Ended: B}, {Answered: 5}, {Answered: 22}, {Ended: A}]
                trace:
                - *26
                - *27
                - *28
                - *29
                - *30
                - *88
                - *89
                - *114
                - *115
                - *116
                - [*117, 11]
                - [*118, 12]
                - [*119, 13]
                - [*120, 14]
                - [*121, 15]
                - [*122, 16]
                - [*72, 17]
                - [*73, 18]
                - [*74, 19]
                - [*75, 20]
                - [*76, 21]
                - *123
                - *124
                reached: 1
                exchanges: *22
                endings: *12
                logs: {}
                state:
                  clock: {start: 1799142615.0133054, length: 2.6376490592956543}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *94
                  expired_keys: []
                  ports: *14
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *111
                  states:
                  - [[Absent], [Absent]]
                  - [[Absent], [{Expiring: 89992}]]
                  - [[{Expiring: 89965}], [{Expiring: 89932}]]
                  - [[{Expiring: 89925}], [{Expiring: 89924}]]
                  - [[{Expiring: 89923}], [{Expiring: 89922}]]
                  - [[{Expiring: 89852}], [{Expiring: 89836}]]
                  - [[{Expiring: 89803}], [{Expiring: 89789}]]
                  - [[{Expiring: 89560}], [{Expiring: 89559}]]
                  - [[{Expiring: 89328}], [{Expiring: 89322}]]
                  - [[{Expiring: 89096}], [{Expiring: 89094}]]
                  - [[{Expiring: 88872}], [{Expiring: 88872}]]
                  - [[{Expiring: 88656}], [{Expiring: 88655}]]
                  - [[{Expiring: 88443}], [{Expiring: 88442}]]
                  - [[{Expiring: 88220}], [{Expiring: 88219}]]
                  - [[{Expiring: 88003}], [{Expiring: 88000}]]
                  - [[{Expiring: 87780}], [{Expiring: 87775}]]
                  - [[{Expiring: 87570}], [{Expiring: 87570}]]
                  - [[{Expiring: 87564}], [{Expiring: 87560}]]
                  - [[{Expiring: 87558}], [{Expiring: 87558}]]
                  - [[{Expiring: 87551}], [{Expiring: 87550}]]
                  - [[{Expiring: 87538}], [{Expiring: 87533}]]
                  - [[{Expiring: 87521}], [{Expiring: 87520}]]
                  - [[{Expiring: 87517}], [Absent]]
            has_references: true
          - trial: {plan: *91, conditions: &125 {keys: [[0, !bytes 'lock']], expiring: [], is_real_time: false, denial: {key: 0, failure: Error}}, is_replay: false}
            run:
              Ok:
                plan: *91
                fault: null
                steps:
                - *1
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock 254d935f3aa643a3b98\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "254d935f3aa643a3b98bd288d05e5121", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *1
                - *16
                - *17
                - *36
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock 0f21c10260fd403cbbd\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "0f21c10260fd403cbbd1e73c42fbedcb", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Error: {message: locklab_source_probe, conflict: null}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: Reject, overlaps_job: false, follows_response: false}
                - *18
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 254d935f3aa643a3b98\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "254d935f3aa643a3b98bd288d05e5121"], keys: [[EVAL, !bytes 'lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: &127 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 4}, {Answered: 7}, {Answered: 8}, {Ended: A}]
                trace: &128
                - *26
                - *27
                - *28
                - *29
                - *107
                - *108
                - *110
                - [*92, 7]
                - [*82, 8]
                reached: 1
                exchanges: &129
                - *11
                - slot: B
                  request: POST /stampede/key
                  status: 500
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "<!doctype html>\n<html lang=en>\n<title>500 Internal Server Error</title>\n<h1>Internal Server Error</h1>\n<p>The server encountered an internal error and was unable to complete your request. Either the server is overloaded or there is an error in the application.</p>\n"
                endings: &130 {A: *3, B: {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 500\n"}}
                logs:
                  B: "[2027-01-05 09:50:18,146] ERROR in app: Exception on /stampede/key [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/checkers/fixtures/apps/lookalikes/server.py\", line 97, in stampede\n    try_lock(token)\n  File \"/locklab/checkers/fixtures/apps/lookalikes/server.py\", line 87, in try_lock\n    if store.set(\"lock\", token, nx=True, ex=90):\n       ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/utils.py\", line 523, in wrapper\n    return func(*args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 4457, in set\n    return self.execute_command(\"SET\", *pieces, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 867, in execute_command\n    return self._execute_command(*args, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 889, in _execute_command\n    result = conn.retry.call_with_retry(\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 890, in <lambda>\n    lambda: self._send_command_parse_response(\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 819, in _send_command_parse_response\n    return self.parse_response(conn, command_name, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 935, in parse_response\n    response = connection.read_response()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/connection.py\", line 1437, in read_response\n    raise response\nredis.exceptions.ResponseError: REJECTED locklab_source_probe\n127.0.0.1 - - [05/Jan/2027 09:50:18] \"\e[35m\e[1mPOST /stampede/key HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1799142617.99817, length: 0.3801991939544678}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *13
                  expired_keys: []
                  ports: *14
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *125
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 89999}]], *83, *126, [[{Expiring: 89922}], [{Expiring: 89922}]], [[{Expiring: 89906}], [{Expiring: 89906}]], [[{Expiring: 89849}], [{Expiring: 89846}]], [[{Expiring: 89844}], [{Expiring: 89839}]], [[{Expiring: 89838}], [Absent]]]
            has_references: false
          - trial: {plan: *91, conditions: &131 {keys: [[0, !bytes 'lock']], expiring: [], is_real_time: false, denial: {key: 0, failure: Disconnect}}, is_replay: false}
            run:
              Ok:
                plan: *91
                fault: null
                steps:
                - *1
                - {slot: A, statement: {Redis: {name: SET, text: "SET lock 1b997050aa654dda882\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "1b997050aa654dda8823de48f44adf0a", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *1
                - *16
                - *17
                - *36
                - {slot: B, statement: {Redis: {name: SET, text: "SET lock 0d20cd19fd5a4b738d6\u2026 NX EX 90", arguments: [!bytes 'lock', !bytes "0d20cd19fd5a4b738d6ed46f0d2b4742", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - *18
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 lock 1b997050aa654dda882\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'lock', !bytes "1b997050aa654dda8823de48f44adf0a"], keys: [[EVAL, !bytes 'lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *127
                trace: *128
                reached: 1
                exchanges: *129
                endings: *130
                logs:
                  B: "[2027-01-05 09:50:18,464] ERROR in app: Exception on /stampede/key [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/checkers/fixtures/apps/lookalikes/server.py\", line 97, in stampede\n    try_lock(token)\n  File \"/locklab/checkers/fixtures/apps/lookalikes/server.py\", line 87, in try_lock\n    if store.set(\"lock\", token, nx=True, ex=90):\n       ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/utils.py\", line 523, in wrapper\n    return func(*args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 4457, in set\n    return self.execute_command(\"SET\", *pieces, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 867, in execute_command\n    return self._execute_command(*args, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 889, in _execute_command\n    result = conn.retry.call_with_retry(\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 132, in call_with_retry\n    raise error\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 890, in <lambda>\n    lambda: self._send_command_parse_response(\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 819, in _send_command_parse_response\n    return self.parse_response(conn, command_name, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 935, in parse_response\n    response = connection.read_response()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/connection.py\", line 1407, in read_response\n    response = self._parser.read_response(\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/hiredis.py\", line 238, in read_response\n    self.read_from_socket(timeout=timeout)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/hiredis.py\", line 194, in read_from_socket\n    raise ConnectionError(SERVER_CLOSED_CONNECTION_ERROR)\nredis.exceptions.ConnectionError: Connection closed by server.\n127.0.0.1 - - [05/Jan/2027 09:50:18] \"\e[35m\e[1mPOST /stampede/key HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1799142618.407007, length: 0.2632284164428711}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *13
                  expired_keys: []
                  ports: *14
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *131
                  states: [[[Absent], [Absent]], [[Absent], [{Expiring: 89999}]], *132, [[{Expiring: 89999}], [{Expiring: 89998}]], [[{Expiring: 89972}], [{Expiring: 89971}]], [[{Expiring: 89959}], [{Expiring: 89958}]], [[{Expiring: 89933}], [{Expiring: 89931}]], [[{Expiring: 89919}], [{Expiring: 89918}]], [[{Expiring: 89917}], [Absent]]]
            has_references: false
        sources:
          "0": {was_tried: true, traces: [[*35, [{file: server.py, line: 87, function: try_lock, is_package: false}, {file: server.py, line: 97, function: stampede, is_package: false}]]], naming_table: []}
          "5": {was_tried: true, traces: [[*23, [{file: server.py, line: 104, function: stampede, is_package: false}]]], naming_table: []}
          "8": {was_tried: true, traces: [[*60, [{file: server.py, line: 103, function: stampede, is_package: false}]]], naming_table: []}
        failure: null
  unchecked: []
  independent: []
  aborted: null
