Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, bottleneck: null, refusals: null}
  catalog:
    tables: [accounts, admins, invoices, outbox, posts, retry_log, sessions, settings, tags, totals]
    indirect: []
    routines: []
    committing: []
    compound: []
    notifying: []
    triggered: []
    deferred: {}
    unique: {accounts: ["1:id"], admins: ["1:id"], invoices: ["2:buyer"], outbox: ["1:id"], posts: ["1:id"], retry_log: ["1:id"], sessions: ["1:id"], settings: ["1:name"], tags: ["1:id", "2:name"], totals: ["1:buyer"]}
    cascading: []
    neighbours: {}
    is_mutable: false
  recording: null
  requests: []
  pairs:
  - operations: [[refund, refund], false]
    progress: &42 {coverage: {run: [2, 0], missed: [0, 0], pending: [0, 2]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &14 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &15
        - &21 {slot: A, statement: &1 {Sql: [[SELECT state FROM posts WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &3 {Rows: {columns: [state], first: ["'paid'"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: &4 {Sql: [[UPDATE posts SET state = $1 WHERE id = 1 AND state = 'paid', ["'refunded'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &5 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &22 {slot: A, statement: &6 {Call: {name: POST /refunded, text: 'stub: POST /refunded'}}, preamble: [], session: null, stage: Delivered, reply: {Value: "200"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &7 {Rows: {columns: [state], first: ["'refunded'"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &16 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Ended: B}]
        trace: &17 [&23 [{id: &9 {actor: A, label: 3645718315, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], &35 [{id: &20 {actor: A, label: 1165682500, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &26 {actor: A, label: 3767265579, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2], &43 [{id: &8 {actor: B, label: 3645718315, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &18 [&27 {slot: A, request: POST /refund, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, {slot: B, request: POST /refund, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &19 {A: &11 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: &10 {has_succeeded: false, exit: null, stdout: "", stderr: ""}}
        logs: {}
        state:
          clock: {start: 1798745355.573605, length: 0.8267362117767334}
          changes: &12
          - &44
            table: &2
              name: posts
              columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: state, is_key: false, data_type: "", is_generated: false}, {name: version, is_key: false, data_type: "", is_generated: false}]
              quoted: public.posts
              is_view: false
            row: ["1", paid, "1"]
            count: -1
          - table: *2
            row: ["1", refunded, "1"]
            count: 1
          calls: [{channel: Http, name: POST /refunded, content: {}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_c1d83d7afb52770a6c2f1549\"}"]}]
          violation: null
          keys: []
          expired_keys: []
          ports: &13 [17691, 23973, 24329, 29110, 33295, 33315, 34645, 34691, 35111, 37319, 37625, 40157, 40951, 41309, 41345, 41465, 42997, 43205, 43601, 43685, 44777, 45607]
          delay_queues: []
          has_unread_keys: false
      - plan: &45 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &46 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *6, preamble: [], session: null, stage: Delivered, reply: {Value: "200"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &50 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Ended: A}]
        trace: [&51 [{id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 0], &52 [{id: &24 {actor: B, label: 1165682500, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &25 {actor: B, label: 3767265579, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2], &53 [{id: *9, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: [&28 {slot: B, request: POST /refund, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, &83 {slot: A, request: POST /refund, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &54 {A: *10, B: *11}
        logs: {}
        state:
          clock: {start: 1798745356.4618094, length: 0.8414008617401123}
          changes: *12
          calls: [{channel: Http, name: POST /refunded, content: {}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_712a825fb00e74269a7a0370\"}"]}]
          violation: null
          keys: []
          expired_keys: []
          ports: *13
          delay_queues: []
          has_unread_keys: false
      - plan: *14
        fault: null
        steps: *15
        events: *16
        trace: *17
        reached: 0
        exchanges: *18
        endings: *19
        logs: {}
        state:
          clock: {start: 1798745350.711632, length: 0.7028264999389648}
          changes: *12
          calls: [{channel: Http, name: POST /refunded, content: {}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_b08da3b15203a2a44e4f2656\"}"]}]
          violation: null
          keys: []
          expired_keys: []
          ports: *13
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *14
          fault: null
          steps: *15
          events: *16
          trace: *17
          reached: 0
          exchanges: *18
          endings: *19
          logs: {}
          state:
            clock: {start: 1798745358.5970895, length: 0.7688093185424805}
            changes: *12
            calls: [{channel: Http, name: POST /refunded, content: {}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_5e968a4ac518989e24b0c88a\"}"]}]
            violation: null
            keys: []
            expired_keys: []
            ports: *13
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &29 {order: [A, B], pauses: [*20], swaps_workers: false}
            fault: null
            steps: &30
            - *21
            - &85 {slot: A, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &59 {Written: {matched: 0, changed: 0}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &60 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *6, preamble: [], session: null, stage: Delivered, reply: {Value: "200"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *22
            events: &31 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 1}, {Answered: 5}, {Ended: A}]
            trace: &32
            - *23
            - &62 [&36 {id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - &63 [{id: *24, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *25, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - &65 [{id: *20, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - &89 [&37 {id: *26, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: &33 [*27, *28]
            endings: &34 {A: *11, B: *11}
            logs: {}
            state:
              clock: {start: 1798745357.481157, length: 1.0009253025054932}
              changes: *12
              calls: [{channel: Http, name: POST /refunded, content: {}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_11f28d6c44a443e81bcc06f5\"}"]}, {channel: Http, name: POST /refunded, content: {}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_fe28a6d50a6c970ea5ebdebd\"}"]}]
              violation: null
              keys: []
              expired_keys: []
              ports: *13
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *29
            fault: null
            steps: *30
            events: *31
            trace: *32
            reached: 1
            exchanges: *33
            endings: *34
            logs: {}
            state:
              clock: {start: 1798745359.4316173, length: 1.173020362854004}
              changes: *12
              calls: [{channel: Http, name: POST /refunded, content: {}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_e102f7dd2562ea3b65ca493b\"}"]}, {channel: Http, name: POST /refunded, content: {}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_382750c0c217472efaee009d\"}"]}]
              violation: null
              keys: []
              expired_keys: []
              ports: *13
              delay_queues: []
              has_unread_keys: false
          - plan: *29
            fault: null
            steps: *30
            events: *31
            trace: *32
            reached: 1
            exchanges: *33
            endings: *34
            logs: {}
            state:
              clock: {start: 1798745360.6857643, length: 0.762174129486084}
              changes: *12
              calls: [{channel: Http, name: POST /refunded, content: {}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_b1088e33dba88796730f19e4\"}"]}, {channel: Http, name: POST /refunded, content: {}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_defbf4358bbf0464ff3acf19\"}"]}]
              violation: null
              keys: []
              expired_keys: []
              ports: *13
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - &72 {Window: [[race, 1], {opener: *9, unaffected: []}]}
      - Schedule:
          run:
            plan: &99 {order: [A, B], pauses: [*26], swaps_workers: false}
            fault: null
            steps: *15
            events: &73 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace: &100 [*23, *35, &74 [*36, 3], [*37, 2]]
            reached: 1
            exchanges: *18
            endings: *19
            logs: {}
            state:
              clock: {start: 1798745361.57706, length: 0.6125261783599854}
              changes: *12
              calls: [{channel: Http, name: POST /refunded, content: {}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_55a5d93a87206bb207445539\"}"]}]
              violation: null
              keys: []
              expired_keys: []
              ports: *13
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups:
    - &104
      - race
      - 1
      - window_end: UPDATE posts SET state = 'refunded' WHERE id = 1 AND state = 'paid'
        sources:
          was_tried: true
          traces:
          - [*9, [&76 {file: server.py, line: 44, function: one, is_package: false}, &40 {file: server.py, line: 232, function: change_state, is_package: false}, &38 {file: server.py, line: 239, function: refund, is_package: false}, &39 {file: server.py, line: 315, function: do_POST, is_package: false}]]
          - [*20, [&41 {file: server.py, line: 234, function: change_state, is_package: false}, *38, *39]]
          - [*26, [&78 {file: server.py, line: 235, function: change_state, is_package: false}, *38, *39]]
          naming_table: &79 [[3645718315, *40], [1165682500, *41]]
        fix: Untried
  - operations: [[ship, ship], false]
    progress: *42
    background_tables: []
    evidence:
      serial:
      - plan: *14
        fault: null
        steps: &56
        - *21
        - {slot: A, statement: &47 {Sql: [[UPDATE posts SET state = $1 WHERE id = 1 AND state = 'paid', ["'shipped'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &61 {slot: A, statement: &48 {Call: {name: POST /shipped, text: 'stub: POST /shipped'}}, preamble: [], session: null, stage: Delivered, reply: {Value: "200"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &49 {Rows: {columns: [state], first: ["'shipped'"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: *16
        trace: &57 [*23, *35, [{id: &66 {actor: A, label: 1110017959, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2], *43]
        reached: 0
        exchanges: &58 [&67 {slot: A, request: POST /ship, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, &80 {slot: B, request: POST /ship, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: *19
        logs: {}
        state:
          clock: {start: 1798745368.1641674, length: 0.629683256149292}
          changes: &55
          - *44
          - table: *2
            row: ["1", shipped, "1"]
            count: 1
          calls: [{channel: Http, name: POST /shipped, content: {}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_e9ce1a496d256a59a46f3794\"}"]}]
          violation: null
          keys: []
          expired_keys: []
          ports: *13
          delay_queues: []
          has_unread_keys: false
      - plan: *45
        fault: null
        steps: &81
        - *46
        - {slot: B, statement: *47, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &93 {slot: B, statement: *48, preamble: [], session: null, stage: Delivered, reply: {Value: "200"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *49, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: *50
        trace: &82 [*51, *52, [{id: &64 {actor: B, label: 1110017959, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2], *53]
        reached: 0
        exchanges: [&68 {slot: B, request: POST /ship, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, {slot: A, request: POST /ship, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: *54
        logs: {}
        state:
          clock: {start: 1798745368.8355708, length: 0.5252313613891602}
          changes: *55
          calls: [{channel: Http, name: POST /shipped, content: {}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_69f9cd471c4c639665375b50\"}"]}]
          violation: null
          keys: []
          expired_keys: []
          ports: *13
          delay_queues: []
          has_unread_keys: false
      - plan: *14
        fault: null
        steps: *56
        events: *16
        trace: *57
        reached: 0
        exchanges: *58
        endings: *19
        logs: {}
        state:
          clock: {start: 1798745363.6666167, length: 0.4200561046600342}
          changes: *55
          calls: [{channel: Http, name: POST /shipped, content: {}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_dc4b8fa2bf7ae2a79fe7b85e\"}"]}]
          violation: null
          keys: []
          expired_keys: []
          ports: *13
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *14
          fault: null
          steps: *56
          events: *16
          trace: *57
          reached: 0
          exchanges: *58
          endings: *19
          logs: {}
          state:
            clock: {start: 1798745370.1721628, length: 0.46817684173583984}
            changes: *55
            calls: [{channel: Http, name: POST /shipped, content: {}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_ce013279da0fb8ca53c75648\"}"]}]
            violation: null
            keys: []
            expired_keys: []
            ports: *13
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: *29
            fault: null
            steps: &69
            - *21
            - {slot: A, statement: *47, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *59, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *60
            - &86 {slot: B, statement: *47, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &87 {slot: B, statement: *48, preamble: [], session: null, stage: Delivered, reply: {Value: "200"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *61
            events: *31
            trace: &70
            - *23
            - *62
            - *63
            - &88 [{id: *64, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - *65
            - [&75 {id: *66, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: &71 [*67, *68]
            endings: *34
            logs: {}
            state:
              clock: {start: 1798745369.4348192, length: 0.6775696277618408}
              changes: *55
              calls: [{channel: Http, name: POST /shipped, content: {}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_a0c624f6209ee7a4832171fc\"}"]}, {channel: Http, name: POST /shipped, content: {}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_5b8193f3dc6c0b24f44567f5\"}"]}]
              violation: null
              keys: []
              expired_keys: []
              ports: *13
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *29
            fault: null
            steps: *69
            events: *31
            trace: *70
            reached: 1
            exchanges: *71
            endings: *34
            logs: {}
            state:
              clock: {start: 1798745370.7076337, length: 0.7965958118438721}
              changes: *55
              calls: [{channel: Http, name: POST /shipped, content: {}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_599417b74674671668bda0c7\"}"]}, {channel: Http, name: POST /shipped, content: {}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_96d49a153db73f57d597109d\"}"]}]
              violation: null
              keys: []
              expired_keys: []
              ports: *13
              delay_queues: []
              has_unread_keys: false
          - plan: *29
            fault: null
            steps: *69
            events: *31
            trace: *70
            reached: 1
            exchanges: *71
            endings: *34
            logs: {}
            state:
              clock: {start: 1798745371.5845232, length: 0.8784799575805664}
              changes: *55
              calls: [{channel: Http, name: POST /shipped, content: {}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_8a0777266382cc1087c28832\"}"]}, {channel: Http, name: POST /shipped, content: {}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_d45484a637dcc16ffff20aae\"}"]}]
              violation: null
              keys: []
              expired_keys: []
              ports: *13
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - *72
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*66], swaps_workers: false}
            fault: null
            steps: *56
            events: *73
            trace: [*23, *35, *74, [*75, 2]]
            reached: 1
            exchanges: *58
            endings: *19
            logs: {}
            state:
              clock: {start: 1798745372.6042633, length: 0.7086806297302246}
              changes: *55
              calls: [{channel: Http, name: POST /shipped, content: {}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_42a1bd2a072cf769ada40e6c\"}"]}]
              violation: null
              keys: []
              expired_keys: []
              ports: *13
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups:
    - - race
      - 1
      - window_end: UPDATE posts SET state = 'shipped' WHERE id = 1 AND state = 'paid'
        sources:
          was_tried: true
          traces:
          - [*9, &105 [*76, *40, &77 {file: server.py, line: 243, function: ship, is_package: false}, *39]]
          - [*20, &106 [*41, *77, *39]]
          - [*66, &107 [*78, *77, *39]]
          naming_table: *79
        fix: Untried
  - operations: [[refund, ship], false]
    progress: {coverage: {run: [4, 0], missed: [0, 0], pending: [0, 4]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: *14
        fault: null
        steps: *15
        events: *16
        trace: *17
        reached: 0
        exchanges: &101 [*27, *80]
        endings: *19
        logs: {}
        state:
          clock: {start: 1798745375.046438, length: 0.7745625972747803}
          changes: *12
          calls: [{channel: Http, name: POST /refunded, content: {}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_8ba44ca312170a1a8fc7449c\"}"]}]
          violation: null
          keys: []
          expired_keys: []
          ports: *13
          delay_queues: []
          has_unread_keys: false
      - plan: *45
        fault: null
        steps: *81
        events: *50
        trace: *82
        reached: 0
        exchanges: &84 [*68, *83]
        endings: *54
        logs: {}
        state:
          clock: {start: 1798745375.899705, length: 0.6232306957244873}
          changes: *55
          calls: [{channel: Http, name: POST /shipped, content: {}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_32626f3779b662f61c999606\"}"]}]
          violation: null
          keys: []
          expired_keys: []
          ports: *13
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *45
          fault: null
          steps: *81
          events: *50
          trace: *82
          reached: 0
          exchanges: *84
          endings: *54
          logs: {}
          state:
            clock: {start: 1798745377.8995998, length: 0.8295929431915283}
            changes: *55
            calls: [{channel: Http, name: POST /shipped, content: {}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_ccc3108bf3483c4f2beb27dc\"}"]}]
            violation: null
            keys: []
            expired_keys: []
            ports: *13
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: *29
            fault: null
            steps: &90
            - *21
            - *85
            - *60
            - *86
            - *87
            - *22
            events: *31
            trace: &91
            - *23
            - *62
            - *63
            - *88
            - *65
            - *89
            reached: 1
            exchanges: &92 [*27, *68]
            endings: *34
            logs: {}
            state:
              clock: {start: 1798745376.6249344, length: 1.1476631164550781}
              changes: *55
              calls: [{channel: Http, name: POST /shipped, content: {}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_4285be3e53c3c3566929271c\"}"]}, {channel: Http, name: POST /refunded, content: {}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_255e83945a763896995abf45\"}"]}]
              violation: null
              keys: []
              expired_keys: []
              ports: *13
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *29
            fault: null
            steps: *90
            events: *31
            trace: *91
            reached: 1
            exchanges: *92
            endings: *34
            logs: {}
            state:
              clock: {start: 1798745378.8239968, length: 1.0012216567993164}
              changes: *55
              calls: [{channel: Http, name: POST /shipped, content: {}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_121b580a043a44cb61a79094\"}"]}, {channel: Http, name: POST /refunded, content: {}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_98e4900c62fcb1d83c60bf61\"}"]}]
              violation: null
              keys: []
              expired_keys: []
              ports: *13
              delay_queues: []
              has_unread_keys: false
          - plan: *29
            fault: null
            steps: *90
            events: *31
            trace: *91
            reached: 1
            exchanges: *92
            endings: *34
            logs: {}
            state:
              clock: {start: 1798745379.9195492, length: 0.9490671157836914}
              changes: *55
              calls: [{channel: Http, name: POST /shipped, content: {}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_c6c6c4621128601554165cf6\"}"]}, {channel: Http, name: POST /refunded, content: {}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_e4b7aa74228695897df86c16\"}"]}]
              violation: null
              keys: []
              expired_keys: []
              ports: *13
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - *72
      - Reference:
          plan: *45
          fault: null
          steps: *81
          events: *50
          trace: *82
          reached: 0
          exchanges: *84
          endings: *54
          logs: {}
          state:
            clock: {start: 1798745381.9689546, length: 0.6156718730926514}
            changes: *55
            calls: [{channel: Http, name: POST /shipped, content: {}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_88b7a3292e2b521c250ed424\"}"]}]
            violation: null
            keys: []
            expired_keys: []
            ports: *13
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &94 {order: [B, A], pauses: [*24], swaps_workers: false}
            fault: null
            steps: &95
            - *46
            - {slot: B, statement: *47, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *59, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *6, preamble: [], session: null, stage: Delivered, reply: {Value: "200"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *93
            events: &96 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 1}, {Answered: 5}, {Ended: B}]
            trace: &97
            - *51
            - [&102 {id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *20, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *26, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *24, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&103 {id: *64, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: &98 [*68, *27]
            endings: *34
            logs: {}
            state:
              clock: {start: 1798745381.0236053, length: 0.8372514247894287}
              changes: *12
              calls: [{channel: Http, name: POST /refunded, content: {}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_46b46ea9a475778308b54c6d\"}"]}, {channel: Http, name: POST /shipped, content: {}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_0c34109a9ba98b6661e7161b\"}"]}]
              violation: null
              keys: []
              expired_keys: []
              ports: *13
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays:
          - plan: *94
            fault: null
            steps: *95
            events: *96
            trace: *97
            reached: 1
            exchanges: *98
            endings: *34
            logs: {}
            state:
              clock: {start: 1798745382.675102, length: 0.7203295230865479}
              changes: *12
              calls: [{channel: Http, name: POST /refunded, content: {}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_33fa7645fa3488f051e8f7a2\"}"]}, {channel: Http, name: POST /shipped, content: {}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_c3706a0b1406d9570e1daf57\"}"]}]
              violation: null
              keys: []
              expired_keys: []
              ports: *13
              delay_queues: []
              has_unread_keys: false
          - plan: *94
            fault: null
            steps: *95
            events: *96
            trace: *97
            reached: 1
            exchanges: *98
            endings: *34
            logs: {}
            state:
              clock: {start: 1798745383.4695199, length: 0.5642721652984619}
              changes: *12
              calls: [{channel: Http, name: POST /refunded, content: {}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_b2c94c207140bb9eee35ff3b\"}"]}, {channel: Http, name: POST /shipped, content: {}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_eacc76a46c5d2402167a868d\"}"]}]
              violation: null
              keys: []
              expired_keys: []
              ports: *13
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 2], {opener: *8, unaffected: []}]}
      - Schedule:
          run:
            plan: *99
            fault: null
            steps: *15
            events: *73
            trace: *100
            reached: 1
            exchanges: *101
            endings: *19
            logs: {}
            state:
              clock: {start: 1798745384.1447585, length: 0.38769030570983887}
              changes: *12
              calls: [{channel: Http, name: POST /refunded, content: {}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_eaf4184f7f696a4fd5759b41\"}"]}]
              violation: null
              keys: []
              expired_keys: []
              ports: *13
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*64], swaps_workers: false}
            fault: null
            steps: *81
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Ended: A}, {Answered: 2}, {Ended: B}]
            trace: [*51, *52, [*102, 3], [*103, 2]]
            reached: 1
            exchanges: *84
            endings: *54
            logs: {}
            state:
              clock: {start: 1798745384.5950637, length: 0.5427489280700684}
              changes: *55
              calls: [{channel: Http, name: POST /shipped, content: {}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_c23aaa6fcbf750b5762329a0\"}"]}]
              violation: null
              keys: []
              expired_keys: []
              ports: *13
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups:
    - *104
    - - race
      - 2
      - window_end: null
        sources:
          was_tried: true
          traces:
          - [*8, *105]
          - [*24, *106]
          - [*64, *107]
          naming_table: *79
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
