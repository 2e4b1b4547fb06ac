Checked:
  testbed: {versions: [Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, bottleneck: null, refusals: null}
  catalog: {tables: [], indirect: [], routines: [], committing: [], compound: [], notifying: [], triggered: [], deferred: {}, unique: {}, cascading: [], neighbours: {}, is_mutable: false}
  recording: {requests: 1, writing: 1, merged: 0, filtered: 0, checked: [POST /notify_once], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/notify_once"
    headers: [[host, !bytes "127.0.0.1:22800"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps:
      - &1 {slot: A, statement: &3 {Redis: {name: SISMEMBER, text: SISMEMBER notified ann, arguments: [!bytes 'notified', !bytes 'ann'], keys: [[SISMEMBER, !bytes 'notified']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - {slot: A, statement: {Redis: {name: XADD, text: "XADD emails * to ann id ef72f926-3999-4ab9-\u2026", arguments: [!bytes 'emails', [42], [116, 111], !bytes 'ann', [105, 100], !bytes 'ef72f926-3999-4ab9-b790-1928d9860a03'], keys: [[XADD, !bytes 'emails']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1798743908042-0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      - &2 {slot: A, statement: &10 {Redis: {name: SADD, text: SADD notified ann, arguments: [!bytes 'notified', !bytes 'ann'], keys: [[SADD, !bytes 'notified']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      events: []
      trace: [[{id: &4 {actor: A, label: 782570963, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: &5 {actor: A, label: 3122140790, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: &6 {actor: A, label: 4015183186, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
      reached: 0
      exchanges: [&7 {slot: A, request: POST /notify_once, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: []
        calls: []
        violation: null
        keys: []
        key_changes: [{key: [0, !bytes 'emails'], old: null, new: [{id: ef72f926-3999-4ab9-b790-1928d9860a03, to: ann}], has_ttl: false}, &9 {key: [0, !bytes 'notified'], old: null, new: [ann], has_ttl: false}]
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - operations: [[POST /notify_once, POST /notify_once], false]
    progress: {coverage: {run: [2, 0], missed: [0, 0], pending: [0, 4]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &22 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - *1
        - {slot: A, statement: {Redis: {name: XADD, text: "XADD emails * to ann id ab3da08a-2873-4cca-\u2026", arguments: [!bytes 'emails', [42], [116, 111], !bytes 'ann', [105, 100], !bytes 'ab3da08a-2873-4cca-8740-7879a05614f7'], keys: [[XADD, !bytes 'emails']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1798743912282-0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *2
        - &23 {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &24 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Ended: B}]
        trace: &25 [&27 [&31 {id: *4, position: 0, pauses_before: 0, is_uncontended: false}, 0], &38 [&28 {id: *5, position: 0, pauses_before: 0, is_uncontended: false}, 1], [&29 {id: *6, position: 0, pauses_before: 0, is_uncontended: false}, 2], [&30 {id: &11 {actor: B, label: 782570963, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &26 [*7, &12 {slot: B, request: POST /notify_once, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &13 {A: &8 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *8}
        logs: {}
        state:
          clock: {start: 1798743912.2683284, length: 0.042389631271362305}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: [{key: [0, !bytes 'emails'], old: null, new: [{id: ab3da08a-2873-4cca-8740-7879a05614f7, to: ann}], has_ttl: false}, *9]
          expired_keys: []
          ports: &14 [14373, 16148, 24395, 25072, 34483, 35011, 35549, 36243, 37359, 38015, 39353, 40645, 40897, 42111, 42491, 43025, 43097, 43721, 43879, 44117, 45581, 46411]
          delay_queues: []
          has_unread_keys: false
      - plan: &15 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &16 {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: XADD, text: "XADD emails * to ann id 1c3c1083-4fff-4258-\u2026", arguments: [!bytes 'emails', [42], [116, 111], !bytes 'ann', [105, 100], !bytes "1c3c1083-4fff-4258-b618-0432c38ca444"], keys: [[XADD, !bytes 'emails']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1798743912339-0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &17 {slot: B, statement: *10, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &18 {slot: A, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &19 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Ended: A}]
        trace: &20 [&34 [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 0], [&35 {id: &39 {actor: B, label: 3122140790, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [&36 {id: &40 {actor: B, label: 4015183186, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2], [&37 {id: *4, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &21 [*12, *7]
        endings: *13
        logs: {}
        state:
          clock: {start: 1798743912.334603, length: 0.01814746856689453}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: [{key: [0, !bytes 'emails'], old: null, new: [{id: "1c3c1083-4fff-4258-b618-0432c38ca444", to: ann}], has_ttl: false}, *9]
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
          - {slot: B, statement: {Redis: {name: XADD, text: "XADD emails * to ann id dccfcbdf-c3cd-4dec-\u2026", arguments: [!bytes 'emails', [42], [116, 111], !bytes 'ann', [105, 100], !bytes 'dccfcbdf-c3cd-4dec-9c09-f4e1735c367b'], keys: [[XADD, !bytes 'emails']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1798743912446-0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *17
          - *18
          events: *19
          trace: *20
          reached: 0
          exchanges: *21
          endings: *13
          logs: {}
          state:
            clock: {start: 1798743912.4423935, length: 0.021663904190063477}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: [{key: [0, !bytes 'emails'], old: null, new: [{id: dccfcbdf-c3cd-4dec-9c09-f4e1735c367b, to: ann}], has_ttl: false}, *9]
            expired_keys: []
            ports: *14
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *22
          fault: null
          steps:
          - *1
          - {slot: A, statement: {Redis: {name: XADD, text: "XADD emails * to ann id 4c85fe3b-d7c3-4141-\u2026", arguments: [!bytes 'emails', [42], [116, 111], !bytes 'ann', [105, 100], !bytes "4c85fe3b-d7c3-4141-8608-87efe813d4cb"], keys: [[XADD, !bytes 'emails']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1798743912482-0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *2
          - *23
          events: *24
          trace: *25
          reached: 0
          exchanges: *26
          endings: *13
          logs: {}
          state:
            clock: {start: 1798743912.4780562, length: 0.013638019561767578}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: [{key: [0, !bytes 'emails'], old: null, new: [{id: "4c85fe3b-d7c3-4141-8608-87efe813d4cb", to: ann}], has_ttl: false}, *9]
            expired_keys: []
            ports: *14
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *22
          fault: null
          steps:
          - *1
          - {slot: A, statement: {Redis: {name: XADD, text: "XADD emails * to ann id 87d23e31-7585-4941-\u2026", arguments: [!bytes 'emails', [42], [116, 111], !bytes 'ann', [105, 100], !bytes "87d23e31-7585-4941-94dc-86b022434c83"], keys: [[XADD, !bytes 'emails']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1798743913471-0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *2
          - *23
          events: *24
          trace: *25
          reached: 0
          exchanges: *26
          endings: *13
          logs: {}
          state:
            clock: {start: 1798743913.4597487, length: 0.029781103134155273}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: [{key: [0, !bytes 'emails'], old: null, new: [{id: "87d23e31-7585-4941-94dc-86b022434c83", to: ann}], has_ttl: false}, *9]
            expired_keys: []
            ports: *14
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *15
          fault: null
          steps:
          - *16
          - {slot: B, statement: {Redis: {name: XADD, text: "XADD emails * to ann id 0c1b2750-bb51-44a5-\u2026", arguments: [!bytes 'emails', [42], [116, 111], !bytes 'ann', [105, 100], !bytes "0c1b2750-bb51-44a5-a89e-7284c4505f01"], keys: [[XADD, !bytes 'emails']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1798743913521-0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *17
          - *18
          events: *19
          trace: *20
          reached: 0
          exchanges: *21
          endings: *13
          logs: {}
          state:
            clock: {start: 1798743913.512894, length: 0.028238534927368164}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: [{key: [0, !bytes 'emails'], old: null, new: [{id: "0c1b2750-bb51-44a5-a89e-7284c4505f01", to: ann}], has_ttl: false}, *9]
            expired_keys: []
            ports: *14
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *22
          fault: null
          steps:
          - *1
          - *23
          - {slot: A, statement: {Redis: {name: XADD, text: "XADD emails * to ann id 1c7c8576-5c77-4fa6-\u2026", arguments: [!bytes 'emails', [42], [116, 111], !bytes 'ann', [105, 100], !bytes "1c7c8576-5c77-4fa6-b3e0-c6ad718a3ac0"], keys: [[XADD, !bytes 'emails']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1798743913565-0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *2
          events: [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 1}, {Ended: B}]
          trace: [*27, &32 [*28, 2], &33 [*29, 3], [*30, 1]]
          reached: 0
          exchanges: *26
          endings: *13
          logs: {}
          state:
            clock: {start: 1798743913.5605664, length: 0.016781330108642578}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: [{key: [0, !bytes 'emails'], old: null, new: [{id: "1c7c8576-5c77-4fa6-b3e0-c6ad718a3ac0", to: ann}], has_ttl: false}, *9]
            expired_keys: []
            ports: *14
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *22
          fault: null
          steps:
          - *1
          - {slot: A, statement: {Redis: {name: XADD, text: "XADD emails * to ann id aa62c6e5-5af3-42f4-\u2026", arguments: [!bytes 'emails', [42], [116, 111], !bytes 'ann', [105, 100], !bytes 'aa62c6e5-5af3-42f4-a73b-d94930afa8fc'], keys: [[XADD, !bytes 'emails']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1798743913606-0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *2
          - *23
          events: *24
          trace: *25
          reached: 0
          exchanges: *26
          endings: *13
          logs: {}
          state:
            clock: {start: 1798743913.5920115, length: 1.1323578357696533}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: [{key: [0, !bytes 'emails'], old: null, new: [{id: aa62c6e5-5af3-42f4-a73b-d94930afa8fc, to: ann}], has_ttl: false}, *9]
            expired_keys: []
            ports: *14
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *22
          fault: null
          steps:
          - {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Redis: {name: XADD, text: "XADD emails * to ann id c653fd77-66dc-43e8-\u2026", arguments: [!bytes 'emails', [42], [116, 111], !bytes 'ann', [105, 100], !bytes 'c653fd77-66dc-43e8-8f28-a51f37af9b1a'], keys: [[XADD, !bytes 'emails']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1798743914770-0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *10, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 0}, {Ended: B}]
          trace: [[*31, 1], *32, *33, [*30, 0]]
          reached: 0
          exchanges: *26
          endings: *13
          logs: {}
          state:
            clock: {start: 1798743914.7610557, length: 0.0375213623046875}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: [{key: [0, !bytes 'emails'], old: null, new: [{id: c653fd77-66dc-43e8-8f28-a51f37af9b1a, to: ann}], has_ttl: false}, *9]
            expired_keys: []
            ports: *14
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *15
          fault: null
          steps:
          - *16
          - *18
          - {slot: B, statement: {Redis: {name: XADD, text: "XADD emails * to ann id 325e19d9-a069-4035-\u2026", arguments: [!bytes 'emails', [42], [116, 111], !bytes 'ann', [105, 100], !bytes "325e19d9-a069-4035-8d2a-eb02579a61f1"], keys: [[XADD, !bytes 'emails']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1798743914820-0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *17
          events: [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Ended: A}]
          trace: [*34, [*35, 2], [*36, 3], [*37, 1]]
          reached: 0
          exchanges: *21
          endings: *13
          logs: {}
          state:
            clock: {start: 1798743914.813114, length: 0.02147221565246582}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: [{key: [0, !bytes 'emails'], old: null, new: [{id: "325e19d9-a069-4035-8d2a-eb02579a61f1", to: ann}], has_ttl: false}, *9]
            expired_keys: []
            ports: *14
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &41 {order: [A, B], pauses: [*6], swaps_workers: false}
            fault: null
            steps:
            - *1
            - {slot: A, statement: {Redis: {name: XADD, text: "XADD emails * to ann id a1bcd29e-8fd5-472e-\u2026", arguments: [!bytes 'emails', [42], [116, 111], !bytes 'ann', [105, 100], !bytes 'a1bcd29e-8fd5-472e-88b5-6821c2986964'], keys: [[XADD, !bytes 'emails']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1798743912400-0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - &42 {slot: A, statement: *10, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - &43 {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: XADD, text: "XADD emails * to ann id 1e86dbb4-dfe7-4b64-\u2026", arguments: [!bytes 'emails', [42], [116, 111], !bytes 'ann', [105, 100], !bytes "1e86dbb4-dfe7-4b64-b8f6-42ed75c6dbef"], keys: [[XADD, !bytes 'emails']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1798743912412-0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - &44 {slot: B, statement: *10, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: &45 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace: &46
            - *27
            - *38
            - [&47 {id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&48 {id: *39, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&49 {id: *40, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&50 {id: *6, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            reached: 1
            exchanges: *26
            endings: *13
            logs: {}
            state:
              clock: {start: 1798743912.3902786, length: 0.03627657890319824}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: [{key: [0, !bytes 'emails'], old: null, new: [{id: a1bcd29e-8fd5-472e-88b5-6821c2986964, to: ann}, {id: "1e86dbb4-dfe7-4b64-b8f6-42ed75c6dbef", to: ann}], has_ttl: false}, *9]
              expired_keys: []
              ports: *14
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *41
            fault: null
            steps:
            - *1
            - {slot: A, statement: {Redis: {name: XADD, text: "XADD emails * to ann id cb126cea-c58d-411a-\u2026", arguments: [!bytes 'emails', [42], [116, 111], !bytes 'ann', [105, 100], !bytes 'cb126cea-c58d-411a-87ed-3bfa0fe70871'], keys: [[XADD, !bytes 'emails']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1798743914879-0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *42
            - *43
            - {slot: B, statement: {Redis: {name: XADD, text: "XADD emails * to ann id 16942ab1-276f-450d-\u2026", arguments: [!bytes 'emails', [42], [116, 111], !bytes 'ann', [105, 100], !bytes "16942ab1-276f-450d-a7ea-bc42b88cdf46"], keys: [[XADD, !bytes 'emails']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1798743914926-0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *44
            events: *45
            trace: *46
            reached: 1
            exchanges: *26
            endings: *13
            logs: {}
            state:
              clock: {start: 1798743914.8648343, length: 0.14769577980041504}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: [{key: [0, !bytes 'emails'], old: null, new: [{id: cb126cea-c58d-411a-87ed-3bfa0fe70871, to: ann}, {id: "16942ab1-276f-450d-a7ea-bc42b88cdf46", to: ann}], has_ttl: false}, *9]
              expired_keys: []
              ports: *14
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 1], {opener: *4, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*5], swaps_workers: false}
            fault: null
            steps:
            - *1
            - {slot: A, statement: {Redis: {name: XADD, text: "XADD emails * to ann id 9dc27ba7-0a76-44f6-\u2026", arguments: [!bytes 'emails', [42], [116, 111], !bytes 'ann', [105, 100], !bytes "9dc27ba7-0a76-44f6-a193-a8e7c34927a0"], keys: [[XADD, !bytes 'emails']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1798743915351-0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *43
            - {slot: B, statement: {Redis: {name: XADD, text: "XADD emails * to ann id 44f46e01-4c90-451c-\u2026", arguments: [!bytes 'emails', [42], [116, 111], !bytes 'ann', [105, 100], !bytes "44f46e01-4c90-451c-822d-d7fe2338d309"], keys: [[XADD, !bytes 'emails']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1798743915316-0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *44
            - *42
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 1}, {Answered: 5}, {Ended: A}]
            trace:
            - *27
            - [*47, 2]
            - [*48, 3]
            - [*49, 4]
            - [{id: *5, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [*50, 5]
            reached: 1
            exchanges: *26
            endings: *13
            logs: {}
            state:
              clock: {start: 1798743915.286036, length: 0.082611083984375}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: [{key: [0, !bytes 'emails'], old: null, new: [{id: "44f46e01-4c90-451c-822d-d7fe2338d309", to: ann}, {id: "9dc27ba7-0a76-44f6-a193-a8e7c34927a0", to: ann}], has_ttl: false}, *9]
              expired_keys: []
              ports: *14
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: [[race, 1, {window_end: null, sources: {was_tried: true, traces: [[*4, [{file: server.py, line: 30, function: notify_once, is_package: false}]], [*6, [{file: server.py, line: 32, function: notify_once, is_package: false}]]], naming_table: []}, fix: Untried}]]
  unchecked: []
  independent: []
  aborted: null
