Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, refusals: null}
  catalog:
    tables: [audit, counters, order_lines, orders, products, sessions, uploads, users]
    indirect: []
    routines: []
    committing: []
    compound: []
    notifying: []
    triggered: []
    deferred: {}
    unique: {audit: ["1:id"], counters: ["1:name"], orders: ["1:id"], products: ["1:id"], sessions: ["1:token"], uploads: ["1:name"], users: ["1:name"]}
    cascading: [orders]
    neighbours: {order_lines: [orders], orders: [order_lines]}
    is_mutable: false
  recording: {requests: 2, writing: 1, merged: 0, filtered: 0, checked: [POST /audit], left_out: [], invalid_pairs: 0, unreached_pairs: 0, background_tables: [], failure: null}
  requests:
  - method: POST
    uri: "/login"
    headers: [[host, !bytes "127.0.0.1:15813"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [content-length, [51, 52]], &1 [content-type, !bytes 'application/x-www-form-urlencoded']]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: &2 {order: [A], pauses: [], swaps_workers: false}
      fault: null
      steps: []
      events: []
      trace: []
      reached: 0
      exchanges: [{slot: A, request: POST /login, status: 303, location: "/", is_dropped: false, is_graphql: false, sets_cookie: true, body: []}]
      endings: {}
      logs: {}
      state: {clock: {start: 0.0, length: 0.0}, changes: [], calls: [], violation: null, keys: [], expired_keys: [], ports: [], delay_queues: [], has_unread_keys: false}
  - method: POST
    uri: "/audit"
    headers: [[host, !bytes "127.0.0.1:15813"], [user-agent, !bytes 'curl/7.88.1'], [accept, !bytes "*/*"], [cookie, !bytes 'session=eyJzdWIiOiAiYnV5ZXIxIiwgImp0aSI6ICJlOGI0YjEwYzgxMDljNTQ2N2Q3NzE0NzM4ZGFhMTA5NiIsICJleHAiOiAxNzk4Njc5OTcxLjc4NDAwMTR9.7jSGKH1e1vpeIpOC9DFlEM6qUzOvZYWoTnbC2TUQJq0'], [content-length, [51, 52]], *1]
    body: !bytes 'name=buyer1&password=correct-horse'
    is_partner: false
    has_job: false
    has_ended: true
    problem: null
    run:
      plan: *2
      fault: null
      steps:
      - &3 {slot: A, statement: &5 {Sql: [[SELECT count(*) FROM audit WHERE password = $1, ["'correct-horse'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &10 {Rows: {columns: [count], first: ["0"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      - &4 {slot: A, statement: &11 {Sql: [['INSERT INTO audit (password, cookie, header) VALUES ($1, $2, $3)', ["'correct-horse'", "'eyJzdWIiOiAiYnV5ZXIxIiwgImp0aSI6ICJlOGI\u2026'", 'NULL']]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &12 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
      events: []
      trace: [[{id: &6 {actor: A, label: 2814657960, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: &7 {actor: A, label: 2815619394, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: true}, 1]]
      reached: 0
      exchanges: [&8 {slot: A, request: POST /audit, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
      endings: {}
      logs: {}
      state:
        clock: {start: 0.0, length: 0.0}
        changes:
        - table: &9
            name: audit
            columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: password, is_key: false, data_type: "", is_generated: false}, {name: cookie, is_key: false, data_type: "", is_generated: false}, {name: header, is_key: false, data_type: "", is_generated: false}]
            quoted: public.audit
            is_view: false
          row: ["1", correct-horse, eyJzdWIiOiAiYnV5ZXIxIiwgImp0aSI6ICJlOGI0YjEwYzgxMDljNTQ2N2Q3NzE0NzM4ZGFhMTA5NiIsICJleHAiOiAxNzk4Njc5OTcxLjc4NDAwMTR9.7jSGKH1e1vpeIpOC9DFlEM6qUzOvZYWoTnbC2TUQJq0, null]
          count: 1
        calls: []
        violation: null
        keys: []
        expired_keys: []
        ports: []
        delay_queues: []
        has_unread_keys: false
  pairs:
  - operations: [[POST /audit, POST /audit], false]
    progress: {coverage: {run: [1, 0], missed: [0, 0], pending: [0, 1]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &18 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &19
        - *3
        - *4
        - {slot: B, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &13 {Rows: {columns: [count], first: ["1"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &20 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Ended: B}]
        trace: &21 [&33 [&24 {id: *6, position: 0, pauses_before: 0, is_uncontended: false}, 0], [&25 {id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 1], [&26 {id: &14 {actor: B, label: 2814657960, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: &22 [*8, {slot: B, request: POST /audit, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &23 {A: &16 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: &15 {has_succeeded: false, exit: null, stdout: "", stderr: ""}}
        logs: {}
        state:
          clock: {start: 1798676377.9230032, length: 0.09819984436035156}
          changes:
          - table: *9
            row: ["3", correct-horse, eyJzdWIiOiAiYnV5ZXIxIiwgImp0aSI6ICJlOGI0YjEwYzgxMDljNTQ2N2Q3NzE0NzM4ZGFhMTA5NiIsICJleHAiOiAxNzk4Njc5OTcxLjc4NDAwMTR9.7jSGKH1e1vpeIpOC9DFlEM6qUzOvZYWoTnbC2TUQJq0, null]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &17 [17583, 20450, 24029, 28082, 33051, 34861, 35035, 35759, 36893, 37909, 38003, 38513, 38613, 38865, 39247, 40711, 40995, 42799, 44909, 45121, 45189, 46103]
          delay_queues: []
          has_unread_keys: false
      - plan: &27 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: *5, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *10, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *11, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *12, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *13, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Ended: A}]
        trace: [[&28 {id: *14, position: 0, pauses_before: 0, is_uncontended: false}, 0], [&29 {id: &34 {actor: B, label: 2815619394, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [&30 {id: *6, position: 1, pauses_before: 0, is_uncontended: true}, 2]]
        reached: 0
        exchanges: &31 [&35 {slot: B, request: POST /audit, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, {slot: A, request: POST /audit, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &32 {A: *15, B: *16}
        logs: {}
        state:
          clock: {start: 1798676378.0333226, length: 0.1080026626586914}
          changes:
          - table: *9
            row: ["4", correct-horse, eyJzdWIiOiAiYnV5ZXIxIiwgImp0aSI6ICJlOGI0YjEwYzgxMDljNTQ2N2Q3NzE0NzM4ZGFhMTA5NiIsICJleHAiOiAxNzk4Njc5OTcxLjc4NDAwMTR9.7jSGKH1e1vpeIpOC9DFlEM6qUzOvZYWoTnbC2TUQJq0, null]
            count: 1
          calls: []
          violation: null
          keys: []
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
          endings: *23
          logs: {}
          state:
            clock: {start: 1798676378.3979292, length: 0.1615593433380127}
            changes:
            - table: *9
              row: ["7", correct-horse, eyJzdWIiOiAiYnV5ZXIxIiwgImp0aSI6ICJlOGI0YjEwYzgxMDljNTQ2N2Q3NzE0NzM4ZGFhMTA5NiIsICJleHAiOiAxNzk4Njc5OTcxLjc4NDAwMTR9.7jSGKH1e1vpeIpOC9DFlEM6qUzOvZYWoTnbC2TUQJq0, null]
              count: 1
            calls: []
            violation: null
            keys: []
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
          endings: *23
          logs: {}
          state:
            clock: {start: 1798676379.232578, length: 0.25281429290771484}
            changes:
            - table: *9
              row: ["8", correct-horse, eyJzdWIiOiAiYnV5ZXIxIiwgImp0aSI6ICJlOGI0YjEwYzgxMDljNTQ2N2Q3NzE0NzM4ZGFhMTA5NiIsICJleHAiOiAxNzk4Njc5OTcxLjc4NDAwMTR9.7jSGKH1e1vpeIpOC9DFlEM6qUzOvZYWoTnbC2TUQJq0, null]
              count: 1
            calls: []
            violation: null
            keys: []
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
          endings: *23
          logs: {}
          state:
            clock: {start: 1798676379.5238109, length: 0.13293719291687012}
            changes:
            - table: *9
              row: ["9", correct-horse, eyJzdWIiOiAiYnV5ZXIxIiwgImp0aSI6ICJlOGI0YjEwYzgxMDljNTQ2N2Q3NzE0NzM4ZGFhMTA5NiIsICJleHAiOiAxNzk4Njc5OTcxLjc4NDAwMTR9.7jSGKH1e1vpeIpOC9DFlEM6qUzOvZYWoTnbC2TUQJq0, null]
              count: 1
            calls: []
            violation: null
            keys: []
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
          endings: *23
          logs: {}
          state:
            clock: {start: 1798676379.6941917, length: 1.2583670616149902}
            changes:
            - table: *9
              row: ["10", correct-horse, eyJzdWIiOiAiYnV5ZXIxIiwgImp0aSI6ICJlOGI0YjEwYzgxMDljNTQ2N2Q3NzE0NzM4ZGFhMTA5NiIsICJleHAiOiAxNzk4Njc5OTcxLjc4NDAwMTR9.7jSGKH1e1vpeIpOC9DFlEM6qUzOvZYWoTnbC2TUQJq0, null]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *17
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *18
          fault: null
          steps:
          - {slot: B, statement: *5, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *13, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *10, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *11, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *12, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 0}, {Ended: B}]
          trace: [[*24, 1], [*25, 2], [*26, 0]]
          reached: 0
          exchanges: *22
          endings: *23
          logs: {}
          state:
            clock: {start: 1798676380.9828544, length: 0.10523343086242676}
            changes:
            - table: *9
              row: ["11", correct-horse, eyJzdWIiOiAiYnV5ZXIxIiwgImp0aSI6ICJlOGI0YjEwYzgxMDljNTQ2N2Q3NzE0NzM4ZGFhMTA5NiIsICJleHAiOiAxNzk4Njc5OTcxLjc4NDAwMTR9.7jSGKH1e1vpeIpOC9DFlEM6qUzOvZYWoTnbC2TUQJq0, null]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *17
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *27
          fault: null
          steps:
          - {slot: A, statement: *5, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *13, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *10, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *11, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *12, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 0}, {Ended: A}]
          trace: [[*28, 1], [*29, 2], [*30, 0]]
          reached: 0
          exchanges: *31
          endings: *32
          logs: {}
          state:
            clock: {start: 1798676381.1288075, length: 0.11214590072631836}
            changes:
            - table: *9
              row: ["12", correct-horse, eyJzdWIiOiAiYnV5ZXIxIiwgImp0aSI6ICJlOGI0YjEwYzgxMDljNTQ2N2Q3NzE0NzM4ZGFhMTA5NiIsICJleHAiOiAxNzk4Njc5OTcxLjc4NDAwMTR9.7jSGKH1e1vpeIpOC9DFlEM6qUzOvZYWoTnbC2TUQJq0, null]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *17
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &36 {order: [A, B], pauses: [*7], swaps_workers: false}
            fault: null
            steps: &37
            - *3
            - *4
            - {slot: B, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *10, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *11, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *12, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: &38 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace: &39 [*33, [{id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *34, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *7, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: &40 [*8, *35]
            endings: &41 {A: *16, B: *16}
            logs: {}
            state:
              clock: {start: 1798676378.172802, length: 0.19272184371948242}
              changes:
              - table: *9
                row: ["5", correct-horse, eyJzdWIiOiAiYnV5ZXIxIiwgImp0aSI6ICJlOGI0YjEwYzgxMDljNTQ2N2Q3NzE0NzM4ZGFhMTA5NiIsICJleHAiOiAxNzk4Njc5OTcxLjc4NDAwMTR9.7jSGKH1e1vpeIpOC9DFlEM6qUzOvZYWoTnbC2TUQJq0, null]
                count: 1
              - table: *9
                row: ["6", correct-horse, eyJzdWIiOiAiYnV5ZXIxIiwgImp0aSI6ICJlOGI0YjEwYzgxMDljNTQ2N2Q3NzE0NzM4ZGFhMTA5NiIsICJleHAiOiAxNzk4Njc5OTcxLjc4NDAwMTR9.7jSGKH1e1vpeIpOC9DFlEM6qUzOvZYWoTnbC2TUQJq0, null]
                count: 1
              calls: []
              violation: null
              keys: []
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
            exchanges: *40
            endings: *41
            logs: {}
            state:
              clock: {start: 1798676381.2602446, length: 0.1410660743713379}
              changes:
              - table: *9
                row: ["13", correct-horse, eyJzdWIiOiAiYnV5ZXIxIiwgImp0aSI6ICJlOGI0YjEwYzgxMDljNTQ2N2Q3NzE0NzM4ZGFhMTA5NiIsICJleHAiOiAxNzk4Njc5OTcxLjc4NDAwMTR9.7jSGKH1e1vpeIpOC9DFlEM6qUzOvZYWoTnbC2TUQJq0, null]
                count: 1
              - table: *9
                row: ["14", correct-horse, eyJzdWIiOiAiYnV5ZXIxIiwgImp0aSI6ICJlOGI0YjEwYzgxMDljNTQ2N2Q3NzE0NzM4ZGFhMTA5NiIsICJleHAiOiAxNzk4Njc5OTcxLjc4NDAwMTR9.7jSGKH1e1vpeIpOC9DFlEM6qUzOvZYWoTnbC2TUQJq0, null]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *17
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
    follow_ups:
    - - race
      - 1
      - window_end: null
        sources:
          was_tried: true
          traces: [[*6, [&42 {file: shop.py, line: 91, function: sql, is_package: false}, &44 {file: shop.py, line: 382, function: post_audit, is_package: false}, &43 {file: shop.py, line: 178, function: dispatch, is_package: false}]], [*7, [*42, &45 {file: shop.py, line: 384, function: post_audit, is_package: false}, *43]]]
          naming_table: [[2814657960, *44], [2815619394, *45]]
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
