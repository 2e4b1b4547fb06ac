Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, bottleneck: null, refusals: null}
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
  recording: {requests: 2, writing: 2, merged: 0, filtered: 0, checked: [POST /score/session, POST /score/assessment], left_out: [], expired: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/score/session"
    headers: &1 [[host, !bytes "127.0.0.1:13329"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], [content-type, !bytes 'application/x-www-form-urlencoded']]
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
      - &44 {slot: A, statement: &49 {Redis: {name: SET, text: 'SET session:42 1', arguments: [!bytes 'session:42', [49]], keys: [[SET, !bytes 'session:42']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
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
      - &5 {slot: A, statement: &11 {Redis: {name: SET, text: 'SET assessment:42 1', arguments: [!bytes 'assessment:42', [49]], keys: [[SET, !bytes 'assessment:42']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
      events: []
      trace: [[{id: &7 {actor: A, label: 4125855816, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: &8 {actor: A, label: 2675303484, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1]]
      reached: 0
      exchanges: [&9 {slot: A, request: POST /score/assessment, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [111, 107]}]
      endings: {}
      logs: {}
      state: *3
  pairs:
  - operations: [[POST /score/assessment, POST /score/assessment], false]
    progress: &42 {coverage: {run: [1, 0], missed: [0, 0], pending: [0, 1]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &23 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &24
        - *4
        - *5
        - {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: &12 {Redis: {name: SET, text: 'SET assessment:42 2', arguments: [!bytes 'assessment:42', [50]], keys: [[SET, !bytes 'assessment:42']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &25 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Ended: B}]
        trace: &26 [&36 [&28 {id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 0], [&29 {id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 1], [&30 {id: &13 {actor: B, label: 4125855816, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2], &31 [{id: &14 {actor: B, label: 2675303484, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &27 [*9, &15 {slot: B, request: POST /score/assessment, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [111, 107]}]
        endings: &16 {A: &10 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: *10}
        logs: {}
        state:
          clock: {start: 1798743983.5322502, length: 0.04869270324707031}
          changes: []
          calls: []
          violation: null
          keys: [[[0, !bytes 'assessment:42'], "2"]]
          persistent_keys: [[0, !bytes 'assessment:42']]
          expired_keys: []
          ports: &17 [14199, 18682, 28116, 29990, 33661, 33845, 34623, 34661, 35791, 36645, 37175, 37267, 38285, 38433, 41127, 41343, 41901, 42587, 42771, 45167, 45215, 46361]
          delay_queues: []
          has_unread_keys: false
      - plan: &18 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &19
        - {slot: B, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *11, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *12, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &20 [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Ended: A}]
        trace: &21 [[&32 {id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 0], [&33 {id: *14, position: 0, pauses_before: 0, is_uncontended: false}, 1], [&34 {id: *7, position: 1, pauses_before: 0, is_uncontended: true}, 2], &35 [{id: *8, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &22 [*15, *9]
        endings: *16
        logs: {}
        state:
          clock: {start: 1798743983.5880678, length: 0.049195289611816406}
          changes: []
          calls: []
          violation: null
          keys: [[[0, !bytes 'assessment:42'], "2"]]
          persistent_keys: [[0, !bytes 'assessment:42']]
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
            clock: {start: 1798743983.7091613, length: 0.07060718536376953}
            changes: []
            calls: []
            violation: null
            keys: [[[0, !bytes 'assessment:42'], "2"]]
            persistent_keys: [[0, !bytes 'assessment:42']]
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
            clock: {start: 1798743983.7879221, length: 0.05242109298706055}
            changes: []
            calls: []
            violation: null
            keys: [[[0, !bytes 'assessment:42'], "2"]]
            persistent_keys: [[0, !bytes 'assessment:42']]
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
            clock: {start: 1798743984.7344043, length: 0.07210469245910645}
            changes: []
            calls: []
            violation: null
            keys: [[[0, !bytes 'assessment:42'], "2"]]
            persistent_keys: [[0, !bytes 'assessment:42']]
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
            clock: {start: 1798743984.8174887, length: 0.09703469276428223}
            changes: []
            calls: []
            violation: null
            keys: [[[0, !bytes 'assessment:42'], "2"]]
            persistent_keys: [[0, !bytes 'assessment:42']]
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
            clock: {start: 1798743984.9290252, length: 0.06473946571350098}
            changes: []
            calls: []
            violation: null
            keys: [[[0, !bytes 'assessment:42'], "2"]]
            persistent_keys: [[0, !bytes 'assessment:42']]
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
            clock: {start: 1798743985.0063217, length: 1.1745569705963135}
            changes: []
            calls: []
            violation: null
            keys: [[[0, !bytes 'assessment:42'], "2"]]
            persistent_keys: [[0, !bytes 'assessment:42']]
            expired_keys: []
            ports: *17
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *23
          fault: null
          steps:
          - {slot: B, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *11, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *12, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: &60 [{Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 0}, {Answered: 3}, {Ended: B}]
          trace: [[*28, 1], [*29, 2], [*30, 0], *31]
          reached: 0
          exchanges: *27
          endings: *16
          logs: {}
          state:
            clock: {start: 1798743986.1909468, length: 0.04480934143066406}
            changes: []
            calls: []
            violation: null
            keys: [[[0, !bytes 'assessment:42'], "2"]]
            persistent_keys: [[0, !bytes 'assessment:42']]
            expired_keys: []
            ports: *17
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *18
          fault: null
          steps:
          - {slot: A, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *11, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *12, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: &65 [{Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 0}, {Answered: 3}, {Ended: A}]
          trace: [[*32, 1], [*33, 2], [*34, 0], *35]
          reached: 0
          exchanges: *22
          endings: *16
          logs: {}
          state:
            clock: {start: 1798743986.2485027, length: 0.04387307167053223}
            changes: []
            calls: []
            violation: null
            keys: [[[0, !bytes 'assessment:42'], "2"]]
            persistent_keys: [[0, !bytes 'assessment:42']]
            expired_keys: []
            ports: *17
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &37 {order: [A, B], pauses: [*8], swaps_workers: false}
            fault: null
            steps: &38
            - *4
            - *5
            - {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *11, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: &39 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace: &40 [*36, [{id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *8, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: *27
            endings: *16
            logs: {}
            state:
              clock: {start: 1798743983.6466327, length: 0.05439472198486328}
              changes: []
              calls: []
              violation: null
              keys: [[[0, !bytes 'assessment:42'], "1"]]
              persistent_keys: [[0, !bytes 'assessment:42']]
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *37
            fault: null
            steps: *38
            events: *39
            trace: *40
            reached: 1
            exchanges: *27
            endings: *16
            logs: {}
            state:
              clock: {start: 1798743986.3030577, length: 0.0672001838684082}
              changes: []
              calls: []
              violation: null
              keys: [[[0, !bytes 'assessment:42'], "1"]]
              persistent_keys: [[0, !bytes 'assessment:42']]
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 1], {opener: *7, unaffected: []}]}
    follow_ups: [[race, 1, {window_end: null, sources: {was_tried: true, traces: [[*7, &41 [{file: server.py, line: 94, function: score, is_package: false}]], [*8, *41]], naming_table: []}, fix: Untried}]]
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
        - {slot: B, statement: &50 {Redis: {name: SET, text: 'SET session:42 2', arguments: [!bytes 'session:42', [50]], keys: [[SET, !bytes 'session:42']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: *25
        trace: &58 [&70 [&61 {id: *46, position: 0, pauses_before: 0, is_uncontended: false}, 0], [&62 {id: *47, position: 0, pauses_before: 0, is_uncontended: false}, 1], [&63 {id: &51 {actor: B, label: 1578087398, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2], &64 [{id: &52 {actor: B, label: 1891383298, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &59 [*48, &53 {slot: B, request: POST /score/session, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: [111, 107]}]
        endings: *16
        logs: {}
        state:
          clock: {start: 1798743986.3830628, length: 0.07229471206665039}
          changes: []
          calls: []
          violation: null
          keys: [[[0, !bytes 'session:42'], "2"]]
          persistent_keys: [[0, !bytes 'session:42']]
          expired_keys: []
          ports: *17
          delay_queues: []
          has_unread_keys: false
      - plan: *18
        fault: null
        steps: &54
        - {slot: B, statement: *45, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *49, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *45, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *50, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: *20
        trace: &55 [[&66 {id: *51, position: 0, pauses_before: 0, is_uncontended: false}, 0], [&67 {id: *52, position: 0, pauses_before: 0, is_uncontended: false}, 1], [&68 {id: *46, position: 1, pauses_before: 0, is_uncontended: true}, 2], &69 [{id: *47, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &56 [*53, *48]
        endings: *16
        logs: {}
        state:
          clock: {start: 1798743986.4636927, length: 0.07649660110473633}
          changes: []
          calls: []
          violation: null
          keys: [[[0, !bytes 'session:42'], "2"]]
          persistent_keys: [[0, !bytes 'session:42']]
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
            clock: {start: 1798743986.654671, length: 0.07292842864990234}
            changes: []
            calls: []
            violation: null
            keys: [[[0, !bytes 'session:42'], "2"]]
            persistent_keys: [[0, !bytes 'session:42']]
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
            clock: {start: 1798743986.7415314, length: 0.06085920333862305}
            changes: []
            calls: []
            violation: null
            keys: [[[0, !bytes 'session:42'], "2"]]
            persistent_keys: [[0, !bytes 'session:42']]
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
            clock: {start: 1798743987.630993, length: 0.05739426612854004}
            changes: []
            calls: []
            violation: null
            keys: [[[0, !bytes 'session:42'], "2"]]
            persistent_keys: [[0, !bytes 'session:42']]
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
            clock: {start: 1798743987.7204456, length: 0.0702366828918457}
            changes: []
            calls: []
            violation: null
            keys: [[[0, !bytes 'session:42'], "2"]]
            persistent_keys: [[0, !bytes 'session:42']]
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
            clock: {start: 1798743987.801574, length: 0.04695463180541992}
            changes: []
            calls: []
            violation: null
            keys: [[[0, !bytes 'session:42'], "2"]]
            persistent_keys: [[0, !bytes 'session:42']]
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
            clock: {start: 1798743987.8577013, length: 1.1854798793792725}
            changes: []
            calls: []
            violation: null
            keys: [[[0, !bytes 'session:42'], "2"]]
            persistent_keys: [[0, !bytes 'session:42']]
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
          - {slot: A, statement: *49, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *50, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: *60
          trace: [[*61, 1], [*62, 2], [*63, 0], *64]
          reached: 0
          exchanges: *59
          endings: *16
          logs: {}
          state:
            clock: {start: 1798743989.0542548, length: 0.04628586769104004}
            changes: []
            calls: []
            violation: null
            keys: [[[0, !bytes 'session:42'], "2"]]
            persistent_keys: [[0, !bytes 'session:42']]
            expired_keys: []
            ports: *17
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *18
          fault: null
          steps:
          - {slot: A, statement: *45, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *45, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *49, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *50, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: *65
          trace: [[*66, 1], [*67, 2], [*68, 0], *69]
          reached: 0
          exchanges: *56
          endings: *16
          logs: {}
          state:
            clock: {start: 1798743989.1124125, length: 0.0568697452545166}
            changes: []
            calls: []
            violation: null
            keys: [[[0, !bytes 'session:42'], "2"]]
            persistent_keys: [[0, !bytes 'session:42']]
            expired_keys: []
            ports: *17
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &71 {order: [A, B], pauses: [*47], swaps_workers: false}
            fault: null
            steps: &72
            - *43
            - *44
            - {slot: B, statement: *45, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *49, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: *39
            trace: &73 [*70, [{id: *51, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *52, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *47, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: *59
            endings: *16
            logs: {}
            state:
              clock: {start: 1798743986.5545907, length: 0.09076166152954102}
              changes: []
              calls: []
              violation: null
              keys: [[[0, !bytes 'session:42'], "1"]]
              persistent_keys: [[0, !bytes 'session:42']]
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *71
            fault: null
            steps: *72
            events: *39
            trace: *73
            reached: 1
            exchanges: *59
            endings: *16
            logs: {}
            state:
              clock: {start: 1798743989.180847, length: 0.07256460189819336}
              changes: []
              calls: []
              violation: null
              keys: [[[0, !bytes 'session:42'], "1"]]
              persistent_keys: [[0, !bytes 'session:42']]
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 1], {opener: *46, unaffected: []}]}
    follow_ups: [[race, 1, {window_end: null, sources: {was_tried: true, traces: [[*46, *41], [*47, *41]], naming_table: []}, fix: Untried}]]
  unchecked: []
  independent: []
  aborted: null
