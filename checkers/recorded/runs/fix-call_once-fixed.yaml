Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, bottleneck: null, refusals: null}
  catalog:
    tables: [counters, items, orders, quotas, tags]
    indirect: []
    routines: []
    committing: []
    compound: []
    notifying: []
    triggered: []
    deferred: {}
    unique: {counters: ["1:id"], items: ["1:id"], orders: ["1:id"], quotas: ["1:id"], tags: ["1:name"]}
    cascading: []
    neighbours: {}
    is_mutable: false
  recording: null
  requests: []
  pairs:
  - operations: [null, false]
    progress: {coverage: {run: [4, 4], missed: [0, 0], pending: [0, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &15 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &16
        - &21 {slot: A, statement: &1 {Sql: [[SELECT n FROM tags WHERE name = 'new', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &3 {Rows: {columns: [n], first: [], count: 0}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &35 {slot: A, statement: &4 {Sql: [['INSERT INTO tags VALUES (''new'', 1) ', []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &5 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &37 {slot: A, statement: &6 {Call: {name: POST /payments, text: 'stub: POST /payments cents=5'}}, preamble: [], session: null, stage: Delivered, reply: {Value: "200"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &7 {Rows: {columns: [n], first: ["1"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &17 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Ended: B}]
        trace: &18 [&22 [{id: &9 {actor: A, label: 1961847766, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], &26 [{id: &20 {actor: A, label: 2526893565, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &25 {actor: A, label: 487559215, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2], [{id: &8 {actor: B, label: 1961847766, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &19 [&11 {slot: A, request: POST /call_once/fixed, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'null'}, &10 {slot: B, request: POST /call_once/fixed, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'null'}]
        endings: &12 {A: &2 {has_succeeded: true, exit: {Code: 0}, stdout: 'null', stderr: ""}, B: *2}
        logs: {}
        state:
          clock: {start: 1798793386.4518201, length: 0.43500733375549316}
          changes: &13 [{table: {name: tags, columns: [{name: name, is_key: true, data_type: "", is_generated: false}, {name: n, is_key: false, data_type: "", is_generated: false}], quoted: public.tags, is_view: false}, row: [new, "1"], count: 1}]
          calls: [{channel: Http, name: POST /payments, content: {cents: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_1be1f1c58605e0add9df0f04\"}"]}]
          violation: null
          keys: []
          expired_keys: []
          ports: &14 [12174, 13879, 17562, 18933, 33817, 34457, 34823, 35001, 35469, 38961, 39383, 39949, 41447, 42277, 42441, 42615, 44737, 45079, 45947, 46047, 46423, 46569]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &32
        - &28 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &39 {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &41 {slot: B, statement: *6, preamble: [], session: null, stage: Delivered, reply: {Value: "200"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Ended: A}]
        trace: [&30 [{id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 0], &33 [{id: &23 {actor: B, label: 2526893565, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &24 {actor: B, label: 487559215, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2], [{id: *9, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &31 [*10, *11]
        endings: *12
        logs: {}
        state:
          clock: {start: 1798793386.9683666, length: 0.9904079437255859}
          changes: *13
          calls: [{channel: Http, name: POST /payments, content: {cents: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_875d10936d3b0c69d7c31926\"}"]}]
          violation: null
          keys: []
          expired_keys: []
          ports: *14
          delay_queues: []
          has_unread_keys: false
      - plan: *15
        fault: null
        steps: *16
        events: *17
        trace: *18
        reached: 0
        exchanges: *19
        endings: *12
        logs: {}
        state:
          clock: {start: 1798793388.0352266, length: 0.38176846504211426}
          changes: *13
          calls: [{channel: Http, name: POST /payments, content: {cents: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_04c1ddcd096ef6e21d1cd295\"}"]}]
          violation: null
          keys: []
          expired_keys: []
          ports: *14
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*20], swaps_workers: false}
            fault: null
            steps:
            - *21
            - {slot: A, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &29 {Error: {message: duplicate key value violates unique constraint "tags_pkey", conflict: Constraint}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &36 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *6, preamble: [], session: null, stage: Delivered, reply: {Value: "200"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace:
            - *22
            - &38 [&27 {id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *23, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *24, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *20, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            reached: 1
            exchanges: *19
            endings: *12
            logs: {}
            state:
              clock: {start: 1798793388.5964248, length: 0.4996681213378906}
              changes: *13
              calls: [{channel: Http, name: POST /payments, content: {cents: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_ae1dfaa2af38289b1257812f\"}"]}]
              violation: null
              keys: []
              expired_keys: []
              ports: *14
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*25], swaps_workers: false}
            fault: null
            steps: *16
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace: [*22, *26, [*27, 3], [{id: *25, position: 0, pauses_before: 1, is_uncontended: true}, 2]]
            reached: 1
            exchanges: *19
            endings: *12
            logs: {}
            state:
              clock: {start: 1798793389.1441634, length: 0.4391191005706787}
              changes: *13
              calls: [{channel: Http, name: POST /payments, content: {cents: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_e138b9b8316580fad2daa4f7\"}"]}]
              violation: null
              keys: []
              expired_keys: []
              ports: *14
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*23], swaps_workers: false}
            fault: null
            steps:
            - *28
            - {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *29, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &40 {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *6, preamble: [], session: null, stage: Delivered, reply: {Value: "200"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 1}, {Ended: B}]
            trace:
            - *30
            - &42 [&34 {id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *20, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *25, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *23, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            reached: 1
            exchanges: *31
            endings: *12
            logs: {}
            state:
              clock: {start: 1798793389.671747, length: 0.3531787395477295}
              changes: *13
              calls: [{channel: Http, name: POST /payments, content: {cents: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_c178eaa3896135d929526a51\"}"]}]
              violation: null
              keys: []
              expired_keys: []
              ports: *14
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*24], swaps_workers: false}
            fault: null
            steps: *32
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Ended: A}, {Answered: 2}, {Ended: B}]
            trace: [*30, *33, [*34, 3], [{id: *24, position: 0, pauses_before: 1, is_uncontended: true}, 2]]
            reached: 1
            exchanges: *31
            endings: *12
            logs: {}
            state:
              clock: {start: 1798793390.0799387, length: 0.4603891372680664}
              changes: *13
              calls: [{channel: Http, name: POST /payments, content: {cents: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_3658a58c8817730621fc6264\"}"]}]
              violation: null
              keys: []
              expired_keys: []
              ports: *14
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*20, *23], swaps_workers: false}
            fault: null
            steps:
            - *21
            - *35
            - *36
            - {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *29, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *37
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Answered: 4}, {Ended: A}, {Answered: 3}, {Ended: B}]
            trace:
            - *22
            - *38
            - [{id: *20, position: 0, pauses_before: 2, is_uncontended: false}, 1]
            - [{id: *25, position: 0, pauses_before: 2, is_uncontended: false}, 4]
            - [{id: *23, position: 1, pauses_before: 2, is_uncontended: true}, 3]
            reached: 2
            exchanges: *19
            endings: *12
            logs: {}
            state:
              clock: {start: 1798793390.5917253, length: 0.5254378318786621}
              changes: *13
              calls: [{channel: Http, name: POST /payments, content: {cents: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_c97a3c83f86b012da06113f7\"}"]}]
              violation: null
              keys: []
              expired_keys: []
              ports: *14
              delay_queues: []
              has_unread_keys: false
          number: 5
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*23, *20], swaps_workers: false}
            fault: null
            steps:
            - *28
            - *39
            - *40
            - {slot: A, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *29, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *41
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Answered: 4}, {Ended: B}, {Answered: 3}, {Ended: A}]
            trace:
            - *30
            - *42
            - [{id: *23, position: 0, pauses_before: 2, is_uncontended: false}, 1]
            - [{id: *24, position: 0, pauses_before: 2, is_uncontended: false}, 4]
            - [{id: *20, position: 1, pauses_before: 2, is_uncontended: true}, 3]
            reached: 2
            exchanges: *31
            endings: *12
            logs: {}
            state:
              clock: {start: 1798793391.825996, length: 0.42969441413879395}
              changes: *13
              calls: [{channel: Http, name: POST /payments, content: {cents: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_f0433527abc27c4ebd1e90de\"}"]}]
              violation: null
              keys: []
              expired_keys: []
              ports: *14
              delay_queues: []
              has_unread_keys: false
          number: 7
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: []
  unchecked: []
  independent: []
  aborted: null
