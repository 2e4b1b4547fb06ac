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
      serial: &74
      - plan: &37 {order: [A, Worker, Worker, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &38 {slot: A, statement: &1 {Redis: {name: LPUSH, text: "LPUSH celery {\"body\": \"W1siIEZPU\u2026", arguments: [!bytes 'celery', !bytes "{\"body\": \"W1siIEZPUiBVUERBVEUiXSwge30sIHsiY2FsbGJhY2tzIjogbnVsbCwgImVycmJhY2tzIjogbnVsbCwgImNoYWluIjogbnVsbCwgImNob3JkIjogbnVsbH1d\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"h"], keys: [[LPUSH, !bytes 'celery']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798831857.7489288 622bd360-7c84-4e2e-\u2026; HSET unacked 622bd360-7c84-4e2e-\u2026 [{\"body\": \"W1siIEZP\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798831857.7489288", !bytes "622bd360-7c84-4e2e-a770-4d01fc40dcb7", !bytes 'unacked', !bytes "622bd360-7c84-4e2e-a770-4d01fc40dcb7", !bytes "[{\"body\": \"W1siIEZPUiBVUERBVEUiXSwge30sIHsiY2FsbGJhY2tzIjogbnVsbCwgImVycmJhY2tzIjogbnVsbCwgImNoYWluIjogbnVsbCwgImNob3JkIjogbnVsbH1d\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \""], keys: &2 [[ZADD, !bytes 'unacked_index'], [HSET, !bytes 'unacked']], script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &9 {slot: Worker2, statement: &3 {Redis: {name: BRPOP, text: BRPOP celery celery  3 celery  6 celery  9 1, arguments: [!bytes 'celery', !bytes "celery\x06\x163", !bytes "celery\x06\x166", !bytes "celery\x06\x169", [49]], keys: [[BRPOP, !bytes 'celery']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: {Redis: {name: SET, text: "SET product:1 de70b146061911f2a23\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes 'de70b146061911f2a23602fc00000001', [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index 622bd360-7c84-4e2e-\u2026; HDEL unacked 622bd360-7c84-4e2e-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "622bd360-7c84-4e2e-a770-4d01fc40dcb7", !bytes 'unacked', !bytes "622bd360-7c84-4e2e-a770-4d01fc40dcb7"], keys: &4 [[ZREM, !bytes 'unacked_index'], [HDEL, !bytes 'unacked']], script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &39 {slot: Worker2, statement: &5 {Sql: [[SELECT stock FROM products WHERE id = 2 FOR UPDATE, []]]}, preamble: [BEGIN], session: {Sql: 5}, stage: Delivered, reply: &11 {Rows: {columns: [stock], first: ["5"], count: 1}}, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &40 {slot: Worker2, statement: &12 {Sql: [[UPDATE products SET stock = $1 WHERE id = 2, ["4"]]]}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: &6 {Written: {matched: 1, changed: 1}}, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &41 {slot: Worker2, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 de70b146061911f2a23\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes 'de70b146061911f2a23602fc00000001'], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &61 {slot: B, statement: *1, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798831858.1910405 ebac96c9-c07c-4d5a-\u2026; HSET unacked ebac96c9-c07c-4d5a-\u2026 [{\"body\": \"W1siIEZP\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798831858.1910405", !bytes 'ebac96c9-c07c-4d5a-9e24-94e51803aeec', !bytes 'unacked', !bytes 'ebac96c9-c07c-4d5a-9e24-94e51803aeec', !bytes "[{\"body\": \"W1siIEZPUiBVUERBVEUiXSwge30sIHsiY2FsbGJhY2tzIjogbnVsbCwgImVycmJhY2tzIjogbnVsbCwgImNoYWluIjogbnVsbCwgImNob3JkIjogbnVsbH1d\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \""], keys: *2, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &64 {slot: Worker1, statement: *3, preamble: [], session: {Sql: 8}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: {Redis: {name: SET, text: "SET product:1 deb8391c061911f2816\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes 'deb8391c061911f2816e02fc00000001', [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index ebac96c9-c07c-4d5a-\u2026; HDEL unacked ebac96c9-c07c-4d5a-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes 'ebac96c9-c07c-4d5a-9e24-94e51803aeec', !bytes 'unacked', !bytes 'ebac96c9-c07c-4d5a-9e24-94e51803aeec'], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &190 {slot: Worker1, statement: *5, preamble: [BEGIN], session: {Sql: 10}, stage: Delivered, reply: &13 {Rows: {columns: [stock], first: ["4"], count: 1}}, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &191 {slot: Worker1, statement: &14 {Sql: [[UPDATE products SET stock = $1 WHERE id = 2, ["3"]]]}, preamble: [], session: {Sql: 10}, stage: Delivered, reply: *6, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &141 {slot: Worker1, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 10}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 deb8391c061911f2816\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes 'deb8391c061911f2816e02fc00000001'], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDE4ODcyLCAiY2xvY2siOiAyNywgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogMiwgImxvYWRhdmciOiBbOC4xMSwgOC41MiwgNy41OF0sIC"], keys: &10 [[PUBLISH, !bytes "/0.celeryev/worker.heartbeat"]], script_hash: null, parts: []}}, preamble: [], session: {Sql: 11}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Ended: A}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}, {Answered: 10}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Answered: 16}, {Answered: 17}, {Answered: 18}]
        trace:
        - &46 [&171 {id: &23 {actor: A, label: 2851508832, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &16 [&160 {id: &149 {actor: Worker, label: 3321030087, occurrence: 0}, position: 2, pauses_before: 0, is_uncontended: false}, 1]
        - &17 [&161 {id: &150 {actor: Worker, label: 3527178405, occurrence: 0}, position: 2, pauses_before: 0, is_uncontended: false}, 3]
        - &18 [&162 {id: &83 {actor: Worker, label: 3921674301, occurrence: 0}, position: 2, pauses_before: 0, is_uncontended: false}, 4]
        - &47 [&19 {id: &99 {actor: Worker, label: 2314499885, occurrence: 0}, position: 2, pauses_before: 0, is_uncontended: false}, 5]
        - &48 [&20 {id: &60 {actor: Worker, label: 586979730, occurrence: 0}, position: 2, pauses_before: 0, is_uncontended: false}, 6]
        - &49 [&21 {id: &68 {actor: Worker, label: 860606716, occurrence: 0}, position: 2, pauses_before: 0, is_uncontended: false}, 7]
        - &50 [&22 {id: &69 {actor: Worker, label: 3497062496, occurrence: 0}, position: 2, pauses_before: 0, is_uncontended: false}, 8]
        - &76 [&51 {id: &15 {actor: B, label: 2851508832, occurrence: 0}, position: 3, pauses_before: 0, is_uncontended: false}, 9]
        - &77 [&24 {id: &65 {actor: Worker, label: 3321030087, occurrence: 1}, position: 1, pauses_before: 0, is_uncontended: false}, 10]
        - &78 [&25 {id: &66 {actor: Worker, label: 3527178405, occurrence: 1}, position: 1, pauses_before: 0, is_uncontended: false}, 12]
        - &79 [&26 {id: &67 {actor: Worker, label: 3921674301, occurrence: 1}, position: 1, pauses_before: 0, is_uncontended: false}, 13]
        - [&27 {id: &70 {actor: Worker, label: 2314499885, occurrence: 1}, position: 1, pauses_before: 0, is_uncontended: false}, 14]
        - [&28 {id: &71 {actor: Worker, label: 586979730, occurrence: 1}, position: 1, pauses_before: 0, is_uncontended: false}, 15]
        - [&29 {id: &72 {actor: Worker, label: 860606716, occurrence: 1}, position: 1, pauses_before: 0, is_uncontended: false}, 16]
        - [&30 {id: &73 {actor: Worker, label: 3497062496, occurrence: 1}, position: 1, pauses_before: 0, is_uncontended: false}, 17]
        reached: 0
        exchanges: &59 [&32 {slot: A, request: 'GET /for_update?buyer=1', status: 202, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, &31 {slot: B, request: 'GET /for_update?buyer=2', status: 202, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &33 {A: &7 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: *7}
        logs: {}
        state:
          has_fetched_job: true
          clock: {start: 1798831857.6739905, length: 1.000659704208374}
          changes: &34
          - table: &8
              name: products
              columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: stock, is_key: false, data_type: "", is_generated: false}, {name: lock_version, is_key: false, data_type: "", is_generated: false}, {name: created_at, is_key: false, data_type: "", is_generated: false}, {name: updated_at, is_key: false, data_type: "", is_generated: false}]
              quoted: public.products
              is_view: false
            row: ["2", "3", "0", null, null]
            count: 1
          - table: *8
            row: ["2", "5", "0", null, null]
            count: -1
          calls: []
          violation: null
          keys: &35 [[[0, !bytes "_kombu.binding.celery"], ["\\x63656c6572790616061663656c657279"]]]
          persistent_keys: [[0, !bytes "_kombu.binding.celery"]]
          expired_keys: []
          ports: &36 [14803, 18571, 19446, 20139, 33229, 33525, 36909, 36981, 37839, 38543, 38963, 41813, 42235, 42499, 43981, 44381, 44595, 44667, 44741, 46131, 46675, 46723]
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, Worker, Worker, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798831858.896314 9912548e-b777-4248-\u2026; HSET unacked 9912548e-b777-4248-\u2026 [{\"body\": \"W1siIEZP\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798831858.896314", !bytes "9912548e-b777-4248-a75c-a6e014617d7f", !bytes 'unacked', !bytes "9912548e-b777-4248-a75c-a6e014617d7f", !bytes "[{\"body\": \"W1siIEZPUiBVUERBVEUiXSwge30sIHsiY2FsbGJhY2tzIjogbnVsbCwgImVycmJhY2tzIjogbnVsbCwgImNoYWluIjogbnVsbCwgImNob3JkIjogbnVsbH1d\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \""], keys: *2, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *9
        - {slot: Worker2, statement: {Redis: {name: SET, text: "SET product:1 df28667e061911f2a23\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes 'df28667e061911f2a23602fc00000001', [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index 9912548e-b777-4248-\u2026; HDEL unacked 9912548e-b777-4248-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "9912548e-b777-4248-a75c-a6e014617d7f", !bytes 'unacked', !bytes "9912548e-b777-4248-a75c-a6e014617d7f"], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDE4ODcwLCAiY2xvY2siOiAzMCwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogNCwgImxvYWRhdmciOiBbOC40MywgOC41OCwgNy42XSwgIn"], keys: *10, script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &86 {slot: Worker2, statement: *5, preamble: [BEGIN], session: {Sql: 6}, stage: Delivered, reply: *11, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &90 {slot: Worker2, statement: *12, preamble: [], session: {Sql: 6}, stage: Delivered, reply: *6, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &91 {slot: Worker2, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 df28667e061911f2a23\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes 'df28667e061911f2a23602fc00000001'], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798831859.5605438 7b5a31b9-1a65-44ab-\u2026; HSET unacked 7b5a31b9-1a65-44ab-\u2026 [{\"body\": \"W1siIEZP\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798831859.5605438", !bytes "7b5a31b9-1a65-44ab-9503-5166c7866b59", !bytes 'unacked', !bytes "7b5a31b9-1a65-44ab-9503-5166c7866b59", !bytes "[{\"body\": \"W1siIEZPUiBVUERBVEUiXSwge30sIHsiY2FsbGJhY2tzIjogbnVsbCwgImVycmJhY2tzIjogbnVsbCwgImNoYWluIjogbnVsbCwgImNob3JkIjogbnVsbH1d\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \""], keys: *2, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 8}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &42 {slot: Worker1, statement: *3, preamble: [], session: {Sql: 9}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: {Redis: {name: SET, text: "SET product:1 df877074061911f2816\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes 'df877074061911f2816e02fc00000001', [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 10}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index 7b5a31b9-1a65-44ab-\u2026; HDEL unacked 7b5a31b9-1a65-44ab-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "7b5a31b9-1a65-44ab-9503-5166c7866b59", !bytes 'unacked', !bytes "7b5a31b9-1a65-44ab-9503-5166c7866b59"], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 8}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &43 {slot: Worker1, statement: *5, preamble: [BEGIN], session: {Sql: 11}, stage: Delivered, reply: *13, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &44 {slot: Worker1, statement: *14, preamble: [], session: {Sql: 11}, stage: Delivered, reply: *6, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &45 {slot: Worker1, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 11}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 df877074061911f2816\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes 'df877074061911f2816e02fc00000001'], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 10}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Ended: B}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 5}, {Answered: 10}, {Ended: A}, {Answered: 11}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Answered: 16}, {Answered: 17}, {Answered: 18}]
        trace:
        - [{id: *15, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - *16
        - *17
        - *18
        - &163 [*19, 6]
        - [*20, 7]
        - [*21, 8]
        - [*22, 9]
        - [{id: *23, position: 3, pauses_before: 0, is_uncontended: false}, 10]
        - &52 [*24, 11]
        - &53 [*25, 13]
        - &54 [*26, 14]
        - &55 [*27, 15]
        - &56 [*28, 16]
        - &57 [*29, 17]
        - &58 [*30, 18]
        reached: 0
        exchanges: [*31, *32]
        endings: *33
        logs: {}
        state:
          has_fetched_job: true
          clock: {start: 1798831858.7825594, length: 1.2606275081634521}
          changes: *34
          calls: []
          violation: null
          keys: *35
          persistent_keys: [[0, !bytes "_kombu.binding.celery"]]
          expired_keys: []
          ports: *36
          delay_queues: []
          has_unread_keys: false
      - plan: *37
        fault: null
        steps:
        - *38
        - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798831860.2285106 31f144cb-4cab-477f-\u2026; HSET unacked 31f144cb-4cab-477f-\u2026 [{\"body\": \"W1siIEZP\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798831860.2285106", !bytes "31f144cb-4cab-477f-9f06-7316c37873da", !bytes 'unacked', !bytes "31f144cb-4cab-477f-9f06-7316c37873da", !bytes "[{\"body\": \"W1siIEZPUiBVUERBVEUiXSwge30sIHsiY2FsbGJhY2tzIjogbnVsbCwgImVycmJhY2tzIjogbnVsbCwgImNoYWluIjogbnVsbCwgImNob3JkIjogbnVsbH1d\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \""], keys: *2, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *9
        - {slot: Worker2, statement: {Redis: {name: SET, text: "SET product:1 dfeb6fca061911f2a23\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes 'dfeb6fca061911f2a23602fc00000001', [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index 31f144cb-4cab-477f-\u2026; HDEL unacked 31f144cb-4cab-477f-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "31f144cb-4cab-477f-9f06-7316c37873da", !bytes 'unacked', !bytes "31f144cb-4cab-477f-9f06-7316c37873da"], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *39
        - *40
        - *41
        - {slot: Worker2, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 dfeb6fca061911f2a23\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes 'dfeb6fca061911f2a23602fc00000001'], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDE4ODcyLCAiY2xvY2siOiAzMCwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogNCwgImxvYWRhdmciOiBbOC40MywgOC41OCwgNy42XSwgIn"], keys: *10, script_hash: null, parts: []}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798831860.8149621 ef96e8b8-34ac-44e2-\u2026; HSET unacked ef96e8b8-34ac-44e2-\u2026 [{\"body\": \"W1siIEZP\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798831860.8149621", !bytes 'ef96e8b8-34ac-44e2-a0a0-d3058948294d', !bytes 'unacked', !bytes 'ef96e8b8-34ac-44e2-a0a0-d3058948294d', !bytes "[{\"body\": \"W1siIEZPUiBVUERBVEUiXSwge30sIHsiY2FsbGJhY2tzIjogbnVsbCwgImVycmJhY2tzIjogbnVsbCwgImNoYWluIjogbnVsbCwgImNob3JkIjogbnVsbH1d\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \""], keys: *2, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 8}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *42
        - {slot: Worker1, statement: {Redis: {name: SET, text: "SET product:1 e0441008061911f2816\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes 'e0441008061911f2816e02fc00000001', [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 10}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index ef96e8b8-34ac-44e2-\u2026; HDEL unacked ef96e8b8-34ac-44e2-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes 'ef96e8b8-34ac-44e2-a0a0-d3058948294d', !bytes 'unacked', !bytes 'ef96e8b8-34ac-44e2-a0a0-d3058948294d'], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 8}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *43
        - *44
        - *45
        - {slot: Worker1, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 e0441008061911f2816\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes 'e0441008061911f2816e02fc00000001'], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 10}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Ended: A}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Ended: B}, {Answered: 11}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Answered: 16}, {Answered: 17}, {Answered: 18}]
        trace:
        - *46
        - *16
        - *17
        - *18
        - *47
        - *48
        - *49
        - *50
        - [*51, 10]
        - *52
        - *53
        - *54
        - *55
        - *56
        - *57
        - *58
        reached: 0
        exchanges: *59
        endings: *33
        logs: {}
        state:
          has_fetched_job: true
          clock: {start: 1798831860.1264749, length: 1.1428167819976807}
          changes: *34
          calls: []
          violation: null
          keys: *35
          persistent_keys: [[0, !bytes "_kombu.binding.celery"]]
          expired_keys: []
          ports: *36
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: &166 {order: [A, Worker, Worker, B], pauses: [*60], swaps_workers: false}
            fault: null
            steps:
            - *38
            - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798831861.5160055 d6600da4-b470-4c5f-\u2026; HSET unacked d6600da4-b470-4c5f-\u2026 [{\"body\": \"W1siIEZP\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798831861.5160055", !bytes 'd6600da4-b470-4c5f-8091-c88b4f87661b', !bytes 'unacked', !bytes 'd6600da4-b470-4c5f-8091-c88b4f87661b', !bytes "[{\"body\": \"W1siIEZPUiBVUERBVEUiXSwge30sIHsiY2FsbGJhY2tzIjogbnVsbCwgImVycmJhY2tzIjogbnVsbCwgImNoYWluIjogbnVsbCwgImNob3JkIjogbnVsbH1d\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \""], keys: *2, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &85 {slot: Worker2, statement: *3, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: {Redis: {name: SET, text: "SET product:1 e0b61388061911f2a23\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes 'e0b61388061911f2a23602fc00000001', [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index d6600da4-b470-4c5f-\u2026; HDEL unacked d6600da4-b470-4c5f-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes 'd6600da4-b470-4c5f-8091-c88b4f87661b', !bytes 'unacked', !bytes 'd6600da4-b470-4c5f-8091-c88b4f87661b'], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *39
            - *40
            - *61
            - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798831861.8976302 15e3944e-6f99-4d66-\u2026; HSET unacked 15e3944e-6f99-4d66-\u2026 [{\"body\": \"W1siIEZP\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798831861.8976302", !bytes "15e3944e-6f99-4d66-abd0-33b614931804", !bytes 'unacked', !bytes "15e3944e-6f99-4d66-abd0-33b614931804", !bytes "[{\"body\": \"W1siIEZPUiBVUERBVEUiXSwge30sIHsiY2FsbGJhY2tzIjogbnVsbCwgImVycmJhY2tzIjogbnVsbCwgImNoYWluIjogbnVsbCwgImNob3JkIjogbnVsbH1d\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \""], keys: *2, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &87 {slot: Worker1, statement: *3, preamble: [], session: {Sql: 8}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - &62 {slot: Worker1, statement: &63 {Redis: {name: SET, text: "SET product:1 e0eaaff8061911f2816\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes 'e0eaaff8061911f2816e02fc00000001', [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index 15e3944e-6f99-4d66-\u2026; HDEL unacked 15e3944e-6f99-4d66-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "15e3944e-6f99-4d66-abd0-33b614931804", !bytes 'unacked', !bytes "15e3944e-6f99-4d66-abd0-33b614931804"], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *62
            - *62
            - *62
            - *62
            - {slot: Worker1, statement: *63, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *41
            - *9
            - {slot: Worker2, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 e0b61388061911f2a23\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes 'e0b61388061911f2a23602fc00000001'], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDE4ODcyLCAiY2xvY2siOiAzMywgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogNSwgImxvYWRhdmciOiBbOC40MywgOC41OCwgNy42XSwgIn"], keys: *10, script_hash: null, parts: []}}, preamble: [], session: {Sql: 10}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - *64
            - *43
            - *44
            - *45
            - {slot: Worker1, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 e0eaaff8061911f2816\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes 'e0eaaff8061911f2816e02fc00000001'], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Ended: A}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Paused: 6}, {Answered: 7}, {Ended: B}, {Answered: 8}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Polled: Worker1}, {Answered: 6}, {Answered: 17}, {Answered: 19}, {Answered: 20}, {Answered: 16}, {Answered: 22}, {Answered: 23}, {Answered: 24}, {Answered: 25}]
            trace:
            - *46
            - *16
            - *17
            - *18
            - *47
            - &192 [&92 {id: *15, position: 3, pauses_before: 1, is_uncontended: false}, 7]
            - &193 [&93 {id: *65, position: 1, pauses_before: 1, is_uncontended: false}, 8]
            - &194 [&94 {id: *66, position: 1, pauses_before: 1, is_uncontended: false}, 10]
            - &195 [&137 {id: *67, position: 1, pauses_before: 1, is_uncontended: false}, 11]
            - &95 [&114 {id: {actor: Worker, label: 3527178405, occurrence: 2}, position: 1, pauses_before: 1, is_uncontended: false}, 12]
            - &96 [&115 {id: {actor: Worker, label: 3527178405, occurrence: 3}, position: 1, pauses_before: 1, is_uncontended: false}, 13]
            - &97 [&116 {id: {actor: Worker, label: 3527178405, occurrence: 4}, position: 1, pauses_before: 1, is_uncontended: false}, 14]
            - &98 [&117 {id: {actor: Worker, label: 3527178405, occurrence: 5}, position: 1, pauses_before: 1, is_uncontended: false}, 15]
            - [&100 {id: *60, position: 2, pauses_before: 1, is_uncontended: false}, 6]
            - [&101 {id: *68, position: 2, pauses_before: 1, is_uncontended: false}, 17]
            - &102 [&164 {id: *69, position: 2, pauses_before: 1, is_uncontended: false}, 19]
            - &103 [&122 {id: {actor: Worker, label: 3527178405, occurrence: 6}, position: 1, pauses_before: 1, is_uncontended: false}, 16]
            - [&104 {id: *70, position: 1, pauses_before: 1, is_uncontended: false}, 22]
            - [&105 {id: *71, position: 1, pauses_before: 1, is_uncontended: false}, 23]
            - [&106 {id: *72, position: 1, pauses_before: 1, is_uncontended: false}, 24]
            - [&107 {id: *73, position: 1, pauses_before: 1, is_uncontended: false}, 25]
            reached: 1
            exchanges: *59
            endings: *33
            logs: {}
            state:
              has_fetched_job: true
              clock: {start: 1798831861.4591126, length: 1.936232328414917}
              changes: *34
              calls: []
              violation: null
              keys: *35
              persistent_keys: [[0, !bytes "_kombu.binding.celery"]]
              expired_keys: []
              ports: *36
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
        serial: *74
        order_varies: false
        entries: []
      evidence:
        study:
          holder: A
          keys: &75 [[0, !bytes 'product:1'], [0, !bytes 'unacked'], [0, !bytes 'unacked_index']]
          are_known: false
          denied: !bytes "\0\x01\x02"
          runs:
          - trial: {plan: *37, conditions: &80 {keys: *75, expiring: [], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *37
                fault: null
                steps:
                - *38
                - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798831868.711129 ef18e134-4169-4a0b-\u2026; HSET unacked ef18e134-4169-4a0b-\u2026 [{\"body\": \"W1siIEZP\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798831868.711129", !bytes 'ef18e134-4169-4a0b-8ee9-c3023bbc5aa7', !bytes 'unacked', !bytes 'ef18e134-4169-4a0b-8ee9-c3023bbc5aa7', !bytes "[{\"body\": \"W1siIEZPUiBVUERBVEUiXSwge30sIHsiY2FsbGJhY2tzIjogbnVsbCwgImVycmJhY2tzIjogbnVsbCwgImNoYWluIjogbnVsbCwgImNob3JkIjogbnVsbH1d\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \""], keys: *2, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *9
                - {slot: Worker2, statement: {Redis: {name: SET, text: "SET product:1 e4fc5146061911f2a23\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes 'e4fc5146061911f2a23602fc00000001', [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index ef18e134-4169-4a0b-\u2026; HDEL unacked ef18e134-4169-4a0b-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes 'ef18e134-4169-4a0b-8ee9-c3023bbc5aa7', !bytes 'unacked', !bytes 'ef18e134-4169-4a0b-8ee9-c3023bbc5aa7'], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *39
                - *40
                - *41
                - {slot: Worker2, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 e4fc5146061911f2a23\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes 'e4fc5146061911f2a23602fc00000001'], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *61
                - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798831869.3241 60504ace-4bd5-4bf6-\u2026; HSET unacked 60504ace-4bd5-4bf6-\u2026 [{\"body\": \"W1siIEZP\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798831869.3241", !bytes "60504ace-4bd5-4bf6-a898-692e06546cec", !bytes 'unacked', !bytes "60504ace-4bd5-4bf6-a898-692e06546cec", !bytes "[{\"body\": \"W1siIEZPUiBVUERBVEUiXSwge30sIHsiY2FsbGJhY2tzIjogbnVsbCwgImVycmJhY2tzIjogbnVsbCwgImNoYWluIjogbnVsbCwgImNob3JkIjogbnVsbH1d\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \""], keys: *2, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *64
                - {slot: Worker1, statement: {Redis: {name: SET, text: "SET product:1 e55a6c40061911f2816\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes 'e55a6c40061911f2816e02fc00000001', [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index 60504ace-4bd5-4bf6-\u2026; HDEL unacked 60504ace-4bd5-4bf6-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "60504ace-4bd5-4bf6-a898-692e06546cec", !bytes 'unacked', !bytes "60504ace-4bd5-4bf6-a898-692e06546cec"], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDE4ODcyLCAiY2xvY2siOiA0MiwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogOSwgImxvYWRhdmciOiBbOC44MiwgOC42NiwgNy42NF0sIC"], keys: *10, script_hash: null, parts: []}}, preamble: [], session: {Sql: 10}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - *43
                - *44
                - *45
                - {slot: Worker1, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 e55a6c40061911f2816\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes 'e55a6c40061911f2816e02fc00000001'], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Ended: A}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}, {Answered: 10}, {Answered: 12}, {Answered: 13}, {Answered: 15}, {Answered: 16}, {Answered: 17}, {Answered: 18}, {Answered: 14}]
                trace:
                - *46
                - *16
                - *17
                - *18
                - *47
                - *48
                - *49
                - *50
                - *76
                - *77
                - *78
                - *79
                - *55
                - *56
                - *57
                - *58
                reached: 0
                exchanges: *59
                endings: *33
                logs: {}
                state:
                  has_fetched_job: true
                  clock: {start: 1798831868.6412067, length: 1.2759733200073242}
                  changes: *34
                  calls: []
                  violation: null
                  keys: *35
                  persistent_keys: [[0, !bytes "_kombu.binding.celery"]]
                  expired_keys: []
                  ports: *36
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *80
                  states:
                  - &81 [[Absent, Absent, Absent], [Absent, Absent, Absent]]
                  - &82 [[Absent, Absent, Absent], [Absent, Persistent, Timestamped]]
                  - &152 [[Absent, Persistent, Timestamped], [{Expiring: 29999}, Persistent, Timestamped]]
                  - [[{Expiring: 29989}, Persistent, Timestamped], [{Expiring: 29979}, Absent, Absent]]
                  - [&157 [{Expiring: 29919}, Absent, Absent], [{Expiring: 29906}, Absent, Absent]]
                  - [[{Expiring: 29890}, Absent, Absent], [{Expiring: 29874}, Absent, Absent]]
                  - [[{Expiring: 29835}, Absent, Absent], [{Expiring: 29834}, Absent, Absent]]
                  - [&154 [{Expiring: 29821}, Absent, Absent], [Absent, Absent, Absent]]
                  - *81
                  - *82
                  - &155 [[Absent, Persistent, Timestamped], [{Expiring: 29998}, Persistent, Timestamped]]
                  - [[{Expiring: 29991}, Persistent, Timestamped], &188 [{Expiring: 29966}, Absent, Absent]]
                  - [[{Expiring: 29903}, Absent, Absent], [{Expiring: 29895}, Absent, Absent]]
                  - [[{Expiring: 29886}, Absent, Absent], &187 [{Expiring: 29858}, Absent, Absent]]
                  - [[{Expiring: 29851}, Absent, Absent], [{Expiring: 29833}, Absent, Absent]]
                  - [[{Expiring: 29820}, Absent, Absent], [Absent, Absent, Absent]]
            has_references: false
          - trial: {plan: &84 {order: [A, Worker, Worker, B], pauses: [*83], swaps_workers: false}, conditions: &108 {keys: *75, expiring: [2], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *84
                fault: null
                steps:
                - *38
                - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798831869.9509432 385a16b4-77fc-4f77-\u2026; HSET unacked 385a16b4-77fc-4f77-\u2026 [{\"body\": \"W1siIEZP\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798831869.9509432", !bytes "385a16b4-77fc-4f77-b595-f038af8b26b5", !bytes 'unacked', !bytes "385a16b4-77fc-4f77-b595-f038af8b26b5", !bytes "[{\"body\": \"W1siIEZPUiBVUERBVEUiXSwge30sIHsiY2FsbGJhY2tzIjogbnVsbCwgImVycmJhY2tzIjogbnVsbCwgImNoYWluIjogbnVsbCwgImNob3JkIjogbnVsbH1d\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \""], keys: *2, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *85
                - {slot: Worker2, statement: {Redis: {name: SET, text: "SET product:1 e5b42672061911f2a23\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes 'e5b42672061911f2a23602fc00000001', [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index 385a16b4-77fc-4f77-\u2026; HDEL unacked 385a16b4-77fc-4f77-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "385a16b4-77fc-4f77-b595-f038af8b26b5", !bytes 'unacked', !bytes "385a16b4-77fc-4f77-b595-f038af8b26b5"], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: B, statement: *1, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - *86
                - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798831870.0405269 3f25d3fc-eb1e-447b-\u2026; HSET unacked 3f25d3fc-eb1e-447b-\u2026 [{\"body\": \"W1siIEZP\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798831870.0405269", !bytes "3f25d3fc-eb1e-447b-8db4-975c56824fb5", !bytes 'unacked', !bytes "3f25d3fc-eb1e-447b-8db4-975c56824fb5", !bytes "[{\"body\": \"W1siIEZPUiBVUERBVEUiXSwge30sIHsiY2FsbGJhY2tzIjogbnVsbCwgImVycmJhY2tzIjogbnVsbCwgImNoYWluIjogbnVsbCwgImNob3JkIjogbnVsbH1d\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \""], keys: *2, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *87
                - &88 {slot: Worker1, statement: &89 {Redis: {name: SET, text: "SET product:1 e5c6875e061911f2816\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes 'e5c6875e061911f2816e02fc00000001', [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index 3f25d3fc-eb1e-447b-\u2026; HDEL unacked 3f25d3fc-eb1e-447b-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "3f25d3fc-eb1e-447b-8db4-975c56824fb5", !bytes 'unacked', !bytes "3f25d3fc-eb1e-447b-8db4-975c56824fb5"], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDE4ODcwLCAiY2xvY2siOiA0NSwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAxLCAicHJvY2Vzc2VkIjogMTIsICJsb2FkYXZnIjogWzguODIsIDguNjYsIDcuNjRdLC"], keys: *10, script_hash: null, parts: []}}, preamble: [], session: {Sql: 10}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - *88
                - *88
                - *88
                - *88
                - {slot: Worker1, statement: *89, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *90
                - *91
                - {slot: Worker2, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 e5b42672061911f2a23\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes 'e5b42672061911f2a23602fc00000001'], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *9
                - *43
                - *44
                - *45
                - {slot: Worker1, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 e5c6875e061911f2816\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes 'e5c6875e061911f2816e02fc00000001'], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *64
                events: [{Answered: 0}, {Ended: A}, {Answered: 1}, {Answered: 3}, {Paused: 4}, {LockExpired: Worker2}, {Answered: 5}, {Ended: B}, {Answered: 7}, {Answered: 9}, {Answered: 10}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Polled: Worker1}, {Answered: 4}, {Answered: 6}, {Answered: 17}, {Answered: 18}, {Answered: 19}, {Answered: 16}, {Answered: 21}, {Answered: 22}, {Answered: 23}, {Answered: 24}, {Answered: 11}]
                trace:
                - *46
                - *16
                - *17
                - [*92, 5]
                - &111 [*93, 7]
                - &112 [*94, 9]
                - &113 [{id: *83, position: 1, pauses_before: 1, is_uncontended: false}, 10]
                - *95
                - *96
                - *97
                - *98
                - &118 [&151 {id: *67, position: 2, pauses_before: 1, is_uncontended: false}, 4]
                - [&119 {id: *99, position: 2, pauses_before: 1, is_uncontended: false}, 6]
                - &120 [*100, 17]
                - &121 [*101, 18]
                - *102
                - *103
                - &123 [*104, 21]
                - &124 [*105, 22]
                - &125 [*106, 23]
                - &126 [*107, 24]
                reached: 1
                exchanges: *59
                endings: *33
                logs: {}
                state:
                  has_fetched_job: true
                  clock: {start: 1798831869.9279134, length: 1.5068976879119873}
                  changes: *34
                  calls: []
                  violation: null
                  keys: *35
                  persistent_keys: [[0, !bytes "_kombu.binding.celery"]]
                  expired_keys: []
                  ports: *36
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *108
                  states:
                  - *81
                  - *82
                  - &128 [[Absent, Persistent, Timestamped], [{Expiring: 30000}, Persistent, Timestamped]]
                  - [[{Expiring: 29949}, Persistent, Absent], [{Expiring: 29930}, Persistent, Absent]]
                  - [[{Expiring: 29912}, Persistent, Absent], [{Expiring: 29903}, Persistent, Timestamped]]
                  - [[{Expiring: 29885}, Persistent, Timestamped], &129 [{Expiring: 29877}, Persistent, Timestamped]]
                  - [[{Expiring: 29872}, Persistent, Timestamped], [{Expiring: 29869}, Persistent, Absent]]
                  - [[{Expiring: 29770}, Persistent, Absent], [{Expiring: 29763}, Persistent, Absent]]
                  - [[{Expiring: 29657}, Persistent, Absent], [{Expiring: 29654}, Persistent, Absent]]
                  - [[{Expiring: 29533}, Persistent, Absent], [{Expiring: 29531}, Persistent, Absent]]
                  - [[{Expiring: 29415}, Persistent, Absent], [{Expiring: 29403}, Persistent, Absent]]
                  - [[{Expiring: 29297}, Persistent, Absent], [{Expiring: 29293}, Absent, Absent]]
                  - [&139 [{Expiring: 29292}, Absent, Absent], &130 [{Expiring: 29283}, Absent, Absent]]
                  - [&131 [{Expiring: 29277}, Absent, Absent], [{Expiring: 29266}, Absent, Absent]]
                  - [[{Expiring: 29260}, Absent, Absent], [{Expiring: 29254}, Absent, Absent]]
                  - [[{Expiring: 29240}, Absent, Absent], [Absent, Absent, Absent]]
                  - &132 [[Absent, Absent, Absent], [{Expiring: 30000}, Absent, Absent]]
                  - [[{Expiring: 29962}, Absent, Absent], [{Expiring: 29958}, Absent, Absent]]
                  - [[{Expiring: 29953}, Absent, Absent], [{Expiring: 29948}, Absent, Absent]]
                  - [[{Expiring: 29943}, Absent, Absent], [{Expiring: 29941}, Absent, Absent]]
                  - [&145 [{Expiring: 29931}, Absent, Absent], [Absent, Absent, Absent]]
            has_references: false
          - trial: {plan: *84, conditions: &127 {keys: *75, expiring: [1], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *84
                fault: null
                steps:
                - *38
                - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798831871.5293143 dee4eb4b-92fa-4c19-\u2026; HSET unacked dee4eb4b-92fa-4c19-\u2026 [{\"body\": \"W1siIEZP\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798831871.5293143", !bytes 'dee4eb4b-92fa-4c19-b415-8d3a824deba8', !bytes 'unacked', !bytes 'dee4eb4b-92fa-4c19-b415-8d3a824deba8', !bytes "[{\"body\": \"W1siIEZPUiBVUERBVEUiXSwge30sIHsiY2FsbGJhY2tzIjogbnVsbCwgImVycmJhY2tzIjogbnVsbCwgImNoYWluIjogbnVsbCwgImNob3JkIjogbnVsbH1d\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \""], keys: *2, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *85
                - {slot: Worker2, statement: {Redis: {name: SET, text: "SET product:1 e6acdb96061911f2a23\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes 'e6acdb96061911f2a23602fc00000001', [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index dee4eb4b-92fa-4c19-\u2026; HDEL unacked dee4eb4b-92fa-4c19-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes 'dee4eb4b-92fa-4c19-b415-8d3a824deba8', !bytes 'unacked', !bytes 'dee4eb4b-92fa-4c19-b415-8d3a824deba8'], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *39
                - *61
                - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798831871.6902943 ad01aca0-eae8-4dd1-\u2026; HSET unacked ad01aca0-eae8-4dd1-\u2026 [{\"body\": \"W1siIEZP\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798831871.6902943", !bytes 'ad01aca0-eae8-4dd1-b522-5e5a7ac96f8a', !bytes 'unacked', !bytes 'ad01aca0-eae8-4dd1-b522-5e5a7ac96f8a', !bytes "[{\"body\": \"W1siIEZPUiBVUERBVEUiXSwge30sIHsiY2FsbGJhY2tzIjogbnVsbCwgImVycmJhY2tzIjogbnVsbCwgImNoYWluIjogbnVsbCwgImNob3JkIjogbnVsbH1d\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \""], keys: *2, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *87
                - &109 {slot: Worker1, statement: &110 {Redis: {name: SET, text: "SET product:1 e6c0b648061911f2816\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes 'e6c0b648061911f2816e02fc00000001', [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index ad01aca0-eae8-4dd1-\u2026; HDEL unacked ad01aca0-eae8-4dd1-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes 'ad01aca0-eae8-4dd1-b522-5e5a7ac96f8a', !bytes 'unacked', !bytes 'ad01aca0-eae8-4dd1-b522-5e5a7ac96f8a'], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *109
                - *109
                - *109
                - *109
                - {slot: Worker1, statement: *110, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDE4ODcyLCAiY2xvY2siOiA0NSwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAxLCAicHJvY2Vzc2VkIjogMTEsICJsb2FkYXZnIjogWzguODIsIDguNjYsIDcuNjRdLC"], keys: *10, script_hash: null, parts: []}}, preamble: [], session: {Sql: 10}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - *40
                - *41
                - {slot: Worker2, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 e6acdb96061911f2a23\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes 'e6acdb96061911f2a23602fc00000001'], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *9
                - *43
                - *44
                - *45
                - {slot: Worker1, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 e6c0b648061911f2816\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes 'e6c0b648061911f2816e02fc00000001'], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *64
                events: [{Answered: 0}, {Ended: A}, {Answered: 1}, {Answered: 3}, {Paused: 4}, {LockExpired: Worker2}, {Answered: 6}, {Ended: B}, {Answered: 7}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Polled: Worker1}, {Answered: 4}, {Answered: 5}, {Answered: 17}, {Answered: 18}, {Answered: 19}, {Answered: 16}, {Answered: 15}, {Answered: 21}, {Answered: 22}, {Answered: 23}, {Answered: 24}]
                trace:
                - *46
                - *16
                - *17
                - &136 [*92, 6]
                - *111
                - *112
                - *113
                - [*114, 11]
                - [*115, 12]
                - [*116, 13]
                - [*117, 14]
                - *118
                - &138 [*119, 5]
                - *120
                - *121
                - *102
                - [*122, 15]
                - *123
                - *124
                - *125
                - *126
                reached: 1
                exchanges: *59
                endings: *33
                logs: {}
                state:
                  has_fetched_job: true
                  clock: {start: 1798831871.459744, length: 1.5629489421844482}
                  changes: *34
                  calls: []
                  violation: null
                  keys: *35
                  persistent_keys: [[0, !bytes "_kombu.binding.celery"]]
                  expired_keys: []
                  ports: *36
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *127
                  states:
                  - *81
                  - *82
                  - *128
                  - [[{Expiring: 29920}, Absent, Timestamped], [{Expiring: 29911}, Absent, Timestamped]]
                  - [[{Expiring: 29895}, Absent, Timestamped], [{Expiring: 29894}, Persistent, Timestamped]]
                  - [[{Expiring: 29881}, Persistent, Timestamped], *129]
                  - [[{Expiring: 29871}, Persistent, Timestamped], [{Expiring: 29869}, Absent, Timestamped]]
                  - [[{Expiring: 29762}, Absent, Timestamped], [{Expiring: 29756}, Absent, Timestamped]]
                  - [[{Expiring: 29645}, Absent, Timestamped], [{Expiring: 29643}, Absent, Timestamped]]
                  - [[{Expiring: 29539}, Absent, Timestamped], [{Expiring: 29534}, Absent, Timestamped]]
                  - [[{Expiring: 29429}, Absent, Timestamped], [{Expiring: 29421}, Absent, Timestamped]]
                  - [[{Expiring: 29318}, Absent, Timestamped], [{Expiring: 29316}, Absent, Absent]]
                  - [[{Expiring: 29308}, Absent, Absent], [{Expiring: 29301}, Absent, Absent]]
                  - [[{Expiring: 29297}, Absent, Absent], [{Expiring: 29287}, Absent, Absent]]
                  - [*130, [{Expiring: 29279}, Absent, Absent]]
                  - [*131, [Absent, Absent, Absent]]
                  - *132
                  - [[{Expiring: 29952}, Absent, Absent], [{Expiring: 29949}, Absent, Absent]]
                  - [&144 [{Expiring: 29947}, Absent, Absent], [{Expiring: 29936}, Absent, Absent]]
                  - [&140 [{Expiring: 29934}, Absent, Absent], [{Expiring: 29932}, Absent, Absent]]
                  - [[{Expiring: 29928}, Absent, Absent], [Absent, Absent, Absent]]
            has_references: false
          - trial: {plan: &133 {order: [A, Worker, Worker, B], pauses: [*99], swaps_workers: false}, conditions: *80, is_replay: false}
            run:
              Ok:
                plan: *133
                fault: null
                steps:
                - *38
                - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798831873.1213715 b6fd2223-329a-46db-\u2026; HSET unacked b6fd2223-329a-46db-\u2026 [{\"body\": \"W1siIEZP\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798831873.1213715", !bytes 'b6fd2223-329a-46db-a30c-3bfd89bdc5cf', !bytes 'unacked', !bytes 'b6fd2223-329a-46db-a30c-3bfd89bdc5cf', !bytes "[{\"body\": \"W1siIEZPUiBVUERBVEUiXSwge30sIHsiY2FsbGJhY2tzIjogbnVsbCwgImVycmJhY2tzIjogbnVsbCwgImNoYWluIjogbnVsbCwgImNob3JkIjogbnVsbH1d\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \""], keys: *2, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *85
                - {slot: Worker2, statement: {Redis: {name: SET, text: "SET product:1 e79fd0a8061911f2a23\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes 'e79fd0a8061911f2a23602fc00000001', [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index b6fd2223-329a-46db-\u2026; HDEL unacked b6fd2223-329a-46db-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes 'b6fd2223-329a-46db-a30c-3bfd89bdc5cf', !bytes 'unacked', !bytes 'b6fd2223-329a-46db-a30c-3bfd89bdc5cf'], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *39
                - *61
                - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798831873.297113 ba99ae82-a37f-48f6-\u2026; HSET unacked ba99ae82-a37f-48f6-\u2026 [{\"body\": \"W1siIEZP\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798831873.297113", !bytes 'ba99ae82-a37f-48f6-9fb7-8b19d19763fc', !bytes 'unacked', !bytes 'ba99ae82-a37f-48f6-9fb7-8b19d19763fc', !bytes "[{\"body\": \"W1siIEZPUiBVUERBVEUiXSwge30sIHsiY2FsbGJhY2tzIjogbnVsbCwgImVycmJhY2tzIjogbnVsbCwgImNoYWluIjogbnVsbCwgImNob3JkIjogbnVsbH1d\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \""], keys: *2, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *87
                - &134 {slot: Worker1, statement: &135 {Redis: {name: SET, text: "SET product:1 e7b32c34061911f2816\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes 'e7b32c34061911f2816e02fc00000001', [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index ba99ae82-a37f-48f6-\u2026; HDEL unacked ba99ae82-a37f-48f6-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes 'ba99ae82-a37f-48f6-9fb7-8b19d19763fc', !bytes 'unacked', !bytes 'ba99ae82-a37f-48f6-9fb7-8b19d19763fc'], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDE4ODcwLCAiY2xvY2siOiA0OCwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAxLCAicHJvY2Vzc2VkIjogMTQsICJsb2FkYXZnIjogWzguODIsIDguNjYsIDcuNjRdLC"], keys: *10, script_hash: null, parts: []}}, preamble: [], session: {Sql: 10}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - *134
                - *134
                - *134
                - *134
                - {slot: Worker1, statement: *135, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *40
                - *41
                - {slot: Worker2, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 e79fd0a8061911f2a23\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes 'e79fd0a8061911f2a23602fc00000001'], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *9
                - *43
                - *44
                - *45
                - {slot: Worker1, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 e7b32c34061911f2816\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes 'e7b32c34061911f2816e02fc00000001'], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDE4ODcyLCAiY2xvY2siOiA0NywgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogMTIsICJsb2FkYXZnIjogWzguMzYsIDguNTYsIDcuNjFdLC"], keys: *10, script_hash: null, parts: []}}, preamble: [], session: {Sql: 12}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - *64
                events: [{Answered: 0}, {Ended: A}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 6}, {Ended: B}, {Answered: 7}, {Answered: 9}, {Answered: 10}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Polled: Worker1}, {Answered: 5}, {Answered: 17}, {Answered: 18}, {Answered: 19}, {Answered: 16}, {Answered: 21}, {Answered: 22}, {Answered: 23}, {Answered: 24}, {Answered: 11}, {Answered: 25}]
                trace:
                - *46
                - *16
                - *17
                - *18
                - *136
                - *111
                - *112
                - &142 [*137, 10]
                - *95
                - *96
                - *97
                - *98
                - *138
                - *120
                - *121
                - *102
                - *103
                - *123
                - *124
                - *125
                - *126
                reached: 1
                exchanges: *59
                endings: *33
                logs: {}
                state:
                  has_fetched_job: true
                  clock: {start: 1798831873.0563552, length: 1.8091232776641846}
                  changes: *34
                  calls: []
                  violation: null
                  keys: *35
                  persistent_keys: [[0, !bytes "_kombu.binding.celery"]]
                  expired_keys: []
                  ports: *36
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *80
                  states:
                  - *81
                  - *82
                  - *128
                  - [&153 [{Expiring: 29992}, Persistent, Timestamped], [{Expiring: 29988}, Absent, Absent]]
                  - [[{Expiring: 29905}, Absent, Absent], &147 [{Expiring: 29899}, Absent, Absent]]
                  - [[{Expiring: 29892}, Absent, Absent], [{Expiring: 29890}, Persistent, Timestamped]]
                  - [[{Expiring: 29879}, Persistent, Timestamped], [{Expiring: 29874}, Persistent, Timestamped]]
                  - [[{Expiring: 29869}, Persistent, Timestamped], [{Expiring: 29864}, Absent, Absent]]
                  - [[{Expiring: 29767}, Absent, Absent], [{Expiring: 29763}, Absent, Absent]]
                  - [[{Expiring: 29658}, Absent, Absent], [{Expiring: 29654}, Absent, Absent]]
                  - [[{Expiring: 29546}, Absent, Absent], [{Expiring: 29535}, Absent, Absent]]
                  - [[{Expiring: 29408}, Absent, Absent], [{Expiring: 29401}, Absent, Absent]]
                  - [*139, [{Expiring: 29275}, Absent, Absent]]
                  - [[{Expiring: 29269}, Absent, Absent], [{Expiring: 29233}, Absent, Absent]]
                  - [[{Expiring: 29199}, Absent, Absent], [{Expiring: 29177}, Absent, Absent]]
                  - [[{Expiring: 29157}, Absent, Absent], [Absent, Absent, Absent]]
                  - [[Absent, Absent, Absent], [{Expiring: 29992}, Absent, Absent]]
                  - [[{Expiring: 29944}, Absent, Absent], *140]
                  - [[{Expiring: 29925}, Absent, Absent], &146 [{Expiring: 29917}, Absent, Absent]]
                  - [[{Expiring: 29909}, Absent, Absent], [{Expiring: 29908}, Absent, Absent]]
                  - [[{Expiring: 29897}, Absent, Absent], [Absent, Absent, Absent]]
            has_references: false
          - trial: {plan: *133, conditions: &143 {keys: *75, expiring: [0], is_real_time: false}, is_replay: false}
            run:
              Ok:
                plan: *133
                fault: null
                steps:
                - *38
                - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798831875.0870728 efecdf06-c963-4f16-\u2026; HSET unacked efecdf06-c963-4f16-\u2026 [{\"body\": \"W1siIEZP\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798831875.0870728", !bytes 'efecdf06-c963-4f16-8973-4918b76ddc3f', !bytes 'unacked', !bytes 'efecdf06-c963-4f16-8973-4918b76ddc3f', !bytes "[{\"body\": \"W1siIEZPUiBVUERBVEUiXSwge30sIHsiY2FsbGJhY2tzIjogbnVsbCwgImVycmJhY2tzIjogbnVsbCwgImNoYWluIjogbnVsbCwgImNob3JkIjogbnVsbH1d\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \""], keys: *2, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *85
                - {slot: Worker2, statement: {Redis: {name: SET, text: "SET product:1 e8cfc42e061911f2a23\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes 'e8cfc42e061911f2a23602fc00000001', [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index efecdf06-c963-4f16-\u2026; HDEL unacked efecdf06-c963-4f16-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes 'efecdf06-c963-4f16-8973-4918b76ddc3f', !bytes 'unacked', !bytes 'efecdf06-c963-4f16-8973-4918b76ddc3f'], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: *5, preamble: [BEGIN], session: {Sql: 5}, stage: Delivered, reply: *13, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *61
                - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798831875.3064823 51c61ad2-1a5a-4a14-\u2026; HSET unacked 51c61ad2-1a5a-4a14-\u2026 [{\"body\": \"W1siIEZP\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798831875.3064823", !bytes "51c61ad2-1a5a-4a14-9751-4e7b02383500", !bytes 'unacked', !bytes "51c61ad2-1a5a-4a14-9751-4e7b02383500", !bytes "[{\"body\": \"W1siIEZPUiBVUERBVEUiXSwge30sIHsiY2FsbGJhY2tzIjogbnVsbCwgImVycmJhY2tzIjogbnVsbCwgImNoYWluIjogbnVsbCwgImNob3JkIjogbnVsbH1d\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \""], keys: *2, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *64
                - {slot: Worker1, statement: {Redis: {name: SET, text: "SET product:1 e8e9f632061911f2816\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes 'e8e9f632061911f2816e02fc00000001', [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index 51c61ad2-1a5a-4a14-\u2026; HDEL unacked 51c61ad2-1a5a-4a14-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "51c61ad2-1a5a-4a14-9751-4e7b02383500", !bytes 'unacked', !bytes "51c61ad2-1a5a-4a14-9751-4e7b02383500"], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: *5, preamble: [BEGIN], session: {Sql: 10}, stage: Delivered, reply: *11, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: *12, preamble: [], session: {Sql: 10}, stage: Delivered, reply: *6, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *141
                - {slot: Worker1, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 e8e9f632061911f2816\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes 'e8e9f632061911f2816e02fc00000001'], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: *14, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *6, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *41
                - {slot: Worker2, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 e8cfc42e061911f2a23\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes 'e8cfc42e061911f2a23602fc00000001'], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *9
                events: [{Answered: 0}, {Ended: A}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {LockExpired: Worker2}, {Answered: 6}, {Ended: B}, {Answered: 7}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 5}, {Answered: 15}, {Answered: 16}, {Answered: 17}]
                trace:
                - *46
                - *16
                - *17
                - *18
                - *136
                - *111
                - *112
                - *142
                - [{id: *99, position: 1, pauses_before: 1, is_uncontended: false}, 11]
                - [&180 {id: *60, position: 1, pauses_before: 1, is_uncontended: false}, 12]
                - [&181 {id: *68, position: 1, pauses_before: 1, is_uncontended: false}, 13]
                - [&182 {id: *69, position: 1, pauses_before: 1, is_uncontended: false}, 14]
                - [&179 {id: *70, position: 2, pauses_before: 1, is_uncontended: false}, 5]
                - [&183 {id: *71, position: 2, pauses_before: 1, is_uncontended: false}, 15]
                - [&184 {id: *72, position: 2, pauses_before: 1, is_uncontended: false}, 16]
                - [&185 {id: *73, position: 2, pauses_before: 1, is_uncontended: false}, 17]
                reached: 1
                exchanges: *59
                endings: *33
                logs:
                  Worker2: "[2027-01-01 19:31:15,926: ERROR/ForkPoolWorker-2] Task sell[ff57a77a-e93a-44e2-8054-c7622d2be255] raised unexpected: server:LockNotOwnedError\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/celery/app/trace.py\", line 453, in trace_task\n    R = retval = fun(*args, **kwargs)\n                 ^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/celery/app/trace.py\", line 736, in __protected_call__\n    return self.run(*args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/celery_shop.py\", line 19, in sell\n    with store.lock(\"product:1\", timeout=30), psycopg.connect(os.environ[\"DATABASE_URL\"]) as db:\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 182, in __exit__\n    self.release()\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 276, in release\n    self.do_release(expected_token)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 282, in do_release\n    raise LockNotOwnedError(\nredis.exceptions.LockNotOwnedError: Cannot release a lock that's no longer owned\n"
                state:
                  has_fetched_job: true
                  clock: {start: 1798831874.9416757, length: 1.6127634048461914}
                  changes: *34
                  calls: []
                  violation: null
                  keys: *35
                  persistent_keys: [[0, !bytes "_kombu.binding.celery"]]
                  expired_keys: []
                  ports: *36
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *143
                  states:
                  - *81
                  - *82
                  - *128
                  - [&165 [{Expiring: 29996}, Persistent, Timestamped], [{Expiring: 29983}, Absent, Absent]]
                  - *81
                  - *82
                  - [[Absent, Persistent, Timestamped], [{Expiring: 29997}, Persistent, Timestamped]]
                  - [&156 [{Expiring: 29986}, Persistent, Timestamped], [{Expiring: 29977}, Absent, Absent]]
                  - [[{Expiring: 29950}, Absent, Absent], *144]
                  - [*145, *146]
                  - [*147, [{Expiring: 29887}, Absent, Absent]]
                  - [[{Expiring: 29867}, Absent, Absent], [Absent, Absent, Absent]]
                  - *81
                  - *81
                  - *81
                  - *81
            has_references: false
          - trial:
              plan: &148 {order: [A, Worker, Worker, B], pauses: [*69, *70], swaps_workers: false}
              conditions: *143
              is_replay: false
            run:
              Ok:
                plan: *148
                fault: null
                steps:
                - *38
                - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798831876.7071197 b001a548-54aa-4f16-\u2026; HSET unacked b001a548-54aa-4f16-\u2026 [{\"body\": \"W1siIEZP\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798831876.7071197", !bytes 'b001a548-54aa-4f16-90ff-b42d6f9c702b', !bytes 'unacked', !bytes 'b001a548-54aa-4f16-90ff-b42d6f9c702b', !bytes "[{\"body\": \"W1siIEZPUiBVUERBVEUiXSwge30sIHsiY2FsbGJhY2tzIjogbnVsbCwgImVycmJhY2tzIjogbnVsbCwgImNoYWluIjogbnVsbCwgImNob3JkIjogbnVsbH1d\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \""], keys: *2, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: *3, preamble: [], session: {Sql: 3}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: {Redis: {name: SET, text: "SET product:1 e9c09142061911f2816\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes 'e9c09142061911f2816e02fc00000001', [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index b001a548-54aa-4f16-\u2026; HDEL unacked b001a548-54aa-4f16-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes 'b001a548-54aa-4f16-90ff-b42d6f9c702b', !bytes 'unacked', !bytes 'b001a548-54aa-4f16-90ff-b42d6f9c702b'], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: *5, preamble: [BEGIN], session: {Sql: 5}, stage: Delivered, reply: *11, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDE4ODcwLCAiY2xvY2siOiA1MSwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAxLCAicHJvY2Vzc2VkIjogMTYsICJsb2FkYXZnIjogWzguMzYsIDguNTYsIDcuNjFdLC"], keys: *10, script_hash: null, parts: []}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDE4ODcyLCAiY2xvY2siOiA1MCwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogMTMsICJsb2FkYXZnIjogWzguMzYsIDguNTYsIDcuNjFdLC"], keys: *10, script_hash: null, parts: []}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: *12, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *6, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 e9c09142061911f2816\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes 'e9c09142061911f2816e02fc00000001'], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &159 {slot: B, statement: *1, preamble: [], session: {Sql: 8}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798831877.037763 4115d06d-b2bd-4f8a-\u2026; HSET unacked 4115d06d-b2bd-4f8a-\u2026 [{\"body\": \"W1siIEZP\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798831877.037763", !bytes "4115d06d-b2bd-4f8a-aae5-52488155e1d8", !bytes 'unacked', !bytes "4115d06d-b2bd-4f8a-aae5-52488155e1d8", !bytes "[{\"body\": \"W1siIEZPUiBVUERBVEUiXSwge30sIHsiY2FsbGJhY2tzIjogbnVsbCwgImVycmJhY2tzIjogbnVsbCwgImNoYWluIjogbnVsbCwgImNob3JkIjogbnVsbH1d\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \""], keys: *2, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: *3, preamble: [], session: {Sql: 10}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: {Redis: {name: SET, text: "SET product:1 e9f86efa061911f2a23\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes 'e9f86efa061911f2a23602fc00000001', [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 11}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index 4115d06d-b2bd-4f8a-\u2026; HDEL unacked 4115d06d-b2bd-4f8a-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "4115d06d-b2bd-4f8a-aae5-52488155e1d8", !bytes 'unacked', !bytes "4115d06d-b2bd-4f8a-aae5-52488155e1d8"], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &168 {slot: Worker2, statement: *5, preamble: [BEGIN], session: {Sql: 12}, stage: Delivered, reply: *13, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &169 {slot: Worker2, statement: *14, preamble: [], session: {Sql: 12}, stage: Delivered, reply: *6, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - &170 {slot: Worker2, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 12}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 e9f86efa061911f2a23\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes 'e9f86efa061911f2a23602fc00000001'], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 11}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: *3, preamble: [], session: {Sql: 10}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Ended: A}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 8}, {Answered: 9}, {Paused: 10}, {LockExpired: Worker1}, {Answered: 7}, {Answered: 11}, {Ended: B}, {Answered: 12}, {Answered: 14}, {Answered: 15}, {Paused: 16}, {Answered: 10}, {Answered: 6}, {Answered: 16}, {Answered: 17}, {Answered: 18}, {Answered: 19}]
                trace:
                - *46
                - [&172 {id: *149, position: 1, pauses_before: 0, is_uncontended: false}, 1]
                - [&173 {id: *150, position: 1, pauses_before: 0, is_uncontended: false}, 3]
                - [&174 {id: *83, position: 1, pauses_before: 0, is_uncontended: false}, 4]
                - [&175 {id: *99, position: 1, pauses_before: 0, is_uncontended: false}, 5]
                - [{id: *60, position: 1, pauses_before: 0, is_uncontended: false}, 8]
                - [{id: *68, position: 1, pauses_before: 0, is_uncontended: false}, 9]
                - [*92, 11]
                - [&177 {id: *65, position: 2, pauses_before: 1, is_uncontended: false}, 12]
                - [&178 {id: *66, position: 2, pauses_before: 1, is_uncontended: false}, 14]
                - [*151, 15]
                - [{id: *69, position: 1, pauses_before: 2, is_uncontended: false}, 10]
                - [{id: *70, position: 2, pauses_before: 2, is_uncontended: false}, 16]
                - [{id: *71, position: 2, pauses_before: 2, is_uncontended: false}, 17]
                - [{id: *72, position: 2, pauses_before: 2, is_uncontended: false}, 18]
                - [{id: *73, position: 2, pauses_before: 2, is_uncontended: false}, 19]
                reached: 2
                exchanges: *59
                endings: *33
                logs:
                  Worker1: "[2027-01-01 19:31:17,246: ERROR/ForkPoolWorker-2] Task sell[af32a2e3-cdeb-42b0-9b21-61913eafbeee] raised unexpected: server:LockNotOwnedError\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/celery/app/trace.py\", line 453, in trace_task\n    R = retval = fun(*args, **kwargs)\n                 ^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/celery/app/trace.py\", line 736, in __protected_call__\n    return self.run(*args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/celery_shop.py\", line 19, in sell\n    with store.lock(\"product:1\", timeout=30), psycopg.connect(os.environ[\"DATABASE_URL\"]) as db:\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 182, in __exit__\n    self.release()\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 276, in release\n    self.do_release(expected_token)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 282, in do_release\n    raise LockNotOwnedError(\nredis.exceptions.LockNotOwnedError: Cannot release a lock that's no longer owned\n"
                state:
                  has_fetched_job: true
                  clock: {start: 1798831876.616908, length: 1.658433198928833}
                  changes: *34
                  calls: []
                  violation: null
                  keys: *35
                  persistent_keys: [[0, !bytes "_kombu.binding.celery"]]
                  expired_keys: []
                  ports: *36
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *143
                  states:
                  - *81
                  - *82
                  - *152
                  - [*153, [{Expiring: 29980}, Absent, Absent]]
                  - [[{Expiring: 29926}, Absent, Absent], &198 [{Expiring: 29896}, Absent, Absent]]
                  - [[{Expiring: 29877}, Absent, Absent], [{Expiring: 29832}, Absent, Absent]]
                  - [*154, [{Expiring: 29814}, Absent, Absent]]
                  - *81
                  - *82
                  - *155
                  - [*156, [{Expiring: 29976}, Absent, Absent]]
                  - [*157, [{Expiring: 29918}, Absent, Absent]]
                  - [[{Expiring: 29272}, Absent, Absent], [{Expiring: 29264}, Absent, Absent]]
                  - [[{Expiring: 29253}, Absent, Absent], [{Expiring: 29239}, Absent, Absent]]
                  - [[{Expiring: 29221}, Absent, Absent], [{Expiring: 29204}, Absent, Absent]]
                  - [[{Expiring: 29192}, Absent, Absent], [Absent, Absent, Absent]]
            has_references: false
          - trial: {plan: &158 {order: [A, Worker, Worker, B], pauses: [*68], swaps_workers: false}, conditions: *143, is_replay: false}
            run:
              Ok:
                plan: *158
                fault: null
                steps:
                - *38
                - {slot: Worker1, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &167 {Value: "celery {\"body\": \"W1siIEZPU\u2026"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798831878.5770638 c653e70a-2d74-415c-\u2026; HSET unacked c653e70a-2d74-415c-\u2026 [{\"body\": \"W1siIEZP\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798831878.5770638", !bytes 'c653e70a-2d74-415c-9875-642fe4f9b492', !bytes 'unacked', !bytes 'c653e70a-2d74-415c-9875-642fe4f9b492', !bytes "[{\"body\": \"W1siIEZPUiBVUERBVEUiXSwge30sIHsiY2FsbGJhY2tzIjogbnVsbCwgImVycmJhY2tzIjogbnVsbCwgImNoYWluIjogbnVsbCwgImNob3JkIjogbnVsbH1d\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \""], keys: *2, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: *3, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: {Redis: {name: SET, text: "SET product:1 eae68ce8061911f2a23\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes 'eae68ce8061911f2a23602fc00000001', [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index c653e70a-2d74-415c-\u2026; HDEL unacked c653e70a-2d74-415c-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes 'c653e70a-2d74-415c-9875-642fe4f9b492', !bytes 'unacked', !bytes 'c653e70a-2d74-415c-9875-642fe4f9b492'], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *86
                - {slot: Worker2, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDE4ODcyLCAiY2xvY2siOiA1MywgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAxLCAicHJvY2Vzc2VkIjogMTUsICJsb2FkYXZnIjogWzguMjUsIDguNTQsIDcuNjFdLC"], keys: *10, script_hash: null, parts: []}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - *90
                - *91
                - *159
                - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798831879.4045389 f67bb316-2ef2-4c27-\u2026; HSET unacked f67bb316-2ef2-4c27-\u2026 [{\"body\": \"W1siIEZP\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798831879.4045389", !bytes 'f67bb316-2ef2-4c27-8c4b-c4f3bc908d9a', !bytes 'unacked', !bytes 'f67bb316-2ef2-4c27-8c4b-c4f3bc908d9a', !bytes "[{\"body\": \"W1siIEZPUiBVUERBVEUiXSwge30sIHsiY2FsbGJhY2tzIjogbnVsbCwgImVycmJhY2tzIjogbnVsbCwgImNoYWluIjogbnVsbCwgImNob3JkIjogbnVsbH1d\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \""], keys: *2, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDE4ODcwLCAiY2xvY2siOiA1NCwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogMTYsICJsb2FkYXZnIjogWzguMjUsIDguNTQsIDcuNjFdLC"], keys: *10, script_hash: null, parts: []}}, preamble: [], session: {Sql: 10}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: {Redis: {name: SET, text: "SET product:1 eb9b2856061911f2816\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes 'eb9b2856061911f2816e02fc00000001', [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 11}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index f67bb316-2ef2-4c27-\u2026; HDEL unacked f67bb316-2ef2-4c27-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes 'f67bb316-2ef2-4c27-8c4b-c4f3bc908d9a', !bytes 'unacked', !bytes 'f67bb316-2ef2-4c27-8c4b-c4f3bc908d9a'], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: *5, preamble: [BEGIN], session: {Sql: 12}, stage: Delivered, reply: *13, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 eae68ce8061911f2a23\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes 'eae68ce8061911f2a23602fc00000001'], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: *3, preamble: [], session: {Sql: 4}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: *3, preamble: [], session: {Sql: 2}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: *14, preamble: [], session: {Sql: 12}, stage: Delivered, reply: *6, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 12}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 eb9b2856061911f2816\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes 'eb9b2856061911f2816e02fc00000001'], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 11}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Ended: A}, {Answered: 2}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 8}, {Paused: 9}, {LockExpired: Worker2}, {Answered: 10}, {Answered: 1}, {Ended: B}, {Answered: 11}, {Answered: 12}, {Answered: 14}, {Answered: 15}, {Waited: 16}, {Answered: 9}, {Answered: 16}, {Answered: 17}, {Answered: 7}, {Answered: 20}, {Answered: 21}, {Answered: 22}]
                trace:
                - *46
                - [*160, 2]
                - [*161, 4]
                - [*162, 5]
                - *163
                - [*20, 8]
                - &176 [*92, 10]
                - [*93, 11]
                - [*94, 14]
                - [*137, 15]
                - [*104, 16]
                - [*101, 9]
                - [*164, 17]
                - [*105, 20]
                - [*106, 21]
                - [*107, 22]
                reached: 1
                exchanges: *59
                endings: *33
                logs:
                  Worker2: "[2027-01-01 19:31:20,519: ERROR/ForkPoolWorker-2] Task sell[d39349b1-60b3-4e6d-8a8a-5afc6dbeceae] raised unexpected: server:LockNotOwnedError\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/celery/app/trace.py\", line 453, in trace_task\n    R = retval = fun(*args, **kwargs)\n                 ^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/celery/app/trace.py\", line 736, in __protected_call__\n    return self.run(*args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/celery_shop.py\", line 19, in sell\n    with store.lock(\"product:1\", timeout=30), psycopg.connect(os.environ[\"DATABASE_URL\"]) as db:\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 182, in __exit__\n    self.release()\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 276, in release\n    self.do_release(expected_token)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 282, in do_release\n    raise LockNotOwnedError(\nredis.exceptions.LockNotOwnedError: Cannot release a lock that's no longer owned\n"
                state:
                  has_fetched_job: true
                  clock: {start: 1798831878.4028566, length: 3.4023892879486084}
                  changes: *34
                  calls: []
                  violation: null
                  keys: *35
                  persistent_keys: [[0, !bytes "_kombu.binding.celery"]]
                  expired_keys: []
                  ports: *36
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *143
                  states:
                  - *81
                  - *82
                  - [[Absent, Persistent, Timestamped], [{Expiring: 29990}, Persistent, Timestamped]]
                  - [[{Expiring: 29940}, Persistent, Timestamped], [{Expiring: 29845}, Absent, Absent]]
                  - [[{Expiring: 29773}, Absent, Absent], [{Expiring: 29705}, Absent, Absent]]
                  - [[{Expiring: 29615}, Absent, Absent], [{Expiring: 29557}, Absent, Absent]]
                  - *81
                  - *82
                  - &196 [[Absent, Persistent, Timestamped], *165]
                  - [[{Expiring: 29973}, Persistent, Timestamped], &186 [{Expiring: 29883}, Absent, Absent]]
                  - [[{Expiring: 29875}, Absent, Absent], [{Expiring: 29816}, Absent, Absent]]
                  - [[{Expiring: 29766}, Absent, Absent], [{Expiring: 29672}, Absent, Absent]]
                  - [[{Expiring: 29576}, Absent, Absent], [{Expiring: 29496}, Absent, Absent]]
                  - [[{Expiring: 28687}, Absent, Absent], [{Expiring: 28629}, Absent, Absent]]
                  - [[{Expiring: 28568}, Absent, Absent], [{Expiring: 28560}, Absent, Absent]]
                  - [[{Expiring: 28540}, Absent, Absent], [Absent, Absent, Absent]]
            has_references: false
          - trial: {plan: *166, conditions: *143, is_replay: false}
            run:
              Ok:
                plan: *166
                fault: null
                steps:
                - {slot: Worker1, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDE4ODcwLCAiY2xvY2siOiA1NywgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogMTcsICJsb2FkYXZnIjogWzguMjUsIDguNTQsIDcuNjFdLC"], keys: *10, script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: *3, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *167, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798831882.254413 4eba5224-bb55-42ff-\u2026; HSET unacked 4eba5224-bb55-42ff-\u2026 [{\"body\": \"W1siIEZP\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798831882.254413", !bytes "4eba5224-bb55-42ff-9739-49f8e7513699", !bytes 'unacked', !bytes "4eba5224-bb55-42ff-9739-49f8e7513699", !bytes "[{\"body\": \"W1siIEZPUiBVUERBVEUiXSwge30sIHsiY2FsbGJhY2tzIjogbnVsbCwgImVycmJhY2tzIjogbnVsbCwgImNoYWluIjogbnVsbCwgImNob3JkIjogbnVsbH1d\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \""], keys: *2, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: *3, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: {Redis: {name: SET, text: "SET product:1 ed23c106061911f2816\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes 'ed23c106061911f2816e02fc00000001', [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index 4eba5224-bb55-42ff-\u2026; HDEL unacked 4eba5224-bb55-42ff-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "4eba5224-bb55-42ff-9739-49f8e7513699", !bytes 'unacked', !bytes "4eba5224-bb55-42ff-9739-49f8e7513699"], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: *5, preamble: [BEGIN], session: {Sql: 7}, stage: Delivered, reply: *11, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: *12, preamble: [], session: {Sql: 7}, stage: Delivered, reply: *6, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: *3, preamble: [], session: {Sql: 5}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - *159
                - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798831882.756038 89cae28b-1537-40d7-\u2026; HSET unacked 89cae28b-1537-40d7-\u2026 [{\"body\": \"W1siIEZP\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798831882.756038", !bytes "89cae28b-1537-40d7-9732-82bc302938e1", !bytes 'unacked', !bytes "89cae28b-1537-40d7-9732-82bc302938e1", !bytes "[{\"body\": \"W1siIEZPUiBVUERBVEUiXSwge30sIHsiY2FsbGJhY2tzIjogbnVsbCwgImVycmJhY2tzIjogbnVsbCwgImNoYWluIjogbnVsbCwgImNob3JkIjogbnVsbH1d\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \""], keys: *2, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *85
                - {slot: Worker2, statement: {Redis: {name: SET, text: "SET product:1 ed5d4296061911f2a23\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes 'ed5d4296061911f2a23602fc00000001', [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 10}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index 89cae28b-1537-40d7-\u2026; HDEL unacked 89cae28b-1537-40d7-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "89cae28b-1537-40d7-9732-82bc302938e1", !bytes 'unacked', !bytes "89cae28b-1537-40d7-9732-82bc302938e1"], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDE4ODcyLCAiY2xvY2siOiA1NywgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAxLCAicHJvY2Vzc2VkIjogMTYsICJsb2FkYXZnIjogWzguMjUsIDguNTQsIDcuNjFdLC"], keys: *10, script_hash: null, parts: []}}, preamble: [], session: {Sql: 11}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - *168
                - {slot: Worker1, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 ed23c106061911f2816\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes 'ed23c106061911f2816e02fc00000001'], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *169
                - *170
                - {slot: Worker2, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 ed5d4296061911f2a23\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes 'ed5d4296061911f2a23602fc00000001'], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 10}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *9
                events: [{Answered: 1}, {Ended: A}, {Answered: 0}, {Answered: 3}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Paused: 8}, {LockExpired: Worker1}, {Answered: 4}, {Answered: 10}, {Answered: 2}, {Ended: B}, {Answered: 11}, {Answered: 13}, {Answered: 14}, {Waited: 16}, {Answered: 8}, {Answered: 17}, {Answered: 16}, {Answered: 18}, {Answered: 19}, {Answered: 20}, {Answered: 21}, {Answered: 15}]
                trace:
                - [*171, 1]
                - [*172, 3]
                - [*173, 5]
                - [*174, 6]
                - [*175, 7]
                - *176
                - [*177, 11]
                - [*178, 13]
                - [*151, 14]
                - [*179, 16]
                - [*180, 8]
                - [*181, 17]
                - [*182, 18]
                - [*183, 19]
                - [*184, 20]
                - [*185, 21]
                reached: 1
                exchanges: *59
                endings: *33
                logs:
                  Worker1: "[2027-01-01 19:31:23,315: ERROR/ForkPoolWorker-2] Task sell[c47665af-7065-479a-9e72-b28d381c991e] raised unexpected: server:LockNotOwnedError\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/celery/app/trace.py\", line 453, in trace_task\n    R = retval = fun(*args, **kwargs)\n                 ^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/celery/app/trace.py\", line 736, in __protected_call__\n    return self.run(*args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/celery_shop.py\", line 19, in sell\n    with store.lock(\"product:1\", timeout=30), psycopg.connect(os.environ[\"DATABASE_URL\"]) as db:\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 182, in __exit__\n    self.release()\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 276, in release\n    self.do_release(expected_token)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 282, in do_release\n    raise LockNotOwnedError(\nredis.exceptions.LockNotOwnedError: Cannot release a lock that's no longer owned\n"
                state:
                  has_fetched_job: true
                  clock: {start: 1798831881.842972, length: 2.2631874084472656}
                  changes: *34
                  calls: []
                  violation: null
                  keys: *35
                  persistent_keys: [[0, !bytes "_kombu.binding.celery"]]
                  expired_keys: []
                  ports: *36
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *143
                  states:
                  - *81
                  - *82
                  - *155
                  - &197 [[{Expiring: 29981}, Persistent, Timestamped], [{Expiring: 29964}, Absent, Absent]]
                  - [*186, *187]
                  - *81
                  - *82
                  - *152
                  - [[{Expiring: 29984}, Persistent, Timestamped], *188]
                  - [[{Expiring: 29809}, Absent, Absent], [{Expiring: 29797}, Absent, Absent]]
                  - [[{Expiring: 29769}, Absent, Absent], [{Expiring: 29729}, Absent, Absent]]
                  - [[{Expiring: 29693}, Absent, Absent], [{Expiring: 29679}, Absent, Absent]]
                  - [[{Expiring: 29640}, Absent, Absent], [{Expiring: 29584}, Absent, Absent]]
                  - [[{Expiring: 29224}, Absent, Absent], [{Expiring: 29196}, Absent, Absent]]
                  - [[{Expiring: 29174}, Absent, Absent], [{Expiring: 29156}, Absent, Absent]]
                  - [[{Expiring: 29142}, Absent, Absent], [Absent, Absent, Absent]]
            has_references: false
          - trial:
              plan: &189 {order: [A, Worker, Worker, B], pauses: [*60, *60], swaps_workers: false}
              conditions: *143
              is_replay: false
            run:
              Ok:
                plan: *189
                fault: null
                steps:
                - *38
                - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798831884.4027224 e7c54f24-db6d-48d5-\u2026; HSET unacked e7c54f24-db6d-48d5-\u2026 [{\"body\": \"W1siIEZP\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798831884.4027224", !bytes 'e7c54f24-db6d-48d5-a8b7-24b489a6ad38', !bytes 'unacked', !bytes 'e7c54f24-db6d-48d5-a8b7-24b489a6ad38', !bytes "[{\"body\": \"W1siIEZPUiBVUERBVEUiXSwge30sIHsiY2FsbGJhY2tzIjogbnVsbCwgImVycmJhY2tzIjogbnVsbCwgImNoYWluIjogbnVsbCwgImNob3JkIjogbnVsbH1d\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \""], keys: *2, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *9
                - {slot: Worker2, statement: {Redis: {name: SET, text: "SET product:1 ee61de86061911f2a23\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes 'ee61de86061911f2a23602fc00000001', [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index e7c54f24-db6d-48d5-\u2026; HDEL unacked e7c54f24-db6d-48d5-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes 'e7c54f24-db6d-48d5-a8b7-24b489a6ad38', !bytes 'unacked', !bytes 'e7c54f24-db6d-48d5-a8b7-24b489a6ad38'], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *39
                - *40
                - *61
                - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798831884.825528 373ee765-41c3-4c81-\u2026; HSET unacked 373ee765-41c3-4c81-\u2026 [{\"body\": \"W1siIEZP\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798831884.825528", !bytes "373ee765-41c3-4c81-b537-e930dad3a584", !bytes 'unacked', !bytes "373ee765-41c3-4c81-b537-e930dad3a584", !bytes "[{\"body\": \"W1siIEZPUiBVUERBVEUiXSwge30sIHsiY2FsbGJhY2tzIjogbnVsbCwgImVycmJhY2tzIjogbnVsbCwgImNoYWluIjogbnVsbCwgImNob3JkIjogbnVsbH1d\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \""], keys: *2, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *87
                - {slot: Worker1, statement: {Redis: {name: SET, text: "SET product:1 ee9873ec061911f2816\u2026 NX PX 30000", arguments: [!bytes 'product:1', !bytes 'ee9873ec061911f2816e02fc00000001', [78, 88], [80, 88], !bytes "30000"], keys: [[SET, !bytes 'product:1']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: OK}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index 373ee765-41c3-4c81-\u2026; HDEL unacked 373ee765-41c3-4c81-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "373ee765-41c3-4c81-b537-e930dad3a584", !bytes 'unacked', !bytes "373ee765-41c3-4c81-b537-e930dad3a584"], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *190
                - *41
                - {slot: Worker2, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 ee61de86061911f2a23\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes 'ee61de86061911f2a23602fc00000001'], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - *64
                - *191
                - *141
                - {slot: Worker1, statement: {Redis: {name: EVALSHA, text: "EVALSHA c3f8721cbb97f72bc19\u2026 1 product:1 ee9873ec061911f2816\u2026", arguments: [!bytes 'c3f8721cbb97f72bc19e972846bd7aaf91901658', [49], !bytes 'product:1', !bytes 'ee9873ec061911f2816e02fc00000001'], keys: [[EVALSHA, !bytes 'product:1']], script_hash: c3f8721cbb97f72bc19e972846bd7aaf91901658, parts: ["c3f8721cbb97f72bc19\u2026"]}}, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker2, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDE4ODcyLCAiY2xvY2siOiA2MCwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogMTcsICJsb2FkYXZnIjogWzguMDcsIDguNDksIDcuNl0sIC"], keys: *10, script_hash: null, parts: []}}, preamble: [], session: {Sql: 11}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                - {slot: Worker1, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDE4ODcwLCAiY2xvY2siOiA2MiwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogMTksICJsb2FkYXZnIjogWzguMDcsIDguNDksIDcuNl0sIC"], keys: *10, script_hash: null, parts: []}}, preamble: [], session: {Sql: 12}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
                events: [{Answered: 0}, {Ended: A}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Paused: 6}, {LockExpired: Worker2}, {Answered: 7}, {Ended: B}, {Answered: 8}, {Answered: 10}, {Answered: 11}, {Waited: 12}, {Paused: 6}, {Answered: 6}, {Answered: 13}, {Answered: 12}, {Answered: 14}, {Answered: 16}, {Answered: 17}, {Answered: 18}, {Answered: 20}, {Answered: 19}]
                trace:
                - *46
                - *16
                - *17
                - *18
                - *47
                - *192
                - *193
                - *194
                - *195
                - [*104, 12]
                - [{id: *60, position: 2, pauses_before: 2, is_uncontended: false}, 6]
                - [{id: *68, position: 2, pauses_before: 2, is_uncontended: false}, 13]
                - [{id: *69, position: 2, pauses_before: 2, is_uncontended: false}, 14]
                - [{id: *71, position: 1, pauses_before: 2, is_uncontended: false}, 16]
                - [{id: *72, position: 1, pauses_before: 2, is_uncontended: false}, 17]
                - [{id: *73, position: 1, pauses_before: 2, is_uncontended: false}, 18]
                reached: 2
                exchanges: *59
                endings: *33
                logs:
                  Worker2: "[2027-01-01 19:31:25,212: ERROR/ForkPoolWorker-2] Task sell[d9e32810-7727-415b-a2c8-ca7c39f1fdfb] raised unexpected: server:LockNotOwnedError\nTraceback (most recent call last):\n  File \"/locklab/.venv/lib/python3.11/site-packages/celery/app/trace.py\", line 453, in trace_task\n    R = retval = fun(*args, **kwargs)\n                 ^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/.venv/lib/python3.11/site-packages/celery/app/trace.py\", line 736, in __protected_call__\n    return self.run(*args, **kwargs)\n           ^^^^^^^^^^^^^^^^^^^^^^^^^\n  File \"/locklab/tests/fixtures/apps/locks/celery_shop.py\", line 19, in sell\n    with store.lock(\"product:1\", timeout=30), psycopg.connect(os.environ[\"DATABASE_URL\"]) as db:\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 182, in __exit__\n    self.release()\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 276, in release\n    self.do_release(expected_token)\n  File \"/locklab/.venv/lib/python3.11/site-packages/redis/lock.py\", line 282, in do_release\n    raise LockNotOwnedError(\nredis.exceptions.LockNotOwnedError: Cannot release a lock that's no longer owned\n"
                state:
                  has_fetched_job: true
                  clock: {start: 1798831884.2734537, length: 2.0629851818084717}
                  changes: *34
                  calls: []
                  violation: null
                  keys: *35
                  persistent_keys: [[0, !bytes "_kombu.binding.celery"]]
                  expired_keys: []
                  ports: *36
                  delay_queues: []
                  has_unread_keys: false
                lock_watch:
                  conditions: *143
                  states:
                  - *81
                  - *82
                  - *152
                  - [[{Expiring: 29916}, Persistent, Timestamped], [{Expiring: 29900}, Absent, Absent]]
                  - [[{Expiring: 29855}, Absent, Absent], [{Expiring: 29853}, Absent, Absent]]
                  - *81
                  - *82
                  - *196
                  - *197
                  - [*198, [{Expiring: 29884}, Absent, Absent]]
                  - [[{Expiring: 29861}, Absent, Absent], [{Expiring: 29822}, Absent, Absent]]
                  - [[{Expiring: 29760}, Absent, Absent], [{Expiring: 29738}, Absent, Absent]]
                  - [[{Expiring: 29717}, Absent, Absent], [{Expiring: 29715}, Absent, Absent]]
                  - [[{Expiring: 28976}, Absent, Absent], [{Expiring: 28962}, Absent, Absent]]
                  - [[{Expiring: 28935}, Absent, Absent], [{Expiring: 28930}, Absent, Absent]]
                  - [[{Expiring: 28922}, Absent, Absent], [Absent, Absent, Absent]]
            has_references: false
        sources: {"0": {was_tried: true, traces: [[*150, [{file: celery_shop.py, line: 19, function: sell, is_package: false}]]], naming_table: []}}
        failure: null
  unchecked: []
  independent: []
  aborted: null
