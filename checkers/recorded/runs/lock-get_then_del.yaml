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
      serial: &43
      - plan: &25 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 2cf586ccf2c54356bb9\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "2cf586ccf2c54356bb9b58c65092a83a", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &26 {slot: A, statement: &2 {Sql: [[UPDATE items SET stock = stock - 1 WHERE id = $1 AND stock > 0, ["1"]]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &27 {slot: A, statement: &7 {Sql: [[INSERT INTO orders (item) VALUES ($1), ["1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &28 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: &3 {Redis: {name: GET, text: 'GET shop:item', arguments: [!bytes 'shop:item'], keys: [[GET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "2cf586ccf2c54356bb9\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &29 {slot: A, statement: &4 {Redis: {name: DEL, text: 'DEL shop:item', arguments: [!bytes 'shop:item'], keys: [[DEL, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item a561fa0e46ed49de98f\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'a561fa0e46ed49de98f8426844aa8690', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &30 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: &8 {Written: {matched: 0, changed: 0}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &31 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *3, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "a561fa0e46ed49de98f\u2026"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &32 {slot: B, statement: *4, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &33 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Ended: B}]
        trace: &34
        - &37 [{id: &14 {actor: A, label: 2982580327, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &38 [{id: &15 {actor: A, label: 1729283829, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &39 [{id: &59 {actor: A, label: 2716631783, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &40 [{id: &16 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &41 [{id: &17 {actor: A, label: 833189731, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: &18 {actor: A, label: 206824446, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [{id: &9 {actor: B, label: 2982580327, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: &10 {actor: B, label: 1729283829, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: &11 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - [{id: &12 {actor: B, label: 833189731, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        - [{id: &13 {actor: B, label: 206824446, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 10]
        reached: 0
        exchanges: &35 [&42 {slot: A, request: POST /get_then_del, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold'}, {slot: B, request: POST /get_then_del, status: 410, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold out'}]
        endings: &36 {A: &20 {has_succeeded: true, exit: {Code: 0}, stdout: sold, stderr: ""}, B: &19 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 410\n"}}
        logs: {}
        state:
          clock: {start: 1798831367.488397, length: 0.6588184833526611}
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
          ports: &24 [15493, 19047, 25049, 29202, 34207, 34627, 34723, 36085, 36539, 37659, 37997, 39503, 39691, 40723, 42571, 43039, 43105, 43203, 45615, 45757, 46031, 46601]
          delay_queues: []
          has_unread_keys: false
      - plan: &44 {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item b9fb2e5394e14495a99\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'b9fb2e5394e14495a99107864cb761d2', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &45 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &46 {slot: B, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &47 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "b9fb2e5394e14495a99\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &48 {slot: B, statement: *4, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 0e82c95dca554113b90\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "0e82c95dca554113b90c6aff84cee91d", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &49 {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *8, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &50 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *3, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0e82c95dca554113b90\u2026"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &51 {slot: A, statement: *4, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &52 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Ended: A}]
        trace: &53
        - [{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &64 {actor: B, label: 2716631783, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [{id: *14, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: *15, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: *16, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - [{id: *17, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        - [{id: *18, position: 1, pauses_before: 0, is_uncontended: true}, 10]
        reached: 0
        exchanges: &54 [&69 {slot: B, request: POST /get_then_del, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold'}, &68 {slot: A, request: POST /get_then_del, status: 410, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold out'}]
        endings: &55 {A: *19, B: *20}
        logs: {}
        state:
          clock: {start: 1798831368.2053695, length: 1.0084810256958008}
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
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 06b7630f2aa74b55939\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "06b7630f2aa74b55939d73e06d596304", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *26
        - *27
        - *28
        - {slot: A, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "06b7630f2aa74b55939\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *29
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 10aa1e71d594493f899\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "10aa1e71d594493f899762e48af94e3e", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *30
        - *31
        - {slot: B, statement: *3, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "10aa1e71d594493f899\u2026"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *32
        events: *33
        trace: *34
        reached: 0
        exchanges: *35
        endings: *36
        logs: {}
        state:
          clock: {start: 1798831369.361574, length: 0.9027752876281738}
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
            plan: {order: [A, B], pauses: [*18], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item a1f4688d6d06476e990\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'a1f4688d6d06476e990a17c584b147a9', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *26
            - *27
            - *28
            - {slot: A, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "a1f4688d6d06476e990\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *29
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 854d032d1b4345808c5\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "854d032d1b4345808c5ec1b4c9ed7dee", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 6}, {Ended: B}, {Answered: 5}, {Ended: A}]
            trace:
            - *37
            - *38
            - *39
            - *40
            - *41
            - &72 [&58 {id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [&60 {id: *18, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: &61 [*42, {slot: B, request: POST /get_then_del, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<!doctype html>\n<html lang=en>\n<title>409 Conflict</title>\n<h1>Conflict</h1>\n<p>A conflict happened while processing the request. The resource might have been modified while the request was being processed.</p>\n"}]
            endings: &62 {A: *20, B: {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
            logs: {}
            state:
              clock: {start: 1798831370.4325805, length: 0.6315364837646484}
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
        serial: *43
        order_varies: false
        entries:
        - Reference:
            plan: *44
            fault: null
            steps:
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item c0a6d82216a4411cbe2\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'c0a6d82216a4411cbe28a76c2602d948', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *45
            - *46
            - *47
            - {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "c0a6d82216a4411cbe2\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *48
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item f2167314245744b0823\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'f2167314245744b0823a4b110bac15df', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *49
            - *50
            - {slot: A, statement: *3, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "f2167314245744b0823\u2026"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *51
            events: *52
            trace: *53
            reached: 0
            exchanges: *54
            endings: *55
            logs: {}
            state:
              clock: {start: 1798831380.500263, length: 0.6885068416595459}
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
          keys: [[0, !bytes 'shop:item']]
          are_known: false
          denied: [0]
          runs:
          - trial: {plan: *25, conditions: &56 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *25
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 47376a56f2ff492eba0\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "47376a56f2ff492eba01fa08b4487fe6", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *26
                - *27
                - *28
                - {slot: A, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "47376a56f2ff492eba0\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *29
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item caf295beaf1247c58b5\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'caf295beaf1247c58b5230aac459fa9c', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *30
                - *31
                - {slot: B, statement: *3, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "caf295beaf1247c58b5\u2026"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *32
                events: *33
                trace: *34
                reached: 0
                exchanges: *35
                endings: *36
                logs: {}
                state:
                  clock: {start: 1798831373.884593, length: 0.9137823581695557}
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
                  conditions: *56
                  states: [[[Absent], [{Expiring: 2986}]], [[{Expiring: 9852}], [{Expiring: 9844}]], [[{Expiring: 9812}], [{Expiring: 9789}]], [[{Expiring: 9780}], [{Expiring: 9779}]], [[{Expiring: 9771}], [{Expiring: 9765}]], [[{Expiring: 9742}], [Absent]], [[Absent], [{Expiring: 2998}]], [[{Expiring: 9827}], [{Expiring: 9799}]], [[{Expiring: 9794}], [{Expiring: 9792}]], [[{Expiring: 9766}], [{Expiring: 9756}]], [[{Expiring: 9737}], [Absent]]]
            has_references: false
          - trial: {plan: &57 {order: [A, B], pauses: [*15], swaps_workers: false}, conditions: *56, is_replay: false}
            run:
              Ok:
                plan: *57
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 80076b069c904dd98a6\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "80076b069c904dd98a63e5f5de153a8d", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *26
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 99009fd085944fddb6b\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "99009fd085944fddb6bc67741ee1e181", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *27
                - *28
                - {slot: A, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "80076b069c904dd98a6\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *29
                events: &88 [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Ended: B}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}]
                trace: &89
                - *37
                - &63 [*58, 2]
                - &65 [{id: *15, position: 0, pauses_before: 1, is_uncontended: true}, 1]
                - [&76 {id: *59, position: 0, pauses_before: 1, is_uncontended: true}, 3]
                - [&66 {id: *16, position: 0, pauses_before: 1, is_uncontended: true}, 4]
                - [&67 {id: *17, position: 0, pauses_before: 1, is_uncontended: true}, 5]
                - [*60, 6]
                reached: 1
                exchanges: *61
                endings: *62
                logs: {}
                state:
                  clock: {start: 1798831374.8731453, length: 0.8335847854614258}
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
                  conditions: *56
                  states: [[[Absent], [{Expiring: 2961}]], [[{Expiring: 9667}], [{Expiring: 9659}]], [[{Expiring: 9630}], [{Expiring: 9608}]], [[{Expiring: 9595}], [{Expiring: 9572}]], [[{Expiring: 9565}], [{Expiring: 9556}]], [[{Expiring: 9542}], [{Expiring: 9529}]], [[{Expiring: 9513}], [Absent]]]
            has_references: false
          - trial: {plan: *57, conditions: &70 {keys: [[0, !bytes 'shop:item']], expiring: [0], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *57
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 850879e9407f491580c\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "850879e9407f491580c78029c3923fee", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 94f6e16f85fd4a4b8dc\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "94f6e16f85fd4a4b8dcf31ec4ebfb698", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *7, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *31
                - {slot: B, statement: *3, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "94f6e16f85fd4a4b8dc\u2026"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *32
                - *28
                - {slot: A, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Paused: 1}, {LockExpired: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 1}, {Answered: 8}, {Answered: 9}, {Ended: A}]
                trace:
                - *37
                - *63
                - [&74 {id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 3]
                - [{id: *64, position: 1, pauses_before: 1, is_uncontended: false}, 4]
                - [{id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 5]
                - [{id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 6]
                - [{id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 7]
                - *65
                - [*66, 8]
                - [*67, 9]
                reached: 1
                exchanges: [*68, *69]
                endings: *55
                logs: {}
                state:
                  clock: {start: 1798831375.7853582, length: 1.0034141540527344}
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
                  conditions: *70
                  states: [[[Absent], [{Expiring: 2989}]], [[Absent], [{Expiring: 2993}]], [[{Expiring: 9872}], [{Expiring: 9864}]], [[{Expiring: 9848}], [{Expiring: 9827}]], [[{Expiring: 9816}], [{Expiring: 9806}]], [[{Expiring: 9783}], [{Expiring: 9772}]], [[{Expiring: 9760}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: true
          - trial: {plan: &71 {order: [A, B], pauses: [*18, *10], swaps_workers: false}, conditions: *70, is_replay: false}
            run:
              Ok:
                plan: *71
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 54a6d3d5e92e4472aa4\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "54a6d3d5e92e4472aa4c22a4e879a959", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *26
                - *27
                - *28
                - {slot: A, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "54a6d3d5e92e4472aa4\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *29
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 15d5cb2463c94b43880\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "15d5cb2463c94b43880680a07696b020", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *30
                - *31
                - {slot: B, statement: *3, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {LockExpired: A}, {Answered: 6}, {Paused: 7}, {Answered: 5}, {Ended: A}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}]
                trace:
                - *37
                - *38
                - *39
                - *40
                - *41
                - *72
                - [{id: *18, position: 0, pauses_before: 2, is_uncontended: false}, 5]
                - [&82 {id: *10, position: 1, pauses_before: 2, is_uncontended: true}, 7]
                - [&83 {id: *11, position: 1, pauses_before: 2, is_uncontended: true}, 8]
                - [&84 {id: *12, position: 1, pauses_before: 2, is_uncontended: true}, 9]
                reached: 2
                exchanges: *35
                endings: *36
                logs: {}
                state:
                  clock: {start: 1798831376.8977792, length: 1.0931310653686523}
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
                  conditions: *70
                  states: [[[Absent], [{Expiring: 2971}]], [[{Expiring: 9829}], [{Expiring: 9801}]], [[{Expiring: 9790}], [{Expiring: 9769}]], [[{Expiring: 9760}], [{Expiring: 9754}]], [[{Expiring: 9713}], [{Expiring: 9710}]], [[Absent], [{Expiring: 2992}]], [[{Expiring: 9863}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &73 {order: [A, B], pauses: [*16], swaps_workers: false}, conditions: *70, is_replay: false}
            run:
              Ok:
                plan: *73
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 13ff47e47e15408f827\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "13ff47e47e15408f8279338055d681ea", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *26
                - *27
                - *28
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 80ef736002ea40b5a12\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "80ef736002ea40b5a12c5f012c17cbe3", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *30
                - {slot: A, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "80ef736002ea40b5a12\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *31
                - {slot: B, statement: *3, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "80ef736002ea40b5a12\u2026"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *32
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {LockExpired: A}, {Answered: 4}, {Waited: 5}, {Answered: 3}, {Answered: 5}, {Answered: 6}, {Ended: A}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}]
                trace:
                - *37
                - *38
                - *39
                - [*58, 4]
                - [*74, 5]
                - [*66, 3]
                - &77 [{id: *17, position: 0, pauses_before: 1, is_uncontended: false}, 6]
                - &78 [{id: *11, position: 1, pauses_before: 1, is_uncontended: true}, 7]
                - &79 [{id: *12, position: 1, pauses_before: 1, is_uncontended: true}, 8]
                - &80 [{id: *13, position: 1, pauses_before: 1, is_uncontended: true}, 9]
                reached: 1
                exchanges: *35
                endings: *36
                logs: {}
                state:
                  clock: {start: 1798831378.044982, length: 1.174696922302246}
                  changes:
                  - *21
                  - *22
                  - {table: *23, row: ["14", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *24
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *70
                  states: [[[Absent], [{Expiring: 2974}]], [[{Expiring: 9814}], [{Expiring: 9795}]], [[{Expiring: 9787}], [{Expiring: 9778}]], [[Absent], [{Expiring: 2999}]], [[{Expiring: 9814}], [{Expiring: 9757}]], [[{Expiring: 9702}], [{Expiring: 9662}]], [[{Expiring: 9636}], [{Expiring: 9621}]], [[{Expiring: 9551}], [{Expiring: 9524}]], [[{Expiring: 9509}], [{Expiring: 9488}]], [[{Expiring: 9469}], [Absent]]]
            has_references: false
          - trial: {plan: &75 {order: [A, B], pauses: [*59], swaps_workers: false}, conditions: *70, is_replay: false}
            run:
              Ok:
                plan: *75
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 1d2988c32a7146f4aff\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "1d2988c32a7146f4affa26347986bdd6", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *26
                - *27
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item ddb0237fc129491bbed\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'ddb0237fc129491bbedf199060173303', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *30
                - *28
                - {slot: A, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "ddb0237fc129491bbed\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *31
                - {slot: B, statement: *3, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "ddb0237fc129491bbed\u2026"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *32
                events: &86 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {LockExpired: A}, {Answered: 3}, {Waited: 4}, {Answered: 2}, {Answered: 5}, {Answered: 4}, {Answered: 6}, {Ended: A}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}]
                trace: &87
                - *37
                - *38
                - [*58, 3]
                - [*74, 4]
                - [*76, 2]
                - [*66, 5]
                - *77
                - *78
                - *79
                - *80
                reached: 1
                exchanges: *35
                endings: *36
                logs: {}
                state:
                  clock: {start: 1798831379.280455, length: 1.0523560047149658}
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
                lock_watch:
                  conditions: *70
                  states: [[[Absent], [{Expiring: 2980}]], [[{Expiring: 9854}], [{Expiring: 9828}]], [[Absent], [{Expiring: 2999}]], [[{Expiring: 9888}], [{Expiring: 9873}]], [[{Expiring: 9841}], [{Expiring: 9811}]], [[{Expiring: 9776}], [{Expiring: 9756}]], [[{Expiring: 9727}], [{Expiring: 9705}]], [[{Expiring: 9664}], [{Expiring: 9636}]], [[{Expiring: 9626}], [{Expiring: 9621}]], [[{Expiring: 9600}], [Absent]]]
            has_references: false
          - trial: {plan: &81 {order: [A, B], pauses: [*15, *10], swaps_workers: false}, conditions: *70, is_replay: false}
            run:
              Ok:
                plan: *81
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item d4b10440d3684b8f8ac\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'd4b10440d3684b8f8ac721c66fddbded', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *26
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 67e2225ed3474d43896\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "67e2225ed3474d438967cbb9c4045bcc", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *30
                - *27
                - *28
                - {slot: A, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "67e2225ed3474d43896\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *31
                - {slot: B, statement: *3, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "67e2225ed3474d43896\u2026"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *32
                events: [{Answered: 0}, {Paused: 1}, {LockExpired: A}, {Answered: 2}, {Paused: 3}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}, {Answered: 3}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}]
                trace:
                - *37
                - *63
                - [{id: *15, position: 0, pauses_before: 2, is_uncontended: false}, 1]
                - [{id: *59, position: 0, pauses_before: 2, is_uncontended: false}, 4]
                - [{id: *16, position: 0, pauses_before: 2, is_uncontended: false}, 5]
                - [{id: *17, position: 0, pauses_before: 2, is_uncontended: false}, 6]
                - [*82, 3]
                - [*83, 7]
                - [*84, 8]
                - [{id: *13, position: 1, pauses_before: 2, is_uncontended: true}, 9]
                reached: 2
                exchanges: *35
                endings: *36
                logs: {}
                state:
                  clock: {start: 1798831381.3238642, length: 0.8257842063903809}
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
                  conditions: *70
                  states: [[[Absent], [{Expiring: 2965}]], [[Absent], [{Expiring: 3000}]], [[{Expiring: 9879}], [{Expiring: 9855}]], [[{Expiring: 9843}], [{Expiring: 9830}]], [[{Expiring: 9804}], [{Expiring: 9793}]], [[{Expiring: 9792}], [{Expiring: 9791}]], [[{Expiring: 9746}], [{Expiring: 9741}]], [[{Expiring: 9730}], [{Expiring: 9728}]], [[{Expiring: 9709}], [{Expiring: 9706}]], [[{Expiring: 9689}], [Absent]]]
            has_references: false
          - trial: {plan: &85 {order: [A, B], pauses: [*59, *64], swaps_workers: false}, conditions: *70, is_replay: false}
            run:
              Ok:
                plan: *85
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 4b267adc2fb04a8e90b\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "4b267adc2fb04a8e90ba4ae4df69528d", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *26
                - *27
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 89a189c9089d46f49e5\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "89a189c9089d46f49e5e23e7af58d4e8", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *30
                - *28
                - {slot: A, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "89a189c9089d46f49e5\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *31
                - {slot: B, statement: *3, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "89a189c9089d46f49e5\u2026"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *32
                events: *86
                trace: *87
                reached: 1
                exchanges: *35
                endings: *36
                logs: {}
                state:
                  clock: {start: 1798831382.2735145, length: 0.7279386520385742}
                  changes:
                  - *21
                  - *22
                  - {table: *23, row: ["18", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *24
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *70
                  states: [[[Absent], [{Expiring: 2989}]], [[{Expiring: 9907}], [{Expiring: 9897}]], [[Absent], [{Expiring: 2992}]], [[{Expiring: 9902}], [{Expiring: 9885}]], [[{Expiring: 9858}], [{Expiring: 9844}]], [[{Expiring: 9823}], [{Expiring: 9819}]], [[{Expiring: 9809}], [{Expiring: 9797}]], [[{Expiring: 9773}], [{Expiring: 9742}]], [[{Expiring: 9740}], [{Expiring: 9740}]], [[{Expiring: 9737}], [Absent]]]
            has_references: false
          - trial: {plan: *57, conditions: &90 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false, denial: {key: 0, failure: Timeout}}, is_replay: false}
            run:
              Ok:
                plan: *57
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item cbe9779e90a7422dbe1\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'cbe9779e90a7422dbe17f779c6737bc8', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *26
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 1688765eac414b678b5\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "1688765eac414b678b56e0f05efbf530", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *27
                - *28
                - {slot: A, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "cbe9779e90a7422dbe1\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *29
                events: *88
                trace: *89
                reached: 1
                exchanges: *61
                endings: *62
                logs: {}
                state:
                  clock: {start: 1798831383.2445037, length: 0.5303983688354492}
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
                  conditions: *90
                  states: [[[Absent], [{Expiring: 2995}]], [[{Expiring: 15985}], [{Expiring: 15974}]], [[{Expiring: 15937}], [{Expiring: 15896}]], [[{Expiring: 15880}], [{Expiring: 15861}]], [[{Expiring: 15834}], [{Expiring: 15801}]], [[{Expiring: 15788}], [{Expiring: 15772}]], [[{Expiring: 15745}], [Absent]]]
            has_references: false
          - trial: {plan: *57, conditions: &91 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false, denial: {key: 0, failure: Error}}, is_replay: false}
            run:
              Ok:
                plan: *57
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 21b3100c94e34dd2a65\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "21b3100c94e34dd2a65e0f92e4c1984e", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *26
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 5d76c9f40de847f6847\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "5d76c9f40de847f684729bf250944662", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Error: {message: locklab_source_probe, conflict: null}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: Reject, overlaps_job: false, follows_response: false}
                - *27
                - *28
                - {slot: A, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "21b3100c94e34dd2a65\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *29
                events: *88
                trace: *89
                reached: 1
                exchanges: &92 [*42, {slot: B, request: POST /get_then_del, status: 500, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<!doctype html>\n<html lang=en>\n<title>500 Internal Server Error</title>\n<h1>Internal Server Error</h1>\n<p>The server encountered an internal error and was unable to complete your request. Either the server is overloaded or there is an error in the application.</p>\n"}]
                endings: &93 {A: *20, B: {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 500\n"}}
                logs:
                  B: "[2027-01-01 19:23:04,282] ERROR in app: Exception on /get_then_del [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 155, in view\n    with lock():\n  File \"/usr/lib/python3.11/contextlib.py\", line 137, in __enter__\n    return next(self.gen)\n           ^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 86, in lease\n    token = acquire(ttl)\n            ^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 76, in acquire\n    require(store.set(KEY, token, nx=True, ex=ttl))\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/utils.py\", line 523, in wrapper\n    return func(*args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 4457, in set\n    return self.execute_command(\"SET\", *pieces, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 867, in execute_command\n    return self._execute_command(*args, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 889, in _execute_command\n    result = conn.retry.call_with_retry(\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 890, in <lambda>\n    lambda: self._send_command_parse_response(\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 819, in _send_command_parse_response\n    return self.parse_response(conn, command_name, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 935, in parse_response\n    response = connection.read_response()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/connection.py\", line 1437, in read_response\n    raise response\nredis.exceptions.ResponseError: REJECTED locklab_source_probe\n127.0.0.1 - - [01/Jan/2027 19:23:04] \"\e[35m\e[1mPOST /get_then_del HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831383.8766143, length: 0.9171371459960938}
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
                  conditions: *91
                  states: [[[Absent], [{Expiring: 2999}]], [[{Expiring: 15982}], [{Expiring: 15981}]], [[{Expiring: 15814}], [{Expiring: 15788}]], [[{Expiring: 15763}], [{Expiring: 15750}]], [[{Expiring: 15732}], [{Expiring: 15730}]], [[{Expiring: 15709}], [{Expiring: 15690}]], [[{Expiring: 15678}], [Absent]]]
            has_references: false
          - trial: {plan: *57, conditions: &94 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false, denial: {key: 0, failure: Disconnect}}, is_replay: false}
            run:
              Ok:
                plan: *57
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 85f44149785a4d6e81a\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "85f44149785a4d6e81a5892a7fa55a78", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *26
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 6e3abca69dc046408e3\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "6e3abca69dc046408e3225204a540cb4", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - *27
                - *28
                - {slot: A, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "85f44149785a4d6e81a\u2026"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *29
                events: *88
                trace: *89
                reached: 1
                exchanges: *92
                endings: *93
                logs:
                  B: "[2027-01-01 19:23:05,269] ERROR in app: Exception on /get_then_del [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 155, in view\n    with lock():\n  File \"/usr/lib/python3.11/contextlib.py\", line 137, in __enter__\n    return next(self.gen)\n           ^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 86, in lease\n    token = acquire(ttl)\n            ^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 76, in acquire\n    require(store.set(KEY, token, nx=True, ex=ttl))\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/utils.py\", line 523, in wrapper\n    return func(*args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 4457, in set\n    return self.execute_command(\"SET\", *pieces, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 867, in execute_command\n    return self._execute_command(*args, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 889, in _execute_command\n    result = conn.retry.call_with_retry(\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 132, in call_with_retry\n    raise error\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 890, in <lambda>\n    lambda: self._send_command_parse_response(\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 819, in _send_command_parse_response\n    return self.parse_response(conn, command_name, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 935, in parse_response\n    response = connection.read_response()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/connection.py\", line 1407, in read_response\n    response = self._parser.read_response(\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/hiredis.py\", line 238, in read_response\n    self.read_from_socket(timeout=timeout)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/hiredis.py\", line 194, in read_from_socket\n    raise ConnectionError(SERVER_CLOSED_CONNECTION_ERROR)\nredis.exceptions.ConnectionError: Connection closed by server.\n127.0.0.1 - - [01/Jan/2027 19:23:05] \"\e[35m\e[1mPOST /get_then_del HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831384.977632, length: 0.6058733463287354}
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
                  conditions: *94
                  states: [[[Absent], [{Expiring: 2995}]], [[{Expiring: 15984}], [{Expiring: 15970}]], [[{Expiring: 15930}], [{Expiring: 15914}]], [[{Expiring: 15899}], [{Expiring: 15887}]], [[{Expiring: 15884}], [{Expiring: 15878}]], [[{Expiring: 15862}], [{Expiring: 15860}]], [[{Expiring: 15851}], [Absent]]]
            has_references: false
        sources:
          "0":
            was_tried: true
            traces: [[*14, [{file: shop.py, line: 76, function: acquire, is_package: false}, {file: shop.py, line: 86, function: lease, is_package: false}, &95 {file: shop.py, line: 155, function: view, is_package: false}]]]
            naming_table: []
          "3":
            was_tried: true
            traces: [[*18, [{file: shop.py, line: 177, function: null, is_package: false}, {file: shop.py, line: 90, function: lease, is_package: false}, *95]]]
            naming_table: []
        failure: null
  unchecked: []
  independent: []
  aborted: null
