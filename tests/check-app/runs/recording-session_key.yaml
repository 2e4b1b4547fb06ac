Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, refusals: null}
  catalog:
    tables: [checkout_sessions, id_blocks, orders, products, releases, tags, tokens]
    indirect: []
    routines: []
    committing: []
    compound: []
    notifying: []
    triggered: []
    deferred: {}
    unique: {checkout_sessions: ["1:id"], orders: ["1:id"], products: ["1:id"], releases: ["1:id"], tags: ["1:id", "2:name"], tokens: ["1:name"]}
    cascading: []
    neighbours: {}
    is_mutable: false
  recording: {requests: 2, writing: 2, merged: 0, filtered: 0, checked: [POST /score/session, POST /score/assessment], left_out: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/score/session"
    headers: &1 [[host, !bytes "127.0.0.1:14042"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: &2 {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps:
      - &43 {slot: A, statement: &45 {Redis: {name: GET, text: 'GET session:42', arguments: [!bytes 'session:42'], keys: [[GET, !bytes 'session:42']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &44 {slot: A, statement: &49 {Redis: {name: SET, text: 'SET session:42 1', arguments: [!bytes 'session:42', [49]], keys: [[SET, !bytes 'session:42']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace: [[{id: &46 {actor: A, label: 1578087398, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: &47 {actor: A, label: 1891383298, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1]]
      reached: 0
      exchanges: [&48 {slot: A, request: POST /score/session, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [111, 107]}]
      endings: {}
      logs: {}
      state: &3 {clock: {start: 0.0, length: 0.0}, changes: [], calls: [], violation: null, keys: [], expired_keys: [], ports: [], delay_queues: [], has_unread_keys: false}
  - method: POST
    uri: "/score/assessment"
    headers: *1
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: *2
      fault: null
      steps:
      - &4 {slot: A, statement: &6 {Redis: {name: GET, text: 'GET assessment:42', arguments: [!bytes 'assessment:42'], keys: [[GET, !bytes 'assessment:42']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &5 {slot: A, statement: &11 {Redis: {name: SET, text: 'SET assessment:42 1', arguments: [!bytes 'assessment:42', [49]], keys: [[SET, !bytes 'assessment:42']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace: [[{id: &7 {actor: A, label: 4125855816, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: &8 {actor: A, label: 2675303484, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1]]
      reached: 0
      exchanges: [&9 {slot: A, request: POST /score/assessment, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [111, 107]}]
      endings: {}
      logs: {}
      state: *3
  pairs:
  - operations: [[POST /score/assessment, POST /score/assessment], false]
    progress: &42 {coverage: {run: [1, 1], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &23 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &24
        - *4
        - *5
        - {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &12 {Redis: {name: SET, text: 'SET assessment:42 2', arguments: [!bytes 'assessment:42', [50]], keys: [[SET, !bytes 'assessment:42']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &25 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Ended: B}]
        trace: &26 [&35 [&28 {id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 0], [&29 {id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 1], [&30 {id: &13 {actor: B, label: 4125855816, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2], &31 [{id: &14 {actor: B, label: 2675303484, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &27 [*9, &15 {slot: B, request: POST /score/assessment, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [111, 107]}]
        endings: &16 {A: &10 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *10}
        logs: {}
        state:
          clock: {start: 1798676396.2750912, length: 0.18896150588989258}
          changes: []
          calls: []
          violation: null
          keys: [[[0, !bytes 'assessment:42'], "2"]]
          expired_keys: []
          ports: &17 [16683, 23885, 24368, 27050, 32837, 34093, 34635, 35769, 35931, 36981, 36983, 38937, 39099, 39133, 41627, 41755, 43475, 44163, 45331, 45627, 46299, 46345]
          delay_queues: []
          has_unread_keys: false
      - plan: &18 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &19
        - {slot: B, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *11, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *12, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &20 [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Ended: A}]
        trace: &21 [[{id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: *14, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: *7, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: *8, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &22 [*15, *9]
        endings: *16
        logs: {}
        state:
          clock: {start: 1798676396.4871886, length: 0.15878868103027344}
          changes: []
          calls: []
          violation: null
          keys: [[[0, !bytes 'assessment:42'], "2"]]
          expired_keys: []
          ports: *17
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *18
          fault: null
          steps: *19
          events: *20
          trace: *21
          reached: 0
          exchanges: *22
          endings: *16
          logs: {}
          state:
            clock: {start: 1798676396.851208, length: 0.1602010726928711}
            changes: []
            calls: []
            violation: null
            keys: [[[0, !bytes 'assessment:42'], "2"]]
            expired_keys: []
            ports: *17
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *23
          fault: null
          steps: *24
          events: *25
          trace: *26
          reached: 0
          exchanges: *27
          endings: *16
          logs: {}
          state:
            clock: {start: 1798676397.043501, length: 0.18817138671875}
            changes: []
            calls: []
            violation: null
            keys: [[[0, !bytes 'assessment:42'], "2"]]
            expired_keys: []
            ports: *17
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *23
          fault: null
          steps: *24
          events: *25
          trace: *26
          reached: 0
          exchanges: *27
          endings: *16
          logs: {}
          state:
            clock: {start: 1798676397.761927, length: 0.16746044158935547}
            changes: []
            calls: []
            violation: null
            keys: [[[0, !bytes 'assessment:42'], "2"]]
            expired_keys: []
            ports: *17
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *18
          fault: null
          steps: *19
          events: *20
          trace: *21
          reached: 0
          exchanges: *22
          endings: *16
          logs: {}
          state:
            clock: {start: 1798676397.9542828, length: 0.10705304145812988}
            changes: []
            calls: []
            violation: null
            keys: [[[0, !bytes 'assessment:42'], "2"]]
            expired_keys: []
            ports: *17
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *23
          fault: null
          steps: &32
          - {slot: B, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *11, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *12, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: &33 [{Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 0}, {Answered: 3}, {Ended: B}]
          trace: &34 [[*28, 1], [*29, 2], [*30, 0], *31]
          reached: 0
          exchanges: *27
          endings: *16
          logs: {}
          state:
            clock: {start: 1798676398.0925326, length: 0.12720465660095215}
            changes: []
            calls: []
            violation: null
            keys: [[[0, !bytes 'assessment:42'], "2"]]
            expired_keys: []
            ports: *17
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *23
          fault: null
          steps: *24
          events: *25
          trace: *26
          reached: 0
          exchanges: *27
          endings: *16
          logs: {}
          state:
            clock: {start: 1798676398.2435915, length: 1.276582956314087}
            changes: []
            calls: []
            violation: null
            keys: [[[0, !bytes 'assessment:42'], "2"]]
            expired_keys: []
            ports: *17
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *23
          fault: null
          steps: *32
          events: *33
          trace: *34
          reached: 0
          exchanges: *27
          endings: *16
          logs: {}
          state:
            clock: {start: 1798676399.5362432, length: 0.10578322410583496}
            changes: []
            calls: []
            violation: null
            keys: [[[0, !bytes 'assessment:42'], "2"]]
            expired_keys: []
            ports: *17
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *18
          fault: null
          steps: *19
          events: *20
          trace: *21
          reached: 0
          exchanges: *22
          endings: *16
          logs: {}
          state:
            clock: {start: 1798676399.6863945, length: 0.16695046424865723}
            changes: []
            calls: []
            violation: null
            keys: [[[0, !bytes 'assessment:42'], "2"]]
            expired_keys: []
            ports: *17
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &36 {order: [A, B], pauses: [*8], swaps_workers: false}
            fault: null
            steps: &37
            - *4
            - *5
            - {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *11, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: &38 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace: &39 [*35, &40 [{id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *8, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: *27
            endings: *16
            logs: {}
            state:
              clock: {start: 1798676396.6617687, length: 0.17534852027893066}
              changes: []
              calls: []
              violation: null
              keys: [[[0, !bytes 'assessment:42'], "1"]]
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *36
            fault: null
            steps: *37
            events: *38
            trace: *39
            reached: 1
            exchanges: *27
            endings: *16
            logs: {}
            state:
              clock: {start: 1798676399.8858454, length: 0.2925686836242676}
              changes: []
              calls: []
              violation: null
              keys: [[[0, !bytes 'assessment:42'], "1"]]
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*8, *14], swaps_workers: false}
            fault: null
            steps: *37
            events: &68 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Ended: A}, {Answered: 3}, {Ended: B}]
            trace: [*35, *40, [{id: *8, position: 0, pauses_before: 2, is_uncontended: false}, 1], [{id: *14, position: 1, pauses_before: 2, is_uncontended: true}, 3]]
            reached: 2
            exchanges: *27
            endings: *16
            logs: {}
            state:
              clock: {start: 1798676400.2264132, length: 0.2831416130065918}
              changes: []
              calls: []
              violation: null
              keys: [[[0, !bytes 'assessment:42'], "1"]]
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: [[cache, 1, {window_end: null, sources: {was_tried: true, traces: [[*7, &41 [{file: server.py, line: 94, function: score, is_package: false}, {file: server.py, line: 135, function: do_POST, is_package: false}]], [*8, *41]], naming_table: []}, fix: Untried}]]
  - operations: [[POST /score/session, POST /score/session], false]
    progress: *42
    background_tables: []
    evidence:
      serial:
      - plan: *23
        fault: null
        steps: &57
        - *43
        - *44
        - {slot: B, statement: *45, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &50 {Redis: {name: SET, text: 'SET session:42 2', arguments: [!bytes 'session:42', [50]], keys: [[SET, !bytes 'session:42']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: *25
        trace: &58 [&64 [&60 {id: *46, position: 0, pauses_before: 0, is_uncontended: false}, 0], [&61 {id: *47, position: 0, pauses_before: 0, is_uncontended: false}, 1], [&62 {id: &51 {actor: B, label: 1578087398, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2], &63 [{id: &52 {actor: B, label: 1891383298, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &59 [*48, &53 {slot: B, request: POST /score/session, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [111, 107]}]
        endings: *16
        logs: {}
        state:
          clock: {start: 1798676400.5980403, length: 0.3407433032989502}
          changes: []
          calls: []
          violation: null
          keys: [[[0, !bytes 'session:42'], "2"]]
          expired_keys: []
          ports: *17
          delay_queues: []
          has_unread_keys: false
      - plan: *18
        fault: null
        steps: &54
        - {slot: B, statement: *45, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *49, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *45, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *50, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: *20
        trace: &55 [[{id: *51, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: *52, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: *46, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: *47, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &56 [*53, *48]
        endings: *16
        logs: {}
        state:
          clock: {start: 1798676400.9566717, length: 0.32553768157958984}
          changes: []
          calls: []
          violation: null
          keys: [[[0, !bytes 'session:42'], "2"]]
          expired_keys: []
          ports: *17
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *18
          fault: null
          steps: *54
          events: *20
          trace: *55
          reached: 0
          exchanges: *56
          endings: *16
          logs: {}
          state:
            clock: {start: 1798676401.5887115, length: 0.2062368392944336}
            changes: []
            calls: []
            violation: null
            keys: [[[0, !bytes 'session:42'], "2"]]
            expired_keys: []
            ports: *17
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *23
          fault: null
          steps: *57
          events: *25
          trace: *58
          reached: 0
          exchanges: *59
          endings: *16
          logs: {}
          state:
            clock: {start: 1798676401.8533967, length: 0.25777173042297363}
            changes: []
            calls: []
            violation: null
            keys: [[[0, !bytes 'session:42'], "2"]]
            expired_keys: []
            ports: *17
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *23
          fault: null
          steps: *57
          events: *25
          trace: *58
          reached: 0
          exchanges: *59
          endings: *16
          logs: {}
          state:
            clock: {start: 1798676402.4026937, length: 0.2630155086517334}
            changes: []
            calls: []
            violation: null
            keys: [[[0, !bytes 'session:42'], "2"]]
            expired_keys: []
            ports: *17
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *18
          fault: null
          steps: *54
          events: *20
          trace: *55
          reached: 0
          exchanges: *56
          endings: *16
          logs: {}
          state:
            clock: {start: 1798676402.7136667, length: 0.2780115604400635}
            changes: []
            calls: []
            violation: null
            keys: [[[0, !bytes 'session:42'], "2"]]
            expired_keys: []
            ports: *17
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *23
          fault: null
          steps:
          - {slot: B, statement: *45, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *45, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *49, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *50, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: *33
          trace: [[*60, 1], [*61, 2], [*62, 0], *63]
          reached: 0
          exchanges: *59
          endings: *16
          logs: {}
          state:
            clock: {start: 1798676403.0161748, length: 0.16542983055114746}
            changes: []
            calls: []
            violation: null
            keys: [[[0, !bytes 'session:42'], "2"]]
            expired_keys: []
            ports: *17
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *23
          fault: null
          steps: *57
          events: *25
          trace: *58
          reached: 0
          exchanges: *59
          endings: *16
          logs: {}
          state:
            clock: {start: 1798676403.2127304, length: 1.3683485984802246}
            changes: []
            calls: []
            violation: null
            keys: [[[0, !bytes 'session:42'], "2"]]
            expired_keys: []
            ports: *17
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *23
          fault: null
          steps: *57
          events: *25
          trace: *58
          reached: 0
          exchanges: *59
          endings: *16
          logs: {}
          state:
            clock: {start: 1798676404.614723, length: 0.15909767150878906}
            changes: []
            calls: []
            violation: null
            keys: [[[0, !bytes 'session:42'], "2"]]
            expired_keys: []
            ports: *17
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *18
          fault: null
          steps: *54
          events: *20
          trace: *55
          reached: 0
          exchanges: *56
          endings: *16
          logs: {}
          state:
            clock: {start: 1798676404.8086812, length: 0.17256736755371094}
            changes: []
            calls: []
            violation: null
            keys: [[[0, !bytes 'session:42'], "2"]]
            expired_keys: []
            ports: *17
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &65 {order: [A, B], pauses: [*47], swaps_workers: false}
            fault: null
            steps: &66
            - *43
            - *44
            - {slot: B, statement: *45, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *49, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: *38
            trace: &67 [*64, &69 [{id: *51, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *52, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *47, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: *59
            endings: *16
            logs: {}
            state:
              clock: {start: 1798676401.3210194, length: 0.23656272888183594}
              changes: []
              calls: []
              violation: null
              keys: [[[0, !bytes 'session:42'], "1"]]
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *65
            fault: null
            steps: *66
            events: *38
            trace: *67
            reached: 1
            exchanges: *59
            endings: *16
            logs: {}
            state:
              clock: {start: 1798676405.0285861, length: 0.2586836814880371}
              changes: []
              calls: []
              violation: null
              keys: [[[0, !bytes 'session:42'], "1"]]
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*47, *52], swaps_workers: false}
            fault: null
            steps: *66
            events: *68
            trace: [*64, *69, [{id: *47, position: 0, pauses_before: 2, is_uncontended: false}, 1], [{id: *52, position: 1, pauses_before: 2, is_uncontended: true}, 3]]
            reached: 2
            exchanges: *59
            endings: *16
            logs: {}
            state:
              clock: {start: 1798676405.3115356, length: 0.08987641334533691}
              changes: []
              calls: []
              violation: null
              keys: [[[0, !bytes 'session:42'], "1"]]
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: [[cache, 1, {window_end: null, sources: {was_tried: true, traces: [[*46, *41], [*47, *41]], naming_table: []}, fix: Untried}]]
  unchecked: []
  independent: []
  aborted: null
