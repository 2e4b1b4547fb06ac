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
    progress: {coverage: {run: [4, 0], missed: [0, 0], pending: [14, 20]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial: &68
      - plan: &42 {order: [A, Worker, Worker, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &43 {slot: A, statement: &2 {Redis: {name: LPUSH, text: "LPUSH celery {\"body\": \"W1siIl0sI\u2026", arguments: [!bytes 'celery', !bytes "{\"body\": \"W1siIl0sIHt9LCB7ImNhbGxiYWNrcyI6IG51bGwsICJlcnJiYWNrcyI6IG51bGwsICJjaGFpbiI6IG51bGwsICJjaG9yZCI6IG51bGx9XQ==\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"headers\": {\"l"], keys: [[LPUSH, !bytes 'celery']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798794629.4198353 027a5f4f-a7f1-4cdc-\u2026; HSET unacked 027a5f4f-a7f1-4cdc-\u2026 [{\"body\": \"W1siIl0s\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798794629.4198353", !bytes "027a5f4f-a7f1-4cdc-9370-ff6dbb27c080", !bytes 'unacked', !bytes "027a5f4f-a7f1-4cdc-9370-ff6dbb27c080", !bytes "[{\"body\": \"W1siIl0sIHt9LCB7ImNhbGxiYWNrcyI6IG51bGwsICJlcnJiYWNrcyI6IG51bGwsICJjaGFpbiI6IG51bGwsICJjaG9yZCI6IG51bGx9XQ==\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"headers\": {\""], keys: &3 [[ZADD, !bytes 'unacked_index'], [HSET, !bytes 'unacked']], script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &10 {slot: Worker1, statement: &1 {Redis: {name: BRPOP, text: BRPOP celery celery  3 celery  6 celery  9 1, arguments: [!bytes 'celery', !bytes "celery\x06\x163", !bytes "celery\x06\x166", !bytes "celery\x06\x169", [49]], keys: [[BRPOP, !bytes 'celery']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: &52 {Value: "celery {\"body\": \"W1siIl0sI\u2026"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: {Redis: {name: SET, text: "SET product:1 30a2349605c311f2985\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes "30a2349605c311f2985d02fc00000001", [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index 027a5f4f-a7f1-4cdc-\u2026; HDEL unacked 027a5f4f-a7f1-4cdc-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "027a5f4f-a7f1-4cdc-9370-ff6dbb27c080", !bytes 'unacked', !bytes "027a5f4f-a7f1-4cdc-9370-ff6dbb27c080"], keys: &4 [[ZREM, !bytes 'unacked_index'], [HDEL, !bytes 'unacked']], script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &11 {slot: Worker1, statement: &5 {Sql: [[SELECT stock FROM products WHERE id = 2, []]]}, preamble: [BEGIN], session: {Sql: 5}, stage: Delivered, reply: &53 {Rows: {columns: [stock], first: ["5"], count: 1}}, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &12 {slot: Worker1, statement: &54 {Sql: [[UPDATE products SET stock = $1 WHERE id = 2, ["4"]]]}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: &6 {Written: {matched: 1, changed: 1}}, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMTQxLCAiY2xvY2siOiAzNiwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAxLCAicHJvY2Vzc2VkIjogNCwgImxvYWRhdmciOiBbNy43NiwgNy4wOSwgNy43Ml0sIC"], keys: &7 [[PUBLISH, !bytes "/0.celeryev/worker.heartbeat"]], script_hash: null, parts: []}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &13 {slot: Worker1, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 30a2349605c311f2985\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes "30a2349605c311f2985d02fc00000001"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &14 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &44 {slot: B, statement: *2, preamble: [], session: {Sql: 8}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798794630.5641227 ac2b17c6-9d2f-4473-\u2026; HSET unacked ac2b17c6-9d2f-4473-\u2026 [{\"body\": \"W1siIl0s\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798794630.5641227", !bytes 'ac2b17c6-9d2f-4473-ba61-0d0b4ba80f68', !bytes 'unacked', !bytes 'ac2b17c6-9d2f-4473-ba61-0d0b4ba80f68', !bytes "[{\"body\": \"W1siIl0sIHt9LCB7ImNhbGxiYWNrcyI6IG51bGwsICJlcnJiYWNrcyI6IG51bGwsICJjaGFpbiI6IG51bGwsICJjaG9yZCI6IG51bGx9XQ==\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"headers\": {\""], keys: *3, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &15 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 3}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: {Redis: {name: SET, text: "SET product:1 314cbec005c311f2985\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes "314cbec005c311f2985d02fc00000001", [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index ac2b17c6-9d2f-4473-\u2026; HDEL unacked ac2b17c6-9d2f-4473-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes 'ac2b17c6-9d2f-4473-ba61-0d0b4ba80f68', !bytes 'unacked', !bytes 'ac2b17c6-9d2f-4473-ba61-0d0b4ba80f68'], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &16 {slot: Worker1, statement: *5, preamble: [BEGIN], session: {Sql: 9}, stage: Delivered, reply: &71 {Rows: {columns: [stock], first: ["4"], count: 1}}, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &17 {slot: Worker1, statement: &72 {Sql: [[UPDATE products SET stock = $1 WHERE id = 2, ["3"]]]}, preamble: [], session: {Sql: 9}, stage: Delivered, reply: *6, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &18 {slot: Worker1, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 9}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 314cbec005c311f2985\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes "314cbec005c311f2985d02fc00000001"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMTQ0LCAiY2xvY2siOiAzOCwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogMSwgImxvYWRhdmciOiBbNy43NiwgNy4wOSwgNy43Ml0sIC"], keys: *7, script_hash: null, parts: []}}, preamble: [], session: {Sql: 10}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &19 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 7}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Ended: A}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 8}, {Answered: 9}, {Answered: 7}, {Answered: 11}, {Answered: 2}, {Ended: B}, {Answered: 12}, {Answered: 14}, {Answered: 15}, {Answered: 16}, {Answered: 17}, {Answered: 18}, {Answered: 19}, {Answered: 20}, {Answered: 10}]
        trace:
        - &45 [{id: &28 {actor: A, label: 2851508832, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &21 [&55 {id: &74 {actor: Worker, label: 3321030087, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: false}, 1]
        - &22 [&56 {id: &75 {actor: Worker, label: 3527178405, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: false}, 3]
        - &23 [&57 {id: &76 {actor: Worker, label: 3921674301, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: false}, 4]
        - &24 [&58 {id: &77 {actor: Worker, label: 1062175547, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: false}, 5]
        - &25 [&46 {id: &51 {actor: Worker, label: 586979730, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: false}, 6]
        - &47 [&26 {id: &59 {actor: Worker, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: false}, 8]
        - &48 [&27 {id: &60 {actor: Worker, label: 3497062496, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: false}, 9]
        - &49 [&89 {id: &20 {actor: B, label: 2851508832, occurrence: 0}, position: 3, pauses_before: 0, is_uncontended: false}, 11]
        - &29 [&90 {id: &61 {actor: Worker, label: 3321030087, occurrence: 1}, position: 1, pauses_before: 0, is_uncontended: false}, 12]
        - &30 [&91 {id: &62 {actor: Worker, label: 3527178405, occurrence: 1}, position: 1, pauses_before: 0, is_uncontended: false}, 14]
        - &31 [&92 {id: &63 {actor: Worker, label: 3921674301, occurrence: 1}, position: 1, pauses_before: 0, is_uncontended: false}, 15]
        - &32 [&93 {id: &64 {actor: Worker, label: 1062175547, occurrence: 1}, position: 1, pauses_before: 0, is_uncontended: false}, 16]
        - &33 [&94 {id: &65 {actor: Worker, label: 586979730, occurrence: 1}, position: 1, pauses_before: 0, is_uncontended: false}, 17]
        - &34 [&95 {id: &66 {actor: Worker, label: 860606716, occurrence: 1}, position: 1, pauses_before: 0, is_uncontended: false}, 18]
        - &35 [&96 {id: &67 {actor: Worker, label: 3497062496, occurrence: 1}, position: 1, pauses_before: 0, is_uncontended: false}, 19]
        reached: 0
        exchanges: &50 [&37 {slot: A, request: 'GET /only?buyer=1', status: 202, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, &36 {slot: B, request: 'GET /only?buyer=2', status: 202, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &38 {A: &8 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: *8}
        logs: {}
        state:
          clock: {start: 1798794629.3351915, length: 2.137918472290039}
          changes: &39
          - table: &9
              name: products
              columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: lock_version, is_key: false, data_type: "", is_generated: false}, {name: created_at, is_key: false, data_type: "", is_generated: false}, {name: updated_at, is_key: false, data_type: "", is_generated: false}]
              quoted: public.products
              is_view: false
            row: ["2", "3", "0", null, null]
            count: 1
          - &230
            table: *9
            row: ["2", "5", "0", null, null]
            count: -1
          calls: []
          violation: null
          keys: &40 [[[0, !bytes "_kombu.binding.celery"], ["\\x63656c6572790616061663656c657279"]]]
          persistent_keys: [[0, !bytes "_kombu.binding.celery"]]
          expired_keys: []
          ports: &41 [12201, 14110, 15391, 25183, 32837, 33363, 33611, 34973, 36457, 37463, 38927, 40203, 40337, 40383, 40819, 40889, 41663, 42045, 43227, 44113, 44339, 44677]
          delay_queues: []
          has_unread_keys: false
      - plan: &69 {order: [B, Worker, Worker, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &70 {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798794631.6805084 f5e5bd94-49dc-4ff0-\u2026; HSET unacked f5e5bd94-49dc-4ff0-\u2026 [{\"body\": \"W1siIl0s\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798794631.6805084", !bytes 'f5e5bd94-49dc-4ff0-8413-46ef83be72bc', !bytes 'unacked', !bytes 'f5e5bd94-49dc-4ff0-8413-46ef83be72bc', !bytes "[{\"body\": \"W1siIl0sIHt9LCB7ImNhbGxiYWNrcyI6IG51bGwsICJlcnJiYWNrcyI6IG51bGwsICJjaGFpbiI6IG51bGwsICJjaG9yZCI6IG51bGx9XQ==\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"headers\": {\""], keys: *3, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *10
        - {slot: Worker1, statement: {Redis: {name: SET, text: "SET product:1 31fcf93e05c311f2985\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes "31fcf93e05c311f2985d02fc00000001", [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index f5e5bd94-49dc-4ff0-\u2026; HDEL unacked f5e5bd94-49dc-4ff0-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes 'f5e5bd94-49dc-4ff0-8413-46ef83be72bc', !bytes 'unacked', !bytes 'f5e5bd94-49dc-4ff0-8413-46ef83be72bc'], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *11
        - *12
        - *13
        - {slot: Worker1, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 31fcf93e05c311f2985\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes "31fcf93e05c311f2985d02fc00000001"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMTQxLCAiY2xvY2siOiAzOSwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogNiwgImxvYWRhdmciOiBbNy43NiwgNy4wOSwgNy43Ml0sIC"], keys: *7, script_hash: null, parts: []}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - *14
        - {slot: A, statement: *2, preamble: [], session: {Sql: 8}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798794632.7830167 9bf4289d-81fc-4159-\u2026; HSET unacked 9bf4289d-81fc-4159-\u2026 [{\"body\": \"W1siIl0s\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798794632.7830167", !bytes "9bf4289d-81fc-4159-98c1-72d66978ae60", !bytes 'unacked', !bytes "9bf4289d-81fc-4159-98c1-72d66978ae60", !bytes "[{\"body\": \"W1siIl0sIHt9LCB7ImNhbGxiYWNrcyI6IG51bGwsICJlcnJiYWNrcyI6IG51bGwsICJjaGFpbiI6IG51bGwsICJjaG9yZCI6IG51bGx9XQ==\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"headers\": {\""], keys: *3, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *15
        - {slot: Worker1, statement: {Redis: {name: SET, text: "SET product:1 32a1f04c05c311f2985\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes "32a1f04c05c311f2985d02fc00000001", [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index 9bf4289d-81fc-4159-\u2026; HDEL unacked 9bf4289d-81fc-4159-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "9bf4289d-81fc-4159-98c1-72d66978ae60", !bytes 'unacked', !bytes "9bf4289d-81fc-4159-98c1-72d66978ae60"], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *16
        - *17
        - *18
        - {slot: Worker1, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 32a1f04c05c311f2985\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes "32a1f04c05c311f2985d02fc00000001"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMTQ0LCAiY2xvY2siOiA0MSwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogMSwgImxvYWRhdmciOiBbNy42MiwgNy4wNywgNy43MV0sIC"], keys: *7, script_hash: null, parts: []}}, preamble: [], session: {Sql: 10}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - *19
        events: [{Answered: 0}, {Ended: B}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 11}, {Answered: 2}, {Ended: A}, {Answered: 12}, {Answered: 14}, {Answered: 15}, {Answered: 16}, {Answered: 17}, {Answered: 18}, {Answered: 19}, {Answered: 10}, {Answered: 20}]
        trace:
        - &73 [{id: *20, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - *21
        - *22
        - *23
        - *24
        - *25
        - &87 [*26, 7]
        - &88 [*27, 8]
        - [&78 {id: *28, position: 3, pauses_before: 0, is_uncontended: false}, 11]
        - *29
        - *30
        - *31
        - *32
        - *33
        - *34
        - *35
        reached: 0
        exchanges: &79 [*36, *37]
        endings: *38
        logs: {}
        state:
          clock: {start: 1798794631.5598617, length: 2.275089740753174}
          changes: *39
          calls: []
          violation: null
          keys: *40
          persistent_keys: [[0, !bytes "_kombu.binding.celery"]]
          expired_keys: []
          ports: *41
          delay_queues: []
          has_unread_keys: false
      - plan: *42
        fault: null
        steps:
        - *43
        - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798794634.0246623 21bf0e2b-cd78-4a6a-\u2026; HSET unacked 21bf0e2b-cd78-4a6a-\u2026 [{\"body\": \"W1siIl0s\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798794634.0246623", !bytes "21bf0e2b-cd78-4a6a-bbb5-a708f4f85471", !bytes 'unacked', !bytes "21bf0e2b-cd78-4a6a-bbb5-a708f4f85471", !bytes "[{\"body\": \"W1siIl0sIHt9LCB7ImNhbGxiYWNrcyI6IG51bGwsICJlcnJiYWNrcyI6IG51bGwsICJjaGFpbiI6IG51bGwsICJjaG9yZCI6IG51bGx9XQ==\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"headers\": {\""], keys: *3, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *10
        - {slot: Worker1, statement: {Redis: {name: SET, text: "SET product:1 3361606205c311f2985\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes "3361606205c311f2985d02fc00000001", [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index 21bf0e2b-cd78-4a6a-\u2026; HDEL unacked 21bf0e2b-cd78-4a6a-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "21bf0e2b-cd78-4a6a-bbb5-a708f4f85471", !bytes 'unacked', !bytes "21bf0e2b-cd78-4a6a-bbb5-a708f4f85471"], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *11
        - {slot: Worker1, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMTQxLCAiY2xvY2siOiA0MiwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAxLCAicHJvY2Vzc2VkIjogOCwgImxvYWRhdmciOiBbNy42MiwgNy4wNywgNy43MV0sIC"], keys: *7, script_hash: null, parts: []}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - *12
        - *13
        - {slot: Worker1, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 3361606205c311f2985\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes "3361606205c311f2985d02fc00000001"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *14
        - *44
        - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798794635.1481018 3dd48537-907c-42b7-\u2026; HSET unacked 3dd48537-907c-42b7-\u2026 [{\"body\": \"W1siIl0s\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798794635.1481018", !bytes "3dd48537-907c-42b7-8d35-54596283cb7b", !bytes 'unacked', !bytes "3dd48537-907c-42b7-8d35-54596283cb7b", !bytes "[{\"body\": \"W1siIl0sIHt9LCB7ImNhbGxiYWNrcyI6IG51bGwsICJlcnJiYWNrcyI6IG51bGwsICJjaGFpbiI6IG51bGwsICJjaG9yZCI6IG51bGx9XQ==\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"headers\": {\""], keys: *3, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *15
        - {slot: Worker1, statement: {Redis: {name: SET, text: "SET product:1 3409c11c05c311f2985\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes "3409c11c05c311f2985d02fc00000001", [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index 3dd48537-907c-42b7-\u2026; HDEL unacked 3dd48537-907c-42b7-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "3dd48537-907c-42b7-8d35-54596283cb7b", !bytes 'unacked', !bytes "3dd48537-907c-42b7-8d35-54596283cb7b"], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *16
        - *17
        - *18
        - {slot: Worker1, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 3409c11c05c311f2985\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes "3409c11c05c311f2985d02fc00000001"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMTQ0LCAiY2xvY2siOiA0NCwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogMSwgImxvYWRhdmciOiBbNy42MiwgNy4wNywgNy43MV0sIC"], keys: *7, script_hash: null, parts: []}}, preamble: [], session: {Sql: 10}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - *19
        events: [{Answered: 0}, {Ended: A}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 6}, {Answered: 11}, {Answered: 2}, {Ended: B}, {Answered: 12}, {Answered: 14}, {Answered: 15}, {Answered: 16}, {Answered: 17}, {Answered: 18}, {Answered: 19}, {Answered: 10}, {Answered: 20}]
        trace:
        - *45
        - *21
        - *22
        - *23
        - *24
        - [*46, 7]
        - *47
        - *48
        - *49
        - *29
        - *30
        - *31
        - *32
        - *33
        - *34
        - *35
        reached: 0
        exchanges: *50
        endings: *38
        logs: {}
        state:
          clock: {start: 1798794633.9076183, length: 2.2410874366760254}
          changes: *39
          calls: []
          violation: null
          keys: *40
          persistent_keys: [[0, !bytes "_kombu.binding.celery"]]
          expired_keys: []
          ports: *41
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: {order: [A, Worker, Worker, B], pauses: [*51], swaps_workers: false}
            fault: null
            steps:
            - *43
            - {slot: Worker1, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMTQxLCAiY2xvY2siOiA0NSwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogOSwgImxvYWRhdmciOiBbNy42MiwgNy4wNywgNy43MV0sIC"], keys: *7, script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798794636.8045042 3a5ccc88-9135-4abe-\u2026; HSET unacked 3a5ccc88-9135-4abe-\u2026 [{\"body\": \"W1siIl0s\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798794636.8045042", !bytes "3a5ccc88-9135-4abe-8185-e2f216a981d8", !bytes 'unacked', !bytes "3a5ccc88-9135-4abe-8185-e2f216a981d8", !bytes "[{\"body\": \"W1siIl0sIHt9LCB7ImNhbGxiYWNrcyI6IG51bGwsICJlcnJiYWNrcyI6IG51bGwsICJjaGFpbiI6IG51bGwsICJjaG9yZCI6IG51bGx9XQ==\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"headers\": {\""], keys: *3, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *52, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: {Redis: {name: SET, text: "SET product:1 3504965005c311f2985\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes "3504965005c311f2985d02fc00000001", [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index 3a5ccc88-9135-4abe-\u2026; HDEL unacked 3a5ccc88-9135-4abe-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "3a5ccc88-9135-4abe-8185-e2f216a981d8", !bytes 'unacked', !bytes "3a5ccc88-9135-4abe-8185-e2f216a981d8"], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *5, preamble: [BEGIN], session: {Sql: 6}, stage: Delivered, reply: *53, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *54, preamble: [], session: {Sql: 6}, stage: Delivered, reply: *6, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *14
            - *44
            - {slot: Worker1, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 3504965005c311f2985\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes "3504965005c311f2985d02fc00000001"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798794637.572847 e73d49c4-9f3d-41c7-\u2026; HSET unacked e73d49c4-9f3d-41c7-\u2026 [{\"body\": \"W1siIl0s\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798794637.572847", !bytes 'e73d49c4-9f3d-41c7-b805-4f4ae3f41ece', !bytes 'unacked', !bytes 'e73d49c4-9f3d-41c7-b805-4f4ae3f41ece', !bytes "[{\"body\": \"W1siIl0sIHt9LCB7ImNhbGxiYWNrcyI6IG51bGwsICJlcnJiYWNrcyI6IG51bGwsICJjaGFpbiI6IG51bGwsICJjaG9yZCI6IG51bGx9XQ==\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"headers\": {\""], keys: *3, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 4}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: {Redis: {name: SET, text: "SET product:1 357dd0ec05c311f2985\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes "357dd0ec05c311f2985d02fc00000001", [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index e73d49c4-9f3d-41c7-\u2026; HDEL unacked e73d49c4-9f3d-41c7-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes 'e73d49c4-9f3d-41c7-b805-4f4ae3f41ece', !bytes 'unacked', !bytes 'e73d49c4-9f3d-41c7-b805-4f4ae3f41ece'], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *16
            - *17
            - *18
            - {slot: Worker1, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 357dd0ec05c311f2985\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes "357dd0ec05c311f2985d02fc00000001"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMTQ0LCAiY2xvY2siOiA0NywgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogMSwgImxvYWRhdmciOiBbNy43MywgNy4xLCA3LjcxXSwgIn"], keys: *7, script_hash: null, parts: []}}, preamble: [], session: {Sql: 10}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - *19
            events: [{Answered: 0}, {Ended: A}, {Answered: 1}, {Answered: 2}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Paused: 7}, {Answered: 9}, {Answered: 3}, {Ended: B}, {Answered: 7}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 14}, {Answered: 15}, {Answered: 16}, {Answered: 17}, {Answered: 18}, {Answered: 19}, {Answered: 8}, {Answered: 20}]
            trace:
            - *45
            - [*55, 2]
            - [*56, 4]
            - [*57, 5]
            - [*58, 6]
            - [&156 {id: *20, position: 3, pauses_before: 1, is_uncontended: false}, 9]
            - [&175 {id: *51, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [&176 {id: *59, position: 1, pauses_before: 1, is_uncontended: false}, 10]
            - [&177 {id: *60, position: 1, pauses_before: 1, is_uncontended: false}, 11]
            - [&157 {id: *61, position: 1, pauses_before: 1, is_uncontended: false}, 12]
            - [&158 {id: *62, position: 1, pauses_before: 1, is_uncontended: false}, 14]
            - [&174 {id: *63, position: 1, pauses_before: 1, is_uncontended: false}, 15]
            - [&159 {id: *64, position: 1, pauses_before: 1, is_uncontended: false}, 16]
            - &212 [&160 {id: *65, position: 1, pauses_before: 1, is_uncontended: false}, 17]
            - &213 [&161 {id: *66, position: 1, pauses_before: 1, is_uncontended: false}, 18]
            - &214 [&162 {id: *67, position: 1, pauses_before: 1, is_uncontended: false}, 19]
            reached: 1
            exchanges: *50
            endings: *38
            logs: {}
            state:
              clock: {start: 1798794636.3377805, length: 2.3253426551818848}
              changes: *39
              calls: []
              violation: null
              keys: *40
              persistent_keys: [[0, !bytes "_kombu.binding.celery"]]
              expired_keys: []
              ports: *41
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
        serial: *68
        order_varies: false
        entries:
        - Reference:
            plan: *69
            fault: null
            steps:
            - *70
            - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798794662.6135657 cd9cd057-4e0e-476c-\u2026; HSET unacked cd9cd057-4e0e-476c-\u2026 [{\"body\": \"W1siIl0s\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798794662.6135657", !bytes 'cd9cd057-4e0e-476c-b2e0-577d3ad0aff9', !bytes 'unacked', !bytes 'cd9cd057-4e0e-476c-b2e0-577d3ad0aff9', !bytes "[{\"body\": \"W1siIl0sIHt9LCB7ImNhbGxiYWNrcyI6IG51bGwsICJlcnJiYWNrcyI6IG51bGwsICJjaGFpbiI6IG51bGwsICJjaG9yZCI6IG51bGx9XQ==\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"headers\": {\""], keys: *3, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &80 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *52, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: {Redis: {name: SET, text: "SET product:1 4490a6cc05c311f290d\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes "4490a6cc05c311f290d202fc00000001", [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index cd9cd057-4e0e-476c-\u2026; HDEL unacked cd9cd057-4e0e-476c-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes 'cd9cd057-4e0e-476c-b2e0-577d3ad0aff9', !bytes 'unacked', !bytes 'cd9cd057-4e0e-476c-b2e0-577d3ad0aff9'], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &81 {slot: Worker2, statement: *5, preamble: [BEGIN], session: {Sql: 5}, stage: Delivered, reply: *53, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &82 {slot: Worker2, statement: *54, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *6, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &83 {slot: Worker2, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 4490a6cc05c311f290d\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes "4490a6cc05c311f290d202fc00000001"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &84 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: *2, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMTQ0LCAiY2xvY2siOiA4MCwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogMTIsICJsb2FkYXZnIjogWzYuNzcsIDYuOTQsIDcuNjVdLC"], keys: *7, script_hash: null, parts: []}}, preamble: [], session: {Sql: 8}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMTQxLCAiY2xvY2siOiA4MCwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogMTksICJsb2FkYXZnIjogWzYuNzcsIDYuOTQsIDcuNjVdLC"], keys: *7, script_hash: null, parts: []}}, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798794664.356351 4f024ab3-684c-43fb-\u2026; HSET unacked 4f024ab3-684c-43fb-\u2026 [{\"body\": \"W1siIl0s\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798794664.356351", !bytes "4f024ab3-684c-43fb-9f69-73cf42586030", !bytes 'unacked', !bytes "4f024ab3-684c-43fb-9f69-73cf42586030", !bytes "[{\"body\": \"W1siIl0sIHt9LCB7ImNhbGxiYWNrcyI6IG51bGwsICJlcnJiYWNrcyI6IG51bGwsICJjaGFpbiI6IG51bGwsICJjaG9yZCI6IG51bGx9XQ==\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"headers\": {\""], keys: *3, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &85 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 3}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: {Redis: {name: SET, text: "SET product:1 45703c0605c311f290d\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes "45703c0605c311f290d202fc00000001", [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index 4f024ab3-684c-43fb-\u2026; HDEL unacked 4f024ab3-684c-43fb-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "4f024ab3-684c-43fb-9f69-73cf42586030", !bytes 'unacked', !bytes "4f024ab3-684c-43fb-9f69-73cf42586030"], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &97 {slot: Worker2, statement: *5, preamble: [BEGIN], session: {Sql: 10}, stage: Delivered, reply: *71, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &98 {slot: Worker2, statement: *72, preamble: [], session: {Sql: 10}, stage: Delivered, reply: *6, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &99 {slot: Worker2, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 10}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 45703c0605c311f290d\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes "45703c0605c311f290d202fc00000001"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &86 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 6}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Ended: B}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 10}, {Answered: 2}, {Ended: A}, {Answered: 11}, {Answered: 13}, {Answered: 15}, {Answered: 16}, {Answered: 17}, {Answered: 18}, {Answered: 19}, {Answered: 20}, {Answered: 9}, {Answered: 12}]
            trace:
            - *73
            - &140 [&100 {id: *74, position: 2, pauses_before: 0, is_uncontended: false}, 1]
            - &190 [&101 {id: *75, position: 2, pauses_before: 0, is_uncontended: false}, 3]
            - &191 [&102 {id: *76, position: 2, pauses_before: 0, is_uncontended: false}, 4]
            - &239 [&103 {id: *77, position: 2, pauses_before: 0, is_uncontended: false}, 5]
            - &240 [&104 {id: *51, position: 2, pauses_before: 0, is_uncontended: false}, 6]
            - &271 [&105 {id: *59, position: 2, pauses_before: 0, is_uncontended: false}, 7]
            - [&106 {id: *60, position: 2, pauses_before: 0, is_uncontended: false}, 8]
            - [*78, 10]
            - &141 [{id: *61, position: 2, pauses_before: 0, is_uncontended: false}, 13]
            - &142 [{id: *62, position: 2, pauses_before: 0, is_uncontended: false}, 15]
            - &143 [{id: *63, position: 2, pauses_before: 0, is_uncontended: false}, 16]
            - &144 [{id: *64, position: 2, pauses_before: 0, is_uncontended: false}, 17]
            - &145 [{id: *65, position: 2, pauses_before: 0, is_uncontended: false}, 18]
            - &146 [{id: *66, position: 2, pauses_before: 0, is_uncontended: false}, 19]
            - &147 [{id: *67, position: 2, pauses_before: 0, is_uncontended: false}, 20]
            reached: 0
            exchanges: *79
            endings: *38
            logs: {}
            state:
              clock: {start: 1798794662.584295, length: 2.3738744258880615}
              changes: *39
              calls: []
              violation: null
              keys: *40
              persistent_keys: [[0, !bytes "_kombu.binding.celery"]]
              expired_keys: []
              ports: *41
              delay_queues: []
              has_unread_keys: false
        - Reference:
            plan: {order: [A, Worker, Worker, B], pauses: [], swaps_workers: true}
            fault: null
            steps:
            - *43
            - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798794665.0266345 eb7d2a27-e69e-4d56-\u2026; HSET unacked eb7d2a27-e69e-4d56-\u2026 [{\"body\": \"W1siIl0s\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798794665.0266345", !bytes 'eb7d2a27-e69e-4d56-8bff-5b5b0084300a', !bytes 'unacked', !bytes 'eb7d2a27-e69e-4d56-8bff-5b5b0084300a', !bytes "[{\"body\": \"W1siIl0sIHt9LCB7ImNhbGxiYWNrcyI6IG51bGwsICJlcnJiYWNrcyI6IG51bGwsICJjaGFpbiI6IG51bGwsICJjaG9yZCI6IG51bGx9XQ==\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"headers\": {\""], keys: *3, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *80
            - {slot: Worker2, statement: {Redis: {name: SET, text: "SET product:1 45d7224005c311f290d\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes "45d7224005c311f290d202fc00000001", [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index eb7d2a27-e69e-4d56-\u2026; HDEL unacked eb7d2a27-e69e-4d56-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes 'eb7d2a27-e69e-4d56-8bff-5b5b0084300a', !bytes 'unacked', !bytes 'eb7d2a27-e69e-4d56-8bff-5b5b0084300a'], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *81
            - *82
            - *83
            - {slot: Worker2, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 45d7224005c311f290d\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes "45d7224005c311f290d202fc00000001"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *84
            - &270 {slot: B, statement: *2, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798794665.9671376 c70e7a8d-9a24-40df-\u2026; HSET unacked c70e7a8d-9a24-40df-\u2026 [{\"body\": \"W1siIl0s\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798794665.9671376", !bytes 'c70e7a8d-9a24-40df-8da7-5791a63b8e45', !bytes 'unacked', !bytes 'c70e7a8d-9a24-40df-8da7-5791a63b8e45', !bytes "[{\"body\": \"W1siIl0sIHt9LCB7ImNhbGxiYWNrcyI6IG51bGwsICJlcnJiYWNrcyI6IG51bGwsICJjaGFpbiI6IG51bGwsICJjaG9yZCI6IG51bGx9XQ==\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"headers\": {\""], keys: *3, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *85
            - {slot: Worker2, statement: {Redis: {name: SET, text: "SET product:1 4667a3e205c311f290d\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes "4667a3e205c311f290d202fc00000001", [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index c70e7a8d-9a24-40df-\u2026; HDEL unacked c70e7a8d-9a24-40df-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes 'c70e7a8d-9a24-40df-8da7-5791a63b8e45', !bytes 'unacked', !bytes 'c70e7a8d-9a24-40df-8da7-5791a63b8e45'], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: *5, preamble: [BEGIN], session: {Sql: 8}, stage: Delivered, reply: *71, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: *72, preamble: [], session: {Sql: 8}, stage: Delivered, reply: *6, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 8}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 4667a3e205c311f290d\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes "4667a3e205c311f290d202fc00000001"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMTQ0LCAiY2xvY2siOiA4MywgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogMTUsICJsb2FkYXZnIjogWzYuNzcsIDYuOTQsIDcuNjVdLC"], keys: *7, script_hash: null, parts: []}}, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMTQxLCAiY2xvY2siOiA4NCwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogMTksICJsb2FkYXZnIjogWzYuNzcsIDYuOTQsIDcuNjVdLC"], keys: *7, script_hash: null, parts: []}}, preamble: [], session: {Sql: 10}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - *86
            events: [{Answered: 0}, {Ended: A}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 10}, {Answered: 2}, {Ended: B}, {Answered: 11}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Answered: 16}, {Answered: 17}, {Answered: 18}, {Answered: 19}, {Answered: 20}, {Answered: 9}]
            trace:
            - *45
            - *21
            - *22
            - *23
            - *24
            - *25
            - *87
            - *88
            - [*89, 10]
            - [*90, 11]
            - [*91, 13]
            - [*92, 14]
            - [*93, 15]
            - [*94, 16]
            - [*95, 17]
            - [*96, 18]
            reached: 0
            exchanges: *50
            endings: *38
            logs: {}
            state:
              clock: {start: 1798794664.9810607, length: 1.9216158390045166}
              changes: *39
              calls: []
              violation: null
              keys: *40
              persistent_keys: [[0, !bytes "_kombu.binding.celery"]]
              expired_keys: []
              ports: *41
              delay_queues: []
              has_unread_keys: false
        - Reference:
            plan: &107 {order: [A, B, Worker, Worker], pauses: [], swaps_workers: false}
            fault: null
            steps:
            - *43
            - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798794666.979935 a57c918c-86aa-4b55-\u2026; HSET unacked a57c918c-86aa-4b55-\u2026 [{\"body\": \"W1siIl0s\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798794666.979935", !bytes 'a57c918c-86aa-4b55-afbd-afefd8574841', !bytes 'unacked', !bytes 'a57c918c-86aa-4b55-afbd-afefd8574841', !bytes "[{\"body\": \"W1siIl0sIHt9LCB7ImNhbGxiYWNrcyI6IG51bGwsICJlcnJiYWNrcyI6IG51bGwsICJjaGFpbiI6IG51bGwsICJjaG9yZCI6IG51bGx9XQ==\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"headers\": {\""], keys: *3, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &108 {slot: B, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798794667.036639 de9599af-c99a-4007-\u2026; HSET unacked de9599af-c99a-4007-\u2026 [{\"body\": \"W1siIl0s\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798794667.036639", !bytes 'de9599af-c99a-4007-9ea6-cdb840b927dd', !bytes 'unacked', !bytes 'de9599af-c99a-4007-9ea6-cdb840b927dd', !bytes "[{\"body\": \"W1siIl0sIHt9LCB7ImNhbGxiYWNrcyI6IG51bGwsICJlcnJiYWNrcyI6IG51bGwsICJjaGFpbiI6IG51bGwsICJjaG9yZCI6IG51bGx9XQ==\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"headers\": {\""], keys: *3, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &118 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: {Redis: {name: SET, text: "SET product:1 470a3f9405c311f2985\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes "470a3f9405c311f2985d02fc00000001", [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index de9599af-c99a-4007-\u2026; HDEL unacked de9599af-c99a-4007-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes 'de9599af-c99a-4007-9ea6-cdb840b927dd', !bytes 'unacked', !bytes 'de9599af-c99a-4007-9ea6-cdb840b927dd'], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &119 {slot: Worker1, statement: *5, preamble: [BEGIN], session: {Sql: 7}, stage: Delivered, reply: *53, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &120 {slot: Worker1, statement: *54, preamble: [], session: {Sql: 7}, stage: Delivered, reply: *6, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &121 {slot: Worker1, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 470a3f9405c311f2985\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes "470a3f9405c311f2985d02fc00000001"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &131 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 8}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: {Redis: {name: SET, text: "SET product:1 4767937405c311f290d\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes "4767937405c311f290d202fc00000001", [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index a57c918c-86aa-4b55-\u2026; HDEL unacked a57c918c-86aa-4b55-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes 'a57c918c-86aa-4b55-afbd-afefd8574841', !bytes 'unacked', !bytes 'a57c918c-86aa-4b55-afbd-afefd8574841'], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *97
            - *98
            - *99
            - {slot: Worker2, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 4767937405c311f290d\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes "4767937405c311f290d202fc00000001"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMTQ0LCAiY2xvY2siOiA4NiwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogMTYsICJsb2FkYXZnIjogWzYuNTUsIDYuODksIDcuNjNdLC"], keys: *7, script_hash: null, parts: []}}, preamble: [], session: {Sql: 11}, stage: Held, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - &122 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 5}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Ended: A}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 1}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Answered: 16}, {Answered: 17}, {Answered: 4}]
            trace:
            - *45
            - &109 [{id: *20, position: 1, pauses_before: 0, is_uncontended: false}, 2]
            - &110 [*100, 3]
            - &123 [*101, 5]
            - &124 [*102, 6]
            - &125 [*103, 7]
            - &126 [*104, 8]
            - &127 [*105, 9]
            - &128 [*106, 10]
            - &111 [{id: *61, position: 3, pauses_before: 0, is_uncontended: false}, 1]
            - &133 [&112 {id: *62, position: 3, pauses_before: 0, is_uncontended: false}, 12]
            - &134 [&113 {id: *63, position: 3, pauses_before: 0, is_uncontended: false}, 13]
            - &135 [&114 {id: *64, position: 3, pauses_before: 0, is_uncontended: false}, 14]
            - &136 [&115 {id: *65, position: 3, pauses_before: 0, is_uncontended: false}, 15]
            - &137 [&116 {id: *66, position: 3, pauses_before: 0, is_uncontended: false}, 16]
            - &138 [&117 {id: *67, position: 3, pauses_before: 0, is_uncontended: false}, 17]
            reached: 0
            exchanges: *50
            endings: *38
            logs: {}
            state:
              clock: {start: 1798794666.9380312, length: 1.6216704845428467}
              changes: *39
              calls: []
              violation: null
              keys: *40
              persistent_keys: [[0, !bytes "_kombu.binding.celery"]]
              expired_keys: []
              ports: *41
              delay_queues: []
              has_unread_keys: false
        - Reference:
            plan: *107
            fault: null
            steps:
            - *43
            - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798794668.6377153 d7077960-697b-40ca-\u2026; HSET unacked d7077960-697b-40ca-\u2026 [{\"body\": \"W1siIl0s\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798794668.6377153", !bytes 'd7077960-697b-40ca-bbf9-9915acb7c74a', !bytes 'unacked', !bytes 'd7077960-697b-40ca-bbf9-9915acb7c74a', !bytes "[{\"body\": \"W1siIl0sIHt9LCB7ImNhbGxiYWNrcyI6IG51bGwsICJlcnJiYWNrcyI6IG51bGwsICJjaGFpbiI6IG51bGwsICJjaG9yZCI6IG51bGx9XQ==\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"headers\": {\""], keys: *3, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *108
            - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798794668.6834426 a8888b51-657e-424c-\u2026; HSET unacked a8888b51-657e-424c-\u2026 [{\"body\": \"W1siIl0s\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798794668.6834426", !bytes 'a8888b51-657e-424c-aa5c-57ceb3edf7a2', !bytes 'unacked', !bytes 'a8888b51-657e-424c-aa5c-57ceb3edf7a2', !bytes "[{\"body\": \"W1siIl0sIHt9LCB7ImNhbGxiYWNrcyI6IG51bGwsICJlcnJiYWNrcyI6IG51bGwsICJjaGFpbiI6IG51bGwsICJjaG9yZCI6IG51bGx9XQ==\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"headers\": {\""], keys: *3, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMTQxLCAiY2xvY2siOiA4NywgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogMjAsICJsb2FkYXZnIjogWzYuNTUsIDYuODksIDcuNjNdLC"], keys: *7, script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - *84
            - {slot: Worker1, statement: {Redis: {name: SET, text: "SET product:1 48301bf005c311f2985\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes "48301bf005c311f2985d02fc00000001", [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index a8888b51-657e-424c-\u2026; HDEL unacked a8888b51-657e-424c-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes 'a8888b51-657e-424c-aa5c-57ceb3edf7a2', !bytes 'unacked', !bytes 'a8888b51-657e-424c-aa5c-57ceb3edf7a2'], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *5, preamble: [BEGIN], session: {Sql: 8}, stage: Delivered, reply: *53, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *54, preamble: [], session: {Sql: 8}, stage: Delivered, reply: *6, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 8}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 48301bf005c311f2985\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes "48301bf005c311f2985d02fc00000001"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: *1, preamble: [], session: {Sql: 9}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: {Redis: {name: SET, text: "SET product:1 4860534c05c311f290d\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes "4860534c05c311f290d202fc00000001", [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 10}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index d7077960-697b-40ca-\u2026; HDEL unacked d7077960-697b-40ca-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes 'd7077960-697b-40ca-bbf9-9915acb7c74a', !bytes 'unacked', !bytes 'd7077960-697b-40ca-bbf9-9915acb7c74a'], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: *5, preamble: [BEGIN], session: {Sql: 11}, stage: Delivered, reply: *71, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: *72, preamble: [], session: {Sql: 11}, stage: Delivered, reply: *6, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 11}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 4860534c05c311f290d\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes "4860534c05c311f290d202fc00000001"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 10}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *86
            events: [{Answered: 0}, {Ended: A}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 1}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Answered: 16}, {Answered: 17}, {Answered: 18}, {Answered: 5}]
            trace:
            - *45
            - *109
            - *110
            - [*101, 6]
            - [*102, 7]
            - [*103, 8]
            - [*104, 9]
            - [*105, 10]
            - [*106, 11]
            - *111
            - [*112, 13]
            - [*113, 14]
            - [*114, 15]
            - [*115, 16]
            - [*116, 17]
            - [*117, 18]
            reached: 0
            exchanges: *50
            endings: *38
            logs: {}
            state:
              clock: {start: 1798794668.5940773, length: 1.5895483493804932}
              changes: *39
              calls: []
              violation: null
              keys: *40
              persistent_keys: [[0, !bytes "_kombu.binding.celery"]]
              expired_keys: []
              ports: *41
              delay_queues: []
              has_unread_keys: false
        - Reference:
            plan: &129 {order: [B, A, Worker, Worker], pauses: [], swaps_workers: false}
            fault: null
            steps:
            - *70
            - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798794670.263148 78e1086b-1d20-4a0d-\u2026; HSET unacked 78e1086b-1d20-4a0d-\u2026 [{\"body\": \"W1siIl0s\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798794670.263148", !bytes "78e1086b-1d20-4a0d-88cb-e62001f96005", !bytes 'unacked', !bytes "78e1086b-1d20-4a0d-88cb-e62001f96005", !bytes "[{\"body\": \"W1siIl0sIHt9LCB7ImNhbGxiYWNrcyI6IG51bGwsICJlcnJiYWNrcyI6IG51bGwsICJjaGFpbiI6IG51bGwsICJjaG9yZCI6IG51bGx9XQ==\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"headers\": {\""], keys: *3, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &130 {slot: A, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798794670.3398664 54a9cc37-fad9-4e8d-\u2026; HSET unacked 54a9cc37-fad9-4e8d-\u2026 [{\"body\": \"W1siIl0s\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798794670.3398664", !bytes "54a9cc37-fad9-4e8d-84ec-add5968de854", !bytes 'unacked', !bytes "54a9cc37-fad9-4e8d-84ec-add5968de854", !bytes "[{\"body\": \"W1siIl0sIHt9LCB7ImNhbGxiYWNrcyI6IG51bGwsICJlcnJiYWNrcyI6IG51bGwsICJjaGFpbiI6IG51bGwsICJjaG9yZCI6IG51bGx9XQ==\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"headers\": {\""], keys: *3, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *118
            - {slot: Worker1, statement: {Redis: {name: SET, text: "SET product:1 4905802405c311f2985\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes "4905802405c311f2985d02fc00000001", [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index 54a9cc37-fad9-4e8d-\u2026; HDEL unacked 54a9cc37-fad9-4e8d-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "54a9cc37-fad9-4e8d-84ec-add5968de854", !bytes 'unacked', !bytes "54a9cc37-fad9-4e8d-84ec-add5968de854"], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *119
            - *120
            - *121
            - {slot: Worker1, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 4905802405c311f2985\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes "4905802405c311f2985d02fc00000001"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMTQxLCAiY2xvY2siOiA4OSwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogMjIsICJsb2FkYXZnIjogWzYuNTUsIDYuODksIDcuNjNdLC"], keys: *7, script_hash: null, parts: []}}, preamble: [], session: {Sql: 8}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMTQ0LCAiY2xvY2siOiA4OSwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogMTcsICJsb2FkYXZnIjogWzYuNTUsIDYuODksIDcuNjNdLC"], keys: *7, script_hash: null, parts: []}}, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: *1, preamble: [], session: {Sql: 10}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: {Redis: {name: SET, text: "SET product:1 498ffcd605c311f290d\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes "498ffcd605c311f290d202fc00000001", [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 11}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index 78e1086b-1d20-4a0d-\u2026; HDEL unacked 78e1086b-1d20-4a0d-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "78e1086b-1d20-4a0d-88cb-e62001f96005", !bytes 'unacked', !bytes "78e1086b-1d20-4a0d-88cb-e62001f96005"], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &167 {slot: Worker2, statement: *5, preamble: [BEGIN], session: {Sql: 12}, stage: Delivered, reply: *71, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &168 {slot: Worker2, statement: *72, preamble: [], session: {Sql: 12}, stage: Delivered, reply: *6, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &169 {slot: Worker2, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 12}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 498ffcd605c311f290d\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes "498ffcd605c311f290d202fc00000001"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 11}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *122
            events: [{Answered: 0}, {Ended: B}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 1}, {Answered: 12}, {Answered: 14}, {Answered: 15}, {Answered: 16}, {Answered: 17}, {Answered: 18}, {Answered: 19}, {Answered: 4}]
            trace:
            - *73
            - &132 [{id: *28, position: 1, pauses_before: 0, is_uncontended: false}, 2]
            - *110
            - *123
            - *124
            - *125
            - *126
            - *127
            - *128
            - *111
            - [*112, 14]
            - [*113, 15]
            - [*114, 16]
            - [*115, 17]
            - [*116, 18]
            - [*117, 19]
            reached: 0
            exchanges: *79
            endings: *38
            logs: {}
            state:
              clock: {start: 1798794670.213216, length: 1.645033359527588}
              changes: *39
              calls: []
              violation: null
              keys: *40
              persistent_keys: [[0, !bytes "_kombu.binding.celery"]]
              expired_keys: []
              ports: *41
              delay_queues: []
              has_unread_keys: false
        - Reference:
            plan: *129
            fault: null
            steps:
            - *70
            - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798794671.9391735 0b3dce61-481a-489a-\u2026; HSET unacked 0b3dce61-481a-489a-\u2026 [{\"body\": \"W1siIl0s\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798794671.9391735", !bytes "0b3dce61-481a-489a-b6f2-868bbd94b579", !bytes 'unacked', !bytes "0b3dce61-481a-489a-b6f2-868bbd94b579", !bytes "[{\"body\": \"W1siIl0sIHt9LCB7ImNhbGxiYWNrcyI6IG51bGwsICJlcnJiYWNrcyI6IG51bGwsICJjaGFpbiI6IG51bGwsICJjaG9yZCI6IG51bGx9XQ==\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"headers\": {\""], keys: *3, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *130
            - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798794671.9984505 65b44cd2-e7e5-4687-\u2026; HSET unacked 65b44cd2-e7e5-4687-\u2026 [{\"body\": \"W1siIl0s\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798794671.9984505", !bytes "65b44cd2-e7e5-4687-831b-fbb3b4a2fd59", !bytes 'unacked', !bytes "65b44cd2-e7e5-4687-831b-fbb3b4a2fd59", !bytes "[{\"body\": \"W1siIl0sIHt9LCB7ImNhbGxiYWNrcyI6IG51bGwsICJlcnJiYWNrcyI6IG51bGwsICJjaGFpbiI6IG51bGwsICJjaG9yZCI6IG51bGx9XQ==\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"headers\": {\""], keys: *3, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *118
            - {slot: Worker1, statement: {Redis: {name: SET, text: "SET product:1 4a00dbd605c311f2985\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes "4a00dbd605c311f2985d02fc00000001", [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index 65b44cd2-e7e5-4687-\u2026; HDEL unacked 65b44cd2-e7e5-4687-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "65b44cd2-e7e5-4687-831b-fbb3b4a2fd59", !bytes 'unacked', !bytes "65b44cd2-e7e5-4687-831b-fbb3b4a2fd59"], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *119
            - *120
            - *121
            - {slot: Worker1, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 4a00dbd605c311f2985\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes "4a00dbd605c311f2985d02fc00000001"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *131
            - {slot: Worker2, statement: {Redis: {name: SET, text: "SET product:1 4a5b9fd005c311f290d\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes "4a5b9fd005c311f290d202fc00000001", [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index 0b3dce61-481a-489a-\u2026; HDEL unacked 0b3dce61-481a-489a-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "0b3dce61-481a-489a-b6f2-868bbd94b579", !bytes 'unacked', !bytes "0b3dce61-481a-489a-b6f2-868bbd94b579"], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *97
            - *98
            - *99
            - {slot: Worker2, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 4a5b9fd005c311f290d\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes "4a5b9fd005c311f290d202fc00000001"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMTQxLCAiY2xvY2siOiA5MiwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogMjMsICJsb2FkYXZnIjogWzYuMTksIDYuODEsIDcuNl0sIC"], keys: *7, script_hash: null, parts: []}}, preamble: [], session: {Sql: 11}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMTQ0LCAiY2xvY2siOiA5MywgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogMTksICJsb2FkYXZnIjogWzYuMTksIDYuODEsIDcuNl0sIC"], keys: *7, script_hash: null, parts: []}}, preamble: [], session: {Sql: 12}, stage: Held, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - *122
            events: [{Answered: 0}, {Ended: B}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 1}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Answered: 16}, {Answered: 17}, {Answered: 18}, {Answered: 4}]
            trace:
            - *73
            - *132
            - *110
            - *123
            - *124
            - *125
            - *126
            - *127
            - *128
            - *111
            - *133
            - *134
            - *135
            - *136
            - *137
            - *138
            reached: 0
            exchanges: *79
            endings: *38
            logs: {}
            state:
              clock: {start: 1798794671.901523, length: 1.6022632122039795}
              changes: *39
              calls: []
              violation: null
              keys: *40
              persistent_keys: [[0, !bytes "_kombu.binding.celery"]]
              expired_keys: []
              ports: *41
              delay_queues: []
              has_unread_keys: false
      evidence:
        study:
          holder: A
          keys: &139 [[0, !bytes 'product:1'], [0, !bytes 'unacked'], [0, !bytes 'unacked_index']]
          are_known: false
          runs:
          - trial: {plan: *42, conditions: &148 {keys: *139, expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *42
                fault: null
                steps:
                - *43
                - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798794647.504394 c4f420dc-9640-4d3f-\u2026; HSET unacked c4f420dc-9640-4d3f-\u2026 [{\"body\": \"W1siIl0s\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798794647.504394", !bytes 'c4f420dc-9640-4d3f-9f28-868328334598', !bytes 'unacked', !bytes 'c4f420dc-9640-4d3f-9f28-868328334598', !bytes "[{\"body\": \"W1siIl0sIHt9LCB7ImNhbGxiYWNrcyI6IG51bGwsICJlcnJiYWNrcyI6IG51bGwsICJjaGFpbiI6IG51bGwsICJjaG9yZCI6IG51bGx9XQ==\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"headers\": {\""], keys: *3, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMTQ0LCAiY2xvY2siOiA1OSwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogNCwgImxvYWRhdmciOiBbNy44NSwgNy4xNSwgNy43Ml0sIC"], keys: *7, script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMTQxLCAiY2xvY2siOiA1OSwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogMTQsICJsb2FkYXZnIjogWzcuODUsIDcuMTUsIDcuNzJdLC"], keys: *7, script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: *1, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *52, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: {Redis: {name: SET, text: "SET product:1 3bc595ca05c311f290d\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes "3bc595ca05c311f290d202fc00000001", [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index c4f420dc-9640-4d3f-\u2026; HDEL unacked c4f420dc-9640-4d3f-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes 'c4f420dc-9640-4d3f-9f28-868328334598', !bytes 'unacked', !bytes 'c4f420dc-9640-4d3f-9f28-868328334598'], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: *5, preamble: [BEGIN], session: {Sql: 7}, stage: Delivered, reply: *53, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: *54, preamble: [], session: {Sql: 7}, stage: Delivered, reply: *6, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 3bc595ca05c311f290d\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes "3bc595ca05c311f290d202fc00000001"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &185 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 8}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *2, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798794649.3171139 8baa2f01-6d54-4d25-\u2026; HSET unacked 8baa2f01-6d54-4d25-\u2026 [{\"body\": \"W1siIl0s\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798794649.3171139", !bytes "8baa2f01-6d54-4d25-9730-d008cbe5bed6", !bytes 'unacked', !bytes "8baa2f01-6d54-4d25-9730-d008cbe5bed6", !bytes "[{\"body\": \"W1siIl0sIHt9LCB7ImNhbGxiYWNrcyI6IG51bGwsICJlcnJiYWNrcyI6IG51bGwsICJjaGFpbiI6IG51bGwsICJjaG9yZCI6IG51bGx9XQ==\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"headers\": {\""], keys: *3, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: *1, preamble: [], session: {Sql: 5}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: {Redis: {name: SET, text: "SET product:1 3c80093c05c311f290d\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes "3c80093c05c311f290d202fc00000001", [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index 8baa2f01-6d54-4d25-\u2026; HDEL unacked 8baa2f01-6d54-4d25-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "8baa2f01-6d54-4d25-9730-d008cbe5bed6", !bytes 'unacked', !bytes "8baa2f01-6d54-4d25-9730-d008cbe5bed6"], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *97
                - *98
                - *99
                - {slot: Worker2, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 3c80093c05c311f290d\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes "3c80093c05c311f290d202fc00000001"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &189 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 8}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMTQ0LCAiY2xvY2siOiA2MiwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogNiwgImxvYWRhdmciOiBbNy44NSwgNy4xNSwgNy43Ml0sIC"], keys: *7, script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Held, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Ended: A}, {Answered: 1}, {Answered: 2}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 3}, {Answered: 12}, {Answered: 4}, {Ended: B}, {Answered: 13}, {Answered: 15}, {Answered: 16}, {Answered: 17}, {Answered: 18}, {Answered: 19}, {Answered: 20}, {Answered: 11}]
                trace:
                - *45
                - *140
                - *123
                - *124
                - *125
                - *126
                - *127
                - *128
                - [*89, 12]
                - *141
                - *142
                - *143
                - *144
                - *145
                - *146
                - *147
                reached: 0
                exchanges: *50
                endings: *38
                logs: {}
                state:
                  clock: {start: 1798794647.4276361, length: 2.8506529331207275}
                  changes: *39
                  calls: []
                  violation: null
                  keys: *40
                  persistent_keys: [[0, !bytes "_kombu.binding.celery"]]
                  expired_keys: []
                  ports: *41
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *148
                  states:
                  - &149 [[Absent, Absent, Absent], [Absent, Absent, Absent]]
                  - &150 [[Absent, Absent, Absent], [Absent, Persistent, Timestamped]]
                  - &151 [[Absent, Persistent, Timestamped], [{Expiring: 29999}, Persistent, Timestamped]]
                  - [[{Expiring: 29991}, Persistent, Timestamped], &180 [{Expiring: 29972}, Absent, Absent]]
                  - [[{Expiring: 29966}, Absent, Absent], [{Expiring: 29950}, Absent, Absent]]
                  - [[{Expiring: 29945}, Absent, Absent], [{Expiring: 29916}, Absent, Absent]]
                  - [[{Expiring: 29900}, Absent, Absent], &268 [{Expiring: 29898}, Absent, Absent]]
                  - [[{Expiring: 29889}, Absent, Absent], [Absent, Absent, Absent]]
                  - *149
                  - *150
                  - *151
                  - [[{Expiring: 29990}, Persistent, Timestamped], [{Expiring: 29985}, Absent, Absent]]
                  - [&206 [{Expiring: 29955}, Absent, Absent], [{Expiring: 29952}, Absent, Absent]]
                  - [[{Expiring: 29946}, Absent, Absent], [{Expiring: 29933}, Absent, Absent]]
                  - [[{Expiring: 29927}, Absent, Absent], [{Expiring: 29923}, Absent, Absent]]
                  - [[{Expiring: 29901}, Absent, Absent], [Absent, Absent, Absent]]
            has_references: false
          - trial: {plan: &152 {order: [A, Worker, Worker, B], pauses: [*76], swaps_workers: false}, conditions: &163 {keys: *139, expiring: [2], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *152
                fault: null
                steps:
                - *43
                - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798794650.4158964 8f5c3fbd-c7df-4885-\u2026; HSET unacked 8f5c3fbd-c7df-4885-\u2026 [{\"body\": \"W1siIl0s\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798794650.4158964", !bytes "8f5c3fbd-c7df-4885-85e1-8b06dc95bf6c", !bytes 'unacked', !bytes "8f5c3fbd-c7df-4885-85e1-8b06dc95bf6c", !bytes "[{\"body\": \"W1siIl0sIHt9LCB7ImNhbGxiYWNrcyI6IG51bGwsICJlcnJiYWNrcyI6IG51bGwsICJjaGFpbiI6IG51bGwsICJjaG9yZCI6IG51bGx9XQ==\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"headers\": {\""], keys: *3, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMTQxLCAiY2xvY2siOiA2MywgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogMTQsICJsb2FkYXZnIjogWzcuODUsIDcuMTUsIDcuNzJdLC"], keys: *7, script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - &155 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: {Redis: {name: SET, text: "SET product:1 3d5412ea05c311f290d\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes "3d5412ea05c311f290d202fc00000001", [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index 8f5c3fbd-c7df-4885-\u2026; HDEL unacked 8f5c3fbd-c7df-4885-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "8f5c3fbd-c7df-4885-85e1-8b06dc95bf6c", !bytes 'unacked', !bytes "8f5c3fbd-c7df-4885-85e1-8b06dc95bf6c"], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: *5, preamble: [BEGIN], session: {Sql: 6}, stage: Delivered, reply: *53, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 7}, stage: Delivered, reply: *52, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - *44
                - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798794651.0678926 ffb1c56c-35f5-4b77-\u2026; HSET unacked ffb1c56c-35f5-4b77-\u2026 [{\"body\": \"W1siIl0s\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798794651.0678926", !bytes 'ffb1c56c-35f5-4b77-b16a-8e2e25b54bd0', !bytes 'unacked', !bytes 'ffb1c56c-35f5-4b77-b16a-8e2e25b54bd0', !bytes "[{\"body\": \"W1siIl0sIHt9LCB7ImNhbGxiYWNrcyI6IG51bGwsICJlcnJiYWNrcyI6IG51bGwsICJjaGFpbiI6IG51bGwsICJjaG9yZCI6IG51bGx9XQ==\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"headers\": {\""], keys: *3, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - &153 {slot: Worker1, statement: &154 {Redis: {name: SET, text: "SET product:1 3d85628205c311f2985\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes "3d85628205c311f2985d02fc00000001", [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 10}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index ffb1c56c-35f5-4b77-\u2026; HDEL unacked ffb1c56c-35f5-4b77-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes 'ffb1c56c-35f5-4b77-b16a-8e2e25b54bd0', !bytes 'unacked', !bytes 'ffb1c56c-35f5-4b77-b16a-8e2e25b54bd0'], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *153
                - *153
                - *153
                - *153
                - {slot: Worker1, statement: *154, preamble: [], session: {Sql: 10}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: *54, preamble: [], session: {Sql: 6}, stage: Delivered, reply: *6, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 3d5412ea05c311f290d\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes "3d5412ea05c311f290d202fc00000001"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *155
                - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 7}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - &236 {slot: Worker1, statement: *5, preamble: [BEGIN], session: {Sql: 11}, stage: Delivered, reply: *71, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &237 {slot: Worker1, statement: *72, preamble: [], session: {Sql: 11}, stage: Delivered, reply: *6, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMTQ0LCAiY2xvY2siOiA2NSwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogNywgImxvYWRhdmciOiBbNy44NSwgNy4xNSwgNy43Ml0sIC"], keys: *7, script_hash: null, parts: []}}, preamble: [], session: {Sql: 12}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - &238 {slot: Worker1, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 11}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 3d85628205c311f2985\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes "3d85628205c311f2985d02fc00000001"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 10}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMTQxLCAiY2xvY2siOiA2NSwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogMTUsICJsb2FkYXZnIjogWzcuNDYsIDcuMDgsIDcuN10sIC"], keys: *7, script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: *1, preamble: [], session: {Sql: 4}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Ended: A}, {Answered: 2}, {Answered: 1}, {Answered: 4}, {Paused: 5}, {LockExpired: Worker2}, {Answered: 8}, {Answered: 7}, {Ended: B}, {Answered: 9}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Answered: 16}, {Polled: Worker1}, {Answered: 5}, {Answered: 6}, {Answered: 18}, {Answered: 19}, {Answered: 20}, {Answered: 17}, {Answered: 23}, {Answered: 24}, {Answered: 26}, {Answered: 27}, {Answered: 28}, {Answered: 25}, {Answered: 21}]
                trace:
                - *45
                - *140
                - [*101, 4]
                - &223 [*156, 8]
                - &241 [*157, 9]
                - &242 [*158, 11]
                - [{id: *76, position: 1, pauses_before: 1, is_uncontended: false}, 12]
                - &243 [&193 {id: &170 {actor: Worker, label: 3527178405, occurrence: 2}, position: 1, pauses_before: 1, is_uncontended: false}, 13]
                - &244 [&194 {id: &171 {actor: Worker, label: 3527178405, occurrence: 3}, position: 1, pauses_before: 1, is_uncontended: false}, 14]
                - &245 [&195 {id: &172 {actor: Worker, label: 3527178405, occurrence: 4}, position: 1, pauses_before: 1, is_uncontended: false}, 15]
                - &246 [&196 {id: &173 {actor: Worker, label: 3527178405, occurrence: 5}, position: 1, pauses_before: 1, is_uncontended: false}, 16]
                - [&211 {id: *63, position: 2, pauses_before: 1, is_uncontended: false}, 5]
                - [&197 {id: *77, position: 2, pauses_before: 1, is_uncontended: false}, 6]
                - [&198 {id: *51, position: 2, pauses_before: 1, is_uncontended: false}, 18]
                - [&199 {id: *59, position: 2, pauses_before: 1, is_uncontended: false}, 19]
                - [&200 {id: *60, position: 2, pauses_before: 1, is_uncontended: false}, 20]
                - &247 [&201 {id: &178 {actor: Worker, label: 3527178405, occurrence: 6}, position: 1, pauses_before: 1, is_uncontended: false}, 17]
                - [*159, 23]
                - [*160, 24]
                - [*161, 26]
                - [*162, 27]
                reached: 1
                exchanges: *50
                endings: *38
                logs: {}
                state:
                  clock: {start: 1798794650.3248782, length: 2.8283159732818604}
                  changes: *39
                  calls: []
                  violation: null
                  keys: *40
                  persistent_keys: [[0, !bytes "_kombu.binding.celery"]]
                  expired_keys: []
                  ports: *41
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *163
                  states:
                  - *149
                  - *150
                  - &202 [[Absent, Persistent, Timestamped], [{Expiring: 30000}, Persistent, Timestamped]]
                  - [[{Expiring: 29712}, Persistent, Absent], [{Expiring: 29707}, Persistent, Absent]]
                  - [[{Expiring: 29694}, Persistent, Absent], [{Expiring: 29692}, Persistent, Timestamped]]
                  - [[{Expiring: 29679}, Persistent, Timestamped], [{Expiring: 29677}, Persistent, Timestamped]]
                  - [[{Expiring: 29673}, Persistent, Timestamped], [{Expiring: 29671}, Persistent, Absent]]
                  - [[{Expiring: 29570}, Persistent, Absent], [{Expiring: 29569}, Persistent, Absent]]
                  - [[{Expiring: 29458}, Persistent, Absent], [{Expiring: 29455}, Persistent, Absent]]
                  - [[{Expiring: 29348}, Persistent, Absent], [{Expiring: 29345}, Persistent, Absent]]
                  - [[{Expiring: 29235}, Persistent, Absent], [{Expiring: 29231}, Persistent, Absent]]
                  - [[{Expiring: 29125}, Persistent, Absent], [{Expiring: 29123}, Absent, Absent]]
                  - [[{Expiring: 29119}, Absent, Absent], [{Expiring: 29117}, Absent, Absent]]
                  - [[{Expiring: 29112}, Absent, Absent], [{Expiring: 29102}, Absent, Absent]]
                  - [&203 [{Expiring: 29100}, Absent, Absent], [{Expiring: 29096}, Absent, Absent]]
                  - [[{Expiring: 29092}, Absent, Absent], [Absent, Absent, Absent]]
                  - [[Absent, Absent, Absent], [{Expiring: 29997}, Absent, Absent]]
                  - [&266 [{Expiring: 29961}, Absent, Absent], &218 [{Expiring: 29954}, Absent, Absent]]
                  - [&219 [{Expiring: 29949}, Absent, Absent], &181 [{Expiring: 29936}, Absent, Absent]]
                  - [&182 [{Expiring: 29929}, Absent, Absent], &267 [{Expiring: 29924}, Absent, Absent]]
                  - [&207 [{Expiring: 29913}, Absent, Absent], [Absent, Absent, Absent]]
            has_references: false
          - trial: {plan: *152, conditions: &179 {keys: *139, expiring: [1], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *152
                fault: null
                steps:
                - *43
                - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798794653.2301936 ed644036-f4ba-419b-\u2026; HSET unacked ed644036-f4ba-419b-\u2026 [{\"body\": \"W1siIl0s\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798794653.2301936", !bytes 'ed644036-f4ba-419b-bdd2-69976ffcd98e', !bytes 'unacked', !bytes 'ed644036-f4ba-419b-bdd2-69976ffcd98e', !bytes "[{\"body\": \"W1siIl0sIHt9LCB7ImNhbGxiYWNrcyI6IG51bGwsICJlcnJiYWNrcyI6IG51bGwsICJjaGFpbiI6IG51bGwsICJjaG9yZCI6IG51bGx9XQ==\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"headers\": {\""], keys: *3, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &166 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: {Redis: {name: SET, text: "SET product:1 3ed389e805c311f2985\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes "3ed389e805c311f2985d02fc00000001", [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index ed644036-f4ba-419b-\u2026; HDEL unacked ed644036-f4ba-419b-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes 'ed644036-f4ba-419b-bdd2-69976ffcd98e', !bytes 'unacked', !bytes 'ed644036-f4ba-419b-bdd2-69976ffcd98e'], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *11
                - &184 {slot: B, statement: *2, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798794653.635989 2f596bfa-f7c5-477a-\u2026; HSET unacked 2f596bfa-f7c5-477a-\u2026 [{\"body\": \"W1siIl0s\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798794653.635989", !bytes "2f596bfa-f7c5-477a-b3e9-f7ceb276daa6", !bytes 'unacked', !bytes "2f596bfa-f7c5-477a-b3e9-f7ceb276daa6", !bytes "[{\"body\": \"W1siIl0sIHt9LCB7ImNhbGxiYWNrcyI6IG51bGwsICJlcnJiYWNrcyI6IG51bGwsICJjaGFpbiI6IG51bGwsICJjaG9yZCI6IG51bGx9XQ==\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"headers\": {\""], keys: *3, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &208 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 8}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - &164 {slot: Worker2, statement: &165 {Redis: {name: SET, text: "SET product:1 3f0fff7205c311f290d\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes "3f0fff7205c311f290d202fc00000001", [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index 2f596bfa-f7c5-477a-\u2026; HDEL unacked 2f596bfa-f7c5-477a-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "2f596bfa-f7c5-477a-b3e9-f7ceb276daa6", !bytes 'unacked', !bytes "2f596bfa-f7c5-477a-b3e9-f7ceb276daa6"], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *164
                - *164
                - *164
                - *164
                - {slot: Worker2, statement: *165, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *12
                - *166
                - *13
                - {slot: Worker1, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 3ed389e805c311f2985\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes "3ed389e805c311f2985d02fc00000001"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMTQxLCAiY2xvY2siOiA2OCwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogMTYsICJsb2FkYXZnIjogWzcuNDYsIDcuMDgsIDcuN10sIC"], keys: *7, script_hash: null, parts: []}}, preamble: [], session: {Sql: 10}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - *131
                - {slot: Worker2, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMTQ0LCAiY2xvY2siOiA2OSwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAxLCAicHJvY2Vzc2VkIjogOCwgImxvYWRhdmciOiBbNy40NiwgNy4wOCwgNy43XSwgIn"], keys: *7, script_hash: null, parts: []}}, preamble: [], session: {Sql: 11}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - *167
                - *168
                - *169
                - {slot: Worker2, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 3f0fff7205c311f290d\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes "3f0fff7205c311f290d202fc00000001"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *15
                events: [{Answered: 0}, {Ended: A}, {Answered: 1}, {Answered: 3}, {Paused: 4}, {LockExpired: Worker1}, {Answered: 6}, {Ended: B}, {Answered: 7}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Polled: Worker2}, {Answered: 4}, {Answered: 5}, {Answered: 16}, {Answered: 18}, {Answered: 19}, {Answered: 20}, {Answered: 15}, {Answered: 23}, {Answered: 24}, {Answered: 25}, {Answered: 26}, {Answered: 22}, {Answered: 17}]
                trace:
                - *45
                - *21
                - *22
                - &192 [*156, 6]
                - &209 [&224 {id: *61, position: 2, pauses_before: 1, is_uncontended: false}, 7]
                - &210 [&225 {id: *62, position: 2, pauses_before: 1, is_uncontended: false}, 9]
                - [{id: *76, position: 2, pauses_before: 1, is_uncontended: false}, 10]
                - [{id: *170, position: 2, pauses_before: 1, is_uncontended: false}, 11]
                - [{id: *171, position: 2, pauses_before: 1, is_uncontended: false}, 12]
                - [{id: *172, position: 2, pauses_before: 1, is_uncontended: false}, 13]
                - [{id: *173, position: 2, pauses_before: 1, is_uncontended: false}, 14]
                - [*174, 4]
                - [{id: *77, position: 1, pauses_before: 1, is_uncontended: false}, 5]
                - [*175, 16]
                - [*176, 18]
                - [*177, 19]
                - [{id: *178, position: 2, pauses_before: 1, is_uncontended: false}, 15]
                - [&226 {id: *64, position: 2, pauses_before: 1, is_uncontended: false}, 23]
                - [&227 {id: *65, position: 2, pauses_before: 1, is_uncontended: false}, 24]
                - [&228 {id: *66, position: 2, pauses_before: 1, is_uncontended: false}, 25]
                - [&229 {id: *67, position: 2, pauses_before: 1, is_uncontended: false}, 26]
                reached: 1
                exchanges: *50
                endings: *38
                logs: {}
                state:
                  clock: {start: 1798794653.182038, length: 2.6038918495178223}
                  changes: *39
                  calls: []
                  violation: null
                  keys: *40
                  persistent_keys: [[0, !bytes "_kombu.binding.celery"]]
                  expired_keys: []
                  ports: *41
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *179
                  states:
                  - *149
                  - *150
                  - *151
                  - [[{Expiring: 29658}, Absent, Timestamped], [{Expiring: 29646}, Absent, Timestamped]]
                  - [[{Expiring: 29634}, Absent, Timestamped], [{Expiring: 29629}, Persistent, Timestamped]]
                  - [[{Expiring: 29613}, Persistent, Timestamped], [{Expiring: 29609}, Persistent, Timestamped]]
                  - [[{Expiring: 29605}, Persistent, Timestamped], [{Expiring: 29604}, Absent, Timestamped]]
                  - [[{Expiring: 29500}, Absent, Timestamped], [{Expiring: 29499}, Absent, Timestamped]]
                  - [[{Expiring: 29389}, Absent, Timestamped], [{Expiring: 29385}, Absent, Timestamped]]
                  - [[{Expiring: 29276}, Absent, Timestamped], [{Expiring: 29266}, Absent, Timestamped]]
                  - [[{Expiring: 29147}, Absent, Timestamped], [{Expiring: 29143}, Absent, Timestamped]]
                  - [[{Expiring: 29026}, Absent, Timestamped], [{Expiring: 29024}, Absent, Absent]]
                  - [[{Expiring: 29023}, Absent, Absent], [{Expiring: 29014}, Absent, Absent]]
                  - [[{Expiring: 29009}, Absent, Absent], [{Expiring: 28996}, Absent, Absent]]
                  - [[{Expiring: 28992}, Absent, Absent], [{Expiring: 28984}, Absent, Absent]]
                  - [[{Expiring: 28977}, Absent, Absent], [Absent, Absent, Absent]]
                  - &204 [[Absent, Absent, Absent], [{Expiring: 30000}, Absent, Absent]]
                  - [*180, &205 [{Expiring: 29962}, Absent, Absent]]
                  - [[{Expiring: 29957}, Absent, Absent], &232 [{Expiring: 29948}, Absent, Absent]]
                  - [[{Expiring: 29938}, Absent, Absent], *181]
                  - [*182, [Absent, Absent, Absent]]
            has_references: false
          - trial: {plan: &183 {order: [A, Worker, Worker, B], pauses: [*77], swaps_workers: false}, conditions: *148, is_replay: false}
            run:
              Ok:
                plan: *183
                fault: null
                steps:
                - *43
                - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798794655.865646 ae62a7cf-aeee-4d59-\u2026; HSET unacked ae62a7cf-aeee-4d59-\u2026 [{\"body\": \"W1siIl0s\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798794655.865646", !bytes 'ae62a7cf-aeee-4d59-842f-4d6a4967b99b', !bytes 'unacked', !bytes 'ae62a7cf-aeee-4d59-842f-4d6a4967b99b', !bytes "[{\"body\": \"W1siIl0sIHt9LCB7ImNhbGxiYWNrcyI6IG51bGwsICJlcnJiYWNrcyI6IG51bGwsICJjaGFpbiI6IG51bGwsICJjaG9yZCI6IG51bGx9XQ==\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"headers\": {\""], keys: *3, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &188 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: {Redis: {name: SET, text: "SET product:1 408e475005c311f290d\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes "408e475005c311f290d202fc00000001", [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index ae62a7cf-aeee-4d59-\u2026; HDEL unacked ae62a7cf-aeee-4d59-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes 'ae62a7cf-aeee-4d59-842f-4d6a4967b99b', !bytes 'unacked', !bytes 'ae62a7cf-aeee-4d59-842f-4d6a4967b99b'], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *81
                - *184
                - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798794656.5137568 737e4382-f4d8-4bfc-\u2026; HSET unacked 737e4382-f4d8-4bfc-\u2026 [{\"body\": \"W1siIl0s\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798794656.5137568", !bytes "737e4382-f4d8-4bfc-9dff-317dcd5c5240", !bytes 'unacked', !bytes "737e4382-f4d8-4bfc-9dff-317dcd5c5240", !bytes "[{\"body\": \"W1siIl0sIHt9LCB7ImNhbGxiYWNrcyI6IG51bGwsICJlcnJiYWNrcyI6IG51bGwsICJjaGFpbiI6IG51bGwsICJjaG9yZCI6IG51bGx9XQ==\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"headers\": {\""], keys: *3, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *185
                - &186 {slot: Worker1, statement: &187 {Redis: {name: SET, text: "SET product:1 40c43b1c05c311f2985\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes "40c43b1c05c311f2985d02fc00000001", [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index 737e4382-f4d8-4bfc-\u2026; HDEL unacked 737e4382-f4d8-4bfc-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "737e4382-f4d8-4bfc-9dff-317dcd5c5240", !bytes 'unacked', !bytes "737e4382-f4d8-4bfc-9dff-317dcd5c5240"], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMTQxLCAiY2xvY2siOiA3MSwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAxLCAicHJvY2Vzc2VkIjogMTcsICJsb2FkYXZnIjogWzcuNDYsIDcuMDgsIDcuN10sIC"], keys: *7, script_hash: null, parts: []}}, preamble: [], session: {Sql: 10}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - *186
                - *186
                - *186
                - *186
                - {slot: Worker1, statement: *187, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *82
                - *83
                - {slot: Worker2, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 408e475005c311f290d\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes "408e475005c311f290d202fc00000001"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *188
                - {slot: Worker2, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMTQ0LCAiY2xvY2siOiA3MSwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogOSwgImxvYWRhdmciOiBbNy40NiwgNy4wOCwgNy43XSwgIn"], keys: *7, script_hash: null, parts: []}}, preamble: [], session: {Sql: 11}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: *5, preamble: [BEGIN], session: {Sql: 12}, stage: Delivered, reply: *71, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: *72, preamble: [], session: {Sql: 12}, stage: Delivered, reply: *6, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 12}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 40c43b1c05c311f2985\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes "40c43b1c05c311f2985d02fc00000001"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *189
                - *85
                events: [{Answered: 0}, {Ended: A}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 6}, {Ended: B}, {Answered: 7}, {Answered: 9}, {Answered: 10}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Polled: Worker1}, {Answered: 5}, {Answered: 17}, {Answered: 18}, {Answered: 19}, {Answered: 21}, {Answered: 16}, {Answered: 22}, {Answered: 23}, {Answered: 24}, {Answered: 25}, {Answered: 11}, {Answered: 20}]
                trace:
                - *45
                - *140
                - *190
                - *191
                - *192
                - [*157, 7]
                - [*158, 9]
                - [*174, 10]
                - [*193, 12]
                - [*194, 13]
                - [*195, 14]
                - [*196, 15]
                - [*197, 5]
                - [*198, 17]
                - [*199, 18]
                - [*200, 19]
                - [*201, 16]
                - [*159, 22]
                - [*160, 23]
                - [*161, 24]
                - [*162, 25]
                reached: 1
                exchanges: *50
                endings: *38
                logs: {}
                state:
                  clock: {start: 1798794655.808571, length: 2.8083837032318115}
                  changes: *39
                  calls: []
                  violation: null
                  keys: *40
                  persistent_keys: [[0, !bytes "_kombu.binding.celery"]]
                  expired_keys: []
                  ports: *41
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *148
                  states:
                  - *149
                  - *150
                  - *202
                  - [&272 [{Expiring: 29992}, Persistent, Timestamped], &217 [{Expiring: 29968}, Absent, Absent]]
                  - [[{Expiring: 29672}, Absent, Absent], &249 [{Expiring: 29670}, Absent, Absent]]
                  - [&250 [{Expiring: 29661}, Absent, Absent], [{Expiring: 29660}, Persistent, Timestamped]]
                  - [[{Expiring: 29651}, Persistent, Timestamped], [{Expiring: 29649}, Persistent, Timestamped]]
                  - [&251 [{Expiring: 29647}, Persistent, Timestamped], [{Expiring: 29645}, Absent, Absent]]
                  - [[{Expiring: 29536}, Absent, Absent], [{Expiring: 29531}, Absent, Absent]]
                  - [[{Expiring: 29423}, Absent, Absent], &252 [{Expiring: 29419}, Absent, Absent]]
                  - [[{Expiring: 29313}, Absent, Absent], &253 [{Expiring: 29312}, Absent, Absent]]
                  - [&254 [{Expiring: 29208}, Absent, Absent], [{Expiring: 29207}, Absent, Absent]]
                  - [*203, [{Expiring: 29094}, Absent, Absent]]
                  - [[{Expiring: 29089}, Absent, Absent], [{Expiring: 29079}, Absent, Absent]]
                  - [[{Expiring: 29069}, Absent, Absent], [{Expiring: 29063}, Absent, Absent]]
                  - [[{Expiring: 29052}, Absent, Absent], [Absent, Absent, Absent]]
                  - *204
                  - [[{Expiring: 29969}, Absent, Absent], *205]
                  - [*206, [{Expiring: 29921}, Absent, Absent]]
                  - [[{Expiring: 29917}, Absent, Absent], *207]
                  - [[{Expiring: 29906}, Absent, Absent], [Absent, Absent, Absent]]
            has_references: false
          - trial: {plan: *183, conditions: &215 {keys: *139, expiring: [0], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *183
                fault: null
                steps:
                - *43
                - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798794658.679873 e8d01448-1d4c-4a3a-\u2026; HSET unacked e8d01448-1d4c-4a3a-\u2026 [{\"body\": \"W1siIl0s\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798794658.679873", !bytes 'e8d01448-1d4c-4a3a-adbb-d8d83ed14aa1', !bytes 'unacked', !bytes 'e8d01448-1d4c-4a3a-adbb-d8d83ed14aa1', !bytes "[{\"body\": \"W1siIl0sIHt9LCB7ImNhbGxiYWNrcyI6IG51bGwsICJlcnJiYWNrcyI6IG51bGwsICJjaGFpbiI6IG51bGwsICJjaG9yZCI6IG51bGx9XQ==\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"headers\": {\""], keys: *3, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *166
                - {slot: Worker1, statement: {Redis: {name: SET, text: "SET product:1 4211ed7a05c311f2985\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes "4211ed7a05c311f2985d02fc00000001", [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index e8d01448-1d4c-4a3a-\u2026; HDEL unacked e8d01448-1d4c-4a3a-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes 'e8d01448-1d4c-4a3a-adbb-d8d83ed14aa1', !bytes 'unacked', !bytes 'e8d01448-1d4c-4a3a-adbb-d8d83ed14aa1'], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: *5, preamble: [BEGIN], session: {Sql: 5}, stage: Delivered, reply: *71, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *184
                - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798794659.0794246 8857d5a6-7b08-4d5d-\u2026; HSET unacked 8857d5a6-7b08-4d5d-\u2026 [{\"body\": \"W1siIl0s\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798794659.0794246", !bytes "8857d5a6-7b08-4d5d-8a85-f1513ac3ccab", !bytes 'unacked', !bytes "8857d5a6-7b08-4d5d-8a85-f1513ac3ccab", !bytes "[{\"body\": \"W1siIl0sIHt9LCB7ImNhbGxiYWNrcyI6IG51bGwsICJlcnJiYWNrcyI6IG51bGwsICJjaGFpbiI6IG51bGwsICJjaG9yZCI6IG51bGx9XQ==\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"headers\": {\""], keys: *3, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *208
                - {slot: Worker2, statement: {Redis: {name: SET, text: "SET product:1 424e585a05c311f290d\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes "424e585a05c311f290d202fc00000001", [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index 8857d5a6-7b08-4d5d-\u2026; HDEL unacked 8857d5a6-7b08-4d5d-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "8857d5a6-7b08-4d5d-8a85-f1513ac3ccab", !bytes 'unacked', !bytes "8857d5a6-7b08-4d5d-8a85-f1513ac3ccab"], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &221 {slot: Worker2, statement: *5, preamble: [BEGIN], session: {Sql: 10}, stage: Delivered, reply: *53, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &222 {slot: Worker2, statement: *54, preamble: [], session: {Sql: 10}, stage: Delivered, reply: *6, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *99
                - {slot: Worker2, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 424e585a05c311f290d\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes "424e585a05c311f290d202fc00000001"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMTQ0LCAiY2xvY2siOiA3NCwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogMTAsICJsb2FkYXZnIjogWzcuMSwgNy4wMSwgNy42N10sIC"], keys: *7, script_hash: null, parts: []}}, preamble: [], session: {Sql: 11}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - *15
                - {slot: Worker1, statement: *72, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *6, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *13
                - {slot: Worker1, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 4211ed7a05c311f2985\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes "4211ed7a05c311f2985d02fc00000001"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMTQxLCAiY2xvY2siOiA3NSwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogMTgsICJsb2FkYXZnIjogWzcuMSwgNy4wMSwgNy42N10sIC"], keys: *7, script_hash: null, parts: []}}, preamble: [], session: {Sql: 12}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - *131
                events: [{Answered: 0}, {Ended: A}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {LockExpired: Worker1}, {Answered: 6}, {Ended: B}, {Answered: 7}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Answered: 5}, {Answered: 17}, {Answered: 18}, {Answered: 19}, {Answered: 20}, {Answered: 8}]
                trace:
                - *45
                - *21
                - *22
                - *23
                - *192
                - *209
                - *210
                - [*211, 10]
                - [*197, 11]
                - [*198, 12]
                - [*199, 13]
                - [*200, 14]
                - [*159, 5]
                - *212
                - *213
                - *214
                reached: 1
                exchanges: *50
                endings: *38
                logs:
                  Worker1: "[2027-01-01 09:10:59,756: ERROR/ForkPoolWorker-2] Task sell[d2e4a17e-35ae-4b88-b09b-6f987a89ea9e] raised unexpected: server:LockNotOwnedError\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/celery/app/trace.py\", line 453, in trace_task\n    R = retval = fun(*args, **kwargs)\n                 ^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/celery/app/trace.py\", line 736, in __protected_call__\n    return self.run(*args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/locks/celery_shop.py\", line 19, in sell\n    with store.lock(\"product:1\", timeout=30), psycopg.connect(os.environ[\"DATABASE_URL\"]) as db:\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 182, in __exit__\n    self.release()\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 276, in release\n    self.do_release(expected_token)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 282, in do_release\n    raise LockNotOwnedError(\nredis.exceptions.LockNotOwnedError: Cannot release a lock that's no longer owned\n"
                state:
                  clock: {start: 1798794658.6397023, length: 1.9311866760253906}
                  changes: *39
                  calls: []
                  violation: null
                  keys: *40
                  persistent_keys: [[0, !bytes "_kombu.binding.celery"]]
                  expired_keys: []
                  ports: *41
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *215
                  states:
                  - *149
                  - *150
                  - *151
                  - [[{Expiring: 29987}, Persistent, Timestamped], &216 [{Expiring: 29973}, Absent, Absent]]
                  - *149
                  - *150
                  - *151
                  - [&231 [{Expiring: 29995}, Persistent, Timestamped], [{Expiring: 29987}, Absent, Absent]]
                  - [*216, &248 [{Expiring: 29970}, Absent, Absent]]
                  - [*217, &233 [{Expiring: 29960}, Absent, Absent]]
                  - [&255 [{Expiring: 29958}, Absent, Absent], *218]
                  - [*219, [Absent, Absent, Absent]]
                  - *149
                  - *149
                  - *149
                  - *149
            has_references: false
          - trial: {plan: &220 {order: [A, Worker, Worker, B], pauses: [*59], swaps_workers: false}, conditions: *215, is_replay: false}
            run:
              Ok:
                plan: *220
                fault: null
                steps:
                - *43
                - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798794660.616189 bd02a616-dea6-4fd9-\u2026; HSET unacked bd02a616-dea6-4fd9-\u2026 [{\"body\": \"W1siIl0s\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798794660.616189", !bytes 'bd02a616-dea6-4fd9-861e-254087ad5bc1', !bytes 'unacked', !bytes 'bd02a616-dea6-4fd9-861e-254087ad5bc1', !bytes "[{\"body\": \"W1siIl0sIHt9LCB7ImNhbGxiYWNrcyI6IG51bGwsICJlcnJiYWNrcyI6IG51bGwsICJjaGFpbiI6IG51bGwsICJjaG9yZCI6IG51bGx9XQ==\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"headers\": {\""], keys: *3, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *166
                - {slot: Worker1, statement: {Redis: {name: SET, text: "SET product:1 43372d6e05c311f2985\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes "43372d6e05c311f2985d02fc00000001", [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index bd02a616-dea6-4fd9-\u2026; HDEL unacked bd02a616-dea6-4fd9-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes 'bd02a616-dea6-4fd9-861e-254087ad5bc1', !bytes 'unacked', !bytes 'bd02a616-dea6-4fd9-861e-254087ad5bc1'], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *11
                - *12
                - *13
                - *184
                - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798794661.0090678 6f8b1617-8eef-4bab-\u2026; HSET unacked 6f8b1617-8eef-4bab-\u2026 [{\"body\": \"W1siIl0s\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798794661.0090678", !bytes "6f8b1617-8eef-4bab-a02f-889bc9d79a27", !bytes 'unacked', !bytes "6f8b1617-8eef-4bab-a02f-889bc9d79a27", !bytes "[{\"body\": \"W1siIl0sIHt9LCB7ImNhbGxiYWNrcyI6IG51bGwsICJlcnJiYWNrcyI6IG51bGwsICJjaGFpbiI6IG51bGwsICJjaG9yZCI6IG51bGx9XQ==\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"headers\": {\""], keys: *3, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *131
                - {slot: Worker2, statement: {Redis: {name: SET, text: "SET product:1 4374ca6605c311f290d\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes "4374ca6605c311f290d202fc00000001", [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index 6f8b1617-8eef-4bab-\u2026; HDEL unacked 6f8b1617-8eef-4bab-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "6f8b1617-8eef-4bab-a02f-889bc9d79a27", !bytes 'unacked', !bytes "6f8b1617-8eef-4bab-a02f-889bc9d79a27"], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *221
                - *222
                - {slot: Worker1, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 43372d6e05c311f2985\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes "43372d6e05c311f2985d02fc00000001"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMTQ0LCAiY2xvY2siOiA3NywgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAxLCAicHJvY2Vzc2VkIjogMTEsICJsb2FkYXZnIjogWzcuMSwgNy4wMSwgNy42N10sIC"], keys: *7, script_hash: null, parts: []}}, preamble: [], session: {Sql: 11}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - *99
                - {slot: Worker2, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 4374ca6605c311f290d\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes "4374ca6605c311f290d202fc00000001"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMTQxLCAiY2xvY2siOiA3OCwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogMTksICJsb2FkYXZnIjogWzcuMSwgNy4wMSwgNy42N10sIC"], keys: *7, script_hash: null, parts: []}}, preamble: [], session: {Sql: 12}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - *15
                events: [{Answered: 0}, {Ended: A}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Paused: 7}, {LockExpired: Worker1}, {Answered: 8}, {Ended: B}, {Answered: 9}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Waited: 14}, {Answered: 7}, {Answered: 14}, {Answered: 15}, {Answered: 17}, {Answered: 18}, {Answered: 16}, {Answered: 19}, {Answered: 2}]
                trace:
                - *45
                - *21
                - *22
                - *23
                - *24
                - *25
                - *223
                - &258 [*224, 9]
                - &259 [*225, 11]
                - &260 [*211, 12]
                - &261 [*226, 13]
                - &262 [*227, 14]
                - &263 [*176, 7]
                - &264 [*177, 15]
                - [*228, 17]
                - [*229, 18]
                reached: 1
                exchanges: *50
                endings: *38
                logs:
                  Worker1: "[2027-01-01 09:11:01,164: ERROR/ForkPoolWorker-2] Task sell[109376ad-d188-480f-a204-226ff7be6c5d] raised unexpected: server:LockNotOwnedError\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/celery/app/trace.py\", line 453, in trace_task\n    R = retval = fun(*args, **kwargs)\n                 ^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/celery/app/trace.py\", line 736, in __protected_call__\n    return self.run(*args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/locks/celery_shop.py\", line 19, in sell\n    with store.lock(\"product:1\", timeout=30), psycopg.connect(os.environ[\"DATABASE_URL\"]) as db:\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 182, in __exit__\n    self.release()\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 276, in release\n    self.do_release(expected_token)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 282, in do_release\n    raise LockNotOwnedError(\nredis.exceptions.LockNotOwnedError: Cannot release a lock that's no longer owned\n"
                state:
                  clock: {start: 1798794660.5856173, length: 1.972057580947876}
                  changes: &265
                  - table: *9
                    row: ["2", "4", "0", null, null]
                    count: 1
                  - *230
                  calls: []
                  violation: null
                  keys: *40
                  persistent_keys: [[0, !bytes "_kombu.binding.celery"]]
                  expired_keys: []
                  ports: *41
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *215
                  states:
                  - *149
                  - *150
                  - *202
                  - [*231, [{Expiring: 29992}, Absent, Absent]]
                  - [*217, [{Expiring: 29964}, Absent, Absent]]
                  - [*232, &256 [{Expiring: 29942}, Absent, Absent]]
                  - *149
                  - *150
                  - *202
                  - [[{Expiring: 29996}, Persistent, Timestamped], [{Expiring: 29990}, Absent, Absent]]
                  - [*216, *233]
                  - [[{Expiring: 29956}, Absent, Absent], [{Expiring: 29947}, Absent, Absent]]
                  - [*182, [{Expiring: 29920}, Absent, Absent]]
                  - [&257 [{Expiring: 29903}, Absent, Absent], [{Expiring: 29897}, Absent, Absent]]
                  - [[{Expiring: 29332}, Absent, Absent], [{Expiring: 29329}, Absent, Absent]]
                  - [[{Expiring: 29324}, Absent, Absent], [Absent, Absent, Absent]]
            has_references: true
          - trial: {plan: *220, conditions: *148, is_replay: false}
            run:
              Ok:
                plan: *220
                fault: null
                steps:
                - *43
                - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798794673.5736792 2ca5a2e5-d972-430e-\u2026; HSET unacked 2ca5a2e5-d972-430e-\u2026 [{\"body\": \"W1siIl0s\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798794673.5736792", !bytes "2ca5a2e5-d972-430e-8123-f834686a174b", !bytes 'unacked', !bytes "2ca5a2e5-d972-430e-8123-f834686a174b", !bytes "[{\"body\": \"W1siIl0sIHt9LCB7ImNhbGxiYWNrcyI6IG51bGwsICJlcnJiYWNrcyI6IG51bGwsICJjaGFpbiI6IG51bGwsICJjaG9yZCI6IG51bGx9XQ==\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"headers\": {\""], keys: *3, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *188
                - {slot: Worker2, statement: {Redis: {name: SET, text: "SET product:1 4b19522805c311f290d\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes "4b19522805c311f290d202fc00000001", [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index 2ca5a2e5-d972-430e-\u2026; HDEL unacked 2ca5a2e5-d972-430e-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "2ca5a2e5-d972-430e-8123-f834686a174b", !bytes 'unacked', !bytes "2ca5a2e5-d972-430e-8123-f834686a174b"], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *81
                - *82
                - *83
                - *184
                - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798794674.203463 c808038b-afc0-4075-\u2026; HSET unacked c808038b-afc0-4075-\u2026 [{\"body\": \"W1siIl0s\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798794674.203463", !bytes 'c808038b-afc0-4075-996f-a497953d463b', !bytes 'unacked', !bytes 'c808038b-afc0-4075-996f-a497953d463b', !bytes "[{\"body\": \"W1siIl0sIHt9LCB7ImNhbGxiYWNrcyI6IG51bGwsICJlcnJiYWNrcyI6IG51bGwsICJjaGFpbiI6IG51bGwsICJjaG9yZCI6IG51bGx9XQ==\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"headers\": {\""], keys: *3, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *185
                - &234 {slot: Worker1, statement: &235 {Redis: {name: SET, text: "SET product:1 4b51c4aa05c311f2985\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes "4b51c4aa05c311f2985d02fc00000001", [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index c808038b-afc0-4075-\u2026; HDEL unacked c808038b-afc0-4075-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes 'c808038b-afc0-4075-996f-a497953d463b', !bytes 'unacked', !bytes 'c808038b-afc0-4075-996f-a497953d463b'], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *234
                - *234
                - *234
                - *234
                - {slot: Worker1, statement: *235, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 4b19522805c311f290d\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes "4b19522805c311f290d202fc00000001"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *188
                - {slot: Worker1, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMTQxLCAiY2xvY2siOiA5NSwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAxLCAicHJvY2Vzc2VkIjogMjQsICJsb2FkYXZnIjogWzYuMTksIDYuODEsIDcuNl0sIC"], keys: *7, script_hash: null, parts: []}}, preamble: [], session: {Sql: 10}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - *236
                - *237
                - *238
                - {slot: Worker1, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 4b51c4aa05c311f2985\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes "4b51c4aa05c311f2985d02fc00000001"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMTQ0LCAiY2xvY2siOiA5NSwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogMjAsICJsb2FkYXZnIjogWzYuMTksIDYuODEsIDcuNl0sIC"], keys: *7, script_hash: null, parts: []}}, preamble: [], session: {Sql: 12}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - *189
                - *85
                events: [{Answered: 0}, {Ended: A}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Paused: 7}, {Answered: 8}, {Ended: B}, {Answered: 9}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Answered: 16}, {Polled: Worker1}, {Answered: 7}, {Answered: 18}, {Answered: 17}, {Answered: 21}, {Answered: 22}, {Answered: 23}, {Answered: 24}, {Answered: 20}, {Answered: 25}, {Answered: 19}]
                trace:
                - *45
                - *140
                - *190
                - *191
                - *239
                - *240
                - *223
                - *241
                - *242
                - [*174, 12]
                - *243
                - *244
                - *245
                - *246
                - [*199, 7]
                - [*200, 18]
                - *247
                - [*159, 21]
                - [*160, 22]
                - [*161, 23]
                - [*162, 24]
                reached: 1
                exchanges: *50
                endings: *38
                logs: {}
                state:
                  clock: {start: 1798794673.544735, length: 2.7869229316711426}
                  changes: *39
                  calls: []
                  violation: null
                  keys: *40
                  persistent_keys: [[0, !bytes "_kombu.binding.celery"]]
                  expired_keys: []
                  ports: *41
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *148
                  states:
                  - *149
                  - *150
                  - *202
                  - [*231, [{Expiring: 29993}, Absent, Absent]]
                  - [[{Expiring: 29977}, Absent, Absent], [{Expiring: 29974}, Absent, Absent]]
                  - [*248, [{Expiring: 29959}, Absent, Absent]]
                  - [*249, *250]
                  - [[{Expiring: 29650}, Absent, Absent], *251]
                  - [[{Expiring: 29636}, Persistent, Timestamped], [{Expiring: 29632}, Persistent, Timestamped]]
                  - [[{Expiring: 29628}, Persistent, Timestamped], [{Expiring: 29625}, Absent, Absent]]
                  - [[{Expiring: 29526}, Absent, Absent], [{Expiring: 29525}, Absent, Absent]]
                  - [[{Expiring: 29421}, Absent, Absent], *252]
                  - [[{Expiring: 29314}, Absent, Absent], *253]
                  - [*254, [{Expiring: 29206}, Absent, Absent]]
                  - [[{Expiring: 29103}, Absent, Absent], [{Expiring: 29101}, Absent, Absent]]
                  - [[{Expiring: 29095}, Absent, Absent], [Absent, Absent, Absent]]
                  - *204
                  - [*217, *255]
                  - [*256, [{Expiring: 29931}, Absent, Absent]]
                  - [[{Expiring: 29926}, Absent, Absent], [{Expiring: 29911}, Absent, Absent]]
                  - [*257, [Absent, Absent, Absent]]
            has_references: false
          - trial: {plan: *220, conditions: *215, is_replay: true}
            run:
              Ok:
                plan: *220
                fault: null
                steps:
                - *43
                - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798794676.3999012 4406db10-a8fd-4f8b-\u2026; HSET unacked 4406db10-a8fd-4f8b-\u2026 [{\"body\": \"W1siIl0s\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798794676.3999012", !bytes "4406db10-a8fd-4f8b-9c23-9e8d75e68436", !bytes 'unacked', !bytes "4406db10-a8fd-4f8b-9c23-9e8d75e68436", !bytes "[{\"body\": \"W1siIl0sIHt9LCB7ImNhbGxiYWNrcyI6IG51bGwsICJlcnJiYWNrcyI6IG51bGwsICJjaGFpbiI6IG51bGwsICJjaG9yZCI6IG51bGx9XQ==\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"headers\": {\""], keys: *3, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *166
                - {slot: Worker1, statement: {Redis: {name: SET, text: "SET product:1 4ca3454005c311f2985\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes "4ca3454005c311f2985d02fc00000001", [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index 4406db10-a8fd-4f8b-\u2026; HDEL unacked 4406db10-a8fd-4f8b-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "4406db10-a8fd-4f8b-9c23-9e8d75e68436", !bytes 'unacked', !bytes "4406db10-a8fd-4f8b-9c23-9e8d75e68436"], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *11
                - *12
                - *13
                - *184
                - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798794676.8001392 033a1d73-4e2b-4d10-\u2026; HSET unacked 033a1d73-4e2b-4d10-\u2026 [{\"body\": \"W1siIl0s\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798794676.8001392", !bytes "033a1d73-4e2b-4d10-abf2-ac48827e8ac7", !bytes 'unacked', !bytes "033a1d73-4e2b-4d10-abf2-ac48827e8ac7", !bytes "[{\"body\": \"W1siIl0sIHt9LCB7ImNhbGxiYWNrcyI6IG51bGwsICJlcnJiYWNrcyI6IG51bGwsICJjaGFpbiI6IG51bGwsICJjaG9yZCI6IG51bGx9XQ==\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"headers\": {\""], keys: *3, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *131
                - {slot: Worker2, statement: {Redis: {name: SET, text: "SET product:1 4cddf2c605c311f290d\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes "4cddf2c605c311f290d202fc00000001", [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index 033a1d73-4e2b-4d10-\u2026; HDEL unacked 033a1d73-4e2b-4d10-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "033a1d73-4e2b-4d10-abf2-ac48827e8ac7", !bytes 'unacked', !bytes "033a1d73-4e2b-4d10-abf2-ac48827e8ac7"], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *221
                - *222
                - {slot: Worker1, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 4ca3454005c311f2985\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes "4ca3454005c311f2985d02fc00000001"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *99
                - {slot: Worker2, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 4cddf2c605c311f290d\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes "4cddf2c605c311f290d202fc00000001"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMTQxLCAiY2xvY2siOiA5OCwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogMjUsICJsb2FkYXZnIjogWzYuMDEsIDYuNzcsIDcuNThdLC"], keys: *7, script_hash: null, parts: []}}, preamble: [], session: {Sql: 11}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMTQ0LCAiY2xvY2siOiA5OCwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogMjEsICJsb2FkYXZnIjogWzYuMDEsIDYuNzcsIDcuNThdLC"], keys: *7, script_hash: null, parts: []}}, preamble: [], session: {Sql: 12}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - *15
                events: [{Answered: 0}, {Ended: A}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Paused: 7}, {LockExpired: Worker1}, {Answered: 8}, {Ended: B}, {Answered: 9}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Waited: 14}, {Answered: 7}, {Answered: 14}, {Answered: 15}, {Answered: 16}, {Answered: 17}, {Answered: 19}, {Answered: 18}, {Answered: 2}]
                trace:
                - *45
                - *21
                - *22
                - *23
                - *24
                - *25
                - *223
                - *258
                - *259
                - *260
                - *261
                - *262
                - *263
                - *264
                - [*228, 16]
                - [*229, 17]
                reached: 1
                exchanges: *50
                endings: *38
                logs:
                  Worker1: "[2027-01-01 09:11:16,948: ERROR/ForkPoolWorker-2] Task sell[bfab290f-0259-4553-8656-a89b60c1dfce] raised unexpected: server:LockNotOwnedError\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/celery/app/trace.py\", line 453, in trace_task\n    R = retval = fun(*args, **kwargs)\n                 ^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/celery/app/trace.py\", line 736, in __protected_call__\n    return self.run(*args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/locks/celery_shop.py\", line 19, in sell\n    with store.lock(\"product:1\", timeout=30), psycopg.connect(os.environ[\"DATABASE_URL\"]) as db:\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 182, in __exit__\n    self.release()\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 276, in release\n    self.do_release(expected_token)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 282, in do_release\n    raise LockNotOwnedError(\nredis.exceptions.LockNotOwnedError: Cannot release a lock that's no longer owned\n"
                state:
                  clock: {start: 1798794676.3610747, length: 2.0255086421966553}
                  changes: *265
                  calls: []
                  violation: null
                  keys: *40
                  persistent_keys: [[0, !bytes "_kombu.binding.celery"]]
                  expired_keys: []
                  ports: *41
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *215
                  states:
                  - *149
                  - *150
                  - *202
                  - [*231, [{Expiring: 29984}, Absent, Absent]]
                  - [*180, [{Expiring: 29967}, Absent, Absent]]
                  - [[{Expiring: 29965}, Absent, Absent], *255]
                  - *149
                  - *150
                  - *202
                  - [&273 [{Expiring: 29997}, Persistent, Timestamped], [{Expiring: 29995}, Absent, Absent]]
                  - [*180, *217]
                  - [*266, [{Expiring: 29951}, Absent, Absent]]
                  - [*267, [{Expiring: 29918}, Absent, Absent]]
                  - [[{Expiring: 29905}, Absent, Absent], *268]
                  - [[{Expiring: 29350}, Absent, Absent], [{Expiring: 29348}, Absent, Absent]]
                  - [[{Expiring: 29342}, Absent, Absent], [Absent, Absent, Absent]]
            has_references: true
          - trial:
              plan: &269 {order: [A, Worker, Worker, B], pauses: [*60, *64], swaps_workers: false}
              conditions: *215
              is_replay: false
            run:
              Ok:
                plan: *269
                fault: null
                steps:
                - *43
                - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798794678.6918526 974c9908-47ce-4fc8-\u2026; HSET unacked 974c9908-47ce-4fc8-\u2026 [{\"body\": \"W1siIl0s\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798794678.6918526", !bytes "974c9908-47ce-4fc8-a82f-d077647b5fc8", !bytes 'unacked', !bytes "974c9908-47ce-4fc8-a82f-d077647b5fc8", !bytes "[{\"body\": \"W1siIl0sIHt9LCB7ImNhbGxiYWNrcyI6IG51bGwsICJlcnJiYWNrcyI6IG51bGwsICJjaGFpbiI6IG51bGwsICJjaG9yZCI6IG51bGx9XQ==\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"headers\": {\""], keys: *3, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *188
                - {slot: Worker2, statement: {Redis: {name: SET, text: "SET product:1 4e29be5805c311f290d\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes "4e29be5805c311f290d202fc00000001", [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index 974c9908-47ce-4fc8-\u2026; HDEL unacked 974c9908-47ce-4fc8-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "974c9908-47ce-4fc8-a82f-d077647b5fc8", !bytes 'unacked', !bytes "974c9908-47ce-4fc8-a82f-d077647b5fc8"], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *81
                - *82
                - *83
                - {slot: Worker2, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 4e29be5805c311f290d\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes "4e29be5805c311f290d202fc00000001"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 6}, stage: Delivered, reply: *52, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - *270
                - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798794679.6555598 a86d4d5a-b309-4189-\u2026; HSET unacked a86d4d5a-b309-4189-\u2026 [{\"body\": \"W1siIl0s\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798794679.6555598", !bytes 'a86d4d5a-b309-4189-a5c0-e6e42d68fca9', !bytes 'unacked', !bytes 'a86d4d5a-b309-4189-a5c0-e6e42d68fca9', !bytes "[{\"body\": \"W1siIl0sIHt9LCB7ImNhbGxiYWNrcyI6IG51bGwsICJlcnJiYWNrcyI6IG51bGwsICJjaGFpbiI6IG51bGwsICJjaG9yZCI6IG51bGx9XQ==\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"headers\": {\""], keys: *3, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 8}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *84
                - {slot: Worker1, statement: {Redis: {name: SET, text: "SET product:1 4e91ec3005c311f2985\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes "4e91ec3005c311f2985d02fc00000001", [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index a86d4d5a-b309-4189-\u2026; HDEL unacked a86d4d5a-b309-4189-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes 'a86d4d5a-b309-4189-a5c0-e6e42d68fca9', !bytes 'unacked', !bytes 'a86d4d5a-b309-4189-a5c0-e6e42d68fca9'], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 8}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: *5, preamble: [BEGIN], session: {Sql: 10}, stage: Delivered, reply: *71, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMTQ0LCAiY2xvY2siOiAxMDEsICJmcmVxIjogMi4wLCAiYWN0aXZlIjogMCwgInByb2Nlc3NlZCI6IDIyLCAibG9hZGF2ZyI6IFs2LjAxLCA2Ljc3LCA3LjU4XS"], keys: *7, script_hash: null, parts: []}}, preamble: [], session: {Sql: 11}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMTQxLCAiY2xvY2siOiAxMDEsICJmcmVxIjogMi4wLCAiYWN0aXZlIjogMSwgInByb2Nlc3NlZCI6IDI2LCAibG9hZGF2ZyI6IFs2LjAxLCA2Ljc3LCA3LjU4XS"], keys: *7, script_hash: null, parts: []}}, preamble: [], session: {Sql: 12}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - *188
                - {slot: Worker1, statement: *72, preamble: [], session: {Sql: 10}, stage: Delivered, reply: *6, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 10}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 4e91ec3005c311f2985\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes "4e91ec3005c311f2985d02fc00000001"], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *86
                - *85
                events: [{Answered: 0}, {Ended: A}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Paused: 8}, {LockExpired: Worker2}, {Answered: 10}, {Answered: 9}, {Ended: B}, {Answered: 11}, {Answered: 13}, {Answered: 14}, {Paused: 15}, {Answered: 8}, {Answered: 16}, {Answered: 15}, {Answered: 19}, {Answered: 20}, {Answered: 21}, {Answered: 17}, {Answered: 18}]
                trace:
                - *45
                - *140
                - *190
                - *191
                - *239
                - *240
                - *271
                - [*156, 10]
                - [*157, 11]
                - [*158, 13]
                - [*174, 14]
                - [{id: *60, position: 2, pauses_before: 2, is_uncontended: false}, 8]
                - [{id: *64, position: 1, pauses_before: 2, is_uncontended: false}, 15]
                - [{id: *65, position: 1, pauses_before: 2, is_uncontended: false}, 19]
                - [{id: *66, position: 1, pauses_before: 2, is_uncontended: false}, 20]
                - [{id: *67, position: 1, pauses_before: 2, is_uncontended: false}, 21]
                reached: 2
                exchanges: *50
                endings: *38
                logs:
                  Worker2: "[2027-01-01 09:11:19,846: ERROR/ForkPoolWorker-2] Task sell[8c9b020f-3c06-48d3-9d3e-ff4127d8c34e] raised unexpected: server:LockNotOwnedError\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/celery/app/trace.py\", line 453, in trace_task\n    R = retval = fun(*args, **kwargs)\n                 ^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/celery/app/trace.py\", line 736, in __protected_call__\n    return self.run(*args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/check-app/locks/celery_shop.py\", line 19, in sell\n    with store.lock(\"product:1\", timeout=30), psycopg.connect(os.environ[\"DATABASE_URL\"]) as db:\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 182, in __exit__\n    self.release()\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 276, in release\n    self.do_release(expected_token)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 282, in do_release\n    raise LockNotOwnedError(\nredis.exceptions.LockNotOwnedError: Cannot release a lock that's no longer owned\n"
                state:
                  clock: {start: 1798794678.6148798, length: 2.892336130142212}
                  changes: *39
                  calls: []
                  violation: null
                  keys: *40
                  persistent_keys: [[0, !bytes "_kombu.binding.celery"]]
                  expired_keys: []
                  ports: *41
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *215
                  states:
                  - *149
                  - *150
                  - *202
                  - [*272, [{Expiring: 29988}, Absent, Absent]]
                  - [[{Expiring: 29882}, Absent, Absent], [{Expiring: 29868}, Absent, Absent]]
                  - [[{Expiring: 29854}, Absent, Absent], [{Expiring: 29826}, Absent, Absent]]
                  - [[{Expiring: 29815}, Absent, Absent], [{Expiring: 29794}, Absent, Absent]]
                  - *149
                  - *150
                  - [[Absent, Persistent, Timestamped], *273]
                  - [[{Expiring: 29989}, Persistent, Timestamped], [{Expiring: 29976}, Absent, Absent]]
                  - [[{Expiring: 29922}, Absent, Absent], [{Expiring: 29885}, Absent, Absent]]
                  - [[{Expiring: 29273}, Absent, Absent], [{Expiring: 29247}, Absent, Absent]]
                  - [[{Expiring: 29225}, Absent, Absent], [{Expiring: 29209}, Absent, Absent]]
                  - [[{Expiring: 29145}, Absent, Absent], [{Expiring: 29064}, Absent, Absent]]
                  - [[{Expiring: 29038}, Absent, Absent], [Absent, Absent, Absent]]
            has_references: false
        sources:
          "0": {was_tried: true, traces: [[*75, [{file: celery_shop.py, line: 19, function: sell, is_package: false}]]], naming_table: []}
          "5": {was_tried: true, traces: [[*51, [&274 {file: celery_shop.py, line: 21, function: sell, is_package: false}]]], naming_table: [[586979730, *274]]}
        failure: null
  unchecked: []
  independent: []
  aborted: null
