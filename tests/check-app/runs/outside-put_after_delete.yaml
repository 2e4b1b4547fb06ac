Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, refusals: null}
  catalog: {tables: [bookings, events, items], indirect: [has_room], routines: [has_room], committing: [], compound: [], notifying: [], triggered: [bookings], deferred: {}, cascading: [], neighbours: {}, is_mutable: false}
  pairs:
  - cast: [null, false]
    progress: {coverage: {run: [1, 0], missed: [0, 0], pending: [1, 1]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, is_unfinished: false}
    evidence:
      serial:
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps: &17
        - &14 {slot: A, statement: &5 {Sql: [[UPDATE items SET is_done = true WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &6 {slot: A, statement: {Call: {name: PUT /lists/news/members/*, text: 'stub: PUT /lists/news/members/1'}}, preamble: [], session: null, stage: Delivered, reply: {Value: "200"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &28 {slot: B, statement: &3 {Sql: [[UPDATE items SET is_done = false WHERE id = 1, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &4 {slot: B, statement: {Call: {name: DELETE /lists/news/members/*, text: 'stub: DELETE /lists/news/members/1'}}, preamble: [], session: null, stage: Delivered, reply: {Value: "200"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &18 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Ended: B}]
        trace: &19 [&31 [{id: &9 {actor: A, label: 1580122796, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], [&32 {id: &10 {actor: A, label: 25639589, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [&33 {id: &7 {actor: B, label: 989169549, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2], &34 [{id: &8 {actor: B, label: 383398629, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: []
        endings: &11 {A: &2 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: *2}
        logs: {}
        state:
          clock: {start: 1798583200.8305314, length: 0.9057679176330566}
          changes: []
          calls: [{channel: Http, name: PUT /lists/news/members/*, content: {path: "/lists/news/members/1"}, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_590939b1afdb12bc12fa697a\"}"]}, {channel: Http, name: DELETE /lists/news/members/*, content: {path: "/lists/news/members/1"}, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_14ff204836cedffd43b508eb\"}"]}]
          violation: null
          keys: []
          expired_keys: []
          ports: &13 [12943, 21401, 24048, 26045, 33421, 36595, 36793, 36993, 37043, 37109, 38729, 39527, 39703, 39833, 40635, 41887, 42571, 43097, 43825, 43961, 45251, 46465]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: []}
        fault: null
        steps: &20
        - &16 {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *4
        - &23 {slot: A, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *6
        events: &21 [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Ended: A}]
        trace: &22 [&24 [&29 {id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 0], [&25 {id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 1], [&26 {id: *9, position: 1, pauses_before: 0, is_uncontended: true}, 2], &27 [{id: *10, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: []
        endings: *11
        logs: {}
        state:
          clock: {start: 1798583201.7587836, length: 1.288360834121704}
          changes: &15
          - table: &12 {name: items, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: n, is_key: false, data_type: "", is_generated: false}, {name: is_done, is_key: false, data_type: "", is_generated: false}], quoted: public.items, is_view: false}
            row: ["1", "10", f]
            count: -1
          - table: *12
            row: ["1", "10", t]
            count: 1
          calls: [{channel: Http, name: DELETE /lists/news/members/*, content: {path: "/lists/news/members/1"}, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_f0dd2189293b537f61fcaef3\"}"]}, {channel: Http, name: PUT /lists/news/members/*, content: {path: "/lists/news/members/1"}, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_8177c9ca21dd1f8a2ae1c0c7\"}"]}]
          violation: null
          keys: []
          expired_keys: []
          ports: *13
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A], pauses: []}
        fault: null
        steps:
        - *14
        - *6
        events: [{Answered: 0}, {Answered: 1}, {Ended: A}]
        trace: [[{id: *9, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *10, position: 0, pauses_before: 0, is_uncontended: true}, 1]]
        reached: 0
        exchanges: []
        endings: {A: *2}
        logs: {}
        state:
          clock: {start: 1798583203.1212075, length: 0.42084455490112305}
          changes: *15
          calls: [{channel: Http, name: PUT /lists/news/members/*, content: {path: "/lists/news/members/1"}, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_dd75390c2eee21905295fc59\"}"]}]
          violation: null
          keys: []
          expired_keys: []
          ports: *13
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B], pauses: []}
        fault: null
        steps:
        - *16
        - *4
        events: [{Answered: 0}, {Answered: 1}, {Ended: B}]
        trace: [[{id: *7, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *8, position: 0, pauses_before: 0, is_uncontended: true}, 1]]
        reached: 0
        exchanges: []
        endings: {B: *2}
        logs: {}
        state:
          clock: {start: 1798583203.55394, length: 0.23038244247436523}
          changes: []
          calls: [{channel: Http, name: DELETE /lists/news/members/*, content: {path: "/lists/news/members/1"}, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_f13fb1574197712b09991c61\"}"]}]
          violation: null
          keys: []
          expired_keys: []
          ports: *13
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps: *17
        events: *18
        trace: *19
        reached: 0
        exchanges: []
        endings: *11
        logs: {}
        state:
          clock: {start: 1798583203.796653, length: 0.8826897144317627}
          changes: []
          calls: [{channel: Http, name: PUT /lists/news/members/*, content: {path: "/lists/news/members/1"}, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_acb60064fe2873e319cb82f7\"}"]}, {channel: Http, name: DELETE /lists/news/members/*, content: {path: "/lists/news/members/1"}, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_c2d26ba72ab4f602985933aa\"}"]}]
          violation: null
          keys: []
          expired_keys: []
          ports: *13
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: {order: [B, A], pauses: []}
          fault: null
          steps: *20
          events: *21
          trace: *22
          reached: 0
          exchanges: []
          endings: *11
          logs: {}
          state:
            clock: {start: 1798583205.7738156, length: 1.0796573162078857}
            changes: *15
            calls: [{channel: Http, name: DELETE /lists/news/members/*, content: {path: "/lists/news/members/1"}, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_38cbcfc62fa217f74216845b\"}"]}, {channel: Http, name: PUT /lists/news/members/*, content: {path: "/lists/news/members/1"}, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_5ad79c19bc1b31b4b85881a9\"}"]}]
            violation: null
            keys: []
            expired_keys: []
            ports: *13
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [B, A], pauses: []}
          fault: null
          steps: *20
          events: *21
          trace: *22
          reached: 0
          exchanges: []
          endings: *11
          logs: {}
          state:
            clock: {start: 1798583206.890717, length: 0.8977458477020264}
            changes: *15
            calls: [{channel: Http, name: DELETE /lists/news/members/*, content: {path: "/lists/news/members/1"}, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_6a25cceafdd98746825b9e22\"}"]}, {channel: Http, name: PUT /lists/news/members/*, content: {path: "/lists/news/members/1"}, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_650b0c625de07907bf828f18\"}"]}]
            violation: null
            keys: []
            expired_keys: []
            ports: *13
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps: *17
          events: *18
          trace: *19
          reached: 0
          exchanges: []
          endings: *11
          logs: {}
          state:
            clock: {start: 1798583207.85779, length: 1.1916310787200928}
            changes: []
            calls: [{channel: Http, name: PUT /lists/news/members/*, content: {path: "/lists/news/members/1"}, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_f3afbf101f5dd06d56b15ec8\"}"]}, {channel: Http, name: DELETE /lists/news/members/*, content: {path: "/lists/news/members/1"}, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_36cda5620cb09c971ad8651c\"}"]}]
            violation: null
            keys: []
            expired_keys: []
            ports: *13
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [B, A], pauses: []}
          fault: null
          steps:
          - *16
          - *23
          - *4
          - *6
          events: [{Answered: 0}, {Answered: 2}, {Ended: B}, {Answered: 1}, {Answered: 3}, {Ended: A}]
          trace: [*24, &30 [*25, 2], [*26, 1], *27]
          reached: 0
          exchanges: []
          endings: *11
          logs: {}
          state:
            clock: {start: 1798583209.0788956, length: 0.7061796188354492}
            changes: *15
            calls: [{channel: Http, name: DELETE /lists/news/members/*, content: {path: "/lists/news/members/1"}, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_90378768d66df4c9f3825474\"}"]}, {channel: Http, name: PUT /lists/news/members/*, content: {path: "/lists/news/members/1"}, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_87f1fbb86cbdf7967cdab2b3\"}"]}]
            violation: null
            keys: []
            expired_keys: []
            ports: *13
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [B, A], pauses: []}
          fault: null
          steps: *20
          events: *21
          trace: *22
          reached: 0
          exchanges: []
          endings: *11
          logs: {}
          state:
            clock: {start: 1798583209.84573, length: 1.7919590473175049}
            changes: *15
            calls: [{channel: Http, name: DELETE /lists/news/members/*, content: {path: "/lists/news/members/1"}, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_06a8fee890a0c0f56147938e\"}"]}, {channel: Http, name: PUT /lists/news/members/*, content: {path: "/lists/news/members/1"}, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_cb2a45b82a7baa7fd856bbfb\"}"]}]
            violation: null
            keys: []
            expired_keys: []
            ports: *13
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [B, A], pauses: []}
          fault: null
          steps:
          - *14
          - *28
          - *4
          - *6
          events: [{Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 0}, {Answered: 3}, {Ended: A}]
          trace: [[*29, 1], *30, [*26, 0], *27]
          reached: 0
          exchanges: []
          endings: *11
          logs: {}
          state:
            clock: {start: 1798583211.6693912, length: 0.4526371955871582}
            changes: *15
            calls: [{channel: Http, name: DELETE /lists/news/members/*, content: {path: "/lists/news/members/1"}, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_abafb619c5c33ccdaf4b2a89\"}"]}, {channel: Http, name: PUT /lists/news/members/*, content: {path: "/lists/news/members/1"}, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_73c76e7d582c4d4799c6add5\"}"]}]
            violation: null
            keys: []
            expired_keys: []
            ports: *13
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps: &36
          - *14
          - *28
          - *6
          - *4
          events: [{Answered: 0}, {Answered: 2}, {Ended: A}, {Answered: 1}, {Answered: 3}, {Ended: B}]
          trace: [*31, [*32, 2], [*33, 1], *34]
          reached: 0
          exchanges: []
          endings: *11
          logs: {}
          state:
            clock: {start: 1798583212.1412873, length: 0.5181193351745605}
            changes: []
            calls: [{channel: Http, name: PUT /lists/news/members/*, content: {path: "/lists/news/members/1"}, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_53c0feba80dd686fd62b3ced\"}"]}, {channel: Http, name: DELETE /lists/news/members/*, content: {path: "/lists/news/members/1"}, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_d025c74b29f8d2a5003a9747\"}"]}]
            violation: null
            keys: []
            expired_keys: []
            ports: *13
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &35 {order: [A, B], pauses: [*10]}
            fault: null
            steps: *17
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace: [*31, [&37 {id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 2], &38 [{id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 3], [&39 {id: *10, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: []
            endings: *11
            logs: {}
            state:
              clock: {start: 1798583204.935977, length: 0.8152647018432617}
              changes: []
              calls: [{channel: Http, name: DELETE /lists/news/members/*, content: {path: "/lists/news/members/1"}, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_8b737154675588a84dc499d3\"}"]}, {channel: Http, name: PUT /lists/news/members/*, content: {path: "/lists/news/members/1"}, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_ce7e1ebfd7db66b3d5fb2936\"}"]}]
              violation: null
              keys: []
              expired_keys: []
              ports: *13
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *35
            fault: null
            steps: *36
            events: [{Answered: 0}, {Paused: 2}, {Answered: 1}, {Answered: 3}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace: [*31, [*37, 1], *38, [*39, 2]]
            reached: 1
            exchanges: []
            endings: *11
            logs: {}
            state:
              clock: {start: 1798583212.6952899, length: 0.574359655380249}
              changes: []
              calls: [{channel: Http, name: DELETE /lists/news/members/*, content: {path: "/lists/news/members/1"}, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_1ce93dd983b522e7cf06432e\"}"]}, {channel: Http, name: PUT /lists/news/members/*, content: {path: "/lists/news/members/1"}, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_5a4d3be9e50bab7f5de0cda5\"}"]}]
              violation: null
              keys: []
              expired_keys: []
              ports: *13
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps: *17
          events: *18
          trace: *19
          reached: 0
          exchanges: []
          endings: *11
          logs: {}
          state:
            clock: {start: 1798583213.2873545, length: 0.9019277095794678}
            changes: []
            calls: [{channel: Http, name: PUT /lists/news/members/*, content: {path: "/lists/news/members/1"}, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_2f358f2fe9eb115ecee11fe7\"}"]}, {channel: Http, name: DELETE /lists/news/members/*, content: {path: "/lists/news/members/1"}, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_991ea5afcacc2ea66901c4af\"}"]}]
            violation: null
            keys: []
            expired_keys: []
            ports: *13
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [B, A], pauses: []}
          fault: null
          steps: *20
          events: *21
          trace: *22
          reached: 0
          exchanges: []
          endings: *11
          logs: {}
          state:
            clock: {start: 1798583214.2229548, length: 0.9689621925354004}
            changes: *15
            calls: [{channel: Http, name: DELETE /lists/news/members/*, content: {path: "/lists/news/members/1"}, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_eb7af760d6c9bc470d3da081\"}"]}, {channel: Http, name: PUT /lists/news/members/*, content: {path: "/lists/news/members/1"}, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_f1a3e8d3f715f02c88acce4f\"}"]}]
            violation: null
            keys: []
            expired_keys: []
            ports: *13
            delay_queues: []
            has_unread_keys: false
      - Orders
    follow_ups: [[race, 1, {window_end: 'stub: PUT /lists/news/members/1', sources: {was_tried: true, traces: [], naming_table: []}, fix: Untried}], [order, 1, {window_end: null, sources: {was_tried: false, traces: [], naming_table: []}, fix: Untried}]]
  unchecked: []
  aborted: null
