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
      serial: &39
      - plan: &23 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 291a61239f1a409d8a9\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "291a61239f1a409d8a9e780797cdcb02", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &24 {slot: A, statement: &2 {Sql: [[SELECT stock FROM items WHERE id = $1, ["1"]]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &5 {Rows: {columns: [stock], first: ["1"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &25 {slot: A, statement: &6 {Sql: [[UPDATE items SET stock = $1 WHERE id = $2, ["0", "1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &26 {slot: A, statement: &7 {Sql: [[INSERT INTO orders (item) VALUES ($1), ["1"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &27 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 291a61239f1a409d8a9\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "291a61239f1a409d8a9e780797cdcb02"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item cef537da6e3f49d5bdc\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'cef537da6e3f49d5bdcc53ee87d14173', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &28 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: &8 {Rows: {columns: [stock], first: ["0"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &29 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item cef537da6e3f49d5bdc\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'cef537da6e3f49d5bdcc53ee87d14173'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &30 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}]
        trace: &31
        - &35 [{id: &13 {actor: A, label: 2982580327, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &36 [{id: &14 {actor: A, label: 3463327077, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &60 [{id: &34 {actor: A, label: 3930722962, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &61 [{id: &37 {actor: A, label: 2716631783, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &62 [{id: &15 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: &16 {actor: A, label: 3734284756, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [{id: &9 {actor: B, label: 2982580327, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: &10 {actor: B, label: 3463327077, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: &11 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - [{id: &12 {actor: B, label: 3734284756, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        reached: 0
        exchanges: &32 [&38 {slot: A, request: POST /lease_only, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold'}, {slot: B, request: POST /lease_only, status: 410, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold out'}]
        endings: &33 {A: &18 {has_succeeded: true, exit: {Code: 0}, stdout: sold, stderr: ""}, B: &17 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 410\n"}}
        logs: {}
        state:
          clock: {start: 1798831201.3094828, length: 0.5228114128112793}
          changes:
          - &19
            table: &3 {name: items, columns: [&4 {name: id, is_key: true, data_type: "", is_generated: false}, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: fence, is_key: false, data_type: "", is_generated: false}], quoted: public.items, is_view: false}
            row: ["1", "0", "0"]
            count: 1
          - &20
            table: *3
            row: ["1", "1", "0"]
            count: -1
          - {table: &21 {name: orders, columns: [*4, {name: item, is_key: false, data_type: "", is_generated: false}], quoted: public.orders, is_view: false}, row: ["2", "1"], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &22 [18616, 22768, 26339, 27985, 32945, 33765, 33789, 33823, 36561, 37941, 37987, 40751, 40835, 40987, 42469, 42723, 43021, 44615, 45115, 45229, 45511, 45753]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item eb2063c2b7914cb786f\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'eb2063c2b7914cb786fe52984606f0fa', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *5, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *6, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *7, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item eb2063c2b7914cb786f\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'eb2063c2b7914cb786fe52984606f0fa'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 01843a2070a8454f9bd\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "01843a2070a8454f9bd3a1ca94e247ec", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *8, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 01843a2070a8454f9bd\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "01843a2070a8454f9bd3a1ca94e247ec"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: A}]
        trace:
        - [{id: *9, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *10, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &50 {actor: B, label: 3930722962, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &51 {actor: B, label: 2716631783, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [{id: *13, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: *14, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: *15, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - [{id: *16, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        reached: 0
        exchanges: [&56 {slot: B, request: POST /lease_only, status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold'}, &55 {slot: A, request: POST /lease_only, status: 410, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes 'sold out'}]
        endings: &57 {A: *17, B: *18}
        logs: {}
        state:
          clock: {start: 1798831201.865748, length: 0.39661264419555664}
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
        steps:
        - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 773c3aa79f98408b81c\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "773c3aa79f98408b81c228acba5be14a", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *24
        - *25
        - *26
        - *27
        - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 773c3aa79f98408b81c\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "773c3aa79f98408b81c228acba5be14a"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item f925cffbdea54031897\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'f925cffbdea54031897b7ec5b0717c70', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *28
        - *29
        - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item f925cffbdea54031897\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'f925cffbdea54031897b7ec5b0717c70'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: *30
        trace: *31
        reached: 0
        exchanges: *32
        endings: *33
        logs: {}
        state:
          clock: {start: 1798831202.323735, length: 0.758331298828125}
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
            plan: &75 {order: [A, B], pauses: [*34], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item dbd92f2f85304ea4b1f\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'dbd92f2f85304ea4b1f3be88ffd7a6ea', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *24
            - *25
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 6bfeba8ba611464ba5d\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "6bfeba8ba611464ba5df84e9f562525a", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *26
            - *27
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item dbd92f2f85304ea4b1f\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'dbd92f2f85304ea4b1f3be88ffd7a6ea'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: &76 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Ended: B}, {Answered: 2}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}]
            trace: &77
            - *35
            - *36
            - [&42 {id: *9, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&43 {id: *34, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - &44 [{id: *37, position: 0, pauses_before: 1, is_uncontended: true}, 4]
            - &45 [&53 {id: *15, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            - &46 [&54 {id: *16, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            reached: 1
            exchanges: &47 [*38, {slot: B, request: POST /lease_only, status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<!doctype html>\n<html lang=en>\n<title>409 Conflict</title>\n<h1>Conflict</h1>\n<p>A conflict happened while processing the request. The resource might have been modified while the request was being processed.</p>\n"}]
            endings: &48 {A: *18, B: {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
            logs: {}
            state:
              clock: {start: 1798831203.170055, length: 0.5202054977416992}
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
        serial: *39
        order_varies: false
        entries:
        - Reference:
            plan: *23
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 5406429954ee48849ff\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "5406429954ee48849ff9d8de6395093f", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *24
            - *25
            - *26
            - *27
            - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 5406429954ee48849ff\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "5406429954ee48849ff9d8de6395093f"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 90d7991ee2ea4cfa964\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "90d7991ee2ea4cfa9649b86a9433d9f0", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *28
            - *29
            - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 90d7991ee2ea4cfa964\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "90d7991ee2ea4cfa9649b86a9433d9f0"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: *30
            trace: *31
            reached: 0
            exchanges: *32
            endings: *33
            logs: {}
            state:
              clock: {start: 1798831208.0957675, length: 0.3442537784576416}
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
          keys: [[0, !bytes 'shop:item']]
          are_known: false
          denied: [0]
          runs:
          - trial: {plan: *23, conditions: &40 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *23
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item ad72738c4e5649d8b19\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'ad72738c4e5649d8b1958f5bf1a09bb7', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *24
                - *25
                - *26
                - *27
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item ad72738c4e5649d8b19\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'ad72738c4e5649d8b1958f5bf1a09bb7'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 1f0b7023215c46778f6\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "1f0b7023215c46778f6a853e81d69df8", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *28
                - *29
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 1f0b7023215c46778f6\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "1f0b7023215c46778f6a853e81d69df8"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *30
                trace: *31
                reached: 0
                exchanges: *32
                endings: *33
                logs: {}
                state:
                  clock: {start: 1798831205.7030885, length: 0.3711729049682617}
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
                  conditions: *40
                  states: [[[Absent], [{Expiring: 2993}]], [[{Expiring: 9957}], [{Expiring: 9953}]], [[{Expiring: 9946}], [{Expiring: 9933}]], [[{Expiring: 9930}], [{Expiring: 9928}]], [[{Expiring: 9926}], [{Expiring: 9923}]], [[{Expiring: 9913}], [Absent]], [[Absent], [{Expiring: 2985}]], [[{Expiring: 9941}], [{Expiring: 9930}]], [[{Expiring: 9927}], [{Expiring: 9925}]], [[{Expiring: 9904}], [Absent]]]
            has_references: false
          - trial: {plan: &41 {order: [A, B], pauses: [*14], swaps_workers: false}, conditions: *40, is_replay: false}
            run:
              Ok:
                plan: *41
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item fd3324ad2f184fc3a32\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'fd3324ad2f184fc3a3268990f9a9e803', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *24
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 25c32c806502460ea89\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "25c32c806502460ea8905229756c88df", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *25
                - *26
                - *27
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item fd3324ad2f184fc3a32\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'fd3324ad2f184fc3a3268990f9a9e803'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Ended: B}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}]
                trace:
                - *35
                - &49 [*42, 2]
                - &52 [{id: *14, position: 0, pauses_before: 1, is_uncontended: true}, 1]
                - [*43, 3]
                - *44
                - *45
                - *46
                reached: 1
                exchanges: *47
                endings: *48
                logs: {}
                state:
                  clock: {start: 1798831206.1008377, length: 0.3753514289855957}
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
                  conditions: *40
                  states: [[[Absent], [{Expiring: 2991}]], [[{Expiring: 9811}], [{Expiring: 9807}]], [[{Expiring: 9758}], [{Expiring: 9753}]], [[{Expiring: 9752}], [{Expiring: 9740}]], [[{Expiring: 9739}], [{Expiring: 9738}]], [[{Expiring: 9731}], [{Expiring: 9727}]], [[{Expiring: 9713}], [Absent]]]
            has_references: false
          - trial: {plan: *41, conditions: &58 {keys: [[0, !bytes 'shop:item']], expiring: [0], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *41
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 4ee8334ff7fb407ba6d\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "4ee8334ff7fb407ba6d59b71cd14b5e4", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item df5e7483e0c44b0c976\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'df5e7483e0c44b0c976c719f19e8b51f', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - &64 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *5, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &65 {slot: B, statement: *6, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &66 {slot: B, statement: *7, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *29
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item df5e7483e0c44b0c976\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'df5e7483e0c44b0c976c719f19e8b51f'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *27
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 4ee8334ff7fb407ba6d\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "4ee8334ff7fb407ba6d59b71cd14b5e4"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Paused: 1}, {LockExpired: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 1}, {Answered: 8}, {Answered: 9}, {Ended: A}]
                trace:
                - *35
                - *49
                - [&67 {id: *10, position: 1, pauses_before: 1, is_uncontended: false}, 3]
                - [&68 {id: *50, position: 1, pauses_before: 1, is_uncontended: false}, 4]
                - [{id: *51, position: 1, pauses_before: 1, is_uncontended: false}, 5]
                - [{id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 6]
                - [{id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 7]
                - *52
                - [*53, 8]
                - [*54, 9]
                reached: 1
                exchanges: [*55, *56]
                endings: *57
                logs: {}
                state:
                  clock: {start: 1798831206.5019763, length: 0.564692497253418}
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
                  conditions: *58
                  states: [[[Absent], [{Expiring: 2999}]], [[Absent], [{Expiring: 2987}]], [[{Expiring: 9884}], [{Expiring: 9882}]], [[{Expiring: 9873}], [{Expiring: 9864}]], [[{Expiring: 9857}], [{Expiring: 9853}]], [[{Expiring: 9850}], [{Expiring: 9848}]], [[{Expiring: 9841}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &59 {order: [A, B], pauses: [*16, *10], swaps_workers: false}, conditions: *58, is_replay: false}
            run:
              Ok:
                plan: *59
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 8f538186b1414089b8b\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "8f538186b1414089b8b507d8891b7d11", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *24
                - *25
                - *26
                - *27
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 8f538186b1414089b8b\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "8f538186b1414089b8b507d8891b7d11"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item e3141e9079e8439abf0\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'e3141e9079e8439abf0071f56e05defd', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *28
                - *29
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item e3141e9079e8439abf0\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'e3141e9079e8439abf0071f56e05defd'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {LockExpired: A}, {Answered: 6}, {Paused: 7}, {Answered: 5}, {Ended: A}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}]
                trace:
                - *35
                - *36
                - *60
                - *61
                - *62
                - [*42, 6]
                - [{id: *16, position: 0, pauses_before: 2, is_uncontended: false}, 5]
                - [{id: *10, position: 1, pauses_before: 2, is_uncontended: true}, 7]
                - [{id: *11, position: 1, pauses_before: 2, is_uncontended: true}, 8]
                - [{id: *12, position: 1, pauses_before: 2, is_uncontended: true}, 9]
                reached: 2
                exchanges: *32
                endings: *33
                logs: {}
                state:
                  clock: {start: 1798831207.1166172, length: 0.3552875518798828}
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
                  conditions: *58
                  states: [[[Absent], [{Expiring: 3000}]], [[{Expiring: 9979}], [{Expiring: 9977}]], [[{Expiring: 9976}], [{Expiring: 9971}]], [[{Expiring: 9970}], [{Expiring: 9966}]], [[{Expiring: 9964}], [{Expiring: 9963}]], [[Absent], [{Expiring: 2995}]], [[{Expiring: 9915}], [{Expiring: 9914}]], [[{Expiring: 9891}], [{Expiring: 9887}]], [[{Expiring: 9875}], [{Expiring: 9872}]], [[{Expiring: 9868}], [Absent]]]
            has_references: false
          - trial: {plan: &63 {order: [A, B], pauses: [*15], swaps_workers: false}, conditions: *58, is_replay: false}
            run:
              Ok:
                plan: *63
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 622259649f6e4cb2ab7\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "622259649f6e4cb2ab7935e474a73ffc", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *24
                - *25
                - *26
                - *27
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 12b5b2ac52824f7eb7f\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "12b5b2ac52824f7eb7fc1122455f08fe", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *64
                - *65
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 622259649f6e4cb2ab7\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "622259649f6e4cb2ab7935e474a73ffc"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *66
                - *29
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 12b5b2ac52824f7eb7f\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "12b5b2ac52824f7eb7fc1122455f08fe"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: &71 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {LockExpired: A}, {Answered: 5}, {Answered: 6}, {Waited: 7}, {Answered: 4}, {Answered: 7}, {Answered: 8}, {Ended: A}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
                trace: &72
                - *35
                - *36
                - *60
                - *61
                - &69 [*42, 5]
                - [*67, 6]
                - [*68, 7]
                - &70 [*53, 4]
                - [{id: *16, position: 0, pauses_before: 1, is_uncontended: false}, 8]
                - [{id: *51, position: 1, pauses_before: 1, is_uncontended: true}, 9]
                - [{id: *11, position: 1, pauses_before: 1, is_uncontended: true}, 10]
                - [{id: *12, position: 1, pauses_before: 1, is_uncontended: true}, 11]
                reached: 1
                exchanges: &73 [*38, *56]
                endings: &74 {A: *18, B: *18}
                logs: {}
                state:
                  clock: {start: 1798831207.5356295, length: 0.5174117088317871}
                  changes:
                  - *19
                  - *20
                  - {table: *21, row: ["14", "1"], count: 1}
                  - {table: *21, row: ["15", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *22
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *58
                  states: [[[Absent], [{Expiring: 3000}]], [[{Expiring: 9924}], [{Expiring: 9910}]], [[{Expiring: 9901}], [{Expiring: 9892}]], [[{Expiring: 9889}], [{Expiring: 9882}]], [[Absent], [{Expiring: 2999}]], [[{Expiring: 9942}], [{Expiring: 9940}]], [[{Expiring: 9928}], [{Expiring: 9924}]], [[{Expiring: 9899}], [{Expiring: 9895}]], [[{Expiring: 9886}], [{Expiring: 9868}]], [[{Expiring: 9852}], [{Expiring: 9842}]], [[{Expiring: 9836}], [{Expiring: 9834}]], [[{Expiring: 9828}], [Absent]]]
            has_references: true
          - trial: {plan: *63, conditions: *40, is_replay: false}
            run:
              Ok:
                plan: *63
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 8d6048f0cbf74391940\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "8d6048f0cbf74391940af03c44b9cc1f", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *24
                - *25
                - *26
                - *27
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 64b51ee84d184da7b4b\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "64b51ee84d184da7b4bf0590a1958bc6", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 8d6048f0cbf74391940\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "8d6048f0cbf74391940af03c44b9cc1f"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {Answered: 5}, {Ended: B}, {Answered: 4}, {Answered: 6}, {Ended: A}]
                trace:
                - *35
                - *36
                - *60
                - *61
                - *69
                - *70
                - *46
                reached: 1
                exchanges: *47
                endings: *48
                logs: {}
                state:
                  clock: {start: 1798831208.5165155, length: 0.32810187339782715}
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
                  conditions: *40
                  states: [[[Absent], [{Expiring: 3000}]], [[{Expiring: 9948}], [{Expiring: 9932}]], [[{Expiring: 9920}], [{Expiring: 9905}]], [[{Expiring: 9902}], [{Expiring: 9899}]], [[{Expiring: 9829}], [{Expiring: 9825}]], [[{Expiring: 9809}], [{Expiring: 9808}]], [[{Expiring: 9797}], [Absent]]]
            has_references: false
          - trial: {plan: *63, conditions: *58, is_replay: true}
            run:
              Ok:
                plan: *63
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item a60ebc7246994106804\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'a60ebc7246994106804d508fd644a7a0', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *24
                - *25
                - *26
                - *27
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 35754940bbe544cc984\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "35754940bbe544cc984e97b2415039ad", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *64
                - *65
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item a60ebc7246994106804\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'a60ebc7246994106804d508fd644a7a0'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *66
                - *29
                - {slot: B, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 35754940bbe544cc984\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "35754940bbe544cc984e97b2415039ad"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *71
                trace: *72
                reached: 1
                exchanges: *73
                endings: *74
                logs: {}
                state:
                  clock: {start: 1798831208.8663356, length: 0.46314191818237305}
                  changes:
                  - *19
                  - *20
                  - {table: *21, row: ["18", "1"], count: 1}
                  - {table: *21, row: ["19", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *22
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *58
                  states: [[[Absent], [{Expiring: 2999}]], [[{Expiring: 9951}], [{Expiring: 9949}]], [[{Expiring: 9948}], [{Expiring: 9935}]], [[{Expiring: 9934}], [{Expiring: 9932}]], [[Absent], [{Expiring: 2997}]], [[{Expiring: 9914}], [{Expiring: 9903}]], [[{Expiring: 9888}], [{Expiring: 9875}]], [[{Expiring: 9855}], [{Expiring: 9847}]], [[{Expiring: 9824}], [{Expiring: 9823}]], [[{Expiring: 9806}], [{Expiring: 9800}]], [[{Expiring: 9789}], [{Expiring: 9772}]], [[{Expiring: 9741}], [Absent]]]
            has_references: true
          - trial: {plan: *75, conditions: &78 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false, denial: {key: 0, failure: Timeout}}, is_replay: false}
            run:
              Ok:
                plan: *75
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item 320b6be72aaa4300be2\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "320b6be72aaa4300be213cedd499994b", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *24
                - *25
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item 398ed39d49fe4f938c1\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes "398ed39d49fe4f938c1d696a77200eb5", [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *26
                - *27
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item 320b6be72aaa4300be2\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes "320b6be72aaa4300be213cedd499994b"], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *76
                trace: *77
                reached: 1
                exchanges: *47
                endings: *48
                logs: {}
                state:
                  clock: {start: 1798831209.5487807, length: 0.6440086364746094}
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
                  conditions: *78
                  states: [[[Absent], [{Expiring: 2974}]], [[{Expiring: 9908}], [{Expiring: 9885}]], [[{Expiring: 15985}], [{Expiring: 15965}]], [[{Expiring: 15922}], [{Expiring: 15907}]], [[{Expiring: 15892}], [{Expiring: 15878}]], [[{Expiring: 15859}], [{Expiring: 15838}]], [[{Expiring: 15817}], [Absent]]]
            has_references: false
          - trial: {plan: *75, conditions: &79 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false, denial: {key: 0, failure: Error}}, is_replay: false}
            run:
              Ok:
                plan: *75
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item ce071f0cc36641b686f\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'ce071f0cc36641b686fb63f82ab9d8db', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *24
                - *25
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item da0f9b25cb9b41b7b6d\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'da0f9b25cb9b41b7b6d64749e43e6efa', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Error: {message: locklab_source_probe, conflict: null}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: Reject, overlaps_job: false, follows_response: false}
                - *26
                - *27
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item ce071f0cc36641b686f\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'ce071f0cc36641b686fb63f82ab9d8db'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *76
                trace: *77
                reached: 1
                exchanges: &80 [*38, {slot: B, request: POST /lease_only, status: 500, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: !bytes "<!doctype html>\n<html lang=en>\n<title>500 Internal Server Error</title>\n<h1>Internal Server Error</h1>\n<p>The server encountered an internal error and was unable to complete your request. Either the server is overloaded or there is an error in the application.</p>\n"}]
                endings: &81 {A: *18, B: {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 500\n"}}
                logs:
                  B: "[2027-01-01 19:20:10,750] ERROR in app: Exception on /lease_only [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 155, in view\n    with lock():\n  File \"/usr/lib/python3.11/contextlib.py\", line 137, in __enter__\n    return next(self.gen)\n           ^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 86, in lease\n    token = acquire(ttl)\n            ^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 76, in acquire\n    require(store.set(KEY, token, nx=True, ex=ttl))\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/utils.py\", line 523, in wrapper\n    return func(*args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 4457, in set\n    return self.execute_command(\"SET\", *pieces, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 867, in execute_command\n    return self._execute_command(*args, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 889, in _execute_command\n    result = conn.retry.call_with_retry(\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 890, in <lambda>\n    lambda: self._send_command_parse_response(\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 819, in _send_command_parse_response\n    return self.parse_response(conn, command_name, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 935, in parse_response\n    response = connection.read_response()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/connection.py\", line 1437, in read_response\n    raise response\nredis.exceptions.ResponseError: REJECTED locklab_source_probe\n127.0.0.1 - - [01/Jan/2027 19:20:10] \"\e[35m\e[1mPOST /lease_only HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831210.261483, length: 0.7917122840881348}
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
                  conditions: *79
                  states: [[[Absent], [{Expiring: 2991}]], [[{Expiring: 9880}], [{Expiring: 9835}]], [[{Expiring: 15986}], [{Expiring: 15983}]], [[{Expiring: 15932}], [{Expiring: 15911}]], [[{Expiring: 15897}], [{Expiring: 15887}]], [[{Expiring: 15875}], [{Expiring: 15870}]], [[{Expiring: 15861}], [Absent]]]
            has_references: false
          - trial: {plan: *75, conditions: &82 {keys: [[0, !bytes 'shop:item']], expiring: [], is_real_time: false, denial: {key: 0, failure: Disconnect}}, is_replay: false}
            run:
              Ok:
                plan: *75
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: SET, text: "SET shop:item eeb437656411415b9fd\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'eeb437656411415b9fda5f930b1cb378', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: OK}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *24
                - *25
                - {slot: B, statement: {Redis: {name: SET, text: "SET shop:item ae3abc82c39c444caa9\u2026 NX EX 3", arguments: [!bytes 'shop:item', !bytes 'ae3abc82c39c444caa9a7a3a2c29d5bd', [78, 88], [69, 88], [51]], keys: [[SET, !bytes 'shop:item']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - *26
                - *27
                - {slot: A, statement: {Redis: {name: EVAL, text: "EVAL if redis.call('get'\u2026 1 shop:item eeb437656411415b9fd\u2026", arguments: [!bytes 'if redis.call(''get'', KEYS[1]) == ARGV[1] then return redis.call(''del'', KEYS[1]) end return 0', [49], !bytes 'shop:item', !bytes 'eeb437656411415b9fda5f930b1cb378'], keys: [[EVAL, !bytes 'shop:item']], script_hash: "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", parts: ["8016a5a90dc7f897"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *76
                trace: *77
                reached: 1
                exchanges: *80
                endings: *81
                logs:
                  B: "[2027-01-01 19:20:11,322] ERROR in app: Exception on /lease_only [POST]\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 1511, in wsgi_app\n    response = self.full_dispatch_request()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 919, in full_dispatch_request\n    rv = self.handle_user_exception(e)\n         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 917, in full_dispatch_request\n    rv = self.dispatch_request()\n         ^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/flask/app.py\", line 902, in dispatch_request\n    return self.ensure_sync(self.view_functions[rule.endpoint])(**view_args)  # type: ignore[no-any-return]\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 155, in view\n    with lock():\n  File \"/usr/lib/python3.11/contextlib.py\", line 137, in __enter__\n    return next(self.gen)\n           ^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 86, in lease\n    token = acquire(ttl)\n            ^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/shop.py\", line 76, in acquire\n    require(store.set(KEY, token, nx=True, ex=ttl))\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/utils.py\", line 523, in wrapper\n    return func(*args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/commands/core.py\", line 4457, in set\n    return self.execute_command(\"SET\", *pieces, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 867, in execute_command\n    return self._execute_command(*args, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 889, in _execute_command\n    result = conn.retry.call_with_retry(\n             ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 132, in call_with_retry\n    raise error\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/retry.py\", line 120, in call_with_retry\n    return do()\n           ^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 890, in <lambda>\n    lambda: self._send_command_parse_response(\n            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 819, in _send_command_parse_response\n    return self.parse_response(conn, command_name, **options)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/client.py\", line 935, in parse_response\n    response = connection.read_response()\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/connection.py\", line 1407, in read_response\n    response = self._parser.read_response(\n               ^^^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/hiredis.py\", line 238, in read_response\n    self.read_from_socket(timeout=timeout)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/_parsers/hiredis.py\", line 194, in read_from_socket\n    raise ConnectionError(SERVER_CLOSED_CONNECTION_ERROR)\nredis.exceptions.ConnectionError: Connection closed by server.\n127.0.0.1 - - [01/Jan/2027 19:20:11] \"\e[35m\e[1mPOST /lease_only HTTP/1.1\e[0m\" 500 -\n"
                state:
                  clock: {start: 1798831211.0938094, length: 0.4696357250213623}
                  changes:
                  - *19
                  - *20
                  - {table: *21, row: ["22", "1"], count: 1}
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *22
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *82
                  states: [[[Absent], [{Expiring: 3000}]], [[{Expiring: 9941}], [{Expiring: 9937}]], [[{Expiring: 15987}], [{Expiring: 15980}]], [[{Expiring: 15954}], [{Expiring: 15942}]], [[{Expiring: 15922}], [{Expiring: 15920}]], [[{Expiring: 15919}], [{Expiring: 15918}]], [[{Expiring: 15905}], [Absent]]]
            has_references: false
        sources:
          "0":
            was_tried: true
            traces: [[*13, [{file: shop.py, line: 76, function: acquire, is_package: false}, {file: shop.py, line: 86, function: lease, is_package: false}, {file: shop.py, line: 155, function: view, is_package: false}]]]
            naming_table: []
          "4":
            was_tried: true
            traces: [[*14, [&84 {file: shop.py, line: 43, function: stock, is_package: false}, &85 {file: shop.py, line: 53, function: unguarded, is_package: false}, &83 {file: shop.py, line: 156, function: view, is_package: false}]], [*34, [&86 {file: shop.py, line: 57, function: unguarded, is_package: false}, *83]]]
            naming_table: [[3463327077, *84], [3463327077, *85], [3930722962, *86]]
        failure: null
  unchecked: []
  independent: []
  aborted: null
