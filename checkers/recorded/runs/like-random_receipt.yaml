Checked:
  testbed: {versions: [Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, bottleneck: null, refusals: null}
  catalog: {tables: [], indirect: [], routines: [], committing: [], compound: [], notifying: [], triggered: [], deferred: {}, unique: {}, cascading: [], neighbours: {}, is_mutable: false}
  recording: null
  requests: []
  pairs:
  - operations: [[webhook, webhook], false]
    progress: {coverage: {run: [1, 0], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &9 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('setn\u2026 2 receipt paid_via lteignimorrt webhook", arguments: [!bytes "\n    if redis.call('setnx', KEYS[1], ARGV[1]) == 1 then redis.call('set', KEYS[2], ARGV[2]) end", [50], !bytes 'receipt', !bytes 'paid_via', !bytes 'lteignimorrt', !bytes 'webhook'], keys: [[EVAL, !bytes 'receipt']], script_hash: "103e754017e5fe9b78cfe32237e5dc7edc947afa", parts: [ac2a63aff384d107]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('setn\u2026 2 receipt paid_via rtphqluqbcwu webhook", arguments: [!bytes "\n    if redis.call('setnx', KEYS[1], ARGV[1]) == 1 then redis.call('set', KEYS[2], ARGV[2]) end", [50], !bytes 'receipt', !bytes 'paid_via', !bytes 'rtphqluqbcwu', !bytes 'webhook'], keys: [[EVAL, !bytes 'receipt']], script_hash: "103e754017e5fe9b78cfe32237e5dc7edc947afa", parts: [ac2a63aff384d107]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
        events: &10 [{Answered: 0}, {Ended: A}, {Answered: 1}, {Ended: B}]
        trace: &11 [&44 [&19 {id: &3 {actor: A, label: 2932299184, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &2 {actor: B, label: 2932299184, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 1]]
        reached: 0
        exchanges: &12 [&5 {slot: A, request: POST /webhook, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"ok\":true}\n"}, &4 {slot: B, request: POST /webhook, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"ok\":true}\n"}]
        endings: &6 {A: &1 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *1}
        logs: {}
        state:
          clock: {start: 1799143239.195331, length: 0.14127731323242188}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: [&7 {key: [0, !bytes 'paid_via'], old: null, new: webhook, has_ttl: false}, {key: [0, !bytes 'receipt'], old: null, new: lteignimorrt, has_ttl: false}]
          expired_keys: []
          ports: &8 [23620, 28798, 29637, 29749, 34023, 35515, 35579, 37395, 38283, 38999, 39045, 39209, 39999, 40219, 40493, 42591, 42731, 43235, 44315, 44477, 45227, 45723]
          delay_queues: []
          has_unread_keys: false
      - plan: &13 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('setn\u2026 2 receipt paid_via mdmjazbsogzl webhook", arguments: [!bytes "\n    if redis.call('setnx', KEYS[1], ARGV[1]) == 1 then redis.call('set', KEYS[2], ARGV[2]) end", [50], !bytes 'receipt', !bytes 'paid_via', !bytes 'mdmjazbsogzl', !bytes 'webhook'], keys: [[EVAL, !bytes 'receipt']], script_hash: "103e754017e5fe9b78cfe32237e5dc7edc947afa", parts: [ac2a63aff384d107]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('setn\u2026 2 receipt paid_via nyovlbxcxjpd webhook", arguments: [!bytes "\n    if redis.call('setnx', KEYS[1], ARGV[1]) == 1 then redis.call('set', KEYS[2], ARGV[2]) end", [50], !bytes 'receipt', !bytes 'paid_via', !bytes 'nyovlbxcxjpd', !bytes 'webhook'], keys: [[EVAL, !bytes 'receipt']], script_hash: "103e754017e5fe9b78cfe32237e5dc7edc947afa", parts: [ac2a63aff384d107]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
        events: &14 [{Answered: 0}, {Ended: B}, {Answered: 1}, {Ended: A}]
        trace: &15 [[&21 {id: *2, position: 0, pauses_before: 0, is_uncontended: false}, 0], [&50 {id: *3, position: 1, pauses_before: 0, is_uncontended: true}, 1]]
        reached: 0
        exchanges: &16 [*4, *5]
        endings: *6
        logs: {}
        state:
          clock: {start: 1799143239.3670642, length: 0.13790130615234375}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: [*7, {key: [0, !bytes 'receipt'], old: null, new: mdmjazbsogzl, has_ttl: false}]
          expired_keys: []
          ports: *8
          delay_queues: []
          has_unread_keys: false
      - plan: *9
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('setn\u2026 2 receipt paid_via givudapfdpmc webhook", arguments: [!bytes "\n    if redis.call('setnx', KEYS[1], ARGV[1]) == 1 then redis.call('set', KEYS[2], ARGV[2]) end", [50], !bytes 'receipt', !bytes 'paid_via', !bytes 'givudapfdpmc', !bytes 'webhook'], keys: [[EVAL, !bytes 'receipt']], script_hash: "103e754017e5fe9b78cfe32237e5dc7edc947afa", parts: [ac2a63aff384d107]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('setn\u2026 2 receipt paid_via ywyhvbjyrwft webhook", arguments: [!bytes "\n    if redis.call('setnx', KEYS[1], ARGV[1]) == 1 then redis.call('set', KEYS[2], ARGV[2]) end", [50], !bytes 'receipt', !bytes 'paid_via', !bytes 'ywyhvbjyrwft', !bytes 'webhook'], keys: [[EVAL, !bytes 'receipt']], script_hash: "103e754017e5fe9b78cfe32237e5dc7edc947afa", parts: [ac2a63aff384d107]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
        events: *10
        trace: *11
        reached: 0
        exchanges: *12
        endings: *6
        logs: {}
        state:
          clock: {start: 1799143235.034455, length: 0.09388875961303711}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: [*7, {key: [0, !bytes 'receipt'], old: null, new: givudapfdpmc, has_ttl: false}]
          expired_keys: []
          ports: *8
          delay_queues: []
          has_unread_keys: false
      - plan: *13
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('setn\u2026 2 receipt paid_via qnoiousgweqn webhook", arguments: [!bytes "\n    if redis.call('setnx', KEYS[1], ARGV[1]) == 1 then redis.call('set', KEYS[2], ARGV[2]) end", [50], !bytes 'receipt', !bytes 'paid_via', !bytes 'qnoiousgweqn', !bytes 'webhook'], keys: [[EVAL, !bytes 'receipt']], script_hash: "103e754017e5fe9b78cfe32237e5dc7edc947afa", parts: [ac2a63aff384d107]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('setn\u2026 2 receipt paid_via pwhhcnjmwlrf webhook", arguments: [!bytes "\n    if redis.call('setnx', KEYS[1], ARGV[1]) == 1 then redis.call('set', KEYS[2], ARGV[2]) end", [50], !bytes 'receipt', !bytes 'paid_via', !bytes 'pwhhcnjmwlrf', !bytes 'webhook'], keys: [[EVAL, !bytes 'receipt']], script_hash: "103e754017e5fe9b78cfe32237e5dc7edc947afa", parts: [ac2a63aff384d107]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
        events: *14
        trace: *15
        reached: 0
        exchanges: *16
        endings: *6
        logs: {}
        state:
          clock: {start: 1799143239.550928, length: 0.10577535629272461}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: [*7, {key: [0, !bytes 'receipt'], old: null, new: qnoiousgweqn, has_ttl: false}]
          expired_keys: []
          ports: *8
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: &34 {order: [A, B], pauses: [*3], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('setn\u2026 2 receipt paid_via qzazgtqasheh webhook", arguments: [!bytes "\n    if redis.call('setnx', KEYS[1], ARGV[1]) == 1 then redis.call('set', KEYS[2], ARGV[2]) end", [50], !bytes 'receipt', !bytes 'paid_via', !bytes 'qzazgtqasheh', !bytes 'webhook'], keys: [[EVAL, !bytes 'receipt']], script_hash: "103e754017e5fe9b78cfe32237e5dc7edc947afa", parts: [ac2a63aff384d107]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('setn\u2026 2 receipt paid_via jfblhervruwp webhook", arguments: [!bytes "\n    if redis.call('setnx', KEYS[1], ARGV[1]) == 1 then redis.call('set', KEYS[2], ARGV[2]) end", [50], !bytes 'receipt', !bytes 'paid_via', !bytes 'jfblhervruwp', !bytes 'webhook'], keys: [[EVAL, !bytes 'receipt']], script_hash: "103e754017e5fe9b78cfe32237e5dc7edc947afa", parts: [ac2a63aff384d107]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Paused: 0}, {Answered: 1}, {Ended: B}, {Answered: 0}, {Ended: A}]
            trace: [[&36 {id: *2, position: 1, pauses_before: 1, is_uncontended: false}, 1], [&37 {id: *3, position: 0, pauses_before: 1, is_uncontended: true}, 0]]
            reached: 1
            exchanges: *12
            endings: *6
            logs: {}
            state:
              clock: {start: 1799143239.7274127, length: 0.14552903175354004}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: [*7, {key: [0, !bytes 'receipt'], old: null, new: jfblhervruwp, has_ttl: false}]
              expired_keys: []
              ports: *8
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: []
  - operations: [[thanks, thanks], false]
    progress: {coverage: {run: [2, 3], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: *9
        fault: null
        steps:
        - &26 {slot: A, statement: &17 {Redis: {name: EXISTS, text: EXISTS receipt, arguments: [!bytes 'receipt'], keys: [[EXISTS, !bytes 'receipt']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('setn\u2026 2 receipt paid_via njengxkrwbpe return", arguments: [!bytes "\n    if redis.call('setnx', KEYS[1], ARGV[1]) == 1 then redis.call('set', KEYS[2], ARGV[2]) end", [50], !bytes 'receipt', !bytes 'paid_via', !bytes 'njengxkrwbpe', !bytes 'return'], keys: [[EVAL, !bytes 'receipt']], script_hash: "103e754017e5fe9b78cfe32237e5dc7edc947afa", parts: [ac2a63aff384d107]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: &18 {Redis: {name: GET, text: GET receipt, arguments: [!bytes 'receipt'], keys: [[GET, !bytes 'receipt']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: njengxkrwbpe}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &27 {slot: B, statement: *17, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *18, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: njengxkrwbpe}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &28 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Ended: B}]
        trace: &29
        - &35 [{id: &23 {actor: A, label: 3639206878, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &38 [*19, 1]
        - [{id: &24 {actor: A, label: 1604610634, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&45 {id: &20 {actor: B, label: 3639206878, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [&46 {id: &22 {actor: B, label: 1604610634, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        reached: 0
        exchanges: [{slot: A, request: POST /thanks, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"receipt\":\"njengxkrwbpe\"}\n"}, {slot: B, request: POST /thanks, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"receipt\":\"njengxkrwbpe\"}\n"}]
        endings: *6
        logs: {}
        state:
          clock: {start: 1799143244.3835137, length: 0.483900785446167}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: [&25 {key: [0, !bytes 'paid_via'], old: null, new: return, has_ttl: false}, {key: [0, !bytes 'receipt'], old: null, new: njengxkrwbpe, has_ttl: false}]
          expired_keys: []
          ports: *8
          delay_queues: []
          has_unread_keys: false
      - plan: *13
        fault: null
        steps:
        - &30 {slot: B, statement: *17, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('setn\u2026 2 receipt paid_via bwucrffquhkm return", arguments: [!bytes "\n    if redis.call('setnx', KEYS[1], ARGV[1]) == 1 then redis.call('set', KEYS[2], ARGV[2]) end", [50], !bytes 'receipt', !bytes 'paid_via', !bytes 'bwucrffquhkm', !bytes 'return'], keys: [[EVAL, !bytes 'receipt']], script_hash: "103e754017e5fe9b78cfe32237e5dc7edc947afa", parts: [ac2a63aff384d107]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *18, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: bwucrffquhkm}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &31 {slot: A, statement: *17, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *18, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: bwucrffquhkm}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &32 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Ended: A}]
        trace: &33
        - &47 [{id: *20, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &48 [*21, 1]
        - &49 [{id: *22, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *23, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - [{id: *24, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        reached: 0
        exchanges: [{slot: B, request: POST /thanks, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"receipt\":\"bwucrffquhkm\"}\n"}, {slot: A, request: POST /thanks, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"receipt\":\"bwucrffquhkm\"}\n"}]
        endings: *6
        logs: {}
        state:
          clock: {start: 1799143245.2386453, length: 0.589501142501831}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: [*25, {key: [0, !bytes 'receipt'], old: null, new: bwucrffquhkm, has_ttl: false}]
          expired_keys: []
          ports: *8
          delay_queues: []
          has_unread_keys: false
      - plan: *9
        fault: null
        steps:
        - *26
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('setn\u2026 2 receipt paid_via kuhpyuazjbga return", arguments: [!bytes "\n    if redis.call('setnx', KEYS[1], ARGV[1]) == 1 then redis.call('set', KEYS[2], ARGV[2]) end", [50], !bytes 'receipt', !bytes 'paid_via', !bytes 'kuhpyuazjbga', !bytes 'return'], keys: [[EVAL, !bytes 'receipt']], script_hash: "103e754017e5fe9b78cfe32237e5dc7edc947afa", parts: [ac2a63aff384d107]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *18, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: kuhpyuazjbga}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *27
        - {slot: B, statement: *18, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: kuhpyuazjbga}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: *28
        trace: *29
        reached: 0
        exchanges: [{slot: A, request: POST /thanks, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"receipt\":\"kuhpyuazjbga\"}\n"}, {slot: B, request: POST /thanks, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"receipt\":\"kuhpyuazjbga\"}\n"}]
        endings: *6
        logs: {}
        state:
          clock: {start: 1799143239.9781454, length: 0.3247056007385254}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: [*25, {key: [0, !bytes 'receipt'], old: null, new: kuhpyuazjbga, has_ttl: false}]
          expired_keys: []
          ports: *8
          delay_queues: []
          has_unread_keys: false
      - plan: *13
        fault: null
        steps:
        - *30
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('setn\u2026 2 receipt paid_via fkyipuplbktj return", arguments: [!bytes "\n    if redis.call('setnx', KEYS[1], ARGV[1]) == 1 then redis.call('set', KEYS[2], ARGV[2]) end", [50], !bytes 'receipt', !bytes 'paid_via', !bytes 'fkyipuplbktj', !bytes 'return'], keys: [[EVAL, !bytes 'receipt']], script_hash: "103e754017e5fe9b78cfe32237e5dc7edc947afa", parts: [ac2a63aff384d107]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *18, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: fkyipuplbktj}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *31
        - {slot: A, statement: *18, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: fkyipuplbktj}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: *32
        trace: *33
        reached: 0
        exchanges: [{slot: B, request: POST /thanks, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"receipt\":\"fkyipuplbktj\"}\n"}, {slot: A, request: POST /thanks, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"receipt\":\"fkyipuplbktj\"}\n"}]
        endings: *6
        logs: {}
        state:
          clock: {start: 1799143246.2095783, length: 0.6255450248718262}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: [*25, {key: [0, !bytes 'receipt'], old: null, new: fkyipuplbktj, has_ttl: false}]
          expired_keys: []
          ports: *8
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: *34
            fault: null
            steps:
            - *26
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('setn\u2026 2 receipt paid_via rhmgtwyhgugs return", arguments: [!bytes "\n    if redis.call('setnx', KEYS[1], ARGV[1]) == 1 then redis.call('set', KEYS[2], ARGV[2]) end", [50], !bytes 'receipt', !bytes 'paid_via', !bytes 'rhmgtwyhgugs', !bytes 'return'], keys: [[EVAL, !bytes 'receipt']], script_hash: "103e754017e5fe9b78cfe32237e5dc7edc947afa", parts: [ac2a63aff384d107]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - &42 {slot: B, statement: *17, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('setn\u2026 2 receipt paid_via tmoquxepdhyd return", arguments: [!bytes "\n    if redis.call('setnx', KEYS[1], ARGV[1]) == 1 then redis.call('set', KEYS[2], ARGV[2]) end", [50], !bytes 'receipt', !bytes 'paid_via', !bytes 'tmoquxepdhyd', !bytes 'return'], keys: [[EVAL, !bytes 'receipt']], script_hash: "103e754017e5fe9b78cfe32237e5dc7edc947afa", parts: [ac2a63aff384d107]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *18, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: tmoquxepdhyd}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *18, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: tmoquxepdhyd}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 1}, {Answered: 5}, {Ended: A}]
            trace:
            - *35
            - &43 [&39 {id: *20, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [*36, 3]
            - &40 [{id: *22, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [*37, 1]
            - [&41 {id: *24, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: [{slot: A, request: POST /thanks, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"receipt\":\"tmoquxepdhyd\"}\n"}, {slot: B, request: POST /thanks, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"receipt\":\"tmoquxepdhyd\"}\n"}]
            endings: *6
            logs: {}
            state:
              clock: {start: 1799143247.4364676, length: 0.6190304756164551}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: [*25, {key: [0, !bytes 'receipt'], old: null, new: tmoquxepdhyd, has_ttl: false}]
              expired_keys: []
              ports: *8
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*24], swaps_workers: false}
            fault: null
            steps:
            - *26
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('setn\u2026 2 receipt paid_via jfbvbsprdotj return", arguments: [!bytes "\n    if redis.call('setnx', KEYS[1], ARGV[1]) == 1 then redis.call('set', KEYS[2], ARGV[2]) end", [50], !bytes 'receipt', !bytes 'paid_via', !bytes 'jfbvbsprdotj', !bytes 'return'], keys: [[EVAL, !bytes 'receipt']], script_hash: "103e754017e5fe9b78cfe32237e5dc7edc947afa", parts: [ac2a63aff384d107]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *18, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: jfbvbsprdotj}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *27
            - {slot: B, statement: *18, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: jfbvbsprdotj}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace:
            - *35
            - *38
            - [*39, 3]
            - *40
            - [*41, 2]
            reached: 1
            exchanges: [{slot: A, request: POST /thanks, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"receipt\":\"jfbvbsprdotj\"}\n"}, {slot: B, request: POST /thanks, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"receipt\":\"jfbvbsprdotj\"}\n"}]
            endings: *6
            logs: {}
            state:
              clock: {start: 1799143248.28117, length: 0.4951915740966797}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: [*25, {key: [0, !bytes 'receipt'], old: null, new: jfbvbsprdotj, has_ttl: false}]
              expired_keys: []
              ports: *8
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*3, *2], swaps_workers: false}
            fault: null
            steps:
            - *26
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('setn\u2026 2 receipt paid_via yegnkijaeawb return", arguments: [!bytes "\n    if redis.call('setnx', KEYS[1], ARGV[1]) == 1 then redis.call('set', KEYS[2], ARGV[2]) end", [50], !bytes 'receipt', !bytes 'paid_via', !bytes 'yegnkijaeawb', !bytes 'return'], keys: [[EVAL, !bytes 'receipt']], script_hash: "103e754017e5fe9b78cfe32237e5dc7edc947afa", parts: [ac2a63aff384d107]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *42
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('setn\u2026 2 receipt paid_via mlkrvjzopiui return", arguments: [!bytes "\n    if redis.call('setnx', KEYS[1], ARGV[1]) == 1 then redis.call('set', KEYS[2], ARGV[2]) end", [50], !bytes 'receipt', !bytes 'paid_via', !bytes 'mlkrvjzopiui', !bytes 'return'], keys: [[EVAL, !bytes 'receipt']], script_hash: "103e754017e5fe9b78cfe32237e5dc7edc947afa", parts: [ac2a63aff384d107]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *18, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: yegnkijaeawb}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *18, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: yegnkijaeawb}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Answered: 4}, {Ended: A}, {Answered: 3}, {Answered: 5}, {Ended: B}]
            trace:
            - *35
            - *43
            - [{id: *3, position: 0, pauses_before: 2, is_uncontended: false}, 1]
            - [{id: *24, position: 0, pauses_before: 2, is_uncontended: false}, 4]
            - [{id: *2, position: 1, pauses_before: 2, is_uncontended: true}, 3]
            - [{id: *22, position: 1, pauses_before: 2, is_uncontended: true}, 5]
            reached: 2
            exchanges: [{slot: A, request: POST /thanks, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"receipt\":\"yegnkijaeawb\"}\n"}, {slot: B, request: POST /thanks, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"receipt\":\"yegnkijaeawb\"}\n"}]
            endings: *6
            logs: {}
            state:
              clock: {start: 1799143252.026619, length: 0.40093350410461426}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: [*25, {key: [0, !bytes 'receipt'], old: null, new: yegnkijaeawb, has_ttl: false}]
              expired_keys: []
              ports: *8
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: []
  - operations: [[webhook, thanks], false]
    progress: {coverage: {run: [2, 0], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: *9
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('setn\u2026 2 receipt paid_via yzbkeendwrqc webhook", arguments: [!bytes "\n    if redis.call('setnx', KEYS[1], ARGV[1]) == 1 then redis.call('set', KEYS[2], ARGV[2]) end", [50], !bytes 'receipt', !bytes 'paid_via', !bytes 'yzbkeendwrqc', !bytes 'webhook'], keys: [[EVAL, !bytes 'receipt']], script_hash: "103e754017e5fe9b78cfe32237e5dc7edc947afa", parts: [ac2a63aff384d107]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *27
        - {slot: B, statement: *18, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: yzbkeendwrqc}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &51 [{Answered: 0}, {Ended: A}, {Answered: 1}, {Answered: 2}, {Ended: B}]
        trace: &52 [*44, [*45, 1], [*46, 2]]
        reached: 0
        exchanges: [*5, {slot: B, request: POST /thanks, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"receipt\":\"yzbkeendwrqc\"}\n"}]
        endings: *6
        logs: {}
        state:
          clock: {start: 1799143248.9946678, length: 0.38320112228393555}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: [*7, {key: [0, !bytes 'receipt'], old: null, new: yzbkeendwrqc, has_ttl: false}]
          expired_keys: []
          ports: *8
          delay_queues: []
          has_unread_keys: false
      - plan: *13
        fault: null
        steps:
        - *30
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('setn\u2026 2 receipt paid_via mzmdudirpwhm return", arguments: [!bytes "\n    if redis.call('setnx', KEYS[1], ARGV[1]) == 1 then redis.call('set', KEYS[2], ARGV[2]) end", [50], !bytes 'receipt', !bytes 'paid_via', !bytes 'mzmdudirpwhm', !bytes 'return'], keys: [[EVAL, !bytes 'receipt']], script_hash: "103e754017e5fe9b78cfe32237e5dc7edc947afa", parts: [ac2a63aff384d107]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *18, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: mzmdudirpwhm}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('setn\u2026 2 receipt paid_via jggduufhiqqf webhook", arguments: [!bytes "\n    if redis.call('setnx', KEYS[1], ARGV[1]) == 1 then redis.call('set', KEYS[2], ARGV[2]) end", [50], !bytes 'receipt', !bytes 'paid_via', !bytes 'jggduufhiqqf', !bytes 'webhook'], keys: [[EVAL, !bytes 'receipt']], script_hash: "103e754017e5fe9b78cfe32237e5dc7edc947afa", parts: [ac2a63aff384d107]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
        events: &53 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Ended: A}]
        trace: &54 [*47, *48, *49, [*50, 3]]
        reached: 0
        exchanges: [{slot: B, request: POST /thanks, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"receipt\":\"mzmdudirpwhm\"}\n"}, *5]
        endings: *6
        logs: {}
        state:
          clock: {start: 1799143249.5787857, length: 0.4349558353424072}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: [*25, {key: [0, !bytes 'receipt'], old: null, new: mzmdudirpwhm, has_ttl: false}]
          expired_keys: []
          ports: *8
          delay_queues: []
          has_unread_keys: false
      - plan: *9
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('setn\u2026 2 receipt paid_via vuymwjyoyyxf webhook", arguments: [!bytes "\n    if redis.call('setnx', KEYS[1], ARGV[1]) == 1 then redis.call('set', KEYS[2], ARGV[2]) end", [50], !bytes 'receipt', !bytes 'paid_via', !bytes 'vuymwjyoyyxf', !bytes 'webhook'], keys: [[EVAL, !bytes 'receipt']], script_hash: "103e754017e5fe9b78cfe32237e5dc7edc947afa", parts: [ac2a63aff384d107]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *27
        - {slot: B, statement: *18, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: vuymwjyoyyxf}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: *51
        trace: *52
        reached: 0
        exchanges: [*5, {slot: B, request: POST /thanks, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"receipt\":\"vuymwjyoyyxf\"}\n"}]
        endings: *6
        logs: {}
        state:
          clock: {start: 1799143250.2289386, length: 0.22185802459716797}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: [*7, {key: [0, !bytes 'receipt'], old: null, new: vuymwjyoyyxf, has_ttl: false}]
          expired_keys: []
          ports: *8
          delay_queues: []
          has_unread_keys: false
      - plan: *13
        fault: null
        steps:
        - *30
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('setn\u2026 2 receipt paid_via jksacoeqlgcx return", arguments: [!bytes "\n    if redis.call('setnx', KEYS[1], ARGV[1]) == 1 then redis.call('set', KEYS[2], ARGV[2]) end", [50], !bytes 'receipt', !bytes 'paid_via', !bytes 'jksacoeqlgcx', !bytes 'return'], keys: [[EVAL, !bytes 'receipt']], script_hash: "103e754017e5fe9b78cfe32237e5dc7edc947afa", parts: [ac2a63aff384d107]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *18, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: jksacoeqlgcx}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('setn\u2026 2 receipt paid_via bylbukfsxdpm webhook", arguments: [!bytes "\n    if redis.call('setnx', KEYS[1], ARGV[1]) == 1 then redis.call('set', KEYS[2], ARGV[2]) end", [50], !bytes 'receipt', !bytes 'paid_via', !bytes 'bylbukfsxdpm', !bytes 'webhook'], keys: [[EVAL, !bytes 'receipt']], script_hash: "103e754017e5fe9b78cfe32237e5dc7edc947afa", parts: [ac2a63aff384d107]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
        events: *53
        trace: *54
        reached: 0
        exchanges: [{slot: B, request: POST /thanks, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"receipt\":\"jksacoeqlgcx\"}\n"}, *5]
        endings: *6
        logs: {}
        state:
          clock: {start: 1799143250.5649915, length: 0.30274224281311035}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: [*25, {key: [0, !bytes 'receipt'], old: null, new: jksacoeqlgcx, has_ttl: false}]
          expired_keys: []
          ports: *8
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*2], swaps_workers: false}
            fault: null
            steps:
            - *30
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('setn\u2026 2 receipt paid_via lfazpmiofgdk return", arguments: [!bytes "\n    if redis.call('setnx', KEYS[1], ARGV[1]) == 1 then redis.call('set', KEYS[2], ARGV[2]) end", [50], !bytes 'receipt', !bytes 'paid_via', !bytes 'lfazpmiofgdk', !bytes 'return'], keys: [[EVAL, !bytes 'receipt']], script_hash: "103e754017e5fe9b78cfe32237e5dc7edc947afa", parts: [ac2a63aff384d107]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('setn\u2026 2 receipt paid_via beelogdhjgvc webhook", arguments: [!bytes "\n    if redis.call('setnx', KEYS[1], ARGV[1]) == 1 then redis.call('set', KEYS[2], ARGV[2]) end", [50], !bytes 'receipt', !bytes 'paid_via', !bytes 'beelogdhjgvc', !bytes 'webhook'], keys: [[EVAL, !bytes 'receipt']], script_hash: "103e754017e5fe9b78cfe32237e5dc7edc947afa", parts: [ac2a63aff384d107]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *18, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: beelogdhjgvc}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Ended: A}, {Answered: 1}, {Answered: 3}, {Ended: B}]
            trace: [*47, [&55 {id: *3, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *2, position: 0, pauses_before: 1, is_uncontended: true}, 1], [&56 {id: *22, position: 0, pauses_before: 1, is_uncontended: true}, 3]]
            reached: 1
            exchanges: [{slot: B, request: POST /thanks, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"receipt\":\"beelogdhjgvc\"}\n"}, *5]
            endings: *6
            logs: {}
            state:
              clock: {start: 1799143251.023473, length: 0.3625950813293457}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: [*7, {key: [0, !bytes 'receipt'], old: null, new: beelogdhjgvc, has_ttl: false}]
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
            plan: {order: [B, A], pauses: [*22], swaps_workers: false}
            fault: null
            steps:
            - *30
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('setn\u2026 2 receipt paid_via bovyjobxrugl return", arguments: [!bytes "\n    if redis.call('setnx', KEYS[1], ARGV[1]) == 1 then redis.call('set', KEYS[2], ARGV[2]) end", [50], !bytes 'receipt', !bytes 'paid_via', !bytes 'bovyjobxrugl', !bytes 'return'], keys: [[EVAL, !bytes 'receipt']], script_hash: "103e754017e5fe9b78cfe32237e5dc7edc947afa", parts: [ac2a63aff384d107]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *18, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: bovyjobxrugl}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('setn\u2026 2 receipt paid_via jqqtfslgbjmd webhook", arguments: [!bytes "\n    if redis.call('setnx', KEYS[1], ARGV[1]) == 1 then redis.call('set', KEYS[2], ARGV[2]) end", [50], !bytes 'receipt', !bytes 'paid_via', !bytes 'jqqtfslgbjmd', !bytes 'webhook'], keys: [[EVAL, !bytes 'receipt']], script_hash: "103e754017e5fe9b78cfe32237e5dc7edc947afa", parts: [ac2a63aff384d107]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Ended: A}, {Answered: 2}, {Ended: B}]
            trace: [*47, *48, [*55, 3], [*56, 2]]
            reached: 1
            exchanges: [{slot: B, request: POST /thanks, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"receipt\":\"bovyjobxrugl\"}\n"}, *5]
            endings: *6
            logs: {}
            state:
              clock: {start: 1799143251.4956546, length: 0.36978673934936523}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: [*25, {key: [0, !bytes 'receipt'], old: null, new: bovyjobxrugl, has_ttl: false}]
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
