Checked:
  testbed: {versions: [Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, bottleneck: null, refusals: null}
  catalog: {tables: [], indirect: [], routines: [], committing: [], compound: [], notifying: [], triggered: [], deferred: {}, unique: {}, cascading: [], neighbours: {}, is_mutable: false}
  recording: {requests: 1, writing: 1, merged: 0, filtered: 0, checked: [POST /broken_voucher], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/broken_voucher"
    headers: [[host, !bytes "127.0.0.1:29679"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps:
      - &1 {slot: A, statement: &4 {Redis: {name: SRANDMEMBER, text: SRANDMEMBER last_voucher, arguments: [!bytes 'last_voucher'], keys: [[SRANDMEMBER, !bytes 'last_voucher']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: QWHTZK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &2 {slot: A, statement: &10 {Redis: {name: SREM, text: SREM last_voucher QWHTZK, arguments: [!bytes 'last_voucher', !bytes 'QWHTZK'], keys: [[SREM, !bytes 'last_voucher']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      - &3 {slot: A, statement: &11 {Part: [{Redis: {name: INCRBY, text: 'INCRBY voucher:QWHTZK 1', arguments: [!bytes 'voucher:QWHTZK', [49]], keys: [[INCRBY, !bytes 'voucher:QWHTZK']], script_hash: null, parts: []}}, 4159456891]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      events: []
      trace: [[{id: &5 {actor: A, label: 3797432146, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: &6 {actor: A, label: 1491320643, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1], [{id: &7 {actor: A, label: 4159456891, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 2]]
      reached: 0
      exchanges: [&8 {slot: A, request: POST /broken_voucher, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"code\":\"QWHTZK\"}"}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes: []
        calls: []
        violation: null
        keys: []
        key_changes: &9 [&44 {key: [0, !bytes 'last_voucher'], old: [QWHTZK], new: null, has_ttl: false}, {key: [0, !bytes 'voucher:QWHTZK'], old: null, new: "1", has_ttl: false}]
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - operations: [[POST /broken_voucher, POST /broken_voucher], false]
    progress: {coverage: {run: [2, 0], missed: [0, 0], pending: [0, 2]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &16 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &17
        - *1
        - *2
        - *3
        - &22 {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &18 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Ended: B}]
        trace: &19 [&23 [{id: *5, position: 0, pauses_before: 0, is_uncontended: false}, 0], &52 [&24 {id: *6, position: 0, pauses_before: 0, is_uncontended: false}, 1], [&25 {id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 2], [&26 {id: &12 {actor: B, label: 3797432146, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &20 [*8, {slot: B, request: POST /broken_voucher, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"detail\":\"Conflict\"}"}]
        endings: &21 {A: &14 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: &13 {has_succeeded: false, exit: null, stdout: "", stderr: ""}}
        logs: {}
        state:
          clock: {start: 1798776573.9336007, length: 0.01341867446899414}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: *9
          expired_keys: []
          ports: &15 [24322, 26484, 27549, 28449, 33987, 34731, 35083, 35651, 36475, 37647, 37939, 38615, 38825, 38909, 39401, 39967, 40421, 43697, 45301, 46233, 46603, 46833]
          delay_queues: []
          has_unread_keys: false
      - plan: &30 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &31 {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: QWHTZK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &33 {slot: B, statement: *10, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &34 {slot: B, statement: *11, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &32 {slot: A, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Ended: A}]
        trace: [&35 [{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 0], [&36 {id: &41 {actor: B, label: 1491320643, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [&37 {id: &42 {actor: B, label: 4159456891, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2], [&38 {id: *5, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &39 [&43 {slot: B, request: POST /broken_voucher, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"code\":\"QWHTZK\"}"}, {slot: A, request: POST /broken_voucher, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "{\"detail\":\"Conflict\"}"}]
        endings: &40 {A: *13, B: *14}
        logs: {}
        state:
          clock: {start: 1798776573.953481, length: 0.015607833862304688}
          changes: []
          calls: []
          violation: null
          keys: []
          key_changes: *9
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
          endings: *21
          logs: {}
          state:
            clock: {start: 1798776575.0632088, length: 0.09028363227844238}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *9
            expired_keys: []
            ports: *15
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *16
          fault: null
          steps: &27
          - *1
          - *22
          - *2
          - *3
          events: &28 [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 1}, {Ended: B}]
          trace: &29 [*23, [*24, 2], [*25, 3], [*26, 1]]
          reached: 0
          exchanges: *20
          endings: *21
          logs: {}
          state:
            clock: {start: 1798776575.2272773, length: 0.08683347702026367}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *9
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
          endings: *21
          logs: {}
          state:
            clock: {start: 1798776575.3687992, length: 1.1836860179901123}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *9
            expired_keys: []
            ports: *15
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *16
          fault: null
          steps: *27
          events: *28
          trace: *29
          reached: 0
          exchanges: *20
          endings: *21
          logs: {}
          state:
            clock: {start: 1798776576.5868027, length: 0.07233977317810059}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *9
            expired_keys: []
            ports: *15
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *30
          fault: null
          steps:
          - *31
          - *32
          - *33
          - *34
          events: [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Ended: A}]
          trace: [*35, [*36, 2], [*37, 3], [*38, 1]]
          reached: 0
          exchanges: *39
          endings: *40
          logs: {}
          state:
            clock: {start: 1798776576.7009757, length: 0.0632636547088623}
            changes: []
            calls: []
            violation: null
            keys: []
            key_changes: *9
            expired_keys: []
            ports: *15
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &45 {order: [A, B], pauses: [*6], swaps_workers: false}
            fault: null
            steps: &46
            - *1
            - {slot: A, statement: *10, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: QWHTZK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *10, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *11, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *11, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: &47 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 1}, {Answered: 5}, {Ended: A}]
            trace: &48
            - *23
            - [&53 {id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *41, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *42, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *6, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&54 {id: *7, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: &49 [*8, *43]
            endings: &50 {A: *14, B: *14}
            logs: {}
            state:
              clock: {start: 1798776573.9788258, length: 0.015583038330078125}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: &51 [*44, {key: [0, !bytes 'voucher:QWHTZK'], old: null, new: "2", has_ttl: false}]
              expired_keys: []
              ports: *15
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *45
            fault: null
            steps: *46
            events: *47
            trace: *48
            reached: 1
            exchanges: *49
            endings: *50
            logs: {}
            state:
              clock: {start: 1798776576.7930691, length: 0.07614779472351074}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *51
              expired_keys: []
              ports: *15
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 1], {opener: *5, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*7], swaps_workers: false}
            fault: null
            steps: *17
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace: [*23, *52, [*53, 3], [*54, 2]]
            reached: 1
            exchanges: *20
            endings: *21
            logs: {}
            state:
              clock: {start: 1798776576.9394977, length: 0.0520937442779541}
              changes: []
              calls: []
              violation: null
              keys: []
              key_changes: *9
              expired_keys: []
              ports: *15
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: [[race, 1, {window_end: null, sources: {was_tried: true, traces: [[*5, [{file: server.py, line: 175, function: broken_voucher, is_package: false}]], [*7, [{file: server.py, line: 178, function: broken_voucher, is_package: false}]]], naming_table: []}, fix: Untried}]]
  unchecked: []
  independent: []
  aborted: null
