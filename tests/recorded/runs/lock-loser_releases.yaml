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
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 6311f053b1514e8f8d0\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "6311f053b1514e8f8d094f2562ba78a1", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &25 {slot: A, statement: &2 {Sql: [[SELECT stock FROM items WHERE id = $1, ["1"]]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &6 {Rows: {columns: [stock], first: ["1"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &26 {slot: A, statement: &7 {Sql: [[UPDATE items SET stock = $1 WHERE id = $2, ["0", "1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &27 {slot: A, statement: &8 {Sql: [[INSERT INTO orders (item) VALUES ($1), ["1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &28 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &29 {slot: A, statement: &3 {Redis: {name: DEL, text: 'DEL shop:item', arguments: [!bytes 'shop:item'], keys: [[DEL, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item c6c0376ca96f4cadb05\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'c6c0376ca96f4cadb0534acecc555c3e', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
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
          clock: {start: 1798795029.3496058, length: 0.9271173477172852}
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
          ports: &23 [12044, 21374, 24200, 24374, 33175, 34119, 34127, 34341, 35707, 35745, 37167, 38531, 38717, 39627, 40039, 40623, 41873, 41875, 42259, 45333, 45953, 46669]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 0d3c70c1197a4a88a3d\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "0d3c70c1197a4a88a3d9bb7509a3728c", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *6, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 14af5518215e414e8ae\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "14af5518215e414e8ae58ea87f6cff53", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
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
          clock: {start: 1798795030.3799164, length: 0.7682247161865234}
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
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item b7d50abcfb004586a0c\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'b7d50abcfb004586a0c58d1ff97a64a7', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *25
        - *26
        - *27
        - *28
        - *29
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 2fdf2119558c4ed4919\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "2fdf2119558c4ed4919ddf6c3cea6b31", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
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
          clock: {start: 1798795031.2883425, length: 0.5450692176818848}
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
            plan: {order: [A, B], pauses: [*37], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 2f10eebfe96241cd8a2\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "2f10eebfe96241cd8a23de13d4df189f", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *25
            - *26
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 6ca4e064d3ff4a04b14\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "6ca4e064d3ff4a04b143c5a060c4e716", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *32
            - *27
            - *28
            - &45 {slot: A, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 2}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace:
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
              clock: {start: 1798795032.0249565, length: 0.5848512649536133}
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
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item b72e6763aecf4bb59e8\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'b72e6763aecf4bb59e89738492f15ac2', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *25
            - *26
            - *27
            - *28
            - *29
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 9997c8e7b507459ca60\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "9997c8e7b507459ca60e7378aea46330", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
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
              clock: {start: 1798795039.2999933, length: 0.9361507892608643}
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
          runs:
          - trial: {plan: *24, conditions: &43 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *24
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 3bfccd8a068142eabf7\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "3bfccd8a068142eabf79ffd1feb1bf63", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *25
                - *26
                - *27
                - *28
                - *29
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item ee7f5a71ee8c41ce9d5\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'ee7f5a71ee8c41ce9d52e044cdbc8127', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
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
                  clock: {start: 1798795035.7173302, length: 0.6957333087921143}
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
                  states: [[[Absent], [{Expiring: 2975}]], [[{Expiring: 9931}], [{Expiring: 9918}]], [[{Expiring: 9912}], [{Expiring: 9877}]], [[{Expiring: 9875}], [{Expiring: 9874}]], [[{Expiring: 9872}], [{Expiring: 9872}]], [[{Expiring: 9864}], [Absent]], [[Absent], [{Expiring: 2991}]], [[{Expiring: 9898}], [{Expiring: 9883}]], [[{Expiring: 9871}], [{Expiring: 9852}]], [[{Expiring: 9820}], [Absent]]]
            has_references: false
          - trial: {plan: &44 {order: [A, B], pauses: [*15], swaps_workers: false}, conditions: *43, is_replay: false}
            run:
              Ok:
                plan: *44
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item a21589acd13747cb98c\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'a21589acd13747cb98cb3fd49e247a69', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *25
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item a9071fe608ad409784c\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'a9071fe608ad409784c0561fba121486', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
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
                  clock: {start: 1798795036.4705114, length: 0.7697856426239014}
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
                  states: [[[Absent], [{Expiring: 2983}]], [[{Expiring: 9810}], [{Expiring: 9792}]], [[{Expiring: 9751}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: *44, conditions: &63 {keys: [[0, !bytes 'shop:item']], expiring: [0], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *44
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 2fd7b9f3bfed421b9e0\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "2fd7b9f3bfed421b9e01c57adb327cc5", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *9, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 68fab231ebf5425b978\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "68fab231ebf5425b978530c19f053919", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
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
                  clock: {start: 1798795037.3176746, length: 0.7139372825622559}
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
                  states: [[[Absent], [{Expiring: 2977}]], [[Absent], [{Expiring: 2986}]], [[{Expiring: 9915}], [{Expiring: 9908}]], [[{Expiring: 9901}], [{Expiring: 9894}]], [[{Expiring: 9892}], [{Expiring: 9886}]], [[{Expiring: 9880}], [{Expiring: 9873}]], [[{Expiring: 9854}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &64 {order: [A, B], pauses: [*16], swaps_workers: false}, conditions: *63, is_replay: false}
            run:
              Ok:
                plan: *64
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item ecf23318109446a5a5c\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'ecf23318109446a5a5c7de4755d5c593', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *25
                - *26
                - *27
                - *28
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 47807d85ada84a559ae\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "47807d85ada84a559ae53bfd9200d094", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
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
                  clock: {start: 1798795038.091302, length: 0.9767796993255615}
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
                  states: [[[Absent], [{Expiring: 2993}]], [[{Expiring: 9922}], [{Expiring: 9906}]], [[{Expiring: 9881}], [{Expiring: 9865}]], [[{Expiring: 9858}], [{Expiring: 9833}]], [[Absent], [{Expiring: 2999}]], [[{Expiring: 9930}], [{Expiring: 9926}]], [[{Expiring: 9922}], [{Expiring: 9916}]], [[{Expiring: 9880}], [{Expiring: 9865}]], [[{Expiring: 9841}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: true
          - trial: {plan: *64, conditions: *43, is_replay: false}
            run:
              Ok:
                plan: *64
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 97114d98f3674480b63\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "97114d98f3674480b635b502743840fe", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *25
                - *26
                - *27
                - *28
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 8efa22819ad445ffb55\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "8efa22819ad445ffb556943a29558f74", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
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
                  clock: {start: 1798795040.4744518, length: 0.8697268962860107}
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
                  states: [[[Absent], [{Expiring: 2991}]], [[{Expiring: 9897}], [{Expiring: 9869}]], [[{Expiring: 9868}], [{Expiring: 9863}]], [[{Expiring: 9844}], [{Expiring: 9821}]], [[{Expiring: 9657}], [{Expiring: 9642}]], [[{Expiring: 9612}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: *64, conditions: *63, is_replay: true}
            run:
              Ok:
                plan: *64
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 1a3a7c24c22a47f7824\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "1a3a7c24c22a47f782401834b8f40ade", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *25
                - *26
                - *27
                - *28
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 27e150d4f5ee407a9f9\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "27e150d4f5ee407a9f92b82cb6fa7af7", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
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
                  clock: {start: 1798795041.4062212, length: 1.0059363842010498}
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
                  states: [[[Absent], [{Expiring: 2995}]], [[{Expiring: 9923}], [{Expiring: 9918}]], [[{Expiring: 9906}], [{Expiring: 9885}]], [[{Expiring: 9862}], [{Expiring: 9838}]], [[Absent], [{Expiring: 2990}]], [[{Expiring: 9860}], [{Expiring: 9826}]], [[{Expiring: 9803}], [{Expiring: 9792}]], [[{Expiring: 9758}], [{Expiring: 9735}]], [[{Expiring: 9718}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: true
        sources:
          "0": {was_tried: true, traces: [[*14, [{file: shop.py, line: 76, function: acquire, is_package: false}, {file: shop.py, line: 331, function: loser_releases, is_package: false}]]], naming_table: []}
          "1": {was_tried: true, traces: [[*13, [{file: shop.py, line: 334, function: loser_releases, is_package: false}]]], naming_table: []}
          "3":
            was_tried: true
            traces: [[*37, [&79 {file: shop.py, line: 57, function: unguarded, is_package: false}, {file: shop.py, line: 332, function: loser_releases, is_package: false}]]]
            naming_table: [[3930722962, *79]]
        failure: null
  unchecked: []
  independent: []
  aborted: null
