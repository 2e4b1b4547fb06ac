Checked:
  testbed: {versions: [Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, bottleneck: null, refusals: null}
  catalog: {tables: [], indirect: [], routines: [], committing: [], compound: [], notifying: [], triggered: [], deferred: {}, unique: {}, cascading: [], neighbours: {}, is_mutable: false}
  recording: {requests: 1, writing: 1, merged: 0, filtered: 0, checked: [POST /buy], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/buy"
    headers: [[host, !bytes "127.0.0.1:15965"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps:
      - &1 {slot: A, statement: &3 {Redis: {name: GET, text: GET stock, arguments: [!bytes 'stock'], keys: [[GET, !bytes 'stock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "5"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &2 {slot: A, statement: &8 {Redis: {name: SET, text: SET stock 4, arguments: [!bytes 'stock', [52]], keys: [[SET, !bytes 'stock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      events: []
      trace: [[{id: &4 {actor: A, label: 548722868, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: &5 {actor: A, label: 3340173816, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1]]
      reached: 0
      exchanges: [&6 {slot: A, request: POST /buy, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
      endings: {}
      logs: {}
      state: {clock: {start: 0.0, length: 0.0}, changes: [], calls: [], violation: null, keys: [], key_changes: &39 [{key: [0, !bytes 'stock'], old: "5", new: "4", has_ttl: false}], expired_keys: [], ports: [], delay_queues: [], has_unread_keys: false}
  pairs:
  - operations: [[POST /buy, POST /buy], false]
    progress: {coverage: {run: [1, 0], missed: [0, 0], pending: [0, 1]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &21 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &22
        - *1
        - *2
        - {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "4"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &9 {Redis: {name: SET, text: SET stock 3, arguments: [!bytes 'stock', [51]], keys: [[SET, !bytes 'stock']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &23 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Ended: B}]
        trace: &24 [&38 [&26 {id: *4, position: 0, pauses_before: 0, is_uncontended: false}, 0], [&27 {id: *5, position: 0, pauses_before: 0, is_uncontended: false}, 1], [&28 {id: &10 {actor: B, label: 548722868, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2], &29 [{id: &11 {actor: B, label: 3340173816, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &25 [*6, &12 {slot: B, request: POST /buy, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &13 {A: &7 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *7}
        logs: {}
        state:
          clock: {start: 1798743912.0089173, length: 0.012875080108642578}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: &14 [{key: [0, !bytes 'stock'], old: "5", new: "3", has_ttl: false}]
          expired_keys: []
          ports: &15 [13994, 24149, 24180, 25976, 34041, 35935, 36201, 36375, 36677, 37755, 38453, 38459, 38995, 39779, 40815, 42087, 43023, 43139, 43195, 44547, 45079, 45619]
          delay_queues: []
          has_unread_keys: false
      - plan: &16 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &17
        - &30 {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "5"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &32 {slot: B, statement: *8, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &31 {slot: A, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "4"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &33 {slot: A, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &18 [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Ended: A}]
        trace: &19 [&34 [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 0], [&35 {id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 1], [&36 {id: *4, position: 1, pauses_before: 0, is_uncontended: true}, 2], &37 [{id: *5, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &20 [*12, *6]
        endings: *13
        logs: {}
        state:
          clock: {start: 1798743912.0285892, length: 0.008190631866455078}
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
            clock: {start: 1798743912.070681, length: 0.014967203140258789}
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
            clock: {start: 1798743912.0944278, length: 0.01462697982788086}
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
            clock: {start: 1798743913.1376367, length: 0.03835654258728027}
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
            clock: {start: 1798743913.197474, length: 0.0285794734954834}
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
          steps:
          - {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "4"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "5"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *9, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: [{Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 0}, {Answered: 3}, {Ended: B}]
          trace: [[*26, 1], [*27, 2], [*28, 0], *29]
          reached: 0
          exchanges: *25
          endings: *13
          logs: {}
          state:
            clock: {start: 1798743913.24513, length: 0.024361133575439453}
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
            clock: {start: 1798743913.294979, length: 1.139613389968872}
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
            clock: {start: 1798743914.4525445, length: 0.015475034713745117}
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
          - *30
          - *31
          - *32
          - *33
          events: [{Answered: 0}, {Answered: 2}, {Ended: B}, {Answered: 1}, {Answered: 3}, {Ended: A}]
          trace: [*34, [*35, 2], [*36, 1], *37]
          reached: 0
          exchanges: *20
          endings: *13
          logs: {}
          state:
            clock: {start: 1798743914.4839468, length: 0.017873525619506836}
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
            plan: &40 {order: [A, B], pauses: [*5], swaps_workers: false}
            fault: null
            steps: &41
            - *1
            - *2
            - {slot: B, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "5"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: &42 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace: &43 [*38, [{id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *5, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: *25
            endings: *13
            logs: {}
            state:
              clock: {start: 1798743912.0471938, length: 0.013909339904785156}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *39
              expired_keys: []
              ports: *15
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *40
            fault: null
            steps: *41
            events: *42
            trace: *43
            reached: 1
            exchanges: *25
            endings: *13
            logs: {}
            state:
              clock: {start: 1798743914.5211515, length: 0.014065980911254883}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *39
              expired_keys: []
              ports: *15
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 1], {opener: *4, unaffected: []}]}
    follow_ups: [[race, 1, {window_end: null, sources: {was_tried: true, traces: [[*4, &44 [{file: server.py, line: 18, function: buy, is_package: false}]], [*5, *44]], naming_table: []}, fix: Untried}]]
  unchecked: []
  independent: []
  aborted: null
