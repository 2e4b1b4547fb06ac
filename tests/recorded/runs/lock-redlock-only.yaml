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
        - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 b2287be09f454a3fb0a\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes 'b2287be09f454a3fb0aa96f97e9c444b', !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &26 {slot: A, statement: &2 {Sql: [[SELECT stock FROM products WHERE id = 1, []]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &7 {Rows: {columns: [stock], first: ["1"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &27 {slot: A, statement: &8 {Sql: [[UPDATE products SET stock = $1 WHERE id = 1, ["0"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &28 {slot: A, statement: &9 {Sql: [[INSERT INTO orders (product_id) VALUES (1), []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &29 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 b2287be09f454a3fb0a\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes 'b2287be09f454a3fb0aa96f97e9c444b'], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 e833f93efe345cbdb2e\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes 'e833f93efe345cbdb2ecd0b654e47522', !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &30 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: &10 {Rows: {columns: [stock], first: ["0"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &31 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 e833f93efe345cbdb2e\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes 'e833f93efe345cbdb2ecd0b654e47522'], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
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
          clock: {start: 1798831830.203147, length: 0.29409170150756836}
          changes:
          - table: &21
              name: orders
              columns: [&3 {name: id, is_key: true, data_type: "", is_generated: false}, {name: product_id, is_key: false, data_type: "", is_generated: false}, {name: buyer, is_key: false, data_type: "", is_generated: false}, &4 {name: created_at, is_key: false, data_type: "", is_generated: false}, &5 {name: updated_at, is_key: false, data_type: "", is_generated: false}]
              quoted: public.orders
              is_view: false
            row: ["2", "1", null, "2027-01-01 19:30:30.276271", null]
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
          ports: &24 [14928, 17854, 27139, 28839, 33381, 33607, 34435, 37973, 38011, 38387, 39613, 39955, 39957, 41333, 41683, 41827, 42367, 44009, 44291, 45605, 45707, 46869]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 2cc6120083e3b3c8532\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes "2cc6120083e3b3c8532272cc6e549d1a", !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 2cc6120083e3b3c8532\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes "2cc6120083e3b3c8532272cc6e549d1a"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 45ecb707ae1ecb053de\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes "45ecb707ae1ecb053de095523f648355", !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *10, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 45ecb707ae1ecb053de\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes "45ecb707ae1ecb053de095523f648355"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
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
          clock: {start: 1798831830.5566626, length: 0.36469507217407227}
          changes:
          - table: *21
            row: ["3", "1", null, "2027-01-01 19:30:30.664401", null]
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
        - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 ca02bbc99e88dac6bde\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes 'ca02bbc99e88dac6bde32c38f878947c', !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *26
        - *27
        - *28
        - *29
        - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 ca02bbc99e88dac6bde\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes 'ca02bbc99e88dac6bde32c38f878947c'], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 79a8d2e51cf4bc7470d\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes "79a8d2e51cf4bc7470dfd71af5877dfb", !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *30
        - *31
        - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 79a8d2e51cf4bc7470d\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes "79a8d2e51cf4bc7470dfd71af5877dfb"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: *32
        trace: *33
        reached: 0
        exchanges: *34
        endings: *35
        logs: {}
        state:
          clock: {start: 1798831830.9497254, length: 0.2717432975769043}
          changes:
          - table: *21
            row: ["4", "1", null, "2027-01-01 19:30:31.059909", null]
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
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 2facc8ebdc03b6d99e9\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes "2facc8ebdc03b6d99e9ef024b1fba3d3", !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *26
            - *27
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 e2bf30795d71dc14799\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes 'e2bf30795d71dc147996f9ecfab2d106', !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 e2bf30795d71dc14799\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes 'e2bf30795d71dc147996f9ecfab2d106'], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *28
            - *29
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 2facc8ebdc03b6d99e9\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes "2facc8ebdc03b6d99e9ef024b1fba3d3"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: &80 [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 2}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace: &81
            - *37
            - *38
            - &86 [&44 {id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&45 {id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - [&46 {id: *36, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - &47 [{id: *39, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            - &48 [&56 {id: *17, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - &49 [&57 {id: *18, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: &50 [*40, {slot: B, request: 'GET /only?buyer=2', status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
            endings: &51 {A: *20, B: &59 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
            logs: {}
            state:
              clock: {start: 1798831831.2753575, length: 0.16763806343078613}
              changes:
              - table: *21
                row: ["5", "1", null, "2027-01-01 19:30:31.338462", null]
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
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 7344daba47f0f5ef60f\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes "7344daba47f0f5ef60fcd79b71b3b695", !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *26
            - *27
            - *28
            - *29
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 7344daba47f0f5ef60f\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes "7344daba47f0f5ef60fcd79b71b3b695"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 667536bc8f75571a5f6\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes "667536bc8f75571a5f6cec58b572023f", !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *30
            - *31
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 667536bc8f75571a5f6\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes "667536bc8f75571a5f6cec58b572023f"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: *32
            trace: *33
            reached: 0
            exchanges: *34
            endings: *35
            logs: {}
            state:
              clock: {start: 1798831836.7259557, length: 0.3627510070800781}
              changes:
              - table: *21
                row: ["16", "1", null, "2027-01-01 19:30:36.80901", null]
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
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 8f4eb05e8ec3f49185e\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes "8f4eb05e8ec3f49185e5b4002ccb7c20", !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *26
                - *27
                - *28
                - *29
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 8f4eb05e8ec3f49185e\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes "8f4eb05e8ec3f49185e5b4002ccb7c20"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 2cc83afb5f9fee93adb\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes "2cc83afb5f9fee93adb3240046720e64", !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *30
                - *31
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 2cc83afb5f9fee93adb\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes "2cc83afb5f9fee93adb3240046720e64"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *32
                trace: *33
                reached: 0
                exchanges: *34
                endings: *35
                logs: {}
                state:
                  clock: {start: 1798831833.198921, length: 0.6314523220062256}
                  changes:
                  - table: *21
                    row: ["10", "1", null, "2027-01-01 19:30:33.39851", null]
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
                  states: [[[Absent], [{Expiring: 4997}]], [[{Expiring: 9974}], [{Expiring: 9961}]], [[{Expiring: 9955}], [{Expiring: 9954}]], [[{Expiring: 9949}], [{Expiring: 9944}]], [[{Expiring: 9940}], [{Expiring: 9924}]], [[{Expiring: 9898}], [Absent]], [[Absent], [{Expiring: 4993}]], [[{Expiring: 9968}], [{Expiring: 9949}]], [[{Expiring: 9926}], [{Expiring: 9919}]], [[{Expiring: 9906}], [Absent]]]
            has_references: false
          - trial: {plan: &43 {order: [A, B], pauses: [*16], swaps_workers: false}, conditions: *42, is_replay: false}
            run:
              Ok:
                plan: *43
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 4004bd005569174653b\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes "4004bd005569174653ba4f4250e41cd9", !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *26
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 cddd5ded27d2a6c3a9a\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes 'cddd5ded27d2a6c3a9ae8499364726ec', !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 cddd5ded27d2a6c3a9a\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes 'cddd5ded27d2a6c3a9ae8499364726ec'], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *27
                - *28
                - *29
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 4004bd005569174653b\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes "4004bd005569174653ba4f4250e41cd9"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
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
                  clock: {start: 1798831833.9578855, length: 0.7598931789398193}
                  changes:
                  - table: *21
                    row: ["11", "1", null, "2027-01-01 19:30:34.144797", null]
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
                  states: [[[Absent], [{Expiring: 4996}]], [[{Expiring: 9808}], [{Expiring: 9717}]], [[{Expiring: 9688}], [{Expiring: 9653}]], [[{Expiring: 9601}], [{Expiring: 9561}]], [[{Expiring: 9545}], [{Expiring: 9533}]], [[{Expiring: 9523}], [{Expiring: 9513}]], [[{Expiring: 9507}], [{Expiring: 9506}]], [[{Expiring: 9495}], [Absent]]]
            has_references: false
          - trial: {plan: *43, conditions: &60 {keys: [[0, !bytes 'product:1']], expiring: [0], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *43
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 b560e858ed965ed8c11\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes 'b560e858ed965ed8c119c61e96a4a38f', !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *10, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 8f196c6d094b2e264b0\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes "8f196c6d094b2e264b047f1b4a8d4612", !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - &68 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *7, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &69 {slot: B, statement: *8, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &70 {slot: B, statement: *9, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *31
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 8f196c6d094b2e264b0\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes "8f196c6d094b2e264b047f1b4a8d4612"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *29
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 b560e858ed965ed8c11\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes 'b560e858ed965ed8c119c61e96a4a38f'], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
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
                  clock: {start: 1798831834.7483625, length: 0.6033117771148682}
                  changes:
                  - table: *21
                    row: ["12", "1", null, "2027-01-01 19:30:35.057133", null]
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
                  states: [[[Absent], [{Expiring: 4987}]], [[Absent], [{Expiring: 5000}]], &91 [[{Expiring: 9972}], [{Expiring: 9971}]], [[{Expiring: 9964}], [{Expiring: 9962}]], [[{Expiring: 9948}], [{Expiring: 9947}]], [[{Expiring: 9943}], [{Expiring: 9941}]], [[{Expiring: 9936}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &61 {order: [A, B], pauses: [*18, *12], swaps_workers: false}, conditions: *60, is_replay: false}
            run:
              Ok:
                plan: *61
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 2da26a5a4578a98a4c4\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes "2da26a5a4578a98a4c45e91ad2ea89a5", !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *26
                - *27
                - *28
                - *29
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 2da26a5a4578a98a4c4\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes "2da26a5a4578a98a4c45e91ad2ea89a5"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 eaf86c3220dffcdb3d5\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes 'eaf86c3220dffcdb3d52a84dbb34e714', !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *30
                - *31
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 eaf86c3220dffcdb3d5\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes 'eaf86c3220dffcdb3d52a84dbb34e714'], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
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
                  clock: {start: 1798831835.3864963, length: 0.5846898555755615}
                  changes:
                  - table: *21
                    row: ["13", "1", null, "2027-01-01 19:30:35.505901", null]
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
                  states: [[[Absent], [{Expiring: 4991}]], [[{Expiring: 9981}], [{Expiring: 9977}]], [[{Expiring: 9966}], [{Expiring: 9964}]], [[{Expiring: 9934}], [{Expiring: 9924}]], [[{Expiring: 9922}], [{Expiring: 9915}]], [[Absent], [{Expiring: 4996}]], [[{Expiring: 9977}], [{Expiring: 9976}]], [[{Expiring: 9956}], [{Expiring: 9946}]], [[{Expiring: 9944}], [{Expiring: 9944}]], [[{Expiring: 9929}], [Absent]]]
            has_references: false
          - trial: {plan: &67 {order: [A, B], pauses: [*17], swaps_workers: false}, conditions: *60, is_replay: false}
            run:
              Ok:
                plan: *67
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 c0b78573ef8cf7ff87d\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes 'c0b78573ef8cf7ff87d672f91a478d49', !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *26
                - *27
                - *28
                - *29
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 58c87e95f2477cffb52\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes "58c87e95f2477cffb5287c7628bc10f1", !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *68
                - *69
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 c0b78573ef8cf7ff87d\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes 'c0b78573ef8cf7ff87d672f91a478d49'], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *70
                - *31
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 58c87e95f2477cffb52\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes "58c87e95f2477cffb5287c7628bc10f1"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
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
                - [&87 {id: *18, position: 0, pauses_before: 1, is_uncontended: false}, 8]
                - [{id: *54, position: 1, pauses_before: 1, is_uncontended: true}, 9]
                - [&88 {id: *13, position: 1, pauses_before: 1, is_uncontended: true}, 10]
                - [&89 {id: *14, position: 1, pauses_before: 1, is_uncontended: true}, 11]
                reached: 1
                exchanges: *73
                endings: *74
                logs: {}
                state:
                  clock: {start: 1798831836.0534523, length: 0.5875885486602783}
                  changes:
                  - table: *21
                    row: ["14", "1", null, "2027-01-01 19:30:36.225975", null]
                    count: 1
                  - table: *21
                    row: ["15", "1", null, "2027-01-01 19:30:36.403736", null]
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
                  states: [[[Absent], [{Expiring: 4999}]], [[{Expiring: 9992}], [{Expiring: 9991}]], [[{Expiring: 9985}], [{Expiring: 9984}]], [[{Expiring: 9954}], [{Expiring: 9951}]], [[Absent], [{Expiring: 4997}]], [[{Expiring: 9958}], [{Expiring: 9948}]], [[{Expiring: 9931}], [{Expiring: 9922}]], [[{Expiring: 9876}], [{Expiring: 9861}]], [[{Expiring: 9837}], [{Expiring: 9813}]], [[{Expiring: 9801}], [{Expiring: 9799}]], [[{Expiring: 9796}], [{Expiring: 9793}]], [[{Expiring: 9787}], [Absent]]]
            has_references: true
          - trial: {plan: *67, conditions: *42, is_replay: false}
            run:
              Ok:
                plan: *67
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 e00cac48dc249e7a574\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes 'e00cac48dc249e7a5742a266de234258', !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *26
                - *27
                - *28
                - *29
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 51624d8be48afd993b5\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes "51624d8be48afd993b58a2eb78627f43", !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 51624d8be48afd993b5\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes "51624d8be48afd993b58a2eb78627f43"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 e00cac48dc249e7a574\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes 'e00cac48dc249e7a5742a266de234258'], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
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
                  clock: {start: 1798831837.2005525, length: 0.6019628047943115}
                  changes:
                  - table: *21
                    row: ["17", "1", null, "2027-01-01 19:30:37.363176", null]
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
                  states: [[[Absent], [{Expiring: 4991}]], [[{Expiring: 9960}], [{Expiring: 9954}]], [[{Expiring: 9926}], [{Expiring: 9907}]], [[{Expiring: 9878}], [{Expiring: 9870}]], [[{Expiring: 9718}], [{Expiring: 9702}]], [[{Expiring: 9658}], [{Expiring: 9654}]], [[{Expiring: 9607}], [{Expiring: 9602}]], [[{Expiring: 9578}], [Absent]]]
            has_references: false
          - trial: {plan: *67, conditions: *60, is_replay: true}
            run:
              Ok:
                plan: *67
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 4d6685c2851611f4f7f\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes "4d6685c2851611f4f7fab65f5a6b8776", !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *26
                - *27
                - *28
                - *29
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 40d09c58f9e0026db78\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes "40d09c58f9e0026db780a5b6c3c9e06e", !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *68
                - *69
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 4d6685c2851611f4f7f\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes "4d6685c2851611f4f7fab65f5a6b8776"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *70
                - *31
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 40d09c58f9e0026db78\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes "40d09c58f9e0026db780a5b6c3c9e06e"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *77
                trace: *78
                reached: 1
                exchanges: *73
                endings: *74
                logs: {}
                state:
                  clock: {start: 1798831837.8542178, length: 0.3525676727294922}
                  changes:
                  - table: *21
                    row: ["18", "1", null, "2027-01-01 19:30:37.992553", null]
                    count: 1
                  - table: *21
                    row: ["19", "1", null, "2027-01-01 19:30:38.131185", null]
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
                  states: [[[Absent], [{Expiring: 5000}]], [[{Expiring: 9990}], [{Expiring: 9985}]], [[{Expiring: 9973}], [{Expiring: 9972}]], [[{Expiring: 9965}], [{Expiring: 9961}]], [[Absent], [{Expiring: 4982}]], [[{Expiring: 9988}], [{Expiring: 9984}]], [[{Expiring: 9980}], [{Expiring: 9972}]], [[{Expiring: 9956}], [{Expiring: 9955}]], [[{Expiring: 9953}], [{Expiring: 9951}]], [[{Expiring: 9940}], [{Expiring: 9935}]], [[{Expiring: 9934}], [{Expiring: 9933}]], [[{Expiring: 9932}], [Absent]]]
            has_references: true
          - trial: {plan: *79, conditions: &82 {keys: [[0, !bytes 'product:1']], expiring: [], is_real_time: false, denial: {key: 0, failure: Timeout}}, is_replay: false}
            run:
              Ok:
                plan: *79
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 8a1d74400f9e10b0a9a\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes "8a1d74400f9e10b0a9ae29a9e9ddea94", !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *26
                - *27
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 56f261fc2bc1e32600f\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes "56f261fc2bc1e32600f4f37efa044d12", !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 56f261fc2bc1e32600f\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes "56f261fc2bc1e32600f4f37efa044d12"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *28
                - *29
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 8a1d74400f9e10b0a9a\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes "8a1d74400f9e10b0a9ae29a9e9ddea94"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *80
                trace: *81
                reached: 1
                exchanges: *50
                endings: *51
                logs: {}
                state:
                  clock: {start: 1798831838.2953107, length: 0.15398788452148438}
                  changes:
                  - table: *21
                    row: ["20", "1", null, "2027-01-01 19:30:38.346134", null]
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
                  states: [[[Absent], [{Expiring: 5000}]], [[{Expiring: 9995}], [{Expiring: 9994}]], [[{Expiring: 15988}], [{Expiring: 15986}]], [[{Expiring: 15971}], [{Expiring: 15970}]], [[{Expiring: 15964}], [{Expiring: 15962}]], [[{Expiring: 15960}], [{Expiring: 15958}]], [[{Expiring: 15957}], [{Expiring: 15957}]], [[{Expiring: 15953}], [Absent]]]
            has_references: false
          - trial: {plan: *79, conditions: &84 {keys: [[0, !bytes 'product:1']], expiring: [], is_real_time: false, denial: {key: 0, failure: Error}}, is_replay: false}
            run:
              Ok:
                plan: *79
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 8e12975eea7eb440397\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes "8e12975eea7eb440397eed4647737f98", !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *26
                - *27
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 29d4eaf55f00746aa21\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes "29d4eaf55f00746aa214df9666678abd", !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: &83 {Error: {message: locklab_source_probe, conflict: null}}, transaction: null, request: 1, database: 0, is_poll: false, tampering: Reject, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 29d4eaf55f00746aa21\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes "29d4eaf55f00746aa214df9666678abd"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *83, transaction: null, request: 1, database: 0, is_poll: false, tampering: Reject, overlaps_job: false, follows_response: false}
                - *28
                - *29
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 8e12975eea7eb440397\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes "8e12975eea7eb440397eed4647737f98"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *80
                trace: *81
                reached: 1
                exchanges: *50
                endings: *51
                logs: {}
                state:
                  clock: {start: 1798831838.4789963, length: 0.27235841751098633}
                  changes:
                  - table: *21
                    row: ["21", "1", null, "2027-01-01 19:30:38.52108", null]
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
                  states: [[[Absent], [{Expiring: 4998}]], [[{Expiring: 9994}], [{Expiring: 9993}]], [[{Expiring: 15987}], [{Expiring: 15984}]], [[{Expiring: 15967}], [{Expiring: 15964}]], [[{Expiring: 15948}], [{Expiring: 15946}]], [[{Expiring: 15942}], [{Expiring: 15938}]], [[{Expiring: 15934}], [{Expiring: 15930}]], [[{Expiring: 15926}], [Absent]]]
            has_references: false
          - trial: {plan: *79, conditions: &90 {keys: [[0, !bytes 'product:1']], expiring: [], is_real_time: false, denial: {key: 0, failure: Disconnect}}, is_replay: false}
            run:
              Ok:
                plan: *79
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 ef8c6d8c1ea8e60bfd2\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes 'ef8c6d8c1ea8e60bfd285f011815ad9d', !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *26
                - *27
                - {slot: B, statement: &85 {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 2184a8d951a2eb2b9e2\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes "2184a8d951a2eb2b9e204ae5ae452fc7", !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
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
                - {slot: B, statement: *85, preamble: [], session: {Sql: 28}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *85, preamble: [], session: {Sql: 29}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *85, preamble: [], session: {Sql: 30}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *85, preamble: [], session: {Sql: 31}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *85, preamble: [], session: {Sql: 32}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *85, preamble: [], session: {Sql: 33}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *85, preamble: [], session: {Sql: 34}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *85, preamble: [], session: {Sql: 35}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *85, preamble: [], session: {Sql: 36}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *85, preamble: [], session: {Sql: 37}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *85, preamble: [], session: {Sql: 38}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *85, preamble: [], session: {Sql: 39}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *85, preamble: [], session: {Sql: 40}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *85, preamble: [], session: {Sql: 41}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *85, preamble: [], session: {Sql: 42}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *85, preamble: [], session: {Sql: 43}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *85, preamble: [], session: {Sql: 44}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *85, preamble: [], session: {Sql: 45}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *85, preamble: [], session: {Sql: 46}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *85, preamble: [], session: {Sql: 47}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *85, preamble: [], session: {Sql: 48}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *85, preamble: [], session: {Sql: 49}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *85, preamble: [], session: {Sql: 50}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha aed6f382e410db8ba79\u2026 1 product:1 ef8c6d8c1ea8e60bfd2\u2026 5000", arguments: [!bytes 'aed6f382e410db8ba7926d4e5e9aab410bf2a78a', [49], !bytes 'product:1', !bytes 'ef8c6d8c1ea8e60bfd285f011815ad9d', !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: aed6f382e410db8ba7926d4e5e9aab410bf2a78a, parts: ["aed6f382e410db8ba79\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Error: {message: NOSCRIPT No matching script. Please use EVAL., conflict: null}}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *85, preamble: [], session: {Sql: 51}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *85, preamble: [], session: {Sql: 52}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *85, preamble: [], session: {Sql: 53}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *85, preamble: [], session: {Sql: 54}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *85, preamble: [], session: {Sql: 55}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *85, preamble: [], session: {Sql: 56}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *85, preamble: [], session: {Sql: 57}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *85, preamble: [], session: {Sql: 58}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *85, preamble: [], session: {Sql: 59}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *85, preamble: [], session: {Sql: 60}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *85, preamble: [], session: {Sql: 61}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *85, preamble: [], session: {Sql: 62}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *85, preamble: [], session: {Sql: 63}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *85, preamble: [], session: {Sql: 64}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: LoseReply, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *85, preamble: [], session: {Sql: 65}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *28
                - {slot: A, statement: {Redis: {name: EVAL, text: "eval -- Return 0 if an e\u2026 1 product:1 ef8c6d8c1ea8e60bfd2\u2026 5000", arguments: [!bytes "\n  -- Return 0 if an entry exists with a *different* lock value.\n  for i, key in ipairs(KEYS) do\n    if redis.call(\"get\", key) ~= ARGV[1] then\n      return 0\n    end\n  end\n\n  -- Update the entry for e", [49], !bytes 'product:1', !bytes 'ef8c6d8c1ea8e60bfd285f011815ad9d', !bytes "5000"], keys: [[EVAL, !bytes 'product:1']], script_hash: aed6f382e410db8ba7926d4e5e9aab410bf2a78a, parts: ["2e5c09833c55cde2"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *29
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 ef8c6d8c1ea8e60bfd2\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes 'ef8c6d8c1ea8e60bfd285f011815ad9d'], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 66}, stage: Delivered, reply: *10, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 66}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 2184a8d951a2eb2b9e2\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes "2184a8d951a2eb2b9e204ae5ae452fc7"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 65}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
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
                - {Answered: 30}
                - {Answered: 31}
                - {Answered: 32}
                - {Answered: 33}
                - {Answered: 34}
                - {Answered: 35}
                - {Answered: 36}
                - {Answered: 37}
                - {Answered: 38}
                - {Answered: 39}
                - {Answered: 40}
                - {Answered: 41}
                - {Answered: 42}
                - {Answered: 43}
                - {Answered: 44}
                - {Answered: 45}
                - {Answered: 46}
                - {Answered: 47}
                - {Answered: 48}
                - {Answered: 49}
                - {Answered: 50}
                - {Answered: 52}
                - {Answered: 53}
                - {Answered: 54}
                - {Answered: 55}
                - {Answered: 56}
                - {Answered: 57}
                - {Answered: 58}
                - {Answered: 59}
                - {Answered: 60}
                - {Answered: 61}
                - {Answered: 62}
                - {Answered: 63}
                - {Answered: 64}
                - {Answered: 65}
                - {Polled: B}
                - {Answered: 2}
                - {Answered: 51}
                - {Answered: 67}
                - {Answered: 68}
                - {Answered: 69}
                - {Answered: 70}
                - {Ended: A}
                - {Answered: 66}
                - {Answered: 71}
                - {Answered: 72}
                - {Answered: 73}
                - {Ended: B}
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
                - [{id: {actor: B, label: 1673404084, occurrence: 26}, position: 1, pauses_before: 1, is_uncontended: false}, 29]
                - [{id: {actor: B, label: 1673404084, occurrence: 27}, position: 1, pauses_before: 1, is_uncontended: false}, 30]
                - [{id: {actor: B, label: 1673404084, occurrence: 28}, position: 1, pauses_before: 1, is_uncontended: false}, 31]
                - [{id: {actor: B, label: 1673404084, occurrence: 29}, position: 1, pauses_before: 1, is_uncontended: false}, 32]
                - [{id: {actor: B, label: 1673404084, occurrence: 30}, position: 1, pauses_before: 1, is_uncontended: false}, 33]
                - [{id: {actor: B, label: 1673404084, occurrence: 31}, position: 1, pauses_before: 1, is_uncontended: false}, 34]
                - [{id: {actor: B, label: 1673404084, occurrence: 32}, position: 1, pauses_before: 1, is_uncontended: false}, 35]
                - [{id: {actor: B, label: 1673404084, occurrence: 33}, position: 1, pauses_before: 1, is_uncontended: false}, 36]
                - [{id: {actor: B, label: 1673404084, occurrence: 34}, position: 1, pauses_before: 1, is_uncontended: false}, 37]
                - [{id: {actor: B, label: 1673404084, occurrence: 35}, position: 1, pauses_before: 1, is_uncontended: false}, 38]
                - [{id: {actor: B, label: 1673404084, occurrence: 36}, position: 1, pauses_before: 1, is_uncontended: false}, 39]
                - [{id: {actor: B, label: 1673404084, occurrence: 37}, position: 1, pauses_before: 1, is_uncontended: false}, 40]
                - [{id: {actor: B, label: 1673404084, occurrence: 38}, position: 1, pauses_before: 1, is_uncontended: false}, 41]
                - [{id: {actor: B, label: 1673404084, occurrence: 39}, position: 1, pauses_before: 1, is_uncontended: false}, 42]
                - [{id: {actor: B, label: 1673404084, occurrence: 40}, position: 1, pauses_before: 1, is_uncontended: false}, 43]
                - [{id: {actor: B, label: 1673404084, occurrence: 41}, position: 1, pauses_before: 1, is_uncontended: false}, 44]
                - [{id: {actor: B, label: 1673404084, occurrence: 42}, position: 1, pauses_before: 1, is_uncontended: false}, 45]
                - [{id: {actor: B, label: 1673404084, occurrence: 43}, position: 1, pauses_before: 1, is_uncontended: false}, 46]
                - [{id: {actor: B, label: 1673404084, occurrence: 44}, position: 1, pauses_before: 1, is_uncontended: false}, 47]
                - [{id: {actor: B, label: 1673404084, occurrence: 45}, position: 1, pauses_before: 1, is_uncontended: false}, 48]
                - [{id: {actor: B, label: 1673404084, occurrence: 46}, position: 1, pauses_before: 1, is_uncontended: false}, 49]
                - [{id: {actor: B, label: 1673404084, occurrence: 47}, position: 1, pauses_before: 1, is_uncontended: false}, 50]
                - [{id: {actor: B, label: 1673404084, occurrence: 48}, position: 1, pauses_before: 1, is_uncontended: false}, 52]
                - [{id: {actor: B, label: 1673404084, occurrence: 49}, position: 1, pauses_before: 1, is_uncontended: false}, 53]
                - [{id: {actor: B, label: 1673404084, occurrence: 50}, position: 1, pauses_before: 1, is_uncontended: false}, 54]
                - [{id: {actor: B, label: 1673404084, occurrence: 51}, position: 1, pauses_before: 1, is_uncontended: false}, 55]
                - [{id: {actor: B, label: 1673404084, occurrence: 52}, position: 1, pauses_before: 1, is_uncontended: false}, 56]
                - [{id: {actor: B, label: 1673404084, occurrence: 53}, position: 1, pauses_before: 1, is_uncontended: false}, 57]
                - [{id: {actor: B, label: 1673404084, occurrence: 54}, position: 1, pauses_before: 1, is_uncontended: false}, 58]
                - [{id: {actor: B, label: 1673404084, occurrence: 55}, position: 1, pauses_before: 1, is_uncontended: false}, 59]
                - [{id: {actor: B, label: 1673404084, occurrence: 56}, position: 1, pauses_before: 1, is_uncontended: false}, 60]
                - [{id: {actor: B, label: 1673404084, occurrence: 57}, position: 1, pauses_before: 1, is_uncontended: false}, 61]
                - [{id: {actor: B, label: 1673404084, occurrence: 58}, position: 1, pauses_before: 1, is_uncontended: false}, 62]
                - [{id: {actor: B, label: 1673404084, occurrence: 59}, position: 1, pauses_before: 1, is_uncontended: false}, 63]
                - [{id: {actor: B, label: 1673404084, occurrence: 60}, position: 1, pauses_before: 1, is_uncontended: false}, 64]
                - [{id: {actor: B, label: 1673404084, occurrence: 61}, position: 1, pauses_before: 1, is_uncontended: false}, 65]
                - [{id: *36, position: 0, pauses_before: 1, is_uncontended: false}, 2]
                - [{id: {actor: A, label: 3977862149, occurrence: 0}, position: 0, pauses_before: 1, is_uncontended: false}, 51]
                - [{id: *39, position: 0, pauses_before: 1, is_uncontended: false}, 67]
                - [{id: {actor: A, label: 3200327374, occurrence: 0}, position: 0, pauses_before: 1, is_uncontended: false}, 68]
                - [{id: *17, position: 0, pauses_before: 1, is_uncontended: false}, 69]
                - [*87, 70]
                - [{id: {actor: B, label: 1673404084, occurrence: 62}, position: 1, pauses_before: 1, is_uncontended: true}, 66]
                - [{id: *12, position: 1, pauses_before: 1, is_uncontended: true}, 71]
                - [*88, 72]
                - [*89, 73]
                reached: 1
                exchanges: *34
                endings: *35
                logs: {}
                state:
                  clock: {start: 1798831838.8072865, length: 6.629805564880371}
                  changes:
                  - table: *21
                    row: ["22", "1", null, "2027-01-01 19:30:38.898202", null]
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
                  conditions: *90
                  states:
                  - [[Absent], [{Expiring: 4999}]]
                  - *91
                  - [[{Expiring: 15985}], [{Expiring: 15982}]]
                  - [[{Expiring: 15901}], [{Expiring: 15900}]]
                  - [[{Expiring: 15816}], [{Expiring: 15813}]]
                  - [[{Expiring: 15736}], [{Expiring: 15735}]]
                  - [[{Expiring: 15651}], [{Expiring: 15651}]]
                  - [[{Expiring: 15577}], [{Expiring: 15575}]]
                  - [[{Expiring: 15504}], [{Expiring: 15504}]]
                  - [[{Expiring: 15432}], [{Expiring: 15431}]]
                  - [[{Expiring: 15360}], [{Expiring: 15359}]]
                  - [[{Expiring: 15287}], [{Expiring: 15287}]]
                  - [[{Expiring: 15212}], [{Expiring: 15210}]]
                  - [[{Expiring: 15138}], [{Expiring: 15134}]]
                  - [[{Expiring: 15062}], [{Expiring: 15057}]]
                  - [[{Expiring: 14982}], [{Expiring: 14977}]]
                  - [[{Expiring: 14900}], [{Expiring: 14897}]]
                  - [[{Expiring: 14820}], [{Expiring: 14819}]]
                  - [[{Expiring: 14747}], [{Expiring: 14747}]]
                  - [[{Expiring: 14669}], [{Expiring: 14667}]]
                  - [[{Expiring: 14595}], [{Expiring: 14594}]]
                  - [[{Expiring: 14520}], [{Expiring: 14517}]]
                  - [[{Expiring: 14444}], [{Expiring: 14441}]]
                  - [[{Expiring: 14365}], [{Expiring: 14365}]]
                  - [[{Expiring: 14292}], [{Expiring: 14292}]]
                  - [[{Expiring: 14208}], [{Expiring: 14207}]]
                  - [[{Expiring: 14130}], [{Expiring: 14128}]]
                  - [[{Expiring: 14049}], [{Expiring: 14048}]]
                  - [[{Expiring: 13955}], [{Expiring: 13914}]]
                  - [[{Expiring: 13815}], [{Expiring: 13802}]]
                  - [[{Expiring: 13717}], [{Expiring: 13709}]]
                  - [[{Expiring: 13629}], [{Expiring: 13626}]]
                  - [[{Expiring: 13552}], [{Expiring: 13551}]]
                  - [[{Expiring: 13470}], [{Expiring: 13457}]]
                  - [[{Expiring: 13343}], [{Expiring: 13334}]]
                  - [[{Expiring: 13252}], [{Expiring: 13251}]]
                  - [[{Expiring: 13162}], [{Expiring: 13161}]]
                  - [[{Expiring: 13077}], [{Expiring: 13071}]]
                  - [[{Expiring: 12974}], [{Expiring: 12952}]]
                  - [[{Expiring: 12870}], [{Expiring: 12862}]]
                  - [[{Expiring: 12773}], [{Expiring: 12766}]]
                  - [[{Expiring: 12614}], [{Expiring: 12607}]]
                  - [[{Expiring: 12506}], [{Expiring: 12504}]]
                  - [[{Expiring: 12385}], [{Expiring: 12368}]]
                  - [[{Expiring: 12266}], [{Expiring: 12253}]]
                  - [[{Expiring: 12160}], [{Expiring: 12155}]]
                  - [[{Expiring: 12005}], [{Expiring: 12004}]]
                  - [[{Expiring: 11910}], [{Expiring: 11907}]]
                  - [[{Expiring: 11811}], [{Expiring: 11810}]]
                  - [[{Expiring: 11714}], [{Expiring: 11709}]]
                  - [[{Expiring: 11617}], [{Expiring: 11616}]]
                  - [[{Expiring: 11499}], [{Expiring: 11499}]]
                  - [[{Expiring: 11347}], [{Expiring: 11345}]]
                  - [[{Expiring: 11213}], [{Expiring: 11212}]]
                  - [[{Expiring: 11110}], [{Expiring: 11109}]]
                  - [[{Expiring: 11020}], [{Expiring: 11010}]]
                  - [[{Expiring: 10912}], [{Expiring: 10910}]]
                  - [[{Expiring: 10794}], [{Expiring: 10758}]]
                  - [[{Expiring: 10655}], [{Expiring: 10641}]]
                  - [[{Expiring: 10518}], [{Expiring: 10505}]]
                  - [[{Expiring: 10354}], [{Expiring: 10353}]]
                  - [[{Expiring: 10241}], [{Expiring: 10222}]]
                  - [[{Expiring: 10118}], [{Expiring: 10114}]]
                  - [[{Expiring: 9986}], [{Expiring: 9948}]]
                  - [[{Expiring: 9845}], [{Expiring: 9828}]]
                  - [[{Expiring: 9812}], [{Expiring: 9807}]]
                  - [[{Expiring: 9790}], [{Expiring: 9785}]]
                  - [[{Expiring: 9780}], [{Expiring: 4984}]]
                  - [[{Expiring: 9981}], [{Expiring: 9979}]]
                  - [[{Expiring: 9972}], [Absent]]
                  - [[Absent], [{Expiring: 4995}]]
                  - [[{Expiring: 9984}], [{Expiring: 9976}]]
                  - [[{Expiring: 9964}], [{Expiring: 9963}]]
                  - [[{Expiring: 9960}], [Absent]]
            has_references: false
        sources:
          "0": {was_tried: true, traces: [], naming_table: []}
          "4":
            was_tried: true
            traces:
            - [*16, [&94 {file: redlock_shop.js, line: 14, function: sell, is_package: false}, &92 {file: redlock/dist/cjs/index.js, line: 457, function: Redlock.using, is_package: true}, &93 {file: redlock_shop.js, line: 33, function: Server.handle, is_package: false}]]
            - [*36, [&95 {file: redlock_shop.js, line: 17, function: sell, is_package: false}, *92, *93]]
            naming_table: [[1062175547, *94], [1062175547, *93], [586979730, *95], [586979730, *93]]
        failure: null
  unchecked: []
  independent: []
  aborted: null
