Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: true, bottleneck: null, refusals: null}
  catalog: {tables: [orders, shop.items, stats], indirect: [], routines: [], committing: [], compound: [], notifying: [], triggered: [], deferred: {}, unique: {orders: ["1:id"], shop.items: ["1:id"], stats: ["1:id"]}, cascading: [], neighbours: {}, is_mutable: false}
  recording: null
  requests: []
  pairs:
  - operations: [null, false]
    progress: {coverage: {run: [4, 4], missed: [0, 0], pending: [0, 4]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &19 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &20
        - &29 {slot: A, statement: &1 {Redis: {name: GET, text: GET worth, arguments: [!bytes 'worth'], keys: [[GET, !bytes 'worth']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1500"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &50 {slot: A, statement: &2 {Sql: [[UPDATE "shop.items" SET stock = stock - 1 RETURNING stock, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &3 {Written: {matched: 1, changed: 1}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &30 {slot: A, statement: &6 {Redis: {name: SET, text: SET worth 1470 EX 600, arguments: [!bytes 'worth', !bytes "1470", [69, 88], !bytes "600"], keys: [[SET, !bytes 'worth']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1470"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &31 {slot: B, statement: *2, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &51 {slot: B, statement: &7 {Redis: {name: SET, text: SET worth 1440 EX 600, arguments: [!bytes 'worth', !bytes "1440", [69, 88], !bytes "600"], keys: [[SET, !bytes 'worth']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &21 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}]
        trace: &22
        - &32 [&38 {id: &11 {actor: A, label: 2218741354, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &52 [&33 {id: &12 {actor: A, label: 4228710391, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [&34 {id: &13 {actor: A, label: 636357462, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&35 {id: &8 {actor: B, label: 2218741354, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - &36 [{id: &9 {actor: B, label: 4228710391, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &37 [{id: &10 {actor: B, label: 636357462, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &23 [&15 {slot: A, request: POST /computed_cache, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold'}, &14 {slot: B, request: POST /computed_cache, status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold'}]
        endings: &16 {A: &4 {has_succeeded: true, exit: {Code: 0}, stdout: sold, stderr: ""}, B: *4}
        logs: {}
        state:
          clock: {start: 1799142567.9522917, length: 0.7913126945495605}
          changes: &17 [{table: &5 {name: shop.items, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: stock, is_key: false, data_type: "", is_generated: false}], quoted: public."shop.items", is_view: false}, row: ["1", "48"], count: 1}, {table: *5, row: ["1", "50"], count: -1}]
          calls: []
          violation: null
          keys: [[[0, !bytes 'worth'], "1440"]]
          expired_keys: []
          ports: &18 [17339, 24184, 24410, 26366, 34187, 35605, 35691, 36093, 36147, 36151, 36297, 36981, 37333, 37397, 39713, 40041, 40139, 40247, 42373, 43637, 45435, 46745]
          delay_queues: []
          has_unread_keys: false
      - plan: &24 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &25
        - &41 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1500"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &62 {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &42 {slot: B, statement: *6, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1470"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &43 {slot: A, statement: *2, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &63 {slot: A, statement: *7, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &26 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}]
        trace: &27
        - &44 [{id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &64 [&45 {id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [&46 {id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [&47 {id: *11, position: 1, pauses_before: 0, is_uncontended: true}, 3]
        - &48 [{id: *12, position: 1, pauses_before: 0, is_uncontended: true}, 4]
        - &49 [{id: *13, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &28 [*14, *15]
        endings: *16
        logs: {}
        state:
          clock: {start: 1799142568.913496, length: 0.6734521389007568}
          changes: *17
          calls: []
          violation: null
          keys: [[[0, !bytes 'worth'], "1440"]]
          expired_keys: []
          ports: *18
          delay_queues: []
          has_unread_keys: false
      - plan: *19
        fault: null
        steps: *20
        events: *21
        trace: *22
        reached: 0
        exchanges: *23
        endings: *16
        logs: {}
        state:
          clock: {start: 1799142569.7113545, length: 0.8926296234130859}
          changes: *17
          calls: []
          violation: null
          keys: [[[0, !bytes 'worth'], "1440"]]
          expired_keys: []
          ports: *18
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *24
          fault: null
          steps: *25
          events: *26
          trace: *27
          reached: 0
          exchanges: *28
          endings: *16
          logs: {}
          state:
            clock: {start: 1799142572.0580847, length: 1.0882208347320557}
            changes: *17
            calls: []
            violation: null
            keys: [[[0, !bytes 'worth'], "1440"]]
            expired_keys: []
            ports: *18
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *19
          fault: null
          steps: *20
          events: *21
          trace: *22
          reached: 0
          exchanges: *23
          endings: *16
          logs: {}
          state:
            clock: {start: 1799142573.3846097, length: 0.9149274826049805}
            changes: *17
            calls: []
            violation: null
            keys: [[[0, !bytes 'worth'], "1440"]]
            expired_keys: []
            ports: *18
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *24
          fault: null
          steps: *25
          events: *26
          trace: *27
          reached: 0
          exchanges: *28
          endings: *16
          logs: {}
          state:
            clock: {start: 1799142574.4911344, length: 0.874114990234375}
            changes: *17
            calls: []
            violation: null
            keys: [[[0, !bytes 'worth'], "1440"]]
            expired_keys: []
            ports: *18
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *19
          fault: null
          steps:
          - *29
          - {slot: B, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1470"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *30
          - *31
          - {slot: B, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Ended: B}]
          trace:
          - *32
          - &39 [*33, 2]
          - &40 [*34, 3]
          - [*35, 1]
          - *36
          - *37
          reached: 0
          exchanges: *23
          endings: *16
          logs: {}
          state:
            clock: {start: 1799142575.460362, length: 0.5908205509185791}
            changes: *17
            calls: []
            violation: null
            keys: [[[0, !bytes 'worth'], "1440"]]
            expired_keys: []
            ports: *18
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *19
          fault: null
          steps: *20
          events: *21
          trace: *22
          reached: 0
          exchanges: *23
          endings: *16
          logs: {}
          state:
            clock: {start: 1799142576.198874, length: 1.9927163124084473}
            changes: *17
            calls: []
            violation: null
            keys: [[[0, !bytes 'worth'], "1440"]]
            expired_keys: []
            ports: *18
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *19
          fault: null
          steps:
          - {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1470"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1500"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *3, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *2, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &66 {slot: B, statement: *7, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: [{Answered: 1}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 0}, {Answered: 4}, {Answered: 5}, {Ended: B}]
          trace:
          - [*38, 1]
          - *39
          - *40
          - [*35, 0]
          - *36
          - *37
          reached: 0
          exchanges: *28
          endings: *16
          logs: {}
          state:
            clock: {start: 1799142578.3292863, length: 0.6114637851715088}
            changes: *17
            calls: []
            violation: null
            keys: [[[0, !bytes 'worth'], "1440"]]
            expired_keys: []
            ports: *18
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *24
          fault: null
          steps:
          - *41
          - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1470"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *3, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *42
          - *43
          - {slot: A, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          events: [{Answered: 0}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Ended: A}]
          trace:
          - *44
          - [*45, 2]
          - [*46, 3]
          - [*47, 1]
          - *48
          - *49
          reached: 0
          exchanges: *28
          endings: *16
          logs: {}
          state:
            clock: {start: 1799142579.1141555, length: 0.7362241744995117}
            changes: *17
            calls: []
            violation: null
            keys: [[[0, !bytes 'worth'], "1440"]]
            expired_keys: []
            ports: *18
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &53 {order: [A, B], pauses: [*13], swaps_workers: false}
            fault: null
            steps: &54
            - *29
            - *50
            - *30
            - &57 {slot: B, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1500"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *31
            - *51
            events: &55 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 2}, {Ended: A}]
            trace: &56
            - *32
            - *52
            - [&58 {id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&59 {id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&60 {id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&61 {id: *13, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            reached: 1
            exchanges: *23
            endings: *16
            logs: {}
            state:
              clock: {start: 1799142570.9876716, length: 0.8367443084716797}
              changes: *17
              calls: []
              violation: null
              keys: [[[0, !bytes 'worth'], "1470"]]
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *53
            fault: null
            steps: *54
            events: *55
            trace: *56
            reached: 1
            exchanges: *23
            endings: *16
            logs: {}
            state:
              clock: {start: 1799142580.0279043, length: 0.8733634948730469}
              changes: *17
              calls: []
              violation: null
              keys: [[[0, !bytes 'worth'], "1470"]]
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[cache, 1], {opener: *12, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*12], swaps_workers: false}
            fault: null
            steps: &71
            - *29
            - *50
            - *57
            - *31
            - {slot: B, statement: *6, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *7, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 1}, {Answered: 5}, {Ended: A}]
            trace:
            - *32
            - &72 [*58, 2]
            - &73 [*59, 3]
            - [*60, 4]
            - [{id: *12, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [*61, 5]
            reached: 1
            exchanges: *23
            endings: *16
            logs: {}
            state:
              clock: {start: 1799142582.2898016, length: 0.625286340713501}
              changes: *17
              calls: []
              violation: null
              keys: [[[0, !bytes 'worth'], "1440"]]
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 4
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*10], swaps_workers: false}
            fault: null
            steps:
            - *41
            - *62
            - *42
            - &65 {slot: A, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1500"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *43
            - *63
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 2}, {Ended: B}]
            trace:
            - *44
            - *64
            - [&67 {id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&68 {id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&69 {id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&70 {id: *10, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            reached: 1
            exchanges: *28
            endings: *16
            logs: {}
            state:
              clock: {start: 1799142583.0318167, length: 0.6771221160888672}
              changes: *17
              calls: []
              violation: null
              keys: [[[0, !bytes 'worth'], "1470"]]
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, A], pauses: [*9], swaps_workers: false}
            fault: null
            steps:
            - *41
            - *62
            - *65
            - *43
            - {slot: A, statement: *6, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *66
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 1}, {Answered: 5}, {Ended: B}]
            trace:
            - *44
            - [*67, 2]
            - [*68, 3]
            - [*69, 4]
            - [{id: *9, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [*70, 5]
            reached: 1
            exchanges: *28
            endings: *16
            logs: {}
            state:
              clock: {start: 1799142583.801917, length: 0.5695734024047852}
              changes: *17
              calls: []
              violation: null
              keys: [[[0, !bytes 'worth'], "1440"]]
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*12, *10], swaps_workers: false}
            fault: null
            steps: *71
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {Answered: 1}, {Answered: 5}, {Ended: A}, {Answered: 4}, {Ended: B}]
            trace:
            - *32
            - *72
            - *73
            - [{id: *12, position: 0, pauses_before: 2, is_uncontended: false}, 1]
            - [{id: *13, position: 0, pauses_before: 2, is_uncontended: false}, 5]
            - [{id: *10, position: 1, pauses_before: 2, is_uncontended: true}, 4]
            reached: 2
            exchanges: *23
            endings: *16
            logs: {}
            state:
              clock: {start: 1799142586.4125845, length: 1.0655877590179443}
              changes: *17
              calls: []
              violation: null
              keys: [[[0, !bytes 'worth'], "1470"]]
              expired_keys: []
              ports: *18
              delay_queues: []
              has_unread_keys: false
          number: 7
          replays: []
          controls: []
          has_late_job: false
          count: 1
    follow_ups: [[cache, 1, {window_end: null, sources: {was_tried: true, traces: [[*12, [{file: server.py, line: 37, function: sql, is_package: false}, &74 {file: server.py, line: 77, function: computed_cache, is_package: false}]], [*13, [*74]]], naming_table: []}, fix: Untried}]]
  unchecked: []
  independent: []
  aborted: null
