Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, refusals: null}
  catalog: {tables: [counters, events, jobs, lines, meta, orders, plans, seats, tags, users], indirect: [bump, one_seat], routines: [bump, one_seat], committing: [bump], triggered: [seats], deferred: {}, cascading: [], neighbours: {}, is_mutable: false}
  pairs:
  - cast: [null, false]
    progress: {coverage: {run: [1, 0], missed: [0, 0], pending: [5, 4]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, is_unfinished: false}
    evidence:
      serial:
      - plan: &81 {order: [A, Worker, Worker, B], pauses: []}
        fault: null
        steps:
        - &27 {slot: A, statement: &2 {Redis: {name: SADD, text: sadd queues default, arguments: [!bytes 'queues', !bytes 'default'], keys: [[SADD, !bytes 'queues']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: LPUSH, text: "lpush queue:default {\"retry\":true,\"queu\u2026", arguments: [!bytes 'queue:default', !bytes "{\"retry\":true,\"queue\":\"default\",\"args\":[\"/broken\"],\"class\":\"Bonus\",\"jid\":\"57ea3c5e53046fec0b2e25a9\",\"created_at\":1798581114.9210505,\"enqueued_at\":1798581114.9211395}"], keys: [[LPUSH, !bytes 'queue:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &9 {slot: Worker1, statement: &3 {Sql: [[SELECT n FROM counters WHERE id = 1, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &32 {Rows: {columns: [n], first: ["0"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &10 {slot: Worker1, statement: &33 {Sql: [[UPDATE counters SET n = 0 + 50 WHERE id = 1, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: &4 {Written: {matched: 1, changed: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &11 {slot: Worker1, statement: &1 {Redis: {name: BRPOP, text: 'brpop queue:default 2', arguments: [!bytes 'queue:default', [50]], keys: [[BRPOP, !bytes 'queue:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &12 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 4}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &133 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 5}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &122 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 6}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &36 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 7}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &62 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 8}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: LPUSH, text: "lpush queue:default {\"retry\":true,\"queu\u2026", arguments: [!bytes 'queue:default', !bytes "{\"retry\":true,\"queue\":\"default\",\"args\":[\"/broken\"],\"class\":\"Bonus\",\"jid\":\"44420b228126615337bc6b17\",\"created_at\":1798581115.5169764,\"enqueued_at\":1798581115.5170717}"], keys: [[LPUSH, !bytes 'queue:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &134 {slot: Worker2, statement: *3, preamble: [], session: {Sql: 10}, stage: Delivered, reply: &13 {Rows: {columns: [n], first: ["50"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &135 {slot: Worker2, statement: &14 {Sql: [[UPDATE counters SET n = 50 + 50 WHERE id = 1, []]]}, preamble: [], session: {Sql: 10}, stage: Delivered, reply: *4, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &74 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 11}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &65 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 12}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: {Redis: {name: EVALSHA, text: "evalsha f4a8a5467f9f4697a26\u2026 1 retry 1798581116.0884104", arguments: [!bytes 'f4a8a5467f9f4697a26fdfb839476b9ee52e897c', [49], !bytes 'retry', !bytes "1798581116.0884104"], keys: [[EVALSHA, !bytes 'retry']], script_hash: f4a8a5467f9f4697a26fdfb839476b9ee52e897c, parts: ["f4a8a5467f9f4697a26\u2026"]}}, preamble: [], session: {Sql: 13}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: {Redis: {name: EVALSHA, text: "evalsha f4a8a5467f9f4697a26\u2026 1 schedule 1798581116.2394733", arguments: [!bytes 'f4a8a5467f9f4697a26fdfb839476b9ee52e897c', [49], !bytes 'schedule', !bytes "1798581116.2394733"], keys: [[EVALSHA, !bytes 'schedule']], script_hash: f4a8a5467f9f4697a26fdfb839476b9ee52e897c, parts: ["f4a8a5467f9f4697a26\u2026"]}}, preamble: [], session: {Sql: 13}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: &40 {Redis: {name: SSCAN, text: sscan processes 0, arguments: [!bytes 'processes', [48]], keys: [[SSCAN, !bytes 'processes']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 13}, stage: Delivered, reply: {Value: "0 \u2026"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: &41 {Redis: {name: HGET, text: "hget vm:17606:6adaebe630\u2026 info", arguments: [!bytes 'vm:17606:6adaebe6305e', !bytes 'info'], keys: [[HGET, !bytes 'vm:17606:6adaebe6305e']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 13}, stage: Delivered, reply: &5 {Value: "{\"hostname\":\"vm\",\"s\u2026"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: &42 {Redis: {name: HGET, text: "hget vm:17608:f23813f8e7\u2026 info", arguments: [!bytes 'vm:17608:f23813f8e7cb', !bytes 'info'], keys: [[HGET, !bytes 'vm:17608:f23813f8e7cb']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 13}, stage: Delivered, reply: *5, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &6 {slot: Worker2, statement: &43 {Redis: {name: SCARD, text: scard processes, arguments: [!bytes 'processes'], keys: [[SCARD, !bytes 'processes']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 13}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *6
        - &94 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 14}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &123 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 15}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &118 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 16}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Answered: 10}, {Answered: 11}, {Ended: B}, {Answered: 12}, {Answered: 13}, {Answered: 16}, {Answered: 17}, {Answered: 18}, {Answered: 19}, {Answered: 20}, {Answered: 21}, {Answered: 22}]
        trace:
        - &28 [&138 {id: &19 {actor: A, label: 3834581510, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &29 [&139 {id: &20 {actor: A, label: 2127541802, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &17 [&119 {id: &52 {actor: Worker, label: 1487150052, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: false}, 2]
        - &18 [&120 {id: &53 {actor: Worker, label: 21159193, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: false}, 3]
        - [&85 {id: &15 {actor: B, label: 3834581510, occurrence: 0}, position: 3, pauses_before: 0, is_uncontended: false}, 10]
        - [&86 {id: &16 {actor: B, label: 2127541802, occurrence: 0}, position: 3, pauses_before: 0, is_uncontended: false}, 11]
        - &136 [&21 {id: &68 {actor: Worker, label: 1487150052, occurrence: 1}, position: 2, pauses_before: 0, is_uncontended: false}, 12]
        - &121 [&22 {id: &69 {actor: Worker, label: 21159193, occurrence: 1}, position: 2, pauses_before: 0, is_uncontended: false}, 13]
        - [&87 {id: &54 {actor: Worker, label: 645678074, occurrence: 0}, position: 2, pauses_before: 0, is_uncontended: false}, 16]
        - [&88 {id: &55 {actor: Worker, label: 1980738853, occurrence: 0}, position: 2, pauses_before: 0, is_uncontended: false}, 17]
        - [{id: &56 {actor: Worker, label: 2198903775, occurrence: 0}, position: 2, pauses_before: 0, is_uncontended: false}, 18]
        - [{id: &57 {actor: Worker, label: 1015330403, occurrence: 0}, position: 2, pauses_before: 0, is_uncontended: false}, 19]
        - [{id: &58 {actor: Worker, label: 1015330403, occurrence: 1}, position: 2, pauses_before: 0, is_uncontended: false}, 20]
        - [&89 {id: &59 {actor: Worker, label: 1835771132, occurrence: 0}, position: 2, pauses_before: 0, is_uncontended: false}, 21]
        - [{id: &60 {actor: Worker, label: 1835771132, occurrence: 1}, position: 2, pauses_before: 0, is_uncontended: false}, 22]
        reached: 0
        exchanges: &70 [&24 {slot: A, request: 'GET /broken?buyer=1', status: 200, location: null, is_dropped: false, body: []}, &23 {slot: B, request: 'GET /broken?buyer=2', status: 200, location: null, is_dropped: false, body: []}]
        endings: &25 {A: &7 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: *7}
        logs: {}
        state:
          clock: {start: 1798581114.8979142, length: 1.7007365226745605}
          changes: &26 [&30 {table: &8 {name: counters, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: n, is_key: false, data_type: "", is_generated: false}], quoted: public.counters, is_view: false}, row: ["1", "0"], count: -1}, {table: *8, row: ["1", "100"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          delay_queues: []
          has_unread_keys: false
      - plan: &90 {order: [B, Worker, Worker, A], pauses: []}
        fault: null
        steps:
        - &31 {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: LPUSH, text: "lpush queue:default {\"retry\":true,\"queu\u2026", arguments: [!bytes 'queue:default', !bytes "{\"retry\":true,\"queue\":\"default\",\"args\":[\"/broken\"],\"class\":\"Bonus\",\"jid\":\"67bb2d9230bd7cefe8a1e9a7\",\"created_at\":1798581116.6336176,\"enqueued_at\":1798581116.633697}"], keys: [[LPUSH, !bytes 'queue:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *9
        - *10
        - *11
        - *12
        - &34 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 5}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &35 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 6}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &91 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 7}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &37 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 8}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &73 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 9}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &38 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 10}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &39 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 11}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: *2, preamble: [], session: {Sql: 12}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: LPUSH, text: "lpush queue:default {\"retry\":true,\"queu\u2026", arguments: [!bytes 'queue:default', !bytes "{\"retry\":true,\"queue\":\"default\",\"args\":[\"/broken\"],\"class\":\"Bonus\",\"jid\":\"974288c4c476b02bfdcab054\",\"created_at\":1798581117.208294,\"enqueued_at\":1798581117.208363}"], keys: [[LPUSH, !bytes 'queue:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 12}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &45 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 13}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &46 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 14}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &47 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 15}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &48 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 16}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &49 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 17}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: *3, preamble: [], session: {Sql: 18}, stage: Delivered, reply: *13, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: *14, preamble: [], session: {Sql: 18}, stage: Delivered, reply: *4, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &99 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 19}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: *1, preamble: [], session: {Sql: 20}, stage: Held, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 21}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Answered: 13}, {Answered: 14}, {Ended: A}, {Answered: 20}, {Answered: 21}]
        trace:
        - &50 [&75 {id: *15, position: 0, pauses_before: 0, is_uncontended: false}, 0]
        - &51 [&76 {id: *16, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - *17
        - *18
        - [&100 {id: *19, position: 3, pauses_before: 0, is_uncontended: false}, 13]
        - [&101 {id: *20, position: 3, pauses_before: 0, is_uncontended: false}, 14]
        - [*21, 20]
        - [*22, 21]
        reached: 0
        exchanges: &80 [*23, *24]
        endings: *25
        logs: {}
        state:
          clock: {start: 1798581116.613062, length: 1.3021423816680908}
          changes: *26
          calls: []
          violation: null
          keys: []
          expired_keys: []
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A, Worker, Worker], pauses: []}
        fault: null
        steps:
        - *27
        - {slot: A, statement: {Redis: {name: LPUSH, text: "lpush queue:default {\"retry\":true,\"queu\u2026", arguments: [!bytes 'queue:default', !bytes "{\"retry\":true,\"queue\":\"default\",\"args\":[\"/broken\"],\"class\":\"Bonus\",\"jid\":\"1513bc68f0f02d4c8c04e3f1\",\"created_at\":1798581117.9502482,\"enqueued_at\":1798581117.9503493}"], keys: [[LPUSH, !bytes 'queue:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *9
        - *10
        - *11
        - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 4}, stage: Held, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 5}, stage: Held, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}]
        trace: [*28, *29, *17, *18]
        reached: 0
        exchanges: [*24]
        endings: {A: *7}
        logs: {}
        state:
          clock: {start: 1798581117.927176, length: 0.5687041282653809}
          changes: &61 [*30, {table: *8, row: ["1", "50"], count: 1}]
          calls: []
          violation: null
          keys: []
          expired_keys: []
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, Worker, Worker], pauses: []}
        fault: null
        steps:
        - *31
        - {slot: B, statement: {Redis: {name: LPUSH, text: "lpush queue:default {\"retry\":true,\"queu\u2026", arguments: [!bytes 'queue:default', !bytes "{\"retry\":true,\"queue\":\"default\",\"args\":[\"/broken\"],\"class\":\"Bonus\",\"jid\":\"ad710620d559289b99605262\",\"created_at\":1798581118.5277553,\"enqueued_at\":1798581118.5278366}"], keys: [[LPUSH, !bytes 'queue:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &115 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 2}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &152 {slot: Worker2, statement: *3, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *32, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &153 {slot: Worker2, statement: *33, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *4, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *12
        - *34
        - *35
        - *36
        - *37
        - &63 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 9}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - *38
        - *39
        - {slot: Worker1, statement: {Redis: {name: EVALSHA, text: "evalsha f4a8a5467f9f4697a26\u2026 1 retry 1798581119.1359088", arguments: [!bytes 'f4a8a5467f9f4697a26fdfb839476b9ee52e897c', [49], !bytes 'retry', !bytes "1798581119.1359088"], keys: [[EVALSHA, !bytes 'retry']], script_hash: f4a8a5467f9f4697a26fdfb839476b9ee52e897c, parts: ["f4a8a5467f9f4697a26\u2026"]}}, preamble: [], session: {Sql: 12}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: {Redis: {name: EVALSHA, text: "evalsha f4a8a5467f9f4697a26\u2026 1 schedule 1798581119.1506906", arguments: [!bytes 'f4a8a5467f9f4697a26fdfb839476b9ee52e897c', [49], !bytes 'schedule', !bytes "1798581119.1506906"], keys: [[EVALSHA, !bytes 'schedule']], script_hash: f4a8a5467f9f4697a26fdfb839476b9ee52e897c, parts: ["f4a8a5467f9f4697a26\u2026"]}}, preamble: [], session: {Sql: 12}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: *40, preamble: [], session: {Sql: 12}, stage: Delivered, reply: {Value: "0 \u2026"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: *41, preamble: [], session: {Sql: 12}, stage: Delivered, reply: *5, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: *42, preamble: [], session: {Sql: 12}, stage: Delivered, reply: *5, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &44 {slot: Worker1, statement: *43, preamble: [], session: {Sql: 12}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *44
        - *45
        - *46
        - *47
        - *48
        - *49
        events: [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Answered: 16}, {Answered: 17}, {Answered: 18}, {Answered: 19}]
        trace:
        - *50
        - *51
        - &77 [&66 {id: *52, position: 2, pauses_before: 0, is_uncontended: false}, 3]
        - [&67 {id: *53, position: 2, pauses_before: 0, is_uncontended: false}, 4]
        - [&140 {id: *54, position: 1, pauses_before: 0, is_uncontended: false}, 13]
        - [&141 {id: *55, position: 1, pauses_before: 0, is_uncontended: false}, 14]
        - [{id: *56, position: 1, pauses_before: 0, is_uncontended: false}, 15]
        - [{id: *57, position: 1, pauses_before: 0, is_uncontended: false}, 16]
        - [{id: *58, position: 1, pauses_before: 0, is_uncontended: false}, 17]
        - [&142 {id: *59, position: 1, pauses_before: 0, is_uncontended: false}, 18]
        - [{id: *60, position: 1, pauses_before: 0, is_uncontended: false}, 19]
        reached: 0
        exchanges: [*23]
        endings: {B: *7}
        logs: {}
        state:
          clock: {start: 1798581118.5074322, length: 1.0149116516113281}
          changes: *61
          calls: []
          violation: null
          keys: []
          expired_keys: []
          delay_queues: []
          has_unread_keys: false
      - plan: &102 {order: [A, B, Worker, Worker], pauses: []}
        fault: null
        steps:
        - *27
        - {slot: A, statement: {Redis: {name: LPUSH, text: "lpush queue:default {\"retry\":true,\"queu\u2026", arguments: [!bytes 'queue:default', !bytes "{\"retry\":true,\"queue\":\"default\",\"args\":[\"/broken\"],\"class\":\"Bonus\",\"jid\":\"19d5efef89b5942d5e70eb06\",\"created_at\":1798581119.587616,\"enqueued_at\":1798581119.5877013}"], keys: [[LPUSH, !bytes 'queue:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &151 {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: LPUSH, text: "lpush queue:default {\"retry\":true,\"queu\u2026", arguments: [!bytes 'queue:default', !bytes "{\"retry\":true,\"queue\":\"default\",\"args\":[\"/broken\"],\"class\":\"Bonus\",\"jid\":\"5256685c752cc79dfc690cd6\",\"created_at\":1798581119.620671,\"enqueued_at\":1798581119.6207714}"], keys: [[LPUSH, !bytes 'queue:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &71 {slot: Worker1, statement: *3, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *32, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &72 {slot: Worker1, statement: *33, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *4, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &82 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 4}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &106 {slot: Worker2, statement: *3, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *13, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: {Redis: {name: EXEC, text: "multi; incrby stat:processed 3; incrby stat:processed:2026\u2026 3; expire stat:processed:2026\u2026 157680000; incrby stat:failed 0; incrby stat:failed:2026-12\u2026 0; expire stat:failed:2026-12\u2026 157680000; unlink vm:17608:f23813f8e7\u2026; hset vm:17608:f23813f8e7\u2026 d3s {\"queue\":\"default\",\u2026; EXEC", arguments: [!bytes 'stat:processed', [51], !bytes 'stat:processed:2026-12-29', [51], !bytes 'stat:processed:2026-12-29', !bytes "157680000", !bytes 'stat:failed', [48], !bytes 'stat:failed:2026-12-29', [48], !bytes 'stat:failed:2026-12-29', !bytes "157680000", !bytes 'vm:17608:f23813f8e7cb:workers', !bytes 'vm:17608:f23813f8e7cb:workers', !bytes 'd3s', !bytes "{\"queue\":\"default\",\"payload\":\"{\\\"retry\\\":true,\\\"queue\\\":\\\"default\\\",\\\"args\\\":[\\\"/broken\\\"],\\\"class\\\":\\\"Bonus\\\",\\\"jid\\\":\\\"5256685c752cc79dfc690cd6\\\",\\\"created_at\\\":1798581119.620671,\\\"enqueued_at\\\":179"], keys: &129 [[INCRBY, !bytes 'stat:processed'], [INCRBY, !bytes 'stat:processed:2026-12-29'], [EXPIRE, !bytes 'stat:processed:2026-12-29'], [INCRBY, !bytes 'stat:failed'], [INCRBY, !bytes 'stat:failed:2026-12-29'], [EXPIRE, !bytes 'stat:failed:2026-12-29'], &96 [UNLINK, !bytes 'vm:17608:f23813f8e7cb:workers'], [HSET, !bytes 'vm:17608:f23813f8e7cb:workers'], &97 [EXPIRE, !bytes 'vm:17608:f23813f8e7cb:workers']], script_hash: null, parts: &128 [INCRBY, INCRBY, EXPIRE, INCRBY, INCRBY, EXPIRE, UNLINK, HSET]}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "7 7 1 0 0 1 0 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: &143 {Redis: {name: EXEC, text: "multi; incrby stat:processed 4; incrby stat:processed:2026\u2026 4; expire stat:processed:2026\u2026 157680000; incrby stat:failed 0; incrby stat:failed:2026-12\u2026 0; expire stat:failed:2026-12\u2026 157680000; unlink vm:17606:6adaebe630\u2026; expire vm:17606:6adaebe630\u2026 60; EXEC", arguments: [!bytes 'stat:processed', [52], !bytes 'stat:processed:2026-12-29', [52], !bytes 'stat:processed:2026-12-29', !bytes "157680000", !bytes 'stat:failed', [48], !bytes 'stat:failed:2026-12-29', [48], !bytes 'stat:failed:2026-12-29', !bytes "157680000", !bytes 'vm:17606:6adaebe6305e:workers', !bytes 'vm:17606:6adaebe6305e:workers', [54, 48]], keys: &92 [[INCRBY, !bytes 'stat:processed'], [INCRBY, !bytes 'stat:processed:2026-12-29'], [EXPIRE, !bytes 'stat:processed:2026-12-29'], [INCRBY, !bytes 'stat:failed'], [INCRBY, !bytes 'stat:failed:2026-12-29'], [EXPIRE, !bytes 'stat:failed:2026-12-29'], &126 [UNLINK, !bytes 'vm:17606:6adaebe6305e:workers'], &127 [EXPIRE, !bytes 'vm:17606:6adaebe6305e:workers']], script_hash: null, parts: &93 [INCRBY, INCRBY, EXPIRE, INCRBY, INCRBY, EXPIRE, UNLINK, EXPIRE]}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "4 4 1 0 0 1 0 0"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - *62
        - {slot: Worker1, statement: {Redis: {name: EXEC, text: "multi; sadd processes vm:17606:6adaebe630\u2026; exists vm:17606:6adaebe630\u2026; hmset vm:17606:6adaebe630\u2026 info {\"hostname\":\"vm\",\"s\u2026 busy 0 beat 1798581119.8333015; expire vm:17606:6adaebe630\u2026 60; rpop vm:17606:6adaebe630\u2026; EXEC", arguments: [!bytes 'processes', !bytes 'vm:17606:6adaebe6305e', !bytes 'vm:17606:6adaebe6305e', !bytes 'vm:17606:6adaebe6305e', !bytes 'info', !bytes "{\"hostname\":\"vm\",\"started_at\":1798581104.4386463,\"pid\":17606,\"tag\":\"\",\"concurrency\":10,\"queues\":[\"default\"],\"labels\":[],\"identity\":\"vm:17606:6adaebe6305e\"}", !bytes 'busy', [48], !bytes 'beat', !bytes "1798581119.8333015", !bytes 'rtt_us', !bytes 'vm:17606:6adaebe6305e', [54, 48], !bytes 'vm:17606:6adaebe6305e-signals'], keys: &95 [[SADD, !bytes 'processes'], [EXISTS, !bytes 'vm:17606:6adaebe6305e'], [HMSET, !bytes 'vm:17606:6adaebe6305e'], [EXPIRE, !bytes 'vm:17606:6adaebe6305e'], [RPOP, !bytes 'vm:17606:6adaebe6305e-signals']], script_hash: null, parts: &64 [SADD, EXISTS, HMSET, EXPIRE, RPOP]}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "0 1 OK 1 nil"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &107 {slot: Worker2, statement: *14, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *4, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *63
        - *38
        - {slot: Worker2, statement: {Redis: {name: EXEC, text: "multi; sadd processes vm:17608:f23813f8e7\u2026; exists vm:17608:f23813f8e7\u2026; hmset vm:17608:f23813f8e7\u2026 info {\"hostname\":\"vm\",\"s\u2026 busy 1 beat 1798581120.0141149; expire vm:17608:f23813f8e7\u2026 60; rpop vm:17608:f23813f8e7\u2026; EXEC", arguments: [!bytes 'processes', !bytes 'vm:17608:f23813f8e7cb', !bytes 'vm:17608:f23813f8e7cb', !bytes 'vm:17608:f23813f8e7cb', !bytes 'info', !bytes "{\"hostname\":\"vm\",\"started_at\":1798581104.6177635,\"pid\":17608,\"tag\":\"\",\"concurrency\":10,\"queues\":[\"default\"],\"labels\":[],\"identity\":\"vm:17608:f23813f8e7cb\"}", !bytes 'busy', [49], !bytes 'beat', !bytes "1798581120.0141149", !bytes 'rtt_us', !bytes 'vm:17608:f23813f8e7cb', [54, 48], !bytes 'vm:17608:f23813f8e7cb-signals'], keys: &98 [[SADD, !bytes 'processes'], [EXISTS, !bytes 'vm:17608:f23813f8e7cb'], [HMSET, !bytes 'vm:17608:f23813f8e7cb'], [EXPIRE, !bytes 'vm:17608:f23813f8e7cb'], [RPOP, !bytes 'vm:17608:f23813f8e7cb-signals']], script_hash: null, parts: *64}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "0 1 OK 1 nil"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - *39
        - *65
        events: [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Answered: 9}, {Answered: 11}, {Answered: 7}, {Answered: 8}, {Answered: 12}, {Answered: 15}]
        trace:
        - *28
        - *29
        - [&103 {id: *15, position: 1, pauses_before: 0, is_uncontended: false}, 2]
        - [&104 {id: *16, position: 1, pauses_before: 0, is_uncontended: false}, 3]
        - &112 [*66, 4]
        - &113 [*67, 5]
        - &114 [&78 {id: *68, position: 3, pauses_before: 0, is_uncontended: false}, 7]
        - [{id: &131 {actor: Worker, label: 1560698998, occurrence: 0}, position: 3, pauses_before: 0, is_uncontended: false}, 8]
        - &132 [&79 {id: *69, position: 3, pauses_before: 0, is_uncontended: false}, 12]
        reached: 0
        exchanges: *70
        endings: *25
        logs: {}
        state:
          clock: {start: 1798581119.534177, length: 1.0173277854919434}
          changes: *26
          calls: []
          violation: null
          keys: [[[0, !bytes 'vm:17608:f23813f8e7cb:workers'], {d3s: "{\"queue\":\"default\",\"payload\":\"{\\\"retry\\\":true,\\\"queue\\\":\\\"default\\\",\\\"args\\\":[\\\"/broken\\\"],\\\"class\\\":\\\"Bonus\\\",\\\"jid\\\":\\\"5256685c752cc79dfc690cd6\\\",\\\"created_at\\\":1798581119.620671,\\\"enqueued_at\\\":1798581119.6207714}\",\"run_at\":1798581119}"}]]
          expired_keys: []
          delay_queues: []
          has_unread_keys: false
      - plan: &105 {order: [B, A, Worker, Worker], pauses: []}
        fault: null
        steps:
        - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 1}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: LPUSH, text: "lpush queue:default {\"retry\":true,\"queu\u2026", arguments: [!bytes 'queue:default', !bytes "{\"retry\":true,\"queue\":\"default\",\"args\":[\"/broken\"],\"class\":\"Bonus\",\"jid\":\"49c2edd04929f9d4b534cec4\",\"created_at\":1798581120.6012094,\"enqueued_at\":1798581120.601295}"], keys: [[LPUSH, !bytes 'queue:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *71
        - &159 {slot: A, statement: *2, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: LPUSH, text: "lpush queue:default {\"retry\":true,\"queu\u2026", arguments: [!bytes 'queue:default', !bytes "{\"retry\":true,\"queue\":\"default\",\"args\":[\"/broken\"],\"class\":\"Bonus\",\"jid\":\"c75f758079bd923f2040ffc6\",\"created_at\":1798581120.6357594,\"enqueued_at\":1798581120.6358461}"], keys: [[LPUSH, !bytes 'queue:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *72
        - *34
        - {slot: Worker2, statement: *3, preamble: [], session: {Sql: 6}, stage: Delivered, reply: *13, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *36
        - *37
        - *73
        - &83 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 10}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - *74
        - {slot: Worker2, statement: *14, preamble: [], session: {Sql: 6}, stage: Delivered, reply: *4, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &108 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 12}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &84 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 13}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - *46
        - *47
        - *48
        - *49
        - {slot: Worker2, statement: *1, preamble: [], session: {Sql: 18}, stage: Held, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 1}, {Answered: 2}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 3}, {Answered: 6}, {Answered: 8}, {Answered: 14}]
        trace:
        - [*75, 1]
        - [*76, 2]
        - [&110 {id: *19, position: 1, pauses_before: 0, is_uncontended: false}, 4]
        - [&111 {id: *20, position: 1, pauses_before: 0, is_uncontended: false}, 5]
        - *77
        - &130 [*67, 6]
        - [*78, 8]
        - [*79, 14]
        reached: 0
        exchanges: *80
        endings: *25
        logs: {}
        state:
          clock: {start: 1798581120.5732284, length: 0.9469444751739502}
          changes: *26
          calls: []
          violation: null
          keys: []
          expired_keys: []
          delay_queues: []
          has_unread_keys: false
      - plan: *81
        fault: null
        steps:
        - *27
        - {slot: A, statement: {Redis: {name: LPUSH, text: "lpush queue:default {\"retry\":true,\"queu\u2026", arguments: [!bytes 'queue:default', !bytes "{\"retry\":true,\"queue\":\"default\",\"args\":[\"/broken\"],\"class\":\"Bonus\",\"jid\":\"ca23c333423d0fff5f11d343\",\"created_at\":1798581121.5595186,\"enqueued_at\":1798581121.5596223}"], keys: [[LPUSH, !bytes 'queue:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *9
        - *10
        - *11
        - *82
        - *34
        - {slot: B, statement: *2, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: LPUSH, text: "lpush queue:default {\"retry\":true,\"queu\u2026", arguments: [!bytes 'queue:default', !bytes "{\"retry\":true,\"queue\":\"default\",\"args\":[\"/broken\"],\"class\":\"Bonus\",\"jid\":\"bc3ea5ad990d66cad253fac1\",\"created_at\":1798581122.173303,\"enqueued_at\":1798581122.1734126}"], keys: [[LPUSH, !bytes 'queue:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: {Redis: {name: EVALSHA, text: "evalsha f4a8a5467f9f4697a26\u2026 1 retry 1798581122.205605", arguments: [!bytes 'f4a8a5467f9f4697a26fdfb839476b9ee52e897c', [49], !bytes 'retry', !bytes "1798581122.205605"], keys: [[EVALSHA, !bytes 'retry']], script_hash: f4a8a5467f9f4697a26fdfb839476b9ee52e897c, parts: ["f4a8a5467f9f4697a26\u2026"]}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: *3, preamble: [], session: {Sql: 8}, stage: Delivered, reply: *13, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: {Redis: {name: EVALSHA, text: "evalsha f4a8a5467f9f4697a26\u2026 1 schedule 1798581122.3524687", arguments: [!bytes 'f4a8a5467f9f4697a26fdfb839476b9ee52e897c', [49], !bytes 'schedule', !bytes "1798581122.3524687"], keys: [[EVALSHA, !bytes 'schedule']], script_hash: f4a8a5467f9f4697a26fdfb839476b9ee52e897c, parts: ["f4a8a5467f9f4697a26\u2026"]}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: *14, preamble: [], session: {Sql: 8}, stage: Delivered, reply: *4, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: *43, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *36
        - *63
        - *83
        - *39
        - {slot: Worker2, statement: *1, preamble: [], session: {Sql: 12}, stage: Held, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - *84
        - &109 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 14}, stage: Held, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Answered: 7}, {Answered: 8}, {Ended: B}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}]
        trace:
        - *28
        - *29
        - *17
        - *18
        - [*85, 7]
        - [*86, 8]
        - [*87, 9]
        - [*21, 10]
        - [*88, 11]
        - [*22, 12]
        - [*89, 13]
        reached: 0
        exchanges: *70
        endings: *25
        logs: {}
        state:
          clock: {start: 1798581121.5358582, length: 1.31852388381958}
          changes: *26
          calls: []
          violation: null
          keys: []
          expired_keys: []
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *90
          fault: null
          steps:
          - *31
          - {slot: B, statement: {Redis: {name: LPUSH, text: "lpush queue:default {\"retry\":true,\"queu\u2026", arguments: [!bytes 'queue:default', !bytes "{\"retry\":true,\"queue\":\"default\",\"args\":[\"/broken\"],\"class\":\"Bonus\",\"jid\":\"b02e773e461b97af7a91b406\",\"created_at\":1798581124.1347678,\"enqueued_at\":1798581124.134883}"], keys: [[LPUSH, !bytes 'queue:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker2, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *32, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker2, statement: *33, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &162 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 3}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *12
          - *34
          - *35
          - *91
          - *62
          - *63
          - {slot: Worker1, statement: {Redis: {name: EXEC, text: "multi; incrby stat:processed 3; incrby stat:processed:2026\u2026 3; expire stat:processed:2026\u2026 157680000; incrby stat:failed 0; incrby stat:failed:2026-12\u2026 0; expire stat:failed:2026-12\u2026 157680000; unlink vm:17606:6adaebe630\u2026; expire vm:17606:6adaebe630\u2026 60; EXEC", arguments: [!bytes 'stat:processed', [51], !bytes 'stat:processed:2026-12-29', [51], !bytes 'stat:processed:2026-12-29', !bytes "157680000", !bytes 'stat:failed', [48], !bytes 'stat:failed:2026-12-29', [48], !bytes 'stat:failed:2026-12-29', !bytes "157680000", !bytes 'vm:17606:6adaebe6305e:workers', !bytes 'vm:17606:6adaebe6305e:workers', [54, 48]], keys: *92, script_hash: null, parts: *93}}, preamble: [], session: {Sql: 10}, stage: Delivered, reply: {Value: "3 3 1 0 0 1 0 0"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *2, preamble: [], session: {Sql: 11}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Redis: {name: LPUSH, text: "lpush queue:default {\"retry\":true,\"queu\u2026", arguments: [!bytes 'queue:default', !bytes "{\"retry\":true,\"queue\":\"default\",\"args\":[\"/broken\"],\"class\":\"Bonus\",\"jid\":\"47c402fb52c29b18736ec2bc\",\"created_at\":1798581124.8929737,\"enqueued_at\":1798581124.893064}"], keys: [[LPUSH, !bytes 'queue:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 11}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *65
          - &154 {slot: Worker1, statement: *3, preamble: [], session: {Sql: 13}, stage: Delivered, reply: *13, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &155 {slot: Worker1, statement: *14, preamble: [], session: {Sql: 13}, stage: Delivered, reply: *4, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *94
          - *47
          - {slot: Worker1, statement: {Redis: {name: EXEC, text: "multi; sadd processes vm:17606:6adaebe630\u2026; exists vm:17606:6adaebe630\u2026; hmset vm:17606:6adaebe630\u2026 info {\"hostname\":\"vm\",\"s\u2026 busy 0 beat 1798581125.160093; expire vm:17606:6adaebe630\u2026 60; rpop vm:17606:6adaebe630\u2026; EXEC", arguments: [!bytes 'processes', !bytes 'vm:17606:6adaebe6305e', !bytes 'vm:17606:6adaebe6305e', !bytes 'vm:17606:6adaebe6305e', !bytes 'info', !bytes "{\"hostname\":\"vm\",\"started_at\":1798581104.4386463,\"pid\":17606,\"tag\":\"\",\"concurrency\":10,\"queues\":[\"default\"],\"labels\":[],\"identity\":\"vm:17606:6adaebe6305e\"}", !bytes 'busy', [48], !bytes 'beat', !bytes "1798581125.160093", !bytes 'rtt_us', !bytes 'vm:17606:6adaebe6305e', [54, 48], !bytes 'vm:17606:6adaebe6305e-signals'], keys: *95, script_hash: null, parts: *64}}, preamble: [], session: {Sql: 10}, stage: Delivered, reply: {Value: "0 1 OK 1 nil"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker2, statement: {Redis: {name: EXEC, text: "multi; incrby stat:processed 5; incrby stat:processed:2026\u2026 5; expire stat:processed:2026\u2026 157680000; incrby stat:failed 0; incrby stat:failed:2026-12\u2026 0; expire stat:failed:2026-12\u2026 157680000; unlink vm:17608:f23813f8e7\u2026; expire vm:17608:f23813f8e7\u2026 60; EXEC", arguments: [!bytes 'stat:processed', [53], !bytes 'stat:processed:2026-12-29', [53], !bytes 'stat:processed:2026-12-29', !bytes "157680000", !bytes 'stat:failed', [48], !bytes 'stat:failed:2026-12-29', [48], !bytes 'stat:failed:2026-12-29', !bytes "157680000", !bytes 'vm:17608:f23813f8e7cb:workers', !bytes 'vm:17608:f23813f8e7cb:workers', [54, 48]], keys: &146 [[INCRBY, !bytes 'stat:processed'], [INCRBY, !bytes 'stat:processed:2026-12-29'], [EXPIRE, !bytes 'stat:processed:2026-12-29'], [INCRBY, !bytes 'stat:failed'], [INCRBY, !bytes 'stat:failed:2026-12-29'], [EXPIRE, !bytes 'stat:failed:2026-12-29'], *96, *97], script_hash: null, parts: *93}}, preamble: [], session: {Sql: 16}, stage: Delivered, reply: {Value: "8 8 1 0 0 1 0 0"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *49
          - {slot: Worker2, statement: {Redis: {name: EXEC, text: "multi; sadd processes vm:17608:f23813f8e7\u2026; exists vm:17608:f23813f8e7\u2026; hmset vm:17608:f23813f8e7\u2026 info {\"hostname\":\"vm\",\"s\u2026 busy 0 beat 1798581125.3334022; expire vm:17608:f23813f8e7\u2026 60; rpop vm:17608:f23813f8e7\u2026; EXEC", arguments: [!bytes 'processes', !bytes 'vm:17608:f23813f8e7cb', !bytes 'vm:17608:f23813f8e7cb', !bytes 'vm:17608:f23813f8e7cb', !bytes 'info', !bytes "{\"hostname\":\"vm\",\"started_at\":1798581104.6177635,\"pid\":17608,\"tag\":\"\",\"concurrency\":10,\"queues\":[\"default\"],\"labels\":[],\"identity\":\"vm:17608:f23813f8e7cb\"}", !bytes 'busy', [48], !bytes 'beat', !bytes "1798581125.3334022", !bytes 'rtt_us', !bytes 'vm:17608:f23813f8e7cb', [54, 48], !bytes 'vm:17608:f23813f8e7cb-signals'], keys: *98, script_hash: null, parts: *64}}, preamble: [], session: {Sql: 16}, stage: Delivered, reply: {Value: "0 1 OK 1 nil"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - &137 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 18}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *99
          - &180 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 20}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - &144 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 21}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - &145 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 22}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Answered: 12}, {Answered: 13}, {Ended: A}, {Answered: 15}, {Answered: 16}, {Answered: 11}, {Answered: 19}, {Answered: 20}, {Answered: 22}]
          trace:
          - *50
          - *51
          - &124 [*66, 2]
          - [*67, 3]
          - [*100, 12]
          - [*101, 13]
          - &156 [&149 {id: *68, position: 1, pauses_before: 0, is_uncontended: false}, 15]
          - &157 [&150 {id: *69, position: 1, pauses_before: 0, is_uncontended: false}, 16]
          reached: 0
          exchanges: *80
          endings: *25
          logs: {}
          state:
            clock: {start: 1798581124.1089103, length: 1.4465932846069336}
            changes: *26
            calls: []
            violation: null
            keys: []
            expired_keys: []
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *102
          fault: null
          steps:
          - *27
          - {slot: A, statement: {Redis: {name: LPUSH, text: "lpush queue:default {\"retry\":true,\"queu\u2026", arguments: [!bytes 'queue:default', !bytes "{\"retry\":true,\"queue\":\"default\",\"args\":[\"/broken\"],\"class\":\"Bonus\",\"jid\":\"5ba8251c2cabfe44f0770385\",\"created_at\":1798581125.582704,\"enqueued_at\":1798581125.5827994}"], keys: [[LPUSH, !bytes 'queue:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker2, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *13, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *11
          - &163 {slot: B, statement: *2, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Redis: {name: LPUSH, text: "lpush queue:default {\"retry\":true,\"queu\u2026", arguments: [!bytes 'queue:default', !bytes "{\"retry\":true,\"queue\":\"default\",\"args\":[\"/broken\"],\"class\":\"Bonus\",\"jid\":\"9f7212e5bc0f5d074eeab082\",\"created_at\":1798581125.633956,\"enqueued_at\":1798581125.6340244}"], keys: [[LPUSH, !bytes 'queue:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &116 {slot: Worker1, statement: *3, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *32, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &117 {slot: Worker1, statement: *33, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *4, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *35
          - *91
          - *37
          - {slot: Worker2, statement: *14, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *73
          - *83
          - {slot: Worker2, statement: *1, preamble: [], session: {Sql: 11}, stage: Held, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *65
          events: [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 6}, {Answered: 7}, {Answered: 2}, {Answered: 11}]
          trace:
          - *28
          - *29
          - [*103, 4]
          - [*104, 5]
          - [*66, 6]
          - [*67, 7]
          - [*78, 2]
          - &125 [*79, 11]
          reached: 0
          exchanges: *70
          endings: *25
          logs: {}
          state:
            clock: {start: 1798581125.5658321, length: 1.0260822772979736}
            changes: *26
            calls: []
            violation: null
            keys: []
            expired_keys: []
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *105
          fault: null
          steps:
          - *31
          - {slot: B, statement: {Redis: {name: LPUSH, text: "lpush queue:default {\"retry\":true,\"queu\u2026", arguments: [!bytes 'queue:default', !bytes "{\"retry\":true,\"queue\":\"default\",\"args\":[\"/broken\"],\"class\":\"Bonus\",\"jid\":\"4a38d0346497d995a16f6ebc\",\"created_at\":1798581126.6399326,\"enqueued_at\":1798581126.6400568}"], keys: [[LPUSH, !bytes 'queue:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Redis: {name: LPUSH, text: "lpush queue:default {\"retry\":true,\"queu\u2026", arguments: [!bytes 'queue:default', !bytes "{\"retry\":true,\"queue\":\"default\",\"args\":[\"/broken\"],\"class\":\"Bonus\",\"jid\":\"7b8ac9fcb2d2724e0c8f9fe3\",\"created_at\":1798581126.7083576,\"enqueued_at\":1798581126.7084293}"], keys: [[LPUSH, !bytes 'queue:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *71
          - *72
          - *82
          - *106
          - *35
          - *36
          - *37
          - *63
          - *38
          - *107
          - *74
          - *108
          - *45
          - *109
          - {slot: Worker2, statement: *1, preamble: [], session: {Sql: 15}, stage: Held, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker2, statement: *1, preamble: [], session: {Sql: 16}, stage: Held, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 4}, {Answered: 5}, {Answered: 7}, {Answered: 13}]
          trace:
          - *50
          - *51
          - [*110, 2]
          - [*111, 3]
          - *112
          - *113
          - *114
          - [*79, 13]
          reached: 0
          exchanges: *80
          endings: *25
          logs: {}
          state:
            clock: {start: 1798581126.6100214, length: 1.0195209980010986}
            changes: *26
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
          - *27
          - {slot: A, statement: {Redis: {name: LPUSH, text: "lpush queue:default {\"retry\":true,\"queu\u2026", arguments: [!bytes 'queue:default', !bytes "{\"retry\":true,\"queue\":\"default\",\"args\":[\"/broken\"],\"class\":\"Bonus\",\"jid\":\"b1533cac56fcb443194a1cb0\",\"created_at\":1798581127.6849415,\"enqueued_at\":1798581127.6850293}"], keys: [[LPUSH, !bytes 'queue:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *115
          - *11
          - *82
          - *116
          - *117
          - *35
          - &166 {slot: B, statement: *2, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Redis: {name: LPUSH, text: "lpush queue:default {\"retry\":true,\"queu\u2026", arguments: [!bytes 'queue:default', !bytes "{\"retry\":true,\"queue\":\"default\",\"args\":[\"/broken\"],\"class\":\"Bonus\",\"jid\":\"17d2e4527c4db97ad0f9c5d7\",\"created_at\":1798581128.3940468,\"enqueued_at\":1798581128.3941333}"], keys: [[LPUSH, !bytes 'queue:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *62
          - {slot: Worker2, statement: *3, preamble: [], session: {Sql: 9}, stage: Delivered, reply: *13, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *83
          - {slot: Worker2, statement: *14, preamble: [], session: {Sql: 9}, stage: Delivered, reply: *4, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *74
          - *65
          - *84
          - *94
          - *47
          - *118
          events: [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Answered: 8}, {Answered: 9}, {Ended: B}, {Answered: 11}, {Answered: 13}]
          trace:
          - *28
          - *29
          - [*119, 5]
          - [*120, 6]
          - [*85, 8]
          - [*86, 9]
          - [*21, 11]
          - *121
          reached: 0
          exchanges: *70
          endings: *25
          logs: {}
          state:
            clock: {start: 1798581127.6588495, length: 1.4421446323394775}
            changes: *26
            calls: []
            violation: null
            keys: []
            expired_keys: []
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *102
          fault: null
          steps:
          - *27
          - {slot: A, statement: {Redis: {name: LPUSH, text: "lpush queue:default {\"retry\":true,\"queu\u2026", arguments: [!bytes 'queue:default', !bytes "{\"retry\":true,\"queue\":\"default\",\"args\":[\"/broken\"],\"class\":\"Bonus\",\"jid\":\"e6feb24c4e4b0a402533b200\",\"created_at\":1798581129.1336968,\"enqueued_at\":1798581129.1337914}"], keys: [[LPUSH, !bytes 'queue:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *9
          - {slot: B, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Redis: {name: LPUSH, text: "lpush queue:default {\"retry\":true,\"queu\u2026", arguments: [!bytes 'queue:default', !bytes "{\"retry\":true,\"queue\":\"default\",\"args\":[\"/broken\"],\"class\":\"Bonus\",\"jid\":\"30427a3a7c9d8c5094c41718\",\"created_at\":1798581129.1864045,\"enqueued_at\":1798581129.1865115}"], keys: [[LPUSH, !bytes 'queue:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *10
          - *82
          - *106
          - *122
          - *36
          - *62
          - *107
          - *73
          - *38
          - *74
          - *65
          - *84
          - *94
          - *123
          events: [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 2}, {Answered: 5}, {Answered: 7}, {Answered: 11}]
          trace:
          - *28
          - *29
          - [*103, 3]
          - [*104, 4]
          - *124
          - *113
          - *114
          - *125
          reached: 0
          exchanges: *70
          endings: *25
          logs: {}
          state:
            clock: {start: 1798581129.1139016, length: 0.9419667720794678}
            changes: *26
            calls: []
            violation: null
            keys: []
            expired_keys: []
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *105
          fault: null
          steps:
          - *31
          - {slot: B, statement: {Redis: {name: LPUSH, text: "lpush queue:default {\"retry\":true,\"queu\u2026", arguments: [!bytes 'queue:default', !bytes "{\"retry\":true,\"queue\":\"default\",\"args\":[\"/broken\"],\"class\":\"Bonus\",\"jid\":\"866cf938c8c991d63338fd0d\",\"created_at\":1798581130.083304,\"enqueued_at\":1798581130.0833695}"], keys: [[LPUSH, !bytes 'queue:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *9
          - {slot: A, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Redis: {name: LPUSH, text: "lpush queue:default {\"retry\":true,\"queu\u2026", arguments: [!bytes 'queue:default', !bytes "{\"retry\":true,\"queue\":\"default\",\"args\":[\"/broken\"],\"class\":\"Bonus\",\"jid\":\"1a6174529f4378ea74a4ac4d\",\"created_at\":1798581130.1167033,\"enqueued_at\":1798581130.1168036}"], keys: [[LPUSH, !bytes 'queue:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker2, statement: *3, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *13, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *10
          - *34
          - {slot: Worker1, statement: {Redis: {name: EXEC, text: "multi; incrby stat:processed 5; incrby stat:processed:2026\u2026 5; expire stat:processed:2026\u2026 157680000; incrby stat:failed 0; incrby stat:failed:2026-12\u2026 0; expire stat:failed:2026-12\u2026 157680000; unlink vm:17606:6adaebe630\u2026; hset vm:17606:6adaebe630\u2026 d1m {\"queue\":\"default\",\u2026; EXEC", arguments: [!bytes 'stat:processed', [53], !bytes 'stat:processed:2026-12-29', [53], !bytes 'stat:processed:2026-12-29', !bytes "157680000", !bytes 'stat:failed', [48], !bytes 'stat:failed:2026-12-29', [48], !bytes 'stat:failed:2026-12-29', !bytes "157680000", !bytes 'vm:17606:6adaebe6305e:workers', !bytes 'vm:17606:6adaebe6305e:workers', !bytes 'd1m', !bytes "{\"queue\":\"default\",\"payload\":\"{\\\"retry\\\":true,\\\"queue\\\":\\\"default\\\",\\\"args\\\":[\\\"/broken\\\"],\\\"class\\\":\\\"Bonus\\\",\\\"jid\\\":\\\"866cf938c8c991d63338fd0d\\\",\\\"created_at\\\":1798581130.083304,\\\"enqueued_at\\\":179"], keys: [[INCRBY, !bytes 'stat:processed'], [INCRBY, !bytes 'stat:processed:2026-12-29'], [EXPIRE, !bytes 'stat:processed:2026-12-29'], [INCRBY, !bytes 'stat:failed'], [INCRBY, !bytes 'stat:failed:2026-12-29'], [EXPIRE, !bytes 'stat:failed:2026-12-29'], *126, [HSET, !bytes 'vm:17606:6adaebe6305e:workers'], *127], script_hash: null, parts: *128}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "5 5 1 0 0 1 0 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: {Redis: {name: EXEC, text: "multi; sadd processes vm:17606:6adaebe630\u2026; exists vm:17606:6adaebe630\u2026; hmset vm:17606:6adaebe630\u2026 info {\"hostname\":\"vm\",\"s\u2026 busy 1 beat 1798581130.1809163; expire vm:17606:6adaebe630\u2026 60; rpop vm:17606:6adaebe630\u2026; EXEC", arguments: [!bytes 'processes', !bytes 'vm:17606:6adaebe6305e', !bytes 'vm:17606:6adaebe6305e', !bytes 'vm:17606:6adaebe6305e', !bytes 'info', !bytes "{\"hostname\":\"vm\",\"started_at\":1798581104.4386463,\"pid\":17606,\"tag\":\"\",\"concurrency\":10,\"queues\":[\"default\"],\"labels\":[],\"identity\":\"vm:17606:6adaebe6305e\"}", !bytes 'busy', [49], !bytes 'beat', !bytes "1798581130.1809163", !bytes 'rtt_us', !bytes 'vm:17606:6adaebe6305e', [54, 48], !bytes 'vm:17606:6adaebe6305e-signals'], keys: *95, script_hash: null, parts: *64}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "0 1 OK 1 nil"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker2, statement: {Redis: {name: EXEC, text: "multi; incrby stat:processed 4; incrby stat:processed:2026\u2026 4; expire stat:processed:2026\u2026 157680000; incrby stat:failed 0; incrby stat:failed:2026-12\u2026 0; expire stat:failed:2026-12\u2026 157680000; unlink vm:17608:f23813f8e7\u2026; hset vm:17608:f23813f8e7\u2026 d5s {\"queue\":\"default\",\u2026; EXEC", arguments: [!bytes 'stat:processed', [52], !bytes 'stat:processed:2026-12-29', [52], !bytes 'stat:processed:2026-12-29', !bytes "157680000", !bytes 'stat:failed', [48], !bytes 'stat:failed:2026-12-29', [48], !bytes 'stat:failed:2026-12-29', !bytes "157680000", !bytes 'vm:17608:f23813f8e7cb:workers', !bytes 'vm:17608:f23813f8e7cb:workers', !bytes 'd5s', !bytes "{\"queue\":\"default\",\"payload\":\"{\\\"retry\\\":true,\\\"queue\\\":\\\"default\\\",\\\"args\\\":[\\\"/broken\\\"],\\\"class\\\":\\\"Bonus\\\",\\\"jid\\\":\\\"1a6174529f4378ea74a4ac4d\\\",\\\"created_at\\\":1798581130.1167033,\\\"enqueued_at\\\":17"], keys: *129, script_hash: null, parts: *128}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "9 9 1 0 0 1 0 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *62
          - {slot: Worker2, statement: *14, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *4, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *73
          - {slot: Worker2, statement: {Redis: {name: EXEC, text: "multi; sadd processes vm:17608:f23813f8e7\u2026; exists vm:17608:f23813f8e7\u2026; hmset vm:17608:f23813f8e7\u2026 info {\"hostname\":\"vm\",\"s\u2026 busy 1 beat 1798581130.53015; expire vm:17608:f23813f8e7\u2026 60; rpop vm:17608:f23813f8e7\u2026; EXEC", arguments: [!bytes 'processes', !bytes 'vm:17608:f23813f8e7cb', !bytes 'vm:17608:f23813f8e7cb', !bytes 'vm:17608:f23813f8e7cb', !bytes 'info', !bytes "{\"hostname\":\"vm\",\"started_at\":1798581104.6177635,\"pid\":17608,\"tag\":\"\",\"concurrency\":10,\"queues\":[\"default\"],\"labels\":[],\"identity\":\"vm:17608:f23813f8e7cb\"}", !bytes 'busy', [49], !bytes 'beat', !bytes "1798581130.53015", !bytes 'rtt_us', !bytes 'vm:17608:f23813f8e7cb', [54, 48], !bytes 'vm:17608:f23813f8e7cb-signals'], keys: *98, script_hash: null, parts: *64}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "0 1 OK 1 nil"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *83
          - *74
          - *65
          - *84
          - *109
          - *123
          events: [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 2}, {Answered: 6}, {Answered: 8}, {Answered: 9}, {Answered: 5}, {Answered: 10}, {Answered: 12}, {Answered: 14}]
          trace:
          - *50
          - *51
          - [*110, 3]
          - [*111, 4]
          - *124
          - *130
          - [{id: *131, position: 2, pauses_before: 0, is_uncontended: false}, 8]
          - [*78, 5]
          - [{id: {actor: Worker, label: 1560698998, occurrence: 1}, position: 3, pauses_before: 0, is_uncontended: false}, 10]
          - *132
          reached: 0
          exchanges: *80
          endings: *25
          logs: {}
          state:
            clock: {start: 1798581130.0678875, length: 0.9616115093231201}
            changes: *26
            calls: []
            violation: null
            keys:
            - [[0, !bytes 'vm:17606:6adaebe6305e:workers'], {d1m: "{\"queue\":\"default\",\"payload\":\"{\\\"retry\\\":true,\\\"queue\\\":\\\"default\\\",\\\"args\\\":[\\\"/broken\\\"],\\\"class\\\":\\\"Bonus\\\",\\\"jid\\\":\\\"866cf938c8c991d63338fd0d\\\",\\\"created_at\\\":1798581130.083304,\\\"enqueued_at\\\":1798581130.0833695}\",\"run_at\":1798581130}"}]
            - [[0, !bytes 'vm:17608:f23813f8e7cb:workers'], {d5s: "{\"queue\":\"default\",\"payload\":\"{\\\"retry\\\":true,\\\"queue\\\":\\\"default\\\",\\\"args\\\":[\\\"/broken\\\"],\\\"class\\\":\\\"Bonus\\\",\\\"jid\\\":\\\"1a6174529f4378ea74a4ac4d\\\",\\\"created_at\\\":1798581130.1167033,\\\"enqueued_at\\\":1798581130.1168036}\",\"run_at\":1798581130}"}]
            expired_keys: []
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *90
          fault: null
          steps:
          - *31
          - {slot: B, statement: {Redis: {name: LPUSH, text: "lpush queue:default {\"retry\":true,\"queu\u2026", arguments: [!bytes 'queue:default', !bytes "{\"retry\":true,\"queue\":\"default\",\"args\":[\"/broken\"],\"class\":\"Bonus\",\"jid\":\"4c8d61af5dc9bbc71c9191f8\",\"created_at\":1798581131.0551736,\"enqueued_at\":1798581131.0552385}"], keys: [[LPUSH, !bytes 'queue:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *9
          - *10
          - *11
          - *12
          - *133
          - *122
          - *36
          - *62
          - {slot: A, statement: *2, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Redis: {name: LPUSH, text: "lpush queue:default {\"retry\":true,\"queu\u2026", arguments: [!bytes 'queue:default', !bytes "{\"retry\":true,\"queue\":\"default\",\"args\":[\"/broken\"],\"class\":\"Bonus\",\"jid\":\"00eb9d14be04ece0222b10bb\",\"created_at\":1798581131.6326585,\"enqueued_at\":1798581131.6327226}"], keys: [[LPUSH, !bytes 'queue:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *134
          - *39
          - *135
          - *108
          - *84
          - *94
          - *123
          - *118
          events: [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 2}, {Answered: 3}, {Answered: 10}, {Answered: 11}, {Ended: A}, {Answered: 12}, {Answered: 14}]
          trace:
          - *50
          - *51
          - *17
          - *18
          - [*100, 10]
          - &161 [*101, 11]
          - *136
          - [*22, 14]
          reached: 0
          exchanges: *80
          endings: *25
          logs: {}
          state:
            clock: {start: 1798581131.0411549, length: 1.2928872108459473}
            changes: *26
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
          - {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Redis: {name: LPUSH, text: "lpush queue:default {\"retry\":true,\"queu\u2026", arguments: [!bytes 'queue:default', !bytes "{\"retry\":true,\"queue\":\"default\",\"args\":[\"/broken\"],\"class\":\"Bonus\",\"jid\":\"c2ea6ca53d4ffa11dca69453\",\"created_at\":1798581132.3892262,\"enqueued_at\":1798581132.3893335}"], keys: [[LPUSH, !bytes 'queue:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *71
          - *72
          - *82
          - {slot: Worker1, statement: {Redis: {name: EVALSHA, text: "evalsha f4a8a5467f9f4697a26\u2026 1 retry 1798581132.5357168", arguments: [!bytes 'f4a8a5467f9f4697a26fdfb839476b9ee52e897c', [49], !bytes 'retry', !bytes "1798581132.5357168"], keys: [[EVALSHA, !bytes 'retry']], script_hash: f4a8a5467f9f4697a26fdfb839476b9ee52e897c, parts: ["f4a8a5467f9f4697a26\u2026"]}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: {Redis: {name: EVALSHA, text: "evalsha f4a8a5467f9f4697a26\u2026 1 schedule 1798581132.5385878", arguments: [!bytes 'f4a8a5467f9f4697a26fdfb839476b9ee52e897c', [49], !bytes 'schedule', !bytes "1798581132.5385878"], keys: [[EVALSHA, !bytes 'schedule']], script_hash: f4a8a5467f9f4697a26fdfb839476b9ee52e897c, parts: ["f4a8a5467f9f4697a26\u2026"]}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *122
          - {slot: Worker1, statement: *43, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *36
          - *37
          - *63
          - *83
          - *74
          - *65
          - {slot: B, statement: {Redis: {name: LPUSH, text: "lpush queue:default {\"retry\":true,\"queu\u2026", arguments: [!bytes 'queue:default', !bytes "{\"retry\":true,\"queue\":\"default\",\"args\":[\"/broken\"],\"class\":\"Bonus\",\"jid\":\"4c2e8bb308a5d9f065917f7e\",\"created_at\":1798581132.384417,\"enqueued_at\":1798581132.3845077}"], keys: [[LPUSH, !bytes 'queue:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker2, statement: *3, preamble: [], session: {Sql: 13}, stage: Delivered, reply: *13, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *46
          - {slot: Worker2, statement: *14, preamble: [], session: {Sql: 13}, stage: Delivered, reply: *4, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *47
          - *48
          - *49
          - *137
          - *99
          - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 20}, stage: Held, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Answered: 6}, {Answered: 7}, {Answered: 9}, {Answered: 0}, {Answered: 16}, {Ended: B}, {Answered: 17}, {Answered: 19}]
          trace:
          - [*138, 1]
          - [*139, 2]
          - &147 [*119, 3]
          - &148 [*120, 4]
          - [*140, 6]
          - [*141, 7]
          - [*142, 9]
          - [*85, 0]
          - [*86, 16]
          - [*21, 17]
          - [*22, 19]
          reached: 0
          exchanges: *80
          endings: *25
          logs: {}
          state:
            clock: {start: 1798581132.3513227, length: 1.4398205280303955}
            changes: *26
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
          - *27
          - {slot: A, statement: {Redis: {name: LPUSH, text: "lpush queue:default {\"retry\":true,\"queu\u2026", arguments: [!bytes 'queue:default', !bytes "{\"retry\":true,\"queue\":\"default\",\"args\":[\"/broken\"],\"class\":\"Bonus\",\"jid\":\"e6fb8f178f05049400f962a8\",\"created_at\":1798581133.8304195,\"enqueued_at\":1798581133.8305385}"], keys: [[LPUSH, !bytes 'queue:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &165 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *71
          - *72
          - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *34
          - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "queue:default {\"retry\":true,\"queu\u2026"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *37
          - *73
          - *38
          - *39
          - *65
          - *45
          - *94
          - *123
          - *48
          - {slot: Worker1, statement: *143, preamble: [], session: {Sql: 17}, stage: Delivered, reply: {Value: "4 4 1 0 0 1 0 0"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *137
          - {slot: B, statement: *2, preamble: [], session: {Sql: 19}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Redis: {name: LPUSH, text: "lpush queue:default {\"retry\":true,\"queu\u2026", arguments: [!bytes 'queue:default', !bytes "{\"retry\":true,\"queue\":\"default\",\"args\":[\"/broken\"],\"class\":\"Bonus\",\"jid\":\"3a014b0ca868333d7326d904\",\"created_at\":1798581135.5283058,\"enqueued_at\":1798581135.5284114}"], keys: [[LPUSH, !bytes 'queue:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 19}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: *3, preamble: [], session: {Sql: 20}, stage: Delivered, reply: *13, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: *14, preamble: [], session: {Sql: 20}, stage: Delivered, reply: *4, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *35
          - *144
          - *145
          - {slot: Worker2, statement: *1, preamble: [], session: {Sql: 23}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker2, statement: &167 {Redis: {name: EXEC, text: "multi; incrby stat:processed 3; incrby stat:processed:2026\u2026 3; expire stat:processed:2026\u2026 157680000; incrby stat:failed 0; incrby stat:failed:2026-12\u2026 0; expire stat:failed:2026-12\u2026 157680000; unlink vm:17608:f23813f8e7\u2026; expire vm:17608:f23813f8e7\u2026 60; EXEC", arguments: [!bytes 'stat:processed', [51], !bytes 'stat:processed:2026-12-29', [51], !bytes 'stat:processed:2026-12-29', !bytes "157680000", !bytes 'stat:failed', [48], !bytes 'stat:failed:2026-12-29', [48], !bytes 'stat:failed:2026-12-29', !bytes "157680000", !bytes 'vm:17608:f23813f8e7cb:workers', !bytes 'vm:17608:f23813f8e7cb:workers', [54, 48]], keys: *146, script_hash: null, parts: *93}}, preamble: [], session: {Sql: 24}, stage: Delivered, reply: {Value: "7 7 1 0 0 1 0 0"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: {Redis: {name: EXEC, text: "multi; sadd processes vm:17606:6adaebe630\u2026; exists vm:17606:6adaebe630\u2026; hmset vm:17606:6adaebe630\u2026 info {\"hostname\":\"vm\",\"s\u2026 busy 0 beat 1798581135.7753172; expire vm:17606:6adaebe630\u2026 60; rpop vm:17606:6adaebe630\u2026; EXEC", arguments: [!bytes 'processes', !bytes 'vm:17606:6adaebe6305e', !bytes 'vm:17606:6adaebe6305e', !bytes 'vm:17606:6adaebe6305e', !bytes 'info', !bytes "{\"hostname\":\"vm\",\"started_at\":1798581104.4386463,\"pid\":17606,\"tag\":\"\",\"concurrency\":10,\"queues\":[\"default\"],\"labels\":[],\"identity\":\"vm:17606:6adaebe6305e\"}", !bytes 'busy', [48], !bytes 'beat', !bytes "1798581135.7753172", !bytes 'rtt_us', !bytes 'vm:17606:6adaebe6305e', [54, 48], !bytes 'vm:17606:6adaebe6305e-signals'], keys: *95, script_hash: null, parts: *64}}, preamble: [], session: {Sql: 17}, stage: Delivered, reply: {Value: "0 1 OK 1 nil"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 25}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - &158 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 2}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *82
          - {slot: Worker2, statement: {Redis: {name: EXEC, text: "multi; sadd processes vm:17608:f23813f8e7\u2026; exists vm:17608:f23813f8e7\u2026; hmset vm:17608:f23813f8e7\u2026 info {\"hostname\":\"vm\",\"s\u2026 busy 0 beat 1798581135.945021; expire vm:17608:f23813f8e7\u2026 60; rpop vm:17608:f23813f8e7\u2026; EXEC", arguments: [!bytes 'processes', !bytes 'vm:17608:f23813f8e7cb', !bytes 'vm:17608:f23813f8e7cb', !bytes 'vm:17608:f23813f8e7cb', !bytes 'info', !bytes "{\"hostname\":\"vm\",\"started_at\":1798581104.6177635,\"pid\":17608,\"tag\":\"\",\"concurrency\":10,\"queues\":[\"default\"],\"labels\":[],\"identity\":\"vm:17608:f23813f8e7cb\"}", !bytes 'busy', [48], !bytes 'beat', !bytes "1798581135.945021", !bytes 'rtt_us', !bytes 'vm:17608:f23813f8e7cb', [54, 48], !bytes 'vm:17608:f23813f8e7cb-signals'], keys: *98, script_hash: null, parts: *64}}, preamble: [], session: {Sql: 24}, stage: Delivered, reply: {Value: "0 1 OK 1 nil"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker2, statement: {Redis: {name: EVALSHA, text: "evalsha f4a8a5467f9f4697a26\u2026 1 retry 1798581136.0535378", arguments: [!bytes 'f4a8a5467f9f4697a26fdfb839476b9ee52e897c', [49], !bytes 'retry', !bytes "1798581136.0535378"], keys: [[EVALSHA, !bytes 'retry']], script_hash: f4a8a5467f9f4697a26fdfb839476b9ee52e897c, parts: ["f4a8a5467f9f4697a26\u2026"]}}, preamble: [], session: {Sql: 24}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker2, statement: {Redis: {name: EVALSHA, text: "evalsha f4a8a5467f9f4697a26\u2026 1 schedule 1798581136.056779", arguments: [!bytes 'f4a8a5467f9f4697a26fdfb839476b9ee52e897c', [49], !bytes 'schedule', !bytes "1798581136.056779"], keys: [[EVALSHA, !bytes 'schedule']], script_hash: f4a8a5467f9f4697a26fdfb839476b9ee52e897c, parts: ["f4a8a5467f9f4697a26\u2026"]}}, preamble: [], session: {Sql: 24}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker2, statement: *43, preamble: [], session: {Sql: 24}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *91
          events: [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 3}, {Answered: 4}, {Answered: 20}, {Answered: 21}, {Answered: 7}, {Ended: B}, {Answered: 22}, {Answered: 23}, {Answered: 18}, {Answered: 29}, {Answered: 2}, {Answered: 5}, {Answered: 28}, {Answered: 33}, {Answered: 34}, {Answered: 35}, {Answered: 36}, {Answered: 8}]
          trace:
          - *28
          - *29
          - *147
          - *148
          - [*85, 20]
          - [*86, 21]
          - [*149, 22]
          - [*150, 23]
          - [*87, 34]
          - [*88, 35]
          - [*89, 36]
          reached: 0
          exchanges: *70
          endings: *25
          logs: {}
          state:
            clock: {start: 1798581133.807524, length: 2.5860884189605713}
            changes: *26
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
          - *27
          - {slot: A, statement: {Redis: {name: LPUSH, text: "lpush queue:default {\"retry\":true,\"queu\u2026", arguments: [!bytes 'queue:default', !bytes "{\"retry\":true,\"queue\":\"default\",\"args\":[\"/broken\"],\"class\":\"Bonus\",\"jid\":\"e92c51a4ba51392c183f18b6\",\"created_at\":1798581136.4238906,\"enqueued_at\":1798581136.42399}"], keys: [[LPUSH, !bytes 'queue:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *151
          - *152
          - *82
          - *133
          - *153
          - *122
          - *36
          - *37
          - *63
          - *83
          - *74
          - *65
          - {slot: B, statement: {Redis: {name: LPUSH, text: "lpush queue:default {\"retry\":true,\"queu\u2026", arguments: [!bytes 'queue:default', !bytes "{\"retry\":true,\"queue\":\"default\",\"args\":[\"/broken\"],\"class\":\"Bonus\",\"jid\":\"62fd7b61728a89efe66592ef\",\"created_at\":1798581136.4297569,\"enqueued_at\":1798581136.429846}"], keys: [[LPUSH, !bytes 'queue:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *154
          - *155
          - *94
          - *47
          - *48
          - &160 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 17}, stage: Held, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *137
          - *99
          events: [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 3}, {Answered: 6}, {Answered: 2}, {Answered: 14}, {Ended: B}, {Answered: 15}, {Answered: 16}]
          trace:
          - *28
          - *29
          - *77
          - *130
          - [*85, 2]
          - [*86, 14]
          - *156
          - *157
          reached: 0
          exchanges: *70
          endings: *25
          logs: {}
          state:
            clock: {start: 1798581136.4036608, length: 1.2545137405395508}
            changes: *26
            calls: []
            violation: null
            keys: []
            expired_keys: []
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *90
          fault: null
          steps:
          - *31
          - {slot: B, statement: {Redis: {name: LPUSH, text: "lpush queue:default {\"retry\":true,\"queu\u2026", arguments: [!bytes 'queue:default', !bytes "{\"retry\":true,\"queue\":\"default\",\"args\":[\"/broken\"],\"class\":\"Bonus\",\"jid\":\"b86f42d06712fd0d1e72cc42\",\"created_at\":1798581137.7007394,\"enqueued_at\":1798581137.7008142}"], keys: [[LPUSH, !bytes 'queue:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *158
          - *152
          - *159
          - *34
          - *153
          - *122
          - *91
          - *62
          - *63
          - {slot: A, statement: {Redis: {name: LPUSH, text: "lpush queue:default {\"retry\":true,\"queu\u2026", arguments: [!bytes 'queue:default', !bytes "{\"retry\":true,\"queue\":\"default\",\"args\":[\"/broken\"],\"class\":\"Bonus\",\"jid\":\"7e72d395dd06c36b61c3cd92\",\"created_at\":1798581137.7401059,\"enqueued_at\":1798581137.740178}"], keys: [[LPUSH, !bytes 'queue:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: *3, preamble: [], session: {Sql: 10}, stage: Delivered, reply: *13, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: *14, preamble: [], session: {Sql: 10}, stage: Delivered, reply: *4, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *39
          - *65
          - *45
          - *46
          - *123
          - {slot: Worker1, statement: {Redis: {name: EVALSHA, text: "evalsha f4a8a5467f9f4697a26\u2026 1 retry 1798581138.8952487", arguments: [!bytes 'f4a8a5467f9f4697a26fdfb839476b9ee52e897c', [49], !bytes 'retry', !bytes "1798581138.8952487"], keys: [[EVALSHA, !bytes 'retry']], script_hash: f4a8a5467f9f4697a26fdfb839476b9ee52e897c, parts: ["f4a8a5467f9f4697a26\u2026"]}}, preamble: [], session: {Sql: 16}, stage: Held, reply: Done, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *160
          events: [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 3}, {Answered: 6}, {Answered: 4}, {Answered: 11}, {Ended: A}, {Answered: 12}, {Answered: 13}]
          trace:
          - *50
          - *51
          - *77
          - *130
          - [*100, 4]
          - *161
          - [*149, 12]
          - [*150, 13]
          reached: 0
          exchanges: *80
          endings: *25
          logs: {}
          state:
            clock: {start: 1798581137.6815052, length: 1.309612512588501}
            changes: *26
            calls: []
            violation: null
            keys: []
            expired_keys: []
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &164 {order: [A, Worker, Worker, B], pauses: [*53]}
            fault: null
            steps:
            - *27
            - {slot: A, statement: {Redis: {name: LPUSH, text: "lpush queue:default {\"retry\":true,\"queu\u2026", arguments: [!bytes 'queue:default', !bytes "{\"retry\":true,\"queue\":\"default\",\"args\":[\"/broken\"],\"class\":\"Bonus\",\"jid\":\"c4829bb56665355c9ed11817\",\"created_at\":1798581122.92777,\"enqueued_at\":1798581122.9278557}"], keys: [[LPUSH, !bytes 'queue:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *9
            - *10
            - *162
            - *163
            - {slot: B, statement: {Redis: {name: LPUSH, text: "lpush queue:default {\"retry\":true,\"queu\u2026", arguments: [!bytes 'queue:default', !bytes "{\"retry\":true,\"queue\":\"default\",\"args\":[\"/broken\"],\"class\":\"Bonus\",\"jid\":\"33bf4454440106aed608e1db\",\"created_at\":1798581123.1719356,\"enqueued_at\":1798581123.1720018}"], keys: [[LPUSH, !bytes 'queue:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *34
            - {slot: Worker2, statement: *3, preamble: [], session: {Sql: 6}, stage: Delivered, reply: *32, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: *33, preamble: [], session: {Sql: 6}, stage: Delivered, reply: *4, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *36
            - *62
            - *73
            - *38
            - *74
            - *108
            - *84
            - *94
            - *123
            events: [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Paused: 3}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 8}, {Answered: 9}, {Answered: 3}]
            trace:
            - *28
            - *29
            - *17
            - [&181 {id: *15, position: 3, pauses_before: 1, is_uncontended: false}, 5]
            - [&182 {id: *16, position: 3, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *68, position: 2, pauses_before: 1, is_uncontended: false}, 8]
            - [{id: *53, position: 2, pauses_before: 1, is_uncontended: false}, 9]
            - [{id: *69, position: 1, pauses_before: 1, is_uncontended: false}, 3]
            reached: 1
            exchanges: *70
            endings: *25
            logs: {}
            state:
              clock: {start: 1798581122.9041753, length: 1.189746379852295}
              changes: *61
              calls: []
              violation: null
              keys: []
              expired_keys: []
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *164
            fault: null
            steps:
            - *27
            - {slot: A, statement: {Redis: {name: LPUSH, text: "lpush queue:default {\"retry\":true,\"queu\u2026", arguments: [!bytes 'queue:default', !bytes "{\"retry\":true,\"queue\":\"default\",\"args\":[\"/broken\"],\"class\":\"Bonus\",\"jid\":\"6118454619f4be190e19b5a5\",\"created_at\":1798581139.0739517,\"enqueued_at\":1798581139.0740511}"], keys: [[LPUSH, !bytes 'queue:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *165
            - &168 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: *3, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *32, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &169 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: *33, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *4, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &170 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - *166
            - {slot: B, statement: {Redis: {name: LPUSH, text: "lpush queue:default {\"retry\":true,\"queu\u2026", arguments: [!bytes 'queue:default', !bytes "{\"retry\":true,\"queue\":\"default\",\"args\":[\"/broken\"],\"class\":\"Bonus\",\"jid\":\"318539308c1b4cb0be41379c\",\"created_at\":1798581139.473011,\"enqueued_at\":1798581139.4730964}"], keys: [[LPUSH, !bytes 'queue:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *3, preamble: [], session: {Sql: 8}, stage: Delivered, reply: *32, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *33, preamble: [], session: {Sql: 8}, stage: Delivered, reply: *4, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &171 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - &172 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 10}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - &173 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 11}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - &174 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 12}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - &175 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 13}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - &176 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 14}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - &177 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 15}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - &178 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 16}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 17}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - &179 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 18}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 19}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: *1, preamble: [], session: {Sql: 20}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: *1, preamble: [], session: {Sql: 21}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 22}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *143, preamble: [], session: {Sql: 23}, stage: Delivered, reply: {Value: "4 4 1 0 0 1 0 0"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: {Redis: {name: EXEC, text: "multi; sadd processes vm:17606:6adaebe630\u2026; exists vm:17606:6adaebe630\u2026; hmset vm:17606:6adaebe630\u2026 info {\"hostname\":\"vm\",\"s\u2026 busy 0 beat 1798581140.7879956; expire vm:17606:6adaebe630\u2026 60; rpop vm:17606:6adaebe630\u2026; EXEC", arguments: [!bytes 'processes', !bytes 'vm:17606:6adaebe6305e', !bytes 'vm:17606:6adaebe6305e', !bytes 'vm:17606:6adaebe6305e', !bytes 'info', !bytes "{\"hostname\":\"vm\",\"started_at\":1798581104.4386463,\"pid\":17606,\"tag\":\"\",\"concurrency\":10,\"queues\":[\"default\"],\"labels\":[],\"identity\":\"vm:17606:6adaebe6305e\"}", !bytes 'busy', [48], !bytes 'beat', !bytes "1798581140.7879956", !bytes 'rtt_us', !bytes 'vm:17606:6adaebe6305e', [54, 48], !bytes 'vm:17606:6adaebe6305e-signals'], keys: *95, script_hash: null, parts: *64}}, preamble: [], session: {Sql: 23}, stage: Delivered, reply: {Value: "0 1 OK 1 nil"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 24}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: *167, preamble: [], session: {Sql: 25}, stage: Delivered, reply: {Value: "7 7 1 0 0 1 0 0"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: {Redis: {name: EXEC, text: "multi; sadd processes vm:17608:f23813f8e7\u2026; exists vm:17608:f23813f8e7\u2026; hmset vm:17608:f23813f8e7\u2026 info {\"hostname\":\"vm\",\"s\u2026 busy 0 beat 1798581140.9701095; expire vm:17608:f23813f8e7\u2026 60; rpop vm:17608:f23813f8e7\u2026; EXEC", arguments: [!bytes 'processes', !bytes 'vm:17608:f23813f8e7cb', !bytes 'vm:17608:f23813f8e7cb', !bytes 'vm:17608:f23813f8e7cb', !bytes 'info', !bytes "{\"hostname\":\"vm\",\"started_at\":1798581104.6177635,\"pid\":17608,\"tag\":\"\",\"concurrency\":10,\"queues\":[\"default\"],\"labels\":[],\"identity\":\"vm:17608:f23813f8e7cb\"}", !bytes 'busy', [48], !bytes 'beat', !bytes "1798581140.9701095", !bytes 'rtt_us', !bytes 'vm:17608:f23813f8e7cb', [54, 48], !bytes 'vm:17608:f23813f8e7cb-signals'], keys: *98, script_hash: null, parts: *64}}, preamble: [], session: {Sql: 25}, stage: Delivered, reply: {Value: "0 1 OK 1 nil"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - *168
            - *169
            - *170
            - *171
            - *172
            - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 26}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - *173
            - *174
            - *175
            - *176
            - *177
            - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 17}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - *178
            - *165
            - *179
            - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 19}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - *180
            - *144
            - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 22}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 24}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - *11
            - *38
            - *63
            - *34
            - *74
            - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 26}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - *84
            - *108
            - *46
            - *47
            - *122
            - *48
            - *158
            - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 18}, stage: Held, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            events:
            - {Answered: 0}
            - {Answered: 1}
            - {Ended: A}
            - {Answered: 4}
            - {Paused: 6}
            - {Answered: 8}
            - {Answered: 9}
            - {Ended: B}
            - {Answered: 10}
            - {Answered: 11}
            - {Answered: 6}
            - {Answered: 26}
            - {Answered: 27}
            - {Answered: 29}
            - {Answered: 30}
            - {Answered: 3}
            - {Answered: 5}
            - {Answered: 7}
            - {Answered: 12}
            - {Answered: 13}
            - {Answered: 14}
            - {Answered: 15}
            - {Answered: 16}
            - {Answered: 17}
            - {Answered: 18}
            - {Answered: 20}
            - {Answered: 19}
            - {Answered: 2}
            - {Answered: 21}
            - {Answered: 22}
            - {Answered: 23}
            - {Answered: 24}
            - {Answered: 25}
            - {Answered: 28}
            - {Answered: 31}
            - {Answered: 34}
            - {Answered: 35}
            - {Answered: 36}
            - {Answered: 37}
            - {Answered: 32}
            - {Answered: 38}
            - {Answered: 39}
            - {Answered: 40}
            - {Answered: 41}
            - {Answered: 43}
            - {Answered: 44}
            - {Answered: 33}
            - {Answered: 45}
            trace:
            - *28
            - *29
            - *112
            - [*181, 8]
            - [*182, 9]
            - [{id: *68, position: 1, pauses_before: 1, is_uncontended: false}, 10]
            - [{id: *53, position: 1, pauses_before: 1, is_uncontended: false}, 11]
            - [{id: *69, position: 2, pauses_before: 1, is_uncontended: false}, 6]
            reached: 1
            exchanges: *70
            endings: *25
            logs: {}
            state:
              clock: {start: 1798581139.0159633, length: 5.463618516921997}
              changes: *61
              calls: []
              violation: null
              keys: []
              expired_keys: []
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
    follow_ups:
    - - race
      - 1
      - window_end: UPDATE counters SET n = 0 + 50 WHERE id = 1
        sources:
          was_tried: true
          traces: [[{actor: Worker, label: 21159193, occurrence: 0}, [{file: "2026-12-29T21:52:31.424Z pid=17606 tid=d2e WARN: /locklab/tests/check-app/workers/sidekiq_shop.rb", line: 14, function: exec, is_package: false}, &184 {file: sidekiq_shop.rb, line: 14, function: perform, is_package: false}]], [{actor: Worker, label: 1487150052, occurrence: 0}, [{file: "2026-12-29T21:52:29.272Z pid=17606 tid=d4u WARN: /locklab/tests/check-app/workers/sidekiq_shop.rb", line: 13, function: exec, is_package: false}, &183 {file: sidekiq_shop.rb, line: 13, function: perform, is_package: false}]]]
          naming_table: [[1487150052, *183], [21159193, *184]]
        fix: Untried
  unchecked: []
  aborted: null
