Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, bottleneck: null, refusals: null}
  catalog:
    tables: [bookings, codes, events, items, links, senders]
    indirect: [event_count, has_room, totals]
    routines: [has_room]
    committing: []
    compound: []
    notifying: []
    triggered: [bookings]
    deferred: {}
    unique: {codes: ["1:id"], items: ["1:id"], links: ["1:id"], senders: ["1:id"]}
    cascading: []
    neighbours: {}
    is_mutable: false
  recording: null
  requests: []
  pairs:
  - operations: [null, false]
    progress: {coverage: {run: [2, 0], missed: [0, 0], pending: [0, 2]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &14 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &15
        - &27 {slot: A, statement: &5 {Sql: [[UPDATE items SET is_done = true WHERE id = 1, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &6 {slot: A, statement: {Call: {name: PUT /lists/news/members/*, text: 'stub: PUT /lists/news/members/1'}}, preamble: [], session: null, stage: Delivered, reply: {Value: "200"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &28 {slot: B, statement: &3 {Sql: [[UPDATE items SET is_done = false WHERE id = 1, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &4 {slot: B, statement: {Call: {name: DELETE /lists/news/members/*, text: 'stub: DELETE /lists/news/members/1'}}, preamble: [], session: null, stage: Delivered, reply: {Value: "200"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &16 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Ended: B}]
        trace: &17 [&29 [&25 {id: &9 {actor: A, label: 1580122796, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &10 {actor: A, label: 25639589, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &7 {actor: B, label: 989169549, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: &8 {actor: B, label: 383398629, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: []
        endings: &11 {A: &2 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: *2}
        logs: {}
        state:
          clock: {start: 1798745107.5246086, length: 1.010331392288208}
          changes: []
          calls: [{channel: Http, name: PUT /lists/news/members/*, content: {path: "/lists/news/members/1"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_786134df73eabb7f05fdeeb9\"}"]}, {channel: Http, name: DELETE /lists/news/members/*, content: {path: "/lists/news/members/1"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_ea02df8746697ed280f7bf3e\"}"]}]
          violation: null
          keys: []
          expired_keys: []
          ports: &13 [14843, 19728, 24938, 27802, 33253, 33709, 34125, 34629, 34735, 34939, 35303, 35521, 37173, 38613, 40353, 40965, 41007, 41735, 42209, 43139, 45363, 45473]
          delay_queues: []
          has_unread_keys: false
      - plan: &18 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &19
        - &23 {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *4
        - &24 {slot: A, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *6
        events: &20 [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Ended: A}]
        trace: &21 [&34 [{id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: *9, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: *10, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: []
        endings: *11
        logs: {}
        state:
          clock: {start: 1798745108.5610814, length: 1.0391614437103271}
          changes: &22
          - table: &12 {name: items, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: n, is_key: false, data_type: "", is_generated: false}, {name: is_done, is_key: false, data_type: "", is_generated: false}], quoted: public.items, is_view: false}
            row: ["1", "10", f]
            count: -1
          - table: *12
            row: ["1", "10", t]
            count: 1
          calls: [{channel: Http, name: DELETE /lists/news/members/*, content: {path: "/lists/news/members/1"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_db95bc06fdac45707e6a1400\"}"]}, {channel: Http, name: PUT /lists/news/members/*, content: {path: "/lists/news/members/1"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_2a8673555130c86ae5459219\"}"]}]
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
        exchanges: []
        endings: *11
        logs: {}
        state:
          clock: {start: 1798745106.3036563, length: 1.193833589553833}
          changes: []
          calls: [{channel: Http, name: PUT /lists/news/members/*, content: {path: "/lists/news/members/1"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_b5e8d8a80cbac7d11a6f272e\"}"]}, {channel: Http, name: DELETE /lists/news/members/*, content: {path: "/lists/news/members/1"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_715927871599964dbd27d1d6\"}"]}]
          violation: null
          keys: []
          expired_keys: []
          ports: *13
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
          exchanges: []
          endings: *11
          logs: {}
          state:
            clock: {start: 1798745111.0503345, length: 1.0401670932769775}
            changes: *22
            calls: [{channel: Http, name: DELETE /lists/news/members/*, content: {path: "/lists/news/members/1"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_9b0137e7c6ea467e0407e108\"}"]}, {channel: Http, name: PUT /lists/news/members/*, content: {path: "/lists/news/members/1"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_c029a902d5fc7d3387f337c9\"}"]}]
            violation: null
            keys: []
            expired_keys: []
            ports: *13
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &26 {order: [A, B], pauses: [*10], swaps_workers: false}
            fault: null
            steps:
            - *23
            - *24
            - *6
            - *4
            events: [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Answered: 3}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace: [[*25, 1], [&30 {id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 0], &31 [{id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 3], &32 [&33 {id: *10, position: 0, pauses_before: 1, is_uncontended: true}, 2]]
            reached: 1
            exchanges: []
            endings: *11
            logs: {}
            state:
              clock: {start: 1798745109.8705008, length: 1.1515822410583496}
              changes: []
              calls: [{channel: Http, name: DELETE /lists/news/members/*, content: {path: "/lists/news/members/1"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_601bb931e93c70e2078cb96e\"}"]}, {channel: Http, name: PUT /lists/news/members/*, content: {path: "/lists/news/members/1"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_7e9d10dafdacea92126dd4ac\"}"]}]
              violation: null
              keys: []
              expired_keys: []
              ports: *13
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *26
            fault: null
            steps:
            - *27
            - *28
            - *6
            - *4
            events: [{Answered: 0}, {Paused: 2}, {Answered: 1}, {Answered: 3}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace: [*29, [*30, 1], *31, *32]
            reached: 1
            exchanges: []
            endings: *11
            logs: {}
            state:
              clock: {start: 1798745112.166946, length: 1.0378069877624512}
              changes: []
              calls: [{channel: Http, name: DELETE /lists/news/members/*, content: {path: "/lists/news/members/1"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_55cd69d0fa899cb61eac42ec\"}"]}, {channel: Http, name: PUT /lists/news/members/*, content: {path: "/lists/news/members/1"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_09eec417a3b79d04cd7c6324\"}"]}]
              violation: null
              keys: []
              expired_keys: []
              ports: *13
              delay_queues: []
              has_unread_keys: false
          - plan: *26
            fault: null
            steps: *15
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Ended: A}]
            trace: [*29, [*30, 2], *31, [*33, 1]]
            reached: 1
            exchanges: []
            endings: *11
            logs: {}
            state:
              clock: {start: 1798745113.216807, length: 0.8994073867797852}
              changes: []
              calls: [{channel: Http, name: DELETE /lists/news/members/*, content: {path: "/lists/news/members/1"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_7526af55a541d890ad94b49f\"}"]}, {channel: Http, name: PUT /lists/news/members/*, content: {path: "/lists/news/members/1"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_48b2633f2cd25f8f3b6c084b\"}"]}]
              violation: null
              keys: []
              expired_keys: []
              ports: *13
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 1], {opener: *9, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*8], swaps_workers: false}
            fault: null
            steps: *19
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 1}, {Ended: B}]
            trace: [*34, [{id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 2], [{id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *8, position: 0, pauses_before: 1, is_uncontended: true}, 1]]
            reached: 1
            exchanges: []
            endings: *11
            logs: {}
            state:
              clock: {start: 1798745114.1535091, length: 0.7790684700012207}
              changes: *22
              calls: [{channel: Http, name: PUT /lists/news/members/*, content: {path: "/lists/news/members/1"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_bcfffb22333e4b5e8a15eb03\"}"]}, {channel: Http, name: DELETE /lists/news/members/*, content: {path: "/lists/news/members/1"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_464efe8ada788cf365c0199d\"}"]}]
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
      - Reference:
          plan: *14
          fault: null
          steps: *15
          events: *16
          trace: *17
          reached: 0
          exchanges: []
          endings: *11
          logs: {}
          state:
            clock: {start: 1798745114.9771948, length: 1.1644222736358643}
            changes: []
            calls: [{channel: Http, name: PUT /lists/news/members/*, content: {path: "/lists/news/members/1"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_48603877c790b6ed6a542d67\"}"]}, {channel: Http, name: DELETE /lists/news/members/*, content: {path: "/lists/news/members/1"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_2bd166b7fd83dba372354ffe\"}"]}]
            violation: null
            keys: []
            expired_keys: []
            ports: *13
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *18
          fault: null
          steps: *19
          events: *20
          trace: *21
          reached: 0
          exchanges: []
          endings: *11
          logs: {}
          state:
            clock: {start: 1798745116.171616, length: 1.4287540912628174}
            changes: *22
            calls: [{channel: Http, name: DELETE /lists/news/members/*, content: {path: "/lists/news/members/1"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_69eded6b4755884f9955e5fe\"}"]}, {channel: Http, name: PUT /lists/news/members/*, content: {path: "/lists/news/members/1"}, query: "", idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_0162469b391b97da3ccae876\"}"]}]
            violation: null
            keys: []
            expired_keys: []
            ports: *13
            delay_queues: []
            has_unread_keys: false
      - Orders
    follow_ups: [[race, 1, {window_end: 'stub: PUT /lists/news/members/1', sources: {was_tried: true, traces: [], naming_table: []}, fix: Untried}], [order, 2, {window_end: null, sources: {was_tried: false, traces: [], naming_table: []}, fix: Untried}]]
  unchecked: []
  independent: []
  aborted: null
