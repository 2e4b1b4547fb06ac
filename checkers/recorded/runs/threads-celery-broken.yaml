Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, bottleneck: null, refusals: null}
  catalog:
    tables: [counters, events, jobs, lines, meta, orders, plans, seats, tags, users]
    indirect: [bump, one_seat]
    routines: [bump, one_seat]
    committing: [bump]
    compound: []
    notifying: []
    triggered: [seats]
    deferred: {}
    unique: {counters: ["1:id"], events: ["1:id"], jobs: ["1:id"], lines: ["1:id"], meta: ["1:name"], orders: ["1:id"], plans: ["1:id"], tags: ["1:name"], users: ["1:id"]}
    cascading: []
    neighbours: {}
    is_mutable: false
  recording: null
  requests: []
  pairs:
  - operations: [null, false]
    progress: {coverage: {run: [12, 0], missed: [0, 0], pending: [0, 54]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &32 {order: [A, Worker, Worker, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &33 {slot: A, statement: &2 {Redis: {name: LPUSH, text: "LPUSH celery {\"body\": \"W1siL2Jyb\u2026", arguments: [!bytes 'celery', !bytes "{\"body\": \"W1siL2Jyb2tlbiJdLCB7fSwgeyJjYWxsYmFja3MiOiBudWxsLCAiZXJyYmFja3MiOiBudWxsLCAiY2hhaW4iOiBudWxsLCAiY2hvcmQiOiBudWxsfV0=\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"heade"], keys: [[LPUSH, !bytes 'celery']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798746308.462905 d6f03f60-f696-470e-\u2026; HSET unacked d6f03f60-f696-470e-\u2026 [{\"body\": \"W1siL2Jy\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798746308.462905", !bytes 'd6f03f60-f696-470e-b1e1-5afecaf6cbf1', !bytes 'unacked', !bytes 'd6f03f60-f696-470e-b1e1-5afecaf6cbf1', !bytes "[{\"body\": \"W1siL2Jyb2tlbiJdLCB7fSwgeyJjYWxsYmFja3MiOiBudWxsLCAiZXJyYmFja3MiOiBudWxsLCAiY2hhaW4iOiBudWxsLCAiY2hvcmQiOiBudWxsfV0=\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"head"], keys: &3 [[ZADD, !bytes 'unacked_index'], [HSET, !bytes 'unacked']], script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &10 {slot: Worker2, statement: &1 {Redis: {name: BRPOP, text: BRPOP celery celery  3 celery  6 celery  9 1, arguments: [!bytes 'celery', !bytes "celery\x06\x163", !bytes "celery\x06\x166", !bytes "celery\x06\x169", [49]], keys: [[BRPOP, !bytes 'celery']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: &52 {Value: "celery {\"body\": \"W1siL2Jyb\u2026"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index d6f03f60-f696-470e-\u2026; HDEL unacked d6f03f60-f696-470e-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes 'd6f03f60-f696-470e-b1e1-5afecaf6cbf1', !bytes 'unacked', !bytes 'd6f03f60-f696-470e-b1e1-5afecaf6cbf1'], keys: &4 [[ZREM, !bytes 'unacked_index'], [HDEL, !bytes 'unacked']], script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &11 {slot: Worker2, statement: &5 {Sql: [[SELECT n FROM counters WHERE id = 1, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: &34 {Rows: {columns: [n], first: ["0"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &12 {slot: Worker2, statement: &35 {Sql: [[UPDATE counters SET n = 0 + 50 WHERE id = 1, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: &7 {Written: {matched: 1, changed: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &96 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMjM1LCAiY2xvY2siOiAzMCwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogMiwgImxvYWRhdmciOiBbOS4xMSwgNi44LCA3LjczXSwgIn"], keys: &6 [[PUBLISH, !bytes "/0.celeryev/worker.heartbeat"]], script_hash: null, parts: []}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &37 {slot: B, statement: *2, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798746309.7177618 aa89aace-ffa0-45a0-\u2026; HSET unacked aa89aace-ffa0-45a0-\u2026 [{\"body\": \"W1siL2Jy\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798746309.7177618", !bytes 'aa89aace-ffa0-45a0-90c6-694c87012e03', !bytes 'unacked', !bytes 'aa89aace-ffa0-45a0-90c6-694c87012e03', !bytes "[{\"body\": \"W1siL2Jyb2tlbiJdLCB7fSwgeyJjYWxsYmFja3MiOiBudWxsLCAiZXJyYmFja3MiOiBudWxsLCAiY2hhaW4iOiBudWxsLCAiY2hvcmQiOiBudWxsfV0=\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"head"], keys: *3, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &13 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 3}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index aa89aace-ffa0-45a0-\u2026; HDEL unacked aa89aace-ffa0-45a0-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes 'aa89aace-ffa0-45a0-90c6-694c87012e03', !bytes 'unacked', !bytes 'aa89aace-ffa0-45a0-90c6-694c87012e03'], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &70 {slot: Worker2, statement: *5, preamble: [], session: {Sql: 8}, stage: Delivered, reply: &14 {Rows: {columns: [n], first: ["50"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMjM4LCAiY2xvY2siOiAzMCwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAxLCAicHJvY2Vzc2VkIjogNCwgImxvYWRhdmciOiBbOS4xMSwgNi44LCA3LjczXSwgIn"], keys: *6, script_hash: null, parts: []}}, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &71 {slot: Worker2, statement: &15 {Sql: [[UPDATE counters SET n = 50 + 50 WHERE id = 1, []]]}, preamble: [], session: {Sql: 8}, stage: Delivered, reply: *7, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &69 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 5}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Ended: A}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 7}, {Answered: 8}, {Answered: 2}, {Ended: B}, {Answered: 9}, {Answered: 11}, {Answered: 12}, {Answered: 14}, {Answered: 13}, {Answered: 6}]
        trace:
        - &41 [&129 {id: &21 {actor: A, label: 2851508832, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &17 [&77 {id: &54 {actor: Worker, label: 3321030087, occurrence: 0}, position: 2, pauses_before: 0, is_uncontended: false}, 1]
        - &18 [&42 {id: &55 {actor: Worker, label: 3921674301, occurrence: 0}, position: 2, pauses_before: 0, is_uncontended: false}, 3]
        - &19 [&43 {id: &56 {actor: Worker, label: 1487150052, occurrence: 0}, position: 2, pauses_before: 0, is_uncontended: false}, 4]
        - &20 [&44 {id: &57 {actor: Worker, label: 21159193, occurrence: 0}, position: 2, pauses_before: 0, is_uncontended: false}, 5]
        - &45 [&66 {id: &16 {actor: B, label: 2851508832, occurrence: 0}, position: 3, pauses_before: 0, is_uncontended: false}, 8]
        - &97 [&22 {id: &59 {actor: Worker, label: 3321030087, occurrence: 1}, position: 2, pauses_before: 0, is_uncontended: false}, 9]
        - &98 [&23 {id: &60 {actor: Worker, label: 3921674301, occurrence: 1}, position: 2, pauses_before: 0, is_uncontended: false}, 11]
        - &67 [&24 {id: &61 {actor: Worker, label: 1487150052, occurrence: 1}, position: 2, pauses_before: 0, is_uncontended: false}, 12]
        - &25 [&68 {id: &62 {actor: Worker, label: 21159193, occurrence: 1}, position: 2, pauses_before: 0, is_uncontended: false}, 14]
        reached: 0
        exchanges: &49 [&27 {slot: A, request: 'GET /broken?buyer=1', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, &26 {slot: B, request: 'GET /broken?buyer=2', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &28 {A: &8 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: *8}
        logs: {}
        state:
          clock: {start: 1798746308.3691263, length: 2.153449296951294}
          changes: &29 [&142 {table: &9 {name: counters, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: n, is_key: false, data_type: "", is_generated: false}], quoted: public.counters, is_view: false}, row: ["1", "0"], count: -1}, {table: *9, row: ["1", "100"], count: 1}]
          calls: []
          violation: null
          keys: &30 [[[0, !bytes "_kombu.binding.celery"], ["\\x63656c6572790616061663656c657279"]]]
          persistent_keys: [[0, !bytes "_kombu.binding.celery"]]
          expired_keys: []
          ports: &31 [17682, 19468, 26605, 27427, 33191, 33991, 34151, 37309, 39261, 40021, 40665, 41337, 41703, 42651, 42687, 43813, 44051, 44353, 44405, 44565, 44895, 45719]
          delay_queues: []
          has_unread_keys: false
      - plan: &50 {order: [B, Worker, Worker, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &51 {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798746310.9111838 b0ecb12a-d4f7-4851-\u2026; HSET unacked b0ecb12a-d4f7-4851-\u2026 [{\"body\": \"W1siL2Jy\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798746310.9111838", !bytes 'b0ecb12a-d4f7-4851-9fb0-39810d6c3c72', !bytes 'unacked', !bytes 'b0ecb12a-d4f7-4851-9fb0-39810d6c3c72', !bytes "[{\"body\": \"W1siL2Jyb2tlbiJdLCB7fSwgeyJjYWxsYmFja3MiOiBudWxsLCAiZXJyYmFja3MiOiBudWxsLCAiY2hhaW4iOiBudWxsLCAiY2hvcmQiOiBudWxsfV0=\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"head"], keys: *3, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *10
        - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index b0ecb12a-d4f7-4851-\u2026; HDEL unacked b0ecb12a-d4f7-4851-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes 'b0ecb12a-d4f7-4851-9fb0-39810d6c3c72', !bytes 'unacked', !bytes 'b0ecb12a-d4f7-4851-9fb0-39810d6c3c72'], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *11
        - *12
        - {slot: Worker1, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMjM1LCAiY2xvY2siOiAzMywgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogMiwgImxvYWRhdmciOiBbOS4xMSwgNi44LCA3LjczXSwgIn"], keys: *6, script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &36 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMjM4LCAiY2xvY2siOiAzMywgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogNSwgImxvYWRhdmciOiBbOS4xOCwgNi44NiwgNy43NF0sIC"], keys: *6, script_hash: null, parts: []}}, preamble: [], session: {Sql: 8}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798746312.563911 f2ff4508-2ef9-48a4-\u2026; HSET unacked f2ff4508-2ef9-48a4-\u2026 [{\"body\": \"W1siL2Jy\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798746312.563911", !bytes 'f2ff4508-2ef9-48a4-a2a4-df6505dec425', !bytes 'unacked', !bytes 'f2ff4508-2ef9-48a4-a2a4-df6505dec425', !bytes "[{\"body\": \"W1siL2Jyb2tlbiJdLCB7fSwgeyJjYWxsYmFja3MiOiBudWxsLCAiZXJyYmFja3MiOiBudWxsLCAiY2hhaW4iOiBudWxsLCAiY2hvcmQiOiBudWxsfV0=\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"head"], keys: *3, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *13
        - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index f2ff4508-2ef9-48a4-\u2026; HDEL unacked f2ff4508-2ef9-48a4-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes 'f2ff4508-2ef9-48a4-a2a4-df6505dec425', !bytes 'unacked', !bytes 'f2ff4508-2ef9-48a4-a2a4-df6505dec425'], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &38 {slot: Worker2, statement: *5, preamble: [], session: {Sql: 9}, stage: Delivered, reply: *14, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &39 {slot: Worker2, statement: *15, preamble: [], session: {Sql: 9}, stage: Delivered, reply: *7, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &40 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 6}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Ended: B}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 8}, {Answered: 2}, {Ended: A}, {Answered: 9}, {Answered: 10}, {Answered: 12}, {Answered: 13}, {Answered: 7}, {Answered: 14}]
        trace:
        - &53 [&82 {id: *16, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - *17
        - *18
        - *19
        - *20
        - [&58 {id: *21, position: 3, pauses_before: 0, is_uncontended: false}, 8]
        - &46 [*22, 10]
        - &47 [*23, 12]
        - &48 [*24, 13]
        - *25
        reached: 0
        exchanges: &63 [*26, *27]
        endings: *28
        logs: {}
        state:
          clock: {start: 1798746310.6550133, length: 2.532665491104126}
          changes: *29
          calls: []
          violation: null
          keys: *30
          persistent_keys: [[0, !bytes "_kombu.binding.celery"]]
          expired_keys: []
          ports: *31
          delay_queues: []
          has_unread_keys: false
      - plan: *32
        fault: null
        steps:
        - *33
        - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798746313.4522521 3f2aaba7-93e0-4300-\u2026; HSET unacked 3f2aaba7-93e0-4300-\u2026 [{\"body\": \"W1siL2Jy\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798746313.4522521", !bytes "3f2aaba7-93e0-4300-bac6-358be4bafe4d", !bytes 'unacked', !bytes "3f2aaba7-93e0-4300-bac6-358be4bafe4d", !bytes "[{\"body\": \"W1siL2Jyb2tlbiJdLCB7fSwgeyJjYWxsYmFja3MiOiBudWxsLCAiZXJyYmFja3MiOiBudWxsLCAiY2hhaW4iOiBudWxsLCAiY2hvcmQiOiBudWxsfV0=\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"head"], keys: *3, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *10
        - {slot: Worker1, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMjM1LCAiY2xvY2siOiAzNiwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogMiwgImxvYWRhdmciOiBbOS4xOCwgNi44NiwgNy43NF0sIC"], keys: *6, script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index 3f2aaba7-93e0-4300-\u2026; HDEL unacked 3f2aaba7-93e0-4300-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "3f2aaba7-93e0-4300-bac6-358be4bafe4d", !bytes 'unacked', !bytes "3f2aaba7-93e0-4300-bac6-358be4bafe4d"], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: *5, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *34, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: *35, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *7, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *36
        - *37
        - {slot: Worker2, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMjM4LCAiY2xvY2siOiAzNiwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogNywgImxvYWRhdmciOiBbOS4xOCwgNi44NiwgNy43NF0sIC"], keys: *6, script_hash: null, parts: []}}, preamble: [], session: {Sql: 8}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798746314.9275525 c04d301e-6d63-4207-\u2026; HSET unacked c04d301e-6d63-4207-\u2026 [{\"body\": \"W1siL2Jy\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798746314.9275525", !bytes 'c04d301e-6d63-4207-9b08-b675e031edea', !bytes 'unacked', !bytes 'c04d301e-6d63-4207-9b08-b675e031edea', !bytes "[{\"body\": \"W1siL2Jyb2tlbiJdLCB7fSwgeyJjYWxsYmFja3MiOiBudWxsLCAiZXJyYmFja3MiOiBudWxsLCAiY2hhaW4iOiBudWxsLCAiY2hvcmQiOiBudWxsfV0=\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"head"], keys: *3, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *13
        - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index c04d301e-6d63-4207-\u2026; HDEL unacked c04d301e-6d63-4207-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes 'c04d301e-6d63-4207-9b08-b675e031edea', !bytes 'unacked', !bytes 'c04d301e-6d63-4207-9b08-b675e031edea'], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *38
        - *39
        - *40
        events: [{Answered: 0}, {Ended: A}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 3}, {Answered: 8}, {Answered: 2}, {Ended: B}, {Answered: 9}, {Answered: 10}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 7}]
        trace:
        - *41
        - *17
        - [*42, 4]
        - [*43, 5]
        - [*44, 6]
        - *45
        - *46
        - *47
        - *48
        - *25
        reached: 0
        exchanges: *49
        endings: *28
        logs: {}
        state:
          clock: {start: 1798746313.3314416, length: 2.2276952266693115}
          changes: *29
          calls: []
          violation: null
          keys: *30
          persistent_keys: [[0, !bytes "_kombu.binding.celery"]]
          expired_keys: []
          ports: *31
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *50
          fault: null
          steps:
          - *51
          - {slot: Worker2, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798746318.171288 562017cc-f91e-41ae-\u2026; HSET unacked 562017cc-f91e-41ae-\u2026 [{\"body\": \"W1siL2Jy\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798746318.171288", !bytes "562017cc-f91e-41ae-ade2-b40f3f79e3d8", !bytes 'unacked', !bytes "562017cc-f91e-41ae-ade2-b40f3f79e3d8", !bytes "[{\"body\": \"W1siL2Jyb2tlbiJdLCB7fSwgeyJjYWxsYmFja3MiOiBudWxsLCAiZXJyYmFja3MiOiBudWxsLCAiY2hhaW4iOiBudWxsLCAiY2hvcmQiOiBudWxsfV0=\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"head"], keys: *3, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &123 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *52, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index 562017cc-f91e-41ae-\u2026; HDEL unacked 562017cc-f91e-41ae-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "562017cc-f91e-41ae-ade2-b40f3f79e3d8", !bytes 'unacked', !bytes "562017cc-f91e-41ae-ade2-b40f3f79e3d8"], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &124 {slot: Worker1, statement: *5, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *34, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &125 {slot: Worker1, statement: *35, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *7, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *2, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798746319.1261878 ba57fa1f-6613-48a0-\u2026; HSET unacked ba57fa1f-6613-48a0-\u2026 [{\"body\": \"W1siL2Jy\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798746319.1261878", !bytes 'ba57fa1f-6613-48a0-be60-ad27253baf20', !bytes 'unacked', !bytes 'ba57fa1f-6613-48a0-be60-ad27253baf20', !bytes "[{\"body\": \"W1siL2Jyb2tlbiJdLCB7fSwgeyJjYWxsYmFja3MiOiBudWxsLCAiZXJyYmFja3MiOiBudWxsLCAiY2hhaW4iOiBudWxsLCAiY2hvcmQiOiBudWxsfV0=\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"head"], keys: *3, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &127 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 4}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index ba57fa1f-6613-48a0-\u2026; HDEL unacked ba57fa1f-6613-48a0-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes 'ba57fa1f-6613-48a0-be60-ad27253baf20', !bytes 'unacked', !bytes 'ba57fa1f-6613-48a0-be60-ad27253baf20'], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker2, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMjM4LCAiY2xvY2siOiA0MSwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogOSwgImxvYWRhdmciOiBbOS4xNiwgNi44OSwgNy43NV0sIC"], keys: *6, script_hash: null, parts: []}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - &64 {slot: Worker1, statement: *5, preamble: [], session: {Sql: 8}, stage: Delivered, reply: *14, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &65 {slot: Worker1, statement: *15, preamble: [], session: {Sql: 8}, stage: Delivered, reply: *7, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMjM1LCAiY2xvY2siOiA0MiwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogNSwgImxvYWRhdmciOiBbOS4xNiwgNi44OSwgNy43NV0sIC"], keys: *6, script_hash: null, parts: []}}, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - &141 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 2}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 0}, {Ended: B}, {Answered: 2}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 3}, {Ended: A}, {Answered: 8}, {Answered: 10}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 11}, {Answered: 1}]
          trace:
          - *53
          - &130 [&109 {id: *54, position: 1, pauses_before: 0, is_uncontended: false}, 2]
          - &131 [&110 {id: *55, position: 1, pauses_before: 0, is_uncontended: false}, 4]
          - &132 [&111 {id: *56, position: 1, pauses_before: 0, is_uncontended: false}, 5]
          - &133 [&112 {id: *57, position: 1, pauses_before: 0, is_uncontended: false}, 6]
          - [*58, 7]
          - &134 [&113 {id: *59, position: 1, pauses_before: 0, is_uncontended: false}, 8]
          - &135 [&114 {id: *60, position: 1, pauses_before: 0, is_uncontended: false}, 10]
          - [&115 {id: *61, position: 1, pauses_before: 0, is_uncontended: false}, 12]
          - [&116 {id: *62, position: 1, pauses_before: 0, is_uncontended: false}, 13]
          reached: 0
          exchanges: *63
          endings: *28
          logs: {}
          state:
            clock: {start: 1798746318.0800261, length: 1.804192304611206}
            changes: *29
            calls: []
            violation: null
            keys: *30
            persistent_keys: [[0, !bytes "_kombu.binding.celery"]]
            expired_keys: []
            ports: *31
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, Worker, Worker, B], pauses: [], swaps_workers: true}
          fault: null
          steps:
          - *33
          - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798746320.1202307 b13fa1c5-6a4a-40b9-\u2026; HSET unacked b13fa1c5-6a4a-40b9-\u2026 [{\"body\": \"W1siL2Jy\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798746320.1202307", !bytes 'b13fa1c5-6a4a-40b9-84d2-97578145ef87', !bytes 'unacked', !bytes 'b13fa1c5-6a4a-40b9-84d2-97578145ef87', !bytes "[{\"body\": \"W1siL2Jyb2tlbiJdLCB7fSwgeyJjYWxsYmFja3MiOiBudWxsLCAiZXJyYmFja3MiOiBudWxsLCAiY2hhaW4iOiBudWxsLCAiY2hvcmQiOiBudWxsfV0=\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"head"], keys: *3, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &119 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *52, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index b13fa1c5-6a4a-40b9-\u2026; HDEL unacked b13fa1c5-6a4a-40b9-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes 'b13fa1c5-6a4a-40b9-84d2-97578145ef87', !bytes 'unacked', !bytes 'b13fa1c5-6a4a-40b9-84d2-97578145ef87'], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &117 {slot: Worker1, statement: *5, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *34, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &118 {slot: Worker1, statement: *35, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *7, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker2, statement: *1, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *2, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798746321.4774806 78a2f73a-92e0-4241-\u2026; HSET unacked 78a2f73a-92e0-4241-\u2026 [{\"body\": \"W1siL2Jy\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798746321.4774806", !bytes "78a2f73a-92e0-4241-bdbf-a4c9c1b16b91", !bytes 'unacked', !bytes "78a2f73a-92e0-4241-bdbf-a4c9c1b16b91", !bytes "[{\"body\": \"W1siL2Jyb2tlbiJdLCB7fSwgeyJjYWxsYmFja3MiOiBudWxsLCAiZXJyYmFja3MiOiBudWxsLCAiY2hhaW4iOiBudWxsLCAiY2hvcmQiOiBudWxsfV0=\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"head"], keys: *3, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &120 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 3}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index 78a2f73a-92e0-4241-\u2026; HDEL unacked 78a2f73a-92e0-4241-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "78a2f73a-92e0-4241-bdbf-a4c9c1b16b91", !bytes 'unacked', !bytes "78a2f73a-92e0-4241-bdbf-a4c9c1b16b91"], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMjM1LCAiY2xvY2siOiA0NSwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAxLCAicHJvY2Vzc2VkIjogNywgImxvYWRhdmciOiBbOS4xNiwgNi44OSwgNy43NV0sIC"], keys: *6, script_hash: null, parts: []}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *64
          - *65
          - {slot: Worker2, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMjM4LCAiY2xvY2siOiA0NCwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogOSwgImxvYWRhdmciOiBbOS4xNiwgNi44OSwgNy43NV0sIC"], keys: *6, script_hash: null, parts: []}}, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker2, statement: *1, preamble: [], session: {Sql: 5}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 0}, {Ended: A}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 7}, {Answered: 2}, {Ended: B}, {Answered: 8}, {Answered: 10}, {Answered: 12}, {Answered: 13}, {Answered: 11}, {Answered: 6}, {Answered: 14}]
          trace:
          - *41
          - *17
          - *18
          - *19
          - *20
          - [*66, 7]
          - [*22, 8]
          - [*23, 10]
          - *67
          - &99 [*68, 13]
          reached: 0
          exchanges: *49
          endings: *28
          logs: {}
          state:
            clock: {start: 1798746320.0089226, length: 2.284510850906372}
            changes: *29
            calls: []
            violation: null
            keys: *30
            persistent_keys: [[0, !bytes "_kombu.binding.celery"]]
            expired_keys: []
            ports: *31
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: &72 {order: [A, B, Worker, Worker], pauses: [], swaps_workers: false}
          fault: null
          steps:
          - *33
          - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798746322.6478863 4a312ae8-1dda-4dd6-\u2026; HSET unacked 4a312ae8-1dda-4dd6-\u2026 [{\"body\": \"W1siL2Jy\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798746322.6478863", !bytes "4a312ae8-1dda-4dd6-bcd3-9e2396b0e13d", !bytes 'unacked', !bytes "4a312ae8-1dda-4dd6-bcd3-9e2396b0e13d", !bytes "[{\"body\": \"W1siL2Jyb2tlbiJdLCB7fSwgeyJjYWxsYmFja3MiOiBudWxsLCAiZXJyYmFja3MiOiBudWxsLCAiY2hhaW4iOiBudWxsLCAiY2hvcmQiOiBudWxsfV0=\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"head"], keys: *3, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &100 {slot: B, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798746322.8840468 9834158a-08ca-496c-\u2026; HSET unacked 9834158a-08ca-496c-\u2026 [{\"body\": \"W1siL2Jy\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798746322.8840468", !bytes "9834158a-08ca-496c-9602-410508dbd627", !bytes 'unacked', !bytes "9834158a-08ca-496c-9602-410508dbd627", !bytes "[{\"body\": \"W1siL2Jyb2tlbiJdLCB7fSwgeyJjYWxsYmFja3MiOiBudWxsLCAiZXJyYmFja3MiOiBudWxsLCAiY2hhaW4iOiBudWxsLCAiY2hvcmQiOiBudWxsfV0=\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"head"], keys: *3, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *69
          - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index 4a312ae8-1dda-4dd6-\u2026; HDEL unacked 4a312ae8-1dda-4dd6-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "4a312ae8-1dda-4dd6-bcd3-9e2396b0e13d", !bytes 'unacked', !bytes "4a312ae8-1dda-4dd6-bcd3-9e2396b0e13d"], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &73 {slot: Worker1, statement: *5, preamble: [], session: {Sql: 6}, stage: Delivered, reply: *34, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &74 {slot: Worker1, statement: *35, preamble: [], session: {Sql: 6}, stage: Delivered, reply: *7, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &75 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 7}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index 9834158a-08ca-496c-\u2026; HDEL unacked 9834158a-08ca-496c-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "9834158a-08ca-496c-9602-410508dbd627", !bytes 'unacked', !bytes "9834158a-08ca-496c-9602-410508dbd627"], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *70
          - *71
          - {slot: Worker1, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMjM1LCAiY2xvY2siOiA0OCwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogOCwgImxvYWRhdmciOiBbOS40NywgNy4wLCA3Ljc3XSwgIn"], keys: *6, script_hash: null, parts: []}}, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker2, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMjM4LCAiY2xvY2siOiA0OCwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogMTAsICJsb2FkYXZnIjogWzkuNDcsIDcuMCwgNy43N10sIC"], keys: *6, script_hash: null, parts: []}}, preamble: [], session: {Sql: 10}, stage: Held, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 0}, {Ended: A}, {Answered: 2}, {Ended: B}, {Answered: 1}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 3}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}]
          trace:
          - *41
          - &104 [&76 {id: *16, position: 1, pauses_before: 0, is_uncontended: false}, 2]
          - *17
          - &90 [*42, 5]
          - &91 [*43, 6]
          - &92 [*44, 7]
          - [&78 {id: *59, position: 3, pauses_before: 0, is_uncontended: false}, 3]
          - [&79 {id: *60, position: 3, pauses_before: 0, is_uncontended: false}, 9]
          - [&80 {id: *61, position: 3, pauses_before: 0, is_uncontended: false}, 10]
          - [&81 {id: *62, position: 3, pauses_before: 0, is_uncontended: false}, 11]
          reached: 0
          exchanges: *49
          endings: *28
          logs: {}
          state:
            clock: {start: 1798746322.4645088, length: 1.669459342956543}
            changes: *29
            calls: []
            violation: null
            keys: *30
            persistent_keys: [[0, !bytes "_kombu.binding.celery"]]
            expired_keys: []
            ports: *31
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *72
          fault: null
          steps:
          - *33
          - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *52, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798746324.3279572 a8978e77-d399-4624-\u2026; HSET unacked a8978e77-d399-4624-\u2026 [{\"body\": \"W1siL2Jy\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798746324.3279572", !bytes 'a8978e77-d399-4624-933a-deaf0553a4c4', !bytes 'unacked', !bytes 'a8978e77-d399-4624-933a-deaf0553a4c4', !bytes "[{\"body\": \"W1siL2Jyb2tlbiJdLCB7fSwgeyJjYWxsYmFja3MiOiBudWxsLCAiZXJyYmFja3MiOiBudWxsLCAiY2hhaW4iOiBudWxsLCAiY2hvcmQiOiBudWxsfV0=\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"head"], keys: *3, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *2, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798746324.4498355 5b0c93d1-820e-4f5d-\u2026; HSET unacked 5b0c93d1-820e-4f5d-\u2026 [{\"body\": \"W1siL2Jy\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798746324.4498355", !bytes "5b0c93d1-820e-4f5d-8949-4ef99e1d6d81", !bytes 'unacked', !bytes "5b0c93d1-820e-4f5d-8949-4ef99e1d6d81", !bytes "[{\"body\": \"W1siL2Jyb2tlbiJdLCB7fSwgeyJjYWxsYmFja3MiOiBudWxsLCAiZXJyYmFja3MiOiBudWxsLCAiY2hhaW4iOiBudWxsLCAiY2hvcmQiOiBudWxsfV0=\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"head"], keys: *3, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 2}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index 5b0c93d1-820e-4f5d-\u2026; HDEL unacked 5b0c93d1-820e-4f5d-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "5b0c93d1-820e-4f5d-8949-4ef99e1d6d81", !bytes 'unacked', !bytes "5b0c93d1-820e-4f5d-8949-4ef99e1d6d81"], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *73
          - *74
          - *75
          - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index a8978e77-d399-4624-\u2026; HDEL unacked a8978e77-d399-4624-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes 'a8978e77-d399-4624-933a-deaf0553a4c4', !bytes 'unacked', !bytes 'a8978e77-d399-4624-933a-deaf0553a4c4'], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *70
          - *71
          events: [{Answered: 0}, {Ended: A}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Answered: 4}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 2}, {Answered: 10}, {Answered: 11}, {Answered: 12}]
          trace:
          - *41
          - [*76, 3]
          - &83 [*77, 4]
          - &84 [*42, 6]
          - &85 [*43, 7]
          - &86 [*44, 8]
          - &87 [*78, 2]
          - &93 [*79, 10]
          - &94 [*80, 11]
          - &95 [*81, 12]
          reached: 0
          exchanges: *49
          endings: *28
          logs: {}
          state:
            clock: {start: 1798746324.2091982, length: 1.535895824432373}
            changes: *29
            calls: []
            violation: null
            keys: *30
            persistent_keys: [[0, !bytes "_kombu.binding.celery"]]
            expired_keys: []
            ports: *31
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: &88 {order: [B, A, Worker, Worker], pauses: [], swaps_workers: false}
          fault: null
          steps:
          - {slot: Worker1, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMjM1LCAiY2xvY2siOiA1MSwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogOSwgImxvYWRhdmciOiBbOS40NywgNy4wLCA3Ljc3XSwgIn"], keys: *6, script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798746326.056201 31e3d30f-d7ef-47a1-\u2026; HSET unacked 31e3d30f-d7ef-47a1-\u2026 [{\"body\": \"W1siL2Jy\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798746326.056201", !bytes "31e3d30f-d7ef-47a1-ae11-7aef91ee94d6", !bytes 'unacked', !bytes "31e3d30f-d7ef-47a1-ae11-7aef91ee94d6", !bytes "[{\"body\": \"W1siL2Jyb2tlbiJdLCB7fSwgeyJjYWxsYmFja3MiOiBudWxsLCAiZXJyYmFja3MiOiBudWxsLCAiY2hhaW4iOiBudWxsLCAiY2hvcmQiOiBudWxsfV0=\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"head"], keys: *3, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *2, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798746326.4197206 5442a121-f129-4ba6-\u2026; HSET unacked 5442a121-f129-4ba6-\u2026 [{\"body\": \"W1siL2Jy\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798746326.4197206", !bytes "5442a121-f129-4ba6-b856-adda86c0bd25", !bytes 'unacked', !bytes "5442a121-f129-4ba6-b856-adda86c0bd25", !bytes "[{\"body\": \"W1siL2Jyb2tlbiJdLCB7fSwgeyJjYWxsYmFja3MiOiBudWxsLCAiZXJyYmFja3MiOiBudWxsLCAiY2hhaW4iOiBudWxsLCAiY2hvcmQiOiBudWxsfV0=\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"head"], keys: *3, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *40
          - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index 5442a121-f129-4ba6-\u2026; HDEL unacked 5442a121-f129-4ba6-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "5442a121-f129-4ba6-b856-adda86c0bd25", !bytes 'unacked', !bytes "5442a121-f129-4ba6-b856-adda86c0bd25"], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &101 {slot: Worker1, statement: *5, preamble: [], session: {Sql: 7}, stage: Delivered, reply: *34, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &102 {slot: Worker1, statement: *35, preamble: [], session: {Sql: 7}, stage: Delivered, reply: *7, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker2, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMjM4LCAiY2xvY2siOiA1MCwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogMTEsICJsb2FkYXZnIjogWzkuNDcsIDcuMCwgNy43N10sIC"], keys: *6, script_hash: null, parts: []}}, preamble: [], session: {Sql: 8}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker2, statement: *1, preamble: [], session: {Sql: 9}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index 31e3d30f-d7ef-47a1-\u2026; HDEL unacked 31e3d30f-d7ef-47a1-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "31e3d30f-d7ef-47a1-ae11-7aef91ee94d6", !bytes 'unacked', !bytes "31e3d30f-d7ef-47a1-ae11-7aef91ee94d6"], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker2, statement: *5, preamble: [], session: {Sql: 10}, stage: Delivered, reply: *14, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker2, statement: *15, preamble: [], session: {Sql: 10}, stage: Delivered, reply: *7, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 1}, {Ended: B}, {Answered: 3}, {Ended: A}, {Answered: 0}, {Answered: 4}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 2}, {Answered: 9}, {Answered: 11}, {Answered: 12}, {Answered: 13}]
          trace:
          - [*82, 1]
          - [&89 {id: *21, position: 1, pauses_before: 0, is_uncontended: false}, 3]
          - *83
          - *84
          - *85
          - *86
          - *87
          - [*79, 11]
          - [*80, 12]
          - [*81, 13]
          reached: 0
          exchanges: *63
          endings: *28
          logs: {}
          state:
            clock: {start: 1798746325.9656713, length: 1.5971856117248535}
            changes: *29
            calls: []
            violation: null
            keys: *30
            persistent_keys: [[0, !bytes "_kombu.binding.celery"]]
            expired_keys: []
            ports: *31
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *88
          fault: null
          steps:
          - *51
          - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798746327.685457 5e8a34a0-7d35-4eba-\u2026; HSET unacked 5e8a34a0-7d35-4eba-\u2026 [{\"body\": \"W1siL2Jy\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798746327.685457", !bytes "5e8a34a0-7d35-4eba-9e45-d2ca322231c5", !bytes 'unacked', !bytes "5e8a34a0-7d35-4eba-9e45-d2ca322231c5", !bytes "[{\"body\": \"W1siL2Jyb2tlbiJdLCB7fSwgeyJjYWxsYmFja3MiOiBudWxsLCAiZXJyYmFja3MiOiBudWxsLCAiY2hhaW4iOiBudWxsLCAiY2hvcmQiOiBudWxsfV0=\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"head"], keys: *3, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &106 {slot: A, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798746327.898837 a60ccdc0-f570-4b51-\u2026; HSET unacked a60ccdc0-f570-4b51-\u2026 [{\"body\": \"W1siL2Jy\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798746327.898837", !bytes 'a60ccdc0-f570-4b51-83fc-d07089797ed8', !bytes 'unacked', !bytes 'a60ccdc0-f570-4b51-83fc-d07089797ed8', !bytes "[{\"body\": \"W1siL2Jyb2tlbiJdLCB7fSwgeyJjYWxsYmFja3MiOiBudWxsLCAiZXJyYmFja3MiOiBudWxsLCAiY2hhaW4iOiBudWxsLCAiY2hvcmQiOiBudWxsfV0=\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"head"], keys: *3, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *69
          - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index a60ccdc0-f570-4b51-\u2026; HDEL unacked a60ccdc0-f570-4b51-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes 'a60ccdc0-f570-4b51-83fc-d07089797ed8', !bytes 'unacked', !bytes 'a60ccdc0-f570-4b51-83fc-d07089797ed8'], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *73
          - *74
          - {slot: Worker1, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMjM1LCAiY2xvY2siOiA1NCwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogMTEsICJsb2FkYXZnIjogWzkuNTksIDcuMDYsIDcuNzldLC"], keys: *6, script_hash: null, parts: []}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - &103 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 8}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index 5e8a34a0-7d35-4eba-\u2026; HDEL unacked 5e8a34a0-7d35-4eba-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "5e8a34a0-7d35-4eba-9e45-d2ca322231c5", !bytes 'unacked', !bytes "5e8a34a0-7d35-4eba-9e45-d2ca322231c5"], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *38
          - *39
          - {slot: Worker2, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMjM4LCAiY2xvY2siOiA1NCwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogMTMsICJsb2FkYXZnIjogWzkuNTksIDcuMDYsIDcuNzldLC"], keys: *6, script_hash: null, parts: []}}, preamble: [], session: {Sql: 10}, stage: Held, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 0}, {Ended: B}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 1}, {Answered: 10}, {Answered: 11}, {Answered: 12}]
          trace:
          - *53
          - &107 [*89, 2]
          - &108 [*77, 3]
          - *90
          - *91
          - *92
          - &105 [*78, 1]
          - *93
          - *94
          - *95
          reached: 0
          exchanges: *63
          endings: *28
          logs: {}
          state:
            clock: {start: 1798746327.6239777, length: 1.6164638996124268}
            changes: *29
            calls: []
            violation: null
            keys: *30
            persistent_keys: [[0, !bytes "_kombu.binding.celery"]]
            expired_keys: []
            ports: *31
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *32
          fault: null
          steps:
          - *33
          - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798746329.7032957 e6ac20f7-7585-400e-\u2026; HSET unacked e6ac20f7-7585-400e-\u2026 [{\"body\": \"W1siL2Jy\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798746329.7032957", !bytes 'e6ac20f7-7585-400e-9db3-0be080dd84fa', !bytes 'unacked', !bytes 'e6ac20f7-7585-400e-9db3-0be080dd84fa', !bytes "[{\"body\": \"W1siL2Jyb2tlbiJdLCB7fSwgeyJjYWxsYmFja3MiOiBudWxsLCAiZXJyYmFja3MiOiBudWxsLCAiY2hhaW4iOiBudWxsLCAiY2hvcmQiOiBudWxsfV0=\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"head"], keys: *3, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *10
          - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index e6ac20f7-7585-400e-\u2026; HDEL unacked e6ac20f7-7585-400e-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes 'e6ac20f7-7585-400e-9db3-0be080dd84fa', !bytes 'unacked', !bytes 'e6ac20f7-7585-400e-9db3-0be080dd84fa'], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *11
          - *12
          - *96
          - {slot: Worker1, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMjM1LCAiY2xvY2siOiA1NywgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogMTEsICJsb2FkYXZnIjogWzkuNTksIDcuMDYsIDcuNzldLC"], keys: *6, script_hash: null, parts: []}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *37
          - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798746330.904712 82af7d34-7454-4aa7-\u2026; HSET unacked 82af7d34-7454-4aa7-\u2026 [{\"body\": \"W1siL2Jy\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798746330.904712", !bytes "82af7d34-7454-4aa7-9fda-42c2fc10e1e1", !bytes 'unacked', !bytes "82af7d34-7454-4aa7-9fda-42c2fc10e1e1", !bytes "[{\"body\": \"W1siL2Jyb2tlbiJdLCB7fSwgeyJjYWxsYmFja3MiOiBudWxsLCAiZXJyYmFja3MiOiBudWxsLCAiY2hhaW4iOiBudWxsLCAiY2hvcmQiOiBudWxsfV0=\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"head"], keys: *3, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *13
          - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index 82af7d34-7454-4aa7-\u2026; HDEL unacked 82af7d34-7454-4aa7-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "82af7d34-7454-4aa7-9fda-42c2fc10e1e1", !bytes 'unacked', !bytes "82af7d34-7454-4aa7-9fda-42c2fc10e1e1"], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *70
          - *71
          - {slot: Worker2, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMjM4LCAiY2xvY2siOiA1NywgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogMTUsICJsb2FkYXZnIjogWzkuNTksIDcuMDYsIDcuNzldLC"], keys: *6, script_hash: null, parts: []}}, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *69
          events: [{Answered: 0}, {Ended: A}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 7}, {Answered: 8}, {Answered: 2}, {Ended: B}, {Answered: 9}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 6}]
          trace:
          - *41
          - *17
          - *18
          - *19
          - *20
          - *45
          - *97
          - *98
          - *67
          - *99
          reached: 0
          exchanges: *49
          endings: *28
          logs: {}
          state:
            clock: {start: 1798746329.528263, length: 2.356086492538452}
            changes: *29
            calls: []
            violation: null
            keys: *30
            persistent_keys: [[0, !bytes "_kombu.binding.celery"]]
            expired_keys: []
            ports: *31
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *72
          fault: null
          steps:
          - *33
          - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798746332.2121105 0bc59de6-4748-4640-\u2026; HSET unacked 0bc59de6-4748-4640-\u2026 [{\"body\": \"W1siL2Jy\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798746332.2121105", !bytes "0bc59de6-4748-4640-8904-8c8f31a5cc7c", !bytes 'unacked', !bytes "0bc59de6-4748-4640-8904-8c8f31a5cc7c", !bytes "[{\"body\": \"W1siL2Jyb2tlbiJdLCB7fSwgeyJjYWxsYmFja3MiOiBudWxsLCAiZXJyYmFja3MiOiBudWxsLCAiY2hhaW4iOiBudWxsLCAiY2hvcmQiOiBudWxsfV0=\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"head"], keys: *3, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *100
          - {slot: Worker1, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMjM1LCAiY2xvY2siOiA2MCwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogMTEsICJsb2FkYXZnIjogWzkuNjMsIDcuMTEsIDcuOF0sIC"], keys: *6, script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798746332.7999825 804bf7f3-ed5c-462f-\u2026; HSET unacked 804bf7f3-ed5c-462f-\u2026 [{\"body\": \"W1siL2Jy\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798746332.7999825", !bytes "804bf7f3-ed5c-462f-832a-a3cd1e473bc8", !bytes 'unacked', !bytes "804bf7f3-ed5c-462f-832a-a3cd1e473bc8", !bytes "[{\"body\": \"W1siL2Jyb2tlbiJdLCB7fSwgeyJjYWxsYmFja3MiOiBudWxsLCAiZXJyYmFja3MiOiBudWxsLCAiY2hhaW4iOiBudWxsLCAiY2hvcmQiOiBudWxsfV0=\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"head"], keys: *3, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *36
          - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index 804bf7f3-ed5c-462f-\u2026; HDEL unacked 804bf7f3-ed5c-462f-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "804bf7f3-ed5c-462f-832a-a3cd1e473bc8", !bytes 'unacked', !bytes "804bf7f3-ed5c-462f-832a-a3cd1e473bc8"], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *101
          - *102
          - *103
          - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index 0bc59de6-4748-4640-\u2026; HDEL unacked 0bc59de6-4748-4640-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "0bc59de6-4748-4640-8904-8c8f31a5cc7c", !bytes 'unacked', !bytes "0bc59de6-4748-4640-8904-8c8f31a5cc7c"], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *38
          - *39
          - {slot: Worker2, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMjM4LCAiY2xvY2siOiA2MCwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogMTYsICJsb2FkYXZnIjogWzkuNjMsIDcuMTEsIDcuOF0sIC"], keys: *6, script_hash: null, parts: []}}, preamble: [], session: {Sql: 10}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *40
          events: [{Answered: 0}, {Ended: A}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 1}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 5}]
          trace:
          - *41
          - *104
          - *83
          - *84
          - *85
          - *86
          - *105
          - *93
          - *94
          - *95
          reached: 0
          exchanges: *49
          endings: *28
          logs: {}
          state:
            clock: {start: 1798746332.0306525, length: 2.0778653621673584}
            changes: *29
            calls: []
            violation: null
            keys: *30
            persistent_keys: [[0, !bytes "_kombu.binding.celery"]]
            expired_keys: []
            ports: *31
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *88
          fault: null
          steps:
          - *51
          - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798746334.5164864 1b7717cf-7d84-40c4-\u2026; HSET unacked 1b7717cf-7d84-40c4-\u2026 [{\"body\": \"W1siL2Jy\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798746334.5164864", !bytes "1b7717cf-7d84-40c4-aaee-f04a4dd011b5", !bytes 'unacked', !bytes "1b7717cf-7d84-40c4-aaee-f04a4dd011b5", !bytes "[{\"body\": \"W1siL2Jyb2tlbiJdLCB7fSwgeyJjYWxsYmFja3MiOiBudWxsLCAiZXJyYmFja3MiOiBudWxsLCAiY2hhaW4iOiBudWxsLCAiY2hvcmQiOiBudWxsfV0=\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"head"], keys: *3, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *106
          - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798746334.738012 6d1a2a4c-b54b-4c61-\u2026; HSET unacked 6d1a2a4c-b54b-4c61-\u2026 [{\"body\": \"W1siL2Jy\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798746334.738012", !bytes "6d1a2a4c-b54b-4c61-a295-582bf3d58f51", !bytes 'unacked', !bytes "6d1a2a4c-b54b-4c61-a295-582bf3d58f51", !bytes "[{\"body\": \"W1siL2Jyb2tlbiJdLCB7fSwgeyJjYWxsYmFja3MiOiBudWxsLCAiZXJyYmFja3MiOiBudWxsLCAiY2hhaW4iOiBudWxsLCAiY2hvcmQiOiBudWxsfV0=\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"head"], keys: *3, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *69
          - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index 6d1a2a4c-b54b-4c61-\u2026; HDEL unacked 6d1a2a4c-b54b-4c61-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "6d1a2a4c-b54b-4c61-a295-582bf3d58f51", !bytes 'unacked', !bytes "6d1a2a4c-b54b-4c61-a295-582bf3d58f51"], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMjM1LCAiY2xvY2siOiA2MywgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAxLCAicHJvY2Vzc2VkIjogMTMsICJsb2FkYXZnIjogWzkuNjMsIDcuMTEsIDcuOF0sIC"], keys: *6, script_hash: null, parts: []}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *101
          - *102
          - *103
          - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index 1b7717cf-7d84-40c4-\u2026; HDEL unacked 1b7717cf-7d84-40c4-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1b7717cf-7d84-40c4-aaee-f04a4dd011b5", !bytes 'unacked', !bytes "1b7717cf-7d84-40c4-aaee-f04a4dd011b5"], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *38
          - *39
          - {slot: Worker2, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMjM4LCAiY2xvY2siOiA2MywgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogMTcsICJsb2FkYXZnIjogWzkuNjMsIDcuMTEsIDcuOF0sIC"], keys: *6, script_hash: null, parts: []}}, preamble: [], session: {Sql: 10}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 0}, {Ended: B}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 5}, {Answered: 7}, {Answered: 8}, {Answered: 6}, {Answered: 1}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}]
          trace:
          - *53
          - *107
          - *108
          - *90
          - *85
          - *86
          - *105
          - *93
          - *94
          - *95
          reached: 0
          exchanges: *63
          endings: *28
          logs: {}
          state:
            clock: {start: 1798746334.3584223, length: 1.8934524059295654}
            changes: *29
            calls: []
            violation: null
            keys: *30
            persistent_keys: [[0, !bytes "_kombu.binding.celery"]]
            expired_keys: []
            ports: *31
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *50
          fault: null
          steps:
          - *51
          - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798746336.5228522 36898d5e-e308-4b97-\u2026; HSET unacked 36898d5e-e308-4b97-\u2026 [{\"body\": \"W1siL2Jy\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798746336.5228522", !bytes "36898d5e-e308-4b97-8571-5a2f9e0485e7", !bytes 'unacked', !bytes "36898d5e-e308-4b97-8571-5a2f9e0485e7", !bytes "[{\"body\": \"W1siL2Jyb2tlbiJdLCB7fSwgeyJjYWxsYmFja3MiOiBudWxsLCAiZXJyYmFja3MiOiBudWxsLCAiY2hhaW4iOiBudWxsLCAiY2hvcmQiOiBudWxsfV0=\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"head"], keys: *3, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *10
          - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index 36898d5e-e308-4b97-\u2026; HDEL unacked 36898d5e-e308-4b97-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "36898d5e-e308-4b97-8571-5a2f9e0485e7", !bytes 'unacked', !bytes "36898d5e-e308-4b97-8571-5a2f9e0485e7"], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *11
          - *12
          - {slot: Worker1, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMjM1LCAiY2xvY2siOiA2NiwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogMTMsICJsb2FkYXZnIjogWzkuODIsIDcuMTksIDcuODNdLC"], keys: *6, script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *36
          - {slot: Worker2, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMjM4LCAiY2xvY2siOiA2NiwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogMTgsICJsb2FkYXZnIjogWzkuODIsIDcuMTksIDcuODNdLC"], keys: *6, script_hash: null, parts: []}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *2, preamble: [], session: {Sql: 8}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798746338.4143395 c03486f1-d600-4f5e-\u2026; HSET unacked c03486f1-d600-4f5e-\u2026 [{\"body\": \"W1siL2Jy\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798746338.4143395", !bytes 'c03486f1-d600-4f5e-906b-fb1563c0cc22', !bytes 'unacked', !bytes 'c03486f1-d600-4f5e-906b-fb1563c0cc22', !bytes "[{\"body\": \"W1siL2Jyb2tlbiJdLCB7fSwgeyJjYWxsYmFja3MiOiBudWxsLCAiZXJyYmFja3MiOiBudWxsLCAiY2hhaW4iOiBudWxsLCAiY2hvcmQiOiBudWxsfV0=\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"head"], keys: *3, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *13
          - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index c03486f1-d600-4f5e-\u2026; HDEL unacked c03486f1-d600-4f5e-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes 'c03486f1-d600-4f5e-906b-fb1563c0cc22', !bytes 'unacked', !bytes 'c03486f1-d600-4f5e-906b-fb1563c0cc22'], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *38
          - *39
          - *40
          events: [{Answered: 0}, {Ended: B}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 9}, {Answered: 2}, {Ended: A}, {Answered: 8}, {Answered: 10}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 7}]
          trace:
          - *53
          - *17
          - *18
          - *19
          - *20
          - [*58, 9]
          - *46
          - *47
          - *48
          - *25
          reached: 0
          exchanges: *63
          endings: *28
          logs: {}
          state:
            clock: {start: 1798746336.3637846, length: 2.681567907333374}
            changes: *29
            calls: []
            violation: null
            keys: *30
            persistent_keys: [[0, !bytes "_kombu.binding.celery"]]
            expired_keys: []
            ports: *31
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *32
          fault: null
          steps:
          - *33
          - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *13
          - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798746339.5060346 f0676cd2-07d2-418a-\u2026; HSET unacked f0676cd2-07d2-418a-\u2026 [{\"body\": \"W1siL2Jy\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798746339.5060346", !bytes 'f0676cd2-07d2-418a-b2fe-bd44c8a4c7dc', !bytes 'unacked', !bytes 'f0676cd2-07d2-418a-b2fe-bd44c8a4c7dc', !bytes "[{\"body\": \"W1siL2Jyb2tlbiJdLCB7fSwgeyJjYWxsYmFja3MiOiBudWxsLCAiZXJyYmFja3MiOiBudWxsLCAiY2hhaW4iOiBudWxsLCAiY2hvcmQiOiBudWxsfV0=\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"head"], keys: *3, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMjM1LCAiY2xvY2siOiA2OSwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogMTMsICJsb2FkYXZnIjogWzkuODIsIDcuMTksIDcuODNdLC"], keys: *6, script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 6}, stage: Delivered, reply: *52, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index f0676cd2-07d2-418a-\u2026; HDEL unacked f0676cd2-07d2-418a-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes 'f0676cd2-07d2-418a-b2fe-bd44c8a4c7dc', !bytes 'unacked', !bytes 'f0676cd2-07d2-418a-b2fe-bd44c8a4c7dc'], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *101
          - *102
          - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798746340.3762965 6d05c626-5452-417f-\u2026; HSET unacked 6d05c626-5452-417f-\u2026 [{\"body\": \"W1siL2Jy\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798746340.3762965", !bytes "6d05c626-5452-417f-946e-f68895ece91e", !bytes 'unacked', !bytes "6d05c626-5452-417f-946e-f68895ece91e", !bytes "[{\"body\": \"W1siL2Jyb2tlbiJdLCB7fSwgeyJjYWxsYmFja3MiOiBudWxsLCAiZXJyYmFja3MiOiBudWxsLCAiY2hhaW4iOiBudWxsLCAiY2hvcmQiOiBudWxsfV0=\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"head"], keys: *3, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *40
          - {slot: Worker2, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMjM4LCAiY2xvY2siOiA2OSwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogMTksICJsb2FkYXZnIjogWzkuODIsIDcuMTksIDcuODNdLC"], keys: *6, script_hash: null, parts: []}}, preamble: [], session: {Sql: 8}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index 6d05c626-5452-417f-\u2026; HDEL unacked 6d05c626-5452-417f-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "6d05c626-5452-417f-946e-f68895ece91e", !bytes 'unacked', !bytes "6d05c626-5452-417f-946e-f68895ece91e"], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &121 {slot: Worker1, statement: *5, preamble: [], session: {Sql: 9}, stage: Delivered, reply: *14, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &122 {slot: Worker1, statement: *15, preamble: [], session: {Sql: 9}, stage: Delivered, reply: *7, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 0}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 1}, {Answered: 5}, {Ended: B}, {Answered: 9}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 11}]
          trace:
          - *41
          - [*109, 3]
          - [*110, 6]
          - [*111, 7]
          - [*112, 8]
          - [*66, 1]
          - [*113, 9]
          - [*114, 12]
          - [*115, 13]
          - [*116, 14]
          reached: 0
          exchanges: *49
          endings: *28
          logs: {}
          state:
            clock: {start: 1798746339.161932, length: 2.0318055152893066}
            changes: *29
            calls: []
            violation: null
            keys: *30
            persistent_keys: [[0, !bytes "_kombu.binding.celery"]]
            expired_keys: []
            ports: *31
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *32
          fault: null
          steps:
          - *33
          - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798746341.3264568 434c5040-dc12-471d-\u2026; HSET unacked 434c5040-dc12-471d-\u2026 [{\"body\": \"W1siL2Jy\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798746341.3264568", !bytes "434c5040-dc12-471d-ba5c-6bc523311ed2", !bytes 'unacked', !bytes "434c5040-dc12-471d-ba5c-6bc523311ed2", !bytes "[{\"body\": \"W1siL2Jyb2tlbiJdLCB7fSwgeyJjYWxsYmFja3MiOiBudWxsLCAiZXJyYmFja3MiOiBudWxsLCAiY2hhaW4iOiBudWxsLCAiY2hvcmQiOiBudWxsfV0=\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"head"], keys: *3, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &144 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index 434c5040-dc12-471d-\u2026; HDEL unacked 434c5040-dc12-471d-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "434c5040-dc12-471d-ba5c-6bc523311ed2", !bytes 'unacked', !bytes "434c5040-dc12-471d-ba5c-6bc523311ed2"], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *117
          - *118
          - {slot: Worker1, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMjM1LCAiY2xvY2siOiA3MiwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogMTYsICJsb2FkYXZnIjogWzkuODIsIDcuMTksIDcuODNdLC"], keys: *6, script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - &126 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *119
          - {slot: Worker2, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMjM4LCAiY2xvY2siOiA3MiwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogMTksICJsb2FkYXZnIjogWzkuNTksIDcuMTksIDcuODJdLC"], keys: *6, script_hash: null, parts: []}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *2, preamble: [], session: {Sql: 8}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798746343.4108558 b1b65061-c741-4da1-\u2026; HSET unacked b1b65061-c741-4da1-\u2026 [{\"body\": \"W1siL2Jy\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798746343.4108558", !bytes 'b1b65061-c741-4da1-a7c6-0a97067dff98', !bytes 'unacked', !bytes 'b1b65061-c741-4da1-a7c6-0a97067dff98', !bytes "[{\"body\": \"W1siL2Jyb2tlbiJdLCB7fSwgeyJjYWxsYmFja3MiOiBudWxsLCAiZXJyYmFja3MiOiBudWxsLCAiY2hhaW4iOiBudWxsLCAiY2hvcmQiOiBudWxsfV0=\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"head"], keys: *3, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *120
          - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index b1b65061-c741-4da1-\u2026; HDEL unacked b1b65061-c741-4da1-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes 'b1b65061-c741-4da1-a7c6-0a97067dff98', !bytes 'unacked', !bytes 'b1b65061-c741-4da1-a7c6-0a97067dff98'], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *121
          - *122
          - {slot: Worker1, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMjM1LCAiY2xvY2siOiA3NCwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogMTcsICJsb2FkYXZnIjogWzkuNTksIDcuMTksIDcuODJdLC"], keys: *6, script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - &128 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 6}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 0}, {Ended: A}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 2}, {Answered: 10}, {Ended: B}, {Answered: 8}, {Answered: 11}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Answered: 16}, {Answered: 9}]
          trace:
          - *41
          - &146 [*109, 1]
          - &147 [*110, 3]
          - &148 [*111, 4]
          - [*112, 5]
          - [*66, 10]
          - [*113, 11]
          - [*114, 13]
          - [*115, 14]
          - [*116, 15]
          reached: 0
          exchanges: *49
          endings: *28
          logs: {}
          state:
            clock: {start: 1798746341.2444348, length: 3.0016286373138428}
            changes: *29
            calls: []
            violation: null
            keys: *30
            persistent_keys: [[0, !bytes "_kombu.binding.celery"]]
            expired_keys: []
            ports: *31
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *32
          fault: null
          steps:
          - *51
          - &136 {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798746344.5299106 f9b39f04-8900-41d7-\u2026; HSET unacked f9b39f04-8900-41d7-\u2026 [{\"body\": \"W1siL2Jy\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798746344.5299106", !bytes 'f9b39f04-8900-41d7-ac89-0a3a7c1809d3', !bytes 'unacked', !bytes 'f9b39f04-8900-41d7-ac89-0a3a7c1809d3', !bytes "[{\"body\": \"W1siL2Jyb2tlbiJdLCB7fSwgeyJjYWxsYmFja3MiOiBudWxsLCAiZXJyYmFja3MiOiBudWxsLCAiY2hhaW4iOiBudWxsLCAiY2hvcmQiOiBudWxsfV0=\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"head"], keys: *3, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *123
          - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index f9b39f04-8900-41d7-\u2026; HDEL unacked f9b39f04-8900-41d7-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes 'f9b39f04-8900-41d7-ac89-0a3a7c1809d3', !bytes 'unacked', !bytes 'f9b39f04-8900-41d7-ac89-0a3a7c1809d3'], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *124
          - *125
          - *126
          - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798746345.384416 bd3b85ca-edda-4f5d-\u2026; HSET unacked bd3b85ca-edda-4f5d-\u2026 [{\"body\": \"W1siL2Jy\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798746345.384416", !bytes 'bd3b85ca-edda-4f5d-a81e-9b6d068ee7a5', !bytes 'unacked', !bytes 'bd3b85ca-edda-4f5d-a81e-9b6d068ee7a5', !bytes "[{\"body\": \"W1siL2Jyb2tlbiJdLCB7fSwgeyJjYWxsYmFja3MiOiBudWxsLCAiZXJyYmFja3MiOiBudWxsLCAiY2hhaW4iOiBudWxsLCAiY2hvcmQiOiBudWxsfV0=\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"head"], keys: *3, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *127
          - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index bd3b85ca-edda-4f5d-\u2026; HDEL unacked bd3b85ca-edda-4f5d-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes 'bd3b85ca-edda-4f5d-a81e-9b6d068ee7a5', !bytes 'unacked', !bytes 'bd3b85ca-edda-4f5d-a81e-9b6d068ee7a5'], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &137 {slot: Worker1, statement: *5, preamble: [], session: {Sql: 7}, stage: Delivered, reply: *14, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &138 {slot: Worker1, statement: *15, preamble: [], session: {Sql: 7}, stage: Delivered, reply: *7, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMjM1LCAiY2xvY2siOiA3NywgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogMTksICJsb2FkYXZnIjogWzkuNTksIDcuMTksIDcuODJdLC"], keys: *6, script_hash: null, parts: []}}, preamble: [], session: {Sql: 8}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker2, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMjM4LCAiY2xvY2siOiA3NiwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogMTksICJsb2FkYXZnIjogWzkuNTksIDcuMTksIDcuODJdLC"], keys: *6, script_hash: null, parts: []}}, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *128
          events: [{Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 0}, {Answered: 3}, {Ended: B}, {Answered: 8}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 7}]
          trace:
          - [*129, 1]
          - *130
          - *131
          - *132
          - *133
          - [*66, 0]
          - *134
          - *135
          - &139 [*115, 11]
          - &140 [*116, 12]
          reached: 0
          exchanges: *63
          endings: *28
          logs: {}
          state:
            clock: {start: 1798746344.3585021, length: 1.9185755252838135}
            changes: *29
            calls: []
            violation: null
            keys: *30
            persistent_keys: [[0, !bytes "_kombu.binding.celery"]]
            expired_keys: []
            ports: *31
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *50
          fault: null
          steps:
          - *51
          - *136
          - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798746346.558426 ff8ec501-fdee-4c1e-\u2026; HSET unacked ff8ec501-fdee-4c1e-\u2026 [{\"body\": \"W1siL2Jy\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798746346.558426", !bytes 'ff8ec501-fdee-4c1e-8d26-2e59b7601107', !bytes 'unacked', !bytes 'ff8ec501-fdee-4c1e-8d26-2e59b7601107', !bytes "[{\"body\": \"W1siL2Jyb2tlbiJdLCB7fSwgeyJjYWxsYmFja3MiOiBudWxsLCAiZXJyYmFja3MiOiBudWxsLCAiY2hhaW4iOiBudWxsLCAiY2hvcmQiOiBudWxsfV0=\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"head"], keys: *3, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *123
          - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index ff8ec501-fdee-4c1e-\u2026; HDEL unacked ff8ec501-fdee-4c1e-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes 'ff8ec501-fdee-4c1e-8d26-2e59b7601107', !bytes 'unacked', !bytes 'ff8ec501-fdee-4c1e-8d26-2e59b7601107'], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *124
          - *125
          - *126
          - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798746347.448473 5074b9df-cfc0-43a2-\u2026; HSET unacked 5074b9df-cfc0-43a2-\u2026 [{\"body\": \"W1siL2Jy\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798746347.448473", !bytes "5074b9df-cfc0-43a2-abe2-06b8ace37917", !bytes 'unacked', !bytes "5074b9df-cfc0-43a2-abe2-06b8ace37917", !bytes "[{\"body\": \"W1siL2Jyb2tlbiJdLCB7fSwgeyJjYWxsYmFja3MiOiBudWxsLCAiZXJyYmFja3MiOiBudWxsLCAiY2hhaW4iOiBudWxsLCAiY2hvcmQiOiBudWxsfV0=\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"head"], keys: *3, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *127
          - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index 5074b9df-cfc0-43a2-\u2026; HDEL unacked 5074b9df-cfc0-43a2-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "5074b9df-cfc0-43a2-abe2-06b8ace37917", !bytes 'unacked', !bytes "5074b9df-cfc0-43a2-abe2-06b8ace37917"], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *137
          - *138
          - {slot: Worker1, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMjM1LCAiY2xvY2siOiA4MCwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogMjEsICJsb2FkYXZnIjogWzkuMzksIDcuMTksIDcuODJdLC"], keys: *6, script_hash: null, parts: []}}, preamble: [], session: {Sql: 8}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker2, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMjM4LCAiY2xvY2siOiA3OSwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogMTksICJsb2FkYXZnIjogWzkuMzksIDcuMTksIDcuODJdLC"], keys: *6, script_hash: null, parts: []}}, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *128
          events: [{Answered: 0}, {Ended: B}, {Answered: 2}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 1}, {Answered: 3}, {Ended: A}, {Answered: 8}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 7}]
          trace:
          - *53
          - *130
          - *131
          - *132
          - *133
          - [*58, 1]
          - *134
          - *135
          - *139
          - *140
          reached: 0
          exchanges: *63
          endings: *28
          logs: {}
          state:
            clock: {start: 1798746346.3954027, length: 2.00347900390625}
            changes: *29
            calls: []
            violation: null
            keys: *30
            persistent_keys: [[0, !bytes "_kombu.binding.celery"]]
            expired_keys: []
            ports: *31
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &143 {order: [A, Worker, Worker, B], pauses: &156 [*57], swaps_workers: false}
            fault: null
            steps:
            - *33
            - {slot: Worker2, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *52, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798746316.0953677 cbf6595f-a80d-4fa7-\u2026; HSET unacked cbf6595f-a80d-4fa7-\u2026 [{\"body\": \"W1siL2Jy\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798746316.0953677", !bytes 'cbf6595f-a80d-4fa7-b2fa-cf047b3e3cf0', !bytes 'unacked', !bytes 'cbf6595f-a80d-4fa7-b2fa-cf047b3e3cf0', !bytes "[{\"body\": \"W1siL2Jyb2tlbiJdLCB7fSwgeyJjYWxsYmFja3MiOiBudWxsLCAiZXJyYmFja3MiOiBudWxsLCAiY2hhaW4iOiBudWxsLCAiY2hvcmQiOiBudWxsfV0=\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"head"], keys: *3, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index cbf6595f-a80d-4fa7-\u2026; HDEL unacked cbf6595f-a80d-4fa7-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes 'cbf6595f-a80d-4fa7-b2fa-cf047b3e3cf0', !bytes 'unacked', !bytes 'cbf6595f-a80d-4fa7-b2fa-cf047b3e3cf0'], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMjM1LCAiY2xvY2siOiAzOSwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAxLCAicHJvY2Vzc2VkIjogMywgImxvYWRhdmciOiBbOS4xOCwgNi44NiwgNy43NF0sIC"], keys: *6, script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - *73
            - *74
            - *37
            - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798746316.7516131 ff23493b-2522-4a45-\u2026; HSET unacked ff23493b-2522-4a45-\u2026 [{\"body\": \"W1siL2Jy\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798746316.7516131", !bytes 'ff23493b-2522-4a45-b672-3442a0c8c0de', !bytes 'unacked', !bytes 'ff23493b-2522-4a45-b672-3442a0c8c0de', !bytes "[{\"body\": \"W1siL2Jyb2tlbiJdLCB7fSwgeyJjYWxsYmFja3MiOiBudWxsLCAiZXJyYmFja3MiOiBudWxsLCAiY2hhaW4iOiBudWxsLCAiY2hvcmQiOiBudWxsfV0=\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"head"], keys: *3, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 8}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *141
            - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index ff23493b-2522-4a45-\u2026; HDEL unacked ff23493b-2522-4a45-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes 'ff23493b-2522-4a45-b672-3442a0c8c0de', !bytes 'unacked', !bytes 'ff23493b-2522-4a45-b672-3442a0c8c0de'], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 8}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: *5, preamble: [], session: {Sql: 9}, stage: Delivered, reply: *34, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMjM4LCAiY2xvY2siOiAzOCwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAxLCAicHJvY2Vzc2VkIjogOSwgImxvYWRhdmciOiBbOS4xOCwgNi44NiwgNy43NF0sIC"], keys: *6, script_hash: null, parts: []}}, preamble: [], session: {Sql: 10}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: *35, preamble: [], session: {Sql: 9}, stage: Delivered, reply: *7, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *127
            events: [{Answered: 0}, {Ended: A}, {Answered: 2}, {Answered: 4}, {Answered: 6}, {Paused: 7}, {Answered: 8}, {Answered: 1}, {Ended: B}, {Answered: 9}, {Answered: 11}, {Answered: 12}, {Answered: 14}, {Answered: 13}, {Answered: 7}, {Answered: 5}]
            trace:
            - *41
            - *130
            - *131
            - [*111, 6]
            - [&149 {id: *16, position: 3, pauses_before: 1, is_uncontended: false}, 8]
            - [&150 {id: *59, position: 2, pauses_before: 1, is_uncontended: false}, 9]
            - [&151 {id: *60, position: 2, pauses_before: 1, is_uncontended: false}, 11]
            - [&152 {id: *61, position: 2, pauses_before: 1, is_uncontended: false}, 12]
            - [&153 {id: *57, position: 2, pauses_before: 1, is_uncontended: false}, 14]
            - [&154 {id: *62, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            reached: 1
            exchanges: *49
            endings: *28
            logs: {}
            state:
              clock: {start: 1798746315.9109309, length: 2.051886796951294}
              changes: &155 [*142, {table: *9, row: ["1", "50"], count: 1}]
              calls: []
              violation: null
              keys: *30
              persistent_keys: [[0, !bytes "_kombu.binding.celery"]]
              expired_keys: []
              ports: *31
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *143
            fault: null
            steps:
            - *33
            - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798746348.7054455 922011a2-6000-4efb-\u2026; HSET unacked 922011a2-6000-4efb-\u2026 [{\"body\": \"W1siL2Jy\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798746348.7054455", !bytes "922011a2-6000-4efb-a18c-885ed35094ab", !bytes 'unacked', !bytes "922011a2-6000-4efb-a18c-885ed35094ab", !bytes "[{\"body\": \"W1siL2Jyb2tlbiJdLCB7fSwgeyJjYWxsYmFja3MiOiBudWxsLCAiZXJyYmFja3MiOiBudWxsLCAiY2hhaW4iOiBudWxsLCAiY2hvcmQiOiBudWxsfV0=\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"head"], keys: *3, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *144
            - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index 922011a2-6000-4efb-\u2026; HDEL unacked 922011a2-6000-4efb-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "922011a2-6000-4efb-a18c-885ed35094ab", !bytes 'unacked', !bytes "922011a2-6000-4efb-a18c-885ed35094ab"], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *117
            - *118
            - {slot: B, statement: *2, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798746349.2535536 7d8b6e56-aba4-47f3-\u2026; HSET unacked 7d8b6e56-aba4-47f3-\u2026 [{\"body\": \"W1siL2Jy\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798746349.2535536", !bytes "7d8b6e56-aba4-47f3-8cea-47e9ea3dc9f9", !bytes 'unacked', !bytes "7d8b6e56-aba4-47f3-8cea-47e9ea3dc9f9", !bytes "[{\"body\": \"W1siL2Jyb2tlbiJdLCB7fSwgeyJjYWxsYmFja3MiOiBudWxsLCAiZXJyYmFja3MiOiBudWxsLCAiY2hhaW4iOiBudWxsLCAiY2hvcmQiOiBudWxsfV0=\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"head"], keys: *3, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &145 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index 7d8b6e56-aba4-47f3-\u2026; HDEL unacked 7d8b6e56-aba4-47f3-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "7d8b6e56-aba4-47f3-8cea-47e9ea3dc9f9", !bytes 'unacked', !bytes "7d8b6e56-aba4-47f3-8cea-47e9ea3dc9f9"], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &157 {slot: Worker2, statement: *5, preamble: [], session: {Sql: 8}, stage: Delivered, reply: *34, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &158 {slot: Worker2, statement: *35, preamble: [], session: {Sql: 8}, stage: Delivered, reply: *7, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *144
            - {slot: Worker1, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMjM1LCAiY2xvY2siOiA4MywgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAxLCAicHJvY2Vzc2VkIjogMjIsICJsb2FkYXZnIjogWzkuMzksIDcuMTksIDcuODJdLC"], keys: *6, script_hash: null, parts: []}}, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMjM4LCAiY2xvY2siOiA4MSwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogMjAsICJsb2FkYXZnIjogWzkuMzksIDcuMTksIDcuODJdLC"], keys: *6, script_hash: null, parts: []}}, preamble: [], session: {Sql: 10}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - *145
            - *144
            - *145
            - {slot: Worker1, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMjM1LCAiY2xvY2siOiA4NiwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogMjIsICJsb2FkYXZnIjogWzkuMTksIDcuMTgsIDcuODFdLC"], keys: *6, script_hash: null, parts: []}}, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - *144
            - {slot: Worker2, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMjM4LCAiY2xvY2siOiA4NSwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogMjAsICJsb2FkYXZnIjogWzkuMTksIDcuMTgsIDcuODFdLC"], keys: *6, script_hash: null, parts: []}}, preamble: [], session: {Sql: 10}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - *145
            - *144
            - *75
            - {slot: Worker1, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMjM1LCAiY2xvY2siOiA4OSwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogMjIsICJsb2FkYXZnIjogWzkuMTksIDcuMTgsIDcuODFdLC"], keys: *6, script_hash: null, parts: []}}, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMjM4LCAiY2xvY2siOiA4OCwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogMjAsICJsb2FkYXZnIjogWzkuMTksIDcuMTgsIDcuODFdLC"], keys: *6, script_hash: null, parts: []}}, preamble: [], session: {Sql: 10}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - *120
            events: [{Answered: 0}, {Ended: A}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 6}, {Ended: B}, {Answered: 7}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 5}, {Answered: 13}, {Answered: 14}, {Answered: 8}, {Answered: 12}, {Answered: 15}, {Answered: 18}, {Answered: 16}, {Answered: 20}, {Answered: 17}, {Answered: 19}, {Answered: 21}, {Answered: 24}, {Answered: 25}, {Answered: 22}]
            trace:
            - *41
            - *146
            - *147
            - *148
            - [*149, 6]
            - &159 [*150, 7]
            - &160 [*151, 9]
            - &161 [*152, 10]
            - &162 [*153, 11]
            - &163 [*154, 5]
            reached: 1
            exchanges: *49
            endings: *28
            logs: {}
            state:
              clock: {start: 1798746348.5492496, length: 6.512155771255493}
              changes: *155
              calls: []
              violation: null
              keys: *30
              persistent_keys: [[0, !bytes "_kombu.binding.celery"]]
              expired_keys: []
              ports: *31
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 1], {opener: *56, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, Worker, Worker, B], pauses: [*21], swaps_workers: false}
            fault: null
            steps:
            - *33
            - *141
            - *100
            - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798746357.752106 28bccdfa-3f32-4a3e-\u2026; HSET unacked 28bccdfa-3f32-4a3e-\u2026 [{\"body\": \"W1siL2Jy\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798746357.752106", !bytes "28bccdfa-3f32-4a3e-bf0f-e4fba1446e8c", !bytes 'unacked', !bytes "28bccdfa-3f32-4a3e-bf0f-e4fba1446e8c", !bytes "[{\"body\": \"W1siL2Jyb2tlbiJdLCB7fSwgeyJjYWxsYmFja3MiOiBudWxsLCAiZXJyYmFja3MiOiBudWxsLCAiY2hhaW4iOiBudWxsLCAiY2hvcmQiOiBudWxsfV0=\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"head"], keys: *3, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *52, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index 28bccdfa-3f32-4a3e-\u2026; HDEL unacked 28bccdfa-3f32-4a3e-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "28bccdfa-3f32-4a3e-bf0f-e4fba1446e8c", !bytes 'unacked', !bytes "28bccdfa-3f32-4a3e-bf0f-e4fba1446e8c"], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *73
            - *74
            - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798746358.5401947 14e1ccc9-67a6-4a76-\u2026; HSET unacked 14e1ccc9-67a6-4a76-\u2026 [{\"body\": \"W1siL2Jy\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798746358.5401947", !bytes "14e1ccc9-67a6-4a76-b48f-842082b780ce", !bytes 'unacked', !bytes "14e1ccc9-67a6-4a76-b48f-842082b780ce", !bytes "[{\"body\": \"W1siL2Jyb2tlbiJdLCB7fSwgeyJjYWxsYmFja3MiOiBudWxsLCAiZXJyYmFja3MiOiBudWxsLCAiY2hhaW4iOiBudWxsLCAiY2hvcmQiOiBudWxsfV0=\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"head"], keys: *3, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *69
            - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index 14e1ccc9-67a6-4a76-\u2026; HDEL unacked 14e1ccc9-67a6-4a76-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "14e1ccc9-67a6-4a76-b48f-842082b780ce", !bytes 'unacked', !bytes "14e1ccc9-67a6-4a76-b48f-842082b780ce"], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *137
            - *138
            - {slot: Worker2, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMjM4LCAiY2xvY2siOiA5MywgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogMjEsICJsb2FkYXZnIjogWzkuMDIsIDcuMTgsIDcuODFdLC"], keys: *6, script_hash: null, parts: []}}, preamble: [], session: {Sql: 8}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMjM1LCAiY2xvY2siOiA5NSwgImZyZXEiOiAyLjAsICJhY3RpdmUiOiAwLCAicHJvY2Vzc2VkIjogMjUsICJsb2FkYXZnIjogWzkuMDIsIDcuMTgsIDcuODFdLC"], keys: *6, script_hash: null, parts: []}}, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Paused: 0}, {Answered: 2}, {Ended: B}, {Answered: 3}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 0}, {Answered: 4}, {Ended: A}, {Answered: 8}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 14}, {Answered: 13}]
            trace:
            - [*149, 2]
            - [&165 {id: *54, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            - [&166 {id: *55, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - [&167 {id: *56, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [&168 {id: *57, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [{id: *21, position: 0, pauses_before: 1, is_uncontended: false}, 0]
            - &169 [{id: *59, position: 1, pauses_before: 1, is_uncontended: false}, 8]
            - &170 [{id: *60, position: 1, pauses_before: 1, is_uncontended: false}, 10]
            - &171 [{id: *61, position: 1, pauses_before: 1, is_uncontended: false}, 11]
            - &172 [*154, 12]
            reached: 1
            exchanges: *49
            endings: *28
            logs: {}
            state:
              clock: {start: 1798746357.542297, length: 1.8015179634094238}
              changes: *29
              calls: []
              violation: null
              keys: *30
              persistent_keys: [[0, !bytes "_kombu.binding.celery"]]
              expired_keys: []
              ports: *31
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 5
      - Schedule:
          run:
            plan: {order: [B, Worker, Worker, A], pauses: *156, swaps_workers: false}
            fault: null
            steps:
            - *51
            - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798746368.8445306 d06b66b6-978a-4381-\u2026; HSET unacked d06b66b6-978a-4381-\u2026 [{\"body\": \"W1siL2Jy\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798746368.8445306", !bytes 'd06b66b6-978a-4381-ae39-0032e1ed1034', !bytes 'unacked', !bytes 'd06b66b6-978a-4381-ae39-0032e1ed1034', !bytes "[{\"body\": \"W1siL2Jyb2tlbiJdLCB7fSwgeyJjYWxsYmFja3MiOiBudWxsLCAiZXJyYmFja3MiOiBudWxsLCAiY2hhaW4iOiBudWxsLCAiY2hvcmQiOiBudWxsfV0=\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"head"], keys: *3, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *144
            - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index d06b66b6-978a-4381-\u2026; HDEL unacked d06b66b6-978a-4381-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes 'd06b66b6-978a-4381-ae39-0032e1ed1034', !bytes 'unacked', !bytes 'd06b66b6-978a-4381-ae39-0032e1ed1034'], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *117
            - *118
            - {slot: A, statement: *2, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798746369.3816888 081c2b22-0eb4-409d-\u2026; HSET unacked 081c2b22-0eb4-409d-\u2026 [{\"body\": \"W1siL2Jy\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798746369.3816888", !bytes "081c2b22-0eb4-409d-b6c8-8a2224812bde", !bytes 'unacked', !bytes "081c2b22-0eb4-409d-b6c8-8a2224812bde", !bytes "[{\"body\": \"W1siL2Jyb2tlbiJdLCB7fSwgeyJjYWxsYmFja3MiOiBudWxsLCAiZXJyYmFja3MiOiBudWxsLCAiY2hhaW4iOiBudWxsLCAiY2hvcmQiOiBudWxsfV0=\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"head"], keys: *3, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *75
            - {slot: Worker2, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index 081c2b22-0eb4-409d-\u2026; HDEL unacked 081c2b22-0eb4-409d-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "081c2b22-0eb4-409d-b6c8-8a2224812bde", !bytes 'unacked', !bytes "081c2b22-0eb4-409d-b6c8-8a2224812bde"], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *157
            - *158
            - *120
            - {slot: Worker1, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMjM1LCAiY2xvY2siOiAxMTAsICJmcmVxIjogMi4wLCAiYWN0aXZlIjogMCwgInByb2Nlc3NlZCI6IDMxLCAibG9hZGF2ZyI6IFs4Ljk0LCA3LjIyLCA3LjgyXS"], keys: *6, script_hash: null, parts: []}}, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMjM4LCAiY2xvY2siOiAxMDksICJmcmVxIjogMi4wLCAiYWN0aXZlIjogMCwgInByb2Nlc3NlZCI6IDI1LCAibG9hZGF2ZyI6IFs4Ljk0LCA3LjIyLCA3LjgyXS"], keys: *6, script_hash: null, parts: []}}, preamble: [], session: {Sql: 10}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Ended: B}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 6}, {Ended: A}, {Answered: 7}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 5}, {Answered: 13}, {Answered: 14}]
            trace:
            - *53
            - *146
            - *147
            - *148
            - [&164 {id: *21, position: 3, pauses_before: 1, is_uncontended: false}, 6]
            - *159
            - *160
            - *161
            - *162
            - *163
            reached: 1
            exchanges: *63
            endings: *28
            logs: {}
            state:
              clock: {start: 1798746368.7237496, length: 2.063753604888916}
              changes: *155
              calls: []
              violation: null
              keys: *30
              persistent_keys: [[0, !bytes "_kombu.binding.celery"]]
              expired_keys: []
              ports: *31
              delay_queues: []
              has_unread_keys: false
          number: 7
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, Worker, Worker, A], pauses: [*16], swaps_workers: false}
            fault: null
            steps:
            - *51
            - *136
            - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798746371.0911784 bf11316f-affc-46fa-\u2026; HSET unacked bf11316f-affc-46fa-\u2026 [{\"body\": \"W1siL2Jy\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798746371.0911784", !bytes 'bf11316f-affc-46fa-8cfd-1facd4dbb177', !bytes 'unacked', !bytes 'bf11316f-affc-46fa-8cfd-1facd4dbb177', !bytes "[{\"body\": \"W1siL2Jyb2tlbiJdLCB7fSwgeyJjYWxsYmFja3MiOiBudWxsLCAiZXJyYmFja3MiOiBudWxsLCAiY2hhaW4iOiBudWxsLCAiY2hvcmQiOiBudWxsfV0=\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"head"], keys: *3, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *123
            - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index bf11316f-affc-46fa-\u2026; HDEL unacked bf11316f-affc-46fa-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes 'bf11316f-affc-46fa-8cfd-1facd4dbb177', !bytes 'unacked', !bytes 'bf11316f-affc-46fa-8cfd-1facd4dbb177'], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *124
            - *125
            - *128
            - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZADD unacked_index 1798746372.0200872 1f975e00-6dce-494f-\u2026; HSET unacked 1f975e00-6dce-494f-\u2026 [{\"body\": \"W1siL2Jy\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1798746372.0200872", !bytes "1f975e00-6dce-494f-8abf-a7a595d9d651", !bytes 'unacked', !bytes "1f975e00-6dce-494f-8abf-a7a595d9d651", !bytes "[{\"body\": \"W1siL2Jyb2tlbiJdLCB7fSwgeyJjYWxsYmFja3MiOiBudWxsLCAiZXJyYmFja3MiOiBudWxsLCAiY2hhaW4iOiBudWxsLCAiY2hvcmQiOiBudWxsfV0=\", \"content-encoding\": \"utf-8\", \"content-type\": \"application/json\", \"head"], keys: *3, script_hash: null, parts: [ZADD, HSET]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *127
            - {slot: Worker1, statement: {Redis: {name: EXEC, text: "MULTI; ZREM unacked_index 1f975e00-6dce-494f-\u2026; HDEL unacked 1f975e00-6dce-494f-\u2026; EXEC", arguments: [!bytes 'unacked_index', !bytes "1f975e00-6dce-494f-8abf-a7a595d9d651", !bytes 'unacked', !bytes "1f975e00-6dce-494f-8abf-a7a595d9d651"], keys: *4, script_hash: null, parts: [ZREM, HDEL]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *137
            - *138
            - {slot: Worker1, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMjM1LCAiY2xvY2siOiAxMTMsICJmcmVxIjogMi4wLCAiYWN0aXZlIjogMCwgInByb2Nlc3NlZCI6IDMzLCAibG9hZGF2ZyI6IFs4LjcxLCA3LjIsIDcuODFdLC"], keys: *6, script_hash: null, parts: []}}, preamble: [], session: {Sql: 8}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: {Redis: {name: PUBLISH, text: "PUBLISH /0.celeryev/worker.\u2026 {\"body\": \"eyJob3N0b\u2026", arguments: [!bytes "/0.celeryev/worker.heartbeat", !bytes "{\"body\": \"eyJob3N0bmFtZSI6ICJjZWxlcnlAdm0iLCAidXRjb2Zmc2V0IjogMCwgInBpZCI6IDEzMjM4LCAiY2xvY2siOiAxMTIsICJmcmVxIjogMi4wLCAiYWN0aXZlIjogMCwgInByb2Nlc3NlZCI6IDI1LCAibG9hZGF2ZyI6IFs4LjcxLCA3LjIsIDcuODFdLC"], keys: *6, script_hash: null, parts: []}}, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Paused: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 0}, {Answered: 3}, {Ended: B}, {Answered: 8}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}]
            trace:
            - [*164, 1]
            - [*165, 2]
            - [*166, 4]
            - [*167, 5]
            - [*168, 6]
            - [{id: *16, position: 0, pauses_before: 1, is_uncontended: false}, 0]
            - *169
            - *170
            - *171
            - *172
            reached: 1
            exchanges: *63
            endings: *28
            logs: {}
            state:
              clock: {start: 1798746370.8912127, length: 1.9649016857147217}
              changes: *29
              calls: []
              violation: null
              keys: *30
              persistent_keys: [[0, !bytes "_kombu.binding.celery"]]
              expired_keys: []
              ports: *31
              delay_queues: []
              has_unread_keys: false
          number: 8
          replays: []
          controls: []
          has_late_job: false
          count: 5
    follow_ups:
    - - race
      - 1
      - window_end: UPDATE counters SET n = 0 + 50 WHERE id = 1
        sources:
          was_tried: true
          traces: [[*56, [&173 {file: celery_shop.py, line: 18, function: bonus, is_package: false}]], [*62, [&174 {file: celery_shop.py, line: 19, function: bonus, is_package: false}]]]
          naming_table: [[1487150052, *173], [21159193, *174]]
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
