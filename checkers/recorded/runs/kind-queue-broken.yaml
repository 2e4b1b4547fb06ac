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
    progress: {coverage: {run: [10, 0], missed: [0, 0], pending: [0, 64]}, faults: 0, faults_left_out: 0, faults_missed: 0, is_replay: false, is_out_of_time: false, has_suspect: false, is_unfinished: false}
    background_tables: []
    evidence:
      serial:
      - plan: &30 {order: [A, Worker, Worker, B], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: Worker1, statement: &1 {Sql: [['SELECT id FROM jobs WHERE NOT is_done ORDER BY id LIMIT 1 ', []]]}, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["5"], count: 1}}, transaction: 1, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &10 {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &3 {Rows: {columns: [id], first: [], count: 0}}, transaction: 2, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &31 {slot: A, statement: &4 {Sql: [[INSERT INTO jobs DEFAULT VALUES, []]]}, preamble: [], session: {Sql: 3}, stage: Delivered, reply: &2 {Written: {matched: 1, changed: 1}}, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &11 {slot: Worker1, statement: &5 {Sql: [[UPDATE counters SET n = n + 1 WHERE id = $1 RETURNING n, ["1"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: {Sql: [[UPDATE jobs SET is_done = true WHERE id = $1, ["5"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &12 {slot: Worker1, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &13 {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 3, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &14 {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 4, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["6"], count: 1}}, transaction: 5, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 6, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &15 {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 7, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &16 {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 8, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &34 {slot: B, statement: *4, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: *5, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 5, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: {Sql: [[UPDATE jobs SET is_done = true WHERE id = $1, ["6"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 5, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 5, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 9, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &37 {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 10, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &17 {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 11, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Held, reply: Done, transaction: 12, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 13, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &39 {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 14, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 2}, {Ended: A}, {Answered: 0}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 1}, {Answered: 9}, {Answered: 10}, {Answered: 12}, {Ended: B}, {Answered: 8}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Answered: 16}, {Answered: 17}, {Answered: 18}, {Answered: 11}, {Answered: 20}, {Answered: 21}]
        trace:
        - &41 [&99 {id: &22 {actor: A, label: 2975766251, occurrence: 0}, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - &19 [&100 {id: &45 {actor: Worker, label: 3825555528, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: false}, 3]
        - &20 [&101 {id: &46 {actor: Worker, label: 3797576296, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: false}, 4]
        - &21 [&102 {id: &47 {actor: Worker, label: 860606716, occurrence: 0}, position: 1, pauses_before: 0, is_uncontended: false}, 5]
        - &96 [&42 {id: &18 {actor: B, label: 2975766251, occurrence: 0}, position: 3, pauses_before: 0, is_uncontended: false}, 12]
        - &103 [&23 {id: &48 {actor: Worker, label: 3825555528, occurrence: 1}, position: 1, pauses_before: 0, is_uncontended: false}, 13]
        - &104 [&24 {id: &49 {actor: Worker, label: 3797576296, occurrence: 1}, position: 1, pauses_before: 0, is_uncontended: false}, 14]
        - &105 [&25 {id: &50 {actor: Worker, label: 860606716, occurrence: 1}, position: 1, pauses_before: 0, is_uncontended: false}, 15]
        reached: 0
        exchanges: []
        endings: &26 {A: &6 {has_succeeded: true, exit: {Code: 0}, stdout: "", stderr: ""}, B: *6}
        logs: {}
        state:
          clock: {start: 1798744559.5952759, length: 5.493940830230713}
          changes:
          - &27 {table: &7 {name: counters, columns: [&8 {name: id, is_key: true, data_type: "", is_generated: false}, {name: n, is_key: false, data_type: "", is_generated: false}], quoted: public.counters, is_view: false}, row: ["1", "0"], count: -1}
          - &28 {table: *7, row: ["1", "2"], count: 1}
          - {table: &9 {name: jobs, columns: [*8, {name: is_done, is_key: false, data_type: "", is_generated: false}], quoted: public.jobs, is_view: false}, row: ["5", t], count: 1}
          - {table: *9, row: ["6", t], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: &29 [17175, 24582, 28241, 29256, 33267, 33317, 33893, 34181, 34347, 35641, 37037, 38019, 38641, 38867, 40897, 41407, 44509, 44831, 44855, 46343, 46393, 46451]
          delay_queues: []
          has_unread_keys: false
      - plan: &51 {order: [B, Worker, Worker, A], pauses: [], swaps_workers: false}
        fault: null
        steps:
        - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["7"], count: 1}}, transaction: 1, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - *10
        - &43 {slot: B, statement: *4, preamble: [], session: {Sql: 3}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *11
        - {slot: Worker1, statement: {Sql: [[UPDATE jobs SET is_done = true WHERE id = $1, ["7"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *12
        - *13
        - *14
        - &32 {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 5, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["8"], count: 1}}, transaction: 6, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - *15
        - *16
        - &33 {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 9, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &114 {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 10, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &44 {slot: A, statement: *4, preamble: [], session: {Sql: 4}, stage: Delivered, reply: *2, transaction: null, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &35 {slot: Worker1, statement: *5, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 6, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - {slot: Worker1, statement: {Sql: [[UPDATE jobs SET is_done = true WHERE id = $1, ["8"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 6, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - &36 {slot: Worker1, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 6, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *17
        - &38 {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 12, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &115 {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 13, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &116 {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Held, reply: Done, transaction: 14, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &40 {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 15, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - &117 {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 16, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        events: [{Answered: 2}, {Ended: B}, {Answered: 0}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 1}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 14}, {Ended: A}, {Answered: 9}, {Answered: 15}, {Answered: 16}, {Answered: 17}, {Answered: 18}, {Answered: 19}, {Answered: 20}, {Answered: 13}, {Answered: 22}, {Answered: 23}]
        trace:
        - &53 [{id: *18, position: 0, pauses_before: 0, is_uncontended: false}, 2]
        - *19
        - *20
        - *21
        - [&54 {id: *22, position: 3, pauses_before: 0, is_uncontended: false}, 14]
        - [*23, 15]
        - [*24, 16]
        - [*25, 17]
        reached: 0
        exchanges: []
        endings: *26
        logs: {}
        state:
          clock: {start: 1798744565.144089, length: 7.763421297073364}
          changes:
          - *27
          - *28
          - {table: *9, row: ["7", t], count: 1}
          - {table: *9, row: ["8", t], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *29
          delay_queues: []
          has_unread_keys: false
      - plan: *30
        fault: null
        steps:
        - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["9"], count: 1}}, transaction: 1, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - *10
        - *31
        - *11
        - {slot: Worker1, statement: {Sql: [[UPDATE jobs SET is_done = true WHERE id = $1, ["9"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *12
        - *13
        - *14
        - *32
        - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["10"], count: 1}}, transaction: 6, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - *15
        - *16
        - *33
        - *34
        - *35
        - {slot: Worker1, statement: {Sql: [[UPDATE jobs SET is_done = true WHERE id = $1, ["10"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 6, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
        - *36
        - *37
        - *17
        - *38
        - &52 {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Held, reply: Done, transaction: 13, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
        - *39
        - *40
        events: [{Answered: 2}, {Ended: A}, {Answered: 0}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 1}, {Answered: 10}, {Answered: 11}, {Answered: 13}, {Ended: B}, {Answered: 9}, {Answered: 14}, {Answered: 15}, {Answered: 16}, {Answered: 17}, {Answered: 18}, {Answered: 19}, {Answered: 12}, {Answered: 21}, {Answered: 22}]
        trace: &60
        - *41
        - *19
        - *20
        - *21
        - [*42, 13]
        - &55 [*23, 14]
        - &56 [*24, 15]
        - &57 [*25, 16]
        reached: 0
        exchanges: []
        endings: *26
        logs: {}
        state:
          clock: {start: 1798744572.956445, length: 6.628556728363037}
          changes:
          - *27
          - *28
          - {table: *9, row: ["10", t], count: 1}
          - {table: *9, row: ["9", t], count: 1}
          calls: []
          violation: null
          keys: []
          expired_keys: []
          ports: *29
          delay_queues: []
          has_unread_keys: false
      order_varies: false
      entries:
      - Schedule:
          run:
            plan: {order: [A, Worker, Worker, B], pauses: [*22], swaps_workers: false}
            fault: null
            steps:
            - &61 {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 1, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["11"], count: 1}}, transaction: 2, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - *43
            - *44
            - &62 {slot: Worker1, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: {Sql: [[UPDATE jobs SET is_done = true WHERE id = $1, ["11"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &63 {slot: Worker1, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &83 {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 3, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - &64 {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 4, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["12"], count: 1}}, transaction: 5, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 6, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - &84 {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 7, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - &65 {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 8, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 5, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: {Sql: [[UPDATE jobs SET is_done = true WHERE id = $1, ["12"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 5, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 5, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &58 {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 9, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - &85 {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 10, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - &86 {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 11, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - &87 {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Held, reply: Done, transaction: 12, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - &59 {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 13, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - &88 {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 14, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Paused: 3}, {Answered: 2}, {Ended: B}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 0}, {Answered: 10}, {Answered: 11}, {Answered: 3}, {Ended: A}, {Answered: 9}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Answered: 16}, {Answered: 17}, {Answered: 18}, {Answered: 12}, {Answered: 20}, {Answered: 21}]
            trace:
            - &119 [&133 {id: *18, position: 3, pauses_before: 1, is_uncontended: false}, 2]
            - &155 [{id: *45, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - &148 [{id: *46, position: 1, pauses_before: 1, is_uncontended: false}, 5]
            - &156 [&149 {id: *47, position: 1, pauses_before: 1, is_uncontended: false}, 6]
            - [{id: *22, position: 0, pauses_before: 1, is_uncontended: false}, 3]
            - [&157 {id: *48, position: 1, pauses_before: 1, is_uncontended: false}, 13]
            - [&158 {id: *49, position: 1, pauses_before: 1, is_uncontended: false}, 14]
            - [&159 {id: *50, position: 1, pauses_before: 1, is_uncontended: false}, 15]
            reached: 1
            exchanges: []
            endings: *26
            logs: {}
            state:
              clock: {start: 1798744582.594722, length: 6.498023271560669}
              changes:
              - *27
              - *28
              - {table: *9, row: ["11", t], count: 1}
              - {table: *9, row: ["12", t], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *29
              delay_queues: []
              has_unread_keys: false
          number: 1
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Reference:
          plan: *51
          fault: null
          steps:
          - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["15"], count: 1}}, transaction: 1, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *10
          - *43
          - *11
          - {slot: Worker1, statement: {Sql: [[UPDATE jobs SET is_done = true WHERE id = $1, ["15"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *12
          - *13
          - *14
          - *32
          - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["16"], count: 1}}, transaction: 6, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *15
          - *16
          - *33
          - *44
          - *35
          - {slot: Worker1, statement: {Sql: [[UPDATE jobs SET is_done = true WHERE id = $1, ["16"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 6, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *36
          - *37
          - *17
          - *38
          - *52
          - *39
          - *40
          events: &94 [{Answered: 2}, {Ended: B}, {Answered: 0}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 1}, {Answered: 10}, {Answered: 11}, {Answered: 13}, {Ended: A}, {Answered: 9}, {Answered: 14}, {Answered: 15}, {Answered: 16}, {Answered: 17}, {Answered: 18}, {Answered: 19}, {Answered: 12}, {Answered: 21}, {Answered: 22}]
          trace: &95
          - *53
          - *19
          - *20
          - *21
          - [*54, 13]
          - *55
          - *56
          - *57
          reached: 0
          exchanges: []
          endings: *26
          logs: {}
          state:
            clock: {start: 1798744595.2798648, length: 8.69264817237854}
            changes:
            - *27
            - *28
            - {table: *9, row: ["15", t], count: 1}
            - {table: *9, row: ["16", t], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *29
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: {order: [A, Worker, Worker, B], pauses: [], swaps_workers: true}
          fault: null
          steps:
          - {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["17"], count: 1}}, transaction: 1, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 2, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *31
          - &170 {slot: Worker2, statement: *5, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker2, statement: {Sql: [[UPDATE jobs SET is_done = true WHERE id = $1, ["17"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &172 {slot: Worker2, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 3, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 4, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 5, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["18"], count: 1}}, transaction: 6, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - &174 {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 7, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - &175 {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 8, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *58
          - *34
          - {slot: Worker2, statement: *5, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 6, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker2, statement: {Sql: [[UPDATE jobs SET is_done = true WHERE id = $1, ["18"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 6, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker2, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 6, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &177 {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 10, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - &178 {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 11, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - &179 {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 12, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *59
          - {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Held, reply: Done, transaction: 14, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - &180 {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 15, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 16, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 17, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 2}, {Ended: A}, {Answered: 0}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 1}, {Answered: 10}, {Answered: 11}, {Answered: 13}, {Ended: B}, {Answered: 9}, {Answered: 14}, {Answered: 15}, {Answered: 16}, {Answered: 17}, {Answered: 18}, {Answered: 19}, {Answered: 20}, {Answered: 12}, {Answered: 22}, {Answered: 23}, {Answered: 24}]
          trace: *60
          reached: 0
          exchanges: []
          endings: *26
          logs: {}
          state:
            clock: {start: 1798744604.0755599, length: 6.7928643226623535}
            changes:
            - *27
            - *28
            - {table: *9, row: ["17", t], count: 1}
            - {table: *9, row: ["18", t], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *29
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: &66 {order: [A, B, Worker, Worker], pauses: [], swaps_workers: false}
          fault: null
          steps:
          - *61
          - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["19"], count: 1}}, transaction: 2, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *31
          - *34
          - *62
          - {slot: Worker1, statement: {Sql: [[UPDATE jobs SET is_done = true WHERE id = $1, ["19"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *63
          - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["20"], count: 1}}, transaction: 3, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - &67 {slot: Worker1, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 3, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: {Sql: [[UPDATE jobs SET is_done = true WHERE id = $1, ["20"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 3, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &68 {slot: Worker1, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 3, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *64
          - &69 {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 5, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - &70 {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 6, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - &71 {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Held, reply: Done, transaction: 7, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *65
          - &72 {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 9, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          events: &73 [{Answered: 2}, {Ended: A}, {Answered: 3}, {Ended: B}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 0}, {Answered: 15}, {Answered: 16}]
          trace: &74
          - *41
          - [{id: *18, position: 1, pauses_before: 0, is_uncontended: false}, 3]
          - &75 [{id: *45, position: 2, pauses_before: 0, is_uncontended: false}, 4]
          - &76 [{id: *46, position: 2, pauses_before: 0, is_uncontended: false}, 5]
          - &77 [{id: *47, position: 2, pauses_before: 0, is_uncontended: false}, 6]
          - &78 [{id: *48, position: 2, pauses_before: 0, is_uncontended: false}, 8]
          - &79 [{id: *49, position: 2, pauses_before: 0, is_uncontended: false}, 9]
          - &80 [{id: *50, position: 2, pauses_before: 0, is_uncontended: false}, 10]
          reached: 0
          exchanges: []
          endings: *26
          logs: {}
          state:
            clock: {start: 1798744610.964564, length: 7.744041919708252}
            changes:
            - *27
            - *28
            - {table: *9, row: ["19", t], count: 1}
            - {table: *9, row: ["20", t], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *29
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *66
          fault: null
          steps:
          - *61
          - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["21"], count: 1}}, transaction: 2, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *31
          - *34
          - *62
          - {slot: Worker1, statement: {Sql: [[UPDATE jobs SET is_done = true WHERE id = $1, ["21"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *63
          - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["22"], count: 1}}, transaction: 3, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *67
          - {slot: Worker1, statement: {Sql: [[UPDATE jobs SET is_done = true WHERE id = $1, ["22"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 3, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *68
          - *64
          - *69
          - *70
          - *71
          - *65
          - *72
          events: *73
          trace: *74
          reached: 0
          exchanges: []
          endings: *26
          logs: {}
          state:
            clock: {start: 1798744618.7985601, length: 7.089699029922485}
            changes:
            - *27
            - *28
            - {table: *9, row: ["21", t], count: 1}
            - {table: *9, row: ["22", t], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *29
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: &81 {order: [B, A, Worker, Worker], pauses: [], swaps_workers: false}
          fault: null
          steps:
          - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["23"], count: 1}}, transaction: 1, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *10
          - *43
          - *44
          - *11
          - {slot: Worker1, statement: {Sql: [[UPDATE jobs SET is_done = true WHERE id = $1, ["23"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *12
          - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["24"], count: 1}}, transaction: 3, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - &89 {slot: Worker1, statement: *5, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 3, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: {Sql: [[UPDATE jobs SET is_done = true WHERE id = $1, ["24"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 3, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &90 {slot: Worker1, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 3, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *14
          - *32
          - &91 {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 6, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - &92 {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Held, reply: Done, transaction: 7, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *16
          - *33
          events: &93 [{Answered: 2}, {Ended: B}, {Answered: 3}, {Ended: A}, {Answered: 0}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 1}, {Answered: 15}, {Answered: 16}]
          trace: &82
          - *53
          - [{id: *22, position: 1, pauses_before: 0, is_uncontended: false}, 3]
          - *75
          - *76
          - *77
          - *78
          - *79
          - *80
          reached: 0
          exchanges: []
          endings: *26
          logs: {}
          state:
            clock: {start: 1798744625.9601977, length: 5.848562240600586}
            changes:
            - *27
            - *28
            - {table: *9, row: ["23", t], count: 1}
            - {table: *9, row: ["24", t], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *29
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *81
          fault: null
          steps:
          - *61
          - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["25"], count: 1}}, transaction: 2, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *43
          - *44
          - *62
          - {slot: Worker1, statement: {Sql: [[UPDATE jobs SET is_done = true WHERE id = $1, ["25"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *63
          - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["26"], count: 1}}, transaction: 3, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *67
          - {slot: Worker1, statement: {Sql: [[UPDATE jobs SET is_done = true WHERE id = $1, ["26"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 3, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *68
          - *64
          - *69
          - *70
          - *71
          - *65
          - *72
          events: [{Answered: 2}, {Ended: B}, {Answered: 3}, {Ended: A}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 0}, {Answered: 15}, {Answered: 16}]
          trace: *82
          reached: 0
          exchanges: []
          endings: *26
          logs: {}
          state:
            clock: {start: 1798744631.9209912, length: 6.003469228744507}
            changes:
            - *27
            - *28
            - {table: *9, row: ["25", t], count: 1}
            - {table: *9, row: ["26", t], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *29
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *30
          fault: null
          steps:
          - *61
          - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["27"], count: 1}}, transaction: 2, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *31
          - *62
          - {slot: Worker1, statement: {Sql: [[UPDATE jobs SET is_done = true WHERE id = $1, ["27"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *63
          - *83
          - *64
          - *69
          - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["28"], count: 1}}, transaction: 6, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *84
          - *65
          - *72
          - *34
          - &97 {slot: Worker1, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 6, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - {slot: Worker1, statement: {Sql: [[UPDATE jobs SET is_done = true WHERE id = $1, ["28"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 6, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - &98 {slot: Worker1, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 6, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *85
          - *86
          - *87
          - *59
          - *88
          events: [{Answered: 2}, {Ended: A}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 0}, {Answered: 10}, {Answered: 11}, {Answered: 13}, {Ended: B}, {Answered: 9}, {Answered: 14}, {Answered: 15}, {Answered: 16}, {Answered: 17}, {Answered: 18}, {Answered: 12}, {Answered: 20}, {Answered: 21}]
          trace: *60
          reached: 0
          exchanges: []
          endings: *26
          logs: {}
          state:
            clock: {start: 1798744638.030836, length: 6.887074708938599}
            changes:
            - *27
            - *28
            - {table: *9, row: ["27", t], count: 1}
            - {table: *9, row: ["28", t], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *29
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *66
          fault: null
          steps:
          - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["29"], count: 1}}, transaction: 1, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *10
          - *31
          - *34
          - *11
          - {slot: Worker1, statement: {Sql: [[UPDATE jobs SET is_done = true WHERE id = $1, ["29"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *12
          - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["30"], count: 1}}, transaction: 3, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *89
          - {slot: Worker1, statement: {Sql: [[UPDATE jobs SET is_done = true WHERE id = $1, ["30"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 3, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *90
          - *14
          - *32
          - *91
          - *92
          - *16
          - *33
          events: [{Answered: 2}, {Ended: A}, {Answered: 3}, {Ended: B}, {Answered: 0}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 1}, {Answered: 15}, {Answered: 16}]
          trace: *74
          reached: 0
          exchanges: []
          endings: *26
          logs: {}
          state:
            clock: {start: 1798744644.9623058, length: 7.090331315994263}
            changes:
            - *27
            - *28
            - {table: *9, row: ["29", t], count: 1}
            - {table: *9, row: ["30", t], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *29
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *81
          fault: null
          steps:
          - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["31"], count: 1}}, transaction: 1, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *10
          - *43
          - *44
          - *11
          - {slot: Worker1, statement: {Sql: [[UPDATE jobs SET is_done = true WHERE id = $1, ["31"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *12
          - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["32"], count: 1}}, transaction: 3, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *89
          - {slot: Worker1, statement: {Sql: [[UPDATE jobs SET is_done = true WHERE id = $1, ["32"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 3, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *90
          - *14
          - *32
          - *91
          - *92
          - *16
          - *33
          events: *93
          trace: *82
          reached: 0
          exchanges: []
          endings: *26
          logs: {}
          state:
            clock: {start: 1798744652.1140494, length: 6.479646682739258}
            changes:
            - *27
            - *28
            - {table: *9, row: ["31", t], count: 1}
            - {table: *9, row: ["32", t], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *29
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *51
          fault: null
          steps:
          - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["33"], count: 1}}, transaction: 1, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *10
          - *43
          - *11
          - {slot: Worker1, statement: {Sql: [[UPDATE jobs SET is_done = true WHERE id = $1, ["33"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *12
          - *13
          - *14
          - *32
          - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["34"], count: 1}}, transaction: 6, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *15
          - *16
          - *33
          - *44
          - *35
          - {slot: Worker1, statement: {Sql: [[UPDATE jobs SET is_done = true WHERE id = $1, ["34"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 6, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *36
          - *37
          - *17
          - *38
          - *52
          - *39
          - *40
          events: *94
          trace: *95
          reached: 0
          exchanges: []
          endings: *26
          logs: {}
          state:
            clock: {start: 1798744658.668844, length: 6.266942501068115}
            changes:
            - *27
            - *28
            - {table: *9, row: ["33", t], count: 1}
            - {table: *9, row: ["34", t], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *29
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *30
          fault: null
          steps:
          - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["35"], count: 1}}, transaction: 1, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *10
          - *31
          - *11
          - {slot: Worker1, statement: {Sql: [[UPDATE jobs SET is_done = true WHERE id = $1, ["35"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *12
          - *13
          - *14
          - *32
          - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["36"], count: 1}}, transaction: 6, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *15
          - *16
          - *34
          - *33
          - *35
          - {slot: Worker1, statement: {Sql: [[UPDATE jobs SET is_done = true WHERE id = $1, ["36"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 6, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *36
          - *37
          - *17
          - *38
          - *52
          - *39
          - *40
          events: [{Answered: 2}, {Ended: A}, {Answered: 0}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 1}, {Answered: 10}, {Answered: 11}, {Answered: 12}, {Ended: B}, {Answered: 9}, {Answered: 14}, {Answered: 15}, {Answered: 16}, {Answered: 17}, {Answered: 18}, {Answered: 19}, {Answered: 13}, {Answered: 21}, {Answered: 22}]
          trace:
          - *41
          - *19
          - *20
          - *21
          - *96
          - *55
          - *56
          - *57
          reached: 0
          exchanges: []
          endings: *26
          logs: {}
          state:
            clock: {start: 1798744664.9883957, length: 4.378280878067017}
            changes:
            - *27
            - *28
            - {table: *9, row: ["35", t], count: 1}
            - {table: *9, row: ["36", t], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *29
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *30
          fault: null
          steps:
          - *61
          - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["37"], count: 1}}, transaction: 2, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *31
          - *62
          - {slot: Worker1, statement: {Sql: [[UPDATE jobs SET is_done = true WHERE id = $1, ["37"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *63
          - *83
          - *64
          - *69
          - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["38"], count: 1}}, transaction: 6, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *84
          - *65
          - *72
          - *34
          - *97
          - {slot: Worker1, statement: {Sql: [[UPDATE jobs SET is_done = true WHERE id = $1, ["38"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 6, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *98
          - *85
          - *86
          - &106 {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 12, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - &107 {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Held, reply: Done, transaction: 13, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *88
          - &108 {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 15, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          events: [{Answered: 2}, {Ended: A}, {Answered: 1}, {Answered: 3}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 0}, {Answered: 10}, {Answered: 11}, {Answered: 13}, {Ended: B}, {Answered: 9}, {Answered: 14}, {Answered: 15}, {Answered: 16}, {Answered: 17}, {Answered: 18}, {Answered: 19}, {Answered: 12}, {Answered: 21}, {Answered: 22}]
          trace: *60
          reached: 0
          exchanges: []
          endings: *26
          logs: {}
          state:
            clock: {start: 1798744669.4374375, length: 8.950652599334717}
            changes:
            - *27
            - *28
            - {table: *9, row: ["37", t], count: 1}
            - {table: *9, row: ["38", t], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *29
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *30
          fault: null
          steps:
          - *61
          - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["39"], count: 1}}, transaction: 2, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *43
          - *44
          - *62
          - {slot: Worker1, statement: {Sql: [[UPDATE jobs SET is_done = true WHERE id = $1, ["39"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *63
          - *83
          - *64
          - *69
          - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["40"], count: 1}}, transaction: 6, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *84
          - *65
          - *97
          - {slot: Worker1, statement: {Sql: [[UPDATE jobs SET is_done = true WHERE id = $1, ["40"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 6, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *98
          - *58
          - *85
          - *86
          - *87
          - *59
          - *88
          events: [{Answered: 3}, {Ended: A}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 0}, {Answered: 11}, {Answered: 2}, {Ended: B}, {Answered: 10}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Answered: 16}, {Answered: 17}, {Answered: 18}, {Answered: 12}, {Answered: 20}, {Answered: 21}]
          trace:
          - &118 [*99, 3]
          - &109 [*100, 4]
          - &110 [*101, 5]
          - &111 [*102, 6]
          - [*42, 2]
          - *103
          - *104
          - *105
          reached: 0
          exchanges: []
          endings: *26
          logs: {}
          state:
            clock: {start: 1798744678.4797692, length: 5.588407278060913}
            changes:
            - *27
            - *28
            - {table: *9, row: ["39", t], count: 1}
            - {table: *9, row: ["40", t], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *29
            delay_queues: []
            has_unread_keys: false
      - Reference:
          plan: *51
          fault: null
          steps:
          - *61
          - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["41"], count: 1}}, transaction: 2, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *43
          - *44
          - *62
          - {slot: Worker1, statement: {Sql: [[UPDATE jobs SET is_done = true WHERE id = $1, ["41"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *63
          - *83
          - *64
          - *69
          - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["42"], count: 1}}, transaction: 6, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
          - *84
          - *65
          - *72
          - *97
          - {slot: Worker1, statement: {Sql: [[UPDATE jobs SET is_done = true WHERE id = $1, ["42"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 6, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
          - *98
          - *85
          - *86
          - *106
          - *107
          - *88
          - *108
          events: [{Answered: 2}, {Ended: B}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 0}, {Answered: 11}, {Answered: 12}, {Answered: 3}, {Ended: A}, {Answered: 10}, {Answered: 14}, {Answered: 15}, {Answered: 16}, {Answered: 17}, {Answered: 18}, {Answered: 19}, {Answered: 13}, {Answered: 21}, {Answered: 22}]
          trace:
          - *53
          - *109
          - *110
          - *111
          - [*54, 3]
          - *55
          - *56
          - *57
          reached: 0
          exchanges: []
          endings: *26
          logs: {}
          state:
            clock: {start: 1798744684.1649868, length: 4.787751197814941}
            changes:
            - *27
            - *28
            - {table: *9, row: ["41", t], count: 1}
            - {table: *9, row: ["42", t], count: 1}
            calls: []
            violation: null
            keys: []
            expired_keys: []
            ports: *29
            delay_queues: []
            has_unread_keys: false
      - Schedule:
          run:
            plan: &120 {order: [A, Worker, Worker, B], pauses: &160 [*45], swaps_workers: false}
            fault: null
            steps:
            - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &112 {Rows: {columns: [id], first: ["13"], count: 1}}, transaction: 1, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *112, transaction: 2, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - *43
            - *44
            - *11
            - &122 {slot: Worker2, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: &113 {Sql: [[UPDATE jobs SET is_done = true WHERE id = $1, ["13"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &123 {slot: Worker2, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &124 {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 3, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - &125 {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 4, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - &126 {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 5, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["14"], count: 1}}, transaction: 6, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - &127 {slot: Worker2, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 6, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: {Sql: [[UPDATE jobs SET is_done = true WHERE id = $1, ["14"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 6, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - &128 {slot: Worker2, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 6, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *15
            - *16
            - *33
            - {slot: Worker1, statement: *113, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *12
            - *114
            - *17
            - *38
            - *115
            - *116
            - *40
            - *117
            events: [{Answered: 3}, {Ended: A}, {Answered: 0}, {Paused: 4}, {Answered: 1}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 2}, {Ended: B}, {Answered: 11}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Answered: 16}, {Answered: 17}, {Answered: 4}, {Answered: 18}, {Answered: 19}, {Answered: 21}, {Answered: 22}, {Answered: 23}, {Answered: 20}, {Answered: 25}, {Answered: 26}]
            trace:
            - *118
            - &130 [&164 {id: *45, position: 2, pauses_before: 1, is_uncontended: false}, 5]
            - &131 [&165 {id: *46, position: 2, pauses_before: 1, is_uncontended: false}, 6]
            - &132 [&166 {id: *47, position: 2, pauses_before: 1, is_uncontended: false}, 7]
            - *119
            - &134 [&146 {id: *48, position: 2, pauses_before: 1, is_uncontended: false}, 12]
            - &135 [&151 {id: *49, position: 2, pauses_before: 1, is_uncontended: false}, 13]
            - &136 [&152 {id: *50, position: 2, pauses_before: 1, is_uncontended: false}, 14]
            - &137 [&150 {id: {actor: Worker, label: 3825555528, occurrence: 2}, position: 1, pauses_before: 1, is_uncontended: false}, 4]
            - &138 [&153 {id: &192 {actor: Worker, label: 3797576296, occurrence: 2}, position: 1, pauses_before: 1, is_uncontended: false}, 18]
            - &139 [&154 {id: {actor: Worker, label: 860606716, occurrence: 2}, position: 1, pauses_before: 1, is_uncontended: false}, 19]
            reached: 1
            exchanges: []
            endings: *26
            logs: {}
            state:
              clock: {start: 1798744589.2041712, length: 5.980573654174805}
              changes:
              - *27
              - &140 {table: *7, row: ["1", "3"], count: 1}
              - {table: *9, row: ["13", t], count: 1}
              - {table: *9, row: ["14", t], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *29
              delay_queues: []
              has_unread_keys: false
          number: 2
          replays:
          - plan: *120
            fault: null
            steps:
            - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &121 {Rows: {columns: [id], first: ["43"], count: 1}}, transaction: 1, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *121, transaction: 2, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - *31
            - *34
            - *11
            - *122
            - {slot: Worker2, statement: &129 {Sql: [[UPDATE jobs SET is_done = true WHERE id = $1, ["43"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *123
            - *124
            - *125
            - *126
            - {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["44"], count: 1}}, transaction: 6, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - *127
            - {slot: Worker2, statement: {Sql: [[UPDATE jobs SET is_done = true WHERE id = $1, ["44"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 6, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *128
            - *15
            - *16
            - *33
            - {slot: Worker1, statement: *129, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *12
            - *114
            - *17
            - *38
            - *115
            - &145 {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 14, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - *40
            - *117
            - &163 {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 17, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 18, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 19, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 20, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 21, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 22, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 23, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 24, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 25, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 26, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 27, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 28, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 29, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 30, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 31, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 32, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 33, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 34, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 35, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 36, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 37, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 38, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 39, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 40, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 41, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 42, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 43, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 44, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 45, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 46, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 47, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 48, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 49, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 50, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 51, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 52, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 53, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 54, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 55, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 56, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 57, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 58, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 59, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 60, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 61, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 62, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 63, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 64, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 65, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 66, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 67, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 68, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 69, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 70, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 71, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Held, reply: Done, transaction: 72, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 73, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 74, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            events:
            - {Answered: 2}
            - {Ended: A}
            - {Answered: 0}
            - {Paused: 4}
            - {Answered: 1}
            - {Answered: 5}
            - {Answered: 6}
            - {Answered: 7}
            - {Answered: 8}
            - {Answered: 9}
            - {Answered: 10}
            - {Answered: 3}
            - {Ended: B}
            - {Answered: 11}
            - {Answered: 12}
            - {Answered: 13}
            - {Answered: 14}
            - {Answered: 15}
            - {Answered: 16}
            - {Answered: 17}
            - {Answered: 4}
            - {Answered: 18}
            - {Answered: 19}
            - {Answered: 21}
            - {Answered: 22}
            - {Answered: 23}
            - {Answered: 20}
            - {Answered: 25}
            - {Answered: 26}
            - {Answered: 27}
            - {Answered: 28}
            - {Answered: 24}
            - {Answered: 30}
            - {Answered: 31}
            - {Answered: 29}
            - {Answered: 33}
            - {Answered: 34}
            - {Answered: 32}
            - {Answered: 36}
            - {Answered: 37}
            - {Answered: 35}
            - {Answered: 39}
            - {Answered: 38}
            - {Answered: 41}
            - {Answered: 42}
            - {Answered: 40}
            - {Answered: 44}
            - {Answered: 43}
            - {Answered: 46}
            - {Answered: 47}
            - {Answered: 45}
            - {Answered: 49}
            - {Answered: 48}
            - {Answered: 51}
            - {Answered: 52}
            - {Answered: 50}
            - {Answered: 54}
            - {Answered: 55}
            - {Answered: 53}
            - {Answered: 57}
            - {Answered: 56}
            - {Answered: 59}
            - {Answered: 60}
            - {Answered: 58}
            - {Answered: 62}
            - {Answered: 61}
            - {Answered: 64}
            - {Answered: 63}
            - {Answered: 66}
            - {Answered: 67}
            - {Answered: 65}
            - {Answered: 69}
            - {Answered: 70}
            - {Answered: 68}
            - {Answered: 72}
            - {Answered: 71}
            - {Answered: 74}
            - {Answered: 75}
            - {Answered: 73}
            - {Answered: 77}
            - {Answered: 78}
            - {Answered: 76}
            - {Answered: 80}
            - {Answered: 81}
            - {Answered: 79}
            - {Answered: 83}
            - {Answered: 84}
            trace:
            - *41
            - *130
            - *131
            - *132
            - &147 [*133, 3]
            - *134
            - *135
            - *136
            - *137
            - *138
            - *139
            reached: 1
            exchanges: []
            endings: *26
            logs: {}
            state:
              clock: {start: 1798744689.0364313, length: 10.007989406585693}
              changes:
              - *27
              - *140
              - {table: *9, row: ["43", t], count: 1}
              - {table: *9, row: ["44", t], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *29
              delay_queues: []
              has_unread_keys: false
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [A, Worker, Worker, B], pauses: &168 [*46], swaps_workers: false}
            fault: null
            steps:
            - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &141 {Rows: {columns: [id], first: ["45"], count: 1}}, transaction: 1, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *141, transaction: 2, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - *31
            - *34
            - *11
            - {slot: Worker1, statement: &142 {Sql: [[UPDATE jobs SET is_done = true WHERE id = $1, ["45"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *122
            - *12
            - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &143 {Rows: {columns: [id], first: ["46"], count: 1}}, transaction: 3, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - *89
            - {slot: Worker2, statement: *142, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *123
            - {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *143, transaction: 4, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: *5, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 4, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: &144 {Sql: [[UPDATE jobs SET is_done = true WHERE id = $1, ["46"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 3, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *90
            - *32
            - *91
            - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 7, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: *144, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 4, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: Done, transaction: 4, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 8, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - *33
            - *114
            - {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 11, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Held, reply: Done, transaction: 12, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - *115
            - *145
            - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *3, transaction: 15, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            events: [{Answered: 2}, {Ended: A}, {Answered: 0}, {Answered: 4}, {Paused: 5}, {Answered: 1}, {Waited: 6}, {Answered: 3}, {Ended: B}, {Answered: 5}, {Answered: 7}, {Answered: 6}, {Answered: 8}, {Waited: 9}, {Answered: 10}, {Answered: 11}, {Answered: 9}, {Answered: 12}, {Waited: 13}, {Answered: 14}, {Answered: 15}, {Answered: 13}, {Answered: 16}, {Answered: 17}, {Answered: 18}, {Answered: 19}, {Answered: 20}, {Answered: 22}, {Answered: 23}, {Answered: 24}, {Answered: 21}, {Answered: 26}, {Answered: 27}, {Answered: 28}]
            trace:
            - *41
            - *109
            - &181 [*146, 6]
            - *147
            - *148
            - &182 [*149, 7]
            - &183 [*150, 9]
            - &184 [*151, 10]
            - &185 [*152, 11]
            - &186 [{id: {actor: Worker, label: 3825555528, occurrence: 3}, position: 2, pauses_before: 1, is_uncontended: false}, 13]
            - &187 [*153, 14]
            - &188 [*154, 15]
            - [&189 {id: {actor: Worker, label: 3797576296, occurrence: 3}, position: 2, pauses_before: 1, is_uncontended: false}, 19]
            - [&190 {id: {actor: Worker, label: 860606716, occurrence: 3}, position: 2, pauses_before: 1, is_uncontended: false}, 20]
            reached: 1
            exchanges: []
            endings: *26
            logs: {}
            state:
              clock: {start: 1798744699.1896439, length: 5.521997690200806}
              changes:
              - *27
              - &191 {table: *7, row: ["1", "4"], count: 1}
              - {table: *9, row: ["45", t], count: 1}
              - {table: *9, row: ["46", t], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *29
              delay_queues: []
              has_unread_keys: false
          number: 3
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: {order: [B, Worker, Worker, A], pauses: [*18], swaps_workers: false}
            fault: null
            steps:
            - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["51"], count: 1}}, transaction: 1, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - *10
            - *31
            - *34
            - *11
            - {slot: Worker1, statement: {Sql: [[UPDATE jobs SET is_done = true WHERE id = $1, ["51"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *12
            - *13
            - *14
            - *32
            - *91
            - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: {Rows: {columns: [id], first: ["52"], count: 1}}, transaction: 7, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - *16
            - *33
            - *114
            - {slot: Worker1, statement: *5, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 7, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: {Sql: [[UPDATE jobs SET is_done = true WHERE id = $1, ["52"]]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 7, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 7, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *17
            - *38
            - *115
            - *116
            - *40
            - *117
            events: [{Paused: 3}, {Answered: 2}, {Ended: A}, {Answered: 0}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 10}, {Answered: 1}, {Answered: 12}, {Answered: 13}, {Answered: 3}, {Ended: B}, {Answered: 11}, {Answered: 15}, {Answered: 16}, {Answered: 17}, {Answered: 18}, {Answered: 19}, {Answered: 20}, {Answered: 14}, {Answered: 22}, {Answered: 23}]
            trace:
            - [&167 {id: *22, position: 3, pauses_before: 1, is_uncontended: false}, 2]
            - *155
            - *148
            - *156
            - [{id: *18, position: 0, pauses_before: 1, is_uncontended: false}, 3]
            - [*157, 15]
            - [*158, 16]
            - [*159, 17]
            reached: 1
            exchanges: []
            endings: *26
            logs: {}
            state:
              clock: {start: 1798744714.3928678, length: 4.914846658706665}
              changes:
              - *27
              - *28
              - {table: *9, row: ["51", t], count: 1}
              - {table: *9, row: ["52", t], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *29
              delay_queues: []
              has_unread_keys: false
          number: 6
          replays: []
          controls: []
          has_late_job: false
          count: 2
      - Schedule:
          run:
            plan: {order: [B, Worker, Worker, A], pauses: *160, swaps_workers: false}
            fault: null
            steps:
            - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &161 {Rows: {columns: [id], first: ["53"], count: 1}}, transaction: 1, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *161, transaction: 2, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - *43
            - *11
            - *122
            - {slot: Worker2, statement: &162 {Sql: [[UPDATE jobs SET is_done = true WHERE id = $1, ["53"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *123
            - *124
            - *125
            - *126
            - {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: {Rows: {columns: [id], first: ["54"], count: 1}}, transaction: 6, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - *44
            - *127
            - {slot: Worker2, statement: {Sql: [[UPDATE jobs SET is_done = true WHERE id = $1, ["54"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 6, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *128
            - *15
            - *16
            - *33
            - {slot: Worker1, statement: *162, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *12
            - *114
            - *17
            - *38
            - *115
            - *145
            - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Held, reply: Done, transaction: 15, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - *117
            - *163
            events: [{Answered: 2}, {Ended: B}, {Answered: 0}, {Paused: 3}, {Answered: 1}, {Answered: 4}, {Answered: 5}, {Answered: 6}, {Answered: 7}, {Answered: 8}, {Answered: 9}, {Answered: 11}, {Ended: A}, {Answered: 10}, {Answered: 12}, {Answered: 13}, {Answered: 14}, {Answered: 15}, {Answered: 16}, {Answered: 17}, {Answered: 3}, {Answered: 18}, {Answered: 19}, {Answered: 21}, {Answered: 22}, {Answered: 23}, {Answered: 24}, {Answered: 20}, {Answered: 26}, {Answered: 27}]
            trace:
            - *53
            - [*164, 4]
            - [*165, 5]
            - [*166, 6]
            - [*167, 11]
            - *134
            - *135
            - *136
            - [*150, 3]
            - *138
            - *139
            reached: 1
            exchanges: []
            endings: *26
            logs: {}
            state:
              clock: {start: 1798744719.422649, length: 4.718004465103149}
              changes:
              - *27
              - *140
              - {table: *9, row: ["53", t], count: 1}
              - {table: *9, row: ["54", t], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *29
              delay_queues: []
              has_unread_keys: false
          number: 7
          replays: []
          controls: []
          has_late_job: false
          count: 1
      - Schedule:
          run:
            plan: {order: [B, Worker, Worker, A], pauses: *168, swaps_workers: false}
            fault: null
            steps:
            - {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: &169 {Rows: {columns: [id], first: ["55"], count: 1}}, transaction: 1, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *169, transaction: 2, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - *43
            - *44
            - *62
            - {slot: Worker1, statement: &171 {Sql: [[UPDATE jobs SET is_done = true WHERE id = $1, ["55"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 2, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *170
            - *63
            - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: &173 {Rows: {columns: [id], first: ["56"], count: 1}}, transaction: 3, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - *67
            - {slot: Worker2, statement: *171, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 1, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *172
            - {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Delivered, reply: *173, transaction: 4, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: *5, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 4, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: &176 {Sql: [[UPDATE jobs SET is_done = true WHERE id = $1, ["56"]]]}, preamble: [], session: {Sql: 2}, stage: Delivered, reply: *2, transaction: 3, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *68
            - *69
            - *70
            - *174
            - *175
            - {slot: Worker2, statement: *176, preamble: [], session: {Sql: 1}, stage: Delivered, reply: *2, transaction: 4, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker2, statement: {Sql: [[COMMIT, []]]}, preamble: [], session: {Sql: 1}, stage: Delivered, reply: Done, transaction: 4, request: null, database: 0, is_poll: false, tampering: null, overlaps_job: false, follows_response: false}
            - *72
            - *177
            - *178
            - *179
            - {slot: Worker2, statement: *1, preamble: [BEGIN], session: {Sql: 1}, stage: Held, reply: Done, transaction: 13, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - {slot: Worker1, statement: *1, preamble: [BEGIN], session: {Sql: 2}, stage: Delivered, reply: *3, transaction: 14, request: null, database: 0, is_poll: true, tampering: null, overlaps_job: false, follows_response: false}
            - *180
            events: [{Answered: 2}, {Ended: B}, {Answered: 1}, {Answered: 4}, {Paused: 5}, {Answered: 0}, {Waited: 6}, {Answered: 3}, {Ended: A}, {Answered: 5}, {Answered: 7}, {Answered: 6}, {Answered: 8}, {Waited: 9}, {Answered: 10}, {Answered: 11}, {Answered: 9}, {Answered: 12}, {Waited: 13}, {Answered: 14}, {Answered: 15}, {Answered: 13}, {Answered: 16}, {Answered: 17}, {Answered: 18}, {Answered: 20}, {Answered: 21}, {Answered: 22}, {Answered: 23}, {Answered: 24}, {Answered: 25}, {Answered: 19}, {Answered: 27}, {Answered: 28}]
            trace:
            - *53
            - *109
            - *181
            - [*167, 3]
            - *148
            - *182
            - *183
            - *184
            - *185
            - *186
            - *187
            - *188
            - [*189, 20]
            - [*190, 21]
            reached: 1
            exchanges: []
            endings: *26
            logs: {}
            state:
              clock: {start: 1798744724.2802842, length: 4.804318428039551}
              changes:
              - *27
              - *191
              - {table: *9, row: ["55", t], count: 1}
              - {table: *9, row: ["56", t], count: 1}
              calls: []
              violation: null
              keys: []
              expired_keys: []
              ports: *29
              delay_queues: []
              has_unread_keys: false
          number: 8
          replays: []
          controls: []
          has_late_job: false
          count: 2
    follow_ups: [[race, 2, {window_end: COMMIT, sources: {was_tried: true, traces: [[*192, [&193 {file: kinds.py, line: 196, function: worker, is_package: false}]]], naming_table: [[3797576296, *193]]}, fix: Untried}]]
  unchecked: []
  independent: []
  aborted: null
