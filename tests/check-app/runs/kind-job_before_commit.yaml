Checked:
  testbed: {versions: [PostgreSQL 15.18, Redis 7.0.15], restart_reason: null, copy_reason: null, is_seed_reused: false, background_statements: 0, background_tables: [], heartbeats: [], is_isolated: false, refusals: null}
  catalog:
    tables: [counters, events, jobs, lines, meta, orders, plans, seats, tags, users]
    indirect: [bump, one_seat]
    routines: [bump, one_seat]
    committing: [bump]
    compound: []
    notifying: []
    triggered: [seats]
    deferred: {}
    cascading: []
    neighbours: {}
    is_mutable: false
  pairs:
  - cast: [null, false]
    progress: {coverage: {run: [5, 0], missed: [0, 0], pending: [11, 31]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, is_unfinished: false}
    evidence:
      serial:
      - plan: &51 {order: [A, Worker, Worker, B], pauses: []}
        fault: null
        steps:
        - {slot: Worker1, statement: &1 {Redis: {name: BRPOP, text: BRPOP jobs 2, arguments: [!bytes 'jobs', [50]], keys: [[BRPOP, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: jobs 5}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: jobs 6}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &28 {slot: A, statement: &12 {Sql: [[INSERT INTO orders (buyer) VALUES ($1) RETURNING id, ["1"]]]}, preamble: [BEGIN], session: {Sql: 3}, stage: Delivered, reply: &2 {Written: {matched: 1, changed: 1}}, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: LPUSH, text: LPUSH jobs 5, arguments: [!bytes 'jobs', [53]], keys: [[LPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &29 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: {Sql: [[SELECT id FROM orders WHERE id = $1, ["5"]]]}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Rows: {columns: [id], first: ["5"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &9 {slot: Worker1, statement: &3 {Sql: [[UPDATE counters SET n = n + 1 WHERE id = $1 RETURNING n, ["1"]]]}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &10 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &55 {slot: B, statement: &8 {Sql: [[INSERT INTO orders (buyer) VALUES ($1) RETURNING id, ["2"]]]}, preamble: [BEGIN], session: {Sql: 6}, stage: Delivered, reply: *2, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &13 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 1}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: LPUSH, text: LPUSH jobs 6, arguments: [!bytes 'jobs', [54]], keys: [[LPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &56 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: {Sql: [[SELECT id FROM orders WHERE id = $1, ["6"]]]}, preamble: [], session: {Sql: 8}, stage: Delivered, reply: {Rows: {columns: [id], first: ["6"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &65 {slot: Worker2, statement: *3, preamble: [], session: {Sql: 8}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &11 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 2}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 0}, {Answered: 5}, {Answered: 6}, {Answered: 8}, {Answered: 7}, {Answered: 10}, {Answered: 1}, {Answered: 11}, {Ended: B}, {Answered: 12}, {Answered: 13}]
        trace:
        - &30 [&41 {id: &19 {actor: A, label: 3151572296, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &31 [&66 {id: &20 {actor: A, label: 2051891830, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &32 [&67 {id: &21 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - &17 [&68 {id: &42 {actor: Worker, label: 3927163567, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: false}, 5]
        - &18 [&86 {id: &43 {actor: Worker, label: 3825555528, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: false}, 6]
        - [&58 {id: &14 {actor: B, label: 3151572296, occurrence: 0}, position: 3, pauses_before: 0, is_uncontended: false}, 8]
        - [&59 {id: &15 {actor: B, label: 2051891830, occurrence: 0}, position: 3, pauses_before: 0, is_uncontended: false}, 10]
        - [&60 {id: &16 {actor: B, label: 860606716, occurrence: 0}, position: 3, pauses_before: 0, is_uncontended: false}, 11]
        - [&44 {id: &22 {actor: Worker, label: 3927163567, occurrence: 1}, position: 2, pauses_before: 0, is_uncontended: false}, 12]
        - [&45 {id: &23 {actor: Worker, label: 3825555528, occurrence: 1}, position: 2, pauses_before: 0, is_uncontended: false}, 13]
        reached: 0
        exchanges: []
        endings: &24 {A: &4 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: *4}
        logs: {}
        state:
          clock: {start: 1798583542.9220703, length: 6.342738628387451}
          changes:
          - &25 {table: &5 {name: counters, columns: [&6 {name: id, is_key: true, data_type: "", is_generated: false}, {name: n, is_key: false, data_type: "", is_generated: false}], quoted: public.counters, is_view: false}, row: ["1", "0"], count: -1}
          - &26 {table: *5, row: ["1", "2"], count: 1}
          - table: &7
              name: orders
              columns: [*6, {name: buyer, is_key: false, data_type: "", is_generated: false}, {name: token, is_key: false, data_type: "", is_generated: false}]
              quoted: public.orders
              is_view: false
            row: ["5", "1", null]
            count: 1
          - table: *7
            row: ["6", "2", null]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &27 [21664, 23462, 25722, 26905, 32983, 34557, 35095, 35349, 35435, 36519, 37731, 38833, 38879, 39853, 40043, 40377, 42581, 42743, 43971, 44011, 45271, 46669]
          delay_queues: []
          has_unread_keys: false
      - plan: &81 {order: [B, Worker, Worker, A], pauses: []}
        fault: null
        steps:
        - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: jobs 7}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &46 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &33 {slot: B, statement: *8, preamble: [BEGIN], session: {Sql: 3}, stage: Delivered, reply: *2, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: LPUSH, text: LPUSH jobs 7, arguments: [!bytes 'jobs', [55]], keys: [[LPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &34 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: {Sql: [[SELECT id FROM orders WHERE id = $1, ["7"]]]}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Rows: {columns: [id], first: ["7"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *9
        - *10
        - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: jobs 8}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - *11
        - &82 {slot: A, statement: *12, preamble: [BEGIN], session: {Sql: 6}, stage: Delivered, reply: *2, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: LPUSH, text: LPUSH jobs 8, arguments: [!bytes 'jobs', [56]], keys: [[LPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &83 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: {Sql: [[SELECT id FROM orders WHERE id = $1, ["8"]]]}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Rows: {columns: [id], first: ["8"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *9
        - *13
        events: [{Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 0}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 1}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Ended: A}, {Answered: 8}, {Answered: 13}, {Answered: 14}]
        trace:
        - &35 [&74 {id: *14, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &36 [&75 {id: *15, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &37 [&76 {id: *16, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - *17
        - *18
        - &87 [&128 {id: *19, position: 3, pauses_before: 0, is_uncontended: false}, 10]
        - &88 [{id: *20, position: 3, pauses_before: 0, is_uncontended: false}, 11]
        - &89 [{id: *21, position: 3, pauses_before: 0, is_uncontended: false}, 12]
        - &61 [&90 {id: *22, position: 1, pauses_before: 0, is_uncontended: false}, 13]
        - &62 [&91 {id: *23, position: 1, pauses_before: 0, is_uncontended: false}, 14]
        reached: 0
        exchanges: []
        endings: *24
        logs: {}
        state:
          clock: {start: 1798583549.3122072, length: 7.233151197433472}
          changes:
          - *25
          - *26
          - table: *7
            row: ["7", "2", null]
            count: 1
          - table: *7
            row: ["8", "1", null]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *27
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [A, Worker, Worker], pauses: []}
        fault: null
        steps:
        - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: jobs 9}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - *11
        - *28
        - {slot: A, statement: {Redis: {name: LPUSH, text: LPUSH jobs 9, arguments: [!bytes 'jobs', [57]], keys: [[LPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *29
        - {slot: Worker1, statement: {Sql: [[SELECT id FROM orders WHERE id = $1, ["9"]]]}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Rows: {columns: [id], first: ["9"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *9
        - *13
        events: [{Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 0}, {Answered: 5}, {Answered: 6}]
        trace:
        - *30
        - *31
        - *32
        - *17
        - *18
        reached: 0
        exchanges: []
        endings: {A: *4}
        logs: {}
        state:
          clock: {start: 1798583556.6005824, length: 3.3801352977752686}
          changes:
          - *25
          - &38 {table: *5, row: ["1", "1"], count: 1}
          - table: *7
            row: ["9", "1", null]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *27
          delay_queues: []
          has_unread_keys: false
      - plan: {order: [B, Worker, Worker], pauses: []}
        fault: null
        steps:
        - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: jobs 10}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - *11
        - *33
        - {slot: B, statement: {Redis: {name: LPUSH, text: LPUSH jobs 10, arguments: [!bytes 'jobs', [49, 48]], keys: [[LPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *34
        - {slot: Worker1, statement: {Sql: [[SELECT id FROM orders WHERE id = $1, ["10"]]]}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Rows: {columns: [id], first: ["10"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *9
        - *13
        events: [{Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 0}, {Answered: 5}, {Answered: 6}]
        trace:
        - *35
        - *36
        - *37
        - *17
        - *18
        reached: 0
        exchanges: []
        endings: {B: *4}
        logs: {}
        state:
          clock: {start: 1798583560.025458, length: 3.345883846282959}
          changes:
          - *25
          - *38
          - table: *7
            row: ["10", "2", null]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *27
          delay_queues: []
          has_unread_keys: false
      - plan: &92 {order: [A, B, Worker, Worker], pauses: []}
        fault: null
        steps:
        - *10
        - &52 {slot: A, statement: *12, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &39 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: LPUSH, text: LPUSH jobs 11, arguments: [!bytes 'jobs', [49, 49]], keys: [[LPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &53 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *10
        - *39
        - &63 {slot: B, statement: *8, preamble: [BEGIN], session: {Sql: 5}, stage: Delivered, reply: *2, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: LPUSH, text: LPUSH jobs 12, arguments: [!bytes 'jobs', [49, 50]], keys: [[LPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &64 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: jobs 11}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &54 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 3}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: {Sql: [[SELECT id FROM orders WHERE id = $1, ["11"]]]}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Rows: {columns: [id], first: ["11"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &40 {slot: Worker1, statement: *3, preamble: [], session: {Sql: 7}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: jobs 12}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: {Sql: [[SELECT id FROM orders WHERE id = $1, ["12"]]]}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Rows: {columns: [id], first: ["12"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *40
        - *13
        events: [{Answered: 1}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}, {Answered: 10}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Answered: 16}]
        trace:
        - &57 [*41, 1]
        - *31
        - *32
        - &93 [&108 {id: *14, position: 1, pauses_before: 0, is_uncontended: false}, 7]
        - &94 [&109 {id: *15, position: 1, pauses_before: 0, is_uncontended: false}, 8]
        - &95 [&110 {id: *16, position: 1, pauses_before: 0, is_uncontended: false}, 9]
        - &104 [&47 {id: *42, position: 2, pauses_before: 0, is_uncontended: false}, 12]
        - &105 [&48 {id: *43, position: 2, pauses_before: 0, is_uncontended: false}, 13]
        - &49 [*44, 15]
        - &50 [*45, 16]
        reached: 0
        exchanges: []
        endings: *24
        logs: {}
        state:
          clock: {start: 1798583563.3999484, length: 6.655883550643921}
          changes:
          - *25
          - *26
          - table: *7
            row: ["11", "1", null]
            count: 1
          - table: *7
            row: ["12", "2", null]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *27
          delay_queues: []
          has_unread_keys: false
      - plan: &98 {order: [B, A, Worker, Worker], pauses: []}
        fault: null
        steps:
        - *10
        - *46
        - *33
        - {slot: B, statement: {Redis: {name: LPUSH, text: LPUSH jobs 13, arguments: [!bytes 'jobs', [49, 51]], keys: [[LPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *34
        - *10
        - *46
        - &99 {slot: A, statement: *12, preamble: [BEGIN], session: {Sql: 5}, stage: Delivered, reply: *2, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: LPUSH, text: LPUSH jobs 14, arguments: [!bytes 'jobs', [49, 52]], keys: [[LPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &100 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: jobs 13}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: {Sql: [[SELECT id FROM orders WHERE id = $1, ["13"]]]}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Rows: {columns: [id], first: ["13"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *40
        - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: jobs 14}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - *11
        - {slot: Worker1, statement: {Sql: [[SELECT id FROM orders WHERE id = $1, ["14"]]]}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Rows: {columns: [id], first: ["14"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *40
        - *13
        events: [{Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: A}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 15}, {Answered: 16}]
        trace:
        - *35
        - *36
        - *37
        - [&101 {id: *19, position: 1, pauses_before: 0, is_uncontended: false}, 7]
        - [&102 {id: *20, position: 1, pauses_before: 0, is_uncontended: false}, 8]
        - [&103 {id: *21, position: 1, pauses_before: 0, is_uncontended: false}, 9]
        - &96 [*47, 11]
        - &97 [*48, 12]
        - *49
        - *50
        reached: 0
        exchanges: []
        endings: *24
        logs: {}
        state:
          clock: {start: 1798583570.10671, length: 6.606666564941406}
          changes:
          - *25
          - *26
          - table: *7
            row: ["13", "2", null]
            count: 1
          - table: *7
            row: ["14", "1", null]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *27
          delay_queues: []
          has_unread_keys: false
      - plan: *51
        fault: null
        steps:
        - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: jobs 15}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - *52
        - *39
        - {slot: A, statement: {Redis: {name: LPUSH, text: LPUSH jobs 15, arguments: [!bytes 'jobs', [49, 53]], keys: [[LPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *53
        - {slot: Worker1, statement: {Sql: [[SELECT id FROM orders WHERE id = $1, ["15"]]]}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Rows: {columns: [id], first: ["15"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *9
        - *10
        - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: jobs 16}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - *54
        - *55
        - {slot: B, statement: {Redis: {name: LPUSH, text: LPUSH jobs 16, arguments: [!bytes 'jobs', [49, 54]], keys: [[LPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *56
        - {slot: Worker1, statement: {Sql: [[SELECT id FROM orders WHERE id = $1, ["16"]]]}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Rows: {columns: [id], first: ["16"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *9
        - *13
        events: [{Answered: 1}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 0}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 2}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Ended: B}, {Answered: 8}, {Answered: 13}, {Answered: 14}]
        trace:
        - *57
        - *31
        - *32
        - *17
        - *18
        - [*58, 10]
        - &117 [*59, 11]
        - &118 [*60, 12]
        - *61
        - *62
        reached: 0
        exchanges: []
        endings: *24
        logs: {}
        state:
          clock: {start: 1798583576.7467184, length: 6.630275726318359}
          changes:
          - *25
          - *26
          - table: *7
            row: ["15", "1", null]
            count: 1
          - table: *7
            row: ["16", "2", null]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *27
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: {order: [A, Worker, Worker, B], pauses: &69 [*43]}
            fault: null
            steps:
            - &70 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: jobs 17}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: jobs 18}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - *28
            - {slot: A, statement: {Redis: {name: LPUSH, text: LPUSH jobs 17, arguments: [!bytes 'jobs', [49, 55]], keys: [[LPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *29
            - *63
            - {slot: Worker1, statement: {Sql: [[SELECT id FROM orders WHERE id = $1, ["17"]]]}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Rows: {columns: [id], first: ["17"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &71 {slot: Worker1, statement: *3, preamble: [], session: {Sql: 6}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: LPUSH, text: LPUSH jobs 18, arguments: [!bytes 'jobs', [49, 56]], keys: [[LPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *64
            - {slot: Worker2, statement: {Sql: [[SELECT id FROM orders WHERE id = $1, ["18"]]]}, preamble: [], session: {Sql: 8}, stage: Delivered, reply: {Rows: {columns: [id], first: ["18"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *65
            - &72 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 1}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - &73 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 2}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 1}, {Answered: 7}, {Paused: 8}, {Answered: 6}, {Answered: 9}, {Answered: 2}, {Answered: 10}, {Ended: B}, {Answered: 11}, {Answered: 12}, {Answered: 8}]
            trace:
            - &116 [*41, 3]
            - &106 [*66, 4]
            - &107 [*67, 5]
            - &77 [*68, 7]
            - [&129 {id: *14, position: 3, pauses_before: 1, is_uncontended: false}, 6]
            - &130 [{id: *15, position: 3, pauses_before: 1, is_uncontended: false}, 9]
            - &131 [{id: *16, position: 3, pauses_before: 1, is_uncontended: false}, 10]
            - &78 [{id: *22, position: 2, pauses_before: 1, is_uncontended: false}, 11]
            - &79 [{id: *43, position: 2, pauses_before: 1, is_uncontended: false}, 12]
            - &80 [{id: *23, position: 1, pauses_before: 1, is_uncontended: false}, 8]
            reached: 1
            exchanges: []
            endings: *24
            logs: {}
            state:
              clock: {start: 1798583585.0251565, length: 5.328577041625977}
              changes:
              - *25
              - *26
              - table: *7
                row: ["17", "1", null]
                count: 1
              - table: *7
                row: ["18", "2", null]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *27
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 3
      - Schedule:
          run:
            plan: {order: [B, Worker, Worker, A], pauses: *69}
            fault: null
            steps:
            - *70
            - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: jobs 19}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - *28
            - &126 {slot: B, statement: *8, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *2, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: LPUSH, text: LPUSH jobs 19, arguments: [!bytes 'jobs', [49, 57]], keys: [[LPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &127 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: jobs 20}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: {Sql: [[SELECT id FROM orders WHERE id = $1, ["19"]]]}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Rows: {columns: [id], first: ["19"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *71
            - {slot: A, statement: {Redis: {name: LPUSH, text: LPUSH jobs 20, arguments: [!bytes 'jobs', [50, 48]], keys: [[LPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *29
            - {slot: Worker2, statement: {Sql: [[SELECT id FROM orders WHERE id = $1, ["20"]]]}, preamble: [], session: {Sql: 8}, stage: Delivered, reply: {Rows: {columns: [id], first: ["20"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *65
            - *72
            - *73
            events: [{Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 1}, {Answered: 7}, {Paused: 8}, {Answered: 2}, {Answered: 9}, {Answered: 6}, {Answered: 10}, {Ended: A}, {Answered: 11}, {Answered: 12}, {Answered: 8}]
            trace:
            - [*74, 3]
            - &84 [*75, 4]
            - &85 [*76, 5]
            - *77
            - [{id: *19, position: 3, pauses_before: 1, is_uncontended: false}, 2]
            - [{id: *20, position: 3, pauses_before: 1, is_uncontended: false}, 9]
            - [{id: *21, position: 3, pauses_before: 1, is_uncontended: false}, 10]
            - *78
            - *79
            - *80
            reached: 1
            exchanges: []
            endings: *24
            logs: {}
            state:
              clock: {start: 1798583590.4533267, length: 5.442385911941528}
              changes:
              - *25
              - *26
              - table: *7
                row: ["19", "2", null]
                count: 1
              - table: *7
                row: ["20", "1", null]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *27
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Reference:
          plan: *81
          fault: null
          steps:
          - *10
          - *46
          - *33
          - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: jobs 27}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Redis: {name: LPUSH, text: LPUSH jobs 27, arguments: [!bytes 'jobs', [50, 55]], keys: [[LPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *34
          - {slot: Worker1, statement: {Sql: [[SELECT id FROM orders WHERE id = $1, ["27"]]]}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Rows: {columns: [id], first: ["27"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *9
          - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: jobs 28}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *46
          - *82
          - {slot: A, statement: {Redis: {name: LPUSH, text: LPUSH jobs 28, arguments: [!bytes 'jobs', [50, 56]], keys: [[LPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *83
          - *11
          - {slot: Worker1, statement: {Sql: [[SELECT id FROM orders WHERE id = $1, ["28"]]]}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Rows: {columns: [id], first: ["28"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *9
          - *13
          events: [{Answered: 2}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 3}, {Answered: 6}, {Answered: 7}, {Answered: 10}, {Answered: 11}, {Answered: 8}, {Answered: 12}, {Answered: 9}, {Ended: A}, {Answered: 14}, {Answered: 15}]
          trace:
          - *35
          - *84
          - *85
          - &120 [*68, 6]
          - &121 [*86, 7]
          - *87
          - *88
          - *89
          - &114 [*90, 14]
          - &115 [*91, 15]
          reached: 0
          exchanges: []
          endings: *24
          logs: {}
          state:
            clock: {start: 1798583614.2265952, length: 6.833442687988281}
            changes:
            - *25
            - *26
            - table: *7
              row: ["27", "2", null]
              count: 1
            - table: *7
              row: ["28", "1", null]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *27
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *92
          fault: null
          steps:
          - *10
          - *46
          - *28
          - {slot: A, statement: {Redis: {name: LPUSH, text: LPUSH jobs 29, arguments: [!bytes 'jobs', [50, 57]], keys: [[LPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *29
          - *10
          - *46
          - *63
          - {slot: B, statement: {Redis: {name: LPUSH, text: LPUSH jobs 30, arguments: [!bytes 'jobs', [51, 48]], keys: [[LPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *64
          - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: jobs 29}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: {Sql: [[SELECT id FROM orders WHERE id = $1, ["29"]]]}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Rows: {columns: [id], first: ["29"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *40
          - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: jobs 30}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *11
          - {slot: Worker1, statement: {Sql: [[SELECT id FROM orders WHERE id = $1, ["30"]]]}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Rows: {columns: [id], first: ["30"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *40
          - *13
          events: [{Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Ended: B}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 15}, {Answered: 16}]
          trace:
          - *30
          - *31
          - *32
          - *93
          - *94
          - *95
          - *96
          - *97
          - *49
          - *50
          reached: 0
          exchanges: []
          endings: *24
          logs: {}
          state:
            clock: {start: 1798583621.0855997, length: 6.770430564880371}
            changes:
            - *25
            - *26
            - table: *7
              row: ["29", "1", null]
              count: 1
            - table: *7
              row: ["30", "2", null]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *27
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *98
          fault: null
          steps:
          - *10
          - *46
          - *33
          - {slot: B, statement: {Redis: {name: LPUSH, text: LPUSH jobs 31, arguments: [!bytes 'jobs', [51, 49]], keys: [[LPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *34
          - *10
          - *46
          - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: jobs 31}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *11
          - *99
          - {slot: A, statement: {Redis: {name: LPUSH, text: LPUSH jobs 32, arguments: [!bytes 'jobs', [51, 50]], keys: [[LPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *100
          - {slot: Worker1, statement: {Sql: [[SELECT id FROM orders WHERE id = $1, ["31"]]]}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Rows: {columns: [id], first: ["31"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *40
          - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: jobs 32}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: {Sql: [[SELECT id FROM orders WHERE id = $1, ["32"]]]}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Rows: {columns: [id], first: ["32"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *40
          - *13
          events: [{Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: A}, {Answered: 7}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Answered: 16}]
          trace:
          - *35
          - *36
          - *37
          - [*101, 9]
          - &111 [*102, 10]
          - &112 [*103, 11]
          - *104
          - *105
          - *49
          - *50
          reached: 0
          exchanges: []
          endings: *24
          logs: {}
          state:
            clock: {start: 1798583627.9156725, length: 7.733080863952637}
            changes:
            - *25
            - *26
            - table: *7
              row: ["31", "2", null]
              count: 1
            - table: *7
              row: ["32", "1", null]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *27
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *51
          fault: null
          steps:
          - *10
          - *46
          - *28
          - {slot: A, statement: {Redis: {name: LPUSH, text: LPUSH jobs 33, arguments: [!bytes 'jobs', [51, 51]], keys: [[LPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *29
          - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: jobs 33}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *46
          - {slot: Worker1, statement: {Sql: [[SELECT id FROM orders WHERE id = $1, ["33"]]]}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Rows: {columns: [id], first: ["33"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *9
          - *10
          - *10
          - *46
          - *55
          - {slot: B, statement: {Redis: {name: LPUSH, text: LPUSH jobs 34, arguments: [!bytes 'jobs', [51, 52]], keys: [[LPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *56
          - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: jobs 34}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *11
          - {slot: Worker1, statement: {Sql: [[SELECT id FROM orders WHERE id = $1, ["34"]]]}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Rows: {columns: [id], first: ["34"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *9
          - *13
          events: [{Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 5}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 6}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Ended: B}, {Answered: 15}, {Answered: 17}, {Answered: 18}]
          trace:
          - *30
          - *31
          - *32
          - *77
          - &113 [*86, 8]
          - &122 [*58, 12]
          - &123 [*59, 13]
          - [*60, 14]
          - [*90, 17]
          - [*91, 18]
          reached: 0
          exchanges: []
          endings: *24
          logs: {}
          state:
            clock: {start: 1798583635.7109597, length: 10.071045160293579}
            changes:
            - *25
            - *26
            - table: *7
              row: ["33", "1", null]
              count: 1
            - table: *7
              row: ["34", "2", null]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *27
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *92
          fault: null
          steps:
          - *10
          - *46
          - *28
          - *10
          - {slot: A, statement: {Redis: {name: LPUSH, text: LPUSH jobs 35, arguments: [!bytes 'jobs', [51, 53]], keys: [[LPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *29
          - *46
          - *10
          - *46
          - *63
          - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: jobs 35}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Redis: {name: LPUSH, text: LPUSH jobs 36, arguments: [!bytes 'jobs', [51, 54]], keys: [[LPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *64
          - *11
          - {slot: Worker1, statement: {Sql: [[SELECT id FROM orders WHERE id = $1, ["35"]]]}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Rows: {columns: [id], first: ["35"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *40
          - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: jobs 36}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: {Sql: [[SELECT id FROM orders WHERE id = $1, ["36"]]]}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Rows: {columns: [id], first: ["36"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *40
          - *13
          events: [{Answered: 2}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 9}, {Answered: 11}, {Answered: 12}, {Ended: B}, {Answered: 10}, {Answered: 14}, {Answered: 15}, {Answered: 16}, {Answered: 17}, {Answered: 18}]
          trace:
          - *30
          - *106
          - *107
          - [*108, 9]
          - [*109, 11]
          - [*110, 12]
          - [*47, 14]
          - [*48, 15]
          - [*44, 17]
          - [*45, 18]
          reached: 0
          exchanges: []
          endings: *24
          logs: {}
          state:
            clock: {start: 1798583645.8547509, length: 9.817944049835205}
            changes:
            - *25
            - *26
            - table: *7
              row: ["35", "1", null]
              count: 1
            - table: *7
              row: ["36", "2", null]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *27
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *98
          fault: null
          steps:
          - *10
          - *46
          - *33
          - {slot: B, statement: {Redis: {name: LPUSH, text: LPUSH jobs 37, arguments: [!bytes 'jobs', [51, 55]], keys: [[LPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *34
          - *10
          - *46
          - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: jobs 37}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *99
          - *11
          - {slot: A, statement: {Redis: {name: LPUSH, text: LPUSH jobs 38, arguments: [!bytes 'jobs', [51, 56]], keys: [[LPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *100
          - {slot: Worker1, statement: {Sql: [[SELECT id FROM orders WHERE id = $1, ["37"]]]}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Rows: {columns: [id], first: ["37"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *40
          - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: jobs 38}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: {Sql: [[SELECT id FROM orders WHERE id = $1, ["38"]]]}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Rows: {columns: [id], first: ["38"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *40
          - *13
          events: [{Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 8}, {Answered: 10}, {Answered: 11}, {Ended: A}, {Answered: 7}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Answered: 16}]
          trace:
          - *35
          - *36
          - *37
          - [*101, 8]
          - *111
          - *112
          - *104
          - *105
          - *49
          - *50
          reached: 0
          exchanges: []
          endings: *24
          logs: {}
          state:
            clock: {start: 1798583655.76738, length: 7.434206962585449}
            changes:
            - *25
            - *26
            - table: *7
              row: ["37", "2", null]
              count: 1
            - table: *7
              row: ["38", "1", null]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *27
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *81
          fault: null
          steps:
          - *10
          - *46
          - *33
          - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: jobs 39}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Redis: {name: LPUSH, text: LPUSH jobs 39, arguments: [!bytes 'jobs', [51, 57]], keys: [[LPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *34
          - *46
          - {slot: Worker1, statement: {Sql: [[SELECT id FROM orders WHERE id = $1, ["39"]]]}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Rows: {columns: [id], first: ["39"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *9
          - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: jobs 40}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *82
          - {slot: A, statement: {Redis: {name: LPUSH, text: LPUSH jobs 40, arguments: [!bytes 'jobs', [52, 48]], keys: [[LPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *83
          - *11
          - {slot: Worker1, statement: {Sql: [[SELECT id FROM orders WHERE id = $1, ["40"]]]}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Rows: {columns: [id], first: ["40"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *9
          - *13
          events: [{Answered: 2}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 3}, {Answered: 7}, {Answered: 8}, {Answered: 10}, {Answered: 11}, {Answered: 9}, {Answered: 12}, {Answered: 6}, {Ended: A}, {Answered: 14}, {Answered: 15}]
          trace:
          - *35
          - *84
          - *85
          - *77
          - *113
          - *87
          - *88
          - *89
          - *114
          - *115
          reached: 0
          exchanges: []
          endings: *24
          logs: {}
          state:
            clock: {start: 1798583663.301854, length: 8.173875331878662}
            changes:
            - *25
            - *26
            - table: *7
              row: ["39", "2", null]
              count: 1
            - table: *7
              row: ["40", "1", null]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *27
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *51
          fault: null
          steps:
          - *10
          - *46
          - *33
          - &133 {slot: A, statement: *12, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *2, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Redis: {name: LPUSH, text: LPUSH jobs 41, arguments: [!bytes 'jobs', [52, 49]], keys: [[LPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &134 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: jobs 41}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *11
          - {slot: Worker1, statement: {Sql: [[SELECT id FROM orders WHERE id = $1, ["41"]]]}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Rows: {columns: [id], first: ["41"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *71
          - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: jobs 42}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Redis: {name: LPUSH, text: LPUSH jobs 42, arguments: [!bytes 'jobs', [52, 50]], keys: [[LPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *34
          - {slot: Worker1, statement: {Sql: [[SELECT id FROM orders WHERE id = $1, ["42"]]]}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Rows: {columns: [id], first: ["42"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *71
          - *13
          events: [{Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 6}, {Answered: 8}, {Answered: 9}, {Answered: 2}, {Answered: 11}, {Answered: 10}, {Answered: 12}, {Ended: B}, {Answered: 13}, {Answered: 14}]
          trace:
          - *116
          - *106
          - *107
          - &124 [*68, 8]
          - &125 [*86, 9]
          - [*58, 2]
          - *117
          - *118
          - *61
          - *62
          reached: 0
          exchanges: []
          endings: *24
          logs: {}
          state:
            clock: {start: 1798583671.516176, length: 5.8582539558410645}
            changes:
            - *25
            - *26
            - table: *7
              row: ["41", "1", null]
              count: 1
            - table: *7
              row: ["42", "2", null]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *27
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *51
          fault: null
          steps:
          - *70
          - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: jobs 43}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *28
          - {slot: A, statement: {Redis: {name: LPUSH, text: LPUSH jobs 43, arguments: [!bytes 'jobs', [52, 51]], keys: [[LPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *29
          - *70
          - {slot: Worker1, statement: {Sql: [[SELECT id FROM orders WHERE id = $1, ["43"]]]}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Rows: {columns: [id], first: ["43"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *9
          - &119 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *119
          - *70
          - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: jobs 44}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *55
          - {slot: B, statement: {Redis: {name: LPUSH, text: LPUSH jobs 44, arguments: [!bytes 'jobs', [52, 52]], keys: [[LPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *72
          - *56
          - {slot: Worker1, statement: {Sql: [[SELECT id FROM orders WHERE id = $1, ["44"]]]}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Rows: {columns: [id], first: ["44"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *9
          - *73
          events: [{Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 1}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 5}, {Answered: 12}, {Answered: 13}, {Answered: 15}, {Ended: B}, {Answered: 11}, {Answered: 16}, {Answered: 17}]
          trace:
          - *30
          - *31
          - *32
          - *120
          - *121
          - *122
          - *123
          - [*60, 15]
          - [*90, 16]
          - [*91, 17]
          reached: 0
          exchanges: []
          endings: *24
          logs: {}
          state:
            clock: {start: 1798583677.4309258, length: 8.37447714805603}
            changes:
            - *25
            - *26
            - table: *7
              row: ["43", "1", null]
              count: 1
            - table: *7
              row: ["44", "2", null]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *27
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *51
          fault: null
          steps:
          - *10
          - *46
          - *28
          - {slot: A, statement: {Redis: {name: LPUSH, text: LPUSH jobs 45, arguments: [!bytes 'jobs', [52, 53]], keys: [[LPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *29
          - *63
          - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: jobs 45}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *11
          - {slot: Worker1, statement: {Sql: [[SELECT id FROM orders WHERE id = $1, ["45"]]]}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Rows: {columns: [id], first: ["45"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *71
          - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: jobs 46}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Redis: {name: LPUSH, text: LPUSH jobs 46, arguments: [!bytes 'jobs', [52, 54]], keys: [[LPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *64
          - {slot: Worker1, statement: {Sql: [[SELECT id FROM orders WHERE id = $1, ["46"]]]}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Rows: {columns: [id], first: ["46"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *71
          - *13
          events: [{Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 6}, {Answered: 8}, {Answered: 9}, {Answered: 5}, {Answered: 11}, {Answered: 10}, {Answered: 12}, {Ended: B}, {Answered: 13}, {Answered: 14}]
          trace:
          - *30
          - *31
          - *32
          - *124
          - *125
          - [*58, 5]
          - *117
          - *118
          - *61
          - *62
          reached: 0
          exchanges: []
          endings: *24
          logs: {}
          state:
            clock: {start: 1798583685.848632, length: 5.659281969070435}
            changes:
            - *25
            - *26
            - table: *7
              row: ["45", "1", null]
              count: 1
            - table: *7
              row: ["46", "2", null]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *27
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *81
          fault: null
          steps:
          - *70
          - *119
          - *72
          - *28
          - *126
          - {slot: B, statement: {Redis: {name: LPUSH, text: LPUSH jobs 47, arguments: [!bytes 'jobs', [52, 55]], keys: [[LPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *127
          - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: jobs 47}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: {Sql: [[SELECT id FROM orders WHERE id = $1, ["47"]]]}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Rows: {columns: [id], first: ["47"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *71
          - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: jobs 48}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Redis: {name: LPUSH, text: LPUSH jobs 48, arguments: [!bytes 'jobs', [52, 56]], keys: [[LPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *29
          - {slot: Worker1, statement: {Sql: [[SELECT id FROM orders WHERE id = $1, ["48"]]]}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Rows: {columns: [id], first: ["48"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *71
          - *73
          events: [{Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 3}, {Answered: 11}, {Answered: 10}, {Answered: 12}, {Ended: A}, {Answered: 13}, {Answered: 14}]
          trace:
          - [*74, 4]
          - [*75, 5]
          - [*76, 6]
          - *124
          - *125
          - [*128, 3]
          - *88
          - *89
          - *61
          - *62
          reached: 0
          exchanges: []
          endings: *24
          logs: {}
          state:
            clock: {start: 1798583691.561496, length: 5.54335618019104}
            changes:
            - *25
            - *26
            - table: *7
              row: ["47", "2", null]
              count: 1
            - table: *7
              row: ["48", "1", null]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *27
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &132 {order: [A, Worker, Worker, B], pauses: [*21]}
            fault: null
            steps:
            - *10
            - *46
            - *28
            - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: jobs 25}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: LPUSH, text: LPUSH jobs 25, arguments: [!bytes 'jobs', [50, 53]], keys: [[LPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *29
            - {slot: Worker1, statement: {Sql: [[SELECT id FROM orders WHERE id = $1, ["25"]]]}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: &135 {Rows: {columns: [id], first: [], count: 0}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: jobs 26}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - *55
            - {slot: B, statement: {Redis: {name: LPUSH, text: LPUSH jobs 26, arguments: [!bytes 'jobs', [50, 54]], keys: [[LPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *56
            - {slot: Worker1, statement: {Sql: [[SELECT id FROM orders WHERE id = $1, ["26"]]]}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Rows: {columns: [id], first: ["26"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *9
            - *13
            - *11
            events: [{Answered: 2}, {Answered: 4}, {Paused: 5}, {Answered: 3}, {Answered: 6}, {Answered: 8}, {Answered: 9}, {Answered: 7}, {Answered: 10}, {Ended: B}, {Answered: 11}, {Answered: 12}, {Answered: 5}, {Answered: 1}, {Ended: A}]
            trace:
            - *30
            - *106
            - [&136 {id: *42, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [*129, 8]
            - *130
            - *131
            - &137 [{id: *22, position: 1, pauses_before: 1, is_uncontended: false}, 11]
            - &138 [{id: *43, position: 1, pauses_before: 1, is_uncontended: false}, 12]
            - [&139 {id: *21, position: 0, pauses_before: 1, is_uncontended: false}, 5]
            reached: 1
            exchanges: []
            endings: *24
            logs: {}
            state:
              clock: {start: 1798583608.5281093, length: 5.625288486480713}
              changes:
              - *25
              - *38
              - table: *7
                row: ["25", "1", null]
                count: 1
              - table: *7
                row: ["26", "2", null]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *27
              delay_queues: []
              has_unread_keys: false
          number: 5
          replays:
          - plan: *132
            fault: null
            steps:
            - *70
            - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: jobs 49}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - *70
            - *33
            - *133
            - {slot: A, statement: {Redis: {name: LPUSH, text: LPUSH jobs 49, arguments: [!bytes 'jobs', [52, 57]], keys: [[LPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *134
            - {slot: Worker1, statement: {Sql: [[SELECT id FROM orders WHERE id = $1, ["49"]]]}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: *135, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: jobs 50}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: LPUSH, text: LPUSH jobs 50, arguments: [!bytes 'jobs', [53, 48]], keys: [[LPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *34
            - {slot: Worker1, statement: {Sql: [[SELECT id FROM orders WHERE id = $1, ["50"]]]}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Rows: {columns: [id], first: ["50"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *71
            - *119
            - *70
            - *119
            - *72
            - *73
            events: [{Answered: 4}, {Answered: 5}, {Paused: 6}, {Answered: 1}, {Answered: 7}, {Answered: 3}, {Answered: 9}, {Answered: 8}, {Answered: 10}, {Ended: B}, {Answered: 11}, {Answered: 12}, {Answered: 6}, {Ended: A}, {Answered: 2}, {Answered: 13}, {Answered: 14}, {Answered: 15}]
            trace:
            - [*41, 4]
            - [*66, 5]
            - [*136, 7]
            - [*129, 3]
            - *130
            - *131
            - *137
            - *138
            - [*139, 6]
            reached: 1
            exchanges: []
            endings: *24
            logs: {}
            state:
              clock: {start: 1798583697.1572354, length: 9.735213994979858}
              changes:
              - *25
              - *38
              - table: *7
                row: ["49", "1", null]
                count: 1
              - table: *7
                row: ["50", "2", null]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *27
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
    follow_ups:
    - - race
      - 5
      - window_end: COMMIT
        sources:
          was_tried: true
          traces: [[{actor: A, label: 2051891830, occurrence: 0}, [{file: kinds.py, line: 206, function: job_before_commit, is_package: false}, &140 {file: kinds.py, line: 252, function: null, is_package: false}]], [{actor: Worker, label: 3927163567, occurrence: 0}, [{file: kinds.py, line: 41, function: one, is_package: false}, &141 {file: kinds.py, line: 217, function: redis_worker, is_package: false}, *140]]]
          naming_table: [[3927163567, *141]]
        fix: Untried
  unchecked: []
  aborted: null
