Checked:
  testbed: {versions: [Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, bottleneck: null, refusals: null}
  catalog: {tables: [], indirect: [], routines: [], committing: [], compound: [], notifying: [], triggered: [], deferred: {}, unique: {}, cascading: [], neighbours: {}, is_mutable: false}
  recording: {requests: 1, writing: 1, merged: 0, filtered: 0, checked: [POST /buy_by_script], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/buy_by_script"
    headers: [[host, !bytes "127.0.0.1:28775"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps:
      - &1 {slot: A, statement: &3 {Redis: {name: HGET, text: 'HGET wallet:7 balance', arguments: [!bytes 'wallet:7', !bytes 'balance'], keys: [[HGET, !bytes 'wallet:7']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "9"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &2 {slot: A, statement: &8 {Redis: {name: EVAL, text: "EVAL redis.call('HSET', \u2026 0 8", arguments: [!bytes 'redis.call(''HSET'', ''wallet:7'', ''balance'', ARGV[1])', [48], [56]], keys: [[EVAL, [56]]], script_hash: "67b948ed9ffc6be17ff8ce41a65ca7383afd6f74", parts: [ec9b5ea5b33b7571]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      events: []
      trace: [[{id: &4 {actor: A, label: 2256418139, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: &5 {actor: A, label: 4207112093, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1]]
      reached: 0
      exchanges: [&6 {slot: A, request: POST /buy_by_script, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
      endings: {}
      logs: {}
      state: {clock: {start: 0.0, length: 0.0}, changes: [], calls: [], violation: null, keys: [], key_changes: &43 [{key: [0, !bytes 'wallet:7'], old: {balance: "9"}, new: {balance: "8"}, has_ttl: false}], expired_keys: [], ports: [], delay_queues: [], has_unread_keys: false}
  pairs:
  - operations: [[POST /buy_by_script, POST /buy_by_script], false]
    progress: {coverage: {run: [1, 0], missed: [0, 0], pending: [0, 1]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &21 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &22
        - *1
        - *2
        - &26 {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "8"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &27 {slot: B, statement: &9 {Redis: {name: EVAL, text: "EVAL redis.call('HSET', \u2026 0 7", arguments: [!bytes 'redis.call(''HSET'', ''wallet:7'', ''balance'', ARGV[1])', [48], [55]], keys: [[EVAL, [55]]], script_hash: "67b948ed9ffc6be17ff8ce41a65ca7383afd6f74", parts: [ec9b5ea5b33b7571]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &23 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Ended: B}]
        trace: &24 [&28 [{id: *4, position: 0, pauses_before: 0, is_uncontended: false}, 0], [&29 {id: *5, position: 0, pauses_before: 0, is_uncontended: false}, 1], [&30 {id: &10 {actor: B, label: 2256418139, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2], &31 [{id: &11 {actor: B, label: 4207112093, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &25 [*6, &12 {slot: B, request: POST /buy_by_script, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &13 {A: &7 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *7}
        logs: {}
        state:
          clock: {start: 1798743912.164172, length: 0.020861148834228516}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: &14 [{key: [0, !bytes 'wallet:7'], old: {balance: "9"}, new: {balance: "7"}, has_ttl: false}]
          expired_keys: []
          ports: &15 [15762, 17230, 19193, 24175, 33023, 33179, 33279, 34199, 34229, 35567, 36105, 36229, 37597, 37765, 40401, 40983, 41241, 41847, 43147, 44187, 44277, 45113]
          delay_queues: []
          has_unread_keys: false
      - plan: &16 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &17
        - &35 {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "9"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &37 {slot: B, statement: *8, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &36 {slot: A, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "8"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &38 {slot: A, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &18 [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Ended: A}]
        trace: &19 [&39 [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 0], [&40 {id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 1], [&41 {id: *4, position: 1, pauses_before: 0, is_uncontended: true}, 2], &42 [{id: *5, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &20 [*12, *6]
        endings: *13
        logs: {}
        state:
          clock: {start: 1798743912.19776, length: 0.011599540710449219}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: *14
          expired_keys: []
          ports: *15
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *16
          fault: null
          steps: *17
          events: *18
          trace: *19
          reached: 0
          exchanges: *20
          endings: *13
          logs: {}
          state:
            clock: {start: 1798743912.2564862, length: 0.035472869873046875}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *14
            expired_keys: []
            ports: *15
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *21
          fault: null
          steps: *22
          events: *23
          trace: *24
          reached: 0
          exchanges: *25
          endings: *13
          logs: {}
          state:
            clock: {start: 1798743912.3383715, length: 0.026557207107543945}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *14
            expired_keys: []
            ports: *15
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *21
          fault: null
          steps: *22
          events: *23
          trace: *24
          reached: 0
          exchanges: *25
          endings: *13
          logs: {}
          state:
            clock: {start: 1798743913.3133385, length: 0.029026031494140625}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *14
            expired_keys: []
            ports: *15
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *16
          fault: null
          steps: *17
          events: *18
          trace: *19
          reached: 0
          exchanges: *20
          endings: *13
          logs: {}
          state:
            clock: {start: 1798743913.361741, length: 0.019800662994384766}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *14
            expired_keys: []
            ports: *15
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *21
          fault: null
          steps: &32
          - *1
          - *26
          - *2
          - *27
          events: &33 [{Answered: 0}, {Answered: 2}, {Ended: A}, {Answered: 1}, {Answered: 3}, {Ended: B}]
          trace: &34 [*28, [*29, 2], [*30, 1], *31]
          reached: 0
          exchanges: *25
          endings: *13
          logs: {}
          state:
            clock: {start: 1798743913.4023879, length: 0.024054765701293945}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *14
            expired_keys: []
            ports: *15
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *21
          fault: null
          steps: *22
          events: *23
          trace: *24
          reached: 0
          exchanges: *25
          endings: *13
          logs: {}
          state:
            clock: {start: 1798743913.4441454, length: 1.1279337406158447}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *14
            expired_keys: []
            ports: *15
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *21
          fault: null
          steps: *32
          events: *33
          trace: *34
          reached: 0
          exchanges: *25
          endings: *13
          logs: {}
          state:
            clock: {start: 1798743914.6041276, length: 0.04757547378540039}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *14
            expired_keys: []
            ports: *15
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *16
          fault: null
          steps:
          - *35
          - *36
          - *37
          - *38
          events: [{Answered: 0}, {Answered: 2}, {Ended: B}, {Answered: 1}, {Answered: 3}, {Ended: A}]
          trace: [*39, [*40, 2], [*41, 1], *42]
          reached: 0
          exchanges: *20
          endings: *13
          logs: {}
          state:
            clock: {start: 1798743914.6725323, length: 0.024912357330322266}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *14
            expired_keys: []
            ports: *15
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &44 {order: [A, B], pauses: [*5], swaps_workers: false}
            fault: null
            steps: &45
            - *1
            - *2
            - {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "9"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: &46 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace: &47 [*28, [{id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *5, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: *25
            endings: *13
            logs: {}
            state:
              clock: {start: 1798743912.2186227, length: 0.015306711196899414}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *43
              expired_keys: []
              ports: *15
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *44
            fault: null
            steps: *45
            events: *46
            trace: *47
            reached: 1
            exchanges: *25
            endings: *13
            logs: {}
            state:
              clock: {start: 1798743914.7322156, length: 0.05198097229003906}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *43
              expired_keys: []
              ports: *15
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 1], {opener: *4, unaffected: []}]}
    follow_ups: [[race, 1, {window_end: null, sources: {was_tried: true, traces: [[*4, [{file: server.py, line: 24, function: buy_by_script, is_package: false}]], [*5, [{file: server.py, line: 25, function: buy_by_script, is_package: false}]]], naming_table: []}, fix: Untried}]]
  unchecked: []
  independent: []
  aborted: null
