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
      serial: &36
      - plan: &21 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &22
        - &27 {slot: A, statement: &2 {Redis: {name: SET, text: 'SET shop:wait 1 NX EX 30', arguments: [!bytes 'shop:wait', [49], [78, 88], [69, 88], [51, 48]], keys: [[SET, !bytes 'shop:wait']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &28 {slot: A, statement: &3 {Sql: [[UPDATE items SET stock = stock - 1 WHERE id = $1 AND stock > 0, ["1"]]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &29 {slot: A, statement: &6 {Sql: [[INSERT INTO orders (item) VALUES ($1), ["1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &30 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &31 {slot: A, statement: &7 {Redis: {name: DEL, text: 'DEL shop:wait', arguments: [!bytes 'shop:wait'], keys: [[DEL, !bytes 'shop:wait']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &50 {slot: B, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &66 {slot: B, statement: *3, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: &8 {Written: {matched: 0, changed: 0}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &51 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &23 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}]
        trace: &24
        - &32 [{id: &12 {actor: A, label: 3391476169, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &61 [{id: &13 {actor: A, label: 1729283829, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &62 [{id: &33 {actor: A, label: 2716631783, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &63 [{id: &14 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &34 {actor: A, label: 1002225576, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: &9 {actor: B, label: 3391476169, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: &10 {actor: B, label: 1729283829, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: &11 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: &25 [&35 {slot: A, request: POST /penalty_after_refusal, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold'}, {slot: B, request: POST /penalty_after_refusal, status: 410, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold out'}]
        endings: &26 {A: &16 {has_succeeded: true, exit: {Code: 0}, stdout: sold, stderr: ""}, B: &15 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 410\n"}}
        logs: {}
        state:
          clock: {start: 1798831575.67552, length: 0.2617528438568115}
          changes:
          - &17
            table: &4 {name: items, columns: [&5 {name: id, is_key: true, data_type: "", is_generated: false}, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: fence, is_key: false, data_type: "", is_generated: false}], quoted: public.items, is_view: false}
            row: ["1", "0", "0"]
            count: 1
          - &18
            table: *4
            row: ["1", "1", "0"]
            count: -1
          - {table: &19 {name: orders, columns: [*5, {name: item, is_key: false, data_type: "", is_generated: false}], quoted: public.orders, is_view: false}, row: ["2", "1"], count: 1}
          calls: []
          violation: null
          keys: [[[0, !bytes 'shop:wait'], "1"]]
          expired_keys: []
          ports: &20 [13168, 13906, 15909, 24136, 33005, 34891, 36245, 36289, 36291, 38395, 38625, 39121, 39885, 40747, 41893, 43789, 43883, 43949, 44623, 44839, 45791, 46057]
          delay_queues: []
          has_unread_keys: false
      - plan: &37 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps: &38
        - {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *3, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *7, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *3, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *8, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &39 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}]
        trace: &40
        - [{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &53 {actor: B, label: 2716631783, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &54 {actor: B, label: 1002225576, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: *12, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: *13, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: *14, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: &41 [&58 {slot: B, request: POST /penalty_after_refusal, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold'}, &57 {slot: A, request: POST /penalty_after_refusal, status: 410, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold out'}]
        endings: &42 {A: *15, B: *16}
        logs: {}
        state:
          clock: {start: 1798831576.0130143, length: 0.35542941093444824}
          changes:
          - *17
          - *18
          - {table: *19, row: ["3", "1"], count: 1}
          calls: []
          violation: null
          keys: [[[0, !bytes 'shop:wait'], "1"]]
          expired_keys: []
          ports: *20
          delay_queues: []
          has_unread_keys: false
      - plan: *21
        fault: null
        steps: *22
        events: *23
        trace: *24
        reached: 0
        exchanges: *25
        endings: *26
        logs: {}
        state:
          clock: {start: 1798831576.4020584, length: 0.30645179748535156}
          changes:
          - *17
          - *18
          - {table: *19, row: ["4", "1"], count: 1}
          calls: []
          violation: null
          keys: [[[0, !bytes 'shop:wait'], "1"]]
          expired_keys: []
          ports: *20
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: &44 {order: [A, B], pauses: [*13], swaps_workers: false}
            fault: null
            steps: &45
            - *27
            - *28
            - {slot: B, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *29
            - *30
            - *31
            events: &46 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Ended: B}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}]
            trace: &47
            - *32
            - &52 [&64 {id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - &55 [{id: *13, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&69 {id: *33, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            - [&56 {id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            - [{id: *34, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: &48 [*35, {slot: B, request: POST /penalty_after_refusal, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<!doctype html>\n<html lang=en>\n<title>409 Conflict</title>\n<h1>Conflict</h1>\n<p>A conflict happened while processing the request. The resource might have been modified while the request was being processed.</p>\n"}]
            endings: &49 {A: *16, B: {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
            logs: {}
            state:
              clock: {start: 1798831576.7797158, length: 0.23793315887451172}
              changes:
              - *17
              - *18
              - {table: *19, row: ["5", "1"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *20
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
        serial: *36
        order_varies: false
        entries:
        - Reference:
            plan: *37
            fault: null
            steps: *38
            events: *39
            trace: *40
            reached: 0
            exchanges: *41
            endings: *42
            logs: {}
            state:
              clock: {start: 1798831581.3142176, length: 0.3772292137145996}
              changes:
              - *17
              - *18
              - {table: *19, row: ["16", "1"], count: 1}
              calls: []
              violation: null
              keys: [[[0, !bytes 'shop:wait'], "1"]]
              expired_keys: []
              ports: *20
              delay_queues: []
              has_unread_keys: false
      evidence:
        study:
          holder: A
          keys: [[0, !bytes 'shop:wait']]
          are_known: false
          denied: [0]
          runs:
          - trial: {plan: *21, conditions: &43 {keys: [[0, !bytes 'shop:wait']], expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *21
                fault: null
                steps: *22
                events: *23
                trace: *24
                reached: 0
                exchanges: *25
                endings: *26
                logs: {}
                state:
                  clock: {start: 1798831578.2226117, length: 0.39942479133605957}
                  changes:
                  - *17
                  - *18
                  - {table: *19, row: ["10", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: [[[0, !bytes 'shop:wait'], "1"]]
                  expired_keys: []
                  ports: *20
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *43
                  states: [[[Absent], [{Expiring: 29992}]], [[{Expiring: 29925}], [{Expiring: 29916}]], [[{Expiring: 29908}], [{Expiring: 29902}]], [[{Expiring: 29896}], [{Expiring: 29877}]], [[{Expiring: 29872}], [Absent]], [[Absent], [{Expiring: 29993}]], [[{Expiring: 29940}], [{Expiring: 29928}]], [[{Expiring: 29911}], [{Expiring: 29911}]]]
            has_references: false
          - trial: {plan: *44, conditions: *43, is_replay: false}
            run:
              Ok:
                plan: *44
                fault: null
                steps: *45
                events: *46
                trace: *47
                reached: 1
                exchanges: *48
                endings: *49
                logs: {}
                state:
                  clock: {start: 1798831578.6658807, length: 0.25699400901794434}
                  changes:
                  - *17
                  - *18
                  - {table: *19, row: ["11", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *20
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *43
                  states: [[[Absent], [{Expiring: 29998}]], [[{Expiring: 29889}], [{Expiring: 29888}]], [[{Expiring: 29877}], [{Expiring: 29861}]], [[{Expiring: 29859}], [{Expiring: 29856}]], [[{Expiring: 29844}], [{Expiring: 29842}]], [[{Expiring: 29824}], [Absent]]]
            has_references: false
          - trial: {plan: *44, conditions: &59 {keys: [[0, !bytes 'shop:wait']], expiring: [0], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *44
                fault: null
                steps:
                - *27
                - {slot: A, statement: *3, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *50
                - {slot: B, statement: *3, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *6, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *51
                - {slot: B, statement: *7, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *30
                events: [{Answered: 0}, {Paused: 1}, {LockExpired: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 1}, {Answered: 7}, {Ended: A}]
                trace:
                - *32
                - *52
                - [&67 {id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 3]
                - [{id: *53, position: 1, pauses_before: 1, is_uncontended: false}, 4]
                - [{id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 5]
                - [{id: *54, position: 1, pauses_before: 1, is_uncontended: false}, 6]
                - *55
                - [*56, 7]
                reached: 1
                exchanges: [*57, *58]
                endings: *42
                logs: {}
                state:
                  clock: {start: 1798831578.957271, length: 0.704169511795044}
                  changes:
                  - *17
                  - *18
                  - {table: *19, row: ["12", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *20
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *59
                  states: [[[Absent], [{Expiring: 29986}]], [[Absent], [{Expiring: 29991}]], [[{Expiring: 29811}], [{Expiring: 29800}]], [[{Expiring: 29774}], [{Expiring: 29767}]], [[{Expiring: 29749}], [{Expiring: 29745}]], [[{Expiring: 29725}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: true
          - trial: {plan: &60 {order: [A, B], pauses: [*34, *10], swaps_workers: false}, conditions: *59, is_replay: false}
            run:
              Ok:
                plan: *60
                fault: null
                steps: *22
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {LockExpired: A}, {Answered: 5}, {Paused: 6}, {Answered: 4}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Ended: B}]
                trace:
                - *32
                - *61
                - *62
                - *63
                - [*64, 5]
                - [&73 {id: *34, position: 0, pauses_before: 2, is_uncontended: false}, 4]
                - [&74 {id: *10, position: 1, pauses_before: 2, is_uncontended: true}, 6]
                - &75 [{id: *11, position: 1, pauses_before: 2, is_uncontended: true}, 7]
                reached: 2
                exchanges: *25
                endings: *26
                logs: {}
                state:
                  clock: {start: 1798831579.6963472, length: 0.5270979404449463}
                  changes:
                  - *17
                  - *18
                  - {table: *19, row: ["13", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *20
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *59
                  states: [[[Absent], [{Expiring: 29986}]], [[{Expiring: 29850}], [{Expiring: 29834}]], [[{Expiring: 29822}], [{Expiring: 29802}]], [[{Expiring: 29791}], [{Expiring: 29787}]], [[Absent], [{Expiring: 30000}]], [[{Expiring: 29921}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &65 {order: [A, B], pauses: [*14], swaps_workers: false}, conditions: *59, is_replay: false}
            run:
              Ok:
                plan: *65
                fault: null
                steps:
                - *27
                - *28
                - *29
                - *30
                - *50
                - *66
                - *31
                - *51
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {LockExpired: A}, {Answered: 4}, {Waited: 5}, {Answered: 3}, {Answered: 5}, {Answered: 6}, {Ended: A}, {Answered: 7}, {Ended: B}]
                trace:
                - *32
                - *61
                - *62
                - [*64, 4]
                - [*67, 5]
                - [*56, 3]
                - &70 [{id: *34, position: 0, pauses_before: 1, is_uncontended: false}, 6]
                - &71 [{id: *11, position: 1, pauses_before: 1, is_uncontended: true}, 7]
                reached: 1
                exchanges: *25
                endings: *26
                logs: {}
                state:
                  clock: {start: 1798831580.2585273, length: 0.4793567657470703}
                  changes:
                  - *17
                  - *18
                  - {table: *19, row: ["14", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *20
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *59
                  states: [[[Absent], [{Expiring: 29995}]], [[{Expiring: 29904}], [{Expiring: 29883}]], [[{Expiring: 29871}], [{Expiring: 29860}]], [[Absent], [{Expiring: 29987}]], [[{Expiring: 29951}], [{Expiring: 29940}]], [[{Expiring: 29925}], [{Expiring: 29917}]], [[{Expiring: 29908}], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &68 {order: [A, B], pauses: [*33], swaps_workers: false}, conditions: *59, is_replay: false}
            run:
              Ok:
                plan: *68
                fault: null
                steps: &77
                - *27
                - *28
                - *29
                - *50
                - *66
                - *30
                - *31
                - *51
                events: &78 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {LockExpired: A}, {Answered: 3}, {Waited: 4}, {Answered: 2}, {Answered: 5}, {Answered: 4}, {Answered: 6}, {Ended: A}, {Answered: 7}, {Ended: B}]
                trace: &79
                - *32
                - *61
                - [*64, 3]
                - [*67, 4]
                - [*69, 2]
                - [*56, 5]
                - *70
                - *71
                reached: 1
                exchanges: *25
                endings: *26
                logs: {}
                state:
                  clock: {start: 1798831580.762805, length: 0.4301795959472656}
                  changes:
                  - *17
                  - *18
                  - {table: *19, row: ["15", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *20
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *59
                  states: [[[Absent], [{Expiring: 29997}]], [[{Expiring: 29959}], [{Expiring: 29951}]], [[Absent], [{Expiring: 29991}]], [[{Expiring: 29960}], [{Expiring: 29940}]], [[{Expiring: 29912}], [{Expiring: 29886}]], [[{Expiring: 29861}], [{Expiring: 29859}]], [[{Expiring: 29846}], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &72 {order: [A, B], pauses: [*13, *10], swaps_workers: false}, conditions: *59, is_replay: false}
            run:
              Ok:
                plan: *72
                fault: null
                steps:
                - *27
                - *28
                - *50
                - *66
                - *29
                - *30
                - *31
                - *51
                events: [{Answered: 0}, {Paused: 1}, {LockExpired: A}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}, {Answered: 3}, {Answered: 7}, {Ended: B}]
                trace:
                - *32
                - *52
                - [{id: *13, position: 0, pauses_before: 2, is_uncontended: false}, 1]
                - [{id: *33, position: 0, pauses_before: 2, is_uncontended: false}, 4]
                - [{id: *14, position: 0, pauses_before: 2, is_uncontended: false}, 5]
                - [*73, 6]
                - [*74, 3]
                - *75
                reached: 2
                exchanges: *25
                endings: *26
                logs: {}
                state:
                  clock: {start: 1798831581.7862954, length: 0.5189507007598877}
                  changes:
                  - *17
                  - *18
                  - {table: *19, row: ["17", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *20
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *59
                  states: [[[Absent], [{Expiring: 30000}]], [[Absent], [{Expiring: 29999}]], [[{Expiring: 29930}], [{Expiring: 29921}]], [[{Expiring: 29911}], [{Expiring: 29907}]], [[{Expiring: 29889}], [{Expiring: 29886}]], [[{Expiring: 29880}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &76 {order: [A, B], pauses: [*33, *53], swaps_workers: false}, conditions: *59, is_replay: false}
            run:
              Ok:
                plan: *76
                fault: null
                steps: *77
                events: *78
                trace: *79
                reached: 1
                exchanges: *25
                endings: *26
                logs: {}
                state:
                  clock: {start: 1798831582.3704524, length: 0.47126126289367676}
                  changes:
                  - *17
                  - *18
                  - {table: *19, row: ["18", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *20
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *59
                  states: [[[Absent], [{Expiring: 30000}]], [[{Expiring: 29943}], [{Expiring: 29936}]], [[Absent], [{Expiring: 29999}]], [[{Expiring: 29923}], [{Expiring: 29911}]], [[{Expiring: 29886}], [{Expiring: 29878}]], [[{Expiring: 29862}], [{Expiring: 29857}]], [[{Expiring: 29832}], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: *44, conditions: &80 {keys: [[0, !bytes 'shop:wait']], expiring: [], is_real_time: false, denial: {key: 0, failure: Timeout}}, is_replay: false}
            run:
              Ok:
                plan: *44
                fault: null
                steps: *45
                events: *46
                trace: *47
                reached: 1
                exchanges: *48
                endings: *49
                logs: {}
                state:
                  clock: {start: 1798831582.9685128, length: 0.21911358833312988}
                  changes:
                  - *17
                  - *18
                  - {table: *19, row: ["19", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *20
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *80
                  states: [[[Absent], [{Expiring: 30000}]], [[{Expiring: 29892}], [{Expiring: 29890}]], [[{Expiring: 29879}], [{Expiring: 29870}]], [[{Expiring: 29869}], [{Expiring: 29867}]], [[{Expiring: 29866}], [{Expiring: 29864}]], [[{Expiring: 29853}], [Absent]]]
            has_references: false
          - trial: {plan: *44, conditions: &81 {keys: [[0, !bytes 'shop:wait']], expiring: [], is_real_time: false, denial: {key: 0, failure: Error}}, is_replay: false}
            run:
              Ok:
                plan: *44
                fault: null
                steps:
                - *27
                - *28
                - {slot: B, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Error: {message: locklab_source_probe, conflict: null}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: Reject, overlaps_job: false, follows_response: false}
                - *29
                - *30
                - *31
                events: *46
                trace: *47
                reached: 1
                exchanges: &82
                - *35
                - slot: B
                  request: POST /penalty_after_refusal
                  status: 500
                  location: null
                  is_dropped: false
                  is_graphql: false
                  sets_cookie: false
                  body: !bytes "<!doctype html>\n<html lang=en>\n<title>500 Internal Server Error</title>\n<h1>Internal Server Error</h1>\n<p>The server encountered an internal error and was unable to complete your request. Either the server is overloaded or there is an error in the application.</p>\n"
                endings: &83 {A: *16, B: {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 500\n"}}
                logs:
                  B: "[2027-01-01 19:26:23,415] ERROR in app: Exception on /penalty_after_refusal [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 312, in penalty_after_refusal\n    require(store.set(\"shop:wait\", 1, nx=True, ex=30))\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/utils.py\", line 523, in wrapper\n    return func(*args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 4457, in set\n    return self.execute_command(\"SET\", *pieces, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 867, in execute_command\n    return self._execute_command(*args, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 889, in _execute_command\n    result = conn.retry.call_with_retry(\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 890, in <lambda>\n    lambda: self._send_command_parse_response(\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 819, in _send_command_parse_response\n    return self.parse_response(conn, command_name, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 935, in parse_response\n    response = connection.read_response()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/connection.py\", line 1437, in read_response\n    raise response\nredis.exceptions.ResponseError: REJECTED locklab_source_probe\n127.0.0.1 - - [01/Jan/2027 19:26:23] \"\e[35m\e[1mPOST /penalty_after_refusal HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831583.2340865, length: 0.41466665267944336}
                  changes:
                  - *17
                  - *18
                  - {table: *19, row: ["20", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *20
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *81
                  states: [[[Absent], [{Expiring: 29998}]], [[{Expiring: 29873}], [{Expiring: 29872}]], [[{Expiring: 29840}], [{Expiring: 29826}]], [[{Expiring: 29823}], [{Expiring: 29818}]], [[{Expiring: 29814}], [{Expiring: 29813}]], [[{Expiring: 29806}], [Absent]]]
            has_references: false
          - trial: {plan: *44, conditions: &84 {keys: [[0, !bytes 'shop:wait']], expiring: [], is_real_time: false, denial: {key: 0, failure: Disconnect}}, is_replay: false}
            run:
              Ok:
                plan: *44
                fault: null
                steps:
                - *27
                - *28
                - {slot: B, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - *29
                - *30
                - *31
                events: *46
                trace: *47
                reached: 1
                exchanges: *82
                endings: *83
                logs:
                  B: "[2027-01-01 19:26:24,096] ERROR in app: Exception on /penalty_after_refusal [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 312, in penalty_after_refusal\n    require(store.set(\"shop:wait\", 1, nx=True, ex=30))\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/utils.py\", line 523, in wrapper\n    return func(*args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 4457, in set\n    return self.execute_command(\"SET\", *pieces, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 867, in execute_command\n    return self._execute_command(*args, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 889, in _execute_command\n    result = conn.retry.call_with_retry(\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 132, in call_with_retry\n    raise error\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 890, in <lambda>\n    lambda: self._send_command_parse_response(\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 819, in _send_command_parse_response\n    return self.parse_response(conn, command_name, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 935, in parse_response\n    response = connection.read_response()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/connection.py\", line 1407, in read_response\n    response = self._parser.read_response(\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/hiredis.py\", line 238, in read_response\n    self.read_from_socket(timeout=timeout)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/hiredis.py\", line 194, in read_from_socket\n    raise ConnectionError(SERVER_CLOSED_CONNECTION_ERROR)\nredis.exceptions.ConnectionError: Connection closed by server.\n127.0.0.1 - - [01/Jan/2027 19:26:24] \"\e[35m\e[1mPOST /penalty_after_refusal HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831583.7465587, length: 0.6330280303955078}
                  changes:
                  - *17
                  - *18
                  - {table: *19, row: ["21", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *20
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *84
                  states: [[[Absent], [{Expiring: 29993}]], [[{Expiring: 29791}], [{Expiring: 29788}]], [[{Expiring: 29755}], [{Expiring: 29724}]], [[{Expiring: 29722}], [{Expiring: 29719}]], [[{Expiring: 29715}], [{Expiring: 29708}]], [[{Expiring: 29699}], [Absent]]]
            has_references: false
        sources:
          "0":
            was_tried: true
            traces: [[*12, &85 [{file: shop.py, line: 312, function: penalty_after_refusal, is_package: false}]], [*9, *85]]
            naming_table: []
          "3": {was_tried: true, traces: [[*34, [{file: shop.py, line: 315, function: penalty_after_refusal, is_package: false}]]], naming_table: []}
        failure: null
  unchecked: []
  independent: []
  aborted: null
