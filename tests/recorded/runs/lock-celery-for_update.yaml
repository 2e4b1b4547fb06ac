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
    progress: {coverage: {run: [4, 0], missed: [0, 0], pending: [14, 39]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial: &81
      - plan: &40 {order: [A, Worker, Worker, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: Worker2, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMTM5LCAiY2xvY2siOiA0MCwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogMiwgImxvYWRhdmciOiBbNy43NiwgNy4wOSwgNy43Ml0sIC"], keys: &2 [[PUBLISH, !bytes "/0.celeryev/worker.heartbeat"]], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: &3 {Redis: {name: LPUSH, text: "LPUSH celery {\"body\": \"W1siIEZPU\u2026", arguments: [!bytes 'celery', !bytes "{\"body\": \"W1siIEZPUiBVUERBVEUiXSwge30sIHsiY2FsbGJhY2tzIjogbnVsbCwgImVycmJhY2tzIjogbnVsbCwgImNoYWluIjogbnVsbCwgImNob3JkIjogbnVsbH1d\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"h"], keys: [[LPUSH, !bytes 'celery']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &6 {slot: Worker1, statement: &1 {Redis: {name: BRPOP, text: BRPOP celery celery  3 celery  6 celery  9 1, arguments: [!bytes 'celery', !bytes "celery\x06\x163", !bytes "celery\x06\x166", !bytes "celery\x06\x169", [49]], keys: [[BRPOP, !bytes 'celery']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798794632.383 f2aa0efd-b02f-484b-\u2026; HSET unacked f2aa0efd-b02f-484b-\u2026 [{\"body\": \"W1siIEZP\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798794632.383", !bytes 'f2aa0efd-b02f-484b-b5bd-c2ae0f7e419e', !bytes 'unacked', !bytes 'f2aa0efd-b02f-484b-b5bd-c2ae0f7e419e', !bytes "[{\"body\": \"W1siIEZPUiBVUERBVEUiXSwge30sIHsiY2FsbGJhY2tzIjogbnVsbCwgImVycmJhY2tzIjogbnVsbCwgImNoYWluIjogbnVsbCwgImNob3JkIjogbnVsbH1d\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \""], keys: &5 [[ZADD, !bytes 'unacked_index'], [HSET, !bytes 'unacked']], script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &4 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: {Redis: {name: SET, text: "SET product:1 32665f7805c311f2955\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes "32665f7805c311f2955a02fc00000001", [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index f2aa0efd-b02f-484b-\u2026; HDEL unacked f2aa0efd-b02f-484b-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes 'f2aa0efd-b02f-484b-b5bd-c2ae0f7e419e', !bytes 'unacked', !bytes 'f2aa0efd-b02f-484b-b5bd-c2ae0f7e419e'], keys: &7 [[ZREM, !bytes 'unacked_index'], [HDEL, !bytes 'unacked']], script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMTM4LCAiY2xvY2siOiA0MCwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogMiwgImxvYWRhdmciOiBbNy43NiwgNy4wOSwgNy43Ml0sIC"], keys: *2, script_hash: null, parts: []}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: &8 {Sql: [[SELECT stock FROM products WHERE id = 2 FOR UPDATE, []]]}, preamble: [BEGIN], session: {Sql: 8}, stage: Delivered, reply: &13 {Rows: {columns: [stock], first: ["5"], count: 1}}, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: &14 {Sql: [[UPDATE products SET stock = $1 WHERE id = 2, ["4"]]]}, preamble: [], session: {Sql: 8}, stage: Delivered, reply: &9 {Written: {matched: 1, changed: 1}}, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 8}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 32665f7805c311f2955\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes "32665f7805c311f2955a02fc00000001"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &12 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: &68 {Value: "celery {\"body\": \"W1siIEZPU\u2026"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &45 {slot: B, statement: *3, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *4
        - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798794633.880009 0c5cdef4-6a0c-40c6-\u2026; HSET unacked 0c5cdef4-6a0c-40c6-\u2026 [{\"body\": \"W1siIEZP\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798794633.880009", !bytes "0c5cdef4-6a0c-40c6-8222-c0c01ba34ba9", !bytes 'unacked', !bytes "0c5cdef4-6a0c-40c6-8222-c0c01ba34ba9", !bytes "[{\"body\": \"W1siIEZPUiBVUERBVEUiXSwge30sIHsiY2FsbGJhY2tzIjogbnVsbCwgImVycmJhY2tzIjogbnVsbCwgImNoYWluIjogbnVsbCwgImNob3JkIjogbnVsbH1d\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \""], keys: *5, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 10}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *6
        - {slot: Worker1, statement: {Redis: {name: SET, text: "SET product:1 334a4d6e05c311f2979\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes "334a4d6e05c311f2979b02fc00000001", [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 11}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index 0c5cdef4-6a0c-40c6-\u2026; HDEL unacked 0c5cdef4-6a0c-40c6-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "0c5cdef4-6a0c-40c6-8222-c0c01ba34ba9", !bytes 'unacked', !bytes "0c5cdef4-6a0c-40c6-8222-c0c01ba34ba9"], keys: *7, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 10}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &141 {slot: Worker1, statement: *8, preamble: [BEGIN], session: {Sql: 12}, stage: Delivered, reply: &16 {Rows: {columns: [stock], first: ["4"], count: 1}}, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &142 {slot: Worker1, statement: &17 {Sql: [[UPDATE products SET stock = $1 WHERE id = 2, ["3"]]]}, preamble: [], session: {Sql: 12}, stage: Delivered, reply: *9, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &143 {slot: Worker1, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 12}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 334a4d6e05c311f2979\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes "334a4d6e05c311f2979b02fc00000001"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 11}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMTM5LCAiY2xvY2siOiA0MywgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogMywgImxvYWRhdmciOiBbNy42MiwgNy4wNywgNy43MV0sIC"], keys: *2, script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMTM4LCAiY2xvY2siOiA0MywgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogMywgImxvYWRhdmciOiBbNy42MiwgNy4wNywgNy43MV0sIC"], keys: *2, script_hash: null, parts: []}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &15 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 3}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: *1, preamble: [], session: {Sql: 5}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 1}, {Ended: A}, {Answered: 0}, {Answered: 3}, {Answered: 5}, {Answered: 6}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 2}, {Answered: 7}, {Answered: 13}, {Answered: 12}, {Answered: 4}, {Ended: B}, {Answered: 15}, {Answered: 17}, {Answered: 18}, {Answered: 19}, {Answered: 20}, {Answered: 21}, {Answered: 22}, {Answered: 23}, {Answered: 24}, {Answered: 16}, {Answered: 14}]
        trace:
        - [&50 {id: &26 {actor: A, label: 2851508832, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - [&124 {id: &19 {actor: Worker, label: 3321030087, occurrence: 0}, position: 2, pauses_before: 0, is_uncontended: false}, 3]
        - [&125 {id: &20 {actor: Worker, label: 3527178405, occurrence: 0}, position: 2, pauses_before: 0, is_uncontended: false}, 5]
        - [&146 {id: &21 {actor: Worker, label: 3921674301, occurrence: 0}, position: 2, pauses_before: 0, is_uncontended: false}, 6]
        - [{id: &22 {actor: Worker, label: 2314499885, occurrence: 0}, position: 2, pauses_before: 0, is_uncontended: false}, 8]
        - [{id: &23 {actor: Worker, label: 586979730, occurrence: 0}, position: 2, pauses_before: 0, is_uncontended: false}, 9]
        - [{id: &24 {actor: Worker, label: 860606716, occurrence: 0}, position: 2, pauses_before: 0, is_uncontended: false}, 10]
        - [{id: &25 {actor: Worker, label: 3497062496, occurrence: 0}, position: 2, pauses_before: 0, is_uncontended: false}, 11]
        - [&58 {id: &18 {actor: B, label: 2851508832, occurrence: 0}, position: 3, pauses_before: 0, is_uncontended: false}, 13]
        - [&27 {id: &74 {actor: Worker, label: 3321030087, occurrence: 1}, position: 1, pauses_before: 0, is_uncontended: false}, 15]
        - [&28 {id: &75 {actor: Worker, label: 3527178405, occurrence: 1}, position: 1, pauses_before: 0, is_uncontended: false}, 17]
        - [&29 {id: &76 {actor: Worker, label: 3921674301, occurrence: 1}, position: 1, pauses_before: 0, is_uncontended: false}, 18]
        - [&30 {id: &77 {actor: Worker, label: 2314499885, occurrence: 1}, position: 1, pauses_before: 0, is_uncontended: false}, 19]
        - [&31 {id: &78 {actor: Worker, label: 586979730, occurrence: 1}, position: 1, pauses_before: 0, is_uncontended: false}, 20]
        - [&32 {id: &79 {actor: Worker, label: 860606716, occurrence: 1}, position: 1, pauses_before: 0, is_uncontended: false}, 21]
        - [&33 {id: &80 {actor: Worker, label: 3497062496, occurrence: 1}, position: 1, pauses_before: 0, is_uncontended: false}, 22]
        reached: 0
        exchanges: &66 [&35 {slot: A, request: 'GET /for_update?buyer=1', status: 202, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, &34 {slot: B, request: 'GET /for_update?buyer=2', status: 202, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &36 {A: &10 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: *10}
        logs: {}
        state:
          clock: {start: 1798794631.676755, length: 4.563000679016113}
          changes: &37
          - table: &11
              name: products
              columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: lock_version, is_key: false, data_type: "", is_generated: false}, {name: created_at, is_key: false, data_type: "", is_generated: false}, {name: updated_at, is_key: false, data_type: "", is_generated: false}]
              quoted: public.products
              is_view: false
            row: ["2", "3", "0", null, null]
            count: 1
          - table: *11
            row: ["2", "5", "0", null, null]
            count: -1
          calls: []
          violation: null
          keys: &38 [[[0, !bytes "_kombu.binding.celery"], ["\\x63656c6572790616061663656c657279"]]]
          persistent_keys: [[0, !bytes "_kombu.binding.celery"]]
          expired_keys: []
          ports: &39 [14010, 16316, 18182, 23341, 33051, 33639, 35939, 36701, 37417, 38481, 40059, 40761, 40821, 41087, 42383, 43821, 44735, 45349, 45351, 46013, 46235, 46385]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, Worker, Worker, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798794636.463899 7d57e889-5afc-4f37-\u2026; HSET unacked 7d57e889-5afc-4f37-\u2026 [{\"body\": \"W1siIEZP\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798794636.463899", !bytes "7d57e889-5afc-4f37-a29b-83b60fec6fcb", !bytes 'unacked', !bytes "7d57e889-5afc-4f37-a29b-83b60fec6fcb", !bytes "[{\"body\": \"W1siIEZPUiBVUERBVEUiXSwge30sIHsiY2FsbGJhY2tzIjogbnVsbCwgImVycmJhY2tzIjogbnVsbCwgImNoYWluIjogbnVsbCwgImNob3JkIjogbnVsbH1d\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \""], keys: *5, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *12
        - {slot: Worker1, statement: {Redis: {name: SET, text: "SET product:1 34dc626605c311f2979\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes "34dc626605c311f2979b02fc00000001", [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMTM5LCAiY2xvY2siOiA0NiwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogMywgImxvYWRhdmciOiBbNy42MiwgNy4wNywgNy43MV0sIC"], keys: *2, script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index 7d57e889-5afc-4f37-\u2026; HDEL unacked 7d57e889-5afc-4f37-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "7d57e889-5afc-4f37-a29b-83b60fec6fcb", !bytes 'unacked', !bytes "7d57e889-5afc-4f37-a29b-83b60fec6fcb"], keys: *7, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &41 {slot: Worker1, statement: *8, preamble: [BEGIN], session: {Sql: 6}, stage: Delivered, reply: *13, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &42 {slot: Worker1, statement: *14, preamble: [], session: {Sql: 6}, stage: Delivered, reply: *9, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &43 {slot: Worker1, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 34dc626605c311f2979\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes "34dc626605c311f2979b02fc00000001"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &44 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMTM4LCAiY2xvY2siOiA0NiwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogNCwgImxvYWRhdmciOiBbNy42MiwgNy4wNywgNy43MV0sIC"], keys: *2, script_hash: null, parts: []}}, preamble: [], session: {Sql: 8}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *3, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798794638.0882504 ae1c3b72-3917-4ce0-\u2026; HSET unacked ae1c3b72-3917-4ce0-\u2026 [{\"body\": \"W1siIEZP\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798794638.0882504", !bytes 'ae1c3b72-3917-4ce0-895f-4660f6c51bf7', !bytes 'unacked', !bytes 'ae1c3b72-3917-4ce0-895f-4660f6c51bf7', !bytes "[{\"body\": \"W1siIEZPUiBVUERBVEUiXSwge30sIHsiY2FsbGJhY2tzIjogbnVsbCwgImVycmJhY2tzIjogbnVsbCwgImNoYWluIjogbnVsbCwgImNob3JkIjogbnVsbH1d\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \""], keys: *5, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *15
        - {slot: Worker1, statement: {Redis: {name: SET, text: "SET product:1 35ca0a7005c311f2979\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes "35ca0a7005c311f2979b02fc00000001", [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index ae1c3b72-3917-4ce0-\u2026; HDEL unacked ae1c3b72-3917-4ce0-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes 'ae1c3b72-3917-4ce0-895f-4660f6c51bf7', !bytes 'unacked', !bytes 'ae1c3b72-3917-4ce0-895f-4660f6c51bf7'], keys: *7, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &46 {slot: Worker1, statement: *8, preamble: [BEGIN], session: {Sql: 10}, stage: Delivered, reply: *16, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &47 {slot: Worker1, statement: *17, preamble: [], session: {Sql: 10}, stage: Delivered, reply: *9, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &48 {slot: Worker1, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 10}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 35ca0a7005c311f2979\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes "35ca0a7005c311f2979b02fc00000001"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &49 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 7}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Ended: B}, {Answered: 1}, {Answered: 3}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 4}, {Answered: 12}, {Answered: 2}, {Ended: A}, {Answered: 11}, {Answered: 13}, {Answered: 15}, {Answered: 16}, {Answered: 17}, {Answered: 18}, {Answered: 19}, {Answered: 20}, {Answered: 10}]
        trace:
        - [{id: *18, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &51 [{id: *19, position: 1, pauses_before: 0, is_uncontended: false}, 1]
        - &52 [{id: *20, position: 1, pauses_before: 0, is_uncontended: false}, 3]
        - &53 [&72 {id: *21, position: 1, pauses_before: 0, is_uncontended: false}, 5]
        - &54 [&73 {id: *22, position: 1, pauses_before: 0, is_uncontended: false}, 6]
        - &55 [&88 {id: *23, position: 1, pauses_before: 0, is_uncontended: false}, 7]
        - &56 [&89 {id: *24, position: 1, pauses_before: 0, is_uncontended: false}, 8]
        - &57 [&90 {id: *25, position: 1, pauses_before: 0, is_uncontended: false}, 9]
        - [{id: *26, position: 3, pauses_before: 0, is_uncontended: false}, 12]
        - &59 [*27, 13]
        - &60 [*28, 15]
        - &61 [*29, 16]
        - &62 [*30, 17]
        - &63 [*31, 18]
        - &64 [*32, 19]
        - &65 [*33, 20]
        reached: 0
        exchanges: [*34, *35]
        endings: *36
        logs: {}
        state:
          clock: {start: 1798794636.3323967, length: 2.6000750064849854}
          changes: *37
          calls: []
          violation: null
          keys: *38
          persistent_keys: [[0, !bytes "_kombu.binding.celery"]]
          expired_keys: []
          ports: *39
          delay_queues: []
          has_unread_keys: false
      - plan: *40
        fault: null
        steps:
        - &67 {slot: A, statement: *3, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798794639.1153154 a27f84cc-2f11-4c1d-\u2026; HSET unacked a27f84cc-2f11-4c1d-\u2026 [{\"body\": \"W1siIEZP\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798794639.1153154", !bytes 'a27f84cc-2f11-4c1d-b4aa-3ea3b12e7d95', !bytes 'unacked', !bytes 'a27f84cc-2f11-4c1d-b4aa-3ea3b12e7d95', !bytes "[{\"body\": \"W1siIEZPUiBVUERBVEUiXSwge30sIHsiY2FsbGJhY2tzIjogbnVsbCwgImVycmJhY2tzIjogbnVsbCwgImNoYWluIjogbnVsbCwgImNob3JkIjogbnVsbH1d\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \""], keys: *5, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *12
        - {slot: Worker1, statement: {Redis: {name: SET, text: "SET product:1 366c282805c311f2979\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes "366c282805c311f2979b02fc00000001", [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMTM5LCAiY2xvY2siOiA0OSwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogMywgImxvYWRhdmciOiBbNy43MywgNy4xLCA3LjcxXSwgIn"], keys: *2, script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index a27f84cc-2f11-4c1d-\u2026; HDEL unacked a27f84cc-2f11-4c1d-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes 'a27f84cc-2f11-4c1d-b4aa-3ea3b12e7d95', !bytes 'unacked', !bytes 'a27f84cc-2f11-4c1d-b4aa-3ea3b12e7d95'], keys: *7, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *41
        - *42
        - *43
        - {slot: Worker1, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 366c282805c311f2979\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes "366c282805c311f2979b02fc00000001"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *44
        - {slot: Worker1, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMTM4LCAiY2xvY2siOiA0OSwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogNiwgImxvYWRhdmciOiBbNy43MywgNy4xLCA3LjcxXSwgIn"], keys: *2, script_hash: null, parts: []}}, preamble: [], session: {Sql: 8}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - *45
        - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798794640.793189 b3375cd2-80d5-4056-\u2026; HSET unacked b3375cd2-80d5-4056-\u2026 [{\"body\": \"W1siIEZP\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798794640.793189", !bytes 'b3375cd2-80d5-4056-91a0-6f6432bdccb8', !bytes 'unacked', !bytes 'b3375cd2-80d5-4056-91a0-6f6432bdccb8', !bytes "[{\"body\": \"W1siIEZPUiBVUERBVEUiXSwge30sIHsiY2FsbGJhY2tzIjogbnVsbCwgImVycmJhY2tzIjogbnVsbCwgImNoYWluIjogbnVsbCwgImNob3JkIjogbnVsbH1d\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \""], keys: *5, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *15
        - {slot: Worker1, statement: {Redis: {name: SET, text: "SET product:1 376bf29e05c311f2979\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes "376bf29e05c311f2979b02fc00000001", [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index b3375cd2-80d5-4056-\u2026; HDEL unacked b3375cd2-80d5-4056-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes 'b3375cd2-80d5-4056-91a0-6f6432bdccb8', !bytes 'unacked', !bytes 'b3375cd2-80d5-4056-91a0-6f6432bdccb8'], keys: *7, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *46
        - *47
        - *48
        - {slot: Worker1, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 376bf29e05c311f2979\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes "376bf29e05c311f2979b02fc00000001"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *49
        events: [{Answered: 0}, {Ended: A}, {Answered: 1}, {Answered: 3}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 4}, {Answered: 12}, {Answered: 2}, {Ended: B}, {Answered: 11}, {Answered: 13}, {Answered: 15}, {Answered: 16}, {Answered: 17}, {Answered: 18}, {Answered: 19}, {Answered: 20}, {Answered: 10}]
        trace:
        - &71 [*50, 0]
        - *51
        - *52
        - *53
        - *54
        - *55
        - *56
        - *57
        - [*58, 12]
        - *59
        - *60
        - *61
        - *62
        - *63
        - *64
        - *65
        reached: 0
        exchanges: *66
        endings: *36
        logs: {}
        state:
          clock: {start: 1798794639.014931, length: 2.6994049549102783}
          changes: *37
          calls: []
          violation: null
          keys: *38
          persistent_keys: [[0, !bytes "_kombu.binding.celery"]]
          expired_keys: []
          ports: *39
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: &189 {order: [A, Worker, Worker, B], pauses: [*23], swaps_workers: false}
            fault: null
            steps:
            - *67
            - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798794642.0986521 7759829c-fb1e-4ae8-\u2026; HSET unacked 7759829c-fb1e-4ae8-\u2026 [{\"body\": \"W1siIEZP\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798794642.0986521", !bytes "7759829c-fb1e-4ae8-953e-89b4f3dd22c9", !bytes 'unacked', !bytes "7759829c-fb1e-4ae8-953e-89b4f3dd22c9", !bytes "[{\"body\": \"W1siIEZPUiBVUERBVEUiXSwge30sIHsiY2FsbGJhY2tzIjogbnVsbCwgImVycmJhY2tzIjogbnVsbCwgImNoYWluIjogbnVsbCwgImNob3JkIjogbnVsbH1d\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \""], keys: *5, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *6
            - {slot: Worker1, statement: {Redis: {name: SET, text: "SET product:1 3834b22405c311f2979\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes "3834b22405c311f2979b02fc00000001", [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index 7759829c-fb1e-4ae8-\u2026; HDEL unacked 7759829c-fb1e-4ae8-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "7759829c-fb1e-4ae8-953e-89b4f3dd22c9", !bytes 'unacked', !bytes "7759829c-fb1e-4ae8-953e-89b4f3dd22c9"], keys: *7, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &83 {slot: Worker1, statement: *8, preamble: [BEGIN], session: {Sql: 5}, stage: Delivered, reply: *13, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &84 {slot: Worker1, statement: *14, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *9, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: *1, preamble: [], session: {Sql: 6}, stage: Delivered, reply: *68, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - &97 {slot: B, statement: *3, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798794642.7081962 57ed3f06-8778-4380-\u2026; HSET unacked 57ed3f06-8778-4380-\u2026 [{\"body\": \"W1siIEZP\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798794642.7081962", !bytes "57ed3f06-8778-4380-9c6a-07e1cfb2aa46", !bytes 'unacked', !bytes "57ed3f06-8778-4380-9c6a-07e1cfb2aa46", !bytes "[{\"body\": \"W1siIEZPUiBVUERBVEUiXSwge30sIHsiY2FsbGJhY2tzIjogbnVsbCwgImVycmJhY2tzIjogbnVsbCwgImNoYWluIjogbnVsbCwgImNob3JkIjogbnVsbH1d\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \""], keys: *5, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 8}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: *1, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - &69 {slot: Worker2, statement: &70 {Redis: {name: SET, text: "SET product:1 38902ca805c311f2955\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes "38902ca805c311f2955a02fc00000001", [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index 57ed3f06-8778-4380-\u2026; HDEL unacked 57ed3f06-8778-4380-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "57ed3f06-8778-4380-9c6a-07e1cfb2aa46", !bytes 'unacked', !bytes "57ed3f06-8778-4380-9c6a-07e1cfb2aa46"], keys: *7, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 8}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMTM4LCAiY2xvY2siOiA1MiwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAxLCAicHJvY2Vzc2VkIjogOCwgImxvYWRhdmciOiBbNy44MywgNy4xMywgNy43Ml0sIC"], keys: *2, script_hash: null, parts: []}}, preamble: [], session: {Sql: 10}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - *69
            - *69
            - *69
            - *69
            - {slot: Worker2, statement: *70, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &85 {slot: Worker1, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 3834b22405c311f2979\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes "3834b22405c311f2979b02fc00000001"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *6
            - {slot: Worker2, statement: *1, preamble: [], session: {Sql: 6}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMTM5LCAiY2xvY2siOiA1NSwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAxLCAicHJvY2Vzc2VkIjogNCwgImxvYWRhdmciOiBbNy44MywgNy4xMywgNy43Ml0sIC"], keys: *2, script_hash: null, parts: []}}, preamble: [], session: {Sql: 11}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - &100 {slot: Worker2, statement: *8, preamble: [BEGIN], session: {Sql: 12}, stage: Delivered, reply: *16, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &101 {slot: Worker2, statement: *17, preamble: [], session: {Sql: 12}, stage: Delivered, reply: *9, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &102 {slot: Worker2, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 12}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 38902ca805c311f2955\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes "38902ca805c311f2955a02fc00000001"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *15
            events: [{Answered: 0}, {Ended: A}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Paused: 6}, {Answered: 8}, {Ended: B}, {Answered: 7}, {Answered: 9}, {Answered: 11}, {Answered: 12}, {Answered: 14}, {Answered: 15}, {Answered: 16}, {Answered: 17}, {Polled: Worker2}, {Answered: 6}, {Answered: 19}, {Answered: 20}, {Answered: 13}, {Answered: 18}, {Answered: 24}, {Answered: 25}, {Answered: 26}, {Answered: 27}, {Answered: 23}, {Answered: 21}]
            trace:
            - *71
            - *51
            - *52
            - &86 [*72, 4]
            - &87 [*73, 5]
            - &180 [&103 {id: *18, position: 3, pauses_before: 1, is_uncontended: false}, 8]
            - &181 [&104 {id: *74, position: 2, pauses_before: 1, is_uncontended: false}, 9]
            - &182 [&105 {id: *75, position: 2, pauses_before: 1, is_uncontended: false}, 11]
            - &183 [&130 {id: *76, position: 2, pauses_before: 1, is_uncontended: false}, 12]
            - [&106 {id: &126 {actor: Worker, label: 3527178405, occurrence: 2}, position: 2, pauses_before: 1, is_uncontended: false}, 14]
            - [&107 {id: &127 {actor: Worker, label: 3527178405, occurrence: 3}, position: 2, pauses_before: 1, is_uncontended: false}, 15]
            - [&108 {id: &128 {actor: Worker, label: 3527178405, occurrence: 4}, position: 2, pauses_before: 1, is_uncontended: false}, 16]
            - [&109 {id: &129 {actor: Worker, label: 3527178405, occurrence: 5}, position: 2, pauses_before: 1, is_uncontended: false}, 17]
            - &194 [&110 {id: *23, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - &111 [&184 {id: *24, position: 1, pauses_before: 1, is_uncontended: false}, 19]
            - [&112 {id: *25, position: 1, pauses_before: 1, is_uncontended: false}, 20]
            - [&113 {id: &131 {actor: Worker, label: 3527178405, occurrence: 6}, position: 2, pauses_before: 1, is_uncontended: false}, 18]
            - [&114 {id: *77, position: 2, pauses_before: 1, is_uncontended: false}, 24]
            - [&115 {id: *78, position: 2, pauses_before: 1, is_uncontended: false}, 25]
            - [&116 {id: *79, position: 2, pauses_before: 1, is_uncontended: false}, 26]
            - [&117 {id: *80, position: 2, pauses_before: 1, is_uncontended: false}, 27]
            reached: 1
            exchanges: *66
            endings: *36
            logs: {}
            state:
              clock: {start: 1798794641.9656937, length: 3.3149898052215576}
              changes: *37
              calls: []
              violation: null
              keys: *38
              persistent_keys: [[0, !bytes "_kombu.binding.celery"]]
              expired_keys: []
              ports: *39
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
        serial: *81
        order_varies: false
        entries: []
      evidence:
        study:
          holder: A
          keys: &82 [[0, !bytes 'product:1'], [0, !bytes 'unacked'], [0, !bytes 'unacked_index']]
          are_known: false
          runs:
          - trial: {plan: *40, conditions: &91 {keys: *82, expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *40
                fault: null
                steps:
                - *67
                - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798794654.033829 6960770e-7a9e-4a5e-\u2026; HSET unacked 6960770e-7a9e-4a5e-\u2026 [{\"body\": \"W1siIEZP\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798794654.033829", !bytes "6960770e-7a9e-4a5e-aa60-2e3979d500c8", !bytes 'unacked', !bytes "6960770e-7a9e-4a5e-aa60-2e3979d500c8", !bytes "[{\"body\": \"W1siIEZPUiBVUERBVEUiXSwge30sIHsiY2FsbGJhY2tzIjogbnVsbCwgImVycmJhY2tzIjogbnVsbCwgImNoYWluIjogbnVsbCwgImNob3JkIjogbnVsbH1d\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \""], keys: *5, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *12
                - {slot: Worker1, statement: {Redis: {name: SET, text: "SET product:1 3f4d774e05c311f2979\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes "3f4d774e05c311f2979b02fc00000001", [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index 6960770e-7a9e-4a5e-\u2026; HDEL unacked 6960770e-7a9e-4a5e-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "6960770e-7a9e-4a5e-aa60-2e3979d500c8", !bytes 'unacked', !bytes "6960770e-7a9e-4a5e-aa60-2e3979d500c8"], keys: *7, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *83
                - *84
                - *85
                - {slot: Worker1, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 3f4d774e05c311f2979\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes "3f4d774e05c311f2979b02fc00000001"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMTM5LCAiY2xvY2siOiA2NywgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogNiwgImxvYWRhdmciOiBbNy40NiwgNy4wOCwgNy43XSwgIn"], keys: *2, script_hash: null, parts: []}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - *44
                - {slot: B, statement: *3, preamble: [], session: {Sql: 8}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798794655.1246595 9a74ceb8-bdeb-4955-\u2026; HSET unacked 9a74ceb8-bdeb-4955-\u2026 [{\"body\": \"W1siIEZP\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798794655.1246595", !bytes "9a74ceb8-bdeb-4955-a5fb-f311e7ac6e75", !bytes 'unacked', !bytes "9a74ceb8-bdeb-4955-a5fb-f311e7ac6e75", !bytes "[{\"body\": \"W1siIEZPUiBVUERBVEUiXSwge30sIHsiY2FsbGJhY2tzIjogbnVsbCwgImVycmJhY2tzIjogbnVsbCwgImNoYWluIjogbnVsbCwgImNob3JkIjogbnVsbH1d\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \""], keys: *5, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *15
                - {slot: Worker1, statement: {Redis: {name: SET, text: "SET product:1 3ff3e36805c311f2979\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes "3ff3e36805c311f2979b02fc00000001", [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index 9a74ceb8-bdeb-4955-\u2026; HDEL unacked 9a74ceb8-bdeb-4955-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "9a74ceb8-bdeb-4955-a5fb-f311e7ac6e75", !bytes 'unacked', !bytes "9a74ceb8-bdeb-4955-a5fb-f311e7ac6e75"], keys: *7, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: *8, preamble: [BEGIN], session: {Sql: 9}, stage: Delivered, reply: *16, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: *17, preamble: [], session: {Sql: 9}, stage: Delivered, reply: *9, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMTM4LCAiY2xvY2siOiA2NywgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAxLCAicHJvY2Vzc2VkIjogMTQsICJsb2FkYXZnIjogWzcuNDYsIDcuMDgsIDcuN10sIC"], keys: *2, script_hash: null, parts: []}}, preamble: [], session: {Sql: 10}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 9}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 3ff3e36805c311f2979\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes "3ff3e36805c311f2979b02fc00000001"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *49
                events: [{Answered: 0}, {Ended: A}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 11}, {Answered: 2}, {Ended: B}, {Answered: 12}, {Answered: 14}, {Answered: 15}, {Answered: 16}, {Answered: 17}, {Answered: 19}, {Answered: 20}, {Answered: 18}, {Answered: 10}]
                trace:
                - *71
                - *51
                - *52
                - *86
                - *87
                - &179 [*88, 6]
                - &212 [*89, 7]
                - [*90, 8]
                - [*58, 11]
                - [*27, 12]
                - [*28, 14]
                - [*29, 15]
                - [*30, 16]
                - [*31, 17]
                - *64
                - *65
                reached: 0
                exchanges: *66
                endings: *36
                logs: {}
                state:
                  clock: {start: 1798794653.9889612, length: 2.24495267868042}
                  changes: *37
                  calls: []
                  violation: null
                  keys: *38
                  persistent_keys: [[0, !bytes "_kombu.binding.celery"]]
                  expired_keys: []
                  ports: *39
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *91
                  states:
                  - &92 [[Absent, Absent, Absent], [Absent, Absent, Absent]]
                  - &93 [[Absent, Absent, Absent], [Absent, Persistent, Timestamped]]
                  - &133 [[Absent, Persistent, Timestamped], [{Expiring: 30000}, Persistent, Timestamped]]
                  - [&94 [{Expiring: 29997}, Persistent, Timestamped], [{Expiring: 29992}, Absent, Absent]]
                  - [&220 [{Expiring: 29972}, Absent, Absent], &95 [{Expiring: 29969}, Absent, Absent]]
                  - [&186 [{Expiring: 29965}, Absent, Absent], &119 [{Expiring: 29956}, Absent, Absent]]
                  - [&164 [{Expiring: 29953}, Absent, Absent], &218 [{Expiring: 29950}, Absent, Absent]]
                  - [[{Expiring: 29946}, Absent, Absent], [Absent, Absent, Absent]]
                  - *92
                  - *93
                  - [[Absent, Persistent, Timestamped], *94]
                  - [&171 [{Expiring: 29991}, Persistent, Timestamped], *95]
                  - [[{Expiring: 29957}, Absent, Absent], [{Expiring: 29943}, Absent, Absent]]
                  - [[{Expiring: 29929}, Absent, Absent], [{Expiring: 29924}, Absent, Absent]]
                  - [&207 [{Expiring: 29918}, Absent, Absent], [{Expiring: 29909}, Absent, Absent]]
                  - [[{Expiring: 29892}, Absent, Absent], [Absent, Absent, Absent]]
            has_references: false
          - trial: {plan: &96 {order: [A, Worker, Worker, B], pauses: [*21], swaps_workers: false}, conditions: &118 {keys: *82, expiring: [2], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *96
                fault: null
                steps:
                - *67
                - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798794656.3020384 3286ef99-42d3-4eb3-\u2026; HSET unacked 3286ef99-42d3-4eb3-\u2026 [{\"body\": \"W1siIEZP\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798794656.3020384", !bytes "3286ef99-42d3-4eb3-b2c3-4b4eda206f99", !bytes 'unacked', !bytes "3286ef99-42d3-4eb3-b2c3-4b4eda206f99", !bytes "[{\"body\": \"W1siIEZPUiBVUERBVEUiXSwge30sIHsiY2FsbGJhY2tzIjogbnVsbCwgImVycmJhY2tzIjogbnVsbCwgImNoYWluIjogbnVsbCwgImNob3JkIjogbnVsbH1d\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \""], keys: *5, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *6
                - {slot: Worker1, statement: {Redis: {name: SET, text: "SET product:1 40a7176c05c311f2979\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes "40a7176c05c311f2979b02fc00000001", [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index 3286ef99-42d3-4eb3-\u2026; HDEL unacked 3286ef99-42d3-4eb3-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "3286ef99-42d3-4eb3-b2c3-4b4eda206f99", !bytes 'unacked', !bytes "3286ef99-42d3-4eb3-b2c3-4b4eda206f99"], keys: *7, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *83
                - {slot: Worker2, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMTM5LCAiY2xvY2siOiA3MCwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogNiwgImxvYWRhdmciOiBbNy40NiwgNy4wOCwgNy43XSwgIn"], keys: *2, script_hash: null, parts: []}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - *97
                - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798794656.890548 db182cd0-a67a-4775-\u2026; HSET unacked db182cd0-a67a-4775-\u2026 [{\"body\": \"W1siIEZP\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798794656.890548", !bytes 'db182cd0-a67a-4775-a502-32623c11b2a0', !bytes 'unacked', !bytes 'db182cd0-a67a-4775-a502-32623c11b2a0', !bytes "[{\"body\": \"W1siIEZPUiBVUERBVEUiXSwge30sIHsiY2FsbGJhY2tzIjogbnVsbCwgImVycmJhY2tzIjogbnVsbCwgImNoYWluIjogbnVsbCwgImNob3JkIjogbnVsbH1d\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \""], keys: *5, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 8}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: *1, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - &98 {slot: Worker2, statement: &99 {Redis: {name: SET, text: "SET product:1 40fef9b405c311f2955\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes "40fef9b405c311f2955a02fc00000001", [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 10}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index db182cd0-a67a-4775-\u2026; HDEL unacked db182cd0-a67a-4775-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes 'db182cd0-a67a-4775-a502-32623c11b2a0', !bytes 'unacked', !bytes 'db182cd0-a67a-4775-a502-32623c11b2a0'], keys: *7, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 8}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *98
                - *98
                - *98
                - *98
                - {slot: Worker2, statement: *99, preamble: [], session: {Sql: 10}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *6
                - *84
                - *85
                - {slot: Worker1, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMTM4LCAiY2xvY2siOiA3MCwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAxLCAicHJvY2Vzc2VkIjogMTUsICJsb2FkYXZnIjogWzcuNDYsIDcuMDgsIDcuN10sIC"], keys: *2, script_hash: null, parts: []}}, preamble: [], session: {Sql: 11}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 40a7176c05c311f2979\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes "40a7176c05c311f2979b02fc00000001"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: *1, preamble: [], session: {Sql: 9}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - *100
                - *101
                - *102
                - {slot: Worker2, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 40fef9b405c311f2955\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes "40fef9b405c311f2955a02fc00000001"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 10}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *15
                - {slot: Worker2, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMTM5LCAiY2xvY2siOiA3MywgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogNywgImxvYWRhdmciOiBbNy4xLCA3LjAxLCA3LjY3XSwgIn"], keys: *2, script_hash: null, parts: []}}, preamble: [], session: {Sql: 6}, stage: Held, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Ended: A}, {Answered: 1}, {Answered: 3}, {Paused: 4}, {LockExpired: Worker1}, {Answered: 7}, {Ended: B}, {Answered: 6}, {Answered: 8}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Polled: Worker2}, {Answered: 4}, {Answered: 5}, {Answered: 18}, {Answered: 19}, {Answered: 21}, {Answered: 20}, {Answered: 16}, {Answered: 23}, {Answered: 24}, {Answered: 25}, {Answered: 26}, {Answered: 17}]
                trace:
                - *71
                - *51
                - *52
                - &147 [*103, 7]
                - &192 [*104, 8]
                - &193 [*105, 10]
                - [{id: *21, position: 2, pauses_before: 1, is_uncontended: false}, 11]
                - [*106, 12]
                - [*107, 13]
                - [*108, 14]
                - [*109, 15]
                - [&150 {id: *76, position: 1, pauses_before: 1, is_uncontended: false}, 4]
                - [{id: *22, position: 1, pauses_before: 1, is_uncontended: false}, 5]
                - [*110, 18]
                - *111
                - [*112, 21]
                - [*113, 16]
                - [*114, 23]
                - [*115, 24]
                - [*116, 25]
                - [*117, 26]
                reached: 1
                exchanges: *66
                endings: *36
                logs: {}
                state:
                  clock: {start: 1798794656.2567842, length: 2.7201309204101562}
                  changes: *37
                  calls: []
                  violation: null
                  keys: *38
                  persistent_keys: [[0, !bytes "_kombu.binding.celery"]]
                  expired_keys: []
                  ports: *39
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *118
                  states:
                  - *92
                  - *93
                  - [[Absent, Persistent, Timestamped], &185 [{Expiring: 29995}, Persistent, Timestamped]]
                  - [[{Expiring: 29719}, Persistent, Absent], [{Expiring: 29717}, Persistent, Absent]]
                  - [[{Expiring: 29457}, Persistent, Absent], [{Expiring: 29450}, Persistent, Timestamped]]
                  - [[{Expiring: 29439}, Persistent, Timestamped], [{Expiring: 29435}, Persistent, Timestamped]]
                  - [[{Expiring: 29430}, Persistent, Timestamped], [{Expiring: 29427}, Persistent, Absent]]
                  - [[{Expiring: 29326}, Persistent, Absent], [{Expiring: 29325}, Persistent, Absent]]
                  - [[{Expiring: 29215}, Persistent, Absent], [{Expiring: 29205}, Persistent, Absent]]
                  - [[{Expiring: 29099}, Persistent, Absent], [{Expiring: 29095}, Persistent, Absent]]
                  - [[{Expiring: 28987}, Persistent, Absent], [{Expiring: 28985}, Persistent, Absent]]
                  - [[{Expiring: 28878}, Persistent, Absent], [{Expiring: 28872}, Absent, Absent]]
                  - [[{Expiring: 28868}, Absent, Absent], [{Expiring: 28862}, Absent, Absent]]
                  - [[{Expiring: 28856}, Absent, Absent], [{Expiring: 28851}, Absent, Absent]]
                  - [[{Expiring: 28847}, Absent, Absent], [{Expiring: 28838}, Absent, Absent]]
                  - [[{Expiring: 28831}, Absent, Absent], [Absent, Absent, Absent]]
                  - [[Absent, Absent, Absent], [{Expiring: 29999}, Absent, Absent]]
                  - [[{Expiring: 29974}, Absent, Absent], &172 [{Expiring: 29970}, Absent, Absent]]
                  - [&217 [{Expiring: 29962}, Absent, Absent], *119]
                  - [[{Expiring: 29954}, Absent, Absent], &200 [{Expiring: 29952}, Absent, Absent]]
                  - [&165 [{Expiring: 29942}, Absent, Absent], [Absent, Absent, Absent]]
            has_references: false
          - trial: {plan: *96, conditions: &132 {keys: *82, expiring: [1], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *96
                fault: null
                steps:
                - *67
                - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798794659.0385911 2f1d1a32-80d8-47a3-\u2026; HSET unacked 2f1d1a32-80d8-47a3-\u2026 [{\"body\": \"W1siIEZP\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798794659.0385911", !bytes "2f1d1a32-80d8-47a3-a586-5d54821811aa", !bytes 'unacked', !bytes "2f1d1a32-80d8-47a3-a586-5d54821811aa", !bytes "[{\"body\": \"W1siIEZPUiBVUERBVEUiXSwge30sIHsiY2FsbGJhY2tzIjogbnVsbCwgImVycmJhY2tzIjogbnVsbCwgImNoYWluIjogbnVsbCwgImNob3JkIjogbnVsbH1d\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \""], keys: *5, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &122 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: {Redis: {name: SET, text: "SET product:1 4269854405c311f2955\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes "4269854405c311f2955a02fc00000001", [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index 2f1d1a32-80d8-47a3-\u2026; HDEL unacked 2f1d1a32-80d8-47a3-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "2f1d1a32-80d8-47a3-a586-5d54821811aa", !bytes 'unacked', !bytes "2f1d1a32-80d8-47a3-a586-5d54821811aa"], keys: *7, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &135 {slot: Worker2, statement: *8, preamble: [BEGIN], session: {Sql: 5}, stage: Delivered, reply: *13, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &166 {slot: B, statement: *3, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798794659.568943 d34f9ff7-037e-4121-\u2026; HSET unacked d34f9ff7-037e-4121-\u2026 [{\"body\": \"W1siIEZP\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798794659.568943", !bytes 'd34f9ff7-037e-4121-ba24-386e7bbcc81f', !bytes 'unacked', !bytes 'd34f9ff7-037e-4121-ba24-386e7bbcc81f', !bytes "[{\"body\": \"W1siIEZPUiBVUERBVEUiXSwge30sIHsiY2FsbGJhY2tzIjogbnVsbCwgImVycmJhY2tzIjogbnVsbCwgImNoYWluIjogbnVsbCwgImNob3JkIjogbnVsbH1d\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \""], keys: *5, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &123 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 8}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - &120 {slot: Worker1, statement: &121 {Redis: {name: SET, text: "SET product:1 4299821205c311f2979\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes "4299821205c311f2979b02fc00000001", [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index d34f9ff7-037e-4121-\u2026; HDEL unacked d34f9ff7-037e-4121-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes 'd34f9ff7-037e-4121-ba24-386e7bbcc81f', !bytes 'unacked', !bytes 'd34f9ff7-037e-4121-ba24-386e7bbcc81f'], keys: *7, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *120
                - {slot: Worker1, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMTM4LCAiY2xvY2siOiA3MywgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAxLCAicHJvY2Vzc2VkIjogMTYsICJsb2FkYXZnIjogWzcuMSwgNy4wMSwgNy42N10sIC"], keys: *2, script_hash: null, parts: []}}, preamble: [], session: {Sql: 10}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - *120
                - *120
                - *120
                - {slot: Worker1, statement: *121, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &138 {slot: Worker2, statement: *14, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *9, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &139 {slot: Worker2, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 4269854405c311f2955\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes "4269854405c311f2955a02fc00000001"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *122
                - {slot: Worker1, statement: *8, preamble: [BEGIN], session: {Sql: 11}, stage: Delivered, reply: *16, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: *17, preamble: [], session: {Sql: 11}, stage: Delivered, reply: *9, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 11}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 4299821205c311f2979\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes "4299821205c311f2979b02fc00000001"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMTM5LCAiY2xvY2siOiA3NSwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogOCwgImxvYWRhdmciOiBbNy4xLCA3LjAxLCA3LjY3XSwgIn"], keys: *2, script_hash: null, parts: []}}, preamble: [], session: {Sql: 12}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - *123
                - &140 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 3}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 8}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Ended: A}, {Answered: 1}, {Answered: 3}, {Paused: 4}, {LockExpired: Worker2}, {Answered: 6}, {Ended: B}, {Answered: 7}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Polled: Worker1}, {Answered: 4}, {Answered: 5}, {Answered: 17}, {Answered: 18}, {Answered: 19}, {Answered: 16}, {Answered: 21}, {Answered: 22}, {Answered: 23}, {Answered: 24}, {Answered: 12}, {Answered: 25}, {Answered: 20}, {Answered: 26}]
                trace:
                - *71
                - &144 [*124, 1]
                - &145 [*125, 3]
                - &167 [*103, 6]
                - [&148 {id: *74, position: 1, pauses_before: 1, is_uncontended: false}, 7]
                - [&149 {id: *75, position: 1, pauses_before: 1, is_uncontended: false}, 9]
                - [{id: *21, position: 1, pauses_before: 1, is_uncontended: false}, 10]
                - [&151 {id: *126, position: 1, pauses_before: 1, is_uncontended: false}, 11]
                - [&152 {id: *127, position: 1, pauses_before: 1, is_uncontended: false}, 13]
                - [&153 {id: *128, position: 1, pauses_before: 1, is_uncontended: false}, 14]
                - [&154 {id: *129, position: 1, pauses_before: 1, is_uncontended: false}, 15]
                - [*130, 4]
                - &155 [&168 {id: *22, position: 2, pauses_before: 1, is_uncontended: false}, 5]
                - [&156 {id: *23, position: 2, pauses_before: 1, is_uncontended: false}, 17]
                - [&157 {id: *24, position: 2, pauses_before: 1, is_uncontended: false}, 18]
                - [&158 {id: *25, position: 2, pauses_before: 1, is_uncontended: false}, 19]
                - [&159 {id: *131, position: 1, pauses_before: 1, is_uncontended: false}, 16]
                - [&160 {id: *77, position: 1, pauses_before: 1, is_uncontended: false}, 21]
                - [&161 {id: *78, position: 1, pauses_before: 1, is_uncontended: false}, 22]
                - [&162 {id: *79, position: 1, pauses_before: 1, is_uncontended: false}, 23]
                - [&163 {id: *80, position: 1, pauses_before: 1, is_uncontended: false}, 24]
                reached: 1
                exchanges: *66
                endings: *36
                logs: {}
                state:
                  clock: {start: 1798794658.994559, length: 3.402297258377075}
                  changes: *37
                  calls: []
                  violation: null
                  keys: *38
                  persistent_keys: [[0, !bytes "_kombu.binding.celery"]]
                  expired_keys: []
                  ports: *39
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *132
                  states:
                  - *92
                  - *93
                  - *133
                  - [[{Expiring: 29734}, Absent, Timestamped], [{Expiring: 29717}, Absent, Timestamped]]
                  - [[{Expiring: 29709}, Absent, Timestamped], [{Expiring: 29705}, Persistent, Timestamped]]
                  - [[{Expiring: 29689}, Persistent, Timestamped], [{Expiring: 29686}, Persistent, Timestamped]]
                  - [[{Expiring: 29684}, Persistent, Timestamped], [{Expiring: 29681}, Absent, Timestamped]]
                  - [[{Expiring: 29581}, Absent, Timestamped], [{Expiring: 29576}, Absent, Timestamped]]
                  - [[{Expiring: 29469}, Absent, Timestamped], [{Expiring: 29461}, Absent, Timestamped]]
                  - [[{Expiring: 29358}, Absent, Timestamped], [{Expiring: 29355}, Absent, Timestamped]]
                  - [[{Expiring: 29251}, Absent, Timestamped], [{Expiring: 29248}, Absent, Timestamped]]
                  - [[{Expiring: 29142}, Absent, Timestamped], [{Expiring: 29141}, Absent, Absent]]
                  - [[{Expiring: 29139}, Absent, Absent], [{Expiring: 29136}, Absent, Absent]]
                  - [[{Expiring: 29134}, Absent, Absent], [{Expiring: 29130}, Absent, Absent]]
                  - [[{Expiring: 29128}, Absent, Absent], [{Expiring: 29126}, Absent, Absent]]
                  - [[{Expiring: 29118}, Absent, Absent], [Absent, Absent, Absent]]
                  - [[Absent, Absent, Absent], [{Expiring: 29998}, Absent, Absent]]
                  - [&187 [{Expiring: 29959}, Absent, Absent], [{Expiring: 29955}, Absent, Absent]]
                  - [[{Expiring: 29944}, Absent, Absent], &201 [{Expiring: 29940}, Absent, Absent]]
                  - [[{Expiring: 29938}, Absent, Absent], &202 [{Expiring: 29935}, Absent, Absent]]
                  - [&188 [{Expiring: 29928}, Absent, Absent], [Absent, Absent, Absent]]
            has_references: false
          - trial: {plan: &134 {order: [A, Worker, Worker, B], pauses: [*22], swaps_workers: false}, conditions: *91, is_replay: false}
            run:
              Ok:
                plan: *134
                fault: null
                steps:
                - *67
                - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798794662.452746 6bea7351-5448-4e6c-\u2026; HSET unacked 6bea7351-5448-4e6c-\u2026 [{\"body\": \"W1siIEZP\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798794662.452746", !bytes "6bea7351-5448-4e6c-b4b2-107db7879c62", !bytes 'unacked', !bytes "6bea7351-5448-4e6c-b4b2-107db7879c62", !bytes "[{\"body\": \"W1siIEZPUiBVUERBVEUiXSwge30sIHsiY2FsbGJhY2tzIjogbnVsbCwgImVycmJhY2tzIjogbnVsbCwgImNoYWluIjogbnVsbCwgImNob3JkIjogbnVsbH1d\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \""], keys: *5, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *122
                - {slot: Worker2, statement: {Redis: {name: SET, text: "SET product:1 4471962405c311f2955\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes "4471962405c311f2955a02fc00000001", [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index 6bea7351-5448-4e6c-\u2026; HDEL unacked 6bea7351-5448-4e6c-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "6bea7351-5448-4e6c-b4b2-107db7879c62", !bytes 'unacked', !bytes "6bea7351-5448-4e6c-b4b2-107db7879c62"], keys: *7, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *135
                - {slot: Worker1, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMTM4LCAiY2xvY2siOiA3NiwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogMTYsICJsb2FkYXZnIjogWzYuNzcsIDYuOTQsIDcuNjVdLC"], keys: *2, script_hash: null, parts: []}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - *97
                - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798794663.2728038 6f37e5e3-13c6-4445-\u2026; HSET unacked 6f37e5e3-13c6-4445-\u2026 [{\"body\": \"W1siIEZP\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798794663.2728038", !bytes "6f37e5e3-13c6-4445-b5c7-feef9c380450", !bytes 'unacked', !bytes "6f37e5e3-13c6-4445-b5c7-feef9c380450", !bytes "[{\"body\": \"W1siIEZPUiBVUERBVEUiXSwge30sIHsiY2FsbGJhY2tzIjogbnVsbCwgImVycmJhY2tzIjogbnVsbCwgImNoYWluIjogbnVsbCwgImNob3JkIjogbnVsbH1d\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \""], keys: *5, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 8}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - &136 {slot: Worker1, statement: &137 {Redis: {name: SET, text: "SET product:1 44cbe39005c311f2979\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes "44cbe39005c311f2979b02fc00000001", [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 10}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index 6f37e5e3-13c6-4445-\u2026; HDEL unacked 6f37e5e3-13c6-4445-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "6f37e5e3-13c6-4445-b5c7-feef9c380450", !bytes 'unacked', !bytes "6f37e5e3-13c6-4445-b5c7-feef9c380450"], keys: *7, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 8}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *136
                - {slot: Worker2, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMTM5LCAiY2xvY2siOiA3OSwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAxLCAicHJvY2Vzc2VkIjogOSwgImxvYWRhdmciOiBbNi43NywgNi45NCwgNy42NV0sIC"], keys: *2, script_hash: null, parts: []}}, preamble: [], session: {Sql: 11}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - *136
                - *136
                - *136
                - {slot: Worker1, statement: *137, preamble: [], session: {Sql: 10}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *138
                - *139
                - {slot: Worker2, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 4471962405c311f2955\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes "4471962405c311f2955a02fc00000001"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *140
                - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 9}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - *141
                - *142
                - *143
                - {slot: Worker1, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 44cbe39005c311f2979\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes "44cbe39005c311f2979b02fc00000001"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 10}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMTM4LCAiY2xvY2siOiA3OSwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogMTcsICJsb2FkYXZnIjogWzYuNzcsIDYuOTQsIDcuNjVdLC"], keys: *2, script_hash: null, parts: []}}, preamble: [], session: {Sql: 6}, stage: Held, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Ended: A}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 7}, {Ended: B}, {Answered: 6}, {Answered: 8}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 14}, {Answered: 15}, {Answered: 16}, {Polled: Worker1}, {Answered: 5}, {Answered: 18}, {Answered: 19}, {Answered: 20}, {Answered: 13}, {Answered: 17}, {Answered: 23}, {Answered: 24}, {Answered: 25}, {Answered: 26}]
                trace:
                - *71
                - *144
                - *145
                - [*146, 4]
                - *147
                - [*148, 8]
                - [*149, 10]
                - [*150, 11]
                - [*151, 12]
                - [*152, 14]
                - [*153, 15]
                - [*154, 16]
                - *155
                - [*156, 18]
                - [*157, 19]
                - [*158, 20]
                - [*159, 17]
                - [*160, 23]
                - [*161, 24]
                - [*162, 25]
                - [*163, 26]
                reached: 1
                exchanges: *66
                endings: *36
                logs: {}
                state:
                  clock: {start: 1798794662.415575, length: 2.968714952468872}
                  changes: *37
                  calls: []
                  violation: null
                  keys: *38
                  persistent_keys: [[0, !bytes "_kombu.binding.celery"]]
                  expired_keys: []
                  ports: *39
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *91
                  states:
                  - *92
                  - *93
                  - *133
                  - [&170 [{Expiring: 29998}, Persistent, Timestamped], [{Expiring: 29986}, Absent, Absent]]
                  - [[{Expiring: 29698}, Absent, Absent], [{Expiring: 29692}, Absent, Absent]]
                  - [[{Expiring: 29426}, Absent, Absent], [{Expiring: 29423}, Persistent, Timestamped]]
                  - [[{Expiring: 29414}, Persistent, Timestamped], [{Expiring: 29404}, Persistent, Timestamped]]
                  - [[{Expiring: 29400}, Persistent, Timestamped], [{Expiring: 29394}, Absent, Absent]]
                  - [[{Expiring: 29296}, Absent, Absent], [{Expiring: 29295}, Absent, Absent]]
                  - [[{Expiring: 29189}, Absent, Absent], [{Expiring: 29185}, Absent, Absent]]
                  - [[{Expiring: 29081}, Absent, Absent], [{Expiring: 29080}, Absent, Absent]]
                  - [[{Expiring: 28972}, Absent, Absent], [{Expiring: 28970}, Absent, Absent]]
                  - [[{Expiring: 28867}, Absent, Absent], [{Expiring: 28861}, Absent, Absent]]
                  - [[{Expiring: 28857}, Absent, Absent], [{Expiring: 28850}, Absent, Absent]]
                  - [[{Expiring: 28846}, Absent, Absent], [{Expiring: 28844}, Absent, Absent]]
                  - [[{Expiring: 28836}, Absent, Absent], [Absent, Absent, Absent]]
                  - [[Absent, Absent, Absent], [{Expiring: 30000}, Absent, Absent]]
                  - [&173 [{Expiring: 29960}, Absent, Absent], *164]
                  - [*165, &174 [{Expiring: 29931}, Absent, Absent]]
                  - [[{Expiring: 29926}, Absent, Absent], [{Expiring: 29922}, Absent, Absent]]
                  - [[{Expiring: 29900}, Absent, Absent], [Absent, Absent, Absent]]
            has_references: false
          - trial: {plan: *134, conditions: &169 {keys: *82, expiring: [0], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *134
                fault: null
                steps:
                - *67
                - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798794665.4209824 e505cef7-5d64-481b-\u2026; HSET unacked e505cef7-5d64-481b-\u2026 [{\"body\": \"W1siIEZP\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798794665.4209824", !bytes 'e505cef7-5d64-481b-b05f-d0183e56fdac', !bytes 'unacked', !bytes 'e505cef7-5d64-481b-b05f-d0183e56fdac', !bytes "[{\"body\": \"W1siIEZPUiBVUERBVEUiXSwge30sIHsiY2FsbGJhY2tzIjogbnVsbCwgImVycmJhY2tzIjogbnVsbCwgImNoYWluIjogbnVsbCwgImNob3JkIjogbnVsbH1d\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \""], keys: *5, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *6
                - {slot: Worker1, statement: {Redis: {name: SET, text: "SET product:1 4615741405c311f2979\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes "4615741405c311f2979b02fc00000001", [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index e505cef7-5d64-481b-\u2026; HDEL unacked e505cef7-5d64-481b-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes 'e505cef7-5d64-481b-b05f-d0183e56fdac', !bytes 'unacked', !bytes 'e505cef7-5d64-481b-b05f-d0183e56fdac'], keys: *7, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: *8, preamble: [BEGIN], session: {Sql: 5}, stage: Delivered, reply: *16, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *166
                - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798794665.8150198 bb9d3fc6-1c61-4b22-\u2026; HSET unacked bb9d3fc6-1c61-4b22-\u2026 [{\"body\": \"W1siIEZP\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798794665.8150198", !bytes 'bb9d3fc6-1c61-4b22-83c8-4a51dc4795c1', !bytes 'unacked', !bytes 'bb9d3fc6-1c61-4b22-83c8-4a51dc4795c1', !bytes "[{\"body\": \"W1siIEZPUiBVUERBVEUiXSwge30sIHsiY2FsbGJhY2tzIjogbnVsbCwgImVycmJhY2tzIjogbnVsbCwgImNoYWluIjogbnVsbCwgImNob3JkIjogbnVsbH1d\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \""], keys: *5, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &176 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 8}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: {Redis: {name: SET, text: "SET product:1 4653e66805c311f2955\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes "4653e66805c311f2955a02fc00000001", [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index bb9d3fc6-1c61-4b22-\u2026; HDEL unacked bb9d3fc6-1c61-4b22-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes 'bb9d3fc6-1c61-4b22-83c8-4a51dc4795c1', !bytes 'unacked', !bytes 'bb9d3fc6-1c61-4b22-83c8-4a51dc4795c1'], keys: *7, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: *8, preamble: [BEGIN], session: {Sql: 10}, stage: Delivered, reply: *13, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: *14, preamble: [], session: {Sql: 10}, stage: Delivered, reply: *9, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &177 {slot: Worker2, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 10}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 4653e66805c311f2955\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes "4653e66805c311f2955a02fc00000001"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMTM5LCAiY2xvY2siOiA4MiwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogMTAsICJsb2FkYXZnIjogWzYuNzcsIDYuOTQsIDcuNjVdLC"], keys: *2, script_hash: null, parts: []}}, preamble: [], session: {Sql: 11}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - *15
                - {slot: Worker1, statement: *17, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *9, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *85
                - {slot: Worker1, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 4615741405c311f2979\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes "4615741405c311f2979b02fc00000001"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &178 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 8}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMTM4LCAiY2xvY2siOiA4MiwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogMTgsICJsb2FkYXZnIjogWzYuNzcsIDYuOTQsIDcuNjVdLC"], keys: *2, script_hash: null, parts: []}}, preamble: [], session: {Sql: 12}, stage: Held, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Ended: A}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {LockExpired: Worker1}, {Answered: 6}, {Ended: B}, {Answered: 7}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Answered: 5}, {Answered: 17}, {Answered: 18}, {Answered: 19}, {Answered: 8}]
                trace:
                - *71
                - *51
                - *52
                - *86
                - *167
                - [*104, 7]
                - [*105, 9]
                - [*130, 10]
                - [*168, 11]
                - [*156, 12]
                - [*157, 13]
                - [*158, 14]
                - [*160, 5]
                - [*161, 17]
                - [*162, 18]
                - [*163, 19]
                reached: 1
                exchanges: *66
                endings: *36
                logs:
                  Worker1: "[2027-01-01 09:11:06,848: ERROR/ForkPoolWorker-2] Task sell[dff5a234-d52f-40c0-a8b9-43fd32acb410] raised unexpected: server:LockNotOwnedError\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/celery/app/trace.py\", line 453, in trace_task\n    R = retval = fun(*args, **kwargs)\n                 ^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/celery/app/trace.py\", line 736, in __protected_call__\n    return self.run(*args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/locks/celery_shop.py\", line 19, in sell\n    with store.lock(\"product:1\", timeout=30), psycopg.connect(os.environ[\"DATABASE_URL\"]) as db:\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 182, in __exit__\n    self.release()\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 276, in release\n    self.do_release(expected_token)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 282, in do_release\n    raise LockNotOwnedError(\nredis.exceptions.LockNotOwnedError: Cannot release a lock that's no longer owned\n"
                state:
                  clock: {start: 1798794665.3976936, length: 2.151531219482422}
                  changes: *37
                  calls: []
                  violation: null
                  keys: *38
                  persistent_keys: [[0, !bytes "_kombu.binding.celery"]]
                  expired_keys: []
                  ports: *39
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *169
                  states:
                  - *92
                  - *93
                  - [[Absent, Persistent, Timestamped], *170]
                  - [[{Expiring: 29977}, Persistent, Timestamped], &199 [{Expiring: 29961}, Absent, Absent]]
                  - *92
                  - *93
                  - *133
                  - [*171, *172]
                  - [*173, *174]
                  - [&208 [{Expiring: 29917}, Absent, Absent], &209 [{Expiring: 29905}, Absent, Absent]]
                  - [[{Expiring: 29887}, Absent, Absent], [{Expiring: 29871}, Absent, Absent]]
                  - [[{Expiring: 29846}, Absent, Absent], [Absent, Absent, Absent]]
                  - *92
                  - *92
                  - *92
                  - *92
            has_references: false
          - trial: {plan: &175 {order: [A, Worker, Worker, B], pauses: [*24], swaps_workers: false}, conditions: *169, is_replay: false}
            run:
              Ok:
                plan: *175
                fault: null
                steps:
                - *67
                - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798794667.5951176 2d0b2625-0350-4b5f-\u2026; HSET unacked 2d0b2625-0350-4b5f-\u2026 [{\"body\": \"W1siIEZP\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798794667.5951176", !bytes "2d0b2625-0350-4b5f-9463-8526c5269d7e", !bytes 'unacked', !bytes "2d0b2625-0350-4b5f-9463-8526c5269d7e", !bytes "[{\"body\": \"W1siIEZPUiBVUERBVEUiXSwge30sIHsiY2FsbGJhY2tzIjogbnVsbCwgImVycmJhY2tzIjogbnVsbCwgImNoYWluIjogbnVsbCwgImNob3JkIjogbnVsbH1d\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \""], keys: *5, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *6
                - {slot: Worker1, statement: {Redis: {name: SET, text: "SET product:1 4760af5a05c311f2979\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes "4760af5a05c311f2979b02fc00000001", [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index 2d0b2625-0350-4b5f-\u2026; HDEL unacked 2d0b2625-0350-4b5f-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "2d0b2625-0350-4b5f-9463-8526c5269d7e", !bytes 'unacked', !bytes "2d0b2625-0350-4b5f-9463-8526c5269d7e"], keys: *7, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *83
                - *84
                - *85
                - *166
                - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798794668.0281973 f1f3c661-4fa7-4f29-\u2026; HSET unacked f1f3c661-4fa7-4f29-\u2026 [{\"body\": \"W1siIEZP\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798794668.0281973", !bytes 'f1f3c661-4fa7-4f29-8f42-342fc97f59c6', !bytes 'unacked', !bytes 'f1f3c661-4fa7-4f29-8f42-342fc97f59c6', !bytes "[{\"body\": \"W1siIEZPUiBVUERBVEUiXSwge30sIHsiY2FsbGJhY2tzIjogbnVsbCwgImVycmJhY2tzIjogbnVsbCwgImNoYWluIjogbnVsbCwgImNob3JkIjogbnVsbH1d\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \""], keys: *5, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *176
                - {slot: Worker2, statement: {Redis: {name: SET, text: "SET product:1 47a56a3c05c311f2955\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes "47a56a3c05c311f2955a02fc00000001", [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index f1f3c661-4fa7-4f29-\u2026; HDEL unacked f1f3c661-4fa7-4f29-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes 'f1f3c661-4fa7-4f29-8f42-342fc97f59c6', !bytes 'unacked', !bytes 'f1f3c661-4fa7-4f29-8f42-342fc97f59c6'], keys: *7, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &190 {slot: Worker2, statement: *8, preamble: [BEGIN], session: {Sql: 10}, stage: Delivered, reply: *16, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 4760af5a05c311f2979\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes "4760af5a05c311f2979b02fc00000001"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMTM5LCAiY2xvY2siOiA4NSwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAxLCAicHJvY2Vzc2VkIjogMTEsICJsb2FkYXZnIjogWzYuNTUsIDYuODksIDcuNjNdLC"], keys: *2, script_hash: null, parts: []}}, preamble: [], session: {Sql: 11}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - &191 {slot: Worker2, statement: *17, preamble: [], session: {Sql: 10}, stage: Delivered, reply: *9, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *177
                - {slot: Worker2, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 47a56a3c05c311f2955\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes "47a56a3c05c311f2955a02fc00000001"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *15
                - {slot: Worker1, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMTM4LCAiY2xvY2siOiA4NSwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogMTksICJsb2FkYXZnIjogWzYuNTUsIDYuODksIDcuNjNdLC"], keys: *2, script_hash: null, parts: []}}, preamble: [], session: {Sql: 12}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - *178
                events: [{Answered: 0}, {Ended: A}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Paused: 7}, {LockExpired: Worker1}, {Answered: 8}, {Ended: B}, {Answered: 9}, {Answered: 11}, {Answered: 12}, {Waited: 13}, {Answered: 7}, {Answered: 13}, {Answered: 14}, {Answered: 16}, {Answered: 17}, {Answered: 18}, {Answered: 15}, {Answered: 2}, {Answered: 20}, {Answered: 10}]
                trace:
                - *71
                - *51
                - *52
                - *86
                - *87
                - *179
                - *180
                - *181
                - *182
                - *183
                - [*114, 13]
                - [*184, 7]
                - &195 [*112, 14]
                - &196 [*115, 16]
                - &197 [*116, 17]
                - &198 [*117, 18]
                reached: 1
                exchanges: *66
                endings: *36
                logs:
                  Worker1: "[2027-01-01 09:11:08,163: ERROR/ForkPoolWorker-2] Task sell[fb67ec1b-d4de-42ee-aa86-0b9e68ede29b] raised unexpected: server:LockNotOwnedError\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/celery/app/trace.py\", line 453, in trace_task\n    R = retval = fun(*args, **kwargs)\n                 ^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/celery/app/trace.py\", line 736, in __protected_call__\n    return self.run(*args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/locks/celery_shop.py\", line 19, in sell\n    with store.lock(\"product:1\", timeout=30), psycopg.connect(os.environ[\"DATABASE_URL\"]) as db:\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 182, in __exit__\n    self.release()\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 276, in release\n    self.do_release(expected_token)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 282, in do_release\n    raise LockNotOwnedError(\nredis.exceptions.LockNotOwnedError: Cannot release a lock that's no longer owned\n"
                state:
                  clock: {start: 1798794667.5690684, length: 2.7159295082092285}
                  changes: *37
                  calls: []
                  violation: null
                  keys: *38
                  persistent_keys: [[0, !bytes "_kombu.binding.celery"]]
                  expired_keys: []
                  ports: *39
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *169
                  states:
                  - *92
                  - *93
                  - [[Absent, Persistent, Timestamped], [{Expiring: 29999}, Persistent, Timestamped]]
                  - [&206 [{Expiring: 29993}, Persistent, Timestamped], [{Expiring: 29990}, Absent, Absent]]
                  - [[{Expiring: 29948}, Absent, Absent], *165]
                  - [[{Expiring: 29930}, Absent, Absent], [{Expiring: 29915}, Absent, Absent]]
                  - *92
                  - *93
                  - *133
                  - [*185, [{Expiring: 29985}, Absent, Absent]]
                  - [*186, *187]
                  - [[{Expiring: 29939}, Absent, Absent], [{Expiring: 29937}, Absent, Absent]]
                  - [*188, [{Expiring: 29927}, Absent, Absent]]
                  - [[{Expiring: 29430}, Absent, Absent], [{Expiring: 29410}, Absent, Absent]]
                  - [[{Expiring: 29398}, Absent, Absent], [{Expiring: 29393}, Absent, Absent]]
                  - [[{Expiring: 29386}, Absent, Absent], [Absent, Absent, Absent]]
            has_references: false
          - trial: {plan: *189, conditions: *169, is_replay: false}
            run:
              Ok:
                plan: *189
                fault: null
                steps:
                - *67
                - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798794670.3976421 f71d000c-4bbe-4da3-\u2026; HSET unacked f71d000c-4bbe-4da3-\u2026 [{\"body\": \"W1siIEZP\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798794670.3976421", !bytes 'f71d000c-4bbe-4da3-b0f2-2093d5216c5c', !bytes 'unacked', !bytes 'f71d000c-4bbe-4da3-b0f2-2093d5216c5c', !bytes "[{\"body\": \"W1siIEZPUiBVUERBVEUiXSwge30sIHsiY2FsbGJhY2tzIjogbnVsbCwgImVycmJhY2tzIjogbnVsbCwgImNoYWluIjogbnVsbCwgImNob3JkIjogbnVsbH1d\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \""], keys: *5, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *6
                - {slot: Worker1, statement: {Redis: {name: SET, text: "SET product:1 4911726c05c311f2979\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes "4911726c05c311f2979b02fc00000001", [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index f71d000c-4bbe-4da3-\u2026; HDEL unacked f71d000c-4bbe-4da3-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes 'f71d000c-4bbe-4da3-b0f2-2093d5216c5c', !bytes 'unacked', !bytes 'f71d000c-4bbe-4da3-b0f2-2093d5216c5c'], keys: *7, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *83
                - *84
                - *166
                - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798794670.8009663 cddedda5-5285-4293-\u2026; HSET unacked cddedda5-5285-4293-\u2026 [{\"body\": \"W1siIEZP\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798794670.8009663", !bytes 'cddedda5-5285-4293-beb3-2a6f94460136', !bytes 'unacked', !bytes 'cddedda5-5285-4293-beb3-2a6f94460136', !bytes "[{\"body\": \"W1siIEZPUiBVUERBVEUiXSwge30sIHsiY2FsbGJhY2tzIjogbnVsbCwgImVycmJhY2tzIjogbnVsbCwgImNoYWluIjogbnVsbCwgImNob3JkIjogbnVsbH1d\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \""], keys: *5, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *176
                - {slot: Worker2, statement: {Redis: {name: SET, text: "SET product:1 4949d30a05c311f2955\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes "4949d30a05c311f2955a02fc00000001", [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index cddedda5-5285-4293-\u2026; HDEL unacked cddedda5-5285-4293-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes 'cddedda5-5285-4293-beb3-2a6f94460136', !bytes 'unacked', !bytes 'cddedda5-5285-4293-beb3-2a6f94460136'], keys: *7, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *190
                - *85
                - {slot: Worker1, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 4911726c05c311f2979\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes "4911726c05c311f2979b02fc00000001"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMTM5LCAiY2xvY2siOiA4OCwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAxLCAicHJvY2Vzc2VkIjogMTIsICJsb2FkYXZnIjogWzYuNTUsIDYuODksIDcuNjNdLC"], keys: *2, script_hash: null, parts: []}}, preamble: [], session: {Sql: 11}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - *191
                - *177
                - {slot: Worker2, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 4949d30a05c311f2955\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes "4949d30a05c311f2955a02fc00000001"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMTM4LCAiY2xvY2siOiA4NywgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogMjAsICJsb2FkYXZnIjogWzYuNTUsIDYuODksIDcuNjNdLC"], keys: *2, script_hash: null, parts: []}}, preamble: [], session: {Sql: 12}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - *15
                - *178
                events: [{Answered: 0}, {Ended: A}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Paused: 6}, {LockExpired: Worker1}, {Answered: 7}, {Ended: B}, {Answered: 8}, {Answered: 10}, {Answered: 11}, {Waited: 12}, {Answered: 6}, {Answered: 13}, {Answered: 12}, {Answered: 14}, {Answered: 16}, {Answered: 17}, {Answered: 18}, {Answered: 15}, {Answered: 19}, {Answered: 2}, {Answered: 9}]
                trace:
                - *71
                - *51
                - *52
                - *86
                - *87
                - *147
                - *192
                - *193
                - &204 [*130, 11]
                - &205 [*114, 12]
                - *194
                - [*184, 13]
                - *195
                - *196
                - *197
                - *198
                reached: 1
                exchanges: *66
                endings: *36
                logs:
                  Worker1: "[2027-01-01 09:11:10,901: ERROR/ForkPoolWorker-2] Task sell[f230267c-a2e4-437d-b026-e9b969a73f14] raised unexpected: server:LockNotOwnedError\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/celery/app/trace.py\", line 453, in trace_task\n    R = retval = fun(*args, **kwargs)\n                 ^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/celery/app/trace.py\", line 736, in __protected_call__\n    return self.run(*args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/locks/celery_shop.py\", line 19, in sell\n    with store.lock(\"product:1\", timeout=30), psycopg.connect(os.environ[\"DATABASE_URL\"]) as db:\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 182, in __exit__\n    self.release()\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 276, in release\n    self.do_release(expected_token)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 282, in do_release\n    raise LockNotOwnedError(\nredis.exceptions.LockNotOwnedError: Cannot release a lock that's no longer owned\n"
                state:
                  clock: {start: 1798794670.3348, length: 2.4660258293151855}
                  changes: *37
                  calls: []
                  violation: null
                  keys: *38
                  persistent_keys: [[0, !bytes "_kombu.binding.celery"]]
                  expired_keys: []
                  ports: *39
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *169
                  states:
                  - *92
                  - *93
                  - *133
                  - [[{Expiring: 29990}, Persistent, Timestamped], [{Expiring: 29977}, Absent, Absent]]
                  - [*199, *187]
                  - *92
                  - *93
                  - *133
                  - [*170, [{Expiring: 29993}, Absent, Absent]]
                  - [[{Expiring: 29984}, Absent, Absent], [{Expiring: 29980}, Absent, Absent]]
                  - [*186, *200]
                  - [*165, *201]
                  - [*202, [{Expiring: 29933}, Absent, Absent]]
                  - [[{Expiring: 29460}, Absent, Absent], [{Expiring: 29450}, Absent, Absent]]
                  - [[{Expiring: 29444}, Absent, Absent], [{Expiring: 29437}, Absent, Absent]]
                  - [&210 [{Expiring: 29432}, Absent, Absent], [Absent, Absent, Absent]]
            has_references: false
          - trial:
              plan: &203 {order: [A, Worker, Worker, B], pauses: [*23, *23], swaps_workers: false}
              conditions: *169
              is_replay: false
            run:
              Ok:
                plan: *203
                fault: null
                steps:
                - *67
                - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798794672.8569326 5e4ad59d-dddb-4627-\u2026; HSET unacked 5e4ad59d-dddb-4627-\u2026 [{\"body\": \"W1siIEZP\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798794672.8569326", !bytes "5e4ad59d-dddb-4627-9ae2-9cc8d8e80109", !bytes 'unacked', !bytes "5e4ad59d-dddb-4627-9ae2-9cc8d8e80109", !bytes "[{\"body\": \"W1siIEZPUiBVUERBVEUiXSwge30sIHsiY2FsbGJhY2tzIjogbnVsbCwgImVycmJhY2tzIjogbnVsbCwgImNoYWluIjogbnVsbCwgImNob3JkIjogbnVsbH1d\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \""], keys: *5, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *6
                - {slot: Worker1, statement: {Redis: {name: SET, text: "SET product:1 4a8334d205c311f2979\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes "4a8334d205c311f2979b02fc00000001", [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index 5e4ad59d-dddb-4627-\u2026; HDEL unacked 5e4ad59d-dddb-4627-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "5e4ad59d-dddb-4627-9ae2-9cc8d8e80109", !bytes 'unacked', !bytes "5e4ad59d-dddb-4627-9ae2-9cc8d8e80109"], keys: *7, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *83
                - *84
                - *166
                - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798794673.1991642 89d84ca3-016a-4a5c-\u2026; HSET unacked 89d84ca3-016a-4a5c-\u2026 [{\"body\": \"W1siIEZP\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798794673.1991642", !bytes "89d84ca3-016a-4a5c-aae1-78014c37b142", !bytes 'unacked', !bytes "89d84ca3-016a-4a5c-aae1-78014c37b142", !bytes "[{\"body\": \"W1siIEZPUiBVUERBVEUiXSwge30sIHsiY2FsbGJhY2tzIjogbnVsbCwgImVycmJhY2tzIjogbnVsbCwgImNoYWluIjogbnVsbCwgImNob3JkIjogbnVsbH1d\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \""], keys: *5, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *176
                - {slot: Worker2, statement: {Redis: {name: SET, text: "SET product:1 4ab7fc4405c311f2955\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes "4ab7fc4405c311f2955a02fc00000001", [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index 89d84ca3-016a-4a5c-\u2026; HDEL unacked 89d84ca3-016a-4a5c-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "89d84ca3-016a-4a5c-aae1-78014c37b142", !bytes 'unacked', !bytes "89d84ca3-016a-4a5c-aae1-78014c37b142"], keys: *7, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *190
                - *85
                - {slot: Worker1, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 4a8334d205c311f2979\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes "4a8334d205c311f2979b02fc00000001"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMTM5LCAiY2xvY2siOiA5MSwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAxLCAicHJvY2Vzc2VkIjogMTMsICJsb2FkYXZnIjogWzYuMTksIDYuODEsIDcuNl0sIC"], keys: *2, script_hash: null, parts: []}}, preamble: [], session: {Sql: 11}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - *191
                - *177
                - {slot: Worker2, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 4ab7fc4405c311f2955\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes "4ab7fc4405c311f2955a02fc00000001"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMTM4LCAiY2xvY2siOiA5MSwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogMjEsICJsb2FkYXZnIjogWzYuMTksIDYuODEsIDcuNl0sIC"], keys: *2, script_hash: null, parts: []}}, preamble: [], session: {Sql: 12}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - *15
                - *178
                events: [{Answered: 0}, {Ended: A}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Paused: 6}, {LockExpired: Worker1}, {Answered: 7}, {Ended: B}, {Answered: 8}, {Answered: 10}, {Answered: 11}, {Waited: 12}, {Paused: 6}, {Answered: 6}, {Answered: 13}, {Answered: 12}, {Answered: 14}, {Answered: 16}, {Answered: 17}, {Answered: 18}, {Answered: 15}, {Answered: 19}, {Answered: 2}, {Answered: 9}]
                trace:
                - *71
                - *51
                - *52
                - *86
                - *87
                - *147
                - *192
                - *193
                - *204
                - *205
                - [{id: *23, position: 1, pauses_before: 2, is_uncontended: false}, 6]
                - [{id: *24, position: 1, pauses_before: 2, is_uncontended: false}, 13]
                - [&213 {id: *25, position: 1, pauses_before: 2, is_uncontended: false}, 14]
                - &214 [{id: *78, position: 2, pauses_before: 2, is_uncontended: false}, 16]
                - &215 [{id: *79, position: 2, pauses_before: 2, is_uncontended: false}, 17]
                - &216 [{id: *80, position: 2, pauses_before: 2, is_uncontended: false}, 18]
                reached: 2
                exchanges: *66
                endings: *36
                logs:
                  Worker1: "[2027-01-01 09:11:13,329: ERROR/ForkPoolWorker-2] Task sell[841bb326-7cc6-44d6-bfa8-c16f7a383027] raised unexpected: server:LockNotOwnedError\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/celery/app/trace.py\", line 453, in trace_task\n    R = retval = fun(*args, **kwargs)\n                 ^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/celery/app/trace.py\", line 736, in __protected_call__\n    return self.run(*args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/locks/celery_shop.py\", line 19, in sell\n    with store.lock(\"product:1\", timeout=30), psycopg.connect(os.environ[\"DATABASE_URL\"]) as db:\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 182, in __exit__\n    self.release()\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 276, in release\n    self.do_release(expected_token)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 282, in do_release\n    raise LockNotOwnedError(\nredis.exceptions.LockNotOwnedError: Cannot release a lock that's no longer owned\n"
                state:
                  clock: {start: 1798794672.8260708, length: 2.3683323860168457}
                  changes: *37
                  calls: []
                  violation: null
                  keys: *38
                  persistent_keys: [[0, !bytes "_kombu.binding.celery"]]
                  expired_keys: []
                  ports: *39
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *169
                  states:
                  - *92
                  - *93
                  - *133
                  - [*94, [{Expiring: 29991}, Absent, Absent]]
                  - [*186, [{Expiring: 29963}, Absent, Absent]]
                  - *92
                  - *93
                  - *133
                  - [*206, &219 [{Expiring: 29989}, Absent, Absent]]
                  - [[{Expiring: 29975}, Absent, Absent], [{Expiring: 29967}, Absent, Absent]]
                  - [*165, *188]
                  - [*207, *208]
                  - [*209, [{Expiring: 29904}, Absent, Absent]]
                  - [[{Expiring: 29442}, Absent, Absent], [{Expiring: 29436}, Absent, Absent]]
                  - [*210, [{Expiring: 29431}, Absent, Absent]]
                  - [[{Expiring: 29425}, Absent, Absent], [Absent, Absent, Absent]]
            has_references: false
          - trial:
              plan: &211 {order: [A, Worker, Worker, B], pauses: [*25, *77], swaps_workers: false}
              conditions: *169
              is_replay: false
            run:
              Ok:
                plan: *211
                fault: null
                steps:
                - *67
                - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798794675.2820244 e123d7b1-7604-455f-\u2026; HSET unacked e123d7b1-7604-455f-\u2026 [{\"body\": \"W1siIEZP\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798794675.2820244", !bytes 'e123d7b1-7604-455f-af90-236f6cceb57f', !bytes 'unacked', !bytes 'e123d7b1-7604-455f-af90-236f6cceb57f', !bytes "[{\"body\": \"W1siIEZPUiBVUERBVEUiXSwge30sIHsiY2FsbGJhY2tzIjogbnVsbCwgImVycmJhY2tzIjogbnVsbCwgImNoYWluIjogbnVsbCwgImNob3JkIjogbnVsbH1d\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \""], keys: *5, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *6
                - {slot: Worker1, statement: {Redis: {name: SET, text: "SET product:1 4bf7311005c311f2979\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes "4bf7311005c311f2979b02fc00000001", [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index e123d7b1-7604-455f-\u2026; HDEL unacked e123d7b1-7604-455f-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes 'e123d7b1-7604-455f-af90-236f6cceb57f', !bytes 'unacked', !bytes 'e123d7b1-7604-455f-af90-236f6cceb57f'], keys: *7, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *83
                - *84
                - *85
                - {slot: Worker1, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 4bf7311005c311f2979\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes "4bf7311005c311f2979b02fc00000001"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *166
                - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798794675.736222 b445d71d-4023-409f-\u2026; HSET unacked b445d71d-4023-409f-\u2026 [{\"body\": \"W1siIEZP\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798794675.736222", !bytes 'b445d71d-4023-409f-ad89-e711a4c09061', !bytes 'unacked', !bytes 'b445d71d-4023-409f-ad89-e711a4c09061', !bytes "[{\"body\": \"W1siIEZPUiBVUERBVEUiXSwge30sIHsiY2FsbGJhY2tzIjogbnVsbCwgImVycmJhY2tzIjogbnVsbCwgImNoYWluIjogbnVsbCwgImNob3JkIjogbnVsbH1d\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \""], keys: *5, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *176
                - {slot: Worker2, statement: {Redis: {name: SET, text: "SET product:1 4c3b9cd805c311f2955\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes "4c3b9cd805c311f2955a02fc00000001", [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index b445d71d-4023-409f-\u2026; HDEL unacked b445d71d-4023-409f-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes 'b445d71d-4023-409f-ad89-e711a4c09061', !bytes 'unacked', !bytes 'b445d71d-4023-409f-ad89-e711a4c09061'], keys: *7, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *190
                - {slot: Worker2, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMTM5LCAiY2xvY2siOiA5NCwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAxLCAicHJvY2Vzc2VkIjogMTQsICJsb2FkYXZnIjogWzYuMTksIDYuODEsIDcuNl0sIC"], keys: *2, script_hash: null, parts: []}}, preamble: [], session: {Sql: 11}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - *191
                - *177
                - {slot: Worker2, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 4c3b9cd805c311f2955\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes "4c3b9cd805c311f2955a02fc00000001"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMTM4LCAiY2xvY2siOiA5NCwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogMjIsICJsb2FkYXZnIjogWzYuMTksIDYuODEsIDcuNl0sIC"], keys: *2, script_hash: null, parts: []}}, preamble: [], session: {Sql: 12}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - *15
                - *178
                events: [{Answered: 0}, {Ended: A}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Paused: 8}, {LockExpired: Worker1}, {Answered: 9}, {Ended: B}, {Answered: 10}, {Answered: 12}, {Answered: 13}, {Paused: 14}, {Answered: 8}, {Answered: 14}, {Answered: 16}, {Answered: 17}, {Answered: 18}, {Answered: 15}, {Answered: 19}, {Answered: 2}, {Answered: 11}]
                trace:
                - *71
                - *51
                - *52
                - *86
                - *87
                - *179
                - *212
                - [*103, 9]
                - [*104, 10]
                - [*105, 12]
                - [*130, 13]
                - [*213, 8]
                - [{id: *77, position: 2, pauses_before: 2, is_uncontended: false}, 14]
                - *214
                - *215
                - *216
                reached: 2
                exchanges: *66
                endings: *36
                logs:
                  Worker1: "[2027-01-01 09:11:15,805: ERROR/ForkPoolWorker-2] Task sell[bcf9228c-415a-4291-8793-fc01c8320852] raised unexpected: server:LockNotOwnedError\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/celery/app/trace.py\", line 453, in trace_task\n    R = retval = fun(*args, **kwargs)\n                 ^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/celery/app/trace.py\", line 736, in __protected_call__\n    return self.run(*args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/locks/celery_shop.py\", line 19, in sell\n    with store.lock(\"product:1\", timeout=30), psycopg.connect(os.environ[\"DATABASE_URL\"]) as db:\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 182, in __exit__\n    self.release()\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 276, in release\n    self.do_release(expected_token)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 282, in do_release\n    raise LockNotOwnedError(\nredis.exceptions.LockNotOwnedError: Cannot release a lock that's no longer owned\n"
                state:
                  clock: {start: 1798794675.2352242, length: 2.507553815841675}
                  changes: *37
                  calls: []
                  violation: null
                  keys: *38
                  persistent_keys: [[0, !bytes "_kombu.binding.celery"]]
                  expired_keys: []
                  ports: *39
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *169
                  states:
                  - *92
                  - *93
                  - *133
                  - [[{Expiring: 29987}, Persistent, Timestamped], *217]
                  - [*218, [{Expiring: 29925}, Absent, Absent]]
                  - [*208, [{Expiring: 29903}, Absent, Absent]]
                  - [[{Expiring: 29891}, Absent, Absent], [{Expiring: 29888}, Absent, Absent]]
                  - *92
                  - *93
                  - *133
                  - [*185, *219]
                  - [[{Expiring: 29973}, Absent, Absent], *220]
                  - [[{Expiring: 29501}, Absent, Absent], [{Expiring: 29496}, Absent, Absent]]
                  - [[{Expiring: 29493}, Absent, Absent], [{Expiring: 29490}, Absent, Absent]]
                  - [[{Expiring: 29487}, Absent, Absent], [{Expiring: 29485}, Absent, Absent]]
                  - [[{Expiring: 29480}, Absent, Absent], [Absent, Absent, Absent]]
            has_references: false
        sources: {"0": {was_tried: true, traces: [[*20, [{file: celery_shop.py, line: 19, function: sell, is_package: false}]]], naming_table: []}}
        failure: null
  unchecked: []
  independent: []
  aborted: null
