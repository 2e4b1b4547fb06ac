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
        - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 cfd77caf3adae001a3e\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes 'cfd77caf3adae001a3efb6c0bbfbf78b', !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &26 {slot: A, statement: &2 {Sql: [[SELECT stock FROM products WHERE id = 1, []]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &7 {Rows: {columns: [stock], first: ["1"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &27 {slot: A, statement: &8 {Sql: [[UPDATE products SET stock = $1 WHERE id = 1, ["0"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &28 {slot: A, statement: &9 {Sql: [[INSERT INTO orders (product_id) VALUES (1), []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &29 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 cfd77caf3adae001a3e\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes 'cfd77caf3adae001a3efb6c0bbfbf78b'], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 c074e779e10c9acac8e\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes 'c074e779e10c9acac8ee598130cb6af6', !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &30 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: &10 {Rows: {columns: [stock], first: ["0"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &31 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 c074e779e10c9acac8e\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes 'c074e779e10c9acac8ee598130cb6af6'], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &32 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}]
        trace: &33
        - &37 [{id: &15 {actor: A, label: 1673404084, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &38 [{id: &16 {actor: A, label: 1062175547, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &65 [{id: &36 {actor: A, label: 586979730, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &66 [{id: &39 {actor: A, label: 387111493, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &76 [{id: &17 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [{id: &18 {actor: A, label: 2577607340, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 5]
        - [{id: &11 {actor: B, label: 1673404084, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 6]
        - [{id: &12 {actor: B, label: 1062175547, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 7]
        - [{id: &13 {actor: B, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 8]
        - [{id: &14 {actor: B, label: 2577607340, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: true}, 9]
        reached: 0
        exchanges: &34 [&40 {slot: A, request: 'GET /only?buyer=1', status: 201, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, &78 {slot: B, request: 'GET /only?buyer=2', status: 410, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &35 {A: &20 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: &19 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 410\n"}}
        logs: {}
        state:
          clock: {start: 1798795081.4859943, length: 0.18326497077941895}
          changes:
          - table: &21
              name: orders
              columns: [&3 {name: id, is_key: true, data_type: "", is_generated: false}, {name: product_id, is_key: false, data_type: "", is_generated: false}, {name: buyer, is_key: false, data_type: "", is_generated: false}, &4 {name: created_at, is_key: false, data_type: "", is_generated: false}, &5 {name: updated_at, is_key: false, data_type: "", is_generated: false}]
              quoted: public.orders
              is_view: false
            row: ["2", "1", null, "2027-01-01 09:18:01.533949", null]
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
          ports: &24 [19873, 22545, 24847, 26932, 35519, 35739, 36501, 37501, 37991, 38329, 38625, 39403, 39685, 40075, 40279, 40555, 41489, 42341, 43129, 43157, 44159, 44573]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 9bf5681788fa05b86ee\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes "9bf5681788fa05b86eeb97bb541a9bdf", !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 9bf5681788fa05b86ee\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes "9bf5681788fa05b86eeb97bb541a9bdf"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 f44804baed610754fc1\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes 'f44804baed610754fc1ef14c77021cc2', !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *10, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 f44804baed610754fc1\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes 'f44804baed610754fc1ef14c77021cc2'], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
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
          clock: {start: 1798795081.7119143, length: 0.2712271213531494}
          changes:
          - table: *21
            row: ["3", "1", null, "2027-01-01 09:18:01.774659", null]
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
        - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 abf38ad72e71f1c1f6e\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes 'abf38ad72e71f1c1f6e32105c6863701', !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *26
        - *27
        - *28
        - *29
        - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 abf38ad72e71f1c1f6e\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes 'abf38ad72e71f1c1f6e32105c6863701'], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 147bd7aba6d70508422\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes "147bd7aba6d70508422329ebffd262aa", !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *30
        - *31
        - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 147bd7aba6d70508422\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes "147bd7aba6d70508422329ebffd262aa"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: *32
        trace: *33
        reached: 0
        exchanges: *34
        endings: *35
        logs: {}
        state:
          clock: {start: 1798795082.0198917, length: 0.28334593772888184}
          changes:
          - table: *21
            row: ["4", "1", null, "2027-01-01 09:18:02.115649", null]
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
            plan: {order: [A, B], pauses: [*36], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 7747a46e70106651410\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes "7747a46e70106651410d9960d4b0ab3a", !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *26
            - *27
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 4ea424ec2e54c1582b9\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes "4ea424ec2e54c1582b92ffdd1ef4c902", !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 4ea424ec2e54c1582b9\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes "4ea424ec2e54c1582b92ffdd1ef4c902"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *28
            - *29
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 7747a46e70106651410\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes "7747a46e70106651410d9960d4b0ab3a"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 2}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace:
            - *37
            - *38
            - [&44 {id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 3]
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
              clock: {start: 1798795082.3597586, length: 0.16192269325256348}
              changes:
              - table: *21
                row: ["5", "1", null, "2027-01-01 09:18:02.40624", null]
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
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 4e06ee2ddbc397599ce\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes "4e06ee2ddbc397599ce5655ff0b2d450", !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *26
            - *27
            - *28
            - *29
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 4e06ee2ddbc397599ce\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes "4e06ee2ddbc397599ce5655ff0b2d450"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 da1cca2959410d6699e\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes 'da1cca2959410d6699e409d9860a62d2', !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *30
            - *31
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 da1cca2959410d6699e\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes 'da1cca2959410d6699e409d9860a62d2'], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: *32
            trace: *33
            reached: 0
            exchanges: *34
            endings: *35
            logs: {}
            state:
              clock: {start: 1798795085.2625742, length: 0.2596018314361572}
              changes:
              - table: *21
                row: ["15", "1", null, "2027-01-01 09:18:05.289744", null]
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
          runs:
          - trial: {plan: *25, conditions: &42 {keys: [[0, !bytes 'product:1']], expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *25
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 9da257c653ef46f1a80\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes "9da257c653ef46f1a8069d0cb21ee881", !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *26
                - *27
                - *28
                - *29
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 9da257c653ef46f1a80\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes "9da257c653ef46f1a8069d0cb21ee881"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 06c9d8652db0b426f34\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes "06c9d8652db0b426f346f3d3fdf1a3cc", !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *30
                - *31
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 06c9d8652db0b426f34\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes "06c9d8652db0b426f346f3d3fdf1a3cc"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *32
                trace: *33
                reached: 0
                exchanges: *34
                endings: *35
                logs: {}
                state:
                  clock: {start: 1798795083.7115035, length: 0.1910543441772461}
                  changes:
                  - table: *21
                    row: ["10", "1", null, "2027-01-01 09:18:03.752881", null]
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
                  states: [[[Absent], [{Expiring: 5000}]], [[{Expiring: 9998}], [{Expiring: 9997}]], [[{Expiring: 9990}], [{Expiring: 9989}]], [[{Expiring: 9987}], [{Expiring: 9986}]], [[{Expiring: 9984}], [{Expiring: 9983}]], [[{Expiring: 9982}], [Absent]], [[Absent], [{Expiring: 5000}]], [[{Expiring: 9993}], [{Expiring: 9976}]], [[{Expiring: 9972}], [{Expiring: 9971}]], [[{Expiring: 9961}], [Absent]]]
            has_references: false
          - trial: {plan: &43 {order: [A, B], pauses: [*16], swaps_workers: false}, conditions: *42, is_replay: false}
            run:
              Ok:
                plan: *43
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 9c2a326f209d3665d92\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes "9c2a326f209d3665d926d40438939ebe", !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *26
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 a36ddf96b8b1926a1fa\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes 'a36ddf96b8b1926a1fa22a23846f4435', !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 a36ddf96b8b1926a1fa\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes 'a36ddf96b8b1926a1fa22a23846f4435'], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *27
                - *28
                - *29
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 9c2a326f209d3665d92\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes "9c2a326f209d3665d926d40438939ebe"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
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
                  clock: {start: 1798795083.9430485, length: 0.20086216926574707}
                  changes:
                  - table: *21
                    row: ["11", "1", null, "2027-01-01 09:18:04.062596", null]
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
                  states: [[[Absent], [{Expiring: 5000}]], [[{Expiring: 9948}], [{Expiring: 9948}]], [[{Expiring: 9946}], [{Expiring: 9945}]], [[{Expiring: 9936}], [{Expiring: 9933}]], [[{Expiring: 9931}], [{Expiring: 9930}]], [[{Expiring: 9926}], [{Expiring: 9925}]], [[{Expiring: 9925}], [{Expiring: 9924}]], [[{Expiring: 9923}], [Absent]]]
            has_references: false
          - trial: {plan: *43, conditions: &60 {keys: [[0, !bytes 'product:1']], expiring: [0], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *43
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 b59dd1831bd068b7025\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes 'b59dd1831bd068b7025d650454d193a8', !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *10, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 44cbe8b17278b418f97\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes "44cbe8b17278b418f97ff430555eafa4", !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - &62 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *7, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &63 {slot: B, statement: *8, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &64 {slot: B, statement: *9, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *31
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 44cbe8b17278b418f97\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes "44cbe8b17278b418f97ff430555eafa4"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *29
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 b59dd1831bd068b7025\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes 'b59dd1831bd068b7025d650454d193a8'], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Paused: 1}, {LockExpired: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 1}, {Answered: 8}, {Answered: 9}, {Ended: A}]
                trace:
                - *37
                - *52
                - [&67 {id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 3]
                - [&68 {id: *53, position: 1, pauses_before: 1, is_uncontended: false}, 4]
                - [{id: *54, position: 1, pauses_before: 1, is_uncontended: false}, 5]
                - [{id: *13, position: 1, pauses_before: 1, is_uncontended: false}, 6]
                - [*45, 7]
                - *55
                - [*56, 8]
                - [*57, 9]
                reached: 1
                exchanges: &69 [&77 {slot: A, request: 'GET /only?buyer=1', status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, *58]
                endings: &70 {A: *59, B: *20}
                logs: {}
                state:
                  clock: {start: 1798795084.1586828, length: 0.39049649238586426}
                  changes:
                  - table: *21
                    row: ["12", "1", null, "2027-01-01 09:18:04.362021", null]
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
                  states: [[[Absent], [{Expiring: 4999}]], [[Absent], [{Expiring: 4999}]], [[{Expiring: 9981}], [{Expiring: 9978}]], [[{Expiring: 9973}], [{Expiring: 9971}]], [[{Expiring: 9964}], [{Expiring: 9960}]], [[{Expiring: 9953}], [{Expiring: 9940}]], [[{Expiring: 9920}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &61 {order: [A, B], pauses: [*17], swaps_workers: false}, conditions: *60, is_replay: false}
            run:
              Ok:
                plan: *61
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 cdee8988127b91088cc\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes 'cdee8988127b91088cc88536cdd42335', !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *26
                - *27
                - *28
                - *29
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 5797fb48d1d449a246c\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes "5797fb48d1d449a246ca2d021437cf80", !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *62
                - *63
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 cdee8988127b91088cc\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes 'cdee8988127b91088cc88536cdd42335'], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *64
                - *31
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 5797fb48d1d449a246c\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes "5797fb48d1d449a246ca2d021437cf80"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: &73 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {LockExpired: A}, {Answered: 5}, {Answered: 6}, {Waited: 7}, {Answered: 4}, {Answered: 7}, {Answered: 8}, {Ended: A}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}]
                trace: &74
                - *37
                - *38
                - *65
                - *66
                - &71 [*44, 5]
                - [*67, 6]
                - [*68, 7]
                - &72 [*56, 4]
                - [{id: *18, position: 0, pauses_before: 1, is_uncontended: false}, 8]
                - [{id: *54, position: 1, pauses_before: 1, is_uncontended: true}, 9]
                - [{id: *13, position: 1, pauses_before: 1, is_uncontended: true}, 10]
                - [{id: *14, position: 1, pauses_before: 1, is_uncontended: true}, 11]
                reached: 1
                exchanges: *69
                endings: *70
                logs: {}
                state:
                  clock: {start: 1798795084.5839996, length: 0.5834465026855469}
                  changes:
                  - table: *21
                    row: ["13", "1", null, "2027-01-01 09:18:04.688852", null]
                    count: 1
                  - table: *21
                    row: ["14", "1", null, "2027-01-01 09:18:04.918284", null]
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
                  states: [[[Absent], [{Expiring: 4994}]], [[{Expiring: 9978}], [{Expiring: 9946}]], [[{Expiring: 9942}], [{Expiring: 9942}]], [[{Expiring: 9933}], [{Expiring: 9923}]], [[Absent], [{Expiring: 4989}]], [[{Expiring: 9976}], [{Expiring: 9959}]], [[{Expiring: 9953}], [{Expiring: 9948}]], [[{Expiring: 9924}], [{Expiring: 9911}]], [[{Expiring: 9873}], [{Expiring: 9837}]], [[{Expiring: 9812}], [{Expiring: 9809}]], [[{Expiring: 9803}], [{Expiring: 9800}]], [[{Expiring: 9793}], [Absent]]]
            has_references: true
          - trial: {plan: *61, conditions: *42, is_replay: false}
            run:
              Ok:
                plan: *61
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 c939029444d7c858ca1\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes 'c939029444d7c858ca13158257af9398', !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *26
                - *27
                - *28
                - *29
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 784ede745addfffc4c5\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes "784ede745addfffc4c551d1674957f3f", !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 784ede745addfffc4c5\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes "784ede745addfffc4c551d1674957f3f"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 c939029444d7c858ca1\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes 'c939029444d7c858ca13158257af9398'], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 4}, {Answered: 7}, {Ended: A}]
                trace:
                - *37
                - *38
                - *65
                - *66
                - *71
                - [*45, 6]
                - *72
                - *49
                reached: 1
                exchanges: *50
                endings: *51
                logs: {}
                state:
                  clock: {start: 1798795085.6357844, length: 0.2861926555633545}
                  changes:
                  - table: *21
                    row: ["16", "1", null, "2027-01-01 09:18:05.691855", null]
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
                  states: [[[Absent], [{Expiring: 4999}]], [[{Expiring: 9991}], [{Expiring: 9990}]], [[{Expiring: 9984}], [{Expiring: 9980}]], [[{Expiring: 9978}], [{Expiring: 9977}]], [[{Expiring: 9897}], [{Expiring: 9888}]], [[{Expiring: 9878}], [{Expiring: 9875}]], [[{Expiring: 9854}], [{Expiring: 9853}]], [[{Expiring: 9843}], [Absent]]]
            has_references: false
          - trial: {plan: *61, conditions: *60, is_replay: true}
            run:
              Ok:
                plan: *61
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 0c218ece8cc27b6c773\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes "0c218ece8cc27b6c773f9674fd87b53c", !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *26
                - *27
                - *28
                - *29
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 51c7969628ff2ee1bf7\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes "51c7969628ff2ee1bf7b83492df75ace", !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *62
                - *63
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 0c218ece8cc27b6c773\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes "0c218ece8cc27b6c773f9674fd87b53c"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *64
                - *31
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 51c7969628ff2ee1bf7\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes "51c7969628ff2ee1bf7b83492df75ace"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *73
                trace: *74
                reached: 1
                exchanges: *69
                endings: *70
                logs: {}
                state:
                  clock: {start: 1798795085.965317, length: 0.5018353462219238}
                  changes:
                  - table: *21
                    row: ["17", "1", null, "2027-01-01 09:18:06.053932", null]
                    count: 1
                  - table: *21
                    row: ["18", "1", null, "2027-01-01 09:18:06.293835", null]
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
                  states: [[[Absent], [{Expiring: 4998}]], [[{Expiring: 9991}], [{Expiring: 9987}]], [[{Expiring: 9980}], [{Expiring: 9972}]], [[{Expiring: 9957}], [{Expiring: 9955}]], [[Absent], [{Expiring: 5000}]], [[{Expiring: 9968}], [{Expiring: 9956}]], [[{Expiring: 9947}], [{Expiring: 9940}]], [[{Expiring: 9916}], [{Expiring: 9910}]], [[{Expiring: 9891}], [{Expiring: 9883}]], [[{Expiring: 9851}], [{Expiring: 9850}]], [[{Expiring: 9849}], [{Expiring: 9846}]], [[{Expiring: 9840}], [Absent]]]
            has_references: true
          - trial: {plan: &75 {order: [A, B], pauses: [*18, *12], swaps_workers: false}, conditions: *60, is_replay: false}
            run:
              Ok:
                plan: *75
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 358d6b5d80ba07cbba1\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes "358d6b5d80ba07cbba160730d4a1f7c7", !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *26
                - *27
                - *28
                - *29
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 358d6b5d80ba07cbba1\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes "358d6b5d80ba07cbba160730d4a1f7c7"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 0ad63e275f0f0532b8f\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes "0ad63e275f0f0532b8f1d9f20ed8c0a1", !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *30
                - *31
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 0ad63e275f0f0532b8f\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes "0ad63e275f0f0532b8f1d9f20ed8c0a1"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {LockExpired: A}, {Answered: 6}, {Paused: 7}, {Answered: 5}, {Ended: A}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}]
                trace:
                - *37
                - *38
                - *65
                - *66
                - *76
                - [*44, 6]
                - [{id: *18, position: 0, pauses_before: 2, is_uncontended: false}, 5]
                - [{id: *12, position: 1, pauses_before: 2, is_uncontended: true}, 7]
                - [{id: *13, position: 1, pauses_before: 2, is_uncontended: true}, 8]
                - [{id: *14, position: 1, pauses_before: 2, is_uncontended: true}, 9]
                reached: 2
                exchanges: [*77, *78]
                endings: {A: *59, B: *19}
                logs: {}
                state:
                  clock: {start: 1798795086.551654, length: 0.4032876491546631}
                  changes:
                  - table: *21
                    row: ["19", "1", null, "2027-01-01 09:18:06.636019", null]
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
                  states: [[[Absent], [{Expiring: 4991}]], [[{Expiring: 9983}], [{Expiring: 9982}]], [[{Expiring: 9975}], [{Expiring: 9970}]], [[{Expiring: 9963}], [{Expiring: 9960}]], [[{Expiring: 9951}], [{Expiring: 9936}]], [[Absent], [{Expiring: 4991}]], [[{Expiring: 9980}], [{Expiring: 9966}]], [[{Expiring: 9935}], [{Expiring: 9919}]], [[{Expiring: 9909}], [{Expiring: 9909}]], [[{Expiring: 9903}], [Absent]]]
            has_references: false
        sources:
          "0": {was_tried: true, traces: [], naming_table: []}
          "3":
            was_tried: true
            traces: [[*36, [&79 {file: redlock_shop.js, line: 17, function: sell, is_package: false}, {file: redlock/dist/cjs/index.js, line: 457, function: Redlock.using, is_package: true}, &80 {file: redlock_shop.js, line: 33, function: Server.handle, is_package: false}]]]
            naming_table: [[586979730, *79], [586979730, *80]]
        failure: null
  unchecked: []
  independent: []
  aborted: null
