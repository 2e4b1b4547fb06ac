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
        - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 a135218cabc5e7ec77d\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes 'a135218cabc5e7ec77d08cb00bd6fd87', !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &26 {slot: A, statement: &2 {Sql: [[SELECT stock FROM products WHERE id = 1 FOR UPDATE, []]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &7 {Rows: {columns: [stock], first: ["1"], count: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &27 {slot: A, statement: &8 {Sql: [[UPDATE products SET stock = $1 WHERE id = 1, ["0"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &1 {Written: {matched: 1, changed: 1}}, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &28 {slot: A, statement: &9 {Sql: [[INSERT INTO orders (product_id) VALUES (1), []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &29 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 a135218cabc5e7ec77d\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes 'a135218cabc5e7ec77d08cb00bd6fd87'], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 7c5562a9b5620bafb07\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes "7c5562a9b5620bafb07fd73beb6f9ac3", !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &30 {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: &10 {Rows: {columns: [stock], first: ["0"], count: 1}}, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &31 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 7c5562a9b5620bafb07\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes "7c5562a9b5620bafb07fd73beb6f9ac3"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: &32 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}]
        trace: &33
        - &37 [{id: &15 {actor: A, label: 1673404084, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &38 [{id: &16 {actor: A, label: 2314499885, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &62 [{id: &36 {actor: A, label: 586979730, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &63 [{id: &39 {actor: A, label: 387111493, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &82 [{id: &17 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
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
          clock: {start: 1798793861.5555506, length: 0.7493469715118408}
          changes:
          - table: &21
              name: orders
              columns: [&3 {name: id, is_key: true, data_type: "", is_generated: false}, {name: product_id, is_key: false, data_type: "", is_generated: false}, {name: buyer, is_key: false, data_type: "", is_generated: false}, &4 {name: created_at, is_key: false, data_type: "", is_generated: false}, &5 {name: updated_at, is_key: false, data_type: "", is_generated: false}]
              quoted: public.orders
              is_view: false
            row: ["2", "1", null, "2027-01-01 08:57:41.817463", null]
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
          ports: &24 [16992, 20270, 25485, 27651, 32843, 33555, 33721, 34073, 34643, 34917, 35397, 35693, 35891, 36199, 37855, 38207, 38273, 39105, 40181, 43649, 44177, 44783]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 5e7ca59a19a14f9cea9\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes "5e7ca59a19a14f9cea9f33a116343cf8", !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *7, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *8, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *1, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 5e7ca59a19a14f9cea9\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes "5e7ca59a19a14f9cea9f33a116343cf8"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 6242a9d40ee30dbab42\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes "6242a9d40ee30dbab425e70706fcb38f", !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *10, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 6242a9d40ee30dbab42\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes "6242a9d40ee30dbab425e70706fcb38f"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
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
          clock: {start: 1798793862.4152977, length: 0.5074899196624756}
          changes:
          - table: *21
            row: ["3", "1", null, "2027-01-01 08:57:42.49243", null]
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
        - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 4987f7127d8ce8b40f8\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes "4987f7127d8ce8b40f86ac3ccdbecef0", !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *26
        - *27
        - *28
        - *29
        - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 4987f7127d8ce8b40f8\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes "4987f7127d8ce8b40f86ac3ccdbecef0"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 b4f27e072f24aa7f274\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes 'b4f27e072f24aa7f274d524ea18b67e3', !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *30
        - *31
        - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 b4f27e072f24aa7f274\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes 'b4f27e072f24aa7f274d524ea18b67e3'], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        events: *32
        trace: *33
        reached: 0
        exchanges: *34
        endings: *35
        logs: {}
        state:
          clock: {start: 1798793862.9833317, length: 0.6396174430847168}
          changes:
          - table: *21
            row: ["4", "1", null, "2027-01-01 08:57:43.139084", null]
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
            plan: &74 {order: [A, B], pauses: [*36], swaps_workers: false}
            fault: null
            steps:
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 1aca143dca3d5b19615\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes "1aca143dca3d5b19615a19f9207d5804", !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *26
            - *27
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 413fbe089f2a30ca00f\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes "413fbe089f2a30ca00fb355fbc331366", !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 413fbe089f2a30ca00f\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes "413fbe089f2a30ca00fb355fbc331366"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *28
            - *29
            - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 1aca143dca3d5b19615\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes "1aca143dca3d5b19615a19f9207d5804"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 2}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}]
            trace:
            - *37
            - *38
            - &75 [&44 {id: *11, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&45 {id: *14, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - &76 [&46 {id: *36, position: 0, pauses_before: 1, is_uncontended: true}, 2]
            - &47 [&68 {id: *39, position: 0, pauses_before: 1, is_uncontended: true}, 5]
            - &48 [&56 {id: *17, position: 0, pauses_before: 1, is_uncontended: true}, 6]
            - &49 [&57 {id: *18, position: 0, pauses_before: 1, is_uncontended: true}, 7]
            reached: 1
            exchanges: &50 [*40, {slot: B, request: 'GET /for_update?buyer=2', status: 409, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
            endings: &51 {A: *20, B: &59 {has_succeeded: false, exit: {Code: 22}, stdout: "", stderr: "curl: (22) The requested URL returned error: 409\n"}}
            logs: {}
            state:
              clock: {start: 1798793863.772858, length: 0.5206410884857178}
              changes:
              - table: *21
                row: ["5", "1", null, "2027-01-01 08:57:43.94279", null]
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
          runs:
          - trial: {plan: *25, conditions: &42 {keys: [[0, !bytes 'product:1']], expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *25
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 0e732e58ce572b967ef\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes "0e732e58ce572b967ef863fb9d2e9a15", !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *26
                - *27
                - *28
                - *29
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 0e732e58ce572b967ef\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes "0e732e58ce572b967ef863fb9d2e9a15"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 b4d6776083e938a51b9\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes 'b4d6776083e938a51b9b41ca3772809a', !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *30
                - *31
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 b4d6776083e938a51b9\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes 'b4d6776083e938a51b9b41ca3772809a'], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *32
                trace: *33
                reached: 0
                exchanges: *34
                endings: *35
                logs: {}
                state:
                  clock: {start: 1798793867.0725317, length: 1.0247342586517334}
                  changes:
                  - table: *21
                    row: ["10", "1", null, "2027-01-01 08:57:47.219913", null]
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
                  states: [[[Absent], [{Expiring: 5000}]], [[{Expiring: 9955}], [{Expiring: 9948}]], [[{Expiring: 9932}], [{Expiring: 9921}]], [[{Expiring: 9891}], [{Expiring: 9873}]], [[{Expiring: 9840}], [{Expiring: 9797}]], [[{Expiring: 9768}], [Absent]], [[Absent], [{Expiring: 4978}]], [[{Expiring: 9953}], [{Expiring: 9921}]], [[{Expiring: 9896}], [{Expiring: 9856}]], [[{Expiring: 9841}], [Absent]]]
            has_references: false
          - trial: {plan: &43 {order: [A, B], pauses: [*16], swaps_workers: false}, conditions: *42, is_replay: false}
            run:
              Ok:
                plan: *43
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 35c089c3367c75c4d04\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes "35c089c3367c75c4d04db21292a3cc6c", !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *26
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 73da259dce135239f15\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes "73da259dce135239f15104def19f6fa7", !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 73da259dce135239f15\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes "73da259dce135239f15104def19f6fa7"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *27
                - *28
                - *29
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 35c089c3367c75c4d04\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes "35c089c3367c75c4d04db21292a3cc6c"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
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
                  clock: {start: 1798793868.2079375, length: 0.6466538906097412}
                  changes:
                  - table: *21
                    row: ["11", "1", null, "2027-01-01 08:57:48.329734", null]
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
                  states: [[[Absent], [{Expiring: 4996}]], [[{Expiring: 9788}], [{Expiring: 9739}]], [[{Expiring: 9711}], [{Expiring: 9672}]], [[{Expiring: 9634}], [{Expiring: 9617}]], [[{Expiring: 9593}], [{Expiring: 9566}]], [[{Expiring: 9548}], [{Expiring: 9547}]], [[{Expiring: 9525}], [{Expiring: 9510}]], [[{Expiring: 9491}], [Absent]]]
            has_references: false
          - trial: {plan: *43, conditions: &60 {keys: [[0, !bytes 'product:1']], expiring: [0], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *43
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 5cede89faca624bc047\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes "5cede89faca624bc047ba96c8ba34a2d", !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: A, statement: *2, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *10, transaction: 1, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 ac0794069d9d2a60c05\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes 'ac0794069d9d2a60c05616426b8ef7c7', !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *2, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *7, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *8, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *9, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *1, transaction: 2, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *31
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 ac0794069d9d2a60c05\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes 'ac0794069d9d2a60c05616426b8ef7c7'], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *29
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 5cede89faca624bc047\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes "5cede89faca624bc047ba96c8ba34a2d"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Paused: 1}, {LockExpired: A}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 1}, {Answered: 8}, {Answered: 9}, {Ended: A}]
                trace:
                - *37
                - *52
                - [&64 {id: *12, position: 1, pauses_before: 1, is_uncontended: false}, 3]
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
                  clock: {start: 1798793868.9421275, length: 0.9043960571289062}
                  changes:
                  - table: *21
                    row: ["12", "1", null, "2027-01-01 08:57:49.367556", null]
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
                  states: [[[Absent], [{Expiring: 4962}]], [[Absent], [{Expiring: 4981}]], [[{Expiring: 9977}], [{Expiring: 9965}]], [[{Expiring: 9948}], [{Expiring: 9924}]], [[{Expiring: 9913}], [{Expiring: 9894}]], [[{Expiring: 9867}], [{Expiring: 9845}]], [[{Expiring: 9792}], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]], [[Absent], [Absent]]]
            has_references: false
          - trial: {plan: &61 {order: [A, B], pauses: [*17], swaps_workers: false}, conditions: *60, is_replay: false}
            run:
              Ok:
                plan: *61
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 9dfba5b58346d2e7e32\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes "9dfba5b58346d2e7e321b3f90f090d33", !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *26
                - *27
                - *28
                - *29
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 ae71f99eb7779b4288a\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes 'ae71f99eb7779b4288aff580750fcd25', !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *30
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 9dfba5b58346d2e7e32\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes "9dfba5b58346d2e7e321b3f90f090d33"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *31
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 ae71f99eb7779b4288a\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes 'ae71f99eb7779b4288aff580750fcd25'], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Paused: 4}, {LockExpired: A}, {Answered: 5}, {Waited: 6}, {Answered: 4}, {Answered: 6}, {Answered: 7}, {Ended: A}, {Answered: 8}, {Answered: 9}, {Ended: B}]
                trace:
                - *37
                - *38
                - *62
                - *63
                - [*44, 5]
                - [*64, 6]
                - [*56, 4]
                - &69 [{id: *18, position: 0, pauses_before: 1, is_uncontended: false}, 7]
                - &70 [{id: *13, position: 1, pauses_before: 1, is_uncontended: true}, 8]
                - &71 [{id: *14, position: 1, pauses_before: 1, is_uncontended: true}, 9]
                reached: 1
                exchanges: &72 [*65, *66]
                endings: &73 {A: *59, B: *19}
                logs: {}
                state:
                  clock: {start: 1798793869.9329448, length: 0.9403398036956787}
                  changes:
                  - table: *21
                    row: ["13", "1", null, "2027-01-01 08:57:50.152942", null]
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
                  states: [[[Absent], [{Expiring: 5000}]], &80 [[{Expiring: 9960}], [{Expiring: 9945}]], [[{Expiring: 9928}], [{Expiring: 9881}]], [[{Expiring: 9837}], [{Expiring: 9816}]], [[Absent], [{Expiring: 4979}]], [[{Expiring: 9976}], [{Expiring: 9949}]], [[{Expiring: 9906}], [{Expiring: 9897}]], [[{Expiring: 9869}], [{Expiring: 9862}]], [[{Expiring: 9789}], [{Expiring: 9730}]], [[{Expiring: 9710}], [Absent]]]
            has_references: false
          - trial: {plan: &67 {order: [A, B], pauses: [*39], swaps_workers: false}, conditions: *60, is_replay: false}
            run:
              Ok:
                plan: *67
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 19c21bff56307db3f54\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes "19c21bff56307db3f54f4a57c4ce5b31", !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *26
                - *27
                - *28
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 0b0754af9c80626ae93\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes "0b0754af9c80626ae9381d89dd35f6fa", !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *30
                - *29
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 19c21bff56307db3f54\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes "19c21bff56307db3f54f4a57c4ce5b31"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *31
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 0b0754af9c80626ae93\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes "0b0754af9c80626ae9381d89dd35f6fa"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: &78 [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Paused: 3}, {LockExpired: A}, {Answered: 4}, {Waited: 5}, {Answered: 3}, {Answered: 6}, {Answered: 5}, {Answered: 7}, {Ended: A}, {Answered: 8}, {Answered: 9}, {Ended: B}]
                trace: &79
                - *37
                - *38
                - *62
                - [*44, 4]
                - [*64, 5]
                - [*68, 3]
                - *48
                - *69
                - *70
                - *71
                reached: 1
                exchanges: *72
                endings: *73
                logs: {}
                state:
                  clock: {start: 1798793871.025732, length: 1.5151324272155762}
                  changes:
                  - table: *21
                    row: ["14", "1", null, "2027-01-01 08:57:51.356164", null]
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
                  states: [[[Absent], [{Expiring: 4979}]], [[{Expiring: 9838}], [{Expiring: 9836}]], [[{Expiring: 9792}], [{Expiring: 9767}]], [[Absent], [{Expiring: 4952}]], [[{Expiring: 9980}], [{Expiring: 9958}]], [[{Expiring: 9889}], [{Expiring: 9824}]], [[{Expiring: 9765}], [{Expiring: 9734}]], [[{Expiring: 9691}], [{Expiring: 9644}]], [[{Expiring: 9570}], [{Expiring: 9549}]], [[{Expiring: 9513}], [Absent]]]
            has_references: false
          - trial: {plan: *74, conditions: *60, is_replay: false}
            run:
              Ok:
                plan: *74
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 9ce8de215bc4d0a2263\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes "9ce8de215bc4d0a22636e3907dfe64ae", !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *26
                - *27
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 1ced9dc6fd7a1ccf5da\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes "1ced9dc6fd7a1ccf5da452a94e87dede", !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *30
                - *28
                - *29
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 9ce8de215bc4d0a2263\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes "9ce8de215bc4d0a22636e3907dfe64ae"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *31
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 1ced9dc6fd7a1ccf5da\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes "1ced9dc6fd7a1ccf5da452a94e87dede"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Paused: 2}, {LockExpired: A}, {Answered: 3}, {Waited: 4}, {Answered: 2}, {Answered: 5}, {Answered: 6}, {Answered: 4}, {Answered: 7}, {Ended: A}, {Answered: 8}, {Answered: 9}, {Ended: B}]
                trace:
                - *37
                - *38
                - *75
                - [*64, 4]
                - *76
                - *47
                - *48
                - *69
                - *70
                - *71
                reached: 1
                exchanges: *72
                endings: *73
                logs: {}
                state:
                  clock: {start: 1798793872.6356914, length: 0.9776268005371094}
                  changes:
                  - table: *21
                    row: ["15", "1", null, "2027-01-01 08:57:52.916084", null]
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
                  states: [[[Absent], [{Expiring: 4968}]], [[{Expiring: 9955}], [{Expiring: 9947}]], [[Absent], [{Expiring: 4980}]], [[{Expiring: 9974}], [{Expiring: 9940}]], [[{Expiring: 9911}], [{Expiring: 9886}]], [[{Expiring: 9855}], [{Expiring: 9812}]], [[{Expiring: 9764}], [{Expiring: 9724}]], [[{Expiring: 9715}], [{Expiring: 9700}]], [[{Expiring: 9615}], [{Expiring: 9611}]], [[{Expiring: 9579}], [Absent]]]
            has_references: false
          - trial: {plan: &77 {order: [A, B], pauses: [*39, *54], swaps_workers: false}, conditions: *60, is_replay: false}
            run:
              Ok:
                plan: *77
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 1816be4c7d4673dd79b\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes "1816be4c7d4673dd79b857de12a905e6", !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *26
                - *27
                - *28
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 bfb445685c6d331df02\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes 'bfb445685c6d331df028bde9c3f2b54d', !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *30
                - *29
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 1816be4c7d4673dd79b\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes "1816be4c7d4673dd79b857de12a905e6"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - *31
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 bfb445685c6d331df02\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes 'bfb445685c6d331df028bde9c3f2b54d'], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: *78
                trace: *79
                reached: 1
                exchanges: *72
                endings: *73
                logs: {}
                state:
                  clock: {start: 1798793873.7473722, length: 1.2433044910430908}
                  changes:
                  - table: *21
                    row: ["16", "1", null, "2027-01-01 08:57:53.93217", null]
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
                  states: [[[Absent], [{Expiring: 5000}]], *80, [[{Expiring: 9919}], [{Expiring: 9863}]], [[Absent], [{Expiring: 4973}]], [[{Expiring: 9934}], [{Expiring: 9894}]], [[{Expiring: 9802}], [{Expiring: 9767}]], [[{Expiring: 9698}], [{Expiring: 9687}]], [[{Expiring: 9654}], [{Expiring: 9594}]], [[{Expiring: 9506}], [{Expiring: 9474}]], [[{Expiring: 9446}], [Absent]]]
            has_references: false
          - trial: {plan: &81 {order: [A, B], pauses: [*18, *12], swaps_workers: false}, conditions: *60, is_replay: false}
            run:
              Ok:
                plan: *81
                fault: null
                steps:
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 74bba228f60978484f2\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes "74bba228f60978484f204e0359c47005", !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *26
                - *27
                - *28
                - *29
                - {slot: A, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 74bba228f60978484f2\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes "74bba228f60978484f204e0359c47005"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha 96da70f7716f27d278a\u2026 1 product:1 32224a1e6ea501c18e4\u2026 5000", arguments: [!bytes "96da70f7716f27d278a5218544df37fd8b0a5e4c", [49], !bytes 'product:1', !bytes "32224a1e6ea501c18e4f2c7dff8802bb", !bytes "5000"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: "96da70f7716f27d278a5218544df37fd8b0a5e4c", parts: ["96da70f7716f27d278a\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *30
                - *31
                - {slot: B, statement: {Redis: {name: EVALSHA, text: "evalsha e4612211c9f8f51c257\u2026 1 product:1 32224a1e6ea501c18e4\u2026", arguments: [!bytes 'e4612211c9f8f51c257e26e056b0a654b3187242', [49], !bytes 'product:1', !bytes "32224a1e6ea501c18e4f2c7dff8802bb"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: e4612211c9f8f51c257e26e056b0a654b3187242, parts: ["e4612211c9f8f51c257\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Answered: 1}, {Answered: 2}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {LockExpired: A}, {Answered: 6}, {Paused: 7}, {Answered: 5}, {Ended: A}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}]
                trace:
                - *37
                - *38
                - *62
                - *63
                - *82
                - [*44, 6]
                - [{id: *18, position: 0, pauses_before: 2, is_uncontended: false}, 5]
                - [{id: *12, position: 1, pauses_before: 2, is_uncontended: true}, 7]
                - [{id: *13, position: 1, pauses_before: 2, is_uncontended: true}, 8]
                - [{id: *14, position: 1, pauses_before: 2, is_uncontended: true}, 9]
                reached: 2
                exchanges: *72
                endings: *73
                logs: {}
                state:
                  clock: {start: 1798793875.3119285, length: 1.4604787826538086}
                  changes:
                  - table: *21
                    row: ["17", "1", null, "2027-01-01 08:57:55.711517", null]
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
                  states: [[[Absent], [{Expiring: 4982}]], [[{Expiring: 9928}], [{Expiring: 9880}]], [[{Expiring: 9839}], [{Expiring: 9803}]], [[{Expiring: 9781}], [{Expiring: 9757}]], [[{Expiring: 9737}], [{Expiring: 9700}]], [[Absent], [{Expiring: 4972}]], [[{Expiring: 9947}], [{Expiring: 9877}]], [[{Expiring: 9806}], [{Expiring: 9751}]], [[{Expiring: 9668}], [{Expiring: 9608}]], [[{Expiring: 9551}], [Absent]]]
            has_references: false
        sources: {"0": {was_tried: true, traces: [], naming_table: []}}
        failure: null
  unchecked: []
  independent: []
  aborted: null
