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
        - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 2b81866b2f83147ed5d\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes "2b81866b2f83147ed5df66f6f65343fb", !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &26 {slot: A, statement: &2 {Sql: [[SELECT stock FROM products WHERE id = 1 FOR UPDATE, []]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &7 {Rows: {columns: [stock], first: ["1"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &27 {slot: A, statement: &8 {Sql: [[UPDATE products SET stock = $1 WHERE id = 1, ["0"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &28 {slot: A, statement: &9 {Sql: [[INSERT INTO orders (product_id) VALUES (1), []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &29 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 2b81866b2f83147ed5d\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes "2b81866b2f83147ed5df66f6f65343fb"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 ccfe6402f49b6e1eaf3\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes 'ccfe6402f49b6e1eaf36f6a01dd90d15', !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &30 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: &10 {Rows: {columns: [stock], first: ["0"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &31 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 ccfe6402f49b6e1eaf3\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes 'ccfe6402f49b6e1eaf36f6a01dd90d15'], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &32 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}]
        trace: &33
        - &37 [{id: &15 {actor: A, label: 1673404084, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &38 [{id: &16 {actor: A, label: 2314499885, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &62 [{id: &36 {actor: A, label: 586979730, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &63 [{id: &39 {actor: A, label: 387111493, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &64 [{id: &17 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: &18 {actor: A, label: 2577607340, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [{id: &11 {actor: B, label: 1673404084, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: &12 {actor: B, label: 2314499885, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: &13 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - [{id: &14 {actor: B, label: 2577607340, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        reached: 0
        exchanges: &34 [&40 {slot: A, request: 'GET /for_update?buyer=1', status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, &66 {slot: B, request: 'GET /for_update?buyer=2', status: 410, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &35 {A: &20 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: &19 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 410\n"}}
        logs: {}
        state:
          clock: {start: 1798832875.7615497, length: 0.7712867259979248}
          changes:
          - table: &21
              name: orders
              columns: [&3 {name: id, is_key: true, data_type: "", is_generated: false}, {name: product_id, is_key: false, data_type: "", is_generated: false}, {name: buyer, is_key: false, data_type: "", is_generated: false}, &4 {name: created_at, is_key: false, data_type: "", is_generated: false}, &5 {name: updated_at, is_key: false, data_type: "", is_generated: false}]
              quoted: public.orders
              is_view: false
            row: ["2", "1", null, "2027-01-01 19:47:55.868625", null]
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
          ports: &24 [12243, 15789, 20459, 20867, 32921, 33239, 33247, 33911, 33921, 34435, 34645, 37439, 38671, 38945, 39559, 41433, 41505, 41659, 42063, 42401, 43965, 46669]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 4c6014bbb26c2ab1e29\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes "4c6014bbb26c2ab1e2943d332de4d9cf", !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 4c6014bbb26c2ab1e29\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes "4c6014bbb26c2ab1e2943d332de4d9cf"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 29dac09a0c97e13b556\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes "29dac09a0c97e13b556b35f6ad0c5a75", !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *10, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 29dac09a0c97e13b556\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes "29dac09a0c97e13b556b35f6ad0c5a75"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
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
        exchanges: [&58 {slot: B, request: 'GET /for_update?buyer=2', status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, {slot: A, request: 'GET /for_update?buyer=1', status: 410, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: {A: *19, B: *20}
        logs: {}
        state:
          clock: {start: 1798832876.6084902, length: 0.5530891418457031}
          changes:
          - table: *21
            row: ["3", "1", null, "2027-01-01 19:47:56.787608", null]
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
        - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 d5667b3a7b90959e984\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes 'd5667b3a7b90959e98474d44b79e76ac', !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *26
        - *27
        - *28
        - *29
        - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 d5667b3a7b90959e984\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes 'd5667b3a7b90959e98474d44b79e76ac'], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 84132793b4e11dac8ca\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes "84132793b4e11dac8cacfdeccd8a9028", !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *30
        - *31
        - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 84132793b4e11dac8ca\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes "84132793b4e11dac8cacfdeccd8a9028"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: *32
        trace: *33
        reached: 0
        exchanges: *34
        endings: *35
        logs: {}
        state:
          clock: {start: 1798832877.2248363, length: 0.5217370986938477}
          changes:
          - table: *21
            row: ["4", "1", null, "2027-01-01 19:47:57.376477", null]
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
            plan: &76 {order: [A, B], pauses: [*36], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 782e403af2e0e48fa86\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes "782e403af2e0e48fa86b25057fc02b08", !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *26
            - *27
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 6850d761fcf1c7b661a\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes "6850d761fcf1c7b661a1a54b0afd97b1", !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 6850d761fcf1c7b661a\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes "6850d761fcf1c7b661a1a54b0afd97b1"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *28
            - *29
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 782e403af2e0e48fa86\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes "782e403af2e0e48fa86b25057fc02b08"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: &82 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 2}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace: &83
            - *37
            - *38
            - &77 [&44 {id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&45 {id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - &78 [&46 {id: *36, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - &47 [&72 {id: *39, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            - &48 [&56 {id: *17, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - &49 [&57 {id: *18, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: &50 [*40, {slot: B, request: 'GET /for_update?buyer=2', status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
            endings: &51 {A: *20, B: &59 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
            logs: {}
            state:
              clock: {start: 1798832877.8251183, length: 0.3964502811431885}
              changes:
              - table: *21
                row: ["5", "1", null, "2027-01-01 19:47:57.953741", null]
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
        entries: []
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
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 116041bd91de3575d41\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes "116041bd91de3575d41d84fe3b232bc2", !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *26
                - *27
                - *28
                - *29
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 116041bd91de3575d41\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes "116041bd91de3575d41d84fe3b232bc2"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 bbaff6252c737dab5e1\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes 'bbaff6252c737dab5e1d7c10ac387e29', !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *30
                - *31
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 bbaff6252c737dab5e1\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes 'bbaff6252c737dab5e1d7c10ac387e29'], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *32
                trace: *33
                reached: 0
                exchanges: *34
                endings: *35
                logs: {}
                state:
                  clock: {start: 1798832880.730201, length: 0.9106185436248779}
                  changes:
                  - table: *21
                    row: ["10", "1", null, "2027-01-01 19:48:00.885674", null]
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
                  states: [[[Absent], [{Expiring: 4999}]], [[{Expiring: 9974}], [{Expiring: 9961}]], [[{Expiring: 9937}], [{Expiring: 9935}]], [[{Expiring: 9921}], [{Expiring: 9914}]], [[{Expiring: 9904}], [{Expiring: 9886}]], [[{Expiring: 9865}], [Absent]], [[Absent], [{Expiring: 4970}]], [[{Expiring: 9971}], [{Expiring: 9968}]], [[{Expiring: 9902}], [{Expiring: 9884}]], [[{Expiring: 9840}], [Absent]]]
            has_references: false
          - trial: {plan: &43 {order: [A, B], pauses: [*16], swaps_workers: false}, conditions: *42, is_replay: false}
            run:
              Ok:
                plan: *43
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 88edda7ab7016e15491\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes "88edda7ab7016e154910839843536f2e", !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *26
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 32120b6105ffaebf5df\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes "32120b6105ffaebf5df5a4d9162f1d82", !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 32120b6105ffaebf5df\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes "32120b6105ffaebf5df5a4d9162f1d82"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *27
                - *28
                - *29
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 88edda7ab7016e15491\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes "88edda7ab7016e154910839843536f2e"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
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
                  clock: {start: 1798832881.7239604, length: 0.685002326965332}
                  changes:
                  - table: *21
                    row: ["11", "1", null, "2027-01-01 19:48:01.98925", null]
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
                  states: [[[Absent], [{Expiring: 4992}]], [[{Expiring: 9852}], [{Expiring: 9826}]], [[{Expiring: 9813}], [{Expiring: 9807}]], [[{Expiring: 9754}], [{Expiring: 9710}]], [[{Expiring: 9693}], [{Expiring: 9678}]], [[{Expiring: 9659}], [{Expiring: 9654}]], [[{Expiring: 9651}], [{Expiring: 9638}]], [[{Expiring: 9606}], [Absent]]]
            has_references: false
          - trial: {plan: *43, conditions: &60 {keys: [[0, !bytes 'product:1']], expiring: [0], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *43
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 2109ab2f8a16452759a\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes "2109ab2f8a16452759a7adedca8a775c", !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *10, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 f1124488ee0974114ce\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes 'f1124488ee0974114ce138fc3fce6e67', !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *7, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *8, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *9, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *31
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 f1124488ee0974114ce\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes 'f1124488ee0974114ce138fc3fce6e67'], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *29
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 2109ab2f8a16452759a\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes "2109ab2f8a16452759a7adedca8a775c"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Paused: 1}, {LockExpired: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 1}, {Answered: 8}, {Answered: 9}, {Ended: A}]
                trace:
                - *37
                - *52
                - [&68 {id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 3]
                - [{id: *53, position: 1, pauses_before: 1, is_uncontended: false}, 4]
                - [{id: *54, position: 1, pauses_before: 1, is_uncontended: false}, 5]
                - [{id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 6]
                - [*45, 7]
                - *55
                - [*56, 8]
                - [*57, 9]
                reached: 1
                exchanges: [&65 {slot: A, request: 'GET /for_update?buyer=1', status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, *58]
                endings: {A: *59, B: *20}
                logs: {}
                state:
                  clock: {start: 1798832882.4570055, length: 1.0201995372772217}
                  changes:
                  - table: *21
                    row: ["12", "1", null, "2027-01-01 19:48:03.003898", null]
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
                  states: [[[Absent], [{Expiring: 4962}]], [[Absent], [{Expiring: 4991}]], [[{Expiring: 9967}], [{Expiring: 9950}]], [[{Expiring: 9928}], [{Expiring: 9923}]], [[{Expiring: 9893}], [{Expiring: 9887}]], [[{Expiring: 9853}], [{Expiring: 9852}]], [[{Expiring: 9790}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &61 {order: [A, B], pauses: [*18, *12], swaps_workers: false}, conditions: *60, is_replay: false}
            run:
              Ok:
                plan: *61
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 67849d96454e65a2463\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes "67849d96454e65a24635e96881549b76", !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *26
                - *27
                - *28
                - *29
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 67849d96454e65a2463\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes "67849d96454e65a24635e96881549b76"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 811c12614c214490dbd\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes "811c12614c214490dbdb568573f109ed", !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *30
                - *31
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 811c12614c214490dbd\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes "811c12614c214490dbdb568573f109ed"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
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
                exchanges: &69 [*65, *66]
                endings: &70 {A: *59, B: *19}
                logs: {}
                state:
                  clock: {start: 1798832883.5736425, length: 0.7901625633239746}
                  changes:
                  - table: *21
                    row: ["13", "1", null, "2027-01-01 19:48:03.844588", null]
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
                  states: [[[Absent], [{Expiring: 4995}]], [[{Expiring: 9976}], [{Expiring: 9972}]], [[{Expiring: 9954}], [{Expiring: 9942}]], [[{Expiring: 9934}], [{Expiring: 9927}]], [[{Expiring: 9912}], [{Expiring: 9882}]], [[Absent], [{Expiring: 4999}]], [[{Expiring: 9990}], [{Expiring: 9955}]], [[{Expiring: 9932}], [{Expiring: 9918}]], [[{Expiring: 9913}], [{Expiring: 9912}]], [[{Expiring: 9901}], [Absent]]]
            has_references: false
          - trial: {plan: &67 {order: [A, B], pauses: [*17], swaps_workers: false}, conditions: *60, is_replay: false}
            run:
              Ok:
                plan: *67
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 a1f3e6dd2c59ddba76c\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes 'a1f3e6dd2c59ddba76c925d215ddd922', !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *26
                - *27
                - *28
                - *29
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 b20fdcae113a21d3571\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes 'b20fdcae113a21d3571e9d3c4579977f', !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *30
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 a1f3e6dd2c59ddba76c\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes 'a1f3e6dd2c59ddba76c925d215ddd922'], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *31
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 b20fdcae113a21d3571\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes 'b20fdcae113a21d3571e9d3c4579977f'], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {LockExpired: A}, {Answered: 5}, {Waited: 6}, {Answered: 4}, {Answered: 6}, {Answered: 7}, {Ended: A}, {Answered: 8}, {Answered: 9}, {Ended: B}]
                trace:
                - *37
                - *38
                - *62
                - *63
                - [*44, 5]
                - [*68, 6]
                - [*56, 4]
                - &73 [{id: *18, position: 0, pauses_before: 1, is_uncontended: false}, 7]
                - &74 [{id: *13, position: 1, pauses_before: 1, is_uncontended: true}, 8]
                - &75 [{id: *14, position: 1, pauses_before: 1, is_uncontended: true}, 9]
                reached: 1
                exchanges: *69
                endings: *70
                logs: {}
                state:
                  clock: {start: 1798832884.4441917, length: 0.5692439079284668}
                  changes:
                  - table: *21
                    row: ["14", "1", null, "2027-01-01 19:48:04.563002", null]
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
                  states: [[[Absent], [{Expiring: 4995}]], [[{Expiring: 9977}], [{Expiring: 9976}]], [[{Expiring: 9975}], [{Expiring: 9973}]], [[{Expiring: 9964}], [{Expiring: 9959}]], [[Absent], [{Expiring: 4979}]], [[{Expiring: 9978}], [{Expiring: 9937}]], [[{Expiring: 9900}], [{Expiring: 9889}]], [[{Expiring: 9876}], [{Expiring: 9871}]], [[{Expiring: 9821}], [{Expiring: 9815}]], [[{Expiring: 9799}], [Absent]]]
            has_references: false
          - trial: {plan: &71 {order: [A, B], pauses: [*39], swaps_workers: false}, conditions: *60, is_replay: false}
            run:
              Ok:
                plan: *71
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 ec2f7157fb15b09e368\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes 'ec2f7157fb15b09e368eb51ec0958f07', !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *26
                - *27
                - *28
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 f5d463520c6cee7dcc7\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes 'f5d463520c6cee7dcc7b7d4bf6f72ccc', !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *30
                - *29
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 ec2f7157fb15b09e368\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes 'ec2f7157fb15b09e368eb51ec0958f07'], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *31
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 f5d463520c6cee7dcc7\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes 'f5d463520c6cee7dcc7b7d4bf6f72ccc'], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: &80 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {LockExpired: A}, {Answered: 4}, {Waited: 5}, {Answered: 3}, {Answered: 6}, {Answered: 5}, {Answered: 7}, {Ended: A}, {Answered: 8}, {Answered: 9}, {Ended: B}]
                trace: &81
                - *37
                - *38
                - *62
                - [*44, 4]
                - [*68, 5]
                - [*72, 3]
                - *48
                - *73
                - *74
                - *75
                reached: 1
                exchanges: *69
                endings: *70
                logs: {}
                state:
                  clock: {start: 1798832885.0800755, length: 0.6437077522277832}
                  changes:
                  - table: *21
                    row: ["15", "1", null, "2027-01-01 19:48:05.269103", null]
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
                  states: [[[Absent], [{Expiring: 4991}]], [[{Expiring: 9980}], [{Expiring: 9963}]], [[{Expiring: 9952}], [{Expiring: 9951}]], [[Absent], [{Expiring: 4991}]], [[{Expiring: 9959}], [{Expiring: 9951}]], [[{Expiring: 9934}], [{Expiring: 9928}]], [[{Expiring: 9915}], [{Expiring: 9903}]], [[{Expiring: 9886}], [{Expiring: 9881}]], [[{Expiring: 9846}], [{Expiring: 9842}]], [[{Expiring: 9833}], [Absent]]]
            has_references: false
          - trial: {plan: *76, conditions: *60, is_replay: false}
            run:
              Ok:
                plan: *76
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 800849be9487f0610a3\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes "800849be9487f0610a3f30baef4a779f", !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *26
                - *27
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 03e271a65e92bfabf48\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes "03e271a65e92bfabf4864c1f8d1215b7", !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *30
                - *28
                - *29
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 800849be9487f0610a3\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes "800849be9487f0610a3f30baef4a779f"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *31
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 03e271a65e92bfabf48\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes "03e271a65e92bfabf4864c1f8d1215b7"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {LockExpired: A}, {Answered: 3}, {Waited: 4}, {Answered: 2}, {Answered: 5}, {Answered: 6}, {Answered: 4}, {Answered: 7}, {Ended: A}, {Answered: 8}, {Answered: 9}, {Ended: B}]
                trace:
                - *37
                - *38
                - *77
                - [*68, 4]
                - *78
                - *47
                - *48
                - *73
                - *74
                - *75
                reached: 1
                exchanges: *69
                endings: *70
                logs: {}
                state:
                  clock: {start: 1798832885.7907796, length: 0.8712527751922607}
                  changes:
                  - table: *21
                    row: ["16", "1", null, "2027-01-01 19:48:05.934368", null]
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
                  states: [[[Absent], [{Expiring: 4997}]], [[{Expiring: 9947}], [{Expiring: 9938}]], [[Absent], [{Expiring: 4983}]], [[{Expiring: 9956}], [{Expiring: 9928}]], [[{Expiring: 9892}], [{Expiring: 9826}]], [[{Expiring: 9801}], [{Expiring: 9782}]], [[{Expiring: 9748}], [{Expiring: 9725}]], [[{Expiring: 9699}], [{Expiring: 9696}]], [[{Expiring: 9638}], [{Expiring: 9632}]], [[{Expiring: 9592}], [Absent]]]
            has_references: false
          - trial: {plan: &79 {order: [A, B], pauses: [*39, *54], swaps_workers: false}, conditions: *60, is_replay: false}
            run:
              Ok:
                plan: *79
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 f3065d94c42584f842f\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes 'f3065d94c42584f842f674a28f7f02bc', !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *26
                - *27
                - *28
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 d78605a70c8ea94505b\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes 'd78605a70c8ea94505b759ee621a03ff', !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *30
                - *29
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 f3065d94c42584f842f\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes 'f3065d94c42584f842f674a28f7f02bc'], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *31
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 d78605a70c8ea94505b\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes 'd78605a70c8ea94505b759ee621a03ff'], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *80
                trace: *81
                reached: 1
                exchanges: *69
                endings: *70
                logs: {}
                state:
                  clock: {start: 1798832886.8048503, length: 0.8537509441375732}
                  changes:
                  - table: *21
                    row: ["17", "1", null, "2027-01-01 19:48:07.033338", null]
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
                  states: [[[Absent], [{Expiring: 4995}]], [[{Expiring: 9955}], [{Expiring: 9931}]], [[{Expiring: 9921}], [{Expiring: 9913}]], [[Absent], [{Expiring: 4982}]], [[{Expiring: 9965}], [{Expiring: 9948}]], [[{Expiring: 9904}], [{Expiring: 9883}]], [[{Expiring: 9861}], [{Expiring: 9855}]], [[{Expiring: 9823}], [{Expiring: 9801}]], [[{Expiring: 9767}], [{Expiring: 9766}]], [[{Expiring: 9745}], [Absent]]]
            has_references: false
          - trial: {plan: *76, conditions: &84 {keys: [[0, !bytes 'product:1']], expiring: [], is_real_time: false, denial: {key: 0, failure: Timeout}}, is_replay: false}
            run:
              Ok:
                plan: *76
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 9d12586d866d9ab210a\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes "9d12586d866d9ab210a9cab253574375", !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *26
                - *27
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 d3e3d77c1ff1147e262\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes 'd3e3d77c1ff1147e26293eb146aa9c7e', !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 d3e3d77c1ff1147e262\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes 'd3e3d77c1ff1147e26293eb146aa9c7e'], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *28
                - *29
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 9d12586d866d9ab210a\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes "9d12586d866d9ab210a9cab253574375"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *82
                trace: *83
                reached: 1
                exchanges: *50
                endings: *51
                logs: {}
                state:
                  clock: {start: 1798832888.1877387, length: 0.8202431201934814}
                  changes:
                  - table: *21
                    row: ["18", "1", null, "2027-01-01 19:48:08.44525", null]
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
                  states: [[[Absent], [{Expiring: 4974}]], [[{Expiring: 9989}], [{Expiring: 9973}]], [[{Expiring: 15977}], [{Expiring: 15961}]], [[{Expiring: 15926}], [{Expiring: 15920}]], [[{Expiring: 15855}], [{Expiring: 15849}]], [[{Expiring: 15830}], [{Expiring: 15816}]], [[{Expiring: 15795}], [{Expiring: 15780}]], [[{Expiring: 15774}], [Absent]]]
            has_references: false
          - trial: {plan: *76, conditions: &86 {keys: [[0, !bytes 'product:1']], expiring: [], is_real_time: false, denial: {key: 0, failure: Error}}, is_replay: false}
            run:
              Ok:
                plan: *76
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 d05a8ba56dda4fc8126\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes 'd05a8ba56dda4fc812651e6c64e6a9d9', !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *26
                - *27
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 f33835d13cf53aabd23\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes 'f33835d13cf53aabd2349940d8a246ab', !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: &85 {Error: {message: locklab_source_probe, conflict: null}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: Reject, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 f33835d13cf53aabd23\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes 'f33835d13cf53aabd2349940d8a246ab'], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *85, transaction: null, request: 1, database: 0, is_poll: false, tampering: Reject, overlaps_job: false, follows_response: false}
                - *28
                - *29
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 d05a8ba56dda4fc8126\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes 'd05a8ba56dda4fc812651e6c64e6a9d9'], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *82
                trace: *83
                reached: 1
                exchanges: *50
                endings: *51
                logs: {}
                state:
                  clock: {start: 1798832889.1869323, length: 0.6818435192108154}
                  changes:
                  - table: *21
                    row: ["19", "1", null, "2027-01-01 19:48:09.394875", null]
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
                  conditions: *86
                  states: [[[Absent], [{Expiring: 4999}]], [[{Expiring: 9956}], [{Expiring: 9940}]], [[{Expiring: 15985}], [{Expiring: 15985}]], [[{Expiring: 15953}], [{Expiring: 15952}]], [[{Expiring: 15917}], [{Expiring: 15909}]], [[{Expiring: 15898}], [{Expiring: 15873}]], [[{Expiring: 15851}], [{Expiring: 15830}]], [[{Expiring: 15801}], [Absent]]]
            has_references: false
          - trial: {plan: *76, conditions: &88 {keys: [[0, !bytes 'product:1']], expiring: [], is_real_time: false, denial: {key: 0, failure: Disconnect}}, is_replay: false}
            run:
              Ok:
                plan: *76
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 f927db156fec257637a\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes 'f927db156fec257637a40d72182b3dbe', !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *26
                - *27
                - {slot: B, statement: &87 {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 67f605d74400b4a1096\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes "67f605d74400b4a10962477cf5f25cb7", !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *87, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *87, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *87, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *87, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *87, preamble: [], session: {Sql: 8}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *87, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *87, preamble: [], session: {Sql: 10}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *87, preamble: [], session: {Sql: 11}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *87, preamble: [], session: {Sql: 12}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *87, preamble: [], session: {Sql: 13}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *87, preamble: [], session: {Sql: 14}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *87, preamble: [], session: {Sql: 15}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *87, preamble: [], session: {Sql: 16}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *87, preamble: [], session: {Sql: 17}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *87, preamble: [], session: {Sql: 18}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *87, preamble: [], session: {Sql: 19}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *87, preamble: [], session: {Sql: 20}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *87, preamble: [], session: {Sql: 21}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha aed6f382e410db8ba79\u2026 1 product:1 f927db156fec257637a\u2026 5000", arguments: [!bytes 'aed6f382e410db8ba7926d4e5e9aab410bf2a78a', [49], !bytes 'product:1', !bytes 'f927db156fec257637a40d72182b3dbe', !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: aed6f382e410db8ba7926d4e5e9aab410bf2a78a, parts: ["aed6f382e410db8ba79\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Error: {message: NOSCRIPT No matching script. Please use EVAL., conflict: null}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *87, preamble: [], session: {Sql: 22}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *87, preamble: [], session: {Sql: 23}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *87, preamble: [], session: {Sql: 24}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *87, preamble: [], session: {Sql: 25}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *87, preamble: [], session: {Sql: 26}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *87, preamble: [], session: {Sql: 27}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *87, preamble: [], session: {Sql: 28}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 67f605d74400b4a1096\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes "67f605d74400b4a10962477cf5f25cb7"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 28}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *28
                - {slot: A, statement: {Redis: {name: EVAL, text: "eval -- Return 0 if an e\u2026 1 product:1 f927db156fec257637a\u2026 5000", arguments: [!bytes "\n  -- Return 0 if an entry exists with a *different* lock value.\n  for i, key in ipairs(KEYS) do\n    if redis.call(\"get\", key) ~= ARGV[1] then\n      return 0\n    end\n  end\n\n  -- Update the entry for e", [49], !bytes 'product:1', !bytes 'f927db156fec257637a40d72182b3dbe', !bytes "5000"], keys: [[EVAL, !bytes 'product:1']], script_hash: aed6f382e410db8ba7926d4e5e9aab410bf2a78a, parts: ["2e5c09833c55cde2"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *29
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 f927db156fec257637a\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes 'f927db156fec257637a40d72182b3dbe'], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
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
                - {Answered: 23}
                - {Answered: 24}
                - {Answered: 25}
                - {Answered: 26}
                - {Answered: 27}
                - {Answered: 28}
                - {Answered: 29}
                - {Answered: 30}
                - {Ended: B}
                - {Answered: 2}
                - {Answered: 22}
                - {Answered: 31}
                - {Answered: 32}
                - {Answered: 33}
                - {Answered: 34}
                - {Ended: A}
                trace:
                - *37
                - *38
                - *77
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
                - [{id: {actor: B, label: 1673404084, occurrence: 19}, position: 1, pauses_before: 1, is_uncontended: false}, 23]
                - [{id: {actor: B, label: 1673404084, occurrence: 20}, position: 1, pauses_before: 1, is_uncontended: false}, 24]
                - [{id: {actor: B, label: 1673404084, occurrence: 21}, position: 1, pauses_before: 1, is_uncontended: false}, 25]
                - [{id: {actor: B, label: 1673404084, occurrence: 22}, position: 1, pauses_before: 1, is_uncontended: false}, 26]
                - [{id: {actor: B, label: 1673404084, occurrence: 23}, position: 1, pauses_before: 1, is_uncontended: false}, 27]
                - [{id: {actor: B, label: 1673404084, occurrence: 24}, position: 1, pauses_before: 1, is_uncontended: false}, 28]
                - [{id: {actor: B, label: 1673404084, occurrence: 25}, position: 1, pauses_before: 1, is_uncontended: false}, 29]
                - [*45, 30]
                - *78
                - [{id: {actor: A, label: 3977862149, occurrence: 0}, position: 0, pauses_before: 1, is_uncontended: true}, 22]
                - [*72, 31]
                - [{id: {actor: A, label: 3200327374, occurrence: 0}, position: 0, pauses_before: 1, is_uncontended: true}, 32]
                - [*56, 33]
                - [*57, 34]
                reached: 1
                exchanges: *50
                endings: *51
                logs: {}
                state:
                  clock: {start: 1798832890.0911608, length: 6.404745817184448}
                  changes:
                  - table: *21
                    row: ["20", "1", null, "2027-01-01 19:48:10.438205", null]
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
                  conditions: *88
                  states:
                  - [[Absent], [{Expiring: 4940}]]
                  - [[{Expiring: 9925}], [{Expiring: 9870}]]
                  - [[{Expiring: 15983}], [{Expiring: 15964}]]
                  - [[{Expiring: 15789}], [{Expiring: 15755}]]
                  - [[{Expiring: 15525}], [{Expiring: 15490}]]
                  - [[{Expiring: 15249}], [{Expiring: 15223}]]
                  - [[{Expiring: 15030}], [{Expiring: 15016}]]
                  - [[{Expiring: 14823}], [{Expiring: 14778}]]
                  - [[{Expiring: 14610}], [{Expiring: 14603}]]
                  - [[{Expiring: 14404}], [{Expiring: 14316}]]
                  - [[{Expiring: 14206}], [{Expiring: 14191}]]
                  - [[{Expiring: 13959}], [{Expiring: 13896}]]
                  - [[{Expiring: 13759}], [{Expiring: 13687}]]
                  - [[{Expiring: 13471}], [{Expiring: 13443}]]
                  - [[{Expiring: 13271}], [{Expiring: 13243}]]
                  - [[{Expiring: 13054}], [{Expiring: 13019}]]
                  - [[{Expiring: 12849}], [{Expiring: 12835}]]
                  - [[{Expiring: 12610}], [{Expiring: 12602}]]
                  - [[{Expiring: 12366}], [{Expiring: 12355}]]
                  - [[{Expiring: 12196}], [{Expiring: 12185}]]
                  - [[{Expiring: 12003}], [{Expiring: 11994}]]
                  - [[{Expiring: 11830}], [{Expiring: 11820}]]
                  - [[{Expiring: 11670}], [{Expiring: 11655}]]
                  - [[{Expiring: 11407}], [{Expiring: 11380}]]
                  - [[{Expiring: 11206}], [{Expiring: 11203}]]
                  - [[{Expiring: 11030}], [{Expiring: 11023}]]
                  - [[{Expiring: 10807}], [{Expiring: 10764}]]
                  - [[{Expiring: 10632}], [{Expiring: 10628}]]
                  - [[{Expiring: 10575}], [{Expiring: 10523}]]
                  - [[{Expiring: 10424}], [{Expiring: 10410}]]
                  - [[{Expiring: 10395}], [{Expiring: 10393}]]
                  - [[{Expiring: 10372}], [{Expiring: 10365}]]
                  - [[{Expiring: 10354}], [{Expiring: 4993}]]
                  - [[{Expiring: 9996}], [{Expiring: 9988}]]
                  - [[{Expiring: 9974}], [Absent]]
            has_references: false
        sources: {"0": {was_tried: true, traces: [], naming_table: []}}
        failure: null
  unchecked: []
  independent: []
  aborted: null
