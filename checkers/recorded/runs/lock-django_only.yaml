Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, bottleneck: null, refusals: null}
  catalog:
    tables: [closings, items, orders, seats]
    indirect: []
    routines: []
    committing: []
    compound: []
    notifying: []
    triggered: []
    deferred: {}
    unique: {closings: ["1:state"], items: ["1:id"], orders: ["1:id"], seats: ["1:id", "2:seat"]}
    cascading: []
    neighbours: {}
    is_mutable: false
  recording: null
  requests: []
  pairs:
  - operations: [null, false]
    progress: {coverage: {run: [4, 0], missed: [0, 0], pending: [6, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial: &42
      - plan: &25 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &26
        - &32 {slot: A, statement: &2 {Redis: {name: SET, text: "SET :1:shop:item \uFFFD \uFFFD        \uFFFD taken\uFFFD. NX EX 3", arguments: [!bytes ":1:shop:item", [128, 5, 149, 9, 0, 0, 0, 0, 0, 0, 0, 140, 5, 116, 97, 107, 101, 110, 148, 46], [78, 88], [69, 88], [51]], keys: [[SET, !bytes ":1:shop:item"]], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &33 {slot: A, statement: &3 {Sql: [[SELECT stock FROM items WHERE id = $1, ["1"]]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &7 {Rows: {columns: [stock], first: ["1"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &34 {slot: A, statement: &8 {Sql: [[UPDATE items SET stock = $1 WHERE id = $2, ["0", "1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &35 {slot: A, statement: &9 {Sql: [[INSERT INTO orders (item) VALUES ($1), ["1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &36 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &37 {slot: A, statement: &4 {Redis: {name: DEL, text: 'DEL :1:shop:item', arguments: [!bytes ":1:shop:item"], keys: [[DEL, !bytes ":1:shop:item"]], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &53 {slot: B, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &67 {slot: B, statement: *3, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: &10 {Rows: {columns: [stock], first: ["0"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &54 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &55 {slot: B, statement: *4, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &27 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}]
        trace: &28
        - &38 [{id: &15 {actor: A, label: 2709275101, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &39 [{id: &16 {actor: A, label: 3463327077, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &68 [{id: &31 {actor: A, label: 3930722962, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &69 [{id: &40 {actor: A, label: 2716631783, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &70 [{id: &17 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: &18 {actor: A, label: 2868123070, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [{id: &11 {actor: B, label: 2709275101, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: &12 {actor: B, label: 3463327077, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: &13 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - [{id: &14 {actor: B, label: 2868123070, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        reached: 0
        exchanges: &29 [&41 {slot: A, request: POST /django_only, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold'}, {slot: B, request: POST /django_only, status: 410, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold out'}]
        endings: &30 {A: &20 {has_succeeded: true, exit: {Code: 0}, stdout: sold, stderr: ""}, B: &19 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 410\n"}}
        logs: {}
        state:
          clock: {start: 1798831309.1989095, length: 0.6298999786376953}
          changes:
          - &21
            table: &5 {name: items, columns: [&6 {name: id, is_key: true, data_type: "", is_generated: false}, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: fence, is_key: false, data_type: "", is_generated: false}], quoted: public.items, is_view: false}
            row: ["1", "0", "0"]
            count: 1
          - &22
            table: *5
            row: ["1", "1", "0"]
            count: -1
          - {table: &23 {name: orders, columns: [*6, {name: item, is_key: false, data_type: "", is_generated: false}], quoted: public.orders, is_view: false}, row: ["2", "1"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &24 [12263, 15744, 20138, 23427, 33343, 33345, 33947, 34487, 34571, 36983, 37025, 38713, 40011, 41061, 41929, 42995, 45359, 45381, 45583, 45701, 46099, 46707]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *3, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *3, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *10, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *4, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: A}]
        trace:
        - [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &57 {actor: B, label: 3930722962, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &58 {actor: B, label: 2716631783, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: *14, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [{id: *15, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: *16, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: *17, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - [{id: *18, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        reached: 0
        exchanges: [&63 {slot: B, request: POST /django_only, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold'}, &62 {slot: A, request: POST /django_only, status: 410, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold out'}]
        endings: &64 {A: *19, B: *20}
        logs: {}
        state:
          clock: {start: 1798831309.885986, length: 0.6972992420196533}
          changes:
          - *21
          - *22
          - {table: *23, row: ["3", "1"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *24
          delay_queues: []
          has_unread_keys: false
      - plan: *25
        fault: null
        steps: *26
        events: *27
        trace: *28
        reached: 0
        exchanges: *29
        endings: *30
        logs: {}
        state:
          clock: {start: 1798831310.6392856, length: 0.6463112831115723}
          changes:
          - *21
          - *22
          - {table: *23, row: ["4", "1"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *24
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: &85 {order: [A, B], pauses: [*31], swaps_workers: false}
            fault: null
            steps: &86
            - *32
            - *33
            - *34
            - &45 {slot: B, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *35
            - *36
            - *37
            events: &87 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Ended: B}, {Answered: 2}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}]
            trace: &88
            - *38
            - *39
            - [&46 {id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&47 {id: *31, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - &48 [{id: *40, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            - &49 [&60 {id: *17, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            - &50 [&61 {id: *18, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            reached: 1
            exchanges: &51 [*41, {slot: B, request: POST /django_only, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<!doctype html>\n<html lang=en>\n<title>409 Conflict</title>\n<h1>Conflict</h1>\n<p>A conflict happened while processing the request. The resource might have been modified while the request was being processed.</p>\n"}]
            endings: &52 {A: *20, B: {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
            logs: {}
            state:
              clock: {start: 1798831311.3567476, length: 0.39960741996765137}
              changes:
              - *21
              - *22
              - {table: *23, row: ["5", "1"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *24
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 4
    follow_ups: []
    locks:
    - operations: [null, false]
      baseline:
        serial: *42
        order_varies: false
        entries:
        - Reference:
            plan: *25
            fault: null
            steps: *26
            events: *27
            trace: *28
            reached: 0
            exchanges: *29
            endings: *30
            logs: {}
            state:
              clock: {start: 1798831316.3923573, length: 0.28090548515319824}
              changes:
              - *21
              - *22
              - {table: *23, row: ["16", "1"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *24
              delay_queues: []
              has_unread_keys: false
      evidence:
        study:
          holder: A
          keys: [[0, !bytes ":1:shop:item"]]
          are_known: false
          denied: [0]
          runs:
          - trial: {plan: *25, conditions: &43 {keys: [[0, !bytes ":1:shop:item"]], expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *25
                fault: null
                steps: *26
                events: *27
                trace: *28
                reached: 0
                exchanges: *29
                endings: *30
                logs: {}
                state:
                  clock: {start: 1798831313.5816076, length: 0.44045424461364746}
                  changes:
                  - *21
                  - *22
                  - {table: *23, row: ["10", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *24
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *43
                  states: [[[Absent], [{Expiring: 2998}]], [[{Expiring: 9910}], [{Expiring: 9900}]], [[{Expiring: 9894}], [{Expiring: 9880}]], [[{Expiring: 9872}], [{Expiring: 9869}]], [[{Expiring: 9862}], [{Expiring: 9862}]], [[{Expiring: 9858}], [Absent]], [[Absent], [{Expiring: 3000}]], [[{Expiring: 9960}], [{Expiring: 9950}]], [[{Expiring: 9948}], [{Expiring: 9947}]], [[{Expiring: 9937}], [Absent]]]
            has_references: false
          - trial: {plan: &44 {order: [A, B], pauses: [*16], swaps_workers: false}, conditions: *43, is_replay: false}
            run:
              Ok:
                plan: *44
                fault: null
                steps:
                - *32
                - *33
                - *45
                - *34
                - *35
                - *36
                - *37
                events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Ended: B}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}]
                trace:
                - *38
                - &56 [*46, 2]
                - &59 [{id: *16, position: 0, pauses_before: 1, is_uncontended: true}, 1]
                - [*47, 3]
                - *48
                - *49
                - *50
                reached: 1
                exchanges: *51
                endings: *52
                logs: {}
                state:
                  clock: {start: 1798831314.0606494, length: 0.43271398544311523}
                  changes:
                  - *21
                  - *22
                  - {table: *23, row: ["11", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *24
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *43
                  states: [[[Absent], [{Expiring: 3000}]], [[{Expiring: 9845}], [{Expiring: 9838}]], [[{Expiring: 9814}], [{Expiring: 9787}]], [[{Expiring: 9782}], [{Expiring: 9750}]], [[{Expiring: 9742}], [{Expiring: 9739}]], [[{Expiring: 9735}], [{Expiring: 9733}]], [[{Expiring: 9718}], [Absent]]]
            has_references: false
          - trial: {plan: *44, conditions: &65 {keys: [[0, !bytes ":1:shop:item"]], expiring: [0], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *44
                fault: null
                steps:
                - *32
                - {slot: A, statement: *3, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *10, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *53
                - &72 {slot: B, statement: *3, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *7, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &73 {slot: B, statement: *8, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &74 {slot: B, statement: *9, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *54
                - *55
                - *36
                - {slot: A, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Paused: 1}, {LockExpired: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 1}, {Answered: 8}, {Answered: 9}, {Ended: A}]
                trace:
                - *38
                - *56
                - [&76 {id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 3]
                - [&77 {id: *57, position: 1, pauses_before: 1, is_uncontended: false}, 4]
                - [{id: *58, position: 1, pauses_before: 1, is_uncontended: false}, 5]
                - [{id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 6]
                - [{id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 7]
                - *59
                - [*60, 8]
                - [*61, 9]
                reached: 1
                exchanges: [*62, *63]
                endings: *64
                logs: {}
                state:
                  clock: {start: 1798831314.536923, length: 0.33982205390930176}
                  changes:
                  - *21
                  - *22
                  - {table: *23, row: ["12", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *24
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *65
                  states: [[[Absent], [{Expiring: 2998}]], [[Absent], [{Expiring: 2998}]], [[{Expiring: 9933}], [{Expiring: 9930}]], [[{Expiring: 9927}], [{Expiring: 9919}]], [[{Expiring: 9916}], [{Expiring: 9910}]], [[{Expiring: 9908}], [{Expiring: 9904}]], [[{Expiring: 9892}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &66 {order: [A, B], pauses: [*18, *12], swaps_workers: false}, conditions: *65, is_replay: false}
            run:
              Ok:
                plan: *66
                fault: null
                steps:
                - *32
                - *33
                - *34
                - *35
                - *36
                - *37
                - *53
                - *67
                - *54
                - &75 {slot: B, statement: *4, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {LockExpired: A}, {Answered: 6}, {Paused: 7}, {Answered: 5}, {Ended: A}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}]
                trace:
                - *38
                - *39
                - *68
                - *69
                - *70
                - [*46, 6]
                - [{id: *18, position: 0, pauses_before: 2, is_uncontended: false}, 5]
                - [{id: *12, position: 1, pauses_before: 2, is_uncontended: true}, 7]
                - [{id: *13, position: 1, pauses_before: 2, is_uncontended: true}, 8]
                - [{id: *14, position: 1, pauses_before: 2, is_uncontended: true}, 9]
                reached: 2
                exchanges: *29
                endings: *30
                logs: {}
                state:
                  clock: {start: 1798831314.8989193, length: 0.8180768489837646}
                  changes:
                  - *21
                  - *22
                  - {table: *23, row: ["13", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *24
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *65
                  states: [[[Absent], [{Expiring: 2998}]], [[{Expiring: 9891}], [{Expiring: 9875}]], [[{Expiring: 9867}], [{Expiring: 9859}]], [[{Expiring: 9842}], [{Expiring: 9829}]], [[{Expiring: 9825}], [{Expiring: 9823}]], [[Absent], [{Expiring: 2994}]], [[{Expiring: 9877}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &71 {order: [A, B], pauses: [*17], swaps_workers: false}, conditions: *65, is_replay: false}
            run:
              Ok:
                plan: *71
                fault: null
                steps: &80
                - *32
                - *33
                - *34
                - *35
                - *36
                - *53
                - *72
                - *73
                - *37
                - *74
                - *54
                - *75
                events: &81 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {LockExpired: A}, {Answered: 5}, {Answered: 6}, {Waited: 7}, {Answered: 4}, {Answered: 7}, {Answered: 8}, {Ended: A}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
                trace: &82
                - *38
                - *39
                - *68
                - *69
                - &78 [*46, 5]
                - [*76, 6]
                - [*77, 7]
                - &79 [*60, 4]
                - [{id: *18, position: 0, pauses_before: 1, is_uncontended: false}, 8]
                - [{id: *58, position: 1, pauses_before: 1, is_uncontended: true}, 9]
                - [{id: *13, position: 1, pauses_before: 1, is_uncontended: true}, 10]
                - [{id: *14, position: 1, pauses_before: 1, is_uncontended: true}, 11]
                reached: 1
                exchanges: &83 [*41, *63]
                endings: &84 {A: *20, B: *20}
                logs: {}
                state:
                  clock: {start: 1798831315.7541366, length: 0.6008973121643066}
                  changes:
                  - *21
                  - *22
                  - {table: *23, row: ["14", "1"], count: 1}
                  - {table: *23, row: ["15", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *24
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *65
                  states: [[[Absent], [{Expiring: 2999}]], [[{Expiring: 9953}], [{Expiring: 9933}]], [[{Expiring: 9928}], [{Expiring: 9916}]], [[{Expiring: 9915}], [{Expiring: 9905}]], [[Absent], [{Expiring: 2999}]], [[{Expiring: 9892}], [{Expiring: 9868}]], [[{Expiring: 9854}], [{Expiring: 9834}]], [[{Expiring: 9810}], [{Expiring: 9786}]], [[{Expiring: 9778}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: true
          - trial: {plan: *71, conditions: *43, is_replay: false}
            run:
              Ok:
                plan: *71
                fault: null
                steps:
                - *32
                - *33
                - *34
                - *35
                - *36
                - *45
                - *37
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {Answered: 5}, {Ended: B}, {Answered: 4}, {Answered: 6}, {Ended: A}]
                trace:
                - *38
                - *39
                - *68
                - *69
                - *78
                - *79
                - *50
                reached: 1
                exchanges: *51
                endings: *52
                logs: {}
                state:
                  clock: {start: 1798831316.7671208, length: 0.3349614143371582}
                  changes:
                  - *21
                  - *22
                  - {table: *23, row: ["17", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *24
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *43
                  states: [[[Absent], [{Expiring: 2992}]], [[{Expiring: 9946}], [{Expiring: 9944}]], [[{Expiring: 9930}], [{Expiring: 9922}]], [[{Expiring: 9905}], [{Expiring: 9892}]], [[{Expiring: 9803}], [{Expiring: 9799}]], [[{Expiring: 9793}], [{Expiring: 9789}]], [[{Expiring: 9786}], [Absent]]]
            has_references: false
          - trial: {plan: *71, conditions: *65, is_replay: true}
            run:
              Ok:
                plan: *71
                fault: null
                steps: *80
                events: *81
                trace: *82
                reached: 1
                exchanges: *83
                endings: *84
                logs: {}
                state:
                  clock: {start: 1798831317.1331818, length: 0.6046960353851318}
                  changes:
                  - *21
                  - *22
                  - {table: *23, row: ["18", "1"], count: 1}
                  - {table: *23, row: ["19", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *24
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *65
                  states: [[[Absent], [{Expiring: 2995}]], [[{Expiring: 9938}], [{Expiring: 9932}]], [[{Expiring: 9931}], [{Expiring: 9920}]], [[{Expiring: 9918}], [{Expiring: 9902}]], [[Absent], [{Expiring: 2995}]], [[{Expiring: 9907}], [{Expiring: 9899}]], [[{Expiring: 9896}], [{Expiring: 9887}]], [[{Expiring: 9837}], [{Expiring: 9830}]], [[{Expiring: 9826}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: true
          - trial: {plan: *85, conditions: &89 {keys: [[0, !bytes ":1:shop:item"]], expiring: [], is_real_time: false, denial: {key: 0, failure: Timeout}}, is_replay: false}
            run:
              Ok:
                plan: *85
                fault: null
                steps: *86
                events: *87
                trace: *88
                reached: 1
                exchanges: *51
                endings: *52
                logs: {}
                state:
                  clock: {start: 1798831317.908333, length: 0.43991756439208984}
                  changes:
                  - *21
                  - *22
                  - {table: *23, row: ["20", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *24
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *89
                  states: [[[Absent], [{Expiring: 2999}]], [[{Expiring: 9931}], [{Expiring: 9913}]], [[{Expiring: 15985}], [{Expiring: 15984}]], [[{Expiring: 15952}], [{Expiring: 15936}]], [[{Expiring: 15929}], [{Expiring: 15923}]], [[{Expiring: 15922}], [{Expiring: 15922}]], [[{Expiring: 15912}], [Absent]]]
            has_references: false
          - trial: {plan: *85, conditions: &90 {keys: [[0, !bytes ":1:shop:item"]], expiring: [], is_real_time: false, denial: {key: 0, failure: Error}}, is_replay: false}
            run:
              Ok:
                plan: *85
                fault: null
                steps:
                - *32
                - *33
                - *34
                - {slot: B, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Error: {message: locklab_source_probe, conflict: null}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: Reject, overlaps_job: false, follows_response: false}
                - *35
                - *36
                - *37
                events: *87
                trace: *88
                reached: 1
                exchanges: &91 [*41, {slot: B, request: POST /django_only, status: 500, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<!doctype html>\n<html lang=en>\n<title>500 Internal Server Error</title>\n<h1>Internal Server Error</h1>\n<p>The server encountered an internal error and was unable to complete your request. Either the server is overloaded or there is an error in the application.</p>\n"}]
                endings: &92 {A: *20, B: {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 500\n"}}
                logs:
                  B: "[2027-01-01 19:21:58,746] ERROR in app: Exception on /django_only [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 155, in view\n    with lock():\n  File \"/usr/lib/python3.11/contextlib.py\", line 137, in __enter__\n    return next(self.gen)\n           ^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 108, in django_lock\n    require(cache.add(KEY, \"taken\", TTL))\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/django/core/cache/backends/redis.py\", line 184, in add\n    return self._cache.add(key, value, self.get_backend_timeout(timeout))\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/django/core/cache/backends/redis.py\", line 96, in add\n    return bool(client.set(key, value, ex=timeout, nx=True))\n                ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/utils.py\", line 523, in wrapper\n    return func(*args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 4457, in set\n    return self.execute_command(\"SET\", *pieces, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 867, in execute_command\n    return self._execute_command(*args, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 889, in _execute_command\n    result = conn.retry.call_with_retry(\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 890, in <lambda>\n    lambda: self._send_command_parse_response(\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 819, in _send_command_parse_response\n    return self.parse_response(conn, command_name, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 935, in parse_response\n    response = connection.read_response()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/connection.py\", line 1437, in read_response\n    raise response\nredis.exceptions.ResponseError: REJECTED locklab_source_probe\n127.0.0.1 - - [01/Jan/2027 19:21:58] \"\e[35m\e[1mPOST /django_only HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831318.3944345, length: 0.6637458801269531}
                  changes:
                  - *21
                  - *22
                  - {table: *23, row: ["21", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *24
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *90
                  states: [[[Absent], [{Expiring: 3000}]], [[{Expiring: 9930}], [{Expiring: 9924}]], [[{Expiring: 15976}], [{Expiring: 15963}]], [[{Expiring: 15887}], [{Expiring: 15876}]], [[{Expiring: 15867}], [{Expiring: 15859}]], [[{Expiring: 15852}], [{Expiring: 15840}]], [[{Expiring: 15830}], [Absent]]]
            has_references: false
          - trial: {plan: *85, conditions: &93 {keys: [[0, !bytes ":1:shop:item"]], expiring: [], is_real_time: false, denial: {key: 0, failure: Disconnect}}, is_replay: false}
            run:
              Ok:
                plan: *85
                fault: null
                steps:
                - *32
                - *33
                - *34
                - {slot: B, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - *35
                - *36
                - *37
                events: *87
                trace: *88
                reached: 1
                exchanges: *91
                endings: *92
                logs:
                  B: "[2027-01-01 19:21:59,610] ERROR in app: Exception on /django_only [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 155, in view\n    with lock():\n  File \"/usr/lib/python3.11/contextlib.py\", line 137, in __enter__\n    return next(self.gen)\n           ^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 108, in django_lock\n    require(cache.add(KEY, \"taken\", TTL))\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/django/core/cache/backends/redis.py\", line 184, in add\n    return self._cache.add(key, value, self.get_backend_timeout(timeout))\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/django/core/cache/backends/redis.py\", line 96, in add\n    return bool(client.set(key, value, ex=timeout, nx=True))\n                ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/utils.py\", line 523, in wrapper\n    return func(*args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 4457, in set\n    return self.execute_command(\"SET\", *pieces, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 867, in execute_command\n    return self._execute_command(*args, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 889, in _execute_command\n    result = conn.retry.call_with_retry(\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 132, in call_with_retry\n    raise error\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 890, in <lambda>\n    lambda: self._send_command_parse_response(\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 819, in _send_command_parse_response\n    return self.parse_response(conn, command_name, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 935, in parse_response\n    response = connection.read_response()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/connection.py\", line 1407, in read_response\n    response = self._parser.read_response(\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/hiredis.py\", line 238, in read_response\n    self.read_from_socket(timeout=timeout)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/hiredis.py\", line 194, in read_from_socket\n    raise ConnectionError(SERVER_CLOSED_CONNECTION_ERROR)\nredis.exceptions.ConnectionError: Connection closed by server.\n127.0.0.1 - - [01/Jan/2027 19:21:59] \"\e[35m\e[1mPOST /django_only HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831319.1623666, length: 0.7421441078186035}
                  changes:
                  - *21
                  - *22
                  - {table: *23, row: ["22", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *24
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *93
                  states: [[[Absent], [{Expiring: 2999}]], [[{Expiring: 9903}], [{Expiring: 9865}]], [[{Expiring: 15986}], [{Expiring: 15978}]], [[{Expiring: 15921}], [{Expiring: 15901}]], [[{Expiring: 15893}], [{Expiring: 15890}]], [[{Expiring: 15885}], [{Expiring: 15874}]], [[{Expiring: 15864}], [Absent]]]
            has_references: false
        sources:
          "0": {was_tried: true, traces: [[*15, [{file: shop.py, line: 108, function: django_lock, is_package: false}, &94 {file: shop.py, line: 155, function: view, is_package: false}]]], naming_table: []}
          "3": {was_tried: true, traces: [[*18, [{file: shop.py, line: 112, function: django_lock, is_package: false}, *94]]], naming_table: []}
          "4":
            was_tried: true
            traces: [[*16, [&96 {file: shop.py, line: 43, function: stock, is_package: false}, &97 {file: shop.py, line: 53, function: unguarded, is_package: false}, &95 {file: shop.py, line: 156, function: view, is_package: false}]], [*31, [&98 {file: shop.py, line: 57, function: unguarded, is_package: false}, *95]]]
            naming_table: [[3463327077, *96], [3463327077, *97], [3930722962, *98]]
        failure: null
  unchecked: []
  independent: []
  aborted: null
