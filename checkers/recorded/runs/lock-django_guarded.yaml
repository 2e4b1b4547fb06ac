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
    progress: {coverage: {run: [4, 0], missed: [0, 0], pending: [4, 0]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial: &37
      - plan: &23 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &24
        - &29 {slot: A, statement: &2 {Redis: {name: SET, text: "SET :1:shop:item \uFFFD \uFFFD        \uFFFD taken\uFFFD. NX EX 3", arguments: [!bytes ":1:shop:item", [128, 5, 149, 9, 0, 0, 0, 0, 0, 0, 0, 140, 5, 116, 97, 107, 101, 110, 148, 46], [78, 88], [69, 88], [51]], keys: [[SET, !bytes ":1:shop:item"]], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &30 {slot: A, statement: &3 {Sql: [[UPDATE items SET stock = stock - 1 WHERE id = $1 AND stock > 0, ["1"]]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &31 {slot: A, statement: &7 {Sql: [[INSERT INTO orders (item) VALUES ($1), ["1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &32 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &33 {slot: A, statement: &4 {Redis: {name: DEL, text: 'DEL :1:shop:item', arguments: [!bytes ":1:shop:item"], keys: [[DEL, !bytes ":1:shop:item"]], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &51 {slot: B, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &63 {slot: B, statement: *3, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: &8 {Written: {matched: 0, changed: 0}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &52 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &53 {slot: B, statement: *4, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &25 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}]
        trace: &26
        - &34 [{id: &13 {actor: A, label: 2709275101, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &64 [{id: &14 {actor: A, label: 1729283829, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &65 [{id: &35 {actor: A, label: 2716631783, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &66 [{id: &15 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &16 {actor: A, label: 2868123070, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: &9 {actor: B, label: 2709275101, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: &10 {actor: B, label: 1729283829, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: &11 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: &12 {actor: B, label: 2868123070, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        reached: 0
        exchanges: &27 [&36 {slot: A, request: POST /django_guarded, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold'}, {slot: B, request: POST /django_guarded, status: 410, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold out'}]
        endings: &28 {A: &18 {has_succeeded: true, exit: {Code: 0}, stdout: sold, stderr: ""}, B: &17 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 410\n"}}
        logs: {}
        state:
          clock: {start: 1798831347.8582184, length: 0.40407729148864746}
          changes:
          - &19
            table: &5 {name: items, columns: [&6 {name: id, is_key: true, data_type: "", is_generated: false}, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: fence, is_key: false, data_type: "", is_generated: false}], quoted: public.items, is_view: false}
            row: ["1", "0", "0"]
            count: 1
          - &20
            table: *5
            row: ["1", "1", "0"]
            count: -1
          - {table: &21 {name: orders, columns: [*6, {name: item, is_key: false, data_type: "", is_generated: false}], quoted: public.orders, is_view: false}, row: ["2", "1"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &22 [18629, 21989, 25634, 29684, 33937, 34173, 35359, 36401, 37309, 39279, 40967, 41041, 41161, 41259, 41823, 41979, 42465, 43233, 43585, 44295, 45441, 45837]
          delay_queues: []
          has_unread_keys: false
      - plan: &38 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &39
        - {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *3, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *3, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *8, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *4, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &40 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: A}]
        trace: &41
        - [{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &55 {actor: B, label: 2716631783, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: *13, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: *14, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: *15, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: *16, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        reached: 0
        exchanges: &42 [&60 {slot: B, request: POST /django_guarded, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold'}, &59 {slot: A, request: POST /django_guarded, status: 410, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold out'}]
        endings: &43 {A: *17, B: *18}
        logs: {}
        state:
          clock: {start: 1798831348.3297484, length: 0.582195520401001}
          changes:
          - *19
          - *20
          - {table: *21, row: ["3", "1"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *22
          delay_queues: []
          has_unread_keys: false
      - plan: *23
        fault: null
        steps: *24
        events: *25
        trace: *26
        reached: 0
        exchanges: *27
        endings: *28
        logs: {}
        state:
          clock: {start: 1798831348.9689918, length: 0.8484103679656982}
          changes:
          - *19
          - *20
          - {table: *21, row: ["4", "1"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *22
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: &45 {order: [A, B], pauses: [*14], swaps_workers: false}
            fault: null
            steps: &46
            - *29
            - *30
            - {slot: B, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *31
            - *32
            - *33
            events: &47 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Ended: B}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}]
            trace: &48
            - *34
            - &54 [&67 {id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - &56 [{id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&72 {id: *35, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            - [&57 {id: *15, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            - [&58 {id: *16, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: &49 [*36, {slot: B, request: POST /django_guarded, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<!doctype html>\n<html lang=en>\n<title>409 Conflict</title>\n<h1>Conflict</h1>\n<p>A conflict happened while processing the request. The resource might have been modified while the request was being processed.</p>\n"}]
            endings: &50 {A: *18, B: {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
            logs: {}
            state:
              clock: {start: 1798831349.9249597, length: 0.6306319236755371}
              changes:
              - *19
              - *20
              - {table: *21, row: ["5", "1"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *22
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
        serial: *37
        order_varies: false
        entries:
        - Reference:
            plan: *38
            fault: null
            steps: *39
            events: *40
            trace: *41
            reached: 0
            exchanges: *42
            endings: *43
            logs: {}
            state:
              clock: {start: 1798831359.2276344, length: 0.8456783294677734}
              changes:
              - *19
              - *20
              - {table: *21, row: ["16", "1"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *22
              delay_queues: []
              has_unread_keys: false
      evidence:
        study:
          holder: A
          keys: [[0, !bytes ":1:shop:item"]]
          are_known: false
          denied: [0]
          runs:
          - trial: {plan: *23, conditions: &44 {keys: [[0, !bytes ":1:shop:item"]], expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *23
                fault: null
                steps: *24
                events: *25
                trace: *26
                reached: 0
                exchanges: *27
                endings: *28
                logs: {}
                state:
                  clock: {start: 1798831353.5473857, length: 1.0198912620544434}
                  changes:
                  - *19
                  - *20
                  - {table: *21, row: ["10", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *22
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *44
                  states: [[[Absent], [{Expiring: 2992}]], [[{Expiring: 9935}], [{Expiring: 9923}]], [[{Expiring: 9908}], [{Expiring: 9884}]], [[{Expiring: 9880}], [{Expiring: 9856}]], [[{Expiring: 9836}], [Absent]], [[Absent], [{Expiring: 3000}]], [[{Expiring: 9811}], [{Expiring: 9774}]], [[{Expiring: 9773}], [{Expiring: 9758}]], [[{Expiring: 9738}], [Absent]]]
            has_references: false
          - trial: {plan: *45, conditions: *44, is_replay: false}
            run:
              Ok:
                plan: *45
                fault: null
                steps: *46
                events: *47
                trace: *48
                reached: 1
                exchanges: *49
                endings: *50
                logs: {}
                state:
                  clock: {start: 1798831354.650301, length: 0.8390328884124756}
                  changes:
                  - *19
                  - *20
                  - {table: *21, row: ["11", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *22
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *44
                  states: [[[Absent], [{Expiring: 2980}]], [[{Expiring: 9622}], [{Expiring: 9590}]], [[{Expiring: 9548}], [{Expiring: 9523}]], [[{Expiring: 9519}], [{Expiring: 9513}]], [[{Expiring: 9504}], [{Expiring: 9476}]], [[{Expiring: 9463}], [Absent]]]
            has_references: false
          - trial: {plan: *45, conditions: &61 {keys: [[0, !bytes ":1:shop:item"]], expiring: [0], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *45
                fault: null
                steps:
                - *29
                - {slot: A, statement: *3, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *51
                - {slot: B, statement: *3, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *7, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *52
                - *53
                - *32
                - {slot: A, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Paused: 1}, {LockExpired: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 1}, {Answered: 7}, {Answered: 8}, {Ended: A}]
                trace:
                - *34
                - *54
                - [&70 {id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 3]
                - [{id: *55, position: 1, pauses_before: 1, is_uncontended: false}, 4]
                - [{id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 5]
                - [{id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 6]
                - *56
                - [*57, 7]
                - [*58, 8]
                reached: 1
                exchanges: [*59, *60]
                endings: *43
                logs: {}
                state:
                  clock: {start: 1798831355.6215863, length: 0.8225839138031006}
                  changes:
                  - *19
                  - *20
                  - {table: *21, row: ["12", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *22
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *61
                  states: [[[Absent], [{Expiring: 2992}]], [[Absent], [{Expiring: 2998}]], [[{Expiring: 9884}], [{Expiring: 9860}]], [[{Expiring: 9845}], [{Expiring: 9823}]], [[{Expiring: 9820}], [{Expiring: 9816}]], [[{Expiring: 9802}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: true
          - trial: {plan: &62 {order: [A, B], pauses: [*16, *10], swaps_workers: false}, conditions: *61, is_replay: false}
            run:
              Ok:
                plan: *62
                fault: null
                steps:
                - *29
                - *30
                - *31
                - *32
                - *33
                - *51
                - *63
                - *52
                - &69 {slot: B, statement: *4, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {LockExpired: A}, {Answered: 5}, {Paused: 6}, {Answered: 4}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}]
                trace:
                - *34
                - *64
                - *65
                - *66
                - [*67, 5]
                - [&77 {id: *16, position: 0, pauses_before: 2, is_uncontended: false}, 4]
                - [&78 {id: *10, position: 1, pauses_before: 2, is_uncontended: true}, 6]
                - &79 [{id: *11, position: 1, pauses_before: 2, is_uncontended: true}, 7]
                - &80 [{id: *12, position: 1, pauses_before: 2, is_uncontended: true}, 8]
                reached: 2
                exchanges: *27
                endings: *28
                logs: {}
                state:
                  clock: {start: 1798831356.5174546, length: 0.6918189525604248}
                  changes:
                  - *19
                  - *20
                  - {table: *21, row: ["13", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *22
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *61
                  states: [[[Absent], [{Expiring: 2999}]], [[{Expiring: 9921}], [{Expiring: 9901}]], [[{Expiring: 9891}], [{Expiring: 9886}]], [[{Expiring: 9869}], [{Expiring: 9857}]], [[Absent], [{Expiring: 2999}]], [[{Expiring: 9856}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &68 {order: [A, B], pauses: [*15], swaps_workers: false}, conditions: *61, is_replay: false}
            run:
              Ok:
                plan: *68
                fault: null
                steps:
                - *29
                - *30
                - *31
                - *32
                - *51
                - *63
                - *33
                - *52
                - *69
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {LockExpired: A}, {Answered: 4}, {Waited: 5}, {Answered: 3}, {Answered: 5}, {Answered: 6}, {Ended: A}, {Answered: 7}, {Answered: 8}, {Ended: B}]
                trace:
                - *34
                - *64
                - *65
                - [*67, 4]
                - [*70, 5]
                - [*57, 3]
                - &73 [{id: *16, position: 0, pauses_before: 1, is_uncontended: false}, 6]
                - &74 [{id: *11, position: 1, pauses_before: 1, is_uncontended: true}, 7]
                - &75 [{id: *12, position: 1, pauses_before: 1, is_uncontended: true}, 8]
                reached: 1
                exchanges: *27
                endings: *28
                logs: {}
                state:
                  clock: {start: 1798831357.2807071, length: 1.004551649093628}
                  changes:
                  - *19
                  - *20
                  - {table: *21, row: ["14", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *22
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *61
                  states: [[[Absent], [{Expiring: 2999}]], [[{Expiring: 9799}], [{Expiring: 9788}]], [[{Expiring: 9781}], [{Expiring: 9777}]], [[Absent], [{Expiring: 2972}]], [[{Expiring: 9836}], [{Expiring: 9814}]], [[{Expiring: 9779}], [{Expiring: 9776}]], [[{Expiring: 9767}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &71 {order: [A, B], pauses: [*35], swaps_workers: false}, conditions: *61, is_replay: false}
            run:
              Ok:
                plan: *71
                fault: null
                steps: &82
                - *29
                - *30
                - *31
                - *51
                - *63
                - *32
                - *33
                - *52
                - *69
                events: &83 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {LockExpired: A}, {Answered: 3}, {Waited: 4}, {Answered: 2}, {Answered: 5}, {Answered: 4}, {Answered: 6}, {Ended: A}, {Answered: 7}, {Answered: 8}, {Ended: B}]
                trace: &84
                - *34
                - *64
                - [*67, 3]
                - [*70, 4]
                - [*72, 2]
                - [*57, 5]
                - *73
                - *74
                - *75
                reached: 1
                exchanges: *27
                endings: *28
                logs: {}
                state:
                  clock: {start: 1798831358.3290555, length: 0.7816600799560547}
                  changes:
                  - *19
                  - *20
                  - {table: *21, row: ["15", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *22
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *61
                  states: [[[Absent], [{Expiring: 2998}]], [[{Expiring: 9883}], [{Expiring: 9875}]], [[Absent], [{Expiring: 2996}]], [[{Expiring: 9889}], [{Expiring: 9878}]], [[{Expiring: 9859}], [{Expiring: 9820}]], [[{Expiring: 9792}], [{Expiring: 9781}]], [[{Expiring: 9761}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &76 {order: [A, B], pauses: [*14, *10], swaps_workers: false}, conditions: *61, is_replay: false}
            run:
              Ok:
                plan: *76
                fault: null
                steps:
                - *29
                - *30
                - *51
                - *63
                - *31
                - *32
                - *33
                - *52
                - *69
                events: [{Answered: 0}, {Paused: 1}, {LockExpired: A}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}, {Answered: 3}, {Answered: 7}, {Answered: 8}, {Ended: B}]
                trace:
                - *34
                - *54
                - [{id: *14, position: 0, pauses_before: 2, is_uncontended: false}, 1]
                - [{id: *35, position: 0, pauses_before: 2, is_uncontended: false}, 4]
                - [{id: *15, position: 0, pauses_before: 2, is_uncontended: false}, 5]
                - [*77, 6]
                - [*78, 3]
                - *79
                - *80
                reached: 2
                exchanges: *27
                endings: *28
                logs: {}
                state:
                  clock: {start: 1798831360.20001, length: 0.9949460029602051}
                  changes:
                  - *19
                  - *20
                  - {table: *21, row: ["17", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *22
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *61
                  states: [[[Absent], [{Expiring: 2961}]], [[Absent], [{Expiring: 2971}]], [[{Expiring: 9900}], [{Expiring: 9880}]], [[{Expiring: 9860}], [{Expiring: 9844}]], [[{Expiring: 9824}], [{Expiring: 9804}]], [[{Expiring: 9781}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &81 {order: [A, B], pauses: [*35, *55], swaps_workers: false}, conditions: *61, is_replay: false}
            run:
              Ok:
                plan: *81
                fault: null
                steps: *82
                events: *83
                trace: *84
                reached: 1
                exchanges: *27
                endings: *28
                logs: {}
                state:
                  clock: {start: 1798831361.2798953, length: 1.1853582859039307}
                  changes:
                  - *19
                  - *20
                  - {table: *21, row: ["18", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *22
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *61
                  states: [[[Absent], [{Expiring: 2980}]], [[{Expiring: 9816}], [{Expiring: 9779}]], [[Absent], [{Expiring: 2966}]], [[{Expiring: 9879}], [{Expiring: 9871}]], [[{Expiring: 9826}], [{Expiring: 9793}]], [[{Expiring: 9776}], [{Expiring: 9760}]], [[{Expiring: 9728}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: *45, conditions: &85 {keys: [[0, !bytes ":1:shop:item"]], expiring: [], is_real_time: false, denial: {key: 0, failure: Timeout}}, is_replay: false}
            run:
              Ok:
                plan: *45
                fault: null
                steps: *46
                events: *47
                trace: *48
                reached: 1
                exchanges: *49
                endings: *50
                logs: {}
                state:
                  clock: {start: 1798831362.695125, length: 0.9256093502044678}
                  changes:
                  - *19
                  - *20
                  - {table: *21, row: ["19", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *22
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *85
                  states: [[[Absent], [{Expiring: 2998}]], [[{Expiring: 15981}], [{Expiring: 15963}]], [[{Expiring: 15933}], [{Expiring: 15893}]], [[{Expiring: 15853}], [{Expiring: 15825}]], [[{Expiring: 15782}], [{Expiring: 15777}]], [[{Expiring: 15737}], [Absent]]]
            has_references: false
          - trial: {plan: *45, conditions: &86 {keys: [[0, !bytes ":1:shop:item"]], expiring: [], is_real_time: false, denial: {key: 0, failure: Error}}, is_replay: false}
            run:
              Ok:
                plan: *45
                fault: null
                steps:
                - *29
                - *30
                - {slot: B, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Error: {message: locklab_source_probe, conflict: null}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: Reject, overlaps_job: false, follows_response: false}
                - *31
                - *32
                - *33
                events: *47
                trace: *48
                reached: 1
                exchanges: &87 [*36, {slot: B, request: POST /django_guarded, status: 500, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<!doctype html>\n<html lang=en>\n<title>500 Internal Server Error</title>\n<h1>Internal Server Error</h1>\n<p>The server encountered an internal error and was unable to complete your request. Either the server is overloaded or there is an error in the application.</p>\n"}]
                endings: &88 {A: *18, B: {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 500\n"}}
                logs:
                  B: "[2027-01-01 19:22:44,218] ERROR in app: Exception on /django_guarded [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 155, in view\n    with lock():\n  File \"/usr/lib/python3.11/contextlib.py\", line 137, in __enter__\n    return next(self.gen)\n           ^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 108, in django_lock\n    require(cache.add(KEY, \"taken\", TTL))\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/django/core/cache/backends/redis.py\", line 184, in add\n    return self._cache.add(key, value, self.get_backend_timeout(timeout))\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/django/core/cache/backends/redis.py\", line 96, in add\n    return bool(client.set(key, value, ex=timeout, nx=True))\n                ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/utils.py\", line 523, in wrapper\n    return func(*args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 4457, in set\n    return self.execute_command(\"SET\", *pieces, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 867, in execute_command\n    return self._execute_command(*args, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 889, in _execute_command\n    result = conn.retry.call_with_retry(\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 890, in <lambda>\n    lambda: self._send_command_parse_response(\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 819, in _send_command_parse_response\n    return self.parse_response(conn, command_name, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 935, in parse_response\n    response = connection.read_response()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/connection.py\", line 1437, in read_response\n    raise response\nredis.exceptions.ResponseError: REJECTED locklab_source_probe\n127.0.0.1 - - [01/Jan/2027 19:22:44] \"\e[35m\e[1mPOST /django_guarded HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831363.808389, length: 0.7792811393737793}
                  changes:
                  - *19
                  - *20
                  - {table: *21, row: ["20", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *22
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *86
                  states: [[[Absent], [{Expiring: 2991}]], [[{Expiring: 15983}], [{Expiring: 15975}]], [[{Expiring: 15904}], [{Expiring: 15886}]], [[{Expiring: 15868}], [{Expiring: 15850}]], [[{Expiring: 15840}], [{Expiring: 15828}]], [[{Expiring: 15808}], [Absent]]]
            has_references: false
          - trial: {plan: *45, conditions: &89 {keys: [[0, !bytes ":1:shop:item"]], expiring: [], is_real_time: false, denial: {key: 0, failure: Disconnect}}, is_replay: false}
            run:
              Ok:
                plan: *45
                fault: null
                steps:
                - *29
                - *30
                - {slot: B, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - *31
                - *32
                - *33
                events: *47
                trace: *48
                reached: 1
                exchanges: *87
                endings: *88
                logs:
                  B: "[2027-01-01 19:22:45,059] ERROR in app: Exception on /django_guarded [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 155, in view\n    with lock():\n  File \"/usr/lib/python3.11/contextlib.py\", line 137, in __enter__\n    return next(self.gen)\n           ^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 108, in django_lock\n    require(cache.add(KEY, \"taken\", TTL))\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/django/core/cache/backends/redis.py\", line 184, in add\n    return self._cache.add(key, value, self.get_backend_timeout(timeout))\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/django/core/cache/backends/redis.py\", line 96, in add\n    return bool(client.set(key, value, ex=timeout, nx=True))\n                ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/utils.py\", line 523, in wrapper\n    return func(*args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 4457, in set\n    return self.execute_command(\"SET\", *pieces, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 867, in execute_command\n    return self._execute_command(*args, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 889, in _execute_command\n    result = conn.retry.call_with_retry(\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 132, in call_with_retry\n    raise error\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 890, in <lambda>\n    lambda: self._send_command_parse_response(\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 819, in _send_command_parse_response\n    return self.parse_response(conn, command_name, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 935, in parse_response\n    response = connection.read_response()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/connection.py\", line 1407, in read_response\n    response = self._parser.read_response(\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/hiredis.py\", line 238, in read_response\n    self.read_from_socket(timeout=timeout)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/hiredis.py\", line 194, in read_from_socket\n    raise ConnectionError(SERVER_CLOSED_CONNECTION_ERROR)\nredis.exceptions.ConnectionError: Connection closed by server.\n127.0.0.1 - - [01/Jan/2027 19:22:45] \"\e[35m\e[1mPOST /django_guarded HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831364.6946042, length: 0.5636308193206787}
                  changes:
                  - *19
                  - *20
                  - {table: *21, row: ["21", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *22
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *89
                  states: [[[Absent], [{Expiring: 2989}]], [[{Expiring: 15986}], [{Expiring: 15984}]], [[{Expiring: 15970}], [{Expiring: 15963}]], [[{Expiring: 15958}], [{Expiring: 15956}]], [[{Expiring: 15956}], [{Expiring: 15955}]], [[{Expiring: 15950}], [Absent]]]
            has_references: false
        sources:
          "0": {was_tried: true, traces: [[*13, [{file: shop.py, line: 108, function: django_lock, is_package: false}, &90 {file: shop.py, line: 155, function: view, is_package: false}]]], naming_table: []}
          "3": {was_tried: true, traces: [[*16, [{file: shop.py, line: 112, function: django_lock, is_package: false}, *90]]], naming_table: []}
        failure: null
  unchecked: []
  independent: []
  aborted: null
