Checked:
  testbed: {versions: [Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, bottleneck: null, refusals: null}
  catalog: {tables: [], indirect: [], routines: [], committing: [], compound: [], notifying: [], triggered: [], deferred: {}, unique: {}, cascading: [], neighbours: {}, is_mutable: false}
  recording: null
  requests: []
  pairs:
  - operations: [null, false]
    progress: {coverage: {run: [2, 0], missed: [0, 0], pending: [2, 6]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial: &56
      - plan: &14 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock f0030990434f490ab3a\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'f0030990434f490ab3ad693e0f2267b4', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &15 {slot: A, statement: &1 {Redis: {name: DECRBY, text: DECRBY balance 10, arguments: [!bytes 'balance', [49, 48]], keys: [[DECRBY, !bytes 'balance']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "90"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock f0030990434f490ab3a\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'f0030990434f490ab3ad693e0f2267b4'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 52e30178776a4bfaa3d\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "52e30178776a4bfaa3d8c57827195f93", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &16 {slot: B, statement: *1, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "80"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 52e30178776a4bfaa3d\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "52e30178776a4bfaa3d8c57827195f93"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &17 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &18
        - &29 [&22 {id: &6 {actor: A, label: 2547978664, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &49 [&23 {id: &7 {actor: A, label: 4174854461, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [&24 {id: &8 {actor: A, label: 1823670652, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&25 {id: &3 {actor: B, label: 2547978664, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - &26 [{id: &4 {actor: B, label: 4174854461, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &27 [{id: &5 {actor: B, label: 1823670652, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &19 [&10 {slot: A, request: POST /impatient, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'paid'}, &9 {slot: B, request: POST /impatient, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'paid'}]
        endings: &11 {A: &2 {has_succeeded: true, exit: {Code: 0}, stdout: paid, stderr: ""}, B: *2}
        logs: {}
        state:
          clock: {start: 1798830815.924695, length: 0.17018628120422363}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: &12 [{key: [0, !bytes 'balance'], old: "100", new: "80", has_ttl: false}]
          expired_keys: []
          ports: &13 [12229, 12853, 16743, 28437, 33315, 33665, 34237, 34457, 34983, 35063, 35677, 35861, 37905, 38119, 38269, 38823, 39929, 42161, 42205, 43109, 44051, 44693]
          delay_queues: []
          has_unread_keys: false
      - plan: &32 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 5e9c1a7a24bd4f6d85f\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "5e9c1a7a24bd4f6d85f21bcfac20e32c", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &20 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "90"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 5e9c1a7a24bd4f6d85f\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "5e9c1a7a24bd4f6d85f21bcfac20e32c"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 6614c186d6ef42f0af4\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "6614c186d6ef42f0af4753447e70e321", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "80"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 6614c186d6ef42f0af4\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "6614c186d6ef42f0af4753447e70e321"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace:
        - [&33 {id: *3, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [&34 {id: *4, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [&35 {id: *5, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&36 {id: *6, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - &37 [{id: *7, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &38 [{id: *8, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: [*9, *10]
        endings: *11
        logs: {}
        state:
          clock: {start: 1798830816.1592183, length: 0.4975743293762207}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: *12
          expired_keys: []
          ports: *13
          delay_queues: []
          has_unread_keys: false
      - plan: *14
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 11b15a93d9a2476fab1\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "11b15a93d9a2476fab1d7f72305570d6", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *15
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 11b15a93d9a2476fab1\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "11b15a93d9a2476fab1d7f72305570d6"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 597af2bb85c841e2b49\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "597af2bb85c841e2b49d960b06f8ab0d", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *16
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 597af2bb85c841e2b49\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "597af2bb85c841e2b49d960b06f8ab0d"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: *17
        trace: *18
        reached: 0
        exchanges: *19
        endings: *11
        logs: {}
        state:
          clock: {start: 1798830816.731574, length: 0.6491577625274658}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: *12
          expired_keys: []
          ports: *13
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - &57
        Reference:
          plan: {order: [A], pauses: [], swaps_workers: false}
          fault: null
          steps:
          - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 510ad44c71f04771a45\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "510ad44c71f04771a453b5193e2aa140", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *15
          - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 510ad44c71f04771a45\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "510ad44c71f04771a453b5193e2aa140"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}]
          trace: [[{id: *6, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *7, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *8, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
          reached: 0
          exchanges: [*10]
          endings: {A: *2}
          logs: {}
          state:
            clock: {start: 1798830820.6684105, length: 0.2751026153564453}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: &21 [&40 {key: [0, !bytes 'balance'], old: "100", new: "90", has_ttl: false}]
            expired_keys: []
            ports: *13
            delay_queues: []
            has_unread_keys: false
      - &58
        Reference:
          plan: {order: [B], pauses: [], swaps_workers: false}
          fault: null
          steps:
          - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock a3edaea8390a4d3aa23\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'a3edaea8390a4d3aa23b44b37971c7d4', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *20
          - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock a3edaea8390a4d3aa23\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'a3edaea8390a4d3aa23b44b37971c7d4'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}]
          trace: [[{id: *3, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *4, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: *5, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
          reached: 0
          exchanges: [*9]
          endings: {B: *2}
          logs: {}
          state:
            clock: {start: 1798830821.0405107, length: 0.2084352970123291}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *21
            expired_keys: []
            ports: *13
            delay_queues: []
            has_unread_keys: false
      - &59
        Reference:
          plan: *14
          fault: null
          steps:
          - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 5d06fd9f862e46e18ac\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "5d06fd9f862e46e18ac4a76ca62c69ac", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *15
          - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 5d06fd9f862e46e18ac\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "5d06fd9f862e46e18ac4a76ca62c69ac"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 1067c7a3c8f64b538ef\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "1067c7a3c8f64b538ef9fdd19d43e473", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *16
          - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 1067c7a3c8f64b538ef\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "1067c7a3c8f64b538ef9fdd19d43e473"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: *17
          trace: *18
          reached: 0
          exchanges: *19
          endings: *11
          logs: {}
          state:
            clock: {start: 1798830821.426587, length: 0.44481420516967773}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *12
            expired_keys: []
            ports: *13
            delay_queues: []
            has_unread_keys: false
      - &60
        Reference:
          plan: *14
          fault: null
          steps:
          - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock d0782fceb0a14afba30\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'd0782fceb0a14afba30e1c0b79832a89', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 9b2503bda5d54da0b53\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "9b2503bda5d54da0b535b500ce7a6225", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - &28 {slot: A, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "90"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 9b2503bda5d54da0b53\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "9b2503bda5d54da0b535b500ce7a6225"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *16
          - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock d0782fceb0a14afba30\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'd0782fceb0a14afba30e1c0b79832a89'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 0}, {Answered: 4}, {Answered: 5}, {Ended: B}]
          trace:
          - [*22, 1]
          - &30 [*23, 2]
          - &31 [*24, 3]
          - [*25, 0]
          - *26
          - *27
          reached: 0
          exchanges: *19
          endings: *11
          logs: {}
          state:
            clock: {start: 1798830821.9722543, length: 0.577150821685791}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *12
            expired_keys: []
            ports: *13
            delay_queues: []
            has_unread_keys: false
      - &61
        Reference:
          plan: *14
          fault: null
          steps:
          - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock e8924b4bc8e64085ab3\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'e8924b4bc8e64085ab388ba3ea8bb323', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *15
          - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock e8924b4bc8e64085ab3\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'e8924b4bc8e64085ab388ba3ea8bb323'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock ed98f693109d4ab68a5\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'ed98f693109d4ab68a5d86065c153aa0', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *16
          - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock ed98f693109d4ab68a5\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'ed98f693109d4ab68a5d86065c153aa0'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: *17
          trace: *18
          reached: 0
          exchanges: *19
          endings: *11
          logs: {}
          state:
            clock: {start: 1798830822.6859376, length: 1.548449993133545}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *12
            expired_keys: []
            ports: *13
            delay_queues: []
            has_unread_keys: false
      - &62
        Reference:
          plan: *14
          fault: null
          steps:
          - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock de1b6fcb5c4d44ccb11\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'de1b6fcb5c4d44ccb11eaa4991aa5b20', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock d5326e8068544a49b95\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'd5326e8068544a49b953ad955069b3cf', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *28
          - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock de1b6fcb5c4d44ccb11\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'de1b6fcb5c4d44ccb11eaa4991aa5b20'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *16
          - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock d5326e8068544a49b95\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'd5326e8068544a49b953ad955069b3cf'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Ended: B}]
          trace:
          - *29
          - *30
          - *31
          - [*25, 1]
          - *26
          - *27
          reached: 0
          exchanges: *19
          endings: *11
          logs: {}
          state:
            clock: {start: 1798830824.3245115, length: 0.3214840888977051}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *12
            expired_keys: []
            ports: *13
            delay_queues: []
            has_unread_keys: false
      - &63
        Reference:
          plan: *32
          fault: null
          steps:
          - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock ac1913276a88439d835\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'ac1913276a88439d835baa6594c022ac', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock b342002ac44e4e52822\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'b342002ac44e4e52822102364ccb9de0', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "90"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock b342002ac44e4e52822\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'b342002ac44e4e52822102364ccb9de0'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *1, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "80"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock ac1913276a88439d835\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'ac1913276a88439d835baa6594c022ac'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 0}, {Answered: 4}, {Answered: 5}, {Ended: A}]
          trace:
          - [*33, 1]
          - [*34, 2]
          - [*35, 3]
          - [*36, 0]
          - *37
          - *38
          reached: 0
          exchanges: *19
          endings: *11
          logs: {}
          state:
            clock: {start: 1798830824.6928856, length: 0.2730884552001953}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *12
            expired_keys: []
            ports: *13
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &41 {order: [A, B], pauses: [*7], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock d9ec795ceb08470f959\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'd9ec795ceb08470f9597cd9f3d99b444', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - &42 {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "90"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: true}
            - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock fba046839bf443edb8b\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'fba046839bf443edb8b309c2554a10a1', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - &39 {slot: B, statement: &47 {Redis: {name: GET, text: GET balance, arguments: [!bytes 'balance'], keys: [[GET, !bytes 'balance']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "100"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *39
            - *39
            events: &43 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace: &44
            - *29
            - &65 [&50 {id: *3, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [&51 {id: {actor: B, label: 4062220998, occurrence: 0}, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&52 {id: {actor: B, label: 4062220998, occurrence: 1}, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&53 {id: {actor: B, label: 4062220998, occurrence: 2}, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - &66 [{id: *7, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            reached: 1
            exchanges: &45 [{slot: A, request: POST /impatient, status: 503, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'timed out'}, &54 {slot: B, request: POST /impatient, status: 423, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'busy'}]
            endings: &46 {A: {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 503\n"}, B: &55 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 423\n"}}
            logs: {}
            state:
              clock: {start: 1798830817.6946237, length: 2.8655285835266113}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: [*40, {key: [0, !bytes 'wallet:lock'], old: null, new: d9ec795ceb08470f9597cd9f3d99b444, has_ttl: true}]
              expired_keys: []
              ports: *13
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *41
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 27ab120bbbb94da4896\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "27ab120bbbb94da48966bab1ba761a9a", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *42
            - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock e583c82f9e8f46dd931\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'e583c82f9e8f46dd931591180dc3a513', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *39
            - *39
            - *39
            events: *43
            trace: *44
            reached: 1
            exchanges: *45
            endings: *46
            logs: {}
            state:
              clock: {start: 1798830825.0339484, length: 2.9253411293029785}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: [*40, {key: [0, !bytes 'wallet:lock'], old: null, new: "27ab120bbbb94da48966bab1ba761a9a", has_ttl: true}]
              expired_keys: []
              ports: *13
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[leftover, 1], {opener: *6, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*8], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 030842437b51443cbc9\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "030842437b51443cbc940bfedfc45d04", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *15
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 030842437b51443cbc9\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "030842437b51443cbc940bfedfc45d04"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 9503a26b94cd4d2a804\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "9503a26b94cd4d2a8048227412548aae", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - &48 {slot: B, statement: *47, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "90"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *48
            - *48
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace:
            - *29
            - *49
            - &70 [*50, 3]
            - [*51, 4]
            - [*52, 5]
            - [*53, 6]
            - [&67 {id: *8, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            reached: 1
            exchanges: [*10, *54]
            endings: {A: *2, B: *55}
            logs: {}
            state:
              clock: {start: 1798830828.3349535, length: 3.118279218673706}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *21
              expired_keys: []
              ports: *13
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: [[leftover, 1, {window_end: 'redis: DECRBY balance 10', sources: &82 {was_tried: true, traces: [[*6, [{file: wallet.py, line: 31, function: acquire, is_package: false}, {file: wallet.py, line: 146, function: impatient, is_package: false}]]], naming_table: []}, fix: Untried}]]
    locks:
    - operations: [null, false]
      baseline:
        serial: *56
        order_varies: false
        entries:
        - *57
        - *58
        - *59
        - *60
        - *61
        - *62
        - *63
      evidence:
        study:
          holder: A
          keys: [[0, !bytes 'wallet:lock']]
          are_known: false
          denied: [0]
          runs:
          - trial: {plan: *14, conditions: &64 {keys: [[0, !bytes 'wallet:lock']], expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *14
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock d137a1fe841f412387c\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'd137a1fe841f412387cf4db2ff548480', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *15
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock d137a1fe841f412387c\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'd137a1fe841f412387cf4db2ff548480'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock d0d2131c33174b148c4\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'd0d2131c33174b148c41600ab038d3be', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *16
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock d0d2131c33174b148c4\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'd0d2131c33174b148c41600ab038d3be'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *17
                trace: *18
                reached: 0
                exchanges: *19
                endings: *11
                logs: {}
                state:
                  clock: {start: 1798830835.8101144, length: 0.7869279384613037}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *12
                  expired_keys: []
                  ports: *13
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *64
                  states: [[[Absent], [{Expiring: 89972}]], [[{Expiring: 89823}], [{Expiring: 89795}]], [[{Expiring: 89784}], [Absent]], [[Absent], [{Expiring: 90000}]], [[{Expiring: 89963}], [{Expiring: 89961}]], [[{Expiring: 89955}], [Absent]]]
            has_references: false
          - trial: {plan: *41, conditions: *64, is_replay: false}
            run:
              Ok:
                plan: *41
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock c73c4e38227645589cb\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'c73c4e38227645589cb593a396da4822', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *42
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock e9310cd852d949bf8fc\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'e9310cd852d949bf8fc48fc3c1380e86', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *39
                - *39
                - *39
                events: *43
                trace: *44
                reached: 1
                exchanges: *45
                endings: *46
                logs: {}
                state:
                  clock: {start: 1798830836.670178, length: 3.2836172580718994}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: [*40, {key: [0, !bytes 'wallet:lock'], old: null, new: c73c4e38227645589cb593a396da4822, has_ttl: true}]
                  expired_keys: []
                  ports: *13
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *64
                  states: [[[Absent], [{Expiring: 89984}]], [[{Expiring: 89593}], [{Expiring: 89560}]], [[{Expiring: 88723}], [{Expiring: 88699}]], [[{Expiring: 87870}], [{Expiring: 87868}]], [[{Expiring: 87057}], [{Expiring: 87041}]], [[{Expiring: 86993}], [{Expiring: 86987}]]]
            has_references: false
          - trial: {plan: *41, conditions: &68 {keys: [[0, !bytes 'wallet:lock']], expiring: [0], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *41
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 401a978fbe1b443cb5c\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "401a978fbe1b443cb5c1ed311768616b", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "80"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 38f90d430e084710938\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "38f90d430e0847109387653a36a81879", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *1, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "90"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 38f90d430e084710938\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "38f90d430e0847109387653a36a81879"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 401a978fbe1b443cb5c\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "401a978fbe1b443cb5c1ed311768616b"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Paused: 1}, {LockExpired: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 1}, {Answered: 5}, {Ended: A}]
                trace:
                - *29
                - *65
                - [{id: *4, position: 1, pauses_before: 1, is_uncontended: false}, 3]
                - [{id: *5, position: 1, pauses_before: 1, is_uncontended: false}, 4]
                - *66
                - [*67, 5]
                reached: 1
                exchanges: *19
                endings: *11
                logs: {}
                state:
                  clock: {start: 1798830840.0584643, length: 0.9621341228485107}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *12
                  expired_keys: []
                  ports: *13
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *68
                  states: [[[Absent], [{Expiring: 89998}]], [[Absent], [{Expiring: 89991}]], [[{Expiring: 89842}], [{Expiring: 89839}]], [[{Expiring: 89816}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &69 {order: [A, B], pauses: [*8, *4], swaps_workers: false}, conditions: *68, is_replay: false}
            run:
              Ok:
                plan: *69
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock eb5523ab8eb94395b6d\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'eb5523ab8eb94395b6da310402f57bb5', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *15
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock eb5523ab8eb94395b6d\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes 'eb5523ab8eb94395b6da310402f57bb5'], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 6d192696b83f4092853\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "6d192696b83f4092853ca228f3be7d53", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *16
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 6d192696b83f4092853\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "6d192696b83f4092853ca228f3be7d53"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {LockExpired: A}, {Answered: 3}, {Paused: 4}, {Answered: 2}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Ended: B}]
                trace:
                - *29
                - *49
                - *70
                - [&72 {id: *8, position: 0, pauses_before: 2, is_uncontended: false}, 2]
                - [&73 {id: *4, position: 1, pauses_before: 2, is_uncontended: true}, 4]
                - &74 [{id: *5, position: 1, pauses_before: 2, is_uncontended: true}, 5]
                reached: 2
                exchanges: *19
                endings: *11
                logs: {}
                state:
                  clock: {start: 1798830841.1376247, length: 1.1774070262908936}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *12
                  expired_keys: []
                  ports: *13
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *68
                  states: [[[Absent], [{Expiring: 89999}]], [[{Expiring: 89879}], [{Expiring: 89847}]], [[Absent], [{Expiring: 89951}]], [[{Expiring: 89781}], [{Expiring: 89705}]], [[{Expiring: 89636}], [{Expiring: 89595}]], [[{Expiring: 89565}], [Absent]]]
            has_references: false
          - trial: {plan: &71 {order: [A, B], pauses: [*7, *4], swaps_workers: false}, conditions: *68, is_replay: false}
            run:
              Ok:
                plan: *71
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 1a576b37dd544fa4a6b\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "1a576b37dd544fa4a6b0ec51ac471781", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *15
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 7f1e70b684d24c6e946\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "7f1e70b684d24c6e946bb1d716ddd69f", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *16
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 1a576b37dd544fa4a6b\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "1a576b37dd544fa4a6b0ec51ac471781"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 7f1e70b684d24c6e946\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "7f1e70b684d24c6e946bb1d716ddd69f"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Paused: 1}, {LockExpired: A}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Answered: 4}, {Ended: A}, {Answered: 3}, {Answered: 5}, {Ended: B}]
                trace:
                - *29
                - *65
                - [{id: *7, position: 0, pauses_before: 2, is_uncontended: false}, 1]
                - [*72, 4]
                - [*73, 3]
                - *74
                reached: 2
                exchanges: *19
                endings: *11
                logs: {}
                state:
                  clock: {start: 1798830842.6484087, length: 0.8695282936096191}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *12
                  expired_keys: []
                  ports: *13
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *68
                  states: [[[Absent], [{Expiring: 89988}]], [[Absent], [{Expiring: 89995}]], [[{Expiring: 89911}], [{Expiring: 89894}]], [[{Expiring: 89868}], [{Expiring: 89843}]], [[{Expiring: 89775}], [{Expiring: 89764}]], [[{Expiring: 89731}], [Absent]]]
            has_references: false
          - trial: {plan: *41, conditions: &75 {keys: [[0, !bytes 'wallet:lock']], expiring: [], is_real_time: false, denial: {key: 0, failure: Timeout}}, is_replay: false}
            run:
              Ok:
                plan: *41
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock c80e8bb5fe92466cbb6\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes 'c80e8bb5fe92466cbb6008a652a4fcaa', [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *42
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 7c473a1e58a64fcaa38\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "7c473a1e58a64fcaa382f19c42b209bd", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *39
                - *39
                - *39
                events: *43
                trace: *44
                reached: 1
                exchanges: *45
                endings: *46
                logs: {}
                state:
                  clock: {start: 1798830843.7533693, length: 3.144796133041382}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: [*40, {key: [0, !bytes 'wallet:lock'], old: null, new: c80e8bb5fe92466cbb6008a652a4fcaa, has_ttl: true}]
                  expired_keys: []
                  ports: *13
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *75
                  states: [[[Absent], [{Expiring: 89981}]], [[{Expiring: 89746}], [{Expiring: 89735}]], [[{Expiring: 88890}], [{Expiring: 88878}]], [[{Expiring: 88071}], [{Expiring: 88064}]], [[{Expiring: 87234}], [{Expiring: 87195}]], [[{Expiring: 87144}], [{Expiring: 87102}]]]
            has_references: false
          - trial: {plan: *41, conditions: &76 {keys: [[0, !bytes 'wallet:lock']], expiring: [], is_real_time: false, denial: {key: 0, failure: Error}}, is_replay: false}
            run:
              Ok:
                plan: *41
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 5facfcae382346d7a0f\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "5facfcae382346d7a0f7e77a86bfd519", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *15
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 699817f400d64ae4bc6\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "699817f400d64ae4bc60bb951f0a56d5", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Error: {message: locklab_source_probe, conflict: null}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: Reject, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 5facfcae382346d7a0f\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "5facfcae382346d7a0f7e77a86bfd519"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: &77 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Ended: B}, {Answered: 1}, {Answered: 3}, {Ended: A}]
                trace: &78 [*29, *65, *66, [*67, 3]]
                reached: 1
                exchanges: &79 [*10, {slot: B, request: POST /impatient, status: 500, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<!doctype html>\n<html lang=en>\n<title>500 Internal Server Error</title>\n<h1>Internal Server Error</h1>\n<p>The server encountered an internal error and was unable to complete your request. Either the server is overloaded or there is an error in the application.</p>\n"}]
                endings: &80 {A: *2, B: {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 500\n"}}
                logs:
                  B: "[2027-01-01 19:14:07,438] ERROR in app: Exception on /impatient [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/wallet.py\", line 146, in impatient\n    if not acquire():\n           ^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/wallet.py\", line 31, in acquire\n    return bool(store.set(key, flask.g.token, nx=True, ex=90))\n                ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/utils.py\", line 523, in wrapper\n    return func(*args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 4457, in set\n    return self.execute_command(\"SET\", *pieces, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 867, in execute_command\n    return self._execute_command(*args, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 889, in _execute_command\n    result = conn.retry.call_with_retry(\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 890, in <lambda>\n    lambda: self._send_command_parse_response(\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 819, in _send_command_parse_response\n    return self.parse_response(conn, command_name, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 935, in parse_response\n    response = connection.read_response()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/connection.py\", line 1437, in read_response\n    raise response\nredis.exceptions.ResponseError: REJECTED locklab_source_probe\n127.0.0.1 - - [01/Jan/2027 19:14:07] \"\e[35m\e[1mPOST /impatient HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798830847.0610025, length: 0.7238481044769287}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *21
                  expired_keys: []
                  ports: *13
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *76
                  states: [[[Absent], [{Expiring: 89985}]], [[{Expiring: 89794}], [{Expiring: 89791}]], [[{Expiring: 89693}], [{Expiring: 89667}]], [[{Expiring: 89647}], [Absent]]]
            has_references: false
          - trial: {plan: *41, conditions: &81 {keys: [[0, !bytes 'wallet:lock']], expiring: [], is_real_time: false, denial: {key: 0, failure: Disconnect}}, is_replay: false}
            run:
              Ok:
                plan: *41
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET wallet:lock 4b6b063d5204497fa92\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "4b6b063d5204497fa92d15657350f539", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *15
                - {slot: B, statement: {Redis: {name: SET, text: "SET wallet:lock 702849cdf4bb452cb8c\u2026 NX EX 90", arguments: [!bytes 'wallet:lock', !bytes "702849cdf4bb452cb8ca2865f1d54894", [78, 88], [69, 88], [57, 48]], keys: [[SET, !bytes 'wallet:lock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL return redis.call('\u2026 1 wallet:lock 4b6b063d5204497fa92\u2026", arguments: [!bytes 'return redis.call(''get'', KEYS[1]) == ARGV[1] and redis.call(''del'', KEYS[1])', [49], !bytes 'wallet:lock', !bytes "4b6b063d5204497fa92d15657350f539"], keys: [[EVAL, !bytes 'wallet:lock']], script_hash: "589a13f68148d505b411b935b9defdb1339bd522", parts: ["7d496ce286ce96cd"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *77
                trace: *78
                reached: 1
                exchanges: *79
                endings: *80
                logs:
                  B: "[2027-01-01 19:14:08,408] ERROR in app: Exception on /impatient [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/wallet.py\", line 146, in impatient\n    if not acquire():\n           ^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/wallet.py\", line 31, in acquire\n    return bool(store.set(key, flask.g.token, nx=True, ex=90))\n                ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/utils.py\", line 523, in wrapper\n    return func(*args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 4457, in set\n    return self.execute_command(\"SET\", *pieces, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 867, in execute_command\n    return self._execute_command(*args, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 889, in _execute_command\n    result = conn.retry.call_with_retry(\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 132, in call_with_retry\n    raise error\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 890, in <lambda>\n    lambda: self._send_command_parse_response(\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 819, in _send_command_parse_response\n    return self.parse_response(conn, command_name, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 935, in parse_response\n    response = connection.read_response()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/connection.py\", line 1407, in read_response\n    response = self._parser.read_response(\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/hiredis.py\", line 238, in read_response\n    self.read_from_socket(timeout=timeout)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/hiredis.py\", line 194, in read_from_socket\n    raise ConnectionError(SERVER_CLOSED_CONNECTION_ERROR)\nredis.exceptions.ConnectionError: Connection closed by server.\n127.0.0.1 - - [01/Jan/2027 19:14:08] \"\e[35m\e[1mPOST /impatient HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798830847.8732483, length: 0.9050135612487793}
                  changes: []
                  calls: []
                  violation: null
                  keys: []
                  key_changes: *21
                  expired_keys: []
                  ports: *13
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *81
                  states: [[[Absent], [{Expiring: 89994}]], [[{Expiring: 89703}], [{Expiring: 89660}]], [[{Expiring: 89527}], [{Expiring: 89514}]], [[{Expiring: 89497}], [Absent]]]
            has_references: false
        sources: {"0": *82}
        failure: null
  unchecked: []
  independent: []
  aborted: null
