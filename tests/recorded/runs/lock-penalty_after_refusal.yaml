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
        - &61 {slot: B, statement: *3, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: &8 {Written: {matched: 0, changed: 0}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &51 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: &23 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}]
        trace: &24
        - &32 [{id: &12 {actor: A, label: 3391476169, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &62 [{id: &13 {actor: A, label: 1729283829, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &63 [{id: &33 {actor: A, label: 2716631783, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &76 [{id: &14 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &34 {actor: A, label: 1002225576, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: &9 {actor: B, label: 3391476169, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        - [{id: &10 {actor: B, label: 1729283829, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: &11 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        reached: 0
        exchanges: &25 [&35 {slot: A, request: POST /penalty_after_refusal, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold'}, {slot: B, request: POST /penalty_after_refusal, status: 410, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold out'}]
        endings: &26 {A: &16 {has_succeeded: true, exit: {Code: 0}, stdout: sold, stderr: ""}, B: &15 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 410\n"}}
        logs: {}
        state:
          clock: {start: 1798793457.8726828, length: 0.47950053215026855}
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
          ports: &20 [16577, 18053, 24194, 28167, 34037, 34243, 34313, 35209, 36413, 37527, 37749, 38207, 38645, 39555, 39567, 41577, 43593, 43659, 43757, 44541, 44773, 45579]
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
          clock: {start: 1798793458.4541807, length: 0.45156216621398926}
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
          clock: {start: 1798793458.9905808, length: 0.6574192047119141}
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
            - [&67 {id: *33, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            - [&56 {id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            - [{id: *34, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: &48 [*35, {slot: B, request: POST /penalty_after_refusal, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<!doctype html>\n<html lang=en>\n<title>409 Conflict</title>\n<h1>Conflict</h1>\n<p>A conflict happened while processing the request. The resource might have been modified while the request was being processed.</p>\n"}]
            endings: &49 {A: *16, B: {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
            logs: {}
            state:
              clock: {start: 1798793459.7392, length: 0.470003604888916}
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
              clock: {start: 1798793466.4644957, length: 1.0003232955932617}
              changes:
              - *17
              - *18
              - {table: *19, row: ["15", "1"], count: 1}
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
                  clock: {start: 1798793462.4159114, length: 0.5879685878753662}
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
                  states: [[[Absent], [{Expiring: 29994}]], [[{Expiring: 29921}], [{Expiring: 29896}]], [[{Expiring: 29882}], [{Expiring: 29852}]], [[{Expiring: 29839}], [{Expiring: 29820}]], [[{Expiring: 29800}], [Absent]], [[Absent], [{Expiring: 29997}]], [[{Expiring: 29897}], [{Expiring: 29888}]], [[{Expiring: 29882}], [{Expiring: 29880}]]]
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
                  clock: {start: 1798793463.0527337, length: 0.4301297664642334}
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
                  states: [[[Absent], [{Expiring: 29983}]], [[{Expiring: 29830}], [{Expiring: 29817}]], [[{Expiring: 29776}], [{Expiring: 29749}]], [[{Expiring: 29743}], [{Expiring: 29736}]], [[{Expiring: 29728}], [{Expiring: 29720}]], [[{Expiring: 29715}], [Absent]]]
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
                - [&65 {id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 3]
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
                  clock: {start: 1798793463.5241752, length: 0.7691543102264404}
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
                  states: [[[Absent], [{Expiring: 29998}]], [[Absent], [{Expiring: 30000}]], [[{Expiring: 29882}], [{Expiring: 29847}]], [[{Expiring: 29827}], [{Expiring: 29809}]], [[{Expiring: 29803}], [{Expiring: 29801}]], [[{Expiring: 29781}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: true
          - trial: {plan: &60 {order: [A, B], pauses: [*14], swaps_workers: false}, conditions: *59, is_replay: false}
            run:
              Ok:
                plan: *60
                fault: null
                steps:
                - *27
                - *28
                - *29
                - *30
                - *50
                - *61
                - *31
                - *51
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {LockExpired: A}, {Answered: 4}, {Waited: 5}, {Answered: 3}, {Answered: 5}, {Answered: 6}, {Ended: A}, {Answered: 7}, {Ended: B}]
                trace:
                - *32
                - *62
                - *63
                - [*64, 4]
                - [*65, 5]
                - [*56, 3]
                - &68 [{id: *34, position: 0, pauses_before: 1, is_uncontended: false}, 6]
                - &69 [{id: *11, position: 1, pauses_before: 1, is_uncontended: true}, 7]
                reached: 1
                exchanges: *25
                endings: *26
                logs: {}
                state:
                  clock: {start: 1798793464.4090989, length: 0.7870678901672363}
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
                  states: [[[Absent], [{Expiring: 29978}]], [[{Expiring: 29878}], [{Expiring: 29858}]], [[{Expiring: 29846}], [{Expiring: 29834}]], [[Absent], [{Expiring: 29986}]], [[{Expiring: 29893}], [{Expiring: 29880}]], [[{Expiring: 29845}], [{Expiring: 29824}]], [[{Expiring: 29809}], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &66 {order: [A, B], pauses: [*33], swaps_workers: false}, conditions: *59, is_replay: false}
            run:
              Ok:
                plan: *66
                fault: null
                steps: &72
                - *27
                - *28
                - *29
                - *50
                - *61
                - *30
                - *31
                - *51
                events: &73 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {LockExpired: A}, {Answered: 3}, {Waited: 4}, {Answered: 2}, {Answered: 5}, {Answered: 4}, {Answered: 6}, {Ended: A}, {Answered: 7}, {Ended: B}]
                trace: &74
                - *32
                - *62
                - [*64, 3]
                - [*65, 4]
                - [*67, 2]
                - [*56, 5]
                - *68
                - *69
                reached: 1
                exchanges: *25
                endings: *26
                logs: {}
                state:
                  clock: {start: 1798793465.3003204, length: 1.0361886024475098}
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
                  states: [[[Absent], [{Expiring: 29978}]], [[{Expiring: 29881}], [{Expiring: 29857}]], [[Absent], [{Expiring: 29985}]], [[{Expiring: 29884}], [{Expiring: 29865}]], [[{Expiring: 29831}], [{Expiring: 29801}]], [[{Expiring: 29775}], [{Expiring: 29757}]], [[{Expiring: 29738}], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &70 {order: [A, B], pauses: [*13, *10], swaps_workers: false}, conditions: *59, is_replay: false}
            run:
              Ok:
                plan: *70
                fault: null
                steps:
                - *27
                - *28
                - *50
                - *61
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
                - [&77 {id: *34, position: 0, pauses_before: 2, is_uncontended: false}, 6]
                - [&78 {id: *10, position: 1, pauses_before: 2, is_uncontended: true}, 3]
                - &79 [{id: *11, position: 1, pauses_before: 2, is_uncontended: true}, 7]
                reached: 2
                exchanges: *25
                endings: *26
                logs: {}
                state:
                  clock: {start: 1798793467.6916041, length: 0.4998035430908203}
                  changes:
                  - *17
                  - *18
                  - {table: *19, row: ["16", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *20
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *59
                  states: [[[Absent], [{Expiring: 29979}]], [[Absent], [{Expiring: 29994}]], [[{Expiring: 29924}], [{Expiring: 29910}]], [[{Expiring: 29905}], [{Expiring: 29903}]], [[{Expiring: 29899}], [{Expiring: 29898}]], [[{Expiring: 29883}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &71 {order: [A, B], pauses: [*33, *53], swaps_workers: false}, conditions: *59, is_replay: false}
            run:
              Ok:
                plan: *71
                fault: null
                steps: *72
                events: *73
                trace: *74
                reached: 1
                exchanges: *25
                endings: *26
                logs: {}
                state:
                  clock: {start: 1798793468.2556407, length: 0.4345560073852539}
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
                  states: [[[Absent], [{Expiring: 29999}]], [[{Expiring: 29916}], [{Expiring: 29901}]], [[Absent], [{Expiring: 29998}]], [[{Expiring: 29937}], [{Expiring: 29933}]], [[{Expiring: 29912}], [{Expiring: 29904}]], [[{Expiring: 29891}], [{Expiring: 29886}]], [[{Expiring: 29882}], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &75 {order: [A, B], pauses: [*34, *10], swaps_workers: false}, conditions: *59, is_replay: false}
            run:
              Ok:
                plan: *75
                fault: null
                steps: *22
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {LockExpired: A}, {Answered: 5}, {Paused: 6}, {Answered: 4}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Ended: B}]
                trace:
                - *32
                - *62
                - *63
                - *76
                - [*64, 5]
                - [*77, 4]
                - [*78, 6]
                - *79
                reached: 2
                exchanges: *25
                endings: *26
                logs: {}
                state:
                  clock: {start: 1798793468.7494369, length: 0.36276793479919434}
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
                  states: [[[Absent], [{Expiring: 29999}]], [[{Expiring: 29937}], [{Expiring: 29920}]], [[{Expiring: 29916}], [{Expiring: 29908}]], [[{Expiring: 29905}], [{Expiring: 29892}]], [[Absent], [{Expiring: 29995}]], [[{Expiring: 29956}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
        sources:
          "0":
            was_tried: true
            traces: [[*12, &80 [{file: shop.py, line: 312, function: penalty_after_refusal, is_package: false}]], [*9, *80]]
            naming_table: []
          "7": {was_tried: true, traces: [[*34, [{file: shop.py, line: 315, function: penalty_after_refusal, is_package: false}]]], naming_table: []}
        failure: null
  unchecked: []
  independent: []
  aborted: null
