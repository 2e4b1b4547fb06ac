Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, refusals: null}
  catalog: {tables: [counters, events, jobs, lines, meta, orders, plans, seats, tags, users], indirect: [bump, one_seat], routines: [bump, one_seat], committing: [bump], triggered: [seats], deferred: {}, cascading: [], neighbours: {}, is_mutable: false}
  pairs:
  - cast: [null, false]
    progress: {coverage: {run: [1, 0], missed: [0, 0], pending: [5, 5]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, is_unfinished: false}
    evidence:
      serial:
      - plan: &56 {order: [A, Worker, Worker, B], pauses: []}
        fault: null
        steps:
        - &29 {slot: A, statement: &1 {Redis: {name: LPUSH, text: "LPUSH celery {\"body\": \"W1siL2Jyb\u2026", arguments: [!bytes 'celery', !bytes "{\"body\": \"W1siL2Jyb2tlbiJdLCB7fSwgeyJjYWxsYmFja3MiOiBudWxsLCAiZXJyYmFja3MiOiBudWxsLCAiY2hhaW4iOiBudWxsLCAiY2hvcmQiOiBudWxsfV0=\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"heade"], keys: [[LPUSH, !bytes 'celery']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798581158.8251832 70cf5f0c-2f2b-47ea-\u2026; HSET unacked 70cf5f0c-2f2b-47ea-\u2026 [{\"body\": \"W1siL2Jy\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798581158.8251832", !bytes "70cf5f0c-2f2b-47ea-a4f7-45951d2075ef", !bytes 'unacked', !bytes "70cf5f0c-2f2b-47ea-a4f7-45951d2075ef", !bytes "[{\"body\": \"W1siL2Jyb2tlbiJdLCB7fSwgeyJjYWxsYmFja3MiOiBudWxsLCAiZXJyYmFja3MiOiBudWxsLCAiY2hhaW4iOiBudWxsLCAiY2hvcmQiOiBudWxsfV0=\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"head"], keys: &2 [[ZADD, !bytes 'unacked_index'], [HSET, !bytes 'unacked']], script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &9 {slot: Worker2, statement: &3 {Redis: {name: BRPOP, text: BRPOP celery celery  3 celery  6 celery  9 1, arguments: [!bytes 'celery', !bytes "celery\x06\x163", !bytes "celery\x06\x166", !bytes "celery\x06\x169", [49]], keys: [[BRPOP, !bytes 'celery']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index 70cf5f0c-2f2b-47ea-\u2026; HDEL unacked 70cf5f0c-2f2b-47ea-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "70cf5f0c-2f2b-47ea-a4f7-45951d2075ef", !bytes 'unacked', !bytes "70cf5f0c-2f2b-47ea-a4f7-45951d2075ef"], keys: &4 [[ZREM, !bytes 'unacked_index'], [HDEL, !bytes 'unacked']], script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &10 {slot: Worker2, statement: &5 {Sql: [[SELECT n FROM counters WHERE id = 1, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: &36 {Rows: {columns: [n], first: ["0"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &11 {slot: Worker2, statement: &37 {Sql: [[UPDATE counters SET n = 0 + 50 WHERE id = 1, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: &6 {Written: {matched: 1, changed: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &93 {slot: B, statement: *1, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798581159.515196 46bf1379-289b-421b-\u2026; HSET unacked 46bf1379-289b-421b-\u2026 [{\"body\": \"W1siL2Jy\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798581159.515196", !bytes "46bf1379-289b-421b-a281-056c0adb0d20", !bytes 'unacked', !bytes "46bf1379-289b-421b-a281-056c0adb0d20", !bytes "[{\"body\": \"W1siL2Jyb2tlbiJdLCB7fSwgeyJjYWxsYmFja3MiOiBudWxsLCAiZXJyYmFja3MiOiBudWxsLCAiY2hhaW4iOiBudWxsLCAiY2hvcmQiOiBudWxsfV0=\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"head"], keys: *2, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &132 {slot: Worker1, statement: *3, preamble: [], session: {Sql: 7}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index 46bf1379-289b-421b-\u2026; HDEL unacked 46bf1379-289b-421b-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "46bf1379-289b-421b-a281-056c0adb0d20", !bytes 'unacked', !bytes "46bf1379-289b-421b-a281-056c0adb0d20"], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: *5, preamble: [], session: {Sql: 8}, stage: Delivered, reply: &13 {Rows: {columns: [n], first: ["50"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: &14 {Sql: [[UPDATE counters SET n = 50 + 50 WHERE id = 1, []]]}, preamble: [], session: {Sql: 8}, stage: Delivered, reply: *6, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Ended: A}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 7}, {Answered: 9}, {Answered: 10}, {Answered: 11}]
        trace:
        - &30 [&105 {id: &20 {actor: A, label: 2851508832, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &16 [&84 {id: &60 {actor: Worker, label: 3321030087, occurrence: 0}, position: 2, pauses_before: 0, is_uncontended: false}, 1]
        - &17 [&38 {id: &61 {actor: Worker, label: 3921674301, occurrence: 0}, position: 2, pauses_before: 0, is_uncontended: false}, 3]
        - &18 [&39 {id: &62 {actor: Worker, label: 1487150052, occurrence: 0}, position: 2, pauses_before: 0, is_uncontended: false}, 4]
        - &19 [&40 {id: &63 {actor: Worker, label: 21159193, occurrence: 0}, position: 2, pauses_before: 0, is_uncontended: false}, 5]
        - &94 [&64 {id: &15 {actor: B, label: 2851508832, occurrence: 0}, position: 3, pauses_before: 0, is_uncontended: false}, 6]
        - [&21 {id: &41 {actor: Worker, label: 3321030087, occurrence: 1}, position: 1, pauses_before: 0, is_uncontended: false}, 7]
        - [&22 {id: &42 {actor: Worker, label: 3921674301, occurrence: 1}, position: 1, pauses_before: 0, is_uncontended: false}, 9]
        - [&23 {id: &43 {actor: Worker, label: 1487150052, occurrence: 1}, position: 1, pauses_before: 0, is_uncontended: false}, 10]
        - [&24 {id: &44 {actor: Worker, label: 21159193, occurrence: 1}, position: 1, pauses_before: 0, is_uncontended: false}, 11]
        reached: 0
        exchanges: &45 [&26 {slot: A, request: 'GET /broken?buyer=1', status: 200, location: null, is_dropped: false, body: []}, &25 {slot: B, request: 'GET /broken?buyer=2', status: 200, location: null, is_dropped: false, body: []}]
        endings: &27 {A: &7 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: *7}
        logs: {}
        state:
          clock: {start: 1798581158.801808, length: 1.2329423427581787}
          changes: &28 [&31 {table: &8 {name: counters, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: n, is_key: false, data_type: "", is_generated: false}], quoted: public.counters, is_view: false}, row: ["1", "0"], count: -1}, {table: *8, row: ["1", "100"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          delay_queues: []
          has_unread_keys: false
      - plan: &65 {order: [B, Worker, Worker, A], pauses: []}
        fault: null
        steps:
        - &32 {slot: B, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798581160.0788567 ce6a666b-8690-4cdb-\u2026; HSET unacked ce6a666b-8690-4cdb-\u2026 [{\"body\": \"W1siL2Jy\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798581160.0788567", !bytes 'ce6a666b-8690-4cdb-b819-8e24db3a82d8', !bytes 'unacked', !bytes 'ce6a666b-8690-4cdb-b819-8e24db3a82d8', !bytes "[{\"body\": \"W1siL2Jyb2tlbiJdLCB7fSwgeyJjYWxsYmFja3MiOiBudWxsLCAiZXJyYmFja3MiOiBudWxsLCAiY2hhaW4iOiBudWxsLCAiY2hvcmQiOiBudWxsfV0=\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"head"], keys: *2, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *9
        - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index ce6a666b-8690-4cdb-\u2026; HDEL unacked ce6a666b-8690-4cdb-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes 'ce6a666b-8690-4cdb-b819-8e24db3a82d8', !bytes 'unacked', !bytes 'ce6a666b-8690-4cdb-b819-8e24db3a82d8'], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *10
        - *11
        - {slot: Worker1, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDE4NDA2LCAiY2xvY2siOiAyMSwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogNCwgImxvYWRhdmciOiBbMi41OCwgOC45NywgMTIuODRdLC"], keys: &12 [[PUBLISH, !bytes "/0.celeryev/worker.heartbeat"]], script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDE4NDA3LCAiY2xvY2siOiAyMSwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogMywgImxvYWRhdmciOiBbMi41OCwgOC45NywgMTIuODRdLC"], keys: *12, script_hash: null, parts: []}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *1, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798581160.787902 299acf5a-035b-46d1-\u2026; HSET unacked 299acf5a-035b-46d1-\u2026 [{\"body\": \"W1siL2Jy\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798581160.787902", !bytes "299acf5a-035b-46d1-8f78-c0d1a2afbe56", !bytes 'unacked', !bytes "299acf5a-035b-46d1-8f78-c0d1a2afbe56", !bytes "[{\"body\": \"W1siL2Jyb2tlbiJdLCB7fSwgeyJjYWxsYmFja3MiOiBudWxsLCAiZXJyYmFja3MiOiBudWxsLCAiY2hhaW4iOiBudWxsLCAiY2hvcmQiOiBudWxsfV0=\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"head"], keys: *2, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 8}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: *3, preamble: [], session: {Sql: 9}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index 299acf5a-035b-46d1-\u2026; HDEL unacked 299acf5a-035b-46d1-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "299acf5a-035b-46d1-8f78-c0d1a2afbe56", !bytes 'unacked', !bytes "299acf5a-035b-46d1-8f78-c0d1a2afbe56"], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 8}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &106 {slot: Worker1, statement: *5, preamble: [], session: {Sql: 10}, stage: Delivered, reply: *13, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &107 {slot: Worker1, statement: *14, preamble: [], session: {Sql: 10}, stage: Delivered, reply: *6, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Ended: B}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 8}, {Ended: A}, {Answered: 9}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 7}]
        trace:
        - &33 [{id: *15, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - *16
        - *17
        - *18
        - *19
        - [&76 {id: *20, position: 3, pauses_before: 0, is_uncontended: false}, 8]
        - [*21, 9]
        - [*22, 11]
        - [*23, 12]
        - [*24, 13]
        reached: 0
        exchanges: &55 [*25, *26]
        endings: *27
        logs: {}
        state:
          clock: {start: 1798581160.0459063, length: 1.262643575668335}
          changes: *28
          calls: []
          violation: null
          keys: []
          expired_keys: []
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A, Worker, Worker], pauses: []}
        fault: null
        steps:
        - *29
        - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798581161.3399856 5773394f-9a8d-4dff-\u2026; HSET unacked 5773394f-9a8d-4dff-\u2026 [{\"body\": \"W1siL2Jy\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798581161.3399856", !bytes "5773394f-9a8d-4dff-91d8-a14a52945b7a", !bytes 'unacked', !bytes "5773394f-9a8d-4dff-91d8-a14a52945b7a", !bytes "[{\"body\": \"W1siL2Jyb2tlbiJdLCB7fSwgeyJjYWxsYmFja3MiOiBudWxsLCAiZXJyYmFja3MiOiBudWxsLCAiY2hhaW4iOiBudWxsLCAiY2hvcmQiOiBudWxsfV0=\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"head"], keys: *2, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *9
        - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index 5773394f-9a8d-4dff-\u2026; HDEL unacked 5773394f-9a8d-4dff-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "5773394f-9a8d-4dff-91d8-a14a52945b7a", !bytes 'unacked', !bytes "5773394f-9a8d-4dff-91d8-a14a52945b7a"], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *10
        - *11
        - &35 {slot: Worker1, statement: *3, preamble: [], session: {Sql: 5}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Ended: A}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 5}]
        trace:
        - *30
        - *16
        - *17
        - *18
        - *19
        reached: 0
        exchanges: [*26]
        endings: {A: *7}
        logs: {}
        state:
          clock: {start: 1798581161.317609, length: 0.7463226318359375}
          changes: &34 [*31, {table: *8, row: ["1", "50"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, Worker, Worker], pauses: []}
        fault: null
        steps:
        - *32
        - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798581162.0973985 86319959-1a37-49ac-\u2026; HSET unacked 86319959-1a37-49ac-\u2026 [{\"body\": \"W1siL2Jy\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798581162.0973985", !bytes "86319959-1a37-49ac-adc9-ee452c0671a3", !bytes 'unacked', !bytes "86319959-1a37-49ac-adc9-ee452c0671a3", !bytes "[{\"body\": \"W1siL2Jyb2tlbiJdLCB7fSwgeyJjYWxsYmFja3MiOiBudWxsLCAiZXJyYmFja3MiOiBudWxsLCAiY2hhaW4iOiBudWxsLCAiY2hvcmQiOiBudWxsfV0=\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"head"], keys: *2, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *9
        - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index 86319959-1a37-49ac-\u2026; HDEL unacked 86319959-1a37-49ac-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "86319959-1a37-49ac-adc9-ee452c0671a3", !bytes 'unacked', !bytes "86319959-1a37-49ac-adc9-ee452c0671a3"], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *10
        - *11
        - {slot: Worker1, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDE4NDA2LCAiY2xvY2siOiAyNCwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogNSwgImxvYWRhdmciOiBbMi41OCwgOC45NywgMTIuODRdLC"], keys: *12, script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Ended: B}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}]
        trace:
        - *33
        - *16
        - *17
        - *18
        - *19
        reached: 0
        exchanges: [*25]
        endings: {B: *7}
        logs: {}
        state:
          clock: {start: 1798581162.0748703, length: 0.6964960098266602}
          changes: *34
          calls: []
          violation: null
          keys: []
          expired_keys: []
          delay_queues: []
          has_unread_keys: false
      - plan: &81 {order: [A, B, Worker, Worker], pauses: []}
        fault: null
        steps:
        - *29
        - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798581162.8172371 14d511db-231e-4106-\u2026; HSET unacked 14d511db-231e-4106-\u2026 [{\"body\": \"W1siL2Jy\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798581162.8172371", !bytes "14d511db-231e-4106-b6c5-8364741a4088", !bytes 'unacked', !bytes "14d511db-231e-4106-b6c5-8364741a4088", !bytes "[{\"body\": \"W1siL2Jyb2tlbiJdLCB7fSwgeyJjYWxsYmFja3MiOiBudWxsLCAiZXJyYmFja3MiOiBudWxsLCAiY2hhaW4iOiBudWxsLCAiY2hvcmQiOiBudWxsfV0=\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"head"], keys: *2, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &82 {slot: B, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798581162.8472407 5efae2b7-5e2d-45b5-\u2026; HSET unacked 5efae2b7-5e2d-45b5-\u2026 [{\"body\": \"W1siL2Jy\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798581162.8472407", !bytes "5efae2b7-5e2d-45b5-a05a-550e2cc6ed26", !bytes 'unacked', !bytes "5efae2b7-5e2d-45b5-a05a-550e2cc6ed26", !bytes "[{\"body\": \"W1siL2Jyb2tlbiJdLCB7fSwgeyJjYWxsYmFja3MiOiBudWxsLCAiZXJyYmFja3MiOiBudWxsLCAiY2hhaW4iOiBudWxsLCAiY2hvcmQiOiBudWxsfV0=\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"head"], keys: *2, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *35
        - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index 14d511db-231e-4106-\u2026; HDEL unacked 14d511db-231e-4106-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "14d511db-231e-4106-b6c5-8364741a4088", !bytes 'unacked', !bytes "14d511db-231e-4106-b6c5-8364741a4088"], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &46 {slot: Worker1, statement: *5, preamble: [], session: {Sql: 6}, stage: Delivered, reply: *36, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &47 {slot: Worker1, statement: *37, preamble: [], session: {Sql: 6}, stage: Delivered, reply: *6, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDE4NDA3LCAiY2xvY2siOiAyNCwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogNSwgImxvYWRhdmciOiBbMi41OCwgOC45NywgMTIuODRdLC"], keys: *12, script_hash: null, parts: []}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &57 {slot: Worker2, statement: *3, preamble: [], session: {Sql: 8}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index 5efae2b7-5e2d-45b5-\u2026; HDEL unacked 5efae2b7-5e2d-45b5-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "5efae2b7-5e2d-45b5-a05a-550e2cc6ed26", !bytes 'unacked', !bytes "5efae2b7-5e2d-45b5-a05a-550e2cc6ed26"], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &58 {slot: Worker2, statement: *5, preamble: [], session: {Sql: 9}, stage: Delivered, reply: *13, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &59 {slot: Worker2, statement: *14, preamble: [], session: {Sql: 9}, stage: Delivered, reply: *6, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Ended: A}, {Answered: 2}, {Ended: B}, {Answered: 1}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 3}, {Answered: 8}, {Answered: 10}, {Answered: 11}, {Answered: 12}]
        trace:
        - *30
        - &83 [{id: *15, position: 1, pauses_before: 0, is_uncontended: false}, 2]
        - *16
        - &48 [*38, 5]
        - &49 [*39, 6]
        - &50 [*40, 7]
        - &91 [&51 {id: *41, position: 3, pauses_before: 0, is_uncontended: false}, 3]
        - [&52 {id: *42, position: 3, pauses_before: 0, is_uncontended: false}, 10]
        - [&53 {id: *43, position: 3, pauses_before: 0, is_uncontended: false}, 11]
        - &87 [&54 {id: *44, position: 3, pauses_before: 0, is_uncontended: false}, 12]
        reached: 0
        exchanges: *45
        endings: *27
        logs: {}
        state:
          clock: {start: 1798581162.7851377, length: 1.00205397605896}
          changes: *28
          calls: []
          violation: null
          keys: []
          expired_keys: []
          delay_queues: []
          has_unread_keys: false
      - plan: &88 {order: [B, A, Worker, Worker], pauses: []}
        fault: null
        steps:
        - *32
        - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798581163.8399847 8b7e3524-695d-4fed-\u2026; HSET unacked 8b7e3524-695d-4fed-\u2026 [{\"body\": \"W1siL2Jy\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798581163.8399847", !bytes "8b7e3524-695d-4fed-9c77-a906d27a0218", !bytes 'unacked', !bytes "8b7e3524-695d-4fed-9c77-a906d27a0218", !bytes "[{\"body\": \"W1siL2Jyb2tlbiJdLCB7fSwgeyJjYWxsYmFja3MiOiBudWxsLCAiZXJyYmFja3MiOiBudWxsLCAiY2hhaW4iOiBudWxsLCAiY2hvcmQiOiBudWxsfV0=\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"head"], keys: *2, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &89 {slot: A, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &109 {slot: Worker1, statement: *3, preamble: [], session: {Sql: 4}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798581163.9288697 4265e1ef-0dcb-42b0-\u2026; HSET unacked 4265e1ef-0dcb-42b0-\u2026 [{\"body\": \"W1siL2Jy\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798581163.9288697", !bytes "4265e1ef-0dcb-42b0-aee7-e8f8cb8be648", !bytes 'unacked', !bytes "4265e1ef-0dcb-42b0-aee7-e8f8cb8be648", !bytes "[{\"body\": \"W1siL2Jyb2tlbiJdLCB7fSwgeyJjYWxsYmFja3MiOiBudWxsLCAiZXJyYmFja3MiOiBudWxsLCAiY2hhaW4iOiBudWxsLCAiY2hvcmQiOiBudWxsfV0=\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"head"], keys: *2, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index 8b7e3524-695d-4fed-\u2026; HDEL unacked 8b7e3524-695d-4fed-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "8b7e3524-695d-4fed-9c77-a906d27a0218", !bytes 'unacked', !bytes "8b7e3524-695d-4fed-9c77-a906d27a0218"], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *46
        - *47
        - &69 {slot: Worker2, statement: *3, preamble: [], session: {Sql: 7}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index 4265e1ef-0dcb-42b0-\u2026; HDEL unacked 4265e1ef-0dcb-42b0-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "4265e1ef-0dcb-42b0-aee7-e8f8cb8be648", !bytes 'unacked', !bytes "4265e1ef-0dcb-42b0-aee7-e8f8cb8be648"], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &70 {slot: Worker2, statement: *5, preamble: [], session: {Sql: 8}, stage: Delivered, reply: *13, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &71 {slot: Worker2, statement: *14, preamble: [], session: {Sql: 8}, stage: Delivered, reply: *6, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDE4NDA2LCAiY2xvY2siOiAyNywgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogNywgImxvYWRhdmciOiBbMi40NiwgOC44MywgMTIuNzhdLC"], keys: *12, script_hash: null, parts: []}}, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Ended: B}, {Answered: 2}, {Ended: A}, {Answered: 1}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 4}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}]
        trace:
        - *33
        - &90 [{id: *20, position: 1, pauses_before: 0, is_uncontended: false}, 2]
        - *16
        - *48
        - *49
        - *50
        - [*51, 4]
        - &85 [*52, 9]
        - &86 [*53, 10]
        - &92 [*54, 11]
        reached: 0
        exchanges: *55
        endings: *27
        logs: {}
        state:
          clock: {start: 1798581163.7987921, length: 1.112966775894165}
          changes: *28
          calls: []
          violation: null
          keys: []
          expired_keys: []
          delay_queues: []
          has_unread_keys: false
      - plan: *56
        fault: null
        steps:
        - *29
        - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798581164.9566503 b239645a-fd78-4b69-\u2026; HSET unacked b239645a-fd78-4b69-\u2026 [{\"body\": \"W1siL2Jy\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798581164.9566503", !bytes 'b239645a-fd78-4b69-95fa-f28aae0017f8', !bytes 'unacked', !bytes 'b239645a-fd78-4b69-95fa-f28aae0017f8', !bytes "[{\"body\": \"W1siL2Jyb2tlbiJdLCB7fSwgeyJjYWxsYmFja3MiOiBudWxsLCAiZXJyYmFja3MiOiBudWxsLCAiY2hhaW4iOiBudWxsLCAiY2hvcmQiOiBudWxsfV0=\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"head"], keys: *2, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &66 {slot: Worker1, statement: *3, preamble: [], session: {Sql: 3}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index b239645a-fd78-4b69-\u2026; HDEL unacked b239645a-fd78-4b69-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes 'b239645a-fd78-4b69-95fa-f28aae0017f8', !bytes 'unacked', !bytes 'b239645a-fd78-4b69-95fa-f28aae0017f8'], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &67 {slot: Worker1, statement: *5, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *36, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &68 {slot: Worker1, statement: *37, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *6, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDE4NDA3LCAiY2xvY2siOiAyNywgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogNywgImxvYWRhdmciOiBbMi40NiwgOC44MywgMTIuNzhdLC"], keys: *12, script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *1, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798581165.5359685 1a9221a4-0bc3-4eec-\u2026; HSET unacked 1a9221a4-0bc3-4eec-\u2026 [{\"body\": \"W1siL2Jy\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798581165.5359685", !bytes "1a9221a4-0bc3-4eec-8881-95fc37217d3a", !bytes 'unacked', !bytes "1a9221a4-0bc3-4eec-8881-95fc37217d3a", !bytes "[{\"body\": \"W1siL2Jyb2tlbiJdLCB7fSwgeyJjYWxsYmFja3MiOiBudWxsLCAiZXJyYmFja3MiOiBudWxsLCAiY2hhaW4iOiBudWxsLCAiY2hvcmQiOiBudWxsfV0=\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"head"], keys: *2, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *57
        - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index 1a9221a4-0bc3-4eec-\u2026; HDEL unacked 1a9221a4-0bc3-4eec-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1a9221a4-0bc3-4eec-8881-95fc37217d3a", !bytes 'unacked', !bytes "1a9221a4-0bc3-4eec-8881-95fc37217d3a"], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *58
        - *59
        events: [{Answered: 0}, {Ended: A}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: B}, {Answered: 8}, {Answered: 10}, {Answered: 11}, {Answered: 12}]
        trace:
        - *30
        - &72 [&112 {id: *60, position: 1, pauses_before: 0, is_uncontended: false}, 1]
        - &73 [&113 {id: *61, position: 1, pauses_before: 0, is_uncontended: false}, 3]
        - &74 [&114 {id: *62, position: 1, pauses_before: 0, is_uncontended: false}, 4]
        - &75 [&115 {id: *63, position: 1, pauses_before: 0, is_uncontended: false}, 5]
        - [*64, 7]
        - &117 [&77 {id: *41, position: 2, pauses_before: 0, is_uncontended: false}, 8]
        - &96 [&78 {id: *42, position: 2, pauses_before: 0, is_uncontended: false}, 10]
        - &97 [&79 {id: *43, position: 2, pauses_before: 0, is_uncontended: false}, 11]
        - &98 [&80 {id: *44, position: 2, pauses_before: 0, is_uncontended: false}, 12]
        reached: 0
        exchanges: *45
        endings: *27
        logs: {}
        state:
          clock: {start: 1798581164.9258616, length: 1.298074722290039}
          changes: *28
          calls: []
          violation: null
          keys: []
          expired_keys: []
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *65
          fault: null
          steps:
          - *32
          - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798581167.669045 282e7776-9b1a-4e4c-\u2026; HSET unacked 282e7776-9b1a-4e4c-\u2026 [{\"body\": \"W1siL2Jy\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798581167.669045", !bytes "282e7776-9b1a-4e4c-90a8-f588ec23ba18", !bytes 'unacked', !bytes "282e7776-9b1a-4e4c-90a8-f588ec23ba18", !bytes "[{\"body\": \"W1siL2Jyb2tlbiJdLCB7fSwgeyJjYWxsYmFja3MiOiBudWxsLCAiZXJyYmFja3MiOiBudWxsLCAiY2hhaW4iOiBudWxsLCAiY2hvcmQiOiBudWxsfV0=\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"head"], keys: *2, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *66
          - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index 282e7776-9b1a-4e4c-\u2026; HDEL unacked 282e7776-9b1a-4e4c-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "282e7776-9b1a-4e4c-90a8-f588ec23ba18", !bytes 'unacked', !bytes "282e7776-9b1a-4e4c-90a8-f588ec23ba18"], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *67
          - *68
          - &103 {slot: A, statement: *1, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798581168.23333 ca997288-e0fc-4e39-\u2026; HSET unacked ca997288-e0fc-4e39-\u2026 [{\"body\": \"W1siL2Jy\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798581168.23333", !bytes 'ca997288-e0fc-4e39-9001-42afa51bbdfb', !bytes 'unacked', !bytes 'ca997288-e0fc-4e39-9001-42afa51bbdfb', !bytes "[{\"body\": \"W1siL2Jyb2tlbiJdLCB7fSwgeyJjYWxsYmFja3MiOiBudWxsLCAiZXJyYmFja3MiOiBudWxsLCAiY2hhaW4iOiBudWxsLCAiY2hvcmQiOiBudWxsfV0=\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"head"], keys: *2, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *69
          - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index ca997288-e0fc-4e39-\u2026; HDEL unacked ca997288-e0fc-4e39-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes 'ca997288-e0fc-4e39-9001-42afa51bbdfb', !bytes 'unacked', !bytes 'ca997288-e0fc-4e39-9001-42afa51bbdfb'], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *70
          - *71
          events: [{Answered: 0}, {Ended: B}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}, {Answered: 7}, {Answered: 9}, {Answered: 10}, {Answered: 11}]
          trace: &104
          - *33
          - *72
          - *73
          - *74
          - *75
          - [*76, 6]
          - &95 [*77, 7]
          - [*78, 9]
          - [*79, 10]
          - [*80, 11]
          reached: 0
          exchanges: *55
          endings: *27
          logs: {}
          state:
            clock: {start: 1798581167.6431427, length: 1.2900011539459229}
            changes: *28
            calls: []
            violation: null
            keys: []
            expired_keys: []
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *81
          fault: null
          steps:
          - *29
          - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798581168.9761708 f200c838-c250-48f4-\u2026; HSET unacked f200c838-c250-48f4-\u2026 [{\"body\": \"W1siL2Jy\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798581168.9761708", !bytes 'f200c838-c250-48f4-8fc8-340a82a440d5', !bytes 'unacked', !bytes 'f200c838-c250-48f4-8fc8-340a82a440d5', !bytes "[{\"body\": \"W1siL2Jyb2tlbiJdLCB7fSwgeyJjYWxsYmFja3MiOiBudWxsLCAiZXJyYmFja3MiOiBudWxsLCAiY2hhaW4iOiBudWxsLCAiY2hvcmQiOiBudWxsfV0=\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"head"], keys: *2, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *82
          - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798581169.0046055 9e6d7f69-7163-4796-\u2026; HSET unacked 9e6d7f69-7163-4796-\u2026 [{\"body\": \"W1siL2Jy\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798581169.0046055", !bytes "9e6d7f69-7163-4796-9cdb-5417327cef27", !bytes 'unacked', !bytes "9e6d7f69-7163-4796-9cdb-5417327cef27", !bytes "[{\"body\": \"W1siL2Jyb2tlbiJdLCB7fSwgeyJjYWxsYmFja3MiOiBudWxsLCAiZXJyYmFja3MiOiBudWxsLCAiY2hhaW4iOiBudWxsLCAiY2hvcmQiOiBudWxsfV0=\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"head"], keys: *2, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *35
          - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index 9e6d7f69-7163-4796-\u2026; HDEL unacked 9e6d7f69-7163-4796-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "9e6d7f69-7163-4796-9cdb-5417327cef27", !bytes 'unacked', !bytes "9e6d7f69-7163-4796-9cdb-5417327cef27"], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *46
          - *47
          - *69
          - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index f200c838-c250-48f4-\u2026; HDEL unacked f200c838-c250-48f4-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes 'f200c838-c250-48f4-8fc8-340a82a440d5', !bytes 'unacked', !bytes 'f200c838-c250-48f4-8fc8-340a82a440d5'], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *70
          - {slot: Worker2, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDE4NDA3LCAiY2xvY2siOiAzMywgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAxLCAicHJvY2Vzc2VkIjogMTEsICJsb2FkYXZnIjogWzIuMjYsIDguNjksIDEyLjcxXS"], keys: *12, script_hash: null, parts: []}}, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *71
          events: [{Answered: 0}, {Ended: A}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 1}, {Answered: 9}, {Answered: 10}, {Answered: 12}, {Answered: 11}]
          trace:
          - *30
          - *83
          - &99 [*84, 3]
          - *48
          - *49
          - *50
          - &100 [*51, 1]
          - *85
          - *86
          - *87
          reached: 0
          exchanges: *45
          endings: *27
          logs: {}
          state:
            clock: {start: 1798581168.9489684, length: 0.9729726314544678}
            changes: *28
            calls: []
            violation: null
            keys: []
            expired_keys: []
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *88
          fault: null
          steps:
          - *32
          - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798581169.963056 fcd8e93e-adcf-49c8-\u2026; HSET unacked fcd8e93e-adcf-49c8-\u2026 [{\"body\": \"W1siL2Jy\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798581169.963056", !bytes 'fcd8e93e-adcf-49c8-a1ff-1e6192d53d8b', !bytes 'unacked', !bytes 'fcd8e93e-adcf-49c8-a1ff-1e6192d53d8b', !bytes "[{\"body\": \"W1siL2Jyb2tlbiJdLCB7fSwgeyJjYWxsYmFja3MiOiBudWxsLCAiZXJyYmFja3MiOiBudWxsLCAiY2hhaW4iOiBudWxsLCAiY2hvcmQiOiBudWxsfV0=\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"head"], keys: *2, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *89
          - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798581169.9947636 fcc782da-8eaa-4062-\u2026; HSET unacked fcc782da-8eaa-4062-\u2026 [{\"body\": \"W1siL2Jy\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798581169.9947636", !bytes 'fcc782da-8eaa-4062-9954-1f222036d77a', !bytes 'unacked', !bytes 'fcc782da-8eaa-4062-9954-1f222036d77a', !bytes "[{\"body\": \"W1siL2Jyb2tlbiJdLCB7fSwgeyJjYWxsYmFja3MiOiBudWxsLCAiZXJyYmFja3MiOiBudWxsLCAiY2hhaW4iOiBudWxsLCAiY2hvcmQiOiBudWxsfV0=\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"head"], keys: *2, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *35
          - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index fcd8e93e-adcf-49c8-\u2026; HDEL unacked fcd8e93e-adcf-49c8-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes 'fcd8e93e-adcf-49c8-a1ff-1e6192d53d8b', !bytes 'unacked', !bytes 'fcd8e93e-adcf-49c8-a1ff-1e6192d53d8b'], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *46
          - *47
          - *69
          - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index fcc782da-8eaa-4062-\u2026; HDEL unacked fcc782da-8eaa-4062-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes 'fcc782da-8eaa-4062-9954-1f222036d77a', !bytes 'unacked', !bytes 'fcc782da-8eaa-4062-9954-1f222036d77a'], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *70
          - *71
          events: [{Answered: 0}, {Ended: B}, {Answered: 2}, {Ended: A}, {Answered: 1}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 3}, {Answered: 9}, {Answered: 10}, {Answered: 11}]
          trace: &101
          - *33
          - *90
          - *16
          - *48
          - *49
          - *50
          - *91
          - *85
          - *86
          - *92
          reached: 0
          exchanges: *55
          endings: *27
          logs: {}
          state:
            clock: {start: 1798581169.931967, length: 1.009507417678833}
            changes: *28
            calls: []
            violation: null
            keys: []
            expired_keys: []
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *56
          fault: null
          steps:
          - *29
          - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798581171.0203397 d4f5fb5f-658e-4cf9-\u2026; HSET unacked d4f5fb5f-658e-4cf9-\u2026 [{\"body\": \"W1siL2Jy\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798581171.0203397", !bytes 'd4f5fb5f-658e-4cf9-bd74-e1534a2075b1', !bytes 'unacked', !bytes 'd4f5fb5f-658e-4cf9-bd74-e1534a2075b1', !bytes "[{\"body\": \"W1siL2Jyb2tlbiJdLCB7fSwgeyJjYWxsYmFja3MiOiBudWxsLCAiZXJyYmFja3MiOiBudWxsLCAiY2hhaW4iOiBudWxsLCAiY2hvcmQiOiBudWxsfV0=\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"head"], keys: *2, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &102 {slot: Worker1, statement: *3, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index d4f5fb5f-658e-4cf9-\u2026; HDEL unacked d4f5fb5f-658e-4cf9-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes 'd4f5fb5f-658e-4cf9-bd74-e1534a2075b1', !bytes 'unacked', !bytes 'd4f5fb5f-658e-4cf9-bd74-e1534a2075b1'], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *67
          - *68
          - *93
          - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798581171.5921526 538c1ca1-6a85-4bfc-\u2026; HSET unacked 538c1ca1-6a85-4bfc-\u2026 [{\"body\": \"W1siL2Jy\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798581171.5921526", !bytes "538c1ca1-6a85-4bfc-a180-2b42e76bccfc", !bytes 'unacked', !bytes "538c1ca1-6a85-4bfc-a180-2b42e76bccfc", !bytes "[{\"body\": \"W1siL2Jyb2tlbiJdLCB7fSwgeyJjYWxsYmFja3MiOiBudWxsLCAiZXJyYmFja3MiOiBudWxsLCAiY2hhaW4iOiBudWxsLCAiY2hvcmQiOiBudWxsfV0=\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"head"], keys: *2, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker2, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDE4NDA3LCAiY2xvY2siOiAzNiwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogMTIsICJsb2FkYXZnIjogWzIuMjYsIDguNjksIDEyLjcxXS"], keys: *12, script_hash: null, parts: []}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *57
          - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index 538c1ca1-6a85-4bfc-\u2026; HDEL unacked 538c1ca1-6a85-4bfc-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "538c1ca1-6a85-4bfc-a180-2b42e76bccfc", !bytes 'unacked', !bytes "538c1ca1-6a85-4bfc-a180-2b42e76bccfc"], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *58
          - *59
          - *66
          events: [{Answered: 0}, {Ended: A}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 7}, {Answered: 8}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 2}]
          trace:
          - *30
          - *72
          - *73
          - *74
          - *75
          - *94
          - *95
          - *96
          - *97
          - *98
          reached: 0
          exchanges: *45
          endings: *27
          logs: {}
          state:
            clock: {start: 1798581170.9572213, length: 1.3887059688568115}
            changes: *28
            calls: []
            violation: null
            keys: []
            expired_keys: []
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *81
          fault: null
          steps:
          - *29
          - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798581172.391365 81c9f7dd-f270-46bc-\u2026; HSET unacked 81c9f7dd-f270-46bc-\u2026 [{\"body\": \"W1siL2Jy\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798581172.391365", !bytes "81c9f7dd-f270-46bc-90b7-758b509d70c3", !bytes 'unacked', !bytes "81c9f7dd-f270-46bc-90b7-758b509d70c3", !bytes "[{\"body\": \"W1siL2Jyb2tlbiJdLCB7fSwgeyJjYWxsYmFja3MiOiBudWxsLCAiZXJyYmFja3MiOiBudWxsLCAiY2hhaW4iOiBudWxsLCAiY2hvcmQiOiBudWxsfV0=\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"head"], keys: *2, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *82
          - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798581172.4274242 d11028f5-26e6-4015-\u2026; HSET unacked d11028f5-26e6-4015-\u2026 [{\"body\": \"W1siL2Jy\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798581172.4274242", !bytes 'd11028f5-26e6-4015-8116-53b20e21f6e4', !bytes 'unacked', !bytes 'd11028f5-26e6-4015-8116-53b20e21f6e4', !bytes "[{\"body\": \"W1siL2Jyb2tlbiJdLCB7fSwgeyJjYWxsYmFja3MiOiBudWxsLCAiZXJyYmFja3MiOiBudWxsLCAiY2hhaW4iOiBudWxsLCAiY2hvcmQiOiBudWxsfV0=\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"head"], keys: *2, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *35
          - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index d11028f5-26e6-4015-\u2026; HDEL unacked d11028f5-26e6-4015-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes 'd11028f5-26e6-4015-8116-53b20e21f6e4', !bytes 'unacked', !bytes 'd11028f5-26e6-4015-8116-53b20e21f6e4'], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *46
          - *47
          - *69
          - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index 81c9f7dd-f270-46bc-\u2026; HDEL unacked 81c9f7dd-f270-46bc-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "81c9f7dd-f270-46bc-90b7-758b509d70c3", !bytes 'unacked', !bytes "81c9f7dd-f270-46bc-90b7-758b509d70c3"], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *70
          - *71
          - {slot: Worker1, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDE4NDA2LCAiY2xvY2siOiAzOSwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogMTQsICJsb2FkYXZnIjogWzIuMjYsIDguNjksIDEyLjcxXS"], keys: *12, script_hash: null, parts: []}}, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 0}, {Ended: A}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 1}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}]
          trace:
          - *30
          - *83
          - *99
          - *48
          - *49
          - *50
          - *100
          - *85
          - *86
          - *92
          reached: 0
          exchanges: *45
          endings: *27
          logs: {}
          state:
            clock: {start: 1798581172.3606133, length: 0.9783432483673096}
            changes: *28
            calls: []
            violation: null
            keys: []
            expired_keys: []
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *88
          fault: null
          steps:
          - *32
          - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798581173.3721962 1fd337ac-1f96-4c1f-\u2026; HSET unacked 1fd337ac-1f96-4c1f-\u2026 [{\"body\": \"W1siL2Jy\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798581173.3721962", !bytes "1fd337ac-1f96-4c1f-8036-a696793f9653", !bytes 'unacked', !bytes "1fd337ac-1f96-4c1f-8036-a696793f9653", !bytes "[{\"body\": \"W1siL2Jyb2tlbiJdLCB7fSwgeyJjYWxsYmFja3MiOiBudWxsLCAiZXJyYmFja3MiOiBudWxsLCAiY2hhaW4iOiBudWxsLCAiY2hvcmQiOiBudWxsfV0=\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"head"], keys: *2, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *89
          - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798581173.394587 6b1bc521-7f99-46e8-\u2026; HSET unacked 6b1bc521-7f99-46e8-\u2026 [{\"body\": \"W1siL2Jy\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798581173.394587", !bytes "6b1bc521-7f99-46e8-a9ea-b09f658eea03", !bytes 'unacked', !bytes "6b1bc521-7f99-46e8-a9ea-b09f658eea03", !bytes "[{\"body\": \"W1siL2Jyb2tlbiJdLCB7fSwgeyJjYWxsYmFja3MiOiBudWxsLCAiZXJyYmFja3MiOiBudWxsLCAiY2hhaW4iOiBudWxsLCAiY2hvcmQiOiBudWxsfV0=\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"head"], keys: *2, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *35
          - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index 1fd337ac-1f96-4c1f-\u2026; HDEL unacked 1fd337ac-1f96-4c1f-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1fd337ac-1f96-4c1f-8036-a696793f9653", !bytes 'unacked', !bytes "1fd337ac-1f96-4c1f-8036-a696793f9653"], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *46
          - *47
          - *69
          - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index 6b1bc521-7f99-46e8-\u2026; HDEL unacked 6b1bc521-7f99-46e8-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "6b1bc521-7f99-46e8-a9ea-b09f658eea03", !bytes 'unacked', !bytes "6b1bc521-7f99-46e8-a9ea-b09f658eea03"], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *70
          - *71
          - {slot: Worker2, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDE4NDA3LCAiY2xvY2siOiAzOSwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogMTUsICJsb2FkYXZnIjogWzIuMTYsIDguNTYsIDEyLjY0XS"], keys: *12, script_hash: null, parts: []}}, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 0}, {Ended: B}, {Answered: 2}, {Ended: A}, {Answered: 1}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 3}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}]
          trace: *101
          reached: 0
          exchanges: *55
          endings: *27
          logs: {}
          state:
            clock: {start: 1798581173.351146, length: 0.9694647789001465}
            changes: *28
            calls: []
            violation: null
            keys: []
            expired_keys: []
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *65
          fault: null
          steps:
          - *32
          - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798581174.3648734 017b1c90-3f9e-40f7-\u2026; HSET unacked 017b1c90-3f9e-40f7-\u2026 [{\"body\": \"W1siL2Jy\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798581174.3648734", !bytes "017b1c90-3f9e-40f7-94ab-476240073a2e", !bytes 'unacked', !bytes "017b1c90-3f9e-40f7-94ab-476240073a2e", !bytes "[{\"body\": \"W1siL2Jyb2tlbiJdLCB7fSwgeyJjYWxsYmFja3MiOiBudWxsLCAiZXJyYmFja3MiOiBudWxsLCAiY2hhaW4iOiBudWxsLCAiY2hvcmQiOiBudWxsfV0=\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"head"], keys: *2, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *102
          - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index 017b1c90-3f9e-40f7-\u2026; HDEL unacked 017b1c90-3f9e-40f7-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "017b1c90-3f9e-40f7-94ab-476240073a2e", !bytes 'unacked', !bytes "017b1c90-3f9e-40f7-94ab-476240073a2e"], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *67
          - *68
          - *103
          - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798581174.9764154 a1fcada5-1805-4fa5-\u2026; HSET unacked a1fcada5-1805-4fa5-\u2026 [{\"body\": \"W1siL2Jy\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798581174.9764154", !bytes 'a1fcada5-1805-4fa5-9024-a5d0d6924bd9', !bytes 'unacked', !bytes 'a1fcada5-1805-4fa5-9024-a5d0d6924bd9', !bytes "[{\"body\": \"W1siL2Jyb2tlbiJdLCB7fSwgeyJjYWxsYmFja3MiOiBudWxsLCAiZXJyYmFja3MiOiBudWxsLCAiY2hhaW4iOiBudWxsLCAiY2hvcmQiOiBudWxsfV0=\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"head"], keys: *2, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *69
          - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index a1fcada5-1805-4fa5-\u2026; HDEL unacked a1fcada5-1805-4fa5-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes 'a1fcada5-1805-4fa5-9024-a5d0d6924bd9', !bytes 'unacked', !bytes 'a1fcada5-1805-4fa5-9024-a5d0d6924bd9'], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *70
          - *71
          - {slot: Worker1, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDE4NDA2LCAiY2xvY2siOiA0MiwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogMTYsICJsb2FkYXZnIjogWzIuMTYsIDguNTYsIDEyLjY0XS"], keys: *12, script_hash: null, parts: []}}, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *66
          events: [{Answered: 0}, {Ended: B}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: A}, {Answered: 7}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 2}]
          trace: *104
          reached: 0
          exchanges: *55
          endings: *27
          logs: {}
          state:
            clock: {start: 1798581174.3340912, length: 1.3615326881408691}
            changes: *28
            calls: []
            violation: null
            keys: []
            expired_keys: []
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *56
          fault: null
          steps:
          - *32
          - &108 {slot: A, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798581175.7487204 c03dde28-772d-4ec3-\u2026; HSET unacked c03dde28-772d-4ec3-\u2026 [{\"body\": \"W1siL2Jy\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798581175.7487204", !bytes 'c03dde28-772d-4ec3-b824-3e481293a598', !bytes 'unacked', !bytes 'c03dde28-772d-4ec3-b824-3e481293a598', !bytes "[{\"body\": \"W1siL2Jyb2tlbiJdLCB7fSwgeyJjYWxsYmFja3MiOiBudWxsLCAiZXJyYmFja3MiOiBudWxsLCAiY2hhaW4iOiBudWxsLCAiY2hvcmQiOiBudWxsfV0=\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"head"], keys: *2, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &118 {slot: Worker2, statement: *3, preamble: [], session: {Sql: 4}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index c03dde28-772d-4ec3-\u2026; HDEL unacked c03dde28-772d-4ec3-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes 'c03dde28-772d-4ec3-b824-3e481293a598', !bytes 'unacked', !bytes 'c03dde28-772d-4ec3-b824-3e481293a598'], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &119 {slot: Worker2, statement: *5, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *36, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &120 {slot: Worker2, statement: *37, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *6, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker2, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDE4NDA3LCAiY2xvY2siOiA0MiwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogMTcsICJsb2FkYXZnIjogWzIuMTYsIDguNTYsIDEyLjY0XS"], keys: *12, script_hash: null, parts: []}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798581176.4949205 b0cb45ae-aa15-44f3-\u2026; HSET unacked b0cb45ae-aa15-44f3-\u2026 [{\"body\": \"W1siL2Jy\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798581176.4949205", !bytes 'b0cb45ae-aa15-44f3-ab5f-554293e1306c', !bytes 'unacked', !bytes 'b0cb45ae-aa15-44f3-ab5f-554293e1306c', !bytes "[{\"body\": \"W1siL2Jyb2tlbiJdLCB7fSwgeyJjYWxsYmFja3MiOiBudWxsLCAiZXJyYmFja3MiOiBudWxsLCAiY2hhaW4iOiBudWxsLCAiY2hvcmQiOiBudWxsfV0=\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"head"], keys: *2, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &121 {slot: Worker1, statement: *3, preamble: [], session: {Sql: 8}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index b0cb45ae-aa15-44f3-\u2026; HDEL unacked b0cb45ae-aa15-44f3-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes 'b0cb45ae-aa15-44f3-ab5f-554293e1306c', !bytes 'unacked', !bytes 'b0cb45ae-aa15-44f3-ab5f-554293e1306c'], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &122 {slot: Worker1, statement: *5, preamble: [], session: {Sql: 9}, stage: Delivered, reply: *13, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &123 {slot: Worker1, statement: *14, preamble: [], session: {Sql: 9}, stage: Delivered, reply: *6, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: &110 [{Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 0}, {Ended: B}, {Answered: 8}, {Answered: 10}, {Answered: 11}, {Answered: 12}]
          trace:
          - &111 [*105, 1]
          - &124 [*84, 2]
          - &125 [*38, 4]
          - &126 [*39, 5]
          - &127 [*40, 6]
          - &116 [*64, 0]
          - &128 [*21, 8]
          - &129 [*22, 10]
          - &130 [*23, 11]
          - &131 [*24, 12]
          reached: 0
          exchanges: *55
          endings: *27
          logs: {}
          state:
            clock: {start: 1798581175.71055, length: 1.3650174140930176}
            changes: *28
            calls: []
            violation: null
            keys: []
            expired_keys: []
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *56
          fault: null
          steps:
          - *29
          - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798581177.1107106 5f4f4934-f972-405b-\u2026; HSET unacked 5f4f4934-f972-405b-\u2026 [{\"body\": \"W1siL2Jy\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798581177.1107106", !bytes "5f4f4934-f972-405b-9d0c-2e95b4748627", !bytes 'unacked', !bytes "5f4f4934-f972-405b-9d0c-2e95b4748627", !bytes "[{\"body\": \"W1siL2Jyb2tlbiJdLCB7fSwgeyJjYWxsYmFja3MiOiBudWxsLCAiZXJyYmFja3MiOiBudWxsLCAiY2hhaW4iOiBudWxsLCAiY2hvcmQiOiBudWxsfV0=\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"head"], keys: *2, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &134 {slot: Worker2, statement: *3, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index 5f4f4934-f972-405b-\u2026; HDEL unacked 5f4f4934-f972-405b-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "5f4f4934-f972-405b-9d0c-2e95b4748627", !bytes 'unacked', !bytes "5f4f4934-f972-405b-9d0c-2e95b4748627"], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *10
          - *11
          - {slot: Worker1, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDE4NDA2LCAiY2xvY2siOiA0NSwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogMTcsICJsb2FkYXZnIjogWzIuMTYsIDguNTYsIDEyLjY0XS"], keys: *12, script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: *3, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker2, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDE4NDA3LCAiY2xvY2siOiA0NSwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogMTgsICJsb2FkYXZnIjogWzIuMTYsIDguNTYsIDEyLjY0XS"], keys: *12, script_hash: null, parts: []}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: *3, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "celery {\"body\": \"W1siL2Jyb\u2026"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *1, preamble: [], session: {Sql: 8}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798581178.978275 a45e7e9b-9178-4557-\u2026; HSET unacked a45e7e9b-9178-4557-\u2026 [{\"body\": \"W1siL2Jy\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798581178.978275", !bytes 'a45e7e9b-9178-4557-a2df-4fcb57344a94', !bytes 'unacked', !bytes 'a45e7e9b-9178-4557-a2df-4fcb57344a94', !bytes "[{\"body\": \"W1siL2Jyb2tlbiJdLCB7fSwgeyJjYWxsYmFja3MiOiBudWxsLCAiZXJyYmFja3MiOiBudWxsLCAiY2hhaW4iOiBudWxsLCAiY2hvcmQiOiBudWxsfV0=\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"head"], keys: *2, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: *3, preamble: [], session: {Sql: 6}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index a45e7e9b-9178-4557-\u2026; HDEL unacked a45e7e9b-9178-4557-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes 'a45e7e9b-9178-4557-a2df-4fcb57344a94', !bytes 'unacked', !bytes 'a45e7e9b-9178-4557-a2df-4fcb57344a94'], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *106
          - *107
          - *9
          events: [{Answered: 0}, {Ended: A}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 2}, {Answered: 10}, {Ended: B}, {Answered: 9}, {Answered: 11}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Answered: 8}]
          trace:
          - *30
          - *16
          - *17
          - *18
          - *19
          - [*64, 10]
          - [*21, 11]
          - [*22, 13]
          - [*23, 14]
          - [*24, 15]
          reached: 0
          exchanges: *45
          endings: *27
          logs: {}
          state:
            clock: {start: 1798581177.0881433, length: 2.426560878753662}
            changes: *28
            calls: []
            violation: null
            keys: []
            expired_keys: []
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *56
          fault: null
          steps:
          - *32
          - *108
          - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798581179.568663 b9d5dff8-1cf9-4fb4-\u2026; HSET unacked b9d5dff8-1cf9-4fb4-\u2026 [{\"body\": \"W1siL2Jy\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798581179.568663", !bytes 'b9d5dff8-1cf9-4fb4-9a9c-f5b1c8aba97d', !bytes 'unacked', !bytes 'b9d5dff8-1cf9-4fb4-9a9c-f5b1c8aba97d', !bytes "[{\"body\": \"W1siL2Jyb2tlbiJdLCB7fSwgeyJjYWxsYmFja3MiOiBudWxsLCAiZXJyYmFja3MiOiBudWxsLCAiY2hhaW4iOiBudWxsLCAiY2hvcmQiOiBudWxsfV0=\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"head"], keys: *2, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *109
          - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index b9d5dff8-1cf9-4fb4-\u2026; HDEL unacked b9d5dff8-1cf9-4fb4-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes 'b9d5dff8-1cf9-4fb4-9a9c-f5b1c8aba97d', !bytes 'unacked', !bytes 'b9d5dff8-1cf9-4fb4-9a9c-f5b1c8aba97d'], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: *5, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *36, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: *37, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *6, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDE4NDA2LCAiY2xvY2siOiA0OCwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogMTksICJsb2FkYXZnIjogWzEuOTksIDguNDIsIDEyLjU4XS"], keys: *12, script_hash: null, parts: []}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798581180.1131806 aef7cc14-4682-4372-\u2026; HSET unacked aef7cc14-4682-4372-\u2026 [{\"body\": \"W1siL2Jy\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798581180.1131806", !bytes 'aef7cc14-4682-4372-b83f-897731db1020', !bytes 'unacked', !bytes 'aef7cc14-4682-4372-b83f-897731db1020', !bytes "[{\"body\": \"W1siL2Jyb2tlbiJdLCB7fSwgeyJjYWxsYmFja3MiOiBudWxsLCAiZXJyYmFja3MiOiBudWxsLCAiY2hhaW4iOiBudWxsLCAiY2hvcmQiOiBudWxsfV0=\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"head"], keys: *2, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *57
          - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index aef7cc14-4682-4372-\u2026; HDEL unacked aef7cc14-4682-4372-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes 'aef7cc14-4682-4372-b83f-897731db1020', !bytes 'unacked', !bytes 'aef7cc14-4682-4372-b83f-897731db1020'], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *58
          - *59
          events: *110
          trace:
          - *111
          - [*112, 2]
          - [*113, 4]
          - [*114, 5]
          - [*115, 6]
          - *116
          - *117
          - *96
          - *97
          - *98
          reached: 0
          exchanges: *55
          endings: *27
          logs: {}
          state:
            clock: {start: 1798581179.530815, length: 1.2906644344329834}
            changes: *28
            calls: []
            violation: null
            keys: []
            expired_keys: []
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *65
          fault: null
          steps:
          - *32
          - *108
          - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798581180.8841114 26f36150-d1c5-441c-\u2026; HSET unacked 26f36150-d1c5-441c-\u2026 [{\"body\": \"W1siL2Jy\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798581180.8841114", !bytes "26f36150-d1c5-441c-8bc9-0a04db7a5c92", !bytes 'unacked', !bytes "26f36150-d1c5-441c-8bc9-0a04db7a5c92", !bytes "[{\"body\": \"W1siL2Jyb2tlbiJdLCB7fSwgeyJjYWxsYmFja3MiOiBudWxsLCAiZXJyYmFja3MiOiBudWxsLCAiY2hhaW4iOiBudWxsLCAiY2hvcmQiOiBudWxsfV0=\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"head"], keys: *2, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *118
          - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index 26f36150-d1c5-441c-\u2026; HDEL unacked 26f36150-d1c5-441c-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "26f36150-d1c5-441c-8bc9-0a04db7a5c92", !bytes 'unacked', !bytes "26f36150-d1c5-441c-8bc9-0a04db7a5c92"], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *119
          - *120
          - {slot: Worker2, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDE4NDA3LCAiY2xvY2siOiA0OCwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogMjAsICJsb2FkYXZnIjogWzEuOTksIDguNDIsIDEyLjU4XS"], keys: *12, script_hash: null, parts: []}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798581181.6558418 b7a55836-4f78-4a3e-\u2026; HSET unacked b7a55836-4f78-4a3e-\u2026 [{\"body\": \"W1siL2Jy\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798581181.6558418", !bytes 'b7a55836-4f78-4a3e-8aab-15a51148c51e', !bytes 'unacked', !bytes 'b7a55836-4f78-4a3e-8aab-15a51148c51e', !bytes "[{\"body\": \"W1siL2Jyb2tlbiJdLCB7fSwgeyJjYWxsYmFja3MiOiBudWxsLCAiZXJyYmFja3MiOiBudWxsLCAiY2hhaW4iOiBudWxsLCAiY2hvcmQiOiBudWxsfV0=\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"head"], keys: *2, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *121
          - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index b7a55836-4f78-4a3e-\u2026; HDEL unacked b7a55836-4f78-4a3e-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes 'b7a55836-4f78-4a3e-8aab-15a51148c51e', !bytes 'unacked', !bytes 'b7a55836-4f78-4a3e-8aab-15a51148c51e'], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *122
          - *123
          - {slot: Worker1, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDE4NDA2LCAiY2xvY2siOiA1MSwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogMjAsICJsb2FkYXZnIjogWzEuOTksIDguNDIsIDEyLjU4XS"], keys: *12, script_hash: null, parts: []}}, preamble: [], session: {Sql: 10}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 0}, {Ended: B}, {Answered: 2}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 1}, {Ended: A}, {Answered: 8}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}]
          trace:
          - *33
          - *124
          - *125
          - *126
          - *127
          - [*76, 1]
          - *128
          - *129
          - *130
          - *131
          reached: 0
          exchanges: *55
          endings: *27
          logs: {}
          state:
            clock: {start: 1798581180.8503494, length: 1.352759599685669}
            changes: *28
            calls: []
            violation: null
            keys: []
            expired_keys: []
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &133 {order: [A, Worker, Worker, B], pauses: [*63]}
            fault: null
            steps:
            - *29
            - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798581166.3032413 898abe82-866f-438b-\u2026; HSET unacked 898abe82-866f-438b-\u2026 [{\"body\": \"W1siL2Jy\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798581166.3032413", !bytes "898abe82-866f-438b-82e9-2c9ad253522d", !bytes 'unacked', !bytes "898abe82-866f-438b-82e9-2c9ad253522d", !bytes "[{\"body\": \"W1siL2Jyb2tlbiJdLCB7fSwgeyJjYWxsYmFja3MiOiBudWxsLCAiZXJyYmFja3MiOiBudWxsLCAiY2hhaW4iOiBudWxsLCAiY2hvcmQiOiBudWxsfV0=\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"head"], keys: *2, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *9
            - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index 898abe82-866f-438b-\u2026; HDEL unacked 898abe82-866f-438b-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "898abe82-866f-438b-82e9-2c9ad253522d", !bytes 'unacked', !bytes "898abe82-866f-438b-82e9-2c9ad253522d"], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *10
            - *11
            - *93
            - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798581166.7002752 918d539e-b2e1-47b2-\u2026; HSET unacked 918d539e-b2e1-47b2-\u2026 [{\"body\": \"W1siL2Jy\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798581166.7002752", !bytes "918d539e-b2e1-47b2-bc16-e65b3f57aa3b", !bytes 'unacked', !bytes "918d539e-b2e1-47b2-bc16-e65b3f57aa3b", !bytes "[{\"body\": \"W1siL2Jyb2tlbiJdLCB7fSwgeyJjYWxsYmFja3MiOiBudWxsLCAiZXJyYmFja3MiOiBudWxsLCAiY2hhaW4iOiBudWxsLCAiY2hvcmQiOiBudWxsfV0=\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"head"], keys: *2, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *132
            - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index 918d539e-b2e1-47b2-\u2026; HDEL unacked 918d539e-b2e1-47b2-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "918d539e-b2e1-47b2-bc16-e65b3f57aa3b", !bytes 'unacked', !bytes "918d539e-b2e1-47b2-bc16-e65b3f57aa3b"], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDE4NDA2LCAiY2xvY2siOiAzMCwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAxLCAicHJvY2Vzc2VkIjogOSwgImxvYWRhdmciOiBbMi40NiwgOC44MywgMTIuNzhdLC"], keys: *12, script_hash: null, parts: []}}, preamble: [], session: {Sql: 8}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *5, preamble: [], session: {Sql: 9}, stage: Delivered, reply: *36, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *37, preamble: [], session: {Sql: 9}, stage: Delivered, reply: *6, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDE4NDA3LCAiY2xvY2siOiAzMCwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogOSwgImxvYWRhdmciOiBbMi40NiwgOC44MywgMTIuNzhdLC"], keys: *12, script_hash: null, parts: []}}, preamble: [], session: {Sql: 10}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Ended: A}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 6}, {Ended: B}, {Answered: 7}, {Answered: 9}, {Answered: 11}, {Answered: 12}, {Answered: 10}, {Answered: 5}, {Answered: 13}]
            trace:
            - *30
            - *16
            - *17
            - *18
            - &136 [{id: *15, position: 3, pauses_before: 1, is_uncontended: false}, 6]
            - &137 [{id: *41, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - &138 [{id: *42, position: 1, pauses_before: 1, is_uncontended: false}, 9]
            - [&139 {id: *43, position: 1, pauses_before: 1, is_uncontended: false}, 11]
            - [&140 {id: *63, position: 1, pauses_before: 1, is_uncontended: false}, 12]
            - &141 [{id: *44, position: 2, pauses_before: 1, is_uncontended: false}, 5]
            reached: 1
            exchanges: *45
            endings: *27
            logs: {}
            state:
              clock: {start: 1798581166.2797015, length: 1.3509743213653564}
              changes: *34
              calls: []
              violation: null
              keys: []
              expired_keys: []
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *133
            fault: null
            steps:
            - *29
            - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798581182.2502317 23c3e0ba-5b3a-41f6-\u2026; HSET unacked 23c3e0ba-5b3a-41f6-\u2026 [{\"body\": \"W1siL2Jy\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798581182.2502317", !bytes "23c3e0ba-5b3a-41f6-9587-9fd2813b40f7", !bytes 'unacked', !bytes "23c3e0ba-5b3a-41f6-9587-9fd2813b40f7", !bytes "[{\"body\": \"W1siL2Jyb2tlbiJdLCB7fSwgeyJjYWxsYmFja3MiOiBudWxsLCAiZXJyYmFja3MiOiBudWxsLCAiY2hhaW4iOiBudWxsLCAiY2hvcmQiOiBudWxsfV0=\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"head"], keys: *2, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *134
            - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index 23c3e0ba-5b3a-41f6-\u2026; HDEL unacked 23c3e0ba-5b3a-41f6-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "23c3e0ba-5b3a-41f6-9587-9fd2813b40f7", !bytes 'unacked', !bytes "23c3e0ba-5b3a-41f6-9587-9fd2813b40f7"], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *10
            - *11
            - *93
            - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798581182.6649094 2f3e1184-243a-4512-\u2026; HSET unacked 2f3e1184-243a-4512-\u2026 [{\"body\": \"W1siL2Jy\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798581182.6649094", !bytes "2f3e1184-243a-4512-8b50-a6aab913bbe6", !bytes 'unacked', !bytes "2f3e1184-243a-4512-8b50-a6aab913bbe6", !bytes "[{\"body\": \"W1siL2Jyb2tlbiJdLCB7fSwgeyJjYWxsYmFja3MiOiBudWxsLCAiZXJyYmFja3MiOiBudWxsLCAiY2hhaW4iOiBudWxsLCAiY2hvcmQiOiBudWxsfV0=\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"head"], keys: *2, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &135 {slot: Worker1, statement: *3, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index 2f3e1184-243a-4512-\u2026; HDEL unacked 2f3e1184-243a-4512-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "2f3e1184-243a-4512-8b50-a6aab913bbe6", !bytes 'unacked', !bytes "2f3e1184-243a-4512-8b50-a6aab913bbe6"], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *5, preamble: [], session: {Sql: 8}, stage: Delivered, reply: *36, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *37, preamble: [], session: {Sql: 8}, stage: Delivered, reply: *6, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDE4NDA3LCAiY2xvY2siOiA1MSwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogMjEsICJsb2FkYXZnIjogWzEuOTksIDguNDIsIDEyLjU4XS"], keys: *12, script_hash: null, parts: []}}, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDE4NDA2LCAiY2xvY2siOiA1NCwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogMjEsICJsb2FkYXZnIjogWzEuOTksIDguMzEsIDEyLjUyXS"], keys: *12, script_hash: null, parts: []}}, preamble: [], session: {Sql: 10}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - *135
            - *134
            - *135
            - *134
            - {slot: Worker2, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDE4NDA3LCAiY2xvY2siOiA1NCwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogMjEsICJsb2FkYXZnIjogWzEuOTksIDguMzEsIDEyLjUyXS"], keys: *12, script_hash: null, parts: []}}, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDE4NDA2LCAiY2xvY2siOiA1NywgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogMjEsICJsb2FkYXZnIjogWzEuOTksIDguMzEsIDEyLjUyXS"], keys: *12, script_hash: null, parts: []}}, preamble: [], session: {Sql: 10}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - *135
            - *134
            - *132
            - *9
            events: [{Answered: 0}, {Ended: A}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 6}, {Ended: B}, {Answered: 7}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 5}, {Answered: 12}, {Answered: 13}, {Answered: 8}, {Answered: 2}, {Answered: 14}, {Answered: 15}, {Answered: 18}, {Answered: 16}, {Answered: 19}, {Answered: 17}, {Answered: 20}, {Answered: 21}]
            trace:
            - *30
            - *16
            - *17
            - *18
            - *136
            - *137
            - *138
            - [*139, 10]
            - [*140, 11]
            - *141
            reached: 1
            exchanges: *45
            endings: *27
            logs: {}
            state:
              clock: {start: 1798581182.2200396, length: 5.590676546096802}
              changes: *34
              calls: []
              violation: null
              keys: []
              expired_keys: []
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
    follow_ups: [[race, 1, {window_end: UPDATE counters SET n = 0 + 50 WHERE id = 1, sources: {was_tried: true, traces: [[{actor: Worker, label: 21159193, occurrence: 0}, [&143 {file: celery_shop.py, line: 19, function: bonus, is_package: false}]], [{actor: Worker, label: 1487150052, occurrence: 0}, [&142 {file: celery_shop.py, line: 18, function: bonus, is_package: false}]]], naming_table: [[1487150052, *142], [21159193, *143]]}, fix: Untried}]]
  unchecked: []
  aborted: null
