Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, bottleneck: null, refusals: null}
  catalog:
    tables: [bookings, orders, products, redemptions]
    indirect: []
    routines: []
    committing: []
    compound: []
    notifying: []
    triggered: []
    deferred: {}
    unique: {bookings: ["1:id"], orders: ["1:id"], products: ["1:id"], redemptions: ["1:id"]}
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
      serial: &41
      - plan: &25 {order: [A, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 3643507ee63917e9074\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes "3643507ee63917e907419aee2eeb2d75", !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &26 {slot: A, statement: &2 {Sql: [[SELECT stock FROM products WHERE id = 1, []]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &7 {Rows: {columns: [stock], first: ["1"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &27 {slot: A, statement: &8 {Sql: [[UPDATE products SET stock = $1 WHERE id = 1, ["0"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &28 {slot: A, statement: &9 {Sql: [[INSERT INTO orders (product_id) VALUES (1), []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &29 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 3643507ee63917e9074\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes "3643507ee63917e907419aee2eeb2d75"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 25e03ba6feabb96d3c7\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes "25e03ba6feabb96d3c7f83b61b734ce3", !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &30 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: &10 {Rows: {columns: [stock], first: ["0"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &31 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 25e03ba6feabb96d3c7\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes "25e03ba6feabb96d3c7f83b61b734ce3"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &32 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}]
        trace: &33
        - &37 [{id: &15 {actor: A, label: 1673404084, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &38 [{id: &16 {actor: A, label: 1062175547, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &62 [{id: &36 {actor: A, label: 586979730, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &63 [{id: &39 {actor: A, label: 387111493, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &64 [{id: &17 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: &18 {actor: A, label: 2577607340, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [{id: &11 {actor: B, label: 1673404084, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: &12 {actor: B, label: 1062175547, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: &13 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - [{id: &14 {actor: B, label: 2577607340, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        reached: 0
        exchanges: &34 [&40 {slot: A, request: 'GET /only?buyer=1', status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, &66 {slot: B, request: 'GET /only?buyer=2', status: 410, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &35 {A: &20 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: &19 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 410\n"}}
        logs: {}
        state:
          clock: {start: 1798832906.3291626, length: 1.2705464363098145}
          changes:
          - table: &21
              name: orders
              columns: [&3 {name: id, is_key: true, data_type: "", is_generated: false}, {name: product_id, is_key: false, data_type: "", is_generated: false}, {name: buyer, is_key: false, data_type: "", is_generated: false}, &4 {name: created_at, is_key: false, data_type: "", is_generated: false}, &5 {name: updated_at, is_key: false, data_type: "", is_generated: false}]
              quoted: public.orders
              is_view: false
            row: ["2", "1", null, "2027-01-01 19:48:26.732415", null]
            count: 1
          - &22
            table: &6
              name: products
              columns: [*3, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: lock_version, is_key: false, data_type: "", is_generated: false}, *4, *5]
              quoted: public.products
              is_view: false
            row: ["1", "0", "0", null, null]
            count: 1
          - &23
            table: *6
            row: ["1", "1", "0", null, null]
            count: -1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &24 [13956, 15228, 18578, 20632, 33747, 34167, 35435, 35449, 37585, 38047, 39235, 40695, 40953, 41583, 41893, 43155, 43671, 43689, 43969, 44391, 44553, 46741]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 6642514da8295fb707c\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes "6642514da8295fb707c6389043178a67", !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 6642514da8295fb707c\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes "6642514da8295fb707c6389043178a67"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 18186c60c5d409be541\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes "18186c60c5d409be541dd71d4c5dc8bf", !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *10, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 18186c60c5d409be541\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes "18186c60c5d409be541dd71d4c5dc8bf"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: A}]
        trace:
        - [{id: *11, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - [{id: *12, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [{id: &53 {actor: B, label: 586979730, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - [{id: &54 {actor: B, label: 387111493, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - [{id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: *14, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [{id: *15, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: *16, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: *17, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - [{id: *18, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        reached: 0
        exchanges: [&58 {slot: B, request: 'GET /only?buyer=2', status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, {slot: A, request: 'GET /only?buyer=1', status: 410, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: {A: *19, B: *20}
        logs: {}
        state:
          clock: {start: 1798832907.75229, length: 1.1645920276641846}
          changes:
          - table: *21
            row: ["3", "1", null, "2027-01-01 19:48:28.032261", null]
            count: 1
          - *22
          - *23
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
        - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 6dfa28f6720eb799ddf\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes "6dfa28f6720eb799ddf337de9b47db51", !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *26
        - *27
        - *28
        - *29
        - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 6dfa28f6720eb799ddf\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes "6dfa28f6720eb799ddf337de9b47db51"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 3fc47c8bee5f026ac09\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes "3fc47c8bee5f026ac0937e4465335166", !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *30
        - *31
        - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 3fc47c8bee5f026ac09\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes "3fc47c8bee5f026ac0937e4465335166"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: *32
        trace: *33
        reached: 0
        exchanges: *34
        endings: *35
        logs: {}
        state:
          clock: {start: 1798832909.0628552, length: 0.9263992309570312}
          changes:
          - table: *21
            row: ["4", "1", null, "2027-01-01 19:48:29.304448", null]
            count: 1
          - *22
          - *23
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
            plan: &79 {order: [A, B], pauses: [*36], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 f74b62e627e7f4ccd42\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes 'f74b62e627e7f4ccd4255edd4ae61127', !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *26
            - *27
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 771e8834692f16151fe\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes "771e8834692f16151fe281d602e819e9", !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 771e8834692f16151fe\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes "771e8834692f16151fe281d602e819e9"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *28
            - *29
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 f74b62e627e7f4ccd42\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes 'f74b62e627e7f4ccd4255edd4ae61127'], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: &80 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 2}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace: &81
            - *37
            - *38
            - &86 [&44 {id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&45 {id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - &87 [&46 {id: *36, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - &47 [&88 {id: *39, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            - &48 [&56 {id: *17, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - &49 [&57 {id: *18, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: &50 [*40, {slot: B, request: 'GET /only?buyer=2', status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
            endings: &51 {A: *20, B: &59 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
            logs: {}
            state:
              clock: {start: 1798832910.2296758, length: 1.1292457580566406}
              changes:
              - table: *21
                row: ["5", "1", null, "2027-01-01 19:48:30.560256", null]
                count: 1
              - *22
              - *23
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
        serial: *41
        order_varies: false
        entries:
        - Reference:
            plan: *25
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 db728adfc0a2ac0fd68\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes 'db728adfc0a2ac0fd686b8f9e5099b58', !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *26
            - *27
            - *28
            - *29
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 db728adfc0a2ac0fd68\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes 'db728adfc0a2ac0fd686b8f9e5099b58'], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 3e11a725ee7e8692d19\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes "3e11a725ee7e8692d19620621c4aaf2e", !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *30
            - *31
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 3e11a725ee7e8692d19\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes "3e11a725ee7e8692d19620621c4aaf2e"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: *32
            trace: *33
            reached: 0
            exchanges: *34
            endings: *35
            logs: {}
            state:
              clock: {start: 1798832920.6885242, length: 0.9152812957763672}
              changes:
              - table: *21
                row: ["16", "1", null, "2027-01-01 19:48:40.963369", null]
                count: 1
              - *22
              - *23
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
          keys: [[0, !bytes 'product:1']]
          are_known: false
          denied: [0]
          runs:
          - trial: {plan: *25, conditions: &42 {keys: [[0, !bytes 'product:1']], expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *25
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 f672c95398eba6774d4\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes 'f672c95398eba6774d4bb59fec465162', !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *26
                - *27
                - *28
                - *29
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 f672c95398eba6774d4\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes 'f672c95398eba6774d4bb59fec465162'], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 73b7b20a247f6d69e2f\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes "73b7b20a247f6d69e2fc29f20c73ec10", !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *30
                - *31
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 73b7b20a247f6d69e2f\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes "73b7b20a247f6d69e2fc29f20c73ec10"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *32
                trace: *33
                reached: 0
                exchanges: *34
                endings: *35
                logs: {}
                state:
                  clock: {start: 1798832914.8925354, length: 1.0287747383117676}
                  changes:
                  - table: *21
                    row: ["10", "1", null, "2027-01-01 19:48:35.1311", null]
                    count: 1
                  - *22
                  - *23
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *24
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *42
                  states: [[[Absent], [{Expiring: 4982}]], [[{Expiring: 9972}], [{Expiring: 9957}]], [[{Expiring: 9936}], [{Expiring: 9912}]], [[{Expiring: 9897}], [{Expiring: 9867}]], [[{Expiring: 9854}], [{Expiring: 9822}]], [[{Expiring: 9790}], [Absent]], [[Absent], [{Expiring: 4959}]], [[{Expiring: 9943}], [{Expiring: 9920}]], [[{Expiring: 9903}], [{Expiring: 9871}]], [[{Expiring: 9857}], [Absent]]]
            has_references: false
          - trial: {plan: &43 {order: [A, B], pauses: [*16], swaps_workers: false}, conditions: *42, is_replay: false}
            run:
              Ok:
                plan: *43
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 3af31f27c6108cf5f9d\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes "3af31f27c6108cf5f9daee4c4fe81b50", !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *26
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 264cf0171b9a7511c72\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes "264cf0171b9a7511c72af1de36e41c5b", !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 264cf0171b9a7511c72\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes "264cf0171b9a7511c72af1de36e41c5b"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *27
                - *28
                - *29
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 3af31f27c6108cf5f9d\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes "3af31f27c6108cf5f9daee4c4fe81b50"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Paused: 1}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}]
                trace:
                - *37
                - &52 [*44, 2]
                - [*45, 3]
                - &55 [{id: *16, position: 0, pauses_before: 1, is_uncontended: true}, 1]
                - [*46, 4]
                - *47
                - *48
                - *49
                reached: 1
                exchanges: *50
                endings: *51
                logs: {}
                state:
                  clock: {start: 1798832915.9846468, length: 0.8074824810028076}
                  changes:
                  - table: *21
                    row: ["11", "1", null, "2027-01-01 19:48:36.18269", null]
                    count: 1
                  - *22
                  - *23
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *24
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *42
                  states: [[[Absent], [{Expiring: 4969}]], [[{Expiring: 9859}], [{Expiring: 9858}]], [[{Expiring: 9846}], [{Expiring: 9836}]], [[{Expiring: 9773}], [{Expiring: 9760}]], [[{Expiring: 9700}], [{Expiring: 9692}]], [[{Expiring: 9683}], [{Expiring: 9637}]], [[{Expiring: 9596}], [{Expiring: 9571}]], [[{Expiring: 9533}], [Absent]]]
            has_references: false
          - trial: {plan: *43, conditions: &60 {keys: [[0, !bytes 'product:1']], expiring: [0], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *43
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 be2fc74e0607e4a8101\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes 'be2fc74e0607e4a810150f09c6e8c032', !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *10, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 f19b253e0eff5618e50\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes 'f19b253e0eff5618e50111ec26286ba6', !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - &68 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *7, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &69 {slot: B, statement: *8, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &70 {slot: B, statement: *9, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *31
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 f19b253e0eff5618e50\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes 'f19b253e0eff5618e50111ec26286ba6'], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *29
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 be2fc74e0607e4a8101\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes 'be2fc74e0607e4a810150f09c6e8c032'], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Paused: 1}, {LockExpired: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 1}, {Answered: 8}, {Answered: 9}, {Ended: A}]
                trace:
                - *37
                - *52
                - [&71 {id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 3]
                - [&72 {id: *53, position: 1, pauses_before: 1, is_uncontended: false}, 4]
                - [{id: *54, position: 1, pauses_before: 1, is_uncontended: false}, 5]
                - [{id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 6]
                - [*45, 7]
                - *55
                - [*56, 8]
                - [*57, 9]
                reached: 1
                exchanges: &73 [&65 {slot: A, request: 'GET /only?buyer=1', status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, *58]
                endings: &74 {A: *59, B: *20}
                logs: {}
                state:
                  clock: {start: 1798832916.9051664, length: 0.9777426719665527}
                  changes:
                  - table: *21
                    row: ["12", "1", null, "2027-01-01 19:48:37.391309", null]
                    count: 1
                  - *22
                  - *23
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *24
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *60
                  states: [[[Absent], [{Expiring: 4974}]], [[Absent], [{Expiring: 4976}]], [[{Expiring: 9954}], [{Expiring: 9935}]], [[{Expiring: 9919}], [{Expiring: 9901}]], [[{Expiring: 9875}], [{Expiring: 9851}]], [[{Expiring: 9828}], [{Expiring: 9818}]], [[{Expiring: 9794}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &61 {order: [A, B], pauses: [*18, *12], swaps_workers: false}, conditions: *60, is_replay: false}
            run:
              Ok:
                plan: *61
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 492b17cca51f8b369bf\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes "492b17cca51f8b369bfff2519fc26058", !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *26
                - *27
                - *28
                - *29
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 492b17cca51f8b369bf\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes "492b17cca51f8b369bfff2519fc26058"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 92c19a52b493adf59b4\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes "92c19a52b493adf59b436abce6131e10", !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *30
                - *31
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 92c19a52b493adf59b4\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes "92c19a52b493adf59b436abce6131e10"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {LockExpired: A}, {Answered: 6}, {Paused: 7}, {Answered: 5}, {Ended: A}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}]
                trace:
                - *37
                - *38
                - *62
                - *63
                - *64
                - [*44, 6]
                - [{id: *18, position: 0, pauses_before: 2, is_uncontended: false}, 5]
                - [{id: *12, position: 1, pauses_before: 2, is_uncontended: true}, 7]
                - [{id: *13, position: 1, pauses_before: 2, is_uncontended: true}, 8]
                - [{id: *14, position: 1, pauses_before: 2, is_uncontended: true}, 9]
                reached: 2
                exchanges: [*65, *66]
                endings: {A: *59, B: *19}
                logs: {}
                state:
                  clock: {start: 1798832917.9684532, length: 1.5724098682403564}
                  changes:
                  - table: *21
                    row: ["13", "1", null, "2027-01-01 19:48:38.211916", null]
                    count: 1
                  - *22
                  - *23
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *24
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *60
                  states: [[[Absent], [{Expiring: 4993}]], [[{Expiring: 9875}], [{Expiring: 9777}]], [[{Expiring: 9731}], [{Expiring: 9669}]], [[{Expiring: 9643}], [{Expiring: 9611}]], [[{Expiring: 9577}], [{Expiring: 9555}]], [[Absent], [{Expiring: 4940}]], [[{Expiring: 9949}], [{Expiring: 9866}]], [[{Expiring: 9816}], [{Expiring: 9808}]], [[{Expiring: 9794}], [{Expiring: 9785}]], [[{Expiring: 9757}], [Absent]]]
            has_references: false
          - trial: {plan: &67 {order: [A, B], pauses: [*17], swaps_workers: false}, conditions: *60, is_replay: false}
            run:
              Ok:
                plan: *67
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 3cc09bb53de66542182\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes "3cc09bb53de665421827a79fba764e38", !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *26
                - *27
                - *28
                - *29
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 a901c7389f8662c8b35\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes 'a901c7389f8662c8b356a583f1f1fd4a', !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *68
                - *69
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 3cc09bb53de66542182\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes "3cc09bb53de665421827a79fba764e38"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *70
                - *31
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 a901c7389f8662c8b35\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes 'a901c7389f8662c8b356a583f1f1fd4a'], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: &77 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {LockExpired: A}, {Answered: 5}, {Answered: 6}, {Waited: 7}, {Answered: 4}, {Answered: 7}, {Answered: 8}, {Ended: A}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
                trace: &78
                - *37
                - *38
                - *62
                - *63
                - &75 [*44, 5]
                - [*71, 6]
                - [*72, 7]
                - &76 [*56, 4]
                - [{id: *18, position: 0, pauses_before: 1, is_uncontended: false}, 8]
                - [{id: *54, position: 1, pauses_before: 1, is_uncontended: true}, 9]
                - [{id: *13, position: 1, pauses_before: 1, is_uncontended: true}, 10]
                - [{id: *14, position: 1, pauses_before: 1, is_uncontended: true}, 11]
                reached: 1
                exchanges: *73
                endings: *74
                logs: {}
                state:
                  clock: {start: 1798832919.6806548, length: 0.8187229633331299}
                  changes:
                  - table: *21
                    row: ["14", "1", null, "2027-01-01 19:48:39.809143", null]
                    count: 1
                  - table: *21
                    row: ["15", "1", null, "2027-01-01 19:48:40.073325", null]
                    count: 1
                  - *22
                  - *23
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *24
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *60
                  states: [[[Absent], [{Expiring: 4984}]], [[{Expiring: 9975}], [{Expiring: 9974}]], [[{Expiring: 9956}], [{Expiring: 9950}]], [[{Expiring: 9938}], [{Expiring: 9903}]], [[Absent], [{Expiring: 5000}]], [[{Expiring: 9976}], [{Expiring: 9969}]], [[{Expiring: 9954}], [{Expiring: 9922}]], [[{Expiring: 9883}], [{Expiring: 9873}]], [[{Expiring: 9858}], [{Expiring: 9838}]], [[{Expiring: 9791}], [{Expiring: 9774}]], [[{Expiring: 9734}], [{Expiring: 9725}]], [[{Expiring: 9680}], [Absent]]]
            has_references: true
          - trial: {plan: *67, conditions: *42, is_replay: false}
            run:
              Ok:
                plan: *67
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 c085616ce392b16c22a\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes 'c085616ce392b16c22aa0f3af9f682e8', !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *26
                - *27
                - *28
                - *29
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 73fd688dc70f788df4a\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes "73fd688dc70f788df4a705b5ed9d2ccc", !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 73fd688dc70f788df4a\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes "73fd688dc70f788df4a705b5ed9d2ccc"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 c085616ce392b16c22a\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes 'c085616ce392b16c22aa0f3af9f682e8'], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 4}, {Answered: 7}, {Ended: A}]
                trace:
                - *37
                - *38
                - *62
                - *63
                - *75
                - [*45, 6]
                - *76
                - *49
                reached: 1
                exchanges: *50
                endings: *51
                logs: {}
                state:
                  clock: {start: 1798832921.8731186, length: 1.014664649963379}
                  changes:
                  - table: *21
                    row: ["17", "1", null, "2027-01-01 19:48:42.188263", null]
                    count: 1
                  - *22
                  - *23
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *24
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *42
                  states: [[[Absent], [{Expiring: 4980}]], [[{Expiring: 9920}], [{Expiring: 9896}]], [[{Expiring: 9875}], [{Expiring: 9864}]], [[{Expiring: 9756}], [{Expiring: 9699}]], [[{Expiring: 9553}], [{Expiring: 9518}]], [[{Expiring: 9500}], [{Expiring: 9460}]], [[{Expiring: 9401}], [{Expiring: 9380}]], [[{Expiring: 9348}], [Absent]]]
            has_references: false
          - trial: {plan: *67, conditions: *60, is_replay: true}
            run:
              Ok:
                plan: *67
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 98cffb183a231d76ecd\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes "98cffb183a231d76ecd9077357adf987", !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *26
                - *27
                - *28
                - *29
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 0dd51c2a8c6303e2ad7\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes "0dd51c2a8c6303e2ad7f27791c3aa3af", !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *68
                - *69
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 98cffb183a231d76ecd\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes "98cffb183a231d76ecd9077357adf987"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *70
                - *31
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 0dd51c2a8c6303e2ad7\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes "0dd51c2a8c6303e2ad7f27791c3aa3af"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *77
                trace: *78
                reached: 1
                exchanges: *73
                endings: *74
                logs: {}
                state:
                  clock: {start: 1798832923.0287757, length: 1.123788833618164}
                  changes:
                  - table: *21
                    row: ["18", "1", null, "2027-01-01 19:48:43.262854", null]
                    count: 1
                  - table: *21
                    row: ["19", "1", null, "2027-01-01 19:48:43.70796", null]
                    count: 1
                  - *22
                  - *23
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *24
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *60
                  states: [[[Absent], [{Expiring: 4986}]], [[{Expiring: 9958}], [{Expiring: 9939}]], [[{Expiring: 9897}], [{Expiring: 9871}]], [[{Expiring: 9849}], [{Expiring: 9846}]], [[Absent], [{Expiring: 4985}]], [[{Expiring: 9963}], [{Expiring: 9953}]], [[{Expiring: 9931}], [{Expiring: 9908}]], [[{Expiring: 9855}], [{Expiring: 9830}]], [[{Expiring: 9808}], [{Expiring: 9746}]], [[{Expiring: 9684}], [{Expiring: 9669}]], [[{Expiring: 9651}], [{Expiring: 9638}]], [[{Expiring: 9620}], [Absent]]]
            has_references: true
          - trial: {plan: *79, conditions: &82 {keys: [[0, !bytes 'product:1']], expiring: [], is_real_time: false, denial: {key: 0, failure: Timeout}}, is_replay: false}
            run:
              Ok:
                plan: *79
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 809fa6b149ad6e1492f\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes "809fa6b149ad6e1492f65cfb47c8820a", !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *26
                - *27
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 8a3e4df10b04c6628dd\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes "8a3e4df10b04c6628ddcc6a022ee2ce9", !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 8a3e4df10b04c6628dd\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes "8a3e4df10b04c6628ddcc6a022ee2ce9"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *28
                - *29
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 809fa6b149ad6e1492f\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes "809fa6b149ad6e1492f65cfb47c8820a"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *80
                trace: *81
                reached: 1
                exchanges: *50
                endings: *51
                logs: {}
                state:
                  clock: {start: 1798832924.7416282, length: 0.5281236171722412}
                  changes:
                  - table: *21
                    row: ["20", "1", null, "2027-01-01 19:48:44.925692", null]
                    count: 1
                  - *22
                  - *23
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *24
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *82
                  states: [[[Absent], [{Expiring: 4980}]], [[{Expiring: 9977}], [{Expiring: 9976}]], [[{Expiring: 15983}], [{Expiring: 15979}]], [[{Expiring: 15951}], [{Expiring: 15950}]], [[{Expiring: 15930}], [{Expiring: 15923}]], [[{Expiring: 15918}], [{Expiring: 15914}]], [[{Expiring: 15903}], [{Expiring: 15886}]], [[{Expiring: 15863}], [Absent]]]
            has_references: false
          - trial: {plan: *79, conditions: &84 {keys: [[0, !bytes 'product:1']], expiring: [], is_real_time: false, denial: {key: 0, failure: Error}}, is_replay: false}
            run:
              Ok:
                plan: *79
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 8bae4fd318b835378c7\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes "8bae4fd318b835378c79dae820a542b0", !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *26
                - *27
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 5cb9cec4099e29f124a\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes "5cb9cec4099e29f124ae7e50ff961c49", !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: &83 {Error: {message: locklab_source_probe, conflict: null}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: Reject, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 5cb9cec4099e29f124a\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes "5cb9cec4099e29f124ae7e50ff961c49"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *83, transaction: null, request: 1, database: 0, is_poll: false, tampering: Reject, overlaps_job: false, follows_response: false}
                - *28
                - *29
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 8bae4fd318b835378c7\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes "8bae4fd318b835378c79dae820a542b0"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *80
                trace: *81
                reached: 1
                exchanges: *50
                endings: *51
                logs: {}
                state:
                  clock: {start: 1798832925.5020082, length: 0.7312483787536621}
                  changes:
                  - table: *21
                    row: ["21", "1", null, "2027-01-01 19:48:45.681691", null]
                    count: 1
                  - *22
                  - *23
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *24
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *84
                  states: [[[Absent], [{Expiring: 4994}]], [[{Expiring: 9982}], [{Expiring: 9960}]], [[{Expiring: 15976}], [{Expiring: 15959}]], [[{Expiring: 15939}], [{Expiring: 15932}]], [[{Expiring: 15876}], [{Expiring: 15855}]], [[{Expiring: 15827}], [{Expiring: 15815}]], [[{Expiring: 15788}], [{Expiring: 15764}]], [[{Expiring: 15753}], [Absent]]]
            has_references: false
          - trial: {plan: *79, conditions: &89 {keys: [[0, !bytes 'product:1']], expiring: [], is_real_time: false, denial: {key: 0, failure: Disconnect}}, is_replay: false}
            run:
              Ok:
                plan: *79
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 75dcdd7afd414468409\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes "75dcdd7afd41446840974d8a25b561f6", !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *26
                - *27
                - {slot: B, statement: &85 {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 aaab3d712ea14bc4c83\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes 'aaab3d712ea14bc4c832c060e8a313f0', !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *85, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *85, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *85, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *85, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *85, preamble: [], session: {Sql: 8}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *85, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *85, preamble: [], session: {Sql: 10}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *85, preamble: [], session: {Sql: 11}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *85, preamble: [], session: {Sql: 12}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *85, preamble: [], session: {Sql: 13}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *85, preamble: [], session: {Sql: 14}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *85, preamble: [], session: {Sql: 15}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *85, preamble: [], session: {Sql: 16}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *85, preamble: [], session: {Sql: 17}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *85, preamble: [], session: {Sql: 18}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *85, preamble: [], session: {Sql: 19}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *85, preamble: [], session: {Sql: 20}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *85, preamble: [], session: {Sql: 21}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *85, preamble: [], session: {Sql: 22}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *85, preamble: [], session: {Sql: 23}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *85, preamble: [], session: {Sql: 24}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *85, preamble: [], session: {Sql: 25}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *85, preamble: [], session: {Sql: 26}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *85, preamble: [], session: {Sql: 27}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *85, preamble: [], session: {Sql: 28}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 aaab3d712ea14bc4c83\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes 'aaab3d712ea14bc4c832c060e8a313f0'], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 28}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *28
                - *29
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 75dcdd7afd414468409\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes "75dcdd7afd41446840974d8a25b561f6"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events:
                - {Answered: 0}
                - {Answered: 1}
                - {Paused: 2}
                - {Answered: 3}
                - {Answered: 4}
                - {Answered: 5}
                - {Answered: 6}
                - {Answered: 7}
                - {Answered: 8}
                - {Answered: 9}
                - {Answered: 10}
                - {Answered: 11}
                - {Answered: 12}
                - {Answered: 13}
                - {Answered: 14}
                - {Answered: 15}
                - {Answered: 16}
                - {Answered: 17}
                - {Answered: 18}
                - {Answered: 19}
                - {Answered: 20}
                - {Answered: 21}
                - {Answered: 22}
                - {Answered: 23}
                - {Answered: 24}
                - {Answered: 25}
                - {Answered: 26}
                - {Answered: 27}
                - {Answered: 28}
                - {Answered: 29}
                - {Ended: B}
                - {Answered: 2}
                - {Answered: 30}
                - {Answered: 31}
                - {Answered: 32}
                - {Ended: A}
                trace:
                - *37
                - *38
                - *86
                - [{id: {actor: B, label: 1673404084, occurrence: 1}, position: 1, pauses_before: 1, is_uncontended: false}, 4]
                - [{id: {actor: B, label: 1673404084, occurrence: 2}, position: 1, pauses_before: 1, is_uncontended: false}, 5]
                - [{id: {actor: B, label: 1673404084, occurrence: 3}, position: 1, pauses_before: 1, is_uncontended: false}, 6]
                - [{id: {actor: B, label: 1673404084, occurrence: 4}, position: 1, pauses_before: 1, is_uncontended: false}, 7]
                - [{id: {actor: B, label: 1673404084, occurrence: 5}, position: 1, pauses_before: 1, is_uncontended: false}, 8]
                - [{id: {actor: B, label: 1673404084, occurrence: 6}, position: 1, pauses_before: 1, is_uncontended: false}, 9]
                - [{id: {actor: B, label: 1673404084, occurrence: 7}, position: 1, pauses_before: 1, is_uncontended: false}, 10]
                - [{id: {actor: B, label: 1673404084, occurrence: 8}, position: 1, pauses_before: 1, is_uncontended: false}, 11]
                - [{id: {actor: B, label: 1673404084, occurrence: 9}, position: 1, pauses_before: 1, is_uncontended: false}, 12]
                - [{id: {actor: B, label: 1673404084, occurrence: 10}, position: 1, pauses_before: 1, is_uncontended: false}, 13]
                - [{id: {actor: B, label: 1673404084, occurrence: 11}, position: 1, pauses_before: 1, is_uncontended: false}, 14]
                - [{id: {actor: B, label: 1673404084, occurrence: 12}, position: 1, pauses_before: 1, is_uncontended: false}, 15]
                - [{id: {actor: B, label: 1673404084, occurrence: 13}, position: 1, pauses_before: 1, is_uncontended: false}, 16]
                - [{id: {actor: B, label: 1673404084, occurrence: 14}, position: 1, pauses_before: 1, is_uncontended: false}, 17]
                - [{id: {actor: B, label: 1673404084, occurrence: 15}, position: 1, pauses_before: 1, is_uncontended: false}, 18]
                - [{id: {actor: B, label: 1673404084, occurrence: 16}, position: 1, pauses_before: 1, is_uncontended: false}, 19]
                - [{id: {actor: B, label: 1673404084, occurrence: 17}, position: 1, pauses_before: 1, is_uncontended: false}, 20]
                - [{id: {actor: B, label: 1673404084, occurrence: 18}, position: 1, pauses_before: 1, is_uncontended: false}, 21]
                - [{id: {actor: B, label: 1673404084, occurrence: 19}, position: 1, pauses_before: 1, is_uncontended: false}, 22]
                - [{id: {actor: B, label: 1673404084, occurrence: 20}, position: 1, pauses_before: 1, is_uncontended: false}, 23]
                - [{id: {actor: B, label: 1673404084, occurrence: 21}, position: 1, pauses_before: 1, is_uncontended: false}, 24]
                - [{id: {actor: B, label: 1673404084, occurrence: 22}, position: 1, pauses_before: 1, is_uncontended: false}, 25]
                - [{id: {actor: B, label: 1673404084, occurrence: 23}, position: 1, pauses_before: 1, is_uncontended: false}, 26]
                - [{id: {actor: B, label: 1673404084, occurrence: 24}, position: 1, pauses_before: 1, is_uncontended: false}, 27]
                - [{id: {actor: B, label: 1673404084, occurrence: 25}, position: 1, pauses_before: 1, is_uncontended: false}, 28]
                - [*45, 29]
                - *87
                - [*88, 30]
                - [*56, 31]
                - [*57, 32]
                reached: 1
                exchanges: *50
                endings: *51
                logs: {}
                state:
                  clock: {start: 1798832926.34443, length: 3.801037311553955}
                  changes:
                  - table: *21
                    row: ["22", "1", null, "2027-01-01 19:48:46.548001", null]
                    count: 1
                  - *22
                  - *23
                  calls: []
                  violation: null
                  keys: []
                  expired_keys: []
                  ports: *24
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *89
                  states:
                  - [[Absent], [{Expiring: 4989}]]
                  - [[{Expiring: 9974}], [{Expiring: 9968}]]
                  - [[{Expiring: 15969}], [{Expiring: 15945}]]
                  - [[{Expiring: 15814}], [{Expiring: 15802}]]
                  - [[{Expiring: 15665}], [{Expiring: 15652}]]
                  - [[{Expiring: 15485}], [{Expiring: 15464}]]
                  - [[{Expiring: 15291}], [{Expiring: 15280}]]
                  - [[{Expiring: 15147}], [{Expiring: 15137}]]
                  - [[{Expiring: 15051}], [{Expiring: 15041}]]
                  - [[{Expiring: 14933}], [{Expiring: 14924}]]
                  - [[{Expiring: 14833}], [{Expiring: 14829}]]
                  - [[{Expiring: 14736}], [{Expiring: 14726}]]
                  - [[{Expiring: 14628}], [{Expiring: 14611}]]
                  - [[{Expiring: 14496}], [{Expiring: 14488}]]
                  - [[{Expiring: 14365}], [{Expiring: 14340}]]
                  - [[{Expiring: 14243}], [{Expiring: 14227}]]
                  - [[{Expiring: 14120}], [{Expiring: 14110}]]
                  - [[{Expiring: 14017}], [{Expiring: 14016}]]
                  - [[{Expiring: 13906}], [{Expiring: 13906}]]
                  - [[{Expiring: 13796}], [{Expiring: 13792}]]
                  - [[{Expiring: 13693}], [{Expiring: 13685}]]
                  - [[{Expiring: 13565}], [{Expiring: 13552}]]
                  - [[{Expiring: 13430}], [{Expiring: 13419}]]
                  - [[{Expiring: 13289}], [{Expiring: 13277}]]
                  - [[{Expiring: 13177}], [{Expiring: 13169}]]
                  - [[{Expiring: 13036}], [{Expiring: 13000}]]
                  - [[{Expiring: 12853}], [{Expiring: 12835}]]
                  - [[{Expiring: 12732}], [{Expiring: 12728}]]
                  - [[{Expiring: 12704}], [{Expiring: 12703}]]
                  - [[{Expiring: 12656}], [{Expiring: 12653}]]
                  - [[{Expiring: 12645}], [{Expiring: 12644}]]
                  - [[{Expiring: 12635}], [{Expiring: 12620}]]
                  - [[{Expiring: 12612}], [Absent]]
            has_references: false
        sources:
          "0": {was_tried: true, traces: [], naming_table: []}
          "4":
            was_tried: true
            traces:
            - [*16, [&92 {file: redlock_shop.js, line: 14, function: sell, is_package: false}, &90 {file: redlock/dist/cjs/index.js, line: 457, function: Redlock.using, is_package: true}, &91 {file: redlock_shop.js, line: 33, function: Server.handle, is_package: false}]]
            - [*36, [&93 {file: redlock_shop.js, line: 17, function: sell, is_package: false}, *90, *91]]
            naming_table: [[1062175547, *92], [1062175547, *91], [586979730, *93], [586979730, *91]]
        failure: null
  unchecked: []
  independent: []
  aborted: null
