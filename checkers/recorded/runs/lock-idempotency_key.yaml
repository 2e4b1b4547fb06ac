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
      serial: &33
      - plan: &16 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps: &17
        - &23 {slot: A, statement: &2 {Redis: {name: SET, text: 'SET request:first pending NX EX 86400', arguments: [!bytes 'request:first', !bytes 'pending', [78, 88], [69, 88], !bytes "86400"], keys: [[SET, !bytes 'request:first']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &24 {slot: A, statement: &5 {Sql: [[UPDATE items SET stock = stock - 1 WHERE id = $1 AND stock > 0, ["2"]]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &26 {slot: A, statement: &6 {Sql: [[INSERT INTO orders (item) VALUES ($1), ["2"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &27 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &28 {slot: A, statement: &7 {Redis: {name: SET, text: 'SET request:first done EX 86400', arguments: [!bytes 'request:first', !bytes 'done', [69, 88], !bytes "86400"], keys: [[SET, !bytes 'request:first']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &25 {slot: B, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
        events: &18 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 5}, {Ended: B}]
        trace: &19
        - &29 [{id: &9 {actor: A, label: 435565583, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: &22 {actor: A, label: 1729283829, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &30 {actor: A, label: 2716631783, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &31 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &32 {actor: A, label: 435565583, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: &8 {actor: B, label: 435565583, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &20 [{slot: A, request: POST /idempotency_key, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold'}, {slot: B, request: POST /idempotency_key, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<!doctype html>\n<html lang=en>\n<title>409 Conflict</title>\n<h1>Conflict</h1>\n<p>A conflict happened while processing the request. The resource might have been modified while the request was being processed.</p>\n"}]
        endings: &21 {A: &11 {has_succeeded: true, exit: {Code: 0}, stdout: sold, stderr: ""}, B: &10 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
        logs: {}
        state:
          clock: {start: 1798793339.3934848, length: 0.47655391693115234}
          changes:
          - &12
            table: &3 {name: items, columns: [&4 {name: id, is_key: true, data_type: "", is_generated: false}, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: fence, is_key: false, data_type: "", is_generated: false}], quoted: public.items, is_view: false}
            row: ["2", "4", "0"]
            count: 1
          - &13
            table: *3
            row: ["2", "5", "0"]
            count: -1
          - {table: &14 {name: orders, columns: [*4, {name: item, is_key: false, data_type: "", is_generated: false}], quoted: public.orders, is_view: false}, row: ["2", "2"], count: 1}
          calls: []
          violation: null
          keys: [[[0, !bytes 'request:first'], done]]
          expired_keys: []
          ports: &15 [13931, 16341, 17023, 26702, 33179, 34933, 35467, 36351, 37531, 37655, 37739, 37833, 39775, 40717, 41049, 41575, 42073, 42651, 42693, 43979, 44073, 46611]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *5, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *7, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 5}, {Ended: A}]
        trace:
        - [{id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: {actor: B, label: 1729283829, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: {actor: B, label: 2716631783, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: {actor: B, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: {actor: B, label: 435565583, occurrence: 1}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: *9, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: [{slot: B, request: POST /idempotency_key, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold'}, {slot: A, request: POST /idempotency_key, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<!doctype html>\n<html lang=en>\n<title>409 Conflict</title>\n<h1>Conflict</h1>\n<p>A conflict happened while processing the request. The resource might have been modified while the request was being processed.</p>\n"}]
        endings: {A: *10, B: *11}
        logs: {}
        state:
          clock: {start: 1798793339.9370556, length: 0.29668307304382324}
          changes:
          - *12
          - *13
          - {table: *14, row: ["3", "2"], count: 1}
          calls: []
          violation: null
          keys: [[[0, !bytes 'request:first'], done]]
          expired_keys: []
          ports: *15
          delay_queues: []
          has_unread_keys: false
      - plan: *16
        fault: null
        steps: *17
        events: *18
        trace: *19
        reached: 0
        exchanges: *20
        endings: *21
        logs: {}
        state:
          clock: {start: 1798793340.308899, length: 0.5343506336212158}
          changes:
          - *12
          - *13
          - {table: *14, row: ["4", "2"], count: 1}
          calls: []
          violation: null
          keys: [[[0, !bytes 'request:first'], done]]
          expired_keys: []
          ports: *15
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*22], swaps_workers: false}
            fault: null
            steps:
            - *23
            - *24
            - *25
            - *26
            - *27
            - *28
            events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Ended: B}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}]
            trace:
            - *29
            - [{id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *22, position: 0, pauses_before: 1, is_uncontended: true}, 1]
            - [{id: *30, position: 0, pauses_before: 1, is_uncontended: true}, 3]
            - [{id: *31, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            - [{id: *32, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: *20
            endings: *21
            logs: {}
            state:
              clock: {start: 1798793340.9316332, length: 0.38297009468078613}
              changes:
              - *12
              - *13
              - {table: *14, row: ["5", "2"], count: 1}
              calls: []
              violation: null
              keys: [[[0, !bytes 'request:first'], done]]
              expired_keys: []
              ports: *15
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
        serial: *33
        order_varies: false
        entries: []
      evidence:
        study:
          holder: A
          keys: [[0, !bytes 'request:first']]
          are_known: false
          runs:
          - trial: {plan: *16, conditions: &34 {keys: [[0, !bytes 'request:first']], expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *16
                fault: null
                steps: *17
                events: *18
                trace: *19
                reached: 0
                exchanges: *20
                endings: *21
                logs: {}
                state:
                  clock: {start: 1798793343.2401903, length: 0.4600353240966797}
                  changes:
                  - *12
                  - *13
                  - {table: *14, row: ["10", "2"], count: 1}
                  calls: []
                  violation: null
                  keys: [[[0, !bytes 'request:first'], done]]
                  expired_keys: []
                  ports: *15
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *34
                  states: [[[Absent], [{Expiring: 86399996}]], [[{Expiring: 86399921}], [{Expiring: 86399906}]], [[{Expiring: 86399886}], [{Expiring: 86399875}]], [[{Expiring: 86399856}], [{Expiring: 86399848}]], [[{Expiring: 86399832}], [{Expiring: 86399987}]], [[{Expiring: 86399894}], [{Expiring: 86399891}]]]
            has_references: false
        sources: {}
        failure: null
  unchecked: []
  independent: []
  aborted: null
