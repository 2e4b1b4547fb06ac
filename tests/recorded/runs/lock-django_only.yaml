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
        - &82 {slot: B, statement: *3, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: &10 {Rows: {columns: [stock], first: ["0"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &54 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &55 {slot: B, statement: *4, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &27 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}]
        trace: &28
        - &38 [{id: &15 {actor: A, label: 2709275101, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &39 [{id: &16 {actor: A, label: 3463327077, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &70 [{id: &31 {actor: A, label: 3930722962, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &71 [{id: &40 {actor: A, label: 2716631783, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &84 [{id: &17 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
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
          clock: {start: 1798794953.871828, length: 0.9738397598266602}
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
          ports: &24 [12470, 13313, 16086, 19217, 33043, 33393, 33701, 33799, 36111, 37023, 37647, 37927, 38571, 39127, 39171, 39499, 41033, 43633, 43733, 45015, 45069, 45277]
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
          clock: {start: 1798794955.0038917, length: 0.8789956569671631}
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
          clock: {start: 1798794956.0040236, length: 0.7366244792938232}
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
            plan: {order: [A, B], pauses: [*31], swaps_workers: false}
            fault: null
            steps:
            - *32
            - *33
            - *34
            - &45 {slot: B, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *35
            - *36
            - *37
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Ended: B}, {Answered: 2}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}]
            trace:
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
              clock: {start: 1798794956.8852973, length: 0.7193858623504639}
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
              clock: {start: 1798794963.9952815, length: 0.6935698986053467}
              changes:
              - *21
              - *22
              - {table: *23, row: ["15", "1"], count: 1}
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
                  clock: {start: 1798794960.8114204, length: 0.7094414234161377}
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
                  states: [[[Absent], [{Expiring: 3000}]], [[{Expiring: 9953}], [{Expiring: 9943}]], [[{Expiring: 9928}], [{Expiring: 9916}]], [[{Expiring: 9906}], [{Expiring: 9896}]], [[{Expiring: 9886}], [{Expiring: 9881}]], [[{Expiring: 9865}], [Absent]], [[Absent], [{Expiring: 2992}]], [[{Expiring: 9892}], [{Expiring: 9868}]], [[{Expiring: 9861}], [{Expiring: 9846}]], [[{Expiring: 9830}], [Absent]]]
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
                  clock: {start: 1798794961.5990732, length: 0.6989140510559082}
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
                  states: [[[Absent], [{Expiring: 2997}]], [[{Expiring: 9789}], [{Expiring: 9776}]], [[{Expiring: 9720}], [{Expiring: 9695}]], [[{Expiring: 9686}], [{Expiring: 9668}]], [[{Expiring: 9664}], [{Expiring: 9644}]], [[{Expiring: 9634}], [{Expiring: 9628}]], [[{Expiring: 9601}], [Absent]]]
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
                - &67 {slot: B, statement: *3, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *7, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &68 {slot: B, statement: *8, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &69 {slot: B, statement: *9, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *54
                - *55
                - *36
                - {slot: A, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Paused: 1}, {LockExpired: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 1}, {Answered: 8}, {Answered: 9}, {Ended: A}]
                trace:
                - *38
                - *56
                - [&72 {id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 3]
                - [&73 {id: *57, position: 1, pauses_before: 1, is_uncontended: false}, 4]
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
                  clock: {start: 1798794962.3775501, length: 0.6349787712097168}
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
                  states: [[[Absent], [{Expiring: 2987}]], [[Absent], [{Expiring: 3000}]], [[{Expiring: 9957}], [{Expiring: 9950}]], [[{Expiring: 9943}], [{Expiring: 9920}]], [[{Expiring: 9913}], [{Expiring: 9907}]], [[{Expiring: 9898}], [{Expiring: 9884}]], [[{Expiring: 9874}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &66 {order: [A, B], pauses: [*17], swaps_workers: false}, conditions: *65, is_replay: false}
            run:
              Ok:
                plan: *66
                fault: null
                steps: &76
                - *32
                - *33
                - *34
                - *35
                - *36
                - *53
                - *67
                - *68
                - *37
                - *69
                - *54
                - &83 {slot: B, statement: *4, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: &77 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {LockExpired: A}, {Answered: 5}, {Answered: 6}, {Waited: 7}, {Answered: 4}, {Answered: 7}, {Answered: 8}, {Ended: A}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
                trace: &78
                - *38
                - *39
                - *70
                - *71
                - &74 [*46, 5]
                - [*72, 6]
                - [*73, 7]
                - &75 [*60, 4]
                - [{id: *18, position: 0, pauses_before: 1, is_uncontended: false}, 8]
                - [{id: *58, position: 1, pauses_before: 1, is_uncontended: true}, 9]
                - [{id: *13, position: 1, pauses_before: 1, is_uncontended: true}, 10]
                - [{id: *14, position: 1, pauses_before: 1, is_uncontended: true}, 11]
                reached: 1
                exchanges: &79 [*41, *63]
                endings: &80 {A: *20, B: *20}
                logs: {}
                state:
                  clock: {start: 1798794963.0487723, length: 0.8658874034881592}
                  changes:
                  - *21
                  - *22
                  - {table: *23, row: ["13", "1"], count: 1}
                  - {table: *23, row: ["14", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *24
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *65
                  states: [[[Absent], [{Expiring: 2998}]], [[{Expiring: 9897}], [{Expiring: 9885}]], [[{Expiring: 9860}], [{Expiring: 9829}]], [[{Expiring: 9816}], [{Expiring: 9800}]], [[Absent], [{Expiring: 2968}]], [[{Expiring: 9962}], [{Expiring: 9960}]], [[{Expiring: 9957}], [{Expiring: 9951}]], [[{Expiring: 9937}], [{Expiring: 9921}]], [[{Expiring: 9907}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: true
          - trial: {plan: *66, conditions: *43, is_replay: false}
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
                - *45
                - *37
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {Answered: 5}, {Ended: B}, {Answered: 4}, {Answered: 6}, {Ended: A}]
                trace:
                - *38
                - *39
                - *70
                - *71
                - *74
                - *75
                - *50
                reached: 1
                exchanges: *51
                endings: *52
                logs: {}
                state:
                  clock: {start: 1798794964.8158143, length: 0.6855006217956543}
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
                lock_watch:
                  conditions: *43
                  states: [[[Absent], [{Expiring: 3000}]], [[{Expiring: 9920}], [{Expiring: 9893}]], [[{Expiring: 9886}], [{Expiring: 9867}]], [[{Expiring: 9836}], [{Expiring: 9831}]], [[{Expiring: 9662}], [{Expiring: 9662}]], [[{Expiring: 9625}], [{Expiring: 9612}]], [[{Expiring: 9578}], [Absent]]]
            has_references: false
          - trial: {plan: *66, conditions: *65, is_replay: true}
            run:
              Ok:
                plan: *66
                fault: null
                steps: *76
                events: *77
                trace: *78
                reached: 1
                exchanges: *79
                endings: *80
                logs: {}
                state:
                  clock: {start: 1798794965.5717196, length: 0.9040453433990479}
                  changes:
                  - *21
                  - *22
                  - {table: *23, row: ["17", "1"], count: 1}
                  - {table: *23, row: ["18", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *24
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *65
                  states: [[[Absent], [{Expiring: 2997}]], [[{Expiring: 9910}], [{Expiring: 9899}]], [[{Expiring: 9879}], [{Expiring: 9858}]], [[{Expiring: 9854}], [{Expiring: 9851}]], [[Absent], [{Expiring: 2976}]], [[{Expiring: 9907}], [{Expiring: 9901}]], [[{Expiring: 9879}], [{Expiring: 9856}]], [[{Expiring: 9827}], [{Expiring: 9823}]], [[{Expiring: 9799}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: true
          - trial: {plan: &81 {order: [A, B], pauses: [*18, *12], swaps_workers: false}, conditions: *65, is_replay: false}
            run:
              Ok:
                plan: *81
                fault: null
                steps:
                - *32
                - *33
                - *34
                - *35
                - *36
                - *37
                - *53
                - *82
                - *54
                - *83
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {LockExpired: A}, {Answered: 6}, {Paused: 7}, {Answered: 5}, {Ended: A}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}]
                trace:
                - *38
                - *39
                - *70
                - *71
                - *84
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
                  clock: {start: 1798794966.5837305, length: 0.9962987899780273}
                  changes:
                  - *21
                  - *22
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
                  states: [[[Absent], [{Expiring: 2952}]], [[{Expiring: 9855}], [{Expiring: 9853}]], [[{Expiring: 9845}], [{Expiring: 9833}]], [[{Expiring: 9829}], [{Expiring: 9828}]], [[{Expiring: 9819}], [{Expiring: 9809}]], [[Absent], [{Expiring: 2988}]], [[{Expiring: 9952}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
        sources:
          "0": {was_tried: true, traces: [[*15, [{file: shop.py, line: 108, function: django_lock, is_package: false}, &86 {file: shop.py, line: 155, function: view, is_package: false}]]], naming_table: []}
          "3":
            was_tried: true
            traces: [[*31, [&85 {file: shop.py, line: 57, function: unguarded, is_package: false}, {file: shop.py, line: 156, function: view, is_package: false}]]]
            naming_table: [[3930722962, *85]]
          "6": {was_tried: true, traces: [[*18, [{file: shop.py, line: 112, function: django_lock, is_package: false}, *86]]], naming_table: []}
        failure: null
  unchecked: []
  independent: []
  aborted: null
