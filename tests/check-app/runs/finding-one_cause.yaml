Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, refusals: null}
  catalog: {tables: [accounts, admins, invoices, outbox, posts, retry_log, sessions, settings, tags, totals], indirect: [], routines: [], committing: [], compound: [], notifying: [], triggered: [], deferred: {}, cascading: [], neighbours: {}, is_mutable: false}
  pairs:
  - cast: [[refund, refund], false]
    progress: &39 {coverage: {run: [2, 0], missed: [0, 0], pending: [0, 2]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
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
        trace: &17 [&23 [{id: &9 {actor: A, label: 3645718315, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], &35 [{id: &20 {actor: A, label: 1165682500, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &26 {actor: A, label: 3767265579, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2], &40 [{id: &8 {actor: B, label: 3645718315, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &18 [&27 {slot: A, request: POST /refund, status: 200, location: null, is_dropped: false, body: []}, {slot: B, request: POST /refund, status: 409, location: null, is_dropped: false, body: []}]
        endings: &19 {A: &11 {has_succeeded: true, exit: null, stdout: "", stderr: ""}, B: &10 {has_succeeded: false, exit: null, stdout: "", stderr: ""}}
        logs: {}
        state:
          clock: {start: 1798592369.6917198, length: 0.5824418067932129}
          changes: &12
          - &41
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
          calls: [{channel: Http, name: POST /refunded, content: {}, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_ec6bc5473805e02c9cbe1586\"}"]}]
          violation: null
          keys: []
          expired_keys: []
          ports: &13 [16821, 19615, 25914, 26202, 32983, 34667, 35359, 36163, 37145, 37501, 37553, 37665, 38353, 39567, 39611, 41139, 42455, 42495, 44097, 44803, 44993, 45707]
          delay_queues: []
          has_unread_keys: false
      - plan: &42 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &43 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *6, preamble: [], session: null, stage: Delivered, reply: {Value: "200"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &47 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Ended: A}]
        trace: [&48 [{id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 0], &49 [{id: &24 {actor: B, label: 1165682500, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &25 {actor: B, label: 3767265579, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2], &50 [{id: *9, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: [&28 {slot: B, request: POST /refund, status: 200, location: null, is_dropped: false, body: []}, &77 {slot: A, request: POST /refund, status: 409, location: null, is_dropped: false, body: []}]
        endings: &51 {A: *10, B: *11}
        logs: {}
        state:
          clock: {start: 1798592370.375311, length: 0.4816412925720215}
          changes: *12
          calls: [{channel: Http, name: POST /refunded, content: {}, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_5b46e2a87b840befdfa79aa7\"}"]}]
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
          clock: {start: 1798592364.7852292, length: 0.48099613189697266}
          changes: *12
          calls: [{channel: Http, name: POST /refunded, content: {}, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_3700d387c6f769013c17f5fe\"}"]}]
          violation: null
          keys: []
          expired_keys: []
          ports: *13
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: &29 {order: [A, B], pauses: [*20], swaps_workers: false}
            fault: null
            steps: &30
            - *21
            - &78 {slot: A, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &56 {Written: {matched: 0, changed: 0}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &57 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *6, preamble: [], session: null, stage: Delivered, reply: {Value: "200"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *22
            events: &31 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 1}, {Answered: 5}, {Ended: A}]
            trace: &32
            - *23
            - &59 [&36 {id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - &60 [{id: *24, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *25, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - &62 [{id: *20, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - &82 [&37 {id: *26, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: &33 [*27, *28]
            endings: &34 {A: *11, B: *11}
            logs: {}
            state:
              clock: {start: 1798592371.0024154, length: 0.7502996921539307}
              changes: *12
              calls: [{channel: Http, name: POST /refunded, content: {}, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_a345aef795d1a2582729b8a4\"}"]}, {channel: Http, name: POST /refunded, content: {}, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_ac643c40b1256860c69d173f\"}"]}]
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
              clock: {start: 1798592371.8817906, length: 0.5874483585357666}
              changes: *12
              calls: [{channel: Http, name: POST /refunded, content: {}, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_ef228515498dcf026e0e57cc\"}"]}, {channel: Http, name: POST /refunded, content: {}, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_9fa9f30c809f6a11f4ea48b4\"}"]}]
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
              clock: {start: 1798592372.5431676, length: 0.6305780410766602}
              changes: *12
              calls: [{channel: Http, name: POST /refunded, content: {}, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_5f26dfdb31975bbd413d6fb0\"}"]}, {channel: Http, name: POST /refunded, content: {}, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_02ebaf46ccd8f6e842499c6d\"}"]}]
              violation: null
              keys: []
              expired_keys: []
              ports: *13
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: &92 {order: [A, B], pauses: [*26], swaps_workers: false}
            fault: null
            steps: *15
            events: &69 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace: &93 [*23, *35, &70 [*36, 3], [*37, 2]]
            reached: 1
            exchanges: *18
            endings: *19
            logs: {}
            state:
              clock: {start: 1798592373.207766, length: 0.2524745464324951}
              changes: *12
              calls: [{channel: Http, name: POST /refunded, content: {}, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_79ec02eb5f3948ca564a2af6\"}"]}]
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
    follow_ups: [&98 [race, 1, {window_end: UPDATE posts SET state = 'refunded' WHERE id = 1 AND state = 'paid', sources: {was_tried: true, traces: [[*20, [&38 {file: server.py, line: 153, function: change_state, is_package: false}, {file: server.py, line: 158, function: refund, is_package: false}, &72 {file: server.py, line: 207, function: do_POST, is_package: false}]]], naming_table: &73 [[1165682500, *38]]}, fix: Untried}]]
  - cast: [[ship, ship], false]
    progress: *39
    evidence:
      serial:
      - plan: *14
        fault: null
        steps: &53
        - *21
        - {slot: A, statement: &44 {Sql: [[UPDATE posts SET state = $1 WHERE id = 1 AND state = 'paid', ["'shipped'"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &58 {slot: A, statement: &45 {Call: {name: POST /shipped, text: 'stub: POST /shipped'}}, preamble: [], session: null, stage: Delivered, reply: {Value: "200"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &46 {Rows: {columns: [state], first: ["'shipped'"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: *16
        trace: &54 [*23, *35, [{id: &63 {actor: A, label: 1110017959, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2], *40]
        reached: 0
        exchanges: &55 [&64 {slot: A, request: POST /ship, status: 200, location: null, is_dropped: false, body: []}, &74 {slot: B, request: POST /ship, status: 409, location: null, is_dropped: false, body: []}]
        endings: *19
        logs: {}
        state:
          clock: {start: 1798592379.3532999, length: 0.4542560577392578}
          changes: &52
          - *41
          - table: *2
            row: ["1", shipped, "1"]
            count: 1
          calls: [{channel: Http, name: POST /shipped, content: {}, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_36e46b84df3239202a8c81b3\"}"]}]
          violation: null
          keys: []
          expired_keys: []
          ports: *13
          delay_queues: []
          has_unread_keys: false
      - plan: *42
        fault: null
        steps: &75
        - *43
        - {slot: B, statement: *44, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &86 {slot: B, statement: *45, preamble: [], session: null, stage: Delivered, reply: {Value: "200"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *46, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: *47
        trace: &76 [*48, *49, [{id: &61 {actor: B, label: 1110017959, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2], *50]
        reached: 0
        exchanges: [&65 {slot: B, request: POST /ship, status: 200, location: null, is_dropped: false, body: []}, {slot: A, request: POST /ship, status: 409, location: null, is_dropped: false, body: []}]
        endings: *51
        logs: {}
        state:
          clock: {start: 1798592379.9311442, length: 0.46794962882995605}
          changes: *52
          calls: [{channel: Http, name: POST /shipped, content: {}, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_8d849f43ead2c4a54c8385fd\"}"]}]
          violation: null
          keys: []
          expired_keys: []
          ports: *13
          delay_queues: []
          has_unread_keys: false
      - plan: *14
        fault: null
        steps: *53
        events: *16
        trace: *54
        reached: 0
        exchanges: *55
        endings: *19
        logs: {}
        state:
          clock: {start: 1798592374.2508914, length: 0.6631605625152588}
          changes: *52
          calls: [{channel: Http, name: POST /shipped, content: {}, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_b77f8ae7d82eb8d95f7ff000\"}"]}]
          violation: null
          keys: []
          expired_keys: []
          ports: *13
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: *29
            fault: null
            steps: &66
            - *21
            - {slot: A, statement: *44, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *56, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *57
            - &79 {slot: B, statement: *44, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &80 {slot: B, statement: *45, preamble: [], session: null, stage: Delivered, reply: {Value: "200"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *58
            events: *31
            trace: &67
            - *23
            - *59
            - *60
            - &81 [{id: *61, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - *62
            - [&71 {id: *63, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: &68 [*64, *65]
            endings: *34
            logs: {}
            state:
              clock: {start: 1798592380.5232735, length: 0.43442368507385254}
              changes: *52
              calls: [{channel: Http, name: POST /shipped, content: {}, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_a6070fb0cffb2442a7c59f47\"}"]}, {channel: Http, name: POST /shipped, content: {}, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_dababc089fa1e9496e41a13d\"}"]}]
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
            steps: *66
            events: *31
            trace: *67
            reached: 1
            exchanges: *68
            endings: *34
            logs: {}
            state:
              clock: {start: 1798592381.043514, length: 0.40564799308776855}
              changes: *52
              calls: [{channel: Http, name: POST /shipped, content: {}, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_ad5ca5f2006210fce7665dce\"}"]}, {channel: Http, name: POST /shipped, content: {}, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_94244517ebae775b1ba51575\"}"]}]
              violation: null
              keys: []
              expired_keys: []
              ports: *13
              delay_queues: []
              has_unread_keys: false
          - plan: *29
            fault: null
            steps: *66
            events: *31
            trace: *67
            reached: 1
            exchanges: *68
            endings: *34
            logs: {}
            state:
              clock: {start: 1798592381.515759, length: 0.784355640411377}
              changes: *52
              calls: [{channel: Http, name: POST /shipped, content: {}, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_cf2a58ba1d855a2d3e818273\"}"]}, {channel: Http, name: POST /shipped, content: {}, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_2c4914afde110dfdc2e83e46\"}"]}]
              violation: null
              keys: []
              expired_keys: []
              ports: *13
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*63], swaps_workers: false}
            fault: null
            steps: *53
            events: *69
            trace: [*23, *35, *70, [*71, 2]]
            reached: 1
            exchanges: *55
            endings: *19
            logs: {}
            state:
              clock: {start: 1798592382.406266, length: 0.5424215793609619}
              changes: *52
              calls: [{channel: Http, name: POST /shipped, content: {}, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_e260de31a6146beebfba0c23\"}"]}]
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
    follow_ups: [[race, 1, {window_end: UPDATE posts SET state = 'shipped' WHERE id = 1 AND state = 'paid', sources: {was_tried: true, traces: [[*20, &99 [*38, {file: server.py, line: 162, function: ship, is_package: false}, *72]]], naming_table: *73}, fix: Untried}]]
  - cast: [[refund, ship], false]
    progress: {coverage: {run: [4, 0], missed: [0, 0], pending: [0, 4]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    evidence:
      serial:
      - plan: *14
        fault: null
        steps: *15
        events: *16
        trace: *17
        reached: 0
        exchanges: &94 [*27, *74]
        endings: *19
        logs: {}
        state:
          clock: {start: 1798592383.704476, length: 0.7587192058563232}
          changes: *12
          calls: [{channel: Http, name: POST /refunded, content: {}, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_7aafdb14b06a5d5da52e6bdb\"}"]}]
          violation: null
          keys: []
          expired_keys: []
          ports: *13
          delay_queues: []
          has_unread_keys: false
      - plan: *42
        fault: null
        steps: *75
        events: *47
        trace: *76
        reached: 0
        exchanges: &97 [*65, *77]
        endings: *51
        logs: {}
        state:
          clock: {start: 1798592384.583935, length: 0.5436489582061768}
          changes: *52
          calls: [{channel: Http, name: POST /shipped, content: {}, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_27ee5510c91ddf5c418e08ca\"}"]}]
          violation: null
          keys: []
          expired_keys: []
          ports: *13
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: *29
            fault: null
            steps: &83
            - *21
            - *78
            - *57
            - *79
            - *80
            - *22
            events: *31
            trace: &84
            - *23
            - *59
            - *60
            - *81
            - *62
            - *82
            reached: 1
            exchanges: &85 [*27, *65]
            endings: *34
            logs: {}
            state:
              clock: {start: 1798592385.205238, length: 0.5914480686187744}
              changes: *52
              calls: [{channel: Http, name: POST /shipped, content: {}, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_b551e23ff7dc17db0fb046f6\"}"]}, {channel: Http, name: POST /refunded, content: {}, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_a538d55a3bfef9e7c0f4c173\"}"]}]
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
            steps: *83
            events: *31
            trace: *84
            reached: 1
            exchanges: *85
            endings: *34
            logs: {}
            state:
              clock: {start: 1798592385.872849, length: 0.5778844356536865}
              changes: *52
              calls: [{channel: Http, name: POST /shipped, content: {}, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_598903c3b879fca513fd7f50\"}"]}, {channel: Http, name: POST /refunded, content: {}, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_e603ea8e9e761c8bec1f83dd\"}"]}]
              violation: null
              keys: []
              expired_keys: []
              ports: *13
              delay_queues: []
              has_unread_keys: false
          - plan: *29
            fault: null
            steps: *83
            events: *31
            trace: *84
            reached: 1
            exchanges: *85
            endings: *34
            logs: {}
            state:
              clock: {start: 1798592386.5150626, length: 0.34673094749450684}
              changes: *52
              calls: [{channel: Http, name: POST /shipped, content: {}, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_b6ae6a534bacf59e77548320\"}"]}, {channel: Http, name: POST /refunded, content: {}, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_9c70a0dfdfef4a9280a73736\"}"]}]
              violation: null
              keys: []
              expired_keys: []
              ports: *13
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: &87 {order: [B, A], pauses: [*24], swaps_workers: false}
            fault: null
            steps: &88
            - *43
            - {slot: B, statement: *44, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *56, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *6, preamble: [], session: null, stage: Delivered, reply: {Value: "200"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *86
            events: &89 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 1}, {Answered: 5}, {Ended: B}]
            trace: &90
            - *48
            - [&95 {id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *20, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *26, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *24, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&96 {id: *61, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: &91 [*65, *27]
            endings: *34
            logs: {}
            state:
              clock: {start: 1798592386.931091, length: 0.3127870559692383}
              changes: *12
              calls: [{channel: Http, name: POST /refunded, content: {}, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_3d95a0c74be47814e5593f93\"}"]}, {channel: Http, name: POST /shipped, content: {}, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_cc1ef5ddc813543a85f6f98d\"}"]}]
              violation: null
              keys: []
              expired_keys: []
              ports: *13
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays:
          - plan: *87
            fault: null
            steps: *88
            events: *89
            trace: *90
            reached: 1
            exchanges: *91
            endings: *34
            logs: {}
            state:
              clock: {start: 1798592387.3268583, length: 0.6012723445892334}
              changes: *12
              calls: [{channel: Http, name: POST /refunded, content: {}, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_cdead3ddc800a7e3fc89ac4d\"}"]}, {channel: Http, name: POST /shipped, content: {}, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_736f9c6567fb1529cd74449e\"}"]}]
              violation: null
              keys: []
              expired_keys: []
              ports: *13
              delay_queues: []
              has_unread_keys: false
          - plan: *87
            fault: null
            steps: *88
            events: *89
            trace: *90
            reached: 1
            exchanges: *91
            endings: *34
            logs: {}
            state:
              clock: {start: 1798592388.0005007, length: 0.3818802833557129}
              changes: *12
              calls: [{channel: Http, name: POST /refunded, content: {}, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_decba9f4b92bf66cfeb4e4ab\"}"]}, {channel: Http, name: POST /shipped, content: {}, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_059c00e90261d0d1ade9100e\"}"]}]
              violation: null
              keys: []
              expired_keys: []
              ports: *13
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: *92
            fault: null
            steps: *15
            events: *69
            trace: *93
            reached: 1
            exchanges: *94
            endings: *19
            logs: {}
            state:
              clock: {start: 1798592388.5228372, length: 0.3291442394256592}
              changes: *12
              calls: [{channel: Http, name: POST /refunded, content: {}, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_794b3fc7d2e71a05dc3535de\"}"]}]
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
            plan: {order: [B, A], pauses: [*61], swaps_workers: false}
            fault: null
            steps: *75
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Ended: A}, {Answered: 2}, {Ended: B}]
            trace: [*48, *49, [*95, 3], [*96, 2]]
            reached: 1
            exchanges: *97
            endings: *51
            logs: {}
            state:
              clock: {start: 1798592388.956344, length: 0.38092494010925293}
              changes: *52
              calls: [{channel: Http, name: POST /shipped, content: {}, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_4aaa4f9322ca4ea30083d850\"}"]}]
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
    - *98
    - [race, 2, {window_end: null, sources: {was_tried: true, traces: [[*24, *99]], naming_table: *73}, fix: Untried}]
  unchecked: []
  independent: []
  aborted: null
