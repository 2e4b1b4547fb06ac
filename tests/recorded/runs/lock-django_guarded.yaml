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
        - &80 [{id: &15 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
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
          clock: {start: 1798793178.4294708, length: 0.26993775367736816}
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
          ports: &22 [12030, 20785, 20984, 25604, 33435, 34207, 34659, 34759, 36501, 36553, 36801, 37313, 39869, 39913, 41635, 41885, 43613, 44489, 44533, 44553, 45237, 45923]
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
          clock: {start: 1798793178.7324727, length: 0.2852628231048584}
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
          clock: {start: 1798793179.0384455, length: 0.38825440406799316}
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
            - &54 [&66 {id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - &56 [{id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [&70 {id: *35, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            - [&57 {id: *15, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            - [&58 {id: *16, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: &49 [*36, {slot: B, request: POST /django_guarded, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<!doctype html>\n<html lang=en>\n<title>409 Conflict</title>\n<h1>Conflict</h1>\n<p>A conflict happened while processing the request. The resource might have been modified while the request was being processed.</p>\n"}]
            endings: &50 {A: *18, B: {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
            logs: {}
            state:
              clock: {start: 1798793179.5275426, length: 0.34366726875305176}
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
              clock: {start: 1798793186.8623614, length: 0.9586970806121826}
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
      evidence:
        study:
          holder: A
          keys: [[0, !bytes ":1:shop:item"]]
          are_known: false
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
                  clock: {start: 1798793182.6921415, length: 0.6799890995025635}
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
                  states: [[[Absent], [{Expiring: 2998}]], [[{Expiring: 9922}], [{Expiring: 9896}]], [[{Expiring: 9890}], [{Expiring: 9877}]], [[{Expiring: 9875}], [{Expiring: 9872}]], [[{Expiring: 9860}], [Absent]], [[Absent], [{Expiring: 2995}]], [[{Expiring: 9933}], [{Expiring: 9917}]], [[{Expiring: 9906}], [{Expiring: 9890}]], [[{Expiring: 9862}], [Absent]]]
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
                  clock: {start: 1798793183.425887, length: 0.4150242805480957}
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
                  states: [[[Absent], [{Expiring: 2989}]], [[{Expiring: 9831}], [{Expiring: 9817}]], [[{Expiring: 9779}], [{Expiring: 9763}]], [[{Expiring: 9760}], [{Expiring: 9752}]], [[{Expiring: 9745}], [{Expiring: 9743}]], [[{Expiring: 9723}], [Absent]]]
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
                - [&67 {id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 3]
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
                  clock: {start: 1798793183.8790383, length: 0.7439773082733154}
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
                  states: [[[Absent], [{Expiring: 2999}]], [[Absent], [{Expiring: 2996}]], [[{Expiring: 9907}], [{Expiring: 9897}]], [[{Expiring: 9894}], [{Expiring: 9887}]], [[{Expiring: 9877}], [{Expiring: 9875}]], [[{Expiring: 9868}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: true
          - trial: {plan: &62 {order: [A, B], pauses: [*15], swaps_workers: false}, conditions: *61, is_replay: false}
            run:
              Ok:
                plan: *62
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
                - &69 {slot: B, statement: *4, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {LockExpired: A}, {Answered: 4}, {Waited: 5}, {Answered: 3}, {Answered: 5}, {Answered: 6}, {Ended: A}, {Answered: 7}, {Answered: 8}, {Ended: B}]
                trace:
                - *34
                - *64
                - *65
                - [*66, 4]
                - [*67, 5]
                - [*57, 3]
                - &71 [{id: *16, position: 0, pauses_before: 1, is_uncontended: false}, 6]
                - &72 [{id: *11, position: 1, pauses_before: 1, is_uncontended: true}, 7]
                - &73 [{id: *12, position: 1, pauses_before: 1, is_uncontended: true}, 8]
                reached: 1
                exchanges: *27
                endings: *28
                logs: {}
                state:
                  clock: {start: 1798793184.673708, length: 1.0949935913085938}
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
                  states: [[[Absent], [{Expiring: 2993}]], [[{Expiring: 9932}], [{Expiring: 9908}]], [[{Expiring: 9903}], [{Expiring: 9895}]], [[Absent], [{Expiring: 2993}]], [[{Expiring: 9874}], [{Expiring: 9856}]], [[{Expiring: 9805}], [{Expiring: 9787}]], [[{Expiring: 9752}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &68 {order: [A, B], pauses: [*35], swaps_workers: false}, conditions: *61, is_replay: false}
            run:
              Ok:
                plan: *68
                fault: null
                steps: &76
                - *29
                - *30
                - *31
                - *51
                - *63
                - *32
                - *33
                - *52
                - *69
                events: &77 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {LockExpired: A}, {Answered: 3}, {Waited: 4}, {Answered: 2}, {Answered: 5}, {Answered: 4}, {Answered: 6}, {Ended: A}, {Answered: 7}, {Answered: 8}, {Ended: B}]
                trace: &78
                - *34
                - *64
                - [*66, 3]
                - [*67, 4]
                - [*70, 2]
                - [*57, 5]
                - *71
                - *72
                - *73
                reached: 1
                exchanges: *27
                endings: *28
                logs: {}
                state:
                  clock: {start: 1798793185.8935468, length: 0.8485138416290283}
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
                  states: [[[Absent], [{Expiring: 2993}]], [[{Expiring: 9933}], [{Expiring: 9915}]], [[Absent], [{Expiring: 2978}]], [[{Expiring: 9909}], [{Expiring: 9902}]], [[{Expiring: 9881}], [{Expiring: 9852}]], [[{Expiring: 9840}], [{Expiring: 9832}]], [[{Expiring: 9816}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &74 {order: [A, B], pauses: [*14, *10], swaps_workers: false}, conditions: *61, is_replay: false}
            run:
              Ok:
                plan: *74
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
                - [&81 {id: *16, position: 0, pauses_before: 2, is_uncontended: false}, 6]
                - [&82 {id: *10, position: 1, pauses_before: 2, is_uncontended: true}, 3]
                - &83 [{id: *11, position: 1, pauses_before: 2, is_uncontended: true}, 7]
                - &84 [{id: *12, position: 1, pauses_before: 2, is_uncontended: true}, 8]
                reached: 2
                exchanges: *27
                endings: *28
                logs: {}
                state:
                  clock: {start: 1798793188.0644314, length: 1.098738193511963}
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
                lock_watch:
                  conditions: *61
                  states: [[[Absent], [{Expiring: 2998}]], [[Absent], [{Expiring: 2996}]], [[{Expiring: 9898}], [{Expiring: 9864}]], [[{Expiring: 9862}], [{Expiring: 9859}]], [[{Expiring: 9843}], [{Expiring: 9841}]], [[{Expiring: 9810}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &75 {order: [A, B], pauses: [*35, *55], swaps_workers: false}, conditions: *61, is_replay: false}
            run:
              Ok:
                plan: *75
                fault: null
                steps: *76
                events: *77
                trace: *78
                reached: 1
                exchanges: *27
                endings: *28
                logs: {}
                state:
                  clock: {start: 1798793189.263993, length: 0.8570632934570312}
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
                  states: [[[Absent], [{Expiring: 2986}]], [[{Expiring: 9919}], [{Expiring: 9892}]], [[Absent], [{Expiring: 2993}]], [[{Expiring: 9920}], [{Expiring: 9903}]], [[{Expiring: 9860}], [{Expiring: 9836}]], [[{Expiring: 9808}], [{Expiring: 9791}]], [[{Expiring: 9765}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &79 {order: [A, B], pauses: [*16, *10], swaps_workers: false}, conditions: *61, is_replay: false}
            run:
              Ok:
                plan: *79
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
                - *69
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {LockExpired: A}, {Answered: 5}, {Paused: 6}, {Answered: 4}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Ended: B}]
                trace:
                - *34
                - *64
                - *65
                - *80
                - [*66, 5]
                - [*81, 4]
                - [*82, 6]
                - *83
                - *84
                reached: 2
                exchanges: *27
                endings: *28
                logs: {}
                state:
                  clock: {start: 1798793190.283631, length: 1.2963073253631592}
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
                  states: [[[Absent], [{Expiring: 2999}]], [[{Expiring: 9892}], [{Expiring: 9857}]], [[{Expiring: 9852}], [{Expiring: 9837}]], [[{Expiring: 9816}], [{Expiring: 9788}]], [[Absent], [{Expiring: 2976}]], [[{Expiring: 9800}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
        sources:
          "0": {was_tried: true, traces: [[*13, [{file: shop.py, line: 108, function: django_lock, is_package: false}, &85 {file: shop.py, line: 155, function: view, is_package: false}]]], naming_table: []}
          "7": {was_tried: true, traces: [[*16, [{file: shop.py, line: 112, function: django_lock, is_package: false}, *85]]], naming_table: []}
        failure: null
  unchecked: []
  independent: []
  aborted: null
