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
      - plan: &14 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &15
        - &21 {slot: A, statement: &1 {Sql: [[SELECT stock FROM items WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &3 {Rows: {columns: [stock], first: ["1"], count: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &40 {slot: A, statement: &4 {Sql: [[UPDATE items SET stock = stock - 1 WHERE id = 1 AND stock > 0, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &5 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &42 {slot: A, statement: &6 {Call: {name: POST /payments, text: 'stub: POST /payments cents=5'}}, preamble: [], session: null, stage: Delivered, reply: {Value: "200"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &7 {Rows: {columns: [stock], first: ["0"], count: 1}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &16 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Ended: B}]
        trace: &17 [&22 [{id: &9 {actor: A, label: 3463327077, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], &29 [{id: &20 {actor: A, label: 1729283829, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &28 {actor: A, label: 487559215, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2], [{id: &8 {actor: B, label: 3463327077, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &18 [&35 {slot: A, request: POST /call_first/fixed, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'true'}, &34 {slot: B, request: POST /call_first/fixed, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'false'}]
        endings: &19 {A: &11 {has_succeeded: true, exit: {Code: 0}, stdout: 'true', stderr: ""}, B: &10 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
        logs: {}
        state:
          clock: {start: 1798793262.4423707, length: 0.815704345703125}
          changes: &12
          - table: &2
              name: items
              columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: updated_at, is_key: false, data_type: "", is_generated: false}]
              quoted: public.items
              is_view: false
            row: ["1", "0", null]
            count: 1
          - table: *2
            row: ["1", "1", null]
            count: -1
          calls: [{channel: Http, name: POST /payments, content: {cents: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_6d3fe9a11c2f40cd1220d48e\"}"]}]
          violation: null
          keys: []
          expired_keys: []
          ports: &13 [14238, 16347, 21146, 27491, 33039, 35355, 35965, 36011, 36683, 38013, 39307, 39441, 39517, 39713, 41005, 41715, 41753, 42269, 43013, 44497, 44721, 45997]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &36
        - &31 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &44 {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *5, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &46 {slot: B, statement: *6, preamble: [], session: null, stage: Delivered, reply: {Value: "200"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Ended: A}]
        trace: [&33 [{id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 0], &37 [{id: &23 {actor: B, label: 1729283829, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &24 {actor: B, label: 487559215, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2], [{id: *9, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: &39 [&26 {slot: B, request: POST /call_first/fixed, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'true'}, &25 {slot: A, request: POST /call_first/fixed, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'false'}]
        endings: &27 {A: *10, B: *11}
        logs: {}
        state:
          clock: {start: 1798793263.3272233, length: 0.9251148700714111}
          changes: *12
          calls: [{channel: Http, name: POST /payments, content: {cents: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_de178cd4a9fb3d9ac9ea7a93\"}"]}]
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
          clock: {start: 1798793264.355857, length: 0.5285661220550537}
          changes: *12
          calls: [{channel: Http, name: POST /payments, content: {cents: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_1493a11a798a7dc2c7687790\"}"]}]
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
            plan: {order: [A, B], pauses: [*20], swaps_workers: false}
            fault: null
            steps:
            - *21
            - {slot: A, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &32 {Written: {matched: 0, changed: 0}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &41 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *6, preamble: [], session: null, stage: Delivered, reply: {Value: "200"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace:
            - *22
            - &43 [&30 {id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *23, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *24, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *20, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            reached: 1
            exchanges: [*25, *26]
            endings: *27
            logs: {}
            state:
              clock: {start: 1798793264.9717395, length: 0.9528868198394775}
              changes: *12
              calls: [{channel: Http, name: POST /payments, content: {cents: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_804b514c6869e0734ff89ad7\"}"]}]
              violation: null
              keys: []
              expired_keys: []
              ports: *13
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*28], swaps_workers: false}
            fault: null
            steps: *15
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace: [*22, *29, [*30, 3], [{id: *28, position: 0, pauses_before: 1, is_uncontended: true}, 2]]
            reached: 1
            exchanges: *18
            endings: *19
            logs: {}
            state:
              clock: {start: 1798793266.0456734, length: 0.6223130226135254}
              changes: *12
              calls: [{channel: Http, name: POST /payments, content: {cents: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_72644ae6b0c96c44358687ec\"}"]}]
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
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*23], swaps_workers: false}
            fault: null
            steps:
            - *31
            - {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *32, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &45 {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *6, preamble: [], session: null, stage: Delivered, reply: {Value: "200"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 1}, {Ended: B}]
            trace:
            - *33
            - &47 [&38 {id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *20, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *28, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [{id: *23, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            reached: 1
            exchanges: [*34, *35]
            endings: *19
            logs: {}
            state:
              clock: {start: 1798793266.7594478, length: 0.6910662651062012}
              changes: *12
              calls: [{channel: Http, name: POST /payments, content: {cents: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_d1af0f2f2f03010f4241b848\"}"]}]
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
          count: 2
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*24], swaps_workers: false}
            fault: null
            steps: *36
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Ended: A}, {Answered: 2}, {Ended: B}]
            trace: [*33, *37, [*38, 3], [{id: *24, position: 0, pauses_before: 1, is_uncontended: true}, 2]]
            reached: 1
            exchanges: *39
            endings: *27
            logs: {}
            state:
              clock: {start: 1798793267.5328975, length: 0.862457275390625}
              changes: *12
              calls: [{channel: Http, name: POST /payments, content: {cents: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_5605c3a4d49ea0d701aa618b\"}"]}]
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
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*20, *23], swaps_workers: false}
            fault: null
            steps:
            - *21
            - *40
            - *41
            - {slot: B, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *32, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *42
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Answered: 4}, {Ended: A}, {Answered: 3}, {Ended: B}]
            trace:
            - *22
            - *43
            - [{id: *20, position: 0, pauses_before: 2, is_uncontended: false}, 1]
            - [{id: *28, position: 0, pauses_before: 2, is_uncontended: false}, 4]
            - [{id: *23, position: 1, pauses_before: 2, is_uncontended: true}, 3]
            reached: 2
            exchanges: *18
            endings: *19
            logs: {}
            state:
              clock: {start: 1798793268.5023487, length: 0.8319339752197266}
              changes: *12
              calls: [{channel: Http, name: POST /payments, content: {cents: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_b18087b82ff06b342a97c5eb\"}"]}]
              violation: null
              keys: []
              expired_keys: []
              ports: *13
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
            - *31
            - *44
            - *45
            - {slot: A, statement: *4, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *32, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *46
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Answered: 4}, {Ended: B}, {Answered: 3}, {Ended: A}]
            trace:
            - *33
            - *47
            - [{id: *23, position: 0, pauses_before: 2, is_uncontended: false}, 1]
            - [{id: *24, position: 0, pauses_before: 2, is_uncontended: false}, 4]
            - [{id: *20, position: 1, pauses_before: 2, is_uncontended: true}, 3]
            reached: 2
            exchanges: *39
            endings: *27
            logs: {}
            state:
              clock: {start: 1798793270.5566912, length: 0.8187136650085449}
              changes: *12
              calls: [{channel: Http, name: POST /payments, content: {cents: "5"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_4c20603a6832a4eb9a8a32d5\"}"]}]
              violation: null
              keys: []
              expired_keys: []
              ports: *13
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
