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
    progress: {coverage: {run: [12, 0], missed: [0, 0], pending: [0, 44]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &36 {order: [A, Worker, Worker, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &22 {slot: Worker1, statement: &1 {Redis: {name: BRPOP, text: 'brpop queue:default 2', arguments: [!bytes 'queue:default', [50]], keys: [[BRPOP, !bytes 'queue:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &80 {slot: A, statement: &2 {Redis: {name: SADD, text: sadd queues default, arguments: [!bytes 'queues', !bytes 'default'], keys: [[SADD, !bytes 'queues']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: LPUSH, text: "lpush queue:default {\"retry\":true,\"queu\u2026", arguments: [!bytes 'queue:default', !bytes "{\"retry\":true,\"queue\":\"default\",\"args\":[\"/broken\"],\"class\":\"Bonus\",\"jid\":\"371d4e46e16b96d8285330f2\",\"created_at\":1798746298.6162589,\"enqueued_at\":1798746298.6163476}"], keys: [[LPUSH, !bytes 'queue:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &171 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 3}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &37 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 4}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &38 {slot: Worker1, statement: &3 {Sql: [[SELECT n FROM counters WHERE id = 1, []]]}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: &8 {Rows: {columns: [n], first: ["0"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &39 {slot: Worker1, statement: &9 {Sql: [[UPDATE counters SET n = 0 + 50 WHERE id = 1, []]]}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: &4 {Written: {matched: 1, changed: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &40 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 6}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &41 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 7}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &10 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 8}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &11 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 9}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &12 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 10}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &13 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 11}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &42 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 12}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &14 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 13}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &83 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 14}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &58 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 15}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &15 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 16}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &16 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 17}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: *2, preamble: [], session: {Sql: 18}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
        - &18 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 19}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: LPUSH, text: "lpush queue:default {\"retry\":true,\"queu\u2026", arguments: [!bytes 'queue:default', !bytes "{\"retry\":true,\"queue\":\"default\",\"args\":[\"/broken\"],\"class\":\"Bonus\",\"jid\":\"ceab962ceb2aa51126a9b06b\",\"created_at\":1798746299.5298986,\"enqueued_at\":1798746299.529975}"], keys: [[LPUSH, !bytes 'queue:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 18}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &59 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 20}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: *3, preamble: [], session: {Sql: 21}, stage: Delivered, reply: &19 {Rows: {columns: [n], first: ["50"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: &20 {Sql: [[UPDATE counters SET n = 50 + 50 WHERE id = 1, []]]}, preamble: [], session: {Sql: 21}, stage: Delivered, reply: *4, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &61 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 22}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &21 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 23}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Answered: 19}, {Answered: 21}, {Ended: B}, {Answered: 23}, {Answered: 24}]
        trace:
        - &91 [&45 {id: &27 {actor: A, label: 3834581510, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &46 [&79 {id: &28 {actor: A, label: 2127541802, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &47 [&25 {id: &66 {actor: Worker, label: 1487150052, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: false}, 5]
        - &48 [&26 {id: &67 {actor: Worker, label: 21159193, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: false}, 6]
        - [&49 {id: &23 {actor: B, label: 3834581510, occurrence: 0}, position: 3, pauses_before: 0, is_uncontended: false}, 19]
        - [&50 {id: &24 {actor: B, label: 2127541802, occurrence: 0}, position: 3, pauses_before: 0, is_uncontended: false}, 21]
        - [&29 {id: &70 {actor: Worker, label: 1487150052, occurrence: 1}, position: 2, pauses_before: 0, is_uncontended: false}, 23]
        - [&30 {id: &71 {actor: Worker, label: 21159193, occurrence: 1}, position: 2, pauses_before: 0, is_uncontended: false}, 24]
        reached: 0
        exchanges: &51 [&32 {slot: A, request: 'GET /broken?buyer=1', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}, &31 {slot: B, request: 'GET /broken?buyer=2', status: 200, location: null, is_dropped: false, is_graphql: false, sets_cookie: false, body: []}]
        endings: &33 {A: &5 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: *5}
        logs: {}
        state:
          clock: {start: 1798746298.4456043, length: 1.9747681617736816}
          changes: &34 [&174 {table: &6 {name: counters, columns: [{name: id, is_key: true, data_type: "", is_generated: false}, {name: n, is_key: false, data_type: "", is_generated: false}], quoted: public.counters, is_view: false}, row: ["1", "0"], count: -1}, {table: *6, row: ["1", "100"], count: 1}]
          calls: []
          violation: null
          keys: [[[0, !bytes 'queues'], [default]]]
          persistent_keys: [[0, !bytes 'queues']]
          expired_keys: []
          ports: &35 [17558, 22537, 23604, 28992, 33039, 36755, 37289, 37697, 38221, 38285, 38665, 38893, 39095, 39673, 40083, 40883, 41827, 42927, 43301, 44375, 45553, 45559]
          delay_queues: []
          has_unread_keys: false
      - plan: &52 {order: [B, Worker, Worker, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - &146 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &109 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &53 {slot: B, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: &226 {Redis: {name: EXEC, text: "multi; incrby stat:processed 1; incrby stat:processed:2026\u2026 1; expire stat:processed:2026\u2026 157680000; incrby stat:failed 0; incrby stat:failed:2026-12\u2026 0; expire stat:failed:2026-12\u2026 157680000; unlink vm:13213:278048c314\u2026; expire vm:13213:278048c314\u2026 60; EXEC", arguments: [!bytes 'stat:processed', [49], !bytes 'stat:processed:2026-12-31', [49], !bytes 'stat:processed:2026-12-31', !bytes "157680000", !bytes 'stat:failed', [48], !bytes 'stat:failed:2026-12-31', [48], !bytes 'stat:failed:2026-12-31', !bytes "157680000", !bytes 'vm:13213:278048c31470:workers', !bytes 'vm:13213:278048c31470:workers', [54, 48]], keys: &86 [[INCRBY, !bytes 'stat:processed'], [INCRBY, !bytes 'stat:processed:2026-12-31'], [EXPIRE, !bytes 'stat:processed:2026-12-31'], [INCRBY, !bytes 'stat:failed'], [INCRBY, !bytes 'stat:failed:2026-12-31'], [EXPIRE, !bytes 'stat:failed:2026-12-31'], &153 [UNLINK, !bytes 'vm:13213:278048c31470:workers'], &154 [EXPIRE, !bytes 'vm:13213:278048c31470:workers']], script_hash: null, parts: &7 [INCRBY, INCRBY, EXPIRE, INCRBY, INCRBY, EXPIRE, UNLINK, EXPIRE]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1 1 1 0 0 1 0 0"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: LPUSH, text: "lpush queue:default {\"retry\":true,\"queu\u2026", arguments: [!bytes 'queue:default', !bytes "{\"retry\":true,\"queue\":\"default\",\"args\":[\"/broken\"],\"class\":\"Bonus\",\"jid\":\"797d51a0e3856bf0451b29d5\",\"created_at\":1798746300.7368941,\"enqueued_at\":1798746300.7369866}"], keys: [[LPUSH, !bytes 'queue:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &54 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 5}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: &147 {Redis: {name: EXEC, text: "multi; incrby stat:processed 3; incrby stat:processed:2026\u2026 3; expire stat:processed:2026\u2026 157680000; incrby stat:failed 0; incrby stat:failed:2026-12\u2026 0; expire stat:failed:2026-12\u2026 157680000; unlink vm:13214:49a4ac3c7f\u2026; expire vm:13214:49a4ac3c7f\u2026 60; EXEC", arguments: [!bytes 'stat:processed', [51], !bytes 'stat:processed:2026-12-31', [51], !bytes 'stat:processed:2026-12-31', !bytes "157680000", !bytes 'stat:failed', [48], !bytes 'stat:failed:2026-12-31', [48], !bytes 'stat:failed:2026-12-31', !bytes "157680000", !bytes 'vm:13214:49a4ac3c7f45:workers', !bytes 'vm:13214:49a4ac3c7f45:workers', [54, 48]], keys: &133 [[INCRBY, !bytes 'stat:processed'], [INCRBY, !bytes 'stat:processed:2026-12-31'], [EXPIRE, !bytes 'stat:processed:2026-12-31'], [INCRBY, !bytes 'stat:failed'], [INCRBY, !bytes 'stat:failed:2026-12-31'], [EXPIRE, !bytes 'stat:failed:2026-12-31'], &84 [UNLINK, !bytes 'vm:13214:49a4ac3c7f45:workers'], &85 [EXPIRE, !bytes 'vm:13214:49a4ac3c7f45:workers']], script_hash: null, parts: *7}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "4 4 1 0 0 1 0 0"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: *3, preamble: [], session: {Sql: 7}, stage: Delivered, reply: *8, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: *9, preamble: [], session: {Sql: 7}, stage: Delivered, reply: *4, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *10
        - *11
        - *12
        - *13
        - &56 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 12}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - *14
        - &43 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 14}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &105 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 15}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: {Redis: {name: EXEC, text: "multi; sadd processes vm:13213:278048c314\u2026; exists vm:13213:278048c314\u2026; hmset vm:13213:278048c314\u2026 info {\"hostname\":\"vm\",\"s\u2026 busy 0 beat 1798746301.266172; expire vm:13213:278048c314\u2026 60; rpop vm:13213:278048c314\u2026; EXEC", arguments: [!bytes 'processes', !bytes 'vm:13213:278048c31470', !bytes 'vm:13213:278048c31470', !bytes 'vm:13213:278048c31470', !bytes 'info', !bytes "{\"hostname\":\"vm\",\"started_at\":1798746274.4067976,\"pid\":13213,\"tag\":\"\",\"concurrency\":10,\"queues\":[\"default\"],\"labels\":[],\"identity\":\"vm:13213:278048c31470\"}", !bytes 'busy', [48], !bytes 'beat', !bytes "1798746301.266172", !bytes 'rtt_us', !bytes 'vm:13213:278048c31470', [54, 48], !bytes 'vm:13213:278048c31470-signals'], keys: &90 [[SADD, !bytes 'processes'], [EXISTS, !bytes 'vm:13213:278048c31470'], [HMSET, !bytes 'vm:13213:278048c31470'], [EXPIRE, !bytes 'vm:13213:278048c31470'], [RPOP, !bytes 'vm:13213:278048c31470-signals']], script_hash: null, parts: &17 [SADD, EXISTS, HMSET, EXPIRE, RPOP]}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "0 1 OK 1 nil"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - *15
        - *16
        - {slot: Worker2, statement: {Redis: {name: EXEC, text: "multi; sadd processes vm:13214:49a4ac3c7f\u2026; exists vm:13214:49a4ac3c7f\u2026; hmset vm:13214:49a4ac3c7f\u2026 info {\"hostname\":\"vm\",\"s\u2026 busy 0 beat 1798746301.444062; expire vm:13214:49a4ac3c7f\u2026 60; rpop vm:13214:49a4ac3c7f\u2026; EXEC", arguments: [!bytes 'processes', !bytes 'vm:13214:49a4ac3c7f45', !bytes 'vm:13214:49a4ac3c7f45', !bytes 'vm:13214:49a4ac3c7f45', !bytes 'info', !bytes "{\"hostname\":\"vm\",\"started_at\":1798746274.634703,\"pid\":13214,\"tag\":\"\",\"concurrency\":10,\"queues\":[\"default\"],\"labels\":[],\"identity\":\"vm:13214:49a4ac3c7f45\"}", !bytes 'busy', [48], !bytes 'beat', !bytes "1798746301.444062", !bytes 'rtt_us', !bytes 'vm:13214:49a4ac3c7f45', [54, 48], !bytes 'vm:13214:49a4ac3c7f45-signals'], keys: &89 [[SADD, !bytes 'processes'], [EXISTS, !bytes 'vm:13214:49a4ac3c7f45'], [HMSET, !bytes 'vm:13214:49a4ac3c7f45'], [EXPIRE, !bytes 'vm:13214:49a4ac3c7f45'], [RPOP, !bytes 'vm:13214:49a4ac3c7f45-signals']], script_hash: null, parts: *17}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "0 1 OK 1 nil"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &44 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 18}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - *18
        - {slot: A, statement: *2, preamble: [], session: {Sql: 20}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
        - &60 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 21}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: LPUSH, text: "lpush queue:default {\"retry\":true,\"queu\u2026", arguments: [!bytes 'queue:default', !bytes "{\"retry\":true,\"queue\":\"default\",\"args\":[\"/broken\"],\"class\":\"Bonus\",\"jid\":\"9508fadc986f396e35f7db06\",\"created_at\":1798746301.6890938,\"enqueued_at\":1798746301.6891587}"], keys: [[LPUSH, !bytes 'queue:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 20}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: *3, preamble: [], session: {Sql: 22}, stage: Delivered, reply: *19, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: *20, preamble: [], session: {Sql: 22}, stage: Delivered, reply: *4, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *21
        - &62 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 24}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &115 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 25}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: {Redis: {name: EVALSHA, text: "evalsha f4a8a5467f9f4697a26\u2026 1 retry 1798746302.1365397", arguments: [!bytes 'f4a8a5467f9f4697a26fdfb839476b9ee52e897c', [49], !bytes 'retry', !bytes "1798746302.1365397"], keys: [[EVALSHA, !bytes 'retry']], script_hash: f4a8a5467f9f4697a26fdfb839476b9ee52e897c, parts: ["f4a8a5467f9f4697a26\u2026"]}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: {Redis: {name: EVALSHA, text: "evalsha f4a8a5467f9f4697a26\u2026 1 schedule 1798746302.165212", arguments: [!bytes 'f4a8a5467f9f4697a26fdfb839476b9ee52e897c', [49], !bytes 'schedule', !bytes "1798746302.165212"], keys: [[EVALSHA, !bytes 'schedule']], script_hash: f4a8a5467f9f4697a26fdfb839476b9ee52e897c, parts: ["f4a8a5467f9f4697a26\u2026"]}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: &63 {Redis: {name: SCARD, text: scard processes, arguments: [!bytes 'processes'], keys: [[SCARD, !bytes 'processes']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *22
        events: [{Answered: 2}, {Answered: 4}, {Ended: B}, {Answered: 7}, {Answered: 8}, {Answered: 3}, {Answered: 17}, {Answered: 6}, {Answered: 20}, {Answered: 23}, {Answered: 25}, {Ended: A}, {Answered: 26}, {Answered: 27}, {Answered: 31}, {Answered: 32}, {Answered: 33}, {Answered: 0}, {Answered: 1}]
        trace:
        - &64 [&106 {id: *23, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &116 [&65 {id: *24, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - [*25, 7]
        - [*26, 8]
        - [&68 {id: *27, position: 3, pauses_before: 0, is_uncontended: false}, 23]
        - [&69 {id: *28, position: 3, pauses_before: 0, is_uncontended: false}, 25]
        - [*29, 26]
        - [*30, 27]
        - [&72 {id: &119 {actor: Worker, label: 645678074, occurrence: 0}, position: 2, pauses_before: 0, is_uncontended: false}, 31]
        - [&73 {id: &121 {actor: Worker, label: 1980738853, occurrence: 0}, position: 2, pauses_before: 0, is_uncontended: false}, 32]
        - [&74 {id: &122 {actor: Worker, label: 1835771132, occurrence: 0}, position: 2, pauses_before: 0, is_uncontended: false}, 33]
        reached: 0
        exchanges: &75 [*31, *32]
        endings: *33
        logs: {}
        state:
          clock: {start: 1798746300.5853322, length: 2.143217086791992}
          changes: *34
          calls: []
          violation: null
          keys: [[[0, !bytes 'queues'], [default]]]
          persistent_keys: [[0, !bytes 'queues']]
          expired_keys: []
          ports: *35
          delay_queues: []
          has_unread_keys: false
      - plan: *36
        fault: null
        steps:
        - &95 {slot: A, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &132 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 2}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: LPUSH, text: "lpush queue:default {\"retry\":true,\"queu\u2026", arguments: [!bytes 'queue:default', !bytes "{\"retry\":true,\"queue\":\"default\",\"args\":[\"/broken\"],\"class\":\"Bonus\",\"jid\":\"b98a5d44cd9b6648e2d3d186\",\"created_at\":1798746302.890293,\"enqueued_at\":1798746302.890361}"], keys: [[LPUSH, !bytes 'queue:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &81 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 3}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - *37
        - *38
        - *39
        - *40
        - *41
        - *10
        - *11
        - *12
        - &55 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 11}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - *42
        - &57 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 13}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - *43
        - {slot: B, statement: *2, preamble: [], session: {Sql: 15}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: LPUSH, text: "lpush queue:default {\"retry\":true,\"queu\u2026", arguments: [!bytes 'queue:default', !bytes "{\"retry\":true,\"queue\":\"default\",\"args\":[\"/broken\"],\"class\":\"Bonus\",\"jid\":\"08c4f366cddae222bb9550a3\",\"created_at\":1798746303.7039902,\"enqueued_at\":1798746303.7040963}"], keys: [[LPUSH, !bytes 'queue:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 15}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &112 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 16}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: *3, preamble: [], session: {Sql: 17}, stage: Delivered, reply: *19, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: *20, preamble: [], session: {Sql: 17}, stage: Delivered, reply: *4, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *44
        - &87 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 19}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &88 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 20}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &78 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 21}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 0}, {Answered: 2}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Answered: 16}, {Answered: 17}, {Ended: B}, {Answered: 19}, {Answered: 20}]
        trace:
        - &97 [*45, 0]
        - *46
        - *47
        - *48
        - [*49, 16]
        - &144 [*50, 17]
        - [*29, 19]
        - [*30, 20]
        reached: 0
        exchanges: *51
        endings: *33
        logs: {}
        state:
          clock: {start: 1798746302.7937129, length: 1.7029838562011719}
          changes: *34
          calls: []
          violation: null
          keys: [[[0, !bytes 'queues'], [default]]]
          persistent_keys: [[0, !bytes 'queues']]
          expired_keys: []
          ports: *35
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Reference:
          plan: *52
          fault: null
          steps:
          - *22
          - &76 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 2}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *53
          - {slot: B, statement: {Redis: {name: LPUSH, text: "lpush queue:default {\"retry\":true,\"queu\u2026", arguments: [!bytes 'queue:default', !bytes "{\"retry\":true,\"queue\":\"default\",\"args\":[\"/broken\"],\"class\":\"Bonus\",\"jid\":\"eb15f2b50087adee46aa18a5\",\"created_at\":1798746306.987803,\"enqueued_at\":1798746306.9923418}"], keys: [[LPUSH, !bytes 'queue:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *37
          - *54
          - {slot: Worker2, statement: *3, preamble: [], session: {Sql: 6}, stage: Delivered, reply: *8, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &82 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 7}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - &126 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 8}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker2, statement: *9, preamble: [], session: {Sql: 6}, stage: Delivered, reply: *4, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &77 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 9}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - &104 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 10}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *55
          - *56
          - *57
          - *43
          - *58
          - {slot: A, statement: *2, preamble: [], session: {Sql: 16}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Redis: {name: LPUSH, text: "lpush queue:default {\"retry\":true,\"queu\u2026", arguments: [!bytes 'queue:default', !bytes "{\"retry\":true,\"queue\":\"default\",\"args\":[\"/broken\"],\"class\":\"Bonus\",\"jid\":\"d1d1309d9efd25217f6dc681\",\"created_at\":1798746307.8423975,\"enqueued_at\":1798746307.8424544}"], keys: [[LPUSH, !bytes 'queue:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 16}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - &127 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 17}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker2, statement: {Redis: {name: EVALSHA, text: "evalsha f4a8a5467f9f4697a26\u2026 1 retry 1798746307.9598837", arguments: [!bytes 'f4a8a5467f9f4697a26fdfb839476b9ee52e897c', [49], !bytes 'retry', !bytes "1798746307.9598837"], keys: [[EVALSHA, !bytes 'retry']], script_hash: f4a8a5467f9f4697a26fdfb839476b9ee52e897c, parts: ["f4a8a5467f9f4697a26\u2026"]}}, preamble: [], session: {Sql: 18}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &204 {slot: Worker1, statement: *3, preamble: [], session: {Sql: 19}, stage: Delivered, reply: *19, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &205 {slot: Worker1, statement: *20, preamble: [], session: {Sql: 19}, stage: Delivered, reply: *4, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *59
          - *60
          - *61
          - *21
          - *62
          - {slot: Worker2, statement: {Redis: {name: EVALSHA, text: "evalsha f4a8a5467f9f4697a26\u2026 1 schedule 1798746308.361582", arguments: [!bytes 'f4a8a5467f9f4697a26fdfb839476b9ee52e897c', [49], !bytes 'schedule', !bytes "1798746308.361582"], keys: [[EVALSHA, !bytes 'schedule']], script_hash: f4a8a5467f9f4697a26fdfb839476b9ee52e897c, parts: ["f4a8a5467f9f4697a26\u2026"]}}, preamble: [], session: {Sql: 18}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker2, statement: *63, preamble: [], session: {Sql: 18}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 6}, {Answered: 9}, {Answered: 17}, {Answered: 18}, {Ended: A}, {Answered: 21}, {Answered: 22}, {Answered: 20}, {Answered: 28}, {Answered: 29}]
          trace:
          - *64
          - &137 [*65, 3]
          - &100 [&92 {id: *66, position: 2, pauses_before: 0, is_uncontended: false}, 6]
          - &101 [&93 {id: *67, position: 2, pauses_before: 0, is_uncontended: false}, 9]
          - [*68, 17]
          - &166 [*69, 18]
          - &145 [&129 {id: *70, position: 1, pauses_before: 0, is_uncontended: false}, 21]
          - &167 [&130 {id: *71, position: 1, pauses_before: 0, is_uncontended: false}, 22]
          - [*72, 20]
          - [*73, 28]
          - [*74, 29]
          reached: 0
          exchanges: *75
          endings: *33
          logs: {}
          state:
            clock: {start: 1798746306.8352044, length: 1.8817176818847656}
            changes: *34
            calls: []
            violation: null
            keys: [[[0, !bytes 'queues'], [default]]]
            persistent_keys: [[0, !bytes 'queues']]
            expired_keys: []
            ports: *35
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, Worker, Worker, B], pauses: [], swaps_workers: true}
          fault: null
          steps:
          - *22
          - *76
          - &141 {slot: A, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Redis: {name: LPUSH, text: "lpush queue:default {\"retry\":true,\"queu\u2026", arguments: [!bytes 'queue:default', !bytes "{\"retry\":true,\"queue\":\"default\",\"args\":[\"/broken\"],\"class\":\"Bonus\",\"jid\":\"0386acf7d6d918b73d1e3ce7\",\"created_at\":1798746309.0271776,\"enqueued_at\":1798746309.0272348}"], keys: [[LPUSH, !bytes 'queue:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *37
          - &151 {slot: Worker2, statement: *3, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *8, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &152 {slot: Worker2, statement: *9, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *4, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *40
          - *41
          - *10
          - *77
          - *12
          - *55
          - *56
          - *14
          - *43
          - *58
          - &202 {slot: B, statement: *2, preamble: [], session: {Sql: 16}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
          - *16
          - {slot: B, statement: {Redis: {name: LPUSH, text: "lpush queue:default {\"retry\":true,\"queu\u2026", arguments: [!bytes 'queue:default', !bytes "{\"retry\":true,\"queue\":\"default\",\"args\":[\"/broken\"],\"class\":\"Bonus\",\"jid\":\"069f7eed1b0e94dc12781097\",\"created_at\":1798746309.8459246,\"enqueued_at\":1798746309.8495955}"], keys: [[LPUSH, !bytes 'queue:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 16}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - &136 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 18}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *18
          - {slot: Worker1, statement: *3, preamble: [], session: {Sql: 20}, stage: Delivered, reply: *19, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *78
          - *61
          - {slot: Worker1, statement: *20, preamble: [], session: {Sql: 20}, stage: Delivered, reply: *4, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &96 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 23}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *62
          events: [{Answered: 2}, {Answered: 3}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Answered: 17}, {Answered: 19}, {Ended: B}, {Answered: 22}, {Answered: 25}]
          trace:
          - &143 [*45, 2]
          - &157 [*79, 3]
          - *47
          - *48
          - &206 [*49, 17]
          - [*50, 19]
          - [*29, 22]
          - [*30, 25]
          reached: 0
          exchanges: *51
          endings: *33
          logs: {}
          state:
            clock: {start: 1798746308.9002542, length: 1.7606756687164307}
            changes: *34
            calls: []
            violation: null
            keys: [[[0, !bytes 'queues'], [default]]]
            persistent_keys: [[0, !bytes 'queues']]
            expired_keys: []
            ports: *35
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: &94 {order: [A, B, Worker, Worker], pauses: [], swaps_workers: false}
          fault: null
          steps:
          - *22
          - *80
          - {slot: A, statement: {Redis: {name: LPUSH, text: "lpush queue:default {\"retry\":true,\"queu\u2026", arguments: [!bytes 'queue:default', !bytes "{\"retry\":true,\"queue\":\"default\",\"args\":[\"/broken\"],\"class\":\"Bonus\",\"jid\":\"9f67dbbad11384e3efa9d138\",\"created_at\":1798746311.0164218,\"enqueued_at\":1798746311.0164962}"], keys: [[LPUSH, !bytes 'queue:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *81
          - {slot: Worker2, statement: *3, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *19, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *2, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Redis: {name: LPUSH, text: "lpush queue:default {\"retry\":true,\"queu\u2026", arguments: [!bytes 'queue:default', !bytes "{\"retry\":true,\"queue\":\"default\",\"args\":[\"/broken\"],\"class\":\"Bonus\",\"jid\":\"253115a94f5932ba02bdbae5\",\"created_at\":1798746311.1963708,\"enqueued_at\":1798746311.1964865}"], keys: [[LPUSH, !bytes 'queue:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - &125 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 6}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *82
          - {slot: Worker1, statement: *3, preamble: [], session: {Sql: 8}, stage: Delivered, reply: *8, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: *9, preamble: [], session: {Sql: 8}, stage: Delivered, reply: *4, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *11
          - *12
          - *13
          - *56
          - *14
          - *83
          - *58
          - *15
          - {slot: Worker2, statement: *20, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *4, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker2, statement: {Redis: {name: EXEC, text: "multi; incrby stat:processed 2; incrby stat:processed:2026\u2026 2; expire stat:processed:2026\u2026 157680000; incrby stat:failed 0; incrby stat:failed:2026-12\u2026 0; expire stat:failed:2026-12\u2026 157680000; unlink vm:13214:49a4ac3c7f\u2026; hset vm:13214:49a4ac3c7f\u2026 alu {\"queue\":\"default\",\u2026; EXEC", arguments: [!bytes 'stat:processed', [50], !bytes 'stat:processed:2026-12-31', [50], !bytes 'stat:processed:2026-12-31', !bytes "157680000", !bytes 'stat:failed', [48], !bytes 'stat:failed:2026-12-31', [48], !bytes 'stat:failed:2026-12-31', !bytes "157680000", !bytes 'vm:13214:49a4ac3c7f45:workers', !bytes 'vm:13214:49a4ac3c7f45:workers', !bytes 'alu', !bytes "{\"queue\":\"default\",\"payload\":\"{\\\"retry\\\":true,\\\"queue\\\":\\\"default\\\",\\\"args\\\":[\\\"/broken\\\"],\\\"class\\\":\\\"Bonus\\\",\\\"jid\\\":\\\"9f67dbbad11384e3efa9d138\\\",\\\"created_at\\\":1798746311.0164218,\\\"enqueued_at\\\":17"], keys: &110 [[INCRBY, !bytes 'stat:processed'], [INCRBY, !bytes 'stat:processed:2026-12-31'], [EXPIRE, !bytes 'stat:processed:2026-12-31'], [INCRBY, !bytes 'stat:failed'], [INCRBY, !bytes 'stat:failed:2026-12-31'], [EXPIRE, !bytes 'stat:failed:2026-12-31'], *84, [HSET, !bytes 'vm:13214:49a4ac3c7f45:workers'], *85], script_hash: null, parts: &111 [INCRBY, INCRBY, EXPIRE, INCRBY, INCRBY, EXPIRE, UNLINK, HSET]}}, preamble: [], session: {Sql: 17}, stage: Delivered, reply: {Value: "2 2 1 0 0 1 0 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: &113 {Redis: {name: EXEC, text: "multi; incrby stat:processed 3; incrby stat:processed:2026\u2026 3; expire stat:processed:2026\u2026 157680000; incrby stat:failed 0; incrby stat:failed:2026-12\u2026 0; expire stat:failed:2026-12\u2026 157680000; unlink vm:13213:278048c314\u2026; expire vm:13213:278048c314\u2026 60; EXEC", arguments: [!bytes 'stat:processed', [51], !bytes 'stat:processed:2026-12-31', [51], !bytes 'stat:processed:2026-12-31', !bytes "157680000", !bytes 'stat:failed', [48], !bytes 'stat:failed:2026-12-31', [48], !bytes 'stat:failed:2026-12-31', !bytes "157680000", !bytes 'vm:13213:278048c31470:workers', !bytes 'vm:13213:278048c31470:workers', [54, 48]], keys: *86, script_hash: null, parts: *7}}, preamble: [], session: {Sql: 18}, stage: Delivered, reply: {Value: "5 5 1 0 0 1 0 0"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *87
          - *88
          - *60
          - {slot: Worker2, statement: {Redis: {name: EXEC, text: "multi; sadd processes vm:13214:49a4ac3c7f\u2026; exists vm:13214:49a4ac3c7f\u2026; hmset vm:13214:49a4ac3c7f\u2026 info {\"hostname\":\"vm\",\"s\u2026 busy 1 beat 1798746311.928898; expire vm:13214:49a4ac3c7f\u2026 60; rpop vm:13214:49a4ac3c7f\u2026; EXEC", arguments: [!bytes 'processes', !bytes 'vm:13214:49a4ac3c7f45', !bytes 'vm:13214:49a4ac3c7f45', !bytes 'vm:13214:49a4ac3c7f45', !bytes 'info', !bytes "{\"hostname\":\"vm\",\"started_at\":1798746274.634703,\"pid\":13214,\"tag\":\"\",\"concurrency\":10,\"queues\":[\"default\"],\"labels\":[],\"identity\":\"vm:13214:49a4ac3c7f45\"}", !bytes 'busy', [49], !bytes 'beat', !bytes "1798746311.928898", !bytes 'rtt_us', !bytes 'vm:13214:49a4ac3c7f45', [54, 48], !bytes 'vm:13214:49a4ac3c7f45-signals'], keys: *89, script_hash: null, parts: *17}}, preamble: [], session: {Sql: 17}, stage: Delivered, reply: {Value: "0 1 OK 1 nil"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - &114 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 22}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *21
          - *62
          - &162 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 25}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker2, statement: *1, preamble: [], session: {Sql: 26}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: {Redis: {name: EXEC, text: "multi; sadd processes vm:13213:278048c314\u2026; exists vm:13213:278048c314\u2026; hmset vm:13213:278048c314\u2026 info {\"hostname\":\"vm\",\"s\u2026 busy 0 beat 1798746312.480714; expire vm:13213:278048c314\u2026 60; rpop vm:13213:278048c314\u2026; EXEC", arguments: [!bytes 'processes', !bytes 'vm:13213:278048c31470', !bytes 'vm:13213:278048c31470', !bytes 'vm:13213:278048c31470', !bytes 'info', !bytes "{\"hostname\":\"vm\",\"started_at\":1798746274.4067976,\"pid\":13213,\"tag\":\"\",\"concurrency\":10,\"queues\":[\"default\"],\"labels\":[],\"identity\":\"vm:13213:278048c31470\"}", !bytes 'busy', [48], !bytes 'beat', !bytes "1798746312.480714", !bytes 'rtt_us', !bytes 'vm:13213:278048c31470', [54, 48], !bytes 'vm:13213:278048c31470-signals'], keys: *90, script_hash: null, parts: *17}}, preamble: [], session: {Sql: 18}, stage: Delivered, reply: {Value: "0 1 OK 1 nil"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 9}, {Answered: 10}, {Answered: 4}, {Answered: 19}, {Answered: 20}, {Answered: 25}, {Answered: 21}, {Answered: 31}]
          trace:
          - *91
          - *46
          - [&98 {id: *23, position: 1, pauses_before: 0, is_uncontended: false}, 5]
          - [&99 {id: *24, position: 1, pauses_before: 0, is_uncontended: false}, 6]
          - &164 [*92, 9]
          - &165 [*93, 10]
          - [&102 {id: *70, position: 3, pauses_before: 0, is_uncontended: false}, 4]
          - &103 [&107 {id: *71, position: 3, pauses_before: 0, is_uncontended: false}, 19]
          - [&120 {id: &159 {actor: Worker, label: 1560698998, occurrence: 0}, position: 3, pauses_before: 0, is_uncontended: false}, 20]
          reached: 0
          exchanges: *51
          endings: *33
          logs: {}
          state:
            clock: {start: 1798746310.9148114, length: 1.7797505855560303}
            changes: *34
            calls: []
            violation: null
            keys: [[[0, !bytes 'queues'], [default]], [[0, !bytes 'vm:13214:49a4ac3c7f45:workers'], {alu: "{\"queue\":\"default\",\"payload\":\"{\\\"retry\\\":true,\\\"queue\\\":\\\"default\\\",\\\"args\\\":[\\\"/broken\\\"],\\\"class\\\":\\\"Bonus\\\",\\\"jid\\\":\\\"9f67dbbad11384e3efa9d138\\\",\\\"created_at\\\":1798746311.0164218,\\\"enqueued_at\\\":1798746311.0164962}\",\"run_at\":1798746311}"}]]
            persistent_keys: [[0, !bytes 'queues']]
            expired_keys: []
            ports: *35
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *94
          fault: null
          steps:
          - *95
          - {slot: A, statement: {Redis: {name: LPUSH, text: "lpush queue:default {\"retry\":true,\"queu\u2026", arguments: [!bytes 'queue:default', !bytes "{\"retry\":true,\"queue\":\"default\",\"args\":[\"/broken\"],\"class\":\"Bonus\",\"jid\":\"8f43331719919481578a85e9\",\"created_at\":1798746313.1012316,\"enqueued_at\":1798746313.1013234}"], keys: [[LPUSH, !bytes 'queue:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *2, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
          - *81
          - {slot: B, statement: {Redis: {name: LPUSH, text: "lpush queue:default {\"retry\":true,\"queu\u2026", arguments: [!bytes 'queue:default', !bytes "{\"retry\":true,\"queue\":\"default\",\"args\":[\"/broken\"],\"class\":\"Bonus\",\"jid\":\"31f3668188105592f3851ef5\",\"created_at\":1798746313.2326188,\"enqueued_at\":1798746313.2327104}"], keys: [[LPUSH, !bytes 'queue:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - &150 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 4}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *38
          - *40
          - *82
          - *39
          - *10
          - *77
          - *12
          - &209 {slot: Worker2, statement: *3, preamble: [], session: {Sql: 11}, stage: Delivered, reply: *19, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *56
          - *14
          - *83
          - *58
          - *15
          - &210 {slot: Worker2, statement: *20, preamble: [], session: {Sql: 11}, stage: Delivered, reply: *4, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *16
          - *44
          - *18
          - *59
          - *78
          - *61
          - *96
          - &142 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 24}, stage: Held, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 4}, {Ended: B}, {Answered: 6}, {Answered: 9}, {Answered: 13}, {Answered: 19}]
          trace:
          - *97
          - &128 [*79, 1]
          - [*98, 2]
          - [*99, 4]
          - *100
          - *101
          - [*102, 13]
          - *103
          reached: 0
          exchanges: *51
          endings: *33
          logs: {}
          state:
            clock: {start: 1798746312.9493208, length: 1.548905611038208}
            changes: *34
            calls: []
            violation: null
            keys: [[[0, !bytes 'queues'], [default]]]
            persistent_keys: [[0, !bytes 'queues']]
            expired_keys: []
            ports: *35
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: &108 {order: [B, A, Worker, Worker], pauses: [], swaps_workers: false}
          fault: null
          steps:
          - &139 {slot: B, statement: *2, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Redis: {name: LPUSH, text: "lpush queue:default {\"retry\":true,\"queu\u2026", arguments: [!bytes 'queue:default', !bytes "{\"retry\":true,\"queue\":\"default\",\"args\":[\"/broken\"],\"class\":\"Bonus\",\"jid\":\"ddda391cb43f80889e335999\",\"created_at\":1798746314.7227817,\"enqueued_at\":1798746314.722848}"], keys: [[LPUSH, !bytes 'queue:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - &123 {slot: Worker1, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *8, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Redis: {name: LPUSH, text: "lpush queue:default {\"retry\":true,\"queu\u2026", arguments: [!bytes 'queue:default', !bytes "{\"retry\":true,\"queue\":\"default\",\"args\":[\"/broken\"],\"class\":\"Bonus\",\"jid\":\"5568dba8807de4bf525ff002\",\"created_at\":1798746314.9117503,\"enqueued_at\":1798746314.9118173}"], keys: [[LPUSH, !bytes 'queue:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - &124 {slot: Worker1, statement: *9, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *37
          - {slot: Worker2, statement: *3, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *19, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *40
          - *41
          - {slot: Worker2, statement: *20, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *4, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *10
          - *77
          - *104
          - *55
          - *42
          - *57
          - *83
          - *105
          - *15
          - &148 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 17}, stage: Held, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - &131 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 18}, stage: Held, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 2}, {Answered: 5}, {Answered: 7}, {Answered: 10}]
          trace:
          - &140 [*106, 0]
          - &227 [*65, 1]
          - [&117 {id: *27, position: 1, pauses_before: 0, is_uncontended: false}, 3]
          - [&118 {id: *28, position: 1, pauses_before: 0, is_uncontended: false}, 4]
          - [*92, 2]
          - [*93, 5]
          - [*102, 7]
          - [*107, 10]
          reached: 0
          exchanges: *75
          endings: *33
          logs: {}
          state:
            clock: {start: 1798746314.6599576, length: 1.4502615928649902}
            changes: *34
            calls: []
            violation: null
            keys: [[[0, !bytes 'queues'], [default]]]
            persistent_keys: [[0, !bytes 'queues']]
            expired_keys: []
            ports: *35
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *108
          fault: null
          steps:
          - &201 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 1}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *109
          - &177 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *2, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Redis: {name: LPUSH, text: "lpush queue:default {\"retry\":true,\"queu\u2026", arguments: [!bytes 'queue:default', !bytes "{\"retry\":true,\"queue\":\"default\",\"args\":[\"/broken\"],\"class\":\"Bonus\",\"jid\":\"06951c06dda2318d1763e66b\",\"created_at\":1798746316.442955,\"enqueued_at\":1798746316.4430344}"], keys: [[LPUSH, !bytes 'queue:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: Worker2, statement: {Redis: {name: EVALSHA, text: "evalsha f4a8a5467f9f4697a26\u2026 1 retry 1798746316.4677918", arguments: [!bytes 'f4a8a5467f9f4697a26fdfb839476b9ee52e897c', [49], !bytes 'retry', !bytes "1798746316.4677918"], keys: [[EVALSHA, !bytes 'retry']], script_hash: f4a8a5467f9f4697a26fdfb839476b9ee52e897c, parts: ["f4a8a5467f9f4697a26\u2026"]}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &172 {slot: Worker1, statement: *3, preamble: [], session: {Sql: 6}, stage: Delivered, reply: *8, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: *2, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Redis: {name: LPUSH, text: "lpush queue:default {\"retry\":true,\"queu\u2026", arguments: [!bytes 'queue:default', !bytes "{\"retry\":true,\"queue\":\"default\",\"args\":[\"/broken\"],\"class\":\"Bonus\",\"jid\":\"663e9d814f0aae67fa238d6f\",\"created_at\":1798746316.710724,\"enqueued_at\":1798746316.7107844}"], keys: [[LPUSH, !bytes 'queue:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - &173 {slot: Worker1, statement: *9, preamble: [], session: {Sql: 6}, stage: Delivered, reply: *4, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *10
          - &134 {slot: Worker2, statement: *3, preamble: [], session: {Sql: 9}, stage: Delivered, reply: *19, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker2, statement: {Redis: {name: EXEC, text: "multi; incrby stat:processed 3; incrby stat:processed:2026\u2026 3; expire stat:processed:2026\u2026 157680000; incrby stat:failed 0; incrby stat:failed:2026-12\u2026 0; expire stat:failed:2026-12\u2026 157680000; unlink vm:13214:49a4ac3c7f\u2026; hset vm:13214:49a4ac3c7f\u2026 ami {\"queue\":\"default\",\u2026; EXEC", arguments: [!bytes 'stat:processed', [51], !bytes 'stat:processed:2026-12-31', [51], !bytes 'stat:processed:2026-12-31', !bytes "157680000", !bytes 'stat:failed', [48], !bytes 'stat:failed:2026-12-31', [48], !bytes 'stat:failed:2026-12-31', !bytes "157680000", !bytes 'vm:13214:49a4ac3c7f45:workers', !bytes 'vm:13214:49a4ac3c7f45:workers', !bytes 'ami', !bytes "{\"queue\":\"default\",\"payload\":\"{\\\"retry\\\":true,\\\"queue\\\":\\\"default\\\",\\\"args\\\":[\\\"/broken\\\"],\\\"class\\\":\\\"Bonus\\\",\\\"jid\\\":\\\"663e9d814f0aae67fa238d6f\\\",\\\"created_at\\\":1798746316.710724,\\\"enqueued_at\\\":179"], keys: *110, script_hash: null, parts: *111}}, preamble: [], session: {Sql: 10}, stage: Delivered, reply: {Value: "3 3 1 0 0 1 0 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker2, statement: {Redis: {name: EVALSHA, text: "evalsha f4a8a5467f9f4697a26\u2026 1 schedule 1798746317.3223052", arguments: [!bytes 'f4a8a5467f9f4697a26fdfb839476b9ee52e897c', [49], !bytes 'schedule', !bytes "1798746317.3223052"], keys: [[EVALSHA, !bytes 'schedule']], script_hash: f4a8a5467f9f4697a26fdfb839476b9ee52e897c, parts: ["f4a8a5467f9f4697a26\u2026"]}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &135 {slot: Worker2, statement: *20, preamble: [], session: {Sql: 9}, stage: Delivered, reply: *4, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *55
          - {slot: Worker2, statement: *63, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker2, statement: {Redis: {name: EXEC, text: "multi; sadd processes vm:13214:49a4ac3c7f\u2026; exists vm:13214:49a4ac3c7f\u2026; hmset vm:13214:49a4ac3c7f\u2026 info {\"hostname\":\"vm\",\"s\u2026 busy 1 beat 1798746317.3643208; expire vm:13214:49a4ac3c7f\u2026 60; rpop vm:13214:49a4ac3c7f\u2026; EXEC", arguments: [!bytes 'processes', !bytes 'vm:13214:49a4ac3c7f45', !bytes 'vm:13214:49a4ac3c7f45', !bytes 'vm:13214:49a4ac3c7f45', !bytes 'info', !bytes "{\"hostname\":\"vm\",\"started_at\":1798746274.634703,\"pid\":13214,\"tag\":\"\",\"concurrency\":10,\"queues\":[\"default\"],\"labels\":[],\"identity\":\"vm:13214:49a4ac3c7f45\"}", !bytes 'busy', [49], !bytes 'beat', !bytes "1798746317.3643208", !bytes 'rtt_us', !bytes 'vm:13214:49a4ac3c7f45', [54, 48], !bytes 'vm:13214:49a4ac3c7f45-signals'], keys: *89, script_hash: null, parts: *17}}, preamble: [], session: {Sql: 10}, stage: Delivered, reply: {Value: "0 1 OK 1 nil"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *42
          - *57
          - *83
          - *58
          - *112
          - *16
          - *44
          - {slot: Worker1, statement: *113, preamble: [], session: {Sql: 19}, stage: Delivered, reply: {Value: "6 6 1 0 0 1 0 0"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *59
          - {slot: Worker1, statement: {Redis: {name: EVALSHA, text: "evalsha f4a8a5467f9f4697a26\u2026 1 retry 1798746317.654007", arguments: [!bytes 'f4a8a5467f9f4697a26fdfb839476b9ee52e897c', [49], !bytes 'retry', !bytes "1798746317.654007"], keys: [[EVALSHA, !bytes 'retry']], script_hash: f4a8a5467f9f4697a26fdfb839476b9ee52e897c, parts: ["f4a8a5467f9f4697a26\u2026"]}}, preamble: [], session: {Sql: 21}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *114
          - *21
          - {slot: Worker1, statement: {Redis: {name: EVALSHA, text: "evalsha f4a8a5467f9f4697a26\u2026 1 schedule 1798746317.939636", arguments: [!bytes 'f4a8a5467f9f4697a26fdfb839476b9ee52e897c', [49], !bytes 'schedule', !bytes "1798746317.939636"], keys: [[EVALSHA, !bytes 'schedule']], script_hash: f4a8a5467f9f4697a26fdfb839476b9ee52e897c, parts: ["f4a8a5467f9f4697a26\u2026"]}}, preamble: [], session: {Sql: 21}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &215 {slot: Worker1, statement: *63, preamble: [], session: {Sql: 21}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *62
          - {slot: Worker1, statement: {Redis: {name: EXEC, text: "multi; sadd processes vm:13213:278048c314\u2026; exists vm:13213:278048c314\u2026; hmset vm:13213:278048c314\u2026 info {\"hostname\":\"vm\",\"s\u2026 busy 0 beat 1798746317.9400961; expire vm:13213:278048c314\u2026 60; rpop vm:13213:278048c314\u2026; EXEC", arguments: [!bytes 'processes', !bytes 'vm:13213:278048c31470', !bytes 'vm:13213:278048c31470', !bytes 'vm:13213:278048c31470', !bytes 'info', !bytes "{\"hostname\":\"vm\",\"started_at\":1798746274.4067976,\"pid\":13213,\"tag\":\"\",\"concurrency\":10,\"queues\":[\"default\"],\"labels\":[],\"identity\":\"vm:13213:278048c31470\"}", !bytes 'busy', [48], !bytes 'beat', !bytes "1798746317.9400961", !bytes 'rtt_us', !bytes 'vm:13213:278048c31470', [54, 48], !bytes 'vm:13213:278048c31470-signals'], keys: *90, script_hash: null, parts: *17}}, preamble: [], session: {Sql: 19}, stage: Delivered, reply: {Value: "0 1 OK 1 nil"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *115
          - &197 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 26}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 27}, stage: Held, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 3}, stage: Held, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *76
          events: [{Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 7}, {Answered: 8}, {Ended: A}, {Answered: 6}, {Answered: 9}, {Answered: 5}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 16}, {Answered: 17}, {Answered: 27}, {Answered: 25}, {Answered: 30}, {Answered: 31}, {Answered: 33}, {Answered: 1}, {Answered: 2}]
          trace:
          - &163 [*106, 3]
          - *116
          - [*117, 7]
          - [*118, 8]
          - *100
          - *101
          - [{id: *119, position: 3, pauses_before: 0, is_uncontended: false}, 5]
          - &138 [*102, 11]
          - [*120, 12]
          - [{id: *121, position: 3, pauses_before: 0, is_uncontended: false}, 13]
          - [*107, 14]
          - [{id: *122, position: 3, pauses_before: 0, is_uncontended: false}, 16]
          - [{id: &220 {actor: Worker, label: 645678074, occurrence: 1}, position: 2, pauses_before: 0, is_uncontended: false}, 27]
          - [{id: &221 {actor: Worker, label: 1980738853, occurrence: 1}, position: 2, pauses_before: 0, is_uncontended: false}, 30]
          - [{id: &222 {actor: Worker, label: 1835771132, occurrence: 1}, position: 2, pauses_before: 0, is_uncontended: false}, 31]
          reached: 0
          exchanges: *75
          endings: *33
          logs: {}
          state:
            clock: {start: 1798746316.3515935, length: 2.100813150405884}
            changes: *34
            calls: []
            violation: null
            keys: [[[0, !bytes 'queues'], [default]], [[0, !bytes 'vm:13214:49a4ac3c7f45:workers'], {ami: "{\"queue\":\"default\",\"payload\":\"{\\\"retry\\\":true,\\\"queue\\\":\\\"default\\\",\\\"args\\\":[\\\"/broken\\\"],\\\"class\\\":\\\"Bonus\\\",\\\"jid\\\":\\\"663e9d814f0aae67fa238d6f\\\",\\\"created_at\\\":1798746316.710724,\\\"enqueued_at\\\":1798746316.7107844}\",\"run_at\":1798746316}"}]]
            persistent_keys: [[0, !bytes 'queues']]
            expired_keys: []
            ports: *35
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *36
          fault: null
          steps:
          - *95
          - {slot: A, statement: {Redis: {name: LPUSH, text: "lpush queue:default {\"retry\":true,\"queu\u2026", arguments: [!bytes 'queue:default', !bytes "{\"retry\":true,\"queue\":\"default\",\"args\":[\"/broken\"],\"class\":\"Bonus\",\"jid\":\"ce457c7133b5c582cbd0259f\",\"created_at\":1798746318.7339025,\"enqueued_at\":1798746318.7339633}"], keys: [[LPUSH, !bytes 'queue:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *123
          - *124
          - *81
          - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "queue:default {\"retry\":true,\"queu\u2026"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *54
          - *125
          - *82
          - *126
          - *77
          - *104
          - *13
          - *42
          - {slot: B, statement: *2, preamble: [], session: {Sql: 13}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Redis: {name: LPUSH, text: "lpush queue:default {\"retry\":true,\"queu\u2026", arguments: [!bytes 'queue:default', !bytes "{\"retry\":true,\"queue\":\"default\",\"args\":[\"/broken\"],\"class\":\"Bonus\",\"jid\":\"38ba33796921e7953f0d81cd\",\"created_at\":1798746319.680814,\"enqueued_at\":1798746319.6808877}"], keys: [[LPUSH, !bytes 'queue:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 13}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *43
          - *105
          - {slot: Worker1, statement: *3, preamble: [], session: {Sql: 16}, stage: Delivered, reply: *19, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: *20, preamble: [], session: {Sql: 16}, stage: Delivered, reply: *4, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *37
          - *127
          - *44
          - *87
          - *88
          - &155 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 21}, stage: Held, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - &156 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 22}, stage: Held, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 2}, {Answered: 3}, {Answered: 14}, {Answered: 15}, {Answered: 5}, {Ended: B}, {Answered: 18}, {Answered: 19}]
          trace:
          - *97
          - *128
          - [*25, 2]
          - [*26, 3]
          - [*49, 14]
          - [*50, 15]
          - [*129, 18]
          - [*130, 19]
          reached: 0
          exchanges: *51
          endings: *33
          logs: {}
          state:
            clock: {start: 1798746318.6891186, length: 1.759291172027588}
            changes: *34
            calls: []
            violation: null
            keys: [[[0, !bytes 'queues'], [default]]]
            persistent_keys: [[0, !bytes 'queues']]
            expired_keys: []
            ports: *35
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *94
          fault: null
          steps:
          - *95
          - {slot: A, statement: {Redis: {name: LPUSH, text: "lpush queue:default {\"retry\":true,\"queu\u2026", arguments: [!bytes 'queue:default', !bytes "{\"retry\":true,\"queue\":\"default\",\"args\":[\"/broken\"],\"class\":\"Bonus\",\"jid\":\"c22d43a4241cfcb5bc7feea9\",\"created_at\":1798746320.7570205,\"enqueued_at\":1798746320.7570791}"], keys: [[LPUSH, !bytes 'queue:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: Worker2, statement: *3, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *19, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &149 {slot: B, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
          - *37
          - {slot: B, statement: {Redis: {name: LPUSH, text: "lpush queue:default {\"retry\":true,\"queu\u2026", arguments: [!bytes 'queue:default', !bytes "{\"retry\":true,\"queue\":\"default\",\"args\":[\"/broken\"],\"class\":\"Bonus\",\"jid\":\"82370a6c83274d0f16f46c44\",\"created_at\":1798746320.940922,\"enqueued_at\":1798746320.9410186}"], keys: [[LPUSH, !bytes 'queue:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *38
          - *39
          - *40
          - {slot: Worker2, statement: *20, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *4, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *41
          - *126
          - *77
          - *12
          - *55
          - *42
          - *57
          - *83
          - *58
          - *112
          - *127
          - *131
          events: [{Answered: 0}, {Answered: 1}, {Ended: A}, {Answered: 3}, {Answered: 5}, {Ended: B}, {Answered: 6}, {Answered: 7}, {Answered: 2}, {Answered: 9}]
          trace:
          - *97
          - *128
          - [*98, 3]
          - [*99, 5]
          - *100
          - [*93, 7]
          - [*102, 2]
          - [*107, 9]
          reached: 0
          exchanges: *51
          endings: *33
          logs: {}
          state:
            clock: {start: 1798746320.6338403, length: 1.5781619548797607}
            changes: *34
            calls: []
            violation: null
            keys: [[[0, !bytes 'queues'], [default]]]
            persistent_keys: [[0, !bytes 'queues']]
            expired_keys: []
            ports: *35
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *108
          fault: null
          steps:
          - *22
          - *132
          - *53
          - {slot: B, statement: {Redis: {name: LPUSH, text: "lpush queue:default {\"retry\":true,\"queu\u2026", arguments: [!bytes 'queue:default', !bytes "{\"retry\":true,\"queue\":\"default\",\"args\":[\"/broken\"],\"class\":\"Bonus\",\"jid\":\"ed3e8cb3c8f35d431e8a2104\",\"created_at\":1798746322.4526508,\"enqueued_at\":1798746322.4527338}"], keys: [[LPUSH, !bytes 'queue:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *37
          - *38
          - {slot: A, statement: *2, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Redis: {name: LPUSH, text: "lpush queue:default {\"retry\":true,\"queu\u2026", arguments: [!bytes 'queue:default', !bytes "{\"retry\":true,\"queue\":\"default\",\"args\":[\"/broken\"],\"class\":\"Bonus\",\"jid\":\"a0b77f61800c77c39f4dddf9\",\"created_at\":1798746322.7012484,\"enqueued_at\":1798746322.7013135}"], keys: [[LPUSH, !bytes 'queue:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: Worker2, statement: &192 {Redis: {name: EXEC, text: "multi; incrby stat:processed 2; incrby stat:processed:2026\u2026 2; expire stat:processed:2026\u2026 157680000; incrby stat:failed 0; incrby stat:failed:2026-12\u2026 0; expire stat:failed:2026-12\u2026 157680000; unlink vm:13214:49a4ac3c7f\u2026; expire vm:13214:49a4ac3c7f\u2026 60; EXEC", arguments: [!bytes 'stat:processed', [50], !bytes 'stat:processed:2026-12-31', [50], !bytes 'stat:processed:2026-12-31', !bytes "157680000", !bytes 'stat:failed', [48], !bytes 'stat:failed:2026-12-31', [48], !bytes 'stat:failed:2026-12-31', !bytes "157680000", !bytes 'vm:13214:49a4ac3c7f45:workers', !bytes 'vm:13214:49a4ac3c7f45:workers', [54, 48]], keys: *133, script_hash: null, parts: *7}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "6 6 1 0 0 1 0 0"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *39
          - *10
          - *134
          - *104
          - {slot: Worker1, statement: {Redis: {name: EXEC, text: "multi; incrby stat:processed 4; incrby stat:processed:2026\u2026 4; expire stat:processed:2026\u2026 157680000; incrby stat:failed 0; incrby stat:failed:2026-12\u2026 0; expire stat:failed:2026-12\u2026 157680000; unlink vm:13213:278048c314\u2026; expire vm:13213:278048c314\u2026 60; EXEC", arguments: [!bytes 'stat:processed', [52], !bytes 'stat:processed:2026-12-31', [52], !bytes 'stat:processed:2026-12-31', !bytes "157680000", !bytes 'stat:failed', [48], !bytes 'stat:failed:2026-12-31', [48], !bytes 'stat:failed:2026-12-31', !bytes "157680000", !bytes 'vm:13213:278048c31470:workers', !bytes 'vm:13213:278048c31470:workers', [54, 48]], keys: *86, script_hash: null, parts: *7}}, preamble: [], session: {Sql: 11}, stage: Delivered, reply: {Value: "4 4 1 0 0 1 0 0"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *56
          - {slot: Worker1, statement: {Redis: {name: EXEC, text: "multi; sadd processes vm:13213:278048c314\u2026; exists vm:13213:278048c314\u2026; hmset vm:13213:278048c314\u2026 info {\"hostname\":\"vm\",\"s\u2026 busy 0 beat 1798746323.172386; expire vm:13213:278048c314\u2026 60; rpop vm:13213:278048c314\u2026; EXEC", arguments: [!bytes 'processes', !bytes 'vm:13213:278048c31470', !bytes 'vm:13213:278048c31470', !bytes 'vm:13213:278048c31470', !bytes 'info', !bytes "{\"hostname\":\"vm\",\"started_at\":1798746274.4067976,\"pid\":13213,\"tag\":\"\",\"concurrency\":10,\"queues\":[\"default\"],\"labels\":[],\"identity\":\"vm:13213:278048c31470\"}", !bytes 'busy', [48], !bytes 'beat', !bytes "1798746323.172386", !bytes 'rtt_us', !bytes 'vm:13213:278048c31470', [54, 48], !bytes 'vm:13213:278048c31470-signals'], keys: *90, script_hash: null, parts: *17}}, preamble: [], session: {Sql: 11}, stage: Delivered, reply: {Value: "0 1 OK 1 nil"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *135
          - *57
          - *43
          - *58
          - *15
          - *16
          - *136
          - {slot: Worker2, statement: {Redis: {name: EXEC, text: "multi; sadd processes vm:13214:49a4ac3c7f\u2026; exists vm:13214:49a4ac3c7f\u2026; hmset vm:13214:49a4ac3c7f\u2026 info {\"hostname\":\"vm\",\"s\u2026 busy 0 beat 1798746323.6762695; expire vm:13214:49a4ac3c7f\u2026 60; rpop vm:13214:49a4ac3c7f\u2026; EXEC", arguments: [!bytes 'processes', !bytes 'vm:13214:49a4ac3c7f45', !bytes 'vm:13214:49a4ac3c7f45', !bytes 'vm:13214:49a4ac3c7f45', !bytes 'info', !bytes "{\"hostname\":\"vm\",\"started_at\":1798746274.634703,\"pid\":13214,\"tag\":\"\",\"concurrency\":10,\"queues\":[\"default\"],\"labels\":[],\"identity\":\"vm:13214:49a4ac3c7f45\"}", !bytes 'busy', [48], !bytes 'beat', !bytes "1798746323.6762695", !bytes 'rtt_us', !bytes 'vm:13214:49a4ac3c7f45', [54, 48], !bytes 'vm:13214:49a4ac3c7f45-signals'], keys: *89, script_hash: null, parts: *17}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "0 1 OK 1 nil"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *87
          - *59
          - {slot: Worker2, statement: *1, preamble: [], session: {Sql: 21}, stage: Held, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *114
          - {slot: Worker2, statement: *1, preamble: [], session: {Sql: 23}, stage: Held, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 2}, {Answered: 3}, {Ended: B}, {Answered: 6}, {Answered: 7}, {Ended: A}, {Answered: 5}, {Answered: 9}, {Answered: 13}, {Answered: 15}, {Answered: 11}, {Answered: 16}, {Answered: 8}, {Answered: 23}]
          trace:
          - *64
          - *137
          - [*117, 6]
          - [*118, 7]
          - &158 [*92, 5]
          - *101
          - *138
          - [*107, 16]
          reached: 0
          exchanges: *75
          endings: *33
          logs: {}
          state:
            clock: {start: 1798746322.3301587, length: 1.7536203861236572}
            changes: *34
            calls: []
            violation: null
            keys: [[[0, !bytes 'queues'], [default]]]
            persistent_keys: [[0, !bytes 'queues']]
            expired_keys: []
            ports: *35
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *52
          fault: null
          steps:
          - *139
          - *76
          - {slot: B, statement: {Redis: {name: LPUSH, text: "lpush queue:default {\"retry\":true,\"queu\u2026", arguments: [!bytes 'queue:default', !bytes "{\"retry\":true,\"queue\":\"default\",\"args\":[\"/broken\"],\"class\":\"Bonus\",\"jid\":\"27dcdd96c29996d5d4b492bb\",\"created_at\":1798746324.2232287,\"enqueued_at\":1798746324.223289}"], keys: [[LPUSH, !bytes 'queue:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: Worker2, statement: {Redis: {name: EVALSHA, text: "evalsha f4a8a5467f9f4697a26\u2026 1 retry 1798746324.3075197", arguments: [!bytes 'f4a8a5467f9f4697a26fdfb839476b9ee52e897c', [49], !bytes 'retry', !bytes "1798746324.3075197"], keys: [[EVALSHA, !bytes 'retry']], script_hash: f4a8a5467f9f4697a26fdfb839476b9ee52e897c, parts: ["f4a8a5467f9f4697a26\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: *3, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *8, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: *9, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *4, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *54
          - *40
          - *82
          - {slot: Worker2, statement: {Redis: {name: EVALSHA, text: "evalsha f4a8a5467f9f4697a26\u2026 1 schedule 1798746324.7772539", arguments: [!bytes 'f4a8a5467f9f4697a26fdfb839476b9ee52e897c', [49], !bytes 'schedule', !bytes "1798746324.7772539"], keys: [[EVALSHA, !bytes 'schedule']], script_hash: f4a8a5467f9f4697a26fdfb839476b9ee52e897c, parts: ["f4a8a5467f9f4697a26\u2026"]}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker2, statement: *63, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *10
          - *11
          - *104
          - {slot: A, statement: *2, preamble: [], session: {Sql: 11}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Redis: {name: LPUSH, text: "lpush queue:default {\"retry\":true,\"queu\u2026", arguments: [!bytes 'queue:default', !bytes "{\"retry\":true,\"queue\":\"default\",\"args\":[\"/broken\"],\"class\":\"Bonus\",\"jid\":\"a882d2043d46117e436dc73c\",\"created_at\":1798746325.3086288,\"enqueued_at\":1798746325.3086886}"], keys: [[LPUSH, !bytes 'queue:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 11}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: Worker2, statement: *3, preamble: [], session: {Sql: 12}, stage: Delivered, reply: *19, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *57
          - {slot: Worker2, statement: *20, preamble: [], session: {Sql: 12}, stage: Delivered, reply: *4, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *43
          - *58
          - *15
          - *16
          - *44
          - *18
          - *88
          - *60
          - *61
          - *96
          events: [{Answered: 0}, {Answered: 2}, {Ended: B}, {Answered: 4}, {Answered: 5}, {Answered: 3}, {Answered: 9}, {Answered: 10}, {Answered: 14}, {Answered: 15}, {Ended: A}, {Answered: 16}, {Answered: 18}]
          trace:
          - *140
          - [*65, 2]
          - [*25, 4]
          - [*26, 5]
          - [*72, 3]
          - [*73, 9]
          - [*74, 10]
          - [*68, 14]
          - [*69, 15]
          - [*29, 16]
          - [*30, 18]
          reached: 0
          exchanges: *75
          endings: *33
          logs: {}
          state:
            clock: {start: 1798746324.1435382, length: 2.1065917015075684}
            changes: *34
            calls: []
            violation: null
            keys: [[[0, !bytes 'queues'], [default]]]
            persistent_keys: [[0, !bytes 'queues']]
            expired_keys: []
            ports: *35
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *36
          fault: null
          steps:
          - *22
          - *132
          - *141
          - *37
          - {slot: Worker1, statement: {Redis: {name: EVALSHA, text: "evalsha f4a8a5467f9f4697a26\u2026 1 retry 1798746326.570388", arguments: [!bytes 'f4a8a5467f9f4697a26fdfb839476b9ee52e897c', [49], !bytes 'retry', !bytes "1798746326.570388"], keys: [[EVALSHA, !bytes 'retry']], script_hash: f4a8a5467f9f4697a26fdfb839476b9ee52e897c, parts: ["f4a8a5467f9f4697a26\u2026"]}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *40
          - {slot: A, statement: {Redis: {name: LPUSH, text: "lpush queue:default {\"retry\":true,\"queu\u2026", arguments: [!bytes 'queue:default', !bytes "{\"retry\":true,\"queue\":\"default\",\"args\":[\"/broken\"],\"class\":\"Bonus\",\"jid\":\"2f731676124e54b5fadb442c\",\"created_at\":1798746326.5539875,\"enqueued_at\":1798746326.5540447}"], keys: [[LPUSH, !bytes 'queue:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *2, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: {Redis: {name: EVALSHA, text: "evalsha f4a8a5467f9f4697a26\u2026 1 schedule 1798746326.6724818", arguments: [!bytes 'f4a8a5467f9f4697a26fdfb839476b9ee52e897c', [49], !bytes 'schedule', !bytes "1798746326.6724818"], keys: [[EVALSHA, !bytes 'schedule']], script_hash: f4a8a5467f9f4697a26fdfb839476b9ee52e897c, parts: ["f4a8a5467f9f4697a26\u2026"]}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: *63, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &229 {slot: Worker2, statement: *3, preamble: [], session: {Sql: 8}, stage: Delivered, reply: *8, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &230 {slot: Worker2, statement: *9, preamble: [], session: {Sql: 8}, stage: Delivered, reply: *4, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *77
          - *104
          - *55
          - *56
          - *57
          - {slot: B, statement: {Redis: {name: LPUSH, text: "lpush queue:default {\"retry\":true,\"queu\u2026", arguments: [!bytes 'queue:default', !bytes "{\"retry\":true,\"queue\":\"default\",\"args\":[\"/broken\"],\"class\":\"Bonus\",\"jid\":\"dacb0815a01ca5a921cdb26b\",\"created_at\":1798746326.597437,\"enqueued_at\":1798746326.5997844}"], keys: [[LPUSH, !bytes 'queue:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *43
          - *58
          - *15
          - &160 {slot: Worker1, statement: *3, preamble: [], session: {Sql: 17}, stage: Delivered, reply: *19, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *44
          - &161 {slot: Worker1, statement: *20, preamble: [], session: {Sql: 17}, stage: Delivered, reply: *4, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *18
          - *59
          - *78
          - *114
          - *21
          - {slot: Worker1, statement: {Redis: {name: EXEC, text: "multi; incrby stat:processed 2; incrby stat:processed:2026\u2026 2; expire stat:processed:2026\u2026 157680000; incrby stat:failed 0; incrby stat:failed:2026-12\u2026 0; expire stat:failed:2026-12\u2026 157680000; unlink vm:13213:278048c314\u2026; expire vm:13213:278048c314\u2026 60; EXEC", arguments: [!bytes 'stat:processed', [50], !bytes 'stat:processed:2026-12-31', [50], !bytes 'stat:processed:2026-12-31', !bytes "157680000", !bytes 'stat:failed', [48], !bytes 'stat:failed:2026-12-31', [48], !bytes 'stat:failed:2026-12-31', !bytes "157680000", !bytes 'vm:13213:278048c31470:workers', !bytes 'vm:13213:278048c31470:workers', [54, 48]], keys: *86, script_hash: null, parts: *7}}, preamble: [], session: {Sql: 5}, stage: Held, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *142
          events: [{Answered: 2}, {Answered: 6}, {Ended: A}, {Answered: 4}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 7}, {Answered: 17}, {Ended: B}, {Answered: 21}, {Answered: 23}]
          trace:
          - *143
          - [*79, 6]
          - [&168 {id: *119, position: 1, pauses_before: 0, is_uncontended: false}, 4]
          - [&169 {id: *121, position: 1, pauses_before: 0, is_uncontended: false}, 8]
          - [&170 {id: *122, position: 1, pauses_before: 0, is_uncontended: false}, 9]
          - [*92, 10]
          - [*93, 11]
          - [*49, 7]
          - *144
          - *145
          - &208 [*130, 23]
          reached: 0
          exchanges: *51
          endings: *33
          logs: {}
          state:
            clock: {start: 1798746326.4105577, length: 1.9803838729858398}
            changes: *34
            calls: []
            violation: null
            keys: [[[0, !bytes 'queues'], [default]]]
            persistent_keys: [[0, !bytes 'queues']]
            expired_keys: []
            ports: *35
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *36
          fault: null
          steps:
          - *146
          - &176 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *141
          - &212 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Redis: {name: LPUSH, text: "lpush queue:default {\"retry\":true,\"queu\u2026", arguments: [!bytes 'queue:default', !bytes "{\"retry\":true,\"queue\":\"default\",\"args\":[\"/broken\"],\"class\":\"Bonus\",\"jid\":\"d9ef8c13f06cc7ec86c0d4d9\",\"created_at\":1798746328.6801972,\"enqueued_at\":1798746328.6802676}"], keys: [[LPUSH, !bytes 'queue:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - {slot: Worker2, statement: *147, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "3 3 1 0 0 1 0 0"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - &213 {slot: Worker2, statement: *3, preamble: [], session: {Sql: 7}, stage: Delivered, reply: *8, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &214 {slot: Worker2, statement: *9, preamble: [], session: {Sql: 7}, stage: Delivered, reply: *4, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker2, statement: *1, preamble: [], session: {Sql: 8}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker2, statement: *1, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 10}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 11}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker2, statement: {Redis: {name: EXEC, text: "multi; sadd processes vm:13214:49a4ac3c7f\u2026; exists vm:13214:49a4ac3c7f\u2026; hmset vm:13214:49a4ac3c7f\u2026 info {\"hostname\":\"vm\",\"s\u2026 busy 0 beat 1798746329.2670608; expire vm:13214:49a4ac3c7f\u2026 60; rpop vm:13214:49a4ac3c7f\u2026; EXEC", arguments: [!bytes 'processes', !bytes 'vm:13214:49a4ac3c7f45', !bytes 'vm:13214:49a4ac3c7f45', !bytes 'vm:13214:49a4ac3c7f45', !bytes 'info', !bytes "{\"hostname\":\"vm\",\"started_at\":1798746274.634703,\"pid\":13214,\"tag\":\"\",\"concurrency\":10,\"queues\":[\"default\"],\"labels\":[],\"identity\":\"vm:13214:49a4ac3c7f45\"}", !bytes 'busy', [48], !bytes 'beat', !bytes "1798746329.2670608", !bytes 'rtt_us', !bytes 'vm:13214:49a4ac3c7f45', [54, 48], !bytes 'vm:13214:49a4ac3c7f45-signals'], keys: *89, script_hash: null, parts: *17}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "0 1 OK 1 nil"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *56
          - {slot: Worker2, statement: *1, preamble: [], session: {Sql: 13}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker2, statement: *1, preamble: [], session: {Sql: 14}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - &178 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 15}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *15
          - {slot: Worker2, statement: *1, preamble: [], session: {Sql: 17}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 18}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - &179 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 19}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *88
          - *60
          - *61
          - *132
          - *22
          - *54
          - *37
          - {slot: B, statement: *2, preamble: [], session: {Sql: 23}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Redis: {name: LPUSH, text: "lpush queue:default {\"retry\":true,\"queu\u2026", arguments: [!bytes 'queue:default', !bytes "{\"retry\":true,\"queue\":\"default\",\"args\":[\"/broken\"],\"class\":\"Bonus\",\"jid\":\"977bbcdc0843d68dfdca9674\",\"created_at\":1798746330.9785638,\"enqueued_at\":1798746330.9786975}"], keys: [[LPUSH, !bytes 'queue:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 23}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *126
          - *77
          - *104
          - {slot: Worker2, statement: *3, preamble: [], session: {Sql: 24}, stage: Delivered, reply: *19, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *55
          - {slot: Worker2, statement: *20, preamble: [], session: {Sql: 24}, stage: Delivered, reply: *4, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *115
          - *57
          - *43
          - {slot: Worker2, statement: *1, preamble: [], session: {Sql: 15}, stage: Held, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *148
          - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 18}, stage: Held, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 2}, {Answered: 5}, {Ended: A}, {Answered: 7}, {Answered: 8}, {Answered: 6}, {Answered: 13}, {Answered: 4}, {Answered: 3}, {Answered: 1}, {Answered: 0}, {Answered: 29}, {Answered: 9}, {Answered: 30}, {Answered: 11}, {Answered: 10}, {Ended: B}, {Answered: 12}, {Answered: 34}, {Answered: 36}, {Answered: 15}, {Answered: 16}, {Answered: 17}, {Answered: 19}, {Answered: 20}, {Answered: 21}]
          trace:
          - *143
          - [*79, 5]
          - [*92, 7]
          - [*93, 8]
          - [*49, 29]
          - [*50, 30]
          - [*29, 34]
          - [*30, 36]
          reached: 0
          exchanges: *51
          endings: *33
          logs: {}
          state:
            clock: {start: 1798746328.5275357, length: 3.4716522693634033}
            changes: *34
            calls: []
            violation: null
            keys: [[[0, !bytes 'queues'], [default]]]
            persistent_keys: [[0, !bytes 'queues']]
            expired_keys: []
            ports: *35
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *36
          fault: null
          steps:
          - *22
          - *80
          - *149
          - {slot: A, statement: {Redis: {name: LPUSH, text: "lpush queue:default {\"retry\":true,\"queu\u2026", arguments: [!bytes 'queue:default', !bytes "{\"retry\":true,\"queue\":\"default\",\"args\":[\"/broken\"],\"class\":\"Bonus\",\"jid\":\"5c9dba85023cb8285e48efca\",\"created_at\":1798746332.2998438,\"enqueued_at\":1798746332.299928}"], keys: [[LPUSH, !bytes 'queue:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *150
          - *151
          - *152
          - *125
          - *82
          - *10
          - *11
          - *12
          - *55
          - {slot: B, statement: {Redis: {name: LPUSH, text: "lpush queue:default {\"retry\":true,\"queu\u2026", arguments: [!bytes 'queue:default', !bytes "{\"retry\":true,\"queue\":\"default\",\"args\":[\"/broken\"],\"class\":\"Bonus\",\"jid\":\"c134c08eb55888267c0e8dc5\",\"created_at\":1798746332.3269262,\"enqueued_at\":1798746332.3270001}"], keys: [[LPUSH, !bytes 'queue:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *56
          - {slot: Worker1, statement: *3, preamble: [], session: {Sql: 13}, stage: Delivered, reply: *19, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: *20, preamble: [], session: {Sql: 13}, stage: Delivered, reply: *4, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *83
          - *58
          - {slot: Worker1, statement: {Redis: {name: EXEC, text: "multi; incrby stat:processed 0; incrby stat:processed:2026\u2026 0; expire stat:processed:2026\u2026 157680000; incrby stat:failed 0; incrby stat:failed:2026-12\u2026 0; expire stat:failed:2026-12\u2026 157680000; unlink vm:13213:278048c314\u2026; hset vm:13213:278048c314\u2026 akd {\"queue\":\"default\",\u2026; EXEC", arguments: [!bytes 'stat:processed', [48], !bytes 'stat:processed:2026-12-31', [48], !bytes 'stat:processed:2026-12-31', !bytes "157680000", !bytes 'stat:failed', [48], !bytes 'stat:failed:2026-12-31', [48], !bytes 'stat:failed:2026-12-31', !bytes "157680000", !bytes 'vm:13213:278048c31470:workers', !bytes 'vm:13213:278048c31470:workers', !bytes 'akd', !bytes "{\"queue\":\"default\",\"payload\":\"{\\\"retry\\\":true,\\\"queue\\\":\\\"default\\\",\\\"args\\\":[\\\"/broken\\\"],\\\"class\\\":\\\"Bonus\\\",\\\"jid\\\":\\\"c134c08eb55888267c0e8dc5\\\",\\\"created_at\\\":1798746332.3269262,\\\"enqueued_at\\\":17"], keys: &203 [[INCRBY, !bytes 'stat:processed'], [INCRBY, !bytes 'stat:processed:2026-12-31'], [EXPIRE, !bytes 'stat:processed:2026-12-31'], [INCRBY, !bytes 'stat:failed'], [INCRBY, !bytes 'stat:failed:2026-12-31'], [EXPIRE, !bytes 'stat:failed:2026-12-31'], *153, [HSET, !bytes 'vm:13213:278048c31470:workers'], *154], script_hash: null, parts: *111}}, preamble: [], session: {Sql: 16}, stage: Delivered, reply: {Value: "0 0 1 0 0 1 0 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: {Redis: {name: EXEC, text: "multi; sadd processes vm:13213:278048c314\u2026; exists vm:13213:278048c314\u2026; hmset vm:13213:278048c314\u2026 info {\"hostname\":\"vm\",\"s\u2026 busy 1 beat 1798746333.5079029; expire vm:13213:278048c314\u2026 60; rpop vm:13213:278048c314\u2026; EXEC", arguments: [!bytes 'processes', !bytes 'vm:13213:278048c31470', !bytes 'vm:13213:278048c31470', !bytes 'vm:13213:278048c31470', !bytes 'info', !bytes "{\"hostname\":\"vm\",\"started_at\":1798746274.4067976,\"pid\":13213,\"tag\":\"\",\"concurrency\":10,\"queues\":[\"default\"],\"labels\":[],\"identity\":\"vm:13213:278048c31470\"}", !bytes 'busy', [49], !bytes 'beat', !bytes "1798746333.5079029", !bytes 'rtt_us', !bytes 'vm:13213:278048c31470', [54, 48], !bytes 'vm:13213:278048c31470-signals'], keys: *90, script_hash: null, parts: *17}}, preamble: [], session: {Sql: 16}, stage: Delivered, reply: {Value: "0 1 OK 1 nil"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *16
          - *44
          - *87
          - *88
          - *155
          - *156
          events: [{Answered: 1}, {Answered: 3}, {Ended: A}, {Answered: 5}, {Answered: 6}, {Answered: 2}, {Answered: 13}, {Ended: B}, {Answered: 15}, {Answered: 16}, {Answered: 19}, {Answered: 20}]
          trace:
          - *91
          - *157
          - *158
          - [*93, 6]
          - [*49, 2]
          - [*50, 13]
          - [*129, 15]
          - [*130, 16]
          - [&207 {id: *159, position: 1, pauses_before: 0, is_uncontended: false}, 19]
          reached: 0
          exchanges: *51
          endings: *33
          logs: {}
          state:
            clock: {start: 1798746332.0840774, length: 2.0887503623962402}
            changes: *34
            calls: []
            violation: null
            keys: [[[0, !bytes 'queues'], [default]], [[0, !bytes 'vm:13213:278048c31470:workers'], {akd: "{\"queue\":\"default\",\"payload\":\"{\\\"retry\\\":true,\\\"queue\\\":\\\"default\\\",\\\"args\\\":[\\\"/broken\\\"],\\\"class\\\":\\\"Bonus\\\",\\\"jid\\\":\\\"c134c08eb55888267c0e8dc5\\\",\\\"created_at\\\":1798746332.3269262,\\\"enqueued_at\\\":1798746332.3270001}\",\"run_at\":1798746333}"}]]
            persistent_keys: [[0, !bytes 'queues']]
            expired_keys: []
            ports: *35
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *52
          fault: null
          steps:
          - {slot: Worker2, statement: *147, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "3 3 1 0 0 1 0 0"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *109
          - &211 {slot: A, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
          - {slot: B, statement: *2, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - &196 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 5}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Redis: {name: LPUSH, text: "lpush queue:default {\"retry\":true,\"queu\u2026", arguments: [!bytes 'queue:default', !bytes "{\"retry\":true,\"queue\":\"default\",\"args\":[\"/broken\"],\"class\":\"Bonus\",\"jid\":\"5da86117ed5c1897a7998a68\",\"created_at\":1798746334.690474,\"enqueued_at\":1798746334.6905396}"], keys: [[LPUSH, !bytes 'queue:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *40
          - *82
          - *10
          - {slot: Worker2, statement: *3, preamble: [], session: {Sql: 9}, stage: Delivered, reply: *8, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker2, statement: *9, preamble: [], session: {Sql: 9}, stage: Delivered, reply: *4, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *12
          - *13
          - *56
          - {slot: Worker2, statement: {Redis: {name: EXEC, text: "multi; sadd processes vm:13214:49a4ac3c7f\u2026; exists vm:13214:49a4ac3c7f\u2026; hmset vm:13214:49a4ac3c7f\u2026 info {\"hostname\":\"vm\",\"s\u2026 busy 0 beat 1798746335.3116038; expire vm:13214:49a4ac3c7f\u2026 60; rpop vm:13214:49a4ac3c7f\u2026; EXEC", arguments: [!bytes 'processes', !bytes 'vm:13214:49a4ac3c7f45', !bytes 'vm:13214:49a4ac3c7f45', !bytes 'vm:13214:49a4ac3c7f45', !bytes 'info', !bytes "{\"hostname\":\"vm\",\"started_at\":1798746274.634703,\"pid\":13214,\"tag\":\"\",\"concurrency\":10,\"queues\":[\"default\"],\"labels\":[],\"identity\":\"vm:13214:49a4ac3c7f45\"}", !bytes 'busy', [48], !bytes 'beat', !bytes "1798746335.3116038", !bytes 'rtt_us', !bytes 'vm:13214:49a4ac3c7f45', [54, 48], !bytes 'vm:13214:49a4ac3c7f45-signals'], keys: *89, script_hash: null, parts: *17}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "0 1 OK 1 nil"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *14
          - *83
          - *58
          - {slot: A, statement: {Redis: {name: LPUSH, text: "lpush queue:default {\"retry\":true,\"queu\u2026", arguments: [!bytes 'queue:default', !bytes "{\"retry\":true,\"queue\":\"default\",\"args\":[\"/broken\"],\"class\":\"Bonus\",\"jid\":\"13e932956834437e3f6967c4\",\"created_at\":1798746334.6868644,\"enqueued_at\":1798746334.6869287}"], keys: [[LPUSH, !bytes 'queue:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *15
          - *160
          - *44
          - *161
          - *18
          - {slot: Worker1, statement: {Redis: {name: EVALSHA, text: "evalsha f4a8a5467f9f4697a26\u2026 1 retry 1798746335.9382193", arguments: [!bytes 'f4a8a5467f9f4697a26fdfb839476b9ee52e897c', [49], !bytes 'retry', !bytes "1798746335.9382193"], keys: [[EVALSHA, !bytes 'retry']], script_hash: f4a8a5467f9f4697a26fdfb839476b9ee52e897c, parts: ["f4a8a5467f9f4697a26\u2026"]}}, preamble: [], session: {Sql: 20}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: {Redis: {name: EVALSHA, text: "evalsha f4a8a5467f9f4697a26\u2026 1 schedule 1798746335.955144", arguments: [!bytes 'f4a8a5467f9f4697a26fdfb839476b9ee52e897c', [49], !bytes 'schedule', !bytes "1798746335.955144"], keys: [[EVALSHA, !bytes 'schedule']], script_hash: f4a8a5467f9f4697a26fdfb839476b9ee52e897c, parts: ["f4a8a5467f9f4697a26\u2026"]}}, preamble: [], session: {Sql: 20}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: *63, preamble: [], session: {Sql: 20}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *78
          - *114
          - *96
          - *62
          - *162
          events: [{Answered: 3}, {Answered: 5}, {Ended: B}, {Answered: 9}, {Answered: 10}, {Answered: 0}, {Answered: 14}, {Answered: 2}, {Answered: 18}, {Ended: A}, {Answered: 20}, {Answered: 22}, {Answered: 24}, {Answered: 25}, {Answered: 26}, {Answered: 1}]
          trace:
          - *163
          - [*65, 5]
          - *164
          - *165
          - [*68, 2]
          - *166
          - [*129, 20]
          - *167
          - [*168, 24]
          - [*169, 25]
          - [*170, 26]
          reached: 0
          exchanges: *51
          endings: *33
          logs: {}
          state:
            clock: {start: 1798746334.4611256, length: 2.1733782291412354}
            changes: *34
            calls: []
            violation: null
            keys: [[[0, !bytes 'queues'], [default]]]
            persistent_keys: [[0, !bytes 'queues']]
            expired_keys: []
            ports: *35
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &175 {order: [A, Worker, Worker, B], pauses: &225 [*67], swaps_workers: false}
            fault: null
            steps:
            - *22
            - *80
            - {slot: A, statement: {Redis: {name: LPUSH, text: "lpush queue:default {\"retry\":true,\"queu\u2026", arguments: [!bytes 'queue:default', !bytes "{\"retry\":true,\"queue\":\"default\",\"args\":[\"/broken\"],\"class\":\"Bonus\",\"jid\":\"c9f20338713e0f8f8eea4802\",\"created_at\":1798746304.8316724,\"enqueued_at\":1798746304.8317316}"], keys: [[LPUSH, !bytes 'queue:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *171
            - *37
            - *54
            - *172
            - *82
            - *10
            - *173
            - *77
            - *104
            - *55
            - *42
            - *14
            - {slot: B, statement: *2, preamble: [], session: {Sql: 14}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *58
            - {slot: B, statement: {Redis: {name: LPUSH, text: "lpush queue:default {\"retry\":true,\"queu\u2026", arguments: [!bytes 'queue:default', !bytes "{\"retry\":true,\"queue\":\"default\",\"args\":[\"/broken\"],\"class\":\"Bonus\",\"jid\":\"dff1faf46edc8bb0b5c7c628\",\"created_at\":1798746305.4368124,\"enqueued_at\":1798746305.436896}"], keys: [[LPUSH, !bytes 'queue:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 14}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *15
            - *16
            - {slot: Worker2, statement: *3, preamble: [], session: {Sql: 18}, stage: Delivered, reply: *8, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: *9, preamble: [], session: {Sql: 18}, stage: Delivered, reply: *4, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *87
            - *59
            - *60
            - *61
            - *21
            - *62
            - {slot: Worker1, statement: {Redis: {name: EVALSHA, text: "evalsha f4a8a5467f9f4697a26\u2026 1 retry 1798746306.2398329", arguments: [!bytes 'f4a8a5467f9f4697a26fdfb839476b9ee52e897c', [49], !bytes 'retry', !bytes "1798746306.2398329"], keys: [[EVALSHA, !bytes 'retry']], script_hash: f4a8a5467f9f4697a26fdfb839476b9ee52e897c, parts: ["f4a8a5467f9f4697a26\u2026"]}}, preamble: [], session: {Sql: 25}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: {Redis: {name: EVALSHA, text: "evalsha f4a8a5467f9f4697a26\u2026 1 schedule 1798746306.2500088", arguments: [!bytes 'f4a8a5467f9f4697a26fdfb839476b9ee52e897c', [49], !bytes 'schedule', !bytes "1798746306.2500088"], keys: [[EVALSHA, !bytes 'schedule']], script_hash: f4a8a5467f9f4697a26fdfb839476b9ee52e897c, parts: ["f4a8a5467f9f4697a26\u2026"]}}, preamble: [], session: {Sql: 25}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *63, preamble: [], session: {Sql: 25}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &180 {slot: Worker1, statement: *113, preamble: [], session: {Sql: 25}, stage: Delivered, reply: {Value: "3 3 1 0 0 1 0 0"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: {Redis: {name: EXEC, text: "multi; sadd processes vm:13213:278048c314\u2026; exists vm:13213:278048c314\u2026; hmset vm:13213:278048c314\u2026 info {\"hostname\":\"vm\",\"s\u2026 busy 0 beat 1798746306.4662576; expire vm:13213:278048c314\u2026 60; rpop vm:13213:278048c314\u2026; EXEC", arguments: [!bytes 'processes', !bytes 'vm:13213:278048c31470', !bytes 'vm:13213:278048c31470', !bytes 'vm:13213:278048c31470', !bytes 'info', !bytes "{\"hostname\":\"vm\",\"started_at\":1798746274.4067976,\"pid\":13213,\"tag\":\"\",\"concurrency\":10,\"queues\":[\"default\"],\"labels\":[],\"identity\":\"vm:13213:278048c31470\"}", !bytes 'busy', [48], !bytes 'beat', !bytes "1798746306.4662576", !bytes 'rtt_us', !bytes 'vm:13213:278048c31470', [54, 48], !bytes 'vm:13213:278048c31470-signals'], keys: *90, script_hash: null, parts: *17}}, preamble: [], session: {Sql: 25}, stage: Held, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: *147, preamble: [], session: {Sql: 26}, stage: Delivered, reply: {Value: "6 6 1 0 0 1 0 0"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 1}, {Answered: 2}, {Ended: A}, {Answered: 6}, {Paused: 9}, {Answered: 15}, {Answered: 17}, {Ended: B}, {Answered: 20}, {Answered: 21}, {Answered: 9}, {Answered: 28}, {Answered: 29}, {Answered: 30}, {Answered: 31}, {Answered: 33}]
            trace:
            - *91
            - *46
            - [*25, 6]
            - [&198 {id: *23, position: 3, pauses_before: 1, is_uncontended: false}, 15]
            - [&199 {id: *24, position: 3, pauses_before: 1, is_uncontended: false}, 17]
            - [&223 {id: *70, position: 2, pauses_before: 1, is_uncontended: false}, 20]
            - [&216 {id: *67, position: 2, pauses_before: 1, is_uncontended: false}, 21]
            - [&228 {id: *71, position: 1, pauses_before: 1, is_uncontended: false}, 9]
            - [{id: *119, position: 1, pauses_before: 1, is_uncontended: false}, 28]
            - [{id: *121, position: 1, pauses_before: 1, is_uncontended: false}, 29]
            - [{id: *122, position: 1, pauses_before: 1, is_uncontended: false}, 30]
            reached: 1
            exchanges: *51
            endings: *33
            logs: {}
            state:
              clock: {start: 1798746304.7356305, length: 1.9491338729858398}
              changes: &200 [*174, {table: *6, row: ["1", "50"], count: 1}]
              calls: []
              violation: null
              keys: [[[0, !bytes 'queues'], [default]]]
              persistent_keys: [[0, !bytes 'queues']]
              expired_keys: []
              ports: *35
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays:
          - plan: *175
            fault: null
            steps:
            - *95
            - *176
            - {slot: A, statement: {Redis: {name: LPUSH, text: "lpush queue:default {\"retry\":true,\"queu\u2026", arguments: [!bytes 'queue:default', !bytes "{\"retry\":true,\"queue\":\"default\",\"args\":[\"/broken\"],\"class\":\"Bonus\",\"jid\":\"ef4e424cdc29f22174d814ff\",\"created_at\":1798746336.8809204,\"enqueued_at\":1798746336.880994}"], keys: [[LPUSH, !bytes 'queue:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *177
            - {slot: Worker2, statement: *3, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *8, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &181 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: *9, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *4, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &182 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - &183 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - &184 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 8}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - &185 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: *2, preamble: [], session: {Sql: 10}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - &186 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 11}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: LPUSH, text: "lpush queue:default {\"retry\":true,\"queu\u2026", arguments: [!bytes 'queue:default', !bytes "{\"retry\":true,\"queue\":\"default\",\"args\":[\"/broken\"],\"class\":\"Bonus\",\"jid\":\"42ead1ec3087491cc2de24aa\",\"created_at\":1798746337.616346,\"enqueued_at\":1798746337.6164274}"], keys: [[LPUSH, !bytes 'queue:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 10}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *3, preamble: [], session: {Sql: 12}, stage: Delivered, reply: *8, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *9, preamble: [], session: {Sql: 12}, stage: Delivered, reply: *4, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &187 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 13}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: {Redis: {name: EVALSHA, text: "evalsha f4a8a5467f9f4697a26\u2026 1 retry 1798746337.7981794", arguments: [!bytes 'f4a8a5467f9f4697a26fdfb839476b9ee52e897c', [49], !bytes 'retry', !bytes "1798746337.7981794"], keys: [[EVALSHA, !bytes 'retry']], script_hash: f4a8a5467f9f4697a26fdfb839476b9ee52e897c, parts: ["f4a8a5467f9f4697a26\u2026"]}}, preamble: [], session: {Sql: 14}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *178
            - &189 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 16}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - &188 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 17}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - &190 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 18}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - *179
            - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 20}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: {Redis: {name: EVALSHA, text: "evalsha f4a8a5467f9f4697a26\u2026 1 schedule 1798746338.2027822", arguments: [!bytes 'f4a8a5467f9f4697a26fdfb839476b9ee52e897c', [49], !bytes 'schedule', !bytes "1798746338.2027822"], keys: [[EVALSHA, !bytes 'schedule']], script_hash: f4a8a5467f9f4697a26fdfb839476b9ee52e897c, parts: ["f4a8a5467f9f4697a26\u2026"]}}, preamble: [], session: {Sql: 14}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &191 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 21}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: *63, preamble: [], session: {Sql: 14}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &193 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 22}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - &194 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 23}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - &195 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 24}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - *180
            - {slot: Worker1, statement: {Redis: {name: EXEC, text: "multi; sadd processes vm:13213:278048c314\u2026; exists vm:13213:278048c314\u2026; hmset vm:13213:278048c314\u2026 info {\"hostname\":\"vm\",\"s\u2026 busy 0 beat 1798746338.8524117; expire vm:13213:278048c314\u2026 60; rpop vm:13213:278048c314\u2026; EXEC", arguments: [!bytes 'processes', !bytes 'vm:13213:278048c31470', !bytes 'vm:13213:278048c31470', !bytes 'vm:13213:278048c31470', !bytes 'info', !bytes "{\"hostname\":\"vm\",\"started_at\":1798746274.4067976,\"pid\":13213,\"tag\":\"\",\"concurrency\":10,\"queues\":[\"default\"],\"labels\":[],\"identity\":\"vm:13213:278048c31470\"}", !bytes 'busy', [48], !bytes 'beat', !bytes "1798746338.8524117", !bytes 'rtt_us', !bytes 'vm:13213:278048c31470', [54, 48], !bytes 'vm:13213:278048c31470-signals'], keys: *90, script_hash: null, parts: *17}}, preamble: [], session: {Sql: 25}, stage: Delivered, reply: {Value: "0 1 OK 1 nil"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - *176
            - *177
            - *181
            - *182
            - *183
            - *184
            - *185
            - *186
            - *187
            - *178
            - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 26}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - *188
            - *189
            - *190
            - *179
            - *59
            - *191
            - {slot: Worker2, statement: *192, preamble: [], session: {Sql: 14}, stage: Delivered, reply: {Value: "5 5 1 0 0 1 0 0"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - *193
            - {slot: Worker2, statement: {Redis: {name: EXEC, text: "multi; sadd processes vm:13214:49a4ac3c7f\u2026; exists vm:13214:49a4ac3c7f\u2026; hmset vm:13214:49a4ac3c7f\u2026 info {\"hostname\":\"vm\",\"s\u2026 busy 0 beat 1798746340.5655463; expire vm:13214:49a4ac3c7f\u2026 60; rpop vm:13214:49a4ac3c7f\u2026; EXEC", arguments: [!bytes 'processes', !bytes 'vm:13214:49a4ac3c7f45', !bytes 'vm:13214:49a4ac3c7f45', !bytes 'vm:13214:49a4ac3c7f45', !bytes 'info', !bytes "{\"hostname\":\"vm\",\"started_at\":1798746274.634703,\"pid\":13214,\"tag\":\"\",\"concurrency\":10,\"queues\":[\"default\"],\"labels\":[],\"identity\":\"vm:13214:49a4ac3c7f45\"}", !bytes 'busy', [48], !bytes 'beat', !bytes "1798746340.5655463", !bytes 'rtt_us', !bytes 'vm:13214:49a4ac3c7f45', [54, 48], !bytes 'vm:13214:49a4ac3c7f45-signals'], keys: *89, script_hash: null, parts: *17}}, preamble: [], session: {Sql: 14}, stage: Delivered, reply: {Value: "0 1 OK 1 nil"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - *194
            - *195
            - *132
            - *81
            - *196
            - *125
            - *82
            - *11
            - *13
            - *14
            - *58
            - *10
            - *197
            - *127
            - *15
            - *44
            - *18
            - *78
            - *61
            - *21
            - *62
            events:
            - {Answered: 0}
            - {Answered: 2}
            - {Ended: A}
            - {Answered: 4}
            - {Paused: 6}
            - {Answered: 11}
            - {Answered: 13}
            - {Ended: B}
            - {Answered: 14}
            - {Answered: 15}
            - {Answered: 6}
            - {Answered: 17}
            - {Answered: 24}
            - {Answered: 26}
            - {Answered: 30}
            - {Answered: 31}
            - {Answered: 1}
            - {Answered: 3}
            - {Answered: 5}
            - {Answered: 7}
            - {Answered: 8}
            - {Answered: 9}
            - {Answered: 10}
            - {Answered: 12}
            - {Answered: 16}
            - {Answered: 18}
            - {Answered: 19}
            - {Answered: 20}
            - {Answered: 21}
            - {Answered: 22}
            - {Answered: 23}
            - {Answered: 25}
            - {Answered: 49}
            - {Answered: 27}
            - {Answered: 51}
            - {Answered: 28}
            - {Answered: 29}
            - {Answered: 32}
            - {Answered: 33}
            - {Answered: 34}
            - {Answered: 35}
            - {Answered: 36}
            - {Answered: 38}
            - {Answered: 39}
            - {Answered: 40}
            - {Answered: 41}
            - {Answered: 43}
            - {Answered: 42}
            - {Answered: 37}
            - {Answered: 44}
            - {Answered: 45}
            - {Answered: 46}
            - {Answered: 50}
            - {Answered: 48}
            - {Answered: 52}
            - {Answered: 53}
            trace:
            - *97
            - *46
            - [*92, 4]
            - [*198, 11]
            - [*199, 13]
            - [&236 {id: *70, position: 1, pauses_before: 1, is_uncontended: false}, 14]
            - [{id: *67, position: 1, pauses_before: 1, is_uncontended: false}, 15]
            - [&224 {id: *71, position: 2, pauses_before: 1, is_uncontended: false}, 6]
            - &217 [{id: *119, position: 2, pauses_before: 1, is_uncontended: false}, 17]
            - [&218 {id: *121, position: 2, pauses_before: 1, is_uncontended: false}, 24]
            - [&219 {id: *122, position: 2, pauses_before: 1, is_uncontended: false}, 26]
            reached: 1
            exchanges: *51
            endings: *33
            logs: {}
            state:
              clock: {start: 1798746336.7805824, length: 6.180962800979614}
              changes: *200
              calls: []
              violation: null
              keys: [[[0, !bytes 'queues'], [default]]]
              persistent_keys: [[0, !bytes 'queues']]
              expired_keys: []
              ports: *35
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 1], {opener: *66, unaffected: []}]}
      - Reference:
          plan: *36
          fault: null
          steps:
          - *201
          - *132
          - *81
          - *37
          - *54
          - {slot: A, statement: *2, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *41
          - {slot: A, statement: {Redis: {name: LPUSH, text: "lpush queue:default {\"retry\":true,\"queu\u2026", arguments: [!bytes 'queue:default', !bytes "{\"retry\":true,\"queue\":\"default\",\"args\":[\"/broken\"],\"class\":\"Bonus\",\"jid\":\"53878644c466b884d8d84686\",\"created_at\":1798746348.3548045,\"enqueued_at\":1798746348.3548834}"], keys: [[LPUSH, !bytes 'queue:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *10
          - {slot: Worker1, statement: *3, preamble: [], session: {Sql: 9}, stage: Delivered, reply: *8, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *104
          - {slot: Worker1, statement: *9, preamble: [], session: {Sql: 9}, stage: Delivered, reply: *4, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *55
          - *42
          - *57
          - *43
          - *105
          - *202
          - {slot: B, statement: {Redis: {name: LPUSH, text: "lpush queue:default {\"retry\":true,\"queu\u2026", arguments: [!bytes 'queue:default', !bytes "{\"retry\":true,\"queue\":\"default\",\"args\":[\"/broken\"],\"class\":\"Bonus\",\"jid\":\"436018b2eff469330a986a16\",\"created_at\":1798746349.3291438,\"enqueued_at\":1798746349.3292067}"], keys: [[LPUSH, !bytes 'queue:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 16}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *16
          - {slot: Worker1, statement: {Redis: {name: EXEC, text: "multi; incrby stat:processed 2; incrby stat:processed:2026\u2026 2; expire stat:processed:2026\u2026 157680000; incrby stat:failed 0; incrby stat:failed:2026-12\u2026 0; expire stat:failed:2026-12\u2026 157680000; unlink vm:13213:278048c314\u2026; hset vm:13213:278048c314\u2026 anp {\"queue\":\"default\",\u2026; EXEC", arguments: [!bytes 'stat:processed', [50], !bytes 'stat:processed:2026-12-31', [50], !bytes 'stat:processed:2026-12-31', !bytes "157680000", !bytes 'stat:failed', [48], !bytes 'stat:failed:2026-12-31', [48], !bytes 'stat:failed:2026-12-31', !bytes "157680000", !bytes 'vm:13213:278048c31470:workers', !bytes 'vm:13213:278048c31470:workers', !bytes 'anp', !bytes "{\"queue\":\"default\",\"payload\":\"{\\\"retry\\\":true,\\\"queue\\\":\\\"default\\\",\\\"args\\\":[\\\"/broken\\\"],\\\"class\\\":\\\"Bonus\\\",\\\"jid\\\":\\\"436018b2eff469330a986a16\\\",\\\"created_at\\\":1798746349.3291438,\\\"enqueued_at\\\":17"], keys: *203, script_hash: null, parts: *111}}, preamble: [], session: {Sql: 18}, stage: Delivered, reply: {Value: "2 2 1 0 0 1 0 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: {Redis: {name: EXEC, text: "multi; sadd processes vm:13213:278048c314\u2026; exists vm:13213:278048c314\u2026; hmset vm:13213:278048c314\u2026 info {\"hostname\":\"vm\",\"s\u2026 busy 1 beat 1798746349.4975913; expire vm:13213:278048c314\u2026 60; rpop vm:13213:278048c314\u2026; EXEC", arguments: [!bytes 'processes', !bytes 'vm:13213:278048c31470', !bytes 'vm:13213:278048c31470', !bytes 'vm:13213:278048c31470', !bytes 'info', !bytes "{\"hostname\":\"vm\",\"started_at\":1798746274.4067976,\"pid\":13213,\"tag\":\"\",\"concurrency\":10,\"queues\":[\"default\"],\"labels\":[],\"identity\":\"vm:13213:278048c31470\"}", !bytes 'busy', [49], !bytes 'beat', !bytes "1798746349.4975913", !bytes 'rtt_us', !bytes 'vm:13213:278048c31470', [54, 48], !bytes 'vm:13213:278048c31470-signals'], keys: *90, script_hash: null, parts: *17}}, preamble: [], session: {Sql: 18}, stage: Delivered, reply: {Value: "0 1 OK 1 nil"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *204
          - *205
          - *88
          - *60
          - *114
          - *21
          events: [{Answered: 5}, {Answered: 7}, {Ended: A}, {Answered: 9}, {Answered: 11}, {Answered: 17}, {Answered: 18}, {Ended: B}, {Answered: 20}, {Answered: 22}, {Answered: 23}, {Answered: 21}]
          trace:
          - [*45, 5]
          - [*79, 7]
          - [*25, 9]
          - [*26, 11]
          - *206
          - [*50, 18]
          - [*207, 20]
          - [*129, 22]
          - *208
          reached: 0
          exchanges: *51
          endings: *33
          logs: {}
          state:
            clock: {start: 1798746348.2840803, length: 1.9608170986175537}
            changes: *34
            calls: []
            violation: null
            keys: [[[0, !bytes 'queues'], [default]], [[0, !bytes 'vm:13213:278048c31470:workers'], {anp: "{\"queue\":\"default\",\"payload\":\"{\\\"retry\\\":true,\\\"queue\\\":\\\"default\\\",\\\"args\\\":[\\\"/broken\\\"],\\\"class\\\":\\\"Bonus\\\",\\\"jid\\\":\\\"436018b2eff469330a986a16\\\",\\\"created_at\\\":1798746349.3291438,\\\"enqueued_at\\\":1798746349.3292067}\",\"run_at\":1798746349}"}]]
            persistent_keys: [[0, !bytes 'queues']]
            expired_keys: []
            ports: *35
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *94
          fault: null
          steps:
          - *22
          - *76
          - *81
          - *37
          - *196
          - *125
          - *41
          - {slot: A, statement: *2, preamble: [], session: {Sql: 8}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *11
          - {slot: A, statement: {Redis: {name: LPUSH, text: "lpush queue:default {\"retry\":true,\"queu\u2026", arguments: [!bytes 'queue:default', !bytes "{\"retry\":true,\"queue\":\"default\",\"args\":[\"/broken\"],\"class\":\"Bonus\",\"jid\":\"d7b89052d6f973756f933194\",\"created_at\":1798746350.468792,\"enqueued_at\":1798746350.4688485}"], keys: [[LPUSH, !bytes 'queue:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 8}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *104
          - *209
          - {slot: B, statement: *2, preamble: [], session: {Sql: 12}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
          - *14
          - {slot: B, statement: {Redis: {name: LPUSH, text: "lpush queue:default {\"retry\":true,\"queu\u2026", arguments: [!bytes 'queue:default', !bytes "{\"retry\":true,\"queue\":\"default\",\"args\":[\"/broken\"],\"class\":\"Bonus\",\"jid\":\"a5f356bb62293e2e9eb1749f\",\"created_at\":1798746350.7060773,\"enqueued_at\":1798746350.706139}"], keys: [[LPUSH, !bytes 'queue:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 12}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *43
          - {slot: Worker1, statement: *3, preamble: [], session: {Sql: 15}, stage: Delivered, reply: *8, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: *9, preamble: [], session: {Sql: 15}, stage: Delivered, reply: *4, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *112
          - {slot: Worker2, statement: {Redis: {name: EXEC, text: "multi; incrby stat:processed 2; incrby stat:processed:2026\u2026 2; expire stat:processed:2026\u2026 157680000; incrby stat:failed 0; incrby stat:failed:2026-12\u2026 0; expire stat:failed:2026-12\u2026 157680000; unlink vm:13214:49a4ac3c7f\u2026; hset vm:13214:49a4ac3c7f\u2026 aii {\"queue\":\"default\",\u2026; EXEC", arguments: [!bytes 'stat:processed', [50], !bytes 'stat:processed:2026-12-31', [50], !bytes 'stat:processed:2026-12-31', !bytes "157680000", !bytes 'stat:failed', [48], !bytes 'stat:failed:2026-12-31', [48], !bytes 'stat:failed:2026-12-31', !bytes "157680000", !bytes 'vm:13214:49a4ac3c7f45:workers', !bytes 'vm:13214:49a4ac3c7f45:workers', !bytes 'aii', !bytes "{\"queue\":\"default\",\"payload\":\"{\\\"retry\\\":true,\\\"queue\\\":\\\"default\\\",\\\"args\\\":[\\\"/broken\\\"],\\\"class\\\":\\\"Bonus\\\",\\\"jid\\\":\\\"d7b89052d6f973756f933194\\\",\\\"created_at\\\":1798746350.468792,\\\"enqueued_at\\\":179"], keys: *110, script_hash: null, parts: *111}}, preamble: [], session: {Sql: 17}, stage: Delivered, reply: {Value: "2 2 1 0 0 1 0 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *44
          - *18
          - *88
          - *210
          - *78
          - {slot: Worker2, statement: {Redis: {name: EXEC, text: "multi; sadd processes vm:13214:49a4ac3c7f\u2026; exists vm:13214:49a4ac3c7f\u2026; hmset vm:13214:49a4ac3c7f\u2026 info {\"hostname\":\"vm\",\"s\u2026 busy 1 beat 1798746351.500309; expire vm:13214:49a4ac3c7f\u2026 60; rpop vm:13214:49a4ac3c7f\u2026; EXEC", arguments: [!bytes 'processes', !bytes 'vm:13214:49a4ac3c7f45', !bytes 'vm:13214:49a4ac3c7f45', !bytes 'vm:13214:49a4ac3c7f45', !bytes 'info', !bytes "{\"hostname\":\"vm\",\"started_at\":1798746274.634703,\"pid\":13214,\"tag\":\"\",\"concurrency\":10,\"queues\":[\"default\"],\"labels\":[],\"identity\":\"vm:13214:49a4ac3c7f45\"}", !bytes 'busy', [49], !bytes 'beat', !bytes "1798746351.500309", !bytes 'rtt_us', !bytes 'vm:13214:49a4ac3c7f45', [54, 48], !bytes 'vm:13214:49a4ac3c7f45-signals'], keys: *89, script_hash: null, parts: *17}}, preamble: [], session: {Sql: 17}, stage: Delivered, reply: {Value: "0 1 OK 1 nil"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *61
          - *96
          events: [{Answered: 7}, {Answered: 9}, {Ended: A}, {Answered: 12}, {Answered: 14}, {Ended: B}, {Answered: 16}, {Answered: 17}, {Answered: 11}, {Answered: 19}, {Answered: 23}, {Answered: 25}]
          trace:
          - [*45, 7]
          - [*79, 9]
          - [*98, 12]
          - [*99, 14]
          - [*92, 16]
          - [*93, 17]
          - *138
          - [*120, 19]
          - [*107, 23]
          reached: 0
          exchanges: *51
          endings: *33
          logs: {}
          state:
            clock: {start: 1798746350.333922, length: 1.834897518157959}
            changes: *34
            calls: []
            violation: null
            keys: [[[0, !bytes 'queues'], [default]], [[0, !bytes 'vm:13214:49a4ac3c7f45:workers'], {aii: "{\"queue\":\"default\",\"payload\":\"{\\\"retry\\\":true,\\\"queue\\\":\\\"default\\\",\\\"args\\\":[\\\"/broken\\\"],\\\"class\\\":\\\"Bonus\\\",\\\"jid\\\":\\\"d7b89052d6f973756f933194\\\",\\\"created_at\\\":1798746350.468792,\\\"enqueued_at\\\":1798746350.4688485}\",\"run_at\":1798746350}"}]]
            persistent_keys: [[0, !bytes 'queues']]
            expired_keys: []
            ports: *35
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: {order: [A, Worker, Worker, B], pauses: [*27], swaps_workers: false}
            fault: null
            steps:
            - {slot: Worker2, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - *176
            - *211
            - *212
            - {slot: B, statement: *2, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: LPUSH, text: "lpush queue:default {\"retry\":true,\"queu\u2026", arguments: [!bytes 'queue:default', !bytes "{\"retry\":true,\"queue\":\"default\",\"args\":[\"/broken\"],\"class\":\"Bonus\",\"jid\":\"7d448a8c492a869313f1da08\",\"created_at\":1798746345.3325639,\"enqueued_at\":1798746345.3326464}"], keys: [[LPUSH, !bytes 'queue:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *182
            - *213
            - *184
            - {slot: Worker2, statement: {Redis: {name: EXEC, text: "multi; incrby stat:processed 1; incrby stat:processed:2026\u2026 1; expire stat:processed:2026\u2026 157680000; incrby stat:failed 0; incrby stat:failed:2026-12\u2026 0; expire stat:failed:2026-12\u2026 157680000; unlink vm:13214:49a4ac3c7f\u2026; hset vm:13214:49a4ac3c7f\u2026 an6 {\"queue\":\"default\",\u2026; EXEC", arguments: [!bytes 'stat:processed', [49], !bytes 'stat:processed:2026-12-31', [49], !bytes 'stat:processed:2026-12-31', !bytes "157680000", !bytes 'stat:failed', [48], !bytes 'stat:failed:2026-12-31', [48], !bytes 'stat:failed:2026-12-31', !bytes "157680000", !bytes 'vm:13214:49a4ac3c7f45:workers', !bytes 'vm:13214:49a4ac3c7f45:workers', !bytes 'an6', !bytes "{\"queue\":\"default\",\"payload\":\"{\\\"retry\\\":true,\\\"queue\\\":\\\"default\\\",\\\"args\\\":[\\\"/broken\\\"],\\\"class\\\":\\\"Bonus\\\",\\\"jid\\\":\\\"7d448a8c492a869313f1da08\\\",\\\"created_at\\\":1798746345.3325639,\\\"enqueued_at\\\":17"], keys: *110, script_hash: null, parts: *111}}, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: "1 1 1 0 0 1 0 1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *214
            - *12
            - *55
            - *42
            - {slot: Worker2, statement: {Redis: {name: EXEC, text: "multi; sadd processes vm:13214:49a4ac3c7f\u2026; exists vm:13214:49a4ac3c7f\u2026; hmset vm:13214:49a4ac3c7f\u2026 info {\"hostname\":\"vm\",\"s\u2026 busy 1 beat 1798746345.7065468; expire vm:13214:49a4ac3c7f\u2026 60; rpop vm:13214:49a4ac3c7f\u2026; EXEC", arguments: [!bytes 'processes', !bytes 'vm:13214:49a4ac3c7f45', !bytes 'vm:13214:49a4ac3c7f45', !bytes 'vm:13214:49a4ac3c7f45', !bytes 'info', !bytes "{\"hostname\":\"vm\",\"started_at\":1798746274.634703,\"pid\":13214,\"tag\":\"\",\"concurrency\":10,\"queues\":[\"default\"],\"labels\":[],\"identity\":\"vm:13214:49a4ac3c7f45\"}", !bytes 'busy', [49], !bytes 'beat', !bytes "1798746345.7065468", !bytes 'rtt_us', !bytes 'vm:13214:49a4ac3c7f45', [54, 48], !bytes 'vm:13214:49a4ac3c7f45-signals'], keys: *89, script_hash: null, parts: *17}}, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: "0 1 OK 1 nil"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - *57
            - *83
            - {slot: Worker2, statement: {Redis: {name: EVALSHA, text: "evalsha f4a8a5467f9f4697a26\u2026 1 retry 1798746345.979803", arguments: [!bytes 'f4a8a5467f9f4697a26fdfb839476b9ee52e897c', [49], !bytes 'retry', !bytes "1798746345.979803"], keys: [[EVALSHA, !bytes 'retry']], script_hash: f4a8a5467f9f4697a26fdfb839476b9ee52e897c, parts: ["f4a8a5467f9f4697a26\u2026"]}}, preamble: [], session: {Sql: 15}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: {Redis: {name: EVALSHA, text: "evalsha f4a8a5467f9f4697a26\u2026 1 schedule 1798746346.0216863", arguments: [!bytes 'f4a8a5467f9f4697a26fdfb839476b9ee52e897c', [49], !bytes 'schedule', !bytes "1798746346.0216863"], keys: [[EVALSHA, !bytes 'schedule']], script_hash: f4a8a5467f9f4697a26fdfb839476b9ee52e897c, parts: ["f4a8a5467f9f4697a26\u2026"]}}, preamble: [], session: {Sql: 15}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: *63, preamble: [], session: {Sql: 15}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *15
            - *127
            - *136
            - *18
            - *88
            - {slot: Worker1, statement: {Redis: {name: EVALSHA, text: "evalsha f4a8a5467f9f4697a26\u2026 1 retry 1798746346.3024514", arguments: [!bytes 'f4a8a5467f9f4697a26fdfb839476b9ee52e897c', [49], !bytes 'retry', !bytes "1798746346.3024514"], keys: [[EVALSHA, !bytes 'retry']], script_hash: f4a8a5467f9f4697a26fdfb839476b9ee52e897c, parts: ["f4a8a5467f9f4697a26\u2026"]}}, preamble: [], session: {Sql: 21}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: {Redis: {name: EVALSHA, text: "evalsha f4a8a5467f9f4697a26\u2026 1 schedule 1798746346.319054", arguments: [!bytes 'f4a8a5467f9f4697a26fdfb839476b9ee52e897c', [49], !bytes 'schedule', !bytes "1798746346.319054"], keys: [[EVALSHA, !bytes 'schedule']], script_hash: f4a8a5467f9f4697a26fdfb839476b9ee52e897c, parts: ["f4a8a5467f9f4697a26\u2026"]}}, preamble: [], session: {Sql: 21}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *215
            - *114
            - *96
            - *62
            - *115
            - {slot: A, statement: {Redis: {name: LPUSH, text: "lpush queue:default {\"retry\":true,\"queu\u2026", arguments: [!bytes 'queue:default', !bytes "{\"retry\":true,\"queue\":\"default\",\"args\":[\"/broken\"],\"class\":\"Bonus\",\"jid\":\"484f3c9e0ea53ec0d317b8e8\",\"created_at\":1798746345.2340868,\"enqueued_at\":1798746345.2341533}"], keys: [[LPUSH, !bytes 'queue:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: *3, preamble: [], session: {Sql: 26}, stage: Delivered, reply: *19, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: *20, preamble: [], session: {Sql: 26}, stage: Delivered, reply: *4, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: *1, preamble: [], session: {Sql: 27}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - *201
            - *132
            - *37
            - {slot: Worker2, statement: *1, preamble: [], session: {Sql: 6}, stage: Held, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - *10
            events: [{Paused: 2}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 7}, {Answered: 9}, {Answered: 10}, {Answered: 14}, {Answered: 17}, {Answered: 18}, {Answered: 19}, {Answered: 25}, {Answered: 26}, {Answered: 27}, {Answered: 2}, {Answered: 32}, {Ended: A}, {Answered: 33}, {Answered: 34}, {Answered: 0}, {Answered: 1}, {Answered: 3}, {Answered: 6}, {Answered: 8}]
            trace:
            - [*198, 4]
            - [*199, 5]
            - [&234 {id: *66, position: 2, pauses_before: 1, is_uncontended: false}, 7]
            - [{id: *159, position: 2, pauses_before: 1, is_uncontended: false}, 9]
            - &235 [*216, 10]
            - *217
            - [*218, 18]
            - [*219, 19]
            - [{id: *220, position: 1, pauses_before: 1, is_uncontended: false}, 25]
            - [{id: *221, position: 1, pauses_before: 1, is_uncontended: false}, 26]
            - [{id: *222, position: 1, pauses_before: 1, is_uncontended: false}, 27]
            - [{id: *27, position: 0, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *28, position: 0, pauses_before: 1, is_uncontended: false}, 32]
            - [*223, 33]
            - [*224, 34]
            reached: 1
            exchanges: *51
            endings: *33
            logs: {}
            state:
              clock: {start: 1798746345.0909364, length: 2.665848731994629}
              changes: *34
              calls: []
              violation: null
              keys: [[[0, !bytes 'queues'], [default]], [[0, !bytes 'vm:13214:49a4ac3c7f45:workers'], {an6: "{\"queue\":\"default\",\"payload\":\"{\\\"retry\\\":true,\\\"queue\\\":\\\"default\\\",\\\"args\\\":[\\\"/broken\\\"],\\\"class\\\":\\\"Bonus\\\",\\\"jid\\\":\\\"7d448a8c492a869313f1da08\\\",\\\"created_at\\\":1798746345.3325639,\\\"enqueued_at\\\":1798746345.3326464}\",\"run_at\":1798746345}"}]]
              persistent_keys: [[0, !bytes 'queues']]
              expired_keys: []
              ports: *35
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 5
      - Schedule:
          run:
            plan: {order: [B, Worker, Worker, A], pauses: *225, swaps_workers: false}
            fault: null
            steps:
            - *139
            - {slot: B, statement: {Redis: {name: LPUSH, text: "lpush queue:default {\"retry\":true,\"queu\u2026", arguments: [!bytes 'queue:default', !bytes "{\"retry\":true,\"queue\":\"default\",\"args\":[\"/broken\"],\"class\":\"Bonus\",\"jid\":\"ff92964a60f01a5565a49c0e\",\"created_at\":1798746364.0340629,\"enqueued_at\":1798746364.0341468}"], keys: [[LPUSH, !bytes 'queue:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *76
            - *171
            - *37
            - *38
            - *39
            - *40
            - *82
            - *10
            - {slot: A, statement: *2, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: LPUSH, text: "lpush queue:default {\"retry\":true,\"queu\u2026", arguments: [!bytes 'queue:default', !bytes "{\"retry\":true,\"queue\":\"default\",\"args\":[\"/broken\"],\"class\":\"Bonus\",\"jid\":\"a295118b27b3eed54cceb7f5\",\"created_at\":1798746364.7521513,\"enqueued_at\":1798746364.7522137}"], keys: [[LPUSH, !bytes 'queue:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 9}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *12
            - *13
            - {slot: Worker2, statement: *3, preamble: [], session: {Sql: 12}, stage: Delivered, reply: *8, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: *9, preamble: [], session: {Sql: 12}, stage: Delivered, reply: *4, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *57
            - *83
            - *58
            - *15
            - *127
            - *44
            - *87
            - *59
            - *78
            - *114
            - *96
            - &231 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 24}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *226, preamble: [], session: {Sql: 25}, stage: Delivered, reply: {Value: "1 1 1 0 0 1 0 0"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: {Redis: {name: EXEC, text: "multi; sadd processes vm:13213:278048c314\u2026; exists vm:13213:278048c314\u2026; hmset vm:13213:278048c314\u2026 info {\"hostname\":\"vm\",\"s\u2026 busy 0 beat 1798746365.6844168; expire vm:13213:278048c314\u2026 60; rpop vm:13213:278048c314\u2026; EXEC", arguments: [!bytes 'processes', !bytes 'vm:13213:278048c31470', !bytes 'vm:13213:278048c31470', !bytes 'vm:13213:278048c31470', !bytes 'info', !bytes "{\"hostname\":\"vm\",\"started_at\":1798746274.4067976,\"pid\":13213,\"tag\":\"\",\"concurrency\":10,\"queues\":[\"default\"],\"labels\":[],\"identity\":\"vm:13213:278048c31470\"}", !bytes 'busy', [48], !bytes 'beat', !bytes "1798746365.6844168", !bytes 'rtt_us', !bytes 'vm:13213:278048c31470', [54, 48], !bytes 'vm:13213:278048c31470-signals'], keys: *90, script_hash: null, parts: *17}}, preamble: [], session: {Sql: 25}, stage: Delivered, reply: {Value: "0 1 OK 1 nil"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 0}, {Answered: 1}, {Ended: B}, {Answered: 5}, {Paused: 6}, {Answered: 10}, {Answered: 11}, {Ended: A}, {Answered: 14}, {Answered: 15}, {Answered: 6}, {Answered: 28}, {Answered: 29}]
            trace:
            - *140
            - *227
            - *47
            - [&232 {id: *27, position: 3, pauses_before: 1, is_uncontended: false}, 10]
            - [&233 {id: *28, position: 3, pauses_before: 1, is_uncontended: false}, 11]
            - [*223, 14]
            - [*216, 15]
            - [*228, 6]
            reached: 1
            exchanges: *75
            endings: *33
            logs: {}
            state:
              clock: {start: 1798746363.8936863, length: 2.1766858100891113}
              changes: *200
              calls: []
              violation: null
              keys: [[[0, !bytes 'queues'], [default]]]
              persistent_keys: [[0, !bytes 'queues']]
              expired_keys: []
              ports: *35
              delay_queues: []
              has_unread_keys: false
          number: 7
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, Worker, Worker, A], pauses: [*23], swaps_workers: false}
            fault: null
            steps:
            - *201
            - *76
            - {slot: B, statement: *2, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "0"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: false, overlaps_job: false, follows_response: false}
            - *37
            - *54
            - {slot: A, statement: *2, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *82
            - {slot: A, statement: {Redis: {name: LPUSH, text: "lpush queue:default {\"retry\":true,\"queu\u2026", arguments: [!bytes 'queue:default', !bytes "{\"retry\":true,\"queue\":\"default\",\"args\":[\"/broken\"],\"class\":\"Bonus\",\"jid\":\"3c67c4ddde674d0b98f0530c\",\"created_at\":1798746366.5019317,\"enqueued_at\":1798746366.5020354}"], keys: [[LPUSH, !bytes 'queue:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 1, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *229
            - *11
            - *230
            - *12
            - *13
            - *42
            - *14
            - *43
            - *58
            - *112
            - *127
            - *44
            - *87
            - *59
            - {slot: Worker2, statement: *147, preamble: [], session: {Sql: 21}, stage: Delivered, reply: {Value: "3 3 1 0 0 1 0 0"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: LPUSH, text: "lpush queue:default {\"retry\":true,\"queu\u2026", arguments: [!bytes 'queue:default', !bytes "{\"retry\":true,\"queue\":\"default\",\"args\":[\"/broken\"],\"class\":\"Bonus\",\"jid\":\"d05dffc95d5831a1199379ea\",\"created_at\":1798746366.353834,\"enqueued_at\":1798746366.3539417}"], keys: [[LPUSH, !bytes 'queue:default']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: 0, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *114
            - {slot: Worker1, statement: *3, preamble: [], session: {Sql: 23}, stage: Delivered, reply: *19, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *20, preamble: [], session: {Sql: 23}, stage: Delivered, reply: *4, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *231
            - {slot: Worker2, statement: {Redis: {name: EXEC, text: "multi; sadd processes vm:13214:49a4ac3c7f\u2026; exists vm:13214:49a4ac3c7f\u2026; hmset vm:13214:49a4ac3c7f\u2026 info {\"hostname\":\"vm\",\"s\u2026 busy 0 beat 1798746368.071093; expire vm:13214:49a4ac3c7f\u2026 60; rpop vm:13214:49a4ac3c7f\u2026; EXEC", arguments: [!bytes 'processes', !bytes 'vm:13214:49a4ac3c7f45', !bytes 'vm:13214:49a4ac3c7f45', !bytes 'vm:13214:49a4ac3c7f45', !bytes 'info', !bytes "{\"hostname\":\"vm\",\"started_at\":1798746274.634703,\"pid\":13214,\"tag\":\"\",\"concurrency\":10,\"queues\":[\"default\"],\"labels\":[],\"identity\":\"vm:13214:49a4ac3c7f45\"}", !bytes 'busy', [48], !bytes 'beat', !bytes "1798746368.071093", !bytes 'rtt_us', !bytes 'vm:13214:49a4ac3c7f45', [54, 48], !bytes 'vm:13214:49a4ac3c7f45-signals'], keys: *89, script_hash: null, parts: *17}}, preamble: [], session: {Sql: 21}, stage: Delivered, reply: {Value: "0 1 OK 1 nil"}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Paused: 2}, {Answered: 5}, {Answered: 7}, {Ended: A}, {Answered: 8}, {Answered: 10}, {Answered: 2}, {Answered: 23}, {Ended: B}, {Answered: 25}, {Answered: 26}, {Answered: 22}, {Answered: 28}]
            trace:
            - [*232, 5]
            - [*233, 7]
            - [*234, 8]
            - *235
            - [{id: *23, position: 0, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *24, position: 0, pauses_before: 1, is_uncontended: false}, 23]
            - [*236, 25]
            - [*228, 26]
            reached: 1
            exchanges: *75
            endings: *33
            logs: {}
            state:
              clock: {start: 1798746366.2455065, length: 2.0171141624450684}
              changes: *34
              calls: []
              violation: null
              keys: [[[0, !bytes 'queues'], [default]]]
              persistent_keys: [[0, !bytes 'queues']]
              expired_keys: []
              ports: *35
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
          traces: [[*66, [&237 {file: sidekiq_shop.rb, line: 13, function: perform, is_package: false}]], [*71, [&238 {file: sidekiq_shop.rb, line: 14, function: perform, is_package: false}]]]
          naming_table: [[1487150052, *237], [21159193, *238]]
        fix: Untried
  unchecked: []
  independent: []
  aborted: null
