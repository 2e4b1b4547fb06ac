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
      serial:
      - plan: &16 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 1827b95047474056af0\u2026 NX EX 600", arguments: [!bytes 'shop:item', !bytes "1827b95047474056af06c7fdefb22932", [78, 88], [69, 88], !bytes "600"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &17 {slot: A, statement: &4 {Sql: [[SELECT stock FROM items WHERE id = $1, ["1"]]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &5 {Rows: {columns: [stock], first: ["1"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &18 {slot: A, statement: &6 {Sql: [[UPDATE items SET stock = $1 WHERE id = $2, ["0", "1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &19 {slot: A, statement: &7 {Sql: [[INSERT INTO orders (item) VALUES ($1), ["1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &20 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 9d3cb4ad82544c74899\u2026 NX EX 600", arguments: [!bytes 'shop:item', !bytes "9d3cb4ad82544c748996fb30578ccbe7", [78, 88], [69, 88], !bytes "600"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
        events: &21 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 5}, {Ended: B}]
        trace: &22
        - &26 [{id: &9 {actor: A, label: 2982580327, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &27 [{id: {actor: A, label: 3463327077, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &25 {actor: A, label: 3930722962, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &28 {actor: A, label: 2716631783, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: &29 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: &8 {actor: B, label: 2982580327, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: &23 [{slot: A, request: POST /seat_hold, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold'}, {slot: B, request: POST /seat_hold, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<!doctype html>\n<html lang=en>\n<title>409 Conflict</title>\n<h1>Conflict</h1>\n<p>A conflict happened while processing the request. The resource might have been modified while the request was being processed.</p>\n"}]
        endings: &24 {A: &11 {has_succeeded: true, exit: {Code: 0}, stdout: sold, stderr: ""}, B: &10 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
        logs: {}
        state:
          clock: {start: 1798793314.5264015, length: 0.4989759922027588}
          changes:
          - &12
            table: &2 {name: items, columns: [&3 {name: id, is_key: true, data_type: "", is_generated: false}, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: fence, is_key: false, data_type: "", is_generated: false}], quoted: public.items, is_view: false}
            row: ["1", "0", "0"]
            count: 1
          - &13
            table: *2
            row: ["1", "1", "0"]
            count: -1
          - {table: &14 {name: orders, columns: [*3, {name: item, is_key: false, data_type: "", is_generated: false}], quoted: public.orders, is_view: false}, row: ["2", "1"], count: 1}
          calls: []
          violation: null
          keys: [[[0, !bytes 'shop:item'], "1827b95047474056af06c7fdefb22932"]]
          expired_keys: []
          ports: &15 [18316, 19967, 26875, 26908, 32967, 33625, 33927, 35481, 37063, 38697, 38817, 38929, 39215, 39879, 40239, 40877, 40891, 42569, 43143, 43515, 43521, 44149]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item d0e4d601ea234f17867\u2026 NX EX 600", arguments: [!bytes 'shop:item', !bytes 'd0e4d601ea234f1786731d4d3b72fa03', [78, 88], [69, 88], !bytes "600"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *4, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 2d9ac1fdb1e04874aae\u2026 NX EX 600", arguments: [!bytes 'shop:item', !bytes "2d9ac1fdb1e04874aae9d67a415a8432", [78, 88], [69, 88], !bytes "600"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 5}, {Ended: A}]
        trace:
        - [{id: *8, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: {actor: B, label: 3463327077, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: {actor: B, label: 3930722962, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: {actor: B, label: 2716631783, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: {actor: B, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: *9, position: 1, pauses_before: 0, is_uncontended: true}, 5]
        reached: 0
        exchanges: [{slot: B, request: POST /seat_hold, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold'}, {slot: A, request: POST /seat_hold, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<!doctype html>\n<html lang=en>\n<title>409 Conflict</title>\n<h1>Conflict</h1>\n<p>A conflict happened while processing the request. The resource might have been modified while the request was being processed.</p>\n"}]
        endings: {A: *10, B: *11}
        logs: {}
        state:
          clock: {start: 1798793315.1338346, length: 0.5088551044464111}
          changes:
          - *12
          - *13
          - {table: *14, row: ["3", "1"], count: 1}
          calls: []
          violation: null
          keys: [[[0, !bytes 'shop:item'], d0e4d601ea234f1786731d4d3b72fa03]]
          expired_keys: []
          ports: *15
          delay_queues: []
          has_unread_keys: false
      - plan: *16
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 3494fab80fe5467a8a2\u2026 NX EX 600", arguments: [!bytes 'shop:item', !bytes "3494fab80fe5467a8a2e5396d738cbc5", [78, 88], [69, 88], !bytes "600"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *17
        - *18
        - *19
        - *20
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item e911f40aacab40e6946\u2026 NX EX 600", arguments: [!bytes 'shop:item', !bytes 'e911f40aacab40e6946f8bcad934ef8c', [78, 88], [69, 88], !bytes "600"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
        events: *21
        trace: *22
        reached: 0
        exchanges: *23
        endings: *24
        logs: {}
        state:
          clock: {start: 1798793315.759368, length: 0.6828763484954834}
          changes:
          - *12
          - *13
          - {table: *14, row: ["4", "1"], count: 1}
          calls: []
          violation: null
          keys: [[[0, !bytes 'shop:item'], "3494fab80fe5467a8a2e5396d738cbc5"]]
          expired_keys: []
          ports: *15
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: {order: [A, B], pauses: [*25], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 38efa90be48549b9a12\u2026 NX EX 600", arguments: [!bytes 'shop:item', !bytes "38efa90be48549b9a12de72718f38d7b", [78, 88], [69, 88], !bytes "600"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *17
            - *18
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item d92bb8b667b74980a6f\u2026 NX EX 600", arguments: [!bytes 'shop:item', !bytes 'd92bb8b667b74980a6f4f2a89f070bf0', [78, 88], [69, 88], !bytes "600"], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *19
            - *20
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Ended: B}, {Answered: 2}, {Answered: 4}, {Answered: 5}, {Ended: A}]
            trace:
            - *26
            - *27
            - [{id: *8, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [{id: *25, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - [{id: *28, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            - [{id: *29, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            reached: 1
            exchanges: *23
            endings: *24
            logs: {}
            state:
              clock: {start: 1798793316.5919976, length: 0.583341121673584}
              changes:
              - *12
              - *13
              - {table: *14, row: ["5", "1"], count: 1}
              calls: []
              violation: null
              keys: [[[0, !bytes 'shop:item'], "38efa90be48549b9a12de72718f38d7b"]]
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
  unchecked: []
  independent: []
  aborted: null
