Checked:
  testbed: {versions: [Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, bottleneck: null, refusals: null}
  catalog: {tables: [], indirect: [], routines: [], committing: [], compound: [], notifying: [], triggered: [], deferred: {}, unique: {}, cascading: [], neighbours: {}, is_mutable: false}
  recording: {requests: 1, writing: 1, merged: 0, filtered: 0, checked: [POST /cache_ranking], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/cache_ranking"
    headers: [[host, !bytes "127.0.0.1:16831"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps:
      - &1 {slot: A, statement: &4 {Redis: {name: GET, text: GET ranking, arguments: [!bytes 'ranking'], keys: [[GET, !bytes 'ranking']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &2 {slot: A, statement: &11 {Redis: {name: ZREVRANGE, text: ZREVRANGE reminders 0 1, arguments: [!bytes 'reminders', [48], [49]], keys: [[ZREVRANGE, !bytes 'reminders']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: eve bob}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &3 {slot: A, statement: &12 {Redis: {name: SET, text: 'SET ranking ["eve", "bob"] EX 600', arguments: [!bytes 'ranking', !bytes "[\"eve\", \"bob\"]", [69, 88], !bytes "600"], keys: [[SET, !bytes 'ranking']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      events: []
      trace: [[{id: &5 {actor: A, label: 3656712356, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: &6 {actor: A, label: 94631525, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: &7 {actor: A, label: 1599660512, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
      reached: 0
      exchanges: [&8 {slot: A, request: POST /cache_ranking, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"top\":[\"eve\",\"bob\"],\"cache\":\"miss\"}"}]
      endings: {}
      logs: {}
      state: {clock: {start: 0.0, length: 0.0}, changes: [], calls: [], violation: null, keys: [], key_changes: &10 [{key: [0, !bytes 'ranking'], old: null, new: "[\"eve\", \"bob\"]", has_ttl: true}], expired_keys: [], ports: [], delay_queues: [], has_unread_keys: false}
  pairs:
  - operations: [[POST /cache_ranking, POST /cache_ranking], false]
    progress: {coverage: {run: [2, 4], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &22 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &23
        - *1
        - *2
        - *3
        - &27 {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "[\"eve\", \"bob\"]"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &28 {slot: B, statement: &13 {Redis: {name: EXPIRE, text: EXPIRE ranking 600, arguments: [!bytes 'ranking', !bytes "600"], keys: [[EXPIRE, !bytes 'ranking']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &24 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Ended: B}]
        trace: &25
        - &29 [{id: *5, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &47 [&30 {id: *6, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [&31 {id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&32 {id: &14 {actor: B, label: 3656712356, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - &33 [{id: {actor: B, label: 3679881099, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        reached: 0
        exchanges: &26 [*8, {slot: B, request: POST /cache_ranking, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"top\":[\"eve\",\"bob\"],\"cache\":\"hit\"}"}]
        endings: &15 {A: &9 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *9}
        logs: {}
        state:
          clock: {start: 1798776554.5109055, length: 0.02268385887145996}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: *10
          expired_keys: []
          ports: &16 [14190, 23593, 29230, 29475, 33035, 33619, 33889, 34301, 34333, 34667, 36065, 36399, 37535, 37745, 38303, 39215, 40071, 42681, 44061, 45421, 45937, 46807]
          delay_queues: []
          has_unread_keys: false
      - plan: &17 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &18
        - &37 {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &39 {slot: B, statement: *11, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: eve bob}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &40 {slot: B, statement: *12, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &38 {slot: A, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "[\"eve\", \"bob\"]"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &41 {slot: A, statement: *13, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &19 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Ended: A}]
        trace: &20
        - &42 [{id: *14, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [&43 {id: &48 {actor: B, label: 94631525, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [&44 {id: &49 {actor: B, label: 1599660512, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&45 {id: *5, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - &46 [{id: {actor: A, label: 3679881099, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        reached: 0
        exchanges: &21 [&50 {slot: B, request: POST /cache_ranking, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"top\":[\"eve\",\"bob\"],\"cache\":\"miss\"}"}, {slot: A, request: POST /cache_ranking, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"top\":[\"eve\",\"bob\"],\"cache\":\"hit\"}"}]
        endings: *15
        logs: {}
        state:
          clock: {start: 1798776554.5397997, length: 0.020685195922851562}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: *10
          expired_keys: []
          ports: *16
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *17
          fault: null
          steps: *18
          events: *19
          trace: *20
          reached: 0
          exchanges: *21
          endings: *15
          logs: {}
          state:
            clock: {start: 1798776554.6090038, length: 0.012709379196166992}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *10
            expired_keys: []
            ports: *16
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *22
          fault: null
          steps: *23
          events: *24
          trace: *25
          reached: 0
          exchanges: *26
          endings: *15
          logs: {}
          state:
            clock: {start: 1798776554.6319542, length: 0.020337581634521484}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *10
            expired_keys: []
            ports: *16
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *22
          fault: null
          steps: *23
          events: *24
          trace: *25
          reached: 0
          exchanges: *26
          endings: *15
          logs: {}
          state:
            clock: {start: 1798776555.6589732, length: 0.019297122955322266}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *10
            expired_keys: []
            ports: *16
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *17
          fault: null
          steps: *18
          events: *19
          trace: *20
          reached: 0
          exchanges: *21
          endings: *15
          logs: {}
          state:
            clock: {start: 1798776555.6893365, length: 0.023240327835083008}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *10
            expired_keys: []
            ports: *16
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *22
          fault: null
          steps: &34
          - *1
          - *27
          - *2
          - *3
          - *28
          events: &35 [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 1}, {Answered: 4}, {Ended: B}]
          trace: &36
          - *29
          - [*30, 2]
          - [*31, 3]
          - [*32, 1]
          - *33
          reached: 0
          exchanges: *26
          endings: *15
          logs: {}
          state:
            clock: {start: 1798776555.7284849, length: 0.01592874526977539}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *10
            expired_keys: []
            ports: *16
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *22
          fault: null
          steps: *23
          events: *24
          trace: *25
          reached: 0
          exchanges: *26
          endings: *15
          logs: {}
          state:
            clock: {start: 1798776555.7548919, length: 1.162001132965088}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *10
            expired_keys: []
            ports: *16
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *22
          fault: null
          steps: *34
          events: *35
          trace: *36
          reached: 0
          exchanges: *26
          endings: *15
          logs: {}
          state:
            clock: {start: 1798776556.9769902, length: 0.10501265525817871}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *10
            expired_keys: []
            ports: *16
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *17
          fault: null
          steps:
          - *37
          - *38
          - *39
          - *40
          - *41
          events: [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Answered: 4}, {Ended: A}]
          trace:
          - *42
          - [*43, 2]
          - [*44, 3]
          - [*45, 1]
          - *46
          reached: 0
          exchanges: *21
          endings: *15
          logs: {}
          state:
            clock: {start: 1798776557.1568491, length: 0.12407541275024414}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *10
            expired_keys: []
            ports: *16
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &51 {order: [A, B], pauses: [*7], swaps_workers: false}
            fault: null
            steps: &52
            - *1
            - *2
            - *3
            - &56 {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &57 {slot: B, statement: *11, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: eve bob}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &58 {slot: B, statement: *12, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: &53 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace: &54
            - *29
            - *47
            - [&59 {id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&60 {id: *48, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&61 {id: *49, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&62 {id: *7, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            reached: 1
            exchanges: &55 [*8, *50]
            endings: *15
            logs: {}
            state:
              clock: {start: 1798776554.5714972, length: 0.023386001586914062}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *10
              expired_keys: []
              ports: *16
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *51
            fault: null
            steps: *52
            events: *53
            trace: *54
            reached: 1
            exchanges: *55
            endings: *15
            logs: {}
            state:
              clock: {start: 1798776557.404845, length: 0.14391136169433594}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *10
              expired_keys: []
              ports: *16
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[reply, 1], {opener: *5, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*6], swaps_workers: false}
            fault: null
            steps:
            - *1
            - *2
            - *56
            - *57
            - *58
            - *3
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 1}, {Answered: 5}, {Ended: A}]
            trace:
            - *29
            - [*59, 2]
            - [*60, 3]
            - [*61, 4]
            - [{id: *6, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [*62, 5]
            reached: 1
            exchanges: *55
            endings: *15
            logs: {}
            state:
              clock: {start: 1798776557.777056, length: 0.0970311164855957}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *10
              expired_keys: []
              ports: *16
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 5
    follow_ups: [[reply, 1, {window_end: null, sources: {was_tried: true, traces: [[*5, [{file: server.py, line: 77, function: cache_ranking, is_package: false}]], [*7, [{file: server.py, line: 81, function: cache_ranking, is_package: false}]]], naming_table: []}, fix: Untried}]]
  unchecked: []
  independent: []
  aborted: null
