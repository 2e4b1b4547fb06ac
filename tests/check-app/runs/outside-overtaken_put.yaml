Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, refusals: null}
  catalog: {tables: [bookings, events, items], indirect: [has_room], routines: [has_room], committing: [], compound: [], notifying: [], triggered: [bookings], deferred: {}, cascading: [], neighbours: {}, is_mutable: false}
  pairs:
  - cast: [null, false]
    progress: {coverage: {run: [1, 0], missed: [0, 0], pending: [0, 1]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, is_unfinished: false}
    evidence:
      serial:
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps: &20
        - &14 {slot: A, statement: &1 {Sql: [[UPDATE items SET n = n - 1 WHERE id = 1 RETURNING n, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: &2 {Written: {matched: 1, changed: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &15 {slot: A, statement: &5 {Call: {name: PUT /listings/*, text: 'stub: PUT /listings/1 stock=9'}}, preamble: [], session: null, stage: Delivered, reply: {Value: "200"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &26 {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &33 {slot: B, statement: &6 {Call: {name: PUT /listings/*, text: 'stub: PUT /listings/1 stock=8'}}, preamble: [], session: null, stage: Delivered, reply: {Value: "200"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &21 [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Ended: B}]
        trace: &22 [[&34 {id: &9 {actor: A, label: 156154437, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0], [{id: &10 {actor: A, label: 3440312513, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1], [{id: &7 {actor: B, label: 156154437, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 2], [{id: &8 {actor: B, label: 3440312513, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: []
        endings: &11 {A: &3 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: *3}
        logs: {}
        state:
          clock: {start: 1798583192.5883534, length: 0.9074854850769043}
          changes: &12
          - &16
            table: &4 {name: items, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: n, is_key: false, data_type: "", is_generated: false}, {name: is_done, is_key: false, data_type: "", is_generated: false}], quoted: public.items, is_view: false}
            row: ["1", "10", f]
            count: -1
          - table: *4
            row: ["1", "8", f]
            count: 1
          calls: [{channel: Http, name: PUT /listings/*, content: {stock: "9", path: "/listings/1"}, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_68868a24941bd029d4c1190f\"}"]}, {channel: Http, name: PUT /listings/*, content: {stock: "8", path: "/listings/1"}, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_4f5f0758642ad257eeeeb1b6\"}"]}]
          violation: null
          keys: []
          expired_keys: []
          ports: &13 [18806, 24791, 27996, 29864, 33777, 33813, 34453, 34757, 35177, 36413, 36529, 36761, 37569, 37841, 40163, 40189, 40411, 40621, 41107, 43179, 46027, 46191]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: []}
        fault: null
        steps: &23
        - &17 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &18 {slot: B, statement: *5, preamble: [], session: null, stage: Delivered, reply: {Value: "200"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &32 {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &27 {slot: A, statement: *6, preamble: [], session: null, stage: Delivered, reply: {Value: "200"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &24 [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Ended: A}]
        trace: &25 [[&28 {id: *7, position: 0, pauses_before: 0, is_uncontended: false}, 0], [&29 {id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 1], [&30 {id: *9, position: 1, pauses_before: 0, is_uncontended: true}, 2], &31 [{id: *10, position: 1, pauses_before: 0, is_uncontended: true}, 3]]
        reached: 0
        exchanges: []
        endings: *11
        logs: {}
        state:
          clock: {start: 1798583193.5233378, length: 0.9876153469085693}
          changes: *12
          calls: [{channel: Http, name: PUT /listings/*, content: {stock: "9", path: "/listings/1"}, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_dca4c83a04a2ca50c6baf4e0\"}"]}, {channel: Http, name: PUT /listings/*, content: {stock: "8", path: "/listings/1"}, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_78c152581afef19147bafb07\"}"]}]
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
        - *15
        events: [{Answered: 0}, {Answered: 1}, {Ended: A}]
        trace: [[{id: *9, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *10, position: 0, pauses_before: 0, is_uncontended: true}, 1]]
        reached: 0
        exchanges: []
        endings: {A: *3}
        logs: {}
        state:
          clock: {start: 1798583194.5466208, length: 0.4707002639770508}
          changes: &19
          - *16
          - table: *4
            row: ["1", "9", f]
            count: 1
          calls: [{channel: Http, name: PUT /listings/*, content: {stock: "9", path: "/listings/1"}, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_b70bc2b3536735c47a082fcc\"}"]}]
          violation: null
          keys: []
          expired_keys: []
          ports: *13
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B], pauses: []}
        fault: null
        steps:
        - *17
        - *18
        events: [{Answered: 0}, {Answered: 1}, {Ended: B}]
        trace: [[{id: *7, position: 0, pauses_before: 0, is_uncontended: true}, 0], [{id: *8, position: 0, pauses_before: 0, is_uncontended: true}, 1]]
        reached: 0
        exchanges: []
        endings: {B: *3}
        logs: {}
        state:
          clock: {start: 1798583195.041507, length: 0.6149294376373291}
          changes: *19
          calls: [{channel: Http, name: PUT /listings/*, content: {stock: "9", path: "/listings/1"}, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_e39703d3d4a5a392e4a3fef0\"}"]}]
          violation: null
          keys: []
          expired_keys: []
          ports: *13
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A, B], pauses: []}
        fault: null
        steps: *20
        events: *21
        trace: *22
        reached: 0
        exchanges: []
        endings: *11
        logs: {}
        state:
          clock: {start: 1798583195.6921487, length: 1.5307106971740723}
          changes: *12
          calls: [{channel: Http, name: PUT /listings/*, content: {stock: "9", path: "/listings/1"}, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_de793ec0b6296433b1c2180c\"}"]}, {channel: Http, name: PUT /listings/*, content: {stock: "8", path: "/listings/1"}, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_45e63f6fb8881dff5a6598de\"}"]}]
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
          steps: *23
          events: *24
          trace: *25
          reached: 0
          exchanges: []
          endings: *11
          logs: {}
          state:
            clock: {start: 1798583198.7147424, length: 1.1209790706634521}
            changes: *12
            calls: [{channel: Http, name: PUT /listings/*, content: {stock: "9", path: "/listings/1"}, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_8bf83721f46d7a9c5d8ccb09\"}"]}, {channel: Http, name: PUT /listings/*, content: {stock: "8", path: "/listings/1"}, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_047d76c3de24b9ffe9f79391\"}"]}]
            violation: null
            keys: []
            expired_keys: []
            ports: *13
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps: *20
          events: *21
          trace: *22
          reached: 0
          exchanges: []
          endings: *11
          logs: {}
          state:
            clock: {start: 1798583199.8875322, length: 1.333632230758667}
            changes: *12
            calls: [{channel: Http, name: PUT /listings/*, content: {stock: "9", path: "/listings/1"}, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_6477d4a34834d084bf6e1c24\"}"]}, {channel: Http, name: PUT /listings/*, content: {stock: "8", path: "/listings/1"}, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_d231202ed42c51e90dc7367c\"}"]}]
            violation: null
            keys: []
            expired_keys: []
            ports: *13
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [B, A], pauses: []}
          fault: null
          steps: *23
          events: *24
          trace: *25
          reached: 0
          exchanges: []
          endings: *11
          logs: {}
          state:
            clock: {start: 1798583201.2643132, length: 0.9365367889404297}
            changes: *12
            calls: [{channel: Http, name: PUT /listings/*, content: {stock: "9", path: "/listings/1"}, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_8b4f8e9d3bdfd331b45c37c4\"}"]}, {channel: Http, name: PUT /listings/*, content: {stock: "8", path: "/listings/1"}, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_58ac894474099ea5a9eb1eae\"}"]}]
            violation: null
            keys: []
            expired_keys: []
            ports: *13
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps: *20
          events: *21
          trace: *22
          reached: 0
          exchanges: []
          endings: *11
          logs: {}
          state:
            clock: {start: 1798583202.2523072, length: 0.6026685237884521}
            changes: *12
            calls: [{channel: Http, name: PUT /listings/*, content: {stock: "9", path: "/listings/1"}, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_054dcc5702965e55f71b2d37\"}"]}, {channel: Http, name: PUT /listings/*, content: {stock: "8", path: "/listings/1"}, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_8e83e11ab72b4bf5eb5efac0\"}"]}]
            violation: null
            keys: []
            expired_keys: []
            ports: *13
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps: *20
          events: *21
          trace: *22
          reached: 0
          exchanges: []
          endings: *11
          logs: {}
          state:
            clock: {start: 1798583202.874191, length: 2.069276809692383}
            changes: *12
            calls: [{channel: Http, name: PUT /listings/*, content: {stock: "9", path: "/listings/1"}, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_658e9640a4707e238c6d8029\"}"]}, {channel: Http, name: PUT /listings/*, content: {stock: "8", path: "/listings/1"}, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_7fbcd92ab66162f3ada2526e\"}"]}]
            violation: null
            keys: []
            expired_keys: []
            ports: *13
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, B], pauses: []}
          fault: null
          steps: *20
          events: *21
          trace: *22
          reached: 0
          exchanges: []
          endings: *11
          logs: {}
          state:
            clock: {start: 1798583205.0011365, length: 0.7946410179138184}
            changes: *12
            calls: [{channel: Http, name: PUT /listings/*, content: {stock: "9", path: "/listings/1"}, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_d745cfae33c78c8dba03c9a6\"}"]}, {channel: Http, name: PUT /listings/*, content: {stock: "8", path: "/listings/1"}, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_02f86337c370aab9407f628c\"}"]}]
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
          - *26
          - *18
          - *27
          events: [{Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 0}, {Answered: 3}, {Ended: A}]
          trace: [[*28, 1], [*29, 2], [*30, 0], *31]
          reached: 0
          exchanges: []
          endings: *11
          logs: {}
          state:
            clock: {start: 1798583205.823943, length: 0.5984275341033936}
            changes: *12
            calls: [{channel: Http, name: PUT /listings/*, content: {stock: "9", path: "/listings/1"}, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_6aa9fd6d977bd0b36a829f81\"}"]}, {channel: Http, name: PUT /listings/*, content: {stock: "8", path: "/listings/1"}, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_9f88db832a7b718a78c515ba\"}"]}]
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
            steps: &36
            - *17
            - *32
            - *15
            - *33
            events: &37 [{Answered: 1}, {Paused: 2}, {Answered: 0}, {Answered: 3}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace: &38 [[*34, 1], [{id: *7, position: 1, pauses_before: 1, is_uncontended: false}, 0], [{id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 3], [{id: *10, position: 0, pauses_before: 1, is_uncontended: true}, 2]]
            reached: 1
            exchanges: []
            endings: *11
            logs: {}
            state:
              clock: {start: 1798583197.6559432, length: 1.016432523727417}
              changes: *12
              calls: [{channel: Http, name: PUT /listings/*, content: {stock: "8", path: "/listings/1"}, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_138bd880fd55ff08fc689410\"}"]}, {channel: Http, name: PUT /listings/*, content: {stock: "9", path: "/listings/1"}, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_44df7e3652caf1c4531f6de3\"}"]}]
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
            events: *37
            trace: *38
            reached: 1
            exchanges: []
            endings: *11
            logs: {}
            state:
              clock: {start: 1798583206.4492548, length: 0.6980304718017578}
              changes: *12
              calls: [{channel: Http, name: PUT /listings/*, content: {stock: "8", path: "/listings/1"}, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_0dc81ddccca8014ac2bdf4bf\"}"]}, {channel: Http, name: PUT /listings/*, content: {stock: "9", path: "/listings/1"}, idempotency_key: null, response: [200, "{\"status\":\"succeeded\",\"id\":\"stub_26e895592304f7bc95865593\"}"]}]
              violation: null
              keys: []
              expired_keys: []
              ports: *13
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
    follow_ups: [[race, 1, {window_end: 'stub: PUT /listings/1 stock=9', sources: {was_tried: true, traces: [], naming_table: []}, fix: Untried}]]
  unchecked: []
  aborted: null
