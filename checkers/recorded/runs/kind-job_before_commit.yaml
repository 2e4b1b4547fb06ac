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
    progress: {coverage: {run: [16, 0], missed: [0, 0], pending: [0, 74]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &27 {order: [A, Worker, Worker, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: Worker1, statement: &1 {Redis: {name: BRPOP, text: BRPOP jobs 2, arguments: [!bytes 'jobs', [50]], keys: [[BRPOP, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: jobs 5}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: &11 {Sql: [[INSERT INTO orders (buyer) VALUES ($1) RETURNING id, ["1"]]]}, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &2 {Written: {matched: 1, changed: 1}}, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: jobs 6}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: LPUSH, text: LPUSH jobs 5, arguments: [!bytes 'jobs', [53]], keys: [[LPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: {Sql: [[SELECT id FROM orders WHERE id = $1, ["5"]]]}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Rows: {columns: [id], first: ["5"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &9 {slot: Worker1, statement: &3 {Sql: [[UPDATE counters SET n = n + 1 WHERE id = $1 RETURNING n, ["1"]]]}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &10 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &12 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 1}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &30 {slot: B, statement: &8 {Sql: [[INSERT INTO orders (buyer) VALUES ($1) RETURNING id, ["2"]]]}, preamble: [BEGIN], session: {Sql: 6}, stage: Delivered, reply: *2, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: LPUSH, text: LPUSH jobs 6, arguments: [!bytes 'jobs', [54]], keys: [[LPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &31 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: {Sql: [[SELECT id FROM orders WHERE id = $1, ["6"]]]}, preamble: [], session: {Sql: 8}, stage: Delivered, reply: {Rows: {columns: [id], first: ["6"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &43 {slot: Worker2, statement: *3, preamble: [], session: {Sql: 8}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: *1, preamble: [], session: {Sql: 3}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 1}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 0}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 9}, {Answered: 10}, {Answered: 2}, {Answered: 11}, {Ended: B}, {Answered: 12}, {Answered: 13}]
        trace:
        - [&32 {id: &18 {actor: A, label: 3151572296, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 1]
        - &33 [&44 {id: &19 {actor: A, label: 2051891830, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &34 [&45 {id: &20 {actor: A, label: 860606716, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - &16 [&46 {id: &63 {actor: Worker, label: 3927163567, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: false}, 5]
        - &17 [&54 {id: &40 {actor: Worker, label: 3825555528, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: false}, 6]
        - [&35 {id: &13 {actor: B, label: 3151572296, occurrence: 0}, position: 3, pauses_before: 0, is_uncontended: false}, 9]
        - [&36 {id: &14 {actor: B, label: 2051891830, occurrence: 0}, position: 3, pauses_before: 0, is_uncontended: false}, 10]
        - [&37 {id: &15 {actor: B, label: 860606716, occurrence: 0}, position: 3, pauses_before: 0, is_uncontended: false}, 11]
        - [&64 {id: &21 {actor: Worker, label: 3927163567, occurrence: 1}, position: 2, pauses_before: 0, is_uncontended: false}, 12]
        - [&65 {id: &22 {actor: Worker, label: 3825555528, occurrence: 1}, position: 2, pauses_before: 0, is_uncontended: false}, 13]
        reached: 0
        exchanges: []
        endings: &23 {A: &4 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: *4}
        logs: {}
        state:
          clock: {start: 1798744765.9944308, length: 6.092297554016113}
          changes:
          - &24 {table: &5 {name: counters, columns: [&6 {name: id, is_key: true, data_type: "", is_generated: false}, {name: n, is_key: false, data_type: "", is_generated: false}], quoted: public.counters, is_view: false}, row: ["1", "0"], count: -1}
          - &25 {table: *5, row: ["1", "2"], count: 1}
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
          ports: &26 [12815, 16275, 21558, 25637, 33979, 36261, 36289, 36341, 36883, 37541, 38169, 38261, 38761, 40119, 41447, 42211, 44379, 45363, 46087, 46317, 46713, 46835]
          delay_queues: []
          has_unread_keys: false
      - plan: &47 {order: [B, Worker, Worker, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: jobs 7}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &28 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &41 {slot: B, statement: *8, preamble: [BEGIN], session: {Sql: 3}, stage: Delivered, reply: *2, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: B, statement: {Redis: {name: LPUSH, text: LPUSH jobs 7, arguments: [!bytes 'jobs', [55]], keys: [[LPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &42 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: {Sql: [[SELECT id FROM orders WHERE id = $1, ["7"]]]}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Rows: {columns: [id], first: ["7"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *9
        - *10
        - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: jobs 8}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &29 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 2}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &48 {slot: A, statement: *11, preamble: [BEGIN], session: {Sql: 6}, stage: Delivered, reply: *2, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: LPUSH, text: LPUSH jobs 8, arguments: [!bytes 'jobs', [56]], keys: [[LPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &49 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: {Sql: [[SELECT id FROM orders WHERE id = $1, ["8"]]]}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Rows: {columns: [id], first: ["8"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *9
        - *12
        events: [{Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 0}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 1}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Ended: A}, {Answered: 8}, {Answered: 13}, {Answered: 14}]
        trace:
        - &75 [&50 {id: *13, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &85 [&51 {id: *14, position: 0, pauses_before: 0, is_uncontended: false}, 3]
        - &86 [&52 {id: *15, position: 0, pauses_before: 0, is_uncontended: false}, 4]
        - *16
        - *17
        - [&55 {id: *18, position: 3, pauses_before: 0, is_uncontended: false}, 10]
        - [&56 {id: *19, position: 3, pauses_before: 0, is_uncontended: false}, 11]
        - [&57 {id: *20, position: 3, pauses_before: 0, is_uncontended: false}, 12]
        - &38 [&58 {id: *21, position: 1, pauses_before: 0, is_uncontended: false}, 13]
        - &39 [&59 {id: *22, position: 1, pauses_before: 0, is_uncontended: false}, 14]
        reached: 0
        exchanges: []
        endings: *23
        logs: {}
        state:
          clock: {start: 1798744772.1398735, length: 6.887510538101196}
          changes:
          - *24
          - *25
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
          ports: *26
          delay_queues: []
          has_unread_keys: false
      - plan: *27
        fault: null
        steps:
        - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: jobs 9}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - *28
        - &60 {slot: A, statement: *11, preamble: [BEGIN], session: {Sql: 3}, stage: Delivered, reply: *2, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: A, statement: {Redis: {name: LPUSH, text: LPUSH jobs 9, arguments: [!bytes 'jobs', [57]], keys: [[LPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - &61 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: {Sql: [[SELECT id FROM orders WHERE id = $1, ["9"]]]}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Rows: {columns: [id], first: ["9"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *9
        - *10
        - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: jobs 10}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - *29
        - *30
        - {slot: B, statement: {Redis: {name: LPUSH, text: LPUSH jobs 10, arguments: [!bytes 'jobs', [49, 48]], keys: [[LPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
        - *31
        - {slot: Worker1, statement: {Sql: [[SELECT id FROM orders WHERE id = $1, ["10"]]]}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Rows: {columns: [id], first: ["10"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *9
        - *12
        events: &90 [{Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 0}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 1}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Ended: B}, {Answered: 8}, {Answered: 13}, {Answered: 14}]
        trace: &91
        - &69 [*32, 2]
        - *33
        - *34
        - *16
        - *17
        - [*35, 10]
        - &109 [*36, 11]
        - &110 [*37, 12]
        - *38
        - *39
        reached: 0
        exchanges: []
        endings: *23
        logs: {}
        state:
          clock: {start: 1798744779.1032975, length: 7.230679273605347}
          changes:
          - *24
          - *25
          - table: *7
            row: ["10", "2", null]
            count: 1
          - table: *7
            row: ["9", "1", null]
            count: 1
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *26
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: {order: [A, Worker, Worker, B], pauses: &132 [*40], swaps_workers: false}
            fault: null
            steps:
            - *10
            - *28
            - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: jobs 11}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: jobs 12}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - *41
            - &102 {slot: A, statement: *11, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *2, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: A, statement: {Redis: {name: LPUSH, text: LPUSH jobs 11, arguments: [!bytes 'jobs', [49, 49]], keys: [[LPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - &103 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: {Sql: [[SELECT id FROM orders WHERE id = $1, ["11"]]]}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Rows: {columns: [id], first: ["11"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &104 {slot: Worker1, statement: *3, preamble: [], session: {Sql: 6}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: LPUSH, text: LPUSH jobs 12, arguments: [!bytes 'jobs', [49, 50]], keys: [[LPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *42
            - {slot: Worker2, statement: {Sql: [[SELECT id FROM orders WHERE id = $1, ["12"]]]}, preamble: [], session: {Sql: 8}, stage: Delivered, reply: {Rows: {columns: [id], first: ["12"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *43
            - *29
            - *12
            events: [{Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}, {Answered: 2}, {Answered: 8}, {Paused: 9}, {Answered: 4}, {Answered: 10}, {Answered: 3}, {Answered: 11}, {Ended: B}, {Answered: 12}, {Answered: 13}, {Answered: 9}]
            trace:
            - &105 [*32, 5]
            - &106 [*44, 6]
            - &107 [*45, 7]
            - &53 [*46, 8]
            - [&120 {id: *13, position: 3, pauses_before: 1, is_uncontended: false}, 4]
            - [&121 {id: *14, position: 3, pauses_before: 1, is_uncontended: false}, 10]
            - [&122 {id: *15, position: 3, pauses_before: 1, is_uncontended: false}, 11]
            - &136 [{id: *21, position: 2, pauses_before: 1, is_uncontended: false}, 12]
            - &137 [{id: *40, position: 2, pauses_before: 1, is_uncontended: false}, 13]
            - &138 [{id: *22, position: 1, pauses_before: 1, is_uncontended: false}, 9]
            reached: 1
            exchanges: []
            endings: *23
            logs: {}
            state:
              clock: {start: 1798744788.8425384, length: 7.182919263839722}
              changes:
              - *24
              - *25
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
              ports: *26
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 6
      - Reference:
          plan: *47
          fault: null
          steps:
          - *10
          - *28
          - *10
          - *41
          - {slot: B, statement: {Redis: {name: LPUSH, text: LPUSH jobs 19, arguments: [!bytes 'jobs', [49, 57]], keys: [[LPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *42
          - *28
          - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: jobs 19}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: {Sql: [[SELECT id FROM orders WHERE id = $1, ["19"]]]}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Rows: {columns: [id], first: ["19"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *9
          - *10
          - *10
          - *28
          - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: jobs 20}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *29
          - *48
          - {slot: A, statement: {Redis: {name: LPUSH, text: LPUSH jobs 20, arguments: [!bytes 'jobs', [50, 48]], keys: [[LPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *49
          - {slot: Worker1, statement: {Sql: [[SELECT id FROM orders WHERE id = $1, ["20"]]]}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Rows: {columns: [id], first: ["20"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *9
          - *12
          events: [{Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 6}, {Answered: 15}, {Answered: 16}, {Answered: 17}, {Ended: A}, {Answered: 13}, {Answered: 18}, {Answered: 19}]
          trace:
          - &119 [*50, 3]
          - &76 [*51, 4]
          - &77 [*52, 5]
          - *53
          - &108 [*54, 9]
          - [*55, 15]
          - [*56, 16]
          - [*57, 17]
          - &115 [*58, 18]
          - &116 [*59, 19]
          reached: 0
          exchanges: []
          endings: *23
          logs: {}
          state:
            clock: {start: 1798744817.3005943, length: 11.016381740570068}
            changes:
            - *24
            - *25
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
            ports: *26
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: &66 {order: [A, B, Worker, Worker], pauses: [], swaps_workers: false}
          fault: null
          steps:
          - *10
          - *28
          - *10
          - *60
          - {slot: A, statement: {Redis: {name: LPUSH, text: LPUSH jobs 21, arguments: [!bytes 'jobs', [50, 49]], keys: [[LPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *28
          - *61
          - *10
          - *28
          - *10
          - *28
          - &67 {slot: B, statement: *8, preamble: [BEGIN], session: {Sql: 5}, stage: Delivered, reply: *2, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Redis: {name: LPUSH, text: LPUSH jobs 22, arguments: [!bytes 'jobs', [50, 50]], keys: [[LPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - &68 {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: jobs 21}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *29
          - {slot: Worker1, statement: {Sql: [[SELECT id FROM orders WHERE id = $1, ["21"]]]}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Rows: {columns: [id], first: ["21"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &62 {slot: Worker1, statement: *3, preamble: [], session: {Sql: 7}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: jobs 22}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: {Sql: [[SELECT id FROM orders WHERE id = $1, ["22"]]]}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Rows: {columns: [id], first: ["22"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *62
          - *12
          events: [{Answered: 3}, {Answered: 4}, {Answered: 6}, {Ended: A}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: B}, {Answered: 14}, {Answered: 16}, {Answered: 17}, {Answered: 18}, {Answered: 19}, {Answered: 20}]
          trace:
          - &113 [*32, 3]
          - &114 [*44, 4]
          - [*45, 6]
          - [&70 {id: *13, position: 1, pauses_before: 0, is_uncontended: false}, 11]
          - [&71 {id: *14, position: 1, pauses_before: 0, is_uncontended: false}, 12]
          - [&72 {id: *15, position: 1, pauses_before: 0, is_uncontended: false}, 13]
          - &98 [&73 {id: *63, position: 2, pauses_before: 0, is_uncontended: false}, 16]
          - &99 [&74 {id: *40, position: 2, pauses_before: 0, is_uncontended: false}, 17]
          - &100 [*64, 19]
          - &101 [*65, 20]
          reached: 0
          exchanges: []
          endings: *23
          logs: {}
          state:
            clock: {start: 1798744828.38893, length: 10.826930046081543}
            changes:
            - *24
            - *25
            - table: *7
              row: ["21", "1", null]
              count: 1
            - table: *7
              row: ["22", "2", null]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *26
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *66
          fault: null
          steps:
          - *10
          - *28
          - *60
          - {slot: A, statement: {Redis: {name: LPUSH, text: LPUSH jobs 23, arguments: [!bytes 'jobs', [50, 51]], keys: [[LPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *61
          - *10
          - *28
          - *10
          - *28
          - *67
          - {slot: B, statement: {Redis: {name: LPUSH, text: LPUSH jobs 24, arguments: [!bytes 'jobs', [50, 52]], keys: [[LPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *68
          - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: jobs 23}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *29
          - {slot: Worker1, statement: {Sql: [[SELECT id FROM orders WHERE id = $1, ["23"]]]}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Rows: {columns: [id], first: ["23"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *62
          - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: jobs 24}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: {Sql: [[SELECT id FROM orders WHERE id = $1, ["24"]]]}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Rows: {columns: [id], first: ["24"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *62
          - *12
          events: [{Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}, {Answered: 12}, {Answered: 14}, {Answered: 15}, {Answered: 16}, {Answered: 17}, {Answered: 18}]
          trace:
          - *69
          - *33
          - *34
          - &92 [*70, 9]
          - &93 [*71, 10]
          - &94 [*72, 11]
          - &78 [*73, 14]
          - &79 [*74, 15]
          - &80 [*64, 17]
          - &81 [*65, 18]
          reached: 0
          exchanges: []
          endings: *23
          logs: {}
          state:
            clock: {start: 1798744839.303714, length: 9.107590198516846}
            changes:
            - *24
            - *25
            - table: *7
              row: ["23", "1", null]
              count: 1
            - table: *7
              row: ["24", "2", null]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *26
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: &82 {order: [B, A, Worker, Worker], pauses: [], swaps_workers: false}
          fault: null
          steps:
          - *10
          - *28
          - *41
          - *10
          - {slot: B, statement: {Redis: {name: LPUSH, text: LPUSH jobs 25, arguments: [!bytes 'jobs', [50, 53]], keys: [[LPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *42
          - *28
          - *10
          - *28
          - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: jobs 25}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *29
          - &83 {slot: A, statement: *11, preamble: [BEGIN], session: {Sql: 5}, stage: Delivered, reply: *2, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: A, statement: {Redis: {name: LPUSH, text: LPUSH jobs 26, arguments: [!bytes 'jobs', [50, 54]], keys: [[LPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - &84 {slot: A, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: {Sql: [[SELECT id FROM orders WHERE id = $1, ["25"]]]}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Rows: {columns: [id], first: ["25"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *62
          - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: jobs 26}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: {Sql: [[SELECT id FROM orders WHERE id = $1, ["26"]]]}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Rows: {columns: [id], first: ["26"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *62
          - *12
          events: [{Answered: 2}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: A}, {Answered: 9}, {Answered: 14}, {Answered: 15}, {Answered: 16}, {Answered: 17}, {Answered: 18}]
          trace:
          - *75
          - *76
          - *77
          - &95 [&87 {id: *18, position: 1, pauses_before: 0, is_uncontended: false}, 11]
          - &96 [&88 {id: *19, position: 1, pauses_before: 0, is_uncontended: false}, 12]
          - &97 [&89 {id: *20, position: 1, pauses_before: 0, is_uncontended: false}, 13]
          - *78
          - *79
          - *80
          - *81
          reached: 0
          exchanges: []
          endings: *23
          logs: {}
          state:
            clock: {start: 1798744848.4874146, length: 9.321094989776611}
            changes:
            - *24
            - *25
            - table: *7
              row: ["25", "2", null]
              count: 1
            - table: *7
              row: ["26", "1", null]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *26
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *82
          fault: null
          steps:
          - *10
          - *28
          - *41
          - {slot: B, statement: {Redis: {name: LPUSH, text: LPUSH jobs 27, arguments: [!bytes 'jobs', [50, 55]], keys: [[LPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *42
          - *10
          - *28
          - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: jobs 27}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *29
          - *83
          - {slot: A, statement: {Redis: {name: LPUSH, text: LPUSH jobs 28, arguments: [!bytes 'jobs', [50, 56]], keys: [[LPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *84
          - {slot: Worker1, statement: {Sql: [[SELECT id FROM orders WHERE id = $1, ["27"]]]}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Rows: {columns: [id], first: ["27"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *62
          - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: jobs 28}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: {Sql: [[SELECT id FROM orders WHERE id = $1, ["28"]]]}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Rows: {columns: [id], first: ["28"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *62
          - *12
          events: [{Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: A}, {Answered: 7}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Answered: 16}]
          trace:
          - *75
          - *85
          - *86
          - [*87, 9]
          - [*88, 10]
          - [*89, 11]
          - [*73, 12]
          - [*74, 13]
          - [*64, 15]
          - [*65, 16]
          reached: 0
          exchanges: []
          endings: *23
          logs: {}
          state:
            clock: {start: 1798744857.899163, length: 7.794180154800415}
            changes:
            - *24
            - *25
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
            ports: *26
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *27
          fault: null
          steps:
          - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: jobs 29}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *28
          - *60
          - {slot: A, statement: {Redis: {name: LPUSH, text: LPUSH jobs 29, arguments: [!bytes 'jobs', [50, 57]], keys: [[LPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *61
          - {slot: Worker1, statement: {Sql: [[SELECT id FROM orders WHERE id = $1, ["29"]]]}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Rows: {columns: [id], first: ["29"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *9
          - *10
          - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: jobs 30}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *29
          - *30
          - {slot: B, statement: {Redis: {name: LPUSH, text: LPUSH jobs 30, arguments: [!bytes 'jobs', [51, 48]], keys: [[LPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *31
          - {slot: Worker1, statement: {Sql: [[SELECT id FROM orders WHERE id = $1, ["30"]]]}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Rows: {columns: [id], first: ["30"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *9
          - *12
          events: *90
          trace: *91
          reached: 0
          exchanges: []
          endings: *23
          logs: {}
          state:
            clock: {start: 1798744865.8045053, length: 7.651658773422241}
            changes:
            - *24
            - *25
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
            ports: *26
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *66
          fault: null
          steps:
          - *10
          - *28
          - *60
          - {slot: A, statement: {Redis: {name: LPUSH, text: LPUSH jobs 31, arguments: [!bytes 'jobs', [51, 49]], keys: [[LPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *61
          - *10
          - *28
          - *10
          - *28
          - *67
          - {slot: B, statement: {Redis: {name: LPUSH, text: LPUSH jobs 32, arguments: [!bytes 'jobs', [51, 50]], keys: [[LPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *68
          - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: jobs 31}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: {Sql: [[SELECT id FROM orders WHERE id = $1, ["31"]]]}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Rows: {columns: [id], first: ["31"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *62
          - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: jobs 32}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *29
          - {slot: Worker1, statement: {Sql: [[SELECT id FROM orders WHERE id = $1, ["32"]]]}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Rows: {columns: [id], first: ["32"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *62
          - *12
          events: [{Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Ended: B}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Answered: 17}, {Answered: 18}]
          trace:
          - *69
          - *33
          - *34
          - *92
          - *93
          - *94
          - [*73, 13]
          - [*74, 14]
          - *80
          - *81
          reached: 0
          exchanges: []
          endings: *23
          logs: {}
          state:
            clock: {start: 1798744873.5179667, length: 8.658384799957275}
            changes:
            - *24
            - *25
            - table: *7
              row: ["31", "1", null]
              count: 1
            - table: *7
              row: ["32", "2", null]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *26
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *82
          fault: null
          steps:
          - *10
          - *28
          - *41
          - {slot: B, statement: {Redis: {name: LPUSH, text: LPUSH jobs 33, arguments: [!bytes 'jobs', [51, 51]], keys: [[LPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *42
          - *10
          - *28
          - *10
          - *28
          - *10
          - *28
          - *83
          - {slot: A, statement: {Redis: {name: LPUSH, text: LPUSH jobs 34, arguments: [!bytes 'jobs', [51, 52]], keys: [[LPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Value: "2"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *84
          - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: jobs 33}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *29
          - {slot: Worker1, statement: {Sql: [[SELECT id FROM orders WHERE id = $1, ["33"]]]}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Rows: {columns: [id], first: ["33"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *62
          - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: jobs 34}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: {Sql: [[SELECT id FROM orders WHERE id = $1, ["34"]]]}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Rows: {columns: [id], first: ["34"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *62
          - *12
          events: [{Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: B}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Ended: A}, {Answered: 14}, {Answered: 16}, {Answered: 17}, {Answered: 18}, {Answered: 19}, {Answered: 20}]
          trace:
          - *75
          - *85
          - *86
          - *95
          - *96
          - *97
          - *98
          - *99
          - *100
          - *101
          reached: 0
          exchanges: []
          endings: *23
          logs: {}
          state:
            clock: {start: 1798744882.2491302, length: 11.15737795829773}
            changes:
            - *24
            - *25
            - table: *7
              row: ["33", "2", null]
              count: 1
            - table: *7
              row: ["34", "1", null]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *26
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *47
          fault: null
          steps:
          - *10
          - *28
          - *10
          - *28
          - *41
          - {slot: B, statement: {Redis: {name: LPUSH, text: LPUSH jobs 35, arguments: [!bytes 'jobs', [51, 53]], keys: [[LPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *42
          - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: jobs 35}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *28
          - {slot: Worker1, statement: {Sql: [[SELECT id FROM orders WHERE id = $1, ["35"]]]}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Rows: {columns: [id], first: ["35"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *9
          - *10
          - *10
          - *28
          - *10
          - *28
          - *48
          - {slot: A, statement: {Redis: {name: LPUSH, text: LPUSH jobs 36, arguments: [!bytes 'jobs', [51, 54]], keys: [[LPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *49
          - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: jobs 36}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *29
          - {slot: Worker1, statement: {Sql: [[SELECT id FROM orders WHERE id = $1, ["36"]]]}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Rows: {columns: [id], first: ["36"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *9
          - *12
          events: [{Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 7}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 8}, {Answered: 16}, {Answered: 17}, {Answered: 18}, {Ended: A}, {Answered: 19}, {Answered: 21}, {Answered: 22}]
          trace:
          - &133 [*50, 4]
          - &134 [*51, 5]
          - &135 [*52, 6]
          - [*46, 9]
          - [*54, 10]
          - [*55, 16]
          - [*56, 17]
          - [*57, 18]
          - [*58, 21]
          - [*59, 22]
          reached: 0
          exchanges: []
          endings: *23
          logs: {}
          state:
            clock: {start: 1798744893.5396907, length: 13.587265491485596}
            changes:
            - *24
            - *25
            - table: *7
              row: ["35", "2", null]
              count: 1
            - table: *7
              row: ["36", "1", null]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *26
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *27
          fault: null
          steps:
          - *10
          - *28
          - *41
          - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: jobs 37}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *29
          - *102
          - {slot: A, statement: {Redis: {name: LPUSH, text: LPUSH jobs 37, arguments: [!bytes 'jobs', [51, 55]], keys: [[LPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *103
          - {slot: Worker1, statement: {Sql: [[SELECT id FROM orders WHERE id = $1, ["37"]]]}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Rows: {columns: [id], first: ["37"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *104
          - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: jobs 38}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Redis: {name: LPUSH, text: LPUSH jobs 38, arguments: [!bytes 'jobs', [51, 56]], keys: [[LPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *42
          - {slot: Worker1, statement: {Sql: [[SELECT id FROM orders WHERE id = $1, ["38"]]]}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Rows: {columns: [id], first: ["38"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *104
          - *12
          events: [{Answered: 5}, {Answered: 6}, {Answered: 7}, {Ended: A}, {Answered: 3}, {Answered: 8}, {Answered: 9}, {Answered: 2}, {Answered: 11}, {Answered: 10}, {Answered: 12}, {Ended: B}, {Answered: 13}, {Answered: 14}]
          trace:
          - *105
          - *106
          - *107
          - *53
          - *108
          - [*35, 2]
          - *109
          - *110
          - *38
          - *39
          reached: 0
          exchanges: []
          endings: *23
          logs: {}
          state:
            clock: {start: 1798744907.211949, length: 6.778155088424683}
            changes:
            - *24
            - *25
            - table: *7
              row: ["37", "1", null]
              count: 1
            - table: *7
              row: ["38", "2", null]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *26
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *27
          fault: null
          steps:
          - &111 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - &112 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: nil}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *111
          - *60
          - {slot: A, statement: {Redis: {name: LPUSH, text: LPUSH jobs 39, arguments: [!bytes 'jobs', [51, 57]], keys: [[LPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *61
          - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: jobs 39}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: {Sql: [[SELECT id FROM orders WHERE id = $1, ["39"]]]}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Rows: {columns: [id], first: ["39"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *9
          - *112
          - *111
          - *112
          - *111
          - *30
          - {slot: B, statement: {Redis: {name: LPUSH, text: LPUSH jobs 40, arguments: [!bytes 'jobs', [52, 48]], keys: [[LPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *31
          - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: jobs 40}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - &117 {slot: Worker2, statement: *1, preamble: [], session: {Sql: 1}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: {Sql: [[SELECT id FROM orders WHERE id = $1, ["40"]]]}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Rows: {columns: [id], first: ["40"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *9
          - &118 {slot: Worker1, statement: *1, preamble: [], session: {Sql: 2}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: A}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Ended: B}, {Answered: 16}, {Answered: 18}, {Answered: 19}]
          trace:
          - *113
          - *114
          - [*45, 5]
          - [*46, 7]
          - [*54, 8]
          - [*35, 13]
          - [*36, 14]
          - [*37, 15]
          - *115
          - *116
          reached: 0
          exchanges: []
          endings: *23
          logs: {}
          state:
            clock: {start: 1798744914.07926, length: 9.434742450714111}
            changes:
            - *24
            - *25
            - table: *7
              row: ["39", "1", null]
              count: 1
            - table: *7
              row: ["40", "2", null]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *26
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *27
          fault: null
          steps:
          - *10
          - *28
          - *60
          - {slot: A, statement: {Redis: {name: LPUSH, text: LPUSH jobs 41, arguments: [!bytes 'jobs', [52, 49]], keys: [[LPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *61
          - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: jobs 41}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *29
          - *67
          - {slot: Worker1, statement: {Sql: [[SELECT id FROM orders WHERE id = $1, ["41"]]]}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Rows: {columns: [id], first: ["41"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *104
          - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: jobs 42}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: B, statement: {Redis: {name: LPUSH, text: LPUSH jobs 42, arguments: [!bytes 'jobs', [52, 50]], keys: [[LPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *68
          - {slot: Worker1, statement: {Sql: [[SELECT id FROM orders WHERE id = $1, ["42"]]]}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Rows: {columns: [id], first: ["42"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *104
          - *12
          events: [{Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 5}, {Answered: 8}, {Answered: 9}, {Answered: 7}, {Answered: 11}, {Answered: 10}, {Answered: 12}, {Ended: B}, {Answered: 13}, {Answered: 14}]
          trace:
          - *69
          - *33
          - *34
          - *53
          - *108
          - [*35, 7]
          - *109
          - *110
          - *38
          - *39
          reached: 0
          exchanges: []
          endings: *23
          logs: {}
          state:
            clock: {start: 1798744923.633365, length: 6.775982618331909}
            changes:
            - *24
            - *25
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
            ports: *26
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *47
          fault: null
          steps:
          - *111
          - *112
          - *111
          - *41
          - {slot: B, statement: {Redis: {name: LPUSH, text: LPUSH jobs 43, arguments: [!bytes 'jobs', [52, 51]], keys: [[LPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *42
          - *83
          - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: jobs 43}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: {Sql: [[SELECT id FROM orders WHERE id = $1, ["43"]]]}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Rows: {columns: [id], first: ["43"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *104
          - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: jobs 44}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *117
          - {slot: A, statement: {Redis: {name: LPUSH, text: LPUSH jobs 44, arguments: [!bytes 'jobs', [52, 52]], keys: [[LPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
          - *84
          - {slot: Worker1, statement: {Sql: [[SELECT id FROM orders WHERE id = $1, ["44"]]]}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Rows: {columns: [id], first: ["44"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *104
          - *118
          events: [{Answered: 3}, {Answered: 4}, {Answered: 5}, {Ended: B}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 6}, {Answered: 12}, {Answered: 10}, {Answered: 13}, {Ended: A}, {Answered: 14}, {Answered: 15}]
          trace:
          - *119
          - *76
          - *77
          - *53
          - *108
          - [*55, 6]
          - [*56, 12]
          - [*57, 13]
          - [*58, 14]
          - [*59, 15]
          reached: 0
          exchanges: []
          endings: *23
          logs: {}
          state:
            clock: {start: 1798744930.4653842, length: 6.357765436172485}
            changes:
            - *24
            - *25
            - table: *7
              row: ["43", "2", null]
              count: 1
            - table: *7
              row: ["44", "1", null]
              count: 1
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *26
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &123 {order: [A, Worker, Worker, B], pauses: [*20], swaps_workers: false}
            fault: null
            steps:
            - *111
            - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: jobs 17}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - *111
            - *41
            - *102
            - {slot: A, statement: {Redis: {name: LPUSH, text: LPUSH jobs 17, arguments: [!bytes 'jobs', [49, 55]], keys: [[LPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *103
            - {slot: Worker1, statement: {Sql: [[SELECT id FROM orders WHERE id = $1, ["17"]]]}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: &124 {Rows: {columns: [id], first: [], count: 0}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: jobs 18}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: LPUSH, text: LPUSH jobs 18, arguments: [!bytes 'jobs', [49, 56]], keys: [[LPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *42
            - {slot: Worker1, statement: {Sql: [[SELECT id FROM orders WHERE id = $1, ["18"]]]}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Rows: {columns: [id], first: ["18"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *104
            - *118
            - *117
            events: [{Answered: 4}, {Answered: 5}, {Paused: 6}, {Answered: 1}, {Answered: 7}, {Answered: 3}, {Answered: 9}, {Answered: 8}, {Answered: 10}, {Ended: B}, {Answered: 11}, {Answered: 12}, {Answered: 6}, {Answered: 2}, {Ended: A}]
            trace:
            - [*32, 4]
            - [*44, 5]
            - [&125 {id: *63, position: 1, pauses_before: 1, is_uncontended: false}, 7]
            - [*120, 3]
            - &126 [*121, 9]
            - &127 [*122, 10]
            - &128 [&143 {id: *21, position: 1, pauses_before: 1, is_uncontended: false}, 11]
            - &129 [&144 {id: *40, position: 1, pauses_before: 1, is_uncontended: false}, 12]
            - [&130 {id: *20, position: 0, pauses_before: 1, is_uncontended: false}, 6]
            reached: 1
            exchanges: []
            endings: *23
            logs: {}
            state:
              clock: {start: 1798744810.463751, length: 6.767751216888428}
              changes:
              - *24
              - &131 {table: *5, row: ["1", "1"], count: 1}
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
              ports: *26
              delay_queues: []
              has_unread_keys: false
          number: 4
          replays:
          - plan: *123
            fault: null
            steps:
            - *111
            - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: jobs 45}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - *111
            - *60
            - {slot: A, statement: {Redis: {name: LPUSH, text: LPUSH jobs 45, arguments: [!bytes 'jobs', [52, 53]], keys: [[LPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *61
            - {slot: Worker1, statement: {Sql: [[SELECT id FROM orders WHERE id = $1, ["45"]]]}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *124, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: jobs 46}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - *30
            - {slot: B, statement: {Redis: {name: LPUSH, text: LPUSH jobs 46, arguments: [!bytes 'jobs', [52, 54]], keys: [[LPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *31
            - {slot: Worker1, statement: {Sql: [[SELECT id FROM orders WHERE id = $1, ["46"]]]}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Rows: {columns: [id], first: ["46"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *9
            - *112
            - *111
            - *112
            - *111
            - *118
            - *117
            events: [{Answered: 3}, {Answered: 4}, {Paused: 5}, {Answered: 1}, {Answered: 6}, {Answered: 8}, {Answered: 9}, {Answered: 7}, {Answered: 10}, {Ended: B}, {Answered: 11}, {Answered: 12}, {Answered: 5}, {Answered: 2}, {Ended: A}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Answered: 16}]
            trace:
            - *113
            - *114
            - [*125, 6]
            - [*120, 8]
            - *126
            - *127
            - *128
            - *129
            - [*130, 5]
            reached: 1
            exchanges: []
            endings: *23
            logs: {}
            state:
              clock: {start: 1798744936.9184024, length: 11.025175094604492}
              changes:
              - *24
              - *131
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
              ports: *26
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - {Window: [[race, 4], {opener: *19, unaffected: []}]}
      - Schedule:
          run:
            plan: {order: [A, Worker, Worker, B], pauses: &139 [*15], swaps_workers: false}
            fault: null
            steps:
            - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: jobs 53}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - *28
            - *60
            - {slot: A, statement: {Redis: {name: LPUSH, text: LPUSH jobs 53, arguments: [!bytes 'jobs', [53, 51]], keys: [[LPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *61
            - *67
            - {slot: Worker1, statement: {Sql: [[SELECT id FROM orders WHERE id = $1, ["53"]]]}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Rows: {columns: [id], first: ["53"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *104
            - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: jobs 54}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: LPUSH, text: LPUSH jobs 54, arguments: [!bytes 'jobs', [53, 52]], keys: [[LPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *68
            - {slot: Worker1, statement: {Sql: [[SELECT id FROM orders WHERE id = $1, ["54"]]]}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: *124, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *12
            - *29
            events: [{Answered: 2}, {Answered: 3}, {Answered: 4}, {Ended: A}, {Answered: 0}, {Answered: 6}, {Answered: 7}, {Answered: 5}, {Answered: 9}, {Answered: 8}, {Paused: 10}, {Answered: 11}, {Answered: 10}, {Ended: B}, {Answered: 1}]
            trace:
            - *69
            - *33
            - *34
            - [*46, 6]
            - [*54, 7]
            - [*35, 5]
            - [*36, 9]
            - *128
            - *127
            reached: 1
            exchanges: []
            endings: *23
            logs: {}
            state:
              clock: {start: 1798744968.9148333, length: 5.592094898223877}
              changes:
              - *24
              - *131
              - table: *7
                row: ["53", "1", null]
                count: 1
              - table: *7
                row: ["54", "2", null]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *26
              delay_queues: []
              has_unread_keys: false
          number: 8
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, Worker, Worker, A], pauses: *132, swaps_workers: false}
            fault: null
            steps:
            - *10
            - *28
            - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 1}, stage: Delivered, reply: {Value: jobs 55}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - *60
            - {slot: B, statement: *8, preamble: [BEGIN], session: {Sql: 4}, stage: Delivered, reply: *2, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: LPUSH, text: LPUSH jobs 55, arguments: [!bytes 'jobs', [53, 53]], keys: [[LPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: *1, preamble: [], session: {Sql: 2}, stage: Delivered, reply: {Value: jobs 56}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: {Sql: [[SELECT id FROM orders WHERE id = $1, ["55"]]]}, preamble: [], session: {Sql: 6}, stage: Delivered, reply: {Rows: {columns: [id], first: ["55"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *104
            - {slot: A, statement: {Redis: {name: LPUSH, text: LPUSH jobs 56, arguments: [!bytes 'jobs', [53, 54]], keys: [[LPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *61
            - {slot: Worker2, statement: {Sql: [[SELECT id FROM orders WHERE id = $1, ["56"]]]}, preamble: [], session: {Sql: 8}, stage: Delivered, reply: {Rows: {columns: [id], first: ["56"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *43
            - *29
            - *12
            events: [{Answered: 4}, {Answered: 5}, {Answered: 6}, {Ended: B}, {Answered: 2}, {Answered: 8}, {Paused: 9}, {Answered: 3}, {Answered: 10}, {Answered: 7}, {Answered: 11}, {Ended: A}, {Answered: 12}, {Answered: 13}, {Answered: 9}]
            trace:
            - *133
            - *134
            - *135
            - *53
            - [&140 {id: *18, position: 3, pauses_before: 1, is_uncontended: false}, 3]
            - [&141 {id: *19, position: 3, pauses_before: 1, is_uncontended: false}, 10]
            - [&142 {id: *20, position: 3, pauses_before: 1, is_uncontended: false}, 11]
            - *136
            - *137
            - *138
            reached: 1
            exchanges: []
            endings: *23
            logs: {}
            state:
              clock: {start: 1798744974.6154628, length: 5.736181735992432}
              changes:
              - *24
              - *25
              - table: *7
                row: ["55", "2", null]
                count: 1
              - table: *7
                row: ["56", "1", null]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *26
              delay_queues: []
              has_unread_keys: false
          number: 9
          replays: []
          controls: []
          has_late_job: false
          count: 6
      - Schedule:
          run:
            plan: {order: [B, Worker, Worker, A], pauses: *139, swaps_workers: false}
            fault: null
            steps:
            - *111
            - {slot: B, statement: *8, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: jobs 61}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Redis: {name: LPUSH, text: LPUSH jobs 61, arguments: [!bytes 'jobs', [54, 49]], keys: [[LPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 4}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - {slot: B, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: {Sql: [[SELECT id FROM orders WHERE id = $1, ["61"]]]}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: *124, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 3}, stage: Delivered, reply: {Value: jobs 62}, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - *48
            - {slot: A, statement: {Redis: {name: LPUSH, text: LPUSH jobs 62, arguments: [!bytes 'jobs', [54, 50]], keys: [[LPUSH, !bytes 'jobs']], script_hash: null, parts: []}}, preamble: [], session: {Sql: 7}, stage: Delivered, reply: {Value: "1"}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, has_written: true, overlaps_job: false, follows_response: false}
            - *49
            - {slot: Worker1, statement: {Sql: [[SELECT id FROM orders WHERE id = $1, ["62"]]]}, preamble: [], session: {Sql: 5}, stage: Delivered, reply: {Rows: {columns: [id], first: ["62"], count: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *9
            - {slot: Worker1, statement: *1, preamble: [], session: {Sql: 3}, stage: Sent, reply: Done, transaction: null, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - *117
            events: [{Answered: 1}, {Answered: 3}, {Paused: 4}, {Answered: 2}, {Answered: 5}, {Answered: 7}, {Answered: 8}, {Answered: 6}, {Answered: 9}, {Ended: A}, {Answered: 10}, {Answered: 11}, {Answered: 4}, {Answered: 0}, {Ended: B}]
            trace:
            - [*50, 1]
            - *85
            - [*125, 5]
            - [*140, 7]
            - [*141, 8]
            - [*142, 9]
            - [*143, 10]
            - [*144, 11]
            - [{id: *15, position: 0, pauses_before: 1, is_uncontended: false}, 4]
            reached: 1
            exchanges: []
            endings: *23
            logs: {}
            state:
              clock: {start: 1798744991.2758732, length: 5.076350450515747}
              changes:
              - *24
              - *131
              - table: *7
                row: ["61", "2", null]
                count: 1
              - table: *7
                row: ["62", "1", null]
                count: 1
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *26
              delay_queues: []
              has_unread_keys: false
          number: 12
          replays: []
          controls: []
          has_late_job: false
          count: 2
    follow_ups: [[race, 4, {window_end: COMMIT, sources: {was_tried: true, traces: [[*19, [{file: kinds.py, line: 206, function: job_before_commit, is_package: false}, {file: kinds.py, line: 252, function: null, is_package: false}]], [*63, [&145 {file: kinds.py, line: 217, function: redis_worker, is_package: false}]]], naming_table: [[3927163567, *145]]}, fix: Untried}]]
  unchecked: []
  independent: []
  aborted: null
