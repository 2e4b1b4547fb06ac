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
    progress: {coverage: {run: [4, 0], missed: [0, 0], pending: [6, 4]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial: &42
      - plan: &24 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item d4f71ed0686e4a47b80\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'd4f71ed0686e4a47b8017d9fe1480f8b', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &25 {slot: A, statement: &2 {Sql: [[SELECT stock FROM items WHERE id = $1, ["1"]]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &6 {Rows: {columns: [stock], first: ["1"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &26 {slot: A, statement: &7 {Sql: [[UPDATE items SET stock = $1 WHERE id = $2, ["0", "1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &27 {slot: A, statement: &8 {Sql: [[INSERT INTO orders (item) VALUES ($1), ["1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &28 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &29 {slot: A, statement: &3 {Redis: {name: DEL, text: 'DEL shop:item', arguments: [!bytes 'shop:item'], keys: [[DEL, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 1efc8f9971944438a38\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "1efc8f9971944438a383da34dca13716", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &30 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: &9 {Rows: {columns: [stock], first: ["0"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &31 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &32 {slot: B, statement: *3, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &33 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}]
        trace: &34
        - &38 [{id: &14 {actor: A, label: 2982580327, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &39 [{id: &15 {actor: A, label: 3463327077, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &68 [{id: &37 {actor: A, label: 3930722962, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &69 [{id: &40 {actor: A, label: 2716631783, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &16 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: &17 {actor: A, label: 206824446, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [{id: &10 {actor: B, label: 2982580327, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: &11 {actor: B, label: 3463327077, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: &12 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - [{id: &13 {actor: B, label: 206824446, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        reached: 0
        exchanges: &35 [&41 {slot: A, request: POST /loser_releases, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold'}, {slot: B, request: POST /loser_releases, status: 410, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold out'}]
        endings: &36 {A: &19 {has_succeeded: true, exit: {Code: 0}, stdout: sold, stderr: ""}, B: &18 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 410\n"}}
        logs: {}
        state:
          clock: {start: 1798831535.9011753, length: 0.3447444438934326}
          changes:
          - &20
            table: &4 {name: items, columns: [&5 {name: id, is_key: true, data_type: "", is_generated: false}, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: fence, is_key: false, data_type: "", is_generated: false}], quoted: public.items, is_view: false}
            row: ["1", "0", "0"]
            count: 1
          - &21
            table: *4
            row: ["1", "1", "0"]
            count: -1
          - {table: &22 {name: orders, columns: [*5, {name: item, is_key: false, data_type: "", is_generated: false}], quoted: public.orders, is_view: false}, row: ["2", "1"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &23 [18898, 19545, 22299, 25707, 33539, 33935, 35691, 35995, 37259, 38295, 39481, 40627, 41169, 42559, 43061, 43961, 44177, 44385, 44499, 44537, 44951, 46453]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 71188deef47d4f44a17\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "71188deef47d4f44a17cdfd7e20c9d58", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item e868c6e5f6ad45feaef\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'e868c6e5f6ad45feaef18db089362191', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *9, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *3, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: A}]
        trace:
        - [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &55 {actor: B, label: 3930722962, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &56 {actor: B, label: 2716631783, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [{id: *14, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: *15, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: *16, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - [{id: *17, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        reached: 0
        exchanges: [&61 {slot: B, request: POST /loser_releases, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold'}, &60 {slot: A, request: POST /loser_releases, status: 410, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold out'}]
        endings: &62 {A: *18, B: *19}
        logs: {}
        state:
          clock: {start: 1798831536.2810905, length: 0.18140459060668945}
          changes:
          - *20
          - *21
          - {table: *22, row: ["3", "1"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *23
          delay_queues: []
          has_unread_keys: false
      - plan: *24
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 86659023730b411e9d2\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "86659023730b411e9d23d27543424d59", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *25
        - *26
        - *27
        - *28
        - *29
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 0bdc37853f864b5bb84\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "0bdc37853f864b5bb846093dc4b09e36", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *30
        - *31
        - *32
        events: *33
        trace: *34
        reached: 0
        exchanges: *35
        endings: *36
        logs: {}
        state:
          clock: {start: 1798831536.4902887, length: 0.33838486671447754}
          changes:
          - *20
          - *21
          - {table: *22, row: ["4", "1"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *23
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: &79 {order: [A, B], pauses: [*37], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 82a0206218a14c5dbab\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "82a0206218a14c5dbab12fc03844a425", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *25
            - *26
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item b654ac34c76649ee9f2\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'b654ac34c76649ee9f29c5b4fc55daf9', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *32
            - *27
            - *28
            - &45 {slot: A, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            events: &80 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 2}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace: &81
            - *38
            - *39
            - [&46 {id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&47 {id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&48 {id: *37, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - &49 [{id: *40, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            - &50 [&58 {id: *16, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - &51 [&59 {id: *17, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: &52 [*41, {slot: B, request: POST /loser_releases, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<!doctype html>\n<html lang=en>\n<title>409 Conflict</title>\n<h1>Conflict</h1>\n<p>A conflict happened while processing the request. The resource might have been modified while the request was being processed.</p>\n"}]
            endings: &53 {A: *19, B: {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
            logs: {}
            state:
              clock: {start: 1798831536.9942627, length: 0.4061911106109619}
              changes:
              - *20
              - *21
              - {table: *22, row: ["5", "1"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *23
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
            plan: *24
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item a9ca3e92168647968c6\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'a9ca3e92168647968c674cd7d6329532', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *25
            - *26
            - *27
            - *28
            - *29
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 93cac431dbf44539a6a\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "93cac431dbf44539a6a67db3757f5fbd", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *30
            - *31
            - *32
            events: *33
            trace: *34
            reached: 0
            exchanges: *35
            endings: *36
            logs: {}
            state:
              clock: {start: 1798831540.4653537, length: 0.17243623733520508}
              changes:
              - *20
              - *21
              - {table: *22, row: ["15", "1"], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *23
              delay_queues: []
              has_unread_keys: false
      evidence:
        study:
          holder: A
          keys: [[0, !bytes 'shop:item']]
          are_known: false
          denied: [0]
          runs:
          - trial: {plan: *24, conditions: &43 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *24
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 80f432905e0e4242b93\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "80f432905e0e4242b93939cbb32cba6a", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *25
                - *26
                - *27
                - *28
                - *29
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 55a57169c7c940048ca\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "55a57169c7c940048cab112e14b35c14", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *30
                - *31
                - *32
                events: *33
                trace: *34
                reached: 0
                exchanges: *35
                endings: *36
                logs: {}
                state:
                  clock: {start: 1798831539.003397, length: 0.41357898712158203}
                  changes:
                  - *20
                  - *21
                  - {table: *22, row: ["10", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *23
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *43
                  states: [[[Absent], [{Expiring: 2999}]], [[{Expiring: 9913}], [{Expiring: 9910}]], [[{Expiring: 9898}], [{Expiring: 9874}]], [[{Expiring: 9864}], [{Expiring: 9855}]], [[{Expiring: 9852}], [{Expiring: 9849}]], [[{Expiring: 9839}], [Absent]], [[Absent], [{Expiring: 3000}]], [[{Expiring: 9966}], [{Expiring: 9952}]], [[{Expiring: 9946}], [{Expiring: 9941}]], [[{Expiring: 9937}], [Absent]]]
            has_references: false
          - trial: {plan: &44 {order: [A, B], pauses: [*15], swaps_workers: false}, conditions: *43, is_replay: false}
            run:
              Ok:
                plan: *44
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 68ad088d73e4472883a\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "68ad088d73e4472883a7eb0e256bff37", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *25
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 89b3e9179c544c6ea87\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "89b3e9179c544c6ea877743260b23bac", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *32
                - *26
                - *27
                - *28
                - *45
                events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}]
                trace:
                - *38
                - &54 [*46, 2]
                - [*47, 3]
                - &57 [{id: *15, position: 0, pauses_before: 1, is_uncontended: true}, 1]
                - [*48, 4]
                - *49
                - *50
                - *51
                reached: 1
                exchanges: *52
                endings: *53
                logs: {}
                state:
                  clock: {start: 1798831539.427472, length: 0.30055713653564453}
                  changes:
                  - *20
                  - *21
                  - {table: *22, row: ["11", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *23
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *43
                  states: [[[Absent], [{Expiring: 2997}]], [[{Expiring: 9870}], [{Expiring: 9869}]], [[{Expiring: 9868}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: *44, conditions: &63 {keys: [[0, !bytes 'shop:item']], expiring: [0], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *44
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item ad9e5d53adaa435d889\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'ad9e5d53adaa435d889a26008039dd4a', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *9, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 3b5a76cfa7bd435596e\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "3b5a76cfa7bd435596e61a77fa6dde73", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - &65 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *6, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &66 {slot: B, statement: *7, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &67 {slot: B, statement: *8, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *31
                - *32
                - *28
                - *45
                events: [{Answered: 0}, {Paused: 1}, {LockExpired: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 1}, {Answered: 8}, {Answered: 9}, {Ended: A}]
                trace:
                - *38
                - *54
                - [&70 {id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 3]
                - [&71 {id: *55, position: 1, pauses_before: 1, is_uncontended: false}, 4]
                - [{id: *56, position: 1, pauses_before: 1, is_uncontended: false}, 5]
                - [{id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 6]
                - [*47, 7]
                - *57
                - [*58, 8]
                - [*59, 9]
                reached: 1
                exchanges: [*60, *61]
                endings: *62
                logs: {}
                state:
                  clock: {start: 1798831539.7376404, length: 0.3020319938659668}
                  changes:
                  - *20
                  - *21
                  - {table: *22, row: ["12", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *23
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *63
                  states: [[[Absent], [{Expiring: 3000}]], [[Absent], [{Expiring: 2999}]], [[{Expiring: 9935}], [{Expiring: 9931}]], [[{Expiring: 9929}], [{Expiring: 9922}]], [[{Expiring: 9921}], [{Expiring: 9919}]], [[{Expiring: 9916}], [{Expiring: 9913}]], [[{Expiring: 9910}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &64 {order: [A, B], pauses: [*16], swaps_workers: false}, conditions: *63, is_replay: false}
            run:
              Ok:
                plan: *64
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item bd415f1a254741a3b55\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'bd415f1a254741a3b55f394622178587', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *25
                - *26
                - *27
                - *28
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item ba7ab2375c1d458bbb7\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'ba7ab2375c1d458bbb70bea2003449aa', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *65
                - *66
                - *29
                - *67
                - *31
                - &74 {slot: B, statement: *3, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: &75 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {LockExpired: A}, {Answered: 5}, {Answered: 6}, {Waited: 7}, {Answered: 4}, {Answered: 7}, {Answered: 8}, {Ended: A}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
                trace: &76
                - *38
                - *39
                - *68
                - *69
                - &72 [*46, 5]
                - [*70, 6]
                - [*71, 7]
                - &73 [*58, 4]
                - [{id: *17, position: 0, pauses_before: 1, is_uncontended: false}, 8]
                - [{id: *56, position: 1, pauses_before: 1, is_uncontended: true}, 9]
                - [{id: *12, position: 1, pauses_before: 1, is_uncontended: true}, 10]
                - [{id: *13, position: 1, pauses_before: 1, is_uncontended: true}, 11]
                reached: 1
                exchanges: &77 [*41, *61]
                endings: &78 {A: *19, B: *19}
                logs: {}
                state:
                  clock: {start: 1798831540.0735466, length: 0.3433983325958252}
                  changes:
                  - *20
                  - *21
                  - {table: *22, row: ["13", "1"], count: 1}
                  - {table: *22, row: ["14", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *23
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *63
                  states: [[[Absent], [{Expiring: 2997}]], [[{Expiring: 9949}], [{Expiring: 9940}]], [[{Expiring: 9938}], [{Expiring: 9929}]], [[{Expiring: 9927}], [{Expiring: 9926}]], [[Absent], [{Expiring: 3000}]], [[{Expiring: 9948}], [{Expiring: 9945}]], [[{Expiring: 9939}], [{Expiring: 9931}]], [[{Expiring: 9915}], [{Expiring: 9907}]], [[{Expiring: 9901}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: true
          - trial: {plan: *64, conditions: *43, is_replay: false}
            run:
              Ok:
                plan: *64
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 9969131d22b34dd99b1\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "9969131d22b34dd99b1af86e0f3e75fe", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *25
                - *26
                - *27
                - *28
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 5258f88b49634225b72\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "5258f88b49634225b72aaaec88e2cd3e", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *32
                - *45
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 4}, {Answered: 7}, {Ended: A}]
                trace:
                - *38
                - *39
                - *68
                - *69
                - *72
                - [*47, 6]
                - *73
                - *51
                reached: 1
                exchanges: *52
                endings: *53
                logs: {}
                state:
                  clock: {start: 1798831540.676624, length: 0.21248912811279297}
                  changes:
                  - *20
                  - *21
                  - {table: *22, row: ["16", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *23
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *43
                  states: [[[Absent], [{Expiring: 2998}]], [[{Expiring: 9967}], [{Expiring: 9963}]], [[{Expiring: 9958}], [{Expiring: 9954}]], [[{Expiring: 9949}], [{Expiring: 9945}]], [[{Expiring: 9897}], [{Expiring: 9896}]], [[{Expiring: 9891}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: *64, conditions: *63, is_replay: true}
            run:
              Ok:
                plan: *64
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 9e61ee0e13be41bdb79\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "9e61ee0e13be41bdb794d7cc6e66fda5", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *25
                - *26
                - *27
                - *28
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 91e7686b9a5440ddab5\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "91e7686b9a5440ddab5fb70e4b951c32", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *65
                - *66
                - *29
                - *67
                - *31
                - *74
                events: *75
                trace: *76
                reached: 1
                exchanges: *77
                endings: *78
                logs: {}
                state:
                  clock: {start: 1798831540.9109604, length: 0.2763240337371826}
                  changes:
                  - *20
                  - *21
                  - {table: *22, row: ["17", "1"], count: 1}
                  - {table: *22, row: ["18", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *23
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *63
                  states: [[[Absent], [{Expiring: 3000}]], [[{Expiring: 9968}], [{Expiring: 9962}]], [[{Expiring: 9961}], [{Expiring: 9955}]], [[{Expiring: 9952}], [{Expiring: 9948}]], [[Absent], [{Expiring: 2998}]], [[{Expiring: 9964}], [{Expiring: 9962}]], [[{Expiring: 9961}], [{Expiring: 9956}]], [[{Expiring: 9944}], [{Expiring: 9935}]], [[{Expiring: 9928}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: true
          - trial: {plan: *79, conditions: &82 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false, denial: {key: 0, failure: Timeout}}, is_replay: false}
            run:
              Ok:
                plan: *79
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item f410819e1c5142c59c3\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'f410819e1c5142c59c33c00e006de0bc', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *25
                - *26
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 6bffa619e52c446c860\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "6bffa619e52c446c860fbf3b2280a7f1", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *32
                - *27
                - *28
                - *45
                events: *80
                trace: *81
                reached: 1
                exchanges: *52
                endings: *53
                logs: {}
                state:
                  clock: {start: 1798831541.2419462, length: 0.26567602157592773}
                  changes:
                  - *20
                  - *21
                  - {table: *22, row: ["19", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *23
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *82
                  states: [[[Absent], [{Expiring: 3000}]], [[{Expiring: 9956}], [{Expiring: 9951}]], [[{Expiring: 15988}], [{Expiring: 15977}]], [[{Expiring: 15959}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: *79, conditions: &84 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false, denial: {key: 0, failure: Error}}, is_replay: false}
            run:
              Ok:
                plan: *79
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 6e5b55b879784bad929\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "6e5b55b879784bad92942f69117e2c3d", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *25
                - *26
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item c2510fd2587e49129d6\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'c2510fd2587e49129d668850e1b8f9ff', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: &83 {Error: {message: locklab_source_probe, conflict: null}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: Reject, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *3, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *83, transaction: null, request: 1, database: 0, is_poll: false, tampering: Reject, overlaps_job: false, follows_response: false}
                - *27
                - *28
                - *29
                events: *80
                trace: *81
                reached: 1
                exchanges: &85 [*41, {slot: B, request: POST /loser_releases, status: 500, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<!doctype html>\n<html lang=en>\n<title>500 Internal Server Error</title>\n<h1>Internal Server Error</h1>\n<p>The server encountered an internal error and was unable to complete your request. Either the server is overloaded or there is an error in the application.</p>\n"}]
                endings: &86 {A: *19, B: {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 500\n"}}
                logs:
                  B: "[2027-01-01 19:25:41,708] ERROR in app: Exception on /loser_releases [POST]\nTraceback (most recent call last):\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 331, in loser_releases\n    acquire()\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 76, in acquire\n    require(store.set(KEY, token, nx=True, ex=ttl))\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/utils.py\", line 523, in wrapper\n    return func(*args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 4457, in set\n    return self.execute_command(\"SET\", *pieces, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 867, in execute_command\n    return self._execute_command(*args, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 889, in _execute_command\n    result = conn.retry.call_with_retry(\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 890, in <lambda>\n    lambda: self._send_command_parse_response(\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 819, in _send_command_parse_response\n    return self.parse_response(conn, command_name, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 935, in parse_response\n    response = connection.read_response()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/connection.py\", line 1437, in read_response\n    raise response\nredis.exceptions.ResponseError: REJECTED locklab_source_probe\n\nDuring handling of the above exception, another exception occurred:\n\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 334, in loser_releases\n    store.delete(KEY)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 2870, in delete\n    return self.execute_command(\"DEL\", *names)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 867, in execute_command\n    return self._execute_command(*args, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 889, in _execute_command\n    result = conn.retry.call_with_retry(\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 890, in <lambda>\n    lambda: self._send_command_parse_response(\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 819, in _send_command_parse_response\n    return self.parse_response(conn, command_name, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 935, in parse_response\n    response = connection.read_response()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/connection.py\", line 1437, in read_response\n    raise response\nredis.exceptions.ResponseError: REJECTED locklab_source_probe\n127.0.0.1 - - [01/Jan/2027 19:25:41] \"\e[35m\e[1mPOST /loser_releases HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831541.5543134, length: 0.41846299171447754}
                  changes:
                  - *20
                  - *21
                  - {table: *22, row: ["20", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *23
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *84
                  states: [[[Absent], [{Expiring: 3000}]], [[{Expiring: 9976}], [{Expiring: 9974}]], [[{Expiring: 15982}], [{Expiring: 15978}]], [[{Expiring: 15951}], [{Expiring: 15951}]], [[{Expiring: 15907}], [{Expiring: 15903}]], [[{Expiring: 15900}], [{Expiring: 15893}]], [[{Expiring: 15887}], [{Expiring: 15864}]], [[{Expiring: 15854}], [Absent]]]
            has_references: false
          - trial: {plan: *79, conditions: &87 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false, denial: {key: 0, failure: Disconnect}}, is_replay: false}
            run:
              Ok:
                plan: *79
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 75a9c74953194aca95a\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "75a9c74953194aca95a2bc159936c323", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *25
                - *26
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item b24d35e02622414e978\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'b24d35e02622414e978b88efc81d58d2', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *3, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: true, overlaps_job: false, follows_response: false}
                - *27
                - *28
                - *45
                events: *80
                trace: *81
                reached: 1
                exchanges: *85
                endings: *86
                logs:
                  B: "[2027-01-01 19:25:42,366] ERROR in app: Exception on /loser_releases [POST]\nTraceback (most recent call last):\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 331, in loser_releases\n    acquire()\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 76, in acquire\n    require(store.set(KEY, token, nx=True, ex=ttl))\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/utils.py\", line 523, in wrapper\n    return func(*args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 4457, in set\n    return self.execute_command(\"SET\", *pieces, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 867, in execute_command\n    return self._execute_command(*args, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 889, in _execute_command\n    result = conn.retry.call_with_retry(\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 132, in call_with_retry\n    raise error\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 890, in <lambda>\n    lambda: self._send_command_parse_response(\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 819, in _send_command_parse_response\n    return self.parse_response(conn, command_name, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 935, in parse_response\n    response = connection.read_response()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/connection.py\", line 1407, in read_response\n    response = self._parser.read_response(\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/hiredis.py\", line 238, in read_response\n    self.read_from_socket(timeout=timeout)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/hiredis.py\", line 194, in read_from_socket\n    raise ConnectionError(SERVER_CLOSED_CONNECTION_ERROR)\nredis.exceptions.ConnectionError: Connection closed by server.\n\nDuring handling of the above exception, another exception occurred:\n\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 334, in loser_releases\n    store.delete(KEY)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 2870, in delete\n    return self.execute_command(\"DEL\", *names)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 867, in execute_command\n    return self._execute_command(*args, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 889, in _execute_command\n    result = conn.retry.call_with_retry(\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 132, in call_with_retry\n    raise error\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 890, in <lambda>\n    lambda: self._send_command_parse_response(\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 819, in _send_command_parse_response\n    return self.parse_response(conn, command_name, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 935, in parse_response\n    response = connection.read_response()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/connection.py\", line 1407, in read_response\n    response = self._parser.read_response(\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/hiredis.py\", line 238, in read_response\n    self.read_from_socket(timeout=timeout)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/hiredis.py\", line 194, in read_from_socket\n    raise ConnectionError(SERVER_CLOSED_CONNECTION_ERROR)\nredis.exceptions.ConnectionError: Connection closed by server.\n127.0.0.1 - - [01/Jan/2027 19:25:42] \"\e[35m\e[1mPOST /loser_releases HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831542.0393054, length: 0.5698957443237305}
                  changes:
                  - *20
                  - *21
                  - {table: *22, row: ["21", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *23
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *87
                  states: [[[Absent], [{Expiring: 2999}]], [[{Expiring: 9872}], [{Expiring: 9870}]], [[{Expiring: 15988}], [{Expiring: 15979}]], [[{Expiring: 15960}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
        sources:
          "0": {was_tried: true, traces: [[*14, [{file: shop.py, line: 76, function: acquire, is_package: false}, {file: shop.py, line: 331, function: loser_releases, is_package: false}]]], naming_table: []}
          "1": {was_tried: true, traces: [[*13, [{file: shop.py, line: 334, function: loser_releases, is_package: false}]]], naming_table: []}
          "3":
            was_tried: true
            traces: [[*15, [&89 {file: shop.py, line: 43, function: stock, is_package: false}, &90 {file: shop.py, line: 53, function: unguarded, is_package: false}, &88 {file: shop.py, line: 332, function: loser_releases, is_package: false}]], [*37, [&91 {file: shop.py, line: 57, function: unguarded, is_package: false}, *88]]]
            naming_table: [[3463327077, *89], [3463327077, *90], [3930722962, *91]]
        failure: null
  unchecked: []
  independent: []
  aborted: null
